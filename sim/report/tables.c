/* Tables of cells and metrics. failures.c and chaos.c have the others. */
#include "report/tables.h"

#include "base/plural.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

enum { IMPORTANT_MAX = 4 }; /* metrics in the table of cells, if the user did not choose any */

/* In the order of their importance. Those of the scenario come first. */
static const char *const important[] = {
    "messages_per_entry",
    "messages_per_access",
    "waiting_ns",
    "read_ns",
    "write_ns",
    "response_ns",
    "synchronisation_delay_ns",
    "time_to_agree_ns",
    "time_to_recover_ns",
    "entries_per_second",
    "answers_per_second",
    "messages_per_answer",
    "messages_sent",
    NULL,
};

number_unit report_unit(const analysis *a, const analysis_metric *m)
{
    double largest = 0;
    for (guint i = 0; i < a->cells->len; i++) {
        largest = fmax(largest, analysis_mean(&m->cells[i]).value);
    }
    return number_unit_for(m->kind->unit, largest);
}

char *report_title(const analysis *a, const analysis_metric *m)
{
    const char *unit = report_unit(a, m).name;
    return g_strdup_printf("%s%s%s", m->kind->title, *unit ? " in " : "", unit);
}

const char *report_cell_name(const char *label)
{
    return *label ? label : "all runs";
}

static void add_count(text_table *t, uint64_t count)
{
    text_table_take(t, g_strdup_printf("%" PRIu64, count));
}

static const analysis_metric *find_metric(const analysis *a, const char *name)
{
    for (guint i = 0; i < a->metrics->len; i++) {
        const analysis_metric *m = a->metrics->pdata[i];
        if (strcmp(m->kind->name, name) == 0) {
            return m;
        }
    }
    return NULL;
}

/* The share of the requests that this metric leaves out because they have no answer. */
static double unanswered_share(const analysis *a, const analysis_metric *m, guint cell)
{
    const GArray *times = m->cells[cell].runs;
    const GArray *counts = times && g_str_equal(m->kind->name, "response_ns")
                               ? find_metric(a, "unanswered")->cells[cell].runs
                               : NULL;
    double answered = 0, unanswered = 0;
    for (guint i = 0; counts && i < counts->len; i++) {
        answered += (double)g_array_index(times, observation, i).denominator;
        unanswered += (double)g_array_index(counts, observation, i).numerator;
    }
    return unanswered > 0 && answered > 0 ? unanswered / (answered + unanswered) : 0;
}

/* A stalled cell has its own mark. */
static uint64_t unfinished_runs(const analysis *a, const analysis_metric *m, guint cell)
{
    const analysis_cell *c = a->cells->pdata[cell];
    return c->stalled == 0 ? analysis_unfinished(c, m) : 0;
}

/* Returns true if some runs of the cell have a value, but not all. */
static bool is_partial(const analysis *a, const analysis_metric *m, guint cell)
{
    const analysis_cell *c = a->cells->pdata[cell];
    return analysis_has_values(&m->cells[cell]) &&
           analysis_mean(&m->cells[cell]).runs < c->seeds->len;
}

/* "20.4 ± 3.5", or "20.4 ± 3.5 from 8 runs" if the other runs have no value. `e`: the mean. */
static char *mean_text(const analysis *a, const analysis_metric *m, guint cell, estimate e,
                       number_unit unit)
{
    uint64_t unfinished = unfinished_runs(a, m, cell);
    if (!analysis_has_values(&m->cells[cell])) {
        return unfinished > 0 ? g_strdup_printf("%" PRIu64 " unfinished", unfinished)
                              : g_strdup("-");
    }
    GString *text = g_string_new(NULL);
    char *mean = number_with_interval(e, unit);
    g_string_append(text, mean);
    if (is_partial(a, m, cell)) {
        g_string_append_printf(text, " from %" PRIu64 " run%s", e.runs, plural_s(e.runs));
    }
    uint64_t censored = analysis_censored(a->cells->pdata[cell], m);
    if (censored > 0) {
        g_string_append_printf(text, ", %" PRIu64 " censored", censored);
    }
    if (unfinished > 0) {
        g_string_append_printf(text, ", %" PRIu64 " unfinished", unfinished);
    }
    double share = unanswered_share(a, m, cell);
    if (share > 0) {
        char *percent = number_percent(share, share); /* two digits */
        g_string_append_printf(text, ", %s %% unanswered", percent);
        g_free(percent);
    }
    g_free(mean);
    return g_string_free(text, FALSE);
}

