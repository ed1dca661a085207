/* Missing links, copies of messages, and functions that only watch. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

#define LOCK "workload = lock_clients { entries = 1 }"

static void expect_explanation(const char *text, const char *expected)
{
    outcome o = perform(text, 1, NULL);
    cr_expect_str_eq(o.result->explanation ? o.result->explanation : "", expected);
    cr_expect_eq(o.result->exit_status, expected[0] ? 1 : 0);
    outcome_clear(&o);
}

Test (network, an_algorithm_that_needs_a_missing_link_ends_the_run) {
    expect_explanation(
        "return scenario { nodes = 4, topology = line(), run = mutex.ricart_agrawala {}, " LOCK
        " }",
        "ricart_agrawala sends a message from node 0 to node 2, but the topology has no link "
        "between them: choose another topology or routing = \"shortest\"");
    expect_explanation("return scenario { nodes = 4, topology = edges { { 0, 1 }, { 2, 3 } }, "
                       "routing = 'shortest', run = mutex.ricart_agrawala {}, " LOCK " }",
                       "ricart_agrawala sends a message from node 0 to node 2, but the topology "
                       "has no path between them: choose another topology");
    expect_explanation("return scenario { nodes = 4, topology = line(), routing = 'shortest', "
                       "run = mutex.ricart_agrawala {}, " LOCK " }",
                       "");
}

/* Requests of six nodes arrive at the same time. */
static digest_value run_with(const char *callbacks, const char *added)
{
    char *text = g_strdup_printf(
        "%s return scenario { nodes = 6, run = mutex.coordinator {}, shuffle_ties = true, "
        "links = { latency = '1ms' }, expect = { every_request_granted = 'any' }, "
        "duration = '100ms', workload = lock_clients { think = '5ms', hold = '1ms', entries = 5 }, "
        "faults = { %s every('3ms', pause(random_node(), { lasts = '2ms' }), { times = 3 }) } }",
        callbacks, added);
    outcome o = perform(text, 1, NULL);
    digest_value found = o.result->digest;
    cr_expect_eq(o.result->faults, 3);
    outcome_clear(&o);
    g_free(text);
    return found;
}

Test (network, functions_that_only_watch_change_nothing) {
    digest_value alone = run_with("", "");
    static const char *const watching[] = {
        "at('5ms', call(function() end)),",
        "every('1ms', call(function() end), { times = 50 }),",
        "when('GRANT', call(function() end)),",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(watching); i++) {
        digest_value watched = run_with("", watching[i]);
        cr_expect(memcmp(&alone, &watched, sizeof alone) == 0, "%s", watching[i]);
    }
    digest_value watched = run_with("on('any', function() end)", "");
    cr_expect(memcmp(&alone, &watched, sizeof alone) == 0, "on()");
}

/* How long after the first copy of a message does the second one arrive? */
static void arrives_later(const char *rule, const char *expected)
{
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', provides = 'news', indications = { HEAR = {} }, "
        "messages = { NEWS = {} }, "
        "on_boot = function(me) if me.id == 0 then me:send(1, 'NEWS') end end, "
        "on_message = { NEWS = function(me) me:indicate('HEAR') end } }\n"
        "property('p', 'q', function(run) return tostring(run.HEAR[2].at - run.HEAR[1].at) end)\n"
        "return scenario { nodes = 2, run = a {}, links = { latency = '1ms' }, duration = '1s', "
        "faults = { %s } }",
        rule);
    outcome o = perform(text, 1, NULL);
    const char *reason = verdict_of(&o, "p")->finding.reason;
    cr_expect(g_str_has_suffix(reason, expected), "%s: %s", rule, reason);
    outcome_clear(&o);
    g_free(text);
}

Test (network, a_scenario_decides_when_the_second_copy_arrives) {
    arrives_later("duplicate('NEWS', nth(1))", ": 0ns");
    arrives_later("duplicate('NEWS', nth(1), '5ms')", ": 5ms");
    arrives_later("duplicate('NEWS', nth(1), '5ms', { to = 1 }), delay('NEWS', nth(1), '2ms')",
                  ": 3ms");
}

static digest_value draw_with(const char *callbacks)
{
    char *text = g_strdup_printf(
        "%s return scenario { nodes = 2, run = mutex.coordinator {}, processes = { "
        "process(1, function(p) for i = 1, 9 do p:lock(0) p:sleep(math.random(9) * ms) "
        "p:unlock(0) end end) } }",
        callbacks);
    outcome o = perform(text, 1, NULL);
    digest_value found = o.result->digest;
    outcome_clear(&o);
    g_free(text);
    return found;
}

