/* Runs scenarios that are written in a test, with the modules of this build. */
#ifndef TESTS_UNIT_RUN_TEST_RUN_H
#define TESTS_UNIT_RUN_TEST_RUN_H

#include "run/summary.h"
#include "run/run.h"
#include "observe/text_trace.h"

typedef struct outcome {
    scenario *scenario;
    run_result *result;
} outcome;

/* dasim gives up after fewer events without progress than the default of two million. */
#define SMALL_BUDGET (&(const run_options){.budget = 40000})

/* Runs a scenario. The test fails if the scenario cannot be loaded. */
outcome perform(const char *text, uint64_t seed, const run_options *options);
void outcome_clear(outcome *o);

/* Runs a scenario that must end normally, and returns its trace. The caller frees it. */
char *trace_of(const char *text, trace_format format, uint64_t restore_after);

/* The notes in the trace of such a run, for example "p1: one;p2: two;", or "n0 p1: one;n1 p2: two;"
 * with the nodes. The caller frees it with g_free(). */
char *notes_of(const char *text, uint64_t restore_after, bool with_nodes);

scenario *scenario_of_text(const char *text, uint64_t seed);
const run_verdict *verdict_of(const outcome *o, const char *name);

#endif
