/* The metrics of a lock: entries, waiting times and synchronisation delays. Besides the open
 * requests, only a counter of entries is stored for each node. */
#include "observe/metrics_locks.h"

#include "observe/censored_times.h"
#include "observe/early_waits.h"
#include "observe/fence.h"
#include "observe/paused_requests.h"
#include "plugin/plugin.h"

#include <glib.h>

/* The resources of a node that its clients use. */
typedef struct node_requests {
    uint32_t open, held; /* requested, and those of them that are granted */
    int64_t since;       /* the first of them was requested */
    int64_t made_at;     /* the same for costs, see lock_use */
    int64_t granted_at;  /* the last of them was granted */
    bool is_counted;     /* their entry, as completed or as lost */
    int64_t early_until; /* the end of the last wait that began in the warm-up */
} node_requests;

/* What a node does with a resource, from its request to its release. */
typedef struct lock_use {
    int64_t requested_at; /* see request_begins_at() */
    int64_t made_at;      /* the node made the first request of the entry; for costs */
    int64_t granted_at;   /* -1: it waits */
    int64_t waiting_from; /* of the process that holds it, if that is known; otherwise -1 */
    uint64_t token;       /* for fencing */
    fence before_grant;   /* of the resource; restored if no client takes the grant */
    uint64_t holder;      /* 1 + the client that a RECORD_CLIENT has named; 0: none */
    bool holder_waits;    /* for its next entry; that record precedes the release of this one */
    bool is_shared;
    bool is_abandoned; /* a client has quit; only `queued` can say that others wait for it */
} lock_use;

/* The processes of a node that wait for a resource, if the node has several. They take turns in the
 * order of their calls, so the early ones are first. */
typedef struct node_queue {
    uint32_t count;
    uint32_t early;      /* of `count`: they began to wait in the warm-up */
    int64_t early_since; /* when one of those began */
} node_queue;

static uint64_t client_of(const metrics *m, uint32_t node, uint32_t resource)
{
    return (uint64_t)node * m->resources + resource;
}

/* An entry with several resources begins with the request of the first one. */
static int64_t entry_requested_at(const metrics *m, uint32_t node, const lock_use *use)
{
    return m->together > 1 ? m->requests_of[node].since : use->requested_at;
}

static bool waits_since_warm_up(const metrics *m, uint32_t node, const lock_use *use)
{
    return use && use->granted_at < 0 && !use->is_abandoned &&
           entry_requested_at(m, node, use) < m->warm_up;
}

/* To be called before a wait ends, with or without a grant. */
static void note_early_wait(metrics *m, uint32_t node, const lock_use *use, int64_t until)
{
    if (waits_since_warm_up(m, node, use)) {
        m->requests_of[node].early_until = until;
    }
}

/* A time in which no client waits is no part of a synchronisation delay. */
static void count_waiters(metrics *m, uint32_t resource, int64_t change)
{
    m->waiters[resource] += (uint32_t)change;
    if (m->waiters[resource] == 0) {
        m->freed[resource] = -1;
    }
}

/* Identifies the client in a RECORD_CLIENT. */
static uint64_t only_client_of(uint32_t node)
{
    return UINT64_C(1) << 32 | node;
}

/* A request belongs to the warm-up if the process for which the node makes it has waited since
 * then: behind another process, or behind a request that it could not use. That does not hold
 * for costs and rates: their cuts need every request that a node makes after the warm-up. */
static int64_t request_begins_at(const metrics *m, uint32_t node, uint32_t resource,
                                 int64_t made_at)
{
    if (made_at < m->warm_up || map_count(m->waits) == 0) {
        return made_at;
    }
    const node_queue *queue = map_find(m->queued, client_of(m, node, resource));
    int64_t since = queue && queue->early > 0 ? queue->early_since : made_at;
    map_get(m->waits, only_client_of(node), &since);
    return since < m->warm_up ? since : made_at;
}

