/* Where the values of a shape are in memory, and how the rest of dasim sees them: as declared
 * fields. */
#include "script/shape.h"

#include "kernel/world.h"
#include "sandbox/sandbox.h"
#include "script/script.h"

#include <string.h>

enum { BLOCK_MAX = 1 << 28, FIELDS_MAX = 4096, STEPS_PER_UNIT = 32 };

/* Calls `visit` for each leaf with the number of its values. */
typedef void (*leaf_visitor)(void *context, shape *leaf, uint64_t values, const char *path,
                             const char *used);

/* `by_node`: the values are those of one per_node(). `used`: the field with the length of the list
 * around them; NULL: there is no list; "": no length is the number of these values. */
static void visit(shape *s, uint64_t values, bool by_node, const char *path, const char *used,
                  leaf_visitor visitor, void *context)
{
    char name[160], count_name[168];
    g_snprintf(name, sizeof name, "%s%s%s", path, *path && s->name ? "_" : "",
               s->name ? s->name : "");
    if (shape_is_leaf(s)) {
        s->by_node = by_node;
        visitor(context, s, values, name, used);
        return;
    }
    if (s->kind == SHAPE_LIST) {
        g_snprintf(count_name, sizeof count_name, "%s_count", name);
        s->used->by_node = by_node;
        visitor(context, s->used, values, count_name, used);
        used = used || values > 1 ? "" : count_name;
    }
    by_node = s->kind == SHAPE_ROW ? values == 1 && !used : s->kind == SHAPE_RECORD && by_node;
    if (s->kind == SHAPE_ROW && used) {
        used = "";
    }
    for (uint32_t i = 0; i < shape_part_count(s); i++) {
        uint64_t times = s->kind == SHAPE_RECORD ? 1 : s->count;
        visit(&s->parts[i], MIN(values * times, (uint64_t)BLOCK_MAX), by_node, name, used, visitor,
              context);
    }
}

/* The name of the whole is not part of the names of its members. */
static void visit_members(const shape *s, leaf_visitor visitor, void *context)
{
    for (uint32_t i = 0; i < (s->kind == SHAPE_RECORD ? s->count : 0); i++) {
        visit(&s->parts[i], 1, false, "", NULL, visitor, context);
    }
    if (s->kind != SHAPE_RECORD) {
        visit((shape *)(uintptr_t)s, 1, false, "", NULL, visitor, context);
    }
}

typedef struct layout {
    uint32_t width; /* of the values that get their place now */
    uint64_t end;
} layout;

static void place(void *context, shape *leaf, uint64_t values, const char *path, const char *used)
{
    (void)path, (void)used;
    layout *l = context;
    if (field_type_size(leaf->type) == l->width) {
        leaf->offset = (uint32_t)l->end;
        leaf->stride = l->width;
        l->end = MIN(l->end + values * l->width, (uint64_t)BLOCK_MAX);
    }
}

/* The widest values come first, so there is no padding. */
uint32_t shape_lay_out(lua_State *L, shape *s)
{
    layout l = {.width = 8};
    for (; l.width > 0; l.width /= 2) {
        visit_members(s, place, &l);
    }
    if (l.end >= BLOCK_MAX) {
        fail_at(L, line_of_caller(L), "%s needs more than %d MiB for each node",
                s->name ? s->name : "the algorithm", BLOCK_MAX >> 20);
    }
    return (uint32_t)l.end;
}

typedef struct declaration {
    lua_State *L;
    dasim_field *fields;
    uint32_t count;
} declaration;

static void count_leaf(void *context, shape *leaf, uint64_t values, const char *path,
                       const char *used)
{
    (void)leaf, (void)values, (void)path, (void)used;
    ((declaration *)context)->count++;
}

/* A trace describes each field with all names of its values. */
static void count_value_names(lua_State *L, const shape *leaf)
{
    enum { VALUE_NAMES_MAX = 100000 };
    for (const char *const *name = leaf->values; name && *name; name++) {
        if (++script_of(L)->value_names > VALUE_NAMES_MAX) {
            fail_at(L, line_of_caller(L),
                    "the fields with one_of() have more than %d names together, which is the "
                    "maximum; use list() instead of many equal fields",
                    VALUE_NAMES_MAX);
        }
    }
}

