/*
 * Open intervals are kept in one hash table for each kind. Intervals that end with the same record
 * are sorted before they are reported, so the order of a hash table does not reach any result.
 */
#include "observe/intervals.h"

#include "base/map.h"
#include "observe/changed_words.h"
#include "observe/responses.h"
#include "plugin/plugin.h"

#include <dasim_channel.h>
#include <glib.h>
#include <stdlib.h>
#include <string.h>

/* What ends the interval of a leader besides a LEADER that names another node. */
typedef enum leader_role {
    ROLE_IGNORED, /* nothing: the node does not lead, or has no term */
    ROLE_AWAITED, /* its state has not had the role "leader" yet */
    ROLE_PLAYED   /* the end of this role */
} leader_role;

struct intervals {
    void (*on_interval)(void *self, const interval *ended);
    uint64_t (*size_of)(const void *self, const interval *open); /* can be NULL */
    void *self;
    uint64_t open_size;
    uint32_t lock, memory, election; /* components; STACK_MAX: none */
    bool is_channel[STACK_MAX];      /* several can answer the calls of processes */
    uint32_t nodes, resources;
    const dasim_algorithm *heard[STACK_MAX]; /* NULL: clients do not use the component */
    responses *responses;                    /* NULL: answers are not paired */
    bool *has_started;                       /* by node */
    bool has_boots;           /* the records begin with a BOOT, as those of a whole run do */
    map open[INTERVAL_KINDS]; /* key_of() -> interval */
    uint32_t *open_counts;    /* [kind][node] */
    map shared;               /* the keys are the nodes whose processes are clients of their own */
    map reads;      /* the keys are those of request_key(), if the last request only reads */
    map holders;    /* request_key() -> GArray * of the clients from 0 on, the oldest hold first */
    map roles;      /* node -> leader_role */
    record handled; /* the last record after which a state can have changed; without its body */
};

/* Identifies an open interval among those of its kind. No two nodes have the same client of a
 * lock. */
static inline uint64_t key_of(const interval *i)
{
    const uint64_t node = (uint64_t)(i->node & INT32_MAX) << 32;
    switch (i->kind) {
    case INTERVAL_WAITING:
    case INTERVAL_HOLDING:
        return i->client < 0 ? UINT64_C(1) << 63 | node | i->resource
                             : (uint64_t)i->client << 32 | i->resource;
    case INTERVAL_ASKING:
        return UINT64_C(1) << 63 | i->first;
    case INTERVAL_CUT:
        return node | i->peer;
    default:
        return node | (uint32_t)i->client;
    }
}

int interval_compare(const void *a, const void *b)
{
    const interval *x = a, *y = b;
    const int64_t keys[][2] = {{(int64_t)x->first, (int64_t)y->first},
                               {x->kind, y->kind},
                               {x->node, y->node},
                               {x->client, y->client},
                               {x->resource, y->resource},
                               {x->peer, y->peer}};
    for (size_t i = 0; i < G_N_ELEMENTS(keys); i++) {
        if (keys[i][0] != keys[i][1]) {
            return keys[i][0] < keys[i][1] ? -1 : 1;
        }
    }
    return 0;
}

/* ---------------------------------------------------------------------------- open and close */

/* A cut can have the node NOBODY. Such intervals are counted after those of the last node. */
static inline uint32_t *open_count(const intervals *x, interval_kind kind, uint32_t node)
{
    return &x->open_counts[kind * ((size_t)x->nodes + 1) + MIN(node, x->nodes)];
}

bool intervals_is_open(const intervals *x, interval_kind kind, uint32_t node)
{
    return *open_count(x, kind, node) > 0;
}

static uint64_t request_key(const intervals *x, uint32_t node, uint32_t resource)
{
    return (uint64_t)node * x->resources + resource;
}

