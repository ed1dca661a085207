/*
 * Watches a run, and finds the groups of processes that can need each other. Two processes are
 * partners if they or their children have opened the same object by its name: a semaphore, a mutex,
 * a monitor, a segment, a file or a named pipe. A group also contains the partners of partners.
 *
 * A wrong address can be the mistake, so all sockets count as one object, and so do all mailboxes.
 * If a process waits in the end for something that is no such object, such as a variable of Lua or
 * an indication, any process can be its partner.
 */
#ifndef DASIM_SHRINK_PARTNERS_H
#define DASIM_SHRINK_PARTNERS_H

#include "run/run.h"

typedef struct partners partners;

partners *partners_new(const scenario *of);
void partners_free(partners *p);
run_observer partners_observer(partners *p);

/* Processes have the numbers that they have in the scenario. */
bool partners_are_together(const partners *p, uint32_t a, uint32_t b);
/* Puts the groups of two processes together. */
void partners_join(partners *p, uint32_t a, uint32_t b);

/* Processes wait in the end, but only for locks and children. A missing process cannot cause such a
 * wait, because it holds no lock. */
bool partners_wait_only_for_holders(const partners *p);

#endif
