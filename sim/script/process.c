/* processes = { process(0, function(p) ... end), ... }: each process is a thread of the sandbox
 * that stops at each operation. The driver (drive/process.h) carries out the operation and
 * continues the thread. The result of process() is also the argument `p` of its function. */
#include "script/process_calls.h"

#include "sandbox/sandbox.h"

#include <lauxlib.h>
#include <stdio.h>
#include <string.h>

enum { SEATS_MAX = 1 << 26, CHILDREN = 16 };

static const char *const options[] = {"name", "on_recover", NULL};

process_handle *process_new_handle(lua_State *L, uint32_t node)
{
    process_handle *h = handle_new(L, HANDLE_PROCESS, sizeof *h);
    h->node = node;
    h->thread.anchor = h->self = h->child = LUA_NOREF;
    return h;
}

void process_name_take(lua_State *L, int index, const location *p, char out[NAME_SIZE])
{
    const char *name = take_text(L, index, p);
    if (*name == '\0' || strlen(name) >= NAME_SIZE) {
        fail_value(L, index, p, "", "a name of 1 to %d bytes", NAME_SIZE - 1);
    }
    g_strlcpy(out, name, NAME_SIZE);
}

void process_take_name(const reader *r, process_handle *h)
{
    location p;
    if (reader_get(r, "name", &p)) {
        process_name_take(r->L, -1, &p, h->name);
        lua_pop(r->L, 1);
    }
}

/* process(node, [{ name =, on_recover = },] function(p) ... end) */
static int make_process(lua_State *L)
{
    int given = lua_gettop(L);
    location node = argument_of(L, "process", 1), body = argument_of(L, "process", given);
    process_handle *h =
        process_new_handle(L, (uint32_t)take_integer(L, 1, &node, 0, (1 << 30) - 1));
    if (lua_type(L, given) != LUA_TFUNCTION) {
        fail_value(L, given, &body, "", "a function: process(0, function(p) ... end)");
    }
    if (given == 3) {
        reader r = reader_of_argument(L, 2, "process", options, false);
        read_switch(&r, "on_recover", &h->on_recover);
        process_take_name(&r, h);
    }
    globals_note_process(L, given);
    script_of(L)->made_processes++;
    lua_pushvalue(L, given);
    h->function = luaL_ref(L, LUA_REGISTRYINDEX);
    return 1;
}

/* ------------------------------------------------------------------------------ scenario{} */

static void add_process(lua_State *L, const location *p, scenario *out, uint32_t number)
{
    script *s = script_of(L);
    process_handle *h = handle_at(L, -1, HANDLE_PROCESS);
    if (h == NULL) {
        fail_value(L, -1, p, "", "process(0, function(p) ... end)");
    }
    if (h->self != LUA_NOREF) {
        fail_at(L, location_line(L, p), "the same process is in processes twice");
    }
    check_node(L, h->head.line, "process()", h->node);
    h->number = h->family = number;
    if (out->workload.make && out->workload.has_client(out->workload.config, h->node)) {
        h->taken = out->workload.service;
    }
    lua_pushvalue(L, -1);
    h->self = luaL_ref(L, LUA_REGISTRYINDEX);
    out->processes[number] = (process_config){h->node, h->on_recover};
    s->processes[number] = h;
    out->process_count = number + 1;
}

/* A process without a name must not get that of another one: kill() would end both. */
static void assign_names(const script *s, const scenario *out)
{
    GHashTable *given = g_hash_table_new(g_str_hash, g_str_equal);
    for (uint32_t i = 0; i < out->process_count; i++) {
        if (s->processes[i]->name[0] != '\0') {
            g_hash_table_add(given, s->processes[i]->name);
        }
    }
    for (uint32_t i = 0; i < out->process_count; i++) {
        process_handle *h = s->processes[i];
        if (h->name[0] == '\0') {
            snprintf(h->name, sizeof h->name, "p%u", i + 1);
            if (g_hash_table_contains(given, h->name)) {
                snprintf(h->name, sizeof h->name, "unnamed%u", i + 1);
            }
        }
    }
    g_hash_table_destroy(given);
}

