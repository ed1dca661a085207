/*
 * The main loop: take the earliest event, let its node or driver handle it, handle the requests and
 * indications that follow, repeat.
 *
 * The slot of an event is freed before its handler runs. So the first message that the handler
 * sends takes the same slot, which is still in the cache.
 */
#include "kernel/events.h"

enum { COMPACT_EVERY = 1 << 20, AHEAD_EVENT = 8, AHEAD_NODE = 3 };

/* ------------------------------------------------------------------------------- handlers */

/* Before the RECEIVE of a message with EVENT_FLAGS. Returns the reason for this record. */
COLD static record_reason note_damage(world *w, event e)
{
    record_reason reason = e.kind & EVENT_CORRUPTED ? REASON_CORRUPT : REASON_CHANGED;
    w->damaged = (record){.number = w->g.records + 1,
                          .at = w->g.now,
                          .node = e.node,
                          .peer = e.peer,
                          .component = e.component,
                          .type = e.type,
                          .kind = RECORD_RECEIVE,
                          .reason = reason};
    return reason;
}

const record *world_last_damaged(const world *w)
{
    return &w->damaged;
}

static ALWAYS_INLINE void handle_message(world *w, unsigned char *gap, core *c, uint32_t slot)
{
    event e;
    const void *body = event_take(w, slot, &e);
    body = message_pad(w, &e, body);
    uint32_t component = e.component;
    bool corrupted = (e.kind & EVENT_CORRUPTED) != 0;
    w->cause = emit(w, RECORD_RECEIVE, component, e.node, e.peer, e.type, e.cause, body, e.size,
                    UNLIKELY(e.kind & EVENT_FLAGS) ? note_damage(w, e) : REASON_NONE);
    w->view->message =
        (dasim_envelope){.from = e.peer,
                         .type = e.type,
                         .size = e.size,
                         .corrupted = corrupted,
                         .body = e.size > 0 ? body : NULL}; /* not what was there before */
    handler_begin(w, gap, c, e.node, component, ON_MESSAGE, body, e.size);
    w->handler.info->algorithm->on_message(&w->view->self, &w->view->message);
    handler_end(w);
}

static timer_slot *timer_of(const world *w, core *c, const event *e)
{
    return &timers_of(w, c)[w->stack[e->component].timer_first + e->type];
}

static void handle_timer(world *w, core *c, uint32_t slot)
{
    event e = *event_at(w, slot);
    event_drop(w, slot);
    if (!timer_is_valid(w, &e)) { /* disarmed while the node was paused or busy */
        return;
    }
    timer_slot *timer = timer_of(w, c, &e);
    timer->armed = TIMER_IDLE;
    w->cause = emit(w, RECORD_TIMER, e.component, e.node, NOBODY, e.type, timer->cause, NULL, 0,
                    REASON_NONE);
    DECLARE_STACK_GAP(gap);
    handler_begin(w, gap, c, e.node, e.component, ON_TIMER, NULL, 0);
    w->handler.info->algorithm->on_timer(&w->view->self, e.type);
    handler_end(w);
}

static void handle_alarm(world *w, uint32_t slot)
{
    event e;
    uint64_t data;
    const waiting_alarm *body = event_take(w, slot, &e);
    memcpy(&data, body, sizeof data);
    w->cause = e.cause;
    w->alarm_delay = e.size == sizeof *body ? w->g.now - body->since : 0;
    driver *d = &w->drivers[e.component];
    d->on_alarm(d->self, w, e.node, data);
    w->alarm_delay = 0;
}

static void handle_event(world *w, core *c, uint32_t slot)
{
    DECLARE_STACK_GAP(gap);
    switch (event_at(w, slot)->kind & ~EVENT_FLAGS) {
    case EVENT_MESSAGE:
        handle_message(w, gap, c, slot);
        break;
    case EVENT_TIMER:
        handle_timer(w, c, slot);
        break;
    default:
        handle_alarm(w, slot);
    }
}

