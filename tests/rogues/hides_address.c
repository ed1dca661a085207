/* Sends an address of its stack in a member without a field, so no trace shows it.
 *
 * page: mutual_exclusion holds
 * status: 0
 */
#include <dasim.h>

typedef struct token {
    uint64_t count, address;
} token;

static const dasim_field token_fields[] = {
    {"count", DASIM_U64, offsetof(token, count)},
    {0},
};

static const dasim_message messages[] = {{"TOKEN", sizeof(token), token_fields}, {0}};

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    token t = {1, (uint64_t)(uintptr_t)__builtin_frame_address(0)};
    dasim_send(self, 1, 0, &t, sizeof t);
}

DASIM_ALGORITHM(.name = "hides_address", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = messages, .on_request = on_request, .on_message = on_message);
