/*
 * Outputs that are pipes or sockets. Their reader can stop reading, as a pager does. After an
 * interrupt, that must not keep a command from finishing its files. So the bytes for which a pipe
 * then has no room are held in memory, and the command waits for the reader only at its very end.
 */
#ifndef DASIM_CLI_PIPES_H
#define DASIM_CLI_PIPES_H

#include <stdint.h>
#include <stdio.h>

/* Replaces stdout and stderr if they are pipes. Call it before anything is written. */
void pipes_begin(void);
/* As fdopen() for writing. fileno() does not work for the stream of a pipe. */
FILE *pipes_open(int fd);
/* The bytes that have left the buffer of this stream; -1: it is not the stream of a pipe. */
int64_t pipes_written(const FILE *stream);
/* Writes the bytes that are held, however long that takes. Returns 0 or an errno. */
int pipes_end(void);
bool pipes_are_ending(void); /* pipes_end() is at work; safe in signal handlers */

#endif