/* The node continues: a slow node with one waiting event, any other with all of them. */
static NOINLINE void handle_wake(world *w, core *c, uint32_t slot)
{
    event e = *event_at(w, slot);
    event_drop(w, slot);
    if (!(c->flags & CORE_UP) || e.generation != c->incarnation) {
        return;
    }
    const wake_kind kind = c->wake_pending;
    c->wake_pending = WAKE_NONE;
    if (UNLIKELY(disk_busy_until(w, e.node) > w->g.now)) {
        wake_later(w, e.node, c, disk_busy_until(w, e.node), kind);
        return;
    }
    c->flags &= (uint8_t)(c->wait_head == SLAB_NONE ? ~CORE_WAITING : ~0);
    uint32_t next = SLAB_NONE;
    bool again = !(c->flags & CORE_PAUSED);
    while (again && (next = wait_take(w, c, kind)) != SLAB_NONE) {
        uint32_t incarnation = c->incarnation;
        handle_event(w, c, next);
        calls_drain(w);
        again = c->incarnation == incarnation && !(c->flags & (CORE_PAUSED | CORE_SLOW)) &&
                !w->g.failed && !w->halted && !*w->interrupt &&
                disk_busy_until(w, e.node) <= w->g.now;
    }
    if ((c->flags & CORE_UP) && next != SLAB_NONE) { /* others that wait can be handled, too */
        node_wake(w, e.node, c);
    }
}

static void lose_on_arrival(world *w, uint32_t slot, record_reason reason)
{
    event e;
    const void *body = event_take(w, slot, &e);
    bool is_of_link = reason == REASON_CUT || reason == REASON_PARTITION;
    uint32_t from = is_of_link ? hop_before(w, e.peer, e.node, e.node) : NOBODY;
    link_lose(w, &e, body, reason, from, is_of_link ? e.node : NOBODY);
}

/* A message has passed a part of its way. */
static NOINLINE void continue_message(world *w, uint32_t slot)
{
    event e;
    const void *body = event_take(w, slot, &e);
    link_continue(w, &e, body);
}

/* A message arrives, but something can keep its node from handling it now. */
static NOINLINE void arrive_with_checks(world *w, uint32_t slot)
{
    const event *e = event_at(w, slot);
    core *c = core_of(w, e->node);
    record_reason reason = REASON_NONE;
    if (UNLIKELY(w->blocked) && e->node != e->peer) {
        reason = link_block(w, hop_before(w, e->peer, e->node, e->node), e->node);
    }
    if (UNLIKELY(!(c->flags & CORE_UP))) {
        reason = REASON_DOWN;
    }
    if (UNLIKELY((e->kind & EVENT_CORRUPTED) && reason == REASON_NONE) &&
        !(w->stack[e->component].algorithm->assumes & DASIM_HANDLES_CORRUPTION)) {
        reason = REASON_CORRUPT;
    }
    if (UNLIKELY(reason != REASON_NONE)) {
        lose_on_arrival(w, slot, reason);
    } else if (LIKELY(c->flags == CORE_UP)) {
        if (LIKELY(!w->is_selective) || event_is_accepted(w, slot)) {
            handle_event(w, c, slot);
        } else {
            wait_put(w, c, slot);
        }
    } else {
        wait_add(w, c, e->node, slot);
    }
}

/* Is it a message that its node handles now, with nothing unusual about it? */
static ALWAYS_INLINE bool is_usual_arrival(const world *w, const event *e)
{
    return e->kind == EVENT_MESSAGE && core_of(w, e->node)->flags == CORE_UP &&
           !(w->blocked | w->is_selective);
}

/* A service time that has begun goes on after the end of world_slow(). */
static bool is_slow(const core *c)
{
    return (c->flags & CORE_SLOW) || c->wake_pending == WAKE_SERVED;
}

/* Records from when a request waits, unless the events before it take no time. */
COLD static void note_waiting_request(world *w, const core *c, uint32_t slot)
{
    const event e = *event_at(w, slot);
    if (!(c->flags & CORE_PAUSED) && !is_slow(c) && world_sync_time(w, e.node) == 0 &&
        disk_busy_until(w, e.node) <= w->g.now) {
        return;
    }
    const char *text = c->flags & CORE_PAUSED ? "a request waits for the end of the pause"
                                              : "a request waits because the node is busy";
    w->cause = emit(w, RECORD_NOTE, e.asked - 1, e.node, NOBODY, NOBODY, e.cause, text,
                    (uint32_t)strlen(text), REASON_WAITS);
    event_at(w, slot)->cause = w->cause;
}

