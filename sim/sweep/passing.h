/* Sockets that are sent to another process over a socket. */
#ifndef DASIM_SWEEP_PASSING_H
#define DASIM_SWEEP_PASSING_H

#include <sys/types.h>

/* Makes two connected sockets: `own` is for this process, and the other one is sent with these
 * bytes. Returns false if that fails. */
bool pass_new_socket(int to, const void *bytes, size_t size, int *own);
/* Receives bytes and an attached socket, or -1. Returns 0 at the end of the stream. */
ssize_t receive_socket(int from, void *bytes, size_t size, int *passed);

#endif
