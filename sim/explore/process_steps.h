/*
 * What processes do if that depends on the answers that they get, as numbers.
 *
 * A process does the same whenever it receives the same answers. So its position stands for
 * everything that it will do: the next call, and for each answer the position after it. Both are
 * found once, by running its function again from the start with the answers that have led there.
 *
 * Two positions are the same if all variables and the next instruction are (see
 * scenario_process_position()). So a process that reads a flag in a loop has few positions.
 *
 * In a state, a process is a number: twice its position, plus 1 while it waits for the answer to
 * its call. 0: it is over.
 *
 * A write can wait when a part of its bytes is already written, so to be overtaken is not the same
 * as to make the call later. Therefore a writer is only woken (DASIM_WAKE). It is then at a copy of
 * its position, and its next step attempts the call again.
 */
#ifndef DASIM_EXPLORE_PROCESS_STEPS_H
#define DASIM_EXPLORE_PROCESS_STEPS_H

#include <dasim_channel.h>
#include <glib.h>

enum { SEARCH_PROCESSES_MAX = 15 };

struct scenario;
typedef struct process_steps process_steps;

typedef enum process_next { PROCESS_CALLS, PROCESS_ENDS, PROCESS_FAILS } process_next;

/* The kind of a call, and of its answer. A call that does not go to a channel has its resource or
 * object in `flags`, and its value in `value`. */
typedef enum process_call_kind {
    PROCESS_MAKES_CALL, /* a system call, or the end of the process */
    PROCESS_LOCKS,
    PROCESS_UNLOCKS,
    PROCESS_READS,
    PROCESS_WRITES,
    PROCESS_KILLS /* `flags`: the victim, or UINT32_MAX if it is not alive. The answer to the victim
                   * has this kind, too, with the value PROCESS_IS_KILLED */
} process_call_kind;

enum { PROCESS_IS_KILLED = -1 };

/* The processes that can end the wait of a read or a select, the widest set first. */
typedef enum process_source {
    SOURCE_ANY,   /* also a further client; or it is another call */
    SOURCE_PEER,  /* the other end of a connection */
    SOURCE_ITSELF /* only the process itself has the other end */
} process_source;

/* What a search must know about a position. */
typedef struct process_view {
    process_next next;
    uint32_t call;     /* its number, for process_steps_call() */
    uint32_t word;     /* of a memory that it accesses next; 0: none */
    bool is_atomic;    /* this access */
    bool is_private;   /* no other process notices the call, */
    bool opens;        /* if it does not matter which process opens an object first */
    bool awaits;       /* a condition of a monitor: it always waits */
    bool listens;      /* a request can reach it by the call */
    bool reads_socket; /* the call reads from one peer */
    bool serves;       /* it is meant to wait or go on for ever */
    bool is_mistake;   /* it fails, and not in an assert(): the scenario is invalid */
    process_source source;
    uint32_t line;    /* of the scenario */
    uint32_t objects; /* that it has open: a number, for process_steps_describe() */
    uint32_t held;    /* a bit for each resource of a lock service that it holds */
    uint32_t readers; /* if it needs room next: a bit for each process that could make room */
    uint32_t pipe;    /* the named pipe that it opens next: a number; 0: none */
} process_view;

/* A call, followed by its text. */
typedef struct process_call {
    uint32_t node, op;
    uint32_t components; /* a bit for each component that receives it */
    uint32_t kind;       /* process_call_kind */
    uint32_t improvised; /* the semaphore or atomic word that it uses: a number; 0: none */
    uint32_t converts;   /* 1: it locks a file whose lock it holds, and releases that one first */
    dasim_call call;
} process_call;

/* Returns NULL and the reason if the processes cannot be searched. */
process_steps *process_steps_new(struct scenario *s, const char **reason);
void process_steps_free(process_steps *p); /* NULL is allowed */

uint32_t process_steps_count(const process_steps *p);
uint32_t process_steps_node(const process_steps *p, uint32_t process);
uint32_t process_steps_index(const process_steps *p, uint32_t process); /* on its node */
/* The process with this index on the node; UINT32_MAX: there is none. */
uint32_t process_steps_find(const process_steps *p, uint32_t node, uint32_t index);

/* The process as a number, before it has done anything. */
uint32_t process_steps_start(process_steps *p, uint32_t process);
static inline bool process_waits(uint32_t number)
{
    return number & 1;
}
/* For a number that is not 0. */
const process_view *process_steps_view(const process_steps *p, uint32_t number);
const process_call *process_steps_call(const process_steps *p, uint32_t call, uint32_t *size);

/* The number of the call that the process makes next. `all`: each process as a number; it matters
 * whether the victim of a kill is alive. */
uint32_t process_steps_next_call(process_steps *p, const uint32_t *all, uint32_t process);
/* What the process becomes when it makes that call, before any answer. */
uint32_t process_steps_after_call(const process_steps *p, uint32_t number);

