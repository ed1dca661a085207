/*
 * Series of lost messages between two nodes. An algorithm that repeats its messages survives a
 * loss, but a series can last until a timeout expires. A series ends when a message has arrived in
 * each direction since its last loss.
 */
#ifndef DASIM_OBSERVE_LOSS_SERIES_H
#define DASIM_OBSERVE_LOSS_SERIES_H

#include "kernel/record.h"
#include "observe/moment.h"

typedef struct loss_series {
    record first; /* LOST, without its body */
    uint64_t count;
    int64_t ended_at; /* INT64_MAX: it has not ended */
} loss_series;

typedef struct series_log series_log;

series_log *series_log_new(void);
void series_log_free(series_log *log);                 /* NULL is allowed */
void series_log_add(series_log *log, const record *r); /* LOST or RECEIVE */

/* Of the series that have lasted at least `length` ns before `until`: stores the one with most
 * losses up to then in `found`, and then the latest other ones, at most `max` together. Returns the
 * number of all of them. A long run keeps only its first series, and each later one that has most
 * losses so far. If over 262,144 losses precede `until`, later ones count, too. */
uint32_t series_log_find(const series_log *log, moment_of_run until, int64_t length,
                         loss_series *found, uint32_t max);

#endif
