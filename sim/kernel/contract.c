/* Implements include/dasim.h: the functions that a handler can call. */
#include "kernel/send.h"

#include "base/cut_text.h"
#include "base/fill_pattern.h"
#include "base/plural.h"
#include "base/service.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

enum { PAGE_BYTES = 4096 };

[[noreturn]] COLD static void abandon_wrong_self(void)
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
    char text[sizeof((module_failure *)NULL)->text];
    /* Here, a wrong pointer is the module's crash. */
    mark_cut(text, sizeof text, snprintf(text, sizeof text, "%s", condition));
    module_fail(handler_of(self)->world, MODULE_CHECK, text, line, NOBODY);
}

/* A wrong call has no effect except that the run ends after this handler. */
__attribute__((format(printf, 2, 3), cold)) static bool misuse(dasim_node *self, const char *format,
                                                               ...)
{
    char text[sizeof((module_failure *)NULL)->text];
    va_list arguments;
    va_start(arguments, format);
    mark_cut(text, sizeof text, vsnprintf(text, sizeof text, format, arguments));
    va_end(arguments);
    module_fail(handler_of(self)->world, MODULE_MISUSE, text, 0, NOBODY);
    return false;
}

static bool has_own_operation(const component_info *l, uint32_t op)
{
    for (uint32_t list = FORMS_OF_REQUESTS; list <= FORMS_OF_INDICATIONS; list++) {
        for (uint32_t i = 0; l->forms[list][i].declared; i++) {
            if (op == DASIM_OWN + i) {
                return true;
            }
        }
    }
    return false;
}

/* `what`: "it used timer"; `list`: ".timers", which has `count` entries at `entries`. A list whose
 * first entry is empty has none: its enum does not begin with 0. `exchanged`: two arguments that
 * would be valid in the other order, or NULL. */
__attribute__((cold)) static bool misuse_number(dasim_node *self, const char *what, uint32_t number,
                                                const char *list, const void *entries,
                                                uint32_t count, const char *exchanged)
{
    enum { AFTER_GAP_MAX = 32 }; /* an enum rarely has more names after a forgotten entry */
    if (entries && count == 0) {
        return misuse(self, "%s %" PRIu32 ", but entry 0 of %s is empty, which ends the list", what,
                      number, list);
    }
    const bool may_have_gap = count > 0 && number >= count && number - count <= AFTER_GAP_MAX;
    char hint[96] = "";
    if (*pattern_reason(number)) {
        snprintf(hint, sizeof hint, "%s", pattern_reason(number));
    } else if (has_own_operation(handler_of(self)->info, number)) {
        snprintf(hint, sizeof hint, "; this is the number of one of its requests or indications");
    } else if (exchanged && may_have_gap) {
        snprintf(hint, sizeof hint, "; are %s exchanged, or is entry %" PRIu32 " missing?",
                 exchanged, count);
    } else if (exchanged && number > count) {
        snprintf(hint, sizeof hint, "; are %s exchanged?", exchanged);
    } else if (may_have_gap) {
        snprintf(hint, sizeof hint,
                 "; is its entry %" PRIu32
                 " missing, or out of order? An empty entry ends the list",
                 count);
    }
    return count > 0
               ? misuse(self, "%s %" PRIu32 ", but %s has only %" PRIu32 "%s", what, number, list,
                        count, hint)
               : misuse(self, "%s %" PRIu32 ", but there are no %s%s", what, number, list, hint);
}

/* The handler may not call another function. */
COLD static void end_calls(const handler *h)
{
    char text[sizeof h->world->g.failure.text];
    if (h->function == ACCEPTS) { /* see message_is_accepted() */
        module_fail(h->world, MODULE_MISUSE,
                    "it called a function of dasim.h, but may only look at the state and the "
                    "message",
                    0, NOBODY);
        return;
    }
    if (h->calls_left == 0) {
        snprintf(text, sizeof text,
                 "it %scalled functions of dasim.h %" PRIu64 " times; is there an endless loop?",
                 h->info->algorithm->foreign ? "used rand() or a clock, printed a line or " : "",
                 h->world->calls_max);
        module_abandon(MODULE_LOOP, text);
    }
    module_describe_full_stack(text, sizeof text);
    module_abandon(MODULE_CRASH, text);
}

