/*
 * Runs drafts of a scenario, and says whether they still fail in the same way as the first run: the
 * same property is violated, or a module or an assertion of a process fails in the same way. A
 * property() of the scenario must also return the same words. If the first run has a data race,
 * this is probably the reason, so drafts must have one, too, except for a hang. And
 * a draft must not break an assumption of an algorithm that the first run has kept, have worse
 * losses (losses.h) or crashes (fault_model.h), fail for lack of a request, or end at a limit if
 * the first run does not.
 */
#ifndef DASIM_SHRINK_TRIAL_H
#define DASIM_SHRINK_TRIAL_H

#include "run/run.h"
#include "shrink/fault_model.h"
#include "shrink/losses.h"

enum { TRIAL_EVENTS_LONG = 200000 }; /* a run with more events is very long */

/* More than half of the nodes, which work and are on the same side of all permanent splits. */
typedef struct majority {
    bool exists;
    uint32_t cut_off; /* nodes on the other side that have a client or receive a request */
} majority;

typedef struct trial {
    const char *file; /* of the scenario: drafts are loaded under its name, with its data files */
    catalogue *modules;
    const volatile sig_atomic_t *interrupted; /* may be NULL */
    uint64_t seed;                            /* of the next run */
    uint64_t runs, runs_max; /* runs so far; runs_max: then every draft is refused */
    uint64_t all_events;     /* of the runs so far */
    bool prints; /* print() works, but names no line: the lines of drafts are not those of `file` */

    /* The failure, see trial_learn(). */
    const char *property;  /* that is violated; NULL: a module fails, ... */
    bool is_of_function;   /* ... or a function of the scenario: then no run was learned from */
    bool is_of_process;    /* ... or an assertion of a process */
    module_failure module; /* how it fails, without a property */
    char *reason;          /* what happened, in words */
    char *builds;          /* ", module 1a2b3c4d" with the digest of each module of the user */
    char *own_words;       /* that a property() has returned; NULL: the failure is another one */
    char *assertion;       /* the code of the failed assertion, if it is in Lua; or NULL */
    char *first_text;      /* the scenario that has this code */
    bool is_own;           /* the scenario has made the check: with a property() or an assertion */
    bool same_words;       /* drafts must fail with the same first sentence of the reason */
    bool any_text;         /* the caller compares the text of a failed module, in `found` */
    bool any_reason;     /* drafts can break further assumptions, lack a request or have an error */
    bool is_replay;      /* drafts are meant to repeat the first run up to its failure */
    bool has_error;      /* a function of the scenario fails in the first run, too */
    bool has_race;       /* the first run has a data race that must stay */
    bool has_requests;   /* it does not fail for lack of a request */
    bool is_safety;      /* the property is one of dasim, and not one of liveness */
    bool needs_all_work; /* with fewer requests, a right algorithm may have the failure, too */
    bool needs_majority; /* a right algorithm may have the failure, too, if no majority is left */
    uint32_t kept;       /* assumptions that it has not broken: DASIM_FIFO, DASIM_TIMELY, ... */
    int64_t usual_latency; /* the median of its `links`, ns */
    loss_kind loss;        /* the worst one between nodes that work */
    bool must_end;         /* no limit has ended the first run */
    int64_t at;            /* simulated time of the violation; -1: it has none */
    bool is_long;          /* a limit has ended the run */
    bool is_cut;           /* it was the limit of events of the trial, which `dasim run` lacks */
    bool is_final;         /* see `finding` */
    int64_t decided_at;  /* nothing after this time matters in the first run; INT64_MAX: all does */
    uint64_t events;     /* that a run needs at most to show it */
    uint64_t events_max; /* for a second run of a draft that fails, if the end of its run matters */

    /* Of the last run that failed, unless `any_reason` was set. */
    GArray *permanent;         /* faults_permanent() */
    expected_verdict expected; /* of the property; EXPECT_HOLDS without one */
    uint32_t nodes;
    majority majority;
    int requests;        /* in its `faults`, less the missed ones */
    int missed_requests; /* that no node has received, for example because it was down */
    act_count acts;
    /* Unexpected violations of properties that hold in the first run, and the first of them. */
    uint32_t further_count;
    const char *further;

    bool hangs; /* the last draft does not have the failure, but a process waits for ever */
    module_failure found; /* in the last run; all 0 if no module has failed */
    char *error; /* the last run was refused because a function of the scenario failed with this
                  * message; NULL: it was not */

    scenario_files *files;            /* private */
    GHashTable *holding;              /* private: interned names of what holds in the first run */
    losses *losses;                   /* private: of the last run */
    fault_model *model, *first_model; /* of the last run (private), and of the first one */
    uint64_t limit;                   /* private: its maximum of events; 0: none */
    GHashTable *outcomes; /* private: seeds and drafts that have run, char * -> outcome */
} trial;

void trial_begin(trial *t);
void trial_end(trial *t);

/* Loads a draft. Returns NULL and an error if it is no valid scenario. */
scenario *trial_load(trial *t, const char *text, GError **error);

/* As run_scenario(), with the seed of the trial. */
run_result *trial_execute(trial *t, scenario *s, run_options options, GError **error);

/* The failure of this run, the last one of trial_execute(), becomes the one that drafts must have.
 * `wanted`: only its violation counts; NULL: any. Returns false if there is none, or if only a
 * longer run can show it. */
bool trial_learn(trial *t, const run_result *result, const char *wanted);

/* Drafts no longer assume that the first run is decided at the record of its violation. Returns
 * false if that changes nothing. */
bool trial_take_whole_run(trial *t);

/* Runs the draft. Returns true if it fails in the same way. `options` may be NULL. */
bool trial_fails(trial *t, const char *text, const run_options *options);

#endif
