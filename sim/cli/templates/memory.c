#include <dasim.h>

/* The messages. The index in `messages` below is the number of the message type. */
enum message { GET, PUT, VALUE, STORED };

static const dasim_field access_fields[] = {
    {"object", DASIM_U32, offsetof(dasim_access, object)},
    {"tag", DASIM_U32, offsetof(dasim_access, tag), .help = "names the client on its node"},
    {"value", DASIM_I64, offsetof(dasim_access, value)},
    {0},
};

static const dasim_message messages[] = {
    [GET] = {"GET", sizeof(dasim_access), access_fields, "what is in {object}?"},
    [PUT] = {"PUT", sizeof(dasim_access), access_fields, "put {value} into {object}"},
    [VALUE] = {"VALUE", sizeof(dasim_access), access_fields, "it is {value}"},
    [STORED] = {"STORED", sizeof(dasim_access), access_fields, "done"},
    {0},
};

/* What a node remembers: plain data without pointers. At the start all values are 0. */
static const dasim_field state_fields[] = {
    {"values", DASIM_I64, 0, DASIM_PER_RESOURCE, .help = "of the objects; only node 0 uses them"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    return config->resources * sizeof(uint64_t);
}

/* The client of this node reads or writes an object. Node 0 keeps all objects. */
static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    dasim_send(self, 0, op == DASIM_READ ? GET : PUT, arg, size);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    uint64_t *values = self->state;
    dasim_access access = *(const dasim_access *)message->body;
    switch (message->type) {
    case GET:
        access.value = values[access.object];
        dasim_send(self, message->from, VALUE, &access, sizeof access);
        break;
    case PUT:
        values[access.object] = access.value;
        dasim_send(self, message->from, STORED, &access, sizeof access);
        break;
    case VALUE:
        dasim_indicate(self, DASIM_READ_DONE, &access, sizeof access);
        break;
    default:
        dasim_indicate(self, DASIM_WRITE_DONE, &access, sizeof access);
    }
}

DASIM_ALGORITHM(.name = "new_name", .title = "node 0 keeps all objects",
                .description = "Each access is a message to node 0, which answers.",
                .provides = DASIM_MEMORY,
                .assumes = DASIM_RELIABLE | DASIM_NO_DUPLICATES | DASIM_NO_CRASH,
                .promises = (const char *const[]){"linearizable", "every_access_completed", NULL},
                .messages = messages, .state = state_fields, .state_size = state_size,
                .on_request = on_request, .on_message = on_message);
