/*
 * The copy contains the declared part of each block of each node. Most handlers change few values.
 * So a short block is compared word by word, and only the values of a word that differs are looked
 * at. Long fields are compared in pieces, and values only within pieces that differ.
 */
#include "observe/changes.h"

#include "base/hints.h"
#include "base/sparse.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

enum {
    PIECE = 128,       /* bytes of a long field that one memcmp() compares, approximately */
    WORD = 8,          /* bytes */
    SHORT = 64 * WORD, /* the length of a short block, at most */
};

/* Where the values of a field are. */
typedef struct layout {
    const dasim_field *field;
    uint64_t slot; /* of the first value */
    uint32_t offset, count;
    uint32_t step;       /* values of a piece */
    size_t size, stride; /* of a value */
    size_t span;         /* bytes from the start of the first value to the end of the last */
} layout;

/* A value of a short block, within one of its words. */
typedef struct value {
    uint64_t bits; /* those of the word that the value consists of */
    uint64_t slot;
    const dasim_field *field;
    uint32_t index;
    uint8_t shift; /* of the lowest bit */
    bool is_signed;
} value;

/* The declared part of one block of a node. */
typedef struct block {
    layout *layouts;
    uint32_t count;
    value *values;         /* NULL: the block is compared as a long one */
    uint16_t value[SHORT]; /* by byte: index of the value that it belongs to + 1; 0: none */
    size_t size, offset;   /* offset: in the copy of the node */
    uint8_t component;
    bool stable;
} block;

struct changes {
    block blocks[2 * STACK_MAX];
    uint32_t block_count;
    uint64_t slots; /* values of a node */
    size_t stride;
    unsigned char *copies; /* one block of `stride` bytes for each node */
    uint32_t touched;      /* node whose handler may be running; NOBODY: none */
    uint64_t record;       /* that the node handles */
    change *found;
    size_t count, capacity;
};

static size_t size_of_value(dasim_field field)
{
    dasim_field alone[] = {field, {.name = NULL}};
    alone[0].count = 1;
    return fields_extent(alone, 1, 1);
}

/* Returns false if a part of the value is in another word, or belongs to another value, too. */
static bool add_value(block *b, GArray *all, const layout *s, uint32_t index)
{
    size_t at = s->offset + index * s->stride;
    value next = {.bits = UINT64_MAX >> (64 - 8 * s->size) << at % WORD * 8,
                  .slot = s->slot + index,
                  .field = s->field,
                  .index = index,
                  .shift = at % WORD * 8,
                  .is_signed = s->field->type == DASIM_I32};
    bool is_free = at % WORD + s->size <= WORD;
    g_array_append_val(all, next);
    for (size_t byte = at; is_free && byte < at + s->size; byte++) {
        is_free = b->value[byte] == 0;
        b->value[byte] = (uint16_t)all->len;
    }
    return is_free;
}

/* Lists the values of a short block. The state of a module can be packed or have unions: then it is
 * compared as a long one. */
static void list_values(block *b)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(value));
    bool good = b->size <= SHORT;
    for (const layout *s = b->layouts; s < b->layouts + b->count; s++) {
        for (uint32_t i = 0; good && i < s->count; i++) {
            good = add_value(b, all, s, i);
        }
    }
    b->values = (value *)(void *)g_array_free(all, !good);
}

static void add_block(changes *c, const world *w, uint8_t component, bool stable,
                      const dasim_field *fields)
{
    uint32_t nodes = world_nodes(w), resources = world_config_of(w)->resources;
    size_t size = fields_extent(fields, nodes, resources);
    if (size == 0) {
        return;
    }
    block *b = &c->blocks[c->block_count++];
    *b = (block){.size = size, .offset = c->stride, .component = component, .stable = stable};
    for (; fields[b->count].name; b->count++) {
    }
    b->layouts = g_new0(layout, b->count);
    for (uint32_t i = 0; i < b->count; i++) {
        layout *s = &b->layouts[i];
        s->field = &fields[i];
        s->offset = field_offset(fields, i, nodes, resources);
        s->count = field_count(&fields[i], nodes, resources);
        s->slot = c->slots;
        c->slots += s->count;
        dasim_field alone[] = {fields[i], {.name = NULL}};
        alone[0].offset = 0;
        s->span = fields_extent(alone, nodes, resources);
        s->size = size_of_value(alone[0]);
        s->stride = s->count > 1 ? (s->span - s->size) / (s->count - 1) : MAX(s->span, 1);
        s->step = s->stride < PIECE ? PIECE / (uint32_t)s->stride : 1;
    }
    list_values(b);
    c->stride += (size + 15) & ~(size_t)15;
}

changes *changes_new(const world *w)
{
    const world_config *config = world_config_of(w);
    changes *c = g_new0(changes, 1);
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const dasim_algorithm *a = config->stack[i].algorithm;
        add_block(c, w, (uint8_t)i, false, a->state);
        add_block(c, w, (uint8_t)i, true, a->stable);
    }
    /* With calloc(), pages that are never written need no memory; g_malloc0() may write them. */
    c->copies = calloc(world_nodes(w), c->stride ? c->stride : 1);
    g_assert(c->copies != NULL);
    c->touched = NOBODY;
    return c;
}

void changes_free(changes *c)
{
    if (c == NULL) {
        return;
    }
    for (uint32_t i = 0; i < c->block_count; i++) {
        g_free(c->blocks[i].layouts);
        g_free(c->blocks[i].values);
    }
    free(c->copies);
    g_free(c->found);
    g_free(c);
}

static NOINLINE void grow_changes(changes *c)
{
    c->capacity = MAX(2 * c->capacity, 64);
    c->found = g_renew(change, c->found, c->capacity);
}

