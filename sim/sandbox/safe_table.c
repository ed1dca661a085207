/*
 * The table library. Each function reads the length once and charges for the whole range before the
 * loop begins, so that a wrong length (from __len) exhausts the budget without a long loop.
 * lua_wraps.c charges for chains of metatables; sandbox_charge(lua, 0) raises the error.
 */
#include "sandbox/sandbox_internal.h"

#include <lauxlib.h>
#include <lualib.h>

/* The argument must be a table or have an __index, but must not be a string. */
static void check_list(lua_State *lua, int argument)
{
    if (lua_type(lua, argument) != LUA_TTABLE) {
        if (lua_type(lua, argument) == LUA_TSTRING ||
            luaL_getmetafield(lua, argument, "__index") == LUA_TNIL)
            luaL_checktype(lua, argument, LUA_TTABLE);
        lua_pop(lua, 1); /* the functions count their arguments */
    }
}

void safe_check_list(lua_State *lua, const char *function)
{
    if (lua_gettop(lua) > 0 && luaL_getmetafield(lua, 1, SANDBOX_CHECK_LIST) != LUA_TNIL) {
        lua_pushvalue(lua, 1);
        lua_pushstring(lua, function);
        lua_call(lua, 2, 0);
    }
}

static lua_Integer length_of(lua_State *lua)
{
    check_list(lua, 1);
    return luaL_len(lua, 1);
}

/* Charges for the elements first..last, and returns their count. */
static uint64_t pay_range(lua_State *lua, lua_Integer first, lua_Integer last, uint64_t each)
{
    if (first > last)
        return 0;
    uint64_t n = (uint64_t)last - (uint64_t)first;
    sandbox_charge(lua, n < UINT64_MAX / 64 ? (n + 1) * each : UINT64_MAX);
    return n + 1;
}

/* An object whose elements refer to it has a function __copy, because an element that is removed or
 * inserted would change when the others move. If so, pushes a copy of the element. */
static bool push_copy(lua_State *lua, lua_Integer position)
{
    if (!lua_isuserdata(lua, 1) || luaL_getmetafield(lua, 1, "__copy") == LUA_TNIL)
        return false;
    lua_pushvalue(lua, 1);
    lua_pushinteger(lua, position);
    lua_call(lua, 2, 1);
    return true;
}

static int insert(lua_State *lua)
{
    safe_check_list(lua, "table.insert");
    lua_Integer size = length_of(lua);
    lua_Integer end = (lua_Integer)((lua_Unsigned)size + 1), position = end;
    lua_settop(lua, MIN(lua_gettop(lua), 4));
    switch (lua_gettop(lua)) {
    case 2:
        break;
    case 3:
        position = luaL_checkinteger(lua, 2);
        luaL_argcheck(lua, (lua_Unsigned)position - 1 < (lua_Unsigned)end, 2,
                      "position out of bounds");
        pay_range(lua, position, size, 4);
        if (lua_isuserdata(lua, 1)) { /* the value can refer to an element that will move */
            lua_pushvalue(lua, 3);
            lua_seti(lua, 1, end);
            push_copy(lua, end);
        }
        for (lua_Integer i = end; i > position; i--) {
            sandbox_charge(lua, 0);
            lua_geti(lua, 1, i - 1);
            lua_seti(lua, 1, i);
        }
        break;
    default:
        return luaL_error(lua, "wrong number of arguments to 'insert'");
    }
    lua_seti(lua, 1, position);
    return 0;
}

static int remove_at(lua_State *lua)
{
    safe_check_list(lua, "table.remove");
    lua_Integer size = length_of(lua);
    lua_Integer position = luaL_optinteger(lua, 2, size);
    lua_settop(lua, 2);
    if (!lua_isnil(lua, 2))
        luaL_argcheck(lua,
                      (lua_Unsigned)size + 1 - (lua_Unsigned)position <= (lua_Unsigned)size ||
                          position == size,
                      2, "position out of bounds");
    if (!push_copy(lua, position))
        lua_geti(lua, 1, position);
    if (position > size && lua_isuserdata(lua, 1)) /* to assign nil there would append it */
        return 1;
    pay_range(lua, position, size, 4);
    for (; position < size; position++) {
        sandbox_charge(lua, 0);
        lua_geti(lua, 1, position + 1);
        lua_seti(lua, 1, position);
    }
    lua_pushnil(lua);
    lua_seti(lua, 1, position);
    return 1;
}

