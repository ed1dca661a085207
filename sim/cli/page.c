#include "cli/page.h"

#include "cli/late_output.h"
#include "cli/memory_watch.h"
#include "export/html.h"
#include "run/about.h"
#include "script/external.h"
#include "script/source.h"

#include <glib/gstdio.h>
#include <string.h>

extern const char live_sources[]; /* checksum of what `make live` compiles; from the Makefile */

/* `make live` compresses a file with this name. It follows the ten bytes of the header of gzip. */
static bool is_old(const char *bytes, gsize size)
{
    enum { HEADER = 10 };
    return size <= HEADER || strcmp(bytes + HEADER, live_sources) != 0;
}

static bool has_simulator;

/* The folder of the installation or of the build has it beside the folder of the modules. */
void cli_read_simulator(bool is_view)
{
    char *modules = catalogue_own_folder();
    char *file = modules ? g_build_filename(modules, "../live/simulator.wasm.gz", NULL) : NULL;
    char *bytes; /* never freed */
    gsize size;
    if (file && g_file_get_contents(file, &bytes, &size, NULL)) {
        bool old = is_old(bytes, size);
        html_set_simulator(bytes, size, old);
        has_simulator = true;
        if (old && is_view) {
            complain("the simulator for pages is older than dasim; run `make live`");
        }
    }
    g_free(file);
    g_free(modules);
}

typedef struct collection {
    html_run *run;
    const window *window;
    bool without_state;
    uint64_t limit; /* bytes of memory for the run */
    memory_watch *memory;
    const char *cut; /* the limit that has ended the run; NULL: none */
    bool has_error;  /* a function of the scenario has failed; the page shows the run until then */
} collection;

bool cli_is_scenario(const char *file)
{
    return cli_has_extension(file, ".lua");
}

bool cli_runs_as_scenario(const char *file)
{
    enum { SCENARIO_BYTES_MAX = 1 << 20 }; /* more than the language allows */
    GStatBuf status;
    char *bytes = NULL;
    gsize size;
    bool is = cli_is_scenario(file) ||
              (g_stat(file, &status) == 0 && S_ISREG(status.st_mode) &&
               status.st_size <= SCENARIO_BYTES_MAX &&
               g_file_get_contents(file, &bytes, &size, NULL) && memchr(bytes, 0, size) == NULL &&
               source_table(&(source){bytes, size}, 1, "scenario") != SOURCE_NOWHERE);
    g_free(bytes);
    return is;
}

static void collect(void *self, const world *w, const record *r)
{
    collection *c = self;
    html_run_record(c->run, w, r, window_selects(c->window, w, r));
    uint64_t size = html_run_memory(c->run);
    c->cut = size >= c->limit ? page_is_full : NULL;
    page_reserve_time(r, size);
}

static void collect_live(void *self, const world *w, const record *r)
{
    const collection *c = self;
    collect(self, w, r);
    if (c->cut) {
        world_halt(w);
    }
}

static const char *reason_to_stop(const void *self)
{
    const collection *c = self;
    return memory_watch_look(c->memory) ? memory_is_full : c->cut;
}

static char *why_full(void *self)
{
    return g_strdup(((const collection *)self)->cut);
}

static void begin_page(collection *c, const world *w, export_about about)
{
    source_file *files = files_that_fit(&about, c->limit);
    about.files = files;
    about.window = c->window;
    about.without_state = c->without_state;
    c->run = html_run_new(w, &about);
    g_free(files);
}

static void begin(void *self, const scenario *s, const world *w, uint64_t seed)
{
    export_about about = run_about(s, seed);
    begin_page(self, w, about);
    run_about_clear(&about);
}

static void end(void *self, const scenario *s, const run_result *r)
{
    const collection *c = self;
    export_end how = run_end_of(s, r);
    html_run_end(c->run, r->world, &how);
    run_end_clear(&how);
}

/* The verdicts are in the page, so they do not matter for the exit status. */
static void run_collected(scenario *s, uint64_t seed, collection *c, int *status)
{
    GError *error = NULL;
    run_observer observers[] = {{c, begin, collect_live, end, why_full},
                                memory_watch_observer(c->memory)};
    run_options options = {.observers = observers,
                           .observer_count = G_N_ELEMENTS(observers),
                           .memory = confine_memory_size(),
                           .interrupted = &cli_signal};
    run_result *r = run_scenario(s, seed, &options, &error);
    if (r == NULL) {
        *status = EXIT_USAGE;
        complain("%s", error->message);
        g_error_free(error);
        return;
    }
    if (c->memory->is_full) {
        c->cut = memory_is_full;
    }
    *status = c->cut || cli_window_fits_end(c->window, r->ended_at) ? EXIT_AS_EXPECTED : EXIT_USAGE;
    c->has_error = r->status == RUN_CALLBACK;
    if (c->has_error) {
        complain("%s", r->explanation);
    } else if (r->status == RUN_INTERRUPTED && cli_signal) {
        complain("%s: interrupted; the page shows the run until %s", s->file,
                 duration_format(r->ended_at).text);
    }
    run_result_free(r);
}

