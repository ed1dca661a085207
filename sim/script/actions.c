/* crash(3), cut(0, 1, { both = true }), partition({0, 1}, {2, 3}), ...: the actions of faults.
 * resolve.c checks them against the scenario. */
#include "script/script.h"

#include <lauxlib.h>
#include <stdio.h>
#include <string.h>

enum { MEMBERS_MAX = 1 << 22, GROUPS_MAX = 65535, FUNCTIONS_MAX = 100000 };

/* Type of the second argument of an action. */
typedef enum second { SECOND_NONE, SECOND_NODE, SECOND_TIME, SECOND_DRIFT } second;

typedef struct form {
    const char *name;
    action_kind kind;
    second second;
    const char *const *options; /* NULL: none */
    const char *example;
} form;

static const char *const lasting[] = {"lasts", NULL};
static const char *const crashing[] = {"lasts",       "stable",      "sector", "after_sends",
                                       "immediately", "before_sync", NULL};
static const char *const cutting[] = {"lasts", "both", NULL};
static const char *const mending[] = {"both", NULL};
static const char *const disks[] = {"slow", "fails", "full", "lasts", NULL};

static const form forms[] = {
    {"crash", ACTION_CRASH, SECOND_NONE, crashing, "crash(3) or crash(3, { lasts = \"1s\" })"},
    {"recover", ACTION_RECOVER, SECOND_NONE, NULL, "recover(3)"},
    {"join", ACTION_RECOVER, SECOND_NONE, NULL, "join(3)"},
    {"pause", ACTION_PAUSE, SECOND_NONE, lasting, "pause(3) or pause(3, { lasts = \"1s\" })"},
    {"resume", ACTION_RESUME, SECOND_NONE, NULL, "resume(3)"},
    {"slow", ACTION_SLOW, SECOND_TIME, lasting, "slow(3, \"5ms\")"},
    {"disk", ACTION_DISK, SECOND_NONE, disks, "disk(3, { full = true })"},
    {"cut", ACTION_CUT, SECOND_NODE, cutting, "cut(0, 1) or cut(0, 1, { both = true })"},
    {"mend", ACTION_MEND, SECOND_NODE, mending, "mend(0, 1)"},
    {"heal", ACTION_HEAL, SECOND_NONE, NULL, "heal()"},
    {"step_clock", ACTION_STEP, SECOND_TIME, NULL, "step_clock(3, \"-1s\")"},
    {"elect", ACTION_REQUEST, SECOND_NONE, NULL, "elect(3) or elect(any())"},
    {"set_drift", ACTION_DRIFT, SECOND_DRIFT, lasting, "set_drift(3, \"200ppm\")"},
};

static action_handle *new_action(lua_State *L, const char *name, action_kind kind, size_t members)
{
    action_handle *h = handle_new(L, HANDLE_ACTION, sizeof *h + members * sizeof h->members[0]);
    h->plan.line = h->head.line;
    h->plan.name = name;
    h->plan.action.kind = kind;
    return h;
}

action_plan *action_new(lua_State *L, const char *name, action_kind kind)
{
    return &new_action(L, name, kind, 0)->plan;
}

void lasts_take(lua_State *L, int index, const location *p, action *a)
{
    if (handle_at(L, index, HANDLE_DISTRIBUTION) == NULL) {
        a->lasts = take_quantity(L, index, p, DIMENSION_DURATION, 1, INT64_MAX);
        return;
    }
    take_distribution(L, index, p, DIMENSION_DURATION, false, &a->random_lasts);
    const int64_t longest = distribution_sample(&a->random_lasts, UINT64_MAX);
    if (longest == 0) {
        char words[160];
        fail_at(L, location_line(L, p), "%s is always 0, but must be greater than 0",
                location_words(p, words));
    }
    a->lasts = a->random_lasts.kind == DISTRIBUTION_FIXED ? longest : 1;
}

void lasts_read(const reader *r, action *a)
{
    location p;
    if (reader_get(r, "lasts", &p)) {
        lasts_take(r->L, -1, &p, a);
        lua_pop(r->L, 1);
    }
}

