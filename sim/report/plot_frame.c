/* Decides which parameter is on the x axis, and which cells form a line. */
#include "report/plot_internal.h"

#include "script/units.h"

#include <math.h>
#include <string.h>

G_DEFINE_QUARK(dasim - plot - error - quark, plot_error)

/* ------------------------------------------------------------------------------------ values */

double plot_axis_value(const plot_axis *axis, const char *value)
{
    dimension d;
    double number = 0;
    analysis_parse_number(value, &d, &number);
    return number / axis->scale;
}

char *plot_axis_title(const plot_axis *axis)
{
    return *axis->unit ? g_strdup_printf("%s (%s)", axis->name, axis->unit) : g_strdup(axis->name);
}

static gint by_value(gconstpointer a, gconstpointer b, gpointer axis)
{
    const char *first = *(const char *const *)a, *second = *(const char *const *)b;
    if (!((const plot_axis *)axis)->is_number) {
        return strcmp(first, second);
    }
    double left = plot_axis_value(axis, first), right = plot_axis_value(axis, second);
    return (left > right) - (left < right);
}

/* The values must have the same dimension, but 0 needs no unit. */
static void find_unit(plot_axis *axis)
{
    dimension common = DIMENSION_NUMBER, d;
    double max = 0, value;
    bool has_dimension = false;
    axis->is_number = true;
    for (guint i = 0; i < axis->values->len; i++) {
        bool fits = analysis_parse_number(axis->values->pdata[i], &d, &value) &&
                    (value == 0 || !has_dimension || common == d);
        axis->is_number &= fits;
        common = fits && value != 0 ? d : common;
        has_dimension |= fits && value != 0;
        max = fits ? MAX(max, value) : max;
    }
    axis->scale = 1;
    axis->unit = "";
    axis->is_time = common == DIMENSION_DURATION;
    if (axis->is_time) {
        number_unit unit = number_unit_for("ns", max / 2); /* "0 .. 1000 ms", not "0 .. 1 s" */
        axis->scale = unit.divisor;
        axis->unit = unit.name;
    } else if (common == DIMENSION_RATIO) {
        axis->scale = 1e7;
        axis->unit = "%";
    } else if (common == DIMENSION_BYTES || common == DIMENSION_RATE) {
        axis->unit = common == DIMENSION_BYTES ? "bytes" : "bytes/s";
    }
}

/* -------------------------------------------------------------------------------------- axes */

static const analysis_cell *cell_at(const plot_frame *f, guint i)
{
    return f->analysis->cells->pdata[g_array_index(f->cells, guint, i)];
}

static const char *parameter(const analysis_cell *c, const char *name)
{
    const char *value = analysis_parameter(c, name);
    return value ? value : "";
}

static void free_axis(void *data)
{
    plot_axis *axis = data;
    g_ptr_array_free(axis->values, TRUE);
    g_free(axis);
}

/* "1.1" and "1.10" can be two versions. They would have the same place on an axis of numbers. */
static bool has_equal_numbers(const plot_axis *axis)
{
    bool has = false;
    for (guint i = 1; i < axis->values->len && !*axis->unit; i++) {
        has |= by_value(&axis->values->pdata[i - 1], &axis->values->pdata[i],
                        (void *)(uintptr_t)axis) == 0;
    }
    return has;
}

static void add_axis(plot_frame *f, const char *name)
{
    plot_axis *axis = g_new0(plot_axis, 1);
    axis->name = name;
    axis->values = g_ptr_array_new();
    for (guint i = 0; i < f->cells->len; i++) {
        const char *value = parameter(cell_at(f, i), name);
        if (!g_ptr_array_find_with_equal_func(axis->values, value, g_str_equal, NULL)) {
            g_ptr_array_add(axis->values, (char *)(uintptr_t)value);
        }
    }
    if (axis->values->len < 2) {
        free_axis(axis);
        return;
    }
    find_unit(axis);
    g_ptr_array_sort_with_data(axis->values, by_value, axis);
    if (has_equal_numbers(axis)) {
        axis->is_number = false;
        g_ptr_array_sort_with_data(axis->values, by_value, axis);
    }
    g_ptr_array_add(f->axes, axis);
}

