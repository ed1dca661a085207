/*
 * Implements include/dasim.h: the functions that a handler can call. Requests and indications wait
 * in a list until the handler has returned.
 */
#include "kernel/internal.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

/* A handler that calls functions of dasim may use this part of the stack. The rest is for them. */
enum { COMPONENT_NONE = 0xFF, STACK_BYTES = 4 << 20, PAGE_BYTES = 4096 };

__attribute__((cold, noinline)) static void abandon_wrong_self(void)
{
    module_abandon(MODULE_MISUSE, "it called a function of dasim.h with a wrong `self`");
}

/* The handler that runs. Only its own `self` is valid, and no data of the kernel depends on what a
 * module has written there. */
static inline handler *handler_of(const dasim_node *self)
{
    if (UNLIKELY(self != &running->view->self)) {
        abandon_wrong_self();
    }
    return &running->handler;
}

static void api_fail(dasim_node *self, const char *condition, uint32_t line)
{
    module_fail(handler_of(self)->world, MODULE_CHECK, condition, line, NOBODY);
}

/* A wrong call has no effect except that the run ends after this handler. */
__attribute__((format(printf, 2, 3), cold)) static bool misuse(dasim_node *self, const char *format,
                                                               ...)
{
    char text[sizeof((module_failure *)NULL)->text];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    module_fail(handler_of(self)->world, MODULE_MISUSE, text, 0, NOBODY);
    return false;
}

/* Why a number is wrong, if it is a pattern with which memory is filled: by malloc() and free() of
 * foreign modules, and by gcc and clang. */
__attribute__((cold)) static const char *pattern_reason(uint32_t number)
{
    switch (number) {
    case 0xDEDEDEDE:
        return "; it read this value after free()";
    case 0xA5A5A5A5:
    case 0xFEFEFEFE:
    case 0xAAAAAAAA:
        return "; it read this value before it wrote one";
    default:
        return "";
    }
}

/* `what`: "it used timer"; `list`: ".timers", which has `count` entries at `entries`. A list whose
 * first entry is empty has none: its enum does not begin with 0. */
__attribute__((cold)) static bool misuse_number(dasim_node *self, const char *what, uint32_t number,
                                                const char *list, const void *entries,
                                                uint32_t count)
{
    if (entries && count == 0) {
        return misuse(self, "%s %" PRIu32 ", but entry 0 of %s is empty, which ends the list", what,
                      number, list);
    }
    return count > 0 ? misuse(self, "%s %" PRIu32 ", but %s has only %" PRIu32 "%s", what, number,
                              list, count, pattern_reason(number))
                     : misuse(self, "%s %" PRIu32 ", but there are no %s%s", what, number, list,
                              pattern_reason(number));
}

/* The handler may not call another function. */
__attribute__((cold, noinline)) static void end_calls(const handler *h)
{
    char text[128];
    if (h->function == ACCEPTS) { /* see message_is_accepted() */
        module_fail(h->world, MODULE_MISUSE,
                    "it called a function of dasim.h, but may only look at the state and the "
                    "message",
                    0, NOBODY);
        return;
    }
    if (h->calls_left == 0) {
        snprintf(text, sizeof text,
                 "it called functions of dasim.h %" PRIu64 " times; is there an endless loop?",
                 h->world->calls_max);
        module_abandon(MODULE_LOOP, text);
    }
    module_abandon(MODULE_CRASH, "its stack is full; is there an endless recursion?");
}

/* Each function that a handler can call begins with this. */
static inline handler *enter(dasim_node *self)
{
    if (UNLIKELY(processor_flags() != 0)) {
        module_restore_processor(running);
    }
    handler *h = handler_of(self);
    const char *here = __builtin_frame_address(0);
    if (UNLIKELY(--h->calls_left == 0 || h->world->stack_top - here > STACK_BYTES)) {
        end_calls(h);
    }
    return h;
}

/* Reads a byte of each page, so that a wrong pointer of a module crashes here, before the world has
 * changed. */
static inline bool is_readable(dasim_node *self, const void *bytes, size_t size)
{
    const volatile char *from = bytes;
    if (size == 0) {
        return true;
    }
    if (UNLIKELY(from == NULL)) {
        return misuse(self, "it passed NULL as the address of %zu bytes", size);
    }
    for (size_t i = 0; UNLIKELY(i + PAGE_BYTES < size); i += PAGE_BYTES) {
        (void)from[i];
    }
    (void)from[0];
    (void)from[size - 1];
    return true;
}

