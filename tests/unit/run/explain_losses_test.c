/* What the results say about lost, copied and overtaken messages, and about crashes. */
#include "explanations.h"

Test (explain_losses, a_loss_that_one_more_try_repairs_breaks_no_assumption) {
    expect_words("return scenario { nodes = 3, run = memory.write_invalidate { retransmit = "
                 "'20ms', give_up_after = 4 }, faults = { drop('PAGE', nth(1)), at('500ms', "
                 "partition({ 2 }, { lasts = '500ms' })) }, workload = programs { [2] = { read(0), "
                 "wait('800ms'), read(0) }, [1] = { wait('600ms'), write(0, 1) } } }",
                 "than the timeouts; INVALIDATE from node 0 to node 2 was lost at 601 ms", true);
}

#define ELECTED_AGAIN(more)                                                                        \
    "return scenario { nodes = 2, duration = '3s', links = { latency = '80ms' }, "                 \
    "workload = lock_clients { hold = '35ms', think = '0ms', entries = 2 }, "                      \
    "run = mutex.coordinator { request_timeout = '20ms', "                                         \
    "election = election.bully { timeout = '500ms' } }, " more " }"

Test (explain_losses, a_broken_promise_without_a_broken_assumption_leads_to_the_description) {
    expect_words(ELECTED_AGAIN(""), "`dasim doc coordinator` can name further conditions", true);
    expect_words(ELECTED_AGAIN("expect = { mutual_exclusion = 'violated' }"), "no known cause",
                 false);
    expect_words(LOCK("coordinator {}", "duplicate('RELEASE', nth(1))"), "no known cause", false);
}

Test (explain_losses, a_lock_is_not_blamed_for_a_first_holder_that_never_joins) {
    expect_words("return scenario { nodes = 3, late = { 2 }, run = mutex.token_ring { first = 2 }, "
                 "workload = lock_clients { clients = { 1 }, entries = 1 } }",
                 "has never indicated", false);
}

#define DECIDES_ALONE(assumption)                                                                  \
    "return scenario { nodes = 2, duration = '1s', run = algorithm { name = 'a', "                 \
    "provides = 'consensus', promises = { 'agreement' }, assumes = { '" assumption "' }, "         \
    "requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } }, "           \
    "on_request = { PROPOSE = function(me) me:arm('wait', '100ms') end }, on_timer = { "           \
    "wait = function(me) me:indicate('DECIDE', { value = me.id }) end } } {}, faults = { "         \
    "at('1ms', request(0, 'PROPOSE'), request(1, 'PROPOSE')), "                                    \
    "at('10ms', pause(0, { lasts = '290ms' })) } }"

Test (explain_losses, partial_synchrony_excuses_no_violation_of_safety) {
    expect_words(DECIDES_ALONE("timely"), "broken_assumption", true);
    expect_words(DECIDES_ALONE("eventually_timely"), "broken_assumption", false);
}

Test (explain_losses, a_fault_that_lasts_is_named_even_if_another_one_came_first) {
    expect_words(LOCK(REPEATING, "at('1ms', pause(2)), at('6ms', crash(1, { lasts = '1ms' }))"),
                 "node 1 crashed at 6.00 ms; node 2 is still paused; ", true);
    expect_words(LOCK(REPEATING,
                      "at('1ms', cut(0, 1)), at('2ms', partition({ 0 }, { lasts = '9ms' }))"),
                 "; the link from node 0 to node 1 is still cut; ", true);
    expect_words(MEMORY(RAFT, "at('400ms', crash(1)), at('410ms', crash(2))"),
                 "node 1 is still down, node 2 is still down; ", true);
    expect_words(MEMORY(RAFT, "at('400ms', partition({ 0 }))"), "the network is still split; ",
                 true);
    expect_words(LOCK(REPEATING, "at('1ms', pause(2))"), "is still", false);
}

Test (explain_losses, a_link_that_loses_everything_is_named) {
    expect_words(LOCK(REPEATING, "at('1ms', set_links({ loss = '100%' }, { from = 0, to = 1 }))"),
                 "; the link from node 0 to node 1 has lost every REQUEST since 5.00 ms (", true);
    expect_words(LOCK("coordinator {}", "drop('GRANT', nth(1))"), "has lost every", false);
    expect_words("return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '1s' }, "
                 "topology = line(), routing = 'shortest', workload = lock_clients { clients = "
                 "{ 1, 2 }, entries = 1 }, links = { link(1, 0, { loss = '100%' }) } }",
                 "from node 1 to node 0 has lost every REQUEST of node 1 for node 0 since", true);
}

