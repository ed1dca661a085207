/*
 * Saves, restores and hashes a world. The image consists of the single values and then each block,
 * with its size before it. It contains no addresses.
 */
#include "kernel/events.h"

#include "base/sparse.h"

/* The image while it is measured, written or read. */
typedef struct cursor {
    unsigned char *to;         /* writing */
    const unsigned char *from; /* reading */
    const unsigned char *end;  /* reading */
    size_t size;               /* measuring: `to` and `from` are NULL */
} cursor;

static size_t padded(size_t size)
{
    return (size + 15) & ~(size_t)15;
}

static void bytes(cursor *c, void *block, size_t size)
{
    if (c->to) {
        sparse_copy(c->to, block, size);
        memset(c->to + size, 0, padded(size) - size);
        c->to += padded(size);
    } else if (c->from) {
        ALWAYS((size_t)(c->end - c->from) >= padded(size));
        sparse_copy(block, c->from, size);
        c->from += padded(size);
    } else {
        c->size += padded(size);
    }
}

/* The size of a part, which is stored before it: writes `size`, or returns the size that was
 * saved. */
static size_t prefix(cursor *c, size_t size)
{
    uint64_t stored[2] = {size, 0};
    bytes(c, stored, sizeof stored);
    return (size_t)stored[0];
}

static void part_queue(cursor *c, queue *q)
{
    size_t size = prefix(c, c->from ? 0 : queue_image_size(q));
    if (c->to) {
        queue_save(q, c->to);
        c->to += padded(size);
    } else if (c->from) {
        queue_load(q, c->from, size);
        c->from += padded(size);
    } else {
        c->size += padded(size);
    }
}

static void part_slab(cursor *c, slab *s)
{
    size_t size = prefix(c, c->from ? 0 : slab_image_size(s));
    if (c->to) {
        slab_save(s, c->to);
        c->to += padded(size);
    } else if (c->from) {
        slab_load(s, c->from, size);
        c->from += padded(size);
    } else {
        c->size += padded(size);
    }
}

static void part_map(cursor *c, map *m)
{
    size_t size = prefix(c, c->from ? 0 : map_image_size(m));
    if (c->to) {
        map_save(m, c->to);
        c->to += padded(size);
    } else if (c->from) {
        map_load(m, c->from);
        c->from += padded(size);
    } else {
        c->size += padded(size);
    }
}

static void part_clocks(cursor *c, world *w)
{
    bool has = prefix(c, w->clocks != NULL) != 0;
    if (c->from && has) {
        clocks_need(w);
    } else if (c->from) {
        free(w->clocks);
        w->clocks = NULL;
    }
    if (has) {
        bytes(c, w->clocks, w->node_count * sizeof *w->clocks);
    }
}

static void part_disks(cursor *c, world *w)
{
    bool has = prefix(c, w->disks != NULL) != 0;
    if (has) {
        disks_need(w);
        bytes(c, w->disks, disks_bytes(w));
    } else if (c->from) {
        free(w->disks);
        w->disks = NULL;
    }
}

static void part_history(cursor *c, quality_history *h)
{
    uint32_t rules = (uint32_t)prefix(c, h->rule_count);
    history_resize(h, rules, (uint32_t)prefix(c, h->change_count));
    bytes(c, h->rules, h->rule_count * sizeof *h->rules);
    bytes(c, h->changes, h->change_count * sizeof *h->changes);
}

/* Measures, writes or reads all parts in order. */
static void walk(world *w, cursor *c)
{
    bytes(c, &w->g, sizeof w->g);
    bytes(c, w->nodes, nodes_bytes(w));
    bytes(c, w->stable, stable_bytes(w));
    part_clocks(c, w);
    part_disks(c, w);
    part_queue(c, w->pending);
    bytes(c, &w->compact_at, sizeof w->compact_at); /* stale events count as events */
    part_slab(c, &w->events);
    for (uint32_t i = 0; i < w->body_classes; i++) {
        part_slab(c, &w->long_bodies[i]);
    }
    part_map(c, &w->quality_index);
    part_map(c, &w->pairs);
    part_map(c, &w->held);
    part_map(c, &w->transmitters);
    part_map(c, &w->waiting);
    part_map(c, &w->cuts);
    uint32_t qualities = (uint32_t)prefix(c, w->quality_count);
    rules_reserve(w, qualities);
    w->quality_count = qualities;
    bytes(c, w->qualities, w->quality_count * sizeof *w->qualities);
    part_history(c, &w->quality_history);
    for (uint32_t i = 0; i < w->driver_count; i++) {
        bytes(c, w->driver_state[i], w->drivers[i].state_bytes);
    }
}

