/* Cells are identified by their keys, because each file has its own IDs. Each file is merged in one
 * transaction, completely or not at all. */
#include "sweep/merge.h"

#include "sweep/schema.h"
#include "sweep/store_internal.h"

#include <inttypes.h>
#include <sqlite3.h>

static const char prepare[] =
    "CREATE TEMP TABLE cell_map AS SELECT f.id AS theirs, i.id AS ours FROM other.cells f "
    "JOIN main.cells i ON i.key = f.key;"
    "CREATE UNIQUE INDEX temp.cell_map_theirs ON cell_map (theirs);"
    "CREATE TEMP TABLE metric_map AS SELECT f.id AS theirs, i.id AS ours FROM other.metrics f "
    "JOIN main.metrics i ON i.name = f.name;"
    "CREATE UNIQUE INDEX temp.metric_map_theirs ON metric_map (theirs);"
    "CREATE TEMP TABLE property_map AS SELECT f.id AS theirs, i.id AS ours "
    "FROM other.properties f JOIN main.properties i ON i.name = f.name;"
    "CREATE UNIQUE INDEX temp.property_map_theirs ON property_map (theirs);"
    "CREATE TEMP TABLE new_runs AS SELECT c.ours AS cell, r.seed, r.cell AS their_cell "
    "FROM other.runs r JOIN cell_map c ON c.theirs = r.cell "
    "LEFT JOIN main.runs i ON i.cell = c.ours AND i.seed = r.seed WHERE i.seed IS NULL "
    "ORDER BY 1, 2;";

static const char names[] =
    "INSERT OR IGNORE INTO main.sweeps (digest, version, scenario, question, hash) "
    "SELECT digest, version, scenario, question, hash FROM other.sweeps ORDER BY id;"
    "INSERT OR IGNORE INTO main.cells (sweep, key, label, settings, nodes, together, liveness, "
    "replaced, hash) "
    "SELECT i.id, c.key, c.label, c.settings, c.nodes, c.together, c.liveness, c.replaced, c.hash "
    "FROM other.cells c "
    "JOIN other.sweeps f ON f.id = c.sweep "
    "JOIN main.sweeps i ON i.digest = f.digest AND i.version = f.version ORDER BY c.id;"
    "INSERT OR IGNORE INTO main.properties (name) SELECT name FROM other.properties ORDER BY id;"
    "INSERT OR IGNORE INTO main.metrics (name, title, help, unit, less_is_better, hash) "
    "SELECT name, title, help, unit, less_is_better, hash FROM other.metrics ORDER BY id;";

/* %s: the columns of a run. */
static const char rows[] =
    "INSERT OR IGNORE INTO main.parameters SELECT c.ours, name, value, is_set, position "
    "FROM other.parameters p JOIN cell_map c ON c.theirs = p.cell;"
    "INSERT OR IGNORE INTO main.modules SELECT c.ours, layer, service, algorithm, digest, "
    "has_defaults FROM other.modules m JOIN cell_map c ON c.theirs = m.cell;"
    "INSERT INTO main.runs SELECT n.cell, r.seed, %s, hash FROM new_runs n "
    "JOIN other.runs r ON r.cell = n.their_cell AND r.seed = n.seed;"
    "INSERT INTO main.verdicts SELECT n.cell, v.seed, p.ours, verdict, expected, as_expected, "
    "record, at, reason FROM new_runs n JOIN other.verdicts v ON v.cell = n.their_cell AND v.seed "
    "= n.seed "
    "JOIN property_map p ON p.theirs = v.property;"
    "INSERT INTO main.measurements SELECT n.cell, m.seed, k.ours, numerator, denominator "
    "FROM new_runs n JOIN other.measurements m ON m.cell = n.their_cell AND m.seed = n.seed "
    "JOIN metric_map k ON k.theirs = m.metric;"
    "INSERT INTO main.histograms SELECT n.cell, h.seed, k.ours, packed "
    "FROM new_runs n JOIN other.histograms h ON h.cell = n.their_cell AND h.seed = n.seed "
    "JOIN metric_map k ON k.theirs = h.metric;";

static const char replace_failures[] =
    "DELETE FROM main.failures WHERE EXISTS (SELECT 1 FROM main.runs r "
    "WHERE r.cell = failures.cell AND r.seed = failures.seed);";

/* A run can fail in two ways, for example at two limits. The order of the files must not choose. */
static const char add_failures[] =
    "INSERT INTO main.failures SELECT c.ours, f.seed, kind, reason, f.hash "
    "FROM other.failures f JOIN cell_map c ON c.theirs = f.cell "
    "LEFT JOIN main.runs r ON r.cell = c.ours AND r.seed = f.seed WHERE r.seed IS NULL "
    "ON CONFLICT DO UPDATE SET kind = excluded.kind, reason = excluded.reason, "
    "hash = excluded.hash WHERE excluded.hash < hash;";

static const char forget[] = "DROP TABLE IF EXISTS temp.cell_map;"
                             "DROP TABLE IF EXISTS temp.metric_map;"
                             "DROP TABLE IF EXISTS temp.property_map;"
                             "DROP TABLE IF EXISTS temp.new_runs;";

static const char differing[] =
    "SELECT c.label, r.seed FROM other.runs r JOIN other.cells c ON c.id = r.cell "
    "JOIN main.cells i ON i.key = c.key JOIN main.runs m ON m.cell = i.id AND m.seed = r.seed "
    "WHERE m.hash <> r.hash ORDER BY c.key, r.seed LIMIT 1";