void handler_needs_link(world *w, uint32_t to)
{
    const handler *h = &w->handler;
    if (w->stack[h->component].algorithm->assumes & DASIM_RELIABLE) {
        module_fail(w, MODULE_NO_LINK, "a link to the receiver", 0, to);
    }
}

/* Bytes that no field describes must be 0: see padding.c. */
__attribute__((noinline)) static bool has_no_padding(dasim_node *self, const component_info *l,
                                                     uint32_t list, uint32_t index,
                                                     const void *body, size_t size)
{
    const dasim_message *const lists[PADDED] = {l->algorithm->messages, l->algorithm->requests,
                                                l->algorithm->indications};
    const uint32_t *offsets = l->padding[list] ? l->padding[list][index] : NULL;
    uint32_t at = offsets ? padding_used(offsets, body, size) : NO_PADDING;
    return at == NO_PADDING ||
           misuse(self,
                  "byte %" PRIu32 " of %s is not 0, but belongs to no field; give the structure a "
                  "member for each gap, and set it to 0",
                  at, lists[list][index].name);
}

/* ------------------------------------------------------------------------------ messages */

/* The node crashes now, but its module goes on until it returns. */
static void crash_within(handler *h)
{
    world *w = h->world;
    if (!h->crashes && w->stable_stride > 0) {
        memcpy(w->stable_copy, w->stable + (size_t)h->node * w->stable_stride, w->stable_stride);
    }
    h->crashes = true;
}

/* Returns false if the node crashes before this message. */
static bool may_send(handler *h)
{
    if (LIKELY(h->sends_left == UINT32_MAX)) {
        return true;
    }
    bool may = (h->sends_left & SENDS_MAX) > 0;
    h->sends_left -= may;
    if (!may || h->sends_left == CRASH_IMMEDIATELY) {
        crash_within(h);
    }
    return may;
}

/* A body can be shorter than declared, but must not end within a value. */
__attribute__((noinline)) static bool has_whole_values(dasim_node *self, const dasim_message *m,
                                                       size_t size)
{
    const world *w = handler_of(self)->world;
    uint32_t from = 0;
    const dasim_field *cut = field_cut(m->fields, size, w->node_count, w->config.resources, &from);
    return cut == NULL || misuse(self,
                                 "it sent %s with %zu bytes, but a value of the field %s begins at "
                                 "byte %" PRIu32 " and needs more",
                                 m->name, size, cut->name, from);
}

__attribute__((always_inline)) static inline bool can_send(dasim_node *self, uint32_t type,
                                                           const void *body, size_t size)
{
    const component_info *l = &handler_of(self)->world->stack[handler_of(self)->component];
    if (UNLIKELY(type >= l->message_count)) {
        return misuse_number(self, "it sent message type", type, ".messages",
                             l->algorithm->messages, l->message_count);
    }
    const dasim_message *message = &l->algorithm->messages[type];
    if (UNLIKELY(size > message->size)) {
        return misuse(self, "it sent %s with %zu bytes, but .messages declares .size = %" PRIu32,
                      message->name, size, message->size);
    }
    if (UNLIKELY(size < message->size) && !has_whole_values(self, message, size)) {
        return false;
    }
    return is_readable(self, body, size) &&
           (LIKELY(l->padding[PADDED_MESSAGES] == NULL) ||
            has_no_padding(self, l, PADDED_MESSAGES, type, body, size));
}

static void api_send(dasim_node *self, uint32_t to, uint32_t type, const void *body, size_t size)
{
    handler *h = enter(self);
    if (UNLIKELY(to >= h->world->node_count)) {
        misuse(self, "it sent a message to node %" PRIu32 ", but the nodes are 0 to %" PRIu32 "%s",
               to, h->world->node_count - 1, pattern_reason(to));
    } else if (LIKELY(can_send(self, type, body, size))) {
        h->in_module = false;
        if (LIKELY(may_send(h))) {
            link_send(h->world, h->core, h->node, to, h->component, type, body, (uint32_t)size);
        }
        h->in_module = true;
    }
}

static void api_broadcast(dasim_node *self, uint32_t type, const void *body, size_t size)
{
    handler *h = enter(self);
    if (!can_send(self, type, body, size)) {
        return;
    }
    h->in_module = false;
    for (uint32_t to = 0; to < h->world->node_count; to++) {
        if (to != h->node && may_send(h)) {
            link_send(h->world, h->core, h->node, to, h->component, type, body, (uint32_t)size);
        }
    }
    h->in_module = true;
}

