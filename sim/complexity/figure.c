/* The gnuplot script of `dasim complexity -o`: for each algorithm one panel with numbers of
 * messages and one with times. Points are measured, dashed lines are the formulas. */
#include "complexity/internal.h"

#include "text/escape.h"

#include <string.h>

static bool is_extreme(const dasim_cost *cost)
{
    return g_str_equal(cost->when, "best") || g_str_equal(cost->when, "worst");
}

/* Counts the values, measured or published, that a logarithmic axis can show, or else the zeros. */
static guint count_values(const cost_row *row, bool are_positive)
{
    guint count = 0;
    for (guint i = 0; i < row->points->len; i++) {
        const cost_point *point = &g_array_index(row->points, cost_point, i);
        if (point->finding != COST_FAILED) {
            count +=
                ((point->measured > 0) == are_positive) + ((point->formula > 0) == are_positive);
        }
    }
    return count;
}

/* Points with bars for the interval of a mean. `number`: of the series in its panel, from 1.
 * `line`: of its first point in the data, whose head is line 0. */
static void append_series(const cost_row *row, guint number, guint line, GString *script)
{
    GString *rows = g_string_new(NULL), *title = g_string_new(NULL);
    g_string_printf(rows, "is(%u, %u)", line, line + row->points->len - 1);
    g_string_printf(title, "%s, %s", row->cost->metric, row->cost->when);
    if (row->load && cost_is_of_each(row->cost)) {
        g_string_append_printf(title, ", %s", row->load);
    }
    g_string_append_printf(title, ": %s%s", row->cost->formula,
                           count_values(row, false) > 0 ? " (0 is not drawn)" : "");
    g_string_append_printf(script,
                           "%s \\\n  data using 6:(%s ? $11 : NaN) with lines dashtype 2 "
                           "linewidth thick(1.5) linecolor rgb colour(%u) notitle, \\\n"
                           "  data using 6:(%s ? $8 : NaN)",
                           number > 1 ? "," : "", rows->str, number, rows->str);
    if (!is_extreme(row->cost)) {
        g_string_append_printf(script, ":(%s ? $9 : NaN):(%s ? $10 : NaN)", rows->str, rows->str);
    }
    g_string_append_printf(
        script,
        " with %s pointtype shape(%u) pointsize dot(0.7) linecolor rgb colour(%u) "
        "title ",
        is_extreme(row->cost) ? "points" : "yerrorbars", number, number);
    append_gnuplot_text(script, title->str);
    g_string_free(title, TRUE);
    g_string_free(rows, TRUE);
}

/* `line`: see append_series(). Returns that of the next algorithm. */
static guint append_panel(const complexity *c, bool is_time, guint line, GString *script)
{
    guint number = 0, positive = 0;
    GString *series = g_string_new(NULL);
    g_string_append_printf(script, "set title '%s'\nset ylabel '%s'\n", c->algorithm->name,
                           is_time ? "ms (T = 1 ms, E = 10 ms)" : "messages");
    for (guint i = 0; i < c->rows->len; i++) {
        const cost_row *row = c->rows->pdata[i];
        if (row->is_time == is_time && row->points->len > 0) {
            append_series(row, ++number, line, series);
            positive += count_values(row, true);
        }
        line += row->points->len;
    }
    if (number > 0) { /* without any value, gnuplot finds no ranges */
        g_string_append_printf(script, "plot%s%s\n", positive > 0 ? "" : " [2:64] [1:2]",
                               series->str);
    } else {
        g_string_append(script, "set multiplot next\n");
    }
    g_string_free(series, TRUE);
    return line;
}

void complexity_append_figure(const GPtrArray *all, const char *data, GString *settings,
                              GString *script)
{
    char size[G_ASCII_DTOSTR_BUF_SIZE];
    char *file = g_strconcat(strchr("<|~", *data) ? "./" : "", data, NULL); /* not a command */
    guint panels = 0;
    for (guint i = 0; i < all->len; i++) {
        panels += ((const complexity *)all->pdata[i])->rows->len > 0;
    }
    g_ascii_formatd(size, sizeof size, "%.2f", 7.0 * MAX(panels, 1));
    g_string_append(settings, "data = ");
    append_gnuplot_string(settings, file);
    g_string_append_printf(settings, "\nwidth = 17.5\nheight = %s\npoints = 7\n", size);
    g_string_append_printf(
        script,
        "\n# Points are measured, dashed lines are the published formulas.\n"
        "set datafile separator tab\n"
        "set datafile columnheaders\n"
        "is(first, last) = column(0) + 1 >= first && column(0) < last && strcol(12) ne 'FAILED'\n"
        "set logscale xy 2\nset format y '%%g'\nset label 'n' at graph 1,0 right offset "
        "character -0.5,0.7\n"
        "set xrange [1.8:*]\nset offsets graph 0.05, graph 0.05, graph 0.1, graph 0.05\n"
        "set key outside bottom center vertical Left reverse maxcols 1 samplen 1.5\n"
        "set multiplot layout %u,2 \\\n"
        "  title 'Points are measured, dashed lines are the published formulas.' font face(1, 0)\n",
        MAX(panels, 1));
    for (guint i = 0, line = 1; i < all->len; i++) {
        const complexity *c = all->pdata[i];
        if (c->rows->len > 0) {
            append_panel(c, false, line, script);
            line = append_panel(c, true, line, script);
        }
    }
    g_string_append(script, "unset multiplot\n");
    g_free(file);
}
