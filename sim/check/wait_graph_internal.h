/* The data of the wait-for graph. Only for wait_graph.c, wait_graph_paths.c and wait_case.c. */
#ifndef DASIM_CHECK_WAIT_GRAPH_INTERNAL_H
#define DASIM_CHECK_WAIT_GRAPH_INTERNAL_H

#include "check/read_requests.h"
#include "check/wait_graph.h"

/* An element of a small set. */
typedef struct member {
    uint32_t id;      /* of a resource or a client */
    bool is_replaced; /* a holder: the lock has since granted the resource to another node */
    moment_of_run since;
} member;

typedef struct set {
    member *members;
    uint32_t count, capacity;
} set;

typedef struct client {
    uint32_t node;
    bool is_shared;   /* a node whose processes are the clients */
    set held, wanted; /* resources */
    set read;         /* resources that the last request of a node only reads */
    set to_write;     /* that a node has requested for writing, even if its client has given up */
    uint64_t search;  /* the last search that reached this client */
    int64_t asked_at; /* when it last began to wait */
} client;

struct wait_graph {
    uint32_t component, resources, nodes;
    GArray *clients;   /* client: the nodes, then the processes */
    set *holders;      /* by resource: clients */
    lock_end *ends;    /* by resource */
    uint32_t *writers; /* by resource: the nodes that have it in `to_write` */
    uint64_t searches;
    GArray *queue;       /* uint32_t: clients that a search has reached */
    moment_of_run now;   /* of the current record */
    uint64_t last_crash; /* its record; 0: none */
    bool has_readers;    /* a node has requested a resource to read it */
    bool has_shared;     /* a resource has had several holders */
    read_requests reads;
};

/* Valid until a client is added. */
static inline client *client_at(const wait_graph *self, uint32_t id)
{
    return &g_array_index(self->clients, client, id);
}

/* Does the edge lead from a reader to a reader of another node? */
bool wait_graph_both_read(const wait_graph *self, wait_edge edge, uint32_t holder);
/* The number of nodes with a pending request to write the resource. */
uint32_t wait_graph_writers(const wait_graph *self, uint32_t resource);
/* The one with the oldest request; NOBODY: there is none. It visits all nodes. */
uint32_t wait_graph_oldest_writer(const wait_graph *self, uint32_t resource);
/* When it made this request; record 0: there is none. */
moment_of_run wait_graph_oldest_write(const wait_graph *self, uint32_t resource);
/* Is there a lock with which the client would wait for this holder? */
bool wait_graph_may_wait_for(const wait_graph *self, wait_edge edge, uint32_t holder);
/* If client `id` never receives the resource, is this holder the reason? Among readers, that needs
 * a writer, a delivered request and no lost grant. */
bool wait_graph_waits_for(const wait_graph *self, uint32_t id, uint32_t holder, uint32_t resource);

#endif
