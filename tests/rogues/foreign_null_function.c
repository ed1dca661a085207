/* Calls a pointer to a function that is NULL.
 *
 * page: it continued at address 0; did it call a pointer to a function that is NULL
 * status: 1
 * foreign: yes
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    void (*volatile nothing)(void) = NULL;
    nothing();
}

DASIM_ALGORITHM(.name = "foreign_null_function", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
