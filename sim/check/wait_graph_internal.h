/* The data of the wait-for graph. Only for wait_graph.c and wait_graph_paths.c. */
#ifndef DASIM_CHECK_WAIT_GRAPH_INTERNAL_H
#define DASIM_CHECK_WAIT_GRAPH_INTERNAL_H

#include "check/wait_graph.h"

/* An element of a small set. */
typedef struct member {
    uint32_t id; /* of a resource or a client */
    moment_of_run since;
} member;

typedef struct set {
    member *members;
    uint32_t count, capacity;
} set;

typedef struct client {
    uint32_t node;
    bool is_shared;    /* a node whose processes are the clients */
    set held, wanted;  /* resources */
    set read;          /* resources that the last request of a node only reads */
    set to_write;      /* that a node has requested for writing, even if its client has given up */
    uint64_t search;   /* the last search that reached this client ... */
    wait_edge reached; /* ... and the edge on which it did */
} client;

struct wait_graph {
    uint32_t component, resources, nodes;
    GArray *clients; /* client: the nodes, then the processes */
    set *holders;    /* by resource: clients */
    lock_end *ends;  /* by resource */
    uint64_t searches;
    GArray *queue;     /* uint32_t: clients that a search has reached */
    moment_of_run now; /* of the current record */
};

/* Valid until a client is added. */
static inline client *client_at(const wait_graph *self, uint32_t id)
{
    return &g_array_index(self->clients, client, id);
}

/* Must client `id` wait for this holder of the resource? */
bool wait_graph_waits_for(const wait_graph *self, uint32_t id, uint32_t holder, uint32_t resource);

#endif
