/* Writes from allocated memory to beyond the end of its heap.
 *
 * page: it wrote outside of its state, its variables and its heap
 * status: 1
 * foreign: yes
 * flags: -O0
 */
#include <dasim.h>
#include <stdlib.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    char *block = malloc(4);
    memset(block, 1, 150000);
}

DASIM_ALGORITHM(.name = "foreign_past_heap", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request, .heap_size = 100000);
