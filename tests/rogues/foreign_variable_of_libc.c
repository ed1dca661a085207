/* A foreign module that reads a variable of the C library.
 *
 * refused: the module needs in6addr_any, a variable of the C library that dasim does not have;
 *   define it in your own file, with the value that the library should see
 * foreign: yes
 */
#include <dasim.h>
#include <netinet/in.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_note(self, "%d", in6addr_any.s6_addr[0]);
}

DASIM_ALGORITHM(.name = "foreign_variable_of_libc", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
