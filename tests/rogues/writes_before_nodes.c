/* Node 0 writes before the memory of all nodes, where nothing is.
 *
 * page: in an earlier handler on node 0
 * verify: it wrote before the start of its state, at byte -400; state_size is 10 bytes
 * status: 1
 */
#include <dasim.h>

static size_t ten(const dasim_config *config)
{
    return config ? 10 : 0;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    if (self->id == 0) {
        ((volatile uint32_t *)self->state)[-100] = 1;
    }
}

DASIM_ALGORITHM(.name = "writes_before_nodes", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request, .state_size = ten);
