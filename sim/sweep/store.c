/* Opening a database, and transactions. A transaction contains the rows of many runs: it begins
 * with the first row and ends with store_commit(). */
#include "sweep/store_internal.h"

#include "base/map.h"
#include "sweep/check.h"

#include "check/property.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    BUSY_MS = 10000,
    RETRY_MS = 10,
    VALUE_MAX = 64 << 20 /* bytes of a value; results are much shorter */
};

G_DEFINE_QUARK(dasim - store - error, store_error)

static const volatile sig_atomic_t *is_interrupted;

void store_set_interrupt(const volatile sig_atomic_t *flag)
{
    is_interrupted = flag;
}

/* An interrupt ends the wait for a lock only while the file is being opened: later there are
 * results to keep. */
static bool stops_waiting(const store *s)
{
    return !s->is_open && is_interrupted && *is_interrupted;
}

/* To check or to read a large file takes seconds. A reader has nothing to keep. */
static int stops_reading(void *self)
{
    store *s = self;
    const bool stops = stops_waiting(s) || (is_interrupted && *is_interrupted &&
                                            sqlite3_db_readonly(s->db, "main") == 1);
    s->has_cut_query |= stops;
    return stops;
}

struct sqlite3 *store_handle(store *s)
{
    return s->db;
}

const store_contents *store_contents_of(const store *s)
{
    return &s->contents;
}

/* The errno of the log, or else of the database: sqlite3_system_errno() can be an older one. */
static int write_error(sqlite3 *db)
{
    int code = 0;
    sqlite3_file *log = NULL;
    sqlite3_file_control(db, "main", SQLITE_FCNTL_JOURNAL_POINTER, &log);
    if (log && log->pMethods) {
        log->pMethods->xFileControl(log, SQLITE_FCNTL_LAST_ERRNO, &code);
    }
    if (code == 0) {
        sqlite3_file_control(db, "main", SQLITE_FCNTL_LAST_ERRNO, &code);
    }
    return code;
}

/* The words of SQLite, or better ones. */
static const char *reason_of(const store *s, bool *is_full)
{
    sqlite3 *db = s->db;
    int code = sqlite3_system_errno(db), kind = sqlite3_extended_errcode(db);
    *is_full = kind == SQLITE_FULL;
    if (kind == SQLITE_IOERR_WRITE) {
        *is_full = true;
        code = write_error(db);
        if (code == EDQUOT) {
            return "the disk quota is used up";
        }
        if (code != ENOSPC) {
            return "cannot be written: the file has reached its maximum size";
        }
    }
    if (*is_full) {
        return "the disk is full";
    }
    switch (kind & 0xff) {
    case SQLITE_BUSY:
        if (stops_waiting(s)) {
            return "interrupted";
        }
        return "another process is using this file, for example a second sweep; run the same "
               "command again when that process has ended";
    case SQLITE_READONLY:
        if (kind == SQLITE_READONLY_ROLLBACK) { /* only a writer may undo what a journal contains */
            return "there is a second file, whose name ends with -journal; if the sweep was "
                   "interrupted, start it again";
        }
        if (kind == SQLITE_READONLY_DBMOVED) {
            return "the file was removed or renamed while dasim wrote to it";
        }
        return "cannot be written: the file, its folder, or its file -wal or -shm is read-only, or "
               "the header of the file is damaged";
    case SQLITE_CORRUPT: /* about a schema, SQLite quotes the damaged text, with all its lines */
        return g_str_has_prefix(sqlite3_errmsg(db), "malformed database schema")
                   ? "the file is damaged: malformed database schema"
                   : sqlite3_errmsg(db);
    case SQLITE_CANTOPEN:
        if (code == ENOENT && g_file_test(s->file, G_FILE_TEST_EXISTS)) { /* FILE-shm is missing */
            return "a sweep has left results in a second file, whose name ends with -wal; copy "
                   "both files to a folder that can be written";
        }
        return code != 0 ? g_strerror(code) : sqlite3_errmsg(db);
    case SQLITE_IOERR:
        return code != 0 ? g_strerror(code) : sqlite3_errmsg(db);
    default:
        return sqlite3_errmsg(db);
    }
}

