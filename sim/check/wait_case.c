/* Keeps the edges that a client could reach at one moment, and collects the evidence for them. */
#include "check/wait_case.h"

#include "check/wait_graph_internal.h"

typedef struct case_edge {
    wait_edge from;
    uint32_t to;
    wait_evidence evidence;
    /* If it begins at a reader, and readers hold the resource: */
    uint64_t request;   /* the record of the request to read */
    bool is_followed;   /* false: a request that counts as delivered can be in flight */
    bool is_to_writer;  /* `to` does not hold the resource, but waits to write it */
    bool has_ended;     /* the holder has left, or one of the nodes has crashed, ... */
    bool was_delivered; /* ... and the request was delivered before */
} case_edge;

struct wait_case {
    const wait_graph *graph;
    GArray *subjects; /* uint32_t: the clients that may be in a cycle */
    GArray *edges;    /* case_edge */
};

static case_edge *edge_at(const wait_case *c, guint i)
{
    return &g_array_index(c->edges, case_edge, i);
}

/* ------------------------------------------------------------------------------------ the edges */

static const read_request *request_of(const wait_graph *g, wait_edge from)
{
    return read_requests_find(&g->reads, wait_graph_node(g, from.client), from.resource);
}

/* Many readers have many edges for the same resource, and the search is needed only once. */
static uint32_t oldest_writer(const wait_case *c, uint32_t resource)
{
    const wait_edge *last = c->edges->len > 0 ? &edge_at(c, c->edges->len - 1)->from : NULL;
    return last && last->resource == resource && last->writers > 0
               ? last->oldest_writer
               : wait_graph_oldest_writer(c->graph, resource);
}

static void add_edge(wait_case *c, wait_edge from, uint32_t to, bool is_to_writer)
{
    case_edge new = {from, to, WAIT_SHOWN, .is_to_writer = is_to_writer};
    if (is_to_writer || wait_graph_both_read(c->graph, from, to)) {
        new.evidence = WAIT_OPEN;
        new.request = request_of(c->graph, from)->record;
        new.is_followed = request_of(c->graph, from)->effects != NULL;
        new.from.writers = wait_graph_writers(c->graph, from.resource);
        new.from.oldest_writer = new.from.writers > 0 ? oldest_writer(c, from.resource) : NOBODY;
    }
    g_array_append_val(c->edges, new);
}

/* `writer`: the only client to which an edge can lead if it is no holder; NOBODY: none. */
static void add_edges_of(wait_case *c, uint32_t id, uint32_t writer)
{
    const wait_graph *g = c->graph;
    const set *wanted = &client_at(g, id)->wanted;
    for (uint32_t i = 0; i < wanted->count; i++) {
        const wait_edge from = {id, wanted->members[i].id};
        const set *holders = &g->holders[from.resource];
        for (uint32_t k = 0; k < holders->count; k++) {
            uint32_t holder = holders->members[k].id;
            if (wait_graph_waits(g, holder) && wait_graph_may_wait_for(g, from, holder)) {
                add_edge(c, from, holder, false);
            }
        }
        if (writer != NOBODY && wait_graph_may_be_behind(g, from, writer)) {
            add_edge(c, from, writer, true);
        }
    }
}

static void add_subject(wait_case *c, wait_graph *g, uint32_t id, bool as_writer)
{
    guint next = c->edges->len;
    g_array_append_val(c->subjects, id);
    client_at(g, id)->search = ++g->searches;
    add_edges_of(c, id, NOBODY);
    for (; next < c->edges->len; next++) {
        uint32_t to = edge_at(c, next)->to;
        if (client_at(g, to)->search != g->searches) {
            client_at(g, to)->search = g->searches;
            add_edges_of(c, to, as_writer ? id : NOBODY);
        }
    }
}

static wait_case *case_new(const wait_graph *g)
{
    wait_case *c = g_new(wait_case, 1);
    *c = (wait_case){g, g_array_new(FALSE, FALSE, sizeof(uint32_t)),
                     g_array_new(FALSE, FALSE, sizeof(case_edge))};
    return c;
}

wait_case *wait_case_at_end(wait_graph *g, uint32_t id, const world *w)
{
    bool searches = wait_graph_holds_and_waits(g, id) && world_allows_check(w, g->clients->len);
    return searches ? wait_case_of_client(g, id) : NULL;
}

wait_case *wait_case_of_client(wait_graph *g, uint32_t id)
{
    if (!wait_graph_holds_and_waits(g, id) || !wait_graph_may_be_in_cycle(g, id)) {
        return NULL;
    }
    wait_case *c = case_new(g);
    add_subject(c, g, id, false);
    if (wait_case_evidence(c, NULL, NULL) == WAIT_ABSENT) {
        g_clear_pointer(&c, wait_case_free);
    }
    return c;
}

