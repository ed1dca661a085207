/* Lets each inexact result be an exception, in a handler that has no check of the processor.
 *
 * last_words: a module has changed flags of the processor, so this run has no result; `dasim
 *   verify` names the handler
 * scenario: inexact.lua
 * status: 1
 * machine: x86_64
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_arm(self, 0, 1);
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    static const int64_t one_ms = 1000000;
    dasim_arm(self, timer, 1);
    if (dasim_clock(self) == one_ms + 1000) {
        __builtin_ia32_ldmxcsr(0);
    }
}

static uint32_t timer_count(const dasim_config *config)
{
    (void)config;
    return 1;
}

DASIM_ALGORITHM(.name = "late_exceptions", .title = "a rogue", .provides = DASIM_MUTEX,
                .timer_count = timer_count, .on_request = on_request, .on_timer = on_timer);
