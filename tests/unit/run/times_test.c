/* Times of clients whose true values can be calculated by hand. Each message takes 1 ms. */
#include "test_run.h"

#include "../observe/metric_text.h"
#include "drive/chaos.h"

#define LOCK(rest)                                                                                 \
    "return scenario { nodes = 3, run = mutex.coordinator {}, preempt = false, " rest " }"

static void run_has(const char *text, const char *metric, const char *value)
{
    outcome o = perform(text, 1, NULL);
    expect_metric(o.result->metrics, metric, value, text);
    outcome_clear(&o);
}

#define DURING_GRANT(entries, fault)                                                               \
    LOCK("workload = lock_clients { clients = { 1 }, think = '10s', hold = '1ms', entries "        \
         "= " entries " }, faults = { at('10001500us', " fault ") }")

Test (times, a_recovery_does_not_last_while_clients_think) {
    run_has(DURING_GRANT("5", "pause(2, { lasts = '1ms' })"), "time_to_recover_ns", "2000000");
    run_has(DURING_GRANT("1", "pause(2, { lasts = '1ms' })"), "not_recovered", "0");
    run_has(DURING_GRANT("5", "crash(0)"), "not_recovered", "1");
}

#define LOCAL_GRANTS(lock, clients, fault)                                                         \
    "return scenario { nodes = 4, run = mutex." lock                                               \
    " {}, duration = '1s', workload = lock_clients { clients = " clients                           \
    ", hold = '5ms', think = '5ms' }, faults = { at('100ms', " fault ") } }"

Test (times, a_grant_that_a_node_makes_by_itself_is_no_recovery) {
    run_has(LOCAL_GRANTS("raymond", "{ 0, 3 }", "pause(1, { lasts = '500ms' })"),
            "time_to_recover_ns", "503000000");
    run_has(LOCAL_GRANTS("raymond", "{ 0, 3 }", "crash(1)"), "not_recovered", "1");
}

/* Node 0 is the coordinator, and sends messages to itself. Node 1 asks long after the fault. */
#define LATE_REQUEST(fault)                                                                        \
    LOCK("duration = '1s', processes = { process(0, function(p) for i = 1, 90 do p:lock(0) "       \
         "p:sleep('5ms') p:unlock(0) p:sleep('5ms') end end), process(1, function(p) "             \
         "p:sleep('205ms') p:lock(0) p:unlock(0) end) }, faults = { at('100ms', " fault ") }")

Test (times, grants_that_a_node_makes_by_itself_do_not_end_the_watch) {
    run_has(LATE_REQUEST("cut(1, 0)"), "not_recovered", "1");
}

/* Node 0 owns the object. Node 1 reads its own copy all the time; node 2 has none. */
#define LATE_READ(fault)                                                                           \
    "return scenario { nodes = 4, run = memory.write_invalidate {}, preempt = false, "             \
    "duration = '1s', processes = { "                                                              \
    "process(1, function(p) for i = 1, 90 do p:read(0) p:sleep('10ms') end end), "                 \
    "process(2, function(p) p:sleep('205ms') p:read(0) end) }, "                                   \
    "faults = { at('100ms', " fault ") } }"

Test (times, a_read_of_a_local_copy_is_no_recovery) {
    run_has(LATE_READ("pause(0, { lasts = '500ms' })"), "time_to_recover_ns", "396000000");
    run_has(LATE_READ("cut(2, 0)"), "not_recovered", "1");
}

Test (times, a_local_read_does_not_shorten_the_wait_of_a_paused_client) {
    run_has("return scenario { nodes = 3, objects = 2, run = memory.write_invalidate {}, "
            "workload = programs { [1] = { wait('10ms'), write(0, 1) }, "
            "[0] = { wait('1004ms'), read(1) } }, "
            "faults = { at('5ms', pause(1, { lasts = '1s' })) } }",
            "time_to_recover_ns", "997000000");
}

