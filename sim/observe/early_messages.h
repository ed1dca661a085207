/*
 * Which messages belong to early requests, that is, to entries, accesses and answers that were
 * requested during the warm-up? Metrics leave out these requests, so costs must leave out their
 * messages.
 *
 * Each message belongs to one request. The first rule that applies decides:
 *
 * 1. A message that names a `requester` (accesses.h) belongs to the only request of this node.
 * 2. A message that the handler of a request sends is a question, and belongs to this request.
 * 3. So does the first message back from a node that has received the question, while the request
 *    is in progress. Causes would give a deferred REPLY to the entry whose release sends it.
 * 4. A message belongs to the same request as the message or the release that causes it, until a
 *    few hops after the end of this request. A timer of the service acts for the oldest request of
 *    its node.
 *    With a service of the user, any later request can join such messages, as in a batch. So they
 *    belong to a request only for its first few hops and until its answer, and timers act for none.
 * 5. Other messages, such as heartbeats or a token that circulates, have no owner. metrics.c adds
 *    them to the next request that is completed.
 */
#ifndef DASIM_OBSERVE_EARLY_MESSAGES_H
#define DASIM_OBSERVE_EARLY_MESSAGES_H

#include "kernel/world.h"

typedef struct early_messages early_messages;

typedef enum message_owner { OWNER_NONE, OWNER_EARLY, OWNER_MEASURED, OWNER_KINDS } message_owner;

early_messages *early_messages_new(const world_config *config, int64_t warm_up);
void early_messages_free(early_messages *e);

/* To be called for each record, before the functions below. Returns false if no further message can
 * belong to an early request; from then on, all functions do nothing. */
bool early_messages_record(early_messages *e, const record *r);
/* `requester`: NOBODY if the message names none. */
message_owner early_messages_send(early_messages *e, const record *r, uint32_t requester);
/* A bit for each component that has sent a message without an owner, or between two other nodes
 * than that of its owner by rule 4, or for an ended request to another node that waits. Such a
 * message can serve any request. */
uint32_t early_messages_uncertain(const early_messages *e);

/* `key` distinguishes the requests of one node to one component. */
void early_messages_request(early_messages *e, const record *r, uint64_t key, int64_t made_at);
/* The same for a service of the user. The key is the number of the record. */
void early_messages_request_of_user(early_messages *e, const record *r, int64_t made_at);
void early_messages_release(early_messages *e, const record *r, uint64_t key);
void early_messages_end(early_messages *e, uint32_t node, uint32_t component, uint64_t key);

#endif
