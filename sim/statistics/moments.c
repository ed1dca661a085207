/*
 * The ratio of sums and its interval, from exact moments. With X = sum(x), Y = sum(y) and residuals
 * e = x - (X/Y) y, both Y^2 sum(e^2) and Y^3 sum(e^3) are integers. So no digits are lost by
 * cancellation, and equal runs give an interval of width 0.
 */
#include "statistics/statistics.h"

#include "statistics/skew.h"

#include <assert.h>
#include <math.h>

bool observation_exists(observation run)
{
    return run.numerator != 0 || run.denominator != 0;
}

void moments_add(moments *m, observation run)
{
    assert(run.denominator >= 0);
    if (!observation_exists(run)) {
        return;
    }
    wide x = wide_of(run.numerator), y = wide_of(run.denominator);
    wide xx = wide_multiply(x, x), xy = wide_multiply(x, y), yy = wide_multiply(y, y);
    m->count++;
    m->x = wide_add(m->x, x);
    m->y = wide_add(m->y, y);
    m->xx = wide_add(m->xx, xx);
    m->xy = wide_add(m->xy, xy);
    m->yy = wide_add(m->yy, yy);
    m->xxx = wide_add(m->xxx, wide_multiply(xx, x));
    m->xxy = wide_add(m->xxy, wide_multiply(xx, y));
    m->xyy = wide_add(m->xyy, wide_multiply(xy, y));
    m->yyy = wide_add(m->yyy, wide_multiply(yy, y));
}

/* Y^2 sum(e^2) = Y^2 xx - 2 XY xy + X^2 yy. */
static double squares(const moments *m)
{
    wide both = wide_multiply(m->x, m->y);
    wide sum = wide_subtract(wide_multiply(wide_multiply(m->y, m->y), m->xx),
                             wide_multiply(wide_add(both, both), m->xy));
    return wide_to_double(wide_add(sum, wide_multiply(wide_multiply(m->x, m->x), m->yy)));
}

/* Y^3 sum(e^3) = Y^3 xxx - 3 X Y^2 xxy + 3 X^2 Y xyy - X^3 yyy. */
static double cubes(const moments *m)
{
    wide x2 = wide_multiply(m->x, m->x), y2 = wide_multiply(m->y, m->y), three = wide_of(3);
    wide outer = wide_subtract(wide_multiply(wide_multiply(y2, m->y), m->xxx),
                               wide_multiply(wide_multiply(x2, m->x), m->yyy));
    wide inner = wide_subtract(wide_multiply(wide_multiply(x2, m->y), m->xyy),
                               wide_multiply(wide_multiply(y2, m->x), m->xxy));
    return wide_to_double(wide_add(outer, wide_multiply(three, inner)));
}

/* Y sum(e y) = Y xy - X yy. */
static double products(const moments *m)
{
    return wide_to_double(wide_subtract(wide_multiply(m->y, m->xy), wide_multiply(m->x, m->yy)));
}

estimate moments_interval(const moments *m, double confidence)
{
    enum { RUNS_FOR_SKEWNESS = 5 };
    estimate e = {.runs = m->count, .low = -INFINITY, .high = INFINITY};
    if (wide_is_zero(m->y)) {
        return e;
    }
    double n = (double)m->count, y = wide_to_double(m->y), square = squares(m);
    e.value = wide_to_double(m->x) / y;
    if (m->count < 2) {
        return e;
    }
    double deviation = sqrt(square / (n - 1)); /* of Y e, not of e */
    double error = deviation * sqrt(n) / (y * y), cube = cubes(m);
    skew s = skew_of(n, square, cube, products(m) / (y / n));
    double t = student_quantile(confidence, m->count - 1);
    /* The skewness of very few runs is mostly chance, so it may only widen their interval. */
    const double least = m->count < RUNS_FOR_SKEWNESS ? t : -INFINITY;
    e.low = e.value - fmax(least, skew_apply(t, s)) * error;
    e.high = e.value + fmax(least, -skew_apply(-t, s)) * error;
    e.is_skewed = skew_is_large(n, square, cube);
    return e;
}

estimate moments_estimate(const moments *m)
{
    return moments_interval(m, STATISTICS_CONFIDENCE);
}

estimate observations_estimate(const observation *all, size_t count)
{
    moments m = {0};
    for (size_t i = 0; i < count; i++) {
        moments_add(&m, all[i]);
    }
    return moments_estimate(&m);
}

double estimate_half_width(estimate e)
{
    double below = e.value - e.low, above = e.high - e.value;
    return below > above ? below : above;
}

double estimate_precision(estimate e)
{
    double half = estimate_half_width(e), size = fabs(e.value);
    return size == 0 ? INFINITY : half > 0 ? half / size : 3 / (double)e.runs;
}

size_t precision_next(size_t count)
{
    size_t more = count / 8;
    return count < PRECISION_RUNS_MIN ? PRECISION_RUNS_MIN : count + (more ? more : 1);
}

bool precision_is_reached(estimate e, uint32_t relative_ppm)
{
    return e.runs >= PRECISION_RUNS_MIN && estimate_precision(e) <= (double)relative_ppm / 1000000;
}
