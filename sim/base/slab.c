/*
 * Invariant: a slot below `used` is either taken or in the list of freed slots. The bits of higher
 * slots are 0. All memory is initialised, so that an image never contains old data of the process.
 */
#include "base/slab.h"

#include "base/huge_pages.h"

#include <stdlib.h>
#include <string.h>

enum { SLOTS_MIN = 4, SLOTS_USUAL = 64, BYTES_USUAL = 1 << 16, ALIGNMENT = 64 };

typedef struct image_head {
    uint32_t stride, used, live, free_head;
} image_head;

static void *allocate(size_t size)
{
    void *block = aligned_alloc(ALIGNMENT, (size + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT);
    if (block == NULL) {
        abort();
    }
    prefer_huge_pages(block, size);
    return block;
}

/* Bytes for the bits of so many slots. */
static size_t bits_size(uint32_t slots)
{
    return ((size_t)slots + 63) / 64 * sizeof(uint64_t);
}

/* Replaces the block; slots below `used` keep their content. */
static void resize(slab *s, uint32_t capacity)
{
    size_t kept = (size_t)s->used * s->stride;
    unsigned char *bytes = allocate((size_t)capacity * s->stride);
    uint64_t *taken = memset(allocate(bits_size(capacity)), 0, bits_size(capacity));
    if (s->used) {
        memcpy(bytes, s->bytes, kept);
        memcpy(taken, s->taken, bits_size(s->used));
    }
    memset(bytes + kept, 0, (size_t)capacity * s->stride - kept);
    free(s->bytes);
    free(s->taken);
    s->bytes = bytes;
    s->taken = taken;
    s->capacity = capacity;
}

/* Most slabs of long slots, such as the bodies of messages that contain a page, have few of them:
 * to clear many would take longer than a short run. */
static uint32_t smallest_capacity(const slab *s)
{
    uint32_t slots = BYTES_USUAL / s->stride;
    return slots < SLOTS_MIN ? SLOTS_MIN : slots < SLOTS_USUAL ? slots : SLOTS_USUAL;
}

/* At least twice as many as `slots`. */
static uint32_t capacity_for(const slab *s, uint32_t slots)
{
    uint64_t capacity = smallest_capacity(s);
    while (capacity < (uint64_t)slots * 2) {
        capacity *= 2;
    }
    return capacity > SLAB_NONE ? SLAB_NONE : (uint32_t)capacity;
}

void slab_init(slab *s, size_t size)
{
    *s = (slab){.stride = (uint32_t)((size + 15) / 16 * 16), .free_head = SLAB_NONE};
    if (s->stride == 0) {
        s->stride = 16;
    }
}

void slab_clear(slab *s)
{
    free(s->bytes);
    free(s->taken);
    slab_init(s, s->stride);
}

void slab_grow(slab *s)
{
    uint64_t capacity = s->capacity ? (uint64_t)s->capacity * 2 : smallest_capacity(s);
    if (capacity > SLAB_NONE) {
        capacity = SLAB_NONE;
    }
    if (s->capacity == capacity) {
        abort();
    }
    resize(s, (uint32_t)capacity);
}

void slab_refuse(void)
{
    abort();
}

uint32_t *slab_compact(slab *s)
{
    uint32_t capacity = capacity_for(s, s->live);
    if (s->live >= s->capacity / 4 || capacity >= s->capacity) {
        return NULL;
    }
    uint32_t *moved = allocate((size_t)s->used * sizeof *moved);
    uint32_t next = 0;
    for (uint32_t slot = 0; slot < s->used; slot++) {
        moved[slot] = SLAB_NONE;
        if (!slab_is_live(s, slot)) {
            continue;
        }
        moved[slot] = next;
        if (next != slot) {
            memcpy(slab_at(s, next), slab_at(s, slot), s->stride);
        }
        next++;
    }
    memset(s->taken, 0, bits_size(s->used));
    for (uint32_t slot = 0; slot < next; slot++) {
        s->taken[slot / 64] |= UINT64_C(1) << slot % 64;
    }
    s->used = next;
    s->free_head = SLAB_NONE;
    resize(s, capacity);
    return moved;
}

size_t slab_image_size(const slab *s)
{
    return sizeof(image_head) + (size_t)s->used * s->stride + bits_size(s->used);
}

void slab_save(const slab *s, void *image)
{
    unsigned char *to = image;
    image_head head = {s->stride, s->used, s->live, s->free_head};
    memcpy(to, &head, sizeof head);
    to += sizeof head;
    for (uint32_t slot = 0; slot < s->used; slot++, to += s->stride) {
        if (slab_is_live(s, slot)) {
            memcpy(to, slab_at(s, slot), s->stride);
        } else { /* a freed slot contains only the link of the list */
            memset(to, 0, s->stride);
            memcpy(to, slab_at(s, slot), sizeof s->free_head);
        }
    }
    if (s->used) {
        memcpy(to, s->taken, bits_size(s->used));
    }
}

void slab_load(slab *s, const void *image, size_t size)
{
    const unsigned char *from = image;
    image_head head;
    if (size < sizeof head) {
        abort();
    }
    memcpy(&head, from, sizeof head);
    if (head.stride != s->stride ||
        size != sizeof head + (size_t)head.used * head.stride + bits_size(head.used)) {
        abort();
    }
    from += sizeof head;
    slab_clear(s);
    if (head.used == 0) {
        return;
    }
    resize(s, capacity_for(s, head.used));
    memcpy(s->bytes, from, (size_t)head.used * head.stride);
    memcpy(s->taken, from + (size_t)head.used * head.stride, bits_size(head.used));
    s->used = head.used;
    s->live = head.live;
    s->free_head = head.free_head;
}
