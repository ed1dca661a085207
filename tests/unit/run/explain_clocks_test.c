/* What the summary and the JSON object say about clocks: their drift, steps and offsets. */
#include "explanations.h"
#include "observe/clock_history.h"

#define STEPPED(clocks) LOCK(WATCHED("") ", clocks = " clocks, "at('310ms', step_clock(0, '1s'))")

Test (explain_clocks, a_step_of_the_clock_is_named_if_the_algorithm_sees_it) {
    expect_words(STEPPED("{ monotonic = false }"),
                 "the clock of node 0 jumped by 1.00 s at 310 ms, and a timeout is 200 ms", true);
}

Test (explain_clocks, a_pause_does_not_hide_a_step_of_the_clock) {
    expect_words(ELECTION("bully { timeout = '3ms' }",
                          "clocks = { monotonic = false }, faults = { at('14ms', elect(1)), "
                          "at(0, pause(0, { lasts = '5ms' })), at('15ms', step_clock(1, '1s')) }"),
                 "; possible cause: the clock of node 1 jumped by 1.00 s at 15.0 ms", true);
}

Test (explain_clocks, a_pause_or_step_of_an_idle_node_is_not_named) {
    const char *text = HASTY("at('1ms', pause(0, { lasts = '5ms' }), step_clock(1, '1h')), "
                             "at('9ms', cut(1, 2))");
    expect_words(text, "bully assumes that every message arrives", true);
    expect_words(text, "less time than the timeouts", false);
}

#define LEASED(fault)                                                                              \
    "return scenario { nodes = 3, duration = '200ms', settle = '1ms', "                            \
    "run = mutex.coordinator { lease = '100ms', request_timeout = '10ms' }, "                      \
    "workload = lock_clients { clients = { 1, 2 }, hold = '1s' }, "                                \
    "clocks = { monotonic = false }, "                                                             \
    "faults = { at('10ms', cut(1, 0, { both = true })), " fault " } }"

Test (explain_clocks, a_clock_that_changes_the_length_of_a_lease_is_named) {
    expect_words(LEASED("at('19ms', step_clock(0, '28ms'))"), "node 0 jumped by 28.0 ms", true);
    expect_words(LEASED("at(0, set_drift(1, '-20%')), at('150ms', set_drift(1, 0))"),
                 "the slow clock of node 1 lengthens a timeout of 100 ms to 125 ms", true);
    expect_words(LEASED("at('20ms', step_clock(1, '-30ms'))"),
                 "the clock of node 1 jumped back by 30.0 ms", true);
}

#define BYSTANDERS(fault, other)                                                                   \
    "return scenario { nodes = 6, duration = '2s', clocks = { monotonic = false }, "               \
    "run = mutex.coordinator { request_timeout = '20ms', lease = '1s' }, "                         \
    "workload = lock_clients { clients = { 1, 2, 3, 4, 5 }, think = '10ms', hold = '100ms', "      \
    "entries = 1, except = { [1] = { think = '5ms', hold = '1200ms' } } }, "                       \
    "faults = { at('10ms', cut(1, 0, { both = true, lasts = '1500ms' })), at('200ms', " fault      \
    "), "                                                                                          \
    "at('300ms', " other "(3), " other "(4), " other "(5)) } }"
#define STEP_BACK "(function(node) return step_clock(node, '-300ms') end)"

Test (explain_clocks, later_faults_of_bystanders_do_not_hide_what_broke_a_lease) {
    expect_words(BYSTANDERS("step_clock(1, '-250ms')", STEP_BACK),
                 "possible cause: the clock of node 1 jumped back", true);
    expect_words(BYSTANDERS("step_clock(0, '250ms')", STEP_BACK),
                 "possible cause: the clock of node 0 jumped", true);
    expect_words(BYSTANDERS("step_clock(0, '250ms')), at('1.5s', crash(0)", STEP_BACK),
                 "possible cause: the clock of node 0 jumped", true);
    expect_words(
        BYSTANDERS(
            "step_clock(1, '-250ms')), at('250ms', step_clock(2, '300ms')), at('1.9s', crash(2)",
            STEP_BACK),
        "possible cause: the clock of node 1 jumped back", true);
    expect_words(BYSTANDERS("pause(1, { lasts = '1s' })", STEP_BACK),
                 "possible cause: node 1 was paused", true);
}

