/* Copies of values as ordinary tables, for functions that keep them. */
#include "script/view_internal.h"

#include "sandbox/sandbox.h"

#include <lauxlib.h>

static uint64_t count_entries(lua_State *L, int table)
{
    uint64_t count = 0;
    for (lua_pushnil(L); lua_next(L, table); lua_pop(L, 1)) {
        count++;
    }
    sandbox_charge(L, 1 + 2 * count);
    return count;
}

/* The entries of me.log:sub(1) can be views, which Lua never finds equal to a table. */
static void copy_if_view(lua_State *L, int index)
{
    const view *v = view_at(L, index);
    if (v) {
        value_push_copy(L, v->shape, view_bytes(L, v), v->at);
        lua_replace(L, index);
    }
}

/* Compares the two values on top of the stack, and pops them. It does not stop at a difference: its
 * cost must not depend on the order of lua_next(). */
static bool pop_equal(lua_State *L, int depth)
{
    enum { DEPTH_MAX = 32 };
    int b = lua_gettop(L), a = b - 1;
    bool is;
    if (depth > DEPTH_MAX) {
        fail_at(L, line_of_caller(L), "these tables are nested too deeply to compare them");
    }
    luaL_checkstack(L, 6, "value");
    if (lua_istable(L, a) != lua_istable(L, b)) {
        copy_if_view(L, lua_istable(L, a) ? b : a);
    }
    if (lua_istable(L, a) && lua_istable(L, b)) {
        sandbox_open_constant(L, a);
        sandbox_open_constant(L, b);
        is = count_entries(L, a) == count_entries(L, b);
        for (lua_pushnil(L); lua_next(L, a);) {
            lua_pushvalue(L, -2);
            lua_rawget(L, b);
            is &= pop_equal(L, depth + 1);
        }
    } else {
        is = lua_compare(L, a, b, LUA_OPEQ) || quantity_is_written_as(L, a, b) ||
             quantity_is_written_as(L, b, a);
    }
    lua_pop(L, 2);
    return is;
}

/* __eq. Each read of a field makes a new table, so Lua would never find two of them equal. */
static int are_equal(lua_State *L)
{
    lua_pushboolean(L, pop_equal(L, 0));
    return 1;
}

static void new_metatable(lua_State *L)
{
    lua_newtable(L);
    lua_pushcfunction(L, are_equal);
    lua_setfield(L, -2, "__eq");
}

/* __index of a record: argument 2 is the name. */
static int refuse_field(lua_State *L)
{
    record_fail(L, lua_touserdata(L, lua_upvalueindex(1)), 2, NULL);
}

/* Pushes the metatable for copies of this record. */
static void push_metatable(lua_State *L, const shape *s)
{
    if (lua_rawgetp(L, LUA_REGISTRYINDEX, s) == LUA_TTABLE) {
        return;
    }
    lua_pop(L, 1);
    new_metatable(L);
    lua_pushlightuserdata(L, (void *)(uintptr_t)s);
    lua_pushcclosure(L, refuse_field, 1);
    lua_setfield(L, -2, "__index");
    sandbox_protect(L);
    lua_pushvalue(L, -1);
    lua_rawsetp(L, LUA_REGISTRYINDEX, s);
}

static void push_record(lua_State *L, const shape *s, const unsigned char *bytes, uint32_t at)
{
    lua_createtable(L, 0, (int)s->count);
    for (uint32_t i = 0; i < s->count; i++) {
        value_push_copy(L, &s->parts[i], bytes, at);
        lua_setfield(L, -2, s->parts[i].name);
    }
    push_metatable(L, s);
    lua_setmetatable(L, -2);
}

int value_refuse_ipairs(lua_State *L)
{
    fail_at(L, line_of_caller(L),
            "ipairs() begins at 1, but nodes and resources are numbered from 0; write pairs()");
}

/* __len: the number of values, as for me.votes and run.nodes. */
static int count_from_zero(lua_State *L)
{
    bool has_first = lua_rawgeti(L, 1, 0) != LUA_TNIL;
    lua_pushinteger(L, (lua_Integer)lua_rawlen(L, 1) + has_first);
    return 1;
}

/* __index. A loop from 1 to #t leaves node 0 out, and so do table.concat() and table.unpack(). */
static int refuse_index_after_last(lua_State *L)
{
    lua_Integer last = (lua_Integer)lua_rawlen(L, 1);
    if (lua_isinteger(L, 2) && lua_tointeger(L, 2) == last + 1) {
        fail_at(L, line_of_caller(L),
                "this field has the indices 0 to %d, because nodes and resources are numbered from "
                "0; use pairs(), or count from 0 to #field - 1",
                (int)last);
    }
    return 0;
}

void value_mark_from_zero(lua_State *L)
{
    static char key;
    luaL_checkstack(L, 3, "value");
    if (lua_rawgetp(L, LUA_REGISTRYINDEX, &key) != LUA_TTABLE) {
        lua_pop(L, 1);
        new_metatable(L);
        lua_pushcfunction(L, value_refuse_ipairs);
        lua_setfield(L, -2, SANDBOX_CHECK_IPAIRS);
        lua_pushcfunction(L, count_from_zero);
        lua_setfield(L, -2, "__len");
        lua_pushcfunction(L, refuse_index_after_last);
        lua_setfield(L, -2, "__index");
        sandbox_protect(L);
        lua_pushvalue(L, -1);
        lua_rawsetp(L, LUA_REGISTRYINDEX, &key);
    }
    lua_setmetatable(L, -2);
}

void value_mark_list(lua_State *L)
{
    static char key;
    luaL_checkstack(L, 3, "value");
    if (lua_rawgetp(L, LUA_REGISTRYINDEX, &key) != LUA_TTABLE) {
        lua_pop(L, 1);
        new_metatable(L);
        lua_pushboolean(L, false); /* otherwise all nodes could share variables in it */
        lua_setfield(L, -2, "__metatable");
        lua_pushvalue(L, -1);
        lua_rawsetp(L, LUA_REGISTRYINDEX, &key);
    }
    lua_setmetatable(L, -2);
}

void value_push_copy(lua_State *L, const shape *s, const unsigned char *bytes, uint32_t at)
{
    sandbox_charge(L, 2);
    luaL_checkstack(L, 6, "value");
    if (shape_is_leaf(s)) {
        leaf_push(L, s, leaf_get(s, bytes, at));
        return;
    }
    if (s->kind == SHAPE_RECORD) {
        push_record(L, s, bytes, at);
        return;
    }
    bool is_list = s->kind == SHAPE_LIST;
    uint32_t count = shape_length(s, bytes, at);
    lua_createtable(L, (int)count, 0);
    for (uint32_t i = 0; i < count; i++) {
        value_push_copy(L, s->parts, bytes, at * s->count + i);
        lua_rawseti(L, -2, (lua_Integer)i + is_list);
    }
    if (is_list) {
        value_mark_list(L);
    } else {
        value_mark_from_zero(L);
    }
}
