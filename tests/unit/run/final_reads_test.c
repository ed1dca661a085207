/* Final reads while messages are not yet delivered. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

/* Each of three nodes makes a change, which goes round the ring. `rest`: more keys of the scenario.
 * With `hops` = 1 a change misses one node; with a high number it circulates and has no effect.
 * If `words` contain 777, node 2 invents this value. */
static void expect_reads(const char *name, int hops, const char *rest, verdict expected,
                         const char *words)
{
    char *text = g_strdup_printf(
        "local name, hops, lies = '%s', %d, %s\n"
        "local is_sum = name == 'exact_sum' local op = is_sum and 'ADD' or 'INSERT'\n"
        "local function learn(me, value, hop)\n"
        "  if hops <= 2 then me.sum = me.sum + value me.all:add(value) end\n"
        "  if hop < hops then me:send((me.id + 1) %% 3, 'M', { value = value, hop = hop + 1 }) "
        "end\n"
        "end\n"
        "local a = algorithm { name = 'a', provides = 's', promises = { name },\n"
        "  requests = { [op] = { value = 0 }, READ = {} }, state = { sum = 0, all = list(4, 0) },\n"
        "  indications = { [op .. '_OK'] = {}, READ_OK = { value = is_sum and 0 or list(4, 0) } "
        "},\n"
        "  answers = { [op] = op .. '_OK', READ = 'READ_OK' },\n"
        "  messages = { M = { value = 0, hop = 0 } },\n"
        "  on_message = { M = function(me, m) learn(me, m.value, m.hop) end }, on_request = {\n"
        "    [op] = function(me, m) learn(me, m.value, 0) me:indicate(op .. '_OK') end,\n"
        "    READ = function(me)\n"
        "      if me.id == 2 and lies then me.sum = 777 me.all = { 777 } end\n"
        "      me:indicate('READ_OK', { value = is_sum and me.sum or me.all }) end } }\n"
        "return scenario { nodes = 3, run = a {}, %s,\n"
        "  workload = request_clients { requests = 1, think = '1ms', reads = '0%%' } }",
        name, hops, words && strstr(words, "777") ? "true" : "false", rest);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, name)->finding;
    cr_expect_eq(f->verdict, expected, "%s, %s: %s", name, rest, f->reason);
    cr_expect(words == NULL || (f->reason && strstr(f->reason, words)), "%s", f->reason);
    outcome_clear(&o);
    g_free(text);
}

Test (final_reads, that_come_before_a_forwarded_or_waiting_message_are_inconclusive) {
    expect_reads("exact_sum", 2, "links = { latency = '4s' }", VERDICT_HOLDS, NULL);
    expect_reads("exact_sum", 2, "links = { latency = '6s' }", VERDICT_INCONCLUSIVE, "the M that");
    expect_reads("every_value_read", 2, "service_time = '6s'", VERDICT_INCONCLUSIVE, "the M that");
}

/* One node never gets the change. A read that comes too early could not show that. */
Test (final_reads, wait_for_a_message_that_has_yet_to_pass_a_downlink) {
    expect_reads("exact_sum", 1, "links = { downlink = '1B/s' }", VERDICT_VIOLATED, NULL);
}

Test (final_reads, name_a_message_to_the_node_that_has_read) {
    expect_reads("exact_sum", 2, "links = { latency = '6s' }", VERDICT_INCONCLUSIVE,
                 "the M that node 2 sent to node 0");
}

Test (final_reads, are_wrong_if_no_message_is_left_or_if_messages_circulate) {
    expect_reads("exact_sum", 1, "links = { latency = '6s' }", VERDICT_VIOLATED, NULL);
    expect_reads("exact_sum", 1000000, "links = { latency = '20ms' }", VERDICT_VIOLATED, NULL);
}

Test (final_reads, that_settle_leaves_out_name_the_message_that_they_wait_for) {
    expect_reads("exact_sum", 2, "faults = { delay('M', nth(1), '500s') }", VERDICT_INCONCLUSIVE,
                 "after the last change; the M that node");
}

Test (final_reads, that_no_message_can_explain_stay_wrong) {
    expect_reads("exact_sum", 2, "links = { latency = '6s' }", VERDICT_VIOLATED, "777");
    expect_reads("every_value_read", 2, "service_time = '6s'", VERDICT_VIOLATED, "777");
}

/* Node 0 acknowledges a message at 1 ms and sends it round the ring; each hop takes 6 s. Node 2
 * polls at 9 s. With `hops` = 1 the message never reaches it. */
