/* A function calls itself for ever.
 *
 * page: MiB); is there an endless recursion, or a local array with a large or negative length?
 * status: 1
 */
#include <dasim.h>

static uint64_t sink(uint64_t depth)
{
    volatile char bytes[4096];
    bytes[depth % sizeof bytes] = 1;
    return depth == UINT64_MAX ? 0 : sink(depth + 1) + (uint64_t)bytes[0];
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    DASIM_CHECK(self, sink(0) == 0);
}

DASIM_ALGORITHM(.name = "endless_recursion", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
