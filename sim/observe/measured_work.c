/* Records after the end are counted like all others, because the work can go on, for example when a
 * node recovers. But the counts at the end are kept. */
#include "observe/measured_work.h"

#include <glib.h>
#include <string.h>

enum { TIMES = 3 };

/* What was counted until the end of the work. */
struct work_counts {
    uint64_t received, lost, lost_by[REASON_KINDS], leaders;
    answer_counts answers;
    histogram *times[TIMES]; /* in the order of times_of() */
    guint timed_requests;
    bool has_aftermath; /* messages that follow from the requests are still in flight */
    bool had_aftermath; /* ... or they were, but cannot be told from those of a later request */
    int64_t last_at;    /* the time of the last record since then */
    uint64_t sent_before_reads; /* all messages until the first final read; UINT64_MAX: none yet */
    int64_t last_send_at;       /* 0: there was no message after the end */
    bool was_quiet;             /* see was_quiet_before_reads */
    bool is_cut;                /* the `duration` has ended the work */
    message_count messages[];
};

static histogram **times_of(metrics *m, int which)
{
    return which == 0 ? &m->delay : which == 1 ? &m->response : &m->agreeing;
}

static void begin_times(metrics *m)
{
    for (int i = 0; i < TIMES; i++) {
        *times_of(m, i) = histogram_new();
    }
}

void measured_work_begin(metrics *m)
{
    m->work_ends_at = m->clients_end_at = INT64_MAX;
    begin_times(m);
}

static void keep_counts(metrics *m)
{
    size_t size = m->message_total * sizeof *m->messages;
    struct work_counts *kept = g_malloc(sizeof *kept + size);
    *kept = (struct work_counts){.received = m->received, .lost = m->lost, .leaders = m->leaders};
    kept->answers = m->answers;
    kept->sent_before_reads = UINT64_MAX;
    memcpy(kept->lost_by, m->lost_by, sizeof m->lost_by);
    kept->timed_requests = m->timed_requests ? m->timed_requests->len : 0;
    if (size > 0) {
        memcpy(kept->messages, m->messages, size);
    }
    for (int i = 0; i < TIMES; i++) {
        kept->times[i] = *times_of(m, i);
    }
    begin_times(m);
    kept->is_cut = m->duration >= 0 && m->clients_end_at >= m->duration;
    kept->has_aftermath = m->has_own_request && m->following > 0 && !kept->is_cut;
    kept->had_aftermath = kept->has_aftermath;
    m->at_end_of_work = kept;
}

/* The work goes on, so everything until now counts. */
static void continue_work(metrics *m)
{
    struct work_counts *kept = m->at_end_of_work;
    if (kept) {
        for (int i = 0; i < TIMES; i++) {
            histogram **later = times_of(m, i);
            histogram_merge(kept->times[i], *later);
            histogram_free(*later);
            *later = kept->times[i];
        }
        g_free(kept);
        m->at_end_of_work = NULL;
    }
}

static void end_work_at(metrics *m, int64_t at)
{
    if (at > m->work_ends_at) {
        continue_work(m);
    }
    m->work_ends_at = at;
}

/* Until the end of its instant, the last arrival can lead to more messages. */
static void end_aftermath(metrics *m, int64_t now)
{
    const struct work_counts *kept = m->at_end_of_work;
    if (kept && kept->has_aftermath && m->following == 0 && now > kept->last_at) {
        end_work_at(m, kept->last_at);
    }
}

void measured_work_requested(metrics *m, int64_t now)
{
    m->has_own_request = true;
    /* The messages of a final read must not count. */
    m->is_of_timer = is_final_read(m, now);
    struct work_counts *kept = m->at_end_of_work;
    if (kept) {
        kept->has_aftermath = false;
    }
    if (kept && is_final_read(m, now) && kept->sent_before_reads == UINT64_MAX) {
        kept->sent_before_reads = m->sent;
        kept->was_quiet = now - kept->last_send_at > kept->last_send_at;
    }
}

void measured_work_changed(metrics *m, int64_t clients_end_at, const record *r)
{
    if (clients_end_at != m->clients_end_at) {
        m->clients_end_at = clients_end_at;
        end_work_at(m, clients_end_at);
    }
    end_aftermath(m, r->at);
    /* Records about processes can follow when the metrics have ended. */
    if (r->at > m->work_ends_at && m->at_end_of_work == NULL && !m->has_ended) {
        keep_counts(m);
    }
    struct work_counts *kept = m->at_end_of_work;
    if (kept) {
        kept->last_at = r->at;
        kept->last_send_at = r->kind == RECORD_SEND ? r->at : kept->last_send_at;
    }
}

void measured_work_completed(metrics *m, int64_t since, int64_t now)
{
    if (since <= m->work_ends_at && now > m->work_ends_at) {
        end_work_at(m, now);
    }
}

/* Messages that follow from the last entry or access are costs of it, so they were sent for it. If
 * only some later messages of a type are such costs, they count with the mean size of all. */
static void restore_message(const metrics *m, message_count *count, const message_count *kept)
{
    const uint64_t later = count->sent - kept->sent;
    const unsigned __int128 later_bytes = count->bytes - kept->bytes;
    count->sent = m->completions > 0 ? MAX(kept->sent, count->measured + kept->early) : kept->sent;
    count->received = kept->received;
    count->lost = kept->lost;
    count->bytes =
        kept->bytes + (uint64_t)(later_bytes * (count->sent - kept->sent) / MAX(later, 1));
}

static void restore_counts(metrics *m, const struct work_counts *kept)
{
    uint64_t all_sent = m->sent;
    m->sent = 0;
    m->received = kept->received;
    m->lost = kept->lost;
    m->leaders = kept->leaders;
    m->answers = kept->answers;
    memcpy(m->lost_by, kept->lost_by, sizeof m->lost_by);
    for (uint32_t i = 0; i < m->message_total; i++) {
        restore_message(m, &m->messages[i], &kept->messages[i]);
        m->sent += m->messages[i].sent;
    }
    /* Later messages are usual, for example heartbeats. But "none" must not hide them. */
    m->sent_later = kept->is_cut || kept->had_aftermath || m->sent == 0 ? all_sent - m->sent : 0;
    m->sent_before_reads = MAX(MIN(all_sent, kept->sent_before_reads), m->sent) - m->sent;
    m->was_quiet_before_reads = kept->was_quiet;
    for (int i = 0; i < TIMES; i++) {
        histogram_reset(*times_of(m, i));
    }
    if (m->timed_requests) {
        g_array_set_size(m->timed_requests, kept->timed_requests);
    }
}

void measured_work_end(metrics *m, int64_t worked_until)
{
    end_aftermath(m, INT64_MAX);
    bool goes_on = worked_until < 0 ? m->clients_stopped_from == 0 : worked_until > m->work_ends_at;
    if (m->at_end_of_work && !goes_on) {
        restore_counts(m, m->at_end_of_work);
    }
    if (m->responses && !goes_on) {
        responses_end_work(m->responses, m->work_ends_at);
    }
    continue_work(m);
}

bool measured_work_is_in_warm_up(const metrics *m)
{
    bool ends_before =
        m->has_ended && m->worked_until >= 0 && MAX(m->worked_until, m->completed_at) < m->warm_up;
    return ends_before || (m->warm_up > 0 && m->first_counted == 0 && metrics_span(m) == 0);
}

void measured_work_free(metrics *m)
{
    continue_work(m);
    for (int i = 0; i < TIMES; i++) {
        histogram_free(*times_of(m, i));
    }
}
