/*
 * One run: a scenario and a seed give a result. This connects the world with its drivers (clients,
 * processes, faults, callbacks), its observers and the properties.
 *
 * A run has two phases. The first lasts for the `duration` of the scenario, or until the workload
 * is complete and no planned fault can give it new work. Without a duration, it also ends if all
 * clients are blocked (blocked.h). The second phase takes place if clients still wait, if a
 * component provides an election, or if a property is about more than clients: faults stop, the
 * network heals, and clients send no new requests. It lasts until no client waits (not with an
 * election), no events are left, or `settle` has passed. Then the properties are checked. For
 * property() and measure() of the scenario, an epilogue can follow: see README.md.
 */
#ifndef DASIM_RUN_RUN_H
#define DASIM_RUN_RUN_H

#include "observe/breaches.h"
#include "observe/lock_requests.h"
#include "observe/metrics.h"
#include "observe/notes.h"
#include "observe/verdict.h"
#include "run/reach.h"
#include "run/verdicts.h"
#include "script/scenario.h"

#include <glib.h>
#include <signal.h>

/* The explanation of RUN_CHECK begins with this if an assert() of a process has failed. */
#define RUN_PROCESS_ASSERTION "an assertion failed: "

enum { RUN_OBSERVERS_MAX = 16 };

struct run_result;

/* An observer that is also called before and after the run. Every function may be NULL. */
typedef struct run_observer {
    void *self;
    void (*begin)(void *self, const scenario *s, const world *w, uint64_t seed);
    void (*on_record)(void *self, const world *w, const record *r);
    void (*end)(void *self, const scenario *s, const struct run_result *result);
    /* If the observer cannot take more records, on_record() calls world_halt(), and this function
     * then returns the reason, to be freed. Otherwise it returns NULL. */
    char *(*why_full)(void *self);
} run_observer;

typedef struct run_options {
    const run_observer *observers; /* at most RUN_OBSERVERS_MAX */
    size_t observer_count;
    bool without_results;   /* compute only the digest, but no metrics and no verdicts */
    bool only_needed;       /* judge only verdicts_needed(); the exit status is the same */
    uint64_t restore_after; /* after this many events, save the world, restore it into a new one and
                             * continue there; 0: never. For tests and `dasim verify` */
    uint32_t chaos;         /* bits: kinds of random faults (drive/chaos.h); 0: none */
    GArray *faults_log;     /* fault: see faults_log() in drive/fault.h; can be used as long as the
                             * result. NULL: none */
    uint64_t events;        /* maximum, besides that of the scenario; 0: none */
    uint64_t memory;        /* bytes of this process: with little, fewer messages can be in flight,
                             * so that a flood does not cost the results. 0: the usual limit */
    const volatile sig_atomic_t *interrupted; /* the run ends soon after this is set; may be NULL */
    bool check_all_writes;               /* of modules, as world_check_all_writes() does; slow */
    const module_failure *watched_write; /* see world_watch_write(); NULL: none */
    uint32_t handler_ms; /* processor time after which a handler of a module is an endless loop; 0:
                          * five seconds */
    uint64_t budget;     /* events without progress, see blocked.h; 0: two million */
} run_options;

/* run_fields.h lists the plain fields, for everything that prints or stores them. */
typedef struct run_result {
    uint64_t seed;
    run_status status;
    char *explanation; /* why the run ended before its workload was complete; NULL: it did not */
    bool has_cut_measures; /* they have no value, and measure_remark says so */
    char *measure_remark;  /* why measure() has no value, or an uncertain one; NULL: neither */
    /* Simulated time at which dasim, not `settle`, has ended the run, although an
     * algorithm of the user could still change; -1: it has not. */
    int64_t safety_cut_at;
    char *property_remark; /* why a longer run can change a property(); NULL: no reason */
    char *growing_queue;   /* words about a queue that grew in a complete run; NULL: none did */
    int exit_status; /* of `dasim run`: 0 as expected, 1 a property is violated, or not violated as
                        * expected, 2 a callback failed, 3 inconclusive */
    uint64_t events, records, faults;
    int64_t ended_at;               /* ns */
    int64_t worked_until;           /* ns; for metrics_end() */
    bool has_fault;                 /* before the epilogue */
    int64_t first_fault_at;         /* ns; for metrics_note_fault() */
    unrecorded_faults unrecorded;   /* before the epilogue */
    uint64_t stop_from, stop_until; /* the first and the last record of faults_stop(); 0: none */
    int64_t stopped_at;             /* ns: the time of that call; -1: there was none */
    moment_of_run epilogue;         /* it begins after this record, at this time; record 0: none */
    uint64_t epilogue_faults;       /* those of `faults` that happened in it */
    uint32_t epilogue_kinds;        /* RECORDS() of the kinds of records in it */
    GArray *late_lines;             /* int: lines whose faults happened only in it; or NULL */
    bool has_late_error;            /* after the last record: an error, or an interrupted check */
    run_status status_before;       /* that error */
    bool is_halted;                 /* an observer could not take more records: see why_full() */
    bool settled;                   /* the second phase took place */
    bool no_events_left;            /* the run ended because of that */
    digest_value digest;
    char *suffered; /* {"on":["crash"],"hits":{"crash":{"holding":2}}}, see observe/fault_hits.h;
                     * NULL without chaos */
    char *reached;  /* {"two candidates":{"record":29,"at_ns":32000000},"three":null}, see reach.h;
                     * NULL if the scenario has no `reach` */
    char *missed_faults; /* [{"line":7,"text":"did not happen: the node was not paused"}] */
    char *remarks; /* of the summary: [{"kind":"no_requests","label":"no requests","text":"..."}];
                    * NULL if the options exclude results */

    uint32_t chaos;     /* as in the options */
    bool is_untrusted;  /* set by the caller: the command that repeats the run has --untrusted */
    metrics *metrics;   /* NULL if the options exclude results */
    notes *notes;       /* the same */
    breaches *breaches; /* the same: which assumptions the run has broken */
    lock_requests *lock_requests; /* the same; also NULL if no request can be wrong */
    reach *reach;                 /* the same; also NULL if the scenario has no `reach` */
    GArray *verdicts;             /* run_verdict, sorted by name */
    world *world;                 /* at the end of the run */
    struct session *session;      /* private */
} run_result;

/* `options` may be NULL. Returns NULL and an error if no world can be made of the scenario. */
run_result *run_scenario(scenario *s, uint64_t seed, const run_options *options, GError **error);
void run_result_free(run_result *result); /* before scenario_free(); may be NULL */

/* Explains a failure of the kind MODULE_NO_LINK. To be freed. */
char *run_missing_link_words(const world_config *config, const module_failure *f);

#endif
