/*
 * Election of the highest node on a ring.
 *
 * After: E. Chang, R. Roberts, "An improved algorithm for decentralized extrema-finding in circular
 * configurations of processes", Communications of the ACM 22(5), 1979, pp. 281-283.
 *
 * Idea: messages move around a ring in one direction. A node that starts an election sends ELECTION
 * with its own ID to the next node. A node that receives ELECTION forwards higher IDs. It discards
 * lower ones, because it is the better candidate itself, and sends its own ID if it has not done so
 * yet. An ID that returns to its node has met no higher one: this node becomes the leader, and
 * sends ELECTED around the ring.
 *
 * Cost:     if one node starts, n ELECTION messages (it is the highest) to 2n-1 (it follows the
 *           highest). If all nodes start at the same time, the best case is 2n-1 (IDs ascend around
 *           the ring), the worst n(n+1)/2 (they descend), the mean over all arrangements
 *           n(1 + 1/2 + ... + 1/n). ELECTED: n.
 * Assumes:  every message arrives exactly once; no node crashes. If messages overtake each other,
 *           an election can take place twice.
 * Promises: after a client has requested an election, all nodes name the highest node.
 *
 * At the start there is no leader. With a failure detector, suspected nodes are left out of the
 * ring, and messages about them are not forwarded. A node that returns can be suspected for
 * longer by some nodes than by others. So its ELECTION waits for the end of the suspicion, its
 * predecessor starts an election, and it does not accept a lower leader. With `patience`, a node
 * starts again if no ELECTED arrives, so messages can be lost.
 */
#include <dasim.h>

enum message { ELECTION, ELECTED };

typedef struct candidate {
    uint32_t node;
} candidate;

static const dasim_field candidate_fields[] = {
    {"node", DASIM_NODE, offsetof(candidate, node), .help = "the candidate, or the leader"},
    {0},
};

static const dasim_message messages[] = {
    [ELECTION] = {"ELECTION", sizeof(candidate), candidate_fields, "searches for the highest ID"},
    [ELECTED] = {"ELECTED", sizeof(candidate), candidate_fields, "announces the leader"},
    {0},
};

#define HOUR (INT64_C(3600000) * DASIM_MS)

enum param { ARRANGEMENT, DESCENDING, PATIENCE };

static const dasim_param params[] = {
    [ARRANGEMENT] = {"arrangement", DASIM_COUNT, 0, 0, INT64_MAX,
                     "order of the IDs around the ring: index in the lexicographic list of all "
                     "permutations, modulo their number; 0: the ring of the topology"},
    [DESCENDING] = {"descending", DASIM_SWITCH, 0, 0, 1,
                    "send in the other direction: arrangement 0 is then descending"},
    [PATIENCE] = {"patience", DASIM_DURATION, 0, 0, HOUR,
                  "time to wait for ELECTED before a new election; 0: forever",
                  .tolerates = DASIM_RELIABLE},
    {0},
};

enum timer { NO_LEADER };
enum use { DETECTOR }; /* the service that it uses */

/* What this node knows about another one, if there is a failure detector. */
typedef struct peer {
    bool suspected;
    bool is_held; /* an ELECTION with its ID waits for the end of the suspicion */
} peer;

typedef struct state {
    uint32_t leader; /* DASIM_NO_NODE: not known */
    bool takes_part; /* has sent or forwarded ELECTION, and not received ELECTED since */
    bool leads;
    peer peers[]; /* [node] */
} state;

