/* A transport for two nodes that acknowledges late: with -DTICK at the next tick of 10 ms,
 * otherwise after the second frame or after 200 ms. */
#include <dasim.h>
#include <dasim_channel.h>

enum { DATA, ACK };

static size_t state_size(const dasim_config *config)
{
    return sizeof(bool); /* a frame is not acknowledged yet */
}

static void on_boot(dasim_node *self, bool recovering)
{
#ifdef TICK
    dasim_arm(self, 0, 10 * DASIM_MS);
#endif
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    if (*(bool *)self->state) {
        *(bool *)self->state = false;
        dasim_send(self, 1 - self->id, ACK, NULL, 0);
    }
    on_boot(self, false);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    dasim_send(self, 1 - self->id, DATA, NULL, 0);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    if (message->type == ACK) {
        return;
    }
    dasim_call call = {.process = message->from, .descriptor = -1};
    dasim_indicate(self, DASIM_INPUT, &call, sizeof call);
#ifndef TICK
    if (*(bool *)self->state) {
        dasim_disarm(self, 0);
        on_timer(self, 0);
        return;
    }
    dasim_arm(self, 0, 200 * DASIM_MS);
#endif
    *(bool *)self->state = true;
}

DASIM_ALGORITHM(.name = "late_ack", .title = "late acknowledgements", .provides = DASIM_TRANSPORT,
                .costs = (const dasim_cost[]){{"messages per frame", "2", "isolated"}, {0}},
                .messages = (const dasim_message[]){{"DATA"}, {"ACK"}, {0}},
                .timers = (const char *const[]){"ack", NULL}, .state_size = state_size,
                .on_boot = on_boot, .on_request = on_request, .on_message = on_message,
                .on_timer = on_timer);
