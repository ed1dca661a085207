/*
 * Shortest paths through the topology.
 *
 * Messages take them if the scenario asks for it (`routing`), and they give a tree to algorithms
 * that need one: the paths to one node. If a node has several neighbours that are equally near to
 * the destination, the path leads to the one with the lowest ID. Paths depend only on the topology:
 * faults do not change them. They are computed when a node is first a destination, and stored as
 * one row for each destination: row[node] is the next node after `node`.
 */
#include "kernel/internal.h"

enum { ROUTED_NODES_MAX = 4096 }; /* all rows together need 64 MiB */

/* Returns the number of links from each node to `to`; NOBODY: there is no path. */
static uint32_t *distances(const world *w, uint32_t to)
{
    uint32_t *distance = kernel_allocate(w->node_count * sizeof *distance);
    uint32_t *found = kernel_allocate(w->node_count * sizeof *found);
    uint32_t count = 1;
    memset(distance, 0xFF, w->node_count * sizeof *distance);
    distance[to] = 0;
    found[0] = to;
    for (uint32_t i = 0; i < count && count < w->node_count; i++) {
        uint32_t node = found[i];
        for (uint32_t k = w->neighbour_first[node]; k < w->neighbour_first[node + 1]; k++) {
            uint32_t neighbour = w->neighbours[k];
            if (distance[neighbour] == NOBODY) {
                distance[neighbour] = distance[node] + 1;
                found[count++] = neighbour;
            }
        }
    }
    free(found);
    return distance;
}

/* No route is longer than the way through node 0. */
static uint32_t bound_of_routes(const world *w)
{
    uint32_t *distance = distances(w, 0), farthest = 1;
    for (uint32_t node = 0; node < w->node_count; node++) {
        farthest = distance[node] > farthest ? distance[node] : farthest;
    }
    free(distance);
    return farthest < w->node_count / 2 ? 2 * farthest : w->node_count;
}

const char *routes_init(world *w)
{
    if (w->neighbours == NULL) {
        return NULL;
    }
    w->forwards = w->config.network.forwards;
    if (w->forwards && w->node_count > ROUTED_NODES_MAX) {
        return "routing is possible with at most 4,096 nodes";
    }
    w->routes = kernel_allocate(w->node_count * sizeof *w->routes);
    w->route_links = w->forwards ? bound_of_routes(w) : 0;
    return NULL;
}

uint32_t world_route_links(const world *w)
{
    return w->forwards ? w->route_links : 1;
}

void routes_free(world *w)
{
    for (uint32_t i = 0; w->routes && i < w->node_count; i++) {
        free(w->routes[i]);
    }
    free(w->routes);
}

static uint32_t *compute_row(const world *w, uint32_t to)
{
    uint32_t *distance = distances(w, to);
    uint32_t *row = kernel_allocate(w->node_count * sizeof *row);
    for (uint32_t node = 0; node < w->node_count; node++) {
        row[node] = distance[node] <= 1 ? to : NOBODY;
        for (uint32_t k = w->neighbour_first[node];
             k < w->neighbour_first[node + 1] && row[node] == NOBODY; k++) {
            if (distance[node] != NOBODY && distance[w->neighbours[k]] + 1 == distance[node]) {
                row[node] = w->neighbours[k];
            }
        }
    }
    free(distance);
    return row;
}

uint32_t *world_next_hops(const world *w, uint32_t to)
{
    return w->forwards ? compute_row(w, to) : NULL;
}

uint32_t route_next(const world *w, uint32_t from, uint32_t to)
{
    if (w->routes == NULL) {
        return to;
    }
    if (w->routes[to] == NULL) {
        world_allows_effort(w, w->neighbour_first[w->node_count]); /* a halt ends later sends */
        w->routes[to] = compute_row(w, to);
    }
    return w->routes[to][from];
}

uint32_t hop_after(const world *w, uint32_t from, uint32_t to)
{
    return w->forwards ? route_next(w, from, to) : to;
}

uint32_t hop_before(const world *w, uint32_t from, uint32_t to, uint32_t node)
{
    for (uint32_t next; (next = hop_after(w, from, to)) != node;) {
        from = next;
    }
    return from;
}
