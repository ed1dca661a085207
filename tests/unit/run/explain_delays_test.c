/* What the summary and the JSON object say about slow messages, pauses and timeouts. */
#include "explanations.h"

Test (explain_delays, a_message_that_is_too_slow_for_the_run_is_a_cause) {
    static const char late_hold[] =
        "return scenario { nodes = 3, faults = { delay('HOLD', each(), '300ms') }, "
        "run = mutex.coordinator { request_timeout = '20ms', alive_timeout = '100ms' }, "
        "workload = lock_clients { clients = { 1, 2 }, hold = '150ms', entries = 1 } }";
    expect_words(late_hold, "possible cause: the HOLD from node ", true);
    expect_words(late_hold, "no known cause", false);
}

Test (explain_delays, a_harmless_slow_node_hides_no_earlier_one) {
    expect_words(LOCK(WATCHED(""), "at('1ms', slow(1, '300ms')), at('20ms', slow(0, '1us'))"),
                 "node 1 became slow at 1.00 ms", true);
}

#define BEATS_AND(faults)                                                                          \
    "return scenario { nodes = 4, duration = '1s', run = algorithm { name = 'a', "                 \
    "provides = 'broadcast', promises = { 'reliable_delivery' }, "                                 \
    "requests = { BROADCAST = { value = 0 } }, indications = { DELIVER = { value = 0 } }, "        \
    "messages = { DATA = { value = 0 }, ALIVE = {} }, "                                            \
    "on_boot = function(me) me:arm('beat', '50ms') end, "                                          \
    "on_timer = { beat = function(me) me:broadcast('ALIVE') me:arm('beat', '50ms') end }, "        \
    "on_request = { BROADCAST = function(me, m) me:send(all(), 'DATA', m) end }, on_message = { "  \
    "DATA = function(me, m) me:indicate('DELIVER', m) end, ALIVE = function() end } } {}, "        \
    "faults = { at('1ms', request(0, 'BROADCAST', { value = 7 })), " faults " } }"

Test (explain_delays, a_message_that_is_older_than_thousands_of_others_is_still_named) {
    const char *text =
        BEATS_AND("delay('DATA', nth(1), '300s'), at('500ms', crash(2, { lasts = '1ms' }))");
    expect_words(text, "old message the DATA from node 0 to node 1", true);
    expect_words(text, "possible cause: node 2 crashed at 500 ms", true);
    expect_words(BEATS_AND("drop('DATA', nth(1))"), "old message", false);
}

Test (explain_delays, all_timeouts_are_named_if_they_differ) {
    expect_words(LOCK("coordinator { request_timeout = '5ms', alive_timeout = '20ms', "
                      "lease = '80ms' }",
                      "at('70ms', pause(1, { lasts = '100ms' }))"),
                 "the timeouts are 20.0 ms (`alive_timeout`) and 80.0 ms (`lease`)", true);
}

#define LOSSY(faults)                                                                              \
    "return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '10ms' }, "          \
    "links = { latency = '1ms', loss = '10%' }, settle = '2s', workload = lock_clients { "         \
    "clients = { 1, 2 }, think = '3ms', hold = '8ms', entries = 3 }, faults = { " faults " } }"

Test (explain_delays, a_message_that_is_not_delivered_yet_ends_a_row_of_losses) {
    expect_words(LOSSY("at('20ms', pause(0))"), "has lost every", false);
    expect_words(LOSSY("at('20ms', pause(0)), at('1s', set_links({ loss = '100%' }))"),
                 "has lost every REQUEST since 993 ms (201 in a row)", true);
    expect_words(LOSSY("at('20ms', pause(0)), at('1s', set_links({ loss = '100%' })), "
                       "at('2s', set_links({ loss = '0%' }))"),
                 "has lost every", false);
}

