/*
 * Mutual exclusion by a central coordinator.
 *
 * After: A. Tanenbaum, M. van Steen, "Distributed Systems", 3rd ed., 2017, section 6.3 ("a
 * centralized algorithm"); leases: C. Gray, D. Cheriton, SOSP 1989; epochs and fencing tokens
 * ("sequencers"): M. Burrows, "The Chubby lock service", OSDI 2006.
 *
 * Idea: one node, the coordinator, stores for each resource the holder and a queue of waiting
 * nodes. A node that wants a resource sends it a REQUEST. If the resource is free, the coordinator
 * answers with a GRANT immediately. Otherwise it adds the request to the queue and does not answer.
 * The holder returns the resource with a RELEASE, and the coordinator grants it to the first node
 * in the queue. So requests are granted in the order in which they reach the coordinator.
 *
 * Cost:     3 messages per entry (0 on the coordinator itself). Synchronisation delay 2T. Waiting
 *           time if isolated: 2T.
 * Assumes:  every message arrives exactly once, in any order; no node crashes.
 * Promises: mutual exclusion; every request is granted. The order of grants need not respect
 *           happened-before.
 *
 * In this plain version, a lost message blocks the resource, a duplicated RELEASE lets two nodes
 * enter, and the coordinator is a single point of failure. Parameters, off by default, make the
 * algorithm fault-tolerant; all except `fencing` need `request_timeout`: a waiting client repeats
 * its REQUEST. The coordinator answers with WAIT, which shows that it is up, and sends a QUERY to
 * the nodes for which it waits itself. Such a node answers with HOLD, REQUEST or RELEASE, for the
 * state of its own client. If a node does not answer for long enough, the coordinator regards its
 * request as ended.
 *
 * A new coordinator does not know the holders. So it queries all nodes, and grants nothing before
 * all have answered. This starts a new epoch: a node that has answered in the new epoch refuses
 * grants of earlier ones. Requests are numbered, so that old copies are recognised. A node that
 * receives a GRANT for which it does not wait answers with a RELEASE.
 *
 * Cost:     3 messages per entry; 4 more for each repetition; 2(n-1) for a new coordinator.
 * Assumes:  messages can be lost, duplicated and reordered; nodes can crash, and recover with their
 *           stable storage. At some time messages arrive again, and a coordinator is up.
 * Promises: every request is granted. With fencing and epochs, two grants never have the same
 *           fencing token (fencing_safe), whatever happens. With epochs and a lease, and clocks
 *           that drift by at most `drift`: mutual exclusion, as long as no node is paused or
 *           slow, and no partition or loss keeps the queries of a new coordinator from the old one
 *           for a whole lease. With alive_timeout instead of a lease: mutual exclusion as long as
 *           only crashed nodes do not answer.
 */
#include <dasim.h>

enum message { REQUEST, GRANT, RELEASE, WAIT, QUERY, HOLD };

/* The plain version sends only `resource`. */
typedef struct lock_message {
    uint32_t resource;
    uint32_t id;    /* the number of the request; RELEASE also ends all earlier ones */
    uint32_t epoch; /* the latest epoch that the sender knows */
    uint32_t grant; /* GRANT: its number in the epoch */
    int64_t asked;  /* REQUEST: time of sending, on the clock of the client; GRANT: the same time */
} lock_message;

/* Each message type has the fields from one element of this list to the end. */
static const dasim_field fields[] = {
    {"grant", DASIM_U32, offsetof(lock_message, grant), .help = "number of the grant in its epoch"},
    {"asked", DASIM_TIME, offsetof(lock_message, asked),
     .help = "time of the REQUEST, on the clock of the client"},
    {"id", DASIM_U32, offsetof(lock_message, id), .help = "number of the request"},
    {"epoch", DASIM_U32, offsetof(lock_message, epoch), .help = "the latest known epoch"},
    {"resource", DASIM_U32, offsetof(lock_message, resource), .help = "index of the resource"},
    {0},
};

