/* Reading declarations: the default value of a member is its type. */
#include "script/shape.h"

#include "kernel/world.h"
#include "sandbox/sandbox.h"
#include "script/script.h"

#include <lauxlib.h>
#include <string.h>

enum { ENTRIES_MAX = 1 << 20, CHOICES_MAX = 255 };
enum { DEPTH_MAX = 16 }; /* all functions on shapes are recursive */

typedef struct shape_handle {
    handle head;
    shape shape;
} shape_handle;

static const char nobody_key; /* its address is the key of `nobody` in the registry */

void push_nobody(lua_State *L)
{
    lua_rawgetp(L, LUA_REGISTRYINDEX, &nobody_key);
}

bool is_nobody(lua_State *L, int index)
{
    return lua_type(L, index) == LUA_TUSERDATA && handle_at(L, index, HANDLE_NOBODY) != NULL;
}

/* ------------------------------------------------------------------------------ declarations */

static const dasim_type types[] = {
    [SHAPE_NUMBER] = DASIM_I64, [SHAPE_SWITCH] = DASIM_BOOL, [SHAPE_TIME] = DASIM_TIME,
    [SHAPE_NODE] = DASIM_NODE,  [SHAPE_CHOICE] = DASIM_U8,
};

static void take_record(lua_State *L, int index, const location *p, const char *name, bool has_text,
                        uint32_t depth, shape *out);

/* `depth`: the number of values around `s`. One declaration can be used many times, so even a short
 * scenario can describe a very large tree. */
static void check_depth(lua_State *L, const shape *s, uint32_t depth, int line)
{
    sandbox_charge(L, 2);
    if (depth > DEPTH_MAX) {
        fail_at(L, line,
                "a field is nested more than %d levels deep; does its table contain itself?",
                DEPTH_MAX);
    }
    for (uint32_t i = 0; i < shape_part_count(s); i++) {
        check_depth(L, &s->parts[i], depth + 1, line);
    }
}

static void take_shape(lua_State *L, int index, const location *p, const char *name, uint32_t depth,
                       shape *out)
{
    const shape_handle *h = handle_at(L, index, HANDLE_SHAPE);
    *out = (shape){.name = name};
    sandbox_charge(L, 10);
    check_depth(L, h ? &h->shape : out, depth, location_line(L, p));
    if (h) {
        *out = h->shape;
        out->name = name;
    } else if (lua_type(L, index) == LUA_TTABLE) {
        take_record(L, index, p, name, false, depth, out);
        if (out->count == 0) {
            fail_value(L, index, p, "",
                       "a table of fields; for a list write list(100, 0), for a value "
                       "of each node per_node(0)");
        }
    } else if (is_nobody(L, index)) {
        out->kind = SHAPE_NODE;
        out->initial = DASIM_NO_NODE;
    } else if (lua_type(L, index) == LUA_TBOOLEAN) {
        out->kind = SHAPE_SWITCH;
        out->initial = lua_toboolean(L, index);
    } else if (lua_type(L, index) == LUA_TNUMBER) {
        int exact;
        out->kind = SHAPE_NUMBER;
        out->initial = lua_tointegerx(L, index, &exact);
        if (!exact) {
            fail_value(L, index, p, "", "a whole number");
        }
    } else if (lua_type(L, index) == LUA_TSTRING && !g_ascii_isdigit(string_at(L, index)[0])) {
        fail_value(L, index, p, "",
                   "a number, a switch, a duration or a node; texts are possible only "
                   "as one_of(\"idle\", \"busy\")");
    } else if (handle_at(L, index, HANDLE_QUANTITY) || lua_type(L, index) == LUA_TSTRING) {
        out->kind = SHAPE_TIME;
        out->initial = take_quantity(L, index, p, DIMENSION_DURATION, INT64_MIN, INT64_MAX);
    } else {
        fail_value(L, index, p, "",
                   "a default value: a whole number, true or false, a duration such as 0 * ms, "
                   "nobody, one_of(), per_node(), list() or a table of them");
    }
    out->type = shape_is_leaf(out) ? types[out->kind] : DASIM_I64;
}

