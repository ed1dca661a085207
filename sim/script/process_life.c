/* p:fork(), p:wait(), p:exit() and signals. A child is a process of the same node with the
 * descriptors of its parent. Unlike after a real fork(), parent and child share the Lua variables
 * around the function of the child. */
#include "script/process_calls.h"

#include "sandbox/sandbox.h"
#include "text/escape.h"

#include <string.h>

enum { STATUS_MAX = 255 };

/* Pushes nil and the name of the error, and keeps the failure for the summary. */
static int fail_call(lua_State *L, process_failure f, const char *argument, const char *advice)
{
    process_handle *h = script_of(L)->running;
    int results = call_push_error(L, f.error);
    f.line = line_of_caller(L);
    f.words = g_strdup_printf("%s (line %d): %s(%s) failed with %s%s", h->name, f.line, f.call,
                              argument, string_at(L, -1), advice);
    process_add_failure(h, f);
    return results;
}

/* ------------------------------------------------------------------------------------- p:fork */

/* A channel that has no room for the child answers EAGAIN. If it has none for the parent either, it
 * answers as to the other calls of the parent. */
static int fail_to_fork(lua_State *L, int64_t error)
{
    if (error != -DASIM_EAGAIN && error != -DASIM_ENFILE && error != -DASIM_ENOMEM) {
        return call_push_error(L, error);
    }
    process_failure f = {.call = "p:fork", .error = error, .is_mistake = true};
    return fail_call(L, f, "", ": " TOO_MANY_PROCESSES "; set `processes` of each channel");
}

static int forked(lua_State *L, int status, lua_KContext unused)
{
    (void)status;
    (void)unused;
    const script *s = script_of(L);
    uint64_t value = s->answer.value;
    if (value == NOBODY) {
        const bool can_stay =
            scenario_offers(s->out, DASIM_MUTEX) || scenario_offers(s->out, DASIM_MEMORY);
        const uint32_t count = s->out->child_count;
        char more[64] = "";
        if (count < CHILDREN_MAX) {
            snprintf(more, sizeof more, ", or set children = %u in scenario { ... }", count + 1);
        }
        fail_at(L, line_of_caller(L),
                "p:fork(): there %s already %u %s; call p:wait() for those that have ended%s%s",
                count == 1 ? "is" : "are", count, count == 1 ? "child" : "children", more,
                can_stay ? "; a child that has ended still counts while it holds a resource, or "
                           "while its access to a memory has no answer"
                         : "");
    }
    if ((int64_t)value < 0) {
        return fail_to_fork(L, (int64_t)value);
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX, s->processes[value]->self);
    return 1;
}

/* The child gets its own reference to the function for a signal. */
static int inherit(lua_State *L, int what)
{
    if (what > SIGNAL_IGNORE) {
        lua_rawgeti(L, LUA_REGISTRYINDEX, what - SIGNAL_HANDLERS);
        what = luaL_ref(L, LUA_REGISTRYINDEX) + SIGNAL_HANDLERS;
    }
    return what;
}

/* "server.2". If the name of the parent is too long for that: its beginning, "..." and a number
 * that no other child of the run has. */
static void name_child(script *s, process_handle *parent, process_handle *child)
{
    enum { PARENT_MAX = 36, BEGINNING_MAX = 24 };
    size_t size = strlen(parent->name);
    bool fits = size <= PARENT_MAX;
    int kept = (int)(fits ? size : whole_characters(parent->name, size, BEGINNING_MAX));
    parent->forks++;
    g_snprintf(child->name, sizeof child->name, "%.*s%s%u", kept, parent->name, fits ? "." : "...",
               fits ? parent->forks : ++s->shortened_names);
}

static int ask_fork(lua_State *L)
{
    static const char *const options[] = {"name", NULL};
    int given = lua_gettop(L);
    const script *s = method_script(L, "fork");
    process_handle *parent = s->running;
    location body = method_argument("p:fork", given - 1);
    method_check_count(L, 1, 2, "p:fork(function(c) ... end)");
    if (given == 3 && lua_isfunction(L, 2) && lua_istable(L, 3)) {
        fail_at(L, line_of_caller(L),
                "p:fork(): the options come first: p:fork({ name = \"k\" }, function(c) ... end)");
    }
    if (lua_type(L, given) != LUA_TFUNCTION) {
        fail_value(L, given, &body, "", "a function: p:fork(function(c) ... end)");
    }
    process_handle *h = process_new_handle(L, parent->node);
    h->taken = parent->taken;
    h->family = parent->family;
    name_child(script_of(L), parent, h);
    if (given == 3) {
        reader r = reader_of_argument(L, 2, "p:fork", options, false);
        process_take_name(&r, h);
    }
    h->on_broken_pipe = inherit(L, parent->on_broken_pipe);
    lua_pushvalue(L, given);
    h->function = luaL_ref(L, LUA_REGISTRYINDEX);
    luaL_unref(L, LUA_REGISTRYINDEX, parent->child);
    parent->child = luaL_ref(L, LUA_REGISTRYINDEX);
    return method_stop(L, "p:fork", (operation){OPERATION_FORK, .timeout = -1}, forked);
}

