/* Runs whose clients wait for ever while timers repeat. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

#define MS INT64_C(1000000)

#define CRASHED_HOLDER(timeout)                                                                    \
    "return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '" timeout "' }, "   \
    "links = { latency = '1ms' }, workload = lock_clients { clients = { 1, 2 }, hold = '5ms', "    \
    "entries = 3 }, faults = { when('GRANT', nth(2), crash(receiver())) } }"

#define LOST_REPLY(rest)                                                                           \
    "return scenario { nodes = 5, run = mutex.ricart_agrawala { failure_detector = "               \
    "failure_detector.heartbeat {} }, workload = lock_clients { think = exponential('20ms'), "     \
    "hold = '2ms', entries = 10 }, faults = { drop('REPLY', nth(5)) }" rest " }"

static void expect_blocked(const char *text, const char *words)
{
    outcome o = perform(text, 1, NULL);
    cr_assert_not_null(o.result->explanation, "%s", text);
    cr_expect_str_eq(o.result->explanation, words);
    cr_expect_eq(o.result->status, RUN_DONE);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_VIOLATED);
    cr_expect_eq(o.result->exit_status, 1);
    cr_expect_lt(o.result->events, 200000);
    outcome_clear(&o);
}

/* Runs that take longer than others, but end with all entries. */
static void expect_complete(const char *text, uint64_t seed)
{
    outcome o = perform(text, seed, NULL);
    cr_expect_null(o.result->explanation, "seed %d: %s: %s", (int)seed, o.result->explanation,
                   text);
    outcome_clear(&o);
}

Test (blocked, a_node_with_many_waiting_messages_is_not_blocked) {
    outcome o = perform("return scenario { nodes = 30, run = mutex.ricart_agrawala {}, "
                        "service_time = '1ms', links = { latency = 0 }, settle = '1ms', "
                        "workload = lock_clients { hold = '1ms', entries = 1 } }",
                        1, NULL);
    cr_expect_eq(o.result->exit_status, 0, "%s", o.result->explanation);
    outcome_clear(&o);
}

Test (blocked, a_run_ends_if_a_client_always_crashes_before_its_request) {
    outcome o =
        perform("return scenario { nodes = 2, run = mutex.coordinator {}, events = 1000000, "
                "faults = { every('3ms', crash(1, { lasts = '2ms' })) }, "
                "workload = lock_clients { think = '5ms', entries = 1 } }",
                1, NULL);
    cr_expect_str_eq(o.result->explanation,
                     "no client has made progress since 5.00 ms; only faults repeat");
    outcome_clear(&o);
}

Test (blocked, a_fault_that_happened_once_does_not_repeat) {
    outcome o =
        perform("return scenario { nodes = 1, settle = '1ms', run = { channel.pipe {}, "
                "algorithm { name = 'clock', provides = 'own', on_boot = function(me) me:arm('t', "
                "'1ms') end, "
                "on_timer = { t = function(me) me:arm('t', '1ms') end } } {} }, faults = { "
                "at('1ns', pause(0, { lasts = '1ms' })), at('5ms', heal()) }, processes = { "
                "process(0, function(p) local r, w = p:pipe() "
                "p:fork(function(c) c:sleep('2ms') c:write(w, 'a') end) "
                "p:read(r, 1, { timeout = '50ms' }) p:read(r, 1) end) } }",
                1, NULL);
    cr_expect_str_eq(
        o.result->explanation,
        "no client has made progress since 3.02 ms; a client of node 0 waits; only timers repeat");
    outcome_clear(&o);
}

static void expect_wait(const char *text, const char *beginning)
{
    outcome o = perform(text, 1, NULL);
    const char *reason = verdict_of(&o, "every_process_ends")->finding.reason;
    cr_expect(g_str_has_prefix(reason, beginning), "%s", reason);
    outcome_clear(&o);
}

Test (blocked, a_lost_message_of_a_lock_does_not_explain_a_wait_for_mail) {
    expect_wait("return scenario { nodes = 2, run = { mutex.coordinator {}, channel.mailbox {} }, "
                "workload = lock_clients { clients = { 1 }, entries = 1 }, preempt = false, "
                "faults = { drop('GRANT', nth(1)) }, "
                "processes = { process(1, function(p) p:receive() end) } }",
                "p1 (line 1) waits in p:receive(); from 0 on,");
}

