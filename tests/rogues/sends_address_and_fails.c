/* Sends an address, and its receiver fails. `dasim verify` must still name the sender.
 *
 * page: in on_message on node 1
 * status: 1
 * verify: the digests differ; the first difference
 */
#include <dasim.h>

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self;
    *(volatile char *)(uintptr_t)(message->size % 2) = 1;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    const uint64_t address = (uint64_t)(uintptr_t)__builtin_frame_address(0);
    dasim_send(self, 1, 0, &address, sizeof address);
}

static const dasim_field fields[] = {{"address", DASIM_U64}, {0}};

DASIM_ALGORITHM(.name = "sends_address_and_fails", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = (const dasim_message[]){{"TOKEN", sizeof(uint64_t), fields}, {0}},
                .on_request = on_request, .on_message = on_message);
