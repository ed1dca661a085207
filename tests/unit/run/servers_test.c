/* Processes that repeat their steps, and those that wait for them: what is certain about them? */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

#define ON(node, body) "process(" #node ", function(p) " body " end),\n"
#define WAITS ON(0, "p:wait(p:semaphore('done', 0))")
#define POSTS " p:post(p:semaphore('done', 0))"
#define PAUSES " do p:sleep('1ms') end"
#define SHORT "duration = '200ms',"

static void expect_finding(const outcome *o, const char *list, verdict expected, const char *words)
{
    const finding *f = &verdict_of(o, "every_process_ends")->finding;
    cr_expect_eq(f->verdict, expected, "%s: %s", list, f->reason);
    cr_expect(f->reason && strstr(f->reason, words), "%s: %s", list, f->reason);
}

static void expect_verdict(const char *keys, const char *list, verdict expected, const char *words)
{
    char *text = g_strdup_printf(
        "return scenario { nodes = 2, run = { channel.shared_memory {}, channel.pipe {}, "
        "channel.mailbox {} }, %s processes = {\n%s} }",
        keys, list);
    outcome o = perform(text, 1, NULL);
    expect_finding(&o, list, expected, words);
    outcome_clear(&o);
    g_free(text);
}

/* The run must also end by itself. */
static void expect_with_locks(const char *list, verdict expected, const char *words)
{
    char *text = g_strdup_printf(
        "return scenario { nodes = 2, run = { channel.shared_memory {}, mutex.coordinator {} }, "
        "resources = 2, events = 500000, processes = {\n%s} }",
        list);
    outcome o = perform(text, 1, SMALL_BUDGET);
    expect_finding(&o, list, expected, words);
    cr_expect_lt(o.result->events, 500000, "%s", list);
    outcome_clear(&o);
    g_free(text);
}

Test (servers, a_loop_that_uses_something_up_can_end_and_post_later) {
    static const char *const lists[] =
        {WAITS ON(0, "local s = p:semaphore('s', 999) while p:try_wait(s)" PAUSES POSTS),
         WAITS ON(0, "local r, w = p:pipe() p:write(w, ('x'):rep(999)) p:close(w) "
                     "while p:read(r, 1) ~= ''" PAUSES POSTS),
         WAITS ON(0,
                  "local r, w = p:pipe() p:nonblock(w, true) while p:write(w, 'x')" PAUSES POSTS)};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        expect_verdict(SHORT, lists[i], VERDICT_INCONCLUSIVE, "set a `duration` longer");
    }
}

/* Its position repeats, but not its answers. The first runs end within its first periods. */
Test (servers, a_loop_that_counts_in_a_word_can_end_and_post_later) {
    static const int durations[] = {30, 31, 32, 33, 34, 35, 50, 100, 200}; /* ms */
    for (size_t i = 0; i < G_N_ELEMENTS(durations); i++) {
        char *keys = g_strdup_printf("duration = '%dms',", durations[i]);
        expect_verdict(keys,
                       WAITS ON(0, "local m = p:attach('m', 'rw', { atomic = true }) "
                                   "while p:fetch_and_add(m, 0, 1) < 999" PAUSES POSTS),
                       VERDICT_INCONCLUSIVE, "set a `duration` longer");
        g_free(keys);
    }
}

Test (servers, a_loop_can_be_ended_from_another_node_and_post_later) {
    expect_verdict(SHORT,
                   WAITS ON(0, "repeat until p:receive({ timeout = '1ms' })" POSTS)
                       ON(1, "p:sleep('1s') p:send(0, 'stop')"),
                   VERDICT_INCONCLUSIVE, "set a `duration` longer");
}

Test (servers, neither_heartbeats_nor_another_node_can_post) {
    expect_verdict(SHORT, WAITS ON(0, "p:serve() while p:send(1, 'x')" PAUSES), VERDICT_VIOLATED,
                   "waits for semaphore done");
    expect_verdict(SHORT, WAITS ON(1, "for _ = 1, 999" PAUSES), VERDICT_VIOLATED,
                   "waits for semaphore done");
}

#define RETRIES(first, call, pause)                                                                \
    ON(0, "local soon, m = { timeout = '1ms' }, p:monitor('m') p:mkfifo('f') p:mkfifo('g') " first \
          " while not " call " do p:sleep('" pause "') end")
#define OPENS_TO_READ RETRIES("", "p:open('f', 'r', soon)", "1s")
#define AWAITS_SIGNAL RETRIES("p:enter(m)", "p:wait(m, 'c', soon)", "1s")
#define RETRIES_LATER(call) RETRIES("p:sleep('500ms')", call, "1001ms")
#define IDLE_SERVER ON(1, "p:serve() p:receive()")

Test (servers, loops_can_meet_while_one_of_them_waits_with_a_timeout) {
    static const char *const meet[] =
        {IDLE_SERVER OPENS_TO_READ RETRIES_LATER("p:open('f', 'w', soon)"),
         IDLE_SERVER OPENS_TO_READ RETRIES("p:sleep('500ms')",
                                           "p:open('f', 'w', { nonblock = true })", "1001700us"),
         IDLE_SERVER AWAITS_SIGNAL RETRIES_LATER(
             "(p:enter(m, soon) and p:signal(m, 'c') and p:leave(m))")};
    static const char *const never[] =
        {OPENS_TO_READ RETRIES_LATER("p:open('f', 'r', soon)"),
         OPENS_TO_READ RETRIES_LATER("p:open('g', 'w', soon)"),
         AWAITS_SIGNAL ON(0, "p:sleep('500ms') p:enter(p:monitor('m'), { timeout = '1ms' })")};
    for (size_t i = 0; i < G_N_ELEMENTS(meet); i++) {
        expect_verdict("", meet[i], VERDICT_HOLDS, "serving");
    }
    for (size_t i = 0; i < G_N_ELEMENTS(never); i++) {
        expect_verdict("", never[i], VERDICT_VIOLATED, "endless loop");
    }
}

#define TICKS                                                                                      \
    ON(0, "p:serve() local a, b = p:semaphore('a', 0), p:semaphore('b', 0) while "                 \
          "p:post(a)" PAUSES)

Test (servers, a_client_that_was_served_until_the_end_needs_a_longer_run) {
    expect_verdict(SHORT,
                   TICKS ON(0, "local a = p:semaphore('a', 0) for _ = 1, 999 do p:wait(a) end"),
                   VERDICT_INCONCLUSIVE, "; set a `duration` longer than this run");
    expect_verdict(SHORT, TICKS ON(0, "p:wait(p:semaphore('b', 0))"), VERDICT_INCONCLUSIVE,
                   "a longer run probably changes nothing");
}

#define PAIR(child)                                                                                \
    ON(0, "p:serve() local r, w = p:pipe() local r2, w2 = p:pipe() local much = ('x'):rep(70000) " \
          "p:fork(function(c) c:serve() " child " end) p:write(w2, much) p:read(r)")

Test (servers, may_wait_for_room_only_if_a_reader_can_continue) {
    expect_verdict("", PAIR("c:write(w, much) c:read(r2)"), VERDICT_VIOLATED,
                   "waits in p:write(pipe 6), whose other end p1.1 has open");
    expect_verdict("", PAIR("c:receive() c:read(r2)"), VERDICT_HOLDS, "serving: p1");
}

Test (servers, a_run_ends_if_a_server_forks_in_each_round) {
    expect_verdict("events = 1000000,",
                   ON(0, "p:serve() while true do p:fork(function(c) c:sleep('1ms') end) p:wait() "
                         "end"),
                   VERDICT_HOLDS, "serving: p1");
}

Test (servers, races_are_still_judged_after_many_children) {
    outcome o = perform("return scenario { nodes = 1, run = channel.shared_memory {}, processes = "
                        "{ process(0, function(p) local m = p:attach('m', 'rw') for i = 1, 12000 "
                        "do p:fork(function(c) c:write(m, 0, i) end) p:wait() end "
                        "p:fork(function(c) c:write(m, 0, 0) end) p:read(m, 0) p:wait() end) } }",
                        1, NULL);
    const finding *f = &verdict_of(&o, "race_free")->finding;
    cr_expect_eq(f->verdict, VERDICT_VIOLATED, "%s", f->reason);
    cr_expect(strstr(f->reason, "read"), "%s", f->reason);
    cr_expect(strstr(f->reason, "a child on node 0 in record "), "%s", f->reason);
    outcome_clear(&o);
}

Test (servers, a_loop_of_a_dozen_steps_is_known_to_repeat) {
    expect_verdict("duration = '20s',",
                   WAITS ON(0, "p:serve() local m = p:monitor('m') while true do p:sleep('100ms') "
                               "for _ = 1, 4 do p:enter(m) p:signal(m, 'c') p:leave(m) end end"),
                   VERDICT_VIOLATED, "waits for semaphore done");
}

#define SPINS(own, other)                                                                          \
    ON(0, "p:serve() local a, b = p:mutex('" own "'), p:mutex('" other "') "                       \
          "p:lock(a) p:sleep('5ms') while not p:try_lock(b)" PAUSES)
