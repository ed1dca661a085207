/* dasim run: one run of a scenario. */
#include "cli/debugger.h"
#include "cli/launcher.h"
#include "cli/memory_watch.h"
#include "cli/tracing.h"

#include "base/duration.h"
#include "drive/chaos.h"
#include "run/crashes.h"
#include "run/summary.h"
#include "sandbox/self_test.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static const option options[] = {
    {"seed", "N", "seed of all random draws (default: that of the scenario, or 1)"},
    {"set", "NAME=VALUE", "set a param() of the scenario; may be repeated"},
    {"trace", "FILE",
     "write all records to FILE, - for standard output; the extension determines the format; may "
     "be repeated"},
    {"to", "FORMAT", "format of the traces, instead of that of the extension"},
    {"no-state", NULL, "leave the states of the nodes out of the trace; smaller and faster"},
    {"trace-limit", "SIZE", "end the run when a trace has about this size (default: 500MB)"},
    PROGRAMS_OPTION,
    {"untrusted", NULL,
     "run the scenario of a stranger: only modules of dasim itself, and low limits; README.md says "
     "what this guards against"},
    WINDOW_OPTIONS,
    CHAOS_OPTION,
    {"stop-at", "RECORD",
     "start the run in gdb, and stop before the handler of the record with this number; "
     "1:NAME for on_boot of the algorithm NAME"},
    {"json", "FILE", "write the result as JSON, - for standard output instead of the summary"},
    {"quiet", NULL, "print errors only; the exit status has the result"},
    {0},
};

/* Limits of --untrusted. All but the time are counted, so they are the same on every machine. */
enum {
    UNTRUSTED_INSTRUCTIONS = 500000000, /* of all its functions together */
    UNTRUSTED_EVENTS = 2000000,
    UNTRUSTED_MEMORY = 1 << 30,
    UNTRUSTED_CPU_MS = 60000
};

typedef struct outputs {
    window window;
    writings traces;
    stop stop; /* record 0: none */
    output json;
    GString *json_text; /* the result, until it is written; NULL: there is none */
    const char *chaos;  /* value of --chaos; NULL: none */
    bool has_json, quiet, is_untrusted, shows_progress;
} outputs;

/* Some options make sense only together with --trace. */
static bool has_trace_for_options(const arguments *a)
{
    static const char *const trace_options[] = {"to",    "no-state", "trace-limit", "from",
                                                "until", "node",     "type"};
    for (size_t i = 0; i < G_N_ELEMENTS(trace_options) && !arguments_value(a, "trace"); i++) {
        if (arguments_value(a, trace_options[i])) {
            complain("--%s needs --trace FILE", trace_options[i]);
            return false;
        }
    }
    return true;
}

static bool read_stop(const arguments *a, stop *s)
{
    const char *value = arguments_value(a, "stop-at");
    const char *colon = value ? strchr(value, ':') : NULL;
    char *number = colon ? g_strndup(value, (size_t)(colon - value)) : g_strdup(value);
    bool fine = !value || g_ascii_string_to_unsigned(number, 10, 1, UINT64_MAX, &s->record, NULL);
    if (!fine) {
        complain("--stop-at '%s' is not the number of a record, such as 42", value);
    }
    s->algorithm = colon ? colon + 1 : NULL;
    g_free(number);
    return fine;
}

static bool open_outputs(const arguments *a, const scenario *s, outputs *o, int *status)
{
    const char *json = arguments_value(a, "json");
    *status = EXIT_USAGE;
    o->quiet = arguments_value(a, "quiet") != NULL;
    o->shows_progress = !o->quiet && isatty(STDERR_FILENO);
    if (!has_trace_for_options(a) || !cli_window_fits(&o->window, &s->world) ||
        !writings_open(&o->traces, a, "trace", &o->window, status)) {
        return false;
    }
    *status = json ? output_open(&o->json, json) : EXIT_AS_EXPECTED;
    o->has_json = json && *status == EXIT_AS_EXPECTED;
    return *status == EXIT_AS_EXPECTED;
}

/* Does the standard output have data that the summary would spoil? */
static bool prints_data(const outputs *o)
{
    bool prints = o->has_json && o->json.file == stdout;
    for (size_t i = 0; i < o->traces.count; i++) {
        const writing *trace = &o->traces.all[i];
        prints |= trace->out.file == stdout && strcmp(trace->as->name, "text") != 0;
    }
    return prints;
}