#define LATE_LEASE(rest)                                                                           \
    "return scenario { nodes = 3, duration = '11s', settle = '1ms', "                              \
    "run = mutex.coordinator { lease = '200ms', request_timeout = '20ms' }, "                      \
    "workload = lock_clients { clients = { 1, 2 }, hold = '1s', start = '10s' }, "                 \
    "faults = { at('10003ms', cut(1, 0, { lasts = '300ms' })), " rest " }"

Test (explain_clocks, a_drift_that_has_ended_before_the_timeouts_does_not_count) {
    expect_words(LATE_LEASE("at(0, set_drift(1, '-50%')), at('1s', set_drift(1, '-20%')) }"),
                 "cause: the slow clock of node 1 lengthens a timeout of 200 ms to 250 ms", true);
    static const char other[] =
        LATE_LEASE("at(0, set_drift(1, '-50%')), "
                   "at('1s', set_drift(1, 0)), at('9s', set_drift(0, '30%')) }");
    expect_words(other, "the fast clock of node 0 shortens a timeout of 200 ms to 154 ms", true);
    expect_words(other, "clock of node 1", false);
}

Test (explain_clocks, a_clock_that_wanders_is_one_cause) {
    static const char text[] = LATE_LEASE("at(0, set_drift(1, '-30%'), set_drift(2, '-20%')) }, "
                                          "clocks = { wander = { every = '1s', by = '-1ppm' } }");
    expect_words(text,
                 "node 1 lengthens a timeout of 200 ms to 286 ms; also possible: the slow "
                 "clock of node 2 lengthens a timeout of 200 ms to 250 ms",
                 true);
    expect_words(text, "250 ms; ", false);
}

/* Nodes 1 and 2 both hold the lock before 100 ms have passed. Later nodes have no part. */
#define SHORT_LEASE(more, faults)                                                                  \
    "return scenario { settle = '1ms', " more ", "                                                 \
    "run = mutex.coordinator { lease = '100ms', request_timeout = '2ms' }, "                       \
    "processes = { process(1, function(p) p:lock(0) p:sleep('1s') end), "                          \
    "process(2, function(p) p:sleep('3ms') p:lock(0) end), "                                       \
    "process(3, function(p) p:sleep('150ms') p:lock(0) end) }, "                                   \
    "faults = { at('3ms', cut(1, 0)), at(0, set_drift(0, '25%')), " faults " } }"
#define FAST_FIRST                                                                                 \
    "cause: the slowest message took 1.00 ms, and the fast clock of node 0 shortens a timeout of " \
    "100 ms to 80.0 ms"

Test (explain_clocks, the_clock_of_a_node_without_a_part_before_the_violation_is_no_cause) {
    static const char text[] = SHORT_LEASE("nodes = 5, duration = '200ms'",
                                           "at(0, set_drift(3, '-40%'), set_drift(4, '-40%'))");
    expect_words(text, FAST_FIRST, true);
    expect_words(text, "slow clock", false);
}

Test (explain_clocks, the_clock_with_the_largest_error_is_named_first) {
    expect_words(SHORT_LEASE("nodes = 4, duration = '200ms'", "at(0, set_drift(1, '-5%'))"),
                 FAST_FIRST "; also possible: the slow clock of node 1", true);
}

Test (explain_clocks, the_rate_of_a_clock_after_the_violation_does_not_count) {
    expect_words(SHORT_LEASE("nodes = 4, duration = '200ms'",
                             "at(0, set_drift(1, '-20%')), at('90ms', set_drift(1, '-50%'))"),
                 "node 1 lengthens a timeout of 100 ms to 125 ms", true);
    /* With so many nodes, the history of a clock is soon full. */
    expect_words(SHORT_LEASE("nodes = 16384, duration = '3s'",
                             "every('10ms', set_drift(0, '-40%'), { from = '100ms' }), "
                             "every('10ms', set_drift(0, '-30%'), { from = '105ms' })"),
                 FAST_FIRST, true);
}

/* With so many nodes, each keeps only a few periods of its clock. */
Test (explain_clocks, the_recent_rate_of_a_clock_is_kept_after_many_changes) {
    clock_history *h = clock_history_new(1 << 20);
    for (int64_t i = 0; i < 1000; i++) {
        clock_history_add(h, 7, i * 1000000, i % 2 ? -500000000 : 0);
    }
    cr_expect_eq(clock_history_gain(h, 7, 997000000, 999000000), -500000);
    cr_expect_eq(clock_history_start(h, 7, 999000000, 1500000), 997000000);
    cr_expect_eq(clock_history_gain(h, 7, 0, 1000000000), -250000000);
    clock_history_free(h);
}