Test (explain_losses, a_broken_promise_names_what_the_algorithm_relied_on) {
    expect_words(LOCK(WATCHED("interval = '300ms'"), ""), "wrong suspicion heartbeat on node ",
                 true);
    expect_words(LOCK(REPEATING, "at('7ms', crash(1, { stable = 'lost', lasts = '3ms' }))"),
                 "stable storage node 1 lost it at 7.00 ms", true);
    expect_words(LOCK("token_ring { regenerate = '160ms' }", "at('30ms', slow(1, '190ms'))"),
                 "; node 1 became slow at 30.0 ms", true);
    expect_words(MEMORY("write_invalidate { durable = true }",
                        "at('101ms', crash(0, { lasts = '20ms' }))"),
                 "write_invalidate assumes that every message arrives; ", true);
}

Test (explain_losses, an_algorithm_with_a_remedy_is_not_said_to_assume_that_there_is_no_fault) {
    expect_words(LOCK("token_ring { regenerate = '30ms' }", "drop('TOKEN', nth(2))"),
                 "token_ring can fail if a message is lost, even with `regenerate`; TOKEN", true);
    expect_words(LOCK("token_ring { regenerate = '30ms' }", "drop('TOKEN', nth(2))"),
                 "the first such fault need not be the cause", true);
    expect_words(LOCK("token_ring {}", "drop('TOKEN', nth(2))"),
                 "token_ring assumes that every message arrives; TOKEN", true);
    expect_words(LOCK(WATCHED(""), "at('20ms', crash(0, { lasts = '2ms' }))"),
                 "can fail if a node crashes, even with its failure detector; node 0", true);
    expect_words(LOCK(WATCHED(""), "drop('REPLY', nth(1))"),
                 "ricart_agrawala assumes that every message arrives; REPLY", true);
    expect_words(LOCK("ricart_agrawala { stable_clock = true }",
                      "duplicate('REPLY', nth(1)), drop('REPLY', nth(3))"),
                 "arrives twice", false);
}

#define LONG_ROUTE "nodes = 200, topology = line(), routing = 'shortest', events = 30000"

Test (explain_losses, a_limit_of_events_names_copies_that_multiply_on_a_route) {
    expect_words(SENDS_AT_BOOT("1", LONG_ROUTE ", links = { duplicate = '20%' }"),
                 "with a flood of copies in flight: each link of a route", true);
    expect_words(SENDS_AT_BOOT("2000", LONG_ROUTE), "set a higher limit `events`", true);
}

#define SUSPICIOUS(faults)                                                                         \
    "return scenario { nodes = 5, run = mutex.ricart_agrawala { failure_detector = "               \
    "failure_detector.heartbeat { interval = '5ms', timeout = '6ms' } }, duration = '2s', "        \
    "workload = lock_clients { think = '20ms', hold = '2ms', entries = 30 }, "                     \
    "links = { latency = exponential('2ms') }, faults = { " faults " } }"

Test (explain_losses, a_fault_after_the_violation_of_a_safety_property_is_not_named) {
    expect_words(SUSPICIOUS("at('300ms', crash(3))"), "wrong suspicion", true);
    expect_words(SUSPICIOUS("at('300ms', crash(3))"), "node 3 crashed", false);
    expect_words(SUSPICIOUS("at('300ms', pause(3, { lasts = '50ms' }))"), "was paused", false);
}

#define UPDATES(more)                                                                              \
    "return scenario { nodes = 3, run = memory.write_update { sequencer = true }, "                \
    "links = { latency = exponential('3ms') }, "                                                   \
    "workload = memory_clients { accesses = 100, writes = '30%', think = '1ms' }, " more " }"

Test (explain_losses, a_broken_assumption_is_named_for_a_property_that_is_not_promised) {
    expect_words(UPDATES("expect = { coherent = 'holds' }"), "was overtaken", true);
    expect_words(UPDATES("expect = { coherent = 'violated' }"), "was overtaken", false);
}

/* Node 0 sends A and B to node 1. The promise is always violated. */
#define GAP(assumes, on_gap, faults)                                                               \
    "local a = algorithm { name = 'a', assumes = { " assumes " }, messages = { A = {}, B = {} },"  \
    "state = { has_a = false }, promises = { 'no_gap' },"                                          \
    "on_boot = function(me) if me.id == 0 then me:send(1, 'A') me:send(1, 'B') end end,"           \
    "on_message = { A = function(me) me.has_a = true end,"                                         \
    "  B = function(me) " on_gap " end } }"                                                        \
    "property('no_gap', 'A is first', function() return 'B was first' end)"                        \
    "return scenario { nodes = 2, run = a {}, duration = '1s', faults = { " faults " } }"
