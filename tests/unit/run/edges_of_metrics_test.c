/* The beginning and the end of the measured time do not change what a request or a fault costs. */
#include "test_run.h"

#include "observe/censored_times.h"
#include "observe/metric_table.h"

#include <criterion/criterion.h>

#define MS INT64_C(1000000)

/* Each answer costs two messages. */
#define ECHO(keys)                                                                                 \
    "return scenario { nodes = 3, run = algorithm { name = 'a', provides = 'echo', "               \
    "requests = { ECHO = { value = 0 } }, indications = { ECHO_OK = { value = 0 } }, "             \
    "answers = { ECHO = 'ECHO_OK' }, messages = { Q = { value = 0 }, A = { value = 0 } }, "        \
    "on_request = { ECHO = function(me, m) me:send(0, 'Q', m) end }, on_message = { "              \
    "Q = function(me, m) me:send(m.from, 'A', m) end, "                                            \
    "A = function(me, m) me:indicate('ECHO_OK', m) end } } {}, " keys " }"

/* In thousandths; -1: the run has no value. */
static int64_t metric_of(const char *text, uint64_t seed, const char *name)
{
    outcome o = perform(text, seed, NULL);
    const metric_value value = metric_find(name)->read(o.result->metrics);
    outcome_clear(&o);
    return value.denominator > 0 ? value.numerator * 1000 / value.denominator : -1;
}

Test (edges_of_metrics, requests_from_the_warm_up_do_not_make_answers_cheaper) {
    static const char *const texts[] = {
        ECHO("duration = '2s', warm_up = '1s', links = { latency = '400ms' }, "
             "faults = { every('10ms', request(1, 'ECHO')) }"),
        ECHO("duration = '10s', warm_up = '5s', "
             "faults = { at(0, slow(0, '20ms')), every('10ms', request(1, 'ECHO')) }"),
        ECHO("warm_up = '15ms', links = { latency = '4ms' }, "
             "workload = request_clients { clients = { 1, 2 }, requests = 5 }"),
        ECHO("warm_up = '100ms', faults = { at('38ms', pause(1, { lasts = '150ms' })) }, "
             "workload = request_clients { clients = { 1 }, think = '60ms', requests = 2 }"),
    };
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        cr_expect_eq(metric_of(texts[i], 1, "messages_per_answer"), 2000, "text %zu", i);
    }
}

#define TWO_CLIENTS(faults)                                                                        \
    ECHO("duration = '1s', warm_up = '100ms', faults = { " faults " }, "                           \
         "workload = request_clients { clients = { 1, 2 }, think = '8ms' }")

Test (edges_of_metrics, a_client_that_still_waits_for_a_request_from_the_warm_up_is_a_long_wait) {
    const char *name = "long_early_waits";
    cr_expect_eq(metric_of(TWO_CLIENTS("drop('Q', nth(1), { from = 2 })"), 1, name), 1000);
    cr_expect_eq(metric_of(TWO_CLIENTS(""), 1, name), 0);
    cr_expect_eq(metric_of(TWO_CLIENTS("at('9ms', crash(2))"), 1, name), 0);
    cr_expect_eq(metric_of(ECHO("duration = '1s', warm_up = '100ms', faults = { drop('Q', nth(1)), "
                                "every('10ms', request(1, 'ECHO')) }"),
                           1, name),
                 0, "no client waits");
}

#define ASKS(options, faults)                                                                      \
    ECHO("duration = '1s', warm_up = '100ms', faults = { drop('Q', nth(1)), " faults " }, "        \
         "processes = { process(1, { name = 'x' }, function(p) p:ask('ECHO', {}" options           \
         ") end), "                                                                                \
         "process(2, function(p) for _ = 1, 80 do p:sleep('10ms') p:ask('ECHO') end end) }")

Test (edges_of_metrics, a_process_that_has_given_up_or_was_killed_has_no_long_wait) {
    cr_expect_eq(metric_of(ASKS("", ""), 1, "long_early_waits"), 1000);
    cr_expect_eq(metric_of(ASKS(", { timeout = '5ms' }", ""), 1, "long_early_waits"), 0);
    cr_expect_eq(metric_of(ASKS("", "at('20ms', kill('x'))"), 1, "long_early_waits"), 0);
}

