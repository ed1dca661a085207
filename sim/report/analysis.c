/* Reads the tables of the database in the order of cells and seeds. */
#include "report/analysis.h"

#include "base/map.h"
#include "check/property.h"

#include <math.h>
#include <sqlite3.h>
#include <string.h>

const uint32_t analysis_quantiles[ANALYSIS_QUANTILES] = {500000, 900000, 990000};

/* ------------------------------------------------------------------------------------- rows */

typedef void (*row_function)(void *into, guint cell, sqlite3_stmt *row);

/* Calls `take` for each row of a static query; `key` is its only parameter. */
static bool each_row(store *s, void *into, guint cell, const char *sql, int64_t key,
                     row_function take, GError **error)
{
    sqlite3_stmt *query = store_statement(s, sql);
    int code = SQLITE_ERROR;
    if (query) {
        sqlite3_bind_int64(query, 1, key);
        while ((code = sqlite3_step(query)) == SQLITE_ROW) {
            take(into, cell, query);
        }
    }
    if (code != SQLITE_DONE) {
        store_set_error(s, error);
    }
    sqlite3_reset(query);
    return code == SQLITE_DONE;
}

static char *text_of(sqlite3_stmt *row, int column)
{
    return g_strdup((const char *)sqlite3_column_text(row, column));
}

static void take_sweep(void *into, guint cell, sqlite3_stmt *row)
{
    analysis *a = into;
    (void)cell;
    a->scenario = text_of(row, 0);
    a->question = text_of(row, 1);
    a->version = text_of(row, 2);
    a->digest = text_of(row, 3);
    a->versions = (guint)sqlite3_column_int(row, 4);
    a->is_latest = sqlite3_column_int(row, 5) != 0;
    a->rebuilt = text_of(row, 6);
}

static void take_cell(void *into, guint cell, sqlite3_stmt *row)
{
    analysis *a = into;
    (void)cell;
    analysis_cell *c = g_new0(analysis_cell, 1);
    c->id = sqlite3_column_int64(row, 0);
    c->settings = text_of(row, 1);
    c->nodes = (uint32_t)sqlite3_column_int64(row, 2);
    c->unexpected = (uint64_t)sqlite3_column_int64(row, 3);
    c->inconclusive = (uint64_t)sqlite3_column_int64(row, 4);
    c->failed = (uint64_t)sqlite3_column_int64(row, 5);
    c->algorithm = text_of(row, 6);
    c->builds = text_of(row, 10);
    c->limited = (uint64_t)sqlite3_column_int64(row, 7);
    c->asserted = (uint64_t)sqlite3_column_int64(row, 11);
    c->together = (uint32_t)sqlite3_column_int64(row, 8);
    c->has_defaults = sqlite3_column_int(row, 9) != 0;
    c->parameters = g_ptr_array_new_with_free_func(g_free);
    c->defaults = g_ptr_array_new_with_free_func(g_free);
    c->seeds = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    c->failed_seeds = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    c->violated = g_ptr_array_new_with_free_func(g_free);
    c->checked = g_ptr_array_new_with_free_func(g_free);
    c->missed_faults = g_array_new(FALSE, FALSE, sizeof(missed_count));
    c->chaos_kinds = g_ptr_array_new_with_free_func(g_free);
    c->reported = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(a->cells, c);
}

typedef struct parameter_reader {
    analysis *analysis;
    GHashTable *set; /* names of the parameters that at least one cell sets */
} parameter_reader;

static void take_set_name(void *into, guint cell, sqlite3_stmt *row)
{
    const parameter_reader *r = into;
    (void)cell;
    g_hash_table_add(r->set, text_of(row, 0));
}

static void take_parameter(void *into, guint cell, sqlite3_stmt *row)
{
    const parameter_reader *r = into;
    analysis_cell *c = r->analysis->cells->pdata[cell];
    GPtrArray *list =
        g_hash_table_contains(r->set, sqlite3_column_text(row, 0)) ? c->parameters : c->defaults;
    g_ptr_array_add(list, text_of(row, 0));
    g_ptr_array_add(list, text_of(row, 1));
}

