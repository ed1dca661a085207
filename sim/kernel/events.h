/*
 * Adds and removes pending events. Only sim/kernel includes this. The usual cases are inline,
 * because every event passes them; events.c has the others.
 */
#ifndef DASIM_KERNEL_EVENTS_H
#define DASIM_KERNEL_EVENTS_H

#include "kernel/handler.h"

#include "base/short_copy.h"

static_assert((int)SHORT_COPY_MAX <= INLINE_MIN, "a short body fits into its event");

/* The index in `long_bodies` for a body of this size, from 1 to 2^31. */
static inline uint32_t body_class(uint32_t size)
{
    return size <= FIRST_CLASS_SIZE ? 0
                                    : 32 - (uint32_t)__builtin_clz((size - 1) / FIRST_CLASS_SIZE);
}

/* The slot in `long_bodies` of an event whose body is longer than `inline_size`. */
static inline uint32_t long_body_of(const event *e)
{
    uint32_t slot;
    memcpy(&slot, e + 1, sizeof slot);
    return slot;
}

static inline void *event_body(const world *w, uint32_t slot)
{
    event *e = event_at(w, slot);
    return LIKELY(e->size <= w->inline_size)
               ? e + 1
               : slab_at(&w->long_bodies[body_class(e->size)], long_body_of(e));
}

/* Halts the world if long bodies and the lines of services need more than its limit. */
void events_check_bytes(world *w);

/* Private to the functions that add an event: gives it its body and its place in the queue.
 * Returns its tie, which is at least `min_tie`. */
uint32_t event_complete(world *w, uint32_t slot, int64_t at, const void *body, uint64_t n,
                        uint32_t min_tie);

/* True if a new event with such a body needs nothing but a copy and a place in the queue. */
static ALWAYS_INLINE bool event_is_usual(const world *w, uint32_t size)
{
    return size <= SHORT_COPY_MAX && w->events.live < w->events_max && !w->config.shuffle_ties;
}

/* Copies the head of an event to a new slot, and returns the slot. */
static ALWAYS_INLINE uint32_t event_store(world *w, const event *head)
{
    uint32_t slot = slab_take(&w->events);
    event *e = event_at(w, slot);
    /* With one assignment, compilers build the head on the stack first, and the processor waits. */
    e->cause = head->cause;
    e->node = head->node;
    e->peer = head->peer;
    e->next = head->next;
    e->size = head->size;
    e->generation = head->generation;
    e->type = head->type;
    e->kind = head->kind;
    e->component = head->component;
    return slot;
}

/* Adds a pending event with a body of head->size bytes, and returns its slot. `n` distinguishes
 * events of the same source for the tie draw (shuffle_ties). */
static ALWAYS_INLINE uint32_t event_new(world *w, int64_t at, const event *head, const void *body,
                                        uint64_t n)
{
    uint32_t slot = event_store(w, head);
    if (UNLIKELY(!event_is_usual(w, head->size))) {
        event_complete(w, slot, at, body, n, 0);
    } else {
        short_copy(event_at(w, slot) + 1, body, head->size);
        queue_push(w->pending, (queue_entry){at, 0, slot});
    }
    return slot;
}

/* Like event_new(), but the event does not overtake the one that has `*last_at` and `*last_tie`.
 * Then it stores its own time and tie there. Other events can still come between the two. */
static ALWAYS_INLINE uint32_t event_new_in_order(world *w, int64_t at, const event *head,
                                                 const void *body, uint64_t n, int64_t *last_at,
                                                 uint32_t *last_tie)
{
    bool is_tied = at <= *last_at;
    *last_at = is_tied ? *last_at : at;
    if (LIKELY(!w->config.shuffle_ties)) {
        return event_new(w, *last_at, head, body, n);
    }
    uint32_t slot = event_store(w, head);
    *last_tie = event_complete(w, slot, *last_at, body, n, is_tied ? *last_tie : 0);
    return slot;
}

/* Frees the memory of an event that is no longer in the queue. */
void event_drop(world *w, uint32_t slot);

/* Private to event_take(), for a body of more than INLINE_MIN bytes. */
const void *event_take_long(world *w, uint32_t slot);

/* Frees such an event, and returns a copy of its body that handlers can read. */
static ALWAYS_INLINE const void *event_take(world *w, uint32_t slot, event *copy)
{
    const event *e = event_at(w, slot);
    *copy = *e;
    if (UNLIKELY(copy->size > INLINE_MIN)) {
        return event_take_long(w, slot);
    }
    const void *body = input_set(w, e + 1, copy->size, INLINE_MIN);
    slab_give(&w->events, slot);
    return body;
}

/* Private to message_pad(). */
const void *input_pad(world *w, const void *input, uint32_t size, uint32_t declared);

/* A handler can read more of a short message than was sent. It must then find zeros, and not bytes
 * of earlier events, which differ between a run and a search. `input`: from input_set(). Returns
 * its new address. */
static ALWAYS_INLINE const void *message_pad(world *w, const event *e, const void *input)
{
    uint32_t declared = w->stack[e->component].algorithm->messages[e->type].size;
    unsigned char *usual = (unsigned char *)w->view - INLINE_MIN;
    if (e->size >= declared) {
        return input;
    }
    if (UNLIKELY(declared > INLINE_MIN || input != usual)) {
        return input_pad(w, input, e->size, declared);
    }
    /* Many algorithms leave out a last field. A mask is faster than a call of memset(). */
    static const unsigned char mask[2 * INLINE_MIN] = {[0 ... INLINE_MIN - 1] = 0xff};
    const unsigned char *kept = mask + INLINE_MIN - e->size;
    for (size_t i = 0; i < INLINE_MIN; i++) {
        usual[i] &= kept[i];
    }
    return usual;
}

/* For a loop over all events that wait at a node. A module that writes before its state can change
 * the ends of this list, and such a loop might then never end. */
static inline uint32_t first_waiting(const world *w, const core *c)
{
    ALWAYS(c->wait_head == SLAB_NONE ||
           (c->wait_head < w->events.used && c->wait_tail < w->events.used &&
            event_at(w, c->wait_tail)->next == SLAB_NONE));
    return c->wait_head;
}

#endif
