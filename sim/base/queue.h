/*
 * The queue of pending events, earliest first: a monotone radix heap.
 *
 * Entries are ordered by (at, tie); entries with equal keys keep the order of insertion. No entry
 * may have an earlier `at` than the last entry that was popped.
 *
 * Once the queue has reached its working size, it does not allocate memory. When less than an
 * eighth is used, it frees at least half, down to 128 KiB.
 */
#ifndef DASIM_BASE_QUEUE_H
#define DASIM_BASE_QUEUE_H

#include <stddef.h>
#include <stdint.h>

typedef struct queue queue;

typedef struct queue_entry {
    int64_t at;    /* 0 .. INT64_MAX */
    uint32_t tie;  /* for equal `at`, the smaller one first */
    uint32_t item; /* for the caller */
} queue_entry;

queue *queue_new(void);
void queue_free(queue *q);

uint64_t queue_count(const queue *q);
void queue_push(queue *q, queue_entry entry);

/* Removes the first entry if its `at` is at most `limit`. Otherwise returns false. */
bool queue_pop(queue *q, int64_t limit, queue_entry *entry);

/* For prefetching: the next entries that will be popped, as many as the queue has sorted. They are
 * valid until it changes. */
const queue_entry *queue_ahead(const queue *q, uint32_t *count);

/* Removes all entries for which `dead` returns true, and replaces the items of the others by what
 * `move` returns. Both can be NULL. The order stays the same. */
typedef bool (*queue_dead)(void *context, const queue_entry *entry);
typedef uint32_t (*queue_move)(void *context, const queue_entry *entry);
void queue_sweep(queue *q, queue_dead dead, queue_move move, void *context);

/* Calls `see` for each entry, in no particular order. */
void queue_each(const queue *q, void (*see)(void *context, const queue_entry *entry),
                void *context);

/* Bytes of memory in use. */
size_t queue_bytes(const queue *q);

/* queue_save() writes queue_image_size() bytes. queue_load() replaces all entries. */
size_t queue_image_size(const queue *q);
void queue_save(const queue *q, void *image);
void queue_load(queue *q, const void *image, size_t size);

#endif
