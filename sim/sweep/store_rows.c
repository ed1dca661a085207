/* Rows of cells, runs and failures. */
#include "sweep/store_internal.h"

#include "run/run_fields.h"

static void bind_text(sqlite3_stmt *statement, int index, const char *text)
{
    sqlite3_bind_text(statement, index, text, -1, SQLITE_STATIC); /* NULL becomes NULL */
}

static void bind_digest(sqlite3_stmt *statement, int index, digest_value value)
{
    unsigned char bytes[DIGEST_BYTES];
    digest_to_bytes(value, bytes);
    sqlite3_bind_blob(statement, index, bytes, sizeof bytes, SQLITE_TRANSIENT);
}

/* Sets the checksum of a row after everything was written that it covers. */
static bool set_hash(store *s, hashed_table which, int64_t id, uint64_t seed, GError **error)
{
    static char *sql[HASHED_TABLES];
    const schema_hash *h = &schema_hashes[which];
    if (sql[which] == NULL) {
        sql[which] = g_strdup_printf("UPDATE %s SET hash = %s WHERE %s", h->table, h->hash, h->key);
    }
    sqlite3_stmt *set = store_statement(s, sql[which]);
    sqlite3_bind_int64(set, 1, id);
    sqlite3_bind_int64(set, 2, (sqlite3_int64)seed);
    return store_execute(s, set, error);
}

/* --------------------------------------------------------------------------------------- cells */

int64_t store_find_id(store *s, sqlite3_stmt *statement, GError **error)
{
    int64_t id = -1;
    if (sqlite3_step(statement) == SQLITE_ROW) {
        id = sqlite3_column_int64(statement, 0);
    } else {
        store_set_error(s, error);
    }
    sqlite3_reset(statement);
    return id;
}

static int64_t add_sweep(store *s, const char *file, const cell_facts *facts, GError **error)
{
    static const char add_sql[] = "INSERT INTO sweeps (digest, version, scenario, question, hash) "
                                  "VALUES (?1, ?2, ?3, ?4, x'') "
                                  "ON CONFLICT DO UPDATE SET scenario = ?3";
    static const char find_sql[] = "SELECT id FROM sweeps WHERE digest = ?1 AND version = ?2";
    sqlite3_stmt *add = store_statement(s, add_sql), *find = store_statement(s, find_sql);
    bind_digest(add, 1, facts->scenario);
    bind_text(add, 2, cell_version);
    /* In the commands of the views, the name must not look like an option. */
    sqlite3_bind_text(add, 3, g_strconcat(*file == '-' ? "./" : "", file, NULL), -1, g_free);
    bind_text(add, 4, facts->question);
    if (!store_execute(s, add, error)) {
        return -1;
    }
    bind_digest(find, 1, facts->scenario);
    bind_text(find, 2, cell_version);
    int64_t sweep = store_find_id(s, find, error);
    sweep = sweep >= 0 ? store_move_sweep_to_end(s, sweep, error) : -1;
    return sweep >= 0 && set_hash(s, HASHED_SWEEPS, sweep, 0, error) ? sweep : -1;
}

static bool add_details(store *s, int64_t cell, const cell_facts *facts, GError **error)
{
    static const char parameter_sql[] =
        "INSERT OR IGNORE INTO parameters VALUES (?1, ?2, ?3, ?4, ?5)";
    static const char module_sql[] =
        "INSERT OR IGNORE INTO modules VALUES (?1, ?2, ?3, ?4, ?5, ?6)";
    sqlite3_stmt *add = store_statement(s, parameter_sql);
    bool fine = true;
    sqlite3_bind_int64(add, 1, cell);
    for (guint i = 0; fine && i < facts->parameters->len; i++) {
        const cell_parameter *p = &g_array_index(facts->parameters, cell_parameter, i);
        bind_text(add, 2, p->name);
        bind_text(add, 3, p->value);
        sqlite3_bind_int(add, 4, p->is_set);
        sqlite3_bind_int(add, 5, (int)i);
        fine = store_execute(s, add, error);
    }
    add = store_statement(s, module_sql);
    sqlite3_bind_int64(add, 1, cell);
    for (guint i = 0; fine && i < facts->modules->len; i++) {
        const cell_module *m = &g_array_index(facts->modules, cell_module, i);
        sqlite3_bind_int(add, 2, (int)i);
        bind_text(add, 3, m->service);
        bind_text(add, 4, m->algorithm);
        bind_digest(add, 5, m->digest);
        sqlite3_bind_int(add, 6, m->has_defaults);
        fine = store_execute(s, add, error);
    }
    return fine;
}

