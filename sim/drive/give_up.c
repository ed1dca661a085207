#include "drive/give_up.h"

#include <glib.h>

uint32_t give_up_find(const dasim_algorithm *a)
{
    for (const dasim_message *r = a->requests; r && r->name; r++) {
        if (r->size == sizeof(uint32_t) && r->fields &&
            g_strcmp0(r->fields[0].name, GIVE_UP_FIELD) == 0) {
            return DASIM_OWN + (uint32_t)(r - a->requests);
        }
    }
    return 0;
}

bool give_up_send(world *w, uint32_t node, uint32_t component, uint32_t op)
{
    uint32_t give_up = give_up_find(world_config_of(w)->stack[component].algorithm);
    return give_up > 0 && world_request(w, node, component, give_up, &op, sizeof op);
}
