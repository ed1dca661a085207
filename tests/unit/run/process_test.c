/* Runs processes of scenarios. The tests compare their notes, their errors, and the report of those
 * that still wait at the end. */
#include "test_run.h"

#include "observe/metric_table.h"

#include <criterion/criterion.h>
#include <glib/gstdio.h>
#include <stdio.h>
#include <string.h>

static char *scenario_with(const char *keys, const char *bodies)
{
    return g_strdup_printf("local ms2 = 2 * ms\nreturn scenario { nodes = 4, resources = 3, links "
                           "= { latency = \"1ms\" }, preempt = false, %s,\nprocesses = {\n%s } }",
                           keys, bodies);
}

static void expect_notes(const char *keys, const char *bodies, const char *expected)
{
    char *text = scenario_with(keys, bodies), *found = notes_of(text, 0, true);
    cr_expect_str_eq(found, expected, "%s\n  found    %s\n  expected %s", bodies, found, expected);
    g_free(found);
    g_free(text);
}

#define LOCK "run = mutex.coordinator { coordinator = 0 }"
#define MEMORY "run = memory.write_invalidate {}"
#define READERS "run = mutex.read_write {}"

Test (process_run, knows_its_name_its_node_and_the_time) {
    expect_notes(
        LOCK ", clocks = { offset = \"1s\" }",
        "process(2, { name = \"a\" }, function(p)\n  p:sleep(\"5ms\") p:sleep(ms2)\n  "
        "p:note(p.name .. p.node) p:note(p:now()) p:note(p:clock()) p:note(p:now() > 6 * ms) end)",
        "n2 a: a2;n2 a: 7ms;n2 a: 1.007s;n2 a: true;");
}

Test (process_run, locks_and_unlocks) {
    expect_notes(
        LOCK,
        "process(1, function(p) p:note(p:lock(1)) p:sleep(\"5ms\") p:note(p:unlock(1)) "
        "end),\nprocess(2, function(p) p:sleep(\"1ms\") p:note(p:lock(1, { timeout = \"3ms\" })) "
        "p:note(p:lock(1, {})) p:unlock(1) p:note(p:lock(1, { timeout = \"1s\" })) end)",
        "n1 p1: true;n2 p2: false ETIMEDOUT;n1 p1: true;n2 p2: true;n2 p2: true;");
}

/* Both alarms are overdue at the end of the pause, and the lease ends after the sleep. */
Test (process_run, unlock_knows_that_the_lease_expired_during_a_pause) {
    expect_notes("run = mutex.coordinator { lease = \"50ms\", request_timeout = \"100ms\" },\n"
                 "faults = { at(\"10ms\", pause(1, { lasts = \"200ms\" })) }",
                 "process(1, function(p) p:lock(0) p:sleep(\"20ms\") p:note(p:unlock(0)) end)",
                 "n1 p1: false;");
}

Test (process_run, a_reentrant_lock_needs_as_many_unlocks) {
    expect_notes("run = mutex.coordinator { coordinator = 0, fencing = true }",
                 "process(1, function(p) local again = { reentrant = true } "
                 "p:note(p:lock(0, again)) p:note(p:lock(0, again)) p:unlock(0) p:sleep(\"5ms\") "
                 "p:note(p:unlock(0)) end),\n"
                 "process(2, function(p) p:sleep(\"1ms\") p:note(p:lock(0)) p:unlock(0) end)",
                 "n1 p1: 1;n1 p1: 1;n1 p1: true;n2 p2: 2;");
}

/* The second p:lock of node 1 comes while node 2 holds the resource, and returns a new token. */
Test (process_run, a_reentrant_lock_ends_with_its_lease) {
    const char *run =
        "run = mutex.coordinator { lease = \"20ms\", request_timeout = \"50ms\", fencing = true }";
    expect_notes(run,
                 "process(1, function(p) p:lock(0) p:sleep(\"30ms\") "
                 "p:note(p:lock(0, { reentrant = true })) p:note(p:unlock(0)) "
                 "p:note(p:unlock(0)) end),\n"
                 "process(2, function(p) p:sleep(\"25ms\") p:note(p:lock(0)) p:sleep(\"8ms\") "
                 "p:unlock(0) end)",
                 "n2 p2: 2;n1 p1: 3;n1 p1: true;n1 p1: false;");
    expect_notes(run,
                 "process(1, function(p) p:lock(0) p:lock(0, { reentrant = true }) "
                 "p:sleep(\"30ms\") p:note(p:unlock(0)) p:note(p:unlock(0)) end)",
                 "n1 p1: false;n1 p1: false;");
}

