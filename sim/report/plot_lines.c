/* Means or shares with their intervals: lines over a parameter, or dots if none is a number. */
#include "report/plot_internal.h"

#include "sandbox/formula.h"
#include "text/escape.h"

#include <math.h>
#include <string.h>

typedef struct bounds {
    double min, max;  /* of the means and the published costs */
    double low, high; /* of the intervals, too */
} bounds;

static const bounds no_bounds = {INFINITY, -INFINITY, INFINITY, -INFINITY};

static void widen(bounds *b, double value)
{
    b->min = fmin(b->min, value);
    b->max = fmax(b->max, value);
    b->low = fmin(b->low, value);
    b->high = fmax(b->high, value);
}

/* Height of a line of text, as a fraction of the y axis. */
static double label_height(const plot_paper *paper)
{
    const double axis = 0.72; /* fraction of the height of the figure */
    return 1.2 * paper->points / (paper->height / 2.54 * 72 * axis);
}

/* The table has a block for each series: x, mean, low, high, runs. The first row is empty, so that
 * a series without values has a block too. */
static void begin_block(plot *p, guint index, const char *name)
{
    g_string_append(p->data, index > 0 ? "\n\n# " : "# ");
    append_visible(p->data, name);
    g_string_append(p->data, "\nNaN NaN NaN NaN 0\n");
}

/* Returns the mean, or NaN if the cell has no value. */
static double append_row(plot *p, double x, const plot_values *v, guint cell, bounds *b)
{
    estimate e = v->cells[cell];
    if (e.runs == 0) {
        return NAN;
    }
    double mean = e.value / v->divisor;
    double low = isfinite(e.low) ? e.low / v->divisor : mean;
    double high = isfinite(e.high) ? e.high / v->divisor : mean;
    const double columns[] = {x, mean, low, high};
    for (size_t i = 0; i < G_N_ELEMENTS(columns); i++) {
        plot_append(p->data, columns[i]);
        g_string_append_c(p->data, ' ');
    }
    g_string_append_printf(p->data, "%" G_GUINT64_FORMAT "\n", e.runs);
    widen(b, mean);
    b->low = fmin(b->low, low);
    b->high = fmax(b->high, high);
    return mean;
}

/* A title with more than `max` bytes has two lines. */
static void set_title(plot *p, const char *axis, const char *title, size_t max)
{
    const char *end = plot_line_end(title, strlen(title) > max ? strlen(title) * 2 / 3 : max);
    char *first = g_strndup(title, (gsize)(end - title));
    g_string_append_printf(p->settings, "set %slabel ", axis);
    append_gnuplot_text(p->settings, first);
    if (*end) {
        g_string_append(p->settings, " . \"\\n\" . ");
        append_gnuplot_text(p->settings, end + 1);
    }
    g_string_append_c(p->settings, '\n');
    g_free(first);
}

/* The range of an axis that has room for all intervals. A logarithmic axis cannot show an interval
 * down to 0; it ends a little below the smallest mean. */
static bounds with_margin(const plot_values *v, bounds b, bool is_logarithmic)
{
    if (v->metric == NULL) {
        return (bounds){.min = 0, .max = fmin(b.high * 1.05, 100)};
    }
    if (is_logarithmic) {
        double low = b.low > b.min / 10 ? b.low : b.min;
        return (bounds){.min = low / 1.3, .max = b.high * 1.3};
    }
    double low = b.min >= 0 ? fmax(b.low, 0) : b.low;
    double min = low >= 0 && low < b.high / 2 ? 0 : low;
    double margin = b.high > min ? (b.high - min) / 20 : b.high != 0 ? fabs(b.high) / 2 : 1;
    return (bounds){.min = min == 0 ? 0 : min - margin, .max = b.high + margin};
}

/* Equal means are drawn only if the user has chosen their figure. */
static bool is_worth_drawing(const plot_frame *f, const analysis_metric *m, bounds b)
{
    return b.min < b.max ||
           (b.min == b.max && (m == NULL || g_strcmp0(f->choice->only, m->kind->name) == 0));
}

/* ----------------------------------------------------------------------------- published costs */

