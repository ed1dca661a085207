/* Algorithms that a scenario defines with algorithm(). */
#include "test_run.h"

#include <criterion/criterion.h>
#include <unistd.h>

/* An algorithm with fields of each kind. Its function on_boot has the body in line 4, and runs only
 * on node 1. */
static const char *const before =
    "local function helper(me) me.n = me.n + 1 end\n"
    "local limits = { 3, 4, name = 'x' } local peers, wanted = { 0, 9 }, { term = 2 } "
    "local Counter = {} function Counter:new() self.__index = self return setmetatable({ n = 0 }, "
    "self) end "
    "function Counter:add() self.n = self.n + 1 return self.n end "
    "local shared = setmetatable({ n = 0 }, { __index = Counter }) math.box = { n = 0 }\n"
    "local a = algorithm { name = 'x', on_boot = function(me, "
    "recovering) if me.id ~= 1 then return end\n";
static const char *const after =
    "\nend, requests = { ASK = { value = 0 } }, indications = { TOLD = { value = 0, who = nobody } "
    "},\n"
    "messages = { HI = { time = 0, past = per_node(0), more = list(2, 0) }, BYE = 'bye' },\n"
    "on_request = { ASK = function() end }, on_message = { HI = function() end, BYE = function() "
    "end },\n"
    "on_timer = { retry = function() end },\n"
    "state = { n = 5, on = true, t = 3 * ms, who = nobody, role = one_of('idle', 'busy'),\n"
    "  votes = per_node(false), seen = per_node(0), log = list(4, { term = 0, value = 7 }),\n"
    "  queue = list(3, nobody), held = list(2, 'HI') }, stable = { term = 1 } }\n"
    "return scenario { nodes = 4, run = a {}, duration = '1s' }\n";

static char *explanation_of(const char *body)
{
    char *text = g_strconcat(before, body, after, NULL);
    outcome o = perform(text, 1, NULL);
    char *words = g_strdup(o.result->explanation ? o.result->explanation : "");
    outcome_clear(&o);
    g_free(text);
    return words;
}

/* The value of an expression in the handler. */
static void gives(const char *body, const char *expected)
{
    char *check = g_strdup_printf("%s", body);
    char *found = explanation_of(check);
    char *words =
        g_strdup_printf("the assertion `%s` in line 4 of x failed on node 1 in on_boot at 0, "
                        "after record ",
                        expected);
    cr_expect(found && g_str_has_prefix(found, words), "%s: %s", body, found);
    g_free(words);
    g_free(found);
    g_free(check);
}

static void fails(const char *body, const char *expected)
{
    char *found = explanation_of(body);
    const char *words = strstr(found, ":4: ");
    char *where = strstr(found, " (x in on_boot on node 1 at 0, after record ");
    cr_expect_not_null(where, "%s", found);
    if (where) {
        *where = '\0';
    }
    cr_expect_str_eq(words ? words + 4 : found, expected, "%s: %s", body, found);
    g_free(found);
}

#define VALUE(text) "me:check(false, " text ")"

Test (lua_algorithm, a_flood_of_messages_from_a_timer_names_the_timer) {
    const run_options little = {.memory = 1 << 20};
    outcome o =
        perform("local function tick(me) me:broadcast('M') me:arm('t', 0 * ms) end\n"
                "return scenario { nodes = 2, duration = '1s', links = { latency = '1ms' },\n"
                "  run = algorithm { name = 'x', messages = { M = 'm' }, on_boot = tick,\n"
                "    on_timer = { t = tick }, on_message = { M = function() end } } {} }",
                1, &little);
    cr_expect(strstr(o.result->explanation, "in flight; the last handler was on_timer"), "%s",
              o.result->explanation);
    outcome_clear(&o);
}

