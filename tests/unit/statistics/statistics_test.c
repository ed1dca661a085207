/* Compares results with published tables, textbook examples and slower calculations. */
#include "statistics/statistics.h"

#include "base/rng.h"

#include <criterion/criterion.h>
#include <math.h>
#include <string.h>

static void expect_near(double found, double expected, double tolerance, const char *label)
{
    cr_expect(fabs(found - expected) <= tolerance, "%s: %.12g, expected %.12g", label, found,
              expected);
}

/* --------------------------------------------------------------------------------- Student's t */

/* R. Fisher, F. Yates, "Statistical Tables", table III. */
Test (student, quantiles_are_those_of_the_published_table) {
    static const struct {
        uint64_t degrees;
        double at_95, at_99;
    } table[] = {
        {1, 12.706, 63.657}, {2, 4.303, 9.925},      {3, 3.182, 5.841},          {4, 2.776, 4.604},
        {5, 2.571, 4.032},   {6, 2.447, 3.707},      {7, 2.365, 3.499},          {8, 2.306, 3.355},
        {9, 2.262, 3.250},   {10, 2.228, 3.169},     {11, 2.201, 3.106},         {12, 2.179, 3.055},
        {13, 2.160, 3.012},  {14, 2.145, 2.977},     {15, 2.131, 2.947},         {20, 2.086, 2.845},
        {25, 2.060, 2.787},  {30, 2.042, 2.750},     {40, 2.021, 2.704},         {60, 2.000, 2.660},
        {120, 1.980, 2.617}, {100000, 1.960, 2.576}, {UINT64_MAX, 1.960, 2.576},
    };
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        expect_near(student_quantile(0.95, table[i].degrees), table[i].at_95, 0.0005001, "95 %");
        expect_near(student_quantile(0.99, table[i].degrees), table[i].at_99, 0.0005001, "99 %");
    }
}

/* One degree is Cauchy's distribution, two and four have closed forms. */
Test (student, agrees_with_closed_forms) {
    for (int i = 1; i < 200; i++) {
        double t = i * 0.1, s = t / sqrt(4 + t * t);
        expect_near(student_tail(t, 1), 1 - 2 / M_PI * atan(t), 1e-13, "1");
        expect_near(student_tail(t, 2), 1 - t / sqrt(2 + t * t), 1e-13, "2");
        expect_near(student_tail(t, 4), 1 - s * (1 + 0.5 * (1 - s * s)), 1e-13, "4");
    }
    expect_near(student_quantile(0.95, 2), 1.9 * sqrt(2 / (4 * 0.975 * 0.025)) / 2, 1e-12, "2");
}

Test (student, tail_and_quantile_are_inverse) {
    for (uint64_t degrees = 1; degrees < 3000; degrees = degrees * 3 / 2 + 1) {
        for (int percent = 50; percent < 100; percent += 7) {
            double t = student_quantile(percent / 100.0, degrees);
            expect_near(student_tail(t, degrees), 1 - percent / 100.0, 1e-11, "tail");
        }
    }
    cr_expect_eq(student_tail(0, 7), 1);
    cr_expect_eq(student_tail(INFINITY, 7), 0);
}

/* -------------------------------------------------------------------------------------- shares */

Test (shares, agree_with_closed_forms) {
    for (uint64_t n = 1; n < 2000000; n = n * 3 + 1) {
        estimate none = share_estimate(0, n), all = share_estimate(n, n);
        double most = 1 - pow(0.025, 1 / (double)n);
        expect_near(none.high, most, 1e-13, "none");
        expect_near(all.low, 1 - most, 1e-13, "all");
        cr_expect(none.low == 0 && none.value == 0 && all.high == 1 && all.value == 1);
    }
    expect_near(share_estimate(0, 1000).high, 0.0037, 0.00005, "0 of 1,000");
}

/* The probability of `from` to `until` successes in n runs. */
static double binomial(double p, int n, int from, int until)
{
    double sum = 0;
    for (int i = from; i <= until; i++) {
        sum += exp(lgamma(n + 1) - lgamma(i + 1) - lgamma(n - i + 1) + i * log(p) +
                   (n - i) * log(1 - p));
    }
    return sum;
}

