/* Lets sscanf() allocate memory.
 *
 * page: it called sscanf() with a format that allocates memory
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <stdio.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    char *word;
    sscanf("7 words", "%*d %9ms", &word);
}

DASIM_ALGORITHM(.name = "foreign_scan", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
