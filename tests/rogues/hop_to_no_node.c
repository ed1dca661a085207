/* Asks for the way to the left neighbour of node 0.
 *
 * page: it used DASIM_NO_NODE or -1, but the nodes are 0 to
 * status: 1
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_next_hop(self, self->id - 1);
}

DASIM_ALGORITHM(.name = "hop_to_no_node", .title = "a rogue", .provides = DASIM_MUTEX,
                .assumes = DASIM_NO_CRASH, .on_request = on_request);
