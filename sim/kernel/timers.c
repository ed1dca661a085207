/*
 * Timers run on the local clock of their node. The pending event of a timer is valid if it has the
 * same generation as the timer. To disarm a timer or to arm it again changes only the generation.
 * Its old event is then stale: it will have no effect, like the alarms of a crashed node and the
 * timeout of a wait that has ended. Stale events are removed if they can be more than half of many
 * pending events, or all of them.
 */
#include "kernel/events.h"

enum { SWEEP_MIN = 4096, COMPACT_MIN = 65536 };

static timer_slot *slot_of(const world *w, core *c, uint32_t component, uint32_t timer)
{
    return &timers_of(w, c)[w->stack[component].timer_first + timer];
}

static uint64_t alarm_data(const world *w, uint32_t slot)
{
    uint64_t data;
    memcpy(&data, event_body(w, slot), sizeof data);
    return data;
}

static bool alarm_is_stale(const world *w, int64_t at, uint32_t slot)
{
    const event *e = event_at(w, slot);
    const driver *d = &w->drivers[e->component];
    return (e->node != NOBODY && !is_running(core_of(w, e->node), e->generation)) ||
           (d->is_stale && d->is_stale(d->self, w, at, e->node, alarm_data(w, slot)));
}

bool event_is_stale(const world *w, int64_t at, uint32_t slot)
{
    const event *e = event_at(w, slot);
    switch (e->kind) {
    case EVENT_TIMER:
        return !timer_is_valid(w, e);
    case EVENT_ALARM:
        return alarm_is_stale(w, at, slot);
    case EVENT_WAKE:
        return !is_running(core_of(w, e->node), e->generation);
    default:
        return false;
    }
}

static bool drop_if_stale(void *w, const queue_entry *entry)
{
    bool is_stale = event_is_stale(w, entry->at, entry->item);
    if (is_stale) {
        event_drop(w, entry->item);
    }
    return is_stale;
}

void events_remove_stale(world *w)
{
    queue_sweep(w->pending, drop_if_stale, NULL, w);
    w->g.stale = 0;
}

void world_count_stale(world *w, uint32_t alarms)
{
    w->g.stale += w->steps_clock == 0 ? alarms : 0;
}

/* The event of another timer has become stale. */
static void count_stale(world *w)
{
    if (UNLIKELY(w->steps_clock != 0)) {
        return; /* the timers of a search have no events */
    }
    if (UNLIKELY(++w->g.stale > w->compact_at)) {
        if (w->g.stale > queue_count(w->pending) / 2) {
            events_remove_stale(w);
        }
        w->compact_at = w->g.stale * 2 > SWEEP_MIN ? w->g.stale * 2 : SWEEP_MIN;
    }
}

static void schedule(world *w, uint32_t node, uint32_t component, uint32_t timer,
                     const timer_slot *slot)
{
    if (UNLIKELY(w->steps_clock != 0)) {
        return; /* see steps.h: a search decides when the timer expires */
    }
    event e = {.node = node,
               .peer = NOBODY,
               .generation = slot->generation,
               .type = (uint16_t)timer,
               .kind = EVENT_TIMER,
               .component = (uint8_t)component};
    event_new(w, clock_simulated(w, node, slot->deadline), &e, NULL, slot->generation);
}

bool timer_is_valid(const world *w, const event *e)
{
    const timer_slot *slot = slot_of(w, core_of(w, e->node), e->component, e->type);
    return slot->armed != TIMER_IDLE && slot->generation == e->generation;
}

bool world_has_overdue_timer(const world *w, uint32_t node, uint32_t component)
{
    for (uint32_t t = 0; t < w->stack[component].timer_count; t++) {
        if (slot_of(w, core_of(w, node), component, t)->armed == TIMER_DUE) {
            return true;
        }
    }
    return false;
}

bool world_has_armed_timer(const world *w, uint32_t node, uint32_t component)
{
    for (uint32_t t = 0; t < w->stack[component].timer_count; t++) {
        if (slot_of(w, core_of(w, node), component, t)->armed == TIMER_ARMED) {
            return true;
        }
    }
    return false;
}