/* For g_free(). */
static char *refuse_expression(const char *object)
{
    return g_strdup_printf(
        "the added table or index '%.63s' contains an expression; a file can come "
        "from anybody, so dasim does not compute it; remove it with DROP, or use "
        "a view instead",
        object);
}

/* Because of protect(), SQLite calls a schema malformed if a table or an index uses a function that
 * it does not count as harmless. Returns the words for that, for g_free(), or NULL. */
static char *refused_function(sqlite3 *db)
{
    char object[64], function[64];
    return sscanf(sqlite3_errmsg(db), "malformed database schema (%63[^)]) - unsafe use of %63[^(]",
                  object, function) == 2
               ? refuse_expression(object)
               : NULL;
}

void store_set_error(store *s, GError **error)
{
    bool is_full;
    const char *reason = reason_of(s, &is_full);
    char *refusal = refused_function(s->db);
    s->is_damaged |= sqlite3_errcode(s->db) == SQLITE_CORRUPT && refusal == NULL;
    GError *new =
        g_error_new(STORE_ERROR, STORE_ERROR_FILE, "%s: %s%s", s->file, refusal ? refusal : reason,
                    is_full && s->has_new_runs
                        ? "; the runs that are stored stay, so run the same command again to "
                          "continue; if there is a -wal file, keep it beside the database"
                        : "");
    g_free(refusal);
    if (s->in_transaction) {
        s->failure = g_error_copy(new);
        s->in_transaction = false;
        sqlite3_exec(s->db, "ROLLBACK", NULL, NULL, NULL); /* SQLite can have done it already */
    }
    g_propagate_error(error, new);
}

static bool can_write(const store *s, GError **error)
{
    if (s->failure) {
        g_propagate_error(error, g_error_copy(s->failure));
    }
    return s->failure == NULL;
}

/* -------------------------------------------------------------------- statements, transactions */

sqlite3_stmt *store_statement(store *s, const char *sql)
{
    sqlite3_stmt *statement = g_hash_table_lookup(s->statements, sql);
    if (statement == NULL) {
        sqlite3_prepare_v3(s->db, sql, -1, SQLITE_PREPARE_PERSISTENT, &statement, NULL);
        g_hash_table_insert(s->statements, (char *)(uintptr_t)sql, statement);
    }
    return statement;
}

bool store_execute(store *s, sqlite3_stmt *statement, GError **error)
{
    int code = sqlite3_step(statement);
    bool fine = code == SQLITE_DONE || code == SQLITE_ROW;
    if (!fine) {
        store_set_error(s, error);
    }
    sqlite3_reset(statement);
    return fine;
}

bool store_begin(store *s, GError **error)
{
    static const char sql[] = "BEGIN IMMEDIATE";
    if (s->in_transaction && sqlite3_get_autocommit(s->db)) { /* a failed query has undone it */
        store_set_error(s, NULL);
    }
    if (!can_write(s, error)) {
        return false;
    }
    if (s->in_transaction) {
        return true;
    }
    s->in_transaction = store_execute(s, store_statement(s, sql), error);
    if (s->in_transaction && !store_has_its_cells(s, error)) {
        sqlite3_exec(s->db, "ROLLBACK", NULL, NULL, NULL);
        s->in_transaction = false;
    }
    return s->in_transaction;
}

bool store_freeze(store *s, GError **error)
{
    static const char sql[] = "BEGIN";
    return store_execute(s, store_statement(s, sql), error);
}

bool store_commit(store *s, GError **error)
{
    static const char sql[] = "COMMIT";
    bool fine = can_write(s, error) &&
                (!s->in_transaction || store_execute(s, store_statement(s, sql), error));
    s->in_transaction = fine && !sqlite3_get_autocommit(s->db);
    return fine;
}

/* ------------------------------------------------------------------------------------- opening */

static bool execute_all(store *s, const char *sql, GError **error)
{
    bool fine = sqlite3_exec(s->db, sql, NULL, NULL, NULL) == SQLITE_OK;
    if (!fine) {
        store_set_error(s, error);
    }
    return fine;
}

