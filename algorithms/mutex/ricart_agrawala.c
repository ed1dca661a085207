/*
 * Mutual exclusion by permission of all other nodes.
 *
 * After: G. Ricart, A. Agrawala, "An optimal algorithm for mutual exclusion in computer networks",
 * Communications of the ACM 24(1), 1981, pp. 9-17.
 *
 * Idea: a node that wants a resource sends a REQUEST with its logical time to all other nodes, and
 * enters when all of them have sent a REPLY. A node that receives a REQUEST replies immediately,
 * except in two cases: it is in the critical section, or it waits itself and its own request is
 * earlier. Then it defers the REPLY until it leaves the critical section. Requests are ordered by
 * (timestamp, id), as in L. Lamport, "Time, clocks, and the ordering of events in a distributed
 * system", CACM 21(7), 1978. So of two waiting nodes, exactly one waits for the other.
 *
 * In the paper, only the REQUEST carries the clock. Then a request can have an earlier timestamp
 * than a request about which its node has learned through a REPLY, and the order of timestamps does
 * not respect happened-before. Here every message carries the clock, as in Lamport's paper. This
 * also limits how often another node can overtake a waiting node to two: once with a request that
 * the waiting node has already permitted, and once with a request that was made before the REQUEST
 * arrived.
 *
 * Cost:     2(n-1) messages per entry. Synchronisation delay if saturated: T. Waiting time if
 *           isolated: 2T.
 * Assumes:  every message arrives exactly once, in any order; no node crashes.
 * Promises: mutual exclusion; every request is granted, in the order of (timestamp, id), which
 *           respects happened-before; no other node enters more than twice while a node waits.
 *
 * Parameters make the algorithm fault-tolerant. They are off by default. Each of them, and also a
 * failure detector, includes `echo`.
 *  - echo: a REPLY names the request that it answers, and counts only once. If a node has sent two
 *    requests, the later one stays deferred. So old copies of messages do no harm.
 *  - request_timeout: the node repeats its REQUEST to every node that has not replied. So lost
 *    messages, cuts and partitions only cost time.
 *  - stable_clock: the clock is in stable storage, and is saved before any message that depends on
 *    it. Without it, a node that recovers could use timestamps that are earlier than requests that
 *    it has permitted, and two nodes could enter. No other data must survive: a crash ends the
 *    requests of the node, and the other nodes repeat the requests that it had deferred. A node
 *    that finds its stable storage empty never sends a message again, because it does not know what
 *    it has permitted.
 *  - failure_detector: no node waits for a REPLY from a suspected node, or sends one to it until
 *    the suspicion ends. If a node was left out in this way and then requests with an earlier
 *    timestamp, it has priority, and its REPLY is needed after all.
 *  - rejoin_after: a node that starts sends no REQUEST for this time. With a failure detector, it
 *    must be longer than the timeout of the detector plus the longest message delay. Otherwise a
 *    late suspicion about the time before the crash could exclude the node while it holds
 *    permissions. A node also waits after its first start, because it cannot know whether it has
 *    joined late.
 *
 * Which parameters are needed, and which promises then hold, for any order of messages, any delays
 * and clocks that drift (each line includes the faults of the line before, except the last two):
 *
 *   messages     nodes                  parameters               promises that hold
 *   duplicated   do not crash           echo                     all
 *   lost, cut    do not crash           request_timeout          all
 *   lost, cut    crash and recover      + stable_clock           all
 *   lost         crash, some forever    + rejoin_after and a     all; but the order and the limit
 *                                       detector that suspects   of two entries do not hold for a
 *                                       only crashed nodes       node that has just started
 *   any          lose stable storage    stable_clock             mutual exclusion and the order;
 *                                                                all nodes wait
 *   any          wrongly suspected      a failure detector       not mutual exclusion: after a
 *                                                                partition, a pause or a short
 *                                                                timeout, two nodes can enter
 */
#include <dasim.h>

enum message { REQUEST, REPLY };

typedef struct request_message {
    uint64_t timestamp;
    uint32_t resource;
    uint32_t unused;
    uint64_t clock; /* later than `timestamp` in a repetition; only with echo */
} request_message;