uint64_t world_messages_sent(const world *w, uint32_t node)
{
    return core_of(w, node)->sent;
}

bool world_is_involved(const world *w, uint32_t node)
{
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        if (world_has_armed_timer(w, node, i)) {
            return true;
        }
    }
    return core_of(w, node)->sent > 0;
}

void timer_arm(world *w, uint32_t node, core *c, uint32_t component, uint32_t timer,
               int64_t deadline, uint64_t cause)
{
    timer_slot *slot = slot_of(w, c, component, timer);
    bool replaces = slot->armed == TIMER_ARMED;
    slot->deadline = deadline;
    slot->cause = cause;
    slot->generation++;
    slot->armed = TIMER_ARMED;
    schedule(w, node, component, timer, slot);
    if (replaces) {
        w->cancellers |= (uint8_t)(1u << component);
        count_stale(w);
    }
}

void timer_disarm(world *w, core *c, uint32_t component, uint32_t timer)
{
    timer_slot *slot = slot_of(w, c, component, timer);
    bool is_pending = slot->armed == TIMER_ARMED;
    slot->armed = TIMER_IDLE;
    if (is_pending) {
        w->cancellers |= (uint8_t)(1u << component);
        count_stale(w);
    }
}

/* The deadline that is as far from `after` as the old one was from `before`. */
static int64_t keep_distance(int64_t deadline, int64_t before, int64_t after)
{
    __int128 moved = (__int128)deadline - before + after;
    return deadline == INT64_MAX || moved > INT64_MAX ? INT64_MAX : (int64_t)moved;
}

void timers_move(world *w, uint32_t node, int64_t before, bool is_exact_step)
{
    core *c = core_of(w, node);
    int64_t now = local_now(w, node);
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        for (uint32_t t = 0; t < w->stack[i].timer_count; t++) {
            timer_slot *slot = slot_of(w, c, i, t);
            if (slot->armed == TIMER_ARMED) {
                if (now != before && w->config.stack[i].sees_steps) {
                    slot->deadline = now;
                } else if (has_monotonic_clock(w, i)) {
                    slot->deadline = keep_distance(slot->deadline, before, now);
                    if (is_exact_step && slot->deadline < INT64_MAX) {
                        continue;
                    }
                } else if (now != before) {
                    clock_use(w, node);
                }
                slot->generation++;
                schedule(w, node, i, t, slot);
                count_stale(w);
            }
        }
    }
}

/* ---------------------------------------------------------------------------- look ahead */

typedef struct looking {
    const world *w;
    world_outlook result;
} looking;

static uint64_t cause_of(const world *w, const event *e)
{
    return e->kind == EVENT_TIMER ? slot_of(w, core_of(w, e->node), e->component, e->type)->cause
                                  : e->cause;
}

/* The oldest cause of the events that wait at the node; 0 if there are too many to look at. */
static uint64_t oldest_waiting(const world *w, uint32_t node)
{
    enum { EVENTS_MAX = 64 };
    uint64_t oldest = UINT64_MAX;
    uint32_t slot = core_of(w, node)->wait_head;
    for (int i = 0; i < EVENTS_MAX && slot != SLAB_NONE; i++, slot = event_at(w, slot)->next) {
        const uint64_t cause = cause_of(w, event_at(w, slot));
        oldest = cause < oldest ? cause : oldest;
    }
    return slot == SLAB_NONE ? oldest : 0;
}

