/*
 * Integers of variable length (LEB128): seven bits in each byte, the lowest first. The eighth bit
 * is set in all bytes except the last.
 */
#ifndef DASIM_BASE_VARINT_H
#define DASIM_BASE_VARINT_H

#include <stdint.h>

enum { VARINT_MAX = 10 /* bytes */ };

/* Writes `value` and returns the address after it. */
static inline unsigned char *varint_put(unsigned char *at, uint64_t value)
{
    while (value >= 128) {
        *at++ = (unsigned char)(value | 128);
        value >>= 7;
    }
    *at++ = (unsigned char)value;
    return at;
}

/* Reads a value and moves *at after it. False if the bytes end too early or the value has more than
 * 64 bits. */
static inline bool varint_take(const unsigned char **at, const unsigned char *end, uint64_t *value)
{
    *value = 0;
    for (int shift = 0; *at < end && shift < 64; shift += 7) {
        uint64_t byte = *(*at)++;
        if (shift == 63 && byte > 1) {
            return false;
        }
        *value |= (byte & 127) << shift;
        if (byte < 128) {
            return true;
        }
    }
    return false;
}

#endif
