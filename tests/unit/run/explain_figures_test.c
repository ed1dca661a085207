/* What the summary and the JSON object say about metrics and measures that can mislead. */
#include "explanations.h"
#include "observe/metric_table.h"

#define RING_WITH(functions, keys)                                                                 \
    "local n = 0 on({ sent = 'TOKEN' }, function() n = n + 1 end) " functions                      \
    " return scenario { nodes = 4, run = mutex.token_ring {}, " keys                               \
    " workload = lock_clients { think = '10ms', hold = '1ms', entries = 3 } }"
#define BALL_WITH(functions)                                                                       \
    functions " return scenario { nodes = 2, duration = '1s', links = { latency = '100ms' }, "     \
              "faults = { at(0, request(0, 'GO')) }, run = algorithm { name = 'a', "               \
              "provides = 'game', requests = { GO = {} }, indications = { BACK = {} }, "           \
              "messages = { BALL = {} }, on_request = { GO = function(me) me:send(1, 'BALL') "     \
              "end }, on_message = { BALL = function(me, m) me:indicate('BACK') "                  \
              "me:send(m.from, 'BALL') end } } {} }"

Test (explain_figures, counts_that_grow_while_the_nodes_repeat_themselves_depend_on_the_end) {
    const char *doubt = "in a longer run";
    expect_words(RING_WITH("measure('n', 'x', function() return n end)", ""), doubt, true);
    expect_words(RING_WITH("measure('n', 'x', function() return n end)", "settle = '1s',"), doubt,
                 false);
    expect_words(RING_WITH("measure('n', 'x', function(run) return #run.GRANTED end)", ""), doubt,
                 false);
    expect_words(BALL_WITH("property('few', 'x', function(run) if run.BACK[999] then return 'no' "
                           "end end)"),
                 doubt, true);
    expect_words(BALL_WITH("measure('n', 'x', function(run) return #run.GO end)"), doubt, false);
    expect_words(BALL_WITH("property('many', 'x', function(run) if #run.BACK < 999 then return "
                           "'no' end end)"),
                 "can have another verdict", true);
    expect_words(BALL_WITH("local n, k, go = 3, 0, 0 on('BALL', function() k = k + n end) "
                           "on('boot', function() go = go + 1 end) "
                           "measure('m', 'x', function() return n + go end)"),
                 doubt, false);
}

Test (explain_figures, a_measure_does_not_have_the_title_of_a_metric_of_dasim) {
    expect_words(RING_WITH("measure('waiting_time', 'x', function() return 1 end)", ""),
                 "own waiting time", true);
}

#define SLOW_LINK "nodes = 2, links = { bandwidth = '8kB/s', latency = '500us' }"

Test (explain_figures, many_messages_that_are_not_delivered_at_the_end_are_counted) {
    expect_words(SENDS_AT_BOOT("2000", SLOW_LINK), "not yet delivered 1,001 of 2,000 messages",
                 true);
    expect_words(SENDS_AT_BOOT("1050", SLOW_LINK), "not yet delivered", false);
    expect_words(SENDS_AT_BOOT("2000", "nodes = 2, links = { loss = '50%' }"), "not yet delivered",
                 false);
}

Test (explain_figures, say_that_costs_leave_out_the_answers_of_a_slow_node) {
    expect_words("return scenario { " QUORUM_READS
                 "links = { link(0, 4, { latency = '200ms' }) } }",
                 "costs can lack the answers", true);
    expect_words("return scenario { " QUORUM_READS "}", "not yet delivered", false);
}

Test (explain_figures, a_rate_leaves_out_a_first_access_from_the_warm_up_if_it_is_lower_then) {
    expect_words("return scenario { nodes = 3, run = memory.write_invalidate { manager = 0 }, "
                 "links = { latency = '3ms' }, warm_up = '5ms', workload = programs { "
                 "[1] = { wait('10ms'), read(0) }, [2] = { write(0, 7) } } }",
                 "76.923 per second", true);
}

