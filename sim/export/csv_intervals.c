/*
 * The table of intervals: waiting for a resource or a lock within a node, and holding it; late,
 * crashed, paused and partitioned nodes; links that are cut. An interval is selected if it overlaps
 * the selected time and its node is selected.
 */
#include "observe/intervals.h"
#include "export/csv.h"
#include "export/export.h"
#include "observe/local_locks.h"

#include <string.h>

typedef struct table {
    csv *csv;
    const window *window;
    intervals *intervals;
    local_locks *locks;
    int64_t last_at; /* time of the last record */
} table;

static bool is_selected(const table *t, const interval *ended)
{
    bool anywhere = ended->kind == INTERVAL_CUT && (ended->node == NOBODY || ended->peer == NOBODY);
    return ended->kind <= INTERVAL_CUT && window_overlaps(t->window, ended->from, ended->to) &&
           (anywhere || window_has_node(t->window, ended->node) ||
            (ended->kind == INTERVAL_CUT && window_has_node(t->window, ended->peer)));
}

/* `lock`: the name of a lock within a node; NULL for other intervals. */
static void add_row(void *self, const interval *ended, const char *lock)
{
    const table *t = self;
    csv *c = t->csv;
    bool is_lock = ended->kind == INTERVAL_WAITING || ended->kind == INTERVAL_HOLDING;
    /* Calls count the processes of the node, a lock service those of the scenario. */
    uint32_t client = ended->client < 0 ? NOBODY : (uint32_t)ended->client;
    if (!is_selected(t, ended)) {
        return;
    }
    csv_word(c, interval_name(ended->kind));
    csv_node(c, ended->node);
    csv_node(c, ended->kind == INTERVAL_CUT ? ended->peer : NOBODY);
    csv_node(c, is_lock && lock == NULL ? ended->resource : NOBODY);
    csv_node(c, lock ? client : NOBODY);
    csv_time(c, ended->from);
    csv_time(c, ended->to);
    csv_record(c, ended->first);
    csv_record(c, ended->last);
    csv_node(c, ended->kind == INTERVAL_PARTITIONED ? ended->resource : NOBODY);
    csv_text(c, lock ? lock : "");
    csv_node(c, lock ? NOBODY : client);
    csv_word(c, ended->kind != INTERVAL_HOLDING ? NULL : ended->reads ? "shared" : "exclusive");
    csv_row(c);
}

static void on_interval(void *self, const interval *ended)
{
    add_row(self, ended, NULL);
}

/* The interval can end at any time, so there must be room for the longest one. */
static uint64_t row_size(const void *self, const interval *open)
{
    enum { ROW_SIZE = 98 }; /* if the interval begins within 10 s */
    uint64_t size = ROW_SIZE + (open->kind == INTERVAL_HOLDING ? strlen("exclusive") : 0);
    for (int64_t seconds = open->from / 1000000000; seconds >= 10; seconds /= 10) {
        size += 2; /* a digit in from_ns and in from_s */
    }
    return is_selected(self, open) ? size : 0;
}

static void *begin(FILE *file, const world *w, const export_about *about)
{
    table *t = g_new0(table, 1);
    t->csv = csv_new(file, "kind,node,peer,resource,process,from_ns,from_s,to_ns,to_s,first_record,"
                           "last_record,node_group,lock,client,mode");
    t->window = about->window;
    t->intervals = intervals_new(w, on_interval, t);
    intervals_pair_answers(t->intervals, w);
    intervals_count_sizes(t->intervals, row_size);
    t->locks = local_locks_new(add_row, t);
    return t;
}

static void on_record(void *self, const world *w, const record *r, bool selected)
{
    (void)selected;
    table *t = self;
    t->last_at = r->at;
    intervals_record(t->intervals, r);
    local_locks_record(t->locks, w, r);
}

static void end(void *self, const world *w, const export_end *how)
{
    (void)w;
    table *t = self;
    intervals_end(t->intervals, how->ended_at);
    intervals_free(t->intervals);
    local_locks_end(t->locks, how->ended_at);
    local_locks_free(t->locks);
    csv_cut(t->csv, export_cut(how));
    csv_close(t->csv);
    g_free(t);
}

static uint64_t size(const void *self)
{
    const table *t = self;
    uint64_t open = t->last_at >= t->window->from ? intervals_open_size(t->intervals) : 0;
    return lines_size(&t->csv->out) + open;
}

const exporter export_csv_intervals = {
    .name = "csv-intervals",
    .extension = ".intervals.csv",
    .title = "table: when clients wait for and hold locks; failed nodes and links",
    .lacks_types = true,
    .begin = begin,
    .on_record = on_record,
    .end = end,
    .size = size,
};
