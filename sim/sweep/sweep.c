/* The order matters. The fork server starts while the process is small and has no open files. Then
 * it reports the cells. Then the database tells which runs are missing. */
#include "sweep/sweep.h"

#include "base/exit_status.h"
#include "sweep/precision.h"

#include "observe/names.h"
#include "script/external.h"
#include "script/units.h"
#include "text/escape.h"

#include <errno.h>
#include <sqlite3.h>

enum { STEP_MS = 100, COMMIT_US = 100000, COMMIT_RUNS = 5000 };

typedef struct execution {
    const sweep_options *options;
    sweep *sweep;
    work *work;
    pool *pool;
    dispatcher *dispatcher;
    GArray *facts; /* cell_facts */
    gint64 committed_at, reported_at;
    uint32_t uncommitted;
    bool lacks_measures;              /* the table of metrics is full */
    const metric_kind *mixed_measure; /* more of it is better in only some cells; NULL: none */
    precision precision;
} execution;

const char *const *sweep_precise_metrics(const sweep_options *options)
{
    static const char *const times[] = {"waiting_ns",       "read_ns",     "write_ns",
                                        "time_to_agree_ns", "response_ns", NULL};
    return options->metrics ? options->metrics : times;
}

static bool fail(sweep *s, int status, char *error)
{
    s->status = status;
    g_free(s->error);
    s->error = error;
    return false;
}

static bool fail_with(sweep *s, GError *error)
{
    int status = g_error_matches(error, STORE_ERROR, STORE_ERROR_FOREIGN) ? EXIT_USAGE : EXIT_FILE;
    fail(s, status, g_strdup(error->message));
    g_error_free(error);
    return false;
}

/* -------------------------------------------------------------------------------------- events */

static bool commit(execution *x)
{
    GError *error = NULL;
    x->committed_at = g_get_monotonic_time();
    x->uncommitted = 0;
    return store_commit(x->sweep->store, &error) || fail_with(x->sweep, error);
}

static bool on_result(void *context, uint32_t cell, const result *r, const void *packed,
                      size_t size)
{
    execution *x = context;
    GError *error = NULL;
    int64_t id = g_array_index(x->sweep->cells, int64_t, cell);
    if (!store_result(x->sweep->store, id, r, packed, size, &error)) {
        return fail_with(x->sweep, error);
    }
    x->sweep->progress.unexpected += r->run.exit_status == EXIT_VIOLATED;
    x->sweep->progress.events += r->run.events;
    return ++x->uncommitted < COMMIT_RUNS || commit(x);
}

static bool on_failure(void *context, uint32_t cell, uint64_t seed, failure_kind kind,
                       const char *reason)
{
    execution *x = context;
    GError *error = NULL;
    int64_t id = g_array_index(x->sweep->cells, int64_t, cell);
    x->uncommitted++;
    return store_failure(x->sweep->store, id, seed, kind, reason, &error) ||
           fail_with(x->sweep, error);
}

static void report_progress(execution *x)
{
    sweep_progress *p = &x->sweep->progress;
    p->total = work_total(x->work);
    p->skipped = work_skipped(x->work);
    p->finished = work_finished(x->work);
    p->failures = work_failures(x->work);
    x->reported_at = g_get_monotonic_time();
    if (x->options->on_progress) {
        x->options->on_progress(x->options->context, p);
    }
}

/* --------------------------------------------------------------------------------------- setup */

static void on_cell(void *context, uint32_t cell, cell_facts *facts)
{
    execution *x = context;
    (void)cell;
    for (guint i = 0; i + 2 < facts->measures->len; i += 3) {
        void **texts = &facts->measures->pdata[i];
        const bool less_is_better = g_str_equal(texts[2], "less");
        const metric_kind *known = metric_find(texts[0]);
        if (known && known->less_is_better != less_is_better) {
            x->mixed_measure = known;
        }
        x->lacks_measures |= !metric_learn(texts[0], texts[1], "", less_is_better);
    }
    g_array_append_val(x->facts, *facts);
}