Test (blocked, a_wait_is_not_dated_by_the_last_of_many_equal_losses) {
    expect_wait("return scenario { nodes = 2, late = { 0 }, preempt = false, duration = '1s', "
                "run = mutex.coordinator { request_timeout = '100ms' }, processes = { "
                "process(1, function(p) p:lock(0, { timeout = '5ms' }) p:lock(0) end) } }",
                "node 0 had not joined and missed a message at 1.00 ms; "
                "p1 (line 1) waits for resource 0, which no process holds; from 5.00 ms on,");
}

Test (blocked, a_run_ends_if_only_timeouts_repeat) {
    expect_blocked(CRASHED_HOLDER("20ms"), "no client has made progress since 9.00 ms; a client of "
                                           "node 1 waits; only timers and the messages REQUEST, "
                                           "WAIT and QUERY repeat");
}

Test (blocked, a_run_ends_if_only_heartbeats_repeat) {
    expect_blocked(LOST_REPLY(""), "no client has made progress since 8.85 ms; clients of nodes 0, "
                                   "1, 2, 3 and 4 wait; only timers and the message HEARTBEAT "
                                   "repeat");
}

/* The first round is most of the time, and ends with a message that is sent only once. */
Test (blocked, a_late_message_that_does_not_repeat_is_not_named) {
    expect_blocked("return scenario { nodes = 2, settle = '1s', links = { latency = '1ms' }, "
                   "run = algorithm { name = 'deaf', provides = 'mutex', "
                   "promises = { 'every_request_granted' }, messages = { ONCE = {}, BEAT = {} }, "
                   "on_request = { ACQUIRE = function(me) end, RELEASE = function(me) end }, "
                   "on_boot = function(me) me:arm('once', '10s') end, "
                   "on_message = { ONCE = function(me) me:arm('beat', '5ms') end, "
                   "BEAT = function(me) end }, "
                   "on_timer = { once = function(me) me:send(0, 'ONCE') end, "
                   "beat = function(me) me:send(1, 'BEAT') me:arm('beat', '5ms') end } } {}, "
                   "workload = lock_clients { clients = { 1 }, think = '1ms', entries = 1 } }",
                   "no client has made progress since 0; a client of node 1 waits; only "
                   "timers and the message BEAT repeat");
}

Test (blocked, faults_that_repeat_for_ever_do_not_keep_a_run_alive) {
    outcome o = perform("return scenario { nodes = 3, run = mutex.token_ring {}, "
                        "links = { latency = '1ms' }, "
                        "workload = lock_clients { think = '1s', entries = 2 }, "
                        "faults = { every('1s', crash(1, { lasts = '10ms' })) } }",
                        1, NULL);
    cr_expect_str_eq(o.result->explanation, "no client has made progress since 0; clients of nodes "
                                            "0 and 2 wait; only faults repeat");
    cr_expect_lt(o.result->events, 100000);
    outcome_clear(&o);
}

Test (blocked, it_is_reported_that_clients_continue_without_the_faults) {
    outcome o = perform("return scenario { nodes = 2, run = mutex.coordinator {}, settle = '1s', "
                        "workload = lock_clients { hold = '5ms', entries = 4 }, "
                        "faults = { every('1ms', pause(1, { lasts = '1ms' })) } }",
                        1, NULL);
    cr_expect_not_null(strstr(o.result->explanation,
                              "repeat; clients continued after faults had stopped at "),
                       "%s", o.result->explanation);
    outcome_clear(&o);
}

Test (blocked, a_given_duration_counts) {
    outcome o = perform(LOST_REPLY(", duration = '100s'"), 1, NULL);
    cr_expect_null(o.result->explanation);
    cr_expect_geq(o.result->ended_at, 100000 * MS);
    outcome_clear(&o);
}

