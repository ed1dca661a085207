#include "base/sparse.h"

#include <criterion/criterion.h>
#include <sys/mman.h>

/* A write to the first half would crash, as it would need memory in a block of calloc(). */
Test (sparse, clear_writes_only_where_a_block_is_not_zero) {
    enum { HALF = 1 << 16, USED = 2 * HALF - 3 };
    char *block = mmap(NULL, 2 * HALF, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    cr_assert(block != MAP_FAILED && mprotect(block, HALF, PROT_READ) == 0);
    block[HALF] = block[USED - 1] = block[USED] = 1;
    sparse_clear(block, USED);
    cr_expect(block[HALF] == 0 && block[USED - 1] == 0 && block[USED] == 1);
    munmap(block, 2 * HALF);
}
