/* A correct module. With -O2, gcc replaces its loop by a call to strlen().
 *
 * page: mutual_exclusion holds
 * status: 0
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    char text[16] = "worker";
    const char *volatile hidden = text; /* the compiler must not know the length */
    const char *name = hidden;
    size_t length = 0;
    while (name[length]) {
        length++;
    }
    DASIM_CHECK(self, length == 6);
}

DASIM_ALGORITHM(.name = "own_length", .title = "no rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
