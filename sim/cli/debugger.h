/* dasim run --stop-at: gdb stops the run before the handler of a record. */
#ifndef DASIM_CLI_DEBUGGER_H
#define DASIM_CLI_DEBUGGER_H

#include "run/run.h"

typedef struct stop {
    uint64_t record;       /* its number; 0: none */
    const char *algorithm; /* whose on_boot is meant; NULL: the first handler of the record */
    bool is_reached;
} stop;

/* Replaces this process by gdb, which starts dasim again with the same arguments: those of `dasim
 * run`. Returns if a debugger is already there. Returns false after an error, which it has
 * reported. Call it before the process opens files and is confined. */
bool debugger_begin(int count, char **words);

/* Stops the process in its debugger. `s` must live as long as the run. */
run_observer debugger_observer(stop *s);

#endif
