/* consistent_cut, where the order of messages alone does not show a cut. */
#include "test_run.h"

#include "check/safety.h"

#include <criterion/criterion.h>
#include <string.h>

/* `handlers`: Lua that defines begin(me), marker(me), money(me), timer(me), and the `fields` of
 * SNAPSHOT, MARKER and RECORDED. PAY sends MONEY to the other node. Messages take 2 ms. */
static void expect_cut(const char *handlers, const char *plan, verdict expected, const char *words)
{
    char *text = g_strdup_printf(
        "local function cut(me) if me.n == 0 then me.n = 1 me:broadcast('MARKER') end end\n"
        "local begin, marker, money = cut, function(me) cut(me) me:indicate('RECORDED') end, "
        "function() end\nlocal timer, fields = money, {}\n%s\n"
        "local a = algorithm { name = 'a', provides = 's', promises = { 'consistent_cut' }, "
        "requests = { SNAPSHOT = fields, PAY = {} }, indications = { RECORDED = fields }, "
        "messages = { MARKER = fields, MONEY = {} }, state = { n = 0 }, on_timer = { t = timer }, "
        "on_message = { MARKER = marker, MONEY = money }, on_request = { SNAPSHOT = begin, "
        "PAY = function(me) me:broadcast('MONEY') end } }\n"
        "return scenario { nodes = 2, run = a {}, duration = '1s', links = { latency = '2ms' }, "
        "faults = { at('10ms', request(0, 'SNAPSHOT')), %s } }",
        handlers, plan);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, "consistent_cut")->finding;
    cr_expect_eq(f->verdict, expected, "%s %s: %s", handlers, plan, f->reason);
    cr_expect(words == NULL || (f->reason && strstr(f->reason, words)), "%s", f->reason);
    outcome_clear(&o);
    g_free(text);
}

#define PAYS(time, node) "at('" time "', request(" #node ", 'PAY')), "
#define LATE(message) "delay('" message "', nth(1), '50ms'), "

Test (snapshots, a_message_from_the_future_counts_only_if_its_receiver_records) {
    expect_cut("", PAYS("11ms", 0) LATE("MARKER"), VERDICT_VIOLATED, "received at 13.0 ms");
    expect_cut("", PAYS("11ms", 0) "drop('MARKER', nth(1))", VERDICT_HOLDS, NULL);
}

Test (snapshots, a_node_can_record_before_it_handles_a_message_from_the_future) {
    expect_cut("money = cut", PAYS("11ms", 0) LATE("MARKER"), VERDICT_INCONCLUSIVE,
               "if it had not recorded");
}

Test (snapshots, the_last_node_of_a_pipeline_sends_no_marker) {
    static const char sink[] = "marker = function(me) me:indicate('RECORDED') end";
    expect_cut(sink, PAYS("20ms", 0), VERDICT_HOLDS, NULL);
    expect_cut(sink, PAYS("11ms", 0) LATE("MARKER"), VERDICT_INCONCLUSIVE, "had not recorded");
}

Test (snapshots, a_message_in_flight_must_arrive_before_its_receiver_is_complete) {
    static const char hasty[] = "begin = function(me) cut(me) me:indicate('RECORDED') end "
                                "marker = cut";
    expect_cut(hasty, PAYS("9ms", 1), VERDICT_INCONCLUSIVE, "misses the message");
    expect_cut(hasty, PAYS("11ms", 1), VERDICT_INCONCLUSIVE, "misses the message");
    expect_cut("", PAYS("9ms", 1) PAYS("11ms", 1), VERDICT_HOLDS, NULL);
}

#define AGAIN "at('20ms', request(0, 'SNAPSHOT', { index = 1 })), "