Test (process_run, a_lease_can_expire_before_the_first_lock_returns) {
    expect_notes("run = mutex.coordinator { lease = '20ms', request_timeout = '50ms', fencing = "
                 "true }, faults = { when({ indication = 'GRANTED', node = 1 }, "
                 "pause(self(), { lasts = '30ms' })) }",
                 "process(1, function(p) p:note(p:lock(0)) "
                 "p:note(p:lock(0, { reentrant = true })) p:note(p:unlock(0)) "
                 "p:note(p:unlock(0)) end),\n"
                 "process(2, function(p) p:sleep('25ms') p:note(p:lock(0)) p:sleep('15ms') "
                 "p:unlock(0) end)",
                 "n1 p1: 1;n2 p2: 2;n1 p1: 3;n1 p1: true;n1 p1: false;");
}

/* The reader on node 1 gives up, and a writer on the same node is next. */
Test (process_run, a_writer_does_not_take_the_grant_of_a_reader) {
    expect_notes("run = mutex.read_write { coordinator = 0 }",
                 "process(0, function(p) p:lock(0) p:sleep(\"5ms\") p:unlock(0) end),\n"
                 "process(1, function(p) "
                 "p:note(p:lock(0, { shared = true, timeout = \"2ms\" })) end),\n"
                 "process(1, function(p) p:sleep(\"1ms\") p:lock(0) p:note(p:now()) "
                 "p:sleep(\"9ms\") p:unlock(0) end),\n"
                 "process(2, function(p) p:sleep(\"2ms\") p:lock(0, { shared = true }) "
                 "p:note(p:now()) end)",
                 "n1 p2: false ETIMEDOUT;n2 p4: 6ms;");
}

Test (process_run, a_reader_does_not_take_the_grant_of_a_writer) {
    expect_notes(READERS,
                 "process(1, function(p) p:lock(0) p:sleep('10ms') p:unlock(0) end),\n"
                 "process(2, function(p) p:lock(0, { timeout = '5ms' }) "
                 "p:lock(0, { shared = true }) p:sleep('100ms') p:unlock(0) end),\n"
                 "process(3, function(p) p:sleep('20ms') p:lock(0, { shared = true }) "
                 "p:note(p:now()) end)",
                 "n3 p3: 22ms;");
}

/* The second p:lock of node 2 lasts from 5 ms to 106 ms; in between, the node refuses a grant. */
Test (process_run, a_refused_grant_does_not_shorten_the_waiting_time) {
    char *text =
        scenario_with(READERS, "process(1, function(p) p:lock(0) p:sleep('100ms') p:unlock(0) end),"
                               "process(2, function(p) p:lock(0, { shared = true, timeout = '5ms' "
                               "}) p:lock(0) p:unlock(0) end)");
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(histogram_max(metric_read(metric_find("waiting_ns"), o.result->metrics).times),
                 101000000);
    outcome_clear(&o);
    g_free(text);
}

/* After the pause, the process waits for an overdue timer of a slow node, at the same instant. */
Test (process_run, shuffled_ties_do_not_stop_the_time) {
    char *text = scenario_with(
        "run = mutex.coordinator { lease = '30ms', request_timeout = '10ms' }, events = 1000, "
        "shuffle_ties = true, faults = { at('3ms', pause(1, { lasts = '50ms' }), slow(1, '1ms')) }",
        "process(1, function(p) p:lock(0) p:sleep('5ms') p:unlock(0) end)");
    for (uint64_t seed = 1; seed <= 10; seed++) {
        outcome o = perform(text, seed, NULL);
        cr_expect_eq(o.result->status, RUN_DONE, "%s", o.result->explanation);
        outcome_clear(&o);
    }
    g_free(text);
}

