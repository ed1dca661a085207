/* When the steps of the run that a search has found happen in the scenario that repeats it. */
#ifndef DASIM_EXPLORE_SCHEDULE_H
#define DASIM_EXPLORE_SCHEDULE_H

#include "explore/counterexample.h"

typedef struct schedule {
    int64_t *at;    /* ns, by index of the step; the last element is the end */
    int64_t gap;    /* ns between steps at the same tick */
    bool pauses;    /* a node also pauses to let steps come before a timer of 0, or a due one */
    uint32_t seed;  /* not 0: nodes pause in a random order */
    bool is_strict; /* the scenario must allow its times, see schedule_make() */
    int64_t latency[SEARCH_NODES_MAX][SEARCH_NODES_MAX]; /* ns; counterexample.c sets it */
} schedule;

static inline const search_step *step_at(const exploration *x, guint i)
{
    return &g_array_index(x->result.steps, search_step, i);
}

static inline bool step_is_timer(const search_step *s)
{
    return !s->is_message && input_is_timer(s->input);
}

/* Returns false if the order of the run is not possible in this attempt. The nodes start together
 * at time 0. In both cases, `at` is for g_free(). */
bool schedule_make(schedule *s, const exploration *x, uint32_t attempt);
/* True if a request does not have its time of the search. */
bool schedule_moves_request(const exploration *x, const schedule *t);
/* Directly after the last step. The messages that are still in flight arrive then or later. */
int64_t schedule_end(const exploration *x, const schedule *t);
/* Does a step come before a timer that is due, or before a message of its node to itself? */
bool schedule_has_ties(const exploration *x);
/* At one instant, timers and messages come in the order of the run, unless nodes pause. */
static inline bool schedule_fixes_order(const exploration *x, const schedule *t)
{
    return !schedule_has_ties(x) || (t->pauses && t->seed == 0);
}
/* When the message arrives at its node. It must have a step in which it arrives. */
int64_t schedule_arrival(const exploration *x, const schedule *t, const search_message *m);
/* With `accepts`: does the message wait at its node, because no latency of its link is so long? The
 * search lets other steps pass it even if it is accepted, but a run does not. */
bool schedule_is_overdue(const exploration *x, const search_message *m);
/* A latency that the link of such a message allows. */
int64_t schedule_latency_before_wait(const exploration *x, const schedule *t,
                                     const search_message *m);
/* Can the steps pass a message that waits, at a moment at which a run would handle it? */
bool schedule_can_pass_message(const exploration *x);
/* Is step i + 1 handled at the same instant as step i? */
bool schedule_joins_next(const exploration *x, const schedule *t, guint i);
/* Does the node pause, so that step i happens at the same instant as another one? */
bool schedule_waits(const exploration *x, const schedule *t, guint i);
/* When this pause begins, if step i is the first one of its node. */
int64_t schedule_paused_at(const exploration *x, const schedule *t, guint i);
/* When the node handles step i. */
int64_t schedule_handled_at(const exploration *x, const schedule *t, guint i);

#endif
