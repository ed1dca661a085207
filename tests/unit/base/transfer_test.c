#include "base/transfer.h"

#include <criterion/criterion.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

Test (transfer, the_end_of_the_other_process_is_no_signal) {
    int ends[2];
    char byte = 0;
    cr_assert_eq(socketpair(AF_UNIX, SOCK_STREAM, 0, ends), 0);
    cr_expect_not(transfer_wait(ends[0], 0));
    cr_expect(transfer_send(ends[1], "x", 1) && transfer_receive(ends[0], &byte, 1) && byte == 'x');
    close(ends[1]);
    cr_expect(transfer_wait(ends[0], 0));
    cr_expect_not(transfer_send(ends[0], "x", 1));
    cr_expect_not(transfer_receive(ends[0], &byte, 1));
    close(ends[0]);
}

static int sender;

/* Ends a wait that has outlasted far more signals than fit into its time. */
static void on_alarm(int number)
{
    static int count;
    (void)number;
    if (++count == 1000) {
        transfer_send(sender, "x", 1);
    }
}

Test (transfer, signals_do_not_start_the_time_of_a_wait_again) {
    int ends[2];
    cr_assert_eq(socketpair(AF_UNIX, SOCK_STREAM, 0, ends), 0);
    sender = ends[1];
    sigaction(SIGALRM, &(struct sigaction){.sa_handler = on_alarm}, NULL);
    setitimer(ITIMER_REAL, &(struct itimerval){{0, 1000}, {0, 1000}}, NULL);
    bool has_bytes = transfer_wait(ends[0], 50);
    setitimer(ITIMER_REAL, &(struct itimerval){0}, NULL);
    cr_expect_not(has_bytes);
    close(ends[0]);
    close(ends[1]);
}
