/*
 * The states that a search has found, by their indexes 1, 2, ...: their fingerprints, and the step
 * that first led to each. Rows are kept only for the states of the present depth and of the next
 * one.
 */
#ifndef DASIM_EXPLORE_FOUND_STATES_H
#define DASIM_EXPLORE_FOUND_STATES_H

#include "explore/starvation.h"
#include "explore/step_block.h"
#include "explore/visited.h"

typedef struct found_states {
    uint32_t row_size;
    visited visited;
    GArray *origins;     /* origin, by index of the state; the first is unused */
    GArray *now, *next;  /* uint32_t: rows of two depths */
    uint32_t first;      /* the first state of the present depth */
    uint32_t deeper;     /* ... of the next one */
    uint32_t states_max; /* limits */
    uint64_t memory_max; /* bytes */
    uint64_t rows_size;  /* bytes: the most that the rows of two depths have needed */
    uint64_t memory;     /* bytes that are in use, without `starvation` */
    uint64_t steps;
    bool may_repeat; /* a step led to a state that is not deeper; without one, all runs end */
    bool is_bounded; /* a state was left out */
    starvation *starvation; /* gets all steps; NULL: they are not needed */
    search_end end;         /* SEARCH_COMPLETE: the search goes on, or there is no other state */
    uint32_t violating;     /* the state that violates a property */
} found_states;

void found_states_init(found_states *f, uint32_t row_size);
void found_states_clear(found_states *f);

/* Forgets all states but the first one. */
void found_states_begin(found_states *f, const uint32_t *row);
/* The states of the next depth become those of the present one. Returns their number. */
uint32_t found_states_go_deeper(found_states *f);
const uint32_t *found_states_row(const found_states *f, uint32_t i); /* of the present depth */

/* Keeps the new states of the block, unless the search has ended in an earlier one. */
void found_states_take(found_states *f, const step_block *b);

/* Could it keep all steps, if the search began again? */
bool found_states_can_keep_steps(const found_states *f);
/* No further states follow, so it frees the memory that finds known ones. Returns the bytes that
 * are then left until the limit. */
uint64_t found_states_close(found_states *f);

static inline uint32_t found_states_count(const found_states *f)
{
    return f->origins->len - 1;
}

#endif
