/*
 * Finds out how long the warm-up of a scenario is. The waiting times of a lock, the times of
 * accesses to a memory, or the response times of another service are averaged over several runs in
 * the order of the requests (P. Welch's method: A. Law, "Simulation Modeling and Analysis", 5th
 * ed., 2015, 9.5.1). MSER-5 then decides how many requests at the start to exclude (statistics.h).
 * This average ends with the shortest run. If that has less than half of the requests of another
 * one, or if the runs agree more in their time than in their number of requests, a second average
 * is over requests that are made at about the same time, and the longer warm-up counts.
 * The result is a value for `warm_up` in the scenario: all runs of a sweep use the same one.
 */
#ifndef DASIM_REPORT_WARM_UP_H
#define DASIM_REPORT_WARM_UP_H

#include "statistics/statistics.h"

#include "run/run.h"

typedef struct warm_up warm_up;

warm_up *warm_up_new(void);
void warm_up_free(warm_up *w);

/* Runs the scenario and stores its times, including those in its own `warm_up`. Returns false and
 * an error if it cannot be run (SCENARIO_ERROR_ASSERTION: a module or an assertion has failed);
 * false without an error if it was interrupted. */
bool warm_up_add_run(warm_up *w, scenario *s, uint64_t seed,
                     const volatile sig_atomic_t *interrupted, GError **error);

/* The first run that ended before its workload was complete, and why; NULL: there is none. */
const char *warm_up_early_end(const warm_up *w);

enum { WARM_UP_PARTS = 4 };

typedef struct warm_up_result {
    size_t runs;
    size_t requests;    /* in the run with the fewest */
    size_t shortest;    /* index of that run */
    size_t most;        /* requests in the run with the most */
    size_t length;      /* requests of the averaged run */
    size_t cut;         /* number of these to exclude; == length: too short, or not stable */
    int64_t until;      /* ns: these requests have been made by then; rounded up a little */
    estimate all, rest; /* mean times, ns: of all requests, and of those from `until` on */
    int64_t hidden;     /* ns: the longest long wait (early_waits.h) that `until` hides; 0: none */
    /* ns: before `until`, most runs have usual times, and then a far longer one; 0: they do not */
    int64_t disturbed_at;
    bool changes; /* the times still change after `cut`, which MSER-5 does not notice */
    estimate parts[WARM_UP_PARTS]; /* mean times, ns, of equal parts of the requests after `cut` */
    size_t inconclusive;      /* runs with such a verdict, for example because a limit ended them */
    size_t unexpected;        /* runs with a verdict that is not as expected */
    uint64_t unexpected_seed; /* of the first of them */
} warm_up_result;

/* The requests to a lock and those to a memory or another service are judged separately. */
bool warm_up_has_requests(const warm_up *w, bool of_lock);
void warm_up_find(const warm_up *w, bool of_lock, warm_up_result *result);

#endif
