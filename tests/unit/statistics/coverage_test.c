/*
 * How often does a 95 % interval contain the true value? Each test makes a thousand experiments
 * with a known true value. About 950 intervals should contain it; the standard deviation is 7. The
 * seeds are fixed, so the counts are always the same. sim/statistics/README.md has a table of them.
 */
#include "statistics/statistics.h"

#include "base/rng.h"
#include "base/sample.h"

#include <criterion/criterion.h>
#include <glib.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { EXPERIMENTS = 1000, RUNS_MAX = 1000, COUNT_MIN = 930, COUNT_MAX = 970 };

static bool contains(estimate e, double value)
{
    return e.low <= value && value <= e.high;
}

static void expect_coverage(int count, const char *label, size_t runs)
{
    fprintf(stderr, "coverage: %-32s n = %3zu  %.1f %%\n", label, runs,
            count * 100.0 / EXPERIMENTS);
    cr_expect(count >= COUNT_MIN && count <= COUNT_MAX, "%s, %zu runs: %d of %d", label, runs,
              count, EXPERIMENTS);
}

typedef struct population {
    const char *name;
    distribution from;
    double mean;
} population;

#define WITHIN .min = 0, .max = INT64_MAX
static const int64_t unit = 1000000, billion = 1000000000; /* shapes are in ppb */

enum { POPULATIONS = 6 };

static const population *populations(void)
{
    static population all[POPULATIONS];
    distribution d[POPULATIONS] = {
        {DISTRIBUTION_UNIFORM, 0, 2 * unit, WITHIN},
        {DISTRIBUTION_NORMAL, unit, unit / 10, WITHIN},
        {DISTRIBUTION_EXPONENTIAL, unit, 0, WITHIN},
        {DISTRIBUTION_LOG_NORMAL, unit, billion / 2, WITHIN},
        {DISTRIBUTION_WEIBULL, unit, billion * 7 / 10, WITHIN},
        {DISTRIBUTION_LOG_NORMAL, unit, billion, WITHIN},
    };
    static const char *const names[] = {"uniform",         "normal",       "exponential",
                                        "log-normal, 0.5", "Weibull, 0.7", "log-normal, 1"};
    const double means[] = {1, 1, 1, exp(0.125), tgamma(1 + 1 / 0.7), exp(0.5)};
    for (int i = 0; i < POPULATIONS; i++) {
        all[i] = (population){names[i], d[i], means[i] * (double)unit};
    }
    return all;
}

static int64_t draw(const population *p, rng_key key, uint64_t i)
{
    return distribution_sample(&p->from, rng_draw(key, i));
}

/* The last population has skewness 6 and needs a hundred runs. */
Test (coverage, of_means) {
    static const size_t runs[] = {10, 20, 30, 100, 300};
    static observation all[RUNS_MAX];
    const population *p = populations();
    for (int k = 0; k < POPULATIONS; k++) {
        for (size_t r = k < 4 ? 0 : k < 5 ? 1 : 3; r < 5; r++) {
            int count = 0;
            for (uint64_t i = 0; i < EXPERIMENTS; i++) {
                rng_key key = rng_key_of((uint64_t)k, (uint32_t)r, i);
                for (size_t n = 0; n < runs[r]; n++) {
                    all[n] = (observation){draw(&p[k], key, n), 1};
                }
                count += contains(observations_estimate(all, runs[r]), p[k].mean);
            }
            expect_coverage(count, p[k].name, runs[r]);
        }
    }
}

/* Below five runs, the intervals contain that of Student, which is exact for normal values. So they
 * may be a little too wide. With 10,000 experiments, chance moves the count by only 22. */
Test (coverage, of_means_of_very_few_runs) {
    const population *normal = &populations()[1];
    observation all[6];
    for (size_t runs = 3; runs <= G_N_ELEMENTS(all); runs++) {
        int count = 0;
        for (uint64_t i = 0; i < 10 * EXPERIMENTS; i++) {
            for (size_t n = 0; n < runs; n++) {
                all[n] =
                    (observation){draw(normal, rng_key_of(POPULATIONS, (uint32_t)runs, i), n), 1};
            }
            count += contains(observations_estimate(all, runs), normal->mean);
        }
        fprintf(stderr, "coverage: normal, n = %zu  %.1f %%\n", runs, count / 100.0);
        cr_expect(count >= 9400 && count <= 9750, "%zu runs: %d", runs, count);
    }
}