static const uint32_t *api_neighbours(dasim_node *self, uint32_t *count)
{
    handler *h = enter(self);
    const uint32_t *list = world_neighbours(h->world, h->node, count);
    h->has_no_list = list ? 0 : h->world->cause;
    return list;
}

static bool is_node(dasim_node *self, uint32_t node)
{
    uint32_t count = handler_of(self)->world->node_count;
    return LIKELY(node < count) ||
           misuse(self, "it used node %" PRIu32 ", but the nodes are 0 to %" PRIu32 "%s", node,
                  count - 1, pattern_reason(node));
}

static uint32_t api_next_hop(dasim_node *self, uint32_t to)
{
    const handler *h = enter(self);
    return !is_node(self, to) ? DASIM_NO_NODE : route_next(h->world, h->node, to);
}

static uint32_t api_ring_position(dasim_node *self, uint32_t node)
{
    const handler *h = enter(self);
    return !is_node(self, node) ? 0 : ring_position(h->world, node);
}

static uint32_t api_ring_node(dasim_node *self, uint64_t position)
{
    return ring_node(enter(self)->world, position);
}

/* --------------------------------------------------------------- timers, clock, randomness */

static bool is_timer(dasim_node *self, uint32_t timer)
{
    const component_info *l = &handler_of(self)->world->stack[handler_of(self)->component];
    return LIKELY(timer < l->timer_count) || misuse_number(self, "it used timer", timer, ".timers",
                                                           l->algorithm->timers, l->timer_count);
}

static int64_t clock_of(const handler *h)
{
    const world *w = h->world;
    return UNLIKELY(w->steps_clock != 0) ? w->steps_clock : local_now(w, h->node);
}

static void api_arm(dasim_node *self, uint32_t timer, int64_t after)
{
    handler *h = enter(self);
    if (is_timer(self, timer)) {
        int64_t deadline = duration_after(clock_of(h), after > 0 ? after : 0);
        h->in_module = false;
        timer_arm(h->world, h->node, h->core, h->component, timer, deadline, h->world->cause);
        h->in_module = true;
    }
}

static void api_disarm(dasim_node *self, uint32_t timer)
{
    handler *h = enter(self);
    if (is_timer(self, timer)) {
        h->in_module = false;
        timer_disarm(h->world, h->core, h->component, timer);
        h->in_module = true;
    }
}

static int64_t api_clock(dasim_node *self)
{
    const handler *h = enter(self);
    h->world->clock_was_read = true;
    return clock_of(h);
}

static uint64_t api_random(dasim_node *self, uint64_t bound)
{
    handler *h = enter(self);
    uint64_t subject = (uint64_t)h->component << 32 | h->node;
    return choose(h->world, PURPOSE_NODE, subject, draws_of(h->world, h->core)[h->component]++,
                  bound);
}

/* ------------------------------------------------------------- requests and indications */

/* Can `component` receive this request, or send this indication? */
static bool can_pass(dasim_node *self, uint32_t component, bool is_request, uint32_t op,
                     const void *arg, size_t size)
{
    const world *w = handler_of(self)->world;
    if (UNLIKELY(size > ARGUMENT_MAX)) {
        return misuse(self, "it passed an argument of %zu bytes, but the maximum is %d", size,
                      ARGUMENT_MAX);
    }
    if (!is_readable(self, arg, size)) {
        return false;
    }
    if (w->check_call == NULL) {
        return true;
    }
    const dasim_config config = {.nodes = w->node_count, .resources = w->config.resources};
    char error[sizeof w->g.failure.text];
    if (!w->check_call(w->stack[component].algorithm, is_request, op, arg, size, &config, error,
                       sizeof error)) {
        return misuse(self, "%s", error);
    }
    const dasim_algorithm *a = w->stack[component].algorithm;
    return op < DASIM_OWN ||
           (has_whole_values(self, &(is_request ? a->requests : a->indications)[op - DASIM_OWN],
                             size) &&
            has_no_padding(self, &w->stack[component],
                           is_request ? PADDED_REQUESTS : PADDED_INDICATIONS, op - DASIM_OWN, arg,
                           size));
}

static uint32_t use_count(const dasim_algorithm *a)
{
    uint32_t count = 0;
    while (a->uses && a->uses[count].service) {
        count++;
    }
    return count;
}

