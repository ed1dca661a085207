/*
 * Bounded bypass (k-bounded waiting): while a node waits for a resource, no other node acquires
 * it more than `BYPASS_MAX` times. That every request is granted at some time says nothing about
 * fairness; this property limits how unfair the algorithm may be.
 *
 * The property counts the grants to other nodes between the ACQUIRE and the GRANTED of the node
 * that waits. Entries that began before the ACQUIRE do not count, nor do those that began at the
 * same instant, unless the node that entered can know of the ACQUIRE. Grants count for the node
 * that receives them, also across its crashes. A grant without a request is no entry, because
 * clients ignore it. If a node that waits crashes, its request ends. If all clients of a node give
 * up, the node no longer waits, although its request remains; it waits again when another client
 * needs the request.
 *
 * One rule is enough: at a grant, the grant that the same node received `BYPASS_MAX` entries ago
 * must not be later than a request that still waits. So the state contains the last grants of each
 * client, and for each resource a list of the waiting clients in the order of their requests. Only
 * the first client of the list can be the first to be overtaken too often. The state is not flat,
 * because the number of clients of a node can change.
 */
#include "check/instant.h"
#include "check/lock_history.h"
#include "check/safety.h"

/* With Lamport's queues and Ricart and Agrawala's replies, another node can enter twice: once for a
 * request that already has all permissions, and once for a request that it sent before it received
 * this node's request. (A token in a ring overtakes once.) */
enum { BYPASS_MAX = 2 };

/* A node as the client of one resource. Lists refer to a node by its ID + 1; 0: none. */
typedef struct client {
    uint64_t grants[BYPASS_MAX]; /* its last grants, a ring, see number_of_grant(); 0: none */
    uint64_t request;            /* record with which the wait began; 0: there is no request */
    int64_t since;               /* time of this record */
    uint32_t next_grant;         /* index in `grants` */
    uint32_t before, after;      /* neighbours in the list of waiting clients */
    uint32_t is_abandoned;       /* 1: there is a request, but it is not in the list */
} client;

typedef struct waiting_list {
    uint32_t oldest, newest;
} waiting_list;

typedef struct bypassing {
    uint32_t component, resources, nodes;
    uint64_t requests; /* for all resources */
    bool has_grant;
    waiting_clients clients;
    instant *instant;
    waiting_list lists[]; /* by resource; then one client for each resource and node */
} bypassing;

static size_t arrays(const world *w)
{
    size_t resources = world_config_of(w)->resources;
    return resources * (sizeof(waiting_list) + world_nodes(w) * sizeof(client));
}

static void start(void *state, const world *w)
{
    bypassing *self = state;
    self->component = property_component(world_config_of(w), &bounded_bypass);
    self->resources = world_config_of(w)->resources;
    self->nodes = world_nodes(w);
    waiting_clients_init(&self->clients);
    self->instant = instant_new(self->nodes);
}

static void clear(void *state)
{
    bypassing *self = state;
    waiting_clients_clear(&self->clients);
    instant_free(self->instant);
}

static client *client_at(bypassing *self, uint32_t node, uint32_t resource)
{
    client *clients = (client *)(void *)(self->lists + self->resources);
    return &clients[(size_t)resource * self->nodes + node];
}

/* The field of the list or of the neighbour that refers to the client after `before`. */
static uint32_t *link_after(bypassing *self, uint32_t before, uint32_t resource)
{
    return before ? &client_at(self, before - 1, resource)->after : &self->lists[resource].oldest;
}

static uint32_t *link_before(bypassing *self, uint32_t after, uint32_t resource)
{
    return after ? &client_at(self, after - 1, resource)->before : &self->lists[resource].newest;
}

static void add_to_list(bypassing *self, const record *r, uint32_t resource)
{
    client *c = client_at(self, r->node, resource);
    c->request = r->number;
    c->since = r->at;
    c->before = self->lists[resource].newest;
    *link_after(self, c->before, resource) = r->node + 1;
    self->lists[resource].newest = r->node + 1;
    instant_end(self->instant, r);
}

static void remove_from_list(bypassing *self, client *c, uint32_t resource)
{
    *link_after(self, c->before, resource) = c->after;
    *link_before(self, c->after, resource) = c->before;
    c->before = c->after = 0;
}

/* If the client already waits, its first request counts. */
static void on_acquire(bypassing *self, const record *r, uint32_t resource)
{
    if (client_at(self, r->node, resource)->request == 0) {
        add_to_list(self, r, resource);
        self->requests++;
    }
}

static void abandon(bypassing *self, uint32_t node, uint32_t resource)
{
    client *c = client_at(self, node, resource);
    if (c->request != 0 && !c->is_abandoned) {
        remove_from_list(self, c, resource);
        c->is_abandoned = 1;
    }
}