Test (lua_algorithm, a_flood_of_messages_from_requests_names_the_requests) {
    outcome o =
        perform("return scenario { nodes = 2, duration = '1s', links = { latency = '1s' },\n"
                "  run = algorithm { name = 'x', messages = { M = 'm' }, requests = { GO = {} },\n"
                "    on_request = { GO = function(me) me:broadcast('M') end },\n"
                "    on_message = { M = function() end } } {}, faults = { every('1us', request(0, "
                "'GO')) } }",
                1, &(run_options){.memory = 1 << 20});
    cr_expect(strstr(o.result->explanation, "are there too many requests?"), "%s",
              o.result->explanation);
    outcome_clear(&o);
}

Test (lua_algorithm, fields_begin_with_their_defaults) {
    gives(VALUE("me.n .. tostring(me.on) .. tostring(me.t) .. tostring(me.who) .. me.role"),
          "5true3msnobodyidle");
    gives(VALUE("#me.votes .. me.votes:count() .. me.seen[3] .. #me.log .. me.term"), "40001");
    gives(VALUE("me.id .. me.nodes .. me.majority .. #me.neighbours .. me.resources"), "14331");
}

Test (lua_algorithm, constant_tables_are_read_like_others) {
    fails("me:send(peers, 'BYE')", "argument 1 of me:send() is 9, but must be a node from 0 to 3");
    gives("me.log = { { term = 1 }, { term = 2 } } " VALUE("'' .. select(2, me.log:find(wanted))"),
          "2");
    gives(VALUE("next(limits) .. rawlen(limits) .. rawget(limits, 'name')"), "12x");
    gives("local c = Counter:new() c:add() " VALUE("'' .. c:add()"), "2");
}

Test (lua_algorithm, nodes_share_no_object_and_no_table_in_a_library) {
    static const char *const bodies[] = {"shared:add()", "math.box.n = 1"};
    for (size_t i = 0; i < G_N_ELEMENTS(bodies); i++) {
        char *found = explanation_of(bodies[i]);
        cr_expect_not_null(strstr(found, "this table is used by an algorithm"), "%s", found);
        g_free(found);
    }
}

Test (lua_algorithm, a_request_and_a_change_have_the_values_of_their_table_at_the_call) {
    outcome o =
        perform("local a = algorithm { name = 'a', requests = { ASK = { l = list(1, 0) } }, "
                "  messages = { M = { n = 0 } }, state = { seen = 0 },"
                "  on_request = { ASK = function(me, r) me.seen = me.seen * 10 + r.l[1] me:send(1, "
                "'M') end },"
                "  on_message = { M = function(me, m) me.seen = me.seen * 10 + m.n end } }"
                "local faults, ask, body = {}, { l = {} }, {} "
                "for i = 1, 2 do ask.l[1], body.n = i, i "
                "  faults[i], faults[i + 2] = at(i * ms, request(0, 'ASK', ask)), change('M', "
                "nth(i), body) "
                "end "
                "property('p', 'q', function(run) "
                "  assert(run.nodes[0].seen == 12 and run.nodes[1].seen == 12) end) "
                "return scenario { nodes = 2, run = a {}, faults = faults, duration = '1s' }",
                1, NULL);
    cr_expect_null(o.result->explanation, "%s", o.result->explanation);
    outcome_clear(&o);
}

Test (lua_algorithm, fields_can_be_changed) {
    gives("helper(me); me.role, me.who, me.t = 'busy', 2, '5s' " VALUE("me.n .. me.role .. me.who"),
          "6busy2");
    gives("me.votes[3] = true; me.votes[0] = true " VALUE("'' .. me.votes:count()"), "2");
    gives("me.votes = { [2] = true } " VALUE("tostring(me.votes[2]) .. tostring(me.votes[3])"),
          "truefalse");
    gives("me.seen[1] = 3 " VALUE(
              "tostring(me.seen <= me.seen) .. me.seen:count(function(n) return n "
              "> 2 end)"),
          "true1");
}

