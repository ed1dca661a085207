/*
 * Deadlock detection with probes, as a component above any lock, for exclusive requests.
 *
 * After: K. M. Chandy, J. Misra, L. M. Haas, "Distributed deadlock detection", ACM Transactions on
 * Computer Systems 1(2), 1983, pp. 144-156: the resource (AND) model.
 *
 * Idea: requests and grants pass through to the lock below. A node that has waited for `delay`
 * searches for a cycle in the wait-for graph: it sends a PROBE to the holder of the resource. If
 * the holder waits itself, it forwards the PROBE to the holders for which it waits, once per
 * search; otherwise it discards it. A PROBE that returns to its first sender has found a cycle:
 * DEADLOCK.
 *
 * A waiting node must know the holder. So node r mod n is the home of resource r: it receives HELD
 * and FREE from holders, and WAITS from nodes that wait. It sends them HOLDER when the holder
 * changes.
 *
 * A client can stop waiting after a timeout (GIVE_UP). The lock below keeps the request, but it is
 * no edge of the graph until the client waits for it again (WAIT_AGAIN).
 *
 * Cost:     one PROBE for each edge: n messages and the time nT for a cycle of n; n*n if all nodes
 *           search at the same time. For the homes: HELD, FREE and WAITS per entry, and for each
 *           grant a HOLDER for each waiting node.
 * Assumes:  every message arrives exactly once, in the order of sending; no node crashes. Each node
 *           has one client, which releases nothing while it waits.
 * Promises: those of the lock below. At least one node in each lasting cycle detects it. Not
 *           no_phantom_deadlock: a client can give up after its node has forwarded the PROBE.
 *
 * A release and a grant can be faster than a PROBE. Then each edge existed when the PROBE followed
 * it, but not all of them at the same time. In the paper this cannot happen, because probes use the
 * same ordered channels as requests and grants; here those belong to another component. With
 * `numbered` (off by default), a PROBE names the grant for which its sender waits, and is valid
 * only while that grant lasts. With `preempt` (off by default), a node that detects a cycle loses
 * the resource for which the cycle waits.
 */
#include <dasim.h>

enum message { HELD, FREE, WAITS, HOLDER, PROBE };

typedef struct held_message {
    uint32_t resource, unused;
    uint64_t grant;
} held_message;

typedef struct waits_message {
    uint32_t resource;
} waits_message;

typedef struct holder_message {
    uint32_t resource, holder;
    uint64_t grant;
} holder_message;

typedef struct probe {
    uint32_t resource, initiator;
    uint64_t number, grant;
} probe;

#define FIELD(of, member, type, text) {#member, type, offsetof(of, member), .help = text}

static const dasim_field held_fields[] = {
    FIELD(held_message, resource, DASIM_U32, "index of the resource"),
    FIELD(held_message, grant, DASIM_U64, "number of the grant on this node"),
    {0},
};

static const dasim_message messages[] = {
    [HELD] = {"HELD", sizeof(held_message), held_fields,
              "to the home of the resource: the sender holds it"},
    [FREE] = {"FREE", sizeof(held_message), held_fields,
              "to the home of the resource: the sender has released it"},
    [WAITS] = {"WAITS", sizeof(waits_message),
               (const dasim_field[]){FIELD(waits_message, resource, DASIM_U32,
                                           "index of the resource"),
                                     {0}},
               "to the home of the resource: the sender waits for it"},
    [HOLDER] =
        {"HOLDER", sizeof(holder_message),
         (const dasim_field[]){FIELD(holder_message, resource, DASIM_U32, "index of the resource"),
                               FIELD(holder_message, holder, DASIM_NODE, "the holder"),
                               FIELD(holder_message, grant, DASIM_U64, "number of its grant"),
                               {0}},
         "from the home of the resource, to waiting nodes"},
    [PROBE] = {"PROBE", sizeof(probe),
               (const dasim_field[]){
                   FIELD(probe, initiator, DASIM_NODE, "node that searches for a cycle"),
                   FIELD(probe, number, DASIM_U64, "number of its search"),
                   FIELD(probe, resource, DASIM_U32, "resource for which the sender waits"),
                   FIELD(probe, grant, DASIM_U64, "number of the grant for which the sender waits"),
                   {0}},
               "searches for a cycle along the edges of the wait-for graph"},
    {0},
};

enum request { GIVE_UP = DASIM_OWN, WAIT_AGAIN };

static const dasim_field resource_fields[] = {
    FIELD(dasim_lock, resource, DASIM_U32, "index of the resource"),
    {0},
};

static const dasim_message requests[] = {
    {"GIVE_UP", sizeof(dasim_lock), resource_fields,
     "the client no longer waits, but the request of the node remains"},
    {"WAIT_AGAIN", sizeof(dasim_lock), resource_fields, "the client waits for this request again"},
    {0},
};