/* A client does not wait for the service time of a slow node, but it waits for the disk. */
static bool is_busy_for_clients(const world *w, const core *c, uint32_t node)
{
    return is_slow(c) ? disk_busy_until(w, node) > w->g.now : (c->flags & CORE_WAITING) != 0;
}

static void alarm(world *w, uint32_t slot)
{
    const event *e = event_at(w, slot);
    if (e->node == NOBODY) {
        handle_alarm(w, slot);
        return;
    }
    core *c = core_of(w, e->node);
    if (!(c->flags & CORE_UP) || c->incarnation != e->generation) {
        event_drop(w, slot);
    } else if ((c->flags & CORE_PAUSED) || is_busy_for_clients(w, c, e->node) ||
               wait_has_alarm(w, c)) {
        uint32_t node = e->node; /* a record can move the events */
        if (e->asked > 0) {
            note_waiting_request(w, c, slot);
        }
        event_at(w, slot)->size = sizeof(waiting_alarm); /* each slot has room for it */
        ((waiting_alarm *)event_body(w, slot))->since = w->g.now;
        c->flags |= CORE_ALARMS;
        wait_add(w, c, node, slot); /* after the events that already wait */
    } else {
        handle_alarm(w, slot);
    }
}

/* Handles an event that is not a usual arrival. */
static NOINLINE void handle_other(world *w, uint32_t slot)
{
    const event *e = event_at(w, slot);
    event_kind kind = e->kind & ~EVENT_FLAGS;
    uint32_t node = e->node;
    core *c = node == NOBODY ? NULL : core_of(w, node);
    switch (kind) {
    case EVENT_MESSAGE:
        arrive_with_checks(w, slot);
        break;
    case EVENT_TIMER:
        if (!timer_is_valid(w, e)) {
            w->g.stale--;
            event_drop(w, slot);
        } else if (c->flags == CORE_UP) {
            handle_timer(w, c, slot);
        } else {
            timer_of(w, c, e)->armed = TIMER_DUE;
            wait_add(w, c, node, slot);
        }
        break;
    case EVENT_ALARM:
        alarm(w, slot);
        break;
    case EVENT_WAKE:
        handle_wake(w, c, slot);
        break;
    case EVENT_DEPARTURE:
    case EVENT_DOWNLINK:
    case EVENT_RELAY:
        continue_message(w, slot);
        break;
    default:
        event_drop(w, slot);
        w->g.background--;
        w->cause = 0;
        if (kind == EVENT_WANDER) {
            clock_wander(w, node);
        } else {
            clock_sync(w, node);
        }
    }
}

/* Loads what the handler of an event will use: the core of its node, and both ends of the state. */
static ALWAYS_INLINE void prefetch_node(const world *w, const event *e)
{
    if (LIKELY(e->node < w->node_count)) {
        const component_info *l = &w->stack[e->component % STACK_MAX]; /* of an alarm: any */
        const char *node = (const char *)core_of(w, e->node), *state = node + l->state_offset;
        __builtin_prefetch(node, 1);
        __builtin_prefetch(state, 1);
        __builtin_prefetch(state + l->state_size + GUARD_AFTER - 1, 1);
    }
}

/* The next events are known, so the processor can load their memory in advance. `known`: how many
 * the last call has seen; if none, the queue has just sorted new ones. Returns that number. */
static ALWAYS_INLINE uint32_t prefetch(world *w, uint32_t known)
{
    uint32_t count;
    const queue_entry *next = queue_ahead(w->pending, &count);
    if (UNLIKELY(known == 0)) {
        for (uint32_t i = 0; i < count && i < AHEAD_EVENT; i++) {
            __builtin_prefetch(event_at(w, next[i].item), 1);
        }
        for (uint32_t i = 0; i < count && i < AHEAD_NODE; i++) {
            prefetch_node(w, event_at(w, next[i].item));
        }
    }
    if (count > AHEAD_EVENT) {
        __builtin_prefetch(event_at(w, next[AHEAD_EVENT].item), 1);
    }
    if (count > AHEAD_NODE) {
        const event *coming = event_at(w, next[AHEAD_NODE].item);
        prefetch_node(w, coming);
        w->head.coming = (coming_message){coming->cause, coming->node};
    }
    return count;
}

