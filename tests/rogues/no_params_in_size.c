/* The size of the state depends on a parameter that is not declared.
 *
 * unfit: : no_params_in_size crashed in state_size: it used config->params, but there are no
 *   .params
 */
#include <dasim.h>

static size_t state_size(const dasim_config *config)
{
    return (size_t)config->params[0];
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
}

DASIM_ALGORITHM(.name = "no_params_in_size", .title = "a rogue", .provides = DASIM_MUTEX,
                .state_size = state_size, .on_request = on_request);
