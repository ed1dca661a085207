/*
 * Mutual exclusion by a token, with broadcast requests.
 *
 * After: I. Suzuki, T. Kasami, "A distributed mutual exclusion algorithm", ACM Transactions on
 * Computer Systems 3(4), 1985, pp. 344-349.
 *
 * Idea: the node with the token may enter as often as it likes. Another node that wants to enter
 * broadcasts a REQUEST with the number of this request: 1, 2, ... Each node stores the highest
 * number that it has received from each other node. The token carries a queue of nodes, and the
 * number of the latest request of each node that was served. When a node leaves the critical
 * section, it adds to the queue every node whose latest request is not served yet, and sends the
 * token to the first. So no request is served twice, and none is forgotten. If a node has the token
 * and does not need it, the next requester receives it immediately. At first, node 0 has the token.
 *
 * Cost:     no messages if the node has the token, otherwise n: n-1 REQUEST and 1 TOKEN. On average
 *           n-1 if isolated. Synchronisation delay if saturated: T. Waiting time if isolated: 2T,
 *           or 0 for the node with the token.
 * Assumes:  every message arrives exactly once, in any order; no node crashes. At most 1024 nodes,
 *           because the token carries two numbers for each.
 * Promises: mutual exclusion; every request is granted; one token. The order of grants is not
 *           specified.
 *
 * `regenerate` (off by default) is a simple timeout for lost tokens: if it is shorter than a
 * possible waiting time, there are two tokens. So there are if two nodes wait for a lost token:
 * each of them creates a new one.
 */
#include <dasim.h>

enum message { REQUEST, TOKEN };
enum { NODES_MAX = 1024 };

typedef struct request_message {
    uint32_t resource;
    uint32_t number;
} request_message;

typedef struct token {
    uint32_t resource;
    uint32_t waiting;   /* length of the queue */
    uint32_t numbers[]; /* served[node], then the queue */
} token;

static const dasim_message messages[] = {
    [REQUEST] = {"REQUEST", sizeof(request_message),
                 (const dasim_field[]){{"resource", DASIM_U32, offsetof(request_message, resource),
                                        .help = "index of the resource"},
                                       {"number", DASIM_U32, offsetof(request_message, number),
                                        .help = "number of this request of the node"},
                                       {0}},
                 "requests the token"},
    [TOKEN] = {"TOKEN", sizeof(token) + 2 * NODES_MAX * sizeof(uint32_t),
               (const dasim_field[]){
                   {"resource", DASIM_U32, offsetof(token, resource),
                    .help = "index of the resource"},
                   {"waiting", DASIM_U32, offsetof(token, waiting), .help = "length of the queue"},
                   {"served", DASIM_U32, offsetof(token, numbers), DASIM_PER_NODE,
                    .help = "number of the latest request of each node that was served"},
                   {0}},
               "gives the right to enter", .token = true},
    {0},
};

/* The state of this node for one resource. After the array follow uint32_t
 * requested[resource][node], the highest number that was received, and the content of the token
 * when it was last here. */
typedef struct resource_state {
    bool has_token;
    bool wanted, inside;
    uint8_t unused;
} resource_state;

#define OF_RESOURCE(member)                                                                        \
    offsetof(resource_state, member), DASIM_PER_RESOURCE, sizeof(resource_state)

static const dasim_field state_fields[] = {
    {"token", DASIM_BOOL, OF_RESOURCE(has_token), .role = "token_holder",
     .help = "this node has the token"},
    {"wanted", DASIM_BOOL, OF_RESOURCE(wanted), .help = "the client waits"},
    {"inside", DASIM_BOOL, OF_RESOURCE(inside), .help = "the client is in the critical section"},
    {"requested", DASIM_U32, DASIM_AFTER, DASIM_PER_RESOURCE_AND_NODE,
     .help = "highest request number received from each node"},
    {0},
};

