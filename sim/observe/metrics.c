/*
 * Each record is counted in constant time. Besides the counts, only open cases are stored: messages
 * in flight, waiting requests and held resources. With a lock, each node also has a counter of
 * entries.
 */
#include "observe/metrics.h"

#include "observe/measured_work.h"
#include "observe/metric_table.h"
#include "plugin/plugin.h"

#include <glib.h>

/* The resources of a node that its clients use. */
typedef struct node_requests {
    uint32_t open, held; /* requested, and those of them that are granted */
    int64_t since;       /* the first of them was requested */
    int64_t granted_at;  /* the last of them was granted */
} node_requests;

/* What a node does with a resource, from its request to its release. */
typedef struct lock_use {
    int64_t requested_at;
    int64_t granted_at;   /* -1: it waits */
    int64_t waiting_from; /* of the process that holds it, if that is known; otherwise -1 */
    bool is_shared;
} lock_use;

/* The highest fencing token that a resource has seen. */
typedef struct fence {
    uint64_t token;
    uint32_t node; /* that has it; NOBODY: none, or several */
} fence;

/* ------------------------------------------------------------------------------- messages */

static ALWAYS_INLINE message_count *count_of(metrics *m, const record *r)
{
    uint32_t which = m->component_first[r->component] + r->type;
    g_assert(which < m->component_first[r->component + 1]);
    return &m->messages[which];
}

static void count_since_completion(const metrics *m, message_count *count)
{
    if (count->completion != m->completions) {
        count->completion = m->completions;
        count->since = count->following = 0;
    }
    count->since++;
    count->following += !m->is_of_timer;
}

/* A message from a node to itself costs nothing. */
static NOINLINE void on_send(metrics *m, const record *r)
{
    if (r->node == r->peer || r->at < m->warm_up) {
        return;
    }
    message_count *count = count_of(m, r);
    m->sent++;
    count->sent++;
    count->measured += r->at <= m->end;
    count->bytes += r->size;
    m->following += !m->is_of_timer;
    if (r->at > m->completed_at) {
        count_since_completion(m, count);
    }
    recent_put(&m->in_flight, r->number, m->is_of_timer ? ~r->at : r->at);
}

/* An entry or an access is completed: everything until now belongs to the measured part. */
static void measure_until(metrics *m, int64_t at)
{
    for (uint32_t i = 0; at > m->end && i < m->message_total; i++) {
        m->messages[i].measured = m->messages[i].sent;
    }
    m->end = MAX(m->end, at);
    m->completed_at = at;
    m->completions++;
    measured_work_completed(m, 0, at);
}

/* The copy of a lost message can still arrive. No record says whether there is one, so only the
 * last lost messages are remembered. The low bits of the number of the SEND are the slot. */
enum { LOST_KEPT = 1 << 12 };

static void remember_lost(metrics *m, uint64_t send, int64_t sent_at)
{
    if (m->lost_first == NULL) {
        m->lost_first = g_new0(recent_entry, LOST_KEPT);
    }
    m->lost_first[send % LOST_KEPT] = (recent_entry){send, sent_at};
}

static bool take_lost(metrics *m, uint64_t send, int64_t *sent_at)
{
    recent_entry *entry = m->lost_first ? &m->lost_first[send % LOST_KEPT] : NULL;
    bool is_found = entry && entry->key == send;
    if (is_found) {
        *sent_at = entry->value;
        entry->key = 0;
    }
    return is_found;
}

static ALWAYS_INLINE bool is_counted(const metrics *m, const record *arrival)
{
    return arrival->node != arrival->peer && m->first_counted > 0 &&
           arrival->cause >= m->first_counted;
}

static void on_lost(metrics *m, const record *r)
{
    int64_t sent_at;
    if (!is_counted(m, r)) {
        return;
    }
    if (recent_take(&m->in_flight, r->cause, &sent_at)) {
        m->following -= sent_at >= 0;
        remember_lost(m, r->cause, sent_at);
    }
    m->lost++;
    m->lost_by[r->reason]++;
    count_of(m, r)->lost++;
}

