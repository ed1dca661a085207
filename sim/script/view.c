/* Each shape with members or entries has a metatable of its own; its functions have the shape's
 * names as an upvalue, so that an access is one look-up. */
#include "script/view_internal.h"

#include "sandbox/sandbox.h"
#include "script/algorithm.h"

#include <lauxlib.h>
#include <stdio.h>
#include <string.h>

view *view_at(lua_State *L, int index)
{
    view *v = lua_type(L, index) == LUA_TUSERDATA ? lua_touserdata(L, index) : NULL;
    return v && v->head.kind == HANDLE_VIEW ? v : NULL;
}

const char *shape_words(const shape *s)
{
    return s->name ? s->name : "the entry";
}

static uint32_t moves_of(const shape *s, uint32_t at)
{
    return s->moves[at & s->moves_mask];
}

const char *view_words(lua_State *L, int index)
{
    const view *v = view_at(L, index);
    return v == NULL                      ? "`me`"
           : v->shape->kind == SHAPE_LIST ? "a list"
           : v->shape->kind == SHAPE_ROW  ? "a row such as per_node()"
                                          : "a message or a record";
}

bool view_is_valid(lua_State *L, int index)
{
    const view *v = lua_touserdata(L, index);
    return v && v->version == moves_of(v->shape, v->at);
}

/* The block in which the value of a view is. */
unsigned char *view_bytes(lua_State *L, const view *v)
{
    unsigned char *bytes = v->block == BLOCK_OWN ? v->own : v->current->of[v->block];
    if (bytes == NULL && v->shape->kind == SHAPE_RECORD && v->shape->count == 0) {
        static unsigned char no_fields[1]; /* a message without fields has no body */
        return no_fields;
    }
    if (bytes == NULL) {
        fail_at(L, line_of_caller(L), "this value exists only while a handler runs");
    }
    if (v->list && moves_of(v->list->parts, v->entry) != v->moves) {
        fail_at(L, line_of_caller(L),
                "this entry of %s was removed, replaced or has moved; use what remove() returns, "
                "look it up again, or take it from a copy that sub(1) has made before",
                shape_words(v->list));
    }
    if (moves_of(v->shape, v->at) != v->version) {
        fail_at(
            L, line_of_caller(L),
            "%s was replaced after this value was taken from it, which refers to the field; use it "
            "before, or copy what you need",
            shape_words(v->shape));
    }
    return bytes;
}

void refuse_in_accepts(lua_State *L, const blocks *current, const char *attempt)
{
    if (current->only_reads) {
        fail_at(L, line_of_caller(L),
                "a function in `accepts` cannot %s: it may only read the state and the message; do "
                "this in a handler",
                attempt);
    }
}

unsigned char *view_bytes_to_change(lua_State *L, const view *v)
{
    if (v->block == BLOCK_INPUT) {
        fail_at(L, line_of_caller(L), "a message cannot be changed; %s",
                v->shape->kind == SHAPE_LIST
                    ? "copy its list with :sub(1), and change the copy, as in table.insert(copy, 7)"
                : v->shape->kind == SHAPE_ROW
                    ? "assign its per_node() to a field of the state, and change this field"
                    : "copy the value to a variable");
    }
    if (v->block != BLOCK_OWN) {
        refuse_in_accepts(L, v->current, "change the state");
    }
    return view_bytes(L, v);
}

static view *view_new(lua_State *L, const blocks *current, block_kind block, const shape *s,
                      uint32_t at, size_t own)
{
    view *v = lua_newuserdatauv(L, sizeof *v + own, block == BLOCK_OWN && own == 0 ? 1 : 0);
    *v = (view){.head = {.kind = HANDLE_VIEW},
                .shape = s,
                .at = at,
                .block = block,
                .version = moves_of(s, at),
                .current = current};
    v->own = v->bytes;
    lua_rawgeti(L, LUA_REGISTRYINDEX, s->metatable);
    lua_setmetatable(L, -2);
    return v;
}

