/* The metrics of a run without a warm-up collect the times of its completed requests. */
#include "report/warm_up.h"

#include "base/exit_status.h"
#include "observe/early_waits.h"
#include "observe/metrics.h"

#include <inttypes.h>

struct warm_up {
    GPtrArray *runs; /* GArray of timed_request, in the order of the requests */
    size_t unexpected, inconclusive;
    uint64_t unexpected_seed;
    char *early_end;
};

typedef struct collector {
    metrics *metrics;
    GArray *requests;
} collector;

static void free_run(void *run)
{
    g_array_free(run, TRUE);
}

warm_up *warm_up_new(void)
{
    warm_up *w = g_new0(warm_up, 1);
    w->runs = g_ptr_array_new_with_free_func(free_run);
    return w;
}

void warm_up_free(warm_up *w)
{
    g_ptr_array_free(w->runs, TRUE);
    g_free(w->early_end);
    g_free(w);
}

static void begin(void *self, const scenario *s, const world *w, uint64_t seed)
{
    (void)seed;
    collector *c = self;
    c->metrics = metrics_new(w, 0, s->duration);
    c->metrics->timed_requests = c->requests;
}

static void on_record(void *self, const world *w, const record *r)
{
    const collector *c = self;
    observer each = metrics_observer(c->metrics);
    if (!world_is_in_epilogue(w)) {
        each.on_record(each.self, w, r);
    }
}

static int by_time(const void *first, const void *second)
{
    const timed_request *a = first, *b = second;
    int order = (a->at > b->at) - (a->at < b->at);
    return order ? order : (a->took > b->took) - (a->took < b->took);
}

bool warm_up_add_run(warm_up *w, scenario *s, uint64_t seed,
                     const volatile sig_atomic_t *interrupted, GError **error)
{
    collector c = {.requests = g_array_new(FALSE, FALSE, sizeof(timed_request))};
    run_observer watcher = {.self = &c, .begin = begin, .on_record = on_record};
    run_options options = {.observers = &watcher,
                           .observer_count = 1,
                           .only_needed = true,
                           .interrupted = interrupted};
    run_result *r = run_scenario(s, seed, &options, error);
    bool has_failed =
        r && (r->status == RUN_CHECK || r->status == RUN_CRASH || r->status == RUN_CALLBACK);
    if (has_failed) {
        int code = r->status == RUN_CALLBACK ? SCENARIO_ERROR_BAD : SCENARIO_ERROR_ASSERTION;
        g_set_error(error, SCENARIO_ERROR, code, "seed %" PRIu64 ": %s", seed, r->explanation);
    }
    bool fine = r != NULL && r->status != RUN_INTERRUPTED && !has_failed;
    if (fine) {
        metrics_end(c.metrics, r->worked_until);
        g_array_sort(c.requests, by_time);
        g_ptr_array_add(w->runs, c.requests);
        w->unexpected_seed = w->unexpected == 0 ? seed : w->unexpected_seed;
        w->unexpected += r->exit_status == EXIT_VIOLATED;
        w->inconclusive += r->exit_status == EXIT_INCONCLUSIVE;
        if (w->early_end == NULL && r->explanation) {
            w->early_end = g_strdup_printf("seed %" PRIu64 ": %s", seed, r->explanation);
        }
    } else {
        g_array_free(c.requests, TRUE);
    }
    run_result_free(r);
    metrics_free(c.metrics);
    return fine;
}

const char *warm_up_early_end(const warm_up *w)
{
    return w->early_end;
}

/* To two digits of the time since `start`. */
static int64_t rounded_up(int64_t ns, int64_t start)
{
    int64_t step = 1;
    while ((ns - start) / step >= 100) {
        step *= 10;
    }
    return (ns + step - 1) / step * step;
}

/* The mean of `count` times. If their sum is too large, fewer times with the same mean. */
static observation mean_of(__int128 sum, int64_t count)
{
    int64_t kept = count;
    while (kept > 1 && sum / count * kept > INT64_MAX / 2) {
        kept /= 2;
    }
    return (observation){(int64_t)(kept == count ? sum : sum / count * kept), kept};
}

/* The mean time of all requests from `start` on. */
static estimate mean_from(const warm_up *w, int64_t start)
{
    moments m = {0};
    for (guint i = 0; i < w->runs->len; i++) {
        const GArray *requests = w->runs->pdata[i];
        __int128 sum = 0;
        int64_t count = 0;
        for (guint k = 0; k < requests->len; k++) {
            const timed_request *r = &g_array_index(requests, timed_request, k);
            sum += r->at >= start ? r->took : 0;
            count += r->at >= start;
        }
        moments_add(&m, mean_of(sum, count));
    }
    return moments_estimate(&m);
}