Test (explain_delays, a_delayed_message_that_is_still_in_flight_is_named) {
    expect_words(LOCK("coordinator {}", "delay('GRANT', nth(1), '100000h')"),
                 "the GRANT from node 0 to node 1 was sent at 55.0 ms and is not delivered yet; ",
                 true);
    expect_words(LOCK("coordinator {}", "drop('GRANT', nth(1))"), "not delivered", false);
    expect_words(LOCK("coordinator {}", "at('1ms', pause(0))"), "not delivered", false);
}

Test (explain_delays, the_rule_for_a_timeout_is_named_if_it_has_expired_before_a_violation) {
    expect_words(LOCK("token_ring { regenerate = '30ms' }", ""),
                 "`regenerate` of token_ring is 30.0 ms, and must be longer than two rounds", true);
    expect_words(LOCK("suzuki_kasami { regenerate = '30ms' }", ""),
                 "is 30.0 ms, and must be longer than any waiting time\"", true);
    expect_words(LOCK("token_ring { regenerate = '1s' }", ""), "must be longer", false);
    expect_words(LOCK("suzuki_kasami { regenerate = '1h' }", "duplicate('TOKEN', nth(1))"),
                 "must be longer", false);
}

#define SPLIT(time) "at('" time "', partition({ 0 }, { 1, 2 }))"

Test (explain_delays, no_timeout_is_long_enough_for_a_fault_that_never_ends) {
    expect_words(LOCK("suzuki_kasami { regenerate = '1s' }", SPLIT("5ms")), "both hold", true);
    expect_words(LOCK("suzuki_kasami { regenerate = '1s' }", SPLIT("5ms")), "long enough", true);
    expect_words(LOCK("token_ring { regenerate = '100ms' }", SPLIT("5ms")), "long enough", true);
    expect_words(LOCK("token_ring { regenerate = '30ms' }", SPLIT("200ms")), "long enough", false);
    expect_words(LOCK("maekawa { vote_timeout = '1s' }", "at('5ms', crash(2))"), "must be longer",
                 false);
    expect_words(LOCK("token_ring { regenerate = '30ms' }", SPLIT("200ms")), "must be longer",
                 true);
}

#define LATE_ARRIVAL(delay)                                                                        \
    "local function deliver(me) me:indicate('DELIVER') end\n"                                      \
    "local a = algorithm { name = 'a', provides = 'broadcast', messages = { M = 'news' }, "        \
    "promises = { 'reliable_delivery' }, requests = { BROADCAST = { value = 0 } }, "               \
    "indications = { DELIVER = { value = 0 } }, on_message = { M = deliver }, "                    \
    "on_request = { BROADCAST = function(me) me:broadcast('M') deliver(me) end } }\n"              \
    "return scenario { nodes = 3, run = a {}, duration = '20s', links = { latency = '1s' }, "      \
    "faults = { at(0, request(0, 'BROADCAST')), delay('M', nth(1), '" delay "') } }"

Test (explain_delays, the_longest_delay_is_named_if_it_ends_after_the_duration) {
    expect_words(LATE_ARRIVAL("30s"), "not counted a message delay of 31.0 s: ", true);
    expect_words(LATE_ARRIVAL("10s"), "not counted", false);
}

Test (explain_delays, a_short_timeout_is_named_before_a_long_one) {
    expect_words(
        "return scenario { nodes = 3, run = election.bully { timeout = '12ms' }, "
        "links = { latency = '5ms' }, duration = '1s', faults = { at(0, set_drift(0, '40%'), "
        "set_drift(1, '-40%')), at('10ms', crash(2)), at('100ms', elect(0)) }, "
        "expect = { one_leader_per_term = 'holds' } }",
        "; also possible: the slow clock of node 1", true);
}

Test (explain_delays, a_slow_message_after_the_violation_is_not_named) {
    expect_words("return scenario { nodes = 3, run = election.bully { timeout = '5ms' }, "
                 "links = { latency = '10ms' }, duration = '2s', faults = { at('1ms', elect(0)), "
                 "at('1s', set_links({ latency = '70ms' }), elect(1)) }, "
                 "expect = { one_leader_per_term = 'holds' } }",
                 "the slowest message took 10.0 ms", true);
}

