/* links = { ... }: the quality of all links, and entries link(from, to, { ... }) for those that
 * differ. The kernel has the table of keys (link_keys). */
#include "script/script.h"

#include "base/map.h"
#include "script/replaced_links.h"

#include <lauxlib.h>
#include <string.h>

enum { RULES_MAX = 100000 };

typedef struct link_handle {
    handle head;
    target_plan from, to;
    bool both;
    uint32_t mask;
    link_quality quality;
} link_handle;

/* The keys of the kernel's table, then `more`, then NULL. */
typedef struct key_list {
    const char *names[LINK_KEYS + 2];
} key_list;

static key_list keys_and(const char *more)
{
    key_list list = {{NULL}};
    for (uint32_t i = 0; i < LINK_KEYS; i++) {
        list.names[i] = link_keys[i].name;
    }
    list.names[LINK_KEYS] = more;
    return list;
}

/* { enter = "1%", leave = "10%", loss = "50%" } */
static void burst_take(lua_State *L, const location *p, link_burst *burst)
{
    static const char *const keys[] = {"enter", "leave", "loss", NULL};
    static const char *const example =
        "burst = { enter = \"1%\", leave = \"10%\", loss = \"50%\" }";
    reader r = reader_of_value(L, -1, p, keys, false);
    uint64_t *const values[] = {&burst->enter, &burst->leave, &burst->loss};
    for (int i = 0; i < 3; i++) {
        location value;
        reader_need(&r, keys[i], example, &value);
        *values[i] = take_probability(L, -1, &value);
        lua_pop(L, 1);
    }
}

/* "5%" or { probability = "5%", by = exponential("10ms") } */
static void reorder_take(lua_State *L, const location *p, link_reorder *reorder)
{
    static const char *const keys[] = {"probability", "by", NULL};
    reorder->by = (distribution){DISTRIBUTION_EXPONENTIAL, 10000000, 0, 0, INT64_MAX, NULL};
    if (lua_type(L, -1) != LUA_TTABLE) {
        reorder->probability = take_probability(L, -1, p);
        return;
    }
    reader r = reader_of_value(L, -1, p, keys, false);
    location value;
    reader_need(&r, "probability", "reorder = { probability = \"5%\" }", &value);
    reorder->probability = take_probability(L, -1, &value);
    lua_pop(L, 1);
    read_distribution(&r, "by", DIMENSION_DURATION, false, &reorder->by);
}

static bool is_limit(const link_key *key)
{
    return key->value == LINK_VALUE_LIMIT || key->value == LINK_VALUE_RATE;
}

/* The keys in `mask`, but not the limits that are `false`. */
static uint32_t keys_in_effect(const link_quality *q, uint32_t mask)
{
    for (uint32_t i = 0; i < LINK_KEYS; i++) {
        const uint64_t *limit = (const void *)((const char *)q + link_keys[i].offset);
        mask &= is_limit(&link_keys[i]) && *limit == 0 ? ~LINK_BIT(i) : UINT32_MAX;
    }
    return mask;
}

/* Stores the value on top of the stack in the field of `key`. */
static void link_value_take(lua_State *L, const location *p, const link_key *key, link_quality *q)
{
    void *field = (char *)q + key->offset;
    if (is_limit(key) && lua_isboolean(L, -1) && !lua_toboolean(L, -1)) {
        *(uint64_t *)field = 0;
        return;
    }
    switch (key->value) {
    case LINK_VALUE_TIME:
        take_distribution(L, -1, p, DIMENSION_DURATION, false, field);
        break;
    case LINK_VALUE_PROBABILITY:
        *(uint64_t *)field = take_probability(L, -1, p);
        break;
    case LINK_VALUE_COUNT:
        *(uint64_t *)field = (uint64_t)take_integer(L, -1, p, key->min, key->max);
        break;
    case LINK_VALUE_BYTES:
        *(uint64_t *)field = (uint64_t)take_quantity(L, -1, p, DIMENSION_BYTES, key->min, key->max);
        break;
    case LINK_VALUE_LIMIT:
        *(uint64_t *)field =
            1 + (uint64_t)take_quantity(L, -1, p, DIMENSION_BYTES, key->min, key->max);
        break;
    case LINK_VALUE_RATE:
        *(uint64_t *)field = (uint64_t)take_quantity(L, -1, p, DIMENSION_RATE, key->min, key->max);
        break;
    case LINK_VALUE_SWITCH:
        *(bool *)field = take_switch(L, -1, p);
        break;
    case LINK_VALUE_BURST:
        burst_take(L, p, field);
        break;
    case LINK_VALUE_REORDER:
        reorder_take(L, p, field);
        break;
    }
}

