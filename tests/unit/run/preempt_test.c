/* Processes are preempted: wrong programs fail with some seeds, and right ones with none. */
#include "test_run.h"

#include <criterion/criterion.h>

/* In how many of the runs an assertion of a process fails. */
static int failures(const char *text, int runs)
{
    int count = 0;
    for (int seed = 1; seed <= runs; seed++) {
        outcome o = perform(text, (uint64_t)seed, NULL);
        count += o.result->status == RUN_CHECK;
        outcome_clear(&o);
    }
    return count;
}

/* Three processes enter a critical section 50 times each. `enter` and `leave` are their lock. */
static char *home_made_lock(const char *enter, const char *leave, const char *preempt)
{
    return g_strdup_printf(
        "local inside, list = 0, {}\n"
        "for i = 1, 3 do list[i] = process(0, function(p)\n"
        "  local lock, m = p:attach('lock', 'rw', { atomic = true }), p:mutex('m')\n"
        "  for _ = 1, 50 do\n"
        "    %s\n"
        "    inside = inside + 1\n"
        "    p:read(lock, 1)\n"
        "    assert(inside == 1)\n"
        "    inside = inside - 1\n"
        "    %s\n"
        "  end\n"
        "end) end\n"
        "return scenario { nodes = 1, run = channel.shared_memory {}, processes = list, %s }",
        enter, leave, preempt);
}

static const char look_again[] =
    "repeat while p:read(lock, 0) ~= 0 do end p:write(lock, 0, i) until p:read(lock, 0) == i";

Test (preempt, shows_within_a_few_seeds_that_a_home_made_lock_is_wrong) {
    char *wrong = home_made_lock(look_again, "p:write(lock, 0, 0)", "preempt = true"),
         *lockstep = home_made_lock(look_again, "p:write(lock, 0, 0)", "preempt = false"),
         *right = home_made_lock("p:lock(m)", "p:unlock(m)", "preempt = true");
    cr_expect_geq(failures(wrong, 10), 5);
    cr_expect_eq(failures(lockstep, 10), 0);
    cr_expect_eq(failures(right, 10), 0);
    g_free(wrong);
    g_free(lockstep);
    g_free(right);
}

Test (preempt, is_drawn_from_the_seed) {
    char *text = home_made_lock("p:lock(m)", "p:unlock(m)", "preempt = true");
    outcome a = perform(text, 1, NULL), b = perform(text, 1, NULL), c = perform(text, 2, NULL);
    cr_expect_eq(a.result->digest.low, b.result->digest.low);
    cr_expect_neq(a.result->digest.low, c.result->digest.low);
    outcome_clear(&a);
    outcome_clear(&b);
    outcome_clear(&c);
    g_free(text);
}

/* A bug of depth d needs d - 1 change points. With n processes and k steps, at least one run in n
 * k^(d-1) finds it. The standard deviation of the number of finds is less than its root, and three
 * standard deviations are the tolerance. */
static void expect_finds(const char *bodies, int n, int k, int depth)
{
    char *text = g_strdup_printf("return scenario { nodes = 1, run = channel.shared_memory {},\n"
                                 "expect = { race_free = 'any' },\n"
                                 "preempt = { changes = %d, steps = %d }, processes = { %s } }",
                                 depth - 1, k, bodies);
    int runs_per_find = n;
    for (int i = 1; i < depth; i++) {
        runs_per_find *= k;
    }
    int found = failures(text, 49 * runs_per_find); /* 49 finds are guaranteed, on average */
    cr_expect_geq(found, 49 - 3 * 7, "depth %d: %d finds", depth, found);
    g_free(text);
}

Test (preempt, with_priorities_finds_bugs_with_the_guaranteed_probability) {
    /* The last of four processes must be the first to continue. */
    expect_finds("process(0, function(p) p:write(p:attach('a', 'rw'), 0, 1) end),\n"
                 "process(0, function(p) p:write(p:attach('a', 'rw'), 0, 1) end),\n"
                 "process(0, function(p) p:write(p:attach('a', 'rw'), 0, 1) end),\n"
                 "process(0, function(p) assert(p:read(p:attach('a', 'rw'), 0) ~= 0) end)",
                 4, 8, 1);
    /* A write must come between two reads. */
    expect_finds("process(0, function(p) local m = p:attach('a', 'rw')\n"
                 "  assert(p:read(m, 0) == p:read(m, 0)) p:read(m, 1) p:read(m, 1) end),\n"
                 "process(0, function(p) p:write(p:attach('a', 'rw'), 0, 1) end)",
                 2, 7, 2);
}

