/* Writes a value of Lua to the bytes of a state, a message or an argument. Everything is checked:
 * names, types, ranges. */
#include "script/view_internal.h"

#include "base/plural.h"
#include "base/service.h"
#include "sandbox/sandbox.h"
#include "script/algorithm.h"

#include <inttypes.h>
#include <lauxlib.h>
#include <stdio.h>
#include <string.h>

void value_refuse(lua_State *L, int index, const char *name, const char *hint, const char *format,
                  ...)
{
    char expected[400], found[128];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(expected, sizeof expected, format, arguments);
    va_end(arguments);
    fail_at(L, line_of_caller(L), "%s is %s, but must be %s%s", name, describe(L, index, found),
            expected, hint);
}

static uint32_t choice_of(lua_State *L, int index, const char *name, const shape *s)
{
    const char *text = lua_type(L, index) == LUA_TSTRING ? string_at(L, index) : "";
    char list[300] = "", hint[96];
    size_t used = 0;
    for (uint32_t i = 0; s->values[i]; i++) {
        if (strcmp(s->values[i], text) == 0) {
            return i;
        }
        if (used < sizeof list - 48) {
            used += (size_t)snprintf(list + used, sizeof list - used, "%s\"%s\"", i ? ", " : "",
                                     s->values[i]);
        }
    }
    value_refuse(L, index, name, did_you_mean(text, s->values, hint), "one of %s", list);
}

int64_t leaf_take(lua_State *L, int index, const char *name, const shape *s, uint32_t nodes)
{
    int exact = 0;
    int64_t value = lua_type(L, index) == LUA_TNUMBER ? lua_tointegerx(L, index, &exact) : 0;
    switch (s->kind) {
    case SHAPE_SWITCH:
        if (lua_type(L, index) != LUA_TBOOLEAN) {
            value_refuse(L, index, name, "", "true or false");
        }
        return lua_toboolean(L, index);
    case SHAPE_TIME: {
        /* Like a key of scenario { ... }, a field has no table before its name in an error. */
        const reader owner = {L, 0, line_of_caller(L), SOURCE_NOWHERE, "scenario"};
        const location p = {.table = &owner, .name = name, .line = owner.line};
        time_use(L, index, TIME_FOR_FIELD);
        return take_quantity(L, index, &p, DIMENSION_DURATION, INT64_MIN, INT64_MAX);
    }
    case SHAPE_CHOICE:
        return choice_of(L, index, name, s);
    case SHAPE_NODE:
        if (is_nobody(L, index)) {
            return DASIM_NO_NODE;
        }
        if (!exact || value < 0 || value >= nodes) {
            value_refuse(L, index, name, "",
                         strchr(name, '(') ? "a node from 0 to %u"
                                           : "a node from 0 to %u, or nobody",
                         nodes - 1);
        }
        return value;
    default:
        if (!exact) {
            value_refuse(L, index, name, "", "a whole number");
        }
        /* Lua has a DASIM_U64 from 2^63 on as a negative integer with the same bits. */
        bool has_64_bits = field_type_size(s->type) == sizeof value;
        int64_t min = has_64_bits ? INT64_MIN : s->type == DASIM_I32 ? INT32_MIN : 0;
        int64_t max = s->type == DASIM_U8    ? UINT8_MAX
                      : s->type == DASIM_U16 ? UINT16_MAX
                      : s->type == DASIM_U32 ? UINT32_MAX
                      : s->type == DASIM_I32 ? INT32_MAX
                                             : INT64_MAX;
        if (value < min || value > max) {
            value_refuse(L, index, name, "", "a number from %" PRId64 " to %" PRId64, min, max);
        }
        return value;
    }
}

/* Reports a key of the table at `index` that is not a member. */
static void record_refuse_unknown(lua_State *L, int index, const shape *s)
{
    size_t count = sandbox_keys(L, index);
    for (size_t i = 1; i <= count; i++) {
        lua_rawgeti(L, -1, (lua_Integer)i);
        if (lua_type(L, -1) != LUA_TSTRING || shape_member(s, string_at(L, -1)) == NULL) {
            record_fail(L, s, lua_gettop(L), NULL);
        }
        lua_pop(L, 1);
    }
    lua_pop(L, 1);
}

