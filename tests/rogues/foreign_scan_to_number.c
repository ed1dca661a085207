/* Forgets the & for sscanf().
 *
 * page: it used a NULL pointer (address 0); last calls: vsscanf
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <stdio.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    long value = 0;
    sscanf("12", "%ld", value);
}

DASIM_ALGORITHM(.name = "foreign_scan_to_number", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
