#include "check/wait_graph.h"

enum { CLIENTS_NAMED_MAX = 8 };

/* An element of a small set. */
typedef struct member {
    uint32_t id; /* of a resource or a client */
    moment_of_run since;
} member;

typedef struct set {
    member *members;
    uint32_t count, capacity;
} set;

typedef struct client {
    uint32_t node;
    bool is_shared;    /* a node whose processes are the clients */
    set held, wanted;  /* resources */
    set read;          /* resources that the last request of a node only reads */
    set to_write;      /* that a node has requested for writing, even if its client has given up */
    uint64_t search;   /* the last search that reached this client ... */
    wait_edge reached; /* ... and the edge on which it did */
} client;

struct wait_graph {
    uint32_t component, resources, nodes;
    GArray *clients; /* client: the nodes, then the processes */
    set *holders;    /* by resource: clients */
    lock_end *ends;  /* by resource */
    uint64_t searches;
    GArray *queue;     /* uint32_t: clients that a search has reached */
    moment_of_run now; /* of the current record */
};

static void add_client(wait_graph *self, uint32_t node)
{
    client new = {.node = node};
    g_array_append_val(self->clients, new);
}

wait_graph *wait_graph_new(const world *w)
{
    wait_graph *self = g_new0(wait_graph, 1);
    self->component = world_component(w, DASIM_MUTEX);
    self->resources = world_config_of(w)->resources;
    self->nodes = world_nodes(w);
    self->clients = g_array_new(FALSE, FALSE, sizeof(client));
    for (uint32_t node = 0; node < self->nodes; node++) {
        add_client(self, node);
    }
    self->holders = g_new0(set, self->resources);
    self->ends = g_new0(lock_end, self->resources);
    self->queue = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    return self;
}

/* Valid until a client is added. */
static client *client_at(const wait_graph *self, uint32_t id)
{
    return &g_array_index(self->clients, client, id);
}

/* ID of the client of a RECORD_CLIENT: a process, or the node if it has only one client (-1). */
static uint32_t client_of(wait_graph *self, uint32_t node, int32_t process)
{
    if (process < 0) {
        return node;
    }
    uint32_t id = self->nodes + (uint32_t)process;
    while (self->clients->len <= id) {
        add_client(self, NOBODY);
    }
    client_at(self, id)->node = node;
    client_at(self, node)->is_shared = true;
    return id;
}

/* ------------------------------------------------------------------------ small sets of IDs */

/* NULL: the set does not contain the ID. */
static inline const member *find(const set *s, uint32_t id)
{
    for (uint32_t i = 0; i < s->count; i++) {
        if (s->members[i].id == id) {
            return &s->members[i];
        }
    }
    return NULL;
}

static inline void add(set *s, uint32_t id, moment_of_run since)
{
    if (s->count == s->capacity) {
        s->capacity = s->capacity ? 2 * s->capacity : 2;
        s->members = g_renew(member, s->members, s->capacity);
    }
    s->members[s->count++] = (member){id, since};
}

/* Keeps the order of the others. Returns false if the set does not contain the ID. */
static inline bool take_out(set *s, uint32_t id)
{
    const member *found = find(s, id);
    if (found == NULL) {
        return false;
    }
    s->count--;
    for (uint32_t i = (uint32_t)(found - s->members); i < s->count; i++) {
        s->members[i] = s->members[i + 1];
    }
    return true;
}

/* --------------------------------------------------------------------------------- readers */

/* For the lock, all processes of a node are one client. So its last request says whether the one
 * that waits or holds only reads. */
static void keep_request(wait_graph *self, uint32_t node, uint32_t resource, bool only_reads)
{
    client *c = client_at(self, node);
    take_out(&c->read, resource);
    if (only_reads) {
        add(&c->read, resource, self->now);
    } else if (!find(&c->to_write, resource)) {
        add(&c->to_write, resource, self->now);
    }
}

static bool only_reads(const wait_graph *self, uint32_t id, uint32_t resource)
{
    return find(&client_at(self, client_at(self, id)->node)->read, resource) != NULL;
}