Test (shares, leave_out_two_and_a_half_percent_at_each_end) {
    for (int n = 2; n < 3000; n = n * 2 + 1) {
        for (int count = 1; count < n; count += 1 + n / 7) {
            estimate e = share_estimate((uint64_t)count, (uint64_t)n);
            expect_near(binomial(e.high, n, 0, count), 0.025, 1e-9, "high");
            expect_near(binomial(e.low, n, count, n), 0.025, 1e-9, "low");
        }
    }
}

Test (shares, without_runs_anything_is_possible) {
    estimate e = share_estimate(0, 0);
    cr_expect(e.low == 0 && e.high == 1);
}

/* --------------------------------------------------------------------------------- wide numbers */

static int64_t draw_any(rng_key key, uint64_t i)
{
    uint64_t draw = rng_draw(key, i);
    return (int64_t)draw >> (rng_draw(key, i + (UINT64_C(1) << 32)) % 63);
}

static __int128 low_half(wide a)
{
    return (__int128)((unsigned __int128)a.part[1] << 64 | a.part[0]);
}

Test (wide, agrees_with_128_bits_where_these_suffice) {
    rng_key key = rng_key_of(1, 1, 1);
    for (uint64_t i = 0; i < 20000; i += 3) {
        int64_t a = draw_any(key, i), b = draw_any(key, i + 1), c = draw_any(key, i + 2);
        wide product = wide_multiply(wide_of(a), wide_of(b));
        __int128 expected = (__int128)a * b;
        cr_assert(low_half(product) == expected);
        cr_assert(low_half(wide_add(product, wide_of(c))) == expected + c);
        cr_assert(low_half(wide_subtract(product, wide_of(c))) == expected - c);
        cr_assert_eq(wide_is_zero(wide_subtract(product, product)), true);
        double found = wide_to_double(product);
        cr_assert(fabs(found - (double)expected) <= fabs((double)expected) * 0x1p-52);
    }
}

Test (wide, powers_of_two_are_exact_up_to_the_top) {
    wide power = wide_of(1), two = wide_of(2);
    double expected = 1;
    for (int i = 0; i < 575; i++) {
        cr_assert_eq(wide_to_double(power), expected, "2^%d", i);
        cr_assert_eq(wide_to_double(wide_subtract(wide_of(0), power)), -expected);
        power = wide_multiply(power, two);
        expected *= 2;
    }
}

/* -------------------------------------------------------------------------------------- moments */

Test (moments, any_order_gives_the_same_bytes) {
    enum { COUNT = 500, STEP = 137 }; /* without a common factor */
    rng_key key = rng_key_of(1, 2, 3);
    moments forwards = {0}, mixed = {0};
    observation runs[COUNT];
    for (uint64_t i = 0; i < COUNT; i++) {
        runs[i] = (observation){draw_any(key, i) >> 2,
                                (int64_t)(rng_draw(key, i + 7 * COUNT) >> (2 + i % 60))};
        moments_add(&forwards, runs[i]);
    }
    for (uint64_t i = 0; i < COUNT; i++) {
        moments_add(&mixed, runs[i * STEP % COUNT]);
    }
    cr_expect_eq(memcmp(&forwards, &mixed, sizeof mixed), 0);
}

Test (moments, mean_of_symmetric_values_has_the_plain_t_interval) {
    static const observation values[] = {{-3, 1}, {-1, 1}, {0, 1}, {1, 1}, {3, 1}};
    estimate e = observations_estimate(values, 5);
    double half = 2.7764451052 * sqrt(20.0 / 4 / 5);
    cr_expect_eq(e.runs, 5);
    cr_expect_eq(e.value, 0);
    expect_near(e.high, half, 1e-9, "high");
    expect_near(e.low, -half, 1e-9, "low");
}

/* sum (x - R y)^2 the long way. */
Test (moments, ratio_has_the_variance_of_its_residuals) {
    static const observation values[] = {{36, 10}, {66, 20}, {24, 10}, {54, 20}};
    estimate e = observations_estimate(values, 4);
    double r = 180.0 / 60, squares = 4 * 36, mean = 15;
    cr_expect_eq(e.value, r);
    expect_near(e.high - e.value, 3.1824463053 * sqrt(squares / 3 / 4) / mean, 1e-9, "half");
}

