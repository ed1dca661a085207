/* Grants a lock after 1000 timeouts, long after the end of the run. That is no violation.
 *
 * page: clients wait, but the nodes can still change: set `settle`
 * status: 3
 * scenario: without_settle.lua
 */
#include <dasim.h>

enum { TIMEOUT_NS = 1000000000, TIMEOUTS = 1000 };

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return sizeof(uint32_t);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)arg, (void)size;
    if (op == DASIM_ACQUIRE) {
        dasim_arm(self, 0, TIMEOUT_NS);
    }
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    uint32_t *timeouts = self->state;
    if (++*timeouts < TIMEOUTS) {
        dasim_arm(self, timer, TIMEOUT_NS);
    } else {
        dasim_indicate(self, DASIM_GRANTED, &(dasim_lock){0}, sizeof(dasim_lock));
    }
}

DASIM_ALGORITHM(.name = "grants_late", .title = "a rogue", .provides = DASIM_MUTEX,
                .timers = (const char *const[]){"retry", NULL}, .state_size = state_size,
                .on_request = on_request, .on_timer = on_timer);
