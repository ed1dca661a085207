/*
 * Which cases of `reach` does a run see? Their functions are called after each event that can have
 * changed the state of a node, when all handlers that follow from it have ended; and once when all
 * nodes have started. A case that was reached is not looked for again. Invariants
 * (script/invariants.h) are checked at the same moments.
 */
#ifndef DASIM_RUN_REACH_H
#define DASIM_RUN_REACH_H

#include "script/scenario.h"

typedef struct reached_case {
    const scenario_case *of;
    uint64_t record; /* whose handler led to it; 0: not reached */
    int64_t at;
} reached_case;

typedef struct reach reach;

/* Returns NULL if the scenario has neither cases nor invariants. */
reach *reach_new(scenario *s);
void reach_free(reach *r); /* NULL is allowed */
/* Before the world starts. Like an observer, it can continue with a world that was restored. */
void reach_follow(reach *r, world *w);
/* After a process or a function for on() or call() has run: a case can read its variables. `r` can
 * be NULL. */
void reach_after_function(reach *r, world *w);
const reached_case *reach_cases(const reach *r, uint32_t *count);
/* {"two candidates":{"record":29,"at_ns":32000000},"three":null}; NULL: there are no cases */
char *reach_json(const reach *r);

#endif
