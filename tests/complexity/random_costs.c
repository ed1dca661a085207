/* A lock, or with -DMEMORY a memory, that promises nothing. Each entry or access sends 1 to 5
 * messages at random. */
#include <dasim.h>

#ifndef MEAN
#define MEAN "3"
#endif

#ifdef MEMORY
#define SERVICE DASIM_MEMORY
#define COST "messages per read fault", MEAN, "isolated"
#else
#define SERVICE DASIM_MUTEX
#define COST "messages per entry", MEAN, "saturated"
#endif

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
#ifdef MEMORY
    dasim_indicate(self, op == DASIM_READ ? DASIM_READ_DONE : DASIM_WRITE_DONE, arg, size);
#else
    if (op != DASIM_ACQUIRE) {
        return;
    }
    dasim_indicate(self, DASIM_GRANTED, &(dasim_lock){0}, sizeof(dasim_lock));
#endif
    for (uint64_t left = 1 + dasim_random(self, 5); left > 0; left--) {
        dasim_send(self, (self->id + 1) % self->nodes, 0, NULL, 0);
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
}

DASIM_ALGORITHM(.name = "random_costs", .title = "sends at random", .provides = SERVICE,
                .costs = (const dasim_cost[]){{COST}, {0}},
                .messages = (const dasim_message[]){{"NOISE"}, {0}}, .on_request = on_request,
                .on_message = on_message);
