/*
 * The response time of a service: from a request to the indication that answers it (`answers` in
 * the declaration of the algorithm), on the same node, from records alone. If the request has
 * waited at a paused or busy node, it begins with the note that says so (REASON_WAITS).
 *
 * A node can have several requests of one kind in progress, and some of them may never be answered.
 * An answer belongs to the request that led to it, unless it has the values of another one. If no
 * request can be seen to lead to it, because the algorithm had stored the request, it belongs to
 * the oldest one whose fields have the values of the answer, or to the oldest one if they never
 * have. A crash ends the requests of its node without an answer.
 */
#ifndef DASIM_OBSERVE_RESPONSES_H
#define DASIM_OBSERVE_RESPONSES_H

#include "kernel/world.h"

typedef struct responses responses;

responses *responses_new(const world *w); /* NULL: clients use no service with answers */
void responses_free(responses *x);        /* NULL is allowed */
/* Returns true if the record answers a request; *since is the time of the request. */
bool responses_on_record(responses *x, const record *r, int64_t *since);
uint64_t responses_last_answered(const responses *x); /* the record of that request */
/* Returns true if the node has a request in progress. */
bool responses_node_waits(const responses *x, uint32_t node);
uint64_t responses_open(const responses *x); /* requests in progress, of all nodes */
/* Number of answers that belong to no request in progress. */
uint64_t responses_stray_answers(const responses *x);
/* Later requests, such as final reads, do not count as unanswered. */
void responses_end_work(responses *x, int64_t at);
/* Number of requests since this time that have no answer: they are still in progress, or their node
 * has crashed. */
uint64_t responses_unanswered(const responses *x, int64_t from);

#endif