size_t world_image_size(const world *w)
{
    cursor c = {.size = 0};
    walk((world *)(uintptr_t)w, &c); /* does not change the world */
    return c.size;
}

bool world_can_save(const world *w)
{
    return w->call_count == 0 && w->post_count == 0;
}

void world_save(const world *w, void *image)
{
    ALWAYS(world_can_save(w));
    cursor c = {.to = image};
    walk((world *)(uintptr_t)w, &c);
}

void world_restore(world *w, const void *image, size_t size)
{
    cursor c = {.from = image, .end = (const unsigned char *)image + size};
    walk(w, &c);
    ALWAYS(c.from == c.end);
    w->blocked = w->g.cuts > 0 || w->g.partitioned;
    w->intercepted |= w->disks != NULL; /* a disk can be busy */
    rules_summarise(w);
    calls_forget(w);
}

/* ---------------------------------------------------------------------------------- hash */

static void hash_components(const world *w, digest *d, uint32_t node, uint32_t components)
{
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        if (components >> i & 1) {
            digest_add(d, &draws_of(w, core_of(w, node))[i], sizeof(uint64_t));
            digest_add(d, world_state(w, node, i), w->stack[i].state_size);
            digest_add(d, world_stable(w, node, i), w->stack[i].stable_size);
        }
    }
}

static void hash_node(const world *w, digest *d, uint32_t node)
{
    core *c = core_of(w, node);
    core plain = *c;
    plain.wait_head = plain.wait_tail = c->wait_head != SLAB_NONE; /* slots have no meaning */
    digest_add(d, &plain, sizeof plain);
    for (uint32_t i = 0; i < w->timer_count; i++) {
        const timer_slot *slot = &timers_of(w, c)[i];
        int64_t armed[2] = {slot->armed, slot->armed ? slot->deadline : 0};
        digest_add(d, armed, sizeof armed);
    }
    hash_components(w, d, node, WHOLE_WORLD);
}

static bool is_on_the_way(const event *e)
{
    event_kind kind = e->kind & ~EVENT_FLAGS;
    return kind == EVENT_DOWNLINK || kind == EVENT_RELAY;
}

/* Hashes the effect of an event, but not its cause, its number or its slot. */
static void hash_event(const world *w, digest *d, int64_t at, uint32_t slot)
{
    const event *e = event_at(w, slot);
    bool is_message = (e->kind & ~EVENT_FLAGS) == EVENT_MESSAGE; /* `last_refused` is a slot */
    uint32_t generation = e->kind == EVENT_TIMER || is_message ? 0 : e->generation;
    uint64_t head[4] = {(uint64_t)at, pair_key(e->node, e->peer), pair_key(e->size, generation),
                        (uint64_t)e->type << 16 | (uint64_t)e->kind << 8 | e->component};
    digest_add(d, head, sizeof head);
    if (e->size > 0) {
        digest_add(d, event_body(w, slot), e->size);
    }
}

/* The caller frees it. */
static queue *copy_of_pending(const world *w)
{
    size_t size = queue_image_size(w->pending);
    void *image = kernel_allocate(size);
    queue *copy = queue_new();
    queue_save(w->pending, image);
    queue_load(copy, image, size);
    free(image);
    return copy;
}

/* Hashes the pending events in their order. */
static void hash_pending(const world *w, digest *d)
{
    queue *copy = copy_of_pending(w);
    for (queue_entry next; queue_pop(copy, INT64_MAX, &next);) {
        const event *e = event_at(w, next.item);
        if (event_is_stale(w, next.at, next.item)) {
            continue;
        }
        if (is_on_the_way(e)) {
            digest_add(d, &e->number, sizeof e->number);
        }
        hash_event(w, d, next.at, next.item);
    }
    queue_free(copy);
}

static void hash_distribution(digest *d, const distribution *from)
{
    int64_t values[5] = {from->kind, from->a, from->b, from->min, from->max};
    digest_add(d, values, sizeof values);
    if (from->kind == DISTRIBUTION_EMPIRICAL) {
        digest_add(d, from->table->value, from->table->count * sizeof from->table->value[0]);
    }
}

