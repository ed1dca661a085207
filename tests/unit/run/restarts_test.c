/* Clients and processes on nodes that crash again and again. */
#include "explanations.h"

#define RESTARTS(period, body)                                                                     \
    "return scenario { nodes = 1, run = channel.mailbox {}, events = 100000, "                     \
    "faults = { every('" period "', crash(0, { lasts = '1ms' })) }, "                              \
    "processes = { process(0, { on_recover = true }, function(p) " body " end) } }"

Test (restarts, that_lead_to_the_same_position_are_no_progress) {
    expect_words(RESTARTS("5ms", "p:sleep('10ms')"), "every_process_ends inconclusive", true);
    expect_words(RESTARTS("5ms", "p:sleep('10ms')"), "only faults repeat", true);
    expect_words(RESTARTS("1s", "p:send(0, 'x') p:receive() p:receive()"), "only faults repeat",
                 true);
}

Test (restarts, are_progress_if_the_process_continues_its_work) {
    expect_words("local done = 0 " RESTARTS("5ms", "while done < 3000 do p:send(0, 'x') "
                                                   "p:sleep('3ms') done = done + 1 end"),
                 "every_process_ends holds", true);
}

Test (restarts, are_progress_again_when_a_life_is_longer) {
    expect_words("return scenario { nodes = 1, run = channel.mailbox {}, faults = { "
                 "every('5ms', crash(0, { lasts = '1ms' }), { times = 50 }) }, processes = { "
                 "process(0, { on_recover = true }, function(p) p:sleep('10ms') "
                 "for _ = 1, 5000 do p:send(0, 'x') p:receive() p:sleep('1s') end end) } }",
                 "every_process_ends holds", true);
}

Test (restarts, are_progress_if_the_process_keeps_its_progress_in_a_file) {
    expect_words(
        "return scenario { nodes = 1, run = channel.shared_memory {}, faults = { "
        "every('50ms', crash(0, { lasts = '5ms' })) }, processes = { process(0, "
        "{ on_recover = true }, function(p) local f = p:attach('f', 'rw', { file = true }) "
        "while p:read(f, 0) < 3000 do p:sleep('30ms') p:write(f, 0, p:read(f, 0) + 1) end "
        "end) } }",
        "every_process_ends holds", true);
}

Test (restarts, of_an_endless_every_happen_at_the_end_of_the_duration) {
    expect_words(
        "return scenario { nodes = 1, run = channel.mailbox {}, duration = '1020ms', "
        "processes = { process(0, { on_recover = true }, function(p) p:sleep('500ms') end) "
        "}, faults = { every('100ms', crash(0)), "
        "every('100ms', recover(0), { from = '150ms' }) } }",
        "every_process_ends inconclusive", true);
}

Test (restarts, do_not_make_the_report_say_that_a_process_has_never_run) {
    expect_words("return scenario { nodes = 1, run = channel.mailbox {}, duration = '1005ms', "
                 "processes = { process(0, { on_recover = true }, function(p) p:sleep('500ms') "
                 "end) }, faults = { every('100ms', crash(0, { lasts = '50ms' })) } }",
                 "p1 (not started since the last crash of its node)", true);
}

/* The client waits for the second start of the server. */
#define AWAITS_RESTART(fault)                                                                      \
    "local rounds = 0 return scenario { nodes = 3, run = channel.mailbox {}, processes = { "       \
    "process(0, { on_recover = true }, function(p) p:serve() p:send(1, 'up') p:receive() end), "   \
    "process(1, function(p) p:receive() p:receive() end) }, faults = { " fault " } }"

Test (restarts, that_a_repeated_fault_can_still_cause_make_a_wait_inconclusive) {
    expect_words(AWAITS_RESTART("every('10s', call(function() rounds = rounds + 1 "
                                "if rounds == 10 then act(crash(0, { lasts = '1s' })) end end))"),
                 "every_process_ends inconclusive", true);
    expect_words(AWAITS_RESTART("every('10s', crash(2, { lasts = '1s' }))"),
                 "every_process_ends violated", true);
}

