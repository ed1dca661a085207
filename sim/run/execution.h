/* A run while it is in progress. Private to this folder. */
#ifndef DASIM_RUN_EXECUTION_H
#define DASIM_RUN_EXECUTION_H

#include "run/blocked.h"
#include "run/marks.h"
#include "run/process_report.h"
#include "run/repetition.h"
#include "run/run.h"

#include "observe/fault_hits.h"
#include "observe/moment.h"

/* How far a run goes on after the end of all clients. The properties, the metrics and the clients
 * each need one of these, and the run goes to the furthest. Each includes those before it. */
typedef enum horizon {
    /* Until no planned fault can give the clients new work. If an algorithm does not declare its
     * costs, also until the messages have arrived that follow from the last request. */
    HORIZON_CLIENTS,
    /* Until the planned faults are over, and then for `settle`; by default for at most
     * ROUNDS_AFTER_CLIENTS rounds (see blocked.h). A late fault or timer can violate a safety
     * property with `outlives_clients` (check/property.h). */
    HORIZON_ROUNDS,
    /* Until the end of the `duration` or, without one, of the planned faults that have an end. Then
     * the second phase lasts until nothing new happens. For what clients have left behind, and for
     * measure(). */
    HORIZON_QUIET,
    /* The same, but an endless every() goes on, too, until it has no new effects. For a liveness
     * property with `outlives_clients`, and for property(). */
    HORIZON_ENDLESS_FAULTS
} horizon;

enum { ROUNDS_AFTER_CLIENTS = 30 };

typedef struct execution {
    scenario *scenario;
    const run_options *options;
    run_result *result;
    session *session; /* a restore replaces it while the world runs: keep no copy of this pointer */
    checker *checker; /* NULL if the options exclude results */
    checker *measures;       /* the same for measure() in the scenario */
    const property **needed; /* NULL: all properties are judged */
    digest *digest;
    fault_hits *hits;       /* NULL without chaos */
    uint64_t restore_after; /* 0: never, or it is done */
    progress_watch progress;
    map *stages; /* see progress_watch_gives_up() */
    horizon horizon;
    bool needs_whole_settle; /* see hides_waits() */
    int64_t settles_until;   /* the latest end of the second phase, if that has begun */
    int64_t backlog_ends;    /* when its last long queue is empty; 0: it has had none */
    bool was_complete;       /* the workload, when the world stopped the last time */
    int64_t completed_at;    /* when the workload became complete, the last time */
    int64_t recovers_until;  /* faults_last_work() at that time */
    bool is_blocked;         /* the first phase ended because the clients seemed to be blocked */
    bool leaves_servers;     /* it ended while only servers were still at work */
    unseen unseen;           /* when the first phase ended */
    bool is_at_rest;         /* clients have sent no new requests for a while */
    repetition repetition;
    marks marks;
} execution;

/* Takes `explanation`. Always returns false. */
bool execution_end_early(execution *x, run_status status, char *explanation);
/* Runs until the simulated time `limit` (ns). Returns false if the run must end now, because of a
 * limit or a failure. The status is WORLD_EVENTS only if the watch of the first phase gives up. */
bool execution_run_until(execution *x, int64_t limit, world_status *status);
/* Has the first phase ended only because the clients have? If the second one has stopped the faults
 * since then, only the rest of a `duration` is left. */
bool execution_has_experiment_left(const execution *x);

static inline const property *const *properties_of(const scenario *s)
{
    return (const property *const *)s->properties->pdata;
}

static inline const property *const *measures_of(const scenario *s)
{
    return (const property *const *)s->measures->pdata;
}

/* horizon.c */
bool has_election(const scenario *s);
/* Can something be unfinished although no client waits: an election, or a request of a component to
 * a lower one that a property wants to be served? */
bool hides_waits(const execution *x);
bool has_final_reads(const scenario *s);
bool clients_use(const world *w, const char *service);
/* No client says when a request of a fault is complete, or one that a process has left. */
bool execution_has_unawaited_request(const execution *x);
horizon horizon_at_start(const execution *x);
/* The same or a further one, when the first phase has ended for the first time. */
horizon horizon_after_clients(const execution *x);
/* The simulated time until which the first phase goes on although all clients have ended. */
int64_t horizon_last_work(const execution *x);
/* Is a timer of the election pending at an active node? Returns false if the election does not
 * matter to the scenario. The highest live node does not count: it is the right leader, and can
 * announce this for ever. `with_detector`: the timers of the components below the election count,
 * too. */
bool execution_election_has_timer(const execution *x, bool with_detector);
/* As execution_run_until(), for a round after the clients. It sets the marks. */
bool execution_run_round(execution *x, int64_t limit, world_status *status);
/* At the end of `settle`: runs on until it is known when the messages that are pending now will be
 * delivered. If one of them is slow, or a queue has grown, sets `why` to an explanation, to be
 * freed. Returns false if the run must end now. */
bool execution_find_slow_message(execution *x, char **why);
/* After the last round: sets `safety_cut_at` of the result if that applies. */
void execution_note_cut_safety(execution *x);
/* Runs to HORIZON_CLIENTS or HORIZON_ROUNDS if no second phase will follow. Faults do not stop.
 * Returns false if the run must end now. */
bool execution_follow_clients(execution *x);
/* Runs to HORIZON_ROUNDS after a second phase in which something has happened, if that phase has
 * ended with the clients. */
void execution_follow_settling(execution *x);

/* settling.c */
/* At the end of a round of the first phase: see progress_watch_round(). */
bool execution_end_round(execution *x);
/* See faults_stop(). The result notes when this has happened. */
void execution_stop_faults(execution *x);
/* Handles all events up to this time. Returns false if the run must end now. */
bool execution_finish_time(execution *x, int64_t limit);
/* All that follows the first phase, if that has not ended the run. */
void execution_settle(execution *x);
/* After that: would the second phase have been longer with HORIZON_QUIET? */
bool execution_has_settling_left(const execution *x);

/* still_at_work.c */
/* Can the node exchange messages with a majority that can vote? */
bool is_in_majority(const world *w, uint32_t node);
bool has_connected_majority(const world *w); /* can some node do that? */
bool has_active_majority(const world *w);    /* could it, if all disks worked? */
/* Does the state of the component show that no such node leads? False if it has no such role. */
bool shows_no_leader(const world *w, uint32_t component);
/* The node that leads, if only broken disks keep it from such a majority. Otherwise NOBODY. */
uint32_t leader_without_disks(const world *w, uint32_t component);
/* Why the nodes can still complete what is missing, although the rounds of the second phase were
 * quiet. To be freed; NULL: they cannot. */
char *execution_why_still_at_work(const execution *x);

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