static ALWAYS_INLINE bool has_stack_left(const world *w)
{
    return (intptr_t)((uintptr_t)__builtin_frame_address(0) - w->stack_end) >= 0;
}

/* True if enter() only has to count the call. */
static ALWAYS_INLINE bool is_usual_call(const world *w, const dasim_node *self)
{
    return (LIKELY(w->handler.checks == CHECKS_NONE) ||
            (w->handler.checks == CHECKS_PROCESSOR && processor_flags() == 0)) &&
           self == &w->view->self && w->handler.calls_left != 1 && has_stack_left(w);
}

COLD static void enter_with_checks(dasim_node *self)
{
    if (processor_flags() != 0) {
        module_check_processor(running);
    }
    handler *h = handler_of(self);
    if (h->checks == CHECKS_FULL) {
        guard_check_kernel_data(h->world);
    }
    if (--h->calls_left == 0 || !has_stack_left(h->world)) {
        end_calls(h);
    }
}

/* Each function that a handler can call begins with this. */
static ALWAYS_INLINE handler *enter(dasim_node *self)
{
    if (LIKELY(is_usual_call(running, self))) {
        running->handler.calls_left--;
    } else {
        enter_with_checks(self);
    }
    return &running->handler;
}

/* Reads a byte of each page, so that a wrong pointer of a module crashes here, before the world has
 * changed. */
static ALWAYS_INLINE void touch(const void *bytes, size_t size)
{
    const volatile char *from = bytes;
    for (size_t i = 0; UNLIKELY(i + PAGE_BYTES < size); i += PAGE_BYTES) {
        (void)from[i];
    }
    if (size > 0) {
        (void)from[0];
        (void)from[size - 1];
    }
}

/* No data has such a small address. In WebAssembly, data can begin at 1024. */
static ALWAYS_INLINE bool is_near_null(const void *bytes)
{
    return (uintptr_t)bytes < 1024;
}

static bool is_readable(dasim_node *self, const void *bytes, size_t size)
{
    if (UNLIKELY(bytes == NULL && size > 0)) {
        return misuse(self, "it passed NULL as the address of %zu bytes", size);
    }
    if (UNLIKELY(is_near_null(bytes) && size > 0)) {
        return misuse(self,
                      "it passed the number %zu as the address of %zu bytes; is an & missing, or a "
                      "pointer NULL?",
                      (size_t)(uintptr_t)bytes, size);
    }
    touch(bytes, size);
    return true;
}

void handler_needs_link(world *w, uint32_t to)
{
    const handler *h = &w->handler;
    if (component_assumes(&w->config.stack[h->component]) & DASIM_RELIABLE) {
        module_fail(w, MODULE_NO_LINK, "a link to the receiver", 0, to);
    }
}

/* Short gaps between fields must be 0: see padding.c. */
static bool has_no_padding(dasim_node *self, const body_form *form, const void *body, size_t size)
{
    uint32_t at = padding_used(form, body, size);
    return at == NO_PADDING ||
           misuse(self,
                  "byte %" PRIu32
                  " of %s is not 0, but belongs to no field; is a field missing, or "
                  "its type too small? A gap needs a member that is 0",
                  at, form->declared->name);
}

/* Is it a pattern with which unset variables are filled? Only in an ID or a time can such a value
 * not be intended. */
static bool is_unset(dasim_type type, const unsigned char *value)
{
    uint32_t first;
    if (type != DASIM_NODE && type != DASIM_TIME) {
        return false;
    }
    memcpy(&first, value, sizeof first);
    return *pattern_reason(first) &&
           (type == DASIM_NODE || memcmp(value, value + sizeof first, sizeof first) == 0);
}

/* True if another field begins after the declared values of list number `index`. */
static bool has_field_after(const dasim_field *fields, uint32_t index, uint32_t nodes,
                            uint32_t resources)
{
    const uint64_t end =
        field_offset(fields, index, nodes, resources) +
        (uint64_t)field_count(&fields[index], nodes, resources) * field_stride(&fields[index]);
    bool has = false;
    for (uint32_t i = 0; fields[i].name && !has; i++) {
        has = field_offset(fields, i, nodes, resources) >= end;
    }
    return has;
}

/* Does the body contain as many values of list number `index` as its length says? A message can
 * have more of them than its field shows; an argument is read only by its fields. */
