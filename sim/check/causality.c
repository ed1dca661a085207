/*
 * What a node knows is a row of bits, one for each event. Each row counts its references: from
 * nodes, from messages in flight and from callers. A row with several references never changes. Row
 * 0 is that of a node that knows no event.
 *
 * As long as a row has only one word, a message carries the word itself instead of a reference.
 *
 * The bits of closed events stay in the rows and are ignored. If no bit is free, they are removed
 * from all rows, and if few bits were free then, the rows become longer.
 *
 * The first RECEIVE of a message removes its reference; a duplicate would not change the row of
 * the receiver. If a message is lost on arrival, a duplicate may still arrive. So the rows of the
 * last LOST_KEPT such messages are kept. A duplicate that arrives even later changes nothing; this
 * can hide an order, but never invent one.
 */
#include "check/causality.h"

#include "base/huge_pages.h"
#include "base/recent.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

enum { LOST_KEPT = 4096, ROWS_MIN = 64, WORD = 64 /* bits */, LINE_WORDS = 8 /* in the cache */ };

#define NONE UINT32_MAX

struct causality {
    bool is_full;
    uint32_t components; /* bits: whose messages count; none if it is full */
    size_t memory;
    uint32_t words;       /* of a row */
    uint64_t *rows;       /* capacity * words */
    uint64_t *taken;      /* one row: events that have a bit */
    uint64_t *open;       /* one row: those that were not closed */
    uint32_t next;        /* word at which the search for a free bit goes on */
    uint32_t *references; /* by row; of a free row: the next free row */
    uint32_t used, capacity, free_head;
    uint32_t *own;   /* by node: its row */
    recent messages; /* record of a SEND -> row, or its only word */
    uint64_t *lost;  /* ring of records of kind SEND */
    uint64_t lost_count;
    uint64_t expected; /* see prefetch() */
};

static uint64_t *row(const causality *c, uint32_t index)
{
    return c->rows + (size_t)index * c->words;
}

static void forget_all(causality *c)
{
    g_clear_pointer(&c->rows, free);
    g_clear_pointer(&c->taken, free);
    g_clear_pointer(&c->open, free);
    g_clear_pointer(&c->references, g_free);
    recent_clear(&c->messages);
    g_clear_pointer(&c->lost, g_free);
}

/* Returns false, and forgets everything, if this needs more than the permitted memory. */
static bool fits(causality *c, uint64_t capacity, uint64_t words)
{
    uint64_t size = (capacity + 2) * words * sizeof *c->rows + capacity * sizeof *c->references;
    if (capacity > NONE / 2 || size + recent_bytes(&c->messages) > c->memory) {
        c->is_full = true;
        c->components = 0;
        forget_all(c);
    }
    return !c->is_full;
}

/* Moves `used` rows to a block for `capacity` rows of `words` words; new words of these rows are 0.
 * The block begins with a line of the cache, so that a row needs as few lines as possible. */
static uint64_t *move_rows(const causality *c, uint64_t *from, uint32_t used, size_t capacity,
                           uint32_t words)
{
    const size_t line = LINE_WORDS * sizeof *from;
    const size_t size = (capacity * words * sizeof *from + line - 1) / line * line;
    uint64_t *to = aligned_alloc(line, size);
    if (to == NULL) {
        abort();
    }
    prefer_huge_pages(to, size);
    for (size_t i = 0; i < used; i++) {
        for (uint32_t k = 0; k < words; k++) {
            to[i * words + k] = from && k < c->words ? from[i * c->words + k] : 0;
        }
    }
    free(from);
    return to;
}

static void grow(causality *c)
{
    uint64_t capacity = c->capacity ? (uint64_t)c->capacity * 2 : ROWS_MIN;
    if (fits(c, capacity, c->words)) {
        c->rows = move_rows(c, c->rows, c->used, capacity, c->words);
        c->references = g_realloc_n(c->references, capacity, sizeof *c->references);
        c->capacity = (uint32_t)capacity;
    }
}

/* Returns a row with one reference and undefined content, or NONE at the memory limit. */
static uint32_t row_new(causality *c)
{
    uint32_t index = c->free_head;
    if (index != NONE) {
        c->free_head = c->references[index];
    } else {
        if (c->used == c->capacity) {
            grow(c);
        }
        if (c->is_full) {
            return NONE;
        }
        index = c->used++;
    }
    c->references[index] = 1;
    return index;
}