#define LATE "delay('A', nth(1), '50ms'), "
#define ASSERTS "assert(me.has_a)"

Test (explain_losses, an_overtaken_message_is_named_although_it_is_never_delivered) {
    const char *words = "A from node 0 to node 1 was overtaken and not delivered before";
    expect_words(GAP("'fifo', 'reliable'", ASSERTS, LATE), words, true);
    expect_words(GAP("'fifo', 'reliable'", "", LATE "at('9ms', crash(1))"), words, true);
}

Test (explain_losses, fifo_is_only_advised_if_the_links_do_not_have_it) {
#define UNORDERED                                                                                  \
    "return scenario { nodes = 3, run = mutex.lamport {}, "                                        \
    "links = { fifo = true, latency = exponential('2ms') }, "                                      \
    "faults = { at('5ms', set_links({ fifo = false })) }, "                                        \
    "workload = lock_clients { hold = '1ms', entries = 10 } }"
    expect_words(UNORDERED, "set_links() or link() can turn it off", true);
    expect_words(UNORDERED, "to `links`", false);
    expect_words(GAP("'fifo', 'reliable'", ASSERTS, LATE), "to `links`", true);
}

Test (explain_losses, fifo_need_not_be_enough_for_a_property_that_is_not_promised) {
    expect_words("return scenario { nodes = 3, run = memory.write_update {}, "
                 "links = { latency = uniform('1ms', '9ms') }, expect = { coherent = 'holds' }, "
                 "workload = memory_clients { accesses = 20, writes = '50%', think = '1ms' } }",
                 "need not be enough for coherent", true);
    expect_words(GAP("'fifo', 'reliable'", ASSERTS, LATE), "be enough", false);
}

Test (explain_losses, a_gap_is_no_wrong_order_if_a_loss_explains_it) {
    expect_words(GAP("'fifo'", ASSERTS, LATE), "overtaken", false);
    expect_words(GAP("'fifo', 'reliable'", "", LATE "at('9ms', cut(0, 1))"), "overtaken", false);
    expect_words(GAP("'fifo', 'reliable'", "", LATE "at('9ms', cut(0, 1))"), "was lost", true);
    expect_words(GAP("'fifo', 'reliable'", "assert(false)", "duplicate('A', nth(1), '50ms')"),
                 "overtaken", false);
}

Test (explain_losses, a_larger_fault_after_the_violation_hides_no_earlier_one) {
    expect_words(HASTY("at('11ms', step_clock(1, '1s')), at('1s', step_clock(0, '1h'))"),
                 "possible cause: the clock of node 1 jumped by 1.00 s", true);
    expect_words(HASTY("at('9ms', pause(2, { lasts = '9ms' })), at('1s', pause(0))"),
                 "possible cause: node 2 was paused from 9.00 ms to 18.0 ms", true);
}

Test (explain_losses, a_crash_is_only_a_possible_cause_if_the_algorithm_can_survive_it) {
    expect_words(RAFT_ALONE("", "links = { latency = '200ms' }, expect = { every_request_answered "
                                "= 'holds' }, faults = { at('1s', request(0, 'APPEND', { value = "
                                "1 })), at(0, crash(2, { lasts = '1ms' })) }"),
                 "possible cause: node 2 crashed", true);
}

#define BULLY_IN_STAR(params)                                                                      \
    "return scenario { nodes = 3, topology = star(), routing = 'shortest', duration = '3s', "      \
    "run = election.bully { terms = true, contest = true, patience = '500ms', announce_every = "   \
    "'100ms', failure_detector = failure_detector.heartbeat { " params " } }, "                    \
    "faults = { at(0, elect(0)), at('1s', crash(2)) } }"

Test (explain_losses, a_crash_that_only_neighbours_can_detect_is_named) {
    expect_words(BULLY_IN_STAR(""), "node 2 is down, but heartbeat on node 1 monitors only", true);
    expect_words(BULLY_IN_STAR("all_nodes = true"), "violated", false);
}

