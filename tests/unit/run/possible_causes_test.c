/* The reason of a blocked lock or election, compared with runs that lack one fault: if it works
 * without a fault, the reason must name it. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

enum { NODES = 4, FAULTS = 2, RUNS = 20 /* for each lock */ };

typedef struct scripted_fault {
    char text[80];
    char pattern[80]; /* of a reason that names it */
} scripted_fault;

static scripted_fault draw_fault(GRand *random, int node)
{
    scripted_fault f;
    int kind = g_rand_int_range(random, 0, 5), ms = g_rand_int_range(random, 1, 50);
    int peer = (node + g_rand_int_range(random, 1, NODES)) % NODES;
    if (kind < 2) {
        g_snprintf(f.text, sizeof f.text, "at('%dms', crash(%d, { %s })),", ms, node,
                   kind == 0 ? "lasts = '1us'" : "");
        g_snprintf(f.pattern, sizeof f.pattern, "node %d crashed|to node %d was lost[^;]* down;",
                   node, node);
    } else if (kind == 2) {
        g_snprintf(f.text, sizeof f.text, "at('%dms', cut(%d, %d)),", ms, node, peer);
        g_snprintf(f.pattern, sizeof f.pattern, "node %d to node %d was (cut|lost[^;]* cut;)", node,
                   peer);
    } else {
        g_snprintf(f.text, sizeof f.text, "drop({ sent = true, from = %d }, nth(%d)),", node,
                   1 + ms % 6);
        g_snprintf(f.pattern, sizeof f.pattern, "node %d to node . was lost[^;,]*;", node);
    }
    return f;
}

/* NULL: the lock is not blocked. To be freed. */
static char *reason_with(const char *lock, int seed, const char *first, const char *second)
{
    char *text = g_strdup_printf(
        "return scenario { nodes = %d, resources = %d, run = mutex.%s {}, duration = '200ms', "
        "settle = '300ms', workload = lock_clients { think = uniform('0ms', '20ms'), hold = '3ms', "
        "entries = 3, pick = 'random', %s }, faults = { %s %s } }",
        NODES, 1 + seed % 2, lock, g_str_equal(lock, "read_write") ? "shared = '50%'" : "", first,
        second);
    outcome o = perform(text, (uint64_t)seed, NULL);
    const finding *found = &verdict_of(&o, "every_request_granted")->finding;
    char *reason = found->verdict == VERDICT_VIOLATED ? g_strdup(found->reason) : NULL;
    outcome_clear(&o);
    g_free(text);
    return reason;
}

/* Returns the number of faults without which the lock works. */
static int compare(const char *lock, int seed, GRand *random)
{
    scripted_fault drawn[FAULTS];
    int node = g_rand_int_range(random, 0, NODES), necessary = 0;
    for (int i = 0; i < FAULTS; i++) {
        drawn[i] = draw_fault(random, (node + i) % NODES);
    }
    char *reason = reason_with(lock, seed, drawn[0].text, drawn[1].text);
    for (int i = 0; reason && i < FAULTS; i++) {
        char *without = reason_with(lock, seed, drawn[1 - i].text, "");
        necessary += without == NULL;
        cr_expect(without || g_regex_match_simple(drawn[i].pattern, reason, 0, 0),
                  "%s, seed %d, %s %s", lock, seed, drawn[i].text, reason);
        g_free(without);
    }
    g_free(reason);
    return necessary;
}

Test (possible_causes, include_each_fault_without_which_the_lock_works) {
    static const char *const locks[] =
        {"carvalho_roucairol", "coordinator", "lamport",    "maekawa",
         "naimi_trehel",       "raymond",     "read_write", "ricart_agrawala",
         "suzuki_kasami",      "token_ring",  "two_tokens"};
    GRand *random = g_rand_new_with_seed(1);
    for (size_t i = 0; i < G_N_ELEMENTS(locks); i++) {
        int necessary = 0;
        for (int seed = 1; seed <= RUNS; seed++) {
            necessary += compare(locks[i], seed, random);
        }
        cr_expect_gt(necessary, 0, "%s", locks[i]);
    }
    g_rand_free(random);
}

Test (possible_causes, say_if_there_are_more_than_three) {
    char *reason = reason_with("lamport", 2, "drop('REQUEST', each())", "");
    cr_expect(g_regex_match_simple("^possible cause: [^;]*(; also possible: [^;]*){2}; there are "
                                   "more possible causes; node",
                                   reason, 0, 0),
              "%s", reason);
    g_free(reason);
}