static const dasim_message messages[] = {
    [REQUEST] = {"REQUEST", sizeof(lock_message), &fields[1], "requests the resource"},
    [GRANT] = {"GRANT", sizeof(lock_message), &fields[0], "grants the resource"},
    [RELEASE] = {"RELEASE", sizeof(lock_message), &fields[1], "returns the resource"},
    [WAIT] = {"WAIT", sizeof(lock_message), &fields[1], "the request is in the queue"},
    [QUERY] = {"QUERY", sizeof(lock_message), &fields[3], "asks for the state of the client"},
    [HOLD] = {"HOLD", sizeof(lock_message), &fields[1], "the sender holds the resource"},
    {0},
};

#define HOUR (INT64_C(3600000) * DASIM_MS)

enum param { COORDINATOR, REQUEST_TIMEOUT, ALIVE_TIMEOUT, LEASE, DRIFT, FENCING, EPOCHS };

static const dasim_param params[] = {
    [COORDINATOR] = {"coordinator", DASIM_ID, 0, 0, UINT32_MAX - 1, "the fixed coordinator",
                     .needs = "!election"},
    [REQUEST_TIMEOUT] = {"request_timeout", DASIM_DURATION, 0, 0, HOUR,
                         "a waiting client repeats its request after this time; 0: never",
                         .tolerates = DASIM_RELIABLE | DASIM_NO_DUPLICATES},
    [ALIVE_TIMEOUT] = {"alive_timeout", DASIM_DURATION, 0, 0, HOUR,
                       "a node that does not answer for this time, or for a longer `lease`, "
                       "loses the resource; 0: never",
                       .needs = "request_timeout", .timely = true},
    [LEASE] = {"lease", DASIM_DURATION, 0, 0, HOUR,
               "a holder loses the resource this long after its request; 0: never",
               .needs = "request_timeout", .timely = true},
    [DRIFT] = {"drift", DASIM_RATIO, 0, 0, 333333333,
               "largest drift of clocks: the coordinator waits longer for a lease",
               .needs = "lease"},
    [FENCING] = {"fencing", DASIM_SWITCH, 0, 0, 1, "fencing tokens: epoch * 2^32 + count"},
    [EPOCHS] = {"epochs", DASIM_SWITCH, 0, 0, 1, "refuse grants of former coordinators",
                .needs = "request_timeout", .tolerates = DASIM_NO_CRASH},
    {0},
};

enum timer { DUE };    /* only clients use it; the coordinator needs no timer */
enum use { ELECTION }; /* the service that it uses */
enum phase { IDLE, WAITING, HOLDING };

#define NEVER INT64_MAX
#define TRIES 3          /* requests without an answer, before the coordinator is suspected */
#define ELECTIONS_MAX 20 /* more are not counted */

/* The state of a node for one resource. After the array follow the arrays of `resource_book`, for
 * each resource and node. */
typedef struct node_lock {
    /* The client. */
    int64_t due;   /* WAITING: time to repeat the request. HOLDING: end of the lease */
    int64_t asked; /* time of the latest REQUEST */
    uint32_t phase;
    uint32_t request;   /* its number; 0 in the plain version */
    uint32_t tries;     /* requests without an answer */
    uint32_t elections; /* that it has called for this request, and after which it got a WAIT */
    bool has_called;    /* an election, since the last WAIT */
    uint8_t unused[3];
    /* The coordinator. */
    uint32_t holder; /* DASIM_NO_NODE: the resource is free */
    uint32_t first;  /* start of the queue in its ring */
    uint32_t waiting;
    uint32_t grants;  /* number of grants in this epoch; 0 in the plain version */
    uint32_t missing; /* `silent` nodes: they must answer a QUERY before the next GRANT */
    int64_t since;    /* the latest answer, or the start of the wait for these nodes */
    int64_t queried;  /* the latest QUERY of a new coordinator with a lease and an election */
} node_lock;

typedef struct state {
    int64_t alarm;    /* expiry of the timer: the earliest `due` */
    uint32_t leader;  /* the coordinator; DASIM_NO_NODE: unknown */
    bool coordinates; /* this node is the coordinator */
    uint8_t unused[3];
    node_lock locks[1]; /* [resource] */
} state;

