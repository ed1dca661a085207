/*
 * Breadth-first search through all runs of a scenario: in any order of messages, or as far as the
 * times allow it.
 *
 * A state is a row of numbers: what each node is, and what each channel between two nodes contains.
 * Only fingerprints of 64 bits of the states are kept, with the step that led to each. Since the
 * search goes by the number of steps, the first violation that it finds is a shortest one. Two
 * different states have the same fingerprint with a probability of about n^2 / 2^65 for n states.
 */
#ifndef DASIM_EXPLORE_SEARCH_H
#define DASIM_EXPLORE_SEARCH_H

#include "explore/node_steps.h"

#include <glib.h>
#include <signal.h>

enum { FAULTS_MAX = 63 };

/* What must hold of processes. */
enum { RACE_FREE = 1, EVERY_PROCESS_ENDS = 2, MUTUAL_EXCLUSION = 4, EVERY_REQUEST_GRANTED = 8 };

/* What must hold of leaders. */
enum { ONE_LEADER_PER_TERM = 1, AGREEMENT_ON_LEADER = 2 };

typedef struct search_options {
    /* Faults that can happen, each at any moment; at most FAULTS_MAX of each kind. A node that
     * pauses does nothing until it resumes. That matters only with times: without them, all can be
     * late. */
    uint32_t losses, duplicates, crashes, pauses;
    uint32_t restarts; /* after so many of the crashes, a node starts again, at any moment */
    /* Bit n: node n can have a crash without a restart, or one with a restart; 0: each node can. */
    uint64_t crash_nodes, restart_nodes;
    bool fifo;         /* messages of a channel arrive in their order */
    bool is_anonymous; /* messages do not say who has sent them; not `fifo`, and without times */
    bool keeps;        /* a message can arrive any number of times; not `fifo` */
    bool own_first;    /* a node handles its messages to itself before anything else */
    const field_bound *bounds; /* states beyond them are left out */
    uint32_t bound_count;
    uint32_t in_flight; /* states with more messages from a node to another are, too; 0: no limit */
    uint64_t states;    /* maximum; 0: 2^32 - 2 */
    bool is_persistent; /* it goes on even if process_steps_are_endless() */
    uint64_t memory;    /* bytes, maximum; 0: no limit */
    int64_t end_at;     /* us of g_get_monotonic_time(); 0: no limit */
    uint32_t jobs;      /* processors that it may use; the result does not depend on it */
    const client_program *clients;   /* one for each node; NULL: there are none */
    struct process_steps *processes; /* that make calls to channels of their node; NULL: none */
    uint32_t promises;               /* of these processes: RACE_FREE | ... */
    bool may_overlap, may_wait;      /* clients of a lock: `expect` allows it */
    uint32_t election;               /* the component that names leaders */
    uint32_t elects;                 /* ONE_LEADER_PER_TERM | ...; 0: leaders do not matter */
    bool calls_elections;            /* each node without a leader does; else `clients` say who */
    step_times times;                /* all 0: events happen in any order */
    const latency_range *latency;    /* [from * nodes + to]; NULL if times.tick is 0 */
    struct property_judge *judge;    /* of properties of the past; NULL: there are none */
    uint32_t follows;                /* FOLLOW_..., see marks.h */
    /* Cases that may be seen in some run. `is_case`: are the nodes of the world now in case i? */
    uint32_t cases;
    bool (*is_case)(void *context, const world *w, uint32_t i);
    void *context;
    bool sees_nodes; /* it matters what nodes are, or do, between their messages to themselves */
    const volatile sig_atomic_t *interrupted; /* may be NULL */
    /* Called again and again during the search; may be NULL. */
    void (*on_progress)(void *context, uint64_t states, uint64_t depth);
    void *progress_context;
} search_options;

/* Can messages of a node to itself wait? */
static inline bool search_has_instants(const search_options *o)
{
    return o->processes == NULL && !o->own_first;
}

