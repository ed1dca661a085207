/*
 * When does the measured work end? One moment for everything that counts messages and leaders, and
 * for the times of messages, answers and elections:
 *
 * - when all clients have finished,
 * - or else at the end of the `duration`,
 * - or else when dasim stops request_clients; their final reads can follow,
 * - or, if that is later, when the last request is completed that was made before.
 *
 * A request of a service of the user, such as BROADCAST, can cause messages after its client has
 * finished, and so can the call of an election. The work ends when the last of them arrives, unless
 * they go on for ever.
 *
 * A run can go on: for a property, until clients have stopped waiting, or for a last read. What
 * happens then belongs to the verdicts, not to the costs. Only the messages that follow from the
 * last entry or access count as sent, as in costs.h. If there is no such moment, everything counts.
 */
#ifndef DASIM_OBSERVE_MEASURED_WORK_H
#define DASIM_OBSERVE_MEASURED_WORK_H

#include "observe/metrics.h"

/* The kinds of the remarks about many messages that are in flight at this moment. With the second
 * one, the costs of requests can also lack the answers to them. */
#define MISSING_DELAYS_REMARK "missing_delays"
#define MISSING_COSTS_REMARK "missing_costs"
/* That about an algorithm that has come to its end only after the measured time. */
#define LATER_MESSAGES_REMARK "later_messages"
/* Those about a measure() and a fault that the end of a run has cut short. */
#define CUT_MEASURE_REMARK "cut_measure"
#define SHORTENED_FAULT_REMARK "shortened_fault"

void measured_work_begin(metrics *m);
void measured_work_free(metrics *m);

/* Has the end of the work changed, or does this record come after it? */
static inline bool measured_work_changes(const metrics *m, const world *w, const record *r)
{
    return world_worked_until(w) != m->clients_end_at || r->at > m->work_ends_at;
}
/* If so, this must be called before the record is counted: it counts only if the work goes on. */
void measured_work_changed(metrics *m, int64_t clients_end_at, const record *r);
static inline bool is_final_read(const metrics *m, int64_t requested_at)
{
    return m->clients_stopped_from > 0 && requested_at >= m->clients_stopped_from;
}
/* A client makes a request of a service of the user, or calls an election. */
void measured_work_requested(metrics *m, int64_t now);
/* A request from the time `since` is completed now. */
void measured_work_completed(metrics *m, int64_t since, int64_t now);
/* At the end of the run: forgets what does not count. `worked_until` as for metrics_end(). */
void measured_work_end(metrics *m, int64_t worked_until);
/* Has the work ended during the warm-up? Then a count of 0 is no result. */
bool measured_work_is_in_warm_up(const metrics *m);

#endif
