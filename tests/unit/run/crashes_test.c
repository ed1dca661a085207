/* The timer that finds endless loops. The handler sends its signals, so time does not matter. */
#include "../record_script.h"

#include "run/crashes.h"

#include <signal.h>

static int ticks, returns;

static void on_boot(dasim_node *self, bool recovering)
{
    (void)self, (void)recovering;
    for (int i = 0; i < ticks; i++) {
        raise(SIGVTALRM);
    }
    returns++;
}

static void run_with_ticks(int count)
{
    static const dasim_algorithm slow =
        STUB(.name = "slow", .provides = DASIM_APPLICATION, .on_boot = on_boot);
    crashes_catch(NULL, 0);
    record_script h = records_of_stack(1, 1, NULL, &slow);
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