#define CYCLE SPINS("a", "b") SPINS("b", "a")

Test (servers, may_poll_a_lock_only_if_its_holder_can_continue) {
    expect_verdict("", CYCLE, VERDICT_VIOLATED, "p:try_lock(mutex b), which p2 holds");
    expect_verdict("duration = '20ms',", CYCLE, VERDICT_INCONCLUSIVE, "no attempt can succeed");
    expect_verdict("", CYCLE ON(0, "p:serve() p:receive()"), VERDICT_INCONCLUSIVE,
                   "no attempt can succeed");
    expect_verdict("", SPINS("a", "b") ON(0, "p:serve() p:lock(p:mutex('b')) p:receive()"),
                   VERDICT_HOLDS, "serving: p1");
}

#define SPINS_ON_TWO(own, first, second)                                                           \
    ON(0,                                                                                          \
       "p:serve() local a, b = p:mutex('" first "'), p:mutex('" second "') p:lock(p:mutex('" own   \
       "')) p:sleep('5ms') while not (p:try_lock(a) or p:try_lock(b))" PAUSES)
#define TWO_OF_THREE SPINS_ON_TWO("a", "b", "c") SPINS_ON_TWO("b", "c", "a")

Test (servers, may_poll_several_locks_only_if_one_holder_can_continue) {
    expect_verdict("", TWO_OF_THREE SPINS("c", "a"), VERDICT_VIOLATED, "p:try_lock(mutex");
    expect_verdict("duration = '20ms',", TWO_OF_THREE SPINS("c", "a"), VERDICT_INCONCLUSIVE,
                   "no attempt can succeed");
    expect_verdict("", TWO_OF_THREE ON(0, "p:serve() p:lock(p:mutex('c')) p:receive()"),
                   VERDICT_HOLDS, "serving: p1");
}

