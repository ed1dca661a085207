/*
 * Mutual exclusion by a token that moves along the edges of a tree.
 *
 * After: K. Raymond, "A tree-based algorithm for distributed mutual exclusion", ACM Transactions on
 * Computer Systems 7(1), 1989, pp. 61-77.
 *
 * Idea: the nodes form a tree. Each node knows which neighbour is next on the path to the token,
 * and has a queue of neighbours that need the token. A node that wants to enter adds itself to its
 * own queue. A node with a non-empty queue and without the token sends one REQUEST to the neighbour
 * on the path. That neighbour adds the sender to its queue, and does the same. The token returns
 * along the path of the requests: each node passes it to the first neighbour in its queue, or
 * enters if it is the first itself. If its queue is not empty then, it requests the token again.
 *
 * The tree is fixed. If the topology has links between all nodes, the parent of node i is
 * (i-1) / arity; an arity of 1 gives a line, an arity of n-1 a star. Otherwise the tree consists of
 * links of the topology: the shortest ways to the node `first`, which has the token at the start.
 *
 * Cost:     2 messages for each edge between requester and token; if saturated, 4(n-1)/n per entry
 *           on every tree. Mean synchronisation delay if saturated: 2(n-1)/n T. Waiting time if
 *           isolated: 2T for each edge.
 * Assumes:  every message arrives exactly once, in any order; no node crashes.
 * Promises: mutual exclusion; every request is granted; one token. The order of grants is not
 *           specified.
 */
#include <dasim.h>

enum message { REQUEST, TOKEN };

typedef struct tree_message {
    uint32_t resource;
} tree_message;

static const dasim_field tree_fields[] = {
    {"resource", DASIM_U32, offsetof(tree_message, resource), .help = "index of the resource"},
    {0},
};

static const dasim_message messages[] = {
    [REQUEST] = {"REQUEST", sizeof(tree_message), tree_fields,
                 "requests the token for the part of the tree behind the sender"},
    [TOKEN] = {"TOKEN", sizeof(tree_message), tree_fields, "gives the right to enter",
               .token = true},
    {0},
};

enum param { ARITY, FIRST };

static const dasim_param params[] = {
    [ARITY] = {"arity", DASIM_COUNT, 2, 1, UINT32_MAX - 1,
               "number of children of each node, if the topology has links between all nodes"},
    [FIRST] = {"first", DASIM_ID, 0, 0, UINT32_MAX - 1, "node that has the token at the start"},
    {0},
};

/* The state of this node for one resource. After the array follows the ring of each queue. */
typedef struct resource_state {
    uint32_t toward;         /* next node on the path to the token; this node if it has the token */
    uint32_t first, waiting; /* start and length of the queue */
    bool token;              /* this node has the token */
    bool inside;
    bool asked; /* this node has sent a REQUEST, and waits for the token */
    uint8_t unused;
} resource_state;

#define OF_RESOURCE(member)                                                                        \
    offsetof(resource_state, member), DASIM_PER_RESOURCE, sizeof(resource_state)

static const dasim_field state_fields[] = {
    {"toward", DASIM_NODE, OF_RESOURCE(toward), .help = "next node on the path to the token"},
    {"first", DASIM_U32, OF_RESOURCE(first), .help = "start of the queue in its ring"},
    {"waiting", DASIM_U32, OF_RESOURCE(waiting), .help = "length of the queue"},
    {"token", DASIM_BOOL, OF_RESOURCE(token), .role = "token_holder",
     .help = "this node has the token"},
    {"inside", DASIM_BOOL, OF_RESOURCE(inside), .help = "the client is in the critical section"},
    {"asked", DASIM_BOOL, OF_RESOURCE(asked), .help = "this node has requested the token"},
    {0},
};

/* The queue contains the node itself and each of its neighbours in the tree at most once. `links`:
 * 0 if all nodes have links to each other. */
static uint32_t ring_size(uint32_t links, uint32_t nodes, const int64_t *given)
{
    return links ? links + 1 : given[ARITY] + 2 < nodes ? (uint32_t)given[ARITY] + 2 : nodes;
}

static size_t state_size(const dasim_config *config)
{
    size_t ring = ring_size(config->links, config->nodes, config->params) * sizeof(uint32_t);
    return config->resources * (sizeof(resource_state) + ring);
}

static uint32_t own_ring_size(dasim_node *self)
{
    uint32_t links;
    bool all = dasim_neighbours(self, &links) == NULL;
    return ring_size(all ? 0 : links, self->nodes, self->params);
}

static resource_state *state_of(dasim_node *self, uint32_t resource)
{
    return &((resource_state *)self->state)[resource];
}

