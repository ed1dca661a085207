/* Scenarios, their data files, and modules. */
#include "fuzz.h"

#include "cli/tracing.h"
#include "run/summary.h"

#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum {
    NODES_MAX = 100,
    EVENTS_MAX = 2000,
    INSTRUCTIONS = 1000000,
    CALLS_INSTRUCTIONS = 50000000,
    TRACE_MAX = 1 << 26,
    HANDLER_MS = 200
};

/* Like dasim run --trace and --json. */
static run_result *run_traced(input *in, scenario *s, uint64_t seed, GError **error)
{
    const exporter *const *formats = export_all();
    size_t count = 0;
    while (formats[count]) {
        count++;
    }
    window whole;
    window_init(&whole);
    writing trace = {.out.file = fopen("/dev/null", "w"),
                     .as = formats[random_below(in, count)],
                     .window = &whole,
                     .limit = TRACE_MAX};
    const run_observer o = writing_observer(&trace);
    const run_options options = {.observers = &o,
                                 .observer_count = 1,
                                 .events = EVENTS_MAX,
                                 .handler_ms = HANDLER_MS};
    run_result *r = run_scenario(s, seed, &options, error);
    if (r) {
        GString *text = g_string_new(NULL);
        summary_append(s, r, true, text);
        result_append_json(s, r, text);
        g_string_free(text, TRUE);
    }
    fclose(trace.out.file);
    window_clear(&whole);
    return r;
}

static bool run_seed(input *in, const char *file, catalogue *modules, uint64_t seed,
                     uint64_t instructions)
{
    GError *error = NULL;
    scenario_limit_instructions(instructions);
    scenario *s = scenario_load(file, NULL, 0, seed, modules, &error);
    if (s == NULL || s->world.nodes > NODES_MAX) {
        input_end(s != NULL, error);
        scenario_free(s);
        return s != NULL;
    }
    run_result *r = run_traced(in, s, seed, &error);
    g_assert(r == NULL || r->status != RUN_CRASH || modules != input_modules());
    run_result_free(r);
    scenario_free(s);
    return input_end(r != NULL, error);
}

static bool run_file(input *in, const char *file, catalogue *modules)
{
    return run_seed(in, file, modules, 1, INSTRUCTIONS);
}

static void write_text(input *in)
{
    GByteArray *text = input_pick(in);
    if (random_below(in, 8) == 0) {
        input_damage(in, text);
    } else {
        input_damage_words(in, text);
    }
    input_write(in, text);
}

bool try_scenario(input *in)
{
    write_text(in);
    return run_file(in, in->file, input_modules());
}

/* A damaged scenario ends at its first error. These ones catch errors, and so make hundreds of
 * wrong calls. The seed is the number of the input. */
bool try_calls(input *in)
{
    input_write(in, input_pick(in));
    return run_seed(in, in->file, input_modules(), in->number, CALLS_INSTRUCTIONS);
}

/* Scenarios that read the data in both ways. */
bool try_data(input *in)
{
    static const char *const texts[] = {
        "return scenario { nodes = 3, run = mutex.coordinator {},\n"
        "  links = { matrix = matrix('input.csv', { unit = 'ms' }) },\n"
        "  workload = lock_clients { think = '1ms', hold = '1ms', entries = 2 } }\n",
        "return scenario { nodes = 3, run = mutex.coordinator {},\n"
        "  links = { latency = empirical('input.csv') },\n"
        "  workload = lock_clients { think = '1ms', hold = '1ms', entries = 2 } }\n",
    };
    char *file = g_build_filename(in->folder, "data.lua", NULL);
    bool accepted = false;
    write_text(in);
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_file_set_contents(file, texts[i], -1, NULL);
        accepted |= run_file(in, file, input_modules());
    }
    g_free(file);
    return accepted;
}

/* ------------------------------------------------------------------------------------ modules */

/* Reports of sanitizers about the module are no findings. */
extern void __sanitizer_set_report_path(const char *path) __attribute__((weak));

/* The module can do what a module with a mistake does, but the process must report its end. */
static void run_module(input *in, const char *folder)
{
    static const char text[] =
        "return scenario { nodes = 3, run = mutex.coordinator {},\n"
        "  workload = lock_clients { think = '1ms', hold = '1ms', entries = 5 } }\n";
    const char *const path[] = {folder, NULL};
    char *file = g_build_filename(in->folder, "module.lua", NULL);
    int status = 0;
    g_file_set_contents(file, text, -1, NULL);
    pid_t child = fork();
    if (child == 0) {
        if (__sanitizer_set_report_path) {
            __sanitizer_set_report_path(file);
        }
        run_file(in, file, catalogue_new(path));
        _exit(0);
    }
    waitpid(child, &status, 0);
    g_assert(WIFEXITED(status));
    g_free(file);
}

/* The dynamic linker does not load a file or a name twice. So each input is a new file, and is
 * loaded through a link in a new folder. */
bool try_module(input *in)
{
    GError *error = NULL;
    char *folder = g_mkdtemp(g_build_filename(in->folder, "module-XXXXXX", NULL));
    char *file = g_build_filename(folder, strrchr(in->file, '/'), NULL);
    GByteArray *bytes = input_pick(in);
    input_damage(in, bytes);
    remove(in->file);
    input_write(in, bytes);
    g_assert(link(in->file, file) == 0);
    bool accepted = plugin_load_as(file, NULL, &error) != NULL;
    if (accepted) {
        run_module(in, folder);
    }
    remove(file);
    remove(folder);
    g_free(file);
    g_free(folder);
    return input_end(accepted, error);
}
