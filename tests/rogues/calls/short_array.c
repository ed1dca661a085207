/* Writes a few elements past the end of a local array: without a canary, over the registers that
 * the function has saved for its caller. */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    volatile uint32_t receivers[4], count = 8;
    for (uint32_t i = 0; i < count; i++) {
        receivers[i] = i % self->nodes;
    }
    for (uint32_t i = 0; i < count; i++) {
        dasim_send(self, receivers[i], 0, NULL, 0);
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

DASIM_ALGORITHM(.name = "short_array", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = IS_FOREIGN, .messages = (const dasim_message[]){{"REPLY"}, {0}},
                .on_request = on_request, .on_message = on_message);
