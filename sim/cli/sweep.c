/* dasim sweep: one scenario, many seeds and parameters. */
#include "cli/launcher.h"
#include "cli/metric_option.h"

#include "sweep/progress.h"
#include "sweep/sweep.h"
#include "report/summary.h"
#include "sandbox/self_test.h"

#include <string.h>
#include <unistd.h>

enum { JOBS_MAX = 1024, SHARDS_MAX = 100000 };
enum { MEMORY_MIN = 32 };              /* MiB; with less, not even the stack of a worker can grow */
#define SEEDS_MAX UINT64_C(4000000000) /* each cell has a bit for each seed */

int (*cli_sweep_elsewhere)(struct sweep_options *options);

static const option options[] = {
    {"seeds", "LIST", "seeds, for example 1..1000 or 1..10,42 (default: 1..100)"},
    {"grid", "NAME=LIST",
     "values of a param() of the scenario: 2..64*2, 0..10+5 or 0,1%,5%; may be repeated"},
    {"vary", "NAME=LIST", "another name for --grid; may be repeated"},
    {"set", "NAME=VALUE", "set a param() of the scenario in all runs; may be repeated"},
    {"jobs", "N", "number of parallel runs (default: number of processors)"},
    {"out", "FILE", "results database, which is created or continued (default: none)"},
    {"shard", "I/N", "do only part I of N parts of the seeds; join the results with dasim merge"},
    {"compare", "NAME", "find out which value of this parameter of --grid is best"},
    {"precision", "RATIO",
     "end a cell when its confidence intervals are as narrow as this, for example 1%; considers "
     "--metric (default: the times that clients wait)"},
    CHAOS_OPTION,
    PROGRAMS_OPTION,
    {"retry", NULL, "repeat runs that failed in an earlier sweep"},
    {"run-time", "SECONDS", "maximum processor time of one run, 0 for none (default: 600)"},
    {"run-memory", "MIB", "maximum memory of one run, 0 for no limit (default: 4096)"},
    METRIC_OPTION,
    {"json", NULL, "print progress and results as JSON Lines"},
    {"quiet", NULL, "print only errors, and the results of --json; no progress"},
    {0},
};

/* An integer from `min` to `max`. */
static bool take_count(const arguments *a, const char *name, uint64_t fallback, uint64_t min,
                       uint64_t max, uint64_t *value)
{
    const char *text = arguments_value(a, name);
    guint64 number;
    *value = fallback;
    if (text == NULL) {
        return true;
    }
    if (!g_ascii_string_to_unsigned(text, 10, min, max, &number, NULL)) {
        complain("found --%s '%s', expected an integer from %" G_GUINT64_FORMAT
                 " to %" G_GUINT64_FORMAT,
                 name, text, min, max);
        return false;
    }
    *value = number;
    return true;
}

/* Converts seconds, as a decimal number, to ms. */
static bool take_time(const arguments *a, int64_t *ms)
{
    const char *text = arguments_value(a, "run-time");
    char *end;
    double seconds = text ? g_ascii_strtod(text, &end) : 600;
    if (text && (end == text || *end != '\0' || !(seconds >= 0 && seconds <= 1e6))) {
        complain("found --run-time '%s', expected seconds from 0 to 1000000", text);
        return false;
    }
    *ms = seconds > 0 ? MAX((int64_t)(seconds * 1000 + 0.5), 1) : 0;
    return true;
}

/* Converts "1%" to millionths. */
static bool take_precision(const arguments *a, sweep_options *o)
{
    const char *text = arguments_value(a, "precision");
    char *end;
    double percent = text ? g_ascii_strtod(text, &end) : 0;
    if (text && (end == text || strcmp(end, "%") != 0 || !(percent >= 0.01 && percent <= 50))) {
        complain("found --precision '%s', expected a percentage from 0.01%% to 50%%", text);
        return false;
    }
    if (text && o->shards > 1) {
        complain("--precision cannot be used with --shard: a part of the seeds does not show when "
                 "there are enough");
        return false;
    }
    o->precision_ppm = (uint32_t)(percent * 10000 + 0.5);
    return true;
}

static bool take_shard(const arguments *a, sweep_options *o)
{
    const char *text = arguments_value(a, "shard");
    guint64 shard = 1, shards = 1;
    if (text) {
        const char *slash = strchr(text, '/');
        char *first = g_strndup(text, slash ? (gsize)(slash - text) : 0);
        bool fine = slash &&
                    g_ascii_string_to_unsigned(slash + 1, 10, 1, SHARDS_MAX, &shards, NULL) &&
                    g_ascii_string_to_unsigned(first, 10, 1, shards, &shard, NULL);
        g_free(first);
        if (!fine) {
            complain("found --shard '%s', expected --shard I/N with I from 1 to N, and N up to %d",
                     text, SHARDS_MAX);
            return false;
        }
    }
    o->shard = (uint32_t)shard - 1;
    o->shards = (uint32_t)shards;
    return true;
}

