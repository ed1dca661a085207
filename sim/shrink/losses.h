/*
 * Between which nodes a run has lost messages. A loss from or to a node that stops for ever looks
 * like a part of its crash. A loss between two nodes that work until the end demands more of an
 * algorithm, and a link that never delivers the message demands still more.
 */
#ifndef DASIM_SHRINK_LOSSES_H
#define DASIM_SHRINK_LOSSES_H

#include "run/run.h"

typedef enum loss_kind { LOSS_NONE, LOSS_TEMPORARY, LOSS_PERMANENT } loss_kind;

typedef struct losses losses;

losses *losses_new(void);
void losses_free(losses *l); /* NULL is allowed */
run_observer losses_observer(losses *l);

/* The worst loss between two nodes that work until the end. `permanent`: faults_permanent(). */
loss_kind losses_of_working_nodes(const losses *l, const scenario *s, const GArray *permanent);

#endif
