/*
 * The result of a run, for people: the text that `dasim run` prints; and for programs: one JSON
 * object. The bytes are the same on every machine: there is no time of day in them, and no locale.
 */
#ifndef DASIM_RUN_SUMMARY_H
#define DASIM_RUN_SUMMARY_H

#include "export/export.h"
#include "plugin/plugin.h"
#include "run/run.h"

/* Appends the summary. `colour`: with the escape sequences of a terminal. */
void summary_append(const scenario *s, const run_result *r, bool colour, GString *text);

/* Appends only the verdicts, and the explanation if it is not NULL. */
void summary_append_verdicts(const GArray *verdicts, run_status status, const char *explanation,
                             bool colour, GString *text);

/* Appends the remarks about mistakes that the text of the scenario shows without a run. */
void summary_append_doubts(const scenario *s, GString *text);

/* Appends "dasim run FILE --seed 4 --set n=3", with the options that find the modules, quoted for a
 * shell. */
void summary_append_command(const scenario *s, uint64_t seed, bool is_untrusted, GString *text);

/* Returns true if a slow message, a pause or a clock can have made a timeout of an algorithm wrong
 * until this moment. The summary says so if a property is violated. If an algorithm declares no
 * timeout, a message that took at most `usual` ns is not slow; the summary uses 0. */
bool summary_doubts_timing(const run_result *r, moment_of_run until, int64_t usual);

/* An assumption of a component, with its parameters and the components below it. Returns the words
 * that follow the name and the verb: "assumes that" and "no node crashes", or "can fail if" and "a
 * node crashes, even with `lease`". They must be freed, but not the verb. */
char *summary_assumption(const component_config *c, const assumption *kind, const char **verb);

/* The kind of the remarks about an indication that no client or component has taken. */
#define IGNORED_REMARK "ignored_answer"
/* That of the remark about a request that has no entry in `answers`. */
#define UNCHECKED_REQUEST_REMARK "unchecked_request"

/* The remarks of the summary, for all other outputs. The result must have its metrics. */
const export_remark *summary_remarks(const scenario *s, const run_result *r, size_t *count);
void summary_remarks_free(const export_remark *remarks, size_t count);
/* The value of run_result.remarks. To be freed. */
char *summary_remarks_json(const scenario *s, const run_result *r);

/* Appends the JSON object and a line end. Times are integers in ns. */
void result_append_json(const scenario *s, const run_result *r, GString *text);

/* Begins a new line that names the Byzantine nodes, if there are any. */
void summary_append_byzantine(const world_config *config, GString *text);

#endif
