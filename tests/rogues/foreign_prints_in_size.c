/* Calls printf() in state_size.
 *
 * unfit: : foreign_prints_in_size crashed in state_size: it reached an invalid instruction;
 *   functions such as printf(), malloc(), time() and assert() work only in handlers
 * foreign: yes
 */
#include <dasim.h>
#include <stdio.h>

static size_t state_size(const dasim_config *config)
{
    return (size_t)printf("%u nodes\n", config->nodes);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
}

DASIM_ALGORITHM(.name = "foreign_prints_in_size", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request, .state_size = state_size);
