/* faults = { at("1s", crash(0)), every("5s", pause(random_node(), { lasts = "1s" })),
 * when("GRANT", nth(3), crash(receiver())), chaos { ... }, drop("REPLY", nth(1)) } */
#include "observe/names.h"
#include "sandbox/sandbox.h"
#include "script/algorithm.h"
#include "script/external.h"

#include <string.h>

enum { FAULTS_MAX = 100000 };
static_assert((int)FAULTS_MAX <= (int)DELAYED_FAULTS_MAX, "each fault can have a delay");

static fault_handle *new_fault(lua_State *L, uint32_t fault_count, uint32_t rule_count)
{
    fault_handle *h = handle_new(L, HANDLE_FAULT, sizeof *h);
    h->faults = script_allocate(L, (fault_count + 1) * sizeof *h->faults);
    h->rules = script_allocate(L, (rule_count + 1) * sizeof *h->rules);
    h->rule_count = rule_count;
    return h;
}

/* Adds a fault that is a copy of `model` with the action at `index`. */
static void add_fault(lua_State *L, fault_handle *h, const fault_plan *model, int index,
                      const location *p)
{
    const action_plan *plan = action_take(L, index, p);
    fault_plan *to = &h->faults[h->fault_count++];
    *to = *model;
    to->fault.shares_trigger = h->fault_count > 1;
    to->action = *plan;
    if (plan->member_count > 0) {
        size_t size = plan->member_count * sizeof *plan->members;
        void *members = script_allocate(L, size);
        memcpy(members, plan->members, size);
        to->action.members = members;
    }
}

/* Arguments `first` to `last`, each an action. */
static fault_handle *add_actions(lua_State *L, const char *name, const fault_plan *model, int first,
                                 int last)
{
    if (last < first) {
        fail_at(L, line_of_caller(L), "%s() needs an action, for example %s", name,
                strcmp(name, "at") == 0 ? "at(\"1s\", crash(3))" : "crash(3)");
    }
    fault_handle *h = new_fault(L, (uint32_t)(last - first + 1), 0);
    for (int i = first; i <= last; i++) {
        location p = argument_of(L, name, i);
        add_fault(L, h, model, i, &p);
    }
    return h;
}

static fault_plan new_plan(lua_State *L, trigger_kind trigger)
{
    fault_plan plan = {.fault = {.trigger = trigger, .until = INT64_MAX, .times = 1}};
    plan.fault.line = line_of_caller(L);
    return plan;
}

/* at("1s", action, ...) */
static int make_at(lua_State *L)
{
    fault_plan plan = new_plan(L, TRIGGER_AT);
    location p = argument_of(L, "at", 1);
    int given = lua_gettop(L);
    plan.fault.at = take_duration(L, 1, &p);
    add_actions(L, "at", &plan, 2, given);
    return 1;
}

/* Reads the period. It must be greater than 0, so that time advances. */
static void period_take(lua_State *L, int index, const location *p, fault *f)
{
    take_distribution(L, index, p, DIMENSION_DURATION, false, &f->every);
    if (distribution_sample(&f->every, 0) == 0 && distribution_sample(&f->every, UINT64_MAX) == 0) {
        fail_value(L, index, p, "", "a duration greater than 0");
    }
    f->every.min = f->every.min > 0 ? f->every.min : 1;
    f->draw_first = true;
    f->times = UINT64_MAX;
}

static void span_read(const reader *r, fault *f)
{
    location p;
    read_duration(r, "from", &f->at);
    read_duration(r, "until_", &f->until);
    if (f->until < f->at) {
        fail_at(r->L, r->line, "%s: until_ must not be earlier than from", r->name);
    }
    if (reader_get(r, "times", &p)) {
        f->times = (uint64_t)take_integer(r->L, -1, &p, 1, INT64_C(1) << 53);
        lua_pop(r->L, 1);
    }
}

