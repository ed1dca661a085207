#include "observe/censored_times.h"

#include "observe/early_waits.h"
#include "observe/metric_table.h"

const char *const censored_metrics[TIME_KINDS] = {
    [TIME_WAITING] = "waiting_ns",
    [TIME_SYNCHRONISATION] = "synchronisation_delay_ns",
    [TIME_READ] = "read_ns",
    [TIME_WRITE] = "write_ns",
    [TIME_RESPONSE] = "response_ns",
    [TIME_TO_AGREE] = "time_to_agree_ns",
    [TIME_TO_RECOVER] = "time_to_recover_ns",
};

struct censoring {
    int64_t stopped_at;
    int64_t last_fault;           /* see censored_times_note_fault() */
    int64_t ordinary[TIME_KINDS]; /* ns: a part before the stop is long if it is more than this */
    int64_t longest[TIME_KINDS];  /* ns: the longest of these parts */
    int64_t mean[TIME_KINDS];     /* ns, of the times before the stop */
    uint64_t pending[TIME_KINDS]; /* number of times that were in progress at the stop */
};

/* NULL if the run has no such times. */
static const histogram *times_of(const metrics *m, time_kind kind)
{
    metric_value value = metric_find(censored_metrics[kind])->read(m);
    return value.denominator > 0 ? value.times : NULL;
}

void censored_times_stop(metrics *m, int64_t now)
{
    if (m->censoring || m->has_ended) {
        return;
    }
    struct censoring *c = m->censoring = g_new0(struct censoring, 1);
    c->stopped_at = now;
    c->last_fault = -1;
    for (time_kind kind = 0; kind < TIME_KINDS; kind++) {
        const histogram *times = times_of(m, kind);
        c->mean[kind] = times ? (int64_t)histogram_mean(times) : 0;
        c->ordinary[kind] = early_waits_ordinary(MAX(now - m->warm_up, 0),
                                                 times ? histogram_max(times) : 0, c->mean[kind]);
    }
    c->longest[TIME_TO_RECOVER] = recovery_longest_pending(m->recovery, now);
}

void censored_times_note_fault(metrics *m, int64_t at)
{
    if (!m->has_ended) {
        m->censoring->last_fault = MAX(m->censoring->last_fault, at);
    }
}

void censored_times_note_late(metrics *m, time_kind kind, int64_t since, int64_t until)
{
    struct censoring *c = m->censoring;
    if (until >= c->stopped_at && since <= m->work_ends_at) {
        c->longest[kind] = MAX(c->longest[kind], c->stopped_at - since);
        c->pending[kind] += since < c->stopped_at;
    }
}

/* A run has far fewer faults than requests, so a single short part can change their mean. */
static bool is_one_of_few_recoveries(const struct censoring *c, const histogram *times)
{
    enum { FEW = 10 };
    return c->last_fault == c->stopped_at && times && histogram_count(times) < FEW;
}

/* In a queue that grows steadily, no time is much longer than those before it. But the longest one
 * is about twice their mean; if clients take turns, it is the same. */
static bool is_backlog(const struct censoring *c, time_kind kind, const histogram *times)
{
    enum { PENDING_MIN = 100, ONE_IN = 10 };
    const uint64_t pending = c->pending[kind];
    return times && pending >= PENDING_MIN && pending >= histogram_count(times) / ONE_IN &&
           c->longest[kind] / 7 > c->mean[kind] / 4;
}

int64_t censored_times_longest(const metrics *m, time_kind kind)
{
    const struct censoring *c = m->censoring;
    if (c == NULL || c->longest[kind] == 0) {
        return 0;
    }
    const int64_t part = c->longest[kind];
    const histogram *times = times_of(m, kind);
    if (part <= c->ordinary[kind] && !is_backlog(c, kind, times) &&
        !(kind == TIME_TO_RECOVER && is_one_of_few_recoveries(c, times))) {
        return 0;
    }
    bool is_counted = times && histogram_max(times) >= part; /* a recovery need not have ended */
    const int64_t last_chance = MAX(m->lost_by_chance_at, m->sync_failed_at);
    bool is_disturbed = MAX(c->last_fault, last_chance) >= c->stopped_at - part;
    return is_counted && is_disturbed ? part : 0;
}
