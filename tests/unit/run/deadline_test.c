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

static void expect_safety(const char *text, const char *name, verdict expected, bool has_remark)
{
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(verdict_of(&o, name)->finding.verdict, expected, "%s", text);
    cr_expect_eq(o.result->remarks && strstr(o.result->remarks, "short run"), has_remark, "%s",
                 text);
    outcome_clear(&o);
}

#define PRIMARY(work, keys)                                                                        \
    "return scenario { nodes = 2, run = algorithm { name = 'a', requests = { PUT = {} }, "         \
    "on_request = { PUT = function(me) me:agree(1, 'x') " work " end }, "                          \
    "on_timer = { flush = function(me) me:agree(2, 'x') end } } {}, " keys                         \
    "duration = '1s', processes = { process(0, function(p) p:ask('PUT') end) } }"

Test (deadline, a_run_that_does_not_wait_for_nodes_agree_says_so) {
    expect_safety(PRIMARY("me:arm('flush', '10ms')", ""), "nodes_agree", VERDICT_HOLDS, true);
    expect_safety(PRIMARY("me:arm('flush', '10ms')", "settle = '1s', "), "nodes_agree",
                  VERDICT_HOLDS, true);
    expect_safety(PRIMARY("me:arm('flush', '10ms')", "expect = { nodes_agree = 'holds' }, "),
                  "nodes_agree", VERDICT_VIOLATED, false);
    expect_safety(PRIMARY("if me.id > 0 then me:arm('flush', '10ms') end", ""), "nodes_agree",
                  VERDICT_HOLDS, false);
}

/* All nodes decide 1 immediately, and the client ends. If `step` is 1, they count the expiries of
 * a timer, and decide another value after 500 ms. `rest`: more keys. */
static void expect_agreement(int step, const char *rest, verdict expected, bool has_remark)
{
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', provides = 'c', promises = { 'agreement' },\n"
        "  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },\n"
        "  state = { ticks = 0 }, on_request = { PROPOSE = function() end },\n"
        "  on_boot = function(me) me:indicate('DECIDE', { value = 1 }) me:arm('t', '1ms') end,\n"
        "  on_timer = { t = function(me) me.ticks = me.ticks + %d me:arm('t', '1ms')\n"
        "    if me.ticks == 500 then me:indicate('DECIDE', { value = 2 }) end end } }\n"
        "return scenario { nodes = 2, run = a {}, processes = {\n"
        "  process(0, function(p) p:ask('PROPOSE', { value = 1 }) end) }, %s }",
        step, rest);
    expect_safety(text, "agreement", expected, has_remark);
    g_free(text);
}

Test (deadline, a_safety_property_is_checked_for_all_of_a_given_settle) {
    expect_agreement(1, "settle = '501ms'", VERDICT_VIOLATED, false);
    expect_agreement(1, "settle = '499ms'", VERDICT_HOLDS, false);
}

Test (deadline, without_settle_a_remark_says_that_the_nodes_can_still_change) {
    expect_agreement(1, "", VERDICT_HOLDS, true);
    expect_agreement(1, "expect = { termination = 'holds' }", VERDICT_HOLDS, true);
    expect_agreement(1, "duration = '10ms'", VERDICT_HOLDS, true);
    expect_agreement(0, "duration = '10ms'", VERDICT_HOLDS, false);
    expect_agreement(0, "", VERDICT_HOLDS, false);
    expect_agreement(0, "expect = { termination = 'holds' }", VERDICT_HOLDS, false);
}

/* Node 1 gets one value in each round trip. The last of 100 is the first one again. */
Test (deadline, a_run_goes_on_while_a_backlog_is_delivered) {
    expect_safety(
        "local a = algorithm { name = 'a', provides = 'b', promises = { 'no_duplication' },\n"
        "  requests = { BROADCAST = { value = 0 } }, indications = { DELIVER = { value = 0 } },\n"
        "  messages = { DATA = { value = 0 }, ACK = { value = 0 } }, on_request = {\n"
        "    BROADCAST = function(me, m) if m.value == 1 then me:send(1, 'DATA', m) end end },\n"
        "  on_message = { ACK = function(me, m)\n"
        "      if m.value < 100 then me:send(1, 'DATA', { value = m.value + 1 }) end end,\n"
        "    DATA = function(me, m) me:send(0, 'ACK', m)\n"
        "      me:indicate('DELIVER', { value = m.value < 100 and m.value or 1 }) end } }\n"
        "local faults = {}\n"
        "for i = 1, 100 do faults[i] = at('1ms', request(0, 'BROADCAST', { value = i })) end\n"
        "return scenario { nodes = 2, run = a {}, duration = '2ms', faults = faults }",
        "no_duplication", VERDICT_VIOLATED, false);
}

