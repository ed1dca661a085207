/* The schema documents itself: SQLite keeps the comments inside CREATE statements, and `sqlite3
 * results.db .schema` shows them. */
#include "sweep/schema.h"

#include "run/run_fields.h"
#include "text/order.h"

#include <string.h>

static const char tables[] =
    "CREATE TABLE sweeps ( -- one scenario, as one version of dasim ran it\n"
    "  id       INTEGER PRIMARY KEY,\n"
    "  digest   BLOB NOT NULL, -- of the scenario's text and its data files, 16 bytes\n"
    "  version  TEXT NOT NULL, -- of dasim\n"
    "  scenario TEXT NOT NULL, -- its file, as the latest sweep named it\n"
    "  question TEXT NOT NULL, -- the file's first comment\n"
    "  hash     BLOB NOT NULL, -- of this row\n"
    "  UNIQUE (digest, version)\n"
    ") STRICT;\n"
    "CREATE TABLE cells ( -- one point of the grid\n"
    "  id       INTEGER PRIMARY KEY,\n"
    "  sweep    INTEGER NOT NULL REFERENCES sweeps,\n"
    "  key      BLOB NOT NULL UNIQUE, -- digest of version, scenario, modules, parameters\n"
    "  label    TEXT NOT NULL, -- 'nodes=4 --chaos=loss'; 'defaults' if nothing was set\n"
    "  settings TEXT NOT NULL, -- ' --set nodes=4 --set loss=1%', for a shell\n"
    "  nodes    INTEGER NOT NULL,\n"
    "  together INTEGER NOT NULL, -- resources that a client acquires for one entry\n"
    "  liveness TEXT NOT NULL, -- the scenario's own liveness properties: 'ends agrees '\n"
    "  replaced TEXT NOT NULL, -- its properties that replace one of dasim: 'agreement '\n"
    "  hash     BLOB NOT NULL -- of this row, its sweep, parameters and modules\n"
    ") STRICT;\n"
    "CREATE TABLE parameters ( -- all of the scenario, set or not\n"
    "  cell     INTEGER NOT NULL REFERENCES cells,\n"
    "  name     TEXT NOT NULL,\n"
    "  value    TEXT NOT NULL,\n"
    "  is_set   INTEGER NOT NULL, -- 1: by --set or --grid; 0: the default of the file\n"
    "  position INTEGER NOT NULL, -- in the file: 0, 1, ...\n"
    "  PRIMARY KEY (cell, name)\n"
    ") STRICT, WITHOUT ROWID;\n"
    "CREATE TABLE modules ( -- the stack of algorithms, bottom first\n"
    "  cell      INTEGER NOT NULL REFERENCES cells,\n"
    "  layer     INTEGER NOT NULL,\n"
    "  service   TEXT NOT NULL,\n"
    "  algorithm TEXT NOT NULL,\n"
    "  digest    BLOB NOT NULL, -- of the module's file\n"
    "  has_defaults INTEGER NOT NULL, -- 1: no parameter was changed, except IDs of nodes\n"
    "  PRIMARY KEY (cell, layer)\n"
    ") STRICT, WITHOUT ROWID;\n"
    "CREATE TABLE properties ( -- that runs were checked for\n"
    "  id       INTEGER PRIMARY KEY,\n"
    "  name     TEXT NOT NULL UNIQUE\n"
    ") STRICT;\n"
    "CREATE TABLE metrics ( -- what can be measured\n"
    "  id       INTEGER PRIMARY KEY,\n"
    "  name     TEXT NOT NULL UNIQUE,\n"
    "  title    TEXT NOT NULL,\n"
    "  help     TEXT NOT NULL, -- the definition\n"
    "  unit     TEXT NOT NULL, -- ns, ppm, per_second, or ''\n"
    "  less_is_better INTEGER NOT NULL,\n"
    "  hash     BLOB NOT NULL -- of this row\n"
    ") STRICT;\n";

