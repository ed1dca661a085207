/* Sends a message whose DASIM_BOOL is 2: a trace shows true, but a pattern for true misses it.
 *
 * page: mutual_exclusion holds
 * status: 0
 * verify: it sent VOTE with the byte 2 in the field yes, but a DASIM_BOOL is 0 or 1
 */
#include <dasim.h>

static const dasim_field fields[] = {{"yes", DASIM_BOOL, 0}, {0}};
static const dasim_message messages[] = {{"VOTE", 1, fields}, {0}};

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_send(self, 1, 0, &(uint8_t){2}, 1);
}

DASIM_ALGORITHM(.name = "bool_in_message", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = messages, .on_message = on_message, .on_request = on_request);
