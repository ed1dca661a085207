/* A foreign module that calls a function about which dasim knows nothing.
 *
 * refused: the module needs getloadavg: dasim does not know whether it does the same in each
 *   run.
 *   For each function that the library never calls here, write a line such as
 *   DASIM_NEVER_CALLED(getloadavg);
 * foreign: yes
 */
#include <dasim.h>
#include <stdlib.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    double load;
    getloadavg(&load, 1);
}

DASIM_ALGORITHM(.name = "foreign_unknown", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
