/*
 * Ends a run while there is still memory for its results, if the process has a limit.
 *
 * A fixed reserve is not enough, because tables grow by doubling. A table that has grown by n bytes
 * has 2n now. Next time it needs 4n more, until its content is copied. So the reserve is four times
 * the largest growth of the process between two looks, but at least a quarter of the limit.
 */
#ifndef DASIM_CLI_MEMORY_WATCH_H
#define DASIM_CLI_MEMORY_WATCH_H

#include "run/run.h"

/* All zero at the beginning. Sizes are in bytes. */
typedef struct memory_watch {
    uint64_t used; /* at the last look */
    uint64_t largest_growth;
    uint64_t nodes, processes;
    uint64_t stored, stored_max; /* what observers can have stored since the last look */
    bool is_full;
} memory_watch;

/* The explanation of a run that a watch has ended. */
extern const char memory_is_full[];

/* Call it before the process is confined, if it has or will have a limit of memory. */
void memory_watch_prepare(void);
/* Bytes of address space that the process uses; 0: unknown. */
uint64_t memory_watch_used(void);
/* Looks at the memory. Returns true if the work must end now. */
bool memory_watch_look(memory_watch *m);
/* Looks often enough during a live run. It must follow the observers that write traces. */
run_observer memory_watch_observer(memory_watch *m);

#endif