enum param { DELAY, NUMBERED, PREEMPT };

static const dasim_param params[] = {
    [DELAY] = {"delay", DASIM_DURATION, 50 * DASIM_MS, 0, INT64_C(3600000) * DASIM_MS,
               "a node that has waited for the same holder for this time searches for a cycle"},
    [NUMBERED] = {"numbered", DASIM_SWITCH, 0, 0, 1,
                  "a probe is valid only while the grant that it names lasts"},
    [PREEMPT] = {"preempt", DASIM_SWITCH, 0, 0, 1,
                 "a node that detects a cycle loses the resource for which the cycle waits"},
    {0},
};

enum timer { SEARCH };
enum use { LOCK }; /* the service that it uses */

#define NEVER INT64_MAX

/* The client of this node and one resource. */
typedef struct resource_state {
    int64_t search_at; /* wanted: when to search for a cycle, or NEVER */
    uint64_t grant;  /* number of the grant: of this client, or of the holder for which it waits */
    uint32_t holder; /* is_requested: the holder, or DASIM_NO_NODE if it is unknown */
    bool wanted, held;
    bool is_requested; /* from the lock below; also after the client has given up */
    bool unused;
} resource_state;

typedef struct state {
    uint64_t searches; /* number of the latest search */
    uint64_t valid;    /* earlier searches are no longer valid */
    uint64_t grants;
    uint32_t waits; /* number of resources for which the client waits */
    uint32_t unused;
    resource_state resources[];
} state;
/* After the array follow uint64_t seen[node], the latest search of each node, and the data about
 * resources whose home is here: uint64_t grants[resource][node], the grant by which a node holds
 * the resource, or 0; and bool waiters[resource][node]. */

#define OF_RESOURCE(member)                                                                        \
    offsetof(state, resources) + offsetof(resource_state, member), DASIM_PER_RESOURCE,             \
        sizeof(resource_state)