static int by_id(const void *id, const void *cell)
{
    const int64_t wanted = *(const int64_t *)id, found = (*(analysis_cell *const *)cell)->id;
    return (wanted > found) - (wanted < found);
}

static void take_newer_builds(void *into, guint cell, sqlite3_stmt *row)
{
    const GPtrArray *cells = into;
    const int64_t id = sqlite3_column_int64(row, 0);
    analysis_cell **found = bsearch(&id, cells->pdata, cells->len, sizeof *found, by_id);
    (void)cell;
    if (found) {
        (*found)->newer_builds = (guint)sqlite3_column_int(row, 1);
    }
}

static void take_seed(void *into, guint cell, sqlite3_stmt *row)
{
    GArray *seeds = into;
    (void)cell;
    uint64_t seed = (uint64_t)sqlite3_column_int64(row, 0);
    g_array_append_val(seeds, seed);
}

/* The rows of a run follow each other; violations come before inconclusive verdicts. */
typedef struct violations {
    analysis_cell *cell;
    uint64_t last_seed;      /* of the last run that is stalled or undecided */
    uint64_t last_violating; /* seed of the last run that violates another property */
} violations;

static void take_violation(void *into, guint cell, sqlite3_stmt *row)
{
    violations *found = into;
    analysis_cell *c = found->cell;
    (void)cell;
    const char *name = (const char *)sqlite3_column_text(row, 0);
    bool is_replaced = sqlite3_column_int(row, 3) > 0;
    const property *violated = is_replaced ? NULL : property_find(name);
    uint64_t seed = (uint64_t)sqlite3_column_int64(row, 1);
    bool is_liveness = sqlite3_column_int(row, 2) > 0 ||
                       (violated && violated->liveness && !violated->checks_answers);
    bool is_violated = sqlite3_column_int(row, 4) == VERDICT_VIOLATED;
    if (is_liveness && (c->stalled + c->undecided == 0 || seed != found->last_seed)) {
        c->stalled += is_violated;
        c->undecided += !is_violated;
        found->last_seed = seed;
    }
    if (is_violated && !is_liveness) {
        c->violating += c->violating == 0 || seed != found->last_violating;
        found->last_violating = seed;
        if (!analysis_has_name(c->violated, name)) {
            g_ptr_array_add(c->violated, g_strdup(name));
        }
    }
}

static void take_name(void *into, guint cell, sqlite3_stmt *row)
{
    (void)cell;
    g_ptr_array_add(into, text_of(row, 0));
}

static void take_count(void *into, guint cell, sqlite3_stmt *row)
{
    (void)cell;
    *(uint64_t *)into = (uint64_t)sqlite3_column_int64(row, 0);
}

static void take_missed_fault(void *into, guint cell, sqlite3_stmt *row)
{
    (void)cell;
    const missed_count missed = {sqlite3_column_int64(row, 0), sqlite3_column_int64(row, 1),
                                 (uint64_t)sqlite3_column_int64(row, 2)};
    g_array_append_val(into, missed);
}

/* Columns: the kind of the remark, its label, the number of runs. */
static void take_remark(void *into, guint cell, sqlite3_stmt *row)
{
    analysis_cell *c = into;
    (void)cell;
    const char *kind = (const char *)sqlite3_column_text(row, 0);
    const char *label = (const char *)sqlite3_column_text(row, 1);
    const uint64_t runs = (uint64_t)sqlite3_column_int64(row, 2);
    for (time_kind i = 0; g_strcmp0(kind, CENSORED_REMARK) == 0 && i < TIME_KINDS; i++) {
        c->censored[i] += g_strcmp0(label, metric_find(censored_metrics[i])->title) == 0 ? runs : 0;
    }
}

static void take_gap(void *into, guint cell, sqlite3_stmt *row)
{
    analysis_cell *c = into;
    (void)cell;
    for (size_t i = 0; i < ANALYSIS_GAPS; i++) {
        if (g_strcmp0((const char *)sqlite3_column_text(row, 0), analysis_gaps[i].source) == 0) {
            c->gaps[i] += (uint64_t)sqlite3_column_int64(row, 1);
        }
    }
}

