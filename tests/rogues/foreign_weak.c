/* A foreign module that calls a function only if the process has it.
 *
 * refused: the module needs trace_begin: dasim does not know whether it does the same in each run.
 *   If the library can do without it, link with -Wl,-z,nodynamic-undefined-weak
 * foreign: yes
 */
#include <dasim.h>

void trace_begin(void) __attribute__((weak, visibility("default")));

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    if (trace_begin) {
        trace_begin();
    }
}

DASIM_ALGORITHM(.name = "foreign_weak", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