void leaf_push(lua_State *L, const shape *s, const unsigned char *bytes, uint32_t at)
{
    const int64_t value = leaf_get(s, bytes, at);
    const dasim_field field = {.values = s->values};
    const char *name = s->kind == SHAPE_CHOICE ? field_value_name(&field, value) : NULL;
    switch (s->kind) {
    case SHAPE_SWITCH:
        lua_pushboolean(L, value != 0);
        break;
    case SHAPE_TIME:
        time_push(L, value, &(time_field){s, bytes, at});
        break;
    case SHAPE_CHOICE:
        if (name) {
            lua_pushstring(L, name);
        } else { /* a module in C has sent it */
            lua_pushinteger(L, value);
        }
        break;
    case SHAPE_NODE:
        if ((uint32_t)value == DASIM_NO_NODE) {
            push_nobody(L);
            break;
        }
        [[fallthrough]];
    default:
        lua_pushinteger(L, value);
    }
}

void value_push(lua_State *L, const blocks *current, block_kind block, const shape *s, uint32_t at)
{
    if (shape_is_leaf(s)) {
        leaf_push(L, s, current->of[block], at);
    } else {
        view_new(L, current, block, s, at, 0);
    }
}

/* Pushes a part of the value that `from` (at index 1) refers to. */
void view_push_part(lua_State *L, const view *from, const unsigned char *bytes, const shape *part,
                    uint32_t at)
{
    if (shape_is_leaf(part)) {
        leaf_push(L, part, bytes, at);
        return;
    }
    view *v = view_new(L, from->current, from->block, part, at, 0);
    v->list = from->list;
    v->entry = from->entry;
    v->moves = from->moves;
    if (from->shape->kind == SHAPE_LIST) {
        v->list = from->shape;
        v->entry = at;
        v->moves = v->version;
    }
    if (from->block == BLOCK_OWN) { /* the bytes live as long as the first view */
        v->own = from->own;
        lua_pushvalue(L, 1);
        lua_setiuservalue(L, -2, 1);
    }
}

/* Pushes a copy of an entry that does not change when the list does. */
void view_push_copy(lua_State *L, const view *list, const unsigned char *bytes, uint32_t at)
{
    const shape *entry = list->shape->parts, *alone = list->shape->alone;
    if (shape_is_leaf(entry)) {
        leaf_push(L, entry, bytes, at);
        return;
    }
    view *v = view_new(L, list->current, BLOCK_OWN, alone, 0, list->shape->alone_size);
    memset(v->bytes, 0, list->shape->alone_size);
    shape_assign(L, alone, v->bytes, 0, entry, bytes, at);
}

/* ------------------------------------------------------------------------------------ records */

/* Is argument 1 the second parameter of the calling function, and is its name `me`? */
static bool is_mistaken_for_me(lua_State *L)
{
    lua_Debug caller;
    const char *name = lua_getstack(L, 1, &caller) ? lua_getlocal(L, &caller, 2) : NULL;
    const bool is = name && strcmp(name, "me") == 0 && lua_rawequal(L, 1, -1);
    lua_pop(L, name ? 1 : 0);
    return is;
}

static int record_get(lua_State *L)
{
    const view *v = lua_touserdata(L, 1);
    lua_pushvalue(L, 2);
    if (lua_rawget(L, lua_upvalueindex(1)) == LUA_TNUMBER) {
        view_push_part(L, v, view_bytes(L, v), &v->shape->parts[lua_tointeger(L, -1)], v->at);
        return 1;
    }
    if (v->block == BLOCK_INPUT && v->current->sender != DASIM_NO_NODE &&
        lua_type(L, 2) == LUA_TSTRING && strcmp(string_at(L, 2), "from") == 0) {
        lua_pushinteger(L, v->current->sender);
        return 1;
    }
    if (v->block == BLOCK_INPUT && is_mistaken_for_me(L)) {
        fail_at(L, line_of_caller(L),
                "`me` is the second parameter of this function, so it is %s and not the node; "
                "write function(me, m)",
                shape_words(v->shape));
    }
    bool is_message = v->block == BLOCK_INPUT && v->current->sender != DASIM_NO_NODE;
    record_fail(L, v->shape, 2, is_message ? "from" : NULL);
}

