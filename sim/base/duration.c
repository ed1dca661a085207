#include "base/duration.h"

#include <inttypes.h>
#include <stdio.h>

duration_text duration_format(int64_t ns)
{
    static const char *const units[] = {"ns", "us", "ms", "s"};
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
    while (scale > 1 && (size + unit / scale / 2) / (unit / scale) >= 1000) {
        scale /= 10;
    }
    uint64_t shown = (size + unit / scale / 2) / (unit / scale);
    if (scale > 1) {
        snprintf(result.text, sizeof result.text, "%s%u.%0*u %s", sign, (uint8_t)(shown / scale),
                 scale == 100 ? 2 : 1, (uint8_t)(shown % scale), units[index]);
    } else {
        snprintf(result.text, sizeof result.text, "%s%" PRIu64 " %s", sign, shown, units[index]);
    }
    return result;
}
