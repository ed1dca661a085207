/* The functions that the files of this folder share. Only sim/kernel includes this. */
#ifndef DASIM_KERNEL_INTERNAL_H
#define DASIM_KERNEL_INTERNAL_H

#include "kernel/data.h"

/* ------------------------------------------------------------------------- a new world */

void *kernel_allocate(size_t size); /* set to zero; aborts if there is no memory */
world *world_build(const world_config *config, world_mode mode, const char **error);
const char *layout_build(world *w); /* returns NULL, or why there can be no such world */
/* The first field that ends after `size` bytes, and its end; NULL: there is none. */
const dasim_field *fields_outside(const dasim_field *fields, uint64_t size, uint32_t nodes,
                                  uint32_t resources, uint64_t *end);

/* ---------------------------------------------------------------------------- the loop */

void events_overflow(world *w); /* too many events are pending */

void calls_drain(world *w);
void calls_forget(world *w); /* drops all pending calls */
void call_push(world *w, uint32_t node, uint32_t component, bool is_request, uint32_t op,
               const void *arg, size_t size);
/* The running handler counts messages until a crash. The handler of its last call, or those of all
 * pending calls of its step, will continue with this count. */
void call_continue_count(world *w);
void calls_share_count(world *w);
/* All functions of modules run inside of `work`. Returns false if one of them was abandoned; the
 * failure is then recorded. */
bool modules_run(world *w, void (*work)(world *w, void *context), void *context);
/* Records the first failure of a module, and stops the world. `line` and `peer`: see
 * module_failure. */
void module_fail(world *w, module_error error, const char *text, uint32_t line, uint32_t peer);
/* The same for a mistake that is not found in a call of the handler, but by a later check. */
void module_fail_later(world *w, module_error error, const char *text);

/* ----------------------------------------------------------------------- waiting events */

void node_wake(world *w, uint32_t node, core *c); /* continue with waiting events */
void wake_later(world *w, uint32_t node, core *c, int64_t at, wake_kind kind);
void wait_add(world *w, core *c, uint32_t node, uint32_t slot); /* adds one, which wakes the node */
/* Does an alarm wait? Alarms pass the messages that wait at a slow node, but not each other. */
bool wait_has_alarm(const world *w, core *c);
void wait_put(world *w, core *c, uint32_t slot); /* adds a message that must wait */
/* The node has refused all messages up to this slot. SLAB_NONE: it is asked about all again. */
void wait_set_refused(world *w, const core *c, uint32_t slot);
/* The same with SLAB_NONE for all nodes, which are woken: a link may no longer keep the order. */
void wait_forget_refused(world *w);
/* Removes the first event that can be handled and returns its slot. SLAB_NONE: there is none, or
 * its service time begins only now. */
uint32_t wait_take(world *w, core *c, wake_kind kind);
/* Does the algorithm handle this message now? Only inside of modules_run(). */
bool message_is_accepted(world *w, const event *e, const void *body);
bool event_is_accepted(world *w, uint32_t slot); /* true for events that are no messages */

extern const dasim_api kernel_api;

/* ----------------------------------------------------------------------------- blocks */

void *block_new(size_t size); /* set to zero, between unusable pages */
void block_free(unsigned char *block, size_t size);
/* Gives the pages of a block another address, and returns that of the block. `to`: where the pages
 * begin; 0: anywhere. */
void *block_move(unsigned char *block, size_t size, uintptr_t to);
/* The same for memory that modules can read, but not write. It gets a copy of `bytes`. */
void *constant_new(const void *bytes, size_t size);
void constant_free(const void *block, size_t size);
/* Bytes before a block of this size where a write does not crash; at most NEAR_BYTES. */
size_t block_unused_before(size_t size);
/* Is the address in the block, or in the unusable pages around it? */
bool block_is_near(const unsigned char *block, size_t size, const void *address);

/* ------------------------------------------------------------------------------ disks */

void disks_need(world *w); /* creates them if there are none */
void disks_calm(world *w); /* see world_calm() */
/* In a replay: learns from a NOTE whether the disk is broken, and whether a sync has failed. A
 * note of the bottom component with the same text has the same record as a fault of when(), also
 * the same cause, so no replay can distinguish them. */