typedef struct published {
    guint series;     /* from 1 */
    const char *when; /* "always", "isolated" or "saturated" */
    GString *rows;
} published;

bool plot_has_module_of(catalogue *modules, const analysis_cell *c)
{
    const char *file = catalogue_file(modules, c->algorithm);
    char *contents;
    gsize size;
    if (file == NULL || c->builds == NULL || !g_file_get_contents(file, &contents, &size, NULL)) {
        return false;
    }
    char digits[33];
    digest_text(digest_of(contents, size), digits);
    g_free(contents);
    return strstr(c->builds, digits) != NULL;
}

/* Rows of x and the value of the formula. Returns their number. */
static guint append_formula(const plot_frame *f, const plot_series *series,
                            const dasim_algorithm *a, const dasim_cost *cost, GString *rows,
                            bounds *b)
{
    const bool is_of_user = catalogue_is_from_elsewhere(f->choice->modules, series->algorithm);
    bool is_saturated = strcmp(cost->when, "saturated") == 0;
    bool is_isolated = strcmp(cost->when, "isolated") == 0;
    formula *parsed = formula_new(cost->formula, NULL);
    guint count = series->points->len;
    guint third = MAX((count + 2) / 3, 2); /* a line needs two points */
    guint added = 0;
    double value;
    for (guint i = 0; parsed && i < count; i++) {
        const plot_point *point = &g_array_index(series->points, plot_point, i);
        const analysis_cell *c = f->analysis->cells->pdata[point->cell];
        /* Over the think time, a system is saturated at the left end, isolated at the right end. */
        bool applies = f->is_over_nodes || !(is_saturated || is_isolated) ||
                       (is_saturated ? i < third : i + third >= count);
        /* A client that waits for one of its resources does not compete for the others. */
        applies &= is_saturated ? c->together == 1 : c->together > 0;
        applies &= c->has_defaults; /* with other parameters, it can be another algorithm */
        applies &= !is_of_user || plot_has_module_of(f->choice->modules, c);
        const int64_t n = (int64_t)c->nodes - algorithm_has_coordinator(a);
        applies &= formula_applies(cost->formula, n);
        if (applies && n > 0 && formula_value(parsed, n, 1, 0, &value, NULL)) {
            value *= c->together; /* formulas are for one resource */
            plot_append(rows, point->x);
            g_string_append_c(rows, ' ');
            plot_append(rows, value);
            g_string_append_c(rows, '\n');
            widen(b, value);
            added++;
        }
    }
    formula_free(parsed);
    return added;
}

/* Only numbers of messages: times also depend on delays that the formula does not fix. */
static bool fits(const plot_frame *f, const dasim_cost *cost, const analysis_metric *m)
{
    bool has_load = f->is_over_nodes || (f->x->is_time && strcmp(f->x->name, "think") == 0);
    return *m->kind->unit == '\0' && strcmp(cost->metric, m->kind->title) == 0 &&
           (strcmp(cost->when, "always") == 0 ||
            (has_load &&
             (strcmp(cost->when, "saturated") == 0 || strcmp(cost->when, "isolated") == 0)));
}

static GArray *published_costs(const plot_frame *f, const analysis_metric *m, bounds *b)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(published));
    for (guint i = 0; m && f->choice->modules && i < f->series->len; i++) {
        const plot_series *series = f->series->pdata[i];
        const dasim_algorithm *a =
            *series->algorithm ? catalogue_load(f->choice->modules, series->algorithm, NULL) : NULL;
        for (const dasim_cost *cost = a ? a->costs : NULL; cost && cost->metric; cost++) {
            published line = {i + 1, cost->when, g_string_new(NULL)};
            bounds wider = *b;
            if (fits(f, cost, m) && append_formula(f, series, a, cost, line.rows, &wider) > 1) {
                *b = wider;
                g_array_append_val(all, line);
            } else {
                g_string_free(line.rows, TRUE);
            }
        }
    }
    return all;
}