static int record_set(lua_State *L)
{
    const view *v = lua_touserdata(L, 1);
    unsigned char *bytes = view_bytes_to_change(L, v);
    lua_pushvalue(L, 2);
    if (lua_rawget(L, lua_upvalueindex(1)) != LUA_TNUMBER) {
        record_fail(L, v->shape, 2, NULL);
    }
    const shape *part = &v->shape->parts[lua_tointeger(L, -1)];
    value_replace(L, 3, part->name, part, bytes, v->at, v->current->nodes);
    return 0;
}

/* --------------------------------------------------------------------------------------- rows */

static uint32_t row_index(lua_State *L, const view *v)
{
    int exact = 0;
    lua_Integer node = lua_type(L, 2) == LUA_TNUMBER ? lua_tointegerx(L, 2, &exact) : 0;
    if (!exact || node < 0 || node >= v->shape->count) {
        char found[128];
        fail_at(L, line_of_caller(L), "%s[%s]: the nodes are 0 to %u", shape_words(v->shape),
                is_nobody(L, 2) ? "nobody" : describe(L, 2, found), v->shape->count - 1);
    }
    return v->at * v->shape->count + (uint32_t)node;
}

bool is_no_condition(lua_State *L, int index)
{
    return lua_type(L, index) == LUA_TNUMBER || handle_at(L, index, HANDLE_QUANTITY) ||
           is_nobody(L, index) || lua_iscfunction(L, index);
}

void refuse_as_condition(lua_State *L, int line, const char *function)
{
    char found[128];
    const char *advice = is_nobody(L, -1)         ? "compare it with nobody"
                         : lua_isfunction(L, -1)  ? "call it"
                         : is_no_condition(L, -1) ? "in Lua every number is true, even 0"
                                                  : "to test whether it exists, add ~= nil";
    fail_at(L, line, "%s returned %s, but must return true or false; %s", function,
            is_nobody(L, -1) ? "nobody" : describe(L, -1, found), advice);
}

bool count_passes_test(lua_State *L)
{
    lua_call(L, 1, 1);
    if (is_no_condition(L, -1)) {
        refuse_as_condition(L, line_of_caller(L), "the function of count()");
    }
    return lua_toboolean(L, -1);
}

bool count_has_test(lua_State *L)
{
    bool has_test = !lua_isnoneornil(L, 2);
    if ((has_test && !lua_isfunction(L, 2)) || lua_gettop(L) > 2) {
        fail_at(L, line_of_caller(L),
                "count() takes nothing or a function, for example count(function(n) return n == 1 "
                "end)");
    }
    return has_test;
}

/* row:count(), row:count(function(value) return value > 3 end) */
static int row_count(lua_State *L)
{
    const view *v = view_at(L, 1);
    if (v == NULL || v->shape->kind != SHAPE_ROW) {
        fail_at(L, line_of_caller(L), "count() is a method: write me.votes:count()");
    }
    const unsigned char *bytes = view_bytes(L, v);
    bool has_test = count_has_test(L);
    const shape *entry = v->shape->parts;
    if (!has_test && !shape_is_leaf(entry)) {
        fail_at(L, line_of_caller(L),
                "the values of %s are tables, so count() needs a function that tests each of them",
                shape_words(v->shape));
    }
    const int64_t none = entry->kind == SHAPE_NODE ? DASIM_NO_NODE : 0;
    lua_Integer count = 0;
    sandbox_charge(L, v->shape->count / 4);
    for (uint32_t i = 0; i < v->shape->count; i++) {
        uint32_t at = v->at * v->shape->count + i;
        if (has_test) {
            lua_pushvalue(L, 2);
            view_push_part(L, v, bytes, v->shape->parts, at);
            count += count_passes_test(L);
            lua_pop(L, 1);
        } else if (entry->kind == SHAPE_TIME) {
            count += !time_compare_stored(L, TIME_EQUAL, &(time_field){entry, bytes, at}, NULL);
        } else {
            count += leaf_get(entry, bytes, at) != none;
        }
    }
    lua_pushinteger(L, count);
    return 1;
}