/* Why there is no component for service number `service`. */
__attribute__((cold)) static void refuse_request(dasim_node *self, uint32_t service)
{
    const handler *h = handler_of(self);
    const dasim_algorithm *a = h->world->stack[h->component].algorithm;
    if (service < use_count(a)) {
        misuse(self,
               "it sent a request to the optional service %s, but the scenario has none; ask "
               "dasim_has() first",
               a->uses[service].service);
    } else {
        misuse_number(self, "it sent a request to service", service, ".uses", a->uses,
                      use_count(a));
    }
}

static void api_request(dasim_node *self, uint32_t service, uint32_t op, const void *arg,
                        size_t size)
{
    handler *h = enter(self);
    const component_info *l = &h->world->stack[h->component];
    if (UNLIKELY(h->crashes)) { /* the node does not reach this line */
        return;
    }
    if (UNLIKELY(service >= USES_MAX || l->lower[service] == COMPONENT_NONE)) {
        refuse_request(self, service);
    } else if (UNLIKELY(h->world->stack[l->lower[service]].algorithm->on_request == NULL)) {
        misuse(self, "it sent a request to the service %s, which takes none",
               l->algorithm->uses[service].service);
    } else if (can_pass(self, l->lower[service], true, op, arg, size)) {
        h->in_module = false;
        call_push(h->world, h->node, l->lower[service], true, op, arg, size);
        h->in_module = true;
    }
}

static void api_indicate(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    handler *h = enter(self);
    if (LIKELY(!h->crashes) && can_pass(self, h->component, false, op, arg, size)) {
        h->in_module = false;
        call_push(h->world, h->node, h->component, false, op, arg, size);
        h->in_module = true;
    }
}

/* Returns false if the format has conversions that depend on the machine, such as %p and %f. */
static bool is_plain_format(const char *format)
{
    for (const char *at = strchr(format, '%'); at; at = strchr(at, '%')) {
        at += 1 + strspn(at + 1, "-+ #0123456789.");
        at += strspn(at, "hljz");
        if (*at == '\0' || strchr("diuxXcs%", *at) == NULL) {
            return false;
        }
        at++;
    }
    return true;
}

enum { NOTE_MAX = 256 };

/* Returns the size of the text, or -1 if the format is wrong. */
__attribute__((format(printf, 3, 0))) static int format_note(dasim_node *self, char *text,
                                                             const char *format, va_list arguments)
{
    handler *h = handler_of(self);
    if (!is_plain_format(format)) {
        misuse(self, "its dasim_note() has a format other than %%d %%u %%x %%c %%s");
        return -1;
    }
    h->formats_note = true;
    int size = vsnprintf(text, NOTE_MAX, format, arguments);
    h->formats_note = false;
    return size < 0 ? 0 : size < NOTE_MAX ? size : NOTE_MAX - 1;
}

static void emit_note(handler *h, const char *text, int size, record_reason reason)
{
    if (size < 0 || h->crashes) { /* the node does not reach this line */
        return;
    }
    h->in_module = false;
    emit(h->world, RECORD_NOTE, h->component, h->node, NOBODY, NOBODY, h->world->cause, text,
         (uint32_t)size, reason);
    h->in_module = true;
}

static void api_note(dasim_node *self, const char *format, ...)
{
    handler *h = enter(self);
    char text[NOTE_MAX];
    va_list arguments;
    va_start(arguments, format);
    int size = format_note(self, text, format, arguments);
    va_end(arguments);
    emit_note(h, text, size, REASON_NONE);
}

static void api_agree(dasim_node *self, uint64_t value, const char *format, ...)
{
    handler *h = enter(self);
    char text[NOTE_MAX + 32];
    va_list arguments;
    va_start(arguments, format);
    int size = format_note(self, text, format, arguments);
    va_end(arguments);
    if (size >= 0) {
        size += snprintf(text + size, sizeof text - (size_t)size, " = %" PRIu64, value);
    }
    emit_note(h, text, size, REASON_AGREE);
}

static bool api_sync(dasim_node *self)
{
    handler *h = enter(self);
    if (h->crashes || h->stable_end == NULL) {
        return true;
    }
    h->in_module = false;
    bool good = disk_sync(h->world, h->node, h->component);
    if (!good) {
        static const char text[] = "the disk has not stored the state: a sync fails";
        emit(h->world, RECORD_NOTE, h->component, h->node, NOBODY, NOBODY, h->world->cause, text,
             sizeof text - 1, REASON_NONE);
    }
    h->in_module = true;
    return good;
}

__attribute__((noreturn)) static void api_leave(dasim_node *self, const char *reason)
{
    char text[sizeof((module_failure *)NULL)->text];
    handler_of(self);
    snprintf(text, sizeof text, "%s", reason);
    module_abandon(MODULE_CRASH, text);
}

