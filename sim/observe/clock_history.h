/*
 * How fast the clock of each node has run. Steps do not count. If a clock changes very often, only
 * its mean rate is kept for older periods.
 */
#ifndef DASIM_OBSERVE_CLOCK_HISTORY_H
#define DASIM_OBSERVE_CLOCK_HISTORY_H

#include <stdint.h>

typedef struct clock_history clock_history;

clock_history *clock_history_new(uint32_t nodes);
void clock_history_free(clock_history *h);
/* From the time `at` on, the clock is too fast by `ppb`. The times must not decrease. */
void clock_history_add(clock_history *h, uint32_t node, int64_t at, int64_t ppb);
/* The periods up to the time that `until` returns are not joined any more; -1: there is no such
 * time yet. It may grow only a few times, because each time costs memory. */
void clock_history_keep(clock_history *h, int64_t (*until)(const void *), const void *context);

/* The nodes whose clocks have had a drift, but at most 65,536. */
const uint32_t *clock_history_nodes(const clock_history *h, uint32_t *count);

/* The other functions are only for these nodes. All times are simulated and not negative. */

/* Its largest drift in either direction, in ppb. */
int64_t clock_history_largest(const clock_history *h, uint32_t node);
/* The ns that the clock gains between two times; negative if it is slow. */
int64_t clock_history_gain(const clock_history *h, uint32_t node, int64_t from, int64_t to);
/* The start of a timeout that expires at `end`; 0 if that would be before the run. */
int64_t clock_history_start(const clock_history *h, uint32_t node, int64_t end, int64_t timeout);
/* The drift in ppb just before the time `at`, or at the start of the run. */
int64_t clock_history_drift(const clock_history *h, uint32_t node, int64_t at);
/* The length of a timeout that starts at `start`, if the rate does not change from `known` on. */
int64_t clock_history_length(const clock_history *h, uint32_t node, int64_t start, int64_t timeout,
                             int64_t known);
/* The last change of the rate before the time `at`; -1: there is none. */
int64_t clock_history_change_before(const clock_history *h, uint32_t node, int64_t at);

#endif
