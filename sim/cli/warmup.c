/* dasim warmup: how much of the start of a run the metrics should exclude. */
#include "cli/cli.h"

#include "base/plural.h"
#include "sweep/grid.h"
#include "report/warm_up.h"

#include "observe/names.h"
#include "sandbox/self_test.h"
#include "text/escape.h"

#include <string.h>

static const option options[] = {
    {"seeds", "LIST", "seeds of the runs (default: 1..20)"},
    {"set", "NAME=VALUE", "set a param() of the scenario; may be repeated"},
    {0},
};

/* "1300ms": an integer in the largest possible unit, as scenarios write it. */
static char *duration_setting(int64_t ns)
{
    static const struct {
        int64_t ns;
        const char *name;
    } units[] = {{1000000000, "s"}, {1000000, "ms"}, {1000, "us"}, {1, "ns"}};
    size_t i = 0;
    while (ns % units[i].ns != 0) {
        i++;
    }
    return g_strdup_printf("%" G_GINT64_FORMAT "%s", ns / units[i].ns, units[i].name);
}

static void append_mean(GString *text, const char *words, estimate e)
{
    g_string_append_printf(text, "  mean %s ", words);
    append_duration(text, (int64_t)e.value);
    if (e.runs > 1) {
        g_string_append(text, ", 95 % interval ");
        append_duration(text, (int64_t)MAX(e.low, 0));
        g_string_append(text, " .. ");
        append_duration(text, (int64_t)e.high);
    }
    g_string_append_c(text, '\n');
}

/* MSER-5 can miss the end of a warm-up if the times vary much. */
static bool is_level_after_first_part(const warm_up_result *r)
{
    double lowest = r->parts[1].value, highest = lowest;
    for (size_t i = 2; i < WARM_UP_PARTS; i++) {
        lowest = MIN(lowest, r->parts[i].value);
        highest = MAX(highest, r->parts[i].value);
    }
    const double first = r->parts[0].value, spread = highest - lowest;
    return first < lowest - 2 * spread || first > highest + 2 * spread;
}

/* The reader sees from the means whether the times grow, fall, or are long only for a while. */
static void append_change(GString *text, const warm_up_result *r)
{
    g_string_append(text, is_level_after_first_part(r)
                              ? "  the times change early, but these runs do not show where that "
                                "ends; use more seeds, or longer runs\n"
                              : "  the times do not become stable in these runs\n");
    g_string_append_printf(text, "  means of requests %zu to %zu, in %d equal parts: ", r->cut + 1,
                           r->length, WARM_UP_PARTS);
    for (size_t i = 0; i < WARM_UP_PARTS; i++) {
        append_duration(text, (int64_t)r->parts[i].value);
        g_string_append(text, i + 1 < WARM_UP_PARTS ? ", " : "\n");
    }
}

static void append_result(const grid *g, const warm_up_result *r, const char *early_end,
                          GString *text)
{
    if (early_end) {
        g_string_append(text, "\n  ");
        append_visible(text, early_end);
    }
    if (r->requests == 0 && early_end) {
        g_string_append(text, "\n  a run ended before any request was completed\n");
        return;
    }
    if (r->requests == 0) {
        g_string_append(text,
                        "\n  a run has no completed request of a client: dasim judges the times "
                        "of locks and memories,\n  and of services with `answers`\n");
        return;
    }
    g_string_append_printf(text, "\n  %zu run%s with at least %zu request%s\n", r->runs,
                           plural_s(r->runs), r->requests, plural_s(r->requests));
    if (r->unexpected > 0) {
        g_string_append_printf(text,
                               "  %zu run%s had an unexpected verdict, the first with seed "
                               "%" G_GUINT64_FORMAT
                               ": these are the times of a system that fails\n",
                               r->unexpected, plural_s(r->unexpected), r->unexpected_seed);
    }
    if (r->inconclusive > 0) {
        g_string_append_printf(text,
                               "  %zu run%s had an inconclusive verdict: if a limit has ended "
                               "the clients, the result is only about the start\n",
                               r->inconclusive, plural_s(r->inconclusive));
    }
    if (r->requests < r->most / 2) {
        g_string_append_printf(text,
                               "  seed %" G_GUINT64_FORMAT
                               " has only %zu request%s, but another run has "
                               "%zu: its clients wait forever, or they request less often\n",
                               grid_seed(g, r->shortest), r->requests, plural_s(r->requests),
                               r->most);
    }
    if (r->cut == r->length) {
        g_string_append(text, "  the runs are too short, or the times never become stable\n");
        return;
    }
    if (r->changes) {
        append_change(text, r);
        return;
    }
    append_mean(text, "of all requests", r->all);
    if (r->cut == 0) {
        g_string_append(
            text,
            "  no warm-up is needed (MSER-5), unless the times change too slowly for these runs\n");
        return;
    }
    if (r->hidden > 0) {
        g_string_append(text, "  a warm-up would hide a wait of ");
        append_duration(text, r->hidden);
        g_string_append(text, " that goes on long after it: does a client starve?\n");
        return;
    }
    if (r->disturbed_at > 0) {
        g_string_append(text, "  the times are stable before ");
        append_duration(text, r->disturbed_at);
        g_string_append(
            text, ", and a warm-up would hide the long waits after that: is there a fault?\n");
        return;
    }
    char *setting = duration_setting(r->until);
    append_mean(text, "after the warm-up", r->rest);
    g_string_append_printf(text, "  exclude the first %zu request%s (MSER-5): warm_up = \"%s\"\n",
                           r->cut, plural_s(r->cut), setting);
    g_free(setting);
}

