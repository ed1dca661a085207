/*
 * The processes of one node and its shared memory: which objects their descriptors refer to, and
 * how their calls order their accesses. Private to sim/check, for race_free.c.
 *
 * These pairs of calls are ordered:
 * - a POST, and each later successful WAIT on the same semaphore;
 * - the release of a mutex, and each later successful WAIT on it. A process releases a mutex with a
 *   POST, by waiting for a condition, or by its end;
 * - a signal, and the end of each wait that it ends. With `spurious` this is not so, because the
 *   wait could also have ended before the signal;
 * - the release of a file lock, and the next lock that excludes it. A lock belongs to the open
 *   file, which a child shares with its parent: locks through the same one exclude nothing;
 * - an atomic store, and each atomic load of the same word before its next store, as in C11. An
 *   update (test-and-set, ...) is a load and a store, but a compare-and-swap that fails is only a
 *   load;
 * - a fork, and everything that the child does; and this, and the parent's wait for its end;
 * - everything before a crash of the node, and everything after it.
 *
 * All calls to other services (messages, pipes, sockets, locks of a lock service, distributed
 * memory) count as synchronisation by one common object. This can order more than the calls really
 * do, so that a race is not found; but no race is reported that is none.
 * The end of a process counts as such a call only if it can close something: if the process has
 * a pipe or socket open, or has used a channel of a user.
 */
#ifndef DASIM_CHECK_RACE_NODE_H
#define DASIM_CHECK_RACE_NODE_H

#include "check/process_order.h"
#include "kernel/world.h"

#include <dasim.h>

typedef struct race_node race_node;

/* When can a process notice in a channel that another one has ended? */
typedef enum visible_ends {
    ENDS_NEVER,
    ENDS_WITH_DESCRIPTOR, /* if that one had a descriptor open */
    ENDS_AFTER_USE        /* if that one has used the channel */
} visible_ends;

typedef struct race_access {
    moment when;
    uint32_t process; /* as the calls name it: its index on the node */
    uint32_t object, word;
    uint32_t line; /* of the scenario; 0: not known */
    bool is_write, is_atomic;
} race_access;

race_node *race_node_new(size_t memory);
void race_node_free(race_node *n);

/* A call to the shared memory, or its answer. Returns true if an access took effect. */
bool race_node_memory(race_node *n, const record *r, race_access *out);
/* The time of the call of this process to the shared memory has passed. Only for signals. */
void race_node_step(race_node *n, uint32_t index);
/* A call to another channel, or its answer. */
void race_node_channel(race_node *n, const record *r, visible_ends ends);
/* A request to another service, or an indication from it. */
void race_node_outside(race_node *n, bool is_indication);
/* A process has waited for the end of its child. */
void race_node_join(race_node *n, uint32_t parent, uint32_t child);
void race_node_crash(race_node *n);

/* True if `earlier` happened before what the process of `now` does at that moment. */
bool race_node_is_before(const race_node *n, const race_access *earlier, const race_access *now);
const char *race_node_name(const race_node *n, uint32_t object);
bool race_node_is_file(const race_node *n, uint32_t object);
bool race_node_is_full(const race_node *n);

#endif