/* The first column of the first row; -1 if there is an error. */
static int64_t integer_of(store *s, const char *sql)
{
    sqlite3_stmt *statement = NULL;
    int64_t value = -1;
    if (sqlite3_prepare_v2(s->db, sql, -1, &statement, NULL) == SQLITE_OK &&
        sqlite3_step(statement) == SQLITE_ROW) {
        value = sqlite3_column_int64(statement, 0);
    }
    sqlite3_finalize(statement);
    return value;
}

static const char count_tables[] = "SELECT count(*) FROM sqlite_schema";

/* Does nothing if another sweep has created the tables while this one waited for the file. */
static bool create_tables(store *s, GError **error)
{
    GString *sql = g_string_new(NULL);
    schema_append(sql);
    bool fine = store_begin(s, error) &&
                (integer_of(s, count_tables) > 0 || execute_all(s, sql->str, error)) &&
                store_commit(s, error);
    g_string_free(sql, TRUE);
    return fine;
}

static bool fail_foreign(store *s, const char *found, GError **error)
{
    g_set_error(error, STORE_ERROR, STORE_ERROR_FOREIGN,
                "%s: found %s, expected results of dasim sweep", s->file, found);
    return false;
}

/* Returns false if the tables or views are not those of schema.c. */
static bool check_schema(store *s, GError **error)
{
    char *name;
    if (!schema_find_difference(s->db, &name)) {
        store_set_error(s, error);
        return false;
    }
    if (name) {
        s->is_damaged = true;
        g_set_error(error, STORE_ERROR, STORE_ERROR_FILE,
                    "%s: the file is damaged: '%s' is missing or changed", s->file, name);
    }
    g_free(name);
    return name == NULL;
}

/* A table or view with such a name would replace a function with which dasim checks the file. Like
 * SQLite, this ignores case, and reads any value of the schema as a string of C. */
static bool hides_no_function(store *s, GError **error)
{
    static const char sql[] = "SELECT name FROM sqlite_schema";
    sqlite3_stmt *row = store_statement(s, sql);
    int code = row ? sqlite3_step(row) : SQLITE_ERROR;
    for (; code == SQLITE_ROW; code = sqlite3_step(row)) {
        const char *name = (const char *)sqlite3_column_text(row, 0);
        if (name && (g_ascii_strncasecmp(name, "pragma_", strlen("pragma_")) == 0 ||
                     g_ascii_strcasecmp(name, "json_each") == 0)) {
            g_set_error(error, STORE_ERROR, STORE_ERROR_FILE,
                        "%s: the added object '%.63s' has the name of a function of SQLite; "
                        "remove it with DROP",
                        s->file, name);
            break;
        }
    }
    if (code != SQLITE_ROW && code != SQLITE_DONE) {
        store_set_error(s, error);
    }
    sqlite3_reset(row);
    return code == SQLITE_DONE;
}

/* SQLite computes generated columns and the expressions of indexes when it checks the file and when
 * it adds a row. One of them can take hours, and no signal ends it. */
static bool has_no_expression(store *s, GError **error)
{
    static const char sql[] =
        "WITH t AS MATERIALIZED (SELECT name FROM sqlite_schema WHERE rootpage) "
        "SELECT t.name FROM t, pragma_table_xinfo(t.name) c WHERE c.hidden > 1 UNION ALL "
        "SELECT i.name FROM t, pragma_index_list(t.name) i, pragma_index_xinfo(i.name) c "
        "WHERE i.partial OR c.cid = -2";
    sqlite3_stmt *row = store_statement(s, sql);
    const int code = row ? sqlite3_step(row) : SQLITE_ERROR;
    if (code == SQLITE_ROW) {
        const char *name = (const char *)sqlite3_column_text(row, 0);
        char *reason = refuse_expression(name ? name : "");
        g_set_error(error, STORE_ERROR, STORE_ERROR_FILE, "%s: %s", s->file, reason);
        g_free(reason);
    } else if (code != SQLITE_DONE) {
        store_set_error(s, error);
    }
    sqlite3_reset(row);
    return code == SQLITE_DONE;
}

/* INSERT OR IGNORE skips rows that are stored already. With a unique index that somebody has added
 * to such a table, it would also skip new rows. And each added index makes each new row larger. */
