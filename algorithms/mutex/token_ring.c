/*
 * Mutual exclusion by a token that moves around a logical ring.
 *
 * After: G. Le Lann, "Distributed systems: towards a formal approach", IFIP Congress 1977, pp.
 * 155-160.
 *
 * Idea: there is one token for each resource. The node that has it may enter. If its client does
 * not wait, or after the release, the node passes the token to its successor: node i to i+1, the
 * last one to node 0, unless the scenario gives another order: topology = ring { 0, 2, 1 }. The
 * token of resource r starts r steps after the node `first`, and moves forever, even if no client
 * waits.
 *
 * Parameters make the algorithm fault-tolerant. They are off by default; two_tokens.c is another
 * way. The token then carries (epoch, count): the epoch identifies the node that created it, and
 * `count` is the number of steps since then. Each node stores the highest pair that it has seen in
 * stable storage, and refuses tokens that are not higher: duplicates and old tokens. The pair also
 * identifies the node that has the token, (epoch + count) mod n is its position on the ring, so two
 * nodes never grant with the same pair.
 *  - acknowledge: TAKEN acknowledges TOKEN; until it arrives, TOKEN is repeated. A node that does
 *    not answer is left out of the ring until it sends a message. A node sends ALIVE when it
 *    recovers, and when it has not received the token for the time `silence`.
 *  - regenerate: a node that has not received the token for this time creates a new one with a new
 *    epoch. Node i waits i+1 times as long, so that the lowest live node does it first. A node
 *    that joins late starts like one that recovers: the others may have replaced its first token.
 *  - recall: before a new token is created, all nodes give up the old one. RECALL is repeated until
 *    every node has answered with GIVEN_UP or is suspected. This also replaces leaving out a node
 *    that may have passed the token on before it crashed. A node that recovers meanwhile can still
 *    get the old token. So the last RECALL follows all answers, and ALIVE restarts the count.
 *  - fencing: each grant has the fencing token epoch << 32 | count, so that a resource can reject
 *    an old holder.
 *
 * Cost:     if saturated, 1 message per entry (2 with acknowledge); if idle, one message per hop,
 *           forever. Synchronisation delay T if saturated, otherwise T to nT. Waiting time if
 *           isolated: 0 to nT.
 * Assumes:  links take time (otherwise an idle token moves infinitely fast); every message arrives
 *           exactly once, in any order; no node crashes. With acknowledge and regenerate, messages
 *           can be lost, duplicated and reordered, and nodes can crash if they keep their stable
 *           storage. But `regenerate` must be longer than two rounds, with critical sections and
 *           repetitions, on every clock; and a node that does not answer for acknowledge * retries
 *           must have crashed, with no message from or to it left. A node that recovers begins to
 *           wait again, so no token may be lost around that time: else two nodes can create one
 *           together. With recall, mutual exclusion needs only the condition about nodes that do
 *           not answer. But if `regenerate` is too short, RECALLs can cancel each other for ever.
 * Promises: mutual exclusion; every request is granted. The order of grants is not specified. If an
 *           assumption about time is wrong, or if losses keep a live node from answering, there can
 *           be two tokens and two holders, even with epochs. Then only fencing protects the
 *           resource.
 */
#include <dasim.h>

enum message { TOKEN, TAKEN, RECALL, GIVEN_UP, ALIVE };

/* Without parameters, a message contains only `resource`. */
typedef struct ring_message {
    uint32_t resource;
    uint32_t epoch;
    uint32_t count; /* GIVEN_UP: 1 if a client still uses the old token */
} ring_message;

static const dasim_field ring_fields[] = {
    {"resource", DASIM_U32, offsetof(ring_message, resource), .help = "index of the resource"},
    {"epoch", DASIM_U32, offsetof(ring_message, epoch),
     .help = "epoch of the token; modulo n: position of the node that created it"},
    {"count", DASIM_U32, offsetof(ring_message, count),
     .help = "steps of the token; GIVEN_UP: 1 if it is still in use"},
    {0},
};

