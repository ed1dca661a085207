/*
 * Estimates from many runs of one experiment: means, ratios and quantiles with their intervals,
 * comparisons, and when there are enough runs.
 *
 * Runs are independent of each other; the values within a run are not, because waiting times depend
 * on the ones before. So every interval is calculated from one number, or one pair of numbers, per
 * run (replications: A. Law, "Simulation Modeling and Analysis", 5th ed., 2015, 9.4.1).
 *
 * All functions are pure. They use only +, -, *, / and sqrt of doubles, in a fixed order, so every
 * compiler and C library gives the same bits. Sums are exact integers, so the result does not
 * depend on the order in which the runs finish.
 */
#ifndef DASIM_STATISTICS_STATISTICS_H
#define DASIM_STATISTICS_STATISTICS_H

#include "base/histogram.h"
#include "statistics/wide.h"

#include <stddef.h>
#include <stdint.h>

#define STATISTICS_CONFIDENCE 0.95

/*
 * The value of a metric in one run, as a ratio: messages / entries, or sum of the waiting times /
 * their number. A plain count has the denominator 1. 0 / 0 means that the run has no value.
 * |numerator| and denominator are below 2^62; the denominator is not negative.
 */
typedef struct observation {
    int64_t numerator, denominator;
} observation;

/* Returns false for 0 / 0. Such a run says nothing about the spread of the values, so it does not
 * count as a run of an estimate or of a difference. */
bool observation_exists(observation run);

/* A value and its interval. With fewer than two runs, or if all denominators are 0, `low` is
 * -INFINITY and `high` INFINITY. Without any value, `value` is 0. */
typedef struct estimate {
    uint64_t runs;
    double value, low, high; /* low <= value <= high */
    bool is_cut;             /* value ± half width would go beyond all possible values */
    /* Of a mean: the runs are too few for their skewness G, so the interval can be too narrow. This
     * is Cochran's rule n > 25 G^2 ("Sampling Techniques", 2.15). G must also be more than twice
     * its standard error sqrt(6 / n), or a third of all normal samples of 10 would break the rule.
     * Runs that lack the rare large values look harmless, so `false` proves nothing. */
    bool is_skewed;
} estimate;

/* The distance from the value to the farther end of the interval. */
double estimate_half_width(estimate e);

/* --------------------------------------------------------------------------------------- means
 * Exact sums of products of numerators x and denominators y, up to the third degree, for at most
 * 2^32 runs. A zeroed structure is empty. The order of additions does not matter. */
typedef struct moments {
    uint64_t count;
    wide x, y, xx, xy, yy, xxx, xxy, xyy, yyy;
} moments;

void moments_add(moments *m, observation run);

/*
 * The ratio of the sums R = sum(x) / sum(y), and its interval. If all y are 1, this is the mean.
 *
 * The ratio of the sums is better than the mean of the ratios of the runs: each entry has the same
 * weight, a run without entries does no harm, and the bias falls with 1/n, while that of the mean
 * of ratios remains (W. Cochran, "Sampling Techniques", 3rd ed., 1977, ch. 6; M. Crane, D.
 * Iglehart, "Simulating stable stochastic systems III", Operations Research 23, 1975). Its variance
 * is, to the first order, that of the residuals e = x - R y.
 *
 * The interval is Student's t with n - 1 degrees of freedom, corrected for the skewness of e by
 * Hall's transformation as in R. Willink, "A confidence interval and test for the mean of an
 * asymmetric distribution", Communications in Statistics 34, 2005 (after P. Hall, J. Royal
 * Statistical Society B 54, 1992); Skart uses the same correction (A. Tafazzoli, J. Wilson, IIE
 * Transactions 43, 2011). If e is symmetric, the interval is that of Student's t. Without the
 * correction, 20 exponential values would miss the true mean about 8 times in 100; see README.md.
 * Unlike these papers, dasim replaces the flat part of the transformation by a tangent (skew.c).
 * Otherwise the interval of 3 ones among 17 zeros would end at 0.83; the exact one ends at 0.38.
 *
 * The t of a ratio is skewed for a second reason: e is calculated with the estimated R. So Hall's
 * transformation needs the Edgeworth expansion of a smooth function of means (P. Hall, "The
 * Bootstrap and Edgeworth Expansion", 1992, 2.4), which has the term (G / 3 - k) t^2 + G / 6, with
 * the skewness G of e and k = cov(e, y) / (deviation(e) mean(y)). This k is the curvature in T.
 * DiCiccio, B. Efron, "Bootstrap confidence intervals", Statistical Science 11, 1996.
 */