/* The first copy of a duplicated message that arrives determines the delay. */
static ALWAYS_INLINE void add_delay(metrics *m, const record *r, int64_t sent_at)
{
    m->is_of_timer = sent_at < 0; /* the handler of this message runs now */
    histogram_add(m->delay, r->at - (sent_at < 0 ? ~sent_at : sent_at));
}

/* The message has been in flight for long, or is a copy. */
static NOINLINE void on_late_receive(metrics *m, const record *r)
{
    int64_t sent_at;
    m->is_of_timer = false;
    if (recent_take(&m->in_flight, r->cause, &sent_at)) {
        m->following -= sent_at >= 0;
        add_delay(m, r, sent_at);
    } else if (take_lost(m, r->cause, &sent_at)) {
        add_delay(m, r, sent_at);
    }
}

static NOINLINE void on_receive(metrics *m, const world *w, const record *r)
{
    int64_t sent_at;
    recent_prefetch(&m->in_flight, world_coming(w).send);
    if (!is_counted(m, r)) {
        return;
    }
    m->received++;
    count_of(m, r)->received++;
    if (recent_take_from_slot(&m->in_flight, r->cause, &sent_at)) {
        m->following -= sent_at >= 0;
        add_delay(m, r, sent_at);
    } else {
        on_late_receive(m, r);
    }
}

/* ---------------------------------------------------------------------------------- locks */

static uint64_t client_of(const metrics *m, uint32_t node, uint32_t resource)
{
    return (uint64_t)node * m->resources + resource;
}

/* Identifies an entry in progress. */
static uint64_t entry_of(const metrics *m, uint32_t node, uint32_t resource)
{
    return m->together > 1 ? node : client_of(m, node, resource);
}

static void on_acquire(metrics *m, const record *r, uint32_t resource)
{
    uint64_t client = client_of(m, r->node, resource);
    if (r->at >= m->warm_up) {
        m->requests++;
        m->entries_of[r->node] += m->entries_of[r->node] == 0;
    }
    uint64_t others = map_count(&m->uses);
    lock_use *use = map_at(&m->uses, client);
    if (map_count(&m->uses) > others) { /* it has no request yet */
        bool begins = m->together == 1 || m->requests_of[r->node].open == 0;
        if (r->at >= m->warm_up && begins) {
            costs_request(&m->lock_costs, entry_of(m, r->node, resource), r->at, others > 0,
                          m->messages);
        }
        if (m->requests_of[r->node].open++ == 0) {
            m->requests_of[r->node].since = r->at;
        }
        *use = (lock_use){r->at, -1, -1, r->type == DASIM_ACQUIRE_SHARED};
        m->waiters[resource]++;
    }
}

/* Identifies the client in a RECORD_CLIENT. */
static uint64_t only_client_of(uint32_t node)
{
    return UINT64_C(1) << 32 | node;
}

/* A client that has waited since a RECORD_CLIENT now holds the resource of its node. */
static void take_wait(metrics *m, lock_use *held, uint64_t client)
{
    int64_t since;
    if (map_count(m->waits) > 0 && map_take(m->waits, client, &since) && held) {
        held->waiting_from = since;
    }
}

static void raise_fence(fence *f, uint32_t node, uint64_t token)
{
    if (token > f->token) {
        *f = (fence){token, node};
    } else if (token == f->token) {
        f->node = NOBODY;
    }
}

/* The node refuses a grant immediately or not at all, so the next grant and the end are late enough
 * to count the delay. */
static void count_handover(metrics *m)
{
    if (m->handed_over_from >= 0) {
        histogram_add(m->synchronisation, m->handed_over_at - m->handed_over_from);
    }
    m->handed_over_from = -1;
}

