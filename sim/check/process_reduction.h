/*
 * Which processes can still continue? Private to sim/check, for every_process_ends.c.
 *
 * Idea: Holt reduces a graph of processes. A process that does not wait can continue. A process
 * that waits can continue if those who can end its wait can: the owner of a mutex, all owners of a
 * file lock, one of the processes that have the other end of a pipe, any process for a message or a
 * semaphore. When no more processes can be marked in this way, the others wait forever. A process
 * that reads a flag in an endless loop waits, too: for any process that can change the flag. A
 * process on a node that stays paused cannot continue.
 *
 * A process is without hope since the last moment that could have changed this: one of the
 * processes in question began to wait or ended, or a process closed the other end of a pipe. If a
 * component should have answered, the first fault that can have prevented this counts.
 */
#ifndef DASIM_CHECK_PROCESS_REDUCTION_H
#define DASIM_CHECK_PROCESS_REDUCTION_H

#include "check/process_graph.h"

/* Sets `continues` of all processes. `requests_come`: a process that serves and waits for a request
 * will receive one; with `only_users`, not through an object that no client uses. */
void process_graph_reduce(process_graph *g, bool requests_come);
/* Corrects `hopeless` of the processes that cannot continue. */
void process_graph_date(process_graph *g);

#endif
