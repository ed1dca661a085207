/* The second phase of a run whose stack provides an election. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

#define SECOND INT64_C(1000000000)

#define BULLY(rest)                                                                                \
    "return scenario { nodes = 4, run = election.bully { timeout = '50ms' }, "                     \
    "links = { latency = '10ms' }, " rest " }"

#define WATCHED(rest)                                                                              \
    "return scenario { nodes = 4, run = election.bully { timeout = '50ms', "                       \
    "failure_detector = failure_detector.heartbeat {} }, links = { latency = '10ms' }, " rest " }"

static verdict agreement_in(const outcome *o)
{
    return verdict_of(o, "agreement_on_leader")->finding.verdict;
}

Test (settle, a_run_waits_for_an_election_in_progress) {
    outcome o = perform(BULLY("duration = '1s', faults = { at('900ms', crash(3)), "
                              "at('999ms', elect(0)) }"),
                        1, NULL);
    cr_expect(o.result->settled);
    cr_expect_eq(agreement_in(&o), VERDICT_HOLDS);
    cr_expect_eq(o.result->ended_at, SECOND + 69 * 1000000,
                 "the run ends when the election has ended");
    cr_expect_eq(o.result->exit_status, 0);
    outcome_clear(&o);
}

/* In each of these runs, a longer `settle` shows that all requests are granted. */
Test (settle, a_short_one_violates_nothing_that_would_still_happen) {
    static const char *const cases[] = {
        /* A client begins to hold the resource after some rounds. */
        "nodes = 4, run = mutex.coordinator {}, duration = '10ms', settle = '%s', "
        "workload = lock_clients { clients = { 1, 2, 3 }, hold = '20ms' }",
        /* The release is only a moment away. */
        "nodes = 2, run = mutex.coordinator {}, duration = '50ms', settle = '%s', "
        "workload = lock_clients { hold = '50100us' }, links = { latency = '10us' }",
        /* Requests wait at a busy node. */
        "nodes = 30, run = mutex.ricart_agrawala {}, duration = '1ms', settle = '%s', "
        "workload = lock_clients { hold = '1ms' }, service_time = '1ms', links = { latency = 0 }"};
    static const char *const short_ones[] = {"30ms", "0ms", "10ms"};
    for (size_t i = 0; i < 2 * G_N_ELEMENTS(cases); i++) {
        bool is_short = i % 2;
        char **parts = g_strsplit(cases[i / 2], "%s", 2);
        char *text = g_strconcat("return scenario { ", parts[0],
                                 is_short ? short_ones[i / 2] : "9s", parts[1], " }", NULL);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict,
                     is_short ? VERDICT_INCONCLUSIVE : VERDICT_HOLDS, "%s", text);
        outcome_clear(&o);
        g_free(text);
        g_strfreev(parts);
    }
}

