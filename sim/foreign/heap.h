/*
 * The heap of a node: blocks of memory, one after the other. malloc() (heap.c) fills it, and the
 * kernel looks for damage in it.
 *
 * Each block has a head of 16 bytes, and a size out of a fixed list: up to 1 KiB all multiples of
 * 16, then four sizes for each power of two. At least 8 bytes after the memory that the module has
 * requested have a pattern, and so has all memory that it has freed.
 *
 * A JOINED block consists of free neighbours, and its size is any multiple of 16. Its last 8 bytes
 * repeat the size, so that the next block can find its start. If it is only a head, these bytes are
 * in the head.
 */
#ifndef DASIM_FOREIGN_HEAP_H
#define DASIM_FOREIGN_HEAP_H

#include <stddef.h>
#include <stdint.h>
#include <string.h>

enum { UNIT = 16, EXACT = 64, STEPS = 4, SIZES = EXACT + 1 + 26 * STEPS };
enum { NEW = 0xA5, FREED = 0xDE, AFTER = 0xFD }; /* patterns of bytes */
/* The marks of heads. */
enum { USED = 0x55534544, FREE = 0x46524545, JOINED = 0x4A4F494E, ALIGNED = 0x414C4947 };

/* The size is directly before the memory of the module. With this pattern, the usual values that a
 * module writes to index -1 are no valid sizes. */
#define SIZE_PATTERN UINT64_C(0xFDFDFDFDFDFDFDFD)

/* Units from the start of the heap to a head; 0: none. */
typedef uint32_t block_link;

/* Before each block. */
typedef struct head {
    uint32_t mark;
    union {
        struct {
            uint32_t index : 8;    /* of its size */
            uint32_t skipped : 24; /* units before an aligned address; block_used() includes them */
        };
        uint32_t units; /* JOINED: its size, with the head */
    };
    union {
        uint64_t size; /* USED: as requested, xor SIZE_PATTERN */
        struct {
            block_link next;     /* FREE, JOINED */
            block_link previous; /* JOINED */
        };
        void *block; /* ALIGNED: the block that contains this one */
    };
} head;

/* At the start of the heap. All is zero when the node starts. */
typedef struct heap {
    size_t used; /* bytes, with this structure */
    int error;   /* errno of the node, while none of its handlers is running */
    block_link freed[SIZES];
    block_link joined[SIZES]; /* by the index of the largest size that fits into them */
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

/* With its head. */
static inline size_t block_extent(const head *h)
{
    return h->mark == JOINED ? (size_t)h->units * UNIT : sizeof *h + block_size(h->index);
}

/* JOINED: the value of its last 8 bytes. */
static inline uint64_t block_tail(const head *h)
{
    return block_extent(h) ^ SIZE_PATTERN;
}

/* USED: the bytes from the start of the block to the end of the memory of the module. */
static inline uint64_t block_used(const head *h)
{
    return h->size ^ SIZE_PATTERN;
}

static inline bool head_has_mark(const head *h)
{
    return h->mark == JOINED ? h->units > 0
                             : (h->mark == USED || h->mark == FREE) && h->index < SIZES;
}

/* A byte of the head that the module has changed; NULL: none is known. */
static inline const unsigned char *head_damage(const head *h)
{
    if (!head_has_mark(h)) {
        return (const unsigned char *)h;
    }
    if (h->mark != USED || block_used(h) < block_size(h->index)) {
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

/* The first byte from `at` to `end` that does not have the pattern; NULL: none. */
static inline const unsigned char *pattern_damage(const unsigned char *at, const unsigned char *end,
                                                  unsigned char pattern)
{
    if (at >= end || (*at == pattern && memcmp(at, at + 1, (size_t)(end - at) - 1) == 0)) {
        return NULL;
    }
    while (*at == pattern) {
        at++;
    }
    return at;
}

/* JOINED: the first of its last 8 bytes that is wrong; NULL: none. */
static inline const unsigned char *tail_damage(const head *h)
{
    const uint64_t tail = block_tail(h);
    const unsigned char *at = (const unsigned char *)h + block_extent(h) - sizeof tail;
    for (size_t i = 0; i < sizeof tail; i++) {
        if (at[i] != ((const unsigned char *)&tail)[i]) {
            return at + i;
        }
    }
    return NULL;
}

/* The first byte that the module has changed, but must not change; NULL: none. The head must have
 * no damage. */
static inline const unsigned char *block_damage(const head *h)
{
    const unsigned char *block = (const unsigned char *)(h + 1),
                        *end = (const unsigned char *)h + block_extent(h);
    if (h->mark == JOINED) {
        const unsigned char *at = pattern_damage(block, end - sizeof(uint64_t), FREED);
        return at ? at : tail_damage(h);
    }
    return h->mark == FREE ? pattern_damage(block, end, FREED)
                           : pattern_damage(block + block_used(h), end, AFTER);
}

#endif
