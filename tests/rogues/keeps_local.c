/* Keeps the address of a local variable in its state.
 *
 * page: mutual_exclusion holds
 * status: 0
 * verify: it kept a pointer to a local variable at byte 8 of its state
 */
#include <dasim.h>

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return 2 * sizeof(void *);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)arg, (void)size;
    volatile uint32_t request = op;
    ((volatile uint32_t *volatile *)self->state)[1] = &request;
}

DASIM_ALGORITHM(.name = "keeps_local", .title = "a rogue", .provides = DASIM_MUTEX,
                .state_size = state_size, .on_request = on_request);