static const dasim_message messages[] = {
    [TOKEN] = {"TOKEN", sizeof(ring_message), ring_fields, "gives the right to enter",
               .token = true},
    [TAKEN] = {"TAKEN", sizeof(ring_message), ring_fields, "acknowledges TOKEN"},
    [RECALL] = {"RECALL", sizeof(ring_message), ring_fields,
                "asks all nodes to give up tokens of earlier epochs"},
    [GIVEN_UP] = {"GIVEN_UP", sizeof(ring_message), ring_fields,
                  "the sender accepts no token of an earlier epoch"},
    [ALIVE] = {"ALIVE", 0, NULL, "the sender is up and belongs to the ring"},
    {0},
};

enum param { ACKNOWLEDGE, RETRIES, SILENCE, REGENERATE, RECALLS, FENCING, FIRST };

#define HOUR (3600000 * DASIM_MS)

static const dasim_param params[] = {
    [ACKNOWLEDGE] =
        {"acknowledge", DASIM_DURATION, 0, 0, HOUR,
         "repeat a TOKEN that is not acknowledged for this time; 0: no acknowledgements",
         .timely = true, .tolerates = DASIM_RELIABLE | DASIM_NO_DUPLICATES},
    [RETRIES] = {"retries", DASIM_COUNT, 8, 1, 1000000,
                 "number of messages without an answer after which a node is suspected",
                 .needs = "acknowledge"},
    [SILENCE] =
        {"silence", DASIM_DURATION, 0, 0, HOUR,
         "a node that has not received one of the tokens for this time sends ALIVE; 0: never",
         .needs = "acknowledge"},
    [REGENERATE] = {"regenerate", DASIM_DURATION, 0, 0, HOUR,
                    "create a new token if none has arrived for this time; must be longer than "
                    "two rounds, with their critical sections; 0: never. Node i waits i + 1 "
                    "times as long; with `recall`, i times `acknowledge` longer",
                    .timely = true, .tolerates = DASIM_JOIN_IS_RECOVERY},
    [RECALLS] = {"recall", DASIM_SWITCH, 0, 0, 1,
                 "all nodes give up the old token before there is a new one",
                 .needs = "acknowledge and regenerate", .tolerates = DASIM_NO_CRASH},
    [FENCING] = {"fencing", DASIM_SWITCH, 0, 0, 1, "each grant has a fencing token"},
    [FIRST] = {"first", DASIM_ID, 0, 0, UINT32_MAX - 1,
               "node at which the token starts; that of resource r starts r steps later"},
    {0},
};

enum timer { WAKE };

static const int64_t never = INT64_MAX;

/* The state of this node for one resource. After the array follow bool suspected[node] and
 * bool given_up[resource][node]: the nodes that have answered the RECALL. */
typedef struct resource_state {
    int64_t repeat_at;   /* local time at which TOKEN or RECALL is repeated */
    int64_t deadline;    /* local time at which the token counts as lost */
    int64_t call_at;     /* local time at which this node sends ALIVE */
    uint32_t passing_to; /* the node that has not acknowledged TOKEN, or DASIM_NO_NODE */
    uint32_t tries;
    uint8_t unused[3];
    bool token; /* this node has the token */
    bool wanted, inside;
    bool void_after; /* the token was given up, but the client still uses it */
    bool recalling;  /* waits for GIVEN_UP, to start the epoch in stable storage */
} resource_state;

/* In stable storage: the highest (epoch, count) that this node has received, or has promised to
 * wait for. If the node has the token, this is its pair. */
typedef struct token_number {
    uint32_t epoch, count;
} token_number;

#define OF_RESOURCE(member)                                                                        \
    offsetof(resource_state, member), DASIM_PER_RESOURCE, sizeof(resource_state)