Test (blocked, it_is_the_same_without_results_and_after_a_restore) {
    run_options bare = {.without_results = true}, restored = {.restore_after = 1000};
    outcome all[] = {perform(LOST_REPLY(""), 1, NULL), perform(LOST_REPLY(""), 1, &bare),
                     perform(LOST_REPLY(""), 1, &restored)};
    for (int i = 0; i < 3; i++) {
        cr_expect_eq(all[i].result->events, all[0].result->events);
        cr_expect(memcmp(&all[i].result->digest, &all[0].result->digest, sizeof(digest_value)) ==
                  0);
    }
    cr_expect_str_eq(all[2].result->explanation, all[0].result->explanation);
    /* Only the metrics know which messages repeat. */
    size_t same = strlen(all[1].result->explanation) - strlen("repeat");
    cr_expect_eq(strncmp(all[1].result->explanation, all[0].result->explanation, same), 0);
    for (int i = 0; i < 3; i++) {
        outcome_clear(&all[i]);
    }
}

#define TRIES_AGAIN(count)                                                                         \
    "return scenario { nodes = 3, run = mutex.coordinator {}, processes = { "                      \
    "process(1, function(p) p:lock(0) p:sleep('10s') end), "                                       \
    "process(2, function(p) local n = 0 while not p:lock(0, { timeout = '10ms' }) do " count       \
    " end end) }, faults = { at('1s', crash(1)) } }"

Test (blocked, a_process_that_tries_again_for_ever_is_found) {
    outcome o = perform(TRIES_AGAIN(""), 1, NULL);
    cr_expect_str_eq(o.result->explanation, "no client has made progress since 1.00 s; a client of "
                                            "node 2 waits; only endless loops of processes repeat");
    cr_expect_not(o.result->no_events_left);
    cr_expect_eq(o.result->exit_status, 1);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_VIOLATED);
    outcome_clear(&o);
}

Test (blocked, an_idle_server_is_no_client_that_waits) {
    outcome o =
        perform("return scenario { nodes = 2, run = channel.mailbox {}, processes = { "
                "process(0, function(p) p:serve() while true do p:receive() end end), "
                "process(1, function(p) while not p:receive({ timeout = '1s' }) do end end) } }",
                1, NULL);
    cr_expect_not_null(strstr(o.result->explanation, "; a client of node 1 waits;"), "%s",
                       o.result->explanation);
    outcome_clear(&o);
}

Test (blocked, a_server_that_waits_for_a_lock_is_not_idle) {
    outcome o =
        perform("return scenario { nodes = 3, run = channel.shared_memory {}, processes = { "
                "process(0, function(p) p:lock(p:mutex('m')) end), "
                "process(0, function(p) p:serve() p:sleep('1ms') p:lock(p:mutex('m')) end), "
                "process(1, function(p) p:serve() p:wait(p:semaphore('s', 0)) end), "
                "process(2, function(p) p:serve() while true do p:sleep('1s') end end) } }",
                1, NULL);
    cr_expect_not_null(strstr(o.result->explanation, "; a client of node 0 waits;"), "%s",
                       o.result->explanation);
    outcome_clear(&o);
}

Test (blocked, a_process_that_counts_how_often_it_tries_again_ends_a_run_without_a_verdict) {
    outcome o = perform(TRIES_AGAIN("n = n + 1"), 1, SMALL_BUDGET);
    cr_assert_not_null(o.result->explanation);
    cr_expect(g_str_has_prefix(o.result->explanation, "no client has made progress since "));
    cr_expect_not_null(strstr(o.result->explanation, "processes only sleep, read or try again"));
    cr_expect_eq(o.result->exit_status, 3);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_INCONCLUSIVE);
    outcome_clear(&o);
}

