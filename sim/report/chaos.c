/* Which faults --chaos caused, and what they hit. */
#include "report/tables.h"

#include "base/plural.h"
#include "drive/chaos.h"

#include <inttypes.h>

/* A run that failed has no result, so the database does not contain its faults. But their kinds
 * follow from the seed, unless the option is "allowed": that depends on the algorithms. */
static void append_failed(const analysis *a, const char *separator, GString *out)
{
    uint64_t failed = 0, with_kind[CHAOS_KINDS] = {0};
    bool are_known = true;
    for (guint i = 0; i < a->cells->len; i++) {
        const analysis_cell *c = a->cells->pdata[i];
        const char *chaos = analysis_chaos(c);
        uint32_t kinds = chaos ? chaos_kinds(chaos, NULL) : 0;
        for (guint k = 0; chaos && k < c->failed_seeds->len; k++) {
            uint32_t on = chaos_on(kinds, g_array_index(c->failed_seeds, uint64_t, k));
            for (uint32_t kind = 0; kind < CHAOS_KINDS; kind++) {
                with_kind[kind] += on >> kind & 1;
            }
            are_known &= !g_str_equal(chaos, "allowed");
            failed++;
        }
    }
    if (failed == 0) {
        return;
    }
    g_string_append_printf(out, "%sThe faults of %" PRIu64 " failed run%s are not counted here.",
                           separator, failed, plural_s(failed));
    const char *before = "\nFailed runs in which a kind of fault was allowed: ";
    for (uint32_t kind = 0; are_known && kind < CHAOS_KINDS; kind++) {
        if (with_kind[kind] > 0) {
            g_string_append_printf(out, "%s%s %" PRIu64, before, chaos_name(kind), with_kind[kind]);
            before = ", ";
        }
    }
    g_string_append_c(out, '\n');
}

/* Without such a line, the runs that have the remark `kind` would seem to have survived the faults
 * that were allowed. */
static bool append_untested(store *s, const analysis *a, const char *kind, const char *words,
                            GString *out, GError **error)
{
    uint64_t untested = 0, all = 0;
    GString *count = g_string_new(NULL);
    char *query = g_strdup_printf(
        "SELECT count(*) FROM runs WHERE cell = ?1 AND instr(remarks, '\"kind\":\"%s\"')", kind);
    bool fine = true;
    for (guint i = 0; fine && i < a->cells->len; i++) {
        const analysis_cell *c = a->cells->pdata[i];
        if (analysis_chaos(c)) {
            fine = report_append_cell_query(s, query, c->id, g_string_truncate(count, 0), error);
            untested += g_ascii_strtoull(count->str, NULL, 10);
            all += c->seeds->len;
        }
    }
    g_free(query);
    g_string_free(count, TRUE);
    if (untested > 0) {
        g_string_append_printf(out, "\nIn %" PRIu64 " of %" PRIu64 " run%s, %s.\n", untested, all,
                               plural_s(all), words);
    }
    return fine;
}

static bool append_hits(store *s, const analysis *a, text_table_style style, GString *out,
                        GError **error)
{
    static const query_table hits = {
        "SELECT kind, sum(n), group_concat(state || ' ' || n, ', ') "
        "FROM (SELECT kind, state, sum(times) AS n FROM chaos_hits "
        "      WHERE cell IN (SELECT value FROM json_each(?1)) "
        "      GROUP BY kind, state ORDER BY kind, n DESC, state) GROUP BY kind ORDER BY kind",
        "lrl",
        {"fault", "times", "what the node did at that moment", NULL},
        NULL,
    };
    return report_append_query(s, a, &hits, style, out, error);
}

bool report_append_chaos(store *s, const analysis *a, text_table_style style, GString *out,
                         GError **error)
{
    static const query_table kinds = {
        "SELECT kind, sum(runs), sum(unexpected) FROM chaos_kinds "
        "WHERE cell IN (SELECT value FROM json_each(?1)) GROUP BY kind ORDER BY kind",
        "lrl",
        {"kind of fault", "allowed in runs", "of these unexpected", NULL},
        NULL,
    };
    gsize begin = out->len;
    bool fine = report_append_query(s, a, &kinds, style, out, error);
    if (fine && out->len > begin) {
        fine =
            report_append_part(s, a, "\n", append_hits, style, out, error) &&
            append_untested(
                s, a, "no_chaos",
                "no fault of --chaos happened, so the verdicts say nothing about such faults", out,
                error) &&
            append_untested(s, a, "ordered_chaos",
                            "links have `fifo = true`; there, --chaos reorder only delays messages",
                            out, error) &&
            append_untested(s, a, "replaced_chaos",
                            "a set_links() of the scenario has replaced a fault of --chaos", out,
                            error);
    }
    append_failed(a, out->len > begin ? "\n" : "", out);
    return fine;
}