/* The page itself runs a lesson when it is opened. Returns false after an error. */
static bool can_be_lesson(const char *file, const scenario *s)
{
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        const dasim_algorithm *a = s->stack[i].algorithm;
        const bool is_program = external_is_algorithm(a);
        if (is_program || s->stack[i].is_from_elsewhere) {
            complain("%s: a page runs its lessons itself, and cannot run %s%s; use dasim view "
                     "without --lessons for this scenario",
                     file, is_program ? "programs" : "your module ", is_program ? "" : a->name);
            return false;
        }
    }
    return true;
}

/* Returns false after an error. `lessons`: adds the scenario to this list, and runs only the first
 * one. The first call creates `modules`. */
static bool run_file(const char *file, const arguments *a, catalogue **modules, GString *lessons,
                     collection *c, int *status)
{
    uint64_t seed;
    *status = EXIT_USAGE;
    if (!arguments_seed(a, &seed)) {
        return false;
    }
    *modules = *modules ? *modules : arguments_catalogue_for_runs(a);
    scenario *s = cli_load_for_run(file, a, *modules, &seed, status);
    if (s && lessons && !can_be_lesson(file, s)) {
        *status = EXIT_USAGE;
    } else if (s) {
        bool is_first = lessons == NULL || lessons->len == 0;
        *status = EXIT_USAGE;
        if (lessons) {
            export_about about = run_about(s, seed);
            run_about_remove_defaults(&about, s);
            html_add_lesson(lessons, &about);
            run_about_clear(&about);
        }
        if (is_first && cli_window_fits(c->window, &s->world)) {
            run_collected(s, seed, c, status);
        } else if (!is_first) {
            *status = EXIT_AS_EXPECTED;
        }
    }
    scenario_free(s);
    return *status == EXIT_AS_EXPECTED;
}

/* Returns false if nothing can be shown. */
static bool read_trace(const char *file, collection *c, int *status)
{
    world *w;
    native_trace *t = reading_open(file, &w, status);
    if (t == NULL) {
        return false;
    }
    *status = EXIT_USAGE;
    if (reading_finds_nothing(t)) {
        *status = reading_status(t, file, NULL);
    } else if (cli_window_fits_trace(c->window, t, w)) {
        c->without_state |= !native_has_states(t);
        begin_page(c, w, *native_about(t));
        world_observe(w, &(observer){c, collect});
        *status = reading_replay_until(t, file, reason_to_stop, c);
        reading_report_interrupt(t, file);
        c->cut = reading_limit(t); /* a page that is full after the last record lacks nothing */
        html_run_end(c->run, w, native_end(t));
    }
    native_close(t);
    return c->run != NULL;
}

/* Returns the exit status. */
static int write_page(html_run **runs, size_t count, const GString *lessons, const char *out)
{
    output o;
    int status = out ? output_open(&o, out) : late_output_open(&o);
    if (status != EXIT_AS_EXPECTED) {
        return status;
    }
    html_write(o.file, runs, count, lessons);
    return out == NULL ? late_output_close(&o) : output_close(&o) ? EXIT_AS_EXPECTED : EXIT_FILE;
}

int cli_page(const arguments *a, const window *seen, int64_t limit, const char *out, bool *written)
{
    *written = false;
    if (!arguments_quantity(a, "trace-limit", DIMENSION_BYTES, &limit)) {
        return EXIT_USAGE;
    }
    if (arguments_value(a, "lessons") && a->words->len > 1 && !has_simulator) {
        complain("the page itself runs the lessons after the first one, and needs the simulator "
                 "for this: run `make live`");
        return EXIT_USAGE;
    }
    html_run *runs[2] = {NULL, NULL};
    catalogue *modules = NULL; /* traces need none */
    GString *lessons = arguments_value(a, "lessons") ? g_string_new(NULL) : NULL;
    int status = EXIT_AS_EXPECTED;
    size_t count = 0;
    *written = true;
    for (guint i = 0; *written && i < a->words->len; i++) {
        int result;
        const char *file = a->words->pdata[i];
        collection c = {.window = seen,
                        .without_state = arguments_value(a, "no-state") != NULL,
                        .limit = (uint64_t)limit,
                        .memory = &(memory_watch){0}};
        *written = cli_runs_as_scenario(file) ? run_file(file, a, &modules, lessons, &c, &result)
                                              : read_trace(file, &c, &result);
        if (c.has_error) {
            result = EXIT_USAGE;
        } else if (c.cut && *written) {
            complain("%s: %s", file, c.cut);
            result = result == EXIT_AS_EXPECTED ? EXIT_INCONCLUSIVE : result;
        }
        status = result == EXIT_AS_EXPECTED ? status : result;
        if (c.run) {
            runs[count++] = c.run;
        }
    }
    if (*written) {
        int result = write_page(runs, count, lessons, out);
        *written = result == EXIT_AS_EXPECTED;
        status = *written ? status : result;
    }
    html_run_free(runs[0]);
    html_run_free(runs[1]);
    catalogue_free(modules);
    if (lessons) {
        g_string_free(lessons, TRUE);
    }
    return status;
}