void list_check_length(lua_State *L, const shape *list, const unsigned char *bytes, uint32_t at,
                       const shape *other, uint32_t length)
{
    uint32_t own = shape_length(list, bytes, at);
    if (own != length) {
        fail_at(L, line_of_caller(L),
                "%s has %u %s and %s has %u, but these lists must have the same length",
                other->name, length, plural_of(length, "entry", "entries"), list->name, own);
    }
}

/* In a union, a default must not replace the value of another member, so defaults come first. */
static void begin_record(const shape *s, unsigned char *bytes, uint32_t at)
{
    if (s->has_union) {
        shape_fill(s, bytes, at);
    }
}

static void fill_member(const shape *s, const shape *member, unsigned char *bytes, uint32_t at)
{
    if (!s->has_union || member->as_long_as) {
        shape_fill(member, bytes, at);
    }
}

/* A table for a row can have gaps, so it does not show how many values are in use. */
static void require_row_length(lua_State *L, int index, const shape *row)
{
    lua_pushstring(L, row->row_length);
    if (lua_rawget(L, index) == LUA_TNIL) {
        fail_at(L, line_of_caller(L),
                "%s needs the field %s, too: how many of its values are in use", row->name,
                row->row_length);
    }
    if (lua_tointeger(L, -1) > row->count) {
        fail_at(L, line_of_caller(L), "%s is %lld, but %s has room for %u", row->row_length,
                (long long)lua_tointeger(L, -1), row->name, row->count);
    }
    lua_pop(L, 1);
}

static void store_record(lua_State *L, int index, const char *name, const shape *s,
                         unsigned char *bytes, uint32_t at, uint32_t nodes)
{
    uint32_t found = 0, given = 0;
    begin_record(s, bytes, at);
    for (uint32_t i = 0; i < s->count; i++) {
        const shape *part = &s->parts[i], *other = part->as_long_as;
        uint32_t length = other ? shape_length(other, bytes, at) : 0;
        lua_pushstring(L, part->name);
        if (lua_rawget(L, index) == LUA_TNIL) {
            fill_member(s, part, bytes, at);
        } else {
            value_store(L, lua_gettop(L), part->name, part, bytes, at, nodes);
            if (part->row_length) {
                require_row_length(L, index, part);
            }
            found++;
        }
        if (other) {
            list_check_length(L, part, bytes, at, other, length);
        }
        lua_pop(L, 1);
    }
    for (lua_pushnil(L); lua_next(L, index); lua_pop(L, 1)) {
        given++;
    }
    if (given > found) {
        record_refuse_unknown(L, index, s);
    }
    if (found < s->count) {
        table_refuse_hidden_values(L, index, line_of_caller(L), name);
    }
}

static void store_row(lua_State *L, int index, const char *name, const shape *s,
                      unsigned char *bytes, uint32_t at, uint32_t nodes)
{
    uint32_t found = 0, given = 0;
    for (uint32_t i = 0; i < s->count; i++) {
        if (lua_rawgeti(L, index, i) == LUA_TNIL) {
            shape_fill(s->parts, bytes, at * s->count + i);
        } else {
            value_store(L, lua_gettop(L), name, s->parts, bytes, at * s->count + i, nodes);
            found++;
        }
        lua_pop(L, 1);
    }
    for (lua_pushnil(L); lua_next(L, index); lua_pop(L, 1)) {
        given++;
    }
    if (given > found) {
        fail_at(L, line_of_caller(L), "%s has a key that is not %s from 0 to %u%s", name,
                s->count == nodes ? "a node" : "an index", s->count - 1,
                s->count < nodes ? "; its module declares no room for more values" : "");
    }
    if (found < s->count) {
        table_refuse_hidden_values(L, index, line_of_caller(L), name);
    }
}

void list_fail_full(lua_State *L, const char *name, const shape *s)
{
    fail_at(L, line_of_caller(L), "%s is full: it has room for %u %s", name, s->count,
            plural_of(s->count, "entry", "entries"));
}

/* A table such as { [0] = true, [2] = true } would be a list without entries. */
static void refuse_other_keys(lua_State *L, int index, const char *name, uint32_t length,
                              const char *expected)
{
    uint32_t keys = 0;
    bool has_own_length = luaL_getmetafield(L, index, "__len") != LUA_TNIL;
    lua_pop(L, has_own_length ? 1 : 0);
    if (length == 0 || has_own_length) {
        table_refuse_hidden_values(L, index, line_of_caller(L), name);
    }
    for (lua_pushnil(L); lua_next(L, index); lua_pop(L, 1)) {
        if (++keys > length) {
            fail_at(L, line_of_caller(L), "%s has other keys than 1, 2, ..., but must be %s", name,
                    expected);
        }
    }
}