Test (restarts, do_not_blame_a_child_that_its_parent_would_have_killed) {
    expect_words("return scenario { nodes = 1, run = channel.pipe {}, processes = { process(0, "
                 "{ on_recover = true }, function(p) local child = p:fork(function(c) "
                 "local r, w = c:pipe() c:read(r) end) "
                 "if not p:wait(child, { timeout = '500ms' }) then p:kill(child) end end) }, "
                 "faults = { at('10ms', crash(0, { lasts = '1ms' })) } }",
                 "every_process_ends holds", true);
}

Test (restarts, do_not_excuse_a_deadlock_because_another_node_has_a_kill) {
    expect_words(
        "return scenario { nodes = 2, run = channel.pipe {}, faults = { at('3ms', crash(0)) "
        "}, processes = { process(0, function(p) local r, w = p:pipe() p:read(r) end), "
        "process(0, function(p) p:sleep('5ms') end), process(1, function(p) "
        "p:kill(p:fork(function(c) c:sleep('1s') end)) end) } }",
        "every_process_ends violated", true);
}

Test (restarts, repeat_a_request_until_it_passes_a_lossy_link) {
    expect_words("return scenario { nodes = 2, run = channel.mailbox {}, links = { loss = '95%' }, "
                 "faults = { every('10ms', crash(0, { lasts = '1ms' })) }, processes = { "
                 "process(0, { on_recover = true }, function(p) p:send(1, 'x') p:receive() "
                 "p:note('done') end), process(1, function(p) p:serve() while true do "
                 "local text, from = p:receive() p:send(from, text) end end) } }",
                 "p1: done", true);
}

#define ECHO(options, keys)                                                                        \
    "return scenario { nodes = 3, run = channel.mailbox {}, " keys ", processes = { "              \
    "process(0, { name = 'server', " options " }, function(p) p:serve() "                          \
    "while true do local text, from = p:receive() p:send(from, text) end end), "                   \
    "process(1, function(p) p:sleep('10ms') p:send(0, 'x') p:receive() end) } }"
#define OUTAGES "faults = { every('1s', crash(0, { lasts = '10ms' }), { from = '5ms' }) }"

Test (restarts, do_not_hide_the_crash_that_has_lost_the_request) {
    const char *cause = "possible cause: node 0 crashed at 5.00 ms, and the MAIL";
    expect_words(ECHO("", OUTAGES), cause, true);
    expect_words(ECHO("", OUTAGES), "from 11.0 ms on, it cannot continue", true);
    expect_words(ECHO("on_recover = true", "duration = '9.5s', " OUTAGES), cause, true);
}

Test (restarts, of_a_server_do_not_matter_after_the_end_of_its_clients) {
    expect_words(ECHO("on_recover = true",
                      "faults = { every('1s', crash(0, { lasts = '10ms' })) }"),
                 "every_process_ends holds", true);
}

Test (restarts, are_no_cause_of_a_wait_that_was_hopeless_before) {
    expect_words(ECHO("", "faults = { at('5ms', kill('server')), "
                          "at('50s', crash(2, { lasts = '10ms' })) }"),
                 "possible cause: server was killed at 5.00 ms", true);
}

Test (restarts, of_an_endless_every_are_awaited_by_a_client_with_work) {
    expect_words("return scenario { nodes = 2, run = mutex.ricart_agrawala {}, duration = '60s', "
                 "workload = lock_clients { clients = { 1 }, think = '50ms', entries = 100 }, "
                 "faults = { every('1s', crash(1)), every('1s', recover(1), { from = '1.5s' }) } }",
                 "100 completed", true);
}

Test (restarts, of_a_blocked_client_count_with_all_their_messages) {
    expect_words("return scenario { nodes = 2, run = mutex.coordinator { coordinator = 0 }, "
                 "faults = { at(0, crash(0)), every('1s', crash(1, { lasts = '10ms' })) }, "
                 "workload = lock_clients { clients = { 1 }, think = '1ms', entries = 5 } }",
                 "REQUEST 2,000", true);
}
