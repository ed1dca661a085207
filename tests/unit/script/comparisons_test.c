/* Comparisons that always have the same result are refused, and correct code is not. */
#include "loading.h"

#include <string.h>

/* `expected` is a part of the error; NULL: the scenario is accepted. */
static void check(const char *in_handler, const char *in_property, const char *expected)
{
    char *text = g_strdup_printf(
        "local OUTER, THREE = { list = { 1 }, n = 1 }, 3 GLOBAL = { 1 } NESTED = { lists = { { 1 } "
        "} } "
        "local function near(me) return me.ok end function far(me) return me.ok end "
        "local VARIANT = one_of('idle', 'busy', 'prepared') "
        "local a = algorithm { name = 'a', provides = 'own',\n"
        "indications = { DONE = { value = 0 }, FAILED = { value = false } },\n"
        "messages = { M = { n = 0, ok = false, who = nobody, phase = one_of('one', 'two') } },\n"
        "state = { n = 0, ok = false, who = nobody, since = 0 * ms, log = list(4, 0),\n"
        "  votes = per_node(false), phase = one_of('idle', 'busy'), pair = { x = 0 },\n"
        "  queue = list(2, nobody), logs = per_node(list(2, 0)), counts = per_node(0),\n"
        "  steps = list(2, one_of('commit', 'abort')), marks = list(2, { kind = one_of('a', 'b') "
        "}) },\n"
        "on_message = { M = function(me, m) %s end } }\n"
        "property('p', 'it holds', function(run) %s end)\n"
        "return scenario { nodes = 3, run = a {}, duration = '1s' }",
        in_handler, in_property);
    scenario *s = load_text(text);
    cr_expect(expected ? s == NULL && strstr(load_message, expected) : s != NULL, "%s%s: %s",
              in_handler, in_property, s ? "accepted" : load_message);
    scenario_free(s);
    g_free(text);
}

Test (comparisons, correct_properties_are_accepted) {
    static const char *const bodies[] = {
        "for _, e in ipairs(run.DONE or {}) do print(e) end",
        "local all = run.DONE or { 1 }",
        "if #(run.DONE or {}) == 0 then return 'no' end",
        "local e = run.DONE and run.DONE[1] if not e then return 'no' end",
        "local n = run.DONE and #run.DONE or 0",
        "if run.DONE and #run.DONE > 0 then return 'no' end",
        "if run.DONE ~= nil and #run.DONE > 0 then return else return 'no' end",
        "if not run.DONE or #run.DONE == 0 then return 'no' end",
        "if run.DONE == nil or #run.DONE == 0 then return 'no' end",
        "if not (run.DONE and run.DONE[1]) then return 'no' end",
        "if not run.DONE or not run.FAILED or #run.DONE < #run.FAILED then return 'no' end",
        "if not run.DONE then return end if #run.DONE > 1 then return 'no' end",
        "if run.DONE then for _, e in ipairs(run.DONE) do return end end return 'no'",
        "local all = run.DONE if not all or #all == 0 then return 'no' end",
        "local all = run.DONE for _, e in ipairs(all or {}) do print(e) end",
        "if run.nodes[0].n == nil or not run.nodes[0].who then return 'down' end",
        "if run.nodes[0].log == { 1 } or run.nodes[0].logs[1] == 0 then return 'no' end",
        "for _, e in ipairs(run.history) do print(e.value == 1, e.value == true) end",
        "for i in pairs(run.nodes[0].votes) do print(i == 1) end",
        "local own = { ok = 1, phase = 'other' } print(own.ok == 1, own.phase == 'other')",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(bodies); i++) {
        check("", bodies[i], NULL);
    }
}

Test (comparisons, correct_handlers_are_accepted) {
    static const char *const bodies[] = {
        "me.n = (me.n or 0) + (m.n or 0)",
        "for _, x in ipairs(me.log or {}) do print(x) end",
        "if me.log and #me.log > 0 then me.n = 1 end",
        "if m.phase == 'two' then me.n = 1 end",
        "local n if m.ok then n = me.n end if n then me.n = 1 end",
        "local n = m.ok and me.n if n then me.n = 1 end",
        "local n = me.n while n do n = me.log[n] end",
        "local n = me.n local function clear() n = nil end clear() print(n == nil)",
        "local a, b = me.n, me.n a = nil b = nil print(b == nil)",
        "local a, b = pcall(print, me.n) print(b == nil, a == true)",
        "local a, b = select(me.n, 1, 2) print(b == nil)",
        "print((m.ok and 'x' or me.n) == 'x')",
        "if me.queue[1] then me.n = 1 end",
        "if m.n == nil then return end",
        "if m.who and m.who ~= nobody then me.n = 1 end",
        "me.who = m.ok and m.who or me.who",
        "me.who = m.ok and m.who or m.n > 1 and me.who or nobody",
        "local who = me.who me.who = m.ok and who or nobody",
        "if m.ok then local who = m.n > 1 and m.who or 0 print(who) else print(1) end",
        "m = { ok = 0 } print(m.ok == 0)",
        "table.sort({}, function(a, m) return m.ok == 0 end)",
        "print(me.log:sub(1) == { 1, 2 })",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(bodies); i++) {
        check(bodies[i], "", NULL);
    }
}

Test (comparisons, the_existence_of_a_list_must_not_decide_a_property) {
    static const char *const bodies[] = {
        "if not run.DONE then return 'no' end",
        "if run.DONE then return 'no' end",
        "if run.DONE == nil then return 'no' end for _, e in ipairs(run.DONE) do print(e) end",
        "if run.DONE then print(#run.DONE) else return 'no' end",
        "if not run.DONE or #run.FAILED > 0 then return 'no' end",
        "local all = run.DONE if not all then return ('%d'):format(1) end",
        "return not run.DONE and 'no' or nil",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(bodies); i++) {
        check("", bodies[i], "run.DONE is a list, so it is never nil or false");
    }
}

Test (comparisons, a_property_cannot_look_for_a_value_of_another_type) {
    check("", "print(run.nodes[1].ok == 1)", "run.nodes[...].ok is true or false");
    check("", "for _, node in pairs(run.nodes) do print(node.since == 0) end", "is a duration");
    check("", "local node = run.nodes[0] print(node.who == -1)", "never negative");
    check("", "print(run.nodes[1].votes[0] == 1)", "votes[...] is true or false");
    check("", "print(run.nodes[1].phase == 'critical')", "not one of its values");
    check("", "for _, e in ipairs(run.DONE) do print(e.value == true) end", "is a number");
}

Test (comparisons, a_handler_cannot_look_for_a_value_of_another_type) {
    check("print(m.ok == 0)", "", "m.ok is true or false, so it is never a number");
    check("print(m.phase == 'idle')", "", "not one of its values");
    check("if m.who then me:send(m.who, 'M') end", "", "m.who ~= nobody");
    check("print(me.log == { 1, 2 })", "", "me.log is a list, but never equal to a table");
    check("print({ x = 1 } ~= me.pair)", "", "me.pair is a record, but never equal to a table");
    check("print(me.votes[m.from] == 1)", "", "me.votes[...] is true or false");
    check("if me.votes[m.from] == nil then me.n = 1 end", "", "so it is never nil");
    check("pcall(function() return me.pair.x == true end)", "", "me.pair.x is a number");
    check("me.who = me.who or me.id", "", "always counts as true");
    check("if me.log then me.log:remove(1) end", "", "always counts as true");
    check("if not me.n then me.pair.x = 1 end", "", "always counts as true");
}