static bool has_writer(const wait_graph *self, uint32_t resource)
{
    bool has = false;
    for (uint32_t id = 0; id < self->clients->len && !has; id++) {
        const client *c = client_at(self, id);
        has = find(&c->to_write, resource) ||
              (find(&c->wanted, resource) && !only_reads(self, id, resource));
    }
    return has;
}

bool wait_graph_node_reads(const wait_graph *self, uint32_t node, uint32_t resource)
{
    return only_reads(self, node, resource);
}

bool wait_graph_both_read(const wait_graph *self, wait_edge edge, uint32_t holder)
{
    return client_at(self, edge.client)->node != client_at(self, holder)->node &&
           only_reads(self, edge.client, edge.resource) && only_reads(self, holder, edge.resource);
}

uint32_t wait_graph_reader(const wait_graph *self, uint32_t resource, uint32_t index)
{
    const set *holders = &self->holders[resource];
    bool exists = index < holders->count && only_reads(self, holders->members[index].id, resource);
    return exists ? holders->members[index].id : NOBODY;
}

static bool waits_for(const wait_graph *self, uint32_t id, uint32_t holder, uint32_t resource)
{
    return !wait_graph_both_read(self, (wait_edge){id, resource}, holder) ||
           has_writer(self, resource);
}

/* The first holder for which the client must wait; NULL: there is none. */
static const member *first_blocker(const wait_graph *self, uint32_t id, uint32_t resource)
{
    const set *holders = &self->holders[resource];
    for (uint32_t i = 0; i < holders->count; i++) {
        if (waits_for(self, id, holders->members[i].id, resource)) {
            return &holders->members[i];
        }
    }
    return NULL;
}

bool wait_graph_could_share(const wait_graph *self, uint32_t node, uint32_t resource)
{
    return resource < self->resources && self->holders[resource].count > 0 &&
           first_blocker(self, node, resource) == NULL;
}

/* ---------------------------------------------------------------------------------- records */

/* These functions return the client that got a new edge; NOBODY: none did. */

static uint32_t on_wait(wait_graph *self, uint32_t id, uint32_t resource)
{
    client *c = client_at(self, id);
    if (find(&c->wanted, resource)) {
        return NOBODY;
    }
    add(&c->wanted, resource, self->now);
    return id;
}

static uint32_t on_hold(wait_graph *self, uint32_t id, uint32_t resource)
{
    client *c = client_at(self, id);
    const member *wait = find(&c->wanted, resource);
    if (wait) {
        self->ends[resource].served = MAX(self->ends[resource].served, wait->since.record);
    }
    if (!take_out(&c->wanted, resource) || find(&c->held, resource)) {
        return NOBODY;
    }
    add(&c->held, resource, self->now);
    add(&self->holders[resource], id, self->now);
    return id;
}

static void release(wait_graph *self, uint32_t id, uint32_t resource, bool has_crashed)
{
    if (take_out(&client_at(self, id)->held, resource)) {
        take_out(&self->holders[resource], id);
        lock_end *end = &self->ends[resource];
        end->at = self->now;
        end->crash = has_crashed ? self->now.record : end->crash;
    }
}

/* The record names only the node; one of its clients is the holder. */
static void on_release(wait_graph *self, uint32_t node, uint32_t resource)
{
    const set *holders = &self->holders[resource];
    for (uint32_t i = 0; i < holders->count; i++) {
        uint32_t id = holders->members[i].id;
        if (client_at(self, id)->node == node) {
            release(self, id, resource, false);
            return;
        }
    }
}

static void remove_edges(wait_graph *self, uint32_t id)
{
    client *c = client_at(self, id);
    while (c->held.count > 0) {
        release(self, id, c->held.members[0].id, true);
    }
    c->wanted.count = 0;
}

static void on_crash(wait_graph *self, uint32_t node)
{
    remove_edges(self, node);
    client_at(self, node)->to_write.count = 0;
    for (uint32_t id = self->nodes; id < self->clients->len; id++) {
        if (client_at(self, id)->node == node) {
            remove_edges(self, id);
        }
    }
}

