/* The sections of the report: what happened, what was measured, how to repeat it. */
#include "report/report.h"

#include "report/tables.h"
#include "base/plural.h"
#include "text/escape.h"

#include <string.h>

/* The first parameter with a value that is no number. One that all cells have comes first. */
static const char *compared_parameter(const analysis *a)
{
    const char *partial = NULL;
    for (guint i = 0; i < a->varied->len; i++) {
        const char *name = a->varied->pdata[i];
        bool has_word = false, is_common = true;
        for (guint k = 0; k < a->cells->len; k++) {
            const char *value = analysis_parameter(a->cells->pdata[k], name);
            dimension unit;
            double number;
            has_word |= value && *value && !analysis_parse_number(value, &unit, &number);
            is_common &= value != NULL;
        }
        if (has_word && is_common) {
            return name;
        }
        partial = partial == NULL && has_word ? name : partial;
    }
    return partial;
}

static bool is_wanted(const analysis_metric *m, const char *const *names)
{
    /* These follow from the scenario, or say little about the algorithm. */
    static const char *const omitted[] =
        {"requests",          "entries",          "holding_ns",
         "messages_sent",     "message_delay_ns", "leaders_declared",
         "messages_received", "bytes_sent",       NULL};
    if (names) {
        return g_strv_contains(names, m->kind->name);
    }
    return m->is_notable && !g_strv_contains(omitted, m->kind->name);
}

static void append_heading(const analysis *a, GString *out)
{
    uint64_t runs = 0, failed = 0;
    for (guint i = 0; i < a->cells->len; i++) {
        const analysis_cell *c = a->cells->pdata[i];
        runs += c->seeds->len;
        failed += c->failed;
    }
    g_string_append(out, "# ");
    append_markdown(out, a->scenario);
    g_string_append(out, "\n\n");
    append_markdown_line(out, a->question);
    g_string_append(out, *a->question ? "\n\n" : "");
    g_string_append_printf(out, "%" G_GUINT64_FORMAT " run%s in %u cell%s", runs, plural_s(runs),
                           a->cells->len, plural_s(a->cells->len));
    if (failed > 0) {
        g_string_append_printf(out, "; %" G_GUINT64_FORMAT " more failed", failed);
    }
    g_string_append(out, ". dasim ");
    append_markdown(out, a->version);
    g_string_append_printf(out, ", scenario %s.\n\n", a->digest);
    if (a->versions > 1) {
        g_string_append_printf(
            out,
            "This is one of %u versions of the scenario in the database: **%s**.\nThe "
            "commands below repeat its runs only if the file, its data files "
            "and dasim are as they were then.\n\n",
            a->versions, a->is_latest ? "the latest one" : "an earlier one");
    }
    if (a->rebuilt && a->is_latest) {
        g_string_append(out, "A later sweep in the database has **another build** of the module ");
        append_markdown(out, a->rebuilt);
        g_string_append(
            out, ".\nThe commands below repeat these runs only with the build that they had.\n\n");
    }
}

bool report_append_part(store *s, const analysis *a, const char *heading, report_part append,
                        text_table_style style, GString *out, GError **error)
{
    gsize begin = out->len;
    g_string_append(out, heading);
    gsize part = out->len;
    bool fine = append(s, a, style, out, error);
    if (out->len == part) {
        g_string_truncate(out, begin);
    }
    return fine;
}

static bool append_verdicts(store *s, const analysis *a, GString *out, GError **error)
{
    return report_append_part(s, a,
                              "\n## Runs that a limit has ended\n\n"
                              "Only their beginning was checked and measured.\n\n",
                              report_append_limits, TEXT_TABLE_MARKDOWN, out, error) &&
           report_append_part(s, a, "\n## Properties\n\n", report_append_violations,
                              TEXT_TABLE_MARKDOWN, out, error) &&
           report_append_part(s, a,
                              "\n## Faults that did not happen\n\n"
                              "The verdicts of these runs say nothing about the fault.\n\n",
                              report_append_missed_faults, TEXT_TABLE_MARKDOWN, out, error) &&
           report_append_part(s, a, "\n## Faults that happened only in part\n\n",
                              report_append_partial_faults, TEXT_TABLE_MARKDOWN, out, error) &&
           report_append_part(s, a, "\n## Remarks of the runs\n\nSimilar ones are one row.\n\n",
                              report_append_remarks, TEXT_TABLE_MARKDOWN, out, error) &&
           report_append_part(s, a,
                              "\n## Cases\n\n"
                              "Was the interesting case ever seen? These are the cases in `reach` "
                              "of the scenario.\n\n",
                              report_append_cases, TEXT_TABLE_MARKDOWN, out, error) &&
           report_append_part(
               s, a,
               "\n## Not as expected\n\n"
               "Similar violations and failures are one row, with the shortest run "
               "of each. `record` is the\nviolation in the trace of that run. To see "
               "its causes, add `--trace run.dtrace` to the command,\nthen run "
               "`dasim show run.dtrace --why RECORD`. The commands repeat these runs only if the "
               "scenario\n"
               "has not changed since the sweep.\n\n"
               "`dasim shrink` writes a small scenario with the same violation. From then on, "
               "this report\ncontains it.\n\n",
               report_append_failures, TEXT_TABLE_MARKDOWN, out, error) &&
           report_append_part(s, a, "\n## Faults\n\n", report_append_chaos, TEXT_TABLE_MARKDOWN,
                              out, error);
}

