/*
 * malloc() and its family, for the heap of one node (heap.h).
 *
 * The same calls always give the same addresses. A freed block is used again for the same size.
 * Only if the heap would be full otherwise, free blocks are joined and divided.
 *
 * New memory is filled with 0xA5 and freed memory with 0xDE. So a mistake has the same effect in
 * each run, and soon: these are no addresses. free() finds writes past the end of a block, and
 * malloc() finds writes to freed memory; `dasim verify` finds both after each handler.
 */
#define _GNU_SOURCE /* vasprintf() */
#include "foreign/heap.h"
#include "foreign/internal.h"

#include <errno.h>
#include <malloc.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The index of the smallest block with this many bytes. */
static uint32_t size_index(size_t bytes)
{
    uint32_t index = EXACT;
    if (bytes <= EXACT * UNIT) {
        return (uint32_t)((bytes + UNIT - 1) / UNIT);
    }
    while (block_size(index) < bytes) {
        index++;
    }
    return index;
}

static heap *the_heap(void)
{
    return (heap *)(void *)FOREIGN_WINDOW->heap;
}

static head *head_at(size_t offset)
{
    return (head *)(void *)(FOREIGN_WINDOW->heap + offset);
}

/* With its head. */
static size_t whole_size(uint32_t index)
{
    return sizeof(head) + block_size(index);
}

/* Ends the run if the module has written to this block where it must not. */
static void look_for_damage(const head *h)
{
    if (head_damage(h)) {
        dasim_leave(node(), "it wrote before the start of memory that it had allocated");
    }
    const unsigned char *at = block_damage(h);
    char text[160];
    if (at && h->mark == FREE) {
        snprintf(text, sizeof text,
                 "it wrote to memory after free(); `dasim verify` finds the function");
        dasim_leave(node(), text);
    } else if (at) {
        snprintf(text, sizeof text,
                 "it wrote after the end of %zu bytes that it had allocated, to byte %td; `dasim "
                 "verify` finds the function",
                 block_requested(h), at - block_memory(h));
        dasim_leave(node(), text);
    }
}

static void look_at_all_blocks(void)
{
    for (size_t at = heap_first(); at < the_heap()->used; at += whole_size(head_at(at)->index)) {
        look_for_damage(head_at(at));
    }
}

/* Returns the end of the block. It is in no list yet. */
static size_t make_free_block(size_t at, uint32_t index)
{
    *head_at(at) = (head){.mark = FREE, .index = index};
    memset(head_at(at) + 1, FREED, block_size(index));
    return at + whole_size(index);
}

static void list_free_blocks(heap *all)
{
    memset(all->freed, 0, sizeof all->freed);
    for (size_t at = heap_first(); at < all->used; at += whole_size(head_at(at)->index)) {
        head *h = head_at(at);
        if (h->mark == FREE) {
            h->next = all->freed[h->index];
            all->freed[h->index] = h;
        }
    }
}

/* Makes a free block with this index of its size from the first free neighbours that are large
 * enough, if there are any. */
static void join_free_blocks(heap *all, uint32_t index)
{
    size_t start = heap_first(), end = start;
    look_at_all_blocks();
    while (end < all->used && end - start < whole_size(index)) {
        const head *h = head_at(end);
        end += whole_size(h->index);
        start = h->mark == FREE ? start : end;
    }
    if (whole_size(index) > FOREIGN_WINDOW->heap_size - start) {
        return;
    }
    size_t at = make_free_block(start, index);
    all->used = at > all->used ? at : all->used;
    while (at < end) {
        uint32_t rest = size_index(end - at - sizeof(head));
        at = make_free_block(at, whole_size(rest) > end - at ? rest - 1 : rest);
    }
    list_free_blocks(all);
}

/* A write to array[count].field skips the fields before it. So the guard is as large as an element
 * of an array with four elements. */
static size_t guard_size(size_t requested)
{
    enum { GUARD_MIN = 8, GUARD_MAX = 256 };
    size_t size = requested / 4;
    return size < GUARD_MIN ? GUARD_MIN : size > GUARD_MAX ? GUARD_MAX : size;
}

static void *allocate(size_t requested)
{
    heap *all = the_heap();
    const size_t room = FOREIGN_WINDOW->heap_size;
    dasim_node *self = node();
    uint32_t index = requested < room ? size_index(requested + guard_size(requested)) : SIZES;
    size_t size = index < SIZES ? block_size(index) : 0;
    if (all->used == 0) {
        all->used = heap_first();
    }
    if (index < SIZES && all->freed[index] == NULL && whole_size(index) > room - all->used) {
        join_free_blocks(all, index);
    }
    head *h = index < SIZES ? all->freed[index] : NULL;
    if (h) {
        look_for_damage(h);
        all->freed[index] = h->next;
    } else if (index == SIZES || size + sizeof *h > room - all->used) {
        char text[128];
        snprintf(text, sizeof text,
                 "it needs %zu more bytes, but its heap of %zu bytes is full; "
                 "set .heap_size",
                 requested, room);
        dasim_leave(self, text);
    } else {
        h = head_at(all->used);
        all->used += size + sizeof *h;
    }
    *h = (head){.mark = USED, .index = index, .size = requested ^ SIZE_PATTERN};
    memset((char *)(h + 1) + requested, AFTER, size - requested);
    return memset(h + 1, NEW, requested);
}

