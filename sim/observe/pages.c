#include "observe/pages.h"

#include <glib.h>
#include <string.h>

bool field_is_per_page(const dasim_field *field)
{
    return (field->count == DASIM_PER_RESOURCE || field->count == DASIM_PER_RESOURCE_AND_NODE) &&
           field->help && g_str_has_prefix(field->help, "per page: ");
}

/* 0 if there is no such parameter. */
static int64_t parameter(const component_config *c, const char *name)
{
    const dasim_param *params = c->algorithm->params;
    for (uint32_t i = 0; params && params[i].name; i++) {
        if (strcmp(params[i].name, name) == 0) {
            return c->params[i];
        }
    }
    return 0;
}

uint32_t objects_per_page(const world_config *config, uint32_t component)
{
    int64_t page = parameter(&config->stack[component], "page_size");
    int64_t object = parameter(&config->stack[component], "object_size");
    return page > 0 && object > 0 ? (uint32_t)MIN(MAX(page / object, 1), UINT32_MAX) : 0;
}

uint32_t field_pages(const world_config *config, uint32_t component, const dasim_field *field)
{
    uint32_t objects = field_is_per_page(field) ? objects_per_page(config, component) : 0;
    return objects > 0 ? (config->resources - 1) / objects + 1 : 0;
}

uint32_t field_real_count(const world_config *config, uint32_t component, const dasim_field *field)
{
    const uint32_t pages = field_pages(config, component, field);
    return field_count(field, config->nodes, pages > 0 ? pages : config->resources);
}

uint32_t role_pages(const world_config *config, uint32_t component, const char *role)
{
    for (const dasim_field *f = config->stack[component].algorithm->state; f && f->name; f++) {
        if (f->role && strcmp(f->role, role) == 0) {
            return field_pages(config, component, f);
        }
    }
    return 0;
}