/* The options of crash() that need `stable`. */
static void disk_options_read(const reader *r, bool has_stable, action *a)
{
    int64_t sector = 0;
    read_integer(r, "sector", SECTOR_MIN, SECTOR_MAX, &sector);
    a->sector = (uint32_t)sector;
    if (sector % SECTOR_MIN != 0) {
        fail_at(r->L, r->line, "crash(): sector is %d, but must be a multiple of %d", (int)sector,
                SECTOR_MIN);
    }
    if (sector > 0 && a->lose_stable != STABLE_TORN) {
        fail_at(r->L, r->line, "crash(): sector needs stable = \"torn\"");
    }
    if (sector > 0 && script_is_untrusted()) {
        fail_at(r->L, r->line, "with --untrusted, crash() cannot have a sector");
    }
    read_switch(r, "before_sync", &a->before_sync);
    if (a->before_sync && a->in_broadcast) {
        fail_at(r->L, r->line, "crash() can have after_sends or before_sync, but not both");
    }
    if (a->before_sync && !has_stable) {
        fail_at(r->L, r->line,
                "crash(): before_sync needs to know what happens to the writes; add stable = "
                "\"unsynced lost\", \"torn\" or \"kept\"");
    }
    a->in_broadcast |= a->before_sync;
}

static void options_read(lua_State *L, int index, const form *f, action *a)
{
    reader r = reader_of_argument(L, index, f->name, f->options, false);
    location p;
    lasts_read(&r, a);
    read_switch(&r, "both", &a->both);
    const bool has_stable = reader_get(&r, "stable", &p);
    if (has_stable) {
        a->lose_stable = (stable_loss)take_choice(L, -1, &p, stable_loss_names);
        lua_pop(L, 1);
    }
    if (reader_get(&r, "slow", &p)) {
        a->disk.slow = take_quantity(L, -1, &p, DIMENSION_DURATION, 0, INT64_MAX);
        lua_pop(L, 1);
    }
    if (reader_get(&r, "fails", &p)) {
        a->disk.fails = take_quantity(L, -1, &p, DIMENSION_RATIO, 0, 1000000000);
        lua_pop(L, 1);
    }
    read_switch(&r, "full", &a->disk.full);
    if (reader_get(&r, "after_sends", &p)) {
        a->in_broadcast = true;
        a->sends = (uint32_t)take_integer(L, -1, &p, 0, 1000000000);
        lua_pop(L, 1);
    }
    read_switch(&r, "immediately", &a->immediately);
    if (a->immediately && !a->in_broadcast) {
        fail_at(L, r.line, "crash(): immediately needs after_sends, for example after_sends = 1");
    }
    disk_options_read(&r, has_stable, a);
}

static void second_take(lua_State *L, const form *f, action_plan *plan)
{
    location p = argument_of(L, f->name, 2);
    bool negative = f->kind == ACTION_STEP;
    if (f->second == SECOND_NODE) {
        target_take(L, 2, &p, &plan->whom);
        check_ends(L, plan->line, f->name, &plan->who, &plan->whom);
    } else if (f->second == SECOND_TIME) {
        plan->action.amount =
            take_quantity(L, 2, &p, DIMENSION_DURATION, negative ? INT64_MIN : 0, INT64_MAX);
    } else if (f->second == SECOND_DRIFT) {
        plan->action.amount = take_quantity(L, 2, &p, DIMENSION_RATIO, -500000000, 500000000);
    }
}

static int make_form(lua_State *L)
{
    const form *f = &forms[lua_tointeger(L, lua_upvalueindex(1))];
    int given = lua_gettop(L), min = f->kind == ACTION_HEAL ? 0 : 1;
    min += f->second != SECOND_NONE;
    if (given < min || given > min + (f->options != NULL)) {
        fail_count(L, f->example);
    }
    action_handle *h = new_action(L, f->name, f->kind, 0);
    location p = argument_of(L, f->name, 1);
    if (min > 0) {
        target_take(L, 1, &p, &h->plan.who);
        second_take(L, f, &h->plan);
    }
    if (given > min) {
        options_read(L, min + 1, f, &h->plan.action);
    }
    if (f->kind == ACTION_REQUEST) {
        g_strlcpy(h->plan.request, "ELECT", NAME_SIZE);
        h->plan.argument = LUA_NOREF;
    }
    return 1;
}

/* ---------------------------------------------------------------------------------- requests */

