#include <dasim.h>

/* The messages and timers. The index in the lists below is the number of the type. */
enum message { ALIVE };
enum timer { PERIOD };

/* A node is suspected if nothing arrives from it for 4 periods. */
enum { LIMIT = 4 };

/* What a node remembers: plain data without pointers. At every start of the node it is zero. */
typedef struct state {
    bool has_recovered;
    uint32_t silent[];
} state;

static const dasim_field state_fields[] = {
    {"has_recovered", DASIM_BOOL, offsetof(state, has_recovered), .help = "it has crashed before"},
    {"silent", DASIM_U32, offsetof(state, silent), DASIM_PER_NODE,
     .help = "for how many periods nothing has arrived from the node"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    return sizeof(state) + config->nodes * sizeof(uint32_t);
}

static void on_boot(dasim_node *self, bool recovering)
{
    state *my = self->state;
    my->has_recovered = recovering;
    dasim_arm(self, PERIOD, 50 * DASIM_MS);
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    state *my = self->state;
    dasim_broadcast(self, ALIVE, NULL, 0);
    for (uint32_t node = 0; node < self->nodes; node++) {
        if (node != self->id && ++my->silent[node] == LIMIT) {
            dasim_indicate(self, DASIM_SUSPECT, &node, sizeof node);
        }
    }
    dasim_arm(self, timer, 50 * DASIM_MS);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    state *my = self->state;
    if (my->silent[message->from] >= LIMIT) {
        dasim_indicate(self, DASIM_RESTORE, &message->from, sizeof message->from);
    }
    my->silent[message->from] = 0;
}

DASIM_ALGORITHM(.name = "new_name", .title = "nodes that are silent are suspected",
                .description = "Every node tells all others once per period that it is up.",
                .provides = DASIM_DETECTOR, .assumes = DASIM_EVENTUALLY_TIMELY,
                .messages = (const dasim_message[]){[ALIVE] = {"ALIVE", .help = "I am up"}, {0}},
                .timers = (const char *const[]){[PERIOD] = "period", NULL}, .state = state_fields,
                .state_size = state_size, .on_boot = on_boot, .on_timer = on_timer,
                .on_message = on_message);