/* me.votes:add(m.from). An array in a message of a module in C is a row, too. */
[[noreturn]] static void refuse_method_of_row(lua_State *L, const view *v)
{
    char found[128];
    const shape *row = v->shape;
    if (row->count != v->current->nodes) {
        fail_at(L, line_of_caller(L), "%s has the entries 0 to %u, and no method or field %s",
                shape_words(row), row->count - 1, describe(L, 2, found));
    }
    fail_at(L, line_of_caller(L),
            "%s is a per_node, which has no method or field %s; use a node as the index, as in "
            "me.%s[m.from] = %s, or use count() or pairs()",
            shape_words(row), describe(L, 2, found), row->name ? row->name : "votes",
            row->parts->kind == SHAPE_SWITCH ? "true" : "...");
}

static int row_get(lua_State *L)
{
    const view *v = lua_touserdata(L, 1);
    if (lua_type(L, 2) == LUA_TSTRING) {
        if (strcmp(string_at(L, 2), "count") != 0) {
            refuse_method_of_row(L, v);
        }
        lua_pushcfunction(L, row_count);
        return 1;
    }
    const unsigned char *bytes = view_bytes(L, v);
    view_push_part(L, v, bytes, v->shape->parts, row_index(L, v));
    return 1;
}

static int row_set(lua_State *L)
{
    const view *v = lua_touserdata(L, 1);
    unsigned char *bytes = view_bytes_to_change(L, v);
    uint32_t at = row_index(L, v);
    value_replace(L, 3, shape_words(v->shape), v->shape->parts, bytes, at, v->current->nodes);
    return 0;
}

static int row_length(lua_State *L)
{
    lua_pushinteger(L, ((const view *)lua_touserdata(L, 1))->shape->count);
    return 1;
}

/* a <= b: at every node, as vector clocks need it. */
static int row_is_at_most(lua_State *L)
{
    const view *a = view_at(L, 1), *b = view_at(L, 2);
    bool fits = a && b && a->shape->kind == SHAPE_ROW && b->shape->kind == SHAPE_ROW &&
                a->shape->count == b->shape->count && shape_is_leaf(a->shape->parts) &&
                a->shape->parts->kind == b->shape->parts->kind;
    if (!fits) {
        fail_at(L, line_of_caller(L), "<= compares two values of per_node() with the same type");
    }
    const unsigned char *left = view_bytes(L, a), *right = view_bytes(L, b);
    bool holds = true;
    sandbox_charge(L, a->shape->count / 4);
    for (uint32_t i = 0; i < a->shape->count && holds; i++) {
        const time_field first = {a->shape->parts, left, a->at * a->shape->count + i};
        const time_field second = {b->shape->parts, right, b->at * b->shape->count + i};
        holds =
            a->shape->parts->kind == SHAPE_TIME
                ? time_compare_stored(L, TIME_AT_MOST, &first, &second)
                : leaf_get(first.leaf, left, first.at) <= leaf_get(second.leaf, right, second.at);
    }
    lua_pushboolean(L, holds);
    return 1;
}

static int refuse_as_number(lua_State *L)
{
    fail_at(L, line_of_caller(L),
            "a list, a record or a per_node() is no number: use one of its entries, # for the "
            "length of a list, or :count() of a per_node(). "
            "For vector clocks, write a <= b and a ~= b instead of a < b");
}

void value_refuse_arithmetic(lua_State *L)
{
    for (const char *const *name = (const char *const[]){"__lt", "__add", "__sub", NULL}; *name;
         name++) {
        lua_pushcfunction(L, refuse_as_number);
        lua_setfield(L, -2, *name);
    }
}

