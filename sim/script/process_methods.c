/* What all methods of processes share: their arguments, how they stop the process, and how `p`
 * finds them. A method writes its operation to s->next and stops the process. */
#include "script/algorithm.h"
#include "script/process_calls.h"
#include "sandbox/sandbox.h"
#include "text/escape.h"

#include <stdio.h>
#include <string.h>

enum { OPERATION_UNITS = 50, MEMBERS_MAX = 128 };

/* ---------------------------------------------------------------------------- arguments */

[[noreturn]] static void fail_self(lua_State *L, const char *method)
{
    const script *s = script_of(L);
    const process_handle *h = handle_at(L, 1, HANDLE_PROCESS);
    char found[128];
    int line = line_of_caller(L);
    if (h == NULL) {
        fail_at(L, line, "p:%s() was called for %s; write p:%s(...), with a colon", method,
                describe(L, 1, found), method);
    }
    if (s->running == NULL) {
        fail_at(L, line, "p:%s() works only in the function of a process", method);
    }
    fail_at(L, line, "process '%s' cannot call p:%s() for process '%s'; use its own p",
            s->running->name, method, h->name);
}

static int call_again(lua_State *L, int, lua_KContext)
{
    lua_Debug call;
    lua_getstack(L, 0, &call);
    lua_getinfo(L, "f", &call);
    const lua_CFunction method = lua_tocfunction(L, -1);
    lua_pop(L, 1);
    return method(L);
}

script *method_script(lua_State *L, const char *method)
{
    script *s = script_of(L);
    if (s->running == NULL || lua_touserdata(L, 1) != s->running) {
        fail_self(L, method);
    }
    if (s->running->has_acted && lua_isyieldable(L)) { /* the actions come before this call */
        s->running->next_method = method;
        method_stop(L, method, (operation){OPERATION_SLEEP, .timeout = -1}, call_again);
    }
    sandbox_open_constants(L);
    return s;
}

location method_argument(const char *method, int number)
{
    return (location){.name = method, .number = (size_t)number};
}

void method_check_count(lua_State *L, int min, int max, const char *example)
{
    int given = lua_gettop(L) - 1;
    if (given - 1 == max && max > 0 && lua_isnil(L, -2) && lua_type(L, -1) == LUA_TSTRING &&
        string_at(L, -1)[0] == 'E') {
        fail_at(L, line_of_caller(L),
                "the last arguments of this call are nil and \"%.20s\", the results of a call that "
                "has failed; test them before you call %s",
                string_at(L, -1), example);
    }
    if (given < min || given > max) {
        fail_count(L, example);
    }
}

int64_t method_timeout(lua_State *L, int index, const char *method)
{
    static const char *const options[] = {"timeout", NULL};
    int64_t timeout = -1;
    if (!lua_isnoneornil(L, index)) {
        reader r = reader_of_argument(L, index, method, options, false);
        read_duration(&r, "timeout", &timeout);
    }
    return timeout;
}

int method_stop(lua_State *L, const char *method, operation what, lua_KFunction continuation)
{
    script *s = script_of(L);
    sandbox_charge(L, OPERATION_UNITS);
    if (!lua_isyieldable(L)) {
        fail_at(L, line_of_caller(L),
                "%s() cannot be called in a function that Lua calls, for example for sort or gsub",
                method);
    }
    *s->next = what;
    /* A note can have to wait for a fault. A write that raises SIGPIPE has a note, too. */
    if (what.kind == OPERATION_NOTE) {
        s->running->next_method = strcmp(method, "p:note") == 0 ? "note" : "write";
    }
    if (what.kind == OPERATION_RANDOM) {
        s->running->draws++;
        process_note_surprise(L, s->running);
    }
    return lua_yieldk(L, 0, (lua_KContext)what.kind, continuation);
}

/* ---------------------------------------------------------------------------------- the table */

static const luaL_Reg *const tables[] = {operation_methods, life_methods, asking_methods};

static bool has_method(const luaL_Reg *table, const char *name)
{
    while (table->name && strcmp(table->name, name) != 0) {
        table++;
    }
    return table->name != NULL;
}

bool me_has_method(const char *name)
{
    return has_method(me_methods, name);
}

