/* dasim shrink: makes a failing run small, and writes it as a scenario. */
#include "cli/cli.h"
#include "cli/late_output.h"
#include "cli/launcher.h"

#include "base/plural.h"
#include "report/report.h"
#include "report/seal.h"
#include "sandbox/self_test.h"
#include "shrink/shrink.h"
#include "text/escape.h"

#include <inttypes.h>
#include <string.h>

static const option options[] = {
    {"seed", "N", "seed of the run that fails (default: that of the scenario, or 1)"},
    {"set", "NAME=VALUE", "set a param() of the scenario; may be repeated"},
    CHAOS_OPTION,
    PROGRAMS_OPTION,
    {"property", "NAME", "the violation to keep (default: the first one in the run)"},
    {"keep-nodes", NULL, "remove no node, for example because a quorum is a constant"},
    {"runs", "N", "maximum number of runs (default: 200)"},
    {"out", "FILE",
     "name of the new scenario (default: FILE.seedN.lua beside FILE.lua;\n"
     "with --property FILE.seedN.PROPERTY.lua)"},
    {0},
};

enum { RUNS_USUAL = 200, RUNS_MIN = 10 };

static bool take_runs(const arguments *a, uint64_t *runs)
{
    const char *value = arguments_value(a, "runs");
    *runs = RUNS_USUAL;
    if (value && !g_ascii_string_to_unsigned(value, 10, RUNS_MIN, UINT32_MAX, runs, NULL)) {
        complain("--runs must be an integer from %d to 4294967295; found '%s'", RUNS_MIN, value);
        return false;
    }
    return true;
}

/* --------------------------------------------------------------------------------------- output */

static void append_count(GString *text, uint64_t count, const char *singular, const char *plural)
{
    g_string_append_printf(text, "%s%" PRIu64 " %s", text->len > 0 ? ", " : "", count,
                           plural_of(count, singular, plural));
}

static char *size_words(const shrink_size *size)
{
    GString *text = g_string_new(NULL);
    if (size->faults > 0 || size->requests == 0) {
        append_count(text, size->faults, "fault", "faults");
        g_string_prepend(text, size->can_have_more ? "at least " : "");
        g_string_append(text, size->faults == 0 && size->has_losses ? " but random losses" : "");
    }
    if (size->late_messages > 0) {
        append_count(text, size->late_messages, "late message", "late messages");
    }
    if (size->requests > 0) {
        append_count(text, size->requests, "request", "requests");
    }
    append_count(text, size->nodes, "node", "nodes");
    if (size->processes > 0) {
        append_count(text, size->processes, "process", "processes");
    }
    if (size->programs > 0) {
        append_count(text, size->programs, "program", "programs");
    }
    if (size->entries > 0 && size->has_accesses) {
        append_count(text, size->entries, "access", "accesses");
    } else if (size->entries > 0) {
        append_count(text, size->entries, "entry", "entries");
    }
    return g_string_free(text, FALSE);
}

/* Beside the scenario; in the current folder if that is a stream, such as /dev/stdin. */
static char *default_name(const arguments *a, uint64_t seed)
{
    const char *file = a->words->pdata[0];
    bool is_stream = g_str_equal(file, "/dev/stdin") || g_str_has_prefix(file, "/dev/fd/") ||
                     g_str_has_prefix(file, "/proc/self/fd/");
    return report_small_file(is_stream ? "stdin" : file, seed, arguments_value(a, "property"));
}

static int write_scenario(const shrink_result *r, uint64_t seed)
{
    char *name;
    int status = late_output_write(r->text, strlen(r->text), seed, &name);
    if (status != EXIT_AS_EXPECTED || cli_is_stdout(name)) {
        g_free(name);
        return status;
    }
    char *before = size_words(&r->before), *after = size_words(&r->after);
    GString *text = g_string_new(NULL);
    g_string_printf(text, "%s -> %s: ", before, after);
    append_visible(text, name);
    g_string_append_c(text, '\n');
    bool fine = cli_print(text);
    g_string_free(text, TRUE);
    g_free(name);
    g_free(before);
    g_free(after);
    return fine ? EXIT_AS_EXPECTED : EXIT_FILE;
}

/* The comments and the seal can make a file too large that nearly was. */
static bool warn_if_too_large(const shrink_result *r)
{
    char *sealed = seal_add(r->text, strlen(r->text), SEAL_LUA);
    const bool is_too_large = strlen(sealed) > scenario_size_max();
    if (is_too_large) {
        complain("the new scenario can be too large to run, because a scenario can have at most "
                 "%zu KiB; delete its comments and the code that it no longer needs",
                 scenario_size_max() / 1024);
    }
    g_free(sealed);
    return is_too_large;
}

static int status_of(const GError *error)
{
    return g_error_matches(error, SHRINK_ERROR, SHRINK_ERROR_NO_FAILURE)     ? EXIT_VIOLATED
           : g_error_matches(error, SHRINK_ERROR, SHRINK_ERROR_INCONCLUSIVE) ? EXIT_INCONCLUSIVE
                                                                             : EXIT_USAGE;
}

/* -------------------------------------------------------------------------------------- command */

static bool knows_property(const scenario *s, const char *wanted)
{
    guint count = s->properties->len - 1; /* it ends with NULL */
    const char **names = g_new(const char *, count + 1);
    bool known = wanted == NULL;
    for (guint i = 0; i < count; i++) {
        names[i] = ((const property *)s->properties->pdata[i])->name;
        known |= g_strcmp0(names[i], wanted) == 0;
    }
    if (!known) {
        const char *near = nearest_name(wanted, names, count);
        complain("unknown property '%s'; %s%s%s", wanted, near ? "did you mean '" : "",
                 near ? near : "\"dasim list\" shows all", near ? "'?" : "");
    }
    g_free(names);
    return known;
}

