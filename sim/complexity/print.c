/* Costs as tables, as one line, and as data for gnuplot. */
#include "complexity/complexity.h"

#include "base/plural.h"

#include <math.h>
#include <string.h>

static const char *const findings[] = {
    [COST_EXACT] = "exact",         [COST_IN_INTERVAL] = "in the interval",
    [COST_REACHED] = "reached",     [COST_NOT_REACHED] = "not reached",
    [COST_WRONG] = "WRONG",         [COST_FAILED] = "FAILED",
    [COST_UNDECIDED] = "undecided",
};

enum { DECIMALS_USUAL = 3, DECIMALS_MAX = 6 }; /* for times: 1 us and 1 ns */

/* If a finding says that the values differ from the formula, rounding must not hide that. */
static int decimals_of(const cost_point *p, bool is_time)
{
    if (p->finding != COST_NOT_REACHED && p->finding != COST_WRONG) {
        return DECIMALS_USUAL;
    }
    const double values[] = {p->measured, p->low, p->high};
    for (size_t i = 0; i < G_N_ELEMENTS(values); i++) {
        double millionths = fabs(values[i] - p->formula) * (is_time ? 1 : 1000000);
        if (millionths >= 0.5 && millionths < 1000) {
            return DECIMALS_MAX;
        }
    }
    return DECIMALS_USUAL;
}

/* Without zeros at the end; times in ms. */
static void append_number(GString *text, double value, bool is_time, int decimals)
{
    char digits[64];
    g_snprintf(digits, sizeof digits, "%.*f", decimals, is_time ? value / 1000000 : value);
    size_t length = strlen(digits);
    while (digits[length - 1] == '0') {
        length--;
    }
    length -= digits[length - 1] == '.';
    g_string_append_len(text, digits, (gssize)length);
}

static void append_cell(GString *text, double value, bool is_time, int decimals)
{
    GString *cell = g_string_new(NULL);
    append_number(cell, value, is_time, decimals);
    g_string_append_printf(text, " %11s", cell->str);
    g_string_free(cell, TRUE);
}

static void append_point(const cost_row *row, const cost_point *p, GString *text)
{
    int decimals = decimals_of(p, row->is_time);
    g_string_append_printf(text, "  %5u", p->n);
    if (p->finding == COST_FAILED) {
        g_string_append_printf(text, "%*s", 12, "-");
    } else {
        append_cell(text, p->measured, row->is_time, decimals);
    }
    append_cell(text, p->formula, row->is_time, decimals);
    g_string_append_printf(text, "  %s", findings[p->finding]);
    if (p->finding == COST_IN_INTERVAL || (p->finding == COST_WRONG && p->low < p->high)) {
        g_string_append(text, ", ");
        append_number(text, p->low, row->is_time, decimals);
        g_string_append(text, " .. ");
        append_number(text, p->high, row->is_time, decimals);
    }
    g_string_append(text, "\n");
}

/* "messages per entry, always (idle): 2*(n-1)" */
static void append_title(const cost_row *row, GString *text)
{
    const char *when = row->cost->when;
    g_string_append_printf(text, "%s, %s", row->cost->metric, when);
    if (row->load && strcmp(row->load, strcmp(when, "isolated") == 0 ? "idle" : when) != 0) {
        g_string_append_printf(text, " (%s)", row->load);
    }
    g_string_append_printf(text, ": %s\n", row->cost->formula);
}

static void append_row(const cost_row *row, GString *text)
{
    append_title(row, text);
    if (row->points->len > 0) {
        g_string_append_printf(text, "  %5s%12s%12s\n", "n", row->is_time ? "ms" : "measured",
                               "formula");
    }
    for (guint i = 0; i < row->points->len; i++) {
        append_point(row, &g_array_index(row->points, cost_point, i), text);
    }
    if (row->lacks_unit) {
        g_string_append(text, "  a term without T or E is in nanoseconds; for two message delays, "
                              "write 2*T, not 2\n");
    }
    if (row->load && !row->holds && !row->error && g_str_equal(row->cost->when, "mean")) {
        g_string_append_printf(text, "  this mean is measured only with %s, not over all loads\n",
                               g_str_equal(row->load, "idle") ? "isolated requests"
                                                              : "saturated clients");
    }
    if (row->omits_overlap && row->points->len > 0) {
        g_string_append(text, "  measured only with one operation at a time; operations that "
                              "overlap were not checked\n");
    }
    if (g_str_has_prefix(row->cost->metric, "synchronisation delay") && row->points->len > 0) {
        g_string_append(text, "  measured only with clients that already wait long before the "
                              "release; after a later request,\n  the delay can be different\n");
    }
    if (row->has_late_timers) {
        g_string_append(text, "  timers were pending after the last entry. If they send messages, "
                              "these count for a later entry\n  or not at all, and the result can "
                              "be wrong; compare it with a long `dasim run`\n");
    }
    if (row->has_one_order) {
        g_string_append(text, "  only one order of the ring was tried; for others, the module must "
                              "use dasim_ring_node()\n");
    }
    if (row->has_free_messages) {
        g_string_append(text, "  nodes have sent messages to themselves; these do not count and "
                              "take no time\n");
    }
    if (row->may_have_coordinator) {
        g_string_append(text,
                        "  one node has sent or received every message, and was also one of the n "
                        "clients. If it is a\n  coordinator, give the module a parameter "
                        "`coordinator` (DASIM_ID): then it is an additional node\n");
    }
    if (row->error) {
        g_string_append_printf(text, "  %s\n", row->error);
    }
    g_string_append_c(text, '\n');
}

