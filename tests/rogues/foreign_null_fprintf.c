/* Calls fprintf() with a file that it has not opened.
 *
 * page: it used a NULL pointer as a FILE *
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <stdio.h>

static FILE *volatile log_file;

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    fprintf(log_file, "node %u\n", self->id);
}

DASIM_ALGORITHM(.name = "foreign_null_fprintf", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
