/* The parts of put_causes(). Each put...() function adds its remarks to the summary if they apply
 * to the run; `component` is an index in the stack. */
#ifndef DASIM_RUN_SUMMARY_CAUSES_H
#define DASIM_RUN_SUMMARY_CAUSES_H

#include "run/summary_internal.h"

/* ---------------------------------------------------------------------------- summary_causes.c */

/* A moment after all records. */
extern const moment_of_run whole_run;

/* Does this component promise the property, or one above it? */
bool is_promised(const world_config *config, uint32_t component, const property *p);
/* The moment up to which a fault can be the reason of a violation; record 0: there is no violation.
 * A later fault cannot explain why a safety property is violated. But it can have prevented the end
 * of a wait; so for a liveness property, this moment is not before `of_wait`.
 *
 * A violation counts if the scenario does not expect it, and if the component promises the
 * property, or one above it. `or_unpromised`: or if no component promises the property. */
moment_of_run last_violation(const world_config *config, uint32_t component, const GArray *verdicts,
                             bool or_unpromised, moment_of_run of_wait);
/* The last moment at which a safety property that the component promises is violated, although the
 * scenario does not expect that; record 0: there is none. */
moment_of_run last_unsafe_moment(const scenario *s, const run_result *r, uint32_t component);
/* A fault after this moment has made no timeout of the component expire. */
moment_of_run last_timeout(const run_result *r, uint32_t component);
/* Can the record have had an effect until this moment? A missing message can have one before the
 * record of its loss or its late arrival. */
bool is_until(const record *r, moment_of_run until);

/* ----------------------------------------------------------------------- summary_assumptions.c */

/* Returns true if it has named an assumption. */
bool put_broken_assumptions(page *p, const scenario *s, const run_result *r, uint32_t component);
/* One such remark. `verb` follows the name of the component. Frees the words. */
void put_broken(page *p, const scenario *s, uint32_t component, const char *verb, char *words);
/* The verb for a fault that the component survives only sometimes. */
extern const char can_fail[];
/* Of any component. Unlike breaches_broken(), it knows the assumptions about time. */
bool has_broken_assumption(const scenario *s, const run_result *r);
/* "GRANT from node 0 to node 1 was lost at 5.00 ms". To be freed. */
char *loss_words(const world *w, const record *r);

/* ------------------------------------------------------------------------- summary_elections.c */

void put_elections(page *p, const scenario *s, const run_result *r, uint32_t component);
/* Has it been without a leader for many timeouts at the end of the run, although a majority could
 * vote all that time? Its state shows that, even if it indicates nothing when a node gives up its
 * leader. If no event is left, it stays without one. */
bool fails_to_elect(const run_result *r, uint32_t component);

/* ------------------------------- summary_timeouts.c, summary_messages.c, summary_indications.c */

/* `has_other_cause`: a broken assumption of the component is named already. */
void put_timeouts(page *p, const scenario *s, const run_result *r, uint32_t component,
                  bool has_other_cause);
void put_messages(page *p, const scenario *s, const run_result *r);
void put_indications(page *p, const scenario *s, const run_result *r);
void put_indications_of(page *p, const scenario *s, const run_result *r, uint32_t component);

#endif
