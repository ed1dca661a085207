/* Uses more timers than its function timer_count() returns. The list of names is correct.
 *
 * page: it used timer 4, but timer_count() returns 3
 * status: 1
 */
#include <dasim.h>

static uint32_t timer_count(const dasim_config *config)
{
    return config->nodes;
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    (void)self, (void)timer;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_arm(self, self->nodes + 1, DASIM_MS);
}

DASIM_ALGORITHM(.name = "too_few_timers", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request, .timers = (const char *const[]){"retry", NULL},
                .timer_count = timer_count, .on_timer = on_timer);
