/* In how many runs was a property violated, or a case of `reach` seen? */
#include "report/report.h"
#include "report/tables.h"

#include "base/plural.h"

#include <inttypes.h>
#include <sqlite3.h>
#include <stdlib.h>

/* Runs with the same seed are not independent: in two cells they can even be equal. So the
 * interval is that of one run for each seed, with the same share, rounded outwards. `seeds` are
 * those of the smallest cell, so that "at most" and "at least" are true for each cell. */
static estimate share_of_seeds(uint64_t count, uint64_t runs, uint64_t seeds)
{
    estimate e = share_estimate(count, runs);
    if (seeds < runs) {
        e.low = share_estimate(count * seeds / runs, seeds).low;
        e.high = share_estimate((count * seeds + runs - 1) / runs, seeds).high;
    }
    return e;
}

/* A violation is often found early, so the runs without a verdict are no random sample: the upper
 * end allows any verdict for them. */
static double upper_end(tally n, uint64_t seeds)
{
    const uint64_t most = MIN(n.count + n.incomplete, n.runs) + n.undecided;
    return share_of_seeds(most, n.runs + n.undecided, seeds).high;
}

/* "323 of 1000" and "32.3 % (29.4 .. 35.3 %)"; "0 of 1000" and "at most 0.37 %". `left_out`: the
 * inconclusive runs of cells in which no run has a verdict; they are not in `n`. */