static int ascending(const void *first, const void *second)
{
    uint64_t a = *(const uint64_t *)first, b = *(const uint64_t *)second;
    return (a > b) - (a < b);
}

/* ---------------------------------------------------------------------------------- metrics */

static analysis_metric *metric_of(analysis *a, const char *name)
{
    for (guint i = 0; i < a->metrics->len; i++) {
        analysis_metric *m = a->metrics->pdata[i];
        if (strcmp(m->kind->name, name) == 0) {
            return m;
        }
    }
    return NULL;
}

/* If all messages are lost for the same reason, its metric only repeats the total. */
static void omit_single_reason(analysis *a)
{
    static const char *const names[] = {METRIC_LOSSES};
    guint reasons = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        reasons += metric_of(a, names[i])->is_notable;
    }
    for (size_t i = 0; reasons == 1 && i < G_N_ELEMENTS(names); i++) {
        metric_of(a, names[i])->is_notable = false;
    }
}

static void take_metric(void *into, guint cell, sqlite3_stmt *row)
{
    analysis *a = into;
    analysis_cell *c = a->cells->pdata[cell];
    analysis_metric *m = metric_of(a, (const char *)sqlite3_column_text(row, 0));
    uint64_t seed = (uint64_t)sqlite3_column_int64(row, 1);
    guint run;
    if (m == NULL || !g_array_binary_search(c->seeds, &seed, ascending, &run)) {
        return;
    }
    analysis_values *v = &m->cells[cell];
    if (v->runs == NULL) {
        v->runs = g_array_new(FALSE, TRUE, sizeof(observation));
        g_array_set_size(v->runs, c->seeds->len);
    }
    observation value = {sqlite3_column_int64(row, 2), sqlite3_column_int64(row, 3)};
    g_array_index(v->runs, observation, run) = value;
    m->is_notable |= value.numerator != 0 || (metric_is_own(m->kind) && value.denominator > 0);
    for (size_t i = 0; !metric_is_own(m->kind) && i < ANALYSIS_GAPS; i++) {
        c->gaps[i] += value.numerator > 0 && g_str_equal(m->kind->name, analysis_gaps[i].source);
    }
    c->unanswered += value.numerator > 0 && g_str_equal(m->kind->name, "unanswered");
    c->not_agreed += value.numerator > 0 && g_str_equal(m->kind->name, "not_agreed");
    c->not_recovered += value.numerator > 0 && g_str_equal(m->kind->name, "not_recovered");
}

static void take_histogram(void *into, guint cell, sqlite3_stmt *row)
{
    analysis *a = into;
    analysis_metric *m = metric_of(a, (const char *)sqlite3_column_text(row, 0));
    const void *bytes = sqlite3_column_blob(row, 1);
    size_t size = (size_t)sqlite3_column_bytes(row, 1);
    if (m && histogram_is_packed(bytes, size)) {
        analysis_values *v = &m->cells[cell];
        v->merged = v->merged ? v->merged : histogram_new();
        histogram_merge_packed(v->merged, bytes, size);
    }
}

typedef struct rank_reader {
    analysis *analysis;
    GHashTable *ranks; /* analysis_metric * -> quantile_ranks[ANALYSIS_QUANTILES] */
} rank_reader;

static void take_ranks(void *into, guint cell, sqlite3_stmt *row)
{
    const rank_reader *r = into;
    (void)cell;
    quantile_ranks *ranks =
        g_hash_table_lookup(r->ranks,
                            metric_of(r->analysis, (const char *)sqlite3_column_text(row, 0)));
    histogram *run = histogram_new();
    const void *bytes = sqlite3_column_blob(row, 1);
    if (ranks && histogram_merge_packed(run, bytes, (size_t)sqlite3_column_bytes(row, 1))) {
        for (int i = 0; i < ANALYSIS_QUANTILES; i++) {
            quantile_ranks_add(&ranks[i], run);
        }
    }
    histogram_free(run);
}

static void values_clear(analysis_values *v)
{
    g_clear_pointer(&v->runs, g_array_unref);
    histogram_free(v->merged);
}