/* "2ms" is the same as "0.002s", "0.5" as "0.50", and "0" as "0%". */
static bool is_same_value(const char *a, const char *b)
{
    const double exact_max = 0x1p53; /* larger integers can differ although their doubles do not */
    dimension of_a, of_b;
    double x, y;
    return strcmp(a, b) == 0 ||
           (analysis_parse_number(a, &of_a, &x) && analysis_parse_number(b, &of_b, &y) && x == y &&
            fabs(x) < exact_max && (of_a == of_b || x == 0));
}

static const char *value_or_default(const analysis_cell *c, const char *name)
{
    const char *value = analysis_default(c, name);
    return value ? value : analysis_value(c, name);
}

/* Another spelling of a number without a unit counts only if no cell has the wanted one. */
static bool selects(const analysis *a, const char *name, const char *value, const char *wanted)
{
    dimension d;
    double number;
    bool does = is_same_value(value, wanted);
    if (does && strcmp(value, wanted) != 0 && analysis_parse_number(value, &d, &number) &&
        d == DIMENSION_NUMBER) {
        for (guint i = 0; i < a->cells->len && does; i++) {
            does = g_strcmp0(value_or_default(a->cells->pdata[i], name), wanted) != 0;
        }
    }
    return does;
}

/* The name in a NAME=VALUE of --where that no cell has, for g_free(); NULL: there is none. */
static char *unknown_name(const analysis *a, const char *const *where)
{
    for (size_t i = 0; where && where[i]; i++) {
        char *name = g_strndup(where[i], strcspn(where[i], "="));
        bool is_known = false;
        for (guint k = 0; k < a->cells->len; k++) {
            is_known |= value_or_default(a->cells->pdata[k], name) != NULL;
        }
        if (!is_known) {
            return name;
        }
        g_free(name);
    }
    return NULL;
}

/* `condition` is NAME=VALUE or NAME=VALUE,VALUE. A value can contain commas itself. */
static bool meets(const analysis *a, const analysis_cell *c, const char *condition)
{
    const char *wanted = strchr(condition, '=') + 1;
    char *name = g_strndup(condition, (gsize)(wanted - 1 - condition));
    const char *value = *wanted ? value_or_default(c, name) : parameter(c, name);
    char **parts = g_strsplit(wanted, ",", -1);
    bool does = value && selects(a, name, value, wanted);
    for (char **part = parts; value && *part; part++) {
        does |= selects(a, name, value, *part);
    }
    g_strfreev(parts);
    g_free(name);
    return does;
}

static bool any_meets(const analysis *a, const char *condition)
{
    bool does = false;
    for (guint i = 0; i < a->cells->len && !does; i++) {
        does = meets(a, a->cells->pdata[i], condition);
    }
    return does;
}

/* The first NAME=VALUE in the lists of --where that no cell has, for g_free(); NULL: none. */
static char *unknown_value(const analysis *a, const char *const *where)
{
    char *unknown = NULL;
    for (size_t i = 0; where && where[i] && unknown == NULL; i++) {
        const int size = (int)strcspn(where[i], "=") + 1;
        char **parts = g_strsplit(where[i] + size, ",", -1);
        uint32_t known = 0;
        for (char **part = parts; *part; part++) {
            char *condition = g_strdup_printf("%.*s%s", size, where[i], *part);
            known += any_meets(a, condition);
            if (unknown == NULL && !any_meets(a, condition)) {
                unknown = g_steal_pointer(&condition);
            }
            g_free(condition);
        }
        if (known == 0 && any_meets(a, where[i])) { /* it is one value with commas */
            g_clear_pointer(&unknown, g_free);
        }
        g_strfreev(parts);
    }
    return unknown;
}

