/*
 * Failure detection by heartbeats.
 *
 * After: T. D. Chandra, S. Toueg, "Unreliable failure detectors for reliable distributed systems",
 * Journal of the ACM 43(2), 1996, pp. 225-267; C. Cachin, R. Guerraoui, L. Rodrigues, "Introduction
 * to Reliable and Secure Distributed Programming", 2nd ed., 2011, section 2.6.
 *
 * Idea: once per `interval`, every node sends HEARTBEAT to all nodes to which it has a link. A node
 * from which none has arrived for `timeout` is suspected. It may have crashed, be slow or be
 * disconnected; no other node can know which. If a heartbeat arrives from a suspected node, the
 * suspicion ends: it was wrong, or the node has recovered. With `grow`, the timeout for this node
 * then becomes longer. So if delays have a bound, known or not, there is a last wrong suspicion.
 * With `all_nodes`, every other node counts as a neighbour; the network must forward messages.
 *
 * Cost:     one message per interval for each link and direction: n(n-1) if all nodes have links.
 * Assumes:  nothing. If interval + the largest difference of two delays < timeout, and the first
 *           heartbeat arrives within the timeout, no suspicion is wrong.
 * Promises: every crashed node is suspected by its neighbours, at the latest `timeout` after its
 *           last heartbeat has arrived. Suspicions are only correct if the timeout is long enough;
 *           with `grow`, it is at some time.
 */
#include <dasim.h>

enum message { HEARTBEAT };

static const dasim_message messages[] = {
    [HEARTBEAT] = {"HEARTBEAT", 0, NULL, "the sender is up"},
    {0},
};

#define HOUR (INT64_C(3600000) * DASIM_MS)

enum param { INTERVAL, TIMEOUT, GROW, ALL_NODES };

static const dasim_param params[] = {
    [INTERVAL] = {"interval", DASIM_DURATION, 50 * DASIM_MS, 1000, HOUR,
                  "time between two heartbeats"},
    [TIMEOUT] = {"timeout", DASIM_DURATION, 200 * DASIM_MS, 1, HOUR,
                 "a node is suspected if no heartbeat arrives for this time", .timely = true},
    [GROW] = {"grow", DASIM_DURATION, 0, 0, HOUR,
              "each suspicion that ends makes the timeout for that node longer by this time"},
    [ALL_NODES] = {"all_nodes", DASIM_SWITCH, 0, 0, 1,
                   "also monitor nodes that are not neighbours; the scenario needs `routing`"},
    {0},
};

enum timer { BEAT, WATCH };

#define UNWATCHED INT64_MAX

/* What this node knows about another one. */
typedef struct peer {
    int64_t
        deadline; /* suspected if no heartbeat arrives until then. UNWATCHED: there is no link */
    int64_t timeout;
    bool suspected;
    uint8_t unused[7];
} peer;

/* The state: a peer for each node. */
static const dasim_field state_fields[] = {
    {"deadline", DASIM_TIME, offsetof(peer, deadline), DASIM_PER_NODE, sizeof(peer),
     .help = "the node is suspected if no heartbeat arrives until then"},
    {"timeout", DASIM_TIME, offsetof(peer, timeout), DASIM_PER_NODE, sizeof(peer),
     .help = "timeout for the node"},
    {"suspected", DASIM_BOOL, offsetof(peer, suspected), DASIM_PER_NODE, sizeof(peer),
     .help = "the node is suspected"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    return config->nodes * sizeof(peer);
}

/* As dasim_neighbours(): NULL means all other nodes. */
static const uint32_t *monitored_nodes(dasim_node *self, uint32_t *count)
{
    const uint32_t *neighbours = dasim_neighbours(self, count);
    return self->params[ALL_NODES] ? NULL : neighbours;
}

static void beat(dasim_node *self)
{
    uint32_t count;
    const uint32_t *neighbours = monitored_nodes(self, &count);
    if (neighbours == NULL) {
        dasim_broadcast(self, HEARTBEAT, NULL, 0);
    }
    for (uint32_t i = 0; neighbours && i < count; i++) {
        dasim_send(self, neighbours[i], HEARTBEAT, NULL, 0);
    }
    dasim_arm(self, BEAT, self->params[INTERVAL]);
}

/* Suspects the nodes whose deadline has passed, and sets the timer to the next deadline. Deadlines
 * only become later, except that of a suspected node; so the timer never expires too late. */
static void watch(dasim_node *self)
{
    peer *peers = self->state;
    int64_t now = dasim_clock(self), next = UNWATCHED;
    for (uint32_t node = 0; node < self->nodes; node++) {
        peer *p = &peers[node];
        if (p->suspected || p->deadline == UNWATCHED) {
            continue;
        }
        if (p->deadline <= now) {
            p->suspected = true;
            dasim_indicate(self, DASIM_SUSPECT, &node, sizeof node);
        } else if (p->deadline < next) {
            next = p->deadline;
        }
    }
    if (next != UNWATCHED) {
        dasim_arm(self, WATCH, next - now);
    }
}

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering; /* at first, no node is suspected */
    peer *peers = self->state;
    uint32_t count;
    const uint32_t *neighbours = monitored_nodes(self, &count);
    int64_t deadline = dasim_clock(self) + self->params[TIMEOUT];
    for (uint32_t node = 0; node < self->nodes; node++) {
        bool linked = neighbours == NULL && node != self->id;
        peers[node] = (peer){linked ? deadline : UNWATCHED, self->params[TIMEOUT], false, {0}};
    }
    for (uint32_t i = 0; neighbours && i < count; i++) {
        peers[neighbours[i]].deadline = deadline;
    }
    beat(self);
    watch(self);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    peer *peers = self->state;
    uint32_t from = message->from;
    peer *p = &peers[from];
    bool was_suspected = p->suspected;
    p->suspected = false;
    p->timeout += was_suspected ? self->params[GROW] : 0;
    p->deadline = dasim_clock(self) + p->timeout;
    if (was_suspected) {
        dasim_indicate(self, DASIM_RESTORE, &from, sizeof from);
        watch(self);
    } /* else the timer expires too early, which does no harm */
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    if (timer == BEAT) {
        beat(self);
    } else {
        watch(self);
    }
}

DASIM_ALGORITHM(
        .name = "heartbeat", .title = "failure detection by heartbeats",
        .reference = "T. D. Chandra, S. Toueg, JACM 43(2), 1996, pp. 225-267",
        .description =
            "Once per interval, every node sends HEARTBEAT to all nodes to which it has a link. A\n"
            "node from which none has arrived for the timeout is suspected. When a heartbeat\n"
            "arrives from it again, the suspicion ends, and the timeout for it can become longer.\n"
            "A live node is suspected, too, if heartbeats are lost, or if\n"
            "`timeout` is not longer than `interval` plus the largest difference of two delays.\n"
            "At the start, `timeout` must also be longer than the delay itself.\n"
            "Without `all_nodes`, only neighbours are monitored, even with routing.\n"
            "The cost below is for `full()`.",
        .provides = DASIM_DETECTOR, .assumes = DASIM_MONOTONIC_CLOCK,
        .costs = (const dasim_cost[]){{"messages per interval", "n*(n-1)", "always"}, {0}},
        .messages = messages, .state = state_fields, .params = params,
        .timers = (const char *const[]){[BEAT] = "beat", [WATCH] = "watch", NULL},
        .state_size = state_size, .on_boot = on_boot, .on_message = on_message,
        .on_timer = on_timer);