static bool write_result(const scenario *s, run_result *r, outputs *o)
{
    GString *text = g_string_new(NULL);
    bool good = true, has_summary = !o->quiet && !prints_data(o);
    if (cli_window_fits_end(&o->window, r->ended_at)) {
        if (!writings_have_their_end(&o->traces) && r->exit_status == EXIT_AS_EXPECTED) {
            r->exit_status = EXIT_INCONCLUSIVE;
        }
        good = writings_close(&o->traces);
    } else { /* the traces have no records, and must not replace older ones */
        writings_drop(&o->traces);
        r->exit_status = r->exit_status == EXIT_AS_EXPECTED ? EXIT_USAGE : r->exit_status;
    }
    r->exit_status = good ? r->exit_status : EXIT_FILE;
    if (has_summary && !ferror(stdout)) {
        if (o->has_json) {
            cli_prints_before_files();
        }
        summary_append(s, r, cli_colour(), text);
        r->exit_status = cli_print_page(text) ? r->exit_status : EXIT_FILE;
    }
    if (o->has_json) { /* last, because its `exit_status` includes the errors of other outputs */
        o->json_text = g_string_new(NULL);
        result_append_json(s, r, o->json_text);
    }
    g_string_free(text, TRUE);
    return good;
}

/* The JSON states the exit status. So it is written after the run has been freed: if a module has
 * damaged the memory, dasim can crash as late as that. Returns the exit status. */
static int finish_json(outputs *o, int status)
{
    if (o->json_text) {
        fwrite(o->json_text->str, 1, o->json_text->len, o->json.file);
        g_string_free(o->json_text, TRUE);
        status = output_close(&o->json) ? status : EXIT_FILE;
        crashes_keep_status(status);
    } else if (o->has_json) {
        output_drop(&o->json);
    }
    return status;
}

/* On a terminal, a long run prints a line after ten million events, and whenever their number has
 * doubled. These are whole lines, because the scenario can print at the same time. */
typedef struct progress_lines {
    const world *world;
    uint64_t next; /* number of events */
} progress_lines;

static void begin_progress(void *self, const scenario *s, const world *w, uint64_t seed)
{
    (void)s, (void)seed;
    *(progress_lines *)self = (progress_lines){w, 10000000};
}

/* As why_full(), it is called after some thousand events, and costs nothing for each record. */
static char *show_progress(void *self)
{
    progress_lines *lines = self;
    if (world_events(lines->world) >= lines->next) {
        complain("still running, at %s after %" PRIu64 " million events; Ctrl-C prints the results "
                 "so far",
                 duration_format(world_now(lines->world)).text, lines->next / 1000000);
        lines->next *= 2;
    }
    return NULL;
}

static bool has_failed_module(const run_result *r)
{
    return r->status == RUN_CRASH || (r->status == RUN_CHECK && world_failure(r->world));
}

static int run_with(scenario *s, uint64_t seed, outputs *o)
{
    GError *error = NULL;
    memory_watch watch = {0};
    progress_lines lines;
    run_observer observers[RUN_OBSERVERS_MAX + 3];
    run_options choices = {.observers = observers,
                           .observer_count = o->traces.count,
                           .chaos = o->chaos ? chaos_kinds(o->chaos, &s->world) : 0,
                           .events = o->is_untrusted ? UNTRUSTED_EVENTS : 0,
                           .memory = confine_memory_size(),
                           .interrupted = &cli_signal};
    for (size_t i = 0; i < o->traces.count; i++) {
        o->traces.all[i].chaos = o->chaos;
        observers[i] = writing_observer(&o->traces.all[i]);
    }
    observers[choices.observer_count++] = memory_watch_observer(&watch);
    if (o->shows_progress) {
        observers[choices.observer_count++] =
            (run_observer){&lines, begin_progress, .why_full = show_progress};
    }
    if (o->stop.record > 0) {
        observers[choices.observer_count++] = debugger_observer(&o->stop);
        choices.handler_ms = UINT32_MAX; /* a person steps through the handler */
    }
    run_result *r = run_scenario(s, seed, &choices, &error);
    if (r == NULL) {
        complain("%s", error->message);
        g_error_free(error);
        return EXIT_USAGE;
    }
    r->is_untrusted = o->is_untrusted;
    if (cli_signal == 0) {
        cli_set_complete();
    }
    int status = write_result(s, r, o) ? r->exit_status : EXIT_FILE;
    if (r->status == RUN_CALLBACK || (o->quiet && has_failed_module(r))) {
        complain("%s", r->explanation);
    }
    run_result_free(r);
    return status;
}

