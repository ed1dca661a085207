/*
 * Mutual exclusion by votes of quorums. Any two quorums have a node in common.
 *
 * After: M. Maekawa, "A sqrt(N) algorithm for mutual exclusion in decentralized systems", ACM
 * Transactions on Computer Systems 3(2), 1985, pp. 145-159; as corrected by B. Sanders, "The
 * information structure of distributed mutual exclusion algorithms", ACM TOCS 5(3), 1987.
 *
 * Idea: each node has a quorum of K nodes, which includes itself, and needs the votes of all of
 * them to enter. A node has one vote. Because two quorums have a node in common, two nodes cannot
 * have all their votes at the same time. A node votes for the first REQUEST, and queues the others
 * by (timestamp, id).
 *
 * Two requesters could each have a part of the votes and wait forever. So an earlier request can
 * take a vote back: the voter sends INQUIRE to the node that has its vote. That node answers YIELD
 * as soon as it knows that it cannot enter now: one of its voters has sent FAILED. A voter sends
 * FAILED to a requester if an earlier request is in its queue or has its vote. A node in the
 * critical section does not yield; its RELEASE returns the vote.
 *
 * The quorum of a node is its row and column in a grid: K = 2k-1 if n = k*k. With `plane`, it is a
 * line of a finite projective plane.
 *
 * Cost:     3(K-1) messages per entry without contention, 4(K-1) or more if saturated.
 *           Synchronisation delay if saturated: 2T, or T if the node that leaves or the one that
 *           enters is the common voter. With fewer requests it can be longer, because votes must
 *           first be taken back (INQUIRE, YIELD) from nodes that cannot enter yet. Waiting time if
 *           isolated: 2T.
 * Assumes:  every message arrives exactly once; messages between two nodes arrive in the order of
 *           sending (FIFO), so that a vote arrives before the INQUIRE about it; no node crashes.
 * Promises: mutual exclusion; every request is granted. The order of grants is not specified.
 */
#include <dasim.h>

enum message { REQUEST, VOTE, FAILED, INQUIRE, YIELD, RELEASE };

typedef struct quorum_message {
    uint64_t timestamp;
    uint32_t resource;
    uint32_t unused;
} quorum_message;

static const dasim_field quorum_fields[] = {
    {"timestamp", DASIM_U64, offsetof(quorum_message, timestamp),
     .help = "timestamp of the request"},
    {"resource", DASIM_U32, offsetof(quorum_message, resource), .help = "index of the resource"},
    {0},
};

static const dasim_message messages[] = {
    [REQUEST] = {"REQUEST", sizeof(quorum_message), quorum_fields, "requests a vote"},
    [VOTE] = {"VOTE", sizeof(quorum_message), quorum_fields, "gives the vote"},
    [FAILED] = {"FAILED", sizeof(quorum_message), quorum_fields, "an earlier request has priority"},
    [INQUIRE] = {"INQUIRE", sizeof(quorum_message), quorum_fields,
                 "asks whether the vote can be returned"},
    [YIELD] = {"YIELD", sizeof(quorum_message), quorum_fields,
               "returns the vote: the sender cannot enter now"},
    [RELEASE] = {"RELEASE", sizeof(quorum_message), quorum_fields,
                 "returns the vote: the sender has left the critical section"},
    {0},
};

enum param { PLANE, VOTE_TIMEOUT };

static const dasim_param params[] = {
    [PLANE] =
        {"plane", DASIM_SWITCH, 0, 0, 1,
         "quorums from a projective plane if there are 3, 7, 13, 21 or 31 nodes, else a grid"},
    [VOTE_TIMEOUT] = {"vote_timeout", DASIM_DURATION, 0, 0, INT64_C(3600000) * DASIM_MS,
                      "a voter votes again if its vote is not returned after this time; must be "
                      "longer than any waiting time plus the critical section and the delay of the "
                      "RELEASE; 0: never",
                      .timely = true},
    {0},
};

