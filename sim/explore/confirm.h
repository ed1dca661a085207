/*
 * Compares the result of a search with runs of the scenario. A violation must happen again in a
 * run. And if nothing is violated in all runs, it is not in a few random ones. So a mistake of the
 * search does not become a proof: the result is inconclusive, and says why.
 */
#ifndef DASIM_EXPLORE_CONFIRM_H
#define DASIM_EXPLORE_CONFIRM_H

#include "explore/explore.h"

/* After explore_run(): sets the doubt of the exploration. Returns the run that violates a property
 * as the text of a scenario, for g_free(); NULL: there is none, or it never ends. */
char *explore_confirm(exploration *x, catalogue *modules);
/* After that: repeats the steps to each case of `reach` as a run, and sets `case_steps`. */
void explore_confirm_cases(exploration *x, catalogue *modules);

#endif
