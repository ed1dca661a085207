/* Its loop never meets its end, and leaves the state. */
#include <dasim.h>

typedef struct state {
    int seen[8], count;
} state;

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return sizeof(state);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    state *my = self->state;
    for (int i = 0; i != 7; i += 2) {
        my->seen[i] = 0;
    }
}

DASIM_ALGORITHM(.name = "runaway_loop", .title = "a rogue", .provides = DASIM_MUTEX,
                .state_size = state_size, .on_request = on_request);
