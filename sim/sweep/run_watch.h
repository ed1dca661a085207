/*
 * The fork server watches the time of the run in each worker. The worker limits its processor time
 * itself, but that does not end a module that sleeps or blocks signals.
 *
 * A run is charged with the processor time of its worker, and with each interval in which the
 * worker has hardly used any. So a machine that is only busy ends no run.
 */
#ifndef DASIM_SWEEP_RUN_WATCH_H
#define DASIM_SWEEP_RUN_WATCH_H

#include <signal.h>
#include <stdint.h>
#include <sys/types.h>

enum { RUN_WATCH_INTERVAL_US = 50000 };
/* The reported exit status of a worker whose run was overdue. Workers ignore this signal. */
enum { RUN_WATCH_STATUS = SIGALRM };

typedef struct run_watch {
    volatile uint32_t *marks; /* shared with the worker (worker.h): odd during a run */
    uint32_t last_marks;
    int64_t used_us;    /* processor time of the worker at the last look */
    int64_t charged_us; /* to its present run */
} run_watch;

/* Before the fork of the worker. Returns false if there is no memory. */
bool run_watch_init(run_watch *w);
void run_watch_clear(run_watch *w);
/* To be called once in each interval. `limit_ms`: processor time of one run. */
bool run_watch_is_overdue(run_watch *w, pid_t worker, int64_t limit_ms);

#endif
