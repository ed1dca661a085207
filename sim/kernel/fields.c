/* Declared fields of message bodies and states: their offsets, counts and values. */
#include "kernel/internal.h"

bool field_is_from_clock(const dasim_field *field)
{
    return field->type == DASIM_TIME || field->type == DASIM_STAMP;
}

bool field_is_list(const dasim_field *field)
{
    return field->count > 1 || field->used != NULL;
}

uint32_t field_stride(const dasim_field *field)
{
    return field->stride ? field->stride : field_type_size(field->type);
}

static uint64_t end_of(const dasim_field *field, uint64_t offset, uint32_t nodes,
                       uint32_t resources)
{
    uint32_t count = field_count(field, nodes, resources);
    return offset +
           (count ? (uint64_t)(count - 1) * field_stride(field) + field_type_size(field->type) : 0);
}

/* The offset of a field; `end` is the end of the field before it, for DASIM_AFTER. */
static uint64_t start_of(const dasim_field *field, uint64_t end)
{
    uint64_t size = field_type_size(field->type);
    return field->offset == DASIM_AFTER ? (end + size - 1) / size * size : field->offset;
}

int64_t field_value(const void *block, const dasim_field *field, uint32_t offset, uint32_t index)
{
    const unsigned char *at =
        (const unsigned char *)block + offset + (size_t)index * field_stride(field);
    uint16_t u16;
    uint32_t u32;
    int64_t i64;
    switch (field->type) { /* each size is constant, so no copy is a call */
    case DASIM_BOOL:
    case DASIM_U8:
        return *at;
    case DASIM_U16:
        memcpy(&u16, at, sizeof u16);
        return u16;
    case DASIM_U32:
    case DASIM_NODE:
        memcpy(&u32, at, sizeof u32);
        return u32;
    case DASIM_I32:
        memcpy(&u32, at, sizeof u32);
        return (int32_t)u32;
    default:
        memcpy(&i64, at, sizeof i64);
        return i64;
    }
}

void field_set(void *block, const dasim_field *field, uint32_t offset, uint32_t index,
               int64_t value)
{
    memcpy((unsigned char *)block + offset + (size_t)index * field_stride(field), &value,
           field_type_size(field->type));
}

uint32_t field_count(const dasim_field *field, uint32_t nodes, uint32_t resources)
{
    switch (field->count) {
    case 0:
        return 1;
    case DASIM_PER_NODE:
        return nodes;
    case DASIM_PER_RESOURCE:
        return resources;
    case DASIM_PER_RESOURCE_AND_NODE:
        return (uint64_t)nodes * resources < UINT32_MAX ? nodes * resources : UINT32_MAX;
    default:
        return field->count;
    }
}

uint32_t field_offset(const dasim_field *fields, uint32_t index, uint32_t nodes, uint32_t resources)
{
    uint32_t i = index;
    while (i > 0 && fields[i].offset == DASIM_AFTER) {
        i--;
    }
    uint64_t offset = start_of(&fields[i], 0);
    for (; i < index; i++) {
        offset = start_of(&fields[i + 1], end_of(&fields[i], offset, nodes, resources));
    }
    return (uint32_t)offset;
}

const dasim_field *fields_outside(const dasim_field *fields, uint64_t size, uint32_t nodes,
                                  uint32_t resources, uint64_t *end)
{
    *end = 0;
    for (; fields && fields->name; fields++) {
        *end = end_of(fields, start_of(fields, *end), nodes, resources);
        if (*end > size) {
            return fields;
        }
    }
    return NULL;
}

const dasim_field *field_cut(const dasim_field *fields, uint64_t size, uint32_t nodes,
                             uint32_t resources, uint32_t *from)
{
    uint64_t end = 0;
    for (; fields && fields->name; fields++) {
        uint64_t start = start_of(fields, end);
        end = end_of(fields, start, nodes, resources);
        uint64_t part = size > start && size < end ? (size - start) % field_stride(fields) : 0;
        if (part > 0 && part < field_type_size(fields->type)) {
            *from = (uint32_t)(size - part);
            return fields;
        }
    }
    return NULL;
}

