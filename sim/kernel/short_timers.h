/*
 * A periodic timer without its unit, 50 instead of 50 * DASIM_MS, makes a run a million times
 * slower. Such a run can be correct, so the kernel only counts these timers, for the explanation of
 * a run that ends early. The count is no part of the state of the world.
 */
#ifndef DASIM_KERNEL_SHORT_TIMERS_H
#define DASIM_KERNEL_SHORT_TIMERS_H

#include "kernel/world.h"

enum { SHORT_TIMER_MAX = 10000 }; /* ns */

/* A series of short timers that on_timer has armed, without a longer pause between them. */
typedef struct short_timers {
    uint64_t count;
    int64_t at, after; /* when the last one was armed, and for how long */
    uint16_t timer;
    uint8_t component;
} short_timers;

/* The series that is still going on; NULL: there is none, or it has only a few timers. */
const short_timers *world_short_timers(const world *w);

/* The shortest time in ns for which the component has armed a timer so far. 0 if it has armed none,
 * or has read its clock, with which it can measure any time. No part of the state, either. */
int64_t world_shortest_timer(const world *w, uint32_t component);
/* Also true if it has armed a timer for no time. */
bool world_has_read_clock(const world *w, uint32_t component);
/* Gives a restored world these two facts of the world that was saved. */
void world_copy_shortest_timers(world *w, const world *saved);

#endif
