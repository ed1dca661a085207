/*
 * No deadlock: clients never wait in a cycle for resources that they hold.
 *
 * If a client waits although no client holds the resource, it waits for messages: a token, a reply,
 * or votes. Records do not show from whom, so such clients may wait for each other. Then the
 * property is inconclusive.
 *
 * A cycle violates the property even if it ends later, because a lease expires, a node crashes or a
 * victim releases its resource. Whether every request is granted is another property.
 *
 * A new cycle leads through the client that got the last edge, so the search starts there. It waits
 * until time passes: a cycle that ends at the instant at which it begins depends on the order of
 * the records, which means nothing.
 *
 * A reader waits for other readers only if a writer is before it in the queue, which only later
 * grants show. So a cycle with such an edge is a candidate. It was no deadlock if one of these
 * readers receives its resource before any writer does. If no grant follows, the candidate is a
 * deadlock, unless a fault can explain that: the node of such a reader has lost a message since its
 * last grant, or a node stays paused. Then the property is inconclusive.
 *
 * The state is not flat: processes become clients during the run.
 */
#include "check/safety.h"
#include "check/wait_graph.h"

/* A client that may have closed a cycle. */
typedef struct suspect {
    uint32_t client;
    uint64_t record;
    int64_t at;
} suspect;

typedef struct candidate {
    uint32_t client; /* the suspect; it has at most one candidate */
    GArray *guesses; /* wait_edge: of the readers that are perhaps not behind a writer */
    finding violation;
} candidate;

typedef struct deadlocks {
    wait_graph *graph;
    uint32_t component, resources;
    GArray *suspects;   /* suspect: all of the same instant */
    GArray *candidates; /* candidate: the oldest first */
    bool *has_lost;     /* by node: a message from or to it, since its last grant */
    bool has_grant;
} deadlocks;

static void start(void *state, const world *w)
{
    deadlocks *self = state;
    self->graph = wait_graph_new(w);
    self->component = world_component(w, DASIM_MUTEX);
    self->resources = world_config_of(w)->resources;
    self->suspects = g_array_new(FALSE, FALSE, sizeof(suspect));
    self->candidates = g_array_new(FALSE, FALSE, sizeof(candidate));
    self->has_lost = g_new0(bool, world_nodes(w));
}

static void clear_candidate(candidate *c)
{
    g_array_free(c->guesses, TRUE);
    finding_clear(&c->violation);
}

static void clear(void *state)
{
    deadlocks *self = state;
    wait_graph_free(self->graph);
    g_free(self->has_lost);
    g_array_free(self->suspects, TRUE);
    for (guint i = 0; i < self->candidates->len; i++) {
        clear_candidate(&g_array_index(self->candidates, candidate, i));
    }
    g_array_free(self->candidates, TRUE);
}

static void report(const candidate *c, finding *v)
{
    *v = c->violation;
    v->reason = g_strdup(v->reason);
}

static GArray *guesses_of(const wait_graph *graph, const GArray *cycle)
{
    GArray *guesses = g_array_new(FALSE, FALSE, sizeof(wait_edge));
    for (guint i = 0; i < cycle->len; i++) {
        wait_edge edge = g_array_index(cycle, wait_edge, i);
        uint32_t holder = g_array_index(cycle, wait_edge, (i + 1) % cycle->len).client;
        if (wait_graph_both_read(graph, edge, holder)) {
            g_array_append_val(guesses, edge);
        }
    }
    return guesses;
}

static bool has_candidate(const deadlocks *self, uint32_t client)
{
    for (guint i = 0; i < self->candidates->len; i++) {
        if (g_array_index(self->candidates, candidate, i).client == client) {
            return true;
        }
    }
    return false;
}

/* Returns true if the suspect is in a cycle without guesses. */
static bool closed_cycle(deadlocks *self, const suspect *s, finding *v)
{
    GArray *cycle = wait_graph_cycle(self->graph, s->client);
    if (cycle == NULL) {
        return false;
    }
    candidate new = {s->client,
                     guesses_of(self->graph, cycle),
                     {VERDICT_VIOLATED, s->record, s->at,
                      wait_graph_sentence(self->graph, cycle, s->at)}};
    g_array_free(cycle, TRUE);
    bool is_certain = new.guesses->len == 0;
    if (is_certain) {
        report(&new, v);
    }
    if (is_certain || has_candidate(self, s->client)) {
        clear_candidate(&new);
    } else {
        g_array_append_val(self->candidates, new);
    }
    return is_certain;
}

/* The newest suspect first: if it is in the cycle, it closed the cycle. */
static bool check_suspects(deadlocks *self, finding *v)
{
    bool found = false;
    for (guint i = self->suspects->len; i-- > 0 && !found;) {
        found = closed_cycle(self, &g_array_index(self->suspects, suspect, i), v);
    }
    return found;
}

static void add_suspect(deadlocks *self, uint32_t client, const record *r)
{
    if (client != NOBODY && wait_graph_holds_and_waits(self->graph, client)) {
        suspect new = {client, r->number, r->at};
        g_array_append_val(self->suspects, new);
    }
}