/* `upper` begins `distance` bytes after `lower`. Does its first value share a byte with one of the
 * values of `lower`? The values of two fields can alternate, as in an array of structures. */
static bool begins_within(const dasim_field *lower, const dasim_field *upper, uint64_t distance,
                          uint32_t nodes, uint32_t resources)
{
    if (distance >= end_of(lower, 0, nodes, resources)) {
        return false;
    }
    uint64_t part = distance % field_stride(lower);
    return part < field_type_size(lower->type) ||
           part + field_type_size(upper->type) > field_stride(lower);
}

const dasim_field *fields_overlap(const dasim_field *fields, uint32_t nodes, uint32_t resources,
                                  const dasim_field **other)
{
    uint64_t end = 0, extent = 0;
    for (const dasim_field *f = fields; f && f->name; f++) {
        uint64_t start = start_of(f, end), other_end = 0;
        for (*other = fields; start < extent && *other < f; ++*other) {
            uint64_t at = start_of(*other, other_end);
            if (at <= start ? begins_within(*other, f, start - at, nodes, resources)
                            : begins_within(f, *other, at - start, nodes, resources)) {
                return f;
            }
            other_end = end_of(*other, at, nodes, resources);
        }
        end = end_of(f, start, nodes, resources);
        extent = end > extent ? end : extent;
    }
    return NULL;
}

const dasim_field *fields_main_list(const dasim_field *fields)
{
    const dasim_field *last = NULL;
    uint32_t lists = 0;
    for (const dasim_field *f = fields; f && f->name; f++) {
        if (field_is_list(f) && (strcmp(f->name, "values") == 0 || strcmp(f->name, "value") == 0)) {
            return f;
        }
        last = field_is_list(f) ? f : last;
        lists += field_is_list(f);
    }
    return lists == 1 ? last : NULL;
}

uint32_t fields_main_index(const dasim_field *fields)
{
    const dasim_field *list = fields_main_list(fields);
    return list ? (uint32_t)(list - fields) : 0;
}

uint64_t fields_extent(const dasim_field *fields, uint32_t nodes, uint32_t resources)
{
    uint64_t end = 0, extent = 0;
    for (; fields && fields->name; fields++) {
        end = end_of(fields, start_of(fields, end), nodes, resources);
        extent = end > extent ? end : extent;
    }
    return extent;
}

size_t field_room(const dasim_field *field, size_t offset, size_t size)
{
    size_t value_size = field_type_size(field->type);
    return size < value_size || offset > size - value_size
               ? 0
               : (size - value_size - offset) / field_stride(field) + 1;
}

uint64_t field_length(const void *block, size_t size, const dasim_field *fields, uint32_t index,
                      uint32_t nodes, uint32_t resources)
{
    for (uint32_t i = 0; fields[index].used && fields[i].name; i++) {
        if (strcmp(fields[i].name, fields[index].used) == 0) {
            uint32_t at = field_offset(fields, i, nodes, resources);
            bool exists = field_room(&fields[i], at, size) > 0;
            return exists ? (uint64_t)field_value(block, &fields[i], at, 0) : 0;
        }
    }
    return field_count(&fields[index], nodes, resources);
}

uint32_t field_present(const void *block, size_t size, const dasim_field *fields, uint32_t index,
                       uint32_t nodes, uint32_t resources)
{
    const dasim_field *field = &fields[index];
    uint32_t offset = field_offset(fields, index, nodes, resources);
    size_t room = block ? field_room(field, offset, size) : 0;
    uint32_t count = field_count(field, nodes, resources);
    count = count < room ? count : (uint32_t)room;
    uint64_t used = count > 0 && field->used
                        ? field_length(block, size, fields, index, nodes, resources)
                        : count;
    return used < count ? (uint32_t)used : count;
}

