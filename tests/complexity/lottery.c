/* A coordinator that chooses the next holder at random. With -DPERIOD=k it takes turns instead, and
 * each client sends one more message with every k-th request. With -DSTALLS, one of 50 grants
 * comes a second late. At most 32 nodes. */
#include <dasim.h>

enum { REQUEST, GRANT, RELEASE, NOISE };

typedef struct state {
    uint32_t waiting; /* a bit for each node */
    uint32_t is_held, holder, requests;
} state;

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    dasim_send(self, 0, op == DASIM_ACQUIRE ? REQUEST : RELEASE, NULL, 0);
#ifdef PERIOD
    state *my = self->state;
    if (op == DASIM_ACQUIRE && ++my->requests % PERIOD == 0) {
        dasim_send(self, 0, NOISE, NULL, 0);
    }
#endif
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    const state *my = self->state;
    dasim_send(self, my->holder, GRANT, NULL, 0);
}

static void grant(dasim_node *self, state *my)
{
    do {
#ifdef PERIOD
        my->holder = (my->holder + 1) % self->nodes;
#else
        my->holder = dasim_random(self, self->nodes);
#endif
    } while (!(my->waiting >> my->holder & 1));
    my->waiting &= ~(1u << my->holder);
    my->is_held = 1;
#ifdef STALLS
    if (dasim_random(self, 50) == 0) {
        dasim_arm(self, 0, 1000 * DASIM_MS);
        return;
    }
#endif
    dasim_send(self, my->holder, GRANT, NULL, 0);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    state *my = self->state;
    if (message->type == GRANT) {
        dasim_indicate(self, DASIM_GRANTED, &(dasim_lock){0}, sizeof(dasim_lock));
    } else if (message->type == REQUEST) {
        my->waiting |= 1u << message->from;
    } else if (message->type == RELEASE) {
        my->is_held = 0;
    }
    if (my->waiting && !my->is_held) {
        grant(self, my);
    }
}

static size_t state_size(const dasim_config *config)
{
    return sizeof(state);
}

DASIM_ALGORITHM(.name = "lottery", .title = "grants at random", .provides = DASIM_MUTEX,
                .params = (const dasim_param[]){{"coordinator", DASIM_ID, 0, 0, 31}, {0}},
                .costs = (const dasim_cost[]){{METRIC, FORMULA, "saturated"}, {0}},
                .messages =
                    (const dasim_message[]){{"REQUEST"}, {"GRANT"}, {"RELEASE"}, {"NOISE"}, {0}},
                .state_size = state_size, .on_request = on_request, .on_message = on_message,
                .timers = (const char *const[]){"stall", NULL}, .on_timer = on_timer);
