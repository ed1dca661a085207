/* The sums that are possible if each of some numbers counts or not. */
#ifndef DASIM_CHECK_SUBSET_SUMS_H
#define DASIM_CHECK_SUBSET_SUMS_H

#include "base/map.h"
#include "kernel/world.h"

#include <glib.h>

typedef struct possible_sum {
    int64_t sum;
    int64_t open; /* the fewest subtracted additions that still need an answer */
} possible_sum;

/* Puts each possible_sum into `sums`, by its sum; sums are modulo 2^64. Sorts `numbers`
 * (int64_t). Returns false if there are too many sums, so that some can be missing. If the world is
 * interrupted, far fewer sums are too many. */
bool subset_sums(const world *w, GArray *numbers, map *sums);

/* An addition that overlaps others, and the answers until the next one. */
typedef struct open_addition {
    int64_t value;
    int64_t failures; /* answers that acknowledge nothing */
    int64_t open;     /* additions without an answer after that */
    bool is_certain;
} open_addition;

/* Adds to a result of subset_sums() each of its sums minus the addition. Keeps only those in which
 * each acknowledgement can belong to an addition that counts. `effort` counts the work of all calls
 * for this result. Returns false if there are too many sums. */
bool subset_sums_subtract(const world *w, open_addition addition, map *sums, guint *effort);

#endif