static void resume(bypassing *self, const record *r, uint32_t resource)
{
    client *c = client_at(self, r->node, resource);
    if (c->is_abandoned) {
        add_to_list(self, r, resource);
        c->is_abandoned = 0;
    }
}

static void end_request(bypassing *self, uint32_t node, uint32_t resource)
{
    client *c = client_at(self, node, resource);
    if (c->request != 0) {
        abandon(self, node, resource);
        c->request = 0;
        c->since = 0;
        c->is_abandoned = 0;
        self->requests--;
    }
}

static char *sentence(const record *r, uint32_t resource, uint32_t waiting, int64_t since)
{
    return g_strdup_printf("node %" PRIu32 " has waited for resource %" PRIu32
                           " since %s, and node %" PRIu32
                           " has acquired it %d times since then, most recently at %s; at most %d "
                           "are allowed",
                           waiting, resource, duration_format(since).text, r->node, BYPASS_MAX + 1,
                           duration_format(r->at).text, BYPASS_MAX);
}

/* The grant overtakes only requests whose record has a smaller number than this. */
static uint64_t number_of_grant(bypassing *self, const record *r, uint32_t resource)
{
    uint64_t number = r->number;
    instant_past *past = instant_keep(self->instant, r);
    for (uint32_t link = self->lists[resource].newest; link != 0;) {
        const client *c = client_at(self, link - 1, resource);
        if (c->since != r->at) {
            break;
        }
        number = instant_past_has(past, link - 1, c->request) ? number : c->request;
        link = c->before;
    }
    instant_past_drop(past);
    return number;
}

static bool on_granted(bypassing *self, const record *r, uint32_t resource, finding *v)
{
    client *c = client_at(self, r->node, resource);
    if (c->request == 0) {
        return false;
    }
    end_request(self, r->node, resource);
    uint64_t *grant = &c->grants[c->next_grant];
    uint32_t oldest = self->lists[resource].oldest;
    if (oldest != 0) {
        const client *first = client_at(self, oldest - 1, resource);
        if (first->request < *grant) {
            v->reason = sentence(r, resource, oldest - 1, first->since);
            return true;
        }
    }
    *grant = number_of_grant(self, r, resource);
    c->next_grant = (c->next_grant + 1) % BYPASS_MAX;
    return false;
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    bypassing *self = state;
    uint32_t resource;
    if (r->kind == RECORD_RECEIVE) {
        instant_receive(self->instant, r);
        return false;
    }
    switch (waiting_clients_step(&self->clients, self->component, self->resources, r, &resource)) {
    case LOCK_ACQUIRE:
        on_acquire(self, r, resource);
        break;
    case LOCK_GRANTED:
        self->has_grant = true;
        return on_granted(self, r, resource, v);
    case LOCK_ABANDON:
        abandon(self, r->node, resource);
        break;
    case LOCK_WAIT:
        resume(self, r, resource);
        break;
    case LOCK_CRASH:
        for (resource = 0; self->requests > 0 && resource < self->resources; resource++) {
            end_request(self, r->node, resource);
        }
        break;
    default:
        break;
    }
    return false;
}

static void finish(void *state, const world *w, finding *result)
{
    (void)w;
    const bypassing *self = state;
    result->is_empty = !self->has_grant;
}

static const safety_rule rule = {
    .records = WAITING_CLIENT_RECORDS,
    .tie_records = RECORDS(RECORD_RECEIVE),
    .size = sizeof(bypassing),
    .arrays = arrays,
    .start = start,
    .step = step,
    .finish = finish,
    .clear = clear,
};

const property bounded_bypass = {
    .name = "bounded_bypass",
    .subject = "grant",
    .statement = "no other node overtakes a waiting node more than twice",
    .detail = "The lock sees nodes, not processes. A node waits from its ACQUIRE to its GRANTED.\n"
              "If several processes of a node wait for the resource, the node requests it for one\n"
              "after the other. So other nodes can overtake the last of them more often.\n"
              "A GRANTED without a request does not count, because clients ignore it.",
    .reference = "J. E. Burns, P. Jackson, N. A. Lynch, M. J. Fischer, G. L. Peterson, \"Data "
                 "Requirements for Implementation of N-Process Mutual Exclusion Using a Single "
                 "Shared Variable\", JACM 29(1), 1982 (bounded waiting); M. Raynal, \"Concurrent "
                 "Programming: Algorithms, Principles, and Foundations\", 2013",
    .service = DASIM_MUTEX,
    .rule = &rule,
    SAFETY_FUNCTIONS,
};
