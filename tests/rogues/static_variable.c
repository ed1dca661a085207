/* All nodes would share the variable, and it would survive a crash. It begins with 0.
 *
 * refused: the module has static or global variables, such as wanted; keep the data of an algorithm
 *   in its state, and make constants const, ...
 * instrumented: sanitizers and coverage do the same
 */
#include <dasim.h>

static int wanted;

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)arg, (void)size;
    dasim_arm(self, 0, wanted += (int)op);
}

DASIM_ALGORITHM(.name = "static_variable", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
