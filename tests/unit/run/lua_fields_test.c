/* Fields of algorithms in Lua that are nested, or copied and compared between two declarations. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

/* `body` is the function on_boot of node 0. `expected` is a part of the error that ends the run;
 * NULL: there is none. */
static void boot(const char *declarations, const char *body, const char *expected)
{
    char *text = g_strdup_printf(
        "return scenario { nodes = 3, duration = '1s', run = algorithm { name = 'a', %s,\n"
        "on_boot = function(me) if me.id == 0 then %s end end } {} }",
        declarations, body);
    outcome o = perform(text, 1, NULL);
    const char *found = o.result->explanation;
    cr_expect(expected ? found && strstr(found, expected) : found == NULL, "%s: %s", body,
              found ? found : "no error");
    outcome_clear(&o);
    g_free(text);
}

Test (lua_fields, a_list_within_a_copied_value_must_fit) {
    const char *state = "state = { a = { v = list(9, 0) }, b = { v = list(2, 0) } }";
    boot(state, "me.a.v = { 1, 2 } me.b = me.a assert(me.b.v[2] == 2)", NULL);
    boot(state, "me.a.v = { 1, 2, 3 } me.b = me.a", "v is full: it has room for 2 entries");
}

Test (lua_fields, members_that_a_copy_lacks_get_their_defaults_at_any_depth) {
    boot("state = { a = list(2, { x = 0 }), b = list(2, { x = 0, y = 7 }) }",
         "me.b = { { y = 1 } } me.a = { { x = 3 }, { x = 4 } } me.b = me.a "
         "assert(me.b[1].y == 7 and me.b[2].y == 7 and me.b[2].x == 4)",
         NULL);
}

Test (lua_fields, names_are_copied_and_compared_instead_of_their_numbers) {
    const char *state =
        "state = { a = per_node(one_of('x', 'y', 'z')), b = per_node(one_of('y', 'x')) }";
    boot(state, "assert(me.a ~= me.b) me.b = me.a assert(me.b[2] == 'x' and me.a == me.b)", NULL);
    boot(state, "me.a[1] = 'z' me.b = me.a", "b is \"z\", but must be one of");
}

Test (lua_fields, equality_is_symmetric_and_agrees_with_that_of_the_entries) {
    boot("state = { a = { x = 0 }, b = { x = 0, y = 1 } }", "assert(me.a ~= me.b and me.b ~= me.a)",
         NULL);
    boot("state = { a = list(2, 0), b = list(2, nobody) }",
         "me.a:add(1) me.b:add(1) assert(me.a == me.b)", NULL);
}

Test (lua_fields, a_message_in_a_list_of_another_message_keeps_its_sender) {
    boot("messages = { M = { x = 0 }, ALL = { v = list(2, 'M') } }, state = { kept = list(2, 'M') "
         "}, "
         "on_message = { M = function() end, ALL = function(me, m) me.kept:add(m.v[1]) "
         "error('from ' .. me.kept[1].from) end }",
         "me:send(1, 'ALL', { v = { { from = 2 } } })", "from 2");
}

Test (lua_fields, find_compares_nested_values) {
    boot("state = { a = list(3, per_node(0)) }",
         "me.a = { { 4 }, { 5 } } assert(select(2, me.a:find { 5 }) == 2 and not me.a:find { 6 })",
         NULL);
    boot("state = { a = list(3, { x = 0, seen = per_node(0) }) }",
         "me.a = { { x = 1 }, { x = 2, seen = { 5 } } } assert(me.a:find { seen = { 5 } }.x == 2)",
         NULL);
    boot("state = { a = list(3, { term = 0 }) }", "me.a:find { tern = 1 }", "did you mean 'term'?");
}

Test (lua_fields, count_counts_node_0_but_not_nobody) {
    boot("state = { a = per_node(nobody) }", "me.a[1] = 0 assert(me.a:count() == 1)", NULL);
    boot("state = { a = per_node({ x = 1 }) }", "me.a:count()", "count() needs a function");
}

Test (lua_fields, a_large_number_in_a_list_of_receivers_is_no_node) {
    boot("messages = { M = 'm' }, on_message = { M = function() end }, state = { a = list(1, 0) }",
         "me.a:add((1 << 32) + 1) me:send(me.a, 'M')", "contains an unknown node");
}

Test (lua_fields, a_list_with_room_for_one_entry_is_a_list_for_observers) {
    char *trace =
        trace_of("on('M', function(e) assert(#e.body.v == 0) end)\n"
                 "property('p', 'p', function(run) assert(run.nodes[0].v[1] == 4) end)\n"
                 "return scenario { nodes = 2, duration = '1s', run = algorithm { name = 'a',\n"
                 "messages = { M = { v = list(1, 0) } }, state = { v = list(1, 0) },\n"
                 "on_boot = function(me) me.v:add(4) me:broadcast('M') end,\n"
                 "on_message = { M = function() end } } {} }",
                 TRACE_TEXT, 0);
    cr_expect_not_null(strstr(trace, "v=[]"), "%s", trace);
    free(trace);
}

