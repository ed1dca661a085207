/*
 * table.sort: a merge sort. Equal elements keep their order. The sequence of comparisons depends
 * only on the elements. A comparator that contradicts itself does no harm, but is always reported:
 * at the end, an element must not be less than the one before it.
 *
 * The elements are copied to other arrays; the table of the script changes only at the end.
 */
#include "sandbox/sandbox_internal.h"

#include <lauxlib.h>

enum { TABLE = 1, COMPARATOR, FROM, TO }; /* indexes on the stack */

/* Compares the elements at indexes -2 and -1. */
static bool is_less(lua_State *lua)
{
    if (lua_isnil(lua, COMPARATOR))
        return lua_compare(lua, -2, -1, LUA_OPLT);
    lua_pushvalue(lua, COMPARATOR);
    lua_pushvalue(lua, -3);
    lua_pushvalue(lua, -3);
    lua_call(lua, 2, 1);
    bool less = lua_toboolean(lua, -1);
    lua_pop(lua, 1);
    return less;
}

/* Compares elements `i` and `j` of array `from`. */
static bool element_is_less(lua_State *lua, int from, lua_Integer i, lua_Integer j)
{
    sandbox_charge(lua, 4);
    lua_rawgeti(lua, from, i);
    lua_rawgeti(lua, from, j);
    bool less = is_less(lua);
    lua_pop(lua, 2);
    return less;
}

static void copy_element(lua_State *lua, int from, lua_Integer i, int to, lua_Integer j)
{
    lua_rawgeti(lua, from, i);
    lua_rawseti(lua, to, j);
}

/* Merges [i, middle) and [middle, end). */
static void merge(lua_State *lua, int from, int to, lua_Integer i, lua_Integer middle,
                  lua_Integer end)
{
    lua_Integer j = middle;
    sandbox_charge(lua, (uint64_t)(end - i) * 2);
    for (lua_Integer k = i; k < end; k++) {
        bool right = i >= middle || (j < end && element_is_less(lua, from, j, i));
        copy_element(lua, from, right ? j++ : i++, to, k);
    }
}

/* Returns the stack index of the sorted array. */
static int merge_all(lua_State *lua, lua_Integer n)
{
    int from = FROM, to = TO;
    for (lua_Integer width = 1; width < n; width *= 2) {
        for (lua_Integer i = 1; i <= n; i += 2 * width)
            merge(lua, from, to, i, MIN(i + width, n + 1), MIN(i + 2 * width, n + 1));
        int swap = from;
        from = to;
        to = swap;
    }
    return from;
}

/* Pushes an array of the elements. An object whose elements refer to it has a function __copies,
 * because they would change while they are written back. */
static void push_elements(lua_State *lua, lua_Integer n)
{
    if (lua_isuserdata(lua, TABLE) && luaL_callmeta(lua, TABLE, "__copies"))
        return;
    lua_createtable(lua, (int)n, 0);
    for (lua_Integer i = 1; i <= n; i++) {
        sandbox_charge(lua, 0);
        lua_geti(lua, TABLE, i);
        lua_rawseti(lua, -2, i);
    }
}

void sandbox_allow_any_order(sandbox *s, bool allows)
{
    s->allows_any_order = allows;
}

int safe_sort(lua_State *lua)
{
    safe_check_list(lua, "table.sort");
    if (luaL_getmetafield(lua, TABLE, "__len") == LUA_TNIL)
        luaL_checktype(lua, TABLE, LUA_TTABLE);
    else
        lua_pop(lua, 1);
    lua_Integer n = luaL_len(lua, TABLE);
    if (n < 2)
        return 0;
    luaL_argcheck(lua, n < INT32_MAX, TABLE, "array too big");
    if (!lua_isnoneornil(lua, COMPARATOR))
        luaL_checktype(lua, COMPARATOR, LUA_TFUNCTION);
    lua_settop(lua, COMPARATOR);
    sandbox_charge(lua, (uint64_t)n * 8);
    push_elements(lua, n);
    lua_createtable(lua, (int)n, 0);
    int sorted = merge_all(lua, n);
    for (lua_Integer i = 2; i <= n && !sandbox_of(lua)->allows_any_order; i++)
        if (element_is_less(lua, sorted, i, i - 1))
            return luaL_error(lua, "invalid order function for sorting: it says that of two "
                                   "neighbours the second is less, whichever comes first");
    for (lua_Integer i = 1; i <= n; i++) {
        sandbox_charge(lua, 0);
        lua_rawgeti(lua, sorted, i);
        lua_seti(lua, TABLE, i);
    }
    return 0;
}
