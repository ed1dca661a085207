/*
 * Uses a full heap in four patterns; the number of nodes chooses one. It is compiled together with
 * sim/foreign/heap.c and -finstrument-functions, so it can count the work: the calls of functions.
 */
#include <assert.h>
#include <dasim.h>
#include <stdlib.h>
#include <string.h>

enum { BLOCKS = 13000, WORK_PER_CALL = 300 }; /* so many blocks of 40 bytes almost fill the heap */

static unsigned char *blocks[BLOCKS];
static size_t sizes[BLOCKS];
static volatile long work, allowed_work = 10000;

__attribute__((no_instrument_function)) void __cyg_profile_func_enter(void *function, void *caller)
{
    (void)function, (void)caller;
    assert(++work < allowed_work);
}

__attribute__((no_instrument_function)) void __cyg_profile_func_exit(void *function, void *caller)
{
    (void)function, (void)caller;
}

static void allocate(int i, size_t size)
{
    allowed_work += WORK_PER_CALL;
    blocks[i] = i % 100 == 99 && size > 1000 ? aligned_alloc(256, size) : malloc(size);
    memset(blocks[i], i, sizes[i] = size);
}

static void release(int i)
{
    allowed_work += WORK_PER_CALL;
    for (size_t at = 0; at < sizes[i]; at++) {
        assert(blocks[i][at] == (unsigned char)i);
    }
    free(blocks[i]);
    blocks[i] = NULL;
    sizes[i] = 0;
}

/* Returns the number of bytes that were copied. */
static size_t resize(int i, size_t size)
{
    const uintptr_t address = (uintptr_t)blocks[i];
    const size_t kept = size < sizes[i] ? size : sizes[i];
    allowed_work += WORK_PER_CALL;
    blocks[i] = realloc(blocks[i], size);
    memset(blocks[i] + kept, i, size - kept);
    sizes[i] = size;
    return (uintptr_t)blocks[i] == address ? 0 : kept;
}

static void release_all(void)
{
    for (int i = 0; i < BLOCKS; i++) {
        release(i);
    }
}

static void allocate_many(int count, size_t size)
{
    for (int i = 0; i < count; i++) {
        allocate(i, size);
    }
}

static void larger_blocks(void)
{
    allocate_many(BLOCKS, 40);
    release_all();
    allocate_many(3000, 200);
}

/* Each join can use only the two blocks that were freed last. */
static void pairs(void)
{
    allocate_many(BLOCKS, 40);
    for (int i = BLOCKS - 2; i >= 0; i -= 2) {
        release(i + i / 2 % 2);
        release(i + 1 - i / 2 % 2);
        allocate(i, 88);
    }
}

static void single_bytes(void)
{
    enum { SIZE_MAXIMUM = 100000, COPIED_MAXIMUM = 30 * SIZE_MAXIMUM };
    size_t copied = 0;
    for (size_t step = 1; step < 2 * SIZE_MAXIMUM; step++) {
        copied += resize(0, step < SIZE_MAXIMUM ? step : 2 * SIZE_MAXIMUM - step);
        assert(copied < COPIED_MAXIMUM);
    }
}

static void random_calls(void)
{
    for (int step = 0; step < 2000; step++) {
        int i = rand() % 300;
        size_t size = 1 + (size_t)rand() % (1u << rand() % 15);
        if (rand() % 3 == 0) {
            resize(i, rand() % 2 ? size : sizes[i] + size % 100);
        } else {
            release(i);
            allocate(i, size);
        }
    }
}

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering;
    if (self->id == 0) {
        dasim_arm(self, 0, 0);
    }
}

/* `dasim verify` checks the whole heap after each round. */
static void on_timer(dasim_node *self, uint32_t timer)
{
    static void (*const patterns[])(void) = {larger_blocks, pairs, single_bytes, random_calls};
    static int rounds;
    patterns[self->nodes - 1]();
    if (self->nodes == 4 && ++rounds < 50) {
        dasim_arm(self, timer, DASIM_MS);
        return;
    }
    release_all();
    allocate(0, 900000); /* no part of the heap is lost */
}

DASIM_ALGORITHM(.name = "heap_work", .title = "fills its heap", .provides = "application",
                .foreign = true, .timers = (const char *const[]){"round", NULL}, .on_boot = on_boot,
                .on_timer = on_timer);
