#include "export/export.h"
#include "script/script.h"

static void add(GArray *names, uint32_t node, uint32_t process, uint64_t since, const char *name)
{
    if (name && *name) {
        export_name n = {node, process, since, name};
        g_array_append_val(names, n);
    }
}

GArray *scenario_names(const scenario *s)
{
    GArray *names = g_array_new(FALSE, FALSE, sizeof(export_name));
    const uint32_t *places = s->world.network.places;
    for (uint32_t node = 0; s->place_names && node < s->world.nodes; node++) {
        uint32_t place = places ? places[node] : node % s->world.network.matrix->places;
        add(names, node, NOBODY, 0, s->place_names[place]);
    }
    /* The processes of the scenario, by node. Children have the indexes after them. */
    uint32_t *counts = g_new0(uint32_t, s->world.nodes);
    for (uint32_t i = 0; i < s->process_count; i++) {
        uint32_t node = scenario_process_node(s, i);
        add(names, node, counts[node]++, 0, scenario_process_name(s, i));
    }
    const GArray *children = s->script->child_names;
    /* If some are not known, the others would be wrong for the processes after them. */
    guint child_count = children->len > CHILD_NAMES_MAX ? 0 : children->len;
    for (guint i = 0; i < child_count; i++) {
        const child_name *child = &g_array_index(children, child_name, i);
        uint32_t node = child->node;
        uint32_t index = counts[node] + child->process - s->process_count;
        add(names, node, index, child->since, child->name);
    }
    g_free(counts);
    return names;
}