Test (lua_algorithm, values_with_parts_are_compared_and_shown_by_their_content) {
    gives("me.log = { { term = 1 }, { term = 1 }, { term = 2 } } " VALUE(
              "tostring(me.log[1] == me.log[2]) .. tostring(me.log[1] == me.log[3])"),
          "truefalse");
    gives("me.queue = { 1, 2 } " VALUE("tostring(me.queue) .. tostring(me.seen)"),
          "{1, 2}{0, 0, 0, 0}");
    gives("me.log = { { term = 1 } } " VALUE("tostring(me.log)"), "{{term = 1, value = 7}}");
    fails(VALUE("'t ' .. me.t"),
          "`..` joins texts, not 3ms; write tostring(...) around this value");
}

Test (lua_algorithm, a_new_value_can_refer_to_the_old_one) {
    gives(
        "me.log = { { term = 1, value = 2 } } local e = me.log[1] e.term = 3 me.log[1] = e " VALUE(
            "tostring(me.log)"),
        "{{term = 3, value = 2}}");
    gives("me.log = { { term = 1 }, { term = 2 } } me.log = { me.log[2], { term = 3 }, me.log[1] "
          "} " VALUE("me.log[1].term .. me.log[2].term .. me.log[3].term"),
          "231");
    gives("me.log = { { term = 1 }, { term = 2 } } local t = { me.log[2] } me.log = t " VALUE(
              "me.log[1].term .. #me.log .. type(t[1])"),
          "21table");
    gives("local queue = { length = function() return 3 end } " VALUE("queue:length()"), "3");
    gives("local function copy(t) if type(t) ~= 'table' then return t end local c = {} "
          "for k, v in next, t do c[k] = copy(v) end return setmetatable(c, getmetatable(t)) end "
          "me.log = { { term = 1 } } local c = copy(me.log) c[1].term = 2 " VALUE(
              "me.log[1].term .. c[1].term"),
          "12");
    gives(VALUE("tostring(getmetatable(me.neighbours)) .. tostring(getmetatable(me.log:sub(1)))"),
          "nilnil");
}

Test (lua_algorithm, lists_can_be_sorted) {
    gives("me.queue = { 3, 1, 2 } table.sort(me.queue) " VALUE("tostring(me.queue)"), "{1, 2, 3}");
    gives("me.log = { { term = 2, value = 1 }, { term = 1 } } "
          "table.sort(me.log, function(a, b) return a.term < b.term end) " VALUE(
              "tostring(me.log)"),
          "{{term = 1, value = 7}, {term = 2, value = 1}}");
}

Test (lua_algorithm, a_list_fits_if_its_entries_do) {
    gives("me.log = { { term = 1 } } me.queue = { 2, 1 } local more = me.queue " VALUE(
              "'' .. #more"),
          "2");
}

Test (lua_algorithm, a_missing_or_wrong_argument_of_agree_and_check_is_named) {
    fails("me:agree(1)", "wrong number of arguments; write me:agree(value, \"entry 17\")");
    fails("me:agree({}, 'x')", "argument 1 of me:agree() is a table, but must be an integer");
    fails("me:check()", "wrong number of arguments; write me:check(not me.inside, \"two tokens\")");
}

Test (lua_algorithm, methods_take_no_more_arguments_than_they_use) {
    fails("me:note('a', 'b')", "wrong number of arguments; write me:note(\"I wait\")");
    fails("me:random(1, 6)",
          "me:random(n) takes one number and returns 1 to n; for a to b write a - "
          "1 + me:random(b - a + 1)");
    fails("me.queue:add(1, 2)", "add() has at most 1 argument");
    fails("me.queue = { 0, 1, 2 } me.queue:remove(10)",
          "argument 1 of remove() is 10, but the list has 3 entries, counted from 1");
    fails("me.queue = { 0 } me.queue:sub(0)",
          "argument 1 of sub() is 0, but the list has 1 entry, counted from 1");
    fails("me:broadcast()", "the name of the message is missing; the names are BYE, HI");
}

