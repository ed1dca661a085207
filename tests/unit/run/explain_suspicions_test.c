/* What the summary and the JSON object say about failure detectors and their wrong suspicions. */
#include "explanations.h"

Test (explain_suspicions, a_crashed_relay_is_named_as_the_reason_of_a_suspicion) {
    expect_words(
        "return scenario { nodes = 5, topology = ring(), routing = 'shortest', run = "
        "election.bully { failure_detector = failure_detector.heartbeat { all_nodes = true "
        "} }, duration = '3s', faults = { at(0, elect(0)), at('1s', crash(4)) } }",
        "a node on its fixed route was down", true);
}

Test (explain_suspicions, a_heartbeat_of_a_leader_must_be_shorter_than_the_timeout) {
    expect_words(RAFT_ALONE("heartbeat = '400ms'", ""), "longer than its `heartbeat` of 400 ms",
                 true);
    expect_words(RAFT_ALONE("heartbeat = '400ms'", ""), "has changed its leader", false);
    expect_words(RAFT_ALONE("heartbeat = 0", ""), "`heartbeat` of raft is 0", true);
    expect_words(RAFT_ALONE("", "faults = { at('1s', crash(leader())) }"), "check the timeout",
                 false);
}

Test (explain_suspicions, lost_heartbeats_do_not_hide_a_paused_leader) {
    expect_words(ELECTION("bully { failure_detector = failure_detector.heartbeat {} }",
                          "links = { loss = '2%' }, faults = { at('500ms', pause(2)) }"),
                 "possible cause: node 2 was paused at 500 ms; node 0 names", true);
}

#define BEATS(params, rest)                                                                        \
    "return scenario { nodes = 3, duration = '5s', run = election.bully { timeout = '1s', "        \
    "failure_detector = failure_detector.heartbeat { " params " } }, " rest " }"

Test (explain_suspicions, a_failure_detector_is_judged_by_its_interval_and_its_mistakes) {
    static const char right[] =
        BEATS("", "links = { latency = '120ms' }, faults = { at('1s', crash(2)), "
                  "at('1.8s', crash(1)), at(0, set_drift(0, '-50%')) }");
    expect_words(right, "agreement_on_leader violated", true);
    expect_words(right, "heartbeat assumes", false);
    expect_words("return scenario { nodes = 3, duration = '3s', run = election.chang_roberts { "
                 "failure_detector = failure_detector.heartbeat { interval = '100ms', timeout = "
                 "'120ms' } }, faults = { at(0, elect(0)), at('1s', set_drift(2, '-30%')) } }",
                 "interval to 143 ms, and a timeout is 120 ms with an interval of 100 ms", true);
    expect_words("return scenario { nodes = 3, run = mutex.ricart_agrawala { failure_detector = "
                 "failure_detector.heartbeat { timeout = '60ms' } }, links = { latency = "
                 "uniform('1ms', '25ms'), fifo = true }, workload = lock_clients { think = "
                 "exponential('10ms'), hold = '15ms', entries = 20 } }",
                 "messages took from", true);
    expect_words(BEATS("interval = '200ms', timeout = '100ms'", "faults = {}"),
                 "its timeout is 100 ms, but must be longer than its `interval` of 200 ms", true);
}

Test (explain_suspicions, a_failure_detector_with_answers_is_judged_by_their_time) {
    expect_words("local ping = algorithm { name = 'ping', provides = 'failure_detector', assumes = "
                 "{ 'timely' }, messages = { PING = '?', PONG = '!' }, on_boot = function(me) "
                 "me:broadcast('PING') me:arm('late', '1ms') end, on_message = { PING = "
                 "function(me, m) me:send(m.from, 'PONG') end, PONG = function() end }, on_timer = "
                 "{ late = function(me) me:indicate('SUSPECT', { peer = 1 - me.id }) end } } "
                 "return scenario { nodes = 2, run = mutex.ricart_agrawala { failure_detector = "
                 "ping {} }, links = { latency = '6ms' }, workload = lock_clients { hold = '15ms', "
                 "entries = 1 } }",
                 "ping assumes that a message and its answer", true);
}

Test (explain_suspicions, wrong_suspicions_of_a_detector_alone_are_counted) {
    expect_words(ALONE("failure_detector.heartbeat {}", "at('100ms', partition({ 2 }))"),
                 "heartbeat has suspected a node that was up 4 times", true);
    expect_words(ALONE("failure_detector.heartbeat {}",
                       "at('100ms', pause(2, { lasts = '500ms' }))"),
                 "times, first node 2 on node", true);
    expect_words(ALONE("failure_detector.heartbeat {}", "at('100ms', crash(2))"),
                 "wrong suspicions", false);
}