Test (settle, it_waits_for_all_messages_that_wait_at_a_slow_node) {
    static const char *const slow[] = {"slow(1, '1ms')", "disk(1, { slow = '1ms' })"};
    for (size_t i = 0; i < G_N_ELEMENTS(slow); i++) {
        char *text = g_strdup_printf(
            "local a = algorithm { name = 'a', provides = 'a', requests = { GO = {} }, "
            "indications = { GOT = {} }, messages = { M = 'm' }, stable = { n = 0 }, "
            "on_request = { GO = function(me) for i = 1, 200 do me:send(1, 'M') end end }, "
            "on_message = { M = function(me) me:sync() me:indicate('GOT') end } } "
            "property('all', 'all arrive', function(run) "
            "if #run.GOT < 200 then return 'no' end end) "
            "return scenario { nodes = 2, run = a {}, duration = '5ms', "
            "faults = { at('0ms', %s, request(0, 'GO')) } }",
            slow[i]);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(verdict_of(&o, "all")->finding.verdict, VERDICT_HOLDS, "%s", slow[i]);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (settle, a_short_one_does_not_blame_an_election_for_the_service_time) {
    outcome o = perform("return scenario { nodes = 4, run = election.chang_roberts {}, "
                        "duration = '1s', service_time = '3s', "
                        "faults = { at('0ms', elect(any())) } }",
                        1, NULL);
    cr_expect_eq(agreement_in(&o), VERDICT_INCONCLUSIVE);
    outcome_clear(&o);
}

static void expect_accesses(const char *parameters, const char *keys, verdict expected)
{
    char *text =
        g_strdup_printf("return scenario { run = memory.replicated { log = log.raft { %s } }, "
                        "workload = memory_clients { accesses = 3, writes = '50%%' }, %s }",
                        parameters, keys);
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(verdict_of(&o, "every_access_completed")->finding.verdict, expected, "%s", text);
    outcome_clear(&o);
    g_free(text);
}

Test (settle, random_elections_are_no_violation_while_the_next_one_can_succeed) {
#define FIVE(rest) "nodes = 5, links = { latency = '10ms' }, " rest
    expect_accesses("spread = '3ms'", FIVE(""), VERDICT_INCONCLUSIVE);
    expect_accesses("spread = '3ms'", FIVE("settle = '60s'"), VERDICT_HOLDS);
    expect_accesses("spread = '1us'", FIVE("faults = { at(0, crash(0)) }"), VERDICT_INCONCLUSIVE);
    expect_accesses("spread = 0", FIVE(""), VERDICT_VIOLATED);
    expect_accesses("", FIVE("faults = { at(0, crash(0), crash(1), crash(2)) }"), VERDICT_VIOLATED);
    expect_accesses("", FIVE("faults = { at(0, partition({ 0, 1 }, { 2, 3, 4 })) }"),
                    VERDICT_VIOLATED);
    expect_accesses("", "nodes = 3, links = { latency = '400ms' }", VERDICT_VIOLATED);
}

Test (settle, an_answer_in_a_growing_queue_is_not_missing_for_ever) {
    outcome o = perform(
        "return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '10ms' }, "
        "service_time = '50ms', workload = lock_clients { hold = '1ms', entries = 9 }, "
        "settle = '1s' }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_INCONCLUSIVE);
    cr_expect(strstr(o.result->explanation, "a node is overloaded"), "%s", o.result->explanation);
    outcome_clear(&o);
}

/* Correct algorithms that are still at work when `settle` ends. */
Test (settle, a_short_one_violates_nothing_that_is_only_slow) {
    static const char *const cases[] = {
        /* clients continue after rounds in which nothing seemed to happen */
        "return scenario { nodes = 20, duration = '2s', run = mutex.coordinator {}, "
        "workload = lock_clients { think = '1ms', hold = uniform(0, '6s') }, "
        "links = { latency = uniform(0, '40ms'), uplink = '1kB/s' }, routing = 'shortest', "
        "topology = line() }",
        /* a client has collected its resources, and still holds them */
        "return scenario { nodes = 20, duration = '100ms', resources = 3, run = mutex.raymond {}, "
        "workload = lock_clients { think = '10us', hold = '7s', together = 3, ordered = true }, "
        "links = { fifo = true, latency = uniform(0, '2ms') } }",
        /* an election needs several tours, and each message several links */
        "return scenario { nodes = 50, duration = '2s', run = election.chang_roberts {}, "
        "links = { latency = '60ms' }, routing = 'shortest', topology = star(), "
        "faults = { at(0, elect(0)) } }",
        "return scenario { nodes = 50, duration = '2s', run = election.chang_roberts {}, "
        "links = { latency = exponential('150ms') }, faults = { at(0, elect(0)) } }"};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        for (uint64_t seed = 1; seed <= 5; seed++) {
            outcome o = perform(cases[i], seed, NULL);
            cr_expect_neq(o.result->exit_status, 1, "seed %d: %s", (int)seed, cases[i]);
            outcome_clear(&o);
        }
    }
}

Test (settle, a_short_one_does_not_call_a_process_stuck_whose_answer_is_near) {
    outcome o = perform("return scenario { nodes = 4, run = election.chang_roberts {}, "
                        "duration = '20ms', settle = '0ms', links = { latency = '5ms' }, "
                        "processes = { process(1, function(p) p:sleep('1us') p:elect() end) } }",
                        1, NULL);
    cr_expect_eq(verdict_of(&o, "every_process_ends")->finding.verdict, VERDICT_INCONCLUSIVE);
    outcome_clear(&o);
}

Test (settle, the_messages_of_another_election_explain_nothing) {
    outcome o = perform("return scenario { nodes = 3, duration = '1s', run = { "
                        "election.chang_roberts {}, memory.replicated { log = log.raft {} } }, "
                        "faults = { at('0ms', cut(1, 0), cut(0, 1)) } }",
                        1, NULL);
    const char *reason = verdict_of(&o, "agreement_on_leader")->finding.reason;
    cr_expect(g_str_has_prefix(reason, "no node names a leader"), "%s", reason);
    outcome_clear(&o);
}

Test (settle, faults_end_and_the_network_heals) {
    outcome o = perform(WATCHED("duration = '2s', faults = { at('1s', partition({ 0, 1, 2 }, "
                                "{ 3 })), every('700ms', crash(0, { lasts = '1ms' })) }, "
                                "expect = { agreement_on_leader = 'violated' }"),
                        1, NULL);
    cr_expect_eq(agreement_in(&o), VERDICT_VIOLATED,
                 "the other nodes do not learn that node 3 is up");
    cr_expect_eq(o.result->faults, 3, "%d", (int)o.result->faults);
    cr_expect_eq(o.result->ended_at, 12 * SECOND);
    outcome_clear(&o);
}

Test (settle, with_heartbeats_it_ends_after_ten_seconds_or_the_duration) {
    static const struct {
        const char *rest;
        int64_t end;
    } cases[] = {{"duration = '1s'", 11},
                 {"duration = '30s'", 60},
                 {"duration = '1s', settle = '2s'", 3}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf(WATCHED("%s"), cases[i].rest);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(o.result->ended_at, cases[i].end * SECOND, "%s", cases[i].rest);
        cr_expect_eq(o.result->exit_status, 0);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (settle, a_run_without_events_ends_immediately) {
    outcome o = perform(BULLY("duration = '1h'"), 1, NULL);
    cr_expect_eq(o.result->ended_at, 0);
    cr_expect_eq(agreement_in(&o), VERDICT_HOLDS);
    outcome_clear(&o);
}

Test (settle, observers_do_not_change_the_end_of_the_run) {
    static const char *const texts[] =
        {BULLY("duration = '1s', faults = { at('900ms', crash(3)), at('999ms', elect(0)) }"),
         WATCHED("duration = '2s', faults = { at('1s', crash(3)) }")};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        run_options bare = {0};
        bare.without_results = true;
        outcome observed = perform(texts[i], 1, NULL), unobserved = perform(texts[i], 1, &bare);
        cr_expect_eq(observed.result->ended_at, unobserved.result->ended_at);
        cr_expect(memcmp(&observed.result->digest, &unobserved.result->digest,
                         sizeof(digest_value)) == 0);
        outcome_clear(&observed);
        outcome_clear(&unobserved);
    }
}

Test (settle, without_an_election_there_is_no_second_phase) {
    outcome o = perform("return scenario { nodes = 3, run = failure_detector.heartbeat {}, "
                        "duration = '1s' }",
                        1, NULL);
    cr_expect_not(o.result->settled);
    cr_expect_eq(o.result->ended_at, SECOND);
    outcome_clear(&o);
}

/* A broadcast over reliable links; its client ends immediately. `extra`: more of the algorithm. */
#define BROADCAST(extra, rest)                                                                     \
    "local b = algorithm { name = 'b', provides = 'broadcast', "                                   \
    "promises = { 'reliable_delivery' }, requests = { BROADCAST = { value = 0 } }, "               \
    "indications = { DELIVER = { value = 0 } }, messages = { M = { '{value}', value = 0 } }, "     \
    "on_request = { BROADCAST = function(me, m) me:send(all(), 'M', { value = m.value }) end }, "  \
    "on_message = { M = function(me, m) me:indicate('DELIVER', { value = m.value }) end }, " extra \
    "}\n"                                                                                          \
    "return scenario { nodes = 3, run = b {}, links = { latency = '10ms' }, processes = { "        \
    "process(0, function(p) p:ask('BROADCAST', { value = 5 }) end) }, " rest "}"

Test (settle, nor_does_it_while_a_failure_detector_can_still_notice_a_fault) {
    outcome o = perform("return scenario { nodes = 3, duration = '200ms', settle = '10ms', "
                        "run = election.bully { timeout = '10ms', terms = true, failure_detector = "
                        "failure_detector.heartbeat { interval = '30ms', timeout = '70ms' } }, "
                        "faults = { at('115ms', slow(2, '20ms', { lasts = '100ms' })) } }",
                        1, NULL);
    cr_expect_eq(agreement_in(&o), VERDICT_INCONCLUSIVE);
    outcome_clear(&o);
}

Test (settle, a_leader_that_is_lost_again_and_again_does_not_hold_after_a_short_one) {
    outcome o = perform("return scenario { nodes = 3, duration = '3s', settle = '500ms', "
                        "run = election.chang_roberts { patience = '100ms', failure_detector = "
                        "failure_detector.heartbeat { interval = '300ms', timeout = '200ms' } }, "
                        "faults = { at(0, elect(any())) } }",
                        1, NULL);
    cr_expect_eq(agreement_in(&o), VERDICT_INCONCLUSIVE);
    outcome_clear(&o);
}

#define BEATS                                                                                      \
    "on_boot = function(me) me:arm('beat', '1ms') end, "                                           \
    "on_timer = { beat = function(me) me:arm('beat', '1ms') end }, "

/* Properties that are about more than clients are judged when their messages have arrived. */
Test (settle, a_run_goes_on_after_its_clients_if_a_property_needs_it) {
    static const struct {
        const char *text;
        verdict expected;
        int64_t end; /* ms; -1: any */
    } cases[] = {
        {BROADCAST("", ""), VERDICT_HOLDS, 10},
        {BROADCAST("", "duration = '1s'"), VERDICT_HOLDS, 10},
        {BROADCAST("", "duration = '1ms'"), VERDICT_HOLDS, 10},
        {BROADCAST("", "duration = '1ms', settle = '5ms'"), VERDICT_INCONCLUSIVE, 6},
        /* faults that are planned after the end of the client */
        {BROADCAST("", "faults = { at('5ms', cut(0, 2)) }"), VERDICT_VIOLATED, 10},
        {BROADCAST("", "faults = { drop('M', nth(2)) }"), VERDICT_VIOLATED, 10},
        {BROADCAST("", "faults = { when('M', nth(1), cut(0, any())) }, shuffle_ties = true"),
         VERDICT_VIOLATED, 10},
        /* timers that repeat for ever */
        {BROADCAST(BEATS, ""), VERDICT_HOLDS, -1},
        {BROADCAST(BEATS, "faults = { drop('M', nth(2)) }"), VERDICT_VIOLATED, -1},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i].text, 1, NULL);
        cr_expect_eq(verdict_of(&o, "reliable_delivery")->finding.verdict, cases[i].expected, "%s",
                     cases[i].text);
        cr_expect(cases[i].end < 0 || o.result->ended_at / 1000000 == cases[i].end, "%d ns: %s",
                  (int)o.result->ended_at, cases[i].text);
        cr_expect_lt(o.result->ended_at, 2 * SECOND);
        outcome_clear(&o);
    }
}

Test (settle, the_reason_names_the_tours_through_all_nodes_that_need_more_time) {
    outcome o = perform("property('never', 'it comes', function() return 'no' end)\n"
                        "return scenario { nodes = 150, duration = '1s', settle = '60s',\n"
                        "links = { latency = '300ms' }, run = algorithm { name = 'a',\n"
                        "  messages = { M = {} }, state = { got = 0 },\n"
                        "  on_boot = function(me) if me.id == 0 then me:arm('t', 0) end end,\n"
                        "  on_timer = { t = function(me) me:send(1, 'M') me:arm('t', '1s') end },\n"
                        "  on_message = { M = function(me) me.got = me.got + 1 end } } {} }",
                        1, NULL);
    cr_expect_str_eq(o.result->explanation,
                     "`settle` = 60.0 s is too short: dasim allows 45.0 s for a tour of a message "
                     "through all nodes, and waits for 2 such tours");
    outcome_clear(&o);
}

/* What is still to come at the end of `settle` can change the verdict. */
Test (settle, a_run_that_is_too_short_for_its_delays_is_inconclusive) {
    static const char *const short_runs[] = {
        "links = { latency = '300s' }, run = mutex.coordinator {}",
        "links = { latency = '40s' }, run = mutex.coordinator {}", /* a request and its grant */
    };
    for (size_t i = 0; i < G_N_ELEMENTS(short_runs); i++) {
        char *text = g_strdup_printf("return scenario { nodes = 3, duration = '1s', workload = "
                                     "lock_clients { clients = { 1 }, entries = 1 }, %s }",
                                     short_runs[i]);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_INCONCLUSIVE,
                     "%s", text);
        cr_expect_eq(o.result->exit_status, 3);
        cr_expect_not_null(strstr(o.result->explanation, "is too short for what is still pending"));
        outcome_clear(&o);
        g_free(text);
    }
    outcome o = perform("return scenario { nodes = 3, duration = '1s', run = mutex.coordinator {}, "
                        "workload = lock_clients { clients = { 1, 2 }, hold = '100s' } }",
                        1, NULL);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_INCONCLUSIVE,
                 "the holder will still release the resource");
    outcome_clear(&o);
}

