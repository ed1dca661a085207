/* dasim plot: figures of a results database, or of one run. */
#include "cli/plot.h"

#include "cli/built_in.h"
#include "cli/gnuplot.h"
#include "cli/tracing.h"

#include "report/tables.h"
#include "text/escape.h"
#include "text/order.h"

#include <errno.h>
#include <glib/gstdio.h>

#include <string.h>
#include <unistd.h>

static const option options[] = {
    {"figure", "FIGURE", "draw only this figure (default: all, with the exceptions below)"},
    {"x", "NAME", "parameter on the x axis (default: the numeric one with most values)"},
    {"where", "NAME=VALUE", "use only runs with this value, or one of a list; may be repeated"},
    {"scenario", "NAME",
     "of a database with several scenarios, or the digest of a version (default: the latest "
     "sweep)"},
    {"title", "TEXT", "title of the figures; '' for none (default: the question of the scenario)"},
    {"width", "SIZE",
     "column (8.5 cm), page (17.5 cm) or slide (16:9, large text) (default: page)"},
    {"format", "LIST", "some of svg,pdf,png,tex (default: svg,pdf,png)"},
    {"out", "FOLDER", "or -o FOLDER: write to this folder (default: FILE-figures)"},
    WINDOW_OPTIONS,
    {0},
};

/* ------------------------------------------------------------------------------------- options */

static bool take_formats(plot_job *job)
{
    const char *list = arguments_value(job->arguments, "format");
    job->formats = g_strsplit(list ? list : "svg,pdf,png", ",", -1);
    bool fine = job->formats[0] != NULL;
    for (char **format = job->formats; *format; format++) {
        fine &= g_strv_contains(gnuplot_formats, *format) != FALSE;
    }
    if (!fine) {
        complain("--format is '%s', but must be some of svg,pdf,png,tex", list);
    }
    return fine;
}

static bool take_paper(plot_job *job)
{
    const char *name = arguments_value(job->arguments, "width");
    job->title = arguments_value(job->arguments, "title");
    job->paper = plot_papers[0];
    for (size_t i = 0; name && plot_papers[i]; i++) {
        job->paper = plot_papers[i];
        if (strcmp(job->paper->name, name) == 0) {
            return true;
        }
    }
    if (name) {
        complain("--width is '%s', but must be column, page or slide", name);
    }
    return name == NULL;
}

/* The values of --where, NULL-terminated. NULL, and a line on standard error, if one is wrong. */
static GPtrArray *take_where(const arguments *a)
{
    GPtrArray *where = g_ptr_array_new();
    for (guint i = 0; i < a->names->len; i++) {
        char *value = a->values->pdata[i];
        if (strcmp(a->names->pdata[i], "where") == 0) {
            if (strchr(value, '=') == NULL || value[0] == '=') {
                complain("--where is '%s', but must be NAME=VALUE", value);
                g_ptr_array_free(where, TRUE);
                return NULL;
            }
            g_ptr_array_add(where, value);
        }
    }
    g_ptr_array_add(where, NULL);
    return where;
}

/* "results.db" -> "results-figures" */
static void take_folder(plot_job *job)
{
    const char *given = arguments_value(job->arguments, "out"), *dot = strrchr(job->file, '.');
    size_t stem = dot && strchr(dot, '/') == NULL ? (size_t)(dot - job->file) : strlen(job->file);
    job->folder = given ? g_strdup(given) : g_strdup_printf("%.*s-figures", (int)stem, job->file);
}

/* ------------------------------------------------------------------------------------- drawing */

/* The variables of plots/style.gp. */
static void append_size(GString *text, const plot_paper *paper, double height)
{
    const struct {
        const char *name;
        double value;
    } sizes[] = {{"width", paper->width}, {"height", height}, {"points", paper->points}};
    for (size_t i = 0; i < G_N_ELEMENTS(sizes); i++) {
        char value[G_ASCII_DTOSTR_BUF_SIZE];
        g_ascii_formatd(value, sizeof value, "%.3f", sizes[i].value);
        g_string_append_printf(text, "%s = %s\n", sizes[i].name, value);
    }
}

