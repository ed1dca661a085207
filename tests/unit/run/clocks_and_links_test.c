/* The end of a run is judged with the clocks and links as they are then. */
#include "test_run.h"

#include <criterion/criterion.h>

static void expect_verdict(const char *text, const char *name, verdict expected)
{
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(verdict_of(&o, name)->finding.verdict, expected, "%s", text);
    outcome_clear(&o);
}

/* Node 1 crashes while it holds the lock. Node 0 reads its clock to find the end of the lease. */
#define LEASE(steps, more)                                                                         \
    "return scenario { nodes = 3, run = mutex.coordinator { lease = '1s', request_timeout = "      \
    "'100ms' }, workload = lock_clients { clients = { 1, 2 }, think = '5ms', hold = '50ms', "      \
    "entries = 2 }, clocks = { monotonic = false }, faults = { at('20ms', crash(1)), " steps       \
    " }, " more " }"
#define BACK "at('500ms', step_clock(0, '-200s')), "

Test (clocks_and_links, a_clock_that_was_set_back_postpones_the_end_of_a_lease) {
    static const char name[] = "every_request_granted";
    expect_verdict(LEASE(BACK, "duration = '1s'"), name, VERDICT_INCONCLUSIVE);
    expect_verdict(LEASE(BACK, ""), name, VERDICT_INCONCLUSIVE);
    expect_verdict(LEASE(BACK, "duration = '1s', settle = '20s'"), name, VERDICT_INCONCLUSIVE);
    expect_verdict(LEASE(BACK, "duration = '1s', settle = '210s'"), name, VERDICT_HOLDS);
    expect_verdict(LEASE("at(0, step_clock(0, '200s')), " BACK, "duration = '1s'"), name,
                   VERDICT_INCONCLUSIVE);
}

Test (clocks_and_links, a_step_that_was_taken_back_excuses_nothing) {
    expect_verdict(LEASE(BACK "at('600ms', step_clock(0, '200s')), drop('GRANT', each())",
                         "duration = '1s'"),
                   "every_request_granted", VERDICT_VIOLATED);
}

#define RAFT(more)                                                                                 \
    "return scenario { nodes = 3, run = memory.replicated { log = log.raft {} }, duration = "      \
    "'1s', workload = memory_clients { think = '50ms', writes = '50%' }, " more " }"
#define CHANGES(from, to)                                                                          \
    "links = { latency = '" from "' }, faults = { at('100ms', set_links { latency = '" to "' }) }"

/* The timeouts of Raft are 150 to 300 ms. */
Test (clocks_and_links, an_election_can_succeed_if_votes_can_now_arrive_in_time) {
    static const char name[] = "every_access_completed";
    expect_verdict(RAFT(CHANGES("400ms", "149ms")), name, VERDICT_INCONCLUSIVE);
    expect_verdict(RAFT(CHANGES("1ms", "400ms")), name, VERDICT_VIOLATED);
    expect_verdict(RAFT("links = { latency = '160ms' }, clocks = { drift = '-20%' }"), name,
                   VERDICT_INCONCLUSIVE);
    expect_verdict(RAFT("links = { latency = '160ms' }"), name, VERDICT_VIOLATED);
}

/* The coordinator is down for ever. Node 2 repeats its request; node 3 does nothing. */
#define STEP_OF(node)                                                                              \
    "return scenario { nodes = 4, run = mutex.coordinator { lease = '1s', request_timeout = "      \
    "'200ms' }, workload = lock_clients { clients = { 1, 2 }, hold = '50ms', entries = 2 }, "      \
    "duration = '1s', clocks = { monotonic = false }, faults = { at('20ms', crash(0)), "           \
    "at('30ms', step_clock(" node ", '-1h')) } }"

Test (clocks_and_links, a_clock_that_nothing_uses_excuses_nothing) {
    expect_verdict(STEP_OF("3"), "every_request_granted", VERDICT_VIOLATED);
    expect_verdict(STEP_OF("2"), "every_request_granted", VERDICT_INCONCLUSIVE);
}

#define SLOW_GRANTS(latency, more)                                                                 \
    "return scenario { nodes = 3, run = mutex.coordinator { lease = '500ms', request_timeout = "   \
    "'200ms' }, workload = lock_clients { clients = { 1, 2 } }, duration = '2s', "                 \
    "links = { latency = " latency " }, " more " }"

Test (clocks_and_links, a_grant_can_still_arrive_within_its_lease_by_luck) {
    static const char name[] = "every_request_granted";
    expect_verdict(SLOW_GRANTS("uniform('249ms', '400ms')", ""), name, VERDICT_INCONCLUSIVE);
    expect_verdict(SLOW_GRANTS("uniform('251ms', '400ms')", ""), name, VERDICT_VIOLATED);
    expect_verdict(SLOW_GRANTS("uniform('249ms', '400ms')", "settle = '30s'"), name,
                   VERDICT_VIOLATED);
}

#define IN_ORDER(latency, more)                                                                    \
    "return scenario { nodes = 3, run = mutex.coordinator { lease = '150ms', request_timeout = "   \
    "'10ms' }, workload = lock_clients { clients = { 1, 2 } }, duration = '3s', "                  \
    "links = { latency = " latency ", fifo = true }, " more " }"

/* The median round trip of the latencies alone is 139 ms. */
Test (clocks_and_links, a_grant_that_waits_for_slower_messages_needs_luck_too) {
    static const char name[] = "every_request_granted";
    expect_verdict(IN_ORDER("exponential('100ms')", ""), name, VERDICT_INCONCLUSIVE);
    expect_verdict(IN_ORDER("exponential('60ms')", "faults = { at('1s', crash(0)) }"), name,
                   VERDICT_VIOLATED);
    expect_verdict(IN_ORDER("exponential('60ms')", "faults = { at('1s', cut(0, 1)) }"), name,
                   VERDICT_VIOLATED);
    expect_verdict(IN_ORDER("exponential('60ms')", "faults = { drop('GRANT', each()) }"), name,
                   VERDICT_VIOLATED);
}
