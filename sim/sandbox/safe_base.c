/*
 * The basic functions. Most are Lua's. Functions that could catch the error of a limit, show an
 * address or leave the sandbox are our own.
 */
#include "sandbox/sandbox_internal.h"
#include "text/escape.h"

#include <lauxlib.h>
#include <lualib.h>
#include <stdio.h>
#include <string.h>

/* An error is expensive: Lua searches the code of the function for names of variables, and
 * visits all calls that are in progress. */
static void charge_error(lua_State *lua)
{
    sandbox_charge(lua, 500 + sandbox_of(lua)->source / 2);
    lua_Debug call;
    for (int depth = 256; lua_getstack(lua, depth, &call); depth *= 2)
        sandbox_charge(lua, (uint64_t)depth);
}

void sandbox_on_catch(sandbox *s, void (*notify)(void *host))
{
    s->on_catch = notify;
}

/* Ends pcall and xpcall, also as a continuation. `extra`: number of values below the results. */
static int finish_call(lua_State *lua, int status, lua_KContext extra)
{
    sandbox_continue(lua);
    if (status == LUA_OK || status == LUA_YIELD) {
        int n = lua_gettop(lua) - (int)extra;
        sandbox_charge(lua, (uint64_t)n);
        return n;
    }
    if (sandbox_is_no_memory(lua, status))
        return sandbox_no_memory(lua);
    const sandbox *s = sandbox_of(lua);
    if (s->on_catch)
        s->on_catch(s->host);
    charge_error(lua);
    lua_pushboolean(lua, false);
    lua_pushvalue(lua, -2);
    return 2;
}

static int protected_call(lua_State *lua)
{
    luaL_checkany(lua, 1);
    sandbox_charge(lua, 20);
    lua_pushboolean(lua, true);
    lua_insert(lua, 1);
    int status = lua_pcallk(lua, lua_gettop(lua) - 2, LUA_MULTRET, 0, 0, finish_call);
    return finish_call(lua, status, 0);
}

/* Calls the handler of the script, unless a limit has ended the script: Lua then calls handlers
 * without a count hook, and a loop in the handler would never end. */
static int guarded_handler(lua_State *lua)
{
    if (sandbox_of(lua)->end != END_NONE)
        return 1;
    sandbox_charge(lua, 20);
    lua_settop(lua, 1);
    lua_pushvalue(lua, lua_upvalueindex(1));
    lua_insert(lua, 1);
    lua_call(lua, 1, 1);
    return 1;
}

static int protected_call_with_handler(lua_State *lua)
{
    luaL_checktype(lua, 2, LUA_TFUNCTION);
    sandbox_charge(lua, 20);
    int n = lua_gettop(lua);
    lua_pushvalue(lua, 2);
    lua_pushcclosure(lua, guarded_handler, 1);
    lua_replace(lua, 2);
    lua_pushboolean(lua, true);
    lua_pushvalue(lua, 1);
    lua_rotate(lua, 3, 2); /* f, handler, true, f, arguments... */
    int status = lua_pcallk(lua, n - 2, LUA_MULTRET, 2, 2, finish_call);
    return finish_call(lua, status, 2);
}

static void push_type_name(lua_State *lua, int index)
{
    int type = luaL_getmetafield(lua, index, "__name");
    if (type != LUA_TSTRING) {
        lua_pop(lua, type != LUA_TNIL);
        lua_pushstring(lua, luaL_typename(lua, index));
    }
}

const char *sandbox_tostring(lua_State *lua, int index, size_t *size)
{
    if (luaL_callmeta(lua, index, "__tostring")) {
        if (!lua_isstring(lua, -1))
            luaL_error(lua, "'__tostring' must return a string");
        return lua_tolstring(lua, -1, size);
    }
    switch (lua_type(lua, index)) {
    case LUA_TNUMBER: /* uses luaO_tostring, which shows no sign of "not a number" */
        lua_pushvalue(lua, index);
        return lua_tolstring(lua, -1, size);
    case LUA_TNIL:
    case LUA_TBOOLEAN:
    case LUA_TSTRING:
        return luaL_tolstring(lua, index, size);
    default: /* luaL_tolstring() would add the address */
        push_type_name(lua, index);
        return lua_tolstring(lua, -1, size);
    }
}

