/* Shared memory in scenarios. The processes check their results with assert(). */
#include "test_run.h"

#include <criterion/criterion.h>

typedef struct lesson {
    const char *claim, *processes;
} lesson;

/* The functions of the processes. They run on node 0, or on node 1 if they begin with '!'. */
static const lesson programs_have_the_expected_results[] = {
    {"what one writes the other reads",
     "function(p) local m = p:attach('a', 'rw') assert(p:write(m, 3, -5) == true) end,"
     "function(p) local m = p:attach('a', 'r') p:sleep('1us') assert(p:read(m, 3) == -5) end"},
    {"updates return the old value",
     "function(p) local m = p:attach('a', 'rw', { atomic = true }) "
     "assert(p:test_and_set(m, 1) == 0 and p:test_and_set(m, 1) == 1) "
     "assert(p:fetch_and_add(m, 1, -39) == 1 and p:fetch_and_add(m, 1, 0) == -38) "
     "local done, old = p:compare_and_swap(m, 1, 0, 7) assert(done == false and old == -38) "
     "done, old = p:compare_and_swap(m, 1, -38, math.maxinteger) assert(done and old == -38) "
     "p:fetch_and_add(m, 1, 1) assert(p:test_and_set(m, 1) == math.mininteger) "
     "assert(p:read(m, 1) == 1 and p:read(m, 0) == 0) end"},
    {"updates need both rights and a word",
     "function(p) for _, mode in ipairs { 'r', 'w' } do "
     "local m = p:attach('a', mode, { atomic = true }) "
     "assert(select(2, p:compare_and_swap(m, 0, 1, 2)) == 'EACCES') "
     "assert(select(2, p:test_and_set(m, 64)) == 'EFAULT') end end"},
    {"another machine has another memory",
     "function(p) local m = p:attach('a', 'rw') p:write(m, 3, 5) end,"
     "!function(p) local m = p:attach('a', 'r') p:sleep('1us') assert(p:read(m, 3) == 0) end"},
    {"rights",
     "function(p) local m = p:attach('a', 'rw', { others = 'r' }) p:write(m, 0, 1) end,"
     "function(p) p:sleep('1us') local m, why = p:attach('a', 'rw') "
     "assert(m == nil and why == 'EACCES') m = p:attach('a', 'r') assert(p:read(m, 0) == 1) "
     "m, why = p:write(m, 0, 2) assert(m == nil and why == 'EACCES') end"},
    {"nobody else may, or may write only",
     "function(p) p:attach('a', 'rw', { others = 'none' }) p:attach('b', 'rw', { others = 'w' }) "
     "end,"
     "function(p) p:sleep('1us') assert(select(2, p:attach('a', 'r')) == 'EACCES') "
     "assert(select(2, p:attach('b', 'r')) == 'EACCES') assert(p:attach('b', 'w')) end"},
    {"a later child does not have the rights of a former one",
     "function(p) p:fork(function(c) c:attach('a', 'rw', { others = 'none' }) end) p:wait() "
     "p:fork(function(c) assert(select(2, c:attach('a', 'r')) == 'EACCES') end) p:wait() end"},
    {"only what is there, only what is not there",
     "function(p) assert(select(2, p:attach('a', 'r', { create = false })) == 'ENOENT') "
     "assert(p:attach('a', 'r', { exclusive = true })) "
     "assert(select(2, p:attach('a', 'r', { exclusive = true })) == 'EEXIST') "
     "assert(p:attach('a', 'r', { create = false })) end"},
    {"what is detached is not there any more",
     "function(p) local m = p:attach('a', 'rw') assert(p:detach(m)) "
     "assert(select(2, p:read(m, 0)) == 'EBADF') end"},
    {"a closed descriptor does not reach the object that has its number now",
     "function(p) local a = p:mutex('a') p:detach(a) local s = p:semaphore('s', 0) "
     "assert(select(2, p:unlock(a)) == 'EBADF') assert(select(2, p:detach(a)) == 'EBADF') "
     "assert(p:try_wait(s) == false) end"},
    {"nor does a descriptor that the parent has opened after the fork",
     "function(p) local old, m = p:mutex('old') p:fork(function(c) c:sleep('1ms') "
     "local own = c:mutex('own') assert(select(2, c:lock(m)) == 'EBADF') "
     "assert(c:try_lock(own) and c:lock(old)) end) m = p:mutex('m') p:wait() assert(p:lock(m)) "
     "end"},
    {"a child inherits which descriptors are closed",
     "function(p) local a = p:attach('a', 'rw') p:detach(a) p:attach('b', 'rw') "
     "p:fork(function(c) assert(select(2, c:write(a, 0, 1)) == 'EBADF') end) p:wait() end"},
    {"a semaphore has a maximum",
     "function(p) local s = p:semaphore('s', 2147483646) assert(p:post(s) == true) "
     "assert(select(2, p:post(s)) == 'EOVERFLOW') assert(p:wait(s) and p:post(s)) end"},
    {"a word too far", "function(p) local m = p:attach('a', 'rw') "
                       "assert(select(2, p:read(m, 64)) == 'EFAULT') end"},
    {"a semaphore", "function(p) local s = p:semaphore('s', 1) assert(p:wait(s) == true) "
                    "assert(p:try_wait(s) == false) p:sleep('1us') assert(p:post(s) == true) end,"
                    "function(p) p:sleep('500ns') local s = p:semaphore('s', 7) "
                    "assert(p:wait(s, { timeout = '100ns' }) == false) assert(p:wait(s) == true) "
                    "assert(p:now() > 1000 * ns) end"},
    {"a mutex",
     "function(p) local m = p:mutex('m') assert(p:lock(m) == true) p:sleep('1us') "
     "assert(p:lock(m, { timeout = '1us' }) == false) assert(p:try_lock(m) == false) "
     "assert(p:unlock(m) == true) assert(select(2, p:unlock(m)) == 'EPERM') end,"
     "function(p) local m = p:mutex('m') p:sleep('500ns') assert(p:try_lock(m) == false) "
     "assert(p:lock(m, { timeout = '100ns' }) == false) assert(p:lock(m)) p:unlock(m) end"},
    {"a mutex that notices its owner",
     "function(p) local m = p:mutex('m', { type = 'errorcheck' }) assert(p:lock(m) == true) "
     "local got, why = p:lock(m) assert(got == nil and why == 'EDEADLK') "
     "assert(p:lock(m, { timeout = 0 }) == false) "
     "assert(p:try_lock(m) == false) p:sleep('2us') assert(p:unlock(m)) end,"
     "function(p) p:sleep('1us') local m = p:mutex('m') local got, why = p:unlock(m) "
     "assert(got == nil and why == 'EPERM') assert(p:lock(m) == true and p:now() > 2000 * ns) "
     "end"},
    {"a mutex that counts",
     "function(p) local m = p:mutex('m', { type = 'recursive' }) "
     "assert(p:lock(m) == true and p:try_lock(m) == true and p:lock(m) == true) "
     "p:unlock(m) p:unlock(m) p:sleep('2us') assert(p:unlock(m) == true) "
     "assert(select(2, p:unlock(m)) == 'EPERM') end,"
     "function(p) p:sleep('1us') local m = p:mutex('m') assert(p:try_lock(m) == false) "
     "assert(p:lock(m) == true and p:now() > 2000 * ns) end"},
    {"a robust mutex that counts is free after the end of its owner",
     "function(p) local m = p:mutex('m', { type = 'recursive', robust = true }) "
     "p:lock(m) p:lock(m) end,"
     "function(p) p:sleep('1us') local m = p:mutex('m') "
     "assert(select(2, p:lock(m)) == 'EOWNERDEAD') p:consistent(m) p:unlock(m) "
     "assert(select(2, p:unlock(m)) == 'EPERM') end"},
    {"a robust mutex",
     "function(p) p:lock(p:mutex('m', { robust = true })) end,"
     "function(p) p:sleep('1us') local m = p:mutex('m') local got, why = p:lock(m) "
     "assert(got == true and why == 'EOWNERDEAD') assert(p:consistent(m) == true) p:unlock(m) "
     "got, why = p:lock(m) assert(got == true and why == nil) end"},
    {"a robust monitor",
     "function(p) p:mutex('m', { robust = true }) p:enter(p:monitor('m')) end,"
     "function(p) p:sleep('1us') local m = p:monitor('m') "
     "assert(select(2, p:enter(m)) == 'EOWNERDEAD') assert(p:consistent(m) == true) p:leave(m) "
     "local got, why = p:enter(m) assert(got == true and why == nil) end"},
    {"a robust mutex that nobody repairs",
     "function(p) p:lock(p:mutex('m', { robust = true })) end,"
     "function(p) p:sleep('1us') local m = p:mutex('m') p:lock(m) p:unlock(m) "
     "assert(select(2, p:lock(m)) == 'ENOTRECOVERABLE') "
     "assert(select(2, p:consistent(m)) == 'EINVAL') end"},
    {"a monitor",
     "function(p) local m = p:monitor('b') p:enter(m) assert(p:wait(m, 'full') == true) "
     "assert(p:now() > 1000 * ns) p:leave(m) end,"
     "function(p) local m = p:monitor('b') p:sleep('1us') p:enter(m) "
     "assert(p:signal(m, 'full') == true) assert(p:leave(m) == true) end"},
    {"a broadcast",
     "function(p) local m = p:monitor('b') p:enter(m) p:wait(m, 'full') p:leave(m) end,"
     "function(p) local m = p:monitor('b') p:enter(m) p:wait(m, 'full') p:leave(m) end,"
     "function(p) local m = p:monitor('b') p:sleep('1us') assert(p:broadcast(m, 'full')) end"},
    {"a condition that never comes",
     "function(p) local m = p:monitor('b') p:enter(m) "
     "assert(p:wait(m, 'full', { timeout = '1us' }) == false) assert(p:leave(m) == true) end"},
    {"a file and its locks",
     "function(p) local f = p:attach('f', 'rw', { file = true }) "
     "assert(p:flock(f, 'exclusive') == true) p:write(f, 0, 1) "
     "assert(p:flock(f, 'unlock') == true) end,"
     "function(p) p:sleep('1us') local f = p:attach('f', 'rw', { file = true }) "
     "assert(p:flock(f, 'shared', { timeout = '0s' }) == false) "
     "assert(p:flock(f, 'shared') == true) assert(p:read(f, 0) == 1) end"},
    {"a second flock with the same mode keeps the lock",
     "function(p) local f = p:attach('f', 'rw', { file = true }) p:flock(f, 'exclusive') "
     "p:sleep('2ms') assert(p:flock(f, 'exclusive', { timeout = '0s' }) == true) "
     "p:write(f, 0, 1) p:flock(f, 'unlock') end,"
     "function(p) p:sleep('1ms') local f = p:attach('f', 'rw', { file = true }) "
     "p:flock(f, 'shared') assert(p:read(f, 0) == 1) end"},
    {"a child has what its parent has",
     "function(p) local m = p:attach('a', 'rw') "
     "local c = p:fork(function(c) c:write(m, 0, 7) end) p:wait(c) "
     "assert(p:read(m, 0) == 7) end"},
    {"beside other channels",
     "function(p) local m = p:attach('a', 'rw') p:send(1, 'x') p:write(m, 0, 7) end,"
     "!function(p) assert(p:receive() == 'x') end"},
};

