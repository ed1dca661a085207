/* Keeps the address of a request in its state. The next input takes the place of the request.
 *
 * page: mutual_exclusion holds
 * status: 0
 * verify: it kept a pointer to `arg` at byte 8 of its state
 */
#include <dasim.h>

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return 2 * sizeof(void *);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)size;
    ((const void **)self->state)[1] = arg;
}

DASIM_ALGORITHM(.name = "keeps_argument", .title = "a rogue", .provides = DASIM_MUTEX,
                .state_size = state_size, .on_request = on_request);
