/* Declares a field with a type that is larger than its member.
 *
 * unfit: : the field wants of field_outside_state ends at byte 8, but state_size is 2 bytes; does
 *   state_size count the whole structure? If so, check the type and the offset of the field
 */
#include <dasim.h>

typedef struct state {
    bool wants, inside;
} state;

static const dasim_field fields[] = {{"inside", DASIM_BOOL, offsetof(state, inside)},
                                     {"wants", DASIM_U64, offsetof(state, wants)},
                                     {0}};

static size_t state_size(const dasim_config *config)
{
    return config ? sizeof(state) : 0;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
}

DASIM_ALGORITHM(.name = "field_outside_state", .title = "a rogue", .provides = DASIM_MUTEX,
                .state = fields, .state_size = state_size, .on_request = on_request);
