#include "export/export.h"
#include "script/script.h"

static void add(GArray *names, export_name new)
{
    if (new.name && *new.name) {
        g_array_append_val(names, new);
    }
}

GArray *scenario_names(const scenario *s)
{
    GArray *names = g_array_new(FALSE, FALSE, sizeof(export_name));
    const uint32_t *places = s->world.network.places;
    for (uint32_t node = 0; s->place_names && node < s->world.nodes; node++) {
        uint32_t place = places ? places[node] : node % s->world.network.matrix->places;
        add(names, (export_name){node, NOBODY, .name = s->place_names[place]});
    }
    for (uint32_t i = 0; i < s->process_count; i++) {
        const process_handle *h = s->script->processes[i];
        add(names, (export_name){h->node, h->index, .name = h->name});
    }
    const GArray *children = s->script->child_names;
    /* If some are not known, the others would be wrong for the processes after them. */
    guint child_count = children->len > CHILD_NAMES_MAX ? 0 : children->len;
    for (guint i = 0; i < child_count; i++) {
        const child_name *c = &g_array_index(children, child_name, i);
        add(names, (export_name){c->node, c->index, c->since, c->name, c->process});
    }
    return names;
}
