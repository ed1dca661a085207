/* Counts its parameters from 1.
 *
 * page: it used a parameter, but entry 0 of .params is empty, which ends the list
 * status: 1
 */
#include <dasim.h>

enum { WAIT = 1 };
static const dasim_param params[] = {[WAIT] = {"wait", DASIM_DURATION, 5, 0, 10}, {0}};

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_arm(self, 0, ((const volatile int64_t *)self->params)[WAIT]);
}

DASIM_ALGORITHM(.name = "params_from_one", .title = "a rogue", .provides = DASIM_MUTEX,
                .params = params, .on_request = on_request);
