/* A request() that waits at a paused node counts from its call on. */
#include "test_run.h"

#include "observe/recovery.h"

#include <criterion/criterion.h>

#define LOCK "run = mutex.coordinator {}"
#define MEMORY "run = memory.write_invalidate {}"
#define ECHOES                                                                                     \
    "run = algorithm { name = 'a', provides = 's', promises = { 'echo_repeats' }, "                \
    "requests = { ECHO = { value = 0 } }, indications = { ECHO_OK = { value = 0 } }, "             \
    "answers = { ECHO = 'ECHO_OK' }, "                                                             \
    "on_request = { ECHO = function(me, m) me:indicate('ECHO_OK', m) end } } {}, "                 \
    "workload = request_clients { clients = { 0 }, requests = 1 }"

/* Node 1 is paused at 1 s, and gets the request at 1.1 s. `more`: further faults. */
static outcome request_in_pause(const char *run, const char *request, const char *more)
{
    char *text = g_strdup_printf("return scenario { nodes = 3, %s, duration = '4s', faults = { "
                                 "at('1s', pause(1)), at('1100ms', request(1, '%s')), %s } }",
                                 run, request, more);
    outcome o = perform(text, 1, NULL);
    g_free(text);
    return o;
}

static void expect_verdict(const char *run, const char *request, const char *more, const char *name,
                           verdict expected)
{
    outcome o = request_in_pause(run, request, more);
    const finding *f = &verdict_of(&o, name)->finding;
    cr_expect_eq(f->verdict, expected, "%s, %s: %s", name, more, f->reason);
    outcome_clear(&o);
}

Test (waiting_requests, violate_liveness_only_if_the_pause_never_ends) {
    static const char *const cases[][3] = {
        {LOCK, "ACQUIRE", "every_request_granted"},
        {MEMORY, "WRITE", "every_access_completed"},
        {"run = memory.replicated { log = log.raft {} }", "WRITE", "every_access_completed"},
        {ECHOES, "ECHO", "every_request_answered"},
        {ECHOES, "ECHO", "echo_repeats"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        const char *const *c = cases[i];
        expect_verdict(c[0], c[1], "", c[2], VERDICT_VIOLATED);
        expect_verdict(c[0], c[1], "at('9s', resume(1))", c[2], VERDICT_HOLDS);
        expect_verdict(c[0], c[1], "at('2s', crash(1))", c[2], VERDICT_HOLDS);
    }
}

Test (waiting_requests, count_only_for_their_own_service) {
    const char *both = "run = { mutex.coordinator {}, memory.write_invalidate {} }";
    expect_verdict(both, "ACQUIRE", "", "every_access_completed", VERDICT_HOLDS);
    expect_verdict(both, "WRITE", "", "every_access_completed", VERDICT_VIOLATED);
    expect_verdict(both, "WRITE", "", "every_request_granted", VERDICT_HOLDS);
}

Test (waiting_requests, count_for_the_time_to_recover) {
    static const char *const cases[][2] = {{LOCK, "ACQUIRE"},
                                           {LOCK ", resources = 2", "ACQUIRE"},
                                           {MEMORY, "WRITE"},
                                           {"run = log.raft {}", "APPEND"}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = request_in_pause(cases[i][0], cases[i][1], "at('3s', resume(1))");
        const histogram *times = recovery_time(o.result->metrics->recovery);
        cr_expect_eq(histogram_count(times), 1, "%s", cases[i][0]);
        cr_expect_geq(histogram_min(times), INT64_C(1900000000), "%s", cases[i][0]);
        outcome_clear(&o);
        o = request_in_pause(cases[i][0], cases[i][1], "");
        cr_expect_eq(recovery_missing(o.result->metrics->recovery), 1, "%s", cases[i][0]);
        outcome_clear(&o);
    }
}

Test (waiting_requests, are_made_if_the_pause_ends_at_the_last_instant) {
    expect_verdict("run = mutex.coordinator { coordinator = 1 }, settle = 0", "ACQUIRE",
                   "at('9s', resume(1))", "every_request_granted", VERDICT_HOLDS);
}

Test (waiting_requests, of_a_process_that_has_given_up_do_not_shorten_a_pause) {
    outcome o = perform("return scenario { nodes = 3, run = mutex.coordinator { coordinator = 0 }, "
                        "faults = { at('1ms', pause(0, { lasts = '100ms' })) }, processes = { "
                        "process(1, function(p) p:sleep('5ms') p:lock(0, { timeout = '10ms' }) "
                        "end) } }",
                        1, NULL);
    cr_expect_gt(histogram_min(recovery_time(o.result->metrics->recovery)), 96000000);
    outcome_clear(&o);
}

/* The reads of nodes 1 and 2 are due during the pause, in either order. */
static void expect_recovery_of_workload(const char *run, int64_t expected)
{
    for (int first = 1; first <= 2; first++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 3, %s, workload = memory_clients { accesses = 1, "
            "clients = { 1, 2 }, think = '1500ms', except = { [%d] = { think = '1100ms' } } }, "
            "faults = { at('1s', pause(all(), { lasts = '1s' })) } }",
            run, first);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(histogram_max(recovery_time(o.result->metrics->recovery)), expected, "%s",
                     text);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (waiting_requests, of_a_workload_count_for_the_time_to_recover_from_the_first_one_on) {
    expect_recovery_of_workload(MEMORY, 902000000);
    expect_recovery_of_workload("run = memory.write_update {}", 900000000);
}

/* The node is busy with a message from 1 ms to 101 ms, but slow only until 10 ms. */
#define AFTER_SLOW(faults)                                                                         \
    "return scenario { nodes = 2, duration = '1s', run = algorithm { name = 'a', provides = 'a', " \
    "requests = { GO = {} }, indications = { GO_OK = {} }, answers = { GO = 'GO_OK' }, "           \
    "messages = { M = {} }, on_boot = function(me) me:broadcast('M') end, "                        \
    "on_message = { M = function() end }, "                                                        \
    "on_request = { GO = function(me) me:indicate('GO_OK') end } } {}, faults = { "                \
    "at(0, slow(1, '100ms', { lasts = '10ms' })), at('20ms', request(1, 'GO')), " faults " } }"

Test (waiting_requests, a_service_time_that_outlasts_its_fault_is_like_any_other) {
    char *trace = trace_of(AFTER_SLOW(""), TRACE_TEXT, 0);
    cr_expect(g_regex_match_simple("0\\.020000000.*GO_OK", trace, 0, 0), "%s", trace);
    free(trace);
    outcome o =
        perform(AFTER_SLOW("at('12ms', pause(1, { lasts = '5ms' })), at('15ms', request(1, 'GO'))"),
                1, NULL);
    cr_expect_eq(histogram_min(o.result->metrics->response), 81000000);
    outcome_clear(&o);
}
