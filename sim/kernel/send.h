/*
 * A handler sends a message. Only sim/kernel includes this. The usual case is inline, because every
 * message passes it: a link on which only the latency matters. links.c has the others.
 */
#ifndef DASIM_KERNEL_SEND_H
#define DASIM_KERNEL_SEND_H

#include "kernel/events.h"

/* The latency of message number `n` of its sender. */
static ALWAYS_INLINE int64_t draw_latency(world *w, const distribution *time, uint32_t from,
                                          uint32_t to, uint64_t n)
{
    int64_t delay = time->a;
    if (LIKELY(time->kind != DISTRIBUTION_FIXED)) {
        delay = distribution_sample(time, choose(w, PURPOSE_DELAY, pair_key(from, to), n, 0));
    }
    return delay > 0 ? delay : 0;
}

/* The event of a message of the running handler; `send` is the number of its record. */
static ALWAYS_INLINE event message_head(const handler *h, uint64_t send, uint32_t to, uint32_t type,
                                        uint32_t size)
{
    return (event){.cause = send,
                   .node = to,
                   .peer = h->node,
                   .size = size,
                   .type = (uint16_t)type,
                   .kind = EVENT_MESSAGE,
                   .component = (uint8_t)h->component};
}

/* Private to link_send(): the way of any message after its SEND. */
void link_send_any(world *w, uint64_t send, uint32_t to, uint32_t type, const void *body,
                   uint32_t size);

/* Emits SEND, and LOST or a pending event. */
static ALWAYS_INLINE void link_send(world *w, uint32_t to, uint32_t type, const void *body,
                                    uint32_t size)
{
    const handler *h = &w->handler;
    if (UNLIKELY(w->halted)) {
        return;
    }
    uint64_t send =
        emit(w, RECORD_SEND, h->component, h->node, to, type, w->cause, body, size, REASON_NONE);
    if (UNLIKELY(w->links_are_special || to == h->node || !event_is_usual(w, size))) {
        link_send_any(w, send, to, type, body, size);
        return;
    }
    const event head = message_head(h, send, to, type, size);
    uint32_t slot = event_store(w, &head);
    short_copy(event_at(w, slot) + 1, body, size);
    int64_t latency = draw_latency(w, &w->qualities->quality.delay, head.peer, to, h->core->sent++);
    queue_push(w->pending, (queue_entry){duration_after(w->g.now, latency), 0, slot});
}

#endif