static void add_quantile(text_table *t, const analysis_values *v, int index, number_unit unit)
{
    estimate e;
    text_table_take(t, analysis_quantile(v, index, &e) ? number_quantile(e, unit) : g_strdup("-"));
}

/* -------------------------------------------------------------------------------------- cells */

static bool has_values(const analysis *a, const analysis_metric *m)
{
    for (guint i = 0; i < a->cells->len; i++) {
        if (analysis_has_values(&m->cells[i])) {
            return true;
        }
    }
    return false;
}

GPtrArray *report_choose_metrics(const analysis *a, const char *const *names)
{
    GPtrArray *chosen = g_ptr_array_new();
    for (guint i = 0; names == NULL && i < a->metrics->len && chosen->len < IMPORTANT_MAX; i++) {
        const analysis_metric *m = a->metrics->pdata[i];
        if (metric_is_own(m->kind) && has_values(a, m)) {
            g_ptr_array_add(chosen, (void *)(uintptr_t)m);
        }
    }
    for (const char *const *name = names ? names : important; *name; name++) {
        const analysis_metric *m = find_metric(a, *name);
        if (m && (names || (chosen->len < IMPORTANT_MAX && has_values(a, m)))) {
            g_ptr_array_add(chosen, (void *)(uintptr_t)m);
        }
    }
    for (size_t i = 0; names == NULL && i < ANALYSIS_GAPS; i++) {
        const analysis_metric *m = find_metric(a, analysis_gaps[i].source);
        if (m && m->is_notable && !metric_is_own(m->kind)) {
            g_ptr_array_add(chosen, (void *)(uintptr_t)m);
        }
    }
    /* The column of the response time shows the share of such requests. */
    const analysis_metric *unanswered = find_metric(a, "unanswered");
    if (names == NULL && unanswered && unanswered->is_notable &&
        !g_ptr_array_find(chosen, find_metric(a, "response_ns"), NULL)) {
        g_ptr_array_add(chosen, (void *)(uintptr_t)unanswered);
    }
    return chosen;
}

static double total(const analysis *a, const char *name)
{
    const analysis_metric *m = find_metric(a, name);
    double sum = 0;
    for (guint i = 0; m && i < a->cells->len; i++) {
        const GArray *runs = m->cells[i].runs;
        for (guint k = 0; runs && k < runs->len; k++) {
            sum += (double)g_array_index(runs, observation, k).numerator;
        }
    }
    return sum;
}

GPtrArray *report_choose_compared(const analysis *a, const char *const *names)
{
    GPtrArray *chosen = report_choose_metrics(a, names);
    bool is_cut =
        total(a, "messages_sent") > total(a, "messages_received") + total(a, "messages_lost");
    for (guint i = 0; names == NULL && is_cut && chosen->len > 1 && i < chosen->len; i++) {
        if (strcmp(((const analysis_metric *)chosen->pdata[i])->kind->name, "messages_sent") == 0) {
            g_ptr_array_remove_index(chosen, i);
        }
    }
    return chosen;
}

/* "as expected"; "3 unexpected, 1 failed, 2 stalled" */
static char *outcome(const analysis_cell *c)
{
    GString *text = g_string_new(NULL);
    const struct {
        uint64_t count;
        const char *word;
    } parts[] = {{c->unexpected, "unexpected"},
                 {c->failed, "failed"},
                 {c->inconclusive, "inconclusive"}};
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++) {
        if (parts[i].count > 0) {
            g_string_append_printf(text, "%s%" PRIu64 " %s", text->len > 0 ? ", " : "",
                                   parts[i].count, parts[i].word);
        }
    }
    if (text->len == 0) {
        g_string_append(text, c->seeds->len > 0 ? "as expected" : "no runs");
    }
    if (c->stalled > 0) {
        g_string_append_printf(text, ", %" PRIu64 " stalled", c->stalled);
    }
    return g_string_free(text, FALSE);
}

/* A metric in the table of cells. The first one with a histogram has two more columns: its median
 * and 99th percentile. */
