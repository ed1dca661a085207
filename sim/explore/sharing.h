/* Processes that depend on the answers that they get, or share their node with others. */
#ifndef DASIM_EXPLORE_SHARING_H
#define DASIM_EXPLORE_SHARING_H

#include "explore/explore.h"

/* Are those of the scenario such processes? */
bool sharing_is_possible(const scenario *s);
/* Channels keep tables for many processes. Here they get only those that exist: so a node is
 * smaller, and does the same. Before the world is made. */
void sharing_shrink_tables(exploration *x);
/* That has also given each transport the smallest `pool`. If the search has used one, it gets its
 * pool back, and this returns true: the search must begin again. */
bool sharing_restore_tables(exploration *x);
/* Sets the processes of the search, and what must hold of them. Returns NULL, or why they cannot be
 * explored. */
const char *sharing_read_processes(exploration *x);
void sharing_clear(exploration *x);

#endif
