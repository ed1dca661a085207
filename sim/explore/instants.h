/*
 * Messages of a node to itself need no time. But in a run, they arrive after everything else that
 * is due at the same instant. So the search has states in which they wait. Only the same node makes
 * steps then, and no time passes.
 *
 * Mostly, this changes nothing: what happens before they arrive could also happen before the step
 * that has sent them. Then they arrive in this step, and there are no such states.
 *
 * With `sees_nodes`, they always wait, each of them is a step, and other nodes make steps, too.
 * Any node can then crash, also within a step, or start again, and messages can fail.
 */
#ifndef DASIM_EXPLORE_INSTANTS_H
#define DASIM_EXPLORE_INSTANTS_H

#include "explore/successors.h"

/* The last node of the state in the row whose messages to itself wait; the number of nodes if there
 * is none. */
uint32_t instant_node(const successors *s);
/* Can such messages wait in this search? If not, notes that the result must say so. */
bool instant_is_searched(successors *s);
/* The node can send itself messages now. Takes the steps after which they wait, if that matters. */
void instant_begin(successors *s, uint32_t node);
/* Takes all steps from a state in which messages of this node to itself wait. */
void instant_go_on(successors *s, uint32_t node);
/* A step is complete that is only tried. */
void instant_try(successors *s, const origin *step);

#endif