static void on_granted(metrics *m, const record *r, uint32_t resource)
{
    lock_use *use = map_find(&m->uses, client_of(m, r->node, resource));
    if (use == NULL || use->granted_at >= 0) {
        return; /* a grant without a request is no entry */
    }
    use->granted_at = r->at;
    m->requests_of[r->node].held++;
    m->requests_of[r->node].granted_at = r->at;
    raise_fence(&m->fences[resource], r->node, ((const dasim_lock *)r->body)->fencing);
    take_wait(m, use, only_client_of(r->node));
    m->waiters[resource]--;
    count_handover(m);
    if (m->freed[resource] >= m->warm_up && !(use->is_shared && m->freed_by_reader[resource])) {
        m->handed_over_from = m->freed[resource];
        m->handed_over_at = r->at;
    }
    m->freed[resource] = -1;
}

static void complete_entry(metrics *m, const record *r)
{
    m->entries++;
    m->entries_of[r->node]++;
    measure_until(m, r->at);
}

/* Ends the request or the entry of a node without completing it. */
static void cancel(metrics *m, uint32_t node, uint32_t resource)
{
    lock_use use;
    bool requested = map_take(&m->uses, client_of(m, node, resource), &use);
    bool held = requested && use.granted_at >= 0;
    m->requests_of[node].held -= held;
    m->requests_of[node].open -= requested;
    if (requested && !held && --m->waiters[resource] == 0) {
        m->freed[resource] = -1;
    }
}

static void on_entry_lost(metrics *m, uint32_t node, uint32_t resource)
{
    const lock_use *use = map_find(&m->uses, client_of(m, node, resource));
    bool held = use && use->granted_at >= 0;
    bool has_all = m->together == 1 || m->requests_of[node].held == m->together;
    m->entries_lost += held && has_all && use->requested_at >= m->warm_up;
    cancel(m, node, resource);
}

/* Another client has a higher fencing token. So the lease of this one has expired without its
 * knowledge, for example during a pause, and the resource rejects its access. */
static bool is_rejected(const metrics *m, uint32_t node, uint32_t resource)
{
    return m->fences[resource].node != NOBODY && m->fences[resource].node != node;
}

static void on_release(metrics *m, const record *r, uint32_t resource)
{
    uint64_t client = client_of(m, r->node, resource);
    const lock_use *open = map_find(&m->uses, client);
    if (open == NULL || open->granted_at < 0) {
        return;
    }
    if (is_rejected(m, r->node, resource)) {
        on_entry_lost(m, r->node, resource);
        return;
    }
    const lock_use use = *open;
    map_take(&m->uses, client, NULL);
    m->freed[resource] = m->waiters[resource] > 0 ? r->at : -1;
    m->freed_by_reader[resource] = use.is_shared;
    node_requests *of_node = &m->requests_of[r->node];
    int64_t since = use.waiting_from >= 0 ? use.waiting_from : use.requested_at;
    int64_t granted_at = use.granted_at;
    if (m->together > 1) {
        since = of_node->since;
        granted_at = of_node->granted_at;
    }
    if (r->at >= m->warm_up && (m->together == 1 || of_node->held == m->together)) {
        bool is_early = use.requested_at < m->warm_up;
        costs_complete(&m->lock_costs, entry_of(m, r->node, resource), is_early);
        if (!is_early) {
            complete_entry(m, r);
            histogram_add(m->waiting, granted_at - since);
            histogram_add(m->holding, r->at - granted_at);
        }
    }
    of_node->open--;
    of_node->held--;
}

static bool has_waited_since(const metrics *m, uint32_t resource, int64_t time)
{
    bool has = false;
    for (uint32_t node = 0; node < m->nodes && !has; node++) {
        const lock_use *use = map_find(&m->uses, client_of(m, node, resource));
        has = use && use->requested_at <= time;
    }
    return has;
}

/* No client of the node wants the resource any more: that is no entry, and others still wait. */
static void on_refused(metrics *m, uint32_t node, uint32_t resource)
{
    cancel(m, node, resource);
    if (m->handed_over_from >= 0 && has_waited_since(m, resource, m->handed_over_from)) {
        m->freed[resource] = m->handed_over_from;
    }
    m->handed_over_from = -1;
}

