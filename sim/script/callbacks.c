/* Functions of the scenario that dasim calls during the run: on("GRANT", function(e) ... end) for
 * records, call(function() ... end) as an action. They can read the current state of the world, and
 * change it only with act(). */
#include "sandbox/sandbox.h"
#include "script/data_search.h"
#include "script/reach.h"
#include "script/script.h"

#include "base/duration.h"
#include "observe/names.h"
#include "observe/pages.h"

#include <lauxlib.h>
#include <string.h>

enum { CALLBACKS_MAX = 1000, ACTIONS_MAX = 100000 };

/* on(pattern, function) */
static int make_on(lua_State *L)
{
    script *s = script_of(L);
    location pattern = argument_of(L, "on", 1), function = argument_of(L, "on", 2);
    if (s->scenario_line > 0) {
        fail_at(L, pattern.line, "on() must be called before scenario { ... }, which is in line %d",
                s->scenario_line);
    }
    record_callback callback = {.function = LUA_NOREF};
    if (lua_type(L, 1) == LUA_TSTRING && strcmp(string_at(L, 1), "any") == 0) {
        callback.plan = (pattern_plan){.line = pattern.line, .any_kind = true};
        callback.plan.event.from.kind = callback.plan.event.to.kind = TARGET_ANY;
    } else {
        pattern_take(L, 1, &pattern, RECORD_RECEIVE, &callback.plan);
    }
    if (lua_type(L, 2) != LUA_TFUNCTION) {
        fail_value(L, 2, &function, "", "a function: on(\"GRANT\", function(e) ... end)");
    }
    if (s->record_callbacks->len == CALLBACKS_MAX) {
        fail_at(L, pattern.line, "on() is used more than %d times, which is the maximum",
                CALLBACKS_MAX);
    }
    lua_pushvalue(L, 2);
    callback.function = luaL_ref(L, LUA_REGISTRYINDEX);
    g_array_append_val(s->record_callbacks, callback);
    return 0;
}

/* Only earlier callbacks for the same records change the stream, and only those that can draw. */
static uint64_t stream_of(const script *s, guint index)
{
    const record_callback *all = (const void *)s->record_callbacks->data;
    const pattern_plan *plan = &all[index].plan;
    uint64_t before = 0,
             kind = plan->any_kind ? (uint64_t)RECORD_KINDS : (uint64_t)plan->event.kind;
    for (guint i = 0; i < index; i++) {
        const pattern_plan *other = &all[i].plan;
        before += all[i].can_draw && other->any_kind == plan->any_kind &&
                  other->event.kind == plan->event.kind &&
                  g_strcmp0(other->event.type, plan->event.type) == 0 &&
                  g_strcmp0(other->event.line_type, plan->event.line_type) == 0 &&
                  g_strcmp0(other->event.body_text, plan->event.body_text) == 0;
    }
    uint64_t type = plan->event.type ? g_str_hash(plan->event.type) : 0;
    type ^= plan->event.line_type ? g_str_hash(plan->event.line_type) : 0;
    type ^= plan->event.body_text ? g_str_hash(plan->event.body_text) : 0;
    return (before + 1) << 40 | kind << 32 | type;
}

void callbacks_resolve(lua_State *L)
{
    script *s = script_of(L);
    for (guint i = 0; i < s->record_callbacks->len; i++) {
        record_callback *callback = &g_array_index(s->record_callbacks, record_callback, i);
        pattern_resolve_without_roles(L, &callback->plan);
        s->kinds |= callback->plan.any_kind ? UINT64_MAX : UINT64_C(1) << callback->plan.event.kind;
    }
}

static const char *const act_names[] = {"act", NULL};
static const char *const timing_names[] = {"set_links",  "slow",      "disk",
                                           "step_clock", "set_drift", NULL};

/* A search does not follow the global names of the language. */
static bool can_read_one_of(const fact *f, const char *const *names)
{
    return fact_uses_all_globals(f) ||
           (f->kind == FACT_READS_GLOBAL && g_strv_contains(names, f->name));
}

/* Is the value a function of the language with one of these names? */
static bool is_one_of(lua_State *L, int index, const char *const *names)
{
    bool is = false;
    for (; lua_iscfunction(L, index) && *names && !is; names++) {
        lua_getglobal(L, *names);
        is = lua_rawequal(L, index, -1);
        lua_pop(L, 1);
    }
    return is;
}