static const dasim_field state_fields[] = {
    {"searches", DASIM_U64, offsetof(state, searches),
     .help = "searches that this node has started"},
    {"waits", DASIM_U32, offsetof(state, waits),
     .help = "number of resources for which the client waits"},
    {"wanted", DASIM_BOOL, OF_RESOURCE(wanted), .help = "the client waits for it"},
    {"requested", DASIM_BOOL, OF_RESOURCE(is_requested), .help = "the lock below has a request"},
    {"held", DASIM_BOOL, OF_RESOURCE(held), .help = "the client holds it"},
    {"search_at", DASIM_TIME, OF_RESOURCE(search_at), .help = "when the node searches for a cycle"},
    {"holder", DASIM_NODE, OF_RESOURCE(holder), .help = "holder for which the client waits"},
    {"seen", DASIM_U64, DASIM_AFTER, DASIM_PER_NODE,
     .help = "latest search of each node that arrived here"},
    {"grants", DASIM_U64, DASIM_AFTER, DASIM_PER_RESOURCE_AND_NODE,
     .help = "at the home: number of the grant of a holder; 0: not a holder"},
    {"waiters", DASIM_BOOL, DASIM_AFTER, DASIM_PER_RESOURCE_AND_NODE,
     .help = "at the home: nodes that wait for the resource"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    size_t home = config->nodes * (sizeof(uint64_t) + sizeof(bool));
    return sizeof(state) + config->resources * (sizeof(resource_state) + home) +
           config->nodes * sizeof(uint64_t);
}

static resource_state *state_of(dasim_node *self, uint32_t resource)
{
    return &((state *)self->state)->resources[resource];
}

static uint64_t *seen_of(dasim_node *self)
{
    return (uint64_t *)(void *)state_of(self, self->resources);
}

static uint64_t *grants_of(dasim_node *self, uint32_t resource)
{
    return seen_of(self) + (1 + (size_t)resource) * self->nodes;
}

static bool *waiters_of(dasim_node *self, uint32_t resource)
{
    return (bool *)grants_of(self, self->resources) + (size_t)resource * self->nodes;
}

static uint32_t home_of(const dasim_node *self, uint32_t resource)
{
    return resource % self->nodes;
}

/* -------------------------------------------------------------------------------- searching */

/* Sends a PROBE to all known holders for which the client waits. */
static void send_probes(dasim_node *self, uint32_t initiator, uint64_t number)
{
    for (uint32_t r = 0; r < self->resources; r++) {
        const resource_state *s = state_of(self, r);
        if (s->wanted && s->holder != DASIM_NO_NODE) {
            probe m = {r, initiator, number, s->grant};
            dasim_send(self, s->holder, PROBE, &m, sizeof m);
        }
    }
}

static void arm(dasim_node *self)
{
    int64_t now = dasim_clock(self), next = NEVER;
    for (uint32_t r = 0; r < self->resources; r++) {
        const resource_state *s = state_of(self, r);
        next = s->wanted && s->search_at < next ? s->search_at : next;
    }
    if (next == NEVER) {
        dasim_disarm(self, SEARCH);
    } else {
        dasim_arm(self, SEARCH, next > now ? next - now : 0);
    }
}

/* One search covers all resources for which the client waits. */
static void on_timer(dasim_node *self, uint32_t timer)
{
    (void)timer;
    state *my = self->state;
    for (uint32_t r = 0; r < self->resources; r++) {
        resource_state *s = state_of(self, r);
        s->search_at = s->holder != DASIM_NO_NODE ? NEVER : s->search_at;
    }
    send_probes(self, self->id, ++my->searches);
    arm(self);
}

/* Earlier searches are no longer valid: search again for the resources that are still wanted. */
static void restart_searches(dasim_node *self)
{
    state *my = self->state;
    my->valid = my->searches + 1;
    for (uint32_t r = 0; r < self->resources; r++) {
        resource_state *s = state_of(self, r);
        s->search_at = s->wanted && s->holder != DASIM_NO_NODE
                           ? dasim_clock(self) + self->params[DELAY]
                           : NEVER;
    }
    arm(self);
}

static void release(dasim_node *self, uint32_t resource)
{
    resource_state *s = state_of(self, resource);
    held_message m = {resource, 0, s->grant};
    s->held = false;
    dasim_send(self, home_of(self, resource), FREE, &m, sizeof m);
}

static void report_deadlock(dasim_node *self, uint32_t resource)
{
    state *my = self->state;
    dasim_lock lock = {.resource = resource};
    my->valid = my->searches + 1; /* report the cycle only once */
    dasim_indicate(self, DASIM_DEADLOCK, &lock, sizeof lock);
    if (self->params[PREEMPT]) {
        release(self, resource);
        dasim_indicate(self, DASIM_LOST, &lock, sizeof lock);
        dasim_request(self, LOCK, DASIM_RELEASE, &lock, sizeof lock);
        restart_searches(self); /* there may be other cycles */
    }
}

static void on_probe(dasim_node *self, const probe *m)
{
    state *my = self->state;
    const resource_state *s = state_of(self, m->resource);
    uint64_t *seen = &seen_of(self)[m->initiator];
    bool stale = !s->held || (self->params[NUMBERED] && s->grant != m->grant);
    if (stale || my->waits == 0) {
        return;
    }
    if (m->initiator == self->id) {
        if (m->number >= my->valid) {
            report_deadlock(self, m->resource);
        }
    } else if (*seen < m->number) {
        *seen = m->number;
        send_probes(self, m->initiator, m->number);
    }
}

/* --------------------------------------------------------------------- the home of a resource */

/* HELD from the next holder can arrive before FREE, or even HELD, from the previous one. Then there
 * are two holders, until one of them sends FREE. */
static uint32_t any_holder(dasim_node *self, uint32_t resource)
{
    const uint64_t *grants = grants_of(self, resource);
    uint32_t node = 0;
    while (node < self->nodes && grants[node] == 0) {
        node++;
    }
    return node < self->nodes ? node : DASIM_NO_NODE;
}

static void send_holder(dasim_node *self, uint32_t to, uint32_t resource, uint32_t holder)
{
    holder_message m = {resource, holder, grants_of(self, resource)[holder]};
    dasim_send(self, to, HOLDER, &m, sizeof m);
}

static void notify_waiters(dasim_node *self, uint32_t resource, uint32_t holder)
{
    const bool *waiters = waiters_of(self, resource);
    for (uint32_t node = 0; holder != DASIM_NO_NODE && node < self->nodes; node++) {
        if (waiters[node] && node != holder) {
            send_holder(self, node, resource, holder);
        }
    }
}

static void on_held(dasim_node *self, uint32_t from, const held_message *m)
{
    grants_of(self, m->resource)[from] = m->grant;
    waiters_of(self, m->resource)[from] = false;
    notify_waiters(self, m->resource, from);
}

static void on_free(dasim_node *self, uint32_t from, const held_message *m)
{
    grants_of(self, m->resource)[from] = 0;
    notify_waiters(self, m->resource, any_holder(self, m->resource));
}

static void on_waits(dasim_node *self, uint32_t from, const waits_message *m)
{
    uint32_t holder = any_holder(self, m->resource);
    waiters_of(self, m->resource)[from] = true;
    if (holder != DASIM_NO_NODE) {
        send_holder(self, from, m->resource, holder);
    }
}

static void on_holder(dasim_node *self, const holder_message *m)
{
    resource_state *s = state_of(self, m->resource);
    if (s->is_requested) { /* otherwise it was granted in the meantime */
        s->holder = m->holder;
        s->grant = m->grant;
        s->search_at = dasim_clock(self) + self->params[DELAY];
        arm(self);
    }
}

/* ---------------------------------------------------------------------------------- handlers */

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering;
    for (uint32_t r = 0; r < self->resources; r++) {
        *state_of(self, r) = (resource_state){.search_at = NEVER, .holder = DASIM_NO_NODE};
    }
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    state *my = self->state;
    uint32_t resource = ((const dasim_lock *)arg)->resource;
    if (resource >= self->resources) { /* dasim checks only the requests of dasim.h */
        dasim_leave(self, "the request names a resource that does not exist");
    }
    resource_state *s = state_of(self, resource);
    if (op == GIVE_UP || op == WAIT_AGAIN) {
        my->waits -= s->wanted;
        s->wanted = s->is_requested && op == WAIT_AGAIN;
        my->waits += s->wanted;
        restart_searches(self);
        return;
    }
    if (op == DASIM_ACQUIRE) {
        waits_message m = {resource};
        my->waits += !s->wanted; /* a client can repeat its request by mistake */
        s->wanted = s->is_requested = true;
        s->holder = DASIM_NO_NODE;
        s->search_at = NEVER;
        dasim_send(self, home_of(self, resource), WAITS, &m, sizeof m);
    } else if (s->held) {
        release(self, resource);
    } else {
        return; /* the client has already lost it */
    }
    dasim_request(self, LOCK, op, arg, size);
}

