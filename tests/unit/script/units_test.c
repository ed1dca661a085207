#include "script/units.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#define S INT64_C(1000000000)

static const struct {
    const char *text;
    dimension dimension;
    int64_t value;
} exact[] = {
    {"1ns", DIMENSION_DURATION, 1},
    {"1us", DIMENSION_DURATION, 1000},
    {"250ms", DIMENSION_DURATION, 250000000},
    {"1s", DIMENSION_DURATION, S},
    {"2min", DIMENSION_DURATION, 120 * S},
    {"3h", DIMENSION_DURATION, 10800 * S},
    {"1.5ms", DIMENSION_DURATION, 1500000},
    {"0.000000001s", DIMENSION_DURATION, 1},
    {"0.1000000000000000000000s", DIMENSION_DURATION, S / 10}, /* zeros at the end do not matter */
    {"-1s", DIMENSION_DURATION, -S},
    {"5 ms", DIMENSION_DURATION, 5000000},
    {"0.1h", DIMENSION_DURATION, 360 * S},
    {"1%", DIMENSION_RATIO, 10000000},
    {"0.1%", DIMENSION_RATIO, 1000000},
    {"100%", DIMENSION_RATIO, 1000000000},
    {"50ppm", DIMENSION_RATIO, 50000},
    {"-7ppb", DIMENSION_RATIO, -7},
    {"0.001ppm", DIMENSION_RATIO, 1},
    {"7B", DIMENSION_BYTES, 7},
    {"1kB", DIMENSION_BYTES, 1000},
    {"1MB", DIMENSION_BYTES, 1000000},
    {"1GB", DIMENSION_BYTES, 1000000000},
    {"4KiB", DIMENSION_BYTES, 4096},
    {"0.5KiB", DIMENSION_BYTES, 512},
    {"2MiB", DIMENSION_BYTES, 2097152},
    {"1GiB", DIMENSION_BYTES, 1073741824},
    {"8B/s", DIMENSION_RATE, 8},
    {"1kB/s", DIMENSION_RATE, 1000},
    {"1MB/s", DIMENSION_RATE, 1000000},
    {"1GB/s", DIMENSION_RATE, 1000000000},
    {"1KiB/s", DIMENSION_RATE, 1024},
    {"1MiB/s", DIMENSION_RATE, 1048576},
    {"1GiB/s", DIMENSION_RATE, 1073741824},
    {"8bit/s", DIMENSION_RATE, 1},
    {"8kbit/s", DIMENSION_RATE, 1000},
    {"10Mbit/s", DIMENSION_RATE, 1250000},
    {"1Gbit/s", DIMENSION_RATE, 125000000},
    {"0", DIMENSION_NUMBER, 0},
    {"0.0", DIMENSION_NUMBER, 0},
    {"0s", DIMENSION_DURATION, 0},
    {"876600h", DIMENSION_DURATION, INT64_C(3155760000) * S}, /* a century */
};

Test (units, every_unit_is_read_exactly) {
    for (size_t i = 0; i < sizeof exact / sizeof exact[0]; i++) {
        quantity q = {DIMENSIONS, -1};
        units_error fault = quantity_parse(exact[i].text, &q, NULL);
        cr_expect_eq(fault, UNITS_FINE, "%s: fault %d", exact[i].text, (int)fault);
        cr_expect_eq(q.dimension, exact[i].dimension, "%s", exact[i].text);
        cr_expect_eq(q.value, exact[i].value, "%s: found %lld", exact[i].text, (long long)q.value);
    }
}

static const struct {
    const char *text;
    units_error fault;
} wrong[] = {
    {"", UNITS_NO_NUMBER},
    {"fast", UNITS_NO_NUMBER},
    {"ms", UNITS_NO_NUMBER},
    {"-", UNITS_NO_NUMBER},
    {".5s", UNITS_NO_NUMBER},
    {"5.s", UNITS_NO_NUMBER},
    {"--5s", UNITS_NO_NUMBER},
    {"+5s", UNITS_NO_NUMBER},
    {" 5s", UNITS_NO_NUMBER},
    {"5", UNITS_NO_UNIT},
    {"1.5", UNITS_NO_UNIT},
    {"5mss", UNITS_UNKNOWN},
    {"5S", UNITS_UNKNOWN},
    {"5  ms", UNITS_UNKNOWN},
    {"5ms ", UNITS_UNKNOWN},
    {"5mb", UNITS_UNKNOWN},
    {"1e3s", UNITS_UNKNOWN},
    {"0x5s", UNITS_UNKNOWN},
    {"0.5ns", UNITS_TOO_FINE},
    {"1.0000001us", UNITS_TOO_FINE},
    {"0.1ppb", UNITS_TOO_FINE},
    {"0.5B", UNITS_TOO_FINE},
    {"1bit/s", UNITS_TOO_FINE},
    {"1.0000000000000000001s", UNITS_TOO_FINE},
    {"876601h", UNITS_TOO_LARGE},
    {"9999999999999999999s", UNITS_TOO_LARGE},
    {"5000000000GiB", UNITS_TOO_LARGE},
    {"-876601h", UNITS_TOO_LARGE},
};

