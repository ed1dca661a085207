/*
 * Checks all properties that apply to a world, during a live run or on a trace. At the end, each
 * property gets a verdict, which is compared with the one that the scenario expects.
 */
#ifndef DASIM_RUN_VERDICTS_H
#define DASIM_RUN_VERDICTS_H

#include "check/decisions.h"
#include "check/property.h"
#include "export/export.h"
#include "observe/verdict.h"

#include <glib.h>

typedef struct run_verdict {
    const property *property;
    finding finding;
    expected_verdict expected; /* by `expect`, or else by an algorithm that promises the property */
    bool as_expected;          /* also true if nothing is expected */
} run_verdict;

/* Can the verdict of a checked liveness property of dasim, or else of a safety property, change
 * after all clients have ended? Other parameters as for checker_new(). */
bool verdicts_outlive_clients(const world *w, const property *const *properties,
                              const expectation *expectations, size_t count, bool liveness);

/* The properties (const property *) of which the scenario expects something, or that an algorithm
 * promises: those that `apply` to this world, or the others. */
GPtrArray *verdicts_expected(const world *w, const property *const *properties,
                             const expectation *expectations, size_t count, bool apply);
/* The properties (const property *) that apply but have no expectation, except generic ones. */
GPtrArray *verdicts_without_expectation(const world *w, const property *const *properties,
                                        const expectation *expectations, size_t count);
/* Words that name the generic properties which fit the operations of the clients, but which nothing
 * promises or expects. For g_free(); NULL: there are none. */
char *verdicts_offer(const world *w, const property *const *properties,
                     const expectation *expectations, size_t count);
/* Is the verdict omitted if the property was never tested? Every algorithm could let nodes agree on
 * something, but few do. */
bool verdicts_is_optional(const world *w, const property *p, const expectation *expectations,
                          size_t count);
/* Why does the property not apply? For g_free(). */
char *verdicts_missing_part(const world *w, const property *p);

/* `properties` without the safety properties that no algorithm promises and `expect` does not name.
 * race_free stays. The last entry is NULL. Free the list with g_free(). */
const property **verdicts_needed(const world *w, const property *const *properties,
                                 const expectation *expectations, size_t count);

typedef struct checker checker;

/* `properties`: all that can be judged, sorted by name, NULL-ended; those of a scenario or
 * property_all(). `expectations`: of the scenario. The checker keeps both pointers. */
checker *checker_new(const world *w, const property *const *properties,
                     const expectation *expectations, size_t count);
void checker_free(checker *c); /* may be NULL */
/* Before the world starts. A checker keeps no pointer to the world: it can continue with another
 * one that was restored. */
void checker_observe(checker *c, world *w);
/* During the run: the time of the last violation that is known already; -1: there is none. */
int64_t checker_last_violation(const void *c);
/* Judges the properties of dasim now; only those of the scenario go on. Before the next record,
 * remove the observers of the world and call checker_observe() again. */
void checker_begin_epilogue(checker *c, const world *w, unrecorded_faults unrecorded);
/* Once, at the end: appends to `verdicts`, sorted by name. A property that does not apply to this
 * world, but is expected to hold or to be violated, is inconclusive. */
void checker_finish(checker *c, const world *w, run_end end, GArray *verdicts);

/* Writes the names of processes into the reasons, see export_name_processes(). */
void verdicts_name_processes(GArray *verdicts, const export_name *names, size_t count);

GArray *verdicts_new(void); /* of run_verdict */
void verdicts_free(GArray *verdicts);

/* The exit status of `dasim run`, see run_result. */
int verdicts_exit_status(run_status status, const GArray *verdicts);

#endif
