/* A `settle` that the scenario gives is a deadline while timers repeat. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

/* The node decides when its message number 100 arrives, at 1,005 ms. `rest`: more keys. */
static void expect_deadline(const char *rest, verdict expected, bool has_remark)
{
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', provides = 'c', promises = { 'termination' },\n"
        "  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },\n"
        "  messages = { BEAT = {} }, state = { beats = 0 },\n"
        "  on_request = { PROPOSE = function(me) me:arm('t', '10ms') end },\n"
        "  on_timer = { t = function(me) me:send(1 - me.id, 'BEAT') me:arm('t', '10ms') end },\n"
        "  on_message = { BEAT = function(me) me.beats = me.beats + 1\n"
        "    if me.beats == 100 then me:indicate('DECIDE', { value = 0 }) end end } }\n"
        "return scenario { nodes = 2, run = a {}, links = { latency = '5ms' }, duration = '1ms',\n"
        "  faults = { at(0, request(0, 'PROPOSE'), request(1, 'PROPOSE')) }, %s }",
        rest);
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(verdict_of(&o, "termination")->finding.verdict, expected, "%s", rest);
    cr_expect_eq(o.result->remarks && strstr(o.result->remarks, "deadline"), has_remark, "%s",
                 rest);
    outcome_clear(&o);
    g_free(text);
}

Test (deadline, is_named_if_it_is_missed_while_messages_are_in_flight) {
    expect_deadline("settle = '1002ms'", VERDICT_VIOLATED, true);
}

Test (deadline, is_not_named_if_it_is_met_or_if_the_violation_is_expected) {
    expect_deadline("settle = '1012ms'", VERDICT_HOLDS, false);
    expect_deadline("settle = '1002ms', expect = { termination = 'violated' }", VERDICT_VIOLATED,
                    false);
}

/* Node 2 is the leader, and the others watch its heartbeats. One of them needs 4 s. */
Test (deadline, one_slow_message_that_has_long_arrived_does_not_make_settle_too_short) {
    outcome o = perform(
        "local a = algorithm { name = 'a', provides = 'election', messages = { BEAT = {} },\n"
        "  promises = { 'agreement_on_leader' }, on_request = { ELECT = function() end },\n"
        "  on_boot = function(me) me:indicate('LEADER', { leader = 2 })\n"
        "    if me.id == 2 then me:arm('beat', '200ms') end end,\n"
        "  on_timer = { beat = function(me) me:broadcast('BEAT') me:arm('beat', '200ms') end,\n"
        "    watch = function(me) me:indicate('LEADER', { leader = me.id }) end },\n"
        "  on_message = { BEAT = function(me) me:arm('watch', '600ms') end } }\n"
        "return scenario { nodes = 3, run = a {}, duration = '3s',\n"
        "  faults = { delay('BEAT', nth(14), '4s', { from = 2, to = 0 }) } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "agreement_on_leader")->finding.verdict, VERDICT_HOLDS, "%s",
                 o.result->explanation);
    outcome_clear(&o);
}