typedef struct cell_column {
    const analysis_metric *metric;
    number_unit unit;
    bool has_quantiles;
} cell_column;

static GArray *cell_columns(const analysis *a, const GPtrArray *chosen)
{
    GArray *columns = g_array_new(FALSE, FALSE, sizeof(cell_column));
    bool any = false;
    for (guint i = 0; i < chosen->len; i++) {
        const analysis_metric *m = chosen->pdata[i];
        cell_column column = {m, report_unit(a, m), m->kind->has_histogram && !any};
        any |= column.has_quantiles;
        g_array_append_val(columns, column);
    }
    return columns;
}

/* The table with its titles. */
static text_table *cell_table(const analysis *a, const GArray *columns)
{
    GString *align = g_string_new("lr");
    for (guint i = 0; i < columns->len; i++) {
        g_string_append(align, g_array_index(columns, cell_column, i).has_quantiles ? "rrr" : "r");
    }
    g_string_append_c(align, 'l');
    text_table *t = text_table_new(align->str);
    text_table_add(t, "cell");
    text_table_add(t, "runs");
    for (guint i = 0; i < columns->len; i++) {
        const cell_column *column = &g_array_index(columns, cell_column, i);
        text_table_take(t, report_title(a, column->metric));
        if (column->has_quantiles) {
            text_table_add(t, "median");
            text_table_add(t, "99 %");
        }
    }
    text_table_add(t, "verdicts");
    g_string_free(align, TRUE);
    return t;
}

static void explain_stalled(const analysis *a, GString *out)
{
    for (guint i = 0; i < a->cells->len; i++) {
        if (((const analysis_cell *)a->cells->pdata[i])->stalled > 0) {
            g_string_append(out, "\nstalled: runs in which something never happened that must "
                                 "happen, for example a grant. The means\nleave it out and can "
                                 "look too good, so such cells take no part in comparisons.\n");
            return;
        }
    }
}

static void explain_asserted(const analysis *a, GString *out)
{
    uint64_t runs = 0;
    for (guint i = 0; i < a->cells->len; i++) {
        runs += ((const analysis_cell *)a->cells->pdata[i])->asserted;
    }
    if (runs > 0) {
        g_string_append_printf(out,
                               "\nA failed assertion or a mistake of a module has ended %" PRIu64
                               " run%s early. The means\n"
                               "include such runs, so totals can look too small.\n",
                               runs, plural_s(runs));
    }
}

static void explain_other_measures(const analysis *a, GString *out)
{
    guint count = 0;
    for (guint i = 0; i < a->metrics->len; i++) {
        const analysis_metric *m = a->metrics->pdata[i];
        count += metric_is_own(m->kind) && has_values(a, m);
    }
    if (count > IMPORTANT_MAX) {
        g_string_append_printf(
            out,
            "\nThe table has %d of the %u metrics of measure(); choose others with --metric.\n",
            IMPORTANT_MAX, count);
    }
}

/* Only a run whose work ended before the warm-up has no number of messages. */
static void explain_unmeasured(const analysis *a, GString *out)
{
    uint64_t runs = 0, measured = 0;
    for (guint i = 0; i < a->cells->len; i++) {
        runs += ((const analysis_cell *)a->cells->pdata[i])->seeds->len;
        for (guint k = 0; k < a->metrics->len; k++) {
            const analysis_metric *m = a->metrics->pdata[k];
            if (g_str_equal(m->kind->name, "messages_sent")) {
                measured += analysis_mean(&m->cells[i]).runs;
            }
        }
    }
    if (measured < runs) {
        g_string_append_printf(out,
                               "\n%" PRIu64 " of %" PRIu64
                               " run%s ended before `warm_up`, or the workload did.\nSuch "
                               "runs have no metrics, except those of measure().\n",
                               runs - measured, runs, plural_s(runs));
    }
}

/* 0 / 0 if the run has no value. */
static observation value_in_run(const analysis *a, const char *name, guint cell, guint run)
{
    for (guint i = 0; i < a->metrics->len; i++) {
        const analysis_metric *m = a->metrics->pdata[i];
        if (m->cells[cell].runs && g_str_equal(m->kind->name, name)) {
            return g_array_index(m->cells[cell].runs, observation, run);
        }
    }
    return (observation){0, 0};
}