Test (snapshots, with_the_same_index_do_not_hold_unjudged) {
    static const char again[] =
        "begin = function(me) me:broadcast('MARKER') end marker = function(me) "
        "if me.id == 1 then me:broadcast('MARKER') end me:indicate('RECORDED') end";
    expect_cut(again, "at('11ms', request(0, 'SNAPSHOT'))", VERDICT_INCONCLUSIVE, "RECORDED again");
    expect_cut(again, "at('20ms', request(0, 'SNAPSHOT'))", VERDICT_INCONCLUSIVE, "own `index`");
    expect_cut(again, "drop('MARKER', nth(1)), at('20ms', request(0, 'SNAPSHOT'))",
               VERDICT_INCONCLUSIVE, "a further snapshot");
    expect_cut("", "at('10ms', request(1, 'SNAPSHOT'))", VERDICT_HOLDS, NULL);
}

Test (snapshots, without_an_index_the_first_cut_of_a_node_can_belong_to_the_second_one) {
#define MISSES_FIRST "drop('MARKER', nth(1)), " PAYS("11ms", 0)
    expect_cut("begin = function(me) me:broadcast('MARKER') end",
               MISSES_FIRST "at('20ms', request(0, 'SNAPSHOT'))", VERDICT_INCONCLUSIVE, NULL);
    expect_cut("", MISSES_FIRST "at('20ms', request(1, 'SNAPSHOT'))", VERDICT_VIOLATED,
               "received at 13.0 ms");
}

/* Node 0 begins each snapshot. The first one has the index 0. */
#define INDEXED(after_marker)                                                                      \
    "fields = { index = 0 } "                                                                      \
    "begin = function(me, m) me:broadcast('MARKER', { index = m.index }) end "                     \
    "marker = function(me, m) if me.id == 1 then begin(me, m) end " after_marker " end "
#define RECORDS_IT "me:indicate('RECORDED', { index = m.index })"
#define OVERLAPS "at('11ms', request(0, 'SNAPSHOT', { index = 1 })), "

Test (snapshots, with_an_index_are_judged_even_if_they_overlap) {
    expect_cut(INDEXED(RECORDS_IT), AGAIN, VERDICT_HOLDS, NULL);
    expect_cut(INDEXED(RECORDS_IT), OVERLAPS PAYS("10500us", 0) PAYS("12500us", 1), VERDICT_HOLDS,
               NULL);
    expect_cut(INDEXED(RECORDS_IT), OVERLAPS PAYS("10500us", 0) LATE("MONEY"), VERDICT_VIOLATED,
               "misses a message from node 0");
}

Test (snapshots, that_overlap_do_not_hold_if_a_node_completes_only_one) {
    expect_cut(INDEXED("if m.index == 1 then " RECORDS_IT " end"), OVERLAPS, VERDICT_INCONCLUSIVE,
               "snapshots overlap");
}

/* Chandy and Lamport on three nodes. The snapshots 1, 2 and 3 begin at 10, 30 and 31 ms. Only the
 * first MARKER from node 1 reaches node 0. `completes`: the condition for RECORDED. */
static void expect_unfinished(const char *completes, verdict expected)
{
    char *text = g_strdup_printf(
        "local function store(me, m) if m.index > me.n then me.n = m.index "
        "me:broadcast('MARKER', { index = m.index }) end end\n"
        "local f = { index = 0 }\n"
        "local function begin(time, i) return at(time, request(0, 'SNAPSHOT', { index = i })) end\n"
        "local a = algorithm { name = 'a', provides = 's', promises = { 'consistent_cut' }, "
        "requests = { SNAPSHOT = f }, indications = { RECORDED = f }, messages = { MARKER = f }, "
        "state = { n = 0, last = per_node(0), markers = 0 }, on_request = { SNAPSHOT = store }, "
        "on_message = { MARKER = function(me, m)\n"
        "  store(me, m) me.last[m.from] = m.index me.markers = me.markers + 1\n"
        "  local has_all = me.last:count(function(i) return i >= m.index end) == 2\n"
        "  if %s then me:indicate('RECORDED', { index = m.index }) end end } }\n"
        "return scenario { nodes = 3, run = a {}, duration = '1s', links = { latency = '2ms' }, "
        "faults = { begin('10ms', 1), begin('30ms', 2), begin('31ms', 3), "
        "at('20ms', cut(1, 0)) } }",
        completes);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, "consistent_cut")->finding;
    cr_expect_eq(f->verdict, expected, "%s: %s", completes, f->reason);
    outcome_clear(&o);
    g_free(text);
}

