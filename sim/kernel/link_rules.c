/*
 * Which quality a link has.
 *
 * A rule gives the quality of all links that match its pattern (from, to), where NOBODY matches any
 * node. Rule 0 applies to all links. If several rules match a link, the last one applies; each rule
 * therefore contains the complete quality, not only the differences.
 */
#include "kernel/internal.h"

static uint32_t index_of(const world *w, uint32_t from, uint32_t to)
{
    const uint64_t *index = map_find(&w->quality_index, pattern_key(from, to));
    return index ? (uint32_t)*index : 0;
}

const quality_rule *rule_of(const world *w, uint32_t from, uint32_t to)
{
    uint32_t last = index_of(w, from, to);
    uint32_t others[3] = {index_of(w, from, NOBODY), index_of(w, NOBODY, to),
                          index_of(w, NOBODY, NOBODY)};
    for (int i = 0; i < 3; i++) {
        last = others[i] > last ? others[i] : last;
    }
    return &w->qualities[last];
}

const link_quality *world_quality(const world *w, uint32_t from, uint32_t to)
{
    return &rule_of(w, from, to)->quality;
}

void rules_reserve(world *w, uint32_t count)
{
    if (count <= w->quality_capacity) {
        return;
    }
    quality_rule *larger = kernel_allocate((size_t)count * 2 * sizeof *larger);
    if (w->quality_count > 0) {
        memcpy(larger, w->qualities, w->quality_count * sizeof *larger);
    }
    free(w->qualities);
    w->qualities = larger;
    w->quality_capacity = count * 2;
}

void rules_summarise(world *w)
{
    w->has_link_features = w->quality_count > 1 || w->qualities->features != 0;
}

static void update_index(world *w)
{
    rules_summarise(w);
    map_clear(&w->quality_index);
    for (uint32_t i = 1; i < w->quality_count; i++) {
        const quality_rule *rule = &w->qualities[i];
        *(uint64_t *)map_at(&w->quality_index, pattern_key(rule->from, rule->to)) = i;
    }
}

static quality_rule rule_from(uint32_t from, uint32_t to, const link_quality *quality)
{
    return (quality_rule){from, to, link_features(quality), 0, *quality};
}

void rules_init(world *w)
{
    const network_config *network = &w->config.network;
    rules_reserve(w, network->rule_count + 1);
    w->quality_count = network->rule_count + 1;
    w->qualities[0] = rule_from(NOBODY, NOBODY, &network->usual);
    for (uint32_t i = 0; i < network->rule_count; i++) {
        const link_rule *rule = &network->rules[i];
        w->qualities[i + 1] = rule_from(rule->from, rule->to, &rule->quality);
    }
    map_init(&w->quality_index, sizeof(uint64_t));
    update_index(w);
}

static quality_change *memory_of_changes(const quality_history *h)
{
    return h->removed > 0 ? h->changes - h->removed : h->changes;
}

void rules_free(world *w)
{
    free(w->qualities);
    free(w->quality_history.rules);
    free(memory_of_changes(&w->quality_history));
    map_clear(&w->quality_index);
}

/* ---------------------------------------------------------------------------------- changes */

static void merge(quality_rule *rule, uint32_t mask, const link_quality *changes)
{
    link_quality_merge(&rule->quality, mask, changes);
    rule->features = link_features(&rule->quality);
}

static bool overlap(uint32_t a, uint32_t b)
{
    return a == NOBODY || b == NOBODY || a == b;
}

/* Appends a rule for from -> to: the quality that applies there now, with the changes. */
static void add_changed(const world *w, quality_rule *rules, uint32_t *count, uint32_t from,
                        uint32_t to, uint32_t mask, const link_quality *changes)
{
    for (uint32_t i = 0; i < *count; i++) {
        if (rules[i].from == from && rules[i].to == to) {
            return;
        }
    }
    rules[*count] = rule_from(from, to, world_quality(w, from, to));
    merge(&rules[(*count)++], mask, changes);
}

/* Changes the links from -> to, of which at least one end is a given node. The changes also apply
 * to the links among them that have a rule of their own. So each overlap with an older rule gets a
 * new rule, which keeps the other fields of the older one. */