/* Two different views can have equal values. */
static int is_equal(lua_State *L)
{
    const view *a = view_at(L, 1), *b = view_at(L, 2);
    bool is = a && b && a->shape->kind == b->shape->kind;
    if (is) {
        sandbox_charge(L, MAX(a->shape->count / 4, shape_cost(a->shape)));
        is = shape_equal(L, a->shape, view_bytes(L, a), a->at, b->shape, view_bytes(L, b), b->at);
    }
    lua_pushboolean(L, is);
    return 1;
}

/* ------------------------------------------------------------------------------------- pairs() */

/* The index, from 0, of the entry after the key in argument 2. */
static lua_Integer index_after(lua_State *L, const shape *s)
{
    if (lua_isnoneornil(L, 2)) {
        return 0;
    }
    if (s->kind != SHAPE_RECORD) {
        lua_Integer key = luaL_checkinteger(L, 2);
        return CLAMP(key, s->kind == SHAPE_LIST ? 0 : -1, (lua_Integer)s->count) +
               (s->kind == SHAPE_ROW);
    }
    luaL_argexpected(L, lua_isstring(L, 2), 2, "string");
    const shape *member = shape_member(s, string_at(L, 2));
    if (member == NULL) {
        record_fail(L, s, 2, NULL);
    }
    return member - s->parts + 1;
}

/* Rows begin with 0, lists with 1, records are in the order of names. */
static int next_entry(lua_State *L)
{
    const view *v = view_at(L, 1);
    luaL_argcheck(L, v != NULL, 1, "it must be the second result of pairs()");
    lua_Integer i = index_after(L, v->shape);
    lua_settop(L, 1);
    const unsigned char *bytes = view_bytes(L, v);
    uint32_t count = shape_length(v->shape, bytes, v->at);
    if (i >= (lua_Integer)count) {
        return 0;
    }
    if (v->shape->kind == SHAPE_RECORD) {
        lua_pushstring(L, v->shape->parts[i].name);
        view_push_part(L, v, bytes, &v->shape->parts[i], v->at);
    } else {
        lua_pushinteger(L, v->shape->kind == SHAPE_LIST ? i + 1 : i);
        view_push_part(L, v, bytes, v->shape->parts, v->at * v->shape->count + (uint32_t)i);
    }
    return 2;
}

static int all_entries(lua_State *L)
{
    lua_pushcfunction(L, next_entry);
    lua_pushvalue(L, 1);
    lua_pushnil(L);
    return 3;
}

/* -------------------------------------------------------------------------------- metatables */

void names_push(lua_State *L, const shape *of)
{
    lua_createtable(L, 0, (int)of->count);
    for (uint32_t i = 0; i < of->count; i++) {
        lua_pushinteger(L, i);
        lua_setfield(L, -2, of->parts[i].name);
    }
}

static void prepare_list(lua_State *L, shape *s, const blocks *current)
{
    if (!shape_is_leaf(s->parts) && s->alone == NULL) {
        s->alone = script_allocate(L, sizeof *s->alone);
        shape_copy(L, s->parts, s->alone);
        s->alone->name = s->name;
        s->alone_size = shape_lay_out(L, s->alone);
        view_prepare(L, s->alone, current);
    }
}

/* If there are more values than counters, a change of one also ends the views of a few others. */
static void prepare_moves(lua_State *L, shape *s, uint64_t values)
{
    enum { COUNTERS_MAX = 1 << 14 };
    uint32_t count = 1;
    while (count < values && count < COUNTERS_MAX) {
        count *= 2;
    }
    s->moves = script_allocate(L, count * sizeof *s->moves);
    s->moves_mask = count - 1;
}

/* `local k, v = next(me.votes)` can begin a loop. */
static int refuse_test_for_empty(lua_State *L)
{
    if (source_assigns_call(&script_of(L)->text, line_of_caller(L), "next")) {
        return 0;
    }
    fail_at(L, line_of_caller(L),
            "next() always finds an entry of this field, even if all are false or 0; to test that "
            "none is set, write :count() == 0, and for a loop, use pairs()");
}

