/* Has a local array that fits into the 8 MiB of Linux, and calls dasim. Only its check fails.
 *
 * page: buffer[0] == 0
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <stdio.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    char buffer[(6 << 20) - 65536]; /* there are only 6 MiB after `ulimit -s 8192` */
    snprintf(buffer, sizeof buffer, "node %u", self->id);
    puts(buffer);
    DASIM_CHECK(self, buffer[0] == 0);
}

DASIM_ALGORITHM(.name = "foreign_large_buffer", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
