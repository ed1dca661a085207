/* Answers its own message for ever, so that no time passes.
 *
 * page: simulated time does not advance
 * status: 3
 */
#include <dasim.h>

static const dasim_message messages[] = {{"AGAIN"}, {0}};

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    dasim_send(self, message->from, 0, NULL, 0);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_send(self, self->id, 0, NULL, 0);
}

DASIM_ALGORITHM(.name = "sends_to_itself_for_ever", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request, .messages = messages, .on_message = on_message);