/* Each node decides its own value: at the answer, or at its timeout if that is earlier. */
#define SELFISH(timeout)                                                                           \
    "local function decide(me) me:disarm('t') me:indicate('DECIDE', { value = me.id }) end "       \
    "local a = algorithm { name = 'a', provides = 'consensus', promises = { 'agreement' }, "       \
    "assumes = { 'timely' }, requests = { PROPOSE = { value = 0 } }, "                             \
    "indications = { DECIDE = { value = 0 } }, messages = { M = {} }, on_timer = { t = decide }, " \
    "on_boot = function(me) me:broadcast('M') me:arm('t', '" timeout "') end, "                    \
    "on_request = { PROPOSE = function() end }, on_message = { M = decide } } "                    \
    "return scenario { nodes = 2, run = a {}, duration = '1s', faults = { delay('M', each(), "     \
    "'5ms', { from = 0 }) } }"

Test (explain_delays, a_slow_message_is_blamed_only_if_a_timer_has_expired) {
    expect_words(SELFISH("10s"), "the slowest message", false);
    expect_words(SELFISH("3ms"), "the slowest message", true);
}

Test (explain_delays, only_what_was_slow_during_the_slowest_message_is_named) {
    expect_words(ON_RAFT("{ 2 }", "at(0, disk(all(), { slow = '1s' }))"),
                 "; the disk of node 2 became slow at 0", true);
    expect_words(ELECTION("bully {}",
                          "links = { latency = '200ms' }, "
                          "expect = { one_leader_per_term = 'holds' }, faults = { "
                          "at(0, slow(1, '1us', { lasts = '1ms' })), at('500ms', elect(0)) }"),
                 "a timeout is 100 ms: choose a longer one", true);
}

Test (explain_delays, lost_messages_break_a_timeout_that_counts_tries) {
    expect_words(MEMORY("write_invalidate { retransmit = '20ms', give_up_after = 2 }",
                        "drop('INVALIDATE', each())"),
                 "less time than the timeouts; INVALIDATE from node ", true);
}

#define RETRYING "token_ring { acknowledge = '4ms', retries = 3 }"

#define LONE_CLIENT(faults)                                                                        \
    "return scenario { nodes = 2, duration = '1s', run = mutex." RETRYING ", workload = "          \
    "lock_clients { clients = { 1 }, think = '20ms', entries = 1 }, faults = { " faults " } }"

Test (explain_delays, losses_until_a_timeout_also_explain_an_endless_wait) {
    expect_words(LONE_CLIENT("drop('TOKEN', each())"),
                 "can fail if messages are lost until a timeout expires; possible cause: TOKEN",
                 true);
    expect_words(LONE_CLIENT("drop('TOKEN', nth(1))"), "can fail if", false);
}

Test (explain_delays, losses_that_last_until_a_timeout_are_named) {
    expect_words(LOCK(RETRYING, "drop('TAKEN', each(), { from = 1, to = 0 })"),
                 "token_ring can fail if messages are lost until a timeout expires; possible "
                 "cause: TAKEN from node 1 to node 0 was lost at 1.00 ms, the first of 4 losses",
                 true);
    expect_words(LOCK("coordinator { request_timeout = '10ms', alive_timeout = '5ms' }",
                      "drop('HOLD', nth(1))"),
                 "until a timeout expires; possible cause: HOLD from node ", true);
    expect_words(LOCK(RETRYING, "drop('TAKEN', nth(1))"), "can fail if", false);
    const char *paused = LOCK("coordinator { request_timeout = '10ms', alive_timeout = '25ms' }",
                              "drop('WAIT', nth(1)), at('60ms', pause(1, { lasts = '99ms' }))");
    expect_words(paused, "possible cause: node 1 was paused", true);
    expect_words(paused, "messages are lost until", false);
}

#define SLOWER(warm_up, later)                                                                     \
    ELECTION("bully { timeout = '10ms' }",                                                         \
             "warm_up = '" warm_up "', links = { latency = '6ms' }, expect = { "                   \
             "one_leader_per_term = 'holds' }, faults = { at('100ms', elect(0)), " later " }")
