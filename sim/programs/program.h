/*
 * A program that is a node of a simulation. It sees only simulated time: when it looks at a clock,
 * sleeps or waits with a timeout. Between two events of its node it stands still.
 *
 * For this, the process that starts the program is its debugger: Linux stops a thread of the
 * program before each system call that waits or has to do with time (calls.c). Only one thread of a
 * program runs at a time, so the program does the same in each run, however fast the machine is.
 * Its random numbers and the first value of its monotonic clock depend on a seed.
 */
#ifndef DASIM_PROGRAMS_PROGRAM_H
#define DASIM_PROGRAMS_PROGRAM_H

#include <glib.h>
#include <stdint.h>

typedef struct program program;

#define PROGRAM_NEVER INT64_MAX
#define PROGRAM_REMARK '\1' /* before each line that it writes to its standard error */
#define PROGRAM_ERROR '\2'  /* instead, before the last error with a stack trace among them */

/* Returns NULL and the reason in `reply` if the program cannot be started. `now`: ns on the clock
 * of its node. `seed` is less than 2^30. It runs with the first program_continue(). */
program *program_start(const char *folder, const char *command, uint64_t seed, int64_t now,
                       GString *reply);

/* Gives the program a line, or only time if `line` is NULL, and lets it run until all its threads
 * wait. Appends what it writes meanwhile. *wake is the time at which it wants to continue without a
 * new line, or PROGRAM_NEVER. Returns false and the reason in `reply` if it has ended, or if it
 * does not wait; its last remarks and lines are before the reason. `owner` is a socket: nobody
 * needs the result any more if something arrives there. `stepped`: the sum of all steps of the
 * clock, which only dates show; `now` and *wake are without them. */
bool program_continue(program *p, int owner, const char *line, int64_t now, int64_t stepped,
                      GString *reply, int64_t *wake);

/* Does a thread wait only because it has looked at the clock so often? */
bool program_is_busy(const program *p);
/* Has it been given lines that it has not read? */
bool program_has_input(const program *p);

/* After the run: ends the input of the program, so that it empties its buffers. Appends the first
 * line that it writes then, or else PROGRAM_ERROR and an exception of Python that it reports
 * then, if any. Returns false if it neither ends nor waits soon. The program
 * cannot continue afterwards, but another call has the same result. */
bool program_end_input(program *p, int owner, GString *reply);

/* Ends the program and its child processes. NULL is allowed. */
void program_end(program *p);

#endif
