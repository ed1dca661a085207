/* Has a local array with a negative length. Such an array would lie among the frames of dasim.
 *
 * page: negative_length crashed in on_request on node 0 at 1.00 ms, after record 4: its stack is
 *   full
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <stdio.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    volatile int count = -4096;
    char name[count];
    snprintf(name, 16, "%d", count);
    puts(name);
}

DASIM_ALGORITHM(.name = "negative_length", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
