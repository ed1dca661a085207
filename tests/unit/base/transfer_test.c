#include "base/transfer.h"

#include <criterion/criterion.h>
#include <sys/socket.h>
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