static void add_holder(intervals *x, const interval *held)
{
    GArray **clients = map_at(&x->holders, request_key(x, held->node, held->resource));
    *clients = *clients ? *clients : g_array_new(FALSE, FALSE, sizeof(int32_t));
    g_array_append_val(*clients, held->client);
}

static void remove_holder(intervals *x, const interval *held)
{
    const uint64_t key = request_key(x, held->node, held->resource);
    GArray *clients = *(GArray **)map_find(&x->holders, key);
    guint i = 0;
    while (g_array_index(clients, int32_t, i) != held->client) {
        i++;
    }
    g_array_remove_index(clients, i);
    if (clients->len == 0) {
        g_array_free(clients, TRUE);
        map_take(&x->holders, key, NULL);
    }
}

/* Removes the interval with the key of `like`, without a report; false: it is not open. */
static inline bool take(intervals *x, interval like, interval *found)
{
    bool was_open = map_take(&x->open[like.kind], key_of(&like), found);
    if (was_open) {
        *open_count(x, found->kind, found->node) -= 1;
        x->open_size -= x->size_of ? x->size_of(x->self, found) : 0;
        if (like.kind == INTERVAL_HOLDING && like.client >= 0) {
            remove_holder(x, found);
        }
    }
    return was_open;
}

/* Does nothing if the interval is open already. */
static inline void open(intervals *x, interval begun, const record *r)
{
    interval *kept = map_at(&x->open[begun.kind], key_of(&begun));
    if (kept->first == 0) {
        *kept = begun;
        kept->from = r->at;
        kept->to = INT64_MAX;
        kept->first = r->number;
        *open_count(x, begun.kind, begun.node) += 1;
        x->open_size += x->size_of ? x->size_of(x->self, kept) : 0;
        if (begun.kind == INTERVAL_HOLDING && begun.client >= 0) {
            add_holder(x, kept);
        }
    }
}

/* The last request of the node for the resource was one to read. */
static bool node_reads(const intervals *x, const interval *lock)
{
    return map_find(&x->reads, request_key(x, lock->node, lock->resource)) != NULL;
}

static void report(const intervals *x, interval *ended, int64_t at, uint64_t last)
{
    ended->to = at;
    ended->last = last;
    if (ended->kind == INTERVAL_WAITING) { /* a process can wait before its node sends a request */
        ended->reads = node_reads(x, ended);
    }
    if (ended->kind != INTERVAL_ACCESSING || ended->from < at || last == 0) {
        x->on_interval(x->self, ended);
    }
}

/* Closes the interval with the key of `like`; returns false if it is not open. */
static inline bool close_one(intervals *x, interval like, const record *r)
{
    interval found;
    bool was_open = take(x, like, &found);
    if (was_open) {
        report(x, &found, r->at, r->number);
    }
    return was_open;
}

#define KIND(kind) (1u << (kind))
enum {
    NETWORK_KINDS = KIND(INTERVAL_PARTITIONED) | KIND(INTERVAL_CUT),
    ALL_KINDS = KIND(INTERVAL_KINDS) - 1
};

typedef struct selection {
    const map *from;
    uint32_t node;
    GArray *found; /* interval */
} selection;

static void select_interval(void *context, uint64_t key, int64_t unused)
{
    (void)unused;
    const selection *s = context;
    const interval *open = map_find(s->from, key);
    if (s->node == NOBODY || open->node == s->node) {
        g_array_append_vals(s->found, open, 1);
    }
}

/* Usually a node has no interval of a kind, or only the one without a client and a resource.
 * Returns false otherwise. A search at each crash would take quadratic time. */
static bool select_without_search(const intervals *x, interval_kind kind, uint32_t node,
                                  GArray *found)
{
    const uint32_t count = *open_count(x, kind, node);
    const interval usual = {.kind = kind, .node = node, .client = -1};
    const interval *open = count == 1 ? map_find(&x->open[kind], key_of(&usual)) : NULL;
    if (open) {
        g_array_append_vals(found, open, 1);
    }
    return count == 0 || open != NULL;
}

