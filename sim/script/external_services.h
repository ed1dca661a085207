/*
 * The services of Maelstrom: nodes to which a program can send requests, as it does with other
 * nodes. They never fail, and no partition separates them.
 *
 *   lin-kv    keys with values; linearizable
 *   seq-kv    the same, but only sequentially consistent: a node can read old values
 *   lww-kv    five copies, which exchange their values now and then; the last write wins
 *   lin-tso   increasing numbers
 */
#ifndef DASIM_SCRIPT_EXTERNAL_SERVICES_H
#define DASIM_SCRIPT_EXTERNAL_SERVICES_H

#include <dasim.h>
#include <stdbool.h>

/* All data are empty again: a new run begins. */
void services_clear(void);
/* Is there a service with this name? */
bool services_know(const char *name);

/* A request of the node is on its way to the service. `line`: as the program has written it.
 * Returns true if its answer will be the next one at this node. */
bool services_send(dasim_node *self, const char *name, const char *line);
/* Copies the next answer that has arrived at this node; false: there is none. Requests that have
 * arrived at a service until now take effect. */
bool services_take_answer(dasim_node *self, char *line, size_t size);
/* After this time on the clock of the node, the next answer arrives; INT64_MAX: never. */
int64_t services_delay(const dasim_node *self);
/* The node has crashed: what it has sent before takes effect, but it gets no answer. */
void services_forget(const dasim_node *self);

#endif