void value_require_list(lua_State *L, int index, const char *name)
{
    const view *v = view_at(L, index);
    if (v && v->shape->kind == SHAPE_ROW) {
        fail_at(L, line_of_caller(L), "%s is a per_node(), but must be a list", name);
    }
    sandbox_open_constant(L, index);
    if (!lua_istable(L, index)) {
        return;
    }
    const lua_Integer length = luaL_len(L, index);
    for (lua_pushnil(L); lua_next(L, index); lua_pop(L, 1)) {
        sandbox_charge(L, 1);
        if (lua_isinteger(L, -2) ? lua_tointeger(L, -2) < 1 || lua_tointeger(L, -2) > length
                                 : length == 0 && lua_type(L, -2) == LUA_TSTRING &&
                                       strcmp(string_at(L, -2), "n") != 0) {
            fail_at(L, line_of_caller(L), "%s has other keys than 1, 2, ..., but must be a list",
                    name);
        }
    }
}

static void store_list(lua_State *L, int index, const char *name, const shape *s,
                       unsigned char *bytes, uint32_t at, uint32_t nodes)
{
    lua_Unsigned count = lua_rawlen(L, index);
    if (count > s->count) {
        list_fail_full(L, name, s);
    }
    refuse_other_keys(L, index, name, (uint32_t)count, "a list of entries");
    for (uint32_t i = 0; i < s->count; i++) {
        uint32_t entry = at * s->count + i;
        if (i < count) {
            lua_rawgeti(L, index, (lua_Integer)i + 1);
            value_store(L, lua_gettop(L), name, s->parts, bytes, entry, nodes);
            lua_pop(L, 1);
        } else {
            (s->used ? shape_clear : shape_fill)(s->parts, bytes, entry);
        }
    }
    shape_set_length(s, bytes, at, (int64_t)count);
}

/* Is it the member that gets the sender of the message `v`? */
static bool takes_sender(const shape *member, const view *v)
{
    return v->block == BLOCK_INPUT && member->kind == SHAPE_NODE &&
           strcmp(member->name, "from") == 0 && !shape_member(v->shape, "from");
}

/* Members are matched by their names. If none matches, the result has only defaults. These are
 * right for an operation of a lock with one resource: me:indicate("GRANTED", m). */
static void refuse_unrelated(lua_State *L, const char *name, const shape *s, const view *v)
{
    bool has_one_resource = script_of(L)->out->world.resources <= 1;
    const char *lacking = NULL;
    for (uint32_t i = 0; i < s->count; i++) {
        const char *member = s->parts[i].name;
        if (s->parts[i].is_sender) {
            continue;
        }
        if (shape_member(v->shape, member) || takes_sender(&s->parts[i], v)) {
            return;
        }
        bool is_of_lock = strcmp(member, "resource") == 0 || strcmp(member, "fencing") == 0;
        lacking = lacking || (is_of_lock && has_one_resource) ? lacking : member;
    }
    if (lacking) {
        fail_at(L, line_of_caller(L),
                "%s has no field in common with %s, so nothing would be copied; name the fields, "
                "as in { %s = ... }",
                shape_words(v->shape), name, lacking);
    }
}

static const char *kind_words(const shape *s)
{
    return s->kind == SHAPE_RECORD ? "a table of fields"
           : s->kind == SHAPE_ROW  ? "a table with a value for nodes"
                                   : "a list of entries";
}

/* Copies the value that `from` refers to. Its declaration can differ at any depth, so each part is
 * checked as if it came from a table. */