/* Results do not contain the warm-up. But only with a warm-up can the rate or the messages be for
 * other requests than the completed ones (observe/costs.h). */
static bool are_estimates(int64_t completed, observation rate, observation messages)
{
    enum { NS_PER_SECOND = 1000000000 };
    return (rate.denominator > 0 && rate.numerator / NS_PER_SECOND != completed) ||
           (messages.denominator > 0 && messages.denominator != completed);
}

static bool has_estimates(const analysis *a, guint cell, guint run)
{
    int64_t entries = value_in_run(a, "entries", cell, run).numerator;
    int64_t reads = value_in_run(a, "reads", cell, run).numerator;
    int64_t writes = value_in_run(a, "writes", cell, run).numerator;
    bool has_warm_up = value_in_run(a, "long_early_waits", cell, run).denominator > 0;
    return (has_warm_up && value_in_run(a, "answers_per_second", cell, run).numerator > 0) ||
           are_estimates(entries, value_in_run(a, "entries_per_second", cell, run),
                         value_in_run(a, "messages_per_entry", cell, run)) ||
           are_estimates((int64_t)((uint64_t)reads + (uint64_t)writes),
                         value_in_run(a, "accesses_per_second", cell, run),
                         value_in_run(a, "messages_per_access", cell, run));
}

/* All runs of a cell have the same warm-up, so a sample of them is enough. */
static void explain_estimates(const analysis *a, GString *out)
{
    enum { SAMPLE = 100 };
    for (guint cell = 0; cell < a->cells->len; cell++) {
        const analysis_cell *c = a->cells->pdata[cell];
        for (guint run = 0; run < c->seeds->len && run < SAMPLE; run++) {
            if (has_estimates(a, cell, run)) {
                g_string_append(
                    out,
                    "\nWith `warm_up`, rates are estimates. So are messages per entry or access "
                    "if nodes forward\nmessages or send heartbeats. Confidence intervals do not "
                    "show an error that all runs share.\nLonger runs make it smaller.\n");
                return;
            }
        }
    }
}

void report_explain_skewed(const analysis *a, const GPtrArray *chosen, GString *out)
{
    const char *before = "\nA few runs differ much from the others, so these 95 % intervals can be "
                         "too narrow. Use more seeds.\n";
    for (guint i = 0; i < chosen->len; i++) {
        const analysis_metric *m = chosen->pdata[i];
        guint count = 0;
        for (guint cell = 0; cell < a->cells->len; cell++) {
            count += analysis_mean(&m->cells[cell]).is_skewed;
        }
        if (count > 0) {
            g_string_append_printf(out, "%s- %s, in %u of %u cell%s\n", before, m->kind->title,
                                   count, a->cells->len, plural_s(a->cells->len));
            before = "";
        }
    }
}

void report_explain_censored(const analysis *a, const GPtrArray *shown, GString *out)
{
    const char *before =
        "\ncensored: runs in which a long time ended only after dasim had stopped losses and "
        "faults. Such a\nvalue depends on `duration`, and can be much too small, so it takes no "
        "part in comparisons. Try a\nlonger `duration`.\n";
    for (guint i = 0; i < shown->len; i++) {
        const analysis_metric *m = shown->pdata[i];
        guint count = 0;
        for (guint cell = 0; cell < a->cells->len; cell++) {
            count += analysis_censored(a->cells->pdata[cell], m) > 0;
        }
        if (count > 0) {
            g_string_append_printf(out, "%s- %s, in %u of %u cell%s\n", before, m->kind->title,
                                   count, a->cells->len, plural_s(a->cells->len));
            before = "";
        }
    }
}