/* Fails if `key` needs one of several other keys and `mask` has none of them. `name`: of the
 * table. */
static void check_need(lua_State *L, int line, const char *name, const link_key *key, uint32_t mask)
{
    if (key->needs == 0 || (key->needs & mask)) {
        return;
    }
    lua_pushliteral(L, "");
    for (uint32_t i = 0, left = key->needs; left; i++) {
        if (left & LINK_BIT(i)) {
            left &= ~LINK_BIT(i);
            const char *separator = left == 0 ? "" : (left & (left - 1)) ? ", " : " or ";
            lua_pushfstring(L, "%s.%s%s", name, link_keys[i].name, separator);
            lua_concat(L, 2);
        }
    }
    fail_at(L, line, "%s.%s also needs %s", name, key->name, string_at(L, -1));
}

/* The same for all keys in `mask`. The links have the keys in `inherited` already. */
static void check_needs(lua_State *L, int line, const char *name, uint32_t mask, uint32_t inherited)
{
    for (uint32_t i = 0; i < LINK_KEYS; i++) {
        if (mask & LINK_BIT(i)) {
            check_need(L, line, name, &link_keys[i], mask | inherited);
        }
    }
}

/* Reads the keys that are in `r` and sets their bits in *mask. */
static void quality_read(const reader *r, link_quality *q, uint32_t *mask)
{
    location p;
    for (uint32_t i = 0; i < LINK_KEYS; i++) {
        if (reader_get(r, link_keys[i].name, &p)) {
            link_value_take(r->L, &p, &link_keys[i], q);
            lua_pop(r->L, 1);
            *mask |= LINK_BIT(i);
        }
    }
    script_of(r->L)->link_keys_given |= keys_in_effect(q, *mask);
}

/* link(0, any(), { downlink = ... }) would limit all nodes but node 0. */
static void check_side_of_rate(lua_State *L, const char *name, uint32_t mask, bool both,
                               const target_plan *from, const target_plan *to)
{
    const bool has_uplink = mask & LINK_BIT(LINK_UPLINK), is_to = from->target.kind == TARGET_ANY;
    const bool has_downlink = mask & LINK_BIT(LINK_DOWNLINK);
    if ((!has_uplink && !has_downlink) || is_to == (to->target.kind == TARGET_ANY)) {
        return;
    }
    if (both && has_uplink && has_downlink) {
        fail_at(L, line_of_caller(L),
                "%s(): with `both`, uplink and downlink also limit the other nodes; give uplink "
                "to the links from the node, and downlink to the links to it",
                name);
    }
    if (both) {
        fail_at(
            L, line_of_caller(L),
            "%s(): with `both`, %s also limits the other nodes; name only the links %s the node",
            name, has_uplink ? "uplink" : "downlink", has_uplink ? "from" : "to");
    }
    if (is_to ? has_uplink : has_downlink) {
        fail_at(L, line_of_caller(L),
                "%s(): %s is the rate of the %s, so this limits the other nodes; for the %s of "
                "the node, name the links %s it",
                name, is_to ? "uplink" : "downlink", is_to ? "sender" : "receiver",
                is_to ? "uplink" : "downlink", is_to ? "from" : "to");
    }
}