Test (deadline, the_wait_for_a_distant_fault_ends_with_a_remark) {
    expect_agreement(0, "faults = { at('24h', pause(1, { lasts = '1ms' })) }", VERDICT_HOLDS, true);
}

/* Node 0 answers the client. Node 1 decides another value when it gets the message, or recovers. */
static void expect_after_fault(const char *rest, verdict expected, bool has_remark)
{
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', provides = 'c', promises = { 'agreement' },\n"
        "  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },\n"
        "  answers = { PROPOSE = 'DECIDE' }, messages = { D = {} },\n"
        "  on_request = { PROPOSE = function(me) me:send(all(), 'D') end },\n"
        "  on_message = { D = function(me) me:indicate('DECIDE', { value = me.id }) end },\n"
        "  on_boot = function(me, recovers) if recovers then me:send(me.id, 'D') end end }\n"
        "return scenario { nodes = 2, run = a {}, processes = {\n"
        "  process(0, function(p) p:ask('PROPOSE', { value = 0 }) end) }, %s }",
        rest);
    expect_safety(text, "agreement", expected, has_remark);
    g_free(text);
}

Test (deadline, a_node_that_is_paused_when_the_clients_end_still_handles_its_messages) {
    expect_after_fault("faults = { at(0, pause(1, { lasts = '10ms' })) }", VERDICT_VIOLATED, false);
    expect_after_fault("settle = '1s', faults = { at(0, pause(1, { lasts = '2s' })) }",
                       VERDICT_VIOLATED, false);
}

Test (deadline, a_crash_after_the_clients_is_followed) {
    expect_after_fault(
        "settle = '2s', faults = { drop('D', nth(1)), at('1s', crash(1, { lasts = '1ms' })) }",
        VERDICT_VIOLATED, false);
    expect_after_fault("faults = { at('500us', crash(1, { lasts = '1s' })) }", VERDICT_VIOLATED,
                       false);
}

Test (deadline, a_safety_property_waits_for_all_planned_faults) {
    static const char *const plans[] =
        {"at('3s', crash(1, { lasts = '1s' }))",
         "at('900ms', pause(0, { lasts = '200ms' })), at('3s', crash(1, { lasts = '1s' }))",
         "at('1s', crash(1)), at('3s', call(function() act(recover(1)) end))",
         "at('1s', crash(1)), when('crash', { after = '3s' }, recover(self()))"};
    for (size_t i = 0; i < 2 * G_N_ELEMENTS(plans); i++) {
        char *rest = g_strdup_printf("%s faults = { drop('D', nth(1)), %s }",
                                     i % 2 ? "settle = '1s'," : "", plans[i / 2]);
        expect_after_fault(rest, VERDICT_VIOLATED, false);
        g_free(rest);
    }
}

/* `agreement` leaves out the nodes that are down at the end. */
Test (deadline, a_short_crash_at_the_end_of_settle_hides_no_decision) {
    expect_after_fault("settle = '5s', faults = { every('1s', crash(1, { lasts = '10ms' })) }",
                       VERDICT_VIOLATED, false);
    expect_after_fault("settle = '5s', faults = { at('4s', crash(1, { lasts = '2s' })) }",
                       VERDICT_VIOLATED, false);
}

Test (deadline, crashes_long_after_settle_hide_no_decision) {
    expect_after_fault("settle = '1s', faults = { every('10s', crash(random_node())) }",
                       VERDICT_VIOLATED, false);
}

Test (deadline, a_late_fault_costs_no_verdict_if_only_a_server_is_left) {
    outcome o =
        perform("return scenario { nodes = 2, run = failure_detector.heartbeat { interval = '20ms' "
                "}, settle = '5s',\n"
                "  faults = { at('3s', pause(1, { lasts = '10ms' })) }, processes = {\n"
                "    process(1, function(p) p:serve() while true do p:sleep('10ms') end end) } }",
                1, NULL);
    cr_expect_eq(o.result->exit_status, 0, "%s", o.result->explanation);
    outcome_clear(&o);
}

