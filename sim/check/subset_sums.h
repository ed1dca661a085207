/* The sums that are possible if each of some numbers counts or not. */
#ifndef DASIM_CHECK_SUBSET_SUMS_H
#define DASIM_CHECK_SUBSET_SUMS_H

#include "base/map.h"
#include "kernel/world.h"

#include <glib.h>

/* Puts the operation_key() of each sum into `sums`; sums are modulo 2^64. Sorts `numbers`
 * (int64_t). Returns false if there are too many sums, so that some can be missing. If the world is
 * interrupted, far fewer sums are too many. */
bool subset_sums(const world *w, GArray *numbers, map *sums);

/* Adds to a result of subset_sums() each of its sums minus at most `most` of the numbers. `effort`
 * counts the work of all calls for this result. Returns false if some sums can be missing. */
bool subset_sums_subtract(const world *w, const GArray *numbers, guint most, map *sums,
                          guint *effort);

#endif
