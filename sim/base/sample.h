/*
 * Random values with a given distribution, by inversion. One random draw of 64 bits gives one
 * value. All calculations use integers, so the value is the same on every machine and with every
 * compiler.
 */
#ifndef DASIM_BASE_SAMPLE_H
#define DASIM_BASE_SAMPLE_H

#include <stddef.h>
#include <stdint.h>

typedef enum distribution_kind {
    DISTRIBUTION_FIXED,       /* a */
    DISTRIBUTION_UNIFORM,     /* a .. b, both ends included */
    DISTRIBUTION_EXPONENTIAL, /* mean a */
    DISTRIBUTION_NORMAL,      /* mean a, standard deviation b */
    DISTRIBUTION_LOG_NORMAL,  /* median a, sigma of the logarithm b ppb */
    DISTRIBUTION_PARETO,      /* minimum a, shape b ppb */
    DISTRIBUTION_WEIBULL,     /* scale a, shape b ppb */
    DISTRIBUTION_EMPIRICAL,   /* table; linear between its values */
    DISTRIBUTION_KINDS
} distribution_kind;

/* Quantiles in equal steps, ascending: value[0] is the minimum, value[count - 1] the maximum. */
typedef struct distribution_table {
    uint32_t count; /* 2 or more */
    int64_t value[];
} distribution_table;

typedef struct distribution {
    distribution_kind kind;
    int64_t a, b;
    int64_t min, max; /* lower and higher values are replaced by these */
    const distribution_table *table;
} distribution;

/* NULL, or what is wrong with the parameters. Limits: for fixed and uniform |a|, |b| <= 2^62; for
 * the others 0 <= a <= 2^53 (normal: |a|); a standard deviation 0 to 2^53; shapes and sigmas 0.01
 * to 100 (10^7 to 10^11 ppb; sigma can also be 0). */
const char *distribution_fault(const distribution *d);

/*
 * The quantile function at (u + 1/2) / 2^64, rounded to an integer, then limited to least .. most.
 * Values above INT64_MAX count as INT64_MAX.
 *
 * Fixed, uniform and empirical are exact, so they never fall if u rises. The others have these
 * errors in addition to rounding: normal up to 10^-12 standard deviations; the logarithm of
 * log-normal up to 10^-12 sigma + 10^-13; exponential, Pareto and Weibull a relative error of
 * 10^-14, and an error of 2^-55 in the probability.
 */
int64_t distribution_sample(const distribution *d, uint64_t u);

/* Is the quantile of `a` above that of `b` at 1 %, 50 % or 99 %? */
bool distribution_can_exceed(const distribution *a, const distribution *b);

#endif