/* link(from, to, { ... }) */
static int make_link(lua_State *L)
{
    link_handle *h = handle_new(L, HANDLE_LINK, sizeof *h);
    location from = argument_of(L, "link", 1), to = argument_of(L, "link", 2);
    target_take_fixed(L, 1, &from, &h->from);
    target_take_fixed(L, 2, &to, &h->to);
    check_ends(L, h->head.line, "link", &h->from, &h->to);
    key_list keys = keys_and("both");
    reader r = reader_of_argument(L, 3, "link", keys.names, false);
    quality_read(&r, &h->quality, &h->mask);
    read_switch(&r, "both", &h->both);
    check_side_of_rate(L, "link", h->both ? keys_in_effect(&h->quality, h->mask) : h->mask, h->both,
                       &h->from, &h->to);
    return 1;
}

static uint32_t end_of_link(lua_State *L, const link_handle *h, const target_plan *end)
{
    if (end->target.kind == TARGET_ANY) {
        return NOBODY;
    }
    check_node(L, h->head.line, "link()", end->target.number);
    return end->target.number;
}

static uint64_t pair_of(uint32_t a, uint32_t b)
{
    return (uint64_t)MIN(a, b) << 32 | MAX(a, b);
}

static void mark_link(void *links, uint32_t a, uint32_t b)
{
    *(bool *)map_at(links, pair_of(a, b)) = true;
}

/* A loop can describe all pairs of nodes, whatever the topology is. So only a line that describes
 * no link at all is a mistake. */
static void check_rules(lua_State *L, const world_config *config, const rule_origin *origins)
{
    const network_config *network = &config->network;
    topology_kind kind = network->shape.kind;
    if (network->rule_count == 0 || kind == TOPOLOGY_FULL || kind == TOPOLOGY_RANDOM) {
        return;
    }
    map links, used_lines;
    map_init(&links, sizeof(uint64_t));
    map_init(&used_lines, sizeof(uint64_t));
    topology_each_link(&network->shape, config->nodes, mark_link, &links);
    for (uint32_t i = 0; i < network->rule_count; i++) {
        uint32_t from = network->rules[i].from, to = network->rules[i].to;
        *(bool *)map_at(&used_lines, (uint32_t)origins[i].line) |=
            from == NOBODY || to == NOBODY || *(bool *)map_at(&links, pair_of(from, to));
    }
    uint32_t first = 0;
    while (first < network->rule_count &&
           *(bool *)map_at(&used_lines, (uint32_t)origins[first].line)) {
        first++;
    }
    map_clear(&links);
    map_clear(&used_lines);
    if (first < network->rule_count) {
        fail_at(L, origins[first].line,
                "link(): the topology has no link from node %u to node %u; name two neighbours, or "
                "choose another topology",
                network->rules[first].from, network->rules[first].to);
    }
}

/* `usual`: the keys that all links have. */
static void rules_read(const reader *r, uint32_t usual, scenario *out)
{
    network_config *network = &out->world.network;
    size_t count = lua_rawlen(r->L, r->table);
    if (count > RULES_MAX) {
        fail_at(r->L, r->line, "links has %zu entries, but the maximum is 100000", count);
    }
    link_rule *rules = script_allocate(r->L, (count * 2 + 1) * sizeof *rules);
    rule_origin *origins = script_allocate(r->L, (count * 2 + 1) * sizeof *origins);
    network->rules = rules;
    location p;
    for (size_t i = 0; i < count && reader_entry(r, i + 1, &p); i++) {
        const link_handle *h = handle_at(r->L, -1, HANDLE_LINK);
        if (h == NULL) {
            fail_value(r->L, -1, &p, "", "link(from, to, { ... })");
        }
        uint32_t from = end_of_link(r->L, h, &h->from);
        uint32_t to = end_of_link(r->L, h, &h->to);
        check_needs(r->L, h->head.line, "link", keys_in_effect(&h->quality, h->mask), usual);
        link_quality q = network->usual;
        link_quality_merge(&q, h->mask, &h->quality);
        origins[network->rule_count] = (rule_origin){h->head.line, h->mask, false};
        origins[network->rule_count + 1] = (rule_origin){h->head.line, h->mask, true};
        rules[network->rule_count++] = (link_rule){from, to, q};
        if (h->both) {
            rules[network->rule_count++] = (link_rule){to, from, q};
        }
        lua_pop(r->L, 1);
    }
    check_rules(r->L, &out->world, origins);
    find_replaced_link(origins, out);
}

