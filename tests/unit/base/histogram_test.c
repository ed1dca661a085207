#include "base/histogram.h"

#include "base/rng.h"

#include <criterion/criterion.h>
#include <stdlib.h>

enum { COUNT = 100000 };

static int ascending(const void *a, const void *b)
{
    const int64_t *x = a, *y = b;
    return (*x > *y) - (*x < *y);
}

/* The definition of a quantile: the smallest value that is not less than `ppm` of all values. */
static int64_t exact(const int64_t *sorted, uint64_t count, uint32_t ppm)
{
    uint64_t rank = (count * ppm + 999999) / 1000000;
    return sorted[rank ? rank - 1 : 0];
}

static void fill(int64_t *values, uint32_t bits, uint64_t seed)
{
    rng_key key = rng_key_of(seed, bits, 0);
    for (uint64_t i = 0; i < COUNT; i++) {
        uint64_t width = rng_below(rng_draw(key, 2 * i), bits) + 1;
        values[i] = (int64_t)(rng_draw(key, 2 * i + 1) >> (64 - width));
    }
}

Test (histogram, quantiles_are_at_most_one_1024th_too_large) {
    static const uint32_t widths[] = {4, 8, 9, 20, 40, 63};
    static const uint32_t shares[] = {0,      1,      10,     1000,   50000,  250000,
                                      500000, 900000, 990000, 999000, 999999, 1000000};
    int64_t *values = malloc(COUNT * sizeof *values);
    for (size_t w = 0; w < sizeof widths / sizeof *widths; w++) {
        histogram *h = histogram_new();
        fill(values, widths[w], 1);
        for (uint32_t i = 0; i < COUNT; i++) {
            histogram_add(h, values[i]);
        }
        qsort(values, COUNT, sizeof *values, ascending);
        for (size_t s = 0; s < sizeof shares / sizeof *shares; s++) {
            int64_t expected = exact(values, COUNT, shares[s]);
            int64_t found = histogram_quantile(h, shares[s]);
            cr_assert_geq(found, expected);
            cr_assert_leq(found - expected, expected < 2048 ? 0 : expected / 1024,
                          "%u bits, %u ppm", widths[w], shares[s]);
            cr_assert_leq(found, values[COUNT - 1]);
        }
        cr_assert_eq(histogram_min(h), values[0]);
        cr_assert_eq(histogram_max(h), values[COUNT - 1]);
        cr_assert_eq(histogram_quantile(h, 1000000), values[COUNT - 1]);
        cr_assert_eq(histogram_quantile(h, UINT32_MAX), values[COUNT - 1]);
        histogram_free(h);
    }
    free(values);
}

Test (histogram, quantiles_of_up_to_4096_values_are_exact) {
    int64_t *values = malloc(COUNT * sizeof *values);
    fill(values, 63, 7);
    for (uint64_t count = 1; count <= 4096; count = 4 * count) {
        histogram *h = histogram_new();
        for (uint64_t i = 0; i < count; i++) {
            values[i] = i % 4 ? values[i] : 1000000 + values[i] % 1000; /* many in one step */
            histogram_add(h, values[i]);
        }
        qsort(values, count, sizeof *values, ascending);
        for (uint32_t ppm = 0; ppm <= 1000000; ppm += 12500) {
            cr_assert_eq(histogram_quantile(h, ppm), exact(values, count, ppm));
        }
        histogram_free(h);
    }
    free(values);
}

/* The first value of each step, and the two values before and after it. */
Test (histogram, each_value_is_stored_with_an_error_of_at_most_one_1024th) {
    for (uint32_t bit = 0; bit < 63; bit++) {
        for (int64_t off = -2; off <= 2; off++) {
            for (int64_t eighth = 8; eighth < 16; eighth++) {
                int64_t value = (int64_t)(((uint64_t)eighth << bit) >> 3) + off;
                if (value < 0) {
                    continue;
                }
                histogram *h = histogram_new();
                histogram_add(h, value);
                histogram_add(h, INT64_MAX);
                int64_t found = histogram_quantile(h, 500000);
                cr_assert(found >= value && found - value <= (value < 2048 ? 0 : value / 1024),
                          "%lld gives %lld", (long long)value, (long long)found);
                histogram_free(h);
            }
        }
    }
}