/* The residuals 0, 6, -6, 0, 0 are symmetric, but they grow with the denominator. */
Test (moments, ratio_is_corrected_for_its_curvature) {
    static const observation values[] = {{30, 10}, {66, 20}, {24, 10}, {60, 20}, {45, 15}};
    estimate e = observations_estimate(values, 5);
    double deviation = sqrt(72.0 / 4), k = (6 * 20 - 6 * 10) / 4.0 / deviation / 15;
    double a = -k / (2 * sqrt(5)), t = (cbrt(1 - 6 * a * 2.7764451052) - 1) / (2 * a);
    expect_near(e.high - e.value, -t * deviation / sqrt(5) / 15, 1e-9, "upper side");
}

Test (moments, the_interval_of_skewed_values_is_longer_towards_the_tail) {
    observation values[] = {{1, 1}, {2, 1}, {1, 1}, {3, 1}, {1, 1}, {2, 1}, {20, 1}, {1, 1}};
    estimate e = observations_estimate(values, 8);
    cr_expect_gt(e.high - e.value, e.value - e.low);
    cr_expect_eq(estimate_half_width(e), e.high - e.value);
    for (size_t i = 0; i < 8; i++) {
        values[i].numerator = -values[i].numerator;
    }
    estimate mirrored = observations_estimate(values, 8);
    cr_expect_eq(mirrored.low, -e.high);
    cr_expect_eq(mirrored.high, -e.low);
}

Test (moments, the_interval_of_a_rare_value_is_close_to_the_exact_one) {
    observation values[20];
    double before = 0;
    for (int ones = 1; ones <= 10; ones++) {
        for (int i = 0; i < 20; i++) {
            values[i] = (observation){i < ones, 1};
        }
        double high = observations_estimate(values, 20).high;
        cr_expect_gt(high, before, "%d of 20", ones);
        expect_near(high, share_estimate((uint64_t)ones, 20).high, 0.11, "upper end");
        before = high;
    }
}

Test (moments, equal_runs_have_an_interval_of_width_0) {
    observation values[20];
    for (int i = 0; i < 20; i++) {
        values[i] = (observation){(INT64_C(1) << 48) / (i + 1) / 7 * 7, 0};
        values[i].denominator = values[i].numerator / 7;
    }
    estimate e = observations_estimate(values, 20);
    cr_expect(e.value == 7 && e.low == 7 && e.high == 7, "%g %g %g", e.low, e.value, e.high);
}

Test (moments, one_run_has_no_interval) {
    static const observation single_run = {6, 2}, no_values = {0, 0};
    estimate e = observations_estimate(NULL, 0);
    cr_expect(e.runs == 0 && e.value == 0 && e.low == -INFINITY && e.high == INFINITY);
    e = observations_estimate(&single_run, 1);
    cr_expect(e.runs == 1 && e.value == 3 && e.low == -INFINITY && e.high == INFINITY);
    e = observations_estimate(&no_values, 1);
    cr_expect(e.value == 0 && e.low == -INFINITY);
}

Test (moments, a_run_without_values_does_not_change_the_ratio) {
    static const observation with[] = {{30, 10}, {0, 0}, {20, 10}},
                             without[] = {{30, 10}, {20, 10}};
    cr_expect_eq(observations_estimate(with, 3).value, observations_estimate(without, 2).value);
}

Test (moments, runs_without_values_do_not_narrow_the_interval) {
    static const observation runs[20] = {{30, 10}, {20, 10}};
    estimate all = observations_estimate(runs, 20), two = observations_estimate(runs, 2);
    cr_expect(all.runs == 2 && all.low == two.low && all.high == two.high);
    cr_expect(isinf(observations_estimate(runs + 1, 19).high));
}

Test (precision, needs_ten_runs_with_values) {
    observation runs[20] = {{7, 1}, {7, 1}};
    cr_expect_not(precision_is_reached(observations_estimate(runs, 20), 10000));
    cr_expect_not(precision_is_reached((estimate){9, 100, 99, 101, false}, 20000));
    cr_expect(precision_is_reached((estimate){10, 100, 99, 101, false}, 20000));
}

Test (precision, is_the_longer_side_of_the_interval_relative_to_the_mean) {
    cr_expect_eq(estimate_precision((estimate){10, 8, 7, 10, false}), 0.25);
    cr_expect_eq(estimate_precision((estimate){10, 8, 7, 20, false}), 1.5);
}

/* ------------------------------------------------------------------------------------ quantiles */

