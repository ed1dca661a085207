/*
 * Election of the highest live node: the bully algorithm.
 *
 * After: H. Garcia-Molina, "Elections in a distributed computing system", IEEE Transactions on
 * Computers C-31(1), 1982, pp. 48-59, in the form of G. Coulouris et al., "Distributed Systems:
 * Concepts and Design", 5th ed., 2011, section 15.3, and A. Tanenbaum, M. van Steen.
 *
 * Idea: a node that suspects the leader sends ELECTION to all nodes with a higher ID. A node that
 * receives ELECTION answers with OK, and starts its own election if none is in progress. If a node
 * receives no OK within a timeout, it is the highest live node: it becomes the leader, and sends
 * COORDINATOR to all lower nodes. A node that has received an OK waits for that COORDINATOR. A node
 * that recovers also starts an election; the node with the highest ID becomes the leader
 * immediately, hence the name.
 *
 * Cost:     the highest of n nodes has crashed, and node i of 0 .. n-2 detects it (or all do, as
 *           for i = 0): ELECTION (n-1-i)(n-i)/2, OK (n-2-i)(n-1-i)/2, COORDINATOR n-2, together
 *           (n-1-i)^2 + n-2. If the highest node recovers: n-1. If the highest node is up, and node
 *           i of 0 .. n-1 suspects it wrongly: ELECTION (n-1-i)(n-i)/2, and as many OK; the highest
 *           node answers each ELECTION with n-1 COORDINATOR, together (n-1-i)(2n-1-i), or n-1 if
 *           i = n-1. If all nodes suspect it at the same time, itself included: 2n(n-1).
 *           The costs with a live leader need each ELECTION to be delivered before the
 *           COORDINATOR. With equal delays, both arrive at the same time, and ELECTION is first
 *           only if `shuffle_ties` is off. In the textbook, a node cannot tell a late ELECTION from
 *           a new one, and starts another election: without `terms`, the number of messages then
 *           grows exponentially with n.
 * Assumes:  every message arrives exactly once; the timeout is longer than two message delays; some
 *           node detects the crash of the leader. Nodes can crash and recover, but without
 *           `patience` no node crashes during an election. Recoveries during an
 *           election need `terms`, and all recoveries with `terms` need `contest`.
 * Promises: at some time after the last fault, all live nodes name the highest of them. With
 *           `terms`, no term has two leaders, whatever happens to messages and nodes.
 *
 * At the start, all nodes know that the highest ID leads. The plain version trusts every OK and
 * every COORDINATOR. These parameters make it fault-tolerant:
 *  - `terms` number the leaders and survive crashes, so that nodes ignore old messages. A leader of
 *    the latest term, and a node that receives heartbeats from it, do not start an election because
 *    of an ELECTION message, which can be old. Otherwise every late ELECTION message starts another
 *    election.
 *  - `patience` limits the time that a node waits for COORDINATOR, after an OK or from a suspected
 *    leader.
 *  - `contest`: COORDINATOR is also sent to higher nodes. A node that receives it from a lower node
 *    starts an election; a node that receives it with an old term reports the latest one.
 *  - `announce_every`: the leader repeats COORDINATOR, for nodes that have missed it.
 * With all four, messages can be lost and duplicated.
 */
#include <dasim.h>

enum message { ELECTION, OK, COORDINATOR };

typedef struct election_message {
    uint64_t term;
} election_message;

static const dasim_field election_fields[] = {
    {"term", DASIM_U64, offsetof(election_message, term),
     .help = "COORDINATOR: term of the leader; else the highest known term"},
    {0},
};

static const dasim_message messages[] = {
    [ELECTION] = {"ELECTION", sizeof(election_message), election_fields,
                  "starts an election among the higher nodes"},
    [OK] = {"OK", sizeof(election_message), election_fields,
            "a higher node is up and takes over the election"},
    [COORDINATOR] = {"COORDINATOR", sizeof(election_message), election_fields,
                     "the sender is the leader"},
    {0},
};

#define HOUR (INT64_C(3600000) * DASIM_MS)

enum param { TIMEOUT, TERMS, PATIENCE, CONTEST, ANNOUNCE_EVERY, EAGER };

