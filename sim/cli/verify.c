/* dasim verify: does a scenario give the same digest each time? */
#include "cli/cli.h"

#include "base/plural.h"
#include "run/verify.h"
#include "sandbox/self_test.h"
#include "text/escape.h"

#include <inttypes.h>

static const option options[] = {
    {"seed", "N", "seed of all random draws (default: that of the scenario, or 1)"},
    {"set", "NAME=VALUE", "set a param() of the scenario; may be repeated"},
    CHAOS_OPTION,
    {"quiet", NULL, "print errors only; the exit status has the result"},
    {0},
};

#define REASON                                                                                     \
    "perhaps a module reads a variable that has no first value, sends an address, or keeps a "     \
    "pointer in its state\n"

static void append_after_failure(const verify_result *v, GString *text)
{
    if (v->same) {
        g_string_append(text, "all digests are equal\n");
    } else if (v->has_function_error) {
        g_string_append(text, "the digests differ\n");
    } else if (v->failed_way == v->ways[VERIFY_CHECKED].name) {
        g_string_append(
            text, "only this run has all checks, so the others go on and their digests differ\n");
    } else {
        g_string_append(text, "the digests differ\n" REASON);
    }
}

static void append_ways(const verify_result *v, GString *text)
{
    if (v->has_wrong_write) {
        g_string_append(text, "the run fails: ");
        append_visible(text, v->failure);
        g_string_append_c(text, '\n');
        return;
    }
    for (int i = 0; i < VERIFY_WAYS; i++) {
        char digits[33];
        if (v->ways[i].name == NULL) {
            continue;
        }
        digest_text(v->ways[i].digest, digits);
        g_string_append_printf(text, "  %-28s %s  %" PRIu64 " record%s\n", v->ways[i].name, digits,
                               v->ways[i].records, plural_s(v->ways[i].records));
    }
    if (v->interrupted) {
        g_string_append(text, "interrupted before all runs were finished\n");
        return;
    }
    if (v->failure) {
        g_string_append_printf(text, "the run fails (%s): ", v->failed_way);
        append_visible(text, v->failure);
        g_string_append_c(text, '\n');
    }
    if (v->limit) {
        g_string_append(text, "the run ends early: ");
        append_visible(text, v->limit);
        g_string_append_c(text, '\n');
    }
    if (v->failure && v->first == NULL) {
        append_after_failure(v, text);
        return;
    }
    if (v->same) {
        g_string_append(text, "all digests are equal (four runs in one process)\n");
        return;
    }
    if (v->hidden) {
        g_string_append_printf(text,
                               "the digests differ; the first difference to \"%s\" is in bytes of "
                               "this body that belong to no field:\n  %s\n" REASON,
                               v->ways[v->differing].name, v->hidden);
        return;
    }
    if (v->first == NULL && v->other == NULL) {
        g_string_append(text, "the digests differ, but two more runs were equal\n" REASON);
        return;
    }
    g_string_append_printf(text, "the digests differ; the first difference to \"%s\":\n",
                           v->ways[v->differing].name);
    g_string_append_printf(text, "  plain %s\n  other %s\n",
                           v->first ? v->first : "has no more records",
                           v->other ? v->other : "has no more records");
    g_string_append(
        text, v->has_function_error
                  ? "first correct that error: it ends only the runs that call this function\n"
                  : REASON);
}

typedef struct loading {
    const char *file;
    const arguments *arguments;
    catalogue *modules;
    uint64_t seed;
    int status;
} loading;

static scenario *load(void *context)
{
    loading *l = context;
    return cli_load(l->file, l->arguments, l->modules, l->seed, &l->status);
}

/* Returns the exit status for one scenario. `one_of_many`: equal digests take one line. */
static int verify(loading *l, bool one_of_many)
{
    GError *error = NULL;
    verify_result v;
    scenario *s = cli_load_for_run(l->file, l->arguments, l->modules, &l->seed, &l->status);
    if (s == NULL) {
        return l->status;
    }
    scenario_free(s);
    const char *chaos = arguments_value(l->arguments, "chaos");
    bool verified = verify_scenario(load, l, l->seed, chaos, &cli_signal, &v, &error);
    if (!verified) {
        if (error) {
            complain("%s", error->message);
            g_error_free(error);
            return EXIT_USAGE;
        }
        return l->status;
    }
    GString *text = g_string_new(NULL);
    if (one_of_many && !v.interrupted) {
        char digits[33];
        digest_text(v.ways[0].digest, digits);
        g_string_append_printf(text, "%s  ",
                               v.same              ? digits
                               : v.has_wrong_write ? "a wrong write:"
                                                   : "the digests differ:");
        append_visible(text, l->file);
        g_string_append_c(text, '\n');
    }
    if (!one_of_many || !v.same || v.failure) {
        append_ways(&v, text);
    }
    if (v.failure && arguments_value(l->arguments, "quiet")) {
        complain("%s: the run fails: %s", l->file, v.failure);
    }
    bool written = arguments_value(l->arguments, "quiet") || cli_print(text);
    int status = !written ? EXIT_FILE : v.same && !v.failure ? EXIT_AS_EXPECTED : EXIT_VIOLATED;
    g_string_free(text, TRUE);
    verify_clear(&v);
    cli_raise_again();
    return status;
}

static int verify_all(const arguments *a, uint64_t seed)
{
    catalogue *modules = arguments_catalogue_for_runs(a);
    int worst = EXIT_AS_EXPECTED;
    for (guint i = 0; i < a->words->len; i++) {
        loading l = {a->words->pdata[i], a, modules, seed, EXIT_USAGE};
        int status = verify(&l, a->words->len > 1);
        worst = MAX(worst, status);
    }
    catalogue_free(modules);
    return worst;
}

static int run(int count, char **words)
{
    arguments a;
    uint64_t seed;
    int status = EXIT_USAGE;
    if (arguments_parse(&command_verify, count, words, 1, G_MAXUINT, &a) && !a.help &&
        arguments_seed(&a, &seed) && cli_chaos_fits(arguments_value(&a, "chaos"))) {
        cli_catch_signals();
        sandbox_self_test();
        status = verify_all(&a, seed);
    } else if (a.help) {
        status = EXIT_AS_EXPECTED;
    }
    arguments_clear(&a);
    cli_raise_again();
    return status;
}

const command command_verify = {
    .name = "verify",
    .arguments = "SCENARIO...",
    .summary = "repeat a run in four ways and compare the digests",
    .options = options,
    .more =
        "The four ways: as `dasim run` does it; once more; without metrics and properties; saved\n"
        "in the middle and continued in another world. Exit status: 0 if all digests of each\n"
        "scenario are equal, 1 if not, or if a module or a function of the\n"
        "scenario fails. If a module uses the address of a function or a constant, only the\n"
        "digests of separate processes differ: compare those of two `dasim run`.",
    .run = run,
};