void disk_follow(world *w, const record *note);
size_t disks_bytes(const world *w);
bool disk_sync(world *w, uint32_t node, uint32_t component); /* dasim_sync() */
void disk_crash(world *w, uint32_t node, stable_loss loss);
/* What the disk has of a component; NULL: the component has never synced. */
unsigned char *disk_copy(const world *w, uint32_t node, uint32_t component);
void disk_set_copy(world *w, uint32_t node, uint32_t component, const void *copy);
/* If the component has synced before, its disk now has what its stable storage has. */
void disk_renew_copy(world *w, uint32_t node, uint32_t component);
/* Does the component store something on this node, although it has never synced there? */
bool disk_lacks_data(const world *w, uint32_t node, uint32_t component);
/* What the next crash of the node within a handler loses. */
void disk_plan_loss(world *w, uint32_t node, stable_loss loss);
stable_loss disk_planned_loss(const world *w, uint32_t node);
int64_t disk_busy_until(const world *w, uint32_t node);
/* Lets events wait until a sync has ended. At a slow node they wait anyway: see node_wake(). */
void disk_delay_events(world *w, uint32_t node);

/* ---------------------------------------------------------------------- foreign modules */

/* The algorithm of a foreign module, with handlers that give each node its own heap and variables.
 * They are in the state of the component, after what the module itself declares. */
const dasim_algorithm *foreign_algorithm(const dasim_algorithm *a);
/* What a node needs for them. `a`: the result of foreign_algorithm(). */
size_t foreign_bytes(const dasim_algorithm *a);
/* Moves the blocks of the world to the addresses that the pointers of its nodes mean. Another world
 * can be there, and moves away. */
void foreign_take_place(world *w);
void foreign_leave_place(world *w);
bool foreign_is_after_variables(const void *address);
void foreign_end_line(world *w); /* emits what a handler has printed since its last line */

/* Before and after each handler of a foreign module, see heaps.c. */
void heap_watch(world *w);
void heap_watch_end(void);
void heap_check(world *w, const unsigned char *heap);

/* ----------------------------------------------------------------------------- clocks */

bool clocks_are_needed(const clock_config *c);
void clocks_init(world *w);
void clocks_need(world *w); /* creates the clocks if there are none */
int64_t clock_local(const world *w, uint32_t node, int64_t at);
/* The first simulated time, not before now, at which the node's clock shows `local` or more. */
int64_t clock_simulated(const world *w, uint32_t node, int64_t local);
/* Handle EVENT_WANDER and EVENT_SYNC, and schedule the next one. */
void clock_wander(world *w, uint32_t node);
void clock_sync(world *w, uint32_t node);

static inline int64_t local_now(const world *w, uint32_t node)
{
    return LIKELY(w->clocks == NULL) ? w->g.now : clock_local(w, node, w->g.now);
}

/* Something on the node depends on the value of its clock. See world_set_back(). */
static inline void clock_use(world *w, uint32_t node)
{
    if (UNLIKELY(w->clocks != NULL) && w->clocks[node].set_back > 0) {
        w->clocks[node].was_used_back = 1;
    }
}

static inline bool has_monotonic_clock(const world *w, uint32_t component)
{
    return (w->stack[component].algorithm->assumes & DASIM_MONOTONIC_CLOCK) &&
           !w->config.clocks.lacks_monotonic;
}

/* ---------------------------------------------------------------------------- records */

/* Gives a record to the digest, the observers and the drivers. */
void publish_record(world *w, const record *r);
/* The same, but sets its local time first. */
void publish_new_record(world *w, record *r);
/* The same, but faster, for the two most frequent kinds. */
void publish_send(world *w, record *r);
void publish_receive(world *w, record *r);

/* Adds a record and returns its number. The structure is built only if somebody reads it. */
static ALWAYS_INLINE uint64_t emit(world *w, record_kind kind, uint32_t component, uint32_t node,
                                   uint32_t peer, uint32_t type, uint64_t cause, const void *body,
                                   uint32_t size, record_reason reason)
{
    uint64_t number = ++w->g.records;
    if (w->digest || w->watched) {
        record r; /* with an initialiser, compilers would set all bytes to zero first */
        r.at = r.local = w->g.now;
        r.number = number;
        r.cause = cause;
        r.node = node;
        r.peer = peer;
        r.type = type;
        r.size = size;
        r.hop = (route_hop){0};
        r.kind = (uint16_t)kind;
        r.reason = (uint8_t)reason;
        r.component = (uint8_t)component;
        r.body = body;
        (kind == RECORD_SEND      ? publish_send
         : kind == RECORD_RECEIVE ? publish_receive
                                  : publish_new_record)(w, &r);
    }
    return number;
}

/* ------------------------------------------------------------------------------ links */