static bool accepts_new_rows(store *s, GError **error)
{
    enum { INDEXED_COLUMNS_MAX = 100 };
    static const char count_unique[] =
        "SELECT count(*) FROM sqlite_schema t, pragma_index_list(t.name) i "
        "WHERE t.name IN ('sweeps', 'cells', 'parameters', 'modules', 'properties', 'metrics', "
        "'runs', 'failures') AND i.\"unique\" AND i.origin = 'c'";
    static const char count_columns[] =
        "SELECT count(*) FROM sqlite_schema i, pragma_index_info(i.name) "
        "WHERE i.name <> i.tbl_name AND i.sql NOT NULL";
    const int64_t unique = integer_of(s, count_unique);
    const int64_t columns = unique < 0 ? -1 : integer_of(s, count_columns);
    if (columns < 0) {
        store_set_error(s, error);
    } else if (unique > 0) {
        g_set_error(error, STORE_ERROR, STORE_ERROR_FILE,
                    "%s: a unique index was added to the tables of dasim, so new results could be "
                    "lost; remove it with DROP INDEX, or write to another file",
                    s->file);
    } else if (columns > INDEXED_COLUMNS_MAX) {
        g_set_error(error, STORE_ERROR, STORE_ERROR_FILE,
                    "%s: added indexes have more than %d columns, so new results could fill the "
                    "disk; remove some with DROP INDEX, or write to another file",
                    s->file, INDEXED_COLUMNS_MAX);
    }
    return unique == 0 && columns >= 0 && columns <= INDEXED_COLUMNS_MAX;
}

/* Reads a number of the header. Unlike integer_of(), it allows -1, which a file can contain. */
static bool read_header(store *s, const char *sql, int64_t *value, GError **error)
{
    *value = integer_of(s, sql);
    bool fine = sqlite3_errcode(s->db) == SQLITE_OK;
    if (!fine) {
        store_set_error(s, error);
    }
    return fine;
}

/* Refuses files of other programs, so that they are never overwritten. */
static bool check_file(store *s, store_mode mode, GError **error)
{
    struct stat file;
    if (stat(sqlite3_db_filename(s->db, "main"), &file) == 0 && file.st_size == 1) {
        return fail_foreign(s, "no database", error); /* SQLite takes this file for an empty one */
    }
    int64_t tables = integer_of(s, count_tables);
    if (tables < 0) { /* before the next statement replaces the error */
        if (sqlite3_errcode(s->db) == SQLITE_NOTADB) {
            return fail_foreign(s, "no database", error);
        }
        store_set_error(s, error);
        return false;
    }
    int64_t application, version;
    if (!read_header(s, "PRAGMA application_id", &application, error)) {
        return false;
    }
    bool is_new = tables == 0 && application == 0 && mode == STORE_CREATE;
    if (is_new && !(create_tables(s, error) &&
                    read_header(s, "PRAGMA application_id", &application, error))) {
        return false;
    }
    if (application != SCHEMA_APPLICATION) {
        return fail_foreign(s, tables == 0 ? "an empty database" : "a database of another program",
                            error);
    }
    if (!read_header(s, "PRAGMA user_version", &version, error)) {
        return false;
    }
    if (version < SCHEMA_VERSION_MIN || version > SCHEMA_VERSION) {
        g_set_error(error, STORE_ERROR, STORE_ERROR_FOREIGN,
                    "%s: found schema %d, expected %d: another version of dasim wrote this file",
                    s->file, (int)version, SCHEMA_VERSION);
        return false;
    }
    return hides_no_function(s, error) && check_schema(s, error) && has_no_expression(s, error) &&
           (mode == STORE_READ || accepts_new_rows(s, error)) &&
           execute_all(s, "PRAGMA ignore_check_constraints = ON", error) && /* of added tables */
           store_check(s, error);
}

static bool read_names(store *s, const char *sql, GHashTable *names, GError **error)
{
    sqlite3_stmt *statement = NULL;
    int code = sqlite3_prepare_v2(s->db, sql, -1, &statement, NULL);
    while (code == SQLITE_OK && (code = sqlite3_step(statement)) == SQLITE_ROW) {
        g_hash_table_insert(names, g_strdup((const char *)sqlite3_column_text(statement, 1)),
                            GSIZE_TO_POINTER((gsize)sqlite3_column_int64(statement, 0)));
        code = SQLITE_OK;
    }
    if (code != SQLITE_DONE) {
        store_set_error(s, error);
    }
    sqlite3_finalize(statement);
    return code == SQLITE_DONE;
}

