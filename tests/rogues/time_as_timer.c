/* Exchanges the timer and its time.
 *
 * page: it used timer 500, but .timers has only 1; are `timer` and `after` exchanged?
 * status: 1
 */
#include <dasim.h>

enum { RETRY };

static void on_timer(dasim_node *self, uint32_t timer)
{
    (void)self, (void)timer;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_arm(self, 500, RETRY);
}

DASIM_ALGORITHM(.name = "time_as_timer", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request, .timers = (const char *const[]){"retry", NULL},
                .on_timer = on_timer);