/* The metrics of scenarios; those of dasim are known. */
static void learn_metric(void *into, guint cell, sqlite3_stmt *row)
{
    bool *is_full = into;
    (void)cell;
    const char *name = (const char *)sqlite3_column_text(row, 0);
    const char *unit = (const char *)sqlite3_column_text(row, 2);
    if (name && unit && !*is_full) {
        metric_learn_stored(name, (const char *)sqlite3_column_text(row, 1), unit,
                            sqlite3_column_int(row, 3) != 0);
        *is_full = metric_can_learn(name) && metric_find(name) == NULL;
    }
}

static void make_metrics(analysis *a)
{
    for (const metric_kind *kind = metric_all(); kind->name; kind++) {
        analysis_metric *m = g_new0(analysis_metric, 1);
        m->kind = kind;
        m->cells = g_new0(analysis_values, a->cells->len);
        for (guint i = 0; i < a->cells->len; i++) {
            m->cells[i].max = strcmp(kind->unit, "ppm") == 0 ? 1e6 : INFINITY;
        }
        g_ptr_array_add(a->metrics, m);
    }
}

/* ------------------------------------------------------------------------------------ reading */

#define OWN_BUILDS                                                                                 \
    "SELECT DISTINCT sweep, algorithm, digest FROM modules JOIN cells c ON c.id = cell WHERE "     \
    "instr(settings, ' --plugin-path ')"
#define VERSIONS                                                                                   \
    "(SELECT count(*) FROM sweeps WHERE is_same_file(scenario, question, s.scenario, s.question))"
static const char select_sweep[] =
    "SELECT scenario, question, version, lower(hex(digest)), " VERSIONS
    ", id = (SELECT max(id) FROM sweeps WHERE is_same_file(scenario, question, s.scenario, "
    "s.question))"
    ", (SELECT min(m.algorithm) FROM (" OWN_BUILDS ") m JOIN (" OWN_BUILDS
    ") later USING (algorithm)"
    " WHERE m.sweep = s.id AND later.sweep > s.id AND later.digest <> m.digest)"
    " FROM sweeps s WHERE id = ?1";
static_assert(RUN_LIMIT == 1 && RUN_CHECK == 2, "select_cells counts such runs");
static const char select_cells[] =
    "SELECT c.id, c.settings, c.nodes, s.unexpected, s.inconclusive, s.failed, (SELECT algorithm "
    "FROM modules WHERE cell = c.id ORDER BY layer DESC LIMIT 1), "
    "(SELECT count(*) FROM runs WHERE cell = c.id AND status = 1), c.together, "
    "(SELECT has_defaults FROM modules WHERE cell = c.id ORDER BY layer DESC LIMIT 1), "
    "(SELECT ifnull(group_concat(lower(hex(digest))), '') FROM modules WHERE cell = c.id), "
    "(SELECT count(*) FROM runs WHERE cell = c.id AND status = 2) "
    "FROM cells c JOIN summary s ON s.cell = c.id WHERE c.sweep = ?1 ORDER BY c.id";
/* For all cells of the sweep of one cell. A build is as new as the last cell that has it. */
static const char select_newer_builds[] =
    "SELECT cell, max(newer) FROM (SELECT cell, "
    "dense_rank() OVER (PARTITION BY service, algorithm ORDER BY latest DESC) - 1 AS newer "
    "FROM (SELECT m.*, max(cell) OVER (PARTITION BY service, algorithm, digest) AS latest "
    "FROM modules m JOIN cells c ON c.id = cell "
    "WHERE sweep = (SELECT sweep FROM cells WHERE id = ?1))) GROUP BY cell";
static const char select_set_names[] = "SELECT name FROM parameters WHERE cell = ?1 AND is_set";
static const char select_parameters[] =
    "SELECT name, value FROM parameters WHERE cell = ?1 ORDER BY position";
static const char select_seeds[] = "SELECT seed FROM runs WHERE cell = ?1";
static const char select_failed[] = "SELECT seed FROM failures WHERE cell = ?1 ORDER BY seed";
/* An election whose nodes agree on another leader than the highest node has not stalled. A limit
 * or an error (status 1 to 5) makes all verdicts inconclusive, and has its own mark.
 * A property that does not apply has no record. */
