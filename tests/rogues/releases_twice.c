/* Releases the lock below it twice.
 *
 * page: from the component above, but the node did not hold it
 * status: 0
 * scenario: above.lua
 */
#include <dasim.h>

static const dasim_use uses[] = {{DASIM_MUTEX}, {0}};

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    if (op == DASIM_RELEASE) {
        dasim_request(self, 0, op, arg, size);
    }
    dasim_request(self, 0, op, arg, size);
}

static void on_indication(dasim_node *self, uint32_t from, uint32_t op, const void *arg,
                          size_t size)
{
    (void)from;
    dasim_indicate(self, op, arg, size);
}

DASIM_ALGORITHM(.name = "releases_twice", .title = "a rogue", .provides = DASIM_MUTEX, .uses = uses,
                .on_request = on_request, .on_indication = on_indication);