/* ---------------------------------------------------------------------------- p:wait, p:exit */

/* A correct program can get ECHILD: once at the end of `while p:wait() do end`, in each round of a
 * server, or if it polls a list of children of which some have ended. */
static int fail_to_wait(lua_State *L)
{
    process_handle *h = script_of(L)->running;
    const process_handle *other = handle_at(L, 2, HANDLE_PROCESS);
    process_failure f = {.call = "p:wait", .error = -DASIM_ECHILD};
    if (other) {
        f.is_mistake = other->reaped_by != h->number + 1;
        return fail_call(L, f, other->name,
                         f.is_mistake ? ": a process can only wait for its own children"
                                      : ": an earlier p:wait() has already returned this child");
    }
    bool is_usual = !h->found_no_child || h->serves;
    h->found_no_child = true;
    return is_usual ? call_push_error(L, f.error) : fail_call(L, f, "", ": no child is left");
}

static int waited(lua_State *L, int status, lua_KContext unused)
{
    (void)status;
    (void)unused;
    const script *s = script_of(L);
    uint32_t child = (uint32_t)s->answer.value, end = (uint32_t)(s->answer.value >> 32);
    if (s->answer.kind == ANSWER_TIMED_OUT) {
        return call_push_error(L, -DASIM_ETIMEDOUT);
    }
    if (child == NOBODY) {
        return fail_to_wait(L);
    }
    s->running->found_no_child = false;
    s->processes[child]->reaped_by = s->running->number + 1;
    lua_rawgeti(L, LUA_REGISTRYINDEX, s->processes[child]->self);
    if (end >= STATUS_SIGNAL) {
        lua_pushstring(L, end - STATUS_SIGNAL == SIGNAL_KILL ? "SIGKILL" : "SIGPIPE");
    } else {
        lua_pushinteger(L, end);
    }
    return 2;
}

static int ask_wait(lua_State *L)
{
    location p = method_argument("p:wait", 1);
    operation o = {OPERATION_AWAIT, .value = NOBODY, .timeout = -1};
    method_script(L, "wait");
    if (lua_type(L, 2) == LUA_TSTRING) {
        fail_value(L, 2, &p, "", "a semaphore, a monitor or a child; p:sleep() waits for a time");
    }
    if (is_memory(L, 2, "p:wait", "a semaphore, a monitor or a child")) {
        bool is_monitor = descriptor_at(L, 2)->kind == DESCRIPTOR_MONITOR;
        return call_ask(L, &memory_forms[is_monitor ? MEMORY_WAIT_CONDITION : MEMORY_WAIT]);
    }
    method_check_count(L, 0, 2, "p:wait(), p:wait(child) or p:wait(child, { timeout = 0 })");
    if (lua_gettop(L) == 3 || lua_istable(L, lua_gettop(L))) {
        o.timeout = method_timeout(L, lua_gettop(L), "p:wait");
        lua_pop(L, 1);
    }
    if (lua_gettop(L) > 1) {
        const process_handle *child = handle_at(L, 2, HANDLE_PROCESS);
        if (child == NULL) {
            fail_value(L, 2, &p, "", "a semaphore, a monitor or a child that p:fork() returned");
        }
        const script *s = script_of(L);
        bool is_there = s->processes[child->number] == child;
        o.value =
            is_there ? child->number : s->running->number; /* no process is its own child: ECHILD */
    }
    return method_stop(L, "p:wait", o, waited);
}

/* Ends the process; it does not continue. */
static int end(lua_State *L, const char *method, uint32_t status)
{
    return method_stop(L, method, (operation){OPERATION_END, .value = status, .timeout = -1}, NULL);
}

static int ask_exit(lua_State *L)
{
    location p = method_argument("p:exit", 1);
    int64_t status = 0;
    method_script(L, "exit");
    method_check_count(L, 0, 1, "p:exit() or p:exit(1)");
    if (lua_gettop(L) > 1) {
        status = take_integer(L, 2, &p, 0, STATUS_MAX);
    }
    return end(L, "p:exit", (uint32_t)status);
}

/* The process is meant to wait forever, like the loop of a server. */
static int ask_serve(lua_State *L)
{
    process_handle *h = method_script(L, "serve")->running;
    method_check_count(L, 0, 0, "p:serve()");
    h->serves = true;
    return 0;
}

/* ------------------------------------------------------------------------------------- p:kill */

