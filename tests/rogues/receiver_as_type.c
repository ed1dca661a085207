/* Exchanges the receiver and the type of a message.
 *
 * page: it sent message type 2, but .messages has only 1; are `to` and `type` exchanged, or is
 *   entry 1 missing?
 * status: 1
 */
#include <dasim.h>

enum { TOKEN };

static const dasim_message messages[] = {{"TOKEN"}, {0}};

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_send(self, TOKEN, 2, NULL, 0);
}

DASIM_ALGORITHM(.name = "receiver_as_type", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request, .messages = messages, .on_message = on_message);