static int run_seeded(const arguments *a, uint64_t seed, outputs *o)
{
    int status = EXIT_USAGE;
    o->chaos = arguments_value(a, "chaos");
    bool good = cli_window(a, &o->window) && cli_chaos_fits(o->chaos);
    if (o->is_untrusted) {
        scenario_distrust();
        scenario_limit_instructions(UNTRUSTED_INSTRUCTIONS);
        cli_limit(&(run_limits){.cpu_ms = UNTRUSTED_CPU_MS, .memory = UNTRUSTED_MEMORY});
        confine_leave_time(); /* that limit has replaced the timer for `ulimit -t 1` */
    }
    catalogue *modules = arguments_catalogue(a);
    scenario *s = good ? cli_load_for_run(a->words->pdata[0], a, modules, &seed, &status) : NULL;
    if (s) {
        if (open_outputs(a, s, o, &status)) {
            cli_confine(&(confinement){0});
            status = run_with(s, seed, o);
        }
        writings_drop(&o->traces); /* if there was no run, there are no files */
        scenario_free(s);
    }
    window_clear(&o->window);
    catalogue_free(modules);
    return finish_json(o, status);
}

/* `upload`: a real path, or NULL. `may_be_below`: a folder below it counts, too. */
static bool leads_to(const char *path, const char *upload, bool may_be_below)
{
    char *real = realpath(path, NULL);
    const char *rest =
        real && upload && g_str_has_prefix(real, upload) ? real + strlen(upload) : "?";
    bool leads = *rest == '\0' || (may_be_below && *rest == '/');
    free(real);
    return leads;
}

/* The first part of the path that is a link which a stranger can have made. For g_free(); NULL:
 * there is none. Only the beginning of an absolute path belongs to the service, as /var/run does.
 * It ends before the last part, and before the folder of the scenario. If `scenario_file` is NULL,
 * that folder is unknown, and every link counts. */
static char *uploaded_link(const char *path, const char *scenario_file)
{
    char *folder = scenario_file ? g_path_get_dirname(scenario_file) : NULL;
    char *upload = folder ? realpath(folder, NULL) : NULL;
    char *link = NULL;
    for (size_t size = 1; link == NULL && size <= strlen(path); size++) {
        if (path[size] != '/' && path[size] != '\0') {
            continue;
        }
        char *part = g_strndup(path, size), *parent = g_path_get_dirname(part);
        bool is_uploaded = folder == NULL || !g_path_is_absolute(path) || path[size] == '\0' ||
                           leads_to(part, upload, false) || leads_to(parent, upload, true);
        if (is_uploaded && g_file_test(part, G_FILE_TEST_IS_SYMLINK)) {
            link = g_steal_pointer(&part);
        }
        g_free(parent);
        g_free(part);
    }
    free(upload);
    g_free(folder);
    return link;
}

/* A stranger can upload a link to any file or folder, a pipe that nobody reads, and a device. */
static bool is_safe_output(const char *file, const char *scenario_file)
{
    struct stat status;
    char *link = uploaded_link(file, scenario_file);
    const mode_t mode = lstat(file, &status) == 0 ? status.st_mode : 0;
    const bool is_of_system =
        g_str_has_prefix(file, "/dev/") && !strchr(file + strlen("/dev/"), '/');
    const bool is_device = (S_ISCHR(mode) || S_ISBLK(mode)) && !is_of_system;
    bool is_safe = link == NULL && !S_ISFIFO(mode) && !is_device;
    if (link) {
        complain("%s is a link; --untrusted does not write through links", link);
    } else if (!is_safe) {
        complain("%s is a %s; --untrusted writes only to files, and to standard output (-)", file,
                 is_device ? "device" : "pipe");
    }
    g_free(link);
    return is_safe;
}

static bool names_output(const char *option_name)
{
    return strcmp(option_name, "trace") == 0 || strcmp(option_name, "json") == 0;
}

static bool has_safe_files(const arguments *a)
{
    const char *scenario_file = a->words->pdata[0];
    char *link = uploaded_link(scenario_file, scenario_file);
    bool is_safe = link == NULL;
    if (link) {
        complain("%s is a link; --untrusted reads no scenario through a link", link);
    }
    g_free(link);
    for (guint i = 0; is_safe && i < a->names->len; i++) {
        const char *name = a->names->pdata[i], *file = a->values->pdata[i];
        if (names_output(name)) {
            is_safe = cli_is_stdout(file) || is_safe_output(file, scenario_file);
        }
    }
    return is_safe;
}