static void look_at(void *context, const queue_entry *entry)
{
    looking *l = context;
    const event *e = event_at(l->w, entry->item);
    event_kind kind = e->kind & ~EVENT_FLAGS;
    if (kind == EVENT_WANDER || kind == EVENT_SYNC ||
        event_is_stale(l->w, entry->at, entry->item)) {
        return;
    }
    world_outlook *result = &l->result;
    int64_t at = kind == EVENT_DEPARTURE ? link_usual_arrival(l->w, e, entry->at) : entry->at;
    result->last = at > result->last ? at : result->last;
    if (kind != EVENT_ALARM) {
        result->next = entry->at < result->next ? entry->at : result->next;
        result->last_step = at > result->last_step ? at : result->last_step;
        uint64_t cause = kind == EVENT_WAKE ? oldest_waiting(l->w, e->node) : cause_of(l->w, e);
        result->oldest = cause < result->oldest ? cause : result->oldest;
    }
    if ((kind == EVENT_TIMER || kind == EVENT_ALARM) && entry->at > result->last_planned) {
        result->last_planned = entry->at;
    }
    result->has_timers |= kind == EVENT_TIMER;
    if (kind == EVENT_WAKE) {
        const core *c = core_of(l->w, e->node);
        result->has_busy_node |= c->wait_head != SLAB_NONE && c->wait_head != c->wait_tail;
        result->has_message_at_node |=
            c->wait_head != SLAB_NONE && event_carries_message(event_at(l->w, c->wait_head));
    }
    if (event_carries_message(e) && at > result->last_message) {
        result->last_message = at;
    }
}

world_outlook world_look_ahead(const world *w)
{
    looking l = {w, {-1, -1, INT64_MAX, -1, false, false, UINT64_MAX, -1}};
    queue_each(w->pending, look_at, &l);
    return l.result;
}

typedef struct timer_search {
    const world *w;
    uint32_t node, component;
    bool is_found;
} timer_search;

static void look_for_timer(void *context, const queue_entry *entry)
{
    timer_search *s = context;
    const event *e = event_at(s->w, entry->item);
    s->is_found |= entry->at == s->w->g.now && e->kind == EVENT_TIMER && e->node == s->node &&
                   e->component == s->component && timer_is_valid(s->w, e);
}

bool world_has_timer_now(const world *w, uint32_t node, uint32_t component)
{
    timer_search s = {w, node, component, false};
    queue_each(w->pending, look_for_timer, &s);
    return s.is_found;
}

typedef struct delivery_search {
    const world *w;
    uint64_t last_record;
    deliveries result;
} delivery_search;

static void note_delivery(delivery_search *s, const event *e, int64_t at, bool can_grow)
{
    if (event_carries_message(e) && e->cause <= s->last_record) {
        s->result.until = at > s->result.until ? at : s->result.until;
        s->result.can_grow |= can_grow;
    }
}

/* The node continues at time `at`. A message that its algorithm can refuse can wait for ever while
 * later events pass it, so it counts only if it is the last one. */
static void look_at_waiting(delivery_search *s, const core *c, int64_t at)
{
    uint32_t slot = c->flags & CORE_PAUSED ? SLAB_NONE : first_waiting(s->w, c);
    for (; slot != SLAB_NONE; slot = event_at(s->w, slot)->next) {
        const event *e = event_at(s->w, slot);
        if (event_carries_message(e) &&
            (slot == c->wait_tail || s->w->stack[e->component].algorithm->accepts == NULL)) {
            note_delivery(s, e, at, slot != c->wait_head || c->wake_pending != WAKE_SERVED);
        }
    }
}

static void look_at_delivery(void *context, const queue_entry *entry)
{
    delivery_search *s = context;
    const event *e = event_at(s->w, entry->item);
    event_kind kind = e->kind & ~EVENT_FLAGS;
    if (kind == EVENT_WAKE && !event_is_stale(s->w, entry->at, entry->item)) {
        look_at_waiting(s, core_of(s->w, e->node), entry->at);
    } else if (event_carries_message(e)) {
        bool can_wait = core_of(s->w, e->node)->flags & CORE_SLOW;
        note_delivery(s, e, entry->at, kind != EVENT_MESSAGE || can_wait);
    }
}

deliveries world_deliveries(const world *w, uint64_t last_record)
{
    delivery_search s = {w, last_record, {-1, false}};
    queue_each(w->pending, look_at_delivery, &s);
    return s.result;
}