static void hash_quality(digest *d, const link_quality *quality)
{
    for (uint32_t i = 0; i < LINK_KEYS; i++) {
        const void *field = (const char *)quality + link_keys[i].offset;
        if (link_keys[i].value == LINK_VALUE_TIME) {
            hash_distribution(d, field);
        } else if (link_keys[i].value == LINK_VALUE_REORDER) {
            digest_add(d, field, sizeof(uint64_t));
            hash_distribution(d, &((const link_reorder *)field)->by);
        } else {
            digest_add(d, field, link_keys[i].size);
        }
    }
}

static void hash_rules(digest *d, const quality_rule *rules, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        uint64_t head[2] = {pair_key(rules[i].from, rules[i].to), rules[i].features};
        digest_add(d, head, sizeof head);
        hash_quality(d, &rules[i].quality);
    }
}

static void hash_links(const world *w, digest *d)
{
    uint64_t maps[6] = {map_hash(&w->pairs), map_hash(&w->transmitters), map_hash(&w->waiting),
                        map_hash(&w->cuts),  map_hash(&w->held),         w->g.partitioned};
    digest_add(d, maps, sizeof maps);
    const quality_history *h = &w->quality_history;
    hash_rules(d, w->qualities, w->quality_count);
    hash_rules(d, h->rules, h->rule_count);
    for (uint32_t i = 0; i < h->change_count; i++) {
        digest_add(d, &h->changes[i], offsetof(quality_change, quality));
        hash_quality(d, &h->changes[i].quality);
    }
}

digest_value world_hash(const world *w)
{
    digest *d = digest_new();
    digest_add(d, &w->g.now, sizeof w->g.now);
    for (uint32_t i = 0; i < w->node_count; i++) {
        hash_node(w, d, i);
        for (uint32_t slot = first_waiting(w, core_of(w, i)); slot != SLAB_NONE;
             slot = event_at(w, slot)->next) {
            if (!event_is_stale(w, w->g.now, slot)) {
                hash_event(w, d, 0, slot);
            }
        }
    }
    if (w->clocks) {
        digest_add(d, w->clocks, w->node_count * sizeof *w->clocks);
    }
    if (w->disks) {
        digest_add(d, w->disks, disks_bytes(w));
    }
    hash_pending(w, d);
    hash_links(w, d);
    for (uint32_t i = 0; i < w->driver_count; i++) {
        digest_add(d, w->driver_state[i], w->drivers[i].state_bytes);
    }
    digest_value value = digest_now(d);
    digest_free(d);
    return value;
}

/* Frees the digest. */
static uint64_t end_digest(digest *d)
{
    uint64_t low = digest_now(d).low;
    digest_free(d);
    return low;
}

static bool belongs_to(const event *e, uint32_t components)
{
    bool has_component = event_carries_message(e) || e->kind == EVENT_TIMER;
    return has_component ? components >> e->component & 1 : components == WHOLE_WORLD;
}

uint64_t world_hash_of_node(const world *w, uint32_t node, uint32_t components)
{
    digest *d = digest_new();
    digest_add(d, &node, sizeof node);
    hash_components(w, d, node, components);
    return end_digest(d);
}

static uint64_t hash_of_event(const world *w, uint32_t slot)
{
    digest *d = digest_new();
    hash_event(w, d, 0, slot);
    return end_digest(d);
}

uint64_t world_hash_of_events(const world *w, uint32_t components)
{
    uint64_t sum = 0;
    queue *copy = copy_of_pending(w);
    for (queue_entry next; queue_pop(copy, INT64_MAX, &next);) {
        const event *e = event_at(w, next.item);
        if (!event_is_stale(w, next.at, next.item) && belongs_to(e, components)) {
            sum += hash_of_event(w, next.item);
        }
    }
    queue_free(copy);
    for (uint32_t node = 0; node < w->node_count; node++) {
        for (uint32_t slot = first_waiting(w, core_of(w, node)); slot != SLAB_NONE;
             slot = event_at(w, slot)->next) {
            const bool counts = !(core_of(w, node)->flags & CORE_PAUSED) &&
                                event_carries_message(event_at(w, slot)) &&
                                belongs_to(event_at(w, slot), components);
            sum += counts ? hash_of_event(w, slot) : 0;
        }
    }
    return sum;
}

uint32_t world_take_cancellers(world *w)
{
    uint32_t cancellers = w->cancellers;
    w->cancellers = 0;
    return cancellers;
}

uint32_t world_take_clock_readers(world *w)
{
    uint32_t readers = w->clock_readers;
    w->clock_readers = 0;
    return readers;
}
