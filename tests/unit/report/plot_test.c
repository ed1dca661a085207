/* Positions of labels, choice of the axes and lines of a figure. */
#include "report/plot_internal.h"
#include "report/tables.h"

#include <criterion/criterion.h>
#include <math.h>
#include <string.h>

/* Pseudo-random, 0 .. 1. */
static double draw(uint64_t *state)
{
    *state = *state * 6364136223846793005u + 1442695040888963407u;
    return (double)(*state >> 40) / (double)(1 << 24);
}

Test (plot, labels_never_overlap_and_stay_in_the_figure) {
    uint64_t state = 1;
    for (int round = 0; round < 2000; round++) {
        double heights[12], before[12];
        size_t count = 1 + (size_t)(draw(&state) * 12);
        double same = draw(&state);
        for (size_t i = 0; i < count; i++) {
            before[i] = heights[i] = round % 2 ? draw(&state) : same;
        }
        plot_separate(heights, count, 0.05);
        for (size_t i = 0; i < count; i++) {
            cr_assert(heights[i] >= -1e-9 && heights[i] <= 1 + 1e-9, "%f", heights[i]);
            for (size_t k = 0; k < count; k++) {
                double distance = heights[i] - heights[k];
                cr_assert(i == k || fabs(distance) >= 0.05 - 1e-9);
                cr_assert(before[i] >= before[k] || heights[i] < heights[k], "order");
            }
        }
    }
}

Test (plot, labels_that_do_not_overlap_do_not_move) {
    double heights[] = {0.9, 0.1, 0.5};
    plot_separate(heights, 3, 0.05);
    cr_expect_float_eq(heights[0], 0.9, 1e-9);
    cr_expect_float_eq(heights[1], 0.1, 1e-9);
    cr_expect_float_eq(heights[2], 0.5, 1e-9);
}

Test (plot, two_labels_that_overlap_move_by_the_same_distance) {
    double heights[] = {0.5, 0.51};
    plot_separate(heights, 2, 0.05);
    cr_expect_float_eq(heights[0], 0.48, 1e-9);
    cr_expect_float_eq(heights[1], 0.53, 1e-9);
}

/* Number of texts in a title. */
static int title_lines(const char *paper, const char *title, const char *details)
{
    GString *text = g_string_new(NULL);
    int lines = 0;
    for (size_t i = 0; plot_papers[i]; i++) {
        if (strcmp(plot_papers[i]->name, paper) == 0) {
            plot_append_title(text, plot_papers[i], title, details);
        }
    }
    for (const char *at = text->str; (at = strstr(at, "set label ")); at++) {
        lines++;
    }
    g_string_free(text, TRUE);
    return lines;
}

Test (plot, a_title_takes_as_many_lines_as_the_paper_needs) {
    const char *question = "What does a central lock cost when its clients sit in ten cloud "
                           "regions all over the world?";
    cr_expect_eq(title_lines("page", question, ""), 2);
    cr_expect_eq(title_lines("page", question, "seed 1"), 3);
    cr_expect_eq(title_lines("column", question, ""), 3);
    cr_expect_eq(title_lines("page", "", ""), 0);
}

Test (plot, a_wide_range_is_logarithmic) {
    cr_expect(plot_is_wide(1, 21));
    cr_expect_not(plot_is_wide(1, 20));
    cr_expect_not(plot_is_wide(0, 1000));
}

/* ------------------------------------------------------------------------------------- a sweep */

static analysis_cell *cell(const char *algorithm, const char *think)
{
    analysis_cell *c = g_new0(analysis_cell, 1);
    c->parameters = g_ptr_array_new();
    c->defaults = g_ptr_array_new();
    c->algorithm = (char *)(uintptr_t)algorithm;
    const char *const all[] = {"algorithm", algorithm, "think", think};
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        g_ptr_array_add(c->parameters, (char *)(uintptr_t)all[i]);
    }
    return c;
}

static analysis *two_by_three(void)
{
    static const char *const algorithms[] = {"raymond", "coordinator"};
    static const char *const thinks[] = {"10s", "20ms", "0"};
    analysis *a = g_new0(analysis, 1);
    a->question = "?";
    a->cells = g_ptr_array_new();
    a->metrics = g_ptr_array_new();
    a->varied = g_ptr_array_new();
    for (size_t i = 0; i < 6; i++) {
        g_ptr_array_add(a->cells, cell(algorithms[i / 3], thinks[i % 3]));
    }
    g_ptr_array_add(a->varied, "algorithm");
    g_ptr_array_add(a->varied, "think");
    return a;
}

static void free_analysis(analysis *a)
{
    for (guint i = 0; i < a->cells->len; i++) {
        g_ptr_array_free(((analysis_cell *)a->cells->pdata[i])->parameters, TRUE);
        g_ptr_array_free(((analysis_cell *)a->cells->pdata[i])->defaults, TRUE);
        g_free(a->cells->pdata[i]);
    }
    g_ptr_array_free(a->cells, TRUE);
    g_ptr_array_free(a->metrics, TRUE);
    g_ptr_array_free(a->varied, TRUE);
    g_free(a);
}