#define MEASURED(more)                                                                             \
    "measure('grants', 'g', function(run) return #run.GRANTED end) "                               \
    "return scenario { nodes = 2, run = mutex.coordinator {}, "                                    \
    "workload = lock_clients { think = '30ms', entries = 2 }, "                                    \
    "faults = { every('50ms', pause(0, { lasts = '1ms' })), " more " }"

Test (explain_figures, measure_does_not_wait_for_faults_that_never_end) {
    expect_words(MEASURED("}"), " events, 1 fault", true);
    expect_words(MEASURED("at('220ms', slow(0, '1us')) }"), " events, 5 faults", true);
    expect_words(MEASURED("}, duration = '320ms'"), " events, 6 faults", true);
}

Test (explain_figures, heartbeats_after_the_duration_are_named_as_not_counted) {
    expect_words(MEMORY(RAFT, ""), "240 messages after 602 ms, when the measured time ended", true);
}

Test (explain_figures, the_slowest_message_can_arrive_after_the_measured_part) {
    expect_words("return scenario { nodes = 3, run = election.bully { timeout = '10ms' }, "
                 "duration = '100ms', expect = { one_leader_per_term = 'holds' }, faults = { "
                 "at('1ms', elect(1)), delay('ELECTION', nth(1), '300ms'), "
                 "drop('COORDINATOR', each(), { from = 2 }) } }",
                 "after the measured part of the run, the slowest message took 301 ms", true);
}

/* Five clients get one answer for each round trip. */
#define ECHOES(latency, warm_up)                                                                   \
    "return scenario { nodes = 5, duration = '2s', workload = request_clients {}, "                \
    "links = { latency = '" latency "' }, warm_up = '" warm_up "', run = algorithm { "             \
    "name = 'a', requests = { ECHO = { value = 0 } }, indications = { ECHO_OK = {} }, "            \
    "answers = { ECHO = 'ECHO_OK' }, messages = { Q = {}, A = {} }, "                              \
    "on_request = { ECHO = function(me) me:send((me.id + 1) % 5, 'Q') end }, "                     \
    "on_message = { Q = function(me, m) me:send(m.from, 'A') end, "                                \
    "A = function(me) me:indicate('ECHO_OK') end } } {} }"

static void expect_rate(const char *text, const char *name, int64_t count, int64_t milliseconds)
{
    outcome o = perform(text, 1, NULL);
    const metric_value rate = metric_read(metric_find(name), o.result->metrics);
    cr_expect_gt(rate.denominator, 0);
    cr_expect_eq(rate.numerator * milliseconds, rate.denominator * count * 1000, "%s", text);
    outcome_clear(&o);
}

Test (explain_figures, a_round_that_begins_in_the_warm_up_does_not_raise_the_rate_of_answers) {
    expect_rate(ECHOES("49ms", "1s"), "answers_per_second", 5, 98);
    expect_rate(ECHOES("50ms", "999ms"), "answers_per_second", 5, 100);
    expect_rate(ECHOES("80ms", "930ms"), "answers_per_second", 5, 160);
    expect_rate(ECHOES("150ms", "1s"), "answers_per_second", 5, 300);
}

Test (explain_figures, a_rate_with_faults_does_not_count_both_ends_of_the_measured_time) {
    expect_rate("return scenario { nodes = 3, run = mutex.read_write { coordinator = 0 }, "
                "duration = '2s', warm_up = '1s', links = { latency = '40ms' }, "
                "workload = lock_clients { clients = { 1, 2 }, shared = '100%', hold = '20ms' }, "
                "faults = { at('1ms', step_clock(0, '1ms')) } }",
                "entries_per_second", 2, 100);
}

Test (explain_figures, a_server_in_a_loop_changes_neither_the_verdicts_nor_the_rate_of_answers) {
    const char *text = COUNTER("", "p:serve() while true do p:sleep('1s') end", "");
    expect_words(text, "every_request_answered holds", true);
    expect_rate(text, "answers_per_second", 5, 50);
    expect_rate(COUNTER("mutex.coordinator {}", "p:serve() while true do p:sleep('1s') end", ""),
                "answers_per_second", 5, 50);
}

