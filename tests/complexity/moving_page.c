/* A memory with one page that moves to each node that uses it. Node 0 is the manager, and node 1 is
 * the first owner. With -DTICK, a timer never ends; with -DBOUNCES, a request is forwarded for
 * ever. */
#include <dasim.h>

enum { ASK, FORWARD, PAGE };

typedef struct state {
    uint64_t value;
    uint32_t owner; /* as the manager knows it */
    bool has_page;
} state;

typedef struct fault {
    dasim_access access;
    uint64_t page;
    uint32_t node, op;
} fault;

static size_t state_size(const dasim_config *config)
{
    return sizeof(state);
}

static void on_timer(dasim_node *self, uint32_t timer)
{
#ifdef TICK
    dasim_arm(self, 0, 1000 * DASIM_MS);
#endif
}

static void on_boot(dasim_node *self, bool recovering)
{
    *(state *)self->state = (state){.owner = 1, .has_page = self->id == 1};
    on_timer(self, 0);
}

static void complete(dasim_node *self, fault f)
{
    state *my = self->state;
    my->value = f.access.value = f.op == DASIM_WRITE ? f.access.value : my->value;
    dasim_indicate(self, f.op == DASIM_WRITE ? DASIM_WRITE_DONE : DASIM_READ_DONE, &f.access,
                   sizeof f.access);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    fault f = {.access = *(const dasim_access *)arg, .node = self->id, .op = op};
    if (((state *)self->state)->has_page) {
        complete(self, f);
    } else {
        dasim_send(self, 0, ASK, &f, sizeof f);
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    state *my = self->state;
    fault f = *(const fault *)message->body;
    if (message->type == ASK) {
        dasim_send(self, my->owner, FORWARD, &f, sizeof f);
        my->owner = f.node;
    } else if (message->type == FORWARD) {
#ifdef BOUNCES
        dasim_send(self, message->from, FORWARD, &f, sizeof f);
        return;
#endif
        my->has_page = false;
        f.page = my->value;
        dasim_send(self, f.node, PAGE, &f, sizeof f);
    } else {
        my->has_page = true;
        my->value = f.page;
        complete(self, f);
    }
}

static const dasim_message messages[] = {{"ASK", sizeof(fault)},
                                         {"FORWARD", sizeof(fault)},
                                         {"PAGE", sizeof(fault)},
                                         {0}};

DASIM_ALGORITHM(.name = "moving_page", .title = "one page", .provides = DASIM_MEMORY,
                .costs = (const dasim_cost[]){{"messages per read fault", "3", "isolated"}, {0}},
                .messages = messages, .timers = (const char *const[]){"tick", NULL},
                .state_size = state_size, .on_boot = on_boot, .on_request = on_request,
                .on_message = on_message, .on_timer = on_timer);
