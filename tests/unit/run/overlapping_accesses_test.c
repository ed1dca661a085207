/* The request()s of a node are one client of a memory, even if their tags differ. */
#include "test_run.h"

#include <criterion/criterion.h>

/* A write needs 2 ms and has no effect, so each read returns 0. */
#define FORGETS                                                                                    \
    "algorithm { name = 'm', provides = 'memory', "                                                \
    "promises = { 'coherent', 'sequentially_consistent' }, "                                       \
    "messages = { M = { object = 0, tag = 0 } }, "                                                 \
    "on_request = { WRITE = function(me, m) me:send(1, 'M', m) end, "                              \
    "READ = function(me, m) me:indicate('READ_DONE', m) end }, "                                   \
    "on_message = { M = function(me, m) if me.id == 1 then me:send(0, 'M', m) "                    \
    "else me:indicate('WRITE_DONE', m) end end } } {}"

#define WRITE(time) "at('" time "', request(0, 'WRITE', { value = 7 })), "
#define OTHER(time) "at('" time "', request(0, 'WRITE', { object = 1, value = 5 })), "
#define READ(time) "at('" time "', request(0, 'READ')), "
#define PROCESS(body) "processes = { process(0, function(p) " body " end) }"

static void expect_verdicts(const char *requests, const char *more, verdict expected)
{
    char *text = g_strdup_printf("return scenario { nodes = 2, objects = 2, duration = '5s', "
                                 "links = { latency = '1ms' }, run = %s, faults = { %s }, %s }",
                                 FORGETS, requests, more);
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(verdict_of(&o, "coherent")->finding.verdict, expected, "%s%s", requests, more);
    cr_expect_eq(verdict_of(&o, "sequentially_consistent")->finding.verdict, expected, "%s%s",
                 requests, more);
    outcome_clear(&o);
    g_free(text);
}

Test (overlapping_accesses, come_after_those_that_have_ended) {
    expect_verdicts(WRITE("1s") OTHER("2999ms") READ("3s"), "", VERDICT_VIOLATED);
    expect_verdicts(OTHER("999ms") WRITE("1s") READ("3s"), "", VERDICT_VIOLATED);
    expect_verdicts(WRITE("1s") OTHER("2999ms") READ("3s"), PROCESS("p:read(1)"), VERDICT_VIOLATED);
}

Test (overlapping_accesses, do_not_hide_a_read_that_repeats_an_earlier_one) {
    expect_verdicts(READ("500ms") OTHER("999ms") WRITE("1s") READ("3s"), "", VERDICT_VIOLATED);
}

Test (overlapping_accesses, have_no_order) {
    expect_verdicts(WRITE("1s") READ("1001ms"), "", VERDICT_HOLDS);
}

Test (overlapping_accesses, have_no_order_with_other_clients_of_the_node) {
    expect_verdicts(OTHER("999ms") WRITE("1s"), PROCESS("p:sleep('3s') p:read(0)"), VERDICT_HOLDS);
    expect_verdicts(OTHER("999ms") WRITE("1s") "at('3s', request(0, 'READ', { tag = 1 }))", "",
                    VERDICT_HOLDS);
}
