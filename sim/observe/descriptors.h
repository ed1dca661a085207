/*
 * What each process has open and locked, and the system call in which it waits. Computed from the
 * calls of all processes and their answers.
 */
#ifndef DASIM_OBSERVE_DESCRIPTORS_H
#define DASIM_OBSERVE_DESCRIPTORS_H

#include "base/map.h"
#include "kernel/world.h"
#include "observe/moment.h"

#include <dasim_channel.h>
#include <glib.h>

enum {
    READS = 1, /* sides of a pipe; two connected sockets have one each */
    WRITES = 2,
    KIND_PIPE = DASIM_ATTACH_MUTEX + 1, /* kinds of objects, after those of DASIM_ATTACH */
    KIND_NAMED_PIPE,
    KIND_STREAM /* a socket for a stream that is not one of a pair */
};

/* Sides of KIND_STREAM. Its object is the address of the listener, so all connections to one
 * listener have the same. */
enum { SIDE_BOUND = 1, SIDE_CONNECTED, SIDE_ACCEPTED };

/* The processes that can use the object of a descriptor, now or later. */
typedef enum object_users {
    USERS_HEIRS,   /* its creator, and the children that inherit it */
    USERS_OF_NODE, /* any process of the node can open it by its name */
    USERS_ANY
} object_users;

/* `op`, `flags`: of the call that has created the descriptor. */
object_users object_users_of(uint32_t op, uint32_t flags);

/* Does this call, if it succeeds, return a socket for a stream? */
static inline bool creates_stream(uint32_t op, const dasim_call *call)
{
    return op == DASIM_ACCEPT ||
           (op == DASIM_SOCKET && (call->value >> 8 & 255) == DASIM_SOCKET_STREAM);
}

/* Can a request reach a server by this call? `text`: that of the call. A wait for a semaphore or a
 * condition is such a call, too, but the call alone does not show that. */
static inline bool call_listens(uint32_t op, const dasim_call *call, const void *text)
{
    return op == DASIM_INPUT || op == DASIM_ACCEPT ||
           (op == DASIM_OPTION && call->flags == DASIM_OPTION_AVAILABLE) ||
           (op == DASIM_SELECT && !dasim_needs_room(op, text, text ? call->size : 0));
}

/* Does this call take what any client can send? A read from one peer or child does not. */
static inline bool call_takes_request(uint32_t op, const dasim_call *call, bool is_named_pipe)
{
    return op == DASIM_ACCEPT ||
           (op == DASIM_INPUT &&
            (call->descriptor < 0 || (call->flags & DASIM_CALL_ADDRESS) || is_named_pipe));
}

/* A descriptor of a process. Descriptors that were duplicated or inherited share `opened`, and the
 * lock of a file belongs to that. */
typedef struct open_end {
    int32_t descriptor;
    uint32_t kind, side;
    object_users users;
    bool is_socket; /* of KIND_PIPE: one of a pair of sockets */
    bool is_robust; /* of a mutex: the end of its owner unlocks it */
    uint64_t object, opened;
} open_end;

/* What one process has done with a semaphore or a monitor. To signal or to leave is to post. */
typedef struct object_use {
    uint64_t posts, takes; /* takes: of a semaphore; of a named pipe, how often it has opened it */
    uint64_t last_release; /* the record of a post, an unlock, or the end of a spin lock; 0: none */
} object_use;

typedef struct call_target {
    int32_t descriptor;
    uint32_t word; /* 0 unless the call is an access */
} call_target;

/* A process as one component sees it. */
typedef struct caller {
    uint32_t node, component, index;
    guint position;     /* in `callers` */
    GArray *ends;       /* open_end */
    map uses;           /* object -> object_use */
    uint32_t op;        /* the call in progress; 0: none */
    uint32_t failed_op; /* the last call that was answered, if it failed or found a spin lock held;
                    * otherwise 0 */
    GArray *failed;     /* call_target: those with which this call fails in turn ... */
    uint64_t failures;  /* ... and the number of failures in this order */
    moment_of_run first_failure; /* of these */
    /* Without futile calls, see kernel/futile_calls.h: */
    uint64_t looks;          /* its last calls that were accesses and changed no word, ... */
    uint64_t first_look;     /* ... and the record of the first answer to them */
    uint64_t last_answer;    /* the record of its last answer, ... */
    int32_t last_descriptor; /* ... and the descriptor of that call */

    bool has_ended;        /* and has made no call since then */
    bool has_stepped;      /* the timer with its index has expired since the call */
    bool is_woken;         /* its wait for a condition has ended, but it needs the mutex again */
    int64_t listened_at;   /* its last call by which a request can arrive; 0: there was none */
    int64_t looked_at;     /* the last of these calls that was no wait for a post or a signal */
    uint64_t awaited;      /* the semaphore or monitor of the last one that was such a wait ... */
    int64_t awaited_at;    /* ... and its time */
    uint64_t last_request; /* the record of its last call_takes_request(); 0: there was none */
    uint64_t ends_read;    /* reads that have found the end of a stream again ... */
    int64_t end_read_at;   /* ... and the last of them */
    dasim_call call;
    char *text;
    moment_of_run since;
} caller;

