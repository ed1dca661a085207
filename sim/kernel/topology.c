/*
 * The topology: for each node the list of its neighbours in ascending order, all in one array.
 * There is no list if every node has a link to every other node.
 */
#include "kernel/internal.h"

typedef struct edge_list {
    uint32_t (*edges)[2];
    uint64_t count, capacity;
    uint32_t nodes;
} edge_list;

static void add(edge_list *list, uint32_t a, uint32_t b)
{
    if (a == b || a >= list->nodes || b >= list->nodes) {
        return;
    }
    if (list->count == list->capacity) {
        list->capacity = list->capacity ? list->capacity * 2 : 64;
        list->edges = realloc(list->edges, list->capacity * sizeof *list->edges);
        NEED_MEMORY(list->edges != NULL);
    }
    list->edges[list->count][0] = a;
    list->edges[list->count++][1] = b;
}

/* The last row can be shorter. In a torus, the ends of each row and column are connected. */
static void add_grid(edge_list *list, uint32_t width, bool wrap)
{
    uint32_t n = list->nodes;
    width = width < n ? width : n;
    for (uint32_t i = 0; i < n; i++) {
        uint32_t x = i % width;
        if (x + 1 < width && i + 1 < n) {
            add(list, i, i + 1);
        } else if (wrap) {
            add(list, i, i - x);
        }
        if (i + width < n) {
            add(list, i, i + width);
        } else if (wrap) {
            add(list, i, x);
        }
    }
}

/* Each node gets a link to a random lower node, so the graph is connected. Each other pair gets a
 * link with the given probability. */
static void add_random(world *w, edge_list *list, uint64_t probability)
{
    for (uint32_t i = 1; i < list->nodes; i++) {
        uint32_t parent = (uint32_t)choose(w, PURPOSE_TOPOLOGY, i, 0, i);
        add(list, parent, i);
        for (uint32_t j = 0; j < i; j++) {
            uint64_t draw = choose(w, PURPOSE_TOPOLOGY, pair_key(j + 1, i), 1, 0);
            if (j != parent && (probability == UINT64_MAX || draw < probability)) {
                add(list, j, i);
            }
        }
    }
}

static uint32_t node_at(const topology *t, uint32_t position)
{
    return t->ring ? t->ring[position] : position;
}

uint32_t ring_node(const world *w, uint64_t position)
{
    return node_at(&w->config.network.shape, (uint32_t)(position % w->node_count));
}

uint32_t ring_position(const world *w, uint32_t node)
{
    return w->ring_positions ? w->ring_positions[node] : node;
}

/* The inverse of the list `ring`. */
static void index_ring(world *w)
{
    if (w->config.network.shape.ring) {
        w->ring_positions = kernel_allocate(w->node_count * sizeof *w->ring_positions);
        for (uint32_t i = 0; i < w->node_count; i++) {
            w->ring_positions[ring_node(w, i)] = i;
        }
    }
}

/* Adds nothing for a random graph, whose links depend on the seed. */
static void fill(const topology *t, edge_list *list)
{
    uint32_t n = list->nodes;
    for (uint32_t i = 1; i < n; i++) {
        if (t->kind == TOPOLOGY_RING) {
            add(list, node_at(t, i - 1), node_at(t, i));
        } else if (t->kind == TOPOLOGY_LINE) {
            add(list, i - 1, i);
        } else if (t->kind == TOPOLOGY_STAR) {
            add(list, 0, i);
        } else if (t->kind == TOPOLOGY_TREE) {
            add(list, (i - 1) / t->a, i);
        }
    }
    if (t->kind == TOPOLOGY_RING && n > 2) {
        add(list, node_at(t, n - 1), node_at(t, 0));
    } else if (t->kind == TOPOLOGY_GRID || t->kind == TOPOLOGY_TORUS) {
        add_grid(list, t->a, t->kind == TOPOLOGY_TORUS);
    }
    for (uint32_t i = 0; t->kind == TOPOLOGY_EDGES && i < t->edge_count; i++) {
        add(list, t->edges[i][0], t->edges[i][1]);
    }
}