Test (possible_causes, of_an_election_include_a_loss_before_a_harmless_restart) {
    static const char *const losses[] = {"", "drop('ELECTION', nth(2))"};
    for (size_t i = 0; i < G_N_ELEMENTS(losses); i++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 5, run = election.chang_roberts {}, duration = '1s', "
            "faults = { at('5ms', elect(0)), at('8ms', crash(0, { lasts = '1us' })), %s } }",
            losses[i]);
        outcome o = perform(text, 1, NULL);
        const finding *found = &verdict_of(&o, "agreement_on_leader")->finding;
        cr_assert_eq(found->verdict, i == 0 ? VERDICT_HOLDS : VERDICT_VIOLATED);
        cr_expect(i == 0 || strstr(found->reason, "from node 1 to node 2 was lost"), "%s",
                  found->reason);
        outcome_clear(&o);
        g_free(text);
    }
}

/* The property is violated, and its reason begins with these words. Returns the time in ms. */
static int64_t expect_cause(const char *keys, const char *name, const char *words)
{
    char *text = g_strdup_printf("return scenario { %s }", keys);
    outcome o = perform(text, 1, NULL);
    const finding *found = &verdict_of(&o, name)->finding;
    cr_assert_eq(found->verdict, VERDICT_VIOLATED, "%s", keys);
    cr_expect(g_str_has_prefix(found->reason, words), "%s", found->reason);
    int64_t ms = found->at / 1000000;
    outcome_clear(&o);
    g_free(text);
    return ms;
}

/* In both runs a harmless REQUEST is lost before the TOKEN. */
Test (possible_causes, are_the_fault_and_not_one_of_several_messages_that_it_has_lost) {
    expect_cause("nodes = 3, run = mutex.suzuki_kasami {}, "
                 "links = { latency = '1ms', link(1, 2, { latency = '2ms' }) }, "
                 "workload = lock_clients { clients = { 1 }, think = '10ms', entries = 1 }, "
                 "faults = { at('11.5ms', partition({ 1 }, { lasts = '5ms' })) }",
                 "every_request_granted", "the network was split at 11.5 ms; node 1 has waited");
    expect_cause("nodes = 4, run = mutex.suzuki_kasami {}, faults = { at('18ms', crash(3)) }, "
                 "workload = lock_clients { think = '10ms', hold = '5ms', entries = 3 }",
                 "every_request_granted", "node 3 crashed at 18.0 ms; node 0 has waited");
}

#define REPEATING_MEMORY                                                                           \
    "nodes = 4, objects = 2, settle = '1s', "                                                      \
    "run = memory.write_invalidate { retransmit = '10ms', durable = true }, "                      \
    "workload = memory_clients { think = '10ms', writes = '50%', accesses = 4 }, "

Test (possible_causes, are_not_the_last_repetition_of_a_message) {
    cr_expect_eq(expect_cause(REPEATING_MEMORY "faults = { at('26ms', crash(3)) }",
                              "every_access_completed", "node 3 crashed at 26.0 ms; "),
                 34);
    cr_expect_eq(expect_cause("nodes = 5, duration = '100ms', settle = '1s', run = election.bully "
                              "{ timeout = '3ms', terms = true, contest = true, announce_every = "
                              "'10ms', failure_detector = failure_detector.heartbeat { interval = "
                              "'5ms', timeout = '20ms' } }, "
                              "faults = { at('12ms', partition({ 0, 1 }, { 2, 3, 4 })) }",
                              "agreement_on_leader",
                              "possible cause: the network was split at 12.0 ms; "),
                 35);
}

Test (possible_causes, of_an_election_include_a_crash_that_is_over) {
    expect_cause("nodes = 5, run = election.chang_roberts {}, duration = '100ms', "
                 "faults = { at('26ms', crash(0, { lasts = '28ms' })), at('41ms', elect(2)) }",
                 "agreement_on_leader",
                 "possible cause: node 0 crashed at 26.0 ms, and the ELECTION from node 4 to node "
                 "0 was lost at 44.0 ms, because its receiver was down; no node names a leader");
}