/* every("5s", action, ..., { from =, until_ =, times = }) */
static int make_every(lua_State *L)
{
    static const char *const keys[] = {"from", "until_", "times", NULL};
    fault_plan plan = new_plan(L, TRIGGER_EVERY);
    location p = argument_of(L, "every", 1), from;
    int last = lua_gettop(L);
    period_take(L, 1, &p, &plan.fault);
    if (last > 1 && lua_type(L, last) == LUA_TTABLE && !has_key_lasts(L, last)) {
        reader r = reader_of_argument(L, last, "every", keys, false);
        span_read(&r, &plan.fault);
        if (reader_get(&r, "from", &from)) {
            plan.fault.draw_first = false;
            lua_pop(L, 1);
        }
        last--;
    }
    add_actions(L, "every", &plan, 2, last);
    return 1;
}

static void need_nth(lua_State *L, const char *name, pattern_plan *pattern)
{
    const nth_handle *nth = handle_at(L, 2, HANDLE_NTH);
    location p = argument_of(L, name, 2);
    if (nth == NULL) {
        fail_value(L, 2, &p, lua_istable(L, 2) ? "; the options come after it" : "",
                   "nth(1), nth(3), ... or each()");
    }
    pattern->event.nth = nth->nth;
    pattern->event.times = nth->times;
}

/* when("GRANT", [nth(3),] [{ from =, to =, after = },] action, ...); without nth() the first */
static int make_when(lua_State *L)
{
    static const char *const keys[] = {"from", "to", "type", "body", "after", NULL};
    fault_plan plan = new_plan(L, TRIGGER_WHEN);
    location p = argument_of(L, "when", 1);
    int first = 2, last = lua_gettop(L);
    pattern_take(L, 1, &p, RECORD_RECEIVE, &plan.pattern);
    plan.pattern.function = "when";
    if (handle_at(L, first, HANDLE_NTH)) {
        need_nth(L, "when", &plan.pattern);
        first++;
    }
    if (lua_type(L, first) == LUA_TTABLE) {
        reader r = reader_of_argument(L, first, "when", keys, false);
        pattern_narrow(&r, &plan.pattern);
        read_distribution(&r, "after", DIMENSION_DURATION, false, &plan.fault.after);
        first++;
        if (first < last && lua_type(L, first) == LUA_TTABLE && lua_rawlen(L, first) == 0 &&
            !has_key_lasts(L, first)) {
            fail_at(L, line_of_caller(L),
                    "when() needs all its options in one table, for example { from = 0, after = "
                    "\"10ms\" }");
        }
    }
    if (last > first && lua_type(L, last) == LUA_TTABLE && lua_rawlen(L, last) == 0 &&
        !has_key_lasts(L, last)) {
        fail_at(L, line_of_caller(L),
                "when() needs its options before its actions, for example "
                "when(\"GRANT\", { after = \"10ms\" }, crash(0))");
    }
    const fault_handle *inner = handle_at(L, last, HANDLE_FAULT);
    if (inner && inner->fault_count > 0 && inner->faults[0].fault.trigger == TRIGGER_AT) {
        fail_at(L, line_of_caller(L), "when() cannot contain at(); " HOW_TO_ACT_LATER);
    }
    if (first == 2 && last > 1 && !handle_at(L, 2, HANDLE_ACTION)) {
        location second = argument_of(L, "when", 2);
        fail_value(L, 2, &second, "", "nth(3), each() or an action such as crash(3)");
    }
    add_actions(L, "when", &plan, first, last);
    return 1;
}

/* ------------------------------------------------------------------------------ message rules */

/* { probability = "10%", since = "1s", until_ = "2s" } */
static void limits_read(const reader *r, message_rule *rule)
{
    uint64_t probability = UINT64_MAX;
    int64_t until = -1;
    read_probability(r, "probability", &probability);
    read_duration(r, "since", &rule->since);
    read_duration(r, "until_", &until);
    if (until >= 0 && until <= rule->since) {
        fail_at(r->L, r->line, "%s: until_ must be later than %s", r->name,
                rule->since > 0 ? "since" : "0");
    }
    rule->until = MAX(until, 0);
    rule->spares = UINT64_MAX - probability;
}