static bool take_grid(const arguments *a, grid *g)
{
    GError *error = NULL;
    const char *seeds = arguments_value(a, "seeds");
    bool fine = grid_set_seeds(g, seeds ? seeds : "1..100", &error);
    if (a->settings->len > 0) {
        g_array_append_vals(g->fixed, a->settings->data, a->settings->len);
    }
    for (guint i = 0; fine && i < a->names->len; i++) {
        const char *name = a->names->pdata[i];
        if (strcmp(name, "grid") == 0 || strcmp(name, "vary") == 0) {
            fine = grid_add_axis(g, a->values->pdata[i], &error);
        }
    }
    if (!fine) {
        complain("%s", error->message);
        g_error_free(error);
    } else if (grid_cells(g) == 0) {
        complain("--grid has more than %d combinations of values; use fewer values",
                 GRID_CELLS_MAX);
        fine = false;
    } else if (g->seed_count > SEEDS_MAX) {
        complain("--seeds has more than %" G_GUINT64_FORMAT " seeds; use fewer", SEEDS_MAX);
        fine = false;
    }
    return fine;
}

static bool take_compare(const arguments *a, const grid *g, sweep_options *o)
{
    o->compare = arguments_value(a, "compare");
    if (o->compare == NULL) {
        return true;
    }
    guint values = 0;
    for (guint i = 0; i < g->axes->len; i++) {
        const grid_axis *axis = &g_array_index(g->axes, grid_axis, i);
        values = strcmp(axis->name, o->compare) == 0 ? axis->values->len : values;
    }
    if (values == 0) {
        complain("found --compare '%s', expected a parameter of --grid", o->compare);
    } else if (values == 1) {
        complain("--compare %s needs several values, but --grid has only one", o->compare);
    } else if (arguments_value(a, "json")) {
        complain("--json prints no comparison; use --out FILE, then dasim report FILE --compare %s",
                 o->compare);
    } else {
        return true;
    }
    return false;
}

static bool take_options(const arguments *a, grid *g, sweep_options *o)
{
    uint64_t jobs, memory;
    int64_t ms;
    if (!take_grid(a, g) || !take_compare(a, g, o) || !take_shard(a, o) || !take_precision(a, o) ||
        !take_count(a, "jobs", g_get_num_processors(), 1, JOBS_MAX, &jobs) || !take_time(a, &ms) ||
        !take_count(a, "run-memory", 4096, 0, 1 << 20, &memory)) {
        return false;
    }
    if (memory > 0 && memory < MEMORY_MIN) {
        complain("--run-memory is too small: a run needs at least %d MiB", MEMORY_MIN);
        return false;
    }
    g->chaos = arguments_value(a, "chaos");
    if (!cli_chaos_fits(g->chaos)) {
        return false;
    }
    o->file = a->words->pdata[0];
    o->grid = g;
    o->database = arguments_value(a, "out");
    g->is_stored = o->database != NULL;
    if (!cli_extension_fits(o->database, ".db", "an SQLite database, such as results.db")) {
        return false;
    }
    if (g->is_stored) { /* the summary must not go into the database */
        o->database = cli_writes_database(o->database);
        if (o->database == NULL) {
            return false;
        }
        cli_prints_before_files(); /* the summary comes before the database is closed */
    }
    o->jobs = (uint32_t)jobs;
    o->limits = (run_limits){ms, memory << 20};
    o->retry = arguments_value(a, "retry") != NULL;
    o->interrupted = &cli_signal;
    return true;
}

/* ------------------------------------------------------------------------------------ progress */

typedef struct display {
    const arguments *arguments;
    progress_meter meter;
    bool on_terminal, is_drawn, json, quiet;
    gint64 printed_at;
} display;

/* Updates a line on a terminal. Otherwise it prints a line per minute, or, as JSON, per second. */
static void on_progress(void *context, const sweep_progress *p)
{
    display *d = context;
    gint64 now = g_get_monotonic_time();
    gint64 every = d->json ? G_USEC_PER_SEC : d->on_terminal ? 0 : 60 * G_USEC_PER_SEC;
    progress_update(&d->meter, p, now);
    if (d->quiet || now - d->printed_at < every) {
        return;
    }
    d->printed_at = now;
    GString *text = g_string_new(NULL);
    if (d->json) {
        progress_json(&d->meter, p, text);
        cli_print(text);
    } else {
        progress_text(&d->meter, p, text);
        fprintf(stderr, d->on_terminal ? "\r\033[K  %s" : "dasim: %s\n", text->str);
        fflush(stderr);
        d->is_drawn = d->on_terminal;
    }
    g_string_free(text, TRUE);
}

