/* A table of fields, { term = 2 }, becomes bytes for each component with such a message or
 * operation: the new values of change(), or the `body` of a pattern. */
#include "observe/names.h"
#include "sandbox/sandbox.h"
#include "script/algorithm.h"
#include "script/external.h"
#include "script/writer.h"

#include <string.h>

/* The size of the shortest message that contains the beginning of this field. A list with a length
 * needs room for this length and for its new entries in `value`, because a module can send only the
 * used part of it. Any other array needs room for its new values that are not 0. `size`: of the
 * longest message. */
static uint32_t size_with_field(const shape *field, const unsigned char *value, uint32_t size)
{
    if (field->used && shape_is_leaf(field->parts)) {
        const shape *entry = field->parts;
        uint32_t length = shape_length(field, value, 0);
        uint32_t last = length > 0 ? entry->offset + (length - 1) * entry->stride : 0;
        return MAX(field->used->offset, last) + 1;
    }
    unsigned char *marks = g_malloc0(size);
    shape_mark(field, marks, 0);
    uint32_t offset = 0;
    while (offset < size && marks[offset] == 0) {
        offset++;
    }
    for (uint32_t at = offset; at < size && !shape_is_leaf(field); at++) {
        offset = marks[at] != 0 && value[at] != 0 ? at : offset;
    }
    g_free(marks);
    return MIN(offset + 1, size);
}

/* A list that has the same field for its length as `list`, and is in `mask`; NULL: none. */
static const shape *changed_with_length_of(const shape *message, const shape *list,
                                           const unsigned char *mask)
{
    for (uint32_t i = 0; list->used && i < message->count; i++) {
        const shape *other = &message->parts[i];
        if (other != list && other->used && other->used->offset == list->used->offset &&
            leaf_get(other->parts, mask, 0) != 0) {
            return other;
        }
    }
    return NULL;
}

/* A table for one message or operation of a component. */
typedef struct trial {
    int table; /* a reference in Lua's registry */
    uint32_t component, size;
    const shape *shape;
    body_values result;
} trial;

/* If the body lacks one of the fields, `value` of the result is NULL, or with `must_fit` this is an
 * error. */
static body_values values_of(lua_State *L, const trial *t, bool must_fit)
{
    const scenario *of = script_of(L)->out;
    const uint32_t size = t->size;
    const shape *s = t->shape;
    unsigned char *value = script_allocate(L, size), *mask = script_allocate(L, size);
    lua_rawgeti(L, LUA_REGISTRYINDEX, t->table);
    int table = lua_gettop(L);
    size_t count = sandbox_keys(L, table);
    uint32_t size_min = 0;
    for (size_t i = 1; i <= count; i++) {
        lua_rawgeti(L, table + 1, (lua_Integer)i);
        const shape *part = shape_member(s, lua_type(L, -1) == LUA_TSTRING ? string_at(L, -1) : "");
        if (part == NULL && must_fit) {
            record_fail(L, s, lua_gettop(L), NULL);
        }
        if (part == NULL) {
            value = NULL;
            break;
        }
        const shape *other = changed_with_length_of(s, part, mask);
        const uint32_t length = other ? shape_length(other, value, 0) : 0;
        lua_rawget(L, table);
        value_store(L, lua_gettop(L), part->name, part, value, 0, of->world.nodes);
        if (other) {
            list_check_length(L, part, value, 0, other, length);
        }
        shape_mark(part, mask, 0);
        sandbox_charge(L, size / 16);
        const uint32_t needed = size_with_field(part, value, size);
        size_min = MAX(size_min, needed);
        lua_pop(L, 1);
    }
    lua_settop(L, table - 1);
    return (body_values){value, mask, size, t->component, size_min, NULL};
}

static int try_values(lua_State *L)
{
    trial *t = lua_touserdata(L, 1);
    t->result = values_of(L, t, false);
    return 0;
}

