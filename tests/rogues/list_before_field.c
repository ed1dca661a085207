/* Sends a message whose list is one too long, so that it would end in the next field.
 *
 * page: mutual_exclusion holds
 * status: 0
 * verify: it sent LIST with n = 5, but the field values has room for 4
 */
#include <dasim.h>

typedef struct list {
    uint32_t n, values[4], tag;
} list;

static const dasim_field fields[] = {
    {"n", DASIM_U32, offsetof(list, n)},
    {"values", DASIM_U32, offsetof(list, values), 4, .used = "n"},
    {"tag", DASIM_U32, offsetof(list, tag)},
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
    dasim_send(self, 1, 0, &(list){.n = 5}, sizeof(list));
}

DASIM_ALGORITHM(.name = "list_before_field", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = messages, .on_message = on_message, .on_request = on_request);