#define LOST_TOKEN(settle)                                                                         \
    "return scenario { nodes = 2, duration = '100ms', settle = '" settle                           \
    "', links = { latency = '1ms' }, "                                                             \
    "run = mutex.token_ring { acknowledge = '10ms', regenerate = '200ms', recall = true, "         \
    "silence = '300ms', fencing = true }, faults = { at('44ms', partition({ 1 })) }, "             \
    "workload = lock_clients { think = '8ms', hold = '3ms', entries = 6 } }"
#define LOST_GRANTS(which)                                                                         \
    "return scenario { nodes = 2, run = mutex.coordinator { request_timeout = '100ms' }, "         \
    "workload = lock_clients { clients = { 1 }, entries = 1 }, faults = { drop('GRANT', " which    \
    ") } }"

Test (settle, a_wait_that_a_longer_run_would_end_is_no_violation) {
    static const struct {
        const char *text;
        bool is_violated;
        int status;
    } cases[] = {
        {LOST_TOKEN("100ms"), false, 3},
        {LOST_GRANTS("nth(1, 100000)"), false, 3},
        {LOST_GRANTS("each()"), true, 1},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i].text, 1, NULL);
        verdict found = verdict_of(&o, "every_request_granted")->finding.verdict;
        cr_expect_eq(found == VERDICT_VIOLATED, cases[i].is_violated, "%s", cases[i].text);
        cr_expect_eq(o.result->exit_status, cases[i].status, "%s", cases[i].text);
        outcome_clear(&o);
    }
}

Test (settle, a_permanent_fault_that_blocks_clients_is_a_violation) {
    static const char *const actions[] = {"crash(0)", "pause(0)", "cut(any(), 0)",
                                          "partition({ 0 }, { 1, 2 })",
                                          "set_links({ loss = '100%' })"};
    for (size_t i = 0; i < 2 * G_N_ELEMENTS(actions); i++) {
        const char *action_text = actions[i / 2];
        char *text = g_strdup_printf(
            "return scenario { nodes = 3, run = mutex.coordinator { coordinator = 0, "
            "request_timeout = '20ms' }, faults = { at('5ms', %s) }, %s workload = lock_clients { "
            "clients = { 1, 2 }, hold = '10ms', think = '5ms', entries = 100 } }",
            action_text, i % 2 ? "duration = '1s'," : "");
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_VIOLATED,
                     "%s", text);
        outcome_clear(&o);
        g_free(text);
    }
}

/* Nobody is left after the crash, but the recovery at the same time gives new work. */
Test (settle, a_recovery_at_the_time_of_the_crash_takes_place) {
    outcome o =
        perform("return scenario { nodes = 1, run = channel.mailbox {}, processes = { "
                "process(0, { on_recover = true }, function(p) for _ = 1, 3 do "
                "p:sleep('10ms') end end) }, faults = { at('15ms', crash(0), recover(0)) } }",
                1, NULL);
    cr_expect_eq(o.result->ended_at / 1000000, 45, "the process starts again");
    outcome_clear(&o);
}

/* Timers repeat for ever. `tick` is called for each of them, and can decide. */
#define TICKS(tick, rest)                                                                          \
    "local a = algorithm { name = 'a', provides = 'c', promises = { 'termination' }, "             \
    "requests = { PROPOSE = {} }, indications = { DECIDE = {} }, state = { n = 0 }, "              \
    "on_request = { PROPOSE = function(me) me:arm('tick', '1ms') end }, "                          \
    "on_timer = { tick = function(me) me:arm('tick', '1ms') "                                      \
    "local function decide_if(is) if is then me:indicate('DECIDE') end end " tick " end } }\n"     \
    "return scenario { nodes = 1, run = a {}, duration = '2ms', "                                  \
    "faults = { at('1ms', request(0, 'PROPOSE')) }, " rest " }"

#define COUNTS "me.n = me.n + 1 decide_if(me.n == 60)"

Test (settle, a_run_that_dasim_has_cut_shows_a_violation_only_if_it_repeats_itself) {
    static const struct {
        const char *text;
        verdict expected;
    } cases[] = {
        {TICKS(COUNTS, ""), VERDICT_INCONCLUSIVE},
        {TICKS(COUNTS, "settle = '100ms'"), VERDICT_HOLDS},
        {TICKS(COUNTS, "settle = '50ms'"), VERDICT_VIOLATED},
        {TICKS("decide_if(me:clock() > 60 * ms)", ""), VERDICT_INCONCLUSIVE},
        {TICKS("decide_if(me:random(1000000) == 1)", ""), VERDICT_INCONCLUSIVE},
        {TICKS("me.n = (me.n + 1) % 3", ""), VERDICT_VIOLATED},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i].text, 1, NULL);
        cr_expect_eq(verdict_of(&o, "termination")->finding.verdict, cases[i].expected, "%s",
                     cases[i].text);
        outcome_clear(&o);
    }
}

/* Node 0 names itself for 1 ms after each 100 ms, until it has done so `times` times. */
#define FLAPS(times, then)                                                                         \
    "local a = algorithm { name = 'a', provides = 'election', state = { n = 0 }, "                 \
    "on_request = { ELECT = function() end }, on_boot = function(me) me:arm('right', '1ms') end, " \
    "on_timer = { right = function(me) me:indicate('LEADER', { leader = 1 }) me.n = me.n + 1 "     \
    "if me.n <= " times " then me:arm('wrong', '100ms') else " then " end end, "                   \
    "wrong = function(me) me:indicate('LEADER', { leader = 0 }) me:arm('right', '1ms') end } }\n"  \
    "return scenario { nodes = 2, run = a {}, duration = '10ms', settle = '2s' }"

Test (settle, a_leader_must_last) {
    static const struct {
        const char *text;
        verdict expected;
    } cases[] = {
        {FLAPS("1000", ""), VERDICT_VIOLATED},
        {FLAPS("5", ""), VERDICT_HOLDS}, /* no events are left */
        {FLAPS("5", "me:arm('right', '100ms')"), VERDICT_HOLDS},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i].text, 1, NULL);
        cr_expect_eq(agreement_in(&o), cases[i].expected, "%s", cases[i].text);
        outcome_clear(&o);
    }
}

/* Both components give up after 200 s, which is longer than the usual second phase. */
Test (settle, the_usual_one_is_long_enough_for_all_repetitions_of_a_message) {
    static const char *const cases[] = {
        "return scenario { nodes = 3, run = mutex.token_ring { acknowledge = '1s', retries = 200 },"
        "duration = '1s', workload = lock_clients { think = '5ms', entries = 1 }, "
        "faults = { at('1ms', crash(2)) } }",
        "return scenario { nodes = 3, "
        "run = memory.write_invalidate { retransmit = '1s', give_up_after = 200 }, "
        "workload = programs { [1] = { read(0) }, [2] = { wait('20ms'), write(0, 1) } }, "
        "faults = { at('10ms', crash(1)) } }"};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i], 1, NULL);
        cr_expect_eq(o.result->exit_status, 0, "%s", cases[i]);
        outcome_clear(&o);
    }
}

