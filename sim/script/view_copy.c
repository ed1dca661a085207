/* Copies of values as ordinary tables, for functions that keep them. They have the operators of
 * views, and those methods that only read. */
#include "script/view_internal.h"

#include "observe/pages.h"
#include "sandbox/sandbox.h"

#include <lauxlib.h>
#include <string.h>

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

/* __eq */
static int are_equal(lua_State *L)
{
    lua_pushboolean(L, pop_equal(L, 0));
    return 1;
}

/* Records can be keys: a script can keep a set of the messages that it has seen. */
int value_records_are_equal(lua_State *L)
{
    return are_equal(L);
}

int value_as_text(lua_State *L)
{
    enum { VALUE = 1, KEYS };
    lua_settop(L, VALUE);
    copy_if_view(L, VALUE);
    sandbox_open_constant(L, VALUE);
    lua_Integer count = (lua_Integer)sandbox_keys(L, VALUE);
    luaL_Buffer text;
    luaL_buffinit(L, &text);
    luaL_addchar(&text, '{');
    for (lua_Integer i = 1; i <= count; i++) {
        sandbox_charge(L, 20);
        luaL_addstring(&text, i > 1 ? ", " : "");
        if (lua_rawgeti(L, KEYS, i) == LUA_TSTRING) {
            luaL_addvalue(&text);
            luaL_addstring(&text, " = ");
            lua_rawgeti(L, KEYS, i);
        }
        lua_rawget(L, VALUE);
        sandbox_tostring(L, lua_gettop(L), NULL);
        lua_remove(L, -2);
        luaL_addvalue(&text);
    }
    luaL_addchar(&text, '}');
    luaL_pushresult(&text);
    return 1;
}

