/*
 * Limited bandwidth: a transmitter sends one message after the other at a given rate; the others
 * wait. A link can have one, and a node can have two that all its links share: its uplink and its
 * downlink.
 *
 * The message that is being sent does not wait. So a transmitter must know when the transmission of
 * each waiting message begins. It forgets these messages when it receives the next one.
 */
#include "kernel/backlogs.h"
#include "kernel/internal.h"

static const int64_t second = 1000000000;

/* A message that waits, or has waited, for its transmission. */
typedef struct waiting_message {
    int64_t begins;
    uint64_t bytes;
} waiting_message;

void transmitters_init(world *w)
{
    map_init(&w->transmitters, sizeof(transmitter));
    map_init(&w->waiting, sizeof(waiting_message));
}

static uint64_t waiting_key(const transmitter *t, uint32_t index)
{
    return (uint64_t)t->id << 32 | index;
}

static void forget_begun(world *w, transmitter *t, int64_t at)
{
    while (t->first != t->end) {
        uint64_t key = waiting_key(t, t->first);
        const waiting_message *message = map_find(&w->waiting, key);
        if (message->begins > at) {
            return;
        }
        t->waiting_bytes -= message->bytes;
        t->first++;
        map_take(&w->waiting, key, NULL);
    }
}

/* Whole ns, rounded up. A message that waits uses the rest of the last ns of the message before it;
 * otherwise short messages would never reach a high rate. */
static int64_t transmission_time(transmitter *t, uint64_t bytes, uint64_t rate)
{
    const __int128 ns = (__int128)1 << 32;
    __int128 exact = (__int128)bytes * second * ns / rate - t->spare;
    __int128 whole = (exact + ns - 1) / ns;
    t->spare = (uint32_t)(whole * ns - exact);
    return (int64_t)whole;
}

int64_t transmit(world *w, uint64_t key, uint64_t rate, const link_quality *quality, int64_t at,
                 uint32_t size)
{
    const uint64_t bytes = size + quality->header_bytes;
    transmitter *t = map_at(&w->transmitters, key);
    t->id = t->id ? t->id : w->transmitters.count;
    t->has_had_bytes |= bytes > 0;
    forget_begun(w, t, at);
    int64_t begins = t->busy_until > at ? t->busy_until : at;
    if (begins > at) {
        if (quality->queue_limit > 0 && t->waiting_bytes + bytes >= quality->queue_limit) {
            return -1;
        }
        *(waiting_message *)map_at(&w->waiting, waiting_key(t, t->end++)) =
            (waiting_message){begins, bytes};
        t->waiting_bytes += bytes;
    }
    t->reached_at = at;
    t->spare = begins > at ? t->spare : 0;
    t->busy_until = duration_after(begins, transmission_time(t, bytes, rate));
    return t->busy_until;
}

typedef struct backlog_search {
    const world *w;
    map *lengths;
} backlog_search;

static void note_backlog(void *context, uint64_t key, int64_t unused)
{
    (void)unused;
    const backlog_search *s = context;
    const transmitter *t = map_find(&s->w->transmitters, key);
    const int64_t from = t->reached_at > s->w->g.now ? t->reached_at : s->w->g.now;
    if (t->busy_until > from) {
        map_put(s->lengths, key, t->busy_until - from);
    }
}

void world_link_backlogs(const world *w, map *lengths)
{
    map_each(&w->transmitters, note_backlog, &(backlog_search){w, lengths});
}

typedef struct fullest_search {
    const world *w;
    fullest_queue fullest;
} fullest_search;

static void count_waiting(void *context, uint64_t key, int64_t unused)
{
    (void)unused;
    fullest_search *s = context;
    const transmitter *t = map_find(&s->w->transmitters, key);
    uint64_t messages = 0;
    for (uint32_t i = t->first; i != t->end; i++) {
        const waiting_message *message = map_find(&s->w->waiting, waiting_key(t, i));
        messages += message->begins > s->w->g.now;
    }
    if (messages > s->fullest.messages ||
        (messages == s->fullest.messages && key < s->fullest.key)) {
        s->fullest = (fullest_queue){key, messages};
    }
}

fullest_queue world_fullest_link(const world *w)
{
    fullest_search search = {w, {0}};
    map_each(&w->transmitters, count_waiting, &search);
    return search.fullest;
}

typedef struct byte_search {
    const world *w;
    bool has_found;
} byte_search;

static void look_for_bytes(void *context, uint64_t key, int64_t unused)
{
    (void)unused;
    byte_search *s = context;
    const transmitter *t = map_find(&s->w->transmitters, key);
    s->has_found |= t->has_had_bytes != 0;
}

bool world_rates_had_no_bytes(const world *w)
{
    byte_search search = {w, false};
    map_each(&w->transmitters, look_for_bytes, &search);
    return map_count(&w->transmitters) > 0 && !search.has_found;
}