Test (explain_figures, a_final_read_is_no_message_of_the_last_entry) {
    expect_words(COUNTER("mutex.coordinator { coordinator = 0 }",
                         "p:sleep('1s') p:lock(0) p:unlock(0)", ""),
                 "\"messages_sent\":3,", true);
}

Test (explain_figures, answers_have_costs_beside_a_server_that_never_ends) {
    expect_words(ECHO_CLIENT("", "processes = { process(0, function(p) p:serve() "
                                 "while true do p:sleep('100ms') end end) }"),
                 "\"messages_per_answer\":2.000", true);
}

#define SLOW_ECHO(more)                                                                            \
    "local a = algorithm { name = 'a', requests = { CALL = {} }, indications = { DONE = {} }, "    \
    "answers = { CALL = 'DONE' }, messages = { M = {} }, "                                         \
    "on_request = { CALL = function(me) me:send((me.id + 1) % 3, 'M') end }, "                     \
    "on_message = { M = function(me, m) "                                                          \
    "if me.id == 1 then me:indicate('DONE') else me:send(m.from, 'M') end end } } "                \
    "return scenario { nodes = 3, run = a {}, duration = '100ms', " more " }"

Test (explain_figures, requests_without_a_live_target_are_counted) {
    expect_words(SLOW_ECHO("faults = { every('10ms', request(random_node { 1 }, 'CALL')), "
                           "at('15ms', crash(1, { lasts = '80ms' })) }"),
                 "for 8 of its 10 requests, no node was the target", true);
}

Test (explain_figures, a_late_answer_that_shortens_a_response_time_is_named) {
    expect_words(SLOW_ECHO("processes = { process(1, function(p) "
                           "p:ask('CALL', {}, { timeout = '1500us' }) p:ask('CALL') "
                           "p:sleep('9ms') end) }"),
                 "which makes response times too short", true);
}

#define TICKING(handler, keys)                                                                     \
    "local a = algorithm { name = 'a', state = { n = 0 }, on_boot = function(me) me:arm('t', "     \
    "'10ms') end, "                                                                                \
    "on_timer = { t = function(me) " handler                                                       \
    " end } } return scenario { nodes = 1, run = a {}, " keys " }"

Test (explain_figures, a_measure_without_a_value_is_named_even_if_the_nodes_could_go_on) {
    expect_words(
        "measure('spread', 'x', function(run) if now() < ms then return 1 end end) " TICKING(
            "me:random(2) me:arm('t', '10ms')", "duration = '1s'"),
        "spread no value", true);
}

Test (explain_figures, a_measure_that_sees_more_than_the_metrics_gets_a_remark) {
    expect_words("measure('n', 'x', function(run) return run.nodes[0].n end) " TICKING(
                     "me.n = me.n + 1 if me.n < 5 then me:arm('t', '10ms') end",
                     "duration = '25ms'"),
                 "late_events", true);
    expect_words("measure('n', 'x', function(run) return run.nodes[0].n end) " TICKING(
                     "me.n = me.n + 1 if me.n < 5 then me:arm('t', '10ms') end", "duration = '1s'"),
                 "late_events", false);
    expect_words("measure('n', 'x', function(run) return run.nodes[0].n end) " TICKING(
                     "me.n = 1", "duration = '1s', faults = { at('1ms', set_links({ loss = '1%' }, "
                                 "{ lasts = '5s' })) }"),
                 "late_events", false);
}

Test (explain_figures, a_refusal_that_counts_as_a_success_is_named) {
    expect_words(SERVER("GET_REJECTED"), "to count it as a failure, call it GET_FAILED", true);
    expect_words(SERVER("GET_FAILED"), "counted as success", false);
    expect_words(SERVER("TIMEOUT_OK"), "counted as success", false);
}

Test (explain_figures, a_backlog_that_ends_with_the_faults_is_censored) {
    expect_words(
        "local a = algorithm { name = 'a', provides = 'rpc', requests = { GET = {} }, indications "
        "= { GET_OK = {} }, "
        "answers = { GET = 'GET_OK' }, messages = { M = {} }, on_request = { GET = function(me) "
        "me:send(0, 'M') end }, "
        "on_message = { M = function(me) me:indicate('GET_OK') end } } return scenario { nodes = "
        "1, run = a {}, duration = '2s', "
        "faults = { at(0, slow(0, '10ms', { lasts = '1h' })), every('5ms', request(0, 'GET')) } }",
        "censored: one had lasted", true);
}

