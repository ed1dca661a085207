/* Gives the size of its state instead of a function that returns it.
 *
 * refused: .state_size of the algorithm is the number 8, but must be a function
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
}

DASIM_ALGORITHM(.name = "number_as_function", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request,
                .state_size = (size_t (*)(const dasim_config *))sizeof(uint64_t));
