/* Overwrites the memory of the next nodes, and then never returns.
 *
 * page: did not return from on_request on node 0
 * status: 1
 */
#include <dasim.h>

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return 8;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    for (size_t i = 0; i < 256; i++) {
        ((volatile unsigned char *)self->state)[i] = 1;
    }
    for (;;) {
        dasim_clock(self);
    }
}

DASIM_ALGORITHM(.name = "writes_and_loops", .title = "a rogue", .provides = DASIM_MUTEX,
                .state_size = state_size, .on_request = on_request);