static void on_acquire(metrics *m, const record *r, uint32_t resource, int64_t made_at)
{
    uint64_t client = client_of(m, r->node, resource);
    int64_t requested_at = request_begins_at(m, r->node, resource, made_at);
    if (requested_at >= m->warm_up) {
        m->requests++;
        m->entries_of[r->node] += m->entries_of[r->node] == 0;
    }
    uint64_t others = map_count(&m->uses);
    lock_use *use = map_at(&m->uses, client);
    if (map_count(&m->uses) > others) { /* it has no request yet */
        node_requests *of_node = &m->requests_of[r->node];
        bool begins = m->together == 1 || of_node->open == 0;
        if (made_at >= m->warm_up && begins) {
            costs_request(&m->lock_costs, r->node, r->at, others, m->messages);
        }
        if (of_node->open++ == 0) {
            of_node->since = requested_at;
            of_node->made_at = made_at;
            of_node->is_counted = false;
        }
        *use = (lock_use){.requested_at = requested_at,
                          .made_at = begins ? made_at : of_node->made_at,
                          .granted_at = -1,
                          .waiting_from = -1,
                          .is_shared = r->type == DASIM_ACQUIRE_SHARED};
        early_messages_request(m->early, r, resource, use->made_at);
        m->waiters[resource]++;
        m->all_waiters++;
        m->demand.of[resource].waiting++;
    }
}

/* A client no longer waits; `held`: what it now holds, or NULL. Returns the time of the
 * RECORD_CLIENT with which it began to wait; -1: there was no such record. */
static int64_t take_wait(metrics *m, lock_use *held, uint64_t client)
{
    int64_t since;
    bool has_waited = map_count(m->waits) > 0 && map_take(m->waits, client, &since);
    if (has_waited && held) {
        held->waiting_from = since;
    }
    return has_waited ? since : -1;
}

/* A process that waits behind the holder on the same node has no request yet. */
static void enqueue(metrics *m, const record *r, const client_body *body)
{
    if (body->client < 0) {
        return;
    }
    node_queue *queue = map_at(m->queued, client_of(m, r->node, body->resource));
    queue->count++;
    count_waiters(m, body->resource, 1);
    if (r->at < m->warm_up) {
        queue->early++;
        queue->early_since = r->at;
    }
}

static void end_early_waits(metrics *m, uint32_t node, node_queue *queue, uint32_t count,
                            int64_t until)
{
    if (count > 0) {
        queue->early -= count;
        m->requests_of[node].early_until = until;
    }
}

/* `since`: the result of take_wait(). */
static void dequeue(metrics *m, const record *r, const client_body *body, int64_t since)
{
    uint64_t key = client_of(m, r->node, body->resource);
    node_queue *queue = body->client < 0 || since < 0 ? NULL : map_find(m->queued, key);
    if (queue == NULL) {
        return;
    }
    end_early_waits(m, r->node, queue, since < m->warm_up && queue->early > 0, r->at);
    count_waiters(m, body->resource, -1);
    if (--queue->count == 0) {
        map_take(m->queued, key, NULL);
    }
}

static void drop_queue(metrics *m, uint32_t node, uint32_t resource, int64_t at)
{
    node_queue queue;
    if (map_take(m->queued, client_of(m, node, resource), &queue)) {
        end_early_waits(m, node, &queue, queue.early, at);
        count_waiters(m, resource, -(int64_t)queue.count);
    }
}

/* The request of a node remains when its client quits, and the client can wait for it again. */
static void set_abandoned(metrics *m, uint32_t node, uint32_t resource, bool is_abandoned)
{
    lock_use *use = map_find(&m->uses, client_of(m, node, resource));
    if (use && use->granted_at < 0 && use->is_abandoned != is_abandoned) {
        use->is_abandoned = is_abandoned;
        count_waiters(m, resource, is_abandoned ? -1 : 1);
    }
}

/* The node refuses a grant immediately or not at all, so the next grant and the end are late enough
 * to count the delay. */
static void count_handover(metrics *m)
{
    if (m->handed_over_from >= m->warm_up && !m->is_between_readers) {
        histogram_add(m->synchronisation, m->handed_over_at - m->handed_over_from);
        censored_times_note(m, TIME_SYNCHRONISATION, m->handed_over_from, m->handed_over_at);
    }
    m->handed_over_from = -1;
}

static void note_ignored(metrics *m, const record *r, uint32_t resource)
{
    if (m->ignored.number == 0) {
        m->ignored = *r;
        m->ignored.body = NULL;
        m->ignored_resource = resource;
    }
}