Test (network, random_numbers_of_a_watching_function_change_no_others) {
    digest_value alone = draw_with("");
    digest_value watched = draw_with("on('any', function() math.random() end)");
    cr_expect(memcmp(&alone, &watched, sizeof alone) == 0);
}

#define PAUSES_AT_RANDOM                                                                           \
    "on('GRANT', function(e) act(pause(e.node, { lasts = math.random(1000) * us })) end)"

Test (network, a_function_that_draws_nothing_changes_no_draw_of_a_later_one) {
    const uint64_t alone = draw_with(PAUSES_AT_RANDOM).low;
    cr_expect_eq(draw_with("on('GRANT', function() math.abs(1) end) " PAUSES_AT_RANDOM).low, alone);
    cr_expect_neq(
        draw_with("local draw = math.random on('GRANT', function() draw() end) " PAUSES_AT_RANDOM)
            .low,
        alone);
}

/* At 1 s, three nodes send a text to each other. The notes name the links that work. */
static void expect_working_links(const char *planned, const char *expected)
{
    char *text = g_strdup_printf(
        "local function f(p) p:sleep('1s') for i = 0, 2 do if i ~= p.node then "
        "p:send(i, p.node .. '>' .. i) end end p:sleep((p.node + 1) * s) "
        "for text in function() return p:receive({ timeout = 0 }) end do p:note(text) end end "
        "local n = { name = 'p' } return scenario { nodes = 3, run = channel.mailbox {}, "
        "preempt = false, processes = { process(0, n, f), process(1, n, f), process(2, n, f) }, "
        "faults = { %s } }",
        planned);
    char *found = notes_of(text, 0, false);
    cr_expect_str_eq(found, expected, "%s: %s", planned, found);
    g_free(found);
    g_free(text);
}

Test (network, mend_repairs_its_links_however_they_were_cut) {
    expect_working_links("at(0, cut(any(), any())), at('1ms', mend(0, 1))", "p: 0>1;");
    expect_working_links("at(0, cut(any(), any())), at('1ms', mend(0, 1, { both = true }))",
                         "p: 1>0;p: 0>1;");
    expect_working_links("at(0, cut(any(), 0), cut(any(), 1), cut(0, 2), cut(1, 2)), "
                         "at('1ms', mend(0, any()))",
                         "p: 0>1;p: 0>2;");
    static const char all[] = "p: 1>0;p: 2>0;p: 0>1;p: 2>1;p: 0>2;p: 1>2;";
    expect_working_links("at(0, cut(0, 1), cut(2, any())), at('1ms', mend(any(), any()))", all);
    expect_working_links("at(0, cut(0, any(), { lasts = '5ms' })), at('1ms', mend(0, 1))", all);
}

Test (network, a_mend_of_a_part_of_a_cut_names_its_links_and_those_that_stay_cut) {
    char *trace = trace_of("return scenario { nodes = 4, topology = line(), routing = 'shortest', "
                           "run = channel.mailbox {}, duration = '1s', "
                           "faults = { at(0, cut(1, any())), at('1ms', mend(1, 0)) } }",
                           TRACE_TEXT, 0);
    cr_expect(g_regex_match_simple("still_cut +-> n2\\n[^\\n]* mend +-> n0\\n", trace, 0, 0), "%s",
              trace);
    cr_expect_null(strstr(trace, "-> n3"), "%s", trace);
    g_free(trace);
}

/* A text of one byte has 9 bytes. With its header it needs one second, and no other can wait. */
static void expect_header_and_queue(const char *link, const char *planned)
{
    char *text = g_strdup_printf(
        "return scenario { nodes = 2, run = channel.mailbox {}, preempt = false, "
        "links = { latency = 0, bandwidth = '1kB/s', header = '11B', queue = '0B', %s }, "
        "faults = { %s }, processes = { "
        "process(0, function(p) p:sleep('1s') p:send(1, 'a') p:send(1, 'b') end), "
        "process(1, function(p) while p:receive({ timeout = '9s' }) do p:note(p:now()) end end) } "
        "}",
        link, planned);
    char *found = notes_of(text, 0, false);
    cr_expect_str_eq(found, "p2: 2s;", "%s%s: %s", link, planned, found);
    g_free(found);
    g_free(text);
}

