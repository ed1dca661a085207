/* Writes the HTML page of traces or scenarios, for `dasim export` and `dasim view`. */
#ifndef DASIM_CLI_PAGE_H
#define DASIM_CLI_PAGE_H

#include "cli/tracing.h"

/* Reads the simulator for pages (make live), if it is beside the modules of dasim. Call it before
 * this process is confined, and only if it will write a page: it takes 1 ms. `is_view`: says if the
 * simulator was built from other sources. The page says so in any case. */
void cli_read_simulator(bool is_view);

/* Whether this is a scenario and not a trace: its name ends with .lua or .LUA. */
bool cli_is_scenario(const char *file);
/* The same, or a text file with another name that contains scenario { ... }. */
bool cli_runs_as_scenario(const char *file);

/* Writes the page of a->words: of one native trace or scenario, of two to compare them, or with
 * --lessons of many scenarios. `out`: the file; NULL: the one of late_output_begin(). A scenario
 * runs with --seed and --set. Returns the exit status; if it is not EXIT_AS_EXPECTED, the error has
 * been reported. *written is true if there is a page: that of a damaged trace shows the records
 * before the damage.
 * A run is cut when it needs `limit` bytes of memory, or those of --trace-limit. */
int cli_page(const arguments *a, const window *seen, int64_t limit, const char *out, bool *written);

#endif
