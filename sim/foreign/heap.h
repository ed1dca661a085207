/*
 * The heap of a node: blocks of memory, one after the other. malloc() (heap.c) fills it, and the
 * kernel looks for damage in it.
 *
 * Each block has a head of 16 bytes, and a size out of a fixed list: up to 1 KiB all multiples of
 * 16, then four sizes for each power of two. At least 8 bytes after the memory that the module has
 * requested have a pattern, and so has all memory that it has freed.
 */
#ifndef DASIM_FOREIGN_HEAP_H
#define DASIM_FOREIGN_HEAP_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

enum { UNIT = 16, EXACT = 64, STEPS = 4, SIZES = EXACT + 1 + 26 * STEPS };
enum { NEW = 0xA5, FREED = 0xDE, AFTER = 0xFD };                     /* patterns of bytes */
enum { USED = 0x55534544, FREE = 0x46524545, ALIGNED = 0x414C4947 }; /* marks of heads */

/* The size is directly before the memory of the module. With this pattern, the usual values that a
 * module writes to index -1 are no valid sizes. */
#define SIZE_PATTERN UINT64_C(0xFDFDFDFDFDFDFDFD)

/* Before each block. */
typedef struct head {
    uint32_t mark;
    uint32_t index : 8;    /* of its size */
    uint32_t skipped : 24; /* units before an aligned address; block_used() includes them */
    union {
        uint64_t size;     /* USED: as requested, xor SIZE_PATTERN */
        struct head *next; /* FREE */
        void *block;       /* ALIGNED: the block that contains this one */
    };
} head;

/* At the start of the heap. All is zero when the node starts. */
typedef struct heap {
    size_t used; /* bytes, with this structure */
    int error;   /* errno of the node, while none of its handlers is running */
    head *freed[SIZES];
} heap;

static inline size_t heap_first(void)
{
    return (sizeof(heap) + UNIT - 1) / UNIT * UNIT;
}

/* The bytes of a block, without its head. */
static inline size_t block_size(uint32_t index)
{
    if (index <= EXACT) {
        return (size_t)index * UNIT;
    }
    uint32_t doubled = (index - EXACT) / STEPS, steps = (index - EXACT) % STEPS;
    return ((size_t)(EXACT + steps * (EXACT / STEPS)) << doubled) * UNIT;
}

/* USED: the bytes from the start of the block to the end of the memory of the module. */
static inline uint64_t block_used(const head *h)
{
    return h->size ^ SIZE_PATTERN;
}

static inline bool head_has_mark(const head *h)
{
    return (h->mark == USED || h->mark == FREE) && h->index < SIZES;
}

/* A byte of the head that the module has changed; NULL: none is known. */
static inline const unsigned char *head_damage(const head *h)
{
    if (!head_has_mark(h)) {
        return (const unsigned char *)h;
    }
    if (h->mark == FREE || block_used(h) < block_size(h->index)) {
        return NULL;
    }
    const unsigned char *at = (const unsigned char *)(h + 1) - 1; /* the highest byte of the size */
    while (at > (const unsigned char *)&h->size && *at == (unsigned char)SIZE_PATTERN) {
        at--;
    }
    return at;
}

/* USED: the memory that the module has received, and its size. */
static inline const unsigned char *block_memory(const head *h)
{
    return (const unsigned char *)(h + 1) + (size_t)h->skipped * UNIT;
}

static inline size_t block_requested(const head *h)
{
    return block_used(h) - (size_t)h->skipped * UNIT;
}

/* The first byte that the module has changed, but must not change; NULL: none. The head must have
 * no damage. */
static inline const unsigned char *block_damage(const head *h)
{
    const unsigned char *block = (const unsigned char *)(h + 1),
                        *end = block + block_size(h->index);
    const unsigned char pattern = h->mark == FREE ? FREED : AFTER;
    const unsigned char *at = h->mark == FREE ? block : block + block_used(h);
    if (at == end || (*at == pattern && memcmp(at, at + 1, (size_t)(end - at) - 1) == 0)) {
        return NULL;
    }
    while (*at == pattern) {
        at++;
    }
    return at;
}

#endif
