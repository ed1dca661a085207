/* Tables whose rows come from a query of the results. */
#include "report/tables.h"

#include <sqlite3.h>

/* The IDs of all cells as a JSON array. */
static char *cell_list(const analysis *a)
{
    GString *list = g_string_new("[");
    for (guint i = 0; i < a->cells->len; i++) {
        g_string_append_printf(list, "%s%" G_GINT64_FORMAT, i > 0 ? "," : "",
                               ((const analysis_cell *)a->cells->pdata[i])->id);
    }
    g_string_append_c(list, ']');
    return g_string_free(list, FALSE);
}

static void add_texts(text_table *t, const analysis *a, sqlite3_stmt *row)
{
    (void)a;
    for (int i = 0; i < sqlite3_column_count(row); i++) {
        const char *text = (const char *)sqlite3_column_text(row, i);
        text_table_add(t, text ? text : "");
    }
}

bool report_each_row(store *s, const analysis *a, const char *sql,
                     void (*take)(void *into, sqlite3_stmt *row), void *into, GError **error)
{
    sqlite3_stmt *query = NULL;
    int code = sqlite3_prepare_v2(store_handle(s), sql, -1, &query, NULL);
    if (code == SQLITE_OK) {
        sqlite3_bind_text(query, 1, cell_list(a), -1, g_free);
        while ((code = sqlite3_step(query)) == SQLITE_ROW) {
            take(into, query);
        }
    }
    if (code != SQLITE_DONE) {
        store_set_error(s, error);
    }
    sqlite3_finalize(query);
    return code == SQLITE_DONE;
}

typedef struct table_reader {
    const analysis *analysis;
    const query_table *from;
    text_table *table;
    bool has_rows;
} table_reader;

static void take_row(void *into, sqlite3_stmt *row)
{
    table_reader *r = into;
    (r->from->add ? r->from->add : add_texts)(r->table, r->analysis, row);
    r->has_rows = true;
}

bool report_append_query(store *s, const analysis *a, const query_table *from,
                         text_table_style style, GString *out, GError **error)
{
    table_reader r = {a, from, text_table_new(from->align), false};
    for (const char *const *title = from->titles; *title; title++) {
        text_table_add(r.table, *title);
    }
    bool fine = report_each_row(s, a, from->sql, take_row, &r, error);
    if (r.has_rows) {
        text_table_append(r.table, style, out);
    }
    text_table_free(r.table);
    return fine;
}

bool report_append_cell_query(store *s, const char *sql, int64_t cell, GString *out, GError **error)
{
    sqlite3_stmt *row = NULL;
    bool fine = sqlite3_prepare_v2(store_handle(s), sql, -1, &row, NULL) == SQLITE_OK &&
                sqlite3_bind_int64(row, 1, cell) == SQLITE_OK && sqlite3_step(row) == SQLITE_ROW;
    if (fine) {
        g_string_append(out, (const char *)sqlite3_column_text(row, 0));
    } else {
        store_set_error(s, error);
    }
    sqlite3_finalize(row);
    return fine;
}