typedef struct stable {
    uint32_t requests; /* number of requests so far */
    uint32_t epoch;    /* the latest known epoch; modulo the number of nodes: its coordinator */
} stable;

#define PER_NODE DASIM_AFTER, DASIM_PER_RESOURCE_AND_NODE
#define LOCK_FIELD(member)                                                                         \
    offsetof(state, locks) + offsetof(node_lock, member), DASIM_PER_RESOURCE, sizeof(node_lock)

static const char *const phases[] = {"idle", "waiting", "holding", NULL};

static const dasim_field state_fields[] = {
    {"coordinates", DASIM_BOOL, offsetof(state, coordinates), .role = "coordinator",
     .help = "this node is the coordinator"},
    {"leader", DASIM_NODE, offsetof(state, leader), .help = "the coordinator"},
    {"alarm", DASIM_TIME, offsetof(state, alarm),
     .help = "with request_timeout: expiry of the timer"},
    {"phase", DASIM_U32, LOCK_FIELD(phase), .values = phases, .help = "of the client of this node"},
    {"request", DASIM_U32, LOCK_FIELD(request),
     .help = "with request_timeout: number of the request of this node"},
    {"tries", DASIM_U32, LOCK_FIELD(tries),
     .help = "with request_timeout: requests without an answer"},
    {"elections", DASIM_U32, LOCK_FIELD(elections),
     .help = "with request_timeout: elections for this request that have led to a WAIT"},
    {"has_called", DASIM_BOOL, LOCK_FIELD(has_called),
     .help = "with request_timeout: has called an election since the last WAIT"},
    {"due", DASIM_TIME, LOCK_FIELD(due),
     .help = "with request_timeout: time to repeat the request, or end of the lease"},
    {"requested", DASIM_TIME, LOCK_FIELD(asked), .help = "time of its latest REQUEST"},
    {"holder", DASIM_NODE, LOCK_FIELD(holder), .help = "the holder, as the coordinator knows it"},
    {"first", DASIM_U32, LOCK_FIELD(first), .help = "start of the queue in its ring"},
    {"waiting", DASIM_U32, LOCK_FIELD(waiting), .help = "length of the queue"},
    {"grants", DASIM_U32, LOCK_FIELD(grants),
     .help = "with request_timeout or fencing: number of grants in this epoch"},
    {"missing", DASIM_U32, LOCK_FIELD(missing),
     .help = "with request_timeout: nodes that must answer a QUERY first"},
    {"since", DASIM_TIME, LOCK_FIELD(since),
     .help = "with request_timeout: start of the wait for these nodes"},
    {"queried", DASIM_TIME, LOCK_FIELD(queried),
     .help = "with lease and an election: latest QUERY of a new coordinator"},
    {"asked", DASIM_TIME, PER_NODE,
     .help = "with request_timeout: time of the latest REQUEST, on the clock of its node"},
    {"queue", DASIM_NODE, PER_NODE, .help = "ring with the waiting nodes"},
    {"id", DASIM_U32, PER_NODE,
     .help = "with request_timeout: number of the request that waits or holds; 0: none"},
    {"silent", DASIM_BOOL, PER_NODE, .help = "with request_timeout: the node must answer a QUERY"},
    {0},
};

