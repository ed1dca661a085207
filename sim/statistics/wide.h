/*
 * Signed integers of 576 bits, for exact sums of products. They have room for 2^32 runs;
 * statistics.h gives the limits, so there is no check for overflow. A value is rounded only once,
 * when it is converted to a double. Two's complement, least significant part first.
 */
#ifndef DASIM_STATISTICS_WIDE_H
#define DASIM_STATISTICS_WIDE_H

#include <stdint.h>

enum { WIDE_PARTS = 9 };

typedef struct wide {
    uint64_t part[WIDE_PARTS];
} wide;

wide wide_of(int64_t value);
wide wide_add(wide a, wide b);
wide wide_subtract(wide a, wide b);
wide wide_multiply(wide a, wide b);
bool wide_is_zero(wide a);
/* Truncated to 64 significant bits, then rounded to nearest; finite for |a| < 2^575. */
double wide_to_double(wide a);

#endif