static const char tables_of_runs[] =
    "CREATE TABLE verdicts (\n"
    "  cell     INTEGER NOT NULL,\n"
    "  seed     INTEGER NOT NULL,\n"
    "  property INTEGER NOT NULL REFERENCES properties,\n"
    "  verdict  INTEGER NOT NULL, -- 0 holds, 1 violated, 2 inconclusive\n"
    "  expected INTEGER NOT NULL, -- 0 holds, 1 violated, 2 no expectation\n"
    "  as_expected INTEGER NOT NULL, -- 1: yes, or no expectation\n"
    "  record   INTEGER NOT NULL, -- first record that violates the property; 0: none\n"
    "  at       INTEGER NOT NULL, -- ns, time of that record\n"
    "  reason   TEXT, -- if it does not hold, or was never tested\n"
    "  PRIMARY KEY (cell, seed, property),\n"
    "  FOREIGN KEY (cell, seed) REFERENCES runs\n"
    ") STRICT, WITHOUT ROWID;\n"
    "CREATE TABLE measurements ( -- numerator / denominator; sum both to combine runs\n"
    "  cell        INTEGER NOT NULL,\n"
    "  seed        INTEGER NOT NULL,\n"
    "  metric      INTEGER NOT NULL REFERENCES metrics,\n"
    "  numerator   INTEGER NOT NULL,\n"
    "  denominator INTEGER NOT NULL, -- 1 for a plain count; 0: nothing was measured\n"
    "  PRIMARY KEY (cell, seed, metric),\n"
    "  FOREIGN KEY (cell, seed) REFERENCES runs\n"
    ") STRICT, WITHOUT ROWID;\n"
    "CREATE TABLE histograms ( -- distributions of durations\n"
    "  cell     INTEGER NOT NULL,\n"
    "  seed     INTEGER NOT NULL,\n"
    "  metric   INTEGER NOT NULL REFERENCES metrics,\n"
    "  packed   BLOB NOT NULL, -- sim/base/histogram.h\n"
    "  PRIMARY KEY (cell, seed, metric),\n"
    "  FOREIGN KEY (cell, seed) REFERENCES runs\n"
    ") STRICT, WITHOUT ROWID;\n"
    "CREATE TABLE failures ( -- one for each cell and seed without a result\n"
    "  cell     INTEGER NOT NULL REFERENCES cells,\n"
    "  seed     INTEGER NOT NULL,\n"
    "  kind     TEXT NOT NULL, -- crashed, hangs, memory, killed, scenario\n"
    "  reason   TEXT NOT NULL,\n"
    "  hash     BLOB NOT NULL, -- of this row\n"
    "  PRIMARY KEY (cell, seed)\n"
    ") STRICT, WITHOUT ROWID;\n";

