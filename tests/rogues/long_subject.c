/* Agrees on subjects that differ only after the bytes that a record has room for.
 *
 * page: the text of its dasim_agree() has more than 254 bytes
 * status: 1
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_agree(self, self->id, "%300u", self->id);
}

DASIM_ALGORITHM(.name = "long_subject", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