int64_t store_cell(store *s, const char *file, const cell_facts *facts, const char *label,
                   const char *settings, GError **error)
{
    static const char add_sql[] =
        "INSERT INTO cells (sweep, key, label, settings, nodes, together, liveness, replaced, "
        "hash) "
        "VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, x'') ON CONFLICT DO UPDATE SET settings = ?4";
    static const char find_sql[] = "SELECT id FROM cells WHERE key = ?1";
    int64_t sweep = store_begin(s, error) ? add_sweep(s, file, facts, error) : -1;
    if (sweep < 0) {
        return -1;
    }
    sqlite3_stmt *add = store_statement(s, add_sql), *find = store_statement(s, find_sql);
    sqlite3_bind_int64(add, 1, sweep);
    bind_digest(add, 2, facts->key);
    bind_text(add, 3, label);
    bind_text(add, 4, settings);
    sqlite3_bind_int64(add, 5, facts->nodes);
    sqlite3_bind_int64(add, 6, facts->together);
    bind_text(add, 7, facts->liveness);
    bind_text(add, 8, facts->replaced);
    if (!store_execute(s, add, error)) {
        return -1;
    }
    bind_digest(find, 1, facts->key);
    int64_t cell = store_find_id(s, find, error);
    if (cell < 0 || !add_details(s, cell, facts, error) ||
        !set_hash(s, HASHED_CELLS, cell, 0, error)) {
        return -1;
    }
    g_hash_table_insert(s->keys, g_memdup2(&cell, sizeof cell),
                        g_memdup2(&facts->key, sizeof facts->key));
    return cell;
}

bool store_seeds(store *s, int64_t cell, void (*on_seed)(void *context, uint64_t seed, bool failed),
                 void *context, GError **error)
{
    static const char sql[] = "SELECT seed, 0 FROM runs WHERE cell = ?1 UNION ALL "
                              "SELECT seed, 1 FROM failures WHERE cell = ?1";
    sqlite3_stmt *list = store_statement(s, sql);
    int code;
    sqlite3_bind_int64(list, 1, cell);
    while ((code = sqlite3_step(list)) == SQLITE_ROW) {
        on_seed(context, (uint64_t)sqlite3_column_int64(list, 0), sqlite3_column_int(list, 1) != 0);
    }
    if (code != SQLITE_DONE) {
        store_set_error(s, error);
    }
    sqlite3_reset(list);
    return code == SQLITE_DONE;
}

/* ---------------------------------------------------------------------------------------- runs */

static sqlite3_int64 id_of(GHashTable *names, const char *name)
{
    return (sqlite3_int64)GPOINTER_TO_SIZE(g_hash_table_lookup(names, name));
}

/* A statement whose first two parameters are the key of a run. */
static sqlite3_stmt *statement_for_run(store *s, const char *sql, int64_t cell, uint64_t seed)
{
    sqlite3_stmt *statement = store_statement(s, sql);
    sqlite3_bind_int64(statement, 1, cell);
    sqlite3_bind_int64(statement, 2, (sqlite3_int64)seed);
    return statement;
}

/* A table with several rows for each run. One statement adds up to ROWS_MAX rows: SQLite then looks
 * for their place in the table only once. */
enum { ROWS_MAX = 64 };
typedef struct run_table {
    const char *name;
    int columns; /* besides the key of the run */
    void (*bind)(store *s, sqlite3_stmt *add, int index, const result *r, guint row);
    char *sql[ROWS_MAX + 1]; /* by the number of rows; NULL: not used yet */
} run_table;

/* "INSERT OR FAIL INTO verdicts VALUES (?1, ?2, ?3, ...), (?1, ?2, ...), ...". With FAIL, SQLite
 * need not be able to undo this statement alone; store_set_error() undoes the transaction. */
static const char *add_rows_sql(run_table *t, guint rows)
{
    if (t->sql[rows] == NULL) {
        GString *text = g_string_new(NULL);
        int index = 3;
        g_string_printf(text, "INSERT OR FAIL INTO %s VALUES ", t->name);
        for (guint row = 0; row < rows; row++) {
            g_string_append(text, row > 0 ? ", (?1, ?2" : "(?1, ?2");
            for (int column = 0; column < t->columns; column++) {
                g_string_append_printf(text, ", ?%d", index++);
            }
            g_string_append_c(text, ')');
        }
        t->sql[rows] = g_string_free(text, FALSE);
    }
    return t->sql[rows];
}

static bool add_rows(store *s, run_table *t, int64_t cell, const result *r, guint count,
                     GError **error)
{
    bool fine = true;
    for (guint first = 0; fine && first < count; first += ROWS_MAX) {
        guint rows = MIN(count - first, ROWS_MAX);
        sqlite3_stmt *add = statement_for_run(s, add_rows_sql(t, rows), cell, r->run.seed);
        for (guint row = 0; row < rows; row++) {
            t->bind(s, add, 3 + (int)row * t->columns, r, first + row);
        }
        fine = store_execute(s, add, error);
    }
    return fine;
}

