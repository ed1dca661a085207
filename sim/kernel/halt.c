/*
 * A world that has used up its room stops during an event: a single handler can send gigabytes.
 *
 * The handler and those that follow from it return as usual, but without an effect: no record is
 * added, and no message is sent. So every observer has seen the same records, and the run ends
 * after a record that depends only on what is counted.
 */
#include "kernel/events.h"

void world_halt(const world *observed)
{
    world *w = (world *)(uintptr_t)observed;
    if (!w->halted) {
        w->halted = true;
        w->records_at_halt = w->g.records;
        w->digest = NULL; /* nobody sees the records that follow */
        w->watched = false;
    }
}

bool world_is_halted(const world *w)
{
    return w->halted;
}

bool world_allows_effort(const world *observed, uint64_t effort)
{
    enum { LATE_EFFORT_MAX = 1 << 16 }; /* enough for the rest of a usual event */
    world *w = (world *)(uintptr_t)observed;
    if (*w->interrupt && (w->late_effort += effort) > LATE_EFFORT_MAX) {
        world_halt(w);
    }
    return !w->halted;
}

bool world_allows_check(const world *observed, uint64_t effort)
{
    enum { LATE_CHECK_MAX = 1 << 22 }; /* a fraction of a second */
    world *w = (world *)(uintptr_t)observed;
    return !*w->interrupt || (w->late_check += effort) <= LATE_CHECK_MAX;
}

void world_begin_check(const world *observed)
{
    ((world *)(uintptr_t)observed)->late_check = 0;
}

void world_limit_pending(world *w, uint64_t events, uint64_t bytes)
{
    w->events_max = (uint32_t)(events < UINT32_MAX ? events : UINT32_MAX);
    w->long_bytes_max = bytes;
}

void world_set_service_bytes(const world *observed, uint64_t bytes)
{
    world *w = (world *)(uintptr_t)observed;
    w->service_bytes = bytes;
    events_check_bytes(w);
}

void events_overflow(world *w)
{
    w->flooded |= !w->halted;
    world_halt(w);
}

message_flood world_flood(const world *w)
{
    uint32_t first[STACK_MAX + 1] = {0}; /* in `counts`, of each component */
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        first[i + 1] = first[i] + w->stack[i].message_count;
    }
    uint64_t *counts = kernel_allocate((first[w->config.stack_size] + 1) * sizeof *counts);
    message_flood flood = {.pending = w->events.live};
    for (uint32_t slot = 0; slot < w->events.used; slot++) {
        const event *e = event_at(w, slot);
        if (slab_is_live(&w->events, slot) && event_carries_message(e)) {
            uint64_t count = ++counts[first[e->component] + e->type];
            if (count > flood.messages) {
                flood = (message_flood){flood.pending, count, e->component, e->type};
            }
        }
    }
    free(counts);
    return flood;
}

uint32_t world_message_to_itself(const world *w, uint32_t node, uint32_t component)
{
    for (uint32_t slot = 0; slot < w->events.used; slot++) {
        const event *e = event_at(w, slot);
        if (slab_is_live(&w->events, slot) && event_carries_message(e) && e->node == node &&
            e->peer == node && e->component == component) {
            return e->type;
        }
    }
    return NOBODY;
}
