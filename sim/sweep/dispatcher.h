/*
 * Assigns batches to workers and receives their results. Each worker has a slot. How frames travel
 * between processes is the task of pool.h (workers on this machine) and sim/mpi.
 */
#ifndef DASIM_SWEEP_DISPATCHER_H
#define DASIM_SWEEP_DISPATCHER_H

#include "sweep/frames.h"
#include "sweep/result.h"
#include "sweep/work.h"
#include "sweep/worker.h"

/* Functions for the results. If one returns false, the sweep ends. */
typedef struct dispatcher_events {
    bool (*on_result)(void *context, uint32_t cell, const result *r, const void *packed,
                      size_t size);
    bool (*on_failure)(void *context, uint32_t cell, uint64_t seed, failure_kind kind,
                       const char *reason);
    void *context;
} dispatcher_events;

typedef struct dispatcher dispatcher;

dispatcher *dispatcher_new(work *w, uint32_t slots, const run_limits *limits,
                           const dispatcher_events *events);
void dispatcher_free(dispatcher *d);

/* Appends the next batch for a slot as a frame. Returns false if the slot should not get one now:
 * it has two batches, or no runs are left. With two, a worker never waits for the next batch. */
bool dispatcher_assign(dispatcher *d, uint32_t slot, GByteArray *out);
/* Handles a frame from a slot. Returns false if the frame is damaged, so that the worker should be
 * ended, or, with *is_over, if the sweep ends. */
bool dispatcher_receive(dispatcher *d, uint32_t slot, frame *f, bool *is_over);
/* The worker of a slot has exited, and all its frames were handled. `status`: of waitpid(). After
 * this, the slot is empty and ready for a new worker. Returns false if the sweep ends. */
bool dispatcher_worker_exited(dispatcher *d, uint32_t slot, int status);
bool dispatcher_is_over(const dispatcher *d); /* no runs are left */

#endif