Test (times, an_election_begins_with_a_message_of_the_election_below) {
    run_has("local wrap = algorithm { name = 'wrap', provides = 'election', uses = { 'election' }, "
            "on_request = { ELECT = function(me) me:request('election', 'ELECT') end }, "
            "on_indication = { LEADER = function(me, m) me:indicate('LEADER', m) end } } "
            "return scenario { nodes = 3, duration = '2s', run = wrap { election = "
            "election.chang_roberts { failure_detector = failure_detector.heartbeat {} } }, "
            "faults = { at('700ms', crash(0, { lasts = '500ms' })) } }",
            "time_to_recover_ns", "6000000");
}

/* Node 0 remains the leader, but it needs one of the others for the command. */
#define LATE_COMMAND(faults)                                                                       \
    "return scenario { nodes = 3, run = log.raft { timeout = 0 }, duration = '1s', faults = { "    \
    "at(0, request(0, 'CAMPAIGN')), at('100ms', " faults "), "                                     \
    "at('160ms', request(0, 'APPEND', { value = 1 })) } }"

Test (times, a_log_has_recovered_when_it_answers_a_request) {
    run_has(LATE_COMMAND("pause(1, { lasts = '200ms' }), pause(2, { lasts = '200ms' })"),
            "time_to_recover_ns", "141000000");
    run_has(LATE_COMMAND("crash(1), crash(2)"), "not_recovered", "1");
}

Test (times, the_copy_of_a_heartbeat_can_lead_to_an_answer) {
    const char *text =
        "local a = algorithm { name = 'a', provides = 'x', requests = { GENERATE = {} },\n"
        "indications = { OK = {} }, answers = { GENERATE = 'OK' }, messages = { BEAT = 'beat' },\n"
        "state = { waits = false }, on_boot = function(me) me:send(1 - me.id, 'BEAT') end,\n"
        "on_request = { GENERATE = function(me) me.waits = true end },\n"
        "on_message = { BEAT = function(me) if me.waits then me:indicate('OK') end end } }\n"
        "return scenario { nodes = 2, run = a {}, duration = '1s', faults = {\n"
        "duplicate('BEAT', nth(1), '5ms'), at('2ms', request(1, 'GENERATE')) } }";
    run_has(text, "unanswered", "0");
    run_has(text, "response_ns", "4000000");
}

Test (times, a_process_behind_the_holder_on_its_node_has_a_synchronisation_delay) {
    run_has("local function twice(p)\n"
            "for i = 1, 2 do p:lock(0) p:sleep('5ms') p:unlock(0) p:sleep('1s') end end\n" LOCK(
                "processes = { process(1, twice), process(1, twice) }"),
            "synchronisation_delay_ns", "2000000");
}

/* Node 1 releases at 52 ms. Node 2 has given up at 10 ms, but its request remains. */
#define AFTER_TIMEOUT(rest)                                                                        \
    "return scenario { nodes = 4, run = mutex.read_write {}, preempt = false, processes = { "      \
    "process(1, function(p) p:lock(0) p:sleep('50ms') p:unlock(0) end), "                          \
    "process(2, function(p) p:sleep('5ms') p:lock(0, { timeout = '5ms', shared = " rest            \
    " end) } }"

Test (times, a_client_that_has_given_up_does_not_wait_at_a_release) {
    outcome o = perform(AFTER_TIMEOUT("false }) p:sleep('43ms') p:lock(0) p:unlock(0)"), 1, NULL);
    cr_expect_eq(o.result->metrics->entries, 2);
    cr_expect_eq(histogram_count(o.result->metrics->synchronisation), 0);
    outcome_clear(&o);
}

Test (times, a_synchronisation_delay_goes_on_after_a_refused_grant) {
    run_has(AFTER_TIMEOUT("true }) p:lock(0) p:unlock(0)"), "synchronisation_delay_ns", "4000000");
    run_has(AFTER_TIMEOUT("true }) end), process(2, function(p) p:sleep('12ms') "
                          "p:lock(0) p:unlock(0)"),
            "synchronisation_delay_ns", "4000000");
}

