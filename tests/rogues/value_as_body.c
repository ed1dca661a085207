/* Passes a value instead of its address.
 *
 * page: it passed the number 2 as the address of 4 bytes; is an & missing, or a pointer NULL?
 * status: 1
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_send(self, 0, 0, (const void *)2, 4);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

DASIM_ALGORITHM(.name = "value_as_body", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request, .on_message = on_message,
                .messages = (const dasim_message[]){{.name = "VALUE", .size = 4}, {0}});
