/* Algorithms in Lua with faults, properties and callbacks that are rarely used together. */
#include "test_run.h"

#include <criterion/criterion.h>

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
