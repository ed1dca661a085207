/*
 * The results of one sweep, read from its database: the cells, and the metrics of all their runs in
 * the order of the seeds. All tables and figures are made from this.
 */
#ifndef DASIM_REPORT_ANALYSIS_H
#define DASIM_REPORT_ANALYSIS_H

#include "observe/censored_times.h"
#include "observe/measured_work.h"
#include "script/units.h"
#include "statistics/statistics.h"
#include "sweep/result.h"
#include "sweep/store.h"

#define ANALYSIS_CHAOS "--chaos"
#define ANALYSIS_MODULES "modules"

/* Requests or messages that metrics leave out, and that no verdict shows. */
typedef struct analysis_gap {
    const char *source; /* the metric that counts them, or the kind of the remark about them */
    const char *words;  /* "3 of 10 runs WORDS" in a figure */
    const char *mark, *explanation; /* of a cell that takes no part in comparisons of `affected` */
    const char *affected[12];
} analysis_gap;
enum { ANALYSIS_GAPS = 12 };
extern const analysis_gap analysis_gaps[ANALYSIS_GAPS];

/* In how many runs has the nth fault of this line of the scenario not happened? */
typedef struct missed_count {
    int64_t line, nth;
    uint64_t runs;
} missed_count;

typedef struct analysis_cell {
    int64_t id;  /* in the database */
    char *label; /* "nodes=4 loss=1%": in what it differs from other cells; "" for a single one */
    char *settings; /* " --set nodes=4 --set loss=1%", quoted for a shell */
    /* char *: name, value, name, value, ... of the parameters that at least one cell sets. The
     * other cells have the default. If cells differ in something else, it is here, too:
     * ANALYSIS_CHAOS has the value of this option, ANALYSIS_MODULES is "old" if a later cell has
     * the results of newer modules. */
    GPtrArray *parameters;
    GPtrArray *defaults; /* the same for the parameters that no cell sets */
    char *builds;        /* the digests of its modules, in hexadecimal, separated by commas */
    guint newer_builds;  /* that other cells have of one of its modules */
    char *algorithm;     /* that the clients use: the top of the stack */
    bool has_defaults;   /* of its parameters, so its published costs apply */
    uint32_t nodes;
    uint32_t together;    /* resources for one entry; see cell_facts in sweep/cells.h */
    GArray *seeds;        /* uint64_t, ascending: the runs that have a result */
    GArray *failed_seeds; /* uint64_t, ascending: the runs that have none */
    uint64_t unexpected, inconclusive, failed; /* runs with an unexpected verdict, ... */
    /* Runs that violate a liveness property, whether or not that is expected: for example, clients
     * wait forever. What never ended is in no mean, so the fewer requests were granted, the shorter
     * the waiting times can seem. */
    uint64_t stalled;
    /* Other runs that ended, without a limit, before a liveness property was decided: for example,
     * a client still waits. Their means have the same gap. */
    uint64_t undecided;
    GPtrArray *violated; /* char *: the other properties that a run violates, expected or not */
    uint64_t violating;  /* runs that violate one of these */
    GPtrArray *checked;  /* char *: the properties that hold or are violated in at least one run */
    GPtrArray *reported; /* char *: the same, or inconclusive */
    uint64_t limited;    /* runs that a limit has ended, for example `events` */
    uint64_t asserted;   /* runs that a failed assertion or a wrong module has ended */
    uint64_t not_agreed, not_recovered; /* runs in which these metrics are not 0 */
    uint64_t unanswered;                /* runs that have left a request without an answer */
    uint64_t missed;                    /* runs in which a fault of the scenario did not happen */
    GArray *missed_faults;              /* missed_count, sorted by line and nth */
    GPtrArray *chaos_kinds;             /* char *: the kinds of faults that --chaos has drawn */
    uint64_t gaps[ANALYSIS_GAPS];       /* runs with each gap */
    uint64_t censored[TIME_KINDS];      /* runs with a censored time of each kind */
} analysis_cell;

enum { ANALYSIS_QUANTILES = 3 };
extern const uint32_t analysis_quantiles[ANALYSIS_QUANTILES]; /* ppm: 50, 90 and 99 % */

/* The values of one metric in one cell. */
typedef struct analysis_values {
    GArray *runs;      /* observation, one for each seed, 0 / 0 if the run has no value; or NULL */
    histogram *merged; /* the values of all runs; NULL if no run has a histogram */
    estimate quantiles[ANALYSIS_QUANTILES];   /* of `merged` */
    bool has_enough_runs[ANALYSIS_QUANTILES]; /* see quantile_has_enough_runs() */
    double max;                               /* no value can be larger; INFINITY: no limit */
} analysis_values;

typedef struct analysis_metric {
    const metric_kind *kind;
    analysis_values *cells; /* same indexes as analysis.cells */
    /* A run has a value other than 0, or any value of measure(). False if the metric only repeats
     * "messages_lost". */
    bool is_notable;
} analysis_metric;

typedef struct analysis {
    char *scenario, *question, *version, *digest;
    guint versions;     /* as in analysis_scenario */
    bool is_latest;     /* of these */
    char *rebuilt;      /* a module of which a later sweep has another build; NULL: none */
    GPtrArray *cells;   /* analysis_cell * */
    GPtrArray *metrics; /* analysis_metric *, in the order of metric_all() */
    GPtrArray *varied;  /* char *, borrowed: names of parameters that differ between the cells; the
                         * one that changes most slowly comes first */
} analysis;

