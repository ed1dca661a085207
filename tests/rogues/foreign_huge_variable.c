/* Its static variables have more than the limit.
 *
 * foreign: yes
 * refused: the file is damaged, or its variables have more than 1 GiB, which is the limit for a
 *   module
 */
#include <dasim.h>

static volatile char table[1100000000];

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)arg, (void)size;
    table[op] = 1;
}

DASIM_ALGORITHM(.name = "foreign_huge_variable", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
