/* Student's t for skewed values (Willink, see statistics.h). Private to sim/statistics. */
#ifndef DASIM_STATISTICS_SKEW_H
#define DASIM_STATISTICS_SKEW_H

/* Hall's transformation of t: shift + t + 2 a t^2 + 4/3 a^2 t^3. For a plain mean, both numbers are
 * Willink's a. */
typedef struct skew {
    double a, shift;
} skew;

/* From the sums of the squares and of the cubes of `count` residuals. `curvature`: for a ratio, the
 * sum of residual * denominator / mean denominator; it is 0 if all denominators are equal. */
skew skew_of(double count, double squares, double cubes, double curvature);

/* See estimate.is_skewed. */
bool skew_is_large(double count, double squares, double cubes);

/* Willink's G: the point of the skewed distribution that corresponds to point t of a symmetric
 * one. */
double skew_apply(double t, skew s);
/* The inverse of skew_apply(). */
double skew_remove(double t, skew s);

#endif