/* " --set nodes=4 --set loss=1%": the options of `dasim run` for this cell, without the seed. Only
 * a sweep with --programs has a launcher. */
static char *settings_text(const sweep_options *o, const cell_facts *facts)
{
    GString *text = g_string_new(NULL);
    for (const char *const *folder = o->path; folder && *folder; folder++) {
        append_shell_option(text, "plugin-path", *folder);
    }
    g_string_append(text, external_launcher >= 0 ? " --programs" : "");
    for (guint i = 0; i < facts->parameters->len; i++) {
        const cell_parameter *p = &g_array_index(facts->parameters, cell_parameter, i);
        if (p->is_set) {
            append_shell_setting(text, p->name, p->value);
        }
    }
    if (o->grid->chaos) {
        append_shell_option(text, "chaos", o->grid->chaos);
    }
    return g_string_free(text, FALSE);
}

/* "nodes=4 --chaos=loss", with the words that reports use. */
static char *label_of(const grid *g, uint32_t cell)
{
    char *set = grid_label(g, cell);
    char *label = g->chaos ? g_strdup_printf("%s%s--chaos=%s", set, *set ? " " : "", g->chaos)
                           : g_strdup(*set ? set : "defaults");
    g_free(set);
    return label;
}

typedef struct known_cell {
    work *work;
    uint32_t cell;
    bool retry;
} known_cell;

static void on_seed(void *context, uint64_t seed, bool failed)
{
    const known_cell *known = context;
    if (!failed || !known->retry) {
        work_skip(known->work, known->cell, seed, failed);
    }
}

static bool open_cells(execution *x)
{
    sweep *s = x->sweep;
    GError *error = NULL;
    for (guint i = 0; i < x->facts->len; i++) {
        const cell_facts *facts = &g_array_index(x->facts, cell_facts, i);
        char *label = label_of(x->options->grid, i), *settings = settings_text(x->options, facts);
        int64_t id = store_cell(s->store, x->options->file, facts, label, settings, &error);
        known_cell known = {x->work, i, x->options->retry};
        bool fine = id >= 0 && store_seeds(s->store, id, on_seed, &known, &error);
        g_array_append_val(s->cells, id);
        g_free(label);
        g_free(settings);
        if (!fine) {
            return fail_with(s, error);
        }
    }
    return store_make_current(s->store, s->cells, &error) ? commit(x) : fail_with(s, error);
}

static void set_precision(execution *x)
{
    if (x->options->precision_ppm > 0) {
        x->precision = (precision){
            .store = x->sweep->store,
            .work = x->work,
            .cells = (const int64_t *)(const void *)x->sweep->cells->data,
            .metrics = sweep_precise_metrics(x->options),
            .are_chosen = x->options->metrics != NULL,
            .ppm = x->options->precision_ppm,
        };
        work_in_steps(x->work, precision_is_enough, &x->precision);
    }
}

static bool open_store(execution *x)
{
    GError *error = NULL;
    x->sweep->store = store_open(x->options->database, STORE_CREATE, &error);
    if (x->sweep->store == NULL) {
        return fail_with(x->sweep, error);
    }
    if (!open_cells(x)) {
        g_array_set_size(x->sweep->cells, 0); /* the database may not have them */
        return false;
    }
    x->sweep->earlier_failures = work_failures(x->work);
    set_precision(x);
    return true;
}

void sweep_server_config(const sweep_options *options, fork_server_config *config)
{
    *config = (fork_server_config){
        .file = options->file,
        .grid = options->grid,
        .path = options->path,
        .limits = options->limits,
    };
}

/* The same bytes for 1s and 1000ms. */
static GBytes *values_of(const cell_facts *facts)
{
    GByteArray *text = g_byte_array_new();
    for (guint i = 0; i < facts->parameters->len; i++) {
        const cell_parameter *p = &g_array_index(facts->parameters, cell_parameter, i);
        char buffer[32];
        frame_put_text(text, p->name);
        frame_put_text(text, quantity_spelling(p->value, buffer));
    }
    return g_byte_array_free_to_bytes(text);
}

