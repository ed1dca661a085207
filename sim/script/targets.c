/* The node of an action: its number, or coordinator(), random_node(), sender(), ... */
#include "script/script.h"
#include "script/writer.h"

#include <string.h>

static const struct {
    const char *name;
    target_kind kind;
    const char *role;
} plain[] = {
    {"any", TARGET_ANY, NULL},
    {"all", TARGET_ANY, NULL},
    {"random_node", TARGET_RANDOM, NULL},
    {"sender", TARGET_SENDER, NULL},
    {"receiver", TARGET_RECEIVER, NULL},
    {"self", TARGET_SELF, NULL},
    {"last", TARGET_LAST, NULL},
    {"coordinator", TARGET_ROLE, "coordinator"},
    {"leader", TARGET_ROLE, "leader"},
    {"token_holder", TARGET_ROLE, "token_holder"},
};

const char *target_role(const char *name)
{
    size_t i = 0;
    while (i < G_N_ELEMENTS(plain) && !(plain[i].role && strcmp(plain[i].role, name) == 0)) {
        i++;
    }
    return i < G_N_ELEMENTS(plain) ? plain[i].role : NULL;
}

static void set_role(target_plan *plan, const char *role)
{
    plan->target.kind = TARGET_ROLE;
    g_strlcpy(plan->role, role, sizeof plan->role);
}

/* The optional number selects the resource of the role. */
static void take_number(lua_State *L, int index, const char *name, target_plan *plan)
{
    char hint[96] = "";
    if (lua_istable(L, index) && did_you_mean_algorithm(L, name, hint)[0]) {
        fail_at(L, line_of_caller(L), "%s() is a node, not an algorithm%s", name, hint);
    }
    if (!lua_isnoneornil(L, index)) {
        location p = argument_of(L, name, index);
        plan->target.number = (uint32_t)take_integer(L, index, &p, 0, UINT32_MAX - 1);
    }
}

void target_take_among(lua_State *L, int index, const location *p, target *random)
{
    random->among = nodes_take(L, index, p, &random->number);
    if (random->number == 0) {
        char words[160];
        fail_at(L, location_line(L, p), "%s is empty, but needs at least one node",
                location_words(p, words));
    }
}

/* random_node(), random_node { 1, 2, 3 } */
static int make_random(lua_State *L)
{
    const int given = lua_gettop(L);
    if (given > 1) {
        fail_count(L, "random_node() or random_node { 1, 2, 3 }");
    }
    target_handle *h = handle_new(L, HANDLE_TARGET, sizeof *h);
    h->plan.target.kind = TARGET_RANDOM;
    if (given == 1) {
        location p = argument_of(L, "random_node", 1);
        target_take_among(L, 1, &p, &h->plan.target);
    }
    return 1;
}

static int make_plain(lua_State *L)
{
    size_t i = (size_t)lua_tointeger(L, lua_upvalueindex(1));
    int max = plain[i].role ? 1 : 0;
    if (plain[i].kind == TARGET_ANY && lua_gettop(L) > 0 &&
        !lua_isnumber(L, 1)) { /* as in Python */
        fail_at(L, line_of_caller(L),
                "%s() selects nodes and has no arguments; to test several conditions, join them "
                "with `%s`, or write a loop",
                plain[i].name, strcmp(plain[i].name, "all") == 0 ? "and" : "or");
    }
    if (lua_gettop(L) > max) {
        char example[64];
        g_snprintf(example, sizeof example, max ? "%s() or %s(0)" : "%s()", plain[i].name,
                   plain[i].name);
        fail_count(L, example);
    }
    lua_settop(L, 1);
    target_handle *h = handle_new(L, HANDLE_TARGET, sizeof *h);
    h->plan.target.kind = plain[i].kind;
    if (plain[i].role) {
        set_role(&h->plan, plain[i].role);
        take_number(L, 1, plain[i].name, &h->plan);
    }
    return 1;
}

static int make_role(lua_State *L)
{
    location p = argument_of(L, "role", 1);
    const char *role = take_text(L, 1, &p);
    lua_settop(L, 2);
    target_handle *h = handle_new(L, HANDLE_TARGET, sizeof *h);
    set_role(&h->plan, role);
    take_number(L, 2, "role", &h->plan);
    return 1;
}

void target_take(lua_State *L, int index, const location *p, target_plan *plan)
{
    const target_handle *h = handle_at(L, index, HANDLE_TARGET);
    if (h) {
        *plan = h->plan;
    } else if (lua_type(L, index) == LUA_TNUMBER) {
        int64_t max = script_of(L)->out->world.nodes;
        max = max > 0 ? max - 1 : (1 << 30) - 1;
        *plan = (target_plan){.target.kind = TARGET_NODE};
        plan->target.number = (uint32_t)take_integer(L, index, p, 0, max);
    } else {
        fail_value(L, index, p, "",
                   "a node: its number, coordinator(), leader(), token_holder(), role(\"name\"), "
                   "random_node(), last(), or in when() sender(), receiver(), self()");
    }
}

void target_take_fixed(lua_State *L, int index, const location *p, target_plan *plan)
{
    const target_handle *h = handle_at(L, index, HANDLE_TARGET);
    if (h ? h->plan.target.kind != TARGET_NODE && h->plan.target.kind != TARGET_ANY
          : lua_type(L, index) != LUA_TNUMBER) {
        fail_value(L, index, p, "", "a node or any()");
    }
    target_take(L, index, p, plan);
}

void check_ends(lua_State *L, int line, const char *name, const target_plan *from,
                const target_plan *to)
{
    if (from->target.kind == TARGET_NODE && to->target.kind == TARGET_NODE &&
        from->target.number == to->target.number) {
        fail_at(L, line, "%s() names node %u as both ends of a link; name two different nodes",
                name, from->target.number);
    }
}

void write_target(GString *out, const target *t)
{
    if (t->kind == TARGET_NODE) {
        g_string_append_printf(out, "%u", t->number);
        return;
    }
    size_t i = 0;
    while (i < G_N_ELEMENTS(plain) && (plain[i].kind != t->kind || t->owner ||
                                       (t->role && strcmp(plain[i].role, t->role) != 0))) {
        i++;
    }
    bool has_name = i < G_N_ELEMENTS(plain);
    if (has_name) {
        g_string_append_printf(out, "%s(", plain[i].name);
    } else {
        g_string_append_printf(out, "role(\"%s%s%s\"", t->owner ? t->owner : "",
                               t->owner ? "." : "", t->role);
    }
    if (t->kind == TARGET_ROLE && t->number > 0) {
        g_string_append_printf(out, "%s%u", has_name ? "" : ", ", t->number);
    }
    for (uint32_t k = 0; t->among && k < t->number; k++) {
        g_string_append_printf(out, "%s%u", k == 0 ? "{ " : ", ", t->among[k]);
    }
    g_string_append(out, t->among ? " })" : ")");
}

void targets_open(lua_State *L)
{
    for (size_t i = 0; i < G_N_ELEMENTS(plain); i++) {
        lua_pushinteger(L, (lua_Integer)i);
        lua_pushcclosure(L, plain[i].kind == TARGET_RANDOM ? make_random : make_plain, 1);
        lua_setfield(L, -2, plain[i].name);
    }
    lua_pushcfunction(L, make_role);
    lua_setfield(L, -2, "role");
}