Test (comparisons, a_field_is_never_equal_to_a_table_from_elsewhere) {
    check("print(me.log == OUTER)", "", "me.log is a list, but never equal to a table");
    check("local t = OUTER.list print(t ~= me.log)", "", "never equal to a table");
    check("pcall(function() return me.pair == GLOBAL end)", "", "never equal to a table");
    check("print(me.log == OUTER[m.phase])", "", "never equal to a table");
    check("print(me.log == NESTED.lists[m.n])", "", "never equal to a table");
    check("for _, t in ipairs(NESTED.lists) do print(t == me.log) end", "",
          "never equal to a table");
    check("print(me.n == OUTER[m.phase], me.log[1] == NESTED.lists[1][m.n])", "", NULL);
    check("print(me.logs[0] == me.log:sub(1, 2))", "", "use sub() on both sides");
    check("print(me.n == THREE, me.n == OUTER.n, me.who == nobody, me.log:sub(1) == OUTER)",
          "print(run.nodes[0].log == OUTER)", NULL);
    check("local t = { me = me.log } pcall(function() return me.log == t.me end)", "", NULL);
    check("print(me.phase == ('idle!'):sub(1, 4))", "", NULL);
}

Test (comparisons, a_name_can_belong_to_another_variant_or_table) {
    check("print(me.phase == 'prepared')", "", NULL);
    check("me:send(0, 'M') print(me.phase == 'M')", "", "not one of its values");
    check("", "for _, step in ipairs { { name = 'M' } } do print(step.name == 'M') end", NULL);
}

Test (comparisons, a_name_with_another_meaning_is_no_name_of_a_variant) {
    const char *const refused = "not one of its values";
    check("me:send(0, 'M')", "print(run.nodes[0].phase == 'M')", refused);
    check("print(me.phase == 'own')", "", refused);
    check("", "print(run.nodes[0].phase == 'own')", refused);
    check("me.phase = 'idle'", "print(run.nodes[0].phase == 'commit')", refused);
    check("", "print(run.nodes[0].steps:find('a'))", refused);
}

Test (comparisons, a_variant_can_declare_its_names_in_any_way) {
    static const char *const variants[] = {
        "local other = { phase = one_of('idle', 'commit') }",
        "local by_variant = { long = one_of('idle', 'commit') }",
        "local steps = one_of('idle', 'commit')",
        "local names = { 'idle', 'commit' } print(one_of(table.unpack(names)))",
        "local choice = one_of print(choice('idle', 'commit'))",
        "local node = run.nodes[0] node.phase = node.phase or 'commit'",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(variants); i++) {
        char *body = g_strconcat(variants[i], " print(run.nodes[0].phase == 'commit')", NULL);
        check("", body, NULL);
        g_free(body);
    }
}

Test (comparisons, a_field_is_never_equal_to_an_operation_or_a_list_of_them) {
    check("", "print(run.DONE[1].value == run.FAILED[1])", "a field of this operation");
    check("", "for _, e in ipairs(run.history) do print(run.nodes[0].n ~= e) end",
          "a field of this operation");
    check("", "print(run.nodes[0].n == run.DONE)", "its length (#)");
    check("", "print(run.history[1].name == run.DONE)", "write \"DONE\"");
    check("", "print(run.history[1] == run.DONE[1], run.nodes[0].n == #run.DONE)", NULL);
}

Test (comparisons, a_field_is_never_equal_to_a_whole_node) {
    check("", "for _, node in pairs(run.nodes) do print(run.DONE[1].node == node) end",
          "or with the ID");
    check("", "print(run.nodes[1] ~= run.nodes[0].who)", "or with the ID");
    check("",
          "for id, node in pairs(run.nodes) do print(run.DONE[1].node == id, node == run.nodes[0], "
          "node.who == run.nodes[0].who, run.nodes[run.DONE[1].node] == node) end",
          NULL);
}

Test (comparisons, a_property_cannot_assign_a_global_variable_that_nothing_reads) {
    check("", "local committed = false commited = true if committed then return 'no' end",
          "the global variable commited, which nothing reads");
    check("", "count = #run.DONE print(run.nodes[0].votes.count)", "which nothing reads");
    check("", "found, _ = next(run.DONE) word = 'o' if found then return 'n' .. word end", NULL);
}

Test (comparisons, a_property_need_not_read_all_results_of_a_call) {
    check("", "ok, err = pcall(next, {}) if not ok then return 'no' end", NULL);
    check("", "ok, err = pcall(next, {}) if err then return 'no' end", NULL);
    check("", "local ok ok, key, entry = pcall(next, {}) if not ok then return 'no' end", NULL);
    check("", "commited = pcall(next, {})", "which nothing reads");
    check("", "local ok, err = pcall(next, {}) commited = err", "which nothing reads");
    check("", "local ok, err = pcall(next, {}) commited = true", "which nothing reads");
}

Test (comparisons, a_method_keeps_its_name_after_many_constants) {
    GString *body = g_string_new("print(me.n, me.ok, me.who, me.log, me.pair, { ");
    for (int i = 0; i < 300; i++) {
        g_string_append_printf(body, "'text %d', ", i);
    }
    check(g_string_append(body, "}) me:note('here')")->str, "", NULL);
    g_string_free(body, TRUE);
}

Test (comparisons, the_search_for_their_origins_is_counted) {
    GString *body = g_string_new("local x = { 0 } ");
    for (int i = 0; i < 12000; i++) {
        g_string_append(body, "m=x.a==-1 ");
    }
    check(body->str, "", "cannot check so much code");
    g_string_free(body, TRUE);
}

Test (comparisons, the_result_of_not_is_compared_only_with_true_or_false) {
    check("if not me.phase == 'busy' then return end", "", "not (a == b)");
    check("if not m.n == me.n then return end", "", "not (a == b)");
    check("if not m.from == me.id then return end", "", "not (a == b)");
    check("", "if not #run.DONE == 1 then return 'no' end", "not (a == b)");
    check("", "print(not run.nodes[0].log[1] == run.nodes[1].log[1])", "not (a == b)");
    check("print(not m.ok == me.ok, not m.ok == not me.ok, not (m.n == 1), not m.ok == true) "
          "print((m.ok and 1 or not me.ok) == 1, (not m.ok and 1) == me.n) "
          "local x = not m.ok if x then x = 1 end print(x == 1)",
          "", NULL);
    check(
        "local a, b = m.ok, me.ok print(not not a == b, (not a) == b) for _ = #me.log, 1, 1 do end",
        "", NULL);
}