const dasim_field *field_named(const dasim_field *fields, const char *name)
{
    for (const dasim_field *f = fields; f && f->name; f++) {
        if (strcmp(f->name, name) == 0) {
            return f;
        }
    }
    return NULL;
}

static bool is_named_as_member(const dasim_field *field, const char *name)
{
    const size_t length = strlen(name);
    return strncmp(field->name, name, length) == 0 && field->name[length] == '_';
}

bool fields_have(const dasim_field *fields, const char *name)
{
    uint32_t members = 0;
    for (const dasim_field *f = fields; f && f->name; f++) {
        members += is_named_as_member(f, name);
    }
    return members >= 2 || field_named(fields, name);
}

bool field_belongs_to(const dasim_field *fields, const dasim_field *field, const char *name)
{
    return strcmp(field->name, name) == 0 ||
           (is_named_as_member(field, name) && !field_named(fields, name) &&
            fields_have(fields, name));
}

const char *field_value_name(const dasim_field *field, int64_t value)
{
    const char *const *name = field->values;
    for (uint64_t left = (uint64_t)value; name && *name && left > 0; left--) {
        name++;
    }
    return name ? *name : NULL;
}

static bool gives_role(const dasim_field *field, int64_t value, const char *role)
{
    const char *name = field_value_name(field, value);
    return (name && strcmp(name, role) == 0) ||
           (value != 0 && field->role && strcmp(field->role, role) == 0);
}

/* Does value number `index` of one of these fields give the node the role? */
static bool plays(const world *w, const void *block, const dasim_field *fields, const char *role,
                  uint32_t index)
{
    uint32_t nodes = w->node_count, resources = w->config.resources;
    for (uint32_t i = 0; fields && fields[i].name; i++) {
        if ((fields[i].role || fields[i].values) &&
            index < field_present(block, SIZE_MAX, fields, i, nodes, resources) &&
            gives_role(&fields[i],
                       field_value(block, &fields[i], field_offset(fields, i, nodes, resources),
                                   index),
                       role)) {
            return true;
        }
    }
    return false;
}

static uint32_t values_with_role(const world_config *config, const dasim_field *field,
                                 const char *role)
{
    uint32_t count = 0;
    for (; field && field->name; field++) {
        bool gives = field->role && strcmp(field->role, role) == 0;
        for (const char *const *value = field->values; value && *value; value++) {
            gives |= strcmp(*value, role) == 0;
        }
        uint32_t values = gives ? field_count(field, config->nodes, config->resources) : 0;
        count = values > count ? values : count;
    }
    return count;
}

uint32_t world_role_values(const world_config *config, uint32_t component, const char *role)
{
    const dasim_algorithm *a = config->stack[component].algorithm;
    uint32_t state = values_with_role(config, a->state, role);
    uint32_t stable = values_with_role(config, a->stable, role);
    return state > stable ? state : stable;
}

bool world_plays_role(const world *w, uint32_t node, uint32_t component, const char *role,
                      uint32_t index)
{
    const dasim_algorithm *a = w->stack[component].algorithm;
    return world_is_up(w, node) &&
           (plays(w, world_state(w, node, component), a->state, role, index) ||
            plays(w, world_stable(w, node, component), a->stable, role, index));
}

int64_t world_field(const world *w, uint32_t node, uint32_t component, const char *name)
{
    const world_config *c = world_config_of(w);
    const dasim_algorithm *a = c->stack[component].algorithm;
    const bool is_stable = field_named(a->stable, name) != NULL;
    const dasim_field *fields = is_stable ? a->stable : a->state, *f = field_named(fields, name);
    if (f == NULL) {
        return -1;
    }
    const void *block = (is_stable ? world_stable : world_state)(w, node, component);
    const uint32_t offset = field_offset(fields, (uint32_t)(f - fields), c->nodes, c->resources);
    return field_value(block, f, offset, 0);
}
