/*
 * Links: what happens to a message between its SEND and its arrival.
 *
 * In this order: a missing link, cut or partition; a rule of the scenario; loss; the queues for
 * transmission (uplink, link); the delay (a random draw, the base of the pair, the matrix);
 * reordering; FIFO; the queue of the downlink; FIFO again. If nodes forward messages, each link of
 * the way does the same again, except the rules of the scenario.
 *
 * A message that is sent during a slow sync begins this way when the sync ends, and finds the links
 * as they are then. Only the rules of the scenario select it at its SEND.
 *
 * Random draws depend on source, destination and the number of messages that the source has sent
 * before, so links need no memory for them. A pair_state exists only for pairs whose links must
 * remember something (FIFO, bursts), from the first message of the pair on.
 */
#include "kernel/send.h"

#include <stddef.h>

#define RATES (LINK_BIT(LINK_BANDWIDTH) | LINK_BIT(LINK_UPLINK) | LINK_BIT(LINK_DOWNLINK))
#define FIELD(name) offsetof(link_quality, name), sizeof(((link_quality *)0)->name)

const link_key link_keys[LINK_KEYS] = {
    [LINK_LATENCY] = {"latency", LINK_VALUE_TIME, FIELD(delay)},
    [LINK_LOSS] = {"loss", LINK_VALUE_PROBABILITY, FIELD(loss), .is_fault = true},
    [LINK_BURST] = {"burst", LINK_VALUE_BURST, FIELD(burst), .is_fault = true},
    [LINK_DUPLICATE] = {"duplicate", LINK_VALUE_PROBABILITY, FIELD(duplicate), .is_fault = true},
    [LINK_REORDER] = {"reorder", LINK_VALUE_REORDER, FIELD(reorder), .is_fault = true},
    [LINK_CORRUPT] = {"corrupt", LINK_VALUE_PROBABILITY, FIELD(corrupt), .is_fault = true},
    [LINK_FIFO] = {"fifo", LINK_VALUE_SWITCH, FIELD(fifo)},
    [LINK_BANDWIDTH] = {"bandwidth", LINK_VALUE_RATE, FIELD(bytes_per_second), 1, INT64_MAX},
    [LINK_UPLINK] = {"uplink", LINK_VALUE_RATE, FIELD(uplink), 1, INT64_MAX},
    [LINK_DOWNLINK] = {"downlink", LINK_VALUE_RATE, FIELD(downlink), 1, INT64_MAX},
    [LINK_QUEUE] = {"queue", LINK_VALUE_LIMIT, FIELD(queue_limit), 0, INT64_MAX, .needs = RATES},
    [LINK_HEADER] = {"header", LINK_VALUE_BYTES, FIELD(header_bytes), 0, 65536, .needs = RATES},
    [LINK_BASE] = {"base", LINK_VALUE_TIME, FIELD(base)},
    [LINK_SYMMETRIC] = {"symmetric", LINK_VALUE_SWITCH, FIELD(base_symmetric),
                        .needs = LINK_BIT(LINK_BASE)},
};

/* The features that remember something about a pair of nodes, in pair_state. */
static const uint32_t features_with_state = LINK_BIT(LINK_FIFO) | LINK_BIT(LINK_BURST);

/* A message on a link, which can be one of several on its way. */
typedef struct transmission {
    world *w;
    const quality_rule *rule;
    pair_state *pair; /* NULL: not needed */
    uint32_t from, to;
    uint64_t n; /* messages that the sender has sent before: the index of the random draws */
} transmission;

/* ------------------------------------------------------------------------------- qualities */

void link_quality_merge(link_quality *quality, uint32_t mask, const link_quality *changes)
{
    for (uint32_t i = 0; i < LINK_KEYS; i++) {
        if (mask & LINK_BIT(i)) {
            memcpy((char *)quality + link_keys[i].offset,
                   (const char *)changes + link_keys[i].offset, link_keys[i].size);
        }
    }
}