Test (plot, the_numeric_parameter_is_the_x_axis_in_ascending_order) {
    analysis *a = two_by_three();
    plot_choice choice = {0};
    plot_frame f;
    cr_assert(plot_frame_init(&f, a, &choice, NULL));
    cr_assert_str_eq(f.x->name, "think");
    cr_expect_str_eq(f.x->unit, "s");
    cr_assert_eq(f.series->len, 2);
    const plot_series *first = f.series->pdata[0];
    cr_expect_str_eq(first->name, "coordinator");
    cr_assert_eq(first->points->len, 3);
    const double expected[] = {0, 0.02, 10};
    for (guint i = 0; i < 3; i++) {
        cr_expect_float_eq(g_array_index(first->points, plot_point, i).x, expected[i], 1e-12);
        cr_expect_eq(g_array_index(first->points, plot_point, i).cell, 5 - i);
    }
    plot_frame_clear(&f);
    free_analysis(a);
}

Test (plot, where_selects_cells_and_x_must_be_numeric) {
    analysis *a = two_by_three();
    const char *const where[] = {"algorithm=raymond", NULL};
    plot_choice choice = {.where = where};
    GError *error = NULL;
    plot_frame f;
    cr_assert(plot_frame_init(&f, a, &choice, NULL));
    cr_expect_eq(f.series->len, 1);
    cr_expect_str_eq(((plot_series *)f.series->pdata[0])->name, "");
    plot_frame_clear(&f);
    choice = (plot_choice){.x = "algorithm"};
    cr_expect_not(plot_frame_init(&f, a, &choice, &error));
    cr_expect(g_error_matches(error, PLOT_ERROR, PLOT_ERROR_CHOICE));
    plot_frame_clear(&f);
    g_error_free(error);
    free_analysis(a);
}

/* A stranger can write any name into a database, with correct checksums. */
Test (plot, names_of_properties_give_harmless_and_different_files) {
    char *long_name = g_strnfill(300, 'x');
    char *names[] = {"", "-e", "../a", "a'\n`b`", "a___b_", long_name};
    const char *files[] = {"property_", "property_-e", "property_.._a",
                           "a___b_",    "a___b__2",    long_name + 300 - NAME_MAX_BYTES};
    analysis *a = two_by_three();
    analysis_cell *first = a->cells->pdata[0];
    first->seeds = g_array_set_size(g_array_new(FALSE, TRUE, sizeof(uint64_t)), 1);
    GArray *shares = g_array_new(FALSE, FALSE, sizeof(report_share));
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        report_share share = {names[i], names[i], 0, {.count = 1, .runs = 1}, share_estimate(1, 1)};
        g_array_append_val(shares, share);
    }
    GPtrArray *plots = plots_of(a, &(plot_choice){.shares = shares}, NULL);
    cr_assert_eq(plots->len, G_N_ELEMENTS(files));
    for (guint i = 0; i < plots->len; i++) {
        const plot *p = plots->pdata[i];
        cr_expect_str_eq(p->name, files[i]);
        cr_expect_null(strstr(p->settings->str, "\n`"));
    }
    g_ptr_array_free(plots, TRUE);
    g_array_free(shares, TRUE);
    g_array_free(first->seeds, TRUE);
    free_analysis(a);
    g_free(long_name);
}

/* The colours of the algorithms that have a line in a figure. */
static void expect_hue(const char *const *algorithms, guint index, guint hue, guint paler)
{
    plot_frame f = {.series = g_ptr_array_new_with_free_func(g_free)};
    for (; *algorithms; algorithms++) {
        plot_series *series = g_new0(plot_series, 1);
        series->algorithm = *algorithms;
        g_ptr_array_add(f.series, series);
    }
    plot_choose_colours(&f);
    const plot_series *series = f.series->pdata[index];
    cr_expect_eq(series->hue, hue, "%s: %u", series->algorithm, series->hue);
    cr_expect_eq(series->paler, paler);
    for (guint i = 0; i < f.series->len; i++) {
        const plot_series *other = f.series->pdata[i];
        cr_expect(i == index || other->symbol != series->symbol, "lines %u and %u", i, index);
    }
    g_ptr_array_free(f.series, TRUE);
}

Test (plot, the_colour_of_an_algorithm_does_not_depend_on_the_others) {
    expect_hue((const char *[]){"coordinator", "raymond", NULL}, 1, 7, 0);
    expect_hue((const char *[]){"carvalho_roucairol", "lamport", "raymond", NULL}, 2, 7, 0);
    expect_hue((const char *[]){"raymond", NULL}, 0, 7, 0);
    expect_hue((const char *[]){"coordinator", "coordinator", "raymond", NULL}, 1, 1, 1);
}

Test (plot, an_unknown_algorithm_has_its_own_colour_unless_another_line_has_it) {
    expect_hue((const char *[]){"coordinator", "my_lock", NULL}, 1, 11, 0);
    expect_hue((const char *[]){"lamport", "my_lock", "raymond", NULL}, 1, 11, 0);
    expect_hue((const char *[]){"my_lock", "read_write", NULL}, 0, 1, 0);
}

Test (plot, lines_of_one_algorithm_have_different_colours) {
    expect_hue((const char *[]){"", "", "", NULL}, 2, 3, 0);
}