static void on_granted(metrics *m, const record *r, uint32_t resource)
{
    lock_use *use = map_find(&m->uses, client_of(m, r->node, resource));
    if (use == NULL || use->granted_at >= 0) {
        note_ignored(m, r, resource);
        return; /* a grant without a request is no entry */
    }
    note_early_wait(m, r->node, use, r->at);
    use->granted_at = r->at;
    m->requests_of[r->node].held++;
    m->requests_of[r->node].granted_at = r->at;
    use->token = ((const dasim_lock *)r->body)->fencing;
    use->before_grant = m->fences[resource];
    fence_access(&m->fences[resource], use->token, use->is_shared);
    take_wait(m, use, only_client_of(r->node));
    m->waiters[resource] -= !use->is_abandoned;
    m->all_waiters--;
    m->demand.of[resource].waiting--;
    m->demand.of[resource].held++;
    count_handover(m);
    m->handed_over_from = m->freed[resource];
    m->handed_over_at = r->at;
    m->is_between_readers = use->is_shared && m->freed_by_reader[resource];
    m->freed[resource] = -1;
}

/* An entry ends, completed or not, or the run does. Returns the time of its grant; -1: the client
 * does not have all its resources, or the entry belongs to the warm-up. */
static inline int64_t count_waiting(metrics *m, uint32_t node, const lock_use *use)
{
    const node_requests *of_node = &m->requests_of[node];
    if (use == NULL || use->granted_at < 0 || entry_requested_at(m, node, use) < m->warm_up ||
        (m->together > 1 && of_node->held != m->together)) {
        return -1;
    }
    int64_t since = m->together == 1 && use->waiting_from >= 0 ? use->waiting_from
                                                               : entry_requested_at(m, node, use);
    int64_t granted_at = m->together == 1 ? use->granted_at : of_node->granted_at;
    histogram_add(m->waiting, granted_at - since);
    censored_times_note(m, TIME_WAITING, since, granted_at);
    metrics_time_request(m, since, granted_at, true);
    return granted_at;
}

/* Ends the request or the entry of a node without completing it. */
static void cancel(metrics *m, uint32_t node, uint32_t resource)
{
    lock_use use;
    bool requested = map_take(&m->uses, client_of(m, node, resource), &use);
    bool held = requested && use.granted_at >= 0;
    early_messages_end(m->early, node, m->lock, resource);
    m->requests_of[node].held -= held;
    m->requests_of[node].open -= requested;
    m->all_waiters -= requested && !held;
    m->demand.of[resource].waiting -= requested && !held;
    m->demand.of[resource].held -= held;
    if (requested && !held && !use.is_abandoned) {
        count_waiters(m, resource, -1);
    }
}

static void on_entry_lost(metrics *m, uint32_t node, uint32_t resource)
{
    const lock_use *use = map_find(&m->uses, client_of(m, node, resource));
    node_requests *of_node = &m->requests_of[node];
    if (use && use->granted_at >= 0 && (m->together == 1 || !of_node->is_counted)) {
        m->entries_lost += entry_requested_at(m, node, use) >= m->warm_up;
        of_node->is_counted = true;
    }
    count_waiting(m, node, use);
    cancel(m, node, resource);
}

/* A client that waits goes on waiting. */
static void on_lost(metrics *m, const record *r, uint32_t resource)
{
    const lock_use *use = map_find(&m->uses, client_of(m, r->node, resource));
    if (use == NULL || use->granted_at < 0) {
        note_ignored(m, r, resource);
    } else {
        on_entry_lost(m, r->node, resource);
    }
}

/* Will one of the resources that the node holds reject its token? */
static bool has_rejected_token(const metrics *m, uint32_t node)
{
    bool has = false;
    for (uint32_t r = 0, left = m->requests_of[node].held; left > 0 && r < m->resources && !has;
         r++) {
        const lock_use *use = map_find(&m->uses, client_of(m, node, r));
        if (use && use->granted_at >= 0) {
            has = use->token < fence_minimum(&m->fences[r], use->is_shared);
            left--;
        }
    }
    return has;
}

