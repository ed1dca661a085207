/* A foreign module that runs code when it is loaded.
 *
 * refused: the module runs code when it is loaded or unloaded; link it with the flags of
 *   `pkg-config --libs dasim-foreign`, and remove constructors; in C++, move global objects
 *   into functions, as static ones
 * foreign: yes
 * instrumented: sanitizers and coverage do the same
 */
#include <dasim.h>
#include <stdlib.h>

static volatile int variable;

__attribute__((constructor)) static void begin(void)
{
    variable = 1;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    free(NULL);
}

DASIM_ALGORITHM(.name = "foreign_constructor", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
