/* A local array is larger than the stack.
 *
 * page: MiB); is there an endless recursion, or a local array with a large or negative length?
 * status: 1
 * instrumented: a sanitizer reports it first
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    volatile int large[3000000];
    for (int i = 0; i < 3000000; i++) {
        large[i] = i;
    }
    DASIM_CHECK(self, large[0] == 0);
}

DASIM_ALGORITHM(.name = "large_array", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
