/* Writes past the end of a local array until there is no more memory. dasim stops it before
 * it reaches the data of its callers, so the run has a result.
 *
 * page: array_without_end crashed in on_request on node 0 at 1.00 ms, after record 4: it
 *   wrote far past the end of a local variable; is a loop endless, or a length negative?
 * status: 1
 * instrumented: the stack is different
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    volatile uint32_t votes[8];
    for (uint64_t i = 0; i < UINT64_MAX / 8; i++) {
        votes[i] = 1;
    }
}

DASIM_ALGORITHM(.name = "array_without_end", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
