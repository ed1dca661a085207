/*
 * The run that a search has found, as a scenario that anybody can run: the file of the user with
 * processes instead of its clients, and with faults that let each message arrive in its turn.
 */
#ifndef DASIM_EXPLORE_COUNTEREXAMPLE_H
#define DASIM_EXPLORE_COUNTEREXAMPLE_H

#include "explore/explore.h"

/* One attempt keeps the exact times, so the run decides the order at each instant. The attempts
 * after it make the steps late by random times. */
enum { COUNTEREXAMPLE_EXACT = 6, COUNTEREXAMPLES = 39 };

/* Does a step depend on random numbers? A scenario can choose only its seed, so its run has the
 * same violation, but perhaps other steps. */
bool counterexample_draws(const exploration *x);
/* Do two clients hold a resource only at the instant at which one of them must release it? Its
 * process in the scenario then holds it longer. */
bool counterexample_is_tie(const exploration *x);

/* The text of the scenario, for g_free(). NULL: the run never ends, or no run has its steps in this
 * order. If the search lacks ages, also if the scenario does not allow the times of this attempt.
 *
 * Steps at the same tick happen a little later, one after the other. That can change what an
 * algorithm does that compares times. And the search can have an order that no run has, although it
 * does not matter. So there are several texts, with `attempt` from 0 to COUNTEREXAMPLES - 1: try
 * them until one violates the same. `seed` replaces that of the scenario. */
char *counterexample_text(const exploration *x, const scenario *s, uint32_t attempt, uint64_t seed);

#endif
