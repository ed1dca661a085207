/*
 * The wrong suspicions of one failure detector, each with the lost messages that can have caused
 * it. The log needs no RECEIVE, because following each heartbeat would slow down the run.
 */
#ifndef DASIM_OBSERVE_SUSPICIONS_H
#define DASIM_OBSERVE_SUSPICIONS_H

#include "kernel/record.h"
#include "observe/moment.h"

/* A SUSPECT of a node that is up. The losses are those from `suspected` to `node`. */
typedef struct wrong_suspicion {
    moment_of_run when;
    uint32_t node, suspected;
    uint64_t losses;       /* within the timeout before it */
    record first_loss;     /* of these, without its body */
    uint64_t later_losses; /* until the suspicion has ended */
} wrong_suspicion;

typedef struct suspicion_log suspicion_log;

suspicion_log *suspicion_log_new(void);
void suspicion_log_free(suspicion_log *log);

/* `due_at`: the earliest time at which the message could have arrived. */
void suspicion_log_add_loss(suspicion_log *log, const record *lost, int64_t due_at);
/* The suspicion of this SUSPECT, with the lost messages that were due from `since` to `until`.
 * Only the last 65,536 losses of the detector are known. */
wrong_suspicion suspicion_log_examine(const suspicion_log *log, const record *suspect,
                                      uint32_t suspected, int64_t since, int64_t until);
/* A long run keeps only its first ones. */
void suspicion_log_add(suspicion_log *log, const wrong_suspicion *next);
void suspicion_log_end(suspicion_log *log, uint32_t node, uint32_t suspected);
/* Notes whether a suspicion has caused this TIMER or INDICATION of another component, directly or
 * through other such records. */
void suspicion_log_follow(suspicion_log *log, const record *r);
/* The suspicion that has led to this record, counted from 1; 0: unknown. The log does not follow
 * messages, and knows only the first 65,536 effects. */
uint32_t suspicion_log_origin(const suspicion_log *log, uint64_t number);

/* Their number up to the record `until`. */
uint32_t suspicion_log_count(const suspicion_log *log, uint64_t until);
const wrong_suspicion *suspicion_log_get(const suspicion_log *log, uint32_t index);

#endif
