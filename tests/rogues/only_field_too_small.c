/* Declares the only member of a message with too small a type. ACK is correct: a body may have a
 * member without a field.
 *
 * page: byte 1 of TOKEN is not 0, but belongs to no field
 * status: 1
 */
#include <dasim.h>

enum { ACK, TOKEN };

static const dasim_message messages[] = {
    [ACK] = {"ACK", 8, (const dasim_field[]){{"object", DASIM_U32, 0}, {0}}},
    [TOKEN] = {"TOKEN", 4, (const dasim_field[]){{"count", DASIM_U8, 0}, {0}}},
    {0},
};

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    const uint32_t object_and_tag[] = {1, 1000}, count = 1000;
    dasim_send(self, 1, ACK, object_and_tag, sizeof object_and_tag);
    dasim_send(self, 1, TOKEN, &count, sizeof count);
}

DASIM_ALGORITHM(.name = "only_field_too_small", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request, .messages = messages, .on_message = on_message);
