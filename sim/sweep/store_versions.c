/*
 * If a module or a data file changes, the same parameters get a new cell. Reports take the one with
 * the highest ID for the current version. So a cell gets a new ID if a sweep returns to its
 * version. The same is true of the versions of a scenario and their sweeps. No checksum
 * covers these IDs.
 */
#include "sweep/store_internal.h"

#include "base/map.h"

/* Appends the first column of each row. */
static bool read_ids(store *s, sqlite3_stmt *list, GArray *ids, GError **error)
{
    int code;
    while ((code = sqlite3_step(list)) == SQLITE_ROW) {
        const int64_t id = sqlite3_column_int64(list, 0);
        g_array_append_val(ids, id);
    }
    if (code != SQLITE_DONE) {
        store_set_error(s, error);
    }
    sqlite3_reset(list);
    return code == SQLITE_DONE;
}

/* Adds to `older` the IDs of the cells of this sweep for which a later cell has the same parameters
 * and the same --chaos, or another build of one of their modules. */
static bool find_older(store *s, int64_t cell, GHashTable *older, GError **error)
{
    static const char sql[] =
        "SELECT id FROM (SELECT id, max(id) OVER (PARTITION BY "
        "  (SELECT group_concat(name || '=' || quote(value)) FROM parameters WHERE cell = c.id), "
        "  substr(settings, instr(settings || ' --chaos ', ' --chaos '))) AS latest "
        "FROM cells c WHERE sweep = (SELECT sweep FROM cells WHERE id = ?1)) WHERE id < latest "
        "UNION SELECT cell FROM (SELECT cell, digest, first_value(digest) OVER "
        "  (PARTITION BY service, algorithm ORDER BY cell DESC) AS latest "
        "FROM modules JOIN cells c ON c.id = cell "
        "WHERE sweep = (SELECT sweep FROM cells WHERE id = ?1)) WHERE digest <> latest";
    sqlite3_stmt *list = store_statement(s, sql);
    GArray *ids = g_array_new(FALSE, FALSE, sizeof(int64_t));
    sqlite3_bind_int64(list, 1, cell);
    bool fine = read_ids(s, list, ids, error);
    for (guint i = 0; i < ids->len; i++) {
        g_hash_table_add(older, g_memdup2(&g_array_index(ids, int64_t, i), sizeof(int64_t)));
    }
    g_array_free(ids, TRUE);
    return fine;
}

/* Gives a row the highest ID of its table. `move_sql` ends with NULL. Returns the ID, or -1. */
static int64_t move_to_end(store *s, const char *last_sql, const char *const *move_sql, int64_t id,
                           GError **error)
{
    int64_t last = store_find_id(s, store_statement(s, last_sql), error);
    if (last < 0 || last == id) {
        return last;
    }
    int64_t next = last + (last < INT64_MAX); /* otherwise SQLite reports a conflict */
    for (; next >= 0 && *move_sql; move_sql++) {
        sqlite3_stmt *move = store_statement(s, *move_sql);
        sqlite3_bind_int64(move, 1, id);
        sqlite3_bind_int64(move, 2, next);
        next = store_execute(s, move, error) ? next : -1;
    }
    return next;
}

int64_t store_move_sweep_to_end(store *s, int64_t sweep, GError **error)
{
    static const char last_sql[] = "SELECT max(id) FROM sweeps";
    static const char *const move_sql[] = {"UPDATE sweeps SET id = ?2 WHERE id = ?1",
                                           "UPDATE cells SET sweep = ?2 WHERE sweep = ?1", NULL};
    return move_to_end(s, last_sql, move_sql, sweep, error);
}

static int64_t move_cell_to_end(store *s, int64_t cell, GError **error)
{
    static const char last_sql[] = "SELECT max(id) FROM cells";
    static const char *const move_sql[] = {
        "UPDATE cells SET id = ?2 WHERE id = ?1",
        "UPDATE parameters SET cell = ?2 WHERE cell = ?1",
        "UPDATE modules SET cell = ?2 WHERE cell = ?1",
        "UPDATE runs SET cell = ?2 WHERE cell = ?1",
        "UPDATE verdicts SET cell = ?2 WHERE cell = ?1",
        "UPDATE measurements SET cell = ?2 WHERE cell = ?1",
        "UPDATE histograms SET cell = ?2 WHERE cell = ?1",
        "UPDATE failures SET cell = ?2 WHERE cell = ?1",
        NULL,
    };
    return move_to_end(s, last_sql, move_sql, cell, error);
}