typedef struct reply_message {
    uint64_t clock;
    uint32_t resource;
    uint32_t unused;
    uint64_t timestamp; /* of the request; only with echo */
} reply_message;

static const dasim_message messages[] = {
    [REQUEST] = {"REQUEST", sizeof(request_message),
                 (const dasim_field[]){{"timestamp", DASIM_U64,
                                        offsetof(request_message, timestamp),
                                        .help = "logical time of the request"},
                                       {"resource", DASIM_U32, offsetof(request_message, resource),
                                        .help = "index of the resource"},
                                       {"clock", DASIM_U64, offsetof(request_message, clock),
                                        .help = "logical time of sending (echo)"},
                                       {0}},
                 "requests a permission"},
    [REPLY] = {"REPLY", sizeof(reply_message),
               (const dasim_field[]){{"clock", DASIM_U64, offsetof(reply_message, clock),
                                      .help = "logical time of the reply"},
                                     {"resource", DASIM_U32, offsetof(reply_message, resource),
                                      .help = "index of the resource"},
                                     {"timestamp", DASIM_U64, offsetof(reply_message, timestamp),
                                      .help = "timestamp of the request that it answers (echo)"},
                                     {0}},
               "gives a permission"},
    {0},
};

enum param { ECHO, REQUEST_TIMEOUT, STABLE_CLOCK, REJOIN_AFTER };

#define HOUR (INT64_C(3600000) * DASIM_MS)

static const dasim_param params[] = {
    [ECHO] = {"echo", DASIM_SWITCH, 0, 0, 1,
              "a REPLY names the request that it answers, and counts once",
              .tolerates = DASIM_NO_DUPLICATES},
    [REQUEST_TIMEOUT] =
        {"request_timeout", DASIM_DURATION, 0, 0, HOUR,
         "interval at which a node repeats each REQUEST without a REPLY, also a recent one; "
         "0: never",
         .tolerates = DASIM_RELIABLE | DASIM_NO_DUPLICATES},
    [STABLE_CLOCK] = {"stable_clock", DASIM_SWITCH, 0, 0, 1, "the clock survives a crash",
                      .tolerates = DASIM_NO_CRASH | DASIM_NO_DUPLICATES},
    [REJOIN_AFTER] = {"rejoin_after", DASIM_DURATION, 0, 0, HOUR,
                      "a node that starts or recovers sends no REQUEST for this time; must exceed "
                      "the timeout of a failure detector",
                      .tolerates = DASIM_NO_DUPLICATES},
    {0},
};

enum timer { RETRY, REJOIN };
enum use { DETECTOR }; /* the service that it uses */

enum phase { RELEASED, WANTED, HELD };

/* How another node has answered the request of this one, while WANTED. */
enum standing { PERMITTED, MISSING, LEFT_OUT /* suspected: its REPLY is not needed */ };

/* The state of this node for one resource. */
typedef struct resource_state {
    uint64_t timestamp; /* of the request of this node, while WANTED or HELD */
    uint32_t phase;
    uint32_t missing; /* number of missing replies, while WANTED */
} resource_state;

/* After the array follow uint64_t deferred[resource][node], uint8_t standing[resource][node] and
 * bool suspected[node]. */
typedef struct state {
    uint64_t clock; /* a Lamport clock: the highest timestamp that was received or used */
    uint8_t retrying, resting, amnesic;
    uint8_t unused[5];
    resource_state resources[];
} state;

/* The stable storage. */
typedef struct stable_state {
    uint64_t clock;
    uint64_t kept; /* 1; 0 if the storage was lost */
} stable_state;

#define OF_RESOURCE(member) offsetof(state, resources) + offsetof(resource_state, member)

static const char *const phases[] = {"released", "wanted", "held", NULL};