void report_append_cells(const analysis *a, const char *const *names, text_table_style style,
                         GString *out)
{
    GPtrArray *chosen = report_choose_metrics(a, names);
    GArray *columns = cell_columns(a, chosen);
    text_table *t = cell_table(a, columns);
    bool has_partial = false, has_unanswered = false, has_unfinished = false;
    for (guint i = 0; i < a->cells->len; i++) {
        const analysis_cell *c = a->cells->pdata[i];
        text_table_add(t, report_cell_name(c->label));
        add_count(t, c->seeds->len);
        for (guint k = 0; k < columns->len; k++) {
            const cell_column *column = &g_array_index(columns, cell_column, k);
            const analysis_values *v = &column->metric->cells[i];
            text_table_take(t, mean_text(a, column->metric, i, analysis_mean(v), column->unit));
            has_unanswered |= unanswered_share(a, column->metric, i) > 0;
            has_unfinished |= unfinished_runs(a, column->metric, i) > 0;
            has_partial |= is_partial(a, column->metric, i);
            if (column->has_quantiles) {
                add_quantile(t, v, 0, column->unit);
                add_quantile(t, v, ANALYSIS_QUANTILES - 1, column->unit);
            }
        }
        text_table_take(t, outcome(c));
    }
    text_table_append(t, style, out);
    text_table_free(t);
    g_array_free(columns, TRUE);
    if (names == NULL) {
        explain_other_measures(a, out);
    }
    if (has_partial) {
        g_string_append(
            out,
            "\nfrom N runs: in the other runs, nothing that began after the warm-up could be "
            "measured, clients have\nnot finished, measure() has returned nothing, or a limit has "
            "ended the run first.\nMeans leave these out, so a cell can look good because its "
            "worst runs have no value.\n");
    }
    if (has_unanswered) {
        g_string_append(
            out, "\nunanswered: requests that had no answer at the end of their run. The response "
                 "time counts only\nanswers, so a cell can look good because it loses requests.\n");
    }
    if (has_unfinished) {
        g_string_append(out, "\nunfinished: runs that ended before the nodes agreed, or before a "
                             "waiting client was served after\n"
                             "a fault, also if that client has crashed. The mean leaves this time "
                             "out and can look too good, so\nit takes no part in comparisons.\n");
    }
    report_explain_censored(a, chosen, out);
    explain_stalled(a, out);
    explain_asserted(a, out);
    analysis_explain_equal_cells(a, out);
    explain_unmeasured(a, out);
    explain_estimates(a, out);
    report_explain_skewed(a, chosen, out);
    g_ptr_array_free(chosen, TRUE);
}

/* ----------------------------------------------------------------------------------- a metric */

void report_append_metric(const analysis *a, const analysis_metric *m, text_table_style style,
                          GString *out)
{
    number_unit unit = report_unit(a, m);
    bool has_quantiles = m->kind->has_histogram;
    text_table *t = text_table_new(has_quantiles ? "lrrrrrr" : "lrrr");
    static const char *const titles[] = {"cell",   "runs", "mean", "95 % interval",
                                         "median", "90 %", "99 %"};
    for (size_t i = 0; i < (has_quantiles ? 7 : 4); i++) {
        text_table_add(t, titles[i]);
    }
    for (guint i = 0; i < a->cells->len; i++) {
        const analysis_cell *c = a->cells->pdata[i];
        const analysis_values *v = &m->cells[i];
        estimate e = analysis_mean(v);
        text_table_add(t, report_cell_name(c->label));
        add_count(t, e.runs);
        text_table_take(t, analysis_has_values(v)
                               ? number_text(e.value, estimate_half_width(e), unit)
                               : g_strdup("-"));
        text_table_take(t, number_interval(e, unit));
        for (int k = 0; has_quantiles && k < ANALYSIS_QUANTILES; k++) {
            add_quantile(t, v, k, unit);
        }
    }
    text_table_append(t, style, out);
    text_table_free(t);
}

/* --------------------------------------------------------------------------------- comparison */

bool report_has_excluded(const analysis *a, const char *reason)
{
    for (guint i = 0; i < a->cells->len; i++) {
        if (g_strcmp0(analysis_excluded(a->cells->pdata[i], NULL), reason) == 0) {
            return true;
        }
    }
    return false;
}

