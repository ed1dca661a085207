/* Sends the argument of PUT to the next node, which indicates it. Its fields have 64 bits. */
#include <dasim.h>

static const dasim_field fields[] = {{"id", DASIM_U64, 0}, {"stamp", DASIM_STAMP, 8}, {0}};

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op;
    dasim_send(self, self->id + 1, 0, arg, size);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    dasim_indicate(self, DASIM_OWN, message->body, message->size);
}

DASIM_ALGORITHM(.name = "wide_numbers", .title = "sends numbers to the next node",
                .provides = "store",
                .messages = (const dasim_message[]){{"NUMBERS", 16, fields}, {0}},
                .requests = (const dasim_message[]){{"PUT", 16, fields}, {0}},
                .indications = (const dasim_message[]){{"GOT", 16, fields}, {0}},
                .on_request = on_request, .on_message = on_message);