static bool is_in_force(const link_key *key, const link_quality *quality)
{
    const void *field = (const char *)quality + key->offset;
    if (key->value == LINK_VALUE_TIME) {
        const distribution *time = field;
        return time->kind != DISTRIBUTION_FIXED || time->a != 0;
    }
    if (key->value == LINK_VALUE_SWITCH) {
        return *(const bool *)field;
    }
    return *(const uint64_t *)field != 0; /* link_burst and link_reorder begin with a probability */
}

uint32_t link_features(const link_quality *quality)
{
    uint32_t features = quality->use_matrix ? LINK_BIT(LINK_KEYS) : 0;
    for (uint32_t i = 0; i < LINK_KEYS; i++) {
        if (i != LINK_LATENCY && is_in_force(&link_keys[i], quality)) {
            features |= LINK_BIT(i);
        }
    }
    return features;
}

/* ------------------------------------------------------------------------ fate of a message */

static bool has(const transmission *t, link_key_id key)
{
    return t->rule->features & LINK_BIT(key);
}

static bool happens(const transmission *t, purpose_kind purpose, uint64_t probability)
{
    if (probability == 0 || probability == UINT64_MAX) { /* never, always: no random draw */
        return probability != 0;
    }
    t->w->g.luck.draws++;
    return choose(t->w, purpose, pair_key(t->from, t->to), t->n, 0) < probability;
}

static bool is_cut(const world *w, uint32_t from, uint32_t to)
{
    uint64_t keys[4] = {pattern_key(from, to), pattern_key(from, NOBODY), pattern_key(NOBODY, to),
                        pattern_key(NOBODY, NOBODY)};
    for (int i = 0; i < 4; i++) {
        const uint64_t *cut = map_find(&w->cuts, keys[i]);
        if (cut && *cut) {
            return true;
        }
    }
    return false;
}

bool world_has_link(const world *w, uint32_t from, uint32_t to)
{
    if (w->neighbours == NULL) {
        return from != to;
    }
    uint32_t low = w->neighbour_first[from], high = w->neighbour_first[from + 1];
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (w->neighbours[middle] == to) {
            return true;
        }
        if (w->neighbours[middle] < to) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return false;
}

record_reason link_block(const world *w, uint32_t from, uint32_t to)
{
    if (to == NOBODY) {
        return REASON_NO_LINK;
    }
    if (w->neighbours && !world_has_link(w, from, to)) {
        return REASON_NO_LINK;
    }
    if (w->g.partitioned && core_of(w, from)->group != core_of(w, to)->group) {
        return REASON_PARTITION;
    }
    return w->g.cuts > 0 && is_cut(w, from, to) ? REASON_CUT : REASON_NONE;
}

message_luck world_luck(const world *w)
{
    return w->g.luck;
}

int64_t world_queue_lost_at(const world *w)
{
    return w->g.queue_lost_at;
}

enum { LATER_DUPLICATES_KEPT = 255 };

typedef struct later_duplicates {
    uint32_t count;
    record sends[LATER_DUPLICATES_KEPT];
} later_duplicates;

const record *world_duplicate(const world *w, uint32_t component, uint32_t index)
{
    if (index == 0) {
        return w->duplicates[component].number > 0 ? &w->duplicates[component] : NULL;
    }
    const later_duplicates *later = w->later_duplicates ? &w->later_duplicates[component] : NULL;
    return later && index <= later->count ? &later->sends[index - 1] : NULL;
}

static void keep_duplicate(world *w, record send)
{
    if (w->duplicates[send.component].number == 0) {
        w->duplicates[send.component] = send;
        return;
    }
    if (w->later_duplicates == NULL) {
        w->later_duplicates = calloc(world_config_of(w)->stack_size, sizeof *w->later_duplicates);
        NEED_MEMORY(w->later_duplicates != NULL);
    }
    later_duplicates *later = &w->later_duplicates[send.component];
    if (later->count < LATER_DUPLICATES_KEPT) {
        later->sends[later->count++] = send;
    }
}

/* The duplicate that keep_duplicate() has kept last. */
static record *last_duplicate(world *w, uint32_t component)
{
    later_duplicates *later = w->later_duplicates ? &w->later_duplicates[component] : NULL;
    return later && later->count > 0 ? &later->sends[later->count - 1] : &w->duplicates[component];
}

/* The last messages that were duplicated. The low bits of the number of the SEND are the slot. */
enum { COPIED_KEPT = 1 << 12 };