static const dasim_param params[] = {
    [TIMEOUT] = {"timeout", DASIM_DURATION, 100 * DASIM_MS, 1, HOUR,
                 "time to wait for an OK after ELECTION", .timely = true},
    [TERMS] = {"terms", DASIM_SWITCH, 0, 0, 1,
               "number the leaders; the highest term is valid. A node whose failure detector "
               "trusts the leader answers ELECTION, but starts no election",
               .together = true},
    [PATIENCE] = {"patience", DASIM_DURATION, 0, 0, HOUR,
                  "time to wait for COORDINATOR before a new election; 0: forever",
                  .together = true},
    [CONTEST] = {"contest", DASIM_SWITCH, 0, 0, 1,
                 "also send COORDINATOR to higher nodes, which then start an election",
                 .together = true},
    [ANNOUNCE_EVERY] = {"announce_every", DASIM_DURATION, 0, 0, HOUR,
                        "interval at which the leader repeats COORDINATOR; 0: never",
                        .together = true, .tolerates = DASIM_RELIABLE | DASIM_NO_DUPLICATES},
    [EAGER] =
        {"eager", DASIM_SWITCH, 0, 0, 1,
         "a mistake, for lectures: every ELECTION starts an election, even if one is in progress"},
    {0},
};

enum timer { NO_OK, NO_COORDINATOR, ANNOUNCE };
enum use { DETECTOR }; /* the service that it uses */

enum phase {
    NORMAL,
    ASKING, /* has sent ELECTION, and waits for OK */
    WAITING /* has received OK, and waits for COORDINATOR */
};

typedef struct state {
    uint64_t term;   /* of `leader`; 0 without terms */
    uint32_t leader; /* DASIM_NO_NODE: not known */
    uint8_t phase;
    bool leads;
    bool suspected[]; /* [node]: by the failure detector, if there is one */
} state;

typedef struct stable {
    uint64_t term; /* the highest known term */
} stable;

static const char *const phases[] = {"normal", "waits_for_ok", "waits_for_coordinator", NULL};

static const dasim_field state_fields[] = {
    {"term", DASIM_U64, offsetof(state, term), .help = "of the leader; 0 without `terms`"},
    {"leader", DASIM_NODE, offsetof(state, leader), .help = "the leader that this node knows"},
    {"phase", DASIM_U8, offsetof(state, phase), .values = phases, .help = "of the election"},
    {"leads", DASIM_BOOL, offsetof(state, leads), .role = "leader",
     .help = "this node is the leader"},
    {"suspected", DASIM_BOOL, offsetof(state, suspected), DASIM_PER_NODE,
     .help = "the failure detector suspects the node"},
    {0},
};