static void look_for_act(data_search *search, const fact *f)
{
    search->has_reached_goal |= can_read_one_of(f, act_names);
}

static bool is_act(const data_search *search, int index)
{
    return is_one_of(search->L, index, act_names);
}

static void look_for_timing(data_search *search, const fact *f)
{
    search->has_reached_goal |= can_read_one_of(f, timing_names);
}

/* An action that sets the timing, or a function that makes such actions. */
static bool is_timing(const data_search *search, int index)
{
    lua_State *L = search->L;
    const action_handle *h = handle_at(L, index, HANDLE_ACTION);
    return h ? action_sets_timing(&h->plan.action) : is_one_of(L, index, timing_names);
}

/* A search for an action that can end outages. */
typedef struct repair_search {
    data_search data;
    action_kind kind;
} repair_search;

static void look_for_repair(data_search *search, const fact *f)
{
    const char *const names[] = {action_name(((repair_search *)search)->kind), NULL};
    search->has_reached_goal |= can_read_one_of(f, names);
}

/* Such an action, or the function that makes it. */
static bool is_repair(const data_search *search, int index)
{
    const action_kind kind = ((const repair_search *)search)->kind;
    const char *const names[] = {action_name(kind), NULL};
    const action_handle *h = handle_at(search->L, index, HANDLE_ACTION);
    return h ? h->plan.action.kind == kind : is_one_of(search->L, index, names);
}

static void look_for_random(data_search *search, const fact *f)
{
    static const char *const math[] = {"math", NULL};
    search->has_reached_goal |=
        can_read_one_of(f, math) && (f->text == NULL || g_str_has_prefix(f->text, "random"));
}

static bool is_random(const data_search *search, int index)
{
    lua_State *L = search->L;
    if (!lua_iscfunction(L, index)) {
        return false;
    }
    index = lua_absindex(L, index);
    global_push(L, "math");
    lua_pushliteral(L, "random");
    const bool is =
        lua_istable(L, -2) && lua_rawget(L, -2) != LUA_TNIL && lua_rawequal(L, index, -1);
    lua_pop(L, 2);
    return is;
}

static bool reaches_goal(data_search *search, int function)
{
    data_search_visit(search, function);
    bool reaches = search->has_reached_goal;
    if (reaches) { /* otherwise nothing that it has seen needs another visit */
        lua_pop(search->L, 1);
        data_search_begin(search);
    }
    return reaches;
}

const int *acting_functions(lua_State *L, unsigned kinds)
{
    const script *s = script_of(L);
    size_t count = (size_t)s->out->process_count + s->record_callbacks->len + s->functions->len;
    int *all = script_allocate(L, (count + 1) * sizeof *all), *next = all;
    for (uint32_t i = 0; (kinds & ACTING_PROCESS) && i < s->out->process_count; i++) {
        *next++ = s->processes[i]->function;
    }
    for (guint i = 0; (kinds & ACTING_ON) && i < s->record_callbacks->len; i++) {
        *next++ = g_array_index(s->record_callbacks, record_callback, i).function;
    }
    for (guint i = 0; (kinds & ACTING_CALL) && i < s->functions->len; i++) {
        *next++ = g_array_index(s->functions, planned_call, i).function;
    }
    *next = LUA_NOREF;
    return all;
}

/* A function for call() could pass the data on to a process. */
static bool shares_with_processes(lua_State *L)
{
    return script_of(L)->out->process_count > 0 &&
           shared_data_exists(L, acting_functions(L, ACTING_ON),
                              acting_functions(L, ACTING_PROCESS | ACTING_CALL));
}

/* All functions count, because one of them can store an action for another one. */
static bool reaches_timing(lua_State *L)
{
    const int *function = acting_functions(L, ACTING_ON | ACTING_CALL | ACTING_PROCESS);
    data_search search = {L, look_for_timing, .follows_fields = true, .is_goal = is_timing};
    data_search_begin(&search);
    for (; *function != LUA_NOREF && !search.has_reached_goal; function++) {
        data_search_visit(&search, *function);
    }
    lua_pop(L, 1);
    return search.has_reached_goal;
}

static void choose_streams(lua_State *L)
{
    GArray *all = script_of(L)->record_callbacks;
    data_search search = {L, look_for_random, .follows_fields = true, .is_goal = is_random};
    data_search_begin(&search);
    for (guint i = 0; i < all->len; i++) {
        record_callback *callback = &g_array_index(all, record_callback, i);
        callback->can_draw = i + 1 < all->len && reaches_goal(&search, callback->function);
        callback->random.id = stream_of(script_of(L), i);
    }
    lua_pop(L, 1);
}