static const dasim_field state_fields[] = {
    {"call_at", DASIM_TIME, OF_RESOURCE(call_at),
     .help = "with silence: when this node sends ALIVE"},
    {"repeat_at", DASIM_TIME, OF_RESOURCE(repeat_at),
     .help = "with acknowledge: when TOKEN or RECALL is repeated"},
    {"deadline", DASIM_TIME, OF_RESOURCE(deadline),
     .help = "with regenerate: when the token counts as lost"},
    {"passing_to", DASIM_NODE, OF_RESOURCE(passing_to),
     .help = "with acknowledge: node that has not acknowledged TOKEN"},
    {"tries", DASIM_U32, OF_RESOURCE(tries),
     .help = "with acknowledge: messages without an answer"},
    {"token", DASIM_BOOL, OF_RESOURCE(token), .role = "token_holder",
     .help = "this node has the token"},
    {"wanted", DASIM_BOOL, OF_RESOURCE(wanted), .help = "the client waits"},
    {"inside", DASIM_BOOL, OF_RESOURCE(inside), .help = "the client is in the critical section"},
    {"void_after", DASIM_BOOL, OF_RESOURCE(void_after),
     .help = "the token was given up, but is still in use"},
    {"recalling", DASIM_BOOL, OF_RESOURCE(recalling),
     .help = "with recall: waits until all nodes have given up the old token"},
    {"suspected", DASIM_BOOL, DASIM_AFTER, DASIM_PER_NODE,
     .help = "with acknowledge: left out of the ring"},
    {"given_up", DASIM_BOOL, DASIM_AFTER, DASIM_PER_RESOURCE_AND_NODE,
     .help = "with recall: nodes that have answered the RECALL"},
    {0},
};

