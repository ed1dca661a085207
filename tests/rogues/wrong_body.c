/* Sends a body from an address where there is no memory.
 *
 * page: crashed in on_request on node 0 at 1.00 ms, after record 4: it used a NULL pointer (address
 *   2048)
 * status: 1
 */
#include <dasim.h>

static const dasim_message messages[] = {{.name = "TOKEN", .size = 8}, {0}};

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_send(self, 0, 0, (void *)2048, 8);
}

DASIM_ALGORITHM(.name = "wrong_body", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request, .messages = messages, .on_message = on_message);