/* request(3, "PROPOSE", { value = 7 }) */
static int make_request(lua_State *L)
{
    location node = argument_of(L, "request", 1), name = argument_of(L, "request", 2);
    location fields = argument_of(L, "request", 3);
    lua_settop(L, 3);
    action_handle *h = new_action(L, "request", ACTION_REQUEST, 0);
    target_take(L, 1, &node, &h->plan.who);
    g_strlcpy(h->plan.request, take_text(L, 2, &name), NAME_SIZE);
    h->plan.argument = LUA_NOREF;
    if (!lua_isnil(L, 3) && lua_type(L, 3) != LUA_TTABLE) {
        fail_value(L, 3, &fields, "", "a table of fields: { value = 7 }");
    }
    if (script_of(L)->loaded) { /* the scenario is known, and the table can change */
        request_resolve(L, &h->plan, 3, &h->plan.action.request);
    } else if (!lua_isnil(L, 3)) {
        h->plan.argument = table_keep_copy(L, 3);
    }
    return 1;
}

/* ------------------------------------------------------------------------------------- kill */

static int make_kill(lua_State *L)
{
    action_handle *h = new_action(L, "kill", ACTION_KILL, 0);
    location p = argument_of(L, "kill", 1);
    process_name_take(L, 1, &p, h->plan.action.process);
    return 1;
}

/* -------------------------------------------------------------------------------- partition */

static bool is_options(lua_State *L, int index)
{
    if (lua_type(L, index) != LUA_TTABLE) {
        return false;
    }
    lua_pushstring(L, "lasts");
    bool is = lua_rawget(L, index) != LUA_TNIL;
    lua_pop(L, 1);
    return is;
}

/* Number of the members of a group that are not given by their IDs. */
static size_t count_chosen(lua_State *L, int index)
{
    size_t count = 0;
    for (size_t i = lua_rawlen(L, index); i > 0; i--) {
        lua_rawgeti(L, index, (lua_Integer)i);
        count += handle_at(L, -1, HANDLE_TARGET) != NULL;
        lua_pop(L, 1);
    }
    return count;
}

static void members_take(lua_State *L, int index, uint32_t group, action_handle *h,
                         member_plan *chosen)
{
    reader r = reader_of_argument(L, index, "partition", NULL, true);
    location p;
    uint32_t count = 0;
    for (; reader_entry(&r, count + 1, &p); count++) {
        const target_handle *later = handle_at(L, -1, HANDLE_TARGET);
        int64_t max = script_of(L)->out->world.nodes;
        max = max > 0 ? max - 1 : (1 << 30) - 1;
        if (later) {
            member_plan *member = &chosen[h->plan.action.chosen_count++];
            memcpy(&member->who, &later->plan, sizeof member->who); /* with its zero padding */
            member->group = (uint16_t)group;
        } else if (lua_istable(L, -1)) {
            fail_at(L, r.line,
                    "partition() has a group inside a group; give each group as an argument of its "
                    "own: partition({0, 1}, {2, 3}), or partition(table.unpack(groups))");
        } else {
            uint32_t node = (uint32_t)take_integer(L, -1, &p, 0, max);
            h->members[h->plan.member_count][0] = node;
            h->members[h->plan.member_count++][1] = group;
        }
        lua_pop(L, 1);
    }
    if (count == 0) {
        fail_at(
            L, r.line,
            "partition() has an empty group; write the nodes of each group, for example {0, 1}%s",
            source_mentions(&script_of(L)->text, "lasts")
                ? "; if this is { lasts = nil }, leave the table out"
                : "");
    }
}