#define LOST_TO_CRASHED(crash)                                                                     \
    "nodes = 3, run = mutex.ricart_agrawala {}, links = { latency = '1ms' }, "                     \
    "workload = lock_clients { clients = { 1 }, think = '10ms', entries = 1 }, "                   \
    "faults = { at('5ms', " crash "), drop('REQUEST', nth(1), { to = 2 }) }"

Test (possible_causes, leave_out_a_loss_on_the_way_to_a_node_that_stays_down) {
    expect_cause(LOST_TO_CRASHED("crash(2)"), "every_request_granted",
                 "node 2 crashed at 5.00 ms; node 1 has waited");
    expect_cause(LOST_TO_CRASHED("crash(2, { lasts = '5.5ms' })"), "every_request_granted",
                 "possible cause: the REQUEST from node 1 to node 2 was lost at 10.0 ms; ");
}

/* The server never answers, but it could have done so later. */
Test (possible_causes, include_the_crash_of_an_idle_process_that_could_have_sent) {
    expect_cause("nodes = 2, run = channel.mailbox {}, faults = { at('100ms', crash(0)) }, "
                 "processes = { process(0, function(p) p:serve() p:receive() p:receive() end), "
                 "process(1, function(p) p:send(0, 'x') p:receive() end) }",
                 "every_process_ends", "possible cause: node 0 crashed at 100 ms; ");
}

/* The sender forgets to deliver its own message. */
Test (possible_causes, are_not_certain_if_no_message_follows_a_crash) {
    expect_cause(
        "nodes = 3, duration = '1s', run = algorithm { name = 'b', provides = 'broadcast', "
        "promises = { 'reliable_delivery' }, requests = { BROADCAST = { value = 0 } }, "
        "indications = { DELIVER = { value = 0 } }, messages = { DATA = { value = 0 } }, "
        "on_request = { BROADCAST = function(me, m) me:broadcast('DATA', m) end }, "
        "on_message = { DATA = function(me, m) me:indicate('DELIVER', m) end } } {}, faults = { "
        "at('1ms', request(0, 'BROADCAST', { value = 1 })), at('500ms', crash(2)) }",
        "reliable_delivery", "possible cause: node 2 crashed at 500 ms; ");
}

#define LOCK_CLIENTS                                                                               \
    "links = { latency = '2ms', fifo = true }, settle = '1s', "                                    \
    "workload = lock_clients { think = exponential('30ms'), hold = '3ms', entries = 8 }, "
#define REPEATING_LOCK                                                                             \
    "nodes = 3, run = mutex.coordinator { request_timeout = '20ms' }, " LOCK_CLIENTS
#define PROLONGED(fault)                                                                           \
    "; also possible: a fault prolonged an earlier one, most recently " fault " at 10.0 ms; "

Test (possible_causes, include_a_fault_that_only_prolongs_another_one) {
    expect_cause(REPEATING_LOCK
                 "faults = { at('5ms', cut(2, 0, { lasts = '15ms' })), at('10ms', cut(2, 0)) }",
                 "every_request_granted",
                 "possible cause: the link from node 2 to node 0 was cut at 5.00 ms" PROLONGED(
                     "a cut of the link from node 2 to node 0"));
    expect_cause(REPEATING_LOCK
                 "faults = { at('5ms', crash(0, { lasts = '7ms' })), at('10ms', crash(0)) }",
                 "every_request_granted",
                 "possible cause: node 0 crashed at 5.00 ms" PROLONGED("a crash of node 0"));
    expect_cause(REPEATING_LOCK
                 "faults = { at('5ms', pause(0, { lasts = '7ms' })), at('10ms', pause(0)) }",
                 "every_request_granted",
                 "possible cause: node 0 was paused at 5.00 ms" PROLONGED("a pause of node 0"));
}

Test (possible_causes, leave_out_a_pause_that_prolongs_another_one_but_ends) {
    expect_cause("nodes = 3, run = mutex.coordinator {}, " LOCK_CLIENTS
                 "faults = { drop('REQUEST', nth(1)), at('1ms', pause(0, { lasts = '20ms' })), "
                 "at('10ms', pause(0, { lasts = '20ms' })) }",
                 "every_request_granted", "the REQUEST from");
}

Test (possible_causes, do_not_begin_with_a_cut_that_had_ended_before_the_loss) {
    expect_cause(REPEATING_LOCK "faults = { at('5ms', cut(2, 0)), "
                                "at('6ms', cut(2, all(), { lasts = '1ms' })) }",
                 "every_request_granted",
                 "possible cause: the link from node 2 to node 0 was cut at 5.00 ms; ");
}