#define REQUESTS(own, other)                                                                       \
    ON(own, "p:serve() p:lock(" #own ") p:sleep('20ms') while not p:try_lock(" #other ")" PAUSES)

Test (servers, may_poll_a_resource_only_if_its_holder_can_continue) {
    expect_with_locks(REQUESTS(0, 1) REQUESTS(1, 0), VERDICT_INCONCLUSIVE,
                      "keeps requesting resource 1, which p2 holds");
    expect_with_locks(REQUESTS(0, 1) ON(1, "p:serve() p:lock(1) p:wait(p:semaphore('s', 0))"),
                      VERDICT_HOLDS, "serving: p1");
}

#define COUNTS(step)                                                                               \
    ON(0, "p:serve() local s = p:semaphore('s', 0) for _ = 1, 1e9 do " step " p:sleep('1ms') end")

Test (servers, that_count_do_not_keep_a_run_alive) {
    expect_with_locks(WAITS COUNTS("p:post(s)"), VERDICT_INCONCLUSIVE, "waits for semaphore done");
    expect_with_locks(COUNTS("p:lock(0) p:unlock(0)"), VERDICT_HOLDS, "serving: p1");
    expect_with_locks(WAITS COUNTS("p:post(s)") ON(0, "p:sleep('30s')" POSTS), VERDICT_HOLDS,
                      "serving: p2");
}

#define ASKS " p:send(0, 'x') answer = p:receive() "

Test (servers, retries_with_answers_end_the_run_but_long_work_does_not) {
    static const struct {
        const char *loop;
        int exit_status;
    } cases[] = {
        {"for _ = 1, 9 do repeat n = n + 1" ASKS "until answer == 'ok' end", 3},
        {"repeat n = n + 1 for _ = 1, 3 do" ASKS "end until answer == 'ok'", 3},
        {"for _ = 1, math.huge do" ASKS "end", 3},
        {"for _ = 1, 2 do for _ = 1, 4000 do" ASKS "end end", 0},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 2, events = 100000, run = channel.mailbox {}, processes = { "
            "process(0, function(p) p:serve() for i = 1, 1e7 do p:receive() "
            "p:send(1, 'busy ' .. i) end end), "
            "process(1, function(p) local n, answer = 0 %s end) } }",
            cases[i].loop);
        outcome o = perform(text, 1, &(run_options){.budget = 4000});
        cr_expect_eq(o.result->exit_status, cases[i].exit_status, "%s", cases[i].loop);
        cr_expect_lt(o.result->events, 100000, "%s", cases[i].loop);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (servers, the_sleep_of_a_killed_process_does_not_prolong_a_deadlock) {
    const char *text =
        "return scenario { nodes = 1, run = channel.shared_memory {}, processes = { "
        "process(0, { name = 'a' }, function(p) p:lock(p:mutex('m')) p:sleep('1s') end), "
        "process(0, function(p) p:sleep('1ms') p:lock(p:mutex('m')) end) }, "
        "faults = { at('5ms', kill('a')) } }";
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(o.result->exit_status, 1);
    cr_expect_lt(o.result->ended_at, 10000000);
    outcome_clear(&o);
}

Test (servers, a_chain_of_thousands_of_waiting_parents_gets_its_verdict) {
    outcome o = perform("local function chain(p, n) "
                        "if n <= 1 then p:lock(0) end "
                        "p:fork(function(c) chain(c, n - 1) end) p:wait() end "
                        "return scenario { nodes = 1, run = mutex.coordinator {}, children = 4096, "
                        "processes = {" ON(0, "chain(p, 4000)") "} }",
                        1, NULL);
    expect_finding(&o, "chain", VERDICT_VIOLATED, "and 3991 more");
    outcome_clear(&o);
}

/* The check once compared each of them with all others, which took minutes. */
Test (servers, thousands_of_processes_that_wait_for_one_object_get_their_verdict) {
    static const struct {
        int count;
        const char *body, *words;
        verdict expected;
    } cases[] = {
        {8000, "p:wait(p:semaphore('a', 0))", "and 7990 more", VERDICT_VIOLATED},
        {4000, "p:serve() p:wait(p:semaphore('a', 0))", "only servers that wait use this",
         VERDICT_INCONCLUSIVE},
        {1000,
         "local f = p:attach('f', 'rw', { file = true }) "
         "if i % 2 == 0 then p:flock(f, 'shared') else p:sleep('1s') p:flock(f, 'exclusive') end "
         "p:wait(p:semaphore('a', 0))",
         "and 990 more", VERDICT_VIOLATED},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf(
            "local all = {} for i = 1, %d do all[i] = process(0, function(p) %s end) end "
            "return scenario { nodes = 1, run = channel.shared_memory { processes = 8000 }, "
            "processes = all }",
            cases[i].count, cases[i].body);
        outcome o = perform(text, 1, NULL);
        expect_finding(&o, cases[i].body, cases[i].expected, cases[i].words);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (servers, a_call_that_the_end_of_the_run_interrupts_does_not_wait) {
    static const char keys[] = "preempt = false, duration = '30ns', settle = '1ns',";
    expect_verdict(keys, ON(0, "p:lock(p:mutex('m'))"), VERDICT_INCONCLUSIVE, "not ended");
    expect_verdict(keys, ON(0, "p:wait(p:semaphore('s', 1))"), VERDICT_INCONCLUSIVE, "not ended");
}

#define OPENS                                                                                      \
    "local x, y, jobs = p:semaphore('x', 1), p:semaphore('y', 1), p:semaphore('jobs', 0) local m " \
    "= p:mutex('m') "
#define SERVES(round) ON(0, OPENS "p:serve() while true do " round " end")

Test (servers, a_cycle_of_semaphores_that_are_locks_is_a_deadlock) {
    expect_verdict("",
                   SERVES("p:wait(x) p:sleep('1ms') p:wait(y)")
                       SERVES("p:wait(y) p:sleep('1ms') p:wait(x)"),
                   VERDICT_VIOLATED, "has taken; from");
    expect_verdict("",
                   SERVES("p:wait(x) p:sleep('1ms') p:lock(m)")
                       SERVES("p:lock(m) p:sleep('1ms') p:wait(x)"),
                   VERDICT_VIOLATED, "waits for semaphore x, which");
}

Test (servers, a_holder_that_waits_for_a_semaphore_or_has_ended_is_no_success) {
    static const char *const lists[] = {SERVES("p:wait(x) p:wait(jobs) p:post(x)") SERVES(
                                            "p:sleep('1ms') p:wait(x) p:post(jobs) p:post(x)"),
                                        SERVES("p:lock(m) p:wait(jobs) p:unlock(m)") SERVES(
                                            "p:sleep('1ms') p:lock(m) p:post(jobs) p:unlock(m)"),
                                        ON(0, OPENS "p:wait(x)")
                                            SERVES("p:sleep('1ms') p:wait(x) p:post(x)"),
                                        SERVES("p:wait(x)")};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        expect_verdict("", lists[i], VERDICT_INCONCLUSIVE, "this is a deadlock, unless");
    }
}

Test (servers, idle_workers_are_in_no_deadlock) {
    static const char *const lists[] =
        {SERVES("p:wait(jobs) p:wait(x) p:post(x)") SERVES("p:wait(jobs)")
             ON(0, OPENS "p:post(jobs)"),
         SERVES("p:wait(x) p:post(jobs)") ON(0, OPENS "p:wait(jobs) p:post(x)"),
         SERVES("p:wait(x) p:receive() p:post(x)") SERVES("p:wait(x) p:receive() p:post(x)"),
         SERVES("p:wait(x) p:wait(y) p:sleep('1ms') p:post(y) p:post(x)")
             SERVES("p:wait(x) p:post(x)") SERVES("p:wait(y) p:sleep('1ms') p:post(y)")};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        expect_verdict(SHORT, lists[i], VERDICT_HOLDS, "serving");
    }
}

Test (servers, the_crash_of_a_server_that_has_started_again_is_named) {
    expect_verdict("faults = { at('100ms', crash(0, { lasts = '10ms' })) },",
                   "process(0, { on_recover = true }, function(p) "
                   "p:serve() p:receive() p:sleep('1s') p:send(1, 'x') end)," ON(
                       1, "p:send(0, 'x') p:receive()"),
                   VERDICT_VIOLATED, "node 0 crashed at 100 ms");
}

Test (servers, a_deadlock_beside_a_server_is_not_advised_to_serve) {
    outcome o =
        perform("return scenario { nodes = 1, run = channel.shared_memory {}, processes = {" ON(
                    0, "local m = p:mutex('m') p:lock(m) p:sleep('1ms') p:lock(m)")
                    ON(0, "p:serve() local n = 0 while true do n = n + 1 p:sleep('1ms') end") "} }",
                1, SMALL_BUDGET);
    cr_expect_not_null(strstr(o.result->explanation, "only servers go on"), "%s",
                       o.result->explanation);
    outcome_clear(&o);
}

#define WORDS "local l = p:attach('l', 'rw', { atomic = true }) "
#define TAKES(word) " while p:test_and_set(l, " #word ") == 1" PAUSES
#define LATER(body) ON(0, WORDS "p:serve() p:sleep('1ms') " body)

Test (servers, may_spin_only_if_the_holder_can_continue) {
    expect_verdict("", ON(0, WORDS TAKES(0)) LATER(TAKES(0)), VERDICT_VIOLATED,
                   "p:test_and_set(word 0 of segment l), which p1 held when it ended");
    expect_verdict("",
                   LATER(TAKES(0) " p:sleep('5ms')" TAKES(1))
                       LATER(TAKES(1) " p:sleep('5ms')" TAKES(0)),
                   VERDICT_VIOLATED, "which p2 holds");
    expect_verdict("", ON(0, WORDS TAKES(0)) LATER("while p:read(l, 0) == 1" PAUSES),
                   VERDICT_INCONCLUSIVE, "no attempt can succeed");
    expect_verdict("", ON(0, OPENS "p:wait(x)") LATER(OPENS "while not p:try_wait(x)" PAUSES),
                   VERDICT_INCONCLUSIVE, "p:try_wait(semaphore x)");
    expect_verdict("", ON(0, WORDS TAKES(0) " p:serve() p:receive()") LATER(TAKES(0)),
                   VERDICT_HOLDS, "serving");
    expect_verdict("",
                   ON(0, WORDS TAKES(0)) LATER("while true do p:compare_and_swap(l, 0, 1, 0) end"),
                   VERDICT_INCONCLUSIVE, "for a request or for a lock");
}

#define POLLS(word) " while p:read(l, " #word ") == 1" PAUSES
#define FLAGS(own, other) LATER("p:write(l, " #own ", 1) p:sleep('20ms')" POLLS(other))
#define TICKET " local t = p:fetch_and_add(l, 0, 1) while p:read(l, 1) ~= t" PAUSES

Test (servers, to_poll_a_word_that_no_process_changes_is_no_success) {
    static const char words[] = "keeps reading segment l";
    expect_verdict("", FLAGS(0, 1) FLAGS(1, 0), VERDICT_INCONCLUSIVE, words);
    expect_verdict(SHORT, ON(0, WORDS TICKET) LATER(TICKET), VERDICT_INCONCLUSIVE, words);
    expect_verdict("", FLAGS(0, 1) LATER("p:write(l, 1, 1) p:receive()"), VERDICT_HOLDS, "serving");
    expect_verdict(SHORT, LATER("while p:read(l, 0) == 0 do p:receive({ timeout = '1ms' }) end"),
                   VERDICT_HOLDS, "serving");
}

#define FROM_ZERO "local a, b = p:semaphore('a', 0), p:semaphore('b', 0) "
#define IN_ORDER(first, second)                                                                    \
    LATER(FROM_ZERO "p:wait(" #first ") p:sleep('20ms') p:wait(" #second ")")

Test (servers, workers_that_take_turns_at_waiting_have_no_deadlock_after_their_only_job) {
#define WAITS_IN_TURN SERVES("p:lock(m) p:wait(jobs) p:unlock(m) p:sleep('1ms')")
    expect_verdict("", WAITS_IN_TURN WAITS_IN_TURN ON(0, OPENS "p:post(jobs)"),
                   VERDICT_INCONCLUSIVE, "jobs");
}

Test (servers, a_consumer_that_has_ended_does_not_hold_its_item) {
    expect_verdict("",
                   ON(0, FROM_ZERO "p:post(a)") ON(0, FROM_ZERO "p:wait(a)")
                       ON(0, FROM_ZERO "repeat p:sleep('1ms') until p:try_wait(a)"),
                   VERDICT_VIOLATED, "whose last unit was taken by p2");
}

Test (servers, a_semaphore_that_starts_at_zero_can_be_a_lock) {
    expect_verdict("", ON(0, FROM_ZERO "p:post(a) p:post(b)") IN_ORDER(a, b) IN_ORDER(b, a),
                   VERDICT_VIOLATED, "has taken; from");
    expect_verdict("",
                   ON(0, FROM_ZERO "p:post(a) p:wait(a)")
                       LATER(FROM_ZERO "p:sleep('20ms') p:wait(a)"),
                   VERDICT_INCONCLUSIVE, "last unit was taken by a process that has ended");
}

Test (servers, a_violation_names_the_ended_process_that_keeps_a_server_waiting) {
    expect_verdict("",
                   ON(0, "p:wait(p:semaphore('m', 1))")
                       ON(0, "p:serve() p:sleep('1ms') p:wait(p:semaphore('m', 1))" POSTS) WAITS,
                   VERDICT_VIOLATED,
                   "in p:wait(semaphore m), whose last unit was taken by a process that "
                   "has ended (p1)");
}

Test (servers, a_cycle_of_semaphores_is_no_success_if_another_user_goes_on) {
    expect_verdict(SHORT,
                   SERVES("p:wait(x) p:sleep('1ms') p:wait(y)")
                       SERVES("p:wait(y) p:sleep('1ms') p:wait(x)")
                           SERVES("p:post(jobs) p:sleep('1ms')"),
                   VERDICT_INCONCLUSIVE, "this is a deadlock, unless");
}

#define AT_END(loop) ON(0, "p:serve() local r, w = p:pipe() p:close(w) " loop)

Test (servers, get_no_request_after_the_end_of_a_stream) {
    expect_verdict("", AT_END("while p:read(r)" PAUSES), VERDICT_VIOLATED, "end of a stream");
    expect_verdict("", AT_END("while not p:read(w)" PAUSES), VERDICT_VIOLATED, "error that lasts");
    expect_verdict(SHORT, AT_END("while p:send(1, p:read(r))" PAUSES), VERDICT_INCONCLUSIVE,
                   "end of a stream");
    expect_verdict(SHORT, AT_END("while p:read(r) do p:receive({ timeout = '1ms' }) end"),
                   VERDICT_HOLDS, "serving");
    expect_verdict(
        SHORT,
        AT_END("p:mkfifo('f') r = p:open('f', 'r', { nonblock = true }) while p:read(r)" PAUSES),
        VERDICT_HOLDS, "serving");
}

Test (servers, get_no_request_by_a_select_that_never_waits) {
    expect_verdict("", AT_END("while p:select({ r }) and p:read(r)" PAUSES), VERDICT_VIOLATED,
                   "end of a stream");
    expect_verdict(SHORT,
                   AT_END("p:mkfifo('f') local f = p:open('f', 'rw') "
                          "while p:select({ r, f }) and p:read(r)" PAUSES),
                   VERDICT_HOLDS, "serving");
}

Test (servers, every_error_lasts_unless_it_means_try_again) {
    expect_verdict("", AT_END("local m = p:mutex('m') while not p:unlock(m)" PAUSES),
                   VERDICT_VIOLATED, "error that lasts");
    expect_verdict("", AT_END("local d = p:attach('d', 'w') while not p:read(d, 0)" PAUSES),
                   VERDICT_VIOLATED, "error that lasts");
    expect_verdict(SHORT, AT_END("while not p:open('f', 'r')" PAUSES), VERDICT_HOLDS, "serving");
}

#define REAPED(loop) ON(0, "local child = p:fork(function(c) end) p:wait() " loop)

Test (servers, a_loop_that_waits_for_a_missing_child_is_endless) {
    expect_verdict("", REAPED("while not p:wait() do end"), VERDICT_VIOLATED, "endless loop");
    expect_verdict("", REAPED("while not p:wait(child, { timeout = 0 })" PAUSES), VERDICT_VIOLATED,
                   "endless loop");
    expect_verdict("", REAPED("p:serve() while not p:wait(child, { timeout = 0 })" PAUSES),
                   VERDICT_VIOLATED, "error that lasts");
    expect_verdict("", AT_END("while p:wait() or p:read(r)" PAUSES), VERDICT_VIOLATED,
                   "end of a stream");
}

Test (servers, may_look_for_children_while_they_have_none) {
    static const char *const lists[] =
        {REAPED("p:serve() while true do p:wait({ timeout = 0 }) p:sleep('1ms') end"),
         REAPED("p:serve() while true do p:wait(child) p:receive({ timeout = '1ms' }) end"),
         REAPED("p:serve() local other = p:fork(function(c) c:serve() c:receive() end) "
                "while true do p:wait(child) p:wait(other, { timeout = '1ms' }) end")};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        expect_verdict(SHORT, lists[i], VERDICT_HOLDS, "serving");
        expect_verdict("events = 50000,", lists[i], VERDICT_HOLDS, "serving");
    }
}

Test (servers, only_a_sleep_is_named_as_a_sleep) {
    expect_verdict("duration = '10us',",
                   ON(0, "local child = p:fork(function(c) end) while p:kill(child) do end"),
                   VERDICT_INCONCLUSIVE, "before p:kill(...)");
}

#define POLLS_AND(call)                                                                            \
    AT_END("local m, d = p:monitor('m'), p:attach('d', 'rw') "                                     \
           "while p:read(d, 0) == 0 do " call " p:sleep('1ms') end")

Test (servers, poll_a_word_also_between_calls_that_fail) {
    expect_verdict(SHORT, POLLS_AND("p:wait(m, 'c')"), VERDICT_INCONCLUSIVE, "cannot know");
    expect_verdict(SHORT, POLLS_AND("p:read(w)"), VERDICT_INCONCLUSIVE, "cannot know");
}

#define LOCKS(own, other, options)                                                                 \
    ON(0, "p:lock(p:mutex('" own "')) p:sleep('1ms') p:lock(p:mutex('" other "')" options ")")
#define CRASH "faults = { at('1s', crash(0)) },"
#define BYSTANDER ON(1, "p:serve() p:receive()")

Test (servers, a_crash_does_not_hide_an_earlier_deadlock) {
    static const char words[] = "lasted until the crash of node 0 at 1.00 s";
    expect_verdict(CRASH, LOCKS("x", "y", "") LOCKS("y", "x", ""), VERDICT_VIOLATED, words);
    expect_verdict(CRASH, PAIR("c:write(w, much)") BYSTANDER, VERDICT_VIOLATED, words);
    expect_verdict(CRASH, ON(0, "local r = p:pipe() p:fork(function(c) c:read(r) end) p:wait()"),
                   VERDICT_VIOLATED, words);
    expect_verdict(CRASH,
                   LOCKS("x", "y", "") LOCKS("y", "x", ", { timeout = '2s' }") WAITS BYSTANDER,
                   VERDICT_HOLDS, "serving");
}

/* The server on node 0 has the connection `c`, and the client has `s`. */
static void expect_with_connection(const char *server, int node, const char *client,
                                   verdict expected, const char *words)
{
    char *text = g_strdup_printf(
        "return scenario { nodes = 2, run = channel.socket {}, " CRASH " processes = { "
        "process(0, function(p) local l = p:socket('internet', 'stream') p:bind(l, 80) "
        "p:listen(l, 2) local c = p:accept(l) %s end), "
        "process(0, function(p) p:sleep('20ms') local s = p:socket('internet', 'stream') "
        "p:connect(s, 0, 80) p:read(s) end), "
        "process(%d, function(p) p:sleep('1ms') local s = p:socket('internet', 'stream') "
        "p:connect(s, 0, 80) %s end) } }",
        server, node, client);
    outcome o = perform(text, 1, NULL);
    expect_finding(&o, text, expected, words);
    outcome_clear(&o);
    g_free(text);
}

Test (servers, a_crash_does_not_hide_a_deadlock_in_a_connection_within_the_node) {
    static const char open[] = "does not show whether it would have continued";
    expect_with_connection("p:read(c)", 0, "p:read(s)", VERDICT_VIOLATED, "lasted until the crash");
    expect_with_connection("p:read(c)", 0, "p:sleep('2s') p:write(s, 'x')", VERDICT_HOLDS, open);
    expect_with_connection("p:read(c)", 1, "p:sleep('2s') p:write(s, 'x')", VERDICT_HOLDS, open);
    expect_with_connection("p:read(c)", 0, "p:read(s)", VERDICT_VIOLATED, "is on the same node");
    /* The end of the stream is still in flight, and no process has that end any more. */
    expect_with_connection("p:read(c)", 1, "p:sleep('996500us')", VERDICT_HOLDS, open);
}

#define SOCKET "p:socket('internet', 'stream')"

Test (servers, a_connect_with_a_known_result_hides_no_deadlock_before_a_crash) {
    expect_with_connection("p:read(c)", 0, "p:connect(s, 0, 80) p:read(s)", VERDICT_VIOLATED,
                           "lasted until the crash");
    expect_with_connection("p:read(c)", 0,
                           "local t = " SOCKET
                           " p:connect(t, 1, 80, { timeout = '1us' }) p:close(t) p:read(s)",
                           VERDICT_VIOLATED, "lasted until the crash");
    expect_with_connection("p:read(c)", 0,
                           "local t = " SOCKET
                           " p:nonblock(t, true) p:connect(t, 0, 80) p:select({}, { t }) "
                           "p:write(t, 'x') p:read(s)",
                           VERDICT_VIOLATED, "lasted until the crash");
}

Test (servers, a_connection_with_an_unknown_peer_is_no_deadlock_before_a_crash) {
    static const char *const clients[] = {
        /* The child has the socket from before its connection. */
        "local s = " SOCKET " p:fork(function(c) c:sleep('2s') c:write(s, 'x') end) "
        "p:connect(s, 0, 80) p:read(s)",
        /* The backlog is full, so this connection times out after minutes. */
        "for _ = 1, 3 do p:connect(" SOCKET ", 0, 80) end "
        "local s = p:socket('internet', 'stream', { nonblock = true }) p:connect(s, 0, 80) "
        "p:select({}, { s })",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(clients); i++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 1, run = channel.socket {}, " CRASH " processes = { "
            "process(0, function(p) local l = " SOCKET " p:bind(l, 80) p:listen(l, 1) "
            "p:read((p:accept(l))) end), process(0, function(p) p:sleep('1ms') %s end) } }",
            clients[i]);
        outcome o = perform(text, 1, NULL);
        expect_finding(&o, text, VERDICT_HOLDS, "does not show whether it would have continued");
        outcome_clear(&o);
        g_free(text);
    }
}

#define ABANDONS ON(0, "p:lock(p:mutex('m'))") ON(0, "p:sleep('1ms') p:lock(p:mutex('m'))")

Test (servers, a_crash_does_not_hide_a_wait_without_a_cycle) {
    expect_verdict(CRASH, ABANDONS, VERDICT_VIOLATED, "whose owner ended at 613 ns");
    expect_verdict(CRASH, LOCKS("x", "x", ""), VERDICT_VIOLATED, "which it holds itself");
    expect_verdict(CRASH, WAITS, VERDICT_VIOLATED, "this lasted until the crash");
    expect_verdict(CRASH, ON(0, WORDS TAKES(0) TAKES(0)), VERDICT_INCONCLUSIVE,
                   "whether they go on");
    expect_verdict(CRASH, ON(0, "p:receive()"), VERDICT_HOLDS, "does not show whether it would");
    expect_verdict(CRASH, WAITS ON(0, "p:sleep('2s')" POSTS), VERDICT_HOLDS, "does not show");
    expect_verdict(CRASH, FLAGS(0, 1) FLAGS(1, 0), VERDICT_HOLDS, "waited in a loop");
    expect_verdict(CRASH, SERVES("p:wait(jobs)") BYSTANDER, VERDICT_HOLDS, "serving");
}

Test (servers, a_timeout_on_a_paused_node_is_no_deadlock) {
    expect_verdict("faults = { at('100ms', pause(0)), at('1s', crash(0)) },",
                   LOCKS("x", "y", "") LOCKS("y", "x", ", { timeout = '500ms' }"), VERDICT_HOLDS,
                   "does not show");
}

#define ROBUST(own, other)                                                                         \
    ON(0, "local r = { robust = true } p:lock(p:mutex('" own "', r)) p:sleep('1ms') "              \
          "p:lock(p:mutex('" other "', r))")
#define DEADLOCK ROBUST("x", "y") ROBUST("y", "x")

Test (servers, a_kill_does_not_hide_an_earlier_deadlock) {
    static const char words[] = "none of them can continue; this lasted until the kill of p1";
    expect_verdict("faults = { at('1s', kill('p1')) },", DEADLOCK, VERDICT_INCONCLUSIVE, words);
    expect_verdict("", DEADLOCK ON(0, "p:sleep('1s') p:kill('p1')"), VERDICT_HOLDS, words);
    expect_verdict("faults = { at('1s', kill('p1'), kill('p2')) },",
                   ON(0, "p:lock(p:mutex('y')) p:sleep('2s')") LOCKS("x", "y", ""), VERDICT_HOLDS,
                   "does not show");
}

Test (servers, a_stuck_process_is_found_among_several_that_are_killed_together) {
    expect_verdict("",
                   ON(0, "p:receive()") DEADLOCK ON(0, "p:sleep('1s') p:kill('p1') p:kill('p2')"),
                   VERDICT_HOLDS, "this lasted until the kill of p2");
}

Test (servers, the_kill_of_many_processes_needs_only_a_few_records_for_each) {
    outcome o =
        perform("local list = { process(1, function(p) p:lock(0) p:sleep('2s') p:unlock(0) end) } "
                "local function waits(p) p:sleep('10ms') p:lock(0) end "
                "for i = 2, 200 do list[i] = process(1, { name = 'w' }, waits) end "
                "return scenario { nodes = 2, run = mutex.coordinator {}, "
                "processes = list, faults = { at('1s', kill('w')) } }",
                1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    cr_expect_lt(o.result->records, 200 * 10);
    outcome_clear(&o);
}

#define TWO_TAPES SERVES("local t = p:semaphore('t', 2) p:wait(t) p:sleep('1ms') p:wait(t)")
#define MONITOR "local d = p:monitor('d') p:enter(d) "
#define SLEEPS SERVES(MONITOR "p:wait(d, 'c') p:leave(d)")

Test (servers, that_wait_only_for_each_other_are_no_success) {
    static const char words[] = "only servers that wait use this";
    expect_verdict("", TWO_TAPES TWO_TAPES, VERDICT_INCONCLUSIVE, words);
    expect_verdict("", TWO_TAPES TWO_TAPES SERVES("p:receive()"), VERDICT_INCONCLUSIVE, words);
    expect_verdict("", SLEEPS SLEEPS, VERDICT_INCONCLUSIVE, words);
    expect_verdict("", PAIR("while true do c:read(r2) end"), VERDICT_INCONCLUSIVE, words);
    expect_verdict("", SLEEPS SLEEPS ON(0, MONITOR "p:leave(d)"), VERDICT_HOLDS, "serving");
    expect_verdict("",
                   SERVES("p:wait(jobs) p:post(y)") SERVES("p:wait(y)") ON(0, OPENS "p:post(jobs)"),
                   VERDICT_HOLDS, "serving");
}

#define TAPES(count) "local t = p:semaphore('t', " #count ") "
#define COPIES(count)                                                                              \
    SERVES(TAPES(count) "p:wait(jobs) p:wait(t) p:sleep('5ms') p:wait(t) p:post(t) p:post(t)")
#define CLIENT(body) ON(0, OPENS body)
#define TWO_JOBS " p:sleep('20ms') p:post(jobs) p:post(jobs)"

Test (servers, a_client_or_an_idle_server_does_not_hide_their_deadlock) {
    static const char *const lists[] =
        {COPIES(2) COPIES(2) CLIENT(TAPES(2) "p:wait(t) p:post(t)" TWO_JOBS),
         COPIES(0) COPIES(0) CLIENT(TAPES(0) "p:post(t) p:post(t) p:post(jobs)" TWO_JOBS),
         COPIES(2) COPIES(2) COPIES(2) CLIENT(TWO_JOBS),
         COPIES(2) COPIES(2) COPIES(2) CLIENT("p:post(jobs)" TWO_JOBS),
         /* The client starts a token, and the second server loses it. */
         SERVES(TAPES(0) "p:wait(jobs) p:post(t)")
             SERVES(TAPES(0) "p:wait(t) p:post(jobs) p:wait(t)") CLIENT("p:post(jobs)")};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        expect_verdict("", lists[i], VERDICT_INCONCLUSIVE, "only servers that wait use this");
    }
}

#define KEEPS_TAPE SERVES(TAPES(2) "p:wait(t) p:receive() p:post(t)")

Test (servers, may_wait_for_a_semaphore_that_an_idle_server_would_post) {
    expect_verdict("", COPIES(3) COPIES(3) CLIENT(TWO_JOBS), VERDICT_HOLDS, "serving");
    expect_verdict("", KEEPS_TAPE KEEPS_TAPE KEEPS_TAPE, VERDICT_HOLDS, "serving");
    expect_verdict("", COPIES(3) COPIES(3) SERVES("p:post(jobs) p:receive()") CLIENT(TWO_JOBS),
                   VERDICT_HOLDS, "serving");
}

/* In each of these runs, node 2 waits for ever after a few milliseconds. */
Test (servers, events_without_an_effect_do_not_prolong_a_blocked_run) {
#define VICTIM "process(2, function(p) p:sleep('5ms') p:lock(0) end) }, "
#define UNUSED_TIMEOUT "processes = { process(1, function(p) p:lock(0, { timeout = '1h' }) end), "
    static const char *const keys[] =
        {UNUSED_TIMEOUT VICTIM,
         UNUSED_TIMEOUT VICTIM "preempt = false",
         UNUSED_TIMEOUT VICTIM "duration = '1s'",
         "processes = { process(1, function(p) p:lock(0) p:sleep('1h') end), " VICTIM
         "faults = { at('8ms', crash(1)) }",
         "workload = lock_clients { clients = { 1, 2 }, hold = '1h', entries = 1 }, "
         "faults = { at('8ms', crash(1)) }",
         "workload = lock_clients { clients = { 2 }, entries = 1 }, service_time = '1h', "
         "faults = { at('8ms', crash(0)) }"};
    for (size_t i = 0; i < G_N_ELEMENTS(keys); i++) {
        char *text =
            g_strdup_printf("return scenario { nodes = 3, run = mutex.coordinator {}, %s }",
                            keys[i]);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(o.result->exit_status, 1, "%s", keys[i]);
        cr_expect_lt(o.result->ended_at, 10000000, "%s", keys[i]);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (servers, a_writer_that_only_waits_for_its_slow_node_is_not_stuck_at_a_crash) {
    const char *text =
        "return scenario { nodes = 1, run = channel.pipe { posix = true }, service_time = '1s', "
        "faults = { at('5ms', crash(0)) }, processes = { process(0, function(p) "
        "local r, w = p:pipe() p:fork(function(c) c:write(w, ('x'):rep(20000)) end) p:close(w) "
        "while p:read(r) ~= '' do end end) } }";
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    outcome_clear(&o);
}

#define FULL_PIPE "p:serve() local r, w = p:pipe() local page = ('x'):rep(4096) "
#define READS_SLOWLY "p:fork(function(c) c:serve() while c:read(r) do c:sleep('90ms') end end) "

Test (servers, each_way_to_wait_for_room_needs_a_reader) {
    static const char *const waits[] =
        {"while true do p:select({}, { w }) p:write(w, page) end",
         "while true do if #select(2, p:select({}, { w }, { timeout = '1ms' })) > 0 then "
         "p:write(w, page) end end",
         "while true do p:write(w, page, { timeout = '1ms' }) end",
         "p:nonblock(w, true) while true do p:write(w, page) p:sleep('1ms') end"};
    for (size_t i = 0; i < G_N_ELEMENTS(waits); i++) {
        char *alone = g_strdup_printf(ON(0, FULL_PIPE "%s"), waits[i]);
        char *with_reader = g_strdup_printf(ON(0, FULL_PIPE READS_SLOWLY "%s"), waits[i]);
        expect_verdict("duration = '2s',", alone, i == 0 ? VERDICT_VIOLATED : VERDICT_INCONCLUSIVE,
                       i == 0 ? "it cannot continue" : "never finds room");
        expect_verdict("duration = '2060ms',", with_reader, VERDICT_HOLDS, "serving");
        g_free(alone);
        g_free(with_reader);
    }
    expect_verdict("",
                   ON(0, "p:serve() p:mkfifo('f') local r = p:open('f', 'r', { nonblock = true }) "
                         "p:select({ r }, { r })"),
                   VERDICT_HOLDS, "serving");
}

Test (servers, a_full_backlog_of_its_own_is_no_wait_for_a_request) {
    outcome o = perform("return scenario { nodes = 1, run = channel.socket {}, processes = { " ON(
                            0, "p:serve() local l = p:socket('unix', 'stream') p:bind(l, 'a') "
                               "p:listen(l, 0) for _ = 1, 2 do "
                               "p:connect(p:socket('unix', 'stream'), 'a') end") "} }",
                        1, NULL);
    expect_finding(&o, "connect", VERDICT_VIOLATED, "waits in p:connect");
    outcome_clear(&o);
}

#define RECURSIVE "p:serve() local m = p:mutex('m', { type = 'recursive' }) "
#define TAKES_TURNS "while true do p:sleep('1ms') p:lock(m) p:sleep('3ms') p:unlock(m) end"

Test (servers, a_holder_or_reader_that_only_repeats_its_steps_is_no_help) {
    static const char *const lists[] =
        {ON(0, RECURSIVE "p:lock(m) " TAKES_TURNS) ON(0, RECURSIVE TAKES_TURNS),
         ON(0, RECURSIVE "p:lock(m) while true" PAUSES) ON(0, RECURSIVE TAKES_TURNS),
         ON(0, FULL_PIPE "p:fork(function(c) c:serve() while true do c:sleep('1ms') end end) "
                         "while p:write(w, page) do end"),
         ON(0, "p:serve() p:mkfifo('f') p:write(p:open('f', 'rw'), ('x'):rep(70000))")
             ON(0, "p:serve() while true" PAUSES),
         ON(0, FULL_PIPE "while true do p:write(w, page, { timeout = '1ms' }) end")
             ON(0, "p:serve() while true" PAUSES)};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        expect_verdict("duration = '1s',", lists[i], VERDICT_INCONCLUSIVE,
                       "only repeat the same steps, so it is probably endless");
    }
    expect_verdict("duration = '1s',", ON(0, RECURSIVE TAKES_TURNS) ON(0, RECURSIVE TAKES_TURNS),
                   VERDICT_HOLDS, "serving");
}

#define TAKES_SEMAPHORE                                                                            \
    "local s = p:semaphore('s', 2) while true do p:wait(s) p:sleep('1ms') p:post(s) end"

Test (servers, a_semaphore_that_is_a_lock_brings_no_request_to_a_holder) {
    expect_verdict("duration = '1s',",
                   ON(0, RECURSIVE "p:lock(m) " TAKES_SEMAPHORE) ON(0, RECURSIVE TAKES_TURNS)
                       ON(0, "p:serve() " TAKES_SEMAPHORE),
                   VERDICT_INCONCLUSIVE, "only repeat the same steps");
}

#define JOB_WORKER SERVES("p:wait(jobs)")

Test (servers, a_loop_is_a_help_if_it_posts_or_a_request_can_reach_it) {
    static const char *const lists[] =
        {JOB_WORKER SERVES("if p:receive({ timeout = '1ms' }) then p:post(jobs) end"),
         JOB_WORKER ON(0, OPENS "p:serve() local own = p:semaphore('own', 0) "
                                "while not p:try_wait(own)" PAUSES " p:post(jobs)"),
         JOB_WORKER ON(0, OPENS WORDS "p:serve() while p:read(l, 0) == 0" PAUSES " p:post(jobs)")
             ON(0, WORDS "p:serve() p:receive() p:write(l, 0, 1)"),
         /* A logger keeps the run alive after the producer was stopped. */
         JOB_WORKER SERVES("p:post(jobs) p:sleep('20ms')")
             ON(1, "p:serve() while true do p:sleep('100ms') p:note('alive') end"),
         /* Each worker waits for longer than half of the run. */
         ON(0, OPENS "p:serve() for _ = 1, 200 do "
                     "p:fork(function(c) c:serve() while c:wait(jobs) do end end) end "
                     "while true do p:post(jobs) p:sleep('4ms') end")};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        expect_verdict("duration = '1s', children = 256,", lists[i], VERDICT_HOLDS, "serving");
    }
}

#define HOLDER_POLLS(call)                                                                         \
    ON(0, RECURSIVE "p:mkfifo('f') local r, s = p:open('f', 'rw'), p:semaphore('s', 0) "           \
                    "p:lock(m) while true do " call " p:sleep('1ms') end")                         \
    ON(0, RECURSIVE TAKES_TURNS)

/* As in a server with several workers, of which one at a time waits for a request. */
Test (servers, a_holder_may_look_for_requests_for_ever) {
    static const char *const lists[] = {HOLDER_POLLS("p:receive({ timeout = '1ms' })"),
                                        HOLDER_POLLS("p:available(r)"),
                                        HOLDER_POLLS("p:try_wait(s)")};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        expect_verdict("duration = '1s',", lists[i], VERDICT_HOLDS, "serving");
    }
}

Test (servers, to_set_an_option_is_not_to_look_for_a_request) {
    static const char *const lists[] = {HOLDER_POLLS("p:nonblock(r, true)"),
                                        HOLDER_POLLS("p:consistent(m) p:post(s)")};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        expect_verdict("duration = '1s',", lists[i], VERDICT_INCONCLUSIVE, "mutex m");
    }
}

#define SERVES_ON(node, body) "process(" #node ", function(p) p:serve() " body " end),\n"
#define KEEPS(step) ON(0, RECURSIVE "local n = 0 p:lock(m) while true do " step " end")
#define OPENS_S "local s = p:semaphore('s', 0) "
#define NESTED(second)                                                                             \
    ON(0, RECURSIVE "local k = p:monitor('" second "') p:lock(m) p:enter(k) "                      \
                    "while true do p:wait(k, 'c', { timeout = '5ms' }) end")
#define KEEPS_FOR_S                                                                                \
    ON(0, RECURSIVE OPENS_S "p:lock(m) while true do p:wait(s, { timeout = '5ms' }) end")
#define NEEDS_LOCK ON(0, RECURSIVE OPENS_S TAKES_TURNS)

Test (servers, a_holder_that_repeats_a_wait_with_a_timeout_locks_others_out) {
    static const char *const lists[] =
        {NESTED("k") NEEDS_LOCK,
         NESTED("m") NEEDS_LOCK,
         KEEPS_FOR_S NEEDS_LOCK,
         KEEPS_FOR_S NEEDS_LOCK NEEDS_LOCK,
         NESTED("k") ON(0, RECURSIVE "p:sleep('1ms') while not p:try_lock(m)" PAUSES),
         NESTED("k") ON(0, RECURSIVE "p:sleep('1ms') repeat until p:lock(m, { timeout = '9ms' })")};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        expect_verdict("duration = '1s',", lists[i], VERDICT_INCONCLUSIVE, "this is a deadlock");
    }
    expect_verdict("duration = '1s', preempt = false,", lists[0], VERDICT_INCONCLUSIVE, "deadlock");
    expect_verdict("duration = '1s', preempt = false,", lists[1], VERDICT_INCONCLUSIVE, "deadlock");
}