static void change_some(world *w, uint32_t from, uint32_t to, uint32_t mask,
                        const link_quality *changes)
{
    uint32_t count = 0, kept = 1;
    quality_rule *changed = kernel_allocate((w->quality_count + 1) * sizeof *changed);
    add_changed(w, changed, &count, from, to, mask, changes);
    for (uint32_t i = 1; i < w->quality_count; i++) {
        const quality_rule *rule = &w->qualities[i];
        if (overlap(from, rule->from) && overlap(to, rule->to)) {
            add_changed(w, changed, &count, from == NOBODY ? rule->from : from,
                        to == NOBODY ? rule->to : to, mask, changes);
        }
    }
    for (uint32_t i = 1; i < w->quality_count; i++) {
        const quality_rule *rule = &w->qualities[i];
        bool replaced = (from == NOBODY || rule->from == from) && (to == NOBODY || rule->to == to);
        if (!replaced) {
            w->qualities[kept++] = *rule;
        }
    }
    rules_reserve(w, kept + count);
    memcpy(&w->qualities[kept], changed, count * sizeof *changed);
    w->quality_count = kept + count;
    free(changed);
}

/* Changes a single link in constant time. Returns false if a later rule hides its own rule. */
static bool change_one(world *w, const quality_change *c)
{
    uint32_t own = index_of(w, c->from, c->to);
    if (own == 0) {
        own = w->quality_count;
        rules_reserve(w, own + 1);
        w->qualities[own] = rule_from(c->from, c->to, world_quality(w, c->from, c->to));
        *(uint64_t *)map_at(&w->quality_index, pattern_key(c->from, c->to)) = w->quality_count++;
        rules_summarise(w);
    } else if (rule_of(w, c->from, c->to) != &w->qualities[own]) {
        return false;
    }
    merge(&w->qualities[own], c->mask, &c->quality);
    return true;
}

static void apply(world *w, const quality_change *c)
{
    if (c->from != NOBODY && c->to != NOBODY && change_one(w, c)) {
        return;
    }
    if (c->from == NOBODY && c->to == NOBODY) {
        for (uint32_t i = 0; i < w->quality_count; i++) {
            merge(&w->qualities[i], c->mask, &c->quality);
        }
    } else {
        change_some(w, c->from, c->to, c->mask, &c->quality);
    }
    update_index(w);
}

void history_resize(quality_history *h, uint32_t rule_count, uint32_t change_count)
{
    quality_change *memory = memory_of_changes(h);
    if (h->removed > h->change_count) {
        memmove(memory, h->changes, h->change_count * sizeof *memory);
        h->removed = 0;
    }
    h->rules = realloc(h->rules, (rule_count + (size_t)1) * sizeof *h->rules);
    memory = realloc(memory, ((size_t)h->removed + change_count + 1) * sizeof *memory);
    NEED_MEMORY(h->rules != NULL && memory != NULL);
    h->changes = memory + h->removed;
    h->rule_count = rule_count;
    h->change_count = change_count;
}

/* `later` is permanent. Returns true if `earlier` can never have an effect again. */
static bool replaces(const quality_change *later, const quality_change *earlier)
{
    return earlier->id == 0 && (earlier->mask & ~later->mask) == 0 &&
           (later->from == NOBODY || later->from == earlier->from) &&
           (later->to == NOBODY || later->to == earlier->to);
}

/* The end of a change applies the whole history again, so the history must not grow with time. */
static void add_to_history(quality_history *h, const quality_change *c)
{
    uint32_t kept = c->id == 0 ? 0 : h->change_count;
    for (uint32_t i = kept; i < h->change_count; i++) {
        if (!replaces(c, &h->changes[i])) {
            h->changes[kept++] = h->changes[i];
        }
    }
    history_resize(h, h->rule_count, kept + 1);
    h->changes[kept] = *c;
}

/* The history begins with the present rules. */
static void keep_rules(world *w, uint32_t change_count)
{
    quality_history *h = &w->quality_history;
    history_resize(h, w->quality_count, change_count);
    memcpy(h->rules, w->qualities, h->rule_count * sizeof *h->rules);
}

static void apply_and_keep(world *w, const quality_change *c)
{
    quality_history *h = &w->quality_history;
    if (h->change_count == 0 && c->id != 0) {
        keep_rules(w, 0);
    }
    if (h->rule_count > 0) {
        add_to_history(h, c);
    }
    apply(w, c);
}

/* The links that are in the bad state before a change of their `burst` begins or ends. */
typedef struct bad_links {
    world *w;
    map bursts; /* pair -> link_burst */
    bool change_ends;
} bad_links;