typedef struct copied_message {
    uint64_t send;
    uint32_t copies, by_drivers;
} copied_message;

uint32_t world_copies(const world *w, uint64_t send)
{
    const copied_message *known = w->copied ? &w->copied[send % COPIED_KEPT] : NULL;
    return known && known->send == send ? known->copies : 1;
}

uint32_t world_copies_by_drivers(const world *w, uint64_t send)
{
    return world_copies(w, send) > 1 ? w->copied[send % COPIED_KEPT].by_drivers : 0;
}

static void count_copy(world *w, uint64_t send, bool is_by_driver)
{
    const copied_message counted = {send, world_copies(w, send) + 1,
                                    world_copies_by_drivers(w, send) + is_by_driver};
    if (w->copied == NULL) {
        w->copied = calloc(COPIED_KEPT, sizeof *w->copied);
        NEED_MEMORY(w->copied != NULL);
    }
    w->copied[send % COPIED_KEPT] = counted;
}

/* For misfortunes of a message: does it happen? `is_random`: the answer can be another one for the
 * next message. */
static bool strikes(const transmission *t, uint32_t purpose, uint64_t probability, bool is_random)
{
    bool strikes = happens(t, purpose, probability);
    t->w->g.luck.sent += is_random;
    t->w->g.luck.lost += is_random && strikes;
    return strikes;
}

static bool is_lost(const transmission *t)
{
    const link_quality *quality = &t->rule->quality;
    uint64_t probability = quality->loss;
    bool has_bursts = has(t, LINK_BURST) && probability < UINT64_MAX; /* a total loss is total */
    if (has_bursts) {
        bool *bad = &t->pair->in_burst;
        *bad ^= happens(t, PURPOSE_BURST, *bad ? quality->burst.leave : quality->burst.enter);
        probability = *bad ? quality->burst.loss : quality->loss;
    }
    return strikes(t, PURPOSE_LOSS, probability,
                   has_bursts || (probability > 0 && probability < UINT64_MAX));
}

/* Limited rates: sets the time at which the last byte leaves the sender. If a queue is full,
 * returns false and sets the time at which the message reaches it. */
static bool leave(const transmission *t, uint32_t size, int64_t *leaves)
{
    const link_quality *quality = &t->rule->quality;
    int64_t at = *leaves = t->w->g.now;
    if (has(t, LINK_UPLINK)) {
        at = transmit(t->w, pair_key(t->from, NOBODY), quality->uplink, quality, at, size);
    }
    if (has(t, LINK_BANDWIDTH) && at >= 0) {
        uint64_t key = pair_key(t->from, t->to);
        *leaves = at;
        at = transmit(t->w, key, quality->bytes_per_second, quality, at, size);
    }
    *leaves = at >= 0 ? at : *leaves;
    return at >= 0;
}

/* Decides whether the message is lost, and why. At the queues, sets the time as leave() does. */
static record_reason try_to_send(transmission *t, uint32_t size, const interception *by_drivers,
                                 int64_t *leaves)
{
    record_reason blocked = link_block(t->w, t->from, t->to);
    if (blocked != REASON_NONE) {
        return blocked;
    }
    if (by_drivers->is_random) {
        t->w->g.luck.sent++;
        t->w->g.luck.lost += by_drivers->drop;
    }
    if (by_drivers->drop) {
        return by_drivers->is_random ? REASON_LOSS : REASON_DROPPED;
    }
    if (t->rule->features & features_with_state) {
        t->pair = map_at(&t->w->pairs, pair_key(t->from, t->to));
    }
    if (is_lost(t)) {
        return REASON_LOSS;
    }
    return leave(t, size, leaves) ? REASON_NONE : REASON_QUEUE;
}

static int64_t delay_of_places(const world *w, const link_quality *quality, uint32_t from,
                               uint32_t to)
{
    const network_config *network = &w->config.network;
    const delay_matrix *matrix = network->matrix;
    if (!quality->use_matrix || matrix == NULL) {
        return 0;
    }
    from = network->places ? network->places[from] : from % matrix->places;
    to = network->places ? network->places[to] : to % matrix->places;
    return matrix->delay[(size_t)from * matrix->places + to];
}