Test (explain_losses, an_instance_is_explained_by_a_loss_of_its_own) {
    expect_words(
        "local a = algorithm { name = 'a', provides = 'commit', promises = { 'termination' }, "
        "requests = { BEGIN = { index = 0 } }, indications = { DECIDED = { index = 0 } }, "
        "messages = { DO = { 'do', index = 0 } }, "
        "on_request = { BEGIN = function(me, m) me:send(all(), 'DO', m) end }, "
        "on_message = { DO = function(me, m) me:indicate('DECIDED', m) end } } "
        "local function begin(i) return at(i * s, request(0, 'BEGIN', { index = i })) end "
        "return scenario { nodes = 2, run = a {}, duration = '4s', "
        "faults = { begin(1), begin(2), begin(3), drop('DO', nth(1)), drop('DO', nth(3)) } }",
        "possible cause: the DO from node 0 to node 1 was lost at 1.00 s; also possible: the DO "
        "from node 0 to node 1 was lost at 3.00 s; node 1 has not decided for index 1",
        true);
}

#define DEAD_LEADER(crash, more)                                                                   \
    "return scenario { nodes = 5, run = election.bully { timeout = '3ms' }, duration = '20ms', "   \
    "settle = '20ms', links = { latency = '1ms' }, expect = { one_leader_per_term = 'holds' }, "   \
    "faults = { at('5ms', " crash "), at('10ms', elect(0)), "                                      \
    "drop('ELECTION', nth(1), { from = 1, to = 4 }), " more " } }"
#define LOST_OK "drop('OK', nth(1), { from = 3, to = 2 })"

Test (explain_losses, a_loss_on_the_way_to_a_node_that_is_down_hides_no_other_loss) {
    expect_words(DEAD_LEADER("crash(4)", LOST_OK), "arrives; OK from node 3 to node 2", true);
    expect_words(DEAD_LEADER("crash(4, { lasts = '8.5ms' })", LOST_OK),
                 "arrives; OK from node 3 to node 2", true);
}

Test (explain_losses, a_loss_counts_if_its_receiver_starts_again_or_has_not_started_yet) {
    expect_words(DEAD_LEADER("crash(4, { lasts = '12ms' })", ""),
                 "arrives; ELECTION from node 1 to node 4", true);
    expect_words(LOCK("token_ring {}", "drop('TOKEN', nth(1))"),
                 "arrives; TOKEN from node 0 to node 1 was lost at 0", true);
}

#define OLD_HOLDER(algorithm, fault)                                                               \
    "return scenario { nodes = 4, run = mutex." algorithm ", settle = '1s', workload = "           \
    "lock_clients { clients = { 1, 2, 3 }, think = '10ms', hold = '5ms', entries = 20 }, "         \
    "faults = { at('13ms', pause(1)), " fault " } }"

Test (explain_losses, a_holder_that_the_lock_has_replaced_does_not_hide_the_cause) {
    expect_words(OLD_HOLDER("coordinator { request_timeout = '10ms', lease = '20ms' }",
                            "at('300ms', crash(0))"),
                 "possible cause: node 0 crashed at 300 ms", true);
    expect_words(OLD_HOLDER(WATCHED("interval = '5ms', timeout = '20ms'"),
                            "drop('REPLY', nth(40))"),
                 "possible cause: the REPLY from node 0 to node 2 was lost", true);
}

#define COPIED(faults)                                                                             \
    "return scenario { nodes = 2, run = mutex.coordinator {}, workload = lock_clients { "          \
    "clients = { 1 }, think = '5ms', hold = '20ms', entries = 2 }, faults = { " faults             \
    ", at('30ms', pause(0)) } }"
#define CUT_AT(time) "at('" time "', cut(0, 1, { lasts = '1ms' }))"

Test (explain_losses, a_message_is_lost_only_if_all_its_copies_are) {
#define COPY "duplicate('GRANT', nth(1), '3ms'), "
    expect_words(COPIED(COPY CUT_AT("9500us")), "was lost", false);
    expect_words(COPIED(COPY CUT_AT("6500us")), "was lost", false);
    expect_words(COPIED(COPY CUT_AT("6500us") ", " CUT_AT("9500us")),
                 "every message arrives; GRANT from node 0 to node 1 was lost at 7.00 ms", true);
}

Test (explain_losses, a_message_arrives_twice_only_if_two_copies_are_not_lost) {
    expect_words(COPIED(COPY CUT_AT("9500us")), "arrives twice", false);
    expect_words(COPIED(COPY CUT_AT("6500us") ", " CUT_AT("9500us")), "arrives twice", false);
    expect_words(COPIED(COPY CUT_AT("9500us") ", duplicate('RELEASE', nth(1))"),
                 "arrives twice; RELEASE from node 1", true);
}

Test (explain_losses, a_grant_without_a_request_does_not_hide_a_lost_request) {
    expect_words("return scenario { nodes = 3, run = mutex.coordinator {}, workload = "
                 "lock_clients { clients = { 1, 2 }, think = '20ms', hold = '5ms', entries = 1 }, "
                 "faults = { drop('REQUEST', nth(1), { from = 2 }), "
                 "duplicate('GRANT', nth(1), '15ms') } }",
                 "the REQUEST from node 2 to node 0 was lost at 20.0 ms; node 1 was granted", true);
}

