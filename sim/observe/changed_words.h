/*
 * Finds the words of a node that its handlers have changed. A word has four bytes. Only bytes of
 * declared fields count (state and stable storage); all others are taken to be 0.
 *
 * A change belongs to the record that the node handled when it made the change. Changes are found
 * by comparing the node with a copy after the handler has returned: at the next record that is not
 * a SEND, LOST or CHECK (a running handler creates these), or at the end of the run. The values
 * that a crash deletes are changes of the CRASH record. All words are 0 before the first BOOT.
 */
#ifndef DASIM_OBSERVE_CHANGED_WORDS_H
#define DASIM_OBSERVE_CHANGED_WORDS_H

#include "kernel/world.h"

enum { WORD_BYTES = 4 };

/* The state or the stable storage of a component, up to the end of its last declared field. */
typedef struct word_block {
    const dasim_field *fields;
    uint32_t first, count; /* its words, among those of the node */
    uint8_t component;
    bool stable;
} word_block;

/* The words of a node: components from the bottom up, state before stable storage. */
typedef struct word_blocks {
    word_block all[2 * STACK_MAX];
    uint32_t count; /* of blocks; those without fields are left out */
} word_blocks;

word_blocks word_blocks_of(const world_config *config);

static inline const void *word_block_bytes(const word_block *b, const world *w, uint32_t node)
{
    return b->stable ? world_stable(w, node, b->component) : world_state(w, node, b->component);
}

typedef struct changed_word {
    uint32_t index; /* among the words of the node */
    uint32_t old, new;
} changed_word;

/* What the handling of one record has changed. */
typedef struct changed_words {
    uint64_t record;
    uint32_t node;
    uint32_t count;
    changed_word *all; /* ascending by index */
} changed_words;

typedef struct word_watch word_watch;

word_watch *word_watch_new(const world *w);
void word_watch_free(word_watch *watch); /* NULL is allowed */

/* True if the previous handler has returned before a record of this kind. */
static inline bool follows_handler(uint32_t kind)
{
    return !(RECORDS(kind) & (RECORDS(RECORD_SEND) | RECORDS(RECORD_LOST) | RECORDS(RECORD_CHECK)));
}

/* The node whose words can change after such a record; NOBODY: none. */
static inline uint32_t node_that_handles(const record *r)
{
    return r->kind == RECORD_LINKS ? NOBODY : r->node;
}

/* Receives each record for which follows_handler() is true, and NULL at the end of the run. Returns
 * the changes of the previous one, which are valid until the next call. */
const changed_words *word_watch_next(word_watch *watch, const world *w, const record *r);

#endif
