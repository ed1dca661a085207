/* A request() at a paused or busy node reaches its component when the node continues, but its time
 * begins earlier: with a note (REASON_WAITS), which is the cause of the REQUEST. */
#ifndef DASIM_OBSERVE_PAUSED_REQUESTS_H
#define DASIM_OBSERVE_PAUSED_REQUESTS_H

#include "base/map.h"
#include "kernel/record.h"

/* To be called for each NOTE and REQUEST. Returns the time at which a REQUEST was made, or else
 * that of the record. `paused`: number of each note whose REQUEST has not followed -> its time. */
static inline int64_t paused_requests_record(map *paused, const record *r)
{
    int64_t since = r->at;
    if (r->kind == RECORD_NOTE && r->reason == REASON_WAITS) {
        map_put(paused, r->number, r->at);
    } else if (r->kind == RECORD_REQUEST && map_count(paused) > 0) {
        map_take(paused, r->cause, &since);
    }
    return since;
}

#endif