#define BULLY(params)                                                                              \
    ELECTION("bully { terms = true, patience = '500ms', announce_every = '100ms', " params         \
             "failure_detector = failure_detector.heartbeat {} }",                                 \
             "links = { duplicate = '50%' }, faults = { at('1s', partition({ 2 })) }")

Test (explain_losses, parameters_can_remove_an_assumption_together) {
    expect_words(BULLY("contest = true, "), "every message arrives", false);
    expect_words(BULLY("contest = true, "), "no message arrives twice", false);
    expect_words(BULLY(""), "every message arrives", true);
    expect_words(BULLY(""), "no message arrives twice", true);
}

Test (explain_losses, a_ring_that_is_cut_does_not_lack_an_indication) {
    expect_words(ALONE("election.chang_roberts { patience = '50ms' }",
                       "at('5ms', cut(1, 2)), at('10ms', elect(0))"),
                 "has never indicated", false);
}

Test (explain_losses, a_loss_after_which_all_nodes_agreed_is_not_the_first_cause) {
    static const char cause[] = "possible cause: node 2 crashed at 500 ms";
    expect_words(ALONE("election.bully {}",
                       "at('10ms', elect(0)), drop('OK', nth(1)), at('500ms', crash(2))"),
                 cause, true);
    expect_words(ALONE("election.chang_roberts { patience = '50ms' }",
                       "at('10ms', elect(0)), drop('ELECTED', nth(3)), at('500ms', crash(2))"),
                 cause, true);
}

#define LATE_HOME(faults)                                                                          \
    "return scenario { nodes = 3, resources = 2, late = { 0 }, faults = { " faults " }, "          \
    "run = mutex.chandy_misra_haas { mutex = mutex.coordinator { coordinator = 1 } }, "            \
    "processes = { process(1, function(p) p:lock(0) p:sleep('10ms') p:lock(1) end), "              \
    "process(2, function(p) p:lock(1) p:sleep('10ms') p:lock(0) end) } }"

Test (explain_losses, a_message_to_a_node_that_has_not_joined_is_a_loss) {
    static const char words[] =
        "chandy_misra_haas assumes that every message arrives; WAITS from "
        "node 1 to node 0 was lost at 1.00 ms, because node 0 had not joined";
    expect_words(LATE_HOME("at('30ms', join(0))"), words, true);
    expect_words(LATE_HOME(""), words, true);
    expect_words(LATE_HOME("at(0, join(0)), at('1us', crash(0))"), "every message arrives", false);
}

Test (explain_losses, a_late_node_that_the_lock_can_do_without_follows_the_loss) {
    expect_words("return scenario { nodes = 4, late = { 3 }, run = mutex.suzuki_kasami {}, "
                 "workload = lock_clients { clients = { 1, 2 }, think = '20ms', entries = 4 }, "
                 "faults = { drop('TOKEN', nth(5)) } }",
                 "possible cause: the TOKEN from node 2 to node 1 was lost", true);
}

#define LATE_RECEIVER(faults)                                                                      \
    "return scenario { nodes = 2, duration = '1s', late = { 1 }, run = algorithm { name = 'b', "   \
    "provides = 'broadcast', assumes = { 'reliable' }, promises = { 'reliable_delivery' }, "       \
    "requests = { BROADCAST = { value = 0 } }, indications = { DELIVER = { value = 0 } }, "        \
    "messages = { DATA = { value = 0 } }, on_message = { DATA = function() end }, "                \
    "on_request = { BROADCAST = function(me, m) me:broadcast('DATA', m) end } } {}, "              \
    "faults = { at('1ms', request(0, 'BROADCAST', { value = 1 })), " faults " } }"

Test (explain_losses, an_algorithm_for_crashes_needs_no_node_that_never_joins) {
    expect_words(LATE_RECEIVER(""), "every message arrives", false);
    expect_words(LATE_RECEIVER("at('9ms', join(1))"), "because node 1 had not joined", true);
}

#define LATE_WAITER(post, crashed)                                                                 \
    "return scenario { nodes = 2, run = channel.shared_memory {}, processes = { "                  \
    "process(0, function(p) local s = p:semaphore('s', 0) " post " end), "                         \
    "process(0, { on_recover = true }, function(p) "                                               \
    "local s = p:semaphore('s', 0) p:sleep('10ms') p:wait(s) end) }, "                             \
    "faults = { at('5ms', crash(" crashed ", { lasts = '1ms' })) } }"

