/* The condition of its assert() is too long for a record.
 *
 * page: ...` in on_request() (foreign_long_assert.c:13) failed
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <assert.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    assert(op > 1000000 && op > 1000001 && op > 1000002 && op > 1000003 && op > 1000004 &&
           op > 1000005 && op > 1000006 && op > 1000007 && op > 1000008 && op > 1000009 &&
           op > 1000010 && op > 1000011);
}

DASIM_ALGORITHM(.name = "foreign_long_assert", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
