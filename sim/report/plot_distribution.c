/* Distributions: all values of a metric, not only their mean. */
#include "report/plot_internal.h"
#include "text/escape.h"

#include <math.h>

enum { MILLION = 1000000 };

/* Ten steps for each decade of the tail, up to 1 in 10,000. */
static uint32_t next_quantile(uint32_t ppm)
{
    uint32_t left = MILLION - ppm, step = 10000;
    while (step > 1 && step * 20 > left) {
        step /= 10;
    }
    return ppm + step;
}

typedef struct stairs {
    plot *p;
    const histogram *values;
    double divisor, fraction; /* of the values so far */
} stairs;

/* The line goes up to part / whole of the values, at the smallest value that has this fraction. */
static void append_step(stairs *s, uint64_t part, uint64_t whole)
{
    int64_t value = histogram_quantile(s->values, (uint32_t)(part * MILLION / whole));
    double fraction = (double)part / (double)whole;
    const double corners[] = {s->fraction, fraction};
    for (size_t i = 0; i < G_N_ELEMENTS(corners); i++) {
        plot_append(s->p->data, (double)value / s->divisor);
        g_string_append_c(s->p->data, ' ');
        plot_append(s->p->data, corners[i]);
        g_string_append_c(s->p->data, '\n');
    }
    s->fraction = fraction;
}

/* Quantiles while there are ten larger values; then the largest values, one by one. */
static void append_values(plot *p, const histogram *h, double divisor)
{
    uint64_t count = histogram_count(h);
    stairs s = {p, h, divisor, 0};
    for (uint32_t ppm = next_quantile(0); quantile_is_known(count, ppm); ppm = next_quantile(ppm)) {
        append_step(&s, ppm, MILLION);
    }
    uint64_t shown = (uint64_t)(s.fraction * (double)count);
    for (uint64_t i = shown + 1; i <= count; i++) {
        append_step(&s, i, count);
    }
}

/* G_MAXUINT: the series has no cell with this value of the x axis. */
static guint cell_at(const plot_frame *f, const plot_series *series, const char *x)
{
    for (guint i = 0; i < series->points->len; i++) {
        const plot_point *point = &g_array_index(series->points, plot_point, i);
        if (x == NULL || point->x == plot_axis_value(f->x, x)) {
            return point->cell;
        }
    }
    return G_MAXUINT;
}

static bool varies_at(const plot_frame *f, const analysis_metric *m, const char *x)
{
    bool has = false;
    for (guint i = 0; i < f->series->len; i++) {
        const guint cell = cell_at(f, f->series->pdata[i], x);
        const histogram *h = cell == G_MAXUINT ? NULL : m->cells[cell].merged;
        has |= h && histogram_count(h) > 0 && histogram_min(h) < histogram_max(h);
    }
    return has;
}

/* A distribution has no room for the parameter of the x axis. So it shows the middle value, or else
 * the next one at which the metric varies. NULL: there is no x axis. */
static const char *shown_x(const plot_frame *f, const analysis_metric *m)
{
    const guint count = f->x ? f->x->values->len : 0;
    const char *x = NULL;
    for (guint i = 0; i < count && (x == NULL || !varies_at(f, m, x)); i++) {
        x = f->x->values->pdata[((count - 1) / 2 + i) % count];
    }
    return x;
}

/* The line below the title counts only the runs of the cells that the figure shows. */
static plot *new_plot(const plot_frame *f, const analysis_metric *m, const char *name,
                      const char *x)
{
    plot_frame shown = *f;
    shown.cells = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint i = 0; i < f->series->len; i++) {
        guint cell = cell_at(f, f->series->pdata[i], x);
        if (cell != G_MAXUINT) {
            g_array_append_val(shown.cells, cell);
        }
    }
    plot *p = plot_new(&shown, m, name, "distribution.gp");
    g_array_free(shown.cells, TRUE);
    return p;
}

void plot_distribution(const plot_frame *f, const analysis_metric *m, GPtrArray *out)
{
    number_unit unit = plot_unit(f, m);
    char *name = g_strdup_printf("%s_distribution", m->kind->name), *metric = plot_title(m, unit);
    GString *title = g_string_new(metric);
    GPtrArray *labels = g_ptr_array_new(), *drawn = g_ptr_array_new();
    const char *x = shown_x(f, m);
    plot *p = new_plot(f, m, name, x);
    double min = INFINITY, max = 0;
    for (guint i = 0; i < f->series->len; i++) {
        const plot_series *series = f->series->pdata[i];
        guint cell = cell_at(f, series, x);
        const histogram *h = cell == G_MAXUINT ? NULL : m->cells[cell].merged;
        if (h && histogram_count(h) > 0) {
            g_string_append(p->data, labels->len > 0 ? "\n\n# " : "# ");
            append_visible(p->data, series->name);
            g_string_append_c(p->data, '\n');
            append_values(p, h, unit.divisor);
            g_ptr_array_add(labels, series->name);
            g_ptr_array_add(drawn, (void *)(uintptr_t)series);
            /* The smallest 1 % would take half of a logarithmic axis. */
            min = fmin(min, (double)histogram_quantile(h, MILLION / 100) / unit.divisor);
            max = fmax(max, (double)histogram_max(h) / unit.divisor);
        }
    }
    if (x) {
        g_string_append_printf(title, ", %s = %s", f->x->name, x);
    }
    plot_set(p, "metric", title->str);
    plot_set_names(p, f->paper, (const char *const *)labels->pdata, drawn, false);
    bool is_wide = plot_is_wide(min, max);
    plot_set_range(p, "x", is_wide ? min : 0, max, is_wide);
    if (varies_at(f, m, x)) { /* otherwise the means say everything */
        g_ptr_array_add(out, p);
    } else {
        plot_free(p);
    }
    g_ptr_array_free(drawn, TRUE);
    g_ptr_array_free(labels, TRUE);
    g_string_free(title, TRUE);
    g_free(metric);
    g_free(name);
}
