/* Waits in a loop, and sends long messages meanwhile. They flood the memory before dasim knows that
 * the loop is endless.
 *
 * page: loop_that_floods did not return from on_request on node 0 at 1.00 ms
 * status: 1
 */
#include <dasim.h>

static const dasim_message messages[] = {{"REQUEST", 4096}, {0}};

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    const char body[4096] = "";
    for (;;) {
        dasim_broadcast(self, 0, body, sizeof body);
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

DASIM_ALGORITHM(.name = "loop_that_floods", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = messages, .on_request = on_request, .on_message = on_message);