Test (units, inexact_values_are_errors) {
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        quantity q;
        units_error fault = quantity_parse(wrong[i].text, &q, NULL);
        cr_expect_eq(fault, wrong[i].fault, "%s: found %d, expected %d", wrong[i].text, (int)fault,
                     (int)wrong[i].fault);
    }
}

Test (units, the_position_of_the_unit_is_returned) {
    quantity q;
    const char *text = "12.5mss", *unit = NULL;
    cr_expect_eq(quantity_parse(text, &q, &unit), UNITS_UNKNOWN);
    cr_expect_str_eq(unit, "mss");
}

static const struct {
    quantity q;
    const char *text;
} formats[] = {
    {{DIMENSION_DURATION, 0}, "0ns"},
    {{DIMENSION_DURATION, 999}, "999ns"},
    {{DIMENSION_DURATION, 1500}, "1.5us"},
    {{DIMENSION_DURATION, 250000000}, "250ms"},
    {{DIMENSION_DURATION, -S}, "-1s"},
    {{DIMENSION_DURATION, 5400 * S}, "5400s"},
    {{DIMENSION_DURATION, S + 1}, "1.000000001s"},
    {{DIMENSION_RATIO, 10000000}, "1%"},
    {{DIMENSION_RATIO, 50000}, "50ppm"},
    {{DIMENSION_RATIO, 7}, "7ppb"},
    {{DIMENSION_BYTES, 0}, "0B"},
    {{DIMENSION_BYTES, 1000}, "1000B"},
    {{DIMENSION_BYTES, 4096}, "4KiB"},
    {{DIMENSION_BYTES, 3 * 1048576}, "3MiB"},
    {{DIMENSION_RATE, 1250000}, "1.25MB/s"},
    {{DIMENSION_RATE, 5}, "5B/s"},
    {{DIMENSION_NUMBER, 42}, "42"},
};

Test (units, formatted_values_can_be_read_again) {
    for (size_t i = 0; i < sizeof formats / sizeof formats[0]; i++) {
        char buffer[32];
        quantity q;
        cr_expect_str_eq(quantity_format(formats[i].q, buffer), formats[i].text, "%s", buffer);
        if (formats[i].q.dimension != DIMENSION_NUMBER) {
            cr_expect_eq(quantity_parse(buffer, &q, NULL), UNITS_FINE, "%s", buffer);
            cr_expect_eq(q.value, formats[i].q.value, "%s", buffer);
            cr_expect_eq(q.dimension, formats[i].q.dimension, "%s", buffer);
        }
    }
}

Test (units, the_longest_string_fits_its_buffer) {
    char buffer[32];
    const int64_t max = (INT64_C(1) << 62) - 1;
    for (dimension d = DIMENSION_NUMBER; d < DIMENSIONS; d++) {
        quantity_format((quantity){d, -max}, buffer);
        cr_expect_lt(strlen(buffer), 32);
        quantity_format((quantity){d, max}, buffer);
        quantity q;
        if (d != DIMENSION_NUMBER && d != DIMENSION_DURATION) {
            cr_expect_eq(quantity_parse(buffer, &q, NULL), UNITS_FINE, "%s", buffer);
            cr_expect_eq(q.value, max, "%s", buffer);
        }
    }
}

