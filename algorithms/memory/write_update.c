/*
 * Distributed shared memory: every node has a copy of all objects, and every write is sent to all.
 *
 * After: H. Attiya, J. Welch, "Sequential consistency versus linearizability", ACM Transactions on
 * Computer Systems 12(2), 1994, pp. 91-122: local reads, writes through a total order (here, of a
 * sequencer). Without the order it is the full-replication scheme of M. Stumm, S. Zhou, "Algorithms
 * implementing distributed shared memory", IEEE Computer 23(5), 1990.
 *
 * Idea: a read returns the local copy and needs no message. A node that writes changes its own copy
 * and broadcasts an UPDATE; the other nodes apply updates in the order in which they arrive. This
 * order can be different on each node: after two concurrent writes to one object, some nodes can
 * keep the first value and others the second. With `acknowledge`, a write is complete when all
 * nodes have applied it, but two nodes can still apply two writes in different orders. With a
 * `sequencer`, a node sends its write to the sequencer, which sends it to all nodes, including the
 * writer. So all nodes apply all writes in the same order, and a write is complete when it has
 * returned to its node.
 *
 * Cost:     no message for a read. n-1 for a write, 2(n-1) with acknowledgements. With a sequencer
 *           1+(n-1) and 2T, or n-1 if the sequencer writes itself.
 * Assumes:  every message arrives exactly once, in the order of sending; no node crashes. Without a
 *           sequencer, the order only makes all nodes apply the writes of one node in its order.
 * Promises: every access completes. With a sequencer: sequential consistency. Without it, nodes
 *           need not even agree on the value of one object. Several nodes can write at the same
 *           time.
 */
#include <dasim.h>

enum message { SUBMIT, UPDATE, APPLIED };

typedef struct change {
    uint64_t value;
    uint32_t object;
    uint32_t writer;
    uint32_t tag; /* of the access of the writer */
    uint32_t unused;
} change;

enum { OBJECT_SIZE_MAX = 32768 };

/* The value is the first word of an object. Only the rest of `object_size` is sent. */
typedef struct change_message {
    change change;
    uint8_t rest[OBJECT_SIZE_MAX - sizeof(uint64_t)];
} change_message;

static const dasim_field change_fields[] = {
    {"object", DASIM_U32, offsetof(change, object), .help = "index of the object"},
    {"value", DASIM_I64, offsetof(change, value), .help = "the new value"},
    {"writer", DASIM_NODE, offsetof(change, writer), .help = "node that writes"},
    {0},
};

typedef struct acknowledgement {
    uint32_t object;
    uint32_t tag;
} acknowledgement;

static const dasim_field applied_fields[] = {
    {"object", DASIM_U32, offsetof(acknowledgement, object), .help = "index of the object"},
    {0},
};

static const dasim_message messages[] = {
    [SUBMIT] = {"SUBMIT", sizeof(change_message), change_fields,
                "asks the sequencer to order a write"},
    [UPDATE] = {"UPDATE", sizeof(change_message), change_fields, "changes the copies"},
    [APPLIED] = {"APPLIED", sizeof(acknowledgement), applied_fields, "acknowledges an UPDATE"},
    {0},
};

enum param { SEQUENCER, AT, ACKNOWLEDGE, WAITING, OBJECT_SIZE };

static const dasim_param params[] = {
    [SEQUENCER] = {"sequencer", DASIM_SWITCH, 0, 0, 1,
                   "one node, the sequencer, orders all writes"},
    [AT] = {"at", DASIM_ID, 0, 0, UINT32_MAX - 1, "the sequencer", .needs = "sequencer"},
    [ACKNOWLEDGE] = {"acknowledge", DASIM_SWITCH, 0, 0, 1,
                     "a write is complete when all nodes have applied it (without a sequencer)"},
    [WAITING] = {"waiting", DASIM_COUNT, 32, 1, 65536,
                 "largest number of unanswered writes of a node"},
    [OBJECT_SIZE] = {"object_size", DASIM_BYTES, 8, 8, OBJECT_SIZE_MAX,
                     "size of an object, which each write sends as a whole"},
    {0},
};

/* A write of the client that is not complete yet. */
typedef struct pending {
    dasim_access request;
    uint32_t missing; /* number of missing acknowledgements */
    uint32_t unused;
} pending;

typedef struct state {
    bool orders; /* this node is the sequencer */
    uint8_t unused[3];
    uint32_t count;
    uint64_t values[]; /* [object]; followed by pending writes[waiting] */
} state;

