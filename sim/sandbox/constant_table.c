/*
 * Tables that scripts can read, but not change. Lua calls __newindex only for keys that a table
 * lacks. So the content moves to a hidden table, which __index reads.
 *
 * If the table had a metatable, the hidden table gets it, and the new metatable has the same
 * metamethods: an object keeps its class. A class keeps its own metamethods, because Lua reads them
 * without __index. An assignment to one of these cannot be prevented, but is found afterwards.
 */
#include "sandbox/sandbox_internal.h"

#include <lauxlib.h>
#include <string.h>

static char content_key, protection_key; /* their addresses are keys of metatables */
static char classes_key; /* in the registry: a list of each class and the name of a metamethod */
static char constructed_key; /* the same: the classes that a constructor has given their __index */

bool sandbox_open_constant(lua_State *lua, int index)
{
    index = lua_absindex(lua, index);
    if (lua_type(lua, index) != LUA_TTABLE || !lua_getmetatable(lua, index))
        return false;
    bool is_constant = lua_rawgetp(lua, -1, &content_key) == LUA_TTABLE;
    if (is_constant)
        lua_copy(lua, -1, index);
    lua_pop(lua, 2);
    return is_constant;
}

void sandbox_open_constants(lua_State *lua)
{
    for (int i = lua_gettop(lua); i > 0; i--)
        sandbox_open_constant(lua, i);
}

void sandbox_protect(lua_State *lua)
{
    lua_pushboolean(lua, false);
    lua_setfield(lua, -2, "__metatable");
    lua_pushboolean(lua, true);
    lua_rawsetp(lua, -2, &protection_key);
}

bool sandbox_is_protected(lua_State *lua, int index)
{
    int top = lua_gettop(lua);
    bool is =
        lua_getmetatable(lua, index) && (lua_rawgetp(lua, top + 1, &content_key) != LUA_TNIL ||
                                         lua_rawgetp(lua, top + 1, &protection_key) != LUA_TNIL);
    lua_settop(lua, top);
    return is;
}

static bool is_metamethod(lua_State *lua, int key)
{
    static const char *const events[] = {"add",   "band",     "bnot",  "bor",       "bxor", "call",
                                         "close", "concat",   "div",   "eq",        "idiv", "index",
                                         "le",    "len",      "lt",    "metatable", "mod",  "mul",
                                         "name",  "newindex", "pairs", "pow",       "shl",  "shr",
                                         "sub",   "tostring", "unm",   NULL};
    const char *name = lua_type(lua, key) == LUA_TSTRING ? lua_tostring(lua, key) : "";
    return strncmp(name, "__", 2) == 0 && g_strv_contains(events, name + 2);
}

/* Appends the value at the absolute `index` to a list in the registry. */
static void append_to(lua_State *lua, const char *key, int index)
{
    luaL_checkstack(lua, 4, "classes");
    if (lua_rawgetp(lua, LUA_REGISTRYINDEX, key) == LUA_TNIL) {
        lua_pop(lua, 1);
        lua_newtable(lua);
        lua_pushvalue(lua, -1);
        lua_rawsetp(lua, LUA_REGISTRYINDEX, key);
    }
    lua_pushvalue(lua, index);
    lua_rawseti(lua, -2, (lua_Integer)lua_rawlen(lua, -2) + 1);
    lua_pop(lua, 1);
}

/* `self.__index = self` is usual in a constructor. See sandbox_hide_constructed(). */
static int assign(lua_State *lua)
{
    if (is_metamethod(lua, 2) && strcmp(lua_tostring(lua, 2), "__index") == 0 &&
        lua_rawequal(lua, 1, 3)) {
        append_to(lua, &constructed_key, 1);
        lua_rawset(lua, 1);
        return 0;
    }
    return safe_call_wrapped(lua);
}

/* The first `kept` classes get their __index. All others lose it, and leave the list if `forgets`.
 * Returns the former length of the list. */
static size_t set_constructed(lua_State *lua, size_t kept, bool forgets)
{
    luaL_checkstack(lua, 4, "classes");
    lua_rawgetp(lua, LUA_REGISTRYINDEX, &constructed_key);
    const size_t count = lua_rawlen(lua, -1);
    for (size_t i = count; i > 0; i--) { /* a class can also be there again, after `kept` */
        sandbox_charge(lua, 4);
        lua_rawgeti(lua, -1, (lua_Integer)i);
        lua_pushliteral(lua, "__index");
        if (i <= kept)
            lua_pushvalue(lua, -2);
        else
            lua_pushnil(lua);
        lua_rawset(lua, -3);
        lua_pop(lua, 1);
        if (forgets && i > kept) {
            lua_pushnil(lua);
            lua_rawseti(lua, -2, (lua_Integer)i);
        }
    }
    lua_pop(lua, 1);
    return count;
}

size_t sandbox_hide_constructed(lua_State *lua)
{
    return set_constructed(lua, 0, false);
}

void sandbox_restore_constructed(lua_State *lua, size_t hidden)
{
    set_constructed(lua, hidden, true);
}

static int return_result(lua_State *lua, int status, lua_KContext context)
{
    (void)lua, (void)status, (void)context;
    return 1;
}

/* __index of a table that had a function as __index. Lua itself would give the hidden table to this
 * function, which could then change it. Upvalues: the hidden table and the function. */
static int read_or_call(lua_State *lua)
{
    lua_pushvalue(lua, 2);
    if (lua_rawget(lua, lua_upvalueindex(1)) == LUA_TNIL) {
        lua_pushvalue(lua, lua_upvalueindex(2));
        lua_pushvalue(lua, 1);
        lua_pushvalue(lua, 2);
        lua_callk(lua, 2, 1, 0, return_result);
    }
    return 1;
}