wait_case *wait_case_of_node(wait_graph *g, uint32_t node)
{
    wait_case *c = NULL;
    for (uint32_t id = 0; id < g->clients->len; id++) {
        if (client_at(g, id)->node == node && wait_graph_may_be_in_cycle(g, id)) {
            c = c ? c : case_new(g);
            add_subject(c, g, id, true);
        }
    }
    return c;
}

void wait_case_free(wait_case *c)
{
    if (c) {
        g_array_free(c->subjects, TRUE);
        g_array_free(c->edges, TRUE);
        g_free(c);
    }
}

uint32_t wait_case_edges(const wait_case *c)
{
    return c->edges->len;
}

/* The first edge begins at the subject. */
bool wait_case_equals(const wait_case *a, const wait_case *b)
{
    bool equals = a->edges->len == b->edges->len;
    for (guint i = 0; i < a->edges->len && equals; i++) {
        const case_edge *left = edge_at(a, i), *right = edge_at(b, i);
        equals = left->from.client == right->from.client && left->to == right->to &&
                 (left->from.writers > 0) == (right->from.writers > 0) &&
                 left->evidence == right->evidence && left->request == right->request &&
                 left->is_to_writer == right->is_to_writer && left->has_ended == right->has_ended &&
                 left->was_delivered == right->was_delivered;
    }
    return equals;
}

/* --------------------------------------------------------------------------------- the evidence */

/* Was the request delivered while the edge existed? */
static bool is_delivered(const wait_graph *g, const case_edge *e)
{
    return e->has_ended ? e->was_delivered : request_of(g, e->from)->undelivered == 0;
}

/* Without a writer and without a decision of the lock, nothing suggests that readers cannot
 * share. */
static wait_evidence without_proof(const wait_graph *g, const case_edge *e)
{
    return e->from.writers > 0 || is_delivered(g, e) ? WAIT_UNKNOWN : WAIT_ABSENT;
}

static wait_evidence after_grant(const wait_graph *g, const case_edge *e, uint32_t node)
{
    const read_request *request = request_of(g, e->from);
    if (node == wait_graph_node(g, e->from.client) && request && request->record == e->request) {
        return e->has_ended && e->was_delivered ? WAIT_UNKNOWN : WAIT_ABSENT;
    }
    if (wait_graph_node_reads(g, node, e->from.resource) ||
        (e->is_to_writer && node != wait_graph_node(g, e->to))) {
        return WAIT_OPEN;
    }
    bool is_shown = e->from.writers > 0 && e->is_followed && is_delivered(g, e);
    return is_shown ? WAIT_SHOWN : without_proof(g, e);
}

bool wait_case_record(wait_case *c, const record *r)
{
    const wait_graph *g = c->graph;
    uint32_t resource = 0;
    lock_step step = lock_step_of(g->component, g->resources, r, &resource);
    bool has_changed = false;
    for (guint i = 0; step != LOCK_OTHER && i < c->edges->len; i++) {
        case_edge *e = edge_at(c, i);
        if (e->evidence != WAIT_OPEN || (step != LOCK_CRASH && resource != e->from.resource)) {
            continue;
        }
        bool is_target = r->node == wait_graph_node(g, e->to);
        bool is_reader = r->node == wait_graph_node(g, e->from.client);
        if (step == LOCK_GRANTED) {
            e->evidence = after_grant(g, e, r->node);
            has_changed |= e->evidence != WAIT_OPEN;
        } else if (step == LOCK_CRASH ? is_target || is_reader
                                      : step == LOCK_RELEASE && is_target) {
            e->was_delivered = is_delivered(g, e);
            e->has_ended = true;
        }
    }
    return has_changed;
}

/* A crash can end a timer that would have sent the grant. That matters only if no writer explains
 * the wait. */
static bool fault_explains(const wait_graph *g, const case_edge *e, const world *w)
{
    bool explains =
        read_requests_has_lost(&g->reads, wait_graph_node(g, e->from.client), e->request) ||
        (e->from.writers == 0 && g->last_crash > e->request);
    for (uint32_t node = 0; node < g->nodes && !explains; node++) {
        explains = world_is_paused(w, node);
    }
    return explains;
}

static wait_evidence evidence_of(const wait_graph *g, const case_edge *e, const world *w,
                                 const run_end *end)
{
    if (e->evidence != WAIT_OPEN || end == NULL || !end->settled || end->is_short) {
        return e->evidence;
    }
    uint32_t writers = wait_graph_writers(g, e->from.resource);
    /* Of several writers, any can be the first. A later writer has a later case. */
    bool is_ambiguous = e->is_to_writer ? writers > 1 : writers > 0 && e->from.writers == 0;
    return is_delivered(g, e) && !is_ambiguous && !fault_explains(g, e, w) ? WAIT_SHOWN
                                                                           : without_proof(g, e);
}

