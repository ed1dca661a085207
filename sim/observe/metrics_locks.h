/* What metrics.c and metrics_locks.c share. Private to these files. */
#ifndef DASIM_OBSERVE_METRICS_LOCKS_H
#define DASIM_OBSERVE_METRICS_LOCKS_H

#include "observe/metrics.h"

void metrics_lock_begin(metrics *m, const world *w, uint32_t component);
/* Needs all records but those of messages and timers. */
void metrics_lock_record(metrics *m, const record *r);
void metrics_lock_end(metrics *m);
void metrics_lock_free(metrics *m); /* also without metrics_lock_begin() */

/* A client requests an entry or an access. After the `duration` or without one, its messages are
 * not measured before the next completion, even if the last one has the same time. */
void metrics_begin_request(metrics *m, int64_t at);
/* An entry or an access is completed: everything until now belongs to the measured part. */
void metrics_complete(metrics *m, costs *c, int64_t at, bool is_early);

static inline void metrics_time_request(metrics *m, int64_t since, int64_t until, bool is_of_lock)
{
    if (m->timed_requests) {
        timed_request request = {since, until - since, is_of_lock};
        g_array_append_val(m->timed_requests, request);
    }
}

#endif