static bool execute(store *s, const char *sql, GError **error)
{
    bool fine = sqlite3_exec(store_handle(s), sql, NULL, NULL, NULL) == SQLITE_OK;
    if (!fine) {
        store_set_error(s, error);
    }
    return fine;
}

static uint64_t count(store *s, const char *sql)
{
    sqlite3_stmt *row = NULL;
    uint64_t value = 0;
    if (sqlite3_prepare_v2(store_handle(s), sql, -1, &row, NULL) == SQLITE_OK &&
        sqlite3_step(row) == SQLITE_ROW) {
        value = (uint64_t)sqlite3_column_int64(row, 0);
    }
    sqlite3_finalize(row);
    return value;
}

/* The same cell and seed must have the same result in both databases. */
static bool agrees(store *s, const char *from, GError **error)
{
    sqlite3_stmt *row = NULL;
    bool fine = sqlite3_prepare_v2(store_handle(s), differing, -1, &row, NULL) == SQLITE_OK;
    int code = fine ? sqlite3_step(row) : SQLITE_ERROR;
    if (code == SQLITE_ROW) {
        const char *label = (const char *)sqlite3_column_text(row, 0);
        g_set_error(error, STORE_ERROR, STORE_ERROR_FILE,
                    "%s: the results of %s, seed %" PRId64
                    " differ: a module (see dasim verify) or a program (also its standard error) "
                    "is not deterministic, or one of the files is damaged (see dasim results)",
                    from, label, (int64_t)sqlite3_column_int64(row, 1));
    } else if (code != SQLITE_DONE) {
        store_set_error(s, error);
    }
    sqlite3_finalize(row);
    return code == SQLITE_DONE;
}

/* A metric of a scenario is a duration in both databases, or a number in both. Less is better in
 * both, or more. */
static bool has_same_metrics(store *s, const char *from, GError **error)
{
    static const char sql[] =
        "SELECT f.name, i.unit <> f.unit FROM other.metrics f JOIN main.metrics i USING (name) "
        "WHERE i.unit <> f.unit OR i.less_is_better <> f.less_is_better ORDER BY f.name";
    sqlite3_stmt *row = NULL;
    bool fine = sqlite3_prepare_v2(store_handle(s), sql, -1, &row, NULL) == SQLITE_OK;
    int code = fine ? sqlite3_step(row) : SQLITE_ERROR;
    if (code == SQLITE_ROW) {
        g_set_error(error, STORE_ERROR, STORE_ERROR_FILE,
                    "%s: measure '%s' %s, so they cannot be merged", from,
                    (const char *)sqlite3_column_text(row, 0),
                    sqlite3_column_int(row, 1)
                        ? "is a duration in one database and a number in the other"
                        : "has `more_is_better` in only one of the databases");
    } else if (code != SQLITE_DONE) {
        store_set_error(s, error);
    }
    sqlite3_finalize(row);
    return code == SQLITE_DONE;
}

static bool copy(store *s, const char *from, merge_counts *counts, GError **error)
{
    if (!agrees(s, from, error) || !store_has_free_names(s, "other", from, error) ||
        !has_same_metrics(s, from, error) || !execute(s, names, error) ||
        !execute(s, prepare, error)) {
        return false;
    }
    uint64_t theirs = count(s, "SELECT count(*) FROM other.runs");
    uint64_t added = count(s, "SELECT count(*) FROM new_runs");
    char *sql = g_strdup_printf(rows, schema_run_columns());
    bool fine = execute(s, sql, error);
    g_free(sql);
    static const char failures[] = "SELECT count(*) FROM main.failures";
    const uint64_t before = count(s, failures);
    fine = fine && execute(s, replace_failures, error);
    const uint64_t kept = count(s, failures);
    if (!fine || !execute(s, add_failures, error)) {
        return false;
    }
    counts->runs += added;
    counts->known += theirs - added;
    counts->failures += count(s, failures) - kept;
    counts->replaced += before - kept;
    counts->changed = count(s, "SELECT count(*) FROM (SELECT 1 FROM main.sweeps GROUP BY scenario "
                               "HAVING count(*) > 1)");
    return store_take_versions(s, error);
}

static bool attach(store *s, const char *from, GError **error)
{
    sqlite3_stmt *row = NULL;
    char *address = store_address(from, true);
    bool fine =
        sqlite3_prepare_v2(store_handle(s), "ATTACH ?1 AS other", -1, &row, NULL) == SQLITE_OK &&
        sqlite3_bind_text(row, 1, address, -1, SQLITE_STATIC) == SQLITE_OK &&
        sqlite3_step(row) == SQLITE_DONE;
    if (!fine) {
        store_set_error(s, error);
    }
    sqlite3_finalize(row);
    g_free(address);
    return fine;
}

bool store_merge(store *into, const char *from, merge_counts *counts, GError **error)
{
    store *source = store_open(from, STORE_READ, error); /* checks that it is a results database */
    if (source == NULL) {
        return false;
    }
    store_close(source, NULL);
    if (!store_commit(into, error) || !attach(into, from, error)) {
        return false;
    }
    bool fine = execute(into, "BEGIN IMMEDIATE", error);
    if (fine) {
        fine = copy(into, from, counts, error) && execute(into, forget, error);
        fine = execute(into, fine ? "COMMIT" : "ROLLBACK", fine ? error : NULL) && fine;
    }
    execute(into, "DETACH other", NULL);
    return fine;
}