static void expect_poll(int hops, verdict expected, const char *words)
{
    char *text = g_strdup_printf(
        "local function pass(me, hop)\n"
        "  if hop < %d then me:send(me.id + 1, 'M', { hop = hop + 1 }) end end\n"
        "local a = algorithm { name = 'a', provides = 's', promises = { 'polls_catch_up' },\n"
        "  requests = { SEND = { stream = 0, value = 0 }, POLL = { values = list(8, 0) } },\n"
        "  indications = { SEND_OK = { value = 0 }, POLL_OK = { values = list(8, 0) } },\n"
        "  answers = { SEND = 'SEND_OK', POLL = 'POLL_OK' }, messages = { M = { hop = 0 } },\n"
        "  on_message = { M = function(me, m) pass(me, m.hop) end }, on_request = {\n"
        "    SEND = function(me) pass(me, 0) me:indicate('SEND_OK') end,\n"
        "    POLL = function(me) me:indicate('POLL_OK') end } }\n"
        "return scenario { nodes = 3, run = a {}, links = { latency = '6s' }, duration = '10s',\n"
        "  faults = { at('1ms', request(0, 'SEND', { value = 7 })),\n"
        "             at('9s', request(2, 'POLL', { values = { 0 } })) } }",
        hops);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, "polls_catch_up")->finding;
    cr_expect_eq(f->verdict, expected, "%s", f->reason);
    cr_expect(f->reason && strstr(f->reason, words), "%s", f->reason);
    outcome_clear(&o);
    g_free(text);
}

Test (final_reads, an_empty_poll_is_wrong_only_if_no_old_message_is_in_flight) {
    expect_poll(2, VERDICT_INCONCLUSIVE, "the M that node 1 sent to node 2 at 6.00 s was not");
    expect_poll(1, VERDICT_VIOLATED, "node 2 returns nothing from offset 0");
}

/* A counter on node 0, with clients on other nodes. It has no stable storage. */
static void expect_sum(const char *rest, verdict expected)
{
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', provides = 's', promises = { 'exact_sum' },\n"
        "  requests = { ADD = { value = 0 }, READ = {} }, state = { sum = 0 },\n"
        "  indications = { ADD_OK = {}, READ_OK = { value = 0 } },\n"
        "  answers = { ADD = 'ADD_OK', READ = 'READ_OK' },\n"
        "  messages = { A = { value = 0 }, DONE = {}, R = {}, SUM = { value = 0 } },\n"
        "  on_request = { ADD = function(me, m) me:send(0, 'A', m) end,\n"
        "    READ = function(me) me:send(0, 'R') end }, on_message = {\n"
        "    A = function(me, m) me.sum = me.sum + m.value me:send(m.from, 'DONE') end,\n"
        "    R = function(me, m) me:send(m.from, 'SUM', { value = me.sum }) end,\n"
        "    DONE = function(me) me:indicate('ADD_OK') end,\n"
        "    SUM = function(me, m) me:indicate('READ_OK', m) end } }\n"
        "return scenario { nodes = 3, run = a {}, duration = '1s', %s,\n"
        "  workload = request_clients { clients = { 1, 2 }, think = '100ms' } }",
        rest);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, "exact_sum")->finding;
    cr_expect_eq(f->verdict, expected, "%s: %s", rest, f->reason);
    outcome_clear(&o);
    g_free(text);
}

Test (final_reads, take_place_if_all_clients_are_down_at_the_end_of_the_duration) {
    expect_sum("faults = { at('950ms', crash(all(), { lasts = '1s' })) }", VERDICT_VIOLATED);
    expect_sum("faults = { at('950ms', crash(1), crash(2)), at('2s', recover(1)) }", VERDICT_HOLDS);
    expect_sum("faults = { at('950ms', crash(all())) }", VERDICT_INCONCLUSIVE);
}

Test (final_reads, are_judged_although_another_request_has_no_answer) {
    expect_sum("faults = { drop('DONE', nth(3)) }", VERDICT_HOLDS);
    expect_sum("faults = { drop('A', nth(3)) }", VERDICT_HOLDS);
    expect_sum("faults = { drop('SUM', nth(1)) }", VERDICT_HOLDS);
    expect_sum("faults = { drop('SUM', each()) }", VERDICT_INCONCLUSIVE);
    expect_sum("faults = { drop('DONE', nth(3)), at('950ms', crash(0, { lasts = '1ms' })) }",
               VERDICT_VIOLATED);
}