Test (servers, a_holder_that_goes_on_without_a_release_is_no_success) {
    static const char *const lists[] =
        {KEEPS("n = n + 1 p:sleep('1ms')") NEEDS_LOCK,
         KEEPS("n = n + 1 p:sleep('300ms')") NEEDS_LOCK,
         SERVES_ON(0, "p:wait(p:semaphore('l', 1)) for _ = 1, 1e9 do p:sleep('9ms') end")
             SERVES_ON(0, "p:sleep('1ms') p:wait(p:semaphore('l', 1))")};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        expect_verdict("duration = '1s',", lists[i], VERDICT_INCONCLUSIVE, "has kept the lock");
    }
}

#define FORKS(child, wait)                                                                         \
    SERVES_ON(0, "p:lock(p:mutex('x')) local r, w = p:pipe() "                                     \
                 "local kid = p:fork(function(p) p:serve() " child " end) p:close(w) " wait)       \
    SERVES_ON(0, "p:sleep('1ms') p:lock(p:mutex('x'))")

Test (servers, a_holder_that_waits_for_a_child_is_judged_by_the_steps_of_the_child) {
    static const char *const lists[] =
        {FORKS("while true" PAUSES, "p:wait(kid)"), FORKS("while true" PAUSES, "p:wait()"),
         FORKS("while true" PAUSES, "p:read(r)"), FORKS("for _ = 1, 1e9" PAUSES, "p:wait(kid)"),
         FORKS("p:wait(p:fork(function(p) p:serve() while true" PAUSES " end))", "p:wait(kid)")};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        expect_verdict(SHORT, lists[i], VERDICT_INCONCLUSIVE, "has kept the lock");
    }
    expect_verdict(SHORT, FORKS("p:receive()", "p:wait(kid)"), VERDICT_HOLDS, "serving");
    expect_verdict(
        SHORT,
        FORKS("local s = p:semaphore('s', 0) while true do p:wait(s, { timeout = '1ms' }) end",
              "p:read(r)") ON(0, "p:post(p:semaphore('s', 0))"),
        VERDICT_HOLDS, "serving");
    expect_verdict(SHORT, FORKS("repeat until p:receive({ timeout = '1ms' })", "p:read(r)"),
                   VERDICT_HOLDS, "serving");
}

