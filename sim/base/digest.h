/*
 * 128-bit digest of a stream of bytes: XXH3 of libxxhash. A buffer makes many small additions fast.
 * The value depends only on the bytes, not on how they are divided.
 */
#ifndef DASIM_BASE_DIGEST_H
#define DASIM_BASE_DIGEST_H

#include <stddef.h>
#include <stdint.h>

enum { DIGEST_BUFFER = 16384, DIGEST_PIECE = 4096 };

typedef struct digest {
    size_t used;
    void *state; /* of libxxhash */
    unsigned char buffer[DIGEST_BUFFER];
} digest;

typedef struct digest_value {
    uint64_t high, low;
} digest_value;

digest *digest_new(void);
void digest_free(digest *d);

void digest_flush(digest *d); /* empties the buffer */

/* Adds `size` bytes (at most DIGEST_PIECE) and returns their address; the caller writes them. */
static inline void *digest_reserve(digest *d, size_t size)
{
    if (d->used + size > DIGEST_BUFFER) {
        digest_flush(d);
    }
    void *at = d->buffer + d->used;
    d->used += size;
    return at;
}

void digest_add(digest *d, const void *bytes, size_t size);

/* The digest of all bytes so far. More bytes can follow. */
digest_value digest_now(const digest *d);

/* 32 hexadecimal digits in lower case, and a NUL. */
void digest_text(digest_value value, char text[33]);

digest_value digest_of(const void *bytes, size_t size);

#endif
