/* The timer that finds endless loops. The handler sends its signals, so time does not matter. */
#include "../record_script.h"

#include "run/crashes.h"

#include <signal.h>

static int ticks, returns;
static bool writes_notes;
static uint32_t nodes = 1;

static void on_boot(dasim_node *self, bool recovering)
{
    (void)self, (void)recovering;
    for (int i = 0; i < ticks; i++) {
        raise(SIGVTALRM);
        if (writes_notes) {
            dasim_note(self, "round %d", i);
        }
    }
    returns++;
}

static void run_with_ticks(int count)
{
    static const dasim_algorithm slow =
        STUB(.name = "slow", .provides = DASIM_APPLICATION, .on_boot = on_boot);
    crashes_catch(NULL, 0);
    record_script h = records_of_stack(nodes, 1, NULL, &slow);
    ticks = count;
    world_start(h.world);
    world_run(h.world, 1, 10);
    records_end(&h);
}

Test (crashes, the_times_of_a_handler_in_several_runs_do_not_add_up) {
    for (int i = 0; i < 30; i++) {
        run_with_ticks(1);
    }
    cr_expect_eq(returns, 30);
    run_with_ticks(30);
    cr_expect_eq(returns, 30);
}

Test (crashes, the_times_of_several_handlers_in_a_run_do_not_add_up) {
    nodes = 60; /* more than the handlers with a full check */
    run_with_ticks(5);
    cr_expect_eq(returns, 60);
}

Test (crashes, a_handler_that_writes_records_has_the_same_limit) {
    writes_notes = true;
    run_with_ticks(30);
    cr_expect_eq(returns, 0);
}