Test (explain_clocks, a_step_of_the_clock_does_not_affect_a_monotonic_clock) {
    expect_words(STEPPED("{}"), "violated", false);
    expect_words(LOCK(REPEATING, "drop('REQUEST', nth(1)), at('9ms', step_clock(all(), '-9s'))"),
                 "every_request_granted holds", true);
}

Test (explain_clocks, a_step_of_the_clock_that_moves_no_timeout_is_named) {
    expect_words(STEPPED("{}"), "fault in line 1 moved no timeout: the clock is monotonic", true);
    expect_words(STEPPED("{ monotonic = false }"), "moved no timeout", false);
    expect_words(LOCK(REPEATING, "at('9s', step_clock(0, '1s'))"), "moved no timeout", false);
    expect_words("return scenario { nodes = 2, run = algorithm { name = 'own' } {}, "
                 "duration = '1s', faults = { at('1ms', step_clock(0, '1s')) } }",
                 "moved no timeout", false);
}

#define STEP_WITH_PROCESS(body)                                                                    \
    "return scenario { nodes = 2, run = mutex.coordinator {}, processes = { process(1, "           \
    "function(p) p:sleep('2ms') " body " end) }, faults = { at('1ms', step_clock(1, '-1s')) } }"

Test (explain_clocks, a_step_is_not_called_harmless_if_it_can_have_moved_a_timeout) {
    expect_words(STEPPED("{ sync = { every = '100ms' } }"), "moved no timeout", false);
    expect_words(STEP_WITH_PROCESS("p:clock()"), "moved no timeout", false);
    expect_words(STEP_WITH_PROCESS("p:now()"), "moved no timeout", true);
}

#define STEP_WITHOUT_TIMEOUT(keys)                                                                 \
    "return scenario { nodes = 3, run = mutex.ricart_agrawala {}, " keys "workload = "             \
    "lock_clients { entries = 2 }, faults = { at('1ms', step_clock(1, '-1s')) } }"

Test (explain_clocks, another_clock_is_no_advice_for_an_algorithm_without_a_timeout) {
    expect_words(STEP_WITHOUT_TIMEOUT(""), "no algorithm has one", true);
    expect_words(STEP_WITHOUT_TIMEOUT("clocks = { monotonic = false }, "), "no algorithm has one",
                 true);
}

Test (explain_clocks, the_timeout_of_a_process_drifts_with_the_clock_of_its_node) {
    expect_words("return scenario { nodes = 2, run = { channel.pipe {}, mutex.coordinator {} }, "
                 "preempt = false, faults = { at(0, set_drift(1, '25%')) }, processes = { "
                 "process(0, function(p) p:lock(0) p:sleep('1s') p:unlock(0) end), "
                 "process(1, function(p) p:read(p:pipe(), 1, { timeout = '100ms' }) "
                 "p:note('read', p:now()) p:lock(0, { timeout = '100ms' }) "
                 "p:note('lock', p:now()) end) } }",
                 "p2: read 80ms 160 ms n1 p2: lock 160ms", true);
}

/* The timeout comes just before the answers of the same time. */
Test (explain_clocks, such_a_step_keeps_the_order_of_events) {
    expect_words(
        "return scenario { nodes = 3, run = mutex.ricart_agrawala { request_timeout = '2ms' }, "
        "workload = lock_clients { clients = { 1 }, entries = 1 }, "
        "faults = { at('1500us', step_clock(1, '1s')) } }",
        "REQUEST 4.000", true);
}

#define DRIFTING(drift)                                                                            \
    "links = { latency = '40ms' }, faults = { at(0, set_drift(1, '" drift "')), "                  \
    "at('1ms', elect(1)), at('1s', crash(2)), at('1s', crash(1)) }"

Test (explain_clocks, a_fast_clock_that_makes_a_timeout_too_short_is_named) {
    expect_words(ELECTION("bully {}", DRIFTING("40%")),
                 "the slowest message took 40.0 ms, and the fast clock of node 1 shortens a "
                 "timeout of 100 ms to 71.4 ms",
                 true);
    expect_words(ELECTION("bully {}", DRIFTING("20%")), "fast clock", false);
}