static const call_form *const calls[] = {pipe_methods, memory_methods, select_methods,
                                         socket_methods};

static bool is_system_call(const char *name)
{
    bool is = false;
    for (size_t i = 0; i < G_N_ELEMENTS(calls); i++) {
        for (const call_form *call = calls[i]; call->method; call++) {
            is |= strcmp(call->method + strlen("p:"), name) == 0;
        }
    }
    return is;
}

const char *did_you_mean_method(lua_State *L, const char *name, char buffer[96])
{
    /* Outside of a process, `pipe` and `socket` are more likely to be algorithms. */
    bool process = script_of(L)->running && is_system_call(name), node = me_has_method(name);
    for (size_t i = 0; i < G_N_ELEMENTS(tables) && !process; i++) {
        process = has_method(tables[i], name);
    }
    buffer[0] = '\0';
    if (process && node) {
        snprintf(buffer, 96,
                 "; it is a method: write p:%.12s(...) in a process, me:%.12s(...) in an algorithm",
                 name, name);
    } else if (process || node) {
        snprintf(buffer, 96, "; it is a method: write %s:%.30s(...)", process ? "p" : "me", name);
    }
    return buffer;
}

[[noreturn]] static void fail_member(lua_State *L)
{
    const char *names[MEMBERS_MAX + 1] = {"name", "node"};
    char found[128], hint[96];
    size_t count = 2;
    for (size_t i = 0; i < G_N_ELEMENTS(tables); i++) {
        for (const luaL_Reg *method = tables[i]; method->name && count < MEMBERS_MAX; method++) {
            names[count++] = method->name;
        }
    }
    for (size_t i = 0; i < G_N_ELEMENTS(calls); i++) {
        for (const call_form *call = calls[i]; call->method && count < MEMBERS_MAX; call++) {
            names[count++] = call->method + 2;
        }
    }
    bool is_text = lua_type(L, 2) == LUA_TSTRING;
    fail_at(L, line_of_caller(L), "a process has no method %s%s", describe(L, 2, found),
            is_text ? did_you_mean(string_at(L, 2), names, hint) : "");
}

/* __index: argument 1 is the process, 2 the name; the table of methods is an upvalue. */
static int find_member(lua_State *L)
{
    lua_settop(L, 2);
    lua_pushvalue(L, 2);
    if (lua_rawget(L, lua_upvalueindex(1)) != LUA_TNIL) {
        return 1;
    }
    const process_handle *h = handle_at(L, 1, HANDLE_PROCESS);
    const char *name = lua_type(L, 2) == LUA_TSTRING ? string_at(L, 2) : "";
    if (strcmp(name, "node") == 0) {
        lua_pushinteger(L, h->node);
    } else if (strcmp(name, "name") == 0) {
        lua_pushstring(L, h->name);
    } else {
        fail_member(L);
    }
    return 1;
}

static int refuse_change(lua_State *L)
{
    char found[128];
    fail_at(L, line_of_caller(L), "a process cannot store %s; use a local variable",
            describe(L, 2, found));
}

/* `if pid < 0`, as in C. */
static int refuse_as_number(lua_State *L)
{
    fail_at(L, line_of_caller(L),
            "a process is not a number; p:fork() and p:wait() return the child, or nil if they "
            "fail, so test their result with `if` or `if not` alone");
}

void process_methods_open(lua_State *L)
{
    descriptors_open(L);
    handle_metatable(L, HANDLE_PROCESS);
    lua_newtable(L);
    for (size_t i = 0; i < G_N_ELEMENTS(tables); i++) {
        luaL_setfuncs(L, tables[i], 0);
    }
    for (size_t i = 0; i < G_N_ELEMENTS(calls); i++) {
        call_forms_open(L, calls[i]);
    }
    lua_pushcclosure(L, find_member, 1);
    lua_setfield(L, -2, "__index");
    lua_pushcfunction(L, refuse_change);
    lua_setfield(L, -2, "__newindex");
    luaL_setfuncs(L, (luaL_Reg[]){{"__lt", refuse_as_number}, {"__le", refuse_as_number}, {0}}, 0);
    lua_pop(L, 1);
}