static rule_plan *make_rule(lua_State *L, const char *name, int min)
{
    static const char *const keys[] = {"from",        "to",    "type",   "body",
                                       "probability", "since", "until_", NULL};
    int given = lua_gettop(L);
    fault_handle *h = new_fault(L, 0, 1);
    location p = argument_of(L, name, 1);
    pattern_take(L, 1, &p, RECORD_SEND, &h->rules->pattern);
    h->rules->pattern.function = name;
    if (h->rules->pattern.event.kind != RECORD_SEND) {
        fail_value(L, 1, &p, "", "a message such as \"GRANT\" or { sent = \"GRANT\" }");
    }
    need_nth(L, name, &h->rules->pattern);
    if (given > min) {
        reader r = reader_of_argument(L, given, name, keys, false);
        pattern_narrow(&r, &h->rules->pattern);
        limits_read(&r, &h->rules->rule);
    }
    return h->rules;
}

static int make_drop(lua_State *L)
{
    make_rule(L, "drop", 2)->rule.what.drop = true;
    return 1;
}

/* Argument 3 of delay() or duplicate(). Returns the delay for `what`, see message_rule. */
static int64_t take_delay(lua_State *L, const char *name, message_rule *rule)
{
    location p = argument_of(L, name, 3);
    if (handle_at(L, 3, HANDLE_DISTRIBUTION) == NULL) {
        return take_duration(L, 3, &p);
    }
    take_distribution(L, 3, &p, DIMENSION_DURATION, false, &rule->random_delay);
    const bool is_fixed = rule->random_delay.kind == DISTRIBUTION_FIXED;
    return is_fixed ? distribution_sample(&rule->random_delay, 0) : 1;
}

/* duplicate("GRANT", nth(1), ["5ms",] [{ from =, to = }]) */
static int make_duplicate(lua_State *L)
{
    bool has_delay = lua_gettop(L) > 3 || (lua_gettop(L) == 3 && lua_type(L, 3) != LUA_TTABLE);
    rule_plan *plan = make_rule(L, "duplicate", has_delay ? 3 : 2);
    plan->rule.what.duplicate = 1;
    plan->rule.what.copy_delay[0] = has_delay ? take_delay(L, "duplicate", &plan->rule) : 0;
    return 1;
}

static int make_delay(lua_State *L)
{
    rule_plan *plan = make_rule(L, "delay", 3);
    plan->rule.what.delay = take_delay(L, "delay", &plan->rule);
    return 1;
}

/* change("TOLD", nth(1), { attack = false }, { from = 2 }) */
static int make_change(lua_State *L)
{
    location p = argument_of(L, "change", 3);
    if (lua_type(L, 3) != LUA_TTABLE) {
        fail_value(L, 3, &p, "", "a table of fields, for example { attack = false }");
    }
    table_refuse_hidden_values(L, 3, p.line, "change");
    lua_pushnil(L);
    if (!lua_next(L, 3)) {
        fail_at(L, p.line, "change() needs a field to change, for example { attack = false }");
    }
    lua_pop(L, 2);
    rule_plan *plan = make_rule(L, "change", 3);
    if (plan->pattern.type[0] == '\0') {
        fail_at(L, p.line, "change() needs the name of a message");
    }
    plan->changes = table_keep_copy(L, 3);
    return 1;
}

/* -------------------------------------------------------------------------------------- chaos */

static const struct {
    const char *key, *time; /* of the kind of fault; of its duration */
    action_kind kind;
} parts[] = {
    {"crash", "down", ACTION_CRASH},
    {"pause", "down", ACTION_PAUSE},
    {"partition", "lasts", ACTION_PARTITION},
    {"cut", "lasts", ACTION_CUT},
};