bool store_add_metric(store *s, const metric_kind *kind, GError **error)
{
    static const char sql[] =
        "INSERT OR IGNORE INTO metrics (name, title, help, unit, less_is_better, hash) "
        "VALUES (?1, ?2, ?3, ?4, ?5, row_hash(?1, ?2, ?3, ?4, ?5))";
    sqlite3_stmt *add = store_statement(s, sql);
    sqlite3_bind_text(add, 1, kind->name, -1, SQLITE_STATIC);
    sqlite3_bind_text(add, 2, kind->title, -1, SQLITE_STATIC);
    sqlite3_bind_text(add, 3, kind->help, -1, SQLITE_STATIC);
    sqlite3_bind_text(add, 4, kind->unit, -1, SQLITE_STATIC);
    sqlite3_bind_int(add, 5, kind->less_is_better);
    return store_execute(s, add, error);
}

bool store_has_free_names(store *s, const char *database, const char *file, GError **error)
{
    char *sql = g_strdup_printf("SELECT name, unit, less_is_better FROM %s.metrics", database);
    sqlite3_stmt *row = NULL;
    int code = sqlite3_prepare_v2(s->db, sql, -1, &row, NULL);
    while (code == SQLITE_OK && (code = sqlite3_step(row)) == SQLITE_ROW) {
        const char *name = (const char *)sqlite3_column_text(row, 0);
        const char *unit = (const char *)sqlite3_column_text(row, 1);
        if (name && unit && metric_has_taken_name(name, unit, sqlite3_column_int(row, 2) != 0)) {
            g_set_error(error, STORE_ERROR, STORE_ERROR_FOREIGN,
                        "%s has a measure '%s' of a scenario, but dasim now has a metric with this "
                        "name; you can read this database, but not join it with other runs",
                        file, name);
        } else {
            code = SQLITE_OK;
        }
    }
    if (code != SQLITE_DONE && code != SQLITE_ROW) {
        store_set_error(s, error);
    }
    sqlite3_finalize(row);
    g_free(sql);
    return code == SQLITE_DONE;
}

/* Properties and metrics that this version of dasim knows and the database does not. */
static bool add_names(store *s, GError **error)
{
    static const char add_property[] = "INSERT OR IGNORE INTO properties (name) VALUES (?1)";
    bool fine = store_begin(s, error);
    sqlite3_stmt *add = store_statement(s, add_property);
    for (const property *const *p = property_all(); fine && *p; p++) {
        sqlite3_bind_text(add, 1, (*p)->name, -1, SQLITE_STATIC);
        fine = store_execute(s, add, error);
    }
    for (const metric_kind *kind = metric_all(); fine && kind->name && !metric_is_own(kind);
         kind++) {
        fine = store_add_metric(s, kind, error);
    }
    return fine && store_commit(s, error);
}

/* A dasim of the older version would take the new rows for damage. */
static bool raise_version(store *s, GError **error)
{
    int64_t version;
    char *sql = g_strdup_printf("PRAGMA user_version = %d", SCHEMA_VERSION);
    bool fine = read_header(s, "PRAGMA user_version", &version, error) &&
                (version == SCHEMA_VERSION || execute_all(s, sql, error));
    g_free(sql);
    return fine;
}

/* The busy handler. Returns whether to try again. */
static int wait_for_lock(void *self, int tries)
{
    const store *s = self;
    if (tries >= BUSY_MS / RETRY_MS || stops_waiting(s)) {
        return false;
    }
    g_usleep(RETRY_MS * 1000);
    return true;
}

/* A file can come from anybody: its triggers never run, and its views and indexes cannot call
 * functions that do more than compute. */