/* Changes are ordered by slot, although the values of several fields can be interleaved. */
static ALWAYS_INLINE void add_change(changes *c, const block *b, const value *v, int64_t old,
                                     int64_t new)
{
    if (UNLIKELY(c->count == c->capacity)) {
        grow_changes(c);
    }
    change *at = c->found + c->count++;
    for (; at > c->found && at[-1].slot > v->slot; at--) {
        *at = at[-1];
    }
    *at = (change){.record = c->record,
                   .field = v->field,
                   .old = old,
                   .new = new,
                   .node = c->touched,
                   .index = v->index,
                   .stable = b->stable,
                   .slot = v->slot};
}

static void compare_long_field(changes *c, const block *b, const layout *s,
                               const unsigned char *copy, const unsigned char *now)
{
    for (uint32_t from = 0; from < s->count; from += s->step) {
        uint32_t count = MIN(s->step, s->count - from);
        size_t start = s->offset + from * s->stride;
        size_t size = MIN(count * s->stride, s->span - from * s->stride);
        if (memcmp(copy + start, now + start, size) == 0) {
            continue;
        }
        for (uint32_t i = from; i < from + count; i++) {
            int64_t old = field_value(copy, s->field, s->offset, i);
            int64_t new = field_value(now, s->field, s->offset, i);
            if (old != new) {
                add_change(c, b, &(value){.slot = s->slot + i, .field = s->field, .index = i}, old,
                           new);
            }
        }
    }
}

static NOINLINE void compare_long_block(changes *c, const block *b, unsigned char *copy,
                                        const unsigned char *now)
{
    size_t before = c->count;
    for (const layout *s = b->layouts; s < b->layouts + b->count; s++) {
        compare_long_field(c, b, s, copy, now);
    }
    if (c->count > before) { /* after all fields: their values may be interleaved */
        sparse_copy(copy, now, b->size);
    }
}

static inline uint64_t word_at(const unsigned char *bytes)
{
    uint64_t word;
    memcpy(&word, bytes, WORD);
    return word;
}

/* The bytes after the last whole word, followed by zeros. */
static uint64_t rest_of(const unsigned char *bytes, size_t size)
{
    uint64_t rest = 0;
    if (size > WORD) { /* a copy of variable size is a call */
        return word_at(bytes + size - WORD) >> 8 * (WORD - size % WORD);
    }
    memcpy(&rest, bytes, size);
    return rest;
}

static int64_t value_in(uint64_t word, const value *v)
{
    uint64_t bits = (word & v->bits) >> v->shift;
    return v->is_signed ? (int32_t)bits : (int64_t)bits;
}

/* Looks at the values of a word that differs, and copies it. */
static ALWAYS_INLINE void compare_word(changes *c, const block *b, size_t at, unsigned char *copy,
                                       uint64_t new)
{
    uint64_t old = word_at(copy + at), different = old ^ new;
    while (different != 0) {
        unsigned byte = (unsigned)__builtin_ctzll(different) / 8;
        uint16_t found = b->value[at + byte];
        if (found > 0) {
            const value *v = &b->values[found - 1];
            add_change(c, b, v, value_in(old, v), value_in(new, v));
            different &= ~v->bits;
        } else { /* a module may write to padding */
            different &= ~(UINT64_C(0xFF) << byte * 8);
        }
    }
    memcpy(copy + at, &new, WORD);
}

/* One bit for each of the first `words` words: 1 if they differ. There is no branch that the
 * processor would have to guess. */
static uint64_t different_words(const unsigned char *a, const unsigned char *b, size_t words)
{
    uint64_t bits = 0;
#pragma GCC unroll 4
    while (words-- > 0) {
        bits = 2 * bits + (word_at(a + words * WORD) != word_at(b + words * WORD));
    }
    return bits;
}

static ALWAYS_INLINE void compare_short_block(changes *c, const block *b, unsigned char *copy,
                                              const unsigned char *now)
{
    size_t end = b->size - b->size % WORD;
    for (uint64_t left = different_words(copy, now, end / WORD); left != 0; left &= left - 1) {
        size_t at = (size_t)__builtin_ctzll(left) * WORD;
        compare_word(c, b, at, copy, word_at(now + at));
    }
    if (end < b->size && word_at(copy + end) != rest_of(now, b->size)) {
        compare_word(c, b, end, copy, rest_of(now, b->size));
    }
}

const change *changes_end(changes *c, const world *w, size_t *count)
{
    c->count = 0;
    for (uint32_t i = 0; c->touched != NOBODY && i < c->block_count; i++) {
        const block *b = &c->blocks[i];
        unsigned char *copy = c->copies + (size_t)c->touched * c->stride + b->offset;
        const unsigned char *now = b->stable ? world_stable(w, c->touched, b->component)
                                             : world_state(w, c->touched, b->component);
        if (b->values) {
            compare_short_block(c, b, copy, now);
        } else {
            compare_long_block(c, b, copy, now);
        }
    }
    c->touched = NOBODY;
    *count = c->count;
    return c->count > 0 ? c->found : NULL;
}

static NOINLINE const change *begin_handler(changes *c, const world *w, const record *r,
                                            size_t *count)
{
    const change *found = changes_end(c, w, count);
    c->touched = r->kind == RECORD_LINKS ? NOBODY : r->node;
    c->record = r->number;
    return found;
}

const change *changes_record(changes *c, const world *w, const record *r, size_t *count)
{
    *count = 0;
    bool is_of_handler =
        r->kind == RECORD_SEND || r->kind == RECORD_LOST || r->kind == RECORD_CHECK;
    return is_of_handler ? NULL : begin_handler(c, w, r, count);
}
