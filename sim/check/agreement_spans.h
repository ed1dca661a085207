/*
 * When do nodes leave the right leader, and how long had the agreement lasted without a
 * disturbance? Private to sim/check, for agreement_on_leader.c.
 *
 * A span begins with the agreement, and begins again with each event that can explain its end: a
 * fault, a call of an election, or a lost message of the leader. A span does not count if, at its
 * end, a message from or to the leader has been in flight for longer than the fastest one on its
 * way since the last change of links. Then a random delay can be the cause. But if messages fail
 * for ever, a lost or late message explains nothing, because it can happen again. Only the end of
 * the run shows which case applies.
 */
#ifndef DASIM_CHECK_AGREEMENT_SPANS_H
#define DASIM_CHECK_AGREEMENT_SPANS_H

#include "base/map.h"
#include "kernel/world.h"
#include "observe/moment.h"

#include <glib.h>

/* Whether lost and late messages explain the end of an agreement. */
typedef enum span_kind { MESSAGES_EXPLAIN, MESSAGES_FAIL_FOR_EVER, SPAN_KINDS } span_kind;

/* A node named the highest live node, and now names another one, or nobody. */
typedef struct relapse {
    moment_of_run moment;
    uint32_t node;
    int64_t span[SPAN_KINDS]; /* the length of the span that it has ended; 0: none that counts */
} relapse;

typedef struct agreement_spans {
    GArray *relapses;          /* relapse, since the last fault or call of an election */
    guint breach;              /* index + 1 of the last one that has ended an agreement; 0: none */
    int64_t begin[SPAN_KINDS]; /* of the present span */
    map *sent;                 /* SEND of a message from or to the leader, in flight -> its time */
    map *fastest;              /* sender << 32 | receiver -> ns */
} agreement_spans;

#define AGREEMENT_SPAN_RECORDS (MESSAGE_RECORDS | RECORDS(RECORD_SLOW) | RECORDS(RECORD_CLOCK))

void agreement_spans_init(agreement_spans *s);
void agreement_spans_clear(agreement_spans *s);
/* `leader`: the highest live node. */
void agreement_spans_record(agreement_spans *s, const record *r, uint32_t leader);
void agreement_spans_begin(agreement_spans *s, int64_t at);
/* The node of this record has left the right leader. */
void agreement_spans_relapse(agreement_spans *s, const record *r, bool ends_agreement);
/* The world has changed, so the relapses until now say nothing about later ones. */
void agreement_spans_forget(agreement_spans *s, int64_t at);
/* The last relapse that has ended an agreement of all nodes; NULL: none. */
relapse *agreement_spans_breach(const agreement_spans *s);

#endif
