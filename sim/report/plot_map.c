/* Maps: a metric over two numeric parameters, as a field of coloured cells with their values. If
 * further parameters differ, each of their combinations has its own map. */
#include "report/plot_internal.h"
#include "text/escape.h"

#include <math.h>
#include <string.h>

enum { DIGITS_MIN = 3, DIGITS_MAX = 6 };

static const plot_axis *vertical_axis(const plot_frame *f)
{
    for (guint i = 0; i < f->axes->len; i++) {
        const plot_axis *axis = f->axes->pdata[i];
        if (axis != f->x && axis->is_number) {
            return axis;
        }
    }
    return NULL;
}

static const char *parameter(const plot_frame *f, guint cell, const plot_axis *axis)
{
    const char *value = analysis_parameter(f->analysis->cells->pdata[cell], axis->name);
    return value ? value : "";
}

static char *other_parameters(const plot_frame *f, const plot_axis *y, guint cell)
{
    return plot_series_name(f, y, f->analysis->cells->pdata[cell]);
}

/* The index of the cell's value on the axis; the number of values if it has none of them. */
static guint index_on(const plot_frame *f, const plot_axis *axis, guint cell)
{
    guint index;
    return g_ptr_array_find_with_equal_func(axis->values, parameter(f, cell, axis), g_str_equal,
                                            &index)
               ? index
               : axis->values->len;
}

/* The means of a metric, row by row; NaN where there is no value. To be freed. */
static double *values_of(const plot_frame *f, const analysis_metric *m, const plot_axis *y,
                         const char *others)
{
    gsize columns = f->x->values->len, count = columns * y->values->len;
    double *values = g_new(double, count);
    for (gsize i = 0; i < count; i++) {
        values[i] = NAN;
    }
    for (guint i = f->cells->len; i-- > 0;) { /* of cells at the same place, the first counts */
        guint cell = g_array_index(f->cells, guint, i);
        char *name = other_parameters(f, y, cell);
        if (g_str_equal(name, others) && analysis_has_values(&m->cells[cell])) {
            guint column = index_on(f, f->x, cell), row = index_on(f, y, cell);
            if (column < columns && row < y->values->len) {
                values[row * columns + column] = analysis_mean(&m->cells[cell]).value;
            }
        }
        g_free(name);
    }
    return values;
}

/* How many digits show that the values differ; more than DIGITS_MAX if they are nearly equal. */
static int digits_for(double min, double max)
{
    int digits = DIGITS_MIN;
    for (double unit = 0.01 * fmax(fabs(min), fabs(max));
         digits <= DIGITS_MAX && !(max - min > unit); unit /= 10) {
        digits++;
    }
    return digits;
}

/* Column, row, value, and the value as it is printed. Returns the length of this text. */
static size_t append_cell(plot *p, guint column, guint row, double value, int digits)
{
    char text[G_ASCII_DTOSTR_BUF_SIZE], format[8];
    g_string_append_printf(p->data, "%u %u ", column, row);
    if (isnan(value)) {
        g_string_append(p->data, "NaN -\n");
        return 1;
    }
    plot_append(p->data, value);
    g_snprintf(format, sizeof format, "%%.%dg", digits);
    if (strchr(g_ascii_formatd(text, sizeof text, format, value), '+')) { /* as in 1e+03 */
        g_ascii_formatd(text, sizeof text, "%.0f", value);
    }
    g_string_append_printf(p->data, " %s\n", text);
    return strlen(text);
}

/* Also sets the variable value_longest. */
static void append_cells(plot *p, const double *values, guint columns, guint rows, int digits)
{
    size_t longest = 0;
    for (guint row = 0; row < rows; row++) {
        for (guint column = 0; column < columns; column++) {
            const size_t length = append_cell(p, column, row, *values++, digits);
            longest = MAX(longest, length);
        }
        g_string_append_c(p->data, '\n');
    }
    g_string_append_printf(p->settings, "value_longest = %zu\n", longest);
}

