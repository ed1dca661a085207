/* The processes at the end of a run, or before a crash or a kill, and which of them can end the
 * wait of another. Private to sim/check, for every_process_ends.c. */
#ifndef DASIM_CHECK_PROCESS_GRAPH_H
#define DASIM_CHECK_PROCESS_GRAPH_H

#include "check/blockers.h"
#include "check/setbacks.h"
#include "check/wait_graph.h"

/* What the holder of a lock has done in the second half of the run. */
typedef enum holder_activity {
    HOLDER_IS_FINE,       /* nothing suggests that it keeps the lock by mistake */
    HOLDER_WAITS_IN_VAIN, /* with timeouts, for a semaphore or a condition without a helper */
    HOLDER_GOES_ON
} holder_activity;

/* As the records at the end of the run describe it. */
typedef struct process {
    process_body body;
    uint32_t node;
    process_step step;   /* never PROCESS_BEFORE_CALL: ... */
    bool is_before_call; /* ... such a process continues */
    char *name, *call;
    blocked_call blocked; /* AWAITS_ANSWER */
    uint64_t failures;    /* of a server: its last attempts to take a lock of its node */
    char *polled; /* of a server that only reads words: see blockers_of_polling(); or NULL */
    blocked_call polling;        /* also with AWAITS_ROOM: see blockers_of_room() */
    endless_wait request;        /* that a fault can have left without an answer; record 0: none */
    moment_of_run hopeless;      /* since then */
    holder_activity activity;    /* as a holder; ... */
    uint64_t activity_pass;      /* ... computed after this pass */
    bool continues;              /* it can; in the last reduction */
    bool needs_request;          /* it cannot continue without one; valid with `only_posters` */
    bool could_share;            /* it wants to read a resource, and its holder only reads, too */
    bool tries_free_resource;    /* a server; nobody has held it in the second half of the run */
    bool is_in_cycle;            /* see find_cycles_of_locks() */
    bool was_stuck_before_pause; /* so the pause of its node is not the reason */
    bool is_stuck, is_listed;
} process;

/* The state of the processes of a blocker_set. */
typedef struct set_summary {
    uint64_t pass;
    bool some_continue, some_intervene, some_ended;
    bool some_wait;         /* among the owners of a file: see has_stuck_lock() */
    bool some_would_post;   /* and continue; only with `only_posters` */
    moment_of_run hopeless; /* the latest */
    uint64_t opener_pass;   /* in which the next field was computed */
    bool has_stuck_opener;
} set_summary;

/* A kill, or a warning of a channel such as a full mailbox. Only a note shows these faults. */
typedef struct noted_fault {
    moment_of_run when; /* record 0: there is none */
    uint32_t node;
    char *text; /* the name of the process, or the warning */
} noted_fault;

/* A wait for a resource that has ended with the crash of the node that waited. */
typedef struct ended_wait {
    moment_of_run crash; /* record 0: there is no such wait */
    uint32_t process, resource, holder;
} ended_wait;

