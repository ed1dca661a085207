/* In how many runs was a property violated, or a case of `reach` seen? */
#include "report/report.h"
#include "report/tables.h"

#include "base/map.h"
#include "base/plural.h"

#include <inttypes.h>
#include <sqlite3.h>

/* Runs with the same seed are not independent: in two cells they can even be equal. So the
 * interval is that of one run for each seed, with the same share, rounded outwards. */
static estimate share_of_seeds(uint64_t count, uint64_t runs, uint64_t seeds)
{
    estimate e = share_estimate(count, runs);
    if (seeds < runs) {
        e.low = share_estimate(count * seeds / runs, seeds).low;
        e.high = share_estimate((count * seeds + runs - 1) / runs, seeds).high;
    }
    return e;
}

/* The number of different seeds in all cells. */
static uint64_t count_seeds(const analysis *a)
{
    GHashTable *seeds = g_hash_table_new(int64_hash, g_int64_equal);
    for (guint i = 0; i < a->cells->len; i++) {
        const analysis_cell *c = a->cells->pdata[i];
        for (guint k = 0; k < c->seeds->len; k++) {
            g_hash_table_add(seeds, &g_array_index(c->seeds, uint64_t, k));
        }
    }
    uint64_t count = g_hash_table_size(seeds);
    g_hash_table_destroy(seeds);
    return count;
}

/* "323 of 1000" and "32.3 % (29.4 .. 35.3 %)"; "0 of 1000" and "at most 0.37 %". `undecided` more
 * runs have no verdict. A violation is often found early, so these are no random sample: the
 * interval allows any verdict for them. `untested` of the runs had nothing to check. */
static void add_share(text_table *t, uint64_t count, uint64_t runs, uint64_t undecided,
                      uint64_t untested, uint64_t seeds)
{
    uint64_t all = runs + undecided;
    estimate e = share_of_seeds(count, all, seeds);
    double width = estimate_half_width(e);
    e.high = share_of_seeds(count + undecided, all, seeds).high;
    text_table_take(t, g_strdup_printf("%" PRIu64 " of %" PRIu64, count, runs));
    char *share = number_percent(e.value, width), *low = number_percent(e.low, width),
         *high = number_percent(e.high, width);
    GString *text = g_string_new(NULL);
    if (runs == 0) {
        g_string_append_c(text, '-');
    } else if (untested == runs) { /* an interval would look like evidence */
        g_string_printf(text, "never tested in %" PRIu64 " run%s", runs, plural_s(runs));
    } else if (count == 0) {
        g_string_printf(text, "at most %s %%", high);
    } else if (count == runs) {
        g_string_printf(text, "at least %s %%", low);
    } else if (undecided > 0) {
        g_string_printf(text, "%s .. %s %%", low, high);
    } else {
        g_string_printf(text, "%s %% (%s .. %s %%)", share, low, high);
    }
    if (undecided > 0) {
        g_string_append_printf(text, ", with %" PRIu64 " inconclusive run%s", undecided,
                               plural_s(undecided));
    }
    if (untested > 0 && untested < runs) {
        g_string_append_printf(text, ", never tested in %" PRIu64 " run%s", untested,
                               plural_s(untested));
    }
    if (seeds < all) {
        g_string_append_printf(text, ", from %" PRIu64 " seed%s", seeds, plural_s(seeds));
    }
    text_table_take(t, g_string_free(text, FALSE));
    g_free(share);
    g_free(low);
    g_free(high);
}

static const analysis_cell *cell_at(const analysis *a, sqlite3_stmt *row, int column)
{
    return a->cells->pdata[sqlite3_column_int(row, column)];
}

static void add_property(text_table *t, const analysis *a, sqlite3_stmt *row)
{
    bool is_one_cell = a->cells->len == 1 || sqlite3_column_type(row, 3) != SQLITE_NULL;
    text_table_add(t, (const char *)sqlite3_column_text(row, 0));
    guint cells = (guint)sqlite3_column_int(row, 4); /* that have a verdict */
    if (is_one_cell) {
        text_table_add(t, report_cell_name(cell_at(a, row, 3)->label));
    } else if (cells == a->cells->len) {
        text_table_add(t, "all cells");
    } else {
        text_table_take(t, g_strdup_printf("%u of %u cells", cells, a->cells->len));
    }
    uint64_t runs = (uint64_t)sqlite3_column_int64(row, 2);
    uint64_t undecided = (uint64_t)sqlite3_column_int64(row, 5);
    add_share(t, (uint64_t)sqlite3_column_int64(row, 1), runs, undecided,
              (uint64_t)sqlite3_column_int64(row, 7),
              is_one_cell ? runs + undecided : (uint64_t)sqlite3_column_int64(row, 6));
}