/* IDs of all sweeps of the database, int64_t, ascending. NULL and an error if it cannot be read. */
GArray *analysis_sweeps(store *s, GError **error);
typedef struct analysis_scenario {
    char *name, *digest;
    guint versions; /* number of sweeps with this name: it is more than 1 if the file has changed */
    char *question;
} analysis_scenario;
/* The analysis_scenario of each sweep of the database, in the same order. */
GArray *analysis_scenarios(store *s, GError **error);
/* Reads all cells of a sweep. NULL and an error if the database cannot be read. */
analysis *analysis_of_sweep(store *s, int64_t sweep, GError **error);
/* Reads only the given cells (int64_t, one or more of the same sweep), in this order. */
analysis *analysis_of_cells(store *s, const GArray *cells, GError **error);
void analysis_free(analysis *a); /* NULL is allowed */

/* The value of a parameter in a cell; NULL if the cell does not have it, or no cell sets it. */
const char *analysis_parameter(const analysis_cell *c, const char *name);
/* The same, but "none" for a cell without ANALYSIS_CHAOS, and "new" without ANALYSIS_MODULES. */
const char *analysis_value(const analysis_cell *c, const char *name);
/* The value of a parameter for a table or a legend: an empty one is two quotation marks. */
const char *analysis_visible(const char *value);
/* The value of a parameter that no cell sets; NULL if the cell has no such parameter. */
const char *analysis_default(const analysis_cell *c, const char *name);

/* uint64_t, ascending: the seeds of all runs, also of those that failed. To be freed. */
GArray *analysis_all_seeds(const analysis_cell *c);

/* The random faults of --chaos, for example "crash,loss"; NULL: none. */
const char *analysis_chaos(const analysis_cell *c);

/* For lists of properties: returns true if the list has this name. */
bool analysis_has_name(GPtrArray *names, const char *name);
/* Appends `before` and "a, b, c", unless the list is empty. */
void analysis_append_names(GString *out, const char *before, const GPtrArray *names);

/* Part of the reading: sets `varied` and the labels. */
void analysis_find_differences(analysis *a);
/* "nodes=4 loss=1%": all parameters that differ between cells, except `omitted`, which can be
 * NULL. */
char *analysis_label(const analysis *a, const analysis_cell *c, const char *omitted);
/* Reads the value of a parameter: a number, with or without a unit. Returns false if it is none. */
bool analysis_parse_number(const char *text, dimension *d, double *value);
/* For one of several labels: replaces an empty one, which a table would call "all runs". */
void analysis_name_defaults(char **label);
/* All parameters except `omitted`, also those that are the same in all cells. */
char *analysis_other_parameters(const analysis_cell *c, const char *omitted);

/* The mean over all runs: the ratio of the sums, with its 95 % interval. */
estimate analysis_mean(const analysis_values *v);
/* Returns false if no run of the cell has a value. */
bool analysis_has_values(const analysis_values *v);
/* A quantile of all values of all runs; `index` is that of analysis_quantiles[]. Returns false if
 * there are too few values or runs to know it (see statistics.h). */
bool analysis_quantile(const analysis_values *v, int index, estimate *e);

/* ------------------------------------------------------------------------------- comparison
 * Cells that differ in only one parameter form a group. The values of this parameter are compared.
 * Runs with the same seed are pairs, so only those seeds are used with which all cells of the
 * group have a value. */

/* Appends a paragraph if two cells differ only as "1s" and "1000ms" do. */
void analysis_explain_equal_cells(const analysis *a, GString *out);
/* The number of runs that ended during a time that `m` measures, or an election that it counts. */
uint64_t analysis_unfinished(const analysis_cell *c, const analysis_metric *m);
/* The number of runs in which such a time is censored (observe/censored_times.h). */
uint64_t analysis_censored(const analysis_cell *c, const analysis_metric *m);
/* Why the cell takes no part: it has "stalled", "unexpected", "failed", "incomplete", "unfinished",
 * "censored" or "undecided" runs, "unanswered" requests, or one of analysis_gaps[], so its means
 * can look too good. NULL: it does. `m` is the compared metric, or NULL for any: the number of
 * unanswered requests itself can be compared. */
const char *analysis_excluded(const analysis_cell *c, const analysis_metric *m);

typedef struct analysis_comparison {
    const char *parameter;
    GPtrArray *values; /* char *, borrowed: of the parameter, in the order of the cells */
    GPtrArray *labels; /* char *: of the groups, "nodes=4" */
    GArray *cells;     /* guint: index of the cell at [group * values + value]; G_MAXUINT: none */
} analysis_comparison;

/* NULL if the parameter does not differ between the cells. */
analysis_comparison *analysis_compare(const analysis *a, const char *parameter);
void analysis_comparison_free(analysis_comparison *c); /* NULL is allowed */

/* Returns true if the cell with this index has values and is not excluded; false for G_MAXUINT. */
bool analysis_takes_part(const analysis *a, const analysis_metric *m, guint cell);

/* The properties that another cell of the group keeps, but for which `cell` was not checked;
 * char *, borrowed. `cells` are the indexes of the `count` cells of the group. */
GPtrArray *analysis_unchecked(const analysis *a, const analysis_metric *m, const guint *cells,
                              guint count, guint cell);
/* Words about the faults of this cell if another one of `cells` has had others, for example "missed
 * a fault in 3 runs"; to be freed. NULL: the cells that take part have had the same faults. */
char *analysis_other_faults(const analysis *a, const analysis_metric *m, const guint *cells,
                            guint count, guint cell);

/* Returns true if the runs of the cell have tried to check the property, so that it does not help
 * to name it in `expect`. */
bool analysis_was_tried(const analysis_cell *cell, const char *name);

/* One effect for each group; free it with g_free(). Fills `is_first`, which has the indexes of
 * c->cells: no value of the group is better. */
effect *analysis_effects(const analysis *a, const analysis_comparison *c, const analysis_metric *m,
                         bool *is_first);

#endif