/* Each find begins the search anew, so after some of them, all further processes count. */
static void find_repairs(lua_State *L, action_kind kind, uint32_t outages)
{
    enum { FINDS_MAX = 16 };
    const script *s = script_of(L);
    repair_search search = {{L, look_for_repair, .follows_fields = true, .is_goal = is_repair},
                            kind};
    data_search_begin(&search.data);
    for (uint32_t i = 0, finds = 0; i < s->out->process_count; i++) {
        if (finds >= FINDS_MAX || reaches_goal(&search.data, s->processes[i]->function)) {
            s->processes[i]->repairs |= outages;
            finds++;
        }
    }
    lua_pop(L, 1);
}

int callbacks_find_repairing(lua_State *L)
{
    static const struct {
        action_kind kind;
        uint32_t outages;
    } repairs[] = {{ACTION_RECOVER, 1u << OUTAGE_DOWN},
                   {ACTION_RESUME, 1u << OUTAGE_PAUSE},
                   {ACTION_MEND, 1u << OUTAGE_CUT},
                   {ACTION_HEAL, 1u << OUTAGE_CUT | 1u << OUTAGE_SPLIT},
                   {ACTION_QUALITY, 1u << OUTAGE_QUALITY}};
    const source text = {script_of(L)->text.text, script_of(L)->text.size}; /* without a budget */
    const bool can_act = source_mentions(&text, "act");
    for (size_t i = 0; can_act && i < G_N_ELEMENTS(repairs); i++) {
        if (source_mentions(&text, action_name(repairs[i].kind))) {
            find_repairs(L, repairs[i].kind, repairs[i].outages);
        }
    }
    return 0;
}

int callbacks_find_acting(lua_State *L)
{
    choose_streams(L);
    GArray *all = script_of(L)->record_callbacks;
    script_of(L)->on_steers_processes = shares_with_processes(L);
    data_search search = {L, look_for_act, .follows_fields = true, .is_goal = is_act};
    data_search_begin(&search);
    for (guint i = 0; i < all->len; i++) {
        record_callback *callback = &g_array_index(all, record_callback, i);
        sandbox_works_for(L, callback->plan.line);
        record_check_comparisons(L, callback->function);
        callback->can_act = reaches_goal(&search, callback->function);
        script_of(L)->on_steers_processes |= callback->can_act;
    }
    GArray *calls = script_of(L)->functions;
    for (guint i = 0; i < calls->len; i++) {
        planned_call *call = &g_array_index(calls, planned_call, i);
        call->can_act = reaches_goal(&search, call->function);
    }
    script_of(L)->out->calls_can_set_timing = calls->len > 0 && reaches_timing(L);
    return 0;
}

/* ------------------------------------------------------------------------ during the run */

/* The script, if one of its functions runs now; else an error. */
static script *running(lua_State *L, const char *function)
{
    script *s = script_of(L);
    if (s->world == NULL && sandbox_refuses_numbers(s->box)) {
        fail_at(
            L, line_of_caller(L),
            "%s() is not for algorithms: a node knows only its own clock and state, me:clock() and "
            "the fields of `me`",
            function);
    }
    if (s->world == NULL) {
        fail_at(L, line_of_caller(L),
                "%s() works only during the run: call it in a function for on() or call()",
                function);
    }
    if (s->asked && !g_str_equal(function, "state")) {
        fail_at(L, line_of_caller(L),
                "%s() cannot be called in %s, which depends only on run.nodes", function,
                s->asked->is_invariant ? "a property with at = \"any\"" : "reach");
    }
    if (s->running) {
        process_note_surprise(L, s->running);
    }
    return s;
}

