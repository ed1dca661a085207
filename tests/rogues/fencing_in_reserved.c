/* Forgets that the second member of a dasim_lock is not the fencing token.
 *
 * page: it sent GRANTED with reserved = 7, but this member must be 0; write dasim_lock x =
 * status: 1
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_lock lock = {0, 7};
    dasim_indicate(self, DASIM_GRANTED, &lock, sizeof lock);
}

DASIM_ALGORITHM(.name = "fencing_in_reserved", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