Test (possible_causes, include_a_fault_that_would_have_lost_the_same_message) {
    expect_cause(REPEATING_LOCK
                 "faults = { at('5ms', partition({ 2 })), at('10ms', partition({ 2 })) }",
                 "every_request_granted",
                 "possible cause: the network was split at 10.0 ms; also possible: the network was "
                 "split at 5.00 ms; ");
    expect_cause(REPEATING_LOCK "faults = { at('5ms', cut(2, 0)), at('10ms', partition({ 2 })) }",
                 "every_request_granted",
                 "possible cause: the network was split at 10.0 ms; also possible: the link from "
                 "node 2 to node 0 was cut at 5.00 ms; ");
}

Test (possible_causes, count_a_cut_in_both_directions_as_one_fault) {
    expect_cause("nodes = 3, run = mutex.ricart_agrawala {}, " LOCK_CLIENTS
                 "faults = { at('10ms', cut(0, 1, { both = true })) }",
                 "every_request_granted", "the link between nodes 0 and 1 was cut at 10.0 ms; ");
}

Test (possible_causes, are_certain_if_the_only_fault_is_a_node_that_has_not_joined) {
    expect_cause(LOCK_CLIENTS "nodes = 3, run = mutex.ricart_agrawala {}, late = { 0 }",
                 "every_request_granted",
                 "node 0 had not joined and missed a message at 20.8 ms; ");
}

Test (possible_causes, are_not_the_last_repetition_of_a_message_whose_content_changes) {
    cr_expect_eq(expect_cause("nodes = 2, run = mutex.coordinator { request_timeout = '20ms' }, "
                              "workload = lock_clients { think = '10ms', entries = 1, clients = "
                              "{ 1 } }, settle = '1s', "
                              "faults = { drop('REQUEST', nth(1)), drop('GRANT', each()) }",
                              "every_request_granted",
                              "possible cause: the GRANT from node 0 to node 1 was lost at 31.0"),
                 31);
}

/* Long delays let the other nodes change their leader again and again. */
Test (possible_causes, of_an_election_are_not_dated_by_nodes_that_name_the_right_leader) {
    outcome o = perform("return scenario { nodes = 4, run = election.bully { timeout = '20ms', "
                        "failure_detector = failure_detector.heartbeat { interval = '50ms', "
                        "timeout = '65ms' } }, links = { latency = exponential('10ms') }, "
                        "duration = '1s', settle = '2s', "
                        "faults = { at(0, elect(any())), at('100ms', partition({ 0 })) } }",
                        7, NULL);
    const finding *found = &verdict_of(&o, "agreement_on_leader")->finding;
    cr_expect_eq(found->verdict, VERDICT_VIOLATED);
    cr_expect_eq(found->at / 1000000, 136, "%s", found->reason);
    outcome_clear(&o);
}

Test (possible_causes, include_a_cut_that_loses_the_grant_which_replaces_a_paused_holder) {
    expect_cause(
        "nodes = 3, run = mutex.coordinator { request_timeout = '10ms', alive_timeout = '5ms' }, "
        "workload = lock_clients { clients = { 1, 2 }, think = '10ms', hold = '5ms', entries = 1 "
        "}, "
        "settle = '1s', faults = { at('13ms', pause(1)), at('14ms', cut(0, 2)) }",
        "every_request_granted",
        "possible cause: node 1 was paused at 13.0 ms; also possible: the link from node 0 to node "
        "2 was cut at 14.0 ms; ");
}

Test (possible_causes, of_a_paused_client_whose_grant_waits_are_only_its_pause) {
    expect_cause(
        "nodes = 3, run = mutex.coordinator { request_timeout = '30ms', lease = '100ms' }, "
        "workload = lock_clients { clients = { 1, 2 }, hold = '50ms', entries = 3 }, "
        "links = { latency = '10ms' }, faults = { at('65ms', pause(2)) }",
        "every_request_granted", "node 2 was paused at 65.0 ms; node 2 has waited");
}

#define ELECTION "duration = '100ms', nodes = 4, run = election."

