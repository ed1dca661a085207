#include "sweep/grid.h"

#include <criterion/criterion.h>

static char *values_of(const char *text)
{
    grid *g = grid_new();
    GString *all = g_string_new(NULL);
    if (grid_add_axis(g, text, NULL)) {
        const grid_axis *axis = &g_array_index(g->axes, grid_axis, 0);
        g_string_append(all, axis->name);
        for (guint i = 0; i < axis->values->len; i++) {
            g_string_append_printf(all, " %s", (const char *)axis->values->pdata[i]);
        }
    }
    grid_free(g);
    return g_string_free(all, FALSE);
}

Test (grid, values_are_lists_and_ranges) {
    static const char *const cases[][2] = {
        {"nodes=2..64*2", "nodes 2 4 8 16 32 64"},
        {"nodes=2..70*2", "nodes 2 4 8 16 32 64"},
        {"a=1..4", "a 1 2 3 4"},
        {"a=1..10+4", "a 1 5 9"},
        {"loss=0,1%,5%", "loss 0 1% 5%"},
        {"a=-2..2+2", "a -2 0 2"},
        {"think=1ms..64ms*4", "think 1ms 4ms 16ms 64ms"},
        {"loss=1%..5%+2%", "loss 1% 3% 5%"},
        {"a=1,1..3,x,1", "a 1 2 3 x"},
        {"a=9223372036854775806..9223372036854775807", "a 9223372036854775806 9223372036854775807"},
        {"a=1..9223372036854775807*4611686018427387904", "a 1 4611686018427387904"},
        {"text=a=b", "text a=b"},
        {"a=0.1..0.3+0.1", "a 0.1 0.2 0.3"},
        {"a=-0.5..1+0.75", "a -0.5 0.25 1"},
        {"loss=0..1%+0.25%", "loss 0% 0.25% 0.5% 0.75% 1%"},
        {"loss=0.01%..10%*10", "loss 0.01% 0.1% 1% 10%"},
        {"think=1ms..1s*10", "think 1ms 10ms 100ms 1s"},
        {"a=10Mbit/s..1Gbit/s*10", "a 10Mbit/s 100Mbit/s 1Gbit/s"},
        {"a=1MB/s..2MB/s+500kB/s", "a 1MB/s 1500kB/s 2MB/s"},
        {"a=512B..2KiB*2", "a 512B 1KiB 2KiB"},
        {"a=100ppm..1%*10", "a 100ppm 1000ppm 1%"},
        {"a=30s..2min*2", "a 30s 1min 2min"},
        {"a=1kB..4KiB*2", ""},
        {"a=500ms..1500ms+500ms", "a 500ms 1s 1500ms"},
        {"a=125kB/s..250kB/s*2", "a 125kB/s 250kB/s"},
        {"think=0..1s+500ms", "think 0ms 500ms 1s"},
        {"think=1ms..5ms+2", "think 1ms 3ms 5ms"},
        {"think=0..2ms", "think 0ms 1ms 2ms"},
        {"a=1..1,500", "a 1 500"},
        {"a=000,001,010,100", "a 000 001 010 100"},
        {"a=1,0,0.5,05", "a 1 0 0.5 05"},
        /* none of these */
        {"a=1,000", ""},
        {"a=1,050..2000", ""},
        {"nodes", ""},
        {"=1", ""},
        {"a=", ""},
        {"a=1,,2", ""},
        {"a=3..1", ""},
        {"a=1..9*1", ""},
        {"a=0..9*2", ""},
        {"a=1..9+0", ""},
        {"a=1ms..4s", ""},
        {"a=1..9+1ms", ""},
        {"a=0.1..0.9", ""},
        {"a=1ms..1s+5", ""},
        {"a=1..9ms+1ms", ""},
        {"a=1%..9ms*2", ""},
        {"a=1..9*1.5", ""},
        {"a=1.-5..9+1", ""},
        {"a=1ns..9999999999999s*2", ""},
        {"a=x..y", ""},
        {"a=1..", ""},
        {"a=1..99999", ""},
        {"a=1..99999999999999999999", ""},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *found = values_of(cases[i][0]);
        cr_expect_str_eq(found, cases[i][1], "%s gives '%s'", cases[i][0], found);
        g_free(found);
    }
}

Test (grid, seeds_are_ascending_and_unique) {
    grid *g = grid_new();
    cr_assert(grid_set_seeds(g, "7,1..3,3..5,20", NULL));
    static const uint64_t expected[] = {1, 2, 3, 4, 5, 7, 20};
    cr_assert_eq(g->seed_count, G_N_ELEMENTS(expected));
    for (size_t i = 0; i < G_N_ELEMENTS(expected); i++) {
        cr_expect_eq(grid_seed(g, i), expected[i]);
    }
    cr_assert(grid_set_seeds(g, "0..9223372036854775807", NULL));
    cr_expect_eq(g->seed_count, UINT64_C(1) << 63);
    static const char *const bad[] = {"", "x", "3..1", "-1", "1ms", "1..", "9223372036854775808"};
    for (size_t i = 0; i < G_N_ELEMENTS(bad); i++) {
        cr_expect_not(grid_set_seeds(g, bad[i], NULL), "%s", bad[i]);
    }
    grid_free(g);
}

Test (grid, cells_are_all_combinations_and_the_last_parameter_changes_first) {
    static const char *const labels[] = {"c=9 a=1 b=x", "c=9 a=1 b=y", "c=9 a=2 b=x",
                                         "c=9 a=2 b=y", "c=9 a=3 b=x", "c=9 a=3 b=y"};
    grid *g = grid_new();
    scenario_setting fixed = {"c", "9"};
    g_array_append_val(g->fixed, fixed);
    cr_assert_eq(grid_cells(g), 1);
    cr_assert(grid_add_axis(g, "a=1..3", NULL));
    cr_assert(grid_add_axis(g, "b=x,y", NULL));
    cr_assert_not(grid_add_axis(g, "a=4", NULL), "a parameter twice");
    cr_assert_eq(grid_cells(g), G_N_ELEMENTS(labels));
    for (uint32_t cell = 0; cell < G_N_ELEMENTS(labels); cell++) {
        char *label = grid_label(g, cell);
        GArray *settings = grid_settings(g, cell);
        cr_expect_str_eq(label, labels[cell]);
        cr_assert_eq(settings->len, 3);
        cr_expect_str_eq(g_array_index(settings, scenario_setting, 0).name, "c");
        g_array_free(settings, TRUE);
        g_free(label);
    }
    grid_free(g);
}
