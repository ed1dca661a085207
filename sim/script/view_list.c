/* Lists: entries from 1, with the methods add, remove, sub and find. */
#include "script/view_internal.h"

#include "base/plural.h"
#include "sandbox/sandbox.h"
#include "script/script.h"

#include <inttypes.h>
#include <string.h>

static const view *list_at(lua_State *L, const char *method, int max)
{
    const view *v = view_at(L, 1);
    if (v == NULL || v->shape->kind != SHAPE_LIST) {
        fail_at(L, line_of_caller(L), "%s() is a method of lists: write me.queue:%s(...)", method,
                method);
    }
    if (lua_gettop(L) > 1 + max) {
        fail_at(L, line_of_caller(L), "%s() has at most %d argument%s", method, max,
                plural_s((uint64_t)max));
    }
    return v;
}

uint32_t list_used(const view *v, const unsigned char *bytes)
{
    return shape_length(v->shape, bytes, v->at);
}

/* The name that errors use for the entry in argument 2. If the value as a whole is wrong, this is
 * `role`: with the name of the list, the mistake would seem to be in the declaration. */
static const char *entry_words(lua_State *L, const shape *list, const char *role)
{
    if (shape_is_leaf(list->parts)) {
        return role;
    }
    const view *given = view_at(L, 2);
    bool has_right_kind = given ? given->shape->kind == list->parts->kind : lua_istable(L, 2);
    return has_right_kind ? shape_words(list) : role;
}

/* Appends argument 2. `role`: see entry_words(). */
static int append(lua_State *L, const view *v, const char *role)
{
    unsigned char *bytes = view_bytes_to_change(L, v);
    uint32_t used = list_used(v, bytes);
    if (used == v->shape->count) {
        list_fail_full(L, shape_words(v->shape), v->shape);
    }
    lua_settop(L, 2);
    value_store(L, 2, entry_words(L, v->shape, role), v->shape->parts, bytes,
                v->at * v->shape->count + used, v->current->nodes);
    leaf_set(v->shape->used, bytes, v->at, used + 1);
    return 0;
}

int list_add(lua_State *L)
{
    return append(L, list_at(L, "add", 1), "argument 1 of add()");
}

/* The entries from argument 2 to argument 3, counted from 0; an end after the last entry is cut. */
static void take_range(lua_State *L, const char *method, uint32_t used, uint32_t *from,
                       uint32_t *until)
{
    location first = argument_of(L, method, 1), last = argument_of(L, method, 2);
    int64_t a = take_integer(L, 2, &first, INT64_MIN, INT64_MAX), b = a;
    if (a < 1 || a > (int64_t)used + 1) { /* directly after the last entry, the range is empty */
        fail_at(L, line_of_caller(L),
                "argument 1 of %s() is %" PRId64 ", but the list has %" PRIu32
                " %s, counted from 1",
                method, a, used, used == 1 ? "entry" : "entries");
    }
    if (!lua_isnoneornil(L, 3)) {
        b = take_integer(L, 3, &last, INT64_MIN, INT64_MAX);
    }
    b = MIN(b, (int64_t)used);
    *from = (uint32_t)(a - 1);
    *until = b < a ? *from : (uint32_t)b;
}

/* Pushes copies of the entries as a table. */
static void push_entries(lua_State *L, const view *v, const unsigned char *bytes, uint32_t from,
                         uint32_t until)
{
    lua_createtable(L, (int)(until - from), 0);
    for (uint32_t i = from; i < until; i++) {
        view_push_copy(L, v, bytes, v->at * v->shape->count + i);
        lua_rawseti(L, -2, (lua_Integer)(i - from) + 1);
    }
    value_mark_list(L);
}

/* list:remove(1) returns the entry, list:remove(3, 5) a table of them. */
int list_remove(lua_State *L)
{
    const view *v = list_at(L, "remove", 2);
    const shape *s = v->shape;
    unsigned char *bytes = view_bytes_to_change(L, v);
    uint32_t used = list_used(v, bytes), from, until, first = v->at * s->count;
    bool is_range = !lua_isnoneornil(L, 3);
    take_range(L, "remove", used, &from, &until);
    if (is_range) {
        push_entries(L, v, bytes, from, until);
    } else if (from < until) {
        view_push_copy(L, v, bytes, first + from);
    } else {
        lua_pushnil(L);
    }
    sandbox_charge(L, (used - from) * (1 + shape_cost(s->parts)));
    for (uint32_t i = until; i < used; i++) {
        shape_assign(L, s->parts, bytes, first + from + i - until, s->parts, bytes, first + i);
    }
    for (uint32_t i = used - (until - from); i < used; i++) {
        shape_clear(s->parts, bytes, first + i);
    }
    leaf_set(s->used, bytes, v->at, used - (until - from));
    if (until > from) {
        shape_replaced(s->parts, first + from, used - from);
    }
    return 1;
}

