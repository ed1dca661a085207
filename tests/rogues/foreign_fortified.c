/* Copies too many bytes with the function that -D_FORTIFY_SOURCE uses for strcpy().
 *
 * page: crashed in on_request on node 0 at 1.00 ms, after record 4: the C library has stopped it
 * status: 1
 * foreign: yes
 * instrumented: a sanitizer reports the overflow itself
 */
#include <dasim.h>

static char name[8];
static const char *volatile source = "longer than the name";

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    __builtin___strcpy_chk(name, source, sizeof name);
}

DASIM_ALGORITHM(.name = "foreign_fortified", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