/* Clients that wait for the resource can be behind this request, and so wait for its readers. */
static void on_request_to_write(deadlocks *self, const record *r, uint32_t resource)
{
    uint32_t reader;
    for (uint32_t i = 0; (reader = wait_graph_reader(self->graph, resource, i)) != NOBODY; i++) {
        add_suspect(self, reader, r);
    }
}

/* Removes the guesses that a grant confirms. Returns false if it shows that one was wrong. */
static bool check_guesses(const wait_graph *graph, GArray *guesses, uint32_t node,
                          uint32_t resource)
{
    bool reads = wait_graph_node_reads(graph, node, resource);
    for (guint i = guesses->len; i-- > 0;) {
        wait_edge guess = g_array_index(guesses, wait_edge, i);
        if (guess.resource == resource && !reads) {
            g_array_remove_index(guesses, i);
        } else if (guess.resource == resource && wait_graph_node(graph, guess.client) == node) {
            return false;
        }
    }
    return true;
}

static bool on_granted(deadlocks *self, const record *r, uint32_t resource, finding *v)
{
    self->has_grant = true;
    self->has_lost[r->node] = false;
    for (guint i = 0; i < self->candidates->len;) {
        candidate *c = &g_array_index(self->candidates, candidate, i);
        if (!check_guesses(self->graph, c->guesses, r->node, resource)) {
            add_suspect(self, c->client, r); /* it can be in another cycle */
            clear_candidate(c);
            g_array_remove_index(self->candidates, i);
        } else if (c->guesses->len == 0) {
            report(c, v);
            return true;
        } else {
            i++;
        }
    }
    return false;
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    deadlocks *self = state;
    if (r->kind == RECORD_LOST && r->node < world_nodes(w) && r->peer < world_nodes(w)) {
        self->has_lost[r->node] = self->has_lost[r->peer] = true;
    }
    if (self->suspects->len > 0 && r->at > g_array_index(self->suspects, suspect, 0).at) {
        if (check_suspects(self, v)) {
            return true;
        }
        g_array_set_size(self->suspects, 0);
    }
    uint32_t resource, client = wait_graph_record(self->graph, r);
    lock_step change = lock_step_of(self->component, self->resources, r, &resource);
    if (change == LOCK_ACQUIRE && r->type == DASIM_ACQUIRE) {
        on_request_to_write(self, r, resource);
    }
    add_suspect(self, client, r);
    return change == LOCK_GRANTED && on_granted(self, r, resource, v);
}

/* Can a fault be the reason why a reader of the cycle has not received its resource? */
static bool fault_explains(const deadlocks *self, const world *w, const candidate *c)
{
    bool explains = false;
    for (guint i = 0; i < c->guesses->len; i++) {
        uint32_t reader = g_array_index(c->guesses, wait_edge, i).client;
        explains |= self->has_lost[wait_graph_node(self->graph, reader)];
    }
    for (uint32_t node = 0; node < world_nodes(w) && !explains; node++) {
        explains = world_is_paused(w, node);
    }
    return explains;
}

/* The suspects stay: `dasim explore` asks for the verdict of one state twice. */
static void finish(void *state, const world *w, finding *result)
{
    const deadlocks *self = state;
    wait_edge edge;
    result->is_empty = !self->has_grant;
    if (check_suspects(state, result)) {
        return;
    }
    for (guint i = 0; i < self->candidates->len; i++) {
        const candidate *c = &g_array_index(self->candidates, candidate, i);
        if (!fault_explains(self, w, c)) {
            report(c, result);
            return;
        }
    }
    if (self->candidates->len > 0) {
        result->verdict = VERDICT_INCONCLUSIVE;
        result->reason = g_strdup(
            "clients wait in a cycle if a reader is behind a writer; records do not show whether "
            "it is, or whether it waits because of a lost message or a paused node");
    } else if (wait_graph_without_holder(self->graph, &edge)) {
        result->verdict = VERDICT_INCONCLUSIVE;
        result->reason =
            g_strdup_printf("node %" PRIu32 " waits for resource %" PRIu32
                            ", which no client holds; records do "
                            "not show whether nodes wait for each other's votes or replies",
                            wait_graph_node(self->graph, edge.client), edge.resource);
    }
}

static const safety_rule rule = {
    .records = WAIT_RECORDS | RECORDS(RECORD_LOST),
    .size = sizeof(deadlocks),
    .start = start,
    .step = step,
    .finish = finish,
    .clear = clear,
};

const property no_deadlock = {
    .name = "no_deadlock",
    .subject = "grant",
    .statement = "clients never wait in a cycle for resources that they hold",
    .reference = "E. Coffman, M. Elphick, A. Shoshani, \"System Deadlocks\", ACM Computing Surveys "
                 "3(2), 1971",
    .service = DASIM_MUTEX,
    .rule = &rule,
    .deciding = WAIT_RECORDS,
    SAFETY_FUNCTIONS,
};