static int move(lua_State *lua)
{
    lua_Integer first = luaL_checkinteger(lua, 2), last = luaL_checkinteger(lua, 3);
    lua_Integer to = luaL_checkinteger(lua, 4);
    int target = lua_isnoneornil(lua, 5) ? 1 : 5;
    check_list(lua, 1);
    check_list(lua, target);
    if (first <= last) {
        luaL_argcheck(lua, first > 0 || last < LUA_MAXINTEGER + first, 3,
                      "too many elements to move");
        lua_Integer n = last - first + 1;
        luaL_argcheck(lua, to <= LUA_MAXINTEGER - n + 1, 4, "destination wrap around");
        pay_range(lua, first, last, 4);
        bool upwards =
            to > last || to <= first || (target != 1 && !lua_compare(lua, 1, 5, LUA_OPEQ));
        for (lua_Integer i = 0; i < n; i++) {
            lua_Integer k = upwards ? i : n - 1 - i;
            sandbox_charge(lua, 0);
            lua_geti(lua, 1, first + k);
            lua_seti(lua, target, to + k);
        }
    }
    lua_pushvalue(lua, target);
    return 1;
}

static int concat(lua_State *lua)
{
    if (lua_isnoneornil(lua, 4))
        safe_check_list(lua, "table.concat");
    lua_Integer size = length_of(lua);
    size_t separator_size;
    const char *separator = luaL_optlstring(lua, 2, "", &separator_size);
    lua_Integer first = luaL_optinteger(lua, 3, 1), last = luaL_optinteger(lua, 4, size);
    uint64_t n = pay_range(lua, first, last, 4);
    lua_settop(lua, 4);
    luaL_Buffer text;
    luaL_buffinit(lua, &text);
    for (uint64_t k = 0; k < n; k++) {
        lua_Integer i = (lua_Integer)((uint64_t)first + k);
        if (k > 0)
            luaL_addlstring(&text, separator, separator_size);
        sandbox_charge(lua, 0);
        lua_geti(lua, 1, i);
        if (!lua_isstring(lua, -1))
            return luaL_error(lua, "invalid value (at index %I) in table for 'concat': a %s", i,
                              luaL_typename(lua, -1));
        luaL_addvalue(&text);
    }
    luaL_pushresult(&text);
    return 1;
}

static int unpack(lua_State *lua)
{
    if (lua_isnoneornil(lua, 3))
        safe_check_list(lua, "table.unpack");
    lua_Integer first = luaL_optinteger(lua, 2, 1);
    lua_Integer last = lua_isnoneornil(lua, 3) ? luaL_len(lua, 1) : luaL_checkinteger(lua, 3);
    if (first > last)
        return 0;
    check_list(lua, 1);
    uint64_t n = (uint64_t)last - (uint64_t)first;
    if (n >= SAFE_VALUES_MAX || !lua_checkstack(lua, (int)n + 1))
        return luaL_error(lua, "too many results to unpack; the maximum is %d", SAFE_VALUES_MAX);
    pay_range(lua, first, last, 2);
    for (uint64_t k = 0; k <= n; k++) {
        sandbox_charge(lua, 0);
        lua_geti(lua, 1, (lua_Integer)((uint64_t)first + k));
    }
    return (int)n + 1;
}

void safe_table_open(lua_State *lua)
{
    static const luaL_Reg own[] = {{"concat", concat},    {"insert", insert},  {"move", move},
                                   {"remove", remove_at}, {"sort", safe_sort}, {"unpack", unpack},
                                   {NULL, NULL}};
    static const char *const harmless[] = {"pack", NULL};
    lua_newtable(lua);
    safe_copy(lua, luaopen_table, harmless);
    luaL_setfuncs(lua, own, 0);
    lua_setglobal(lua, "table");
}
