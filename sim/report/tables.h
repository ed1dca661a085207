/*
 * The tables that describe a sweep. `dasim sweep` prints some of them in a terminal (summary.c);
 * `dasim report` writes all of them as Markdown (report.c).
 */
#ifndef DASIM_REPORT_TABLES_H
#define DASIM_REPORT_TABLES_H

#include "report/analysis.h"
#include "report/numbers.h"
#include "report/text_table.h"

/* The unit in which tables show a metric. */
number_unit report_unit(const analysis *a, const analysis_metric *m);
/* "waiting time in ms" */
char *report_title(const analysis *a, const analysis_metric *m);

/* The label of a cell; "all runs" if it is "". */
const char *report_cell_name(const char *label);

struct sqlite3_stmt;

/* A table whose rows come from a query; ?1 is a JSON array with the IDs of the cells. */
typedef struct query_table {
    const char *sql, *align, *titles[5]; /* align: see text_table_new(); titles: end with NULL */
    /* Adds a row; NULL: the texts of the columns. */
    void (*add)(text_table *t, const analysis *a, struct sqlite3_stmt *row);
} query_table;

/* Appends nothing if there are no rows. Returns false and an error if the database cannot be
 * read. */
bool report_append_query(store *s, const analysis *a, const query_table *from,
                         text_table_style style, GString *out, GError **error);

/* Calls `take` for each row of such a query. */
bool report_each_row(store *s, const analysis *a, const char *sql,
                     void (*take)(void *into, struct sqlite3_stmt *row), void *into,
                     GError **error);

/* const analysis_metric *: those of the NULL-terminated list of names. NULL: the most important
 * ones that have values. */
GPtrArray *report_choose_metrics(const analysis *a, const char *const *names);

/* The same for comparisons. If messages were in flight when runs ended, nobody has answered them.
 * Then their number says more about the end than about the algorithm, and is left out unless it was
 * chosen or is all there is. */
GPtrArray *report_choose_compared(const analysis *a, const char *const *names);

/* One row for each cell: number of runs, the chosen metrics, verdicts. */
void report_append_cells(const analysis *a, const char *const *names, text_table_style style,
                         GString *out);
/* Lists those of the `chosen` metrics that have a mean with estimate.is_skewed. */
void report_explain_skewed(const analysis *a, const GPtrArray *chosen, GString *out);

/* One row for each cell: mean, median, 90th and 99th percentile of a metric, with intervals. */
void report_append_metric(const analysis *a, const analysis_metric *m, text_table_style style,
                          GString *out);

/* The marks that tables of comparisons contain. */
typedef struct comparison_marks {
    bool lacks_runs;      /* a row leaves out runs */
    bool mixes_elections; /* the times to agree of a row are of different numbers of elections */
    bool mixes_faults;    /* the cells of a row have had different faults */
    GPtrArray *unchecked; /* char *: a best value and the properties for which it was not checked,
                           * "raft: agreement_on_leader"; NULL: there is none */
    bool can_expect;      /* `expect` may be able to add one of these checks */
} comparison_marks;

/* One row for each group of cells: the compared values, which is best, and whether the difference
 * is significant. Adds to `marks`; report_explain_marks() explains them, and frees their list. */
void report_append_comparison(const analysis *a, const analysis_comparison *c,
                              const analysis_metric *m, text_table_style style,
                              comparison_marks *marks, GString *out);
void report_explain_marks(comparison_marks marks, GString *out);

/* Names those of these metrics (analysis_metric *) that have censored times, if there are any. */
void report_explain_censored(const analysis *a, const GPtrArray *shown, GString *out);

/* Returns true if analysis_excluded() gives this reason for a cell. */
bool report_has_excluded(const analysis *a, const char *reason);
/* Explains the marks such as "failed" and "given up" that the comparisons of these metrics
 * (analysis_metric *) have. */
void report_explain_missing(const analysis *a, const GPtrArray *compared, GString *out);