static const char select_violations[] =
    "SELECT p.name, v.seed, instr(' ' || c.liveness, ' ' || p.name || ' '), "
    "instr(' ' || c.replaced, ' ' || p.name || ' '), v.verdict "
    "FROM verdicts v JOIN properties p ON p.id = v.property JOIN cells c ON c.id = v.cell "
    "JOIN runs r ON r.cell = v.cell AND r.seed = v.seed WHERE v.cell = ?1 "
    "AND (v.verdict = 1 OR (v.verdict = 2 AND v.record > 0 AND r.status NOT BETWEEN 1 AND 5)) "
    "AND (p.name <> 'agreement_on_leader' OR NOT EXISTS ("
    "  SELECT 1 FROM measurements m JOIN metrics k ON k.id = m.metric WHERE m.cell = v.cell "
    "  AND m.seed = v.seed AND k.name = 'not_agreed' AND m.numerator = 0 AND m.denominator > 0)) "
    "ORDER BY v.seed, v.verdict, p.name";
static const char select_checked[] =
    "SELECT name FROM properties WHERE id IN "
    "(SELECT property FROM verdicts WHERE cell = ?1 AND verdict <> 2) ORDER BY name";
static const char select_reported[] =
    "SELECT name FROM properties WHERE id IN (SELECT property FROM verdicts WHERE cell = ?1)";
static const char select_remarks[] = "SELECT kind, remark_label, runs FROM remarks WHERE cell = ?1";
static const char select_remark_kinds[] = /* a run can have several remarks of one kind */
    "SELECT k.value, count(DISTINCT r.seed) "
    "FROM runs r, json_each(r.remarks) e, json_each(e.value, '$.kind') k "
    "WHERE r.cell = ?1 GROUP BY 1";
/* A fault that has happened in part does not count, see missed_faults.c. */
#define MISSED_FAULTS                                                                              \
    "FROM runs r, json_each(r.missed_faults) k "                                                   \
    "WHERE r.cell = ?1 AND json_extract(k.value, '$.text') NOT GLOB 'did not happen *'"
static const char select_missed[] = "SELECT count(DISTINCT r.seed) " MISSED_FAULTS;
static const char select_missed_faults[] =
    "SELECT json_extract(k.value, '$.line'), ifnull(json_extract(k.value, '$.nth'), 1), "
    "count(DISTINCT r.seed) " MISSED_FAULTS " GROUP BY 1, 2 ORDER BY 1, 2";
static const char select_chaos_kinds[] = "SELECT kind FROM chaos_kinds WHERE cell = ?1 ORDER BY 1";
static const char select_metrics[] =
    "SELECT k.name, seed, numerator, denominator FROM measurements m "
    "JOIN metrics k ON k.id = m.metric WHERE cell = ?1";
static const char select_kinds[] =
    "SELECT name, help, unit, less_is_better FROM metrics WHERE ?1 = 0 ORDER BY id";
static const char select_histograms[] = "SELECT k.name, packed FROM histograms h JOIN metrics k "
                                        "ON k.id = h.metric WHERE cell = ?1 ORDER BY seed";

static void cell_free(void *data)
{
    analysis_cell *c = data;
    g_ptr_array_free(c->parameters, TRUE);
    g_ptr_array_free(c->defaults, TRUE);
    g_array_free(c->seeds, TRUE);
    g_array_free(c->failed_seeds, TRUE);
    g_free(c->algorithm);
    g_free(c->builds);
    g_ptr_array_free(c->violated, TRUE);
    g_ptr_array_free(c->checked, TRUE);
    g_array_free(c->missed_faults, TRUE);
    g_ptr_array_free(c->chaos_kinds, TRUE);
    g_ptr_array_free(c->reported, TRUE);
    g_free(c->label);
    g_free(c->settings);
    g_free(c);
}

