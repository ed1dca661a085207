/*
 * Mutual exclusion with permissions that stay valid.
 *
 * After: O. Carvalho, G. Roucairol, "On mutual exclusion in computer networks", Communications of
 * the ACM 26(2), 1983, pp. 146-147.
 *
 * Idea: as in Ricart and Agrawala's algorithm, a node enters when it has a REPLY from every other
 * node. Here a REPLY is a permission that stays valid until its sender requests the resource. So a
 * node sends a REQUEST only to the nodes whose permission it does not have. A node that receives a
 * REQUEST defers its REPLY if it is in the critical section, or if its own request is earlier by
 * (timestamp, id). Otherwise it replies immediately and loses the permission of the requester. If
 * it had that permission and is waiting itself, it sends a REQUEST back.
 *
 * Cost:     2 messages per entry for each node that has requested since this node's last entry: 0
 *           to 2(n-1), on average n-1 if isolated, 2(n-1) if saturated. Synchronisation delay if
 *           saturated: T. Waiting time if isolated: 2T, or 0 for the node that entered last.
 * Assumes:  every message arrives exactly once, in any order; no node crashes.
 * Promises: mutual exclusion; every request is granted. The order of grants is not specified.
 */
#include <dasim.h>

enum message { REQUEST, REPLY };

typedef struct request_message {
    uint64_t timestamp;
    uint32_t resource;
    uint32_t unused;
} request_message;

typedef struct reply_message {
    uint32_t resource;
} reply_message;

static const dasim_message messages[] = {
    [REQUEST] = {"REQUEST", sizeof(request_message),
                 (const dasim_field[]){{"timestamp", DASIM_U64,
                                        offsetof(request_message, timestamp),
                                        .help = "logical time of the request"},
                                       {"resource", DASIM_U32, offsetof(request_message, resource),
                                        .help = "index of the resource"},
                                       {0}},
                 "requests a permission"},
    [REPLY] = {"REPLY", sizeof(reply_message),
               (const dasim_field[]){{"resource", DASIM_U32, offsetof(reply_message, resource),
                                      .help = "index of the resource"},
                                     {0}},
               "a permission, valid until its sender requests"},
    {0},
};

enum phase { RELEASED, WANTED, HELD };

/* The state of this node for one resource. After the array follow bool permitted[resource][node]
 * and bool deferred[resource][node]. */
typedef struct resource_state {
    uint64_t timestamp; /* of this node's request, while WANTED or HELD */
    uint32_t unused;
    uint32_t phase;
} resource_state;

typedef struct state {
    uint64_t clock; /* a Lamport clock: the highest timestamp that was received or used */
    resource_state resources[];
} state;

#define OF_RESOURCE(member)                                                                        \
    offsetof(state, resources) + offsetof(resource_state, member), DASIM_PER_RESOURCE,             \
        sizeof(resource_state)

static const char *const phases[] = {"released", "wanted", "held", NULL};

