/* dasim ends a run, stops its faults and stops its processes. No verdict may depend on that. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

static void expect_end(const char *text, uint64_t seed, const char *name, verdict expected,
                       const char *explanation)
{
    outcome o = perform(text, seed, NULL);
    cr_expect_eq(verdict_of(&o, name)->finding.verdict, expected, "%s", text);
    cr_expect(explanation == NULL ||
                  (o.result->explanation && strstr(o.result->explanation, explanation)),
              "%s", o.result->explanation);
    outcome_clear(&o);
}

#define LATE_LEADER_IN(run, start, more)                                                           \
    "return scenario { nodes = 3, run = " run ", duration = '2s', " more " faults = { "            \
    "at(0, crash(2, { lasts = '1s' })), " start ", "                                               \
    "delay('COORDINATOR', nth(1), '15s') } }"
#define LATE_LEADER(more) LATE_LEADER_IN("election.bully {}", "at('1ms', elect(0))", more)
#define BELOW_A_LOCK(more)                                                                         \
    LATE_LEADER_IN("mutex.coordinator { election = election.bully {} }",                           \
                   "at(0, crash(1, { lasts = '1ms' }))", more)

Test (horizon, a_message_that_is_in_flight_for_all_of_settle_prevents_holds) {
    expect_end(LATE_LEADER(""), 1, "agreement_on_leader", VERDICT_INCONCLUSIVE, "until 15.1");
    expect_end(LATE_LEADER("settle = '20s',"), 1, "agreement_on_leader", VERDICT_VIOLATED, NULL);
}

Test (horizon, a_slow_message_counts_for_an_election_below_a_lock_if_its_verdict_is_expected) {
    expect_end(BELOW_A_LOCK("expect = { agreement_on_leader = 'holds' },"), 1,
               "agreement_on_leader", VERDICT_INCONCLUSIVE, "until 15.1");
    expect_end(BELOW_A_LOCK(""), 1, "mutual_exclusion", VERDICT_HOLDS, NULL);
}

#define WITH_SERVER(server, clients)                                                               \
    "return scenario { nodes = 4, run = { mutex.coordinator {}, channel.mailbox {} }, "            \
    "duration = '1s', processes = { process(0, function(p) p:serve() " server " end), " clients    \
    " } }"
#define ECHO "while true do local text, from = p:receive() p:send(from, text) end"
#define ENTRY "p:lock(0) p:send(0, 'x') p:receive() p:unlock(0) "
#define STEADY(node)                                                                               \
    "process(" #node ", function(p) p:serve() while true do " ENTRY                                \
    "p:sleep(exponential('5ms')) end end), "
#define AT_THE_END                                                                                 \
    "process(1, function(p) p:sleep('999ms') " ENTRY "end), "                                      \
    "process(2, function(p) p:sleep('999500us') p:lock(0) p:unlock(0) end)"

Test (horizon, a_server_answers_a_holder_after_the_duration) {
    for (uint64_t seed = 1; seed <= 10; seed++) {
        expect_end(WITH_SERVER(ECHO, STEADY(1) STEADY(2) STEADY(3)), seed, "every_request_granted",
                   VERDICT_HOLDS, NULL);
    }
}

Test (horizon, a_holder_that_needs_a_stopped_process_is_no_violation) {
    expect_end(WITH_SERVER("p:sleep('1000100us') " ECHO, AT_THE_END), 1, "every_request_granted",
               VERDICT_INCONCLUSIVE, "dasim has stopped p1");
    expect_end(WITH_SERVER("while true do p:receive() end", AT_THE_END), 1, "every_request_granted",
               VERDICT_VIOLATED, NULL);
}

#define NEVER_RELEASES(holder, other)                                                              \
    "return scenario { nodes = 3, resources = 2, duration = '1s', run = { mutex.coordinator {}, "  \
    "channel.mailbox {}, channel.shared_memory {} }, processes = { "                               \
    "process(1, function(p) p:lock(0) " holder " end), "                                           \
    "process(2, function(p) p:sleep('10ms') p:lock(0) p:unlock(0) end), "                          \
    "process(0, function(p) p:serve() while true do p:sleep('50ms') " other " end end) } }"

Test (horizon, a_process_that_cannot_help_a_holder_hides_no_violation) {
    static const char *const texts[] = {
        NEVER_RELEASES("p:serve() while true do p:sleep('50ms') end", "p:lock(1) p:unlock(1)"),
        NEVER_RELEASES("p:wait(p:semaphore('s', 0))", "p:lock(1) p:unlock(1)"),
        NEVER_RELEASES("p:receive()", ""),
    };
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        expect_end(texts[i], 1, "every_request_granted", VERDICT_VIOLATED, NULL);
    }
}

Test (horizon, a_holder_that_is_stopped_in_a_loop_that_could_end_is_no_violation) {
    static const char *const texts[] = {
        NEVER_RELEASES("local child = p:fork(function(c) c:sleep('3s') end) while not "
                       "p:wait(child, { timeout = 0 }) do p:sleep('10ms') end p:unlock(0)",
                       ""),
        "return scenario { nodes = 2, run = mutex.coordinator {}, duration = '50ms', processes = { "
        "process(0, function(p) p:lock(0) local done = false p:fork(function(c) c:sleep('60ms') "
        "c:fork(function() end) done = true end) while not done do p:sleep('10ms') end p:unlock(0) "
        "end), process(1, function(p) p:sleep('5ms') p:lock(0) p:unlock(0) end) } }",
        "return scenario { nodes = 3, resources = 2, run = mutex.coordinator {}, duration = '1s', "
        "processes = { process(1, function(p) p:lock(0) while not p:lock(1, { timeout = '10ms' }) "
        "do end p:unlock(1) p:unlock(0) end), process(2, function(p) p:sleep('5ms') p:lock(0) "
        "p:unlock(0) end) }, faults = { delay('GRANT', nth(2), '3s') } }",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        expect_end(texts[i], 1, "every_request_granted", VERDICT_INCONCLUSIVE, "has stopped p1");
    }
}

#define RELAY(more)                                                                                \
    "local a = algorithm { name = 'a', provides = 'c', promises = { 'nodes_agree' }, "             \
    "requests = { GO = {} }, messages = { M = { hops = 0 } }, "                                    \
    "on_boot = function(me) me:agree(1, 'v') end, "                                                \
    "on_request = { GO = function(me) me:send(1, 'M', { hops = 5 }) end }, "                       \
    "on_message = { M = function(me, m) if m.hops == 0 then me:agree(2, 'v') else "                \
    "me:send(m.from, 'M', { hops = m.hops - 1 }) end end } } "                                     \
    "return scenario { nodes = 2, run = a {}, duration = '1s', " more ", "                         \
    "faults = { at('10ms', request(0, 'GO')) } }"

Test (horizon, each_slow_hop_of_a_chain_counts) {
    static const char *const texts[] = {RELAY("links = { latency = '18s' }"),
                                        RELAY("links = { latency = '35s' }"),
                                        RELAY("service_time = '100s'")};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        expect_end(texts[i], 1, "nodes_agree", VERDICT_INCONCLUSIVE, "a message can need until");
    }
}

/* Node 0 sends two messages to the last node, which disagrees when it has both. */
#define TWO_MESSAGES(more)                                                                         \
    "local a = algorithm { name = 'a', provides = 'c', promises = { 'nodes_agree' }, "             \
    "requests = { GO = {} }, messages = { M = 'm' }, state = { got = 0 }, "                        \
    "on_boot = function(me) me:agree(1, 'v') end, on_request = { GO = function(me) "               \
    "me:send(9, 'M') me:send(9, 'M') end }, "                                                      \
    "on_message = { M = function(me) me.got = me.got + 1 me:agree(me.got, 'v') end } } "           \
    "return scenario { nodes = 10, run = a {}, duration = '1s', " more ", "                        \
    "faults = { at(0, request(0, 'GO')) } }"
