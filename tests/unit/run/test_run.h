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

/* Keys of a scenario: for a second, node 0 reads from any three of five nodes. */
#define QUORUM_READS                                                                               \
    "nodes = 5, run = algorithm { name = 'quorum', provides = 'memory', "                          \
    "messages = { ASK = { k = 0 }, YES = { k = 0 } }, state = { k = 0, got = 0, tag = 0 }, "       \
    "on_request = { WRITE = function() end, READ = function(me, m) "                               \
    "me.k, me.got, me.tag = me.k + 1, 0, m.tag me:send(all(), 'ASK', { k = me.k }) end }, "        \
    "on_message = { ASK = function(me, m) me:send(m.from, 'YES', m) end, "                         \
    "YES = function(me, m) if m.k == me.k then me.got = me.got + 1 "                               \
    "if me.got == 3 then me:indicate('READ_DONE', { tag = me.tag }) end end end } } {}, "          \
    "workload = memory_clients { clients = { 0 }, think = '1ms', writes = '0%' }, "                \
    "duration = '1s', "

#endif
