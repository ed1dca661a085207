/*
 * Requests and indications, and the calls of drivers. They wait in a list until the handler that
 * has made them returns, so no handler runs inside of another one.
 */
#include "kernel/events.h"

#include <inttypes.h>
#include <stdio.h>

static NOINLINE void calls_grow(world *w)
{
    uint32_t capacity = w->call_capacity ? w->call_capacity * 2 : 8; /* a power of two */
    waiting_call *larger = kernel_allocate(capacity * sizeof *larger);
    for (uint32_t i = 0; i < w->call_count; i++) {
        larger[i] = w->calls[(w->call_first + i) & (w->call_capacity - 1)];
    }
    free(w->calls);
    w->calls = larger;
    w->call_capacity = capacity;
    w->call_first = 0;
}

static NOINLINE void keep_long_argument(world *w, waiting_call *c, const void *arg, size_t size)
{
    void *to = c->arg;
    if (size > ARGUMENT_INLINE) {
        to = c->block = kernel_allocate(size);
        w->call_bytes += size;
    }
    memcpy(to, arg, size);
}

void call_push(world *w, uint32_t node, uint32_t component, bool is_request, uint32_t op,
               const void *arg, size_t size)
{
    if (UNLIKELY(w->call_count == w->call_capacity)) {
        calls_grow(w);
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
    if (LIKELY(size <= SHORT_COPY_MAX)) {
        short_copy(c->arg, arg, size);
    } else {
        keep_long_argument(w, c, arg, size);
    }
}

static component_call *call_at(world *w, uint32_t index)
{
    return &w->calls[(w->call_first + index) & (w->call_capacity - 1)].call;
}

COLD void call_continue_count(world *w)
{
    call_at(w, w->call_count - 1)->crash_after = w->handler.sends_left + 1;
}

COLD void calls_share_count(world *w)
{
    for (uint32_t i = 0; i < w->call_count; i++) {
        component_call *call = call_at(w, i);
        if (call->node == w->handler.node && call->crash_after > w->handler.sends_left) {
            call->crash_after = w->handler.sends_left + 1;
        }
    }
}

/* Removes the first pending call and returns the new address of its argument. */
static ALWAYS_INLINE const void *call_take(world *w, component_call *call)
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
        w->call_bytes -= call->size;
    }
    w->call_first = (w->call_first + 1) & (w->call_capacity - 1);
    w->call_count--;
    return arg;
}

NOINLINE void calls_forget(world *w)
{
    component_call call;
    while (w->call_count > 0) {
        call_take(w, &call);
    }
    w->posts_done = w->post_count = 0;
    w->has_posted_action = false;
}

/* Returns true if the node is crashing, and this component runs no more handlers; see faults.c. */
static bool has_stopped(const world *w, const core *c, uint32_t node, uint32_t component)
{
    return UNLIKELY(c->flags & CORE_CRASHING) && !(w->still_running[node] >> component & 1);
}