static const dasim_field state_fields[] = {
    {"clock", DASIM_U64, offsetof(state, clock),
     .help = "highest timestamp that was received or used"},
    {"resting", DASIM_BOOL, offsetof(state, resting),
     .help = "with rejoin_after: this node has started, and sends no REQUEST yet"},
    {"amnesic", DASIM_BOOL, offsetof(state, amnesic),
     .help = "with stable_clock: its stable storage was lost, so it sends no messages"},
    {"timestamp", DASIM_U64, OF_RESOURCE(timestamp), DASIM_PER_RESOURCE, sizeof(resource_state),
     .help = "timestamp of the request of this node"},
    {"phase", DASIM_U32, OF_RESOURCE(phase), DASIM_PER_RESOURCE, sizeof(resource_state),
     .values = phases, .help = "of this node"},
    {"missing", DASIM_U32, OF_RESOURCE(missing), DASIM_PER_RESOURCE, sizeof(resource_state),
     .help = "number of missing replies"},
    {"deferred", DASIM_U64, DASIM_AFTER, DASIM_PER_RESOURCE_AND_NODE,
     .help = "timestamp of the request that receives a REPLY after the release; 0: none"},
    {"standing", DASIM_U8, DASIM_AFTER, DASIM_PER_RESOURCE_AND_NODE,
     .help = "0 has replied, 1 REPLY is missing, 2 suspected: not needed"},
    {"suspected", DASIM_BOOL, DASIM_AFTER, DASIM_PER_NODE,
     .help = "the failure detector suspects the node"},
    {0},
};