/* The latency of a link if each random draw has this value. */
static int64_t latency_at(const world *w, uint32_t from, uint32_t to, uint64_t draw)
{
    const link_quality *quality = world_quality(w, from, to);
    int64_t drawn = distribution_sample(&quality->delay, draw),
            base = distribution_sample(&quality->base, draw);
    int64_t latency =
        duration_after(duration_after(drawn, base), delay_of_places(w, quality, from, to));
    return latency > 0 ? latency : 0;
}

int64_t world_usual_latency(const world *w, uint32_t from, uint32_t to)
{
    return latency_at(w, from, to, UINT64_MAX / 2);
}

/* The part of the delay that is the same for all messages of the pair. */
static int64_t constant_delay(const transmission *t)
{
    const link_quality *quality = &t->rule->quality;
    int64_t delay = 0;
    if (has(t, LINK_BASE)) {
        bool swap = quality->base_symmetric && t->from > t->to;
        uint64_t pair = swap ? pair_key(t->to, t->from) : pair_key(t->from, t->to);
        delay += distribution_sample(&quality->base, choose(t->w, PURPOSE_BASE, pair, 0, 0));
    }
    delay = duration_after(delay, delay_of_places(t->w, quality, t->from, t->to));
    return delay > 0 ? delay : 0;
}

/* How long the message is held back so that later ones can overtake it. */
static int64_t reordering_delay(const transmission *t)
{
    const link_reorder *reorder = &t->rule->quality.reorder;
    if (!happens(t, PURPOSE_REORDER, reorder->probability)) {
        return 0;
    }
    uint64_t draw = choose(t->w, PURPOSE_REORDER, ~pair_key(t->from, t->to), t->n, 0);
    int64_t delay = distribution_sample(&reorder->by, draw);
    return delay > 0 ? delay : 0;
}

static int64_t arrival_time(const transmission *t, int64_t leaves)
{
    int64_t latency = draw_latency(t->w, &t->rule->quality.delay, t->from, t->to, t->n);
    int64_t arrival = duration_after(leaves, latency);
    if (LIKELY(t->rule->features == 0)) {
        return arrival;
    }
    return duration_after(duration_after(arrival, constant_delay(t)), reordering_delay(t));
}

/* Flips one bit of the body of a pending message. */
static void corrupt(const transmission *t, uint32_t slot, uint32_t size)
{
    if (size > 0) {
        unsigned char *body = event_body(t->w, slot);
        uint64_t bit =
            choose(t->w, PURPOSE_CORRUPT, ~pair_key(t->from, t->to), t->n, (uint64_t)size * 8);
        body[bit / 8] ^= (unsigned char)(1u << (bit % 8));
    }
    event_at(t->w, slot)->kind |= EVENT_CORRUPTED;
}

/* Schedules the arrival of one copy of the message. */
static void schedule_arrival(const transmission *t, const event *head, const void *body,
                             int64_t leaves)
{
    event part;
    bool has_downlink = has(t, LINK_DOWNLINK);
    if (has(t, LINK_FIFO)) {
        has_downlink = t->pair->had_downlink |= has_downlink;
    }
    if (UNLIKELY(t->to != head->node || has_downlink)) {
        part = *head;
        part.kind = has_downlink ? EVENT_DOWNLINK : EVENT_RELAY;
        part.kind |= head->kind & EVENT_FLAGS;
        part.position = t->to;
        part.number = (uint32_t)t->n;
        head = &part;
    }
    int64_t at = arrival_time(t, leaves);
    uint32_t slot = has(t, LINK_FIFO)
                        ? event_new_in_order(t->w, at, head, body, t->n, &t->pair->last_arrival,
                                             &t->pair->arrival_tie)
                        : event_new(t->w, at, head, body, t->n);
    if (UNLIKELY(has(t, LINK_CORRUPT)) && strikes(t, PURPOSE_CORRUPT, t->rule->quality.corrupt,
                                                  t->rule->quality.corrupt < UINT64_MAX)) {
        corrupt(t, slot, head->size);
    }
}