/* ----------------------------------------------------------------------------------- the cycles */

/* A breadth-first search on the edges with at least this evidence. NULL: there is no cycle. */
static GArray *cycle_through(const wait_case *c, uint32_t id, const wait_evidence *of_edge,
                             wait_evidence min)
{
    const case_edge **reached = g_new0(const case_edge *, c->graph->clients->len);
    uint32_t *queue = g_new(uint32_t, c->edges->len + 1), length = 1;
    guint *first = g_new0(guint, c->graph->clients->len); /* 1 + an edge of the client; 0: none */
    guint *following = g_new(guint, c->edges->len);       /* the same after each edge */
    for (guint i = c->edges->len; i-- > 0;) {
        following[i] = first[edge_at(c, i)->from.client];
        first[edge_at(c, i)->from.client] = i + 1;
    }
    queue[0] = id;
    for (uint32_t next = 0; next < length && reached[id] == NULL; next++) {
        for (guint i = first[queue[next]]; i-- > 0; i = following[i]) {
            const case_edge *e = edge_at(c, i);
            if (of_edge[i] >= min && reached[e->to] == NULL) {
                reached[e->to] = e;
                queue[length++] = e->to;
            }
        }
    }
    GArray *cycle = reached[id] ? g_array_new(FALSE, FALSE, sizeof(wait_edge)) : NULL;
    for (uint32_t to = id; cycle && (to != id || cycle->len == 0); to = reached[to]->from.client) {
        g_array_prepend_vals(cycle, &reached[to]->from, 1);
    }
    g_free(following);
    g_free(first);
    g_free(queue);
    g_free(reached);
    return cycle;
}

static wait_evidence best_cycle(const wait_case *c, const world *w, const run_end *end,
                                GArray **cycle)
{
    wait_evidence *of_edge = g_new(wait_evidence, c->edges->len), best = WAIT_ABSENT;
    for (guint i = 0; i < c->edges->len; i++) {
        of_edge[i] = evidence_of(c->graph, edge_at(c, i), w, end);
    }
    *cycle = NULL;
    for (wait_evidence min = WAIT_SHOWN; min > best; min--) {
        for (guint i = 0; i < c->subjects->len && *cycle == NULL; i++) {
            *cycle = cycle_through(c, g_array_index(c->subjects, uint32_t, i), of_edge, min);
        }
        best = *cycle ? min : best;
    }
    g_free(of_edge);
    return best;
}

wait_evidence wait_case_evidence(const wait_case *c, const world *w, const run_end *end)
{
    GArray *cycle;
    wait_evidence evidence = best_cycle(c, w, end, &cycle);
    g_clear_pointer(&cycle, g_array_unref);
    return evidence;
}

GArray *wait_case_cycle(const wait_case *c, const world *w, const run_end *end)
{
    GArray *cycle;
    best_cycle(c, w, end, &cycle);
    return cycle;
}

finding wait_case_doubt(wait_evidence evidence, moment_of_run moment, const char *claim)
{
    const char *why =
        evidence == WAIT_OPEN ? "the run ended too early to decide" : "records do not show that";
    return (
        finding){VERDICT_INCONCLUSIVE, moment.record, moment.at,
                 g_strdup_printf(
                     "at %s %s; this depends on why a reader has not joined other readers, and %s",
                     duration_format(moment.at).text, claim, why)};
}

/* ------------------------------------------------------------------ cycles that have just ended */

recent_cycles recent_cycles_new(uint32_t nodes)
{
    return (recent_cycles){.at = -1, .nodes = nodes, .of_node = g_new0(wait_case *, nodes)};
}

void recent_cycles_clear(recent_cycles *self)
{
    for (uint32_t i = 0; i < self->nodes; i++) {
        wait_case_free(self->of_node[i]);
    }
    g_free(self->of_node);
}

bool recent_cycles_record(recent_cycles *self, wait_graph *g, lock_step step, const record *r)
{
    bool can_end =
        step != LOCK_ACQUIRE && step != LOCK_DEADLOCK && (RECORDS(r->kind) & WAIT_RECORDS);
    bool is_new = can_end && r->at != self->at && wait_graph_node_may_be_in_cycle(g, r->node);
    if (is_new) {
        self->at = r->at;
        for (uint32_t i = 0; i < self->nodes; i++) {
            wait_case_free(self->of_node[i]);
            self->of_node[i] = wait_case_of_node(g, i);
        }
    }
    for (uint32_t i = 0; r->at == self->at && i < self->nodes; i++) {
        if (self->of_node[i]) {
            wait_case_record(self->of_node[i], r);
        }
    }
    return is_new;
}

const wait_case *recent_cycles_of(const recent_cycles *self, const record *r)
{
    return r->at == self->at ? self->of_node[r->node] : NULL;
}