Test (snapshots, that_overlap_hold_if_they_are_still_in_progress_at_the_end) {
    expect_unfinished("has_all", VERDICT_HOLDS);
}

Test (snapshots, in_progress_do_not_hold_if_a_later_one_can_contain_their_marker) {
    expect_unfinished("me.markers % 2 == 0", VERDICT_INCONCLUSIVE);
    expect_unfinished("has_all and me.id == 2", VERDICT_INCONCLUSIVE); /* perhaps for all nodes */
}

Test (snapshots, reserve_no_memory_for_each_pair_of_nodes) {
    outcome o = perform(
        "local a = algorithm { name = 'a', provides = 's', promises = { 'consistent_cut' }, "
        "requests = { SNAPSHOT = {} }, indications = { RECORDED = {} }, messages = { MARKER = {} "
        "}, "
        "on_request = { SNAPSHOT = function() end }, on_message = { MARKER = function() end } }\n"
        "return scenario { nodes = 1000, run = a {}, topology = ring(), duration = '1ms' }",
        1, NULL);
    const safety_rule *rule = verdict_of(&o, "consistent_cut")->property->rule;
    cr_expect_leq(rule->arrays(o.result->world), 1000 * 64);
    outcome_clear(&o);
}

Test (snapshots, that_their_initiator_collects_are_judged_one_by_one) {
    static const char collects[] = INDEXED("if me.id == 0 then " RECORDS_IT " end");
    expect_cut(collects, AGAIN, VERDICT_HOLDS, NULL);
    expect_cut(collects, AGAIN PAYS("21ms", 0) "delay('MARKER', nth(3), '50ms')", VERDICT_VIOLATED,
               "received at 23.0 ms");
}

/* Node 1 repeats its first MARKER at 21 ms. Its MONEY is before its second cut, and is missed. */
Test (snapshots, a_marker_that_is_repeated_after_the_next_request_is_no_cut) {
#define REPEATS                                                                                    \
    INDEXED("if m.index >= me.n then me.n = m.index + 1 " RECORDS_IT " end "                       \
            "if me.id == 1 and m.index == 0 then me:arm('t', '9ms') end")                          \
    "timer = function(me) me:broadcast('MARKER', { index = 0 }) end "
    static const char plan[] = AGAIN PAYS("21500us", 1) LATE("MONEY");
    expect_cut(REPEATS, plan, VERDICT_VIOLATED, "misses a message from node 1");
}

Test (snapshots, a_node_that_delays_its_marker_can_have_recorded_its_state_before) {
    static const char delays[] = "timer = cut marker = function(me) me:arm('t', '5ms') end";
    expect_cut(delays, PAYS("11ms", 0), VERDICT_INCONCLUSIVE, "had not recorded");
    expect_cut(delays, PAYS("13ms", 1) LATE("MONEY"), VERDICT_INCONCLUSIVE, "when it has recorded");
    expect_cut(delays, PAYS("9ms", 0) "delay('MONEY', nth(1), '3ms')", VERDICT_INCONCLUSIVE,
               "when it has recorded");
}

Test (snapshots, do_not_hold_if_a_part_is_complete_without_the_marker_after_a_message) {
    expect_cut("money = function(me) me:indicate('RECORDED') end",
               PAYS("13ms", 1) "drop('MARKER', nth(2))", VERDICT_INCONCLUSIVE,
               "without the MARKER");
}

/* Node 1 has its cut at 12 ms, and sends no MARKER back. Node 0 has RECORDED at 20 ms. */
#define ONE_WAY                                                                                    \
    "begin = function(me) cut(me) me:arm('t', '10ms') end "                                        \
    "marker = function(me) if me.id == 1 then me:indicate('RECORDED') me:arm('t', '20ms') end "    \
    "end "                                                                                         \
    "timer = function(me) if me.id == 0 then me:indicate('RECORDED') end end "