static char *scenario_of_lesson(const lesson *l)
{
    GString *list = g_string_new(NULL);
    char **parts = g_strsplit(l->processes, "end,", -1);
    for (guint i = 0; parts[i]; i++) {
        bool elsewhere = parts[i][0] == '!';
        g_string_append_printf(list, "process(%d, %s%s), ", elsewhere, parts[i] + elsewhere,
                               parts[i + 1] ? "end" : "");
    }
    g_strfreev(parts);
    char *text = g_strdup_printf("return scenario { nodes = 2, children = 1, "
                                 "run = { channel.mailbox {}, channel.shared_memory {} }, "
                                 "processes = { %s }, preempt = false, "
                                 "expect = { race_free = 'any' } }",
                                 list->str);
    g_string_free(list, TRUE);
    return text;
}

Test (shared_memory, programs_have_the_expected_results) {
    for (size_t i = 0; i < G_N_ELEMENTS(programs_have_the_expected_results); i++) {
        char *text = scenario_of_lesson(&programs_have_the_expected_results[i]);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(o.result->status, RUN_DONE, "%s: %s",
                     programs_have_the_expected_results[i].claim, o.result->explanation);
        outcome_clear(&o);
        g_free(text);
    }
}

static void expect_verdict(const char *body, verdict expected, const char *part)
{
    char *text = g_strdup_printf("local function body(p)\n%s\nend\n"
                                 "return scenario { nodes = 1, children = 2, "
                                 "run = channel.shared_memory {},\n"
                                 "processes = { process(0, body), process(0, body) },\n"
                                 "preempt = false, expect = { race_free = 'any' } }",
                                 body);
    outcome o = perform(text, 1, NULL);
    const run_verdict *v = verdict_of(&o, "race_free");
    cr_expect_eq(v->finding.verdict, expected, "%s", body);
    cr_expect(part == NULL || (v->finding.reason && strstr(v->finding.reason, part)), "%s",
              v->finding.reason ? v->finding.reason : "no reason");
    outcome_clear(&o);
    g_free(text);
}