static uint32_t *ring_of(dasim_node *self, uint32_t resource)
{
    return (uint32_t *)state_of(self, self->resources) + (size_t)resource * own_ring_size(self);
}

static void append(dasim_node *self, uint32_t resource, uint32_t neighbour)
{
    resource_state *s = state_of(self, resource);
    uint32_t size = own_ring_size(self);
    if (s->waiting < size) { /* a longer queue would contain duplicates */
        ring_of(self, resource)[(s->first + s->waiting++) % size] = neighbour;
    }
}

static uint32_t take_first(dasim_node *self, uint32_t resource)
{
    resource_state *s = state_of(self, resource);
    uint32_t neighbour = ring_of(self, resource)[s->first];
    s->first = (s->first + 1) % own_ring_size(self);
    s->waiting--;
    return neighbour;
}

/* If the node has the token and does not use it, the first in the queue receives it. */
static void assign_token(dasim_node *self, uint32_t resource)
{
    resource_state *s = state_of(self, resource);
    tree_message m = {resource};
    if (!s->token || s->inside || s->waiting == 0) {
        return;
    }
    s->toward = take_first(self, resource);
    s->asked = false;
    if (s->toward == self->id) {
        s->inside = true;
        dasim_indicate(self, DASIM_GRANTED, &(dasim_lock){.resource = resource},
                       sizeof(dasim_lock));
    } else {
        s->token = false;
        dasim_send(self, s->toward, TOKEN, &m, sizeof m);
    }
}

/* Requests the token if the node needs it and has not requested it yet. */
static void make_request(dasim_node *self, uint32_t resource)
{
    resource_state *s = state_of(self, resource);
    tree_message m = {resource};
    if (!s->token && s->waiting > 0 && !s->asked) {
        s->asked = true;
        dasim_send(self, s->toward, REQUEST, &m, sizeof m);
    }
}

static void update(dasim_node *self, uint32_t resource)
{
    assign_token(self, resource);
    make_request(self, resource);
}

/* Returns the next node on the way to `first` in the tree, or this node if it is `first`. */
static uint32_t next_toward(dasim_node *self, uint32_t first)
{
    uint32_t links, arity = (uint32_t)self->params[ARITY], child = first;
    if (dasim_neighbours(self, &links) || first == self->id) {
        return dasim_next_hop(self, first);
    }
    while (child > self->id && (child - 1) / arity != self->id) {
        child = (child - 1) / arity;
    }
    return child > self->id ? child : (self->id - 1) / arity;
}

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering; /* after a crash, the node does not know where the token is */
    uint32_t first = (uint32_t)self->params[FIRST];
    for (uint32_t r = 0; r < self->resources; r++) {
        resource_state *s = state_of(self, r);
        s->token = self->id == first;
        s->toward = next_toward(self, first);
        if (s->toward == DASIM_NO_NODE) {
            dasim_leave(self, "the topology has no path to the node `first`; connect all nodes");
        }
    }
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)size;
    const dasim_lock *lock = arg;
    if (op == DASIM_ACQUIRE) {
        append(self, lock->resource, self->id);
    } else {
        state_of(self, lock->resource)->inside = false;
    }
    update(self, lock->resource);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    const tree_message *m = message->body;
    if (message->type == REQUEST) {
        append(self, m->resource, message->from);
    } else {
        state_of(self, m->resource)->token = true;
        state_of(self, m->resource)->toward = self->id;
    }
    update(self, m->resource);
}

DASIM_ALGORITHM(
        .name = "raymond", .title = "mutual exclusion by a token that moves along a tree",
        .reference = "K. Raymond, ACM TOCS 7(1), 1989, pp. 61-77",
        .description =
            "The nodes form a tree. Each node knows which neighbour is next on the path to the\n"
            "token, and has a queue of neighbours that need it. Requests move towards the token,\n"
            "at most one per edge, and the token returns along their path.",
        .provides = DASIM_MUTEX, .assumes = DASIM_RELIABLE | DASIM_NO_DUPLICATES | DASIM_NO_CRASH,
        .promises = (const char *const[]){"every_request_granted", "mutual_exclusion",
                                          "single_token", NULL},
        .costs = (const dasim_cost[]){{"messages per entry", "4*(n-1)/n", "saturated"},
                                      {"synchronisation delay", "2*(n-1)/n*T", "saturated"},
                                      {"waiting time", "n*E+2*(n-1)*T-E", "saturated"},
                                      {0}},
        .messages = messages, .state = state_fields, .params = params, .state_size = state_size,
        .on_boot = on_boot, .on_request = on_request, .on_message = on_message);
