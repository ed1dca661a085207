/* p:ask and p:await: processes that use operations of an algorithm in the scenario. */
#include "test_run.h"

#include <criterion/criterion.h>

/* Node 0 multiplies; each node tells all others. */
#define ALGORITHM                                                                                  \
    "local numbers = algorithm { name = \"numbers\",\n"                                            \
    "  requests = { TIMES = { a = 0, b = 1 }, TELL = { value = 0 } },\n"                           \
    "  indications = { PRODUCT = { value = 0, by = nobody, parts = list(2, 0) },\n"                \
    "                  TOLD = { value = 0 } },\n"                                                  \
    "  answers = { TIMES = \"PRODUCT\" },\n"                                                       \
    "  messages = { Q = { a = 0, b = 0 }, A = { a = 0, b = 0 }, T = { value = 0 } },\n"            \
    "  on_request = { TIMES = function(me, m) me:send(0, \"Q\", { a = m.a, b = m.b }) end,\n"      \
    "                 TELL = function(me, m) me:broadcast(\"T\", { value = m.value }) end },\n"    \
    "  on_message = { Q = function(me, m) me:send(m.from, \"A\", { a = m.a, b = m.b }) end,\n"     \
    "                 A = function(me, m) me:indicate(\"PRODUCT\",\n"                              \
    "                   { value = m.a * m.b, by = m.from, parts = { m.a, m.b } }) end,\n"          \
    "                 T = function(me, m) me:indicate(\"TOLD\", { value = m.value }) end } }\n"

static char *scenario_of(const char *keys, const char *bodies)
{
    return g_strdup_printf(ALGORITHM "return scenario { nodes = 3, run = numbers {}, preempt = "
                                     "false, links = { latency = \"1ms\" }, %s processes = {\n%s } "
                                     "}",
                           keys, bodies);
}

static void expect_notes(const char *keys, const char *bodies, const char *expected)
{
    char *text = scenario_of(keys, bodies), *found = notes_of(text, 0, true);
    cr_expect_str_eq(found, expected, "%s\n  found    %s\n  expected %s", bodies, found, expected);
    char *restored = notes_of(text, 5, true);
    cr_expect_str_eq(restored, expected, "restored: %s", restored);
    g_free(restored);
    g_free(found);
    g_free(text);
}

Test (asking, the_answer_is_a_table_of_its_fields) {
    expect_notes("",
                 "process(1, function(p) local r = p:ask(\"TIMES\", { a = 6, b = 7 })\n"
                 "p:note(r.value .. \" \" .. r.by .. \" \" .. #r.parts .. r.parts[2])\n"
                 "p:note(p:ask(\"TIMES\", { a = 5 }).value) p:note(p:now()) end)",
                 "n1 p1: 42 0 27;n1 p1: 5;n1 p1: 4ms;");
}

Test (asking, a_request_without_answer_does_not_wait) {
    expect_notes("",
                 "process(1, function(p) p:note(p:ask(\"TELL\", { value = 3 })) p:note(p:now()) "
                 "end)",
                 "n1 p1: true;n1 p1: 0ns;");
}

Test (asking, returns_false_after_the_timeout_and_can_ask_again) {
    expect_notes(
        "faults = { drop(\"Q\", nth(1)) },",
        "process(1, function(p) local r\n"
        "repeat r = p:ask(\"TIMES\", { a = 2, b = 2 }, { timeout = \"5ms\" }) p:note(r and "
        "r.value) until r p:note(p:now()) end)",
        "n1 p1: false;n1 p1: 4;n1 p1: 7ms;");
}

/* After a kill, the next process asks immediately. An answer that still comes counts for it. */
Test (asking, processes_of_a_node_take_turns) {
    static const char both[] =
        "process(1, function(p) p:note(p:ask(\"TIMES\", { a = 2, b = 2 }).value) p:note(p:now()) "
        "end),\n"
        "process(1, function(p) p:note(p:ask(\"TIMES\", { a = 3, b = 3 }).value) p:note(p:now()) "
        "end)";
    expect_notes("", both,
                 "n1 a request has waited at its node for 2.000000 ms;"
                 "n1 p1: 4;n1 p1: 2ms;n1 p2: 9;n1 p2: 4ms;");
    expect_notes("faults = { drop(\"Q\", nth(1)), at(\"1ms\", kill(\"p1\")) },", both,
                 "n1 p1: killed by SIGKILL;n1 a request has waited at its node for 1.000000 ms;"
                 "n1 p2: 9;n1 p2: 3ms;");
}

