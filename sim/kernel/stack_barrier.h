/*
 * A part of the stack that cannot be written, between the frames of a module and those of dasim's
 * callers. A loop that fills a local array without end fails there, so the run keeps its results.
 *
 * Two system calls for each job would double the time of some runs. So the barrier stays between
 * the jobs of a run, half a MiB below their callers. If dasim itself needs that much stack then,
 * the handler of SIGSEGV removes the barrier, and the next job places it again.
 */
#ifndef DASIM_KERNEL_STACK_BARRIER_H
#define DASIM_KERNEL_STACK_BARRIER_H

#include <stddef.h>

/* Jobs place a barrier only after a call with true. A call with false removes it. Only for the
 * thread of a single run, whose handler of SIGSEGV has a stack of its own. */
void stack_barrier_want(bool is_wanted);
/* A job begins. `unused` is the part of its stack that separates modules from its callers. */
void stack_barrier_place(const void *unused, size_t size);
/* These two can be called in the handler of a signal. */
bool stack_barrier_has(const void *address);
void stack_barrier_remove(void);

#endif
