/*
 * An output whose text is known only after modules have run: a counterexample, a small scenario, a
 * page. A module must not be able to change other files in the folder of this output. So this
 * process cannot write there; it sends the text to a helper, which writes one file.
 */
#ifndef DASIM_CLI_LATE_OUTPUT_H
#define DASIM_CLI_LATE_OUTPUT_H

#include "cli/cli.h"

/* The name of a scenario if there is no --out, for g_free(). If a file of this name has another
 * text, the output is "a.2.lua", "a.3.lua", ... instead of "a.lua". `variant` is the argument of
 * late_output_write(), for example a seed. */
typedef char *late_name(const arguments *a, uint64_t variant);

/* Confines this process, as cli_confine_reading() does. `usual`: NULL if the output is not a
 * scenario; then there must be an --out. */
void late_output_begin(const arguments *a, unsigned access, late_name *usual);
/* A scenario finds its data files in its own folder. Returns false, after an error was printed, if
 * `s` has some and --out names a file in another folder. */
bool late_output_fits_data(const scenario *s);
/* Writes the output; only once. Returns the exit status, after an error was printed if there is
 * one. On success, *name is the name of the file, for g_free(). */
int late_output_write(const char *text, size_t size, uint64_t variant, char **name);

/* Instead of late_output_write(), for a text that this process has no memory to keep: write it to
 * o->file between these calls. They need --out, and return the exit status. */
int late_output_open(output *o);
int late_output_close(output *o);

#endif