Test (comparisons, a_field_without_me_is_no_value) {
    check("print(m.from == sender)", "", "sender is a function of the language");
    check("print(self ~= me.id)", "", "self is a function of the language");
    check("print(leader == nobody)", "", "leader is a function of the language");
    check("print(state == 'busy')", "", "state is a function of the language");
    check("print(next == 0)", "", "next is a function of the language");
    check("local leader = m.who print(leader == me.id) "
          "local f = m.ok and print or next print(f == next, OUTER.f == next) "
          "local g = next print(g == me.id) if type then print(next ~= nil) end "
          "pcall(function(x) return x == next end, next) "
          "local _ENV = { leader = 1 } return leader == me.id",
          "", NULL);
}

Test (comparisons, me_and_its_numbers_have_a_type) {
    check("print(me.who ~= me)", "", "the ID of this node is me.id");
    check("print(me == m.from)", "", "the ID of this node is me.id");
    check("print(me.votes ~= me.nodes)", "", "write me.votes:count()");
    check("print(me.majority == me.votes.count)", "", "write :count()");
    check("print(me.nodes == '3')", "", "me.nodes is a number");
    check("print(m.from == '0')", "", "m.from is a number");
    check(
        "print(me.who == me.id, m.from == me.id, me.log[1] == me.nodes, me.n == m.n, me.id == -1, "
        "me.id ~= nil, m.from == nil, m.from == nobody, OUTER.owner == me, me.log == me.queue) "
        "if m.from then print(me.n == m) end "
        "pcall(function(me) return m.from == me end, 1)",
        "", NULL);
}

Test (comparisons, the_fields_that_dasim_provides_to_properties_have_a_type) {
    check("", "print(run.nodes[0].up == 1)", "run.nodes[...].up is true or false");
    check("", "print(run.nodes[0].up == 'true')", "run.nodes[...].up is true or false");
    check("", "print(run.DONE[1].node == '0')", "run.DONE[...].node is a number");
    check(
        "",
        "local n, e = run.nodes[0], run.DONE[1] "
        "print(n.up == true, not n.up, n.up == nil, e.node == 0, e.node == nobody, e.record == 1)",
        NULL);
}

Test (comparisons, the_name_of_an_operation_must_be_spelt_right) {
    check("", "print(run.history[1].name == 'DONNE')", "did you mean 'DONE'?");
    check("", "local e = run.history[1] print(e.name == 'DONE' or e.name == 'DONNE')", NULL);
    check("", "local other = { DONNE = {} } print(run.history[1].name == 'DONNE')", NULL);
    check("", "print(run.history[1].name == 'GONE')", NULL);
    check("", "print(run.history[1].name == 'GRANTED', OUTER.name == 'DONNE')", NULL);
}

Test (comparisons, the_history_has_no_operation_of_a_component_that_clients_do_not_use) {
    static const char *const names[] = {"LOW", "BOTH", "HIGH"};
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        char *text = g_strdup_printf(
            "local low = algorithm { name = 'low', provides = 'low',\n"
            "  indications = { LOW = {}, BOTH = {} } }\n"
            "local high = algorithm { name = 'high', provides = 'high', uses = { 'low' },\n"
            "  indications = { HIGH = {}, BOTH = {} },\n"
            "  on_indication = { LOW = function() end, BOTH = function() end } }\n"
            "property('p', 'it holds', function(run) print(run.history[1].name == '%s') end)\n"
            "return scenario { nodes = 3, run = high { low = low {} }, duration = '1s' }",
            names[i]);
        scenario *s = load_text(text);
        cr_expect(i == 0 ? s == NULL && strstr(load_message, "LOW is an operation of low, but")
                         : s != NULL,
                  "%s: %s", names[i], s ? "accepted" : load_message);
        scenario_free(s);
        g_free(text);
    }
}

Test (comparisons, an_assertion_must_be_able_to_fail) {
    static const char *const bodies[] = {
        "assert('text', m.ok)", "assert('n is ' .. m.n, m.ok)", "assert(0)",
        "assert(1 - m.n)",      "assert(#me.log, 'empty')",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(bodies); i++) {
        check(bodies[i], "", "argument 1 of assert() is a text or a number");
    }
    check("assert(tostring(1)) assert(m.ok and 1) assert(m.ok or 'x', 'a' .. m.n) assert(false) "
          "assert(m.n - 1 == 0, 'x') assert(not m.ok) assert(THREE, 'x') assert(me.log[m.n + 1]) "
          "local n = 1 assert(n) n = assert(n + 1) OUTER:assert('text') assert()",
          "", NULL);
    check("local N <const> = 3 assert(N, 'N is missing')", "", NULL);
    check("assert(setmetatable({}, { __sub = rawequal }) - 1)", "", NULL);
}

Test (comparisons, an_id_is_no_text_and_a_method_is_no_number) {
    check("if me.id == '0' then return end", "", "me.id is a number, so it is never a text");
    check("if me.votes.count == 2 then return end", "", "write :count()");
    check("", "if run.nodes[0].votes.count == 2 then return 'no' end", "write :count()");
    check("print(me.id == 0, me.votes:count() == 2)", "", NULL);
}

Test (comparisons, only_a_node_can_be_nobody) {
    check("me:check(me.n ~= nobody)", "", "me.n is a number, so it is never nobody");
    check("print(nobody == m.ok)", "", "never nobody");
    check("", "print(run.nodes[0].n == nobody)", "never nobody");
    check("", "print(run.DONE[1].value == nobody)", "never nobody");
    check("print(me.queue[1] == nobody, m.who == nobody) local nobody = 0 print(me.n == nobody)",
          "print(run.nodes[0].who == nobody, run.nodes[0].queue[1] == nobody)", NULL);
}

Test (comparisons, up_counts_as_either_operand_and_through_an_index) {
#define LOOP(condition)                                                                            \
    "for i, node in pairs(run.nodes) do for k = 0, 2 do if " condition                             \
    " then return 'no' end end end"
    check("", LOOP("node.who == nil and node.up"), "never nil");
    check("", LOOP("not node.who and node.up"), "counts as true");
    check("", LOOP("run.nodes[k].up and not run.nodes[k].who"), "counts as true");
    check("", LOOP("run.nodes[1].who == nil and run.nodes[1].up"), "never nil");
    static const char *const bodies[] = {
        LOOP("node.who == nil or node.up"),
        LOOP("node.who == nil and not node.up"),
        LOOP("node.who ~= nil and node.up"),
        LOOP("not node.ok and node.up"),
        LOOP("node.who == nil and (node.up or k == 1)"),
        LOOP("node.who == nil and run.nodes[k].up"),
        LOOP("run.nodes[i].up and not run.nodes[k].who"),
        LOOP("run.nodes[0].up and not run.nodes[1].who"),
        LOOP("run.nodes[k].up and not run.nodes[(k + 1) % 3].who"),
        "local i = 0 if run.nodes[i].up then i = 1 if not run.nodes[i].who then return 'no' end "
        "end",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(bodies); i++) {
        check("", bodies[i], NULL);
    }
}

