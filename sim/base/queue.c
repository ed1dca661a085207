/*
 * A radix heap (queue_internal.h) with a sorted array, the front, from which entries are popped.
 *
 * If the lowest bucket is small, its entries are sorted into the front; otherwise they are
 * distributed to lower buckets. While the front is not empty, new entries within its range are
 * inserted there. All lower buckets are empty during this time, so a front that becomes too long
 * can be moved back into them. An entry below the floor (at the time of the last popped entry, but
 * with a smaller tie) also goes into the front, and never into a bucket.
 *
 * A queue with few entries has all of them in the front: that takes less time than the buckets.
 */
#include "base/queue_internal.h"

#include "base/hints.h"

#include <string.h>

enum {
    FRONT_FILL = 48,  /* maximum size of a bucket that is sorted, and of a queue without buckets */
    FRONT_SPILL = 96, /* a longer front is moved back into buckets */
    FRONT_CAPACITY = 2 * FRONT_SPILL,
    POOL_MIN = 16,
    POOL_KEPT = 256 /* chunks; a smaller pool is never reduced */
};

static void *checked(void *bytes)
{
    if (bytes == NULL) {
        abort();
    }
    return bytes;
}

void queue_pool_grow(queue *q)
{
    q->pool_capacity *= 2;
    q->pool = checked(realloc(q->pool, q->pool_capacity * sizeof *q->pool));
}

static wide smallest_in(const queue *q, uint32_t number)
{
    wide smallest = ~(wide)0;
    for (uint32_t c = q->buckets[number].head; c != NONE; c = q->pool[c].next) {
        for (uint32_t i = 0; i < q->pool[c].count; i++) {
            wide key = key_of(q->pool[c].entries[i]);
            smallest = key < smallest ? key : smallest;
        }
    }
    return smallest;
}

void queue_front_reserve(queue *q, uint32_t capacity)
{
    if (capacity > q->front_capacity) {
        while (q->front_capacity < capacity) {
            q->front_capacity *= 2;
        }
        q->front = checked(realloc(q->front, q->front_capacity * sizeof *q->front));
    }
}

/* Puts the entry into the sorted entries from `first` to before `end`, after all that are less or
 * equal. Two loops are faster than one that compares keys: times are seldom equal. `has_stop`:
 * the entry before `first` is not later than `e`. */
static ALWAYS_INLINE void insert_sorted(const queue_entry *first, queue_entry *end, queue_entry e,
                                        bool has_stop)
{
    for (; (has_stop || end > first) && end[-1].at > e.at; end--) {
        *end = end[-1];
    }
    for (; end > first && UNLIKELY(end[-1].at == e.at) && end[-1].tie > e.tie; end--) {
        *end = end[-1];
    }
    *end = e;
}

static void front_insert(queue *q, queue_entry e)
{
    if (q->front_end == q->front_capacity) {
        memmove(q->front, q->front + q->front_first,
                (q->front_end - q->front_first) * sizeof *q->front);
        q->front_end -= q->front_first;
        q->front_first = 0;
        queue_front_reserve(q, q->front_end + 1);
    }
    insert_sorted(q->front + q->front_first, q->front + q->front_end++, e, false);
}

/* Moves the front back into buckets, except entries below the new floor. */
static void spill(queue *q)
{
    uint32_t kept = q->front_first, end = q->front_end;
    while (kept < end && key_of(q->front[kept]) < key_of(q->last)) {
        kept++;
    }
    q->floor = key_of(q->last);
    q->limited = false;
    q->front_end = kept;
    for (uint32_t i = kept; i < end; i++) {
        append(q, bucket_of(q, key_of(q->front[i])), q->front[i]);
    }
}

static HOT void sort_front(queue *q)
{
    queue_entry *first = q->front, *end = first + q->front_end;
    for (queue_entry *next = first; next < end; next++) {
        insert_sorted(first, next, *next, false);
    }
}

/* All keys in bucket 0 are equal to the floor. Moves one chunk to the front. */
static void fill_with_equals(queue *q)
{
    bucket *b = &q->buckets[0];
    uint32_t c = b->head;
    chunk *first = &q->pool[c];
    memcpy(q->front, first->entries, first->count * sizeof *q->front);
    q->front_end = first->count;
    b->count -= first->count;
    b->head = first->next;
    if (b->head == NONE) {
        detach(q, 0);
    }
    chunk_give(q, c);
    q->limited = false; /* a new entry with an equal key must come after the rest of the bucket */
}