static void on_release(metrics *m, const record *r, uint32_t resource)
{
    uint64_t client = client_of(m, r->node, resource);
    const lock_use *open = map_find(&m->uses, client);
    if (open == NULL || open->granted_at < 0) {
        return;
    }
    early_messages_release(m->early, r, resource);
    /* For example, the lease has expired during a pause, and the resource rejects the access. */
    if (!fence_access(&m->fences[resource], open->token, open->is_shared)) {
        on_entry_lost(m, r->node, resource);
        return;
    }
    node_requests *of_node = &m->requests_of[r->node];
    const bool ends_entry = m->together == 1 || of_node->held == m->together;
    const bool is_lost =
        ends_entry && m->together > 1 && open->token > 0 && has_rejected_token(m, r->node);
    const lock_use use = *open;
    map_take(&m->uses, client, NULL);
    m->demand.of[resource].held--;
    m->freed[resource] = m->waiters[resource] > use.holder_waits ? r->at : -1;
    m->freed_by_reader[resource] = use.is_shared;
    if (is_lost) {
        m->entries_lost += of_node->since >= m->warm_up;
        of_node->is_counted = true;
        count_waiting(m, r->node, &use);
    } else if (ends_entry && r->at >= m->warm_up) {
        of_node->is_counted = true;
        metrics_complete(m, &m->lock_costs, r->at, use.made_at < m->warm_up);
        if (entry_requested_at(m, r->node, &use) >= m->warm_up) {
            m->entries++;
            m->entries_of[r->node]++;
            histogram_add(m->holding, r->at - count_waiting(m, r->node, &use));
        }
    }
    of_node->open--;
    of_node->held--;
}

/* No client of the node wants this grant any more: that is no entry, and others still wait. So does
 * the client of the node, if it has requested something else in the meantime. */
static void on_refused(metrics *m, uint32_t node, uint32_t resource)
{
    const lock_use *use = map_find(&m->uses, client_of(m, node, resource));
    if (use && use->waiting_from >= 0) {
        map_put(m->waits, only_client_of(node), use->waiting_from);
    }
    if (use && use->granted_at >= 0) {
        m->fences[resource] = use->before_grant;
    }
    cancel(m, node, resource);
    m->freed[resource] = m->handed_over_from;
    m->handed_over_from = -1;
}

static void on_crash(metrics *m, uint32_t node, int64_t at)
{
    for (uint32_t r = 0; map_count(&m->uses) + map_count(m->queued) > 0 && r < m->resources; r++) {
        const lock_use *use = map_find(&m->uses, client_of(m, node, r));
        note_early_wait(m, node, use, at);
        count_waiting(m, node, use);
        cancel(m, node, r);
        drop_queue(m, node, r, at);
    }
    map_take(m->waits, only_client_of(node), NULL);
}

static void on_client(metrics *m, const record *r)
{
    const client_body *body = r->body;
    if (r->size < sizeof *body || body->resource >= m->resources ||
        client_step_is_about_child(r->type)) {
        return;
    }
    uint64_t client = body->client < 0 ? only_client_of(r->node) : (uint64_t)body->client;
    lock_use *use = map_find(&m->uses, client_of(m, r->node, body->resource));
    m->demand.last = body->resource;
    switch (r->type) {
    case CLIENT_WAITS:
        map_put(m->waits, client, r->at);
        enqueue(m, r, body);
        if (use && body->client >= 0 && use->holder == client + 1) {
            use->holder_waits = true;
        }
        set_abandoned(m, r->node, body->resource, false);
        break;
    case CLIENT_HOLDS:
        dequeue(m, r, body, take_wait(m, use, client));
        if (use) {
            use->holder = client + 1;
            use->holder_waits = false;
        }
        break;
    case CLIENT_QUITS:
        dequeue(m, r, body, take_wait(m, NULL, client));
        note_early_wait(m, r->node, use, r->at);
        set_abandoned(m, r->node, body->resource, true);
        m->waits_given_up += r->at >= m->warm_up;
        break;
    case CLIENT_REFUSES:
        on_refused(m, r->node, body->resource);
        break;
    default:
        break;
    }
}

static void on_lock(metrics *m, const record *r, int64_t made_at)
{
    if (r->component != m->lock || r->body == NULL || r->size < sizeof(dasim_lock)) {
        return;
    }
    uint32_t resource = ((const dasim_lock *)r->body)->resource;
    if (resource >= m->resources) {
        return;
    }
    m->demand.last = resource;
    if (r->kind == RECORD_INDICATION) {
        if (r->type == DASIM_GRANTED) {
            on_granted(m, r, resource);
        } else if (r->type == DASIM_LOST) {
            on_lost(m, r, resource);
        }
    } else if (request_acquires(r->type)) {
        metrics_begin_request(m, r->at);
        on_acquire(m, r, resource, made_at);
    } else if (r->type == DASIM_RELEASE) {
        m->is_of_timer = false;
        on_release(m, r, resource);
    }
}

