/*
 * The table of metrics: everything that can be measured in a run, described once. The summary of a
 * run, its JSON object, the results database, CSV files, reports and plots loop over this table.
 *
 * To add a metric: count it (metrics.c), and describe it here (metric_table.c).
 */
#ifndef DASIM_OBSERVE_METRIC_TABLE_H
#define DASIM_OBSERVE_METRIC_TABLE_H

#include "observe/metrics.h"

#include <glib.h>

/*
 * A value is a fraction, so that the mean over several runs can be computed exactly: sum of the
 * numerators / sum of the denominators. For example messages / entries, or the sum of all waiting
 * times / their number. The denominator of a plain count is 1. The value 0 / 0 means that the run
 * has no such metric: a run without a lock has no waiting time.
 */
typedef struct metric_value {
    int64_t numerator, denominator;
    const histogram *times; /* the distribution of a duration; else NULL */
} metric_value;

enum { METRIC_TITLE_MAX = 23 };

/* How the summary of a run shows a metric. */
typedef enum metric_line {
    LINE_IF_NOT_ZERO, /* on a line of its own, unless the value is 0 */
    LINE_ALWAYS,      /* on a line of its own, if the run has this metric */
    LINE_WITH_OTHERS  /* on a line that combines several metrics: run/summary_metrics.c */
} metric_line;

typedef struct metric_kind {
    const char *name;  /* "waiting_ns": for programs, databases and options */
    const char *title; /* "waiting time": for people; mostly up to METRIC_TITLE_MAX characters */
    const char *help;  /* the definition, in one sentence without a full stop */
    const char *unit;  /* "ns", "ppm", "per_second" or "": a plain number */
    int decimals;      /* that are printed */
    bool less_is_better;
    bool has_histogram; /* a duration; the summary shows it in the table of durations */
    metric_line line;
    metric_value (*read)(const metrics *m); /* NULL: of a scenario; call metric_read() */
} metric_kind;

/* The names of the metrics whose sum is "messages_lost". */
#define METRIC_LOSSES                                                                              \
    "messages_lost_by_chance", "messages_lost_in_queues", "messages_lost_by_faults"

const metric_kind *metric_all(void);              /* ends with an entry without a name */
const metric_kind *metric_find(const char *name); /* NULL: unknown */
metric_value metric_read(const metric_kind *kind, const metrics *m);

/* A scenario can have metrics of its own, see measure() in the scenario language. They follow those
 * of dasim in the table, from the moment when the scenario or its results are loaded. `unit`: "ns"
 * or "". NULL: there are too many, or the name is invalid or that of a metric of dasim. */
enum { OWN_METRICS_MAX = 200 };
const metric_kind *metric_learn(const char *name, const char *help, const char *unit,
                                bool less_is_better);
/* The sweeps of a database can have more names together than one scenario. After this call, the
 * table has room for them. Earlier results of the functions above stay readable. */
enum { STORED_METRICS_MAX = 5000 };
void metric_make_room(void);
/* A database can be older than a metric of dasim, and have a measure of a scenario with its name.
 * Returns whether this unit or direction shows that. */
bool metric_has_taken_name(const char *name, const char *unit, bool less_is_better);
/* Like metric_learn(), for a process that only reads results: such a measure replaces the metric
 * of dasim. */
void metric_learn_stored(const char *name, const char *help, const char *unit, bool less_is_better);
bool metric_can_learn(const char *name); /* small letters, digits and _ */
bool metric_is_own(const metric_kind *kind);
/* Sets the value in this run. A histogram belongs to `m` from now on. */
void metric_set_own(metrics *m, const metric_kind *kind, metric_value value);
void metric_clear_own(metrics *m);

/* Appends the value as a decimal number: "2.625"; nothing if the denominator is 0. */
void metric_append_value(GString *text, const metric_kind *kind, metric_value value);

/* The columns that describe a distribution: mean, min, p50, p90, p99, max. */
enum { DISTRIBUTION_COLUMNS = 6 };
extern const char *const distribution_columns[DISTRIBUTION_COLUMNS];
/* Returns false if the histogram has too few samples for this column: a percentile q needs at least
 * 1 / (1 - q) samples, so the 99th percentile needs 100. With fewer, it would be the maximum. */
bool distribution_value(const histogram *h, size_t column, int64_t *value);

#endif