static void add_case(text_table *t, const analysis *a, sqlite3_stmt *row)
{
    text_table_add(t, (const char *)sqlite3_column_text(row, 0));
    add_share(t, (uint64_t)sqlite3_column_int64(row, 1), (uint64_t)sqlite3_column_int64(row, 2), 0,
              0, count_seeds(a));
    if (sqlite3_column_type(row, 3) == SQLITE_NULL) {
        text_table_add(t, "-");
        return;
    }
    GString *command = g_string_new(NULL);
    report_append_run(a, cell_at(a, row, 3), (uint64_t)sqlite3_column_int64(row, 4), command);
    text_table_take_as(t, TEXT_CELL_CODE, g_string_free(command, FALSE));
}

/* SQL: does the scenario of cell c replace property p of dasim? */
#define IS_REPLACED "instr(' ' || c.replaced, ' ' || p.name || ' ')"

/* Also properties that can have any verdict: a scenario names them to count violations. A cell
 * without any verdict says nothing. If no cell has a violation, all cells are one row. */
bool report_append_violations(store *s, const analysis *a, text_table_style style, GString *out,
                              GError **error)
{
    static const query_table table = {
        "WITH counts AS ("
        "  SELECT p.name || iif(" IS_REPLACED ", ' (of the scenario)', '') AS name, "
        "p.id AS property, l.value AS id, l.key AS cell, "
        "sum(v.verdict = 1) AS violated, sum(v.verdict <> 2) AS "
        "runs, sum(v.verdict = 2) AS undecided, "
        "sum(v.verdict = 0 AND v.reason <> '') AS untested "
        "  FROM json_each(?1) l JOIN verdicts v ON v.cell = l.value "
        "       JOIN properties p ON p.id = v.property JOIN cells c ON c.id = v.cell "
        "  GROUP BY p.name, l.key HAVING sum(v.expected <> 2 OR v.verdict <> 2) > 0), "
        "parts AS ("
        "  SELECT name, violated, runs, untested, iif(runs > 0, undecided, 0) AS undecided, "
        "         iif(sum(violated) OVER (PARTITION BY name) > 0, cell, NULL) AS cell FROM counts) "
        "SELECT name, sum(violated), sum(runs), cell, sum(runs > 0), sum(undecided), "
        "       iif(cell IS NULL, (SELECT count(DISTINCT v.seed) FROM counts c "
        "           CROSS JOIN verdicts v ON v.cell = c.id AND v.property = c.property "
        "           WHERE c.name = parts.name AND c.runs > 0), 0), sum(untested) FROM parts "
        "GROUP BY name, cell ORDER BY name, cell",
        "llrl",
        {"property", "cell", "violated in runs", "share (95 % interval)", NULL},
        add_property,
    };
    return report_append_query(s, a, &table, style, out, error);
}

bool report_append_untested_json(store *s, int64_t cell, GString *out, GError **error)
{
    static const char sql[] =
        "SELECT json_group_object(name, runs) FROM (SELECT p.name, count(*) AS runs "
        "FROM verdicts v JOIN properties p ON p.id = v.property "
        "WHERE v.cell = ?1 AND v.verdict = 0 AND v.reason <> '' GROUP BY p.name ORDER BY p.name)";
    return report_append_cell_query(s, sql, cell, out, error);
}

bool report_append_replaced_json(store *s, int64_t cell, GString *out, GError **error)
{
    static const char sql[] =
        "SELECT json_group_array(name) FROM (SELECT p.name FROM properties p, cells c "
        "WHERE c.id = ?1 AND " IS_REPLACED " ORDER BY p.name)";
    return report_append_cell_query(s, sql, cell, out, error);
}

/* The first run is that with the lowest seed in the first cell that has one. */
bool report_append_cases(store *s, const analysis *a, text_table_style style, GString *out,
                         GError **error)
{
    static const query_table table = {
        "WITH parts AS ("
        "  SELECT k.name, k.reached, k.runs, k.seed, iif(k.reached > 0, l.key, NULL) AS cell "
        "  FROM json_each(?1) l JOIN cases k ON k.cell = l.value) "
        "SELECT name, sum(reached), sum(runs), min(cell), seed FROM parts GROUP BY name "
        "ORDER BY name",
        "lrll",
        {"case", "reached in runs", "share (95 % interval)", "first run", NULL},
        add_case,
    };
    return report_append_query(s, a, &table, style, out, error);
}

bool report_append_cases_json(store *s, int64_t cell, GString *out, GError **error)
{
    static const char sql[] =
        "SELECT json_group_object(name, json_object('runs', runs, 'reached', reached, 'seed', "
        "seed))"
        " FROM (SELECT name, runs, reached, seed FROM cases WHERE cell = ?1 ORDER BY name)";
    return report_append_cell_query(s, sql, cell, out, error);
}