static bool has_whole_list(dasim_node *self, const dasim_message *m, uint32_t index,
                           const void *body, size_t size, bool is_argument)
{
    const world *w = handler_of(self)->world;
    const uint32_t nodes = w->node_count, resources = w->config.resources;
    const dasim_field *list = &m->fields[index];
    const uint64_t length = field_length(body, size, m->fields, index, nodes, resources);
    const size_t sent = field_room(list, field_offset(m->fields, index, nodes, resources), size);
    const uint32_t declared = field_count(list, nodes, resources);
    if (length > declared &&
        (is_argument || length > sent || has_field_after(m->fields, index, nodes, resources))) {
        return misuse(self,
                      "it sent %s with %s = %" PRIu64 ", but the field %s has room for %" PRIu32,
                      m->name, list->used, length, list->name, declared);
    }
    return length <= sent ||
           misuse(self,
                  "it sent %s with %s = %" PRIu64 ", but its %zu bytes contain only %zu "
                  "value%s of the field %s",
                  m->name, list->used, length, size, sent, plural_s(sent), list->name);
}

/* `length`: how many values of the field are in use. */
static bool refuse_unset(dasim_node *self, const dasim_message *m, const dasim_field *f,
                         uint32_t index, uint64_t length)
{
    if (index >= length) {
        return misuse(self,
                      "it sent %s with %s = %" PRIu64 ", but has not set %s[%" PRIu32
                      "]; unused values must be 0",
                      m->name, f->used, length, f->name, index);
    }
    return f->used || length > 1
               ? misuse(self, "it sent %s, but has not set %s[%" PRIu32 "]", m->name, f->name,
                        index)
               : misuse(self, "it sent %s, but has not set the field %s", m->name, f->name);
}

/* Only `dasim verify` takes the time for this. */
COLD static bool has_set_fields(dasim_node *self, const dasim_message *m, const unsigned char *body,
                                size_t size)
{
    const world *w = handler_of(self)->world;
    const uint32_t nodes = w->node_count, resources = w->config.resources;
    for (uint32_t i = 0; m->fields && m->fields[i].name; i++) {
        const dasim_field *f = &m->fields[i];
        if (f->used && !has_whole_list(self, m, i, body, size, false)) {
            return false;
        }
        uint32_t bytes = field_type_size(f->type), stride = f->stride ? f->stride : bytes;
        uint64_t at = field_offset(m->fields, i, nodes, resources);
        const uint32_t count = field_count(f, nodes, resources);
        for (uint32_t k = 0; k < count && at + bytes <= size; k++, at += stride) {
            if (is_unset(f->type, body + at)) {
                return refuse_unset(self, m, f, k,
                                    field_length(body, size, m->fields, i, nodes, resources));
            }
            if (f->type == DASIM_BOOL && body[at] > 1) {
                return misuse(
                    self, "it sent %s with the byte %u in the field %s, but a DASIM_BOOL is 0 or 1",
                    m->name, body[at], f->name);
            }
        }
    }
    return true;
}

static bool has_defined_bytes(dasim_node *self, const body_form *form, const void *body,
                              size_t size)
{
    return has_no_padding(self, form, body, size) &&
           (LIKELY(!running->checks_all) || has_set_fields(self, form->declared, body, size));
}

/* ------------------------------------------------------------------------------ messages */

/* The node crashes now, but its module goes on until it returns. */
static void crash_within(handler *h)
{
    world *w = h->world;
    if (!h->crashes && w->stable_stride > 0) {
        memcpy(w->stable_copy, w->stable + (size_t)h->node * w->stable_stride, w->stable_stride);
    }
    if (!h->crashes) {
        memcpy(w->state_copy, (unsigned char *)h->core + h->info->state_offset,
               undone_state_size(h->info));
    }
    h->crashes = true;
}

/* The node crashes at this send, counted from the next one, which is 1; 0: at none. */
static uint32_t crashing_send(const handler *h)
{
    if (LIKELY(h->sends_left == UINT32_MAX) || h->sends_left == CRASH_BEFORE_SYNC) {
        return 0;
    }
    uint32_t sends = h->sends_left & SENDS_MAX;
    return sends > 0 && (h->sends_left & CRASH_IMMEDIATELY) ? sends : sends + 1;
}