Test (settle, no_election_can_succeed_through_a_node_that_is_down) {
    outcome o =
        perform("return scenario { nodes = 5, run = memory.replicated { log = log.raft {} }, "
                "topology = star(), routing = 'shortest', faults = { at('1s', crash(0)) }, "
                "duration = '2s', workload = memory_clients { think = '100ms' } }",
                1, NULL);
    cr_expect_eq(verdict_of(&o, "every_access_completed")->finding.verdict, VERDICT_VIOLATED);
    outcome_clear(&o);
}

/* Node 0 repeats its message until all others have stored it and decided. */
static void expect_termination(const char *faults_text, verdict expected)
{
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', provides = 'c', promises = { 'termination' }, "
        "requests = { PROPOSE = {} }, indications = { DECIDE = {} }, messages = { M = 'm' }, "
        "stable = { x = 0 }, state = { done = false }, "
        "on_request = { PROPOSE = function(me) me:indicate('DECIDE') me:arm('t', '10ms') end }, "
        "on_timer = { t = function(me) me:broadcast('M') me:arm('t', '10ms') end }, "
        "on_message = { M = function(me) if not me.done and me:sync() then me.done = true "
        "me:indicate('DECIDE') end end } }\n"
        "return scenario { nodes = 4, run = a {}, duration = '50ms', settle = '500ms', "
        "faults = { at(0, request(0, 'PROPOSE')), %s } }",
        faults_text);
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(verdict_of(&o, "termination")->finding.verdict, expected, "%s", faults_text);
    outcome_clear(&o);
    g_free(text);
}

#define BURST(rest) "at(0, set_links { burst = { enter = '100%', " rest " })"

Test (settle, a_loss_that_is_certain_and_has_no_end_stays) {
    expect_termination("drop('M', each(), { to = 3 })", VERDICT_VIOLATED);
    expect_termination("drop('M', nth(1, 1000))", VERDICT_HOLDS);
    expect_termination("at(0, set_links { corrupt = '100%' })", VERDICT_VIOLATED);
    expect_termination(BURST("leave = 0, loss = '100%' }"), VERDICT_VIOLATED);
    expect_termination(BURST("leave = '1%', loss = '100%' }"), VERDICT_HOLDS);
    expect_termination(BURST("leave = '1%', loss = '99%' }, loss = '99%'"), VERDICT_HOLDS);
}

Test (settle, a_burst_neither_interrupts_nor_ends_a_total_loss) {
    expect_termination(BURST("leave = '1%', loss = '99%' }, loss = '100%'"), VERDICT_VIOLATED);
    expect_termination(BURST("leave = '1%', loss = 0 }, loss = '100%'"), VERDICT_VIOLATED);
}

#define PAUSED "at(0, pause(1), pause(2), pause(3)), "
#define CUT "at(0, cut(0, any())), "

Test (settle, each_planned_repair_happens_when_faults_stop) {
    expect_termination(PAUSED "every('1s', resume(random_node()), { times = 3 })", VERDICT_HOLDS);
    expect_termination(PAUSED "every('1s', resume(random_node()), { times = 2 })",
                       VERDICT_VIOLATED);
    expect_termination(PAUSED "every('1s', resume(random_node()), { until_ = '2s' })",
                       VERDICT_VIOLATED);
    expect_termination(PAUSED "every('1s', resume(1))", VERDICT_VIOLATED);
    expect_termination(CUT "every('1s', mend(0, random_node()))", VERDICT_HOLDS);
    expect_termination("at(0, set_links { loss = '100%' }), at('2s', set_links { loss = 0 })",
                       VERDICT_HOLDS);
    expect_termination("at(0, disk(1, { full = true })), at('2s', disk(1, {}))", VERDICT_HOLDS);
    expect_termination("at(0, disk(1, { full = true })), at('2s', disk(2, {}))", VERDICT_VIOLATED);
}

Test (settle, a_fault_that_a_later_action_can_end_is_not_permanent) {
    expect_termination(CUT "at('2s', call(function() act(heal()) end))", VERDICT_INCONCLUSIVE);
    expect_termination(CUT "at('2s', call(function() end))", VERDICT_VIOLATED);
    expect_termination(CUT "at(0, pause(1, { lasts = '2s' })), when('resume', heal())",
                       VERDICT_INCONCLUSIVE);
    expect_termination("at(0, partition { 1 }), at('2s', partition { 2 })", VERDICT_INCONCLUSIVE);
    expect_termination("at(0, pause(1)), at('2s', crash(1, { lasts = '1ms' }))",
                       VERDICT_INCONCLUSIVE);
}

#define LATE CUT "at('2s', pause(1)), "

Test (settle, a_fault_after_the_duration_can_trigger_a_repair) {
    expect_termination(LATE "when('pause', heal())", VERDICT_INCONCLUSIVE);
    expect_termination(LATE "when('pause', resume(1)), when('resume', heal())",
                       VERDICT_INCONCLUSIVE);
    expect_termination(LATE "on('pause', function() act(heal()) end)", VERDICT_INCONCLUSIVE);
    expect_termination(CUT "when('timer', nth(900), pause(1)), when('pause', heal())",
                       VERDICT_INCONCLUSIVE);
    expect_termination(LATE "when('pause', resume(1))", VERDICT_VIOLATED);
    expect_termination(LATE "when('boot', heal())", VERDICT_VIOLATED); /* it has happened */
    expect_termination(CUT "at('2s', call(function() end)), when('pause', heal())",
                       VERDICT_VIOLATED);
}

Test (settle, last_ignores_a_fault_that_did_not_happen) {
    expect_termination("at(0, pause(1)), at('1ms', recover(2)), at('2ms', resume(last()))",
                       VERDICT_HOLDS);
}

Test (settle, last_is_unknown_after_a_fault_that_was_left_out) {
    expect_termination("at(0, pause(1)), at('2s', pause(2)), at('3s', resume(last()))",
                       VERDICT_INCONCLUSIVE);
    expect_termination("at(0, pause(1), pause(2, { lasts = '1ms' })), "
                       "at('2s', slow(1, '1ms', { lasts = '1ms' }), resume(last()))",
                       VERDICT_INCONCLUSIVE);
    expect_termination("at(0, pause(1)), at('2s', resume(last()), pause(2))", VERDICT_HOLDS);
}

Test (settle, a_later_change_of_the_timing_can_be_a_repair) {
#define FULL "at(0, set_links { uplink = '1kB/s', header = '100B', queue = '0B' }), "
    expect_termination(FULL, VERDICT_VIOLATED);
    expect_termination(FULL "at('2s', set_links { queue = '1MB' })", VERDICT_INCONCLUSIVE);
    expect_termination(FULL "at('2s', set_links({ queue = '1MB' }, { lasts = '1s' }))",
                       VERDICT_VIOLATED);
    expect_termination(FULL "at('2s', set_links { loss = '1%' })", VERDICT_VIOLATED);
}

static void expect_early_end(const char *faults_text, const char *rest)
{
    char *text = g_strdup_printf(
        "local long = { lasts = '30s' } return scenario { nodes = 4, "
        "run = mutex.coordinator {}, workload = lock_clients { entries = 1 }, faults = { %s, %s }",
        faults_text, rest);
    outcome o = perform(text, 1, NULL);
    cr_expect_lt(o.result->ended_at, 2000000000, "%s", text);
    outcome_clear(&o);
    g_free(text);
}

Test (settle, an_end_that_is_no_longer_needed_does_not_prolong_a_run) {
    static const char *const cases[] = {
        "at(0, pause(1, long), crash(1))",
        "at(0, pause(1, long), resume(1))",
        "at(0, pause(1, long), pause(1))",
        "at(0, crash(1, long), recover(1), crash(1, { lasts = '1s' }))",
        "at(0, slow(1, '1ms', long), slow(1, '2ms'))",
        "at(0, disk(1, { full = true, lasts = '30s' }), disk(1, {}))",
        "at(0, cut(1, 2, long), heal())",
        "at(0, cut(1, any(), long), mend(1, 2), mend(1, any()))",
        "at(0, partition({ 1 }, long), heal())",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        expect_early_end(cases[i], "at(0, crash(2)) }");
        expect_early_end(cases[i], "drop('GRANT', nth(1)) }");
    }
    expect_early_end("at('30s', crash(1))", "drop('GRANT', nth(1)) }, duration = '1s'");
    expect_early_end("at(0, pause(1, long))", "drop('GRANT', nth(1)) }, duration = '1s'");
}

