/*
 * Log-linear histogram of integers that are not negative. Up to 4096 values are stored as they are,
 * so everything is exact. More values are only counted in steps, of which each power of two has
 * 2^10, so the error of a quantile is less than 0.1 %; values below 2048, count, sum, mean, minimum
 * and maximum remain exact. The histogram then reserves 432 KiB, but uses memory only for the steps
 * that occur. A packed histogram contains only steps.
 */
#ifndef DASIM_BASE_HISTOGRAM_H
#define DASIM_BASE_HISTOGRAM_H

#include <stddef.h>
#include <stdint.h>

typedef struct histogram histogram;

histogram *histogram_new(void);
void histogram_free(histogram *h);
void histogram_reset(histogram *h);

void histogram_add(histogram *h, int64_t value); /* a negative value counts as 0 */
void histogram_merge(histogram *into, const histogram *from);

uint64_t histogram_count(const histogram *h);
int64_t histogram_min(const histogram *h); /* 0 if the histogram is empty, as for all of these */
int64_t histogram_max(const histogram *h);
int64_t histogram_mean(const histogram *h); /* rounded to the nearest integer */
unsigned __int128 histogram_sum(const histogram *h);

/* The smallest value v such that at least ppm / 10^6 of all values are at most v. Exact for up to
 * 4096 values that were not packed. Otherwise it can be up to 1/1024 higher (the end of a step),
 * but not higher than the maximum. */
int64_t histogram_quantile(const histogram *h, uint32_t ppm);

/* Counts the values in lower steps than `value`, and those in its step or in lower ones. */
void histogram_rank(const histogram *h, int64_t value, uint64_t *below, uint64_t *up_to);

/* The histogram as bytes, equal for equal histograms. Integers as in base/varint.h: the count; if
 * it is not 0, also the sum (low 64 bits, high 64 bits), the minimum, the maximum, and for each
 * step that occurs, in ascending order, the difference to the step before it and the number of its
 * values. */
size_t histogram_pack_size(const histogram *h); /* an upper limit */
size_t histogram_pack(const histogram *h, void *bytes);
bool histogram_is_packed(const void *bytes, size_t size); /* are the bytes valid? */
/* Merges a packed histogram. Returns false and changes nothing if the bytes are invalid. */
bool histogram_merge_packed(histogram *into, const void *bytes, size_t size);

#endif
