/* What the summary and the JSON object say about processes and deadlocks. */
#include "explanations.h"

Test (explain_processes, a_misspelt_assignment_in_a_process_gets_the_right_name) {
    expect_words("return scenario { nodes = 1, run = channel.pipe {}, processes = { "
                 "process(0, function(p) local total = 0\n totl = total + 1 end) } }",
                 "the variable totl is never read; did you mean 'total'?", true);
}

Test (explain_processes, a_property_gives_its_reason_after_a_failed_assertion_of_a_process) {
#define FAILS(function)                                                                            \
    "property('own', 'it is so', function(run) " function " end) "                                 \
    "return scenario { nodes = 2, run = mutex.coordinator {}, "                                    \
    "processes = { process(1, function(p) p:lock(0) assert(false, 'planted') end) } }"
    expect_words(FAILS("return 'its reason', run.history[1]"), "its reason; the run ended", true);
    expect_words(FAILS("error('later')"), "an assertion failed", true);
}

#define KILLED_HOLDER(more)                                                                        \
    "return scenario { nodes = 3, run = mutex.coordinator {}, faults = { at('5ms', kill('a')) }, " \
    "processes = { process(0, { name = 'a' }, function(p) p:lock(0) p:sleep('1s') end), " more

Test (explain_processes, a_killed_holder_is_named_although_all_processes_have_ended) {
    expect_words(KILLED_HOLDER("process(1, function(p) p:lock(0, { timeout = '9ms' }) end) } }"),
                 ", and its process ended at 5.00 ms", true);
    expect_words(KILLED_HOLDER("}, workload = lock_clients { entries = 1, clients = { 1 } } }"),
                 ", and its process ended at 5.00 ms", true);
}

#define UNREPORTED(time)                                                                           \
    "local function both(a, b) return function(p) p:lock(a) p:sleep('10ms') p:lock(b) end end "    \
    "return scenario { nodes = 3, resources = 2, duration = '30s', "                               \
    "run = mutex.chandy_misra_haas { mutex = mutex.coordinator {} }, "                             \
    "processes = { process(2, both(0, 1)), process(1, both(1, 0)) }, "                             \
    "faults = { drop('PROBE', each()), at('" time "', crash(1)) } }"

Test (explain_processes, a_pause_does_not_hide_a_deadlock_between_nodes) {
    expect_words("local function both(a, b) return function(p) p:lock(a) p:sleep('10ms') "
                 "p:lock(b) end end return scenario { nodes = 3, resources = 2, run = "
                 "mutex.coordinator {}, faults = { at('30ms', pause(1)) }, "
                 "processes = { process(2, both(0, 1)), process(1, both(1, 0)) } }",
                 "before that, node 1 was in a deadlock from 12.0 ms on", true);
}

/* Node 3 reads resource 0 before node 1 does. */
#define DEADLOCK_BESIDE_READER(end, faults)                                                        \
    "local function both(a, b) return function(p) p:sleep('1ms') p:lock(a, { shared = true }) "    \
    "p:sleep('5ms') p:lock(b) end end "                                                            \
    "return scenario { nodes = 4, resources = 2, run = mutex.read_write {}, preempt = false, "     \
    "processes = { process(2, both(1, 0)), process(1, both(0, 1)), "                               \
    "process(3, function(p) p:lock(0, { shared = true }) " end " end) }, faults = { " faults       \
    " } }"

Test (explain_processes, another_reader_does_not_hide_a_deadlock) {
    expect_words(DEADLOCK_BESIDE_READER("p:sleep('100ms') p:unlock(0)", "at('50ms', crash(2))"),
                 "node 2 was in a deadlock from 8.00 ms until its crash", true);
    expect_words(DEADLOCK_BESIDE_READER("p:serve() p:sleep('1000s')", ""),
                 "in a cycle since 8.00 ms", true);
}

Test (explain_processes, a_grant_to_a_second_holder_does_not_hide_a_deadlock) {
    expect_words(
        "local function both(a, b) return function(p) p:lock(a) p:sleep('5ms') p:lock(b) end end "
        "return scenario { nodes = 4, resources = 2, run = mutex.coordinator {}, preempt = false, "
        "processes = { process(1, both(0, 1)), process(2, both(1, 0)), "
        "process(3, function(p) p:sleep('600ms') p:lock(1) p:unlock(1) end) }, "
        "faults = { at('500ms', crash(0, { lasts = '5ms' })) } }",
        "node 1 was in a deadlock from 7.00 ms on", true);
}

Test (explain_processes, a_crash_does_not_hide_the_deadlock_that_it_ends) {
    expect_words(UNREPORTED("20s"),
                 "before that, node 1 was in a deadlock from 12.0 ms until its crash at 20.0 s",
                 true);
    expect_words(UNREPORTED("20s"), "deadlock_detected inconclusive", true);
    expect_words(UNREPORTED("30ms"), "deadlock_detected holds", true);
    expect_words(UNREPORTED("30ms"), "until its crash at 30.0 ms, without a report", true);
}

#define LEAKED(lock, duration)                                                                     \
    "return scenario { nodes = 3, run = " lock ", duration = '" duration "', processes = {"        \
    "process(1, function(p) p:lock(0) end), process(2, { on_recover = true }, function(p) "        \
    "p:serve() p:sleep('10ms') while true do p:lock(0) p:sleep('50ms') p:unlock(0) end end) }, "   \
    "faults = { every('100ms', crash(2, { lasts = '20ms' })) } }"

