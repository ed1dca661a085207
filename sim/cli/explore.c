/* dasim explore: looks at all runs of a scenario. */
#include "cli/explore.h"

#include "cli/late_output.h"
#include "cli/memory_watch.h"
#include "explore/confirm.h"
#include "explore/counterexample.h"
#include "plugin/plugin.h"
#include "run/module_watch.h"
#include "sandbox/self_test.h"
#include "text/escape.h"

#include <inttypes.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

static const option options[] = {
    {"faults", "LIST",
     "let these happen at any moment: \"loss 2, duplicate 1, crash 1, pause 1\"; "
     "\"crash 1 of 1 2\": only nodes 1 and 2 can crash; \"pause 1 for 20ms\": at most so long; "
     "crashed nodes stay down, except with \"restart 1\", which keeps or loses all unsynced "
     "writes; no write is torn, and no sync fails"},
    {"anonymous", NULL, "let no message say who has sent it; implies --untimed without --timed"},
    {"bound", "FIELD=N", "leave out states in which a field of a node exceeds N; may be repeated"},
    {"entries", "N", "entries of each client (default: those of the scenario)"},
    {"for", "PARAMETER",
     "find the value of this param() at which the scenario stops being safe: a duration or "
     "integer"},
    {"in-flight", "N", "leave out states in which more than N messages are in flight on a link"},
    {"keep", NULL,
     "let each message arrive any number of times; implies --untimed without --timed"},
    {"jobs", "N", "number of processors to use; more than 2 do not help (default: 2 if there are)"},
    {"out", "FILE", "name of the scenario that fails (default: SCENARIO.counterexample.lua)"},
    {"own-first", NULL,
     "let a node handle its messages to itself before anything else: fewer states"},
    {"timed", NULL, "use the times of the scenario also with --keep and --anonymous"},
    {"untimed", NULL, "let messages take any time, and timers expire at any moment"},
    {"states", "N", "stop after so many states (default: 100000000)"},
    {"memory", "SIZE", "stop when the states need so much memory (default: 2GB)"},
    {"time", "TIME", "stop after this time, for example 90s (default: none)"},
    {"set", "NAME=VALUE", "set a param() of the scenario; may be repeated"},
    {"quiet", NULL, "print errors only; the exit status has the result"},
    {0},
};

/* Leaves *number as it is if the option was not given. */
static bool read_number(const arguments *a, const char *name, uint64_t max, uint64_t *number)
{
    const char *value = arguments_value(a, name);
    if (value && !g_ascii_string_to_unsigned(value, 10, 1, max, number, NULL)) {
        complain("--%s '%s' is not a number from 1 to %" PRIu64, name, value, max);
        return false;
    }
    return true;
}

/* "my_lock.counterexample.lua": in the current folder, or beside a scenario that has data files. */
static char *default_name(const arguments *a, uint64_t has_data)
{
    const char *file = a->words->pdata[0];
    char *base = has_data ? g_strdup(file) : g_path_get_basename(file);
    char *end = g_str_has_suffix(base, ".lua") ? strrchr(base, '.') : NULL;
    if (end) {
        *end = '\0';
    }
    char *name = g_strconcat(base, ".counterexample.lua", NULL);
    g_free(base);
    return name;
}

/* -------------------------------------------------------------------------- the counterexample */

/* "dasim run FILE", with the folders of the modules. */
static void append_command(GString *text, const char *verb, const char *file, const arguments *a)
{
    g_string_append_printf(text, "dasim %s ", verb);
    append_shell_file(text, file);
    for (guint i = 0; i < a->path->len; i++) {
        append_shell_option(text, "plugin-path", a->path->pdata[i]);
    }
    g_string_append_c(text, '\n');
}

