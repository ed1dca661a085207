/* Chang and Roberts without parameters for the order of the ring. A node that has a leader ignores
 * ELECT. With -DHELLO, the nodes send another message at their start, and elect after 1 s without a
 * call. With -DAT_BOOT, they elect at their start. With -DFOLLOWS, the scenario gives the ring;
 * with -DBROADCASTS, the leader sends ELECTED directly to all nodes. */
#include <dasim.h>

enum { ELECTION, ELECTED, GREETING };

static size_t state_size(const dasim_config *config)
{
    return sizeof(bool); /* the node has taken part */
}

static void pass(dasim_node *self, uint32_t type, uint32_t id)
{
    *(bool *)self->state |= type == ELECTION;
#ifdef BROADCASTS
    if (type == ELECTED) {
        for (uint32_t node = 0; id == self->id && node < self->nodes; node++) {
            dasim_send(self, node, type, &id, sizeof id);
        }
        return;
    }
#endif
#ifdef FOLLOWS
    uint32_t next = dasim_ring_node(self, dasim_ring_position(self, self->id) + 1);
#else
    uint32_t next = (self->id + 1) % self->nodes;
#endif
    dasim_send(self, next, type, &id, sizeof id);
}

static void start(dasim_node *self)
{
    if (!*(bool *)self->state) {
        pass(self, ELECTION, self->id);
    }
}

static void on_boot(dasim_node *self, bool recovering)
{
#ifdef HELLO
    pass(self, GREETING, 0);
    dasim_arm(self, 0, 1000 * DASIM_MS);
#endif
#ifdef AT_BOOT
    start(self);
#endif
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    start(self);
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    start(self);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    uint32_t id = *(const uint32_t *)message->body;
    if (message->type == ELECTED) {
        dasim_indicate(self, DASIM_LEADER, &(dasim_leader){.leader = id}, sizeof(dasim_leader));
        if (id != self->id) {
            pass(self, ELECTED, id);
        }
    } else if (message->type == ELECTION && id >= self->id) {
        pass(self, id == self->id ? ELECTED : ELECTION, id);
    } else if (message->type == ELECTION) {
        start(self);
    }
}

static const dasim_cost costs[] = {{"ELECTION messages if one node starts", "n", "best"},
                                   {"ELECTION messages if all nodes start", "n*H(n)", "mean"},
                                   {"ELECTION messages if all nodes start", "2*n-1", "worst"},
                                   {0}};
static const dasim_message messages[] = {{"ELECTION", 4}, {"ELECTED", 4}, {"GREETING", 4}, {0}};

DASIM_ALGORITHM(.name = "plain_ring", .title = "ring", .provides = DASIM_ELECTION,
                .promises = (const char *const[]){"agreement_on_leader", NULL}, .costs = costs,
                .messages = messages, .timers = (const char *const[]){"no_leader", NULL},
                .state_size = state_size, .on_boot = on_boot, .on_request = on_request,
                .on_message = on_message, .on_timer = on_timer);
