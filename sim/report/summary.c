#include "report/summary.h"

#include "report/tables.h"

#include "base/plural.h"
#include "observe/names.h"
#include "text/escape.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

/* ------------------------------------------------------------------------------- for a terminal */

/* An interrupt or an error has ended the sweep, and not --seeds or --precision. */
static bool was_stopped(const sweep *s)
{
    return s->interrupted || s->status != 0;
}

static bool has_values_of(const analysis *a, const char *name, guint cell)
{
    for (guint i = 0; i < a->metrics->len; i++) {
        const analysis_metric *m = a->metrics->pdata[i];
        if (g_str_equal(m->kind->name, name)) {
            return analysis_has_values(&m->cells[cell]);
        }
    }
    return false;
}

/* Returns true if --precision needs a value that no run of the cell has (sweep/precision.h). */
static bool lacks_values(const analysis *a, const sweep_options *o, guint cell)
{
    bool has_any = false, has_all = true;
    for (const char *const *name = sweep_precise_metrics(o); *name; name++) {
        bool has_values = has_values_of(a, *name, cell);
        has_any |= has_values;
        has_all &= has_values;
    }
    return o->metrics ? !has_all : !has_any;
}

/* Names the first cell that lacks values. */
static void append_unmeasured(const analysis *a, const sweep_options *o, GString *text)
{
    for (guint cell = 0; cell < a->cells->len; cell++) {
        const analysis_cell *c = a->cells->pdata[cell];
        if (lacks_values(a, o, cell)) {
            g_string_append_printf(text,
                                   "\nprecision of %g %% not reached: no %s in %u run%s%s%s\n",
                                   o->precision_ppm / 1e4,
                                   o->metrics ? "value of a --metric" : "times of clients",
                                   c->seeds->len, plural_s(c->seeds->len), *c->label ? " of " : "",
                                   c->label);
            return;
        }
    }
}

/* --seeds can end before --precision is reached. Names the widest interval. A mean of 0 has no
 * relative width; it is named only if all other means are precise enough. */
static void append_imprecise(const sweep *s, const analysis *a, const sweep_options *o,
                             GString *text)
{
    const double wanted = o->precision_ppm / 1e6;
    const analysis_metric *worst = NULL;
    guint worst_cell = 0;
    const double limit = wanted * 1.000001;
    double width = limit;
    bool is_zero = false;
    if (o->precision_ppm == 0 || was_stopped(s)) {
        return;
    }
    append_unmeasured(a, o, text);
    guint imprecise = 0;
    for (guint cell = 0; cell < a->cells->len; cell++) {
        bool misses = false;
        for (guint i = 0; i < a->metrics->len; i++) {
            const analysis_metric *m = a->metrics->pdata[i];
            if (!analysis_has_values(&m->cells[cell]) ||
                !g_strv_contains(sweep_precise_metrics(o), m->kind->name)) {
                continue;
            }
            estimate e = analysis_mean(&m->cells[cell]);
            misses |= e.value == 0 || estimate_precision(e) > limit;
            if (e.value == 0 ? worst == NULL : estimate_precision(e) > width) {
                worst = m;
                worst_cell = cell;
                is_zero = e.value == 0;
                width = is_zero ? width : estimate_precision(e);
            }
        }
        imprecise += misses;
    }
    if (worst) {
        const analysis_cell *c = a->cells->pdata[worst_cell];
        g_string_append_printf(text, "\nprecision of %g %% not reached", wanted * 100);
        if (imprecise > 1) {
            g_string_append_printf(text, " in %u of %u cells; the worst", imprecise, a->cells->len);
        }
        g_string_append_printf(text, ": %s ", worst->kind->title);
        if (is_zero || !isfinite(width)) {
            g_string_append(text, is_zero ? "is still 0" : "unknown");
        } else if (estimate_half_width(analysis_mean(&worst->cells[worst_cell])) == 0) {
            g_string_append(text, "has only equal values");
        } else { /* two digits, or enough to differ from the wanted precision */
            char *percent = number_percent(width, fmin(width, 10 * (width - wanted)));
            g_string_append_printf(text, "%s %%", percent);
            g_free(percent);
        }
        g_string_append_printf(text, " after %u run%s%s%s; %s\n", c->seeds->len,
                               plural_s(c->seeds->len), *c->label ? " of " : "", c->label,
                               is_zero ? "0 has no relative precision" : "more --seeds are needed");
    }
}

