/*
 * The response time of a service: from a request to the indication that answers it (`answers` in
 * the declaration of the algorithm), on the same node, from records alone. If the request has
 * waited at a paused or busy node, the wait counts, too: see paused_requests.h.
 *
 * pairing.h says which request an answer belongs to.
 */
#ifndef DASIM_OBSERVE_RESPONSES_H
#define DASIM_OBSERVE_RESPONSES_H

#include "kernel/world.h"

typedef struct responses responses;

/* What the name of an answer says. CAS_FAILED is a result: the value was another one. */
typedef enum response_kind {
    RESPONSE_RESULT,
    RESPONSE_UNCERTAIN,
    RESPONSE_ABORTED,
    RESPONSE_FAILED,
    RESPONSE_KINDS
} response_kind;
extern const char *const response_endings[RESPONSE_KINDS]; /* "_UNCERTAIN"; NULL for a result */

responses *responses_new(const world *w); /* NULL: clients use no service with answers */
void responses_free(responses *x);        /* NULL is allowed */
/* Returns true if the record answers a request; *since is the time of the request. */
bool responses_on_record(responses *x, const record *r, int64_t *since);
/* Is the last record a request that needs an answer? *since is then the time of the request. */
bool responses_has_begun(const responses *x, const record *r, int64_t *since);
/* The request that the last record has answered or replaced; 0: none. */
uint64_t responses_last_ended(const responses *x);
/* The kind of the answer for which responses_on_record() has just returned true. */
response_kind responses_last_kind(const responses *x);
/* Returns true if the node has a request in progress. */
bool responses_node_waits(const responses *x, uint32_t node);
uint64_t responses_open(const responses *x); /* requests in progress, of all nodes */
/* Is one of them from before the end of the work? */
bool responses_are_stuck(const responses *x);
/* Number of answers that belong to no request in progress. */
uint64_t responses_stray_answers(const responses *x);
/* Further ones, which could belong to a request in progress, but seem to be for an earlier one. */
uint64_t responses_late_answers(const responses *x);
/* Has the indication with this index been an answer? Known only for the first 64. */
bool responses_has_given(const responses *x, uint32_t component, uint32_t index);
/* The requests whose clients have asked again before an answer. */
uint64_t responses_given_up(const responses *x);
/* Since this time, has an answer ended a request only because it was the oldest of several? */
bool responses_are_guessed(const responses *x, int64_t from);
/* Requests from this time on (ns; 0: none) are final reads. They have no response time, so
 * responses_are_guessed() ignores a guess among them. */
void responses_set_final_reads_from(responses *x, int64_t at);
/* Can an answer to a request from before a crash have ended a newer one? */
bool responses_can_be_old(const responses *x);
/* Later requests, such as final reads, do not count as unanswered. */
void responses_end_work(responses *x, int64_t at);
/* Number of requests since this time that have no answer: they are still in progress, their client
 * has given them up, or their node has crashed. */
uint64_t responses_unanswered(const responses *x, int64_t from);

#endif