#define ON_A_LINE "topology = line(), routing = 'shortest', "

Test (horizon, a_message_is_slow_if_all_its_stages_together_are) {
    static const char *const cases[][2] = {
        {TWO_MESSAGES(ON_A_LINE "links = { latency = '10s' }"), "until 90.0 s"},
        {TWO_MESSAGES(ON_A_LINE "links = { bandwidth = '10B/s', header = '100B' }"), "until 100 s"},
        {TWO_MESSAGES("links = { uplink = '10B/s', bandwidth = '10B/s', downlink = '10B/s', "
                      "header = '400B' }"),
         "until 160 s"},
        {TWO_MESSAGES("links = { latency = '100s' }, service_time = '30s'"), "until 160 s"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        expect_end(cases[i][0], 1, "nodes_agree", VERDICT_INCONCLUSIVE, cases[i][1]);
    }
}

Test (horizon, a_slow_message_counts_although_it_is_later_than_estimated) {
    for (uint64_t seed = 1; seed <= 30; seed++) {
        outcome o =
            perform(TWO_MESSAGES(ON_A_LINE "links = { latency = exponential('7s') }"), seed, NULL);
        cr_expect_neq(verdict_of(&o, "nodes_agree")->finding.verdict, VERDICT_HOLDS);
        outcome_clear(&o);
    }
}

Test (horizon, the_advice_names_no_time_that_is_too_early) {
    expect_end(TWO_MESSAGES(ON_A_LINE "links = { latency = '100s' }"), 1, "nodes_agree",
               VERDICT_INCONCLUSIVE, "set a much longer `settle`");
}

Test (horizon, the_advice_does_not_call_a_time_a_duration) {
    expect_end(TWO_MESSAGES(ON_A_LINE "links = { latency = '100s' }"), 1, "nodes_agree",
               VERDICT_INCONCLUSIVE, "is not handled before the time ");
}

Test (horizon, a_waiting_client_hides_no_slow_message) {
    expect_end("return scenario { nodes = 4, duration = '3s', run = mutex.coordinator { election = "
               "election.bully { failure_detector = failure_detector.heartbeat {} } }, "
               "workload = lock_clients { think = '50ms' }, "
               "faults = { at('1s', crash(3)), delay('ELECTION', nth(1), '5min') }, "
               "expect = { agreement_on_leader = 'holds' } }",
               1, "agreement_on_leader", VERDICT_INCONCLUSIVE, "until 301 s");
}

Test (horizon, a_message_that_a_later_link_will_lose_is_not_slow) {
    expect_end(TWO_MESSAGES(ON_A_LINE "links = { latency = '10s', link(2, 3, { loss = '100%' }) }"),
               1, "nodes_agree", VERDICT_HOLDS, NULL);
}

Test (horizon, a_process_that_only_watches_hides_no_violation) {
    expect_end("return scenario { nodes = 3, duration = '1s', run = election.chang_roberts {}, "
               "processes = { process(0, function(p) while true do p:sleep('100ms') p:leader() end "
               "end) }, faults = { at('1ms', crash(2)), at('2ms', elect(0)) } }",
               1, "agreement_on_leader", VERDICT_VIOLATED, NULL);
}

#define SLOW_SECOND_HOP(more)                                                                      \
    "local a = algorithm { name = 'a', provides = 'c', promises = { 'agreement' }, "               \
    "requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } }, "           \
    "messages = { P = 'p', Q = 'q' }, on_request = { PROPOSE = function(me) "                      \
    "me:indicate('DECIDE', { value = 1 }) me:send(1, 'P') end }, on_message = { "                  \
    "P = function(me) me:send(2, 'Q') end, "                                                       \
    "Q = function(me) me:indicate('DECIDE', { value = 2 }) end } } "                               \
    "return scenario { nodes = 3, run = a {}, " more                                               \
    " links = { link(1, 2, { latency = '60s' }) }, "                                               \
    "processes = { process(0, function(p) p:sleep('999500us') "                                    \
    "p:ask('PROPOSE', { value = 1 }) end) } }"

Test (horizon, a_slow_message_that_is_sent_after_the_clients_counts) {
    expect_end(SLOW_SECOND_HOP(""), 1, "agreement", VERDICT_VIOLATED, NULL);
    expect_end(SLOW_SECOND_HOP("duration = '1s',"), 1, "agreement", VERDICT_INCONCLUSIVE,
               "until 61.0 s");
}

/* Node 1 decides when it hears from node 0. `request`: what PROPOSE does. */
#define CONSENSUS(request, more)                                                                   \
    "local function decide(me) if not me.done then me.done = true "                                \
    "me:indicate('DECIDE', { value = 1 }) end end "                                                \
    "local a = algorithm { name = 'a', provides = 'c', promises = { 'termination' }, "             \
    "requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } }, "           \
    "messages = { M = 'm' }, state = { done = false }, on_message = { M = decide }, "              \
    "on_request = { PROPOSE = function(me) " request " end }, " more " } "

#define SENDS_ONCE CONSENSUS("decide(me) me:broadcast('M')", "")
#define ATTEMPTS(pause, more)                                                                      \
    SENDS_ONCE "return scenario { nodes = 2, run = a {}, duration = '1s', " more ", "              \
               "processes = { process(0, function(p) for _ = 1, 20 do "                            \
               "p:ask('PROPOSE', { value = 1 }) p:sleep('" pause "') end end) } }"

Test (horizon, a_process_that_is_stopped_before_its_next_attempt_is_no_violation) {
    expect_end(ATTEMPTS("110ms",
                        "settle = '400s', faults = { at(0, cut(0, 1, { lasts = '1s' })) }"),
               1, "termination", VERDICT_INCONCLUSIVE, "dasim has stopped p1");
    expect_end(ATTEMPTS("1h", "faults = { drop('M', nth(1)) }"), 1, "termination",
               VERDICT_INCONCLUSIVE, "dasim has stopped p1");
}

#define REPEATS "on_timer = { t = function(me) me:broadcast('M') me:arm('t', '100ms') end }"
#define ACTS(action)                                                                               \
    "local n = 0 on({ timer = 't' }, function() n = n + 1 if n == 500 then act(" action            \
    ") end end) " CONSENSUS("decide(me) me:arm('t', '100ms')",                                     \
                            REPEATS) "return scenario { "                                          \
                                     "nodes = 2, run = a {}, duration = '1s', settle = '100s', "   \
                                     "faults = { at(0, cut(0, 1)), "                               \
                                     "at(0, request(0, 'PROPOSE', { value = 1 })) } }"

Test (horizon, a_repair_by_act_after_faults_have_stopped_is_no_violation) {
    expect_end(ACTS("heal()"), 1, "termination", VERDICT_INCONCLUSIVE, "came at 50.0 s");
    expect_end(ACTS("pause(0)"), 1, "termination", VERDICT_VIOLATED, NULL);
    outcome o = perform(ACTS("pause(0)"), 1, NULL);
    cr_expect(strstr(o.result->missed_faults, "did not happen: "), "%s", o.result->missed_faults);
    outcome_clear(&o);
}

#define COUNTS(limit)                                                                              \
    "measure('m', 'x', function() return 1 end) "                                                  \
    "local function tick(me) me.n = math.min(me.n + 1, " limit ") me:arm('t', '100ms') end "       \
    "local a = algorithm { name = 'a', state = { n = 0 }, on_boot = tick, "                        \
    "on_timer = { t = tick } } return scenario { nodes = 1, run = a {}, duration = '1s' }"

Test (horizon, a_remark_says_that_a_longer_run_can_change_a_measure) {
    outcome cut = perform(COUNTS("100"), 1, NULL), whole = perform(COUNTS("3"), 1, NULL);
    cr_expect(strstr(cut.result->remarks, "can have another value"), "%s", cut.result->remarks);
    cr_expect_eq(cut.result->exit_status, 0);
    cr_expect_str_eq(whole.result->remarks, "[]");
    outcome_clear(&cut);
    outcome_clear(&whole);
}

/* The property becomes false when the counter reaches 90, after 9 s. */
#define SILENCE(limit, options, more)                                                              \
    "property('p', 'x', function(run) if run.nodes[0].n >= 90 then return 'no' end end" options    \
    ") "                                                                                           \
    "local function tick(me) me.n = math.min(me.n + 1, " limit ") me:arm('t', '100ms') end "       \
    "local a = algorithm { name = 'a', state = { n = 0 }, on_boot = tick, "                        \
    "on_timer = { t = tick } } return scenario { nodes = 1, run = a {}, duration = '1s', " more    \
    " }"

Test (horizon, a_remark_says_that_a_longer_run_can_violate_a_property_of_the_scenario) {
    static const struct {
        const char *text;
        verdict verdict;
        bool has_remark;
    } cases[] = {
        {SILENCE("100", ", { liveness = true }", ""), VERDICT_HOLDS, true},
        {SILENCE("100", "", ""), VERDICT_HOLDS, true},
        {SILENCE("3", "", ""), VERDICT_HOLDS, false},
        {SILENCE("100", "", "settle = '5s'"), VERDICT_HOLDS, false},
        {SILENCE("100", "", "settle = '60s'"), VERDICT_VIOLATED, false},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i].text, 1, NULL);
        cr_expect_eq(verdict_of(&o, "p")->finding.verdict, cases[i].verdict, "case %zu", i);
        cr_expect_eq(o.result->exit_status, cases[i].verdict == VERDICT_VIOLATED, "case %zu", i);
        cr_expect_eq(strstr(o.result->remarks, "longer run; stopped after 30 rounds") != NULL,
                     cases[i].has_remark, "case %zu: %s", i, o.result->remarks);
        outcome_clear(&o);
    }
}

