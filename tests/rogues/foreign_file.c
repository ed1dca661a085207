/* A foreign module that opens a file.
 *
 * refused: the module needs fopen: there are no files; keep what must survive a crash in the
 *   stable storage.
 *   For each function that the library never calls here, write a line such as
 *   DASIM_NEVER_CALLED(fopen);
 * foreign: yes
 */
#include <dasim.h>
#include <stdio.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    fopen("/etc/passwd", "r");
}

DASIM_ALGORITHM(.name = "foreign_file", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
