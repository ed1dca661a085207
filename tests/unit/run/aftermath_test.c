/* Messages of a broadcast that are in flight when its client has ended. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

/* A node passes the message on if `condition` is true. */
#define FLOOD(condition, rest)                                                                     \
    "local function hear(me) if " condition " then me:broadcast('M') end\n"                        \
    "  if not me.knows then me.knows = true me:indicate('DELIVER') end end\n"                      \
    "local a = algorithm { name = 'a', provides = 'broadcast', messages = { M = 'news' },\n"       \
    "  requests = { BROADCAST = { value = 0 } }, indications = { DELIVER = { value = 0 } },\n"     \
    "  state = { knows = false }, on_request = { BROADCAST = hear }, on_message = { M = hear } "   \
    "}\n"                                                                                          \
    "return scenario { run = a {}, " rest ",\n"                                                    \
    "  processes = { process(0, function(p) p:ask('BROADCAST') end) } }"
#define RELIABLE ", expect = { reliable_delivery = 'holds' }"

static uint64_t sent_in(const char *text)
{
    outcome o = perform(text, 1, NULL);
    uint64_t sent = o.result->metrics->sent;
    outcome_clear(&o);
    return sent;
}

Test (aftermath, the_last_broadcast_costs_all_its_messages) {
    cr_expect_eq(sent_in(FLOOD("not me.knows", "nodes = 5")), 20);
    cr_expect_eq(sent_in(FLOOD("not me.knows", "nodes = 5" RELIABLE)), 20);
    cr_expect_eq(sent_in(FLOOD("not me.knows", "nodes = 5, duration = '1s'" RELIABLE)), 20);
}

Test (aftermath, messages_count_if_they_wait_at_a_busy_node) {
    cr_expect_eq(sent_in(FLOOD("not me.knows", "nodes = 5, service_time = '1ms'")), 20);
    cr_expect_eq(sent_in(FLOOD("not me.knows", "nodes = 150, service_time = exponential('1ms')")),
                 150 * 149);
}

Test (aftermath, a_queue_that_grows_for_ever_does_not_keep_the_run_alive) {
    outcome o = perform(FLOOD("me.id < 2 or not me.knows",
                              "nodes = 3, service_time = '1ms', events = 50000, "
                              "links = { duplicate = '50%' }"),
                        1, NULL);
    cr_expect_eq(o.result->exit_status, 0, "%s", o.result->explanation);
    outcome_clear(&o);
}

Test (aftermath, messages_that_go_on_for_ever_do_not_count) {
    cr_expect_eq(sent_in(FLOOD("true", "nodes = 2")), 1);
    cr_expect_eq(sent_in(FLOOD("true", "nodes = 2, duration = '1s'" RELIABLE)), 1);
}

Test (aftermath, messages_that_do_not_count_are_named) {
    outcome o = perform(FLOOD("not me.knows", "nodes = 5, faults = { at(0, pause(4)) }"), 1, NULL);
    cr_expect_eq(o.result->metrics->sent, 4);
    cr_expect_eq(o.result->metrics->sent_later, 12);
    outcome_clear(&o);
}

Test (aftermath, the_verdict_names_a_message_that_is_still_in_flight) {
    outcome o = perform(FLOOD("not me.knows", "nodes = 2, duration = '1s', "
                                              "faults = { delay('M', nth(1), '5min') }" RELIABLE),
                        1, NULL);
    cr_expect(strstr(verdict_of(&o, "reliable_delivery")->finding.reason, "not delivered yet"));
    outcome_clear(&o);
}

/* All nodes decide 1 on request, but node 1 decides 2 after 100 ms. */
#define LATE_DECISION(property, rest)                                                              \
    "local function decide(me, v) me:indicate('DECIDE', { value = v }) me:agree(v, 'it') end\n"    \
    "local a = algorithm { name = 'a', provides = 'consensus', promises = { '" property "' },\n"   \
    "  requests = { PROPOSE = { value = 1 } }, indications = { DECIDE = { value = 0 } },\n"        \
    "  on_boot = function(me, again) if me.id == 1 and not again then me:arm('t', '100ms') end "   \
    "end,\n"                                                                                       \
    "  on_request = { PROPOSE = function(me) decide(me, 1) end },\n"                               \
    "  on_timer = { t = function(me) decide(me, 2) end } }\n"                                      \
    "return scenario { nodes = 2, run = a {}, duration = '1s', " rest "\n"                         \
    "  processes = { process(0, function(p) p:ask('PROPOSE') end) } }"