static void on_crash(metrics *m, uint32_t node)
{
    for (uint32_t r = 0; map_count(&m->uses) > 0 && r < m->resources; r++) {
        cancel(m, node, r);
    }
    map_take(m->waits, only_client_of(node), NULL);
}

static void on_client(metrics *m, const record *r)
{
    const client_body *body = r->body;
    if (r->size < sizeof *body || body->resource >= m->resources) {
        return;
    }
    uint64_t client = body->client < 0 ? only_client_of(r->node) : (uint64_t)body->client;
    switch (r->type) {
    case CLIENT_WAITS:
        map_put(m->waits, client, r->at);
        break;
    case CLIENT_HOLDS:
        take_wait(m, map_find(&m->uses, client_of(m, r->node, body->resource)), client);
        break;
    case CLIENT_QUITS:
        map_take(m->waits, client, NULL);
        m->waits_given_up += r->at >= m->warm_up;
        break;
    case CLIENT_REFUSES:
        on_refused(m, r->node, body->resource);
        break;
    default:
        break;
    }
}

static void on_lock(metrics *m, const record *r)
{
    if (r->component != m->lock || r->body == NULL || r->size < sizeof(dasim_lock)) {
        return;
    }
    uint32_t resource = ((const dasim_lock *)r->body)->resource;
    if (resource >= m->resources) {
        return;
    }
    if (r->kind == RECORD_INDICATION) {
        if (r->type == DASIM_GRANTED) {
            on_granted(m, r, resource);
        } else if (r->type == DASIM_LOST) {
            on_entry_lost(m, r->node, resource);
        }
    } else if (request_acquires(r->type)) {
        m->is_of_timer = false;
        on_acquire(m, r, resource);
    } else if (r->type == DASIM_RELEASE) {
        m->is_of_timer = false;
        on_release(m, r, resource);
    }
}

/* ------------------------------------------------------------------------------- elections */

static void on_election(metrics *m, const record *r)
{
    dasim_leader named;
    if (leadership_begins(m->election, r)) {
        m->disagreed_at = r->at;
    }
    leader_step step = leadership_record(m->election, r, &named);
    if (step == LEADER_OTHER) {
        return;
    }
    m->leaders += step == LEADER_NAMED && named.leader == r->node && r->at >= m->warm_up;
    if (leadership_agreed(m->election) == NOBODY) {
        m->disagreed_at = m->disagreed_at < 0 ? r->at : m->disagreed_at;
        return;
    }
    if (m->disagreed_at >= m->warm_up && m->disagreed_at < r->at) {
        measured_work_completed(m, m->disagreed_at, r->at);
        histogram_add(m->agreeing, r->at - m->disagreed_at);
    }
    m->disagreed_at = -1;
}

/* --------------------------------------------------------------------------------- accesses */

static void on_access(metrics *m, const record *r)
{
    uint64_t access;
    switch (accesses_on_record(m->accesses, r, &access)) {
    case ACCESS_REQUESTED:
        m->is_of_timer = false;
        costs_request(&m->memory_costs, access, r->at, accesses_open(m->accesses) > 1, m->messages);
        break;
    case ACCESS_COMPLETED:
        costs_complete(&m->memory_costs, access, false);
        measure_until(m, r->at);
        break;
    case ACCESS_EARLY_COMPLETED:
        costs_complete(&m->memory_costs, access, true);
        break;
    case ACCESS_OTHER:
        break;
    }
}

/* ----------------------------------------------------------------------------------- answers */

static void on_response(metrics *m, const record *r)
{
    int64_t since;
    if (responses_on_record(m->responses, r, &since) && since >= m->warm_up) {
        measured_work_completed(m, since, r->at);
        histogram_add(m->response, r->at - since);
    }
}

/* What clients do, of any service. Not inline: most records are about messages, and come here only
 * with a memory and after a fault. */
static NOINLINE void on_service(metrics *m, const record *r)
{
    if (m->follows_recovery || (RECORDS(r->kind) & RECOVERY_RECORDS)) {
        m->follows_recovery = recovery_on_record(m->recovery, r);
        m->service_records =
            m->follows_recovery || m->accesses || m->responses ? EVERY_RECORD : RECOVERY_RECORDS;
    }
    if (m->responses) {
        on_response(m, r);
    }
    if (m->accesses) {
        on_access(m, r);
    }
    if (m->election) {
        on_election(m, r);
    }
}