typedef struct held_lock {
    uint64_t object, opened;
    uint32_t node;
    const caller *owner; /* of a mutex; NULL: it has ended ... */
    moment_of_run ended; /* ... at this time ... */
    uint32_t index;      /* ... and had this index on its node */
    int64_t taken_at;    /* it has not been free since then */
    uint32_t depth;      /* a process can lock some mutexes several times */
    bool is_shared;      /* the lock of a file, for readers */
    bool is_robust;      /* see open_end */
} held_lock;

/* A mutex has at most one lock, and so has each opening of a file. `opened`: 0 for a mutex. */
static inline uint64_t lock_key(uint64_t object, uint64_t opened)
{
    return opened > 0 ? opened << 1 | 1 : object << 1;
}

/* A semaphore or a word, see improvised_lock.h. */
typedef struct improvised_lock {
    uint32_t node, state;
    held_lock held;      /* only its owner, and the end of the owner */
    uint64_t changed_by; /* the record of the call that has led to `state` */
} improvised_lock;

typedef struct descriptors {
    map index;          /* component, node and process -> position in `callers` + 1 */
    GPtrArray *callers; /* never removed, because the indexes of processes are used again */
    /* const caller *: the last record can have changed their calls or locks; some occur twice. */
    GArray *touched;
    GArray *locks;        /* held_lock */
    map lock_index;       /* lock_key() -> position in `locks` */
    map end_counts;       /* `opened` -> number of descriptors, in all processes */
    GArray *improvised;   /* improvised_lock */
    map improvised_index; /* object and word -> position in `improvised` + 1 */
    GHashTable *named;    /* "1 0 3 y" -> number of the object, see name_of() */
    GPtrArray *keys;      /* of `named`, by the number - 1 */
    uint64_t unnamed, opened;
    map monitors; /* the objects that were opened as monitors */
    map visited; /* those that a process has posted more than taken, and closed, as a client does */
    map called_from_outside; /* the addresses to which a process of another node has connected */
    /* Sockets that may or may not be connected: `opened` -> whether their address is known. */
    map open_connects;
    map openings; /* named pipe -> how often processes have opened it */
    /* Object, or node with NODE_BIT -> moment_of_run: an end was closed, or a process ended. */
    map left;
} descriptors;

#define NODE_BIT (UINT64_C(1) << 62)

/* A node that has another object of the same kind and name as one of this node; NOBODY: none. */
uint32_t descriptors_namesake(const descriptors *d, uint32_t node, const char *name);

descriptors *descriptors_new(void);
void descriptors_free(descriptors *d); /* NULL is not allowed */
void descriptors_record(descriptors *d, const world *w, const record *r);

/* NULL: the process has never called the component. */
const caller *find_caller(const descriptors *d, uint32_t node, uint32_t component, uint32_t index);
/* "mutex m"; NULL: the object has no name. The caller frees it. */
char *descriptors_name(const descriptors *d, uint64_t object);
/* The named pipe that the call in progress opens; 0: no process has opened it yet. */
uint64_t descriptors_pipe(const descriptors *d, const caller *c);
/* NULL: it is not held. The address is valid until the next record. */
const held_lock *find_lock(const descriptors *d, uint64_t object, uint64_t opened);
/* The same for the mutex or the open file of this descriptor. */
const held_lock *lock_at(const descriptors *d, const open_end *end);
/* Has the process a descriptor with this `opened`? Then it holds the lock of that, too. */
bool has_opened(const caller *c, uint64_t opened);
/* NULL unless the semaphore (word 0) or the word is used as a lock, and is taken. */
const held_lock *taken_as_lock(const descriptors *d, uint64_t object, uint32_t word);
/* Has the semaphore had one post while it was free, which no taker has returned yet? */
bool is_only_posted(const descriptors *d, uint64_t object, uint32_t word);
object_use use_of(const caller *c, uint64_t object);
/* NULL: the descriptor is not open. */
const open_end *end_at(const caller *c, int32_t descriptor);

#endif