static void row_drop(causality *c, uint32_t index)
{
    if (--c->references[index] == 0) {
        c->references[index] = c->free_head;
        c->free_head = index;
    }
}

/* Returns a row that belongs only to the node, so that it may change; NONE at the memory limit. */
static ALWAYS_INLINE uint32_t row_to_change(causality *c, uint32_t node)
{
    uint32_t old = c->own[node];
    if (c->references[old] == 1) {
        return old;
    }
    uint32_t new = row_new(c);
    if (new != NONE) {
        memcpy(row(c, new), row(c, old), c->words * sizeof *c->rows);
        row_drop(c, old);
        c->own[node] = new;
    }
    return new;
}

/* Two words at any address: the compiler uses one instruction for them. */
typedef uint64_t word_pair __attribute__((vector_size(16), aligned(8), may_alias));

static word_pair pair_at(const uint64_t *words)
{
    return *(const word_pair *)(const void *)words;
}

/* The open events that only one of two rows has, folded into one word for each row. */
typedef struct row_difference {
    uint64_t only_ours, only_theirs;
} row_difference;

/* For rows with an even number of words. It has no branch that the processor must guess. */
static ALWAYS_INLINE row_difference compare_rows(const causality *c, const uint64_t *ours,
                                                 const uint64_t *theirs)
{
    word_pair only_ours = {0}, only_theirs = {0};
    for (uint32_t i = 0; i < c->words; i += 2) {
        word_pair own = pair_at(ours + i),
                  different = (own ^ pair_at(theirs + i)) & pair_at(c->open + i);
        only_ours |= different & own;
        only_theirs |= different & ~own;
    }
    return (row_difference){only_ours[0] | only_ours[1], only_theirs[0] | only_theirs[1]};
}

/* The result takes the place of one of the two rows if nothing else refers to it. */
static NOINLINE void join_rows(causality *c, uint32_t node, uint32_t received)
{
    const uint32_t own = c->own[node];
    uint32_t index = c->references[own] == 1 ? own : received;
    if (c->references[index] == 1) {
        c->references[index]++;
    } else if ((index = row_new(c)) == NONE) {
        return;
    }
    uint64_t *joined = row(c, index);
    const uint64_t *ours = row(c, own), *theirs = row(c, received);
    for (uint32_t i = 0, words = c->words; i < words; i += 2) {
        *(word_pair *)(void *)(joined + i) = pair_at(ours + i) | pair_at(theirs + i);
    }
    c->own[node] = index;
    row_drop(c, own);
    row_drop(c, received);
}

/* The node also knows what the sender of the message knew. The message no longer refers to its
 * row. */
static NOINLINE void learn_row(causality *c, uint32_t node, uint32_t received)
{
    uint32_t own = c->own[node];
    row_difference news = {0, 0};
    if (own != received) {
        news = compare_rows(c, row(c, own), row(c, received));
    }
    if (news.only_theirs == 0) {
        row_drop(c, received);
    } else if (news.only_ours == 0) {
        c->own[node] = received;
        row_drop(c, own);
    } else {
        join_rows(c, node, received);
    }
}

static NOINLINE void learn_word_in_copy(causality *c, uint32_t node, uint64_t received)
{
    uint32_t index = received & *c->open & ~c->rows[c->own[node]] ? row_to_change(c, node) : NONE;
    if (index != NONE) {
        c->rows[index] |= received;
    }
}

/* `carried`: from `messages`. */
static ALWAYS_INLINE void learn(causality *c, uint32_t node, int64_t carried)
{
    if (c->words > 1) {
        learn_row(c, node, (uint32_t)carried);
    } else if (c->references[c->own[node]] > 1) {
        learn_word_in_copy(c, node, (uint64_t)carried);
    } else {
        c->rows[c->own[node]] |= (uint64_t)carried;
    }
}

static ALWAYS_INLINE void on_send(causality *c, const record *r)
{
    uint32_t index = c->own[r->node];
    if (index == 0) {
        return;
    }
    if (c->words == 1) {
        recent_put(&c->messages, r->number, (int64_t)c->rows[index]);
    } else {
        c->references[index]++;
        recent_put(&c->messages, r->number, index);
    }
}