static const dasim_field state_fields[] = {
    {"orders", DASIM_BOOL, offsetof(state, orders), .role = "coordinator",
     .help = "this node is the sequencer"},
    {"pending", DASIM_U32, offsetof(state, count), .help = "writes that are not complete"},
    {"value", DASIM_I64, offsetof(state, values), DASIM_PER_RESOURCE,
     .help = "value of the object"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    return sizeof(state) + config->resources * sizeof(uint64_t) +
           (size_t)config->params[WAITING] * sizeof(pending);
}

static pending *writes_of(dasim_node *self)
{
    return (pending *)&((state *)self->state)->values[self->resources];
}

static void apply(dasim_node *self, const change *c)
{
    ((state *)self->state)->values[c->object] = c->value;
}

/* The pending write with index i is complete. */
static void complete(dasim_node *self, uint32_t i)
{
    state *my = self->state;
    dasim_indicate(self, DASIM_WRITE_DONE, &writes_of(self)[i].request, sizeof(dasim_access));
    my->count--;
    for (; i < my->count; i++) {
        writes_of(self)[i] = writes_of(self)[i + 1];
    }
    writes_of(self)[my->count] = (pending){0};
}

/* Returns the index of a pending write, or the number of pending writes if there is no such
 * write. */
static uint32_t find(dasim_node *self, uint32_t tag, uint32_t object)
{
    const state *my = self->state;
    uint32_t i = 0;
    while (i < my->count &&
           (writes_of(self)[i].request.tag != tag || writes_of(self)[i].request.object != object)) {
        i++;
    }
    return i;
}

/* ---- writing */

/* `to`: DASIM_NO_NODE stands for all other nodes. */
static void send_change(dasim_node *self, uint32_t to, uint32_t type, const change *c)
{
    const size_t rest = (size_t)self->params[OBJECT_SIZE] - sizeof c->value;
    change_message m;
    m.change = *c;
    for (size_t i = 0; i < rest; i++) {
        m.rest[i] = 0;
    }
    if (to == DASIM_NO_NODE) {
        dasim_broadcast(self, type, &m, sizeof *c + rest);
    } else {
        dasim_send(self, to, type, &m, sizeof *c + rest);
    }
}

/* The sequencer: all nodes apply the writes in the order in which they arrive here. */
static void order(dasim_node *self, const change *c)
{
    apply(self, c);
    send_change(self, DASIM_NO_NODE, UPDATE, c);
    if (c->writer == self->id) {
        complete(self, find(self, c->tag, c->object));
    }
}

static void write(dasim_node *self, const dasim_access *its)
{
    state *my = self->state;
    change c = {.value = its->value, .object = its->object, .writer = self->id, .tag = its->tag};
    bool waits = self->params[ACKNOWLEDGE] && self->nodes > 1;
    if (my->count == self->params[WAITING]) {
        dasim_leave(self, "it has no room for more unanswered writes of one node; increase the "
                          "parameter `waiting`");
    }
    writes_of(self)[my->count++] = (pending){.request = *its, .missing = self->nodes - 1};
    if (my->orders) {
        order(self, &c);
    } else if (self->params[SEQUENCER]) {
        send_change(self, (uint32_t)self->params[AT], SUBMIT, &c);
    } else {
        apply(self, &c);
        send_change(self, DASIM_NO_NODE, UPDATE, &c);
        if (!waits) {
            complete(self, my->count - 1);
        }
    }
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)size;
    dasim_access its = *(const dasim_access *)arg;
    if (op == DASIM_WRITE) {
        write(self, &its);
    } else {
        its.value = ((state *)self->state)->values[its.object];
        dasim_indicate(self, DASIM_READ_DONE, &its, sizeof its);
    }
}

/* ---- writes of other nodes */

static void on_update(dasim_node *self, const change *c)
{
    state *my = self->state;
    apply(self, c);
    if (c->writer == self->id) { /* the sequencer has ordered it */
        uint32_t i = find(self, c->tag, c->object);
        if (i < my->count && writes_of(self)[i].request.value == c->value) {
            complete(self, i);
        }
    } else if (self->params[ACKNOWLEDGE] && !self->params[SEQUENCER]) {
        acknowledgement m = {c->object, c->tag};
        dasim_send(self, c->writer, APPLIED, &m, sizeof m);
    }
}

static void on_applied(dasim_node *self, const acknowledgement *m)
{
    state *my = self->state;
    uint32_t i = find(self, m->tag, m->object);
    if (i < my->count && --writes_of(self)[i].missing == 0) {
        complete(self, i);
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    switch (message->type) {
    case SUBMIT:
        order(self, message->body);
        break;
    case UPDATE:
        on_update(self, message->body);
        break;
    default: /* APPLIED */
        on_applied(self, message->body);
    }
}

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering; /* after a crash, all values are 0; the node only receives new writes */
    state *my = self->state;
    my->orders = self->params[SEQUENCER] && self->params[AT] == self->id;
}

DASIM_ALGORITHM(
        .name = "write_update",
        .title = "shared memory: every node has a copy, and every write is sent to all",
        .reference = "H. Attiya, J. Welch, ACM TOCS 12(2), 1994, pp. 91-122; M. Stumm, S. Zhou, "
                     "IEEE Computer 23(5), 1990",
        .description =
            "A read is local. A write is broadcast, and each node applies writes in the order in\n"
            "which they arrive, which can be different on each node. With a sequencer, all nodes\n"
            "apply them in the same order, and a write is complete when it has returned to its\n"
            "node. Without a sequencer, links that keep the order of messages make the memory\n"
            "coherent only if each object is written by one node.",
        .provides = DASIM_MEMORY,
        .assumes = DASIM_RELIABLE | DASIM_NO_DUPLICATES | DASIM_FIFO | DASIM_NO_CRASH,
        .promises = (const char *const[]){"every_access_completed", NULL},
        .costs = (const dasim_cost[]){{"messages per read", "0", "always"},
                                      {"messages per write", "n-1", "always"},
                                      {"messages per write, acknowledged", "2*(n-1)", "always"},
                                      {"messages per write, with a sequencer", "1+(n-1)", "always"},
                                      {0}},
        .messages = messages, .state = state_fields, .params = params, .state_size = state_size,
        .on_boot = on_boot, .on_request = on_request, .on_message = on_message);
