#include "drive/give_up.h"

#include <glib.h>

static uint32_t find_by_field(const dasim_algorithm *a, const char *field)
{
    for (const dasim_message *r = a->requests; r && r->name; r++) {
        if (r->size == sizeof(uint32_t) && r->fields && g_strcmp0(r->fields[0].name, field) == 0) {
            return DASIM_OWN + (uint32_t)(r - a->requests);
        }
    }
    return 0;
}

uint32_t give_up_find(const dasim_algorithm *a)
{
    return find_by_field(a, GIVE_UP_FIELD);
}

uint32_t repeat_find(const dasim_algorithm *a)
{
    return find_by_field(a, REPEAT_FIELD);
}

bool repeat_send(world *w, uint32_t node, uint32_t component, uint32_t op)
{
    uint32_t repeat = repeat_find(world_config_of(w)->stack[component].algorithm);
    return repeat > 0 && world_request(w, node, component, repeat, &op, sizeof op);
}

bool give_up_send(world *w, uint32_t node, uint32_t component, uint32_t op)
{
    uint32_t give_up = give_up_find(world_config_of(w)->stack[component].algorithm);
    return give_up > 0 && world_request(w, node, component, give_up, &op, sizeof op);
}