void link_lose(world *w, const event *head, const void *body, record_reason reason, uint32_t from,
               uint32_t to)
{
    record r = {.at = w->g.now,
                .local = w->g.now,
                .number = ++w->g.records,
                .cause = head->cause,
                .node = head->peer,
                .peer = head->node,
                .type = head->type,
                .size = head->size,
                .kind = RECORD_LOST,
                .reason = (uint8_t)reason,
                .component = head->component,
                .body = body};
    if (reason == REASON_QUEUE) {
        w->g.queue_lost_at = w->g.now;
    }
    if (w->forwards && to != NOBODY && (from != r.node || to != r.peer)) {
        r.hop = (route_hop){(uint16_t)from, (uint16_t)to};
    }
    if (w->digest || w->watched) {
        publish_new_record(w, &r);
    }
}

void interception_add(interception *all, const interception *more)
{
    const bool is_certain = (all->drop && !all->is_random) || (more->drop && !more->is_random);
    all->is_random = !is_certain && (all->is_random || more->is_random);
    all->drop |= more->drop;
    all->changed |= more->changed;
    all->delay = duration_after(all->delay, more->delay);
    for (uint32_t i = 0; i < more->duplicate && all->duplicate < COPIES_MAX; i++) {
        all->copy_delay[all->duplicate++] = more->copy_delay[i];
    }
}

/* Asks the drivers what they do with this message. */
static interception intercept(world *w, const event *head, const void *body)
{
    record send = {.at = w->g.now,
                   .local = local_now(w, head->peer),
                   .number = head->cause,
                   .cause = w->cause,
                   .node = head->peer,
                   .peer = head->node,
                   .type = head->type,
                   .size = head->size,
                   .kind = RECORD_SEND,
                   .component = head->component,
                   .body = body};
    interception all = {.body = w->changed_body};
    if (head->size > 0) {
        memcpy(all.body, body, head->size);
    }
    for (uint32_t i = 0; i < w->driver_count; i++) {
        if (w->drivers[i].on_send) {
            interception by_driver = {.body = all.body};
            w->drivers[i].on_send(w->drivers[i].self, w, &send, &by_driver);
            interception_add(&all, &by_driver);
        }
    }
    return all;
}

COLD static void report_wasted(world *w, const event *head, const void *body)
{
    record send = event_send_record(head);
    send.size = head->size;
    send.body = body;
    for (uint32_t i = 0; i < w->driver_count; i++) {
        if (w->drivers[i].on_wasted) {
            w->drivers[i].on_wasted(w->drivers[i].self, w, &send);
        }
    }
}

/* The path of a message over one link if anything but its latency can matter. `unchanged`: the body
 * without the changes of drivers, which do not happen to a message that is lost here. */
static void pass_link(transmission *t, const event *head, const void *body, const void *unchanged,
                      const interception *by_drivers)
{
    int64_t leaves = 0;
    record_reason reason = try_to_send(t, head->size, by_drivers, &leaves);
    if (reason != REASON_NONE &&
        (by_drivers->delay > 0 || by_drivers->duplicate || by_drivers->changed)) {
        report_wasted(t->w, head, unchanged);
    }
    if (reason == REASON_QUEUE && leaves > t->w->g.now) { /* it passes the uplink first */
        event later = *head;
        later.kind = EVENT_RELAY | (head->kind & EVENT_FLAGS);
        later.position = head->peer;
        later.full_at = t->from;
        event_new(t->w, leaves, &later, unchanged, t->n);
        return;
    }
    if (reason != REASON_NONE) {
        link_lose(t->w, head, unchanged, reason, t->from,
                  reason == REASON_DROPPED ? NOBODY : t->to);
        if (reason == REASON_NO_LINK) {
            handler_needs_link(t->w, head->node);
        }
        return;
    }
    schedule_arrival(t, head, body, duration_after(leaves, by_drivers->delay));
    if (by_drivers->duplicate || happens(t, PURPOSE_DUPLICATE, t->rule->quality.duplicate)) {
        keep_duplicate(t->w, (record){.number = head->cause,
                                      .kind = RECORD_SEND,
                                      .at = t->w->g.now,
                                      .node = head->peer,
                                      .peer = head->node,
                                      .type = head->type,
                                      .component = head->component});
        transmission copy = *t;
        /* Each copy has its own random draws, also if another link of the route has made one. */
        const uint32_t of_link = t->from == head->peer ? 0 : (t->from + 1) * UINT32_C(0x9e3779b1);
        for (uint64_t i = 0; i == 0 || i < by_drivers->duplicate; i++) {
            copy.n = ~t->n ^ (i << 29) ^ of_link;
            count_copy(t->w, head->cause, by_drivers->duplicate > 0);
            schedule_arrival(&copy, head, body, duration_after(leaves, by_drivers->copy_delay[i]));
        }
    }
}