/* Writes the run that was found as a scenario. Returns the exit status. */
static int write_counterexample(const arguments *a, const exploration *x, const char *written,
                                GString *text)
{
    const scenario *s = x->scenario;
    char *name;
    int status = late_output_write(written, strlen(written), s->data_files->len > 0, &name);
    if (status == EXIT_AS_EXPECTED && g_file_test(name, G_FILE_TEST_IS_REGULAR)) {
        g_string_append(text, "\nThe same as a scenario: ");
        append_command(text, "run", name, a);
        g_string_append(text, "In the browser:         ");
        append_command(text, "view", name, a);
        if (counterexample_is_tie(x)) {
            g_string_append(text, "A holder must release at the instant of the last step, so the "
                                  "order of two events of this\ninstant decides. To show the "
                                  "overlap, the scenario holds the resource longer.\n");
        }
        if (x->moves_request) {
            g_string_append(text, "The scenario moves a request a little, so that it follows an "
                                  "answer of the same instant.\nIf your own times cannot differ in "
                                  "this way, the two overlap, and no run has this violation.\n");
        } else if (x->moves_request_at_tie) {
            g_string_append(text,
                            "The scenario moves a request a little. With your own times, the order "
                            "of events of one\ninstant can decide, and `dasim run` may not have "
                            "this violation.\n");
        }
        if (counterexample_draws(x)) {
            g_string_append(text,
                            "The scenario has the same violation, but it draws its own random "
                            "numbers, so its steps can differ.\n");
        } else if (x->steps_differ) {
            g_string_append(text,
                            "The scenario has the same violation, but not all of these messages, "
                            "because it moves\nevents a little to fix their order.\n");
        } else if (x->order_can_differ) {
            g_string_append(text, "The scenario has the same violation, but the steps of one "
                                  "instant can have another order in it.\n");
        }
    }
    g_free(name);
    return status;
}

static int status_of(const exploration *x)
{
    static const int statuses[] = {[EXPLORE_HOLDS] = EXIT_AS_EXPECTED,
                                   [EXPLORE_VIOLATED] = EXIT_VIOLATED,
                                   [EXPLORE_UNKNOWN] = EXIT_INCONCLUSIVE};
    if (explore_mistake(x)) {
        complain("%s", explore_mistake(x));
        return EXIT_USAGE;
    }
    return statuses[explore_verdict_of(x)];
}

/* ---------------------------------------------------------------------------------- the command */

static double now(void)
{
    return (double)g_get_monotonic_time() / G_USEC_PER_SEC;
}

typedef struct progress_line {
    double begin, shown; /* when this search began, and when the line was last written */
    uint64_t states;     /* then */
} progress_line;

/* Twice a second, one line on the terminal. A search can begin again, with times. */
static void show_progress(void *context, uint64_t states, uint64_t depth)
{
    progress_line *line = context;
    if (states < line->states) {
        line->begin = line->shown;
        line->states = 0;
    }
    if (now() - line->shown > 0.5) {
        struct rusage usage;
        line->shown = now();
        line->states = states;
        getrusage(RUSAGE_SELF, &usage);
        fprintf(stderr, "\r\033[K  %" PRIu64 " states, depth %" PRIu64 ", %.1f million/s, %ld MB",
                states, depth, (double)states / (line->shown - line->begin) / 1e6,
                usage.ru_maxrss / 1024);
    }
}

/* A handler or a property() in Lua has an error. Returns the exit status. */
static int report_function_error(const exploration *x, const arguments *a)
{
    const char *message = scenario_callback_error(x->scenario)->message;
    if (x->error_steps && x->leaves_out_requests && strstr(message, " a nil value")) {
        complain("%s; but the search leaves out some requests or functions in `faults`, so it can "
                 "be that no run has this error",
                 message);
        return EXIT_INCONCLUSIVE;
    }
    if (x->error_steps && !arguments_value(a, "quiet")) {
        GString *text = g_string_new("A property() has an error after these steps:\n");
        cli_print(g_string_append(text, x->error_steps->str));
        g_string_free(text, TRUE);
    }
    complain("%s", message);
    return EXIT_USAGE;
}