#define LATER "at('500ms', set_links { latency = '100ms' }), at('600ms', elect(1))"

Test (explain_delays, the_slowest_message_has_its_period_if_it_is_not_the_maximum) {
    expect_words(SLOWER("0ms", ""), "timeouts; the slowest message took 6.00", true);
    expect_words(SLOWER("0ms", LATER), "until the violation, the slowest message took 6.00", true);
    expect_words(SLOWER("500ms", LATER), "until the violation, the slowest message took 6.00",
                 true);
    expect_words(SLOWER("500ms", ""), "in the warm-up, the slowest message took 6.00", true);
}

/* Node 2 never decides. `timers`, `on_request` and `rest` complete the scenario. */
#define DECIDING(timers, on_request, rest)                                                         \
    "local a = algorithm { name = 'a', provides = 'consensus', promises = { 'termination' }, "     \
    "requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } }, "           \
    "assumes = { 'timely' }, messages = { D = {} }, on_timer = { " timers " }, "                   \
    "on_request = { PROPOSE = function(me) me:send(2, 'D') " on_request " end }, "                 \
    "on_message = { D = function(me) me:disarm('t') me:indicate('DECIDE', { value = 1 }) "         \
    "  if me.id == 1 then me:send(3, 'D') end end } } "                                            \
    "return scenario { nodes = 4, run = a {}, duration = '1s', "                                   \
    "links = { latency = '7ms', link(1, 3, { latency = '9ms' }) }, "                               \
    "faults = { drop('D', nth(1)), at('3ms', request(0, 'PROPOSE', { value = 1 })), " rest " } }"

Test (explain_delays, a_period_that_ends_after_the_violation_has_its_time) {
    expect_words(DECIDING("t = function(me) me:send({ 0, 1 }, 'D') end", "me:arm('t', '50ms')", ""),
                 "among those sent until 53.0 ms, the slowest", true);
}

Test (explain_delays, a_pause_during_the_violation_is_no_cause_if_no_timer_expires) {
    expect_words(DECIDING("t = function() end", "me:send({ 0, 1 }, 'D') me:arm('t', '500ms')",
                          "at('2ms', pause(1, { lasts = '90ms' }))"),
                 "was paused", false);
}

#define LATE_HOLD                                                                                  \
    "return scenario { nodes = 3, "                                                                \
    "run = mutex.coordinator { request_timeout = '10ms', alive_timeout = '5ms' }, "                \
    "workload = lock_clients { clients = { 1, 2 }, think = '10ms', hold = '50ms', entries = 9 }, " \
    "faults = { delay('HOLD', nth(1), '300ms'), at('250ms', slow(0, '1ms')), "                     \
    "delay('WAIT', nth(6), '400ms') } }"

Test (explain_delays, the_slowest_message_can_be_in_flight_at_the_violation) {
    expect_words(LATE_HOLD, "among those sent until the violation, the slowest message took 302",
                 true);
}

Test (explain_delays, a_node_that_becomes_slow_after_the_violation_is_not_named) {
    expect_words(LATE_HOLD, "became slow", false);
}

#define ONE_LATE(first)                                                                            \
    ELECTION("bully { timeout = '10ms' }",                                                         \
             "faults = { " first "at('20ms', elect(0)), "                                          \
             "delay('ELECTION', nth(1), '5ms'), at('100ms', crash(leader())) }")

Test (explain_delays, a_slow_message_breaks_no_declared_timeout_if_no_timer_expires) {
    expect_words(ONE_LATE(""), "the slowest message", false);
}

Test (explain_delays, a_slow_message_whose_answer_can_be_in_time_is_only_a_possible_cause) {
    expect_words(ONE_LATE("at('1ms', crash(2)), delay('OK', nth(1), '4ms'), "),
                 "possible cause: the slowest message took 6.00", true);
    expect_words(ONE_LATE("at('1ms', crash(2)), "), "the slowest message", false);
}