/* A second reader is granted the resource after the fault. The writer waits from 20 ms on. */
#define BEHIND_READER(holds, paused)                                                               \
    "return scenario { nodes = 4, run = mutex.read_write {}, preempt = false, processes = { "      \
    "process(1, function(p) p:lock(0, { shared = true }) p:sleep('" holds "') p:unlock(0) end), "  \
    "process(2, function(p) p:sleep('15ms') p:lock(0, { shared = true }) p:unlock(0) end), "       \
    "process(3, function(p) p:sleep('20ms') p:lock(0) p:unlock(0) end) }, "                        \
    "faults = { at('10ms', pause(" paused ")) } }"

Test (times, the_wait_for_a_holder_is_a_time_to_recover_only_if_it_is_paused) {
    run_has(BEHIND_READER("20ms", "1, { lasts = '400ms' }"), "time_to_recover_ns", "392000000");
    run_has(BEHIND_READER("400ms", "1, { lasts = '1ms' }"), "time_to_recover_ns", "2000000");
}

#define PAUSED "duration = '1s', faults = { at('1ms', pause(1, { lasts = '100ms' })), "

Test (times, include_the_pause_for_which_a_request_waits) {
    run_has(LOCK(PAUSED "at('2ms', request(1, 'ACQUIRE')), at('200ms', request(1, 'RELEASE')) }"),
            "waiting_ns", "101000000");
    run_has("return scenario { nodes = 3, run = memory.write_invalidate {}, " PAUSED
            "at('2ms', request(1, 'READ')) } }",
            "read_ns", "101000000");
}

Test (times, the_synchronisation_of_clocks_is_no_fault) {
    for (int drifts = 0; drifts < 2; drifts++) {
        run_options options = {.chaos = 1u << (drifts ? CHAOS_DRIFT : CHAOS_PAUSE)};
        outcome o = perform(LOCK("clocks = { sync = { every = '1s' } }, workload = lock_clients { "
                                 "hold = '1s', entries = 4 }"),
                            1, &options);
        cr_expect_eq(strstr(o.result->suffered, "\"drift\":{") != NULL, drifts, "%s",
                     o.result->suffered);
        outcome_clear(&o);
    }
}

Test (times, a_fault_can_hit_all_nodes) {
    run_has(LOCK("workload = lock_clients { clients = { 1 }, entries = 1, start = '1ms' }, "
                 "faults = { at(0, slow(all(), '5ms')) }"),
            "waiting_ns", "12000000");
    run_has("return scenario { nodes = 3, run = log.raft {}, duration = '3s', "
            "faults = { at('1s', crash(all(), { lasts = '1ms' })) } }",
            "leaders_declared", "2");
}

#define ELECTION(rest) "return scenario { nodes = 3, duration = '1s', run = election." rest " }"
#define WATCHED " { failure_detector = failure_detector.heartbeat {} }, "

Test (times, an_election_that_no_client_calls_begins_with_its_first_message) {
    run_has(ELECTION("chang_roberts" WATCHED "late = { 0 }, faults = { at('500ms', join(0)) }"),
            "time_to_agree_ns", "5000000");
}

#define RAFT(parameters, faults)                                                                   \
    "return scenario { nodes = 3, duration = '3s', run = log.raft { " parameters " }, "            \
    "faults = { " faults " } }"

Test (times, an_election_of_a_log_begins_with_campaign) {
    run_has(RAFT("timeout = 0", "at('1s', request(0, 'CAMPAIGN'))"), "time_to_agree_ns", "3000000");
}

Test (times, a_fault_that_has_ended_is_not_charged_with_a_campaign) {
    outcome o =
        perform(RAFT("",
                     "at('1s', pause(0, { lasts = '1ms' })), at('2500ms', request(2, 'CAMPAIGN'))"),
                1, NULL);
    cr_expect_eq(o.result->metrics->leaders, 2);
    cr_expect_eq(histogram_count(recovery_time(o.result->metrics->recovery)), 0);
    outcome_clear(&o);
}