/* Each change goes to all nodes, but node `deaf` ignores it. `rest`: more keys of the scenario. */
static void expect_counter(int deaf, const char *rest, verdict expected, const char *explanation)
{
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', provides = 's', promises = { 'exact_sum' },\n"
        "  requests = { ADD = { value = 0 }, READ = {} }, state = { sum = 0 },\n"
        "  indications = { ADD_OK = {}, READ_OK = { value = 0 } },\n"
        "  answers = { ADD = 'ADD_OK', READ = 'READ_OK' }, messages = { M = { value = 0 } },\n"
        "  on_request = { READ = function(me) me:indicate('READ_OK', { value = me.sum }) end,\n"
        "    ADD = function(me, m)\n"
        "      me.sum = me.sum + m.value me:broadcast('M', m) me:indicate('ADD_OK') end },\n"
        "  on_message = { M = function(me, m)\n"
        "    if me.id ~= %d then me.sum = me.sum + m.value end end } }\n"
        "return scenario { run = a {}, %s }",
        deaf, rest);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, "exact_sum")->finding;
    cr_expect_eq(f->verdict, expected, "%s: %s", rest, f->reason);
    cr_expect(explanation == NULL ||
                  (o.result->explanation && strstr(o.result->explanation, explanation)),
              "%s", o.result->explanation);
    outcome_clear(&o);
    g_free(text);
}

Test (final_reads, wait_only_for_messages_that_are_really_pending) {
    expect_counter(2,
                   "nodes = 5, service_time = exponential('20ms'), "
                   "workload = request_clients { requests = 500, final_read = '60s' }",
                   VERDICT_VIOLATED, NULL);
    expect_counter(-1,
                   "nodes = 5, links = { latency = '100ms' }, "
                   "faults = { at(0, disk(1, { slow = '100ms' })) }, "
                   "workload = request_clients { requests = 200 }",
                   VERDICT_HOLDS, NULL);
    expect_counter(2,
                   "nodes = 4, topology = star(), routing = 'shortest', "
                   "links = { latency = '10ms', link(0, 3, { loss = '100%' }) }, "
                   "faults = { at(0, slow(3, '1s')) }, "
                   "workload = request_clients { clients = { 1, 2, 3 }, requests = 200 }",
                   VERDICT_VIOLATED, NULL);
}

#define THREE_REQUESTS "workload = request_clients { requests = 3 }, nodes = 4, "
#define ON_A_LINE THREE_REQUESTS "topology = line(), routing = 'shortest', "

Test (final_reads, take_place_if_the_messages_are_delivered_within_settle) {
    expect_counter(2, ON_A_LINE "links = { latency = '20s' }", VERDICT_VIOLATED, NULL);
    expect_counter(-1, ON_A_LINE "links = { latency = '23s' }", VERDICT_HOLDS, NULL);
    expect_counter(-1, THREE_REQUESTS "service_time = '7s'", VERDICT_HOLDS, NULL);
}

Test (final_reads, take_place_although_a_node_without_a_client_has_a_long_queue) {
    expect_counter(-1,
                   "nodes = 4, faults = { at(0, slow(3, '500ms')) }, "
                   "workload = request_clients { clients = { 0, 1, 2 }, requests = 60 }",
                   VERDICT_HOLDS, NULL);
}