#define SPLIT_AFTER(faults)                                                                        \
    ELECTION("bully { failure_detector = failure_detector.heartbeat {} }",                         \
             "faults = { " faults ", at('1s', partition({ 0 })) }")

Test (explain_delays, a_delay_explains_only_a_timeout_whose_wait_it_overlaps) {
    expect_words(SPLIT_AFTER("delay('HEARTBEAT', nth(1), '60ms')"), "than the timeouts", false);
    expect_words(SPLIT_AFTER("delay('HEARTBEAT', nth(1), '120ms')"), "than the timeouts", false);
    expect_words(SPLIT_AFTER("delay('HEARTBEAT', nth(1), '300ms', { from = 2 }), "
                             "at(0, set_links { latency = '210ms' })"),
                 "heartbeat assumes that a live node is silent for less time", true);
}

Test (explain_delays, a_pause_explains_only_a_timeout_whose_wait_it_overlaps) {
    expect_words(SPLIT_AFTER("at('200ms', pause(1, { lasts = '120ms' }))"), "than the timeouts",
                 false);
    expect_words(SPLIT_AFTER("at('900ms', pause(1, { lasts = '120ms' }))"),
                 "node 1 was paused from 900 ms to 1.02 s, and a timeout is 200 ms", true);
}

Test (explain_delays, a_harmless_slow_message_does_not_hide_the_one_that_causes_a_timeout) {
    expect_words(ELECTION("bully { failure_detector = failure_detector.heartbeat {} }",
                          "expect = { one_leader_per_term = 'holds' }, faults = { "
                          "delay('HEARTBEAT', nth(1), '140ms'), at('1s', elect(1)), "
                          "delay('ELECTION', each(), '120ms', { from = 1 }) }"),
                 "during the wait for a timeout, the slowest message took 121 ms", true);
}

#define SPLIT_RING(more)                                                                           \
    "return scenario { nodes = 4, duration = '400ms', run = mutex.token_ring { acknowledge = "     \
    "'8ms', regenerate = '5s', recall = true, silence = '300ms' }, workload = lock_clients { "     \
    "hold = '10ms' }, faults = { at('34500us', partition({ 3 }, { lasts = '300ms' })), " more      \
    " } }"

Test (explain_delays, a_pause_does_not_hide_a_long_series_of_losses) {
    static const char text[] = SPLIT_RING("at('150ms', pause(1, { lasts = '200ms' }))");
    expect_words(text, "possible cause: node 1 was paused", true);
    expect_words(text, "messages are lost until a timeout expires", true);
}

Test (explain_delays, a_timeout_that_cannot_have_expired_gets_no_advice) {
    expect_words(SPLIT_RING(""), "`regenerate`", false);
    expect_words("return scenario { nodes = 3, run = mutex.token_ring { regenerate = '1s' }, "
                 "workload = lock_clients { hold = '50ms', entries = 2 }, clocks = { monotonic = "
                 "false }, faults = { at('10ms', step_clock(2, '5s')) } }",
                 "`regenerate` of token_ring is 1.00 s", true);
}

#define CUT_OFF_LEADER(more)                                                                       \
    ELECTION("bully { failure_detector = failure_detector.heartbeat {} }",                         \
             "faults = { at('250ms', cut(2, 0), cut(2, 1)), " more " }")

Test (explain_delays, a_fault_after_the_last_timeout_does_not_explain_a_wait) {
    expect_words(CUT_OFF_LEADER("at('1500ms', set_drift(2, '-40%'))"), "slow clock", false);
    expect_words(CUT_OFF_LEADER("at(0, set_drift(1, '-40%'))"), "slow clock of node 1", true);
}

Test (explain_delays, a_lock_whose_timeout_is_too_short_does_not_lack_an_indication) {
    static const char text[] =
        "return scenario { nodes = 2, duration = '1s', settle = '5s', links = { latency = '30ms' "
        "}, "
        "run = mutex.coordinator { lease = '50ms', request_timeout = '10ms' }, "
        "workload = lock_clients { clients = { 1 }, hold = '2ms' } }";
    expect_words(text, "the slowest message took 30.0 ms", true);
    expect_words(text, "has never indicated", false);
}

