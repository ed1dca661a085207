/* Its list of parameters has no end. The second entry stands for the bytes behind such a list.
 *
 * refused: parameter other has the unknown unit 77; write a dasim_unit, not the type of a field:
 *   DASIM_ID for a node, DASIM_DURATION for a time, DASIM_COUNT for a number; does the list end
 *   with {0} or NULL?
 */
#include <dasim.h>

static const dasim_param params[] = {{"wait", DASIM_DURATION, 5, 0, 10}, {"other", 77}, {0}};

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
}

DASIM_ALGORITHM(.name = "endless_params", .title = "a rogue", .provides = DASIM_MUTEX,
                .params = params, .on_request = on_request);