/* Not inline: it happens twice in a run. */
static NOINLINE void pass_part(metrics *m, int64_t now)
{
    costs_pass(&m->lock_costs, now, m->messages);
    costs_pass(&m->memory_costs, now, m->messages);
    m->part_ends_at = MIN(costs_next(&m->lock_costs), costs_next(&m->memory_costs));
}

static NOINLINE void on_other(metrics *m, const record *r)
{
    switch ((record_kind)r->kind) {
    case RECORD_LOST:
        on_lost(m, r);
        break;
    case RECORD_TIMER:
        m->is_of_timer = true;
        break;
    case RECORD_REQUEST:
    case RECORD_INDICATION:
        if (m->has_lock) {
            on_lock(m, r);
        }
        break;
    case RECORD_CLIENT:
        if (m->has_lock) {
            on_client(m, r);
        }
        break;
    case RECORD_CRASH:
        if (m->has_lock) {
            on_crash(m, r->node);
        }
        break;
    default:
        break;
    }
}

static ALWAYS_INLINE void count_record(metrics *m, const world *w, const record *r)
{
    if (r->kind == RECORD_SEND) {
        on_send(m, r);
    } else if (r->kind == RECORD_RECEIVE) {
        on_receive(m, w, r);
    } else {
        on_other(m, r);
    }
}

/* The same, if the warm-up, the work or one of its parts can end, or a service needs the record. */
static NOINLINE void count_with_checks(metrics *m, const world *w, const record *r)
{
    if (measured_work_changes(m, w, r)) {
        measured_work_changed(m, world_worked_until(w), r);
    }
    if (r->at > m->part_ends_at) {
        pass_part(m, r->at);
    }
    if (m->first_counted == 0 && r->at >= m->warm_up) {
        m->first_counted = r->number;
    }
    if (m->service_records & RECORDS(r->kind)) {
        on_service(m, r);
    }
    count_record(m, w, r);
}

static void on_record(void *self, const world *w, const record *r)
{
    metrics *m = self;
    m->last = r->at;
    if (UNLIKELY(measured_work_changes(m, w, r) || r->at > m->part_ends_at ||
                 m->first_counted == 0 || (m->service_records & RECORDS(r->kind)))) {
        count_with_checks(m, w, r);
    } else {
        count_record(m, w, r);
    }
}

/* --------------------------------------------------------------------- making and freeing */

static void list_messages(metrics *m, const world_config *config)
{
    GArray *all = g_array_new(FALSE, TRUE, sizeof(message_count));
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const dasim_message *message = config->stack[i].algorithm->messages;
        m->component_first[i] = all->len;
        for (uint32_t type = 0; message && message[type].name; type++) {
            message_count count = {.component = i, .type = type};
            g_array_append_val(all, count);
        }
        m->component_first[i + 1] = all->len;
    }
    m->message_total = all->len;
    m->messages = (message_count *)(void *)g_array_free(all, FALSE);
}

static void begin_lock(metrics *m, const world *w, uint32_t component)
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
    m->handed_over_from = -1;
    m->freed = g_new(int64_t, m->resources);
    m->freed_by_reader = g_new0(bool, m->resources);
    m->fences = g_new0(fence, m->resources);
    for (uint32_t i = 0; i < m->resources; i++) {
        m->freed[i] = -1;
        m->fences[i].node = NOBODY;
    }
    map_init(&m->uses, sizeof(lock_use));
    m->waits = map_new();
}

