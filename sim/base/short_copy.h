/* Most bodies and arguments are so short that a call of memcpy() takes longer than the copy. */
#ifndef DASIM_BASE_SHORT_COPY_H
#define DASIM_BASE_SHORT_COPY_H

#include "base/hints.h"

#include <string.h>

enum { SHORT_COPY_MAX = 32 }; /* bytes */

/* Copies the first and the last `part` bytes; they can overlap. */
static ALWAYS_INLINE void copy_both_ends(char *to, const char *from, size_t size, size_t part)
{
    memcpy(to, from, part);
    memcpy(to + size - part, from + size - part, part);
}

/* As memcpy(), for at most SHORT_COPY_MAX bytes. If `size` is 0, `from` can be NULL. */
static ALWAYS_INLINE void short_copy(void *to, const void *from, size_t size)
{
    if (size >= 16) {
        copy_both_ends(to, from, size, 16);
    } else if (size >= 8) {
        copy_both_ends(to, from, size, 8);
    } else if (size >= 4) {
        copy_both_ends(to, from, size, 4);
    } else if (size >= 2) {
        copy_both_ends(to, from, size, 2);
    } else if (size == 1) {
        memcpy(to, from, 1);
    }
}

#endif
