/* Finds the values that the changed words of a node belong to. A word can contain several values,
 * and a value can lie in several words. */
#include "observe/changes.h"

#include "observe/changed_words.h"
#include "observe/pages.h"

#include <glib.h>
#include <string.h>

/* Where the values of a field are, in bytes from the first word of the node. */
typedef struct layout {
    const dasim_field *field;
    const word_block *block;
    uint64_t slot;       /* of the first value */
    uint64_t begin, end; /* of all values */
    uint32_t size, stride, count;
} layout;

struct changes {
    word_watch *watch;
    word_blocks blocks;
    GArray *layouts; /* layout, ascending by slot */
    GArray *found;   /* change */
};

static void add_layouts(changes *c, const word_block *b, const world_config *config, uint64_t *slot)
{
    for (uint32_t i = 0; b->fields[i].name; i++) {
        const dasim_field *field = &b->fields[i];
        layout next = {.field = field,
                       .block = b,
                       .slot = *slot,
                       .begin = (uint64_t)b->first * WORD_BYTES +
                                field_offset(b->fields, i, config->nodes, config->resources),
                       .size = field_type_size(field->type),
                       .stride = field_stride(field),
                       .count = field_real_count(config, b->component, field)};
        next.end = next.begin + (uint64_t)(next.count - 1) * next.stride + next.size;
        g_array_append_val(c->layouts, next);
        *slot += next.count;
    }
}

changes *changes_new(const world *w)
{
    changes *c = g_new(changes, 1);
    *c = (changes){.watch = word_watch_new(w),
                   .blocks = word_blocks_of(world_config_of(w)),
                   .layouts = g_array_new(FALSE, FALSE, sizeof(layout)),
                   .found = g_array_new(FALSE, FALSE, sizeof(change))};
    uint64_t slot = 0;
    for (uint32_t i = 0; i < c->blocks.count; i++) {
        add_layouts(c, &c->blocks.all[i], world_config_of(w), &slot);
    }
    return c;
}

void changes_free(changes *c)
{
    if (c) {
        word_watch_free(c->watch);
        g_array_free(c->layouts, TRUE);
        g_array_free(c->found, TRUE);
        g_free(c);
    }
}

/* Adds the value if it has changed. `word`: the first changed word that it lies in. */
static void compare_value(changes *c, const world *w, const changed_words *words,
                          const changed_word *word, const layout *l, uint32_t index)
{
    enum { WORDS_MAX = 3 }; /* of a value that is not aligned */
    uint64_t at = l->begin + (uint64_t)index * l->stride;
    uint32_t first = (uint32_t)(at / WORD_BYTES), offset = at % WORD_BYTES, now[WORDS_MAX];
    const char *block = word_block_bytes(l->block, w, words->node);
    memcpy(now, block + (size_t)(first - l->block->first) * WORD_BYTES, sizeof now);
    int64_t new = field_value(now, l->field, offset, 0);
    for (; word < words->all + words->count && word->index - first < WORDS_MAX; word++) {
        now[word->index - first] = word->old;
    }
    change next = {.record = words->record,
                   .field = l->field,
                   .old = field_value(now, l->field, offset, 0),
                   .new = new,
                   .node = words->node,
                   .index = index,
                   .component = l->block->component,
                   .stable = l->block->stable,
                   .slot = l->slot + index};
    if (next.old != next.new) {
        g_array_append_val(c->found, next);
    }
}

static void compare_field(changes *c, const world *w, const changed_words *words, const layout *l)
{
    uint64_t index = 0; /* the values before it are done */
    for (const changed_word *word = words->all; word < words->all + words->count; word++) {
        uint64_t begin = (uint64_t)word->index * WORD_BYTES, end = begin + WORD_BYTES;
        if (end <= l->begin || begin >= l->end) {
            continue;
        }
        if (begin >= l->begin + l->size) {
            index = MAX(index, (begin - l->begin - l->size) / l->stride + 1);
        }
        for (; index < l->count && l->begin + index * l->stride < end; index++) {
            compare_value(c, w, words, word, l, (uint32_t)index);
        }
    }
}

static const change *values_of(changes *c, const world *w, const changed_words *words,
                               size_t *count)
{
    g_array_set_size(c->found, 0);
    for (guint i = 0; words->count > 0 && i < c->layouts->len; i++) {
        compare_field(c, w, words, &g_array_index(c->layouts, layout, i));
    }
    *count = c->found->len;
    return *count > 0 ? &g_array_index(c->found, change, 0) : NULL;
}

const change *changes_record(changes *c, const world *w, const record *r, size_t *count)
{
    *count = 0;
    return follows_handler(r->kind) ? values_of(c, w, word_watch_next(c->watch, w, r), count)
                                    : NULL;
}

const change *changes_end(changes *c, const world *w, size_t *count)
{
    return values_of(c, w, word_watch_next(c->watch, w, NULL), count);
}
