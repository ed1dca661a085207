/* A module with a timer that never expires, for endless_timer.lua. */
#include <dasim.h>

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering;
    dasim_arm(self, 0, INT64_MAX);
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    (void)self, (void)timer;
}

DASIM_ALGORITHM(.name = "endless_timer", .title = "waits for ever", .provides = DASIM_APPLICATION,
                .timers = (const char *const[]){"never", NULL}, .on_boot = on_boot,
                .on_timer = on_timer);
