/* A failure detector that suspects no node. It begins after 20 intervals, and then sends a
 * heartbeat after each PERIOD. With -DRARELY, one of ten runs has a second one at each beat. */
#include <dasim.h>

#ifndef USES
#define USES NULL
#endif

typedef struct state {
    uint32_t copies;
} state;

static size_t state_size(const dasim_config *config)
{
    return sizeof(state);
}

static void on_boot(dasim_node *self, bool recovering)
{
    state *my = self->state;
    my->copies = 1;
#ifdef RARELY
    my->copies += self->id == 0 && dasim_random(self, 10) == 0;
#endif
    dasim_arm(self, 0, 20 * self->params[0]);
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    const state *my = self->state;
    for (uint32_t i = 0; i < my->copies; i++) {
        dasim_broadcast(self, 0, NULL, 0);
    }
    dasim_arm(self, 0, PERIOD * self->params[0]);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
}

static void on_indication(dasim_node *self, uint32_t from, uint32_t op, const void *arg,
                          size_t size)
{
}

static const dasim_param params[] = {{"interval", DASIM_DURATION, 50 * DASIM_MS, 1, INT64_MAX},
                                     {0}};

DASIM_ALGORITHM(.name = "uneven_beats", .title = "late heartbeats", .provides = DASIM_DETECTOR,
                .costs = (const dasim_cost[]){{"messages per interval", FORMULA, WHEN}, {0}},
                .uses = USES, .params = params, .timers = (const char *const[]){"beat", NULL},
                .messages = (const dasim_message[]){{"ALIVE"}, {0}}, .state_size = state_size,
                .on_boot = on_boot, .on_timer = on_timer, .on_message = on_message,
                .on_indication = on_indication);
