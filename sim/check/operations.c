#include "check/operations.h"

#include "plugin/plugin.h"

#include <string.h>

/* The first of the names that the algorithm has. */
static const dasim_message *find_one(const dasim_algorithm *a, bool is_request,
                                     const char *const *names, uint32_t *op)
{
    for (; *names; names++) {
        *op = operation_find(a, is_request, *names);
        if (*op < OPERATIONS_MAX) {
            return operation_of(a, is_request, *op);
        }
    }
    return NULL;
}

/* The index of the field with this name; that of the end of the list if there is none. */
static uint32_t find_field(const dasim_field *fields, const char *name)
{
    uint32_t index = 0;
    while (fields && fields[index].name && strcmp(fields[index].name, name) != 0) {
        index++;
    }
    return index;
}

/* The index of the field `value`, or of the only field besides `index`. The index of the end of the
 * list if there is no field; UINT32_MAX if there are several. */
static uint32_t value_field(const dasim_field *fields)
{
    uint32_t found = find_field(fields, "value"), others = 0, other = found;
    if (fields == NULL || fields[found].name) {
        return found;
    }
    for (uint32_t i = 0; fields[i].name; i++) {
        if (strcmp(fields[i].name, "index") != 0) {
            others++;
            other = i;
        }
    }
    return others > 1 ? UINT32_MAX : other;
}

bool operations_has_one_value(const dasim_message *o)
{
    uint32_t index = value_field(o->fields);
    return index != UINT32_MAX &&
           (o->fields == NULL || (o->fields[index].count <= 1 && o->fields[index].used == NULL));
}

bool operations_find(const world_config *config, const operation_names *names, operation_reader *r)
{
    *r = (operation_reader){.nodes = config->nodes, .resources = config->resources};
    for (uint32_t i = config->stack_size; i-- > 0;) {
        const dasim_algorithm *a = config->stack[i].algorithm;
        r->component = i;
        r->request = find_one(a, true, names->requests, &r->request_op);
        r->indication = find_one(a, false, names->indications, &r->indication_op);
        if (r->request && r->indication) {
            return names->without_value || (operations_has_one_value(r->request) &&
                                            operations_has_one_value(r->indication));
        }
    }
    return false;
}

/* 0 if the operation does not have this field. */
static int64_t read_field(const operation_reader *reader, const dasim_message *o, const record *r,
                          uint32_t index)
{
    uint32_t nodes = reader->nodes, resources = reader->resources;
    if (o->fields == NULL || index == UINT32_MAX || o->fields[index].name == NULL) {
        return 0;
    }
    bool exists = field_present(r->body, r->size, o->fields, index, nodes, resources) > 0;
    return exists ? field_value(r->body, &o->fields[index],
                                field_offset(o->fields, index, nodes, resources), 0)
                  : 0;
}

int64_t operations_field(const operation_reader *reader, const record *r, const char *name)
{
    const dasim_message *o = r->kind == RECORD_REQUEST ? reader->request : reader->indication;
    return read_field(reader, o, r, find_field(o->fields, name));
}

operation_step operations_read(const operation_reader *reader, const record *r)
{
    operation_step step = {DIRECTION_NONE, 0, 0};
    const dasim_message *o = NULL;
    if (r->component != reader->component) {
        return step;
    }
    if (r->kind == RECORD_REQUEST && r->type == reader->request_op) {
        step.direction = DIRECTION_REQUEST;
        o = reader->request;
    } else if (r->kind == RECORD_INDICATION && r->type == reader->indication_op) {
        step.direction = DIRECTION_INDICATION;
        o = reader->indication;
    }
    if (o) {
        step.value = read_field(reader, o, r, value_field(o->fields));
        step.index = (uint64_t)read_field(reader, o, r, find_field(o->fields, "index"));
    }
    return step;
}

void operations_list(const world *w, const record *r, GArray *values)
{
    const world_config *config = world_config_of(w);
    const dasim_algorithm *a = config->stack[r->component].algorithm;
    const dasim_field *fields = operation_of(a, r->kind == RECORD_REQUEST, r->type)->fields;
    if (fields == NULL) {
        return;
    }
    uint32_t nodes = config->nodes, resources = config->resources;
    uint32_t list = fields_longest(fields, nodes, resources);
    uint32_t count = field_present(r->body, r->size, fields, list, nodes, resources);
    for (uint32_t i = 0; i < count; i++) {
        int64_t value =
            field_value(r->body, &fields[list], field_offset(fields, list, nodes, resources), i);
        g_array_append_val(values, value);
    }
}