/* The open intervals of these kinds (bits) and this node (NOBODY: any), sorted; to be freed. */
static GArray *select_open(const intervals *x, uint32_t kinds, uint32_t node)
{
    GArray *found = g_array_new(FALSE, FALSE, sizeof(interval));
    for (uint32_t kind = 0; kind < INTERVAL_KINDS; kind++) {
        const bool is_wanted = kinds & KIND(kind);
        if (is_wanted && (node == NOBODY || !select_without_search(x, kind, node, found))) {
            map_each(&x->open[kind], select_interval, &(selection){&x->open[kind], node, found});
        }
    }
    g_array_sort(found, interval_compare);
    return found;
}

/* Closes the intervals that select_open() finds. */
static void close_all(intervals *x, uint32_t kinds, uint32_t node, int64_t at, uint64_t last)
{
    GArray *closed = select_open(x, kinds, node);
    for (guint i = 0; i < closed->len; i++) {
        interval *each = &g_array_index(closed, interval, i);
        take(x, *each, each);
        report(x, each, at, last);
    }
    g_array_free(closed, TRUE);
}

/* ------------------------------------------------------------------------------------- locks */

static interval of_client(interval_kind kind, uint32_t node, int32_t client, uint32_t resource)
{
    return (interval){.kind = kind,
                      .node = node,
                      .peer = NOBODY,
                      .resource = resource,
                      .client = client};
}

static interval of_lock(interval_kind kind, uint32_t node, int32_t client, uint32_t resource)
{
    return of_client(kind, node, MAX(client, -1), resource);
}

static void hold(intervals *x, const record *r, int32_t client, uint32_t resource)
{
    interval holding = of_lock(INTERVAL_HOLDING, r->node, client, resource);
    holding.reads = node_reads(x, &holding);
    close_one(x, of_lock(INTERVAL_WAITING, r->node, client, resource), r);
    open(x, holding, r);
}

static bool is_shared(const intervals *x, uint32_t node)
{
    return map_find(&x->shared, node) != NULL;
}

/* If the node itself is not the holder, it is its client that has held for the longest time. */
static void release(intervals *x, const record *r, uint32_t resource)
{
    if (close_one(x, of_lock(INTERVAL_HOLDING, r->node, -1, resource), r)) {
        return;
    }
    GArray **clients = map_find(&x->holders, request_key(x, r->node, resource));
    if (clients) {
        const int32_t oldest = g_array_index(*clients, int32_t, 0);
        close_one(x, of_lock(INTERVAL_HOLDING, r->node, oldest, resource), r);
    }
}

static void on_lock(intervals *x, const record *r)
{
    if (r->size < sizeof(dasim_lock)) {
        return;
    }
    uint32_t resource = ((const dasim_lock *)r->body)->resource;
    if (resource >= x->resources) {
        return;
    }
    if (r->kind == RECORD_REQUEST) {
        if (r->type == DASIM_ACQUIRE_SHARED) {
            map_put(&x->reads, request_key(x, r->node, resource), 0);
        } else if (r->type == DASIM_ACQUIRE) {
            map_take(&x->reads, request_key(x, r->node, resource), NULL);
        }
        if (request_acquires(r->type) && !is_shared(x, r->node)) {
            open(x, of_lock(INTERVAL_WAITING, r->node, -1, resource), r);
        } else if (r->type == DASIM_RELEASE) {
            release(x, r, resource);
        }
    } else if (r->type == DASIM_GRANTED && !is_shared(x, r->node)) {
        hold(x, r, -1, resource);
    } else if (r->type == DASIM_LOST) {
        release(x, r, resource);
    }
}