void report_explain_marks(comparison_marks marks, GString *out)
{
    if (marks.unchecked) {
        g_string_append(out,
                        "\nnot checked: another cell of the row keeps a property for which the "
                        "best one has no verdict. It may\nbe the best just because it does "
                        "not keep the property.\n");
        if (marks.can_expect) {
            g_string_append(out, "If the property applies to its algorithm, name it in `expect` to "
                                 "check it.\n");
        }
        for (guint i = 0; i < marks.unchecked->len; i++) {
            g_string_append_printf(out, "- %s\n", (const char *)marks.unchecked->pdata[i]);
        }
        g_ptr_array_free(marks.unchecked, TRUE);
    }
    if (marks.mixes_faults) {
        g_string_append(
            out,
            "\ndifferent faults: The cells of a row have not had the same faults, so a value can "
            "be the best just\nbecause it had fewer. Choose faults that happen in every cell. "
            "`--chaos allowed` gives each algorithm\nthe kinds that it tolerates; to compare "
            "algorithms, name the kinds instead.\n");
    }
    if (marks.mixes_elections) {
        g_string_append(
            out,
            "\ntime to agree: The cells of a row have different numbers of elections in a run, "
            "for example because\none algorithm starts with a leader. So their means can be "
            "about different situations. Leave out the\nstart with `warm_up`, or compare the "
            "time to recover.\n");
    }
    if (marks.lacks_runs) {
        g_string_append(
            out,
            "\nfrom N pairs: Some cells of a row have different seeds, or runs without a value. "
            "Each mean is of all\nruns of its cell. The best value, the difference and p are only "
            "of the N seeds with which all\ncompared cells have a value, so they can disagree with "
            "the means.\n");
    }
}

static void explain_violated(const analysis *a, GString *out)
{
    for (guint i = 0; i < a->cells->len; i++) {
        const analysis_cell *c = a->cells->pdata[i];
        if (c->violating > 0 && !analysis_excluded(c, NULL)) {
            g_string_append(out,
                            "\nviolates: the cell takes part, because the scenario allows this "
                            "violation. It may be the best\njust because it does not keep "
                            "the property.\n");
            return;
        }
    }
}

/* Returns true if a value of one of these metrics takes no part for this reason. */
static bool has_mark(const analysis *a, const GPtrArray *compared, const char *reason)
{
    bool has = false;
    for (guint i = 0; i < a->cells->len; i++) {
        for (guint k = 0; k < compared->len; k++) {
            has |=
                g_strcmp0(analysis_excluded(a->cells->pdata[i], compared->pdata[k]), reason) == 0;
        }
    }
    return has;
}

void report_explain_missing(const analysis *a, const GPtrArray *compared, GString *out)
{
    explain_violated(a, out);
    if (report_has_excluded(a, "failed")) {
        g_string_append(out,
                        "\nfailed: cells with failed runs take no part in comparisons, because "
                        "their means contain only\nthe runs that did not fail.\n");
    }
    if (report_has_excluded(a, "incomplete")) {
        g_string_append(
            out, "\nincomplete: cells take no part in comparisons if a limit has ended "
                 "some of their runs, because\nonly the beginning of these runs was measured.\n");
    }
    if (has_mark(a, compared, "undecided")) {
        g_string_append(out, "\nundecided: runs of the cell ended while something that must happen "
                             "was still pending, for example\na grant. The means leave it out, so "
                             "the cell takes no part in comparisons. Try a longer `settle`.\n");
    }
    const char *explained = NULL; /* neighbours in the table can share an explanation */
    for (const analysis_gap *gap = analysis_gaps; gap < analysis_gaps + ANALYSIS_GAPS; gap++) {
        if (has_mark(a, compared, gap->mark) && gap->explanation != explained) {
            g_string_append_printf(out, "\n%s: %s\n", gap->mark, gap->explanation);
            explained = gap->explanation;
        }
    }
    if (has_mark(a, compared, "unanswered")) {
        g_string_append(out, "\nunanswered: cells with unanswered requests take no part in "
                             "comparisons, except in that of the\nmetric `unanswered`.\n");
    }
}

/* A rate has no value if all work was done at one instant. */
static bool has_taken_no_time(const analysis_metric *m, guint cell)
{
    const GArray *runs = m->cells[cell].runs;
    bool has_work = false;
    for (guint i = 0; runs && i < runs->len; i++) {
        has_work |= g_array_index(runs, observation, i).numerator > 0;
    }
    return has_work && g_str_equal(m->kind->unit, "per_second");
}

/* `cell`: its index, or G_MAXUINT if there is none. `unchecked`: of analysis_unchecked() for a best
 * value, NULL for the others. `remark`: of analysis_other_faults(). */