bool store_make_current(store *s, GArray *cells, GError **error)
{
    GHashTable *older = g_hash_table_new_full(int64_hash, g_int64_equal, g_free, NULL);
    int64_t *ids = (int64_t *)(void *)cells->data;
    bool fine = cells->len == 0 || (store_begin(s, error) && find_older(s, ids[0], older, error));
    for (guint i = 0; fine && i < cells->len; i++) {
        const int64_t old = ids[i];
        if (!g_hash_table_contains(older, &old)) {
            continue;
        }
        int64_t id = move_cell_to_end(s, old, error);
        fine = id >= 0;
        if (fine && id != old) {
            g_hash_table_insert(s->keys, g_memdup2(&id, sizeof id),
                                g_memdup2(g_hash_table_lookup(s->keys, &old),
                                          sizeof(digest_value)));
            g_hash_table_remove(s->keys, &old);
            for (guint k = i; k < cells->len; k++) { /* a grid can have a cell twice */
                ids[k] = ids[k] == old ? id : ids[k];
            }
        }
    }
    g_hash_table_destroy(older);
    return fine;
}

/* To move a cell rewrites all its runs, so one that is already in a right place stays. */
static bool take_cell_versions(store *s, int64_t sweep, GError **error)
{
    static const char sql[] = "SELECT i.id FROM other.cells f JOIN main.cells i USING (key) "
                              "WHERE i.sweep = ?1 ORDER BY f.id";
    GArray *cells = g_array_new(FALSE, FALSE, sizeof(int64_t));
    GHashTable *older = g_hash_table_new_full(int64_hash, g_int64_equal, g_free, NULL);
    sqlite3_stmt *list = store_statement(s, sql);
    sqlite3_bind_int64(list, 1, sweep);
    bool fine = read_ids(s, list, cells, error) &&
                (cells->len == 0 || find_older(s, g_array_index(cells, int64_t, 0), older, error));
    int64_t highest = 0;
    for (guint i = 0; fine && i < cells->len; i++) {
        const int64_t id = g_array_index(cells, int64_t, i);
        highest =
            id < highest || g_hash_table_contains(older, &id) ? move_cell_to_end(s, id, error) : id;
        fine = highest >= 0;
    }
    g_hash_table_destroy(older);
    g_array_free(cells, TRUE);
    return fine;
}

bool store_take_versions(store *s, GError **error)
{
    static const char sql[] = "SELECT i.id FROM other.sweeps f JOIN main.sweeps i "
                              "USING (digest, version) ORDER BY f.id";
    GArray *sweeps = g_array_new(FALSE, FALSE, sizeof(int64_t));
    bool fine = read_ids(s, store_statement(s, sql), sweeps, error);
    for (guint i = 0; fine && i < sweeps->len; i++) {
        const int64_t sweep = store_move_sweep_to_end(s, g_array_index(sweeps, int64_t, i), error);
        fine = sweep >= 0 && take_cell_versions(s, sweep, error);
    }
    g_array_free(sweeps, TRUE);
    return fine;
}

bool store_has_its_cells(store *s, GError **error)
{
    static const char version_sql[] = "PRAGMA data_version";
    static const char count_sql[] = "SELECT count(*) FROM cells WHERE id = ?1";
    if (g_hash_table_size(s->keys) == 0) {
        return true;
    }
    int64_t version = store_find_id(s, store_statement(s, version_sql), error);
    int64_t found = version < 0 ? -1 : 1;
    GHashTableIter each;
    void *id;
    g_hash_table_iter_init(&each, s->keys);
    while (found > 0 && version != s->data_version && g_hash_table_iter_next(&each, &id, NULL)) {
        sqlite3_stmt *count = store_statement(s, count_sql);
        sqlite3_bind_int64(count, 1, *(const int64_t *)id);
        found = store_find_id(s, count, error);
    }
    if (found == 0) {
        g_set_error(error, STORE_ERROR, STORE_ERROR_FILE,
                    "%s: another process has changed the cells of this sweep; run the same command "
                    "again to continue",
                    s->file);
    }
    s->data_version = found > 0 ? version : s->data_version;
    return found > 0;
}