/* The requests of all runs as one series. An element is a group with as many requests as there are
 * runs: the next request of each run, or the next ones of any runs in the order of time. */
typedef struct series {
    const warm_up *w;
    size_t length;
    GArray *by_time; /* timed_request: of all runs; NULL: the groups are by index */
} series;

static const timed_request *request_at(const GArray *requests, size_t index)
{
    return &g_array_index(requests, timed_request, index);
}

/* With a `duration`, runs end at the same time, but have different numbers of requests. With a
 * number of entries, it is the other way round. Each run must have a request. */
static bool agree_more_in_time(const warm_up *w, const warm_up_result *result)
{
    int64_t earliest = INT64_MAX, latest = 0;
    for (guint i = 0; i < w->runs->len; i++) {
        const GArray *requests = w->runs->pdata[i];
        earliest = MIN(earliest, request_at(requests, requests->len - 1)->at);
        latest = MAX(latest, request_at(requests, requests->len - 1)->at);
    }
    return (__int128)earliest * result->most > (__int128)latest * result->requests;
}

static series series_by_time(const warm_up *w)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(timed_request));
    for (guint i = 0; i < w->runs->len; i++) {
        const GArray *requests = w->runs->pdata[i];
        g_array_append_vals(all, requests->data, requests->len);
    }
    g_array_sort(all, by_time);
    return (series){w, all->len / w->runs->len, all};
}

/* The mean time of each group; g_free(). */
static int64_t *average(const series *s)
{
    const GPtrArray *runs = s->w->runs;
    int64_t *means = g_new0(int64_t, s->length + 1);
    for (size_t k = 0; k < s->length; k++) {
        __int128 sum = 0;
        for (guint i = 0; i < runs->len; i++) {
            sum += (s->by_time ? request_at(s->by_time, k * runs->len + i)
                               : request_at(runs->pdata[i], k))
                       ->took;
        }
        means[k] = (int64_t)(sum / runs->len);
    }
    return means;
}

/* The index of the first request of this run that is in the group, or in a later one. */
static size_t start_of(const series *s, const GArray *requests, size_t group)
{
    if (s->by_time == NULL || group == s->length) {
        return s->by_time ? requests->len : group;
    }
    const int64_t at = request_at(s->by_time, group * s->w->runs->len)->at;
    size_t index = 0;
    while (index < requests->len && request_at(requests, index)->at < at) {
        index++;
    }
    return index;
}

/* The mean time of the requests of one run in the groups from range[0] up to before range[1]. */
static observation mean_of_run(const series *s, const GArray *requests, const size_t *range)
{
    const size_t first = start_of(s, requests, range[0]), end = start_of(s, requests, range[1]);
    __int128 sum = 0;
    for (size_t k = first; k < end; k++) {
        sum += request_at(requests, k)->took;
    }
    return mean_of(sum, (int64_t)(end - first));
}

/* The same for all runs. */
static estimate mean_between(const series *s, const size_t *range)
{
    moments m = {0};
    for (guint i = 0; i < s->w->runs->len; i++) {
        moments_add(&m, mean_of_run(s, s->w->runs->pdata[i], range));
    }
    return moments_estimate(&m);
}

/* The halves of a steady change differ much less than its ends, and MSER-5 does not notice it. With
 * several runs, the intervals show that even a tenth more is not by chance. */
static bool is_longer(estimate a, estimate b)
{
    return a.runs == 1 ? a.value > 1.5 * b.value : a.value > 1.1 * b.value && a.low > b.high;
}

/* If runs differ much from each other, their intervals hide a change that most of them have. */
static bool is_longer_in_most(const series *s, const size_t *range, const size_t *other)
{
    const GPtrArray *runs = s->w->runs;
    guint count = 0;
    for (guint i = 0; i < runs->len; i++) {
        const observation a = mean_of_run(s, runs->pdata[i], range),
                          b = mean_of_run(s, runs->pdata[i], other);
        if (a.denominator > 0 && b.denominator > 0) {
            const int64_t usual = b.numerator / b.denominator;
            count += a.numerator / a.denominator - usual > usual / 2;
        }
    }
    return count > runs->len / 2;
}

