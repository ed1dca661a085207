/* Sends a structure in which the compiler has inserted bytes with any values.
 *
 * page: made a wrong call in on_request on node 0 at 1.00 ms, after record 4: byte 1 of TOKEN is
 *   not 0, but belongs to no field; is a field missing, or its type too small? A gap needs a
 *   member that is 0
 * status: 1
 */
#include <dasim.h>

typedef struct body {
    uint8_t kind;
    uint64_t round;
} body;

static const dasim_field fields[] = {{"kind", DASIM_U8, offsetof(body, kind)},
                                     {"round", DASIM_U64, offsetof(body, round)},
                                     {0}};
static const dasim_message messages[] = {{"TOKEN", sizeof(body), fields}, {0}};

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    body b;
    memset(&b, 0x5A, sizeof b); /* what was on the stack */
    b.kind = 1;
    b.round = 2;
    dasim_send(self, 1, 0, &b, sizeof b);
}

DASIM_ALGORITHM(.name = "padding_in_body", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = messages, .on_request = on_request, .on_message = on_message);
