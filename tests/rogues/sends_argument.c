/* Sends the address of a request instead of its content. It differs between processes.
 *
 * page: mutual_exclusion holds
 * status: 0
 */
#include <dasim.h>

typedef struct token {
    uint64_t address;
} token;

static const dasim_field token_fields[] = {
    {"address", DASIM_U64, offsetof(token, address)},
    {0},
};

static const dasim_message messages[] = {{"TOKEN", sizeof(token), token_fields}, {0}};

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)size;
    token t = {(uint64_t)(uintptr_t)arg};
    dasim_send(self, 1, 0, &t, sizeof t);
}

DASIM_ALGORITHM(.name = "sends_argument", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = messages, .on_request = on_request, .on_message = on_message);