Test (comparisons, a_field_of_an_operation_or_of_a_node_that_is_up_is_never_nil) {
#define EACH(body) "for _, node in pairs(run.nodes) do " body " end"
    check("", EACH("if node.up and node.who == nil then return 'no' end"), "never nil");
    check("", EACH("if node.up and node.n == nil then return 'no' end"), "never nil");
    check("", EACH("if node.up and node.ok == nil then return 'no' end"), "ok ~= false");
    check("", EACH("if node.up and node.phase == nil then return 'no' end"), "never nil");
    check("", EACH("if node.up and node.since == nil then return 'no' end"), "never nil");
    check("", EACH("if node.up and node.log == nil then return 'no' end"), "never nil");
    check("", EACH("if node.up then if not node.n then return 'no' end end"), "counts as true");
    check("", "for _, e in ipairs(run.DONE) do if not e.value then return 'no' end end",
          "counts as true");
    static const char *const bodies[] = {
        "local e = run.DONE[1] if e == nil or e.value == nil then return 'no' end",
        EACH("if node.n == nil or node.ok == nil or node.phase == nil then return 'down' end"),
        EACH("if node.up and node.n ~= nil and node.n > 3 then return 'no' end"),
        EACH("if node.up and (node.n == nil or node.n < 3) then return 'no' end"),
        EACH("if node.up and (node.n == 0 or node.n == nil) then return 'no' end"),
        EACH("if node.up and (node.ok == false or node.ok == nil) then return 'no' end"),
        EACH("if node.up and node.n ~= nil then print(node.n) end"),
        EACH("if node.up or node.who == nil then return 'no' end"),
        EACH("if not node.up and node.who == nil then return 'no' end"),
        EACH("if node.up then print(1) elseif node.who == nil then return 'no' end"),
        EACH("if node.up then print(1) end if node.who == nil then return 'no' end"),
        EACH("if (node.ok or node.up) and node.who == nil then return 'no' end"),
        EACH("local other = run.nodes[0] if other.up and node.who == nil then return 'no' end"),
        EACH("if node.up and (node.log[1] == nil or not node.ok) then return 'no' end"),
        EACH("if node.up then print(node.n or 0, node.log and #node.log) end"),
        "for _, e in ipairs(run.history) do if e.value == nil then return 'no' end end",
        "for _, e in ipairs(run.FAILED) do if not e.value then return 'no' end end",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(bodies); i++) {
        check("", bodies[i], NULL);
    }
}

Test (comparisons, a_test_for_nil_is_refused_only_if_it_alone_decides) {
    static const char *const refused[] = {
        EACH("if node.ok == nil and node.up then return 'no' end"),
        EACH("if node.up and node.ok == nil and node.n > 0 then return 'no' end"),
        EACH("if node.up then if node.ok ~= nil then print(1) else return 'no' end end"),
        EACH("if node.up and node.n == nil then return 'no' end") " " EACH("print(node.n)"),
        "local n = 0 " EACH("if node.up and node.ok == nil then n = n + 1 end"),
    };
    static const char *const accepted[] = {
        EACH("if not node.up or node.n == nil then return 'down' end"),
        EACH("if node.up == false or node.n == nil then return 'down' end"),
        EACH("if not (node.up and node.n ~= nil) then return 'down' end"),
        EACH("if node.up and node.n ~= nil then print(1) else return 'down' end"),
        EACH("local down = not node.up or node.n == nil if down then return 'down' end"),
        EACH("if node.up and node.since ~= nil then return 'still up' end"),
        EACH("if node.up and (node.n == 0 or node.ok == nil) then return 'no' end"),
        EACH("if node.up then assert(node.n ~= nil) end"),
        EACH("assert(not node.up or node.n ~= nil)"),
        EACH("if node.up and node.n == nil then error('impossible') end"),
        EACH("if node.up then if node.n == nil then return 'no' end print(node.n + 1) end"),
        EACH("local n = node.n if node.up then if n == nil then return 'no' end print(n) end"),
    };
    for (size_t i = 0; i < G_N_ELEMENTS(refused); i++) {
        check("", refused[i], "never nil");
    }
    for (size_t i = 0; i < G_N_ELEMENTS(accepted); i++) {
        check("", accepted[i], NULL);
    }
}

Test (comparisons, up_can_be_compared_with_true_or_false) {
    check("", EACH("if node.up == true and node.ok == nil then return 'no' end"), "never nil");
    check("", EACH("if node.up ~= false and node.ok == nil then return 'no' end"), "never nil");
    check("", EACH("if node.who == nil and node.up == true then return 'no' end"), "never nil");
    check("", EACH("if node.up == false and node.who == nil then return 'no' end"), NULL);
    check("", EACH("if node.up ~= true and node.who == nil then return 'no' end"), NULL);
    check("", EACH("if node.up == false or not node.n then return 'down' end"), NULL);
    check("", EACH("if node.up ~= nil and node.who == nil then return 'no' end"), NULL);
}

Test (comparisons, fields_of_records_and_arguments_of_find_have_a_type) {
    check("", "print(run.nodes[0].marks_kind[1] == 'c')", "not one of its values");
    check("", "print(run.nodes[0].pair_x == true)", "is a number");
    check("", "if run.nodes[0].steps:find('aborted') then return 'aborted' end",
          "did you mean 'abort'?");
    check("", "print(run.nodes[0].marks_kind:find('c'))", "not one of its values");
    check("",
          "local n = run.nodes[0] print(n.marks_kind[1] == 'a', n.marks_kind == { 'a' }, "
          "n.marks_kind[1] == nil, n.pair_x == 1, n.logs_count[0] == 1, n.steps:find('abort'), "
          "n.log:find('5ms'), n.steps:find('prepared'), n.phase:find('bus'))",
          NULL);
}

Test (comparisons, a_function_a_field_or_a_counter_is_no_condition_of_an_assertion) {
    check("me:check(near, 'x')", "", "is a function, which is always true");
    check("assert(far)", "", "is a function, which is always true");
    check("me:check(me.votes, 'x')", "", "always counts as true");
    check("me:check(me.phase, 'x')", "", "always counts as true");
    check("assert(m.n)", "", "always counts as true");
    check("assert(me.votes:count())", "", "a text or a number");
    check("local n = #me.log assert(n)", "", "a text or a number");
    check("local n = 0 for i = 1, 2 do n = n + i end assert(n)", "", "a text or a number");
    check("me:check(near(me)) me:check(me.ok) me:check(me.votes[0]) me:check(me.steps[1]) "
          "me:check(me.marks:find { kind = 'a' }) me:check(m.ok and me.log) assert(OUTER[m.phase]) "
          "me:check(({ one = near })[m.phase]) local a if m.ok then a = m.n + 1 end assert(a) "
          "local b = m.ok and m.n + 1 assert(b) local c = m.n + 1 c = me.log[c] assert(c)",
          "", NULL);
}

Test (comparisons, the_results_of_find_are_no_range_to_remove) {
    check("me.queue:remove(me.queue:find(m.from))", "", "local _, i = list:find(x)");
    check("local q = me.marks q:remove(q:find { kind = 'a' })", "", "needs only the index");
    check("table.remove(me.log, me.log:find(m.n))", "", "needs only the index");
    check("local _, i = me.log:find(m.n) me.log:remove(i) me.log:remove(select(2, me.log:find(1))) "
          "me.log:remove(('abc'):find('b')) me.log:remove(1, me.queue:find(1))",
          "", NULL);
    check("local own = { find = next, remove = rawset } own:remove(own:find())", "", NULL);
}

