/*
 * Copies between large blocks that are mostly zero. Memory of calloc() needs no physical memory
 * before it is written, so only what differs is written.
 */
#ifndef DASIM_BASE_SPARSE_H
#define DASIM_BASE_SPARSE_H

#include <string.h>

enum { SPARSE_PIECE = 128 }; /* bytes that are compared at once */

/* memcpy() of blocks that do not overlap. `to` must have values, as memory of calloc() does. */
static inline void sparse_copy(void *to, const void *from, size_t size)
{
    for (size_t at = 0; at < size; at += SPARSE_PIECE) {
        size_t piece = size - at < SPARSE_PIECE ? size - at : SPARSE_PIECE;
        if (memcmp((char *)to + at, (const char *)from + at, piece) != 0) {
            memcpy((char *)to + at, (const char *)from + at, piece);
        }
    }
}

/* memset() to zero. */
static inline void sparse_clear(void *block, size_t size)
{
    static const char zeros[SPARSE_PIECE];
    for (size_t at = 0; at < size; at += SPARSE_PIECE) {
        sparse_copy((char *)block + at, zeros, size - at < SPARSE_PIECE ? size - at : SPARSE_PIECE);
    }
}

#endif
