/*
 * No phantom deadlock: a client that reports a deadlock (DEADLOCK) is in a cycle of the wait-for
 * graph at that moment.
 *
 * The graph is that of simulated time, which no detector can see. If several clients report a
 * deadlock at the same instant, all are right, although the first victim ends the cycle: the order
 * of their records means nothing. The state is not flat: processes become clients during the run.
 */
#include "check/safety.h"
#include "check/wait_graph.h"

typedef struct reports {
    wait_graph *graph;
    uint32_t component, resources, nodes;
    int64_t ended_at; /* the last instant at which a cycle ended */
    bool *was_in;     /* by node: it was in a cycle until then */
    bool has_report;
} reports;

static void start(void *state, const world *w)
{
    reports *self = state;
    self->graph = wait_graph_new(w);
    self->component = world_component(w, DASIM_MUTEX);
    self->resources = world_config_of(w)->resources;
    self->nodes = world_nodes(w);
    self->ended_at = -1;
    self->was_in = g_new0(bool, self->nodes);
}

static void clear(void *state)
{
    reports *self = state;
    wait_graph_free(self->graph);
    g_free(self->was_in);
}

/* A client of the node that waits; the node itself if there is none. */
static uint32_t waiting_client(const wait_graph *graph, uint32_t node)
{
    for (uint32_t id = 0; id < wait_graph_clients(graph); id++) {
        if (wait_graph_node(graph, id) == node && wait_graph_waits(graph, id)) {
            return id;
        }
    }
    return node;
}

static char *sentence(const wait_graph *graph, const record *r)
{
    uint32_t client = waiting_client(graph, r->node), end = wait_graph_end(graph, client);
    GString *text = g_string_new(NULL);
    g_string_append_printf(text, "at %s node %" PRIu32 " reports a deadlock, but ",
                           duration_format(r->at).text, r->node);
    if (!wait_graph_waits(graph, client)) {
        g_string_append(text, "does not wait for a resource");
    } else if (end == NOBODY) {
        g_string_append(text, "is not in a cycle");
    } else if (end == client) {
        g_string_append(text, "no client holds the resource that it waits for");
    } else {
        uint32_t node = wait_graph_node(graph, end);
        g_string_append_printf(text,
                               "the chain of waiting clients ends at %snode %" PRIu32 ", which %s",
                               node == end ? "" : "a process of ", node,
                               wait_graph_waits(graph, end) ? "waits for no holder"
                                                            : "does not wait");
    }
    return g_string_free(text, FALSE);
}

/* Called before a record that may end a cycle. */
static void remember_cycles(reports *self, const record *r)
{
    if (r->at != self->ended_at && wait_graph_in_cycle(self->graph, r->node)) {
        self->ended_at = r->at;
        for (uint32_t i = 0; i < self->nodes; i++) {
            self->was_in[i] = wait_graph_in_cycle(self->graph, i);
        }
    }
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    reports *self = state;
    uint32_t resource;
    lock_step change = lock_step_of(self->component, self->resources, r, &resource);
    if (change != LOCK_ACQUIRE && change != LOCK_DEADLOCK) {
        remember_cycles(self, r);
    }
    wait_graph_record(self->graph, r);
    self->has_report |= change == LOCK_DEADLOCK;
    if (change != LOCK_DEADLOCK || wait_graph_in_cycle(self->graph, r->node) ||
        (r->at == self->ended_at && self->was_in[r->node])) {
        return false;
    }
    v->reason = sentence(self->graph, r);
    return true;
}

static void finish(void *state, const world *w, finding *result)
{
    (void)w;
    const reports *self = state;
    result->is_empty = !self->has_report;
}

static const safety_rule rule = {
    .records = WAIT_RECORDS,
    .size = sizeof(reports),
    .start = start,
    .step = step,
    .finish = finish,
    .clear = clear,
};

const property no_phantom_deadlock = {
    .name = "no_phantom_deadlock",
    .subject = "report of a deadlock",
    .statement = "a client that reports a deadlock is in a cycle at that moment",
    .reference = "K. M. Chandy, J. Misra, L. M. Haas, \"Distributed Deadlock Detection\", ACM TOCS "
                 "1(2), 1983",
    .service = DASIM_MUTEX,
    .applies = deadlock_detector,
    .rule = &rule,
    SAFETY_FUNCTIONS,
};