#define BEFORE_RETURN(fault)                                                                       \
    ELECTION(                                                                                      \
        "bully {}, faults = { at('100ms', crash(2), elect(0)), at('500ms', recover(2)), " fault    \
        " }")

Test (times, a_fault_that_has_ended_is_not_charged_with_the_return_of_a_node) {
    run_has(BEFORE_RETURN("at('300ms', pause(0, { lasts = '1ms' }))"), "time_to_recover_ns",
            "102000000");
    run_has(BEFORE_RETURN("at('300ms', cut(0, 1, { lasts = '1ms' }))"), "time_to_recover_ns",
            "102000000");
    run_has(BEFORE_RETURN("at('300ms', cut(2, 1)), at('400ms', pause(0, { lasts = '1ms' }))"),
            "not_recovered", "1");
}

Test (times, a_disagreement_that_begins_after_the_duration_has_no_time) {
    outcome o = perform(
        "return scenario { nodes = 2, duration = '1s', links = { latency = '60ms' }, "
        "run = election.bully { contest = true, announce_every = '300ms', failure_detector = "
        "failure_detector.heartbeat { interval = '100ms', timeout = '250ms' } }, "
        "faults = { at('856ms', partition({ 1 }, { lasts = '50ms' })) } }",
        1, NULL);
    cr_expect_eq(histogram_count(o.result->metrics->agreeing), 0);
    cr_expect_eq(histogram_count(recovery_time(o.result->metrics->recovery)), 0);
    outcome_clear(&o);
}

/* A request of node 1 takes 10 ms and two messages. Every second answer is `other`. */
#define OWN_SERVICE(other, rest)                                                                   \
    "local a = algorithm { name = 'a', provides = 'x', requests = { CAS = {} }, "                  \
    "indications = { OK = {}, " other " = {} }, answers = { CAS = { 'OK', '" other "' } }, "       \
    "messages = { Q = 'q', A = 'a' }, state = { n = 0 }, "                                         \
    "on_request = { CAS = function(me) me:send(0, 'Q') end }, "                                    \
    "on_message = { Q = function(me) me:send(1, 'A') end, A = function(me) me.n = me.n + 1 "       \
    "me:indicate(me.n % 2 == 0 and '" other "' or 'OK') end } } "                                  \
    "local function asks(p) for i = 1, 20 do p:ask('CAS') end end "                                \
    "return scenario { nodes = 2, run = a {}, links = { latency = '5ms' }, preempt = false, " rest \
    " }"
#define ONE_ASKS "processes = { process(1, asks) }"

Test (times, only_results_count_for_the_costs_of_an_own_service) {
    run_has(OWN_SERVICE("CAS_FAILED", ONE_ASKS), "requests_failed", "0");
    run_has(OWN_SERVICE("CAS_FAILED", ONE_ASKS), "answers_per_second", "100.000");
    run_has(OWN_SERVICE("CAS_FAILED", ONE_ASKS), "messages_per_answer", "2.000");
    run_has(OWN_SERVICE("CAS_UNCERTAIN", ONE_ASKS), "requests_given_up", "10");
    run_has(OWN_SERVICE("CAS_UNCERTAIN", ONE_ASKS), "answers_per_second", "50.000");
    run_has(OWN_SERVICE("CAS_ABORTED", ONE_ASKS), "messages_per_answer", "4.000");
}

Test (times, the_costs_of_an_own_service_are_those_of_the_measured_time) {
    const char *text = OWN_SERVICE("NO", ONE_ASKS ", warm_up = '50ms', duration = '145ms'");
    run_has(text, "answers_per_second", "100.000");
    run_has(text, "messages_per_answer", "2.000");
    run_has(OWN_SERVICE("NO", ONE_ASKS ", duration = '1s', faults = { at('101ms', crash(0)) }"),
            "answers_per_second", "10.000");
}

/* The messages count until dasim ends the run, which depends on `settle`. */
Test (times, a_run_that_servers_keep_alive_has_no_messages_per_answer) {
    run_has(OWN_SERVICE("NO", "processes = { process(1, asks), process(0, function(p) p:serve() "
                              "p:await('OK') end) }"),
            "messages_per_answer", "");
}

