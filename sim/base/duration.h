/* Durations in ns: how people read them ("0", "250 ns", "1.50 ms", "74.0 s"), and their sum. */
#ifndef DASIM_BASE_DURATION_H
#define DASIM_BASE_DURATION_H

#include <stdckdint.h>
#include <stdint.h>

typedef struct duration_text {
    char text[32];
} duration_text;

/* Three significant digits and a unit; from 1,000 s on whole seconds. The decimal separator is '.'
 * in every locale. Use it in the arguments of a printf: duration_format(ns).text */
duration_text duration_format(int64_t ns);

/* The same for a duration that the reader compares with `other`. If they differ but would look
 * equal, it has as many more digits as are needed. Print `other` with this function, too. */
duration_text duration_format_beside(int64_t ns, int64_t other);
/* The value of such a text at the start of `text`, as it was rounded; 0 if there is none, or it is
 * negative. */
int64_t duration_read(const char *text);

/* The time that is `after` >= 0 ns later than `at`; INT64_MAX, which means never, if it cannot be
 * represented. */
static inline int64_t duration_after(int64_t at, int64_t after)
{
    int64_t sum;
    return ckd_add(&sum, at, after) ? INT64_MAX : sum;
}

#endif