Test (servers, may_wait_for_a_lock_when_the_run_ends) {
    static const char *const lists[] = {
        /* The queue is long, but the holder changes. */
        ON(0, RECURSIVE OPENS_S
           "for _ = 1, 20 do p:fork(function(c) c:serve() while true do "
           "c:lock(m) c:wait(s, { timeout = '90ms' }) c:unlock(m) end end) end p:receive()"),
        KEEPS("p:sleep('1h')") NEEDS_LOCK,
        KEEPS_FOR_S NEEDS_LOCK
            SERVES_ON(0, OPENS_S
                      "while true do if p:receive({ timeout = '1ms' }) then p:post(s) end end"),
        /* The second server has given up. */
        NESTED("k")
            ON(0, RECURSIVE "p:sleep('1ms') p:try_lock(m) p:try_lock(m) while true" PAUSES)};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        expect_verdict("duration = '1s', children = 32,", lists[i], VERDICT_HOLDS, "serving");
    }
}

Test (servers, a_holder_that_the_end_of_the_workload_stops_has_not_kept_its_lock_too_long) {
    outcome o = perform("local function work(p) p:serve() local m = p:mutex('m') while true do "
                        "p:lock(m) for _ = 1, 10 do p:sleep('10ms') end p:unlock(m) p:sleep('1ms') "
                        "end end return scenario { nodes = 5, duration = '1s', settle = '900ms', "
                        "run = { channel.shared_memory {}, mutex.token_ring {} }, processes = { "
                        "process(0, work), process(0, work), process(0, work) } }",
                        1, NULL);
    expect_finding(&o, "work", VERDICT_HOLDS, "serving");
    outcome_clear(&o);
}

