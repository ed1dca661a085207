/*
 * Watches a run, and writes what happened to its messages by chance as rules of a scenario: a
 * message that a link has lost is `drop("GRANT", nth(2), { from = 0, to = 1 })`. With these rules,
 * the same happens without chance.
 */
#ifndef DASIM_SHRINK_WITNESS_H
#define DASIM_SHRINK_WITNESS_H

#include "run/run.h"

typedef struct witness witness;

witness *witness_new(void);
void witness_free(witness *w);
run_observer witness_observer(witness *w);

/* A rule, and the time at which its message was sent. */
typedef struct witnessed_rule {
    message_rule rule;
    int64_t at;
} witnessed_rule;

/* Appends a rule for each message that was lost or duplicated by chance, in their order. `rules`:
 * GArray of witnessed_rule. */
void witness_misfortunes(const witness *w, GArray *rules);

/* Returns the shortest delay of a message, but at most `max`, and appends a rule for each message
 * that took longer. The wait at a paused or slow node does not count. -1: no delay is known. */
int64_t witness_delays(const witness *w, int64_t max, GArray *rules);

#endif
