/* It reports a failed assertion, and gives a wrong pointer as its text.
 *
 * page: it used a NULL pointer
 * status: 1
 * instrumented: a sanitizer reports the pointer itself
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    self->api->fail(self, (const char *)8, 1);
}

DASIM_ALGORITHM(.name = "condition_without_text", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
