/* Has a local array that is far larger than the stack.
 *
 * page: its stack is full
 * status: 1
 * instrumented: the sanitizer reports the overflow itself
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    volatile int distances[10000][10000];
    distances[self->id][0] = 1;
    dasim_note(self, "%d", distances[0][0]);
}

DASIM_ALGORITHM(.name = "huge_local_array", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
