#include "kernel/stack_barrier.h"

#include <stdint.h>
#include <sys/mman.h>

enum { BARRIER_SIZE = 1 << 16 }; /* a multiple of every size of a page */

static bool wanted;
static uintptr_t barrier; /* its lowest address; 0: there is none */

void stack_barrier_want(bool is_wanted)
{
    wanted = is_wanted;
    stack_barrier_remove();
}

/* A barrier above the unused bytes belongs to a job that contains this one. One below them would be
 * among the frames of the module. */
void stack_barrier_place(const void *unused, size_t size)
{
    if (!wanted || barrier >= (uintptr_t)unused || size < 4 * BARRIER_SIZE) {
        return;
    }
    const uintptr_t middle = ((uintptr_t)unused + size / 2) / BARRIER_SIZE * BARRIER_SIZE;
    stack_barrier_remove();
    barrier = mprotect((void *)middle, BARRIER_SIZE, PROT_READ) == 0 ? middle : 0;
}

bool stack_barrier_has(const void *address)
{
    return barrier != 0 && (uintptr_t)address - barrier < BARRIER_SIZE;
}

void stack_barrier_remove(void)
{
    if (barrier != 0) {
        mprotect((void *)barrier, BARRIER_SIZE, PROT_READ | PROT_WRITE);
        barrier = 0;
    }
}