/* A clock that was set back reaches the end of time later. */
static bool end_has_moved(world *w)
{
    int64_t end = w->g.end;
    world_end_of_time(w, &w->g.end);
    return w->g.end > end;
}

/* Stale events and the periodic events of clocks do not prolong a run. */
static bool is_idle(world *w)
{
    if (queue_count(w->pending) > w->g.background + w->g.stale) {
        return false;
    }
    events_remove_stale(w);
    return queue_count(w->pending) <= w->g.background;
}

/* No event up to `limit` is left, or none up to the end of time. */
static world_status status_without_event(world *w, int64_t limit)
{
    if (is_idle(w)) {
        return WORLD_IDLE;
    }
    world_status status = limit <= w->g.end ? WORLD_LIMIT : WORLD_OVER;
    limit = limit <= w->g.end ? limit : w->g.end;
    if (limit > w->g.now) {
        w->g.now = limit;
        w->g.at_instant = 0;
    }
    return status;
}

static world_status handle_all(world *w, int64_t limit, uint64_t events)
{
    DECLARE_STACK_GAP(gap); /* here, so that no message pays for it */
    queue_entry next;
    uint32_t known = 0;
    for (uint64_t left = events; !w->g.stopped && !*w->interrupt && !w->halted; left--) {
        if ((w->g.background | w->g.stale) != 0 && is_idle(w)) {
            return WORLD_IDLE;
        }
        if (UNLIKELY(left == 0)) {
            return w->g.at_instant > STUCK_AFTER ? WORLD_STUCK : WORLD_EVENTS;
        }
        if (UNLIKELY(!queue_pop(w->pending, limit < w->g.end ? limit : w->g.end, &next))) {
            if (limit > w->g.end && end_has_moved(w)) {
                left++;
                continue;
            }
            return status_without_event(w, limit);
        }
        if (LIKELY(next.at != w->g.now)) {
            w->g.now = next.at;
            w->g.at_instant = 0;
        } else if (UNLIKELY(++w->g.at_instant > STUCK_AFTER)) {
            left = 1; /* handle this event, then stop */
        }
        if (w->is_large) {
            known = prefetch(w, known);
        }
        const event *e = event_at(w, next.item);
        if (LIKELY(is_usual_arrival(w, e))) {
            handle_message(w, gap, core_of(w, e->node), next.item);
        } else {
            handle_other(w, next.item);
        }
        if (w->call_count | w->post_count) {
            calls_drain(w);
        }
        if (UNLIKELY(++w->g.events % COMPACT_EVERY == 0)) {
            events_compact(w);
        }
    }
    return WORLD_STOPPED;
}

/* The parameters and the result of world_run(). */
typedef struct slice {
    int64_t limit;
    uint64_t events;
    world_status status;
    bool has_begun; /* with its events */
} slice;

static HOT void run_slice(world *w, void *context)
{
    slice *s = context;
    calls_drain(w);
    s->has_begun = true;
    s->status = handle_all(w, s->limit, s->events);
}

world_status world_run(world *w, int64_t limit, uint64_t events)
{
    ALWAYS(w->g.started);
    slice s = {limit, events, WORLD_STOPPED};
    if (!modules_run(w, run_slice, &s)) {
        w->g.events += s.has_begun; /* the one whose handler has not returned */
        s.status = w->g.failed ? s.status : WORLD_EVENTS; /* only the node has crashed */
    }
    w->g.stopped = w->g.failed;
    w->cause = 0; /* later actions from outside have no cause */
    /* An endless loop that sends messages is the reason of its flood. */
    const bool has_looped = w->g.failed && w->g.failure.error == MODULE_LOOP;
    return w->flooded && !has_looped ? WORLD_FLOODED : s.status;
}