static const dasim_field stable_fields[] = {
    {"requests", DASIM_U32, offsetof(stable, requests),
     .help = "with request_timeout: number of requests so far"},
    {"epoch", DASIM_U32, offsetof(stable, epoch), .help = "with epochs: the latest known epoch"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    size_t per_node = sizeof(int64_t) + 2 * sizeof(uint32_t) + sizeof(bool);
    return offsetof(state, locks) +
           config->resources * (sizeof(node_lock) + config->nodes * per_node);
}

static size_t stable_size(const dasim_config *config)
{
    (void)config;
    return sizeof(stable);
}

static node_lock *lock_of(dasim_node *self, uint32_t resource)
{
    return &((state *)self->state)->locks[resource];
}

/* The data of the coordinator about one resource. */
typedef struct resource_book {
    node_lock *lock;
    int64_t *asked;  /* [node] */
    uint32_t *queue; /* [position in the ring] */
    uint32_t *id;    /* [node] */
    bool *silent;    /* [node] */
} resource_book;

static resource_book book_of(dasim_node *self, uint32_t resource)
{
    size_t all = (size_t)self->resources * self->nodes, here = (size_t)resource * self->nodes;
    int64_t *asked = (int64_t *)(void *)lock_of(self, self->resources);
    uint32_t *queue = (uint32_t *)(void *)(asked + all), *id = queue + all;
    bool *silent = (bool *)(id + all);
    return (resource_book){lock_of(self, resource), asked + here, queue + here, id + here,
                           silent + here};
}

static bool has_timeouts(const dasim_node *self)
{
    return self->params[REQUEST_TIMEOUT] > 0;
}

static void receive(dasim_node *self, uint32_t from, uint32_t type, const lock_message *m);

static bool is_plain(const dasim_node *self)
{
    return !has_timeouts(self) && !self->params[FENCING];
}

/* A node handles a message to itself immediately; no message is sent. */
static void send(dasim_node *self, uint32_t to, enum message type, lock_message m)
{
    m.epoch = ((stable *)self->stable)->epoch;
    if (to == self->id) {
        receive(self, to, type, &m);
    } else if (to != DASIM_NO_NODE) {
        dasim_send(self, to, type, &m, is_plain(self) ? sizeof m.resource : sizeof m);
    }
}

/* ---- the client */

static void wake_at(dasim_node *self, node_lock *l, int64_t at)
{
    state *my = self->state;
    l->due = at;
    if (at < my->alarm) {
        my->alarm = at;
        dasim_arm(self, DUE, at - dasim_clock(self));
    }
}

/* Sends the request, for the first time or again. */
static void send_request(dasim_node *self, uint32_t resource)
{
    const state *my = self->state;
    node_lock *l = lock_of(self, resource);
    l->asked = dasim_clock(self);
    if (has_timeouts(self)) {
        wake_at(self, l, l->asked + self->params[REQUEST_TIMEOUT]);
    }
    send(self, my->leader, REQUEST, (lock_message){resource, .id = l->request, .asked = l->asked});
}

static void acquire(dasim_node *self, uint32_t resource)
{
    stable *kept = self->stable;
    node_lock *l = lock_of(self, resource);
    l->phase = WAITING;
    l->request = has_timeouts(self) ? ++kept->requests : 0;
    l->tries = 0;
    send_request(self, resource);
}

static void on_grant(dasim_node *self, uint32_t from, const lock_message *m)
{
    node_lock *l = lock_of(self, m->resource);
    int64_t lease = self->params[LEASE], ends = lease > 0 ? m->asked + lease : NEVER;
    if (has_timeouts(self)) {
        bool is_current = l->phase != IDLE && l->request == m->id;
        if (!is_current) { /* an old copy, or for a request before a crash */
            send(self, from, RELEASE, (lock_message){m->resource, .id = m->id});
        }
        if (!is_current || l->phase == HOLDING || ends <= dasim_clock(self)) {
            return; /* the lease has already expired: the timer will repeat the request */
        }
        wake_at(self, l, ends);
    }
    l->phase = HOLDING;
    l->elections = 0;
    l->has_called = false;
    dasim_lock entered = {.resource = m->resource};
    entered.fencing = self->params[FENCING] ? (uint64_t)m->epoch << 32 | m->grant : 0;
    dasim_indicate(self, DASIM_GRANTED, &entered, sizeof entered);
}

static void release(dasim_node *self, uint32_t resource)
{
    const state *my = self->state;
    node_lock *l = lock_of(self, resource);
    l->phase = IDLE;
    l->due = NEVER;
    send(self, my->leader, RELEASE, (lock_message){resource, .id = l->request});
}

/* Reports the state of the client: the answer to a QUERY, and to a coordinator of an old epoch. */
static void report(dasim_node *self, uint32_t to, uint32_t resource)
{
    const stable *kept = self->stable;
    node_lock *l = lock_of(self, resource);
    lock_message m = {resource, .id = l->request, .asked = l->asked};
    l->tries = 0;
    if (l->phase == IDLE) {
        m.id = kept->requests; /* ends all requests so far */
    }
    send(self, to, l->phase == IDLE ? RELEASE : l->phase == HOLDING ? HOLD : REQUEST, m);
}

static void on_wait(node_lock *l)
{
    l->tries = 0;
    l->elections += l->has_called && l->elections < ELECTIONS_MAX;
    l->has_called = false;
}

/* After each election, the coordinator waits for crashed nodes again, for a whole lease. If slow or
 * lost answers caused elections more often than that, it would never grant the resource. So from
 * its second election on, a client doubles the number of requests before the next one. */
static uint32_t tries_before_election(const node_lock *l)
{
    return l->elections > 1 ? TRIES << (l->elections - 1) : TRIES;
}

static void on_due(dasim_node *self, uint32_t resource)
{
    node_lock *l = lock_of(self, resource);
    if (l->phase == HOLDING) {
        dasim_lock lost = {.resource = resource};
        dasim_indicate(self, DASIM_LOST, &lost, sizeof lost);
        release(self, resource);
        return;
    }
    const uint32_t tries_max = tries_before_election(l);
    l->tries += l->tries < tries_max;
    if (l->tries == tries_max && dasim_has(self, ELECTION)) {
        l->tries = 0;
        l->has_called = true;
        dasim_request(self, ELECTION, DASIM_ELECT, NULL, 0);
    }
    send_request(self, resource);
}

/* ---- the coordinator */

static void send_grant(dasim_node *self, uint32_t resource)
{
    resource_book b = book_of(self, resource);
    uint32_t to = b.lock->holder;
    lock_message m = {resource, .id = b.id[to], .grant = b.lock->grants, .asked = b.asked[to]};
    send(self, to, GRANT, m);
}

/* Grants the resource to the first node in the queue if there is certainly no holder. */
static void serve(dasim_node *self, uint32_t resource)
{
    resource_book b = book_of(self, resource);
    if (b.lock->holder == DASIM_NO_NODE && b.lock->missing == 0 && b.lock->waiting > 0) {
        b.lock->holder = b.queue[b.lock->first];
        b.lock->first = (b.lock->first + 1) % self->nodes;
        b.lock->waiting--;
        if (!is_plain(self)) {
            b.lock->grants++;
        }
        send_grant(self, resource);
    }
}

/* How long to wait for an answer; 0: forever. If a slow clock measures the lease, a fast clock
 * measures (1 + drift) / (1 - drift) times that, which is at most 1 + 3 drift. */
static int64_t answer_timeout(const dasim_node *self)
{
    int64_t lease = self->params[LEASE], alive = self->params[ALIVE_TIMEOUT];
    if (lease > 0) {
        lease += lease / 1000 * 3 * self->params[DRIFT] / 1000000 + 1000;
    }
    return alive > lease ? alive : lease;
}

/* The nodes that have not answered have crashed, or their lease has expired. */
static void end_silent_requests(dasim_node *self, uint32_t resource)
{
    resource_book b = book_of(self, resource);
    for (uint32_t node = 0; node < self->nodes; node++) {
        if (b.silent[node] && b.lock->holder == node) {
            b.lock->holder = DASIM_NO_NODE;
            b.id[node] = 0;
        }
        b.silent[node] = false;
    }
    b.lock->missing = 0;
    serve(self, resource);
}

/* Can a former coordinator that has missed a QUERY still grant leases? */
static bool awaits_former_coordinator(dasim_node *self, const resource_book *b)
{
    const bool awaits_holder = b->lock->holder != DASIM_NO_NODE && b->silent[b->lock->holder];
    return b->lock->missing > awaits_holder && self->params[LEASE] > 0 && dasim_has(self, ELECTION);
}

/* The clients in the queue can crash or pause. A time in which they have caused no QUERY does not
 * count for the wait. */
static void skip_time_without_queries(dasim_node *self, node_lock *lock, int64_t now)
{
    const int64_t last = lock->queried > lock->since ? lock->queried : lock->since;
    if (now - last > TRIES * self->params[REQUEST_TIMEOUT]) {
        lock->since += now - last - self->params[REQUEST_TIMEOUT];
    }
    lock->queried = now;
}

/* A client has repeated its request, so the coordinator queries the nodes whose answer it needs. */
static void query_silent(dasim_node *self, uint32_t resource)
{
    resource_book b = book_of(self, resource);
    int64_t now = dasim_clock(self), timeout = answer_timeout(self);
    if (b.lock->holder != DASIM_NO_NODE && !b.silent[b.lock->holder]) {
        b.silent[b.lock->holder] = true;
        b.lock->missing++;
        b.lock->since = now;
    }
    if (awaits_former_coordinator(self, &b)) {
        skip_time_without_queries(self, b.lock, now);
    }
    if (timeout > 0 && now - b.lock->since >= timeout) {
        end_silent_requests(self, resource);
        return;
    }
    for (uint32_t node = 0; node < self->nodes; node++) {
        if (b.silent[node]) {
            send(self, node, QUERY, (lock_message){resource});
        }
    }
}

/* The wait for the other nodes starts again: this node may just have granted the resource itself,
 * as the coordinator before. */
static void on_any_answer(dasim_node *self, const resource_book *b, uint32_t node)
{
    if (b->silent[node]) {
        b->silent[node] = false;
        b->lock->missing--;
        b->lock->since = dasim_clock(self);
    }
}

/* Handles repeated and outdated requests. Returns true if the request is new and must be queued. */
static bool is_new(dasim_node *self, uint32_t from, const lock_message *m)
{
    resource_book b = book_of(self, m->resource);
    uint32_t known = b.id[from];
    if (m->id < known) {
        return false;
    }
    on_any_answer(self, &b, from);
    if (m->id == known && m->asked <= b.asked[from]) {
        return false; /* a duplicate, or an answer to QUERY */
    }
    b.asked[from] = m->asked;
    b.id[from] = m->id;
    if (b.lock->holder != from && m->id == known) {
        send(self, from, WAIT, *m);
        query_silent(self, m->resource);
    } else if (b.lock->holder == from && m->id == known) { /* the GRANT was lost, or is in flight */
        send_grant(self, m->resource);
    } else if (b.lock->holder == from) { /* the RELEASE was lost, or the node has crashed */
        b.lock->holder = DASIM_NO_NODE;
        return true;
    }
    return known == 0;
}

/* Only a waiting client makes the coordinator repeat its QUERY. Until the first request, silence
 * proves nothing: one QUERY can be lost, and the old coordinator can have granted another lease. */
static void restart_wait(dasim_node *self, const resource_book *b)
{
    if (b->lock->waiting == 0 && b->lock->holder == DASIM_NO_NODE &&
        awaits_former_coordinator(self, b) &&
        dasim_clock(self) - b->lock->since > self->params[REQUEST_TIMEOUT]) {
        b->lock->since = dasim_clock(self);
    }
}

static void on_request_message(dasim_node *self, uint32_t from, const lock_message *m)
{
    resource_book b = book_of(self, m->resource);
    if (has_timeouts(self) && !is_new(self, from, m)) {
        return;
    }
    restart_wait(self, &b);
    if (b.lock->waiting < self->nodes) { /* a longer queue would contain duplicates */
        b.queue[(b.lock->first + b.lock->waiting++) % self->nodes] = from;
    }
    serve(self, m->resource);
}

static void on_release(dasim_node *self, uint32_t from, const lock_message *m)
{
    resource_book b = book_of(self, m->resource);
    bool is_late = m->id < b.id[from];
    if (has_timeouts(self) && !is_late) {
        on_any_answer(self, &b, from);
    }
    if (!has_timeouts(self) || (b.lock->holder == from && !is_late)) {
        b.lock->holder = DASIM_NO_NODE;
        b.id[from] = 0;
    }
    serve(self, m->resource);
}

/* The node holds the resource. If another holder is known already, this one stays `silent`, so that
 * nothing is granted before both have left. */
static void on_hold(dasim_node *self, uint32_t from, const lock_message *m)
{
    resource_book b = book_of(self, m->resource);
    bool is_only_holder = b.lock->holder == DASIM_NO_NODE || b.lock->holder == from;
    if (!b.silent[from] || m->id < b.id[from]) {
        return;
    }
    b.lock->since = dasim_clock(self);
    if (is_only_holder) {
        b.lock->holder = from;
        b.id[from] = m->id;
        on_any_answer(self, &b, from);
    }
}

/* A new coordinator does not trust its old data: it queries all nodes, in a new epoch. */
static void take_over(dasim_node *self, uint64_t term)
{
    state *my = self->state;
    stable *kept = self->stable;
    uint32_t known = term > kept->epoch ? (uint32_t)term : kept->epoch;
    my->coordinates = true;
    if (self->params[EPOCHS]) { /* an epoch that no other node can use */
        kept->epoch = (known / self->nodes + 1) * self->nodes + self->id;
    }
    for (uint32_t r = 0; r < self->resources; r++) {
        resource_book b = book_of(self, r);
        b.lock->holder = DASIM_NO_NODE;
        b.lock->first = b.lock->waiting = b.lock->grants = 0;
        b.lock->missing = has_timeouts(self) ? self->nodes : 0;
        b.lock->since = dasim_clock(self);
        for (uint32_t node = 0; node < self->nodes; node++) {
            b.id[node] = 0;
            b.silent[node] = has_timeouts(self);
        }
        query_silent(self, r);
    }
}

/* ---- handlers */

static void on_boot(dasim_node *self, bool recovering)
{
    state *my = self->state;
    bool has_election = dasim_has(self, ELECTION);
    my->alarm = NEVER;
    for (uint32_t r = 0; r < self->resources; r++) {
        lock_of(self, r)->due = NEVER;
        lock_of(self, r)->holder = DASIM_NO_NODE;
    }
    my->leader = has_election ? DASIM_NO_NODE : (uint32_t)self->params[COORDINATOR];
    my->coordinates = my->leader == self->id;
    if (my->coordinates && recovering) {
        take_over(self, 0);
    }
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)size;
    uint32_t resource = ((const dasim_lock *)arg)->resource;
    if (op == DASIM_ACQUIRE) {
        acquire(self, resource);
    } else if (!has_timeouts(self) || lock_of(self, resource)->phase == HOLDING) {
        release(self, resource);
    }
}

