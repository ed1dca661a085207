/* Lets strtok() write to a string literal.
 *
 * page: may write only to its state, its stable storage, its heap, its static variables
 *   and its local variables
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <string.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    char *volatile words = "a b";
    strtok(words, " ");
}

DASIM_ALGORITHM(.name = "foreign_changes_constant", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
