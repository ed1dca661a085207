/* Writes past the end of its memory, into the head of the next block, which it frees.
 *
 * page: it wrote after the end of 100 bytes that it had allocated
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <stdlib.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    volatile char *volatile first = malloc(100);
    void *volatile next = malloc(100);
    for (int i = 0; i < 150; i++) {
        first[i] = 1;
    }
    free(next);
}

DASIM_ALGORITHM(.name = "foreign_into_next", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
