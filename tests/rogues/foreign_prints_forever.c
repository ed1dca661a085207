/* Prints in an endless loop.
 *
 * foreign: yes
 * page: it used rand() or a clock, printed a line or called functions of dasim.h
 * status: 1
 */
#include <dasim.h>
#include <stdio.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    (void)self;
    for (;;) {
        puts("x");
    }
}

DASIM_ALGORITHM(.name = "foreign_prints_forever", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request, .foreign = true);