static void on_client(intervals *x, const record *r)
{
    const client_body *body = r->body;
    bool is_lock = r->type == CLIENT_WAITS || r->type == CLIENT_HOLDS || r->type == CLIENT_QUITS ||
                   r->type == CLIENT_REFUSES;
    if (!is_lock || body == NULL || r->size < sizeof *body || body->resource >= x->resources) {
        return;
    }
    if (body->client >= 0) {
        map_put(&x->shared, r->node, 0);
    }
    switch (r->type) {
    case CLIENT_WAITS:
        open(x, of_lock(INTERVAL_WAITING, r->node, body->client, body->resource), r);
        break;
    case CLIENT_HOLDS:
        if (body->client >= 0) { /* it has forked; until now, its node was the holder */
            close_one(x, of_lock(INTERVAL_HOLDING, r->node, -1, body->resource), r);
        }
        hold(x, r, body->client, body->resource);
        break;
    case CLIENT_REFUSES: { /* the grant is no entry */
        interval refused;
        take(x, of_lock(INTERVAL_HOLDING, r->node, body->client, body->resource), &refused);
        break;
    }
    default:
        close_one(x, of_lock(INTERVAL_WAITING, r->node, body->client, body->resource), r);
    }
}

/* ------------------------------------------------------------------- memory, calls, leaders */

static void open_or_close(intervals *x, interval of, const record *r, bool begins)
{
    if (begins) {
        open(x, of, r);
    } else {
        close_one(x, of, r);
    }
}

static void on_access(intervals *x, const record *r)
{
    const dasim_access *access = r->body;
    if (r->size >= sizeof *access) {
        interval of = of_client(INTERVAL_ACCESSING, r->node, (int32_t)access->tag, access->object);
        open_or_close(x, of, r, r->kind == RECORD_REQUEST);
    }
}

/* A process asks the channels one after the other, until one knows the call. EXIT has no indication
 * that ends it. */
static void on_call(intervals *x, const record *r)
{
    const dasim_call *call = r->body;
    if (r->size >= sizeof *call && r->type != DASIM_WAKE) {
        interval of = of_client(INTERVAL_CALLING, r->node, (int32_t)call->process, 0);
        open_or_close(x, of, r, r->kind == RECORD_REQUEST);
        if (r->type == DASIM_EXIT) {
            close_one(x, of, r);
        }
    }
}

static void on_leader(intervals *x, const record *r)
{
    const dasim_leader *named = r->body;
    if (r->kind == RECORD_INDICATION && r->type == DASIM_LEADER && r->size >= sizeof *named) {
        open_or_close(x, of_client(INTERVAL_LEADING, r->node, -1, 0), r, named->leader == r->node);
        map_put(&x->roles, r->node,
                named->leader == r->node && named->term > 0 ? ROLE_AWAITED : ROLE_IGNORED);
    }
}

void intervals_follow_roles(intervals *x, const world *w, const record *r)
{
    if (x->election == STACK_MAX || (r && !follows_handler(r->kind))) {
        return;
    }
    uint32_t node = x->handled.node;
    int64_t role;
    if (map_get(&x->roles, node, &role) && role != ROLE_IGNORED) {
        if (world_plays_role(w, node, x->election, "leader", 0)) {
            map_put(&x->roles, node, ROLE_PLAYED);
        } else if (role == ROLE_PLAYED) {
            map_put(&x->roles, node, ROLE_IGNORED);
            close_one(x, of_client(INTERVAL_LEADING, node, -1, 0), &x->handled);
        }
    }
    if (r) {
        x->handled = (record){.at = r->at, .number = r->number, .node = node_that_handles(r)};
    }
}

/* An operation that the algorithm declares itself. */
static void on_declared(intervals *x, const record *r)
{
    const dasim_algorithm *a = x->heard[r->component];
    interval of = {.kind = INTERVAL_ASKING, .node = r->node, .peer = r->component, .client = -1};
    if (x->responses && a && r->kind == RECORD_REQUEST && operation_answers(a, r->type) > 0) {
        of.resource = r->type;
        of.first = r->number;
        open(x, of, r);
    }
}

