/* The remarks that `dasim run` prints beside its verdicts, such as a call that has failed. Without
 * them, runs that have tested nothing would look like runs that have passed a test. */
#include "report/report.h"
#include "report/tables.h"

#include <inttypes.h>
#include <sqlite3.h>

enum { FIRST_CELL, RUNS, SEED, LABEL, TEXT }; /* columns of the query */

static const char *text_at(sqlite3_stmt *row, int column)
{
    const char *text = (const char *)sqlite3_column_text(row, column);
    return text ? text : "";
}

static void add_remark(text_table *t, const analysis *a, sqlite3_stmt *row)
{
    const analysis_cell *first = a->cells->pdata[sqlite3_column_int64(row, FIRST_CELL)];
    const char *label = text_at(row, LABEL);
    uint64_t all = 0;
    for (guint i = 0; i < a->cells->len; i++) {
        all += ((const analysis_cell *)a->cells->pdata[i])->seeds->len;
    }
    text_table_take(t, g_strdup_printf("%" PRIu64 " of %" PRIu64,
                                       (uint64_t)sqlite3_column_int64(row, RUNS), all));
    bool has_cells = a->cells->len > 1;
    text_table_take(t, g_strdup_printf("%s%sseed %" PRIu64,
                                       has_cells ? report_cell_name(first->label) : "",
                                       has_cells ? ", " : "",
                                       (uint64_t)sqlite3_column_int64(row, SEED)));
    text_table_take(t, g_strconcat(label, *label ? ": " : "", text_at(row, TEXT), NULL));
}

/* Other tables have the replaced properties, the runs without a fault of --chaos, and the runs with
 * a violation, which four kinds of remarks only explain. A broken assumption is still shown if it
 * can explain most of the unexpected runs of a cell; the words after its semicolon can differ. */
bool report_append_remarks(store *s, const analysis *a, text_table_style style, GString *out,
                           GError **error)
{
    static const query_table table = {
        "SELECT min(m.key), sum(m.runs), m.seed, m.remark_label, m.text FROM "
        "(SELECT l.key, cell, kind, remark_label, sum(runs) AS runs, min(seed) AS seed, text, "
        "   iif(kind = 'broken_assumption', substr(signature, 1, instr(signature, ';')), "
        "       signature) AS topic "
        " FROM json_each(?1) l JOIN remarks ON cell = l.value "
        " GROUP BY l.key, kind, remark_label, topic) m WHERE m.kind NOT IN "
        "('replaced_property', 'broken_assumption', 'timeout_rule', 'wrong_suspicion', "
        "'lost_storage', 'no_chaos') OR (m.kind = 'broken_assumption' AND "
        "(SELECT count(*) FROM runs WHERE cell = m.cell AND exit_status = 1) BETWEEN 1 AND 2 * "
        "m.runs) "
        "GROUP BY m.kind, m.remark_label, m.topic ORDER BY m.kind, m.remark_label, m.topic",
        "rll",
        {"runs", "first of them", "its remark", NULL},
        add_remark,
    };
    return report_append_query(s, a, &table, style, out, error);
}

bool report_append_remarks_json(store *s, int64_t cell, GString *out, GError **error)
{
    return report_append_cell_query(
        s,
        "SELECT json_group_array(json_object('kind', kind, 'label', remark_label, 'runs', runs, "
        "                                    'seed', seed, 'text', text)) "
        "FROM (SELECT * FROM remarks WHERE cell = ?1 ORDER BY kind, remark_label, signature)",
        cell, out, error);
}
