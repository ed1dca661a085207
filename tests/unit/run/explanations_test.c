/* What the summary and the JSON object say about the faults of a run. */
#include "base/duration.h"
#include "observe/clock_history.h"
#include "observe/metric_table.h"
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

#define LOCK(algorithm, faults)                                                                    \
    "return scenario { nodes = 3, run = mutex." algorithm ", duration = '400ms', settle = '1s', "  \
    "workload = lock_clients { think = '5ms', hold = '50ms' }, faults = { " faults " } }"
#define REPEATING "ricart_agrawala { request_timeout = '100ms', stable_clock = true }"
#define WATCHED(params)                                                                            \
    "ricart_agrawala { failure_detector = failure_detector.heartbeat { " params " } }"
#define MEMORY(algorithm, faults)                                                                  \
    "return scenario { nodes = 3, run = memory." algorithm ", duration = '600ms', settle = '3s', " \
    "workload = memory_clients { think = '10ms', writes = '50%' }, faults = { " faults " } }"
#define ELECTION(algorithm, more)                                                                  \
    "return scenario { nodes = 3, run = election." algorithm ", duration = '2s', " more " }"
#define RAFT "replicated { log = log.raft {} }"

/* The summary without its line breaks, followed by the JSON object. */
static void expect_words(const char *scenario_text, const char *words, bool present)
{
    outcome o = perform(scenario_text, 1, NULL);
    GString *summary = g_string_new(NULL), *all = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, summary);
    for (const char *c = summary->str; *c; c++) {
        if (!g_ascii_isspace(*c) || !g_ascii_isspace(c[1])) {
            g_string_append_c(all, *c);
        }
    }
    result_append_json(o.scenario, o.result, all);
    cr_expect_eq(strstr(all->str, words) != NULL, present, "%s\n%s", words, summary->str);
    g_string_free(summary, TRUE);
    g_string_free(all, TRUE);
    outcome_clear(&o);
}