/* nodes=2,02 or think=1s,1000ms: both are one value, so the same runs would be counted twice. */
static bool cells_differ(execution *x)
{
    GHashTable *seen =
        g_hash_table_new_full(g_bytes_hash, g_bytes_equal, (GDestroyNotify)g_bytes_unref, g_free);
    char *error = NULL;
    for (guint i = 0; i < x->facts->len && error == NULL; i++) {
        GBytes *key = values_of(&g_array_index(x->facts, cell_facts, i));
        const char *first = g_hash_table_lookup(seen, key);
        char *label = grid_label(x->options->grid, i);
        if (first) {
            error = g_strdup_printf("--grid: %s and %s are the same cell; give each value once",
                                    first, label);
        }
        g_hash_table_insert(seen, key, label);
    }
    g_hash_table_destroy(seen);
    return error == NULL || fail(x->sweep, EXIT_USAGE, error);
}

static bool may_read_all(const execution *x)
{
    bool may = true;
    for (guint i = 0; x->options->may_read && i < x->facts->len; i++) {
        const GPtrArray *files = g_array_index(x->facts, cell_facts, i).files;
        for (guint k = 0; may && k < files->len; k++) {
            may = x->options->may_read(files->pdata[k]);
        }
    }
    return may;
}

static void report_algorithms(const execution *x)
{
    for (guint i = 0; x->options->on_algorithm && i < x->facts->len; i++) {
        const GArray *modules = g_array_index(x->facts, cell_facts, i).modules;
        for (guint k = 0; k < modules->len; k++) {
            x->options->on_algorithm(x->options->context,
                                     g_array_index(modules, cell_module, k).algorithm);
        }
    }
}

static bool plan(execution *x)
{
    int status;
    char *error;
    fork_server_config config;
    sweep_server_config(x->options, &config);
    x->pool = x->options->pool ? x->options->pool : pool_new(&config);
    if (x->pool == NULL) {
        return fail(x->sweep, EXIT_FILE,
                    g_strdup_printf("no process can be started: %s", g_strerror(errno)));
    }
    if (!pool_plan(x->pool, on_cell, x, &error, &status)) {
        return fail(x->sweep, status, error);
    }
    if (x->lacks_measures) {
        return fail(x->sweep, EXIT_USAGE,
                    g_strdup_printf("the cells have more than %d different names of measure(); use "
                                    "the same names in all cells",
                                    OWN_METRICS_MAX));
    }
    if (x->mixed_measure) {
        return fail(x->sweep, EXIT_USAGE,
                    g_strdup_printf("measure '%s' has `more_is_better` in only some of the cells",
                                    x->mixed_measure->name));
    }
    if (!may_read_all(x)) {
        return fail(x->sweep, EXIT_USAGE, NULL);
    }
    cell_facts_unite(x->facts);
    if (x->options->on_loaded) {
        x->options->on_loaded();
    }
    report_algorithms(x);
    bool (*are_known)(const char *const *names) = x->options->are_known;
    return are_known == NULL || are_known(x->options->metrics) || fail(x->sweep, EXIT_USAGE, NULL);
}

/* ----------------------------------------------------------------------------------------- run */

static bool is_interrupted(const execution *x)
{
    return x->options->interrupted && *x->options->interrupted;
}

static void start(execution *x)
{
    const remote_workers *remote = x->options->remote;
    const dispatcher_events events = {on_result, on_failure, x};
    uint32_t slots = remote ? remote->slots : MIN(x->options->jobs, pool_jobs_max());
    x->dispatcher = dispatcher_new(x->work, slots, &x->options->limits, &events);
    if (remote) {
        remote->start(remote->self, x->dispatcher);
    } else {
        pool_start(x->pool, x->dispatcher, slots);
    }
}

static bool wait_for_runs(execution *x, char **error)
{
    const remote_workers *remote = x->options->remote;
    return remote ? remote->step(remote->self, STEP_MS, error) : pool_step(x->pool, STEP_MS, error);
}

