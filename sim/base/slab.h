/*
 * A growing block of slots of equal size, without pointers. Slots are numbered from 0. The next
 * slot to be taken is the one that was freed last, because it is still in the cache.
 *
 * slab_take() can move the block: store slot numbers, not addresses.
 */
#ifndef DASIM_BASE_SLAB_H
#define DASIM_BASE_SLAB_H

#include "base/hints.h"

#include <stddef.h>
#include <stdint.h>

#define SLAB_NONE UINT32_MAX

typedef struct slab {
    unsigned char *bytes; /* capacity * stride, aligned to 64 */
    uint64_t *taken;      /* one bit for each slot */
    uint32_t stride;      /* bytes per slot, a multiple of 16 */
    uint32_t capacity;    /* slots allocated */
    uint32_t used;        /* slots from this number on were never taken */
    uint32_t live;        /* number of taken slots */
    uint32_t free_head;   /* list of freed slots, in their first four bytes */
} slab;

/* `size`: bytes per slot, rounded up to a multiple of 16. */
void slab_init(slab *s, size_t size);
void slab_clear(slab *s); /* frees the memory */

/* The content of a new slot is undefined. Aborts if there are 2^32 - 1 slots. */
static inline uint32_t slab_take(slab *s);
static inline void slab_give(slab *s, uint32_t slot); /* aborts if it is not taken */

static inline void *slab_at(const slab *s, uint32_t slot)
{
    return s->bytes + (size_t)slot * s->stride;
}

static inline bool slab_is_live(const slab *s, uint32_t slot)
{
    return slot < s->used && (s->taken[slot / 64] >> slot % 64 & 1);
}

/* Frees memory if less than a quarter is used. Taken slots move to the lowest numbers, in the same
 * order. Returns the new number of each old one (SLAB_NONE if it was free), which the caller must
 * free(), or NULL if nothing has changed. */
uint32_t *slab_compact(slab *s);

/* slab_save() writes slab_image_size() bytes. slab_load() needs a slab with the same stride. */
size_t slab_image_size(const slab *s);
void slab_save(const slab *s, void *image);
void slab_load(slab *s, const void *image, size_t size);

/* -------------------------------------------------------- inline functions, and their parts */

void slab_grow(slab *s);
[[noreturn]] void slab_refuse(void);

static inline uint32_t slab_take(slab *s)
{
    uint32_t slot = s->free_head;
    if (LIKELY(slot != SLAB_NONE)) {
        __builtin_memcpy(&s->free_head, slab_at(s, slot), sizeof s->free_head);
    } else {
        if (s->used == s->capacity) {
            slab_grow(s);
        }
        slot = s->used++;
    }
    s->live++;
    s->taken[slot / 64] |= UINT64_C(1) << slot % 64;
    return slot;
}

static inline void slab_give(slab *s, uint32_t slot)
{
    if (UNLIKELY(!slab_is_live(s, slot))) {
        slab_refuse();
    }
    s->taken[slot / 64] ^= UINT64_C(1) << slot % 64;
    s->live--;
    __builtin_memcpy(slab_at(s, slot), &s->free_head, sizeof s->free_head);
    s->free_head = slot;
}

#endif
