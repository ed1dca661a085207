/*
 * Single steps of single nodes, for a search through all runs of a world (sim/explore).
 *
 * The search decides what happens next, so nothing is scheduled: each step returns what the node
 * has sent, and the world forgets it. Timers stay armed, and the search lets them expire. What a
 * node is can be saved and loaded: whether it is up, its armed timers, the states and the stable
 * storages of its components. Counters of the kernel (records, draws, incarnations) are not part of
 * it, because no handler can see them.
 *
 * The clocks of all nodes always show the same time, STEPS_NOW. When the search lets time pass, it
 * moves the times in states, messages and timers into the past instead. So a node that waits for
 * the same things is the same, whenever that is.
 */
#ifndef DASIM_KERNEL_STEPS_H
#define DASIM_KERNEL_STEPS_H

#include "kernel/world.h"

#define STEPS_NOW (INT64_C(1) << 50) /* ns; 13 days */

/* A message that a step has sent. */
typedef struct sent_message {
    uint32_t to, component, type, size;
    const void *body; /* valid during the call */
    uint64_t record;  /* for a message_taker: the number of its SEND */
} sent_message;

typedef void (*message_taker)(void *context, const sent_message *m);

/* Instead of world_start(). All nodes are down. `is_timed`: does it matter when a timer expires? If
 * not, it can expire at any moment. */
void steps_begin(world *w, bool is_timed);

/* Before steps_node_size(). The disk of a node is then a part of it. At each crash with unsynced
 * writes, the chooser decides (PURPOSE_DISK) whether all of them are kept (0) or lost (1). */
void steps_add_disks(world *w);
/* With disks: does a component of the node store something, although it has never synced? */
bool steps_store_without_disk(const world *w, uint32_t node);

/* Has steps_begin() been called? */
bool steps_have_begun(const world *w);

/* What a node is, without padding between its parts. */
size_t steps_node_size(const world *w);
void steps_save_node(const world *w, uint32_t node, void *to);
void steps_load_node(world *w, uint32_t node, const void *from);

/* Each step handles one event of the node. `take` receives its messages in the order of sending. In
 * a run, those to itself arrive at the same instant, but after everything that is already due then.
 * Returns false if a module has failed: world_failure() says how, and the world can no longer be
 * used. */
bool steps_boot(world *w, uint32_t node, message_taker take, void *context);
bool steps_crash(world *w, uint32_t node, message_taker take, void *context);
bool steps_receive(world *w, uint32_t node, uint32_t from, const sent_message *m,
                   message_taker take, void *context);
bool steps_request(world *w, uint32_t node, uint32_t component, uint32_t op, const void *arg,
                   size_t size, message_taker take, void *context);
/* Returns false if the algorithm does not accept the message yet: then there is no such step.
 * After a failure in `accepts`, it returns true, so that the step of this message reports it. */
bool steps_accept(world *w, uint32_t node, uint32_t from, const sent_message *m);
/* `timer`: 0 to steps_timers() - 1, those of all components, bottom first. */
bool steps_expire(world *w, uint32_t node, uint32_t timer, message_taker take, void *context);

uint32_t steps_timers(const world *w);
const char *steps_timer_name(const world *w, uint32_t timer); /* NULL: it has none */
/* Time until the timer expires, ns; 0 if that does not matter; -1: it is not armed. */
int64_t steps_timer_left(const world *w, uint32_t node, uint32_t timer);
/* If it does not matter: the duration with which the timer was armed since the node was loaded, ns;
 * 0 if it was not. */
int64_t steps_timer_duration(const world *w, uint32_t node, uint32_t timer);
/* Is the timer armed, and was this done with a duration of 0 since the node was loaded? */
bool steps_timer_is_zero(const world *w, uint32_t node, uint32_t timer);

/* The time that the handlers of the next steps read; STEPS_NOW if never called. */
void steps_set_clock(world *w, int64_t now);
/* A bit for each component that has read it in the last step. */
uint32_t steps_clock_readers(const world *w);

/* Does a field of the type DASIM_TIME with this value contain a time? Other values, such as 0, have
 * a meaning of their own. So a search must refuse a duration of 6.5 to 26 days in such a field. */
static inline bool steps_is_time(int64_t value)
{
    return value >= STEPS_NOW / 2 && value < STEPS_NOW * 2;
}

/* Early in a run, times are as small as the durations that such fields can contain, too. So a trial
 * with an early clock marks them: they are STEPS_MARK ns after a whole microsecond. */
enum { STEPS_MARK = 377 };

static inline bool steps_is_early_time(int64_t value)
{
    return value > -STEPS_NOW && value < STEPS_NOW && (value - STEPS_MARK) % 1000 == 0;
}

/* How times change: all become earlier by `by` (ns; it can be negative). Those that are then
 * `oldest` or earlier become `floor`, and each further one `step` later than the one before. */
typedef struct time_shift {
    int64_t by, oldest, floor, step;
    uint32_t scatter; /* not 0: a seed; each old time is earlier by a further 0 to 15 `step`s */
    bool is_early;    /* the times are those of steps_is_early_time() */
    int64_t max_age;  /* a result: STEPS_NOW minus the earliest time so far, or 0 */
} time_shift;

/* The times in the declared fields of a node, and its timers. Returns the shift for further times:
 * its `floor` is later by `step` for each old time of the node. */
time_shift steps_shift_node(world *w, uint32_t node, time_shift shift);
time_shift steps_shift_message(const world *w, uint32_t component, uint32_t type, void *body,
                               uint32_t size, time_shift shift);
/* A bit for each component of the node that has stored a time. */
uint32_t steps_with_times(const world *w, uint32_t node);
/* Does one of the fields contain a time? */
bool steps_have_time(const world *w, const dasim_field *fields, const void *body, uint32_t size);
/* Sets the times in the fields to 0. */
void steps_forget_times(const world *w, const dasim_field *fields, void *body, uint32_t size);
/* What byte `at` of a saved node is: "field 'asked' of the state of mutex.coordinator". */
void steps_describe_byte(const world *w, size_t at, char *text, size_t size);

#endif