/* A slow change, as of caches that fill: each part differs from the one before it in the same
 * direction, and the first and the last one differ by 4 % and not by chance. */
static bool has_trend(const estimate *parts)
{
    const estimate first = parts[0], last = parts[WARM_UP_PARTS - 1];
    const double change = last.value - first.value;
    bool has = first.runs > 1 && last.runs > 1 && ABS(change) > 0.04 * first.value &&
               (first.low > last.high || last.low > first.high);
    for (size_t i = 1; has && i < WARM_UP_PARTS; i++) {
        has = (parts[i].value - parts[i - 1].value) / change > 0.1;
    }
    return has;
}

/* A rise shortly before the end changes the mean of a half too little. A fall is usual there: some
 * clients have finished. */
static bool rises_at_end(const series *s, size_t first, estimate early)
{
    const size_t last_tenth[] = {s->length - (s->length - first) / 10, s->length};
    const estimate end = mean_between(s, last_tenth);
    return end.runs > 1 && end.value > 1.25 * early.value && end.low > early.high;
}

/* Compares the two halves of the groups after the cut. */
static void find_change(const series *s, warm_up_result *result)
{
    const size_t first = result->cut, count = s->length - first;
    const size_t halves[] = {first, first + count / 2, first + count};
    const estimate early = mean_between(s, halves), late = mean_between(s, halves + 1);
    result->changes = is_longer(early, late) || is_longer(late, early) ||
                      is_longer_in_most(s, halves, halves + 1) ||
                      is_longer_in_most(s, halves + 1, halves);
    for (size_t i = 0; i < WARM_UP_PARTS; i++) {
        const size_t part[] = {first + count * i / WARM_UP_PARTS,
                               first + count * (i + 1) / WARM_UP_PARTS};
        result->parts[i] = mean_between(s, part);
    }
    result->changes |= has_trend(result->parts) || rises_at_end(s, first, early);
}

/* A time after the first `count` requests, even if later ones have the same time as these. */
static int64_t time_after_requests(const GArray *requests, size_t count)
{
    return count > 0 ? MAX(request_at(requests, count)->at, request_at(requests, count - 1)->at + 1)
                     : 0;
}

/* The time by which all requests of the first `cut` groups have been made. */
static int64_t time_after(const series *s, size_t cut)
{
    const GPtrArray *runs = s->w->runs;
    int64_t until = s->by_time ? time_after_requests(s->by_time, cut * runs->len) : 0;
    for (guint i = 0; s->by_time == NULL && i < runs->len; i++) {
        until = MAX(until, time_after_requests(runs->pdata[i], cut));
    }
    int64_t start = until;
    for (guint i = 0; i < runs->len; i++) {
        start = MIN(start, request_at(runs->pdata[i], 0)->at);
    }
    return rounded_up(until, start);
}

/* The longest of the long waits that a warm-up until this time leaves out of a run; 0: none. */
static int64_t hidden_wait(const GArray *requests, int64_t until)
{
    int64_t end = until, longest = 0, hidden = 0, count = 0;
    __int128 sum = 0;
    for (guint k = 0; k < requests->len; k++) {
        const timed_request *r = &g_array_index(requests, timed_request, k);
        end = MAX(end, r->at + r->took);
        if (r->at >= until) {
            longest = MAX(longest, r->took);
            sum += r->took;
            count++;
        }
    }
    int64_t limit = early_waits_limit(until, end - until, longest, (int64_t)(sum / MAX(count, 1)));
    for (guint k = 0; k < requests->len; k++) {
        const timed_request *r = &g_array_index(requests, timed_request, k);
        hidden = MAX(hidden, r->at < until && r->at + r->took > limit ? r->took : 0);
    }
    return hidden;
}

/* A warm-up is at the beginning of a run. If requests are as fast as those after `until` for a
 * long time, and then one takes far longer, a fault is the likely reason. Returns the time of this
 * request; 0: there is none. */
static int64_t disturbance(const GArray *requests, int64_t until)
{
    enum { USUAL_MIN = 20, FACTOR = 10 };
    int64_t longest = 0, usual_since = 0;
    guint usual = 0;
    for (guint k = 0; k < requests->len; k++) {
        const timed_request *r = request_at(requests, k);
        longest = r->at >= until ? MAX(longest, r->took) : longest;
    }
    for (guint k = 0; longest > 0 && k < requests->len; k++) {
        const timed_request *r = request_at(requests, k);
        if (r->took / FACTOR > longest && usual >= USUAL_MIN && r->at - usual_since >= until / 4) {
            return r->at;
        }
        usual = r->took / 2 > longest ? 0 : usual + 1;
        usual_since = usual == 1 ? r->at : usual_since;
    }
    return 0;
}

