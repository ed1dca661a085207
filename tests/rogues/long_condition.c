/* Its assertion is false, and is too long for the report.
 *
 * page: ...`
 * status: 1
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg;
    DASIM_CHECK(self, size == 100001 || size == 100002 || size == 100003 || size == 100004 ||
                          size == 100005 || size == 100006 || size == 100007 || size == 100008 ||
                          size == 100009 || size == 100010);
}

DASIM_ALGORITHM(.name = "long_condition", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
