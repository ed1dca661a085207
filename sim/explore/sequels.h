/*
 * How a run goes on after a state in which a property is false, see judge_can_pass(). The search
 * cannot simply wait for the end of each run: many algorithms have none, and their violations must
 * still be found.
 */
#ifndef DASIM_EXPLORE_SEQUELS_H
#define DASIM_EXPLORE_SEQUELS_H

#include "explore/successors.h"

typedef enum sequel_result {
    SEQUEL_STAYS_FALSE,
    SEQUEL_BECOMES_TRUE,
    SEQUEL_IS_OPEN,    /* a later write can make it true, and no run was followed far enough */
    SEQUEL_HAS_PROBLEM /* see node_steps_problem(); the search can take no further steps */
} sequel_result;

/* Follows a few runs without further faults from the state in the row, in which `s->violated` is
 * false. They are the same each time. Afterwards, `s` is as before. */
sequel_result sequels_follow(successors *s, uint32_t state);

#endif