static void expect_violation(const char *text, const char *name)
{
    outcome o = perform(text, 1, SMALL_BUDGET);
    cr_expect_eq(verdict_of(&o, name)->finding.verdict, VERDICT_VIOLATED, "%s", name);
    outcome_clear(&o);
}

Test (aftermath, a_safety_property_alone_sees_decisions_after_the_last_process) {
    expect_violation(LATE_DECISION("agreement", ""), "agreement");
    expect_violation(LATE_DECISION("uniform_agreement", ""), "uniform_agreement");
    expect_violation(LATE_DECISION("validity", ""), "validity");
    expect_violation(LATE_DECISION("nodes_agree", ""), "nodes_agree");
}

Test (aftermath, a_crash_that_ends_after_the_duration_hides_no_disagreement) {
    expect_violation(LATE_DECISION("agreement",
                                   "faults = { at('900ms', crash(1, { lasts = '200ms' })) },"),
                     "agreement");
}

Test (aftermath, a_safety_property_alone_sees_deliveries_after_the_last_process) {
    expect_violation(
        "local function deliver(me) me:indicate('DELIVER', { value = 1 }) end\n"
        "local a = algorithm { name = 'a', provides = 'broadcast', on_timer = { t = deliver },\n"
        "  requests = { BROADCAST = { value = 1 } }, indications = { DELIVER = { value = 0 } },\n"
        "  on_request = { BROADCAST = function(me) deliver(me) me:arm('t', '20ms') end } }\n"
        "return scenario { nodes = 2, run = a {}, expect = { no_duplication = 'holds' },\n"
        "  processes = { process(0, function(p) p:ask('BROADCAST') end) } }",
        "no_duplication");
}

#define RAFT_WITH(faults, server)                                                                  \
    "return scenario { nodes = 3, run = log.raft {}, faults = { " faults " }, processes = {\n"     \
    "  process(0, function(p) p:ask('APPEND', { value = 1 }) end), " server " } }"

