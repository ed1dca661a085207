/* The bully algorithm without a known first leader. With -DAT_BOOT, all nodes start an election at
 * their start. With -DREPEATS, the leader announces itself for ever. */
#include <dasim.h>

enum { ELECTION, OK, COORDINATOR };

static size_t state_size(const dasim_config *config)
{
    return sizeof(bool); /* an election is in progress */
}

static void follow(dasim_node *self, uint32_t leader)
{
    *(bool *)self->state = false;
    dasim_disarm(self, 0);
    dasim_indicate(self, DASIM_LEADER, &(dasim_leader){.leader = leader}, sizeof(dasim_leader));
}

static void start(dasim_node *self)
{
    if (!*(bool *)self->state) {
        *(bool *)self->state = true;
        for (uint32_t node = self->id + 1; node < self->nodes; node++) {
            dasim_send(self, node, ELECTION, NULL, 0);
        }
        dasim_arm(self, 0, 100 * DASIM_MS);
    }
}

static void on_boot(dasim_node *self, bool recovering)
{
#ifndef AT_BOOT
    if (!recovering) {
        return;
    }
#endif
    start(self);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    start(self);
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    for (uint32_t node = 0; node < self->id; node++) {
        dasim_send(self, node, COORDINATOR, NULL, 0);
    }
    follow(self, self->id);
#ifdef REPEATS
    dasim_arm(self, 0, 1000 * DASIM_MS);
#endif
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    if (message->type == ELECTION) {
        dasim_send(self, message->from, OK, NULL, 0);
        start(self);
    } else if (message->type == OK) {
        dasim_disarm(self, 0);
    } else {
        follow(self, message->from);
    }
}

DASIM_ALGORITHM(.name = "small_bully", .title = "bully", .provides = DASIM_ELECTION,
                .promises = (const char *const[]){"agreement_on_leader", NULL},
                .costs = (const dasim_cost[]){{"messages if one node detects a crashed leader",
                                               "n*n-n-1", "worst"},
                                              {"messages if the highest node recovers", "n-1",
                                               "always"},
                                              {"ELECTION messages if one node starts", "n*(n-1)/2",
                                               "worst"},
                                              {0}},
                .messages = (const dasim_message[]){{"ELECTION"}, {"OK"}, {"COORDINATOR"}, {0}},
                .timers = (const char *const[]){"no_ok", NULL}, .state_size = state_size,
                .on_boot = on_boot, .on_request = on_request, .on_message = on_message,
                .on_timer = on_timer);
