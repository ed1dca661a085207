/* Changes the envelope of the message that it has received.
 *
 * page: wrote to wrong memory in on_message on node 1 at 1.00 ms, after record 10: it changed the
 *   envelope of a message, which it may only read
 * status: 1
 */
#include <dasim.h>

static const dasim_message messages[] = {{.name = "TOKEN", .size = 4}, {0}};

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self;
    ++*(volatile uint32_t *)(uintptr_t)&message->type;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_send(self, 1, 0, &(uint32_t){1}, 4);
}

DASIM_ALGORITHM(.name = "writes_to_envelope", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = messages, .on_request = on_request, .on_message = on_message);
