/* What keeps a node busy, and what waits for it: slow disks and service times. */
#include "test_run.h"

#include <criterion/criterion.h>

/* Messages, and the request LOOK, note the time at which they are handled. */
static char *busy_scenario(const char *keys, const char *plan)
{
    return g_strdup_printf(
        "local function look(me) me:note(tostring(me:clock())) end "
        "local low = algorithm { name = 'low', provides = 'carrier', requests = { PUT = {} }, "
        "messages = { L = 'l' }, stable = { k = 0 }, on_message = { L = look }, "
        "on_request = { PUT = function(me) me:send(1, 'L') end } } "
        "local top = algorithm { name = 'top', uses = { 'carrier' }, stable = { n = 0 }, "
        "requests = { SEND = {}, OFFER = {}, WRITE = {}, PASS = {}, LOOK = {}, ARM = {} }, "
        "messages = { M = 'm', REFUSED = 'r' }, on_timer = { t = look }, on_indication = {}, "
        "accepts = %s, on_request = { LOOK = look, "
        "SEND = function(me) me:send(0, 'M') end, OFFER = function(me) me:send(0, 'REFUSED') end, "
        "WRITE = function(me) me:sync() me:send(1, 'M') end, "
        "PASS = function(me) me:sync() me:request('carrier', 'PUT') end, "
        "ARM = function(me) me:arm('t', '2ms') end }, "
        "on_message = { M = function(me) look(me) me:disarm('t') end, REFUSED = look } } "
        "return scenario { nodes = 2, run = top { carrier = low {} }, duration = '1s', %s "
        "faults = { %s } }",
        strstr(plan, "OFFER") ? "{ REFUSED = function() return false end }" : "nil", keys, plan);
}

static void expect_last_notes(const char *keys, const char *plan, const char *expected)
{
    char *text = busy_scenario(keys, plan);
    for (uint64_t restore_after = 0; restore_after < 6; restore_after++) {
        char *printed = notes_of(text, restore_after, false);
        cr_expect(g_str_has_suffix(printed, expected), "%s: %s", plan, printed);
        g_free(printed);
    }
    g_free(text);
}

#define SLOW_DISK "at('0ms', disk(0, { slow = '20ms' })), "

Test (busy_nodes, no_message_leaves_before_a_slow_sync_has_ended) {
    expect_last_notes("links = { duplicate = '100%' },", SLOW_DISK "at('0ms', request(0, 'WRITE'))",
                      "21ms;21ms;");
    expect_last_notes("", SLOW_DISK "at('0ms', request(0, 'PASS'))", "21ms;");
}

#define SLOW_WRITE SLOW_DISK "at('1ms', request(0, 'WRITE')), "

Test (busy_nodes, a_message_finds_its_link_as_it_is_at_the_end_of_the_sync) {
    expect_last_notes("", SLOW_WRITE "at('0ms', cut(0, 1, { lasts = '5ms' }))", "22ms;");
    expect_last_notes("", SLOW_WRITE "at('5ms', set_links({ loss = '100%' }))", "takes 20.0 ms;");
    expect_last_notes("", SLOW_WRITE "at('5ms', set_links({ latency = '7ms' }))", "28ms;");
}

Test (busy_nodes, a_message_that_waits_for_a_sync_keeps_its_rules_and_survives_a_crash) {
    expect_last_notes("", SLOW_WRITE "delay('M', nth(1), '5ms')", "27ms;");
    expect_last_notes("", SLOW_WRITE "drop('M', nth(1))", "takes 20.0 ms;");
    expect_last_notes("", SLOW_WRITE "at('5ms', crash(0))", "22ms;");
}

Test (busy_nodes, messages_that_wait_for_a_sync_are_not_overtaken) {
    static const char *const cases[][2] = {{"", ""},
                                           {"links = { fifo = true }, shuffle_ties = true,", ""},
                                           {"links = { fifo = true },",
                                            "at('2ms', crash(0, { lasts = '1ms' }))"}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf(
            "local a = algorithm { name = 'a', stable = { k = 0 }, messages = { M = { n = 0 } }, "
            "requests = { WRITE = {}, SEND = {} }, on_request = { "
            "WRITE = function(me) me:sync() for n = 1, 4 do me:send(1, 'M', { n = n }) end end, "
            "SEND = function(me) me:send(1, 'M', { n = 5 }) end }, "
            "on_message = { M = function(me, m) me:note(tostring(m.n)) end } } "
            "return scenario { nodes = 2, run = a {}, duration = '1s', %s "
            "faults = { " SLOW_WRITE "at('5ms', request(0, 'SEND')), %s } }",
            cases[i][0], cases[i][1]);
        char *printed = notes_of(text, 0, false);
        cr_expect(g_str_has_suffix(printed, "1;2;3;4;5;"), "case %zu: %s", i, printed);
        g_free(printed);
        g_free(text);
    }
}