/* `values`: how many of this shape a block has. */
static void prepare(lua_State *L, shape *s, const blocks *current, uint64_t values)
{
    static const luaL_Reg methods[] = {{"add", list_add},
                                       {"remove", list_remove},
                                       {"sub", list_sub},
                                       {"find", list_find},
                                       {NULL, NULL}};
    static const struct {
        lua_CFunction get, set, length;
    } functions[] = {[SHAPE_RECORD] = {record_get, record_set, NULL},
                     [SHAPE_ROW] = {row_get, row_set, row_length},
                     [SHAPE_LIST] = {list_get, list_set, list_length}};
    if (shape_is_leaf(s)) {
        return;
    }
    luaL_checkstack(L, 8, "nested fields");
    if (s->kind == SHAPE_LIST) {
        prepare_list(L, s, current);
    }
    prepare_moves(L, s, values);
    for (uint32_t i = 0; i < shape_part_count(s); i++) {
        prepare(L, &s->parts[i], current, s->kind == SHAPE_RECORD ? values : values * s->count);
    }
    lua_newtable(L);
    if (s->kind == SHAPE_RECORD) {
        names_push(L, s);
    } else {
        luaL_newlib(L, methods);
    }
    lua_pushvalue(L, -1);
    lua_pushcclosure(L, functions[s->kind].get, 1);
    lua_setfield(L, -3, "__index");
    lua_pushcclosure(L, functions[s->kind].set, 1);
    lua_setfield(L, -2, "__newindex");
    if (functions[s->kind].length) {
        lua_pushcfunction(L, functions[s->kind].length);
        lua_setfield(L, -2, "__len");
    }
    if (s->kind == SHAPE_LIST) {
        lua_pushcfunction(L, list_copies);
        lua_setfield(L, -2, "__copies");
        lua_pushcfunction(L, list_copy);
        lua_setfield(L, -2, "__copy");
    }
    if (s->kind == SHAPE_ROW) {
        lua_pushcfunction(L, row_is_at_most);
        lua_setfield(L, -2, "__le");
        lua_pushcfunction(L, value_refuse_as_list);
        lua_setfield(L, -2, SANDBOX_CHECK_LIST);
        lua_pushcfunction(L, refuse_test_for_empty);
        lua_setfield(L, -2, SANDBOX_CHECK_NEXT);
    }
    lua_pushcfunction(L, is_equal);
    lua_setfield(L, -2, "__eq");
    lua_pushcfunction(L, all_entries);
    lua_setfield(L, -2, "__pairs");
    lua_pushcfunction(L, value_as_text);
    lua_setfield(L, -2, "__tostring");
    lua_pushcfunction(L, refuse_to_join);
    lua_setfield(L, -2, "__concat");
    value_refuse_arithmetic(L);
    lua_pushboolean(L, true);
    lua_setfield(L, -2, SANDBOX_IS_TABLE);
    lua_pushboolean(L, 0);
    lua_setfield(L, -2, "__metatable");
    s->metatable = luaL_ref(L, LUA_REGISTRYINDEX);
}

void view_prepare(lua_State *L, shape *s, const blocks *current)
{
    prepare(L, s, current, 1);
}

void record_fail(lua_State *L, const shape *of, int key, const char *more)
{
    name_set known = {0};
    if (more) {
        name_set_add(&known, more);
    }
    char hint[96] = "", found[128], words[200];
    const char *name = lua_type(L, key) == LUA_TSTRING ? string_at(L, key) : NULL;
    for (uint32_t i = 0; i < of->count; i++) {
        const shape *part = &of->parts[i];
        if (name && part->used && g_strcmp0(part->used->name, name) == 0) {
            fail_at(L, line_of_caller(L),
                    "%s of %s is the length of the list %s; give only the list, and read its "
                    "length with #",
                    name, shape_words(of), part->name);
        }
        name_set_add(&known, part->name);
    }
    if (name) {
        did_you_mean(name, known.list, hint);
    }
    fail_at(L, line_of_caller(L), "%s has no field %s; it has %s%s", shape_words(of),
            describe(L, key, found), name_set_words(&known, words), hint);
}
