/*
 * A process that is not confined and does a few fixed things for one that is, such as renaming a
 * complete output. It starts before the other one is confined, and ends with it. It must not use
 * text from other processes: it chooses among the things that it knew when it started. The only
 * exception is launcher.h, which the user must allow.
 */
#ifndef DASIM_CLI_HELPER_H
#define DASIM_CLI_HELPER_H

#include <stddef.h>

/* Starts a process that calls serve() and exits when it returns; reads on its socket return 0 when
 * this process has ended. Returns the socket to it, or -1 after an error was printed. */
int helper_start(void (*serve)(int socket));
/* Closes their sockets, and waits until all helpers have ended. In a container, often no other
 * process does that, and each helper would count as a process forever. */
void helper_end_all(void);
/* A helper ignores signals. This setup function for g_spawn_async() undoes that for a program that
 * lives longer than dasim. */
void helper_restore_signals(void *unused);

enum { HELPER_ENDED = -1 }; /* in place of an answer, for example if the helper was killed */
#define HELPER_ENDED_WORDS "a helper process of dasim has ended unexpectedly"

/* Sends a request and waits for the answer, 0 or an errno. Safe in signal handlers. */
int helper_ask(int socket, const void *request, size_t size);
/* For serve(): waits for the next request, which must have this size. Returns false when the other
 * process has ended. */
bool helper_next(int socket, void *request, size_t size);
void helper_answer(int socket, int code);
/* For both: sends bytes that are no answer of helper_ask(). */
bool helper_send(int socket, const void *bytes, size_t size);

#endif
