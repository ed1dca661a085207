/*
 * A worker: a process that receives batches, runs them and sends the results. It exits when its
 * socket is closed. It can also be ended at any time by a faulty module or from outside; runs whose
 * results were not sent are then done again.
 */
#ifndef DASIM_SWEEP_WORKER_H
#define DASIM_SWEEP_WORKER_H

#include "sweep/cells.h"

#include "confine/confine.h"

/* Why a run has no result. */
typedef enum failure_kind {
    FAILURE_CRASHED = 1, /* a signal ended the process */
    FAILURE_HANGS,       /* the run exceeded its processor time */
    FAILURE_MEMORY,      /* the run exceeded its memory */
    FAILURE_KILLED,      /* workers were killed from outside again and again */
    FAILURE_SCENARIO,    /* the scenario cannot be loaded or run, or a callback failed */
    FAILURE_STOPPED,     /* an algorithm could not continue: dasim_leave() */
    FAILURE_KINDS
} failure_kind;
const char *failure_name(failure_kind kind); /* "crashed": databases contain it */

/* A FRAME_BATCH contains the cell, the number of seeds, the first seed, and the distance from each
 * seed to the next. The worker answers with a FRAME_RESULT (cell, packed result) or a FRAME_FAILED
 * for each seed, in the same order. It increases *marks before and after each run. */
void worker_run(loader *l, int socket, const run_limits *limits, volatile uint32_t *marks);

#endif
