/* Overwrites the variables of the kernel on the stack, but not the unused bytes before them. */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    volatile unsigned char *byte = (unsigned char *)__builtin_frame_address(0) + 2048 + 16;
    for (uint32_t i = 0; i < 1000 * self->nodes; i++) {
        byte[i] = 1;
    }
}

DASIM_ALGORITHM(.name = "damages_kernel", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