static void assign_indexes(const script *s, const scenario *out)
{
    uint32_t *counts = g_new0(uint32_t, out->world.nodes);
    for (uint32_t i = 0; i < out->process_count; i++) {
        s->processes[i]->index = counts[s->processes[i]->node]++;
    }
    g_free(counts);
}

void processes_read(const reader *r, scenario *out)
{
    lua_State *L = r->L;
    script *s = script_of(L);
    location p, entry;
    if (!reader_get(r, "processes", &p)) { /* another variant can have them */
        int64_t unused;
        read_integer(r, "children", 0, CHILDREN_MAX, &unused);
        preempt_check(r, out);
        return;
    }
    reader list = reader_of_value(L, -1, &p, NULL, true);
    size_t count = lua_rawlen(L, list.table);
    if (count == 0 || count > SANDBOX_THREADS_MAX) {
        fail_at(L, location_line(L, &p), "processes has %zu entries, but must have 1 to %d", count,
                SANDBOX_THREADS_MAX);
    }
    uint64_t places = MIN(count, out->world.nodes);
    if (scenario_offers(out, DASIM_MUTEX) && places * out->world.resources > SEATS_MAX) {
        fail_at(
            L, location_line(L, &p),
            "%zu processes and %u resources are too many: nodes times resources must be at most "
            "%d",
            count, out->world.resources, SEATS_MAX);
    }
    int64_t children = MIN(CHILDREN, SANDBOX_THREADS_MAX - (int64_t)count);
    read_integer(r, "children", 0, MIN(CHILDREN_MAX, SANDBOX_THREADS_MAX - (int64_t)count),
                 &children);
    out->child_count = (uint32_t)children;
    out->has_own_kill = source_mentions_member(&s->text, "kill");
    out->world.processes = (uint32_t)count;
    sandbox_allow_threads(s->box, (uint32_t)count + out->child_count);
    out->processes = script_allocate(L, count * sizeof *out->processes);
    s->processes = script_allocate(L, (count + out->child_count) * sizeof *s->processes);
    for (size_t i = 0; i < count && reader_entry(&list, i + 1, &entry); i++) {
        add_process(L, &entry, out, (uint32_t)i);
        lua_pop(L, 1);
    }
    lua_pop(L, 1);
    assign_names(s, out);
    assign_indexes(s, out);
    preempt_read(r, out); /* it can name processes */
}

const language_function process_functions[] = {
    {"process", make_process, true, 2, 3, "process(0, function(p) ... end)"},
    {NULL},
};

/* ------------------------------------------------------------------------------ during the run */

static void fail_process(script *s, const process_handle *h, const GError *error)
{
    bool waits_for_time =
        h->has_asked_time && g_error_matches(error, SANDBOX_ERROR, SANDBOX_ERROR_INSTRUCTIONS);
    char *where =
        g_strdup_printf("%s (process '%s' on node %" G_GUINT32_FORMAT ")",
                        waits_for_time ? " Time passes only in calls that block, such as p:sleep()"
                                       : "",
                        h->name, h->node);
    script_fail(s, error, where);
    g_free(where);
}

static void forget_thread(script *s, process_handle *h)
{
    sandbox_thread_drop(s->box, &h->thread);
    g_free(h->held);
    h->held = NULL;
    h->held_count = h->held_room = 0;
    h->last_outcome = LOCK_NO_REASON;
    process_forget_call(h);
}

static void forget(script *s, process_handle *h)
{
    forget_thread(s, h);
    process_forget_indications(h);
    signal_set(s->L, h, SIGNAL_DEFAULT);
}

/* Creates the thread for a new incarnation. */
static bool begin(script *s, process_handle *h, GError **error)
{
    forget_thread(s, h);
    h->serves = false;
    if (h->number < s->out->process_count) {
        signal_set(s->L, h, SIGNAL_DEFAULT); /* the setting of the previous incarnation ends */
    }
    lua_checkstack(s->L, 8);
    lua_rawgeti(s->L, LUA_REGISTRYINDEX, h->function);
    lua_rawgeti(s->L, LUA_REGISTRYINDEX, h->self);
    return sandbox_thread_new(s->box, 1, &h->thread, error);
}