static size_t token_size(uint32_t nodes)
{
    return sizeof(token) + 2 * nodes * sizeof(uint32_t);
}

static size_t state_size(const dasim_config *config)
{
    size_t requested = config->nodes * sizeof(uint32_t);
    return config->resources * (sizeof(resource_state) + requested + token_size(config->nodes));
}

static resource_state *state_of(dasim_node *self, uint32_t resource)
{
    return &((resource_state *)self->state)[resource];
}

static uint32_t *requested_of(dasim_node *self, uint32_t resource)
{
    return (uint32_t *)state_of(self, self->resources) + (size_t)resource * self->nodes;
}

enum param { REGENERATE, FIRST };

static const dasim_param params[] = {
    [REGENERATE] = {"regenerate", DASIM_DURATION, 0, 0, INT64_C(3600000) * DASIM_MS,
                    "a node that has waited for this time creates a new token; must be longer "
                    "than any waiting time; 0: never",
                    .timely = true},
    [FIRST] = {"first", DASIM_ID, 0, 0, UINT32_MAX - 1, "node that has the token at the start"},
    {0},
};

/* The timer of a resource has its index. */
static uint32_t timer_count(const dasim_config *config)
{
    return config->params[REGENERATE] > 0 ? config->resources : 1;
}

static token *token_of(dasim_node *self, uint32_t resource)
{
    unsigned char *tokens = (unsigned char *)requested_of(self, self->resources);
    return (token *)(void *)(tokens + resource * token_size(self->nodes));
}

static void enter(dasim_node *self, uint32_t resource)
{
    resource_state *s = state_of(self, resource);
    s->wanted = false;
    s->inside = true;
    dasim_indicate(self, DASIM_GRANTED, &(dasim_lock){.resource = resource}, sizeof(dasim_lock));
}

/* Sends the token to the first node in its queue. */
static void pass_token(dasim_node *self, uint32_t resource)
{
    token *t = token_of(self, resource);
    uint32_t *queue = t->numbers + self->nodes, to = queue[0];
    t->resource = resource;
    t->waiting--;
    for (uint32_t i = 0; i < t->waiting; i++) {
        queue[i] = queue[i + 1];
    }
    state_of(self, resource)->has_token = false;
    dasim_send(self, to, TOKEN, t, sizeof *t + (self->nodes + t->waiting) * sizeof(uint32_t));
}

/* Adds the node to the queue if its latest request is not served yet. */
static void append(dasim_node *self, uint32_t resource, uint32_t node)
{
    token *t = token_of(self, resource);
    uint32_t *queue = t->numbers + self->nodes;
    bool waits = requested_of(self, resource)[node] == t->numbers[node] + 1;
    /* regenerate() can have taken a served request for an open one: then the difference is 2. */
    waits |= self->params[REGENERATE] > 0 && requested_of(self, resource)[node] > t->numbers[node];
    for (uint32_t i = 0; i < t->waiting; i++) {
        waits = waits && queue[i] != node;
    }
    if (waits) {
        queue[t->waiting++] = node;
    }
}

static void acquire(dasim_node *self, uint32_t resource)
{
    resource_state *s = state_of(self, resource);
    request_message m = {resource, ++requested_of(self, resource)[self->id]};
    s->wanted = true;
    if (s->has_token) {
        enter(self, resource);
    } else {
        dasim_broadcast(self, REQUEST, &m, sizeof m);
        if (self->params[REGENERATE] > 0) {
            dasim_arm(self, resource, self->params[REGENERATE]);
        }
    }
}

/* Creates a new token, as if only the latest request of each node were not served. */
static void regenerate(dasim_node *self, uint32_t resource)
{
    token *t = token_of(self, resource);
    const uint32_t *requests = requested_of(self, resource);
    t->waiting = 0;
    for (uint32_t node = 0; node < self->nodes; node++) {
        t->numbers[node] = requests[node] - (requests[node] > 0);
    }
    state_of(self, resource)->has_token = true;
    enter(self, resource);
}