Test (explain_figures, clients_that_take_turns_are_no_backlog) {
    expect_words("return scenario { nodes = 122, run = mutex.coordinator {}, duration = '20s', "
                 "workload = lock_clients { hold = '20ms' }, "
                 "faults = { every('1s', pause(121, { lasts = '1ms' })) } }",
                 "censored", false);
}

Test (explain_figures, late_messages_that_count_have_bytes) {
    expect_words("return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '50ms', "
                 "epochs = true }, workload = lock_clients { clients = { 1 }, think = '1ms', hold "
                 "= '1ms', entries = 2 }, faults = { duplicate('REQUEST', nth(1), '20ms'), "
                 "at('1ms', crash(2, { lasts = '100ms' })) } }",
                 "\"bytes_sent\":192", true);
}

Test (explain_figures, an_entry_is_lost_if_any_of_its_resources_rejects_the_token) {
    expect_words("return scenario { nodes = 3, resources = 3, run = mutex.coordinator { "
                 "alive_timeout = '20ms', request_timeout = '5ms', fencing = true }, "
                 "workload = lock_clients { clients = { 1, 2 }, together = 2, hold = '10ms', "
                 "entries = 1, except = { [2] = { start = '6ms' } } }, "
                 "faults = { at('5ms', pause(1, { lasts = '100ms' })) } }",
                 "1 completed, 1 lost", true);
}

#define TWO_AT_ONCE(keys)                                                                          \
    "return scenario { nodes = 3, resources = 2, run = mutex.coordinator {}, duration = '1s', "    \
    "workload = lock_clients { clients = { 1 }, together = 2, hold = '10ms', entries = 1 }, " keys \
    " }"

Test (explain_figures, a_remark_says_how_entries_of_different_clients_are_counted) {
    expect_words(TWO_AT_ONCE(""), "the metrics count", false);
    expect_words(TWO_AT_ONCE("processes = { process(2, function() end) }"),
                 "count each resource as an entry", true);
    expect_words(TWO_AT_ONCE("faults = { at('30ms', request(2, 'ACQUIRE')) }"),
                 "count the messages, but no entry", true);
}

Test (explain_figures, a_measure_is_in_doubt_if_the_run_was_too_short_for_a_property) {
    expect_words("local a = algorithm { name = 'a', provides = 'broadcast', "
                 "promises = { 'reliable_delivery' }, requests = { BROADCAST = { value = 0 } }, "
                 "indications = { DELIVER = { value = 0 } }, state = { n = 0 }, on_request = { "
                 "BROADCAST = function(me, m) me:indicate('DELIVER', m) me:arm('t', '10ms') end }, "
                 "on_timer = { t = function(me) me.n = me.n + 1 me:arm('t', '10ms') end } } "
                 "measure('count', 'deliveries', function(run) return #run.DELIVER end) "
                 "return scenario { nodes = 2, run = a {}, duration = '100ms', "
                 "faults = { at(0, request(0, 'BROADCAST', { value = 1 })) } }",
                 "which a property needs", true);
}

Test (explain_figures, a_memory_above_one_with_pages_has_no_costs_by_kind) {
    expect_words(
        "local wrap = algorithm { name = 'wrap', provides = 'memory', uses = { 'memory' }, "
        "on_request = { READ = function() end, "
        "WRITE = function(me, m) me:request('memory', 'WRITE', m) end }, "
        "on_indication = { WRITE_DONE = function(me, m) me:indicate('WRITE_DONE', m) end, "
        "READ_DONE = function() end, WRITE_UNCERTAIN = function() end } } "
        "return scenario { nodes = 3, run = wrap { memory = memory.write_invalidate {} }, "
        "workload = programs { [1] = { write(0, 1) } } }",
        "messages per write", false);
}