void list_range_of_sub(lua_State *L, uint32_t used, uint32_t *from, uint32_t *until)
{
    location p = argument_of(L, "sub", 1);
    if (take_integer(L, 2, &p, INT64_MIN, INT64_MAX) > used) {
        *from = *until = used;
        return;
    }
    if (lua_isnoneornil(L, 3)) {
        lua_settop(L, 2);
        lua_pushinteger(L, used);
    }
    take_range(L, "sub", used, from, until);
}

int list_sub(lua_State *L)
{
    const view *v = list_at(L, "sub", 2);
    const unsigned char *bytes = view_bytes(L, v);
    uint32_t from, until;
    list_range_of_sub(L, list_used(v, bytes), &from, &until);
    push_entries(L, v, bytes, from, until);
    return 1;
}

/* For table.sort(). */
int list_copies(lua_State *L)
{
    const view *v = lua_touserdata(L, 1);
    const unsigned char *bytes = view_bytes(L, v);
    push_entries(L, v, bytes, 0, list_used(v, bytes));
    return 1;
}

/* For table.remove(): argument 2 is the position. */
int list_copy(lua_State *L)
{
    const view *v = lua_touserdata(L, 1);
    const unsigned char *bytes = view_bytes(L, v);
    lua_Integer i = lua_tointeger(L, 2);
    if (i < 1 || i > list_used(v, bytes)) {
        return 0;
    }
    view_push_copy(L, v, bytes, v->at * v->shape->count + (uint32_t)i - 1);
    return 1;
}

/* Argument 2 as an entry of the list. The bytes stay on the stack. */
static const unsigned char *take_entry(lua_State *L, const view *list, const char *name)
{
    const shape *s = list->shape;
    unsigned char *bytes = lua_newuserdatauv(L, s->alone_size, 0);
    value_store(L, 2, name, s->alone, bytes, 0, list->current->nodes);
    return bytes;
}

/* Of a record, only the members count that argument 2 has. */
static bool entry_matches(lua_State *L, const shape *list, const unsigned char *bytes, uint32_t at,
                          const unsigned char *wanted)
{
    const shape *entry = list->parts;
    if (entry->kind != SHAPE_RECORD) {
        return shape_equal(L, entry, bytes, at, list->alone, wanted, 0);
    }
    const view *given = view_at(L, 2);
    bool matches = true;
    for (uint32_t i = 0; i < entry->count && matches; i++) {
        if (given) {
            sandbox_charge(L, given->shape->count / 2);
        }
        const char *name = lua_pushstring(L, entry->parts[i].name);
        matches = (given ? !shape_member(given->shape, name) : lua_rawget(L, 2) == LUA_TNIL) ||
                  shape_equal(L, &entry->parts[i], bytes, at, &list->alone->parts[i], wanted, 0);
        lua_pop(L, 1);
    }
    return matches;
}

/* `wanted`: the value of argument 2. */
static bool leaf_matches(lua_State *L, const shape *entry, const unsigned char *bytes, uint32_t at,
                         int64_t wanted)
{
    return entry->kind == SHAPE_TIME
               ? time_equals_stored(L, 2, wanted, &(time_field){entry, bytes, at})
               : leaf_get(entry, bytes, at) == wanted;
}

/* list:find(m): a flooded message is the same from any sender, but a vote is not. */
static bool is_record_to_find(lua_State *L, const shape *entry)
{
    const view *given = view_at(L, 2);
    if (given == NULL || given->shape->kind != SHAPE_RECORD) {
        return false;
    }
    if (shape_member(entry, "from") && !shape_member(given->shape, "from")) {
        fail_at(
            L, line_of_caller(L),
            "find(m) is ambiguous, because the entries also have a sender; name the fields that "
            "must be equal, for example find { id = m.id } or find { id = m.id, from = m.from }");
    }
    return true;
}

/* list:find(3), list:find { term = 3 }: the first entry that is equal or has these members, and its
 * index. */
