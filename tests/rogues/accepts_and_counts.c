/* Changes its state while it only says whether it accepts a message.
 *
 * page: in accepts on node 1 at 2.00 ms, after record 12: it changed its state,
 *   but may only look at it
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
    (void)message;
    ++*(uint32_t *)self->state;
    return true;
}

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return sizeof(uint32_t);
}

DASIM_ALGORITHM(.name = "accepts_and_counts", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = (const dasim_message[]){{"HELLO"}, {0}}, .on_request = on_request,
                .on_message = on_message, .accepts = accepts, .state_size = state_size);