static int explore(exploration *x, const arguments *a, const scenario *s, catalogue *modules)
{
    GError *error = NULL;
    double begin = now();
    progress_line line = {begin, begin, 0};
    if (isatty(STDERR_FILENO) && !arguments_value(a, "quiet")) {
        x->options.on_progress = show_progress;
        x->options.progress_context = &line;
    }
    bool is_explored = explore_run(x, &error);
    if (x->options.on_progress) {
        fputs("\r\033[K", stderr);
    }
    if (!is_explored) {
        complain("%s", error->message);
        g_error_free(error);
        return EXIT_USAGE;
    }
    if (scenario_callback_error(s)) {
        return report_function_error(x, a);
    }
    begin = now();
    char *run = explore_confirm(x, modules);
    if (x->property_error[0] != '\0') { /* only after a complete search, which has no `run` */
        complain("%s", x->property_error);
        return EXIT_USAGE;
    }
    if (run == NULL && !explore_check_failure(x, &error)) {
        complain("%s", error->message);
        g_error_free(error);
        return EXIT_USAGE;
    }
    explore_confirm_cases(x, modules);
    x->seconds_of_runs = now() - begin;
    GString *text = g_string_new(NULL);
    explore_append_result(x, s, text);
    if (run == NULL && explore_verdict_of(x) == EXPLORE_VIOLATED && x->witness[0] == '\0') {
        g_string_append_printf(
            text,
            "\nThis run never ends, and dasim has found no scenario that shows the violation%s.\n",
            x->lacks_time ? " in the time that it had" : "");
    }
    if (x->result.end == SEARCH_ENDLESS && s->duration >= 0) {
        g_string_append(text, "\nIf the process is meant to go on, call p:serve() in it.\n");
    }
    int status = run ? write_counterexample(a, x, run, text) : EXIT_AS_EXPECTED;
    const char *out = arguments_value(a, "out");
    bool prints_scenario = run && out && cli_is_stdout(out); /* its comment contains the steps */
    g_free(run);
    bool written = arguments_value(a, "quiet") || prints_scenario || cli_print(text);
    g_string_free(text, TRUE);
    return !written ? EXIT_FILE : status != EXIT_AS_EXPECTED ? status : status_of(x);
}

bool explore_set_bounds(exploration *x, const arguments *a, GError **error)
{
    bool fine = true;
    for (guint i = 0; i < a->names->len && fine; i++) {
        if (g_str_equal(a->names->pdata[i], "bound")) {
            fine = explore_bound(x, a->values->pdata[i], error);
            g_prefix_error(error, "--bound %s: ", (const char *)a->values->pdata[i]);
        }
    }
    return fine;
}

/* A limit of the process also counts dasim itself, and the unused halves of arrays. */
static uint64_t memory_for_states(void)
{
    uint64_t limit = confine_memory_size();
    return (limit - MIN(memory_watch_used(), limit / 2)) / 3;
}

/* Returns false after an error was printed. */
static bool read_options(const arguments *a, exploration *x)
{
    GError *error = NULL;
    uint64_t entries = 0, in_flight = 0, jobs = g_get_num_processors();
    int64_t memory = (int64_t)x->options.memory;
    const char *list = arguments_value(a, "faults");
    x->options.is_persistent = arguments_value(a, "states") != NULL;
    if (!read_number(a, "states", UINT32_MAX - 2, &x->options.states) ||
        !read_number(a, "entries", 1000, &entries) ||
        !read_number(a, "in-flight", 1000, &in_flight) || !read_number(a, "jobs", 1000, &jobs) ||
        !arguments_quantity(a, "memory", DIMENSION_BYTES, &memory) ||
        !arguments_quantity(a, "time", DIMENSION_DURATION, &x->time)) {
        return false;
    }
    if (x->time == 0 && arguments_value(a, "time")) {
        complain("--time is 0, but must be longer; omit it for a search without this limit");
        return false;
    }
    x->entries = (uint32_t)entries;
    x->options.in_flight = (uint32_t)in_flight;
    x->options.jobs = (uint32_t)jobs;
    x->options.memory = (uint64_t)memory;
    if (confine_memory_is_limited() && x->options.memory > memory_for_states()) {
        x->options.memory = memory_for_states();
        x->has_little_memory = true;
    }
    x->options.keeps = arguments_value(a, "keep") != NULL;
    x->options.is_anonymous = arguments_value(a, "anonymous") != NULL;
    x->options.own_first = arguments_value(a, "own-first") != NULL;
    bool is_timed = arguments_value(a, "timed") != NULL;
    bool is_untimed = arguments_value(a, "untimed") != NULL;
    if (is_timed && is_untimed) {
        complain("--timed and --untimed exclude each other");
        return false;
    }
    x->options.times.is_free =
        is_untimed || (!is_timed && (x->options.keeps || x->options.is_anonymous));
    x->options.interrupted = &cli_signal;
    if (list && !explore_faults(x, list, &error)) {
        complain("--faults %s", error->message);
        g_error_free(error);
        return false;
    }
    return true;
}

