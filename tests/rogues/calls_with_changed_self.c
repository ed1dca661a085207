/* Takes `self` for its state, and then calls the kernel through the pointer that it has changed.
 *
 * page: after record 1: it changed `self`, which it may only read; did it mean self->state?
 * status: 1
 */
#include <dasim.h>

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering;
    *(volatile uint8_t *)((char *)self + 6) = 0x55;
    __asm__ volatile("" ::: "memory");
    dasim_note(self, "started");
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
}

DASIM_ALGORITHM(.name = "calls_with_changed_self", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_boot = on_boot, .on_request = on_request);
