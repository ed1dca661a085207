/* Copies of values as ordinary tables, for functions that keep them. */
#include "script/view_internal.h"

#include "sandbox/sandbox.h"

#include <lauxlib.h>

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
    lua_newtable(L);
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

void value_mark_from_zero(lua_State *L)
{
    static char key;
    luaL_checkstack(L, 3, "value");
    if (lua_rawgetp(L, LUA_REGISTRYINDEX, &key) != LUA_TTABLE) {
        lua_pop(L, 1);
        lua_newtable(L);
        lua_pushcfunction(L, value_refuse_ipairs);
        lua_setfield(L, -2, SANDBOX_CHECK_IPAIRS);
        sandbox_protect(L);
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
    if (!is_list) {
        value_mark_from_zero(L);
    }
}