const dasim_api kernel_api = {
    .send = api_send,
    .broadcast = api_broadcast,
    .arm = api_arm,
    .disarm = api_disarm,
    .clock = api_clock,
    .random = api_random,
    .neighbours = api_neighbours,
    .request = api_request,
    .indicate = api_indicate,
    .fail = api_fail,
    .next_hop = api_next_hop,
    .ring_position = api_ring_position,
    .ring_node = api_ring_node,
    .note = api_note,
    .leave = api_leave,
    .agree = api_agree,
    .sync = api_sync,
};

module_context module_context_of(const dasim_node *self)
{
    const handler *h = handler_of(self);
    return (module_context){.world = h->world,
                            .algorithm = h->world->stack[h->component].algorithm,
                            .stable_is_new = h->stable_is_new,
                            .can_crash = h->sends_left != UINT32_MAX};
}

void call_push(world *w, uint32_t node, uint32_t component, bool is_request, uint32_t op,
               const void *arg, size_t size)
{
    if (w->call_count == w->call_capacity) {
        uint32_t capacity = w->call_capacity ? w->call_capacity * 2 : 16; /* a power of two */
        waiting_call *larger = kernel_allocate(capacity * sizeof *larger);
        for (uint32_t i = 0; i < w->call_count; i++) {
            larger[i] = w->calls[(w->call_first + i) & (w->call_capacity - 1)];
        }
        free(w->calls);
        w->calls = larger;
        w->call_capacity = capacity;
        w->call_first = 0;
    }
    waiting_call *c = &w->calls[(w->call_first + w->call_count++) & (w->call_capacity - 1)];
    c->call = (component_call){.cause = w->cause,
                               .node = node,
                               .incarnation = core_of(w, node)->incarnation,
                               .op = op,
                               .size = (uint32_t)size,
                               .component = (uint8_t)component,
                               .is_request = is_request};
    memset(c->arg, 0, sizeof c->arg); /* faster than to set all of *c with one instruction */
    if (UNLIKELY(size > ARGUMENT_INLINE)) {
        c->block = kernel_allocate(size);
        memcpy(c->block, arg, size);
    } else if (size > 0) {
        memcpy(c->arg, arg, size);
    }
}

/* Removes the first pending call and returns the new address of its argument. */
static const void *call_take(world *w, component_call *call)
{
    waiting_call *first = &w->calls[w->call_first];
    const void *arg;
    *call = first->call;
    if (LIKELY(call->size <= ARGUMENT_INLINE)) {
        arg = input_set(w, first->arg, call->size, ARGUMENT_INLINE);
    } else {
        view_reserve(w, call->size);
        arg = input_set(w, first->block, call->size, 0);
        free(first->block);
    }
    w->call_first = (w->call_first + 1) & (w->call_capacity - 1);
    w->call_count--;
    return arg;
}

void calls_forget(world *w)
{
    component_call call;
    while (w->call_count > 0) {
        call_take(w, &call);
    }
    w->post_count = 0;
}

/* Calls the components that use this one, and the drivers if clients receive its indications. */
static void indicate(world *w, core *c, const component_call *call, const void *arg)
{
    const component_info *l = &w->stack[call->component];
    for (uint32_t i = 0; i < l->upper_count && is_running(c, call->incarnation); i++) {
        const component_user *user = &l->upper[i];
        const dasim_algorithm *upper = w->stack[user->component].algorithm;
        if (upper->on_indication && hears(user, call->op)) {
            handler_begin(w, c, call->node, user->component, ON_INDICATION, arg, call->size);
            upper->on_indication(&w->view->self, user->use, call->op, arg, call->size);
            handler_end(w);
        }
    }
    for (uint32_t i = 0; l->is_heard && i < w->driver_count && is_running(c, call->incarnation);
         i++) {
        driver *d = &w->drivers[i];
        if (d->on_indication) {
            d->on_indication(d->self, w, call->node, call->component, call->op, arg, call->size);
        }
    }
}

