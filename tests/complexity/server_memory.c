/* Node 1 keeps the only object. With -DFORGETS, it stores no write. With -DLATE, a writer sends
 * one more message 500 ms after its write. */
#include <dasim.h>

enum { GET, PUT, VALUE, STORED, THANKS };
enum { SERVER = 1 };

static size_t state_size(const dasim_config *config)
{
    return sizeof(uint64_t);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    dasim_send(self, SERVER, op == DASIM_READ ? GET : PUT, arg, size);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    uint64_t *value = self->state;
    dasim_access access = *(const dasim_access *)message->body;
    if (message->type == GET) {
        access.value = *value;
        dasim_send(self, message->from, VALUE, &access, sizeof access);
    } else if (message->type == PUT) {
#ifndef FORGETS
        *value = access.value;
#endif
        dasim_send(self, message->from, STORED, &access, sizeof access);
    } else if (message->type == VALUE) {
        dasim_indicate(self, DASIM_READ_DONE, &access, sizeof access);
    } else if (message->type == STORED) {
        dasim_indicate(self, DASIM_WRITE_DONE, &access, sizeof access);
#ifdef LATE
        dasim_arm(self, 0, 500 * DASIM_MS);
#endif
    }
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    dasim_send(self, SERVER, THANKS, &(dasim_access){0}, sizeof(dasim_access));
}

#define ACCESS(name) {name, sizeof(dasim_access)}

DASIM_ALGORITHM(.name = "server_memory", .title = "one server", .provides = DASIM_MEMORY,
                .promises = (const char *const[]){"linearizable", NULL},
                .costs = (const dasim_cost[]){{"messages per read fault", "2", "isolated"},
                                              {"messages per read", "2", "worst"},
                                              {0}},
                .messages = (const dasim_message[]){ACCESS("GET"),
                                                    ACCESS("PUT"),
                                                    ACCESS("VALUE"),
                                                    ACCESS("STORED"),
                                                    ACCESS("THANKS"),
                                                    {0}},
                .timers = (const char *const[]){"late", NULL}, .state_size = state_size,
                .on_request = on_request, .on_message = on_message, .on_timer = on_timer);