/* Node 0 crashes while it sends the lowest value, and one round is too few. */
#define ONE_ROUND(latency, more)                                                                   \
    "return scenario { nodes = 3, duration = '5s', links = { latency = '" latency "' }, "          \
    "run = algorithm { name = 'flood', provides = 'consensus', promises = { 'agreement' }, "       \
    "assumes = { 'timely', crashes = 1 }, requests = { PROPOSE = { value = 0 } }, "                \
    "indications = { DECIDE = { value = 0 } }, messages = { V = { value = 0 } }, "                 \
    "state = { value = 9 }, on_timer = { round = function(me) "                                    \
    "me:indicate('DECIDE', { value = me.value }) end }, on_request = { PROPOSE = function(me) "    \
    "me.value = me.id me:broadcast('V', { value = me.id }) me:arm('round', '1s') " more " end }, " \
    "on_message = { V = function(me, m) me.value = math.min(me.value, m.value) end } } {}, "       \
    "faults = { at(0, crash(0, { after_sends = 1 })), at('1ms', request(all(), 'PROPOSE')) } }"

Test (explain_delays, a_message_that_is_much_faster_than_all_timers_breaks_no_assumption) {
    expect_words(ONE_ROUND("1ms", ""), "agreement violated", true);
    expect_words(ONE_ROUND("1ms", ""), "the slowest message took", false);
    expect_words(ONE_ROUND("2s", ""), "the slowest message took", true);
    expect_words(ONE_ROUND("1ms", "me:clock()"), "the slowest message took", true);
}

#define LEASE_EXPIRES(fault)                                                                       \
    "return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '20ms', lease = "    \
    "'200ms' }, workload = lock_clients { clients = { 1, 2 }, think = '10ms', hold = '300ms' }, "  \
    "duration = '400ms', faults = { at('15ms', cut(0, 1, { lasts = '300ms', both = true "          \
    "})), " fault " } }"

Test (explain_delays, a_short_delay_of_a_holder_at_the_end_of_its_lease_is_a_cause) {
    expect_words(LEASE_EXPIRES("at('205ms', pause(1, { lasts = '50ms' }))"),
                 "node 1 was paused from 205 ms to 255 ms", true);
    expect_words(LEASE_EXPIRES("at('15ms', slow(1, '50ms', { lasts = '300ms' }))"),
                 "node 1 was slow from 15.0 ms to 315 ms", true);
}

Test (explain_delays, a_timer_of_0_is_named_if_time_stands_still) {
    expect_words(
        "return scenario { nodes = 1, duration = '1s', events = 300001, run = algorithm { name = "
        "'a', messages = { PING = {} }, "
        "on_boot = function(me) me:arm('again', 0) end, on_message = { PING = function() end }, "
        "on_timer = { again = function(me) me:send(0, 'PING') me:arm('again', 0) end } } {} }",
        "armed with 0", true);
}

Test (explain_delays, a_pause_does_not_hide_a_timeout_that_is_always_too_short) {
    expect_words("return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '10ms', "
                 "lease = '2ms' }, duration = '1s', "
                 "workload = lock_clients { clients = { 1, 2 }, think = '10ms', hold = '1ms', "
                 "entries = 1 }, "
                 "faults = { at('12ms', pause(1, { lasts = '43ms' })) } }",
                 "even the fastest message took 1.00 ms", true);
}

Test (explain_delays, a_message_at_a_busy_node_is_pending) {
    expect_words("return scenario { nodes = 2, service_time = '300ms', duration = '1s', workload = "
                 "lock_clients { clients = { 0 }, entries = 1 }, "
                 "run = algorithm { name = 'hop', provides = 'mutex', promises = { "
                 "'every_request_granted' }, messages = { M = { n = 0 } }, "
                 "on_request = { ACQUIRE = function(me) me:send(1, 'M', { n = 251 }) end, RELEASE "
                 "= function() end }, "
                 "on_message = { M = function(me, m) if m.n == 0 then me:indicate('GRANTED') else "
                 "me:send(m.from, 'M', { n = m.n - 1 }) end end } } {} }",
                 "every_request_granted inconclusive", true);
    expect_words("return scenario { nodes = 4, run = memory.replicated { log = log.raft { timeout "
                 "= '8s', spread = '3s' } }, "
                 "links = { latency = '2s' }, service_time = '40ms', workload = memory_clients { "
                 "accesses = 1 }, duration = '1s' }",
                 "every_access_completed inconclusive", true);
}