Test (final_reads, wait_for_the_whole_time_after_a_message_near_the_end_of_settle) {
    outcome o = perform(
        "local a = algorithm { name = 'a', provides = 's', promises = { 'exact_sum' },\n"
        "  requests = { ADD = { value = 0 }, READ = {} }, state = { sum = 0, shown = 0 },\n"
        "  indications = { ADD_OK = {}, READ_OK = { value = 0 } },\n"
        "  answers = { ADD = 'ADD_OK', READ = 'READ_OK' }, messages = { M = { value = 0 } },\n"
        "  on_request = { READ = function(me) me:indicate('READ_OK', { value = me.shown }) end,\n"
        "    ADD = function(me, m) me:send(all(), 'M', m) me:indicate('ADD_OK') end },\n"
        "  on_message = { M = function(me, m) me.sum = me.sum + m.value me:arm('t', '2s') end },\n"
        "  on_timer = { t = function(me) me.shown = me.sum end } }\n"
        "return scenario { nodes = 2, run = a {}, links = { latency = '68s' },\n"
        "  workload = request_clients { requests = 3 } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "exact_sum")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}

Test (final_reads, at_the_last_instant_all_take_place) {
    expect_counter(2, THREE_REQUESTS "settle = 0", VERDICT_VIOLATED, NULL);
}

Test (final_reads, that_are_missing_prevent_holds) {
    expect_counter(-1, THREE_REQUESTS "settle = '1s', links = { latency = '20s' }",
                   VERDICT_INCONCLUSIVE, "too short for the final read of node 0");
}

Test (final_reads, take_place_although_a_client_is_blocked_while_timers_repeat) {
    outcome o = perform(
        "local function tick(me) me:arm('t', '100ms') end\n"
        "local a = algorithm { name = 'a', provides = 's', promises = { 'exact_sum' },\n"
        "  requests = { ADD = { value = 0 }, READ = {} },\n"
        "  answers = { ADD = 'ADD_OK', READ = 'READ_OK' },\n"
        "  indications = { ADD_OK = {}, READ_OK = { value = 0 } }, on_boot = tick,\n"
        "  on_timer = { t = tick }, on_request = {\n"
        "    READ = function(me) me:indicate('READ_OK', { value = 777 }) end,\n"
        "    ADD = function(me) if me.id > 0 then me:indicate('ADD_OK') end end } }\n"
        "return scenario { nodes = 2, run = a {}, workload = request_clients { requests = 3 } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "exact_sum")->finding.verdict, VERDICT_VIOLATED);
    outcome_clear(&o);
}

/* Node 0 adds 1 and then reads 0. It answers no request after that. */
static void expect_early_read(const char *then, verdict expected, const char *words)
{
    char *text = g_strdup_printf(
        "local function answer(me, name)\n"
        "  me.count = me.count + 1 if me.count <= 2 then me:indicate(name) end end\n"
        "local a = algorithm { name = 'a', promises = { 'exact_sum' }, state = { count = 0 },\n"
        "  requests = { ADD = { value = 1 }, READ = {} },\n"
        "  indications = { ADD_OK = {}, READ_OK = { value = 0 } },\n"
        "  answers = { ADD = 'ADD_OK', READ = 'READ_OK' },\n"
        "  on_request = { ADD = function(me) answer(me, 'ADD_OK') end,\n"
        "    READ = function(me) answer(me, 'READ_OK') end } }\n"
        "return scenario { nodes = 2, run = a {}, duration = '1s', faults = {\n"
        "  at('1ms', request(0, 'ADD')), at('2ms', request(0, 'READ')), at('3ms', %s) } }",
        then);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, "exact_sum")->finding;
    cr_expect_eq(f->verdict, expected, "%s: %s", then, f->reason);
    cr_expect(strstr(f->reason, words), "%s", f->reason);
    outcome_clear(&o);
    g_free(text);
}

Test (final_reads, are_not_those_after_which_a_node_stops_or_gets_another_request) {
    expect_early_read("crash(1)", VERDICT_VIOLATED, "reads 0");
    expect_early_read("pause(0, { lasts = '1ms' })", VERDICT_VIOLATED, "reads 0");
    expect_early_read("crash(0)", VERDICT_INCONCLUSIVE, "each node that has read");
    expect_early_read("pause(0)", VERDICT_INCONCLUSIVE, "is paused at the end");
    expect_early_read("request(0, 'ADD')", VERDICT_INCONCLUSIVE, "each node that has read");
    expect_early_read("request(0, 'READ')", VERDICT_INCONCLUSIVE, "each node that has read");
}

/* The only node has a database that never syncs after its boot. With `lost_key`, this list is empty
 * after 1 s. */
static void expect_transactions(int lost_key, const char *clients, const char *chaos,
                                verdict expected)
{
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', provides = 'db', "
        "  promises = { 'strictly_serializable' }, requests = { TXN = { values = list(8, 0) } },\n"
        "  indications = { TXN_OK = { values = list(200, 0) } }, answers = { TXN = 'TXN_OK' },\n"
        "  stable = { log = list(300, { key = 0, value = 0 }) }, state = { lost = -1 },\n"
        "  on_boot = function(me) me:sync() me:arm('t', '1s') end,\n"
        "  on_timer = { t = function(me) me.lost = %d end },\n"
        "  on_request = { TXN = function(me, m) local out = {}\n"
        "    for i = 1, #m.values, 2 do local key, value = m.values[i], m.values[i + 1]\n"
        "      if value ~= 0 then me.log:add { key = key, value = value } else\n"
        "        local length = #out + 1 out[length] = 0\n"
        "        for _, e in ipairs(me.log) do\n"
        "          if e.key == key and key ~= me.lost then out[#out + 1] = e.value end end\n"
        "        out[length] = #out - length end end\n"
        "    me:indicate('TXN_OK', { values = out }) end } }\n"
        "return scenario { nodes = 1, run = a {}, duration = '100ms', faults = { %s },\n"
        "  workload = request_clients { think = '1ms', %s } }",
        lost_key, chaos, clients);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, "strictly_serializable")->finding;
    cr_expect_eq(f->verdict, expected, "%d, %s, %s: %s", lost_key, clients, chaos, f->reason);
    outcome_clear(&o);
    g_free(text);
}

