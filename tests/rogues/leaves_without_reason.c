/* It gives up, and gives NULL as the reason.
 *
 * page: it called dasim_leave()
 * status: 1
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_leave(self, NULL);
}

DASIM_ALGORITHM(.name = "leaves_without_reason", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
