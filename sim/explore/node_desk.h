/*
 * Locks of a lock service as the processes of one node see them: the same as drive/process_locks.h
 * does in a run, for a search. For the component, the node is one client of each resource. So a
 * process that wants a resource waits in the queue of its node, and the first one has the request.
 */
#ifndef DASIM_EXPLORE_NODE_DESK_H
#define DASIM_EXPLORE_NODE_DESK_H

#include "explore/process_steps.h"

#include <dasim.h>

/* One resource. Without gaps: nodes are compared as bytes. */
typedef struct node_desk {
    uint8_t holder; /* index of the process + 1; 0: none */
    uint8_t is_requested, waiting;
    uint8_t queue[SEARCH_PROCESSES_MAX]; /* indexes */
} node_desk;

/* Each function returns the request that the node now makes: DASIM_ACQUIRE, or 0: none. */
uint32_t node_desk_lock(node_desk *d, uint32_t process);
uint32_t node_desk_unlock(node_desk *d);
uint32_t node_desk_lost(node_desk *d);
/* The process is killed. It leaves the queue, but the request of the node remains. As in a run, it
 * does not release a resource that it holds. */
void node_desk_leave(node_desk *d, uint32_t process);
/* A grant arrives. True: no process waits for it any more, so the node must release it. */
bool node_desk_refuses(node_desk *d);
/* The process that now holds the resource; UINT32_MAX: there was no request. */
uint32_t node_desk_granted(node_desk *d);

enum { IMPROVISED_MAX = 128 };

/* What distinguishes a server that is stuck from one that waits for a request. */
typedef struct node_doubts {
    /* See observe/improvised_lock.h. The index is `improvised` of a call, minus 1. */
    uint8_t locks[IMPROVISED_MAX];
    /* By process, and one more, so that the size is a multiple of 8: */
    uint8_t uses[SEARCH_PROCESSES_MAX + 1];      /* `improvised` of its call in progress */
    uint8_t is_futile[SEARCH_PROCESSES_MAX + 1]; /* see count_futile_calls(); or no room */
} node_doubts;

#endif
