/*
 * Properties: statements about a run that are checked from its records. Each property has its own
 * file; this header is the interface for the rest of dasim.
 *
 * A safety property is violated at a certain record, and stays violated (but see
 * `allows_later_writes`). A liveness property is judged at the end of a run in which all faults
 * stopped, the network healed, and the algorithm had enough time afterwards.
 */
#ifndef DASIM_CHECK_PROPERTY_H
#define DASIM_CHECK_PROPERTY_H

#include "base/duration.h"
#include "kernel/unrecorded.h"
#include "kernel/world.h"
#include "observe/moment.h"
#include "observe/verdict.h"

#include <glib.h>
#include <inttypes.h>

/* A process can end without a record, so several moments can follow the same one. */
bool is_later(moment_of_run a, moment_of_run b);
/* Changes *since to the other moment if that is later. */
void take_later(moment_of_run *since, moment_of_run other);

typedef struct finding {
    verdict verdict;
    uint64_t record; /* the first violation; 0: none */
    int64_t at;      /* its simulated time */
    char *reason;    /* a sentence that names nodes and times; NULL: there is nothing to add */
    bool is_empty;   /* the run lacks the subject of the property; counts only if it holds */
    uint64_t blamed; /* the record of an earlier fault that has caused the violation; 0: unknown */
    char *parts[REASON_PARTS]; /* NULL: the reason has no such part */
    bool is_ambiguous;         /* inconclusive, because an answer can belong to several requests */
    bool lacks_request;        /* violated, because no client has made the request that is needed */
    bool is_final;             /* a property() was false at a record that its `at` selects */
    bool is_interrupted;       /* an interrupt has ended the check: inconclusive, or violated */
    /* "write": such requests were given up, and no answer shows the result of any. A
     * property that holds was then never tested. NULL: the run is not like that. */
    const char *given_up;
    uint32_t holder; /* of mutual_exclusion: 1 + the node that had the resource first; 0: none */
} finding;

/* Frees the reason and its parts. */
void finding_clear(finding *f);
/* Replaces the finding by that of a check which an interrupt has ended. */
void finding_interrupt(finding *f);
/* An inconclusive case must not hide a violation in another one. Takes `found`, and keeps it unless
 * `result` is as bad already. Returns true if it is a violation. */
bool finding_keep_worse(finding *result, finding found);

/* How the run ended; liveness properties need it. */
typedef struct run_end {
    bool settled;    /* nothing ended the run early: faults had stopped, the network had healed,
                   * clients sent no new requests, and then the run went on until no client waited,
                   * nothing was pending or `settle` had passed */
    bool is_short;   /* but `settle` was shorter than the delays of what is still pending, or dasim
                    * has cut the run while the nodes could still change */
    bool has_events; /* the run would have gone on */
    bool cuts_event; /* the last event can be incomplete: states and records need not fit */
    bool hides_messages; /* the check has seen none, but any of them can have been slow */
    unrecorded_faults unrecorded;
    struct reason_notes *notes; /* see lasting_faults.h; can be NULL */
} run_end;

run_end end_of_status(run_status status);

/* The finding of a liveness property that is false at the end of a run: violated, or inconclusive
 * if the run is not settled or was too short. It has been false since a record at time `at`. Frees
 * `reason`. */
finding finding_at_end(run_end end, uint64_t since, int64_t at, GString *reason);

typedef struct property property;
typedef struct safety_rule safety_rule;
typedef struct operation_names operation_names;

/* The textbook that defines most generic properties, without the place in it. */
#define CACHIN                                                                                     \
    "C. Cachin, R. Guerraoui, L. Rodrigues, \"Introduction to Reliable and Secure Distributed "    \
    "Programming\", 2nd ed., 2011, "

struct property {
    const char *name;      /* "mutual_exclusion" */
    const char *statement; /* one line, which `dasim list` prints */
    const char *detail;    /* more lines for `dasim doc`; NULL: none */
    const char *reference; /* the publication that defines it; "" for a property of a scenario */
    /* What a run must contain at least once to test the property, as the end of "there is no ...".
     * judge() sets `is_empty` if it is missing. NULL: every run counts as a test. */
    const char *subject;
    bool liveness;
    /* A later write can explain an earlier read, because the order need not be that of real time.
     * So a run can have this safety property although its beginning does not. */
    bool allows_later_writes;
    bool uses_real_time; /* it matters whether an operation ends before another node begins one */
    bool checks_answers; /* a wrong answer violates it, so the run need not have stalled */
    bool has_stragglers; /* a message in flight excuses a final read, see stragglers.h */
    bool
        outlives_clients; /* its verdict can change after all clients have ended: the run goes on */
    /* It leaves out the nodes of `byzantine`, or else does not apply. A scenario with such nodes
     * can expect no other property. */
    bool knows_byzantine;
    bool reads_state;    /* it needs world_state(), not only records */
    const char *service; /* the property is about components that provide this service; NULL:
                            * about processes, generic, or defined by the scenario */
    /* A generic property: it is about any component that has these operations, see
     * check/operations.h. It is judged only where a component promises it or the scenario expects
     * it, and a scenario can define another property with its name. NULL: it is not generic. */
    const operation_names *operations;
    /* Has the algorithm what the property reads? NULL: it has if it provides the service. */
    bool (*fits)(const dasim_algorithm *a);
    /* A further condition: returns why the property does not apply, or NULL if it does. NULL: there
     * is no such condition. */
    const char *(*missing)(const world_config *config);
    const safety_rule *rule; /* of a property with SAFETY_FUNCTIONS, see check/safety.h */

