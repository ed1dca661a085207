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
 * A cycle in which a reader waits for a reader is a candidate until later records decide it
 * (wait_case.h). If they cannot, the property is inconclusive.
 *
 * The state is not flat: processes become clients during the run.
 */
#include "check/safety.h"
#include "check/wait_case.h"

/* A client that may have closed a cycle. */
typedef struct suspect {
    uint32_t client;
    uint64_t record;
    int64_t at;
} suspect;

typedef struct candidate {
    wait_case *cycles;
    moment_of_run since;
} candidate;

typedef struct deadlocks {
    wait_graph *graph;
    uint32_t component, resources;
    GArray *suspects;      /* suspect: all of the same instant */
    GArray *candidates;    /* candidate: the oldest first */
    moment_of_run unknown; /* of the first candidate that records cannot decide; record 0: none */
    moment_of_run last_suspect;
    bool has_grant, has_reader;
} deadlocks;

static void start(void *state, const world *w)
{
    deadlocks *self = state;
    self->component = property_component(world_config_of(w), &no_deadlock);
    self->graph = wait_graph_new(w, self->component);
    self->resources = world_config_of(w)->resources;
    self->suspects = g_array_new(FALSE, FALSE, sizeof(suspect));
    self->candidates = g_array_new(FALSE, FALSE, sizeof(candidate));
}

static void observe_messages(void *state, world *w)
{
    wait_graph_observe_messages(((deadlocks *)state)->graph, w);
}

static void clear(void *state)
{
    deadlocks *self = state;
    wait_graph_free(self->graph);
    g_array_free(self->suspects, TRUE);
    for (guint i = 0; i < self->candidates->len; i++) {
        wait_case_free(g_array_index(self->candidates, candidate, i).cycles);
    }
    g_array_free(self->candidates, TRUE);
}

/* Reports the candidate if it is shown. */
static wait_evidence judge_candidate(const deadlocks *self, const candidate *c, const world *w,
                                     const run_end *end, finding *v)
{
    wait_evidence evidence = wait_case_evidence(c->cycles, w, end);
    if (evidence == WAIT_SHOWN) {
        GArray *cycle = wait_case_cycle(c->cycles, w, end);
        *v = (finding){VERDICT_VIOLATED, c->since.record, c->since.at,
                       wait_graph_sentence(self->graph, cycle, c->since.at)};
        g_array_free(cycle, TRUE);
    }
    return evidence;
}

static bool has_candidate(const deadlocks *self, const wait_case *cycles)
{
    for (guint i = 0; i < self->candidates->len; i++) {
        if (wait_case_equals(g_array_index(self->candidates, candidate, i).cycles, cycles)) {
            return true;
        }
    }
    return false;
}

/* Hundreds of readers can make hundreds of candidates, each with an edge for each pair. */
static bool has_room(const deadlocks *self)
{
    enum { EDGES_MAX = 20000 };
    uint64_t edges = 0;
    for (guint i = 0; i < self->candidates->len; i++) {
        edges += wait_case_edges(g_array_index(self->candidates, candidate, i).cycles);
    }
    return edges < EDGES_MAX;
}

/* Returns true if the suspect is in a cycle that needs no further evidence. */
static bool closed_cycle(deadlocks *self, const suspect *s, finding *v)
{
    candidate new = {wait_case_of_client(self->graph, s->client), {s->record, s->at}};
    if (new.cycles == NULL) {
        return false;
    }
    bool is_shown = judge_candidate(self, &new, NULL, NULL, v) == WAIT_SHOWN;
    if (is_shown || has_candidate(self, new.cycles)) {
        wait_case_free(new.cycles);
    } else if (!has_room(self)) {
        self->unknown = self->unknown.record > 0 ? self->unknown : new.since;
        wait_case_free(new.cycles);
    } else {
        g_array_append_val(self->candidates, new);
    }
    return is_shown;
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
        self->last_suspect = (moment_of_run){r->number, r->at};
    }
}

/* Other clients than the one that makes a request can now wait for the readers of the resource:
 * those behind a writer, and the processes of the same node. */
static void suspect_readers(deadlocks *self, const record *r, uint32_t resource)
{
    uint32_t reader;
    for (uint32_t i = 0; (reader = wait_graph_reader(self->graph, resource, i)) != NOBODY; i++) {
        add_suspect(self, reader, r);
    }
}

/* Returns true if the record shows that a candidate was a deadlock. */
static bool check_candidates(deadlocks *self, const record *r, finding *v)
{
    for (guint i = 0; i < self->candidates->len;) {
        const candidate *c = &g_array_index(self->candidates, candidate, i);
        wait_evidence evidence =
            wait_case_record(c->cycles, r) ? judge_candidate(self, c, NULL, NULL, v) : WAIT_OPEN;
        if (evidence == WAIT_SHOWN) {
            return true;
        }
        if (evidence == WAIT_UNKNOWN && self->unknown.record == 0) {
            self->unknown = c->since;
        }
        if (evidence == WAIT_OPEN) {
            i++;
        } else {
            wait_case_free(c->cycles);
            g_array_remove_index(self->candidates, i);
        }
    }
    return false;
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    deadlocks *self = state;
    if (self->suspects->len > 0 && r->at > g_array_index(self->suspects, suspect, 0).at) {
        if (check_suspects(self, v)) {
            return true;
        }
        g_array_set_size(self->suspects, 0);
    }
    if (check_candidates(self, r, v)) {
        return true;
    }
    uint32_t resource, client = wait_graph_record(self->graph, r);
    lock_step change = lock_step_of(self->component, self->resources, r, &resource);
    if (change == LOCK_ACQUIRE && (r->type == DASIM_ACQUIRE || client == NOBODY)) {
        suspect_readers(self, r, resource);
    }
    add_suspect(self, client, r);
    self->has_reader |= change == LOCK_ACQUIRE && r->type == DASIM_ACQUIRE_SHARED;
    self->has_grant |= change == LOCK_GRANTED;
    return false;
}

/* Finds a cycle that is no candidate: there was no room for it, or it was closed by the arrival of
 * a request to read. */
static bool has_cycle_at_end(const deadlocks *self, const world *w, finding *v)
{
    bool has = false;
    for (uint32_t id = 0; id < wait_graph_clients(self->graph) && !has; id++) {
        candidate last = {wait_case_at_end(self->graph, id, w), self->last_suspect};
        has = last.cycles && judge_candidate(self, &last, w, safety_end(self), v) == WAIT_SHOWN;
        wait_case_free(last.cycles);
    }
    return has;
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
    moment_of_run since = self->unknown;
    wait_evidence best = since.record > 0 ? WAIT_UNKNOWN : WAIT_ABSENT;
    for (guint i = 0; i < self->candidates->len; i++) {
        const candidate *c = &g_array_index(self->candidates, candidate, i);
        wait_evidence evidence = judge_candidate(self, c, w, safety_end(state), result);
        if (evidence == WAIT_SHOWN) {
            return;
        }
        since = evidence > best ? c->since : since;
        best = MAX(best, evidence);
    }
    if (self->has_reader && has_cycle_at_end(self, w, result)) {
        return;
    }
    if (best != WAIT_ABSENT) {
        *result = wait_case_doubt(best, since, "clients may wait in a cycle");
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
    .records = WAIT_RECORDS | MESSAGE_RECORDS,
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
    .observe_messages = observe_messages,
    SAFETY_FUNCTIONS,
};