Test (quantiles, need_ten_larger_values) {
    cr_expect(quantile_is_known(20, 500000));
    cr_expect_not(quantile_is_known(19, 500000));
    cr_expect(quantile_is_known(1000, 990000));
    cr_expect_not(quantile_is_known(999, 990000));
    cr_expect_not(quantile_is_known(0, 500000));
}

/* Each run has the values 0 to 99, times 2 in the first `slow` runs. */
static bool knows_99th_percentile(int runs, int slow)
{
    histogram *run = histogram_new();
    quantile_ranks ranks = {.value = 150};
    for (int i = 0; i < runs; i++) {
        histogram_reset(run);
        for (int64_t value = 0; value < 100; value++) {
            histogram_add(run, i < slow ? 2 * value : value);
        }
        quantile_ranks_add(&ranks, run);
    }
    histogram_free(run);
    return quantile_has_enough_runs(&ranks, 990000);
}

Test (quantiles, need_large_values_from_ten_runs_or_from_most_runs) {
    cr_expect(knows_99th_percentile(1, 1));
    cr_expect_not(knows_99th_percentile(10, 5));
    cr_expect(knows_99th_percentile(10, 6));
    cr_expect_not(knows_99th_percentile(100, 9));
    cr_expect(knows_99th_percentile(100, 10));
}

/* -------------------------------------------------------------------------------------- warm-up */

static void noise(int64_t *values, size_t count, uint64_t series)
{
    rng_key key = rng_key_of(1, 77, series);
    for (size_t i = 0; i < count; i++) {
        values[i] = 10000 + (int64_t)(rng_draw(key, i) % 2000);
    }
}

/* All pairs would need more than 100 GB. */
Test (effects, many_contenders_are_corrected_for_all_pairs) {
    enum { COUNT = 100000, RUNS = 3 };
    static const observation best[RUNS] = {{1, 1}, {2, 1}, {3, 1}};
    static const observation other[RUNS] = {{1000000, 1}, {1000000, 1}, {1000000, 1}};
    static contender all[COUNT];
    for (size_t i = 0; i < COUNT; i++) {
        all[i] = (contender){i == 7 ? best : other, RUNS};
    }
    effect e;
    effect_table(all, 1, COUNT, true, &e);
    cr_expect(e.winner == 7 && e.significant);
    double p = paired_difference(best, RUNS, other, RUNS).p;
    cr_expect_float_eq(e.lead.p, p * COUNT * (COUNT - 1) / 2, 1e-9);
}

Test (warm_up, a_higher_start_is_excluded_and_little_else) {
    int64_t values[1000];
    for (uint64_t series = 0; series < 50; series++) {
        noise(values, 1000, series);
        for (int i = 0; i < 100; i++) {
            values[i] += 100 * (100 - i);
        }
        size_t cut = warm_up_length(values, 1000);
        cr_expect(cut % 5 == 0 && cut >= 75 && cut < 300, "%zu", cut);
    }
}

Test (warm_up, a_rising_series_is_too_short) {
    int64_t values[200];
    for (int i = 0; i < 200; i++) {
        values[i] = 1000 * i;
    }
    cr_expect_eq(warm_up_length(values, 200), 200);
    cr_expect_eq(warm_up_length(values, 49), 49);
}

Test (warm_up, a_constant_series_has_no_warm_up) {
    int64_t values[200] = {0};
    cr_expect_eq(warm_up_length(values, 200), 0);
}

/* Each of 20 runs has a short time, 100 + `step` times its index, and a long one of 800. */
static estimate median_of_pairs(int64_t step)
{
    histogram *merged = histogram_new(), *run = histogram_new();
    quantile_ranks ranks = {.value = 100 + 19 * step};
    for (int64_t i = 0; i < 20; i++) {
        histogram_reset(run);
        histogram_add(run, 100 + i * step);
        histogram_add(run, 800);
        quantile_ranks_add(&ranks, run);
        histogram_merge(merged, run);
    }
    estimate median = quantile_estimate(merged, 500000, &ranks);
    histogram_free(merged);
    histogram_free(run);
    return median;
}

Test (statistics, the_interval_of_a_median_covers_the_gap_between_two_groups) {
    expect_near(median_of_pairs(1).high, 800, 0, "runs that differ");
    expect_near(median_of_pairs(0).high, 100, 0, "equal runs");
}
