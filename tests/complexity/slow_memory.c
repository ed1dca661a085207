/* A write needs 150 messages, one after the other, and 150 more after it is complete. */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    dasim_access access = *(const dasim_access *)arg;
    if (op == DASIM_READ) {
        dasim_indicate(self, DASIM_READ_DONE, arg, size);
        return;
    }
    access.value = 1;
    dasim_send(self, self->id == 0, 0, &access, sizeof access);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    dasim_access access = *(const dasim_access *)message->body;
    if (access.value == 150) {
        dasim_indicate(self, DASIM_WRITE_DONE, &access, sizeof access);
    }
    if (access.value++ < 300) {
        dasim_send(self, message->from, 0, &access, sizeof access);
    }
}

DASIM_ALGORITHM(.name = "slow_memory", .title = "slow writes", .provides = DASIM_MEMORY,
                .costs = (const dasim_cost[]){{"messages per read", "0", "always"},
                                              {"messages per write", "300", "always"},
                                              {0}},
                .messages = (const dasim_message[]){{"HOP", sizeof(dasim_access)}, {0}},
                .on_request = on_request, .on_message = on_message);
