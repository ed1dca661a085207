#include "observe/early_waits.h"

int64_t early_waits_ordinary(int64_t span, int64_t longest, int64_t mean)
{
    __int128 by_longest = MAX(span / 10, (__int128)2 * longest);
    __int128 by_mean = MAX(span / 2, (__int128)10 * mean);
    __int128 part = MIN(by_longest, by_mean);
    return (int64_t)MIN(part, span);
}

int64_t early_waits_limit(int64_t warm_up, int64_t span, int64_t longest, int64_t mean)
{
    int64_t part = early_waits_ordinary(span, longest, mean);
    return warm_up > 0 && part < span ? warm_up + part : INT64_MAX;
}

static int64_t limit_of(const metrics *m, const histogram *times)
{
    bool has_times = histogram_count(times) > 0;
    return early_waits_limit(m->warm_up, metrics_span(m), has_times ? histogram_max(times) : 0,
                             has_times ? histogram_mean(times) : 0);
}

uint64_t early_waits_long(const metrics *m)
{
    uint64_t count = 0;
    if (m->has_lock) {
        count += metrics_lock_early_waits(m, limit_of(m, m->waiting));
    }
    if (m->accesses) {
        int64_t of_reads = limit_of(m, accesses_time(m->accesses, ACCESS_READ));
        int64_t of_writes = limit_of(m, accesses_time(m->accesses, ACCESS_WRITE));
        count += accesses_early_waits(m->accesses, MAX(of_reads, of_writes));
    }
    if (m->responses) {
        count += responses_early_waits(m->responses, limit_of(m, m->response));
    }
    if (m->election) {
        const bool is_open = m->disagreed_at >= 0 && m->disagreed_at < m->warm_up;
        count += (is_open ? m->agreed_at : m->early_agreement_at) > limit_of(m, m->agreeing);
    }
    return count;
}
