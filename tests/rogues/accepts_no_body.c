/* Reads the body of an empty message while it says whether it accepts it.
 *
 * page: was it message->body?
 * status: 1
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_broadcast(self, 0, NULL, 0);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static bool accepts(dasim_node *self, const dasim_envelope *message)
{
    return *(const uint32_t *)message->body == self->id;
}

DASIM_ALGORITHM(.name = "accepts_no_body", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request, .messages = (const dasim_message[]){{"HELLO"}, {0}},
                .on_message = on_message, .accepts = accepts);