Test (shared_memory, a_race_is_reported_with_its_lines) {
    expect_verdict("local m = p:attach('a', 'rw')\nlocal x = p:read(m, 0)\np:write(m, 0, x + 1)",
                   VERDICT_VIOLATED,
                   "p1 (line 4) wrote word 0 of segment 'a', which p2 (line 3) had read");
}

Test (shared_memory, a_race_names_a_child_whose_slot_another_node_has_used_since) {
    outcome o = perform("return scenario { nodes = 2, run = channel.shared_memory {}, processes = {"
                        "process(0, function(p) local m = p:attach('a', 'rw') "
                        "p:fork({ name = 'first' }, function(c) c:write(m, 0, 1) end) "
                        "p:write(m, 0, 2) p:wait() end), "
                        "process(1, function(p) p:sleep('1s') p:fork(function() end) end) } }",
                        1, NULL);
    const char *reason = verdict_of(&o, "race_free")->finding.reason;
    cr_expect_not_null(strstr(reason, "first (line 1)"), "%s", reason);
    outcome_clear(&o);
}

Test (shared_memory, a_full_table_is_reported_with_its_parameter) {
    outcome o = perform("return scenario { nodes = 1, run = channel.shared_memory { objects = 1 }, "
                        "processes = { process(0, function(p) p:mutex('a') p:mutex('b') end) } }",
                        1, NULL);
    cr_expect_str_eq(scenario_process_failure(o.scenario, 0, false, 0),
                     "p1 (line 1): p:mutex(\"b\") failed with ENOSPC: the node has too many "
                     "objects; set `objects` of channel.shared_memory");
    outcome_clear(&o);
}