static bool protect(store *s)
{
    enum { STEPS_BETWEEN_LOOKS = 10000 };
    sqlite3_busy_handler(s->db, wait_for_lock, s);
    sqlite3_progress_handler(s->db, STEPS_BETWEEN_LOOKS, stops_reading, s);
    sqlite3_limit(s->db, SQLITE_LIMIT_LENGTH, VALUE_MAX);
    sqlite3_db_config(s->db, SQLITE_DBCONFIG_DEFENSIVE, 1, NULL);
    sqlite3_db_config(s->db, SQLITE_DBCONFIG_TRUSTED_SCHEMA, 0, NULL);
    sqlite3_db_config(s->db, SQLITE_DBCONFIG_ENABLE_TRIGGER, 0, NULL);
    return row_hash_register(s->db) && store_register_is_same_file(s->db);
}

/* SQLite does not wait if two processes do this at the same time. Moving the rows of the log to the
 * database waits for the disk, and soon all workers wait, too: so it happens only every 64 MiB. */
static bool begin_log(store *s, GError **error)
{
    enum { LOG_PAGES = 16384 };
    int code, tries = 0;
    sqlite3_busy_timeout(s->db, 0);
    do {
        code = sqlite3_exec(s->db, "PRAGMA journal_mode = WAL", NULL, NULL, NULL);
    } while (code == SQLITE_BUSY && wait_for_lock(s, tries++));
    if (code != SQLITE_OK) {
        store_set_error(s, error);
    }
    s->has_begun_log = code == SQLITE_OK;
    sqlite3_wal_autocheckpoint(s->db, LOG_PAGES);
    sqlite3_busy_handler(s->db, wait_for_lock, s);
    return code == SQLITE_OK;
}

static bool prepare(store *s, store_mode mode, GError **error)
{
    if (!protect(s) || !check_file(s, mode, error) ||
        !execute_all(s, "PRAGMA temp_store = MEMORY", error)) {
        return false;
    }
    if (mode == STORE_READ) {
        return true;
    }
    return store_has_free_names(s, "main", s->file, error) &&
           execute_all(s, "PRAGMA synchronous = NORMAL", error) && begin_log(s, error) &&
           raise_version(s, error) && add_names(s, error) &&
           read_names(s, "SELECT id, name FROM properties", s->properties, error) &&
           read_names(s, "SELECT id, name FROM metrics", s->metrics, error);
}

static void finalize(void *statement)
{
    sqlite3_finalize(statement);
}

static bool has_log(const char *file)
{
    struct stat status;
    char *real = realpath(file, NULL), *log = g_strconcat(real ? real : file, "-wal", NULL);
    bool has_rows = stat(log, &status) == 0 && status.st_size > 0;
    g_free(log);
    free(real);
    return has_rows;
}

/* Returns true if the log has no rows, and a reader could not create it, or not remove it again. */
static bool is_unchangeable(const char *file)
{
    char *folder = g_path_get_dirname(file);
    bool is = (access(folder, W_OK) != 0 && !has_log(file)) ||
              (access(file, W_OK) != 0 && store_lacks_log(file));
    g_free(folder);
    return is;
}

char *store_address(const char *file, bool for_reading)
{
    if (file == NULL) {
        return g_strdup(":memory:");
    }
    /* The path stays as it is: after a link, ".." does not cancel the name before it. */
    char *path = g_uri_escape_string(file, "/", FALSE);
    char *address = g_strconcat(g_path_is_absolute(file) ? "file://" : "file:./", path,
                                for_reading && is_unchangeable(file) ? "?immutable=1" : "", NULL);
    g_free(path);
    return address;
}

/* Only a connection that may write removes FILE-wal and FILE-shm. SQLite does so when it closes the
 * file, unless another process still uses them. */
static void remove_log(const char *file)
{
    sqlite3 *db = NULL;
    char *address = store_address(file, false);
    if (sqlite3_open_v2(address, &db, SQLITE_OPEN_READWRITE | SQLITE_OPEN_URI, NULL) == SQLITE_OK) {
        sqlite3_exec(db, "PRAGMA user_version", NULL, NULL, NULL); /* opens the log */
    }
    sqlite3_close(db);
    g_free(address);
}

static void free_store(store *s)
{
    g_hash_table_destroy(s->statements);
    sqlite3_close(s->db);
    if (s->has_made_log && !has_log(s->file)) {
        remove_log(s->file);
    }
    g_hash_table_destroy(s->properties);
    g_hash_table_destroy(s->metrics);
    g_hash_table_destroy(s->keys);
    g_clear_error(&s->failure);
    g_free(s->file);
    g_free(s);
}

