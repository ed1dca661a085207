/* Sends a pointer to its heap.
 *
 * page: mutual_exclusion holds
 * status: 0
 * verify: it sent DATA with an address of its memory at byte 0
 * foreign: yes
 */
#include <dasim.h>
#include <stdlib.h>

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    void *data = malloc(4);
    dasim_broadcast(self, 0, &data, sizeof data);
}

DASIM_ALGORITHM(.name = "foreign_sends_pointer", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request,
                .messages = (const dasim_message[]){{"DATA", sizeof(void *)}, {0}},
                .on_message = on_message);
