/* Ends the run with a text that has a line end.
 *
 * page: one\ntwo
 * verify: one\ntwo
 * status: 1
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    self->api->fail(self, "one\ntwo", 1);
}

DASIM_ALGORITHM(.name = "leaves_two_lines", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