/* Returns false if the body has the fields, but one of them cannot have its value. */
static bool has_right_values(lua_State *L, trial *t)
{
    const int top = lua_gettop(L);
    lua_pushcfunction(L, try_values);
    lua_pushlightuserdata(L, t);
    const int status = lua_pcall(L, 1, 0, 0);
    if (status == LUA_ERRMEM) {
        lua_error(L);
    }
    lua_settop(L, top);
    sandbox_charge(L, 1); /* fails if the error was a limit of the sandbox */
    return status == LUA_OK;
}

/* Sets the shape and the size. Returns false if the component has nothing with the name in the
 * pattern. */
static bool find_body(lua_State *L, const pattern_plan *plan, trial *t)
{
    const dasim_algorithm *a = script_of(L)->out->world.stack[t->component].algorithm;
    const bool is_message = plan->named == NAMED_MESSAGE, is_request = plan->named == NAMED_REQUEST;
    for (uint32_t i = 0; is_message ? a->messages && a->messages[i].name : i < OPERATIONS_MAX;
         i++) {
        const dasim_message *m = is_message ? &a->messages[i] : operation_of(a, is_request, i);
        if (m && strcmp(m->name, plan->type) == 0) {
            t->size = m->size;
            t->shape = is_message ? message_shape(L, t->component, i)
                                  : argument_shape(L, t->component, is_request, i);
            return true;
        }
    }
    return false;
}

/* Does the table on top of the stack have this key? */
static bool names(lua_State *L, const char *key)
{
    lua_pushstring(L, key);
    const bool is_named = lua_rawget(L, -2) != LUA_TNIL;
    lua_pop(L, 1);
    return is_named;
}

/* A module in C has a field for the length of a list. A pattern can name it instead of the list:
 * the result has it as a member. */
static const shape *with_lengths(lua_State *L, const shape *body, int table)
{
    shape *more = script_allocate(L, sizeof *more);
    *more = *body;
    more->parts = script_allocate(L, (2 * body->count + 1) * sizeof *more->parts);
    lua_rawgeti(L, LUA_REGISTRYINDEX, table);
    for (uint32_t i = 0; i < body->count; i++) {
        const shape *list = &body->parts[i];
        more->parts[i] = *list;
        bool is_wanted =
            list->used && list->used->name && !list->as_long_as && names(L, list->used->name);
        for (const shape *same = list; is_wanted && same < body->parts + body->count; same++) {
            is_wanted =
                !same->used || same->used->offset != list->used->offset || !names(L, same->name);
        }
        if (is_wanted) {
            more->parts[more->count++] = *list->used;
        }
    }
    lua_pop(L, 1);
    return more;
}

/* Finds the components whose body the table fits, and returns their number. If there is none, the
 * error is about the highest body with these fields, or else about the highest of all. */
static uint32_t find_fitting(lua_State *L, const pattern_plan *plan, int table,
                             trial fitting[STACK_MAX])
{
    script *s = script_of(L);
    trial nearest = {0};
    bool has_fields = false;
    uint32_t count = 0;
    s->line = plan->line;
    for (uint32_t component = 0; component < s->out->world.stack_size; component++) {
        trial t = {.table = table, .component = component};
        if (find_body(L, plan, &t)) {
            t.shape = table == plan->body ? with_lengths(L, t.shape, table) : t.shape;
            const bool is_refused = !has_right_values(L, &t);
            nearest = is_refused || !has_fields ? t : nearest;
            has_fields |= is_refused;
            fitting[count] = t;
            count += t.result.value != NULL;
        }
    }
    if (count == 0) {
        nearest.result = values_of(L, &nearest, true);
        fitting[count++] = nearest;
    }
    s->line = 0;
    return count;
}

static const body_values *chain(lua_State *L, const trial *fitting, uint32_t count)
{
    body_values *all = script_allocate(L, count * sizeof *all);
    for (uint32_t i = 0; i < count; i++) {
        all[i] = fitting[i].result;
        all[i].next = i > 0 ? &all[i - 1] : NULL;
    }
    return &all[count - 1];
}