/* Of the absolute path without links; 0: the folder does not exist. */
static size_t full_length(const char *file)
{
    char *folder = g_path_get_dirname(file), *base = g_path_get_basename(file);
    char *real = realpath(file, NULL), *real_folder = realpath(folder, NULL);
    size_t length = real ? strlen(real) : real_folder ? strlen(real_folder) + 1 + strlen(base) : 0;
    free(real);
    free(real_folder);
    g_free(folder);
    g_free(base);
    return length;
}

/* SQLite would report that a file is missing which it could not create. */
static void fail_opening(store *s, store_mode mode, GError **error)
{
    const sqlite3_vfs *files = sqlite3_vfs_find(NULL); /* NULL without memory */
    size_t longest = files ? (size_t)files->mxPathname - strlen("-journal") : SIZE_MAX;
    size_t length = full_length(s->file);
    char *folder = g_path_get_dirname(s->file);
    if (mode == STORE_CREATE && access(folder, W_OK) != 0) {
        g_set_error(error, STORE_ERROR, STORE_ERROR_FILE, "%s: cannot be written: %s", s->file,
                    g_strerror(errno));
    } else if (length > longest) {
        g_set_error(
            error, STORE_ERROR, STORE_ERROR_FILE,
            "%s: the full path has %zu bytes, but SQLite allows only %zu; use a shorter path",
            s->file, length, longest);
    } else {
        store_set_error(s, error);
    }
    g_free(folder);
}

/* A log does not say to which state of the database it belongs. With a backup that was copied
 * during a sweep, a later log looks like damage. SQLite would write it into the backup when it
 * closes the file, and it would change any other file that dasim has refused. */
static void keep_log_apart(store *s, GError *error)
{
    sqlite3_db_config(s->db, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, NULL);
    if (error && s->is_damaged) {
        char *text = g_strconcat(error->message,
                                 "; if this is a restored backup, the file beside it whose name "
                                 "ends with -wal does not belong to it: move that file away",
                                 NULL);
        g_free(error->message);
        error->message = text;
    }
}

/* A database in the mode WAL needs room for FILE-shm, also to be read. So if that could not be
 * written, it gets its old mode back. With these locks and this journal, that needs no room. */
static void leave_log_mode(const char *file)
{
    sqlite3 *db = NULL;
    char *address = store_address(file, false);
    if (sqlite3_open_v2(address, &db, SQLITE_OPEN_READWRITE | SQLITE_OPEN_URI, NULL) == SQLITE_OK) {
        sqlite3_exec(db, "PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = MEMORY", NULL,
                     NULL, NULL);
    }
    sqlite3_close(db);
    g_free(address);
}

store *store_open(const char *file, store_mode mode, GError **error)
{
    static const int flags[] = {
        [STORE_CREATE] = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE,
        [STORE_WRITE] = SQLITE_OPEN_READWRITE,
        [STORE_READ] = SQLITE_OPEN_READONLY,
    };
    if (g_strcmp0(file, "-") == 0) { /* elsewhere it means standard output */
        g_set_error(error, STORE_ERROR, STORE_ERROR_FOREIGN,
                    "-: a results database cannot use standard output; name a file, such as "
                    "results.db");
        return NULL;
    }
    if (file && !store_can_use_files(file, mode != STORE_READ, error)) {
        return NULL;
    }
    store *s = g_new0(store, 1);
    s->file = g_strdup(file ? file : "results in memory");
    s->statements = g_hash_table_new_full(g_direct_hash, g_direct_equal, NULL, finalize);
    s->properties = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    s->metrics = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    s->keys = g_hash_table_new_full(int64_hash, g_int64_equal, g_free, g_free);
    s->has_made_log = file && mode == STORE_READ && store_lacks_log(file) && !is_unchangeable(file);
    bool had_log = file && has_log(file);
    char *address = store_address(file, mode == STORE_READ);
    bool fine =
        sqlite3_open_v2(address, &s->db, flags[mode] | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_URI,
                        NULL) == SQLITE_OK;
    g_free(address);
    if (!fine) {
        fail_opening(s, mode, error);
    }
    fine = fine && prepare(s, mode, error);
    if (s->has_cut_query) { /* a check that has read too little says nothing about the file */
        s->is_damaged = false;
        g_clear_error(error);
        g_set_error(error, STORE_ERROR, STORE_ERROR_FILE, "%s: interrupted", s->file);
    }
    if (!fine || s->has_cut_query) {
        if (had_log) {
            keep_log_apart(s, error ? *error : NULL);
        }
        const bool has_begun_log = s->has_begun_log;
        free_store(s);
        if (file && has_begun_log && !had_log) {
            leave_log_mode(file);
        }
        return NULL;
    }
    s->is_open = true;
    return s;
}