/* Here one process happens to end before the other one begins. */
Test (shared_memory, a_race_without_a_wrong_result_is_reported) {
    expect_verdict("local m = p:attach('a', 'rw')\nif p.name == 'p2' then p:sleep('1s') end\n"
                   "p:write(m, 0, p:read(m, 0) + 1)",
                   VERDICT_VIOLATED, "(line 4)");
}

Test (shared_memory, every_kind_of_synchronisation_prevents_the_race) {
    static const char update[] = "p:write(m, 0, p:read(m, 0) + 1)";
    static const char *const synchronised_updates[] = {
        "local m, l = p:attach('a', 'rw'), p:mutex('l') p:lock(l) %s p:unlock(l)",
        "local m, s = p:attach('a', 'rw'), p:semaphore('s', 1) p:wait(s) %s p:post(s)",
        "local m, b = p:attach('a', 'rw'), p:monitor('b') p:enter(b) %s p:leave(b)",
        "local m = p:attach('a', 'rw', { file = true }) p:flock(m, 'exclusive') %s "
        "p:flock(m, 'unlock')",
        "local m = p:attach('a', 'rw', { atomic = true }) %s",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(synchronised_updates); i++) {
        char *body = g_strdup_printf(synchronised_updates[i], update);
        expect_verdict(body, VERDICT_HOLDS, NULL);
        g_free(body);
    }
}

#define LOCK_AND_DATA "local l, m = p:attach('l', 'rw', { atomic = true }), p:attach('a', 'rw')\n"

Test (shared_memory, locks_that_are_built_from_updates_prevent_the_race) {
    expect_verdict(LOCK_AND_DATA "while p:test_and_set(l, 0) == 1 do end "
                                 "p:write(m, 0, 1) p:write(l, 0, 0)",
                   VERDICT_HOLDS, NULL);
    expect_verdict(LOCK_AND_DATA "while not p:compare_and_swap(l, 0, 0, 1) do end "
                                 "p:write(m, 0, 1) p:compare_and_swap(l, 0, 1, 0)",
                   VERDICT_HOLDS, NULL);
    expect_verdict(LOCK_AND_DATA
                   "local t = p:fetch_and_add(l, 0, 1) while p:read(l, 1) ~= t do end "
                   "p:write(m, 0, 1) p:fetch_and_add(l, 1, 1)",
                   VERDICT_HOLDS, NULL);
}

