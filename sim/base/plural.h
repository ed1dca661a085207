/* The form of a word after a number: printf("%u run%s", count, plural_s(count)). */
#ifndef DASIM_BASE_PLURAL_H
#define DASIM_BASE_PLURAL_H

#include <stdint.h>

static inline const char *plural_of(uint64_t count, const char *singular, const char *plural)
{
    return count == 1 ? singular : plural;
}

static inline const char *plural_s(uint64_t count)
{
    return plural_of(count, "", "s");
}

#endif
