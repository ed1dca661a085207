/*
 * Each record is counted in constant time. Besides the counts, only open cases are stored: messages
 * in flight, waiting requests and held resources.
 */
#include "observe/metrics_locks.h"

#include "observe/censored_times.h"
#include "observe/early_waits.h"
#include "observe/measured_work.h"
#include "observe/metric_table.h"
#include "observe/notes.h"
#include "plugin/plugin.h"

#include <glib.h>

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
static HOT NOINLINE void on_send(metrics *m, const record *r)
{
    if (r->node == r->peer) {
        return;
    }
    message_count *count = count_of(m, r);
    count->last_sent_at = r->at;
    if (r->at < m->warm_up) {
        recent_put(&m->in_flight, r->number, ~r->at); /* for on_uncounted() */
        return;
    }
    m->sent++;
    count->sent++;
    count->bytes += r->size;
    m->following += !m->is_of_timer;
    if (UNLIKELY(m->owner == OWNER_EARLY)) {
        count->early++;
        count->measured_early += r->at <= m->end;
    } else {
        count->unowned += m->owner == OWNER_NONE;
        count->measured += r->at <= m->end && (r->at <= m->duration || r->at != m->requested_at);
        if (r->at > m->completed_at) {
            count_since_completion(m, count);
        }
    }
    recent_put(&m->in_flight, r->number, m->is_of_timer ? ~r->at : r->at);
}

/* Before the record is counted. */
static void follow_early(metrics *m, const record *r)
{
    m->follows_early = early_messages_record(m->early, r);
    m->owner = OWNER_MEASURED;
    if (m->follows_early && r->kind == RECORD_SEND) {
        uint32_t requester = m->accesses ? accesses_requester(m->accesses, r) : NOBODY;
        m->owner = early_messages_send(m->early, r, requester);
        m->answers.messages[m->owner] += r->node != r->peer && r->at >= m->warm_up;
    }
}

/* The measured part lasts at least until now. */
static void measure_all(message_count *count)
{
    count->measured = count->sent - count->early;
    count->measured_early = count->early;
}

void metrics_begin_request(metrics *m, int64_t at)
{
    m->is_of_timer = false;
    m->requested_at = at;
}

void metrics_complete(metrics *m, costs *c, int64_t at, bool is_early)
{
    costs_complete(c, at, is_early);
    const bool lacks_messages = at > m->end || at == m->requested_at || m->follows_early;
    for (uint32_t i = 0; lacks_messages && i < m->message_total; i++) {
        message_count *count = &m->messages[i];
        count->early += is_early ? count->unowned : 0;
        count->unowned = 0;
        measure_all(count);
    }
    m->end = MAX(m->end, at);
    m->completed_at = at;
    m->requested_at = -1;
    m->completions++;
    m->cut_short_at = m->disturbed_at = 0;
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
    const bool is_by_chance = r->reason == REASON_LOSS || r->reason == REASON_CORRUPT;
    int64_t sent_at;
    m->lost_by_chance_at = is_by_chance ? r->at : m->lost_by_chance_at;
    if (!is_counted(m, r)) {
        if (recent_take(&m->in_flight, r->cause, &sent_at)) {
            remember_lost(m, r->cause, sent_at);
        }
        return;
    }
    if (recent_take(&m->in_flight, r->cause, &sent_at)) {
        m->following -= sent_at >= 0;
        if (sent_at >= 0) { /* without the fault, such messages could have gone on for ever */
            m->cut_short_at = MAX(m->cut_short_at, m->disturbed_at);
        }
        if (m->following == 0 && is_by_chance) {
            m->cut_short_at = MAX(m->cut_short_at, sent_at);
        }
        remember_lost(m, r->cause, sent_at);
    }
    m->lost++;
    m->lost_by[r->reason]++;
    count_of(m, r)->lost++;
}

