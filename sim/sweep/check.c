/* Results are read back and packed as the worker did: if the checksum is another one, a row was
 * changed. SQLite itself checks types, and that each row belongs to another one. */
#include "sweep/check.h"

#include "sweep/store_internal.h"

#include "base/plural.h"
#include "base/histogram.h"
#include "run/run_fields.h"

#include <errno.h>
#include <string.h>

/* Statements for the parts of a result. */
typedef enum part { RUN, VERDICTS_OF_RUN, METRICS, HISTOGRAMS, PARTS } part;

/* Reads the results of single runs. Texts and histograms are valid until the next one is read. */
typedef struct result_reader {
    sqlite3_stmt *statements[PARTS];
    GStringChunk *texts;
    bool is_exact; /* all values of the last result are possible and complete */
} result_reader;

static char *sql_of(part which)
{
    switch (which) {
    case RUN:
        return g_strdup_printf("SELECT %s FROM runs WHERE cell = ?1 AND seed = ?2",
                               schema_run_columns());
    case VERDICTS_OF_RUN:
        return g_strdup("SELECT p.name, verdict, expected, as_expected, record, at, reason "
                        "FROM verdicts v JOIN properties p ON p.id = v.property "
                        "WHERE cell = ?1 AND seed = ?2 ORDER BY p.name");
    case METRICS:
        return g_strdup("SELECT k.name, numerator, denominator FROM measurements m "
                        "JOIN metrics k ON k.id = m.metric WHERE cell = ?1 AND seed = ?2");
    default:
        return g_strdup("SELECT k.name, packed FROM histograms h "
                        "JOIN metrics k ON k.id = h.metric WHERE cell = ?1 AND seed = ?2");
    }
}

static void result_reader_free(result_reader *r)
{
    for (part i = 0; i < PARTS; i++) {
        sqlite3_finalize(r->statements[i]);
    }
    g_string_chunk_free(r->texts);
    g_free(r);
}

static result_reader *result_reader_new(store *s, GError **error)
{
    result_reader *r = g_new0(result_reader, 1);
    r->texts = g_string_chunk_new(4096);
    for (part i = 0; i < PARTS; i++) {
        char *sql = sql_of(i);
        int code = sqlite3_prepare_v2(store_handle(s), sql, -1, &r->statements[i], NULL);
        g_free(sql);
        if (code != SQLITE_OK) {
            store_set_error(s, error);
            result_reader_free(r);
            return NULL;
        }
    }
    return r;
}

static const char *text_at(result_reader *r, sqlite3_stmt *row, int column)
{
    const char *text = (const char *)sqlite3_column_text(row, column);
    r->is_exact =
        r->is_exact && (text == NULL || strlen(text) == (size_t)sqlite3_column_bytes(row, column));
    return text ? g_string_chunk_insert(r->texts, text) : NULL;
}

/* Any value that is no digest gives 0. */
static digest_value digest_at(sqlite3_stmt *row, int column)
{
    const void *bytes = sqlite3_column_blob(row, column);
    bool is_digest = sqlite3_column_bytes(row, column) == DIGEST_BYTES;
    return is_digest ? digest_from_bytes(bytes) : (digest_value){0, 0};
}

/* An integer from `min` to `max`. */
static int64_t number_at(result_reader *r, sqlite3_stmt *row, int column, int64_t min, int64_t max)
{
    int64_t value = sqlite3_column_int64(row, column);
    r->is_exact = r->is_exact && value >= min && value <= max;
    return CLAMP(value, min, max);
}

static sqlite3_stmt *rows_of(result_reader *r, part which, int64_t cell, uint64_t seed)
{
    sqlite3_stmt *rows = r->statements[which];
    sqlite3_reset(rows);
    sqlite3_bind_int64(rows, 1, cell);
    sqlite3_bind_int64(rows, 2, (sqlite3_int64)seed);
    return rows;
}

static void read_field(result_reader *r, sqlite3_stmt *row, int column, const run_field *field,
                       run_result *run)
{
    switch (field->type) {
    case FIELD_DIGEST:
        *run_field_digest(run, field) = digest_at(row, column);
        break;
    case FIELD_TEXT:
    case FIELD_JSON:
        *run_field_text(run, field) = text_at(r, row, column);
        break;
    default:
        run_field_set_integer(run, field, sqlite3_column_int64(row, column));
        r->is_exact =
            r->is_exact && run_field_integer(run, field) == sqlite3_column_int64(row, column);
    }
}

static bool read_run(result_reader *r, int64_t cell, uint64_t seed, run_result *run)
{
    sqlite3_stmt *row = rows_of(r, RUN, cell, seed);
    int column = 0;
    if (sqlite3_step(row) != SQLITE_ROW) {
        return false;
    }
    run->seed = seed;
    for (const run_field *field = run_field_all(); field->name; field++) {
        read_field(r, row, column++, field, run);
    }
    return true;
}