static ALWAYS_INLINE transmission first_link(world *w, const event *head, uint64_t n)
{
    uint32_t from = head->peer, to = w->forwards ? hop_after(w, from, head->node) : head->node;
    const quality_rule *rule = w->quality_count == 1 ? w->qualities : rule_of(w, from, to);
    return (transmission){w, rule, NULL, from, to, n};
}

/* Returns true if the message must wait for a sync, and schedules its departure. That includes a
 * message that is sent exactly at the end of the sync: it must not overtake those that wait. */
static NOINLINE bool hold_for_sync(const transmission *t, event head, const void *body,
                                   const interception *by_drivers)
{
    world *w = t->w;
    int64_t at = disk_busy_until(w, t->from);
    if (has(t, LINK_FIFO)) { /* messages from before a crash can still wait */
        pair_state *pair = map_at(&w->pairs, pair_key(t->from, t->to));
        at = pair->last_departure = at > pair->last_departure ? at : pair->last_departure;
    }
    /* A missing link is an error of the running handler. */
    if (at == 0 || at < w->g.now || link_block(w, t->from, t->to) == REASON_NO_LINK) {
        return false;
    }
    head.kind = EVENT_DEPARTURE | (head.kind & EVENT_FLAGS);
    head.number = (uint32_t)t->n;
    held_message *held = map_at(&w->held, pair_key(head.peer, head.number));
    *held = (held_message){.sent_at = w->g.now,
                           .n = t->n,
                           .delay = by_drivers->delay,
                           .drop = by_drivers->drop,
                           .is_random = by_drivers->is_random,
                           .duplicate = by_drivers->duplicate};
    memcpy(held->copy_delay, by_drivers->copy_delay, sizeof held->copy_delay);
    event_new(w, at, &head, body, (uint64_t)at); /* equal tie draws keep the order of a pair */
    return true;
}

int64_t link_usual_arrival(const world *w, const event *head, int64_t departure)
{
    const held_message *held = map_find(&w->held, pair_key(head->peer, head->number));
    int64_t latency = world_usual_latency(w, head->peer, head->node);
    return duration_after(duration_after(departure, held->delay), latency);
}

static void depart(world *w, event head, const void *body)
{
    held_message held;
    ALWAYS(map_take(&w->held, pair_key(head.peer, head.number), &held));
    interception by_drivers = {.drop = held.drop,
                               .is_random = held.is_random,
                               .duplicate = (uint8_t)held.duplicate,
                               .delay = held.delay,
                               .changed = (head.kind & EVENT_CHANGED) != 0};
    memcpy(by_drivers.copy_delay, held.copy_delay, sizeof held.copy_delay);
    head.kind = EVENT_MESSAGE | (head.kind & EVENT_FLAGS);
    transmission t = first_link(w, &head, held.n);
    pass_link(&t, &head, body, body, &by_drivers);
    record *duplicate = last_duplicate(w, head.component);
    if (duplicate->number == head.cause) {
        duplicate->at = held.sent_at;
    }
}

/* The path of a message if not all links are the same, or if more than their latency matters. */
static NOINLINE void send_with_features(world *w, event head, const void *body, uint64_t n)
{
    interception by_drivers = {0};
    if (UNLIKELY(*w->interrupt)) {
        world_allows_effort(w, w->quality_count);
    }
    if (w->intercepted) {
        by_drivers = intercept(w, &head, body);
    }
    const void *unchanged = body;
    if (by_drivers.changed) {
        head.kind |= EVENT_CHANGED;
        body = by_drivers.drop ? body : by_drivers.body; /* hold_for_sync() keeps only one body */
    }
    transmission t = first_link(w, &head, n);
    quality_rule calm;
    if (UNLIKELY(w->begins_calm)) {
        calm = *t.rule;
        rule_without_faults(&calm);
        t.rule = &calm;
    }
    if (LIKELY(w->disks == NULL) || !hold_for_sync(&t, head, body, &by_drivers)) {
        pass_link(&t, &head, body, unchanged, &by_drivers);
    }
}

