/*
 * The same search as sim/explore, as simple as possible: every state is kept as it is, and every
 * step runs its handlers. The differential tests compare both.
 *
 * With times, the clocks really run: a state belongs to one tick, and all its times are those since
 * the start of the run. So nothing is shifted, forgotten or left out between two events. Only to
 * count, and to come to an end, states are compared with those of other ticks.
 *
 * Processes that make system calls have the positions of explore/process_steps.h, which
 * processes_test.c compares. Here every call can come at any moment, even if it seems private.
 */
#ifndef TESTS_EXPLORE_PLAIN_SEARCH_H
#define TESTS_EXPLORE_PLAIN_SEARCH_H

#include "explore/search.h"

#include "check/property.h"

typedef struct plain_result {
    uint64_t states, transitions; /* until the violation; then without steps */
    bool overlaps, waits;         /* the violation */
    bool is_false;                /* another one: a property does not hold */
    bool raises;                  /* another one: a process fails */
    uint32_t at;                  /* the tick of the violation, or the last one */
} plain_result;

/* Ends at the first violation, too. The world must be new. After `ticks`, it leaves out states
 * that it has seen earlier, with earlier times. `properties` (const property *): that are checked
 * in each state; NULL: none. */
plain_result plain_search(world *w, uint32_t component, const search_options *o, uint32_t ticks,
                          const GPtrArray *properties);

#endif
