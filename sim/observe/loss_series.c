#include "observe/loss_series.h"

#include "base/map.h"

#include <glib.h>

enum { SERIES_MAX = 1 << 14, OPEN_MAX = 1 << 16, LOSSES_MAX = 1 << 18, BOTH_DIRECTIONS = 3 };

typedef struct open_series {
    loss_series series;
    uint32_t kept;    /* 1 + its index in `all`; 0: it is not kept */
    uint32_t arrived; /* a bit for each direction, since the last loss */
} open_series;

typedef struct counted_loss {
    uint64_t record;
    uint32_t series; /* index in `all` */
    uint32_t count;  /* of its series, with this loss */
} counted_loss;

struct series_log {
    GArray *all;    /* loss_series */
    GArray *losses; /* counted_loss */
    map open;       /* pair of nodes -> open_series */
    uint64_t longest;
};

series_log *series_log_new(void)
{
    series_log *log = g_new0(series_log, 1);
    log->all = g_array_new(FALSE, FALSE, sizeof(loss_series));
    log->losses = g_array_new(FALSE, FALSE, sizeof(counted_loss));
    map_init(&log->open, sizeof(open_series));
    return log;
}

void series_log_free(series_log *log)
{
    if (log) {
        g_array_free(log->all, TRUE);
        g_array_free(log->losses, TRUE);
        map_clear(&log->open);
    }
    g_free(log);
}

static void add_loss(series_log *log, open_series *open, const record *lost)
{
    if (open->series.count++ == 0) {
        open->series.first = *lost;
        open->series.first.body = NULL;
        open->series.ended_at = INT64_MAX;
    }
    open->arrived = 0;
    if (open->kept > 0) {
        g_array_index(log->all, loss_series, open->kept - 1) = open->series;
    } else if (log->all->len < SERIES_MAX || open->series.count > log->longest) {
        g_array_append_val(log->all, open->series);
        open->kept = log->all->len;
    }
    if (open->kept > 0 && log->losses->len < LOSSES_MAX) {
        const counted_loss loss = {lost->number, open->kept - 1, (uint32_t)open->series.count};
        g_array_append_val(log->losses, loss);
    }
    log->longest = MAX(log->longest, open->series.count);
}

void series_log_add(series_log *log, const record *r)
{
    const uint64_t pair = (uint64_t)MIN(r->node, r->peer) << 32 | MAX(r->node, r->peer);
    const bool is_loss = r->kind == RECORD_LOST;
    open_series *open = is_loss && map_count(&log->open) < OPEN_MAX ? map_at(&log->open, pair)
                                                                    : map_find(&log->open, pair);
    if (open && is_loss) {
        add_loss(log, open, r);
    } else if (open) {
        open->arrived |= r->node < r->peer ? 1 : 2;
        if (open->arrived == BOTH_DIRECTIONS) {
            if (open->kept > 0) {
                g_array_index(log->all, loss_series, open->kept - 1).ended_at = r->at;
            }
            map_take(&log->open, pair, NULL);
        }
    }
}

/* The kept series as they were at this moment. To be freed. */
static loss_series *series_until(const series_log *log, moment_of_run until)
{
    loss_series *all = g_memdup2(log->all->data, log->all->len * sizeof *all);
    const counted_loss *losses = (const counted_loss *)(const void *)log->losses->data;
    const bool knows_counts =
        log->losses->len < LOSSES_MAX || losses[LOSSES_MAX - 1].record >= until.record;
    for (guint i = 0; i < log->all->len; i++) {
        all[i].ended_at = MIN(all[i].ended_at, until.at);
        all[i].count = knows_counts ? 1 : all[i].count;
    }
    for (guint i = 0; knows_counts && i < log->losses->len && losses[i].record < until.record;
         i++) {
        all[losses[i].series].count = losses[i].count;
    }
    return all;
}

static bool fits(const loss_series *series, uint64_t until, int64_t length)
{
    return series->first.number < until && series->ended_at - series->first.at >= length;
}

uint32_t series_log_find(const series_log *log, moment_of_run until, int64_t length,
                         loss_series *found, uint32_t max)
{
    loss_series *all = series_until(log, until);
    const loss_series *longest = NULL;
    for (guint i = 0; i < log->all->len; i++) {
        if (fits(&all[i], until.record, length) &&
            (longest == NULL || all[i].count >= longest->count)) {
            longest = &all[i];
        }
    }
    uint32_t count = 0;
    if (longest) {
        found[count++] = *longest;
    }
    for (guint i = log->all->len; i-- > 0;) {
        if (fits(&all[i], until.record, length) && &all[i] != longest && count++ < max) {
            found[count - 1] = all[i];
        }
    }
    g_free(all);
    return count;
}