bool plot_is_chosen(const analysis *a, const analysis_cell *c, const char *const *where)
{
    bool fits = true;
    for (size_t i = 0; fits && where && where[i]; i++) {
        fits = false;
        for (size_t k = 0; !fits && where[k]; k++) { /* those with the same name are alternatives */
            fits = strncmp(where[i], where[k], strcspn(where[i], "=") + 1) == 0 &&
                   meets(a, c, where[k]);
        }
    }
    return fits;
}

/* "10ms" and "0.01s" have the same place. */
static guint count_places(const plot_axis *axis)
{
    guint count = axis->is_number;
    for (guint i = 1; axis->is_number && i < axis->values->len; i++) {
        count += plot_axis_value(axis, axis->values->pdata[i - 1]) !=
                 plot_axis_value(axis, axis->values->pdata[i]);
    }
    return count;
}

/* The x axis is the parameter that the user chose, or the numeric one with the most values. */
static bool choose_x(plot_frame *f, GError **error)
{
    const char *wanted = f->choice->x;
    for (guint i = 0; i < f->axes->len; i++) {
        const plot_axis *axis = f->axes->pdata[i];
        if (wanted ? strcmp(axis->name, wanted) == 0
                   : count_places(axis) > (f->x ? count_places(f->x) : 1)) {
            f->x = axis;
        }
    }
    if (wanted && (f->x == NULL || !f->x->is_number)) {
        g_set_error(
            error, PLOT_ERROR, PLOT_ERROR_CHOICE,
            "--x is '%s', but must be a parameter that a sweep has set to several numbers%s",
            wanted,
            f->x && analysis_has_name(f->x->values, "")
                ? " in all cells; choose those that have it with --where"
                : "");
        return false;
    }
    return true;
}

/* ------------------------------------------------------------------------------------ series */

/* A value such as "raymond" speaks for itself, but "5ms" or "off" beside it does not. */
static bool needs_name(const plot_axis *axis, const char *value)
{
    static const char *const switches[] = {"true", "false", "on", "off", "yes", "no", NULL};
    bool needs = axis->is_number || axis->name[0] == '-' /* as in --chaos=all */ ||
                 *value == '\0' || g_strv_contains(switches, value);
    for (guint i = 0; i < axis->values->len; i++) {
        needs |= g_ascii_isdigit(*(const char *)axis->values->pdata[i]);
    }
    return needs;
}

char *plot_series_name(const plot_frame *f, const plot_axis *y, const analysis_cell *c)
{
    GString *name = g_string_new(NULL);
    const char *absent = NULL; /* names a line that has no value for any of its parameters */
    for (guint i = 0; i < f->axes->len; i++) {
        const plot_axis *axis = f->axes->pdata[i];
        const char *value = analysis_parameter(c, axis->name);
        if (axis == f->x || axis == y) {
            continue;
        }
        if (value == NULL) {
            absent = axis->name;
        } else {
            g_string_append(name, name->len > 0 ? " " : "");
            if (needs_name(axis, value)) {
                g_string_append_printf(name, "%s=", axis->name);
            }
            g_string_append(name, analysis_visible(value));
        }
    }
    if (name->len == 0 && g_strcmp0(absent, ANALYSIS_MODULES) == 0) {
        g_string_append(name, analysis_value(c, absent));
    } else if (name->len == 0 && absent) {
        g_string_append_printf(name, "without %s", absent);
    }
    return g_string_free(name, FALSE);
}

/* Finds or adds the series; takes `name`. */
static plot_series *series_called(plot_frame *f, char *name)
{
    for (guint i = 0; i < f->series->len; i++) {
        plot_series *series = f->series->pdata[i];
        if (strcmp(series->name, name) == 0) {
            g_free(name);
            return series;
        }
    }
    plot_series *series = g_new0(plot_series, 1);
    series->name = name;
    series->points = g_array_new(FALSE, FALSE, sizeof(plot_point));
    g_ptr_array_add(f->series, series);
    return series;
}

static gint by_x(gconstpointer a, gconstpointer b)
{
    const plot_point *first = a, *second = b;
    return (first->x > second->x) - (first->x < second->x);
}

