/*
 * Which processes can end a system call that waits? Computed from the calls of all processes and
 * their answers. Private to sim/check, for every_process_ends.c.
 *
 * A call can wait for certain processes: the owner of a mutex, or those that have the other end of
 * a pipe open. Any process of the node can open a semaphore, a monitor or a named pipe later, and
 * any process can send a message. So the result can name too many processes, but never too few.
 */
#ifndef DASIM_CHECK_BLOCKERS_H
#define DASIM_CHECK_BLOCKERS_H

#include "check/property.h"
#include "observe/descriptors.h"

typedef enum blocker_scope {
    BLOCKED_BY_OWNERS, /* all locks that the listed processes hold must be released */
    BLOCKED_BY_ENDS,   /* one of the listed processes must use or close the other end */
    BLOCKED_BY_NODE,   /* any process of the node */
    BLOCKED_BY_ANY     /* any process */
} blocker_scope;

/* After a fork, several processes have the same lock of a file, and each can release it. */
typedef struct lock_share {
    uint64_t lock;  /* `opened` of the descriptor */
    uint32_t index; /* of the process on the node */
} lock_share;

/* Processes of one node that can end a wait. All calls that wait for the same thing share one set,
 * so the work does not grow with the number of pairs of processes. */
typedef struct blocker_set {
    uint32_t node;
    guint id;         /* from 0, see blocker_sets_count() */
    GArray *indexes;  /* uint32_t: of the processes on the node, each only once */
    GArray *shares;   /* owners of a file: lock_share, sorted by lock; otherwise NULL */
    int64_t taken_at; /* owners of a lock: all have held it since then */
    bool has_used;    /* users of a semaphore: one of them has taken or posted it, ... */
    bool has_posted;  /* ... or has posted it */
    bool had_client;  /* openers of a named pipe: a process that has ended was one, too */
} blocker_set;

/* The sets for one moment of the run. Each is computed when it is first needed. */
typedef struct blocker_sets blocker_sets;

blocker_sets *blocker_sets_new(const descriptors *d);
void blocker_sets_free(blocker_sets *sets);
/* Frees all sets. Call it before the descriptors change. */
void blocker_sets_clear(blocker_sets *sets);
guint blocker_sets_count(const blocker_sets *sets);
/* The effort since the last call, for world_allows_check(). It is large if many sets overlap. */
uint64_t blocker_sets_take_effort(blocker_sets *sets);

/* NULL is an empty set. */
static inline guint blocker_count(const blocker_set *set)
{
    return set ? set->indexes->len : 0;
}

/* A system call that waits. */
typedef struct blocked_call {
    bool only_takes_time; /* it waits for no process, for example a store into a segment */
    bool is_undecided;    /* it takes time, and the module has not looked at its object yet */
    blocker_scope scope;
    const blocker_set *processes; /* NODE: those that have opened the object; NULL: unknown */
    const blocker_set *sharers;   /* ENDS: they have the same socket, and can shut it down */
    bool has_possible_peers;      /* ENDS: some can have other connections to the same listener */
    bool is_abandoned;            /* OWNERS: an owner has ended without unlocking ... */
    uint32_t owner;               /* ... which had this index on the node; also an ended taker */
    int64_t ended_at;
    bool is_taken;       /* NODE: a semaphore that is used as a lock ... */
    uint32_t taker;      /* ... and the index of the process that has it; NOBODY: it has ended */
    bool has_object;     /* for the object that the call names */
    char *condition;     /* of this monitor; NULL: none */
    char *pipe;          /* the named pipe that it opens; NULL if an ended process has done so */
    bool is_of_server;   /* it waits for a client or a message, from any process */
    bool is_internal;    /* the listed processes use the object only among themselves */
    uint64_t semaphore;  /* for which it waits, if a listed process has taken or posted it; or 0 */
    bool reads_socket;   /* it waits for data from one peer, perhaps for an answer */
    bool reads_datagram; /* it waits in p:receive_from(), or at a socket for datagrams */
    GArray *streams;     /* open_end: it waits only for these connections; NULL: for more */
    bool needs_room;     /* see dasim_needs_room() */
    uint64_t released;   /* a record: the process has last released this lock; 0: never */
    int64_t taken_at;    /* all owners of this lock have held it since then */
    uint64_t failures;   /* blockers_of_try(): attempts in a row */
    int64_t tried_at;    /* blockers_of_try(): the last of them */
    bool is_only_posted; /* blockers_of_try(): see is_only_posted() */
    bool can_be_request; /* blockers_of_try(): it polls a semaphore, or only reads a word */
    moment_of_run since; /* it began to wait, or the last process that could have helped left */
} blocked_call;

/* The call of the process with this index, to this component. */
blocked_call blockers_of(blocker_sets *sets, uint32_t node, uint32_t component, uint32_t index);
/* If that call waits only for connections within its node, narrows its blockers to the processes
 * that can have their other ends. */
void blockers_of_local_streams(blocker_sets *sets, uint32_t node, uint32_t component,
                               uint32_t index, blocked_call *call);
/* The last calls of the process have failed to take one lock, or several in turn. Returns the call
 * for lock number `nth`, "p:try_lock(mutex m)", for g_free(), and the owners of this lock. NULL:
 * there are no more. */
char *blockers_of_try(blocker_sets *sets, uint32_t node, uint32_t index, guint nth,
                      blocked_call *out);
/* Many of the last calls of the process have only read words. Returns the object of the last one,
 * "segment flags", for g_free(), and the processes that have it open. NULL: it has done more. */
char *blockers_of_polling(blocker_sets *sets, uint32_t node, uint32_t index, blocked_call *out);
/* The last calls of the process have found no room. Returns those that can make room. */
blocked_call blockers_of_room(blocker_sets *sets, uint32_t node, uint32_t index);
void blocked_call_clear(blocked_call *call);

#endif