/* If queues grow, each message is slower than all before it. Then only the last entry changes. */
static NOINLINE void add_slow(metrics *m, const record *arrival, int64_t delay)
{
    enum { SLOW_MESSAGES_MAX = 1 << 16, LONG_DELAYS_MAX = 1 << 12 };
    slow_message message = {arrival->at - delay, delay,         arrival->number,
                            arrival->component,  arrival->peer, arrival->node};
    if (delay < m->long_delay_min) {
        g_array_set_size(m->slow_messages, MIN(m->slow_messages->len, SLOW_MESSAGES_MAX));
    } else if (++m->long_delays == LONG_DELAYS_MAX) {
        m->long_delay_min = INT64_MAX;
    }
    m->slowest = MAX(m->slowest, delay);
    g_array_append_val(m->slow_messages, message);
}

static ALWAYS_INLINE void note_if_slow(metrics *m, const record *arrival, int64_t delay)
{
    if (delay <= m->slowest_short) {
        return;
    }
    m->slowest_short = delay < m->long_delay_min ? delay : m->slowest_short;
    if (delay > m->slowest || delay >= m->long_delay_min) {
        add_slow(m, arrival, delay);
    }
}

static int64_t long_delay_min(const world_config *config)
{
    int64_t min = INT64_MAX;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        int64_t timeout = component_timeout(&config->stack[i]);
        min = timeout > 0 ? MIN(min, timeout / 2) : min;
    }
    return min;
}

const GArray *metrics_long_delays(const metrics *m)
{
    return m->long_delay_min < INT64_MAX ? m->slow_messages : NULL;
}

slow_message metrics_slowest_until(const metrics *m, int64_t until)
{
    slow_message slowest = {0};
    for (guint i = 0; i < m->slow_messages->len; i++) {
        const slow_message *each = &g_array_index(m->slow_messages, slow_message, i);
        slowest = each->sent_at <= until && each->delay > slowest.delay ? *each : slowest;
    }
    return slowest;
}

int64_t metrics_sent_at(const metrics *m, uint64_t send)
{
    int64_t at;
    return !recent_get(&m->in_flight, send, &at) ? -1 : at < 0 ? ~at : at;
}