static const dasim_field stable_fields[] = {
    {"highest_term", DASIM_U64, offsetof(stable, term),
     .help = "the highest known term; 0 without `terms`"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    return sizeof(state) + config->nodes;
}

static size_t stable_size(const dasim_config *config)
{
    (void)config;
    return sizeof(stable);
}

/* Messages contain a term only if the parameter `terms` is set. */
static void send(dasim_node *self, uint32_t to, enum message type, uint64_t term)
{
    dasim_send(self, to, type, &(election_message){term},
               self->params[TERMS] ? sizeof(election_message) : 0);
}

static uint64_t term_in(const dasim_envelope *message)
{
    return message->size == sizeof(election_message)
               ? ((const election_message *)message->body)->term
               : 0;
}

/* The node accepts the leader, and ends its own election. */
static void follow(dasim_node *self, uint32_t leader, uint64_t term)
{
    state *my = self->state;
    my->leader = leader;
    my->term = term;
    my->leads = leader == self->id;
    my->phase = NORMAL;
    dasim_disarm(self, NO_OK);
    dasim_disarm(self, NO_COORDINATOR);
    dasim_disarm(self, ANNOUNCE);
    if (self->params[PATIENCE] > 0 && my->suspected[leader]) { /* the message may be old */
        dasim_arm(self, NO_COORDINATOR, self->params[PATIENCE]);
    }
    if (self->params[ANNOUNCE_EVERY] > 0 && my->leads) {
        dasim_arm(self, ANNOUNCE, self->params[ANNOUNCE_EVERY]);
    }
    dasim_leader now = {.leader = leader, .term = term};
    dasim_indicate(self, DASIM_LEADER, &now, sizeof now);
}

static void announce(dasim_node *self)
{
    state *my = self->state;
    uint32_t end = self->params[CONTEST] ? self->nodes : self->id;
    for (uint32_t to = 0; to < end; to++) {
        if (to != self->id) {
            send(self, to, COORDINATOR, my->term);
        }
    }
}

/* Returns a term that no other node can use: modulo n, it is the ID of its leader. */
static uint64_t next_term(dasim_node *self)
{
    stable *kept = self->stable;
    if (self->params[TERMS]) {
        kept->term = (kept->term / self->nodes + 1) * self->nodes + self->id;
    }
    return kept->term;
}

static void start_election(dasim_node *self)
{
    state *my = self->state;
    const stable *kept = self->stable;
    my->phase = ASKING;
    dasim_disarm(self, NO_COORDINATOR);
    for (uint32_t to = self->id + 1; to < self->nodes; to++) {
        send(self, to, ELECTION, kept->term);
    }
    if (self->id + 1 < self->nodes) {
        dasim_arm(self, NO_OK, self->params[TIMEOUT]);
    } else { /* there is no higher node */
        follow(self, self->id, next_term(self));
        announce(self);
    }
}

static void start_if_none(dasim_node *self)
{
    const state *my = self->state;
    if (my->phase == NORMAL) {
        start_election(self);
    }
}

/* ---- handlers */

static void on_boot(dasim_node *self, bool recovering)
{
    state *my = self->state;
    stable *kept = self->stable;
    my->leader = DASIM_NO_NODE;
    uint32_t highest = self->nodes - 1;
    if (self->params[TERMS] && kept->term == 0) { /* all nodes know the first term */
        kept->term = self->nodes + (uint64_t)highest;
    }
    if (recovering) { /* or it joins late */
        start_election(self);
    } else {
        follow(self, highest, kept->term);
    }
}

/* The component above suspects the leader. */
static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    start_if_none(self);
}

static void on_indication(dasim_node *self, uint32_t from, uint32_t op, const void *arg,
                          size_t size)
{
    (void)from, (void)size;
    if (op >= DASIM_OWN) { /* the detector can have more indications than its service */
        return;
    }
    state *my = self->state;
    uint32_t node = *(const uint32_t *)arg;
    my->suspected[node] = op == DASIM_SUSPECT;
    if (my->suspected[node] && node == my->leader) {
        start_if_none(self);
    }
}

/* Returns true if the node knows the leader of the latest term and does not suspect it. */
static bool has_leader(const dasim_node *self)
{
    const state *my = self->state;
    bool is_up = my->leads || (dasim_has(self, DETECTOR) && my->leader != DASIM_NO_NODE &&
                               !my->suspected[my->leader]);
    return is_up && my->phase == NORMAL && my->term == ((const stable *)self->stable)->term;
}

static void on_election(dasim_node *self, uint32_t from)
{
    const state *my = self->state;
    const stable *kept = self->stable;
    send(self, from, OK, kept->term);
    if (self->params[EAGER]) {
        start_election(self);
    } else if (!self->params[TERMS] || !has_leader(self)) {
        start_if_none(self);
    } else if (my->leads) {
        send(self, from, COORDINATOR, my->term);
    }
}

static void on_ok(dasim_node *self)
{
    state *my = self->state;
    if (my->phase == ASKING) {
        my->phase = WAITING;
        dasim_disarm(self, NO_OK);
        if (self->params[PATIENCE] > 0) {
            dasim_arm(self, NO_COORDINATOR, self->params[PATIENCE]);
        }
    }
}