/* analysis_metric *, borrowed. */
static GPtrArray *wanted_metrics(const analysis *a, const char *const *names)
{
    GPtrArray *wanted = g_ptr_array_new();
    for (guint i = 0; i < a->metrics->len; i++) {
        if (is_wanted(a->metrics->pdata[i], names)) {
            g_ptr_array_add(wanted, a->metrics->pdata[i]);
        }
    }
    return wanted;
}

static void append_comparisons(const analysis *a, const analysis_comparison *c,
                               const char *const *names, GString *out)
{
    g_string_append(out, "\n## Comparison of ");
    append_markdown_code(out, c->parameter, FALSE);
    g_string_append(out,
                    "\n\n"
                    "The best value is bold. Runs with the same seed are compared in pairs. "
                    "`p` is corrected for all\npairs in all rows of a table (Holm). "
                    "`significant`: the best value differs from each other one\nwith "
                    "p < 0.05. Values marked `unexpected` or `stalled` take no part: a lock that\n"
                    "admits two clients at the same time can look fast.\n");
    GPtrArray *compared = wanted_metrics(a, names);
    report_explain_missing(a, compared, out);
    comparison_marks marks = {0};
    for (guint i = 0; i < compared->len; i++) {
        const analysis_metric *m = compared->pdata[i];
        char *title = report_title(a, m);
        g_string_append_printf(out, "\n### %s, %s is better\n\n", title,
                               m->kind->less_is_better ? "less" : "more");
        report_append_comparison(a, c, m, TEXT_TABLE_MARKDOWN, &marks, out);
        g_free(title);
    }
    report_explain_marks(marks, out);
    g_ptr_array_free(compared, TRUE);
}

static void append_metrics(const analysis *a, const char *const *names, GString *out)
{
    g_string_append(
        out,
        "\n## Metrics\n\n"
        "A mean is the ratio of the sums over all runs. Its 95 % interval is "
        "Student's t over the runs,\ncorrected for skewness. Percentiles are of "
        "all values of all runs; `-`: fewer than 10 values are\nlarger, or they come "
        "from only a few of the runs.\n"
        "`runs` counts those that have a value of the metric. In other tables, ± is the\nlonger "
        "side of the interval; if that is more than twice the other one, they show both ends.\n");
    GPtrArray *shown = wanted_metrics(a, names);
    for (guint i = 0; i < shown->len; i++) {
        const analysis_metric *m = shown->pdata[i];
        char *title = report_title(a, m);
        g_string_append_printf(out, "\n### %s (`%s`)\n\n", title, m->kind->name);
        report_append_metric(a, m, TEXT_TABLE_MARKDOWN, out);
        g_free(title);
    }
    report_explain_censored(a, shown, out);
    report_explain_skewed(a, shown, out);
    g_ptr_array_free(shown, TRUE);
}

static void append_commands(const analysis *a, GString *out)
{
    bool has_old_modules = false;
    g_string_append(out, "\n## Repeat it\n\n```\n");
    const bool has_one_command = report_append_command(a, out);
    if (has_one_command) {
        g_string_append_c(out, '\n');
    } else {
        for (guint i = 0; i < a->cells->len; i++) {
            report_append_cell_command(a, a->cells->pdata[i], out);
        }
    }
    for (guint i = 0; i < a->cells->len; i++) {
        const analysis_cell *c = a->cells->pdata[i];
        const GArray *seeds = c->seeds->len > 0 ? c->seeds : c->failed_seeds;
        uint64_t seed = seeds->len > 0 ? g_array_index(seeds, uint64_t, 0) : 1;
        report_append_run(a, c, seed, out);
        g_string_append_c(out, '\n');
        has_old_modules |= analysis_parameter(c, ANALYSIS_MODULES) != NULL;
    }
    g_string_append(out, "```\n");
    if (!has_one_command && a->cells->len > 1) {
        g_string_append(
            out, "\nIf these cells read different data files, each command makes another "
                 "version of the scenario.\nTo compare them, use one sweep with `--grid`.\n");
    }
    if (has_old_modules) {
        g_string_append(
            out,
            "\nThe commands use the modules, programs and data files as they are now.\nThey "
            "repeat a cell with `" ANALYSIS_MODULES "=old` only if these are as they were then.\n");
    }
}

bool report_append(store *s, const analysis *a, const char *compare, const char *const *names,
                   GString *out, GError **error)
{
    const char *parameter = compare ? compare : compared_parameter(a);
    analysis_comparison *c = parameter ? analysis_compare(a, parameter) : NULL;
    append_heading(a, out);
    g_string_append(out, "## Runs\n\n");
    report_append_cells(a, names, TEXT_TABLE_MARKDOWN, out);
    bool fine = append_verdicts(s, a, out, error);
    if (c) {
        append_comparisons(a, c, names, out);
    }
    append_metrics(a, names, out);
    append_commands(a, out);
    analysis_comparison_free(c);
    return fine;
}
