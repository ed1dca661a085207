#include "report/numbers.h"

#include <criterion/criterion.h>
#include <glib.h>
#include <math.h>
#include <string.h>

static const number_unit plain = {1, ""}, ms = {1e6, "ms"};

static void expect_text(char *found, const char *expected)
{
    cr_expect_str_eq(found, expected);
    g_free(found);
}

Test (numbers, the_interval_decides_the_number_of_decimals) {
    expect_text(number_text(3.14159, 0.012, plain), "3.142");
    expect_text(number_text(3.14159, 0.12, plain), "3.14");
    expect_text(number_text(3.14159, 12, plain), "3");
    expect_text(number_text(0.99996, 0, plain), "0.99996");
    expect_text(number_text(1000.1, 0, plain), "1000.1");
    expect_text(number_text(1000.01, 0, plain), "1000.0");
    expect_text(number_text(12345.678, 1.5, plain), "12345.7");
    expect_text(number_text(3141590, 12000, ms), "3.142");
    expect_text(number_text(1.0, 1e-12, plain), "1.000000");
    expect_text(number_text(-0.0001, 0.5, plain), "0.00");
}

Test (numbers, without_an_interval_a_value_has_four_digits) {
    expect_text(number_text(2.25, 0, plain), "2.25");
    expect_text(number_text(1.00001, 0, plain), "1.000");
    expect_text(number_text(9, 0, plain), "9");
    expect_text(number_text(1200, 0, plain), "1200");
    expect_text(number_text(0, 0, plain), "0");
    expect_text(number_text(2.0 / 3, INFINITY, plain), "0.6667");
}

Test (numbers, unknown_and_empty_intervals_are_marked) {
    expect_text(number_interval((estimate){20, 5, 4.8, 5.3}, plain), "4.80 .. 5.30");
    expect_text(number_interval((estimate){1, 5, -INFINITY, INFINITY}, plain), "-");
    expect_text(number_interval((estimate){20, 5, 5, 5}, plain), "all equal");
    expect_text(number_with_interval((estimate){20, 5, 4.8, 5.3}, plain), "5.00 ± 0.30");
    expect_text(number_with_interval((estimate){20, 2e-5, 1.98e-5, 2.02e-5}, plain),
                "0.0000200 ± 0.0000002");
    expect_text(number_with_interval((estimate){1, 5, -INFINITY, INFINITY}, plain), "5");
    expect_text(number_with_interval((estimate){20, 5, 4.8, 7.3}, plain), "5.0 (4.8 .. 7.3)");
    expect_text(number_with_interval((estimate){20, 0.3, 0.02, 900}, plain), "0.3 (0.02 .. 900)");
    expect_text(number_with_interval((estimate){20, 5, 0, 9.5, true}, plain), "5.0 (0.0 .. 9.5)");
}

Test (numbers, a_quantile_is_only_as_precise_as_its_histogram) {
    expect_text(number_quantile((estimate){20, 4225.49, 4225.48, 4225.5}, plain), "4230");
    expect_text(number_quantile((estimate){20, 58149e3, 58148e3, 58150e3}, ms), "58.1");
    expect_text(number_quantile((estimate){20, 30e6, 30e6, 30e6}, ms), "30");
    expect_text(number_quantile((estimate){20, 1004e3, 1004e3, 1004e3}, ms), "1.00");
    expect_text(number_quantile((estimate){20, 1225, 1225, 1225}, plain), "1225");
    expect_text(number_quantile((estimate){20, 1225, 1200, 1250}, plain), "1225 ± 25");
    expect_text(number_quantile((estimate){10, 3000319, 3000319, 3004415}, ms), "3.0003 ± 0.0041");
}

Test (numbers, small_probabilities_are_shown_as_less_than_0_001) {
    expect_text(number_p(1e-20), "<0.001");
    expect_text(number_p(0.0123), "0.012");
    expect_text(number_p(1), "1.000");
}

Test (numbers, the_largest_value_decides_the_unit) {
    cr_expect_str_eq(number_unit_for("ns", 999).name, "ns");
    cr_expect_str_eq(number_unit_for("ns", 32e6).name, "ms");
    cr_expect_str_eq(number_unit_for("ns", 1e12).name, "s");
    cr_expect_eq(number_unit_for("ppm", 5e5).divisor, 1e6);
    cr_expect_str_eq(number_unit_for("per_second", 5).name, "");
}

Test (numbers, only_none_and_all_are_0_and_100_percent) {
    expect_text(number_percent(0.997, 0.997), "99.7");
    expect_text(number_percent(0.995, 0.5), "99.5");
    expect_text(number_percent(0.0021, 0.2), "0.2");
    expect_text(number_percent(0.323, 0.03), "32.3");
    expect_text(number_percent(0, 0.2), "0");
    expect_text(number_percent(1, 0.2), "100");
    expect_text(number_percent(2.5, 2.5), "250");
}
