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

#include "kernel/world.h"

#include <dasim.h>

/* All data are empty again: a new run begins. */
void services_clear(void);
/* Is there a service with this name? */
bool services_know(const char *name);

/* Sends a request to the service. `line`: as the program has written it. The answer arrives as a
 * message of this type, whose body is a service_ticket. */
void services_send(dasim_node *self, uint32_t type, const char *name, const char *line);
/* Copies the answer that has arrived; false: the node has crashed since the request. */
bool services_take_answer(const dasim_node *self, service_ticket ticket, char *line, size_t size);
/* The node has crashed: what it has sent before takes effect, but it gets no answer. */
void services_forget(const dasim_node *self);
/* If this answer says that its request had a wrong form, copies its text. */
void services_find_mistake(const char *line, char *text, size_t size);

#endif
