/* Crashes with some random numbers. There are too many for `dasim explore` to try them all. */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    if (dasim_random(self, 1000000) % 8 == 3) {
        *(volatile int *)0 = 1;
    }
    if (op == DASIM_ACQUIRE) {
        dasim_indicate(self, DASIM_GRANTED, arg, size);
    }
}

DASIM_ALGORITHM(.name = "crashes_by_chance", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
