/* A run while it is in progress. Private to this folder. */
#ifndef DASIM_RUN_EXECUTION_H
#define DASIM_RUN_EXECUTION_H

#include "run/blocked.h"
#include "run/process_report.h"
#include "run/repetition.h"
#include "run/run.h"

#include "observe/fault_hits.h"

typedef struct execution {
    scenario *scenario;
    const run_options *options;
    run_result *result;
    session *session;
    checker *checker;        /* NULL if the options exclude results */
    checker *measures;       /* the same for measure() in the scenario */
    const property **needed; /* NULL: all properties are judged */
    digest *digest;
    fault_hits *hits;       /* NULL without chaos */
    uint64_t restore_after; /* 0: never, or it is done */
    progress_watch progress;
    map *stages;           /* see progress_watch_gives_up() */
    bool outlives_clients; /* a property is about more than the clients, see check/property.h */
    bool safety_outlives_clients; /* so is a safety property; it needs less than the others */
    bool skips_endless_faults;    /* after the clients, it does not wait for an endless every() */
    int64_t settles_until;        /* the latest end of the second phase, if that has begun */
    bool was_complete;            /* the workload, when the world stopped the last time */
    int64_t completed_at;         /* when the workload became complete, the last time */
    bool is_blocked;     /* the first phase ended because the clients seemed to be blocked */
    bool leaves_servers; /* it ended while only servers were still at work */
    bool cuts_measures;  /* a limit has ended an epilogue that only measure() needs */
    unseen unseen;       /* when the first phase ended */
    bool is_at_rest;     /* clients have sent no new requests for a while */
    repetition repetition;
} execution;

/* Takes `explanation`. Always returns false. */
bool execution_end_early(execution *x, run_status status, char *explanation);
/* Runs until the simulated time `limit` (ns). Returns false if the run must end now. The status is
 * WORLD_EVENTS only if the watch of the first phase gives up. */
bool execution_run_until(execution *x, int64_t limit, world_status *status);
/* After WORLD_STOPPED: was it a failure, and not only the end of the workload? A failure ends the
 * run. */
bool execution_has_failed(execution *x);
/* At the end of a round of the first phase: see progress_watch_round(). */
bool execution_end_round(execution *x);
/* No client says when a request of a fault is complete, or one that a process has left. */
bool execution_has_unawaited_request(const execution *x);
bool has_final_reads(const scenario *s);
/* All that follows the first phase, if that has not ended the run. */
void execution_settle(execution *x);
/* After that: would the second phase have been longer with `outlives_clients`? */
bool execution_has_settling_left(const execution *x);

static inline const property *const *properties_of(const scenario *s)
{
    return (const property *const *)s->properties->pdata;
}

static inline const property *const *measures_of(const scenario *s)
{
    return (const property *const *)s->measures->pdata;
}

/* observers.c */
void observers_make(execution *x);
void observers_attach(execution *x); /* to the present world, which has none */
/* Notify the observers of the caller, before the first record and after the results. */
void observers_begin(const execution *x);
void observers_end(const execution *x);
/* Why an observer cannot take more records, to be freed; NULL: all can. */
char *observers_why_full(const execution *x);
/* Adds the values of measure() to the metrics. */
void observers_finish_measures(const execution *x, const world *w, run_end end);

#endif