/* The number of an answer of a component. */
uint32_t process_steps_answer(process_steps *p, uint32_t op, const dasim_call *answer, size_t size);
/* The same for a call that is none of a channel. */
uint32_t process_steps_value(process_steps *p, process_call_kind kind, uint64_t value);
/* The same for an access to a memory. */
uint32_t process_steps_access(process_steps *p, process_call_kind kind, const dasim_access *access);
/* The `value` of the answer with this number. */
int64_t process_steps_result(const process_steps *p, uint32_t answer);
/* Does this answer end the process that receives it? */
bool process_steps_is_kill(const process_steps *p, uint32_t answer);
/* What the process becomes when it receives this answer. Any but a kill has no effect if the
 * process does not wait for it. */
uint32_t process_steps_hear(process_steps *p, uint32_t number, uint32_t answer);
/* How long it then sleeps before its next call, in ns. With `number` 0: before its first call. */
int64_t process_steps_slept(process_steps *p, uint32_t process, uint32_t number, uint32_t answer);

/* Does the process wait for a semaphore, or for a condition of a monitor? */
bool process_steps_waits_for_signal(const process_steps *p, uint32_t number);
/* Did the search know of a server when it began? Only then do nodes have a node_doubts. */
bool process_steps_have_servers(const process_steps *p);

/* Does the process wait for a mutex, the lock of a file, or a resource? */
bool process_steps_waits_for_lock(const process_steps *p, uint32_t number);
/* Is its next call an attempt to take a mutex or the lock of a file that it does not hold? */
bool process_steps_tries_lock(const process_steps *p, uint32_t number);
/* Does it wait for the answer to such a call? */
bool process_steps_waits_in(const process_steps *p, uint32_t number, process_call_kind kind);
/* Does it wait for room? See dasim_needs_room(). */
bool process_steps_waits_for_room(const process_steps *p, uint32_t number);
/* Does process `other` hold the lock that it wants, or the monitor in which the process waits? It
 * can be the same process. */
bool process_steps_is_blocked_by(const process_steps *p, uint32_t number, uint32_t other);
/* Does `holder` wait for a request, and did this process take its last one from that channel
 * without the lock that it now wants? Workers that take turns do so with the lock. */
bool process_steps_has_request(const process_steps *p, uint32_t number, uint32_t holder);
/* A bit for each process that uses an object, in any run that the search has seen so far. */
typedef struct object_roles {
    uint32_t posters;    /* they post, signal or leave it, or open the named pipe */
    uint32_t takers;     /* it is a semaphore, and they wait for it */
    uint32_t have_taken; /* ... with success */
} object_roles;
/* For the object of its next call. */
object_roles process_steps_roles(const process_steps *p, uint32_t number);
/* Has process `other` opened the object of its next call? */
bool process_steps_share_object(const process_steps *p, uint32_t number, uint32_t other);

/* The end of a process has made room in the full mailbox of this node; see hidden_races.h. */
void process_steps_note_room(process_steps *p, uint32_t node);
/* The process has lost a resource in some step. It is refused if it also locks re-entrantly. */
void process_steps_note_loss(process_steps *p, uint32_t process);
/* This mailbox has lost a text because it was full. */
void process_steps_note_no_room(process_steps *p, uint32_t node);

/* Does no other process notice what this one does next? */
bool process_steps_are_private(const process_steps *p, uint32_t number);
/* Does it open an object next, and does it not matter which process does so first? */
bool process_steps_only_opens(const process_steps *p, uint32_t number);
/* A search begins. It must do so again if it has taken calls for private that are not. */
void process_steps_begin(process_steps *p, bool finds_races);
bool process_steps_must_begin_again(const process_steps *p);

/* The process cannot be searched, for this reason: "uses a timeout". Only the first one counts. */
void process_steps_refuse(process_steps *p, uint32_t process, const char *reason);
/* Why a process cannot be searched, which is known only after a while; NULL: no reason is known. */
const char *process_steps_error(const process_steps *p);
/* Does the search make too little progress, because a process never comes back to a position? */
bool process_steps_are_endless(process_steps *p);
/* "`tries` of process a has had 981 values in line 3": why a process has so many positions; or
 * a loop that takes new ports. For g_free(). NULL: neither is known. */
char *process_steps_counter(process_steps *p);
/* Why steps are slow: a process has an Internet stream. For g_free(). NULL: none has. */
char *process_steps_slow_socket(const process_steps *p);
/* The first probable mistake that violates nothing: "'x' has no word 64 (line 3)"; or NULL. */
const char *process_steps_warning(const process_steps *p);
/* The error with which a process fails at this position. */
const char *process_steps_failure(const process_steps *p, uint32_t number);
uint64_t process_steps_memory(const process_steps *p); /* bytes; `p` can be NULL */

/* A call that needs no descriptor is offered to one channel after the other until one knows it.
 * Does the process, after this answer, offer the same call to the next one? */
bool process_steps_only_offers(process_steps *p, uint32_t number, uint32_t answer);

/* "writes 1 to word 0 of 'flag'": what the process does next. `answer`: what it receives; 0:
 * nothing yet. */
void process_steps_describe(const process_steps *p, uint32_t number, uint32_t answer,
                            GString *text);

#endif