/* Keeps only the wanted cells, in the order of `wanted`. */
static void choose(analysis *a, const GArray *wanted)
{
    GHashTable *others = g_hash_table_new_full(int64_hash, g_int64_equal, NULL, cell_free);
    g_ptr_array_set_free_func(a->cells, NULL);
    for (guint i = 0; i < a->cells->len; i++) {
        analysis_cell *c = a->cells->pdata[i];
        g_hash_table_insert(others, &c->id, c);
    }
    g_ptr_array_set_size(a->cells, 0);
    g_ptr_array_set_free_func(a->cells, cell_free);
    for (guint i = 0; i < wanted->len; i++) {
        analysis_cell *c = g_hash_table_lookup(others, &g_array_index(wanted, int64_t, i));
        if (c) {
            g_hash_table_steal(others, &c->id);
            g_ptr_array_add(a->cells, c);
        }
    }
    g_hash_table_destroy(others);
}

static const char *value_in(const GPtrArray *parameters, const char *name)
{
    for (guint i = 0; i + 1 < parameters->len; i += 2) {
        if (strcmp(parameters->pdata[i], name) == 0) {
            return parameters->pdata[i + 1];
        }
    }
    return NULL;
}

const char *analysis_parameter(const analysis_cell *c, const char *name)
{
    return value_in(c->parameters, name);
}

const char *analysis_default(const analysis_cell *c, const char *name)
{
    return value_in(c->defaults, name);
}

const char *analysis_value(const analysis_cell *c, const char *name)
{
    const char *value = analysis_parameter(c, name);
    return value                                 ? value
           : g_str_equal(name, ANALYSIS_CHAOS)   ? "none"
           : g_str_equal(name, ANALYSIS_MODULES) ? "new"
                                                 : NULL;
}

const char *analysis_visible(const char *value)
{
    return *value ? value : "\"\"";
}

bool analysis_has_name(GPtrArray *names, const char *name)
{
    return g_ptr_array_find_with_equal_func(names, name, g_str_equal, NULL);
}

void analysis_append_names(GString *out, const char *before, const GPtrArray *names)
{
    for (guint i = 0; i < names->len; i++) {
        g_string_append_printf(out, "%s%s", i > 0 ? ", " : before, (const char *)names->pdata[i]);
    }
}

GArray *analysis_all_seeds(const analysis_cell *c)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    g_array_append_vals(all, c->seeds->data, c->seeds->len);
    g_array_append_vals(all, c->failed_seeds->data, c->failed_seeds->len);
    g_array_sort(all, ascending);
    return all;
}

static bool read_cells(store *s, analysis *a, GError **error)
{
    parameter_reader r = {a, g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL)};
    bool fine = true;
    for (guint i = 0; fine && i < a->cells->len; i++) {
        int64_t id = ((const analysis_cell *)a->cells->pdata[i])->id;
        fine = each_row(s, &r, i, select_set_names, id, take_set_name, error);
    }
    for (guint i = 0; fine && i < a->cells->len; i++) {
        analysis_cell *c = a->cells->pdata[i];
        violations found = {.cell = c};
        fine = each_row(s, &r, i, select_parameters, c->id, take_parameter, error) &&
               each_row(s, c->seeds, i, select_seeds, c->id, take_seed, error) &&
               each_row(s, c->failed_seeds, i, select_failed, c->id, take_seed, error) &&
               each_row(s, &found, i, select_violations, c->id, take_violation, error) &&
               each_row(s, c, i, select_remarks, c->id, take_remark, error) &&
               each_row(s, c, i, select_remark_kinds, c->id, take_gap, error) &&
               each_row(s, &c->missed, i, select_missed, c->id, take_count, error) &&
               each_row(s, c->missed_faults, i, select_missed_faults, c->id, take_missed_fault,
                        error) &&
               each_row(s, c->chaos_kinds, i, select_chaos_kinds, c->id, take_name, error) &&
               each_row(s, c->checked, i, select_checked, c->id, take_name, error) &&
               each_row(s, c->reported, i, select_reported, c->id, take_name, error);
        g_array_sort(c->seeds, ascending);
    }
    /* In sweeps of earlier versions, the digest of an algorithm in Lua covers data files, too. */
    if (fine && a->cells->len > 0 && g_strcmp0(a->version, cell_version) == 0) {
        const analysis_cell *first = a->cells->pdata[0];
        fine = each_row(s, a->cells, 0, select_newer_builds, first->id, take_newer_builds, error);
    }
    g_hash_table_destroy(r.set);
    return fine;
}