    /* One check of one run: make() before the run, on_record() as an observer of the world, judge()
     * at the end, destroy(). A loop of judge() that is not linear in the size of the run must end
     * if world_allows_check() is false; the verdict is then inconclusive, whatever judge() says. */
    void *(*make)(const property *p, const world *w);
    void (*on_record)(void *self, const world *w, const record *r);
    uint32_t records;  /* the kinds that on_record() needs, see RECORDS(); 0: every record. With a
                       * rule, those of the rule count */
    uint32_t deciding; /* those that decide; the others only explain a violation. 0: all decide */
    /* More kinds, which only place operations in time: see instant.h and stragglers.h. */
    uint32_t tie_records;
    /* Adds observers that do the same as on_record() with MESSAGE_RECORDS, but faster; `self` is
     * the state of the rule if there is one. NULL: on_record() is called. */
    void (*observe_messages)(void *self, world *w);
    void (*judge)(void *self, const world *w, run_end end, finding *result);
    void (*destroy)(void *self);
};

/* What `missing` returns; NULL if the property has no such condition. */
static inline const char *property_missing(const property *p, const world_config *config)
{
    return p->missing ? p->missing(config) : NULL;
}

/* Is it judged only if a component promises it, or if the scenario expects it? */
bool property_must_be_named(const property *p, const world_config *config);

/* The remark about a run without the `subject` of the property. The caller frees it. */
char *property_never_tested(const property *p, const world_config *config);

/* The table of all properties, sorted by name. Each name is that of a `const property`. */
#define PROPERTIES(X)                                                                              \
    X(agreement)                                                                                   \
    X(agreement_on_leader)                                                                         \
    X(atomic_register)                                                                             \
    X(bounded_bypass)                                                                              \
    X(causal_order)                                                                                \
    X(coherent)                                                                                    \
    X(consistent_cut)                                                                              \
    X(deadlock_detected)                                                                           \
    X(echo_repeats)                                                                                \
    X(every_access_completed)                                                                      \
    X(every_process_ends)                                                                          \
    X(every_request_answered)                                                                      \
    X(every_request_granted)                                                                       \
    X(every_value_read)                                                                            \
    X(exact_sum)                                                                                   \
    X(fencing_safe)                                                                                \
    X(fifo_order)                                                                                  \
    X(granted_in_order)                                                                            \
    X(linearizable)                                                                                \
    X(mutual_exclusion)                                                                            \
    X(no_creation)                                                                                 \
    X(no_deadlock)                                                                                 \
    X(no_duplication)                                                                              \
    X(no_phantom_deadlock)                                                                         \
    X(nodes_agree)                                                                                 \
    X(one_leader_per_term)                                                                         \
    X(polls_catch_up)                                                                              \
    X(polls_in_order)                                                                              \
    X(prefix_order)                                                                                \
    X(race_free)                                                                                   \
    X(read_committed)                                                                              \
    X(reliable_delivery)                                                                           \
    X(sequentially_consistent)                                                                     \
    X(serializable)                                                                                \
    X(single_token)                                                                                \
    X(single_writer_or_readers)                                                                    \
    X(snapshot_isolation)                                                                          \
    X(strictly_serializable)                                                                       \
    X(termination)                                                                                 \
    X(total_order)                                                                                 \
    X(uniform_agreement)                                                                           \
    X(uniform_delivery)                                                                            \
    X(unique_ids)                                                                                  \
    X(validity)

#define DECLARE_PROPERTY(name) extern const property name;
PROPERTIES(DECLARE_PROPERTY)

/* All properties in the order of the table; the last entry is NULL. */
const property *const *property_all(void);
const property *property_find(const char *name); /* NULL: there is none */
/* Is it a property of a scenario with the name of one in the table? */
bool property_replaces(const property *p);
bool property_is_promised_by(const property *p, const dasim_algorithm *a);
/* Has the algorithm the operations of the property, or its service, or what fits() needs? */
bool property_fits(const property *p, const dasim_algorithm *a);

/* One bit for each component that has the best claim to be judged: the highest ones that promise
 * the property or fit it, and among these the ones that promise it. The components that clients use
 * are equally high; any other one is one level below its lowest user. The index in the stack does
 * not count, because it depends on the order of lists in the scenario. */
uint32_t property_candidates(const world_config *config, const property *p);
/* The component that a property with a service or with operations judges: its only candidate.
 * STACK_MAX: it has none, or several. */
uint32_t property_component(const world_config *config, const property *p);
/* The component that every_request_answered judges: that of request_clients, if the scenario has
 * them, and else that of property_component(). STACK_MAX: there is none. */
uint32_t every_request_answered_component(const world_config *config);

#endif
