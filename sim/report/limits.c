/* Runs that a limit has ended. Their verdicts and metrics are only about their beginning. */
#include "report/report.h"
#include "report/tables.h"

#include <inttypes.h>
#include <sqlite3.h>

enum { CELL, SEED, EXPLANATION }; /* columns of the query */

static void add_cell(text_table *t, const analysis *a, sqlite3_stmt *row)
{
    const analysis_cell *limited = a->cells->pdata[sqlite3_column_int64(row, CELL)];
    const char *explanation = (const char *)sqlite3_column_text(row, EXPLANATION);
    text_table_add(t, report_cell_name(limited->label));
    text_table_take(t, g_strdup_printf("%" PRIu64 " of %u", limited->limited, limited->seeds->len));
    text_table_take(t, g_strdup_printf("seed %" PRIu64 ": %s",
                                       (uint64_t)sqlite3_column_int64(row, SEED),
                                       explanation ? explanation : ""));
}

bool report_append_limits(store *s, const analysis *a, text_table_style style, GString *out,
                          GError **error)
{
    static_assert(RUN_LIMIT == 1, "the query selects the runs with this status");
    static const query_table table = {
        "SELECT l.key, min(r.seed), r.explanation FROM json_each(?1) l "
        "JOIN runs r ON r.cell = l.value WHERE r.status = 1 GROUP BY l.key ORDER BY l.key",
        "lrl",
        {"cell", "ended early", "first of these runs", NULL},
        add_cell,
    };
    return report_append_query(s, a, &table, style, out, error);
}
