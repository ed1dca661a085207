/* Sends a list in which it has not set a value in use. See unset_node.c.
 *
 * page: mutual_exclusion holds
 * status: 0
 * verify: it sent REQUEST, but has not set visited[1]
 */
#include <dasim.h>

typedef struct request {
    uint32_t n, visited[2];
} request;

static const dasim_field fields[] = {
    {"n", DASIM_U32, offsetof(request, n)},
    {"visited", DASIM_NODE, offsetof(request, visited), 2, .used = "n"},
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
    request r = {2, {0, 0xFEFEFEFE}};
    dasim_send(self, 1, 0, &r, sizeof r);
}

DASIM_ALGORITHM(.name = "unset_used_value", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = messages, .on_request = on_request, .on_message = on_message);
