/* In only one of many orders of its messages, node 0 writes far before the memory of all nodes.
 */
#include <dasim.h>

static size_t four(const dasim_config *config)
{
    return config ? 4 : 0;
}

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering;
    if (self->id > 0) {
        dasim_send(self, 0, 0, NULL, 0);
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    uint32_t *senders = self->state;
    *senders = *senders * 10 + message->from;
    if (*senders == 615243) {
        ((volatile uint8_t *)self->state)[-1000] = 1;
    }
}

DASIM_ALGORITHM(.name = "writes_far_before_nodes", .title = "a rogue",
                .provides = DASIM_APPLICATION, .messages = (const dasim_message[]){{"M"}, {0}},
                .on_boot = on_boot, .on_message = on_message, .state_size = four);