#define LEADER_CRASHES(timeout)                                                                    \
    "return scenario { nodes = 3, duration = '10s', warm_up = '1s', run = election.bully { "       \
    "timeout = '" timeout "', failure_detector = failure_detector.heartbeat {} }, "                \
    "faults = { at('900ms', crash(2)) } }"

Test (edges_of_metrics, an_election_from_the_warm_up_can_be_a_long_wait) {
    cr_expect_eq(metric_of(LEADER_CRASHES("5s"), 1, "long_early_waits"), 1000);
    cr_expect_eq(metric_of(LEADER_CRASHES("100ms"), 1, "long_early_waits"), 0);
}

Test (edges_of_metrics, requests_that_are_half_done_at_the_end_of_the_warm_up_lower_no_cost) {
    const char *writes = "return scenario { nodes = 3, duration = '2s', warm_up = '1s', "
                         "run = memory.write_update { sequencer = true }, "
                         "links = { latency = '100ms', fifo = true }, "
                         "faults = { every('10ms', request(1, 'WRITE', { value = 1 })) } }";
    cr_expect_eq(metric_of(writes, 1, "messages_per_access"), 3000);
}

Test (edges_of_metrics, a_process_that_locks_again_does_not_wait_for_itself) {
    const char *text = "return scenario { nodes = 2, run = mutex.coordinator {}, preempt = false, "
                       "processes = { process(1, function() end), process(1, function(p) "
                       "for _ = 1, 3 do p:lock(0) p:sleep('5ms') p:unlock(0) end end) } }";
    cr_expect_eq(metric_of(text, 1, "synchronisation_delay_ns"), -1);
}

Test (edges_of_metrics, the_time_in_which_clients_hang_is_not_part_of_their_rate) {
    const char *text =
        ECHO("workload = request_clients { clients = { 1, 2 }, think = '8ms', requests = 100 }, "
             "faults = { at('505ms', crash(0)), at('10s', slow(1, '1ms')) }");
    cr_expect_eq(metric_of(text, 1, "answers_per_second"), 200000);
    cr_expect_eq(metric_of(text, 1, "messages_per_answer"), -1);
}

Test (edges_of_metrics, a_request_that_is_never_granted_is_no_cost_of_the_entry_before_it) {
    cr_expect_eq(metric_of("return scenario { nodes = 4, run = mutex.ricart_agrawala {}, "
                           "workload = lock_clients { clients = { 0 }, hold = '5ms', entries = 9 },"
                           "faults = { at('10ms', crash(3)) } }",
                           1, "messages_per_entry"),
                 6000);
}

#define PAUSES(duration)                                                                           \
    "return scenario { nodes = 3, run = mutex.ricart_agrawala {}, duration = '" duration "', "     \
    "workload = lock_clients { clients = { 0, 1 }, hold = '5ms', think = exponential('5ms') }, "   \
    "faults = { every('5s', pause(2, { lasts = '500ms' })) } }"

static bool recovery_is_censored(const char *text)
{
    outcome o = perform(text, 1, NULL);
    const bool is = censored_times_longest(o.result->metrics, TIME_TO_RECOVER) > 0;
    outcome_clear(&o);
    return is;
}

Test (edges_of_metrics, a_write_that_ends_because_syncs_stop_failing_is_censored) {
    outcome o =
        perform("return scenario { nodes = 3, run = memory.replicated { log = log.raft {} }, "
                "duration = '3s', workload = memory_clients { think = '10ms', writes = '100%' }, "
                "faults = { at('1s', disk(all(), { fails = '95%' })) } }",
                1, NULL);
    cr_expect_gt(censored_times_longest(o.result->metrics, TIME_WRITE), 1000 * MS);
    outcome_clear(&o);
}

Test (edges_of_metrics, a_pause_at_the_very_end_has_no_time_to_recover) {
    for (uint64_t seed = 1; seed <= 8; seed++) {
        cr_expect_gt(metric_of(PAUSES("10s"), seed, "time_to_recover_ns") / 1000, 480 * MS);
    }
}

Test (edges_of_metrics, the_time_to_recover_of_a_pause_that_is_cut_short_is_censored) {
    cr_expect_not(recovery_is_censored(PAUSES("10s")));
    cr_expect(recovery_is_censored(PAUSES("10200ms")));
    cr_expect_not(recovery_is_censored(PAUSES("10600ms")));
}