body_values change_resolve(lua_State *L, const pattern_plan *plan, int changes)
{
    trial fitting[STACK_MAX];
    return *chain(L, fitting, find_fitting(L, plan, changes, fitting));
}

/* ------------------------------------------------------------------------ `body` of a pattern */

/* A record with only the members that the table on top of the stack names, also in its records.
 * Pops the table. */
static shape named_members(lua_State *L, const shape *s)
{
    shape given = *s;
    if (s->kind == SHAPE_RECORD && lua_istable(L, -1)) {
        luaL_checkstack(L, 8, "nested tables");
        sandbox_open_constant(L, lua_gettop(L));
        given.parts = script_allocate(L, s->count * sizeof *given.parts);
        given.count = 0;
        for (uint32_t i = 0; i < s->count; i++) {
            lua_pushstring(L, s->parts[i].name);
            if (lua_rawget(L, -2) == LUA_TNIL) {
                lua_pop(L, 1);
            } else {
                given.parts[given.count++] = named_members(L, &s->parts[i]);
            }
        }
    }
    lua_pop(L, 1);
    return given;
}

/* As shape_mark(), but without the entries that a list does not use: a module in C can leave
 * anything there, or not send them. */
static void mark_used(const shape *s, const unsigned char *value, unsigned char *mask, uint32_t at)
{
    if (shape_is_leaf(s)) {
        shape_mark(s, mask, at);
        return;
    }
    const bool is_record = s->kind == SHAPE_RECORD;
    shape_set_length(s, mask, at, -1);
    for (uint32_t i = 0; i < shape_length(s, value, at); i++) {
        mark_used(&s->parts[is_record ? i : 0], value, mask, is_record ? at : at * s->count + i);
    }
}

/* A change writes whole fields, but a pattern compares only the values that its table names. */
static void keep_named(lua_State *L, trial *t)
{
    body_values *v = &t->result;
    shape *given = script_allocate(L, sizeof *given);
    unsigned char *mask = script_allocate(L, v->size);
    lua_rawgeti(L, LUA_REGISTRYINDEX, t->table);
    *given = named_members(L, t->shape);
    mark_used(given, v->value, mask, 0);
    t->shape = given;
    v->mask = mask;
    v->size_min = v->size;
    while (v->size_min > 0 && mask[v->size_min - 1] == 0) {
        v->size_min--;
    }
}

static bool has_time(const shape *s)
{
    bool has = shape_is_leaf(s) && field_is_from_clock(&(dasim_field){.type = s->type});
    for (uint32_t i = 0; i < shape_part_count(s) && !has; i++) {
        has = has_time(&s->parts[i]);
    }
    return has;
}

void body_resolve(lua_State *L, const pattern_plan *plan, event_pattern *out)
{
    script *s = script_of(L);
    trial fitting[STACK_MAX];
    if (plan->named == NAMED_MESSAGE && external_is_used(s->out) &&
        strcmp(plan->type, PROGRAMS_LINE_MESSAGE) == 0) {
        fail_at(L, plan->line,
                "`body` is not for the message LINE of nodes that are programs; select it by its "
                "type, for example { sent = \"LINE\", type = \"vote\" }");
    }
    const uint32_t count = find_fitting(L, plan, plan->body, fitting);
    for (uint32_t i = 0; i < count; i++) {
        keep_named(L, &fitting[i]);
        out->body_has_time |= has_time(fitting[i].shape);
    }
    out->body = chain(L, fitting, count);
    GString *text = g_string_new(NULL);
    write_value(text, fitting[0].shape, fitting[0].result.value, 0);
    char *kept = g_string_free(text, FALSE);
    g_ptr_array_add(s->pool, kept);
    out->body_text = kept;
    sandbox_charge(L, strlen(kept));
}
