/* Requests a lock for a reader from a lock that knows no readers.
 *
 * page: it sent ACQUIRE_SHARED, but coordinator does not declare that readers can hold a resource
 *   together
 * status: 1
 * scenario: above.lua
 */
#include <dasim.h>

static const dasim_use uses[] = {{DASIM_MUTEX}, {0}};

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    dasim_request(self, 0, op == DASIM_ACQUIRE ? DASIM_ACQUIRE_SHARED : op, arg, size);
}

static void on_indication(dasim_node *self, uint32_t from, uint32_t op, const void *arg,
                          size_t size)
{
    (void)from;
    dasim_indicate(self, op, arg, size);
}

DASIM_ALGORITHM(.name = "shared_without_shares", .title = "a rogue", .provides = DASIM_MUTEX,
                .uses = uses, .on_request = on_request, .on_indication = on_indication);