/* Also sets the variables NAME_count and NAME_longest, the characters of the longest label. */
static void set_axis(plot *p, const char *name, const plot_axis *axis)
{
    gsize longest = 0;
    char *title = plot_axis_title(axis);
    g_string_append_printf(p->settings, "set %slabel ", name);
    append_gnuplot_text(p->settings, title);
    g_string_append_printf(p->settings, "\nset %stics (", name);
    for (guint i = 0; i < axis->values->len; i++) {
        g_string_append(p->settings, i > 0 ? ", '" : "'");
        const gsize begin = p->settings->len;
        plot_append(p->settings, plot_axis_value(axis, axis->values->pdata[i]));
        longest = MAX(longest, p->settings->len - begin);
        g_string_append_printf(p->settings, "' %u", i);
    }
    g_string_append_printf(p->settings, ")\n%s_longest = %zu\n%s_count = %u\n", name, longest, name,
                           axis->values->len);
    plot_set_range(p, name, -0.5, axis->values->len - 0.5, false);
    g_free(title);
}

/* The line below the title counts only the runs of this map. */
static plot *new_map(const plot_frame *f, const analysis_metric *m, const plot_axis *y,
                     const char *others, const char *name)
{
    plot_frame part = *f;
    part.cells = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint i = 0; i < f->cells->len; i++) {
        guint cell = g_array_index(f->cells, guint, i);
        char *combination = other_parameters(f, y, cell);
        if (strcmp(combination, others) == 0) {
            g_array_append_val(part.cells, cell);
        }
        g_free(combination);
    }
    plot *p = plot_new(&part, m, name, "map.gp");
    g_array_free(part.cells, TRUE);
    return p;
}

static void add_map(const plot_frame *f, const analysis_metric *m, const plot_axis *y,
                    const char *others, GPtrArray *out)
{
    number_unit unit = plot_unit(f, m);
    GString *name = g_string_new(m->kind->name);
    g_string_append(name, *others ? "_map_" : "_map");
    append_file_name(name, others);
    g_string_truncate(name, MIN(name->len, NAME_MAX_BYTES)); /* plot.c numbers equal names */
    char *metric = plot_title(m, unit);
    char *title = g_strdup_printf("%s%s%s", others, *others ? ": " : "", metric);
    plot *p = new_map(f, m, y, others, name->str);
    double min = INFINITY, max = -INFINITY, *values = values_of(f, m, y, others);
    for (gsize i = 0; i < (gsize)y->values->len * f->x->values->len; i++) {
        values[i] /= unit.divisor;
        min = fmin(min, values[i]);
        max = fmax(max, values[i]);
    }
    const int digits = digits_for(min, max);
    append_cells(p, values, f->x->values->len, y->values->len, digits);
    set_axis(p, "x", f->x);
    set_axis(p, "y", y);
    plot_set(p, "metric", title);
    bool is_wide = plot_is_wide(min, max);
    plot_set_range(p, "cb", min, max, is_wide);
    if (is_wide) { /* gnuplot would print powers of ten only, often a single one */
        const double ticks[] = {min, sqrt(min * max), max};
        for (size_t i = 0; i < G_N_ELEMENTS(ticks); i++) {
            char text[G_ASCII_DTOSTR_BUF_SIZE];
            g_ascii_formatd(text, sizeof text, "%.3g", ticks[i]);
            g_string_append_printf(p->settings, "%s'%s' ", i > 0 ? ", " : "set cbtics (", text);
            plot_append(p->settings, ticks[i]);
        }
        g_string_append(p->settings, ")\n");
    }
    const double dark = 0.75; /* fraction of the colours; darker cells have white text */
    g_string_append(p->settings, "dark = ");
    plot_append(p->settings, is_wide ? min * pow(max / min, dark) : min + dark * (max - min));
    g_string_append_c(p->settings, '\n');
    if (digits <= DIGITS_MAX) {
        g_ptr_array_add(out, p);
    } else {
        plot_free(p);
    }
    g_free(values);
    g_free(title);
    g_free(metric);
    g_string_free(name, TRUE);
}

void plot_map(const plot_frame *f, const analysis_metric *m, GPtrArray *out)
{
    const plot_axis *y = vertical_axis(f);
    GPtrArray *combinations = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; f->x && y && i < f->cells->len; i++) {
        char *others = other_parameters(f, y, g_array_index(f->cells, guint, i));
        if (g_ptr_array_find_with_equal_func(combinations, others, g_str_equal, NULL)) {
            g_free(others);
        } else {
            g_ptr_array_add(combinations, others);
        }
    }
    for (guint i = 0; i < combinations->len; i++) {
        add_map(f, m, y, combinations->pdata[i], out);
    }
    g_ptr_array_free(combinations, TRUE);
}
