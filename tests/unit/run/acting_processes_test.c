/* Processes that call act(). */
#include "explanations.h"

#define PAUSED_WORKER(keys, operator)                                                              \
    "return scenario { nodes = 2, run = channel.mailbox {}, " keys " processes = { "               \
    "process(0, function(p) act(pause(1)) " operator " end), "                                     \
    "process(1, function(p) p:sleep('1ms') p:note('done') end) } }"

Test (acting_processes, can_end_a_pause_after_the_duration) {
    expect_words(PAUSED_WORKER("duration = '1s',", "p:sleep('2s') act(resume(1))"),
                 "every_process_ends inconclusive", true);
    expect_words(PAUSED_WORKER("duration = '3s',", "p:sleep('2s') act(resume(1))"),
                 "every_process_ends holds", true);
}

Test (acting_processes, do_not_excuse_a_pause_that_they_cannot_end) {
    expect_words(PAUSED_WORKER("duration = '1s',", "p:sleep('2s')"), "every_process_ends violated",
                 true);
    expect_words(PAUSED_WORKER("duration = '1s',",
                               "p:sleep('2s') act(set_links { latency = '2ms' }, recover(1))"),
                 "every_process_ends violated", true);
}

Test (acting_processes, can_bring_back_the_coordinator_after_the_duration) {
    expect_words("return scenario { nodes = 3, run = mutex.coordinator { coordinator = 0 }, "
                 "duration = '1s', processes = { process(1, function(p) p:serve() "
                 "act(pause(0)) p:sleep('1000s') act(resume(0)) end), "
                 "process(2, function(p) p:sleep('1ms') p:lock(0) p:unlock(0) end) } }",
                 "violated", false);
}

Test (acting_processes, can_make_a_request_as_their_last_step) {
    expect_words(
        "local a = algorithm { name = 'a', provides = 'consensus', "
        "requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } }, "
        "on_request = { PROPOSE = function(me, m) me:indicate('DECIDE', m) end } } "
        "return scenario { nodes = 2, run = a {}, expect = { agreement = 'holds' }, "
        "processes = { process(0, function(p) p:ask('PROPOSE', { value = 1 }) "
        "act(request(1, 'PROPOSE', { value = 2 })) end) } }",
        "agreement violated", true);
}

Test (acting_processes, are_shown_in_the_call_that_follows) {
    expect_words("return scenario { nodes = 1, run = channel.shared_memory {}, processes = { "
                 "process(0, function(p) local m = p:mutex('m') act(pause(0)) p:lock(m) end) } }",
                 "is in p:lock(...) on node 0, which stays paused", true);
}

Test (acting_processes, do_not_kill_a_child_that_has_ended) {
    expect_words("return scenario { nodes = 1, run = channel.pipe {}, processes = { process(0, "
                 "function(p) p:fork({ name = 'c' }, function(c) end) p:sleep('2ms') "
                 "act(kill('c')) p:wait() end) } }",
                 "did not happen", true);
}

/* The first process is crashed in its critical section, so the second one never gets the lock. */
#define CRASHED_INSIDE(keys)                                                                       \
    "return scenario { nodes = 3, run = mutex.coordinator { coordinator = 0 }, " keys ", "         \
    "processes = { process(1, function(p) p:lock(0) p:note('inside') p:unlock(0) end), "           \
    "process(2, function(p) p:sleep('1s') p:lock(0) p:unlock(0) end) } }"

Test (acting_processes, wait_for_the_fault_that_their_note_triggers) {
    expect_words(CRASHED_INSIDE("faults = { when('note', crash(1)) }"),
                 "every_process_ends violated", true);
    expect_words(CRASHED_INSIDE("preempt = false, faults = { when('note', crash(1)) }"),
                 "every_process_ends violated", true);
    expect_words(CRASHED_INSIDE("faults = { on('note', function() act(crash(1)) end) }"),
                 "every_process_ends violated", true);
    expect_words(CRASHED_INSIDE("faults = { on('note', function() end) }"),
                 "every_process_ends holds", true);
}

#define ASKS_SECOND(keys, first)                                                                   \
    "local a = algorithm { name = 'a', provides = 'p', requests = { FIRST = {}, SECOND = {} }, "   \
    "state = { has = false }, on_request = { FIRST = function(me) me.has = true end, "             \
    "SECOND = function(me) assert(me.has) end } } "                                                \
    "return scenario { nodes = 1, run = a {}, preempt = false, " keys " processes = { "            \
    "process(0, function(p) " first " p:ask('SECOND') end) } }"

Test (acting_processes, do_not_overtake_the_request_that_they_have_caused) {
    expect_words(ASKS_SECOND("", "act(request(0, 'FIRST'))"), "every_process_ends holds", true);
    expect_words(ASKS_SECOND("faults = { when('note', request(0, 'FIRST')) },", "p:note('now')"),
                 "every_process_ends holds", true);
}

#define ENDS_AT(faults)                                                                            \
    "return scenario { nodes = 1, run = channel.pipe {}, faults = { " faults " }, processes = { "  \
    "process(0, function(p) local t = p:now() "                                                    \
    "for i = 1, 50 do p:note(i) end assert(p:now() == t) end) } }"

Test (acting_processes, do_not_wait_for_a_function_that_only_watches) {
    expect_words(ENDS_AT("when('note', each(), call(function() end))"), "every_process_ends holds",
                 true);
}

Test (acting_processes, are_shown_in_the_note_that_has_paused_them) {
    expect_words("return scenario { nodes = 1, run = channel.pipe {}, "
                 "faults = { when('note', pause(0)) }, "
                 "processes = { process(0, function(p) p:note('here') end) } }",
                 "is in p:note(...) on node 0, which stays paused", true);
}