void plot_draw(plot_job *job, const char *name, double height, const char *commands,
               const GString *data)
{
    GString *text = g_string_new(NULL); /* the name has only characters of append_file_name() */
    g_string_printf(text,
                    "# gnuplot %s.gp >%s.svg; for a PDF: gnuplot -e \"format = 'pdf'\" %s.gp "
                    ">%s.pdf\ndata = '%s.tsv'\n",
                    name, name, name, name, name);
    append_size(text, job->paper, height);
    g_string_append_printf(text,
                           "%s\n# ------------------------------------------- this figure\n%s",
                           built_in_text("style.gp"), commands);
    const figure f = {job->folder, name, text->str, data};
    job->status = gnuplot_draw(&f, (const char *const *)job->formats);
    if (job->status == EXIT_AS_EXPECTED) {
        GString *line = g_string_new(NULL);
        append_visible(line, job->folder);
        g_string_append_printf(line, "/%s.%s\n", name, job->formats[0]);
        job->has_lost_name = !cli_print(line);
        g_string_free(line, TRUE);
        for (char **format = job->formats; *format; format++) {
            g_ptr_array_add(job->images, g_strconcat(name, ".", *format, NULL));
        }
    }
    g_string_free(text, TRUE);
}

/* The file is an image beside its script that this job has not drawn. With --figure, the other
 * figures do not count. */
static bool is_old_image(const plot_job *job, const char *file)
{
    const char *only = arguments_value(job->arguments, "figure"), *dot = strrchr(file, '.');
    if (dot == NULL || !g_strv_contains(gnuplot_formats, dot + 1) ||
        g_ptr_array_find_with_equal_func(job->images, file, g_str_equal, NULL)) {
        return false;
    }
    char *name = g_strndup(file, (gsize)(dot - file));
    char *script = g_strdup_printf("%s/%s.gp", job->folder, name);
    bool is_old = (only == NULL || g_str_equal(only, name)) && g_access(script, F_OK) == 0;
    g_free(script);
    g_free(name);
    return is_old;
}

/* A paper that includes such an image would show results that the file no longer has. */
static void mention_old_images(const plot_job *job)
{
    enum { NAMED_MAX = 4 };
    GPtrArray *old = g_ptr_array_new_with_free_func(g_free);
    GDir *folder = g_dir_open(job->folder, 0, NULL);
    for (const char *file; folder && (file = g_dir_read_name(folder)) != NULL;) {
        if (is_old_image(job, file)) {
            g_ptr_array_add(old, g_strdup(file));
        }
    }
    g_clear_pointer(&folder, g_dir_close);
    g_ptr_array_sort(old, compare_strings);
    GString *names = g_string_new(NULL);
    for (guint i = 0; i < MIN(old->len, NAMED_MAX); i++) {
        g_string_append(names, i > 0 ? ", " : "");
        append_visible(names, old->pdata[i]);
    }
    if (old->len > NAMED_MAX) {
        g_string_append_printf(names, " and %u more", old->len - NAMED_MAX);
    }
    if (old->len > 0) {
        complain("%s: not drawn again, and so still from an earlier plot: %s", job->folder,
                 names->str);
    }
    g_string_free(names, TRUE);
    g_ptr_array_free(old, TRUE);
}

/* -------------------------------------------------------------------------------- of a sweep */

static void draw_plots(plot_job *job, const GPtrArray *plots)
{
    for (guint i = 0; job->status == EXIT_AS_EXPECTED && !cli_signal && i < plots->len; i++) {
        const plot *p = plots->pdata[i];
        char *commands = g_strconcat(p->settings->str, "\n", built_in_text(p->script), NULL);
        plot_draw(job, p->name, p->height, commands, p->data);
        g_free(commands);
    }
}

/* A database has no formulas, so they come from the modules that dasim finds now. */
static void warn_of_other_modules(catalogue *modules, const analysis *a)
{
    GHashTable *named = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < a->cells->len; i++) {
        const analysis_cell *c = a->cells->pdata[i];
        const bool is_loaded = c->algorithm && catalogue_file(modules, c->algorithm);
        if (!is_loaded || g_hash_table_contains(named, c->algorithm) ||
            catalogue_load(modules, c->algorithm, NULL)->costs == NULL ||
            plot_has_module_of(modules, c)) {
            continue;
        }
        g_hash_table_add(named, c->algorithm);
        if (catalogue_is_from_elsewhere(modules, c->algorithm)) {
            complain("the module %s has changed, so its earlier runs get no published costs",
                     c->algorithm);
        } else {
            complain("the published costs are those of dasim's %s, but another build has "
                     "run. " PLUGIN_PATH_HINT,
                     c->algorithm);
        }
    }
    g_hash_table_destroy(named);
}