Test (process_run, options_can_be_nil) {
    expect_notes("run = { mutex.coordinator {}, channel.shared_memory {}, channel.pipe {}, "
                 "channel.socket {} }",
                 "process(0, function(p) p:lock(0, nil) p:lock(p:mutex('m', nil), nil) "
                 "p:attach('a', 'r', nil) p:socket('unix', 'stream', nil) p:mkfifo('f') "
                 "p:note(p:write(p:open('f', 'rw', nil), 'x', nil)) end)",
                 "n0 p1: 1;");
}

Test (process_run, tries_without_waiting) {
    expect_notes(LOCK,
                 "process(0, function(p) p:note(p:try_lock(1)) p:sleep(\"5ms\") p:unlock(1) "
                 "end),\nprocess(0, function(p) p:sleep(\"1ms\") p:note(p:try_lock(1)) "
                 "p:note(p:try_lock(2)) end),\nprocess(1, function(p) p:note(p:try_lock(0)) end)",
                 "n0 p1: true;n1 p3: false EBUSY;n0 p2: false EBUSY;n0 p2: true;");
}

Test (process_run, lock_returns_the_fencing_token) {
    expect_notes("run = mutex.coordinator { coordinator = 0, fencing = true }",
                 "process(1, function(p) for i = 1, 2 do p:note(p:lock(0)) p:unlock(0) end end)",
                 "n1 p1: 1;n1 p1: 2;");
}

Test (process_run, unlock_returns_false_after_the_lease_has_expired) {
    expect_notes("run = mutex.coordinator { request_timeout = \"5ms\", lease = \"10ms\" }",
                 "process(1, function(p) p:lock(0) p:sleep(\"50ms\") p:note(p:unlock(0)) end)",
                 "n1 p1: false;");
}

Test (process_run, reads_values_that_another_process_wrote) {
    expect_notes(MEMORY,
                 "process(1, function(p) p:write(2, -7) p:note(p:read(2)) end),\nprocess(2, "
                 "function(p) p:sleep(\"50ms\") p:note(p:read(2)) p:note(p:read(0)) end)",
                 "n1 p1: -7;n2 p2: -7;n2 p2: 0;");
}

Test (process_run, elects_a_leader_and_knows_it) {
    expect_notes(
        "run = election.bully {}, settle = \"1s\"",
        "process(1, function(p) p:note(p:elect()) p:note(p:leader()) end),\nprocess(0, function(p) "
        "p:note(p:elect({ timeout = \"1us\" })) p:sleep(\"9s\") p:note(p:leader()) end)",
        "n0 p2: false ETIMEDOUT;n1 p1: 3;n1 p1: 3;n0 p2: 3;");
}

Test (process_run, can_use_a_lock_and_a_memory) {
    expect_notes("run = { mutex.coordinator {}, memory.write_invalidate {} }",
                 "process(1, function(p) p:lock(0) p:write(1, 1 + p:read(1)) p:unlock(0) "
                 "end),\nprocess(2, function(p) p:lock(0) p:write(1, 1 + p:read(1)) p:unlock(0) "
                 "end),\nprocess(3, function(p) p:sleep(\"1s\") p:note(p:read(1)) end)",
                 "n3 p3: 2;");
}

Test (process_run, random_draws_are_within_their_bounds) {
    char *text = scenario_with(
        LOCK, "process(1, function(p) for i = 1, 200 do local x = p:random(3) p:note(x) end end)");
    char *found = notes_of(text, 0, true);
    int counts[5] = {0};
    for (const char *c = found; (c = strstr(c, "p1: ")); c += 4) {
        counts[CLAMP(c[4] - '0', 0, 4)]++;
    }
    cr_expect(counts[0] == 0 && counts[4] == 0);
    for (int i = 1; i <= 3; i++) {
        cr_expect_gt(counts[i], 40);
    }
    g_free(found);
    g_free(text);
    expect_notes(LOCK,
                 "process(1, function(p) p:sleep(uniform(\"1ms\", \"2ms\")) p:note(p:now() >= 1 * "
                 "ms and p:now() <= ms2 and p:now() ~= 1 * ms) end)",
                 "n1 p1: true;");
}

