/* Divides by the ID of node 0. A compiler that sees this can replace the division by a trap.
 *
 * page: by 0
 * status: 1
 */
#include <dasim.h>

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering;
    if (self->id == 0) {
        dasim_arm(self, self->nodes % self->id, 0);
    }
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
}

DASIM_ALGORITHM(.name = "division_by_node_zero", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_boot = on_boot, .on_request = on_request);
