/* Forgets `= self->state`. */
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
    state *my;
    my->count++;
}

DASIM_ALGORITHM(.name = "unset_pointer", .title = "a rogue", .provides = DASIM_MUTEX,
                .state_size = state_size, .on_request = on_request);