static void add_compared_value(text_table *t, const analysis *a, const analysis_metric *m,
                               guint cell, estimate mean, const GPtrArray *unchecked,
                               const char *remark, number_unit unit)
{
    if (cell == G_MAXUINT || !analysis_has_values(&m->cells[cell])) {
        const bool is_instant = cell != G_MAXUINT && has_taken_no_time(m, cell);
        text_table_add(t, is_instant ? "took no time: not compared" : "-");
        return;
    }
    char *value = mean_text(a, m, cell, mean, unit);
    GString *text = g_string_new(value);
    const analysis_cell *c = a->cells->pdata[cell];
    const char *excluded = analysis_excluded(c, m);
    if (excluded == NULL) {
        analysis_append_names(text, " violates ", c->violated);
    } else if (!g_str_has_suffix(value, excluded)) {    /* "7.6, 19 % unanswered" */
        g_string_append_printf(text, ", %s", excluded); /* "0 failed" would look like a count */
    }
    if (unchecked && unchecked->len > 0) {
        g_string_append(text, c->violating > 0 ? "; not checked" : " not checked");
    }
    if (remark) {
        g_string_append_printf(text, ", %s", remark);
    }
    text_table_take_as(t, unchecked ? TEXT_CELL_BEST : TEXT_CELL_PLAIN, g_string_free(text, FALSE));
    g_free(value);
}

static void note_unchecked(comparison_marks *marks, const char *value, const analysis_cell *cell,
                           const GPtrArray *names)
{
    if (names->len == 0) {
        return;
    }
    for (guint i = 0; i < names->len; i++) {
        marks->can_expect |= !analysis_was_tried(cell, names->pdata[i]);
    }
    if (marks->unchecked == NULL) {
        marks->unchecked = g_ptr_array_new_with_free_func(g_free);
    }
    GString *line = g_string_new(value);
    analysis_append_names(line, ": ", names);
    if (!analysis_has_name(marks->unchecked, line->str)) {
        g_ptr_array_add(marks->unchecked, g_strdup(line->str));
    }
    g_string_free(line, TRUE);
}

/* "lamport", or "lamport = ricart_agrawala" if they share the first place. */
static char *first_names(const analysis_comparison *c, const bool *is_first)
{
    GString *names = g_string_new(NULL);
    const char *separator = "";
    for (guint i = 0; i < c->values->len; i++) {
        if (is_first[i]) {
            g_string_append_printf(names, "%s%s", separator, analysis_visible(c->values->pdata[i]));
            separator = " = ";
        }
    }
    return g_string_free(names, FALSE);
}

/* "±" makes the shorter side of an interval longer. If it would then contain `other`, both ends
 * must be printed. */
static void keep_apart(estimate *e, double other)
{
    bool is_outside = other < e->low || other > e->high;
    e->is_cut |= is_outside && fabs(other - e->value) <= estimate_half_width(*e);
}

/* `lacks_runs`: the pairs are fewer than the runs of a mean. */
static void add_effect(text_table *t, const analysis_comparison *c, const effect *e,
                       const char *best, bool lacks_runs, number_unit unit)
{
    bool has_lead = e->second != SIZE_MAX, has_order = has_lead && e->lead.by.value != 0;
    estimate lead = e->lead.by;
    keep_apart(&lead, 0);
    char *text = has_lead ? number_with_interval(lead, unit) : g_strdup("-");
    text_table_add(t, has_lead ? best : "-");
    text_table_add(t, has_order ? analysis_visible(c->values->pdata[e->second]) : "-");
    text_table_take(t, lacks_runs ? g_strdup_printf("%s from %" PRIu64 " pair%s", text, lead.runs,
                                                    plural_s(lead.runs))
                                  : g_strdup(text));
    text_table_take(t, has_lead ? number_p(e->lead.p) : g_strdup("-"));
    if (e->doubtful != SIZE_MAX) {
        char *p = number_p(e->doubtful_p);
        text_table_take(t, g_strdup_printf("no: p = %s against %s", p,
                                           analysis_visible(c->values->pdata[e->doubtful])));
        g_free(p);
    } else {
        text_table_add(t, !has_lead ? "-" : e->significant ? "yes" : "no");
    }
    g_free(text);
}

