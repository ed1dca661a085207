/* What `dasim sweep` prints at its end. */
#ifndef DASIM_REPORT_SUMMARY_H
#define DASIM_REPORT_SUMMARY_H

#include "sweep/sweep.h"

/* For a terminal: the most important tables of the report. Returns false and an error if the
 * database cannot be read. */
bool summary_text(const sweep *s, const sweep_options *options, GString *text, GError **error);

/* For programs, as JSON Lines: one {"kind":"cell",...} for each cell, then {"kind":"end",...}. */
bool summary_json(sweep *s, const sweep_options *options, GString *text, GError **error);

#endif
