/*
 * The wait-for graph, computed from records. Private to sim/check.
 *
 * A client is a node or, if several processes share a node, each of these processes
 * (RECORD_CLIENT). It waits from ACQUIRE to GRANTED, and holds the resource until its RELEASE, the
 * end of its lease, or its crash. A client does not hold a resource that it was granted without a
 * request, because it would never release it. A client waits for all holders of the resource (there
 * are several if mutual exclusion is violated, or if they only read), but not for the clients
 * before it in a queue. A reader may or may not wait for other readers: see wait_case.h.
 */
#ifndef DASIM_CHECK_WAIT_GRAPH_H
#define DASIM_CHECK_WAIT_GRAPH_H

#include "check/lock_history.h"
#include "check/property.h"

typedef struct wait_graph wait_graph;

/* `client` waits for `resource`, which the client of the next edge holds. */
typedef struct wait_edge {
    uint32_t client, resource;
    uint32_t writers;       /* if both only read: the nodes that have requested to write it */
    uint32_t oldest_writer; /* if there are any: the node with the oldest of these requests */
} wait_edge;

wait_graph *wait_graph_new(const world *w, uint32_t component); /* for this lock */
void wait_graph_free(wait_graph *g);                            /* NULL is allowed */

/* The kinds of records that change an edge. */
#define WAIT_RECORDS (LOCK_RECORDS | RECORDS(RECORD_CLIENT))

/* Messages show why a reader waits. The graph observes them itself if the lock allows readers. */
void wait_graph_observe_messages(wait_graph *g, world *w);

/* Returns the client that got a new edge, so that it may have closed a cycle; NOBODY: no client
 * did. A request can also close cycles through each wait_graph_reader(). */
uint32_t wait_graph_record(wait_graph *g, const record *r);

/* Clients have IDs: first all nodes, then the processes. If processes share a node, they are
 * clients instead of the node. */
uint32_t wait_graph_clients(const wait_graph *g);
uint32_t wait_graph_node(const wait_graph *g, uint32_t client);
bool wait_graph_waits(const wait_graph *g, uint32_t client);
/* Does the client hold a resource while it waits for one? Otherwise it is in no cycle. */
bool wait_graph_holds_and_waits(const wait_graph *g, uint32_t client);

/* One of the clients that hold the resource to read it, from index 0; NOBODY after the last. */
uint32_t wait_graph_reader(const wait_graph *g, uint32_t resource, uint32_t index);

/* Do only readers of other nodes hold the resource, and is it not shown that this node waits behind
 * a writer? */
bool wait_graph_could_share(const wait_graph *g, uint32_t node, uint32_t resource);

/* Does the node wait for a reader only because another node has requested to write? */
bool wait_graph_is_behind_write(const wait_graph *g, uint32_t node, uint32_t resource);

/* Does the edge begin at a reader that may wait for this writer, while readers hold the
 * resource? */
bool wait_graph_may_be_behind(const wait_graph *g, wait_edge edge, uint32_t writer);

/* Finds a client that waits although no client holds the resource, if others wait, too. */
bool wait_graph_without_holder(const wait_graph *g, wait_edge *found);

/* Follows the edges to a client that does not wait; NOBODY: they lead into a cycle. */
uint32_t wait_graph_end(const wait_graph *g, uint32_t client);

/* ID of a process as a client. */
uint32_t wait_graph_process(const wait_graph *g, uint32_t node, uint32_t process);
/* True if a client of the node waits for the resource. */
bool wait_graph_wants(const wait_graph *g, uint32_t node, uint32_t resource);
/* True if a client of the node holds the resource. */
bool wait_graph_holds(const wait_graph *g, uint32_t node, uint32_t resource);
/* Is the last request of the node for the resource only for reading? */
bool wait_graph_node_reads(const wait_graph *g, uint32_t node, uint32_t resource);
/* Does the process hold any resource? */
bool wait_graph_client_holds(const wait_graph *g, uint32_t node, uint32_t process);
/* Do requests of nodes and holders form a cycle through this node that was closed before this time?
 * Such a request stays if its client gives up an attempt. */
bool wait_graph_has_old_cycle(const wait_graph *g, uint32_t node, int64_t before);
/* Has the process made a new attempt after this time, while the request of its node to write the
 * resource was pending and no client held it? */
bool wait_graph_asks_for_free(const wait_graph *g, uint32_t node, uint32_t process,
                              uint32_t resource, int64_t since);

/* When the last client that held a resource lost it, and what happened before. */
typedef struct lock_end {
    moment_of_run at;    /* record 0: no client has held it */
    uint64_t crash;      /* the record of the last crash of this or an earlier holder; 0: none */
    uint64_t served;     /* the record of the latest request that was granted */
    uint64_t unreleased; /* `crash`, if no client was granted the resource since then; else 0 */
    bool crashed_reader; /* that holder only read, so later grants to readers do not count */
} lock_end;

lock_end wait_graph_last_end(const wait_graph *g, uint32_t resource);

/* Why a resource is not free: its edges lead into a cycle, or to a holder that does not wait. */
typedef struct wait_reason {
    moment_of_run since;     /* the last of these edges was added */
    uint32_t holder;         /* that does not wait; NOBODY: there is none */
    uint32_t node, resource; /* the last wait on this path; also set if there is no reason */
    char *text;              /* "node 2 has held resource 0 since 3.00 ms". To be freed */
} wait_reason;

/* Returns false if the edges do not show a reason: they lead to a resource that is free, or that
 * the waiting client could share, or that the lock has granted to another node since its holder
 * received it. In the last case, `text` names this holder; else it is NULL. `node` waits for
 * `resource`. */
bool wait_graph_reason(const wait_graph *g, uint32_t node, uint32_t resource, wait_reason *reason);

/* Is the client in a cycle if each reader waits for all others? Without readers, this is exact. */
bool wait_graph_may_be_in_cycle(wait_graph *g, uint32_t client);
/* The same for any client of the node. */
bool wait_graph_node_may_be_in_cycle(wait_graph *g, uint32_t node);

/* A cycle that has ended because one of its nodes has crashed, or a client has stopped waiting. */
typedef struct ended_cycle {
    moment_of_run since, end; /* record 0: there is none */
    uint32_t node;
    record_kind ended_by; /* RECORD_CRASH, RECORD_CLIENT, or RECORD_PAUSE, which only hides it */
} ended_cycle;

/* The cycle that the record ends in this way. Call it before the graph sees the record. */
ended_cycle wait_graph_ended_cycle(const wait_graph *g, const record *r);
/* A cycle that the node of this crash or pause is in. */
ended_cycle wait_graph_cycle_of_node(const wait_graph *g, const record *r);
/* A cycle that the node is in now. It has no end, like one that a pause hides. */
ended_cycle wait_graph_standing_cycle(const wait_graph *g, uint32_t node);
/* "node 1 was in a deadlock from 12.0 ms until its crash at 20.0 s" */
void ended_cycle_append(const ended_cycle *cycle, GString *text);

/* "at 6.00 ms node 1 holds resource 0 and waits for resource 1; node 2 ...", from the client with
 * the lowest ID. To be freed. */
char *wait_graph_sentence(const wait_graph *g, const GArray *cycle, int64_t at);

#endif
