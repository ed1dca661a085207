/* Writes one element far after the end of a local array, where the kernel could have its variables.
 *
 * page: wrote to wrong memory in on_request on node 0 at 1.00 ms, after record 4: it wrote outside
 *   of its local variables; is an index too large for a local array
 * status: 1
 * instrumented: the stack is different
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    volatile uint32_t clock[8];
    clock[20 * self->nodes] = 1;
}

DASIM_ALGORITHM(.name = "writes_past_local", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