static void declare(void *context, shape *leaf, uint64_t values, const char *path, const char *used)
{
    declaration *d = context;
    for (uint32_t i = 0; i < d->count; i++) {
        if (strcmp(d->fields[i].name, path) == 0) {
            fail_at(d->L, line_of_caller(d->L),
                    "two fields would be called %s in the trace; choose another name", path);
        }
    }
    count_value_names(d->L, leaf);
    d->fields[d->count++] =
        (dasim_field){.name = script_keep(d->L, path),
                      .type = leaf->type,
                      .offset = leaf->offset,
                      .role = leaf->type == DASIM_BOOL && !leaf->by_node ? target_role(path) : NULL,
                      .count = leaf->by_node ? DASIM_PER_NODE
                               : values > 1  ? (uint32_t)values
                                             : 0,
                      .values = leaf->values,
                      .used = used && *used ? script_keep(d->L, used) : NULL};
}

const dasim_field *shape_fields(lua_State *L, const shape *s)
{
    declaration d = {.L = L};
    visit_members(s, count_leaf, &d);
    if (d.count > FIELDS_MAX) {
        fail_at(L, line_of_caller(L),
                "%s has %u fields, but the maximum is %d; use list() or per_node()", s->name,
                d.count, FIELDS_MAX);
    }
    sandbox_charge(L, d.count * d.count / 4); /* declare() compares all names */
    d.fields = script_allocate(L, (d.count + 1) * sizeof *d.fields);
    d.count = 0;
    visit_members(s, declare, &d);
    return d.fields;
}

/* Returns the number of values of the field that fit into the message. */
static uint32_t leaf_of_field(const dasim_message *m, const dasim_field *f, uint32_t nodes,
                              uint32_t resources, shape *leaf)
{
    static const shape_kind kinds[DASIM_TYPES] = {[DASIM_BOOL] = SHAPE_SWITCH,
                                                  [DASIM_NODE] = SHAPE_NODE,
                                                  [DASIM_TIME] = SHAPE_TIME};
    *leaf = (shape){.kind = f->values ? SHAPE_CHOICE : kinds[f->type],
                    .type = f->type,
                    .offset = field_offset(m->fields, (uint32_t)(f - m->fields), nodes, resources),
                    .stride = field_stride(f),
                    .initial = f->type == DASIM_NODE ? DASIM_NO_NODE : 0,
                    .values = f->values};
    uint64_t first_end = (uint64_t)leaf->offset + field_type_size(f->type);
    uint32_t room = first_end > m->size ? 0 : (uint32_t)(m->size - first_end) / leaf->stride + 1;
    return MIN(field_count(f, nodes, resources), room);
}

/* Is `length` the field that says how many entries the list has? */
static bool is_length_of(const dasim_field *length, const dasim_field *list)
{
    return field_first_index(list) == 1 && g_strcmp0(list->used, length->name) == 0;
}

static bool is_length(const dasim_field *length, const dasim_field *fields)
{
    while (fields->name && !is_length_of(length, fields)) {
        fields++;
    }
    return fields->name != NULL;
}

/* Connects the last member of `whole`, the field `f`, with the field that has its length. */
static void connect_length(lua_State *L, const dasim_message *m, const dasim_field *f,
                           uint32_t nodes, uint32_t resources, shape *whole)
{
    shape *list = &whole->parts[whole->count - 1];
    for (const dasim_field *length = m->fields; length->name; length++) {
        if (is_length_of(length, f)) {
            list->used = script_allocate(L, sizeof *list->used);
            bool fits = leaf_of_field(m, length, nodes, resources, list->used) > 0;
            list->used->name = length->name; /* for record_fail() */
            uint32_t bits = 8 * MIN(field_type_size(length->type), 4);
            list->count = fits ? MIN(list->count, UINT32_MAX >> (32 - bits)) : 0;
            list->used = fits ? list->used : NULL;
        }
    }
    for (const shape *other = whole->parts; list->used && other < list; other++) {
        if (other->used && other->used->offset == list->used->offset) {
            list->as_long_as = other;
        }
    }
}

