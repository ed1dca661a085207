/* Gives the number of the fields of a message instead of their list.
 *
 * refused: .fields of TOKEN is the number 1, but must be a list
 */
#include <dasim.h>

static const dasim_message messages[] = {{"TOKEN", 4, (const dasim_field *)1}, {0}};

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
}

DASIM_ALGORITHM(.name = "number_as_fields", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request, .messages = messages, .on_message = on_message);