/* Returns false if the node crashes before this message. */
static bool may_send(handler *h)
{
    const uint32_t crashing = crashing_send(h);
    if (LIKELY(crashing == 0)) {
        return true;
    }
    if (crashing == 1) {
        crash_within(h);
    }
    bool may = (h->sends_left & SENDS_MAX) > 0;
    h->sends_left -= may;
    calls_share_count(h->world);
    return may;
}

/* A body can be shorter than declared, but must not end within a value. */
static bool has_whole_values(dasim_node *self, body_form *form, size_t size)
{
    const world *w = handler_of(self)->world;
    const dasim_message *m = form->declared;
    uint32_t from = 0;
    const dasim_field *cut = size == form->valid_size ? NULL
                                                      : field_cut(m->fields, size, w->node_count,
                                                                  w->config.resources, &from);
    if (cut) {
        return misuse(self,
                      "it sent %s with %zu byte%s, but a value of the field %s begins at "
                      "byte %" PRIu32 " and needs more",
                      m->name, size, plural_s(size), cut->name, from);
    }
    form->valid_size = size;
    return true;
}

/* The memory of a foreign module is at the same addresses in every run, so no digest shows that it
 * sends one. Only `dasim verify` takes the time for this. */
COLD static bool has_no_address(dasim_node *self, const dasim_message *m, const unsigned char *body,
                                size_t size)
{
    for (size_t at = 0; at + sizeof(uint64_t) <= size; at += sizeof(uint32_t)) {
        uint64_t word;
        memcpy(&word, body + at, sizeof word);
        if (word - (uintptr_t)running->nodes < nodes_bytes(running)) {
            return misuse(self,
                          "it sent %s with an address of its memory at byte %zu; on another "
                          "machine, a pointer means nothing, so send the values",
                          m->name, at);
        }
    }
    return true;
}

/* The bytes after the state are guards and data of the kernel. */
static bool ends_within_state(dasim_node *self, const dasim_message *m, const void *body,
                              size_t size)
{
    const uint32_t state_size = handler_of(self)->info->state_size;
    const uintptr_t offset = (uintptr_t)body - (uintptr_t)self->state;
    return offset >= state_size || size <= state_size - offset ||
           misuse(
               self,
               "it sent %s with %zu bytes from byte %zu of its state, but state_size is %" PRIu32,
               m->name, size, (size_t)offset, state_size);
}

/* `to` is DASIM_NO_NODE in a broadcast. */
static bool can_send(dasim_node *self, uint32_t to, uint32_t type, const void *body, size_t size)
{
    const component_info *l = handler_of(self)->info;
    if (UNLIKELY(type >= l->message_count)) {
        bool fits_exchanged = to < l->message_count && type < running->node_count;
        return misuse_number(self, "it sent message type", type, ".messages",
                             l->algorithm->messages, l->message_count,
                             fits_exchanged ? "`to` and `type`" : NULL);
    }
    body_form *form = &l->forms[FORMS_OF_MESSAGES][type];
    if (UNLIKELY(size > form->declared->size)) {
        return misuse(self, "it sent %s with %zu bytes, but .messages declares .size = %" PRIu32,
                      form->declared->name, size, form->declared->size);
    }
    return has_whole_values(self, form, size) && is_readable(self, body, size) &&
           ends_within_state(self, form->declared, body, size) &&
           has_defined_bytes(self, form, body, size) &&
           (LIKELY(!running->checks_all) || !l->algorithm->foreign || to == self->id ||
            has_no_address(self, form->declared, body, size));
}

/* True if can_send() has accepted this type and size before, and would accept the body, too. */
static ALWAYS_INLINE bool is_usual_message(const world *w, uint32_t type, const void *body,
                                           size_t size)
{
    const component_info *l = w->handler.info;
    if (UNLIKELY(type >= l->message_count)) {
        return false;
    }
    const body_form *form = &l->forms[FORMS_OF_MESSAGES][type];
    if (UNLIKELY(size != form->valid_size || size > PAGE_BYTES ||
                 (size > 0 && is_near_null(body)))) {
        return false;
    }
    touch(body, size);
    return padding_used(form, body, size) == NO_PADDING;
}

