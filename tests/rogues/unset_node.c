/* Sends an ID that it has not set: the ID has the pattern with which gcc fills local variables. In
 * a number, such a value can be intended.
 *
 * page: mutual_exclusion holds
 * status: 0
 * verify: it sent REQUEST, but has not set the field node
 */
#include <dasim.h>

typedef struct request {
    uint32_t mask, node;
} request;

static const dasim_field fields[] = {
    {"mask", DASIM_U32, offsetof(request, mask)},
    {"node", DASIM_NODE, offsetof(request, node)},
    {0},
};

static const dasim_message messages[] = {{"REQUEST", sizeof(request), fields}, {0}};

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    request r = {0xAAAAAAAA, 0xFEFEFEFE};
    dasim_send(self, 1, 0, &r, sizeof r);
}

DASIM_ALGORITHM(.name = "unset_node", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = messages, .on_request = on_request, .on_message = on_message);