Test (process_run, can_cause_faults_and_read_states_like_a_callback) {
    expect_notes(LOCK,
                 "process(1, function(p) p:sleep(\"5ms\") act(crash(2)) p:sleep(\"1ms\") "
                 "p:note(state(0, \"waiting\")) p:note(now()) end),\nprocess(2, function(p) "
                 "p:sleep(\"9ms\") p:note(\"lives\") end)",
                 "n1 p1: 0;n1 p1: 6ms;");
}

Test (process_run, can_wait_in_functions_pcall_and_iterators) {
    expect_notes(LOCK,
                 "process(1, function(p)\n  local function twice(f) f() f() end\n  "
                 "twice(function() p:sleep(\"1ms\") end)\n  local fine, why = pcall(function() "
                 "p:sleep(\"1ms\") error(\"oh\", 0) end)\n  p:note(tostring(fine) .. why)\n  for i "
                 "in function(_, i) p:sleep(\"1ms\") return i < 2 and i + 1 or nil end, nil, 0 do "
                 "p:note(i) end\n  p:note(p:now()) end)",
                 "n1 p1: falseoh;n1 p1: 1;n1 p1: 2;n1 p1: 6ms;");
}

Test (process_run, starts_again_when_its_node_recovers) {
    expect_notes(LOCK ", faults = { at(\"5ms\", crash(1, { lasts = \"3ms\" })) }",
                 "process(1, { on_recover = true }, function(p) p:note(p:now()) p:sleep(\"9ms\") "
                 "p:lock(0) p:unlock(0) p:note(\"done\") end),\nprocess(1, function(p) "
                 "p:sleep(\"9ms\") p:note(\"never\") end)",
                 "n1 p1: 0ns;n1 p1: 8ms;n1 p1: done;");
}

Test (process_run, notes_trigger_callbacks_and_faults) {
    char *text =
        g_strdup("on(\"note\", function(e) if e.text == \"p1: now\" then act(crash(2)) end "
                 "end)\nreturn scenario { nodes = 3, run = mutex.coordinator {},\nfaults = { "
                 "when(\"note\", nth(2), crash(self())) },\nprocesses = { process(1, function(p) "
                 "p:note(\"now\") p:note(\"and\") p:sleep(\"1ms\") p:note(\"never\") "
                 "end),\nprocess(2, function(p) p:sleep(\"1ms\") p:note(\"never\") end) } }");
    char *found = notes_of(text, 0, true);
    cr_expect_str_eq(found, "n1 p1: now;n1 p1: and;");
    g_free(found);
    g_free(text);
}

Test (process_run, continues_in_a_restored_world) {
    static const char *const body =
        "process(1, function(p) for i = 1, 5 do p:lock(0) p:note(p:random(1000)) "
        "p:sleep(uniform(\"1ms\", \"9ms\")) p:unlock(0) end end),\nprocess(1, function(p) while "
        "p:now() < 90 * ms do p:lock(0) p:note(p:now()) p:sleep(ms2) p:unlock(0) end "
        "end),\nprocess(3, { on_recover = true }, function(p) p:note(p:now()) p:sleep(\"18ms\") "
        "p:note(p:now()) end),\nprocess(2, function(p) p:lock(1) p:note(p:lock(0, { timeout = "
        "\"3ms\" })) end)";
    char *text =
        scenario_with(LOCK ", faults = { at(\"15ms\", crash(3, { lasts = \"3ms\" })) }", body);
    char *plain = notes_of(text, 0, true);
    cr_expect_gt(strlen(plain), 100);
    for (uint64_t events = 1; events < 60; events += 7) {
        char *found = notes_of(text, events, true);
        cr_expect_str_eq(found, plain, "after %d events: %s", (int)events, found);
        g_free(found);
    }
    g_free(plain);
    g_free(text);
}