Test (servers, timeouts_of_a_module_that_has_not_measured_time_cannot_end_a_loop) {
    outcome o = perform("return scenario { nodes = 1, run = channel.socket {}, processes = { "
                        "process(0, function(p) local a = p:socketpair('stream') "
                        "p:nonblock(a, true) while not p:read(a) do end end) } }",
                        1, NULL);
    expect_finding(&o, "pair", VERDICT_VIOLATED, "endless loop with p:read");
    outcome_clear(&o);
}

Test (servers, a_crash_does_not_hide_a_loop_on_a_variable_or_on_a_pipe) {
    static const char *const loops[] =
        {"local go = false while not go do p:sleep('1s') end",
         "local r, w = p:pipe() while not p:read(r, 1, { timeout = '1s' }) do end"};
    for (size_t i = 0; i < G_N_ELEMENTS(loops); i++) {
        char *text = g_strdup_printf("return scenario { nodes = 1, run = channel.pipe {}, faults = "
                                     "{ at('500s', crash(0)) }, processes = { " ON(0, "%s") "} }",
                                     loops[i]);
        outcome o = perform(text, 1, NULL);
        expect_finding(&o, loops[i], VERDICT_INCONCLUSIVE, "until the crash of node 0");
        outcome_clear(&o);
        g_free(text);
    }
}

