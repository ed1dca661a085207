/* Names a subject by a floating-point number, whose digits depend on the C library.
 *
 * page: its dasim_agree() has a format other than %d %u %x %c %s
 * status: 1
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_agree(self, 1, "entry at %.1f", 1.5);
}

DASIM_ALGORITHM(.name = "agreement_on_float", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