static void draw_all(plot_job *job, const analysis *a, const GArray *shares)
{
    GError *error = NULL;
    GPtrArray *where = take_where(job->arguments);
    if (where == NULL) {
        job->status = EXIT_USAGE;
        return;
    }
    catalogue *modules = arguments_catalogue(job->arguments);
    plot_choice choice = {.x = arguments_value(job->arguments, "x"),
                          .where = (const char *const *)where->pdata,
                          .only = arguments_value(job->arguments, "figure"),
                          .modules = modules,
                          .shares = shares,
                          .title = job->title,
                          .paper = job->paper};
    GPtrArray *plots = plots_of(a, &choice, &error);
    if (plots == NULL) {
        complain("%s: %s", job->file, error->message);
        g_error_free(error);
        job->status = EXIT_USAGE;
    } else {
        warn_of_other_modules(modules, a);
        draw_plots(job, plots);
    }
    if (plots) {
        g_ptr_array_free(plots, TRUE);
    }
    catalogue_free(modules);
    g_ptr_array_free(where, TRUE);
}

/* The last sweep with exactly this name; NULL: there is none. */
static const analysis_scenario *find_named(const GArray *scenarios, const char *name)
{
    for (guint i = scenarios->len; i-- > 0;) {
        if (strcmp(g_array_index(scenarios, analysis_scenario, i).name, name) == 0) {
            return &g_array_index(scenarios, analysis_scenario, i);
        }
    }
    return NULL;
}

/* The last sweep of the scenario that --scenario names, or of the database. Other sweeps are
 * mentioned on standard error. Returns the number of sweeps if there is no such scenario. */
static guint choose_sweep(const plot_job *job, const GArray *scenarios)
{
    enum { DIGITS = 8 }; /* of a digest, to distinguish the versions of a scenario */
    const char *wanted = arguments_value(job->arguments, "scenario");
    guint chosen = scenarios->len;
    const analysis_scenario *named = wanted ? find_named(scenarios, wanted) : NULL;
    GString *names = g_string_new(NULL);
    for (guint i = 0; i < scenarios->len; i++) {
        const analysis_scenario *s = &g_array_index(scenarios, analysis_scenario, i);
        g_string_append(names, i > 0 ? ", " : "");
        append_visible(names, s->name);
        if (s->versions > 1) {
            g_string_append_printf(names, " (%.*s)", DIGITS, s->digest);
        }
        bool fits =
            wanted == NULL ||
            (named && store_is_same_file(named->name, named->question, s->name, s->question)) ||
            (strlen(wanted) >= DIGITS && g_str_has_prefix(s->digest, wanted));
        chosen = fits ? i : chosen;
    }
    if (chosen == scenarios->len && wanted) {
        complain("%s has no scenario '%s', but %s", job->file, wanted, names->str);
    } else if (scenarios->len > 1 && wanted == NULL) {
        complain(
            "%s has sweeps of several scenarios, or versions of one: %s; the figures show only "
            "the last one; --scenario chooses another one by its name or digest",
            job->file, names->str);
    }
    g_string_free(names, TRUE);
    return chosen;
}

static void plot_database(plot_job *job)
{
    GError *error = NULL;
    store *s = store_open(job->file, STORE_READ, &error);
    GArray *sweeps = s && store_freeze(s, &error) ? analysis_sweeps(s, &error) : NULL;
    GArray *scenarios = sweeps ? analysis_scenarios(s, &error) : NULL;
    analysis *a = NULL;
    guint chosen = scenarios && scenarios->len > 0 ? choose_sweep(job, scenarios) : 0;
    if (scenarios && chosen < scenarios->len) {
        a = analysis_of_sweep(s, g_array_index(sweeps, int64_t, chosen), &error);
    }
    GArray *shares = a ? report_read_shares(s, a, &error) : NULL;
    if (s) { /* before gnuplot runs, because a sweep can wait for this */
        store_close(s, NULL);
    }
    if (cli_signal) {
        complain("interrupted; no figure was drawn");
    } else if (shares) {
        draw_all(job, a, shares);
    } else if (scenarios && scenarios->len > 0 && !error) {
        job->status = EXIT_USAGE;
    } else {
        bool foreign = error == NULL || g_error_matches(error, STORE_ERROR, STORE_ERROR_FOREIGN);
        if (error) {
            complain("%s", error->message);
        } else {
            complain("%s: this database has no sweep", job->file);
        }
        job->status = foreign ? EXIT_USAGE : EXIT_FILE;
    }
    g_clear_error(&error);
    g_clear_pointer(&shares, g_array_unref);
    analysis_free(a);
    if (sweeps) {
        g_array_free(sweeps, TRUE);
    }
    if (scenarios) {
        g_array_free(scenarios, TRUE);
    }
}