Test (comparisons, a_count_is_no_condition) {
    static const char *const bodies[] = {
        "if #me.log then me.log:remove(1) end",
        "if not #me.log then return end",
        "while #me.log do me.log:remove(1) end",
        "if m.ok and me.votes:count() then me.n = 1 end",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(bodies); i++) {
        check(bodies[i], "", "is a number, which is always true, even 0");
    }
    check("", "if not #run.DONE then return 'no' end", "always true, even 0");
    check("me.n = #me.log or 0 me.n = m.ok and #me.log or 0 me.n = m.ok and me.votes:count() or 0 "
          "if #me.log and #me.log > 0 then me.n = 1 end "
          "if not #me.log or #me.log == 0 then me.n = 1 end "
          "if (m.ok and #me.log or nil) and me.ok then me.n = 1 end "
          "local n = #me.log if n then me.n = n end if OUTER:count() then me.n = 1 end",
          "", NULL);
}

Test (comparisons, an_entry_that_always_exists_is_only_a_guard) {
    check("if me.counts[m.from] then me:send(0, 'M') end", "", "me.counts[...] is a number");
    check("if me.counts[0] then return end me.counts[0] = 1", "", "always counts as true");
    static const char *const bodies[] = {
        "if not me.counts[m.from] then me.counts[m.from] = 0 end",
        "if me.counts[m.from] then me.counts[m.from] = me.counts[m.from] + 1 end",
        "if me.counts[m.from] then near(me) end",
        "if me.counts[0] and me.counts[0] > 1 then me.n = 1 end",
        "local n = me.counts[0] if n then me.n = n end",
        "me.n = (me.counts[0] or 0) + (m.ok and me.counts[1] or 0)",
        "if me.votes[0] then me.n = 1 end if me.log[1] then me.n = 2 end",
        "if me.logs[0][1] then me.n = 1 end",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(bodies); i++) {
        check(bodies[i], "", NULL);
    }
}

Test (comparisons, the_length_of_a_per_node_counts_nothing) {
    check("if #me.votes >= me.majority then return end", "", "write me.votes:count()");
    check("return me.majority < #me.counts", "", "write me.counts:count()");
    check("if #me.votes == me.nodes - 1 then return end", "", "always the number of nodes");
    check("if #me.votes > me.nodes / 2 then return end", "", "always the number of nodes");
    check("if #me.votes >= me.nodes // 2 + 1 then return end", "", "always the number of nodes");
    check("if #me.votes + 1 >= me.majority then return end", "", "always the number of nodes");
    check("me:check(#me.votes == me.nodes) if #me.log >= me.majority then return end "
          "if me.votes:count() == #me.votes or me.n < #me.votes then return end",
          "", NULL);
}

Test (comparisons, the_length_of_a_per_node_is_no_quorum) {
    static const char *const in_handlers[] = {
        "if #me.votes >= THREE and me.ok then me.n = 1 end",
        "if #me.votes >= 3 then return end",
        "if #me.votes + 1 == THREE then return end",
        "if #me.votes > THREE // 2 then return end",
        "if #me.votes >= #me.neighbours then return end",
        "if #me.votes > 0 then return end",
        "return #me.votes >= THREE",
    };
    static const char *const in_properties[] = {
        "for _, n in pairs(run.nodes) do if n.up and #n.votes < THREE then return 'no' end end",
        "if #run.nodes[0].votes == 0 then return 'no' end",
        "if #run.nodes[0].votes <= #run.nodes // 2 then return 'no' end",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(in_handlers); i++) {
        check(in_handlers[i], "", "write me.votes:count()");
    }
    for (size_t i = 0; i < G_N_ELEMENTS(in_properties); i++) {
        check("", in_properties[i], "write run.nodes[...].votes:count()");
    }
}

Test (comparisons, the_length_of_a_per_node_can_be_the_number_of_nodes) {
    check("for i = 0, #me.votes - 1 do print(i) end "
          "local i = 0 while i < #me.votes do i = i + 1 end if i == #me.votes then return end "
          "if m.from >= #me.votes or THREE >= #me.votes or 3 < #me.votes then return end "
          "if THREE <= #me.votes - 1 or THREE + 1 == #me.votes then return end "
          "if #me.votes == 1 or #me.votes > 1 or #me.log >= THREE then return end "
          "if #me.neighbours == #me.votes - 1 or #me.neighbours + 1 == #me.votes then return end "
          "me:check(#me.votes >= 3 and #me.votes == THREE and me.ok)",
          "local n = run.nodes[0] assert(#n.votes == #run.nodes and #n.votes == 3) "
          "if n.votes:count() == #n.votes or #run.DONE == #n.votes or #n.log == 0 then return end",
          NULL);
    check("", "if #run.nodes[0].logs == 6 then return end", NULL);
    check("", "THREE = THREE + 1 if #run.nodes[0].votes == THREE then return end", NULL);
    check("", "local n = run.nodes[0] n.votes = {} if #n.votes == 0 then return end", NULL);
}

Test (comparisons, a_field_of_an_own_table_can_have_a_computed_text) {
    static const char *const right[] = {
        "local t = { phase = run.nodes[0].phase:sub(1, 3) } print(t.phase == 'bus')",
        "local t = {} t.phase = 'b' .. 'us' print(t.phase == 'bus')",
        "local n = run.nodes[0] n.phase = n.phase:sub(1, 3) print(n.phase == 'bus')",
        "local t = { name = run.history[1].name:lower() } print(t.name == 'done')",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(right); i++) {
        check("", right[i], NULL);
    }
    check("", "local n = run.nodes[0] local t = { phase = n.phase } print(t.phase == 'bus')",
          "did you mean 'busy'?");
}

Test (comparisons, a_list_is_never_equal_to_a_count) {
    check("print(me.votes:count() == me.neighbours)", "", "write #me.neighbours");
    check("print(me.neighbours ~= me.n)", "", "write #me.neighbours");
    check("print(me.votes == #me.neighbours)", "", "write me.votes:count()");
    check("", "print(run.DONE == #run.nodes)", "write #run.DONE");
    check("print(me.n == #me.neighbours, me.neighbours == me.log:sub(1), me.neighbours[1] == me.n, "
          "me.who == #me.log, me.log[1] == me.votes:count())",
          "", NULL);
}

Test (comparisons, a_node_or_an_operation_is_never_equal_to_a_constant) {
    check("", "for _, node in pairs(run.nodes) do print(node == 'busy') end", "one of its fields");
    check("", "for _, node in pairs(run.nodes) do print(node == 0) end", "or the ID");
    check("", "for _, e in ipairs(run.DONE) do print(e == false) end", "one of its fields");
    check("",
          "for id in pairs(run.nodes) do print(id == 0) end local last = false "
          "for _, e in ipairs(run.history) do print(last == false, e == last) last = e end "
          "print(run.DONE[1] == nil, (run.DONE[1] or false) == false, run.DONE[1] == run.DONE[2])",
          NULL);
}

