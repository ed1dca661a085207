/* A message is late only in comparison with others on its link, and a run can have too few of them
 * to know what is usual. */
#include "export/export.h"

#include "base/duration.h"

#include <stdlib.h>

enum { NODES_MAX = 32 };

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
           link->uplink == 0 && link->downlink == 0 && !can_refuse(world_config_of(w));
}

/* `hops`: see world_next_hops(). */
static int64_t latency_of_route(const world *w, const uint32_t *hops, uint32_t from, uint32_t to)
{
    int64_t sum = 0;
    do {
        const uint32_t next = hops ? hops[from] : to;
        if (next == NOBODY || !is_known(w, from, next)) {
            return 0;
        }
        sum = duration_after(sum, world_usual_latency(w, from, next));
        from = next;
    } while (from != to);
    return sum;
}

GArray *export_latencies(const export_about *about, const world *w)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(int64_t));
    uint32_t nodes = world_nodes(w) <= NODES_MAX ? world_nodes(w) : 0;
    if (about->latency_count > 0) { /* of a trace: its world has no network */
        return g_array_append_vals(all, about->latencies, (guint)about->latency_count);
    }
    g_array_set_size(all, nodes * nodes);
    for (uint32_t to = 0; to < nodes; to++) {
        uint32_t *hops = world_next_hops(w, to);
        for (uint32_t from = 0; from < nodes; from++) {
            g_array_index(all, int64_t, from *nodes + to) = latency_of_route(w, hops, from, to);
        }
        free(hops);
    }
    return all;
}
