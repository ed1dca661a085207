/*
 * Happened-before among the processes of one node: vector clocks (C. Fidge, 1988; F. Mattern,
 * 1989). Each process has a clock, and so has each object by which processes synchronise. A release
 * adds the clock of the process to that of the object; an acquire does the opposite. (L. Lamport,
 * "Time, clocks, and the ordering of events", CACM 21(7), 1978.)
 *
 * A moment is a point in the execution of a process (an epoch of FastTrack: C. Flanagan, S. Freund,
 * PLDI 2009). One comparison shows whether it happened before what another process does now.
 */
#ifndef DASIM_CHECK_PROCESS_ORDER_H
#define DASIM_CHECK_PROCESS_ORDER_H

#include <stddef.h>
#include <stdint.h>

typedef struct process_order process_order;

typedef struct moment {
    uint32_t process, count;
} moment;

/* memory: limit in bytes for all clocks. */
process_order *process_order_new(size_t memory);
void process_order_free(process_order *o);

/* Each of these returns the ID of a new process, from 0. Its clock begins with that of an object
 * (ORDER_NONE: at zero) or with that of its parent. */
#define ORDER_NONE UINT32_MAX
uint32_t process_order_begin(process_order *o, uint32_t object);
uint32_t process_order_fork(process_order *o, uint32_t parent);
/* As process_order_fork(). If the parent knows all that the process `ended` has done, the child
 * continues this process and has its ID. So clocks do not grow with each child of a server. */
uint32_t process_order_fork_after(process_order *o, uint32_t parent, uint32_t ended);
/* The process has waited for the end of the child. */
void process_order_join(process_order *o, uint32_t process, uint32_t child);

/* Returns the ID of a new object, from 0. */
uint32_t process_order_object(process_order *o);
void process_order_release(process_order *o, uint32_t process, uint32_t object);
void process_order_acquire(process_order *o, uint32_t process, uint32_t object);
/* Sets the clock of the object to zero: the releases so far order no later acquire. */
void process_order_clear(process_order *o, uint32_t object);
/* Adds the clock of one object to that of another. */
void process_order_pass(process_order *o, uint32_t from, uint32_t to);

moment process_order_now(const process_order *o, uint32_t process);
/* True if the moment happened before what the process does now. This includes its own moments. */
bool process_order_knows(const process_order *o, uint32_t process, moment m);

/* True if the memory limit was reached. From then on the answers have no meaning. */
bool process_order_is_full(const process_order *o);

#endif