static void begin_display(display *d, const arguments *a)
{
    d->arguments = a;
    d->json = arguments_value(a, "json") != NULL;
    d->quiet = arguments_value(a, "quiet") != NULL;
    d->on_terminal = !d->json && isatty(STDERR_FILENO);
    progress_begin(&d->meter);
    d->printed_at = d->meter.begun_at;
}

static void end_display(const display *d)
{
    if (d->is_drawn) {
        fputs("\r\033[K", stderr);
        fflush(stderr);
    }
}

/* ---------------------------------------------------------------------------------------- sweep */

static bool print_summary(sweep *s, const sweep_options *o, const display *d)
{
    GError *error = NULL;
    GString *text = g_string_new(NULL);
    bool fine = d->json ? summary_json(s, o, text, &error) : summary_text(s, o, text, &error);
    if (error) {
        complain("%s", error->message);
        g_error_free(error);
    }
    fine = fine && cli_print(text);
    g_string_free(text, TRUE);
    return fine;
}

static void on_loaded(void)
{
    cli_set_starting(false);
}

static void on_algorithm(void *context, const char *name)
{
    const arguments *a = ((const display *)context)->arguments;
    cli_warn_of_unused_files(a, a->words->pdata[0], name);
}

static int run_sweep(const sweep_options *o, const display *d)
{
    sweep s;
    bool fine = true;
    sweep_run(o, &s);
    end_display(d);
    int status = sweep_exit_status(&s);
    bool is_complete = s.progress.skipped + s.progress.finished == s.progress.total;
    if (s.store && !s.interrupted) {
        cli_set_complete();
    }
    if ((status != EXIT_USAGE || is_complete) && s.store && s.cells->len > 0 &&
        (d->json || !d->quiet)) {
        fine = print_summary(&s, o, d);
    }
    if (!sweep_close(&s) || !fine) {
        status = EXIT_FILE;
    }
    if (s.error) {
        complain("%s", s.error);
    }
    sweep_clear(&s);
    return status;
}

static int run(int count, char **words)
{
    arguments a;
    int status = EXIT_USAGE;
    grid *g = grid_new();
    sweep_options o = {0};
    char **path = NULL;
    display d = {0};
    const char **names = NULL;
    if (arguments_parse(&command_sweep, count, words, 1, 1, &a) && !a.help &&
        take_options(&a, g, &o)) {
        names = metric_option(&a);
        path = arguments_path(&a);
        o.path = (const char *const *)path;
        cli_catch_signals();
        cli_set_has_database(o.database != NULL);
        store_set_interrupt(&cli_signal);
        sandbox_self_test();
        begin_display(&d, &a);
        o.metrics = names;
        o.are_known = metric_option_is_known;
        o.may_read = cli_reads;
        o.on_progress = on_progress;
        o.on_algorithm = on_algorithm;
        o.context = &d;
        int elsewhere = cli_sweep_elsewhere ? cli_sweep_elsewhere(&o) : -1;
        o.on_loaded = on_loaded;
        cli_set_starting(cli_sweep_elsewhere == NULL); /* MPI must end all its processes */
        status = elsewhere < 0 ? run_sweep(&o, &d) : elsewhere;
    } else if (a.help) {
        status = EXIT_AS_EXPECTED;
    }
    launcher_end();
    g_free(names);
    grid_free(g);
    g_strfreev(path);
    arguments_clear(&a);
    cli_raise_again();
    return status;
}

const command command_sweep = {
    .name = "sweep",
    .arguments = "SCENARIO",
    .summary = "run a scenario with many seeds and parameter values",
    .options = options,
    .more =
        "Each combination of the values of --grid is a cell, and each cell runs with each seed.\n"
        "If --out names an existing database, only the missing runs are done; the results and the\n"
        "exit status then include all seeds that it has for these cells. With --chaos, the\n"
        "summary shows the failures in groups of similar ones, and the faults that happened.\n"
        "\n"
        "Exit status: 0 all verdicts as expected; 1 a verdict is unexpected; 2 wrong usage or\n"
        "invalid scenario; 3 a verdict is inconclusive; 4 a file cannot be read or written; 5 "
        "runs\n"
        "failed because a module crashed or exceeded its time or memory, or because a function of\n"
        "the scenario had an error. After SIGINT, the database contains all finished runs.",
    .access = HAS_WORKERS,
    .run = run,
};