/* The verdicts that are not as expected, and the runs that failed. Similar ones are one row: their
 * number, and the shortest run with the command that repeats it. Appends nothing if there are none.
 * Returns false and an error if the database cannot be read. */
bool report_append_failures(store *s, const analysis *a, text_table_style style, GString *out,
                            GError **error);

/* In how many runs was each expected property violated, and each case of `reach` seen? The share of
 * the runs has its interval. Like report_append_chaos(). */
bool report_append_violations(store *s, const analysis *a, text_table_style style, GString *out,
                              GError **error);

/* Runs of one cell, or of several. */
typedef struct tally {
    uint64_t count, runs; /* `count` of the `runs` have the violation, or reach the case */
    uint64_t undecided;   /* further runs without a verdict */
    uint64_t failed;      /* those of `undecided` that have no result at all */
    uint64_t untested;    /* those of `runs` that had nothing to check */
    uint64_t incomplete;  /* those of `runs` that could have reached the case if they had gone on */
} tally;

/* A row of that table. */
typedef struct report_share {
    char *property, *label; /* "agreement", "agreement (of the scenario)" */
    guint cell;             /* index in analysis.cells */
    tally n;
    estimate share; /* of all runs, also the undecided ones; within 0 .. 1 */
} report_share;

/* A report_share for each property and each cell that has tested it, sorted by label. NULL and an
 * error if the database cannot be read. */
GArray *report_read_shares(store *s, const analysis *a, GError **error);

/* The number of runs of a cell that never tested a property, if it is not 0: {"agreement":3}. */
bool report_append_untested_json(store *s, int64_t cell, GString *out, GError **error);
/* The properties of dasim that the scenario of a cell replaces: ["agreement"]. */
bool report_append_replaced_json(store *s, int64_t cell, GString *out, GError **error);
/* The cases of a cell as a JSON object: {"two candidates":{"runs":100,"reached":3,"seed":17}}. The
 * seed is that of the first run, or null. */
bool report_append_cases_json(store *s, int64_t cell, GString *out, GError **error);
bool report_append_cases(store *s, const analysis *a, text_table_style style, GString *out,
                         GError **error);

/* How many runs has a limit ended, and which limit? Appends nothing if there are none. */
bool report_append_limits(store *s, const analysis *a, text_table_style style, GString *out,
                          GError **error);

/* In how many runs did a fault of the scenario not happen? Appends nothing if all happened. */
bool report_append_missed_faults(store *s, const analysis *a, text_table_style style, GString *out,
                                 GError **error);
/* In how many runs did it happen only in part, such as 46 of 50 requests? */
bool report_append_partial_faults(store *s, const analysis *a, text_table_style style, GString *out,
                                  GError **error);
/* The same for one cell, as JSON: [{"line":7,"runs":3,"seed":17}]. */
bool report_append_missed_faults_json(store *s, int64_t cell, GString *out, GError **error);
/* How many runs have a remark in their summary? Appends nothing if there is none. */
bool report_append_remarks(store *s, const analysis *a, text_table_style style, GString *out,
                           GError **error);
/* The same for one cell, as JSON: [{"kind":"no_requests","label":...,"runs":3,"seed":1,...}]. */
bool report_append_remarks_json(store *s, int64_t cell, GString *out, GError **error);
/* Appends the text that a query returns. ?1 is the cell. */
bool report_append_cell_query(store *s, const char *sql, int64_t cell, GString *out,
                              GError **error);

/* The kinds of faults that --chaos caused, and what the nodes did at that moment. Appends nothing
 * if no run had chaos. Returns false and an error if the database cannot be read. */
bool report_append_chaos(store *s, const analysis *a, text_table_style style, GString *out,
                         GError **error);

typedef bool (*report_part)(store *s, const analysis *a, text_table_style style, GString *out,
                            GError **error);
/* Appends `heading` and a part of the report, or nothing if the part is empty. */
bool report_append_part(store *s, const analysis *a, const char *heading, report_part append,
                        text_table_style style, GString *out, GError **error);

#endif