static int to_string(lua_State *lua)
{
    luaL_checkany(lua, 1);
    sandbox_tostring(lua, 1, NULL);
    return 1;
}

static int to_number(lua_State *lua)
{
    size_t size = 0;
    if (lua_type(lua, 1) == LUA_TSTRING)
        lua_tolstring(lua, 1, &size);
    sandbox_charge(lua, size / 8);
    return safe_call_wrapped(lua);
}

static int set_metatable(lua_State *lua)
{
    static const char *const refused[] = {"__gc", "__mode"};
    for (size_t i = 0; i < G_N_ELEMENTS(refused) && lua_istable(lua, 2); i++) {
        lua_pushstring(lua, refused[i]);
        if (lua_rawget(lua, 2) != LUA_TNIL)
            return luaL_error(
                lua,
                "%s is not available in metatables: a run must not depend on garbage collection",
                refused[i]);
        lua_pop(lua, 1);
    }
    return safe_call_wrapped(lua);
}

static const char *print_label;

void sandbox_label_prints(const char *label)
{
    print_label = label;
}

/* Writes a line, unless the scripts of this process have printed too much. It is no error, because
 * a function that only prints must not change a run. */
static void print_line(const char *where, const char *line)
{
    static uint64_t printed;
    if ((print_label && *print_label == '\0') || printed > SANDBOX_PRINT_MAX) {
        return;
    }
    printed += strlen(where) + strlen(line) + 3;
    GString *place = g_string_new(where); /* the name of the file can imitate a verdict */
    mark_false_verdicts(place, 0);
    fprintf(stderr, "%s: %s\n", place->str, line);
    if (printed > SANDBOX_PRINT_MAX) {
        fprintf(stderr,
                "%s: print() has written %d KiB, which is the maximum; the rest is not shown\n",
                place->str, SANDBOX_PRINT_MAX / 1024);
    }
    g_string_free(place, TRUE);
}

static int print(lua_State *lua)
{
    int n = lua_gettop(lua);
    sandbox_charge(lua, 500);
    luaL_Buffer text;
    luaL_buffinit(lua, &text);
    for (int i = 1; i <= n; i++) {
        if (i > 1)
            luaL_addchar(&text, ' ');
        sandbox_tostring(lua, i, NULL);
        luaL_addvalue(&text);
    }
    luaL_pushresult(&text);
    size_t size;
    const char *all = lua_tolstring(lua, -1, &size);
    sandbox_charge(lua, MIN(size, 4000));
    char where[SANDBOX_WHERE_MAX];
    sandbox_where(lua, where);
    char *in_file = sandbox_with_file(sandbox_of(lua), where);
    char *line = sandbox_printable(all, size, 2000),
         *place = visible_text(print_label ? print_label : in_file);
    g_free(in_file);
    print_line(place, line);
    g_free(place);
    g_free(line);
    return 0;
}

typedef struct absent {
    const char *name, *why;
} absent;

static const absent ABSENT[] = {{"load", "a scenario is one file of Lua source"},
                                {"loadstring", "a scenario is one file of Lua source"},
                                {"loadfile", "a scenario is one file of Lua source"},
                                {"dofile", "a scenario is one file of Lua source"},
                                {"require", "a scenario is one file of Lua source"},
                                {"package", "a scenario is one file of Lua source"},
                                {"io",
                                 "a scenario cannot read or write files; print() shows a line"},
                                {"os", "a run must not depend on the machine"},
                                {"debug", "it could change the sandbox"},
                                {"coroutine", "use process() for a program that waits"},
                                {"collectgarbage", "a run must not depend on garbage collection"},
                                {"utf8", "strings are bytes; use the functions of string"},
                                {"unpack", "use table.unpack"},
                                {"setfenv", "it is not in Lua 5.4"},
                                {"getfenv", "it is not in Lua 5.4"}};