Test (explain_clocks, a_drift_from_the_key_clocks_is_named) {
#define ALL_DRIFT(drift)                                                                           \
    "return scenario { nodes = 3, run = election.bully { timeout = '12ms' }, duration = '1s', "    \
    "links = { latency = '5ms' }, clocks = { drift = '" drift "' }, "                              \
    "faults = { at('1ms', elect(0)) }, expect = { one_leader_per_term = 'holds' } }"
    expect_words(ALL_DRIFT("40%"), "clock of node 0 shortens a timeout of 12.0 ms to 8.57 ms",
                 true);
}

Test (explain_clocks, the_clock_that_makes_a_detector_suspect_a_node_is_named_first) {
    expect_words("return scenario { nodes = 3, run = mutex.ricart_agrawala { failure_detector = "
                 "failure_detector.heartbeat { interval = '10ms', timeout = '13ms' } }, "
                 "processes = { process(1, function(p) p:lock(0) p:sleep('99ms') p:unlock(0) end), "
                 "process(0, function(p) p:sleep('15ms') p:lock(0) p:unlock(0) end) }, "
                 "faults = { at(0, set_drift(0, '50%')), at(0, set_drift(2, '-50%')) } }",
                 "node 0 shortens a timeout of 13.0 ms to 8.67 ms; also possible: the slow", true);
}

#define BOUNDED_DRIFT(drift, faults)                                                               \
    "return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '10ms', lease = "    \
    "'1s', drift = '" drift "' }, workload = lock_clients { clients = { 1, 2 }, hold = '1990ms', " \
    "entries = 1 }, faults = { at(0, set_drift(0, '10%')), when('GRANT', cut(1, 0, { both = "      \
    "true, lasts = '2s' })), " faults " } }"

Test (explain_clocks, a_clock_that_drifts_more_than_allowed_breaks_this_assumption) {
    expect_words(BOUNDED_DRIFT("1%", ""), "at most `drift`, which is 1%; possible cause: ", true);
    expect_words(BOUNDED_DRIFT("1%", ""), "less time than the timeouts", false);
    static const char allowed[] = BOUNDED_DRIFT("10%", "at(0, set_drift(1, '-50%'))");
    expect_words(allowed, "slow clock of node 1", true);
    expect_words(allowed, "clock of node 0", false);
}

Test (explain_clocks, a_slow_clock_whose_heartbeats_are_in_time_is_no_cause) {
    expect_words(TRUSTING("2", BRIEF_SPLIT "at(0, set_drift(0, '-40%'))"), "slow clock", false);
    expect_words(LOCK(WATCHED("interval = '150ms'"), "at(0, set_drift(0, '-50%'))"),
                 "its interval to 300 ms", true);
}

Test (explain_clocks, a_clock_is_named_if_the_losses_alone_are_too_few) {
    static const char fast[] = BEATING("28ms", "at(0, set_drift(1, '50%')), lose(5)");
    expect_words(fast, "fast clock of node 1", true);
    expect_words(fast, "lost at 40.0 ms", true);
    static const char slow[] = BEATING("50ms", "at(0, set_drift(0, '-50%')), lose(3, 2)");
    expect_words(slow, "slow clock of node 0", true);
    expect_words(slow, "lost at 40.0 ms, the first of 2 losses", true);
    expect_words(BEATING("50ms", "at(0, set_drift(0, '-50%')), lose(3, 2), lose(6, 9)"),
                 "slow clock of node 0", true);
    expect_words(BEATING("50ms", "at(0, set_drift(0, '-50%')), lose(3, 9)"), "slow clock", false);
}

Test (explain_clocks, a_fast_clock_is_named_although_more_than_half_of_the_timeout_is_left) {
    expect_words("return scenario { nodes = 4, run = mutex.token_ring { regenerate = '25ms' }, "
                 "workload = lock_clients { hold = '5ms', entries = 20 }, "
                 "faults = { at('100ms', set_drift(0, '50%')) } }",
                 "the fast clock of node 0 shortens", true);
}

