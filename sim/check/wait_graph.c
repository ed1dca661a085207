/* Keeps the edges of the wait-for graph. wait_graph_paths.c follows them. */
#include "check/wait_graph_internal.h"

static void add_client(wait_graph *self, uint32_t node)
{
    client new = {.node = node};
    g_array_append_val(self->clients, new);
}

wait_graph *wait_graph_new(const world *w, uint32_t component)
{
    wait_graph *self = g_new0(wait_graph, 1);
    self->component = component;
    self->resources = world_config_of(w)->resources;
    self->nodes = world_nodes(w);
    self->clients = g_array_new(FALSE, FALSE, sizeof(client));
    for (uint32_t node = 0; node < self->nodes; node++) {
        add_client(self, node);
    }
    self->holders = g_new0(set, self->resources);
    self->writers = g_new0(uint32_t, self->resources);
    self->ends = g_new0(lock_end, self->resources);
    self->queue = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    read_requests_init(&self->reads);
    return self;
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
    s->members[s->count++] = (member){.id = id, .since = since};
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
static void keep_request(wait_graph *self, const record *r, uint32_t resource)
{
    client *c = client_at(self, r->node);
    take_out(&c->read, resource);
    if (r->type == DASIM_ACQUIRE_SHARED) {
        self->has_readers = true;
        /* A client that uses no other resource is seldom in a cycle before its grant. */
        bool uses_others = c->is_shared || c->held.count > 0 || c->wanted.count > 0;
        read_requests_begin(&self->reads, r, resource, uses_others);
        add(&c->read, resource, self->now);
    } else if (!find(&c->to_write, resource)) {
        add(&c->to_write, resource, self->now);
        self->writers[resource]++;
    }
}

static bool only_reads(const wait_graph *self, uint32_t id, uint32_t resource)
{
    return find(&client_at(self, client_at(self, id)->node)->read, resource) != NULL;
}

uint32_t wait_graph_writers(const wait_graph *self, uint32_t resource)
{
    return self->writers[resource];
}

uint32_t wait_graph_oldest_writer(const wait_graph *self, uint32_t resource)
{
    uint32_t writer = NOBODY;
    uint64_t oldest = UINT64_MAX;
    for (uint32_t node = 0; node < self->nodes; node++) {
        const member *request = find(&client_at(self, node)->to_write, resource);
        if (request && request->since.record < oldest) {
            oldest = request->since.record;
            writer = node;
        }
    }
    return writer;
}

moment_of_run wait_graph_oldest_write(const wait_graph *self, uint32_t resource)
{
    const uint32_t node = wait_graph_oldest_writer(self, resource);
    return node == NOBODY ? (moment_of_run){0}
                          : find(&client_at(self, node)->to_write, resource)->since;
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

/* A process whose node has no request waits for another process of that node. If the lock has let
 * readers share, and no writer waits, a reader whose messages are in flight waits only for them. */
bool wait_graph_may_wait_for(const wait_graph *self, wait_edge edge, uint32_t holder)
{
    if (!wait_graph_both_read(self, edge, holder)) {
        return true;
    }
    const read_request *request =
        read_requests_find(&self->reads, client_at(self, edge.client)->node, edge.resource);
    return request &&
           (!self->has_shared || self->writers[edge.resource] > 0 || request->undelivered == 0);
}

bool wait_graph_may_be_behind(const wait_graph *self, wait_edge edge, uint32_t writer)
{
    return wait_graph_reader(self, edge.resource, 0) != NOBODY &&
           find(&client_at(self, writer)->wanted, edge.resource) &&
           !only_reads(self, writer, edge.resource) &&
           read_requests_find(&self->reads, client_at(self, edge.client)->node, edge.resource);
}

bool wait_graph_waits_for(const wait_graph *self, uint32_t id, uint32_t holder, uint32_t resource)
{
    if (!wait_graph_both_read(self, (wait_edge){id, resource}, holder)) {
        return true;
    }
    uint32_t node = client_at(self, id)->node;
    const read_request *request = read_requests_find(&self->reads, node, resource);
    return request && request->undelivered == 0 && wait_graph_writers(self, resource) > 0 &&
           !read_requests_has_lost(&self->reads, node, request->record);
}

static void on_message(void *graph, const world *w, const record *r)
{
    (void)w;
    read_requests *reads = &((wait_graph *)graph)->reads;
    if (r->kind == RECORD_LOST || map_count(&reads->effects) > 0) {
        read_requests_record(reads, r);
    }
}

void wait_graph_observe_messages(wait_graph *self, world *w)
{
    const world_config *config = world_config_of(w);
    if (self->component < config->stack_size &&
        config->stack[self->component].algorithm->assumes & DASIM_SHARES) {
        world_observe(w, &(observer){self, on_message, MESSAGE_RECORDS});
    }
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
    c->asked_at = self->now.at;
    return id;
}

/* Client `id` receives the resource, so the lock no longer waits for the release of other nodes. */
static void replace_holders(wait_graph *self, uint32_t id, uint32_t resource)
{
    const set *holders = &self->holders[resource];
    for (uint32_t i = 0; i < holders->count; i++) {
        member *old = &holders->members[i];
        old->is_replaced |= client_at(self, old->id)->node != client_at(self, id)->node &&
                            !wait_graph_both_read(self, (wait_edge){id, resource}, old->id);
    }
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
    replace_holders(self, id, resource);
    if (!self->ends[resource].crashed_reader || !only_reads(self, id, resource)) {
        self->ends[resource].unreleased = 0;
    }
    add(&c->held, resource, self->now);
    add(&self->holders[resource], id, self->now);
    self->has_shared |= self->holders[resource].count > 1;
    return id;
}

static void release(wait_graph *self, uint32_t id, uint32_t resource, bool has_crashed)
{
    if (take_out(&client_at(self, id)->held, resource)) {
        take_out(&self->holders[resource], id);
        lock_end *end = &self->ends[resource];
        end->at = self->now;
        if (has_crashed) {
            end->crash = end->unreleased = self->now.record;
            end->crashed_reader = only_reads(self, id, resource);
        }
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
    for (set *requested = &client_at(self, node)->to_write; requested->count > 0;) {
        self->writers[requested->members[--requested->count].id]--;
    }
    self->last_crash = self->now.record;
    for (uint32_t resource = 0; self->has_readers && resource < self->resources; resource++) {
        read_requests_end(&self->reads, node, resource);
    }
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
        client_step_is_about_child(r->type)) {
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
    if (self->has_readers && step == LOCK_GRANTED) {
        read_requests_end(&self->reads, r->node, resource);
    } else if (self->has_readers && step == LOCK_OTHER) {
        read_requests_record(&self->reads, r);
    }
    bool is_client = step != LOCK_OTHER && !client_at(self, r->node)->is_shared;
    if (step == LOCK_ACQUIRE) {
        keep_request(self, r, resource);
    }
    if (step == LOCK_GRANTED) {
        self->writers[resource] -= take_out(&client_at(self, r->node)->to_write, resource);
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

bool wait_graph_holds(const wait_graph *self, uint32_t node, uint32_t resource)
{
    const set *holders = &self->holders[resource];
    for (uint32_t i = 0; i < holders->count; i++) {
        if (client_at(self, holders->members[i].id)->node == node) {
            return true;
        }
    }
    return false;
}

bool wait_graph_client_holds(const wait_graph *self, uint32_t node, uint32_t process)
{
    const uint32_t id = wait_graph_process(self, node, process);
    return id < self->clients->len && client_at(self, id)->held.count > 0;
}

bool wait_graph_has_old_cycle(const wait_graph *self, uint32_t node, int64_t before)
{
    uint32_t next = node;
    for (uint32_t i = 0; i < self->nodes; i++) {
        const set *requested = &client_at(self, next)->to_write;
        const member *oldest = requested->count > 0 ? &requested->members[0] : NULL;
        const set *holders = oldest ? &self->holders[oldest->id] : NULL;
        if (oldest == NULL || oldest->since.at >= before || holders->count == 0 ||
            holders->members[0].since.at >= before || holders->members[0].is_replaced) {
            return false;
        }
        next = client_at(self, holders->members[0].id)->node;
        if (next == node) {
            return i > 0;
        }
    }
    return false;
}

bool wait_graph_asks_for_free(const wait_graph *self, uint32_t node, uint32_t process,
                              uint32_t resource, int64_t since)
{
    const uint32_t id = wait_graph_process(self, node, process);
    const member *request = find(&client_at(self, node)->to_write, resource);
    return request && request->since.at <= since && self->holders[resource].count == 0 &&
           self->ends[resource].at.at <= since && id < self->clients->len &&
           client_at(self, id)->asked_at > since;
}

lock_end wait_graph_last_end(const wait_graph *self, uint32_t resource)
{
    return resource < self->resources ? self->ends[resource] : (lock_end){0};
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
    g_free(self->writers);
    read_requests_clear(&self->reads);
    g_array_free(self->clients, TRUE);
    g_array_free(self->queue, TRUE);
    g_free(self);
}
