/*
 * Censored times. At the end of the `duration`, dasim stops losses and faults, but a time that has
 * begun still counts when it ends. If only this stop lets it end, its value says when the stop was,
 * and not how long the algorithm needs.
 *
 * Most times that are in progress at the stop are ordinary. So a time is censored only if
 *  - after the time had begun, a message was lost or a sync has failed by chance, or a fault has
 *    acted that would have gone on or happened again, and
 *  - its part before the stop is long, as early_waits.h defines it, compared with the times of the
 *    same metric that have ended before. A short time to recover is also censored if the stop has
 *    cut a fault short, and the run has only a few such times. So are all times in progress if they
 *    are at least 100 and a tenth of all, and the longest is 7/4 of the mean before.
 */
#ifndef DASIM_OBSERVE_CENSORED_TIMES_H
#define DASIM_OBSERVE_CENSORED_TIMES_H

#include "observe/metrics.h"

/* The kind of the remark of a run; its label is the title of the metric. */
#define CENSORED_REMARK "censored_time"

typedef enum time_kind {
    TIME_WAITING,
    TIME_SYNCHRONISATION,
    TIME_READ,
    TIME_WRITE,
    TIME_RESPONSE,
    TIME_TO_AGREE,
    TIME_TO_RECOVER,
    TIME_KINDS
} time_kind;
extern const char *const censored_metrics[TIME_KINDS]; /* their names */

/* To be called immediately before losses and faults stop. Only the first stop counts, and only
 * before metrics_end(). */
void censored_times_stop(metrics *m, int64_t now);
/* This stop has ended a fault, or its repetitions, that last acted at the time `at`; -1: none. */
void censored_times_note_fault(metrics *m, int64_t at);
void censored_times_note_late(metrics *m, time_kind kind, int64_t since, int64_t until);

/* For each time that a metric counts. */
static inline void censored_times_note(metrics *m, time_kind kind, int64_t since, int64_t until)
{
    if (m->censoring) {
        censored_times_note_late(m, kind, since, until);
    }
}

/* How long the longest censored time had lasted at the stop, in ns; 0: there is none. */
int64_t censored_times_longest(const metrics *m, time_kind kind);

#endif