static void relay(world *w, const event *head, const void *body)
{
    static const interception none = {0};
    uint32_t from = head->position, before = hop_before(w, head->peer, head->node, from);
    record_reason reason = link_block(w, before, from);
    if (reason == REASON_NONE && !(core_of(w, from)->flags & CORE_UP)) {
        reason = REASON_RELAY_DOWN;
    }
    if (reason != REASON_NONE) {
        link_lose(w, head, body, reason, before, from);
        return;
    }
    /* The draws on this link differ from those of other senders and of the node itself. */
    uint64_t n = (uint64_t)(head->peer + 1) << 32 | head->number;
    uint32_t to = hop_after(w, from, head->node);
    transmission t = {w, rule_of(w, from, to), NULL, from, to, n};
    event next = *head;
    next.kind = EVENT_MESSAGE | (head->kind & EVENT_FLAGS);
    pass_link(&t, &next, body, body, &none);
}

/* Each node has a link of its own to each service, and one back. They have the quality of the links
 * between this node and the next one, but no faults and no limit of the queue. The service has no
 * uplink and no downlink. EVENT_RELAY is the arrival at the service. */
static void pass_service_link(world *w, event head, const service_ticket *ticket, uint32_t size)
{
    const uint32_t node = head.node, next = (node + 1) % w->node_count;
    const uint32_t service = w->node_count + ticket->service;
    const bool is_request = head.kind == EVENT_RELAY;
    const uint64_t n = (uint64_t)(2 + is_request) << 60 | ticket->number; /* unlike any other n */
    quality_rule rule = *(is_request ? rule_of(w, node, next) : rule_of(w, next, node));
    rule.quality.queue_limit = 0;
    rule.quality.reorder.probability = 0;
    rule.features &= is_request ? UINT32_MAX : ~LINK_BIT(LINK_UPLINK);
    /* The link has its own queue and order, and the delays of its model. */
    transmission own = {w, &rule, NULL, is_request ? node : service, is_request ? service : node,
                        n};
    transmission model = {w, &rule, NULL, is_request ? node : next, is_request ? next : node, n};
    int64_t leaves;
    leave(&own, size, &leaves); /* no queue is full */
    int64_t at = arrival_time(&model, leaves);
    if (has(&own, LINK_FIFO)) {
        pair_state *pair = map_at(&w->pairs, pair_key(own.from, own.to));
        event_new_in_order(w, at, &head, ticket, n, &pair->last_arrival, &pair->arrival_tie);
    } else {
        event_new(w, at, &head, ticket, n);
    }
}

void link_send_to_service(world *w, uint32_t type, const service_ticket *ticket, uint32_t size)
{
    const handler *h = &w->handler;
    uint64_t send = emit(w, RECORD_SEND, h->component, h->node, h->node, type, w->cause, ticket,
                         sizeof *ticket, REASON_NONE);
    event head = message_head(h, send, h->node, type, sizeof *ticket);
    head.kind = EVENT_RELAY;
    pass_service_link(w, head, ticket, size);
}

/* A request reaches its service, or the answer reaches the downlink of the node. */
static void continue_with_service(world *w, event head, const service_ticket *ticket)
{
    if (head.kind == EVENT_RELAY) {
        head.kind = EVENT_DOWNLINK;
        head.answer_size = w->serve(w, head.node, *ticket);
        pass_service_link(w, head, ticket, head.answer_size);
        return;
    }
    link_quality quality = *world_quality(w, (head.node + 1) % w->node_count, head.node);
    quality.queue_limit = 0;
    int64_t at = w->g.now;
    if (quality.downlink > 0) {
        at = transmit(w, pair_key(NOBODY, head.node), quality.downlink, &quality, at,
                      head.answer_size);
    }
    head.kind = EVENT_MESSAGE;
    if (quality.fifo) {
        pair_state *pair = map_at(&w->pairs, pair_key(w->node_count + ticket->service, head.node));
        event_new_in_order(w, at, &head, ticket, 0, &pair->last_passed, &pair->passed_tie);
    } else {
        event_new(w, at, &head, ticket, 0);
    }
}

