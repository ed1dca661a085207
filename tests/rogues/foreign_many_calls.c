/* A foreign module that needs several functions: dasim names all of them.
 *
 * refused: the module needs fclose: there are no files; keep what must survive a crash in the
 *   stable storage. For each function that the library never calls here, write a line such as
 *   DASIM_NEVER_CALLED(fclose); The module also needs fopen, system
 * foreign: yes
 */
#include <dasim.h>
#include <stdio.h>
#include <stdlib.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    system("true");
    fclose(fopen("/etc/passwd", "r"));
}

DASIM_ALGORITHM(.name = "foreign_many_calls", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
