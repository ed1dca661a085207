/* Its operations have a value, but declare no field for it.
 *
 * page: cannot compare the values of PROPOSE and DECIDE
 * status: 1
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)size;
    dasim_indicate(self, op == DASIM_ACQUIRE ? DASIM_GRANTED : DASIM_OWN,
                   op == DASIM_ACQUIRE ? arg : &(int64_t){999},
                   op == DASIM_ACQUIRE ? sizeof(dasim_lock) : sizeof(int64_t));
}

DASIM_ALGORITHM(.name = "value_without_field", .title = "a rogue", .provides = DASIM_MUTEX,
                .promises = (const char *const[]){"validity", NULL},
                .requests = (const dasim_message[]){{"PROPOSE", 8}, {0}},
                .indications = (const dasim_message[]){{"DECIDE", 8}, {0}},
                .on_request = on_request);