Test (explain_losses, a_crash_can_explain_a_later_wait_on_its_own_node) {
    expect_words(LATE_WAITER("p:post(s)", "0"), "possible cause: node 0 crashed at 5.00 ms", true);
    expect_words(LATE_WAITER("", "1"), "possible cause", false);
}

Test (explain_losses, automatic_properties_do_not_hide_a_forgotten_promise) {
    expect_words(COUNTER("", "", ""), "results not checked `promises` or `expect` can name", true);
    expect_words(COUNTER("", "", "expect = { exact_sum = 'any' }"), "results not checked", false);
}

#define TWO_HOLDERS(faults)                                                                        \
    "return scenario { nodes = 5, duration = '2s', run = mutex.coordinator { request_timeout = "   \
    "'10ms', alive_timeout = '50ms' }, workload = lock_clients { clients = { 1, 2, 3, 4 }, "       \
    "hold = '100ms', entries = 1 }, faults = { " faults " } }"

/* The violation is at 62 ms. */
Test (explain_losses, the_part_of_a_fault_after_the_violation_hides_no_cause) {
    const char *losses = TWO_HOLDERS("drop('HOLD', each(), { from = 1, until_ = '70ms' }), "
                                     "drop('WAIT', each(), { to = 4, since = '50ms' })");
    expect_words(losses, "expires; possible cause: HOLD from node 1 to node 0", true);
    expect_words(losses, "lost at 51.0 ms, the first of 2 losses", true);
    expect_words(TWO_HOLDERS("delay('HOLD', each(), '80ms', { from = 1, until_ = '70ms' }), "
                             "at('61ms', pause(3, { lasts = '700ms' }))"),
                 "the slowest message took 81.0 ms", true);
}

Test (explain_losses, the_crash_of_a_node_without_messages_does_not_date_the_violation) {
    outcome o =
        perform("return scenario { nodes = 4, run = mutex.coordinator {}, duration = '5s', "
                "workload = lock_clients { clients = { 1, 2 }, hold = '100ms', think = '10ms' }, "
                "faults = { at('50ms', crash(0, { lasts = '10ms' })), "
                "at('4s', crash(3, { lasts = '5ms' })) } }",
                1, NULL);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.at, 50 * DASIM_MS);
    outcome_clear(&o);
}

#define BEST_EFFORT(faults)                                                                        \
    "local b = algorithm { name = 'b', promises = { 'reliable_delivery' }, "                       \
    "provides = 'broadcast', requests = { BROADCAST = { value = 0 } }, "                           \
    "indications = { DELIVER = { value = 0 } }, messages = { DATA = { value = 0 } }, "             \
    "on_request = { BROADCAST = function(me, m) me:broadcast('DATA', m) end }, "                   \
    "on_message = { DATA = function(me, m) me:indicate('DELIVER', m) end } } "                     \
    "return scenario { nodes = 3, run = b {}, duration = '1s', faults = { " faults " } }"

Test (explain_losses, a_crash_is_only_a_possible_cause_of_a_missing_delivery) {
    expect_words(BEST_EFFORT("at(0, crash(2)), at('1ms', request(0, 'BROADCAST', { value = 7 }))"),
                 "possible cause: node 2 crashed at 0; node 0 has never delivered 7", true);
}

Test (explain_losses, a_crash_within_a_broadcast_comes_before_a_later_one) {
    outcome o =
        perform(BEST_EFFORT(
                    "at('1ms', crash(0, { after_sends = 1, immediately = true, lasts = '5ms' }), "
                    "request(0, 'BROADCAST', { value = 7 })), at('9ms', crash(0, { lasts = '5ms' "
                    "}), request(1, 'BROADCAST', { value = 8 }))"),
                1, NULL);
    cr_expect_eq(verdict_of(&o, "reliable_delivery")->finding.at, DASIM_MS);
    outcome_clear(&o);
}

Test (explain_losses, a_crash_within_another_broadcast_hides_no_loss) {
    expect_words(BEST_EFFORT("at(0, cut(0, 1)), at('1ms', request(0, 'BROADCAST', { value = 7 }), "
                             "crash(2, { after_sends = 0, immediately = true }), request(2, "
                             "'BROADCAST', { value = 8 }))"),
                 "possible cause: the DATA from node 0 to node 1 was lost", true);
}

