/* Its list of promises has no end. The second entry stands for the bytes behind such a list.
 *
 * unfit: :4: mutex.endless_promises promises "hello", which is not a property of dasim list; does
 *   .promises end with NULL?
 */
#include <dasim.h>

static const char *const promises[] = {"mutual_exclusion", "hello", NULL};

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
}

DASIM_ALGORITHM(.name = "endless_promises", .title = "a rogue", .provides = DASIM_MUTEX,
                .promises = promises, .on_request = on_request);
