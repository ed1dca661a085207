/*
 * Bytes of a native trace: a buffer that grows, and a cursor that reads from it. The cursor never
 * reads beyond the end; instead it sets `bad` and returns 0.
 *
 *   number   seven bits in each byte, lowest first; the eighth bit is set if another byte follows
 *   signed   0, -1, 1, -2, ... as the numbers 0, 1, 2, 3, ...
 *   text     its length as a number, then its bytes
 */
#ifndef DASIM_EXPORT_NATIVE_BYTES_H
#define DASIM_EXPORT_NATIVE_BYTES_H

#include "base/hints.h"
#include "base/varint.h"

#include <glib.h>
#include <stdint.h>
#include <string.h>

typedef struct blob {
    unsigned char *bytes;
    size_t size, capacity;
} blob;

static inline void blob_reserve(blob *b, size_t more)
{
    if (b->capacity - b->size < more) {
        b->capacity = (b->size + more) * 2;
        b->bytes = g_realloc(b->bytes, b->capacity);
    }
}

static inline void blob_clear(blob *b)
{
    g_free(b->bytes);
    *b = (blob){0};
}

static inline void put_number(blob *b, uint64_t value)
{
    blob_reserve(b, VARINT_MAX);
    b->size = (size_t)(varint_put(b->bytes + b->size, value) - b->bytes);
}

static inline uint64_t folded(int64_t value)
{
    return (uint64_t)value << 1 ^ (uint64_t)(value >> 63);
}

static inline int64_t unfolded(uint64_t value)
{
    return (int64_t)(value >> 1 ^ (0 - (value & 1)));
}

static inline void put_signed(blob *b, int64_t value)
{
    put_number(b, folded(value));
}

static inline void put_bytes(blob *b, const void *bytes, size_t size)
{
    blob_reserve(b, size);
    if (size > 0) {
        memcpy(b->bytes + b->size, bytes, size);
        b->size += size;
    }
}

static inline void put_text(blob *b, const char *text) /* NULL is written as "" */
{
    size_t length = text ? strlen(text) : 0;
    put_number(b, length);
    put_bytes(b, text, length);
}

typedef struct cursor {
    const unsigned char *at, *end;
    bool bad;
} cursor;

static ALWAYS_INLINE uint64_t get_number(cursor *c)
{
    if (LIKELY(c->at < c->end && *c->at < 0x80)) { /* most numbers have one byte */
        return *c->at++;
    }
    uint64_t value = 0;
    for (unsigned shift = 0; c->at < c->end && shift < 64; shift += 7) {
        unsigned char byte = *c->at++;
        value |= (uint64_t)(byte & 0x7F) << shift;
        if (byte < 0x80) {
            return value;
        }
    }
    c->bad = true;
    return 0;
}

static inline int64_t get_signed(cursor *c)
{
    return unfolded(get_number(c));
}

/* Reads a number; sets `bad` if it is greater than `max`. */
static inline uint64_t get_up_to(cursor *c, uint64_t max)
{
    uint64_t value = get_number(c);
    c->bad |= value > max;
    return value <= max ? value : 0;
}

/* Returns NULL if there are fewer bytes. */
static inline const unsigned char *get_bytes(cursor *c, size_t size)
{
    if ((size_t)(c->end - c->at) < size) {
        c->bad = true;
        return NULL;
    }
    const unsigned char *bytes = c->at;
    c->at += size;
    return bytes;
}

/* Reads a length, and returns a cursor for the bytes that follow. */
static inline cursor get_piece(cursor *c)
{
    uint64_t size = get_number(c);
    const unsigned char *bytes = get_bytes(c, (size_t)size);
    return bytes ? (cursor){bytes, bytes + size, false} : (cursor){NULL, NULL, true};
}

#endif
