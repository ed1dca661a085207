/* Intervals of time: in ns, as a scenario gives them, and in ticks, as a search uses them. */
#ifndef DASIM_EXPLORE_INTERVAL_H
#define DASIM_EXPLORE_INTERVAL_H

#include "base/duration.h"

/* ns, both included; `max` can be INT64_MAX: no limit. */
typedef struct time_bounds {
    int64_t min, max;
} time_bounds;

static inline time_bounds bounds_sum(time_bounds a, time_bounds b)
{
    return (time_bounds){duration_after(a.min, b.min), duration_after(a.max, b.max)};
}

static inline bool bounds_are_equal(time_bounds a, time_bounds b)
{
    return a.min == b.min && a.max == b.max;
}

/* From `min` to `max` ticks, both included. */
typedef struct interval {
    uint16_t min, max; /* max: or INTERVAL_ENDLESS */
} interval;

enum { INTERVAL_ENDLESS = UINT16_MAX };

/* The latencies of a link, in ticks. With `reorder`, there can be none strictly between the two
 * times of `gap`. Both are 0 if there is no such gap. */
typedef struct latency_range {
    interval all, gap;
} latency_range;

/* What remains of the interval after some ticks. */
static inline interval interval_after(interval i, uint32_t ticks)
{
    i.min = i.min > ticks ? (uint16_t)(i.min - ticks) : 0;
    i.max = i.max == INTERVAL_ENDLESS ? i.max : i.max > ticks ? (uint16_t)(i.max - ticks) : 0;
    return i;
}

/* The time until the first of two events. */
static inline interval interval_sooner(interval a, interval b)
{
    return (interval){a.min < b.min ? a.min : b.min, a.max < b.max ? a.max : b.max};
}

#endif