/* The stack of a thread that has ended contains the results of its function. */
static bool returns_action(const script *s, const process_handle *h, GError **error)
{
    lua_State *L = h->thread.lua;
    const handle *result =
        lua_gettop(L) > 0 && lua_checkstack(L, 4) ? handle_at(L, 1, HANDLE_ACTION) : NULL;
    if (result) {
        g_set_error(error, SANDBOX_ERROR, SANDBOX_ERROR_RAISED,
                    "%s:%d: the function returns an action, which does nothing; write act(...)",
                    s->out->file, result->line);
    }
    return result != NULL;
}

/* process(0, philosopher) instead of process(0, philosopher(1)) would end without a step. */
static bool returns_function(const script *s, const process_handle *h, GError **error)
{
    lua_State *L = h->thread.lua;
    lua_Debug function;
    if (lua_gettop(L) == 0 || !lua_isfunction(L, 1) || lua_iscfunction(L, 1) ||
        !lua_checkstack(L, 4)) {
        return false;
    }
    lua_pushvalue(L, 1);
    lua_getinfo(L, ">S", &function);
    g_set_error(error, SANDBOX_ERROR, SANDBOX_ERROR_RAISED,
                "%s:%d: the process returns this function instead of running it; if another "
                "function makes it, call that one, as in process(0, philosopher(1))",
                s->out->file, function.linedefined);
    return true;
}

/* The result of a process is no status, as that of main() in C, and no verdict, as that of a
 * property. It is no error, because the function can end with `return c:write(...)`. */
static void note_ignored_result(const script *s, process_handle *h)
{
    lua_State *L = h->thread.lua;
    const char *remark = NULL;
    if (lua_gettop(L) != 1) {
        return;
    }
    if (lua_isinteger(L, 1) && lua_tointeger(L, 1) != 0 && h->number >= s->out->process_count) {
        remark = "a number, but its status is 0; only p:exit() sets a status";
    } else if (lua_type(L, 1) == LUA_TSTRING || (lua_isboolean(L, 1) && !lua_toboolean(L, 1))) {
        remark = "a text or false, but that is no violation; to check something, use assert()";
    }
    if (remark) {
        char *words = g_strdup_printf("%s returned %s", h->name, remark);
        process_add_failure(h, (process_failure){.call = "return",
                                                 .is_mistake = true,
                                                 .words = words});
    }
}

static sandbox_outcome go_on(script *s, process_handle *h, const answer *last, GError **error)
{
    if (last->kind == ANSWER_START && !begin(s, h, error)) {
        return THREAD_FAILED;
    }
    uint64_t budget = last->at_once ? 0 : SANDBOX_CALLBACK_INSTRUCTIONS;
    sandbox_outcome outcome = sandbox_resume(s->box, &h->thread, budget, error);
    if (outcome == THREAD_ENDED) {
        note_ignored_result(s, h);
    }
    const bool is_mistake =
        outcome == THREAD_ENDED && (returns_action(s, h, error) || returns_function(s, h, error));
    return is_mistake ? THREAD_FAILED : outcome;
}

void scenario_resume(scenario *of, const world *w, uint32_t process, const answer *last,
                     operation *next, GArray *actions)
{
    script *s = of->script;
    process_handle *h = s->processes[process];
    GError *error = NULL;
    s->world = w;
    s->actions = actions;
    s->running = h;
    h->has_acted = false;
    h->next_method = NULL;
    s->answer = *last;
    s->next = next;
    h->has_asked_time &= last->at_once;
    cases_note_acting(s);
    uint64_t draws = sandbox_draws(s->box);
    sandbox_outcome outcome = go_on(s, h, last, &error);
    script_stop_at_limit(w);
    draws = sandbox_draws(s->box) - draws; /* by math.random() */
    h->surprises += draws;
    h->draws += draws;
    s->world = NULL;
    s->actions = NULL;
    s->running = NULL;
    s->next = NULL;
    if (outcome == THREAD_YIELDED && next->kind != OPERATION_END) {
        return;
    }
    next->kind = outcome != THREAD_FAILED ? OPERATION_END : OPERATION_FAIL;
    if (outcome == THREAD_FAILED) {
        const bool has_asserted = g_error_matches(error, SANDBOX_ERROR, SANDBOX_ERROR_ASSERTION);
        next->text = has_asserted ? "assert() has failed" : "";
        next->size = strlen(next->text);
        fail_process(s, h, error);
        g_error_free(error);
    }
    forget(s, h);
}