/* The server needs 10 ms for each request, so half of them wait at the end of the `duration`. */
Test (edges_of_metrics, an_overloaded_service_has_time_for_all_its_answers) {
    const char *text =
        "return scenario { nodes = 1, run = algorithm { name = 'a', requests = { JOB = {} }, "
        "indications = { DONE = {} }, answers = { JOB = 'DONE' }, state = { queue = 0 }, "
        "on_request = { JOB = function(me) me.queue = me.queue + 1 "
        "if me.queue == 1 then me:arm('work', '10ms') end end }, "
        "on_timer = { work = function(me) me.queue = me.queue - 1 me:indicate('DONE') "
        "if me.queue > 0 then me:arm('work', '10ms') end end } } {}, duration = '2s', "
        "faults = { every('5ms', request(0, 'JOB')) } }";
    cr_expect_eq(metric_of(text, 1, "unanswered"), 0);
}

/* The first request starts an endless exchange of two messages in each 2 ms, and has no answer.
 * Another client gets an answer for two more messages every 10 ms. */
Test (edges_of_metrics, a_request_that_hangs_does_not_take_the_messages_of_later_ones) {
    const char *text =
        "return scenario { nodes = 3, run = algorithm { name = 'a', requests = { GET = {}, GO = {} "
        "}, indications = { GOT = {}, GONE = {} }, answers = { GET = 'GOT', GO = 'GONE' }, "
        "messages = { Q = {}, A = {}, BATCH = {} }, on_request = { "
        "GET = function(me) me:send(0, 'Q') end, GO = function(me) me:send(0, 'BATCH') end }, "
        "on_message = { Q = function(me, m) me:send(m.from, 'A') end, "
        "A = function(me) me:indicate('GOT') end, "
        "BATCH = function(me, m) me:send(m.from, 'BATCH') end } } {}, duration = '2s', "
        "warm_up = '1s', faults = { at(0, request(2, 'GO')), every('10ms', request(1, 'GET')) } }";
    const int64_t cost = metric_of(text, 1, "messages_per_answer");
    cr_expect(11800 < cost && cost < 12200, "%d", (int)cost);
}

/* A timer begins the exchange of each request, so dasim does not see whose messages they are. */
Test (edges_of_metrics, messages_without_an_owner_are_shared_by_all_answers) {
    const char *text =
        "return scenario { nodes = 2, run = algorithm { name = 'a', requests = { GET = {} }, "
        "indications = { GOT = {} }, answers = { GET = 'GOT' }, messages = { Q = {}, A = {} }, "
        "on_request = { GET = function(me) me:arm('t', '1ms') end }, "
        "on_timer = { t = function(me) me:send(0, 'Q') end }, on_message = { "
        "Q = function(me, m) me:send(m.from, 'A') end, A = function(me) me:indicate('GOT') end } } "
        "{}, duration = '2s', warm_up = '1s', links = { latency = '20ms' }, "
        "faults = { every('10ms', request(1, 'GET')) } }";
    const int64_t cost = metric_of(text, 1, "messages_per_answer");
    cr_expect(1930 < cost && cost < 2070, "%d", (int)cost);
}

#define LATE_CLIENTS(warm_up)                                                                      \
    "return scenario { nodes = 4, run = mutex.token_ring {}, duration = '10s', warm_up = " warm_up \
    ", workload = lock_clients { start = '900ms', think = exponential('1ms'), hold = '10ms' } }"

Test (edges_of_metrics, a_short_warm_up_does_not_hide_the_messages_of_an_idle_start) {
    const int64_t without = metric_of(LATE_CLIENTS("0"), 1, "messages_per_entry");
    const int64_t with = metric_of(LATE_CLIENTS("'1ms'"), 1, "messages_per_entry");
    cr_expect(ABS(with - without) < 10, "%d, %d", (int)with, (int)without);
}

Test (edges_of_metrics, a_vote_that_a_release_from_the_warm_up_frees_is_counted) {
    cr_expect_eq(metric_of("return scenario { nodes = 2, run = mutex.maekawa {}, duration = '2s', "
                           "warm_up = '1s', workload = lock_clients { hold = '10ms' } }",
                           1, "messages_per_entry"),
                 4000);
}

