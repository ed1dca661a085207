/* Declared fields as the functions for property(), on() and call() see them. */
#include "observe/stack_name.h"
#include "sandbox/sandbox.h"
#include "script/script.h"
#include "script/view.h"

#include <string.h>

const char *name_as_written(lua_State *L, const char *algorithm)
{
    const scenario *of = script_of(L)->out;
    for (uint32_t i = 0; algorithm && i < of->world.stack_size; i++) {
        if (of->stack[i].has_name_of_module &&
            strcmp(of->stack[i].algorithm->name, algorithm) == 0) {
            return algorithm + strlen(OWN_PREFIX);
        }
    }
    return algorithm;
}

/* The field in `name` if that is "OWNER.FIELD"; otherwise NULL. */
static const char *after_owner(const char *owner, const char *name)
{
    size_t size = strlen(owner);
    bool fits = strncmp(name, owner, size) == 0 && name[size] == '.';
    return fits && strchr(name + size + 1, '.') == NULL ? name + size + 1 : NULL;
}

/* "run.wrap.wrap" is also "wrap.wrap" and "wrap". */
static const char *after_end_of_owner(const char *owner, const char *name)
{
    const char *field = after_owner(owner, name), *dot = strchr(owner, '.');
    return field || dot == NULL ? field : after_end_of_owner(dot + 1, name);
}

void refuse_same_name(lua_State *L, int line, const char *subject, uint32_t a, uint32_t b)
{
    const world_config *config = &script_of(L)->out->world;
    if (strcmp(stack_component_name(config, a).text, stack_component_name(config, b).text) == 0) {
        fail_at(L, line, "%s is ambiguous, because two algorithms have the name %s; rename one",
                subject, name_as_written(L, config->stack[a].algorithm->name));
    }
}

static bool has_algorithm(const world_config *config, const char *name)
{
    bool has = false;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        has |= strcmp(config->stack[i].algorithm->name, name) == 0;
    }
    return has;
}

/* If the user's "bully" and the module of this name both run, "bully.leader" is of the module. */
const char *name_without_owner(lua_State *L, const world_config *config, uint32_t component,
                               const char *name)
{
    if (strchr(name, '.') == NULL) {
        return name;
    }
    const char *algorithm = config->stack[component].algorithm->name;
    const char *written = name_as_written(L, algorithm);
    const char *field = after_owner(has_algorithm(config, written) ? algorithm : written, name);
    field = field ? field : after_end_of_owner(stack_component_name(config, component).text, name);
    return field ? field : name;
}

static state_field find_in(const dasim_algorithm *a, uint32_t component, const char *name)
{
    const dasim_field *const lists[] = {a->state, a->stable};
    for (int k = 0; k < 2; k++) {
        for (uint32_t i = 0; lists[k] && lists[k][i].name; i++) {
            if (strcmp(lists[k][i].name, name) == 0) {
                return (state_field){lists[k], i, component, .is_stable = k == 1};
            }
        }
    }
    return (state_field){NULL};
}

state_field state_field_find(lua_State *L, const world_config *config, const char *name)
{
    state_field found = {NULL};
    for (uint32_t c = config->stack_size; c-- > 0;) {
        const char *field = name_without_owner(L, config, c, name);
        state_field here = find_in(config->stack[c].algorithm, c, field);
        if (here.fields && found.fields) {
            refuse_same_name(L, line_of_caller(L), lua_pushfstring(L, "`%s`", name), c,
                             found.component);
            const component_name upper = stack_component_name(config, found.component),
                                 lower = stack_component_name(config, c);
            fail_at(L, line_of_caller(L),
                    "`%s` is ambiguous: %s and %s both have a field with this name; write "
                    "\"%s.%s\" or \"%s.%s\", for example run.nodes[0][\"%s.%s\"]",
                    name, upper.text, lower.text, upper.text, field, lower.text, field, upper.text,
                    field);
        }
        found = here.fields ? here : found;
    }
    return found;
}

int field_first_index(const dasim_field *field)
{
    return field_is_list(field) && field->count < DASIM_PER_NODE;
}

/* Pushes `count` values from number `first` on as a table whose first index is `base`. */
static void values_push(lua_State *L, const dasim_field *field, const void *block, uint32_t offset,
                        uint32_t first, uint32_t count, int base)
{
    sandbox_charge(L, 2 * (uint64_t)count);
    lua_createtable(L, (int)MIN(count, INT32_MAX), base == 0);
    for (uint32_t i = 0; i < count; i++) {
        field_push(L, field, field_value(block, field, offset, first + i));
        lua_rawseti(L, -2, (lua_Integer)i + base);
    }
    if (base == 0) {
        value_mark_from_zero(L, field->type == DASIM_NODE);
    } else {
        value_mark_list(L);
    }
}

void field_push_all(lua_State *L, const world_config *config, const dasim_field *fields,
                    uint32_t which, const void *block, size_t size)
{
    const dasim_field *field = &fields[which];
    uint32_t nodes = config->nodes, resources = config->resources;
    uint32_t offset = field_offset(fields, which, nodes, resources);
    uint32_t count = field_present(block, size, fields, which, nodes, resources);
    if (field->count == DASIM_PER_RESOURCE_AND_NODE) {
        lua_createtable(L, (int)resources, 0);
        value_mark_from_zero(L, false);
        for (uint32_t i = 0; i < count / nodes; i++) {
            values_push(L, field, block, offset, i * nodes, nodes, 0);
            lua_rawseti(L, -2, i);
        }
    } else if (field_is_list(field)) {
        values_push(L, field, block, offset, 0, count, field_first_index(field));
    } else if (count > 0) {
        field_push(L, field, field_value(block, field, offset, 0));
    } else {
        lua_pushnil(L);
    }
}