/* A database knows the properties of dasim since it was opened. Those of a scenario can depend on
 * the seed. */
static bool add_own_properties(store *s, const result *r, GError **error)
{
    static const char add_sql[] = "INSERT OR IGNORE INTO properties (name) VALUES (?1)";
    static const char find_sql[] = "SELECT id FROM properties WHERE name = ?1";
    for (guint i = 0; i < r->verdicts->len; i++) {
        const char *name = g_array_index(r->verdicts, result_verdict, i).property;
        if (g_hash_table_contains(s->properties, name)) {
            continue;
        }
        sqlite3_stmt *add = store_statement(s, add_sql), *find = store_statement(s, find_sql);
        bind_text(add, 1, name);
        bind_text(find, 1, name);
        int64_t id = store_execute(s, add, error) ? store_find_id(s, find, error) : -1;
        if (id < 0) {
            return false;
        }
        g_hash_table_insert(s->properties, g_strdup(name), GSIZE_TO_POINTER((gsize)id));
    }
    return true;
}

static void bind_verdict(store *s, sqlite3_stmt *add, int index, const result *r, guint row)
{
    const result_verdict *v = &g_array_index(r->verdicts, result_verdict, row);
    sqlite3_bind_int64(add, index++, id_of(s->properties, v->property));
    sqlite3_bind_int(add, index++, (int)v->verdict);
    sqlite3_bind_int(add, index++, (int)v->expected);
    sqlite3_bind_int(add, index++, v->as_expected);
    sqlite3_bind_int64(add, index++, (sqlite3_int64)v->record);
    sqlite3_bind_int64(add, index++, v->at);
    bind_text(add, index, v->reason);
}

/* The unit of a metric of the scenario in this run: only times have a distribution. */
static const char *own_unit(const result *r, const char *name)
{
    for (guint i = 0; i < r->histograms->len; i++) {
        if (g_str_equal(g_array_index(r->histograms, result_histogram, i).name, name)) {
            return "ns";
        }
    }
    return "";
}

/* The database has one row for each name, so the other runs would be compared the wrong way. */
static bool has_same_direction(store *s, const metric_kind *kind, GError **error)
{
    static const char sql[] =
        "SELECT count(*) FROM metrics WHERE name = ?1 AND less_is_better <> ?2";
    sqlite3_stmt *find = store_statement(s, sql);
    bind_text(find, 1, kind->name);
    sqlite3_bind_int(find, 2, kind->less_is_better);
    int64_t others = store_find_id(s, find, error);
    if (others > 0) {
        g_set_error(error, STORE_ERROR, STORE_ERROR_FOREIGN,
                    "measure '%s' has another `more_is_better` in the earlier runs of the "
                    "database; choose another --out, or another name for the measure",
                    kind->name);
    }
    return others == 0;
}

/* A mean of durations and numbers would mean nothing. */
static bool has_known_metrics(store *s, const result *r, GError **error)
{
    static const char sql[] = "SELECT count(*) FROM metrics WHERE name = ?1 AND unit <> ?2";
    for (guint i = r->metrics->len; i-- > 0;) {
        const char *name = g_array_index(r->metrics, result_metric, i).name;
        const metric_kind *kind = metric_find(name);
        if (kind && !metric_is_own(kind)) {
            continue;
        }
        if (kind && !has_same_direction(s, kind, error)) {
            return false;
        }
        const char *unit = own_unit(r, name);
        sqlite3_stmt *find = store_statement(s, sql);
        bind_text(find, 1, name);
        bind_text(find, 2, unit);
        int64_t others = store_find_id(s, find, error);
        if (others < 0) {
            return false;
        }
        if (others > 0) {
            g_set_error(error, STORE_ERROR, STORE_ERROR_FOREIGN,
                        "measure '%s' is a %s with seed %" G_GUINT64_FORMAT
                        ", but a %s in other runs; write 0 * ms for a duration of 0, or choose "
                        "another --out if you have changed the measure",
                        name, *unit ? "duration" : "number", r->run.seed,
                        *unit ? "number" : "duration");
            return false;
        }
    }
    return true;
}

/* The first value of a metric of the scenario shows its unit. */
static bool add_own_metrics(store *s, const result *r, GError **error)
{
    static const char find_sql[] = "SELECT id FROM metrics WHERE name = ?1";
    for (guint i = 0; i < r->metrics->len; i++) {
        const char *name = g_array_index(r->metrics, result_metric, i).name;
        if (id_of(s->metrics, name) > 0) {
            continue;
        }
        const char *unit = own_unit(r, name);
        const metric_kind *kind = metric_find(name);
        const bool less_is_better = kind == NULL || kind->less_is_better;
        kind = metric_learn(name, kind ? kind->help : "", unit, less_is_better);
        const metric_kind row = {.name = name,
                                 .title = kind ? kind->title : name,
                                 .help = kind ? kind->help : "",
                                 .unit = unit,
                                 .less_is_better = less_is_better};
        sqlite3_stmt *find = store_statement(s, find_sql);
        bind_text(find, 1, name);
        int64_t id = store_add_metric(s, &row, error) ? store_find_id(s, find, error) : -1;
        if (id < 0) {
            return false;
        }
        g_hash_table_insert(s->metrics, g_strdup(name), GSIZE_TO_POINTER((gsize)id));
    }
    return true;
}

