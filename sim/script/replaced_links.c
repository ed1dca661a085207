/*
 * Finds a link() that applies to no link, because later entries match all its links. If there is
 * none, it finds one that gives a node an uplink or a downlink which one of its links does not use.
 *
 * A loop often describes many links, and later entries make exceptions. So the rules that have the
 * same line, the same keys and as many any() count as one call, which is used if any of its rules
 * applies.
 */
#include "script/replaced_links.h"

#include "base/map.h"

/* A full topology can have too many links to visit. The search then finds nothing. */
enum { VISITS_MAX = 100000 };

/* The rules with the same `from` and `to`. The numbers of rules count from 1; 0: none. */
typedef struct rule_pattern {
    uint32_t last;
    uint32_t applied; /* the rule that applies to one of the links that match */
} rule_pattern;

typedef struct rule_search {
    const link_rule *rules;
    const rule_origin *origins;
    map patterns; /* rule_pattern */
    map used;     /* the keys are those of call_key() */
    uint32_t visits;
    bool seeks_bypass;     /* the second search; it needs all links of a node with a rate */
    uint32_t bypassed, by; /* the first rule whose rate a link lacks, and the rule of that link */
} rule_search;

/* NOBODY becomes 0, because UINT64_MAX is no valid key. */
static uint64_t ends_key(uint32_t from, uint32_t to)
{
    return (uint64_t)(from + 1) << 32 | (to + 1);
}

static uint64_t call_key(const rule_search *s, uint32_t rule)
{
    const uint64_t open_ends = (s->rules[rule].from == NOBODY) + (s->rules[rule].to == NOBODY);
    return ((uint64_t)s->origins[rule].line << 2 | open_ends) << 31 | s->origins[rule].keys;
}

static bool is_used(const rule_search *s, uint32_t rule)
{
    return map_find(&s->used, call_key(s, rule)) != NULL;
}

/* The key of the rate that all links of the rule share; LINK_KEYS: it has none. */
static link_key_id shared_rate(const rule_search *s, uint32_t index)
{
    const link_rule *rule = &s->rules[index];
    const link_key_id key = rule->to == NOBODY ? LINK_UPLINK : LINK_DOWNLINK;
    const bool is_of_node = (rule->from == NOBODY) != (rule->to == NOBODY);
    return is_of_node && (s->origins[index].keys & LINK_BIT(key)) ? key : LINK_KEYS;
}

static void note_bypass(rule_search *s, uint32_t matching, uint32_t applied)
{
    const link_key_id key = shared_rate(s, matching - 1);
    if (s->bypassed == 0 && key != LINK_KEYS && !(s->origins[applied - 1].keys & LINK_BIT(key))) {
        s->bypassed = matching;
        s->by = applied;
    }
}

static void visit_link(rule_search *s, uint32_t from, uint32_t to)
{
    rule_pattern *matches[4];
    uint32_t applied = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(matches); i++) {
        matches[i] = map_find(&s->patterns, ends_key(i & 1 ? NOBODY : from, i & 2 ? NOBODY : to));
        applied = matches[i] ? MAX(applied, matches[i]->last) : applied;
    }
    for (size_t i = 0; i < G_N_ELEMENTS(matches); i++) {
        if (matches[i]) {
            matches[i]->applied = applied;
            note_bypass(s, matches[i]->last, applied);
        }
    }
    if (applied > 0) {
        map_at(&s->used, call_key(s, applied - 1));
    }
}

static void visit_neighbours(void *search, uint32_t a, uint32_t b)
{
    visit_link(search, a, b);
    visit_link(search, b, a);
}

static bool needs_visits(const rule_search *s, uint32_t index)
{
    const bool is_open = s->seeks_bypass ? s->bypassed == 0 && shared_rate(s, index) != LINK_KEYS
                                         : !is_used(s, index);
    return is_open && s->visits < VISITS_MAX;
}

/* In a full topology: visits the links of a rule until the search has its answer. */
static void visit_links_of(rule_search *s, const world_config *config, uint32_t index)
{
    const link_rule *rule = &config->network.rules[index];
    const uint64_t senders = rule->from == NOBODY ? config->nodes : 1;
    const uint64_t receivers = rule->to == NOBODY ? config->nodes : 1;
    for (uint64_t i = 0; i < senders * receivers && needs_visits(s, index); i++, s->visits++) {
        uint32_t from = rule->from == NOBODY ? (uint32_t)(i / receivers) : rule->from;
        uint32_t to = rule->to == NOBODY ? (uint32_t)(i % receivers) : rule->to;
        if (from != to) {
            visit_link(s, from, to);
        }
    }
}

static void visit_links(rule_search *s, const world_config *config)
{
    const network_config *network = &config->network;
    if (network->shape.kind != TOPOLOGY_FULL && network->shape.kind != TOPOLOGY_RANDOM) {
        topology_each_link(&network->shape, config->nodes, visit_neighbours, s);
        return;
    }
    for (uint32_t i = 0; i < network->rule_count; i++) {
        visit_links_of(s, config, i);
    }
}

/* `index` and `later`: indices of rules. */
static replaced_link replacement(const rule_search *s, uint32_t index, uint32_t later)
{
    const rule_origin *first = &s->origins[index], *second = &s->origins[later];
    return (replaced_link){&s->rules[index - first->is_reverse],
                           &s->rules[later - second->is_reverse], first->line, second->line,
                           second->is_reverse};
}

void find_replaced_link(const rule_origin *origins, scenario *out)
{
    const link_rule *rules = out->world.network.rules;
    const uint32_t count = out->world.network.rule_count;
    if (count < 2) {
        return;
    }
    rule_search s = {.rules = rules, .origins = origins};
    map_init(&s.patterns, sizeof(rule_pattern));
    map_init(&s.used, sizeof(uint64_t));
    for (uint32_t i = 0; i < count; i++) {
        rule_pattern *pattern = map_at(&s.patterns, ends_key(rules[i].from, rules[i].to));
        pattern->last = i + 1;
    }
    visit_links(&s, &out->world);
    for (uint32_t i = 0; i < count && s.visits < VISITS_MAX; i++) {
        const rule_pattern *pattern = map_find(&s.patterns, ends_key(rules[i].from, rules[i].to));
        if (pattern->applied > 0 && !is_used(&s, i)) {
            out->replaced_link = replacement(&s, i, pattern->applied - 1);
            break;
        }
    }
    if (out->replaced_link.rule == NULL) {
        s.seeks_bypass = true;
        s.visits = 0;
        visit_links(&s, &out->world);
        if (s.bypassed > 0) {
            out->replaced_link = replacement(&s, s.bypassed - 1, s.by - 1);
            out->replaced_link.rate = link_keys[shared_rate(&s, s.bypassed - 1)].name;
        }
    }
    map_clear(&s.patterns);
    map_clear(&s.used);
}
