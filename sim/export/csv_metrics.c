/*
 * The table of metrics. They always describe the whole run, so no part can be selected. Names
 * are those of `dasim run --json`. The column `of` names a part of the metric: the type of a
 * message, or a column of a distribution such as "p90".
 */
#include "export/csv.h"
#include "export/export.h"
#include "observe/stack_name.h"
#include "observe/metric_table.h"

typedef struct table {
    csv *csv;
    metrics *metrics;
    observer observer;
} table;

static void *begin(FILE *file, const world *w, const export_about *about)
{
    table *t = g_new0(table, 1);
    t->csv = csv_new(file, "metric,of,value");
    t->metrics = metrics_new(w, about->warm_up, about->duration);
    t->observer = metrics_observer(t->metrics);
    return t;
}

static void on_record(void *self, const world *w, const record *r, bool selected)
{
    (void)selected;
    const table *t = self;
    if (!world_is_in_epilogue(w)) {
        t->observer.on_record(t->observer.self, w, r);
    }
}

static void put(csv *c, const char *metric, const char *of, int64_t value)
{
    csv_word(c, metric);
    csv_word(c, of);
    csv_number(c, value);
    csv_row(c);
}

static void put_distribution(csv *c, const char *metric, const histogram *h)
{
    put(c, metric, "count", (int64_t)histogram_count(h));
    for (size_t column = 0; column < DISTRIBUTION_COLUMNS; column++) {
        int64_t value;
        if (distribution_value(h, column, &value)) {
            put(c, metric, distribution_columns[column], value);
        }
    }
}

/* No row if the run does not have this metric. */
static void put_metric(csv *c, const metric_kind *kind, metric_value value)
{
    if (value.times) {
        put_distribution(c, kind->name, value.times);
    } else if (value.denominator > 0) {
        g_string_truncate(c->scratch, 0);
        metric_append_value(c->scratch, kind, value);
        csv_word(c, kind->name);
        csv_word(c, NULL);
        csv_word(c, c->scratch->str);
        csv_row(c);
    }
}

static void put_messages(csv *c, const world *w, const metrics *m)
{
    uint32_t count;
    const message_count *all = metrics_messages(m, &count);
    for (uint32_t i = 0; i < count; i++) {
        const dasim_algorithm *a = world_config_of(w)->stack[all[i].component].algorithm;
        char *of = g_strdup_printf("%s.%s",
                                   stack_component_name(world_config_of(w), all[i].component).text,
                                   a->messages[all[i].type].name);
        put(c, "sent", of, (int64_t)all[i].sent);
        put(c, "received", of, (int64_t)all[i].received);
        put(c, "lost", of, (int64_t)all[i].lost);
        put(c, "bytes", of, (int64_t)all[i].bytes);
        g_free(of);
    }
}

static void end(void *self, const world *w, const export_end *how)
{
    table *t = self;
    if (how->has_fault) {
        metrics_note_fault(t->metrics, how->first_fault_at);
    }
    if (how->faults_stop.first > 0) {
        metrics_note_stop(t->metrics);
    }
    metrics_end(t->metrics, how->worked_until);
    if (export_last_status(how) != RUN_DONE && how->epilogue.record == 0) {
        recovery_note_cut(t->metrics->recovery);
    }
    put(t->csv, "ended_early", NULL, export_cut(how) != NULL);
    put(t->csv, "ended_at_ns", NULL, how->ended_at);
    put(t->csv, "records", NULL, (int64_t)how->records);
    for (const metric_kind *kind = metric_all(); kind->name; kind++) {
        put_metric(t->csv, kind, metric_read(kind, t->metrics));
    }
    put_messages(t->csv, w, t->metrics);
    metrics_free(t->metrics);
    csv_close(t->csv);
    g_free(t);
}

const exporter export_csv_metrics = {
    .name = "csv-metrics",
    .extension = ".metrics.csv",
    .title = "table: the metrics, as in the summary",
    .is_whole = true,
    .begin = begin,
    .on_record = on_record,
    .end = end,
};
