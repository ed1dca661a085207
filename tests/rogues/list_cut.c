/* Forgets the bytes of the length in the size of an indication, which then lacks the last value.
 *
 * page: it sent DECIDE with n = 3, but its 12 bytes contain only 2 values of the field values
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
    dasim_indicate(self, DASIM_OWN, &(list){.n = 2}, 3 * sizeof(uint32_t));
    dasim_indicate(self, DASIM_OWN, &(list){.n = 3}, 3 * sizeof(uint32_t));
}

DASIM_ALGORITHM(.name = "list_cut", .title = "a rogue", .provides = DASIM_MUTEX,
                .indications = indications, .on_request = on_request);