estimate moments_interval(const moments *m, double confidence); /* 0.5 .. 0.9999 */
/* The 95 % interval. */
estimate moments_estimate(const moments *m);
estimate observations_estimate(const observation *all, size_t count);

/* --------------------------------------------------------------------------------------- shares
 * The share of the runs in which something happened, and its 95 % interval (C. Clopper, E. Pearson,
 * "The use of confidence or fiducial limits illustrated in the case of the binomial", Biometrika
 * 26(4), 1934). For every true share, at least 95 % of the intervals contain it; 0 of 1,000 runs
 * give 0 to 0.37 %. At most 2^32 runs; without any run, the interval is 0 to 1. */
estimate share_estimate(uint64_t count, uint64_t runs);

/* ------------------------------------------------------------------------------------ quantiles */

/* The shares of the values of each run that are below a quantile, and that are at most as large.
 * Set `value` to the quantile of the merged histogram, and the rest to zero. */
typedef struct quantile_ranks {
    int64_t value;
    moments below, up_to;
    uint64_t reaching; /* runs with a value that is at least as large */
} quantile_ranks;

void quantile_ranks_add(quantile_ranks *ranks, const histogram *run);

/*
 * The quantile of ppm / 10^6 of all values of all runs. The share of the values up to it is a ratio
 * of sums, with the interval of moments_estimate(); the merged histogram turns the ends of this
 * interval into values (R. Woodruff, "Confidence intervals for medians and other position
 * measures", JASA 47, 1952). It is valid although the values within a run depend on each other, if
 * each run has only one value, and if many values are equal.
 */
estimate quantile_estimate(const histogram *merged, uint32_t ppm, const quantile_ranks *ranks);

/* Returns true if `count` values are enough for the quantile of ppm / 10^6: at least ten of them
 * are expected to be larger than it. The 99th percentile needs 1,000 values. */
bool quantile_is_known(uint64_t count, uint32_t ppm);
/* Returns true if the values from a quantile above the median on come from ten runs, or from most
 * runs. Otherwise the interval shows only the spread within the worst runs, and other seeds can
 * have much larger values. */
bool quantile_has_enough_runs(const quantile_ranks *ranks, uint32_t ppm);

/* ----------------------------------------------------------------------------------- comparison */

/*
 * The difference of two algorithms. Run i of both must have the same seed: it then has the same
 * workload and the same random delays (common random numbers), so the runs are compared in pairs
 * (Law, 10.2.1 and 11.2). For ratios, the residuals of both are compared. A run is ignored if
 * the other side lacks it, or has no value in it; `by.runs` is the number of pairs.
 *
 * Each end of the interval is the farther one of two: that of Student's t, and that with the
 * correction for skewness of moments_interval(). p is the larger one of the two tests. So a mean
 * never differs significantly from a constant within its interval. The correction alone would give
 * too many very small p if there are few runs, and holm_adjust() depends on these.
 */
typedef struct difference {
    estimate by; /* first minus second */
    double p;    /* probability of a t at least as large if there is no difference (two-sided); that
                  * of the sign test if the difference is the same in every run */
} difference;
difference paired_difference(const observation *first, size_t first_count,
                             const observation *second, size_t second_count);