Test (horizon, endless_crashes_after_the_clients_do_not_fill_the_log_of_raft) {
    expect_end("return scenario { nodes = 3, run = log.raft {}, processes = { process(1, "
               "function(p) p:ask('APPEND', { value = 1 }) end) }, faults = { every('300ms', "
               "crash(random_node(), { lasts = '200ms' })) }, "
               "expect = { reliable_delivery = 'holds' } }",
               1, "reliable_delivery", VERDICT_HOLDS, NULL);
}

#define COLLISIONS(more)                                                                           \
    "return scenario { nodes = 8, run = mutex.ricart_agrawala { request_timeout = '50ms' }, "      \
    "links = { downlink = '10kB/s', queue = '48B' }, " more                                        \
    "workload = lock_clients { think = '5ms', hold = '2ms', entries = 5 } }"

Test (horizon, collisions_that_a_random_latency_can_end_are_no_violation) {
    expect_end(
        "return scenario { nodes = 2, duration = '1s', links = { downlink = '1279B/s', header "
        "= '40B', queue = '100B', latency = normal('5ms', '1ms') }, run = mutex.coordinator "
        "{ request_timeout = '23ms' }, workload = lock_clients { hold = '5ms' } }",
        1, "every_request_granted", VERDICT_INCONCLUSIVE, "the nodes can still change");
}

