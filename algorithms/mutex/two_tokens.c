/*
 * Mutual exclusion on a ring, with a second token that detects the loss of the first one.
 *
 * After: J. Misra, "Detecting termination of distributed computations using markers", PODC 1983,
 * pp. 290-294.
 *
 * Idea: TOKEN moves around the ring as in token_ring.c, and gives the right to enter. PONG moves
 * around the ring, too, and never waits. Both carry the number of times that they were at the same
 * node at the same time; PONG carries it with a minus sign. Each node stores the number that
 * arrived last. On a ring, one of them can pass the other only at a node, and then both numbers
 * change. So if a node receives the same number twice in a row, the other token has not arrived in
 * between: it is lost, and the node creates a new one. This needs no clock; a loss is detected
 * within two rounds.
 *
 * Cost:     as for the token ring, and one PONG message per hop, forever.
 * Assumes:  links take time and deliver in the order of sending (FIFO). Otherwise one token can
 *           pass the other on a link, and a second TOKEN is created. No message is duplicated. At
 *           most one of the two is lost at a time. Nodes that crash recover: the ring is not
 *           repaired.
 * Promises: mutual exclusion; every request is granted. The order of grants is not specified.
 */
#include <dasim.h>

enum message { TOKEN, PONG };

typedef struct ring_message {
    uint32_t resource;
    int32_t number;
} ring_message;

static const dasim_field ring_fields[] = {
    {"resource", DASIM_U32, offsetof(ring_message, resource), .help = "index of the resource"},
    {"number", DASIM_I32, offsetof(ring_message, number),
     .help = "number of times that the two tokens met"},
    {0},
};

static const dasim_message messages[] = {
    [TOKEN] = {"TOKEN", sizeof(ring_message), ring_fields, "gives the right to enter",
               .token = true},
    [PONG] = {"PONG", sizeof(ring_message), ring_fields, "detects the loss of TOKEN"},
    {0},
};

enum param { FIRST };

static const dasim_param params[] = {
    [FIRST] = {"first", DASIM_ID, 0, 0, UINT32_MAX - 1,
               "node at which both tokens start; those of resource r start r steps later"},
    {0},
};

/* The state of this node for one resource. */
typedef struct resource_state {
    int32_t last;   /* number of the token that arrived last */
    int32_t number; /* of TOKEN, while this node has it */
    bool token;
    bool wanted, inside;
    uint8_t unused;
} resource_state;

typedef struct state {
    uint64_t regenerated; /* tokens that this node has created after a loss */
    resource_state resources[];
} state;

#define OF_RESOURCE(member)                                                                        \
    offsetof(state, resources) + offsetof(resource_state, member), DASIM_PER_RESOURCE,             \
        sizeof(resource_state)

