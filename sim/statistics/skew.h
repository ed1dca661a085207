/* Student's t for skewed values (Willink, see statistics.h). Private to sim/statistics. */
#ifndef DASIM_STATISTICS_SKEW_H
#define DASIM_STATISTICS_SKEW_H

/* Willink's a, from the sums of the squares and of the cubes of `count` residuals. */
double skew_of(double count, double squares, double cubes);

/* Willink's G: the point of a distribution with skewness 6 a that corresponds to point t of a
 * symmetric one. */
double skew_apply(double t, double a);
/* The inverse of skew_apply(). */
double skew_remove(double t, double a);

#endif