static void note_bad_link(void *context, uint64_t key, int64_t unused)
{
    (void)unused;
    bad_links *b = context;
    const pair_state *pair = map_find(&b->w->pairs, key);
    if (pair && pair->in_burst) {
        *(link_burst *)map_at(&b->bursts, key) =
            world_quality(b->w, (uint32_t)(key >> 32), (uint32_t)key)->burst;
    }
}

static bad_links find_bad_links(world *w, const quality_change *c, bool ends)
{
    bad_links b = {.w = w, .change_ends = ends};
    map_init(&b.bursts, sizeof(link_burst));
    if (!(c->mask & LINK_BIT(LINK_BURST))) {
        return b;
    }
    if (c->from != NOBODY && c->to != NOBODY) {
        note_bad_link(&b, pair_key(c->from, c->to), 0);
    } else {
        map_each(&w->pairs, note_bad_link, &b);
    }
    return b;
}

/* A bad state outlasts neither a time without bursts, nor the `burst` of a change that ends. */
static void leave_burst(void *context, uint64_t key, int64_t unused)
{
    (void)unused;
    const bad_links *b = context;
    const link_burst *before = map_find(&b->bursts, key);
    const link_burst *now = &world_quality(b->w, (uint32_t)(key >> 32), (uint32_t)key)->burst;
    pair_state *pair = map_find(&b->w->pairs, key);
    pair->in_burst =
        before->enter > 0 && !(b->change_ends && memcmp(before, now, sizeof *now) != 0);
}

/* After the change. Frees `b`. */
static void leave_bursts(bad_links *b)
{
    map_each(&b->bursts, leave_burst, b);
    map_clear(&b->bursts);
}

void world_begin_quality(world *w, uint32_t id, uint32_t from, uint32_t to, uint32_t mask,
                         const link_quality *changes)
{
    ALWAYS(is_pattern(w, from) && is_pattern(w, to));
    /* A copy, because `changes` may point into the rules, which move. */
    const quality_change c = {from, to, mask, id, *changes};
    bad_links bad = find_bad_links(w, &c, false);
    apply_and_keep(w, &c);
    w->g.luck.keys |= mask & link_random_faults(&c.quality);
    leave_bursts(&bad);
    if (mask & LINK_BIT(LINK_FIFO)) {
        wait_forget_refused(w);
    }
    links_changed(w, from, to, REASON_QUALITY);
}

void world_set_quality(world *w, uint32_t from, uint32_t to, uint32_t mask,
                       const link_quality *changes)
{
    world_begin_quality(w, 0, from, to, mask, changes);
}

/* Applies the history, except a change whose keys are set again later for the same links. */
static void apply_history(world *w)
{
    const quality_history *h = &w->quality_history;
    const quality_change **needed = kernel_allocate(h->change_count * sizeof *needed);
    uint32_t count = 0;
    map masks; /* pattern -> the keys that later changes set */
    map_init(&masks, sizeof(uint64_t));
    for (uint32_t i = h->change_count; i-- > 0;) {
        const quality_change *c = &h->changes[i];
        uint64_t *later = map_at(&masks, pattern_key(c->from, c->to));
        if (c->mask & ~*later) {
            needed[count++] = c;
        }
        *later |= c->mask;
    }
    while (count > 0) {
        apply(w, needed[--count]);
    }
    map_clear(&masks);
    free(needed);
}

/* The oldest changes usually end first, so this moves the earlier ones. */
static void remove_changes(quality_history *h, uint32_t first, uint32_t count)
{
    memmove(&h->changes[count], h->changes, first * sizeof *h->changes);
    h->changes += count;
    h->removed += count;
    h->change_count -= count;
}

/* Does a later change with an end set all its keys again, for the same links? */
static bool is_hidden(const quality_history *h, uint32_t index)
{
    const quality_change *c = &h->changes[index];
    bool is = false;
    for (uint32_t i = index + 1; i < h->change_count && !is; i++) {
        const quality_change *later = &h->changes[i];
        is = later->id != 0 && later->from == c->from && later->to == c->to &&
             !(c->mask & ~later->mask);
    }
    return is;
}

/* Computes the rules anew from the history. */
static void rebuild_rules(world *w)
{
    quality_history *h = &w->quality_history;
    uint32_t permanent = 0;
    rules_reserve(w, h->rule_count);
    w->quality_count = h->rule_count;
    memcpy(w->qualities, h->rules, h->rule_count * sizeof *h->rules);
    update_index(w);
    while (permanent < h->change_count && h->changes[permanent].id == 0) {
        apply(w, &h->changes[permanent++]);
    }
    remove_changes(h, 0, permanent);
    if (h->change_count > 0) {
        keep_rules(w, h->change_count);
        apply_history(w);
    } else {
        h->rule_count = 0;
    }
}

