/* dasim report: the results of a sweep as Markdown. */
#include "cli/metric_option.h"

#include "report/report.h"
#include "report/seal.h"

static const option options[] = {
    {"compare", "NAME",
     "compare the values of this parameter (default: the first whose values are no numbers, "
     "if possible one that all cells have)"},
    METRIC_OPTION,
    {"out", "FILE", "or -o FILE: write to this file (default: standard output)"},
    {0},
};

/* Returns false, and prints a line on standard error, if `name` is not in `varied`. */
static bool can_compare(GPtrArray *varied, const char *name)
{
    if (name == NULL || g_ptr_array_find_with_equal_func(varied, name, g_str_equal, NULL)) {
        return true;
    }
    const char *near = nearest_name(name, (const char *const *)varied->pdata, varied->len);
    complain(
        "--compare is '%s', but must be a parameter that a sweep has set to several values%s%s%s",
        name, near ? "; did you mean '" : "", near ? near : "", near ? "'?" : "");
    return false;
}

/* Adds the names of the parameters that have several values to `varied`. Returns the exit status;
 * if it is not EXIT_AS_EXPECTED, a line was printed on standard error. */
static int append_sweep(store *s, int64_t sweep, const char *compare, const char *const *names,
                        GPtrArray *varied, GString *out)
{
    GError *error = NULL;
    int status = EXIT_AS_EXPECTED;
    analysis *a = analysis_of_sweep(s, sweep, &error);
    for (guint i = 0; a && i < a->varied->len; i++) {
        g_ptr_array_add(varied, g_strdup(a->varied->pdata[i]));
    }
    if (a && !metric_option_is_known(names)) {
        status = EXIT_USAGE;
    } else if (a) {
        g_string_append(out, out->len > 0 ? "\n" : "");
        report_append(s, a, compare, names, out, &error);
    }
    if (error) {
        complain("%s", error->message);
        g_error_free(error);
        status = EXIT_FILE;
    }
    analysis_free(a);
    return status;
}

static int write_report(GString *text, const char *file)
{
    output o;
    if (file == NULL) {
        return cli_print(text) ? EXIT_AS_EXPECTED : EXIT_FILE;
    }
    cli_catch_signals(); /* otherwise a signal would leave the unfinished file */
    int status = output_open_as(&o, file, OUTPUT_REPORT);
    if (status != EXIT_AS_EXPECTED) {
        return status;
    }
    if (!cli_is_stdout(file)) {
        g_string_append_c(text, '\n');
        char *sealed = seal_add(text->str, text->len, SEAL_MARKDOWN);
        g_string_assign(text, sealed);
        g_free(sealed);
    }
    fwrite(text->str, 1, text->len, o.file);
    return output_close(&o) ? EXIT_AS_EXPECTED : EXIT_FILE;
}

/* A database can have sweeps of several scenarios; each has its own report. */
static int report_all(const arguments *a, const char *const *names)
{
    GError *error = NULL;
    int status = EXIT_AS_EXPECTED;
    const char *file = a->words->pdata[0];
    if (!cli_reads(file)) {
        return EXIT_USAGE;
    }
    store *s = store_open(file, STORE_READ, &error);
    GString *text = g_string_new(NULL);
    GArray *sweeps = s && store_freeze(s, &error) ? analysis_sweeps(s, &error) : NULL;
    if (sweeps == NULL) {
        complain("%s", error->message);
        status = g_error_matches(error, STORE_ERROR, STORE_ERROR_FOREIGN) ? EXIT_USAGE : EXIT_FILE;
        g_error_free(error);
    } else {
        const char *compare = arguments_value(a, "compare");
        GPtrArray *varied = g_ptr_array_new_with_free_func(g_free);
        for (guint i = 0; status == EXIT_AS_EXPECTED && i < sweeps->len; i++) {
            status =
                append_sweep(s, g_array_index(sweeps, int64_t, i), compare, names, varied, text);
        }
        if (status == EXIT_AS_EXPECTED && !can_compare(varied, compare)) {
            status = EXIT_USAGE;
        }
        g_ptr_array_free(varied, TRUE);
        g_array_free(sweeps, TRUE);
    }
    if (s) {
        store_close(s, NULL);
    }
    if (status == EXIT_AS_EXPECTED) { /* only now, because a pager can take long */
        const char *out = arguments_value(a, "out");
        status = cli_extension_fits(out, ".md", "Markdown") ? write_report(text, out) : EXIT_USAGE;
    }
    g_string_free(text, TRUE);
    return status;
}

static int run(int count, char **words)
{
    arguments a;
    const char **names = NULL;
    int status = EXIT_USAGE;
    if (arguments_parse(&command_report, count, words, 1, 1, &a)) {
        if (a.help) {
            status = EXIT_AS_EXPECTED;
        } else {
            names = metric_option(&a);
            status = report_all(&a, names);
        }
    }
    g_free(names);
    arguments_clear(&a);
    cli_raise_again();
    return status;
}

const command command_report = {
    .name = "report",
    .arguments = "FILE",
    .summary = "print the results of a sweep as Markdown tables",
    .options = options,
    .access = CHANGES_FILES,
    .run = run,
};