/* Nine nodes. `handlers` belong to the algorithm that uses `below`. */
static char *stack_of(const char *service, const char *handlers, const char *below,
                      const char *workload)
{
    return g_strdup_printf(
        "return scenario { nodes = 9, links = { latency = '3ms', fifo = true }, warm_up = '1s', "
        "duration = '1500ms', workload = %s, run = algorithm { name = 'a', uses = { '%s' }, %s } "
        "{ %s = %s.%s {} } }",
        workload, service, handlers, service, service, below);
}

#define PASSES(service, name)                                                                      \
    name " = function(me, m) me:request('" service "', '" name "', m) end, "
#define PASSES_UP(name) name " = function(me, m) me:indicate('" name "', m) end, "

Test (edges_of_metrics, a_lock_below_another_one_has_its_exact_cost_after_a_warm_up) {
    static const struct {
        const char *name;
        int64_t cost;
    } locks[] = {{"ricart_agrawala", 16000}, {"lamport", 24000}, {"suzuki_kasami", 9000}};
    for (size_t i = 0; i < G_N_ELEMENTS(locks); i++) {
        char *text = stack_of("mutex",
                              "provides = 'mutex', on_request = { " PASSES("mutex", "ACQUIRE")
                                  PASSES("mutex", "RELEASE") "}, on_indication = { " PASSES_UP(
                                      "GRANTED") "}",
                              locks[i].name, "lock_clients { hold = '10ms' }");
        cr_expect_eq(metric_of(text, 1, "messages_per_entry"), locks[i].cost, "%s", locks[i].name);
        g_free(text);
    }
}

Test (edges_of_metrics, so_has_a_lock_below_a_service) {
    char *text =
        stack_of("mutex",
                 "provides = 'echo', requests = { ECHO = { value = 0 } }, "
                 "indications = { ECHO_OK = { value = 0 } }, answers = { ECHO = 'ECHO_OK' }, "
                 "on_request = { ECHO = function(me) me:request('mutex', 'ACQUIRE') end }, "
                 "on_indication = { GRANTED = function(me) me:request('mutex', 'RELEASE') "
                 "me:indicate('ECHO_OK') end }",
                 "ricart_agrawala", "request_clients { think = '1ms' }");
    cr_expect_eq(metric_of(text, 1, "messages_per_answer"), 16000);
    g_free(text);
}

Test (edges_of_metrics, a_write_has_no_cost_if_its_messages_follow_from_the_warm_up) {
    char *text =
        stack_of("memory",
                 "provides = 'memory', on_request = { " PASSES("memory", "READ")
                     PASSES("memory", "WRITE") "}, on_indication = { " PASSES_UP("READ_DONE")
                         PASSES_UP("WRITE_DONE") PASSES_UP("WRITE_UNCERTAIN") "}",
                 "write_invalidate", "memory_clients { think = '1ms', writes = '100%' }");
    cr_expect_eq(metric_of(text, 1, "messages_per_write"), -1);
    g_free(text);
}

Test (edges_of_metrics, a_leader_counts_if_its_election_outlasts_warm_up_and_duration) {
    outcome o = perform("return scenario { nodes = 3, run = election.chang_roberts {}, "
                        "links = { latency = '100ms', fifo = true }, warm_up = '50ms', "
                        "duration = '300ms', faults = { at('10ms', elect(0)) } }",
                        1, NULL);
    cr_expect_eq(o.result->metrics->leaders, 1);
    outcome_clear(&o);
}

/* Otherwise the messages of the idle wait for the paused client would count. */
Test (edges_of_metrics, answers_have_no_cost_if_a_paused_client_never_finishes) {
    const char *text =
        "return scenario { nodes = 3, run = algorithm { name = 'a', messages = { G = {} }, "
        "requests = { ADD = { value = 0 }, READ = {} }, answers = { ADD = 'ADD_OK', READ = "
        "'READ_OK' }, indications = { ADD_OK = {}, READ_OK = { value = 0 } }, "
        "on_boot = function(me) me:arm('g', '100ms') end, on_message = { G = function() end }, "
        "on_timer = { g = function(me) me:broadcast('G') me:arm('g', '100ms') end }, "
        "on_request = { ADD = function(me) me:indicate('ADD_OK') end, "
        "READ = function(me) me:indicate('READ_OK') end } } {}, "
        "workload = request_clients { think = '100ms', requests = 10 }, "
        "faults = { at('350ms', pause(2)) } }";
    cr_expect_eq(metric_of(text, 1, "answers_per_second"), 23000);
    cr_expect_eq(metric_of(text, 1, "messages_per_answer"), -1);
}
