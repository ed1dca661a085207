/*
 * Coherence without a search, if each value that was read has one write: in O(n log n), however
 * many clients there are.
 *
 * After: P. Gibbons, E. Korach, "Testing Shared Memories", SIAM J. Comput. 26(4), 1997.
 *
 * A write and the reads of its value form a cluster, as in memory_zones.c. If a client goes from
 * one cluster of an object to another one, the first one must precede the second. So there is an
 * order if and only if no client reads a value before it writes it, none returns to the initial
 * value, and these precedences have no cycle.
 */
#include "check/memory_order.h"

#include "base/map.h"

#include <stdlib.h>

/* An access that counts, and its place among all of them. */
typedef struct member {
    const memory_access *access;
    uint32_t place;
} member;

typedef struct cluster {
    uint32_t last_edge; /* 1 + the index of the last one that begins here; 0: none does */
    uint32_t before;    /* number of edges that end here */
    bool is_initial;
} cluster;

typedef struct edge {
    uint32_t to, previous; /* previous: as `last_edge` */
} edge;

typedef struct cluster_graph {
    cluster *clusters;
    edge *edges;
    uint32_t cluster_count, edge_count;
    uint32_t *cluster_of; /* by place */
} cluster_graph;

static bool have_same_value(const member *a, const member *b)
{
    return a->access->object == b->access->object && a->access->value == b->access->value;
}

/* Writes come first. */
static int by_object_and_value(const void *a, const void *b)
{
    const memory_access *x = ((const member *)a)->access, *y = ((const member *)b)->access;
    if (x->object != y->object) {
        return x->object < y->object ? -1 : 1;
    }
    if (x->value != y->value) {
        return x->value < y->value ? -1 : 1;
    }
    return (int)y->is_write - (int)x->is_write;
}

/* Sorts the members. A write whose value nobody has read is a cluster by itself. */
static memory_answer find_clusters(cluster_graph *g, member *all, uint32_t count)
{
    qsort(all, count, sizeof *all, by_object_and_value);
    for (uint32_t i = 0, end; i < count; i = end) {
        uint32_t writes = 0;
        for (end = i; end < count && have_same_value(&all[end], &all[i]); end++) {
            writes += all[end].access->is_write;
        }
        const bool is_read = writes < end - i, is_initial = is_read && all[i].access->value == 0;
        if (is_read && writes + is_initial != 1) {
            return writes + is_initial == 0 ? MEMORY_CONTRADICTORY : MEMORY_UNKNOWN;
        }
        for (uint32_t k = i; k < end; k++) {
            if (k == i || !is_read) {
                g->clusters[g->cluster_count++].is_initial = is_initial;
            }
            g->cluster_of[all[k].place] = g->cluster_count - 1;
        }
    }
    return MEMORY_EXPLAINED;
}

/* The client has been at the cluster `from`. Returns false if its next access contradicts that. */
static bool add_edge(cluster_graph *g, uint32_t from, uint32_t to, bool is_write)
{
    if (from == to) {
        return !is_write;
    }
    g->edges[g->edge_count++] = (edge){to, g->clusters[from].last_edge};
    g->clusters[from].last_edge = g->edge_count;
    g->clusters[to].before++;
    return !g->clusters[to].is_initial;
}

/* No later access of a client waits for a write that has not ended. */
static bool add_edges(cluster_graph *g, const memory_access *const *accesses, uint32_t count)
{
    map *last = map_new(); /* client and object -> cluster */
    bool fits = true;
    for (uint32_t i = 0; i < count && fits; i++) {
        const memory_access *a = accesses[i];
        const uint64_t key = (uint64_t)a->client << 32 | a->object;
        int64_t from;
        fits = !map_get(last, key, &from) ||
               add_edge(g, (uint32_t)from, g->cluster_of[i], a->is_write);
        if (a->done != MEMORY_NEVER) {
            map_put(last, key, g->cluster_of[i]);
        }
    }
    map_free(last);
    return fits;
}

/* A. B. Kahn, "Topological Sorting of Large Networks", CACM 5(11), 1962. Uses up `before`. */
static bool has_cycle(cluster_graph *g)
{
    uint32_t *sorted = g_new(uint32_t, g->cluster_count + 1), count = 0;
    for (uint32_t i = 0; i < g->cluster_count; i++) {
        if (g->clusters[i].before == 0) {
            sorted[count++] = i;
        }
    }
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t k = g->clusters[sorted[i]].last_edge; k > 0; k = g->edges[k - 1].previous) {
            if (--g->clusters[g->edges[k - 1].to].before == 0) {
                sorted[count++] = g->edges[k - 1].to;
            }
        }
    }
    g_free(sorted);
    return count < g->cluster_count;
}

memory_answer memory_clusters_judge(const memory_access *const *accesses, uint32_t count,
                                    uint64_t until)
{
    const memory_access **kept = g_new(const memory_access *, count + 1);
    member *members = g_new(member, count + 1);
    uint32_t size = 0;
    bool needs_more = false; /* than coherence for independent clients */
    for (uint32_t i = 0; i < count; i++) {
        const memory_access *a = accesses[i];
        needs_more |= a->object != accesses[0]->object || a->group != a->client;
        if (a->is_write || a->done <= until) {
            members[size] = (member){a, size};
            kept[size++] = a;
        }
    }
    cluster_graph g = {.clusters = g_new0(cluster, size + 1),
                       .edges = g_new(edge, size + 1),
                       .cluster_of = g_new(uint32_t, size + 1)};
    memory_answer answer = find_clusters(&g, members, size);
    if (answer == MEMORY_EXPLAINED) {
        answer = !add_edges(&g, kept, size) || has_cycle(&g) ? MEMORY_CONTRADICTORY
                 : needs_more                                ? MEMORY_UNKNOWN
                                                             : MEMORY_EXPLAINED;
    }
    g_free(g.clusters);
    g_free(g.edges);
    g_free(g.cluster_of);
    g_free(members);
    g_free(kept);
    return answer;
}