static int explore_file(exploration *x, const arguments *a, catalogue *modules)
{
    GError *error = NULL;
    int status = EXIT_USAGE;
    scenario *s = cli_load(a->words->pdata[0], a, modules, 1, &status);
    if (s && !late_output_fits_data(s)) {
        status = EXIT_USAGE;
    } else if (s && explore_prepare(x, s, &error) && explore_set_bounds(x, a, &error)) {
        status = explore(x, a, s, modules);
    } else if (s) {
        complain("%s", error->message);
        g_error_free(error);
        status = EXIT_USAGE;
    }
    explore_clear(x);
    scenario_free(s);
    return status;
}

static int explore_as_asked(const arguments *a)
{
    exploration x = {.options.states = 100000000, .options.memory = 2000000000};
    if (!read_options(a, &x)) {
        return EXIT_USAGE;
    }
    if (x.time > 0) {
        module_watch_limit(x.time);
    }
    catalogue *modules = arguments_catalogue_for_runs(a);
    int status =
        arguments_value(a, "for") ? explore_border(&x, a, modules) : explore_file(&x, a, modules);
    catalogue_free(modules);
    return status;
}

static int run(int count, char **words)
{
    arguments a;
    int status = EXIT_USAGE;
    if (arguments_parse(&command_explore, count, words, 1, 1, &a)) {
        if (!a.help) {
            late_output_begin(&a, command_explore.access, default_name);
            cli_catch_signals();
            sandbox_self_test();
        }
        status = a.help ? EXIT_AS_EXPECTED : explore_as_asked(&a);
    }
    arguments_clear(&a);
    cli_raise_again();
    return status;
}

const command command_explore = {
    .name = "explore",
    .arguments = "SCENARIO",
    .summary = "look at all runs of a scenario, in any order of messages and steps",
    .options = options,
    .more =
        "Random runs find what is likely. This command looks at every run: messages arrive in any\n"
        "order, and clients act at any moment. If the algorithm depends on the time, all times\n"
        "that the scenario allows are covered; --untimed allows any. The command ends with the\n"
        "shortest run that violates a property, or with the number of states that it has seen.\n"
        "\n"
        "Clients are those of the workload, the processes, or the requests that the scenario "
        "makes\n"
        "at given times. An algorithm can also act by itself.\n"
        "If processes of a node share memory, semaphores or monitors, every order of their steps "
        "is\n"
        "covered. So you can check a lock of your own.\n"
        "Properties of the scenario are checked, too, if they do not read times.\n"
        "\n"
        "With --bound and --keep, it counts the states of a specification as TLC does: its\n"
        "generated states are the steps and the states at the start.\n"
        "\n"
        "--for begins at the value of the parameter, halves and doubles it until the verdict\n"
        "changes, and then finds the border: \"timeout: 20ms is violated, 21ms is safe\".\n"
        "\n"
        "If a limit is reached, the result is inconclusive, and says up to which length all runs\n"
        "were seen. That time passes is a step, too. Only --time makes it depend on the machine.\n"
        "\n"
        "Each violation is repeated as a run; only a run that never ends can count without that.\n"
        "If nothing is violated, some random runs must agree; else the result is inconclusive,\n"
        "and names the run.\n"
        "\n"
        "Exit status: 0 if the properties hold in all runs, 1 if one is violated, 3 if the result "
        "is\n"
        "inconclusive. With --for: 0 if a border was found, 3 if not.",
    .access = CONFINES_ITSELF,
    .run = run,
};