static const dasim_field stable_fields[] = {
    {"epoch", DASIM_U32, offsetof(token_number, epoch), DASIM_PER_RESOURCE, sizeof(token_number),
     .help = "with acknowledge, regenerate or fencing: highest epoch"},
    {"count", DASIM_U32, offsetof(token_number, count), DASIM_PER_RESOURCE, sizeof(token_number),
     .help = "with acknowledge, regenerate or fencing: highest count in this epoch"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    size_t flags = config->nodes + (size_t)config->resources * config->nodes;
    return config->resources * sizeof(resource_state) + flags;
}

static size_t stable_size(const dasim_config *config)
{
    return config->resources * sizeof(token_number);
}

static resource_state *state_of(dasim_node *self, uint32_t resource)
{
    return &((resource_state *)self->state)[resource];
}

static token_number *highest_of(dasim_node *self, uint32_t resource)
{
    return &((token_number *)self->stable)[resource];
}

static bool *suspected_of(dasim_node *self)
{
    return (bool *)state_of(self, self->resources);
}

static bool *given_up_of(dasim_node *self, uint32_t resource)
{
    return suspected_of(self) + self->nodes * ((size_t)resource + 1);
}

/* Returns true if the token carries (epoch, count). */
static bool is_numbered(const dasim_node *self)
{
    return self->params[ACKNOWLEDGE] > 0 || self->params[REGENERATE] > 0 || self->params[FENCING];
}

static int64_t in(dasim_node *self, int64_t after)
{
    return after > 0 ? dasim_clock(self) + after : never;
}

static uint32_t position(dasim_node *self)
{
    return dasim_ring_position(self, self->id);
}

static uint32_t distance_to(dasim_node *self, uint32_t node)
{
    return (dasim_ring_position(self, node) + self->nodes - position(self)) % self->nodes;
}

static void send(dasim_node *self, uint32_t to, enum message type, ring_message m)
{
    dasim_send(self, to, type, &m, is_numbered(self) ? sizeof m : offsetof(ring_message, epoch));
}

/* ---- the token moves */

/* The node waits for the token. Without recall, the delays of two nodes must differ by a whole
 * round: the new token of the first must arrive before the second creates one. */
static void await(dasim_node *self, uint32_t resource)
{
    int64_t after = self->params[REGENERATE];
    int64_t later = self->params[self->params[RECALLS] ? ACKNOWLEDGE : REGENERATE];
    state_of(self, resource)->deadline = after ? in(self, after + later * self->id) : never;
}

static uint32_t successor_of(dasim_node *self)
{
    uint32_t steps = 1, next = self->id;
    do {
        next = dasim_ring_node(self, position(self) + steps++);
    } while (next != self->id && suspected_of(self)[next]);
    return next;
}

/* Sends the token, for the first time or again. */
static void send_token(dasim_node *self, uint32_t resource, uint32_t to)
{
    resource_state *p = state_of(self, resource);
    const token_number *s = highest_of(self, resource);
    ring_message m = {resource, s->epoch, s->count + distance_to(self, to)};
    send(self, to, TOKEN, m);
    if (self->params[ACKNOWLEDGE]) {
        p->passing_to = to;
        p->repeat_at = in(self, self->params[ACKNOWLEDGE]);
    }
}

static void pass_token(dasim_node *self, uint32_t resource)
{
    resource_state *p = state_of(self, resource);
    uint32_t next = successor_of(self);
    if (next == self->id) {
        return; /* all other nodes are suspected: the token stays here */
    }
    p->token = false;
    p->tries = 0;
    send_token(self, resource, next);
    await(self, resource);
}

static void enter(dasim_node *self, uint32_t resource)
{
    resource_state *p = state_of(self, resource);
    const token_number *s = highest_of(self, resource);
    dasim_lock lock = {.resource = resource};
    if (self->params[FENCING]) {
        lock.fencing = (uint64_t)s->epoch << 32 | s->count;
    }
    p->wanted = false;
    p->inside = true;
    dasim_indicate(self, DASIM_GRANTED, &lock, sizeof lock);
}

/* The node has the token. */
static void take_token(dasim_node *self, uint32_t resource)
{
    resource_state *p = state_of(self, resource);
    p->token = true;
    p->recalling = p->void_after = false;
    p->passing_to = DASIM_NO_NODE;
    p->repeat_at = p->deadline = never;
    if (p->wanted) {
        enter(self, resource);
    } else if (!p->inside) {
        pass_token(self, resource);
    }
}

/* The token has made a round without leaving the node. */
static void take_token_again(dasim_node *self, uint32_t resource)
{
    highest_of(self, resource)->count += self->nodes;
    take_token(self, resource);
}

static void acquire(dasim_node *self, uint32_t resource)
{
    resource_state *p = state_of(self, resource);
    p->wanted = true;
    if (p->token && !p->inside) {
        take_token_again(self, resource);
    }
}

static void release(dasim_node *self, uint32_t resource)
{
    resource_state *p = state_of(self, resource);
    p->inside = false;
    if (!p->void_after) {
        pass_token(self, resource);
        return;
    }
    p->void_after = p->token = false;
    await(self, resource);
}

static void on_token(dasim_node *self, uint32_t from, const ring_message *m)
{
    token_number *s = highest_of(self, m->resource);
    if (self->params[ACKNOWLEDGE]) {
        send(self, from, TAKEN, *m);
    }
    if (m->epoch < s->epoch || (m->epoch == s->epoch && m->count <= s->count)) {
        return; /* a duplicate, or an old token */
    }
    DASIM_CHECK(self, dasim_ring_node(self, (uint64_t)m->epoch + m->count) == self->id);
    *s = (token_number){m->epoch, m->count};
    state_of(self, m->resource)->call_at = in(self, self->params[SILENCE]);
    take_token(self, m->resource);
}

static void on_taken(dasim_node *self, uint32_t from, const ring_message *m)
{
    resource_state *p = state_of(self, m->resource);
    const token_number *s = highest_of(self, m->resource);
    if (from == p->passing_to && m->epoch == s->epoch &&
        m->count == s->count + distance_to(self, from)) {
        p->passing_to = DASIM_NO_NODE;
        p->repeat_at = never;
        await(self, m->resource);
    }
}

/* ---- the token is lost */

static uint32_t next_epoch(dasim_node *self, uint32_t after)
{
    return (after / self->nodes + 1) * self->nodes + position(self);
}

/* From now on, the node neither accepts nor passes on tokens before this epoch. */
static void give_up(dasim_node *self, uint32_t resource, uint32_t epoch)
{
    resource_state *p = state_of(self, resource);
    *highest_of(self, resource) = (token_number){epoch, 0};
    p->void_after = p->token && p->inside;
    p->token = p->void_after;
    p->recalling = false;
    p->passing_to = DASIM_NO_NODE;
    p->repeat_at = never;
    await(self, resource);
}

static void repeat_recall(dasim_node *self, uint32_t resource)
{
    resource_state *p = state_of(self, resource);
    bool *given_up = given_up_of(self, resource), *suspected = suspected_of(self);
    bool last = p->tries++ == self->params[RETRIES], all = true;
    ring_message m = {resource, highest_of(self, resource)->epoch, 0};
    for (uint32_t node = 0; node < self->nodes; node++) {
        if (node == self->id || given_up[node]) {
            continue;
        }
        all = false;
        if (last) {
            suspected[node] = true;
        } else {
            send(self, node, RECALL, m);
        }
    }
    p->repeat_at = in(self, self->params[ACKNOWLEDGE]);
    if (all || last) {
        take_token(self, resource);
    }
}

/* Creates a new token. With recall, all nodes must give up the old one first. */
static void regenerate(dasim_node *self, uint32_t resource)
{
    resource_state *p = state_of(self, resource);
    give_up(self, resource, next_epoch(self, highest_of(self, resource)->epoch));
    if (!self->params[RECALLS]) {
        take_token(self, resource);
        return;
    }
    for (uint32_t node = 0; node < self->nodes; node++) {
        given_up_of(self, resource)[node] = false;
    }
    p->recalling = true;
    p->tries = 0;
    p->deadline = never;
    repeat_recall(self, resource);
}

static void on_recall(dasim_node *self, uint32_t from, const ring_message *m)
{
    const resource_state *p = state_of(self, m->resource);
    const token_number *s = highest_of(self, m->resource);
    if (m->epoch > s->epoch) {
        give_up(self, m->resource, m->epoch);
    }
    send(self, from, GIVEN_UP, (ring_message){m->resource, s->epoch, p->void_after});
}

static void on_given_up(dasim_node *self, uint32_t from, const ring_message *m)
{
    resource_state *p = state_of(self, m->resource);
    const token_number *s = highest_of(self, m->resource);
    if (m->epoch > s->epoch) {
        give_up(self, m->resource, m->epoch); /* another node has started a RECALL */
    } else if (p->recalling && m->epoch == s->epoch && m->count > 0) {
        p->tries = 0; /* the node is up, and its client still uses the token */
    } else if (p->recalling && m->epoch == s->epoch) {
        /* The node can have passed the old token to one that has missed the last RECALL. */
        p->tries -= !given_up_of(self, m->resource)[from] && p->tries == self->params[RETRIES];
        given_up_of(self, m->resource)[from] = true;
        uint32_t missing = 0;
        for (uint32_t node = 0; node < self->nodes; node++) {
            missing += node != self->id && !given_up_of(self, m->resource)[node];
        }
        if (missing == 0) {
            take_token(self, m->resource);
        }
    }
}

/* ---- crashes and recoveries */

static void repeat_send_token(dasim_node *self, uint32_t resource)
{
    resource_state *p = state_of(self, resource);
    if (++p->tries < self->params[RETRIES]) {
        send_token(self, resource, p->passing_to);
        return;
    }
    suspected_of(self)[p->passing_to] = true;
    if (self->params[RECALLS]) {
        regenerate(self, resource); /* it may have passed the token on before it crashed */
    } else {
        take_token_again(self, resource);
    }
}

static void on_sign_of_life(dasim_node *self, uint32_t node)
{
    if (!suspected_of(self)[node]) {
        return;
    }
    suspected_of(self)[node] = false;
    for (uint32_t r = 0; r < self->resources; r++) {
        const resource_state *p = state_of(self, r);
        if (p->token && !p->inside) { /* it stayed here because all others were suspected */
            pass_token(self, r);
        }
    }
}

/* The node can have missed each RECALL so far, and can have the old token now. */
static void on_alive(dasim_node *self, uint32_t node)
{
    for (uint32_t r = 0; r < self->resources; r++) {
        resource_state *p = state_of(self, r);
        if (p->recalling && !given_up_of(self, r)[node]) {
            p->tries = 0;
        }
    }
}

/* Each resource counts by itself: the ring can have split into parts with one token each. */
static void call_if_left_out(dasim_node *self, int64_t now)
{
    bool is_due = false;
    for (uint32_t r = 0; r < self->resources; r++) {
        is_due |= state_of(self, r)->call_at <= now;
    }
    if (is_due) {
        dasim_broadcast(self, ALIVE, NULL, 0);
        for (uint32_t r = 0; r < self->resources; r++) {
            state_of(self, r)->call_at = in(self, self->params[SILENCE]);
        }
    }
}

static void wake(dasim_node *self)
{
    int64_t now = dasim_clock(self);
    call_if_left_out(self, now);
    for (uint32_t r = 0; r < self->resources; r++) {
        const resource_state *p = state_of(self, r);
        if (p->repeat_at <= now && p->recalling) {
            repeat_recall(self, r);
        } else if (p->repeat_at <= now) {
            repeat_send_token(self, r);
        } else if (p->deadline <= now) {
            regenerate(self, r);
        }
    }
}

static void arm(dasim_node *self)
{
    int64_t first = never;
    for (uint32_t r = 0; r < self->resources; r++) {
        const resource_state *p = state_of(self, r);
        first = p->call_at < first ? p->call_at : first;
        first = p->repeat_at < first ? p->repeat_at : first;
        first = p->deadline < first ? p->deadline : first;
    }
    if (first < never) {
        dasim_arm(self, WAKE, first - dasim_clock(self));
    } else {
        dasim_disarm(self, WAKE);
    }
}

/* ---- handlers */

static void on_boot(dasim_node *self, bool recovering)
{
    uint64_t start = dasim_ring_position(self, (uint32_t)self->params[FIRST]);
    for (uint32_t r = 0; r < self->resources; r++) {
        resource_state *p = state_of(self, r);
        p->call_at = in(self, self->params[SILENCE]);
        p->passing_to = DASIM_NO_NODE;
        p->repeat_at = p->deadline = never;
        await(self, r);
        if (!recovering && self->id == dasim_ring_node(self, start + r)) {
            highest_of(self, r)->epoch = next_epoch(self, 0);
            take_token(self, r);
        }
    }
    if (recovering && self->params[ACKNOWLEDGE]) {
        dasim_broadcast(self, ALIVE, NULL, 0);
    }
    arm(self);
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
    arm(self);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    const ring_message *m = message->body;
    on_sign_of_life(self, message->from);
    switch (message->type) {
    case TOKEN:
        if (is_numbered(self)) {
            on_token(self, message->from, m);
        } else {
            take_token(self, m->resource);
        }
        break;
    case TAKEN:
        on_taken(self, message->from, m);
        break;
    case RECALL:
        on_recall(self, message->from, m);
        break;
    case GIVEN_UP:
        on_given_up(self, message->from, m);
        break;
    default:
        on_alive(self, message->from);
    }
    arm(self);
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    (void)timer;
    wake(self);
    arm(self);
}

DASIM_ALGORITHM(
        .name = "token_ring", .title = "mutual exclusion by a token that moves around a ring",
        .reference = "G. Le Lann, IFIP Congress 1977, pp. 155-160",
        .description =
            "A token for each resource moves around the ring 0, 1, ..., n-1 forever, and gives\n"
            "the right to enter. If it is lost, all nodes wait forever, unless the loss is\n"
            "detected: by timeouts and epochs (parameters acknowledge, regenerate, recall,\n"
            "fencing), or by a second token (mutex.two_tokens).\n"
            "The promises need more than the list below. `regenerate` must be longer than two\n"
            "rounds, with their critical sections, and with acknowledge * retries for a node that\n"
            "is down. If the TOKEN or its TAKEN is lost `retries` times in a row, a live node is\n"
            "left out; `silence` brings it back. If one of these TOKENs has arrived, there can be\n"
            "two tokens and two holders; then only `fencing` protects the resource. If a\n"
            "partition leaves two rings that each have all tokens, they never join again.\n"
            "To leave a node out, its neighbours need a link to each other; ring() has none.\n"
            "Without `acknowledge`, `regenerate` and `fencing`, messages leave out `epoch` and\n"
            "`count`.",
        .provides = DASIM_MUTEX,
        .assumes = DASIM_RELIABLE | DASIM_NO_DUPLICATES | DASIM_NO_CRASH | DASIM_MONOTONIC_CLOCK,
        .promises = (const char *const[]){"every_request_granted", "mutual_exclusion", NULL},
        .costs = (const dasim_cost[]){{"messages per entry", "1", "saturated"},
                                      {"synchronisation delay", "T", "saturated"},
                                      {"waiting time", "n*T/2", "isolated"},
                                      {"waiting time", "n*(E+T)-E", "saturated"},
                                      {0}},
        .messages = messages, .state = state_fields, .stable = stable_fields, .params = params,
        .timers = (const char *const[]){[WAKE] = "wake", NULL}, .state_size = state_size,
        .stable_size = stable_size, .on_boot = on_boot, .on_request = on_request,
        .on_message = on_message, .on_timer = on_timer);
