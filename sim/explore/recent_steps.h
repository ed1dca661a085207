/*
 * Most steps lead to a state that another step has reached shortly before, because events of
 * different nodes can happen in any order. A search recognises most of these steps here, in a small
 * table, and need not look for their states among all others.
 *
 * Only steps from the same depth count: a step to a state that is not deeper can be part of a run
 * that repeats itself, and must be known.
 */
#ifndef DASIM_EXPLORE_RECENT_STEPS_H
#define DASIM_EXPLORE_RECENT_STEPS_H

#include <stdint.h>

enum { RECENT_BITS = 16 };

typedef struct recent_steps {
    uint64_t depth; /* of the states that are explored now */
    uint64_t states[1 << RECENT_BITS];
} recent_steps;

/* Has a step from this depth led to the state shortly before? It now has. */
static inline bool recent_steps_contain(recent_steps *r, uint64_t fingerprint)
{
    uint64_t *place = &r->states[fingerprint >> (64 - RECENT_BITS)];
    uint64_t key = fingerprint + r->depth * UINT64_C(0x9E3779B97F4A7C15);
    bool contains = *place == key;
    *place = key;
    return contains;
}

#endif