Test (servers, a_loop_that_only_sleeps_begins_after_the_sleeps_before_it) {
    expect_verdict("preempt = false,",
                   ON(0, "for i = 1, 3 do p:sleep('10s') end\nwhile true do p:sleep('1s') end"),
                   VERDICT_VIOLATED, "from 30.0 s on");
}

Test (servers, a_short_settle_does_not_hide_a_cycle_of_resources) {
    outcome o = perform("local function work(a, b) return function(p) p:serve() p:lock(a) "
                        "p:sleep('10ms') p:lock(b) end end return scenario { nodes = 3, resources "
                        "= 2, duration = '12ms', settle = '1ms', run = mutex.coordinator {}, "
                        "processes = { process(1, work(0, 1)), process(2, work(1, 0)) } }",
                        1, NULL);
    expect_finding(&o, "work", VERDICT_INCONCLUSIVE, "the run ended too early to decide");
    outcome_clear(&o);
}

#define LISTENS(domain, address)                                                                   \
    "local l = p:socket('" domain "', 'stream') p:bind(l, " address ") p:listen(l, 8) "
#define CONNECTS(domain, address)                                                                  \
    "p:sleep('5ms') local s = p:socket('" domain "', 'stream') p:connect(s, " address ") "
#define ACCEPTS LISTENS("internet", "80") "local c = p:accept(l) "
#define CALLS CONNECTS("internet", "0, 80")

static void expect_with_sockets(const char *list, verdict expected, const char *words)
{
    char *text = g_strdup_printf("return scenario { nodes = 2, run = channel.socket { "
                                 "transport = transport.sliding_window {} }, processes = {\n%s} }",
                                 list);
    outcome o = perform(text, 1, NULL);
    expect_finding(&o, list, expected, words);
    outcome_clear(&o);
    g_free(text);
}

Test (servers, that_wait_at_both_ends_of_a_connection_are_no_success) {
    static const char *const lists[] =
        {SERVES_ON(0, ACCEPTS "p:read(c)") SERVES_ON(1, CALLS "p:read(s)"),
         SERVES_ON(0, ACCEPTS "p:select({ c })") SERVES_ON(1, CALLS "p:select({ s })"),
         SERVES_ON(0, LISTENS("unix", "'a'") "p:read(p:accept(l))")
             SERVES_ON(0, CONNECTS("unix", "'a'") "p:read(s)"),
         /* The parent still waits for clients. */
         SERVES_ON(0, ACCEPTS "p:fork(function(q) q:serve() q:read(c) end) p:close(c) p:accept(l)")
             SERVES_ON(1, CALLS "p:read(s)"),
         /* Each calls the other, and neither accepts. */
         SERVES_ON(0, LISTENS("internet", "80") CONNECTS("internet", "1, 80") "p:read(s)")
             SERVES_ON(1, LISTENS("internet", "80") CALLS "p:read(s)")};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        expect_with_sockets(lists[i], VERDICT_INCONCLUSIVE, "only servers that wait use this");
    }
}

Test (servers, may_read_from_a_peer_that_waits_for_requests) {
    static const char *const lists[] =
        {SERVES_ON(0, ACCEPTS "p:read(c)")
             SERVES_ON(1, CALLS LISTENS("internet", "81") "p:accept(l)"),
         SERVES_ON(1, CALLS LISTENS("internet", "81") "p:accept(l)")
             SERVES_ON(0, ACCEPTS "p:read(c)"),
         SERVES_ON(0, ACCEPTS "p:select({ l, c })") SERVES_ON(1, CALLS "p:read(s)"),
         SERVES_ON(0, ACCEPTS "p:read(c)")
             SERVES_ON(1,
                       CALLS "local d = p:socket('internet', 'datagram') p:bind(d, 53) p:read(d)")};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        expect_with_sockets(lists[i], VERDICT_HOLDS, "serving");
    }
}

#define OPENS_PIPES(first, second)                                                                 \
    "p:mkfifo('" first "') p:sleep('1ms') p:open('" first "', 'r') p:open('" second "', 'w')"
#define READS_ALL(name, then)                                                                      \
    "p:mkfifo('" name "') while true do local r = p:open('" name                                   \
    "', 'r') p:read(r) p:close(r) " then " p:sleep('1ms') end"
#define WRITES_TO(name)                                                                            \
    "p:sleep('5ms') local w = p:open('" name "', 'w') p:write(w, 'x') p:close(w) "

Test (servers, that_open_named_pipes_in_opposite_order_are_no_success) {
    expect_verdict("", SERVES_ON(0, OPENS_PIPES("a", "b")) SERVES_ON(0, OPENS_PIPES("b", "a")),
                   VERDICT_INCONCLUSIVE, "only servers that wait use this");
    expect_verdict("", /* they have used the pipes, but no client has */
                   SERVES_ON(0, "p:mkfifo('a') p:close(p:open('a', 'rw')) " OPENS_PIPES("b", "a"))
                       SERVES_ON(0,
                                 "p:mkfifo('b') p:close(p:open('b', 'rw')) " OPENS_PIPES("a", "b")),
                   VERDICT_INCONCLUSIVE, "only servers that wait use this");
}

Test (servers, may_wait_for_clients_at_their_named_pipes) {
#define A_SERVER SERVES_ON(0, READS_ALL("a", ""))
#define B_SERVER SERVES_ON(0, READS_ALL("b", ""))
    static const char *const lists[] =
        {A_SERVER B_SERVER ON(0, WRITES_TO("a") WRITES_TO("b")),
         A_SERVER B_SERVER ON(0, WRITES_TO("a")),
         A_SERVER B_SERVER SERVES_ON(0, WRITES_TO("a") WRITES_TO("b") "p:receive()"),
         A_SERVER A_SERVER, A_SERVER SERVES_ON(1, READS_ALL("b", "")),
         /* A pipeline, and a server that has had no client. */
         SERVES_ON(0, READS_ALL("c", WRITES_TO("d"))) SERVES_ON(0, READS_ALL("d", WRITES_TO("a")))
             A_SERVER B_SERVER ON(0, WRITES_TO("c"))};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        expect_verdict("", lists[i], VERDICT_HOLDS, "serving");
    }
}