/* LINK_BIT of each key that has an effect beyond the latency, and another bit for the matrix. If it
 * is 0, messages take the fast path. */
uint32_t link_features(const link_quality *quality);
/* The sender's record of a message that is lost on the link from -> to. `to` is NOBODY if no link
 * is to blame. */
void link_lose(world *w, const event *head, const void *body, record_reason reason, uint32_t from,
               uint32_t to);
/* Keeps the entries that still fit. */
void history_resize(quality_history *h, uint32_t rule_count, uint32_t change_count);
/* The rule for a link, if there is more than the one for all links. */
const quality_rule *rule_of(const world *w, uint32_t from, uint32_t to);
void rules_init(world *w);
/* After each change of the rules: notes whether links differ, or have more than a latency. */
void rules_summarise(world *w);
void rules_free(world *w);
/* Sets all keys that are faults to zero, for all links, except link_certain_faults(). */
void rules_without_faults(world *w);
bool rule_without_faults(quality_rule *rule); /* the same for one; true if it has changed */
void rules_reserve(world *w, uint32_t count); /* room for so many rules */
void links_changed(world *w, uint32_t from, uint32_t to, record_reason reason); /* emits LINKS */
void partition_end(world *w); /* without a record */
/* The component whose handler runs has sent a message to a node that it cannot reach: this ends the
 * run if it assumes that every message arrives. */
void handler_needs_link(world *w, uint32_t to);
/* Estimates when the message of a pending EVENT_DEPARTURE arrives. */
int64_t link_usual_arrival(const world *w, const event *head, int64_t departure);
/* Emits the SEND of the running handler; see module_send_to_service(). */
void link_send_to_service(world *w, uint32_t type, const service_ticket *ticket, uint32_t size);
/* Handles EVENT_DEPARTURE, EVENT_DOWNLINK and EVENT_RELAY: a message continues on its way. */
void link_continue(world *w, const event *head, const void *body);
/* Gives a message of `size` bytes to a transmitter at time `at`. Returns the time at which its last
 * byte leaves, or -1 if there is no room for it to wait. */
int64_t transmit(world *w, uint64_t key, uint64_t rate, const link_quality *quality, int64_t at,
                 uint32_t size);
void transmitters_init(world *w);
/* The node after `from` on the shortest path to `to`, in any topology, whether or not messages are
 * forwarded. `to` if from == to; NOBODY if there is no path. */
uint32_t route_next(const world *w, uint32_t from, uint32_t to);
/* The node to which `from` sends a message for `to`: `to` itself, unless nodes forward messages.
 * NOBODY if there is no path. */
uint32_t hop_after(const world *w, uint32_t from, uint32_t to);
/* The node from which `node` receives a message from -> to that passes it. */
uint32_t hop_before(const world *w, uint32_t from, uint32_t to, uint32_t node);
const char *routes_init(world *w); /* returns an error or NULL */
void routes_free(world *w);
/* The reason why no message can pass from -> to at the moment, or REASON_NONE. */
record_reason link_block(const world *w, uint32_t from, uint32_t to);
/* Sets the ring; also `neighbour_first` and `neighbours`, unless all nodes have links to each
 * other. Returns an error or NULL. */
const char *topology_build(world *w);
static inline size_t neighbours_bytes(const world *w)
{
    return w->neighbour_first[w->node_count] * sizeof *w->neighbours;
}
/* The node at `position` modulo the number of nodes, and the position of a node. */
uint32_t ring_node(const world *w, uint64_t position);
uint32_t ring_position(const world *w, uint32_t node);

/* ----------------------------------------------------------------------------- timers */

void timer_arm(world *w, uint32_t node, core *c, uint32_t component, uint32_t timer,
               int64_t deadline, uint64_t cause);
void timer_disarm(world *w, core *c, uint32_t component, uint32_t timer);
/* Was the timer neither disarmed nor armed again since this event was scheduled? */
bool timer_is_valid(const world *w, const event *e);
/* Will this pending event have no effect? */
bool event_is_stale(const world *w, int64_t at, uint32_t slot);
void events_remove_stale(world *w);
/* Schedules all timers of a node again, after its clock has changed. `before`: what the clock
 * showed before the change. `is_exact_step`: it has no drift, before and after; then monotonic
 * timers keep their events, and so their order among those of the same time. */
void timers_move(world *w, uint32_t node, int64_t before, bool is_exact_step);
/* Frees memory of the slabs if most of it is unused. */
void events_compact(world *w);

void node_boot(world *w, uint32_t node, bool recovering);

#endif