void shape_of_fields(lua_State *L, const dasim_message *m, uint32_t nodes, uint32_t resources,
                     shape *out)
{
    uint32_t count = 0;
    while (m->fields && m->fields[count].name) {
        count++;
    }
    const dasim_field *unused;
    *out = (shape){.kind = SHAPE_RECORD,
                   .has_union = count > 0 && fields_overlap(m->fields, nodes, resources, &unused)};
    out->parts = script_allocate(L, (count + 1) * sizeof *out->parts);
    for (uint32_t i = 0; i < count; i++) {
        const dasim_field *f = &m->fields[i];
        shape leaf;
        uint32_t values = leaf_of_field(m, f, nodes, resources, &leaf);
        if (values == 0 || is_length(f, m->fields)) {
            continue;
        }
        shape *part = &out->parts[out->count++];
        *part = leaf;
        if (field_is_list(f)) {
            *part = (shape){.kind = field_first_index(f) == 1 ? SHAPE_LIST : SHAPE_ROW,
                            .count = values,
                            .parts = script_allocate(L, sizeof leaf)};
            *part->parts = leaf;
            /* The length of a list is no member, even if a row has the same one. */
            if (f->used && !is_length(field_named(m->fields, f->used), m->fields)) {
                part->row_length = f->used;
            }
            connect_length(L, m, f, nodes, resources, out);
        }
        part->name = f->name;
    }
}

/* ------------------------------------------------------------------------------------ values */

int64_t leaf_get(const shape *leaf, const unsigned char *block, uint32_t at)
{
    const dasim_field field = {.type = leaf->type, .stride = leaf->stride};
    return field_value(block, &field, leaf->offset, at);
}

void leaf_set(const shape *leaf, unsigned char *block, uint32_t at, int64_t value)
{
    memcpy(block + leaf->offset + (size_t)at * leaf->stride, &value, field_type_size(leaf->type));
}

uint32_t shape_length(const shape *s, const unsigned char *block, uint32_t at)
{
    uint32_t used = s->used ? (uint32_t)leaf_get(s->used, block, at) : s->count;
    return MIN(used, s->count);
}

void shape_set_length(const shape *s, unsigned char *block, uint32_t at, int64_t length)
{
    if (s->used) {
        leaf_set(s->used, block, at, length);
    }
}

static uint64_t count_steps(const shape *s)
{
    uint64_t steps = 0, count = s->count;
    for (uint32_t i = 0; i < shape_part_count(s); i++) {
        steps += shape_is_leaf(&s->parts[i]) ? 1 : count_steps(&s->parts[i]);
    }
    /* The members of a record are searched by their names. */
    return 1 + (s->kind == SHAPE_RECORD ? steps + count * count / 8 : steps * count);
}

uint64_t shape_cost(const shape *s)
{
    return count_steps(s) / STEPS_PER_UNIT;
}

static void write_all(const shape *s, unsigned char *block, uint32_t at, bool initial)
{
    if (shape_is_leaf(s)) {
        leaf_set(s, block, at, initial ? s->initial : 0);
        return;
    }
    if (s->used) {
        leaf_set(s->used, block, at, 0);
        initial = false; /* entries that are not in use are 0 */
    }
    for (uint32_t i = 0; i < s->count; i++) {
        bool is_record = s->kind == SHAPE_RECORD;
        write_all(&s->parts[is_record ? i : 0], block, is_record ? at : at * s->count + i, initial);
    }
}

void shape_fill(const shape *s, unsigned char *block, uint32_t at)
{
    write_all(s, block, at, true);
}

void shape_clear(const shape *s, unsigned char *block, uint32_t at)
{
    write_all(s, block, at, false);
}

void shape_mark(const shape *s, unsigned char *block, uint32_t at)
{
    if (shape_is_leaf(s)) {
        leaf_set(s, block, at, -1);
        return;
    }
    shape_set_length(s, block, at, -1);
    for (uint32_t i = 0; i < s->count; i++) {
        bool is_record = s->kind == SHAPE_RECORD;
        shape_mark(&s->parts[is_record ? i : 0], block, is_record ? at : at * s->count + i);
    }
}

const shape *shape_member(const shape *of, const char *name)
{
    for (uint32_t i = 0; i < of->count; i++) {
        if (strcmp(of->parts[i].name, name) == 0) {
            return &of->parts[i];
        }
    }
    return NULL;
}