void scenario_process_dead(scenario *of, uint32_t process)
{
    forget(of->script, of->script->processes[process]);
}

static void keep_name(GArray *names, const process_handle *child, uint64_t since)
{
    child_name new = {child->number, child->node, child->index, .since = since};
    if (names->len <= CHILD_NAMES_MAX) {
        g_strlcpy(new.name, child->name, sizeof new.name);
        g_array_append_val(names, new);
    }
}

/* The child gets the number of a child whose end was waited for. */
void scenario_forked(scenario *of, uint32_t parent, uint32_t child, uint32_t index, uint64_t since)
{
    script *s = of->script;
    process_handle *from = s->processes[parent];
    GArray *failures = NULL;
    if (s->processes[child]) {
        luaL_unref(s->L, LUA_REGISTRYINDEX, s->processes[child]->function);
        luaL_unref(s->L, LUA_REGISTRYINDEX, s->processes[child]->self);
        process_forget_serials(s->processes[child]);
        failures = g_steal_pointer(&s->processes[child]->failures);
        g_clear_pointer(&s->processes[child]->global, g_free);
    }
    lua_checkstack(s->L, 2);
    lua_rawgeti(s->L, LUA_REGISTRYINDEX, from->child);
    process_handle *h = lua_touserdata(s->L, -1);
    lua_pop(s->L, 1);
    h->self = from->child;
    h->number = child;
    h->index = index;
    h->failures = failures;
    from->child = LUA_NOREF;
    process_inherit_serials(h, from);
    s->processes[child] = h;
    keep_name(s->child_names, h, since);
}

uint32_t scenario_process_node(const scenario *of, uint32_t process)
{
    return of->script->processes[process]->node;
}

const char *scenario_process_name(const scenario *of, uint32_t process)
{
    const process_handle *h = of->script->processes[process];
    return h ? h->name : NULL;
}

bool scenario_process_has_reentered(const scenario *of, uint32_t process)
{
    return of->script->processes[process]->has_reentered;
}

int scenario_process_token_line(const scenario *of, uint32_t process)
{
    return of->script->processes[process]->token_line;
}

uint64_t scenario_process_surprises(const scenario *of, uint32_t process)
{
    return of->script->processes[process]->surprises;
}

void process_note_surprise(lua_State *L, process_handle *h)
{
    if (h->surprises++ == 0) {
        h->surprise_line = line_of_caller(L);
    }
}

int scenario_process_surprise_line(const scenario *of, uint32_t process)
{
    return of->script->processes[process]->surprise_line;
}

bool scenario_process_serves(const scenario *of, uint32_t process)
{
    return of->script->processes[process]->serves;
}

uint32_t scenario_process_repairs(const scenario *of, uint32_t process)
{
    return of->script->processes[of->script->processes[process]->family]->repairs;
}

const char *scenario_process_next_method(const scenario *of, uint32_t process)
{
    return of->script->processes[process]->next_method;
}

int scenario_process_line(const scenario *of, uint32_t process)
{
    lua_State *thread = of->script->processes[process]->thread.lua;
    return thread ? line_of_caller(thread) : 0;
}

void processes_clear(script *s)
{
    uint32_t all = s->out->process_count + s->out->child_count;
    for (uint32_t i = 0; s->processes && i < all; i++) {
        if (s->processes[i]) {
            g_free(s->processes[i]->held);
            process_forget_call(s->processes[i]);
            process_forget_serials(s->processes[i]);
            process_forget_indications(s->processes[i]);
            g_clear_pointer(&s->processes[i]->failures, g_array_unref);
            g_clear_pointer(&s->processes[i]->global, g_free);
        }
    }
}
