/* Its state_size forgets the elements of an array.
 *
 * unfit: : the field deferred of list_outside_state ends at byte 5, but state_size is 2 bytes; does
 *   state_size count the structure and config->nodes elements? If so, check the type and the offset
 *   of the field
 */
#include <dasim.h>

typedef struct state {
    bool wants, inside;
    bool deferred[];
} state;

static const dasim_field fields[] = {{"deferred", DASIM_BOOL, offsetof(state, deferred),
                                      DASIM_PER_NODE},
                                     {0}};

static size_t state_size(const dasim_config *config)
{
    return config ? sizeof(state) : 0;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
}

DASIM_ALGORITHM(.name = "list_outside_state", .title = "a rogue", .provides = DASIM_MUTEX,
                .state = fields, .state_size = state_size, .on_request = on_request);