/* The only process of a node becomes a client of its own when it forks. It keeps its resources. */
static void take_over(wait_graph *self, uint32_t id, uint32_t node, uint32_t resource)
{
    const member *held = id == node ? NULL : find(&client_at(self, node)->held, resource);
    if (held) {
        const moment_of_run since = held->since;
        take_out(&client_at(self, node)->held, resource);
        take_out(&self->holders[resource], node);
        add(&client_at(self, id)->held, resource, since);
        add(&self->holders[resource], id, since);
    }
}

static uint32_t on_client(wait_graph *self, const record *r)
{
    const client_body *body = r->body;
    if (body == NULL || r->size < sizeof *body || body->resource >= self->resources ||
        r->type == CLIENT_JOINS) {
        return NOBODY;
    }
    uint32_t id = client_of(self, r->node, body->client);
    switch (r->type) {
    case CLIENT_WAITS:
        return on_wait(self, id, body->resource);
    case CLIENT_HOLDS:
        take_over(self, id, r->node, body->resource);
        return on_hold(self, id, body->resource);
    default:
        take_out(&client_at(self, id)->wanted, body->resource);
        return NOBODY;
    }
}

uint32_t wait_graph_record(wait_graph *self, const record *r)
{
    uint32_t resource;
    self->now = (moment_of_run){r->number, r->at};
    if (r->kind == RECORD_CLIENT) {
        return on_client(self, r);
    }
    lock_step step = lock_step_of(self->component, self->resources, r, &resource);
    bool is_client = step != LOCK_OTHER && !client_at(self, r->node)->is_shared;
    if (step == LOCK_ACQUIRE) {
        keep_request(self, r->node, resource, r->type == DASIM_ACQUIRE_SHARED);
    }
    if (step == LOCK_GRANTED) {
        take_out(&client_at(self, r->node)->to_write, resource);
    }
    if (step == LOCK_ACQUIRE && is_client) {
        return on_wait(self, r->node, resource);
    }
    if (step == LOCK_GRANTED && is_client) {
        return on_hold(self, r->node, resource);
    }
    if (step == LOCK_RELEASE) {
        on_release(self, r->node, resource);
    } else if (step == LOCK_CRASH) {
        on_crash(self, r->node);
    }
    return NOBODY;
}

/* -------------------------------------------------------------------------------- the cycle */

/* Adds the holders for which client `id` waits to the queue. Returns true if `target` is one. */
static bool reach_holders(wait_graph *self, uint32_t id, uint32_t target, wait_edge *last)
{
    const set *wanted = &client_at(self, id)->wanted;
    for (uint32_t i = 0; i < wanted->count; i++) {
        const wait_edge edge = {id, wanted->members[i].id};
        const set *holders = &self->holders[edge.resource];
        for (uint32_t k = 0; k < holders->count; k++) {
            uint32_t id_of_holder = holders->members[k].id;
            client *holder = client_at(self, id_of_holder);
            if (!waits_for(self, id, id_of_holder, edge.resource)) {
                continue;
            }
            if (id_of_holder == target) {
                *last = edge;
                return true;
            }
            if (holder->search != self->searches) {
                holder->search = self->searches;
                holder->reached = edge;
                g_array_append_val(self->queue, id_of_holder);
            }
        }
    }
    return false;
}

bool wait_graph_holds_and_waits(const wait_graph *self, uint32_t id)
{
    return client_at(self, id)->held.count > 0 && client_at(self, id)->wanted.count > 0;
}