/* The highest share of runs with an event that the results of the cell do not show. */
static double unseen_share(const analysis_cell *c)
{
    return share_estimate(c->failed, c->seeds->len + c->failed).high;
}

/* No interval shows an event that has not happened yet. Names the cell with the least evidence. */
static void append_early_end(const sweep *s, const analysis *a, const sweep_options *o,
                             GString *text)
{
    const analysis_cell *weakest = NULL;
    for (guint i = 0; o->precision_ppm > 0 && i < a->cells->len; i++) {
        const analysis_cell *c = a->cells->pdata[i];
        if (c->seeds->len > 0 && c->seeds->len + c->failed < o->grid->seed_count &&
            (weakest == NULL || unseen_share(c) > unseen_share(weakest))) {
            weakest = c;
        }
    }
    if (weakest == NULL || was_stopped(s)) {
        return;
    }
    uint64_t runs = weakest->seeds->len + weakest->failed;
    double share = unseen_share(weakest);
    char *percent = number_percent(share, share);
    g_string_append_printf(text, "\n--precision has ended %s after %" PRIu64 " runs. ",
                           *weakest->label ? weakest->label : "the sweep", runs);
    if (weakest->failed > 0) {
        g_string_append_printf(text, "%" PRIu64 " of them failed, and are not in the means.\n",
                               weakest->failed);
    }
    g_string_append_printf(text,
                           "%s can lack an event that happens in up to\n%s %% of all runs, such as "
                           "a rare loss. No interval shows how much it would change a mean.\n",
                           weakest->failed > 0 ? "The others" : "They", percent);
    g_free(percent);
}

/* The tables have all runs of the cells, also those whose seeds this sweep does not have. */
static uint64_t runs_in_tables(const analysis *a)
{
    uint64_t all = 0;
    for (guint i = 0; i < a->cells->len; i++) {
        const analysis_cell *c = a->cells->pdata[i];
        all += c->seeds->len + c->failed;
    }
    return all;
}

static void append_heading(const sweep *s, const analysis *a, const sweep_options *o, GString *text)
{
    const sweep_progress *p = &s->progress;
    uint64_t all = runs_in_tables(a);
    uint64_t own = MIN(p->skipped + p->finished, all); /* a full disk loses the last results */
    bool is_cut = s->interrupted || (s->status != 0 && own < p->total);
    append_visible(text, o->file);
    g_string_append(text, "\n  ");
    append_grouped(text, own);
    if (is_cut) {
        g_string_append(text, " of ");
        append_grouped(text, p->total);
    }
    g_string_append_printf(text, " run%s in %u cell%s", plural_s(is_cut ? p->total : own),
                           s->cells->len, plural_s(s->cells->len));
    if (p->skipped > 0) {
        g_string_append(text, ", ");
        append_grouped(text, p->skipped);
        g_string_append(text, " of them from an earlier sweep");
    }
    if (all > own) {
        g_string_append(text, "; the results include ");
        append_grouped(text, all - own);
        g_string_append(text, " more that the database has");
    }
    g_string_append(text, s->interrupted ? "; interrupted\n"
                          : is_cut       ? "; ended by an error\n"
                                         : "\n");
    uint64_t seed = grid_seed(o->grid, 0);
    if (o->grid->seed_count == 1 && seed > 1) {
        g_string_append_printf(text,
                               "  only seed %" PRIu64
                               "; for that many seeds, write --seeds 1..%" PRIu64 "\n",
                               seed, seed);
    }
    for (guint i = 0; i < o->grid->axes->len; i++) {
        if (g_str_equal(g_array_index(o->grid->axes, grid_axis, i).name, "seed")) {
            g_string_append(text, "  the runs have the seeds of --seeds; the parameter `seed` does "
                                  "not change them\n");
        }
    }
    if (s->earlier_failures > 0) {
        g_string_append(text,
                        "  runs that failed in an earlier sweep are repeated only with --retry\n");
    }
    g_string_append_c(text, '\n');
}

