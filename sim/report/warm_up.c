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

/* To two digits. */
static int64_t rounded_up(int64_t ns)
{
    int64_t step = 1;
    while (ns / step >= 100) {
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

/* The times of the first `count` requests, averaged over the runs; g_free(). */
static int64_t *average(const warm_up *w, size_t count)
{
    int64_t *means = g_new0(int64_t, count + 1);
    for (size_t k = 0; k < count; k++) {
        __int128 sum = 0;
        for (guint i = 0; i < w->runs->len; i++) {
            sum += g_array_index((const GArray *)w->runs->pdata[i], timed_request, k).took;
        }
        means[k] = (int64_t)(sum / w->runs->len);
    }
    return means;
}

/* The mean time of the requests of each run from index `first` up to before `end`. */
static estimate mean_between(const warm_up *w, size_t first, size_t end)
{
    moments m = {0};
    for (guint i = 0; i < w->runs->len; i++) {
        __int128 sum = 0;
        for (size_t k = first; k < end; k++) {
            sum += g_array_index((const GArray *)w->runs->pdata[i], timed_request, k).took;
        }
        moments_add(&m, mean_of(sum, (int64_t)(end - first)));
    }
    return moments_estimate(&m);
}

/* The halves of a steady change differ much less than its ends, and MSER-5 does not notice it. With
 * several runs, the intervals show that even a tenth more is not by chance. */
static bool is_longer(estimate a, estimate b)
{
    return a.runs == 1 ? a.value > 1.5 * b.value : a.value > 1.1 * b.value && a.low > b.high;
}

/* Compares the two halves of the requests after the cut. */
static void find_change(const warm_up *w, warm_up_result *result)
{
    size_t first = result->cut, count = result->requests - first;
    estimate early = mean_between(w, first, first + count / 2);
    estimate late = mean_between(w, first + count / 2, first + count);
    result->changes = is_longer(early, late) || is_longer(late, early);
    for (size_t i = 0; i < WARM_UP_PARTS; i++) {
        result->parts[i] = mean_between(w, first + count * i / WARM_UP_PARTS,
                                        first + count * (i + 1) / WARM_UP_PARTS);
    }
}

/* The time by which every run has made its first `cut` requests. Later requests can be at the same
 * time as these, but `warm_up` must be after them. */
static int64_t time_after(const warm_up *w, size_t cut)
{
    int64_t until = 0;
    for (guint i = 0; cut > 0 && i < w->runs->len; i++) {
        const timed_request *first_kept =
            &g_array_index((const GArray *)w->runs->pdata[i], timed_request, cut);
        until = MAX(until, MAX(first_kept[0].at, first_kept[-1].at + 1));
    }
    return rounded_up(until);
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

void warm_up_find(const warm_up *w, warm_up_result *result)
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
    int64_t *means = average(w, result->requests);
    result->cut = warm_up_length(means, result->requests);
    result->all = mean_from(w, INT64_MIN);
    if (result->cut < result->requests) {
        find_change(w, result);
        result->until = time_after(w, result->cut);
        result->rest = mean_from(w, result->until);
        for (guint i = 0; i < w->runs->len; i++) {
            int64_t hidden = hidden_wait(w->runs->pdata[i], result->until);
            result->hidden = MAX(result->hidden, hidden);
        }
        if (result->rest.runs < result->runs) {
            result->cut = result->requests;
        }
    }
    g_free(means);
}
