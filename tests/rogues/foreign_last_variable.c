/* Writes one element too many to its last variable, within the same page.
 *
 * page: it wrote after the end of its static variables
 * status: 1
 * foreign: yes
 */
#include <dasim.h>

static volatile long entries[16];

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    for (volatile int i = 0; i <= 16; i++) {
        entries[i] = 0;
    }
}

DASIM_ALGORITHM(.name = "foreign_last_variable", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