static int make_partition(lua_State *L)
{
    int given = lua_gettop(L), groups = given;
    groups -= given > 1 && is_options(L, given);
    if (groups < 1 || groups > GROUPS_MAX) {
        fail_at(L, line_of_caller(L), "partition() needs 1 to %d groups, for example %s",
                GROUPS_MAX, "partition({0, 1}, {2, 3})");
    }
    size_t members = 0, chosen_count = 0;
    for (int i = 1; i <= groups; i++) {
        if (lua_type(L, i) != LUA_TTABLE) {
            fail_at(L, line_of_caller(L), "partition() needs each group in braces, for example %s",
                    "partition({0}, {1, 2})");
        }
        members += lua_rawlen(L, i);
    }
    if (members > MEMBERS_MAX) {
        fail_at(L, line_of_caller(L), "partition() has %zu nodes, but the maximum is %d", members,
                MEMBERS_MAX);
    }
    action_handle *h = new_action(L, "partition", ACTION_PARTITION, members);
    for (int i = 1; i <= groups; i++) {
        chosen_count += count_chosen(L, i);
    }
    member_plan *chosen = lua_newuserdatauv(L, chosen_count * sizeof *chosen, 0);
    memset(chosen, 0, chosen_count * sizeof *chosen);
    for (int i = 1; i <= groups; i++) {
        members_take(L, i, (uint32_t)i - 1, h, chosen);
    }
    h->plan.members = h->members;
    h->plan.chosen = script_share(L);
    h->plan.action.others = (uint16_t)groups;
    if (groups < given) {
        if (lua_rawlen(L, given) > 0) {
            fail_at(L, line_of_caller(L),
                    "partition() needs lasts in a table of its own, for example %s",
                    "partition({0, 1}, {2, 3}, { lasts = \"1s\" })");
        }
        reader r = reader_of_argument(L, given, "partition", lasting, false);
        lasts_read(&r, &h->plan.action);
    }
    return 1;
}

/* -------------------------------------------------------------------------------------- calls */

static int make_call(lua_State *L)
{
    script *s = script_of(L);
    location p = argument_of(L, "call", 1);
    if (lua_type(L, 1) != LUA_TFUNCTION || lua_gettop(L) != 1) {
        fail_value(L, 1, &p, "", "a function: call(function() act(crash(0)) end)");
    }
    if (s->functions->len == FUNCTIONS_MAX) {
        fail_at(L, p.line, "call() is used more than %d times, which is the maximum",
                FUNCTIONS_MAX);
    }
    action_handle *h = new_action(L, "call", ACTION_CALL, 0);
    h->plan.action.function = (int)s->functions->len;
    lua_pushvalue(L, 1);
    planned_call call = {luaL_ref(L, LUA_REGISTRYINDEX), {.id = s->functions->len + 1}, false};
    g_array_append_val(s->functions, call);
    return 1;
}

static const char *hint_for_no_action(lua_State *L, int index)
{
    const fault_handle *inner = handle_at(L, index, HANDLE_FAULT);
    if (inner && inner->rule_count > 0) {
        return "; drop(), delay(), duplicate() and change() stand in `faults` by themselves";
    }
    if (handle_at(L, index, HANDLE_NTH)) {
        return "; in when(), it must be argument 2";
    }
    return has_key_lasts(L, index)
               ? "; write `lasts` inside the action, as in pause(3, { lasts = \"1s\" })"
               : "";
}

bool has_key_lasts(lua_State *L, int index)
{
    if (!lua_istable(L, index)) {
        return false;
    }
    index = lua_absindex(L, index);
    lua_pushliteral(L, "lasts");
    const bool has = lua_rawget(L, index) != LUA_TNIL;
    lua_pop(L, 1);
    return has;
}

action_plan *action_take(lua_State *L, int index, const location *p)
{
    action_handle *h = handle_at(L, index, HANDLE_ACTION);
    if (h == NULL) {
        fail_value(L, index, p, hint_for_no_action(L, index),
                   "an action such as crash(3) or heal()");
    }
    return &h->plan;
}

static const language_function functions[] = {
    {"kill", make_kill, false, 1, 1, "kill(\"worker\")"},
    {"partition", make_partition},
    {"request", make_request, false, 2, 3, "request(3, \"PROPOSE\", { value = 7 })"},
    {"call", make_call, true},
    {NULL},
};

bool action_is_name(const char *name)
{
    bool is = false;
    for (size_t i = 0; i < G_N_ELEMENTS(forms) && !is; i++) {
        is = strcmp(forms[i].name, name) == 0;
    }
    for (const language_function *f = functions; f->name && !is; f++) {
        is = strcmp(f->name, name) == 0;
    }
    return is;
}

void actions_open(lua_State *L)
{
    for (size_t i = 0; i < G_N_ELEMENTS(forms); i++) {
        lua_pushinteger(L, (lua_Integer)i);
        lua_pushcclosure(L, make_form, 1);
        lua_setfield(L, -2, forms[i].name);
    }
    functions_open(L, functions);
}