static bool run_all(execution *x)
{
    char *error;
    start(x);
    while (!work_is_over(x->work) && !is_interrupted(x)) {
        if (!wait_for_runs(x, &error)) {
            return error ? fail(x->sweep, EXIT_FILE, error) : false;
        }
        gint64 now = g_get_monotonic_time();
        if (now - x->committed_at > COMMIT_US && !commit(x)) {
            return false;
        }
        if (now - x->reported_at > 1000 * STEP_MS) {
            report_progress(x);
        }
    }
    x->sweep->interrupted = !work_is_over(x->work);
    return true;
}

/* If no run has a value, the metric is wrong. But a system that fails can lack values, too: then
 * the verdicts determine the status. */
static void check_precision(execution *x)
{
    if (x->options->precision_ppm > 0 && sweep_exit_status(x->sweep) == EXIT_AS_EXPECTED &&
        !precision_has_values(&x->precision, x->sweep->cells->len)) {
        fail(x->sweep, EXIT_USAGE,
             g_strdup(x->options->metrics
                          ? "--precision: no run has a value of this --metric; choose another one"
                          : "--precision: no run has times of clients; choose a --metric, for "
                            "example messages_sent"));
    }
}

static void facts_clear(void *facts)
{
    cell_facts_clear(facts);
}

void sweep_run(const sweep_options *options, sweep *s)
{
    execution x = {.options = options, .sweep = s};
    *s = (sweep){0};
    s->cells = g_array_new(FALSE, FALSE, sizeof(int64_t));
    x.facts = g_array_new(FALSE, FALSE, sizeof(cell_facts));
    g_array_set_clear_func(x.facts, facts_clear);
    x.work = work_new(options->grid, options->shard, options->shards);
    if (plan(&x) && cells_differ(&x) && open_store(&x) && (work_is_over(x.work) || run_all(&x)) &&
        commit(&x)) {
        check_precision(&x);
    }
    report_progress(&x);
    if (x.pool) {
        pool_free(x.pool);
    }
    if (x.dispatcher) {
        dispatcher_free(x.dispatcher);
    }
    work_free(x.work);
    g_array_free(x.facts, TRUE);
}

bool sweep_close(sweep *s)
{
    GError *error = NULL;
    bool fine = s->store == NULL || store_close(s->store, &error);
    s->store = NULL;
    if (g_error_matches(error, STORE_ERROR, STORE_ERROR_READER)) { /* only a warning */
        s->error = s->error ? s->error : g_strdup(error->message);
        fine = true;
    } else if (!fine && s->error == NULL) {
        return fail_with(s, error);
    }
    g_clear_error(&error);
    return fine;
}

void sweep_clear(sweep *s)
{
    sweep_close(s);
    g_array_free(s->cells, TRUE);
    g_free(s->error);
}

/* --------------------------------------------------------------------------------- exit status */

int sweep_exit_status(sweep *s)
{
    sqlite3_stmt *row = NULL;
    sqlite3_int64 failed = 0, unexpected = 0, inconclusive = 0;
    if (s->status != 0 || s->store == NULL) {
        return s->status;
    }
    sqlite3_prepare_v2(store_handle(s->store),
                       "SELECT failed, unexpected, inconclusive FROM summary WHERE cell = ?1", -1,
                       &row, NULL);
    for (guint i = 0; i < s->cells->len; i++) {
        sqlite3_bind_int64(row, 1, g_array_index(s->cells, int64_t, i));
        if (sqlite3_step(row) == SQLITE_ROW) {
            failed += sqlite3_column_int64(row, 0);
            unexpected += sqlite3_column_int64(row, 1);
            inconclusive += sqlite3_column_int64(row, 2);
        }
        sqlite3_reset(row);
    }
    sqlite3_finalize(row);
    return failed                           ? EXIT_FAILED
           : unexpected                     ? EXIT_VIOLATED
           : inconclusive || s->interrupted ? EXIT_INCONCLUSIVE
                                            : EXIT_AS_EXPECTED;
}