Test (shared_memory, a_write_ends_a_release_sequence_and_an_update_continues_it) {
    static const char *const calls[] = {"p:fetch_and_add(l, 0, 1)", "p:write(l, 0, 2)"};
    for (int i = 0; i < 2; i++) {
        char *body =
            g_strdup_printf(LOCK_AND_DATA
                            "if p.name == 'p1' then p:write(m, 0, 1) p:write(l, 0, 1) "
                            "else p:sleep('1s') %s assert(p:read(l, 0) == 2) p:read(m, 0) end",
                            calls[i]);
        expect_verdict(body, i ? VERDICT_VIOLATED : VERDICT_HOLDS, NULL);
        g_free(body);
    }
}

Test (shared_memory, a_compare_and_swap_that_fails_only_reads) {
    static const char *const bodies[] =
        {LOCK_AND_DATA "if p.name == 'p1' then p:write(m, 0, 1) p:compare_and_swap(l, 0, %d, 0) "
                       "else p:sleep('1s') p:compare_and_swap(l, 0, 5, 6) p:read(m, 0) end",
         LOCK_AND_DATA "if p.name == 'p1' then p:read(p:attach('l', 'r'), 0) else\n"
                       "p:compare_and_swap(l, 0, 1 - %d, 0) end"};
    for (int i = 0; i < 4; i++) {
        char *body = g_strdup_printf(bodies[i / 2], i % 2);
        expect_verdict(body, i % 2 ? VERDICT_VIOLATED : VERDICT_HOLDS,
                       i == 3 ? "p2 (line 4) had written" : NULL);
        g_free(body);
    }
}

/* Both processes run `body`; word 0 is -1 at first. */
static verdict verdict_of_ends(const char *body)
{
    char *text = g_strdup_printf("local function body(p) " LOCK_AND_DATA
                                 "p:write(l, 0, -1) p:sleep('1ms') %s end\n"
                                 "return scenario { nodes = 1, run = channel.shared_memory {},\n"
                                 "processes = { process(0, body), process(0, body) } }",
                                 body);
    outcome o = perform(text, 1, NULL);
    verdict found = verdict_of(&o, "every_process_ends")->finding.verdict;
    outcome_clear(&o);
    g_free(text);
    return found;
}

Test (shared_memory, a_spin_that_changes_no_word_never_ends) {
    cr_expect_eq(verdict_of_ends("while p:test_and_set(l, 0) ~= 0 do end"), VERDICT_VIOLATED);
    cr_expect_eq(verdict_of_ends("while not p:compare_and_swap(l, 0, 0, 1) do end"),
                 VERDICT_VIOLATED);
    cr_expect_eq(verdict_of_ends("while p:fetch_and_add(l, 0, 0) < 0 do end"), VERDICT_VIOLATED);
}

Test (shared_memory, a_spin_ends_if_an_update_of_a_negative_word_releases_the_lock_late) {
    cr_expect_eq(verdict_of_ends("if p.name == 'p1' then p:sleep('1ms') p:fetch_and_add(l, 0, 1) "
                                 "else while not p:compare_and_swap(l, 0, 0, 1) do end end"),
                 VERDICT_HOLDS);
}

Test (shared_memory, the_digest_has_the_expected_value_of_a_swap_but_not_its_line) {
    static const char *const calls[] = {"p:compare_and_swap(l, 0, 1, 9)",
                                        "\np:compare_and_swap(l, 0, 1, 9)",
                                        "p:compare_and_swap(l, 0, 2, 9)"};
    outcome o[3];
    for (size_t i = 0; i < 3; i++) {
        char *text =
            g_strdup_printf("return scenario { nodes = 1, run = channel.shared_memory {}, "
                            "processes = { process(0, function(p) " LOCK_AND_DATA "%s end) } }",
                            calls[i]);
        o[i] = perform(text, 1, NULL);
        g_free(text);
    }
    cr_expect_eq(memcmp(&o[0].result->digest, &o[1].result->digest, sizeof o->result->digest), 0);
    cr_expect_neq(memcmp(&o[0].result->digest, &o[2].result->digest, sizeof o->result->digest), 0);
    for (size_t i = 0; i < 3; i++) {
        outcome_clear(&o[i]);
    }
}