/* A breadth-first search. */
GArray *wait_graph_cycle(wait_graph *self, uint32_t id)
{
    if (!wait_graph_holds_and_waits(self, id)) {
        return NULL;
    }
    wait_edge last = {id, 0};
    guint next = 0;
    self->searches++;
    client_at(self, id)->search = self->searches;
    g_array_set_size(self->queue, 0);
    g_array_append_val(self->queue, id);
    while (next < self->queue->len &&
           !reach_holders(self, g_array_index(self->queue, uint32_t, next), id, &last)) {
        next++;
    }
    if (next == self->queue->len) {
        return NULL;
    }
    GArray *cycle = g_array_new(FALSE, FALSE, sizeof(wait_edge));
    g_array_append_val(cycle, last);
    while (last.client != id) {
        last = client_at(self, last.client)->reached;
        g_array_prepend_val(cycle, last);
    }
    return cycle;
}

/* Some of the clients in a cycle share a node? Then all are named as processes. */
static bool has_process(const wait_graph *self, const GArray *cycle)
{
    bool has = false;
    for (guint i = 0; i < cycle->len; i++) {
        has |= g_array_index(cycle, wait_edge, i).client >= self->nodes;
    }
    return has;
}

static void append_name(const wait_graph *self, GString *text, uint32_t id, bool as_process)
{
    if (id < self->nodes) { /* it has at most one process */
        g_string_append_printf(text, "%snode %" PRIu32, as_process ? "process 0 of " : "", id);
    } else {
        g_string_append_printf(text, "client %" PRIu32 " of node %" PRIu32, id - self->nodes,
                               client_at(self, id)->node);
    }
}

char *wait_graph_sentence(const wait_graph *self, const GArray *cycle, int64_t now)
{
    GString *text = g_string_new(NULL);
    const wait_edge *edges = (const wait_edge *)(const void *)cycle->data;
    guint first = 0, count = cycle->len;
    const bool as_processes = has_process(self, cycle);
    for (guint i = 1; i < count; i++) {
        first = edges[i].client < edges[first].client ? i : first;
    }
    g_string_append_printf(text, "at %s ", duration_format(now).text);
    for (guint i = 0; i < count && i < CLIENTS_NAMED_MAX; i++) {
        const wait_edge *edge = &edges[(first + i) % count];
        const uint32_t next = edges[(first + i + 1) % count].client;
        g_string_append(text, i > 0 ? "; " : "");
        append_name(self, text, edge->client, as_processes);
        if (count == 1) {
            g_string_append_printf(text, " waits for resource %" PRIu32 ", which it holds itself",
                                   edge->resource);
        } else {
            g_string_append_printf(text,
                                   " holds resource %" PRIu32 " and waits for resource %" PRIu32,
                                   edges[(first + i + count - 1) % count].resource, edge->resource);
            bool both_read = wait_graph_both_read(self, *edge, next);
            g_string_append(text, both_read ? " behind a request to write it" : "");
        }
    }
    if (count > CLIENTS_NAMED_MAX) {
        g_string_append_printf(text, "; and so on, a cycle of %u clients", count);
    }
    return g_string_free(text, FALSE);
}

/* -------------------------------------------------------------------------------- questions */

uint32_t wait_graph_clients(const wait_graph *self)
{
    return self->clients->len;
}

uint32_t wait_graph_node(const wait_graph *self, uint32_t id)
{
    return client_at(self, id)->node;
}

bool wait_graph_waits(const wait_graph *self, uint32_t id)
{
    return client_at(self, id)->wanted.count > 0;
}

bool wait_graph_without_holder(const wait_graph *self, wait_edge *found)
{
    bool is_found = false;
    uint32_t waiting = 0;
    for (uint32_t id = 0; id < self->clients->len; id++) {
        const set *wanted = &client_at(self, id)->wanted;
        waiting += wanted->count > 0;
        for (uint32_t i = 0; i < wanted->count && !is_found; i++) {
            is_found = self->holders[wanted->members[i].id].count == 0;
            *found = (wait_edge){id, wanted->members[i].id};
        }
    }
    return is_found && waiting > 1;
}

/* The first resource that the client waits for because of a holder; NULL: there is none. */
static const member *first_edge(const wait_graph *self, uint32_t id)
{
    const set *wanted = &client_at(self, id)->wanted;
    for (uint32_t i = 0; i < wanted->count; i++) {
        if (first_blocker(self, id, wanted->members[i].id)) {
            return &wanted->members[i];
        }
    }
    return NULL;
}

