/* Changes the list of the events that wait at its node, in a handler without a full check. The
 * kernel could follow this list for ever.
 *
 * suspected: the module writes_late_to_kernel may have written outside of its state; `dasim verify`
 *   with the same scenario, the same options and --seed 1 names most such writes
 * verify: it wrote before the start of its state, at byte -72; state_size is 10 bytes
 * status: 70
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
        count[-18] = 0;
    }
    if (*count < 2000) {
        dasim_arm(self, timer, 1);
    }
}

DASIM_ALGORITHM(.name = "writes_late_to_kernel", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request, .state_size = ten,
                .timers = (const char *const[]){"tick", NULL}, .on_timer = on_timer);
