/* Writes past the end of aligned memory. The functions inside of free() are not named.
 *
 * page: it wrote after the end of 64 bytes that it had allocated, to byte 64; `dasim verify`
 *   finds the function; last calls: free, on_request
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <stdlib.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    volatile char *volatile bytes = aligned_alloc(64, 64);
    bytes[64] = 1;
    free((char *)bytes);
    bytes = NULL;
}

DASIM_ALGORITHM(.name = "foreign_aligned_end", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
