/* Divides, and the result does not fit.
 *
 * page: or the most negative integer by -1
 * status: 1
 * machine: x86_64
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    volatile int32_t lowest = INT32_MIN, divisor = -1;
    dasim_arm(self, lowest / divisor, 0);
}

DASIM_ALGORITHM(.name = "division_overflows", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