/* Clients need luck, and have it in the end. */
Test (blocked, random_losses_only_take_time) {
    static const struct {
        const char *loss;
        int entries, seeds;
    } cases[] = {{"loss = '50%'", 2000, 3},
                 {"loss = '60%'", 20, 100},
                 {"loss = '90%'", 1, 20},
                 {"corrupt = '50%'", 200, 3}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf("return scenario { nodes = 3, run = mutex.coordinator { "
                                     "request_timeout = '10ms' }, links = { latency = '1ms', %s }, "
                                     "workload = lock_clients { clients = { 1, 2 }, hold = '1ms', "
                                     "entries = %d }, expect = { every_request_granted = 'any', "
                                     "mutual_exclusion = 'any' } }",
                                     cases[i].loss, cases[i].entries);
        for (int seed = 1; seed <= cases[i].seeds; seed++) {
            expect_complete(text, (uint64_t)seed);
        }
        g_free(text);
    }
}

Test (blocked, with_random_losses_clients_of_a_crashed_node_are_found) {
    outcome o = perform("return scenario { nodes = 3, run = mutex.coordinator { coordinator = 0, "
                        "request_timeout = '10ms' }, links = { latency = '1ms', loss = '20%' }, "
                        "workload = lock_clients { clients = { 1, 2 }, entries = 9 }, "
                        "faults = { at('5ms', crash(0)) } }",
                        1, NULL);
    cr_expect_not_null(o.result->explanation);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_VIOLATED);
    cr_expect_eq(o.result->exit_status, 1);
    outcome_clear(&o);
}

/* Each request is granted, but what is left of its lease is shorter than the critical section. */
Test (blocked, clients_that_always_lose_their_resource_are_no_success) {
    outcome o = perform("return scenario { nodes = 3, run = mutex.coordinator { coordinator = 0, "
                        "lease = '20ms', request_timeout = '30ms' }, links = { latency = '1ms' }, "
                        "workload = lock_clients { clients = { 1, 2 }, hold = '30ms', "
                        "entries = 3 } }",
                        1, NULL);
    cr_assert_not_null(o.result->explanation);
    cr_expect_not_null(strstr(o.result->explanation,
                              "have acquired a resource and lost it at least"),
                       "%s", o.result->explanation);
    cr_expect_not_null(strstr(o.result->explanation, " waited when the workload was stopped at "),
                       "%s", o.result->explanation);
    cr_expect_not_null(strstr(o.result->explanation, "progress since 0;"), "%s",
                       o.result->explanation);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_INCONCLUSIVE);
    cr_expect_eq(o.result->exit_status, 3);
    outcome_clear(&o);
}

Test (blocked, what_can_still_come_is_awaited) {
    static const char *const patient[] = {
        /* a fault that ends much later */
        "return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '5ms' }, "
        "workload = lock_clients { think = '1ms', hold = '1ms', entries = 5 }, "
        "faults = { at('3ms', cut(1, 0, { lasts = '60s' })) } }",
        /* one that waits for the thousandth repetition */
        "return scenario { nodes = 2, run = mutex.coordinator { request_timeout = '5ms' }, "
        "workload = lock_clients { clients = { 1 }, think = '1ms', hold = '1ms', entries = 5 }, "
        "faults = { at('1500us', cut(0, 1)), when('REQUEST', nth(1000), heal()) } }",
        /* a client that thinks for long while another one waits */
        "return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '5ms' }, "
        "processes = { process(1, function(p) p:lock(0) p:sleep('1h') p:unlock(0) end), "
        "process(2, function(p) p:lock(0) p:unlock(0) end) } }",
        /* a process that counts */
        "return scenario { nodes = 2, run = failure_detector.heartbeat {}, processes = { "
        "process(1, function(p) for i = 1, 2000 do p:sleep('1ms') end end) } }",
        /* a token that visits many nodes before a client receives it */
        "return scenario { nodes = 300, run = mutex.token_ring {}, links = { latency = '1ms' }, "
        "workload = lock_clients { clients = { 299 }, think = '1ms', hold = '1ms', entries = 3 } }",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(patient); i++) {
        expect_complete(patient[i], 1);
    }
    for (uint64_t seed = 1; seed <= 20; seed++) { /* rare clients, many lost messages */
        expect_complete("return scenario { nodes = 4, run = mutex.coordinator { request_timeout = "
                        "'20ms' }, links = { latency = exponential('2ms'), loss = '30%' }, "
                        "workload = lock_clients { think = exponential('20s'), hold = '1ms', "
                        "entries = 5 }, expect = { every_request_granted = 'any', "
                        "mutual_exclusion = 'any' } }",
                        seed);
    }
}