/* The head of the block that contains `p`. */
static head *head_of(void *p, const char *function)
{
    head *h = (head *)p - 1;
    const unsigned char *at = p;
    bool is_inside = at > FOREIGN_WINDOW->heap + sizeof(heap) &&
                     at <= FOREIGN_WINDOW->heap + FOREIGN_WINDOW->heap_size &&
                     (uintptr_t)p % UNIT == 0;
    if (is_inside && h->mark == ALIGNED) {
        h = (head *)h->block - 1;
    }
    if (!is_inside || h->mark != USED) {
        char text[128];
        /* free() overwrites the second head of aligned memory */
        bool is_free = is_inside && (h->mark == FREE || h->mark == FREED * 0x01010101u);
        look_at_all_blocks(); /* perhaps a write past the block before it has destroyed the head */
        snprintf(text, sizeof text, "it called %s() for memory that %s", function,
                 is_free ? "is already free" : "malloc() has not returned");
        dasim_leave(node(), text);
    }
    return h;
}

void *malloc(size_t size)
{
    return allocate(size);
}

void free(void *p)
{
    if (p == NULL) {
        return;
    }
    heap *all = the_heap();
    head *h = head_of(p, "free");
    look_for_damage(h);
    memset(h + 1, FREED, block_size(h->index));
    h->mark = FREE;
    h->next = all->freed[h->index];
    all->freed[h->index] = h;
}

void *calloc(size_t count, size_t size)
{
    size_t bytes;
    if (__builtin_mul_overflow(count, size, &bytes)) {
        errno = ENOMEM;
        return NULL;
    }
    return memset(allocate(bytes), 0, bytes);
}

void *realloc(void *p, size_t size)
{
    void *moved = allocate(size);
    if (p) {
        size_t before = malloc_usable_size(p);
        memcpy(moved, p, before < size ? before : size);
        free(p);
    }
    return moved;
}

void *reallocarray(void *p, size_t count, size_t size)
{
    size_t bytes;
    if (__builtin_mul_overflow(count, size, &bytes)) {
        errno = ENOMEM;
        return NULL;
    }
    return realloc(p, bytes);
}

/* Up to the end of what was requested. */
size_t malloc_usable_size(void *p)
{
    const head *h = p ? head_of(p, "realloc") : NULL;
    if (h && head_damage(h)) {
        look_for_damage(h);
    }
    return h ? block_requested(h) : 0;
}

/* A larger block, with a second head before the aligned address. */
void *aligned_alloc(size_t alignment, size_t size)
{
    if (alignment <= UNIT || size >= FOREIGN_WINDOW->heap_size) { /* the sum below could overflow */
        return allocate(size);
    }
    char *block = allocate(size + alignment + sizeof(head));
    uintptr_t first = (uintptr_t)block + sizeof(head);
    char *p = block + ((first + alignment - 1) / alignment * alignment - (uintptr_t)block);
    *((head *)(void *)p - 1) = (head){.mark = ALIGNED, .block = block};
    head *h = (head *)(void *)block - 1;
    size_t end = (size_t)(p - block) + size;
    memset(p + size, AFTER, block_used(h) - end);
    h->size = end ^ SIZE_PATTERN;
    h->skipped = (uint32_t)((p - block) / UNIT);
    return p;
}

void *memalign(size_t alignment, size_t size)
{
    return aligned_alloc(alignment, size);
}

int posix_memalign(void **p, size_t alignment, size_t size)
{
    if (alignment < sizeof(void *) || (alignment & (alignment - 1)) != 0) {
        return EINVAL;
    }
    *p = aligned_alloc(alignment, size);
    return 0;
}

/* --------------------------------------------------------- functions that call malloc() */

char *strndup(const char *text, size_t most)
{
    size_t size = strnlen(text, most);
    char *copy = allocate(size + 1);
    memcpy(copy, text, size);
    copy[size] = '\0';
    return copy;
}

char *strdup(const char *text)
{
    return strndup(text, SIZE_MAX);
}

int vasprintf(char **text, const char *format, va_list arguments)
{
    va_list again;
    va_copy(again, arguments);
    int size = vsnprintf(NULL, 0, format, again);
    va_end(again);
    *text = allocate((size_t)(size < 0 ? 0 : size) + 1);
    return vsnprintf(*text, (size_t)size + 1, format, arguments);
}

int asprintf(char **text, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    int size = vasprintf(text, format, arguments);
    va_end(arguments);
    return size;
}