Test (possible_causes, of_an_election_do_not_begin_with_a_paused_node_that_has_received_nothing) {
    expect_cause(ELECTION
                 "chang_roberts {}, "
                 "faults = { at('2ms', pause(3)), at('10ms', elect(2)), at('34ms', pause(0)) }",
                 "agreement_on_leader", "possible cause: node 3 was paused at 2.00 ms; ");
}

Test (possible_causes, of_an_election_include_what_has_misled_a_node_before_its_pause) {
    expect_cause(ELECTION
                 "bully { timeout = '3ms' }, faults = { at('32ms', elect(1)), "
                 "at('30ms', partition({ 1 }, { lasts = '10ms' })), at('48ms', pause(1)) }",
                 "agreement_on_leader",
                 "possible cause: node 1 was paused at 48.0 ms; also possible: the network was "
                 "split at 30.0 ms");
}

Test (possible_causes, of_an_election_name_a_call_that_waits_at_a_paused_node) {
    cr_expect_eq(
        expect_cause(ELECTION
                     "chang_roberts {}, faults = { at('5ms', pause(2)), at('10ms', elect(2)) }",
                     "agreement_on_leader",
                     "no node names a leader, but the highest live node is 3; a call of an "
                     "election has waited at node 2 since 10.0 ms"),
        10);
}

Test (possible_causes, of_an_election_include_an_earlier_pause_of_another_node) {
    outcome o = perform("return scenario { " ELECTION "chang_roberts {}, faults = { "
                        "at('1ms', pause(1)), at('10ms', elect(0)), at('33ms', pause(0)) } }",
                        1, NULL);
    const char *reason = verdict_of(&o, "agreement_on_leader")->finding.reason;
    cr_expect(strstr(reason, "node 1 was paused at 1.00 ms"), "%s", reason);
    outcome_clear(&o);
}

Test (possible_causes, include_a_pause_that_ends_in_a_crash) {
    expect_cause(
        LOCK_CLIENTS "nodes = 3, run = mutex.coordinator {}, "
                     "faults = { at('3ms', pause(0)), at('38ms', crash(0)) }",
        "every_request_granted",
        "possible cause: node 0 crashed at 38.0 ms; also possible: node 0 was paused at 3.00 ms; ");
}

#define LOST_REQUEST(lock, fault)                                                                  \
    "nodes = 3, run = mutex." lock ", faults = { drop('REQUEST', nth(1)), " fault " }, "           \
    "workload = lock_clients { clients = { 1 }, think = '10ms', entries = 1 }"

Test (possible_causes, end_with_faults_that_come_when_the_wait_is_at_a_standstill) {
    static const char *const late[] = {
        LOST_REQUEST("raymond {}", "at('11ms', crash(0))"),
        LOST_REQUEST("coordinator {}", "at('10s', crash(0, { lasts = '1ms' }))"),
        LOST_REQUEST("coordinator {}", "at('10s', pause(1))"),
    };
    for (size_t i = 0; i < G_N_ELEMENTS(late); i++) {
        cr_expect_eq(expect_cause(late[i], "every_request_granted",
                                  "possible cause: the REQUEST from node 1 to node 0 was lost at "
                                  "10.0 ms; also possible: node "),
                     10);
    }
    cr_expect_lt(expect_cause("nodes = 5, run = mutex.raymond {}, workload = lock_clients { think "
                              "= exponential('20ms'), hold = '2ms', entries = 50 }, faults = { "
                              "at('200ms', partition({ 0, 2 }, { 1, 3, 4 }, { lasts = '300ms' })), "
                              "at('10s', crash(0)) }",
                              "every_request_granted", "possible cause: the REQUEST from node 0"),
                 500);
}

/* Node 0 never answers, with or without the crash. */
#define STALLED(timers, client)                                                                    \
    "nodes = 3, duration = '10s', faults = { at('5s', crash(1, { lasts = '1ms' })) }, " client     \
    ", run = algorithm { name = 'a', provides = 'own', requests = { ECHO = { value = 0 } }, "      \
    "indications = { ECHO_OK = { value = 0 } }, answers = { ECHO = 'ECHO_OK' }, messages = { M = " \
    "'m' }, " timers "on_request = { ECHO = function(me) me:send(1, 'M') end }, "                  \
    "on_message = { M = function() end } } {}"
#define ONE_CLIENT "workload = request_clients { clients = { 0 }, requests = 1 }"
#define ONE_PROCESS "processes = { process(0, function(p) p:ask('ECHO') end) }"