typedef enum search_end {
    SEARCH_COMPLETE,     /* there is no other state */
    SEARCH_OVERLAP,      /* violated: two clients hold a resource at the same time */
    SEARCH_GRANTS_TWICE, /* violated: a client is granted a resource that it already holds */
    SEARCH_WAITS,        /* violated: nothing can happen any more, but a client waits */
    SEARCH_STARVES,      /* violated: some steps can repeat for ever while a client waits */
    SEARCH_SHARES,       /* violated: a node may write a page that another may read */
    SEARCH_TWO_TOKENS,   /* violated: of the same resource */
    SEARCH_OVERTAKES,    /* violated: a request is granted before one that happened before it */
    SEARCH_TWO_LEADERS,  /* violated: in the same term */
    SEARCH_DISAGREES,    /* violated: nothing can happen any more, but live nodes do not agree */
    SEARCH_NEVER_AGREES, /* violated: some steps can repeat for ever while a live node disagrees */
    SEARCH_JUDGED,       /* violated: `property` of the result */
    SEARCH_RACES,        /* violated: two processes are about to access the same word */
    SEARCH_STOPS,        /* violated: nothing can happen any more, but a process has not ended */
    SEARCH_ENDLESS,      /* violated: some steps can repeat for ever while a process does not end */
    SEARCH_RAISES,       /* violated: an assertion or another error in a process */
    SEARCH_FAILED,       /* violated: a module has failed; see world_failure() */
    SEARCH_PROBLEM,      /* not explored, see `problem` */
    SEARCH_AGAIN,        /* not explored, see judge_lacks_operations() */
    SEARCH_LIMIT,        /* `states` is reached */
    SEARCH_MEMORY,       /* so is `memory` */
    SEARCH_TIMEOUT,      /* it is later than `end_at` */
    SEARCH_FLOOD,        /* not explored: one step or one link has more than 1,000 messages */
    SEARCH_COUNTS,       /* not explored: a process does not come back to where it was */
    SEARCH_INTERRUPTED,
} search_end;

/* SEARCH_INTERRUPTED or SEARCH_TIMEOUT; SEARCH_COMPLETE if the work may go on. */
search_end search_outside_end(const search_options *o);

/* A message of a run. */
typedef struct search_message {
    uint32_t from, to, component, type;
    uint32_t nth;  /* 1, 2, ...: of this type from this node to that one, in the order of sending */
    uint32_t sent; /* index of the step that sent it */
    uint32_t arrived;    /* index of the step in which it arrived or was lost; 0: it did not */
    uint32_t overtaken;  /* the first step that overtakes it after a pause, see story.c; 0: none */
    uint32_t body, size; /* its bytes in `bodies` */
    bool is_lost;
    bool is_copy; /* of an earlier one that was duplicated, which has the same `nth` */
} search_message;

/* A timer of a run, from the step that arms it until it expires or is stopped. */
typedef struct search_timer {
    uint32_t armed, ended; /* indexes of steps; UINT32_MAX: it has not ended */
    bool expires;
    bool is_due;      /* at the last step, but it has not expired yet */
    int64_t duration; /* see node_steps_duration() */
} search_timer;

/* Where within a step its node crashes. */
typedef struct search_crash {
    uint32_t own;        /* so many messages to itself have arrived */
    bool is_between;     /* it crashes before the next one; otherwise within a handler, */
    uint32_t sends;      /* after so many messages, */
    bool is_immediate;   /* directly after the last of them */
    bool is_before_sync; /* or else before its first sync */
    record_kind after;   /* the last complete event of the node has a record of this kind, */
    uint32_t nth;        /* which is its first, second, ... one */
} search_crash;

/* One step of a run. The first ones start the nodes. That time passes is no step. */
typedef struct search_step {
    uint32_t node;
    uint32_t input; /* a node_input, or the index of the message in `messages` */
    int64_t at;     /* ticks since the start */
    uint32_t armed; /* if a timer expires: the index of the step in which it was armed, or in which
                     * its node resumed because it should have expired before */
    uint32_t stops; /* if it stops a timer that is due: 1 + the index of the step that armed it */
    /* If it comes between a step of its node and a timer of 0 which that step arms, it needs the
     * same time: then the index of that step; otherwise its own. */
    uint32_t tied_to;
    bool is_message;
    bool passes_timer;   /* a timer of its node is due, but does not expire in this step */
    bool passes_client;  /* after a pause, it overtakes an action of the client, see story.c */
    bool is_duplicated;  /* the message has not arrived, but now there is another copy of it */
    bool loses_unsynced; /* the node crashes, and loses such writes */
    bool is_random;      /* what happens depends on random numbers */
    bool is_sampled;     /* it can draw numbers of which not all values were tried */
    bool is_ignored;     /* the message or the request finds its node down */
    bool crashes;        /* the node crashes within the step */
    search_crash crash;
    uint32_t own_until_failure; /* if it fails: see node_steps_own_until_failure() */
    bool has_own;               /* messages of the node to itself wait afterwards */
    bool sends_own;             /* it sends such messages, whether they wait or not */
    bool is_first;    /* those of any node wait, so the next step happens at the same instant */
    bool is_of_start; /* it happens at the instant at which the nodes start */
    bool is_granted;  /* the client of the node receives a resource */
    uint32_t stray;   /* a bit for each resource that it is granted without a request */
    uint32_t briefly_held; /* the same for those that it holds only within the step */
    bool is_granted_twice; /* it is granted a resource that it already has */
    bool is_answered;      /* it receives the answer to a request */
    uint32_t tag;          /* of the action, see client_action_takes_tag() */
    uint32_t action;       /* index in its program: what it does, or which answer it receives */
    /* Of a process; see process_steps.h. */
    bool is_call;     /* it makes a call, or ends */
    uint32_t process; /* its index, ... */
    uint32_t was;     /* ... what it was before, as a number ... */
    uint32_t answer;  /* ... and the answer to its call; 0: it waits, or there is none */
    int64_t slept;    /* ns for which it sleeps before the call */
    uint32_t woken;   /* bit i: process i has waited, and receives its answer now */
} search_step;

