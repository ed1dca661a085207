/*
 * A component that is the client of another one does not stop its requests when faults stop. So
 * some of them can be pending at the end of any run, however long it is. The pace at which the
 * lower component has served other requests shows whether such a wait says anything.
 */
#ifndef DASIM_CHECK_PACE_H
#define DASIM_CHECK_PACE_H

#include "check/property.h"

typedef struct pace {
    int64_t longest; /* wait of a served request */
} pace;

/* Does another component use this one? False for STACK_MAX. */
bool has_upper_client(const world *w, uint32_t component);

/* The record serves a request that was made at the time `since`. */
static inline void pace_serve(pace *self, int64_t since, const record *r)
{
    self->longest = MAX(self->longest, r->at - since);
}

/* `result` is about a request to the component that has been pending since this time. A violation
 * becomes inconclusive if the request is recent, or has waited at most twice as long as a served
 * one. It never holds: a deadlock or a lost request looks the same at first. */
void pace_doubt(const pace *self, const world *w, uint32_t component, int64_t since, run_end end,
                finding *result);

#endif