/* `what`: "it sent a message to" */
__attribute__((cold)) static bool misuse_node(dasim_node *self, const char *what, uint32_t node)
{
    return misuse(self, "%s %s, but the nodes are 0 to %" PRIu32 "%s", what,
                  node == DASIM_NO_NODE ? "DASIM_NO_NODE or -1" : node_words(node).text,
                  handler_of(self)->world->node_count - 1, pattern_reason(node));
}

static NOINLINE void send_with_checks(dasim_node *self, uint32_t to, uint32_t type,
                                      const void *body, size_t size)
{
    handler *h = enter(self);
    if (UNLIKELY(to >= h->world->node_count)) {
        misuse_node(self, "it sent a message to", to);
    } else if (LIKELY(can_send(self, to, type, body, size))) {
        h->in_module = false;
        if (LIKELY(may_send(h))) {
            link_send(h->world, to, type, body, (uint32_t)size);
        }
        handler_continue(h);
    }
}

static HOT void api_send(dasim_node *self, uint32_t to, uint32_t type, const void *body,
                         size_t size)
{
    world *w = running;
    handler *h = &w->handler;
    if (UNLIKELY(!is_usual_call(w, self) || to >= w->node_count || h->sends_left != UINT32_MAX ||
                 !is_usual_message(w, type, body, size))) {
        send_with_checks(self, to, type, body, size);
        return;
    }
    h->calls_left--;
    h->in_module = false;
    link_send(w, to, type, body, (uint32_t)size);
    h->in_module = true; /* a usual call is in no full check */
}

static void api_broadcast(dasim_node *self, uint32_t type, const void *body, size_t size)
{
    handler *h = enter(self);
    if (!can_send(self, DASIM_NO_NODE, type, body, size) || h->world->halted) {
        return;
    }
    h->in_module = false;
    for (uint32_t to = 0; to < h->world->node_count; to++) {
        if (to != h->node && may_send(h)) {
            link_send(h->world, to, type, body, (uint32_t)size);
        }
    }
    handler_continue(h);
}

static const uint32_t *api_neighbours(dasim_node *self, uint32_t *count)
{
    handler *h = enter(self);
    if (UNLIKELY(count == NULL)) {
        module_abandon(MODULE_CRASH, "it passed NULL to dasim_neighbours(), which needs &count");
    }
    const uint32_t *list = world_neighbours(h->world, h->node, count);
    h->has_no_list = list ? 0 : h->world->cause;
    return list;
}

static bool is_node(dasim_node *self, uint32_t node)
{
    return LIKELY(node < handler_of(self)->world->node_count) || misuse_node(self, "it used", node);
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
    const world *w = enter(self)->world;
    const uint64_t below_zero = position <= UINT32_MAX ? -(uint32_t)position : -position;
    if (position > 0 && below_zero <= w->node_count) {
        misuse(self,
               "it called dasim_ring_node() for position -%" PRIu64
               "; add self->nodes before you subtract",
               below_zero);
    }
    return ring_node(w, position);
}

/* --------------------------------------------------------------- timers, clock, randomness */

/* `after` is negative if the call has no such argument. */
COLD static bool refuse_timer(dasim_node *self, uint32_t timer, int64_t after)
{
    const component_info *l = handler_of(self)->info;
    if (l->algorithm->timer_count) {
        return misuse(self, "it used timer %" PRIu32 ", but timer_count() returns %" PRIu32 "%s",
                      timer, l->timer_count, pattern_reason(timer));
    }
    bool fits_exchanged = after >= 0 && after < l->timer_count;
    return misuse_number(self, "it used timer", timer, ".timers", l->algorithm->timers,
                         l->timer_count, fits_exchanged ? "`timer` and `after`" : NULL);
}

static bool is_timer(dasim_node *self, uint32_t timer, int64_t after)
{
    return LIKELY(timer < handler_of(self)->info->timer_count) || refuse_timer(self, timer, after);
}

static int64_t clock_of(const handler *h)
{
    const world *w = h->world;
    return UNLIKELY(w->steps_clock != 0) ? w->steps_clock : local_now(w, h->node);
}

static bool short_timers_go_on(const world *w)
{
    return w->g.now - w->short_timers.at <= 2 * SHORT_TIMER_MAX;
}

static void count_short_timer(world *w, uint32_t timer, int64_t after)
{
    uint64_t before = short_timers_go_on(w) ? w->short_timers.count : 0;
    w->short_timers =
        (short_timers){before + 1, w->g.now, after, (uint16_t)timer, (uint8_t)w->handler.component};
}

