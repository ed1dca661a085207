/* Frees aligned memory twice.
 *
 * page: it called free() for memory that is already free
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <stdlib.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    void *volatile bytes = aligned_alloc(64, 64);
    free(bytes);
    free(bytes);
}

DASIM_ALGORITHM(.name = "foreign_aligned_twice", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
