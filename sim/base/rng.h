/*
 * Random draws that depend only on (seed, purpose, subject, n). There is no shared stream of random
 * numbers, so the draws of one part of a run never change those of another part.
 *
 * A key stands for (seed, purpose, subject). rng_draw(key, n) returns its n-th draw, in any order
 * and without memory. The callers define purposes as small constants.
 */
#ifndef DASIM_BASE_RNG_H
#define DASIM_BASE_RNG_H

#include <stdint.h>

typedef struct rng_key {
    uint64_t a, b;
} rng_key;

static inline uint64_t rng_mix(uint64_t a, uint64_t b); /* 64 x 64 -> 128 multiply and fold */

/* For checksums that stand for a value. rng_mix() is nearly linear, so sums of its results for
 * similar values are often equal. These two are not: rng_scramble() is a step of SplitMix64
 * (Steele, Lea and Flood, OOPSLA 2014), and rng_combine() adds a word to the checksum of a
 * sequence. */
static inline uint64_t rng_scramble(uint64_t x);
static inline uint64_t rng_combine(uint64_t sum, uint64_t word);

/* `subject`: for example source << 32 | destination. */
static inline rng_key rng_key_of(uint64_t seed, uint32_t purpose, uint64_t subject);

/* Derives a key for `subject` from another key, for callers that store one key for each purpose.
 * The result differs from that of rng_key_of(). */
static inline rng_key rng_key_for(rng_key key, uint64_t subject);

/* The n-th draw: uniform over 0 .. 2^64-1. */
static inline uint64_t rng_draw(rng_key key, uint64_t n);

/* Converts a draw to 0 .. bound-1 by multiplication; the bias is less than bound / 2^64. If `bound`
 * is 0, returns the draw. */
static inline uint64_t rng_below(uint64_t draw, uint64_t bound);

#include "base/rng_inline.h"

#endif
