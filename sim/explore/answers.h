/*
 * What the clients are told in the run that a search has found. The scenario that repeats this run
 * lacks their further requests. With other answers, it could violate a property that
 * `allows_later_writes` only because it lacks such a write.
 */
#ifndef DASIM_EXPLORE_ANSWERS_H
#define DASIM_EXPLORE_ANSWERS_H

#include "check/property.h"

typedef struct answers answers;

/* Of the component that `p` judges. `is_whole`: the run has no answer after its last step. */
answers *answers_new(const world *w, const property *p, bool is_whole);
void answers_free(answers *a); /* NULL is allowed */

/* The next record of the run that was found. */
void answers_add(answers *a, const world *w, const record *r);

/* The steps are over at this time of the observed runs, ns. From then on, open requests may get
 * their answers, unless the run that was found is whole. */
void answers_set_end(answers *a, int64_t end);
/* Has each node got the same answers in the last run that this has observed? */
struct run_observer answers_observer(answers *a);
bool answers_are_repeated(const answers *a);

#endif