/* The intervals compare each run with the quantiles of all runs, so this reads the histograms a
 * second time. */
static bool read_quantiles(store *s, analysis *a, guint cell, int64_t id, GError **error)
{
    rank_reader r = {a, g_hash_table_new_full(NULL, NULL, NULL, g_free)};
    for (guint k = 0; k < a->metrics->len; k++) {
        analysis_metric *m = a->metrics->pdata[k];
        if (m->cells[cell].merged) {
            quantile_ranks *ranks = g_new0(quantile_ranks, ANALYSIS_QUANTILES);
            for (int i = 0; i < ANALYSIS_QUANTILES; i++) {
                ranks[i].value = histogram_quantile(m->cells[cell].merged, analysis_quantiles[i]);
            }
            g_hash_table_insert(r.ranks, m, ranks);
        }
    }
    bool fine = each_row(s, &r, cell, select_histograms, id, take_ranks, error);
    for (guint k = 0; k < a->metrics->len; k++) {
        analysis_metric *m = a->metrics->pdata[k];
        analysis_values *v = &m->cells[cell];
        const quantile_ranks *ranks = g_hash_table_lookup(r.ranks, m);
        for (int i = 0; ranks && i < ANALYSIS_QUANTILES; i++) {
            v->quantiles[i] = quantile_estimate(v->merged, analysis_quantiles[i], &ranks[i]);
            v->has_enough_runs[i] = quantile_has_enough_runs(&ranks[i], analysis_quantiles[i]);
        }
    }
    g_hash_table_destroy(r.ranks);
    return fine;
}

static bool learn_metrics(store *s, GError **error)
{
    bool is_full = false;
    metric_make_room();
    if (!each_row(s, &is_full, 0, select_kinds, 0, learn_metric, error)) {
        return false;
    }
    if (is_full) {
        g_set_error(error, STORE_ERROR, STORE_ERROR_FOREIGN,
                    "the sweeps of the database have more than %d names of measure() together; "
                    "use several databases",
                    STORED_METRICS_MAX);
    }
    return !is_full;
}

/* `cells`: NULL for all cells of the sweep. */
static analysis *read_sweep(store *s, int64_t sweep, const GArray *cells, GError **error)
{
    analysis *a = g_new0(analysis, 1);
    a->cells = g_ptr_array_new_with_free_func(cell_free);
    a->metrics = g_ptr_array_new_with_free_func(NULL);
    a->varied = g_ptr_array_new();
    bool fine = each_row(s, a, 0, select_sweep, sweep, take_sweep, error) &&
                each_row(s, a, 0, select_cells, sweep, take_cell, error);
    if (fine && cells) {
        choose(a, cells);
    }
    fine = fine && read_cells(s, a, error);
    fine = fine && learn_metrics(s, error);
    make_metrics(a);
    for (guint i = 0; fine && i < a->cells->len; i++) {
        int64_t id = ((const analysis_cell *)a->cells->pdata[i])->id;
        fine = each_row(s, a, i, select_metrics, id, take_metric, error) &&
               each_row(s, a, i, select_histograms, id, take_histogram, error) &&
               read_quantiles(s, a, i, id, error);
    }
    omit_single_reason(a);
    analysis_find_differences(a);
    if (!fine) {
        analysis_free(a);
        return NULL;
    }
    return a;
}

void analysis_free(analysis *a)
{
    if (a == NULL) {
        return;
    }
    for (guint i = 0; i < a->metrics->len; i++) {
        analysis_metric *m = a->metrics->pdata[i];
        for (guint k = 0; k < a->cells->len; k++) {
            values_clear(&m->cells[k]);
        }
        g_free(m->cells);
        g_free(m);
    }
    g_ptr_array_free(a->metrics, TRUE);
    g_ptr_array_free(a->cells, TRUE);
    g_ptr_array_free(a->varied, TRUE);
    g_free(a->scenario);
    g_free(a->question);
    g_free(a->rebuilt);
    g_free(a->version);
    g_free(a->digest);
    g_free(a);
}