Test (explain_losses, a_harmless_first_crash_does_not_hide_a_later_one) {
    expect_words(LOCK("coordinator {}", "at('1ms', crash(2, { lasts = '1ms' })), "
                                        "at('70ms', crash(0, { lasts = '1ms' }))"),
                 "no node crashes; node 2 crashed at 1.00 ms, node 0 at 70.0 ms", true);
}

/* Node 1 reads and never releases, node 2 reads for a while, and node 3 wants to write. */
#define READERS(faults)                                                                            \
    "return scenario { nodes = 4, run = mutex.read_write {}, faults = { " faults                   \
    " }, processes = { "                                                                           \
    "process(1, function(p) p:lock(0, { shared = true }) p:sleep('20ms') end), "                   \
    "process(2, function(p) p:sleep('5ms') p:lock(0, { shared = true }) p:unlock(0) end), "        \
    "process(3, function(p) p:sleep('30ms') p:lock(0) p:unlock(0) end) } }"

Test (explain_losses, a_second_reader_does_not_hide_the_one_that_keeps_the_resource) {
    expect_words(READERS("duplicate('GRANT', nth(2), '10ms')"), "node 1 has held resource 0 since",
                 true);
    expect_words(READERS("at('3ms', crash(1)), at('25ms', crash(2))"),
                 "possible cause: node 1 crashed at 3.00 ms while it held resource 0", true);
}

#define ON_A_MILLISECOND(keys, faults)                                                             \
    "return scenario { links = { latency = '1ms' }, duration = '1s', " keys ", faults = { " faults \
    " } }"

Test (explain_losses, a_later_overtaking_does_not_hide_one_that_arrives_after_it) {
    expect_words(
        ON_A_MILLISECOND(
            "nodes = 3, run = mutex.lamport {}, workload = lock_clients { clients = { 0, 1 }, "
            "entries = 10, think = '20ms', hold = '10ms', except = { [1] = { start = '2ms' } } }",
            "delay('REQUEST', nth(1), '500ms', { from = 0, to = 1 }), "
            "delay('RELEASE', nth(1), '60ms', { since = '200ms', from = 1, to = 2 })"),
        "REQUEST from node 0 to node 1 was overtaken", true);
}

Test (explain_losses, a_harmless_first_duplicate_does_not_hide_a_later_one) {
    expect_words(ON_A_MILLISECOND("nodes = 3, run = mutex.token_ring {}, workload = lock_clients { "
                                  "think = '1ms', hold = '5ms' }",
                                  "duplicate('TOKEN', nth(1), '900ms'), duplicate('TOKEN', nth(1), "
                                  "'8ms', { since = '500ms' })"),
                 "was duplicated at 505 ms", true);
}

Test (explain_losses, a_crash_after_a_grant_without_a_request_is_only_a_possible_cause) {
    expect_words(
        "return scenario { nodes = 4, run = mutex.read_write {}, workload = lock_clients { "
        "think = exponential('60ms'), hold = '5ms', shared = '50%', entries = 20 }, faults = { "
        "at('475.5ms', crash(2, { lasts = '40ms', stable = 'lost' })), "
        "duplicate('REQUEST', nth(1), '150ms', { since = '163ms' }) } }",
        "possible cause: node 2 crashed", true);
}

Test (explain_losses, the_partition_that_isolates_a_client_of_a_log_comes_before_other_losses) {
    expect_words(
        ON_A_MILLISECOND("nodes = 5, run = memory." RAFT
                         ", workload = memory_clients { think = '50ms', writes = '50%' }",
                         "at('600ms', partition({ 4 })), drop('ACK', nth(1), { since = '800ms' })"),
        "also possible: the ACK", true);
}

Test (explain_losses, the_crash_of_a_holder_does_not_hide_its_earlier_deadlock) {
    expect_words("return scenario { nodes = 3, resources = 2, run = mutex.coordinator {}, workload "
                 "= lock_clients { clients = { 1, 2 }, together = 2, hold = '5ms', entries = 1 }, "
                 "faults = { at('5s', crash(1)) } }",
                 "since 2.00 ms; node 1 was in a deadlock from 2.00 ms until its crash", true);
}

Test (explain_losses, a_later_partition_does_not_make_a_harmless_cut_a_cause) {
    expect_words(
        "return scenario { nodes = 4, run = mutex.token_ring {}, "
        "workload = lock_clients { think = '10ms', hold = '5ms', entries = 10 }, faults = { "
        "at('10ms', cut(1, 3, { lasts = '5ms' })), at('100ms', partition({ 0, 1 })) } }",
        "also possible", false);
}

