/*
 * When processes wait for the locks of their node (mutexes, monitors, semaphores and files), and
 * when they hold a mutex or the lock of a file: intervals like those of the locks between nodes. A
 * mutex whose owner has ended stays locked. For a file, a WAITING interval has `reads`, too.
 */
#ifndef DASIM_OBSERVE_LOCAL_LOCKS_H
#define DASIM_OBSERVE_LOCAL_LOCKS_H

#include "observe/intervals.h"

typedef struct local_locks local_locks;

/* `on_lock` receives each interval when it ends, INTERVAL_WAITING or INTERVAL_HOLDING. `client` is
 * the process; `resource` is a number that identifies the lock, `name` is "mutex m". */
local_locks *local_locks_new(void (*on_lock)(void *self, const interval *ended, const char *name),
                             void *self);
void local_locks_free(local_locks *l); /* NULL is allowed */
void local_locks_record(local_locks *l, const world *w, const record *r);
/* Reports all open intervals as if the run ended at time `at`, but leaves them open. */
void local_locks_report_open(const local_locks *l, int64_t at);
/* The run ends at time `at`: reports all intervals that are still open. */
void local_locks_end(local_locks *l, int64_t at);

#endif
