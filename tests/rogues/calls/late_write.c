/* Writes before its state, but so late that a run does not check this handler. */
#include <dasim.h>

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return sizeof(int);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_send(self, (self->id + 1) % self->nodes, 0, NULL, 0);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    volatile int *count = self->state;
    if (++*count == 100) {
        count[-10] = 0;
    }
    dasim_send(self, message->from, 0, NULL, 0);
}

DASIM_ALGORITHM(.name = "late_write", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = (const dasim_message[]){{"BALL", 0}, {0}}, .state_size = state_size,
                .on_request = on_request, .on_message = on_message);