static const dasim_field state_fields[] = {
    {"leader", DASIM_NODE, offsetof(state, leader), .help = "the leader that this node knows"},
    {"takes_part", DASIM_BOOL, offsetof(state, takes_part),
     .help = "this node takes part in an election"},
    {"leads", DASIM_BOOL, offsetof(state, leads), .role = "leader",
     .help = "this node is the leader"},
    {"suspected", DASIM_BOOL, offsetof(state, peers), DASIM_PER_NODE, sizeof(peer),
     .help = "the failure detector suspects the node"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    return sizeof(state) + config->nodes * sizeof(peer);
}

/* ---- the ring */

enum {
    TAIL_MAX = 21
}; /* 20! is the last factorial below 2^63, so only the last places can change */

/* Computes the last `length` positions of the ring: a permutation of the highest IDs. */
static void arrange(const dasim_node *self, uint32_t tail[TAIL_MAX], uint32_t length)
{
    int64_t rank = self->params[ARRANGEMENT],
            below = 1; /* below: permutations of the positions that follow */
    for (uint32_t i = 2; i < length; i++) {
        below *= i;
    }
    for (uint32_t i = 0; i < length; i++) {
        tail[i] = self->nodes - length + i;
    }
    for (uint32_t i = 0; i + 1 < length; i++) {
        uint32_t left = length - i, chosen = (uint32_t)(rank / below % left);
        uint32_t id = tail[i + chosen];
        for (uint32_t k = chosen; k > 0; k--) {
            tail[i + k] = tail[i + k - 1];
        }
        tail[i] = id;
        rank %= below;
        below /= left - 1;
    }
}

/* Returns the next node on the ring, in the direction of the messages. */
static uint32_t neighbour(dasim_node *self, uint32_t node)
{
    uint32_t tail[TAIL_MAX], n = self->nodes;
    uint32_t length = n < TAIL_MAX ? n : TAIL_MAX, fixed = n - length;
    uint32_t given = dasim_ring_position(self, node), position = given;
    arrange(self, tail, length);
    for (uint32_t i = 0; i < length; i++) {
        position = tail[i] == given ? fixed + i : position;
    }
    position = (position + (self->params[DESCENDING] ? n - 1 : 1)) % n;
    return dasim_ring_node(self, position < fixed ? position : tail[position - fixed]);
}

/* Returns the next node on the ring that is not suspected. */
static uint32_t successor(dasim_node *self)
{
    const state *my = self->state;
    uint32_t to = neighbour(self, self->id);
    while (to != self->id && my->peers[to].suspected) {
        to = neighbour(self, to);
    }
    return to;
}

static void pass_on(dasim_node *self, enum message type, uint32_t node)
{
    dasim_send(self, successor(self), type, &(candidate){node}, sizeof(candidate));
}

/* ---- the election */

static void take_part(dasim_node *self, uint32_t node)
{
    state *my = self->state;
    my->takes_part = true;
    pass_on(self, ELECTION, node);
    if (self->params[PATIENCE] > 0) {
        dasim_arm(self, NO_LEADER, self->params[PATIENCE]);
    }
}

static void follow(dasim_node *self, uint32_t leader)
{
    state *my = self->state;
    my->leader = leader;
    my->leads = leader == self->id;
    my->takes_part = false;
    dasim_disarm(self, NO_LEADER);
    dasim_indicate(self, DASIM_LEADER, &(dasim_leader){.leader = leader}, sizeof(dasim_leader));
}

static void on_boot(dasim_node *self, bool recovering)
{
    state *my = self->state;
    my->leader = DASIM_NO_NODE;
    if (recovering) {
        take_part(self, self->id);
    }
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    const state *my = self->state;
    if (!my->takes_part) {
        take_part(self, self->id);
    }
}

static void on_election(dasim_node *self, uint32_t node)
{
    const state *my = self->state;
    if (node > self->id) {
        take_part(self, node);
    } else if (node == self->id) {
        follow(self, node);
        pass_on(self, ELECTED, node);
    } else if (!my->takes_part) {
        take_part(self, self->id);
    }
}

/* Starts an election if the leader is suspected, or if a suspicion ends for a higher node or for
 * the successor, which has missed the last ELECTED. */
static void on_indication(dasim_node *self, uint32_t from, uint32_t op, const void *arg,
                          size_t size)
{
    (void)from, (void)size;
    if (op >= DASIM_OWN) { /* the detector can have more indications than its service */
        return;
    }
    state *my = self->state;
    uint32_t node = *(const uint32_t *)arg;
    bool was_held = my->peers[node].is_held;
    my->peers[node] = (peer){.suspected = op == DASIM_SUSPECT};
    if (was_held) {
        on_election(self, node);
    }
    bool matters =
        op == DASIM_SUSPECT ? node == my->leader : node > my->leader || node == successor(self);
    if (matters && !my->takes_part) {
        take_part(self, self->id);
    }
}

/* If the present leader is higher and not suspected, it has just crashed, or this ELECTED is older
 * than its election. Another election decides that. */
static void on_elected(dasim_node *self, uint32_t node)
{
    const state *my = self->state;
    const bool is_doubtful =
        my->leader != DASIM_NO_NODE && my->leader > node && !my->peers[my->leader].suspected;
    follow(self, node);
    pass_on(self, ELECTED, node);
    if (is_doubtful) {
        take_part(self, self->id);
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    state *my = self->state;
    uint32_t node = ((const candidate *)message->body)->node;
    if (my->peers[node].suspected) { /* if the node is down, the message would never stop */
        my->peers[node].is_held |= message->type == ELECTION;
    } else if (message->type == ELECTION) {
        on_election(self, node);
    } else if (node < self->id) { /* the election has left this node out */
        take_part(self, self->id);
    } else if (node > self->id) {
        on_elected(self, node);
    }
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    (void)timer;
    take_part(self, self->id);
}

DASIM_ALGORITHM(
        .name = "chang_roberts", .title = "election of the highest node on a ring",
        .reference = "E. Chang, R. Roberts, CACM 22(5), 1979, pp. 281-283",
        .description =
            "ELECTION carries IDs around a ring in one direction. Each node forwards higher IDs,\n"
            "and replaces lower ones by its own. If an ID returns to its node, that node is the\n"
            "leader, and ELECTED announces it around the ring.\n"
            "At the start there is no leader: a client must call the election. With a failure\n"
            "detector, the ring leaves out suspected nodes, and includes them again when they "
            "return.\n"
            "A message to a crashed node is lost before the suspicion, so crashes also need "
            "`patience`.\n"
            "The costs are for links with `fifo`: otherwise an election can take place twice.",
        .provides = DASIM_ELECTION,
        .uses = (const dasim_use[]){[DETECTOR] = {DASIM_DETECTOR, .optional = true}, {0}},
        .assumes = DASIM_RELIABLE | DASIM_NO_DUPLICATES | DASIM_NO_CRASH | DASIM_MONOTONIC_CLOCK,
        .promises = (const char *const[]){"agreement_on_leader", NULL},
        .costs = (const dasim_cost[]){{"ELECTION messages if one node starts", "n", "best"},
                                      {"ELECTION messages if one node starts", "2*n-1", "worst"},
                                      {"ELECTION messages if all nodes start", "2*n-1", "best"},
                                      {"ELECTION messages if all nodes start", "n*H(n)", "mean"},
                                      {"ELECTION messages if all nodes start", "n*(n+1)/2",
                                       "worst"},
                                      {"ELECTED messages if one node starts", "n", "always"},
                                      {"ELECTED messages if all nodes start", "n", "always"},
                                      {0}},
        .messages = messages, .state = state_fields, .params = params,
        .timers = (const char *const[]){[NO_LEADER] = "no_leader", NULL}, .state_size = state_size,
        .on_boot = on_boot, .on_request = on_request, .on_indication = on_indication,
        .on_message = on_message, .on_timer = on_timer);