static void on_operation(intervals *x, const record *r)
{
    if (r->type >= DASIM_OWN) {
        on_declared(x, r);
        return;
    }
    if (r->body == NULL) {
        return;
    }
    if (r->component == x->lock) {
        on_lock(x, r);
    } else if (r->component == x->memory) {
        on_access(x, r);
    } else if (r->component < STACK_MAX && x->is_channel[r->component]) {
        on_call(x, r);
    } else if (r->component == x->election) {
        on_leader(x, r);
    }
}

/* --------------------------------------------------------------------------- nodes and links */

static interval of_node(interval_kind kind, uint32_t node)
{
    return of_client(kind, node, -1, 0);
}

/* A record of the maximum size contains only the groups of the first nodes. */
static void on_partition(intervals *x, const record *r)
{
    close_all(x, KIND(INTERVAL_PARTITIONED), NOBODY, r->at, r->number);
    const unsigned char *groups = r->body;
    uint32_t known = groups ? MIN(x->nodes, r->size / 2) : 0;
    for (uint32_t i = 0; i < known; i++) {
        uint16_t group;
        memcpy(&group, groups + (size_t)i * 2, sizeof group);
        open(x, of_client(INTERVAL_PARTITIONED, i, -1, group), r);
    }
    for (uint32_t i = known; known == ARGUMENT_MAX / 2 && i < x->nodes; i++) {
        open(x, of_client(INTERVAL_PARTITIONED, i, -1, NOBODY), r);
    }
}

static void on_links(intervals *x, const record *r)
{
    interval cut = {.kind = INTERVAL_CUT, .node = r->node, .peer = r->peer, .client = -1};
    if (r->reason == REASON_PARTITION) {
        on_partition(x, r);
    } else if (r->reason == REASON_CUT || r->reason == REASON_STILL_CUT) {
        open(x, cut, r);
    } else if (r->reason == REASON_PARTITION_ENDS) {
        close_all(x, KIND(INTERVAL_PARTITIONED), NOBODY, r->at, r->number);
    } else if (r->reason == REASON_HEAL && r->node == NOBODY && r->peer == NOBODY) {
        close_all(x, NETWORK_KINDS, NOBODY, r->at, r->number);
    } else if (r->reason == REASON_HEAL || r->reason == REASON_MEND) {
        cut.node = record_cut(r).from;
        cut.peer = record_cut(r).to;
        close_one(x, cut, r);
    }
}

/* No record says that a node is late: it only has no BOOT at time 0. */
static void note_start(intervals *x, uint32_t node, int64_t at, uint64_t number)
{
    if (x->has_boots && !x->has_started[node] && at > 0) {
        interval late = of_node(INTERVAL_UNSTARTED, node);
        late.first = 1;
        report(x, &late, at, number);
    }
    x->has_started[node] = true;
}

static void close_asking(intervals *x, const record *r)
{
    int64_t since;
    responses_on_record(x->responses, r, &since);
    uint64_t request = responses_last_ended(x->responses);
    if (request > 0) {
        close_one(x, (interval){.kind = INTERVAL_ASKING, .first = request}, r);
    }
}

void intervals_record(intervals *x, const record *r)
{
    if (x->responses) {
        close_asking(x, r);
    }
    switch ((record_kind)r->kind) {
    case RECORD_REQUEST:
    case RECORD_INDICATION:
        on_operation(x, r);
        break;
    case RECORD_CLIENT:
        on_client(x, r);
        break;
    case RECORD_CRASH:
        close_all(x, ALL_KINDS & ~(NETWORK_KINDS | KIND(INTERVAL_CRASHED)), r->node, r->at,
                  r->number);
        open(x, of_node(INTERVAL_CRASHED, r->node), r);
        break;
    case RECORD_BOOT:
        x->has_boots |= r->number == 1;
        note_start(x, r->node, r->at, r->number);
        close_one(x, of_node(INTERVAL_CRASHED, r->node), r);
        break;
    case RECORD_PAUSE:
        open(x, of_node(INTERVAL_PAUSED, r->node), r);
        break;
    case RECORD_RESUME:
        close_one(x, of_node(INTERVAL_PAUSED, r->node), r);
        break;
    case RECORD_LINKS:
        on_links(x, r);
        break;
    default:
        break;
    }
}

