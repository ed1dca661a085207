#ifndef TESTS_SOCKETS_WAITING_H
#define TESTS_SOCKETS_WAITING_H

/* Calls differs() if a call that waits ends otherwise in the module than in the kernel. */
void compare_waiting_calls(void);

#endif
