/* A message is late only in comparison with others on its link, and a run can have too few of them
 * to know what is usual. */
#include "export/export.h"

enum { NODES_MAX = 32 };

static bool has_relays(const world *w, uint32_t from, uint32_t to)
{
    return from != to && world_route_links(w) != 1 && !world_has_link(w, from, to);
}

/* A message that `accepts` refuses has arrived, but no record says when. */
static bool can_refuse(const world_config *config)
{
    bool can = false;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        can |= config->stack[i].algorithm->accepts != NULL;
    }
    return can;
}

/* Without a fault, does the latency of the link alone say when the receiver handles a message? */
static bool is_known(const world *w, uint32_t from, uint32_t to)
{
    const distribution *service = &world_config_of(w)->service_time;
    const link_quality *link = world_quality(w, from, to);
    return service->kind == DISTRIBUTION_FIXED && service->a == 0 &&
           link->base.kind == DISTRIBUTION_FIXED && link->bytes_per_second == 0 &&
           link->uplink == 0 && link->downlink == 0 && !has_relays(w, from, to) &&
           !can_refuse(world_config_of(w));
}

GArray *export_latencies(const export_about *about, const world *w)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(int64_t));
    uint32_t nodes = world_nodes(w) <= NODES_MAX ? world_nodes(w) : 0;
    if (about->latency_count > 0) { /* of a trace: its world has no network */
        return g_array_append_vals(all, about->latencies, (guint)about->latency_count);
    }
    for (uint32_t from = 0; from < nodes; from++) {
        for (uint32_t to = 0; to < nodes; to++) {
            int64_t latency = is_known(w, from, to) ? world_usual_latency(w, from, to) : 0;
            g_array_append_val(all, latency);
        }
    }
    return all;
}