static void part_read(const reader *chaos, size_t i, const fault_plan *model, fault_handle *h)
{
    const char *const keys[] = {"every", parts[i].time,
                                parts[i].kind != ACTION_PARTITION ? "nodes" : NULL,
                                parts[i].kind == ACTION_CRASH ? "stable" : NULL, NULL};
    char example[80];
    location p, at;
    lua_State *L = chaos->L;
    if (!reader_get(chaos, parts[i].key, &p)) {
        return;
    }
    g_snprintf(example, sizeof example, "%s = { every = exponential(\"5s\"), %s = \"500ms\" }",
               parts[i].key, parts[i].time);
    reader part = reader_of_value(L, -1, &p, keys, false);
    fault_plan *plan = &h->faults[h->fault_count++];
    *plan = *model;
    reader_need(&part, "every", example, &at);
    period_take(L, -1, &at, &plan->fault);
    reader_need(&part, parts[i].time, example, &at);
    lasts_take(L, -1, &at, &plan->action.action);
    if (reader_get(&part, "stable", &at)) {
        plan->action.action.lose_stable = (stable_loss)take_choice(L, -1, &at, stable_loss_names);
        lua_pop(L, 1);
    }
    if (reader_get(&part, "nodes", &at)) {
        target_take_among(L, -1, &at, &plan->action.who.target);
        if (parts[i].kind == ACTION_CUT) {
            plan->action.whom = plan->action.who;
        }
        lua_pop(L, 1);
    }
    lua_pop(L, 3);
    plan->action.name = parts[i].key;
    plan->action.line = part.line;
    plan->action.action.kind = parts[i].kind;
    plan->action.who.target.kind = plan->action.whom.target.kind = TARGET_RANDOM;
}

/* chaos { crash = { every = exponential("5s"), down = "500ms" }, from =, until_ = } */
static int make_chaos(lua_State *L)
{
    static const char *const keys[] = {"crash", "pause",  "partition", "cut",
                                       "from",  "until_", NULL};
    fault_plan model = new_plan(L, TRIGGER_EVERY);
    reader r = reader_of_argument(L, 1, "chaos", keys, false);
    span_read(&r, &model.fault);
    fault_handle *h = new_fault(L, G_N_ELEMENTS(parts), 0);
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++) {
        part_read(&r, i, &model, h);
    }
    if (h->fault_count == 0) {
        fail_at(L, r.line, "chaos { ... } needs a kind of fault, for example %s",
                "chaos { crash = { every = exponential(\"5s\"), down = \"500ms\" } }");
    }
    return 1;
}

/* -------------------------------------------------------------------------------- in scenario{} */

static event_scope scope_of(const fault_plan *plan)
{
    if (plan->fault.trigger != TRIGGER_WHEN || plan->fault.event.kind == RECORD_LINKS) {
        return SCOPE_NONE;
    }
    return plan->pattern.named == NAMED_MESSAGE ? SCOPE_MESSAGE : SCOPE_NODE;
}

/* Rules see no message of a node to itself, and a SERVICE of programs is always one. */
static void refuse_service(lua_State *L, const scenario *of, const message_rule *rule)
{
    const char *type = rule->event.type;
    if (g_strcmp0(type, PROGRAMS_SERVICE_MESSAGE) != 0) {
        return;
    }
    for (uint32_t i = 0; i < of->world.stack_size; i++) {
        const dasim_algorithm *a = of->world.stack[i].algorithm;
        for (const dasim_message *m = a->messages; m && m->name; m++) {
            if (strcmp(m->name, type) == 0 && !external_is_algorithm(a)) {
                return;
            }
        }
    }
    fail_at(L, rule->line,
            "drop(), duplicate(), delay() and change() do not work for SERVICE, because the links "
            "to services never fail; when(\"SERVICE\", ...) can crash or pause a node");
}

/* A module trusts its messages: it uses their fields as indices and lengths, now or after it has
 * stored them. The safe values depend on its state, so no declaration can list them. */
static void refuse_untrusted_change(lua_State *L, const scenario *of, const message_rule *rule)
{
    for (const body_values *c = &rule->change; script_is_untrusted() && c; c = c->next) {
        if (!of->stack[c->component].is_of_user) {
            fail_at(L, rule->line,
                    "with --untrusted, change() works only for algorithms in Lua, but %s is a "
                    "message of the module %s",
                    rule->event.type, of->stack[c->component].algorithm->name);
        }
    }
}