/* act(crash(0), ...): the actions happen after the current event. */
static int make_act(lua_State *L)
{
    script *s = running(L, "act");
    int given = lua_gettop(L);
    if (s->actions == NULL) {
        fail_at(L, line_of_caller(L),
                "act() cannot be called in property(), which changes nothing; "
                "call it in a function for on()");
    }
    for (int i = 1; i <= MAX(given, 1); i++) {
        location p = argument_of(L, "act", i);
        const action_plan *plan = action_take(L, i, &p);
        action what;
        sandbox_charge(L, 50);
        if (plan->action.kind == ACTION_CALL) {
            fail_at(L, p.line, "act() cannot use call(); write an action such as crash(3)");
        }
        action_resolve(L, plan, SCOPE_NONE, &what);
        if (s->acted_at != world_now(s->world)) {
            s->acted_at = world_now(s->world);
            s->acts = 0;
        }
        if (++s->acts > ACTIONS_MAX) {
            fail_at(L, p.line,
                    "more than %d actions at the same simulated time; is there an endless loop?",
                    ACTIONS_MAX);
        }
        g_array_append_val(s->actions, what);
    }
    if (s->running) {
        s->running->has_acted = true;
    }
    return 0;
}

static void push_state(lua_State *L, const world *w, const void *block, state_field f)
{
    const dasim_field *fields = f.fields;
    const uint32_t which = f.index;
    const world_config *config = world_config_of(w);
    location p = argument_of(L, "state", 3);
    uint32_t count = field_count(&fields[which], config->nodes, config->resources);
    int64_t first = field_first_index(&fields[which]);
    uint32_t pages = field_pages(config, f.component, &fields[which]);
    const bool is_too_high = lua_isinteger(L, 3) && lua_tointeger(L, 3) >= first + count;
    if (lua_isnoneornil(L, 3) && fields[which].count == DASIM_PER_NODE) {
        fail_at(L, p.line,
                "state(): `%s` has a value for each node; name one as the third argument",
                fields[which].name);
    }
    const int64_t last = pages > 0 && is_too_high ? INT32_MAX : first + count - 1; /* see below */
    int64_t index = lua_isnoneornil(L, 3) ? 0 : take_integer(L, 3, &p, first, last) - first;
    uint32_t page = (uint32_t)index / MAX(count / config->resources, 1);
    if (pages > 0 && page >= pages) {
        fail_at(L, p.line, "state(): this value of `%s` is for page %u, but " LAST_PAGE_WORDS,
                fields[which].name, page, pages - 1);
    }
    uint32_t offset = field_offset(fields, which, config->nodes, config->resources);
    uint32_t present =
        field_present(block, SIZE_MAX, fields, which, config->nodes, config->resources);
    if (index < present) {
        field_push(L, &fields[which], field_value(block, &fields[which], offset, (uint32_t)index));
    } else {
        lua_pushnil(L); /* the entry is not in use */
    }
}

[[noreturn]] static void fail_field(lua_State *L, const world *w, const location *p)
{
    const char *names[NAMES_MAX + 1] = {"up", "crashes", "local_time"};
    const world_config *config = world_config_of(w);
    size_t count = 3;
    char hint[96];
    for (uint32_t c = config->stack_size; c-- > 0;) {
        const dasim_algorithm *a = config->stack[c].algorithm;
        const dasim_field *const lists[] = {a->state, a->stable};
        for (int i = 0; i < 2; i++) {
            for (const dasim_field *f = lists[i]; f && f->name && count < NAMES_MAX; f++) {
                names[count++] = f->name;
            }
        }
    }
    fail_value(L, 2, p, did_you_mean(string_at(L, 2), names, hint),
               "a field of the state of an algorithm that runs (see dasim doc)");
}

/* state(node, "holder"[, index]): a field of the state of an algorithm on this node; nil if
 * the node is down and the field is not in stable storage. state(node, "up") is true or false. */
static int make_state(lua_State *L)
{
    const world *w = running(L, "state")->world;
    const world_config *config = world_config_of(w);
    location node = argument_of(L, "state", 1), field = argument_of(L, "state", 2);
    lua_settop(L, 3);
    uint32_t who = (uint32_t)take_integer(L, 1, &node, 0, (int64_t)config->nodes - 1);
    state_field found = state_field_find(L, config, take_text(L, 2, &field));
    if (found.fields == NULL && strcmp(string_at(L, 2), "up") == 0) {
        if (script_of(L)->is_judging) {
            run_reads_up(L, who);
        }
        lua_pushboolean(L, is_seen_up(script_of(L), who));
        return 1;
    }
    if (found.fields == NULL && strcmp(string_at(L, 2), "crashes") == 0) {
        return run_push_crashes(L, w, who);
    }
    if (found.fields == NULL && strcmp(string_at(L, 2), "local_time") == 0) {
        return push_local_time(L, who);
    }
    if (found.fields == NULL) {
        fail_field(L, w, &field);
    }
    if (script_of(L)->is_judging) {
        run_reads_field(L, who, found);
    }
    const void *block = state_field_block(L, w, who, found);
    sandbox_charge(L, 1 + found.index);
    push_state(L, w, block, found);
    if (!found.is_stable && !is_seen_up(script_of(L), who)) {
        lua_pushnil(L);
    }
    return 1;
}

