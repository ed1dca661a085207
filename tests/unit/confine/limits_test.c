/* Limits of a process. */
#include "confine/limits.h"

#include <criterion/criterion.h>
#include <signal.h>
#include <time.h>

static volatile sig_atomic_t has_expired;

static void on_expired(int number)
{
    (void)number;
    has_expired = true;
}

Test (limits, the_limit_of_processor_time_never_expires_early) {
    enum { LIMIT_MS = 21 };
    signal(SIGPROF, on_expired);
    for (int i = 0; i < 10; i++) {
        clock_t begin = clock();
        has_expired = false;
        confine_time(LIMIT_MS);
        while (!has_expired) {
        }
        confine_time(0);
        cr_expect_geq(clock() - begin, LIMIT_MS * (CLOCKS_PER_SEC / 1000));
    }
}