/* The legend names each load that occurs once, in the order of the lines. */
static void append_published(plot *p, GArray *all)
{
    GPtrArray *loads = g_ptr_array_new();
    /* gnuplot reads the first elements even if no line uses them. */
    g_string_append_printf(p->settings,
                           "published = %u\narray published_series[%u]\narray published_load[%u]\n"
                           "published_series[1] = 1\npublished_load[1] = 1\narray load[%u]\n",
                           all->len, MAX(all->len, 1), MAX(all->len, 1), MAX(all->len, 1));
    for (guint i = 0; i < all->len; i++) {
        const published *line = &g_array_index(all, published, i);
        guint load;
        if (!g_ptr_array_find_with_equal_func(loads, line->when, g_str_equal, &load)) {
            load = loads->len;
            g_ptr_array_add(loads, (void *)(uintptr_t)line->when);
            bool is_always = strcmp(line->when, "always") == 0;
            g_string_append_printf(p->settings, "load[%u] = 'published cost%s%s'\n", load + 1,
                                   is_always ? "" : ", ", is_always ? "" : line->when);
        }
        g_string_append_printf(p->settings, "published_series[%u] = %u\npublished_load[%u] = %u\n",
                               i + 1, line->series, i + 1, load + 1);
        g_string_append_printf(p->data, "\n\n# published, series %u, %s\n%s", line->series,
                               line->when, line->rows->str);
        g_string_free(line->rows, TRUE);
    }
    g_string_append_printf(p->settings, "loads = %u\n", loads->len);
    g_ptr_array_free(loads, TRUE);
    g_array_free(all, TRUE);
}

/* --------------------------------------------------------------------------------------- lines */

/* Position of a value on the y axis, 0 .. 1. */
static double height_of(double value, bounds axis, bool is_logarithmic)
{
    return is_logarithmic ? log(value / axis.min) / log(axis.max / axis.min)
                          : (value - axis.min) / (axis.max - axis.min);
}

/* Each line has its name at its right end, `last`. A thin line leads from the end of the line, at
 * height from[], to a label that had to move, at height to[]. If a line ends before the right
 * edge, its name could seem to belong to another one; then all names form a legend. */
static void set_names(const plot_frame *f, plot *p, const double *last, bool has_early_end,
                      bounds axis, bool is_logarithmic)
{
    guint count = f->series->len, shown = 0;
    const char **names = g_new(const char *, count);
    double *heights = g_new(double, count);
    for (guint i = 0; i < count; i++) {
        names[i] = isnan(last[i]) ? "" : ((const plot_series *)f->series->pdata[i])->name;
        if (!isnan(last[i])) {
            heights[shown++] = height_of(last[i], axis, is_logarithmic);
        }
    }
    plot_separate(heights, shown, label_height(f->paper));
    plot_set_names(p, f->paper, names, f->series, has_early_end);
    g_string_append_printf(p->settings, "array from[%u]\narray to[%u]\n", count, count);
    shown = 0;
    for (guint i = 0; i < count; i++) {
        bool is_shown = !isnan(last[i]);
        g_string_append_printf(p->settings, "from[%u] = ", i + 1);
        plot_append(p->settings, is_shown ? height_of(last[i], axis, is_logarithmic) : 0);
        g_string_append_printf(p->settings, "; to[%u] = ", i + 1);
        plot_append(p->settings, is_shown ? heights[shown++] : 0);
        g_string_append_c(p->settings, '\n');
    }
    g_free(heights);
    g_free(names);
}

static void set_x_axis(const plot_frame *f, plot *p)
{
    const GPtrArray *values = f->x->values;
    double min = plot_axis_value(f->x, values->pdata[0]);
    double max = plot_axis_value(f->x, values->pdata[values->len - 1]);
    bool is_wide = values->len > 2 && plot_is_wide(min, max);
    char *title = plot_axis_title(f->x);
    set_title(p, "x", title, SIZE_MAX);
    plot_set_range(p, "x", min, max, is_wide);
    if (is_wide && f->is_over_nodes) { /* usually powers of two */
        g_string_append(p->settings, "set logscale x 2\n");
    } else if (f->is_over_nodes && max - min < 10) { /* there are no 3.5 nodes */
        g_string_append(p->settings, "set xtics 1\n");
    }
    const double span = max - min, largest = fmax(fabs(min), fabs(max));
    const bool is_usual = !is_wide && span >= largest * 1e-3 && span > 0;
    const int decimals =
        is_usual && span < 10 && !f->is_over_nodes ? 2 - (int)floor(log10(span)) : 0;
    g_string_append_printf(p->settings, "x_digits = %d\nx_least = %d\nx_span = ",
                           MIN(1 + (int)log10(fmax(largest, 1)) + decimals, 8), f->is_over_nodes);
    plot_append(p->settings, is_usual ? span : 0);
    g_string_append_c(p->settings, '\n');
    g_free(title);
}

