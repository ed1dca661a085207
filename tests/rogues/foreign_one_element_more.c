/* Writes only the last field of the element after the end of an array.
 *
 * page: it wrote after the end of 160 bytes that it had allocated, to byte 192
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <stdlib.h>

typedef struct entry {
    int64_t key[4];
    volatile int64_t value;
} entry;

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    entry *volatile entries = malloc(4 * sizeof(entry));
    entries[4].value = 7;
    free(entries);
}

DASIM_ALGORITHM(.name = "foreign_one_element_more", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