Test (explain_suspicions, the_latest_wrong_suspicions_before_the_violation_are_named) {
    static const char text[] =
        TRUSTING("4", "at('100ms', cut(2, 3, { lasts = '300ms' })), "
                      "at('2s', cut(0, 1, { both = true, lasts = '500ms' })), "
                      "at('2600ms', cut(3, 2, { lasts = '300ms' }))");
    expect_words(text,
                 "at 2.15 s, although that node was up; before that, node 0 suspected node 1 at "
                 "2.15 s, and node 3 suspected node 2 at 251 ms",
                 true);
    expect_words(text, "node 2 suspected node 3", false);
}

Test (explain_suspicions, the_suspicion_that_has_led_to_the_violation_comes_first) {
    static const char text[] =
        "return scenario { nodes = 4, duration = '3s', expect = { one_leader_per_term = 'holds' }, "
        "run = election.bully { failure_detector = failure_detector.heartbeat {} }, faults = { "
        "at('1s', cut(3, 2, { lasts = '500ms' })), "
        "drop('HEARTBEAT', nth(22, 5), { from = 0, to = 3 }) } }";
    expect_words(text,
                 "heartbeat on node 2 suspected node 3 at 1.15 s, although that node was up; "
                 "possible cause: HEARTBEAT from node 3 to node 2 was lost",
                 true);
    expect_words(text, "; later, node 3 suspected node 0 at 1.20 s", true);
}

Test (explain_suspicions, the_lost_heartbeats_before_a_wrong_suspicion_are_named) {
    expect_words(TRUSTING("2", BRIEF_SPLIT),
                 "heartbeat can fail if messages are lost until a timeout expires; possible cause: "
                 "HEARTBEAT from node 0 to node 1 was lost at 250 ms",
                 true);
    expect_words(
        TRUSTING("2", "at('1s', partition({ 0 }, { lasts = '500ms' })), drop('HEARTBEAT', nth(1))"),
        "also possible", false);
}

Test (explain_suspicions, only_the_losses_within_the_timeout_explain_a_suspicion) {
    expect_words(BEATING("35ms", "lose(2), lose(4), lose(6), lose(8, 3)"),
                 "lost at 70.0 ms, the first of 3 losses within the timeout that expired at 96.0",
                 true);
    expect_words(BEATING("35ms", "lose(5, 3), lose(9, 20)"),
                 "lost at 40.0 ms, the first of 3 losses", true);
}

Test (explain_suspicions, a_loss_counts_at_the_time_at_which_the_heartbeat_was_due) {
    static const char text[] =
        "return scenario { nodes = 2, links = { latency = '14ms' }, duration = '1s',\n"
        "run = mutex.ricart_agrawala { failure_detector = failure_detector.heartbeat {\n"
        "interval = '10ms', timeout = '16ms' } },\n"
        "workload = lock_clients { think = '1ms', hold = '200ms', entries = 1 },\n"
        "faults = { drop('HEARTBEAT', nth(6), { from = 0, to = 1 }) } }";
    expect_words(text, "lost at 50.0 ms", true);
}

Test (explain_suspicions, a_pause_of_the_suspected_node_hides_no_other_cause) {
    expect_words(BEATING("35ms", "lose(5, 20), at('65ms', pause(0, { lasts = '2ms' }))"),
                 "lost at 40.0 ms, the first of 3 losses", true);
    expect_words(BEATING("35ms", "lose(5), at('45ms', pause(0, { lasts = '22ms' }))"),
                 "lost at 40.0 ms", true);
    expect_words(BEATING("15ms", "at(0, set_drift(0, '-50%')), "
                                 "at('15ms', pause(0, { lasts = '2ms' }))"),
                 "slow clock of node 0", true);
}

/* These algorithms ignore RESTORE, so a wrong suspicion lasts. Node 2 is the right leader, and the
 * lock asks it. */
#define UNFORGIVING(algorithm, more)                                                               \
    "return scenario { nodes = 3, duration = '1s', settle = '1s', " more ", run = algorithm { "    \
    "name = 'own', uses = { 'failure_detector' }, " algorithm                                      \
    " } { failure_detector = failure_detector.heartbeat {} } }"
#define OWN_ELECTION                                                                               \
    "provides = 'election', promises = { 'agreement_on_leader' }, "                                \
    "on_boot = function(me) me:indicate('LEADER', { leader = 2 }) end, "                           \
    "on_request = { ELECT = function() end }, on_indication = { RESTORE = function() end, "        \
    "SUSPECT = function(me, m) if m.peer == 2 then me:indicate('LEADER', { leader = 1 }) end end " \
    "}"
