/* Any process can post a semaphore or signal a condition, so a server can wait there for a request.
 * These functions find waits for which this is no good explanation. They need a reduction without
 * requests. Private to sim/check, for every_process_ends.c. */
#ifndef DASIM_CHECK_PROCESS_HOLDERS_H
#define DASIM_CHECK_PROCESS_HOLDERS_H

#include "check/process_graph.h"

/* Sets `is_in_cycle` of each process that is one of several in a cycle. Each waits for a lock that
 * the next one holds; a semaphore counts if it is used as a lock. `is_certain`: no other process
 * could post it. */
void find_cycles_of_locks(process_graph *g, bool is_certain);
/* It waits for such a lock, and the holder has ended, or waits for a semaphore, a condition or the
 * other end of a connection, or for a request although this process has already taken one. Waits
 * with timeouts count if they have filled the second half of the run. */
bool waits_for_idle_holder(const process_graph *g, const process *p);
/* It is a server that has waited for a lock during the second half of the run. The holder has kept
 * the lock all that time, has made steps, and has looked for no request. Instead, it can have
 * waited for children or at an unnamed pipe, while all processes that could end its wait did so. */
bool waits_for_busy_holder(const process_graph *g, const process *p);
/* It is a server that has waited for a lock or for room during the second half of the run, and the
 * processes that could end the wait only repeat the same steps. `all_repeat`: the result of the
 * second function, for a wait that any process could end. */
bool waits_for_loops(const process_graph *g, const process *p, bool all_repeat);
bool all_repeat_or_need_room(const process_graph *g);

#endif