/* Like messages per entry: an entry costs 40 messages with probability 0.1, else 4. The number of
 * entries is random, too. */
static observation run_of_entries(rng_key key)
{
    observation run = {0, 5 + (int64_t)(rng_draw(key, 0) % 40)};
    for (int64_t entry = 1; entry <= run.denominator; entry++) {
        run.numerator += rng_draw(key, (uint64_t)entry) % 10 == 0 ? 40 : 4;
    }
    return run;
}

Test (coverage, of_ratios) {
    static const size_t runs[] = {10, 20, 30, 100};
    static observation all[RUNS_MAX];
    for (size_t r = 0; r < 4; r++) {
        int count = 0;
        for (uint64_t i = 0; i < EXPERIMENTS; i++) {
            rng_key key = rng_key_of(9, (uint32_t)r, i);
            for (size_t n = 0; n < runs[r]; n++) {
                all[n] = run_of_entries(rng_key_for(key, n));
            }
            count += contains(observations_estimate(all, runs[r]), 7.6);
        }
        expect_coverage(count, "messages per entry", runs[r]);
    }
}

/* Like the time to recover: the number of values in a run varies much, and says little about their
 * sum. Without the curvature of the ratio, 90 % of these intervals contain the true value. */
Test (coverage, of_ratios_with_very_different_denominators) {
    enum { RUNS = 10 };
    observation all[RUNS], constant[RUNS];
    const population *p = populations();
    int count = 0, contradictions = 0;
    for (uint64_t i = 0; i < EXPERIMENTS; i++) {
        rng_key key = rng_key_of(15, 0, i);
        for (size_t n = 0; n < RUNS; n++) {
            all[n] = (observation){draw(&p[1], key, n), 1 + draw(&p[2], key, n + 1000)};
            constant[n] = (observation){1, 1};
        }
        bool is_inside = contains(observations_estimate(all, RUNS), 1);
        count += is_inside;
        contradictions += is_inside && paired_difference(all, RUNS, constant, RUNS).p < 0.05;
        contradictions += is_inside && paired_difference(constant, RUNS, all, RUNS).p < 0.05;
    }
    expect_coverage(count, "ratio, exponential denominator", RUNS);
    cr_expect_eq(contradictions, 0);
}

/* Both algorithms have the same random delays, and each has small random delays of its own. */
Test (coverage, of_paired_differences) {
    static const size_t runs[] = {10, 30, 100};
    static observation first[RUNS_MAX], second[RUNS_MAX];
    const population *network = &populations()[2], *own = &populations()[1];
    for (size_t r = 0; r < 3; r++) {
        int count = 0;
        for (uint64_t i = 0; i < EXPERIMENTS; i++) {
            rng_key key = rng_key_of(10, (uint32_t)r, i);
            for (size_t n = 0; n < runs[r]; n++) {
                int64_t common_delay = draw(network, key, n), entries = 50 + (int64_t)(n % 7);
                first[n] =
                    (observation){entries * (common_delay + draw(own, key, n + 1000)), entries};
                second[n] =
                    (observation){entries * (common_delay + draw(own, key, n + 2000)), entries};
            }
            count += contains(paired_difference(first, runs[r], second, runs[r]).by, 0);
        }
        expect_coverage(count, "paired difference of ratios", runs[r]);
    }
}

/* One side is constant. The other has the same mean, and is the sum of two exponential delays. */
Test (coverage, of_differences_of_skewed_values) {
    enum { TESTS = 10000 };
    static const size_t runs[] = {5, 10, 20, 100};
    static observation random[RUNS_MAX], constant[RUNS_MAX];
    const population *delay = &populations()[2];
    for (size_t r = 0; r < 4; r++) {
        int alarms = 0, contradictions = 0;
        for (uint64_t i = 0; i < TESTS; i++) {
            rng_key key = rng_key_of(14, (uint32_t)r, i);
            for (size_t n = 0; n < runs[r]; n++) {
                random[n] = (observation){draw(delay, key, n) + draw(delay, key, n + 1000), 1};
                constant[n] = (observation){2 * unit, 1};
            }
            difference d = paired_difference(random, runs[r], constant, runs[r]);
            bool is_alarm = d.p < 0.05;
            alarms += is_alarm;
            contradictions +=
                is_alarm == contains(d.by, 0) ||
                (is_alarm && contains(observations_estimate(random, runs[r]), 2 * (double)unit));
        }
        fprintf(stderr, "coverage: %-32s n = %3zu  %.1f %%\n", "difference of skewed values",
                runs[r], 100 - alarms * 100.0 / TESTS);
        /* 5 %, and three standard deviations */
        cr_expect(alarms > 300 && alarms <= 565, "%zu runs: %d false alarms", runs[r], alarms);
        cr_expect_eq(contradictions, 0, "%zu runs: %d contradictions", runs[r], contradictions);
    }
}