static void move_to_front(queue *q, uint32_t number)
{
    for (uint32_t c = detach(q, number); c != NONE;) {
        const chunk *from = &q->pool[c];
        memcpy(q->front + q->front_end, from->entries, from->count * sizeof *q->front);
        q->front_end += from->count;
        uint32_t next = from->next;
        chunk_give(q, c);
        c = next;
    }
}

/* All buckets are empty: from now on, every entry goes into the front, until there are too many. */
static void use_only_front(queue *q)
{
    q->floor = key_of(q->last);
    q->limit = ~(wide)0;
    q->limited = true;
}

static void fill_with_all(queue *q)
{
    for (uint32_t number = lowest(q); number != BUCKETS; number = lowest(q)) {
        move_to_front(q, number);
    }
    sort_front(q);
    use_only_front(q);
}

static void fill_sorted(queue *q, uint32_t number)
{
    wide range = ((wide)1 << (number - 1)) - 1;
    move_to_front(q, number);
    sort_front(q);
    q->floor = key_of(q->front[0]);
    q->limit = q->floor | range;
    q->limited = true;
}

static void distribute(queue *q, uint32_t number, wide smallest)
{
    q->floor = smallest;
    for (uint32_t c = detach(q, number); c != NONE;) {
        uint32_t count = q->pool[c].count;
        for (uint32_t i = 0; i < count; i++) {
            queue_entry e = q->pool[c].entries[i];
            append(q, bucket_of(q, key_of(e)), e);
        }
        uint32_t next = q->pool[c].next;
        chunk_give(q, c);
        c = next;
    }
}

/* Halves the pool until at least an eighth is used. */
static void trim(queue *q)
{
    uint32_t capacity = q->pool_capacity;
    while (capacity > POOL_KEPT && q->pool_live < capacity / 8) {
        capacity /= 2;
    }
    if (capacity == q->pool_capacity) {
        return;
    }
    chunk *pool = checked(malloc(capacity * sizeof *pool));
    uint32_t used = 1;
    for (uint32_t number = 0; number < BUCKETS; number++) {
        uint32_t *link = &q->buckets[number].head;
        for (uint32_t c = *link; c != NONE; c = q->pool[c].next) {
            pool[used] = q->pool[c];
            *link = used;
            q->buckets[number].tail = used;
            link = &pool[used++].next;
        }
    }
    free(q->pool);
    q->pool = pool;
    q->pool_capacity = capacity;
    q->pool_used = used;
    q->free_head = NONE;
}

/* The front is empty: it begins again, with its usual memory. */
static void reset_front(queue *q)
{
    q->front_first = q->front_end = 0;
    if (q->front_capacity > FRONT_CAPACITY) {
        free(q->front);
        q->front_capacity = FRONT_CAPACITY;
        q->front = checked(malloc(q->front_capacity * sizeof *q->front));
    }
}

/* Fills the empty front. Returns false if the first entry is after `limit`. */
static bool refill(queue *q, int64_t limit)
{
    reset_front(q);
    if (q->count <= FRONT_FILL) {
        fill_with_all(q);
        trim(q);
        return q->count > 0;
    }
    for (;;) {
        uint32_t number = lowest(q);
        if (number == 0) {
            if ((int64_t)(q->floor >> 32) > limit) {
                return false;
            }
            fill_with_equals(q);
            break;
        }
        bool small = q->buckets[number].count <= FRONT_FILL;
        wide smallest = small && limit == INT64_MAX ? 0 : smallest_in(q, number);
        if ((int64_t)(smallest >> 32) > limit) {
            return false;
        }
        if (small) {
            fill_sorted(q, number);
            break;
        }
        distribute(q, number, smallest);
    }
    trim(q);
    return true;
}

static bool survives(queue *q, queue_entry *e, queue_dead dead, queue_move move, void *context)
{
    if (dead && dead(context, e)) {
        q->count--;
        return false;
    }
    e->item = move ? move(context, e) : e->item;
    return true;
}

/* ------------------------------------------------------------------------------- public */