static const dasim_field stable_fields[] = {
    {"saved_clock", DASIM_U64, offsetof(stable_state, clock),
     .help = "the clock, with stable_clock"},
    {"kept", DASIM_U64, offsetof(stable_state, kept),
     .help = "with stable_clock: 0 if the stable storage was lost"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    size_t pairs = (size_t)config->resources * config->nodes;
    return sizeof(state) + config->resources * sizeof(resource_state) +
           pairs * (sizeof(uint64_t) + 1) + config->nodes;
}

static size_t stable_size(const dasim_config *config)
{
    (void)config;
    return sizeof(stable_state);
}

static resource_state *state_of(dasim_node *self, uint32_t resource)
{
    return &((state *)self->state)->resources[resource];
}

static uint64_t *deferred_of(dasim_node *self, uint32_t resource)
{
    return (uint64_t *)state_of(self, self->resources) + (size_t)resource * self->nodes;
}

static uint8_t *standing_of(dasim_node *self, uint32_t resource)
{
    return (uint8_t *)deferred_of(self, self->resources) + (size_t)resource * self->nodes;
}

static bool *suspected_of(dasim_node *self)
{
    return (bool *)standing_of(self, self->resources);
}

/* Returns true if a REPLY names the request that it answers. */
static bool echoes(const dasim_node *self)
{
    return self->params[ECHO] || self->params[REQUEST_TIMEOUT] || self->params[STABLE_CLOCK] ||
           self->params[REJOIN_AFTER] || dasim_has(self, DETECTOR);
}

/* Lamport's rule: the clock is never less than a received one. */
static void update_clock(dasim_node *self, uint64_t clock)
{
    state *my = self->state;
    my->clock = clock > my->clock ? clock : my->clock;
    if (self->params[STABLE_CLOCK]) {
        ((stable_state *)self->stable)->clock = my->clock;
    }
}

/* ---- the requester */

static void send_request(dasim_node *self, uint32_t node, uint32_t resource)
{
    const state *my = self->state;
    request_message m = {state_of(self, resource)->timestamp, resource, 0, my->clock};
    if (!my->resting) {
        dasim_send(self, node, REQUEST, &m,
                   echoes(self) ? sizeof m : offsetof(request_message, clock));
    }
}

/* Sends a REQUEST to all nodes whose REPLY is missing. */
static void send_missing_requests(dasim_node *self, uint32_t resource)
{
    const uint8_t *standing = standing_of(self, resource);
    for (uint32_t node = 0; node < self->nodes; node++) {
        if (standing[node] == MISSING) {
            send_request(self, node, resource);
        }
    }
}

static void retry_later(dasim_node *self)
{
    state *my = self->state;
    if (self->params[REQUEST_TIMEOUT] > 0 && !my->retrying) {
        my->retrying = true;
        dasim_arm(self, RETRY, self->params[REQUEST_TIMEOUT]);
    }
}

static void enter_if_permitted(dasim_node *self, uint32_t resource)
{
    resource_state *s = state_of(self, resource);
    if (s->phase == WANTED && s->missing == 0) {
        s->phase = HELD;
        dasim_lock lock = {.resource = resource};
        dasim_indicate(self, DASIM_GRANTED, &lock, sizeof lock);
    }
}

static void acquire(dasim_node *self, uint32_t resource)
{
    resource_state *s = state_of(self, resource);
    uint8_t *standing = standing_of(self, resource);
    update_clock(self, ((const state *)self->state)->clock + 1);
    s->phase = WANTED;
    s->timestamp = ((const state *)self->state)->clock;
    s->missing = 0;
    for (uint32_t node = 0; node < self->nodes; node++) {
        if (node != self->id) {
            standing[node] = suspected_of(self)[node] ? LEFT_OUT : MISSING;
            s->missing += standing[node] == MISSING;
        }
    }
    send_missing_requests(self, resource);
    retry_later(self);
    enter_if_permitted(self, resource);
}

static void on_reply(dasim_node *self, uint32_t from, const reply_message *m)
{
    resource_state *s = state_of(self, m->resource);
    uint8_t *standing = &standing_of(self, m->resource)[from];
    update_clock(self, m->clock);
    if (s->phase != WANTED ||
        (echoes(self) && (m->timestamp != s->timestamp || *standing != MISSING))) {
        return;
    }
    *standing = PERMITTED;
    s->missing--;
    enter_if_permitted(self, m->resource);
}

/* ---- the receiver of a request */

static void reply(dasim_node *self, uint32_t to, uint32_t resource, uint64_t timestamp)
{
    const state *my = self->state;
    reply_message m = {my->clock, resource, 0, timestamp};
    dasim_send(self, to, REPLY, &m, echoes(self) ? sizeof m : offsetof(reply_message, timestamp));
}

/* Returns true if the request of this node is earlier in the total order. */
static bool precedes(const dasim_node *self, const resource_state *s, uint64_t timestamp,
                     uint32_t from)
{
    return s->timestamp < timestamp || (s->timestamp == timestamp && self->id < from);
}

/* Replies to a request or defers it. */
static void consider(dasim_node *self, uint32_t from, uint32_t resource, uint64_t timestamp)
{
    resource_state *s = state_of(self, resource);
    uint64_t *deferred = &deferred_of(self, resource)[from];
    uint8_t *standing = &standing_of(self, resource)[from];
    if (s->phase == HELD || (s->phase == WANTED && precedes(self, s, timestamp, from)) ||
        suspected_of(self)[from]) {
        /* Messages can be late: keep the newest request. */
        *deferred = timestamp > *deferred ? timestamp : *deferred;
        return;
    }
    reply(self, from, resource, timestamp);
    if (s->phase == WANTED && *standing == LEFT_OUT) {
        /* The node has priority: its REPLY is needed after all. */
        *standing = MISSING;
        s->missing++;
        send_request(self, from, resource);
    }
}

static void on_request_message(dasim_node *self, uint32_t from, const request_message *m)
{
    update_clock(self, echoes(self) ? m->clock : m->timestamp);
    consider(self, from, m->resource, m->timestamp);
}

/* Handles a deferred request again. */
static void reconsider(dasim_node *self, uint32_t node, uint32_t resource)
{
    uint64_t *deferred = &deferred_of(self, resource)[node], timestamp = *deferred;
    if (timestamp != 0) {
        *deferred = 0;
        consider(self, node, resource, timestamp);
    }
}

static void release(dasim_node *self, uint32_t resource)
{
    state_of(self, resource)->phase = RELEASED;
    for (uint32_t node = 0; node < self->nodes; node++) {
        reconsider(self, node, resource);
    }
}

/* ---- membership */

static void suspect(dasim_node *self, uint32_t node)
{
    suspected_of(self)[node] = true;
    for (uint32_t resource = 0; resource < self->resources; resource++) {
        resource_state *s = state_of(self, resource);
        uint8_t *standing = &standing_of(self, resource)[node];
        if (s->phase == WANTED && *standing == MISSING) {
            *standing = LEFT_OUT;
            s->missing--;
            enter_if_permitted(self, resource);
        }
    }
}

static void restore(dasim_node *self, uint32_t node)
{
    suspected_of(self)[node] = false;
    for (uint32_t resource = 0; resource < self->resources; resource++) {
        reconsider(self, node, resource);
    }
}

static void on_indication(dasim_node *self, uint32_t from, uint32_t op, const void *arg,
                          size_t size)
{
    (void)from, (void)size;
    const uint32_t *node = arg;
    if (op == DASIM_SUSPECT) {
        suspect(self, *node);
    } else if (op == DASIM_RESTORE) {
        restore(self, *node);
    }
}

/* ---- handlers */

static void on_boot(dasim_node *self, bool recovering)
{
    state *my = self->state;
    stable_state *stable = self->stable;
    if (self->params[STABLE_CLOCK]) {
        stable->kept |= !recovering;
        my->amnesic = !stable->kept;
        my->clock = stable->clock;
    }
    if (self->params[REJOIN_AFTER] > 0) {
        my->resting = true;
        dasim_arm(self, REJOIN, self->params[REJOIN_AFTER]);
    }
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)size;
    const state *my = self->state;
    const dasim_lock *lock = arg;
    if (my->amnesic) {
        return;
    }
    if (op == DASIM_ACQUIRE) {
        acquire(self, lock->resource);
    } else {
        release(self, lock->resource);
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    const state *my = self->state;
    if (my->amnesic) {
        return;
    }
    if (message->type == REQUEST) {
        on_request_message(self, message->from, message->body);
    } else {
        on_reply(self, message->from, message->body);
    }
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    state *my = self->state;
    my->resting = my->resting && timer != REJOIN;
    my->retrying = my->retrying && timer != RETRY;
    for (uint32_t resource = 0; resource < self->resources; resource++) {
        if (state_of(self, resource)->phase == WANTED) {
            send_missing_requests(self, resource);
            retry_later(self);
        }
    }
}

DASIM_ALGORITHM(
        .name = "ricart_agrawala", .title = "mutual exclusion by permission of all other nodes",
        .reference = "G. Ricart, A. Agrawala, CACM 24(1), 1981, pp. 9-17",
        .description =
            "A REQUEST with a logical timestamp is sent to all other nodes; a node enters when\n"
            "all of them have sent a REPLY. A node defers its REPLY while it is in the critical\n"
            "section, or while it waits itself with a request that is earlier by (timestamp, id).\n"
            "With `stable_clock`, a crashed node must recover, unless there is a failure\n"
            "detector. The detector must never suspect a live node. It can do so just after\n"
            "a node has recovered or joined; `rejoin_after` then keeps mutual exclusion, but not\n"
            "`bounded_bypass` and `granted_in_order` for the first request of this node.\n"
            "Crashes also need `request_timeout`: a node forgets the requests that it deferred.\n"
            "Without parameters and a failure detector, messages leave out fields: REQUEST has no\n"
            "`clock`, and REPLY has no `timestamp`.",
        .provides = DASIM_MUTEX,
        .uses = (const dasim_use[]){[DETECTOR] = {DASIM_DETECTOR, .optional = true}, {0}},
        .assumes = DASIM_RELIABLE | DASIM_NO_DUPLICATES | DASIM_NO_CRASH | DASIM_MONOTONIC_CLOCK,
        .promises = (const char *const[]){"bounded_bypass", "every_request_granted",
                                          "granted_in_order", "mutual_exclusion", NULL},
        .costs = (const dasim_cost[]){{"messages per entry", "2*(n-1)", "always"},
                                      {"synchronisation delay", "T", "saturated"},
                                      {"waiting time", "2*T", "isolated"},
                                      {"waiting time", "n*(E+T)-E", "saturated"},
                                      {0}},
        .messages = messages, .state = state_fields, .stable = stable_fields, .params = params,
        .timers = (const char *const[]){[RETRY] = "retry", [REJOIN] = "rejoin", NULL},
        .state_size = state_size, .stable_size = stable_size, .on_boot = on_boot,
        .on_request = on_request, .on_indication = on_indication, .on_message = on_message,
        .on_timer = on_timer);