int list_find(lua_State *L)
{
    const view *v = list_at(L, "find", 1);
    const unsigned char *bytes = view_bytes(L, v);
    const shape *s = v->shape, *entry = s->parts;
    uint32_t used = list_used(v, bytes);
    lua_settop(L, 2);
    sandbox_open_constant(L, 2);
    if (lua_isfunction(L, 2)) {
        value_refuse(L, 2, "argument 1 of find()", "; to test each entry, write a loop",
                     "the value to look for");
    }
    if (entry->kind == SHAPE_RECORD && !lua_istable(L, 2) && !is_record_to_find(L, entry)) {
        value_refuse(L, 2, "argument 1 of find()", "",
                     "a table of fields, for example { term = 3 }");
    }
    const char *name = entry_words(L, s, "argument 1 of find()");
    const unsigned char *wanted = shape_is_leaf(entry) ? NULL : take_entry(L, v, name);
    int64_t value = wanted ? 0 : leaf_take(L, 2, name, entry, v->current->nodes);
    const uint64_t cost = 4 + MAX(s->alone_size / 64, shape_cost(entry));
    for (uint32_t i = 0; i < used; i++) {
        uint32_t at = v->at * s->count + i;
        sandbox_charge(L, cost);
        if (wanted ? entry_matches(L, s, bytes, at, wanted)
                   : leaf_matches(L, entry, bytes, at, value)) {
            view_push_part(L, v, bytes, entry, at);
            lua_pushinteger(L, (lua_Integer)i + 1);
            return 2;
        }
    }
    lua_pushnil(L);
    return 1;
}

/* For the names of other languages. */
static const char *hint_for_method(const char *name)
{
    static const char *const lengths[] = {"count", "length", "len", "size", "n", NULL};
    return g_strv_contains(lengths, name) ? "; # gives its length"
                                          : "; the methods are add, remove, find and sub";
}

int list_get(lua_State *L)
{
    const view *v = lua_touserdata(L, 1);
    if (lua_type(L, 2) == LUA_TSTRING) {
        lua_pushvalue(L, 2);
        if (lua_rawget(L, lua_upvalueindex(1)) == LUA_TNIL) {
            char found[128];
            fail_at(L, line_of_caller(L), "%s is a list; %s is not a place in it or a method%s",
                    shape_words(v->shape), describe(L, 2, found), hint_for_method(string_at(L, 2)));
        }
        return 1;
    }
    const unsigned char *bytes = view_bytes(L, v);
    int exact = 0;
    lua_Integer i = lua_type(L, 2) == LUA_TNUMBER ? lua_tointegerx(L, 2, &exact) : 0;
    if (!exact || i < 1 || i > list_used(v, bytes)) {
        lua_pushnil(L);
    } else {
        view_push_part(L, v, bytes, v->shape->parts, v->at * v->shape->count + (uint32_t)i - 1);
    }
    return 1;
}

int list_set(lua_State *L)
{
    const view *v = lua_touserdata(L, 1);
    unsigned char *bytes = view_bytes_to_change(L, v);
    uint32_t used = list_used(v, bytes);
    int exact = 0;
    lua_Integer i = lua_type(L, 2) == LUA_TNUMBER ? lua_tointegerx(L, 2, &exact) : 0;
    if (exact && i == (lua_Integer)used + 1) {
        lua_remove(L, 2);
        return append(L, v, "the new entry");
    }
    if (exact && i == 0 && used == 0 && lua_isnil(L, 3)) {
        return 0; /* table.remove() of an empty list */
    }
    if (exact && i >= 1 && i == (lua_Integer)used && lua_isnil(L, 3)) { /* as with a Lua table */
        shape_clear(v->shape->parts, bytes, v->at * v->shape->count + used - 1);
        leaf_set(v->shape->used, bytes, v->at, used - 1);
        shape_replaced(v->shape->parts, v->at * v->shape->count + used - 1, 1);
        return 0;
    }
    if (!exact || i < 1 || i > used) {
        char found[128];
        fail_at(L, line_of_caller(L), "%s[%s]: the list has %u %s; %s", shape_words(v->shape),
                describe(L, 2, found), used, plural_of(used, "entry", "entries"),
                exact && i < 1 ? "a list begins with entry 1" : "add() appends one");
    }
    lua_remove(L, 2);
    value_replace(L, 2, entry_words(L, v->shape, "the new entry"), v->shape->parts, bytes,
                  v->at * v->shape->count + (uint32_t)i - 1, v->current->nodes);
    return 0;
}

int list_length(lua_State *L)
{
    const view *v = lua_touserdata(L, 1);
    lua_pushinteger(L, list_used(v, view_bytes(L, v)));
    return 1;
}