#define LEASE_IN_LUA(fault)                                                                        \
    "return scenario { nodes = 3, run = algorithm { name = 'a', provides = 'mutex', "              \
    "promises = { 'mutual_exclusion' }, assumes = { 'timely' }, messages = { ASK = {}, GO = {} }," \
    "state = { next = nobody, busy = false }, on_request = { RELEASE = function() end, "           \
    "ACQUIRE = function(me) me:send(0, 'ASK') end }, on_message = { GO = function(me) "            \
    "me:indicate('GRANTED') end, ASK = function(me, m) if me.busy then me.next = m.from else "     \
    "me.busy = true me:send(m.from, 'GO') me:arm('lease', '20ms') end end }, "                     \
    "on_timer = { lease = function(me) me:send(me.next, 'GO') end } } {}, faults = { " fault " }," \
    "workload = lock_clients { clients = { 1, 2 }, hold = '15ms', entries = 1 } }"

Test (explain_clocks, clocks_are_named_although_the_algorithm_declares_no_timeout) {
    expect_words(LEASE_IN_LUA("at('5ms', step_clock(0, '1s'))"), "node 0 jumped by 1.00 s", true);
    expect_words(LEASE_IN_LUA("at('5ms', step_clock(0, '1s'))"), "slowest message", false);
    expect_words(LEASE_IN_LUA("at(0, set_drift(0, '50%'))"), "its timers: each 20.0 ms to 13.3",
                 true);
    expect_words(LEASE_IN_LUA("at('5ms', step_clock(all(), '1s'))"), "clock of node 2", false);
    expect_words(LEASE_IN_LUA("at(0, set_drift(all(), '50%'))"), "clock of node 2", false);
}

Test (explain_clocks, the_clock_of_a_node_that_is_down_breaks_no_timeout) {
    expect_words(BULLY_WITH("at('100ms', crash(0)), at('200ms', step_clock(0, '5s'))"), "jumped",
                 false);
}

#define LEASE(faults)                                                                              \
    "local function client(n) return process(n, function(p) p:sleep(n * 2 * ms) p:lock(0) "        \
    "p:sleep(n == 1 and '3s' or '1ms') p:unlock(0) end) end "                                      \
    "return scenario { nodes = 5, run = mutex.coordinator { request_timeout = '20ms', "            \
    "lease = '1s' }, processes = { client(1), client(2), client(3), client(4) }, "                 \
    "faults = { at('5ms', cut(1, 0, { both = true })), " faults " } }"

Test (explain_clocks, the_slow_clock_of_the_holder_comes_before_faster_clocks_of_others) {
    expect_words(LEASE("at(0, set_drift(1, '-10%'), set_drift(2, '15%'), set_drift(3, '15%'), "
                       "set_drift(4, '15%'))"),
                 "possible cause: the slow clock of node 1 lengthens a timeout of 1.00 s to 1.11 s",
                 true);
    expect_words(LEASE("at(0, set_drift(1, '-50%')), at('120ms', set_drift(1, '0%'))"),
                 "lengthens a timeout of 1.00 s to about 1.0", true);
}

#define DEADLINE(left, offset)                                                                     \
    "local a = algorithm { name = 'a', promises = { 'in_time' }, assumes = { 'timely' }, "         \
    "messages = { M = { till = 0 * ms "                                                            \
    "} }, "                                                                                        \
    "on_boot = function(me) me:broadcast('M', { till = me:clock() + 9 * ms }) me:arm('t', '1ms') " \
    "end, "                                                                                        \
    "on_timer = { t = function() end }, state = { late = false }, "                                \
    "on_message = { M = function(me, m) me.late = " left " end } } "                               \
    "property('in_time', 'no node is late', function(run) "                                        \
    "if run.nodes[0].late or run.nodes[1].late then return 'late' end end) "                       \
    "return scenario { nodes = 2, run = a {}, duration = '1s', clocks = { offset = " offset " } }"

Test (explain_clocks, an_offset_is_a_possible_cause_if_nodes_exchange_times) {
    expect_words(DEADLINE("me:clock() > m.till", "uniform('-9s', '9s')"),
                 "possible cause: at the start, the clock of node", true);
    expect_words(DEADLINE("true", "'9s'"), "at the start", false);
}

Test (explain_clocks, a_drift_that_has_ended_lengthens_a_timeout_by_what_the_clock_has_lost) {
    expect_words("return scenario { nodes = 3, duration = '3s', "
                 "run = mutex.coordinator { request_timeout = '20ms', lease = '1s' }, "
                 "workload = lock_clients { clients = { 1, 2 }, hold = '5s' }, faults = { "
                 "at(0, set_drift(1, '-50%', { lasts = '900ms' })), at('5ms', cut(1, 0)) } }",
                 "lengthens a timeout of 1.00 s to about 1.45 s", true);
}