/* Without processes that are up, none can continue either; the run must not advance by 1 ns each
 * time. The timeout only ends a test that hangs. */
Test (blocked, a_run_waits_for_the_recovery_of_its_only_process) {
    expect_complete("return scenario { nodes = 2, run = mutex.coordinator {}, duration = '2s', "
                    "processes = { process(1, { on_recover = true }, function(p) p:sleep('50ms') "
                    "end) }, faults = { at('10ms', crash(1, { lasts = '300ms' })) } }",
                    1);
}

/* Timers of a component repeat until a time that only the component knows. */
Test (blocked, a_component_can_look_at_its_clock_for_long) {
    static const char *const leases[] = {"1s", "70s"};
    for (size_t i = 0; i < G_N_ELEMENTS(leases); i++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 4, links = { latency = '1ms' }, run = mutex.coordinator { "
            "request_timeout = '20ms', lease = '%s' }, workload = lock_clients { clients = "
            "{ 1, 2, 3 }, hold = '5ms', entries = 3 }, faults = { when({ indication = 'GRANTED' }, "
            "crash(self())) } }",
            leases[i]);
        outcome o = perform(text, 1, NULL);
        cr_expect_null(o.result->explanation, "%s: %s", text, o.result->explanation);
        cr_expect_eq(o.result->metrics->entries, 6, "%s", text);
        cr_expect_eq(o.result->exit_status, 0);
        outcome_clear(&o);
        g_free(text);
    }
    outcome o = perform(
        "local l = algorithm { name = 'l', provides = 'mutex', promises = "
        "{ 'every_request_granted' }, state = { since = 0 * ms }, on_request = { ACQUIRE = "
        "function(me) me.since = me:clock() me:arm('tick', '1ms') end, RELEASE = function() end }, "
        "on_timer = { tick = function(me) if me:clock() - me.since >= 2 * s then "
        "me:indicate('GRANTED') else me:arm('tick', '1ms') end end } }\n"
        "return scenario { nodes = 1, run = l {}, workload = lock_clients { entries = 5 } }",
        1, NULL);
    cr_expect_null(o.result->explanation);
    cr_expect_eq(o.result->metrics->entries, 5);
    outcome_clear(&o);
}