Test (lua_algorithm, lists_grow_and_shrink) {
    gives("for i = 1, 4 do me.log:add { term = i } end local e = me.log:remove(2) " VALUE(
              "#me.log .. e.term .. e.value .. me.log[2].term"),
          "3273");
    gives("for i = 1, 4 do me.log:add { term = i } end local gone = me.log:remove(2, 3) " VALUE(
              "#me.log .. #gone .. gone[2].term .. me.log[2].term"),
          "2234");
    gives("me.log:add { term = 3, value = 1 } me.log:add { term = 4 } local e, at = me.log:find { "
          "term "
          "= 4 } " VALUE("e.value .. at .. tostring(me.log:find { term = 9 })"),
          "72nil");
    gives("me.queue:add(2) me.queue:add(0) local s = '' for i, n in ipairs(me.queue) do s = s .. i "
          ".. n "
          "end " VALUE("s .. tostring(me.queue[3])"),
          "1220nil");
    gives("me.log:add { term = 1 } me.log[1].term = 8 " VALUE("'' .. me.log[1].term"), "8");
    gives("me.log = { { term = 1 }, { term = 2 } } me.log = {} " VALUE("'' .. #me.log"), "0");
}

Test (lua_algorithm, a_timer_after_a_negative_time_expires_immediately) {
    gives("me:arm('retry', me:clock() - 5 * ms) me:arm('retry', -5 * ms) " VALUE("'on'"), "on");
}

/* The same list, written as people know it from tables. */
Test (lua_algorithm, the_table_library_accepts_lists) {
    gives("table.insert(me.queue, 2) table.insert(me.queue, 1, 3) " VALUE(
              "table.concat(me.queue, ',')"),
          "3,2");
    gives("me.queue = { 1, 2, 3 } local last = table.remove(me.queue) " VALUE(
              "last .. #me.queue .. table.remove(me.queue, 1) .. #me.queue"),
          "3211");
    gives(VALUE("tostring(table.remove(me.queue)) .. #me.queue"), "nil0");
    gives("me.queue = { 1, 2 } me.queue[2] = nil " VALUE("'' .. #me.queue"), "1");
    fails("me.queue = { 1, 2 } me.queue[1] = nil",
          "the new entry is nothing, but must be a node from 0 to 3, or nobody");
}

Test (lua_algorithm, tables_outside_can_be_read) {
    gives(VALUE("#limits .. limits[2] .. limits.name .. table.concat(limits, ',')"), "24x3,4");
    gives("local s = '' for k, v in pairs(limits) do s = s .. k .. v end " VALUE("s"), "1324namex");
}

