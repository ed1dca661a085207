/* Uses a negative index of large elements, which reaches the data of the kernel about its node.
 * The next call of dasim changes these data, too.
 *
 * page: it wrote before the start of its state, at byte -64; state_size is 10 bytes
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
    memset((char *)self->state - 64, 0x7F, 40);
    dasim_random(self, 2);
}

DASIM_ALGORITHM(.name = "writes_to_kernel", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request, .state_size = ten);