Test (possible_causes, are_not_certain_if_an_own_service_had_stalled_before) {
    const char *words = "possible cause: node 1 crashed at 5.00 s; ";
    cr_expect_eq(expect_cause(STALLED("", ONE_CLIENT), "every_request_answered", words), 1);
    cr_expect_eq(expect_cause(STALLED("", ONE_PROCESS), "every_process_ends", words), 1);
    expect_cause(STALLED("on_timer = { t = function() end }, ", ONE_PROCESS), "every_process_ends",
                 words);
}

/* Without the crash, node 2 fetches the token and passes it on to node 1. */
Test (possible_causes, include_a_crash_that_has_prevented_a_later_request) {
    expect_cause("nodes = 3, run = mutex.suzuki_kasami {}, processes = { "
                 "process(1, function(p) p:sleep('10ms') p:lock(0) p:unlock(0) end), "
                 "process(2, function(p) p:sleep('2s') p:lock(0) p:unlock(0) end) }, "
                 "faults = { drop('REQUEST', nth(1), { from = 1, to = 0 }), at('1s', crash(2)) }",
                 "every_request_granted",
                 "possible cause: the REQUEST from node 1 to node 0 was lost at 10.0 ms; "
                 "also possible: node 2 crashed at 1.00 s; ");
}

Test (possible_causes, do_not_date_a_wait_by_a_late_restart_of_another_client) {
    cr_expect_lt(expect_cause("nodes = 4, duration = '5s', run = mutex.coordinator {}, "
                              "workload = lock_clients { think = '10ms', hold = '5ms' }, faults = "
                              "{ drop('GRANT', nth(5)), at('3s', crash(1, { lasts = '100ms' })) }",
                              "every_request_granted",
                              "possible cause: the GRANT from node 0 to node 2 was lost at 48.0 "
                              "ms; also possible: node 1 crashed at 3.00 s; "),
                 100);
}

Test (possible_causes, include_a_pause_of_a_node_that_would_have_asked_again) {
    expect_cause(
        "nodes = 3, run = mutex.ricart_agrawala { request_timeout = '50ms' }, workload = "
        "lock_clients { "
        "clients = { 1 }, think = '10ms', entries = 1 }, "
        "faults = { drop('REQUEST', nth(1)), at('40ms', pause(1)) }",
        "every_request_granted",
        "possible cause: the REQUEST from node 1 to node 0 was lost at 10.0 ms; also possible: "
        "node 1 was paused at 40.0 ms");
}

#define IDLE_NODE_AND_HOLDER(fault)                                                                \
    "nodes = 4, run = mutex.suzuki_kasami {}, processes = { "                                      \
    "process(1, function(p) p:lock(0) p:sleep('500ms') p:unlock(0) end), "                         \
    "process(2, function(p) p:sleep('20ms') p:lock(0) p:unlock(0) end) }, "                        \
    "faults = { at('5ms', crash(3)), at('300ms', " fault "(1)) }"

Test (possible_causes, begin_with_a_holder_that_never_releases) {
    expect_cause(IDLE_NODE_AND_HOLDER("crash"), "every_request_granted",
                 "possible cause: node 1 crashed at 300 ms while it held resource 0; "
                 "also possible: node 3 crashed at 5.00 ms");
    expect_cause(IDLE_NODE_AND_HOLDER("pause"), "every_request_granted",
                 "possible cause: node 1 was paused at 300 ms; "
                 "also possible: node 3 crashed at 5.00 ms");
}

Test (possible_causes, begin_with_a_lost_request_that_the_holder_has_overtaken) {
    expect_cause("nodes = 3, run = mutex.coordinator {}, processes = { "
                 "process(1, function(p) p:lock(0) p:unlock(0) end), "
                 "process(2, function(p) p:sleep('20ms') p:lock(0) p:sleep('1s') end) }, "
                 "faults = { drop('REQUEST', nth(1)), at('300ms', crash(2)) }",
                 "every_request_granted", "possible cause: the REQUEST from node 1 to node 0");
}

#define OLD_CRASH(fault)                                                                           \
    "nodes = 5, run = mutex.suzuki_kasami {}, duration = '1s', "                                   \
    "workload = lock_clients { think = '20ms', hold = '2ms' }, "                                   \
    "faults = { at('100ms', crash(0)), at('500ms', " fault ") }"