void links_read(const reader *r, scenario *out)
{
    link_quality *usual = &out->world.network.usual;
    const distribution one_ms = {DISTRIBUTION_FIXED, 1000000, 0, 0, INT64_MAX, NULL};
    const distribution none = {DISTRIBUTION_FIXED, 0, 0, 0, INT64_MAX, NULL};
    usual->delay = usual->base = usual->reorder.by = none;
    location p;
    if (!reader_get(r, "links", &p)) {
        usual->delay = one_ms;
        return;
    }
    key_list keys = keys_and("matrix");
    reader links = reader_of_value(r->L, -1, &p, keys.names, true);
    uint32_t mask = 0;
    quality_read(&links, usual, &mask);
    check_needs(r->L, links.line, links.name, keys_in_effect(usual, mask),
                script_of(r->L)->link_keys_given);
    if (reader_get(&links, "matrix", &p)) {
        matrix_take(r->L, -1, &p, out);
        usual->use_matrix = true;
        lua_pop(r->L, 1);
    }
    if (!(mask & (LINK_BIT(LINK_LATENCY) | LINK_BIT(LINK_BASE))) && !usual->use_matrix) {
        usual->delay = one_ms;
    }
    rules_read(&links, keys_in_effect(usual, mask), out);
    lua_pop(r->L, 1);
}

/* disk() has `lasts` among its keys, so users try that here, too. */
static void refuse_lasts(lua_State *L)
{
    if (lua_type(L, 1) != LUA_TTABLE) {
        return;
    }
    lua_pushstring(L, "lasts");
    if (lua_rawget(L, 1) != LUA_TNIL) {
        fail_at(L, line_of_caller(L), "set_links() needs lasts in its second table, for example %s",
                "set_links({ loss = \"5%\" }, { lasts = \"1s\" })");
    }
    lua_pop(L, 1);
}

/* set_links({ loss = "5%" }, { from = 0, to = 1 }) */
static int make_quality(lua_State *L)
{
    static const char *const option_keys[] = {"from", "to", "both", "lasts", NULL};
    int given = lua_gettop(L);
    refuse_lasts(L);
    action_plan *plan = action_new(L, "set_links", ACTION_QUALITY);
    plan->who.target.kind = plan->whom.target.kind = TARGET_ANY;
    key_list keys = keys_and(NULL);
    reader r = reader_of_argument(L, 1, "set_links", keys.names, false);
    quality_read(&r, &plan->action.quality, &plan->action.quality_mask);
    if (plan->action.quality_mask == 0) {
        fail_at(L, r.line, "set_links() needs a key to change, for example %s",
                "set_links({ loss = \"5%\" })");
    }
    location p;
    if (given == 2) {
        reader options = reader_of_argument(L, 2, "set_links", option_keys, false);
        lasts_read(&options, &plan->action);
        if (reader_get(&options, "from", &p)) {
            target_take(L, -1, &p, &plan->who);
            lua_pop(L, 1);
        }
        if (reader_get(&options, "to", &p)) {
            target_take(L, -1, &p, &plan->whom);
            lua_pop(L, 1);
        }
        check_ends(L, plan->line, "set_links", &plan->who, &plan->whom);
        read_switch(&options, "both", &plan->action.both);
        const action *a = &plan->action;
        check_side_of_rate(L, "set_links",
                           a->both ? keys_in_effect(&a->quality, a->quality_mask) : a->quality_mask,
                           a->both, &plan->who, &plan->whom);
    }
    return 1;
}

void quality_resolve(lua_State *L, const action_plan *plan)
{
    check_needs(L, plan->line, plan->name,
                keys_in_effect(&plan->action.quality, plan->action.quality_mask),
                script_of(L)->link_keys_given);
}

const language_function network_functions[] = {
    {"link", make_link, true, 3, 3, "link(from, to, { latency = \"80ms\" })"},
    {"set_links", make_quality, false, 1, 2, "set_links({ loss = \"5%\" }, { from = 0, to = 1 })"},
    {NULL},
};
