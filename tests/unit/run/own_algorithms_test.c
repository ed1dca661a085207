/* Algorithms in Lua with faults, properties and callbacks that are rarely used together. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

static void expect_notes(const char *text, const char *expected)
{
    char *found = notes_of(text, 0, false);
    cr_expect_str_eq(found, expected);
    g_free(found);
}

static void expect_holds(const char *text, const char *name)
{
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, name)->finding;
    cr_expect_eq(f->verdict, VERDICT_HOLDS, "%s", f->reason);
    outcome_clear(&o);
}

#define NOTER                                                                                      \
    "local a = algorithm { name = 'a', provides = 'notes', requests = { GO = { n = 0 } },\n"       \
    "  stable = { last = 0 }, messages = { M = { all = per_node(0), some = list(2, 0) } },\n"      \
    "  on_boot = function(me) if me.last > 0 then me:note('kept') end end,\n"                      \
    "  on_request = { GO = function(me, m) me:note(tostring(m.n)) me.last = m.n\n"                 \
    "    me:send(1, 'M', { all = { [0] = 5, 6 }, some = { 7 } }) end },\n"                         \
    "  on_message = { M = function() end } }\n"                                                    \
    "local function go(n) return request(0, 'GO', { n = n }) end\n"

Test (own_algorithms, a_request_does_not_overtake_one_that_waits_at_a_slow_node) {
    expect_notes(NOTER "return scenario { nodes = 2, run = a {}, duration = '1s',\n"
                       "service_time = '5ms', faults = { at('1ms', pause(0, { lasts = '2ms' })),\n"
                       "  at('2ms', go(1)), at('4ms', go(2)) } }",
                 "1;2;");
}

Test (own_algorithms, a_crash_after_sends_can_lose_the_stable_storage) {
    expect_notes(NOTER
                 "return scenario { nodes = 2, run = a {}, duration = '1s', faults = {\n"
                 "  at('1ms', crash(0, { after_sends = 0, stable = 'lost', lasts = '1ms' })),\n"
                 "  at('2ms', go(1)) } }",
                 "1;");
}

Test (own_algorithms, a_callback_sees_nodes_from_0_and_lists_from_1) {
    expect_notes(NOTER "on('M', function(e) if e.body.all[0] == 5 and e.body.some[1] == 7 and\n"
                       "  e.at < 3 * ms then act(go(2)) end end)\n"
                       "return scenario { nodes = 2, run = a {}, duration = '1s',\n"
                       "  faults = { at('1ms', go(1)) } }",
                 "1;2;");
}

#define ONE_NODE "\nreturn scenario { nodes = 1, run = a {}, duration = '1s' }"

Test (own_algorithms, handlers_are_those_at_the_call_of_algorithm) {
    expect_notes("local timers = { t = function(me) me:note('first') end }\n"
                 "local a = algorithm { name = 'a', on_timer = timers,\n"
                 "  on_boot = function(me) me:arm('t', '1ms') end }\n"
                 "timers.t = function(me) me:note('second') end\n"
                 "local variant = algorithm { name = 'b', on_timer = timers }" ONE_NODE,
                 "first;");
}

Test (own_algorithms, a_function_in_a_table_of_helpers_counts_only_if_it_is_used) {
    expect_notes(
        "local n, own = 0, {} shared = {}\n"
        "for _, t in ipairs { own, shared } do\n"
        "  function t.double(x) return 2 * x end function t.count() n = n + 1 end\n"
        "  function t.global(name) return _G[name] end end\n"
        "on('any', function() n = n + 1 end)\n"
        "property('p', 'x', function() own.double(1) end)\n"
        "local a = algorithm { name = 'a',\n"
        "  on_boot = function(me) me:note('' .. own.double(shared.double(1))) end }" ONE_NODE,
        "4;");
}

Test (own_algorithms, an_entry_of_a_list_can_be_inserted_into_it) {
    expect_notes("local a = algorithm { name = 'a', state = { l = list(3, { v = 0 }) },\n"
                 "  on_boot = function(me) me.l = { { v = 1 }, { v = 2 } }\n"
                 "    table.insert(me.l, 1, me.l[2])\n"
                 "    me:note(me.l[1].v .. me.l[2].v .. me.l[3].v) end }" ONE_NODE,
                 "212;");
}

Test (own_algorithms, table_move_works_with_a_list) {
    expect_notes("local a = algorithm { name = 'a', state = { l = list(3, 0) },\n"
                 "  on_boot = function(me) me.l = { 1, 2, 3 } table.move(me.l, 1, 2, 2)\n"
                 "    me:note(table.concat(me.l)) end }" ONE_NODE,
                 "112;");
}

Test (own_algorithms, the_iterator_of_a_field_continues_after_its_argument) {
    expect_notes(
        "local a = algorithm { name = 'a', state = { l = list(3, 0), r = { x = 1, y = 2 } },\n"
        "  on_boot = function(me) me.l = { 5, 6 }\n"
        "    local f, l = pairs(me.l) me:note(select(2, f(l, 1)) .. select(2, f(l)))\n"
        "    local g, r = pairs(me.r) me:note(g(r, 'x') .. tostring(pcall(g))) end }" ONE_NODE,
        "65;yfalse;");
}

Test (own_algorithms, a_list_and_a_record_can_have_methods) {
    expect_notes(NOTER
                 "local Class = { push = table.insert } Class.__index = Class\n"
                 "local faults = setmetatable({}, Class) faults:push(at('1ms', go(1)))\n"
                 "return scenario { nodes = 2, run = a {}, duration = '1s', faults = faults }",
                 "1;");
}

Test (own_algorithms, a_key_called_at_can_have_a_text) {
    expect_notes("local plan = { at = '5ms' }\n"
                 "local a = algorithm { name = 'a',\n"
                 "  on_boot = function(me) me:note(tostring(plan.at == '5ms')) end }" ONE_NODE,
                 "true;");
}

Test (own_algorithms, state_gives_the_same_values_as_run_nodes) {
    expect_holds(
        "local function make(name, n) return algorithm { name = name, provides = name,\n"
        "  state = { l = list(2, 0), w = nobody },\n"
        "  on_boot = function(me) me.l = { n, 9 } end } {} end\n"
        "property('same', 'x', function(run)\n"
        "  assert(state(0, 'a.l', 1) == 1 and state(0, 'b.l', 1) == 2)\n"
        "  assert(run.nodes[0]['a.l'][1] == 1 and state(0, 'a.l', 2) == 9)\n"
        "  assert(state(0, 'a.w') == nobody) end)\n"
        "return scenario { nodes = 1, run = { make('a', 1), make('b', 2) }, duration = '1s' }",
        "same");
}

Test (own_algorithms, a_property_is_not_called_at_operations_between_components) {
    expect_holds("local function layer(name, uses, go) return algorithm { name = name,\n"
                 "  provides = name, uses = uses, requests = { GO = {} },\n"
                 "  on_request = { GO = go } } end\n"
                 "local low = layer('low', nil, function() end)\n"
                 "local top = layer('top', { 'low' }, function(me) me:request('low', 'GO') end)\n"
                 "local calls = 0\n"
                 "property('once', 'x', function(run) calls = calls + 1\n"
                 "  if calls > #run.GO + 1 then return 'too often' end end, { at = 'GO' })\n"
                 "return scenario { nodes = 1, run = top { low = low {} }, duration = '1s',\n"
                 "  faults = { at('1ms', request(0, 'GO')) } }",
                 "once");
}

Test (own_algorithms, a_register_of_nodes_is_nobody_at_first) {
    expect_holds("local a = algorithm { name = 'a', provides = 'register',\n"
                 "  promises = { 'atomic_register' },\n"
                 "  requests = { READ = {}, WRITE = { value = nobody } },\n"
                 "  indications = { READ_OK = { value = nobody }, WRITE_OK = {} },\n"
                 "  on_request = { READ = function(me) me:indicate('READ_OK') end,\n"
                 "    WRITE = function() end } }\n"
                 "return scenario { nodes = 2, run = a {}, duration = '1s',\n"
                 "  faults = { at('1ms', request(0, 'READ')) } }",
                 "atomic_register");
}

Test (own_algorithms, a_process_asks_the_own_algorithm_wherever_a_memory_stands_in_run) {
    static const char *const runs[] = {"a {}, memory.write_update {}",
                                       "memory.write_update {}, a {}"};
    for (size_t i = 0; i < G_N_ELEMENTS(runs); i++) {
        char *text = g_strdup_printf(
            "local a = algorithm { name = 'a', requests = { READ = {} }, "
            "indications = { HAS = { value = 0 } }, answers = { READ = 'HAS' }, "
            "on_request = { READ = function(me) me:indicate('HAS', { value = 99 }) end } } "
            "return scenario { nodes = 2, run = { %s }, processes = { process(0, function(p) "
            "p:note('sum ' .. p:ask('READ').value + p:read(0)) end) } }",
            runs[i]);
        char *trace = trace_of(text, TRACE_TEXT, 0);
        cr_expect(strstr(trace, "sum 99"), "%s", trace);
        free(trace);
        g_free(text);
    }
}

/* In a, node 1 is the leader; in b, node 2. */
Test (own_algorithms, a_role_with_the_name_of_a_component_is_that_of_this_component) {
    static const char *const cases[][3] = {{"a.leader", " n1 CRASH", " n2 CRASH"},
                                           {"b.leader", " n2 CRASH", " n1 CRASH"}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf(
            "local function led(name, by) return algorithm { name = name, provides = name, "
            "state = { leader = false }, on_boot = function(me) me.leader = me.id == by end } {} "
            "end "
            "return scenario { nodes = 3, duration = '9ms', run = { led('a', 1), led('b', 2) }, "
            "faults = { at('1ms', crash(role('%s'))) } }",
            cases[i][0]);
        char *trace = trace_of(text, TRACE_TEXT, 0);
        cr_expect(strstr(trace, cases[i][1]) && !strstr(trace, cases[i][2]), "%s", trace);
        free(trace);
        g_free(text);
    }
}