/* The election has chosen a leader, or has lost it. */
static void on_indication(dasim_node *self, uint32_t from, uint32_t op, const void *arg,
                          size_t size)
{
    (void)from, (void)size;
    if (op >= DASIM_OWN) { /* the election can have more indications than its service */
        return;
    }
    const dasim_leader *now = arg;
    state *my = self->state;
    bool had_leader = my->leader != DASIM_NO_NODE;
    my->coordinates = false;
    if (now->leader == DASIM_NO_NODE) { /* until there is a new one, messages go to the old one */
        return;
    }
    my->leader = now->leader;
    if (my->leader == self->id) {
        take_over(self, now->term);
    }
    /* Without timeouts, nothing else repeats a request that had no receiver. */
    for (uint32_t r = 0; r < self->resources && !had_leader && !has_timeouts(self); r++) {
        if (lock_of(self, r)->phase == WAITING) {
            send_request(self, r);
        }
    }
}

static void receive(dasim_node *self, uint32_t from, uint32_t type, const lock_message *m)
{
    state *my = self->state;
    stable *kept = self->stable;
    if (m->epoch > kept->epoch) { /* there was a newer coordinator */
        kept->epoch = m->epoch;
        if (my->coordinates && dasim_has(self, ELECTION)) {
            my->coordinates = false;
            dasim_request(self, ELECTION, DASIM_ELECT, NULL, 0);
        } else if (my->coordinates) {
            take_over(self, 0);
        }
    }
    bool is_old = m->epoch < kept->epoch;
    if (type == QUERY || (type == GRANT && is_old)) {
        report(self, from, m->resource);
    } else if (type == GRANT) {
        on_grant(self, from, m);
    } else if (type == WAIT) {
        on_wait(lock_of(self, m->resource));
    } else if (my->coordinates && is_old) {
        send(self, from, QUERY, (lock_message){m->resource});
    } else if (my->coordinates && type == REQUEST) {
        on_request_message(self, from, m);
    } else if (my->coordinates && type == RELEASE) {
        on_release(self, from, m);
    } else if (my->coordinates) {
        on_hold(self, from, m);
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    lock_message m = {.resource = *(const uint32_t *)message->body};
    if (message->size == sizeof m) {
        m = *(const lock_message *)message->body;
    }
    receive(self, message->from, message->type, &m);
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    (void)timer;
    state *my = self->state;
    int64_t now = dasim_clock(self);
    my->alarm = NEVER;
    for (uint32_t r = 0; r < self->resources; r++) {
        node_lock *l = lock_of(self, r);
        if (l->due <= now) {
            on_due(self, r);
        } else {
            wake_at(self, l, l->due);
        }
    }
}

DASIM_ALGORITHM(
        .name = "coordinator", .title = "mutual exclusion by a central coordinator",
        .reference = "A. Tanenbaum, M. van Steen, Distributed Systems, 3rd ed., 2017, section 6.3",
        .description =
            "One node stores for each resource the holder and a queue of waiting nodes. REQUEST\n"
            "asks for the resource, GRANT grants it, RELEASE returns it; requests are granted in\n"
            "the order in which they arrive. With request_timeout and other parameters, a waiting\n"
            "client repeats its REQUEST; the coordinator answers with WAIT and queries the\n"
            "holder. A new coordinator queries all nodes, in a new epoch.\n"
            "The promises need more than the list below. A crashed node must recover, unless an\n"
            "election replaces it as coordinator and `alive_timeout` or `lease` is set. A new\n"
            "coordinator needs `epochs`, and so does one that is elected again, even without a\n"
            "fault. A lease needs clocks that drift by at most `drift`, and a holder that is\n"
            "neither paused nor slow when it expires.\n"
            "`alive_timeout` is wrong if all messages of a live holder are lost for this time;\n"
            "then there can be two holders. One lost QUERY or HOLD can be enough.\n"
            "With an election, a partition that lasts longer than the lease can lead to two\n"
            "coordinators, and so to two holders.\n"
            "Clients call an election only with `request_timeout`.\n"
            "Without `request_timeout` and `fencing`, messages leave out all fields except\n"
            "`resource`, and have 4 bytes.",
        .provides = DASIM_MUTEX,
        .uses = (const dasim_use[]){[ELECTION] = {DASIM_ELECTION, .optional = true}, {0}},
        .assumes = DASIM_RELIABLE | DASIM_NO_DUPLICATES | DASIM_NO_CRASH | DASIM_MONOTONIC_CLOCK,
        .promises = (const char *const[]){"every_request_granted", "mutual_exclusion", NULL},
        .costs = (const dasim_cost[]){{"messages per entry", "3", "always"},
                                      {"synchronisation delay", "2*T", "saturated"},
                                      {"waiting time", "2*T", "isolated"},
                                      {"waiting time", "n*(E+2*T)-E", "saturated"},
                                      {0}},
        .messages = messages, .state = state_fields, .stable = stable_fields, .params = params,
        .timers = (const char *const[]){"due", NULL}, .state_size = state_size,
        .stable_size = stable_size, .on_boot = on_boot, .on_request = on_request,
        .on_indication = on_indication, .on_message = on_message, .on_timer = on_timer);