Test (final_reads, of_transactions_read_all_lists) {
    expect_transactions(-1, "", "", VERDICT_HOLDS);
    expect_transactions(2, "", "", VERDICT_VIOLATED);
    expect_transactions(12, "", "", VERDICT_VIOLATED);
}

Test (final_reads, miss_nothing_if_all_transactions_only_read) {
    expect_transactions(2, "reads = '100%'", "", VERDICT_HOLDS);
}

#define CHAOS_CRASH(stable) "chaos { crash = { every = '60ms', down = '1ms', " stable " } }"

Test (final_reads, miss_what_a_crash_of_chaos_has_lost) {
    expect_transactions(-1, "", CHAOS_CRASH(""), VERDICT_HOLDS);
    expect_transactions(-1, "", CHAOS_CRASH("stable = 'unsynced lost'"), VERDICT_VIOLATED);
}

/* The answer to each final read takes 600 ms. `code`: the Lua code that gives it. */
static outcome read_slowly(const char *code)
{
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', provides = 'db', promises = { 'serializable' },\n"
        "  requests = { TXN = { values = list(8, 0) } },\n"
        "  indications = { TXN_OK = { values = list(200, 0) }, TXN_ABORTED = {} },\n"
        "  answers = { TXN = { 'TXN_OK', 'TXN_ABORTED' } },\n"
        "  state = { log = list(300, { key = 0, value = 0 }), out = list(200, 0), size = 0 },\n"
        "  on_timer = { t = function(me) %s end },\n"
        "  on_request = { TXN = function(me, m) local out = {}\n"
        "    for i = 1, #m.values, 2 do local key, value = m.values[i], m.values[i + 1]\n"
        "      if value ~= 0 then me.log:add { key = key, value = value } else\n"
        "        local length = #out + 1 out[length] = 0\n"
        "        for _, e in ipairs(me.log) do\n"
        "          if e.key == key then out[#out + 1] = e.value end end\n"
        "        out[length] = #out - length end end\n"
        "    if me:clock() < 5000 * ms then me:indicate('TXN_OK', { values = out })\n"
        "    else me.out, me.size = out, #m.values me:arm('t', '600ms') end end } }\n"
        "return scenario { nodes = 1, run = a {}, settle = '1s',\n"
        "  workload = request_clients { think = '1ms', requests = 30 } }",
        code);
    outcome o = perform(text, 1, NULL);
    g_free(text);
    return o;
}

Test (final_reads, read_one_list_each_and_have_settle_for_each_answer) {
    outcome o = read_slowly("assert(me.size == 2) me:indicate('TXN_OK', { values = me.out })");
    cr_expect_eq(o.result->status, RUN_DONE);
    cr_expect_eq(verdict_of(&o, "every_request_answered")->finding.verdict, VERDICT_HOLDS);
    cr_expect(o.result->remarks == NULL || !strstr(o.result->remarks, "missing_reads"));
    outcome_clear(&o);
}

Test (final_reads, that_are_aborted_get_a_remark) {
    outcome o = read_slowly("me:indicate('TXN_ABORTED')");
    cr_expect(o.result->remarks && strstr(o.result->remarks, "missing_reads"));
    outcome_clear(&o);
}

/* Node 0 acknowledges its change after the `duration`, and sends it 20 ms later, if at all. */
Test (final_reads, follow_an_answer_that_comes_after_the_duration) {
    static const int answers_ms[] = {1090, 1102,
                                     1500}; /* before, during and after the first read */
    for (size_t i = 0; i < 2 * G_N_ELEMENTS(answers_ms); i++) {
        const bool sends = i % 2 == 0;
        char *text = g_strdup_printf(
            "local a = algorithm { name = 'a', promises = { 'every_value_read' },\n"
            "  requests = { INSERT = { value = 0 }, READ = {} }, messages = { M = { value = 0 } "
            "},\n"
            "  indications = { INSERT_OK = {}, READ_OK = { value = list(2, 0) } },\n"
            "  answers = { INSERT = 'INSERT_OK', READ = 'READ_OK' },\n"
            "  state = { own = 0, all = list(2, 0) },\n"
            "  on_request = { READ = function(me) me:arm('read', '5ms') end,\n"
            "    INSERT = function(me, m) me.own = m.value\n"
            "      me:arm('work', (me.id == 0 and %d or 1) * ms) end },\n"
            "  on_timer = { read = function(me) me:indicate('READ_OK', { value = me.all }) end,\n"
            "    work = function(me) me.all:add(me.own) me:indicate('INSERT_OK')\n"
            "      if %s then me:arm('send', '20ms') end end,\n"
            "    send = function(me) me:broadcast('M', { value = me.own }) end },\n"
            "  on_message = { M = function(me, m) me.all:add(m.value) end } }\n"
            "return scenario { nodes = 2, run = a {}, duration = '1s',\n"
            "  workload = request_clients { requests = 1, final_read = '100ms' } }",
            answers_ms[i / 2], sends ? "true" : "me.id == 1");
        outcome o = perform(text, 1, NULL);
        const finding *f = &verdict_of(&o, "every_value_read")->finding;
        cr_expect_eq(f->verdict, sends ? VERDICT_HOLDS : VERDICT_VIOLATED, "%zu: %s", i, f->reason);
        outcome_clear(&o);
        g_free(text);
    }
}