/* Returns false if a run failed: *status is the exit status, and a line was printed on standard
 * error. After a signal the runs that are finished count. */
static bool run_all(const arguments *a, const grid *g, warm_up *w, int *status)
{
    bool fine = true;
    uint64_t finished = 0;
    catalogue *modules = arguments_catalogue_for_runs(a);
    for (uint64_t i = 0; fine && i < g->seed_count; i++) {
        GError *error = NULL;
        scenario *s = cli_load(a->words->pdata[0], a, modules, grid_seed(g, i), status);
        fine = s && warm_up_add_run(w, s, grid_seed(g, i), &cli_signal, &error);
        if (error) {
            complain("%s", error->message);
            bool is_finding = g_error_matches(error, SCENARIO_ERROR, SCENARIO_ERROR_ASSERTION);
            *status = is_finding ? EXIT_VIOLATED : EXIT_USAGE;
            g_error_free(error);
        }
        scenario_free(s);
        finished += fine;
    }
    catalogue_free(modules);
    if (cli_signal != 0) {
        complain("interrupted after %" G_GUINT64_FORMAT " of %" G_GUINT64_FORMAT " run%s", finished,
                 g->seed_count, plural_s(g->seed_count));
        return finished > 0;
    }
    return fine;
}

/* `service`: its words for the heading. Returns false if the warm-up is not known. */
static bool append_service(const char *file, const char *service, const grid *g, const warm_up *w,
                           bool of_lock, GString *text)
{
    warm_up_result r;
    warm_up_find(w, of_lock, &r);
    append_visible(text, file);
    g_string_append(text, service);
    append_result(g, &r, warm_up_early_end(w), text);
    return r.cut < r.length && !r.changes && r.hidden == 0 && r.disturbed_at == 0 &&
           r.inconclusive == 0;
}

static bool append_services(const char *file, const grid *g, const warm_up *w, GString *text)
{
    const bool has_lock = warm_up_has_requests(w, true);
    if (!has_lock || !warm_up_has_requests(w, false)) {
        return append_service(file, "", g, w, has_lock, text);
    }
    bool is_found = append_service(file, ", the lock", g, w, true, text);
    is_found &= append_service(file, ", the memory", g, w, false, text);
    g_string_append(text, is_found ? "If both need a warm-up, use the longer one.\n" : "");
    return is_found;
}

static int find_warm_up(const arguments *a, const grid *g)
{
    warm_up *w = warm_up_new();
    int status = EXIT_USAGE;
    if (run_all(a, g, w, &status)) {
        GString *text = g_string_new(NULL);
        const bool is_found = append_services(a->words->pdata[0], g, w, text);
        status = !cli_print(text) ? EXIT_FILE : is_found ? EXIT_AS_EXPECTED : EXIT_INCONCLUSIVE;
        g_string_free(text, TRUE);
    }
    warm_up_free(w);
    return status;
}

static int run(int count, char **words)
{
    arguments a;
    GError *error = NULL;
    int status = EXIT_USAGE;
    grid *g = grid_new();
    if (arguments_parse(&command_warmup, count, words, 1, 1, &a)) {
        const char *seeds = arguments_value(&a, "seeds");
        if (a.help) {
            status = EXIT_AS_EXPECTED;
        } else if (!grid_set_seeds(g, seeds ? seeds : "1..20", &error)) {
            complain("%s", error->message);
            g_error_free(error);
        } else {
            cli_catch_signals();
            sandbox_self_test();
            status = find_warm_up(&a, g);
            cli_raise_again();
        }
    }
    grid_free(g);
    arguments_clear(&a);
    return status;
}

const command command_warmup = {
    .name = "warmup",
    .arguments = "SCENARIO",
    .summary = "find out how much of the start to exclude from the metrics",
    .options = options,
    .more =
        "dasim averages the waiting times of a lock, the times of accesses to a memory, or the\n"
        "response times of a service with `answers` over the runs, in the order of the requests.\n"
        "Runs that end at about the same time, as with a `duration`, are also averaged in the\n"
        "order of time, and so are runs of very different lengths; the longer warm-up counts.\n"
        "MSER-5 (White 1997) finds the end of the warm-up. Write the result into the scenario as\n"
        "`warm_up`. As in `waiting_ns`, an entry that needs several resources is one request.\n"
        "If clients use both a lock and a memory, each has its own result.\n"
        "\n"
        "Exit status: 0 found; 1 a module or an assertion failed; 3 the runs are too short or\n"
        "inconclusive, the times do not become stable, or a warm-up would hide a long wait.",
    .run = run,
};
