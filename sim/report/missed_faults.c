/* Faults of the scenario that did not happen, or only in part. The verdicts of such runs say
 * nothing about the missing part. */
#include "report/report.h"
#include "report/tables.h"

#include <inttypes.h>
#include <sqlite3.h>
#include <string.h>

/* Columns of the query. FAULTS: how many faults of the line were missed. RANK: 1 for the one that
 * was missed most often. */
enum { LINE, CELLS, FIRST_CELL, MISSED, RUNS, SEED, TEXT, NTH, FAULTS, RANK };

enum { RANK_MAX = 5 }; /* a loop can make hundreds of faults in one line */

static uint64_t number_at(sqlite3_stmt *row, int column)
{
    return (uint64_t)sqlite3_column_int64(row, column);
}

/* "line 7", or "line 7, fault 2" */
static char *fault_name(sqlite3_stmt *row)
{
    uint64_t line = number_at(row, LINE), nth = number_at(row, NTH);
    return nth == 1 && number_at(row, FAULTS) == 1
               ? g_strdup_printf("line %" PRIu64, line)
               : g_strdup_printf("line %" PRIu64 ", fault %" PRIu64, line, nth);
}

static void add_other_faults(text_table *t, sqlite3_stmt *row)
{
    text_table_take(t, g_strdup_printf("line %" PRIu64 ", %" PRIu64 " more", number_at(row, LINE),
                                       number_at(row, FAULTS) - RANK_MAX));
    for (int column = 1; column < 4; column++) {
        text_table_add(t, "-");
    }
}

static void add_fault(text_table *t, const analysis *a, sqlite3_stmt *row)
{
    if (number_at(row, RANK) > RANK_MAX) {
        add_other_faults(t, row);
        return;
    }
    const analysis_cell *first = a->cells->pdata[number_at(row, FIRST_CELL)];
    uint64_t cells = number_at(row, CELLS), runs = number_at(row, RUNS);
    const char *text = (const char *)sqlite3_column_text(row, TEXT);
    const char *reason = text ? strstr(text, ": ") : NULL;
    text_table_take(t, fault_name(row));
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

/* The view missed_faults cannot be used: it counts a fault that happened in part as one that did
 * not happen. Its text then goes on with "each time" or "completely" (run/missed_faults.c).
 *
 * A cell in which the fault was missed in all runs has its own row, and comes first, unless that is
 * so in all cells. The other cells in which it was missed share a row. */
#define MISSED_QUERY(is_partial)                                                                   \
    "WITH counts AS ("                                                                             \
    "  SELECT json_extract(k.value, '$.line') AS line, "                                           \
    "         ifnull(json_extract(k.value, '$.nth'), 1) AS nth, l.key AS cell, "                   \
    "         l.value AS cell_id, count(*) AS missed, min(r.seed) AS seed, "                       \
    "         json_extract(k.value, '$.text') AS text "                                            \
    "  FROM json_each(?1) l JOIN runs r ON r.cell = l.value, json_each(r.missed_faults) k "        \
    "  WHERE (json_extract(k.value, '$.text') GLOB 'did not happen *') = " is_partial              \
    "  GROUP BY 1, 2, 3), "                                                                        \
    "shares AS ("                                                                                  \
    "  SELECT *, (SELECT count(*) FROM runs r WHERE r.cell = cell_id) AS runs FROM counts), "      \
    "totals AS ("                                                                                  \
    "  SELECT *, sum(missed) OVER fault AS total, "                                                \
    "         iif(missed = runs AND sum(missed = runs) OVER fault < json_array_length(?1), "       \
    "             cell, NULL) AS own "                                                             \
    "  FROM shares WINDOW fault AS (PARTITION BY line, nth)), "                                    \
    "ranks AS ("                                                                                   \
    "  SELECT *, dense_rank() OVER (PARTITION BY line ORDER BY total DESC, nth) AS rank "          \
    "  FROM totals), "                                                                             \
    "parts AS ("                                                                                   \
    "  SELECT *, max(rank) OVER (PARTITION BY line) AS faults, "                                   \
    "         rank > 5 AS is_other FROM ranks) "                                                   \
    "SELECT line, count(*), min(cell), sum(missed), sum(runs), seed, text, nth, faults, rank "     \
    "FROM parts GROUP BY line, iif(is_other, 0, nth), iif(is_other, NULL, own) "                   \
    "ORDER BY is_other, sum(missed) < sum(runs), line, nth, own"
static_assert(RANK_MAX == 5, "the query has this number");

bool report_append_missed_faults(store *s, const analysis *a, text_table_style style, GString *out,
                                 GError **error)
{
    static const query_table table = {
        MISSED_QUERY("0"),
        "llrl",
        {"fault", "cell", "did not happen in runs", "first of these runs", NULL},
        add_fault,
    };
    return report_append_query(s, a, &table, style, out, error);
}

bool report_append_partial_faults(store *s, const analysis *a, text_table_style style, GString *out,
                                  GError **error)
{
    static const query_table table = {
        MISSED_QUERY("1"),
        "llrl",
        {"fault", "cell", "only in part in runs", "first of these runs", NULL},
        add_fault,
    };
    return report_append_query(s, a, &table, style, out, error);
}

bool report_append_missed_faults_json(store *s, int64_t cell, GString *out, GError **error)
{
    return report_append_cell_query(
        s,
        "SELECT json_group_array(json(iif(nth = 1, json_remove(fault, '$.nth'), fault))) FROM ("
        "  SELECT nth, json_object('line', line, 'nth', nth, 'runs', runs, 'seed', seed) AS fault "
        "  FROM missed_faults WHERE cell = ?1 ORDER BY line, nth)",
        cell, out, error);
}