/* Calls the components that use this one, and the drivers if clients receive its indications. */
static void indicate(world *w, core *c, const component_call *call, const void *arg)
{
    const component_info *l = &w->stack[call->component];
    uint32_t sends_left = call->crash_after - 1;
    for (uint32_t i = 0; i < l->upper_count && is_running(c, call->incarnation); i++) {
        const component_user *user = &l->upper[i];
        const dasim_algorithm *upper = w->stack[user->component].algorithm;
        if (upper->on_indication && hears(user, call->op) &&
            !has_stopped(w, c, call->node, user->component)) {
            DECLARE_STACK_GAP(gap);
            handler_begin(w, gap, c, call->node, user->component, ON_INDICATION, arg, call->size);
            if (UNLIKELY(c->crash_after > 0) && sends_left != UINT32_MAX) {
                w->handler.sends_left = sends_left;
            }
            upper->on_indication(&w->view->self, user->use, call->op, arg, call->size);
            sends_left = w->handler.sends_left;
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
    if (!is_running(c, call->incarnation)) {
        return;
    }
    if (UNLIKELY(c->flags & CORE_CRASHING) && call->is_request) {
        w->still_running[call->node] &= (uint8_t)~(1u << call->component);
        return;
    }
    w->cause =
        emit(w, call->is_request ? RECORD_REQUEST : RECORD_INDICATION, call->component, call->node,
             NOBODY, call->op, call->cause, arg, call->size, (record_reason)call->reason);
    if (call->is_request) {
        DECLARE_STACK_GAP(gap);
        handler_begin(w, gap, c, call->node, call->component, ON_REQUEST, arg, call->size);
        if (UNLIKELY(c->crash_after > 0) && call->crash_after > 0) {
            w->handler.sends_left = call->crash_after - 1;
        }
        w->handler.info->algorithm->on_request(&w->view->self, call->op, arg, call->size);
        handler_end(w);
    } else {
        indicate(w, c, call, arg);
    }
    if (UNLIKELY(c->flags & CORE_CRASHING)) {
        w->cause = call->cause;
        crash_after_indications(w, call->node);
    }
    if (UNLIKELY(w->is_selective)) {
        wait_set_refused(w, c, SLAB_NONE); /* perhaps it now accepts a message that waits */
        node_wake(w, call->node, c);
    }
}

COLD void module_record_indications(const dasim_node *self)
{
    world *w = module_context_of(self).world;
    handler *h = &w->handler;
    h->in_module = false;
    /* If the node has crashed within the handler, the run goes on and drops nothing. */
    for (uint32_t i = 0; i < w->call_count && !h->crashes; i++) {
        const waiting_call next = w->calls[(w->call_first + i) & (w->call_capacity - 1)];
        const component_call *call = &next.call;
        if (!call->is_request && call->node == h->node && call->component == h->component) {
            emit(w, RECORD_INDICATION, call->component, call->node, NOBODY, call->op, call->cause,
                 call->size <= ARGUMENT_INLINE ? (const void *)next.arg : next.block, call->size,
                 (record_reason)call->reason);
        }
    }
    handler_continue(h);
}

/* The last handler has sent a request or indication that leads to the next one, and so on. */
COLD static void end_endless_calls(world *w, uint64_t calls)
{
    char text[160];
    snprintf(text, sizeof text,
             "one event has led to %" PRIu64 " requests and indications; do the components of this "
             "node answer each other without end?",
             calls);
    module_fail_later(w, MODULE_ENDLESS, text);
}

/* A signal waits for the end of a usual event, but not of one with more calls or posts. */
enum { USUAL_CALLS_MAX = 100 };

COLD static bool ends_long_event(world *w, uint64_t calls)
{
    if (calls > w->calls_max) {
        end_endless_calls(w, calls);
    } else if (*w->interrupt) {
        world_halt(w);
    }
    return w->g.failed || w->halted;
}

/* Handles all calls in order. If there are none, handles the next post; it can lead to new
 * calls. */
void calls_drain(world *w)
{
    uint64_t calls = 0;
    for (;;) {
        if (w->g.failed || w->halted) { /* the run is over */
            calls_forget(w);
            return;
        }
        if (w->call_count > 0) {
            if (UNLIKELY(++calls > USUAL_CALLS_MAX) && ends_long_event(w, calls)) {
                continue;
            }
            component_call next;
            const void *arg = call_take(w, &next);
            call_handle(w, &next, arg);
        } else if (w->posts_done < w->post_count) {
            if (UNLIKELY(w->posts_done > USUAL_CALLS_MAX) && ends_long_event(w, calls)) {
                continue;
            }
            post next = w->posts[w->posts_done++];
            w->cause = next.cause;
            w->drivers[next.driver].on_post(w->drivers[next.driver].self, w, next.data);
        } else {
            w->posts_done = w->post_count = 0;
            w->has_posted_action = false;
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

void world_planned_request(world *w, uint32_t node, uint32_t component, uint32_t op,
                           const void *arg, size_t size)
{
    if (world_request(w, node, component, op, arg, size) && w->cause > 0 &&
        operation_answers(w->stack[component].algorithm, op) > 0) {
        call_at(w, w->call_count - 1)->reason = REASON_PLANNED;
    }
}

bool world_client_request(world *w, uint32_t node, uint32_t component, uint32_t op, const void *arg,
                          size_t size, int64_t wanted_at)
{
    enum { MS = 1000000 };
    const int64_t waited = w->g.now - wanted_at;
    const bool is_accepted = world_request(w, node, component, op, arg, size);
    if (is_accepted && waited > 0) {
        char text[80]; /* see record_waited() */
        int length = snprintf(text, sizeof text,
                              "a request has waited at its node for %" PRId64 ".%06" PRId64 " ms",
                              waited / MS, waited % MS);
        const uint32_t last = w->call_count - 1;
        const uint64_t note = emit(w, RECORD_NOTE, component, node, NOBODY, NOBODY, w->cause, text,
                                   (uint32_t)length, REASON_WAITED);
        call_at(w, last)->cause = note;
    }
    return is_accepted;
}

void world_note(world *w, uint32_t node, uint32_t client, const char *text, size_t size)
{
    ALWAYS(node < w->node_count && size <= ARGUMENT_MAX);
    emit(w, RECORD_NOTE, 0, node, NOBODY, client, w->cause, text, (uint32_t)size, REASON_NONE);
}

void world_follow_last_record(world *w)
{
    w->cause = world_records(w);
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

void world_post_action(world *w, uint32_t driver_index, uint64_t data)
{
    world_post(w, driver_index, data);
    w->has_posted_action = true;
}

bool world_awaits_action(const world *w)
{
    return w->has_posted_action;
}

void world_post_first(world *w, uint32_t driver_index, uint64_t data)
{
    if (w->posts_done == 0) { /* makes room at the front */
        world_post(w, driver_index, data);
        memmove(w->posts + 1, w->posts, (w->post_count - 1) * sizeof *w->posts);
        w->posts_done = 1;
    }
    w->posts[--w->posts_done] = (post){w->cause, data, driver_index};
}

static uint32_t add_alarm(world *w, uint32_t driver_index, int64_t at, uint32_t node, uint64_t data)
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
    return event_new(w, at, &e, &data, n);
}

void world_alarm(world *w, uint32_t driver_index, int64_t at, uint32_t node, uint64_t data)
{
    add_alarm(w, driver_index, at, node, data);
}

int64_t world_alarm_time(const world *w)
{
    return w->g.now - w->alarm_delay;
}

void world_request_alarm(world *w, uint32_t driver_index, uint32_t node, uint32_t component,
                         uint64_t data)
{
    uint32_t slot = add_alarm(w, driver_index, w->g.now, node, data);
    event_at(w, slot)->asked = component + 1;
}
