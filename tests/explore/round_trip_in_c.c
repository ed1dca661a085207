/* Node 0 estimates the time of node 1, and indicates it if the estimate is wrong. */
#include <dasim.h>

enum { ASK, TIME };

static const dasim_field time_fields[] = {{"time", DASIM_STAMP, 0}, {0}};
static const dasim_message messages[] = {{"ASK", 0, NULL},
                                         {"TIME", sizeof(int64_t), time_fields},
                                         {0}};
static const dasim_message indications[] = {{"WRONG", 0, NULL}, {0}};
static const dasim_message requests[] = {{"SYNC", 0, NULL}, {0}};

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return sizeof(int64_t);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    *(int64_t *)self->state = dasim_clock(self);
    dasim_send(self, 1, ASK, NULL, 0);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    const int64_t now = dasim_clock(self), sent = *(const int64_t *)self->state;
    if (message->type == ASK) {
        dasim_send(self, 0, TIME, &now, sizeof now);
    } else if (*(const int64_t *)message->body + (now - sent) / 2 != now) {
        dasim_indicate(self, DASIM_OWN, NULL, 0);
    }
}

DASIM_ALGORITHM(.name = "round_trip_in_c", .title = "the algorithm of Cristian",
                .description = "It reports a wrong estimate.", .provides = "time",
                .requests = requests, .indications = indications, .messages = messages,
                .state = time_fields, .state_size = state_size, .on_request = on_request,
                .on_message = on_message);
