/* Faults of the scenario that did not happen. The verdicts of such runs say nothing about them. */
#include "report/report.h"
#include "report/tables.h"

#include <inttypes.h>
#include <sqlite3.h>
#include <string.h>

enum { LINE, CELLS, FIRST_CELL, MISSED, RUNS, SEED, TEXT }; /* columns of the query */

static uint64_t number_at(sqlite3_stmt *row, int column)
{
    return (uint64_t)sqlite3_column_int64(row, column);
}

static void add_fault(text_table *t, const analysis *a, sqlite3_stmt *row)
{
    const analysis_cell *first = a->cells->pdata[number_at(row, FIRST_CELL)];
    uint64_t cells = number_at(row, CELLS), runs = number_at(row, RUNS);
    const char *text = (const char *)sqlite3_column_text(row, TEXT);
    const char *reason = text ? strstr(text, ": ") : NULL;
    text_table_take(t, g_strdup_printf("line %" PRIu64, number_at(row, LINE)));
    if (cells == 1) {
        text_table_add(t, report_cell_name(first->label));
    } else if (cells == a->cells->len) {
        text_table_add(t, "all cells");
    } else {
        text_table_take(t, g_strdup_printf("%" PRIu64 " of %u cells", cells, a->cells->len));
    }
    uint64_t missed = number_at(row, MISSED);
    text_table_take(t, missed == runs ? g_strdup_printf("all %" PRIu64, runs)
                                      : g_strdup_printf("%" PRIu64 " of %" PRIu64, missed, runs));
    text_table_take(t, g_strdup_printf("seed %" PRIu64 "%s", number_at(row, SEED),
                                       reason ? reason : ""));
}

/* A cell in which the fault never happened has its own row, and comes first, unless that is so in
 * all cells. The other cells in which it was missed share a row. */
bool report_append_missed_faults(store *s, const analysis *a, text_table_style style, GString *out,
                                 GError **error)
{
    static const query_table table = {
        "WITH counts AS ("
        "  SELECT m.line, l.key AS cell, m.runs AS missed, m.seed, m.text, "
        "         (SELECT count(*) FROM runs r WHERE r.cell = l.value) AS runs "
        "  FROM json_each(?1) l JOIN missed_faults m ON m.cell = l.value), "
        "parts AS ("
        "  SELECT *, iif(missed = runs AND sum(missed = runs) OVER (PARTITION BY line) < "
        "                json_array_length(?1), cell, NULL) AS own FROM counts) "
        "SELECT line, count(*), min(cell), sum(missed), sum(runs), seed, text FROM parts "
        "GROUP BY line, own ORDER BY sum(missed) < sum(runs), line, own",
        "llrl",
        {"fault", "cell", "did not happen in runs", "first of these runs", NULL},
        add_fault,
    };
    return report_append_query(s, a, &table, style, out, error);
}

bool report_append_missed_faults_json(store *s, int64_t cell, GString *out, GError **error)
{
    return report_append_cell_query(
        s,
        "SELECT json_group_array(json_object('line', line, 'runs', runs, 'seed', seed)) "
        "FROM (SELECT line, runs, seed FROM missed_faults WHERE cell = ?1 ORDER BY line)",
        cell, out, error);
}
