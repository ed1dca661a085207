/*
 * What a handler in Lua does with times, for a search through all runs. Such a search does not know
 * when the run has begun, nor the exact age of old times.
 *
 * Sums, differences and multiples of times are linear. So each duration that a handler calculates
 * from times carries its terms, and a comparison shows whether its result is the same for all
 * starts and ages. The result of a division is not linear, or is a plain number without terms.
 */
#ifndef DASIM_SCRIPT_TIME_WATCH_H
#define DASIM_SCRIPT_TIME_WATCH_H

#include <stdbool.h>
#include <stdint.h>

/* A duration as a constant plus multiples of times. The other members are sums of their factors. */
typedef struct time_terms {
    double constant;          /* ns */
    double all;               /* 1 for a time, 0 for a difference of times */
    double added, subtracted; /* the old times with a positive factor, and with a negative one */
} time_terms;

typedef struct time_watch {
    bool is_on;
    int64_t tick;   /* ns; 0: the search has no times */
    int64_t oldest; /* a stored time up to this one is old: it can be any earlier time, too */

    /* What handlers have done since the search has set the members above: */
    int64_t uneven;    /* the smallest compared difference that is no multiple of `tick`; 0: none */
    int64_t divisor;   /* of an age, if it is no multiple of `tick`; 0: none */
    int64_t fixed;     /* a time since the start with which a time was compared; 0: none */
    bool divides_time; /* the result depends on the start of the run */
    bool needs_age;    /* a comparison has another result if an old time is older */
    uint32_t orders;   /* comparisons of one old time with another one */
    bool is_lost;      /* an age of old times was divided, or their distance was compared */
} time_watch;

/* The terms of a time that a handler reads. `is_stored`: from a field, and not from its clock. */
time_terms time_watch_read(const time_watch *w, int64_t time, bool is_stored);
/* a + factor * b */
time_terms time_terms_add(time_terms a, double factor, time_terms b);

typedef enum time_relation { TIME_EQUAL, TIME_LESS, TIME_AT_MOST } time_relation;

/* A handler compares two durations. `difference` and `terms`: of the first minus the second one. */
void time_watch_compare(time_watch *w, time_relation relation, int64_t difference,
                        time_terms terms);
/* A duration with these terms is an operand of /, // or % with two durations. */
void time_watch_divide(time_watch *w, time_terms terms, int64_t divisor);

#endif
