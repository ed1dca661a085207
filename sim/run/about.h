/* Describes a run as exporters need it (export/export.h). Its texts last until run_about_clear() or
 * run_end_clear(). */
#ifndef DASIM_RUN_ABOUT_H
#define DASIM_RUN_ABOUT_H

#include "export/export.h"
#include "run/run.h"

/* The caller sets `window` and `without_state`. */
export_about run_about(const scenario *s, uint64_t seed);
/* Keeps only the settings that --set has given. */
void run_about_remove_defaults(export_about *about, const scenario *s);
/* Adds the value of --chaos to the settings. NULL: the run has none. */
void run_about_add_chaos(export_about *about, const char *chaos);
void run_about_clear(export_about *about);

export_end run_end_of(const scenario *s, const run_result *r);
void run_end_clear(export_end *end);

#endif