static const dasim_field state_fields[] = {
    {"regenerated", DASIM_U64, offsetof(state, regenerated), .help = "tokens created after a loss"},
    {"last", DASIM_I32, OF_RESOURCE(last), .help = "number of the token that arrived last"},
    {"number", DASIM_I32, OF_RESOURCE(number), .help = "number of TOKEN, while this node has it"},
    {"token", DASIM_BOOL, OF_RESOURCE(token), .role = "token_holder",
     .help = "this node has TOKEN"},
    {"wanted", DASIM_BOOL, OF_RESOURCE(wanted), .help = "the client waits"},
    {"inside", DASIM_BOOL, OF_RESOURCE(inside), .help = "the client is in the critical section"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    return sizeof(state) + config->resources * sizeof(resource_state);
}

static resource_state *state_of(dasim_node *self, uint32_t resource)
{
    return &((state *)self->state)->resources[resource];
}

static void send_next(dasim_node *self, enum message type, uint32_t resource, int32_t number)
{
    ring_message m = {resource, number};
    if (self->nodes > 1) { /* a single node keeps both tokens */
        uint32_t position = dasim_ring_position(self, self->id);
        dasim_send(self, dasim_ring_node(self, position + 1), type, &m, sizeof m);
    }
}

static void pass_token(dasim_node *self, uint32_t resource)
{
    resource_state *p = state_of(self, resource);
    p->token = self->nodes == 1;
    send_next(self, TOKEN, resource, p->number);
}

/* The node has TOKEN, with this number. */
static void take_token(dasim_node *self, uint32_t resource, int32_t number)
{
    resource_state *p = state_of(self, resource);
    p->token = true;
    p->number = number;
    if (p->wanted) {
        p->wanted = false;
        p->inside = true;
        dasim_indicate(self, DASIM_GRANTED, &(dasim_lock){.resource = resource},
                       sizeof(dasim_lock));
    } else if (!p->inside) {
        pass_token(self, resource);
    }
}

static void on_token(dasim_node *self, uint32_t resource, int32_t number)
{
    resource_state *p = state_of(self, resource);
    if (p->last != number) {
        p->last = number;
        take_token(self, resource, number);
        return;
    }
    ((state *)self->state)->regenerated++; /* PONG is lost: create it; the two tokens meet */
    take_token(self, resource, number + 1);
    send_next(self, PONG, resource, -(number + 1));
}

static void on_pong(dasim_node *self, uint32_t resource, int32_t number)
{
    resource_state *p = state_of(self, resource);
    bool token_is_lost = p->last == number && !p->token;
    p->last = number;
    if (p->token) { /* they meet */
        p->number++;
        number--;
    } else if (token_is_lost) { /* create it; the two tokens meet */
        ((state *)self->state)->regenerated++;
        number--;
        take_token(self, resource, -number);
    }
    send_next(self, PONG, resource, number);
}

static void on_boot(dasim_node *self, bool recovering)
{
    uint64_t start = dasim_ring_position(self, (uint32_t)self->params[FIRST]);
    for (uint32_t r = 0; r < self->resources; r++) {
        if (!recovering && self->id == dasim_ring_node(self, start + r)) {
            take_token(self, r, 1);
            send_next(self, PONG, r, -1);
        }
    }
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)size;
    const dasim_lock *lock = arg;
    resource_state *p = state_of(self, lock->resource);
    if (op == DASIM_RELEASE) {
        p->inside = false;
        pass_token(self, lock->resource);
        return;
    }
    p->wanted = true;
    if (p->token && !p->inside) { /* a single node */
        take_token(self, lock->resource, p->number);
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    const ring_message *m = message->body;
    if (message->type == TOKEN) {
        on_token(self, m->resource, m->number);
    } else {
        on_pong(self, m->resource, m->number);
    }
}

DASIM_ALGORITHM(
        .name = "two_tokens",
        .title = "mutual exclusion on a ring, with a second token that detects losses",
        .reference = "J. Misra, PODC 1983, pp. 290-294",
        .description =
            "TOKEN moves around a ring and gives the right to enter; PONG follows it. Both count\n"
            "how often they met. A node that receives the same number twice in a row creates the\n"
            "other token again. So a loss is detected without timeouts, if links are FIFO and\n"
            "only one of the two is lost.",
        .provides = DASIM_MUTEX,
        .assumes = DASIM_RELIABLE | DASIM_NO_DUPLICATES | DASIM_FIFO | DASIM_NO_CRASH,
        .losses_max = 1, /* at a time; the other token then detects it */
        .promises = (const char *const[]){"every_request_granted", "mutual_exclusion", NULL},
        .costs = (const dasim_cost[]){{"synchronisation delay", "T", "saturated"},
                                      {"waiting time", "n*T/2", "isolated"},
                                      {"waiting time", "n*(E+T)-E", "saturated"},
                                      {0}},
        .messages = messages, .state = state_fields, .params = params, .state_size = state_size,
        .on_boot = on_boot, .on_request = on_request, .on_message = on_message);