Test (possible_causes, end_with_a_crash_that_the_lock_has_tolerated) {
    static const char *const runs[] = {OLD_CRASH("crash(4)"),
                                       OLD_CRASH("crash(4, { lasts = '1us' })")};
    for (size_t i = 0; i < G_N_ELEMENTS(runs); i++) {
        expect_cause(runs[i], "every_request_granted",
                     "possible cause: node 4 crashed at 500 ms; "
                     "also possible: node 0 crashed at 100 ms; ");
    }
}

Test (possible_causes, end_with_the_crashes_that_a_memory_has_survived) {
    cr_expect_eq(expect_cause(QUORUM_READS "faults = { at('10ms', crash(3), crash(4)), "
                                           "at('100.5ms', partition({ 0 }, { lasts = '9ms' })) }",
                              "every_access_completed",
                              "possible cause: the network was split at "),
                 101);
    expect_cause(QUORUM_READS "faults = { at('10ms', crash(3), crash(4)), at('100ms', pause(2)) }",
                 "every_access_completed", "possible cause: node 2 was paused at 100 ms");
    expect_cause(QUORUM_READS "faults = { at('10ms', partition({ 3, 4 })), at('100ms', crash(2)) }",
                 "every_access_completed", "possible cause: node 2 crashed at 100 ms");
}

Test (possible_causes, of_a_disagreement_end_with_an_old_crash_of_a_follower) {
    expect_cause("nodes = 5, duration = '6s', "
                 "run = election.bully { failure_detector = failure_detector.heartbeat {} }, "
                 "faults = { at('1s', crash(0)), at('5s', cut(4, 3)) }",
                 "agreement_on_leader", "possible cause: the link from node 4 to node 3 was cut");
}

/* The first request that misses node 1 ends with the crash of its node. */
Test (possible_causes, do_not_count_a_crash_as_tolerated_because_others_were_served) {
    cr_expect_eq(expect_cause("nodes = 7, run = mutex.raymond {}, processes = { "
                              "process(3, function(p) p:sleep('10ms') p:lock(0) end), "
                              "process(2, function(p) p:sleep('20ms') p:lock(0) p:unlock(0) end), "
                              "process(4, function(p) p:sleep('40ms') p:lock(0) end) }, "
                              "faults = { at('5ms', crash(1)), at('30ms', crash(3)) }",
                              "every_request_granted", "possible cause: node 1 crashed at 5.00 ms"),
                 40);
}

/* Node 0 refuses every request. `on_no` and `on_pause` are handlers of the client. */
#define POLLING(on_no, on_pause)                                                                   \
    "nodes = 2, settle = '1s', workload = lock_clients { clients = { 1 }, entries = 1 }, "         \
    "run = algorithm { name = 'poll', provides = 'mutex', messages = { ASK = 'a', NO = 'n' }, "    \
    "on_request = { ACQUIRE = function(me) me:send(0, 'ASK') end, RELEASE = function() end }, "    \
    "on_message = { ASK = function(me) me:send(1, 'NO') end, NO = function(me) " on_no " end }, "  \
    "on_timer = { pause = function(me) " on_pause " end, "                                         \
    "retry = function(me) me:send(0, 'ASK') end } } {}"

Test (possible_causes, do_not_include_a_handler_whose_timer_sends_later) {
    expect_cause(POLLING("me:arm('retry', '3ms')", ""), "every_request_granted",
                 "node 1 has waited");
    expect_cause(POLLING("me:arm('pause', '3ms')", "me:arm('retry', '3ms')"),
                 "every_request_granted", "node 1 has waited");
    expect_cause(POLLING("me:arm('pause', '3ms')", ""), "every_request_granted",
                 "node 1 sent nothing when it received the NO");
}

Test (possible_causes, do_not_include_another_node_if_a_process_polls_for_its_child) {
    expect_cause("nodes = 2, run = { channel.shared_memory {}, channel.mailbox {} }, "
                 "faults = { at('1ms', crash(1)) }, processes = { process(0, function(p) "
                 "p:fork(function(c) c:wait(c:semaphore('s', 0)) end) "
                 "repeat until p:wait({ timeout = '5ms' }) end), "
                 "process(1, function(p) p:send(0, 'x') p:sleep('1s') end) }",
                 "every_process_ends", "p1 (line 1) is in an endless loop");
}