/* Node 1 leads from 1 ms and node 2 from 3 ms; node 1 learns that at 4 ms. */
Test (own_algorithms, an_election_without_a_role_field_has_the_leader_that_it_indicates) {
    static const char text[] =
        "local a = algorithm { name = 'a', provides = 'election', messages = { WON = 'w' }, "
        "on_request = { ELECT = function(me) "
        "  me:indicate('LEADER', { leader = me.id }) me:broadcast('WON') end }, "
        "on_message = { WON = function(me, m) me:indicate('LEADER', { leader = m.from }) end } } "
        "return scenario { nodes = 3, run = a {}, links = { latency = '1ms' }, duration = '9ms', "
        "faults = { at('1ms', elect(1)), at('3ms', elect(2)), "
        "at('5ms', crash(leader(), { lasts = '1ms' })), at('7ms', crash(leader())) } }";
    for (uint64_t restore_after = 0; restore_after < 12; restore_after += 3) {
        outcome o = perform(text, 1, &(run_options){.restore_after = restore_after});
        cr_expect(strstr(o.result->missed_faults, "found no node with the role leader"));
        outcome_clear(&o);
        char *trace = trace_of(text, TRACE_TEXT, restore_after);
        const char *crash = strstr(trace, " n2 CRASH");
        cr_expect(crash && !strstr(crash + 9, "CRASH") && !strstr(trace, " n1 CRASH"), "%s", trace);
        free(trace);
    }
}