static void take_record(lua_State *L, int index, const location *p, const char *name, bool has_text,
                        uint32_t depth, shape *out)
{
    *out = (shape){.name = name, .kind = SHAPE_RECORD};
    if (lua_isnoneornil(L, index)) {
        return;
    }
    if (lua_type(L, index) != LUA_TTABLE) {
        fail_value(L, index, p, "", "a table { ... }");
    }
    index = lua_absindex(L, index);
    luaL_checkstack(L, 8, "nested fields");
    table_refuse_hidden_values(L, index, location_line(L, p), name ? name : "a record");
    size_t count = sandbox_keys(L, index);
    int keys = lua_gettop(L);
    reader r = reader_of_any_keys(L, index, p, name ? name : "a record");
    r.line = location_line(L, p);
    out->parts = script_allocate(L, (count + 1) * sizeof *out->parts);
    for (size_t i = 1; i <= count; i++) {
        lua_rawgeti(L, keys, (lua_Integer)i);
        if (lua_isinteger(L, -1)) {
            lua_Integer position = lua_tointeger(L, -1);
            if (lua_rawget(L, index) != LUA_TSTRING || position != 1 || !has_text) {
                char found[128];
                fail_at(L, location_line(L, p),
                        "%s contains %s without a name; a field needs a name and a default, as in "
                        "{ count = 0 }",
                        name ? name : "the record", describe(L, -1, found));
            }
            lua_pop(L, 1);
            continue;
        }
        const char *key = is_text(L, -1) ? string_at(L, -1) : "";
        if (!g_ascii_islower(key[0]) ||
            key[strspn(key, "abcdefghijklmnopqrstuvwxyz0123456789_")] != '\0' || strlen(key) > 40) {
            char found[128];
            fail_at(L, reader_line(&r, key),
                    "%s is not a name for a field; use a-z, 0-9 and _, at most 40 letters",
                    describe(L, -1, found));
        }
        lua_pushvalue(L, -1);
        lua_rawget(L, index);
        const location member = {.table = &r, .name = key, .line = r.line};
        take_shape(L, -1, &member, script_keep(L, key), depth + 1, &out->parts[out->count++]);
        lua_pop(L, 2);
    }
    lua_pop(L, 1);
}

void shape_take_record(lua_State *L, int index, const location *p, const char *name, bool has_text,
                       shape *out)
{
    take_record(L, index, p, name, has_text, 0, out);
}

void shape_copy(lua_State *L, const shape *from, shape *to)
{
    uint32_t parts = shape_part_count(from);
    *to = *from;
    to->metatable = 0;
    if (parts > 0) {
        to->parts = script_allocate(L, (parts + 1) * sizeof *to->parts);
        for (uint32_t i = 0; i < parts; i++) {
            shape_copy(L, &from->parts[i], &to->parts[i]);
        }
    }
    if (from->used) {
        to->used = script_allocate(L, sizeof *to->used);
        *to->used = *from->used;
    }
}

/* The entries of list(64, "DATA") are messages, with their sender. */
static void take_message(lua_State *L, shape *list, const shape *messages, uint32_t count)
{
    const char *names[256] = {NULL};
    char hint[96];
    uint32_t i = 0;
    for (; i < count && strcmp(messages[i].name, list->message) != 0; i++) {
        names[i < 255 ? i : 254] = messages[i].name;
    }
    if (i == count) {
        fail_at(L, list->line, "list(%u, \"%s\"): the algorithm has no such message%s", list->count,
                list->message, did_you_mean(list->message, names, hint));
    }
    const shape *message = &messages[i];
    shape *entry = script_allocate(L, sizeof *entry);
    *entry = (shape){.kind = SHAPE_RECORD, .count = message->count + 1};
    entry->parts = script_allocate(L, (message->count + 2) * sizeof *entry->parts);
    for (uint32_t m = 0; m < message->count; m++) {
        shape_copy(L, &message->parts[m], &entry->parts[m]);
    }
    entry->parts[message->count] = (shape){.name = "from",
                                           .kind = SHAPE_NODE,
                                           .type = DASIM_NODE,
                                           .initial = DASIM_NO_NODE,
                                           .is_sender = true};
    list->parts = entry;
    list->message = NULL;
}

static void complete(lua_State *L, shape *s, uint32_t nodes, const shape *messages, uint32_t count,
                     uint32_t depth)
{
    if (s->message && depth > DEPTH_MAX) {
        fail_at(
            L, s->line,
            "list(%u, \"%s\") is nested more than %d levels deep; does the message contain itself?",
            s->count, s->message, DEPTH_MAX);
    }
    if (s->message) {
        take_message(L, s, messages, count);
    }
    s->count = s->kind == SHAPE_ROW ? nodes : s->count;
    uint32_t parts = shape_part_count(s);
    for (uint32_t i = 0; i < parts; i++) {
        complete(L, &s->parts[i], nodes, messages, count, depth + 1);
    }
    if (s->kind == SHAPE_LIST && s->used == NULL) {
        s->used = script_allocate(L, sizeof *s->used);
        *s->used = (shape){.kind = SHAPE_NUMBER, .type = DASIM_U32};
    }
}

