/* Asks for a negative number of bytes.
 *
 * page: crashed in on_request on node 0 at 1.00 ms, after record 4: it needs 18446744073709551615
 *   bytes, more than any heap has; is the size negative?
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <stdlib.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    volatile int count = -1;
    while (malloc((size_t)count)) {
    }
}

DASIM_ALGORITHM(.name = "foreign_negative_size", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