Test (explain_losses, a_grant_is_progress_even_if_its_entry_is_never_completed) {
    expect_words(
        "return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '10ms' }, "
        "workload = lock_clients { clients = { 1, 2 }, think = '100s', entries = 1, hold = "
        "'5ms' }, faults = { when('GRANT', nth(1), crash(receiver())) } }",
        "no client has made progress since 100 s", true);
}

/* With these seeds, a heartbeat is in flight at the end. */
Test (explain_losses, no_node_catches_up_with_a_log_that_all_have_committed) {
    for (uint64_t seed = 20; seed <= 22; seed++) {
        outcome o = perform("return scenario { nodes = 3, run = memory.replicated { log = log.raft "
                            "{ repeat_every = 0 } }, links = { latency = uniform('1ms', '8ms') }, "
                            "workload = memory_clients { think = '10ms', accesses = 50, writes = "
                            "'50%' }, faults = { drop('COMMAND', nth(3)) } }",
                            seed, NULL);
        cr_expect_eq(verdict_of(&o, "every_access_completed")->finding.verdict, VERDICT_VIOLATED);
        outcome_clear(&o);
    }
}

Test (explain_losses, a_pause_that_only_the_log_misses_comes_before_an_old_crash) {
    expect_words(ON_RAFT("{ 0 }", "at('100ms', crash(2, { lasts = '1ms' })), "
                                  "at('500ms', pause(1), pause(2))"),
                 ": possible cause: node 1 was paused at 500 ms", true);
}

Test (explain_losses, a_stop_that_does_not_change_the_majority_is_not_the_first_cause) {
#define SPLIT_OFF(stop)                                                                            \
    "return scenario { nodes = 5, run = memory." RAFT                                              \
    ", duration = '2s', workload = memory_clients { "                                              \
    "clients = { 0 }, think = '10ms' }, faults = { at('500ms', partition({ 0 }, { 1, 2, 3, 4 "     \
    "})), "                                                                                        \
    "at('1500ms', " stop ") } }"
    expect_words(SPLIT_OFF("pause(3)"), ": possible cause: the network was split", true);
    expect_words(SPLIT_OFF("crash(3)"), ": possible cause: the network was split", true);
    expect_words(ON_RAFT("{ 0 }",
                         "at('500ms', pause(1), pause(2)), at('1500ms', partition({ 0 }))"),
                 ": possible cause: node 1 was paused at 500 ms", true);
}

/* Node 1 has handled its last old message at 11 s, and grants the lock after a lease, at 12.4 s. */
Test (explain_losses, a_timeout_that_follows_a_long_queue_can_end_a_wait) {
    outcome o = perform(
        "return scenario { nodes = 3, duration = '2s', run = mutex.coordinator { "
        "request_timeout = '50ms', lease = '300ms', epochs = true, fencing = true, election = "
        "election.bully { terms = true, contest = true, patience = '500ms', announce_every = "
        "'100ms' } }, "
        "workload = lock_clients { think = exponential('50ms'), hold = '5ms' }, "
        "faults = { at('300ms', partition({ 2 }), slow(1, '100ms')) } }",
        3, NULL);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_INCONCLUSIVE);
    outcome_clear(&o);
}

Test (explain_losses, disks_that_are_slower_than_each_election_are_no_short_settle) {
    expect_words("return scenario { nodes = 3, run = memory." RAFT
                 ", duration = '3s', settle = '200s', "
                 "workload = memory_clients { think = '10ms' }, "
                 "faults = { at('2s', disk(all(), { slow = '400ms' })) } }",
                 "nodes or disks have been busy", true);
}

Test (explain_losses, no_cause_is_named_twice) {
    static const char text[] =
        "return scenario { nodes = 3, duration = '2s', run = memory." RAFT ", "
        "workload = memory_clients { think = '20ms', writes = '30%' }, "
        "faults = { drop('ACK', each(), { to = leader() }) } }";
    expect_words(text, "possible cause: the ACK from node 0 to node 1 was lost at 181 ms", true);
    expect_words(text, "also possible: the ACK from node 0 to node 1 was lost at 181 ms", false);
}

Test (explain_losses, a_crash_is_not_blamed_while_a_disk_is_full) {
    static const char text[] = ON_RAFT("{ 0 }", "at('50ms', crash(2, { lasts = '10ms' })), "
                                                "at('300ms', disk(0, { full = true }))");
    expect_words(text, "node 0 still cannot write to its disk", true);
    expect_words(text, "survives crashes only under the conditions", false);
    expect_words(ON_RAFT("{ 0 }", "at('300ms', crash(1), crash(2), disk(0, { full = true }))"),
                 "survives crashes only under the conditions", true);
}
