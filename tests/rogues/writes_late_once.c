/* Writes directly before its state once, in a handler without a full check.
 *
 * page: writes_late_once wrote to wrong memory in an earlier handler on node 0
 * verify: it wrote before the start of its state, at byte -4; state_size is 10 bytes
 * scenario: late_client.lua
 * status: 1
 */
#include <dasim.h>

static size_t ten(const dasim_config *config)
{
    return config ? 10 : 0;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_arm(self, 0, 1);
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    volatile uint32_t *count = self->state;
    if (++*count == 1000) {
        count[-1] = 1;
    }
    if (*count < 2000) {
        dasim_arm(self, timer, 1);
    }
}

DASIM_ALGORITHM(.name = "writes_late_once", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request, .state_size = ten,
                .timers = (const char *const[]){"tick", NULL}, .on_timer = on_timer);