Test (settle, timeouts_can_follow_each_other) {
#define TWO_LEASES(more)                                                                           \
    "return scenario { nodes = 4, duration = '1s', run = mutex.coordinator { request_timeout = "   \
    "'1s', lease = '30s', epochs = true }, workload = lock_clients { clients = { 1, 2, 3 }, "      \
    "hold = '10ms' }, faults = { at('5ms', crash(1), crash(2)) }" more " }"
    static const struct {
        const char *text, *property;
        verdict expected;
    } cases[] = {
        {TWO_LEASES(""), "every_request_granted", VERDICT_HOLDS},
        {TWO_LEASES(", settle = '61s'"), "every_request_granted", VERDICT_INCONCLUSIVE},
        {"return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '1s', lease = "
         "'30s', epochs = true, election = election.bully { timeout = '30s', terms = true } }, "
         "workload = lock_clients { hold = '10ms', entries = 100 }, "
         "faults = { at('900ms', crash(2)) } }",
         "every_request_granted", VERDICT_HOLDS},
        {"return scenario { nodes = 3, duration = '1s', settle = '220ms', run = election.bully { "
         "failure_detector = failure_detector.heartbeat {} }, faults = { at('999ms', crash(2)) } }",
         "agreement_on_leader", VERDICT_INCONCLUSIVE},
        /* The election is called only after the fourth timeout of a request. */
        {"return scenario { nodes = 3, duration = '5s', run = mutex.coordinator { request_timeout "
         "= "
         "'5s', election = election.chang_roberts {} }, workload = lock_clients { entries = 2 } }",
         "every_request_granted", VERDICT_HOLDS},
        {"return scenario { nodes = 3, duration = '5s', settle = '20s', run = election.bully { "
         "failure_detector = failure_detector.heartbeat { interval = '1s', timeout = '30s' } }, "
         "faults = { at('1ms', elect(0)), at('2s', partition { 2 })} }",
         "agreement_on_leader", VERDICT_INCONCLUSIVE},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i].text, 1, NULL);
        cr_expect_eq(verdict_of(&o, cases[i].property)->finding.verdict, cases[i].expected, "%s",
                     cases[i].text);
        outcome_clear(&o);
    }
}

/* The ELECTIONs of nodes 0 and 1 are lost. Node 1 declares itself leader at 161 ms. */
#define LOST_ELECTIONS(settle)                                                                     \
    "return scenario { nodes = 5, duration = '100ms', settle = '" settle "', run = "               \
    "election.bully { failure_detector = failure_detector.heartbeat { "                            \
    "interval = '5ms', timeout = '20ms' } }, "                                                     \
    "faults = { at('42ms', partition({ 0, 1 }, { 2, 3, 4 }, { lasts = '48ms' })) } }"

Test (settle, an_agreement_does_not_hold_while_a_timer_of_the_election_is_pending) {
    outcome cut = perform(LOST_ELECTIONS("50ms"), 1, NULL);
    outcome longer = perform(LOST_ELECTIONS("1s"), 1, NULL);
    cr_expect_eq(agreement_in(&cut), VERDICT_INCONCLUSIVE);
    cr_expect_eq(verdict_of(&cut, "one_leader_per_term")->finding.verdict, VERDICT_INCONCLUSIVE);
    cr_expect_str_eq(
        cut.result->explanation,
        "`settle` = 50.0 ms is too short for a timer of the election, or for the slowest messages");
    cr_expect_eq(agreement_in(&longer), VERDICT_VIOLATED);
    outcome_clear(&cut);
    outcome_clear(&longer);
}

/* With a delay of 50 ms, each grant comes too late. */
static void expect_grants(const char *latency, const char *list, verdict wanted)
{
    char *text = g_strdup_printf(
        "local function later(a) return call(function() act(a) end) end "
        "local slower, faster = set_links { latency = '50ms' }, set_links { latency = '1ms' } "
        "return scenario { nodes = 2, links = { latency = '%s' }, duration = '200ms', "
        "run = mutex.coordinator { lease = '30ms', request_timeout = '20ms' }, "
        "workload = lock_clients { clients = { 1 }, think = '10ms' }, faults = { %s } }",
        latency, list);
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, wanted, "%s", list);
    outcome_clear(&o);
    g_free(text);
}

Test (settle, a_late_repair_of_the_timing_counts_in_each_form) {
    static const char *const repaired[] = {
        "at('5ms', slower), at('300ms', later(faster))",
        "at('5ms', slow(1, '50ms')), at('300ms', later(slow(1, 0)))",
        "at('5ms', later(slow(1, '50ms'))), at('300ms', slow(1, 0))",
        "at('5ms', slower), every('90ms', later(step_clock(0, '1ms')))",
        "at('5ms', slower), every('300ms', step_clock(0, '1ms'))",
        "at('5ms', slower), at('300ms', crash(0)), when('crash', faster)",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(repaired); i++) {
        expect_grants("1ms", repaired[i], VERDICT_INCONCLUSIVE);
    }
    expect_grants("50ms", "at('300ms', later(faster))", VERDICT_INCONCLUSIVE);
    expect_grants("50ms", "at('300ms', call(function() end))", VERDICT_VIOLATED);
    expect_grants("50ms", "every('90ms', later(heal()))", VERDICT_VIOLATED);
    expect_grants("50ms", "every('90ms', step_clock(0, '1ms'))", VERDICT_VIOLATED);
}

Test (settle, a_good_phase_that_is_cut_short_causes_no_violation) {
#define LONG "{ lasts = '100s' })"
#define LOSSY "at(0, set_links { loss = '100%' }), "
#define FAST "set_links({ latency = '8.2ms' }, " LONG /* a REQUEST is in flight at 200 ms */
    expect_grants("8.2ms", LOSSY "at('5ms', set_links({ loss = 0 }, " LONG ")",
                  VERDICT_INCONCLUSIVE);
    expect_grants("50ms", "at(0, " FAST ")", VERDICT_INCONCLUSIVE);
    expect_grants("50ms", "at(0, later(" FAST "))", VERDICT_INCONCLUSIVE);
    expect_grants("50ms", "at(0, set_links({ latency = '60ms' }, " LONG ")", VERDICT_VIOLATED);
    expect_grants("1ms", "at(0, set_links({ loss = 0 }, " LONG "), " LOSSY, VERDICT_VIOLATED);
    expect_grants("50ms", "at(0, set_links({ latency = '1ms' }, { lasts = '100ms' }))",
                  VERDICT_VIOLATED);
}

Test (settle, a_faster_phase_that_is_cut_short_cannot_help_nodes_that_do_nothing) {
    outcome o = perform("return scenario { nodes = 3, run = mutex.coordinator {}, duration = '1s', "
                        "links = { latency = '10ms' }, workload = lock_clients { think = '20ms' }, "
                        "faults = { at(0, set_links({ latency = '1ms' }, { lasts = '2s' })), "
                        "at('100ms', crash(0)) } }",
                        1, NULL);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_VIOLATED);
    outcome_clear(&o);
}

Test (settle, a_periodic_function_can_repair_the_timing_in_a_later_call) {
    expect_grants("50ms",
                  "every('90ms', call(function() if now() > 300 * ms then act(faster) end end))",
                  VERDICT_INCONCLUSIVE);
    expect_grants("50ms", "every('90ms', call(function() end))", VERDICT_VIOLATED);
}

#define LATE_OR_HEAL(action)                                                                       \
    "every('90ms', call(function() act(now() > 300 * ms and " action " or heal()) end))"

Test (settle, functions_change_the_timing_only_with_actions_that_they_can_reach) {
    expect_grants("50ms", LATE_OR_HEAL("faster"), VERDICT_INCONCLUSIVE);
    expect_grants("50ms", LATE_OR_HEAL("set_links { latency = '1ms' }"), VERDICT_INCONCLUSIVE);
    expect_grants("50ms", LATE_OR_HEAL("_G['set_' .. 'links'] { latency = '1ms' }"),
                  VERDICT_INCONCLUSIVE);
    expect_grants("50ms",
                  "(function(make) return " LATE_OR_HEAL(
                      "make { latency = '1ms' }") " end)(set_links)",
                  VERDICT_INCONCLUSIVE);
    expect_grants("50ms", "every('90ms', call(function() if now() > s then act(heal()) end end))",
                  VERDICT_VIOLATED);
    expect_grants("50ms",
                  "at('250ms', call(function() planned = faster end)), "
                  "at('300ms', call(function() act(planned) end))",
                  VERDICT_INCONCLUSIVE);
    expect_grants("50ms", "at('300ms', later(set_links { loss = '1%' }))", VERDICT_VIOLATED);
}

