/* Sends a message with a length above the capacity of its list. The message before it is right: its
 * field shows only the first values.
 *
 * page: mutual_exclusion holds
 * status: 0
 * verify: it sent LIST with n = 5, but the field values has room for 2
 */
#include <dasim.h>

typedef struct list {
    uint32_t n, values[4];
} list;

static const dasim_field fields[] = {
    {"n", DASIM_U32, offsetof(list, n)},
    {"values", DASIM_U32, offsetof(list, values), 2, .used = "n"},
    {0},
};

static const dasim_message messages[] = {{"LIST", sizeof(list), fields}, {0}};

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_send(self, 1, 0, &(list){.n = 4}, sizeof(list));
    dasim_send(self, 1, 0, &(list){.n = 5}, sizeof(list));
}

DASIM_ALGORITHM(.name = "list_in_message", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = messages, .on_message = on_message, .on_request = on_request);