/* now(): simulated time. */
static int make_now(lua_State *L)
{
    const world *w = running(L, "now")->world;
    searched_reads_time(L, "the time with now()");
    quantity_push(L, (quantity){DIMENSION_DURATION, world_now(w)});
    return 1;
}

int push_local_time(lua_State *L, uint32_t node)
{
    script *s = script_of(L);
    if (s->asked) {
        fail_at(L, line_of_caller(L),
                "a case of reach or an invariant cannot read local_time, because it is about "
                "states; use a property with another `at`");
    }
    searched_reads_time(L, "the local_time of a node");
    const int64_t now = world_now(s->world), duration = s->out->duration;
    if (s->is_at_end && now < duration && !world_is_replay(s->world) &&
        world_clock_drift(s->world, node) != 0) {
        char end[32];
        fail_at(L, line_of_caller(L),
                "the run has ended with its last event, at %s, but the clock of node %" PRIu32
                " drifts on; to read it at the end of the `duration`, add at(\"%s\", "
                "call(function() end)) to `faults`",
                duration_format(now).text, node,
                quantity_format((quantity){DIMENSION_DURATION, duration}, end));
    }
    if (s->is_judging && world_is_replay(s->world)) { /* a trace has the clocks only at records */
        s->lacks_states = s->lacks_clocks = true;
    }
    quantity_push(L, (quantity){DIMENSION_DURATION, world_local_time(s->world, node)});
    return 1;
}

const language_function callback_functions[] = {
    {"on", make_on, true, 2, 2, "on(\"GRANT\", function(e) ... end)"},
    {"act", make_act},
    {"state", make_state, false, 0, 3, "state(0, \"holder\") or state(0, \"holder\", index)"},
    {"now", make_now, false, 0, 0, "now()"},
    {NULL},
};

/* -------------------------------------------------------------------------- called by the run */

/* For call_function(), with the two results on top of the stack, and the record below them. The
 * result of a last call, as in `return pcall(f)`, can be a text that is not meant as a reason. */
static bool has_returned_reason(lua_State *L, bool has_record)
{
    const bool is_first = lua_type(L, -2) == LUA_TSTRING;
    if (is_first && (strchr(string_at(L, -2), ' ') || (has_record && lua_rawequal(L, -1, -3)))) {
        return true;
    }
    if (!is_first && (lua_toboolean(L, -2) || lua_type(L, -1) != LUA_TSTRING)) {
        return false;
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX, lua_tointeger(L, 1));
    const bool is_own = !lua_iscfunction(L, -1) && !bytecode_has_tail_call(L);
    lua_pop(L, 1);
    return is_own;
}

/* Argument 1 is the reference of a function, 2 its record or NULL, 3 the line of on() or 0. */
static int call_function(lua_State *L)
{
    const record *r = lua_touserdata(L, 2);
    sandbox_works_for(L, (int)lua_tointeger(L, 3));
    if (r) {
        record_push(L, script_of(L)->world, r);
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX, lua_tointeger(L, 1));
    if (r) {
        lua_pushvalue(L, -2);
    }
    lua_call(L, r ? 1 : 0, 2);
    if (has_returned_reason(L, r != NULL)) {
        lua_Debug function;
        lua_rawgeti(L, LUA_REGISTRYINDEX, lua_tointeger(L, 1));
        lua_getinfo(L, ">S", &function);
        fail_at(L, r ? (int)lua_tointeger(L, 3) : function.linedefined,
                "the function for %s returns a reason, which does nothing; only a function for "
                "property() reports a violation in this way",
                r ? "on()" : "call()");
    }
    const handle *result = handle_at(L, -2, HANDLE_ACTION);
    if (result) {
        fail_at(L, result->line,
                "the function returns an action, which does nothing; write act(...)");
    }
    return 0;
}

