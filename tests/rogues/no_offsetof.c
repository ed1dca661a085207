/* Declares the fields of its state without offsetof(), so both begin at byte 0.
 *
 * page: clock and wants in .state of no_offsetof share bytes
 * status: 0
 */
#include <dasim.h>

static const dasim_field fields[] = {{"clock", DASIM_U64}, {"wants", DASIM_BOOL}, {0}};

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return 16;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    if (op == DASIM_ACQUIRE && self->id == 0) {
        dasim_indicate(self, DASIM_GRANTED, arg, size);
    }
}

DASIM_ALGORITHM(.name = "no_offsetof", .title = "a lock", .provides = DASIM_MUTEX,
                .on_request = on_request, .state = fields, .state_size = state_size);
