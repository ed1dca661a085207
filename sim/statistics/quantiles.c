/* Quantiles with their intervals, and the length of the warm-up. */
#include "statistics/statistics.h"

#include <math.h>
#include <stdlib.h>

enum {
    PPM = 1000000,
    BEYOND_MIN = 10, /* values that are larger than a quantile */
    GROUP = 5,       /* values that MSER-5 averages */
    GROUPS_MIN = 10
};

void quantile_ranks_add(quantile_ranks *ranks, const histogram *run)
{
    uint64_t below, up_to;
    int64_t count = (int64_t)histogram_count(run);
    histogram_rank(run, ranks->value, &below, &up_to);
    moments_add(&ranks->below, (observation){(int64_t)below, count});
    moments_add(&ranks->up_to, (observation){(int64_t)up_to, count});
    ranks->reaching += (int64_t)below < count;
}

static double value_at(const histogram *merged, double ppm)
{
    return (double)histogram_quantile(merged, ppm < 0 ? 0 : ppm > PPM ? PPM : (uint32_t)ppm);
}

/* If the true share of smaller values is higher than in the runs, the true quantile is lower. */
estimate quantile_estimate(const histogram *merged, uint32_t ppm, const quantile_ranks *ranks)
{
    estimate below = moments_estimate(&ranks->below), up_to = moments_estimate(&ranks->up_to);
    estimate e = {.runs = up_to.runs,
                  .value = (double)ranks->value,
                  .low = -INFINITY,
                  .high = INFINITY};
    if (e.runs >= 2) {
        e.low = value_at(merged, ppm - (below.high - below.value) * PPM);
        /* If each run has exactly this share up to the value, but not each run has the value, the
         * true quantile can be anywhere in the gap before the next larger one. */
        double least = below.high > below.value ? 1 : 0;
        e.high = value_at(merged, ppm + fmax((up_to.value - up_to.low) * PPM, least));
    }
    return e;
}

bool quantile_is_known(uint64_t count, uint32_t ppm)
{
    return (unsigned __int128)count * (PPM - ppm) >= (unsigned __int128)BEYOND_MIN * PPM;
}

bool quantile_has_enough_runs(const quantile_ranks *ranks, uint32_t ppm)
{
    return ppm <= PPM / 2 || ranks->reaching >= BEYOND_MIN ||
           ranks->reaching > ranks->up_to.count / 2;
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