/* The first copy of a duplicated message that arrives determines the delay. */
static ALWAYS_INLINE void add_delay(metrics *m, const record *r, int64_t sent_at)
{
    m->is_of_timer = sent_at < 0; /* the handler of this message runs now */
    int64_t delay = r->at - (sent_at < 0 ? ~sent_at : sent_at);
    histogram_add(m->delay, delay);
    note_if_slow(m, r, delay);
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

/* The delay of a message of the warm-up is no metric, but it can explain a violation. */
static NOINLINE void on_uncounted(metrics *m, const record *r)
{
    int64_t sent_at;
    if (r->node != r->peer &&
        (recent_take(&m->in_flight, r->cause, &sent_at) || take_lost(m, r->cause, &sent_at))) {
        int64_t delay = r->at - ~sent_at;
        m->warm_up_delays.min = MIN(m->warm_up_delays.min, delay);
        m->warm_up_delays.max = MAX(m->warm_up_delays.max, delay);
        note_if_slow(m, r, delay);
    }
}

delay_range metrics_all_delays(const metrics *m)
{
    delay_range all = m->warm_up_delays;
    if (histogram_count(m->delay) > 0) {
        all.min = MIN(all.min, histogram_min(m->delay));
        all.max = MAX(all.max, histogram_max(m->delay));
    }
    return (delay_range){MIN(all.min, all.max), all.max};
}

static HOT NOINLINE void on_receive(metrics *m, const world *w, const record *r)
{
    int64_t sent_at;
    recent_prefetch(&m->in_flight, world_coming(w).send);
    if (!is_counted(m, r)) {
        on_uncounted(m, r);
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
    if (step == LEADER_CRASH && leadership_highest(m->election) == NOBODY) {
        m->disagreed_at = -1; /* no node is left that could disagree */
        m->agreed_at = INT64_MAX;
    } else if (leadership_agreed(m->election) == NOBODY) {
        m->disagreed_at = m->disagreed_at < 0 ? r->at : m->disagreed_at;
        m->agreed_at = INT64_MAX;
    } else if (m->disagreed_at >= 0) {
        m->agreed_at = r->at;
    }
}

/* An agreement counts only if it still exists after the last event of its instant. */
static void count_agreement(metrics *m, int64_t now)
{
    if (now <= m->agreed_at) {
        return;
    }
    if (m->disagreed_at >= 0 && m->disagreed_at < m->agreed_at) {
        measured_work_completed(m, m->disagreed_at, m->agreed_at);
    }
    if (m->disagreed_at >= m->warm_up && m->disagreed_at < m->agreed_at) {
        histogram_add(m->agreeing, m->agreed_at - m->disagreed_at);
        censored_times_note(m, TIME_TO_AGREE, m->disagreed_at, m->agreed_at);
    } else if (m->disagreed_at >= 0 && m->disagreed_at < m->warm_up) {
        m->early_agreement_at = m->agreed_at;
    }
    m->disagreed_at = -1;
    m->agreed_at = INT64_MAX;
}

/* --------------------------------------------------------------------------------- accesses */

static void on_access(metrics *m, const record *r)
{
    switch (accesses_on_record(m->accesses, r)) {
    case ACCESS_REQUESTED:
        metrics_begin_request(m, r->at);
        costs_request(&m->memory_costs, r->node, r->at, accesses_open(m->accesses) - 1,
                      m->messages);
        break;
    case ACCESS_COMPLETED:
        if (accesses_last_since(m->accesses) >= m->warm_up) {
            metrics_time_request(m, accesses_last_since(m->accesses), r->at, false);
            censored_times_note(m, r->type == DASIM_READ_DONE ? TIME_READ : TIME_WRITE,
                                accesses_last_since(m->accesses), r->at);
        }
        metrics_complete(m, &m->memory_costs, r->at, false);
        break;
    case ACCESS_EARLY_COMPLETED:
        metrics_complete(m, &m->memory_costs, r->at, true);
        break;
    case ACCESS_OTHER:
        break;
    }
}

/* ----------------------------------------------------------------------------------- answers */

static void follow_early_requests(metrics *m, const record *r)
{
    const uint64_t ended = responses_last_ended(m->responses);
    int64_t since;
    if (ended > 0) {
        early_messages_end(m->early, r->node, r->component, ended);
    }
    if (responses_has_begun(m->responses, r, &since)) {
        early_messages_request_of_user(m->early, r, since);
    }
}

static void follow_answer_rate(metrics *m, const record *r, bool is_answer, int64_t since)
{
    if (!is_answer) {
        if (r->at >= m->warm_up && responses_has_begun(m->responses, r, &since)) {
            costs_request(&m->answer_costs, r->node, r->at, responses_open(m->responses) - 1, NULL);
        }
    } else if (r->at > m->warm_up && since <= m->work_ends_at && !is_final_read(m, since) &&
               responses_last_kind(m->responses) == RESPONSE_RESULT) {
        costs_complete(&m->answer_costs, r->at, since < m->warm_up);
    }
}

static void on_response(metrics *m, const record *r)
{
    int64_t since = 0;
    responses_set_final_reads_from(m->responses, m->clients_stopped_from);
    const bool is_answer = responses_on_record(m->responses, r, &since);
    if (m->warm_up > 0) {
        follow_answer_rate(m, r, is_answer, since);
    }
    if (m->follows_early && !m->has_lock && !m->accesses) {
        follow_early_requests(m, r);
    }
    if (!is_answer) {
        if (m->warm_up > 0 && responses_has_begun(m->responses, r, &since) && since < m->warm_up) {
            responses_note_early_request(m->responses, r, !m->follows_early);
        }
        return;
    }
    const response_kind kind = responses_last_kind(m->responses);
    m->answers.last_at = r->at;
    m->answers.sent_until_last = m->sent;
    m->answers.late_results += kind == RESPONSE_RESULT && m->duration >= 0 && r->at > m->duration;
    if (since < m->warm_up) {
        responses_note_early_answer(m->responses, r);
        m->answers.early_results += kind == RESPONSE_RESULT && r->at > m->warm_up;
        m->answers.delayed_results += kind == RESPONSE_RESULT && r->at > m->warm_up &&
                                      responses_last_was_delayed(m->responses);
    } else if (is_final_read(m, since)) {
        m->answers.final_results += kind == RESPONSE_RESULT;
    } else {
        measured_work_completed(m, since, r->at);
        histogram_add(m->response, r->at - since);
        censored_times_note(m, TIME_RESPONSE, since, r->at);
        m->answers.of[kind]++;
        if (!m->has_lock && !m->accesses) {
            metrics_time_request(m, since, r->at, false);
        }
    }
}

static uint32_t service_records(const metrics *m)
{
    bool needs_all = m->follows_early || m->follows_recovery || m->accesses || m->responses ||
                     m->election_needs_all;
    return needs_all ? EVERY_RECORD : m->recovery_records | (m->election ? ELECTION_RECORDS : 0);
}

/* After the record has been counted. */
static void follow_recovery(metrics *m, const world *w, const record *r)
{
    uint64_t waiting = m->has_lock    ? m->all_waiters
                       : m->accesses  ? accesses_open(m->accesses)
                       : m->responses ? responses_open(m->responses)
                                      : 0;
    bool is_held = m->has_lock && map_count(&m->uses) > m->all_waiters;
    m->follows_recovery = recovery_on_record(m->recovery, w, r, waiting, is_held, m->work_ends_at);
    m->service_records = service_records(m);
}

/* What clients do, of any service except a lock. */
static void on_service(metrics *m, const record *r)
{
    if (m->responses) {
        on_response(m, r);
    }
    if (m->accesses) {
        on_access(m, r);
    }
    if (m->election) {
        on_election(m, r);
        if (m->election_needs_all != leadership_needs_all(m->election)) {
            m->election_needs_all = !m->election_needs_all;
            m->service_records = service_records(m);
        }
    }
}

static bool lock_is_busy(const metrics *m)
{
    return m->has_lock && map_count(&m->uses) > 0;
}

static bool memory_is_busy(const metrics *m)
{
    return m->accesses && accesses_open(m->accesses) > 0;
}

static bool service_is_busy(const metrics *m)
{
    return m->responses && responses_open(m->responses) > 0;
}

static int64_t end_of_part(const metrics *m)
{
    const int64_t end = MIN(costs_next(&m->lock_costs), costs_next(&m->memory_costs));
    return MIN(end, costs_next(&m->answer_costs));
}

/* Not inline: it happens twice in a run. */
static NOINLINE void pass_part(metrics *m, int64_t now)
{
    costs_pass(&m->lock_costs, now, lock_is_busy(m), m->messages);
    costs_pass(&m->memory_costs, now, memory_is_busy(m), m->messages);
    costs_pass(&m->answer_costs, now, service_is_busy(m), NULL);
    m->part_ends_at = end_of_part(m);
}

void metrics_note_fault(metrics *m, int64_t at)
{
    m->first_fault_at = MIN(m->first_fault_at, at);
}

void metrics_note_stop(metrics *m)
{
    recovery_note_stop(m->recovery, m->duration);
}

static bool is_fault(const record *r)
{
    const uint32_t kinds = RECORDS(RECORD_CRASH) | RECORDS(RECORD_PAUSE) | RECORDS(RECORD_SLOW) |
                           RECORDS(RECORD_LINKS);
    return (RECORDS(r->kind) & kinds) || (r->kind == RECORD_LOST && r->reason == REASON_DROPPED);
}

/* Is it a request whose messages can go on after its client has finished? */
static bool can_outlive_client(const metrics *m, const record *r)
{
    return r->kind == RECORD_REQUEST &&
           (r->type >= DASIM_OWN || (m->election && leadership_is_call(m->election, r)));
}

static NOINLINE void on_other(metrics *m, const world *w, const record *r)
{
    if (is_fault(r)) {
        metrics_note_fault(m, r->at);
        m->disturbed_at = m->following > 0 ? r->at : m->disturbed_at;
    }
    if (r->kind == RECORD_NOTE && notes_is_failed_sync(r) && !world_disk_is_broken(w, r->node)) {
        m->sync_failed_at = r->at;
    }
    m->is_of_timer |= r->kind == RECORD_BOOT && r->at > 0; /* no client has caused that, either */
    switch ((record_kind)r->kind) {
    case RECORD_LOST:
        on_lost(m, r);
        break;
    case RECORD_TIMER:
        m->is_of_timer = true;
        break;
    default:
        if (can_outlive_client(m, r) && world_is_heard(w, r->component)) {
            measured_work_requested(m, r->at);
        }
        if (m->has_lock) {
            metrics_lock_record(m, r);
        }
    }
}

static ALWAYS_INLINE void count_record(metrics *m, const world *w, const record *r)
{
    if (r->kind == RECORD_SEND) {
        on_send(m, r);
    } else if (r->kind == RECORD_RECEIVE) {
        on_receive(m, w, r);
    } else {
        on_other(m, w, r);
    }
}

/* The same, if the warm-up, the work or one of its parts can end, or a service needs the record. */
static NOINLINE void count_with_checks(metrics *m, const world *w, const record *r)
{
    count_agreement(m, r->at);
    m->clients_stopped_from = world_clients_stopped_from(w);
    if (measured_work_changes(m, w, r)) {
        measured_work_changed(m, world_worked_until(w), r);
    }
    if (r->at > m->part_ends_at) {
        pass_part(m, r->at);
    }
    if (m->first_counted == 0 && r->at >= m->warm_up) {
        m->first_counted = r->number;
    }
    if (m->follows_early) {
        follow_early(m, r);
        m->service_records = service_records(m);
    }
    if (m->service_records & RECORDS(r->kind)) {
        on_service(m, r);
    }
    count_record(m, w, r);
    if (m->follows_recovery || (RECORDS(r->kind) & m->recovery_records)) {
        follow_recovery(m, w, r);
    }
}

static HOT void on_record(void *self, const world *w, const record *r)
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

metrics *metrics_new(const world *w, int64_t warm_up, int64_t duration)
{
    const world_config *config = world_config_of(w);
    metrics *m = g_new0(metrics, 1);
    m->warm_up = warm_up > 0 ? warm_up : 0;
    m->end = m->duration = duration;
    m->completed_at = m->requested_at = m->lost_by_chance_at = m->sync_failed_at = -1;
    m->first_fault_at = INT64_MAX;
    recent_init(&m->in_flight);
    measured_work_begin(m);
    m->warm_up_delays.min = INT64_MAX;
    m->slow_messages = g_array_new(FALSE, FALSE, sizeof(slow_message));
    m->long_delay_min = long_delay_min(world_config_of(w));
    m->waiting = histogram_new();
    m->synchronisation = histogram_new();
    m->holding = histogram_new();
    m->recovery = recovery_new(w, m->warm_up, &m->demand);
    m->responses = responses_new(w);
    m->early = early_messages_new(config, m->warm_up);
    m->owner = OWNER_MEASURED;
    m->accesses = accesses_new(w, m->warm_up, m->early);
    m->election = leadership_new(w);
    m->recovery_records = recovery_records(m->recovery);
    m->has_election = m->election_needs_all = m->election != NULL;
    m->disagreed_at = -1;
    m->agreed_at = INT64_MAX;
    list_messages(m, config);
    if (m->accesses) {
        costs_init(&m->memory_costs, world_below(w, world_component(w, DASIM_MEMORY)),
                   m->message_total, m->warm_up, m->duration);
    }
    if (m->responses) {
        costs_init(&m->answer_costs, 0, 0, m->warm_up, m->duration);
    }
    uint32_t lock = world_component(w, DASIM_MUTEX);
    if (lock < STACK_MAX && world_is_heard(w, lock)) {
        metrics_lock_begin(m, w, lock);
    }
    m->follows_early = m->warm_up > 0 && (m->has_lock || m->accesses || m->responses);
    m->service_records = service_records(m);
    m->part_ends_at = end_of_part(m);
    return m;
}

void metrics_free(metrics *m)
{
    if (m == NULL) {
        return;
    }
    metric_clear_own(m);
    recovery_free(m->recovery);
    g_array_free(m->slow_messages, TRUE);
    responses_free(m->responses);
    measured_work_free(m);
    accesses_free(m->accesses);
    metrics_lock_free(m);
    costs_clear(&m->memory_costs);
    costs_clear(&m->answer_costs);
    early_messages_free(m->early);
    g_free(m->messages);
    recent_clear(&m->in_flight);
    g_free(m->lost_first);
    g_free(m->censoring);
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

/* Cuts need many results. They also cannot see whether they are at the same place of a pattern of
 * results and other answers, such as aborts. */
static void end_answer_rate(metrics *m, bool have_ended, bool has_faults)
{
    const answer_counts *a = &m->answers;
    const uint64_t results = a->of[RESPONSE_RESULT];
    const bool can_cut = !have_ended && results >= a->late_results + STEADY_REQUESTS_MIN &&
                         results == histogram_count(m->response);
    costs_end(&m->answer_costs, results, !can_cut, has_faults || m->first_fault_at < a->last_at, 0,
              service_is_busy(m), NULL);
}

void metrics_end(metrics *m, int64_t worked_until)
{
    bool have_ended = worked_until >= 0 && (m->duration < 0 || worked_until < m->duration);
    count_agreement(m, INT64_MAX);
    m->worked_until = worked_until;
    recovery_note_work(m->recovery, worked_until);
    if (m->has_lock && !m->has_ended) {
        metrics_lock_end(m);
    }
    m->has_ended = true;
    for (uint32_t i = 0; have_ended && m->last > worked_until && i < m->message_total; i++) {
        message_count *count = &m->messages[i];
        if (m->completions > 0 && count->completion == m->completions) {
            count->measured = count->sent - count->early - count->since;
            count->measured +=
                m->following == 0 && m->cut_short_at <= worked_until ? count->following : 0;
        }
    }
    uint32_t uncertain = early_messages_uncertain(m->early);
    bool has_faults = m->warm_up > 0 && m->first_fault_at - m->warm_up < metrics_span(m);
    if (m->lost_by_chance_at >= m->warm_up) {
        costs_note_losses(&m->lock_costs);
        costs_note_losses(&m->memory_costs);
        costs_note_losses(&m->answer_costs);
    }
    costs_end(&m->lock_costs, m->entries, have_ended, has_faults, uncertain, lock_is_busy(m),
              m->messages);
    uint64_t accessed = m->accesses ? accesses_completed(m->accesses, ACCESS_READ) +
                                          accesses_completed(m->accesses, ACCESS_WRITE)
                                    : 0;
    costs_end(&m->memory_costs, accessed, have_ended, has_faults, uncertain, memory_is_busy(m),
              m->messages);
    measured_work_end(m, worked_until);
    end_answer_rate(m, have_ended, has_faults);
    /* Clients can have gone on after their last entry, with requests that timed out. */
    for (uint32_t i = 0; have_ended && worked_until > m->completed_at && i < m->message_total;
         i++) {
        measure_all(&m->messages[i]);
    }
}

int64_t metrics_span(const metrics *m)
{
    int64_t end = m->has_ended ? MAX(m->worked_until, m->completed_at)
                  : m->end < 0 ? m->last
                               : MIN(m->end, m->last);
    return end > m->warm_up ? end - m->warm_up : 0;
}