/* Node 0 needs 1.2 s for an addition, and sends it 20 ms after the acknowledgement. A read takes
 * 1 ms. */
static outcome perform_slow_addition(const char *clients, const char *requests)
{
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', promises = { 'exact_sum' },\n"
        "  requests = { ADD = { value = 0 }, READ = {} }, messages = { M = { value = 0 } },\n"
        "  indications = { ADD_OK = {}, READ_OK = { value = 0 } },\n"
        "  answers = { ADD = 'ADD_OK', READ = 'READ_OK' }, state = { own = 0, sum = 0 },\n"
        "  on_request = { READ = function(me) me:arm('read', '1ms') end,\n"
        "    ADD = function(me, m) me.own = m.value\n"
        "      me:arm('work', me.id == 0 and '1200ms' or '100ms') end },\n"
        "  on_timer = { read = function(me) me:indicate('READ_OK', { value = me.sum }) end,\n"
        "    work = function(me) me.sum = me.sum + me.own me:indicate('ADD_OK')\n"
        "      me:arm('send', '20ms') end,\n"
        "    send = function(me) me:broadcast('M', { value = me.own }) end },\n"
        "  on_message = { M = function(me, m) me.sum = me.sum + m.value end } }\n"
        "return scenario { nodes = 2, run = a {}, duration = '1s', faults = { %s },\n"
        "  workload = request_clients { %s } }",
        requests, clients);
    outcome o = perform(text, 1, NULL);
    g_free(text);
    return o;
}

Test (final_reads, follow_the_answer_to_a_request_of_a_fault) {
    outcome o = perform_slow_addition("clients = { 1 }, think = '600ms', final_read = '210ms'",
                                      "at(0, request(0, 'ADD', { value = 7 }))");
    const finding *f = &verdict_of(&o, "exact_sum")->finding;
    cr_expect_eq(f->verdict, VERDICT_HOLDS, "%s", f->reason);
    outcome_clear(&o);
}

Test (final_reads, have_no_response_time_even_before_the_last_answer) {
    outcome o = perform_slow_addition("requests = 1, final_read = '100ms'", "");
    const histogram *times = o.result->metrics->response;
    cr_expect_eq(histogram_count(times), 2);
    cr_expect_eq(histogram_mean(times), 650000000);
    outcome_clear(&o);
}

Test (final_reads, are_not_blamed_for_an_earlier_read_without_an_answer) {
    outcome o = perform_slow_addition("clients = { 1 }, requests = 1",
                                      "at(0, request(1, 'READ'), request(1, 'READ'))");
    const finding *f = &verdict_of(&o, "every_request_answered")->finding;
    cr_expect_eq(f->verdict, VERDICT_VIOLATED);
    cr_expect(strstr(f->reason, "only 2 of its 3 requests READ since 0"), "%s", f->reason);
    outcome_clear(&o);
}

/* Each node knows only its own additions. */
static bool has_paused_client(const char *pause, verdict expected)
{
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', provides = 's', promises = { 'exact_sum' },\n"
        "  requests = { ADD = { value = 0 }, READ = {} },\n"
        "  indications = { ADD_OK = {}, READ_OK = { value = 0 } }, state = { sum = 0 },\n"
        "  answers = { ADD = 'ADD_OK', READ = 'READ_OK' }, on_request = {\n"
        "    ADD = function(me, m) me.sum = me.sum + m.value me:indicate('ADD_OK') end,\n"
        "    READ = function(me) me:indicate('READ_OK', { value = me.sum }) end } }\n"
        "return scenario { nodes = 2, run = a {}, faults = { at(0, %s) }, duration = '1s',\n"
        "  workload = request_clients { requests = 5, think = '1ms' } }",
        pause);
    outcome o = perform(text, 1, NULL);
    const bool has = o.result->remarks && strstr(o.result->remarks, "paused_client");
    cr_expect_eq(verdict_of(&o, "exact_sum")->finding.verdict, expected, "%s", pause);
    outcome_clear(&o);
    g_free(text);
    return has;
}