static void append_comparisons(const analysis *a, const sweep_options *o, GString *text)
{
    analysis_comparison *c = o->compare ? analysis_compare(a, o->compare) : NULL;
    GPtrArray *chosen = report_choose_compared(a, o->metrics);
    g_string_append(text, c && report_has_excluded(a, "unexpected")
                              ? "\nunexpected: cells with unexpected verdicts take no part "
                                "in comparisons, because a lock that\nadmits two clients "
                                "at the same time can look fast.\n"
                              : "");
    if (c) {
        report_explain_missing(a, chosen, text);
    }
    comparison_marks marks = {0};
    for (guint i = 0; c && i < chosen->len; i++) {
        const analysis_metric *m = chosen->pdata[i];
        char *title = report_title(a, m);
        g_string_append_printf(text, "\n%s, %s is better; * marks the best %s\n", title,
                               m->kind->less_is_better ? "less" : "more", o->compare);
        report_append_comparison(a, c, m, TEXT_TABLE_PLAIN, &marks, text);
        g_free(title);
    }
    report_explain_marks(marks, text);
    g_ptr_array_free(chosen, TRUE);
    analysis_comparison_free(c);
}

bool summary_text(const sweep *s, const sweep_options *options, GString *text, GError **error)
{
    analysis *a = analysis_of_cells(s->store, s->cells, error);
    if (a == NULL) {
        return false;
    }
    append_heading(s, a, options, text);
    report_append_cells(a, options->metrics, TEXT_TABLE_PLAIN, text);
    bool fine =
        report_append_part(
            s->store, a,
            "\nRuns that a limit has ended. Only their beginning was checked and measured.\n",
            report_append_limits, TEXT_TABLE_PLAIN, text, error) &&
        report_append_part(s->store, a, "\n", report_append_violations, TEXT_TABLE_PLAIN, text,
                           error) &&
        report_append_part(
            s->store, a,
            "\nFaults that did not happen. The verdicts of these runs say nothing about them.\n",
            report_append_missed_faults, TEXT_TABLE_PLAIN, text, error) &&
        report_append_part(s->store, a, "\nFaults that happened only in part\n",
                           report_append_partial_faults, TEXT_TABLE_PLAIN, text, error) &&
        report_append_part(s->store, a, "\nRemarks of the runs. Similar ones are one row.\n",
                           report_append_remarks, TEXT_TABLE_PLAIN, text, error) &&
        report_append_part(s->store, a, "\n", report_append_cases, TEXT_TABLE_PLAIN, text, error);
    append_imprecise(s, a, options, text);
    append_early_end(s, a, options, text);
    append_comparisons(a, options, text);
    fine =
        fine &&
        report_append_part(s->store, a,
                           "\nNot as expected, with the shortest run of each kind. For the causes "
                           "of a record, add\n--trace run.dtrace to the command, then run dasim "
                           "show run.dtrace --why RECORD.\nA second command, if any, finds a small "
                           "scenario with the same violation, or runs it.\n",
                           report_append_failures, TEXT_TABLE_PLAIN, text, error) &&
        report_append_part(s->store, a, "\nFaults\n", report_append_chaos, TEXT_TABLE_PLAIN, text,
                           error);
    analysis_free(a);
    return fine;
}

/* --------------------------------------------------------------------------------- for programs */

static void append_double(GString *out, const char *key, double value)
{
    char digits[G_ASCII_DTOSTR_BUF_SIZE];
    g_string_append_printf(out, "\"%s\":%s", key,
                           isfinite(value) ? g_ascii_dtostr(digits, sizeof digits, value) : "null");
}

static void append_quantile(GString *out, const char *key, const analysis_values *v, int index)
{
    estimate e;
    append_double(out, key, analysis_quantile(v, index, &e) ? e.value : INFINITY);
}

