/* A process reads an object in a loop until another one has written it. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

/* The loop counts, so it runs at full speed. */
#define POLLS(algorithm, latency)                                                                  \
    "return scenario { nodes = 3, run = memory." algorithm " {}, links = { latency = '" latency    \
    "' }, processes = { process(1, function(p) p:write(0, 1) end), "                               \
    "process(0, function(p) local n = 0 while p:read(0) == 0 do n = n + 1 end end) } }"

Test (polling, repeated_reads_do_not_use_up_the_search) {
    outcome o = perform(POLLS("write_update", "5ms"), 1, NULL);
    cr_expect_eq(verdict_of(&o, "coherent")->finding.verdict, VERDICT_HOLDS);
    cr_expect_eq(verdict_of(&o, "sequentially_consistent")->finding.verdict, VERDICT_HOLDS);
    cr_expect_eq(verdict_of(&o, "linearizable")->finding.verdict, VERDICT_VIOLATED);
    outcome_clear(&o);
}

Test (polling, a_client_that_has_finished_is_not_said_to_wait) {
    const run_options options = {.without_results = true, .budget = 40000};
    outcome o = perform(POLLS("write_invalidate", "50ms"), 1, &options);
    const char *words = o.result->explanation;
    cr_expect(words && strstr(words, "was still completed at 100 ms"), "%s", words);
    outcome_clear(&o);
}

/* At full speed, this loop needs 70 million events for each second. */
#define WAITS_FOR_LEADER(other)                                                                    \
    "return scenario { nodes = 3, run = election.bully {}, events = 1000000, "                     \
    "faults = { at('1ms', crash(2)) }, processes = { " other                                       \
    "process(0, function(p) while p:leader() ~= 1 do end p:note(p:now()) end) } }"

Test (polling, a_loop_that_waits_in_vain_is_judged_after_few_events) {
    outcome o = perform(WAITS_FOR_LEADER(""), 1, NULL);
    cr_expect_eq(verdict_of(&o, "every_process_ends")->finding.verdict, VERDICT_VIOLATED);
    outcome_clear(&o);
}

#define POLLS_CHILD(child)                                                                         \
    "return scenario { nodes = 1, run = channel.pipe {}, events = 200000, processes = { "          \
    "process(0, function(p) local kid = p:fork(function(c) " child " end) "                        \
    "while not p:wait(kid, { timeout = 0 }) do end end) } }"

Test (polling, a_loop_that_asks_for_the_end_of_a_child_needs_few_events) {
    outcome o = perform(POLLS_CHILD("c:sleep('1s')"), 1, NULL);
    cr_expect_eq(verdict_of(&o, "every_process_ends")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
    o = perform(POLLS_CHILD("while true do c:sleep('1ms') end"), 1, NULL);
    cr_expect_eq(verdict_of(&o, "every_process_ends")->finding.verdict, VERDICT_VIOLATED);
    outcome_clear(&o);
}

Test (polling, a_long_loop_sees_a_change_soon) {
    char *seen = notes_of(WAITS_FOR_LEADER("process(1, function(p) p:sleep('2s') p:elect() "
                                           "p:sleep('1s') end), "),
                          0, false);
    /* The election needs a timeout of 100 ms and a message of 1 ms. */
    cr_expect(strcmp(seen, "p2: 2.101") > 0 && strcmp(seen, "p2: 2.10106") < 0, "%s", seen);
    g_free(seen);
}

Test (polling, a_loop_that_sleeps_keeps_its_pace) {
    for (uint64_t seed = 1; seed <= 10; seed++) {
        outcome o = perform(
            "return scenario { nodes = 1, run = memory.write_invalidate {}, processes = { "
            "process(0, function(p) while p:read(0) == 0 do p:sleep('5us') end end), process(0, "
            "function(p) p:sleep('100ms') p:write(0, 1) p:sleep('30us') p:write(0, 0) end) } }",
            seed, NULL);
        cr_expect_eq(verdict_of(&o, "every_process_ends")->finding.verdict, VERDICT_HOLDS);
        outcome_clear(&o);
    }
}

Test (polling, the_rate_of_an_endless_loop_is_for_the_time_that_was_simulated) {
    outcome o =
        perform("return scenario { nodes = 1, run = memory.write_invalidate {}, duration = '600s', "
                "preempt = false, processes = { process(0, function(p) p:serve() "
                "while true do p:read(0) p:sleep('1ms') end end) } }",
                1, NULL);
    int64_t reads = (int64_t)o.result->metrics->completions;
    cr_expect_lt(reads, 600000);
    cr_expect_leq(ABS(o.result->worked_until / DASIM_MS - reads), 1);
    outcome_clear(&o);
}

Test (polling, a_loop_that_a_timeout_can_end_is_given_the_duration_that_decides_it) {
    outcome o = perform("return scenario { nodes = 1, run = channel.socket {}, processes = { "
                        "process(0, function(p) local r = p:socketpair('stream') "
                        "p:bind(p:socket('internet', 'stream'), 80) " /* reads the clock */
                        "p:nonblock(r, true) while not p:read(r) do end end) } }",
                        1, NULL);
    const char *words = o.result->explanation;
    cr_expect(words && strstr(words, "if they are stuck, set it to more than 254 s"), "%s", words);
    outcome_clear(&o);
}

Test (polling, a_loop_is_named_by_its_call_and_an_unused_module_cannot_end_it) {
    for (uint64_t seed = 1; seed <= 4; seed++) {
        outcome o = perform(
            "return scenario { nodes = 1, "
            "run = { channel.pipe {}, channel.shared_memory {}, channel.socket {} }, processes = { "
            "process(0, function(p) local r = p:pipe() "
            "repeat until p:read(r, 1, { timeout = '100us' }) end), "
            "process(0, function(p) local s = p:semaphore('s', 0) "
            "while not p:try_wait(s) do p:sleep('100us') end end) } }",
            seed, NULL);
        const finding *found = &verdict_of(&o, "every_process_ends")->finding;
        cr_expect_eq(found->verdict, VERDICT_VIOLATED);
        cr_expect(strstr(found->reason, "loop with p:try_wait(semaphore s)"), "%s", found->reason);
        outcome_clear(&o);
    }
}

Test (polling, a_loop_on_a_distributed_memory_is_named_by_its_read) {
    outcome o = perform(
        "return scenario { nodes = 2, run = memory.write_update {}, resources = 2, processes = { "
        "process(1, function(p) while p:read(1) == 0 do p:sleep('1ms') end end) } }",
        1, NULL);
    const char *reason = verdict_of(&o, "every_process_ends")->finding.reason;
    cr_expect(reason && strstr(reason, "loop with p:read(1)"), "%s", reason);
    outcome_clear(&o);
}

Test (polling, messages_about_another_resource_give_no_hope_for_one_whose_holder_has_ended) {
    outcome o = perform(
        "return scenario { nodes = 2, resources = 2, duration = '5s', run = mutex.coordinator {}, "
        "processes = { process(1, function(p) p:lock(0) end), process(1, function(p) p:serve() "
        "p:sleep('50ms') while not p:try_lock(0) do p:sleep('10ms') end end), process(1, "
        "function(p) p:serve() while true do p:lock(1) p:sleep('10ms') p:unlock(1) end end) } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "every_process_ends")->finding.verdict, VERDICT_INCONCLUSIVE);
    outcome_clear(&o);
}