typedef struct process_graph {
    const world *world; /* while the processes are judged: see world_allows_check() */
    descriptors *descriptors;
    blocker_sets *sets;      /* of `processes` */
    GArray *summaries;       /* by the ID of a set: the state of its processes */
    uint64_t pass;           /* over all processes; a summary is valid for one pass */
    GArray *processes;       /* process, in the order of their numbers; without those that ended */
    GArray *ended;           /* process */
    GArray *order;           /* process *: each after those it waits for, except in a cycle */
    wait_graph *locks;       /* since when a resource has been free */
    setbacks *setbacks;      /* for waits that no known process can end */
    map ended_by_number;     /* -> position + 1 */
    map by_number, by_index; /* of the process; of its node and its index there -> position + 1 */
    map children;            /* number of the parent, and 0, 1, ... -> position + 1 */
    map child_counts;        /* by the number of the parent */
    GHashTable *names;       /* of processes -> 1, 2, ... */
    map name_counts; /* this number, and a node or NOBODY for all -> processes, also ended */
    uint32_t nodes;
    uint32_t *continuing; /* by node: processes that can continue; then the sum */
    uint32_t opening;     /* not 0: one of them can do more than repeat the same steps, so it can
                           * open any semaphore or monitor, and change any variable, later */
    bool only_users;      /* nevertheless, only those that have opened it already can signal it */
    bool only_posters;    /* ... and of these, only those whose earlier calls suggest it */
    map sides;            /* with `only_posters`: each side of streams that a process has open
                            * -> one of these processes continues */
    bool kills_come;   /* assume that each p:kill() that can follow hits all its possible victims */
    bool keeps_trying; /* assume that a server which tries a lock again never gives up */
    bool keeps_waiting;    /* assume that no later event ends a wait of a server for an algorithm
                            * that has lasted for the second half of the run */
    bool lacks_room;       /* assume that no pending message or timer makes room for a server */
    moment_of_run *paused; /* by node: since when it is paused; record 0: it is not */
    bool is_incomplete;    /* after an interrupt, the blockers of a process were left out */
    bool is_at_rest;       /* no events are left, so each wait would last in a longer run, too */
    bool is_final;         /* a node that is paused now is never resumed */
    bool ignores_pauses;   /* assume that it is, and that any message or answer can still come */
    /* Its processes are being reported, so `descriptors` has not seen it yet. Number 0: none. */
    record crash;
    ended_cycle last_cycle;      /* of locks, at a crash or a pause of one of its nodes */
    noted_fault kill;            /* the last one */
    ended_wait last_ended_wait;  /* of those that had a holder */
    moment_of_run *last_crashes; /* by node; record 0: none */
    noted_fault *warnings;       /* by node: the first one */
    int64_t reported_at;         /* the time at which `processes` are described */
    bool loops_can_end; /* assume that a process of another node changes a variable of each loop */
    bool earlier_is_for_message; /* the wait of the next field is for a message or a stream */
    finding earlier; /* the most serious wait before a crash or a kill; without a reason: none */
} process_graph;

process_graph *process_graph_new(const world *w);
void process_graph_free(process_graph *g);
void process_graph_record(process_graph *g, const world *w, const record *r);
/* Forgets the processes that were reported before a crash or a kill. */
void process_graph_end_report(process_graph *g, const world *w);

/* The record shows the process before a crash or a kill, not at the end of the run. */
static inline bool is_before_death(const process_body *body)
{
    return (body->future & (FUTURE_CRASH | FUTURE_KILL)) != 0;
}

/* The process cannot continue because its node is paused for ever. */
bool is_frozen(const process_graph *g, const process *p);

/* Its endless loop takes a lock and returns it. It can poll in this way, or do useful work. */
bool takes_turns(const process_graph *g, const process *p);

/* It is a server whose last calls have all failed to take the same locks, were futile, have found
 * no room, or have only read words. */
bool tries_again(const process *p);
/* The same for the resource `object`, which `holder` has, or which the lock does not grant. */
bool tries_resource_again(const process *p);

process *process_at(const process_graph *g, guint i);
/* These three return NULL if the process has ended. `index`: among the processes of its node. */
process *process_with_number(const process_graph *g, uint32_t number);
process *process_with_index(const process_graph *g, uint32_t node, uint32_t index);
process *member_at(const process_graph *g, const blocker_set *set, guint i);

/* Only these processes can end its system call. NULL: any can, or it waits for something else. */
const blocker_set *known_blockers(const process *p);
/* Process number `i` of those that are known to be able to end the wait; false: there are no more.
 * *out is NULL if it has ended. */
bool nth_blocker(const process_graph *g, const process *p, guint i, process **out);

/* How many processes of the node have the name of `p`, also ended ones. NOBODY: of all nodes. */
uint64_t count_namesakes(const process_graph *g, const process *p, uint32_t node);

/* The next process of a chain or cycle of waits; NULL: it is not known. */
process *next_in_chain(const process_graph *g, const process *p);

/* The stuck process that is not listed yet and was without hope first; NULL: there is none. */
process *next_stuck(const process_graph *g);

/* Its node is paused, or was until the end of the run. */
bool is_on_paused_node(const process_graph *g, const process *p);

/* The process that has ended with what `p` waits for; NULL: there is none, or it is not known. */
const process *ended_holder(const process_graph *g, const process *p);
const process *ended_with_number(const process_graph *g, uint32_t number); /* NULL: it has not */

/* The first holder of this lock; NULL: it has ended, or the process waits for something else. */
process *holder_for(const process_graph *g, const process *p);

#endif
