/* With preemption, a process that waits is only woken, and others can overtake it. */
#include "test_run.h"

#include <criterion/criterion.h>

enum { RUNS = 12 };

/* After `opens`, the child begins to wait; the parent continues much later. */
typedef struct program {
    const char *module, *opens, *child, *parent;
} program;

/* In how many runs an assertion fails. In the others, all processes must end. */
static int failures(program of, const char *preempt)
{
    char *text = g_strdup_printf("return scenario { nodes = 1, run = channel.%s, preempt = %s,\n"
                                 "processes = { process(0, function(p) %s\n"
                                 "  local child = p:fork(function(p) %s end)\n"
                                 "  p:sleep('5ms') %s end) } }",
                                 of.module, preempt, of.opens, of.child, of.parent);
    int count = 0;
    for (uint64_t seed = 1; seed <= RUNS; seed++) {
        outcome o = perform(text, seed, NULL);
        if (o.result->status == RUN_CHECK) {
            count++;
        } else {
            cr_expect_eq(verdict_of(&o, "every_process_ends")->finding.verdict, VERDICT_HOLDS, "%s",
                         text);
        }
        outcome_clear(&o);
    }
    g_free(text);
    return count;
}

static void expect_both_orders(program of)
{
    int random = failures(of, "true"), priorities = failures(of, "{ changes = 2, steps = 1000 }");
    cr_expect(random > 0 && random < RUNS, "%s: %d", of.opens, random);
    cr_expect(priorities > 0 && priorities < RUNS, "%s: %d", of.opens, priorities);
    cr_expect_eq(failures(of, "false"), 0, "%s", of.opens);
}

static void expect_right(program of)
{
    cr_expect_eq(failures(of, "true") + failures(of, "'priorities'"), 0, "%s", of.opens);
}

static const program streams[] = {
    {"pipe {}", "local r, w = p:pipe() local room = 65536"},
    {"socket {}", "local r, w = p:socketpair('stream') local room = 8192"},
};

Test (overtaking, a_process_can_read_its_own_request) {
    for (size_t i = 0; i < G_N_ELEMENTS(streams); i++) {
        expect_both_orders((program){streams[i].module, streams[i].opens,
                                     "p:read(r) p:write(w, 'reply')",
                                     "p:write(w, 'request') assert(p:read(r) == 'reply')"});
    }
}

Test (overtaking, a_writer_can_take_the_room_for_which_another_one_waits) {
    for (size_t i = 0; i < G_N_ELEMENTS(streams); i++) {
        expect_both_orders(
            (program){streams[i].module, streams[i].opens,
                      "p:write(w, ('x'):rep(room)) p:write(w, 'a')",
                      "p:read(r, room) p:write(w, 'b') assert(p:read(r, 1) == 'a')"});
    }
}

Test (overtaking, a_process_can_accept_before_one_that_waits) {
    expect_both_orders((program){
        "socket {}", "local s = p:socket('unix', 'stream') p:bind(s, 'name') p:listen(s, 1)",
        "p:accept(s)",
        "p:connect(p:socket('unix', 'stream'), 'name') assert(not p:accept(s, { timeout = 0 }))"});
}

Test (overtaking, a_process_can_connect_before_one_that_waits) {
    expect_both_orders(
        (program){"socket {}",
                  "local s = p:socket('unix', 'stream') p:bind(s, 'name') p:listen(s, 0)",
                  "for _ = 1, 2 do p:connect(p:socket('unix', 'stream'), 'name') end",
                  "local c = p:socket('unix', 'stream') p:accept(s) "
                  "assert(not p:connect(c, 'name', { timeout = 0 }))"});
}

Test (overtaking, a_datagram_can_take_the_room_for_which_another_one_waits) {
    expect_both_orders(
        (program){"socket {}", "local r, w = p:socketpair('datagram') local long = ('x'):rep(5000)",
                  "p:write(w, long) p:write(w, long)",
                  "p:read(r) assert(not p:write(w, long, { timeout = 0 }))"});
}

Test (overtaking, a_process_can_take_back_what_it_has_released_unless_queues_are_fifo) {
    program locks[] = {
        {"shared_memory {}", "local s = p:semaphore('s', 0)", "p:wait(s)",
         "p:post(s) assert(not p:try_wait(s))"},
        {"shared_memory {}", "local m = p:mutex('m') p:lock(m)", "p:lock(m)",
         "p:unlock(m) assert(not p:try_lock(m))"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(locks); i++) {
        expect_both_orders(locks[i]);
        locks[i].module = "shared_memory { fifo = true }";
        expect_right(locks[i]);
    }
}

/* The assertion fails if the wait ends with a timeout at the right time. */
Test (overtaking, an_overtaken_process_keeps_its_timeout) {
    expect_both_orders((program){
        "shared_memory {}", "local s = p:semaphore('s', 0)",
        "assert(p:wait(s, { timeout = '20ms' }) or p:now() < 20 * ms or p:now() > 22 * ms)",
        "p:post(s) p:try_wait(s)"});
}

Test (overtaking, the_end_of_a_woken_process_loses_no_wakeup) {
    expect_right(
        (program){"shared_memory {}", "local m = p:mutex('m', { robust = true }) p:lock(m)",
                  "p:lock(m)",
                  "p:fork(function(p) p:lock(m) end) p:sleep('5ms') p:unlock(m) p:kill(child)"});
}

Test (overtaking, a_process_that_polls_under_a_lock_starves_nobody) {
    expect_right((program){"shared_memory { step = '20us' }",
                           "local m, x = p:mutex('m'), p:attach('x', 'rw')",
                           "repeat p:lock(m) local seen = p:read(x, 0) p:unlock(m) until seen == 1",
                           "p:lock(m) p:write(x, 0, 1) p:unlock(m)"});
}

Test (overtaking, a_write_does_not_wake_a_whole_crowd) {
    outcome o = perform(
        "return scenario { nodes = 1, run = channel.pipe { processes = 51 }, children = 50, "
        "preempt = 'priorities', processes = { process(0, function(p) local r, w = p:pipe() "
        "for i = 1, 50 do p:fork(function(c) c:close(w) while c:read(r, 1) ~= '' do end end) end "
        "for i = 1, 200 do p:sleep('1ms') p:write(w, 'x') end end) } }",
        1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    cr_expect_lt(o.result->events, 10000);
    outcome_clear(&o);
}
