/* Sends more bytes of its state than it has.
 *
 * page: it sent COPY with 64 bytes from byte 0 of its state, but state_size is 2
 * status: 1
 */
#include <dasim.h>

static const dasim_message messages[] = {{"COPY", .size = 64}, {0}};

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return 2;
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_send(self, 0, 0, self->state, 64);
}

DASIM_ALGORITHM(.name = "sends_past_its_state", .title = "a rogue", .provides = DASIM_MUTEX,
                .state_size = state_size, .on_request = on_request, .messages = messages,
                .on_message = on_message);