Test (aftermath, safety_properties_do_not_wait_for_endless_faults) {
    outcome o =
        perform(RAFT_WITH("every('1s', crash(leader(), { lasts = '200ms' }))", ""), 1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    cr_expect_lt(o.result->events, 100000);
    outcome_clear(&o);
}

Test (aftermath, safety_properties_hold_if_only_a_server_goes_on) {
    outcome o = perform(RAFT_WITH("", "process(1, function(p) p:serve() while true do "
                                      "p:sleep('100ms') p:ask('CONFIRM') end end)"),
                        1, SMALL_BUDGET);
    cr_expect_eq(o.result->exit_status, 0);
    outcome_clear(&o);
}

Test (aftermath, a_promised_safety_property_does_not_hide_endless_faults_from_an_own_one) {
    expect_violation(
        "local a = algorithm { name = 'a', promises = { 'agreement' }, state = { d = 0 },\n"
        "  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },\n"
        "  on_request = { PROPOSE = function(me) me.d = 7 me:indicate('DECIDE') end } }\n"
        "property('keeps', 'x', function(run) if run.nodes[0].d ~= 7 then return 'lost' end end)\n"
        "return scenario { nodes = 1, run = a {},\n"
        "  faults = { every('300ms', crash(0, { lasts = '100ms' })) },\n"
        "  processes = { process(0, function(p) p:ask('PROPOSE') end) } }",
        "keeps");
}

/* Each node keeps its values to itself, and counts the beats of a timer. */
#define COUNTING_SET(operation, rest)                                                              \
    "local a = algorithm { name = 'a', state = { set = list(9, 0), beats = 0 },\n"                 \
    "  requests = { BROADCAST = { value = 0 }, " operation " = {} },\n"                            \
    "  indications = { BROADCAST_OK = {}, DELIVER = { value = 0 }, READ_OK = { v = list(9, 0) } "  \
    "},\n"                                                                                         \
    "  answers = { BROADCAST = 'BROADCAST_OK', " operation " = 'READ_OK' },\n"                     \
    "  on_boot = function(me) me:arm('t', '50ms') end,\n"                                          \
    "  on_timer = { t = function(me) me.beats = me.beats + 1 me:arm('t', '50ms') end },\n"         \
    "  on_request = { " operation " = function(me) me:indicate('READ_OK', { v = me.set }) end,\n"  \
    "    BROADCAST = function(me, m) me.set:add(m.value) me:indicate('BROADCAST_OK') end } }\n"    \
    "return scenario { nodes = 2, run = a {}, workload = request_clients { requests = 1 }, " rest  \
    " }"

Test (aftermath, a_safety_property_does_not_make_a_wrong_final_read_inconclusive) {
    expect_violation(COUNTING_SET("READ", "duration = '1s', expect = { no_creation = 'holds', "
                                          "every_value_read = 'holds' }"),
                     "every_value_read");
}

Test (aftermath, without_a_duration_a_safety_property_gets_30_rounds) {
    outcome o = perform(COUNTING_SET("LIST", "expect = { no_creation = 'holds' }"), 1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    cr_expect_eq(o.result->ended_at, INT64_C(30) * 50 * 1000 * 1000);
    outcome_clear(&o);
}

Test (aftermath, the_last_request_of_a_workload_costs_all_its_messages) {
    const char *text =
        "local function hear(me) if not me.knows then me.knows = true me:broadcast('M') end end\n"
        "local a = algorithm { name = 'a', messages = { M = 'news' }, state = { knows = false },\n"
        "  requests = { BROADCAST = { value = 0 } }, indications = { OK = {} },\n"
        "  answers = { BROADCAST = 'OK' }, on_message = { M = hear },\n"
        "  on_request = { BROADCAST = function(me) hear(me) me:indicate('OK') end } }\n"
        "return scenario { nodes = 5, run = a {},\n"
        "  workload = request_clients { clients = { 0 }, requests = 1 } }";
    cr_expect_eq(sent_in(text), 20);
}

/* The requests of the fault always keep a message in flight. The crash fails an assertion. */
#define MIGRATIONS(rest)                                                                           \
    "on('crash', function() assert(false, 'crashed') end)\n"                                       \
    "local a = algorithm { name = 'a', messages = { M = 'shard' },\n"                              \
    "  requests = { PUT = {}, MOVE = {} }, indications = { OK = {} }, answers = { PUT = 'OK' },\n" \
    "  on_request = { PUT = function(me) me:indicate('OK') end,\n"                                 \
    "    MOVE = function(me) me:check(me:clock() <= 2 * s, 'in time') me:send(1, 'M') end },\n"    \
    "  on_message = { M = function() end } }\n"                                                    \
    "return scenario { nodes = 2, run = a {}, duration = '2s', links = { latency = '150ms' },\n"   \
    "  processes = { process(1, function(p) p:sleep('1ms') p:ask('PUT') end) },\n"                 \
    "  faults = { every('100ms', request(0, 'MOVE'), { from = 0 }), " rest " } }"

Test (aftermath, no_fault_or_request_follows_the_duration) {
    static const char *const texts[] = {MIGRATIONS(""), MIGRATIONS("at('2001ms', crash(1))")};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        outcome o = perform(texts[i], 1, NULL);
        cr_expect_eq(o.result->exit_status, 0, "%s", o.result->explanation);
        cr_expect_eq(o.result->ended_at, INT64_C(2150) * 1000 * 1000);
        outcome_clear(&o);
    }
}

/* Each release causes three messages and three answers. The fault ends during the last ones. */
#define ANNOUNCES(fault)                                                                           \
    "local a = algorithm { name = 'a', provides = 'mutex', messages = { FREE = '', ACK = '' },\n"  \
    "  on_request = { ACQUIRE = function(me) me:indicate('GRANTED') end,\n"                        \
    "    RELEASE = function(me) me:broadcast('FREE') end },\n"                                     \
    "  on_message = { FREE = function(me, m) me:send(m.from, 'ACK') end,\n"                        \
    "    ACK = function() end } }\n"                                                               \
    "return scenario { nodes = 4, run = a {}, links = { latency = '10ms' },\n"                     \
    "  workload = lock_clients { clients = { 1 }, entries = 3, think = '1ms', hold = '1ms' },\n"   \
    "  faults = { at(0, " fault ") } }"

Test (aftermath, the_end_of_a_fault_hides_no_messages_of_the_last_entry) {
    cr_expect_eq(sent_in(ANNOUNCES("set_links({ latency = '11ms' }, { lasts = '8ms' })")), 18);
    cr_expect_eq(sent_in(ANNOUNCES("slow(2, '1ms', { lasts = '8ms' })")), 18);
    cr_expect_eq(sent_in(ANNOUNCES("cut(2, 3, { lasts = '8ms' })")), 18);
    cr_expect_eq(sent_in(ANNOUNCES("pause(3, { lasts = '1ms' })), at('8ms', cut(2, 3)")), 18);
}
