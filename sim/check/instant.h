/*
 * What nodes know of each other within one instant of simulated time. Private to sim/check.
 *
 * A run handles the events of an instant one after the other, but this order means nothing. If one
 * client ends an access, or releases a lock, at the instant at which another one begins, the first
 * precedes the second only if it can have influenced it: on the same node, by messages that take no
 * time, or because the scenario has made the second call in reaction to the end of the first.
 *
 * The record of an indication follows all SENDs of the handler that has made it, in whichever order
 * the handler has made its calls. No other event can come between them. So these messages are not
 * before the indication: their receivers know of it. The same is true if components above pass the
 * indication on.
 *
 * An operation begins with the call of its client. That is its REQUEST, unless it has waited at a
 * paused or busy node; then it is the note that says so (REASON_WAITS).
 */
#ifndef DASIM_CHECK_INSTANT_H
#define DASIM_CHECK_INSTANT_H

#include "kernel/record.h"

#include <glib.h>
#include <stdint.h>

typedef struct instant instant;

/* The last record of each other node that a node knew, if it is of the same instant. It never
 * changes. NULL: none. */
typedef struct instant_past instant_past;

instant *instant_new(uint32_t nodes);
void instant_free(instant *i);

/* An access or a critical section ends with this record. */
void instant_end(instant *i, const record *r);
/* Every RECEIVE after that, at least those of the same instant. */
void instant_receive(instant *i, const record *r);
/* An INDICATION of a lower component, which can lead to the end. */
void instant_indication(instant *i, const record *r);

/* What the node knows when it writes this record. Release it with instant_past_drop(). */
instant_past *instant_keep(instant *i, const record *r);

/* NULL is allowed. */
void instant_past_drop(instant_past *p);
bool instant_past_has(const instant_past *p, uint32_t node, uint64_t number);
uint32_t instant_past_size(const instant_past *p); /* number of nodes */

typedef struct instant_event {
    uint64_t record;
    int64_t at;
    uint32_t node;
} instant_event;

/* An event, and what its node knew then. */
typedef struct instant_view {
    instant_event event;
    instant_past *past;
} instant_view;

static inline instant_event instant_event_of(const record *r)
{
    return (instant_event){r->number, r->at, r->node};
}

/* instant_end() must have seen the first event. */
bool instant_is_before(instant_event first, const instant_view *second);

/* The records that instant_call() depends on. instant_record() ignores other kinds. */
#define INSTANT_RECORDS (RECORDS(RECORD_RECEIVE) | RECORDS(RECORD_NOTE))
void instant_record(instant *i, const record *r);
/* The call that has led to this REQUEST; only once for each. Release its `past`. */
instant_view instant_call(instant *i, const record *request);

/* Of several events, only those of the last instant can be too late for another one.
 * `last`: instant_event. This includes instant_end(). */
void instant_add_last(instant *i, GArray *last, const record *r);
bool instant_are_before(const GArray *last, const instant_view *later);

#endif
