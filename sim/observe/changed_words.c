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

#ifdef __SSE2__
#include <emmintrin.h>
#endif

enum { LINE_WORDS = 16, GROUP_WORDS = 64 /* one for each bit of a uint64_t */ };

_Static_assert(LINE_WORDS *WORD_BYTES <= READABLE_AFTER_STATE, "the last line can be read");

struct word_watch {
    word_blocks blocks;
    size_t stride;    /* words of a copy: each block has whole lines */
    uint32_t *copies; /* one for each node */
    uint32_t *masks;  /* as a copy: the bits of declared fields */
    uint32_t node;    /* whose handler may be running; NOBODY: none */
    uint64_t record;  /* that it handles */
    changed_words found;
    uint32_t capacity; /* of found.all */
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

static size_t in_whole_lines(size_t words)
{
    return (words + LINE_WORDS - 1) / LINE_WORDS * LINE_WORDS;
}

static void mark_fields(uint32_t *masks, const dasim_field *fields, const world_config *config)
{
    for (uint32_t i = 0; fields[i].name; i++) {
        uint32_t offset = field_offset(fields, i, config->nodes, config->resources);
        uint32_t count = field_count(&fields[i], config->nodes, config->resources);
        for (uint32_t index = 0; index < count; index++) {
            field_set(masks, &fields[i], offset, index, -1);
        }
    }
}

word_watch *word_watch_new(const world *w)
{
    const world_config *config = world_config_of(w);
    word_watch *watch = g_new0(word_watch, 1);
    watch->blocks = word_blocks_of(config);
    const word_block *first = watch->blocks.all, *end = first + watch->blocks.count;
    for (const word_block *b = first; b < end; b++) {
        watch->stride += in_whole_lines(b->count);
    }
    uint32_t *masks = watch->masks = g_new0(uint32_t, watch->stride);
    for (const word_block *b = first; b < end; b++) {
        mark_fields(masks, b->fields, config);
        masks += in_whole_lines(b->count);
    }
    /* With calloc(), pages that are never written need no memory; g_malloc0() may write them. */
    watch->copies = calloc(config->nodes, MAX(watch->stride, 1) * WORD_BYTES);
    g_assert(watch->copies != NULL);
    watch->capacity = GROUP_WORDS;
    watch->found.all = g_new(changed_word, watch->capacity);
    watch->node = NOBODY;
    return watch;
}

void word_watch_free(word_watch *watch)
{
    if (watch) {
        free(watch->copies);
        g_free(watch->masks);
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

static NOINLINE void make_room(word_watch *watch)
{
    watch->capacity *= 2;
    watch->found.all = g_renew(changed_word, watch->found.all, watch->capacity);
}

static ALWAYS_INLINE void compare_block(word_watch *watch, const word_block *b, uint32_t *copy,
                                        const uint32_t *masks, const unsigned char *now)
{
    for (size_t group = 0; group < b->count; group += GROUP_WORDS) {
        uint64_t different = 0;
        for (size_t at = group; at < MIN(b->count, group + GROUP_WORDS); at += LINE_WORDS) {
            different |= compare_line(copy + at, now + at * WORD_BYTES) << at % GROUP_WORDS;
        }
        if (UNLIKELY(watch->capacity - watch->found.count < GROUP_WORDS)) {
            make_room(watch);
        }
        changed_word *next = watch->found.all + watch->found.count;
        for (; different != 0; different &= different - 1) {
            size_t at = group + (size_t)__builtin_ctzll(different);
            uint32_t word = word_at(now, at), old = copy[at] & masks[at], new = word &masks[at];
            copy[at] = word;
            *next = (changed_word){b->first + (uint32_t)at, old, new};
            next += old != new;
        }
        watch->found.count = (uint32_t)(next - watch->found.all);
    }
}

const changed_words *word_watch_next(word_watch *watch, const world *w, const record *r)
{
    uint32_t node = watch->node;
    watch->found.record = watch->record;
    watch->found.node = node;
    watch->found.count = 0;
    watch->node = r ? node_that_handles(r) : NOBODY;
    watch->record = r ? r->number : 0;
    size_t offset = 0;
    for (uint32_t i = 0; node != NOBODY && i < watch->blocks.count; i++) {
        const word_block *b = &watch->blocks.all[i];
        compare_block(watch, b, watch->copies + node * watch->stride + offset,
                      watch->masks + offset, word_block_bytes(b, w, node));
        offset += in_whole_lines(b->count);
    }
    return &watch->found;
}