void intervals_report_open(const intervals *x, int64_t at)
{
    GArray *all = select_open(x, ALL_KINDS, NOBODY);
    for (guint i = 0; i < all->len; i++) {
        report(x, &g_array_index(all, interval, i), at, 0);
    }
    g_array_free(all, TRUE);
}

void intervals_end(intervals *x, int64_t at)
{
    for (uint32_t node = 0; node < x->nodes; node++) {
        note_start(x, node, at, 0);
    }
    close_all(x, ALL_KINDS, NOBODY, at, 0);
}

/* ----------------------------------------------------------------------------------- new, free */

intervals *intervals_new(const world *w, void (*on_interval)(void *self, const interval *ended),
                         void *self)
{
    intervals *x = g_new0(intervals, 1);
    x->on_interval = on_interval;
    x->self = self;
    x->lock = world_component(w, DASIM_MUTEX);
    x->memory = world_component(w, DASIM_MEMORY);
    for (uint32_t i = 0; i < world_config_of(w)->stack_size && i < STACK_MAX; i++) {
        x->heard[i] = world_is_heard(w, i) ? world_config_of(w)->stack[i].algorithm : NULL;
        x->is_channel[i] = x->heard[i] && algorithm_provides(x->heard[i], DASIM_CHANNEL);
    }
    x->election = world_component(w, DASIM_ELECTION);
    x->nodes = world_nodes(w);
    x->has_started = g_new0(bool, x->nodes);
    x->open_counts = g_new0(uint32_t, INTERVAL_KINDS *((size_t)x->nodes + 1));
    x->resources = world_config_of(w)->resources;
    for (int kind = 0; kind < INTERVAL_KINDS; kind++) {
        map_init(&x->open[kind], sizeof(interval));
    }
    map_init(&x->shared, sizeof(int64_t));
    map_init(&x->reads, sizeof(int64_t));
    map_init(&x->holders, sizeof(int64_t));
    map_init(&x->roles, sizeof(int64_t));
    return x;
}

void intervals_pair_answers(intervals *x, const world *w)
{
    x->responses = responses_new(w);
}

void intervals_count_sizes(intervals *x,
                           uint64_t (*size_of)(const void *self, const interval *open))
{
    x->size_of = size_of;
}

uint64_t intervals_open_size(const intervals *x)
{
    return x->open_size;
}

static void free_holders(void *holders, uint64_t key, int64_t unused)
{
    (void)unused;
    g_array_free(*(GArray **)map_find(holders, key), TRUE);
}

void intervals_free(intervals *x)
{
    if (x) {
        for (int kind = 0; kind < INTERVAL_KINDS; kind++) {
            map_clear(&x->open[kind]);
        }
        map_clear(&x->shared);
        map_clear(&x->reads);
        map_each(&x->holders, free_holders, &x->holders);
        map_clear(&x->holders);
        map_clear(&x->roles);
        responses_free(x->responses);
        g_free(x->has_started);
        g_free(x->open_counts);
        g_free(x);
    }
}

const char *interval_name(interval_kind kind)
{
    static const char *const names[INTERVAL_KINDS] =
        {[INTERVAL_WAITING] = "waiting",         [INTERVAL_HOLDING] = "holding",
         [INTERVAL_CRASHED] = "crashed",         [INTERVAL_PAUSED] = "paused",
         [INTERVAL_PARTITIONED] = "partitioned", [INTERVAL_CUT] = "cut",
         [INTERVAL_ACCESSING] = "accessing",     [INTERVAL_CALLING] = "calling",
         [INTERVAL_LEADING] = "leading",         [INTERVAL_ASKING] = "asking",
         [INTERVAL_UNSTARTED] = "not started"};
    return names[kind];
}