void complexity_append(const complexity *c, GString *text)
{
    g_string_append_printf(text, "%s: %s\nT = 1 ms, E = 10 ms\n\n", c->algorithm->name,
                           c->algorithm->title);
    for (guint i = 0; i < c->rows->len; i++) {
        append_row(c->rows->pdata[i], text);
    }
    if (c->has_two_holders) {
        g_string_append(
            text,
            "Two clients have held the resource at the same time. If that is a mistake, "
            "add\n\"mutual_exclusion\" to .promises: then such a run fails, with its reason.\n\n");
    }
    complexity_append_line(c, text);
}

static void append_count(GString *text, guint count, const char *words)
{
    if (count > 0) {
        g_string_append_printf(text, ", %u %s", count, words);
    }
}

void complexity_append_line(const complexity *c, GString *text)
{
    if (c->rows->len == 0) {
        g_string_append_printf(text, "%-22s -      no formula\n", c->algorithm->name);
        return;
    }
    guint unmeasured = 0, points = 0, counts[COST_FAILED + 1] = {0};
    for (guint i = 0; i < c->rows->len; i++) {
        const cost_row *row = c->rows->pdata[i];
        unmeasured += row->holds && row->error;
        points += row->points->len;
        for (guint k = 0; k < row->points->len; k++) {
            counts[g_array_index(row->points, cost_point, k).finding]++;
        }
    }
    g_string_append_printf(text, "%-22s %-6s %2u formula%s%3u point%s: ", c->algorithm->name,
                           !c->holds ? (counts[COST_WRONG] > 0 ? "WRONG" : "FAILED")
                           : points > counts[COST_UNDECIDED] ? "agrees"
                                                             : "-",
                           c->rows->len, plural_of(c->rows->len, ",  ", "s, "), points,
                           plural_s(points));
    g_string_append_printf(text, "%u exact", counts[COST_EXACT]);
    append_count(text, counts[COST_REACHED], "reached");
    append_count(text, counts[COST_IN_INTERVAL], "in the interval");
    append_count(text, counts[COST_NOT_REACHED], "not reached");
    append_count(text, counts[COST_UNDECIDED], "undecided");
    append_count(text, counts[COST_WRONG], "WRONG");
    append_count(text, counts[COST_FAILED], "FAILED");
    if (unmeasured > 0) {
        g_string_append_printf(text, "; %u formula%s not measured", unmeasured,
                               plural_s(unmeasured));
    }
    if (c->has_two_holders) {
        g_string_append(text, "; but mutual_exclusion is violated");
    }
    g_string_append_c(text, '\n');
}

void complexity_append_data(const complexity *c, GString *text, bool with_head)
{
    if (with_head) {
        g_string_append(text, "algorithm\tmetric\twhen\tload\tunit\tn\truns\tmeasured\tlow\thigh"
                              "\tformula\tfinding\n");
    }
    for (guint i = 0; i < c->rows->len; i++) {
        const cost_row *row = c->rows->pdata[i];
        for (guint k = 0; k < row->points->len; k++) {
            const cost_point *p = &g_array_index(row->points, cost_point, k);
            double values[] = {p->measured, p->low, p->high, p->formula};
            g_string_append_printf(text, "%s\t%s\t%s\t%s\t%s\t%u\t%" G_GUINT64_FORMAT,
                                   c->algorithm->name, row->cost->metric, row->cost->when,
                                   row->load ? row->load : "-", row->is_time ? "ms" : "1", p->n,
                                   p->runs);
            for (size_t v = 0; v < G_N_ELEMENTS(values); v++) {
                g_string_append_c(text, '\t');
                append_number(text, values[v], row->is_time, decimals_of(p, row->is_time));
            }
            g_string_append_printf(text, "\t%s\n", findings[p->finding]);
        }
    }
}