Test (final_reads, that_a_lasting_pause_prevents_get_a_remark) {
    cr_expect(has_paused_client("pause(1)", VERDICT_HOLDS));
    cr_expect(has_paused_client("pause(0)", VERDICT_HOLDS));
    cr_expect_not(has_paused_client("crash(1)", VERDICT_HOLDS));
    cr_expect_not(has_paused_client("pause(1, { lasts = '2s' })", VERDICT_VIOLATED));
}

Test (final_reads, of_a_counter_that_has_overflowed_are_inconclusive) {
    expect_sum("faults = { at(0, request(0, 'ADD', { value = math.maxinteger })) }",
               VERDICT_INCONCLUSIVE);
    expect_sum("faults = { at(0, request(0, 'ADD', { value = 1 << 62 })) }", VERDICT_HOLDS);
}

/* A poll returns one message, and the client of node 1 is slow. `poll`: what this node does first.
 * COMMITTED_OK has no list. */
static outcome poll_streams(const char *poll, const char *keys)
{
    char *text = g_strdup_printf(
        "local v = { values = list(8, 0) }\n"
        "local a = algorithm { name = 'a', provides = 's', promises = { 'polls_catch_up' },\n"
        "  requests = { SEND = { stream = 0, value = 0 }, POLL = v, COMMIT = v, COMMITTED = {} },\n"
        "  indications = { SEND_OK = { value = 0 }, POLL_OK = v, POLL_UNCERTAIN = {},\n"
        "    COMMIT_OK = {}, COMMITTED_OK = {} },\n"
        "  answers = { SEND = 'SEND_OK', POLL = { 'POLL_OK', 'POLL_UNCERTAIN' },\n"
        "    COMMIT = 'COMMIT_OK', COMMITTED = 'COMMITTED_OK' },\n"
        "  messages = { E = { s = 0, v = 0 } }, state = { log = list(20, { s = 0, v = 0 }) },\n"
        "  on_message = { E = function(me, m) me.log:add { s = m.s, v = m.v } end },\n"
        "  on_request = { COMMIT = function(me) me:indicate('COMMIT_OK') end,\n"
        "    COMMITTED = function(me) me:indicate('COMMITTED_OK') end,\n"
        "    SEND = function(me, m) me:send(all(), 'E', { s = m.stream, v = m.value })\n"
        "      me:indicate('SEND_OK', { value = #me.log + 1 }) end,\n"
        "    POLL = function(me, m) if me.id == 1 then %s end\n"
        "      for i, e in ipairs(me.log) do if i >= m.values[e.s + 1] then\n"
        "        return me:indicate('POLL_OK', { values = { e.s, i, e.v } }) end end\n"
        "      me:indicate('POLL_OK') end } }\n"
        "return scenario { nodes = 2, run = a {}, %s workload = request_clients { requests = 5,\n"
        "  think = '5ms', except = { [1] = { think = '1s' } } } }",
        poll, keys);
    outcome o = perform(text, 1, NULL);
    g_free(text);
    return o;
}

Test (final_reads, of_streams_must_be_complete_on_all_nodes) {
    outcome whole = poll_streams("", ""), cut = poll_streams("", "settle = '2s',");
    cr_expect_eq(whole.result->exit_status, 0);
    cr_expect_not(verdict_of(&whole, "polls_catch_up")->finding.is_empty);
    cr_expect_eq(verdict_of(&cut, "polls_catch_up")->finding.verdict, VERDICT_INCONCLUSIVE);
    outcome_clear(&whole);
    outcome_clear(&cut);
}

Test (final_reads, of_streams_that_are_uncertain_are_a_weak_test) {
    outcome o = poll_streams("return me:indicate('POLL_UNCERTAIN')", "");
    cr_expect(o.result->remarks && strstr(o.result->remarks, "1 final read ended without"));
    outcome_clear(&o);
}

Test (final_reads, that_miss_a_change_name_a_clock_that_was_set_back_for_long) {
    expect_reads("exact_sum", 1, "faults = { at('9us', step_clock(1, '-60s')) }", VERDICT_VIOLATED,
                 "the clock of node 1 was set back by 60.0 s at 9.00 ");
    expect_reads("exact_sum", 1,
                 "faults = { at('9us', step_clock(2, '-1s'), step_clock(1, '-9s'), "
                 "step_clock(0, '90s')) }",
                 VERDICT_VIOLATED, "the clock of node 1 was set back by 9.00 s");
}

