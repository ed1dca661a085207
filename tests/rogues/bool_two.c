/* Sends an indication with a DASIM_BOOL that is neither 0 nor 1.
 *
 * page: it sent DECIDE with value = 2, but a DASIM_BOOL is 0 or 1
 * status: 1
 */
#include <dasim.h>

static const dasim_field fields[] = {{"value", DASIM_BOOL}, {0}};
static const dasim_message indications[] = {{"DECIDE", 1, fields}, {0}};

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_indicate(self, DASIM_OWN, &(uint8_t){2}, 1);
}

DASIM_ALGORITHM(.name = "bool_two", .title = "a rogue", .provides = DASIM_MUTEX,
                .indications = indications, .on_request = on_request);