#define LOST_REPLY(fault)                                                                          \
    "local function rarely() if now() < 0 then act(heal()) end end "                               \
    "return scenario { nodes = 3, run = mutex.ricart_agrawala {}, duration = '200ms', "            \
    "workload = lock_clients { think = '10ms' }, faults = { drop('REPLY', nth(1)), " fault " } }"

/* The only node with a client gives up at 250 ms, after the repair that the stop leaves out. */
#define GIVES_UP                                                                                   \
    "local a = algorithm { name = 'a', provides = 'mutex', "                                       \
    "on_request = { ACQUIRE = function(me) me:arm('end', 250 * ms) end, RELEASE = function() end " \
    "}, "                                                                                          \
    "on_timer = { ['end'] = function() end } } "                                                   \
    "return scenario { nodes = 1, run = a {}, duration = '200ms', "                                \
    "workload = lock_clients { think = '1ms' }, faults = { at('210ms', set_drift(0, '10ppm')) } }"

Test (settle, timing_matters_only_if_nodes_are_busy_after_the_stop) {
    static const char *const texts[] = {
        GIVES_UP,
        LOST_REPLY("at('2ms', set_drift(1, '10ppm')), every('5ms', call(rarely))"),
        LOST_REPLY("at('50s', call(rarely))"),
        LOST_REPLY("every('50s', step_clock(1, '1us'))"),
        LOST_REPLY("at('50s', set_links { latency = '1us' })"),
    };
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        outcome o = perform(texts[i], 1, NULL);
        cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict,
                     i == 0 ? VERDICT_INCONCLUSIVE : VERDICT_VIOLATED, "%s", texts[i]);
        outcome_clear(&o);
    }
}

#define DISTURBED_BEATS(fault)                                                                     \
    "local beats = algorithm { name = 'beats', provides = 'election', messages = { BEAT = '' }, "  \
    "stable = { n = 0 }, on_boot = function(me) me:arm('beat', 10 * ms) end, "                     \
    "on_request = { ELECT = function() end }, on_message = { BEAT = function() end }, "            \
    "on_timer = { beat = function(me) me:sync() me:broadcast('BEAT') me:arm('beat', 10 * ms) "     \
    "end } } return scenario { nodes = 3, run = beats {}, duration = '1s', settle = '10s', "       \
    "faults = { at('105ms', " fault ") } }"

Test (settle, a_node_whose_timers_are_on_time_is_not_blamed) {
    outcome late = perform(DISTURBED_BEATS("step_clock(2, '-1h')"), 1, NULL);
    outcome busy = perform(DISTURBED_BEATS("disk(2, { slow = '50ms' })"), 1, NULL);
    cr_expect_str_eq(
        late.result->explanation,
        "`settle` = 10.0 s is too short for a timer of the election, or for the slowest messages");
    cr_expect_str_eq(busy.result->explanation,
                     "after `settle` = 10.0 s, the election has timers, and events still wait at a "
                     "node: more time helps only if this node catches up");
    outcome_clear(&late);
    outcome_clear(&busy);
}

#define BUSY(world)                                                                                \
    "return scenario { nodes = 3, duration = '5s', run = election.bully { timeout = '3s', "        \
    "failure_detector = failure_detector.heartbeat { interval = '100ms', timeout = '3s' } "        \
    "}, " world " }"

Test (settle, nothing_holds_after_the_default_one_while_a_queue_grows) {
    static const struct {
        const char *text, *words;
    } cases[] = {
        {BUSY("faults = { at('1s', slow(2, '52ms')) }"), "the queue of node 2 has grown"},
        {BUSY("links = { header = '1000B', uplink = '19.7kB/s' }"),
         "the uplink of node 0 has grown"},
        {BUSY("links = { header = '1000B', uplink = '19.7kB/s', bandwidth = '1GB/s' }"),
         "the uplink of node 0 has grown"},
        {BUSY("links = { header = '1000B', downlink = '19.7kB/s' }"),
         "the downlink of node 0 has grown"},
        {BUSY("links = { header = '1000B', bandwidth = '9.8kB/s' }"),
         "from node 0 to node 1 has grown"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i].text, 1, NULL);
        const char *why = o.result->explanation;
        cr_expect_eq(agreement_in(&o), VERDICT_INCONCLUSIVE, "%s", cases[i].text);
        cr_expect(why && strstr(why, cases[i].words), "%s: %s", cases[i].text, why);
        outcome_clear(&o);
    }
}

#define OVERLOADED(more)                                                                           \
    "return scenario { nodes = 4, duration = '5s', run = election.bully { failure_detector = "     \
    "failure_detector.heartbeat {} }, " more " }"
#define NARROW_UPLINKS "links = { uplink = '1kB/s', header = '20B' }"

Test (settle, a_growing_queue_is_named_even_if_its_messages_are_slow) {
    outcome o = perform(OVERLOADED(NARROW_UPLINKS), 1, NULL);
    const char *why = o.result->explanation;
    cr_expect_eq(agreement_in(&o), VERDICT_INCONCLUSIVE);
    cr_expect(why && strstr(why, "has grown during this time (3 other queues, too)"), "%s", why);
    outcome_clear(&o);
}

Test (settle, one_that_is_given_does_not_hide_a_growing_queue) {
    outcome full = perform(OVERLOADED("settle = '20s', " NARROW_UPLINKS), 1, NULL);
    outcome busy =
        perform(OVERLOADED("settle = '20s', links = { uplink = '1kB/s', header = '16B' }"), 1,
                NULL);
    cr_expect_eq(agreement_in(&full), VERDICT_HOLDS);
    cr_expect(full.result->remarks && strstr(full.result->remarks, "growing_queue"));
    cr_expect(!busy.result->remarks || !strstr(busy.result->remarks, "growing_queue"));
    outcome_clear(&full);
    outcome_clear(&busy);
}

#define LONG_TIMEOUT(settle, limit)                                                                \
    "return scenario { nodes = 2, duration = '2s', settle = '" settle "', run = election.bully { " \
    "failure_detector = failure_detector.heartbeat { interval = '100ms', timeout = '10s' } }, "    \
    "links = { header = '92B', bandwidth = '500B/s', " limit " } }"

/* These are too short for the timeouts, but no verdict depends on that. 20 s is the default. */
Test (settle, a_short_one_does_not_hide_a_growing_queue) {
    static const char *const cases[] = {LONG_TIMEOUT("5s", ""), LONG_TIMEOUT("20s", "")};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i], 1, NULL);
        cr_expect_eq(agreement_in(&o), VERDICT_HOLDS);
        cr_expect(o.result->remarks && strstr(o.result->remarks, "growing_queue"), "%s", cases[i]);
        outcome_clear(&o);
    }
}

/* The queue is full after 36 s. */
Test (settle, a_full_queue_is_not_said_to_grow_until_its_end) {
    outcome o = perform(LONG_TIMEOUT("60s", "queue = '15kB'"), 1, NULL);
    cr_expect(o.result->remarks && strstr(o.result->remarks, "has grown during `settle`"));
    outcome_clear(&o);
}

Test (settle, the_queue_that_has_grown_most_is_named) {
    outcome o = perform(OVERLOADED("links = { header = '60B', bandwidth = '1kB/s', "
                                   "link(2, 1, { header = '60B', bandwidth = '500B/s' }) }"),
                        1, NULL);
    const char *why = o.result->explanation;
    cr_expect(why && strstr(why, "from node 2 to node 1 has grown during this time (11 other"),
              "%s", why);
    outcome_clear(&o);
}

/* The link carries one REQUEST in 60 ms or more, and the client repeats it every 50 ms. */
Test (settle, it_is_not_blamed_while_a_queue_grows) {
    static const char *const cases[][2] = {
        {"return scenario { nodes = 3, duration = '600s', settle = '30s', "
         "run = mutex.coordinator { lease = '100ms', request_timeout = '50ms' }, links = { "
         "bandwidth = '400B/s' }, workload = lock_clients { clients = { 1 }, hold = '2ms' } }",
         "the link from node 1 to node 0 has grown during `settle`"},
        {"return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '50ms' }, "
         "links = { bandwidth = '100B/s' }, "
         "workload = lock_clients { hold = '2ms', entries = 20 } }",
         "the link from node 1 to node 0 has grown during `settle`"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i][0], 1, SMALL_BUDGET);
        const char *why = o.result->explanation;
        cr_expect_eq(o.result->exit_status, 3, "%s", cases[i][0]);
        cr_expect(why && strstr(why, cases[i][1]), "%s: %s", cases[i][0], why);
        outcome_clear(&o);
    }
}