Test (explain_processes, a_crash_at_the_end_does_not_hide_a_resource_that_was_never_released) {
    static const char words[] = "p2 waited for resource 0 until its node crashed at 1.00 s; p1 "
                                "held it when it ended";
    expect_words(LEAKED("mutex.coordinator {}", "990ms"), "every_process_ends violated", true);
    expect_words(LEAKED("mutex.coordinator {}", "1s"), "every_process_ends inconclusive", true);
    expect_words(LEAKED("mutex.coordinator {}", "1s"), words, true);
    expect_words(LEAKED("mutex.coordinator {}", "1025ms"), words, true);
    expect_words(LEAKED("mutex.coordinator { lease = '150ms', request_timeout = '9ms' }", "1s"),
                 "every_process_ends holds", true);
}

#define ENDED(delay, latency, timeout, fault)                                                      \
    "local function both(a, b) return function(p) p:lock(a) p:sleep('10ms') "                      \
    "p:lock(b, " timeout ") end end "                                                              \
    "return scenario { nodes = 3, resources = 2, links = { latency = '" latency "' }, "            \
    "run = mutex.chandy_misra_haas { delay = '" delay "', mutex = mutex.coordinator {} }, "        \
    "processes = { process(2, both(0, 1)), process(1, { name = 'a' }, both(1, 0)) }, "             \
    "faults = { drop('PROBE', each()), " fault " } }"

Test (explain_processes, the_time_for_a_report_of_a_deadlock_includes_its_messages) {
    expect_words(ENDED("0ms", "1ms", "nil", "at('5s', crash(1))"), "deadlock_detected inconclusive",
                 true);
    expect_words(ENDED("0ms", "1ms", "nil", "at('15ms', crash(1))"), "deadlock_detected holds",
                 true);
    expect_words(ENDED("1ms", "1s", "nil", "at('3s', crash(1))"), "deadlock_detected holds", true);
}

Test (explain_processes, a_grant_for_an_earlier_request_is_no_short_round_trip) {
    expect_words(
        "local function both(a, b) return function(p) p:sleep('100ms') p:lock(a) p:sleep('5ms') "
        "if p:lock(b, { timeout = '30ms' }) then p:unlock(b) end p:unlock(a) end end "
        "return scenario { nodes = 4, resources = 4, preempt = false, links = { latency = '20ms', "
        "fifo = true }, "
        "run = mutex.chandy_misra_haas { mutex = mutex.coordinator {}, delay = '0ms' }, "
        "processes = { process(1, both(0, 1)), process(2, both(1, 0)), process(3, function(p) "
        "p:lock(2, { timeout = '39.9ms' }) p:lock(3) p:unlock(3) end) } }",
        "deadlock_detected holds", true);
}

Test (explain_processes, a_kill_or_timeout_does_not_hide_the_deadlock_that_it_ends) {
    static const char doubt[] = "deadlock_detected inconclusive";
    expect_words(ENDED("50ms", "1ms", "nil", "at('5s', kill('a'))"), doubt, true);
    expect_words(ENDED("50ms", "1ms", "nil", "at('5s', kill('a'))"),
                 "from 12.0 ms until its client stopped waiting at 5.00 s", true);
    expect_words(ENDED("50ms", "1ms", "nil", "at('30ms', kill('a'))"), "deadlock_detected holds",
                 true);
    expect_words(ENDED("50ms", "1ms", "{ timeout = '5s' }", ""), doubt, true);
}