static void store_view(lua_State *L, const view *from, const unsigned char *from_bytes,
                       const char *name, const shape *s, unsigned char *bytes, uint32_t at)
{
    const shape *given = from->shape;
    if (shape_is_leaf(s) && s->kind == given->kind && s->type == given->type &&
        s->values == given->values) {
        shape_assign(L, s, bytes, at, given, from_bytes, from->at);
        return;
    }
    if (shape_is_leaf(s) || shape_is_leaf(given)) {
        value_push_copy(L, given, from_bytes, from->at);
        value_store(L, lua_gettop(L), name, s, bytes, at, from->current->nodes);
        lua_pop(L, 1);
        return;
    }
    if (s->kind != given->kind) {
        fail_at(L, line_of_caller(L), "%s is %s, but must be %s", name, kind_words(given),
                kind_words(s));
    }
    uint32_t length = shape_length(given, from_bytes, from->at);
    if (s->kind != SHAPE_RECORD && length > s->count) {
        list_fail_full(L, name, s);
    }
    view part = *from;
    begin_record(s, bytes, at);
    for (uint32_t i = 0; s->kind == SHAPE_RECORD && i < s->count; i++) {
        const shape *member = &s->parts[i], *other = member->as_long_as;
        uint32_t other_length = other ? shape_length(other, bytes, at) : 0;
        part.shape = shape_member(given, member->name);
        if (part.shape) {
            store_view(L, &part, from_bytes, member->name, member, bytes, at);
        } else {
            fill_member(s, member, bytes, at);
        }
        if (other) {
            list_check_length(L, member, bytes, at, other, other_length);
        }
    }
    for (uint32_t i = 0; s->kind != SHAPE_RECORD && i < s->count; i++) {
        part.shape = given->parts;
        part.at = from->at * given->count + i;
        if (i < length) {
            store_view(L, &part, from_bytes, name, s->parts, bytes, at * s->count + i);
        } else {
            (s->used ? shape_clear : shape_fill)(s->parts, bytes, at * s->count + i);
        }
    }
    shape_set_length(s, bytes, at, length);
}

void value_store(lua_State *L, int index, const char *name, const shape *s, unsigned char *bytes,
                 uint32_t at, uint32_t nodes)
{
    if (shape_is_leaf(s)) {
        leaf_set(s, bytes, at, leaf_take(L, index, name, s, nodes));
        if (s->kind == SHAPE_TIME) {
            time_note_write(L, index, (time_field){s, bytes, at});
        }
        return;
    }
    sandbox_charge(L, MAX(s->count, shape_cost(s)));
    const view *v = view_at(L, index);
    if (v && v->shape->kind == s->kind) {
        if (s->kind == SHAPE_RECORD) {
            refuse_unrelated(L, name, s, v);
        }
        store_view(L, v, view_bytes(L, v), name, s, bytes, at);
        for (uint32_t i = 0; s->kind == SHAPE_RECORD && i < s->count; i++) {
            if (takes_sender(&s->parts[i], v)) {
                leaf_set(&s->parts[i], bytes, at, v->current->sender);
            }
        }
        return;
    }
    if (lua_type(L, index) != LUA_TTABLE) {
        const bool declares = handle_at(L, index, HANDLE_SHAPE) != NULL;
        value_refuse(L, index, name, declares ? "; {} resets it" : "", "%s", kind_words(s));
    }
    luaL_checkstack(L, 8, "nested tables");
    lua_pushvalue(L, index);
    index = lua_gettop(L);
    sandbox_open_constant(L, index);
    (s->kind == SHAPE_RECORD ? store_record
     : s->kind == SHAPE_ROW  ? store_row
                             : store_list)(L, index, name, s, bytes, at, nodes);
    lua_pop(L, 1);
}

/* ---------------------------------------------------------------------------------- replacing */

/* Is `part` the shape `s`, or inside it? */
static bool is_within(const shape *part, const shape *s)
{
    uint32_t count = shape_part_count(s);
    bool found = part == s;
    for (uint32_t i = 0; i < count && !found; i++) {
        found = is_within(part, &s->parts[i]);
    }
    return found;
}

/* The number of tables that can be inside each other in such a value. */
static uint32_t depth_of(const shape *s)
{
    uint32_t count = shape_part_count(s), depth = 0;
    for (uint32_t i = 0; i < count; i++) {
        depth = MAX(depth, 1 + depth_of(&s->parts[i]));
    }
    return depth;
}

/* Replaces the table at `index` by one with the same entries. */
static void copy_table(lua_State *L, int index)
{
    lua_newtable(L);
    for (lua_pushnil(L); lua_next(L, index);) {
        sandbox_charge(L, 1);
        lua_pushvalue(L, -2);
        lua_insert(L, -2);
        lua_rawset(L, -4);
    }
    lua_replace(L, index);
}

/* Replaces the value on top of the stack by one that has copies instead of views of `whole` and its
 * parts. Returns false if it has no such view. Tables of the scenario do not change. */