void shape_assign(lua_State *L, const shape *to, unsigned char *to_block, uint32_t to_at,
                  const shape *from, const unsigned char *from_block, uint32_t from_at)
{
    if (shape_is_leaf(to)) {
        leaf_set(to, to_block, to_at, leaf_get(from, from_block, from_at));
        if (to->kind == SHAPE_TIME) {
            time_note_copy(L, (time_field){from, from_block, from_at},
                           (time_field){to, to_block, to_at});
        }
        return;
    }
    if (to->used) {
        leaf_set(to->used, to_block, to_at, shape_length(from, from_block, from_at));
    }
    for (uint32_t i = 0; i < to->count; i++) {
        if (to->kind == SHAPE_RECORD) {
            shape_assign(L, &to->parts[i], to_block, to_at, &from->parts[i], from_block, from_at);
        } else {
            shape_assign(L, to->parts, to_block, to_at * to->count + i, from->parts, from_block,
                         from_at * from->count + i);
        }
    }
}

/* For a scenario, a node is a number, unless it is nobody. */
static shape_kind kind_in_lua(const shape *leaf, int64_t value)
{
    return leaf->kind == SHAPE_NODE && value != DASIM_NO_NODE ? SHAPE_NUMBER : leaf->kind;
}

static bool leaves_equal(const shape *a, int64_t a_value, const shape *b, int64_t b_value)
{
    const char *a_name = field_value_name(&(dasim_field){.values = a->values}, a_value);
    const char *b_name = field_value_name(&(dasim_field){.values = b->values}, b_value);
    if (a_name || b_name) {
        return g_strcmp0(a_name, b_name) == 0;
    }
    return a_value == b_value && kind_in_lua(a, a_value) == kind_in_lua(b, b_value);
}

static bool records_equal(lua_State *L, const shape *a, const unsigned char *a_block, uint32_t a_at,
                          const shape *b, const unsigned char *b_block, uint32_t b_at)
{
    bool equal = a->count - (shape_member(a, "from") != NULL) ==
                 b->count - (shape_member(b, "from") != NULL);
    for (uint32_t i = 0; i < a->count && equal; i++) {
        const shape *same = shape_member(b, a->parts[i].name);
        equal = same ? shape_equal(L, &a->parts[i], a_block, a_at, same, b_block, b_at)
                     : strcmp(a->parts[i].name, "from") == 0;
    }
    return equal;
}

bool shape_equal(lua_State *L, const shape *a, const unsigned char *a_block, uint32_t a_at,
                 const shape *b, const unsigned char *b_block, uint32_t b_at)
{
    if (a->kind == SHAPE_TIME && b->kind == SHAPE_TIME) {
        return time_compare_stored(L, TIME_EQUAL, &(time_field){a, a_block, a_at},
                                   &(time_field){b, b_block, b_at});
    }
    if (shape_is_leaf(a) && shape_is_leaf(b)) {
        return leaves_equal(a, leaf_get(a, a_block, a_at), b, leaf_get(b, b_block, b_at));
    }
    if (a->kind != b->kind) {
        return false;
    }
    if (a->kind == SHAPE_RECORD) {
        return records_equal(L, a, a_block, a_at, b, b_block, b_at);
    }
    uint32_t length = shape_length(a, a_block, a_at);
    bool equal = length == shape_length(b, b_block, b_at);
    for (uint32_t i = 0; i < length && equal; i++) {
        equal = shape_equal(L, a->parts, a_block, a_at * a->count + i, b->parts, b_block,
                            b_at * b->count + i);
    }
    return equal;
}

void shape_replaced(const shape *s, uint32_t at, uint32_t count)
{
    const uint32_t each = s->kind == SHAPE_RECORD ? 1 : s->count;
    for (uint32_t i = 0; s->moves && i < count && i <= s->moves_mask; i++) {
        s->moves[(at + i) & s->moves_mask]++;
    }
    for (uint32_t i = 0; i < shape_part_count(s); i++) {
        if (!shape_is_leaf(&s->parts[i])) {
            shape_replaced(&s->parts[i], at * each, count * each);
        }
    }
}
