/*
 * The faults that happened in a run, counted by kind and by the state of the node at that time. A
 * random search that never crashes a holder, for example, has tested little.
 *
 * The state is the role that the algorithm gives to the node (leader, coordinator, token_holder).
 * Without a role, it is "holding" if a client of the node holds a resource, else "waiting" if one
 * waits for any service, else "idle". A node that does not run is "down". For a lost message, the
 * node is the receiver. Faults of all links have the state "links". In the epilogue of a run,
 * which the properties of dasim do not see, every fault has the state "after the workload".
 */
#ifndef DASIM_OBSERVE_FAULT_HITS_H
#define DASIM_OBSERVE_FAULT_HITS_H

#include "kernel/world.h"

#include <glib.h>

typedef struct fault_hits fault_hits;

/* The name of the fault that cuts or changes links with the present record, to be freed. NULL: the
 * record belongs to a repair. The record itself does not show this. */
typedef char *link_fault_name(const void *context);

fault_hits *fault_hits_new(const world *w, link_fault_name *name, const void *context);
void fault_hits_free(fault_hits *h); /* NULL is allowed */
observer fault_hits_observer(fault_hits *h);

/* Appends {"crash":{"holding":2,"idle":5},"lost message (loss)":{"idle":3}}, sorted by kind and
 * state. */
void fault_hits_append_json(const fault_hits *h, GString *text);

#endif