static bool detach(lua_State *L, const shape *whole, uint32_t depth)
{
    int index = lua_gettop(L);
    const view *v = view_at(L, index);
    if (v && is_within(v->shape, whole)) {
        value_push_copy(L, v->shape, view_bytes(L, v), v->at);
        lua_replace(L, index);
        return true;
    }
    if (lua_type(L, index) != LUA_TTABLE || depth <= 1) {
        return false;
    }
    bool is_copy = false;
    luaL_checkstack(L, 8, "nested tables");
    lua_pushvalue(L, index);
    for (lua_pushnil(L); lua_next(L, index + 1); lua_settop(L, index + 2)) {
        sandbox_charge(L, 1);
        if (detach(L, whole, depth - 1)) {
            if (!is_copy) {
                copy_table(L, index);
                is_copy = true;
            }
            lua_pushvalue(L, -2);
            lua_insert(L, -2);
            lua_rawset(L, index);
        }
    }
    lua_settop(L, index);
    return is_copy;
}

void value_replace(lua_State *L, int index, const char *name, const shape *s, unsigned char *bytes,
                   uint32_t at, uint32_t nodes)
{
    if (shape_is_leaf(s)) {
        value_store(L, index, name, s, bytes, at, nodes);
    } else {
        lua_pushvalue(L, index);
        detach(L, s, depth_of(s));
        value_store(L, lua_gettop(L), name, s, bytes, at, nodes);
        lua_pop(L, 1);
    }
    shape_replaced(s, at, 1);
}

/* ------------------------------------------------------------------------------- several nodes */

const uint32_t *nodes_of_value(lua_State *L, int index, const char *name, const blocks *current,
                               uint32_t *count)
{
    const view *v = view_at(L, index);
    const target_handle *all = handle_at(L, index, HANDLE_TARGET);
    index = lua_absindex(L, index);
    sandbox_open_constant(L, index);
    uint32_t room = 1;
    if (lua_type(L, index) == LUA_TTABLE) {
        room = (uint32_t)MIN(lua_rawlen(L, index), (lua_Unsigned)UINT32_MAX / 8);
    } else if (v || all) {
        room = MAX(current->nodes, v ? v->shape->count : 0);
    }
    sandbox_charge(L, room);
    uint32_t *list = lua_newuserdatauv(L, (room + 1) * sizeof *list, 0);
    const shape node = {.kind = SHAPE_NODE, .type = DASIM_NODE};
    *count = 0;
    if (v && v->block == BLOCK_INPUT && v->shape->kind == SHAPE_RECORD) {
        fail_at(L, line_of_caller(L), "%s is a message, but must be a node, for example m.from",
                name);
    }
    if (v && !shape_is_leaf(v->shape) && v->shape->kind != SHAPE_RECORD &&
        shape_is_leaf(v->shape->parts)) {
        const unsigned char *bytes = view_bytes(L, v);
        bool is_list = v->shape->kind == SHAPE_LIST;
        uint32_t entries = is_list ? list_used(v, bytes) : v->shape->count;
        shape_kind wanted = is_list ? SHAPE_NODE : SHAPE_SWITCH;
        if (v->shape->parts->kind != wanted &&
            !(is_list && v->shape->parts->kind == SHAPE_NUMBER)) {
            value_refuse(L, index, name, "", "a node, a list of nodes, or a per_node(false)");
        }
        for (uint32_t i = 0; i < entries; i++) {
            int64_t value = leaf_get(v->shape->parts, bytes, v->at * v->shape->count + i);
            if (is_list || value) {
                list[(*count)++] = !is_list                   ? i
                                   : value == (uint32_t)value ? (uint32_t)value
                                                              : current->nodes;
            }
        }
    } else if (all && all->plan.target.kind == TARGET_ANY) {
        for (; *count < current->nodes; (*count)++) {
            list[*count] = *count;
        }
    } else if (lua_type(L, index) == LUA_TTABLE) {
        refuse_other_keys(L, index, name, room, "a list of nodes, for example { 0, 2 }");
        for (; *count < room; (*count)++) {
            lua_rawgeti(L, index, (lua_Integer)*count + 1);
            list[*count] = (uint32_t)leaf_take(L, -1, name, &node, current->nodes);
            lua_pop(L, 1);
        }
    } else {
        list[(*count)++] = (uint32_t)leaf_take(L, index, name, &node, current->nodes);
    }
    for (uint32_t i = 0; i < *count; i++) {
        if (list[i] >= current->nodes) {
            fail_at(L, line_of_caller(L), "%s contains %s, but must be a node from 0 to %u", name,
                    list[i] == DASIM_NO_NODE ? "nobody" : "an unknown node", current->nodes - 1);
        }
    }
    return list;
}