static const struct {
    const char *text;
    int64_t scale, value;
    bool fine;
} decimals[] = {
    {"12.5", 1000, 12500, true},
    {" 7 ", 1, 7, true},
    {"-3", 10, -30, true},
    {"0.001", 1000, 1, true},
    {"0.0001", 1000, 0, false},
    {"12.3333333333333", 1000000, 12333333, true},
    {"2.299999999999999822e+00", 1000000, 2300000, true},
    {"-0.666666666666666666666666", 1000, -667, true},
    {"0.0005", 1000, 1, true},
    {"0.0000000000000000000000001e30", 1, 0, false},
    {"1e3", 1, 1000, true},
    {"1.200000000000000000e+00", 1000, 1200, true},
    {"-2.5E-02", 1000, -25, true},
    {"1000e-3", 1, 1, true},
    {"4e18", 1, INT64_C(4000000000000000000), true},
    {"0e99999999999", 1, 0, true},
    {"1e-4", 1000, 0, false},
    {"1e-99999999999", 1000, 0, false},
    {"5e18", 1, 0, false},
    {"1e99999999999", 1, 0, false},
    {".5", 1000, 500, true},
    {"-.05", 1000, -50, true},
    {".", 1, 0, false},
    {"1e", 1, 0, false},
    {"1e+", 1, 0, false},
    {"1e1.5", 1, 0, false},
    {"e3", 1, 0, false},
    {"", 1, 0, false},
    {"7x", 1, 0, false},
    {"99999999999999999999", 1, 0, false},
    {"5000000000000000000", 2, 0, false},
};

Test (units, decimals_are_scaled_and_rounded_but_not_to_zero) {
    for (size_t i = 0; i < sizeof decimals / sizeof decimals[0]; i++) {
        int64_t value = 0;
        bool fine = decimal_parse(decimals[i].text, strlen(decimals[i].text), decimals[i].scale,
                                  &value) == UNITS_FINE;
        cr_expect_eq(fine, decimals[i].fine, "%s", decimals[i].text);
        cr_expect_eq(fine ? value : 0, decimals[i].value, "%s", decimals[i].text);
    }
}

Test (units, decimals_end_at_the_given_size) {
    int64_t value;
    cr_assert_eq(decimal_parse("123456", 3, 1, &value), UNITS_FINE);
    cr_expect_eq(value, 123);
}

Test (units, bounds_of_dimensions_are_inclusive) {
    const int64_t century = INT64_C(3155760000) * S, max = (INT64_C(1) << 62) - 1;
    cr_expect(quantity_fits((quantity){DIMENSION_DURATION, century}));
    cr_expect_not(quantity_fits((quantity){DIMENSION_DURATION, century + 1}));
    cr_expect(quantity_fits((quantity){DIMENSION_DURATION, -century}));
    cr_expect_not(quantity_fits((quantity){DIMENSION_DURATION, -century - 1}));
    cr_expect(quantity_fits((quantity){DIMENSION_BYTES, max}));
    cr_expect_not(quantity_fits((quantity){DIMENSION_BYTES, max + 1}));
    cr_expect_not(quantity_fits((quantity){DIMENSION_BYTES, INT64_MAX}));
}

Test (units, constants_are_one_unit) {
    const char *name;
    quantity q, parsed;
    size_t count = 0;
    for (size_t i = 0; (i = unit_constant(i, &name, &q)) > 0; count++) {
        char text[32];
        snprintf(text, sizeof text, "1%s", strcmp(name, "percent") == 0 ? "%" : name);
        cr_expect_eq(quantity_parse(text, &parsed, NULL), UNITS_FINE, "%s", text);
        cr_expect_eq(parsed.value, q.value, "%s", name);
        cr_expect_eq(parsed.dimension, q.dimension, "%s", name);
    }
    cr_expect_eq(count, 10);
}

/* A suggestion that is accepted, but has another size, does harm. */
Test (units, suggestions_have_the_size_that_is_meant) {
    static const struct {
        dimension d;
        const char *found, *meant;
    } cases[] = {
        {DIMENSION_RATE, "Mbps", "Mbit/s"},    {DIMENSION_RATE, "Mb/s", "Mbit/s"},
        {DIMENSION_RATE, "Mbit", "Mbit/s"},    {DIMENSION_RATE, "KB/s", "kB/s"},
        {DIMENSION_DURATION, "secs", "s"},     {DIMENSION_DURATION, "hours", "h"},
        {DIMENSION_DURATION, "\u00b5s", "us"}, {DIMENSION_DURATION, "mss", "ms"},
        {DIMENSION_DURATION, "/2 s", NULL},    {DIMENSION_DURATION, "m", NULL},
        {DIMENSION_RATIO, "pct", "%"},         {DIMENSION_RATIO, "ms", NULL},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const char *meant = unit_meant(cases[i].found, cases[i].d), *expected = cases[i].meant;
        bool same = meant && expected ? strcmp(meant, expected) == 0 : meant == expected;
        cr_expect(same, "%s: %s", cases[i].found, meant ? meant : "none");
    }
}