/* The timer of a resource has its index. */
static uint32_t timer_count(const dasim_config *config)
{
    return config->params[VOTE_TIMEOUT] > 0 ? config->resources : 1;
}

enum phase { RELEASED, WANTED, HELD };
enum answer { NONE, VOTED, REFUSED };

/* The state of this node for one resource. After the array follow, for each resource and node: as a
 * voter, the timestamps of the requests in its queue; as a requester, the answers of its voters,
 * and the voters whose INQUIRE it has not answered. */
typedef struct resource_state {
    uint64_t timestamp; /* of the request of this node, while not RELEASED */
    uint64_t voted;     /* timestamp of the request that has the vote */
    uint32_t voted_for; /* the node that has the vote, or DASIM_NO_NODE */
    uint32_t phase;
    bool inquired; /* an INQUIRE about the vote is sent */
    uint8_t unused[7];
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
    {"voted", DASIM_U64, OF_RESOURCE(voted), .help = "timestamp of the request that has the vote"},
    {"voted_for", DASIM_NODE, OF_RESOURCE(voted_for), .help = "node that has the vote"},
    {"phase", DASIM_U32, OF_RESOURCE(phase), .values = phases, .help = "of this node"},
    {"inquired", DASIM_BOOL, OF_RESOURCE(inquired), .help = "an INQUIRE about the vote is sent"},
    {"waiting", DASIM_U64, DASIM_AFTER, DASIM_PER_RESOURCE_AND_NODE,
     .help = "timestamps of the requests that wait for the vote; 0: none"},
    {"answers", DASIM_U8, DASIM_AFTER, DASIM_PER_RESOURCE_AND_NODE,
     .help = "0 no answer, 1 vote, 2 refused or returned"},
    {"inquiries", DASIM_BOOL, DASIM_AFTER, DASIM_PER_RESOURCE_AND_NODE,
     .help = "voters whose INQUIRE is not answered"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    size_t pairs = (size_t)config->resources * config->nodes;
    return sizeof(state) + config->resources * sizeof(resource_state) +
           pairs * (sizeof(uint64_t) + sizeof(uint8_t) + sizeof(bool));
}

static resource_state *state_of(dasim_node *self, uint32_t resource)
{
    return &((state *)self->state)->resources[resource];
}

static uint64_t *waiting_of(dasim_node *self, uint32_t resource)
{
    return (uint64_t *)state_of(self, self->resources) + (size_t)resource * self->nodes;
}

static uint8_t *answers_of(dasim_node *self, uint32_t resource)
{
    return (uint8_t *)waiting_of(self, self->resources) + (size_t)resource * self->nodes;
}

static bool *inquiries_of(dasim_node *self, uint32_t resource)
{
    return (bool *)answers_of(self, self->resources) + (size_t)resource * self->nodes;
}

/* ---- quorums */

/* Perfect difference sets: every number except 0 is the difference of exactly one pair of members,
 * modulo the number of nodes. */
typedef struct difference_set {
    uint32_t nodes, size, members[6];
} difference_set;

static const difference_set planes[] = {
    {3, 2, {0, 1}},
    {7, 3, {0, 1, 3}},
    {13, 4, {0, 1, 3, 9}},
    {21, 5, {0, 3, 4, 9, 11}},
    {31, 6, {0, 4, 10, 23, 24, 26}},
};

/* Returns true if the node is in the quorum of this one. Two quorums in a grid meet in two corners;
 * one of them exists even if the last row is not full. */
static bool is_voter(const dasim_node *self, uint32_t node)
{
    for (uint32_t i = 0; self->params[PLANE] && i < sizeof planes / sizeof *planes; i++) {
        for (uint32_t k = 0; self->nodes == planes[i].nodes && k < planes[i].size; k++) {
            if ((self->id + planes[i].members[k]) % self->nodes == node) {
                return true;
            }
        }
        if (self->nodes == planes[i].nodes) {
            return false;
        }
    }
    uint32_t width = 1;
    while (width * width < self->nodes) {
        width++;
    }
    return node / width == self->id / width || node % width == self->id % width;
}

static void send(dasim_node *self, uint32_t to, enum message type, uint32_t resource,
                 uint64_t timestamp)
{
    quorum_message m = {.timestamp = timestamp, .resource = resource};
    dasim_send(self, to, type, &m, sizeof m);
}

static void send_to_voters(dasim_node *self, enum message type, uint32_t resource)
{
    for (uint32_t node = 0; node < self->nodes; node++) {
        if (is_voter(self, node)) {
            send(self, node, type, resource, state_of(self, resource)->timestamp);
        }
    }
}

/* ---- the voter */

static bool precedes(uint64_t timestamp, uint32_t node, uint64_t than, uint32_t other)
{
    return timestamp < than || (timestamp == than && node < other);
}

/* Returns the node with the earliest request in the queue, or DASIM_NO_NODE. */
static uint32_t first_of(dasim_node *self, uint32_t resource)
{
    const uint64_t *waiting = waiting_of(self, resource);
    uint32_t first = DASIM_NO_NODE;
    for (uint32_t node = 0; node < self->nodes; node++) {
        if (waiting[node] &&
            (first == DASIM_NO_NODE || precedes(waiting[node], node, waiting[first], first))) {
            first = node;
        }
    }
    return first;
}

static void vote(dasim_node *self, uint32_t resource)
{
    resource_state *s = state_of(self, resource);
    uint64_t *waiting = waiting_of(self, resource);
    s->voted_for = first_of(self, resource);
    s->inquired = false;
    if (s->voted_for != DASIM_NO_NODE) {
        s->voted = waiting[s->voted_for];
        waiting[s->voted_for] = 0;
        send(self, s->voted_for, VOTE, resource, s->voted);
        if (self->params[VOTE_TIMEOUT] > 0) {
            dasim_arm(self, resource, self->params[VOTE_TIMEOUT]);
        }
    }
}

static void on_request_message(dasim_node *self, uint32_t from, uint32_t resource,
                               uint64_t timestamp)
{
    state *my = self->state;
    resource_state *s = state_of(self, resource);
    uint64_t *waiting = waiting_of(self, resource);
    uint32_t first = first_of(self, resource);
    my->clock = timestamp > my->clock ? timestamp : my->clock;
    waiting[from] = timestamp;
    if (s->voted_for == DASIM_NO_NODE) {
        vote(self, resource);
    } else if (first_of(self, resource) != from ||
               precedes(s->voted, s->voted_for, timestamp, from)) {
        send(self, from, FAILED, resource, timestamp);
    } else if (s->inquired) { /* the request that was the first until now */
        send(self, first, FAILED, resource, waiting[first]);
    } else {
        s->inquired = true;
        send(self, s->voted_for, INQUIRE, resource, s->voted);
    }
}

static void on_yield(dasim_node *self, uint32_t from, uint32_t resource)
{
    waiting_of(self, resource)[from] = state_of(self, resource)->voted;
    vote(self, resource);
}

/* ---- the requester */

static bool has_answer(dasim_node *self, uint32_t resource, enum answer which)
{
    for (uint32_t node = 0; node < self->nodes; node++) {
        if (is_voter(self, node) && answers_of(self, resource)[node] == which) {
            return true;
        }
    }
    return false;
}

/* If this node cannot enter now, it returns the votes for which it has received an INQUIRE. */
static void yield(dasim_node *self, uint32_t resource)
{
    bool *inquiries = inquiries_of(self, resource);
    bool cannot_win = has_answer(self, resource, REFUSED);
    for (uint32_t node = 0; cannot_win && node < self->nodes; node++) {
        if (inquiries[node]) {
            inquiries[node] = false;
            answers_of(self, resource)[node] = REFUSED;
            send(self, node, YIELD, resource, state_of(self, resource)->timestamp);
        }
    }
}

static void acquire(dasim_node *self, uint32_t resource)
{
    state *my = self->state;
    resource_state *s = state_of(self, resource);
    s->phase = WANTED;
    s->timestamp = ++my->clock;
    for (uint32_t node = 0; node < self->nodes; node++) {
        answers_of(self, resource)[node] = NONE;
        inquiries_of(self, resource)[node] = false;
    }
    send_to_voters(self, REQUEST, resource);
}

static void release(dasim_node *self, uint32_t resource)
{
    state_of(self, resource)->phase = RELEASED;
    send_to_voters(self, RELEASE, resource);
}

static void on_answer(dasim_node *self, uint32_t from, uint32_t resource, enum answer which)
{
    resource_state *s = state_of(self, resource);
    if (s->phase != WANTED) {
        return;
    }
    answers_of(self, resource)[from] = which;
    if (which == REFUSED) {
        yield(self, resource);
    } else if (!has_answer(self, resource, NONE) && !has_answer(self, resource, REFUSED)) {
        s->phase = HELD;
        dasim_indicate(self, DASIM_GRANTED, &(dasim_lock){.resource = resource},
                       sizeof(dasim_lock));
    }
}

/* If the request was served in the meantime, the RELEASE is already in flight. */
static void on_inquire(dasim_node *self, uint32_t from, uint32_t resource, uint64_t timestamp)
{
    const resource_state *s = state_of(self, resource);
    if (s->phase == WANTED && s->timestamp == timestamp) {
        inquiries_of(self, resource)[from] = true;
        yield(self, resource);
    }
}

/* ---- every node */

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering; /* after a crash, the node does not know which node has its vote */
    for (uint32_t r = 0; r < self->resources; r++) {
        state_of(self, r)->voted_for = DASIM_NO_NODE;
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
    const quorum_message *m = message->body;
    switch (message->type) {
    case REQUEST:
        on_request_message(self, message->from, m->resource, m->timestamp);
        break;
    case VOTE:
        on_answer(self, message->from, m->resource, VOTED);
        break;
    case FAILED:
        on_answer(self, message->from, m->resource, REFUSED);
        break;
    case INQUIRE:
        on_inquire(self, message->from, m->resource, m->timestamp);
        break;
    case YIELD:
        on_yield(self, message->from, m->resource);
        break;
    default: /* RELEASE */
        vote(self, m->resource);
    }
}

static void on_timer(dasim_node *self, uint32_t resource)
{
    if (state_of(self, resource)->voted_for != DASIM_NO_NODE) {
        vote(self, resource);
    }
}

DASIM_ALGORITHM(
        .name = "maekawa", .title = "mutual exclusion by votes of quorums",
        .reference = "M. Maekawa, ACM TOCS 3(2), 1985, pp. 145-159",
        .description =
            "A node enters when it has the votes of its quorum: the row and the column of the\n"
            "node in a grid, or a line of a projective plane. Any two quorums have a node in\n"
            "common, and each node has one vote. An earlier request can take a vote back\n"
            "(INQUIRE, YIELD) from a node that cannot enter now (FAILED).\n"
            "`vote_timeout` must be longer than any waiting time plus the critical section\n"
            "and the delay of the RELEASE: otherwise there are two holders.",
        .provides = DASIM_MUTEX,
        .assumes = DASIM_RELIABLE | DASIM_NO_DUPLICATES | DASIM_FIFO | DASIM_NO_CRASH |
                   DASIM_MONOTONIC_CLOCK,
        .promises = (const char *const[]){"every_request_granted", "mutual_exclusion", NULL},
        .costs = (const dasim_cost[]){{"messages per entry", "6*(n^0.5-1)", "isolated"},
                                      {"messages per entry", "8*(n^0.5-1)", "saturated"},
                                      {"synchronisation delay if saturated", "2*T", "worst"},
                                      {"waiting time", "2*T", "isolated"},
                                      {0}},
        .messages = messages, .state = state_fields, .params = params,
        .timers = (const char *const[]){"too_long", NULL}, .timer_count = timer_count,
        .state_size = state_size, .on_boot = on_boot, .on_request = on_request,
        .on_message = on_message, .on_timer = on_timer);
