/* A function that calls itself for ever also calls dasim, whose functions need the same stack.
 *
 * page: MiB); is there an endless recursion, or a local array with a large or negative length?
 * status: 1
 */
#include <dasim.h>

static uint64_t sink(dasim_node *self, uint64_t depth)
{
    volatile char bytes[512];
    bytes[depth % sizeof bytes] = (char)dasim_random(self, 100);
    return depth == UINT64_MAX ? 0 : sink(self, depth + 1) + (uint64_t)bytes[0];
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    DASIM_CHECK(self, sink(self, 0) == 0);
}

DASIM_ALGORITHM(.name = "recursion_that_calls", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
