/* Sends an indication whose list has a length above its capacity.
 *
 * page: it sent DECIDE with n = 5, but the field values has room for 4
 * status: 1
 */
#include <dasim.h>

typedef struct list {
    uint32_t n, values[4];
} list;

static const dasim_field fields[] = {
    {"n", DASIM_U32, offsetof(list, n)},
    {"values", DASIM_U32, offsetof(list, values), 4, .used = "n"},
    {0},
};

static const dasim_message indications[] = {{"DECIDE", sizeof(list), fields}, {0}};

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_indicate(self, DASIM_OWN, &(list){.n = 4}, sizeof(list));
    dasim_indicate(self, DASIM_OWN, &(list){.n = 5}, sizeof(list));
}

DASIM_ALGORITHM(.name = "list_too_long", .title = "a rogue", .provides = DASIM_MUTEX,
                .indications = indications, .on_request = on_request);