static int shrink_loaded(const shrink_options *o)
{
    GError *error = NULL;
    shrink_result r = {0};
    if (!shrink_scenario(o, &r, &error)) {
        int status = status_of(error);
        /* A run that was interrupted does not fail, which says nothing about the scenario. */
        complain("%s", cli_signal ? "interrupted before a scenario was found" : error->message);
        g_error_free(error);
        return status;
    }
    int status = write_scenario(&r, o->seed);
    if (r.unasked && o->property == NULL && status == EXIT_AS_EXPECTED) {
        complain("the run violates %s, which has no expectation; the new scenario expects that it "
                 "holds",
                 r.unasked);
    }
    if (r.expected && status == EXIT_AS_EXPECTED) {
        complain("the run violates %s as expected; the new scenario expects this, too, so "
                 "dasim run does not report it as a failure",
                 r.expected);
    }
    static const char roles[] =
        "some nodes have stayed, because clients or faults would move to other IDs, and the "
        "algorithm can give these another role; if all nodes are alike, use the lowest IDs for "
        "clients and faults";
    const char *const warnings[] = {r.change, r.doubt, r.further, r.keeps_roles ? roles : NULL};
    for (size_t i = 0; i < G_N_ELEMENTS(warnings) && status == EXIT_AS_EXPECTED; i++) {
        if (warnings[i]) {
            complain("%s", warnings[i]);
        }
    }
    if (!r.is_minimal && status == EXIT_AS_EXPECTED) {
        complain("stopped after %" PRIu64 " run%s; %s, it can become smaller", r.runs,
                 plural_s(r.runs), cli_signal ? "without the interruption" : "with more --runs");
    }
    if (status == EXIT_AS_EXPECTED && warn_if_too_large(&r)) {
        status = EXIT_INCONCLUSIVE;
    }
    g_free(r.change);
    g_free(r.further);
    g_free(r.text);
    return status;
}

static int shrink_file(const arguments *a, uint64_t seed, uint64_t runs)
{
    int status = EXIT_USAGE;
    const char *file = a->words->pdata[0], *out = arguments_value(a, "out");
    const char *violated = arguments_value(a, "property");
    catalogue *modules = arguments_catalogue_for_runs(a);
    scenario *s = cli_load_for_run(file, a, modules, &seed, &status);
    char *name = out ? g_strdup(out) : default_name(a, seed);
    if (s) {
        status =
            late_output_fits_data(s) && knows_property(s, violated) ? EXIT_AS_EXPECTED : EXIT_USAGE;
    }
    if (s && status == EXIT_AS_EXPECTED && seed > INT64_MAX) {
        complain(
            "--seed is too large for the new file: the `seed` of a scenario is at most %" PRId64,
            INT64_MAX);
        status = EXIT_USAGE;
    }
    if (s && status == EXIT_AS_EXPECTED && !g_file_test(name, G_FILE_TEST_EXISTS)) {
        status = cli_check_output(name, OUTPUT_SCENARIO); /* its folder can be read-only */
    }
    if (s && status == EXIT_AS_EXPECTED) {
        char *text = scenario_text(s);
        shrink_options o = {.file = file,
                            .text = text,
                            .digest = s->digest,
                            .settings = (const scenario_setting *)(const void *)a->settings->data,
                            .setting_count = a->settings->len,
                            .seed = seed,
                            .chaos = arguments_value(a, "chaos"),
                            .property = violated,
                            .modules = modules,
                            .runs_max = runs,
                            .keeps_nodes = arguments_value(a, "keep-nodes") != NULL,
                            .interrupted = &cli_signal};
        status = shrink_loaded(&o);
        g_free(text);
    }
    g_free(name);
    scenario_free(s);
    catalogue_free(modules);
    return status;
}

static int run(int count, char **words)
{
    arguments a;
    uint64_t seed, runs;
    int status = EXIT_USAGE;
    if (arguments_parse(&command_shrink, count, words, 1, 1, &a) && !a.help &&
        arguments_seed(&a, &seed) && take_runs(&a, &runs) &&
        cli_chaos_fits(arguments_value(&a, "chaos"))) {
        late_output_begin(&a, command_shrink.access, default_name);
        cli_catch_signals();
        sandbox_self_test();
        status = shrink_file(&a, seed, runs);
        launcher_end();
        cli_raise_again();
    } else if (a.help) {
        status = EXIT_AS_EXPECTED;
    }
    arguments_clear(&a);
    return status;
}

const command command_shrink = {
    .name = "shrink",
    .arguments = "SCENARIO",
    .summary = "write a small scenario that fails like this run",
    .options = options,
    .more =
        "If a run violates a property, or an assertion fails, this command removes everything "
        "that\n"
        "the failure does not need: faults, clients, entries, nodes. Random faults become faults\n"
        "at fixed times. With `dasim run`, without options, the new scenario violates the same\n"
        "property or assertion. If several causes can do that, it can show another one than the\n"
        "original run. If the original scenario expects this violation, the new one does so, "
        "too.\n\n"
        "Exit status: 0 the new scenario was written; 1 the run does not fail; 2 wrong usage, or\n"
        "a scenario that cannot be changed; 3 the run is inconclusive, or the new scenario is too\n"
        "large to run; 4 a file cannot be read or written. After SIGINT, the smallest\n"
        "scenario so far is written.",
    .access = CONFINES_ITSELF,
    .run = run,
};