static const char views[] =
    "CREATE VIEW commands AS -- append a seed to repeat a run\n"
    "  SELECT c.id AS cell, 'dasim run ' || CASE WHEN s.scenario GLOB '*[^A-Za-z0-9_./-]*'\n"
    "         THEN '''' || replace(s.scenario, '''', '''\\''''') || '''' ELSE s.scenario END\n"
    "         || c.settings || ' --seed ' AS command\n"
    "  FROM cells c JOIN sweeps s ON s.id = c.sweep;\n"
    "CREATE VIEW observations AS -- each measured value of each run\n"
    "  SELECT c.sweep, m.cell, c.label, m.seed, k.name AS metric, k.unit, m.numerator,\n"
    "         m.denominator, m.numerator * 1.0 / nullif(m.denominator, 0) AS value\n"
    "  FROM measurements m JOIN cells c ON c.id = m.cell JOIN metrics k ON k.id = m.metric;\n"
    "CREATE VIEW means AS -- of each cell: ratio of the sums, and the range of single runs\n"
    "  SELECT sweep, cell, label, metric, unit, count(*) AS runs,\n"
    "         sum(numerator * 1.0) / nullif(total(denominator), 0) AS mean, min(value) AS min,\n"
    "         max(value) AS max\n"
    "  FROM observations GROUP BY cell, metric;\n"
    "CREATE VIEW verdict_counts AS -- of each cell and property\n"
    "  SELECT c.sweep, v.cell, c.label, p.name AS property, count(*) AS runs,\n"
    "         sum(v.verdict = 0) AS holds, sum(v.verdict = 1) AS violated,\n"
    "         sum(v.verdict = 2) AS inconclusive, sum(NOT v.as_expected) AS unexpected\n"
    "  FROM verdicts v JOIN cells c ON c.id = v.cell JOIN properties p ON p.id = v.property\n"
    "  GROUP BY v.cell, v.property;\n"
    "CREATE VIEW unexpected AS -- verdicts that are not as expected, and the command that repeats "
    "the run\n"
    "  SELECT c.sweep, v.cell, c.label, v.seed, p.name AS property,\n"
    "         CASE v.verdict WHEN 0 THEN 'holds' WHEN 1 THEN 'violated' ELSE 'inconclusive' END\n"
    "         AS verdict, v.record, v.at,\n"
    "         CASE WHEN v.reason <> '' THEN v.reason WHEN v.verdict = 0\n"
    "         THEN 'expected to be violated'\n"
    "         ELSE coalesce(nullif(n.explanation, ''), 'the run ended before it could be judged')\n"
    "         END AS reason,\n"
    "         r.command || v.seed AS command\n"
    "  FROM verdicts v JOIN cells c ON c.id = v.cell JOIN properties p ON p.id = v.property\n"
    "       JOIN commands r ON r.cell = v.cell\n"
    "       JOIN runs n ON n.cell = v.cell AND n.seed = v.seed\n"
    "  WHERE NOT v.as_expected;\n"
    "CREATE VIEW failed AS -- runs without a result, and the command that repeats them\n"
    "  SELECT c.sweep, f.cell, c.label, f.seed, f.kind, f.reason, r.command || f.seed AS command\n"
    "  FROM failures f JOIN cells c ON c.id = f.cell JOIN commands r ON r.cell = f.cell;\n"
    "CREATE VIEW chaos_hits AS -- faults by kind, and the state of the nodes that they hit\n"
    "  SELECT c.sweep, r.cell, c.label, k.key AS kind, s.key AS state, count(*) AS runs,\n"
    "         sum(s.value) AS times\n"
    "  FROM runs r JOIN cells c ON c.id = r.cell, json_each(r.suffered, '$.hits') k,\n"
    "       json_each(k.value) s\n"
    "  GROUP BY r.cell, k.key, s.key;\n"
    "CREATE VIEW chaos_kinds AS -- runs with each kind of fault; of those, runs with an "
    "unexpected verdict\n"
    "  SELECT c.sweep, r.cell, c.label, k.value AS kind, count(*) AS runs,\n"
    "         sum(r.exit_status = 1) AS unexpected\n"
    "  FROM runs r JOIN cells c ON c.id = r.cell, json_each(r.suffered, '$.on') k\n"
    "  GROUP BY r.cell, k.value;\n"
    "CREATE VIEW cases AS -- of `reach`: in how many runs was each seen, and the first of them\n"
    "  SELECT c.sweep, r.cell, c.label, k.key AS name, count(*) AS runs,\n"
    "         sum(k.type <> 'null') AS reached,\n"
    "         min(CASE WHEN k.type <> 'null' THEN r.seed END) AS seed\n"
    "  FROM runs r JOIN cells c ON c.id = r.cell, json_each(r.reached) k\n"
    "  GROUP BY r.cell, k.key;\n"
    "CREATE VIEW missed_faults AS -- runs without the nth fault of a line, and the first of them\n"
    "  SELECT c.sweep, r.cell, c.label, l.value AS line, ifnull(n.value, 1) AS nth,\n"
    "         count(*) AS runs, min(r.seed) AS seed, t.value AS text\n"
    "  FROM runs r JOIN cells c ON c.id = r.cell, json_each(r.missed_faults) k,\n"
    "       json_each(k.value, '$.line') l, json_each(k.value, '$.text') t\n"
    "       LEFT JOIN json_each(k.value, '$.nth') n\n"
    "  GROUP BY r.cell, l.value, n.value;\n"
    "CREATE VIEW remarks AS -- runs whose remarks differ only in numbers, and the first of them\n"
    "  SELECT c.sweep, r.cell, c.label, k.value AS kind, l.value AS remark_label,\n"
    "         count(DISTINCT r.seed) AS runs, min(r.seed) AS seed, t.value AS text,\n"
    "         replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(\n"
    "         replace(replace(replace(replace(replace(replace(t.value, '0', ''), '1', ''),\n"
    "         '2', ''), '3', ''), '4', ''), '5', ''), '6', ''), '7', ''), '8', ''), '9', ''),\n"
    "         '.', ''), ',', ''), '  ns', ''), '  us', ''), '  ms', ''), '  s', '') AS signature\n"
    "  FROM runs r JOIN cells c ON c.id = r.cell, json_each(r.remarks) e,\n"
    "       json_each(e.value, '$.kind') k, json_each(e.value, '$.label') l,\n"
    "       json_each(e.value, '$.text') t\n"
    "  GROUP BY r.cell, k.value, l.value, signature;\n"
    "CREATE VIEW signatures AS -- violations whose reasons differ only in numbers; the shortest "
    "run\n"
    "  SELECT sweep, cell, label, property, count(*) AS runs, min(records) AS records, seed,\n"
    "         reason, command, signature\n"
    "  FROM (SELECT u.*, r.records,\n"
    "               replace(replace(replace(replace(replace(replace(replace(replace(replace(\n"
    "               replace(u.reason, '0', ''), '1', ''), '2', ''), '3', ''), '4', ''), '5', ''),\n"
    "               '6', ''), '7', ''), '8', ''), '9', '') AS signature\n"
    "        FROM unexpected u JOIN runs r ON r.cell = u.cell AND r.seed = u.seed)\n"
    "  GROUP BY cell, property, signature;\n"
    "CREATE VIEW summary AS -- one row a cell\n"
    "  SELECT c.sweep, c.id AS cell, c.label, c.nodes,\n"
    "         (SELECT count(*) FROM runs r WHERE r.cell = c.id) AS runs,\n"
    "         (SELECT count(*) FROM runs r WHERE r.cell = c.id AND r.exit_status = 1)\n"
    "         AS unexpected, -- runs with an unexpected verdict\n"
    "         (SELECT count(*) FROM runs r WHERE r.cell = c.id AND r.exit_status = 3)\n"
    "         AS inconclusive,\n"
    "         (SELECT count(*) FROM failures f WHERE f.cell = c.id) AS failed\n"
    "  FROM cells c;\n";

