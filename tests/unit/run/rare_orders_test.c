/* Algorithms keep their promises in orders of events that random runs hardly ever have. */
#include "test_run.h"

#include <criterion/criterion.h>

static void expect_holds(const char *scenario_text, const char *name)
{
    outcome o = perform(scenario_text, 1, NULL);
    const finding *f = &verdict_of(&o, name)->finding;
    cr_expect_eq(f->verdict, VERDICT_HOLDS, "%s", f->reason);
    outcome_clear(&o);
}

Test (rare_orders, a_new_coordinator_does_not_count_the_time_in_which_it_has_sent_no_query) {
    expect_holds(
        "local function uses(after, hold) return function(p) p:sleep(after) p:lock(0) "
        "p:sleep(hold) p:unlock(0) end end return scenario { nodes = 4, run = "
        "mutex.coordinator { request_timeout = '20ms', lease = '500ms', epochs = true, "
        "election = election.bully { timeout = '10ms', terms = true, patience = '50ms', "
        "contest = true, announce_every = '2s' } }, processes = { process(0, "
        "uses('1005ms', '1ms')), process(1, uses('1600ms', '50ms')), process(2, function(p) "
        "uses('220ms', '1us')(p) uses('1250ms', '300ms')(p) end) }, faults = { at('100ms', "
        "crash(3, { lasts = '900ms' })), at('200ms', elect(2)), at('999ms', cut(3, 2, { "
        "lasts = '2ms' })), at('1010ms', crash(0)) } }",
        "mutual_exclusion");
}

Test (rare_orders, nor_does_a_new_coordinator_that_knows_a_holder) {
    expect_holds(
        "local function uses(after, hold) return function(p) p:sleep(after) p:lock(0) "
        "p:sleep(hold) p:unlock(0) end end return scenario { nodes = 4, duration = '3s', run = "
        "mutex.coordinator { request_timeout = '20ms', lease = '200ms', epochs = true, "
        "election = election.bully {} }, processes = { process(1, uses('400ms', '1ms')), "
        "process(1, uses('990ms', '100ms')), process(0, uses('1030ms', '50ms')), "
        "process(2, uses('1100ms', '150ms')) }, faults = { at('100ms', crash(3)), "
        "at('200ms', elect(2)), at('1s', recover(3)), "
        "drop('COORDINATOR', nth(1), { from = 3, to = 2, since = '1s' }), "
        "drop('QUERY', nth(1, 2), { from = 3, to = 2, since = '1s' }), "
        "at('1020ms', crash(1)), at('1055ms', pause(0, { lasts = '300ms' })) } }",
        "mutual_exclusion");
}

Test (rare_orders, a_ring_that_has_split_with_one_token_in_each_part_joins_again) {
    expect_holds("return scenario { nodes = 4, resources = 2, run = mutex.token_ring { acknowledge "
                 "= '5ms', retries = 3, silence = '100ms', first = 1 }, workload = lock_clients { "
                 "start = '1s', think = '10ms', hold = '5ms', entries = 5 }, faults = { "
                 "at('500us', partition({ 0, 1 }, { 2, 3 }, { lasts = '80ms' })) } }",
                 "every_request_granted");
}

Test (rare_orders, an_old_announcement_does_not_replace_the_leader_of_a_ring_for_ever) {
    expect_holds(
        "return scenario { nodes = 3, duration = '5s', late = { 2 }, run = "
        "election.chang_roberts { patience = '500ms', failure_detector = "
        "failure_detector.heartbeat {} }, links = { latency = '1ms', fifo = true, link(1, 0, "
        "{ latency = '30ms' }) }, faults = { at('1s', elect(1)), at('1040ms', join(2)) } }",
        "agreement_on_leader");
}

Test (rare_orders, a_node_without_a_detector_contests_a_lower_leader_with_an_old_term) {
    expect_holds(
        "return scenario { nodes = 3, duration = '5s', run = election.bully { terms = true, "
        "contest = true, patience = '500ms', announce_every = '100ms' }, faults = { "
        "at('20ms', crash(2, { lasts = '10ms' })), drop('COORDINATOR', nth(1), { to = 0 }), "
        "at('100ms', crash(2)), at('300ms', elect(0)), "
        "drop('ELECTION', nth(1), { from = 0, to = 1 }) } }",
        "agreement_on_leader");
}

Test (rare_orders, a_regenerated_token_serves_a_node_that_has_been_served_before) {
    expect_holds("local function use(p, hold) p:lock(0) p:sleep(hold) p:unlock(0) end "
                 "return scenario { nodes = 3, run = mutex.suzuki_kasami { regenerate = '1s' }, "
                 "faults = { drop('TOKEN', nth(2)) }, processes = { "
                 "process(1, function(p) use(p, '5ms') p:sleep('1095ms') use(p, '5ms') end), "
                 "process(2, function(p) p:sleep('100ms') use(p, '20ms') end) } }",
                 "single_token");
}
