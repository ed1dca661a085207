/* All bytes of a block, to or from a socket to another process. Safe in signal handlers. Sending
 * and receiving return false if the other process has ended. */
#ifndef DASIM_BASE_TRANSFER_H
#define DASIM_BASE_TRANSFER_H

#include <stddef.h>

bool transfer_send(int socket, const void *bytes, size_t size);
bool transfer_receive(int socket, void *bytes, size_t size);

/* Returns false if neither bytes nor the end have arrived after this time. */
bool transfer_wait(int socket, int ms);

/* Writes a short line to standard error, unless that is a pipe that stays full for a moment. For
 * code that must be able to end the process afterwards. */
void transfer_try_complaint(const char *line);

#endif
