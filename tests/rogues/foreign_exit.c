/* Calls exit(). A function of atexit() does not run.
 *
 * page: crashed in on_request on node 0 at 1.00 ms, after record 4: it called exit(3)
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <stdlib.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    atexit(abort);
    exit(3);
}

DASIM_ALGORITHM(.name = "foreign_exit", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
