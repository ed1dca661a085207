/* Asks for its neighbours without a variable for their number.
 *
 * page: it passed NULL to dasim_neighbours(), which needs &count
 * status: 1
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_neighbours(self, NULL);
}

DASIM_ALGORITHM(.name = "neighbours_no_count", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
