/*
 * The cost of an election on a ring depends on the order of the IDs. The experiments change the
 * order that dasim_ring_node() returns, but keep all links, because a leader may broadcast.
 */
#include "complexity/internal.h"

#include "base/rng.h"

enum { PROBE_NODES = 5 }; /* with fewer, almost every node is a neighbour */

uint32_t *cost_ring(const experiment *e, uint32_t n)
{
    uint32_t *ring = g_new(uint32_t, n);
    for (uint32_t i = 0; i < n; i++) {
        ring[i] = e->order == ORDER_DESCENDING ? n - 1 - i : i;
    }
    rng_key key = rng_key_of(e->order, n, 0);
    for (uint32_t i = n - 1; e->order >= ORDER_RANDOM && i > 0; i--) {
        uint64_t other = rng_below(rng_draw(key, i), i + 1);
        uint32_t node = ring[other];
        ring[other] = ring[i];
        ring[i] = node;
    }
    return ring;
}

typedef struct probe {
    uint32_t nodes;
    uint64_t digest;     /* of the senders and receivers of all messages */
    uint64_t types, far; /* a bit for each type that was sent: at all; to an ID that is not next */
} probe;

static void on_record(void *self, const world *w, const record *r)
{
    probe *p = self;
    (void)w;
    if (r->kind == RECORD_SEND && r->node != r->peer) {
        uint64_t type = UINT64_C(1) << (r->type % 64);
        uint32_t distance = (r->peer + p->nodes - r->node) % p->nodes;
        p->digest = rng_draw(rng_key_of(p->digest, r->node, r->peer), 0);
        p->types |= type;
        p->far |= distance == 1 || distance == p->nodes - 1 ? 0 : type;
    }
}

/* All nodes start an election. If the run fails, the experiment itself will report that. */
static probe run_probe(const experiment *e, uint64_t order)
{
    uint32_t nodes_max = e->algorithm->nodes_max;
    probe p = {.nodes = nodes_max > 0 ? MIN(nodes_max, PROBE_NODES) : PROBE_NODES};
    experiment ordered = *e;
    ordered.order = order;
    measured_run run;
    char *error = NULL;
    char *text =
        cost_scenario(e, p.nodes, "", "duration = '60s', faults = { at('10ms', elect(any())) }");
    measured_run_start(&ordered, text, 1, &(observer){&p, on_record}, &run, &error);
    measured_run_clear(&run);
    g_free(error);
    g_free(text);
    return p;
}

ring_use cost_ring_use(const experiment *e)
{
    if (!algorithm_provides(e->algorithm, DASIM_ELECTION)) {
        return RING_NONE;
    }
    const ring_use *known = g_hash_table_lookup(e->cache, "ring use");
    if (known) {
        return *known;
    }
    probe ascending = run_probe(e, ORDER_ASCENDING), descending = run_probe(e, ORDER_DESCENDING);
    ring_use use = ascending.digest != descending.digest ? RING_OF_SCENARIO
                   : ascending.types != ascending.far    ? RING_OF_IDS
                                                         : RING_NONE;
    g_hash_table_insert(e->cache, g_strdup("ring use"), g_memdup2(&use, sizeof use));
    return use;
}
