/* The algorithms of a run, in one line. */
#ifndef DASIM_OBSERVE_STACK_NAME_H
#define DASIM_OBSERVE_STACK_NAME_H

#include "kernel/world.h"

#include <glib.h>

/* "mutex.coordinator on election.bully and memory.write_update": each component that clients use,
 * followed by the components that it uses and that are not yet named. If it uses several, they are
 * in parentheses: "top on (first and second on third)". `with_services`: false leaves
 * out "mutex." and the like. */
void stack_append_name(const world *w, bool with_services, GString *text);

typedef struct component_name {
    char text[256];
} component_name;

/* True if another component has the same algorithm. */
bool stack_has_twice(const world_config *config, uint32_t component);
/* The name of the algorithm. If the stack has it twice, the name of the lowest component that uses
 * this one comes first, or "run" if there is none: "bully.heartbeat". */
component_name stack_component_name(const world_config *config, uint32_t component);
/* "a.bully and b.bully": the first two of `components`, which has at least two bits. */
component_name stack_pair_name(const world_config *config, uint32_t components);

#endif
