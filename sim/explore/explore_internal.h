/* What explore.c needs of prepare.c. */
#ifndef DASIM_EXPLORE_EXPLORE_INTERNAL_H
#define DASIM_EXPLORE_EXPLORE_INTERNAL_H

#include "explore/explore.h"

/* Names the line of this key of the scenario, or else that of `run`. A reason that is about a call
 * of a process names the line of this call itself. */
bool explore_refuse(const scenario *s, GError **error, const char *key, const char *reason);
/* Returns false and an error if a function of property() or `reach` depends on more than the run
 * that it sees. A variable would keep its value from one run of the search to another. */
bool explore_check_functions(const scenario *s, GError **error);
/* Why a process cannot be explored; NULL: no reason is known. */
const char *explore_process_error(const exploration *x);
/* Returns false and an error if the times have too many ticks. If a handler uses half of a measured
 * time, each tick asks for a shorter one, and the last value is none of the scenario. */
bool explore_apply_times(exploration *x, GError **error);
/* Changes the times as the search needs it. Returns false and an error if that is not possible. */
bool explore_adapt_times(exploration *x, GError **error);

#endif
