/* Adds two numbers with the function of libgcc that -ftrapv uses, and the sum is too large.
 *
 * page: crashed in on_request on node 0 at 1.00 ms, after record 4: it called abort()
 * status: 1
 * foreign: yes
 * flags: -ftrapv
 */
#include <dasim.h>

static volatile int largest = 2147483647;

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    largest = largest + 1;
}

DASIM_ALGORITHM(.name = "foreign_trapv", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
