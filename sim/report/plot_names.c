/* The names of lines stand beside them. If that would leave too little room for the plot, they form
 * a legend below it. */
#include "report/plot_internal.h"
#include "text/escape.h"

#include <math.h>
#include <string.h>

static const double character = 0.62;    /* width of a character, as text_width() in style.gp */
static const double line_height = 1.35;  /* both are multiples of the size of the text */
static const double beside_max = 0.4;    /* part of the width that names beside the plot may have */
static const double legend_width = 0.92; /* the same for the legend */
enum { SYMBOL_WIDTH = 3 };               /* characters before a name in the legend */

/* A line of the legend. A long name has several. */
typedef struct legend_line {
    guint series; /* from 1; 0: none */
    bool is_first;
    char *text;
} legend_line;

static void clear_line(void *line)
{
    g_free(((legend_line *)line)->text);
}

static double centimetres(const plot_paper *paper, double sizes)
{
    return sizes * paper->points / 72 * 2.54;
}

/* Leaves out the middle, because names often begin with the same words. But the character at
 * `differs`, which tells this name from a similar one, stays. */
static char *shortened(const char *text, size_t max, glong differs)
{
    glong length = g_utf8_strlen(text, -1), part = (glong)(max - 3) / 2;
    if (length <= (glong)max) {
        return g_strdup(text);
    }
    if (differs >= part && differs < length - part && part > 3) {
        char *middle = g_utf8_substring(text, differs - (part - 2), differs + part - 1);
        char *around = g_strconcat("...", middle, "...", NULL);
        g_free(middle);
        return around;
    }
    char *begin = g_utf8_substring(text, 0, part);
    char *all = g_strconcat(begin, "...", g_utf8_offset_to_pointer(text, length - part), NULL);
    g_free(begin);
    return all;
}

/* The number of bytes with which name `index` begins like another one. */
static size_t common_beginning(const char *const *names, guint count, guint index)
{
    size_t longest = 0;
    for (guint i = 0; i < count; i++) {
        size_t same = 0;
        while (i != index && names[i][same] && names[i][same] == names[index][same]) {
            same++;
        }
        longest = MAX(longest, same);
    }
    return longest;
}

/* Appends the name of a series, in one line or in as many as it needs. */
static void append_name(GArray *lines, const char *name, size_t common, guint series, size_t max,
                        bool in_one_line)
{
    bool is_first = true;
    for (const char *rest = name, *end; *rest; rest = end + (*end == ' ')) {
        end = in_one_line ? rest + strlen(rest) : plot_line_end(rest, max);
        char *text = g_strndup(rest, (gsize)(end - rest));
        const glong differs = name + common < rest ? -1 : g_utf8_strlen(rest, name + common - rest);
        legend_line line = {series, is_first, shortened(text, max, differs)};
        g_array_append_val(lines, line);
        g_free(text);
        is_first = false;
    }
}

static GArray *legend_lines(const char *const *names, guint count, size_t max, bool in_one_line)
{
    GArray *lines = g_array_new(FALSE, FALSE, sizeof(legend_line));
    g_array_set_clear_func(lines, clear_line);
    for (guint i = 0; i < count; i++) {
        append_name(lines, names[i], common_beginning(names, count, i), i + 1, max, in_one_line);
    }
    return lines;
}

static size_t characters_in_line(const plot_paper *paper)
{
    return (size_t)(legend_width * paper->width / centimetres(paper, character));
}

/* A slide cannot become higher, so its names stand side by side. */
static guint count_columns(const plot_paper *paper, size_t longest)
{
    return paper->is_slide ? (guint)MAX(characters_in_line(paper) / (longest + SYMBOL_WIDTH), 1)
                           : 1;
}

/* The lines of the legend. At least half of the usual height remains for the plot. */
static GArray *make_legend(const plot_paper *paper, const char *const *names, guint count,
                           guint columns)
{
    size_t max = characters_in_line(paper) / columns - SYMBOL_WIDTH;
    guint rows =
        (guint)((paper->height_max - paper->height / 2) / centimetres(paper, line_height)) - 1;
    guint room = rows * columns;
    GArray *lines = legend_lines(names, count, max, false);
    if (lines->len > room) {
        g_array_unref(lines);
        lines = legend_lines(names, count, max, true);
    }
    if (lines->len > room) {
        legend_line rest = {.text = g_strdup_printf("and %u more", lines->len - room + 1)};
        g_array_set_size(lines, room - 1);
        g_array_append_val(lines, rest);
    }
    return lines;
}

static void append_position(plot *p, double left, double height)
{
    g_string_append(p->settings, " at screen ");
    plot_append(p->settings, left);
    g_string_append(p->settings, ", ");
    plot_append(p->settings, height);
}

/* The text, and before its first line the symbol of the series. */
static void append_line(plot *p, const legend_line *line, double left, double height)
{
    g_string_append(p->settings, "set label ");
    append_gnuplot_text(p->settings, line->text);
    append_position(p, left, height);
    g_string_append(p->settings, " left offset character 1, 0");
    if (line->series > 0) {
        g_string_append_printf(p->settings, " textcolor rgb series_colour(%u)", line->series);
    }
    if (line->is_first) {
        g_string_append(p->settings, "\nset label ''");
        append_position(p, left, height);
        g_string_append_printf(p->settings,
                               " point pointtype series_shape(%u) pointsize dot(0.7) "
                               "linecolor rgb series_colour(%u)",
                               line->series, line->series);
    }
    g_string_append_c(p->settings, '\n');
}

/* Returns the height of the legend, as a fraction of the figure, which becomes higher. */
static double append_legend(plot *p, const plot_paper *paper, const char *const *names, guint count,
                            size_t longest)
{
    const guint columns = count_columns(paper, longest);
    GArray *lines = make_legend(paper, names, count, columns);
    const guint rows = (lines->len + columns - 1) / columns;
    double line = centimetres(paper, line_height), all = line * (rows + 0.5);
    p->height = fmin(paper->height + all, paper->height_max);
    for (guint i = 0; i < lines->len; i++) {
        append_line(p, &g_array_index(lines, legend_line, i),
                    0.04 + legend_width * (i / rows) / columns,
                    line * (rows - i % rows) / p->height);
    }
    g_array_unref(lines);
    return all / p->height;
}

void plot_set_names(plot *p, const plot_paper *paper, const char *const *names,
                    const GPtrArray *series, bool needs_legend)
{
    guint count = series->len;
    glong longest = 0;
    for (guint i = 0; i < count; i++) {
        longest = MAX(longest, g_utf8_strlen(names[i], -1));
    }
    bool is_beside = !needs_legend &&
                     centimetres(paper, character * (double)longest) <= beside_max * paper->width;
    plot_set_colours(p, series);
    g_string_append_printf(p->settings, "series = %u\narray label[%u]\n", count, MAX(count, 1));
    for (guint i = 0; i < count; i++) {
        g_string_append_printf(p->settings, "label[%u] = ", i + 1);
        append_gnuplot_text(p->settings, is_beside ? names[i] : "");
        g_string_append_c(p->settings, '\n');
    }
    double legend = is_beside ? 0 : append_legend(p, paper, names, count, (size_t)longest);
    g_string_append_printf(p->settings, "longest = %ld\nlegend = ", is_beside ? longest : 0);
    plot_append(p->settings, legend);
    g_string_append_c(p->settings, '\n');
}
