/* Quantiles with their intervals, and the length of the warm-up. */
#include "statistics/statistics.h"

#include <math.h>
#include <stdlib.h>

enum {
    PPM = 1000000,
    BEYOND_MIN = 10, /* values that are larger than a quantile */
    BEYOND_IN_SECTION = 2,
    GROUP = 5, /* values that MSER-5 averages */
    GROUPS_MIN = 10
};

estimate quantile_estimate(int64_t merged, const int64_t *per_run, size_t runs)
{
    estimate e = {.runs = runs, .value = (double)merged, .low = -INFINITY, .high = INFINITY};
    if (runs < 2) {
        return e;
    }
    double squares = 0, n = (double)runs;
    for (size_t i = 0; i < runs; i++) {
        double deviation = (double)((__int128)per_run[i] - merged);
        squares += deviation * deviation;
    }
    double half = student_quantile(STATISTICS_CONFIDENCE, runs - 1) * sqrt(squares / (n - 1) / n);
    e.low = e.value - half;
    e.high = e.value + half;
    return e;
}

bool quantile_is_known(uint64_t count, uint32_t ppm)
{
    return (unsigned __int128)count * (PPM - ppm) >= (unsigned __int128)BEYOND_MIN * PPM;
}

bool quantile_section_is_full(uint64_t count, uint32_t ppm)
{
    return ppm <= PPM / 2 ||
           (unsigned __int128)count * (PPM - ppm) >= (unsigned __int128)BEYOND_IN_SECTION * PPM;
}

/* Goes backwards, so that each cut adds one group to mean and squares (Welford's recurrence). */
size_t warm_up_length(const int64_t *values, size_t count)
{
    size_t groups = count / GROUP, best = 0;
    double mean = 0, squares = 0, min = INFINITY;
    if (groups < GROUPS_MIN) {
        return count;
    }
    for (size_t cut = groups; cut-- > 0;) {
        double sum = 0, left = (double)(groups - cut);
        for (size_t i = 0; i < GROUP; i++) {
            sum += (double)values[cut * GROUP + i];
        }
        double deviation = sum / GROUP - mean;
        mean += deviation / left;
        squares += deviation * (sum / GROUP - mean);
        if (cut <= groups / 2 && squares / (left * left) <= min) {
            min = squares / (left * left);
            best = cut;
        }
    }
    return best == groups / 2 ? count : best * GROUP;
}
