/* Sends an indication without the field that it declares.
 *
 * page: it sent DECIDE with 0 bytes, so its field value is missing
 * status: 1
 */
#include <dasim.h>

static const dasim_field fields[] = {{"value", DASIM_U64}, {0}};
static const dasim_message indications[] = {{"DECIDE", 8, fields}, {0}};

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_indicate(self, DASIM_OWN, NULL, 0);
}

DASIM_ALGORITHM(.name = "empty_indication", .title = "a rogue", .provides = DASIM_MUTEX,
                .indications = indications, .on_request = on_request);