static void release(dasim_node *self, uint32_t resource)
{
    token *t = token_of(self, resource);
    state_of(self, resource)->inside = false;
    t->numbers[self->id] = requested_of(self, resource)[self->id];
    for (uint32_t i = 1; i < self->nodes; i++) {
        append(self, resource, (self->id + i) % self->nodes);
    }
    if (t->waiting > 0) {
        pass_token(self, resource);
    }
}

static void on_request_message(dasim_node *self, uint32_t from, const request_message *m)
{
    const resource_state *s = state_of(self, m->resource);
    uint32_t *highest = &requested_of(self, m->resource)[from];
    *highest = m->number > *highest ? m->number : *highest;
    if (s->has_token && !s->inside) { /* the token is not in use */
        append(self, m->resource, from);
        if (token_of(self, m->resource)->waiting > 0) {
            pass_token(self, m->resource);
        }
    }
}

static void on_token(dasim_node *self, const token *m)
{
    token *t = token_of(self, m->resource);
    t->waiting = m->waiting;
    for (uint32_t i = 0; i < self->nodes + m->waiting; i++) {
        t->numbers[i] = m->numbers[i];
    }
    state_of(self, m->resource)->has_token = true;
    if (state_of(self, m->resource)->wanted) {
        enter(self, m->resource);
    } else if (self->params[REGENERATE] > 0 && !state_of(self, m->resource)->inside) {
        release(self, m->resource); /* a new token also visits nodes that were already served */
    }
}

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering; /* after a crash, the node does not know where the token is */
    for (uint32_t r = 0; r < self->resources; r++) {
        state_of(self, r)->has_token = self->id == self->params[FIRST];
    }
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)size;
    const dasim_lock *lock = arg;
    if (op == DASIM_ACQUIRE) {
        acquire(self, lock->resource);
    } else {
        release(self, lock->resource);
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    if (message->type == REQUEST) {
        on_request_message(self, message->from, message->body);
    } else {
        on_token(self, message->body);
    }
}

static void on_timer(dasim_node *self, uint32_t resource)
{
    if (state_of(self, resource)->wanted) {
        regenerate(self, resource);
    }
}

DASIM_ALGORITHM(
        .name = "suzuki_kasami", .title = "mutual exclusion by a token, with broadcast requests",
        .reference = "I. Suzuki, T. Kasami, ACM TOCS 3(4), 1985, pp. 344-349",
        .description =
            "A node that needs the token broadcasts a numbered REQUEST. The token carries a\n"
            "queue, and the number of the latest request of each node that was served. When a\n"
            "node leaves the critical section, it adds all new requesters to the queue and sends\n"
            "the token to the first. A node that has the token enters without a message.\n"
            "`regenerate` must be longer than any waiting time, with the critical sections of\n"
            "all other clients: otherwise there are two tokens.",
        .provides = DASIM_MUTEX,
        .assumes = DASIM_RELIABLE | DASIM_NO_DUPLICATES | DASIM_NO_CRASH | DASIM_MONOTONIC_CLOCK,
        .nodes_max = NODES_MAX,
        .promises = (const char *const[]){"every_request_granted", "mutual_exclusion",
                                          "single_token", NULL},
        .costs = (const dasim_cost[]){{"messages per entry", "n-1", "isolated"},
                                      {"messages per entry", "n", "saturated"},
                                      {"synchronisation delay", "T", "saturated"},
                                      {"waiting time", "2*T*(n-1)/n", "isolated"},
                                      {"waiting time", "n*(E+T)-E", "saturated"},
                                      {0}},
        .messages = messages, .state = state_fields, .params = params,
        .timers = (const char *const[]){"missed", NULL}, .timer_count = timer_count,
        .state_size = state_size, .on_boot = on_boot, .on_request = on_request,
        .on_message = on_message, .on_timer = on_timer);
