/* A request() at a paused or busy node reaches its component when the node continues, but its time
 * begins earlier: with a note (REASON_WAITS), which is the cause of the REQUEST.
 *
 * Other clients stop with their node. If that has delayed a request, a note (REASON_WAITED) says so
 * afterwards. Only metrics use it: for properties, such a request begins with its REQUEST. */
#ifndef DASIM_OBSERVE_PAUSED_REQUESTS_H
#define DASIM_OBSERVE_PAUSED_REQUESTS_H

#include "base/map.h"
#include "kernel/record.h"

typedef struct request_times {
    int64_t made_at;   /* for counts, messages and rates */
    int64_t wanted_at; /* for times; earlier if the client had to wait for its node */
} request_times;

/* To be called for each NOTE and REQUEST. Returns the times of a REQUEST, or else that of the
 * record. `paused`: number of each note whose REQUEST has not followed -> its time, or with
 * REASON_WAITED the negated wait. */
static inline request_times paused_requests_record(map *paused, const record *r)
{
    int64_t noted = r->at;
    if (r->kind == RECORD_NOTE && r->reason == REASON_WAITS) {
        map_put(paused, r->number, r->at);
    } else if (r->kind == RECORD_NOTE && r->reason == REASON_WAITED && record_waited(r) > 0) {
        map_put(paused, r->number, -record_waited(r));
    } else if (r->kind == RECORD_REQUEST && map_count(paused) > 0) {
        map_take(paused, r->cause, &noted);
    }
    return noted < 0 ? (request_times){r->at, r->at + noted} : (request_times){noted, noted};
}

/* The requests to one component that wait now. */
typedef struct waiting_requests {
    uint32_t component;
    map notes; /* number of the note -> waiting_request */
} waiting_requests;

typedef struct waiting_request {
    int64_t node, since;
} waiting_request;

#define WAITING_REQUEST_RECORDS                                                                    \
    (RECORDS(RECORD_NOTE) | RECORDS(RECORD_REQUEST) | RECORDS(RECORD_CRASH))

void waiting_requests_init(waiting_requests *self, uint32_t component);
void waiting_requests_clear(waiting_requests *self);
/* Private to the next function. */
void waiting_requests_change(waiting_requests *self, const record *r);

static inline uint64_t waiting_requests_count(const waiting_requests *self)
{
    return map_count(&self->notes);
}

/* Needs WAITING_REQUEST_RECORDS, and ignores other kinds. A crash ends the requests of its node. */
static inline void waiting_requests_record(waiting_requests *self, const record *r)
{
    if (r->reason == REASON_WAITS || waiting_requests_count(self) > 0) {
        waiting_requests_change(self, r);
    }
}

/* The number of the note of the oldest one; 0: no request waits. */
uint64_t waiting_requests_oldest(const waiting_requests *self, waiting_request *oldest);

#endif