/* "waiting_ns":{"mean":1,"low":0.5,"high":1.5,"p50":1,"p99":null}. The units are those of `dasim
 * run --json`; a quantile that the tables do not show is null. A metric of the scenario also has
 * "runs": the number of runs with a value. "skewed":true: see estimate.is_skewed. */
static void append_metric(const analysis_metric *m, const analysis_values *v, GString *out)
{
    estimate mean = analysis_mean(v);
    double divisor = strcmp(m->kind->unit, "ppm") == 0 ? 1e6 : 1;
    g_string_append_printf(out, "\"%s\":{", m->kind->name);
    append_double(out, "mean", mean.value / divisor);
    g_string_append_c(out, ',');
    append_double(out, "low", mean.low / divisor);
    g_string_append_c(out, ',');
    append_double(out, "high", mean.high / divisor);
    g_string_append(out, mean.is_skewed ? ",\"skewed\":true" : "");
    if (metric_is_own(m->kind)) {
        g_string_append_printf(out, ",\"runs\":%" PRIu64, mean.runs);
    }
    if (v->merged) {
        g_string_append_c(out, ',');
        append_quantile(out, "p50", v, 0);
        g_string_append_c(out, ',');
        append_quantile(out, "p99", v, ANALYSIS_QUANTILES - 1);
    }
    g_string_append_c(out, '}');
}

static bool append_cell(store *s, const analysis *a, guint cell, GString *out, GError **error)
{
    const analysis_cell *c = a->cells->pdata[cell];
    const char *separator = "";
    g_string_append(out, "{\"kind\":\"cell\",\"parameters\":{");
    for (guint i = 0; i + 1 < c->parameters->len; i += 2) {
        g_string_append(out, i > 0 ? "," : "");
        append_json_string(out, c->parameters->pdata[i]);
        g_string_append_c(out, ':');
        append_json_string(out, c->parameters->pdata[i + 1]);
    }
    g_string_append_printf(out,
                           "},\"runs\":%u,\"unexpected\":%" PRIu64 ",\"inconclusive\":%" PRIu64
                           ",\"failed\":%" PRIu64 ",\"stalled\":%" PRIu64 ",\"metrics\":{",
                           c->seeds->len, c->unexpected, c->inconclusive, c->failed, c->stalled);
    for (guint i = 0; i < a->metrics->len; i++) {
        const analysis_metric *m = a->metrics->pdata[i];
        if (analysis_has_values(&m->cells[cell])) {
            g_string_append(out, separator);
            append_metric(m, &m->cells[cell], out);
            separator = ",";
        }
    }
    g_string_append(out, "},\"missed_faults\":");
    bool fine = report_append_missed_faults_json(s, c->id, out, error);
    g_string_append(out, ",\"remarks\":");
    fine = fine && report_append_remarks_json(s, c->id, out, error);
    g_string_append(out, ",\"never_tested\":");
    fine = fine && report_append_untested_json(s, c->id, out, error);
    g_string_append(out, ",\"replaced_properties\":");
    fine = fine && report_append_replaced_json(s, c->id, out, error);
    g_string_append(out, ",\"cases\":");
    fine = fine && report_append_cases_json(s, c->id, out, error);
    g_string_append(out, "}\n");
    return fine;
}

bool summary_json(sweep *s, const sweep_options *options, GString *text, GError **error)
{
    analysis *a = analysis_of_cells(s->store, s->cells, error);
    if (a == NULL) {
        return false;
    }
    bool fine = true;
    for (guint i = 0; i < a->cells->len && fine; i++) {
        fine = append_cell(s->store, a, i, text, error);
    }
    g_string_append(text, "{\"kind\":\"end\",");
    if (options->precision_ppm > 0 && !was_stopped(s)) {
        GString *missed = g_string_new(NULL);
        append_imprecise(s, a, options, missed);
        g_string_append_printf(text, "\"precision_missed\":%s,",
                               missed->len > 0 ? "true" : "false");
        g_string_free(missed, TRUE);
    }
    g_string_append_printf(text, "\"interrupted\":%s,\"exit_status\":%d}\n",
                           s->interrupted ? "true" : "false", sweep_exit_status(s));
    analysis_free(a);
    return fine;
}