/* Corrects the p of `count` tests, in place, so that a result below 0.05 means: with 95 %
 * probability none of the tests is a false alarm. The tests may depend on each other (S. Holm,
 * Scandinavian J. of Statistics 6, 1979). */
void holm_adjust(double *p, size_t count);

typedef struct contender {
    const observation *runs; /* in the order of the seeds; NULL: none */
    size_t count;
} contender;

/* The result of comparing the contenders of one cell. */
typedef struct effect {
    size_t winner, second; /* indexes of contenders; SIZE_MAX: there is none */
    difference lead;       /* second minus winner; p is corrected */
    bool significant;      /* the winner differs from each other contender with p < 0.05 */
    /* If the winner differs from the second, but not from each other contender: the one with the
     * largest corrected p, and this p. Otherwise SIZE_MAX and 0. */
    size_t doubtful;
    double doubtful_p;
} effect;

/*
 * Compares the contenders cells[cell * contenders + i] of each cell. Holm's correction is over all
 * pairs of contenders in all cells, so that the winner can be chosen before it is tested, and all
 * cells can be read together. Contenders without values are ignored. If two are equal, the first
 * one is the winner, and the result is not significant. The other contenders of a cell must have
 * values in the same runs, so that their order agrees with their differences.
 */
void effect_table(const contender *cells, size_t cell_count, size_t contenders, bool less_is_better,
                  effect *effects);

/* Returns true if the contender with this index is the winner of its cell, or has the same mean. */
bool effect_is_first(const effect *e, const contender *cell, size_t index);

/* --------------------------------------------------------------------------------- enough runs */

/* Number of runs before the interval is looked at for the first time. */
#define PRECISION_RUNS_MIN 10

/*
 * Returns true if at least PRECISION_RUNS_MIN runs have a value, and estimate_precision() is at
 * most relative_ppm / 10^6 (sequential procedure: Law, 9.4.1). Call it after 10, 11, 12, ... 16,
 * 18, 20, ... runs, see precision_next(). Take the runs in the order of their seeds; the order in
 * which they finish would favour short runs and depend on the machine.
 *
 * Stopping early costs some coverage. A. Law, W. D. Kelton, L. Koenig (Comm. in Statistics B 10,
 * 1981) found it close to nominal for g <= 15 % and n >= 10; README.md has our measurements.
 */
bool precision_is_reached(estimate e, uint32_t relative_ppm);
/* The half width, relative to the value. Infinite for a mean of 0: a rare event may not have
 * happened yet. 3 / n for n equal values: this share of runs can still differ (rule of three). */
double estimate_precision(estimate e);

/* The number of runs after which to look again; more than `count`. */
size_t precision_next(size_t count);

/* -------------------------------------------------------------------------------------- warm-up */

/*
 * The number of values at the start of a series to exclude (MSER-5: K. White, "An effective
 * truncation heuristic for bias reduction in simulation output", Simulation 69, 1997; K. White, M.
 * Cobb, S. Spratt, Winter Simulation Conference 2000). The values are averaged in groups of five.
 * The cut, in the first half, minimises the squared standard error of the rest. Returns `count` if
 * the series is too short: the minimum is at the half.
 */
size_t warm_up_length(const int64_t *values, size_t count);

/* ------------------------------------------------------------------------------------ Student's t
 * M. Abramowitz, I. Stegun, "Handbook of Mathematical Functions", 1964, 26.7.3 and 26.7.4: finite
 * sums for whole degrees of freedom; the error is below 10^-12. More than 100,000 degrees count as
 * 100,000: the quantiles differ by less than 3 in 10^5. */

/* The probability of |T| >= t; t >= 0. */
double student_tail(double t, uint64_t degrees);
/* The t for which |T| < t has this probability, 0.5 .. 0.9999. */
double student_quantile(double confidence, uint64_t degrees);

#endif
