/* Writes before the start of its memory.
 *
 * page: it wrote before the start of memory that it had allocated
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <stdlib.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    volatile char *volatile bytes = malloc(8);
    bytes[-1] = 1;
    free((char *)bytes);
}

DASIM_ALGORITHM(.name = "foreign_before_start", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