Test (times, the_recovery_of_an_own_service_has_no_value) {
    run_has(OWN_SERVICE("NO", ONE_ASKS ", faults = { at('1ms', crash(0)) }"), "not_recovered", "");
}

static void times_sum_to(const char *text, int64_t ms)
{
    outcome o = perform(text, 1, NULL);
    cr_expect_eq((int64_t)histogram_sum(o.result->metrics->response), ms * 1000000, "%s", text);
    outcome_clear(&o);
}

/* An answer takes 10 ms. One process ends at 390 ms, the other one at 400 ms. */
Test (times, the_response_time_includes_the_wait_behind_other_processes) {
    times_sum_to(OWN_SERVICE("NO", "processes = { process(1, asks), process(1, asks) }"), 790);
    times_sum_to(OWN_SERVICE("NO", "processes = { process(1, asks), "
                                   "process(1, function(p) p:sleep('1s') asks(p) end) }"),
                 400);
}

/* The node syncs at 1 ms, and answers immediately. */
#define STORE(clients, fault)                                                                      \
    "local a = algorithm { name = 'a', provides = 'x', requests = { GENERATE = {} }, "             \
    "indications = { OK = {} }, answers = { GENERATE = 'OK' }, stable = { n = 0 }, "               \
    "on_boot = function(me) me:arm('t', '1ms') end, "                                              \
    "on_timer = { t = function(me) me:sync() end }, "                                              \
    "on_request = { GENERATE = function(me) me:indicate('OK') end } } "                            \
    "return scenario { nodes = 1, run = a {}, preempt = false, " clients ", faults = { " fault     \
    " } }"
#define SLOW_DISK "at(0, disk(0, { slow = '100ms' }))"
#define PAUSE "at('1ms', pause(0, { lasts = '100ms' }))"
#define CLIENT_AT_10 "workload = request_clients { requests = 1, start = '10ms' }"
#define PROCESS_AT_10(then)                                                                        \
    "processes = { process(0, function(p) p:sleep('10ms') " then " p:ask('GENERATE') end) }"

Test (times, the_response_time_includes_the_wait_for_the_node) {
    times_sum_to(STORE(CLIENT_AT_10, SLOW_DISK), 91);
    times_sum_to(STORE(CLIENT_AT_10, PAUSE), 91);
    times_sum_to(STORE(CLIENT_AT_10 ", service_time = '5ms'", SLOW_DISK), 96);
    times_sum_to(STORE(PROCESS_AT_10(""), SLOW_DISK), 91);
    times_sum_to(STORE(PROCESS_AT_10(""), PAUSE), 91);
    times_sum_to(STORE(PROCESS_AT_10("p:ask('GENERATE')"), PAUSE), 91);
    times_sum_to(STORE(PROCESS_AT_10("p:sleep('1s')"), PAUSE), 0);
}

/* The answer and then the timeout wait for the end of the pause at 101 ms. */
Test (times, an_overdue_timeout_does_not_count_a_wait_twice) {
    times_sum_to(OWN_SERVICE("NO", "processes = { process(1, function(p) for i = 1, 2 do "
                                   "p:ask('CAS', {}, { timeout = '20ms' }) end end) }, "
                                   "faults = { at('1ms', pause(1, { lasts = '100ms' })) }"),
                 111);
}

#define PAUSED_READER(clients)                                                                     \
    "return scenario { nodes = 1, run = memory.write_invalidate {}, preempt = false, " clients     \
    ", faults = { " PAUSE " } }"

Test (times, the_time_of_an_access_includes_the_wait_for_the_node) {
    const char *const texts[] =
        {PAUSED_READER("workload = memory_clients { accesses = 1, start = '10ms', writes = '0%' }"),
         PAUSED_READER("processes = { process(0, function(p) p:sleep('10ms') p:read(0) end) }")};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        run_has(texts[i], "read_ns", "91000000");
    }
}