/* The second TOLD comes while the process sleeps. */
Test (asking, no_indication_is_missed) {
    expect_notes("",
                 "process(0, function(p) for i = 1, 3 do p:ask(\"TELL\", { value = i }) end end),\n"
                 "process(1, function(p) for i = 1, 3 do p:note(p:await(\"TOLD\").value) "
                 "p:sleep(\"3ms\") end\n"
                 "p:note(p:await(\"TOLD\", { timeout = \"1ms\" })) p:note(p:now()) end)",
                 "n1 p2: 1;n1 p2: 2;n1 p2: 3;n1 p2: false ETIMEDOUT;n1 p2: 11ms;");
}

Test (asking, a_process_does_not_await_its_own_answer) {
    expect_notes("",
                 "process(1, { name = \"a\" }, function(p) p:ask(\"TIMES\", { a = 2 })\n"
                 "p:note(p:await(\"PRODUCT\", { timeout = \"1s\" })) end),\n"
                 "process(1, { name = \"b\" }, function(p) p:note(p:await(\"PRODUCT\").value) end)",
                 "n1 b: 2;n1 a: false ETIMEDOUT;");
}

static void expect_verdict(const char *keys, const char *bodies, verdict expected,
                           const char *reason)
{
    char *text = scenario_of(keys, bodies);
    outcome o = perform(text, 0, &(run_options){0});
    const finding *f = &verdict_of(&o, "every_process_ends")->finding;
    cr_expect_eq(f->verdict, expected, "%s: %d %s", bodies, f->verdict, f->reason);
    cr_expect(f->reason && strstr(f->reason, reason), "%s", f->reason);
    outcome_clear(&o);
    g_free(text);
}

Test (asking, a_wait_for_an_answer_that_cannot_come_is_a_violation) {
    expect_verdict(
        "faults = { drop(\"Q\", nth(1)) },",
        "process(1, { name = \"a\" }, function(p) p:ask(\"TIMES\") end)", VERDICT_VIOLATED,
        "the Q from node 1 to node 0 was lost at 0; a (line 14) waits in p:ask(\"TIMES\")");
    expect_verdict("", "process(1, { name = \"a\" }, function(p) p:await(\"TOLD\") end)",
                   VERDICT_VIOLATED, "waits in p:await(\"TOLD\")");
}

Test (asking, a_process_that_serves_may_await_forever) {
    expect_verdict("", "process(1, { name = \"a\" }, function(p) p:serve() p:await(\"TOLD\") end)",
                   VERDICT_HOLDS, "serving: a");
    expect_verdict("faults = { drop(\"Q\", nth(1)) },",
                   "process(1, { name = \"a\" }, function(p) p:serve() p:ask(\"TIMES\") end)",
                   VERDICT_VIOLATED, "waits in p:ask(\"TIMES\")");
}

/* The other process could still cause it. */
Test (asking, a_wait_is_inconclusive_while_another_process_continues) {
    expect_verdict("duration = \"1s\", settle = \"0s\",",
                   "process(1, { name = \"a\" }, function(p) p:await(\"TOLD\") end),\n"
                   "process(2, { name = \"b\" }, function(p) p:sleep(\"5s\") end)",
                   VERDICT_INCONCLUSIVE, "not ended: a");
}

Test (asking, the_indication_that_wakes_a_process_survives_a_full_mailbox) {
    char *found = notes_of(
        "local flood = algorithm { name = 'flood', provides = 'own', requests = { GO = {} },\n"
        "  indications = { DONE = { value = 0 } }, answers = { GO = 'DONE' },\n"
        "  on_request = { GO = function(me)\n"
        "    for i = 1, 10001 do me:indicate('DONE', { value = i }) end end } }\n"
        "return scenario { nodes = 1, run = flood {},\n"
        "  processes = { process(0, function(p) p:note(p:ask('GO').value) end) } }",
        0, false);
    cr_expect_str_eq(found, "p1: 1;");
    g_free(found);
}
