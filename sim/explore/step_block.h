/*
 * The steps from some states of a depth, in their order. The part of a search that finds steps
 * (successors.h) writes blocks, and the part that keeps states (found_states.h) reads them. So two
 * processors can do both at the same time.
 */
#ifndef DASIM_EXPLORE_STEP_BLOCK_H
#define DASIM_EXPLORE_STEP_BLOCK_H

#include "explore/state_row.h"
#include "explore/story.h"

enum { BLOCK_STATES = 1 << 12 };

typedef struct found_step {
    uint64_t fingerprint; /* of the state to which it leads; 0: this state is left out */
    origin origin;
    uint32_t changes; /* end of its changes of the row, as an index in `changes` */
} found_step;

typedef struct row_value {
    uint32_t place, number;
} row_value;

typedef struct step_block {
    uint32_t first, count; /* the states: indexes in their depth */
    found_step *steps;
    uint32_t *durations; /* by step: see node_result */
    row_value *changes;
    uint32_t step_count, steps_max, change_count, changes_max;
    uint16_t waiting[BLOCK_STATES];  /* by state: see starvation_begin_state() */
    uint32_t repeated[BLOCK_STATES]; /* by state: steps that are left out, see recent_steps.h */
    bool is_alone[BLOCK_STATES];     /* by state: see starvation_note_step() */
    search_end end;                  /* SEARCH_COMPLETE: the search goes on after this block */
    uint32_t violating;              /* the state in which the search ends; */
    bool is_within;                  /* within this step, which leads to no other state: */
    origin failing;
    bool is_second; /* another step is before it: */
    origin first_of_two;
    uint64_t memory; /* bytes that the successors use after this block */
    uint32_t found;  /* states when it was taken */
} step_block;

void step_block_clear(step_block *b);
/* Makes it empty again. */
void step_block_begin(step_block *b, uint32_t first, uint32_t count);
void step_block_grow(step_block *b); /* only for step_block_add() */

/* A step leads to the state in the row. */
static inline void step_block_add(step_block *b, origin o, uint32_t durations, const state_row *row,
                                  bool is_left_out)
{
    if (b->step_count == b->steps_max || b->change_count + row->change_count > b->changes_max) {
        step_block_grow(b);
    }
    for (uint32_t i = 0; i < row->change_count; i++) {
        uint32_t place = row->changes[i].place;
        b->changes[b->change_count++] = (row_value){place, row->numbers[place]};
    }
    uint64_t fingerprint = row->fingerprint ? row->fingerprint : 1;
    b->durations[b->step_count] = durations;
    b->steps[b->step_count++] = (found_step){is_left_out ? 0 : fingerprint, o, b->change_count};
}

#endif
