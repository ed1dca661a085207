#include "observe/clock_history.h"

#include "base/map.h"

#include <glib.h>

/* The nodes share PERIODS_MAX, but each can have PERIODS_MIN. */
enum { CLOCKS_MAX = 1 << 16, PERIODS_MAX = 1 << 18, PERIODS_MIN = 16 };

static const int64_t billion = 1000000000;

/* It lasts until the next one begins. */
typedef struct period {
    int64_t at;
    int64_t gain; /* ns, from the start of the run until `at` */
    int64_t ppb;
} period;

struct clock_history {
    GArray *nodes; /* uint32_t */
    map periods;   /* node -> GArray of period; the first one begins at 0 */
    uint32_t periods_max;
    int64_t (*kept_until)(const void *context); /* can be NULL */
    const void *context;
};

clock_history *clock_history_new(uint32_t nodes)
{
    clock_history *h = g_new0(clock_history, 1);
    h->nodes = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    map_init(&h->periods, sizeof(int64_t));
    h->periods_max = MAX(PERIODS_MAX / nodes, (uint32_t)PERIODS_MIN);
    return h;
}

static GArray *periods_of(const clock_history *h, uint32_t node)
{
    GArray **found = map_find(&h->periods, node);
    return found ? *found : NULL;
}

void clock_history_free(clock_history *h)
{
    for (guint i = 0; i < h->nodes->len; i++) {
        g_array_free(periods_of(h, g_array_index(h->nodes, uint32_t, i)), TRUE);
    }
    g_array_free(h->nodes, TRUE);
    map_clear(&h->periods);
    g_free(h);
}

static const period *period_at(const GArray *all, int64_t at)
{
    guint low = 0, high = all->len;
    while (high - low > 1) {
        const guint middle = (low + high) / 2;
        *(g_array_index(all, period, middle).at <= at ? &low : &high) = middle;
    }
    return &g_array_index(all, period, low);
}

static int64_t gain_until(const period *p, int64_t at)
{
    return p->gain + (int64_t)((__int128)(at - p->at) * p->ppb / billion);
}

void clock_history_keep(clock_history *h, int64_t (*until)(const void *), const void *context)
{
    h->kept_until = until;
    h->context = context;
}

/* If too many periods follow those that are kept, joins the older half of them in pairs. */
static void thin_out(const clock_history *h, GArray *all)
{
    const int64_t until = h->kept_until ? h->kept_until(h->context) : -1;
    period *first = &g_array_index(all, period, 0);
    const guint kept = until < 0 ? 0 : (guint)(period_at(all, until) - first) + 1;
    if (all->len - kept <= h->periods_max) {
        return;
    }
    const guint pairs = (all->len - kept) / 4;
    for (guint i = 0; i < pairs; i++) {
        period p = first[kept + 2 * i];
        const period *next = &first[kept + 2 * i + 2];
        p.ppb = (int64_t)((__int128)(next->gain - p.gain) * billion / (next->at - p.at));
        first[kept + i] = p;
    }
    g_array_remove_range(all, kept + pairs, pairs);
}

void clock_history_add(clock_history *h, uint32_t node, int64_t at, int64_t ppb)
{
    GArray *all = periods_of(h, node);
    if (all == NULL) {
        if (ppb == 0 || h->nodes->len == CLOCKS_MAX) {
            return;
        }
        const period first = {0};
        all = g_array_new(FALSE, FALSE, sizeof(period));
        g_array_append_val(all, first);
        g_array_append_val(h->nodes, node);
        *(GArray **)map_at(&h->periods, node) = all;
    }
    period *last = &g_array_index(all, period, all->len - 1);
    if (last->at == at) {
        last->ppb = ppb;
    } else if (last->ppb != ppb) {
        const period next = {at, gain_until(last, at), ppb};
        g_array_append_val(all, next);
    }
    if (all->len > h->periods_max) {
        thin_out(h, all);
    }
}

const uint32_t *clock_history_nodes(const clock_history *h, uint32_t *count)
{
    *count = h->nodes->len;
    return (const uint32_t *)(const void *)h->nodes->data;
}

int64_t clock_history_largest(const clock_history *h, uint32_t node)
{
    const GArray *all = periods_of(h, node);
    int64_t largest = 0;
    for (guint i = 0; i < all->len; i++) {
        largest = MAX(largest, ABS(g_array_index(all, period, i).ppb));
    }
    return largest;
}

int64_t clock_history_gain(const clock_history *h, uint32_t node, int64_t from, int64_t to)
{
    const GArray *all = periods_of(h, node);
    return gain_until(period_at(all, to), to) - gain_until(period_at(all, from), from);
}

/* The time at which the clock shows `by` ns more than at the time `at`. */
static __int128 time_after(const GArray *all, int64_t at, int64_t by)
{
    const __int128 local = (__int128)at + gain_until(period_at(all, at), at) + by;
    guint low = 0, high = all->len;
    while (high - low > 1) {
        const guint middle = (low + high) / 2;
        const period *p = &g_array_index(all, period, middle);
        *((__int128)p->at + p->gain <= local ? &low : &high) = middle;
    }
    const period *p = &g_array_index(all, period, low);
    return p->at + (local - p->at - p->gain) * billion / (billion + p->ppb);
}

int64_t clock_history_start(const clock_history *h, uint32_t node, int64_t end, int64_t timeout)
{
    const __int128 start = time_after(periods_of(h, node), end, -timeout);
    return (int64_t)CLAMP(start, 0, end);
}

int64_t clock_history_drift(const clock_history *h, uint32_t node, int64_t at)
{
    return period_at(periods_of(h, node), MAX(at - 1, 0))->ppb;
}

int64_t clock_history_length(const clock_history *h, uint32_t node, int64_t start, int64_t timeout,
                             int64_t known)
{
    const __int128 passed = known - start,
                   rest = timeout - passed - clock_history_gain(h, node, start, known);
    const __int128 length =
        rest < 0 ? time_after(periods_of(h, node), start, timeout) - start
                 : passed + rest * billion / (billion + clock_history_drift(h, node, known));
    return (int64_t)MIN(length, INT64_MAX);
}

int64_t clock_history_change_before(const clock_history *h, uint32_t node, int64_t at)
{
    return at > 0 ? period_at(periods_of(h, node), at - 1)->at : -1;
}