Test (explanations, a_loss_that_one_more_try_repairs_breaks_no_assumption) {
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

Test (explanations, a_broken_promise_without_a_broken_assumption_leads_to_the_description) {
    expect_words(ELECTED_AGAIN(""), "`dasim doc coordinator` can name further conditions", true);
    expect_words(ELECTED_AGAIN("expect = { mutual_exclusion = 'violated' }"), "no known cause",
                 false);
    expect_words(LOCK("coordinator {}", "duplicate('RELEASE', nth(1))"), "no known cause", false);
}

Test (explanations, a_message_that_is_too_slow_for_the_run_is_a_cause) {
    static const char late_hold[] =
        "return scenario { nodes = 3, faults = { delay('HOLD', each(), '300ms') }, "
        "run = mutex.coordinator { request_timeout = '20ms', alive_timeout = '100ms' }, "
        "workload = lock_clients { clients = { 1, 2 }, hold = '150ms', entries = 1 } }";
    expect_words(late_hold, "possible cause: the HOLD from node ", true);
    expect_words(late_hold, "no known cause", false);
}

Test (explanations, a_rule_that_has_ended_long_ago_makes_no_settle_too_short) {
    expect_words("return scenario { nodes = 2, settle = '60s', "
                 "run = mutex.coordinator { request_timeout = '20ms' }, workload = lock_clients { "
                 "clients = { 1 }, think = '10ms', hold = '5ms', entries = 5 }, "
                 "faults = { delay('GRANT', nth(1, 2), '1ms'), at('50ms', crash(0)) } }",
                 "every_request_granted violated", true);
}

Test (explanations, a_lock_is_not_blamed_for_a_first_holder_that_never_joins) {
    expect_words("return scenario { nodes = 3, late = { 2 }, run = mutex.token_ring { first = 2 }, "
                 "workload = lock_clients { clients = { 1 }, entries = 1 } }",
                 "has never indicated", false);
}

Test (explanations, a_function_of_accepts_that_fails_has_not_returned_false) {
    expect_words(
        "return scenario { nodes = 2, run = algorithm { name = 'a', messages = { M = {} }, "
        "indications = { GOT = {} }, on_boot = function(me) me:broadcast('M') end, "
        "accepts = { M = function(me) assert(me.id == 0) return true end }, "
        "on_message = { M = function() end } } {}, "
        "processes = { process(1, function(p) p:await('GOT') end) } }",
        "still returns false", false);
}

Test (explanations, a_misspelt_assignment_in_a_process_gets_the_right_name) {
    expect_words("return scenario { nodes = 1, run = channel.pipe {}, processes = { "
                 "process(0, function(p) local total = 0\n totl = total + 1 end) } }",
                 "the variable totl is never read; did you mean 'total'?", true);
}

Test (explanations, a_harmless_slow_node_hides_no_earlier_one) {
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

Test (explanations, a_message_that_is_older_than_thousands_of_others_is_still_named) {
    const char *text =
        BEATS_AND("delay('DATA', nth(1), '300s'), at('500ms', crash(2, { lasts = '1ms' }))");
    expect_words(text, "old message the DATA from node 0 to node 1", true);
    expect_words(text, "possible cause: node 2 crashed at 500 ms", true);
    expect_words(BEATS_AND("drop('DATA', nth(1))"), "old message", false);
}

#define DECIDES_ALONE(assumption)                                                                  \
    "return scenario { nodes = 2, duration = '1s', run = algorithm { name = 'a', "                 \
    "provides = 'consensus', promises = { 'agreement' }, assumes = { '" assumption "' }, "         \
    "requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } }, "           \
    "on_request = { PROPOSE = function(me) me:arm('wait', '100ms') end }, on_timer = { "           \
    "wait = function(me) me:indicate('DECIDE', { value = me.id }) end } } {}, faults = { "         \
    "at('1ms', request(0, 'PROPOSE'), request(1, 'PROPOSE')), "                                    \
    "at('10ms', pause(0, { lasts = '290ms' })) } }"

Test (explanations, partial_synchrony_excuses_no_violation_of_safety) {
    expect_words(DECIDES_ALONE("timely"), "broken_assumption", true);
    expect_words(DECIDES_ALONE("eventually_timely"), "broken_assumption", false);
}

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

Test (explanations, counts_that_grow_while_the_nodes_repeat_themselves_depend_on_the_end) {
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

Test (explanations, a_measure_does_not_have_the_title_of_a_metric_of_dasim) {
    expect_words(RING_WITH("measure('waiting_time', 'x', function() return 1 end)", ""),
                 "own waiting time", true);
}

Test (explanations, all_timeouts_are_named_if_they_differ) {
    expect_words(LOCK("coordinator { request_timeout = '5ms', alive_timeout = '20ms', "
                      "lease = '80ms' }",
                      "at('70ms', pause(1, { lasts = '100ms' }))"),
                 "the timeouts are 20.0 ms (`alive_timeout`) and 80.0 ms (`lease`)", true);
}

Test (explanations, a_fault_that_lasts_is_named_even_if_another_one_came_first) {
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

Test (explanations, a_link_that_loses_everything_is_named) {
    expect_words(LOCK(REPEATING, "at('1ms', set_links({ loss = '100%' }, { from = 0, to = 1 }))"),
                 "; the link from node 0 to node 1 has lost every REQUEST since 5.00 ms (", true);
    expect_words(LOCK("coordinator {}", "drop('GRANT', nth(1))"), "has lost every", false);
    expect_words("return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '1s' }, "
                 "topology = line(), routing = 'shortest', workload = lock_clients { clients = "
                 "{ 1, 2 }, entries = 1 }, links = { link(1, 0, { loss = '100%' }) } }",
                 "from node 1 to node 0 has lost every REQUEST of node 1 for node 0 since", true);
}

#define LOSSY(faults)                                                                              \
    "return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '10ms' }, "          \
    "links = { latency = '1ms', loss = '10%' }, settle = '2s', workload = lock_clients { "         \
    "clients = { 1, 2 }, think = '3ms', hold = '8ms', entries = 3 }, faults = { " faults " } }"

Test (explanations, a_message_that_is_not_delivered_yet_ends_a_row_of_losses) {
    expect_words(LOSSY("at('20ms', pause(0))"), "has lost every", false);
    expect_words(LOSSY("at('20ms', pause(0)), at('1s', set_links({ loss = '100%' }))"),
                 "has lost every REQUEST since 993 ms (201 in a row)", true);
    expect_words(LOSSY("at('20ms', pause(0)), at('1s', set_links({ loss = '100%' })), "
                       "at('2s', set_links({ loss = '0%' }))"),
                 "has lost every", false);
}

Test (explanations, a_delayed_message_that_is_still_in_flight_is_named) {
    expect_words(LOCK("coordinator {}", "delay('GRANT', nth(1), '100000h')"),
                 "the GRANT from node 0 to node 1 was sent at 55.0 ms and is not delivered yet; ",
                 true);
    expect_words(LOCK("coordinator {}", "drop('GRANT', nth(1))"), "not delivered", false);
    expect_words(LOCK("coordinator {}", "at('1ms', pause(0))"), "not delivered", false);
}

Test (explanations, a_broken_promise_names_what_the_algorithm_relied_on) {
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

Test (explanations, an_algorithm_with_a_remedy_is_not_said_to_assume_that_there_is_no_fault) {
    expect_words(LOCK("token_ring { regenerate = '30ms' }", "drop('TOKEN', nth(2))"),
                 "token_ring can fail if a message is lost, even with `regenerate`; TOKEN", true);
    expect_words(LOCK("token_ring { regenerate = '30ms' }", "drop('TOKEN', nth(2))"),
                 "that is the first such fault, and need not be the cause", true);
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

Test (explanations, the_rule_for_a_timeout_is_named_if_it_has_expired_before_a_violation) {
    expect_words(LOCK("token_ring { regenerate = '30ms' }", ""),
                 "`regenerate` of token_ring is 30.0 ms, and must be longer than two rounds", true);
    expect_words(LOCK("suzuki_kasami { regenerate = '30ms' }", ""),
                 "is 30.0 ms, and must be longer than any waiting time\"", true);
    expect_words(LOCK("token_ring { regenerate = '1s' }", ""), "must be longer", false);
    expect_words(LOCK("suzuki_kasami { regenerate = '1h' }", "duplicate('TOKEN', nth(1))"),
                 "must be longer", false);
}

#define SPLIT(time) "at('" time "', partition({ 0 }, { 1, 2 }))"

Test (explanations, no_timeout_is_long_enough_for_a_fault_that_never_ends) {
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

Test (explanations, the_longest_delay_is_named_if_it_ends_after_the_duration) {
    expect_words(LATE_ARRIVAL("30s"), "not counted a message delay of 31.0 s: ", true);
    expect_words(LATE_ARRIVAL("10s"), "not counted", false);
}

#define SENDS_AT_BOOT(count, keys)                                                                 \
    "local a = algorithm { name = 'a', provides = 'p', messages = { M = { 'm', k = 0 } }, "        \
    "on_message = { M = function() end }, on_boot = function(me) "                                 \
    "for _ = 1, me.id == 0 and " count " or 0 do me:send(me.nodes - 1, 'M') end end }\n"           \
    "return scenario { run = a {}, duration = '1s', " keys " }"
#define SLOW_LINK "nodes = 2, links = { bandwidth = '8kB/s', latency = '500us' }"

Test (explanations, many_messages_that_are_not_delivered_at_the_end_are_counted) {
    expect_words(SENDS_AT_BOOT("2000", SLOW_LINK), "not yet delivered 1,001 of 2,000 messages",
                 true);
    expect_words(SENDS_AT_BOOT("1050", SLOW_LINK), "not yet delivered", false);
    expect_words(SENDS_AT_BOOT("2000", "nodes = 2, links = { loss = '50%' }"), "not yet delivered",
                 false);
}

Test (explanations, say_that_costs_leave_out_the_answers_of_a_slow_node) {
    expect_words("return scenario { " QUORUM_READS
                 "links = { link(0, 4, { latency = '200ms' }) } }",
                 "costs can lack the answers", true);
    expect_words("return scenario { " QUORUM_READS "}", "not yet delivered", false);
}

Test (explanations, an_election_that_ends_with_the_last_event_is_not_censored) {
    expect_words("return scenario { nodes = 5, run = election.bully {}, duration = '1h', "
                 "links = { loss = '5%' }, faults = { at(0, crash(4), elect(0)) } }",
                 "censored", false);
}

/* A timer sends long messages from node 0 to node 1. With little memory, few are a flood. */
static void expect_flood(const char *keys, const char *words)
{
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', provides = 'p', "
        "messages = { M = { 'm', l = list(2000, 0) } }, on_message = { M = function() end }, "
        "on_boot = function(me) if me.id == 0 then me:arm('t', '1ms') end end, "
        "on_timer = { t = function(me) me:arm('t', '1ms'); me:send(1, 'M') end } }\n"
        "return scenario { nodes = 2, run = a {}, duration = '10s', %s }",
        keys);
    outcome o = perform(text, 1, &(run_options){.memory = 1 << 24});
    GString *json = g_string_new(NULL);
    result_append_json(o.scenario, o.result, json);
    cr_expect(strstr(json->str, words), "%s\n%s", words, json->str);
    g_string_free(json, TRUE);
    outcome_clear(&o);
    g_free(text);
}

Test (explanations, a_flood_names_the_queue_in_which_most_messages_wait) {
    expect_flood("faults = { at('1ms', pause(1)) }",
                 "in flight; most messages wait in the queue of node 1, which is paused\"");
    expect_flood("faults = { at('1ms', slow(1, '1s')) }", "wait in the queue of node 1\"");
    expect_flood("links = { bandwidth = '1kB/s' }", "queue of the link from node 0 to node 1");
    expect_flood("links = { uplink = '1kB/s' }", "queue of the uplink of node 0");
    expect_flood("links = { downlink = '1kB/s' }", "queue of the downlink of node 1");
    expect_flood("links = { latency = '5s' }", "is the time of a timer too short?");
}

#define LONG_ROUTE "nodes = 200, topology = line(), routing = 'shortest', events = 30000"

Test (explanations, a_limit_of_events_names_copies_that_multiply_on_a_route) {
    expect_words(SENDS_AT_BOOT("1", LONG_ROUTE ", links = { duplicate = '20%' }"),
                 "with a flood of copies in flight: each link of a route", true);
    expect_words(SENDS_AT_BOOT("2000", LONG_ROUTE), "set a higher limit `events`", true);
}

Test (explanations, a_module_without_the_roles_of_a_property_gets_no_advice_to_use_c) {
    expect_words("return scenario { nodes = 2, run = memory.write_update {}, duration = '1ms', "
                 "expect = { single_writer_or_readers = 'holds' } }",
                 "the property does not apply: the algorithm does not declare state fields", true);
}

Test (explanations, a_rate_leaves_out_a_first_access_from_the_warm_up_if_it_is_lower_then) {
    expect_words("return scenario { nodes = 3, run = memory.write_invalidate { manager = 0 }, "
                 "links = { latency = '3ms' }, warm_up = '5ms', workload = programs { "
                 "[1] = { wait('10ms'), read(0) }, [2] = { write(0, 7) } } }",
                 "76.923 per second", true);
}

#define SUSPICIOUS(faults)                                                                         \
    "return scenario { nodes = 5, run = mutex.ricart_agrawala { failure_detector = "               \
    "failure_detector.heartbeat { interval = '5ms', timeout = '6ms' } }, duration = '2s', "        \
    "workload = lock_clients { think = '20ms', hold = '2ms', entries = 30 }, "                     \
    "links = { latency = exponential('2ms') }, faults = { " faults " } }"

Test (explanations, a_fault_after_the_violation_of_a_safety_property_is_not_named) {
    expect_words(SUSPICIOUS("at('300ms', crash(3))"), "wrong suspicion", true);
    expect_words(SUSPICIOUS("at('300ms', crash(3))"), "node 3 crashed", false);
    expect_words(SUSPICIOUS("at('300ms', pause(3, { lasts = '50ms' }))"), "was paused", false);
}

#define UPDATES(more)                                                                              \
    "return scenario { nodes = 3, run = memory.write_update { sequencer = true }, "                \
    "links = { latency = exponential('3ms') }, "                                                   \
    "workload = memory_clients { accesses = 100, writes = '30%', think = '1ms' }, " more " }"

Test (explanations, a_broken_assumption_is_named_for_a_property_that_is_not_promised) {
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

Test (explanations, an_overtaken_message_is_named_although_it_is_never_delivered) {
    const char *words = "A from node 0 to node 1 was overtaken and not delivered before";
    expect_words(GAP("'fifo', 'reliable'", ASSERTS, LATE), words, true);
    expect_words(GAP("'fifo', 'reliable'", "", LATE "at('9ms', crash(1))"), words, true);
}

Test (explanations, fifo_is_only_advised_if_the_links_do_not_have_it) {
#define UNORDERED                                                                                  \
    "return scenario { nodes = 3, run = mutex.lamport {}, "                                        \
    "links = { fifo = true, latency = exponential('2ms') }, "                                      \
    "faults = { at('5ms', set_links({ fifo = false })) }, "                                        \
    "workload = lock_clients { hold = '1ms', entries = 10 } }"
    expect_words(UNORDERED, "set_links() or link() can turn it off", true);
    expect_words(UNORDERED, "to `links`", false);
    expect_words(GAP("'fifo', 'reliable'", ASSERTS, LATE), "to `links`", true);
}

Test (explanations, fifo_need_not_be_enough_for_a_property_that_is_not_promised) {
    expect_words("return scenario { nodes = 3, run = memory.write_update {}, "
                 "links = { latency = uniform('1ms', '9ms') }, expect = { coherent = 'holds' }, "
                 "workload = memory_clients { accesses = 20, writes = '50%', think = '1ms' } }",
                 "need not be enough for coherent", true);
    expect_words(GAP("'fifo', 'reliable'", ASSERTS, LATE), "be enough", false);
}

Test (explanations, a_property_gives_its_reason_after_a_failed_assertion_of_a_process) {
#define FAILS(function)                                                                            \
    "property('own', 'it is so', function(run) " function " end) "                                 \
    "return scenario { nodes = 2, run = mutex.coordinator {}, "                                    \
    "processes = { process(1, function(p) p:lock(0) assert(false, 'planted') end) } }"
    expect_words(FAILS("return 'its reason', run.history[1]"), "its reason; the run ended", true);
    expect_words(FAILS("error('later')"), "an assertion failed", true);
}

Test (explanations, a_gap_is_no_wrong_order_if_a_loss_explains_it) {
    expect_words(GAP("'fifo'", ASSERTS, LATE), "overtaken", false);
    expect_words(GAP("'fifo', 'reliable'", "", LATE "at('9ms', cut(0, 1))"), "overtaken", false);
    expect_words(GAP("'fifo', 'reliable'", "", LATE "at('9ms', cut(0, 1))"), "was lost", true);
    expect_words(GAP("'fifo', 'reliable'", "assert(false)", "duplicate('A', nth(1), '50ms')"),
                 "overtaken", false);
}

#define KILLED_HOLDER(more)                                                                        \
    "return scenario { nodes = 3, run = mutex.coordinator {}, faults = { at('5ms', kill('a')) }, " \
    "processes = { process(0, { name = 'a' }, function(p) p:lock(0) p:sleep('1s') end), " more

Test (explanations, a_killed_holder_is_named_although_all_processes_have_ended) {
    expect_words(KILLED_HOLDER("process(1, function(p) p:lock(0, { timeout = '9ms' }) end) } }"),
                 ", and its process ended at 5.00 ms", true);
    expect_words(KILLED_HOLDER("}, workload = lock_clients { entries = 1, clients = { 1 } } }"),
                 ", and its process ended at 5.00 ms", true);
}

#define STEPPED(clocks) LOCK(WATCHED("") ", clocks = " clocks, "at('310ms', step_clock(0, '1s'))")

Test (explanations, a_step_of_the_clock_is_named_if_the_algorithm_sees_it) {
    expect_words(STEPPED("{ monotonic = false }"),
                 "the clock of node 0 jumped by 1.00 s at 310 ms, and a timeout is 200 ms", true);
}

Test (explanations, a_pause_does_not_hide_a_step_of_the_clock) {
    expect_words(ELECTION("bully { timeout = '3ms' }",
                          "clocks = { monotonic = false }, faults = { at('14ms', elect(1)), "
                          "at(0, pause(0, { lasts = '5ms' })), at('15ms', step_clock(1, '1s')) }"),
                 "; possible cause: the clock of node 1 jumped by 1.00 s at 15.0 ms", true);
}

#define HASTY(faults)                                                                              \
    ELECTION("bully { timeout = '3ms' }",                                                          \
             "clocks = { monotonic = false }, "                                                    \
             "expect = { one_leader_per_term = 'holds', agreement_on_leader = 'any' }, "           \
             "faults = { at('10ms', elect(1)), " faults " }")

Test (explanations, a_pause_or_step_of_an_idle_node_is_not_named) {
    const char *text = HASTY("at('1ms', pause(0, { lasts = '5ms' }), step_clock(1, '1h')), "
                             "at('9ms', cut(1, 2))");
    expect_words(text, "bully assumes that every message arrives", true);
    expect_words(text, "less time than the timeouts", false);
}

Test (explanations, a_larger_fault_after_the_violation_hides_no_earlier_one) {
    expect_words(HASTY("at('11ms', step_clock(1, '1s')), at('1s', step_clock(0, '1h'))"),
                 "possible cause: the clock of node 1 jumped by 1.00 s", true);
    expect_words(HASTY("at('9ms', pause(2, { lasts = '9ms' })), at('1s', pause(0))"),
                 "possible cause: node 2 was paused from 9.00 ms to 18.0 ms", true);
}

#define LEASED(fault)                                                                              \
    "return scenario { nodes = 3, duration = '200ms', settle = '1ms', "                            \
    "run = mutex.coordinator { lease = '100ms', request_timeout = '10ms' }, "                      \
    "workload = lock_clients { clients = { 1, 2 }, hold = '1s' }, "                                \
    "clocks = { monotonic = false }, "                                                             \
    "faults = { at('10ms', cut(1, 0, { both = true })), " fault " } }"

Test (explanations, a_clock_that_changes_the_length_of_a_lease_is_named) {
    expect_words(LEASED("at('19ms', step_clock(0, '28ms'))"), "node 0 jumped by 28.0 ms", true);
    expect_words(LEASED("at(0, set_drift(1, '-20%')), at('150ms', set_drift(1, 0))"),
                 "the slow clock of node 1 lengthens a timeout of 100 ms to 125 ms", true);
    expect_words(LEASED("at('20ms', step_clock(1, '-30ms'))"),
                 "the clock of node 1 jumped back by 30.0 ms", true);
}

#define LATE_LEASE(rest)                                                                           \
    "return scenario { nodes = 3, duration = '11s', settle = '1ms', "                              \
    "run = mutex.coordinator { lease = '200ms', request_timeout = '20ms' }, "                      \
    "workload = lock_clients { clients = { 1, 2 }, hold = '1s', start = '10s' }, "                 \
    "faults = { at('10003ms', cut(1, 0, { lasts = '300ms' })), " rest " }"

Test (explanations, a_drift_that_has_ended_before_the_timeouts_does_not_count) {
    expect_words(LATE_LEASE("at(0, set_drift(1, '-50%')), at('1s', set_drift(1, '-20%')) }"),
                 "cause: the slow clock of node 1 lengthens a timeout of 200 ms to 250 ms", true);
    static const char other[] =
        LATE_LEASE("at(0, set_drift(1, '-50%')), "
                   "at('1s', set_drift(1, 0)), at('9s', set_drift(0, '30%')) }");
    expect_words(other, "the fast clock of node 0 shortens a timeout of 200 ms to 154 ms", true);
    expect_words(other, "clock of node 1", false);
}

Test (explanations, a_clock_that_wanders_is_one_cause) {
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

Test (explanations, the_clock_of_a_node_without_a_part_before_the_violation_is_no_cause) {
    static const char text[] = SHORT_LEASE("nodes = 5, duration = '200ms'",
                                           "at(0, set_drift(3, '-40%'), set_drift(4, '-40%'))");
    expect_words(text, FAST_FIRST, true);
    expect_words(text, "slow clock", false);
}

Test (explanations, the_clock_with_the_largest_error_is_named_first) {
    expect_words(SHORT_LEASE("nodes = 4, duration = '200ms'", "at(0, set_drift(1, '-5%'))"),
                 FAST_FIRST "; also possible: the slow clock of node 1", true);
}

Test (explanations, a_short_timeout_is_named_before_a_long_one) {
    expect_words(
        "return scenario { nodes = 3, run = election.bully { timeout = '12ms' }, "
        "links = { latency = '5ms' }, duration = '1s', faults = { at(0, set_drift(0, '40%'), "
        "set_drift(1, '-40%')), at('10ms', crash(2)), at('100ms', elect(0)) }, "
        "expect = { one_leader_per_term = 'holds' } }",
        "; also possible: the slow clock of node 1", true);
}

Test (explanations, the_rate_of_a_clock_after_the_violation_does_not_count) {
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
Test (explanations, the_recent_rate_of_a_clock_is_kept_after_many_changes) {
    clock_history *h = clock_history_new(1 << 20);
    for (int64_t i = 0; i < 1000; i++) {
        clock_history_add(h, 7, i * 1000000, i % 2 ? -500000000 : 0);
    }
    cr_expect_eq(clock_history_gain(h, 7, 997000000, 999000000), -500000);
    cr_expect_eq(clock_history_start(h, 7, 999000000, 1500000), 997000000);
    cr_expect_eq(clock_history_gain(h, 7, 0, 1000000000), -250000000);
    clock_history_free(h);
}

Test (explanations, durations_that_are_compared_look_different) {
    expect_words("return scenario { nodes = 3, duration = '61s', settle = '1ms', "
                 "run = mutex.coordinator { lease = '60s', request_timeout = '5ms' }, "
                 "workload = lock_clients { clients = { 1, 2 }, hold = '99s' }, faults = { "
                 "at(0, set_drift(1, '-0.08%')), at('3ms', cut(1, 0)) } }",
                 "lengthens a timeout of 60.00 s to 60.05 s", true);
    cr_expect_str_eq(duration_format_beside(999600, 1000000).text, "0.9996 ms");
    cr_expect_str_eq(duration_format_beside(1000, 1000).text, "1.00 us");
    cr_expect_str_eq(duration_format_beside(INT64_MAX, INT64_MAX - 1).text,
                     "9223372036.854775807 s");
}

Test (explanations, a_step_of_the_clock_does_not_affect_a_monotonic_clock) {
    expect_words(STEPPED("{}"), "violated", false);
    expect_words(LOCK(REPEATING, "drop('REQUEST', nth(1)), at('9ms', step_clock(all(), '-9s'))"),
                 "every_request_granted holds", true);
}

Test (explanations, a_step_of_the_clock_that_moves_no_timeout_is_named) {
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

Test (explanations, a_step_is_not_called_harmless_if_it_can_have_moved_a_timeout) {
    expect_words(STEPPED("{ sync = { every = '100ms' } }"), "moved no timeout", false);
    expect_words(STEP_WITH_PROCESS("p:clock()"), "moved no timeout", false);
    expect_words(STEP_WITH_PROCESS("p:now()"), "moved no timeout", true);
}

/* The timeout comes just before the answers of the same time. */
Test (explanations, such_a_step_keeps_the_order_of_events) {
    expect_words(
        "return scenario { nodes = 3, run = mutex.ricart_agrawala { request_timeout = '2ms' }, "
        "workload = lock_clients { clients = { 1 }, entries = 1 }, "
        "faults = { at('1500us', step_clock(1, '1s')) } }",
        "REQUEST 4.000", true);
}

Test (explanations, a_follower_that_catches_up_is_no_violation) {
    expect_words("return scenario { nodes = 3, run = memory.replicated { log = log.raft {} }, "
                 "links = { latency = '10ms' }, "
                 "workload = memory_clients { accesses = 400, writes = '100%' }, faults = { "
                 "at('1ms', crash(1, { lasts = '20s' })), "
                 "at('19s', crash(leader(), { lasts = '10ms' })) } }",
                 "violated", false);
}

#define LATE_CRASH(params, faults)                                                                 \
    "return scenario { nodes = 5, run = election.bully { " params " }, duration = '2s', "          \
    "faults = { " faults " } }"
#define SPLIT_UNTIL_CRASH(node)                                                                    \
    LATE_CRASH("failure_detector = failure_detector.heartbeat {}",                                 \
               "at('300ms', partition({ 4 }, { 0, 1, 2, 3 })), at('1s', crash(" node "))")

Test (explanations, a_late_crash_of_a_follower_does_not_date_a_disagreement) {
    expect_words(LATE_CRASH("", "at('100ms', crash(4)), at('900ms', crash(0))"),
                 "since 100 ms, and no client has called an election since then", true);
    expect_words(LATE_CRASH("", "at('100ms', crash(4)), at('110ms', elect(0)), "
                                "drop('COORDINATOR', nth(1), { to = 1 }), at('900ms', crash(0))"),
                 "900 ms;", false);
    expect_words(SPLIT_UNTIL_CRASH("0"), "has not changed since 552 ms", true);
    expect_words(SPLIT_UNTIL_CRASH("2"), "has not changed since 552 ms", true);
    expect_words(SPLIT_UNTIL_CRASH("2"), "possible cause: the network was split", true);
}

#define RAFT_ALONE(params, more)                                                                   \
    "return scenario { nodes = 3, run = log.raft { " params " }, duration = '5s', " more " }"
#define TIED_MEMORY(more)                                                                          \
    "return scenario { nodes = 3, run = memory.replicated { log = log.raft { spread = 0 } }, "     \
    "duration = '5s', workload = memory_clients { think = '5ms' }, " more " }"

Test (explanations, elections_of_a_log_that_never_end_are_named) {
    static const char remark[] = "raft has no leader at the end";
    expect_words(TIED_MEMORY(""), "clients wait, and the log has no leader", true);
    expect_words(TIED_MEMORY("settle = '100s'"), remark, true);
    expect_words(RAFT_ALONE("spread = 0", ""), remark, true);
    expect_words(RAFT_ALONE("spread = 0", ""), "inconclusive", false);
    expect_words(RAFT_ALONE("", "links = { latency = '200ms' }"), "choose a longer one", true);
    expect_words(RAFT_ALONE("", ""), remark, false);
    expect_words(RAFT_ALONE("timeout = 0", ""), remark, false);
    expect_words(RAFT_ALONE("", "faults = { at(0, crash(0), crash(1)) }"), remark, false);
    expect_words(RAFT_ALONE("", "faults = { at(0, partition({ 0 }, { 1, 2 })) }"), remark, false);
}

#define RAFT_IN_RING(nodes, more)                                                                  \
    "return scenario { nodes = " nodes                                                             \
    ", topology = ring(), run = log.raft {}, duration = '3s', " more " }"

Test (explanations, a_log_whose_nodes_have_too_few_links_is_named) {
    static const char remark[] = "no node has links to a majority";
    expect_words(RAFT_IN_RING("6", ""), remark, true);
    expect_words(RAFT_IN_RING("5", ""), remark, false);
    expect_words(RAFT_IN_RING("6", "routing = 'shortest'"), remark, false);
}

Test (explanations, a_crash_is_only_a_possible_cause_if_the_algorithm_can_survive_it) {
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

Test (explanations, a_crashed_relay_is_named_as_the_reason_of_a_suspicion) {
    expect_words(
        "return scenario { nodes = 5, topology = ring(), routing = 'shortest', run = "
        "election.bully { failure_detector = failure_detector.heartbeat { all_nodes = true "
        "} }, duration = '3s', faults = { at(0, elect(0)), at('1s', crash(4)) } }",
        "a node on its fixed route was down", true);
}

Test (explanations, a_crash_that_only_neighbours_can_detect_is_named) {
    expect_words(BULLY_IN_STAR(""), "node 2 is down, but heartbeat on node 1 monitors only", true);
    expect_words(BULLY_IN_STAR("all_nodes = true"), "violated", false);
}

Test (explanations, a_log_has_no_leader_although_its_former_leader_is_up) {
    static const char remark[] = "raft has no leader at the end";
    expect_words(RAFT_ALONE("", "faults = { at('1s', set_links({ latency = '400ms' })) }"), remark,
                 true);
    expect_words(RAFT_ALONE("spread = 0", "links = { latency = '1ms' }, faults = { at('10ms', "
                                          "request(0, 'CAMPAIGN')), at('1s', partition({ 0 })) }"),
                 remark, true);
}

Test (explanations, an_election_of_a_log_that_has_just_begun_has_not_failed) {
    static const char remark[] = "raft has no leader at the end";
    expect_words(RAFT_ALONE("", "settle = '100ms', faults = { at('1s', crash(0, { lasts = '4s' }), "
                                "crash(1, { lasts = '4s' }), crash(2, { lasts = '4s' })) }"),
                 remark, false);
    expect_words(RAFT_ALONE("", "settle = '20ms', faults = { at(0, partition({ 0 }, { 1, 2 })), "
                                "at('4990ms', crash(leader()), heal()) }"),
                 remark, false);
    expect_words(RAFT_ALONE("", "settle = '1ms', links = { latency = '10ms' }, faults = { "
                                "at('4995ms', request(0, 'CAMPAIGN'), request(1, 'CAMPAIGN'), "
                                "request(2, 'CAMPAIGN')) }"),
                 remark, false);
    expect_words(RAFT_ALONE("", "settle = '10ms', faults = { at('1s', crash(leader())), "
                                "at('500ms', disk(all(), { fails = '100%', lasts = '4500ms' })) }"),
                 remark, false);
    expect_words(RAFT_ALONE("spread = '1h'", "settle = '1ms'"), remark, false);
}

Test (explanations, a_log_that_has_elected_its_only_node_needs_no_election) {
    expect_words("return scenario { nodes = 1, run = log.raft {}, duration = '1s' }", "elect(0)",
                 false);
    expect_words(RAFT_ALONE("timeout = 0", ""), "elect(0)", true);
}

Test (explanations, a_heartbeat_of_a_leader_must_be_shorter_than_the_timeout) {
    expect_words(RAFT_ALONE("heartbeat = '400ms'", ""), "longer than its `heartbeat` of 400 ms",
                 true);
    expect_words(RAFT_ALONE("heartbeat = '400ms'", ""), "has changed its leader", false);
    expect_words(RAFT_ALONE("heartbeat = 0", ""), "`heartbeat` of raft is 0", true);
    expect_words(RAFT_ALONE("", "faults = { at('1s', crash(leader())) }"), "check the timeout",
                 false);
}

Test (explanations, a_slow_message_after_the_violation_is_not_named) {
    expect_words("return scenario { nodes = 3, run = election.bully { timeout = '5ms' }, "
                 "links = { latency = '10ms' }, duration = '2s', faults = { at('1ms', elect(0)), "
                 "at('1s', set_links({ latency = '70ms' }), elect(1)) }, "
                 "expect = { one_leader_per_term = 'holds' } }",
                 "the slowest message took 10.0 ms", true);
}

#define DRIFTING(drift)                                                                            \
    "links = { latency = '40ms' }, faults = { at(0, set_drift(1, '" drift "')), "                  \
    "at('1ms', elect(1)), at('1s', crash(2)), at('1s', crash(1)) }"

Test (explanations, a_fast_clock_that_makes_a_timeout_too_short_is_named) {
    expect_words(ELECTION("bully {}", DRIFTING("40%")),
                 "the slowest message took 40.0 ms, and the fast clock of node 1 shortens a "
                 "timeout of 100 ms to 71.4 ms",
                 true);
    expect_words(ELECTION("bully {}", DRIFTING("20%")), "fast clock", false);
}

Test (explanations, a_drift_from_the_key_clocks_is_named) {
#define ALL_DRIFT(drift)                                                                           \
    "return scenario { nodes = 3, run = election.bully { timeout = '12ms' }, duration = '1s', "    \
    "links = { latency = '5ms' }, clocks = { drift = '" drift "' }, "                              \
    "faults = { at('1ms', elect(0)) }, expect = { one_leader_per_term = 'holds' } }"
    expect_words(ALL_DRIFT("40%"), "clock of node 0 shortens a timeout of 12.0 ms to 8.57 ms",
                 true);
}

Test (explanations, a_missing_call_of_an_election_is_named) {
#define JOINS(more) "late = { 2 }, faults = { at('1ms', elect(0)), at('1s', join(2)" more ") }"
    expect_words(ELECTION("chang_roberts {}", JOINS("")),
                 "since 1.00 s, when node 2 joined without calling an election: write join(2), "
                 "elect(2)",
                 true);
    expect_words(ELECTION("bully {}", JOINS(", elect(2)")), "\"exit_status\":0", true);
    expect_words(LOCK("coordinator { election = election.chang_roberts {} }", ""),
                 "the algorithm above has not called an election", true);
}

Test (explanations, a_node_that_has_started_an_election_is_not_asked_to_call_one) {
    expect_words(ELECTION("bully {}", "late = { 2 }, faults = { at('1ms', elect(0)), "
                                      "at('500ms', partition({ 2 })), at('1s', join(2)) }"),
                 "without calling", false);
}

Test (explanations, lost_heartbeats_do_not_hide_a_paused_leader) {
    expect_words(ELECTION("bully { failure_detector = failure_detector.heartbeat {} }",
                          "links = { loss = '2%' }, faults = { at('500ms', pause(2)) }"),
                 "possible cause: node 2 was paused at 500 ms; node 0 names", true);
}

Test (explanations, a_cut_is_named_instead_of_a_message_that_the_election_may_not_need) {
    expect_words(ELECTION("bully { contest = true }",
                          "faults = { at('1ms', cut(1, 2)), at('5ms', elect(1)) }"),
                 "possible cause: the link from node 1 to node 2 was cut at 1.00 ms;", true);
}

Test (explanations, a_node_of_bully_that_joins_late_starts_an_election) {
    expect_words(ELECTION("bully {}", JOINS("")), "\"exit_status\":0", true);
    expect_words(ELECTION("bully { terms = true }", JOINS("")), "\"exit_status\":0", true);
    expect_words(ELECTION("bully { terms = true }",
                          "late = { 1, 2 }, faults = { at('1s', join(1)) }"),
                 "\"exit_status\":0", true);
}

#define MEASURED(more)                                                                             \
    "measure('grants', 'g', function(run) return #run.GRANTED end) "                               \
    "return scenario { nodes = 2, run = mutex.coordinator {}, "                                    \
    "workload = lock_clients { think = '30ms', entries = 2 }, "                                    \
    "faults = { every('50ms', pause(0, { lasts = '1ms' })), " more " }"

Test (explanations, measure_does_not_wait_for_faults_that_never_end) {
    expect_words(MEASURED("}"), " events, 1 fault", true);
    expect_words(MEASURED("at('220ms', slow(0, '1us')) }"), " events, 5 faults", true);
    expect_words(MEASURED("}, duration = '320ms'"), " events, 6 faults", true);
}

Test (explanations, json_names_the_faults_that_did_not_happen) {
    expect_words(LOCK(REPEATING, "at('1ms', resume(1))"),
                 "\"missed_faults\":[{\"line\":1,\"text\":\"did not happen: the node was not "
                 "paused\"}]",
                 true);
    expect_words(LOCK(REPEATING, ""), "\"missed_faults\":[]", true);
}

/* Node 0 leads all the time, but cannot commit without the others. */
#define WITHOUT_MAJORITY(options)                                                                  \
    "return scenario { nodes = 3, run = log.raft {}, duration = '4s', faults = { "                 \
    "at(0, request(0, 'CAMPAIGN')), at('1s', crash(1, " options "), crash(2, " options ")), "      \
    "at('1s', request(0, 'APPEND')) } }"

Test (explanations, a_log_has_recovered_when_it_answers_again) {
    expect_words(WITHOUT_MAJORITY("{ lasts = '2s' }"), "time to recover 2.00 s", true);
    expect_words(WITHOUT_MAJORITY("{}"), "faults without recovery 1", true);
}

Test (explanations, an_instance_is_explained_by_a_loss_of_its_own) {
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

Test (explanations, a_full_log_is_no_crash) {
    expect_words("return scenario { nodes = 1, run = log.raft { capacity = 64 }, duration = '1s', "
                 "faults = { every('10ms', request(0, 'APPEND')) } }",
                 "raft could not continue in on_message", true);
}

Test (explanations, heartbeats_after_the_duration_are_named_as_not_counted) {
    expect_words(MEMORY(RAFT, ""),
                 "240 messages after 602 ms, when work from the `duration` had ended", true);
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

Test (explanations, a_slow_message_is_blamed_only_if_a_timer_has_expired) {
    expect_words(SELFISH("10s"), "the slowest message", false);
    expect_words(SELFISH("3ms"), "the slowest message", true);
}

#define ON_RAFT(clients, fault)                                                                    \
    "return scenario { nodes = 3, run = memory." RAFT ", faults = { " fault " }, "                 \
    "workload = memory_clients { accesses = 30, think = '10ms', clients = " clients " } }"

Test (explanations, a_disk_that_always_fails_is_named) {
    expect_words(ON_RAFT("{ 2 }", "at('400ms', disk(2, { full = true }))"),
                 "; at the end, node 2 still cannot write to its disk", true);
    expect_words(ON_RAFT("{ 2 }", "at('400ms', disk(2, { fails = '100%' }))"),
                 "; at the end, node 2 still cannot write to its disk", true);
}

/* The other nodes have a leader, and their timers still draw their next times. */
Test (explanations, no_election_helps_a_client_whose_node_has_a_full_disk) {
    outcome o = perform("return scenario { nodes = 3, run = memory." RAFT ", "
                        "links = { latency = '2ms' }, "
                        "workload = memory_clients { think = '50ms', accesses = 15, writes = '50%' "
                        "}, faults = { at('600ms', cut(1, 2, { lasts = '700ms' })), "
                        "at('400ms', disk(2, { full = true })) } }",
                        1, NULL);
    const finding *f = &verdict_of(&o, "every_access_completed")->finding;
    cr_expect_eq(f->verdict, VERDICT_VIOLATED, "%s", f->reason);
    cr_expect(strstr(f->reason, "node 2 still cannot write to its disk"), "%s", f->reason);
    outcome_clear(&o);
}

Test (explanations, elections_cannot_succeed_without_disks_or_messages) {
    expect_words(ON_RAFT("{ 2 }", "at(0, disk(all(), { full = true }))"), "inconclusive", false);
    expect_words(ON_RAFT("{ 2 }", "at(0, set_links({ loss = '100%' }))"), "inconclusive", false);
    expect_words(ON_RAFT("{ 2 }", "at(0, set_links({ corrupt = '100%' }))"), "inconclusive", false);
}

Test (explanations, only_what_was_slow_during_the_slowest_message_is_named) {
    expect_words(ON_RAFT("{ 2 }", "at(0, disk(all(), { slow = '1s' }))"),
                 "; the disk of node 2 became slow at 0", true);
    expect_words(ELECTION("bully {}",
                          "links = { latency = '200ms' }, "
                          "expect = { one_leader_per_term = 'holds' }, faults = { "
                          "at(0, slow(1, '1us', { lasts = '1ms' })), at('500ms', elect(0)) }"),
                 "a timeout is 100 ms: choose a longer one", true);
}

Test (explanations, lost_messages_break_a_timeout_that_counts_tries) {
    expect_words(MEMORY("write_invalidate { retransmit = '20ms', give_up_after = 2 }",
                        "drop('INVALIDATE', each())"),
                 "less time than the timeouts; INVALIDATE from node ", true);
}

#define DEAD_LEADER(crash, more)                                                                   \
    "return scenario { nodes = 5, run = election.bully { timeout = '3ms' }, duration = '20ms', "   \
    "settle = '20ms', links = { latency = '1ms' }, expect = { one_leader_per_term = 'holds' }, "   \
    "faults = { at('5ms', " crash "), at('10ms', elect(0)), "                                      \
    "drop('ELECTION', nth(1), { from = 1, to = 4 }), " more " } }"
#define LOST_OK "drop('OK', nth(1), { from = 3, to = 2 })"

Test (explanations, a_loss_on_the_way_to_a_node_that_is_down_hides_no_other_loss) {
    expect_words(DEAD_LEADER("crash(4)", LOST_OK), "arrives; OK from node 3 to node 2", true);
    expect_words(DEAD_LEADER("crash(4, { lasts = '8.5ms' })", LOST_OK),
                 "arrives; OK from node 3 to node 2", true);
}

Test (explanations, a_loss_counts_if_its_receiver_starts_again_or_has_not_started_yet) {
    expect_words(DEAD_LEADER("crash(4, { lasts = '12ms' })", ""),
                 "arrives; ELECTION from node 1 to node 4", true);
    expect_words(LOCK("token_ring {}", "drop('TOKEN', nth(1))"),
                 "arrives; TOKEN from node 0 to node 1 was lost at 0", true);
}

#define RETRYING "token_ring { acknowledge = '4ms', retries = 3 }"

#define LONE_CLIENT(faults)                                                                        \
    "return scenario { nodes = 2, duration = '1s', run = mutex." RETRYING ", workload = "          \
    "lock_clients { clients = { 1 }, think = '20ms', entries = 1 }, faults = { " faults " } }"

Test (explanations, losses_until_a_timeout_also_explain_an_endless_wait) {
    expect_words(LONE_CLIENT("drop('TOKEN', each())"),
                 "can fail if messages are lost until a timeout expires; possible cause: TOKEN",
                 true);
    expect_words(LONE_CLIENT("drop('TOKEN', nth(1))"), "can fail if", false);
}

Test (explanations, losses_that_last_until_a_timeout_are_named) {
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

Test (explanations, a_disk_that_no_algorithm_uses_is_not_named) {
    expect_words(LOCK("coordinator {}", "drop('GRANT', nth(1)), at(0, disk(1, { full = true }))"),
                 "cannot write", false);
}

/* Node 2 reaches no majority, but node 0 does. The votes only split. */
Test (explanations, a_client_needs_only_a_link_to_a_node_that_can_win) {
    expect_words("return scenario { nodes = 4, links = { latency = '20ms' }, duration = '1s', "
                 "run = memory.replicated { log = log.raft { spread = '5ms' } }, "
                 "workload = memory_clients { clients = { 2 }, think = '200ms', accesses = 1 }, "
                 "faults = { at(0, crash(3), cut(2, 1)) } }",
                 "violated", false);
}

Test (explanations, faults_that_never_reach_the_scenario_are_named) {
#define CRASHES "local faults = { at('10ms', crash(1)) } "
    expect_words(CRASHES ELECTION("bully {}", ""), "`local faults` in line 1 has no effect", true);
    expect_words(CRASHES ELECTION("bully {}", "faults = faults"), "has no effect", false);
}

Test (explanations, a_fault_in_a_variable_that_nothing_reads_is_named) {
    static const char *const cases[][2] = {
        {CRASHES, "`local faults` in line 1 has no effect"},
        {"faults = { at('10ms', crash(1)) }", "`faults` in line 1 has no effect"},
        {"local stops = at('10ms', crash(1))", "`local stops` in line 1 has no effect"},
        {"losses = { drop('OK', nth(1)) }", "`losses` in line 1 has no effect"},
        {"local stop = crash(1)", "`local stop` in line 1 has no effect"},
        {"local stops = at('10ms', crash(1)) local used = nil and stops"},
        {"local t = { stops = at('10ms', crash(1)) } t.faults = {}"},
        {"local function delay(n) return n end local unused = delay(1)"},
        {"faults = {} local used = _G['faults']"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strconcat(cases[i][0], " ",
                                 ELECTION("bully {}", "faults = { at(0, elect(0)) }"), NULL);
        expect_words(text, cases[i][1] ? cases[i][1] : "has no effect", cases[i][1] != NULL);
        g_free(text);
    }
}

#define SLOWER(warm_up, later)                                                                     \
    ELECTION("bully { timeout = '10ms' }",                                                         \
             "warm_up = '" warm_up "', links = { latency = '6ms' }, expect = { "                   \
             "one_leader_per_term = 'holds' }, faults = { at('100ms', elect(0)), " later " }")
#define LATER "at('500ms', set_links { latency = '100ms' }), at('600ms', elect(1))"

Test (explanations, the_slowest_message_has_its_period_if_it_is_not_the_maximum) {
    expect_words(SLOWER("0ms", ""), "timeouts; the slowest message took 6.00", true);
    expect_words(SLOWER("0ms", LATER), "until the violation, the slowest message took 6.00", true);
    expect_words(SLOWER("500ms", LATER), "until the violation, the slowest message took 6.00",
                 true);
    expect_words(SLOWER("500ms", ""), "in the warm-up, the slowest message took 6.00", true);
}

Test (explanations, the_slowest_message_can_arrive_after_the_measured_part) {
    expect_words("return scenario { nodes = 3, run = election.bully { timeout = '10ms' }, "
                 "duration = '100ms', expect = { one_leader_per_term = 'holds' }, faults = { "
                 "at('1ms', elect(1)), delay('ELECTION', nth(1), '300ms'), "
                 "drop('COORDINATOR', each(), { from = 2 }) } }",
                 "after the measured part of the run, the slowest message took 301 ms", true);
}

#define LATE_HOLD                                                                                  \
    "return scenario { nodes = 3, "                                                                \
    "run = mutex.coordinator { request_timeout = '10ms', alive_timeout = '5ms' }, "                \
    "workload = lock_clients { clients = { 1, 2 }, think = '10ms', hold = '50ms', entries = 9 }, " \
    "faults = { delay('HOLD', nth(1), '300ms'), at('250ms', slow(0, '1ms')), "                     \
    "delay('WAIT', nth(6), '400ms') } }"

Test (explanations, the_slowest_message_can_be_in_flight_at_the_violation) {
    expect_words(LATE_HOLD, "among those sent until the violation, the slowest message took 302",
                 true);
}

Test (explanations, a_node_that_becomes_slow_after_the_violation_is_not_named) {
    expect_words(LATE_HOLD, "became slow", false);
}

#define OLD_HOLDER(algorithm, fault)                                                               \
    "return scenario { nodes = 4, run = mutex." algorithm ", settle = '1s', workload = "           \
    "lock_clients { clients = { 1, 2, 3 }, think = '10ms', hold = '5ms', entries = 20 }, "         \
    "faults = { at('13ms', pause(1)), " fault " } }"

Test (explanations, a_holder_that_the_lock_has_replaced_does_not_hide_the_cause) {
    expect_words(OLD_HOLDER("coordinator { request_timeout = '10ms', lease = '20ms' }",
                            "at('300ms', crash(0))"),
                 "possible cause: node 0 crashed at 300 ms", true);
    expect_words(OLD_HOLDER(WATCHED("interval = '5ms', timeout = '20ms'"),
                            "drop('REPLY', nth(40))"),
                 "possible cause: the REPLY from node 0 to node 2 was lost", true);
}

#define ONE_LATE(first)                                                                            \
    ELECTION("bully { timeout = '10ms' }",                                                         \
             "faults = { " first "at('20ms', elect(0)), "                                          \
             "delay('ELECTION', nth(1), '5ms'), at('100ms', crash(leader())) }")

Test (explanations, a_slow_message_breaks_no_declared_timeout_if_no_timer_expires) {
    expect_words(ONE_LATE(""), "the slowest message", false);
}

Test (explanations, a_slow_message_whose_answer_can_be_in_time_is_only_a_possible_cause) {
    expect_words(ONE_LATE("at('1ms', crash(2)), "), "possible cause: the slowest message took 6.00",
                 true);
}

#define COPIED(faults)                                                                             \
    "return scenario { nodes = 2, run = mutex.coordinator {}, workload = lock_clients { "          \
    "clients = { 1 }, think = '5ms', hold = '20ms', entries = 2 }, faults = { " faults             \
    ", at('30ms', pause(0)) } }"
#define CUT_AT(time) "at('" time "', cut(0, 1, { lasts = '1ms' }))"

Test (explanations, a_message_is_lost_only_if_all_its_copies_are) {
#define COPY "duplicate('GRANT', nth(1), '3ms'), "
    expect_words(COPIED(COPY CUT_AT("9500us")), "was lost", false);
    expect_words(COPIED(COPY CUT_AT("6500us")), "was lost", false);
    expect_words(COPIED(COPY CUT_AT("6500us") ", " CUT_AT("9500us")),
                 "every message arrives; GRANT from node 0 to node 1 was lost at 7.00 ms", true);
}

Test (explanations, a_message_arrives_twice_only_if_two_copies_are_not_lost) {
    expect_words(COPIED(COPY CUT_AT("9500us")), "arrives twice", false);
    expect_words(COPIED(COPY CUT_AT("6500us") ", " CUT_AT("9500us")), "arrives twice", false);
    expect_words(COPIED(COPY CUT_AT("9500us") ", duplicate('RELEASE', nth(1))"),
                 "arrives twice; RELEASE from node 1", true);
}

Test (explanations, the_clock_that_makes_a_detector_suspect_a_node_is_named_first) {
    expect_words("return scenario { nodes = 3, run = mutex.ricart_agrawala { failure_detector = "
                 "failure_detector.heartbeat { interval = '10ms', timeout = '13ms' } }, "
                 "processes = { process(1, function(p) p:lock(0) p:sleep('99ms') p:unlock(0) end), "
                 "process(0, function(p) p:sleep('15ms') p:lock(0) p:unlock(0) end) }, "
                 "faults = { at(0, set_drift(0, '50%')), at(0, set_drift(2, '-50%')) } }",
                 "node 0 shortens a timeout of 13.0 ms to 8.67 ms; also possible: the slow", true);
}

Test (explanations, the_loss_of_stable_storage_is_a_possible_cause) {
    expect_words(MEMORY(RAFT, "at('300ms', crash(0, { lasts = '50ms', stable = 'lost' }))"),
                 "node 0 crashed and lost its stable storage at 300 ms", true);
}

#define UNREPORTED(time)                                                                           \
    "local function both(a, b) return function(p) p:lock(a) p:sleep('10ms') p:lock(b) end end "    \
    "return scenario { nodes = 3, resources = 2, duration = '30s', "                               \
    "run = mutex.chandy_misra_haas { mutex = mutex.coordinator {} }, "                             \
    "processes = { process(2, both(0, 1)), process(1, both(1, 0)) }, "                             \
    "faults = { drop('PROBE', each()), at('" time "', crash(1)) } }"

Test (explanations, a_pause_does_not_hide_a_deadlock_between_nodes) {
    expect_words("local function both(a, b) return function(p) p:lock(a) p:sleep('10ms') "
                 "p:lock(b) end end return scenario { nodes = 3, resources = 2, run = "
                 "mutex.coordinator {}, faults = { at('30ms', pause(1)) }, "
                 "processes = { process(2, both(0, 1)), process(1, both(1, 0)) } }",
                 "before that, node 1 was in a deadlock from 12.0 ms on", true);
}

Test (explanations, a_crash_does_not_hide_the_deadlock_that_it_ends) {
    expect_words(UNREPORTED("20s"),
                 "before that, node 1 was in a deadlock from 12.0 ms until its crash at 20.0 s",
                 true);
    expect_words(UNREPORTED("20s"), "deadlock_detected inconclusive", true);
    expect_words(UNREPORTED("30ms"), "deadlock_detected holds", true);
    expect_words(UNREPORTED("30ms"), "until its crash at 30.0 ms, without a report", true);
}

#define ENDED(delay, latency, timeout, fault)                                                      \
    "local function both(a, b) return function(p) p:lock(a) p:sleep('10ms') "                      \
    "p:lock(b, " timeout ") end end "                                                              \
    "return scenario { nodes = 3, resources = 2, links = { latency = '" latency "' }, "            \
    "run = mutex.chandy_misra_haas { delay = '" delay "', mutex = mutex.coordinator {} }, "        \
    "processes = { process(2, both(0, 1)), process(1, { name = 'a' }, both(1, 0)) }, "             \
    "faults = { drop('PROBE', each()), " fault " } }"

Test (explanations, the_time_for_a_report_of_a_deadlock_includes_its_messages) {
    expect_words(ENDED("0ms", "1ms", "nil", "at('5s', crash(1))"), "deadlock_detected inconclusive",
                 true);
    expect_words(ENDED("0ms", "1ms", "nil", "at('15ms', crash(1))"), "deadlock_detected holds",
                 true);
    expect_words(ENDED("1ms", "1s", "nil", "at('3s', crash(1))"), "deadlock_detected holds", true);
}

Test (explanations, a_kill_or_timeout_does_not_hide_the_deadlock_that_it_ends) {
    static const char doubt[] = "deadlock_detected inconclusive";
    expect_words(ENDED("50ms", "1ms", "nil", "at('5s', kill('a'))"), doubt, true);
    expect_words(ENDED("50ms", "1ms", "nil", "at('5s', kill('a'))"),
                 "from 12.0 ms until its client stopped waiting at 5.00 s", true);
    expect_words(ENDED("50ms", "1ms", "nil", "at('30ms', kill('a'))"), "deadlock_detected holds",
                 true);
    expect_words(ENDED("50ms", "1ms", "{ timeout = '5s' }", ""), doubt, true);
}

#define SPLIT_AFTER(faults)                                                                        \
    ELECTION("bully { failure_detector = failure_detector.heartbeat {} }",                         \
             "faults = { " faults ", at('1s', partition({ 0 })) }")

Test (explanations, a_delay_explains_only_a_timeout_whose_wait_it_overlaps) {
    expect_words(SPLIT_AFTER("delay('HEARTBEAT', nth(1), '60ms')"), "than the timeouts", false);
    expect_words(SPLIT_AFTER("delay('HEARTBEAT', nth(1), '120ms')"), "than the timeouts", false);
    expect_words(SPLIT_AFTER("delay('HEARTBEAT', nth(1), '300ms', { from = 2 }), "
                             "at(0, set_links { latency = '210ms' })"),
                 "heartbeat assumes that a live node is silent for less time", true);
}

#define BEATS(params, rest)                                                                        \
    "return scenario { nodes = 3, duration = '5s', run = election.bully { timeout = '1s', "        \
    "failure_detector = failure_detector.heartbeat { " params " } }, " rest " }"

Test (explanations, a_failure_detector_is_judged_by_its_interval_and_its_mistakes) {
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

Test (explanations, a_failure_detector_with_answers_is_judged_by_their_time) {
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

Test (explanations, a_pause_explains_only_a_timeout_whose_wait_it_overlaps) {
    expect_words(SPLIT_AFTER("at('200ms', pause(1, { lasts = '120ms' }))"), "than the timeouts",
                 false);
    expect_words(SPLIT_AFTER("at('900ms', pause(1, { lasts = '120ms' }))"),
                 "node 1 was paused from 900 ms to 1.02 s, and a timeout is 200 ms", true);
}

Test (explanations, a_harmless_slow_message_does_not_hide_the_one_that_causes_a_timeout) {
    expect_words(ELECTION("bully { failure_detector = failure_detector.heartbeat {} }",
                          "expect = { one_leader_per_term = 'holds' }, faults = { "
                          "delay('HEARTBEAT', nth(1), '140ms'), at('1s', elect(1)), "
                          "delay('ELECTION', each(), '120ms', { from = 1 }) }"),
                 "during the wait for a timeout, the slowest message took 121 ms", true);
}

Test (explanations, a_grant_without_a_request_does_not_hide_a_lost_request) {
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

Test (explanations, parameters_can_remove_an_assumption_together) {
    expect_words(BULLY("contest = true, "), "every message arrives", false);
    expect_words(BULLY("contest = true, "), "no message arrives twice", false);
    expect_words(BULLY(""), "every message arrives", true);
    expect_words(BULLY(""), "no message arrives twice", true);
}

#define ALONE(algorithm, faults)                                                                   \
    "return scenario { nodes = 3, run = " algorithm ", duration = '1s', faults = { " faults " } }"
#define FULL(nodes) ALONE("log.raft {}", "at(0, disk(" nodes ", { full = true }))")

Test (explanations, disks_that_prevent_an_election_are_named) {
    expect_words(FULL("all()"), "node 0 and 2 more cannot write to their disks", true);
    expect_words(FULL("all()"), "no requests", false);
    expect_words(FULL("0"), "cannot write", false);
    expect_words(ALONE("log.raft {}", "at(0, crash(1), crash(2), disk(0, { full = true }))"),
                 "cannot write", false);
    expect_words("return scenario { nodes = 5, run = log.raft {}, duration = '3s', links = { "
                 "latency = '400ms' }, faults = { at(0, disk(4, { full = true })) } }",
                 "although a majority has been connected", true);
}

Test (explanations, a_ring_that_is_cut_does_not_lack_an_indication) {
    expect_words(ALONE("election.chang_roberts { patience = '50ms' }",
                       "at('5ms', cut(1, 2)), at('10ms', elect(0))"),
                 "has never indicated", false);
}

Test (explanations, only_a_log_without_a_timeout_needs_a_request_to_elect) {
    expect_words(ALONE("log.raft {}", "at(0, pause(all()))"), "elect(0)", false);
    expect_words(ALONE("log.raft { timeout = 0 }", ""), "elect(0)", true);
}

Test (explanations, wrong_suspicions_of_a_detector_alone_are_counted) {
    expect_words(ALONE("failure_detector.heartbeat {}", "at('100ms', partition({ 2 }))"),
                 "heartbeat has suspected a node that was up 4 times", true);
    expect_words(ALONE("failure_detector.heartbeat {}",
                       "at('100ms', pause(2, { lasts = '500ms' }))"),
                 "times, first node 2 on node", true);
    expect_words(ALONE("failure_detector.heartbeat {}", "at('100ms', crash(2))"),
                 "wrong suspicions", false);
}

#define SPLIT_RING(more)                                                                           \
    "return scenario { nodes = 4, duration = '400ms', run = mutex.token_ring { acknowledge = "     \
    "'8ms', regenerate = '5s', recall = true, silence = '300ms' }, workload = lock_clients { "     \
    "hold = '10ms' }, faults = { at('34500us', partition({ 3 }, { lasts = '300ms' })), " more      \
    " } }"

Test (explanations, a_pause_does_not_hide_a_long_series_of_losses) {
    static const char text[] = SPLIT_RING("at('150ms', pause(1, { lasts = '200ms' }))");
    expect_words(text, "possible cause: node 1 was paused", true);
    expect_words(text, "messages are lost until a timeout expires", true);
}

Test (explanations, a_timeout_that_cannot_have_expired_gets_no_advice) {
    expect_words(SPLIT_RING(""), "`regenerate`", false);
    expect_words("return scenario { nodes = 3, run = mutex.token_ring { regenerate = '1s' }, "
                 "workload = lock_clients { hold = '50ms', entries = 2 }, clocks = { monotonic = "
                 "false }, faults = { at('10ms', step_clock(2, '5s')) } }",
                 "`regenerate` of token_ring is 1.00 s", true);
}

#define BOUNDED_DRIFT(drift, faults)                                                               \
    "return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '10ms', lease = "    \
    "'1s', drift = '" drift "' }, workload = lock_clients { clients = { 1, 2 }, hold = '1990ms', " \
    "entries = 1 }, faults = { at(0, set_drift(0, '10%')), when('GRANT', cut(1, 0, { both = "      \
    "true, lasts = '2s' })), " faults " } }"

Test (explanations, a_clock_that_drifts_more_than_allowed_breaks_this_assumption) {
    expect_words(BOUNDED_DRIFT("1%", ""), "at most `drift`, which is 1%; possible cause: ", true);
    expect_words(BOUNDED_DRIFT("1%", ""), "less time than the timeouts", false);
    static const char allowed[] = BOUNDED_DRIFT("10%", "at(0, set_drift(1, '-50%'))");
    expect_words(allowed, "slow clock of node 1", true);
    expect_words(allowed, "clock of node 0", false);
}

Test (explanations, a_loss_after_which_all_nodes_agreed_is_not_the_first_cause) {
    static const char cause[] = "possible cause: node 2 crashed at 500 ms";
    expect_words(ALONE("election.bully {}",
                       "at('10ms', elect(0)), drop('OK', nth(1)), at('500ms', crash(2))"),
                 cause, true);
    expect_words(ALONE("election.chang_roberts { patience = '50ms' }",
                       "at('10ms', elect(0)), drop('ELECTED', nth(3)), at('500ms', crash(2))"),
                 cause, true);
}

Test (explanations, a_leader_whose_disk_is_full_still_leads) {
    static const char text[] =
        RAFT_ALONE("", "faults = { at('1s', disk(leader(), { full = true })) }");
    expect_words(text, "leads raft at the end, but it cannot write to its disk", true);
    expect_words(text, "has no leader", false);
    expect_words(RAFT_ALONE("timeout = 0", "faults = { at('1ms', elect(0)), at('1s', "
                                           "disk(1, { full = true }), disk(2, { full = true })) }"),
                 "node 0 leads raft at the end, but it reaches no majority of nodes that", true);
}

#define CALLED(more) ALONE("log.raft { timeout = 0 }", "at('1ms', elect(0)), " more)

Test (explanations, a_log_without_a_timeout_can_lose_its_leader) {
    expect_words(CALLED("at('500ms', crash(0))"),
                 "at least since the last fault or repair, at 500 ms; it has no timeout", true);
    expect_words(CALLED("at('500ms', partition({ 0 }))"), "raft has no leader", true);
    expect_words(CALLED("at('500ms', crash(0)), at('999ms', elect(1))"), "has no leader", false);
    expect_words(CALLED(""), "has no leader", false);
}

#define CUT_OFF_LEADER(more)                                                                       \
    ELECTION("bully { failure_detector = failure_detector.heartbeat {} }",                         \
             "faults = { at('250ms', cut(2, 0), cut(2, 1)), " more " }")

Test (explanations, a_fault_after_the_last_timeout_does_not_explain_a_wait) {
    expect_words(CUT_OFF_LEADER("at('1500ms', set_drift(2, '-40%'))"), "slow clock", false);
    expect_words(CUT_OFF_LEADER("at(0, set_drift(1, '-40%'))"), "slow clock of node 1", true);
}

#define TRUSTING(nodes, faults)                                                                    \
    "return scenario { nodes = " nodes ", duration = '3s', run = mutex.ricart_agrawala { "         \
    "request_timeout = '20ms', failure_detector = failure_detector.heartbeat {} }, "               \
    "workload = lock_clients { clients = { 0, 1 }, hold = '50ms' }, faults = { " faults " } }"
#define BRIEF_SPLIT "at('250ms', partition({ 0 }, { lasts = '500ms' })), "

Test (explanations, the_latest_wrong_suspicions_before_the_violation_are_named) {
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

Test (explanations, the_suspicion_that_has_led_to_the_violation_comes_first) {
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

Test (explanations, a_lock_whose_timeout_is_too_short_does_not_lack_an_indication) {
    static const char text[] =
        "return scenario { nodes = 2, duration = '1s', settle = '5s', links = { latency = '30ms' "
        "}, "
        "run = mutex.coordinator { lease = '50ms', request_timeout = '10ms' }, "
        "workload = lock_clients { clients = { 1 }, hold = '2ms' } }";
    expect_words(text, "the slowest message took 30.0 ms", true);
    expect_words(text, "has never indicated", false);
}

Test (explanations, a_slow_clock_whose_heartbeats_are_in_time_is_no_cause) {
    expect_words(TRUSTING("2", BRIEF_SPLIT "at(0, set_drift(0, '-40%'))"), "slow clock", false);
    expect_words(LOCK(WATCHED("interval = '150ms'"), "at(0, set_drift(0, '-50%'))"),
                 "its interval to 300 ms", true);
}

Test (explanations, the_lost_heartbeats_before_a_wrong_suspicion_are_named) {
    expect_words(TRUSTING("2", BRIEF_SPLIT),
                 "heartbeat can fail if messages are lost until a timeout expires; possible cause: "
                 "HEARTBEAT from node 0 to node 1 was lost at 250 ms",
                 true);
    expect_words(
        TRUSTING("2", "at('1s', partition({ 0 }, { lasts = '500ms' })), drop('HEARTBEAT', nth(1))"),
        "also possible", false);
}

#define BEATING(timeout, faults)                                                                   \
    "local function lose(...) return drop('HEARTBEAT', nth(...), { from = 0, to = 1 }) end "       \
    "return scenario { nodes = 2, duration = '1s', links = { latency = '1ms' }, "                  \
    "run = mutex." WATCHED(                                                                        \
        "interval = '10ms', timeout = '" timeout                                                   \
        "'") ", faults = { " faults                                                                \
             " }, workload = lock_clients { think = '10ms', hold = '200ms', entries = 1 } }"

Test (explanations, only_the_losses_within_the_timeout_explain_a_suspicion) {
    expect_words(BEATING("35ms", "lose(2), lose(4), lose(6), lose(8, 3)"),
                 "lost at 70.0 ms, the first of 3 losses within the timeout that expired at 96.0",
                 true);
    expect_words(BEATING("35ms", "lose(5, 3), lose(9, 20)"),
                 "lost at 40.0 ms, the first of 3 losses", true);
}

Test (explanations, a_loss_counts_at_the_time_at_which_the_heartbeat_was_due) {
    static const char text[] =
        "return scenario { nodes = 2, links = { latency = '14ms' }, duration = '1s',\n"
        "run = mutex.ricart_agrawala { failure_detector = failure_detector.heartbeat {\n"
        "interval = '10ms', timeout = '16ms' } },\n"
        "workload = lock_clients { think = '1ms', hold = '200ms', entries = 1 },\n"
        "faults = { drop('HEARTBEAT', nth(6), { from = 0, to = 1 }) } }";
    expect_words(text, "lost at 50.0 ms", true);
}

Test (explanations, a_pause_of_the_suspected_node_hides_no_other_cause) {
    expect_words(BEATING("35ms", "lose(5, 20), at('65ms', pause(0, { lasts = '2ms' }))"),
                 "lost at 40.0 ms, the first of 3 losses", true);
    expect_words(BEATING("35ms", "lose(5), at('45ms', pause(0, { lasts = '22ms' }))"),
                 "lost at 40.0 ms", true);
    expect_words(BEATING("15ms", "at(0, set_drift(0, '-50%')), "
                                 "at('15ms', pause(0, { lasts = '2ms' }))"),
                 "slow clock of node 0", true);
}

Test (explanations, a_clock_is_named_if_the_losses_alone_are_too_few) {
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

Test (explanations, a_fault_that_has_lost_only_heartbeats_is_a_possible_cause) {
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

Test (explanations, a_wrong_suspicion_before_a_wait_names_its_lost_heartbeats) {
    expect_words(UNFORGIVING(OWN_ELECTION, "faults = { " LEADER_SPLIT "}"),
                 "; possible cause: HEARTBEAT from node 2 to node 1 was lost at 3", true);
}

#define LATE_HOME(faults)                                                                          \
    "return scenario { nodes = 3, resources = 2, late = { 0 }, faults = { " faults " }, "          \
    "run = mutex.chandy_misra_haas { mutex = mutex.coordinator { coordinator = 1 } }, "            \
    "processes = { process(1, function(p) p:lock(0) p:sleep('10ms') p:lock(1) end), "              \
    "process(2, function(p) p:lock(1) p:sleep('10ms') p:lock(0) end) } }"

Test (explanations, a_message_to_a_node_that_has_not_joined_is_a_loss) {
    static const char words[] =
        "chandy_misra_haas assumes that every message arrives; WAITS from "
        "node 1 to node 0 was lost at 1.00 ms, because node 0 had not joined";
    expect_words(LATE_HOME("at('30ms', join(0))"), words, true);
    expect_words(LATE_HOME(""), words, true);
    expect_words(LATE_HOME("at(0, join(0)), at('1us', crash(0))"), "every message arrives", false);
}

Test (explanations, a_late_node_that_the_lock_can_do_without_follows_the_loss) {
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

Test (explanations, an_algorithm_for_crashes_needs_no_node_that_never_joins) {
    expect_words(LATE_RECEIVER(""), "every message arrives", false);
    expect_words(LATE_RECEIVER("at('9ms', join(1))"), "because node 1 had not joined", true);
}

/* As with --untrusted: a higher limit in the scenario would change nothing. */
Test (explanations, a_limit_of_events_that_cannot_be_raised_is_not_to_be_raised) {
    outcome o = perform("return scenario { nodes = 2, run = mutex.coordinator {}, events = 100, "
                        "workload = lock_clients { entries = 1000 } }",
                        1, &(run_options){.events = 100});
    cr_expect(strstr(o.result->explanation, "the maximum of this run"), "%s",
              o.result->explanation);
    outcome_clear(&o);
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

Test (explanations, a_message_that_is_much_faster_than_all_timers_breaks_no_assumption) {
    expect_words(ONE_ROUND("1ms", ""), "agreement violated", true);
    expect_words(ONE_ROUND("1ms", ""), "the slowest message took", false);
    expect_words(ONE_ROUND("2s", ""), "the slowest message took", true);
    expect_words(ONE_ROUND("1ms", "me:clock()"), "the slowest message took", true);
}

Test (explanations, a_deadlock_is_named_although_a_kill_leaves_a_process_waiting) {
    expect_words("local function user(a, b) return function(p) p:lock(p:mutex(a)) p:sleep('1ms') "
                 "p:lock(p:mutex(b)) end end return scenario { nodes = 1, preempt = false, "
                 "run = channel.shared_memory {}, faults = { at('5ms', kill('p1')) }, "
                 "processes = { process(0, user('a', 'b')), process(0, user('b', 'a')) } }",
                 "from 1.00 ms on, none of them can continue; this lasted until the kill of p1",
                 true);
}

#define OPENS_PIPE(node, mode)                                                                     \
    "process(" node ", function(p) p:mkfifo('f') p:open('f', '" mode "') end),"
#define PIPE_USERS(list)                                                                           \
    "return scenario { nodes = 2, run = channel.pipe {}, processes = { " list " } }"

Test (explanations, a_named_pipe_belongs_to_one_node) {
    static const char words[] = "put them on the same node";
    expect_words(PIPE_USERS(OPENS_PIPE("0", "r") OPENS_PIPE("1", "w")), words, true);
    expect_words(PIPE_USERS(OPENS_PIPE("0", "r") OPENS_PIPE("0", "w") OPENS_PIPE("1", "r")), words,
                 false);
}

Test (explanations, the_error_of_a_property_is_shown_after_a_failed_assertion) {
    expect_words("property('p', 'x', function() error('second mistake') end) "
                 "return scenario { nodes = 1, run = mutex.coordinator {}, "
                 "processes = { process(0, function() assert(false) end) } }",
                 "second mistake", true);
}

#define LATE_GRANT(clients)                                                                        \
    "return scenario { nodes = 3, run = mutex.coordinator {}, "                                    \
    "faults = { duplicate('GRANT', nth(1), '20ms') }, workload = lock_clients { " clients " } }"

Test (explanations, a_grant_without_a_request_is_named) {
    static const char words[] = "node 1 got a grant without a request";
    expect_words(LATE_GRANT("clients = { 1 }, think = '50ms', entries = 2"), words, true);
    expect_words(LATE_GRANT("clients = { 1, 2 }, hold = '15ms', entries = 1"), words, true);
}

Test (explanations, a_fast_clock_is_named_although_more_than_half_of_the_timeout_is_left) {
    expect_words("return scenario { nodes = 4, run = mutex.token_ring { regenerate = '25ms' }, "
                 "workload = lock_clients { hold = '5ms', entries = 20 }, "
                 "faults = { at('100ms', set_drift(0, '50%')) } }",
                 "the fast clock of node 0 shortens", true);
}

Test (explanations, a_slow_message_before_a_wrong_leader_is_named_and_not_a_later_one) {
    expect_words(
        "return scenario { nodes = 3, duration = '300ms', run = election.bully { "
        "timeout = '3ms', terms = true, announce_every = '40ms' }, "
        "links = { latency = uniform('1.2ms', '2.4ms') }, faults = { at('50ms', elect(1)) } }",
        "until the violation, the slowest message took 2.33 ms", true);
}

Test (explanations, a_slow_message_of_a_lock_breaks_no_assumption_of_its_election) {
    static const char text[] =
        "return scenario { nodes = 4, settle = '100ms', run = mutex.coordinator { "
        "request_timeout = '10ms', alive_timeout = '20ms', "
        "election = election.bully { timeout = '5ms' } }, links = { link(0, 2, { latency = '2ms' "
        "}) }, "
        "workload = lock_clients { clients = { 0, 1 }, think = '10ms', hold = '50ms', entries = 1 "
        "},"
        "faults = { delay('GRANT', nth(1), '99ms'), when('REQUEST', nth(2), crash(receiver())) } }";
    expect_words(text, "took 100 ms, and a timeout is 20.0 ms", true);
    expect_words(text, "took 100 ms, and a timeout is 5.00 ms", false);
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

Test (explanations, clocks_are_named_although_the_algorithm_declares_no_timeout) {
    expect_words(LEASE_IN_LUA("at('5ms', step_clock(0, '1s'))"), "node 0 jumped by 1.00 s", true);
    expect_words(LEASE_IN_LUA("at('5ms', step_clock(0, '1s'))"), "slowest message", false);
    expect_words(LEASE_IN_LUA("at(0, set_drift(0, '50%'))"), "its timers: each 20.0 ms to 13.3",
                 true);
    expect_words(LEASE_IN_LUA("at('5ms', step_clock(all(), '1s'))"), "clock of node 2", false);
    expect_words(LEASE_IN_LUA("at(0, set_drift(all(), '50%'))"), "clock of node 2", false);
}

Test (explanations, a_case_without_a_return_gets_a_remark) {
    expect_words("return scenario { nodes = 1, run = mutex.coordinator {}, duration = '1s', "
                 "reach = { up = function(run) local is_up = run.nodes[0].up end } }",
                 "is never reached, because its function", true);
}

Test (explanations, a_delivery_without_its_origin_is_called_so) {
    expect_words(
        "return scenario { nodes = 2, byzantine = { 1 }, duration = '1s', run = algorithm { "
        "name = 'a', provides = 'broadcast', promises = { 'reliable_delivery' }, "
        "requests = { BROADCAST = { value = 0 } }, "
        "indications = { DELIVER = { origin = nobody, value = 0 } }, on_request = { "
        "BROADCAST = function(me, m) me:indicate('DELIVER', m) end } } {}, "
        "faults = { at('1ms', request(0, 'BROADCAST', { value = 7 })) } }",
        "has delivered 7 without an origin", true);
}

Test (explanations, the_last_loss_of_storage_before_a_violation_is_named_also_for_lua) {
    expect_words("return scenario { nodes = 2, duration = '1s', run = algorithm { name = 'ids', "
                 "provides = 'ids', promises = { 'unique_ids' }, stable = { last = 0 }, "
                 "requests = { GENERATE = {} }, indications = { GENERATE_OK = { value = 0 } }, "
                 "on_request = { GENERATE = function(me) me.last = me.last + 1 "
                 "me:indicate('GENERATE_OK', { value = me.last }) end } } {}, faults = { "
                 "at('1ms', crash(1, { stable = 'lost' }), request(0, 'GENERATE')), "
                 "at('5ms', crash(0, { stable = 'lost', lasts = '1ms' })), "
                 "at('7ms', request(0, 'GENERATE')), at('9ms', crash(0, { stable = 'lost' })) } }",
                 "node 0 lost it at 5.00 ms, and ids can need it; 1 earlier crash lost it, too, "
                 "first on node 1 at 1.00 ms",
                 true);
}

Test (explanations, a_harmless_suspicion_does_not_hide_that_of_a_paused_node) {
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

Test (explanations, a_needless_repair_that_was_tried_early_has_its_planned_time) {
    expect_words(LOCK("coordinator {}", "at('2s', crash(0)), at('3s', recover(0))"),
                 "it was planned for 3.00 s, but tried when faults stopped", true);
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

Test (explanations, a_round_that_begins_in_the_warm_up_does_not_raise_the_rate_of_answers) {
    expect_rate(ECHOES("49ms", "1s"), "answers_per_second", 5, 98);
    expect_rate(ECHOES("50ms", "999ms"), "answers_per_second", 5, 100);
    expect_rate(ECHOES("80ms", "930ms"), "answers_per_second", 5, 160);
    expect_rate(ECHOES("150ms", "1s"), "answers_per_second", 5, 300);
}

Test (explanations, a_rate_with_faults_does_not_count_both_ends_of_the_measured_time) {
    expect_rate("return scenario { nodes = 3, run = mutex.read_write { coordinator = 0 }, "
                "duration = '2s', warm_up = '1s', links = { latency = '40ms' }, "
                "workload = lock_clients { clients = { 1, 2 }, shared = '100%', hold = '20ms' }, "
                "faults = { at('1ms', step_clock(0, '1ms')) } }",
                "entries_per_second", 2, 100);
}

Test (explanations, an_election_counts_in_full_although_its_process_ends_earlier) {
    expect_words("return scenario { nodes = 8, run = election.chang_roberts {}, processes = { "
                 "process(0, function(p) p:elect() p:sleep('100ms') p:elect() end) } }",
                 "ELECTION 30, ELECTED 16", true);
}

Test (explanations, an_election_counts_in_full_beside_a_lock) {
    const char *both = "return scenario { nodes = 8, run = { election.bully {}, "
                       "mutex.coordinator { coordinator = 0 } }, processes = { "
                       "process(0, function(p) p:lock(0) p:unlock(0) p:elect() end) } }";
    outcome o = perform(both, 1, NULL);
    cr_expect_gt(o.result->metrics->sent, 0);
    cr_expect_eq(o.result->metrics->received, o.result->metrics->sent);
    outcome_clear(&o);
}

/* Node 0 answers only the first ECHO. */
#define ONE_ECHO(more)                                                                             \
    "return scenario { nodes = 1, duration = '1s', run = algorithm { name = 'a', "                 \
    "state = { count = 0 }, requests = { ECHO = {} }, indications = { ECHO_OK = {} }, "            \
    "answers = { ECHO = 'ECHO_OK' }, on_request = { ECHO = function(me) "                          \
    "me.count = me.count + 1 if me.count == 1 then me:indicate('ECHO_OK') end end } } {}, " more   \
    "}"
#define ECHO_AT(time) "at('" time "', request(0, 'ECHO')), "
#define EXPECTS_ANSWERS "expect = { every_request_answered = 'holds' }, "

Test (explanations, a_scenario_without_request_clients_can_expect_answers) {
    expect_words(ONE_ECHO(EXPECTS_ANSWERS "faults = { " ECHO_AT("1ms") "}"),
                 "every_request_answered holds", true);
    expect_words(ONE_ECHO(EXPECTS_ANSWERS "faults = { " ECHO_AT("1ms") ECHO_AT("2ms") "}"),
                 "node 0 has been waiting for an answer to ECHO since 2.00 ms", true);
    expect_words(ONE_ECHO("faults = { " ECHO_AT("1ms") ECHO_AT("2ms") "}"),
                 "every_request_answered", false);
}

#define LATE_WAITER(post, crashed)                                                                 \
    "return scenario { nodes = 2, run = channel.shared_memory {}, processes = { "                  \
    "process(0, function(p) local s = p:semaphore('s', 0) " post " end), "                         \
    "process(0, { on_recover = true }, function(p) "                                               \
    "local s = p:semaphore('s', 0) p:sleep('10ms') p:wait(s) end) }, "                             \
    "faults = { at('5ms', crash(" crashed ", { lasts = '1ms' })) } }"

Test (explanations, a_crash_can_explain_a_later_wait_on_its_own_node) {
    expect_words(LATE_WAITER("p:post(s)", "0"), "possible cause: node 0 crashed at 5.00 ms", true);
    expect_words(LATE_WAITER("", "1"), "possible cause", false);
}

Test (explanations, clients_that_cannot_send_the_read_of_an_algorithm_say_so) {
    expect_words("return scenario { nodes = 1, workload = request_clients { requests = 1 }, "
                 "run = algorithm { name = 'a', indications = { ADD_OK = {} }, "
                 "requests = { ADD = { value = 0 }, READ = { id = 0 } }, "
                 "answers = { ADD = 'ADD_OK' }, on_request = { READ = function() end, "
                 "ADD = function(me) me:indicate('ADD_OK') end } } {} }",
                 "never read, not even at the end: they need the request READ = {}", true);
}

/* Node 1 adds five times in 50 ms; only its final read sends a message. It also has a process. */
#define COUNTER(more_algorithms, steps, more_keys)                                                 \
    "local a = algorithm { name = 'a', requests = { ADD = { value = 0 }, READ = {} }, "            \
    "indications = { ADD_OK = {}, READ_OK = { value = 0 } }, messages = { M = {} }, "              \
    "answers = { ADD = 'ADD_OK', READ = 'READ_OK' }, on_message = { M = function() end }, "        \
    "on_request = { ADD = function(me) me:indicate('ADD_OK') end, "                                \
    "READ = function(me) me:send(0, 'M') me:indicate('READ_OK') end } } "                          \
    "return scenario { nodes = 2, run = { a {}, " more_algorithms " }, preempt = false, "          \
    "workload = request_clients { clients = { 1 }, think = '10ms', requests = 5 }, "               \
    "processes = { process(1, function(p) " steps " end) }, " more_keys " }"

Test (explanations, a_server_in_a_loop_changes_neither_the_verdicts_nor_the_rate_of_answers) {
    const char *text = COUNTER("", "p:serve() while true do p:sleep('1s') end", "");
    expect_words(text, "every_request_answered holds", true);
    expect_rate(text, "answers_per_second", 5, 50);
    expect_rate(COUNTER("mutex.coordinator {}", "p:serve() while true do p:sleep('1s') end", ""),
                "answers_per_second", 5, 50);
}

Test (explanations, a_final_read_is_no_message_of_the_last_entry) {
    expect_words(COUNTER("mutex.coordinator { coordinator = 0 }",
                         "p:sleep('1s') p:lock(0) p:unlock(0)", ""),
                 "\"messages_sent\":3,", true);
}

Test (explanations, automatic_properties_do_not_hide_a_forgotten_promise) {
    expect_words(COUNTER("", "", ""), "results not checked `promises` or `expect` can name", true);
    expect_words(COUNTER("", "", "expect = { exact_sum = 'any' }"), "results not checked", false);
}

/* The first process makes more than a million steps while the second one sleeps. */
Test (explanations, a_long_spin_hides_neither_the_for_loop_nor_the_end_of_another_process) {
    expect_words("return scenario { nodes = 1, run = channel.shared_memory {}, preempt = false, "
                 "processes = { process(0, function(p) local flag = p:attach('flag', 'rw') "
                 "while p:read(flag, 0) == 0 do end end), process(0, function(p) "
                 "local f = p:attach('f', 'rw', { file = true }) p:sleep('101ms') "
                 "for i = 0, 59 do p:read(f, i) end end) } }",
                 "no client has made progress since 110 ms; ", true);
}

Test (explanations, no_deadlock_names_the_property_for_mutexes_of_processes) {
    expect_words("return scenario { nodes = 1, run = channel.shared_memory {}, processes = { "
                 "process(0, function(p) end) }, expect = { no_deadlock = 'holds' } }",
                 "and pipes violate every_process_ends", true);
}

#define FAILS_LATE(check)                                                                          \
    "return scenario { nodes = 2, workload = lock_clients { clients = { 1 }, entries = 1 }, "      \
    "run = algorithm { name = 'a', provides = 'mutex', messages = { M = {} }, "                    \
    "on_request = { ACQUIRE = function(me) me:send(0, 'M') me:arm('t', '5ms') end, "               \
    "RELEASE = function() end }, on_message = { M = function() end }, "                            \
    "on_timer = { t = function(me) me:check(" check ") end } } {} }"

Test (explanations, a_wait_that_a_failure_has_cut_is_blamed_on_no_other_step) {
    expect_words(FAILS_LATE("me.id == 1"), "sent nothing", true);
    expect_words(FAILS_LATE("me.id == 0"), "sent nothing", false);
}

/* Node 1 asks node 0 with the values 1 and 2 in this field. Its answers have `answer` there. */
#define TWO_GETS(field, answer, second, faults)                                                    \
    "return scenario { nodes = 2, duration = '1s', links = { latency = '10ms' }, run = algorithm " \
    "{ "                                                                                           \
    "name = 'a', promises = { 'every_request_answered' }, answers = { GET = 'GET_OK' }, "          \
    "requests = { GET = { " field " = 0 } }, indications = { GET_OK = { " field " = 0 } }, "       \
    "messages = { Q = { n = 0 }, A = { n = 0 } }, "                                                \
    "on_request = { GET = function(me, m) me:send(0, 'Q', { n = m." field " }) end }, "            \
    "on_message = { Q = function(me, m) me:send(m.from, 'A', m) end, "                             \
    "A = function(me, m) me:indicate('GET_OK', { " field " = " answer " }) end } } {}, "           \
    "faults = { at('100ms', request(1, 'GET', { " field " = 1 })), "                               \
    "at('" second "', request(1, 'GET', { " field " = 2 })), " faults " } }"
#define COPY_AND_LOSS "duplicate('A', nth(1), '200ms'), drop('Q', nth(2))"

Test (explanations, an_answer_for_another_request_does_not_count) {
    expect_words(TWO_GETS("key", "m.n", "105ms", ""), "every_request_answered holds", true);
    expect_words(TWO_GETS("key", "2", "105ms", ""), "every_request_answered violated", true);
    expect_words(TWO_GETS("key", "m.n", "200ms", COPY_AND_LOSS), "every_request_answered violated",
                 true);
    expect_words(TWO_GETS("key", "m.n", "200ms", "duplicate('A', nth(1), '95ms')"),
                 "every_request_answered holds", true);
    expect_words(TWO_GETS("id", "m.n", "200ms", COPY_AND_LOSS),
                 "every_request_answered inconclusive", true);
    expect_words(TWO_GETS("value", "7", "105ms", ""), "every_request_answered holds", true);
}

Test (explanations, the_request_without_an_answer_dates_the_violation) {
    expect_words(TWO_GETS("id", "m.n", "500ms", "drop('A', nth(1))"),
                 "the A from node 0 to node 1 was lost at 110 ms", true);
    expect_words(TWO_GETS("id", "m.n", "500ms", "drop('A', nth(1))"), "sent nothing", false);
}

#define TWO_HOLDERS(faults)                                                                        \
    "return scenario { nodes = 5, duration = '2s', run = mutex.coordinator { request_timeout = "   \
    "'10ms', alive_timeout = '50ms' }, workload = lock_clients { clients = { 1, 2, 3, 4 }, "       \
    "hold = '100ms', entries = 1 }, faults = { " faults " } }"

/* The violation is at 62 ms. */
Test (explanations, the_part_of_a_fault_after_the_violation_hides_no_cause) {
    const char *losses = TWO_HOLDERS("drop('HOLD', each(), { from = 1, until_ = '70ms' }), "
                                     "drop('WAIT', each(), { to = 4, since = '50ms' })");
    expect_words(losses, "expires; possible cause: HOLD from node 1 to node 0", true);
    expect_words(losses, "lost at 51.0 ms, the first of 2 losses", true);
    expect_words(TWO_HOLDERS("delay('HOLD', each(), '80ms', { from = 1, until_ = '70ms' }), "
                             "at('61ms', pause(3, { lasts = '700ms' }))"),
                 "the slowest message took 81.0 ms", true);
}

#define ECHO_CLIENT(others, more)                                                                  \
    "return scenario { nodes = 4, run = { algorithm { name = 'a', requests = { ECHO = { value = "  \
    "0 } }, "                                                                                      \
    "indications = { ECHO_OK = { value = 0 } }, answers = { ECHO = 'ECHO_OK' }, "                  \
    "messages = { Q = { value = 0 }, A = { value = 0 } }, "                                        \
    "on_request = { ECHO = function(me, m) me:send(0, 'Q', m) end }, "                             \
    "on_message = { Q = function(me, m) me:send(m.from, 'A', m) end, "                             \
    "A = function(me, m) me:indicate('ECHO_OK', m) end } } {}, " others " }, "                     \
    "workload = request_clients { clients = { 1 }, requests = 10, think = '1ms' }, " more " }"

Test (explanations, answers_have_costs_beside_a_server_that_never_ends) {
    expect_words(ECHO_CLIENT("", "processes = { process(0, function(p) p:serve() "
                                 "while true do p:sleep('100ms') end end) }"),
                 "\"messages_per_answer\":2.000", true);
}

Test (explanations, an_election_recovers_while_the_only_client_is_down) {
    expect_words(ECHO_CLIENT("election.bully {}",
                             "faults = { at('5ms', crash(1, { lasts = '1s' })) }"),
                 "time to recover 2.00 ms", true);
}

/* The first GET has key 1 and value 5, and the other one the fields `second`. */
#define ANSWERS_GETS(second, handler)                                                              \
    "return scenario { nodes = 1, duration = '1s', run = algorithm { name = 'a', "                 \
    "promises = { 'every_request_answered' }, answers = { GET = { 'GET_OK', 'NOT_FOUND' } }, "     \
    "requests = { GET = { key = 0, value = 0 } }, "                                                \
    "indications = { GET_OK = { key = 0, value = 0 }, NOT_FOUND = {} }, "                          \
    "on_request = { GET = function(me, m) " handler " end }, on_timer = { t = function(me) "       \
    "me:indicate('NOT_FOUND') me:indicate('GET_OK', { key = 1 }) end } } {}, "                     \
    "faults = { at('1ms', request(0, 'GET', { key = 1, value = 5 })), "                            \
    "at('2ms', request(0, 'GET', " second ")) } }"

Test (explanations, answers_without_a_key_or_with_a_result_count) {
    expect_words(ANSWERS_GETS("{ key = 2 }", "me:arm('t', '5ms')"), "every_request_answered holds",
                 true);
    expect_words(ANSWERS_GETS("{ key = 1 }", "me:indicate('GET_OK', { key = 1, value = 5 })"),
                 "every_request_answered holds", true);
}

/* The late heartbeat has been in flight for only 11 ms when node 1 suspects node 0. */
Test (explanations, a_far_node_does_not_hide_a_late_heartbeat) {
    expect_words(
        "return scenario { nodes = 3, duration = '10s', run = mutex.ricart_agrawala { "
        "failure_detector = failure_detector.heartbeat { interval = '40ms', timeout = '50ms' } }, "
        "links = { latency = '1ms', link(2, any(), { latency = '30ms', both = true }) }, "
        "workload = lock_clients { clients = { 0, 1 }, start = '100ms', think = '1ms', hold = "
        "'500ms', entries = 1 }, "
        "faults = { delay('HEARTBEAT', nth(8), '300ms', { from = 0, to = 1 }) } }",
        "the slowest message took 301 ms", true);
}

Test (explanations, a_copy_of_an_answer_hides_no_request_with_another_key) {
    expect_words(
        "local function put(key, value) return at('1ms', request(0, 'PUT', { key = key, value = "
        "value })) end "
        "return scenario { nodes = 1, duration = '1s', run = algorithm { name = 'a', "
        "promises = { 'every_request_answered' }, answers = { PUT = 'PUT_OK' }, "
        "requests = { PUT = { key = 0, value = 0 } }, indications = { PUT_OK = { key = 0, value = "
        "0 } }, "
        "on_request = { PUT = function(me) me:arm('t', '5ms') end }, on_timer = { t = function(me) "
        "for _, v in ipairs { 1, 1, 2 } do me:indicate('PUT_OK', { key = 1, value = v }) end end } "
        "} {}, "
        "faults = { put(2, 0), put(1, 1), put(1, 2) } }",
        "every_request_answered violated", true);
}

#define IN_MAILBOXES(keys, processes)                                                              \
    "return scenario { nodes = 2, run = channel.mailbox {}, " keys ", processes = { " processes    \
    " } }"

Test (explanations, a_crash_does_not_hide_that_its_process_waited_for_a_message_too) {
    expect_words(
        IN_MAILBOXES("faults = { at('20ms', crash(1)) }",
                     "process(0, function(p) p:receive() p:send(1, 'x') end), "
                     "process(1, { name = 'b' }, function(p) p:receive() p:send(0, 'y') end)"),
        "before that, b (line 1) waited in p:receive()", true);
}

Test (explanations, the_workload_lasts_until_a_process_that_has_started_again_is_killed) {
    expect_words(IN_MAILBOXES("faults = { at('1ms', crash(1, { lasts = '1ms' })), "
                              "at('50ms', kill('b')), at('1s', crash(0)) }",
                              "process(1, { name = 'b', on_recover = true }, function(p) "
                              "p:sleep('200ms') end)"),
                 "the workload ended at 50.0 ms", true);
}

Test (explanations, a_process_on_a_node_that_never_joins_is_a_weak_test) {
    const char *words = "has never started";
    expect_words(IN_MAILBOXES("late = { 1 }", "process(1, function() end)"), words, true);
    expect_words(IN_MAILBOXES("late = { 1 }", "process(0, function() end)"), words, false);
    expect_words(IN_MAILBOXES("late = { 1 }, faults = { at('1s', join(1)) }",
                              "process(1, function() end)"),
                 words, false);
    expect_words("return scenario { nodes = 3, run = mutex.coordinator {}, late = { 2 }, "
                 "workload = lock_clients { entries = 1 } }",
                 "node 2 has never started", true);
}

Test (explanations, a_process_that_selects_its_own_pipe_is_not_advised_to_serve) {
    expect_words("return scenario { nodes = 1, run = channel.pipe {}, processes = { "
                 "process(0, function(p) local r, w = p:pipe() p:select({ r }) end) } }",
                 "p:serve()", false);
}

#define COUNTS_GRANTS(code)                                                                        \
    "local grants = 0\non({ indication = 'GRANTED' }, function() " code " end) "                   \
    "return scenario { nodes = 2, run = mutex.coordinator {}, "                                    \
    "workload = lock_clients { entries = 1 } }"

Test (explanations, a_parameter_that_nothing_reads_gets_a_remark) {
    expect_words("local n = param('nodes', 6) " COUNTS_GRANTS("print(grants)"),
                 "`local n` in line 1 has no effect", true);
    expect_words("local n = param('nodes', 6) " COUNTS_GRANTS("print(n)"), "`local n`", false);
}

Test (explanations, a_misspelt_assignment_in_a_callback_gets_a_remark) {
    expect_words(COUNTS_GRANTS("grnats = grants + 1"), "nothing reads it; did you mean 'grants'?",
                 true);
    expect_words(COUNTS_GRANTS("grant = true print(grant)"), "nothing reads it", false);
    expect_words(COUNTS_GRANTS("other = grants + 1"), "nothing reads it", false);
}

Test (explanations, the_crash_of_a_node_without_messages_does_not_date_the_violation) {
    outcome o =
        perform("return scenario { nodes = 4, run = mutex.coordinator {}, duration = '5s', "
                "workload = lock_clients { clients = { 1, 2 }, hold = '100ms', think = '10ms' }, "
                "faults = { at('50ms', crash(0, { lasts = '10ms' })), "
                "at('4s', crash(3, { lasts = '5ms' })) } }",
                1, NULL);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.at, 50 * DASIM_MS);
    outcome_clear(&o);
}

Test (explanations, a_lost_majority_comes_before_harmless_restarts) {
    expect_words(
        "return scenario { nodes = 3, duration = '5s', run = memory.replicated { log = log.raft {} "
        "}, "
        "workload = memory_clients { think = '50ms', writes = '50%' }, faults = { "
        "every('300ms', crash(1, { lasts = '10ms' })), at('1s', crash(0), crash(2)) } }",
        "possible cause: node 0 crashed at 1.00 s; also possible: node 2 crashed at 1.00 s", true);
}

#define BULLY_WITH(faults)                                                                         \
    "return scenario { nodes = 3, duration = '3s', clocks = { monotonic = false }, "               \
    "run = election.bully { failure_detector = failure_detector.heartbeat {} }, "                  \
    "faults = { at('2s', partition({ 2 })), " faults " } }"

Test (explanations, the_clock_of_a_node_that_is_down_breaks_no_timeout) {
    expect_words(BULLY_WITH("at('100ms', crash(0)), at('200ms', step_clock(0, '5s'))"), "jumped",
                 false);
}

Test (explanations, the_first_wrong_suspicion_can_be_that_of_a_paused_node) {
    expect_words(BULLY_WITH("at('100ms', pause(0, { lasts = '300ms' }))"),
                 "the first wrong suspicion was at 251 ms", true);
}

Test (explanations, a_function_in_a_variable_and_other_results_of_a_callback_are_no_mistakes) {
    expect_words("local limit, show = math.min, tostring "
                 "property('p', 'it holds', function() if limit == 0 then return 'no' end\n"
                 "if show == 'none' then return 'no' end end) " COUNTS_GRANTS(
                     "return assert('a', 'b')"),
                 "\"exit_status\":0", true);
}

Test (explanations, a_function_that_is_a_value_elsewhere_can_be_compared) {
    expect_words("local to = param('many', false) and all or 1 "
                 "property('p', 'it holds', function() if to == all then return 'no' end "
                 "end) " COUNTS_GRANTS(""),
                 "\"exit_status\":0", true);
}

#define REPEATS_AN_ID(delay)                                                                       \
    "return scenario { nodes = 2, run = algorithm { name = 'a', provides = 'ids', "                \
    "promises = { 'unique_ids' }, requests = { GENERATE = {} }, state = { n = 0 }, "               \
    "indications = { GENERATE_OK = { value = 0 } }, answers = { GENERATE = 'GENERATE_OK' }, "      \
    "messages = { ASK = {}, ID = { value = 0 } }, on_request = { GENERATE = function(me) "         \
    "me:send(0, 'ASK') end }, on_message = { ID = function(me, m) me:indicate('GENERATE_OK', m) "  \
    "end, ASK = function(me, m) me.n = me.n + 1 me:send(m.from, 'ID', { value = me.n }) end } } "  \
    "{}, workload = request_clients { clients = { 1 }, think = '50ms', requests = 3 }, "           \
    "faults = { duplicate('ID', nth(1), '" delay "') } }"

Test (explanations, a_repeated_id_is_a_violation_only_if_a_request_gets_it) {
    expect_words(REPEATS_AN_ID("1ms"), "generates the same ID", false);
    expect_words(REPEATS_AN_ID("51ms"), "generates the same ID", true);
}

Test (explanations, a_value_that_a_byzantine_node_repeats_after_a_crash_has_no_wrong_order) {
    outcome o = perform(
        "return scenario { nodes = 2, byzantine = { 0 }, duration = '1s', run = algorithm { "
        "name = 'a', provides = 'b', promises = { 'total_order' }, messages = { M = { value = 0 } "
        "}, "
        "requests = { BROADCAST = { value = 0 } }, indications = { DELIVER = { origin = nobody, "
        "value = 0 } }, "
        "on_request = { BROADCAST = function(me, m) me:broadcast('M', m) end }, on_message = { "
        "M = function(me, m) me:indicate('DELIVER', { origin = m.from, value = m.value }) end } } "
        "{}, "
        "faults = { at('10ms', request(0, 'BROADCAST', { value = 7 })), at('20ms', crash(1, { "
        "lasts = '5ms' })), "
        "at('30ms', request(0, 'BROADCAST', { value = 8 })), at('40ms', request(0, 'BROADCAST', { "
        "value = 7 })) } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "total_order")->finding.verdict, VERDICT_INCONCLUSIVE);
    outcome_clear(&o);
}

#define READS_UNASKED(type, value)                                                                 \
    "return scenario { nodes = 1, run = algorithm { name = 'a', provides = 's', "                  \
    "promises = { 'every_value_read' }, requests = { INSERT = { value = " type " }, READ = {} }, " \
    "indications = { INSERT_OK = {}, READ_OK = { value = list(1, " type ") } }, "                  \
    "answers = { INSERT = 'INSERT_OK', READ = 'READ_OK' }, on_request = { INSERT = function() "    \
    "end, READ = function(me) me:indicate('READ_OK', { value = { " value " } }) end } } {}, "      \
    "duration = '1s', faults = { at('1ms', request(0, 'READ')) } }"

Test (explanations, the_values_of_a_set_are_written_as_their_type_requires) {
    expect_words(READS_UNASKED("nobody", "nobody"), "node 0 reads nobody, which", true);
    expect_words(READS_UNASKED("false", "true"), "node 0 reads true, which", true);
    expect_words(READS_UNASKED("'0s'", "'5ns'"), "node 0 reads 5 ns, which", true);
}

Test (explanations, a_worker_of_a_server_must_serve_itself) {
    expect_words("return scenario { nodes = 1, run = { channel.pipe {}, channel.mailbox {} }, "
                 "processes = { process(0, function(p) p:serve() local r = p:pipe() "
                 "p:fork(function(c) c:read(r) end) p:receive() end) } }",
                 "a child does not inherit p:serve()", true);
}

#define LEASE_EXPIRES(fault)                                                                       \
    "return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '20ms', lease = "    \
    "'200ms' }, workload = lock_clients { clients = { 1, 2 }, think = '10ms', hold = '300ms' }, "  \
    "duration = '400ms', faults = { at('15ms', cut(0, 1, { lasts = '300ms', both = true "          \
    "})), " fault " } }"

Test (explanations, a_short_delay_of_a_holder_at_the_end_of_its_lease_is_a_cause) {
    expect_words(LEASE_EXPIRES("at('205ms', pause(1, { lasts = '50ms' }))"),
                 "node 1 was paused from 205 ms to 255 ms", true);
    expect_words(LEASE_EXPIRES("at('15ms', slow(1, '50ms', { lasts = '300ms' }))"),
                 "node 1 was slow from 15.0 ms to 315 ms", true);
}

#define BANK_ABOVE_SNAPSHOT(delay)                                                                 \
    "local function cut(me) if not me.done then me.done = true me:broadcast('MARKER') "            \
    "me:indicate('RECORDED') end end local s = algorithm { name = 's', provides = 'snapshot', "    \
    "requests = { SNAPSHOT = {} }, indications = { RECORDED = {} }, messages = { MARKER = {} }, "  \
    "state = { done = false }, on_request = { SNAPSHOT = cut }, on_message = { MARKER = cut } } "  \
    "local b = algorithm { name = 'bank', provides = 'bank', uses = { 'snapshot' }, requests = { " \
    "GO = {} }, messages = { MONEY = {} }, on_request = { GO = function(me) "                      \
    "me:request('snapshot', 'SNAPSHOT') me:arm('t', '1ms') end }, on_timer = { t = function(me) "  \
    "me:send(1, 'MONEY') end }, on_message = { MONEY = function() end }, on_indication = { "       \
    "RECORDED = function() end } } return scenario { nodes = 2, duration = '1s', run = b { "       \
    "snapshot = s {} }, expect = { consistent_cut = 'holds' }, faults = { at('1ms', request(0, "   \
    "'GO')), delay('MARKER', nth(1), '" delay "') } }"

Test (explanations, a_snapshot_does_not_ignore_the_messages_of_other_components_silently) {
    expect_words(BANK_ABOVE_SNAPSHOT("50ms"), "consistent_cut inconclusive", true);
    expect_words(BANK_ABOVE_SNAPSHOT("1us"), "other components, such as MONEY, are not judged",
                 true);
}

#define LOCK_WITH_FAULTS(keys, faults)                                                             \
    "return scenario { run = mutex.coordinator {}, duration = '3s', " keys ", faults = { " faults  \
    " }, "                                                                                         \
    "workload = lock_clients { clients = { 0 }, think = '50ms' } }"

Test (explanations, faults_that_cannot_happen_say_why_and_others_find_their_target) {
    expect_words(LOCK_WITH_FAULTS("nodes = 2", "at('10ms', crash(1, { lasts = '10ms' })), "
                                               "at('15ms', crash(1, { after_sends = 5 }))"),
                 "was down already", true);
    expect_words(LOCK_WITH_FAULTS("nodes = 2",
                                  "chaos { pause = { every = '5s', down = '10ms' }, from = '2s' }"),
                 "it was planned for 7.00 s", true);
    expect_words(LOCK_WITH_FAULTS("nodes = 9, topology = ring()",
                                  "at(0, crash(1), crash(3), crash(5), crash(7)), "
                                  "at('1s', cut(random_node(), random_node())), at('2s', heal(), "
                                  "cut(random_node(), random_node()))"),
                 "found no node", false);
}

#define STORE(sync, faults)                                                                        \
    "local a = algorithm { name = 'a', requests = { PUT = {} }, stable = { x = 0, y = 0 }, "       \
    "on_boot = function(me) me:sync() end, "                                                       \
    "on_request = { PUT = function(me) me.x, me.y = 1, 1 " sync " end } } "                        \
    "property('stored', 'x and y stay', function(run) "                                            \
    "if run.nodes[0].x + run.nodes[0].y < 2 then return 'lost' end end) "                          \
    "return scenario { nodes = 2, run = a {}, duration = '9ms', "                                  \
    "faults = { at('1ms', request(0, 'PUT')), " faults " } }"
#define CRASH(node, more) "at('2ms', crash(" node ", { lasts = '1ms', stable = " more " }))"

Test (explanations, only_a_crash_with_unsynced_writes_is_said_to_have_them) {
    expect_words(STORE("", CRASH("0", "'unsynced lost'") "," CRASH("1", "'unsynced lost'")),
                 "node 0 crashed with unsynced writes at 2.00 ms, and a can need them\"", true);
    expect_words(STORE("me:sync()", CRASH("0", "'lost'") "," CRASH("1", "'torn'")), "unsynced",
                 false);
}

Test (explanations, a_crash_that_could_tear_nothing_is_named) {
    expect_words(STORE("", CRASH("0", "'torn'")), "no write was torn", true);
    expect_words(STORE("", CRASH("0", "'torn', sector = 8")), "no write was torn", false);
    expect_words(STORE("me:sync() me.x = 2", CRASH("0", "'torn', sector = 8")), "no write was torn",
                 true);
    expect_words(STORE("me:sync()", CRASH("0", "'torn'")), "no write was torn", false);
}

#define LEASE(faults)                                                                              \
    "local function client(n) return process(n, function(p) p:sleep(n * 2 * ms) p:lock(0) "        \
    "p:sleep(n == 1 and '3s' or '1ms') p:unlock(0) end) end "                                      \
    "return scenario { nodes = 5, run = mutex.coordinator { request_timeout = '20ms', "            \
    "lease = '1s' }, processes = { client(1), client(2), client(3), client(4) }, "                 \
    "faults = { at('5ms', cut(1, 0, { both = true })), " faults " } }"

Test (explanations, the_slow_clock_of_the_holder_comes_before_faster_clocks_of_others) {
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

Test (explanations, an_offset_is_a_possible_cause_if_nodes_exchange_times) {
    expect_words(DEADLINE("me:clock() > m.till", "uniform('-9s', '9s')"),
                 "possible cause: at the start, the clock of node", true);
    expect_words(DEADLINE("true", "'9s'"), "at the start", false);
}

#define REGISTER(write, faults)                                                                    \
    "local r = algorithm { name = 'r', promises = { 'every_request_answered' }, "                  \
    "requests = { READ = {}, WRITE = {} }, indications = { READ_OK = {}, WRITE_OK = {} }, "        \
    "answers = { READ = 'READ_OK', WRITE = 'WRITE_OK' }, on_request = { "                          \
    "WRITE = function(me) " write " end, READ = function(me) me:indicate('READ_OK') end } } "      \
    "return scenario { nodes = 1, run = r {}, duration = '1s', "                                   \
    "faults = { at('1ms', request(0, 'WRITE')), " faults " } }"

Test (explanations, the_right_answer_to_another_request_is_not_called_wrong) {
    expect_words(REGISTER("me:indicate('READ_OK')", ""), "but received READ_OK", true);
    expect_words(REGISTER("", "at('5ms', request(0, 'READ'))"), "but received", false);
}

Test (explanations, a_crash_is_only_a_possible_cause_of_a_missing_delivery) {
    expect_words(
        "local b = algorithm { name = 'b', promises = { 'reliable_delivery' }, "
        "provides = 'broadcast', requests = { BROADCAST = { value = 0 } }, "
        "indications = { DELIVER = { value = 0 } }, messages = { DATA = { value = 0 } }, "
        "on_request = { BROADCAST = function(me, m) me:broadcast('DATA', m) end }, "
        "on_message = { DATA = function(me, m) me:indicate('DELIVER', m) end } } "
        "return scenario { nodes = 3, run = b {}, duration = '1s', faults = { at(0, crash(2)), "
        "at('1ms', request(0, 'BROADCAST', { value = 7 })) } }",
        "possible cause: node 2 crashed at 0; node 0 has never delivered 7", true);
}

#define CONFIGURED(more, key)                                                                      \
    "local config = { loss = '1%', nodes = 2 } " more " return scenario { nodes = config.nodes, "  \
    "run = mutex.coordinator {}, duration = '1ms', links = { loss = config." key " } }"

Test (explanations, a_misspelt_key_of_a_local_table_is_named) {
    expect_words(CONFIGURED("", "los"),
                 "`config.los` in line 1 is always nil, because the table has no such key; did you "
                 "mean 'loss'?",
                 true);
    expect_words(CONFIGURED("", "loss"), "always nil", false);
    expect_words(CONFIGURED("", "optional"), "always nil", false);
    expect_words(CONFIGURED("config.los = '2%'", "los"), "always nil", false);
    expect_words(CONFIGURED("rawset(config, 'los', '2%')", "los"), "always nil", false);
}

#define QUICK_WRITES(think)                                                                        \
    "return scenario { nodes = 2, run = memory.write_update {}, workload = memory_clients { "      \
    "accesses = 9, writes = '100%', think = '" think "' }, "                                       \
    "reach = { never = function() return false end } }"

Test (explanations, a_run_that_ends_before_its_messages_says_so) {
    expect_words(QUICK_WRITES("0ms"), "the clients ended before any message arrived", true);
    expect_words(QUICK_WRITES("5ms"), "the clients ended before any message arrived", false);
    expect_words(QUICK_WRITES("0ms"), "not reached but the run ended with messages in flight",
                 true);
}

Test (explanations, a_property_can_serve_two_modules_with_fields_of_the_same_name) {
    expect_words("local k = param('k', 1) property('p', 'x', function(run) "
                 "if k == 2 and run.nodes[0].voted == nobody then return 'so' end end) "
                 "return scenario { nodes = 3, duration = '1ms', "
                 "run = k == 1 and mutex.maekawa {} or log.raft {} }",
                 "mutex.maekawa, 3 nodes", true);
}

#define SLOW_ECHO(more)                                                                            \
    "local a = algorithm { name = 'a', requests = { CALL = {} }, indications = { DONE = {} }, "    \
    "answers = { CALL = 'DONE' }, messages = { M = {} }, "                                         \
    "on_request = { CALL = function(me) me:send((me.id + 1) % 3, 'M') end }, "                     \
    "on_message = { M = function(me, m) "                                                          \
    "if me.id == 1 then me:indicate('DONE') else me:send(m.from, 'M') end end } } "                \
    "return scenario { nodes = 3, run = a {}, duration = '100ms', " more " }"

Test (explanations, requests_without_a_live_target_are_counted) {
    expect_words(SLOW_ECHO("faults = { every('10ms', request(random_node { 1 }, 'CALL')), "
                           "at('15ms', crash(1, { lasts = '80ms' })) }"),
                 "for 8 of its 10 requests, no node was the target", true);
}

Test (explanations, a_late_answer_that_shortens_a_response_time_is_named) {
    expect_words(SLOW_ECHO("processes = { process(1, function(p) "
                           "p:ask('CALL', {}, { timeout = '1500us' }) p:ask('CALL') "
                           "p:sleep('9ms') end) }"),
                 "which makes response times too short", true);
}

Test (explanations, a_drift_that_has_ended_lengthens_a_timeout_by_what_the_clock_has_lost) {
    expect_words("return scenario { nodes = 3, duration = '3s', "
                 "run = mutex.coordinator { request_timeout = '20ms', lease = '1s' }, "
                 "workload = lock_clients { clients = { 1, 2 }, hold = '5s' }, faults = { "
                 "at(0, set_drift(1, '-50%', { lasts = '900ms' })), at('5ms', cut(1, 0)) } }",
                 "lengthens a timeout of 1.00 s to about 1.45 s", true);
}

Test (explanations, half_an_operation_of_a_transaction_is_not_ignored) {
    expect_words(
        "local a = algorithm { name = 'a', provides = 'store', promises = { 'serializable' }, "
        "requests = { TXN = { values = list(8, 0) } }, indications = { TXN_OK = { values = list(8, "
        "0) } }, "
        "answers = { TXN = 'TXN_OK' }, on_request = { TXN = function(me) me:indicate('TXN_OK') end "
        "} } "
        "return scenario { nodes = 1, run = a {}, duration = '1s', "
        "faults = { at(0, request(0, 'TXN', { values = { 1, 5, 1 } })) } }",
        "has an odd number of values", true);
}

Test (explanations, a_property_whose_moment_never_comes_says_so) {
    const char *words = "its `at` has matched no record";
    expect_words("property('p', 'x', function(run) if #run.GRANTED > 99 then return 'no' end end, "
                 "{ at = 'crash' }) " LOCK("coordinator {}", ""),
                 words, true);
    expect_words("property('p', 'x', function(run) if #run.GRANTED > 99 then return 'no' end end, "
                 "{ at = 'GRANTED' }) " LOCK("coordinator {}", ""),
                 words, false);
}

Test (explanations, a_detector_that_lacks_links_needs_routing) {
    expect_words("return scenario { nodes = 3, topology = line(), duration = '1s', "
                 "run = failure_detector.heartbeat { all_nodes = true } }",
                 "to which it has no link: set routing", true);
}

Test (explanations, a_measure_reads_the_clocks_of_the_nodes) {
    expect_words("measure('skew', 'x', function(run) return run.nodes[1].local_time - "
                 "run.nodes[0].local_time end) " LOCK("coordinator {}",
                                                      "at(0, step_clock(1, '25ms'))"),
                 "skew 25.0 ms", true);
}

#define TICKING(handler, keys)                                                                     \
    "local a = algorithm { name = 'a', state = { n = 0 }, on_boot = function(me) me:arm('t', "     \
    "'10ms') end, "                                                                                \
    "on_timer = { t = function(me) " handler                                                       \
    " end } } return scenario { nodes = 1, run = a {}, " keys " }"

Test (explanations, a_measure_without_a_value_is_named_even_if_the_nodes_could_go_on) {
    expect_words(
        "measure('spread', 'x', function(run) if now() < ms then return 1 end end) " TICKING(
            "me:random(2) me:arm('t', '10ms')", "duration = '1s'"),
        "spread no value", true);
}

Test (explanations, a_measure_that_sees_more_than_the_metrics_gets_a_remark) {
    expect_words("measure('n', 'x', function(run) return run.nodes[0].n end) " TICKING(
                     "me.n = me.n + 1 if me.n < 5 then me:arm('t', '10ms') end",
                     "duration = '25ms'"),
                 "late_events", true);
    expect_words("measure('n', 'x', function(run) return run.nodes[0].n end) " TICKING(
                     "me.n = me.n + 1 if me.n < 5 then me:arm('t', '10ms') end", "duration = '1s'"),
                 "late_events", false);
}

#define SERVER(failure)                                                                            \
    "local a = algorithm { name = 'a', provides = 'rpc', requests = { GET = {} }, state = { busy " \
    "= false }, "                                                                                  \
    "indications = { GET_OK = {}, " failure " = {} }, answers = { GET = { 'GET_OK', '" failure     \
    "' } }, "                                                                                      \
    "on_request = { GET = function(me) if me.busy then me:indicate('" failure                      \
    "') end me.busy = true me:arm('work', '10ms') end }, "                                         \
    "on_timer = { work = function(me) me.busy = false me:indicate('GET_OK') end } } "              \
    "return scenario { nodes = 1, run = a {}, duration = '1s', faults = { "                        \
    "every(exponential('4ms'), request(0, 'GET')) } }"

Test (explanations, an_answer_that_follows_from_an_ended_request_is_only_a_guess) {
    expect_words(SERVER("GET_FAILED"), "the response times rest on a guess", true);
}

Test (explanations, a_refusal_that_counts_as_a_success_is_named) {
    expect_words(SERVER("GET_REJECTED"), "to count it as a failure, call it GET_FAILED", true);
    expect_words(SERVER("GET_FAILED"), "counted as success", false);
    expect_words(SERVER("TIMEOUT_OK"), "counted as success", false);
}

Test (explanations, a_backlog_that_ends_with_the_faults_is_censored) {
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

Test (explanations, clients_that_take_turns_are_no_backlog) {
    expect_words("return scenario { nodes = 122, run = mutex.coordinator {}, duration = '20s', "
                 "workload = lock_clients { hold = '20ms' }, "
                 "faults = { every('1s', pause(121, { lasts = '1ms' })) } }",
                 "censored", false);
}

Test (explanations, a_read_that_a_crash_has_prevented_is_not_only_blamed_on_the_duration) {
    expect_words("return scenario { nodes = 3, duration = '2s', run = memory.replicated { log = "
                 "log.raft {} }, "
                 "workload = programs { [1] = { wait('10ms'), read(0) } }, faults = { at('5ms', "
                 "crash(1, { lasts = '1ms' })) } }",
                 "a program ends when its node crashes", true);
}

Test (explanations, the_slow_clock_of_a_holder_is_named_before_its_timer_expires) {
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

Test (explanations, a_timer_of_0_is_named_if_time_stands_still) {
    expect_words(
        "return scenario { nodes = 1, duration = '1s', events = 300001, run = algorithm { name = "
        "'a', messages = { PING = {} }, "
        "on_boot = function(me) me:arm('again', 0) end, on_message = { PING = function() end }, "
        "on_timer = { again = function(me) me:send(0, 'PING') me:arm('again', 0) end } } {} }",
        "armed with 0", true);
}

Test (explanations, a_pause_does_not_hide_a_timeout_that_is_always_too_short) {
    expect_words("return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '10ms', "
                 "lease = '2ms' }, duration = '1s', "
                 "workload = lock_clients { clients = { 1, 2 }, think = '10ms', hold = '1ms', "
                 "entries = 1 }, "
                 "faults = { at('12ms', pause(1, { lasts = '43ms' })) } }",
                 "even the fastest message took 1.00 ms", true);
}

#define TRANSFER(socket, transport, keys, bytes)                                                   \
    "return scenario { nodes = 2, " keys                                                           \
    " run = channel.socket { connect_timeout = '1s', time_wait = '1s', " socket                    \
    " transport = transport.sliding_window { " transport " } }, processes = { "                    \
    "process(1, function(p) p:serve() local l = p:socket('internet', 'stream') p:bind(l, 80) "     \
    "p:listen(l) while true do p:accept(l) end end), "                                             \
    "process(0, function(p) local s = p:socket('internet', 'stream') p:connect(s, 1, 80) "         \
    "p:write(s, ('x'):rep(" bytes ")) end) } }"

Test (explanations, a_write_that_still_moves_bytes_is_not_stuck) {
    expect_words(TRANSFER("buffer = '1MiB',", "window = 1, tries = 2",
                          "links = { latency = '200ms' },", "900000"),
                 "every_process_ends holds", true);
    expect_words(TRANSFER("buffer = '1MiB',", "window = 1, tries = 2",
                          "links = { latency = '200ms' }, duration = '2s',", "900000"),
                 "every_process_ends violated", false);
    expect_words(TRANSFER("", "", "", "900000"), "cannot continue", true);
}

Test (explanations, a_write_waits_for_all_tries_of_the_transport) {
    expect_words(TRANSFER("", "tries = 50", "faults = { at('100ms', crash(1)) },", "20000"),
                 "every_process_ends holds", true);
}

Test (explanations, an_accepted_socket_can_be_that_of_another_client) {
    expect_words("local function client(p) p:sleep('1ms') local s = p:socket('unix', 'stream') "
                 "p:connect(s, 'a') p:read(s) end "
                 "return scenario { nodes = 1, run = channel.socket {}, processes = { process(0, "
                 "client), process(0, client), "
                 "process(0, function(p) p:serve() local l = p:socket('unix', 'stream') p:bind(l, "
                 "'a') p:listen(l) p:read(p:accept(l)) end) } }",
                 "(perhaps that of another client)", true);
}

Test (explanations, a_record_is_shown_with_its_own_members) {
    expect_words("return scenario { nodes = 2, duration = '1s', run = algorithm { name = 'a', "
                 "provides = 'consensus', promises = { 'agreement' }, "
                 "requests = { PROPOSE = { value = { x = 0, y = 0 } } }, indications = { DECIDE = "
                 "{ value = { p = 0, q = 0 } } }, "
                 "on_request = { PROPOSE = function(me, m) me:indicate('DECIDE', { value = { p = "
                 "m.value.y, q = m.value.x } }) end } } {}, "
                 "faults = { at(0, request(0, 'PROPOSE', { value = { x = 1, y = 2 } }), request(1, "
                 "'PROPOSE', { value = { x = 2, y = 1 } })) } }",
                 "DECIDE {p=2 q=1}", true);
}

Test (explanations, a_message_at_a_busy_node_is_pending) {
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

Test (explanations, clients_are_not_stuck_while_deadlocks_are_being_resolved) {
    expect_words(
        "return scenario { nodes = 24, resources = 2, links = { fifo = true }, duration = '1s', "
        "run = mutex.chandy_misra_haas { delay = '10s', preempt = true, mutex = mutex.coordinator "
        "{} }, "
        "workload = lock_clients { hold = '5ms', entries = 1, together = 2, pick = 'random' } }",
        "deadlock_detected inconclusive", true);
}

Test (explanations, an_election_on_a_ring_has_time_for_its_tours) {
    expect_words("return scenario { nodes = 5, run = election.chang_roberts { patience = '50s' }, "
                 "links = { latency = '7s' }, "
                 "duration = '10s', faults = { at(0, elect(0)), drop('ELECTION', nth(1)) } }",
                 "agreement_on_leader inconclusive", true);
}

Test (explanations, a_client_that_gets_one_resource_after_another_is_not_stuck) {
    expect_words(
        "return scenario { nodes = 4, resources = 6, duration = '1s', links = { latency = '300ms' "
        "}, "
        "run = mutex.coordinator { request_timeout = '1s', epochs = true, election = "
        "election.bully { timeout = '1s' } }, "
        "workload = lock_clients { hold = '5ms', entries = 1, together = 6, ordered = true } }",
        "every_request_granted inconclusive", true);
}

Test (explanations, a_late_first_message_has_time_to_arrive) {
    expect_words("return scenario { nodes = 2, duration = '1s', links = { latency = '2s' }, "
                 "run = mutex.coordinator { request_timeout = '1s', epochs = true, election = "
                 "election.chang_roberts {} }, "
                 "workload = lock_clients { hold = '5ms', think = '1ms', entries = 2 } }",
                 "every_request_granted inconclusive", true);
}

Test (explanations, announcements_do_not_hide_two_leaders_for_ever) {
    expect_words("return scenario { nodes = 13, links = { latency = '200ms' }, duration = '10s', "
                 "run = election.bully { timeout = '1s', announce_every = '100ms' }, "
                 "faults = { at('1s', partition({ 0, 1 })), at('2s', elect(1)) } }",
                 "agreement_on_leader violated", true);
}

Test (explanations, other_clients_do_not_hide_one_that_is_paused_for_ever) {
    expect_words("return scenario { nodes = 12, resources = 3, links = { latency = '1ms' }, "
                 "duration = '1s', settle = '2s', "
                 "run = mutex.coordinator { request_timeout = '200ms', lease = '1s' }, "
                 "workload = lock_clients { together = 2, think = '10ms', hold = '5ms', "
                 "entries = 3 }, faults = { at('10500us', pause(2)) } }",
                 "every_request_granted violated", true);
}

Test (explanations, long_values_that_begin_alike_look_different) {
    static const char text[] =
        "local a = algorithm { name = 'a', provides = 'consensus', promises = { 'agreement' }, "
        "requests = { PROPOSE = { value = list(99, 0) } }, "
        "indications = { DECIDE = { value = list(99, 0) } }, "
        "on_request = { PROPOSE = function(me, m) me:indicate('DECIDE', m) end } } "
        "local function propose(node) local t = { } for i = 1, 90 do t[i] = i end t[91] = node "
        "return at(0, request(node, 'PROPOSE', { value = t })) end "
        "return scenario { nodes = 2, run = a {}, duration = '1s', "
        "faults = { propose(0), propose(1) } }";
    outcome o = perform(text, 1, NULL);
    const char *reason = g_array_index(o.result->verdicts, run_verdict, 0).finding.reason;
    const char *first = strstr(reason, "(checksum "), *second = g_strrstr(reason, "(checksum ");
    cr_expect(first && strncmp(first, second, strlen("(checksum 12345678)")) != 0, "%s", reason);
    outcome_clear(&o);
}

#define FORGETFUL_STORE(answers)                                                                   \
    "return scenario { nodes = 1, duration = '1s', run = algorithm { name = 'a', provides = 's', " \
    "promises = { 'every_request_answered' }, requests = { GET = {}, PUT = {} }, "                 \
    "indications = { GOT = {}, ACK = {} }, answers = { " answers " }, on_request = { "             \
    "GET = function(me) me:indicate('GOT') end, PUT = function(me) me:indicate('ACK') end } } "    \
    "{}, faults = { at(0, request(0, 'GET'), request(0, 'PUT')) } }"

Test (explanations, a_request_that_answers_does_not_name_gets_a_remark) {
    expect_words(FORGETFUL_STORE("GET = 'GOT'"), "names no answer for it; is ACK one?", true);
    expect_words(FORGETFUL_STORE("GET = 'GOT', PUT = 'ACK'"), "unchecked_request", false);
}

Test (explanations, a_needless_default_for_an_entry_is_accepted) {
    expect_words(
        "local FIRST = 0 return scenario { nodes = 1, duration = '1s', run = algorithm { "
        "name = 'a', state = { n = per_node(0) }, on_boot = function(me) "
        "if not me.n[me.id] then me.n[me.id] = 0 end "
        "if me.n[me.id] == nil then me.n[me.id] = FIRST end "
        "if not me.n[me.id] then me.n[me.id] = me.id else me.n[me.id] = me.n[me.id] + me.id end "
        "me.n[me.id] = me.n[me.id] or 0 me.n[me.id] = (me.n[me.id] or 0) + 1 end } {} }",
        "digest", true);
}

#define LOCKS_AND_RETRIES(first, second)                                                           \
    "process(" first " + 1, function(p) p:lock(" first ") p:sleep('5ms') while not p:lock(" second \
    ", { timeout = '10ms' }) do end end)"

Test (explanations, clients_that_try_again_do_not_hide_a_deadlock_that_nobody_reports) {
    expect_words("return scenario { nodes = 3, resources = 2, duration = '5s', run = "
                 "mutex.chandy_misra_haas { mutex = mutex.coordinator {} }, processes = "
                 "{ " LOCKS_AND_RETRIES("0", "1") ", " LOCKS_AND_RETRIES("1", "0") " } }",
                 "deadlock_detected inconclusive", true);
}

Test (explanations, a_worker_that_polls_the_lock_of_its_server_is_not_told_to_serve) {
    expect_words("return scenario { nodes = 1, run = channel.shared_memory {}, processes = { "
                 "process(0, function(p) p:serve() local m = p:mutex('m') p:lock(m) "
                 "p:fork(function(c) while not c:try_lock(m) do c:sleep('1ms') end end) "
                 "p:wait() end) } }",
                 "a child does not inherit p:serve()", false);
}

Test (explanations, a_detector_that_suspects_its_own_node_lacks_no_link) {
    expect_words("return scenario { nodes = 2, duration = '1s', run = algorithm { name = 'a', "
                 "provides = 'failure_detector', on_boot = function(me) "
                 "me:indicate('SUSPECT', { peer = me.id }) end } {} }",
                 "so it suspects its own node", true);
}

Test (explanations, a_memory_that_fails_early_gets_no_advice_about_its_clients) {
    expect_words("return scenario { nodes = 2, workload = memory_clients { accesses = 1 }, run = "
                 "algorithm { name = 'a', provides = 'memory', messages = { M = 'm' }, on_message "
                 "= { M = function() end }, on_request = { WRITE = function() end, READ = "
                 "function(me) me:broadcast('M') me:check(false, 'never') end } } {} }",
                 "instant_accesses", false);
}

#define LOCK_WITH(keys)                                                                            \
    "return scenario { nodes = 3, run = mutex.coordinator {}, workload = lock_clients { think = "  \
    "'10ms', hold = '1ms', entries = 2 }, " keys " }"

Test (explanations, the_limits_of_a_distribution_count_for_its_range) {
    expect_words(LOCK_WITH("links = { latency = uniform('-1ms', '5ms', { min = '1ms' }) }, clocks "
                           "= { drift = uniform('-80%', '80%', { min = '-40%', max = '40%' }) }"),
                 "6 completed", true);
}

Test (explanations, a_link_that_both_replaces_is_named_as_it_is_written) {
    expect_words(LOCK_WITH("links = { link(0, 1, { latency = '2ms' }), link(1, 0, { loss = 0, both "
                           "= true }) }"),
                 "here link(1, 0) in line 1, with `both`", true);
}

Test (explanations, a_client_that_stays_paused_between_its_entries_gets_a_remark) {
    expect_words(LOCK_WITH("faults = { at('2ms', pause(1)) }"), "node 1 stays paused", true);
    expect_words(LOCK_WITH("faults = { at('2ms', pause(1, { lasts = '1s' })) }"), "stays paused",
                 false);
}

/* Every 500 ms, each node sends the value of its own client to all. */
#define GOSSIP(promise, faults)                                                                    \
    "return scenario { nodes = 2, duration = '60s', workload = request_clients { requests = 1 }, " \
    "run = algorithm { name = 'a', provides = 'set', promises = { '" promise "' }, "               \
    "requests = { BROADCAST = { value = 0 }, READ = {} }, indications = { BROADCAST_OK = {}, "     \
    "DELIVER = { value = 0 }, READ_OK = { values = list(9, 0) } }, "                               \
    "answers = { BROADCAST = 'BROADCAST_OK', READ = 'READ_OK' }, "                                 \
    "messages = { M = { value = 0 } }, state = { own = 0, all = list(9, 0) }, "                    \
    "on_boot = function(me) me:arm('t', '500ms') end, "                                            \
    "on_timer = { t = function(me) me:arm('t', '500ms') "                                          \
    "me:send(all(), 'M', { value = me.own }) end }, "                                              \
    "on_message = { M = function(me, m) if not me.all:find(m.value) then me.all:add(m.value) "     \
    "me:indicate('DELIVER', m) end end }, "                                                        \
    "on_request = { READ = function(me) me:indicate('READ_OK', { values = me.all }) end, "         \
    "BROADCAST = function(me, m) me.own = m.value me:indicate('BROADCAST_OK') end } } {}, "        \
    "faults = { " faults " } }"

Test (explanations, final_reads_cancel_no_fault_that_can_violate_safety) {
    expect_words(GOSSIP("no_creation", "at('20s', crash(1, { lasts = '1s' }))"), "did not happen",
                 false);
}

Test (explanations, a_call_that_only_watches_postpones_no_final_read) {
    expect_words(GOSSIP("no_creation", "at('20s', call(function() end))"), "did not happen", true);
}

Test (explanations, a_repair_that_the_end_of_the_clients_has_cancelled_can_still_come) {
    static const char text[] =
        GOSSIP("every_value_read",
               "at(0, partition({ 0 }, { 1 })), when({ sent = 'M' }, nth(3), heal())");
    expect_words(text, "every_value_read inconclusive", true);
    expect_words(text, "let the clients work for a time that includes it", true);
}

Test (explanations, a_token_at_a_slow_node_does_not_hide_a_deadlock_of_processes) {
    expect_words("return scenario { nodes = 3, resources = 3, run = mutex.token_ring {}, "
                 "service_time = '5ms', processes = { "
                 "process(1, function(p) p:lock(0) p:sleep('50ms') p:lock(1) end), "
                 "process(2, function(p) p:lock(1) p:sleep('50ms') p:lock(0) end) } }",
                 "every_process_ends violated", true);
}

Test (explanations, two_short_attempts_far_apart_are_no_lasting_deadlock) {
    expect_words("local function tries(a, b) return process(a + 1, function(p) p:lock(a) "
                 "p:sleep('5ms') for _ = 1, 2 do p:lock(b, { timeout = '5ms' }) p:sleep('2s') end "
                 "p:unlock(a) end) end return scenario { nodes = 3, resources = 2, run = "
                 "mutex.chandy_misra_haas { mutex = mutex.coordinator {} }, processes = { "
                 "tries(0, 1), tries(1, 0) } }",
                 "deadlock_detected holds", true);
}

#define RAFT_WITH(faults)                                                                          \
    "return scenario { nodes = 3, run = log.raft {}, duration = '5s', faults = { " faults " } }"

Test (explanations, a_call_for_an_election_hides_no_time_without_a_leader) {
    expect_words(RAFT_WITH("at('1s', crash(all(), { lasts = '2s' })), at('3050ms', elect(0))"),
                 "time to recover 2.19 s", true);
    expect_words(RAFT_WITH(
                     "at(0, partition({ 0 }, { 1 }, { 2 }, { lasts = '3s' })), at('3s', elect(0))"),
                 "time to agree 3.", true);
}

Test (explanations, a_server_that_forgets_a_release_is_named_for_it) {
    expect_words(
        "return scenario { nodes = 3, workload = lock_clients { think = '5ms', hold = '2ms', "
        "entries = 2, clients = { 1, 2 } }, run = algorithm { name = 'a', provides = 'mutex', "
        "messages = { ASK = 'a', GRANT = 'g', LEAVE = 'l' }, state = { busy = false }, "
        "on_request = { ACQUIRE = function(me) me:send(0, 'ASK') end, "
        "RELEASE = function(me) me:send(0, 'LEAVE') end }, on_message = { "
        "ASK = function(me, m) if not me.busy then me.busy = true me:send(m.from, 'GRANT') end "
        "end, "
        "LEAVE = function() end, GRANT = function(me) me:indicate('GRANTED') end } } {} }",
        "node 0 sent nothing when it received the LEAVE from node 1 at 10.0 ms", true);
}

Test (explanations, late_messages_that_count_have_bytes) {
    expect_words("return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '50ms', "
                 "epochs = true }, workload = lock_clients { clients = { 1 }, think = '1ms', hold "
                 "= '1ms', entries = 2 }, faults = { duplicate('REQUEST', nth(1), '20ms'), "
                 "at('1ms', crash(2, { lasts = '100ms' })) } }",
                 "\"bytes_sent\":192", true);
}

Test (explanations, a_call_that_only_watches_makes_no_settle_too_short) {
    expect_words(
        "property('ends', 'it ends', function() return 'it does not' end) "
        "return scenario { nodes = 2, duration = '1s', settle = '1ms', links = { latency = "
        "'3ms' }, run = algorithm { name = 'a', messages = { P = 'p' }, on_boot = "
        "function(me) me:send(1 - me.id, 'P') end, on_message = { P = function(me, m) "
        "me:send(m.from, 'P') end } } {}, faults = { at('1s', call(function() end)) } }",
        "ends violated", true);
}

Test (explanations, heartbeats_before_the_first_call_are_no_election) {
    expect_words(
        "return scenario { nodes = 2, duration = '1s', faults = { at('900ms', elect(0)) }, run = "
        "algorithm { name = 'a', provides = 'election', messages = { HELLO = 'h', WON = 'w' }, "
        "on_boot = function(me) me:arm('t', '20ms') end, "
        "on_timer = { t = function(me) me:broadcast('HELLO') end }, "
        "on_request = { ELECT = function(me) me:send(all(), 'WON') end }, on_message = { HELLO = "
        "function() end, WON = function(me) me:indicate('LEADER', { leader = 1 }) end } } {} }",
        "time to agree 1.00 ms", true);
}