queue *queue_new(void)
{
    queue *q = checked(calloc(1, sizeof *q));
    q->front_capacity = FRONT_CAPACITY;
    q->front = checked(malloc(q->front_capacity * sizeof *q->front));
    q->pool_capacity = POOL_MIN;
    q->pool_used = 1;
    q->pool = checked(malloc(q->pool_capacity * sizeof *q->pool));
    return q;
}

void queue_free(queue *q)
{
    if (q) {
        free(q->front);
        free(q->pool);
        free(q);
    }
}

uint64_t queue_count(const queue *q)
{
    return q->count;
}

static HOT NOINLINE void push_anywhere(queue *q, queue_entry entry)
{
    wide key = key_of(entry);
    if (q->count++ == 0) {
        reset_front(q);
        use_only_front(q);
        front_insert(q, entry);
        return;
    }
    if (q->front_first < q->front_end && q->limited && key <= q->limit) {
        if (q->front_end - q->front_first < FRONT_SPILL || key_of(q->last) < q->floor) {
            front_insert(q, entry);
            return;
        }
        spill(q);
    }
    if (key < q->floor) { /* same time as the last popped entry, smaller tie */
        q->limited &= q->front_first < q->front_end;
        front_insert(q, entry);
    } else {
        append(q, bucket_of(q, key), entry);
    }
}

HOT void queue_push(queue *q, queue_entry entry)
{
    uint32_t first = q->front_first, end = q->front_end;
    bool has_room = first < end && end - first < FRONT_SPILL && end < q->front_capacity;
    bool has_stop = first > 0; /* the entry before the first one has been popped */
    if (has_room && has_stop && q->limited && key_of(entry) <= q->limit) {
        q->count++;
        q->front_end++;
        insert_sorted(q->front + first, q->front + end, entry, true);
    } else {
        push_anywhere(q, entry);
    }
}

static ALWAYS_INLINE bool pop_front(queue *q, int64_t limit, queue_entry *entry)
{
    const queue_entry *first = &q->front[q->front_first];
    if (UNLIKELY(first->at > limit)) {
        return false;
    }
    *entry = q->last = *first;
    q->front_first++;
    q->count--;
    return true;
}

static HOT NOINLINE bool pop_after_refill(queue *q, int64_t limit, queue_entry *entry)
{
    return refill(q, limit) && pop_front(q, limit, entry);
}

HOT bool queue_pop(queue *q, int64_t limit, queue_entry *entry)
{
    return LIKELY(q->front_first < q->front_end) ? pop_front(q, limit, entry)
                                                 : pop_after_refill(q, limit, entry);
}

const queue_entry *queue_ahead(const queue *q, uint32_t *count)
{
    *count = q->front_end - q->front_first;
    return q->front + q->front_first;
}

void queue_sweep(queue *q, queue_dead dead, queue_move move, void *context)
{
    uint32_t kept = q->front_first;
    for (uint32_t i = q->front_first; i < q->front_end; i++) {
        queue_entry e = q->front[i];
        if (survives(q, &e, dead, move, context)) {
            q->front[kept++] = e;
        }
    }
    q->front_end = kept;
    const bool has_buckets = q->front_end - q->front_first < q->count;
    for (uint32_t number = 0; has_buckets && number < BUCKETS; number++) {
        for (uint32_t c = detach(q, number); c != NONE;) {
            uint32_t count = q->pool[c].count;
            for (uint32_t i = 0; i < count; i++) {
                queue_entry e = q->pool[c].entries[i];
                if (survives(q, &e, dead, move, context)) {
                    append(q, number, e);
                }
            }
            uint32_t next = q->pool[c].next;
            chunk_give(q, c);
            c = next;
        }
    }
    trim(q);
}

void queue_each(const queue *q, void (*see)(void *context, const queue_entry *entry), void *context)
{
    for (uint32_t i = q->front_first; i < q->front_end; i++) {
        see(context, &q->front[i]);
    }
    if (q->front_end - q->front_first == q->count) {
        return;
    }
    for (uint32_t number = 0; number < BUCKETS; number++) {
        for (uint32_t c = q->buckets[number].head; c != NONE; c = q->pool[c].next) {
            for (uint32_t i = 0; i < q->pool[c].count; i++) {
                see(context, &q->pool[c].entries[i]);
            }
        }
    }
}

size_t queue_bytes(const queue *q)
{
    return sizeof *q + q->front_capacity * sizeof *q->front + q->pool_capacity * sizeof *q->pool;
}
