/*
 * The states that a search has seen: their fingerprints, which are not 0, and their numbers.
 *
 * A hash table of buckets. Each bucket is a line of the cache, because nearly every access waits
 * for the memory. visited_expect() lets the line come while something else is done.
 *
 * Higher fingerprints are in later buckets. So a larger table is filled from its beginning to its
 * end, and the old one is freed meanwhile: both together never need more than the new one.
 */
#ifndef DASIM_EXPLORE_VISITED_H
#define DASIM_EXPLORE_VISITED_H

#include <stdint.h>

enum { BUCKET_SLOTS = 5 };

typedef struct visited_bucket {
    uint64_t fingerprints[BUCKET_SLOTS]; /* the first ones are in use; 0: free */
    uint32_t states[BUCKET_SLOTS];
    uint32_t unused;
} visited_bucket;

typedef struct visited {
    visited_bucket *buckets;
    uint64_t size, count; /* buckets, and states */
} visited;

void visited_init(visited *v);
void visited_clear(visited *v); /* frees the memory */
void visited_grow(visited *v);  /* only for visited_add() */

/* The number of states at which it becomes larger. */
static inline uint64_t visited_room(const visited *v)
{
    return v->size * BUCKET_SLOTS / 4 * 3;
}

static inline uint64_t visited_larger(const visited *v)
{
    return v->size / 2 * 3;
}

/* Bytes that it needs until so many more states are added. */
static inline uint64_t visited_memory(const visited *v, uint64_t more)
{
    bool grows = v->count + more > visited_room(v);
    return (grows ? visited_larger(v) : v->size) * sizeof(visited_bucket);
}

static inline uint64_t visited_bucket_of(const visited *v, uint64_t fingerprint)
{
    return (uint64_t)((unsigned __int128)fingerprint * v->size >> 64);
}

/* This fingerprint will be added soon. */
static inline void visited_expect(const visited *v, uint64_t fingerprint)
{
    __builtin_prefetch(&v->buckets[visited_bucket_of(v, fingerprint)], 1);
}

/* The number of the state with this fingerprint. If there is none, it becomes `state`. */
static inline uint32_t visited_add(visited *v, uint64_t fingerprint, uint32_t state)
{
    for (uint64_t i = visited_bucket_of(v, fingerprint);; i = i + 1 < v->size ? i + 1 : 0) {
        visited_bucket *b = &v->buckets[i];
        for (uint32_t slot = 0; slot < BUCKET_SLOTS; slot++) {
            if (b->fingerprints[slot] == fingerprint) {
                return b->states[slot];
            }
            if (b->fingerprints[slot] == 0) {
                b->fingerprints[slot] = fingerprint;
                b->states[slot] = state;
                if (++v->count > visited_room(v)) {
                    visited_grow(v);
                }
                return state;
            }
        }
    }
}

#endif
