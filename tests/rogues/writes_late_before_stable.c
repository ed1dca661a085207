/* Writes before the stable storage of node 0 once, in a handler without a full check.
 *
 * page: it wrote before the start of its stable storage, at byte -400, unless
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
        ((volatile uint32_t *)self->stable)[-100] = 1;
    }
    if (*count < 2000) {
        dasim_arm(self, timer, 1);
    }
}

DASIM_ALGORITHM(.name = "writes_late_before_stable", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request, .state_size = ten, .stable_size = ten,
                .timers = (const char *const[]){"tick", NULL}, .on_timer = on_timer);
