/*
 * Blocks: memory that modules receive. Each lies between pages that cannot be used, so a write far
 * outside of it crashes.
 *
 * A block can move without a copy: its pages get another address. Foreign modules need this, see
 * foreign.c.
 */
#define _GNU_SOURCE /* MAP_ANONYMOUS, mremap() */
#include "kernel/handler.h"

#include <sys/mman.h>

enum { SPARE_BLOCKS = 4, SPARE_BYTES_MAX = 1 << 20 };
#ifdef __wasm__
static const size_t unusable_bytes = 0; /* all memory can be used there */
#else
static const size_t unusable_bytes = (size_t)1 << 20; /* before and after a block */
#endif

/* Rounds up to whole pages; no machine has larger ones. */
static size_t in_pages(size_t size)
{
    const size_t page = 65536;
    return (size + page - 1) / page * page;
}

/* Blocks of worlds that were freed: the next run of a sweep has the same sizes. */
typedef struct spare_block {
    unsigned char *block;
    size_t size;
} spare_block;
typedef struct spare_list {
    spare_block all[SPARE_BLOCKS];
    uint32_t next;
} spare_list;
static thread_local spare_list spares, spare_constants;

size_t block_unused_before(size_t size)
{
    size_t before = in_pages(size) - size;
    return before < NEAR_BYTES ? before : NEAR_BYTES;
}

/* A spare block of this size, filled with zeros; NULL: there is none. What a wrong module has
 * written shortly before the block must not change the next run either. */
static unsigned char *take_spare(size_t size)
{
    size_t before = block_unused_before(size);
    for (int i = 0; i < SPARE_BLOCKS; i++) {
        if (spares.all[i].block && spares.all[i].size == size) {
            unsigned char *block = spares.all[i].block;
            spares.all[i].block = NULL;
            memset(block - before, 0, before + size);
            return block;
        }
    }
    return NULL;
}

/* Frees the block whose place this one takes. */
static void keep_spare(spare_list *list, unsigned char *block, size_t size)
{
    spare_block old = {block, size};
    if (block && size > 0 && size <= SPARE_BYTES_MAX) {
        old = list->all[list->next];
        list->all[list->next] = (spare_block){block, size};
        list->next = (list->next + 1) % SPARE_BLOCKS;
    }
    if (old.block && old.size > 0) {
        size_t used = in_pages(old.size);
        munmap(old.block + old.size - used - unusable_bytes, used + 2 * unusable_bytes);
    }
}

/* Pages that cannot be used yet, between others that never can. `at`: NULL, or where they must be;
 * nothing else may be there. */
static unsigned char *reserve(unsigned char *at, size_t used)
{
    unsigned char *wanted = at ? at - unusable_bytes : NULL;
    unsigned char *all = mmap(wanted, used + 2 * unusable_bytes, PROT_NONE,
                              MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    NEED_MEMORY(all != MAP_FAILED);
    ALWAYS(at == NULL || all == wanted);
    return all + unusable_bytes;
}

/* The block ends with its last page. So it is aligned to cache lines if `size` is. */
void *block_new(size_t size)
{
    static alignas(16) unsigned char nothing[16];
    unsigned char *spare = size > 0 ? take_spare(size) : nothing;
    if (spare) {
        return spare;
    }
    size_t used = in_pages(size);
    unsigned char *pages = reserve(NULL, used);
    NEED_MEMORY(mprotect(pages, used, PROT_READ | PROT_WRITE) == 0);
    return pages + used - size;
}

void block_free(unsigned char *block, size_t size)
{
    keep_spare(&spares, block, size);
}

/* The next run of a sweep often has the same constants. */
void *constant_new(const void *bytes, size_t size)
{
    for (int i = 0; i < SPARE_BLOCKS; i++) {
        spare_block *s = &spare_constants.all[i];
        if (s->block && s->size == size && memcmp(s->block, bytes, size) == 0) {
            unsigned char *block = s->block;
            s->block = NULL;
            return block;
        }
    }
    size_t used = in_pages(size);
    unsigned char *pages = reserve(NULL, used);
    NEED_MEMORY(mprotect(pages, used, PROT_READ | PROT_WRITE) == 0);
    memcpy(pages + used - size, bytes, size);
    NEED_MEMORY(mprotect(pages, used, PROT_READ) == 0);
    return pages + used - size;
}

void constant_free(const void *block, size_t size)
{
    keep_spare(&spare_constants, (unsigned char *)(uintptr_t)block, size);
}

bool block_is_near(const unsigned char *block, size_t size, const void *address)
{
    const unsigned char *at = address;
    return size > 0 && at >= block - unusable_bytes && at < block + size + unusable_bytes;
}

#ifndef __wasm__
void *block_move(unsigned char *block, size_t size, uintptr_t to)
{
    if (size == 0) {
        return block;
    }
    size_t used = in_pages(size);
    unsigned char *pages = block + size - used, *target = reserve((unsigned char *)to, used);
    ALWAYS(mremap(pages, used, used, MREMAP_MAYMOVE | MREMAP_FIXED, target) == target);
    munmap(pages - unusable_bytes, used + 2 * unusable_bytes);
    return target + used - size;
}
#endif