/* Pushes __index for the new metatable. */
static void push_reader(lua_State *lua, int content)
{
    lua_pushvalue(lua, content);
    int type = luaL_getmetafield(lua, content, "__index");
    if (type == LUA_TFUNCTION)
        lua_pushcclosure(lua, read_or_call, 2);
    else if (type != LUA_TNIL)
        lua_pop(lua, 1);
}

int constant_get_metatable(lua_State *lua)
{
    luaL_checkany(lua, 1);
    lua_settop(lua, 1);
    lua_pushvalue(lua, 1);
    bool had_none = sandbox_open_constant(lua, 2) && !lua_getmetatable(lua, 2);
    lua_settop(lua, 1);
    if (!had_none)
        return safe_call_wrapped(lua);
    lua_pushnil(lua);
    return 1;
}

static int content_length(lua_State *lua)
{
    sandbox_open_constant(lua, 1);
    lua_pushinteger(lua, (lua_Integer)lua_rawlen(lua, 1));
    return 1;
}

static bool is_object(lua_State *lua, int key)
{
    return !lua_isstring(lua, key) && !lua_isboolean(lua, key);
}

static bool is_no_object(lua_State *lua, int key)
{
    return !is_object(lua, key);
}

static void copy_entries(lua_State *lua, int from, int to, bool (*is_wanted)(lua_State *, int key))
{
    for (lua_pushnil(lua); lua_next(lua, from); lua_pop(lua, 1)) {
        sandbox_charge(lua, 2);
        if (is_wanted(lua, -2)) {
            lua_pushvalue(lua, -2);
            lua_pushvalue(lua, -2);
            lua_rawset(lua, to);
        }
    }
}

/* The order of lua_next() can depend on addresses, and must not decide the length of a list with
 * holes. So the copy has room for all other keys before it gets those that are objects. It keeps
 * the length, unless most of the list consists of holes. */
static void push_copy(lua_State *lua, int table)
{
    const lua_Unsigned length = lua_rawlen(lua, table);
    int count = 0, listed = 0;
    for (lua_pushnil(lua); lua_next(lua, table); lua_pop(lua, 1)) {
        count += is_no_object(lua, -2);
        listed += lua_isinteger(lua, -2) && (lua_Unsigned)lua_tointeger(lua, -2) - 1 < length;
    }
    const bool is_list = length / 8 <= (lua_Unsigned)listed;
    lua_createtable(lua, is_list ? (int)length : 0, is_list ? count - listed : count);
    copy_entries(lua, table, lua_gettop(lua), is_no_object);
    copy_entries(lua, table, lua_gettop(lua), is_object);
}

const char *sandbox_changed_metamethod(lua_State *lua)
{
    const int list = lua_gettop(lua) + 1, table = list + 1, name = list + 2, value = list + 3;
    const char *changed = NULL;
    luaL_checkstack(lua, 8, "classes");
    lua_rawgetp(lua, LUA_REGISTRYINDEX, &classes_key);
    lua_Integer count = (lua_Integer)lua_rawlen(lua, list);
    for (lua_Integer i = 1; i < count && changed == NULL; i += 2) {
        sandbox_charge(lua, 8);
        lua_rawgeti(lua, list, i);
        lua_rawgeti(lua, list, i + 1);
        lua_pushvalue(lua, name);
        lua_rawget(lua, table);
        lua_pushvalue(lua, table);
        sandbox_open_constant(lua, -1);
        lua_pushvalue(lua, name);
        lua_rawget(lua, -2);
        const bool is_same =
            lua_rawequal(lua, value, -1) && lua_isinteger(lua, value) == lua_isinteger(lua, -1);
        if (!is_same && lua_rawequal(lua, value, table)) { /* by a constructor: it is undone */
            lua_pushvalue(lua, name);
            lua_insert(lua, -2);
            lua_rawset(lua, table);
        } else if (!is_same) {
            changed = lua_tostring(lua, name);
        }
        lua_settop(lua, list);
    }
    lua_pop(lua, 1);
    return changed;
}

void sandbox_make_constant(lua_State *lua, lua_CFunction refuse)
{
    const int table = lua_gettop(lua), content = table + 1, meta = table + 2, before = table + 3;
    if (!lua_istable(lua, table) || sandbox_is_protected(lua, table)) {
        lua_pop(lua, 1);
        return;
    }
    push_copy(lua, table);
    for (lua_pushnil(lua); lua_next(lua, content); lua_pop(lua, 1)) {
        if (!is_metamethod(lua, -2)) {
            lua_pushvalue(lua, -2);
            lua_pushnil(lua);
            lua_rawset(lua, table);
        } else {
            append_to(lua, &classes_key, table);
            append_to(lua, &classes_key, lua_gettop(lua) - 1);
        }
    }
    lua_createtable(lua, 0, 8);
    lua_pushcfunction(lua, content_length);
    lua_setfield(lua, meta, "__len");
    if (!lua_getmetatable(lua, table))
        lua_pushboolean(lua, false);
    lua_pushvalue(lua, before);
    lua_setfield(lua, meta, "__metatable"); /* what getmetatable() returns */
    if (lua_istable(lua, before)) {
        copy_entries(lua, before, meta, is_metamethod);
        lua_setmetatable(lua, content);
    }
    lua_pushvalue(lua, content);
    lua_rawsetp(lua, meta, &content_key);
    push_reader(lua, content);
    lua_setfield(lua, meta, "__index");
    lua_pushcfunction(lua, refuse);
    lua_pushcclosure(lua, assign, 1);
    lua_setfield(lua, meta, "__newindex");
    lua_settop(lua, meta);
    lua_setmetatable(lua, table);
    lua_settop(lua, table - 1);
}