/* Each node tells its part of a counter to all others once a second, if `gossips`. */
#define G_COUNTER(gossips, keys)                                                                   \
    "local a = algorithm { name = 'a', provides = 's', promises = { 'exact_sum' }, "               \
    "requests = { ADD = { value = 0 }, READ = {} }, state = { part = per_node(0) }, "              \
    "indications = { ADD_OK = {}, READ_OK = { value = 0 } }, messages = { G = { value = 0 } }, "   \
    "answers = { ADD = 'ADD_OK', READ = 'READ_OK' }, "                                             \
    "on_boot = function(me) me:arm('t', '1s') end, on_request = { "                                \
    "ADD = function(me, m) me.part[me.id] = me.part[me.id] + m.value me:indicate('ADD_OK') end, "  \
    "READ = function(me) local sum = 0 for i = 0, me.nodes - 1 do sum = sum + me.part[i] end "     \
    "me:indicate('READ_OK', { value = sum }) end }, "                                              \
    "on_message = { G = function(me, m) me.part[m.from] = m.value end }, "                         \
    "on_timer = { t = function(me) me:arm('t', '1s') "                                             \
    "if " gossips " then me:broadcast('G', { value = me.part[me.id] }) end end } } "               \
    "return scenario { run = a {}, workload = request_clients { requests = 4, think = '400ms' "    \
    "}, " keys " }"

static void expect_gossip(const char *text, verdict expected)
{
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, "exact_sum")->finding;
    cr_expect_eq(f->verdict, expected, "%s: %s", text, f->reason);
    outcome_clear(&o);
}

Test (final_reads, do_not_blame_gossip_whose_timer_has_waited_at_a_busy_node) {
    expect_gossip(G_COUNTER("true", "nodes = 12, service_time = '500ms'"), VERDICT_INCONCLUSIVE);
    expect_gossip(G_COUNTER("true", "nodes = 12, service_time = '50ms'"), VERDICT_HOLDS);
    expect_gossip(G_COUNTER("me.id > 0", "nodes = 12, service_time = '50ms'"), VERDICT_VIOLATED);
}

/* A node tells its part 100 ms after a change. `read`: the answer to READ. */
#define SYNCED_COUNTER(read, wait, keys)                                                           \
    "local a = algorithm { name = 'a', provides = 's', promises = { 'exact_sum' }, "               \
    "requests = { ADD = { value = 0 }, READ = {} }, stable = { part = per_node(0) }, "             \
    "indications = { ADD_OK = {}, READ_OK = { value = 0 }, READ_UNCERTAIN = {} }, "                \
    "messages = { G = { value = 0 } }, "                                                           \
    "answers = { ADD = 'ADD_OK', READ = { 'READ_OK', 'READ_UNCERTAIN' } }, on_request = { "        \
    "ADD = function(me, m) me.part[me.id] = me.part[me.id] + m.value me:sync() "                   \
    "me:arm('t', '100ms') me:indicate('ADD_OK') end, "                                             \
    "READ = function(me) me:indicate(" read ") end }, "                                            \
    "on_message = { G = function(me, m) me.part[m.from] = m.value end }, "                         \
    "on_timer = { t = function(me) me:broadcast('G', { value = me.part[me.id] }) end } } "         \
    "return scenario { nodes = 2, run = a {}, "                                                    \
    "workload = request_clients { requests = 5, think = '10ms', final_read = '" wait "' }, " keys  \
    " }"
#define SUM "'READ_OK', { value = me.part[0] + me.part[1] }"
#define SLOW_DISK "faults = { at(0, disk(1, { slow = '2s' })) }"

Test (final_reads, do_not_blame_gossip_whose_timer_waits_for_a_slow_disk) {
    expect_gossip(SYNCED_COUNTER(SUM, "1s", SLOW_DISK), VERDICT_INCONCLUSIVE);
    expect_gossip(SYNCED_COUNTER(SUM, "9s", SLOW_DISK), VERDICT_HOLDS);
    expect_gossip(SYNCED_COUNTER("'READ_OK', { value = me.part[0] }", "9s", SLOW_DISK),
                  VERDICT_VIOLATED);
}

Test (final_reads, that_are_all_uncertain_get_a_remark) {
    outcome o = perform(SYNCED_COUNTER("'READ_UNCERTAIN'", "1s", ""), 1, NULL);
    cr_expect(strstr(o.result->remarks, "2 final reads ended without a result"), "%s",
              o.result->remarks);
    outcome_clear(&o);
}

Test (final_reads, are_judged_beside_an_idle_server) {
    expect_gossip(G_COUNTER("false", "nodes = 3, processes = { process(0, function(p) p:serve() "
                                     "while true do p:sleep('100ms') end end) }"),
                  VERDICT_VIOLATED);
}