Test (blocked, the_end_of_time_ends_a_run) {
    static const struct {
        const char *drift, *words;
    } cases[] = {{"0%", "the end of time: simulated time ends after 292 years (2^63 ns)"},
                 {"50%", "the end of time: the clock of node 0 has reached 292 years (2^63 ns)"}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 2, run = mutex.coordinator { request_timeout = '1h' }, "
            "clocks = { drift = '%s' }, processes = { process(1, function(p) for i = 1, 9 do "
            "p:sleep(50 * 365 * 24 * 3600 * s) p:lock(0) p:unlock(0) end end) } }",
            cases[i].drift);
        outcome o = perform(text, 1, NULL);
        cr_expect_str_eq(o.result->explanation, cases[i].words);
        cr_expect_eq(o.result->exit_status, 3);
        cr_expect_eq(verdict_of(&o, "mutual_exclusion")->finding.verdict, VERDICT_INCONCLUSIVE);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (blocked, clients_that_never_pause_end_a_run_soon) {
    static const struct work {
        const char *keys, *end;
    } works[] = {
        {"run = mutex.coordinator {}, workload = lock_clients {}",
         "set `think` or `hold` in `workload`"},
        {"run = memory.write_invalidate {}, workload = memory_clients { writes = '50%' }",
         "set `think` in `workload`"},
        {"run = memory.write_invalidate {}, links = { latency = '30ms' }, settle = '1ms', workload "
         "= "
         "memory_clients { writes = '50%' }",
         "set `think` in `workload`"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(works); i++) {
        char *text =
            g_strdup_printf("return scenario { nodes = 3, duration = '100ms', %s }", works[i].keys);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(o.result->status, RUN_LIMIT, "%s", works[i].keys);
        cr_expect(g_str_has_prefix(o.result->explanation, "simulated time does not advance: the "));
        cr_expect(g_str_has_suffix(o.result->explanation, works[i].end), "%s",
                  o.result->explanation);
        cr_expect_lt(o.result->events, 200000);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (blocked, a_run_ends_if_only_a_server_is_left_whose_steps_never_repeat) {
    outcome o =
        perform("return scenario { nodes = 1, run = channel.shared_memory {}, events = 1000000, "
                "settle = '1ms', processes = { process(0, function(p) p:serve() "
                "local m = p:attach('m', 'rw') for i = 1, 1e9 do p:write(m, 0, i) end end) } }",
                1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    cr_expect_not_null(strstr(o.result->explanation, "only processes that have called p:serve()"));
    outcome_clear(&o);
}

static void expect_verdict(const char *text, const char *name, verdict expected)
{
    outcome o = perform(text, 1, SMALL_BUDGET);
    cr_expect_eq(verdict_of(&o, name)->finding.verdict, expected, "%s: %s", name, text);
    cr_expect_lt(o.result->events, 200000, "%s", text);
    outcome_clear(&o);
}

/* It needs more events for its first entry than 16 for each pair of nodes. */
Test (blocked, long_routes_get_more_events) {
    expect_verdict("return scenario { nodes = 60, run = mutex.ricart_agrawala {}, topology = "
                   "line(), routing = 'shortest', workload = lock_clients { entries = 1 } }",
                   "every_request_granted", VERDICT_HOLDS);
}

/* A lock whose request starts a timer. Message number 2500 grants it. */
#define LATE_LOCK(tick, keys)                                                                      \
    "local a = algorithm { name = 'a', provides = 'mutex', state = { n = 0 }, "                    \
    "messages = { M = { 'm', n = 0 } }, on_request = { RELEASE = function() end, "                 \
    "ACQUIRE = function(me) me:arm('t', '100ms') end }, on_message = { M = function(me, m) "       \
    "if m.n == 2500 then me:indicate('GRANTED') end end }, "                                       \
    "on_timer = { t = function(me) " tick " end } } return scenario { nodes = 2, " keys            \
    " processes = { process(0, function(p) p:lock(0) p:unlock(0) end) } }"
#define SENDS(number) "me.n = " number " me:send(0, 'M', { n = me.n }) me:arm('t', '100ms')"

Test (blocked, an_algorithm_in_lua_must_repeat_itself_or_exceed_settle) {
    static const struct {
        const char *text;
        verdict expected;
    } cases[] = {
        {LATE_LOCK(SENDS("me.n + 1"), "run = a {},"), VERDICT_INCONCLUSIVE},
        {LATE_LOCK(SENDS("me.n + 1"), "run = a {}, duration = '1s',"), VERDICT_INCONCLUSIVE},
        {LATE_LOCK(SENDS("me.n + 1"), "run = a {}, settle = '300s',"), VERDICT_HOLDS},
        {LATE_LOCK(SENDS("me.n + 1"), "run = a {}, settle = '60s',"), VERDICT_VIOLATED},
        {LATE_LOCK(SENDS("me:clock() > 500 * s and 2500 or 0"), "run = a {},"),
         VERDICT_INCONCLUSIVE},
        {LATE_LOCK(SENDS("1"), "run = a {}, duration = '1s',"), VERDICT_VIOLATED},
        {LATE_LOCK(SENDS("1"), "run = { failure_detector.heartbeat {}, a {} },"), VERDICT_VIOLATED},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        expect_verdict(cases[i].text, "every_request_granted", cases[i].expected);
        expect_verdict(cases[i].text, "every_process_ends", cases[i].expected);
    }
}

Test (blocked, a_queue_that_becomes_shorter_is_awaited) {
    expect_complete(LATE_LOCK("for i = 1, 2500 do me:send(0, 'M', { n = i }) end",
                              "run = a {}, faults = { at(0, slow(0, '25ms')) },"),
                    1);
}

Test (blocked, a_tour_is_not_short_because_the_token_has_almost_reached_the_next_node) {
    expect_verdict("return scenario { nodes = 1000, run = mutex.token_ring {}, duration = '999ms', "
                   "links = { latency = '100ms' }, workload = lock_clients { clients = { 999 }, "
                   "entries = 1 } }",
                   "every_request_granted", VERDICT_INCONCLUSIVE);
}

#define CUT_UNTIL(fault)                                                                           \
    "return scenario { nodes = 2, duration = '1s', "                                               \
    "run = mutex.coordinator { request_timeout = '5ms' }, "                                        \
    "processes = { process(1, function(p) p:lock(0) p:unlock(0) end) }, "                          \
    "faults = { at(0, cut(0, 1)), " fault " } }"

Test (blocked, a_fault_whose_event_comes_nearer_can_end_a_wait) {
    expect_verdict(CUT_UNTIL("when('REQUEST', nth(1000), heal())"), "every_request_granted",
                   VERDICT_INCONCLUSIVE);
    expect_verdict(CUT_UNTIL("when('REQUEST', nth(1000), crash(1))"), "every_process_ends",
                   VERDICT_INCONCLUSIVE);
    expect_verdict(CUT_UNTIL("when('RELEASE', nth(1000), heal())"), "every_process_ends",
                   VERDICT_VIOLATED);
}

#define LIMITED(keys) "return scenario { nodes = 3, events = 200000, " keys " }"

Test (blocked, a_run_ends_if_a_process_numbers_its_attempts) {
    expect_verdict(LIMITED(
                       "run = channel.mailbox {}, faults = { at(0, crash(1)) }, processes = { "
                       "process(0, function(p) local n = 0 repeat n = n + 1 p:send(1, 'r' .. n) "
                       "until p:receive({ timeout = '10ms' }) end) }"),
                   "every_process_ends", VERDICT_INCONCLUSIVE);
}

Test (blocked, a_run_ends_if_rare_delays_make_its_rounds_longer_and_longer) {
    expect_verdict(LIMITED(
                       "run = mutex.coordinator { request_timeout = '20ms' }, "
                       "links = { latency = pareto('1ms', 0.8) }, "
                       "workload = lock_clients { clients = { 1, 2 }, hold = '5ms', entries = 3 }, "
                       "faults = { when('GRANT', nth(2), crash(receiver())) }"),
                   "every_request_granted", VERDICT_INCONCLUSIVE);
}

Test (blocked, a_run_ends_if_almost_all_messages_are_lost) {
    expect_verdict(LIMITED("run = mutex.coordinator { request_timeout = '10ms' }, "
                           "links = { loss = '99%' }, faults = { at(0, crash(0)) }, "
                           "workload = lock_clients { entries = 1 }"),
                   "every_request_granted", VERDICT_VIOLATED);
    expect_verdict("property('x', 'y', function() end) " LIMITED(
                       "run = failure_detector.heartbeat {}, links = { loss = '99%' }, "
                       "processes = { process(0, function(p) p:sleep('1ms') end) }"),
                   "every_process_ends", VERDICT_HOLDS);
}

#define BUSY_SERVER                                                                                \
    "process(0, function(p) p:serve() local s = p:semaphore('s', 0) "                              \
    "for i = 1, 1e9 do p:post(s) p:sleep('1s') end end)"

Test (blocked, a_server_that_is_cut_off_can_still_do_what_is_missing) {
    outcome o = perform("property('n', 'n', function() return 'not yet' end) "
                        "return scenario { nodes = 1, run = channel.shared_memory {}, "
                        "processes = { " BUSY_SERVER " } }",
                        1, NULL);
    cr_expect_eq(verdict_of(&o, "n")->finding.verdict, VERDICT_INCONCLUSIVE);
    cr_expect_eq(verdict_of(&o, "every_process_ends")->finding.verdict, VERDICT_HOLDS);
    cr_expect_not(o.result->no_events_left);
    outcome_clear(&o);
}

Test (blocked, a_server_is_not_advised_to_serve) {
    outcome o = perform(
        "local a = algorithm { name = 'a', provides = 'x', promises = { 'termination' }, "
        "requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } }, "
        "on_request = { PROPOSE = function() end } } "
        "return scenario { nodes = 1, run = { a {}, channel.shared_memory {} }, events = 2000000, "
        "processes = { " BUSY_SERVER " } }",
        1, NULL);
    cr_expect_not_null(strstr(o.result->explanation, "only servers go on"), "%s",
                       o.result->explanation);
    outcome_clear(&o);
}

/* Node 0 indicates D after the request G, or if a heartbeat of node 1 is missing. */
#define AWAITS_SILENCE(before, keys)                                                               \
    before " local a = algorithm { name = 'a', provides = 'x', messages = { M = 'm' }, "           \
           "requests = { G = {} }, indications = { D = {} }, "                                     \
           "on_request = { G = function(me) me:indicate('D') end }, "                              \
           "on_message = { M = function(me) me:arm('w', '1800ms') end }, "                         \
           "on_boot = function(me) if me.id == 1 then me:arm('t', '1s') end end, "                 \
           "on_timer = { w = function(me) me:indicate('D') end, "                                  \
           "t = function(me) me:send(0, 'M') me:arm('t', '1s') end } } "                           \
           "return scenario { nodes = 2, run = a {}, " keys                                        \
           " processes = { process(0, function(p) p:await('D') end) } }"

static void expect_ending(const char *text, verdict expected)
{
    expect_verdict(text, "every_process_ends", expected);
}

Test (blocked, a_rule_whose_message_comes_nearer_can_end_a_wait) {
    expect_ending(AWAITS_SILENCE("", "faults = { drop('M', nth(200)) },"), VERDICT_HOLDS);
    expect_ending(AWAITS_SILENCE("", "faults = { drop('M', nth(200)) }, duration = '9s',"),
                  VERDICT_INCONCLUSIVE);
    expect_ending(AWAITS_SILENCE("", "faults = { duplicate('M', nth(200)) },"), VERDICT_VIOLATED);
}

#define AT_CALL_200(body)                                                                          \
    "local n = 0 on({ timer = 't' }, function() n = n + 1 if n == 200 then " body " end end)"
#define ACTS AT_CALL_200("act(request(0, 'G'))")

Test (blocked, a_callback_that_is_still_called_and_can_act_can_end_a_wait) {
    expect_ending(AWAITS_SILENCE(ACTS, ""), VERDICT_INCONCLUSIVE);
    expect_ending(AWAITS_SILENCE(ACTS, "duration = '9s',"), VERDICT_INCONCLUSIVE);
    expect_ending(AWAITS_SILENCE(ACTS, "settle = '300s',"), VERDICT_HOLDS);
    expect_ending(AWAITS_SILENCE(ACTS, "settle = '60s',"), VERDICT_VIOLATED);
    expect_ending(
        AWAITS_SILENCE("local t = { run = act } local function f() t.run(request(0, 'G')) end "
                       "on({ timer = 'w' }, f) " AT_CALL_200("f()"),
                       ""),
        VERDICT_INCONCLUSIVE);
    expect_ending(AWAITS_SILENCE("on({ timer = 'w' }, function() act(crash(0)) end) " AT_CALL_200(
                                     "n = 0"),
                                 ""),
                  VERDICT_VIOLATED);
}

Test (blocked, the_time_to_think_does_not_use_up_settle) {
    outcome o = perform(
        "local a = algorithm { name = 'slow', provides = 'echo', state = { v = 0, n = 0 },\n"
        "  requests = { ECHO = { value = 0 } }, indications = { ECHO_OK = { value = 0 } },\n"
        "  answers = { ECHO = 'ECHO_OK' },\n"
        "  on_request = { ECHO = function(me, m) me.v, me.n = m.value, 0 me:arm('t', 0) end },\n"
        "  on_timer = { t = function(me) me.n = me.n + 1\n"
        "    if me.n < 900 then me:arm('t', '10ms')\n"
        "    else me:indicate('ECHO_OK', { value = me.v }) end end } }\n"
        "return scenario { nodes = 1, run = a {}, settle = '10s',\n"
        "  workload = request_clients { requests = 2, think = '1500ms' } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "every_request_answered")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}
