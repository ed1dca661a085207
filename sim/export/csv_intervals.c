/*
 * The table of intervals: waiting for a lock and holding it; late, crashed, paused and partitioned
 * nodes; links that are cut. An interval is selected if it overlaps the selected time and its node
 * is selected. Selected types of records do not matter.
 */
#include "observe/intervals.h"
#include "export/csv.h"
#include "export/export.h"

typedef struct table {
    csv *csv;
    const window *window;
    intervals *intervals;
} table;

static bool is_selected(const table *t, const interval *ended)
{
    bool anywhere = ended->kind == INTERVAL_CUT && (ended->node == NOBODY || ended->peer == NOBODY);
    return ended->kind <= INTERVAL_CUT && window_overlaps(t->window, ended->from, ended->to) &&
           (anywhere || window_has_node(t->window, ended->node) ||
            (ended->kind == INTERVAL_CUT && window_has_node(t->window, ended->peer)));
}

static void on_interval(void *self, const interval *ended)
{
    const table *t = self;
    csv *c = t->csv;
    bool is_lock = ended->kind == INTERVAL_WAITING || ended->kind == INTERVAL_HOLDING;
    if (!is_selected(t, ended)) {
        return;
    }
    csv_word(c, interval_name(ended->kind));
    csv_node(c, ended->node);
    csv_node(c, ended->kind == INTERVAL_CUT ? ended->peer : NOBODY);
    csv_node(c, is_lock ? ended->resource : NOBODY);
    csv_node(c, ended->client < 0 ? NOBODY : (uint32_t)ended->client);
    csv_time(c, ended->from);
    csv_time(c, ended->to);
    csv_record(c, ended->first);
    csv_record(c, ended->last);
    csv_node(c, ended->kind == INTERVAL_PARTITIONED ? ended->resource : NOBODY);
    csv_row(c);
}

static void *begin(FILE *file, const world *w, const export_about *about)
{
    table *t = g_new0(table, 1);
    t->csv = csv_new(file, "kind,node,peer,resource,process,from_ns,from_s,to_ns,to_s,first_record,"
                           "last_record,node_group");
    t->window = about->window;
    t->intervals = intervals_new(w, on_interval, t);
    return t;
}

static void on_record(void *self, const world *w, const record *r, bool selected)
{
    (void)w;
    (void)selected;
    table *t = self;
    intervals_record(t->intervals, r);
}

static void end(void *self, const world *w, const export_end *how)
{
    (void)w;
    table *t = self;
    intervals_end(t->intervals, how->ended_at);
    intervals_free(t->intervals);
    csv_cut(t->csv, export_cut(how));
    csv_close(t->csv);
    g_free(t);
}

const exporter export_csv_intervals = {
    .name = "csv-intervals",
    .extension = ".intervals.csv",
    .title = "table: when clients wait and hold, when nodes and links have failed",
    .begin = begin,
    .on_record = on_record,
    .end = end,
};