static bool is_result(const char *name)
{
    static const char beginning[] = "{\"scenario\":";
    char found[sizeof beginning] = "";
    FILE *file = g_file_test(name, G_FILE_TEST_IS_REGULAR) ? fopen(name, "r") : NULL;
    bool is = file && fgets(found, sizeof found, file) && g_str_equal(found, beginning);
    if (file) {
        fclose(file);
    }
    return is;
}

/* A service must not take the result of an earlier run for that of this upload, however dasim ends.
 * Any other file stays: it can be the scenario, or data that it has not read yet. Returns the exit
 * status. */
static int replace_old_result(const arguments *a, const char *scenario_file)
{
    const char *name = arguments_value(a, "untrusted") ? arguments_value(a, "json") : NULL;
    char *link = name ? uploaded_link(name, scenario_file) : NULL;
    bool is_old = name && link == NULL && g_str_has_suffix(name, ".json") && is_result(name);
    g_free(link);
    output json = {0};
    int status = is_old ? output_open(&json, name) : EXIT_AS_EXPECTED;
    if (is_old && status == EXIT_AS_EXPECTED) {
        fprintf(json.file, "{\"status\":\"invalid\",\"exit_status\":%d}\n", EXIT_USAGE);
        status = output_close(&json) ? EXIT_AS_EXPECTED : EXIT_FILE;
    }
    /* These calls need no room on the disk. */
    if (status != EXIT_AS_EXPECTED && unlink(name) != 0 && truncate(name, 0) != 0) {
        fputs("dasim: the file of --json still has the result of an earlier run\n", stderr);
    }
    return status;
}

/* The scenario can print while it is loaded, before the outputs are open. */
static void announce_outputs(const arguments *a)
{
    for (guint i = 0; i < a->names->len; i++) {
        if (names_output(a->names->pdata[i])) {
            output_announce(a->values->pdata[i]);
        }
    }
}

/* `count`, `words`: the same command line, for a debugger. */
static int run_parsed(const arguments *a, int count, char **words)
{
    uint64_t seed;
    outputs o = {.is_untrusted = arguments_value(a, "untrusted") != NULL};
    int status = replace_old_result(a, a->words->pdata[0]);
    if (status != EXIT_AS_EXPECTED) {
        return status;
    }
    if (!arguments_seed(a, &seed) || !read_stop(a, &o.stop) ||
        (o.stop.record > 0 && !debugger_begin(count, words)) ||
        (o.is_untrusted && !has_safe_files(a))) {
        return EXIT_USAGE;
    }
    announce_outputs(a);
    cli_confine_reading(a, command_run.access, NULL);
    cli_catch_signals();
    sandbox_self_test();
    status = run_seeded(a, seed, &o);
    launcher_end();
    return status;
}

static int run(int count, char **words)
{
    arguments a;
    bool is_read = arguments_parse(&command_run, count, words, 1, 1, &a);
    int status = a.help ? EXIT_AS_EXPECTED : is_read ? run_parsed(&a, count, words) : EXIT_USAGE;
    if (!is_read && !a.help) { /* `a` has the options before the first wrong one */
        replace_old_result(&a, NULL);
    }
    arguments_clear(&a);
    cli_raise_again();
    return status;
}

const command command_run = {
    .name = "run",
    .arguments = "SCENARIO",
    .summary = "run a scenario; print verdicts, metrics and digest",
    .options = options,
    .more =
        "A violation names its first record. To see the causes of record 57: write a trace with\n"
        "--trace run.dtrace, then call `dasim show run.dtrace --why 57`. `dasim export --help`\n"
        "lists the formats of traces; without an extension, a trace is text.\n\n"
        "To watch an algorithm at work: `dasim run FILE --seed 7 --stop-at 57` stops in gdb at "
        "the\n"
        "first line of the handler of record 57. Build the module with the option -g.\n\n"
        "Exit status: 0 all verdicts as expected; 1 a property is violated, or not violated as\n"
        "expected, or an algorithm fails, also if a module in C has no more room; 2 wrong usage\n"
        "or invalid scenario; 3 inconclusive, for example because the run has reached a limit of\n"
        "dasim, or a property does not apply;\n"
        "4 a file cannot be read or written. After SIGINT, the results so far are written;\n"
        "the second and the third signal are ignored, and the fourth abandons the results.",
    .access = CONFINES_ITSELF, /* after the start of a debugger */
    .run = run,
};