/* ------------------------------------------------------------------------------------ sweeps */

static void take_id(void *into, guint cell, sqlite3_stmt *row)
{
    GArray *ids = into;
    (void)cell;
    int64_t id = sqlite3_column_int64(row, 0);
    g_array_append_val(ids, id);
}

GArray *analysis_sweeps(store *s, GError **error)
{
    GArray *ids = g_array_new(FALSE, FALSE, sizeof(int64_t));
    if (!each_row(s, ids, 0, "SELECT id FROM sweeps ORDER BY id", 0, take_id, error)) {
        g_array_free(ids, TRUE);
        return NULL;
    }
    return ids;
}

static void take_scenario(void *into, guint cell, sqlite3_stmt *row)
{
    analysis_scenario found = {text_of(row, 0), text_of(row, 1), (guint)sqlite3_column_int(row, 2),
                               text_of(row, 3)};
    (void)cell;
    g_array_append_val(into, found);
}

static void scenario_clear(void *data)
{
    analysis_scenario *found = data;
    g_free(found->name);
    g_free(found->digest);
    g_free(found->question);
}

GArray *analysis_scenarios(store *s, GError **error)
{
    /* If a later dasim has swept the same scenario, the checksum of the row distinguishes them. */
    static const char sql[] =
        "SELECT scenario, lower(hex("
        "iif(id = max(id) OVER (PARTITION BY digest), digest, hash))), " VERSIONS
        ", question FROM sweeps s ORDER BY id";
    GArray *all = g_array_new(FALSE, FALSE, sizeof(analysis_scenario));
    g_array_set_clear_func(all, scenario_clear);
    if (!each_row(s, all, 0, sql, 0, take_scenario, error)) {
        g_array_free(all, TRUE);
        return NULL;
    }
    return all;
}

analysis *analysis_of_sweep(store *s, int64_t sweep, GError **error)
{
    return read_sweep(s, sweep, NULL, error);
}

analysis *analysis_of_cells(store *s, const GArray *cells, GError **error)
{
    GArray *sweep = g_array_new(FALSE, TRUE, sizeof(int64_t));
    bool fine = each_row(s, sweep, 0, "SELECT sweep FROM cells WHERE id = ?1",
                         g_array_index(cells, int64_t, 0), take_id, error);
    g_assert(!fine || sweep->len == 1);
    analysis *a = fine ? read_sweep(s, g_array_index(sweep, int64_t, 0), cells, error) : NULL;
    g_array_free(sweep, TRUE);
    return a;
}

/* ------------------------------------------------------------------------------------ values */

/* No metric is negative, and no share is more than 1, but the interval of a few values that differ
 * much can be. So can the shorter side of an interval if "±" makes it as long as the other one. */
static estimate within_bounds(const analysis_values *v, estimate e)
{
    if (!isinf(e.high)) {
        double half = estimate_half_width(e);
        e.is_cut = half > e.value || half > v->max - e.value;
        e.low = fmax(e.low, 0);
        e.high = fmin(e.high, v->max);
    }
    return e;
}

estimate analysis_mean(const analysis_values *v)
{
    const observation *runs = v->runs ? (const void *)v->runs->data : NULL;
    return within_bounds(v, observations_estimate(runs, v->runs ? v->runs->len : 0));
}

bool analysis_has_values(const analysis_values *v)
{
    for (guint i = 0; v->runs && i < v->runs->len; i++) {
        if (g_array_index(v->runs, observation, i).denominator > 0) {
            return true;
        }
    }
    return false;
}

bool analysis_quantile(const analysis_values *v, int index, estimate *e)
{
    uint32_t ppm = analysis_quantiles[index];
    if (v->merged == NULL || !quantile_is_known(histogram_count(v->merged), ppm) ||
        !v->has_enough_runs[index]) {
        return false;
    }
    *e = within_bounds(v, v->quantiles[index]);
    return true;
}