Test (snapshots, do_not_hold_if_a_channel_without_a_marker_brings_a_message_from_the_future) {
    expect_cut(ONE_WAY, PAYS("13ms", 1), VERDICT_INCONCLUSIVE, "without the MARKER of node 1");
    expect_cut(ONE_WAY "local t = timer timer = function(me) t(me) cut(me) end", PAYS("13ms", 1),
               VERDICT_INCONCLUSIVE, "without the MARKER of node 1");
}

Test (snapshots, a_channel_needs_no_marker_if_the_order_shows_which_messages_were_in_flight) {
    expect_cut(ONE_WAY, PAYS("11ms", 1) PAYS("19ms", 1), VERDICT_HOLDS, NULL);
    expect_cut(ONE_WAY, PAYS("13ms", 1) LATE("MARKER"), VERDICT_HOLDS, NULL);
}

/* Two snapshots. A duplicate of the first MARKER reaches node 1 at 45 ms. `is_new`: the condition
 * under which a node takes a MARKER for that of the current snapshot. */
static void expect_second_cut(const char *is_new, const char *plan, verdict expected)
{
    char *text = g_strdup_printf(
        "local function cut(me) me.n = me.n + 1 me.open = true\n"
        "  me:broadcast('MARKER', { index = me.n }) end\n"
        "local a = algorithm { name = 'a', provides = 's', promises = { 'consistent_cut' }, "
        "requests = { SNAPSHOT = { index = 0 }, PAY = {} }, indications = { RECORDED = { index = 0 "
        "} }, "
        "messages = { MARKER = { index = 0 }, MONEY = {} }, state = { n = 0, open = false }, "
        "on_message = { MONEY = function() end, MARKER = function(me, m)\n"
        "  if m.index > me.n then cut(me) end\n"
        "  if me.open and %s then me.open = false "
        "me:indicate('RECORDED', { index = me.n }) end end }, "
        "on_request = { SNAPSHOT = cut, PAY = function(me) me:broadcast('MONEY') end } }\n"
        "return scenario { nodes = 2, run = a {}, duration = '1s', links = { latency = '2ms' }, "
        "faults = { at('10ms', request(1, 'SNAPSHOT', { index = 1 })), "
        "at('44ms', request(1, 'SNAPSHOT', { index = 2 })), "
        "duplicate('MARKER', nth(1), '31ms', { from = 0 }), %s } }",
        is_new, plan);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, "consistent_cut")->finding;
    cr_expect_eq(f->verdict, expected, "%s %s: %s", is_new, plan, f->reason);
    outcome_clear(&o);
    g_free(text);
}

Test (snapshots, a_marker_of_an_earlier_one_does_not_end_a_channel) {
    expect_second_cut("m.index == me.n", PAYS("45ms", 0), VERDICT_HOLDS);
    expect_second_cut("m.index == me.n",
                      PAYS("47ms", 0) "delay('MARKER', nth(2), '50ms', { from = 0 })",
                      VERDICT_VIOLATED);
}

Test (snapshots, do_not_hold_if_a_node_can_have_taken_an_old_marker_for_the_new_one) {
    expect_second_cut("true", PAYS("45ms", 0), VERDICT_INCONCLUSIVE);
}

Test (snapshots, a_node_can_ignore_a_duplicate_that_follows_the_marker) {
    expect_cut("", PAYS("9ms", 0) "duplicate('MONEY', nth(1), '50ms')", VERDICT_INCONCLUSIVE,
               "a duplicate");
}

Test (snapshots, a_message_that_one_has_missed_is_not_excused_by_the_next_one) {
    expect_cut(INDEXED(RECORDS_IT), PAYS("9ms", 1) "delay('MONEY', nth(1), '10ms'), " AGAIN,
               VERDICT_VIOLATED, "misses a message");
}
