/* A channel without a buffer: p:send() succeeds only while a process of the node waits in
 * p:receive(). With `patience`, the module ends that wait itself. */
#include <dasim_channel.h>

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return sizeof(uint32_t); /* the process that waits + 1; 0: none */
}

static void answer(dasim_node *self, uint32_t op, uint32_t process, int64_t value)
{
    const dasim_call call = {.process = process, .descriptor = -1, .value = value};
    dasim_indicate(self, op, &call, sizeof call);
}

static void end_wait(dasim_node *self, int64_t value)
{
    uint32_t *receiver = self->state;
    if (*receiver != 0) {
        answer(self, DASIM_INPUT, *receiver - 1, value);
        *receiver = 0;
    }
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)size;
    const dasim_call *call = arg;
    uint32_t *receiver = self->state;
    if (op == DASIM_EXIT) {
        *receiver = *receiver == call->process + 1 ? 0 : *receiver;
    } else if (call->flags & DASIM_CALL_CANCEL) {
        end_wait(self, -DASIM_ETIMEDOUT);
    } else if (op == DASIM_INPUT) {
        *receiver = call->process + 1;
        if (self->params[0] > 0) {
            dasim_arm(self, 0, self->params[0]);
        }
    } else if (op == DASIM_OUTPUT) {
        answer(self, op, call->process, *receiver != 0 ? (int64_t)call->size : -DASIM_EAGAIN);
        end_wait(self, 0);
    } else {
        answer(self, op, call->process, -DASIM_ENOSYS);
    }
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    (void)timer;
    end_wait(self, -DASIM_EAGAIN);
}

DASIM_ALGORITHM(.name = "rendezvous", .title = "no buffer", .provides = DASIM_CHANNEL,
                .params = (const dasim_param[]){{"patience", DASIM_DURATION, 0, 0, INT64_MAX}, {0}},
                .timers = (const char *const[]){"patience", NULL}, .state_size = state_size,
                .on_request = on_request, .on_timer = on_timer);