const char *sandbox_why_absent(const char *name)
{
    for (size_t i = 0; i < G_N_ELEMENTS(ABSENT); i++)
        if (strcmp(name, ABSENT[i].name) == 0)
            return ABSENT[i].why;
    return NULL;
}

/* __index of the globals: explains why a function of standard Lua is missing. */
static int global_is_absent(lua_State *lua)
{
    const char *name = lua_type(lua, 2) == LUA_TSTRING ? lua_tostring(lua, 2) : "";
    const char *why = sandbox_why_absent(name);
    if (why)
        return luaL_error(lua, "%s is not available: %s", name, why);
    lua_pushnil(lua);
    return 1;
}

/* Sets the metatable of the table on top of the stack. */
static void explain_absent(lua_State *lua)
{
    lua_createtable(lua, 0, 2);
    lua_pushcfunction(lua, global_is_absent);
    lua_setfield(lua, -2, "__index");
    sandbox_protect(lua);
    lua_setmetatable(lua, -2);
}

static int set_raw(lua_State *lua)
{
    if (sandbox_is_protected(lua, 1))
        return luaL_error(lua, "rawset cannot change this table");
    return safe_call_wrapped(lua);
}

/* rawget and rawlen */
static int read_raw(lua_State *lua)
{
    sandbox_open_constant(lua, 1);
    return safe_call_wrapped(lua);
}

static int checked_ipairs(lua_State *lua)
{
    luaL_checkany(lua, 1);
    if (lua_type(lua, 1) == LUA_TSTRING) /* Lua would find no entry in it */
        return luaL_typeerror(lua, 1, "table");
    safe_check_list(lua, "ipairs");
    lua_settop(lua, 1);
    return safe_call_wrapped(lua);
}

static bool stands_for_table(lua_State *lua)
{
    const int type = luaL_getmetafield(lua, 1, SANDBOX_IS_TABLE);
    if (type == LUA_TNIL)
        return false;
    if (type == LUA_TFUNCTION) {
        lua_pushvalue(lua, 1);
        lua_call(lua, 1, 1);
    }
    const bool does = lua_toboolean(lua, -1);
    lua_pop(lua, 1);
    return does;
}

static int type_name(lua_State *lua)
{
    luaL_checkany(lua, 1);
    lua_pushstring(lua, stands_for_table(lua) ? "table" : luaL_typename(lua, 1));
    return 1;
}

static int get_metatable(lua_State *lua)
{
    luaL_checkany(lua, 1);
    if (!stands_for_table(lua))
        return constant_get_metatable(lua);
    lua_pushnil(lua);
    return 1;
}

void safe_base_open(lua_State *lua)
{
    static const char *const harmless[] = {"assert",   "error",        "getmetatable", "ipairs",
                                           "rawequal", "rawget",       "rawlen",       "rawset",
                                           "select",   "setmetatable", "tonumber",     "_VERSION",
                                           NULL};
    static const luaL_Reg own[] = {{"pcall", protected_call},
                                   {"xpcall", protected_call_with_handler},
                                   {"print", print},
                                   {"tostring", to_string},
                                   {"type", type_name},
                                   {NULL, NULL}};
    static const luaL_Reg wrappers[] = {{"rawset", set_raw},
                                        {"rawget", read_raw},
                                        {"rawlen", read_raw},
                                        {"setmetatable", set_metatable},
                                        {"tonumber", to_number},
                                        {"ipairs", checked_ipairs},
                                        {"getmetatable", get_metatable},
                                        {NULL, NULL}};
    /* luaopen_base() fills the table of globals, so this function replaces that table at its end.
     * */
    lua_newtable(lua);
    safe_copy(lua, luaopen_base, harmless);
    lua_getfield(lua, -1, "assert");
    sandbox_of(lua)->assertion = lua_tocfunction(lua, -1);
    lua_pop(lua, 1);
    luaL_setfuncs(lua, own, 0);
    safe_wrap(lua, wrappers);
    lua_pushvalue(lua, -1);
    lua_setfield(lua, -2, "_G");
    explain_absent(lua);
    lua_rawseti(lua, LUA_REGISTRYINDEX, LUA_RIDX_GLOBALS);
}