static void on_indication(dasim_node *self, uint32_t from, uint32_t op, const void *arg,
                          size_t size)
{
    (void)from;
    if (op >= DASIM_OWN) { /* the lock can have more indications than its service */
        return;
    }
    state *my = self->state;
    uint32_t resource = ((const dasim_lock *)arg)->resource;
    resource_state *s = state_of(self, resource);
    if (op == DASIM_GRANTED && s->is_requested) {
        held_message m = {resource, 0, ++my->grants};
        my->waits -= s->wanted;
        s->wanted = s->is_requested = false;
        s->held = true;
        s->holder = DASIM_NO_NODE;
        s->grant = m.grant;
        dasim_send(self, home_of(self, resource), HELD, &m, sizeof m);
        restart_searches(self);
    } else if (op == DASIM_LOST && s->held) {
        release(self, resource);
    }
    dasim_indicate(self, op, arg, size);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    switch (message->type) {
    case HELD:
        on_held(self, message->from, message->body);
        break;
    case FREE:
        on_free(self, message->from, message->body);
        break;
    case WAITS:
        on_waits(self, message->from, message->body);
        break;
    case HOLDER:
        on_holder(self, message->body);
        break;
    default:
        on_probe(self, message->body);
    }
}

DASIM_ALGORITHM(
        .name = "chandy_misra_haas",
        .title = "deadlock detection with probes, above any lock, without readers",
        .reference = "K. M. Chandy, J. Misra, L. M. Haas, ACM TOCS 1(2), 1983, pp. 144-156",
        .description =
            "Requests and grants pass through to the lock below. A node that has waited for the\n"
            "delay sends a PROBE to the holder of the resource. If the holder waits itself, it\n"
            "forwards the PROBE to the next holder. If the PROBE returns to its first sender,\n"
            "there is a cycle: DEADLOCK. This can be a phantom deadlock if a client has stopped\n"
            "waiting since its node forwarded the PROBE. `numbered` prevents this only if no\n"
            "timeout, kill or `preempt` ends a wait, and no lease expires.\n"
            "A search sends one PROBE along each edge. So it costs at most n only if each node "
            "waits\n"
            "for one resource at a time. To find the holders, each entry also costs WAITS, HELD\n"
            "and FREE, and a HOLDER for each node that waits meanwhile.\n"
            "A resource has one holder: clients cannot lock with shared = true, even above\n"
            "mutex.read_write.",
        .provides = DASIM_MUTEX, .uses = (const dasim_use[]){[LOCK] = {DASIM_MUTEX}, {0}},
        .assumes = DASIM_RELIABLE | DASIM_NO_DUPLICATES | DASIM_FIFO | DASIM_NO_CRASH |
                   DASIM_MONOTONIC_CLOCK,
        .promises = (const char *const[]){"deadlock_detected", "mutual_exclusion", NULL},
        .costs = (const dasim_cost[]){{"probes of one search", "n", "worst"}, {0}},
        .messages = messages, .requests = requests, .state = state_fields, .params = params,
        .timers = (const char *const[]){[SEARCH] = "look", NULL}, .state_size = state_size,
        .on_boot = on_boot, .on_request = on_request, .on_indication = on_indication,
        .on_message = on_message, .on_timer = on_timer);
