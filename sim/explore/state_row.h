/*
 * The row of a state: N numbers of nodes, N * N numbers of channels (from * N + to; 0: empty), the
 * processes (process_steps.h), the faults that are left, and what has happened before (past.h). A
 * step changes a few of them: it is applied to the row, whose fingerprint is a sum and changes with
 * them, and then undone.
 */
#ifndef DASIM_EXPLORE_STATE_ROW_H
#define DASIM_EXPLORE_STATE_ROW_H

#include "base/rng.h"
#include "explore/process_steps.h"
#include "explore/search.h"

#include <string.h>

enum {
    ROW_MAX = SEARCH_NODES_MAX * (SEARCH_NODES_MAX + 1) + SEARCH_PROCESSES_MAX + 2,
    ROW_CHANGES_MAX = 4096
};

typedef struct row_change {
    uint32_t place, before;
} row_change;

typedef struct state_row {
    uint32_t n, size;
    uint32_t numbers[ROW_MAX];
    uint64_t fingerprint, before; /* now, and without the changes since `base` */
    row_change changes[ROW_CHANGES_MAX];
    uint32_t change_count, base; /* row_undo() takes back the changes from `base` on */
} state_row;

static inline uint64_t row_part(uint32_t place, uint32_t number)
{
    return rng_scramble(((uint64_t)place << 32 | number) * RNG_GOLDEN);
}

static inline uint32_t row_size(uint32_t n, uint32_t processes)
{
    return n * (n + 1) + processes + 2;
}

static inline uint32_t row_channel(const state_row *r, uint32_t from, uint32_t to)
{
    return r->n + from * r->n + to;
}

/* The first one; the places before it are those of nodes and channels. */
static inline uint32_t row_processes(const state_row *r)
{
    return r->n * (r->n + 1);
}

static inline uint32_t row_faults(const state_row *r)
{
    return r->size - 2;
}

static inline uint32_t row_past(const state_row *r)
{
    return r->size - 1;
}

static inline void row_load(state_row *r, const uint32_t *numbers)
{
    memcpy(r->numbers, numbers, r->size * sizeof *numbers);
    r->fingerprint = 0;
    r->change_count = r->base = 0;
    for (uint32_t place = 0; place < r->size; place++) {
        r->fingerprint += row_part(place, numbers[place]);
    }
    r->before = r->fingerprint;
}

static inline void row_set(state_row *r, uint32_t place, uint32_t number)
{
    g_assert(r->change_count < ROW_CHANGES_MAX);
    r->changes[r->change_count++] = (row_change){place, r->numbers[place]};
    r->fingerprint += row_part(place, number) - row_part(place, r->numbers[place]);
    r->numbers[place] = number;
}

/* Takes back all changes since row_load(), or since `base`. */
static inline void row_undo(state_row *r)
{
    while (r->change_count > r->base) {
        const row_change *last = &r->changes[--r->change_count];
        r->numbers[last->place] = last->before;
    }
    r->fingerprint = r->before;
}

#endif
