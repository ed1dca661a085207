/* What the summary and the JSON object say about elections, logs and disks. */
#include "explanations.h"

Test (explain_elections, an_election_that_ends_with_the_last_event_is_not_censored) {
    expect_words("return scenario { nodes = 5, run = election.bully {}, duration = '1h', "
                 "links = { loss = '5%' }, faults = { at(0, crash(4), elect(0)) } }",
                 "censored", false);
}

Test (explain_elections, a_follower_that_catches_up_is_no_violation) {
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

Test (explain_elections, a_late_crash_of_a_follower_does_not_date_a_disagreement) {
    expect_words(LATE_CRASH("", "at('100ms', crash(4)), at('900ms', crash(0))"),
                 "since 100 ms, and no client has called an election since then", true);
    expect_words(LATE_CRASH("", "at('100ms', crash(4)), at('110ms', elect(0)), "
                                "drop('COORDINATOR', nth(1), { to = 1 }), at('900ms', crash(0))"),
                 "900 ms;", false);
    expect_words(SPLIT_UNTIL_CRASH("0"), "has not changed since 552 ms", true);
    expect_words(SPLIT_UNTIL_CRASH("2"), "has not changed since 552 ms", true);
    expect_words(SPLIT_UNTIL_CRASH("2"), "possible cause: the network was split", true);
}

#define TIED_MEMORY(more)                                                                          \
    "return scenario { nodes = 3, run = memory.replicated { log = log.raft { spread = 0 } }, "     \
    "duration = '5s', workload = memory_clients { think = '5ms' }, " more " }"

Test (explain_elections, elections_of_a_log_that_never_end_are_named) {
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

Test (explain_elections, a_log_whose_nodes_have_too_few_links_is_named) {
    static const char remark[] = "no node has links to a majority";
    expect_words(RAFT_IN_RING("6", ""), remark, true);
    expect_words(RAFT_IN_RING("5", ""), remark, false);
    expect_words(RAFT_IN_RING("6", "routing = 'shortest'"), remark, false);
}

Test (explain_elections, a_log_has_no_leader_although_its_former_leader_is_up) {
    static const char remark[] = "raft has no leader at the end";
    expect_words(RAFT_ALONE("", "faults = { at('1s', set_links({ latency = '400ms' })) }"), remark,
                 true);
    expect_words(RAFT_ALONE("spread = 0", "links = { latency = '1ms' }, faults = { at('10ms', "
                                          "request(0, 'CAMPAIGN')), at('1s', partition({ 0 })) }"),
                 remark, true);
}

Test (explain_elections, an_election_of_a_log_that_has_just_begun_has_not_failed) {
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

Test (explain_elections, a_log_that_has_elected_its_only_node_needs_no_election) {
    expect_words("return scenario { nodes = 1, run = log.raft {}, duration = '1s' }", "elect(0)",
                 false);
    expect_words(RAFT_ALONE("timeout = 0", ""), "elect(0)", true);
}

Test (explain_elections, a_missing_call_of_an_election_is_named) {
#define JOINS(more) "late = { 2 }, faults = { at('1ms', elect(0)), at('1s', join(2)" more ") }"
    expect_words(ELECTION("chang_roberts {}", JOINS("")),
                 "since 1.00 s, when node 2 joined without calling an election: write join(2), "
                 "elect(2)",
                 true);
    expect_words(ELECTION("bully {}", JOINS(", elect(2)")), "\"exit_status\":0", true);
    expect_words(LOCK("coordinator { election = election.chang_roberts {} }", ""),
                 "the algorithm above has not called an election", true);
}

Test (explain_elections, a_node_that_has_started_an_election_is_not_asked_to_call_one) {
    expect_words(ELECTION("bully {}", "late = { 2 }, faults = { at('1ms', elect(0)), "
                                      "at('500ms', partition({ 2 })), at('1s', join(2)) }"),
                 "without calling", false);
}

Test (explain_elections, a_cut_is_named_instead_of_a_message_that_the_election_may_not_need) {
    expect_words(ELECTION("bully { contest = true }",
                          "faults = { at('1ms', cut(1, 2)), at('5ms', elect(1)) }"),
                 "possible cause: the link from node 1 to node 2 was cut at 1.00 ms;", true);
}

Test (explain_elections, a_node_of_bully_that_joins_late_starts_an_election) {
    expect_words(ELECTION("bully {}", JOINS("")), "\"exit_status\":0", true);
    expect_words(ELECTION("bully { terms = true }", JOINS("")), "\"exit_status\":0", true);
    expect_words(ELECTION("bully { terms = true }",
                          "late = { 1, 2 }, faults = { at('1s', join(1)) }"),
                 "\"exit_status\":0", true);
}

/* Node 0 leads all the time, but cannot commit without the others. */
#define WITHOUT_MAJORITY(options)                                                                  \
    "return scenario { nodes = 3, run = log.raft {}, duration = '4s', faults = { "                 \
    "at(0, request(0, 'CAMPAIGN')), at('1s', crash(1, " options "), crash(2, " options ")), "      \
    "at('1s', request(0, 'APPEND')) } }"

Test (explain_elections, a_log_has_recovered_when_it_answers_again) {
    expect_words(WITHOUT_MAJORITY("{ lasts = '2s' }"), "time to recover 2.00 s", true);
    expect_words(WITHOUT_MAJORITY("{}"), "faults without recovery 1", true);
}

Test (explain_elections, a_full_log_is_no_crash) {
    expect_words("return scenario { nodes = 1, run = log.raft { capacity = 64 }, duration = '1s', "
                 "faults = { every('10ms', request(0, 'APPEND')) } }",
                 "raft could not continue in on_message", true);
}

Test (explain_elections, a_disk_that_always_fails_is_named) {
    expect_words(ON_RAFT("{ 2 }", "at('400ms', disk(2, { full = true }))"),
                 "; at the end, node 2 still cannot write to its disk", true);
    expect_words(ON_RAFT("{ 2 }", "at('400ms', disk(2, { fails = '100%' }))"),
                 "; at the end, node 2 still cannot write to its disk", true);
}

/* The other nodes have a leader, and their timers still draw their next times. */
Test (explain_elections, no_election_helps_a_client_whose_node_has_a_full_disk) {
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

Test (explain_elections, elections_cannot_succeed_without_disks_or_messages) {
    expect_words(ON_RAFT("{ 2 }", "at(0, disk(all(), { full = true }))"), "inconclusive", false);
    expect_words(ON_RAFT("{ 2 }", "at(0, set_links({ loss = '100%' }))"), "inconclusive", false);
    expect_words(ON_RAFT("{ 2 }", "at(0, set_links({ corrupt = '100%' }))"), "inconclusive", false);
}

Test (explain_elections, a_disk_that_no_algorithm_uses_is_not_named) {
    expect_words(LOCK("coordinator {}", "drop('GRANT', nth(1)), at(0, disk(1, { full = true }))"),
                 "cannot write", false);
}

/* Node 2 reaches no majority, but node 0 does. The votes only split. */
Test (explain_elections, a_client_needs_only_a_link_to_a_node_that_can_win) {
    expect_words("return scenario { nodes = 4, links = { latency = '20ms' }, duration = '1s', "
                 "run = memory.replicated { log = log.raft { spread = '5ms' } }, "
                 "workload = memory_clients { clients = { 2 }, think = '200ms', accesses = 1 }, "
                 "faults = { at(0, crash(3), cut(2, 1)) } }",
                 "violated", false);
}

Test (explain_elections, the_loss_of_stable_storage_is_a_possible_cause) {
    expect_words(MEMORY(RAFT, "at('300ms', crash(0, { lasts = '50ms', stable = 'lost' }))"),
                 "node 0 crashed and lost its stable storage at 300 ms", true);
}

#define FULL(nodes) ALONE("log.raft {}", "at(0, disk(" nodes ", { full = true }))")

Test (explain_elections, disks_that_prevent_an_election_are_named) {
    expect_words(FULL("all()"), "node 0 and 2 more cannot write to their disks", true);
    expect_words(FULL("all()"), "no requests", false);
    expect_words(FULL("0"), "cannot write", false);
    expect_words(ALONE("log.raft {}", "at(0, crash(1), crash(2), disk(0, { full = true }))"),
                 "cannot write", false);
    expect_words("return scenario { nodes = 5, run = log.raft {}, duration = '3s', links = { "
                 "latency = '400ms' }, faults = { at(0, disk(4, { full = true })) } }",
                 "although a majority has been connected", true);
}

Test (explain_elections, only_a_log_without_a_timeout_needs_a_request_to_elect) {
    expect_words(ALONE("log.raft {}", "at(0, pause(all()))"), "elect(0)", false);
    expect_words(ALONE("log.raft { timeout = 0 }", ""), "elect(0)", true);
}

Test (explain_elections, a_leader_whose_disk_is_full_still_leads) {
    static const char text[] =
        RAFT_ALONE("", "faults = { at('1s', disk(leader(), { full = true })) }");
    expect_words(text, "leads raft at the end, but it cannot write to its disk", true);
    expect_words(text, "has no leader", false);
    expect_words(RAFT_ALONE("timeout = 0", "faults = { at('1ms', elect(0)), at('1s', "
                                           "disk(1, { full = true }), disk(2, { full = true })) }"),
                 "node 0 leads raft at the end, but it reaches no majority of nodes that", true);
}

#define CALLED(more) ALONE("log.raft { timeout = 0 }", "at('1ms', elect(0)), " more)

Test (explain_elections, a_log_without_a_timeout_can_lose_its_leader) {
    expect_words(CALLED("at('500ms', crash(0))"),
                 "at least since the last fault or repair, at 500 ms; it has no timeout", true);
    expect_words(CALLED("at('500ms', partition({ 0 }))"), "raft has no leader", true);
    expect_words(CALLED("at('500ms', crash(0)), at('999ms', elect(1))"), "has no leader", false);
    expect_words(CALLED(""), "has no leader", false);
}

Test (explain_elections, a_slow_message_before_a_wrong_leader_is_named_and_not_a_later_one) {
    expect_words(
        "return scenario { nodes = 3, duration = '300ms', run = election.bully { "
        "timeout = '3ms', terms = true, announce_every = '40ms' }, "
        "links = { latency = uniform('1.2ms', '2.4ms') }, faults = { at('50ms', elect(1)) } }",
        "until the violation, the slowest message took 2.33 ms", true);
}

Test (explain_elections, a_slow_message_of_a_lock_breaks_no_assumption_of_its_election) {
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

Test (explain_elections, the_last_loss_of_storage_before_a_violation_is_named_also_for_lua) {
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

Test (explain_elections, an_election_counts_in_full_beside_a_lock) {
    const char *both = "return scenario { nodes = 8, run = { election.bully {}, "
                       "mutex.coordinator { coordinator = 0 } }, processes = { "
                       "process(0, function(p) p:lock(0) p:unlock(0) p:elect() end) } }";
    outcome o = perform(both, 1, NULL);
    cr_expect_gt(o.result->metrics->sent, 0);
    cr_expect_eq(o.result->metrics->received, o.result->metrics->sent);
    outcome_clear(&o);
}

Test (explain_elections, an_election_recovers_while_the_only_client_is_down) {
    expect_words(ECHO_CLIENT("election.bully {}",
                             "faults = { at('5ms', crash(1, { lasts = '1s' })) }"),
                 "time to recover 2.00 ms", true);
}

Test (explain_elections, a_lost_majority_comes_before_harmless_restarts) {
    expect_words(
        "return scenario { nodes = 3, duration = '5s', run = memory.replicated { log = log.raft {} "
        "}, "
        "workload = memory_clients { think = '50ms', writes = '50%' }, faults = { "
        "every('300ms', crash(1, { lasts = '10ms' })), at('1s', crash(0), crash(2)) } }",
        "possible cause: node 0 crashed at 1.00 s; also possible: node 2 crashed at 1.00 s", true);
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

Test (explain_elections, only_a_crash_with_unsynced_writes_is_said_to_have_them) {
    expect_words(STORE("", CRASH("0", "'unsynced lost'") "," CRASH("1", "'unsynced lost'")),
                 "node 0 crashed with unsynced writes at 2.00 ms, and a can need them unless it "
                 "always syncs",
                 true);
    expect_words(STORE("", CRASH("0", "'torn', sector = 8") "," CRASH("1", "'torn'")), "unless",
                 false);
    expect_words(STORE("me:sync()", CRASH("0", "'lost'") "," CRASH("1", "'torn'")), "unsynced",
                 false);
}

Test (explain_elections, a_crash_that_could_tear_nothing_is_named) {
    expect_words(STORE("", CRASH("0", "'torn'")), "no write was torn", true);
    expect_words(STORE("", CRASH("0", "'torn', sector = 8")), "no write was torn", false);
    expect_words(STORE("me:sync() me.x = 2", CRASH("0", "'torn', sector = 8")), "no write was torn",
                 true);
    expect_words(STORE("me:sync()", CRASH("0", "'torn'")), "no write was torn", false);
}

Test (explain_elections, an_election_on_a_ring_has_time_for_its_tours) {
    expect_words("return scenario { nodes = 5, run = election.chang_roberts { patience = '50s' }, "
                 "links = { latency = '7s' }, "
                 "duration = '10s', faults = { at(0, elect(0)), drop('ELECTION', nth(1)) } }",
                 "agreement_on_leader inconclusive", true);
}

Test (explain_elections, announcements_do_not_hide_two_leaders_for_ever) {
    expect_words("return scenario { nodes = 13, links = { latency = '200ms' }, duration = '10s', "
                 "run = election.bully { timeout = '1s', announce_every = '100ms' }, "
                 "faults = { at('1s', partition({ 0, 1 })), at('2s', elect(1)) } }",
                 "agreement_on_leader violated", true);
}

#define RAFT_WITH(faults)                                                                          \
    "return scenario { nodes = 3, run = log.raft {}, duration = '5s', faults = { " faults " } }"

Test (explain_elections, a_call_for_an_election_hides_no_time_without_a_leader) {
    expect_words(RAFT_WITH("at('1s', crash(all(), { lasts = '2s' })), at('3050ms', elect(0))"),
                 "time to recover 2.19 s", true);
    expect_words(RAFT_WITH(
                     "at(0, partition({ 0 }, { 1 }, { 2 }, { lasts = '3s' })), at('3s', elect(0))"),
                 "time to agree 3.", true);
}

Test (explain_elections, heartbeats_before_the_first_call_are_no_election) {
    expect_words(
        "return scenario { nodes = 2, duration = '1s', faults = { at('900ms', elect(0)) }, run = "
        "algorithm { name = 'a', provides = 'election', messages = { HELLO = 'h', WON = 'w' }, "
        "on_boot = function(me) me:arm('t', '20ms') end, "
        "on_timer = { t = function(me) me:broadcast('HELLO') end }, "
        "on_request = { ELECT = function(me) me:send(all(), 'WON') end }, on_message = { HELLO = "
        "function() end, WON = function(me) me:indicate('LEADER', { leader = 1 }) end } } {} }",
        "time to agree 1.00 ms", true);
}

#define ELECTED_COORDINATOR(more)                                                                  \
    "return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '50ms', " more       \
    "epochs = true, election = election.bully {} }, faults = { at('50ms', crash(2)) }, "           \
    "workload = lock_clients { clients = { 0 }, think = '100ms', hold = '5ms', entries = 1 } }"

Test (explain_elections, a_crash_that_needs_another_parameter_leads_to_the_description) {
    expect_words(ELECTED_COORDINATOR(""), "coordinator survives crashes only under", true);
    expect_words(ELECTED_COORDINATOR("alive_timeout = '1s', "), "survives crashes", false);
}

Test (explain_elections, a_log_without_a_leader_names_dropped_messages) {
    expect_words("return scenario { nodes = 3, run = log.raft {}, duration = '5s', faults = { "
                 "drop({ sent = true }, each()) } }",
                 "since the start; but drop() has removed messages", true);
}

Test (explain_elections, a_node_of_raft_that_has_lost_its_storage_has_not_voted) {
    expect_words(
        "property('p', 'q', function(run) if state(1, 'up') and state(1, 'term') == 0 and "
        "state(1, 'voted') ~= nobody then return 'a vote in term 0' end end, { at = 'any' }) "
        "return scenario { nodes = 3, run = log.raft {}, duration = '1s', faults = { "
        "at('1ms', crash(1, { lasts = '2ms', stable = 'lost' })) } }",
        "a vote in term 0", false);
}

Test (explain_elections, a_harmless_cut_does_not_hide_a_partition) {
    expect_words(ALONE("election.bully { failure_detector = failure_detector.heartbeat {} }",
                       "at('90ms', cut(0, 1, { both = true })), at('100ms', partition({ 2 }))"),
                 "the network was split at 100 ms", true);
    expect_words("return scenario { nodes = 4, duration = '300ms', settle = '200ms', "
                 "run = election.bully { timeout = '3ms', failure_detector = "
                 "failure_detector.heartbeat { interval = '5ms', timeout = '20ms' } }, "
                 "faults = { at('20ms', cut(0, 3, { both = true })), "
                 "at('100ms', partition({ 0, 1 }, { lasts = '50ms' })) } }",
                 "possible cause: the network was split at 100 ms", true);
}

Test (explain_elections, the_conditions_of_a_service_include_those_of_its_log) {
    expect_words(ON_RAFT("{ 0 }", "at('200ms', crash(1), crash(2))"), "replicated` and `dasim",
                 true);
}

Test (explain_elections, a_rare_heartbeat_is_named_if_leaders_change_after_the_clients) {
    expect_words(
        "return scenario { nodes = 3, run = memory.replicated { log = log.raft { "
        "heartbeat = '1s' } }, workload = memory_clients { think = '5ms', accesses = 10 } }",
        "check the timeout", true);
}

Test (explain_elections, a_pause_that_has_ended_is_named_if_the_leader_has_lost_a_follower_in_it) {
#define PAUSED_LEADER(lasts)                                                                       \
    ALONE("election.bully { terms = true }",                                                       \
          "at('10ms', crash(0, { lasts = '20ms' })), at('300ms', pause(2" lasts "), elect(0))")
    static const char words[] = "node 2 was paused when node 0 stopped naming it";
    expect_words(PAUSED_LEADER(", { lasts = '500ms' }"), words, true);
    expect_words(PAUSED_LEADER(""), words, false);
}
