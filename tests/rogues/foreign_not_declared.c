/* Is built as a foreign module, but does not say that it is one.
 *
 * refused: the module is built with the flags of dasim-foreign, so DASIM_ALGORITHM() needs
 *   .foreign = true
 * foreign: yes
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
}

DASIM_ALGORITHM(.name = "foreign_not_declared", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
