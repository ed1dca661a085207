/* Computes the size of its state from the number of links, which is 0 without a topology.
 *
 * page: it used self->state, but state_size() has returned 0
 * status: 1
 */
#include <dasim.h>

static size_t state_size(const dasim_config *config)
{
    return config->links * sizeof(uint32_t);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)arg, (void)size;
    *(volatile uint32_t *)self->state = op;
}

DASIM_ALGORITHM(.name = "empty_state", .title = "a rogue", .provides = DASIM_MUTEX,
                .state_size = state_size, .on_request = on_request);
