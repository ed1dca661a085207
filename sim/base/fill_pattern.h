/* The patterns with which memory is filled: by malloc() and free() of foreign modules, and by gcc
 * and clang. */
#ifndef DASIM_BASE_FILL_PATTERN_H
#define DASIM_BASE_FILL_PATTERN_H

#include <stdint.h>

/* Why a number of a module is wrong, as the end of a message; "": it is no such pattern. */
static inline const char *pattern_reason(uint32_t number)
{
    switch (number) {
    case 0xDEDEDEDE:
        return "; it read this value after free()";
    case 0xA5A5A5A5:
    case 0xFEFEFEFE:
    case 0xAAAAAAAA:
        return "; it read this value before it wrote one";
    default:
        return "";
    }
}

#endif