Test (explain_clocks, a_measure_reads_the_clocks_of_the_nodes) {
    expect_words("measure('skew', 'x', function(run) return run.nodes[1].local_time - "
                 "run.nodes[0].local_time end) " LOCK("coordinator {}",
                                                      "at(0, step_clock(1, '25ms'))"),
                 "skew 25.0 ms", true);
}

Test (explain_clocks, the_slow_clock_of_a_holder_is_named_before_its_timer_expires) {
    expect_words(
        "local a = algorithm { name = 'lease', provides = 'mutex', assumes = { 'timely' }, "
        "promises = { 'mutual_exclusion' }, "
        "messages = { ASK = {}, GRANT = {} }, state = { busy = false, queue = list(8, nobody) }, "
        "on_request = { ACQUIRE = function(me) me:send(0, 'ASK') end, RELEASE = function(me) "
        "me:disarm('own') end }, "
        "on_message = { ASK = function(me, m) me.queue:add(m.from) end, GRANT = function(me) "
        "me:arm('own', '20ms') me:indicate('GRANTED') end }, "
        "on_timer = { own = function(me) me:indicate('LOST') end, free = function(me) me.busy = "
        "false end }, "
        "on_any = function(me) if not me.busy and #me.queue > 0 then me.busy = true "
        "me:send(me.queue:remove(1), 'GRANT') me:arm('free', '22ms') end end } "
        "return scenario { nodes = 3, run = a {}, duration = '40ms', faults = { at(0, set_drift(1, "
        "'-30%')) }, "
        "workload = lock_clients { clients = { 1, 2 }, hold = '25ms', entries = 1, except = { [2] "
        "= { hold = '5ms' } } } }",
        "the slow clock of node 1 lengthens its timers: each 20.0 ms to 28.6 ms", true);
}

Test (explain_clocks, a_slow_clock_comes_after_a_slow_message) {
    expect_words(
        "return scenario { nodes = 3, run = election.bully { timeout = '30ms' }, duration = '1s', "
        "links = { fifo = true }, faults = { at('100ms', elect(1)), at(0, set_drift(2, '-16%')), "
        "delay('OK', nth(1), '50ms') } }",
        "shorter delays; also possible: the slow clock of node 2", true);
}

Test (explain_clocks, the_slow_clock_of_a_holder_lengthens_its_lease_not_a_shorter_timeout) {
    expect_words(
        "return scenario { nodes = 3, duration = '90ms', run = mutex.coordinator { lease = "
        "'40ms', request_timeout = '15ms', alive_timeout = '20ms' }, workload = "
        "lock_clients { clients = { 1, 2 }, think = '10ms', hold = '90ms', entries = 1 }, "
        "faults = { at('2ms', set_drift(1, '-50%')), "
        "at('20ms', cut(0, 1, { both = true, lasts = '60ms' })) } }",
        "lengthens a timeout of 40.0 ms", true);
}

/* The later violation of liveness must not decide how long the lease was. */
Test (explain_clocks, a_drift_that_begins_during_a_lease_lengthens_only_its_rest) {
    expect_words("return scenario { nodes = 3, duration = '2s', settle = '1s', run = "
                 "mutex.coordinator { request_timeout = '20ms', lease = '1s' }, workload = "
                 "lock_clients { clients = { 1, 2 }, think = '10ms', hold = '1500ms', entries = 1 "
                 "}, faults = { at('15ms', cut(1, 0, { both = true })), "
                 "at('900ms', set_drift(1, '-50%')) } }",
                 "lengthens a timeout of 1.00 s to about 1.1", true);
}

Test (explain_clocks, a_fast_clock_counts_only_with_a_timeout_of_its_node) {
    const char *text =
        "return scenario { nodes = 4, run = election.bully { timeout = '12ms' }, duration = '1s', "
        "links = { latency = '5ms' }, expect = { one_leader_per_term = 'holds' }, faults = { "
        "at(0, set_drift(0, '25%')), at('10ms', crash(3)), at('100ms', elect(0)), "
        "at('20ms', set_drift(1, '50%', { lasts = '86ms' })), at('110ms', set_drift(0, '50%')) } }";
    expect_words(text, "the fast clock of node 0 shortens a timeout of 12.0 ms to 9.60 ms", true);
    expect_words(text, "clock of node 1", false);
}
