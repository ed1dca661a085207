/*
 * Most handlers change few words. So a block is compared with its copy in lines of 64 bytes,
 * without a branch that the processor would have to guess. The last line can end after the block;
 * the masks of these words are 0.
 */
#include "observe/changed_words.h"

#include "base/hints.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#ifdef __SSE2__
#include <emmintrin.h>
#endif

enum { LINE_WORDS = 16, GROUP_WORDS = 64 /* one for each bit of a uint64_t */ };

static_assert(LINE_WORDS * WORD_BYTES <= READABLE_AFTER_STATE, "the last line can be read");

/* A part of a block: at most GROUP_WORDS words. */
typedef struct group {
    const word_block *block;
    uint32_t offset;             /* words of the block before it */
    uint32_t first;              /* index of its first word in the node */
    uint32_t count;              /* of words, in whole lines */
    uint32_t masks[GROUP_WORDS]; /* of each word: the bits of declared fields */
} group;

struct word_watch {
    word_blocks blocks;
    group *groups, *groups_end;
    size_t stride;    /* words of all groups */
    uint32_t *copies; /* `stride` words for each node */
    size_t size;      /* of `copies`, in bytes */
    uint32_t node;    /* whose handler may be running; NOBODY: none */
    uint64_t record;  /* that it handles */
    changed_words found;
    changed_word *found_limit; /* from here on, found.all has no room for a whole group */
};

word_blocks word_blocks_of(const world_config *config)
{
    word_blocks blocks = {0};
    uint32_t words = 0;
    for (uint32_t i = 0; i < 2 * config->stack_size; i++) {
        const dasim_algorithm *a = config->stack[i / 2].algorithm;
        bool stable = i % 2 == 1;
        const dasim_field *fields = stable ? a->stable : a->state;
        uint64_t size = fields_extent(fields, config->nodes, config->resources);
        uint32_t count = (uint32_t)((size + WORD_BYTES - 1) / WORD_BYTES);
        if (count > 0) {
            blocks.all[blocks.count++] =
                (word_block){fields, words, count, (uint8_t)(i / 2), stable};
            words += count;
        }
    }
    return blocks;
}

/* Returns the words of the block, and zeros up to a whole group; to be freed. */
static uint32_t *masks_of(const word_block *b, const world_config *config)
{
    uint32_t *masks = g_new0(uint32_t, (size_t)b->count + GROUP_WORDS);
    for (uint32_t i = 0; b->fields[i].name; i++) {
        uint32_t offset = field_offset(b->fields, i, config->nodes, config->resources);
        uint32_t count = field_count(&b->fields[i], config->nodes, config->resources);
        for (uint32_t index = 0; index < count; index++) {
            field_set(masks, &b->fields[i], offset, index, -1);
        }
    }
    return masks;
}

static void make_groups(word_watch *watch, const world_config *config)
{
    GArray *all = g_array_sized_new(FALSE, FALSE, sizeof(group), 1);
    for (const word_block *b = watch->blocks.all; b < watch->blocks.all + watch->blocks.count;
         b++) {
        uint32_t *masks = masks_of(b, config);
        for (uint32_t offset = 0; offset < b->count; offset += GROUP_WORDS) {
            uint32_t lines = (MIN(b->count - offset, GROUP_WORDS) + LINE_WORDS - 1) / LINE_WORDS;
            group next = {b, offset, b->first + offset, lines * LINE_WORDS};
            memcpy(next.masks, masks + offset, sizeof next.masks);
            g_array_append_val(all, next);
            watch->stride += next.count;
        }
        g_free(masks);
    }
    guint count = all->len;
    watch->groups = (group *)(void *)g_array_free(all, FALSE);
    watch->groups_end = watch->groups + count;
}

/* Returns the new address of the entry after the first `used` ones. */
static NOINLINE changed_word *make_room(word_watch *watch, size_t used)
{
    watch->found.all = g_renew(changed_word, watch->found.all, 2 * (used + GROUP_WORDS));
    watch->found_limit = watch->found.all + 2 * used + GROUP_WORDS;
    return watch->found.all + used;
}

