/*
 * Which request led to which message or timer, and which of them led to nothing more? Private to
 * sim/check, for setbacks.c.
 *
 * Only a violation needs the answer, so most runs should pay nearly nothing for it: records are
 * only copied, and evaluated when a function below is called. If there are too many, the oldest
 * ones are forgotten.
 */
#ifndef DASIM_CHECK_FOLLOWUPS_H
#define DASIM_CHECK_FOLLOWUPS_H

#include "kernel/world.h"

#include <string.h>

typedef struct followups followups;

/* A request to a component, with those that it sends to components below it. */
typedef struct request_id {
    uint64_t record;
    uint32_t node;   /* NOBODY: none is known */
    uint32_t object; /* such as a resource: the first number of its body */
} request_id;

/* The kinds that must be added. So must RECORD_LOST of the components that count, and no others. */
#define FOLLOWUP_RECORDS                                                                           \
    (RECORDS(RECORD_REQUEST) | RECORDS(RECORD_SEND) | RECORDS(RECORD_RECEIVE) |                    \
     RECORDS(RECORD_TIMER))

/* `components`: bits of those whose messages and timers count. */
followups *followups_new(uint32_t nodes, uint32_t components);
void followups_free(followups *f);

/* Private to followups_add(), which is inline because every message passes it. With whole
 * records, the backlog would drive other data out of the cache. */
enum { BACKLOG_RECORDS = 16384 /* a power of two */, BRIEF_BYTES = offsetof(record, size) };
typedef struct followup_backlog {
    unsigned char (*ring)[BRIEF_BYTES]; /* `peer` of a request: its object */
    uint64_t added;
} followup_backlog;

/* For all of FOLLOWUP_RECORDS except RECORD_REQUEST. Returns the copy of the record. */
static inline unsigned char *followups_add(followups *f, const record *r)
{
    followup_backlog *backlog = (followup_backlog *)(void *)f;
    return memcpy(backlog->ring[backlog->added++ % BACKLOG_RECORDS], r, BRIEF_BYTES);
}

void followups_add_request(followups *f, const record *r);

/* Evaluates all records until now, so that they are not forgotten. */
void followups_evaluate(followups *f);

/* The request that led to one of the latest records. */
request_id followups_request(followups *f, uint64_t number);
/* Has a copy of the message with this SEND arrived? False if the SEND is too old. */
bool followups_has_arrived(followups *f, uint64_t send);
/* The record of the last message that the node sent or was sent; 0: none. */
uint64_t followups_last_message(followups *f, uint32_t node);
/* The last record that was added, except for the requests of this node after the record `since`,
 * and the records that are known to follow from them. It has no body. Number 0: none.
 * `*skipped` counts the later records. It is 0, or comes from a call for the same node with a later
 * `since`. */
record followups_last_except(followups *f, uint32_t node, uint64_t since, uint64_t *skipped);
/* Is a message to this node neither delivered nor lost? */
bool followups_has_message_for(const followups *f, uint32_t node);
/* The last message or timer because of the request, if its node then sent nothing, and armed no
 * timer that has sent something. It has no body. Number 0: none. */
record followups_last_arrival(followups *f, uint32_t node, uint64_t request);
/* The number of messages that the request has led to. */
uint32_t followups_count_messages(followups *f, uint64_t request);
/* The last RECEIVE that the request has led to, if that was at this node and led to no message.
 * Unlike followups_last_arrival(), it also knows earlier requests. Number 0: none. */
record followups_dead_end_at(followups *f, uint32_t node, uint64_t request);
/* `arrival` is a result of followups_last_arrival() at another node. Returns a later message from
 * there, after which `node` sent nothing either. Number 0: none. */
record followups_deferred(const followups *f, uint32_t node, uint64_t arrival);

/* The RECEIVE of a message of the components that count, if no message of them was sent, received
 * or lost after it. It has no body. Number 0: none. */
record followups_final_message(const followups *f);

/* Has the run had more than BACKLOG_RECORDS records of this kind? */
bool followups_has_forgotten(const followups *f);

#define NOT_DELIVERED "is not delivered yet" /* in a reason, after the name of a message */

/* How long messages take, at the end of a run. */
typedef struct message_delays {
    record oldest;   /* the oldest message in flight, without its body; number 0: none */
    bool is_overdue; /* it has taken more than twice as long as any other */
    int64_t longest; /* the longest time after `since` that a delivered message was in flight */
    bool has_tour;   /* after `since`, a node has passed a message on to a third node */
} message_delays;

/* Messages in flight to paused nodes do not count. */
message_delays followups_delays(const followups *f, int64_t now, int64_t since,
                                const bool *is_paused);

#endif