/* Has one cell of a group over a third more times to agree in a run than another one? */
static bool mixes_elections(const analysis *a, const analysis_metric *m, const guint *cells,
                            guint count)
{
    double fewest = INFINITY, most = 0;
    for (guint i = 0; i < count && g_str_equal(m->kind->name, "time_to_agree_ns"); i++) {
        const GArray *runs = analysis_takes_part(a, m, cells[i]) ? m->cells[cells[i]].runs : NULL;
        double mean = 0;
        for (guint k = 0; runs && k < runs->len; k++) {
            mean += (double)g_array_index(runs, observation, k).denominator / runs->len;
        }
        fewest = runs ? MIN(fewest, mean) : fewest;
        most = MAX(most, mean);
    }
    return 3 * most > 4 * fewest;
}

/* Adds the row of a group. */
static void add_group(text_table *t, const analysis *a, const analysis_comparison *c,
                      const analysis_metric *m, guint group, const effect *e, const bool *is_first,
                      number_unit unit, comparison_marks *marks)
{
    guint count = c->values->len, compared = 0, first = 0;
    const guint *cells = &g_array_index(c->cells, guint, group * count);
    estimate *means = g_new0(estimate, count);
    bool lacks_runs = false;
    for (guint i = 0; i < count; i++) {
        if (cells[i] != G_MAXUINT) {
            means[i] = analysis_mean(&m->cells[cells[i]]);
        }
        if (analysis_takes_part(a, m, cells[i])) {
            compared++;
            first += is_first[i];
            lacks_runs |= means[i].runs > e->lead.by.runs;
        }
    }
    lacks_runs &= compared > 1;
    bool are_equal = first > 1 && first == compared;
    if (e->significant) {
        keep_apart(&means[e->winner], means[e->second].value);
        keep_apart(&means[e->second], means[e->winner].value);
    }
    text_table_add(t, report_cell_name(c->labels->pdata[group]));
    for (guint i = 0; i < count; i++) {
        GPtrArray *unchecked =
            is_first[i] && !are_equal ? analysis_unchecked(a, m, cells, count, cells[i]) : NULL;
        char *remark = analysis_other_faults(a, m, cells, count, cells[i]);
        add_compared_value(t, a, m, cells[i], means[i], unchecked, remark, unit);
        marks->mixes_faults |= remark != NULL;
        g_free(remark);
        if (unchecked) {
            note_unchecked(marks, analysis_visible(c->values->pdata[i]), a->cells->pdata[cells[i]],
                           unchecked);
            g_ptr_array_free(unchecked, TRUE);
        }
    }
    char *best = are_equal ? g_strdup("equal") : first_names(c, is_first);
    add_effect(t, c, e, best, lacks_runs, unit);
    g_free(best);
    g_free(means);
    marks->lacks_runs |= lacks_runs;
    marks->mixes_elections |= mixes_elections(a, m, cells, count);
}

static text_table *comparison_table(const analysis_comparison *c)
{
    static const char *const rest[] = {"best", "second", "second - best", "p", "significant"};
    char *values = g_strnfill(c->values->len, 'r'),
         *align = g_strconcat("l", values, "llrrl", NULL);
    text_table *t = text_table_new(align);
    text_table_add(t, "cell");
    for (guint i = 0; i < c->values->len; i++) {
        text_table_add(t, analysis_visible(c->values->pdata[i]));
    }
    for (size_t i = 0; i < G_N_ELEMENTS(rest); i++) {
        text_table_add(t, rest[i]);
    }
    g_free(align);
    g_free(values);
    return t;
}

void report_append_comparison(const analysis *a, const analysis_comparison *c,
                              const analysis_metric *m, text_table_style style,
                              comparison_marks *marks, GString *out)
{
    number_unit unit = report_unit(a, m);
    bool *is_first = g_new(bool, c->cells->len);
    effect *effects = analysis_effects(a, c, m, is_first);
    text_table *t = comparison_table(c);
    for (guint group = 0; group < c->labels->len; group++) {
        add_group(t, a, c, m, group, &effects[group], is_first + group * c->values->len, unit,
                  marks);
    }
    text_table_append(t, style, out);
    text_table_free(t);
    g_free(effects);
    g_free(is_first);
}
