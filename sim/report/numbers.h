/* Numbers as tables and figures show them: in a suitable unit, with as many digits as are known. */
#ifndef DASIM_REPORT_NUMBERS_H
#define DASIM_REPORT_NUMBERS_H

#include "statistics/statistics.h"

typedef struct number_unit {
    double divisor;
    const char *name; /* "ms"; "" */
} number_unit;

/* The unit for values of a metric_kind.unit whose largest is `largest`: times in ns, us, ms or s;
 * "ppm" as a fraction of 1. */
number_unit number_unit_for(const char *unit, double largest);

/* All functions below return a string for g_free(). The number of decimals (at most 6) is such that
 * the half width of the interval has two digits; a value without an interval has four digits. */
char *number_text(double value, double half_width, number_unit unit);
/* "11.9 .. 12.3"; "all equal" if all runs have the same value; "-" if there is no interval. */
char *number_interval(estimate e, number_unit unit);
/* "12.1 ± 0.2"; "7.3 (4.9 .. 14.3)" if the interval is not symmetric, or was cut. */
char *number_with_interval(estimate e, number_unit unit);
/* The same for a quantile. A histogram knows a value from 2048 only to one part in 1024. So a
 * narrower interval is not shown, and a value without an interval has three digits. */
char *number_quantile(estimate e, number_unit unit);
/* A share from 0 to 1 in percent. It has more decimals if it would be rounded to 0 or 100. */
char *number_percent(double share, double half_width);
char *number_p(double p); /* "<0.001", "0.012" */

#endif