Test (explain_delays, a_late_first_message_has_time_to_arrive) {
    expect_words("return scenario { nodes = 2, duration = '1s', links = { latency = '2s' }, "
                 "run = mutex.coordinator { request_timeout = '1s', epochs = true, election = "
                 "election.chang_roberts {} }, "
                 "workload = lock_clients { hold = '5ms', think = '1ms', entries = 2 } }",
                 "every_request_granted inconclusive", true);
}

Test (explain_delays, other_clients_do_not_hide_one_that_is_paused_for_ever) {
    expect_words("return scenario { nodes = 12, resources = 3, links = { latency = '1ms' }, "
                 "duration = '1s', settle = '2s', "
                 "run = mutex.coordinator { request_timeout = '200ms', lease = '1s' }, "
                 "workload = lock_clients { together = 2, think = '10ms', hold = '5ms', "
                 "entries = 3 }, faults = { at('10500us', pause(2)) } }",
                 "every_request_granted violated", true);
}

Test (explain_delays, a_client_that_stays_paused_between_its_entries_gets_a_remark) {
    expect_words(LOCK_WITH("faults = { at('2ms', pause(1)) }"), "node 1 stays paused", true);
    expect_words(LOCK_WITH("faults = { at('2ms', pause(1, { lasts = '1s' })) }"), "stays paused",
                 false);
}

Test (explain_delays, the_pause_of_another_node_does_not_explain_a_slow_message) {
    expect_words(
        "return scenario { nodes = 3, run = mutex.ricart_agrawala { request_timeout = '30ms', "
        "stable_clock = true, "
        "failure_detector = failure_detector.heartbeat { interval = '10ms', timeout = '50ms' } }, "
        "workload = lock_clients { think = exponential('20ms'), hold = '90ms' }, duration = '1s', "
        "faults = { "
        "at('351.5ms', pause(0, { lasts = '40ms' })), at('364.5ms', slow(1, '30ms', { lasts = "
        "'40ms' })) } }",
        "node 1 became slow", true);
}

Test (explain_delays, a_message_that_waited_for_a_pause_does_not_make_the_links_slow) {
    expect_words("return scenario { nodes = 2, run = election.bully {}, duration = '2s', expect = "
                 "{ one_leader_per_term = 'holds' }, faults = { at('5ms', pause(1, { lasts = '1s' "
                 "})), at('10ms', elect(0)), at('500ms', crash(0)) } }",
                 "without any fault", false);
}

Test (explain_delays, no_delay_is_named_if_no_message_was_delivered) {
    expect_words("return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '50ms', "
                 "lease = '200ms' }, workload = lock_clients { entries = 1, clients = { 1 } }, "
                 "faults = { at(0, set_drift(1, '50%')), at(0, pause(0)) } }",
                 "the slowest message took 0", false);
}

Test (explain_delays, a_pause_that_a_crash_ends_needs_a_timeout_to_be_a_cause) {
    expect_words("return scenario { nodes = 2, run = election.bully {}, duration = '1s', faults = "
                 "{ at('10ms', pause(1)), at('390ms', crash(1)) } }",
                 "bully assumes that", false);
}

Test (explain_delays, a_constant_delay_does_not_keep_heartbeats_apart) {
#define BEATS_SPLIT(latency)                                                                       \
    ELECTION("bully { timeout = '500ms', failure_detector = failure_detector.heartbeat { "         \
             "timeout = '100ms' } }",                                                              \
             "links = { latency = " latency " }, faults = { at('1s', partition({ 2 })) }")
    expect_words(BEATS_SPLIT("'60ms'"), "the slowest message", false);
    expect_words(BEATS_SPLIT("uniform('1ms', '90ms')"), "the slowest message", true);
}

