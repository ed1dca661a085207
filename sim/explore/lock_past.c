#include "explore/lock_past.h"

#include "check/lock_history.h"

#include <stdlib.h>

typedef struct lock_fact {
    lock_step step;
    uint32_t node, resource;
    uint32_t fact, index; /* its number; its position in the past */
    bool is_over;         /* it belongs to an entry that can be forgotten */
    bool reads;           /* a request to read */
    bool waits;           /* the last step of its client is a request */
} lock_fact;

static bool is_same_client(const lock_fact *a, const lock_fact *b)
{
    return a->node == b->node && a->resource == b->resource;
}

/* The next step of the same client for the same resource; `count`: there is none. */
static uint32_t next_step(const lock_fact *all, uint32_t i, uint32_t count)
{
    uint32_t next = i + 1;
    while (next < count && !is_same_client(&all[next], &all[i])) {
        next++;
    }
    return next;
}

/* The first request that still waits; `count`: there is none. */
static uint32_t first_waiting(const lock_fact *all, uint32_t count)
{
    uint32_t i = 0;
    while (i < count && (all[i].step != LOCK_ACQUIRE || next_step(all, i, count) < count)) {
        i++;
    }
    return i;
}

/* A cycle ends if a client loses a resource while it waits. Whether a cycle through readers was a
 * deadlock is open as long as a reader of that time waits, and its grant must still be judged. */
static bool has_open_cycle(const lock_fact *all, uint32_t count)
{
    bool has_reader = false;
    for (uint32_t i = 0; i < count; i++) {
        has_reader |= all[i].reads && next_step(all, i, count) + 1 >= count;
        for (uint32_t k = 0; has_reader && all[i].step == LOCK_RELEASE && k < i; k++) {
            if (all[k].node == all[i].node && all[k].step == LOCK_ACQUIRE &&
                next_step(all, k, count) > i) {
                return true;
            }
        }
    }
    return false;
}

/* Clients that wait come last. So the sorted past has no cycle that the real one does not have. */
static int by_client(const void *left, const void *right)
{
    const lock_fact *a = left, *b = right;
    return a->waits != b->waits         ? a->waits - b->waits
           : a->node != b->node         ? (int)a->node - (int)b->node
           : a->resource != b->resource ? (int)a->resource - (int)b->resource
                                        : (int)a->index - (int)b->index;
}

static void sort_by_client(lock_fact *all, uint32_t count)
{
    for (uint32_t i = count; i-- > 0;) {
        uint32_t next = next_step(all, i, count);
        all[i].waits = next < count ? all[next].waits : all[i].step == LOCK_ACQUIRE;
    }
    qsort(all, count, sizeof *all, by_client);
}

uint32_t lock_past_forget(const past *p, const world *w, uint32_t component, bool needs_order,
                          uint32_t *facts, uint32_t count)
{
    lock_fact *all = g_new0(lock_fact, count);
    uint32_t left = 0;
    bool is_simple = true;
    for (uint32_t i = 0; i < count; i++) {
        const record r = past_record(p, facts[i]);
        all[i] = (lock_fact){.node = r.node, .fact = facts[i], .index = i};
        all[i].step = lock_step_of(component, world_config_of(w)->resources, &r, &all[i].resource);
        is_simple &= all[i].step == LOCK_ACQUIRE || all[i].step == LOCK_GRANTED ||
                     all[i].step == LOCK_RELEASE;
        all[i].reads = all[i].step == LOCK_ACQUIRE && r.type == DASIM_ACQUIRE_SHARED;
        needs_order |= all[i].reads;
    }
    is_simple = is_simple && !has_open_cycle(all, count);
    uint32_t waiting = !is_simple ? 0 : needs_order ? first_waiting(all, count) : count;
    for (uint32_t i = 0; i < waiting; i++) {
        uint32_t granted = next_step(all, i, count);
        uint32_t released = granted < count ? next_step(all, granted, count) : count;
        if (all[i].step == LOCK_ACQUIRE && released < count && granted < waiting &&
            all[granted].step == LOCK_GRANTED && all[released].step == LOCK_RELEASE) {
            all[i].is_over = all[granted].is_over = all[released].is_over = true;
        }
    }
    if (is_simple && !needs_order) {
        sort_by_client(all, count);
    }
    for (uint32_t i = 0; i < count; i++) {
        facts[left] = all[i].fact;
        left += !all[i].is_over;
    }
    g_free(all);
    return left;
}
