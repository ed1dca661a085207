/*
 * The cost of accesses to shared memory, counted from records alone.
 *
 * A message belongs to a read or a write if the causes of its SEND lead back to the request of that
 * access. If the end of one access lets another continue, causes lead to the wrong one. So a
 * message that names a requester belongs to the oldest access of this node to its `page`; without
 * pages, to the only access of this node. algorithms/memory/README.md says how messages name them.
 * Messages from a node to itself are not counted.
 */
#ifndef DASIM_OBSERVE_ACCESSES_H
#define DASIM_OBSERVE_ACCESSES_H

#include "observe/early_messages.h"

#include "base/histogram.h"

typedef enum access_kind { ACCESS_READ, ACCESS_WRITE, ACCESS_KINDS } access_kind;

typedef enum access_event {
    ACCESS_OTHER,
    ACCESS_REQUESTED,
    ACCESS_COMPLETED,
    ACCESS_EARLY_COMPLETED /* after the warm-up, but it was requested before */
} access_event;

typedef struct accesses accesses;

/* Returns NULL if clients use no shared memory. Accesses that were requested before `warm_up` (ns),
 * and the messages that belong to them, are not counted. All accesses are reported to `early`. */
accesses *accesses_new(const world *w, int64_t warm_up, early_messages *early);
void accesses_free(accesses *a);
/* Says whether the record begins or completes a counted access. */
access_event accesses_on_record(accesses *a, const record *r);
/* The requester that the message of this SEND names; NOBODY if it names none. */
uint32_t accesses_requester(const accesses *a, const record *r);

uint64_t accesses_open(const accesses *a); /* in progress */
uint64_t accesses_asked(const accesses *a, access_kind kind);
uint64_t accesses_completed(const accesses *a, access_kind kind);
uint64_t accesses_given_up(const accesses *a);      /* writes that ended with WRITE_UNCERTAIN */
uint64_t accesses_stray_answers(const accesses *a); /* for which no client waited */
uint64_t accesses_first_stray_answer(const accesses *a); /* its record; 0: there is none */
/* Counts the messages that belong to completed accesses. Returns false if this is not known,
 * because the memory has also sent messages after a timer, a start or a duplicate, or because a
 * message has completed only an access of another kind than the one for which it counts. */
bool accesses_messages(const accesses *a, access_kind kind, uint64_t *count);
const histogram *accesses_time(const accesses *a, access_kind kind); /* of completed accesses, ns */
/* After ACCESS_COMPLETED: the time at which this access was wanted. If that was in the warm-up,
 * the access counts, but its time does not. */
int64_t accesses_last_since(const accesses *a);

#endif
