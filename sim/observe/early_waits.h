/*
 * Long waits that began in the warm-up. Times leave out every request from the warm-up. That is
 * right for an ordinary wait, but it would hide a client that starves during the measured time.
 *
 * Only the part of a wait in the measured time counts. The wait is long if this part is more than
 * a tenth of the measured time and twice the longest counted time. Other clients that starve can be
 * counted, so it is also long if the part is more than half of the measured time and ten times the
 * mean of the counted times.
 */
#ifndef DASIM_OBSERVE_EARLY_WAITS_H
#define DASIM_OBSERVE_EARLY_WAITS_H

#include "observe/metrics.h"

/* A wait is long if it lasts beyond the returned time; INT64_MAX: no wait can be. `span`: the
 * measured time; `longest`, `mean`: of the counted times, or 0 to compare only with `span`. */
int64_t early_waits_limit(int64_t warm_up, int64_t span, int64_t longest, int64_t mean);
/* The longest part of `span` that is not long. */
int64_t early_waits_ordinary(int64_t span, int64_t longest, int64_t mean);
/* The long waits of a run, at most one for each node and service. The time until the nodes of an
 * election agree is one wait. */
uint64_t early_waits_long(const metrics *m);

/* Each service counts its nodes that have waited from the warm-up until after `limit`. A service
 * with answers counts a request without an answer only if a client still waits for it. */
uint64_t metrics_lock_early_waits(const metrics *m, int64_t limit);
uint64_t accesses_early_waits(const accesses *a, int64_t limit);
uint64_t responses_early_waits(const responses *x, int64_t limit);
/* This record is a request from the warm-up. `is_delayed`: its client has waited for its node until
 * after the warm-up, so costs count the messages of the request, and must count its answer. */
void responses_note_early_request(responses *x, const record *r, bool is_delayed);
/* Has the last record answered or replaced such a delayed request? */
bool responses_last_was_delayed(const responses *x);
/* This record has answered a request from the warm-up. */
void responses_note_early_answer(responses *x, const record *r);

#endif