/* The digest: all records are the same, one by one. */
Test (process_run, a_process_that_acts_like_a_client_has_the_same_records) {
    outcome a = perform("return scenario { nodes = 4, run = mutex.ricart_agrawala {}, workload = "
                        "lock_clients { think = \"3ms\", hold = \"2ms\", entries = 10 } }",
                        1, NULL);
    outcome b = perform(
        "local all = {}\nfor node = 0, 3 do all[node + 1] = process(node, function(p)\nfor i = 1, "
        "10 do p:sleep(\"3ms\") p:lock(0) p:sleep(\"2ms\") p:unlock(0) end end) end\nreturn "
        "scenario { nodes = 4, run = mutex.ricart_agrawala {}, processes = all, preempt = false }",
        1, NULL);
    cr_expect_eq(a.result->digest.high, b.result->digest.high);
    cr_expect_eq(a.result->digest.low, b.result->digest.low);
    cr_expect_eq(b.result->metrics->entries, 40);
    outcome_clear(&a);
    outcome_clear(&b);
}

/* -------------------------------------------------------------------------- those that wait */

static const char *const opposite =
    "process(1, { name = \"left\" }, function(p)\n  p:lock(0) p:sleep(\"5ms\")\n  p:lock(1) "
    "end),\nprocess(2, { name = \"right\" }, function(p)\n  p:lock(1) p:sleep(\"5ms\")\n  local "
    "function inner() p:lock(0) end\n  inner() end),\nprocess(3, function(p) p:sleep(\"1ms\") end)";

Test (process_run, a_process_that_waits_at_the_end_is_reported_with_line_and_holder) {
    char *text = scenario_with(LOCK, opposite);
    outcome o = perform(text, 1, NULL);
    const run_verdict *v = verdict_of(&o, "every_process_ends");
    cr_expect_eq(v->finding.verdict, VERDICT_VIOLATED);
    cr_expect_not(v->as_expected);
    cr_expect_eq(v->finding.at, 7000000);
    cr_expect_str_eq(
        v->finding.reason,
        "left (line 6) waits for resource 1, which right holds; right (line 9) waits "
        "for resource 0, which left holds; from 7.00 ms on, none of them can continue");
    cr_expect_eq(o.result->exit_status, 1);
    outcome_clear(&o);
    g_free(text);
}

Test (process_run, no_process_is_reported_if_all_can_continue) {
    static const char *const keys[] = {LOCK, MEMORY};
    static const char *const bodies[] =
        {"process(1, function(p) for _ = 1, 9 do p:lock(0) p:sleep(\"1ms\") p:unlock(0) end "
         "end),\nprocess(2, function(p) for _ = 1, 9 do p:lock(0) p:unlock(0) end end)",
         "process(1, function(p) p:write(1, 1) end)"};
    for (size_t i = 0; i < G_N_ELEMENTS(keys); i++) {
        char *text = scenario_with(keys[i], bodies[i]);
        outcome o = perform(text, 1, NULL);
        const finding *found = &verdict_of(&o, "every_process_ends")->finding;
        cr_expect_eq(found->verdict, VERDICT_HOLDS);
        cr_expect_null(found->reason, "%s", found->reason);
        cr_expect_eq(o.result->exit_status, 0);
        cr_expect_lt(o.result->ended_at, INT64_C(1000000000));
        outcome_clear(&o);
        g_free(text);
    }
}

/* Nodes 1 and 2 wait for each other. It is a deadlock only if their processes form a cycle, too. */
Test (process_run, a_cycle_of_nodes_is_not_always_a_deadlock_of_their_processes) {
    static const struct {
        const char *second;
        verdict expected;
    } cases[] = {
        {"process(1, function(p) p:sleep(\"5ms\") p:lock(1) p:unlock(1) end)", VERDICT_HOLDS},
        {"process(1, function(p) p:lock(2) p:sleep(\"5ms\") p:lock(1) p:unlock(1) p:unlock(2) "
         "end),\nprocess(3, function(p) p:sleep(\"9ms\") p:lock(2) end)",
         VERDICT_HOLDS},
        {"process(1, function(p) p:lock(2) p:sleep(\"15ms\") p:lock(0) end)", VERDICT_VIOLATED},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *bodies = g_strdup_printf(
            "process(1, function(p) p:lock(0) p:sleep(\"20ms\") %sp:unlock(0) end),\nprocess(2, "
            "function(p) p:lock(1) p:sleep(\"8ms\") p:lock(0) p:unlock(0) p:unlock(1) end),\n%s",
            cases[i].expected == VERDICT_HOLDS ? "" : "p:lock(2) ", cases[i].second);
        char *text = scenario_with(LOCK, bodies);
        outcome o = perform(text, 1, NULL);
        const finding *found = &verdict_of(&o, "no_deadlock")->finding;
        cr_expect_eq(found->verdict, cases[i].expected, "%zu: %s", i, found->reason);
        cr_expect_eq(verdict_of(&o, "every_process_ends")->finding.verdict, cases[i].expected);
        outcome_clear(&o);
        g_free(text);
        g_free(bodies);
    }
}

