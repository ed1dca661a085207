/* Every compiler, optimisation level and C library must give the same bits, because the results are
 * printed. */
#include "statistics/statistics.h"

#include "base/rng.h"

#include <criterion/criterion.h>

enum { COUNT = 100 };

static observation first[COUNT], second[COUNT];
static int64_t values[COUNT];

static void fill(void)
{
    for (uint64_t i = 0; i < COUNT; i++) {
        uint64_t draw = rng_draw(rng_key_of(1, 2, 3), i), high = draw >> 54;
        int64_t x = (int64_t)((draw % 100000) * high);
        first[i] = (observation){x, (int64_t)(high % 50)};
        second[i] = (observation){(int64_t)((draw % 90001) * (high / 2)), (int64_t)(high % 51)};
        values[i] = (int64_t)(draw >> 30);
    }
}

Test (same_bits, of_estimates) {
    fill();
    estimate e = observations_estimate(first, COUNT);
    cr_expect_eq(e.value, 0x1.087eaaa982555p+20, "%a", e.value);
    cr_expect_eq(e.low, 0x1.ade390be25551p+19, "%a", e.low);
    cr_expect_eq(e.high, 0x1.458f1ab0698abp+20, "%a", e.high);
}

Test (same_bits, of_quantiles) {
    fill();
    histogram *merged = histogram_new(), *run = histogram_new();
    for (int i = 0; i < COUNT; i++) {
        histogram_add(merged, values[i]);
    }
    quantile_ranks ranks = {.value = histogram_quantile(merged, 500000)};
    for (int i = 0; i < COUNT; i++) {
        histogram_reset(run);
        histogram_add(run, values[i]);
        quantile_ranks_add(&ranks, run);
    }
    estimate e = quantile_estimate(merged, 500000, &ranks);
    cr_expect_eq(e.low, 0x1.c49ff83dp+32, "%a", e.low);
    cr_expect_eq(e.high, 0x1.303fe8adp+33, "%a", e.high);
    histogram_free(run);
    histogram_free(merged);
}

Test (same_bits, of_differences) {
    fill();
    difference d = paired_difference(first, COUNT, second, COUNT);
    cr_expect_eq(d.by.value, 0x1.4986c4114f837p+19, "%a", d.by.value);
    cr_expect_eq(d.by.low, 0x1.ba993ea38d7b8p+18, "%a", d.by.low);
    cr_expect_eq(d.p, 0x1.d7cacdep-26, "%a", d.p);
}

Test (same_bits, of_student_s_t) {
    cr_expect_eq(student_quantile(0.95, 7), 0x1.2eac01e9f5b19p+1);
    cr_expect_eq(student_tail(2.5, 31), 0x1.259ae1066cep-6);
}

Test (same_bits, of_shares) {
    estimate e = share_estimate(323, 1000);
    cr_expect_eq(e.low, 0x1.2d21b7d3c0fb8p-2, "%a", e.low);
    cr_expect_eq(e.high, 0x1.6971966c35bc8p-2, "%a", e.high);
}
