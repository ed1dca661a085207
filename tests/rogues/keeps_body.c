/* Keeps the address of the body of a message in its stable storage.
 *
 * page: mutual_exclusion holds
 * status: 0
 * verify: it kept a pointer to the message at byte 0 of its stable storage
 */
#include <dasim.h>

static const dasim_message messages[] = {{"TOKEN", sizeof(dasim_lock)}, {0}};

static size_t stable_size(const dasim_config *config)
{
    (void)config;
    return 2 * sizeof(void *);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op;
    dasim_send(self, 1, 0, arg, size);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    *(const void **)self->stable = message->body;
}

DASIM_ALGORITHM(.name = "keeps_body", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = messages, .stable_size = stable_size, .on_request = on_request,
                .on_message = on_message);