Test (histogram, count_mean_minimum_and_maximum_are_exact) {
    histogram *h = histogram_new();
    histogram_add(h, INT64_MAX);
    histogram_add(h, INT64_MAX);
    histogram_add(h, INT64_MAX - 4);
    cr_expect_eq(histogram_count(h), 3);
    cr_expect_eq(histogram_mean(h), INT64_MAX - 1); /* 1 1/3 less, rounded */
    cr_expect_eq(histogram_min(h), INT64_MAX - 4);
    cr_expect_eq(histogram_max(h), INT64_MAX);
    cr_expect_eq(histogram_quantile(h, 0), INT64_MAX - 4);
    histogram_reset(h);
    histogram_add(h, 1);
    histogram_add(h, 2);
    cr_expect_eq(histogram_mean(h), 2);
    cr_expect_eq(histogram_max(h), 2);
    histogram_free(h);
}

Test (histogram, a_negative_value_counts_as_0) {
    histogram *h = histogram_new();
    histogram_add(h, INT64_MIN);
    cr_expect_eq(histogram_count(h), 1);
    cr_expect_eq(histogram_min(h), 0);
    cr_expect_eq(histogram_max(h), 0);
    cr_expect_eq(histogram_mean(h), 0);
    cr_expect_eq(histogram_quantile(h, 1000000), 0);
    histogram_free(h);
}

static void expect_empty(const histogram *h)
{
    cr_expect_eq(histogram_count(h), 0);
    cr_expect_eq(histogram_min(h), 0);
    cr_expect_eq(histogram_max(h), 0);
    cr_expect_eq(histogram_mean(h), 0);
    cr_expect_eq(histogram_quantile(h, 500000), 0);
}

Test (histogram, all_results_of_an_empty_histogram_are_0) {
    histogram *h = histogram_new();
    expect_empty(h);
    histogram_add(h, 77);
    histogram_reset(h);
    expect_empty(h);
    histogram_free(h);
    histogram_free(NULL);
}

Test (histogram, a_merged_histogram_contains_the_values_of_both) {
    int64_t *values = malloc(COUNT * sizeof *values);
    fill(values, 50, 2);
    histogram *all = histogram_new(), *left = histogram_new(), *right = histogram_new();
    for (uint32_t i = 0; i < COUNT; i++) {
        histogram_add(all, values[i]);
        histogram_add(i % 3 ? left : right, values[i]);
    }
    histogram *merged = histogram_new();
    histogram_merge(merged, merged);
    expect_empty(merged);
    histogram_merge(merged, left); /* the minimum of an empty histogram is not merged */
    cr_expect_eq(histogram_min(merged), histogram_min(left));
    histogram_merge(merged, right);
    cr_expect_eq(histogram_count(merged), COUNT);
    cr_expect_eq(histogram_min(merged), histogram_min(all));
    cr_expect_eq(histogram_max(merged), histogram_max(all));
    cr_expect_eq(histogram_mean(merged), histogram_mean(all));
    for (uint32_t ppm = 0; ppm <= 1000000; ppm += 12345) {
        cr_assert_eq(histogram_quantile(merged, ppm), histogram_quantile(all, ppm));
    }
    histogram_free(all);
    histogram_free(left);
    histogram_free(right);
    histogram_free(merged);
    free(values);
}

/* A histogram stores few values as a list and many values as a table. The results must be equal. */
Test (histogram, list_and_table_give_the_same_results) {
    int64_t values[5000];
    rng_key key = rng_key_of(5, 0, 0);
    for (size_t i = 0; i < 5000; i++) {
        values[i] = (int64_t)(rng_draw(key, i) >> (1 + i % 60));
    }
    for (size_t count = 4090; count <= 4100; count += 2) {
        histogram *few = histogram_new(), *halves = histogram_new(), *half = histogram_new();
        for (size_t i = 0; i < count; i++) {
            histogram_add(few, values[i]);
            histogram_add(i % 2 ? half : halves, values[i]);
        }
        histogram_merge(halves, half);
        for (uint32_t ppm = 0; ppm <= 1000000; ppm += 10000) {
            cr_assert_eq(histogram_quantile(few, ppm), histogram_quantile(halves, ppm));
        }
        cr_assert_eq(histogram_sum(few), histogram_sum(halves));
        histogram_merge(half, half);
        cr_assert_eq(histogram_count(half), count);
        histogram_free(few);
        histogram_free(halves);
        histogram_free(half);
    }
}