/* The last process must make its first call after one that has already lost its priority. */
Test (preempt, with_priorities_a_process_can_be_stopped_before_its_first_call) {
    const char *text =
        "local order = ''\n"
        "local function makes(name, calls) return process(0, function(p) for _ = 1, calls do\n"
        "  order = order .. name assert(order ~= 'abac') p:mutex('m') end end) end\n"
        "return scenario { nodes = 1, run = channel.shared_memory {},\n"
        "  preempt = { changes = 2, steps = 7 },\n"
        "  processes = { makes('a', 2), makes('b', 1), makes('c', 1) } }";
    cr_expect_gt(failures(text, 300), 0);
}

Test (preempt, the_default_of_priorities_finds_if_instead_of_while) {
    const char *text =
        "local items = 0\n"
        "local function consumer(p) local m = p:monitor('m') for _ = 1, 3 do p:enter(m)\n"
        "  if items == 0 then p:wait(m, 'c') end\n"
        "  assert(items > 0) items = items - 1 p:leave(m) end end\n"
        "local function producer(p) local m = p:monitor('m') for _ = 1, 6 do p:enter(m)\n"
        "  items = items + 1 p:signal(m, 'c') p:leave(m) end end\n"
        "return scenario { nodes = 1, run = channel.shared_memory {}, preempt = 'priorities',\n"
        "  processes = { process(0, consumer), process(0, consumer), process(0, producer) } }";
    cr_expect_geq(failures(text, 200), 3);
}

/* Each of four processes holds the mutex for 1 us. */
Test (preempt, with_priorities_a_timeout_is_only_as_probable_as_the_waits_are_long) {
    const char *text = "local function body(p) local m = p:mutex('m') for i = 1, 20 do\n"
                       "if not p:lock(m, { timeout = '100us' }) then p:exit(9) end\n"
                       "p:sleep('1us') p:unlock(m) end p:note('done') end\n"
                       "return scenario { nodes = 1, run = channel.shared_memory {},\n"
                       "preempt = 'priorities', expect = { every_process_ends = 'any' },\n"
                       "processes = { process(0, body), process(0, body), process(0, body),\n"
                       "process(0, body) } }";
    for (uint64_t seed = 1; seed <= 20; seed++) {
        char *trace = trace_of(text, TRACE_TEXT, seed);
        int done = 0;
        for (const char *at = trace; (at = strstr(at, ": done")) != NULL; at++) {
            done++;
        }
        cr_expect_eq(done, 4, "seed %d", (int)seed);
        free(trace);
    }
}

/* The causes of a step are the earlier steps of the same process, although all take equal times. */
Test (preempt, with_priorities_a_loop_is_not_always_stopped_at_the_same_line) {
    outcome o = perform(
        "local function polite(me) return function(p)\n"
        "  local m, d = p:attach('l', 'rw', { atomic = true }), p:attach('d', 'rw')\n"
        "  for _ = 1, 5 do\n"
        "    p:write(m, me, 1)\n"
        "    while p:read(m, 1 - me) == 1 do p:write(m, me, 0) p:write(m, me, 1) end\n"
        "    p:write(d, 0, p:read(d, 0) + 1)\n"
        "    p:write(m, me, 0)\n"
        "  end\n"
        "end end\n"
        "return scenario { nodes = 1, run = channel.shared_memory {}, preempt = 'priorities',\n"
        "  events = 500000, processes = { process(0, polite(0)), process(0, polite(1)) } }",
        2, NULL);
    cr_expect_gt(o.result->events, 10000, "both processes must have been in the loop");
    cr_expect_eq(o.result->exit_status, 0);
    outcome_clear(&o);
}

Test (preempt, the_cause_of_a_step_is_the_last_step_of_the_same_process) {
    char *trace = trace_of("local function body(p) local m = p:attach('a', 'rw')\n"
                           "for i = 1, 5 do p:write(m, p:read(m, 0), i) end end\n"
                           "return scenario { nodes = 1, run = channel.shared_memory {},\n"
                           "expect = { race_free = 'any' }, preempt = false,\n"
                           "processes = { process(0, body), process(0, body) } }",
                           TRACE_TEXT, 0);
    char **lines = g_strsplit(trace, "\n", -1);
    int process_of[200] = {0}, steps = 0; /* of a record; 0: none */
    for (int i = 0; lines[i] && *lines[i]; i++) {
        const char *number = strchr(lines[i], '#'), *process = strstr(lines[i], "{process="),
                   *cause = strrchr(lines[i], '(');
        int own = atoi(number + 1), by = cause && cause[1] == '#' ? atoi(cause + 2) : 0;
        cr_assert(own < 200 && by < own);
        process_of[own] = process ? atoi(process + strlen("{process=")) + 1 : process_of[by];
        cr_expect(process_of[by] == 0 || process_of[by] == process_of[own], "%s", lines[i]);
        steps += process_of[by] != 0;
    }
    cr_expect_gt(steps, 60);
    g_strfreev(lines);
    free(trace);
}
