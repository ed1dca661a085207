/* All nodes would share the variable, and it would survive a crash.
 *
 * refused: the module has static or global variables, such as wanted; keep the ...
 * instrumented: sanitizers and coverage do the same
 */
#include <dasim.h>

int wanted = 1; /* one for all nodes */

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)arg, (void)size;
    wanted += (int)op;
}

DASIM_ALGORITHM(.name = "global_variable", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
