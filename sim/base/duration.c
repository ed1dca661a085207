#include "base/duration.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static const char *const units[] = {"ns", "us", "ms", "s"};

/* With up to `more` additional digits. */
static duration_text format(int64_t ns, int more)
{
    const char *sign = ns < 0 ? "-" : "";
    uint64_t size = ns < 0 ? -(uint64_t)ns : (uint64_t)ns;
    uint64_t unit = 1;
    uint32_t index = 0;
    duration_text result;
    while (index < 3 && (size + unit / 2) / unit >= 1000) { /* 999.6 us are 1.00 ms */
        unit *= 1000;
        index++;
    }
    if (size == 0) {
        return (duration_text){"0"};
    }
    if (index == 0) {
        snprintf(result.text, sizeof result.text, "%" PRId64 " ns", ns);
        return result;
    }
    uint64_t scale = 100; /* 10 to the power of the number of decimals */
    int decimals = 2;
    while (scale > 1 && (size + unit / scale / 2) / (unit / scale) >= 1000) {
        scale /= 10;
        decimals--;
    }
    for (; more > 0 && scale < unit; more--) {
        scale *= 10;
        decimals++;
    }
    uint64_t shown = (size + unit / scale / 2) / (unit / scale);
    if (scale > 1) {
        snprintf(result.text, sizeof result.text, "%s%" PRIu64 ".%0*u %s", sign, shown / scale,
                 decimals, (unsigned)(shown % scale), units[index]);
    } else {
        snprintf(result.text, sizeof result.text, "%s%" PRIu64 " %s", sign, shown, units[index]);
    }
    return result;
}

duration_text duration_format(int64_t ns)
{
    return format(ns, 0);
}

duration_text duration_format_beside(int64_t ns, int64_t other)
{
    int more = 0; /* with 9 more digits, each ns is visible */
    while (ns != other && strcmp(format(ns, more).text, format(other, more).text) == 0) {
        more++;
    }
    return format(ns, more);
}

int64_t duration_read(const char *text)
{
    enum { DIGITS_MAX = 18 };
    const size_t whole = strspn(text, "0123456789"), length = strspn(text, "0123456789.");
    __int128 value = 0, divisor = 1;
    for (size_t i = 0; i < length && i < DIGITS_MAX; i++) {
        value = text[i] == '.' ? value : value * 10 + (text[i] - '0');
        divisor *= i > whole ? 10 : 1;
    }
    for (size_t i = 0; text[length] == ' ' && i < sizeof units / sizeof *units;
         i++, value *= 1000) {
        if (strncmp(text + length + 1, units[i], strlen(units[i])) == 0) {
            return value / divisor < INT64_MAX ? (int64_t)(value / divisor) : INT64_MAX;
        }
    }
    return 0;
}
