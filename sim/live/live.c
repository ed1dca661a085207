#include "live/live.h"

#include "drive/chaos.h"
#include "export/html.h"
#include "run/about.h"
#include "run/summary.h"
#include "script/files.h"

static scenario_files *files;
static char *scenario_name;
static GArray *settings;  /* scenario_setting */
static const char *chaos; /* value of --chaos; NULL: none */
static window whole;
static html_run *run;
static unsigned char *columns;
static size_t columns_size;
static bool with_records;
static uint64_t records, records_max; /* records_max 0: no maximum */
static char *text;
static uint64_t own_seed;

void live_add_file(const char *name, const char *bytes, uint32_t size)
{
    char *path = g_strconcat(files ? "./" : "", name, NULL);
    if (files == NULL) {
        files = scenario_files_new();
        scenario_name = g_strdup(name);
    }
    scenario_files_add(files, path, bytes, size);
    g_free(path);
}

void live_set(const char *name, const char *value)
{
    if (g_str_equal(name, "--chaos")) {
        chaos = value;
        return;
    }
    settings = settings ? settings : g_array_new(FALSE, FALSE, sizeof(scenario_setting));
    scenario_setting setting = {name, value};
    g_array_append_val(settings, setting);
}

/* ----------------------------------------------------------------------------- the observer */

static void begin(void *self, const scenario *s, const world *w, uint64_t seed)
{
    (void)self;
    export_about about = run_about(s, seed);
    run_about_add_chaos(&about, chaos);
    window_init(&whole);
    about.window = &whole;
    about.without_state = !with_records;
    run = html_run_new(w, &about);
    run_about_clear(&about);
}

static void on_record(void *self, const world *w, const record *r)
{
    (void)self;
    records++;
    if (with_records) {
        html_run_record(run, w, r, true);
    }
    if (live_is_cut()) {
        world_halt(w);
    }
}

static char *why_full(void *self)
{
    (void)self;
    if (!live_is_cut()) {
        return NULL;
    }
    return g_strdup_printf("stopped after %" G_GUINT64_FORMAT
                           " records, the maximum in a page: shorten the run with `duration`",
                           records_max);
}

static void end(void *self, const scenario *s, const run_result *r)
{
    (void)self;
    export_end how = run_end_of(s, r);
    html_run_end(run, r->world, &how);
    columns = html_run_columns(run, &columns_size);
    run_end_clear(&how);
}

/* --------------------------------------------------------------------------------- the run */

static bool fail(GError *error)
{
    text = g_strdup(error->message);
    g_error_free(error);
    return false;
}

/* Replaces `seed` by that of the text if this is no longer `text_seed`. */
static scenario *load(uint64_t *seed, int64_t text_seed, catalogue *modules, GError **error)
{
    const scenario_setting *list = settings ? (const void *)settings->data : NULL;
    const size_t count = settings ? settings->len : 0;
    const bool is_given = text_seed < 0 || *seed != (uint64_t)text_seed;
    scenario *s = scenario_load_with_its_seed_from(files, scenario_name, list, count, modules,
                                                   is_given ? NULL : error);
    own_seed = s ? s->seed : (uint64_t)text_seed;
    if (s && text_seed >= 0 && own_seed != (uint64_t)text_seed) {
        *seed = own_seed;
    }
    if (!is_given || (s && (s->serves_all_seeds || *seed == own_seed))) {
        return s;
    }
    scenario_free(s); /* a text that fails with its own seed can work with the given one */
    return scenario_load_from(files, scenario_name, list, count, *seed, modules, error);
}

bool live_run(uint64_t seed, int64_t text_seed, uint64_t max_records, bool only_verdicts)
{
    GError *error = NULL;
    GString *summary = g_string_new(NULL);
    catalogue *modules = catalogue_new(NULL);
    scenario_files_close(files, "the page does not contain it");
    scenario *s = load(&seed, text_seed, modules, &error);
    if (s == NULL) {
        return fail(error);
    }
    with_records = !only_verdicts;
    records_max = max_records;
    const run_observer observer = {NULL, begin, on_record, end, why_full};
    const run_options options = {.observers = &observer,
                                 .observer_count = 1,
                                 .chaos = chaos ? chaos_kinds(chaos, &s->world) : 0};
    run_result *result = run_scenario(s, seed, &options, &error);
    if (result == NULL) {
        return fail(error);
    }
    summary_append(s, result, false, summary);
    text = g_string_free(summary, FALSE);
    return true;
}

const char *live_text(void)
{
    return text;
}

int64_t live_text_seed(void)
{
    return (int64_t)own_seed;
}

bool live_is_cut(void)
{
    return records_max > 0 && records >= records_max;
}

const char *live_about(void)
{
    return html_run_about(run);
}

const unsigned char *live_columns(void)
{
    return columns;
}

uint32_t live_columns_size(void)
{
    return (uint32_t)columns_size;
}