static void read_verdicts(result_reader *r, int64_t cell, uint64_t seed, result *out)
{
    sqlite3_stmt *row = rows_of(r, VERDICTS_OF_RUN, cell, seed);
    while (sqlite3_step(row) == SQLITE_ROW) {
        result_verdict v = {
            .property = text_at(r, row, 0),
            .verdict = (verdict)number_at(r, row, 1, 0, VERDICT_INCONCLUSIVE),
            .expected = (expected_verdict)number_at(r, row, 2, 0, EXPECT_ANY),
            .as_expected = number_at(r, row, 3, 0, 1) != 0,
            .record = (uint64_t)sqlite3_column_int64(row, 4),
            .at = sqlite3_column_int64(row, 5),
            .reason = text_at(r, row, 6),
        };
        g_array_append_val(out->verdicts, v);
    }
}

static void read_metrics(result_reader *r, int64_t cell, uint64_t seed, result *out)
{
    sqlite3_stmt *row = rows_of(r, METRICS, cell, seed);
    while (sqlite3_step(row) == SQLITE_ROW) {
        result_metric m = {text_at(r, row, 0), sqlite3_column_int64(row, 1),
                           number_at(r, row, 2, 0, INT64_MAX)};
        g_array_append_val(out->metrics, m);
    }
    row = rows_of(r, HISTOGRAMS, cell, seed);
    while (sqlite3_step(row) == SQLITE_ROW) {
        result_histogram h = {.name = text_at(r, row, 0)};
        const void *bytes = sqlite3_column_blob(row, 1);
        h.size = (size_t)sqlite3_column_bytes(row, 1);
        r->is_exact = r->is_exact && histogram_is_packed(bytes, h.size);
        h.packed = bytes ? g_string_chunk_insert_len(r->texts, bytes, (gssize)h.size) : "";
        g_array_append_val(out->histograms, h);
    }
    result_sort_metrics(out);
}

/* Returns false if no run can have this result. */
static bool read_result(result_reader *r, int64_t cell, uint64_t seed, result *out)
{
    g_string_chunk_clear(r->texts);
    result_reset(out);
    r->is_exact = true;
    if (!read_run(r, cell, seed, &out->run)) {
        return false;
    }
    read_verdicts(r, cell, seed, out);
    read_metrics(r, cell, seed, out);
    return r->is_exact && out->run.status < RUN_STATUSES;
}

/* ----------------------------------------------------------------------------------- all runs */

/* Runs and failures in the order of their keys. The names of files are left out, because the folder
 * of a scenario does not matter. */
static const char everything[] =
    "SELECT c.id, c.key, c.label, seed, r.hash, NULL, NULL, 0 AS part FROM runs r "
    "JOIN cells c ON c.id = r.cell UNION ALL "
    "SELECT c.id, c.key, c.label, seed, NULL, kind, reason, 1 FROM failures f "
    "JOIN cells c ON c.id = f.cell ORDER BY 2, 4, 8";

typedef struct damage {
    uint64_t runs;
    char *first; /* "nodes=4, seed 17"; NULL: none */
} damage;

static void note_damage(damage *d, sqlite3_stmt *row)
{
    const char *label = (const char *)sqlite3_column_text(row, 2);
    if (d->runs++ == 0) {
        d->first =
            g_strdup_printf("%s%sseed %" G_GUINT64_FORMAT, label ? label : "",
                            label && *label ? ", " : "", (guint64)sqlite3_column_int64(row, 3));
    }
}

/* Everything that the database says about a run, without the order in which it was written. */
static void pack_row(GByteArray *bytes, sqlite3_stmt *row, digest_value hash)
{
    g_byte_array_set_size(bytes, 0);
    frame_put_bytes(bytes, sqlite3_column_blob(row, 1), (size_t)sqlite3_column_bytes(row, 1));
    frame_put_number(bytes, (uint64_t)sqlite3_column_int64(row, 3));
    frame_put_number(bytes, hash.high);
    frame_put_number(bytes, hash.low);
    frame_put_text(bytes, (const char *)sqlite3_column_text(row, 5));
    frame_put_text(bytes, (const char *)sqlite3_column_text(row, 6));
}

/* Sets *hash to that of the row; returns false if its content has another one. */
static bool check_run(result_reader *reader, sqlite3_stmt *row, result *r, GByteArray *packed,
                      digest_value *hash)
{
    uint64_t seed = (uint64_t)sqlite3_column_int64(row, 3);
    *hash = digest_at(row, 4);
    if (!read_result(reader, sqlite3_column_int64(row, 0), seed, r)) {
        return false;
    }
    g_byte_array_set_size(packed, 0);
    result_pack(packed, r);
    digest_value found = result_hash(digest_at(row, 1), packed->data, packed->len);
    return found.high == hash->high && found.low == hash->low;
}