static void bind_metric(store *s, sqlite3_stmt *add, int index, const result *r, guint row)
{
    const result_metric *m = &g_array_index(r->metrics, result_metric, row);
    sqlite3_bind_int64(add, index++, id_of(s->metrics, m->name));
    sqlite3_bind_int64(add, index++, m->numerator);
    sqlite3_bind_int64(add, index, m->denominator);
}

static void bind_histogram(store *s, sqlite3_stmt *add, int index, const result *r, guint row)
{
    const result_histogram *h = &g_array_index(r->histograms, result_histogram, row);
    sqlite3_bind_int64(add, index++, id_of(s->metrics, h->name));
    sqlite3_bind_blob(add, index, h->packed, (int)h->size, SQLITE_STATIC);
}

static bool add_details_of_run(store *s, int64_t cell, const result *r, GError **error)
{
    static run_table verdicts = {"verdicts", 7, bind_verdict, {NULL}},
                     measurements = {"measurements", 3, bind_metric, {NULL}},
                     histograms = {"histograms", 2, bind_histogram, {NULL}};
    return add_own_metrics(s, r, error) &&
           add_rows(s, &verdicts, cell, r, r->verdicts->len, error) &&
           add_rows(s, &measurements, cell, r, r->metrics->len, error) &&
           add_rows(s, &histograms, cell, r, r->histograms->len, error);
}

static void bind_field(sqlite3_stmt *add, int index, const run_result *run, const run_field *field)
{
    switch (field->type) {
    case FIELD_DIGEST:
        bind_digest(add, index, *run_field_digest(run, field));
        break;
    case FIELD_TEXT:
    case FIELD_JSON:
        bind_text(add, index, *run_field_text(run, field));
        break;
    default:
        sqlite3_bind_int64(add, index, run_field_integer(run, field));
    }
}

/* "INSERT OR IGNORE INTO runs VALUES (?1, ?2, ...)": the key, all fields, the hash. */
static const char *add_run_sql(void)
{
    static char *sql;
    if (sql == NULL) {
        GString *text = g_string_new("INSERT OR IGNORE INTO runs VALUES (?1, ?2, ?3");
        int index = 4;
        for (const run_field *field = run_field_all(); field->name; field++) {
            g_string_append_printf(text, ", ?%d", index++);
        }
        g_string_append_c(text, ')');
        sql = g_string_free(text, FALSE);
    }
    return sql;
}

static bool remove_failure(store *s, int64_t cell, uint64_t seed, GError **error)
{
    static const char sql[] = "DELETE FROM failures WHERE cell = ?1 AND seed = ?2";
    return store_execute(s, statement_for_run(s, sql, cell, seed), error);
}

bool store_result(store *s, int64_t cell, const result *r, const void *packed, size_t size,
                  GError **error)
{
    if (!store_begin(s, error) || !has_known_metrics(s, r, error) ||
        !add_own_properties(s, r, error)) {
        return false;
    }
    s->has_new_runs = true;
    sqlite3_stmt *add = statement_for_run(s, add_run_sql(), cell, r->run.seed);
    int index = 3;
    for (const run_field *field = run_field_all(); field->name; field++) {
        bind_field(add, index++, &r->run, field);
    }
    const digest_value *key = g_hash_table_lookup(s->keys, &cell);
    bind_digest(add, index, result_hash(*key, packed, size));
    if (!store_execute(s, add, error)) {
        return false;
    }
    bool is_known = sqlite3_changes(s->db) == 0;
    return is_known ||
           (add_details_of_run(s, cell, r, error) && remove_failure(s, cell, r->run.seed, error));
}

bool store_failure(store *s, int64_t cell, uint64_t seed, failure_kind kind, const char *reason,
                   GError **error)
{
    static const char sql[] = "INSERT OR REPLACE INTO failures SELECT ?1, ?2, ?3, ?4, x'' "
                              "WHERE NOT EXISTS (SELECT 1 FROM runs WHERE cell = ?1 AND seed = ?2)";
    if (!store_begin(s, error)) {
        return false;
    }
    sqlite3_stmt *add = statement_for_run(s, sql, cell, seed);
    bind_text(add, 3, failure_name(kind));
    bind_text(add, 4, reason);
    return store_execute(s, add, error) && set_hash(s, HASHED_FAILURES, cell, seed, error);
}