const schema_hash schema_hashes[HASHED_TABLES] = {
    [HASHED_SWEEPS] = {"sweeps", "row_hash(digest, version, scenario, question)",
                       "'the sweep of ' || scenario", "id = ?1"},
    [HASHED_CELLS] =
        {"cells",
         "row_hash((SELECT row_hash(digest, version) FROM sweeps WHERE id = cells.sweep), key, "
         "label, settings, nodes, together, liveness, replaced, "
         "(SELECT rows_hash(name, value, is_set, position) "
         "FROM parameters WHERE cell = cells.id), (SELECT rows_hash(layer, service, algorithm, "
         "digest, has_defaults) FROM modules WHERE cell = cells.id))",
         "'the cell ' || label", "id = ?1"},
    [HASHED_FAILURES] = {"failures",
                         "row_hash((SELECT key FROM cells WHERE id = cell), seed, kind, reason)",
                         "'the failure of seed ' || seed", "cell = ?1 AND seed = ?2"},
    [HASHED_METRICS] = {"metrics", "row_hash(name, title, help, unit, less_is_better)",
                        "'the metric ' || name", NULL},
};

/* The columns of a run are those of run_field_all(). */
static void append_runs(GString *sql)
{
    static const char *const types[] = {[FIELD_INTEGER] = "INTEGER NOT NULL",
                                        [FIELD_FLAG] = "INTEGER NOT NULL",
                                        [FIELD_STATUS] = "INTEGER NOT NULL",
                                        [FIELD_DIGEST] = "BLOB NOT NULL",
                                        [FIELD_TEXT] = "TEXT",
                                        [FIELD_JSON] = "TEXT"};
    g_string_append(sql, "CREATE TABLE runs ( -- one for each cell and seed with a result\n"
                         "  cell INTEGER NOT NULL REFERENCES cells,\n"
                         "  seed INTEGER NOT NULL,\n");
    for (const run_field *field = run_field_all(); field->name; field++) {
        g_string_append_printf(sql, "  %s %s, -- %s\n", field->name, types[field->type],
                               field->help);
    }
    g_string_append(sql, "  hash BLOB NOT NULL, -- of everything that this file contains about the "
                         "run\n"
                         "  PRIMARY KEY (cell, seed)\n"
                         ") STRICT, WITHOUT ROWID;\n");
}