Test (network, another_rate_keeps_the_header_and_the_queue) {
    expect_header_and_queue("link(0, 1, { bandwidth = '20B/s' })", "");
    expect_header_and_queue("", "at(0, set_links({ bandwidth = '20B/s' }))");
}

Test (network, a_full_queue_behind_an_uplink_is_named_with_its_own_link) {
    char *trace = trace_of(
        "local a = algorithm { name = 'a', messages = { M = 'm' }, "
        "on_message = { M = function() end }, "
        "on_boot = function(me) if me.id == 0 then me:send(2, 'M') me:send(2, 'M') end end } "
        "return scenario { nodes = 3, run = a {}, topology = line(), routing = 'shortest', "
        "duration = '9s', faults = { delay('M', nth(2), '5ms') }, links = { "
        "link(1, 2, { uplink = '1MB/s', bandwidth = '10B/s', header = '10B', queue = '0B' }) } }",
        TRACE_TEXT, 0);
    cr_expect(strstr(trace, "queue full, on the link n1 -> n2"), "%s", trace);
    free(trace);
}

Test (network, all_copies_on_a_route_have_their_own_latency_on_later_links) {
    char *arrivals = notes_of(
        "local a = algorithm { name = 'a', messages = { M = 'm' }, state = { last = 0 }, "
        "on_message = { M = function(me) local now = me:clock() // ns "
        "me:note(now == me.last and 'same' or 'new') me.last = now end }, "
        "on_boot = function(me) if me.id == 0 then me:send(4, 'M') end end } "
        "return scenario { nodes = 5, run = a {}, topology = line(), routing = 'shortest', "
        "duration = '9s', links = { latency = '1ms', duplicate = '100%', "
        "link(3, 4, { latency = uniform('1ms', '1s'), duplicate = '0%' }) } }",
        0, false);
    cr_expect(strstr(arrivals, "new") && !strstr(arrivals, "same"), "%s", arrivals);
    g_free(arrivals);
}

/* At each of 40 nodes, the messages 1 and 2 and a timer (3) are due at the same time. */
Test (network, shuffled_ties_have_every_order_that_a_fifo_link_allows) {
    char *orders = notes_of(
        "local function add(me, n) me.order = me.order * 10 + n "
        "if me.order > 100 then me:note(tostring(me.order)) end end "
        "local a = algorithm { name = 'a', state = { order = 0 }, messages = { M = { n = 0 } }, "
        "on_boot = function(me) me:arm('t', '1ms') "
        "for n = 1, 2 do me:send((me.id + 1) % 40, 'M', { n = n }) end end, "
        "on_timer = { t = function(me) add(me, 3) end }, "
        "on_message = { M = function(me, m) add(me, m.n) end } } "
        "return scenario { nodes = 40, run = a {}, duration = '1s', shuffle_ties = true, "
        "links = { latency = '1ms', fifo = true } }",
        0, false);
    cr_expect(strstr(orders, "123") && strstr(orders, "132") && strstr(orders, "312"), "%s",
              orders);
    cr_expect(!strstr(orders, "21") && !strstr(orders, "231"), "%s", orders);
    g_free(orders);
}

Test (network, a_fifo_link_adds_no_time_to_shuffled_ties) {
    char *times =
        notes_of("local a = algorithm { name = 'a', messages = { M = 'm' }, "
                 "on_boot = function(me) me:broadcast('M') me:broadcast('M') end, "
                 "on_message = { M = function(me) me:note(tostring(me:clock())) end } } "
                 "return scenario { nodes = 2, run = a {}, duration = '1s', shuffle_ties = true, "
                 "links = { latency = '1ms', fifo = true } }",
                 0, false);
    cr_expect_str_eq(times, "1ms;1ms;1ms;1ms;");
    g_free(times);
}

Test (network, a_missing_link_does_not_end_a_run_whose_parameters_tolerate_losses) {
    outcome o = perform("return scenario { nodes = 3, topology = line(), "
                        "run = mutex.coordinator { request_timeout = '20ms' }, "
                        "workload = lock_clients { hold = '1ms', entries = 1 } }",
                        1, NULL);
    const finding *f = &verdict_of(&o, "every_request_granted")->finding;
    cr_expect_eq(o.result->status, RUN_DONE);
    cr_expect(f->verdict == VERDICT_VIOLATED && strstr(f->reason, "no link"), "%s", f->reason);
    outcome_clear(&o);
}

