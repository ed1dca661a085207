/*
 * What a run demands of an algorithm of the user. Such an algorithm can give its nodes fixed roles,
 * as a server on node 0, and can need time after a restart to copy its state from the others. It
 * declares neither. So a smaller scenario must stay within the fault model of the first run, or a
 * right algorithm can fail in it, too.
 */
#ifndef DASIM_SHRINK_FAULT_MODEL_H
#define DASIM_SHRINK_FAULT_MODEL_H

#include "run/run.h"

typedef struct fault_model fault_model;

/* An empty one, which its observer fills during a run of this scenario. */
fault_model *fault_model_new(const scenario *s);
void fault_model_free(fault_model *m); /* NULL is allowed */
run_observer fault_model_observer(fault_model *m);

/* After the first run: adds the crashes and pauses that its faults could have caused with other
 * seeds, and finds out whether the nodes can have fixed roles. */
void fault_model_complete(fault_model *m, const run_result *result);

/* True if `m` has one of these, compared with `first`:
 * - a client, a crash or a pause on another node, if the nodes can have fixed roles;
 * - a new crash or pause of a node that a parameter names, such as `coordinator`;
 * - with an algorithm of the user, more nodes that are down at once, no majority that stays up,
 *   or less than half of the time from a restart to the crash of another node. */
bool fault_model_exceeds(const fault_model *m, fault_model *first);
bool fault_model_is_of_user(const fault_model *m); /* its scenario has an algorithm of the user */
/* Was a run with fewer than so many nodes refused, because they can have fixed roles? */
bool fault_model_keeps_nodes(const fault_model *first, uint32_t nodes);

/* Has the node a client or a process, or can a request in `faults` go to it? */
bool node_has_work(const scenario *s, uint32_t node);

#endif