word_watch *word_watch_new(const world *w)
{
    const world_config *config = world_config_of(w);
    word_watch *watch = g_new0(word_watch, 1);
    watch->blocks = word_blocks_of(config);
    make_groups(watch, config);
    /* As with the states themselves, pages that are never written need no memory. calloc() would
     * refuse a block that is larger than the memory of the machine. */
    watch->size = (size_t)config->nodes * MAX(watch->stride, 1) * WORD_BYTES;
    watch->copies = mmap(NULL, watch->size, PROT_READ | PROT_WRITE,
                         MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (watch->copies == MAP_FAILED) {
        abort(); /* without a text: the handler of the signal names the limit of memory */
    }
    make_room(watch, 0);
    watch->node = NOBODY;
    return watch;
}

void word_watch_free(word_watch *watch)
{
    if (watch) {
        munmap(watch->copies, watch->size);
        g_free(watch->groups);
        g_free(watch->found.all);
        g_free(watch);
    }
}

static ALWAYS_INLINE uint32_t word_at(const unsigned char *block, size_t index)
{
    uint32_t word;
    memcpy(&word, block + index * WORD_BYTES, WORD_BYTES);
    return word;
}

/* One bit for each word of a line: 1 if it differs from its copy. */
static ALWAYS_INLINE uint64_t compare_line(const uint32_t *copy, const unsigned char *now)
{
#ifdef __SSE2__
    const __m128i *a = (const void *)copy, *b = (const void *)now;
    __m128i equal[4];
#pragma GCC unroll 4
    for (int i = 0; i < 4; i++) {
        equal[i] = _mm_cmpeq_epi32(_mm_loadu_si128(a + i), _mm_loadu_si128(b + i));
    }
    __m128i bytes =
        _mm_packs_epi16(_mm_packs_epi32(equal[0], equal[1]), _mm_packs_epi32(equal[2], equal[3]));
    return (uint16_t)~_mm_movemask_epi8(bytes);
#else
    uint64_t bits = 0;
    for (size_t i = 0; i < LINE_WORDS; i++) {
        bits |= (uint64_t)(copy[i] != word_at(now, i)) << i;
    }
    return bits;
#endif
}

/* Appends the changed words at `next`, and returns their end. */
static ALWAYS_INLINE changed_word *compare_group(const group *g, uint32_t *copy,
                                                 const unsigned char *now, changed_word *next)
{
    uint64_t different = 0;
    for (size_t at = 0; at < g->count; at += LINE_WORDS) {
        different |= compare_line(copy + at, now + at * WORD_BYTES) << at;
    }
    for (; different != 0; different &= different - 1) {
        uint32_t at = (uint32_t)__builtin_ctzll(different), word = word_at(now, at);
        *next = (changed_word){g->first + at, copy[at] & g->masks[at], word & g->masks[at]};
        next += next->old != next->new;
        copy[at] = word;
    }
    return next;
}

static ALWAYS_INLINE void compare_node(word_watch *watch, const world *w, uint32_t node)
{
    uint32_t *copy = watch->copies + node * watch->stride;
    changed_word *next = watch->found.all;
    for (const group *g = watch->groups; g < watch->groups_end; copy += g++->count) {
        if (UNLIKELY(next > watch->found_limit)) {
            next = make_room(watch, (size_t)(next - watch->found.all));
        }
        const unsigned char *block = word_block_bytes(g->block, w, node);
        next = compare_group(g, copy, block + (size_t)g->offset * WORD_BYTES, next);
    }
    watch->found.count = (uint32_t)(next - watch->found.all);
}

const changed_words *word_watch_next(word_watch *watch, const world *w, const record *r)
{
    watch->found.record = watch->record;
    watch->found.node = watch->node;
    watch->found.count = 0;
    watch->node = r ? node_that_handles(r) : NOBODY;
    watch->record = r ? r->number : 0;
    if (LIKELY(watch->found.node != NOBODY)) {
        compare_node(watch, w, watch->found.node);
    }
    return &watch->found;
}
