/*
 * Which properties must hold in a scenario, and which search decides each of them. What they say of
 * clients, leaders, pages and processes is decided by the main search; some properties of locks
 * need searches of their own.
 */
#ifndef DASIM_EXPLORE_PROPERTIES_H
#define DASIM_EXPLORE_PROPERTIES_H

#include "explore/explore.h"

/* Do clients use the service of the property? A search does not follow the calls of a component to
 * the lock or the memory below it. True if the property has no service. */
bool properties_concern_clients(const exploration *x, const property *p);
/* Prepares the searches for all properties that are promised or expected. The clients are known. */
void properties_find(exploration *x);
/* Chooses the properties that need the entries of the clients again, before their search. With
 * `has_extra_grants`, even a client with few entries can violate bounded_bypass. */
void properties_find_of_lock(exploration *x, bool has_extra_grants);
/* Why no search of this scenario can decide the property, even if it is expected to hold. NULL:
 * no reason is known. Equal reasons have the same address. */
const char *properties_obstacle(const exploration *x, const property *p);
/* Is there a property that should hold, but has no verdict? */
bool properties_are_left_out(const exploration *x);

#endif