Test (comparisons, a_list_has_no_entry_below_one) {
    check("print(me.queue[0])", "", "me.queue[0] is always nil; the first entry is me.queue[1]");
    check("print(me.log[-1])", "", "me.log[-1] is always nil; the last entry is me.log[#me.log]");
    check("print(me.logs[m.from][0])", "", "me.logs[...][0] is always nil");
    check("print(me.neighbours[0])", "", "me.neighbours[0] is always nil");
    check("", "local a = run.nodes[0].log return a[-2]", "run.nodes[...].log[-2] is always nil");
    check("", "return run.nodes[0].marks_kind[0]", "marks_kind[0] is always nil");
    check("", "return run.DONE[-1]", "the last entry is run.DONE[#run.DONE]");
    check("print(me.votes[0], me.logs[0][1], me.log[#me.log], me.log[m.n - 1], me.log[300]) "
          "local prev = 0 print(me.log[prev]) for i = 0, 2 do print(me.log[i]) end "
          "print(me.log[m.ok and 1 or -1], me.log[m.ok and 1 or 0], OUTER.list[0])",
          "print(run.nodes[0].votes[0], run.nodes[0].counts[0], run.DONE[#run.DONE])", NULL);
    check("local FIRST <const> = 0 print(me.log[FIRST], me.neighbours[FIRST])", "", NULL);
    check("", "local a = run.nodes[0].log a[0] = 0 a[-1] = 0 return a[0] + a[-1]", NULL);
    check("", "local n = run.nodes[0] n.log = n.votes return n.log[0]", NULL);
}

Test (comparisons, a_condition_cannot_end_with_or_and_a_constant) {
    static const char *const wrong[] = {
        "if me.phase == 'idle' or 'busy' then end",
        "if not (me.phase == 'idle' or 'busy') then end",
        "if (me.n == 1 or 2 or 3) and me.ok then end",
        "while me.n == 1 or 2 do end",
        "me:check(me.n == 1 or 2, 'text')",
        "assert(me.n == 1 or 2)",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(wrong); i++) {
        check(wrong[i], "", "after `or` is always true");
    }
    check("local x = THREE while x do break end for i = 1, x or 3 do end "
          "for i = 1, x and (x or 3) do end if (x or 0) > 1 or 1 == x then end "
          "if tonumber(x or 0) then end if not (x or 'a'):find('b') then end "
          "x = x and (x or 1) or 2 assert(x, x or 'text') assert(OUTER.list[x or 1])",
          "return #run.DONE == 0 or 'text'", NULL);
}

Test (comparisons, a_count_and_the_result_of_an_atomic_call_have_a_type) {
    check("", "if #run.DONE == '2' then return 'no' end", "a number, so it is never a text");
    check("print(me.votes:count() == true)", "", "never equal to true or false");
    check("print(m:test_and_set(1, 0) == true)", "", "test_and_set() returns the old value");
    check("print(m:compare_and_swap(1, 0, 0, 1) == 0)", "", "returns true or false");
    check("local ok, old = m:compare_and_swap(1, 0, 0, 1) print(ok == false, old == 0) "
          "print(m:test_and_set(1, 0) == 1, m:test_and_set(1, 0) == nil, #me.log .. '' == '2')",
          "", NULL);
    check("local own = { test_and_set = next } print(own:test_and_set(1) == true)", "", NULL);
}

Test (comparisons, an_index_is_no_node) {
    check("for n in pairs(me.neighbours) do me:send(n, 'M') end", "", "n is an index in the list");
    check("for n, _ in ipairs(me.neighbours) do me:send(n, 'M', m) end", "", "n is an index");
    check("for _, n in pairs(me.neighbours) do me:send(n, 'M') end", "", NULL);
    check("for i in ipairs(me.neighbours) do me:send(me.neighbours[i], 'M') end", "", NULL);
    check("for n in ipairs(me.neighbours) do n = me.neighbours[n] me:send(n, 'M') end", "", NULL);
    check("for n in pairs(me.votes) do me:send(n, 'M') end", "", NULL);
    check("for n in pairs(me.queue) do me:send(n, 'M') end", "", "not one of its nodes");
    check("for n, via in pairs(me.queue) do me:send(n, 'M', { who = via }) end", "", NULL);
    check("for n in pairs(me.queue) do me:send(n, 'M', { who = me.queue[n] }) end", "", NULL);
    check("for n in pairs(me.log) do me:send(n, 'M') end", "", NULL);
    check("me.queue:remove(m.from)", "", "but m.from is a node");
    check("table.remove(me.log, m.from)", "", "but m.from is a node");
    check("me.queue:remove(me.id)", "", "but me.id is a node");
    check("me.queue:remove(m.n) me.log:remove(1) me.log:remove(me.id)", "", NULL);
}

Test (comparisons, find_returns_an_entry_or_nil) {
    check("if me.log:find(9) == false then return end", "", "find() returns the entry");
    check("if me.queue:find(m.from) ~= -1 then return end", "", "find() returns the entry");
    check("if me.neighbours:find(1) == true then return end", "", "find() returns the entry");
    check("if me.log:find(-1) == -1 or me.log:find(9) == nil then return end", "", NULL);
    check("local found = m.ok and me.log:find(9) if found == false then return end", "", NULL);
}

Test (comparisons, a_multiple_of_the_length_of_a_per_node_is_no_count) {
    check("if 2 * #me.votes > me.nodes then return end", "", "always the number of nodes");
    check("if #me.votes * 3 >= 2 * me.nodes then return end", "", "always the number of nodes");
    check("", "if 2 * #run.nodes[0].votes > #run.nodes then return 'no' end", "number of nodes");
    check("if 2 * #me.log > me.nodes or m.n < 2 * #me.votes then return end", "", NULL);
    check("if 2 * #me.votes <= THREE or #me.votes < 2 * THREE then return end", "", NULL);
}

Test (comparisons, arithmetic_is_no_condition) {
    check("if me.id % 2 then return end", "", "always true, even 0");
    check("if m.ok and not (me.n & 1) then return end", "", "always true, even 0");
    check("while me.n - 1 do return end", "", "always true, even 0");
    check("me.n = m.ok and me.n + 1 or 0", "", NULL);
    check("me.n = m.ok and (me.ok and me.n % 2 or -me.n) or m.n - 1", "", NULL);
    check("me.n = me.n + 1 or 0", "", NULL);
    check("local n = m.ok and me.n % 2 if n then return end", "", NULL);
    check("if me.id % 2 == 1 then return m.ok and -me.n or nil end", "", NULL);
}

static bool counts_a_set(const char *fill, const char *use)
{
    char *text = g_strdup_printf("local function f(all) local t = {}\n"
                                 "for i, e in ipairs(all) do %s end %s end\n"
                                 "return scenario { nodes = 2, run = mutex.coordinator {}, "
                                 "duration = '1s' }",
                                 fill, use);
    scenario *s = load_text(text);
    cr_assert(s, "%s", load_message);
    const bool counts = g_strcmp0(s->counted_set, "t") == 0 && s->counted_line == 2;
    scenario_free(s);
    g_free(text);
    return counts;
}