void topology_each_link(const topology *t, uint32_t nodes,
                        void (*see)(void *context, uint32_t a, uint32_t b), void *context)
{
    edge_list list = {.nodes = nodes};
    fill(t, &list);
    for (uint64_t i = 0; i < list.count; i++) {
        see(context, list.edges[i][0], list.edges[i][1]);
    }
    free(list.edges);
}

/* Returns first[]: the list of node i begins at first[i + 1] and ends at first[i + 2]. */
static uint32_t *count_degrees(const edge_list *list)
{
    uint32_t *first = kernel_allocate((list->nodes + 2u) * sizeof *first);
    for (uint64_t i = 0; i < list->count; i++) {
        first[list->edges[i][0] + 2]++;
        first[list->edges[i][1] + 2]++;
    }
    for (uint32_t i = 2; i < list->nodes + 2; i++) {
        first[i] += first[i - 1];
    }
    return first;
}

/* Builds the lists of neighbours, without duplicates. Links are symmetric: node i is added to the
 * lists of its neighbours, for i in ascending order, so all lists are sorted. */
static void build_lists(world *w, const edge_list *list)
{
    uint32_t n = list->nodes;
    uint32_t *first = count_degrees(list), *next = count_degrees(list);
    uint32_t *all = kernel_allocate((list->count * 2 + 1) * sizeof *all);
    uint32_t *sorted = kernel_allocate((list->count * 2 + 1) * sizeof *sorted);
    for (uint64_t i = 0; i < list->count; i++) {
        all[first[list->edges[i][0] + 1]++] = list->edges[i][1];
        all[first[list->edges[i][1] + 1]++] = list->edges[i][0];
    }
    for (uint32_t i = 0; i < n; i++) {
        for (uint32_t k = first[i]; k < first[i + 1]; k++) {
            uint32_t end = next[all[k] + 1];
            if (end == first[all[k]] || sorted[end - 1] != i) { /* not a duplicate */
                sorted[end] = i;
                next[all[k] + 1]++;
            }
        }
    }
    uint32_t kept = 0;
    for (uint32_t i = 0; i < n; i++) {
        uint32_t begin = first[i], end = next[i + 1];
        first[i] = kept;
        memmove(sorted + kept, sorted + begin, (end - begin) * sizeof *sorted);
        kept += end - begin;
    }
    first[n] = kept;
    for (uint32_t i = 0; i < n; i++) {
        uint32_t links = first[i + 1] - first[i];
        w->most_links = links > w->most_links ? links : w->most_links;
    }
    free(next);
    free(all);
    w->neighbour_first = first;
    w->neighbours = constant_new(sorted, neighbours_bytes(w));
    w->has_topology = true;
    free(sorted);
}

const char *topology_build(world *w)
{
    const topology *t = &w->config.network.shape;
    index_ring(w);
    if (t->kind == TOPOLOGY_FULL) {
        return NULL;
    }
    bool needs_width = t->kind == TOPOLOGY_GRID || t->kind == TOPOLOGY_TORUS;
    if ((needs_width || t->kind == TOPOLOGY_TREE) && t->a == 0) {
        return "topology: width or arity is 0";
    }
    if (t->kind == TOPOLOGY_RANDOM && w->node_count > 20000) {
        return "topology: a random graph has at most 20,000 nodes";
    }
    edge_list list = {.nodes = w->node_count};
    fill(t, &list);
    if (t->kind == TOPOLOGY_RANDOM) {
        add_random(w, &list, t->probability);
    }
    if (list.count > UINT32_MAX / 2) {
        free(list.edges);
        return "topology: more than 2^31 links";
    }
    build_lists(w, &list);
    free(list.edges);
    return NULL;
}

const uint32_t *world_neighbours(const world *w, uint32_t node, uint32_t *count)
{
    if (w->neighbours == NULL) {
        *count = w->node_count - 1;
        return NULL;
    }
    uint32_t first = w->neighbour_first[node];
    *count = w->neighbour_first[node + 1] - first;
    return w->neighbours + first;
}