Test (servers, that_have_a_request_do_not_wait_for_the_lock_of_an_idle_server) {
#define WORKER(step) SERVES_ON(0, "local m = p:mutex('m') while true do " step " end")
#define THREE_REQUESTS ON(1, "for _ = 1, 3 do p:sleep('5ms') p:send(0, 'x') end")
#define IN_TURN WORKER("p:lock(m) p:receive() p:unlock(m)")
    expect_verdict("",
                   SERVES_ON(0, "p:lock(p:mutex('m')) p:sleep('1s') p:receive()")
                       WORKER("p:receive() p:lock(m) p:unlock(m)") ON(1, "p:send(0, 'x')"),
                   VERDICT_INCONCLUSIVE, "unless a further client");
    expect_verdict("", IN_TURN IN_TURN THREE_REQUESTS, VERDICT_HOLDS, "serving");
}

Test (servers, that_have_a_request_do_not_poll_the_lock_of_an_idle_server) {
#define TRIES "while not p:try_lock(m)" PAUSES
#define TAKES_WORD                                                                                 \
    "local w = p:attach('w', 'rw', { atomic = true }) while p:test_and_set(w, 0) == 1" PAUSES
#define LEAKS(takes, receives)                                                                     \
    SERVES_ON(0, "local m = p:mutex('m') " takes " p:sleep('9ms') " receives)
#define ONE_REQUEST ON(1, "p:send(0, 'x')")
    static const char *const lists[] = {
        LEAKS("p:lock(m)", "p:receive()") WORKER("p:receive() " TRIES) ONE_REQUEST,
        LEAKS(TAKES_WORD, "p:receive()") SERVES_ON(0, "p:receive() " TAKES_WORD) ONE_REQUEST,
        LEAKS("p:lock(m)", "while true do p:receive({ timeout = '10ms' }) end")
            WORKER("p:receive() p:lock(m)") ONE_REQUEST,
    };
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        expect_verdict(SHORT, lists[i], VERDICT_INCONCLUSIVE, "");
    }
#define TRIES_IN_TURN WORKER(TRIES " p:receive() p:unlock(m)")
#define SPINS_IN_TURN                                                                              \
    SERVES_ON(0, "local v = p:attach('w', 'rw', { atomic = true }) while true do "                 \
                 "while p:test_and_set(v, 0) == 1" PAUSES " p:receive() p:write(v, 0, 0) end")
    expect_verdict(SHORT, TRIES_IN_TURN TRIES_IN_TURN THREE_REQUESTS, VERDICT_HOLDS, "serving");
    expect_verdict(SHORT, SPINS_IN_TURN SPINS_IN_TURN THREE_REQUESTS, VERDICT_HOLDS, "serving");
}

/* The run ends after too many idle steps, while the second server sleeps in a known loop. The
 * broadcasts only bring this end nearer. */
Test (servers, that_sleep_between_their_timeouts_are_serving) {
    expect_verdict("preempt = false,",
                   SERVES_ON(0, "local m = p:monitor('m') while true do "
                                "for _ = 1, 500 do p:broadcast(m, 'c') end "
                                "p:enter(m) p:wait(m, 'c', { timeout = '400s' }) p:leave(m) "
                                "p:sleep('1s') end")
                       SERVES_ON(0, "local s = p:semaphore('s', 0) while true do "
                                    "p:wait(s, { timeout = '100ms' }) p:sleep('1s') end"),
                   VERDICT_HOLDS, "serving");
}

Test (servers, that_take_turns_may_read_from_a_peer_or_a_child_without_the_lock) {
#define READS_OWN_PIPE "local r, w = p:pipe() p:write(w, 'x') p:read(r) p:close(r) p:close(w) "
#define SELECTS_IN_TURN                                                                            \
    SERVES_ON(0, "p:mkfifo('q') local q, m = p:open('q', 'rw'), p:mutex('m') while true do "       \
                 "p:lock(m) p:select({ q }, {}) p:read(q, 1) p:unlock(m) " READS_OWN_PIPE "end")
    expect_verdict("",
                   SELECTS_IN_TURN SELECTS_IN_TURN ON(0, "p:sleep('5ms') p:write(p:open('q', 'w'), "
                                                         "'abc')"),
                   VERDICT_HOLDS, "serving");
}

Test (servers, notice_a_forgotten_unlock_before_a_select) {
#define TAKES_FROM(name, then)                                                                     \
    SERVES_ON(0, "p:mkfifo('" name "') local q, m = p:open('" name "', 'rw'), p:mutex('m') "       \
                 "while true do p:select({ q }, {}) p:read(q, 1) p:lock(m) " then " end")
    expect_verdict("",
                   TAKES_FROM("a", "") TAKES_FROM("b", "p:unlock(m)")
                       ON(0, WRITES_TO("a") WRITES_TO("b")),
                   VERDICT_INCONCLUSIVE, "unless a further client");
}

#define LOCKS_IN_ORDER(first, second)                                                              \
    SERVES_ON(0, "p:lock(p:mutex('" first "')) p:sleep('1ms') p:lock(p:mutex('" second "'))")
#define IDLE_ELSEWHERE SERVES_ON(1, "while true do p:receive() end")

Test (servers, a_crash_that_never_happens_does_not_end_a_deadlock) {
    expect_verdict(SHORT "faults = { at('5s', crash(0)) },",
                   LOCKS_IN_ORDER("a", "b") LOCKS_IN_ORDER("b", "a"), VERDICT_INCONCLUSIVE,
                   "only a fault, a message or a timer after the end of the run");
}

Test (servers, a_server_of_another_node_makes_no_room_and_repairs_no_mutex) {
    expect_verdict(SHORT,
                   SERVES_ON(0, "local r, w = p:pipe() while true do p:write(w, ('x'):rep(4000), { "
                                "timeout = '1ms' }) end") IDLE_ELSEWHERE,
                   VERDICT_INCONCLUSIVE, "never finds room");
    expect_verdict(SHORT,
                   ON(0, "p:lock(p:mutex('m', { robust = true }))")
                       SERVES_ON(0, "p:sleep('1ms') local m = p:mutex('m') p:lock(m) p:unlock(m) "
                                    "while not p:lock(m)" PAUSES) IDLE_ELSEWHERE,
                   VERDICT_INCONCLUSIVE, "no attempt can succeed");
}

Test (servers, an_idle_server_does_not_hide_a_request_without_an_answer) {
    outcome o = perform("local store = algorithm { name = 'store', requests = { GET = {} }, "
                        "indications = { GOT = {} }, answers = { GET = 'GOT' }, "
                        "on_request = { GET = function() end } } return scenario { nodes = 2, run "
                        "= { store {}, channel.mailbox {} }, processes = { " SERVES_ON(
                            0, "p:sleep('10ms') p:ask('GET')") IDLE_ELSEWHERE " } }",
                        1, NULL);
    expect_finding(&o, "p:ask", VERDICT_INCONCLUSIVE, "only a further request");
    outcome_clear(&o);
}

Test (servers, a_crash_within_the_step_of_a_wait_for_a_condition_finds_no_deadlock) {
    expect_verdict(
        "duration = '1s', faults = { at('80ms', slow(0, '20ms')), at('110ms', crash(0)) },",
        SERVES_ON(0, "local m = p:monitor('m') p:enter(m) p:sleep('100ms') p:wait(m, 'job')")
            ON(0, "local m = p:monitor('m') p:sleep('50ms') p:enter(m)"),
        VERDICT_HOLDS, "until the crash");
}

Test (servers, a_worker_behind_a_blocked_writer_is_no_reader) {
#define LOGS                                                                                       \
    SERVES_ON(0, "p:mkfifo('log') local log, m = p:open('log', 'w'), p:mutex('m') while true do "  \
                 "p:lock(m) p:write(log, ('x'):rep(2000)) p:unlock(m) p:sleep('1ms') end")
    expect_verdict("duration = '10s',",
                   LOGS LOGS SERVES_ON(0, "p:mkfifo('log') p:open('log', 'r') while true" PAUSES),
                   VERDICT_INCONCLUSIVE, "probably endless");
}

Test (servers, a_crashed_server_was_no_client_of_its_monitor) {
#define AWAITS_AGAIN                                                                               \
    "process(0, { on_recover = true }, function(p) p:serve() local m = p:monitor('m') p:enter(m) " \
    "p:leave(m) p:enter(m) p:wait(m, 'c') end),"
    expect_verdict(SHORT "faults = { at('10ms', crash(0, { lasts = '1ms' })) },",
                   AWAITS_AGAIN AWAITS_AGAIN, VERDICT_INCONCLUSIVE, "it is a deadlock, unless");
}

Test (servers, a_holder_that_the_duration_stops_is_in_no_endless_loop) {
#define ALTERNATES                                                                                 \
    SERVES_ON(0, "local m = p:mutex('m') while true do p:lock(m) p:sleep('10ms') p:unlock(m) "     \
                 "p:sleep('5ms') end")
    expect_verdict("duration = '1s',",
                   ALTERNATES ALTERNATES SERVES_ON(0, "while true do p:sleep('100ms') end"),
                   VERDICT_HOLDS, "serving");
}
