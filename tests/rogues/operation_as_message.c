/* Sends one of its indications as if it were a message type.
 *
 * page: it sent message type 64, but .messages has only 1; this is the number of one of its
 *   requests or indications
 * status: 1
 */
#include <dasim.h>

enum { DONE = DASIM_OWN };

static const dasim_message messages[] = {{"TOKEN"}, {0}};

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_send(self, 0, DONE, NULL, 0);
}

DASIM_ALGORITHM(.name = "operation_as_message", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request, .messages = messages, .on_message = on_message,
                .indications = (const dasim_message[]){{"DONE"}, {0}});
