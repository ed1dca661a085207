/* The whole report of a sweep as Markdown: what `dasim report` writes. */
#ifndef DASIM_REPORT_REPORT_H
#define DASIM_REPORT_REPORT_H

#include "report/analysis.h"

/* `compare`: the parameter whose values are compared; NULL: the first one that differs between the
 * cells and is not a number. `names`: the metrics to show, NULL-terminated; NULL: all that have a
 * value other than 0, except those that only describe the scenario. Returns false and an error if
 * the database cannot be read. */
bool report_append(store *s, const analysis *a, const char *compare, const char *const *names,
                   GString *out, GError **error);

/* Appends the `dasim run` command that repeats a run of the cell. */
void report_append_run(const analysis *a, const analysis_cell *c, uint64_t seed, GString *out);
/* The same for `dasim shrink`, which makes the run small. */
void report_append_shrink(const analysis *a, const analysis_cell *c, uint64_t seed, GString *out);

/* The name of the small scenario, unless `dasim shrink --out` gives it another one: "my.seed7.lua"
 * for my.lua, "my.seed7.fencing_safe.lua" with --property fencing_safe. */
char *report_small_file(const char *file, uint64_t seed, const char *violated);

/* Appends the `dasim sweep` command that repeats the runs; returns false and appends nothing if
 * they are not a complete grid. */
bool report_append_command(const analysis *a, GString *out);
/* A line with the sweep that repeats one cell; a comment if its seeds have too many gaps. */
void report_append_cell_command(const analysis *a, const analysis_cell *c, GString *out);

#endif
