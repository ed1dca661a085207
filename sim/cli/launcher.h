/*
 * The process that starts the programs of mutex.external { } and memory.external { }, because a
 * confined process cannot start any. It exists only with the option --programs.
 *
 * The programs can read files, but write none, and start no others. They end when dasim ends.
 */
#ifndef DASIM_CLI_LAUNCHER_H
#define DASIM_CLI_LAUNCHER_H

/* Before this process is confined. `has_workers`: its workers run the scenarios, and not this
 * process. */
void launcher_start(bool has_workers);
/* Ends all programs, and waits until they have ended. */
void launcher_end(void);

#endif
