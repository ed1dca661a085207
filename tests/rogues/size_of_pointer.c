/* Sends the size of a pointer instead of that of the body, and so it never grants.
 *
 * page: ASK was sent with only 8 of its 16 bytes, so its field second is 0
 * status: 1
 */
#include <dasim.h>

#include <stddef.h>

typedef struct pair {
    uint64_t first, second;
} pair;

static const dasim_field fields[] = {{"first", DASIM_U64, offsetof(pair, first)},
                                     {"second", DASIM_U64, offsetof(pair, second)},
                                     {0}};
static const dasim_message messages[] = {{"ASK", .size = sizeof(pair), .fields = fields}, {0}};

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    const pair body = {1, 2}, *pointer = &body;
    dasim_send(self, 0, 0, pointer, sizeof pointer);
}

DASIM_ALGORITHM(.name = "size_of_pointer", .title = "a rogue", .provides = DASIM_MUTEX,
                .promises = (const char *const[]){"every_request_granted", NULL},
                .on_request = on_request, .messages = messages, .on_message = on_message);
