/* A foreign module that starts a program.
 *
 * refused: the module needs system: a node has no other processes and no signals.
 *   For each function that the library never calls here, write a line such as
 *   DASIM_NEVER_CALLED(system);
 * foreign: yes
 */
#include <dasim.h>
#include <stdlib.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    system("true");
}

DASIM_ALGORITHM(.name = "foreign_system", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