#define OWN_LOCK                                                                                   \
    "provides = 'mutex', promises = { 'every_request_granted' }, state = { waits = false }, "      \
    "on_request = { RELEASE = function() end, ACQUIRE = function(me, m) "                          \
    "if not me.waits then me:indicate('GRANTED', { resource = m.resource }) end end }, "           \
    "on_indication = { RESTORE = function() end, "                                                 \
    "SUSPECT = function(me, m) me.waits = me.waits or m.peer == 2 end }"
#define HARMLESS_CRASH "at('100ms', crash(0, { lasts = '20ms' })), "
#define LEADER_SPLIT "at('300ms', partition({ 2 }, { lasts = '300ms' })), "

Test (explain_suspicions, a_fault_that_has_lost_only_heartbeats_is_a_possible_cause) {
    expect_words(UNFORGIVING(OWN_ELECTION, "faults = { " HARMLESS_CRASH LEADER_SPLIT "}"),
                 "possible cause: the network was split at 300 ms; also possible: node 0 crashed",
                 true);
    expect_words(UNFORGIVING(OWN_ELECTION,
                             "faults = { at('300ms', cut(2, 1, { lasts = '300ms' })), "
                             "at('800ms', partition({ 0 }, { lasts = '60ms' })) }"),
                 "possible cause: the link from node 2 to node 1 was cut at 300 ms", true);
    expect_words(UNFORGIVING(OWN_ELECTION,
                             "faults = { at('300ms', cut(2, 1, { lasts = '300ms' })), "
                             "at('800ms', partition({ 0 }, { lasts = '60ms' })) }"),
                 "was split", false);
    expect_words(UNFORGIVING(OWN_ELECTION, "late = { 2 }, faults = { at('300ms', join(2)) }"),
                 "possible cause: node 2 had not joined and missed a message", true);
    expect_words(UNFORGIVING(OWN_LOCK, "workload = lock_clients { clients = { 1 }, think = '70ms' "
                                       "}, faults = { " HARMLESS_CRASH LEADER_SPLIT "}"),
                 "the network was split at 300 ms", true);
}

Test (explain_suspicions, a_wrong_suspicion_before_a_wait_names_its_lost_heartbeats) {
    expect_words(UNFORGIVING(OWN_ELECTION, "faults = { " LEADER_SPLIT "}"),
                 "; possible cause: HEARTBEAT from node 2 to node 1 was lost at 3", true);
}

Test (explain_suspicions, a_harmless_suspicion_does_not_hide_that_of_a_paused_node) {
    expect_words("return scenario { nodes = 3, duration = '2s', run = algorithm { name = 'a', "
                 "provides = 'commit', uses = { 'failure_detector' }, promises = { 'agreement' }, "
                 "requests = { BEGIN = {} }, indications = { DECIDE = { value = 0 } }, "
                 "on_request = { BEGIN = function(me) me:indicate('DECIDE', { value = 1 }) end }, "
                 "on_indication = { RESTORE = function() end, SUSPECT = function(me, m) "
                 "if m.peer == 0 then me:indicate('DECIDE') end end } } "
                 "{ failure_detector = failure_detector.heartbeat {} }, faults = { "
                 "at(0, request(0, 'BEGIN')), at('100ms', cut(1, 2, { lasts = '300ms' })), "
                 "at('1s', pause(0, { lasts = '300ms' })) } }",
                 "suspected node 0 at 1.15 s, although that node was only paused", true);
}

/* The late heartbeat has been in flight for only 11 ms when node 1 suspects node 0. */
Test (explain_suspicions, a_far_node_does_not_hide_a_late_heartbeat) {
    expect_words(
        "return scenario { nodes = 3, duration = '10s', run = mutex.ricart_agrawala { "
        "failure_detector = failure_detector.heartbeat { interval = '40ms', timeout = '50ms' } }, "
        "links = { latency = '1ms', link(2, any(), { latency = '30ms', both = true }) }, "
        "workload = lock_clients { clients = { 0, 1 }, start = '100ms', think = '1ms', hold = "
        "'500ms', entries = 1 }, "
        "faults = { delay('HEARTBEAT', nth(8), '300ms', { from = 0, to = 1 }) } }",
        "the slowest message took 301 ms", true);
}

Test (explain_suspicions, the_first_wrong_suspicion_can_be_that_of_a_paused_node) {
    expect_words(BULLY_WITH("at('100ms', pause(0, { lasts = '300ms' }))"),
                 "the first wrong suspicion was at 251 ms", true);
}