Test (horizon, collisions_that_a_drift_can_end_are_no_violation) {
    expect_end(COLLISIONS("clocks = { drift = uniform('-50ppm', '50ppm') }, "), 1,
               "every_request_granted", VERDICT_INCONCLUSIVE, "can still change");
    expect_end(COLLISIONS(""), 1, "every_request_granted", VERDICT_VIOLATED, NULL);
}

#define FEW_CLIENTS(faults)                                                                        \
    "return scenario { nodes = 5, run = mutex.coordinator {}, workload = lock_clients { "          \
    "clients = { 1, 2, 3 }, think = '20ms', hold = '5ms', entries = 5 }, faults = { " faults       \
    " } }"
#define OVERLAPPING "every('100ms', crash(4, { lasts = '150ms' })), "

Test (horizon, a_run_waits_for_recoveries_but_not_for_endless_crashes) {
    static const struct {
        const char *text;
        bool waits;
    } cases[] = {
        {FEW_CLIENTS(OVERLAPPING), false},
        {FEW_CLIENTS(OVERLAPPING "at(0, crash(1))"), false},
        {FEW_CLIENTS(OVERLAPPING "at(0, crash(1, { lasts = '2s' }))"), true},
        {FEW_CLIENTS(OVERLAPPING "at(0, crash(1)), at('2s', recover(1))"), true},
        {FEW_CLIENTS("at('50ms', crash(4, { lasts = '10s' }))"), true},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i].text, 1, NULL);
        cr_expect_eq(verdict_of(&o, "mutual_exclusion")->finding.verdict, VERDICT_HOLDS, "%zu", i);
        cr_expect_eq(o.result->ended_at > 1000000000, cases[i].waits, "case %zu", i);
        outcome_clear(&o);
    }
}