void world_end_quality(world *w, uint32_t id)
{
    quality_history *h = &w->quality_history;
    uint32_t ended = 0;
    while (ended < h->change_count && h->changes[ended].id != id) {
        ended++;
    }
    ALWAYS(id != 0 && ended < h->change_count);
    const quality_change c = h->changes[ended];
    const bool has_effect = !is_hidden(h, ended);
    bad_links bad = find_bad_links(w, &c, true);
    remove_changes(h, ended, 1);
    if (has_effect) {
        rebuild_rules(w);
    }
    leave_bursts(&bad);
    if (c.mask & LINK_BIT(LINK_FIFO)) {
        wait_forget_refused(w);
    }
    links_changed(w, c.from, c.to, REASON_QUALITY);
}

uint32_t link_certain_faults(const link_quality *q)
{
    bool bursts_lose_all = q->burst.enter > 0 && q->burst.loss == UINT64_MAX;
    return (q->loss == UINT64_MAX ? LINK_BIT(LINK_LOSS) : 0) |
           (bursts_lose_all && q->burst.leave == 0 ? LINK_BIT(LINK_BURST) : 0) |
           (q->corrupt == UINT64_MAX ? LINK_BIT(LINK_CORRUPT) : 0);
}

uint32_t link_random_faults(const link_quality *q)
{
    const uint64_t chances[LINK_KEYS] = {[LINK_LOSS] = q->loss,
                                         [LINK_BURST] = q->burst.enter,
                                         [LINK_DUPLICATE] = q->duplicate,
                                         [LINK_REORDER] = q->reorder.probability,
                                         [LINK_CORRUPT] = q->corrupt};
    uint32_t keys = 0;
    for (uint32_t i = 0; i < LINK_KEYS; i++) {
        keys |= chances[i] > 0 && chances[i] < UINT64_MAX ? LINK_BIT(i) : 0;
    }
    return keys;
}

static bool is_worse(const link_key *key, const void *before, const void *after)
{
    switch (key->value) {
    case LINK_VALUE_TIME:
        return distribution_can_exceed(after, before);
    case LINK_VALUE_SWITCH:
        return *(const bool *)before && !*(const bool *)after;
    case LINK_VALUE_LIMIT:
    case LINK_VALUE_RATE: /* 0, which is no limit, becomes the maximum */
        return *(const uint64_t *)after - 1 < *(const uint64_t *)before - 1;
    default:
        return *(const uint64_t *)after > *(const uint64_t *)before;
    }
}

uint32_t link_worse_keys(const link_quality *before, const link_quality *after)
{
    uint32_t keys = link_certain_faults(after) & ~link_certain_faults(before);
    for (uint32_t i = 0; i < LINK_KEYS; i++) {
        const link_key *key = &link_keys[i];
        if (!key->is_fault &&
            is_worse(key, (const char *)before + key->offset, (const char *)after + key->offset)) {
            keys |= LINK_BIT(i);
        }
    }
    return keys;
}

void world_each_link_rule(const world *w, void (*visit)(void *context, const link_rule *rule),
                          void *context)
{
    for (uint32_t i = 0; i < w->quality_count; i++) {
        const quality_rule *rule = &w->qualities[i];
        if (rule_of(w, rule->from, rule->to) == rule) {
            visit(context, &(link_rule){rule->from, rule->to, rule->quality});
        }
    }
}

bool rule_without_faults(quality_rule *rule)
{
    uint32_t mask = 0;
    for (uint32_t i = 0; i < LINK_KEYS; i++) {
        mask |= link_keys[i].is_fault ? LINK_BIT(i) : 0;
    }
    mask &= ~link_certain_faults(&rule->quality);
    const bool changes = (rule->features & mask) != 0;
    merge(rule, mask, &(const link_quality){0});
    return changes;
}

void rules_without_faults(world *w)
{
    bool changes = false;
    for (uint32_t i = 0; i < w->quality_count; i++) {
        changes |= rule_without_faults(&w->qualities[i]);
    }
    if (changes) {
        update_index(w);
        links_changed(w, NOBODY, NOBODY, REASON_QUALITY);
    }
}