static void note_timer(world *w, uint32_t component, int64_t after)
{
    const uint64_t known = w->shortest_timers[component], next = ~(uint64_t)(after > 0 ? after : 0);
    w->shortest_timers[component] = next > known ? next : known;
}

int64_t world_shortest_timer(const world *w, uint32_t component)
{
    return w->shortest_timers[component] > 0 ? (int64_t)~w->shortest_timers[component] : 0;
}

bool world_has_read_clock(const world *w, uint32_t component)
{
    return w->shortest_timers[component] == UINT64_MAX;
}

void world_copy_shortest_timers(world *w, const world *saved)
{
    memcpy(w->shortest_timers, saved->shortest_timers, sizeof w->shortest_timers);
}

const short_timers *world_short_timers(const world *w)
{
    enum { MANY = 1000 };
    return short_timers_go_on(w) && w->short_timers.count >= MANY ? &w->short_timers : NULL;
}

static void api_arm(dasim_node *self, uint32_t timer, int64_t after)
{
    handler *h = enter(self);
    if (is_timer(self, timer, after)) {
        int64_t deadline = duration_after(clock_of(h), after > 0 ? after : 0);
        h->in_module = false;
        timer_arm(h->world, h->node, h->core, h->component, timer, deadline, h->world->cause);
        note_timer(h->world, h->component, after);
        if (UNLIKELY(after <= SHORT_TIMER_MAX) && after > 0 && h->function == ON_TIMER) {
            count_short_timer(h->world, timer, after);
        }
        handler_continue(h);
    }
}

static void api_disarm(dasim_node *self, uint32_t timer)
{
    handler *h = enter(self);
    if (is_timer(self, timer, -1)) {
        h->in_module = false;
        timer_disarm(h->world, h->core, h->component, timer);
        handler_continue(h);
    }
}

static int64_t api_clock(dasim_node *self)
{
    const handler *h = enter(self);
    static_assert(STACK_MAX <= 8, "clock_readers has a bit for each component");
    h->world->clock_readers |= (uint8_t)(1u << h->component);
    note_timer(h->world, h->component, 0);
    bool hides_steps = h->world->steps_clock == 0 && has_monotonic_clock(h->world, h->component);
    if (hides_steps) {
        return world_steady_time(h->world, h->node);
    }
    clock_use(h->world, h->node);
    return clock_of(h);
}

static HOT uint64_t api_random(dasim_node *self, uint64_t bound)
{
    handler *h = enter(self);
    uint64_t subject = (uint64_t)h->component << 32 | h->node;
    if (h->function == ON_TIMER && bound != 1) {
        running->g.timer_drew_at = running->g.now;
    }
    uint64_t value =
        choose(running, PURPOSE_NODE, subject, draws_of(running, h->core)[h->component]++, bound);
    handler_continue(h);
    return value;
}

bool world_has_drawn(const world *w)
{
    bool has = false;
    for (uint32_t node = 0; node < w->node_count; node++) {
        for (uint32_t i = 0; i < w->config.stack_size; i++) {
            has |= draws_of(w, core_of(w, node))[i] > 0;
        }
    }
    return has;
}

/* ------------------------------------------------------------- requests and indications */

/* Properties and other components read the argument of an operation by its fields. Only lists can
 * lack values, and only those that are not in use. */
static bool has_all_values(dasim_node *self, const dasim_message *o, const void *arg, size_t size)
{
    const world *w = handler_of(self)->world;
    const uint32_t nodes = w->node_count, resources = w->config.resources;
    for (uint32_t i = 0; o->fields && o->fields[i].name; i++) {
        const dasim_field *field = &o->fields[i];
        if (field->used && !has_whole_list(self, o, i, arg, size, true)) {
            return false;
        }
        if (size == o->size && field->type != DASIM_BOOL) {
            continue;
        }
        uint32_t count = field_present(arg, size, o->fields, i, nodes, resources);
        if (count == 0 && !field_is_list(field)) {
            return misuse(self, "it sent %s with %zu bytes, so its field %s is missing", o->name,
                          size, field->name);
        }
        uint32_t offset = field_offset(o->fields, i, nodes, resources);
        for (uint32_t k = 0; field->type == DASIM_BOOL && k < count; k++) {
            int64_t value = field_value(arg, field, offset, k);
            if (value > 1) {
                return misuse(self, "it sent %s with %s = %" PRId64 ", but a DASIM_BOOL is 0 or 1",
                              o->name, field->name, value);
            }
        }
    }
    return true;
}