/* The message has been in flight for long, or it carries nothing. */
static NOINLINE void on_late_receive(causality *c, const record *r)
{
    int64_t carried;
    if (recent_take(&c->messages, r->cause, &carried)) {
        learn(c, r->node, carried);
    }
}

static ALWAYS_INLINE void on_receive(causality *c, const record *r)
{
    int64_t carried;
    if (recent_take_from_slot(&c->messages, r->cause, &carried)) {
        learn(c, r->node, carried);
    } else {
        on_late_receive(c, r);
    }
}

static void forget(causality *c, uint64_t message)
{
    int64_t carried;
    if (recent_take(&c->messages, message, &carried) && c->words > 1) {
        row_drop(c, (uint32_t)carried);
    }
}

static NOINLINE void on_lost(causality *c, const record *r)
{
    if (r->reason != REASON_DOWN && r->reason != REASON_CUT && r->reason != REASON_PARTITION &&
        r->reason != REASON_CORRUPT) {
        forget(c, r->cause); /* it never left its sender, so no duplicate can arrive */
        return;
    }
    if (c->lost == NULL) {
        c->lost = g_new0(uint64_t, LOST_KEPT);
    }
    uint64_t *oldest = &c->lost[c->lost_count++ % LOST_KEPT];
    forget(c, *oldest);
    *oldest = r->cause;
}

causality *causality_new(uint32_t nodes, uint32_t components, size_t memory)
{
    causality *c = g_new0(causality, 1);
    c->components = components;
    c->words = 1;
    c->taken = move_rows(c, NULL, 1, 1, 1);
    c->open = move_rows(c, NULL, 1, 1, 1);
    c->memory = memory;
    c->free_head = NONE;
    c->own = g_new0(uint32_t, nodes);
    recent_init(&c->messages);
    if (row_new(c) != NONE) {
        row(c, 0)[0] = 0;
        c->references[0] = nodes + 1; /* so that it is never freed */
    }
    return c;
}

void causality_free(causality *c)
{
    if (c) {
        forget_all(c);
        g_free(c->own);
        g_free(c);
    }
}

static ALWAYS_INLINE void prefetch_row(const causality *c, uint32_t index)
{
    enum { WORDS_MAX = 64 }; /* the processor notices longer rows by itself */
    __builtin_prefetch(&c->references[index], 1);
    for (uint32_t i = 0; i < MIN(c->words, WORDS_MAX); i += LINE_WORDS) {
        __builtin_prefetch(row(c, index) + i);
    }
}

/* The row of a message can be loaded only when its slot has arrived: at the next call. */
static void prefetch(causality *c, uint64_t send, uint32_t receiver)
{
    const recent_entry *slot = recent_slot(&c->messages, c->expected);
    if (c->words > 1 && slot->key != 0) {
        prefetch_row(c, (uint32_t)slot->value);
    }
    if (receiver != NOBODY) {
        prefetch_row(c, c->own[receiver]);
    }
    recent_prefetch(&c->messages, send);
    c->expected = send;
}

static bool counts(const causality *c, const record *r)
{
    return (c->components >> r->component & 1) && r->node != r->peer;
}

void causality_record(causality *c, const record *r)
{
    if (!counts(c, r)) {
        return;
    }
    if (r->kind == RECORD_SEND) {
        on_send(c, r);
    } else if (r->kind == RECORD_RECEIVE) {
        on_receive(c, r);
    } else if (r->kind == RECORD_LOST) {
        on_lost(c, r);
    }
}

static HOT void observe_send(void *self, const world *w, const record *r)
{
    (void)w;
    if (counts(self, r)) {
        on_send(self, r);
    }
}

static NOINLINE void receive_in_large_world(causality *c, const world *w, const record *r)
{
    prefetch(c, world_coming(w).send, world_coming(w).receiver);
    on_receive(c, r);
}

static HOT void observe_receive(void *self, const world *w, const record *r)
{
    if (!counts(self, r)) {
        return;
    }
    if (UNLIKELY(world_coming(w).send > 0)) {
        receive_in_large_world(self, w, r);
    } else {
        on_receive(self, r);
    }
}

static void observe_lost(void *self, const world *w, const record *r)
{
    (void)w;
    causality_record(self, r);
}