Test (busy_nodes, only_messages_and_timers_that_are_handled_take_the_service_time) {
    const char *keys = "service_time = '5ms',";
    expect_last_notes(keys,
                      "at('0ms', pause(0, { lasts = '10ms' })), "
                      "at('1ms', request(0, 'LOOK'), request(0, 'LOOK'))",
                      "10ms;10ms;");
    expect_last_notes(keys,
                      "at('0ms', request(0, 'ARM'), request(1, 'SEND')), "
                      "at('2ms', request(1, 'SEND'))",
                      "6ms;11ms;");
    expect_last_notes(keys,
                      "at('0ms', request(1, 'OFFER')), at('20ms', request(0, 'LOOK')), "
                      "at('23ms', request(1, 'SEND'))",
                      "20ms;29ms;");
}

Test (busy_nodes, a_message_that_a_slow_node_never_accepts_is_reported) {
    char *text = busy_scenario("service_time = '5ms',", "at('0ms', request(1, 'OFFER'))");
    outcome o = perform(text, 1, NULL);
    cr_expect(world_refuses(o.result->world, &(record){0}));
    outcome_clear(&o);
    g_free(text);
}

Test (busy_nodes, the_sync_of_one_component_does_not_hide_that_another_one_has_none) {
    char *text =
        busy_scenario("",
                      "at('0ms', request(0, 'WRITE')), at('5ms', crash(0, { stable = 'torn' }))");
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(world_kept_unsynced(o.result->world), 0);
    outcome_clear(&o);
    g_free(text);
}

Test (busy_nodes, a_rare_failure_of_a_disk_is_not_rounded) {
    expect_last_notes("", "at('0ms', disk(0, { fails = '500ppb' }))", "500 ppb of all syncs fail;");
}

/* The plan makes three requests. The node answers each one and then syncs. */
static void expect_longest_response(const char *plan, int64_t expected_ms)
{
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', requests = { GO = {} }, indications = { DONE = {} }, "
        "answers = { GO = 'DONE' }, stable = { k = 0 }, "
        "on_request = { GO = function(me) me:indicate('DONE') me:sync() end } } "
        "local go = request(0, 'GO') "
        "return scenario { nodes = 1, run = a {}, duration = '1s', faults = { %s } }",
        plan);
    outcome o = perform(text, 1, &(run_options){.restore_after = 3});
    cr_expect_eq(histogram_count(o.result->metrics->response), 3, "%s", plan);
    cr_expect_eq(histogram_max(o.result->metrics->response), expected_ms * 1000000, "%s", plan);
    outcome_clear(&o);
    g_free(text);
}

Test (busy_nodes, the_response_time_includes_the_wait_for_the_node) {
    expect_longest_response(SLOW_DISK "every('1ms', go, { times = 3 })", 38);
    expect_longest_response(SLOW_DISK "at('1ms', go, go, go)", 40);
    expect_longest_response("at('1ms', go, go, go, pause(0, { lasts = '7ms' }))", 7);
}

Test (busy_nodes, a_message_that_has_waited_comes_first_when_a_link_stops_keeping_the_order) {
    char *text = notes_of(
        "local a = algorithm { name = 'a', provides = 'c', requests = { GO = { k = 0 } }, "
        "messages = { A = 'a', B = { k = 0 } }, accepts = { A = function() return false end }, "
        "on_request = { GO = function(me, m) if m.k == 1 then me:send(1, 'A') end "
        "me:send(1, 'B', m) end }, on_message = { A = function() end, "
        "B = function(me, m) me:note('B' .. m.k) end } } "
        "return scenario { nodes = 2, run = a {}, duration = '50ms', links = { fifo = true }, "
        "service_time = '1ms', faults = { at('1ms', request(0, 'GO', { k = 1 })), "
        "at('10ms', set_links { fifo = false }), at('20ms', request(0, 'GO', { k = 2 })) } }",
        0, false);
    cr_expect_str_eq(text, "B1;B2;");
    g_free(text);
}

#define LOOK_AT(time) "at('" time "', request(0, 'LOOK')), "

Test (busy_nodes, a_request_waits_for_the_disk_of_a_slow_node) {
    expect_last_notes("service_time = '5ms',", SLOW_WRITE LOOK_AT("3ms") "drop('M', each())",
                      "21ms;");
    expect_last_notes("", SLOW_WRITE LOOK_AT("3ms") "at('2ms', slow(0, '5ms'))", "21ms;22ms;");
    expect_longest_response(SLOW_DISK "at(0, slow(0, '1us')), at('1ms', go, go, go)", 40);
}

Test (busy_nodes, a_request_waits_for_a_service_time_only_if_it_finds_the_disk_busy) {
#define SERVED_AT_26MS SLOW_WRITE "drop('M', each(), { from = 0 }), at('1ms', request(1, 'SEND')), "
    expect_last_notes("service_time = '5ms',", SERVED_AT_26MS LOOK_AT("22ms"), "22ms;26ms;");
    expect_last_notes("service_time = '5ms',", SERVED_AT_26MS LOOK_AT("3ms"), "26ms;26ms;");
}

Test (busy_nodes, a_service_time_goes_on_during_the_sync_of_a_request) {
    expect_last_notes("service_time = '5ms',",
                      SLOW_DISK "at(0, request(1, 'SEND')), at('2ms', request(0, 'WRITE'))",
                      "22ms;28ms;");
}

Test (busy_nodes, a_node_that_is_slow_by_zero_has_its_service_time) {
    expect_last_notes("service_time = '5ms',",
                      "at(0, slow(0, '9ms'), slow(0, '0ms'), request(1, 'SEND'))", "6ms;");
}