enum { WAITING_ARGUMENTS_MIB = 256 };

/* Can `component` receive this request, or send this indication? */
static bool can_pass(dasim_node *self, uint32_t component, bool is_request, uint32_t op,
                     const void *arg, size_t size)
{
    const world *w = handler_of(self)->world;
    if (UNLIKELY(size > ARGUMENT_MAX)) {
        return misuse(self, "it passed an argument of %zu bytes, but the maximum is %d", size,
                      ARGUMENT_MAX);
    }
    if (UNLIKELY(w->call_bytes > WAITING_ARGUMENTS_MIB << 20)) {
        return misuse(self,
                      "the requests and indications that wait for the end of a handler need more "
                      "than %d MiB; is there an endless loop?",
                      WAITING_ARGUMENTS_MIB);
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
    if (op < DASIM_OWN) {
        return true;
    }
    body_form *forms =
        w->stack[component].forms[is_request ? FORMS_OF_REQUESTS : FORMS_OF_INDICATIONS];
    return has_whole_values(self, &forms[op - DASIM_OWN], size) &&
           has_all_values(self, forms[op - DASIM_OWN].declared, arg, size) &&
           has_defined_bytes(self, &forms[op - DASIM_OWN], arg, size);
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
__attribute__((cold)) static void refuse_request(dasim_node *self, uint32_t service, uint32_t op)
{
    const handler *h = handler_of(self);
    const dasim_algorithm *a = h->world->stack[h->component].algorithm;
    if (service < use_count(a)) {
        misuse(self,
               "it sent a request to the optional service %s, but the scenario gives it none; ask "
               "dasim_has() first",
               a->uses[service].service);
    } else {
        bool fits_exchanged = op < use_count(a) && service < 2 * DASIM_OWN;
        misuse_number(self, "it sent a request to service", service, ".uses", a->uses, use_count(a),
                      fits_exchanged ? "`service` and `op`" : NULL);
    }
}

static ALWAYS_INLINE void pass(handler *h, uint32_t component, bool is_request, uint32_t op,
                               const void *arg, size_t size)
{
    h->in_module = false;
    call_push(h->world, h->node, component, is_request, op, arg, size);
    if (UNLIKELY(h->sends_left != UINT32_MAX)) {
        call_continue_count(h->world);
    }
    handler_continue(h);
}

static void api_request(dasim_node *self, uint32_t service, uint32_t op, const void *arg,
                        size_t size)
{
    handler *h = enter(self);
    const component_info *l = h->info;
    if (UNLIKELY(h->crashes)) { /* the node does not reach this line */
        return;
    }
    if (UNLIKELY(service >= USES_MAX || l->lower[service] == COMPONENT_NONE)) {
        refuse_request(self, service, op);
    } else if (UNLIKELY(h->world->stack[l->lower[service]].algorithm->on_request == NULL)) {
        misuse(self, "it sent a request to the service %s, which takes none",
               l->algorithm->uses[service].service);
    } else if (can_pass(self, l->lower[service], true, op, arg, size)) {
        pass(h, l->lower[service], true, op, arg, size);
    }
}

static void api_indicate(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    handler *h = enter(self);
    if (LIKELY(!h->crashes) && can_pass(self, h->component, false, op, arg, size)) {
        pass(h, h->component, false, op, arg, size);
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

/* Returns the size of the whole text, even if it is cut, or -1 if the format is wrong. */
__attribute__((format(printf, 4, 0))) static int format_note(dasim_node *self, const char *function,
                                                             char *text, const char *format,
                                                             va_list arguments)
{
    handler *h = handler_of(self);
    if (!is_plain_format(format)) {
        misuse(self, "its %s() has a format other than %%d %%u %%x %%c %%s", function);
        return -1;
    }
    h->formats_note = true;
    int size = vsnprintf(text, NOTE_MAX, format, arguments);
    h->formats_note = false;
    return size < 0 ? 0 : size;
}

static void emit_note(handler *h, const char *text, int size, record_reason reason)
{
    if (size < 0 || h->crashes) { /* the node does not reach this line */
        return;
    }
    h->in_module = false;
    emit(h->world, RECORD_NOTE, h->component, h->node, NOBODY, NOBODY, h->world->cause, text,
         (uint32_t)size, reason);
    handler_continue(h);
}

static void api_note(dasim_node *self, const char *format, ...)
{
    handler *h = enter(self);
    char text[NOTE_MAX];
    va_list arguments;
    va_start(arguments, format);
    int size = format_note(self, "dasim_note", text, format, arguments);
    va_end(arguments);
    note_avoid_disk(text, size > 0 ? (size_t)size : 0);
    emit_note(h, text, mark_cut(text, sizeof text, size), REASON_NONE);
}

static void api_agree(dasim_node *self, uint64_t value, const char *format, ...)
{
    handler *h = enter(self);
    char text[NOTE_MAX + 32];
    va_list arguments;
    va_start(arguments, format);
    int size = format_note(self, "dasim_agree", text, format, arguments);
    va_end(arguments);
    if (size >= NOTE_MAX - 1) { /* two subjects could be cut to the same text */
        misuse(self, "the text of its dasim_agree() has more than %d bytes", NOTE_MAX - 2);
        return;
    }
    if (size >= 0) {
        /* A hash is practically never so close to 2^64: this value was negative. */
        bool is_negative = value >= -(UINT64_C(1) << 48);
        size += snprintf(text + size, sizeof text - (size_t)size, " = %s%" PRIu64,
                         is_negative ? "-" : "", is_negative ? -value : value);
    }
    emit_note(h, text, size, REASON_AGREE);
}

/* Also true for the components above that still handle indications after the crash. */
static bool crashes_at_sync(const handler *h)
{
    return h->core->crash_after == CRASH_BEFORE_SYNC + 1 && h->info->stable_size > 0;
}

bool module_sync(dasim_node *self)
{
    handler *h = enter(self);
    if (crashes_at_sync(h)) {
        crash_within(h);
        h->sends_left = 0;
        calls_share_count(h->world);
    }
    if (h->crashes || h->info->stable_size == 0) {
        return true;
    }
    h->in_module = false;
    bool good = disk_sync(h->world, h->node, h->component);
    handler_continue(h);
    return good;
}

void module_note_failed_sync(dasim_node *self)
{
    static const char text[] = SYNC_FAILS;
    emit_note(enter(self), text, sizeof text - 1, REASON_NONE);
}

static bool api_sync(dasim_node *self)
{
    const bool good = module_sync(self);
    if (!good) {
        module_note_failed_sync(self);
    }
    return good;
}

[[gnu::noreturn]] static void api_leave(dasim_node *self, const char *reason)
{
    char text[sizeof((module_failure *)NULL)->text];
    const handler *h = handler_of(self);
    reason = reason ? reason : "it called dasim_leave() without a reason";
    mark_cut(text, sizeof text, snprintf(text, sizeof text, "%s", reason));
    /* In a foreign module, abort() and errors of the heap end here, too. */
    bool is_foreign = h->world->config.stack[h->component].algorithm->foreign;
    module_abandon(is_foreign ? MODULE_CRASH : MODULE_LEAVE, text);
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
                            .crashing_send = crashing_send(h),
                            .crashes_at_sync = crashes_at_sync(h)};
}

bool module_send_to_service(dasim_node *self, uint32_t type, service_ticket ticket, uint32_t size,
                            service_function serve)
{
    handler *h = enter(self);
    h->in_module = false;
    h->world->serve = serve;
    bool is_sent = may_send(h) && !h->world->halted;
    if (is_sent) {
        link_send_to_service(h->world, type, &ticket, size);
    }
    handler_continue(h);
    return is_sent;
}

void module_sets_first_values(const dasim_node *self)
{
    const handler *h = handler_of(self);
    disk_renew_copy(h->world, h->node, h->component);
}

void module_fails_in_any(const dasim_node *self, const char *condition, uint32_t line)
{
    handler *h = handler_of(self);
    const module_function function = h->function;
    h->function = ON_ANY;
    module_fail(h->world, MODULE_CHECK, condition, line, NOBODY);
    h->function = function;
}