void causality_observe(causality *c, world *w)
{
    world_observe(w, &(observer){c, observe_send, RECORDS(RECORD_SEND)});
    world_observe(w, &(observer){c, observe_receive, RECORDS(RECORD_RECEIVE)});
    world_observe(w, &(observer){c, observe_lost, RECORDS(RECORD_LOST)});
}

/* ------------------------------------------------------------------------------------ events */

static bool has_bit(const uint64_t *bits, uint32_t event)
{
    return bits[event / WORD] >> event % WORD & 1;
}

static void set_bit(uint64_t *bits, uint32_t event, bool value)
{
    uint64_t bit = UINT64_C(1) << event % WORD;
    bits[event / WORD] = value ? bits[event / WORD] | bit : bits[event / WORD] & ~bit;
}

static void keep_open(void *context, int64_t *word)
{
    *word &= (int64_t)*((const causality *)context)->open;
}

/* Removes closed events from all rows. Returns the number of words that then have a free bit. */
static uint32_t free_closed(causality *c)
{
    uint32_t found = 0;
    if (c->words == 1) {
        recent_change_all(&c->messages, keep_open, c);
    }
    for (uint32_t i = 0; i < c->used; i++) {
        for (uint32_t k = 0; k < c->words; k++) {
            row(c, i)[k] &= c->open[k];
        }
    }
    for (uint32_t k = 0; k < c->words; k++) {
        c->taken[k] = c->open[k];
        found += ~c->taken[k] != 0;
    }
    return found;
}

static void count_message(void *count, int64_t *word)
{
    (void)word;
    ++*(uint64_t *)count;
}

static void replace_by_row(void *context, int64_t *word)
{
    causality *c = context;
    uint32_t index = row_new(c);
    c->rows[index] = (uint64_t)*word;
    *word = index;
}

/* Each message in flight gets a row instead of its word. */
static void give_rows_to_messages(causality *c)
{
    uint64_t needed = c->used;
    recent_change_all(&c->messages, count_message, &needed);
    while (!c->is_full && c->capacity < needed) {
        grow(c);
    }
    if (!c->is_full) {
        recent_change_all(&c->messages, replace_by_row, c);
    }
}

static void widen(causality *c)
{
    if (c->words == 1) {
        give_rows_to_messages(c);
    }
    if (c->is_full || !fits(c, c->capacity, (uint64_t)c->words * 2)) {
        return;
    }
    c->rows = move_rows(c, c->rows, c->used, c->capacity, 2 * c->words);
    c->taken = move_rows(c, c->taken, 1, 1, 2 * c->words);
    c->open = move_rows(c, c->open, 1, 1, 2 * c->words);
    c->words *= 2;
}

/* Returns an event whose bit is free in all rows; NONE at the memory limit. */
static uint32_t event_new(causality *c)
{
    while (!c->is_full) {
        for (; c->next < c->words; c->next++) {
            if (~c->taken[c->next] != 0) {
                uint32_t bit = (uint32_t)__builtin_ctzll(~c->taken[c->next]);
                return c->next * WORD + bit;
            }
        }
        if (free_closed(c) <= c->words / 2) {
            widen(c);
        }
        c->next = 0;
    }
    return NONE;
}

uint32_t causality_open(causality *c, uint32_t node)
{
    uint32_t event = event_new(c), index = c->is_full ? NONE : row_to_change(c, node);
    if (index == NONE) {
        return NONE;
    }
    set_bit(row(c, index), event, true);
    set_bit(c->taken, event, true);
    set_bit(c->open, event, true);
    return event;
}

void causality_close(causality *c, uint32_t event)
{
    if (!c->is_full) {
        set_bit(c->open, event, false);
    }
}

uint32_t causality_keep(causality *c, uint32_t node)
{
    if (c->is_full) {
        return 0;
    }
    c->references[c->own[node]]++;
    return c->own[node];
}

void causality_drop(causality *c, uint32_t known)
{
    if (!c->is_full) {
        row_drop(c, known);
    }
}

bool causality_knows(const causality *c, uint32_t known, uint32_t event)
{
    return !c->is_full && has_bit(row(c, known), event);
}

bool causality_is_full(const causality *c)
{
    return c->is_full;
}