void metrics_lock_record(metrics *m, const record *r)
{
    int64_t made_at = paused_requests_record(m->paused, r).made_at;
    if (r->kind == RECORD_REQUEST || r->kind == RECORD_INDICATION) {
        on_lock(m, r, made_at);
    } else if (r->kind == RECORD_CLIENT) {
        on_client(m, r);
    } else if (r->kind == RECORD_CRASH) {
        on_crash(m, r->node, r->at);
    }
}

void metrics_lock_begin(metrics *m, const world *w, uint32_t component)
{
    const world_config *config = world_config_of(w);
    m->has_lock = true;
    m->lock = component;
    costs_init(&m->lock_costs, world_below(w, component), m->message_total, m->warm_up,
               m->duration);
    m->nodes = config->nodes;
    m->resources = config->resources;
    m->together = config->processes > 0 ? 1 : MAX(config->together, 1);
    m->requests_of = g_new0(node_requests, m->nodes);
    m->entries_of = g_new0(uint64_t, m->nodes);
    m->waiters = g_new0(uint32_t, m->resources);
    m->demand.of = g_new0(resource_demand, m->resources);
    m->handed_over_from = -1;
    m->freed = g_new(int64_t, m->resources);
    m->freed_by_reader = g_new0(bool, m->resources);
    m->fences = g_new0(fence, m->resources);
    for (uint32_t i = 0; i < m->resources; i++) {
        m->freed[i] = -1;
    }
    map_init(&m->uses, sizeof(lock_use));
    m->waits = map_new();
    m->paused = map_new();
    m->queued = map_new();
    map_init(m->queued, sizeof(node_queue));
}

/* Several resources that a client acquires together are one entry. */
static void count_waiting_of_holder(metrics *m, uint32_t node)
{
    for (uint32_t r = 0; m->requests_of[node].held > 0 && r < m->resources; r++) {
        if (count_waiting(m, node, map_find(&m->uses, client_of(m, node, r))) >= 0 &&
            m->together > 1) {
            return;
        }
    }
}

void metrics_lock_end(metrics *m)
{
    count_handover(m);
    for (uint32_t node = 0; node < m->nodes; node++) {
        count_waiting_of_holder(m, node);
        const node_requests *of_node = &m->requests_of[node];
        for (uint32_t r = 0; m->warm_up > 0 && of_node->open > 0 && r < m->resources; r++) {
            note_early_wait(m, node, map_find(&m->uses, client_of(m, node, r)), INT64_MAX);
            drop_queue(m, node, r, INT64_MAX);
        }
    }
}

void metrics_lock_free(metrics *m)
{
    costs_clear(&m->lock_costs);
    g_free(m->requests_of);
    g_free(m->entries_of);
    g_free(m->waiters);
    g_free(m->demand.of);
    g_free(m->freed);
    g_free(m->freed_by_reader);
    g_free(m->fences);
    map_clear(&m->uses);
    map_free(m->waits);
    map_free(m->paused);
    map_free(m->queued);
}

uint64_t metrics_entries_of(const metrics *m, uint32_t node)
{
    return m->has_lock && node < m->nodes && m->entries_of[node] > 0 ? m->entries_of[node] - 1 : 0;
}

uint64_t metrics_lock_early_waits(const metrics *m, int64_t limit)
{
    uint64_t count = 0;
    for (uint32_t node = 0; node < m->nodes; node++) {
        count += m->requests_of[node].early_until > limit;
    }
    return count;
}

int64_t metrics_fairness(const metrics *m)
{
    unsigned __int128 squares = 0, askers = 0;
    if (m->entries == 0) {
        return -1;
    }
    int64_t limit = early_waits_limit(m->warm_up, metrics_span(m), 0, 0);
    for (uint32_t node = 0; node < m->nodes; node++) {
        unsigned __int128 entries = metrics_entries_of(m, node);
        squares += entries * entries;
        /* A node can wait since the warm-up: still, or for a large part of the measured time. */
        const node_requests *of_node = &m->requests_of[node];
        askers += m->entries_of[node] > 0 || of_node->open > 0 || of_node->early_until > limit;
    }
    unsigned __int128 top = (unsigned __int128)m->entries * m->entries * 1000000;
    unsigned __int128 bottom = askers * squares;
    return (int64_t)((top + bottom / 2) / bottom);
}