metrics *metrics_new(const world *w, int64_t warm_up, int64_t duration)
{
    const world_config *config = world_config_of(w);
    metrics *m = g_new0(metrics, 1);
    m->warm_up = warm_up > 0 ? warm_up : 0;
    m->end = m->duration = duration;
    m->completed_at = -1;
    recent_init(&m->in_flight);
    measured_work_begin(m);
    m->waiting = histogram_new();
    m->synchronisation = histogram_new();
    m->holding = histogram_new();
    m->recovery = recovery_new(w, m->warm_up);
    m->responses = responses_new(w);
    m->accesses = accesses_new(w, m->warm_up);
    m->service_records = m->accesses || m->responses ? EVERY_RECORD : RECOVERY_RECORDS;
    m->election = leadership_new(w);
    m->has_election = m->election != NULL;
    m->disagreed_at = -1;
    list_messages(m, config);
    if (m->accesses) {
        costs_init(&m->memory_costs, world_below(w, world_component(w, DASIM_MEMORY)),
                   m->message_total, m->warm_up, m->duration);
    }
    uint32_t lock = world_component(w, DASIM_MUTEX);
    if (lock < STACK_MAX && world_is_heard(w, lock)) {
        begin_lock(m, w, lock);
    }
    m->part_ends_at = MIN(costs_next(&m->lock_costs), costs_next(&m->memory_costs));
    return m;
}

void metrics_free(metrics *m)
{
    if (m == NULL) {
        return;
    }
    metric_clear_own(m);
    recovery_free(m->recovery);
    responses_free(m->responses);
    measured_work_free(m);
    accesses_free(m->accesses);
    costs_clear(&m->lock_costs);
    costs_clear(&m->memory_costs);
    g_free(m->messages);
    g_free(m->requests_of);
    g_free(m->entries_of);
    g_free(m->waiters);
    g_free(m->freed);
    g_free(m->freed_by_reader);
    g_free(m->fences);
    recent_clear(&m->in_flight);
    g_free(m->lost_first);
    map_clear(&m->uses);
    map_free(m->waits);
    histogram_free(m->waiting);
    histogram_free(m->synchronisation);
    histogram_free(m->holding);
    leadership_free(m->election);
    g_free(m);
}

observer metrics_observer(metrics *m)
{
    return (observer){.self = m, .on_record = on_record};
}

/* -------------------------------------------------------------------------------- results */

const message_count *metrics_messages(const metrics *m, uint32_t *count)
{
    *count = m->message_total;
    return m->messages;
}

uint64_t metrics_entries_of(const metrics *m, uint32_t node)
{
    return m->has_lock && node < m->nodes && m->entries_of[node] > 0 ? m->entries_of[node] - 1 : 0;
}

void metrics_end(metrics *m, int64_t worked_until)
{
    bool have_ended = worked_until >= 0 && (m->duration < 0 || worked_until < m->duration);
    m->worked_until = worked_until;
    m->has_ended = true;
    if (m->has_lock) {
        count_handover(m);
    }
    for (uint32_t i = 0; have_ended && m->last > worked_until && i < m->message_total; i++) {
        message_count *count = &m->messages[i];
        if (m->completions > 0 && count->completion == m->completions) {
            count->measured = count->sent - count->since;
            count->measured += m->following == 0 ? count->following : 0;
        }
    }
    costs_end(&m->lock_costs, have_ended, m->messages);
    costs_end(&m->memory_costs, have_ended, m->messages);
    measured_work_end(m, worked_until);
}

int64_t metrics_span(const metrics *m)
{
    int64_t end = m->has_ended ? MAX(m->worked_until, m->completed_at)
                  : m->end < 0 ? m->last
                               : MIN(m->end, m->last);
    return end > m->warm_up ? end - m->warm_up : 0;
}

int64_t metrics_fairness(const metrics *m)
{
    unsigned __int128 squares = 0, askers = 0;
    if (m->entries == 0) {
        return -1;
    }
    for (uint32_t node = 0; node < m->nodes; node++) {
        unsigned __int128 entries = metrics_entries_of(m, node);
        squares += entries * entries;
        askers += m->entries_of[node] > 0;
    }
    unsigned __int128 top = (unsigned __int128)m->entries * m->entries * 1000000;
    unsigned __int128 bottom = askers * squares;
    return (int64_t)((top + bottom / 2) / bottom);
}