static void on_coordinator(dasim_node *self, uint32_t from, uint64_t term)
{
    const state *my = self->state;
    const stable *kept = self->stable;
    bool is_lower = self->params[CONTEST] && from < self->id, is_old = term < kept->term;
    bool may_repeat = self->params[TERMS] || self->params[ANNOUNCE_EVERY] > 0;
    bool is_known = may_repeat && my->phase == NORMAL && my->leader == from && my->term == term;
    if (is_old && self->params[CONTEST] && !is_lower) {
        send(self, from, ELECTION, kept->term); /* tells the sender that its term is old */
    } else if (is_lower && !(is_old && has_leader(self))) {
        start_if_none(self);
    } else if (!is_lower && !is_old && !is_known) {
        follow(self, from, term);
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    stable *kept = self->stable;
    uint64_t term = term_in(message);
    kept->term = term > kept->term ? term : kept->term;
    if (message->type == ELECTION) {
        on_election(self, message->from);
    } else if (message->type == OK) {
        on_ok(self);
    } else {
        on_coordinator(self, message->from, term);
    }
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    const state *my = self->state;
    if (timer == NO_OK) {
        follow(self, self->id, next_term(self));
        announce(self);
    } else if (timer == ANNOUNCE) {
        announce(self);
        dasim_arm(self, ANNOUNCE, self->params[ANNOUNCE_EVERY]);
    } else if (my->phase == WAITING || my->suspected[my->leader]) {
        start_election(self);
    }
}

DASIM_ALGORITHM(
        .name = "bully", .title = "election of the highest live node by the bully algorithm",
        .reference = "H. Garcia-Molina, IEEE Transactions on Computers C-31(1), 1982, pp. 48-59",
        .description =
            "At the start, all nodes name the highest node as their leader, without an election.\n"
            "A node that suspects the leader sends ELECTION to all higher nodes. Each of them\n"
            "answers with OK and starts its own election. A node that receives no OK in time is\n"
            "the highest live node: it sends COORDINATOR to all lower nodes. A node that recovers\n"
            "also starts an election. Without a failure detector, no node notices that the leader\n"
            "has crashed: a client must call the election. It must call again if a last\n"
            "COORDINATOR of the crashed leader arrives afterwards, and so ends the election.\n"
            "The promise needs more than the list below. Without `patience`, no node may crash\n"
            "during an election. Without `terms`, no node may recover during an election. With\n"
            "`terms`, a node that recovers needs `contest` to learn the latest term. A node that\n"
            "joins late starts an election, and needs the same as a node that recovers.\n"
            "This is the form of the algorithm in the textbook of Coulouris et al., section 15.3.\n"
            "The costs with a live leader need equal delays and no `shuffle_ties`. Otherwise an\n"
            "ELECTION can be delivered after the COORDINATOR, and starts another election: 20\n"
            "nodes can send a million messages. With `terms`, they send one or two thousand.\n"
            "Without `terms`, messages leave out `term`, and have 0 bytes.",
        .provides = DASIM_ELECTION,
        .uses = (const dasim_use[]){[DETECTOR] = {DASIM_DETECTOR, .optional = true}, {0}},
        .assumes = DASIM_RELIABLE | DASIM_NO_DUPLICATES | DASIM_MONOTONIC_CLOCK |
                   DASIM_JOIN_IS_RECOVERY,
        .promises = (const char *const[]){"agreement_on_leader", NULL},
        .costs =
            (const dasim_cost[]){
                {"messages if one node detects a crashed leader", "n-1", "best"},
                {"messages if one node detects a crashed leader", "n*n-n-1", "worst"},
                {"messages if one node suspects a live leader", "n-1", "best"},
                {"messages if one node suspects a live leader", "2*n*n-3*n+1", "worst"},
                {"messages if all nodes suspect a live leader", "2*n*(n-1)", "always"},
                {"messages if the highest node recovers", "n-1", "always"},
                {0}},
        .messages = messages, .state = state_fields, .stable = stable_fields, .params = params,
        .timers = (const char *const[]){[NO_OK] = "no_ok",
                                        [NO_COORDINATOR] = "no_coordinator",
                                        [ANNOUNCE] = "again",
                                        NULL},
        .state_size = state_size, .stable_size = stable_size, .on_boot = on_boot,
        .on_request = on_request, .on_indication = on_indication, .on_message = on_message,
        .on_timer = on_timer);
