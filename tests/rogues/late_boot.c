/* Fails in on_boot, after the component below it has started.
 *
 * page: add --stop-at 1:late_boot to this command
 * status: 1
 * scenario: above.lua
 */
#include <dasim.h>

static void on_boot(dasim_node *self, bool recovering)
{
    DASIM_CHECK(self, recovering);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
}

static void on_indication(dasim_node *self, uint32_t from, uint32_t op, const void *arg,
                          size_t size)
{
    (void)self, (void)from, (void)op, (void)arg, (void)size;
}

DASIM_ALGORITHM(.name = "late_boot", .title = "a rogue", .provides = DASIM_MUTEX,
                .uses = (const dasim_use[]){{DASIM_MUTEX}, {0}}, .on_boot = on_boot,
                .on_request = on_request, .on_indication = on_indication);
