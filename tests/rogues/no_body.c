/* Sends a message without its body, and reads it.
 *
 * page: crashed in on_message on node 1 at 1.00 ms, after record 10: it used a NULL pointer
 *   (address 4); was it message->body? This message has no body
 * page: ended at 1.00 ms after 4 events
 * status: 1
 */
#include <dasim.h>

typedef struct token {
    uint32_t count, last;
} token;

static const dasim_message messages[] = {{.name = "TOKEN", .size = sizeof(token)}, {0}};

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return sizeof(token);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    const volatile token *received = message->body;
    ((token *)self->state)->last = received->last;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_send(self, 1, 0, NULL, 0);
}

DASIM_ALGORITHM(.name = "no_body", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = messages, .state_size = state_size, .on_request = on_request,
                .on_message = on_message);