/* After as many steps as there are clients, the edges must have led into a cycle. */
uint32_t wait_graph_end(const wait_graph *self, uint32_t id)
{
    for (uint32_t i = 0; i < self->clients->len; i++) {
        const member *edge = first_edge(self, id);
        if (edge == NULL) {
            return id;
        }
        id = first_blocker(self, id, edge->id)->id;
    }
    return NOBODY;
}

uint32_t wait_graph_process(const wait_graph *self, uint32_t node, uint32_t process)
{
    return client_at(self, node)->is_shared ? self->nodes + process : node;
}

bool wait_graph_wants(const wait_graph *self, uint32_t node, uint32_t resource)
{
    for (uint32_t id = 0; id < self->clients->len; id++) {
        if (client_at(self, id)->node == node && find(&client_at(self, id)->wanted, resource)) {
            return true;
        }
    }
    return false;
}

lock_end wait_graph_last_end(const wait_graph *self, uint32_t resource)
{
    return resource < self->resources ? self->ends[resource] : (lock_end){0};
}

static char *holder_sentence(const wait_graph *self, const member *holder, uint32_t resource)
{
    GString *text = g_string_new(NULL);
    append_name(self, text, holder->id, false);
    g_string_append_printf(text, " has held resource %" PRIu32 " since %s", resource,
                           duration_format(holder->since.at).text);
    return g_string_free(text, FALSE);
}

/* The edge on which a search goes on from the client, even if the resource has no holder; NULL: the
 * client does not wait. */
static const member *next_edge(const wait_graph *self, uint32_t id)
{
    const member *edge = first_edge(self, id);
    const set *wanted = &client_at(self, id)->wanted;
    return edge || wanted->count == 0 ? edge : &wanted->members[0];
}

/* Follows the edges as wait_graph_end() does. In as many steps as there are clients, it has visited
 * every edge of a cycle. */
bool wait_graph_reason(const wait_graph *self, uint32_t node, uint32_t resource,
                       wait_reason *reason)
{
    *reason = (wait_reason){.holder = NOBODY};
    for (uint32_t i = 0; i < self->clients->len; i++) {
        reason->node = node;
        reason->resource = resource;
        const member *holder = first_blocker(self, node, resource);
        if (holder == NULL) {
            return false;
        }
        const member *edge = next_edge(self, holder->id);
        take_later(&reason->since, holder->since);
        if (edge == NULL) {
            reason->holder = holder->id;
            reason->text = holder_sentence(self, holder, resource);
            return true;
        }
        take_later(&reason->since, edge->since);
        node = client_at(self, holder->id)->node;
        resource = edge->id;
    }
    reason->text = g_strdup_printf("clients have waited for each other in a cycle since %s",
                                   duration_format(reason->since.at).text);
    return true;
}

bool wait_graph_has_cycle(wait_graph *self, uint32_t id)
{
    GArray *cycle = wait_graph_cycle(self, id);
    if (cycle == NULL) {
        return false;
    }
    g_array_free(cycle, TRUE);
    return true;
}

bool wait_graph_in_cycle(wait_graph *self, uint32_t node)
{
    for (uint32_t id = 0; id < self->clients->len; id++) {
        if (client_at(self, id)->node == node && wait_graph_has_cycle(self, id)) {
            return true;
        }
    }
    return false;
}

void wait_graph_free(wait_graph *self)
{
    if (self == NULL) {
        return;
    }
    for (uint32_t i = 0; i < self->clients->len; i++) {
        g_free(client_at(self, i)->held.members);
        g_free(client_at(self, i)->wanted.members);
        g_free(client_at(self, i)->read.members);
        g_free(client_at(self, i)->to_write.members);
    }
    for (uint32_t i = 0; i < self->resources; i++) {
        g_free(self->holders[i].members);
    }
    g_free(self->holders);
    g_free(self->ends);
    g_array_free(self->clients, TRUE);
    g_array_free(self->queue, TRUE);
    g_free(self);
}