typedef struct search_result {
    search_end end;
    const struct property *property; /* SEARCH_JUDGED */
    step_problem problem;
    step_problem failure_doubt; /* see node_steps_failure_doubt() */
    int64_t need;               /* see node_steps_problem() */
    char text[160];
    bool may_repeat; /* some runs may never end: SEARCH_COMPLETE does not say who waits in them */
    bool is_bounded; /* states beyond a bound were left out */
    bool has_no_end; /* no run ends within this bound */
    bool is_idle;    /* within this bound, only time passes and faults happen */
    bool has_crowded_link;  /* one of the deepest states has several messages on one link */
    bool own_messages_wait; /* of a node to itself, in all of the deepest states of a deep search */
    bool mostly_waits; /* nearly all steps of the long run to the last state only let time pass */
    uint32_t readers_in_c; /* see node_steps_readers_in_c() */
    bool is_sampled;       /* only a few values of some random numbers were tried */
    bool is_partial;       /* so were values of random numbers: see node_steps_are_partial() */
    bool has_extra_grants; /* see node_steps_have_extra_grants() */
    bool stops_clients;    /* the run that violates the property ends although they have requests */
    bool postpones_timer;  /* its steps that repeat do: see starvation_postpones_timer() */
    bool needs_draws;      /* they do: see starvation_needs_draws() */
    large_draw large_draw; /* see node_steps_large_draw() */
    int64_t drawn_timer;   /* see node_steps_drawn_timer() */
    uint64_t states, transitions; /* since all nodes have started */
    uint64_t starts;              /* those of the states in which they have just started */
    uint64_t depth;               /* states in the shortest run to the last state, with both ends */
    uint64_t seen; /* every run with at most so many steps was seen, if it ended at a limit */
    GArray *cases; /* uint32_t: 1 + the fewest steps to each case; 0: it was not seen */
    struct search_result *case_runs; /* for each case that was seen: the run to it, as below */
    /* The run that violates the property; NULL: none does. */
    GArray *steps;    /* search_step */
    uint32_t repeats; /* SEARCH_STARVES: the steps from this index on can repeat for ever */
    uint32_t starved; /* and this node's client waits, or this process does not end */
    uint32_t raised;  /* SEARCH_RAISES: the process that fails, as a number */
    GArray *messages; /* search_message, in the order of sending */
    GByteArray *bodies;
    GArray *timers;          /* search_timer */
    struct answers *answers; /* that a repetition of this run must have; NULL: any */
    char *reason;       /* why a property of the scenario is false in this run, or the text of its
                         * failure; NULL: not known */
    uint32_t omissions; /* OMITS_... */
    uint32_t used;      /* see node_steps_used() */
    const char *uncertain_answer; /* see node_steps_uncertain_answer() */
    record without_link;          /* see node_steps_without_link() */
} search_result;

/* `component`: the lock. The world must be new, and still belongs to the caller. `result` is to be
 * cleared with search_clear(). */
void search_run(world *w, uint32_t component, const search_options *o, search_result *result);
void search_clear(search_result *result);
/* The message of the run of which this one is a copy. */
const search_message *search_original(const search_result *r, const search_message *copy);

#endif