static void add_share(text_table *t, tally n, uint64_t seeds, double upper, uint64_t left_out)
{
    uint64_t all = n.runs + n.undecided;
    estimate e = share_of_seeds(n.count, all, seeds);
    double width = estimate_half_width(e);
    text_table_take(t, g_strdup_printf("%" PRIu64 " of %" PRIu64, n.count, n.runs));
    char *share = number_percent(e.value, width), *low = number_percent(e.low, width),
         *high = number_percent(upper, width);
    GString *text = g_string_new(NULL);
    if (n.runs == 0 && left_out > 0) {
        g_string_printf(text, "- (inconclusive in %" PRIu64 " run%s)", left_out,
                        plural_s(left_out));
    } else if (n.runs == 0) {
        g_string_append_c(text, '-');
    } else if (n.untested == n.runs) { /* an interval would look like evidence */
        g_string_printf(text, "never tested in %" PRIu64 " run%s", n.runs, plural_s(n.runs));
    } else if (n.count == 0) {
        g_string_printf(text, "at most %s %%", high);
    } else if (n.count == n.runs) {
        g_string_printf(text, "at least %s %%", low);
    } else if (n.undecided > 0 || n.incomplete > 0) {
        g_string_printf(text, "%s .. %s %%", low, high);
    } else {
        g_string_printf(text, "%s %% (%s .. %s %%)", share, low, high);
    }
    if (n.undecided > n.failed) {
        g_string_append_printf(text, ", with %" PRIu64 " inconclusive run%s",
                               n.undecided - n.failed, plural_s(n.undecided - n.failed));
    }
    if (n.failed > 0) {
        g_string_append_printf(text, ", with %" PRIu64 " failed run%s", n.failed,
                               plural_s(n.failed));
    }
    if (n.incomplete > 0) {
        g_string_append_printf(text, ", with %" PRIu64 " incomplete run%s", n.incomplete,
                               plural_s(n.incomplete));
    }
    if (n.untested > 0 && n.untested < n.runs) {
        g_string_append_printf(text, ", never tested in %" PRIu64 " run%s", n.untested,
                               plural_s(n.untested));
    }
    if (seeds < all) {
        g_string_append_printf(text, ", from %" PRIu64 " seed%s", seeds, plural_s(seeds));
    }
    if (n.runs > 0 && left_out > 0) {
        g_string_append_printf(text, "; inconclusive in %" PRIu64 " run%s of other cells", left_out,
                               plural_s(left_out));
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

/* The highest upper end of the cells of a row, and the seeds of that cell. `cells` has the runs
 * with and without a verdict of each: "40 0,38 2". All have `count` violations. */
static double weakest_bound(const char *cells, uint64_t count, uint64_t *seeds)
{
    double highest = 0;
    for (char *end; *cells; cells = end + (*end == ',')) {
        tally n = {.count = count, .runs = strtoull(cells, &end, 10)};
        n.undecided = strtoull(end, &end, 10);
        double upper = upper_end(n, n.runs + n.undecided);
        if (upper > highest) {
            highest = upper;
            *seeds = n.runs + n.undecided;
        }
    }
    return highest;
}

static uint64_t count_at(sqlite3_stmt *row, int column)
{
    return (uint64_t)sqlite3_column_int64(row, column);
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
    tally n = {.count = count_at(row, 1),
               .runs = count_at(row, 2),
               .undecided = count_at(row, 5),
               .failed = count_at(row, 8),
               .untested = count_at(row, 7)};
    const char *sizes = (const char *)sqlite3_column_text(row, 6);
    uint64_t seeds = 0;
    double upper = weakest_bound(sizes ? sizes : "", n.count, &seeds);
    add_share(t, n, seeds, upper, count_at(row, 9));
}

static void add_case(text_table *t, const analysis *a, sqlite3_stmt *row)
{
    text_table_add(t, (const char *)sqlite3_column_text(row, 0));
    tally n = {.count = count_at(row, 1),
               .runs = count_at(row, 2),
               .undecided = count_at(row, 6),
               .failed = count_at(row, 6),
               .incomplete = count_at(row, 7)};
    uint64_t seeds = count_at(row, 5);
    add_share(t, n, seeds, upper_end(n, seeds), 0);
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

/* SQL: the number of failed runs of cell l. What lets a run fail can be a violation. */
#define FAILED_RUNS "(SELECT count(*) FROM failures f WHERE f.cell = l.value)"

/* SQL: the number of its runs that a limit or an error has ended. */
#define INCOMPLETE_RUNS                                                                            \
    "(SELECT count(*) FROM runs r WHERE r.cell = l.value AND r.status BETWEEN 1 AND 5)"

/* SQL: the verdicts of each property in each cell. Also of properties that can have any verdict: a
 * scenario names them to count violations. */
#define COUNTS                                                                                     \
    "SELECT p.name || iif(" IS_REPLACED ", ' (of the scenario)', '') AS name, l.key AS cell, "     \
    "  sum(v.verdict = 1) AS violated, sum(v.verdict <> 2) AS runs, "                              \
    "  sum(v.verdict = 2) AS inconclusive, " FAILED_RUNS " AS failed, "                            \
    "  sum(v.verdict = 0 AND v.reason <> '') AS untested, p.name AS property "                     \
    "FROM json_each(?1) l JOIN verdicts v ON v.cell = l.value "                                    \
    "     JOIN properties p ON p.id = v.property JOIN cells c ON c.id = v.cell "                   \
    "GROUP BY p.name, l.key HAVING sum(v.expected <> 2 OR v.verdict <> 2) > 0"

static void take_share(void *into, sqlite3_stmt *row)
{
    tally n = {.count = count_at(row, 2),
               .runs = count_at(row, 3),
               .undecided = count_at(row, 4) + count_at(row, 5),
               .failed = count_at(row, 5),
               .untested = count_at(row, 6)};
    if (n.untested < n.runs) {
        uint64_t all = n.runs + n.undecided;
        report_share share = {g_strdup((const char *)sqlite3_column_text(row, 7)),
                              g_strdup((const char *)sqlite3_column_text(row, 0)),
                              (guint)count_at(row, 1), n, share_of_seeds(n.count, all, all)};
        share.share.high = upper_end(n, all);
        g_array_append_val(into, share);
    }
}

static void clear_share(void *share)
{
    g_free(((report_share *)share)->property);
    g_free(((report_share *)share)->label);
}

GArray *report_read_shares(store *s, const analysis *a, GError **error)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(report_share));
    g_array_set_clear_func(all, clear_share);
    if (!report_each_row(s, a, COUNTS " ORDER BY 1, 2", take_share, all, error)) {
        g_clear_pointer(&all, g_array_unref);
    }
    return all;
}

/* A cell without any verdict is in no bound. If no cell has a violation, all cells are one row. Its
 * bound is true for each of them. */
bool report_append_violations(store *s, const analysis *a, text_table_style style, GString *out,
                              GError **error)
{
    static const query_table table = {
        "WITH counts AS (" COUNTS "), "
        "parts AS ("
        "  SELECT name, violated, runs, untested, iif(runs > 0, failed, 0) AS failed, "
        "         iif(runs > 0, inconclusive + failed, 0) AS undecided, "
        "         iif(runs > 0, 0, inconclusive) AS left_out, "
        "         iif(sum(violated) OVER (PARTITION BY name) > 0, cell, NULL) AS cell FROM counts) "
        "SELECT name, sum(violated), sum(runs), cell, sum(runs > 0), sum(undecided), "
        "       group_concat(DISTINCT iif(runs > 0, runs || ' ' || undecided, NULL)), "
        "       sum(untested), sum(failed), sum(left_out) FROM parts "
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
        "  SELECT k.name, k.reached, k.runs, k.seed, iif(k.reached > 0, l.key, NULL) AS cell, "
        "         " FAILED_RUNS " AS failed, "
        "         iif(k.reached < k.runs, " INCOMPLETE_RUNS ", 0) AS incomplete, "
        "         min(k.runs + " FAILED_RUNS ") OVER (PARTITION BY k.name) AS seeds "
        "  FROM json_each(?1) l JOIN cases k ON k.cell = l.value) "
        "SELECT name, sum(reached), sum(runs), min(cell), seed, seeds, sum(failed), "
        "       sum(incomplete) FROM parts GROUP BY name ORDER BY name",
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