/* The final reads are at 10 s, and each node delivers its value again at 100 s. */
#define LATE_DUPLICATE(rest)                                                                       \
    "local a = algorithm { name = 'a', provides = 'b', promises = { 'no_duplication' },\n"         \
    "  requests = { BROADCAST = { value = 0 }, READ = {} }, state = { ticks = 0, got = 0 },\n"     \
    "  indications = { DELIVER = { value = 0 }, DONE = {}, READ_OK = { values = list(8, 0) } },\n" \
    "  answers = { BROADCAST = 'DONE', READ = 'READ_OK' },\n"                                      \
    "  on_request = { READ = function(me) me:indicate('READ_OK') end,\n"                           \
    "    BROADCAST = function(me, m) me.got = m.value me:arm('t', '1s')\n"                         \
    "      me:indicate('DELIVER', m) me:indicate('DONE') end },\n"                                 \
    "  on_timer = { t = function(me) me.ticks = me.ticks + 1 me:arm('t', '1s')\n"                  \
    "    if me.ticks == 100 then me:indicate('DELIVER', { value = me.got }) end end } }\n"         \
    "return scenario { nodes = 2, run = a {}, workload = request_clients { requests = 1 }, " rest  \
    " }"

Test (deadline, final_reads_do_not_end_the_check_of_a_safety_property) {
    expect_safety(LATE_DUPLICATE("settle = '200s'"), "no_duplication", VERDICT_VIOLATED, false);
    expect_safety(LATE_DUPLICATE(""), "no_duplication", VERDICT_HOLDS, true);
    expect_safety(LATE_DUPLICATE("duration = '200s'"), "no_duplication", VERDICT_HOLDS, true);
}

/* The nodes repeat themselves only while the crashes restart the timer. */
Test (deadline, a_timer_that_endless_crashes_have_postponed_is_named) {
    expect_safety(
        "local a = algorithm { name = 'a', provides = 'c', promises = { 'agreement', 'termination' "
        "},\n"
        "  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },\n"
        "  on_request = { PROPOSE = function(me, m) me:indicate('DECIDE', m) end },\n"
        "  on_boot = function(me) me:arm('t', '100s') end,\n"
        "  on_timer = { t = function(me) me:indicate('DECIDE', { value = 9 }) end } }\n"
        "return scenario { nodes = 1, run = a {}, faults = { every('10s', crash(0, { lasts = '1s' "
        "})) },\n"
        "  processes = { process(0, function(p) p:ask('PROPOSE', { value = 1 }) end) } }",
        "agreement", VERDICT_HOLDS, true);
}

Test (deadline, endless_crashes_of_a_client_that_has_ended_need_few_events) {
    outcome o = perform(
        "local a = algorithm { name = 'a', provides = 'c', promises = { 'termination' },\n"
        "  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },\n"
        "  on_request = { PROPOSE = function(me, m) me:indicate('DECIDE', m) end } }\n"
        "local function client(p) p:ask('PROPOSE', { value = 1 }) p:sleep('5ms') end\n"
        "return scenario { nodes = 2, run = a {}, settle = '1s',\n"
        "  processes = { process(0, client), process(1, client) },\n"
        "  faults = { every('10s', crash(1, { lasts = '1s' })) } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "termination")->finding.verdict, VERDICT_HOLDS);
    cr_expect_lt(o.result->events, 10000);
    outcome_clear(&o);
}

/* The election needs 3n - 2 messages in a row, and the run ends after 110 of them. */
Test (deadline, an_election_that_still_announces_its_leader_is_inconclusive) {
    for (int nodes = 37; nodes <= 58; nodes += 3) {
        char *text = g_strdup_printf(
            "return scenario { nodes = %d, topology = ring(), links = { latency = '100ms' },\n"
            "  run = election.chang_roberts { failure_detector = failure_detector.heartbeat {} },\n"
            "  duration = '1s', faults = { at(0, elect(0)) } }",
            nodes);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(verdict_of(&o, "agreement_on_leader")->finding.verdict,
                     nodes == 37 ? VERDICT_HOLDS : VERDICT_INCONCLUSIVE, "%d nodes", nodes);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (deadline, is_named_if_candidates_still_draw_their_timeouts) {
    outcome o =
        perform("return scenario { nodes = 3, links = { latency = '5ms' }, settle = '50ms',\n"
                "  run = memory.replicated { log = log.raft { spread = '10us' } },\n"
                "  workload = programs { [1] = { write(0, 1), wait('2s'), write(0, 2) } },\n"
                "  faults = { at(0, elect(0)), at('1s', crash(0)) } }",
                1, NULL);
    GString *summary = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, summary);
    cr_expect(strstr(summary->str, "timers drew"), "%s", summary->str);
    g_string_free(summary, TRUE);
    outcome_clear(&o);
}