#define ONE_CLIENT(params, more)                                                                   \
    "return scenario { nodes = 2, duration = '1s', run = mutex.coordinator { request_timeout = "   \
    "'40ms', lease = '50ms', " params " }, workload = lock_clients { clients = { 1 }, think = "    \
    "'10ms', hold = '1ms' }, " more " }"

Test (explain_delays, a_slow_message_is_no_cause_if_the_other_direction_is_fast) {
#define BACK(latency)                                                                              \
    ONE_CLIENT("", "links = { latency = '" latency "', link(1, 0, { latency = '30ms' }) }, "       \
                   "faults = { at('500ms', cut(0, 1)) }")
    expect_words(BACK("1ms"), "the slowest message", false);
    expect_words(BACK("21ms"), "the slowest message", true);
}

Test (explain_delays, a_clock_that_drift_allows_for_can_still_make_a_lease_too_short) {
    static const char text[] =
        ONE_CLIENT("drift = '30%'", "links = { latency = '22ms' }, clocks = { drift = '25%' }");
    expect_words(text, "the fast clock of node 1 shortens a timeout of 50.0 ms to 40.0 ms", true);
    expect_words(text, "clock of node 0", false);
}

Test (explain_delays, a_run_that_is_blocked_in_its_warm_up_shows_the_metrics_that_it_has) {
    expect_words(LOCK("lamport {}, warm_up = '300ms'", "drop('REQUEST', each())"),
                 "3 long waits from before `warm_up`", true);
}

Test (explain_delays, the_first_access_of_a_node_that_returns_does_not_hide_a_standstill) {
    expect_words(
        "return scenario { nodes = 3, objects = 2, run = memory.write_invalidate {}, "
        "workload = programs { [0] = { wait('130ms'), write(1, 2) }, [1] = { wait('110ms'), "
        "read(1), write(1, 1), wait('84ms'), write(0, 4) }, [2] = { read(0), wait('150ms'), "
        "read(1) } }, faults = { at('100ms', pause(2, { lasts = '1s' })) }, "
        "links = { link(0, 1, { latency = '2ms' }) } }",
        "time to recover 902 ms", true);
}

Test (explain_delays, that_outlast_a_lease_make_a_short_cut_only_a_possible_cause) {
    expect_words("return scenario { nodes = 3, duration = '2s', run = mutex.coordinator { "
                 "request_timeout = '30ms', lease = '150ms' }, workload = lock_clients { "
                 "clients = { 1, 2 }, think = '20ms', hold = '10ms' }, faults = { "
                 "at('200ms', set_links({ latency = '250ms' }, { from = 2, to = 0 })), "
                 "at('400ms', cut(2, 0, { both = true, lasts = '100ms' })) } }",
                 "possible cause: the link between nodes 2 and 0 was cut", true);
}

Test (explain_delays, of_one_message_are_only_a_possible_cause_for_raft) {
    expect_words(MEMORY(RAFT, "delay('ACK', nth(3), '200ms'), at('500ms', partition({ 0 }))"),
                 "possible cause: the slowest message took 201 ms", true);
}

Test (explain_delays, slow_nodes_do_not_hide_the_pause_of_a_holder) {
    static const char text[] =
        "return scenario { nodes = 4, run = mutex.coordinator { request_timeout = '50ms', "
        "lease = '200ms' }, workload = lock_clients { clients = { 1, 2, 3 }, hold = '20ms', "
        "think = '5ms', entries = 2 }, faults = { at('10ms', pause(1, { lasts = '500ms' })), "
        "at('100ms', slow(all(), '10us', { lasts = '200ms' })) } }";
    expect_words(text, "possible cause: node 1 was paused from 10.0 ms to 510 ms", true);
    expect_words(text, "also possible: node 1 was slow", true);
    expect_words(text, "node 3 was slow", false);
}