/* This queue has its final length after about 8 s, and the run ends at 12 s. */
Test (settle, a_queue_that_has_levelled_off_is_not_said_to_grow_still) {
    outcome o = perform("return scenario { nodes = 3, duration = '2s', run = election.bully { "
                        "terms = true, contest = true, failure_detector = "
                        "failure_detector.heartbeat {} }, "
                        "faults = { at(0, elect(0)), at('100ms', slow(0, '22ms')) } }",
                        1, NULL);
    const char *why = o.result->explanation;
    cr_expect(why && strstr(why, "the queue of node 0 has grown during this time"), "%s", why);
    outcome_clear(&o);
}

Test (settle, a_queue_that_is_busy_but_does_not_grow_leaves_no_doubt) {
    static const char *const cases[] = {
        BUSY("faults = { at('1s', slow(2, '33ms')) }"),
        BUSY("faults = { at('1s', slow(2, '40ms')) }"),
        BUSY("faults = { at('1s', slow(2, '33ms')), at('3s', pause(2, { lasts = '1s' })) }"),
        BUSY("links = { header = '1000B', uplink = '20.5kB/s' }, clocks = { drift = '-0.1%' }"),
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i], 1, NULL);
        cr_expect_eq(agreement_in(&o), VERDICT_HOLDS, "%s", cases[i]);
        outcome_clear(&o);
    }
}

/* Node 1 sends a heartbeat each second. Node 0 looks for one every 900 ms, and finds none at 9 s.
 * Then it makes its period longer by `growth`. */
#define HASTY_CHECK(growth, rest)                                                                  \
    "local function name(me, leader) me:indicate('LEADER', { leader = leader }) end "              \
    "local omega = algorithm { name = 'omega', provides = 'election', messages = { BEAT = {} }, "  \
    "promises = { 'agreement_on_leader' }, state = { seen = false, period = 900 * ms }, "          \
    "on_request = { ELECT = function() end }, on_boot = function(me) name(me, 1) "                 \
    "if me.id == 1 then me:arm('beat', 1 * ms) else me:arm('check', me.period) end end, "          \
    "on_message = { BEAT = function(me) me.seen = true name(me, 1) end }, on_timer = { "           \
    "beat = function(me) me:send(0, 'BEAT') me:arm('beat', '1s') end, check = function(me) "       \
    "if not me.seen then name(me, 0) me.period = me.period + " growth " end "                      \
    "me.seen = false me:arm('check', me.period) end } } "                                          \
    "return scenario { nodes = 2, run = omega {}, duration = '5s', " rest " }"

Test (settle, an_agreement_must_last_longer_than_one_that_has_ended_without_a_cause) {
    static const struct {
        const char *text;
        verdict expected;
    } cases[] = {
        {HASTY_CHECK("0 * ms", ""), VERDICT_INCONCLUSIVE},
        {HASTY_CHECK("0 * ms", "links = { latency = uniform('1ms', '5ms') }"),
         VERDICT_INCONCLUSIVE},
        {HASTY_CHECK("0 * ms", "settle = '20s'"), VERDICT_INCONCLUSIVE},
        {HASTY_CHECK("0 * ms", "settle = '30s'"), VERDICT_VIOLATED},
        {HASTY_CHECK("200 * ms", "settle = '10s'"), VERDICT_INCONCLUSIVE},
        {HASTY_CHECK("200 * ms", "settle = '14s'"), VERDICT_HOLDS},
        /* A fault explains the change of the leader. */
        {HASTY_CHECK("200 * ms", "settle = '3s', faults = { drop('BEAT', nth(5)) }"),
         VERDICT_HOLDS},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i].text, 1, NULL);
        cr_expect_eq(agreement_in(&o), cases[i].expected, "case %zu", i);
        outcome_clear(&o);
    }
}

/* Every third heartbeat of node 1 is a THIRD. Without it, node 0 leads itself for 50 ms. */
#define THIRD_BEAT(settle, fault)                                                                  \
    "local function name(me, leader) me:indicate('LEADER', { leader = leader }) end "              \
    "local function follow(me) name(me, 1) me:arm('check', '150ms') end "                          \
    "local omega = algorithm { name = 'omega', provides = 'election', state = { beats = 0 }, "     \
    "messages = { BEAT = {}, THIRD = {} }, promises = { 'agreement_on_leader' }, "                 \
    "on_request = { ELECT = function() end }, on_boot = function(me) name(me, 1) "                 \
    "if me.id == 1 then me:arm('beat', '1ms') end end, "                                           \
    "on_message = { BEAT = follow, THIRD = follow }, on_timer = { beat = function(me) "            \
    "me.beats = (me.beats + 1) % 3 me:send(0, me.beats == 0 and 'THIRD' or 'BEAT') "               \
    "me:arm('beat', '100ms') end, check = function(me) name(me, 0) end } } "                       \
    "return scenario { nodes = 2, run = omega {}, duration = '5s', settle = '" settle "', "        \
    "faults = { " fault " } }"

Test (settle, a_rule_without_an_end_does_not_excuse_the_loss_of_a_leader) {
    static const struct {
        const char *text;
        verdict expected;
    } cases[] = {
        {THIRD_BEAT("20ms", "drop('THIRD', each())"), VERDICT_INCONCLUSIVE},
        {THIRD_BEAT("500ms", "drop('THIRD', each())"), VERDICT_INCONCLUSIVE},
        {THIRD_BEAT("500ms", "delay('THIRD', each(), '70ms')"), VERDICT_INCONCLUSIVE},
        {THIRD_BEAT("1100ms", "drop('THIRD', each())"), VERDICT_VIOLATED},
        {THIRD_BEAT("200ms", "drop('THIRD', nth(16))"), VERDICT_HOLDS},
        {THIRD_BEAT("200ms", "drop('THIRD', nth(16)), duplicate('BEAT', each(), '1ms')"),
         VERDICT_HOLDS},
        {THIRD_BEAT("200ms", "delay('THIRD', each(), '10ms')"), VERDICT_HOLDS},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i].text, 1, NULL);
        cr_expect_eq(agreement_in(&o), cases[i].expected, "case %zu", i);
        outcome_clear(&o);
    }
}

Test (settle, the_timer_of_the_right_leader_leaves_no_doubt) {
    outcome o = perform("return scenario { nodes = 3, duration = '1s', settle = '50ms', "
                        "run = election.bully { announce_every = '10ms' }, "
                        "faults = { at('999ms', crash(0)) } }",
                        1, NULL);
    cr_expect_eq(agreement_in(&o), VERDICT_HOLDS);
    outcome_clear(&o);
}

Test (settle, a_leader_must_last_although_the_workload_never_ends) {
    outcome o = perform(
        "return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '100ms', epochs "
        "= true, election = election.bully { timeout = '30ms' } }, links = { link(0, any(), { "
        "latency = '50ms' }) }, workload = lock_clients { clients = { 0 }, think = '10ms', "
        "entries = 2 }, faults = { drop('REQUEST', each()) } }",
        1, NULL);
    const finding *f = &verdict_of(&o, "agreement_on_leader")->finding;
    cr_expect(f->reason && strstr(f->reason, "the leader does not last"), "%s", f->reason);
    outcome_clear(&o);
}

/* Node 0 calls an election every 20 ms, and takes over 5 ms later, just before the OK. Half of
 * these changes come before the end of the `duration`. */
