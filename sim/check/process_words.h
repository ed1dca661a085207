/* What processes wait for, in words. Private to sim/check, for every_process_ends.c. */
#ifndef DASIM_CHECK_PROCESS_WORDS_H
#define DASIM_CHECK_PROCESS_WORDS_H

#include "check/process_graph.h"

/* Lists the stuck processes, and those for which they wait. Those that are without hope since the
 * same time stand together. */
GString *list_stuck_processes(const process_graph *g, bool is_certain);

/* "serving: server (line 7) in p:accept(socket 3)"; returns the number of these processes.
 * `names_takers`: also says which process has taken a semaphore for which one of them waits. */
guint list_other_processes(const process_graph *g, GString *text, bool serving, bool names_takers);
/* "b (line 7) waited in p:receive() from 2.00 ms" */
GString *describe_ended_wait(const process_graph *g, const process *p);
/* `p` has started again after the wait, and `holder` has ended with the resource. To be freed. */
char *describe_wait_for_ended(const process_graph *g, const process *p, const process *holder,
                              const ended_wait *wait);

#endif
