/* Gives the number of its timers instead of their names.
 *
 * refused: .timers of the algorithm is the number 2, but must be a list
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
}

DASIM_ALGORITHM(.name = "number_as_list", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request, .timers = (const char *const *)2);