Test (explain_suspicions, a_detector_that_lacks_links_needs_routing) {
    expect_words("return scenario { nodes = 3, topology = line(), duration = '1s', "
                 "run = failure_detector.heartbeat { all_nodes = true } }",
                 "to which it has no link: set routing", true);
}

Test (explain_suspicions, a_detector_that_suspects_its_own_node_lacks_no_link) {
    expect_words("return scenario { nodes = 2, duration = '1s', run = algorithm { name = 'a', "
                 "provides = 'failure_detector', on_boot = function(me) "
                 "me:indicate('SUSPECT', { peer = me.id }) end } {} }",
                 "so it suspects its own node", true);
}

/* Each node decides its own value. */
#define WRONG_ABOVE_DETECTOR(faults)                                                               \
    "return scenario { nodes = 2, duration = '1s', links = { latency = '20ms' }, run = algorithm " \
    "{ name = 'a', provides = 'consensus', uses = { 'failure_detector' }, promises = { "           \
    "'agreement' }, assumes = { 'timely' }, requests = { PROPOSE = {} }, indications = { DECIDE "  \
    "= { value = 0 } }, on_request = { PROPOSE = function(me) me:indicate('DECIDE', { value = "    \
    "me.id }) end }, on_indication = { SUSPECT = function() end, RESTORE = function() end } "      \
    "} { failure_detector = failure_detector.heartbeat {} }, faults = { "                          \
    "at('900ms', request(0, 'PROPOSE'), request(1, 'PROPOSE')), " faults " } }"

Test (explain_suspicions, an_algorithm_without_timers_has_the_timeouts_of_its_detector) {
    expect_words(WRONG_ABOVE_DETECTOR(""), "a assumes that", false);
    expect_words(WRONG_ABOVE_DETECTOR("at('100ms', pause(0, { lasts = '300ms' }))"),
                 "a assumes that", true);
}

Test (explain_suspicions, the_count_says_that_it_includes_the_time_that_a_property_adds) {
    expect_words("property('p', 'is true', function() end) " ALONE("failure_detector.heartbeat {}",
                                                                   "at('100ms', partition({ 2 }))"),
                 "4 times in the whole run", true);
}

#define PAUSED_BULLY(faults)                                                                       \
    "return scenario { nodes = 2, duration = '1s', links = { latency = '2ms' }, run = "            \
    "election.bully { timeout = '20ms', failure_detector = failure_detector.heartbeat { "          \
    "interval = '20ms', timeout = '50ms' } }, expect = { one_leader_per_term = 'holds' }, "        \
    "faults = { " faults " } }"

Test (explain_suspicions, a_message_that_waits_for_the_end_of_a_harmless_pause_is_not_slow) {
    expect_words(PAUSED_BULLY("at('100ms', pause(0, { lasts = '200ms' })), at('110ms', elect(0)), "
                              "at('200ms', partition({ 0 }, { 1 }))"),
                 "the slowest message", false);
}

Test (explain_suspicions, losses_count_only_until_the_timer_of_a_paused_node_is_due) {
#define CUT_IN_PAUSE                                                                               \
    "at('85ms', pause(0, { lasts = '300ms' })), at('350ms', cut(1, 0, { lasts = '100ms' }))"
    expect_words(PAUSED_BULLY(CUT_IN_PAUSE), "HEARTBEAT from node 1", false);
    expect_words(PAUSED_BULLY("at('50ms', cut(1, 0, { lasts = '60ms' })), " CUT_IN_PAUSE),
                 "HEARTBEAT from node 1 to node 0 was lost at 60.0 ms", true);
}

Test (explain_suspicions, the_first_lost_heartbeat_is_one_that_has_led_to_the_violation) {
    expect_words("return scenario { nodes = 5, run = mutex." WATCHED(
                     "") ", duration = '1s', "
                         "links = { uplink = '1Mbit/s', header = '40B', queue = '0B' }, "
                         "workload = lock_clients { hold = '50ms', entries = 5 } }",
                 "expires; possible cause: HEARTBEAT from node 4 to node 3 was lost", true);
}

Test (explain_suspicions, a_missing_link_is_named_as_the_reason_of_a_suspicion) {
    expect_words("local a = algorithm { name = 'a', provides = 'election', "
                 "uses = { 'failure_detector' }, promises = { 'agreement_on_leader' }, "
                 "on_request = { ELECT = function() end }, "
                 "on_indication = { RESTORE = function() end, "
                 "SUSPECT = function(me) me:indicate('LEADER', { leader = me.id }) end } } "
                 "return scenario { nodes = 3, topology = line(), duration = '1s', run = a { "
                 "failure_detector = failure_detector.heartbeat { all_nodes = true } } }",
                 "no link joins them", true);
}
