#include "check/roles.h"

#include "base/service.h"

#include <string.h>

const dasim_field *role_declared(const dasim_algorithm *a, const char *role)
{
    const dasim_field *f = a->state;
    while (f && f->name && g_strcmp0(f->role, role) != 0) {
        f++;
    }
    return f && f->name ? f : NULL;
}

role_field role_find(const world_config *config, const property *p, const char *role)
{
    uint32_t component = property_component(config, p);
    const dasim_algorithm *a = component < STACK_MAX ? config->stack[component].algorithm : NULL;
    const dasim_field *f = a ? role_declared(a, role) : NULL;
    if (f == NULL) {
        return (role_field){0};
    }
    uint32_t offset =
        field_offset(a->state, (uint32_t)(f - a->state), config->nodes, config->resources);
    return (role_field){f, component, offset, field_count(f, config->nodes, config->resources)};
}

bool role_sends_token(const dasim_algorithm *a)
{
    const dasim_message *m = a->messages;
    while (m && m->name && !m->token) {
        m++;
    }
    return m && m->name;
}

bool role_is_set(const world *w, const role_field *f, uint32_t node, uint32_t index)
{
    return index < f->values &&
           field_value(world_state(w, node, f->component), f->field, f->offset, index) != 0;
}

uint32_t role_next_change(const world *w, const role_field *f, uint32_t node, const bool *known,
                          uint32_t from, uint32_t end)
{
    const unsigned char *state = world_state(w, node, f->component);
    size_t index = from, stride = field_stride(f->field);
    if (field_type_size(f->field->type) == 1) { /* the usual case needs no calls */
        while (index < end && state[f->offset + index * stride] == known[index]) {
            index++;
        }
    }
    while (index < end &&
           (field_value(state, f->field, f->offset, (uint32_t)index) != 0) == known[index]) {
        index++;
    }
    return (uint32_t)index;
}

uint32_t message_token(const world_config *config, uint32_t component, uint32_t type,
                       const void *body, size_t size)
{
    const dasim_message *m = &config->stack[component].algorithm->messages[type];
    for (uint32_t i = 0; m->token && m->fields && m->fields[i].name; i++) {
        if (strcmp(m->fields[i].name, "resource") == 0) {
            uint32_t offset = field_offset(m->fields, i, config->nodes, config->resources);
            bool is_sent = field_room(&m->fields[i], offset, size) > 0;
            int64_t resource = is_sent ? field_value(body, &m->fields[i], offset, 0) : 0;
            return resource >= 0 && resource < config->resources ? (uint32_t)resource : NO_TOKEN;
        }
    }
    return m->token ? 0 : NO_TOKEN;
}