/* Moves all rows from the log, FILE-wal, to the database, so that this file is complete without
 * others. If another process uses the database, the empty log stays until that process ends. */
static bool empty_log(store *s, GError **error)
{
    int code, tries = 0;
    sqlite3_busy_timeout(s->db, 0);
    do {
        sqlite3_exec(s->db, "PRAGMA journal_mode = DELETE", NULL, NULL, NULL);
        code = sqlite3_wal_checkpoint_v2(s->db, "main", SQLITE_CHECKPOINT_TRUNCATE, NULL, NULL);
    } while (code == SQLITE_BUSY && wait_for_lock(s, tries++));
    if (code == SQLITE_OK) {
        return true;
    }
    bool is_full;
    const char *reason = reason_of(s, &is_full);
    g_set_error(error, STORE_ERROR, code == SQLITE_BUSY ? STORE_ERROR_READER : STORE_ERROR_FILE,
                "%s: %s; some results are only in %s-wal: keep both files together, and run the "
                "same command again to join them",
                s->file, reason, s->file);
    return false;
}

/* SQLite goes on writing to a file that has no name any more. */
static bool is_in_place(store *s, GError **error)
{
    int has_moved = 0;
    sqlite3_file_control(s->db, "main", SQLITE_FCNTL_HAS_MOVED, &has_moved);
    if (has_moved) {
        g_set_error(error, STORE_ERROR, STORE_ERROR_FILE,
                    "%s: the file was removed or renamed while dasim wrote to it", s->file);
    }
    return !has_moved;
}

/* If two processes close the database at the same time, each leaves the empty log to the other. So
 * each tries again a few times, at its own pace. */
static void remove_unused_log(const char *file)
{
    enum { TRIES = 4 };
    char *address = store_address(file, false), *log = g_strconcat(file, "-wal", NULL);
    for (int i = 0; i < TRIES && g_file_test(log, G_FILE_TEST_EXISTS); i++) {
        sqlite3 *db = NULL;
        g_usleep((gulong)(1 + getpid() % RETRY_MS) * 1000);
        if (sqlite3_open_v2(address, &db, SQLITE_OPEN_READWRITE | SQLITE_OPEN_URI, NULL) ==
            SQLITE_OK) {
            sqlite3_exec(db, "PRAGMA journal_mode = DELETE", NULL, NULL, NULL);
        }
        sqlite3_close(db);
    }
    g_free(log);
    g_free(address);
}

bool store_close(store *s, GError **error)
{
    char *written = NULL;
    bool fine = store_commit(s, error);
    if (g_hash_table_size(s->properties) > 0) { /* opened for writing */
        fine = fine && is_in_place(s, error);
        fine = empty_log(s, fine ? error : NULL) && fine;
        written = fine ? g_strdup(s->file) : NULL;
    }
    free_store(s);
    if (written) {
        remove_unused_log(written);
    }
    g_free(written);
    return fine;
}

/* The first statement fails while another process has the log open, and the second one keeps other
 * processes out until the file is removed. */
void store_remove_if_unused(const char *file)
{
    static const char lock[] = "PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE";
    store s = {0};
    char *address = store_address(file, false);
    if (sqlite3_open_v2(address, &s.db, SQLITE_OPEN_READWRITE | SQLITE_OPEN_URI, NULL) ==
            SQLITE_OK &&
        sqlite3_exec(s.db, lock, NULL, NULL, NULL) == SQLITE_OK &&
        (integer_of(&s, count_tables) == 0 || integer_of(&s, "SELECT count(*) FROM sweeps") == 0)) {
        unlink(file);
    }
    sqlite3_close(s.db);
    g_free(address);
}
