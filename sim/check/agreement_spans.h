/*
 * How long does an agreement on the right leader last if nothing disturbs it? Private to sim/check,
 * for agreement_on_leader.c.
 *
 * A span begins with the agreement, and begins again with each event that can explain its end: a
 * fault, a call of an election, or a lost message of the leader. A span does not count if, at its
 * end, a message from or to the leader has been in flight for longer than the fastest one on its
 * way. Then a random delay can be the cause.
 */
#ifndef DASIM_CHECK_AGREEMENT_SPANS_H
#define DASIM_CHECK_AGREEMENT_SPANS_H

#include "base/map.h"
#include "kernel/world.h"
#include "observe/moment.h"

typedef struct agreement_span {
    moment_of_run end; /* record 0: there is no span */
    int64_t length;
    uint32_t node; /* it has left the leader */
} agreement_span;

typedef struct agreement_spans {
    int64_t begin;          /* of the present span */
    agreement_span last;    /* a message that is still in flight can explain its end */
    agreement_span longest; /* of those before it */
    map *sent;              /* SEND of a message from or to the leader, in flight -> its time */
    map *fastest;           /* sender << 32 | receiver -> ns */
} agreement_spans;

#define AGREEMENT_SPAN_RECORDS (MESSAGE_RECORDS | RECORDS(RECORD_SLOW) | RECORDS(RECORD_CLOCK))

void agreement_spans_init(agreement_spans *s);
void agreement_spans_clear(agreement_spans *s);
/* `leader`: the highest live node. */
void agreement_spans_record(agreement_spans *s, const record *r, uint32_t leader);
void agreement_spans_begin(agreement_spans *s, int64_t at);
/* The node of this record has left the leader on which all nodes agreed. */
void agreement_spans_end(agreement_spans *s, const record *r);
/* The world has changed, so the spans until now say nothing about later ones. */
void agreement_spans_forget(agreement_spans *s, int64_t at);
agreement_span agreement_spans_longest(const agreement_spans *s);

#endif
