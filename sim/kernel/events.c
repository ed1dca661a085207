/* Pending events with a long body or a tie draw; see events.h. */
#include "kernel/events.h"

/* The tie draw of an event depends only on its own source and on `n`, so no other part of the run
 * can change the order. Events with equal draws keep the order in which they were scheduled. The
 * messages that a node sends to itself at one time have equal draws, so none overtakes another.
 * So have the alarms of a driver that belong to no node: faults rely on their order. */
static uint32_t tie_of(world *w, const event *head, int64_t at, uint64_t n)
{
    uint32_t source = head->peer;
    if (source == head->node) {
        n = (uint64_t)at;
    }
    if (source == NOBODY) { /* it is no message */
        source = UINT32_C(1) << 31 | (uint32_t)head->kind << 24 | (uint32_t)head->component << 16 |
                 head->type;
    }
    return (uint32_t)choose(w, PURPOSE_TIE, pair_key(head->node, source), n, UINT64_C(1) << 32);
}

void events_check_bytes(world *w)
{
    uint64_t bytes = w->service_bytes;
    for (uint32_t i = 0; i < w->body_classes; i++) {
        bytes += (uint64_t)w->long_bodies[i].live * w->long_bodies[i].stride;
    }
    if (bytes > w->long_bytes_max) {
        events_overflow(w);
    }
}

uint32_t event_complete(world *w, uint32_t slot, int64_t at, const void *body, uint64_t n,
                        uint32_t min_tie)
{
    event *e = event_at(w, slot);
    if (e->size > w->inline_size) {
        uint32_t long_body = slab_take(&w->long_bodies[body_class(e->size)]);
        memcpy(e + 1, &long_body, sizeof long_body);
        events_check_bytes(w);
    }
    if (e->size > 0) {
        memcpy(event_body(w, slot), body, e->size);
    }
    if (w->events.live > w->events_max) {
        events_overflow(w);
    }
    uint32_t tie = w->config.shuffle_ties ? tie_of(w, e, at, n) : 0;
    tie = tie > min_tie ? tie : min_tie;
    queue_push(w->pending, (queue_entry){at, tie, slot});
    return tie;
}

void event_drop(world *w, uint32_t slot)
{
    const event *e = event_at(w, slot);
    if (e->size > w->inline_size) {
        slab_give(&w->long_bodies[body_class(e->size)], long_body_of(e));
    }
    slab_give(&w->events, slot);
}

const void *event_take_long(world *w, uint32_t slot)
{
    const void *body = input_set(w, event_body(w, slot), event_at(w, slot)->size, 0);
    event_drop(w, slot);
    return body;
}

const void *input_pad(world *w, const void *input, uint32_t size, uint32_t declared)
{
    enum { PADDED_MAX = 256 }; /* longer types are buffers; to fill them would be slow */
    if (size == 0 || size >= PADDED_MAX) {
        return input;
    }
    uint32_t room = declared < PADDED_MAX ? (declared + 15) / 16 * 16 : PADDED_MAX;
    unsigned char *padded = memmove((unsigned char *)w->view - room, input, size);
    memset(padded + size, 0, room - size);
    return padded;
}
