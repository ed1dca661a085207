/* Uses a member at the end of a large structure through a NULL pointer.
 *
 * page: it used a NULL pointer (address 500000)
 * status: 1
 * foreign: yes
 */
#include <dasim.h>

static struct {
    char log[500000];
    int count;
} *volatile server;

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    server->count++;
}

DASIM_ALGORITHM(.name = "foreign_large_null", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