void link_continue(world *w, const event *head, const void *body)
{
    if (head->node == head->peer) { /* no other message of a node to itself has a way */
        continue_with_service(w, *head, body);
        return;
    }
    if ((head->kind & ~EVENT_FLAGS) == EVENT_DEPARTURE) {
        depart(w, *head, body);
        return;
    }
    if ((head->kind & ~EVENT_FLAGS) == EVENT_RELAY && head->position == head->peer) {
        link_lose(w, head, body, REASON_QUEUE, head->full_at,
                  hop_after(w, head->full_at, head->node));
        return;
    }
    if ((head->kind & ~EVENT_FLAGS) == EVENT_RELAY) {
        relay(w, head, body);
        return;
    }
    uint32_t to = head->position, from = hop_before(w, head->peer, head->node, to);
    const link_quality *quality = &rule_of(w, from, to)->quality;
    int64_t at = w->g.now;
    if (quality->downlink > 0) {
        at = transmit(w, pair_key(NOBODY, to), quality->downlink, quality, at, head->size);
    }
    if (at < 0) {
        link_lose(w, head, body, REASON_QUEUE, from, to);
        return;
    }
    event next = *head;
    next.kind = (to == head->node ? EVENT_MESSAGE : EVENT_RELAY) | (head->kind & EVENT_FLAGS);
    if (quality->fifo) {
        pair_state *pair = map_at(&w->pairs, pair_key(from, to));
        event_new_in_order(w, at, &next, body, head->number, &pair->last_passed, &pair->passed_tie);
    } else {
        event_new(w, at, &next, body, head->number);
    }
}

void link_send_any(world *w, uint64_t send, uint32_t to, uint32_t type, const void *body,
                   uint32_t size)
{
    const handler *h = &w->handler;
    const event head = message_head(h, send, to, type, size);
    uint64_t n = h->core->sent;
    int64_t latency = 0;
    if (to != h->node) { /* a message to the node itself uses no link and takes no time */
        h->core->sent++;
        if (w->links_are_special) {
            send_with_features(w, head, body, n);
            return;
        }
        latency = draw_latency(w, &w->qualities->quality.delay, h->node, to, n);
    }
    event_new(w, duration_after(w->g.now, latency), &head, body, n);
}

bool world_is_reachable(const world *w, uint32_t from, uint32_t to)
{
    while (from != to) {
        uint32_t next = hop_after(w, from, to);
        if (link_block(w, from, next) != REASON_NONE) {
            return false;
        }
        from = next;
    }
    return true;
}

bool world_has_working_route(const world *w, uint32_t from, uint32_t to)
{
    bool works = world_is_reachable(w, from, to);
    while (works && from != to) {
        uint32_t next = hop_after(w, from, to);
        works = !link_certain_faults(world_quality(w, from, next)) &&
                (next == to || world_is_up(w, next));
        from = next;
    }
    return works;
}

int64_t world_route_latency(const world *w, uint32_t from, uint32_t to, uint64_t draw)
{
    int64_t sum = 0;
    while (from != to) {
        uint32_t next = hop_after(w, from, to);
        sum = duration_after(sum, latency_at(w, from, next, draw));
        from = next;
    }
    return sum;
}

bool world_is_split(const world *w)
{
    for (uint32_t node = 1; w->g.partitioned && node < w->node_count; node++) {
        if (core_of(w, node)->group != core_of(w, 0)->group) {
            return true;
        }
    }
    return false;
}

uint64_t probability_of_ppb(int64_t ppb)
{
    const uint64_t billion = 1000000000;
    if (ppb <= 0) {
        return 0;
    }
    if ((uint64_t)ppb >= billion) {
        return UINT64_MAX;
    }
    return (uint64_t)(((unsigned __int128)(uint64_t)ppb << 64) / billion);
}
