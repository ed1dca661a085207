/* What the files of confirm.h share. */
#ifndef DASIM_EXPLORE_CONFIRM_INTERNAL_H
#define DASIM_EXPLORE_CONFIRM_INTERNAL_H

#include "explore/confirm.h"
#include "run/run.h"

/* The most events of a run that repeats the steps of a search. */
enum { REPEATED_EVENTS = 100000 };

#define REQUESTS_LEFT_OUT "some requests or functions in `faults` are left out"

/* confirm.c */

void confirm_set_doubt(exploration *x, const char *words);
/* Only the scenario knows why its own property is false. */
void confirm_keep_reason(exploration *x, const char *reason);
/* The first attempt is made even after `--time`: the search can have used all of it. */
bool confirm_may_try_more(const exploration *x);
/* A property() can be false where a limit cuts a run, and true later. */
bool confirm_can_become_true(const exploration *x);

/* confirm_steps.c */

/* Does it depend on the seed whether a run repeats the steps? */
bool confirm_has_random_steps(const exploration *x);
/* Can other random numbers end the steps that repeat? */
bool confirm_repeats_draws(const exploration *x);
/* When the step happens, in a search with times. */
int64_t confirm_time_of_step(const exploration *x, guint step);
/* Returns a scenario that repeats the steps and fails as the search says, for g_free(), or NULL.
 * If a function of the scenario fails and `*error` is NULL, sets it. If `error` is NULL, a function
 * may fail. */
char *confirm_repeat_steps(exploration *x, catalogue *modules, char **error);

/* confirm_random.c */

/* In place of a property: an assertion, a module or a function of the scenario fails. */
extern const char confirm_a_failure[];

/* Repeats a run that a limit has cut, with a higher limit. NULL if `s` is NULL or cannot run. */
run_result *confirm_longer_run(const exploration *x, scenario *s, uint64_t seed);
/* What the run says about the property that the search has found false; NULL: nothing. */
const finding *confirm_finding_in(const exploration *x, const run_result *r);
/* A property() that is true where a limit cuts the run is inconclusive, and has no reason. */
bool confirm_is_true_in(const exploration *x, const run_result *r);
/* Is the property false early in a run of the scenario itself, and true later? A counterexample can
 * have such short latencies that it needs far more events to get there. */
bool confirm_becomes_true(const exploration *x, catalogue *modules);
/* The first of the random runs that violates this property; `wanted` is NULL: any. Returns its
 * description, or NULL if there is none. `detail` can be NULL; it gets a copy of detail_of(). */
char *confirm_violating_run(exploration *x, catalogue *modules, const char *wanted,
                            bool keeps_requests, char **detail);
/* A list of steps lets processes sleep one after the other, which can take longer than the
 * `duration`. Equal processes often make the same steps if they sleep together and none is
 * preempted. Returns the words for this run if it violates the property, otherwise NULL. */
char *confirm_run_in_lockstep(exploration *x, catalogue *modules, const char *wanted);

/* confirm_reasons.c */

/* Why a search that has seen all its states is no proof. The result can be in `text`. */
const char *confirm_why_no_proof(const exploration *x, GString *text);
/* In the scenario that repeats a search without times, one process sleeps at a time. */
bool confirm_sleeps_too_long(const exploration *x);
/* A past has no messages, so it does not show whether such a read was only too early. */
bool confirm_violates_final_read(const exploration *x);
/* Why no run has the violation that the search has found. */
const char *confirm_why_not_repeated(const exploration *x);

#endif