/* Returns false, and prints a line on standard error, if an option does not fit the file. */
static bool options_fit(const plot_job *job, bool is_sweep)
{
    static const char *const of_sweeps[] = {"x", "where", "scenario", NULL};
    static const char *const of_traces[] = {"from", "until", "node", "type", NULL};
    for (const char *const *name = is_sweep ? of_traces : of_sweeps; *name; name++) {
        if (arguments_value(job->arguments, *name)) {
            complain("--%s is only for %s, but %s is %s", *name,
                     is_sweep ? "a trace" : "a results database", job->file,
                     is_sweep ? "a results database" : "read as a trace");
            return false;
        }
    }
    return true;
}

static void plot_file(plot_job *job)
{
    job->file = job->arguments->words->pdata[0];
    job->status = EXIT_AS_EXPECTED;
    take_folder(job);
    if (g_access(job->file, F_OK) != 0) { /* first: the folder can have this name in its path */
        complain("%s: %s", job->file, g_strerror(errno));
        job->status = EXIT_FILE;
    } else if (!arguments_value(job->arguments, "out") &&
               g_file_test(job->folder, G_FILE_TEST_IS_SYMLINK)) {
        complain("%s is a link; to write through it, name it with --out", job->folder);
        job->status = EXIT_FILE;
    } else if (!cli_reads(job->file)) { /* before gnuplot_begin(), so that its process knows it */
        job->status = EXIT_USAGE;
    } else if (!gnuplot_make_folder(job->folder) || !gnuplot_begin(job->folder)) {
        job->status = EXIT_FILE;
    } else {
        cli_prints_before_files();
        cli_confine_reading(job->arguments, command_plot.access, job->folder);
        /* Any other file is read as a trace, which reports what is wrong with it. */
        bool is_sweep = cli_is_database(job->file) || g_str_has_suffix(job->file, ".db");
        if (!options_fit(job, is_sweep)) {
            job->status = EXIT_USAGE;
        } else if (is_sweep) {
            plot_database(job);
        } else {
            plot_trace(job);
        }
        if (job->status == EXIT_AS_EXPECTED && !cli_signal) {
            mention_old_images(job);
        }
        gnuplot_remove_folders();
    }
    g_free(job->folder);
}

static int run(int count, char **words)
{
    arguments a;
    int status = EXIT_USAGE;
    if (arguments_parse(&command_plot, count, words, 1, 1, &a)) {
        plot_job job = {.arguments = &a,
                        .images = g_ptr_array_new_with_free_func(g_free),
                        .status = EXIT_USAGE};
        if (a.help) {
            job.status = EXIT_AS_EXPECTED;
        } else if (take_formats(&job) && take_paper(&job)) {
            cli_catch_signals();
            store_set_interrupt(&cli_signal);
            plot_file(&job);
        }
        status = job.has_lost_name || job.is_damaged ? EXIT_FILE : job.status;
        g_strfreev(job.formats);
        g_ptr_array_free(job.images, TRUE);
    }
    arguments_clear(&a);
    cli_raise_again();
    return status;
}

const command command_plot = {
    .name = "plot",
    .arguments = "FILE",
    .summary = "draw figures of a sweep or a trace with gnuplot",
    .options = options,
    .more =
        "FILE is the results database of a sweep or the trace of a run. Beside each image are the\n"
        "gnuplot script and the data, so that you can change the figure. A script that you have\n"
        "changed stays. Images and data (.tsv, .csv) always replace files with the same names.\n"
        "A sweep gives means over a parameter with their 95 % intervals, published costs as "
        "dashed\n"
        "lines, distributions, and maps over two parameters. A trace gives space_time (messages "
        "as\n"
        "arrows), gantt (when nodes wait, hold and lead) and, if the run has messages, in_flight,\n"
        "in the chosen window. Equal means are drawn only with --figure METRIC, not as a map.\n"
        "So are the counts entries, requests, messages_received and bytes_sent.\n"
        "A property that a run of a sweep violates, or that --figure names, has a figure with its\n"
        "name: the share of the runs that violate it, as in dasim report.\n"
        "\n"
        "Exit status: 0 drawn; 2 FILE is neither results nor a trace, or nothing fits the "
        "options;\n"
        "4 a file could not be read or written, or gnuplot failed. If the trace is incomplete or\n"
        "damaged, the records before the damage are drawn, and the exit status is 4.",
    .access = CHANGES_FILES | CONFINES_ITSELF,
    .run = run,
};