bool call_during_run(script *s, const world *w, GArray *actions, int arguments,
                     sandbox_stream *random, uint64_t instructions)
{
    GError *error = NULL;
    s->world = w;
    s->actions = actions;
    s->nil_field = NULL;
    sandbox_use_stream(s->box, random);
    bool fine = sandbox_call(s->box, arguments, 0, instructions, &error);
    sandbox_use_stream(s->box, NULL);
    script_stop_at_limit(w);
    s->world = NULL;
    s->actions = NULL;
    if (!fine) {
        char hint[200] = "";
        if (s->nil_field && strstr(error->message, " nil")) {
            g_snprintf(hint, sizeof hint,
                       "; node %u %s, so its field %.60s is nil: first test run.nodes[%u].up",
                       s->down_node,
                       world_incarnation(w, s->down_node) > 0 ? "is down" : "has not started",
                       s->nil_field, s->down_node);
        }
        script_fail(s, error, hint);
        g_error_free(error);
    }
    return fine;
}

static bool run_function(script *s, const world *w, int reference, int line, sandbox_stream *random,
                         const record *r, GArray *actions)
{
    lua_checkstack(s->L, 8);
    lua_pushcfunction(s->L, call_function);
    lua_pushinteger(s->L, reference);
    lua_pushlightuserdata(s->L, (void *)r);
    lua_pushinteger(s->L, line);
    cases_note_acting(s);
    return call_during_run(s, w, actions, 3, random, SANDBOX_CALLBACK_INSTRUCTIONS);
}

static bool is_end(const target *t, uint32_t node)
{
    return t->kind == TARGET_ANY || t->number == node;
}

bool pattern_matches(const pattern_plan *plan, const world *w, const record *r)
{
    bool arrives = r->kind == RECORD_RECEIVE;
    if (plan->any_kind) {
        return true;
    }
    if (plan->event.kind != r->kind || !is_end(&plan->event.from, arrives ? r->peer : r->node) ||
        !is_end(&plan->event.to, arrives ? r->node : r->peer)) {
        return false;
    }
    const char *name = plan->event.type ? record_type_name(w, r) : NULL;
    return plan->event.type == NULL ||
           (name && strcmp(name, plan->event.type) == 0 && pattern_fits_content(&plan->event, r));
}

bool scenario_calls_back(const scenario *s)
{
    return s->script->record_callbacks->len > 0;
}

int scenario_callback_line(const scenario *s)
{
    return g_array_index(s->script->record_callbacks, record_callback, 0).plan.line;
}

int scenario_acting_line(const scenario *of, const world *w, const record *r)
{
    const script *s = of->script;
    for (guint i = 0; (r == NULL || s->kinds >> r->kind & 1) && i < s->record_callbacks->len; i++) {
        const record_callback *callback = &g_array_index(s->record_callbacks, record_callback, i);
        if (callback->can_act && (r == NULL || pattern_matches(&callback->plan, w, r))) {
            return callback->plan.line;
        }
    }
    return 0;
}

bool scenario_call_can_act(const scenario *s, int function)
{
    return g_array_index(s->script->functions, planned_call, function).can_act;
}

bool scenario_watches(const scenario *s)
{
    return scenario_calls_back(s) || s->script->checks_during_run;
}

bool scenario_show(scenario *of, const world *w, const record *r, GArray *actions)
{
    script *s = of->script;
    if (s->failure) { /* of a property that was checked at this record */
        return false;
    }
    if (!(s->kinds >> r->kind & 1)) {
        return true;
    }
    for (guint i = 0; i < s->record_callbacks->len; i++) {
        record_callback *callback = &g_array_index(s->record_callbacks, record_callback, i);
        if (!pattern_matches(&callback->plan, w, r)) {
            continue;
        }
        s->last_input_at = callback->is_watched ? r->at : s->last_input_at;
        if (!run_function(s, w, callback->function, callback->plan.line, &callback->random, r,
                          actions)) {
            return false;
        }
    }
    return true;
}

bool scenario_call(scenario *of, const world *w, int function, GArray *actions)
{
    script *s = of->script;
    planned_call *call = &g_array_index(s->functions, planned_call, function);
    return run_function(s, w, call->function, 0, &call->random, NULL, actions);
}

int64_t scenario_take_last_input(scenario *s)
{
    const int64_t at = s->script->last_input_at;
    s->script->last_input_at = 0;
    return at;
}

const GError *scenario_callback_error(const scenario *s)
{
    return s->script->failure;
}

GError *scenario_take_error(scenario *s)
{
    GError *error = s->script->failure;
    s->script->failure = NULL;
    return error;
}