#define THREE_ENTRIES(faults)                                                                      \
    "return scenario { nodes = 3, run = mutex.coordinator {}, faults = { " faults " }, "           \
    "workload = lock_clients { clients = { 1 }, think = '10ms', hold = '5ms', entries = 3 } }"
#define CRASHES_AT_EACH_BOOT(node)                                                                 \
    THREE_ENTRIES("at('5ms', crash(" node ", { lasts = '3ms' })), "                                \
                  "when('boot', each(), { from = " node " }, crash(self(), { lasts = '3ms' }))")

Test (horizon, endless_crashes_block_only_a_client_that_has_work_left) {
    outcome o = perform(CRASHES_AT_EACH_BOOT("2"), 1, NULL);
    cr_expect_eq(o.result->exit_status, 0, "%s", o.result->explanation);
    outcome_clear(&o);
    o = perform(CRASHES_AT_EACH_BOOT("1"), 1, NULL);
    cr_expect_eq(o.result->exit_status, 3);
    outcome_clear(&o);
}

#define MEASURES "measure('end_time', 'the end', function() return 1 end) "
#define CLAIMS "property('claim', 'holds', function(run) return run == nil and 'no' or nil end) "

Test (horizon, a_remark_says_that_a_property_has_prolonged_the_run_of_a_measure) {
    static const char *const texts[] = {
        MEASURES CLAIMS THREE_ENTRIES("every('20ms', pause(2, { lasts = '1ms' }))"),
        MEASURES THREE_ENTRIES("every('20ms', pause(2, { lasts = '1ms' }))"),
        MEASURES CLAIMS THREE_ENTRIES("every('20ms', pause(2, { lasts = '1ms' }), { times = 9 })")};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        outcome o = perform(texts[i], 1, NULL);
        cr_expect_eq(o.result->measure_remark != NULL, i == 0, "%s", texts[i]);
        outcome_clear(&o);
    }
}

Test (horizon, duplicates_that_multiply_after_the_clients_do_not_use_up_the_events) {
    outcome o = perform(
        "local function pass(me) me.has = false me:send((me.id + 1) % 3, 'TOKEN') end\n"
        "local a = algorithm { name = 'a', provides = 'mutex', messages = { TOKEN = {} },\n"
        "  state = { has = false, wants = false },\n"
        "  on_boot = function(me) if me.id == 0 then pass(me) end end,\n"
        "  on_request = { ACQUIRE = function(me) me.wants = true end, RELEASE = pass },\n"
        "  on_message = { TOKEN = function(me) if me.has then return end me.has = true\n"
        "    if me.wants then me.wants = false me:indicate('GRANTED') else pass(me) end end } }\n"
        "return scenario { nodes = 3, run = a {}, events = 200000, links = { latency = '10ms',\n"
        "    duplicate = '5%', reorder = { probability = '1%', by = exponential('1s') } },\n"
        "  workload = lock_clients { think = exponential('20ms'), hold = '5ms', entries = 10 } }",
        10, NULL);
    cr_expect_eq(o.result->status, RUN_DONE, "%s", o.result->explanation);
    cr_expect_gt(o.result->events, 20000);
    outcome_clear(&o);
}
