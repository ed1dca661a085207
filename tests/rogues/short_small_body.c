/* As short_body.c, with a message that is stored within its event.
 *
 * page: !ends_with_zeros
 * status: 1
 */
#include <dasim.h>

static const uint32_t whole[4] = {7, 7, 7, 7};
static const dasim_message messages[] = {{.name = "TOKEN", .size = sizeof whole}, {0}};

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    const uint32_t *received = message->body;
    bool ends_with_zeros = received[0] == 7 && received[1] == 0 && received[3] == 0;
    DASIM_CHECK(self, !ends_with_zeros);
    if (self->id == 1) {
        dasim_send(self, 2, 0, whole, sizeof *whole);
    }
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_send(self, 1, 0, whole, sizeof whole);
}

DASIM_ALGORITHM(.name = "short_small_body", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = messages, .on_request = on_request, .on_message = on_message);