/* Is the x axis linear only because of a 0? Its steps are then so long that straight lines on a
 * logarithmic y axis would show proportional growth as exponential. */
static bool is_wide_but_for_zero(const plot_frame *f)
{
    const GPtrArray *values = f->x->values;
    return values->len > 2 && plot_axis_value(f->x, values->pdata[0]) == 0 &&
           plot_is_wide(plot_axis_value(f->x, values->pdata[1]),
                        plot_axis_value(f->x, values->pdata[values->len - 1]));
}

bool plot_lines(const plot_frame *f, const plot_values *v, plot *p)
{
    double *last = g_new(double, f->series->len);
    bounds b = no_bounds;
    const double right = plot_axis_value(f->x, f->x->values->pdata[f->x->values->len - 1]);
    bool has_early_end = false;
    g_string_append_printf(p->settings, "array has_bars[%u]\n", f->series->len);
    for (guint i = 0; i < f->series->len; i++) {
        const plot_series *series = f->series->pdata[i];
        begin_block(p, i, series->name);
        last[i] = NAN;
        guint rows = 0;
        bool follows_gap = false, has_gap = false;
        double end = right;
        for (guint k = 0; k < series->points->len; k++) {
            const plot_point *point = &g_array_index(series->points, plot_point, k);
            const bool has_value = v->cells[point->cell].runs > 0;
            if (has_value && follows_gap) { /* a line would suggest a value for that cell */
                g_string_append(p->data, "\n");
                has_gap = true;
            }
            follows_gap = !has_value && rows > 0;
            double mean = append_row(p, point->x, v, point->cell, &b);
            last[i] = isnan(mean) ? last[i] : mean;
            end = isnan(mean) ? end : point->x;
            rows += !isnan(mean);
        }
        has_early_end |= end < right && f->series->len > 1;
        g_string_append_printf(p->settings, "has_bars[%u] = %d\n", i + 1, rows == 1 || has_gap);
    }
    bool is_drawn = is_worth_drawing(f, v->metric, b);
    if (is_drawn) {
        append_published(p, published_costs(f, v->metric, &b));
        bool is_logarithmic = v->metric && plot_is_wide(b.min, b.max) && !is_wide_but_for_zero(f);
        bounds axis = with_margin(v, b, is_logarithmic);
        set_x_axis(f, p);
        /* A character is about half as wide as a line is high. */
        set_title(p, "y", v->title, (size_t)(2 / label_height(f->paper)));
        plot_set_range(p, "y", axis.min, axis.max, is_logarithmic);
        set_names(f, p, last, has_early_end, axis, is_logarithmic);
    }
    g_free(last);
    return is_drawn;
}

/* ---------------------------------------------------------------------------------------- dots */

bool plot_dots(const plot_frame *f, const plot_values *v, plot *p)
{
    bounds b = no_bounds;
    const char **names = g_new(const char *, f->series->len);
    for (guint i = 0; i < f->series->len; i++) {
        const plot_series *series = f->series->pdata[i];
        names[i] = series->name;
        begin_block(p, i, series->name);
        guint cell = g_array_index(series->points, plot_point, 0).cell;
        append_row(p, i + 1, v, cell, &b);
    }
    bool is_drawn = is_worth_drawing(f, v->metric, b);
    if (is_drawn) {
        bounds axis = with_margin(v, b, false);
        plot_set_names(p, f->paper, names, f->series, false);
        plot_set(p, "dot_name", v->metric ? "mean" : "share");
        set_title(p, "x", v->title, SIZE_MAX);
        plot_set_range(p, "x", axis.min, axis.max, false);
    }
    g_free(names);
    return is_drawn;
}