static void append(lua_State *L, const fault_handle *h, scenario *out)
{
    sandbox_charge(L, 20 * (uint64_t)(h->fault_count + h->rule_count));
    for (uint32_t i = 0; i < h->fault_count; i++) {
        fault f = h->faults[i].fault;
        if (f.trigger == TRIGGER_WHEN) {
            pattern_resolve(L, &h->faults[i].pattern, &f.event);
        }
        if (fault_has_delay(&f) && out->world.nodes > DELAYED_NODES_MAX) {
            fail_at(L, f.line, "when() can have `after` only with at most %d nodes",
                    DELAYED_NODES_MAX);
        }
        action_resolve(L, &h->faults[i].action, scope_of(&h->faults[i]), &f.action);
        g_array_append_val(out->faults, f);
    }
    for (uint32_t i = 0; i < h->rule_count; i++) {
        message_rule rule = h->rules[i].rule;
        rule.line = h->head.line;
        rule.faults_before = out->faults->len;
        pattern_resolve(L, &h->rules[i].pattern, &rule.event);
        refuse_service(L, out, &rule);
        if (h->rules[i].changes) {
            rule.change = change_resolve(L, &h->rules[i].pattern, h->rules[i].changes);
            refuse_untrusted_change(L, out, &rule);
        }
        g_array_append_val(out->rules, rule);
    }
}

enum { LIST_DEPTH_MAX = 16 };

/* A table with only names as keys, such as { at = "1s" }, is meant as one fault. */
static bool is_list(lua_State *L)
{
    if (!lua_istable(L, -1)) {
        return false;
    }
    const int top = lua_gettop(L);
    lua_pushnil(L);
    const bool is = lua_rawlen(L, top) > 0 || lua_next(L, top) == 0;
    lua_settop(L, top);
    return is;
}

/* Reads the list on top of the stack, and pops it. A list in it stands for its entries. */
static void read_list(lua_State *L, const location *of_list, int depth, scenario *out)
{
    location p;
    reader list = reader_of_value(L, -1, of_list, NULL, true);
    if (depth > LIST_DEPTH_MAX) {
        fail_at(L, list.line, "the lists in faults are nested more than %d deep", LIST_DEPTH_MAX);
    }
    for (size_t i = 1; reader_entry(&list, i, &p); i++) {
        if (is_list(L)) {
            sandbox_charge(L, 20);
            read_list(L, &p, depth + 1, out);
            continue;
        }
        const fault_handle *h = handle_at(L, -1, HANDLE_FAULT);
        if (h == NULL) {
            if (handle_at(L, -1, HANDLE_ACTION)) {
                fail_at(L, location_line(L, &p),
                        "an action in faults needs a time, for example at(\"1s\", crash(3))");
            }
            fail_value(L, -1, &p, "", "%s",
                       "at(), every(), when(), chaos {}, change(), delay(), drop() or duplicate()");
        }
        append(L, h, out);
        lua_pop(L, 1);
        if (out->faults->len + out->rules->len > FAULTS_MAX) {
            fail_at(L, list.line, "there are more than %d faults, which is the maximum",
                    FAULTS_MAX);
        }
    }
    lua_pop(L, 1);
}

void faults_read(const reader *r, scenario *out)
{
    location p;
    if (reader_get(r, "faults", &p)) {
        read_list(r->L, &p, 1, out);
    }
}

const language_function fault_functions[] = {
    {"at", make_at, true},
    {"every", make_every, true},
    {"when", make_when, true},
    {"chaos", make_chaos, true, 0, 1, "chaos { ... }"},
    {"delay", make_delay, true, 3, 4, "delay(\"GRANT\", nth(1), \"5s\")"},
    {"change", make_change, true, 3, 4,
     "change(\"TOLD\", nth(1), { attack = false }, { from = 2 })"},
    {"drop", make_drop, true, 2, 3, "drop(\"GRANT\", nth(1))"},
    {"duplicate", make_duplicate, true, 2, 4, "duplicate(\"GRANT\", nth(1))"},
    {NULL},
};