typedef struct alarm_search {
    const world *w;
    uint32_t driver;
    alarm_visitor visit;
    void *context;
} alarm_search;

static void visit_alarm(void *context, const queue_entry *entry)
{
    const alarm_search *s = context;
    const event *e = event_at(s->w, entry->item);
    if ((e->kind & ~EVENT_FLAGS) == EVENT_ALARM && e->component == s->driver &&
        !alarm_is_stale(s->w, entry->at, entry->item)) {
        s->visit(s->context, entry->at, e->node, alarm_data(s->w, entry->item));
    }
}

void world_each_alarm(const world *w, uint32_t driver_index, alarm_visitor visit, void *context)
{
    queue_each(w->pending, visit_alarm, &(alarm_search){w, driver_index, visit, context});
}

typedef struct message_search {
    const world *w;
    message_visitor visit;
    void *context;
} message_search;

static void visit_message(const message_search *s, const event *e)
{
    if (event_carries_message(e)) {
        const record send = event_send_record(e);
        s->visit(s->context, &send);
    }
}

static void visit_message_in_flight(void *context, const queue_entry *entry)
{
    const message_search *s = context;
    visit_message(s, event_at(s->w, entry->item));
}

void world_each_undelivered(const world *w, message_visitor visit, void *context)
{
    message_search search = {w, visit, context};
    queue_each(w->pending, visit_message_in_flight, &search);
    const module_error error = w->g.failure.error;
    if (w->g.failed && (error == MODULE_WRITE || error == MODULE_CRASH || error == MODULE_LOOP)) {
        return; /* the module can have overwritten the lists of the nodes */
    }
    for (uint32_t node = 0; node < w->node_count; node++) {
        for (uint32_t slot = first_waiting(w, core_of(w, node)); slot != SLAB_NONE;
             slot = event_at(w, slot)->next) {
            visit_message(&search, event_at(w, slot));
        }
    }
}

/* -------------------------------------------------------------------------- free memory */

typedef struct renumbering {
    world *w;
    const uint32_t *moved;
} renumbering;

static uint32_t new_slot(void *context, const queue_entry *entry)
{
    return ((renumbering *)context)->moved[entry->item];
}

static void renumber_waiting(world *w, const uint32_t *moved)
{
    for (uint32_t i = 0; i < w->node_count; i++) {
        core *c = core_of(w, i);
        if (c->wait_head == SLAB_NONE) {
            continue;
        }
        c->wait_head = moved[c->wait_head];
        c->wait_tail = moved[c->wait_tail];
        wait_set_refused(w, c, SLAB_NONE);
        for (uint32_t slot = c->wait_head; slot != SLAB_NONE; slot = event_at(w, slot)->next) {
            event *e = event_at(w, slot);
            e->next = e->next == SLAB_NONE ? SLAB_NONE : moved[e->next];
        }
    }
}

static void renumber_long_bodies(world *w, uint32_t size_class, const uint32_t *moved)
{
    for (uint32_t slot = 0; slot < w->events.used; slot++) {
        const uint32_t size = slab_is_live(&w->events, slot) ? event_at(w, slot)->size : 0;
        if (size > w->inline_size && body_class(size) == size_class) {
            uint32_t *long_body = (uint32_t *)(void *)(event_at(w, slot) + 1);
            *long_body = moved[*long_body];
        }
    }
}

void events_compact(world *w)
{
    if (w->events.capacity >= COMPACT_MIN) {
        uint32_t *moved = slab_compact(&w->events);
        if (moved) {
            queue_sweep(w->pending, NULL, new_slot, &(renumbering){w, moved});
            renumber_waiting(w, moved);
            free(moved);
        }
    }
    for (uint32_t i = 0; i < w->body_classes; i++) {
        slab *bodies = &w->long_bodies[i];
        uint32_t *moved = bodies->capacity >= SWEEP_MIN ? slab_compact(bodies) : NULL;
        if (moved) {
            renumber_long_bodies(w, i, moved);
            free(moved);
        }
    }
}