void shape_complete(lua_State *L, shape *s, uint32_t nodes, const shape *messages, uint32_t count)
{
    complete(L, s, nodes, messages, count, 0);
}

/* --------------------------------------------------------------------------------- functions */

static shape *new_shape(lua_State *L, shape_kind kind)
{
    shape_handle *h = handle_new(L, HANDLE_SHAPE, sizeof *h);
    h->shape.kind = kind;
    return &h->shape;
}

/* per_node(false) */
static int make_per_node(lua_State *L)
{
    location p = argument_of(L, "per_node", 1);
    shape *entry = script_allocate(L, sizeof *entry);
    take_shape(L, 1, &p, NULL, 1, entry);
    new_shape(L, SHAPE_ROW)->parts = entry;
    return 1;
}

static bool has_list(const shape *s)
{
    uint32_t parts = shape_part_count(s);
    bool found = s->kind == SHAPE_LIST;
    for (uint32_t i = 0; i < parts && !found; i++) {
        found = has_list(&s->parts[i]);
    }
    return found;
}

/* list(64, { term = 0, value = 0 }), list(64, "DATA") */
static int make_list(lua_State *L)
{
    location room = argument_of(L, "list", 1), what = argument_of(L, "list", 2);
    shape list = {.kind = SHAPE_LIST, .count = (uint32_t)take_integer(L, 1, &room, 1, ENTRIES_MAX)};
    const char *text = lua_type(L, 2) == LUA_TSTRING ? string_at(L, 2) : "";
    if (g_ascii_isupper(text[0])) {
        list.message = script_keep(L, text);
        list.line = what.line;
    } else {
        list.parts = script_allocate(L, sizeof *list.parts);
        take_shape(L, 2, &what, NULL, 1, list.parts);
        if (has_list(list.parts)) {
            fail_at(L, what.line, "a list cannot contain lists");
        }
    }
    *new_shape(L, SHAPE_LIST) = list;
    return 1;
}

/* one_of("idle", "ready") */
static int make_one_of(lua_State *L)
{
    enum { NAME_LETTERS_MAX = 63 }; /* as in a module; a trace repeats the name for each value */
    int count = lua_gettop(L);
    if (count < 2 || count > CHOICES_MAX) {
        fail_at(L, line_of_caller(L), "one_of() needs 2 to %d names, for example %s", CHOICES_MAX,
                "one_of(\"follower\", \"candidate\", \"leader\")");
    }
    const char **values = script_allocate(L, ((size_t)count + 1) * sizeof *values);
    for (int i = 1; i <= count; i++) {
        location p = argument_of(L, "one_of", i);
        const char *name = take_text(L, i, &p);
        if (name[0] == '\0' || name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789_")]) {
            fail_value(L, i, &p, "", "a name of a-z, 0-9 and _");
        }
        if (strlen(name) > NAME_LETTERS_MAX) {
            fail_at(L, p.line, "name %d of one_of() has %zu characters, but the maximum is %d", i,
                    strlen(name), NAME_LETTERS_MAX);
        }
        for (int before = 0; before < i - 1; before++) {
            if (strcmp(values[before], name) == 0) {
                fail_at(L, p.line, "one_of() has \"%s\" twice", name);
            }
        }
        values[i - 1] = script_keep(L, name);
    }
    new_shape(L, SHAPE_CHOICE)->values = values;
    return 1;
}

void shapes_open(lua_State *L)
{
    static const language_function functions[] = {
        {"per_node", make_per_node, true, 1, 1, "per_node(false)"},
        {"list", make_list, true, 2, 2, "list(64, 0)"},
        {"one_of", make_one_of, true},
        {NULL},
    };
    functions_open(L, functions);
    handle_new(L, HANDLE_NOBODY, sizeof(handle));
    lua_pushvalue(L, -1);
    lua_rawsetp(L, LUA_REGISTRYINDEX, &nobody_key);
    lua_setfield(L, -2, "nobody");
}

bool shape_has_choice(lua_State *L, const shape *s, const char *name)
{
    bool has = s->kind == SHAPE_CHOICE && g_strv_contains(s->values, name);
    sandbox_charge(L, 10);
    for (uint32_t i = 0; i < shape_part_count(s) && !has; i++) {
        has = shape_has_choice(L, &s->parts[i], name);
    }
    return has;
}
