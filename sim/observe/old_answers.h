/*
 * Does a service answer requests from before a crash, as it does if it redoes them from a log?
 *
 * Most services never do, so a crash ends the requests of its node, and each later answer counts
 * for a newer request. But a node that has lost requests can give more answers of their kind than
 * it has got requests since. That suggests an old answer. Then each answer of a node with such lost
 * requests can have been an old one, too.
 *
 * An answer is only a repetition if its request has led to an earlier answer, too, as with one
 * answer for each reply beyond a majority. But what the handler of an answer starts can be the next
 * entry of a log, so the chain of causes ends there.
 */
#ifndef DASIM_OBSERVE_OLD_ANSWERS_H
#define DASIM_OBSERVE_OLD_ANSWERS_H

#include "base/map.h"
#include "kernel/world.h"
#include "observe/moment.h"

/* The kinds that lead from a request to its answer. */
#define CAUSE_RECORDS (RECORDS(RECORD_SEND) | RECORDS(RECORD_RECEIVE) | RECORDS(RECORD_TIMER))

typedef struct old_answers {
    struct origins *origins; /* since the first crash; NULL before it */
    map counts;              /* node, component and kind of request -> its unanswered requests */
    map crashes;             /* node -> the record of its last crash */
    moment_of_run first;     /* the first answer too many; record 0: none ... */
    uint32_t node;           /* ... its node ... */
    const char *request;     /* ... and the name of its request */
    moment_of_run unclear;   /* the first answer with a choice of requests, if old ones count */
} old_answers;

void old_answers_init(old_answers *self);
void old_answers_clear(old_answers *self);
/* Needs crashes, requests and indications. `a`: the algorithm of the record's component; NULL: its
 * requests do not count. Without CAUSE_RECORDS, it sees no repetitions. */
void old_answers_record(old_answers *self, const dasim_algorithm *a, const record *r);

/* The first answer that can have counted for a wrong request; record 0: none. */
static inline moment_of_run old_answers_doubted(const old_answers *self)
{
    return self->first.record > 0 ? self->unclear : (moment_of_run){0};
}

#endif