static int killed(lua_State *L, int status, lua_KContext unused)
{
    (void)status;
    (void)unused;
    if (script_of(L)->answer.value == 0) {
        const process_handle *other = handle_at(L, 2, HANDLE_PROCESS);
        process_failure f = {.call = "p:kill", .error = -DASIM_ESRCH};
        return fail_call(L, f, other ? other->name : "...", "");
    }
    lua_pushboolean(L, true);
    return 1;
}

static int ask_kill(lua_State *L)
{
    location p = method_argument("p:kill", 1);
    operation o = {OPERATION_KILL, .value = NOBODY, .timeout = -1};
    const script *s = method_script(L, "kill");
    method_check_count(L, 1, 1, "p:kill(child) or p:kill(\"worker\")");
    const process_handle *other = handle_at(L, 2, HANDLE_PROCESS);
    uint64_t candidates = s->out->process_count + s->out->child_count;
    sandbox_charge_total(candidates);
    if (lua_type(L, 2) == LUA_TSTRING) {
        size_t size;
        o.text = lua_tolstring(L, 2, &size);
        sandbox_charge_total(candidates * size); /* the driver looks for a similar name */
    } else if (other == NULL) {
        fail_value(L, 2, &p, "", "a child that p:fork() returned, or the name of a process");
    } else if (other->self != LUA_NOREF && s->processes[other->number] == other) {
        o.value = other->number;
    }
    return method_stop(L, "p:kill", o, killed);
}

/* ------------------------------------------------------------------------------------ signals */

void signal_set(lua_State *L, process_handle *h, int effect)
{
    if (h->on_broken_pipe > SIGNAL_IGNORE) {
        luaL_unref(L, LUA_REGISTRYINDEX, h->on_broken_pipe - SIGNAL_HANDLERS);
    }
    h->on_broken_pipe = effect;
}

static int ask_signal(lua_State *L)
{
    static const char *const signals[] = {"SIGPIPE", NULL};
    static const char *const actions[] = {"default", "ignore", NULL};
    static const char example[] = "p:signal(\"SIGPIPE\", \"ignore\")";
    location which = method_argument("p:signal", 1), how = method_argument("p:signal", 2);
    process_handle *h = method_script(L, "signal")->running;
    if (lua_type(L, 2) != LUA_TSTRING && is_memory(L, 2, "p:signal", "a monitor")) {
        if (descriptor_at(L, 2)->kind == DESCRIPTOR_SEMAPHORE) {
            fail_value(L, 2, &which, "", "a monitor; p:post() increases a semaphore");
        }
        return call_ask(L, &memory_forms[MEMORY_SIGNAL]);
    }
    method_check_count(L, 2, 2, example);
    take_choice(L, 2, &which, signals);
    if (lua_type(L, 3) == LUA_TFUNCTION) {
        lua_pushvalue(L, 3);
        signal_set(L, h, luaL_ref(L, LUA_REGISTRYINDEX) + SIGNAL_HANDLERS);
    } else if (lua_type(L, 3) == LUA_TSTRING) {
        signal_set(L, h, (int)take_choice(L, 3, &how, actions));
    } else {
        fail_value(L, 3, &how, "", "\"default\", \"ignore\" or a function");
    }
    return 0;
}

static int push_broken(lua_State *L, int status, lua_KContext value)
{
    (void)status;
    if (value < 0) {
        return call_push_error(L, value);
    }
    lua_pushinteger(L, value);
    return 1;
}

static int die(lua_State *L, int status, lua_KContext unused)
{
    (void)status;
    (void)unused;
    return end(L, "SIGPIPE", STATUS_SIGNAL + SIGNAL_PIPE);
}

int signal_broken_pipe(lua_State *L, int64_t value)
{
    script *s = script_of(L);
    int what = s->running->on_broken_pipe;
    if (what == SIGNAL_IGNORE) {
        return push_broken(L, LUA_OK, (lua_KContext)value);
    }
    if (what == SIGNAL_DEFAULT) {
        process_remember_sigpipe(L, s->running);
        g_string_printf(s->note, "%s: killed by SIGPIPE", s->running->name);
        operation o = {OPERATION_NOTE, .timeout = -1, .text = s->note->str, .size = s->note->len};
        return method_stop(L, "SIGPIPE", o, die);
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX, what - SIGNAL_HANDLERS);
    lua_pushstring(L, "SIGPIPE");
    lua_rawgeti(L, LUA_REGISTRYINDEX, s->running->self); /* a child inherits the function */
    lua_callk(L, 2, 0, (lua_KContext)value, push_broken);
    return push_broken(L, LUA_OK, (lua_KContext)value);
}

const luaL_Reg life_methods[] = {
    {"exit", ask_exit},     {"fork", ask_fork}, {"kill", ask_kill}, {"serve", ask_serve},
    {"signal", ask_signal}, {"wait", ask_wait}, {NULL, NULL},
};