static int read_all(result_reader *reader, sqlite3_stmt *row, digest *all, store_contents *out,
                    damage *damaged)
{
    GByteArray *packed = g_byte_array_new(), *bytes = g_byte_array_new();
    result r;
    int code;
    result_init(&r);
    while ((code = sqlite3_step(row)) == SQLITE_ROW) {
        digest_value hash = {0, 0};
        bool failed = sqlite3_column_int(row, 7) == 1;
        if (!failed && !check_run(reader, row, &r, packed, &hash)) {
            note_damage(damaged, row);
        }
        out->runs += !failed;
        out->failures += failed;
        pack_row(bytes, row, hash);
        digest_add(all, bytes->data, bytes->len);
    }
    result_clear(&r);
    g_byte_array_free(packed, TRUE);
    g_byte_array_free(bytes, TRUE);
    return code;
}

static bool check_runs(store *s, GError **error)
{
    sqlite3_stmt *row = NULL;
    damage damaged = {0};
    int code = SQLITE_ERROR;
    result_reader *reader = result_reader_new(s, error);
    if (reader == NULL) {
        return false;
    }
    digest *all = digest_new();
    if (sqlite3_prepare_v2(s->db, everything, -1, &row, NULL) == SQLITE_OK) {
        code = read_all(reader, row, all, &s->contents, &damaged);
    }
    if (code != SQLITE_DONE) {
        store_set_error(s, error);
    } else if (damaged.runs > 0) {
        s->is_damaged = true;
        g_set_error(error, STORE_ERROR, STORE_ERROR_FILE,
                    "%s: the file is damaged: %" G_GUINT64_FORMAT " %s checksum (first: %s)",
                    s->file, damaged.runs,
                    plural_of(damaged.runs, "run does not match its", "runs do not match their"),
                    damaged.first);
    }
    s->contents.hash = digest_now(all);
    sqlite3_finalize(row);
    digest_free(all);
    result_reader_free(reader);
    g_free(damaged.first);
    return code == SQLITE_DONE && damaged.runs == 0;
}

/* ---------------------------------------------------------------------------- all other tables */

/* `sql` must find no row; the first column of a row names what is wrong. */
static bool finds_nothing(store *s, const char *sql, GError **error)
{
    sqlite3_stmt *row = NULL;
    int code = sqlite3_prepare_v2(s->db, sql, -1, &row, NULL);
    if (code == SQLITE_OK) {
        errno = 0;
        code = sqlite3_step(row);
    }
    if (code == SQLITE_ROW && errno == ENOMEM) { /* SQLite reports a page that it could not load */
        g_set_error(error, STORE_ERROR, STORE_ERROR_FILE, "%s: out of memory", s->file);
    } else if (code == SQLITE_ROW) {
        const char *what = (const char *)sqlite3_column_text(row, 0);
        s->is_damaged = true;
        g_set_error(error, STORE_ERROR, STORE_ERROR_FILE, "%s: the file is damaged: %s", s->file,
                    what ? what : "a row has no name");
    } else if (code != SQLITE_DONE) {
        store_set_error(s, error);
    }
    sqlite3_finalize(row);
    return code == SQLITE_DONE;
}

static bool check_hashes(store *s, GError **error)
{
    bool fine = true;
    for (hashed_table i = 0; fine && i < HASHED_TABLES; i++) {
        const schema_hash *h = &schema_hashes[i];
        char *sql = g_strdup_printf("SELECT %s || ' does not match its checksum' FROM %s "
                                    "WHERE hash IS NOT %s LIMIT 1",
                                    h->label, h->table, h->hash);
        fine = finds_nothing(s, sql, error);
        g_free(sql);
    }
    return fine;
}

/* Those of added tables are the business of the user. */
static bool check_references(store *s, GError **error)
{
    bool are_right = true;
    const char **tables = schema_tables();
    for (const char **table = tables; *table && are_right; table++) {
        char *sql =
            g_strdup_printf("SELECT 'a row of ' || \"table\" || ' belongs to no row of ' || "
                            "parent FROM pragma_foreign_key_check('%s') LIMIT 1",
                            *table);
        are_right = finds_nothing(s, sql, error);
        g_free(sql);
    }
    g_free(tables);
    return are_right;
}

bool store_check(store *s, GError **error)
{
    /* quick_check would accept keys in the wrong order; new rows then destroy old ones */
    static const char structure[] =
        "SELECT replace(replace(integrity_check, '*** in database main ***' || char(10), ''), "
        "char(10), '; ') FROM pragma_integrity_check(1) WHERE integrity_check <> 'ok'";
    return finds_nothing(s, structure, error) && check_references(s, error) &&
           check_hashes(s, error) && check_runs(s, error);
}
