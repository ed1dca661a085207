/*
 * When will the messages that are pending now be delivered? The pending event of a message shows
 * only the end of its present stage. So this file moves all messages through their later stages, in
 * the order of time: links, relays, copies of the transmitters, and the queues of slow nodes.
 *
 * The result is an estimate: later links have their usual latency, lose nothing by chance and stay
 * as they are now, and no new message is sent. Nothing here changes the world.
 */
#include "kernel/events.h"

typedef enum stage {
    STAGE_LEAVES,   /* it leaves `position` for the next link */
    STAGE_DOWNLINK, /* it reaches the downlink of `position` */
    STAGE_ARRIVES   /* it is at its receiver */
} stage;

typedef struct progress {
    uint32_t position;
    uint32_t stage;
} progress;

typedef struct forecast {
    const world *w;
    uint64_t last_record; /* messages that are sent after it only delay the others */
    queue *pending;       /* the ends of the present stages; items are slots of events */
    map progress;         /* slot -> progress */
    map free_at;          /* node -> the time at which it has handled all that it has so far */
    transmitters transmitters;
    int64_t last;
} forecast;

static void note(forecast *f, const event *e, int64_t at)
{
    if (at > f->last && event_cause(f->w, e) <= f->last_record) {
        f->last = at;
    }
}

static bool takes_time(const world *w, uint32_t node)
{
    uint8_t flags = core_of(w, node)->flags;
    return (flags & (CORE_UP | CORE_PAUSED)) == CORE_UP &&
           ((flags & CORE_SLOW) || world_sync_time(w, node) > 0);
}

static void plan(forecast *f, uint32_t slot, int64_t at, uint32_t position, stage next)
{
    const event *e = event_at(f->w, slot);
    note(f, e, at);
    next = next == STAGE_LEAVES && position == e->node ? STAGE_ARRIVES : next;
    if (next != STAGE_ARRIVES || takes_time(f->w, position)) {
        *(progress *)map_at(&f->progress, slot) = (progress){position, next};
        queue_push(f->pending, (queue_entry){at, 0, slot});
    }
}

/* The service time comes before the handler of an event, and the sync after it. */
static void serve(forecast *f, uint32_t slot, int64_t at, bool is_served)
{
    const event *e = event_at(f->w, slot);
    int64_t *free_at = map_at(&f->free_at, e->node);
    at = at > *free_at ? at : *free_at;
    at = duration_after(at, is_served ? 0 : node_service_time(f->w, e->node));
    note(f, e, at);
    *free_at = duration_after(at, world_sync_time(f->w, e->node));
}

/* The node continues with its waiting events at time `at`. */
static void add_waiting(forecast *f, uint32_t node, int64_t at)
{
    const core *c = core_of(f->w, node);
    map_put(&f->free_at, node, at);
    uint32_t slot = c->flags & CORE_PAUSED ? SLAB_NONE : c->wait_head;
    for (; slot != SLAB_NONE; slot = event_at(f->w, slot)->next) {
        serve(f, slot, at, slot == c->wait_head && c->wake_pending == WAKE_SERVED);
    }
}

static void add_event(void *context, const queue_entry *entry)
{
    forecast *f = context;
    const event *e = event_at(f->w, entry->item);
    event_kind kind = e->kind & ~EVENT_FLAGS;
    if (kind == EVENT_WAKE && !event_is_stale(f->w, entry->at, entry->item)) {
        add_waiting(f, e->node, entry->at);
    } else if (kind == EVENT_MESSAGE) {
        plan(f, entry->item, entry->at, e->node, STAGE_ARRIVES);
    } else if (kind == EVENT_DEPARTURE) {
        plan(f, entry->item, duration_after(entry->at, link_held_delay(f->w, e)), e->peer,
             STAGE_LEAVES);
    } else if (kind == EVENT_RELAY && e->position == e->peer) { /* a full queue loses it */
        note(f, e, entry->at);
    } else if (kind == EVENT_RELAY || kind == EVENT_DOWNLINK) {
        plan(f, entry->item, entry->at, e->position,
             kind == EVENT_RELAY ? STAGE_LEAVES : STAGE_DOWNLINK);
    }
}

/* As transmit(), but `rate` can be 0 for no limit, and `at` can be -1 for a lost message. */
static int64_t pass(forecast *f, uint64_t key, uint64_t rate, const link_quality *quality,
                    int64_t at, const event *e)
{
    return rate > 0 && at >= 0 ? transmit(&f->transmitters, key, rate, quality, at, e->size) : at;
}

static void pass_link(forecast *f, uint32_t slot, int64_t at, uint32_t from)
{
    const world *w = f->w;
    const event *e = event_at(w, slot);
    uint32_t to = hop_after(w, from, e->node);
    if (link_block(w, from, to) != REASON_NONE || (from != e->peer && !world_is_up(w, from))) {
        return;
    }
    const link_quality *quality = world_quality(w, from, to);
    at = pass(f, pair_key(from, NOBODY), quality->uplink, quality, at, e);
    at = pass(f, pair_key(from, to), quality->bytes_per_second, quality, at, e);
    if (at >= 0) {
        const pair_state *pair = quality->fifo ? map_find(&w->pairs, pair_key(from, to)) : NULL;
        at = duration_after(at, world_usual_latency(w, from, to));
        at = pair && pair->last_arrival > at ? pair->last_arrival : at;
        plan(f, slot, at, to, quality->downlink > 0 ? STAGE_DOWNLINK : STAGE_LEAVES);
    }
}

static void pass_downlink(forecast *f, uint32_t slot, int64_t at, uint32_t to)
{
    const event *e = event_at(f->w, slot);
    const link_quality *quality = world_quality(f->w, hop_before(f->w, e->peer, e->node, to), to);
    at = pass(f, pair_key(NOBODY, to), quality->downlink, quality, at, e);
    if (at >= 0) {
        plan(f, slot, at, to, STAGE_LEAVES);
    }
}

int64_t world_last_delivery(const world *w, uint64_t last_record)
{
    forecast f = {.w = w, .last_record = last_record, .pending = queue_new(), .last = -1};
    map_init(&f.progress, sizeof(progress));
    map_init(&f.free_at, sizeof(int64_t));
    transmitters_copy(&f.transmitters, &w->transmitters);
    queue_each(w->pending, add_event, &f);
    for (queue_entry next; !world_is_interrupted(w) && queue_pop(f.pending, INT64_MAX, &next);) {
        const progress p = *(const progress *)map_find(&f.progress, next.item);
        if (p.stage == STAGE_LEAVES) {
            pass_link(&f, next.item, next.at, p.position);
        } else if (p.stage == STAGE_DOWNLINK) {
            pass_downlink(&f, next.item, next.at, p.position);
        } else {
            serve(&f, next.item, next.at, false);
        }
    }
    transmitters_clear(&f.transmitters);
    map_clear(&f.free_at);
    map_clear(&f.progress);
    queue_free(f.pending);
    return f.last;
}