/* Node 1 waits for node 2 and the other way round, but process 0 of node 1 waits for no other. */
Test (process_run, a_request_without_grant_names_the_process_that_holds_the_resource) {
    char *text = scenario_with(LOCK, "process(1, function(p) p:lock(0) p:sleep(\"1h\") end),\n"
                                     "process(1, function(p) p:sleep(\"10ms\") p:lock(1) end),\n"
                                     "process(2, function(p) p:lock(1) p:sleep(\"5ms\") p:lock(0) "
                                     "end),\n");
    outcome o = perform(text, 1, NULL);
    const char *reason = verdict_of(&o, "every_request_granted")->finding.reason;
    cr_expect(g_str_has_prefix(reason, "p1 has held resource 0 since 2.00 ms"), "%s", reason);
    outcome_clear(&o);
    g_free(text);
}

Test (process_run, only_ten_waiting_processes_are_listed) {
    char *text = g_strdup("local all = { process(0, function(p) p:lock(0) end) }\n"
                          "for i = 2, 16 do all[i] = process(1, function(p) p:sleep(\"1ms\") "
                          "p:lock(0) end) end\n"
                          "return scenario { nodes = 2, run = mutex.coordinator {}, "
                          "preempt = false, processes = all, "
                          "expect = { every_request_granted = \"violated\" } }");
    outcome o = perform(text, 1, NULL);
    const char *reason = verdict_of(&o, "every_process_ends")->finding.reason;
    cr_expect(g_str_has_prefix(reason, "p2 (line 2) waits for resource 0, which p1 held when it "
                                       "ended; p3 "),
              "%s", reason);
    cr_expect(strstr(reason, "; and 5 more; from 1.00 ms on, none of them can continue"), "%s",
              reason);
    outcome_clear(&o);
    g_free(text);
}

/* ---------------------------------------------------------------------------------- failures */

