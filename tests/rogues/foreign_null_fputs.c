/* Calls fputs() with a file that it has not opened.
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
    const char *volatile text = "text"; /* a constant would become a call of fwrite() */
    fputs(text, log_file);
}

DASIM_ALGORITHM(.name = "foreign_null_fputs", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