static gint by_name(gconstpointer a, gconstpointer b)
{
    return strcmp((*(plot_series *const *)a)->name, (*(plot_series *const *)b)->name);
}

static void add_series(plot_frame *f)
{
    for (guint i = 0; i < f->cells->len; i++) {
        const analysis_cell *c = cell_at(f, i);
        plot_series *series = series_called(f, plot_series_name(f, NULL, c));
        plot_point point = {g_array_index(f->cells, guint, i),
                            f->x ? plot_axis_value(f->x, parameter(c, f->x->name)) : 0};
        const char *algorithm = c->algorithm ? c->algorithm : "";
        if (series->points->len == 0) {
            series->algorithm = algorithm;
        } else if (strcmp(series->algorithm, algorithm) != 0) {
            series->algorithm = "";
        }
        g_array_append_val(series->points, point);
    }
    for (guint i = 0; i < f->series->len; i++) {
        g_array_sort(((plot_series *)f->series->pdata[i])->points, by_x);
    }
    g_ptr_array_sort(f->series, by_name);
}

/* Names of parameters do not tell it: the scenario can have `nodes = 2 * param("groups", 3)`. */
static bool is_over_nodes(const plot_frame *f)
{
    bool grows = f->x != NULL;
    for (guint i = 0; i < f->series->len; i++) {
        const GArray *points = ((const plot_series *)f->series->pdata[i])->points;
        for (guint k = 1; k < points->len && grows; k++) {
            const plot_point *last = &g_array_index(points, plot_point, k - 1);
            const analysis_cell *before = f->analysis->cells->pdata[last->cell];
            const analysis_cell *after = f->analysis->cells->pdata[last[1].cell];
            grows = before->nodes < after->nodes;
        }
    }
    return grows;
}

static void free_series(void *data)
{
    plot_series *series = data;
    g_array_free(series->points, TRUE);
    g_free(series->name);
    g_free(series);
}

static bool has_range(const char *const *where)
{
    while (where && *where && strstr(*where, "..") == NULL) {
        where++;
    }
    return where && *where;
}

bool plot_frame_init(plot_frame *f, const analysis *a, const plot_choice *choice, GError **error)
{
    *f = (plot_frame){.analysis = a,
                      .choice = choice,
                      .paper = choice->paper ? choice->paper : plot_papers[0]};
    f->axes = g_ptr_array_new_with_free_func(free_axis);
    f->series = g_ptr_array_new_with_free_func(free_series);
    f->cells = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint i = 0; i < a->cells->len; i++) {
        if (plot_is_chosen(a, a->cells->pdata[i], choice->where)) {
            g_array_append_val(f->cells, i);
        }
    }
    char *unknown = f->cells->len == 0 ? unknown_name(a, choice->where) : NULL;
    if (unknown) {
        g_set_error(error, PLOT_ERROR, PLOT_ERROR_CHOICE,
                    "--where: '%s' is not a parameter of the scenario", unknown);
        g_free(unknown);
        return false;
    }
    if (f->cells->len == 0) {
        g_set_error(error, PLOT_ERROR, PLOT_ERROR_CHOICE,
                    "no run of the sweep has the parameter values of --where%s",
                    has_range(choice->where)
                        ? "; it takes no range, so write the values with commas"
                        : "");
        return false;
    }
    unknown = unknown_value(a, choice->where);
    if (unknown) {
        g_set_error(error, PLOT_ERROR, PLOT_ERROR_CHOICE, "--where: no run of the sweep has %s",
                    unknown);
        g_free(unknown);
        return false;
    }
    for (guint i = 0; i < a->varied->len; i++) {
        add_axis(f, a->varied->pdata[i]);
    }
    if (!choose_x(f, error)) {
        return false;
    }
    add_series(f);
    f->is_over_nodes = is_over_nodes(f);
    plot_choose_colours(f);
    return true;
}

void plot_frame_clear(plot_frame *f)
{
    g_ptr_array_free(f->axes, TRUE);
    g_ptr_array_free(f->series, TRUE);
    g_array_free(f->cells, TRUE);
}
