/* Uses the element of the previous node, which node 0 does not have.
 *
 * page: it used an address far outside of its state; is an index -1 or DASIM_NO_NODE?
 * status: 1
 */
#include <dasim.h>

static size_t state_size(const dasim_config *config)
{
    return config->nodes * sizeof(uint32_t);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    ((volatile uint32_t *)self->state)[self->id - 1] = 1;
}

DASIM_ALGORITHM(.name = "index_minus_one", .title = "a rogue", .provides = DASIM_MUTEX,
                .state_size = state_size, .on_request = on_request);