Test (lua_fields, observers_see_the_defaults_before_on_boot_and_after_the_loss_of_a_disk) {
    outcome o = perform(
        "property('defaults', 'p', function(run) for i, n in pairs(run.nodes) do\n"
        "  if n.vote ~= nobody or n.up and n.money ~= 100 then return 'zero at ' .. i end\n"
        "end end, { at = 'boot' })\n"
        "property('kept', 'p', function(run) local n = run.nodes\n"
        "  if n[0].term ~= 0 or n[1].term ~= 1 or n[2].term ~= 1 then return 'wrong' end end)\n"
        "on('boot', function(e) assert(state(2, 'vote') == nobody) end)\n"
        "on('boot', function(e) assert(state(e.node, 'up') and state(2, 'up') == false) end)\n"
        "return scenario { nodes = 3, late = { 2 }, duration = '1s', run = algorithm {\n"
        "  name = 'a', state = { money = 100 }, stable = { vote = nobody, term = 1 },\n"
        "  on_boot = function(me) me.term = 0 end } {}, faults = {\n"
        "  at('1ms', crash(0, { stable = 'lost', lasts = '1ms' })),\n"
        "  at('5ms', crash(0), crash(1, { stable = 'lost' })) } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "defaults")->finding.verdict, VERDICT_HOLDS);
    cr_expect_eq(verdict_of(&o, "kept")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}

Test (lua_fields, parts_of_lists_are_compared_by_their_values) {
    boot("state = { a = list(4, { x = 0 }), b = list(4, { x = 0 }), c = list(4, 0) }",
         "me.a = { { x = 1 }, { x = 2 } } me.b = { { x = 1 }, { x = 3 } } me.c = { 1, 2 } "
         "assert(me.a:sub(1, 1) == me.b:sub(1, 1)) assert(me.a:sub(1, 2) ~= me.b:sub(1, 2)) "
         "assert(me.a:sub(1, 1) ~= me.a:sub(1, 2)) assert(me.c:sub(1, 2) == { 1, 2 })",
         NULL);
    boot("state = { a = list(4, 0) }",
         "local x, y = me.a:sub(1, 0), {} x[1], y[1] = x, y assert(x == y)", "nested too deeply");
}

Test (lua_fields, a_property_compares_fields_by_their_values) {
    outcome o = perform(
        "local a = algorithm { name = 'a', state = { log = list(4, 0), at = per_node(0 * ms) },\n"
        "  on_boot = function(me) me.log:add(me.id // 2) me.at[0] = me.id // 2 * ms end }\n"
        "property('same', 'only nodes 0 and 1 are equal', function(run)\n"
        "  local x, y, z = run.nodes[0], run.nodes[1], run.nodes[2]\n"
        "  if x.log ~= y.log or x.at ~= y.at or x.log ~= { 0 } then return 'different' end\n"
        "  if x.log == z.log or x.at == z.at or x.log == {} then return 'equal' end\n"
        "end)\n"
        "return scenario { nodes = 3, run = a {}, duration = '1s' }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "same")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}

Test (lua_fields, copies_of_records_are_equal_to_tables_with_their_values) {
    boot("state = { a = list(2, { x = 0 }) }",
         "me.a:add { x = 1 } assert(me.a:sub(1) == { { x = 1 } } and { { x = 2 } } ~= me.a:sub(1))",
         NULL);
}

/* `body` is the function of two properties; a and b are the nodes 0 and 1, each of which has made
 * `count` indications OUT. `expected`: as for boot(). */
static void watch(int count, const char *body, const char *expected)
{
    char *text = g_strdup_printf(
        "local function f(run) local a, b = run.nodes[0], run.nodes[1] %s end\n"
        "property('p', 'p', f) property('q', 'q', f)\n"
        "return scenario { nodes = 2, duration = '1s', run = algorithm { name = 'a',\n"
        "provides = 'own', indications = { OUT = { l = list(2, 0), v = per_node(1) },\n"
        "  OTHER = { value = 0 } }, stable = { disk = list(2, 0) },\n"
        "state = { log = list(60, 0), n = per_node(0), who = per_node(nobody),\n"
        "  ok = per_node(false), phase = per_node(one_of('x', 'y')) },\n"
        "on_boot = function(me) me.log = { 1 + me.id, 2 - me.id }\n"
        "  me.n[0], me.who[1], me.ok[0] = me.id, 0, me.id == 1\n"
        "  for i = 1, %d do me:indicate('OUT', { l = { 2, 1 } }) end end } {} }",
        body, count);
    outcome o = perform(text, 1, NULL);
    const char *found = o.result->explanation;
    cr_expect(expected ? found && strstr(found, expected) : found == NULL, "%s: %s", body,
              found ? found : "no error");
    outcome_clear(&o);
    g_free(text);
}

Test (lua_fields, a_change_of_a_field_lasts_for_one_call_of_a_property) {
    watch(1,
          "assert(a.log ~= b.log) table.sort(b.log) assert(a.log == b['a.log'] and #b.disk == 0)",
          NULL);
    watch(1, "table.sort(run.OUT[1].l) assert(run.history[1].l[1] == 1 and run.OUT[2].l[1] == 2)",
          NULL);
    watch(1, "assert(rawequal(a.log, a.log) and not rawequal(a.log, b.log))", NULL);
}

Test (lua_fields, copies_that_are_too_many_to_keep_can_be_read_but_not_changed) {
    watch(4100,
          "local e for _, each in ipairs(run.OUT) do e = each assert(#e.l == #e.v) end "
          "assert(e.v:count() == 2 and e.v <= e.v and e.l:find(1) and e.l:sub(1) == e.l) "
          "assert(tostring(e.v) == '{1, 1}') table.sort(e.l)",
          "further ones cannot be changed");
}

Test (lua_fields, different_values_have_different_texts) {
    watch(0, "assert(tostring(b.log) .. tostring(b.who) == '{2, 1}{nobody, 0}')", NULL);
    watch(0, "a.log[1] = a.log tostring(a.log)", "overflow");
    boot("state = { a = list(2, { x = 0, y = false }) }",
         "me.a:add {} assert(tostring(me.a:sub(1)) == '{{x = 0, y = false}}')", NULL);
    boot("state = { a = list(60, 0) }",
         "for i = 1, 60 do me.a:add(i) end assert(tostring(me.a):find('59, 60}'))", NULL);
}

Test (lua_fields, a_property_has_the_methods_that_only_read) {
    watch(0,
          "assert(a.n:count() == 0 and b.n:count() == 1 and a.who:count() == 1) "
          "assert(b.ok:count() == 1 and a.phase:count(function(p) return p == 'x' end) == 2) "
          "assert(a.n <= b.n and not (b.n <= a.n) and a.ok <= b.ok and not (b.ok <= a.ok)) "
          "assert(select(2, b.log:find(1)) == 2 and not b.log:find(3)) "
          "assert(a.log:sub(2) == b.log:sub(1, 1) and #a.log:sub(5) == 0)",
          NULL);
    watch(0, "a.phase:count()", "needs a function");
    watch(0, "a.log:find('1')", "must be a number");
    watch(0, "a.log.find(1)", "as in node.log:find(3)");
    watch(0, "a.log:add(1)", "table.insert()");
}

Test (lua_fields, only_a_copy_of_the_neighbours_can_be_changed) {
    boot("state = {}", "table.remove(me.neighbours, 1)", "changes me.neighbours");
    boot("state = {}", "me.neighbours[1] = 2", "changes me.neighbours");
    boot("state = { a = list(2, 0) }",
         "table.remove(me.neighbours:sub(1)) me.a = me.neighbours me.a = me.neighbours:sub(3)",
         NULL);
}

Test (lua_fields, a_field_of_another_operation_is_nil_only_for_readers_of_the_history) {
    watch(1, "assert(run.OUT[1].value == run.OUT[2].value)",
          "OUT has no field \"value\"; it has l");
    watch(1, "assert(run.history[1].value == nil)", NULL);
}

Test (lua_fields, find_takes_a_record_unless_the_sender_makes_it_ambiguous) {
    const char *state = "state = { a = list(2, { x = 0, y = 0 }), b = { x = 2, z = 0 },"
                        "c = list(2, { x = 0, from = nobody }) }";
    boot(state, "me.a = { { x = 1 }, { x = 2, y = 5 } } assert(me.a:find(me.b).y == 5)", NULL);
    boot(state, "me.c:find(me.b)", "name the fields");
}

Test (lua_fields, errors_say_what_to_write_instead) {
    boot("state = { a = list(2, 0) }", "me.a:find(print)", "write a loop");
    boot("state = {}", "print(me.from)", "write m.from");
    watch(0, "print(run.OUT > 0)", "#run.history > 0");
}

Test (lua_fields, a_change_of_one_entry_leaves_references_to_others_valid) {
    const char *state =
        "state = { log = list(4, { v = per_node(0) }), rows = per_node(per_node(0)) }";
#define HOLDS_SECOND "me.log = { {}, { v = { 7 } }, {} } local v = me.log[2].v "
    boot(state, HOLDS_SECOND "me.log[1] = {} me.log:remove(3) assert(v[1] == 7)", NULL);
    boot(state, HOLDS_SECOND "me.log[3].v = {} table.remove(me.log) assert(v[1] == 7)", NULL);
    boot(state, HOLDS_SECOND "me.log:remove(1) v[1] = 1", "has moved");
    boot(state, HOLDS_SECOND "me.log = {} v[1] = 1", "has moved");
    boot(state, HOLDS_SECOND "me.log[2].v = {} v[1] = 1", "v was replaced");
    boot(state, "local mine = me.rows[1] me.rows[0] = {} mine[1] = 1", NULL);
    boot(state, "local mine = me.rows[1] me.rows[1] = {} mine[1] = 1", "was replaced");
}

Test (lua_fields, a_random_choice_leaves_no_entry_out) {
    boot("state = {}", "me:random(table.pack(1, 2))", NULL);
    boot("state = {}", "me:random({ [0] = 1, 2 })", "has other keys than 1, 2");
    boot("state = { v = per_node(0) }", "me:random(me.v)", "is a per_node(), but must be a list");
}