Test (shared_memory, a_semaphore_with_the_value_2_does_not_prevent_the_race) {
    expect_verdict("local m, s = p:attach('a', 'rw'), p:semaphore('s', 2)\np:wait(s)\n"
                   "p:write(m, 0, 1)\np:post(s)",
                   VERDICT_VIOLATED, "(line 4)");
}

Test (shared_memory, waiting_for_a_child_orders_the_accesses) {
    expect_verdict("if p.name == 'p1' then\nlocal m = p:attach('a', 'rw')\n"
                   "local c = p:fork(function(c) c:write(m, 0, 1) end)\np:wait(c)\n"
                   "p:write(m, 0, 2) end",
                   VERDICT_HOLDS, NULL);
    expect_verdict("if p.name == 'p1' then\nlocal m = p:attach('a', 'rw')\n"
                   "local c = p:fork(function(c) c:write(m, 0, 1) end)\np:sleep('1s')\n"
                   "p:write(m, 0, 2) end",
                   VERDICT_VIOLATED, "(line 6)");
}

/* Also the locks of another module order accesses. */
Test (shared_memory, a_lock_module_orders_the_accesses) {
    outcome o = perform("local function body(p) local m = p:attach('a', 'rw') p:lock(0) "
                        "p:write(m, 0, p:read(m, 0) + 1) p:unlock(0) end "
                        "return scenario { nodes = 2, "
                        "run = { channel.shared_memory {}, mutex.coordinator {} }, "
                        "processes = { process(0, body), process(0, body) }, "
                        "expect = { race_free = 'holds' } }",
                        1, NULL);
    cr_expect_eq(verdict_of(&o, "race_free")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}

/* A process offers p:attach() to other channels first. This orders nothing. */
Test (shared_memory, the_place_of_the_memory_among_the_channels_does_not_matter) {
    static const char *const channels[] = {"channel.shared_memory {}, channel.pipe {}",
                                           "channel.pipe {}, channel.shared_memory {}",
                                           "channel.mailbox {}, channel.shared_memory {}"};
    for (size_t i = 0; i < sizeof channels / sizeof *channels; i++) {
        char *text = g_strdup_printf(
            "local function first(p) p:write(p:attach('a', 'rw'), 0, 1) p:attach('b', 'rw') end "
            "local function second(p) p:sleep('1ms') p:write(p:attach('a', 'rw'), 0, 2) end "
            "return scenario { nodes = 1, run = { %s }, expect = { race_free = 'violated' }, "
            "processes = { process(0, first), process(0, second) } }",
            channels[i]);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(verdict_of(&o, "race_free")->finding.verdict, VERDICT_VIOLATED, "%s",
                     channels[i]);
        outcome_clear(&o);
        g_free(text);
    }
}

/* The reader receives the text after the end of the writer, but cannot notice this end. */
Test (shared_memory, an_end_that_closes_nothing_hides_no_race) {
    static const char *const others[] = {"channel.mailbox {}",
                                         "channel.pipe {}, channel.mailbox {}"};
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        char *text = g_strdup_printf(
            "local function writer(p) p:send('reader', 'x') p:write(p:attach('a', 'rw'), 0, 1) end "
            "local function reader(p) p:sleep('10ms') p:receive() p:read(p:attach('a', 'r'), 0) "
            "end return scenario { nodes = 1, run = { %s, channel.shared_memory {} }, "
            "processes = { process(0, writer), process(0, { name = 'reader' }, reader) }, "
            "expect = { race_free = 'violated' } }",
            others[i]);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(verdict_of(&o, "race_free")->finding.verdict, VERDICT_VIOLATED, "%s",
                     others[i]);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (shared_memory, an_end_after_the_last_close_hides_no_race) {
    outcome o = perform("local function first(p) local r, w = p:pipe() p:close(r) p:close(w) "
                        "p:write(p:attach('a', 'rw'), 0, 1) end "
                        "local function second(p) p:sleep('5ms') p:pipe() "
                        "p:write(p:attach('a', 'rw'), 0, 2) end "
                        "return scenario { nodes = 1, expect = { race_free = 'violated' }, "
                        "run = { channel.shared_memory {}, channel.pipe {} }, "
                        "processes = { process(0, first), process(0, second) } }",
                        1, NULL);
    cr_expect_eq(verdict_of(&o, "race_free")->finding.verdict, VERDICT_VIOLATED);
    outcome_clear(&o);
}

/* A process that ends closes its end of the pipe; who reads the end of the data comes after it. */
Test (shared_memory, the_end_of_a_process_orders_the_accesses) {
    outcome o = perform("local function body(p) local m = p:attach('a', 'rw') "
                        "local r, w = p:pipe() p:fork(function(c) c:write(m, 0, 1) end) "
                        "p:close(w) p:read(r) p:write(m, 0, 2) end "
                        "return scenario { nodes = 1, children = 1, "
                        "run = { channel.shared_memory {}, channel.pipe {} }, "
                        "processes = { process(0, body) }, expect = { race_free = 'holds' } }",
                        1, NULL);
    cr_expect_eq(verdict_of(&o, "race_free")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}

/* A crash also orders the accesses before and after it. */
Test (shared_memory, files_survive_a_crash_but_segments_do_not) {
    outcome o = perform("local life = 0 local function body(p) life = life + 1 "
                        "local m, f = p:attach('a', 'rw'), p:attach('a', 'rw', { file = true }) "
                        "if life == 2 then assert(p:read(f, 0) == 4 and p:read(m, 0) == 0) end "
                        "p:write(f, 0, 4) p:write(m, 0, 5) p:sleep('1s') end "
                        "return scenario { nodes = 1, run = channel.shared_memory {}, "
                        "processes = { process(0, { on_recover = true }, body) }, "
                        "faults = { at('10ms', crash(0, { lasts = '10ms' })) }, "
                        "expect = { race_free = 'holds' } }",
                        1, NULL);
    cr_expect_eq(o.result->status, RUN_DONE, "%s", o.result->explanation);
    cr_expect_eq(verdict_of(&o, "race_free")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}

/* Lamport's bakery algorithm with random delays before, in and after the critical section. */
static outcome bakery(const char *wait_for_choosing, uint64_t seed)
{
    char *text = g_strdup_printf(
        "local customers, drawn, served = 3, {}, {}\n"
        "local function customer(me) return function(p)\n"
        "  local choosing = p:attach('choosing', 'rw', { atomic = true })\n"
        "  local number = p:attach('number', 'rw', { atomic = true })\n"
        "  local bread = p:attach('bread', 'rw')\n"
        "  for _ = 1, 4 do\n"
        "    local before = #drawn\n"
        "    p:write(choosing, me, 1)\n"
        "    local ticket = 1\n"
        "    for i = 0, customers - 1 do ticket = math.max(ticket, p:read(number, i) + 1) end\n"
        "    p:sleep(exponential('300ns'))\n"
        "    p:write(number, me, ticket)\n"
        "    p:write(choosing, me, 0)\n"
        "    drawn[#drawn + 1] = me .. '/' .. ticket\n"
        "    for i = 0, customers - 1 do\n"
        "      while %s and p:read(choosing, i) == 1 do end\n"
        "      while true do\n"
        "        local its = p:read(number, i)\n"
        "        if its == 0 or its > ticket or its == ticket and i >= me then break end\n"
        "      end\n"
        "    end\n"
        "    if %s then for i = 1, before do assert(served[drawn[i]]) end end\n"
        "    served[me .. '/' .. ticket] = true\n"
        "    local sold = p:read(bread, 0)\n"
        "    p:sleep(exponential('100ns'))\n"
        "    p:write(bread, 0, sold + 1)\n"
        "    if me == 0 then p:note(sold + 1) end\n"
        "    p:write(number, me, 0)\n"
        "    p:sleep(exponential('500ns'))\n"
        "  end\n"
        "end end\n"
        "return scenario { nodes = 1, run = channel.shared_memory {}, processes = {\n"
        "  process(0, customer(0)), process(0, customer(1)), process(0, customer(2)) },\n"
        "  expect = { race_free = 'any' } }",
        wait_for_choosing, wait_for_choosing);
    outcome o = perform(text, seed, NULL);
    g_free(text);
    return o;
}

Test (shared_memory, the_bakery_algorithm_is_exclusive_and_fair) {
    for (uint64_t seed = 1; seed <= 60; seed++) {
        outcome o = bakery("true", seed);
        cr_expect_eq(o.result->status, RUN_DONE, "%s", o.result->explanation);
        cr_expect_eq(verdict_of(&o, "race_free")->finding.verdict, VERDICT_HOLDS);
        outcome_clear(&o);
    }
}

Test (shared_memory, the_bakery_algorithm_without_choosing_is_not_exclusive) {
    unsigned violated = 0;
    for (uint64_t seed = 1; seed <= 30; seed++) {
        outcome o = bakery("false", seed);
        violated += verdict_of(&o, "race_free")->finding.verdict == VERDICT_VIOLATED;
        outcome_clear(&o);
    }
    cr_expect_gt(violated, 10, "%u", violated);
}

/* In how many of 20 runs does the signalling process enter again before the one that it woke? */
static unsigned count_overtakings(const char *preempt)
{
    char *text = g_strdup_printf(
        "return scenario { nodes = 1, run = channel.shared_memory {}, preempt = %s, processes = {\n"
        "  process(0, function(p) local m, x = p:monitor('m'), p:attach('x', 'rw')\n"
        "    p:enter(m) p:wait(m, 'c') local late = p:read(x, 0) p:leave(m)\n"
        "    assert(late == 0) end),\n"
        "  process(0, function(p) local m, x = p:monitor('m'), p:attach('x', 'rw')\n"
        "    p:sleep('2us') p:enter(m) p:signal(m, 'c') p:leave(m)\n"
        "    p:enter(m) p:write(x, 0, 1) p:leave(m) end) } }",
        preempt);
    unsigned count = 0;
    for (uint64_t seed = 1; seed <= 20; seed++) {
        outcome o = perform(text, seed, NULL);
        count += o.result->status != RUN_DONE;
        cr_expect_neq(verdict_of(&o, "race_free")->finding.verdict, VERDICT_VIOLATED);
        outcome_clear(&o);
    }
    g_free(text);
    return count;
}

Test (shared_memory, a_woken_process_is_overtaken_only_with_preemption) {
    unsigned count = count_overtakings("true");
    cr_expect(count > 0 && count < 20, "%u", count);
    cr_expect_eq(count_overtakings("false"), 0);
}

Test (shared_memory, to_enter_again_after_a_timeout_is_no_progress) {
    outcome o = perform("return scenario { nodes = 1, run = channel.shared_memory {},\n"
                        "  processes = { process(0, function(p) local m = p:monitor('m')\n"
                        "    p:enter(m) repeat until p:wait(m, 'c', { timeout = '1ms' }) end) } }",
                        1, NULL);
    cr_expect_eq(verdict_of(&o, "every_process_ends")->finding.verdict, VERDICT_VIOLATED);
    outcome_clear(&o);
}

Test (shared_memory, a_mutex_can_have_other_options_after_a_crash) {
    outcome o = perform("return scenario { nodes = 1, run = channel.shared_memory {},\n"
                        "  faults = { at('1ms', crash(0, { lasts = '1ms' })) },\n"
                        "  processes = { process(0, { on_recover = true }, function(p)\n"
                        "    p:mutex('m', { robust = p:now() > ms }) p:sleep('5ms') end) } }",
                        1, NULL);
    cr_expect_eq(o.result->status, RUN_DONE, "%s", o.result->explanation);
    outcome_clear(&o);
}

Test (shared_memory, a_signal_orders_nothing_if_the_woken_process_is_killed_in_its_wait) {
    outcome o = perform(
        "local function with(f) return process(0, function(p)\n"
        "  f(p, p:attach('x', 'rw'), p:monitor('m')) end) end\n"
        "return scenario { nodes = 1, run = channel.shared_memory {}, processes = {\n"
        "  with(function(p, x, m) local c = p:fork(function(c) c:enter(m) c:wait(m, 'c') end)\n"
        "    p:sleep('10ms') p:kill(c) p:wait() p:read(x, 0) end),\n"
        "  with(function(p, x, m) p:sleep('3ms') p:enter(m) p:sleep('10ms') p:leave(m) end),\n"
        "  with(function(p, x, m) p:sleep('6ms') p:write(x, 0, 1) p:signal(m, 'c') end) } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "race_free")->finding.verdict, VERDICT_VIOLATED);
    outcome_clear(&o);
}

Test (shared_memory, a_robust_mutex_whose_owner_has_ended_is_no_failed_call) {
    outcome o = perform("local function f(p) p:lock(p:mutex('m', { robust = true })) end\n"
                        "return scenario { nodes = 1, run = channel.shared_memory {},\n"
                        "processes = { process(0, f), process(0, f) } }",
                        1, NULL);
    cr_expect_null(scenario_process_failure(o.scenario, 0, false, 0));
    cr_expect_null(scenario_process_failure(o.scenario, 1, false, 0));
    outcome_clear(&o);
}