Test (comparisons, a_set_that_is_used_as_a_list_is_noted) {
    cr_expect(counts_a_set("t[e.value] = true", "return #t"));
    cr_expect(counts_a_set("t[e] = true", "return #t"));
    cr_expect(counts_a_set("t[e.node] = e.value", "for _, v in ipairs(t) do end"));
    cr_expect(counts_a_set("t[e.node] = e.value", "return math.max(table.unpack(t))"));
    cr_expect(
        counts_a_set("t[e.node] = e.value", "table.sort(t, function(a, b) return a > b end)"));
    cr_expect(!counts_a_set("t[e.node] = e.value", "return table.unpack(t, 0, #t)"));
    cr_expect(!counts_a_set("t[e.node] = e.value", "for _, v in pairs(t) do end"));
    cr_expect(!counts_a_set("t[e.index] = e.value", "return #t"));
    cr_expect(!counts_a_set("t[i] = true", "return #t"));
    cr_expect(!counts_a_set("t[e.node + 1] = true", "return #t"));
    cr_expect(!counts_a_set("t[e.name] = true t[#t + 1] = e.name", "return #t"));
    cr_expect(!counts_a_set("t[e.name] = true table.insert(t, e.name)", "return #t"));
}

Test (comparisons, a_table_that_a_loop_over_all_nodes_fills_is_no_list) {
    cr_expect(
        counts_a_set("for n, node in pairs(all.nodes) do t[n] = node.value end", "return #t"));
    cr_expect(counts_a_set("for n = 0, all.nodes - 1 do t[n] = 1 end", "return #t"));
    cr_expect(counts_a_set("for n = 0, #all.nodes - 1 do t[n] = 1 end", "return #t"));
    cr_expect(
        !counts_a_set("for n in pairs(all.nodes) do if n > 0 then t[n] = 1 end end", "return #t"));
    cr_expect(!counts_a_set("for n in pairs(all.nodes) do t[n] = 1 end", "return t[0] + #t"));
    cr_expect(!counts_a_set("for n = 1, all.nodes - 1 do t[n] = 1 end", "return #t"));
    cr_expect(!counts_a_set("for n = 0, all.size - 1 do t[n] = 1 end", "return #t"));
    cr_expect(!counts_a_set("for n, x in pairs(all.log) do t[n] = x end", "return #t"));
    cr_expect(!counts_a_set("for n in pairs(all.nodes) do t[n + 1] = 1 end", "return #t"));
}

Test (comparisons, a_single_value_is_never_equal_to_a_table) {
    check("print(me.who == GLOBAL)", "", "never equal to a table; compare it with each entry");
    check("print(m.from ~= OUTER.list)", "", "m.from is a number, so it is never equal to a table");
    check("print(me.phase == { 'idle', 'busy' })", "", "compare it with each entry");
}

Test (comparisons, a_test_with_type_can_come_before_a_comparison_with_a_table) {
    check("if type(GLOBAL) ~= 'table' then print(me.who == GLOBAL) end", "", NULL);
}

Test (comparisons, several_values_are_never_a_computed_or_declared_number) {
    check("print(me.votes == me.nodes - 1)", "", "to count, write me.votes:count()");
    check("print(me.votes.count == me.nodes // 2)", "", "is a method");
    check("print(me.marks[#me.marks] == m.n)", "", "me.marks[...] is a record");
    check("print(me.n == me.log)", "", "me.log is a list");
    check("print(me.since == 5 * ms, me.who == m.n + 1, me.log[1] == m.n, me.who == me.n)", "",
          NULL);
    check("local function tell(to) return to == me.id end print(tell(me.queue))", "", NULL);
}

Test (comparisons, the_result_of_state_is_checked_like_a_field) {
    check("", "print(state(0, 'phase') == 'Busy')", "did you mean 'busy'?");
    check("", "print(state(0, 'steps', 1) == 'comit')", "did you mean 'commit'?");
    check("", "print(state(0, 'ok') == 1)", "state(..., \"ok\") is true or false");
    check("", "print(state(0, 'since') == 0)", "is a duration");
    check("", "print(state(0, 'phase') == 'busy', state(0, 'votes', 1) == true)", NULL);
    check("", "print(state(0, 'who') == nil, state(0, 'who') == 1, state(0, 'up') == true)", NULL);
}

Test (comparisons, a_random_number_from_one_on_is_never_zero) {
    check("print(me:random(2) == 0)", "", "random(n) is from 1 to n");
    check("local coin = me:random(2) if coin < 1 then return end", "", "from 1 to n");
    check("", "print(math.random(6) > 0)", "from 1 to n");
    check("print(me:random(2) == 1, me:random(2) > 1, me:random(2) - 1 == 0)", "", NULL);
    check("print(me:random({ 0, 2 }) == 0, me:random(me.neighbours) == 0)", "", NULL);
    check("", "print(math.random(0, 2) == 0, math.random(-1, 2) < 1, math.random() < 1)", NULL);
}

Test (comparisons, the_entry_that_find_returns_is_no_index) {
    check("local i = me.queue:find(m.from) if i then me.queue:remove(i) end", "",
          "remove() needs only the index");
    check("local _, i = me.queue:find(m.from) if i then me.queue:remove(i) end", "", NULL);
    check("local i = me.log:find(m.n) if i then me.queue:remove(i) end", "", NULL);
}

static bool loses_write(const char *code)
{
    char *text = g_strdup_printf("local function f(me, m) %s end\n"
                                 "return scenario { nodes = 2, run = mutex.coordinator {}, "
                                 "duration = '1s' }",
                                 code);
    scenario *s = load_text(text);
    cr_assert(s, "%s", load_message);
    const bool loses = s->lost_write_line == 1;
    scenario_free(s);
    g_free(text);
    return loses;
}

Test (comparisons, a_write_to_a_table_that_the_node_has_copied_is_noted) {
    cr_expect(loses_write("local e = { n = 0 } me.q:add(e) e.n = 1"));
    cr_expect(loses_write("local e = { n = 0 } table.insert(me.q, 1, e) e.n = 1"));
    cr_expect(loses_write("local e = { n = 0 } me.q[m.i] = e if m.ok then e.n = 1 end"));
    cr_expect(loses_write("local t = {} me.q = t for i = 1, 3 do t[i] = i end"));
    cr_expect(loses_write("local e = me.q:find(m) if not e then e = {} me.q:add(e) end e.n = 1"));
}

Test (comparisons, a_table_can_be_changed_for_another_use) {
    cr_expect(!loses_write("local e = {} e.n = 1 me.q:add(e)"));
    cr_expect(!loses_write("local e = {} me.q:add(e) e = me.q[#me.q] e.n = 1"));
    cr_expect(!loses_write("local e = {} me.q:add(e) e.n = 1 me:send(0, 'M', e)"));
    cr_expect(!loses_write("local e = {} for i = 1, 3 do me.q:add(e) e.n = i end"));
    cr_expect(!loses_write("local e = {} if m.ok then me.q:add(e) else e.n = 1 end"));
    cr_expect(!loses_write("local e = {} if m.ok then me.r = e return end e.n = 1"));
    cr_expect(!loses_write("local e = me.q[1] me.r = e e.n = 1"));
    cr_expect(!loses_write("local e, all = {}, {} all[1] = e e.n = 1"));
}

static scenario *load_process(const char *run, const char *code)
{
    char *text = g_strdup_printf("local n = 0 return scenario { nodes = 2, run = %s {}, "
                                 "processes = { process(0, function(p) %s end) } }",
                                 run, code);
    scenario *s = load_text(text);
    g_free(text);
    return s;
}