static const dasim_field state_fields[] = {
    {"clock", DASIM_U64, offsetof(state, clock),
     .help = "highest timestamp that was received or used"},
    {"timestamp", DASIM_U64, OF_RESOURCE(timestamp),
     .help = "timestamp of the request of this node"},
    {"phase", DASIM_U32, OF_RESOURCE(phase), .values = phases, .help = "of this node"},
    {"permitted", DASIM_BOOL, DASIM_AFTER, DASIM_PER_RESOURCE_AND_NODE,
     .help = "nodes whose permission this node has"},
    {"deferred", DASIM_BOOL, DASIM_AFTER, DASIM_PER_RESOURCE_AND_NODE,
     .help = "nodes that receive a REPLY after the release"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    return sizeof(state) + config->resources * (sizeof(resource_state) + 2 * (size_t)config->nodes);
}

static resource_state *state_of(dasim_node *self, uint32_t resource)
{
    return &((state *)self->state)->resources[resource];
}

static bool *permitted_of(dasim_node *self, uint32_t resource)
{
    return (bool *)state_of(self, self->resources) + (size_t)resource * self->nodes;
}

static bool *deferred_of(dasim_node *self, uint32_t resource)
{
    return permitted_of(self, self->resources) + (size_t)resource * self->nodes;
}

static void send_request(dasim_node *self, uint32_t to, uint32_t resource)
{
    request_message m = {.timestamp = state_of(self, resource)->timestamp, .resource = resource};
    dasim_send(self, to, REQUEST, &m, sizeof m);
}

/* The node gives its permission, and loses the permission of the other node. */
static void reply(dasim_node *self, uint32_t to, uint32_t resource)
{
    permitted_of(self, resource)[to] = false;
    dasim_send(self, to, REPLY, &(reply_message){resource}, sizeof(reply_message));
}

static void enter_if_permitted(dasim_node *self, uint32_t resource)
{
    resource_state *s = state_of(self, resource);
    for (uint32_t node = 0; node < self->nodes; node++) {
        if (node != self->id && !permitted_of(self, resource)[node]) {
            return;
        }
    }
    s->phase = HELD;
    dasim_indicate(self, DASIM_GRANTED, &(dasim_lock){.resource = resource}, sizeof(dasim_lock));
}

static void acquire(dasim_node *self, uint32_t resource)
{
    state *my = self->state;
    resource_state *s = state_of(self, resource);
    s->phase = WANTED;
    s->timestamp = ++my->clock;
    for (uint32_t node = 0; node < self->nodes; node++) {
        if (node != self->id && !permitted_of(self, resource)[node]) {
            send_request(self, node, resource);
        }
    }
    enter_if_permitted(self, resource);
}

static void release(dasim_node *self, uint32_t resource)
{
    bool *deferred = deferred_of(self, resource);
    state_of(self, resource)->phase = RELEASED;
    for (uint32_t node = 0; node < self->nodes; node++) {
        if (deferred[node]) {
            deferred[node] = false;
            reply(self, node, resource);
        }
    }
}

/* Returns true if the request of this node is earlier in the total order. */
static bool precedes(const dasim_node *self, const resource_state *s, uint64_t timestamp,
                     uint32_t from)
{
    return s->timestamp < timestamp || (s->timestamp == timestamp && self->id < from);
}

static void on_request_message(dasim_node *self, uint32_t from, const request_message *m)
{
    state *my = self->state;
    const resource_state *s = state_of(self, m->resource);
    bool had_permission = permitted_of(self, m->resource)[from];
    my->clock = m->timestamp > my->clock ? m->timestamp : my->clock;
    if (s->phase == HELD || (s->phase == WANTED && precedes(self, s, m->timestamp, from))) {
        deferred_of(self, m->resource)[from] = true;
        return;
    }
    reply(self, from, m->resource);
    if (s->phase == WANTED && had_permission) { /* so that node has no REQUEST of this one */
        send_request(self, from, m->resource);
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
        return;
    }
    uint32_t resource = ((const reply_message *)message->body)->resource;
    permitted_of(self, resource)[message->from] = true;
    if (state_of(self, resource)->phase == WANTED) {
        enter_if_permitted(self, resource);
    }
}

DASIM_ALGORITHM(
        .name = "carvalho_roucairol", .title = "mutual exclusion by permissions that stay valid",
        .reference = "O. Carvalho, G. Roucairol, CACM 26(2), 1983, pp. 146-147",
        .description =
            "As in Ricart and Agrawala's algorithm, a node enters when it has a REPLY from every\n"
            "other node. But a REPLY stays valid until its sender requests the resource, so a\n"
            "node sends a REQUEST only to nodes whose permission it does not have. A node that\n"
            "enters again before others request needs no message.",
        .provides = DASIM_MUTEX, .assumes = DASIM_RELIABLE | DASIM_NO_DUPLICATES | DASIM_NO_CRASH,
        .promises = (const char *const[]){"every_request_granted", "mutual_exclusion", NULL},
        .costs = (const dasim_cost[]){{"messages per entry", "n-1", "isolated"},
                                      {"messages per entry", "2*(n-1)", "saturated"},
                                      {"messages per entry", "0", "best"},
                                      {"synchronisation delay", "T", "saturated"},
                                      {"waiting time", "2*T*(n-1)/n", "isolated"},
                                      {"waiting time", "n*(E+T)-E", "saturated"},
                                      {0}},
        .messages = messages, .state = state_fields, .state_size = state_size,
        .on_request = on_request, .on_message = on_message);
