/*
 * malloc() and its family, for the heap of one node (heap.h).
 *
 * The same calls always give the same addresses. A freed block is used again for the same size.
 * Only if the heap would be full otherwise, free blocks are joined and divided. Each free()
 * causes at most one join, with the two neighbours of its block, and a division touches only the
 * part that it takes. So on average, the work of a call does not depend on the number of blocks.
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
#include <stdckdint.h>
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

static size_t offset_of(const head *h)
{
    return (size_t)((const unsigned char *)h - FOREIGN_WINDOW->heap);
}

static block_link link_to(const head *h)
{
    return (block_link)(offset_of(h) / UNIT);
}

static head *follow(block_link link)
{
    return link ? head_at((size_t)link * UNIT) : NULL;
}

/* With its head. */
static size_t whole_size(uint32_t index)
{
    return sizeof(head) + block_size(index);
}

static void report_write_after_free(void)
{
    dasim_leave(node(), "it wrote to memory after free(); `dasim verify` finds the function");
}

/* Ends the run if the module has written to this block where it must not. */
static void look_for_damage(const head *h)
{
    if (head_damage(h)) {
        dasim_leave(node(), "it wrote before the start of memory that it had allocated");
    }
    const unsigned char *at = block_damage(h);
    char text[160];
    if (at && h->mark != USED) {
        report_write_after_free();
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
    for (size_t at = heap_first(); at < the_heap()->used; at += block_extent(head_at(at))) {
        look_for_damage(head_at(at));
    }
}

/* ------------------------------------------------------------------------------ joined blocks */

/* The 8 bytes before this offset. */
static uint64_t *tail_before(size_t offset)
{
    return &head_at(offset - sizeof(head))->size;
}

/* The list for a joined block that is more than a head. */
static block_link *list_of(const head *h)
{
    uint32_t index = size_index(block_extent(h) - sizeof *h);
    return &the_heap()->joined[whole_size(index) > block_extent(h) ? index - 1 : index];
}

/* The memory must have the pattern FREED. */
static void add_joined(size_t start, size_t end)
{
    head *h = head_at(start);
    *h = (head){.mark = JOINED, .units = (uint32_t)((end - start) / UNIT)};
    *tail_before(end) = block_tail(h);
    if (h->units > 1) {
        block_link *list = list_of(h);
        h->next = *list;
        *list = link_to(h);
        if (h->next) {
            follow(h->next)->previous = *list;
        }
    }
}

/* The head and the tail of a joined block are in freed memory, so the module can have changed them.
 */
static bool is_intact(const head *h)
{
    const size_t used = the_heap()->used;
    if (h->mark != JOINED || head_damage(h) || block_extent(h) > used - offset_of(h) ||
        tail_damage(h)) {
        return false;
    }
    return h->units == 1 || (h->next < used / UNIT && h->previous < used / UNIT &&
                             (h->next == 0 || follow(h->next)->previous == link_to(h)) &&
                             (h->previous ? follow(h->previous)->next : *list_of(h)) == link_to(h));
}

/* Gives its head and its tail the pattern FREED. Returns the offset of its end. */
static size_t remove_joined(head *h)
{
    if (!is_intact(h)) {
        look_at_all_blocks(); /* perhaps it was a write past the block before it */
        report_write_after_free();
    }
    const size_t end = offset_of(h) + block_extent(h);
    if (h->units > 1) {
        *(h->previous ? &follow(h->previous)->next : list_of(h)) = h->next;
        if (h->next) {
            follow(h->next)->previous = h->previous;
        }
    }
    memset(tail_before(end), FREED, sizeof(uint64_t));
    memset(h, FREED, sizeof *h);
    return end;
}

/* The joined block that ends at this offset; NULL: none. Other blocks end with a pattern. */
static head *joined_before(size_t offset)
{
    const uint64_t size = *tail_before(offset) ^ SIZE_PATTERN;
    if (size == 0 || size % UNIT != 0 || size > offset - heap_first()) {
        return NULL;
    }
    head *h = head_at(offset - size);
    return h->mark == JOINED && block_extent(h) == size ? h : NULL;
}

/* Makes one block of this memory, which has the pattern FREED, and its joined neighbours. */
static void join(size_t start, size_t end)
{
    head *before = joined_before(start);
    if (before) {
        remove_joined(before);
    }
    if (end < the_heap()->used && head_at(end)->mark == JOINED) {
        end = remove_joined(head_at(end));
    }
    add_joined(before ? offset_of(before) : start, end);
}

/* Returns NULL if no freed block has this index of its size. */
static head *take_freed(heap *all, uint32_t index)
{
    head *h = follow(all->freed[index]);
    if (h) {
        look_for_damage(h);
        all->freed[index] = h->next;
    }
    return h;
}

/* Joins the blocks that were freed since the last call, and the unused end of the heap. */
static void join_free_blocks(heap *all)
{
    const size_t unused = all->used, room = FOREIGN_WINDOW->heap_size;
    if (unused < room) {
        memset(head_at(unused), FREED, room - unused);
        all->used = room;
        join(unused, room);
    }
    for (uint32_t index = 0; index < SIZES; index++) {
        while (all->freed[index]) {
            head *h = take_freed(all, index);
            memset(h, FREED, sizeof *h);
            join(offset_of(h), offset_of(h) + whole_size(index));
        }
    }
}

/* Divides one of the smallest joined blocks that are large enough; NULL: there is none. */
static head *take_joined(heap *all, uint32_t index)
{
    uint32_t larger = index;
    while (larger < SIZES && all->joined[larger] == 0) {
        larger++;
    }
    if (larger == SIZES) {
        return NULL;
    }
    head *h = follow(all->joined[larger]);
    const size_t end = remove_joined(h), rest = offset_of(h) + whole_size(index);
    const unsigned char *start = (const unsigned char *)h;
    /* The head of the rest would hide a wrong write, too. */
    if (pattern_damage(start, start + whole_size(index) + (rest < end ? sizeof *h : 0), FREED)) {
        report_write_after_free();
    }
    if (rest < end) {
        add_joined(rest, end);
    }
    return h;
}

/* ----------------------------------------------------------------------------------- malloc() */

/* Returns NULL if the heap is full. */
static head *take_block(heap *all, uint32_t index)
{
    if (all->used == 0) {
        all->used = heap_first();
    }
    if (all->freed[index]) {
        return take_freed(all, index);
    }
    if (whole_size(index) <= FOREIGN_WINDOW->heap_size - all->used) {
        head *h = head_at(all->used);
        all->used += whole_size(index);
        return h;
    }
    join_free_blocks(all);
    return take_joined(all, index);
}

/* A write to array[count].field skips the fields before it. So the guard is as large as an element
 * of an array with four elements. */
static size_t guard_size(size_t requested)
{
    enum { GUARD_MIN = 8, GUARD_MAX = 256 };
    size_t size = requested / 4;
    return size < GUARD_MIN ? GUARD_MIN : size > GUARD_MAX ? GUARD_MAX : size;
}

/* SIZES or more if the request is larger than the heap. */
static uint32_t index_for(size_t requested)
{
    return requested < FOREIGN_WINDOW->heap_size ? size_index(requested + guard_size(requested))
                                                 : SIZES;
}

static void *allocate(size_t requested)
{
    dasim_node *self = node();
    const uint32_t index = index_for(requested);
    head *h = index < SIZES ? take_block(the_heap(), index) : NULL;
    if (h == NULL) {
        look_at_all_blocks(); /* damage can be the reason */
        char text[128];
        if (requested > UINT32_MAX) {
            snprintf(text, sizeof text,
                     "it needs %zu bytes, more than any heap has; is the size negative?",
                     requested);
        } else {
            snprintf(text, sizeof text,
                     "it needs %zu more bytes, but its heap of %zu bytes is full; set .heap_size",
                     requested, FOREIGN_WINDOW->heap_size);
        }
        dasim_leave(self, text);
    }
    *h = (head){.mark = USED, .index = index, .size = requested ^ SIZE_PATTERN};
    memset((char *)(h + 1) + requested, AFTER, block_size(index) - requested);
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
        bool is_free =
            is_inside && (h->mark == FREE || h->mark == JOINED || h->mark == FREED * 0x01010101u);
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
    all->freed[h->index] = link_to(h);
}

void *calloc(size_t count, size_t size)
{
    size_t bytes;
    if (ckd_mul(&bytes, count, size)) {
        errno = ENOMEM;
        return NULL;
    }
    return memset(allocate(bytes), 0, bytes);
}

/* Small blocks always move, which shows the use of an old address. A block of more than 1 KiB stays
 * if the new size needs this block or the next smaller one. Otherwise, a buffer that grows or
 * shrinks in small steps would be copied in each step. */
static bool resize_in_place(head *h, size_t size)
{
    const uint32_t index = index_for(size);
    if (h->index <= EXACT || h->skipped > 0 || index > h->index || index + 1 < h->index) {
        return false;
    }
    unsigned char *memory = (unsigned char *)(h + 1);
    const size_t before = block_requested(h), larger = before > size ? before : size;
    if (pattern_damage(memory + before, memory + larger + guard_size(larger), AFTER)) {
        look_for_damage(h);
    }
    memset(memory + before, NEW, larger - before);
    memset(memory + size, AFTER, larger - size);
    h->size = size ^ SIZE_PATTERN;
    return true;
}

void *realloc(void *p, size_t size)
{
    if (p && size == 0) { /* as in glibc; some libraries free their memory in this way */
        free(p);
        return NULL;
    }
    const size_t before = malloc_usable_size(p);
    if (p && resize_in_place(head_of(p, "realloc"), size)) {
        return p;
    }
    void *moved = allocate(size);
    if (p) {
        memcpy(moved, p, before < size ? before : size);
        free(p);
    }
    return moved;
}

void *reallocarray(void *p, size_t count, size_t size)
{
    size_t bytes;
    if (ckd_mul(&bytes, count, size)) {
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