static void call_handle(world *w, const component_call *call, const void *arg)
{
    core *c = core_of(w, call->node);
    if (!is_running(c, call->incarnation) || ((c->flags & CORE_CRASHING) && call->is_request)) {
        return;
    }
    w->cause = emit(w, call->is_request ? RECORD_REQUEST : RECORD_INDICATION, call->component,
                    call->node, NOBODY, call->op, call->cause, arg, call->size, REASON_NONE);
    if (call->is_request) {
        handler_begin(w, c, call->node, call->component, ON_REQUEST, arg, call->size);
        w->stack[call->component].algorithm->on_request(&w->view->self, call->op, arg, call->size);
        handler_end(w);
    } else {
        indicate(w, c, call, arg);
    }
    if (UNLIKELY(c->flags & CORE_CRASHING)) {
        w->cause = call->cause;
        crash_after_indications(w, call->node);
    }
    if (UNLIKELY(w->is_selective)) {
        node_wake(w, call->node, c); /* perhaps it now accepts a message that waits */
    }
}

/* The last handler has sent a request or indication that leads to the next one, and so on. */
__attribute__((cold, noinline)) static void end_endless_calls(world *w, uint64_t calls)
{
    char text[160];
    snprintf(text, sizeof text,
             "one event has led to %" PRIu64 " requests and indications; do the components of this "
             "node answer each other without end?",
             calls);
    module_fail(w, MODULE_ENDLESS, text, 0, NOBODY);
}

/* Handles all calls in order. If there are none, handles the next post; it can lead to new
 * calls. */
void calls_drain(world *w)
{
    uint32_t done = 0;
    uint64_t calls = 0;
    for (;;) {
        if (w->g.failed || w->halted) { /* the run is over */
            calls_forget(w);
            return;
        }
        if (w->call_count > 0) {
            if (UNLIKELY(++calls > w->calls_max)) {
                end_endless_calls(w, calls);
                continue;
            }
            component_call next;
            const void *arg = call_take(w, &next);
            call_handle(w, &next, arg);
        } else if (done < w->post_count) {
            post next = w->posts[done++];
            w->cause = next.cause;
            w->drivers[next.driver].on_post(w->drivers[next.driver].self, w, next.data);
        } else {
            w->post_count = 0;
            return;
        }
    }
}

bool world_request(world *w, uint32_t node, uint32_t component, uint32_t op, const void *arg,
                   size_t size)
{
    ALWAYS(node < w->node_count && component < w->config.stack_size && size <= ARGUMENT_MAX);
    if (!(core_of(w, node)->flags & CORE_UP) || w->stack[component].algorithm->on_request == NULL) {
        return false;
    }
    call_push(w, node, component, true, op, arg, size);
    return true;
}

void world_note(world *w, uint32_t node, uint32_t client, const char *text, size_t size)
{
    ALWAYS(node < w->node_count && size <= ARGUMENT_MAX);
    emit(w, RECORD_NOTE, 0, node, NOBODY, client, w->cause, text, (uint32_t)size, REASON_NONE);
}

void world_client(world *w, uint32_t node, client_step step, client_body body)
{
    ALWAYS(node < w->node_count);
    emit(w, RECORD_CLIENT, 0, node, NOBODY, step, w->cause, &body, sizeof body, REASON_NONE);
}

void world_process(world *w, uint32_t node, process_step step, uint64_t cause, const void *body,
                   size_t size)
{
    ALWAYS(node < w->node_count && size <= ARGUMENT_MAX);
    emit(w, RECORD_PROCESS, 0, node, NOBODY, step, cause, body, (uint32_t)size, REASON_NONE);
}

void world_post(world *w, uint32_t driver_index, uint64_t data)
{
    ALWAYS(driver_index < w->driver_count && w->drivers[driver_index].on_post);
    if (w->post_count == w->post_capacity) {
        w->post_capacity = w->post_capacity ? w->post_capacity * 2 : 16;
        w->posts = realloc(w->posts, w->post_capacity * sizeof *w->posts);
        NEED_MEMORY(w->posts != NULL);
    }
    w->posts[w->post_count++] = (post){w->cause, data, driver_index};
}

void world_alarm(world *w, uint32_t driver_index, int64_t at, uint32_t node, uint64_t data)
{
    ALWAYS(driver_index < w->driver_count && w->drivers[driver_index].on_alarm);
    ALWAYS(at >= w->g.now && (node == NOBODY || node < w->node_count));
    event e = {.cause = w->cause,
               .node = node,
               .peer = NOBODY,
               .size = sizeof data,
               .kind = EVENT_ALARM,
               .component = (uint8_t)driver_index,
               .generation = node == NOBODY ? 0 : core_of(w, node)->incarnation};
    uint64_t n = (uint64_t)at ^ data * UINT64_C(0x9E3779B97F4A7C15); /* equal for equal alarms */
    memcpy(event_body(w, event_new(w, at, &e, n)), &data, sizeof data);
}