typedef struct quantile_case {
    const char *name;
    uint32_t ppm;
    int runs, values; /* values of each run */
    double zeros;     /* share of the values that are 0 */
} quantile_case;

/* The values of a run depend on each other: each equals the previous one with probability 0.5. */
static estimate quantile_of_runs(const quantile_case *c, rng_key key, int64_t shift)
{
    enum { QUANTILE_RUNS_MAX = 100 };
    histogram *merged = histogram_new(), *runs[QUANTILE_RUNS_MAX];
    uint64_t n = 0, count = (uint64_t)c->runs * (uint64_t)c->values;
    for (int run = 0; run < c->runs; run++) {
        int64_t value = 0;
        runs[run] = histogram_new();
        for (int k = 0; k < c->values; k++, n++) {
            bool again = k > 0 && rng_draw(key, n + count) % 2 == 0;
            value = again ? value : draw(&populations()[2], key, n) - shift;
            histogram_add(runs[run], value);
        }
        histogram_merge(merged, runs[run]);
    }
    quantile_ranks ranks = {.value = histogram_quantile(merged, c->ppm)};
    for (int run = 0; run < c->runs; run++) {
        quantile_ranks_add(&ranks, runs[run]);
        histogram_free(runs[run]);
    }
    estimate e = quantile_estimate(merged, c->ppm, &ranks);
    histogram_free(merged);
    return e;
}

Test (coverage, of_quantiles_of_dependent_values) {
    static const quantile_case cases[] = {
        {"median", 500000, 30, 200, 0},
        {"90th percentile", 900000, 30, 200, 0},
        {"median, one value in each run", 500000, 100, 1, 0},
        {"median, 45 % of the values are 0", 500000, 30, 40, 0.45},
    };
    for (uint32_t s = 0; s < sizeof cases / sizeof *cases; s++) {
        const quantile_case *c = &cases[s];
        double shift = (double)unit * -log(1 - c->zeros);
        int count = 0;
        for (uint64_t i = 0; i < EXPERIMENTS; i++) {
            count += contains(quantile_of_runs(c, rng_key_of(11, s, i), (int64_t)shift),
                              (double)unit * -log(1 - c->ppm / 1e6) - shift);
        }
        expect_coverage(count, c->name, (size_t)c->runs);
    }
}

/* 0: `count` runs are not enough. */
static size_t runs_for_precision(const observation *all, size_t count, uint32_t ppm)
{
    moments m = {0};
    for (size_t look = precision_next(0); look <= count; look = precision_next(look)) {
        while (m.count < look) {
            moments_add(&m, all[m.count]);
        }
        if (precision_is_reached(moments_estimate(&m), ppm)) {
            return look;
        }
    }
    return 0;
}

/* Runs are added until the interval is within 10 %; the printed n is the mean number of runs. The
 * coverage of the last population is near the limit, so chance must move it less. */
Test (coverage, of_runs_that_go_on_until_the_interval_is_narrow) {
    static const size_t rounds[] = {1, 1, 1, 5};
    static observation all[RUNS_MAX];
    for (size_t k = 0; k < 4; k++) {
        const population *p = &populations()[k];
        int count = 0;
        size_t sum = 0, max = RUNS_MAX;
        for (uint64_t i = 0; i < rounds[k] * EXPERIMENTS; i++) {
            rng_key key = rng_key_of(13, (uint32_t)k, i);
            for (size_t n = 0; n < max; n++) {
                all[n] = (observation){draw(p, key, n), 1};
            }
            size_t stop = runs_for_precision(all, max, 100000);
            cr_assert_gt(stop, 0);
            estimate e = observations_estimate(all, stop);
            cr_expect_leq(estimate_half_width(e), 0.1 * e.value);
            count += contains(e, p->mean);
            sum += stop;
        }
        char *label = g_strdup_printf("until 10 %%: %s", p->name);
        expect_coverage(count / (int)rounds[k], label, sum / rounds[k] / EXPERIMENTS);
        g_free(label);
    }
}