/* The body of process 'a' on node 1 is in line 4. `keys` are keys of the scenario. */
static const struct {
    const char *keys, *body, *message;
} failures[] = {
    {LOCK, "nothing()", "unknown name \"nothing\"; did you mean 'string'?"},
    {LOCK, "local x = nil + 1", "attempt to perform arithmetic on a nil value"},
    {LOCK, "error(\"oh\")", "oh"},
    {LOCK, "p:sleep(\"1ms\") error({})", "error() needs a message, but was given a table"},
    {LOCK, "p:sleep(\"1ms\") while true do end",
     "the scenario was stopped after 1,000,000 instructions; is there an endless loop?"},
    {LOCK, "while true do p:note(1) end",
     "the scenario was stopped after 1,000,000 instructions; is there an endless loop?"},
    {LOCK, "while p:now() < 5 * ms do end",
     "the scenario was stopped after 1,000,000 instructions; is there an endless loop? Time passes "
     "only in calls that block, such as p:sleep()"},
    {LOCK, "while true do pcall(p.note, p, 1) end",
     "the scenario was stopped after 1,000,000 instructions; is there an endless loop?"},
    {LOCK, "while true do pcall(p.sleep) end",
     "the scenario was stopped after 1,000,000 instructions; is there an endless loop?"},
    {LOCK, "p:slep(\"1ms\")", "a process has no method \"slep\"; did you mean 'sleep'?"},
    {LOCK, "p.x = 1", "a process cannot store \"x\"; use a local variable"},
    {LOCK, "p.sleep(\"1ms\")",
     "p:sleep() was called for \"1ms\"; write p:sleep(...), with a colon"},
    {LOCK, "p:sleep()", "wrong number of arguments; write p:sleep(\"5ms\")"},
    {LOCK, "p:sleep(5)",
     "argument 1 of p:sleep() is 5, but a duration needs a unit; did you mean \"5ms\"?"},
    {LOCK, "p:sleep(\"-1s\")", "argument 1 of p:sleep() is \"-1s\", but must be at least 0"},
    {LOCK, "p:lock()",
     "wrong number of arguments; write p:lock(0) or p:lock(0, { timeout = \"1s\" })"},
    {LOCK, "p:lock(3)", "argument 1 of p:lock() is 3, but must be an integer from 0 to 2"},
    {LOCK, "p:lock(0) p:lock(0)",
     "the process already holds resource 0; call p:unlock(0) before p:lock(0), or "
     "write p:lock(0, { reentrant = true })"},
    {"run = mutex.coordinator { lease = '5ms', request_timeout = '9ms' }",
     "p:lock(0) p:sleep('9ms') p:lock(0)",
     "the process has lost resource 0, but has not unlocked it; call p:unlock(0) before p:lock(0)"},
    {READERS, "p:lock(0, { shared = true }) p:lock(0, { shared = true })",
     "the process already holds resource 0; call p:unlock(0) before p:lock(0), or write p:lock(0, "
     "{ shared = true, reentrant = true })"},
    {"run = algorithm { name = 'own', provides = 'mutex', state = {}, on_request = { ACQUIRE = "
     "function() end, RELEASE = function() end } } {}",
     "p:lock(0, { shared = true })",
     "p:lock: mutex.own does not declare that readers can hold a resource together; it needs "
     "\"shares\" in `assumes`, and ACQUIRE_SHARED in `on_request`"},
    {READERS, "p:lock(0, { shared = true }) p:lock(0, { reentrant = true })",
     "the process holds resource 0 only for reading; call p:unlock(0) before p:lock(0)"},
    {LOCK, "p:sleep(\"3ms\") p:lock(0, { timeout = \"1ms\" }) p:unlock(0)",
     "the process does not hold resource 0, because p:lock(0) timed out and returned false; test "
     "its result"},
    {LOCK, "p:unlock(0)",
     "the process does not hold resource 0; call p:lock(0) before p:unlock(0)"},
    {LOCK, "p:lock(0, 5)",
     "argument 2 of p:lock() is 5, but must be a table of options, such as { timeout = ... }"},
    {LOCK, "p:lock(0, { timout = \"1s\" })",
     "unknown option 'timout' of p:lock(); did you mean 'timeout'?"},
    {LOCK, "p:lock(0, { \"1s\" })",
     "unknown option [1] of p:lock(); the options are "
     "timeout, shared, reentrant"},
    {LOCK, "p:lock(0, { timeout = 1 })",
     "option timeout of p:lock() is 1, but a duration needs a unit; did you mean \"1ms\"?"},
    {LOCK, "p:read(0)", "p:read() needs run = memory.NAME { ... }, alone or in a list"},
    {MEMORY, "p:lock(0)", "p:lock() needs run = mutex.NAME { ... }, alone or in a list"},
    {LOCK, "p:leader()", "p:leader() needs run = election.NAME { ... }, alone or in a list"},
    {MEMORY, "p:write(0)", "wrong number of arguments; write p:write(0, 42)"},
    {MEMORY, "p:write(0, 1.5)", "argument 2 of p:write() is 1.5, but must be an integer"},
    {LOCK, "p:random(0)", "argument 1 of p:random() is 0, but must be an integer of at least 1"},
    {LOCK, "table.sort({ 2, 1 }, function() p:sleep(\"1ms\") end)",
     "p:sleep() cannot be called in a function that Lua calls, for example for sort or gsub"},
    {LOCK, "other = p p:sleep(\"9ms\")",
     "process 'b' cannot call p:sleep() for process 'a'; use its own p"},
    {LOCK, "scenario {}",
     "scenario() cannot be called during the run; call it outside of handlers and of the "
     "functions for on(), call() and process()"},
    {LOCK ", workload = lock_clients { clients = { 1, 2 }, entries = 1 }", "p:lock(0)",
     "p:lock(): the workload already has a client on node 1; put the process on another node"},
    {LOCK, "coroutine.yield()",
     "coroutine is not available: use process() for a program that waits"},
};

