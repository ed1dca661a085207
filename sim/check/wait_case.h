/*
 * Was a client in a cycle at a certain moment? All properties about deadlocks ask this here.
 *
 * Whether a reader waits for the readers that hold its resource depends on the lock: it can prefer
 * readers or writers, or serve them in order. Only later records show that. So a case keeps the
 * edges of its moment, and each such edge is open until one of these happens:
 *
 * - The reader receives the resource while the holder still has it. There was no edge.
 * - A writer receives the resource first, or the run settles without a grant. The edge is shown if
 *   the request was delivered (read_requests.h) while the holder had the resource, and if no fault
 *   can explain the missing grant. Otherwise it is unknown.
 * - The reader receives the resource after the holder has left. The edge is unknown if the request
 *   was delivered in time, and absent otherwise.
 *
 * The writer for which such a reader waits is in the cycle, too, although it holds nothing.
 */
#ifndef DASIM_CHECK_WAIT_CASE_H
#define DASIM_CHECK_WAIT_CASE_H

#include "check/wait_graph.h"

/* A cycle has the lowest value of its edges, and a case the highest value of its cycles. */
typedef enum wait_evidence { WAIT_ABSENT, WAIT_UNKNOWN, WAIT_OPEN, WAIT_SHOWN } wait_evidence;

typedef struct wait_case wait_case;

/* Is the client now in a cycle of holders? NULL: certainly not. */
wait_case *wait_case_of_client(wait_graph *g, uint32_t client);
/* The same for judge(), which asks for each client; also NULL if world_allows_check() is false. */
wait_case *wait_case_at_end(wait_graph *g, uint32_t client, const world *w);
/* The same for any client of the node, also as a writer for which a reader waits. */
wait_case *wait_case_of_node(wait_graph *g, uint32_t node);
void wait_case_free(wait_case *c); /* NULL is allowed */

/* Call it before the graph sees the record. Returns true if the evidence may have changed. */
bool wait_case_record(wait_case *c, const record *r);
/* Each record of the lock takes a time in proportion to this number. */
uint32_t wait_case_edges(const wait_case *c);
/* Will both cases always have the same evidence? */
bool wait_case_equals(const wait_case *a, const wait_case *b);

/* `end`: NULL during the run. Edges stay open if the run has ended too early. */
wait_evidence wait_case_evidence(const wait_case *c, const world *w, const run_end *end);
/* A shortest cycle with that evidence, which must not be absent: wait_edge, beginning with that of
 * the client. Free it with g_array_free. */
GArray *wait_case_cycle(const wait_case *c, const world *w, const run_end *end);

/* The finding of a property that depends on an unknown or open case; `claim` is what may be
 * true. */
finding wait_case_doubt(wait_evidence evidence, moment_of_run moment, const char *claim);

/* The cycles of the last instant at which one may have ended. A report at that instant is about
 * them, too: the order of its records means nothing. */
typedef struct recent_cycles {
    int64_t at;
    uint32_t nodes;
    wait_case **of_node; /* NULL: the node was in none */
} recent_cycles;

recent_cycles recent_cycles_new(uint32_t nodes);
void recent_cycles_clear(recent_cycles *self);
/* Call it before the graph sees the record, which means `step` for the lock. Returns true if the
 * cycles of an earlier instant were replaced. */
bool recent_cycles_record(recent_cycles *self, wait_graph *g, lock_step step, const record *r);
/* Those of the node of the record, if they are of its instant; otherwise NULL. */
const wait_case *recent_cycles_of(const recent_cycles *self, const record *r);

#endif