Test (settle, the_reason_counts_all_changes_of_the_leader) {
    outcome o = perform(
        "local caller = algorithm { name = 'caller', provides = 'other', uses = { 'election' },\n"
        "  on_boot = function(me) if me.id == 0 then me:arm('t', '20ms') end end,\n"
        "  on_timer = { t = function(me) me:request('election', 'ELECT') me:arm('t', '20ms') end "
        "},\n"
        "  on_indication = { LEADER = function() end } }\n"
        "return scenario { nodes = 2, run = caller { election = election.bully { timeout = '5ms' } "
        "},\n"
        "  links = { latency = '3ms' }, duration = '410ms', settle = '400ms' }",
        1, NULL);
    const char *reason = verdict_of(&o, "agreement_on_leader")->finding.reason;
    cr_expect(reason && strstr(reason, "from 25.0 ms to 805 ms") && strstr(reason, " 40 times"),
              "%s", reason);
    outcome_clear(&o);
}

#define RARE_LONG_DELAYS(settle)                                                                   \
    "return scenario { nodes = 2, duration = '1s', settle = '" settle "', links = { latency = "    \
    "exponential('100ms') }, run = election.bully { failure_detector = "                           \
    "failure_detector.heartbeat {} }, faults = { at('1ms', elect(0)) } }"

/* With this seed, node 0 suspects its leader at 10.9 s, and names it again soon afterwards. */
Test (settle, a_disagreement_that_begins_just_before_the_end_is_no_violation) {
    outcome cut = perform(RARE_LONG_DELAYS("10s"), 35, NULL);
    outcome longer = perform(RARE_LONG_DELAYS("11s"), 35, NULL);
    cr_expect_eq(agreement_in(&cut), VERDICT_INCONCLUSIVE);
    cr_expect_eq(agreement_in(&longer), VERDICT_HOLDS);
    outcome_clear(&cut);
    outcome_clear(&longer);
}

Test (settle, a_late_disagreement_names_a_partition_that_lasts) {
    outcome o = perform(
        "return scenario { nodes = 3, duration = '1s', settle = '1s', links = { latency = '2ms' }, "
        "run = election.bully { failure_detector = failure_detector.heartbeat { interval = "
        "'100ms', "
        "timeout = '950ms' } }, faults = { at(0, elect(any())), at('990ms', partition { 2 }) } }",
        1, NULL);
    const finding *f = &verdict_of(&o, "agreement_on_leader")->finding;
    cr_expect(f->reason && strstr(f->reason, "the network was split"), "%s", f->reason);
    outcome_clear(&o);
}

Test (settle, a_fault_after_the_duration_changes_no_verdict) {
    static const char *const late[] = {"", "at('200s', crash(1))", "at('200s', heal())",
                                       "at('200s', pause(1, { lasts = '1ms' }))"};
    for (size_t i = 0; i < G_N_ELEMENTS(late); i++) {
        char *text = g_strdup_printf(
            "local a = algorithm { name = 'a', provides = 'x', on_boot = function(me) "
            "me:arm('tick', '1s') end, on_timer = { tick = function(me) me:arm('tick', '1s') end "
            "} }\n"
            "property('done', 'it ends', function() return 'it has not' end)\n"
            "return scenario { nodes = 2, duration = '100s', settle = '1ns', run = a {}, "
            "faults = { %s } }",
            late[i]);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(verdict_of(&o, "done")->finding.verdict, VERDICT_VIOLATED, "%s", late[i]);
        outcome_clear(&o);
        g_free(text);
    }
}

static void expect_agreement(const char *keys, const char *settle, verdict wanted)
{
    char *text =
        g_strdup_printf("return scenario { duration = '1s', settle = '%s', %s }", settle, keys);
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(verdict_of(&o, "agreement_on_leader")->finding.verdict, wanted, "%s", text);
    outcome_clear(&o);
    g_free(text);
}

Test (settle, an_election_has_not_failed_while_a_delayed_message_can_complete_it) {
    static const char keys[] =
        "nodes = 4, links = { fifo = true, latency = uniform('1ms', '20ms') }, "
        "run = election.chang_roberts { failure_detector = failure_detector.heartbeat {} }, "
        "faults = { delay('ELECTED', each(), '700ms', { to = 1 }), "
        "at('300ms', cut(3, 2, { lasts = '5s' })) }";
    expect_agreement(keys, "700ms", VERDICT_INCONCLUSIVE);
    expect_agreement(keys, "10s", VERDICT_HOLDS);
}

Test (settle, an_election_needs_time_for_several_slow_messages) {
    static const char keys[] =
        "nodes = 4, links = { fifo = true, latency = '1ms' }, run = election.chang_roberts { "
        "failure_detector = failure_detector.heartbeat {}, patience = '300ms' }, "
        "faults = { at('980ms', slow(3, '300ms', { lasts = '5s' })), "
        "at('999ms', set_links({ loss = '100%' }, { to = 3, lasts = '50ms' })), "
        "delay('ELECTION', each(), '700ms', { to = 1 }), "
        "delay('ELECTION', each(), '700ms', { from = 1 }) }";
    expect_agreement(keys, "1500ms", VERDICT_INCONCLUSIVE);
    expect_agreement(keys, "10s", VERDICT_HOLDS);
}

Test (settle, messages_that_were_slow_before_faults_stopped_do_not_postpone_a_verdict) {
    expect_agreement("nodes = 4, links = { latency = '10ms' }, "
                     "run = election.bully { announce_every = '10ms', timeout = '50ms' }, "
                     "faults = { at(0, elect(0)), at('100ms', pause(1, { lasts = '500ms' })), "
                     "at('900ms', partition { 0 }), at('950ms', elect(0)) }",
                     "2s", VERDICT_VIOLATED);
}

Test (settle, a_leader_has_not_lasted_while_a_lock_can_call_an_election) {
    static const char keys[] =
        "nodes = 3, links = { fifo = true, latency = '10ms' }, run = mutex.coordinator { "
        "request_timeout = '100ms', lease = '300ms', epochs = true, "
        "election = election.bully { announce_every = '200ms', contest = true } }, "
        "workload = lock_clients { think = exponential('100ms'), hold = '80ms' }, "
        "faults = { at('700ms', set_links({ latency = '400ms' }, { from = 0 })) }";
    expect_agreement(keys, "200ms", VERDICT_INCONCLUSIVE);
    expect_agreement(keys, "2500ms", VERDICT_INCONCLUSIVE);
    expect_agreement(keys, "8s", VERDICT_VIOLATED);
}

Test (settle, a_link_that_stays_slow_does_not_excuse_a_change_of_the_leader) {
    static const char keys[] =
        "nodes = 3, links = { fifo = true, latency = '10ms' }, "
        "run = mutex.coordinator { request_timeout = '100ms', lease = '300ms', epochs = true, "
        "election = election.bully { announce_every = '200ms', contest = true } }, "
        "workload = lock_clients { think = exponential('100ms'), hold = '80ms' }, "
        "faults = { at('700ms', set_links({ latency = '400ms' }, { from = 0 })) }";
    expect_agreement(keys, "2s", VERDICT_INCONCLUSIVE);
    expect_agreement(keys, "10s", VERDICT_VIOLATED);
}

/* Each node has a timer of 10 ms. At 150 ms it sends a message that needs 2 s. */
Test (settle, a_slow_message_that_is_sent_during_a_short_one_is_not_missing_for_ever) {
    static const struct {
        const char *settle, *faults;
        verdict expected;
    } cases[] = {{"1s", "", VERDICT_INCONCLUSIVE},
                 {"3s", "", VERDICT_HOLDS},
                 {"1s", "drop('M', each())", VERDICT_VIOLATED}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf(
            "local a = algorithm { name = 'a', messages = { M = {} }, state = { ticks = 0 },\n"
            "  requests = { GENERATE = {} }, indications = { GENERATE_OK = { value = 0 } },\n"
            "  answers = { GENERATE = 'GENERATE_OK' },\n"
            "  on_request = { GENERATE = function(me) me:arm('t', '10ms') end },\n"
            "  on_timer = { t = function(me) me.ticks = me.ticks + 1 me:arm('t', '10ms')\n"
            "    if me.ticks == 15 then me:send(1 - me.id, 'M') end end },\n"
            "  on_message = { M = function(me) me:indicate('GENERATE_OK') end } }\n"
            "return scenario { nodes = 2, run = a {}, duration = '100ms', settle = '%s',\n"
            "  links = { latency = '2s' }, faults = { %s },\n"
            "  workload = request_clients { requests = 1 } }",
            cases[i].settle, cases[i].faults);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(verdict_of(&o, "every_request_answered")->finding.verdict, cases[i].expected,
                     "case %zu", i);
        outcome_clear(&o);
        g_free(text);
    }
}
