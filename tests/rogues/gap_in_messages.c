/* Has no entry for a message type in the middle of its list.
 *
 * page: it sent message type 2, but .messages has only 1; is its entry 1 missing, or out of order?
 * status: 1
 */
#include <dasim.h>

enum { REQUEST, REPLY, RELEASE };

static const dasim_message messages[] = {[REQUEST] = {"REQUEST"}, [RELEASE] = {"RELEASE"}, {0}};

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_send(self, 1, RELEASE, NULL, 0);
}

DASIM_ALGORITHM(.name = "gap_in_messages", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = messages, .on_request = on_request, .on_message = on_message);
