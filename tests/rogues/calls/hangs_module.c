/* Calls the function of hangs_library.c, which does not return. */
#include "hangs.h"

#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    (*HANG_FUNCTION)();
}

DASIM_ALGORITHM(.name = "hangs_module", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
