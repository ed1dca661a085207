/* The layout of the summary: lines of at most 100 columns that begin with a label. Text of a
 * scenario comes into it only through the functions put...(), which make control characters
 * visible. */
#ifndef DASIM_RUN_SUMMARY_INTERNAL_H
#define DASIM_RUN_SUMMARY_INTERNAL_H

#include "export/export.h"
#include "run/run.h"

enum { LABEL_WIDTH = 24 }; /* including the blank after the label */

/* The summary and the result list only the first reads of `programs`. */
enum { VALUES_READ_LISTED = 10000 };

typedef enum style { PLAIN, BOLD, DIM, GREEN, RED, YELLOW } style;

typedef struct page {
    GString *text;
    bool colour;
    bool is_untrusted; /* see mark_label() */
    GArray *remarks;   /* export_remark: receives each remark; may be NULL */
} page;

/* A remark is a line of the summary that helps to understand a verdict. Adds it to `remarks` of the
 * page. `kind` is for programs: "broken_assumption". */
void keep_remark(page *p, const char *kind, const char *label, const char *words);
/* Also prints it, after its label. Frees the words. */
void put_remark(page *p, const char *kind, const char *label, char *words);

void put(page *p, style how, const char *words);
/* Fills up with blanks to `width` columns; there is at least one blank after the words. */
void put_padded(page *p, style how, const char *words, size_t width);
void put_label(page *p, const char *label);
/* For the line that begins at byte `line`. A scenario can choose a label that looks like one of
 * dasim. So with --untrusted, such a line has ">" in place of its first blank. */
void mark_label(page *p, gsize line, bool is_of_scenario);
#define GLUE "\u00a0" /* a blank at which put_wrapped() does not break the line */
/* Breaks lines at blanks; every further line is indented by `indent`. */
void put_wrapped(page *p, const char *words, int indent);
void put_wrapped_as(page *p, style how, const char *words, int indent);

/* A violation that the scenario does not expect. */
bool is_surprise(const run_verdict *v);

/* What algorithms assume, and faults or links can have broken, if a promise is violated or a
 * module has failed. */
void put_causes(page *p, const scenario *s, const run_result *r);
/* If a module has failed: a sentence about what the run has done that the module need not survive.
 * NULL: nothing. To be freed. */
char *cause_of_failure(const scenario *s, const run_result *r);

/* Does the component start elections after a timeout, although no property checks its leader? */
bool elects_by_itself(const world *w, uint32_t component);
/* The nodes whose syncs still fail. `first`: the lowest of them, or NOBODY. */
uint32_t count_refusing_disks(const world *w, uint32_t *first);

/* Remarks about parts of the scenario that are allowed, but probably not meant. */
void put_doubts(page *p, const scenario *s, const run_result *r);
/* One of these remarks: a property of the scenario has the name of one of dasim. */
void put_replaced_properties(page *p, const GArray *verdicts);

/* Remarks that the run has hardly tested a property that holds. */
void put_weak_tests(page *p, const scenario *s, const run_result *r);
/* The wrong suspicions of this component, if it is a failure detector that no other one uses. */
void put_lone_detector(page *p, const scenario *s, const run_result *r, uint32_t component);

/* All metrics of the run. */
void put_metrics(page *p, const scenario *s, const run_result *r);
/* The part of them that names each measure() without a value. */
void put_missing_measures(page *p, const scenario *s, const run_result *r);
/* Times whose sum does not fit into a metric_value: see times_of() in observe/metric_table.c. */
void put_huge_sums(page *p, const metrics *m);
/* The part of them that counts the messages in flight at the end, if they are many. */
void put_undelivered(page *p, const metrics *m);
void put_later_messages(page *p, const run_result *r);
/* The same for answers without a pending request. */
void put_stray_answers(page *p, const metrics *m);

/* What can have made a timeout of the component wrong until this moment. NULL: nothing. To be
 * freed. For `usual`, see summary_doubts_timing(). */
char *timing_words(uint32_t component, const run_result *r, moment_of_run until, int64_t usual);
/* A component with a `lease` can have a parameter `drift`. Then timing_words() leaves out the rates
 * of clocks, and this function returns that assumption with the clocks that have broken it. */
char *drift_words(uint32_t component, const run_result *r, moment_of_run until);
/* Can this time have passed on the clock of some node, from the start to the time `until`? */
bool can_have_expired(const run_result *r, int64_t timeout, int64_t until);
/* In ns. 0: the component has no such parameter, or it is no duration. */
int64_t duration_named(const component_config *c, const char *name);
bool has_duration_named(const component_config *c, const char *name);
bool is_switched_off(const component_config *c, const char *name); /* false: no such parameter */
/* "must be longer than two rounds; ...": this part of the help of a timeout; NULL: it has none. */
const char *timeout_rule(const dasim_param *param);
/* The parameter `interval` of a failure detector with heartbeats, in ns. 0: there is none. */
int64_t timing_interval(const component_config *c);

#endif