Test (lua_algorithm, mistakes_have_their_line) {
    static const struct {
        const char *body, *message;
    } cases[] = {
        {"me.m = 1", "\"m\" is not a field of `me` that can be changed: declare it in state = { "
                     "... } with a default such as 0, false or nobody, not nil"},
        {"me.n = 'a'", "n is \"a\", but must be a whole number"},
        {"me.n = 1.5", "n is 1.5, but must be a whole number"},
        {"me.on = 1", "on is 1, but must be true or false"},
        {"me.who = 4", "who is 4, but must be a node from 0 to 3, or nobody"},
        {"me.role = 'bussy'",
         "role is \"bussy\", but must be one of \"idle\", \"busy\"; did you mean 'busy'?"},
        {"me.votes[4] = true", "votes[4]: the nodes are 0 to 3"},
        {"me.votes[nobody] = true", "votes[nobody]: the nodes are 0 to 3"},
#define NO_METHOD(name)                                                                            \
    "votes is a per_node, which has no method or field \"" name "\"; use a node as the index, "    \
    "as in me.votes[m.from] = true, or use count() or pairs()"
        {"me.votes:add(1)", NO_METHOD("add")},
        {"me.votes:remove(1)", NO_METHOD("remove")},
        {"me.votes:find(1)", NO_METHOD("find")},
        {"me.votes:sub(1)", NO_METHOD("sub")},
        {"me.log:add { trem = 1 }",
         "the entry has no field \"trem\"; it has term, value; did you mean 'term'?"},
        {"for i = 1, 4 do me.queue:add(i - 1) end", "queue is full: it has room for 3 entries"},
        {"me.log:add { term = 1 } local e = me.log[1] me.log:remove(1) e.term = 2",
         "this entry of log was removed, replaced or has moved; use what remove() returns, look it "
         "up again, or take it from a copy that sub(1) has made before"},
        {"me.queue = { [0] = 1 }",
         "queue has other keys than 1, 2, ..., but must be a list of entries"},
        {"me.on = 2 > me.who", "nobody is no number; first test the node with `~= nobody`"},
        {"me.n = me.who + 1", "nobody is no number; first test the node with `~= nobody`"},
        {"me.t = uniform('1ms', '2ms') * 2", "a distribution is no number"},
        {"me:send(2, 'HI', setmetatable({}, { __index = { time = 1 } }))",
         "the table for HI inherits values through __index, which dasim does not read; copy them "
         "into the table"},
        {"me:send(2, 'HO')",
         "there is no message \"HO\"; the names are BYE, HI; did you mean 'HI'?"},
        {"me:send(nobody, 'HI')",
         "argument 1 of me:send() contains nobody, but must be a node from 0 to 3"},
        {"me:send(2, 'HI', { tiem = 3 })",
         "HI has no field \"tiem\"; it has more, past, time; did you mean 'time'?"},
        {"me:arm('retyr', '1s')",
         "there is no timer \"retyr\"; the names are retry; did you mean 'retry'?"},
        {"me:indicate('TOLD', { who = 9 })", "who is 9, but must be a node from 0 to 3, or nobody"},
        {"me.send(2, 'HI')", "this is a method: write me:send(3, \"REQUEST\", { time = 5 })"},
        {"me.log = { { term = 1 }, { term = 2 } } me.log[1], me.log[2] = me.log[2], me.log[1]",
         "this entry of log was removed, replaced or has moved; use what remove() returns, look it "
         "up again, or take it from a copy that sub(1) has made before"},
        {"local old = me.votes me.votes = {} me:send(old, 'BYE')",
         "votes was replaced after this value was taken from it, which refers to the field; use it "
         "before, or copy what you need"},
        {"rawset(limits, 1, 2)", "rawset cannot change this table"},
        {"me.t = 5", "t is 5, but a duration needs a unit; did you mean \"5ms\"?"},
        {"limits[1] = 2",
         "this table is used by an algorithm, so it cannot change during the run: all nodes would "
         "share it. Declare a field in state = { ... }, and use me.field"},
        {"local n = math.random(6)",
         "an algorithm has random numbers of its own: write me:random(6)"},
        {"while true do end",
         "the scenario was stopped after 1,000,000 instructions; is there an endless loop?"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        fails(cases[i].body, cases[i].message);
    }
}

/* Mistakes that dasim finds when it reads the file, before any run. */
static void refuses(const char *body, const char *expected)
{
    GError *error = NULL;
    char *text = g_strconcat(before, body, after, NULL), *file = NULL;
    int handle = g_file_open_tmp("algorithm_XXXXXX.lua", &file, NULL);
    cr_assert(handle >= 0 && g_file_set_contents(file, text, -1, NULL));
    catalogue *modules = catalogue_new(NULL);
    scenario *s = scenario_load(file, NULL, 0, 1, modules, &error);
    cr_assert_null(s, "%s", body);
    const char *words = strstr(error->message, ".lua:");
    cr_expect_str_eq(words ? words + 5 : error->message, expected, "%s: %s", body, error->message);
    g_error_free(error);
    catalogue_free(modules);
    close(handle);
    unlink(file);
    g_free(file);
    g_free(text);
}

/* Numbers are always true, but here they are no conditions. */
Test (lua_algorithm, and_or_choose_one_of_two_values) {
    gives("local v = me.n > 9 and me.n or me.t me:check(false, v)", "3ms");
    gives("me:check(false, me.n == 5 and me.n or 2 * me.n)", "5");
    gives("local v = me.who ~= nobody and me.who or me.id me:check(false, v)", "1");
    gives("local v = me.n > 9 and me.n or #({ me.n }) me:check(false, v)", "1");
    refuses("if me.n > 3 and me.n then me.n = 1 end",
            "4: me.n is a number, so it always counts as true; to test that it is set, write me.n "
            "~= 0; for the opposite, write ==");
    refuses("if me.n > 3 or me.n then me.n = 1 end",
            "4: me.n is a number, so it always counts as true; to test that it is set, write me.n "
            "~= 0; for the opposite, write ==");
}

Test (lua_algorithm, handlers_share_no_variables) {
    refuses("count = 1",
            "4: x changes the variable count, which all nodes would share; declare it with "
            "`local`. If the node must keep the value, declare count in state = { ... } and write "
            "me.count");
    refuses("limits = nil",
            "4: x changes the variable limits, which all nodes would share; declare "
            "limits in state = { ... } and write me.limits");
    refuses("if me.role == 'bsy' then helper(me) end",
            "4: role is never \"bsy\", which is not one of its values; did you mean 'busy'?");
    gives("local n = 0 local function add() n = n + 1 end add() add() " VALUE("'' .. n"), "2");
}

/* The decision is on disk before the first message, but the count of messages is not. */
Test (lua_algorithm, a_crash_between_sends_keeps_what_was_written_before) {
    static const char *const text =
        "local a = algorithm { name = 'x', messages = { HI = 'hi' }, requests = { GO = {} },\n"
        "on_message = { HI = function() end }, stable = { decided = false, sent = 0 },\n"
        "on_request = { GO = function(me) me.decided = true for node = 1, 3 do\n"
        "  me:send(node, 'HI') me.sent = node end end },\n"
        "on_boot = function(me, again) if again then me:check(false, tostring(me.decided) .. "
        "me.sent) end "
        "end }\n"
        "return scenario { nodes = 4, run = a {}, duration = '1s', links = { latency = '1ms' },\n"
        "faults = { at(0, crash(0, { after_sends = 2, lasts = '10ms' })), at('1ms', request(0, "
        "'GO')) } "
        "}\n";
    outcome o = perform(text, 1, NULL);
    cr_expect_str_eq(o.result->explanation, "the assertion `true2` in line 5 of x failed on node 0 "
                                            "in on_boot at 11.0 ms, after record 11");
    outcome_clear(&o);
}

Test (lua_algorithm, no_watcher_sees_what_is_written_after_a_crash_between_sends) {
    outcome o = perform(
        "local a = algorithm { name = 'x', messages = { HI = 'hi' }, requests = { GO = {} },\n"
        "  on_message = { HI = function() end }, state = { sent = 0 }, stable = { kept = 0 },\n"
        "  on_request = { GO = function(me) me:note('begins') for node = 1, 3 do\n"
        "    me:send(node, 'HI') me.sent, me.kept = node, node end end } }\n"
        "for _, at in ipairs { 'note', 'crash' } do\n"
        "  property('one_at_' .. at, 'one is sent', function(run) local n = run.nodes[0]\n"
        "    if (n.sent or 1) ~= 1 or n.kept ~= 1 then return 'wrong' end end, { at = at }) end\n"
        "return scenario { nodes = 4, run = a {}, duration = '1s',\n"
        "  faults = { at(0, crash(0, { after_sends = 1 })), at('1ms', request(0, 'GO')) } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "one_at_note")->finding.verdict, VERDICT_HOLDS);
    cr_expect_eq(verdict_of(&o, "one_at_crash")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}

/* A copy of the storage for each message would need 280 MB, and more instructions than allowed. */
Test (lua_algorithm, a_crash_between_many_sends_needs_one_copy_of_a_large_storage) {
    outcome o =
        perform("local a = algorithm { name = 'a', stable = { l = list(500000, 0) },\n"
                "  messages = { M = {} }, on_message = { M = function() end },\n"
                "  on_boot = function(me) me:arm('t', '5ms') end,\n"
                "  on_timer = { t = function(me) for i = 1, 70 do me:send(1, 'M') end end } }\n"
                "return scenario { nodes = 2, duration = '1s', run = a {},\n"
                "  faults = { at('1ms', crash(0, { after_sends = 2 })) } }",
                1, NULL);
    cr_expect_eq(o.result->status, RUN_DONE, "%s", o.result->explanation);
    cr_expect_eq(o.result->faults, 1);
    outcome_clear(&o);
}

/* The field `line` of STORE is after the end of the argument. */
Test (lua_algorithm, a_field_outside_of_an_argument_cannot_be_written) {
    outcome o = perform(
        "local handlers = {}\n"
        "for name in ('FORK EXIT CLOSE DUP OPTION SELECT PIPE MKFIFO OPEN INPUT OUTPUT SOCKET BIND "
        "LISTEN CONNECT ACCEPT SHUTDOWN ATTACH DETACH LOAD STORE WAIT POST'):gmatch('%S+') do "
        "handlers[name] = function() end end\n"
        "local a = algorithm { name = 'a', uses = { 'channel' }, on_indication = handlers,\n"
        "on_boot = function(me) me:request('channel', 'STORE', { line = 7 }) end }\n"
        "return scenario { nodes = 1, run = a { channel = channel.shared_memory {} }, duration = "
        "'1s' }",
        1, NULL);
    const char *words = o.result->explanation ? o.result->explanation : "";
    cr_expect_not_null(strstr(words, "STORE has no field \"line\""), "%s", words);
    outcome_clear(&o);
}

/* The whole text of a scenario whose algorithm has these keys. */
#define WITH_KEYS(head, keys, more)                                                                \
    head "\nreturn scenario { nodes = 2, duration = '1s', " more                                   \
         "\nrun = algorithm { name = 'a', " keys " } {} }"

Test (lua_algorithm, the_first_call_of_a_constructor_tells_other_nodes_nothing) {
    char *said = notes_of(WITH_KEYS("local C = {} function C:new() self.__index = self end",
                                    "on_boot = function(me) me:note(tostring(C.__index == C)) "
                                    "C:new() end",
                                    ""),
                          0, false);
    cr_expect_str_eq(said, "false;false;");
    g_free(said);
}

Test (lua_algorithm, a_function_for_on_keeps_an_object_of_a_class_that_handlers_use) {
    char *said =
        notes_of(WITH_KEYS("local C, kept = { v = 7 }\n"
                           "local function new(c) c.__index = c return setmetatable({}, c) end\n"
                           "on('boot', function() kept = kept or new(C) assert(kept.v == 7) end)",
                           "on_boot = function(me) me:note(tostring(C.__index) .. new(C).v) end",
                           ""),
                 0, false);
    cr_expect_str_eq(said, "nil7;nil7;");
    g_free(said);
}

Test (lua_algorithm, a_constant_table_can_be_the_options_of_a_function) {
    char *said = notes_of(WITH_KEYS("local LIMITS = { min = '5ms', max = '5ms' }",
                                    "on_boot = function(me) me:arm('t', exponential('1s', LIMITS)) "
                                    "end, on_timer = { t = function(me) "
                                    "me:note(tostring(me:clock() == 5 * ms)) end }",
                                    ""),
                          0, false);
    cr_expect_str_eq(said, "true;true;");
    g_free(said);
}

Test (lua_algorithm, an_invariant_sees_what_another_one_remembers) {
    outcome o = perform(
        WITH_KEYS("local seen = {}\n"
                  "property('keeps', 'x', function(run) if run.nodes[1].on then seen[1] = true end "
                  "end, { at = 'any' })\n"
                  "property('reads', 'x', function() if seen[1] then return 'seen' end end, "
                  "{ at = 'any' })",
                  "requests = { GO = {} }, state = { on = false }, "
                  "on_request = { GO = function(me) me.on = not me.on end }",
                  "faults = { at('1ms', request(1, 'GO')), at('2ms', request(1, 'GO')) },"),
        1, NULL);
    cr_expect_eq(verdict_of(&o, "reads")->finding.verdict, VERDICT_VIOLATED);
    outcome_clear(&o);
}