static void new_metatable(lua_State *L, lua_CFunction equal)
{
    sandbox_refuse_keys(sandbox_of(L), are_equal);
    lua_newtable(L);
    lua_pushcfunction(L, equal);
    lua_setfield(L, -2, "__eq");
    lua_pushcfunction(L, value_as_text);
    lua_setfield(L, -2, "__tostring");
    value_refuse_arithmetic(L);
    lua_pushboolean(L, true);
    lua_setfield(L, -2, SANDBOX_IS_TABLE);
    lua_pushboolean(L, false); /* otherwise all nodes could share variables in it */
    lua_setfield(L, -2, "__metatable");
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
    new_metatable(L, value_records_are_equal);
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

int value_refuse_as_list(lua_State *L)
{
    const char *function = string_at(L, 2);
    if (g_strcmp0(function, "ipairs") == 0) {
        fail_at(L, line_of_caller(L),
                "ipairs() begins at 1, but nodes and resources are numbered from 0; write pairs()");
    }
    fail_at(L, line_of_caller(L),
            "%s() needs a list, but this has one value for each node or resource, as a per_node() "
            "has; use an index or pairs(), or declare a list()",
            function);
}

/* __len: the number of values, as for me.votes and run.nodes. */
static int count_from_zero(lua_State *L)
{
    sandbox_open_constant(L, 1);
    bool has_first = lua_rawgeti(L, 1, 0) != LUA_TNIL;
    lua_pushinteger(L, (lua_Integer)lua_rawlen(L, 1) + has_first);
    return 1;
}

/* Checks the call of a method with at most `max` arguments. Returns the last index of the copy. */
static lua_Integer begin_method(lua_State *L, int max, const char *example)
{
    if (!lua_istable(L, 1) || lua_gettop(L) > 1 + max) {
        fail_at(L, line_of_caller(L), "call this method as in %s", example);
    }
    lua_settop(L, 1 + max);
    sandbox_open_constant(L, 1);
    return (lua_Integer)lua_rawlen(L, 1);
}

/* Upvalue: whether the values are nodes, of which 0 counts, too. */
static int count_values(lua_State *L)
{
    lua_Integer last = begin_method(L, 1, "node.votes:count()"), count = 0;
    bool has_test = count_has_test(L);
    bool has_nodes = lua_toboolean(L, lua_upvalueindex(1));
    for (lua_Integer i = 0; i <= last; i++, lua_settop(L, 2)) {
        sandbox_charge(L, 4);
        lua_pushvalue(L, 2);
        int type = lua_rawgeti(L, 1, i);
        if (has_test) {
            count += count_passes_test(L);
        } else if (has_nodes) {
            count += !is_nobody(L, -1);
        } else if (type == LUA_TNUMBER || type == LUA_TBOOLEAN) {
            count += type == LUA_TNUMBER ? lua_tonumber(L, -1) != 0 : lua_toboolean(L, -1);
        } else {
            fail_at(L, line_of_caller(L),
                    "here, count() needs a function that tests each value, for example "
                    "count(function(phase) return phase == \"busy\" end)");
        }
    }
    lua_pushinteger(L, count);
    return 1;
}

/* __le: at every node, as vector clocks need it. */
static int is_at_most(lua_State *L)
{
    sandbox_open_constants(L);
    if (!lua_istable(L, 1) || !lua_istable(L, 2) || lua_rawlen(L, 1) != lua_rawlen(L, 2)) {
        fail_at(L, line_of_caller(L), "<= compares two values of per_node() with the same type");
    }
    bool holds = true;
    for (lua_Integer i = 0; i <= (lua_Integer)lua_rawlen(L, 1) && holds; i++, lua_pop(L, 2)) {
        sandbox_charge(L, 4);
        lua_rawgeti(L, 1, i);
        lua_rawgeti(L, 2, i);
        holds = lua_isboolean(L, -2) && lua_isboolean(L, -1)
                    ? lua_toboolean(L, -2) <= lua_toboolean(L, -1)
                    : lua_compare(L, -2, -1, LUA_OPLE);
    }
    lua_pushboolean(L, holds);
    return 1;
}

/* __index; upvalue: count(). A loop from 1 to #t leaves node 0 out, and so do table.concat()
 * and table.unpack(). */
static int get_missing_from_zero(lua_State *L)
{
    bool is_name = lua_type(L, 2) == LUA_TSTRING;
    if (is_name && strcmp(string_at(L, 2), "count") == 0) {
        lua_pushvalue(L, lua_upvalueindex(1));
        return 1;
    }
    sandbox_open_constant(L, 1);
    lua_Integer last = (lua_Integer)lua_rawlen(L, 1);
    if (is_name) {
        char found[128];
        fail_at(L, line_of_caller(L),
                "a per_node, or a field with a value for each resource, has no method or field %s; "
                "this field has the indices 0 to %d, so use one of them, count() or pairs()",
                describe(L, 2, found), (int)last);
    }
    if (lua_islightuserdata(L, 2)) {
        fail_at(L, line_of_caller(L),
                "the index of this field is a number, not a part of `run`; use the ID of the node, "
                "as in for id, node in pairs(run.nodes), or e.node");
    }
    if (lua_isinteger(L, 2) && lua_tointeger(L, 2) == last + 1) {
        fail_at(L, line_of_caller(L),
                "this field has the indices 0 to %d, because nodes and resources are numbered from "
                "0; use pairs(), or count from 0 to #field - 1",
                (int)last);
    }
    return 0;
}

static int get_missing_page(lua_State *L)
{
    if (lua_type(L, 2) != LUA_TNUMBER) {
        return get_missing_from_zero(L);
    }
    char found[128];
    sandbox_open_constant(L, 1);
    uint32_t last = (uint32_t)lua_rawlen(L, 1);
    fail_at(L, line_of_caller(L), "the index %s of this field is a page, but " LAST_PAGE_WORDS,
            describe(L, 2, found), last);
}

static void mark_from_zero(lua_State *L, bool has_nodes, bool has_pages)
{
    static const luaL_Reg functions[] = {{SANDBOX_CHECK_LIST, value_refuse_as_list},
                                         {"__len", count_from_zero},
                                         {"__le", is_at_most},
                                         {NULL, NULL}};
    static char keys[2][2];
    luaL_checkstack(L, 3, "value");
    if (lua_rawgetp(L, LUA_REGISTRYINDEX, &keys[has_nodes][has_pages]) != LUA_TTABLE) {
        lua_pop(L, 1);
        new_metatable(L, are_equal);
        luaL_setfuncs(L, functions, 0);
        lua_pushboolean(L, has_nodes);
        lua_pushcclosure(L, count_values, 1);
        lua_pushcclosure(L, has_pages ? get_missing_page : get_missing_from_zero, 1);
        lua_setfield(L, -2, "__index");
        lua_pushvalue(L, -1);
        lua_rawsetp(L, LUA_REGISTRYINDEX, &keys[has_nodes][has_pages]);
    }
    lua_setmetatable(L, -2);
}

void value_check_equal_to_scalar(lua_State *L)
{
    char found[128];
    if (luaL_getmetafield(L, 1, SANDBOX_CHECK_LIST) != LUA_TNIL) {
        fail_at(
            L, line_of_caller(L),
            "a field with a value for each node, resource or page is never equal to %s; compare "
            "one of its entries, as in holder[0]",
            describe(L, 2, found));
    }
    if (lua_type(L, 2) == LUA_TNUMBER && lua_tonumber(L, 2) > 0) {
        fail_at(L, line_of_caller(L), "a list is never equal to %s; use # for its length",
                describe(L, 2, found));
    }
}

void value_mark_from_zero(lua_State *L, bool has_nodes)
{
    mark_from_zero(L, has_nodes, false);
}

void value_mark_per_page(lua_State *L, bool has_nodes, uint32_t pages)
{
    for (lua_Integer i = (lua_Integer)lua_rawlen(L, -1); i >= pages; i--) {
        lua_pushnil(L);
        lua_rawseti(L, -2, i);
    }
    mark_from_zero(L, has_nodes, true);
}

static int find_entry(lua_State *L)
{
    lua_Integer last = begin_method(L, 1, "node.log:find(3)");
    int wanted = lua_type(L, 2);
    if (wanted == LUA_TNIL || wanted == LUA_TFUNCTION || wanted == LUA_TTABLE || view_at(L, 2)) {
        value_refuse(L, 2, "argument 1 of find()", "; for other searches, write a loop",
                     "a single value here, for example 3");
    }
    for (lua_Integer i = 1; i <= last; i++, lua_pop(L, 1)) {
        sandbox_charge(L, 8);
        int type = lua_rawgeti(L, 1, i);
        if (type != wanted && type != LUA_TUSERDATA && wanted != LUA_TUSERDATA) {
            value_refuse(L, 2, "argument 1 of find()", "", "a %s", lua_typename(L, type));
        }
        lua_pushvalue(L, -1);
        lua_pushvalue(L, 2);
        if (pop_equal(L, 0)) {
            lua_pushinteger(L, i);
            return 2;
        }
    }
    lua_pushnil(L);
    return 1;
}

static int copy_entries(lua_State *L)
{
    uint32_t from, until;
    list_range_of_sub(L, (uint32_t)begin_method(L, 2, "node.log:sub(1, 3)"), &from, &until);
    sandbox_charge(L, 2 * (uint64_t)(until - from));
    lua_newtable(L);
    for (uint32_t i = from; i < until; i++) {
        lua_rawgeti(L, 1, (lua_Integer)i + 1);
        lua_rawseti(L, -2, (lua_Integer)(i - from) + 1);
    }
    value_mark_list(L);
    return 1;
}

/* Otherwise node.log.length would be nil, and a property that compares it would hold. */
int value_get_missing_of_list(lua_State *L)
{
    if (lua_type(L, 2) != LUA_TSTRING) {
        return 0;
    }
    const char *name = string_at(L, 2);
    if (strcmp(name, "find") != 0 && strcmp(name, "sub") != 0) {
        fail_at(L, line_of_caller(L),
                "a copy of a list has only the methods find() and sub(); use #, table.insert() or "
                "table.remove()");
    }
    lua_pushcfunction(L, strcmp(name, "find") == 0 ? find_entry : copy_entries);
    return 1;
}

void value_mark_list(lua_State *L)
{
    static char key;
    luaL_checkstack(L, 3, "value");
    if (lua_rawgetp(L, LUA_REGISTRYINDEX, &key) != LUA_TTABLE) {
        lua_pop(L, 1);
        new_metatable(L, are_equal);
        lua_pushcfunction(L, value_get_missing_of_list);
        lua_setfield(L, -2, "__index");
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
        leaf_push(L, s, bytes, at);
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
        value_mark_from_zero(L, s->parts->kind == SHAPE_NODE);
    }
}