/* `words`: NULL if the run must not have a remark of this kind. */
static void expect_remark(const char *keys, const char *kind, const char *words)
{
    char *text = g_strdup_printf("return scenario { duration = '1s', %s }", keys);
    outcome o = perform(text, 1, NULL);
    const char *remarks = o.result->remarks ? o.result->remarks : "";
    cr_expect_eq(strstr(remarks, kind) != NULL, words != NULL, "%s: %s", keys, remarks);
    cr_expect(words == NULL || strstr(remarks, words), "%s: %s", keys, remarks);
    outcome_clear(&o);
    g_free(text);
}

#define HEARTBEATS(nodes) "nodes = " #nodes ", run = failure_detector.heartbeat {}, "

Test (network, a_rate_for_messages_without_bytes_gets_a_remark) {
    static const char *const cases[][2] = {
        {HEARTBEATS(3) "links = { bandwidth = '1B/s', queue = '0B' }", "had 0 bytes"},
        {HEARTBEATS(3) "links = { link(any(), 0, { downlink = '1B/s' }) }", "had 0 bytes"},
        {HEARTBEATS(3) "faults = { at(0, set_links { uplink = '1B/s' }) }", "had 0 bytes"},
        {HEARTBEATS(3) "links = { bandwidth = '1MB/s', header = '40B' }", NULL},
        {HEARTBEATS(3) "links = { latency = '2ms' }", NULL},
        {"nodes = 3, run = mutex.coordinator {}, links = { bandwidth = '1MB/s' }, " LOCK, NULL},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        expect_remark(cases[i][0], "no_bytes", cases[i][1]);
    }
}

#define UP_AND_DOWN                                                                                \
    "links = { link(1, any(), { uplink = '4B/s' }), link(any(), 0, { downlink = '1MB/s' }) }"

Test (network, an_entry_that_later_ones_replace_for_all_its_links_gets_a_remark) {
    static const char words[] = "link(1, any()) in line 1 applies to no link: only the last entry "
                                "for a link applies, here link(any(), 0) in line 1;";
    static const char *const cases[][2] = {
        {HEARTBEATS(2) UP_AND_DOWN, words},
        {HEARTBEATS(
             2) "links = { link(0, 1, { latency = '5ms' }), link(0, any(), { latency = '2ms' }) }",
         "link(0, 1) in line 1 applies to no link"},
        {HEARTBEATS(4) "topology = star(), routing = 'shortest', " UP_AND_DOWN, words},
        {HEARTBEATS(3) UP_AND_DOWN,
         "link(1, any()) in line 1 sets `uplink`, but not all its links use it: only the last "
         "entry for a link applies, here link(any(), 0) in line 1;"},
        {HEARTBEATS(
             3) "links = { link(any(), 0, { downlink = '1kB/s' }), link(2, 0, { loss = '1%' }) }",
         "link(any(), 0) in line 1 sets `downlink`, but not all its links use it"},
        {HEARTBEATS(3) "links = { link(0, any(), { uplink = '1kB/s' }), link(0, 2, { uplink = "
                       "'1kB/s', loss = '1%' }) }",
         NULL},
        {HEARTBEATS(
             3) "links = { link(1, any(), { loss = '1%' }), link(any(), 0, { loss = '2%' }) }",
         NULL},
        {HEARTBEATS(3) "links = { link(0, 1, { loss = '1%' }),\n"
                       "link(any(), any(), { loss = '2%' }) }",
         "here link(any(), any()) in line 2"},
        {HEARTBEATS(2) "links = { link(0, 1, { loss = '1%', both = true }),\n"
                       "link(0, 1, { fifo = true }) }",
         NULL},
        {HEARTBEATS(3) "links = (function() local all = {} for i = 1, 2 do "
                       "all[i] = link(0, i, { loss = '1%' }) end\n"
                       "all[3] = link(0, 1, { loss = '5%' }) return all end)()",
         NULL},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        expect_remark(cases[i][0], "replaced_link", cases[i][1]);
    }
}

Test (network, write_update_sends_the_whole_object) {
    outcome o =
        perform("return scenario { nodes = 2, links = { bandwidth = '1MB/s', latency = 0 }, "
                "run = memory.write_update { object_size = '984B', acknowledge = true }, "
                "workload = programs { [1] = { write(0, 1) } } }",
                1, NULL);
    cr_expect_eq(histogram_max(o.result->metrics->delay), 1000000, "with 16 bytes of other fields");
    outcome_clear(&o);
}