Test (histogram, the_sum_is_exact) {
    histogram *h = histogram_new();
    cr_assert(histogram_sum(h) == 0);
    for (int i = 0; i < 4; i++) {
        histogram_add(h, INT64_MAX);
    }
    cr_assert(histogram_sum(h) == (unsigned __int128)INT64_MAX * 4);
    histogram_free(h);
}

static unsigned char *packed(const histogram *h, size_t *size)
{
    unsigned char *bytes = malloc(histogram_pack_size(h));
    *size = histogram_pack(h, bytes);
    cr_assert_leq(*size, histogram_pack_size(h));
    return bytes;
}

Test (histogram, packing_preserves_all_values) {
    static const uint32_t counts[] = {0, 1, 2, 100, 4096, 4097, COUNT};
    int64_t *values = malloc(COUNT * sizeof *values);
    fill(values, 63, 3);
    for (size_t c = 0; c < sizeof counts / sizeof *counts; c++) {
        histogram *h = histogram_new(), *again = histogram_new();
        size_t size, size_again;
        for (uint32_t i = 0; i < counts[c]; i++) {
            histogram_add(h, values[i]);
        }
        unsigned char *bytes = packed(h, &size);
        cr_assert(histogram_merge_packed(again, bytes, size));
        unsigned char *bytes_again = packed(again, &size_again);
        cr_assert_eq(size, size_again);
        cr_assert_arr_eq(bytes, bytes_again, size);
        cr_assert(histogram_merge_packed(again, bytes, size));
        cr_assert_eq(histogram_count(again), 2 * (uint64_t)counts[c]);
        histogram_free(h);
        histogram_free(again);
        free(bytes);
        free(bytes_again);
    }
    free(values);
}

Test (histogram, no_value_is_larger_than_the_maximum_after_packing) {
    histogram *h = histogram_new(), *again = histogram_new();
    size_t size;
    histogram_add(h, 12000000);
    unsigned char *bytes = packed(h, &size);
    cr_assert(histogram_merge_packed(again, bytes, size));
    cr_expect_eq(histogram_quantile(again, 500000), 12000000);
    free(bytes);
    histogram_free(h);
    histogram_free(again);
}

Test (histogram, the_packed_format_is_the_documented_one) {
    histogram *h = histogram_new();
    histogram_add(h, 300);
    histogram_add(h, 2);
    histogram_add(h, 300);
    const unsigned char expected[] = {3, 0xDA, 4, 0, 2, 0xAC, 2, 2, 1, 0xAA, 2, 2};
    size_t size;
    unsigned char *bytes = packed(h, &size);
    cr_assert_eq(size, sizeof expected);
    cr_assert_arr_eq(bytes, expected, size);
    free(bytes);
    histogram_free(h);
}

Test (histogram, damaged_packed_histograms_are_refused) {
    static const struct {
        unsigned char bytes[12];
        size_t size;
    } bad[] = {
        {{0}, 0},                                            /* empty */
        {{0, 0}, 2},                                         /* one byte too many */
        {{3, 0xDA, 4, 0, 2, 0xAC, 2, 2, 1, 0xAA, 2}, 11},    /* truncated */
        {{3, 0xDA, 4, 0, 2, 0xAC, 2, 2, 1, 0xAA, 2, 1}, 12}, /* fewer values than the count */
        {{3, 0xDA, 4, 0, 2, 0xAC, 2, 2, 1, 0xAA, 2, 3}, 12}, /* more values than the count */
        {{2, 4, 0, 2, 2, 2, 1, 0, 1}, 9},                    /* a step twice */
        {{2, 4, 0, 3, 2, 2, 2}, 7},                          /* minimum greater than maximum */
        {{1, 2, 0, 2, 2, 0xFF, 0xFF, 0x7F, 1}, 9},           /* a step that does not exist */
        {{1, 2, 0, 2, 2, 2, 1, 5, 0}, 9},                    /* a step without values */
        {{0x88, 0x27, 9, 0, 9, 9, 2, 0x88, 0x27}, 9},        /* values below the minimum */
        {{1, 2, 0, 2, 9, 2, 1}, 7},                          /* no value is the maximum */
    };
    histogram *h = histogram_new();
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        cr_assert_not(histogram_merge_packed(h, bad[i].bytes, bad[i].size), "case %zu", i);
    }
    expect_empty(h);
    histogram_free(h);
}