void schema_append(GString *sql)
{
    g_string_append(sql, tables);
    append_runs(sql);
    g_string_append(sql, tables_of_runs);
    g_string_append(sql, views);
    g_string_append_printf(sql, "PRAGMA application_id = %d; PRAGMA user_version = %d",
                           SCHEMA_APPLICATION, SCHEMA_VERSION);
}

/* name -> "type definition"; NULL: SQLite has an error. */
static GHashTable *objects_of(sqlite3 *db)
{
    static const char sql[] =
        "SELECT ifnull(name, ''), type || ' ' || ifnull(sql, '') FROM sqlite_schema";
    GHashTable *objects = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    sqlite3_stmt *row = NULL;
    int code = sqlite3_prepare_v2(db, sql, -1, &row, NULL);
    while (code == SQLITE_OK && (code = sqlite3_step(row)) == SQLITE_ROW) {
        g_hash_table_insert(objects, g_strdup((const char *)sqlite3_column_text(row, 0)),
                            g_strdup((const char *)sqlite3_column_text(row, 1)));
        code = SQLITE_OK;
    }
    sqlite3_finalize(row);
    if (code != SQLITE_DONE) {
        g_clear_pointer(&objects, g_hash_table_destroy);
    }
    return objects;
}

/* Those of a new database. To create one takes longer than to open a file, so it happens once. */
static GHashTable *expected_objects(void)
{
    static GHashTable *objects;
    if (objects == NULL) {
        sqlite3 *new = NULL;
        GString *sql = g_string_new(NULL);
        schema_append(sql);
        int code = sqlite3_open(":memory:", &new);
        g_assert(code == SQLITE_OK && sqlite3_exec(new, sql->str, NULL, NULL, NULL) == SQLITE_OK);
        objects = objects_of(new);
        g_assert(objects != NULL);
        g_string_free(sql, TRUE);
        sqlite3_close(new);
    }
    return objects;
}

const char **schema_tables(void)
{
    GPtrArray *names = g_ptr_array_new();
    GHashTableIter i;
    gpointer name, definition;
    g_hash_table_iter_init(&i, expected_objects());
    while (g_hash_table_iter_next(&i, &name, &definition)) {
        if (g_str_has_prefix(definition, "table ")) {
            g_ptr_array_add(names, name);
        }
    }
    g_ptr_array_sort(names, compare_strings);
    g_ptr_array_add(names, NULL);
    return (const char **)g_ptr_array_free(names, FALSE);
}

bool schema_find_difference(sqlite3 *db, char **different)
{
    GHashTable *expected = expected_objects(), *found = objects_of(db);
    if (found == NULL) {
        return false;
    }
    GHashTableIter i;
    gpointer name, definition;
    char *first = NULL; /* in the order of the alphabet */
    g_hash_table_iter_init(&i, expected);
    while (g_hash_table_iter_next(&i, &name, &definition)) {
        if (g_strcmp0(g_hash_table_lookup(found, name), definition) != 0 &&
            (first == NULL || strcmp(name, first) < 0)) {
            first = name;
        }
    }
    *different = g_strdup(first);
    g_hash_table_destroy(found);
    return true;
}

const char *schema_run_columns(void)
{
    static char *columns;
    if (columns == NULL) {
        GString *list = g_string_new(NULL);
        for (const run_field *field = run_field_all(); field->name; field++) {
            g_string_append_printf(list, "%s%s", list->len > 0 ? ", " : "", field->name);
        }
        columns = g_string_free(list, FALSE);
    }
    return columns;
}