/* The first of these times, if most runs have one; otherwise 0. */
static int64_t common_disturbance(const warm_up *w, int64_t until)
{
    int64_t first = INT64_MAX;
    guint count = 0;
    for (guint i = 0; i < w->runs->len; i++) {
        const int64_t at = disturbance(w->runs->pdata[i], until);
        first = at > 0 ? MIN(first, at) : first;
        count += at > 0;
    }
    return count > w->runs->len / 2 ? first : 0;
}

/* Requests of one instant are sorted by their durations, which is no change in time. */
static bool is_one_instant(const warm_up *w)
{
    bool is = true;
    for (guint i = 0; is && i < w->runs->len; i++) {
        const GArray *requests = w->runs->pdata[i];
        is = requests->len == 0 ||
             request_at(requests, 0)->at == request_at(requests, requests->len - 1)->at;
    }
    return is;
}

static void judge_series(const series *s, warm_up_result *result)
{
    const warm_up *w = s->w;
    const bool has_order = !is_one_instant(w);
    int64_t *means = has_order ? average(s) : g_new0(int64_t, s->length + 1);
    result->length = s->length;
    result->cut = warm_up_length(means, s->length);
    g_free(means);
    if (result->cut == s->length) {
        return;
    }
    if (has_order) {
        find_change(s, result);
    }
    result->until = time_after(s, result->cut);
    result->rest = mean_from(w, result->until);
    for (guint i = 0; i < w->runs->len; i++) {
        const int64_t hidden = hidden_wait(w->runs->pdata[i], result->until);
        result->hidden = MAX(result->hidden, hidden);
    }
    result->disturbed_at = common_disturbance(w, result->until);
    if (result->rest.runs < result->runs) {
        result->cut = s->length;
    }
}

static bool is_stable(const warm_up_result *result)
{
    return result->cut < result->length && !result->changes;
}

static void find_in_all(const warm_up *w, warm_up_result *result)
{
    *result = (warm_up_result){.runs = w->runs->len,
                               .unexpected = w->unexpected,
                               .inconclusive = w->inconclusive,
                               .unexpected_seed = w->unexpected_seed};
    for (guint i = 0; i < w->runs->len; i++) {
        size_t requests = ((const GArray *)w->runs->pdata[i])->len;
        result->most = MAX(result->most, requests);
        if (i == 0 || requests < result->requests) {
            result->requests = requests;
            result->shortest = i;
        }
    }
    result->all = mean_from(w, INT64_MIN);
    warm_up_result in_time = *result;
    judge_series(&(series){w, result->requests, NULL}, result);
    const bool misses_most = result->requests < result->most / 2;
    if (result->requests > 0 && (misses_most || agree_more_in_time(w, result))) {
        /* The order of time shows all requests, but hardly a run that makes none for a while. */
        const series s = series_by_time(w);
        judge_series(&s, &in_time);
        g_array_unref(s.by_time);
        if (!is_stable(&in_time) || !is_stable(result) || in_time.until > result->until) {
            *result = in_time;
        }
    }
}

bool warm_up_has_requests(const warm_up *w, bool of_lock)
{
    bool has = false;
    for (guint i = 0; i < w->runs->len; i++) {
        const GArray *requests = w->runs->pdata[i];
        for (guint k = 0; k < requests->len && !has; k++) {
            has = request_at(requests, k)->is_of_lock == of_lock;
        }
    }
    return has;
}

void warm_up_find(const warm_up *w, bool of_lock, warm_up_result *result)
{
    warm_up part = *w;
    part.runs = g_ptr_array_new_with_free_func(free_run);
    for (guint i = 0; i < w->runs->len; i++) {
        const GArray *all = w->runs->pdata[i];
        GArray *requests = g_array_new(FALSE, FALSE, sizeof(timed_request));
        for (guint k = 0; k < all->len; k++) {
            if (request_at(all, k)->is_of_lock == of_lock) {
                g_array_append_vals(requests, request_at(all, k), 1);
            }
        }
        g_ptr_array_add(part.runs, requests);
    }
    find_in_all(&part, result);
    g_ptr_array_free(part.runs, TRUE);
}
