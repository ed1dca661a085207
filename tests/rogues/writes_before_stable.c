/* Node 0 writes a zero before the stable storage of all nodes, where nothing is.
 *
 * page: it wrote before the start of its stable storage, at byte -5000, unless
 * verify: it wrote before the start of its stable storage, at byte -5000; stable_size is 10 bytes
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
        ((volatile uint8_t *)self->stable)[-5000] = 0;
    }
}

DASIM_ALGORITHM(.name = "writes_before_stable", .title = "a rogue", .provides = DASIM_MUTEX,
                .stable_size = ten, .on_request = on_request);