Test (explain_processes, a_deadlock_is_named_although_a_kill_leaves_a_process_waiting) {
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

Test (explain_processes, a_named_pipe_belongs_to_one_node) {
    static const char words[] = "put them on the same node";
    expect_words(PIPE_USERS(OPENS_PIPE("0", "r") OPENS_PIPE("1", "w")), words, true);
    expect_words(PIPE_USERS(OPENS_PIPE("0", "r") OPENS_PIPE("0", "w") OPENS_PIPE("1", "r")), words,
                 false);
}

Test (explain_processes, an_election_counts_in_full_although_its_process_ends_earlier) {
    expect_words("return scenario { nodes = 8, run = election.chang_roberts {}, processes = { "
                 "process(0, function(p) p:elect() p:sleep('100ms') p:elect() end) } }",
                 "ELECTION 30, ELECTED 16", true);
}

/* The first process makes more than a million steps while the second one sleeps. */
Test (explain_processes, a_long_spin_hides_neither_the_for_loop_nor_the_end_of_another_process) {
    expect_words("return scenario { nodes = 1, run = channel.shared_memory {}, preempt = false, "
                 "processes = { process(0, function(p) local flag = p:attach('flag', 'rw') "
                 "while p:read(flag, 0) == 0 do end end), process(0, function(p) "
                 "local f = p:attach('f', 'rw', { file = true }) p:sleep('101ms') "
                 "for i = 0, 59 do p:read(f, i) end end) } }",
                 "no client has made progress since 110 ms; ", true);
}

Test (explain_processes, no_deadlock_names_the_property_for_mutexes_of_processes) {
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

Test (explain_processes, a_wait_that_a_failure_has_cut_is_blamed_on_no_other_step) {
    expect_words(FAILS_LATE("me.id == 1"), "sent nothing", true);
    expect_words(FAILS_LATE("me.id == 0"), "sent nothing", false);
}

#define IN_MAILBOXES(keys, processes)                                                              \
    "return scenario { nodes = 2, run = channel.mailbox {}, " keys ", processes = { " processes    \
    " } }"

Test (explain_processes, a_crash_does_not_hide_that_its_process_waited_for_a_message_too) {
    expect_words(
        IN_MAILBOXES("faults = { at('20ms', crash(1)) }",
                     "process(0, function(p) p:receive() p:send(1, 'x') end), "
                     "process(1, { name = 'b' }, function(p) p:receive() p:send(0, 'y') end)"),
        "before that, b (line 1) waited in p:receive()", true);
}

Test (explain_processes, the_workload_lasts_until_a_process_that_has_started_again_is_killed) {
    expect_words(IN_MAILBOXES("faults = { at('1ms', crash(1, { lasts = '1ms' })), "
                              "at('50ms', kill('b')), at('1s', crash(0)) }",
                              "process(1, { name = 'b', on_recover = true }, function(p) "
                              "p:sleep('200ms') end)"),
                 "the workload ended at 50.0 ms", true);
}

Test (explain_processes, a_process_on_a_node_that_never_joins_is_a_weak_test) {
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

Test (explain_processes, a_process_that_selects_its_own_pipe_is_not_advised_to_serve) {
    expect_words("return scenario { nodes = 1, run = channel.pipe {}, processes = { "
                 "process(0, function(p) local r, w = p:pipe() p:select({ r }) end) } }",
                 "p:serve()", false);
}

Test (explain_processes, a_worker_of_a_server_must_serve_itself) {
    expect_words("return scenario { nodes = 1, run = { channel.pipe {}, channel.mailbox {} }, "
                 "processes = { process(0, function(p) p:serve() local r = p:pipe() "
                 "p:fork(function(c) c:read(r) end) p:receive() end) } }",
                 "a child does not inherit p:serve()", true);
}

#define TRANSFER(socket, transport, keys, bytes)                                                   \
    "return scenario { nodes = 2, " keys                                                           \
    " run = channel.socket { connect_timeout = '1s', time_wait = '1s', " socket                    \
    " transport = transport.sliding_window { " transport " } }, processes = { "                    \
    "process(1, function(p) p:serve() local l = p:socket('internet', 'stream') p:bind(l, 80) "     \
    "p:listen(l) while true do p:accept(l) end end), "                                             \
    "process(0, function(p) local s = p:socket('internet', 'stream') p:connect(s, 1, 80) "         \
    "p:write(s, ('x'):rep(" bytes ")) end) } }"

Test (explain_processes, a_write_that_still_moves_bytes_is_not_stuck) {
    expect_words(TRANSFER("buffer = '1MiB',", "window = 1, tries = 2",
                          "links = { latency = '200ms' },", "900000"),
                 "every_process_ends holds", true);
    expect_words(TRANSFER("buffer = '1MiB',", "window = 1, tries = 2",
                          "links = { latency = '200ms' }, duration = '2s',", "900000"),
                 "every_process_ends violated", false);
    expect_words(TRANSFER("", "", "", "900000"), "cannot continue", true);
}

Test (explain_processes, a_write_waits_for_all_tries_of_the_transport) {
    expect_words(TRANSFER("", "tries = 50", "faults = { at('100ms', crash(1)) },", "20000"),
                 "every_process_ends holds", true);
}

Test (explain_processes, an_accepted_socket_can_be_that_of_another_client) {
    expect_words("local function client(p) p:sleep('1ms') local s = p:socket('unix', 'stream') "
                 "p:connect(s, 'a') p:read(s) end "
                 "return scenario { nodes = 1, run = channel.socket {}, processes = { process(0, "
                 "client), process(0, client), "
                 "process(0, function(p) p:serve() local l = p:socket('unix', 'stream') p:bind(l, "
                 "'a') p:listen(l) p:read(p:accept(l)) end) } }",
                 "(perhaps that of another client)", true);
}

Test (explain_processes, clients_are_not_stuck_while_deadlocks_are_being_resolved) {
    expect_words(
        "return scenario { nodes = 24, resources = 2, links = { fifo = true }, duration = '1s', "
        "run = mutex.chandy_misra_haas { delay = '10s', preempt = true, mutex = mutex.coordinator "
        "{} }, "
        "workload = lock_clients { hold = '5ms', entries = 1, together = 2, pick = 'random' } }",
        "deadlock_detected inconclusive", true);
}

#define LOCKS_AND_RETRIES(first, second)                                                           \
    "process(" first " + 1, function(p) p:lock(" first ") p:sleep('5ms') while not p:lock(" second \
    ", { timeout = '10ms' }) do end end)"

Test (explain_processes, clients_that_try_again_do_not_hide_a_deadlock_that_nobody_reports) {
    expect_words("return scenario { nodes = 3, resources = 2, duration = '5s', run = "
                 "mutex.chandy_misra_haas { mutex = mutex.coordinator {} }, processes = "
                 "{ " LOCKS_AND_RETRIES("0", "1") ", " LOCKS_AND_RETRIES("1", "0") " } }",
                 "deadlock_detected inconclusive", true);
}

Test (explain_processes, a_worker_that_polls_the_lock_of_its_server_is_not_told_to_serve) {
    expect_words("return scenario { nodes = 1, run = channel.shared_memory {}, processes = { "
                 "process(0, function(p) p:serve() local m = p:mutex('m') p:lock(m) "
                 "p:fork(function(c) while not c:try_lock(m) do c:sleep('1ms') end end) "
                 "p:wait() end) } }",
                 "a child does not inherit p:serve()", false);
}

Test (explain_processes, a_token_at_a_slow_node_does_not_hide_a_deadlock_of_processes) {
    expect_words("return scenario { nodes = 3, resources = 3, run = mutex.token_ring {}, "
                 "service_time = '5ms', processes = { "
                 "process(1, function(p) p:lock(0) p:sleep('50ms') p:lock(1) end), "
                 "process(2, function(p) p:lock(1) p:sleep('50ms') p:lock(0) end) } }",
                 "every_process_ends violated", true);
}

Test (explain_processes, two_short_attempts_far_apart_are_no_lasting_deadlock) {
    expect_words("local function tries(a, b) return process(a + 1, function(p) p:lock(a) "
                 "p:sleep('5ms') for _ = 1, 2 do p:lock(b, { timeout = '5ms' }) p:sleep('2s') end "
                 "p:unlock(a) end) end return scenario { nodes = 3, resources = 2, run = "
                 "mutex.chandy_misra_haas { mutex = mutex.coordinator {} }, processes = { "
                 "tries(0, 1), tries(1, 0) } }",
                 "deadlock_detected holds", true);
}

/* A process polls a memory whose reads return 1 as soon as `condition` is true. */
#define POLLS_OWN_MEMORY(step, condition)                                                          \
    "local a = algorithm { name = 'a', provides = 'memory', state = { reads = 0 }, on_request = "  \
    "{ WRITE = function() end, "                                                                   \
    "READ = function(me, m) " step " me:indicate('READ_DONE', { tag = m.tag, value = " condition   \
    " and 1 or 0 }) end } } "                                                                      \
    "return scenario { nodes = 1, run = a {}, duration = '100s', processes = { "                   \
    "process(0, function(p) while p:read(0) == 0 do p:sleep('1ms') end end) } }"

Test (explain_processes,
      a_loop_is_not_endless_while_an_algorithm_of_the_user_can_change_its_answer) {
    expect_words(POLLS_OWN_MEMORY("", "me:clock() > 30 * s"), "every_process_ends holds", true);
    expect_words(POLLS_OWN_MEMORY("me.reads = me.reads + 1", "me.reads > 30000"),
                 "every_process_ends holds", true);
    expect_words(POLLS_OWN_MEMORY("", "me.reads > 0"), "every_process_ends violated", true);
}

/* A process polls a memory that takes this step in each read, and always returns 0. */
#define POLLS_WITH(step)                                                                           \
    "local a = algorithm { name = 'a', provides = 'memory', messages = { M = {} }, "               \
    "on_message = { M = function() end }, on_timer = { t = function() end }, "                     \
    "on_request = { WRITE = function() end, READ = function(me, m) " step                          \
    " me:indicate('READ_DONE', { tag = m.tag, value = 0 }) end } } "                               \
    "return scenario { nodes = 2, run = a {}, duration = '20s', processes = { "                    \
    "process(0, function(p) while p:read(0) == 0 do p:sleep('10ms') end end) } }"

Test (explain_processes, a_loop_is_not_certain_if_an_algorithm_of_the_user_sends_or_has_a_timer) {
    expect_words(POLLS_WITH(""), "every_process_ends violated", true);
    expect_words(POLLS_WITH("me:send(1, 'M')"), "every_process_ends inconclusive", true);
    expect_words(POLLS_WITH("me:arm('t', '1ms')"), "every_process_ends inconclusive", true);
}

Test (explain_processes, servers_that_count_their_attempts_do_not_hide_a_cycle_of_locks) {
    expect_words("local function server(a, b) return process(a + 1, function(p) p:serve() "
                 "local attempts = 0 p:lock(a) p:sleep('5ms') "
                 "while not p:lock(b, { timeout = '10ms' }) do attempts = attempts + 1 end "
                 "end) end return scenario { nodes = 3, resources = 2, duration = '5s', "
                 "run = mutex.coordinator {}, processes = { server(0, 1), server(1, 0) } }",
                 "each of them has held a resource that another one has requested", true);
}

#define TRIES_AFTER(fault)                                                                         \
    "return scenario { nodes = 3, run = mutex.coordinator {}, duration = '2s', "                   \
    "faults = { " fault " }, processes = { "                                                       \
    "process(1, function(p) p:lock(0) p:sleep('50ms') p:unlock(0) end), "                          \
    "process(2, function(p) p:serve() while true do p:sleep('10ms') "                              \
    "if p:lock(0, { timeout = '20ms' }) then p:unlock(0) end end end) } }"

Test (explain_processes, a_server_that_tries_a_resource_which_nobody_receives_is_not_idle) {
    expect_words(TRIES_AFTER(""), "every_process_ends holds", true);
    expect_words(TRIES_AFTER("at('5ms', crash(1))"), "its node has not received it", true);
    expect_words(TRIES_AFTER("at('5ms', crash(0))"), "its node has not received it", true);
}

/* A timer counts for ever, so the algorithm could still answer. It never does. */
#define SERVER_WAITS(declarations, call)                                                           \
    "local a = algorithm { name = 'a', state = { ticks = 0 }, " declarations ", "                  \
    "on_boot = function(me) me:arm('t', '1s') end, "                                               \
    "on_timer = { t = function(me) me.ticks = me.ticks + 1 me:arm('t', '1s') end } } "             \
    "return scenario { nodes = 1, run = a {}, "                                                    \
    "processes = { process(0, function(p) p:serve() " call " end) } }"

Test (explain_processes, a_timer_does_not_make_a_server_without_an_answer_idle) {
    expect_words(SERVER_WAITS("provides = 'mutex', on_request = { ACQUIRE = function() end, "
                              "RELEASE = function() end }",
                              "p:lock(0)"),
                 "every_process_ends inconclusive", true);
    expect_words(SERVER_WAITS("requests = { GET = {} }, indications = { OK = {} }, "
                              "answers = { GET = 'OK' }, on_request = { GET = function() end }",
                              "p:ask('GET')"),
                 "every_process_ends inconclusive", true);
}

/* A round takes 12 ms, so some of these runs would end while a message is in flight. */
Test (explain_processes, the_end_of_settle_is_no_violation_for_a_holder_that_goes_on) {
    for (int duration = 1000; duration < 1012; duration++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 2, resources = 2, run = mutex.coordinator {}, "
            "duration = '%dms', processes = { process(1, function(p) p:serve() p:lock(0) "
            "while true do p:lock(1) p:unlock(1) p:sleep('10ms') end end) } }",
            duration);
        expect_words(text, "every_process_ends holds", true);
        expect_words(text, "every_request_granted holds", true);
        g_free(text);
    }
}

/* Without the crash, the lease expires, and b receives the resource. */
Test (explain_processes, a_loop_is_not_without_hope_before_the_fault_that_is_its_cause) {
    expect_words("return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '10ms', "
                 "lease = '2s' }, faults = { at('1500ms', crash(0)) }, processes = { "
                 "process(1, function(p) p:lock(0) end), process(2, function(p) p:sleep('5ms') "
                 "while not p:lock(0, { timeout = '20ms' }) do end end) } }",
                 "in an endless loop; from 1.50 s on", true);
}

#define WATCHDOG(killer_node, ending, keys)                                                        \
    "return scenario { nodes = 2, run = channel.shared_memory {}, " keys " processes = { "         \
    "process(0, { name = 'job' }, function(p) local m = p:mutex('m') p:lock(m) p:lock(m) end), "   \
    "process(" killer_node                                                                         \
    ", function(p) p:serve() for _ = 1, 3000000 do p:sleep('1ms') end " ending " end) } }"

Test (explain_processes, a_wait_that_a_later_kill_can_end_is_no_violation_if_dasim_ends_the_run) {
    expect_words(WATCHDOG("0", "p:kill('job')", ""), "every_process_ends inconclusive", true);
    expect_words(WATCHDOG("0", "", ""), "every_process_ends violated", true);
    expect_words(WATCHDOG("1", "p:kill('job')", ""), "every_process_ends violated", true);
    expect_words(WATCHDOG("0", "p:kill('job')", "duration = '1s',"), "every_process_ends violated",
                 true);
}

Test (explain_processes, a_wait_is_no_violation_if_the_duration_ends_just_before_its_kill) {
    expect_words("return scenario { nodes = 1, run = channel.shared_memory {}, duration = '9ms', "
                 "processes = { process(0, function(p) p:serve() while true do "
                 "local job = p:fork(function(c) c:wait(c:semaphore('never', 0)) end) "
                 "p:sleep('2ms') p:kill(job) p:wait(job) end end) } }",
                 "every_process_ends inconclusive", true);
}

Test (explain_processes, the_kill_of_a_child_does_not_hide_the_deadlock_of_another_process) {
    expect_words(
        "return scenario { nodes = 1, run = channel.shared_memory {}, duration = '9ms', "
        "processes = { process(0, function(p) local m = p:mutex('m') p:lock(m) p:lock(m) end), "
        "process(0, function(p) p:serve() while true do "
        "local job = p:fork(function(c) c:sleep('1s') end) "
        "p:sleep('2ms') p:kill(job) p:wait(job) end end) } }",
        "every_process_ends violated", true);
}

Test (explain_processes, the_results_of_a_failed_call_are_no_wrong_number_of_arguments) {
    expect_words("return scenario { nodes = 1, run = channel.shared_memory {}, processes = { "
                 "process(0, function(p) for _ = 1, 99 do p:post(p:semaphore('t', 0)) end end) } }",
                 "are nil and \"EMFILE\", the results of a call that has failed", true);
}

Test (explain_processes, a_killer_can_wait_for_a_message_of_a_process_that_goes_on) {
    expect_words(
        "return scenario { nodes = 2, run = { channel.pipe {}, channel.mailbox {} }, "
        "processes = { process(0, { name = 'job' }, function(p) p:read((p:pipe())) end), "
        "process(0, function(p) p:serve() while true do p:receive() p:kill('job') end end), "
        "process(1, function(p) p:serve() for _ = 1, 3000000 do p:sleep('1ms') end "
        "p:send(0, 'now') end) } }",
        "every_process_ends inconclusive", true);
}

/* B posts `s` at 1.5 s, but the workload ends at 1 s. */
#define BEHIND_STOPPED(body)                                                                       \
    "local posted return scenario { nodes = 1, run = channel.shared_memory {}, duration = '1s', "  \
    "processes = { process(0, { name = 'A' }, function(p) local s, m = p:semaphore('s', 0), "      \
    "p:mutex('m') " body " end), process(0, { name = 'B' }, function(p) p:serve() local s = "      \
    "p:semaphore('s', 0) p:sleep('1500ms') p:post(s) posted = true end), process(0, function(p) "  \
    "p:serve() p:wait(p:semaphore('requests', 0)) end) } }"

Test (explain_processes, the_end_of_the_workload_causes_no_timeout) {
    static const char *const scenarios[] =
        {BEHIND_STOPPED("assert(p:wait(s, { timeout = '3s' }))"),
         BEHIND_STOPPED("p:lock(m) if p:wait(s, { timeout = '3s' }) then p:lock(m) end"),
         BEHIND_STOPPED("p:wait(p:fork(function(c) c:wait(c:semaphore('s', 0)) end), "
                        "{ timeout = '3s' })")};
    for (size_t i = 0; i < G_N_ELEMENTS(scenarios); i++) {
        expect_words(scenarios[i], "not ended: A (line 1) in p:wait(", true);
        expect_words(scenarios[i], "assertion", false);
    }
    expect_words(BEHIND_STOPPED("assert(p:wait(s, { timeout = '1200ms' }))"), "assert() has failed",
                 true);
}

Test (explain_processes, a_failure_after_the_stop_of_another_process_names_this_stop) {
    const char *words = "had stopped other clients";
    expect_words(BEHIND_STOPPED("p:sleep('3s') assert(posted)"), words, true);
    expect_words(BEHIND_STOPPED("p:sleep('3s') error('not posted')"), words, true);
    expect_words(BEHIND_STOPPED("p:sleep('1200ms') assert(posted)"), words, false);
}

/* A service that lets one process in at a time. With `forgets`, it never answers node 2. */
#define AT_GATE(duration, forgets)                                                                 \
    "local gate = algorithm { name = 'gate', provides = 'gate', requests = { TAKE = {}, GIVE = "   \
    "{} "                                                                                          \
    "}, indications = { TAKEN = {}, GIVEN = {} }, answers = { TAKE = 'TAKEN', GIVE = 'GIVEN' }, "  \
    "messages = { ASK = 'a', GRANT = 'g', FREE = 'f' }, state = { queue = list(4, 0) }, "          \
    "on_request = { TAKE = function(me) me:send(0, 'ASK') end, GIVE = function(me) me:send(0, "    \
    "'FREE') me:indicate('GIVEN') end }, on_message = { GRANT = function(me) "                     \
    "me:indicate('TAKEN') end, ASK = function(me, m) if " forgets " and m.from == 2 then return "  \
    "end me.queue:add(m.from) if #me.queue == 1 then me:send(m.from, 'GRANT') end end, FREE = "    \
    "function(me) me.queue:remove(1) if #me.queue > 0 then me:send(me.queue[1], 'GRANT') end end " \
    "} } local function client(p) p:serve() while true do p:ask('TAKE') p:sleep('5ms') "           \
    "p:ask('GIVE') end end return scenario { nodes = 3, run = gate {}, duration = '" duration      \
    "', processes = { process(1, client), process(2, client) }, expect = { "                       \
    "every_request_answered = 'holds' } }"

Test (explain_processes, a_stopped_process_can_be_the_one_that_frees_a_service) {
    expect_words(AT_GATE("47ms", "false"), "every_request_answered inconclusive", true);
    expect_words(AT_GATE("3ms", "false"), "every_request_answered inconclusive", true);
    expect_words(AT_GATE("47ms", "true"), "every_request_answered violated", true);
}

Test (explain_processes, a_server_that_only_times_out_does_not_hide_a_dead_service) {
    expect_words(
        "return scenario { nodes = 3, duration = '2s', faults = { at(0, crash(0)) }, run = "
        "algorithm { name = 'e', provides = 'e', requests = { ASK = {} }, indications = { OK "
        "= {} }, answers = { ASK = 'OK' }, on_request = { ASK = function() end } } {}, "
        "expect = { every_request_answered = 'holds' }, processes = { process(1, "
        "function(p) p:ask('ASK') end), process(2, function(p) p:serve() while true do "
        "p:sleep('100ms') p:ask('ASK', {}, { timeout = '50ms' }) end end) } }",
        "every_request_answered violated", true);
}

Test (explain_processes, a_holder_that_polls_can_need_a_stopped_server) {
    expect_words(
        "local go return scenario { nodes = 3, resources = 2, duration = '12ms', run = "
        "mutex.coordinator {}, processes = { process(1, function(p) p:lock(0) while not go "
        "do p:sleep('1ms') end p:unlock(0) end), process(2, function(p) p:sleep('2ms') "
        "p:lock(0) p:unlock(0) end), process(0, function(p) p:serve() p:sleep('30ms') "
        "p:lock(1) go = true p:unlock(1) end) } }",
        "every_request_granted inconclusive", true);
}

#define CONNECTS(keys, server, tries)                                                              \
    "return scenario { nodes = 2, " keys " run = channel.socket { transport = "                    \
    "transport.sliding_window {} }, processes = { process(0, function(p) p:sleep('1ms') for i = "  \
    "1, " tries                                                                                    \
    " do local s = p:socket('internet', 'stream') local ok, why = p:connect(s, 1, 80, "            \
    "{ timeout = '100ms' }) assert(ok or why == 'ETIMEDOUT', why) p:close(s) end end), "           \
    "process(1, function(p) local l, n = p:socket('internet', 'stream'), 0 p:bind(l, 80) "         \
    "p:listen(l, 1) " server " while p:accept(l, { timeout = '60s' }) do n = n + 1 end "           \
    "p:note('accepted ' .. n .. '.') end) } }"

Test (explain_processes, a_socket_that_is_closed_takes_its_attempt_to_connect_back) {
    expect_words(CONNECTS("", "p:sleep('100s')", "40"), "accepted 2.", true); /* as in Linux */
    expect_words(CONNECTS("faults = { at(0, partition({ 0 }, { lasts = '20s' })) },", "", "190"),
                 "accepted 2.", true);
}

Test (explain_processes, an_attempt_that_was_given_up_does_not_delay_the_next_one) {
    expect_words(
        "return scenario { nodes = 2, links = { latency = '10ms' }, run = channel.socket { "
        "transport = transport.sliding_window {} }, processes = { process(1, function(p) "
        "for port = 80, 81 do local l = p:socket('internet', 'stream') p:bind(l, port) "
        "p:listen(l, port == 80 and 8 or 0) end p:sleep('10s') end), process(0, function(p) "
        "local function try(port, time) local s = p:socket('internet', 'stream') local ok = "
        "p:connect(s, 1, port, { timeout = time }) p:close(s) return ok end assert(try(81, "
        "'1s')) for i = 1, 5 do assert(not try(81, '25ms')) end assert(try(80, '25ms')) "
        "end) } }",
        "every_process_ends holds", true);
}

/* A worker on node 0 does the jobs of two clients. It answers `job` only if `answers` is true. */
#define WITH_WORKER(answers)                                                                       \
    "local jobs = algorithm { name = 'jobs', provides = 'jobs', requests = { ECHO = { value = 0 "  \
    "}, FINISH = { value = 0, who = nobody } }, indications = { ECHO_OK = { value = 0 }, JOB = { " \
    "value = 0, who = nobody } }, answers = { ECHO = 'ECHO_OK' }, messages = { M = { value = 0, "  \
    "is_job = false } }, on_request = { ECHO = function(me, m) me:send(0, 'M', { value = "         \
    "m.value, is_job = true }) end, FINISH = function(me, m) me:send(m.who, 'M', { value = "       \
    "m.value }) end }, on_message = { M = function(me, m) if m.is_job then me:indicate('JOB', { "  \
    "value = m.value, who = m.from }) else me:indicate('ECHO_OK', { value = m.value }) end end } " \
    "} "                                                                                           \
    "return scenario { nodes = 3, run = jobs {}, duration = '1s', workload = request_clients { "   \
    "clients = { 1, 2 }, think = '1ms' }, processes = { process(0, function(p) p:serve() while "   \
    "true do local job = p:await('JOB', { timeout = '3s' }) if not job then p:note('no job') end " \
    "p:sleep('5ms') if job and " answers                                                           \
    " then p:ask('FINISH', { value = job.value, who = job.who }) end end end) } }"

Test (explain_processes, a_server_finishes_the_jobs_of_clients_that_wait_at_the_end) {
    expect_words(WITH_WORKER("true"), "every_request_answered holds", true);
    expect_words(WITH_WORKER("true"), "no job", false);
    expect_words(WITH_WORKER("(now() < 990 * ms or p:sleep('20s') or true)"),
                 "every_request_answered inconclusive", true);
    expect_words(WITH_WORKER("job.who == 1"), "every_request_answered violated", true);
}

Test (explain_processes, readers_that_overlap_can_still_let_a_writer_in) {
#define READERS(keys)                                                                              \
    "local function open(p) return p:attach('db', 'rw', { file = true }) end "                     \
    "local function reader(hold) return process(0, function(p) local f = open(p) repeat "          \
    "p:flock(f, 'shared') local value = p:read(f, 0) p:sleep(hold) p:flock(f, 'unlock') "          \
    "p:sleep('1us') until value == 1 end) end return scenario { nodes = 1, preempt = false, "      \
    "run = channel.shared_memory {}, processes = { reader('10ms'), reader('7ms'), "                \
    "process(0, function(p) local f = open(p) p:sleep('1ms') p:flock(f, 'exclusive') "             \
    "p:write(f, 0, 1) p:flock(f, 'unlock') end) }, " keys " }"
    expect_words(READERS(""), "every_process_ends violated", false);
    expect_words(READERS("duration = '100s'"), "every_process_ends holds", true);
}

Test (explain_processes, a_lost_datagram_is_also_a_cause_for_a_wait_in_read) {
    expect_words("local function open(p) local d = p:socket('internet', 'datagram') p:bind(d, 7) "
                 "return d end return scenario { nodes = 2, faults = { drop('DATAGRAM', nth(1)) }, "
                 "run = channel.socket { transport = transport.sliding_window {} }, processes = { "
                 "process(0, function(p) p:send_to(open(p), 1, 7, 'x') end), "
                 "process(1, function(p) p:read(open(p)) end) } }",
                 "possible cause: the DATAGRAM from node 0 to node 1 was lost", true);
}

Test (explain_processes, a_short_settle_does_not_hide_servers_that_wait_for_room) {
    expect_words("local function write(p, s) while true do p:write(s, ('x'):rep(30000)) end end "
                 "local function open(p) p:serve() return p:socket('internet', 'stream') end "
                 "return scenario { nodes = 2, duration = '10s', settle = '60s', run = "
                 "channel.socket { transport = transport.sliding_window {} }, processes = { "
                 "process(0, function(p) local s = open(p) p:bind(s, 80) p:listen(s, 1) "
                 "write(p, (p:accept(s))) end), process(1, function(p) local s = open(p) "
                 "p:connect(s, 0, 80) write(p, s) end) } }",
                 "every_process_ends inconclusive", true);
}

Test (explain_processes, a_server_that_has_just_asked_for_a_lock_is_not_blocked) {
    expect_words("return scenario { nodes = 3, run = mutex.lamport {}, settle = '1s', workload = "
                 "lock_clients { clients = { 1, 2 }, entries = 4, hold = '5ms' }, processes = { "
                 "process(0, function(p) p:serve() while true do p:lock(0) p:sleep('100ms') "
                 "p:unlock(0) p:sleep('1ms') end end) } }",
                 "only processes that have called p:serve() are left", true);
}

Test (explain_processes, readers_that_overlap_do_not_help_a_process_at_a_semaphore) {
    expect_words("local function reader(p) local f = p:attach('db', 'rw', { file = "
                 "true }) repeat p:flock(f, 'shared') local value = p:read(f, 0) p:sleep('1ms') "
                 "p:flock(f, 'unlock') until value == 1 end return scenario { nodes = 1, run = "
                 "channel.shared_memory {}, processes = { process(0, reader), process(0, reader), "
                 "process(0, function(p) p:wait(p:semaphore('s', 0)) end) } }",
                 "every_process_ends violated", true);
}

Test (explain_processes, an_action_of_a_process_comes_before_its_next_call) {
    expect_words("return scenario { nodes = 2, run = mutex.coordinator { coordinator = 0 }, "
                 "processes = { process(1, function(p) p:lock(0) act(crash(1)) p:unlock(0) end), "
                 "process(0, function(p) p:sleep('10ms') p:lock(0) p:unlock(0) end) } }",
                 "while it held resource 0", true);
}

Test (explain_processes, all_actions_between_two_calls_happen) {
    expect_words("return scenario { nodes = 1, run = channel.mailbox {}, processes = { process(0, "
                 "function(p) act(pause(0)) act(resume(0)) p:send(0, 'x') p:note(p:receive()) "
                 "act(pause(0)) end) } }",
                 "every_process_ends holds", true);
}

Test (explain_processes, last_is_the_node_of_a_killed_process) {
    expect_words("return scenario { nodes = 2, run = channel.mailbox {}, processes = { "
                 "process(0, function(p) p:sleep('1s') p:note('has survived') end), "
                 "process(1, { name = 'worker' }, function(p) p:sleep('1s') end) }, faults = { "
                 "at('1ms', slow(0, '1us')), at('5ms', kill('worker'), crash(last())) } }",
                 "has survived", true);
}

Test (explain_processes, serving_is_no_advice_for_a_paused_node) {
    expect_words("return scenario { nodes = 1, run = channel.mailbox {}, faults = { "
                 "at('5ms', pause(0)) }, processes = { process(0, function(p) p:receive() end) } }",
                 "p:serve()", false);
}

Test (explain_processes, the_first_cause_for_a_paused_process_is_its_pause) {
    expect_words("return scenario { nodes = 2, run = channel.mailbox {}, processes = { "
                 "process(0, function(p) p:receive() end), "
                 "process(1, function(p) p:sleep('1s') p:send(0, 'hi') end) }, faults = { "
                 "at('100ms', pause(0)), at('500ms', partition({ 0 }, { lasts = '1s' })) } }",
                 "node 0 was paused at 100 ms", true);
}

Test (explain_processes, a_window_that_the_pool_cuts_is_named) {
    expect_words(TRANSFER("", "window = 97", "", "10"), "the `window` is cut to 96 frames", true);
    expect_words(TRANSFER("", "window = 96", "", "10"), "is cut to", false);
}

Test (explain_processes, a_lease_below_another_lock_expires_during_a_pause) {
    expect_words(
        "return scenario { nodes = 2, run = mutex.chandy_misra_haas { "
        "mutex = mutex.coordinator { lease = '50ms', request_timeout = '10ms' } }, "
        "faults = { at('15ms', pause(1, { lasts = '200ms' })) }, processes = { "
        "process(1, function(p) p:lock(0) p:sleep('20ms') assert(not p:unlock(0)) end) } }",
        "every_process_ends holds", true);
}

Test (explain_processes, retries_stay_one_deadlock_if_their_timeouts_change_their_order) {
    expect_words("local function w(a, b) return function(p) p:lock(a) p:sleep('10ms') "
                 "while not p:lock(b, { timeout = '20ms' }) do p:sleep('1ms') end end end "
                 "return scenario { nodes = 3, resources = 2, duration = '2s', "
                 "run = mutex.chandy_misra_haas { mutex = mutex.coordinator {} }, "
                 "processes = { process(1, w(0, 1)), process(2, w(1, 0)) } }",
                 "deadlock_detected inconclusive", true);
}

Test (explain_processes, a_holder_that_is_no_process_is_named) {
    expect_words(
        "return scenario { nodes = 3, resources = 2, run = mutex.coordinator {}, workload = "
        "lock_clients { clients = { 2 }, entries = 1, together = 2, ordered = true }, "
        "processes = { process(1, function(p) p:lock(1) p:sleep('10ms') p:lock(0) end) } }",
        "resource 0, which the client of node 2 holds", true);
}

Test (explain_processes, timeouts_in_another_cycle_do_not_prolong_a_deadlock) {
    expect_words(
        "local T = { timeout = '30ms' } "
        "local function polls(p) p:lock(0) p:sleep('10ms') "
        "while not p:lock(1, T) do p:sleep('1ms') end p:unlock(1) p:unlock(0) end "
        "local function works(p) p:lock(1) p:sleep('20ms') p:lock(0, T) p:sleep('3s') "
        "p:lock(0, T) p:unlock(1) end "
        "local function w(a, b) return function(p) for i = 1, 150 do p:lock(a) p:sleep('5ms') "
        "if p:lock(b, { timeout = '10ms' }) then p:unlock(b) end p:unlock(a) "
        "p:sleep(25 * ms - p:now() % (25 * ms)) end end end "
        "return scenario { nodes = 4, resources = 4, "
        "run = mutex.chandy_misra_haas { mutex = mutex.coordinator {} }, processes = { "
        "process(0, polls), process(1, works), process(2, w(2, 3)), process(3, w(3, 2)) } }",
        "deadlock_detected holds", true);
}