Test (comparisons, results_of_calls_are_not_tested_as_in_c) {
    static const struct {
        const char *run, *code, *error; /* NULL: it is accepted */
    } cases[] = {
        {"channel.shared_memory", "if p:try_lock(n) == 0 then end", "unlike in C"},
        {"channel.socket", "local r = p:bind(n, 80) if r == -1 then end", "unlike in C"},
        {"channel.shared_memory", "while p:read(n, 0) == true do end", "never returns true"},
        {"channel.pipe", "local status = p:wait() assert(status ~= 1)", "local child, status"},
        {"channel.pipe", "local child, status = p:wait() assert(status ~= 1)", NULL},
        {"channel.pipe", "assert(select(2, p:wait()) == 0)", NULL},
        {"channel.socket", "local r = p:bind(n, 80) and 0 or -1 if r == -1 then end", NULL},
        {"channel.socket", "local r = p:accept(n) or -1 if r == -1 then end", NULL},
        {"channel.pipe", "local t = p:read(n) if t == nil or t == false then end", NULL},
        {"mutex.coordinator", "if p:try_lock(0) == 1 then end", NULL},
        {"channel.pipe", "if p:select({ n }) == 0 then end", "two lists"},
        {"channel.pipe", "if p:select({ n }, {}, { timeout = '1s' }) then end", "counts as true"},
        {"channel.pipe", "while not p:select({ n }, { timeout = 1 * s }) do end", "counts as true"},
        {"channel.pipe", "if #p:select({ n }, {}, { timeout = '1s' }) > 0 then end", NULL},
        {"channel.pipe", "local r = p:select({ n }, { timeout = '1s' }) if not r then end",
         "counts as true"},
        {"channel.pipe", "assert(p:select({ n }, { timeout = '1s' }), 'late')", "counts as true"},
        {"channel.pipe", "assert(p:select({ n }, { timeout = '1s' }))", "counts as true"},
        {"channel.pipe", "if p:select({ n }, { timeout = '1s' }) == nil then end",
         "counts as true"},
        {"channel.pipe", "if p:select({ n }, { timeout = '1s' }) == {} then end", "counts as true"},
        {"channel.pipe", "local r = assert(p:select({ n }, { timeout = '1s' }))", NULL},
        {"channel.pipe", "local r = p:select({ n }, { timeout = s }) if r and r[1] then end", NULL},
        {"channel.pipe", "local r = p:select({ n }, { timeout = s }) if r then return r end", NULL},
        {"channel.pipe", "local r = p:select({ n }, { timeout = s }) if r then n = #r end", NULL},
        {"channel.pipe", "local r = p:select({ n }, { timeout = s }) if r then G = r end", NULL},
        {"channel.pipe", "local r = p:select({ n }, { timeout = s }) if r then ipairs(r) end",
         NULL},
        {"channel.pipe", "local r, w = p:select({ n }, { timeout = s }) if not r then end", NULL},
        {"channel.mailbox", "if p:send(0, 'x') == -1 then end", "no negative number"},
        {"channel.pipe", "while p:select({ n }) do end", NULL},
        {"channel.pipe", "if select('#', n) == 0 or select(1, n) == 'a' then end", NULL},
        {"channel.pipe", "if p:write(n, 'x') == -1 then end", "no negative number"},
        {"channel.pipe", "if p:write(n, 'x') == 1 or p:read(n) == 'EOF' then end", NULL},
        {"channel.pipe", "if p:read(n) == 0 then end", "at the end of the data"},
        {"channel.mailbox", "if p:receive() == -1 then end", "returns a text"},
        {"channel.shared_memory", "if p:read(p:attach('a'), 0) == -1 then end", NULL},
        {"false and memory.write_update {} or channel.pipe", "if p:read(0) == 0 then end", NULL},
        {"memory.write_invalidate", "if p:read(0) == 0 then end", NULL},
        {"channel.shared_memory", "if p:lock(n) == 'EOWNERDEAD' then end", "the second one"},
        {"channel.shared_memory", "local _, e = p:lock(n) if e == 'EOWNERDEAD' then end", NULL},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        scenario *s = load_process(cases[i].run, cases[i].code);
        cr_expect(cases[i].error ? !s && strstr(load_message, cases[i].error) : s != NULL, "%s: %s",
                  cases[i].code, s ? "accepted" : load_message);
        scenario_free(s);
    }
}

static bool has_unseen_count(const char *code)
{
    scenario *s = load_process("channel.pipe", code);
    cr_assert(s, "%s", load_message);
    const bool has = s->unseen_count_line == 1;
    scenario_free(s);
    return has;
}

Test (comparisons, a_count_that_no_other_process_can_see_is_noted) {
    cr_expect(has_unseen_count("n = n + 1 assert(n == 1, 'alone') n = n - 1"));
    cr_expect(has_unseen_count("n = n + 1 if n > 1 then p:note('two') end n = n - 1"));
    cr_expect_not(has_unseen_count("n = n + 1 p:sleep('1ms') assert(n == 1) n = n - 1"));
    cr_expect_not(has_unseen_count("n = n + 1 assert(n == 1) n = n - 1 n = n + 1 p:sleep('1ms')"));
    cr_expect_not(has_unseen_count("n = n + 1 p:sleep '1ms' n = n - 1"));
    cr_expect_not(has_unseen_count("n = n + 1 if n > 3 then n = n - 1 end"));
    cr_expect_not(has_unseen_count("if n == 0 then n = n + 1 else n = n - 1 end"));
}

Test (comparisons, a_number_in_a_message_is_no_condition) {
    check("if m.n then me.ok = true else me.ok = false end", "", "m.n is a number");
    check("if not m.n then me.ok = false end", "", "m.n is a number");
    check("if m.n then me.n = m.n end", "", NULL);
    check("if not m.n then return end me.n = m.n", "", NULL);
}

Test (comparisons, a_loop_over_a_per_node_does_not_count_votes) {
    check("local n = 0 for _ in pairs(me.votes) do n = n + 1 end", "", "write me.votes:count()");
    check("local n = 0 for i, v in pairs(me.counts) do n = n + 1 end", "", "me.counts:count()");
    check("local n = 0 for _ in pairs(me.log) do n = n + 1 end", "", NULL);
    check("for _ in pairs(me.votes) do me.n = me.n + 1 end", "", "write me.votes:count()");
    check("local n = 0 for _, v in pairs(me.votes) do if v then n = n + 1 end end", "", NULL);
    check("local n = 0 for _, v in pairs(me.counts) do n = v + 1 end", "", NULL);
}

Test (comparisons, a_table_is_not_equal_to_a_part_that_is_a_number) {
    check("if me.pair == me.pair.x then me.ok = true end", "", "never a number");
    check("if me.counts == me.counts[m.from] then me.ok = true end", "", "never a number");
    check("if me.pair == m.from then me.ok = true end", "", "never a number");
    check("me.ok = me.who == m.from or me.n == me.counts[0] or me.who == me.pair.x or "
          "me.log[1] == m.from or me.logs[0] == me.logs[1]",
          "", NULL);
}