Test (process_run, errors_are_reported_with_line_and_process) {
    for (size_t i = 0; i < G_N_ELEMENTS(failures); i++) {
        bool other = strstr(failures[i].message, "'b'") != NULL;
        char *text = g_strdup_printf(
            "local other\nreturn scenario { nodes = 4, resources = 3, %s,\nprocesses = { "
            "process(1, { name = \"a\" }, function(p)\n%s end),\nprocess(0, { name = \"b\" }, "
            "function(p) p:sleep(\"2ms\")\n%s end) } }",
            failures[i].keys, failures[i].body, other ? "other:sleep(\"1ms\")" : "");
        outcome o = perform(text, 1, NULL);
        const char *found = o.result->explanation ? o.result->explanation : "nothing";
        const char *location = strstr(found, ".lua:");
        char *expected = g_strdup_printf(".lua:%d: %s (process '%s' on node %d)", other ? 6 : 4,
                                         failures[i].message, other ? "b" : "a", other ? 0 : 1);
        cr_expect_eq(o.result->status, RUN_CALLBACK, "%s", failures[i].body);
        cr_expect_eq(o.result->exit_status, 2);
        cr_expect_str_eq(location ? location : found, expected, "\n  found    %s\n  expected %s",
                         found, expected);
        g_free(expected);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (process_run, p_cannot_be_used_outside_of_its_process) {
    outcome o =
        perform("local other\nreturn scenario { nodes = 2, run = mutex.coordinator "
                "{},\nfaults = { at(\"2ms\", call(function() other:note(1) end)) "
                "},\nprocesses = { process(1, function(p) other = p p:sleep('9ms') end) } }",
                1, NULL);
    cr_expect(g_str_has_suffix(o.result->explanation,
                               ".lua:3: p:note() works only in the function of a process"),
              "%s", o.result->explanation);
    outcome_clear(&o);
}

Test (process_run, each_process_adds_to_the_limit_of_memory) {
    outcome o =
        perform("local all = {}\nfor i = 1, 1000 do all[i] = process(0, function(p) local t = "
                "{}\np:sleep(\"1ms\") for k = 1, 9999 do t[k] = k end p:sleep(\"1s\") end) "
                "end\nreturn scenario { nodes = 1, run = mutex.coordinator {}, processes = all }",
                1, NULL);
    cr_expect_eq(o.result->status, RUN_CALLBACK);
    cr_expect(strstr(o.result->explanation, ".lua:3: out of memory: more than 65 MiB (process"),
              "%s", o.result->explanation);
    outcome_clear(&o);
}

Test (process_run, time_that_does_not_advance_is_inconclusive) {
    outcome o = perform("return scenario { nodes = 1, run = mutex.coordinator {}, "
                        "preempt = false, processes = { process(0, function(p) while true do "
                        "p:lock(0) p:unlock(0) end end) } }",
                        1, NULL);
    cr_expect_eq(o.result->status, RUN_LIMIT);
    cr_expect_eq(o.result->exit_status, 3);
    cr_expect_str_eq(
        o.result->explanation,
        "simulated time does not advance: p1 (line 1) is in a loop whose steps take no "
        "time; let it sleep");
    outcome_clear(&o);
}

Test (process_run, many_steps_at_the_same_time_are_allowed_if_the_process_counts_them) {
    outcome o =
        perform("return scenario { nodes = 1, run = mutex.coordinator {}, "
                "preempt = false, processes = { process(0, function(p) for i = 1, 110000 do "
                "p:lock(0) p:unlock(0) end end) } }",
                1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    outcome_clear(&o);
}

Test (process_run, a_wait_for_a_child_that_times_out_ends_no_process) {
    outcome o = perform("return scenario { nodes = 1, run = channel.pipe {}, processes = {\n"
                        "process(0, function(p) p:sleep('5ms') end),\n"
                        "process(0, { name = 'parent' }, function(p) p:fork(function(c) "
                        "c:sleep('1ms') end) p:wait({ timeout = 0 }) p:wait() end) } }",
                        1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    cr_expect_geq(o.result->ended_at, 5 * 1000 * 1000, "the first process continues");
    outcome_clear(&o);
}
