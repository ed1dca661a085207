/* Writes a byte too many into memory that it has allocated, and frees it in the same handler.
 *
 * page: to byte 5; `dasim verify` finds the function
 * verify: of 5 bytes that it had allocated, to byte 5; last calls:
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <stdlib.h>

static char *volatile name;

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    name = malloc(5);
    name[5] = 'x';
    free(name);
    name = NULL;
}

DASIM_ALGORITHM(.name = "foreign_past_end_and_free", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
