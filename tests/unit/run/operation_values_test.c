/* Generic properties with values that are lists or have names, and registers with keys. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

/* `reason`: a part of it; NULL: the property holds. Frees the text. */
static void expect(char *text, const char *name, const char *reason)
{
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, name)->finding;
    cr_expect_eq(f->verdict, reason ? VERDICT_VIOLATED : VERDICT_HOLDS, "%s", text);
    cr_expect(reason == NULL || (f->reason && strstr(f->reason, reason)), "%s", f->reason);
    outcome_clear(&o);
    g_free(text);
}

/* Both nodes get APPEND with `proposed`, and answer APPLIED with `decided`. */
static void judge_log(const char *name, const char *const types[2], const char *proposed,
                      const char *decided, const char *reason)
{
    expect(g_strdup_printf(
               "local a = algorithm { name = 'a', provides = 'log', promises = { '%s' }, "
               "requests = { APPEND = { value = %s } }, indications = { APPLIED = { v = %s } }, "
               "on_request = { APPEND = function(me) me:indicate('APPLIED', { v = %s }) end } }\n"
               "local function append(node) return request(node, 'APPEND', { value = %s }) end\n"
               "return scenario { nodes = 2, run = a {}, duration = '1s', "
               "faults = { at('1ms', append(0), append(1)) } }",
               name, types[0], types[1], decided, proposed),
           name, reason);
}

Test (operation_values, lists_are_compared_with_all_their_entries) {
    const char *const lists[] = {"list(2, 0)", "list(3, 0)"};
    judge_log("agreement", lists, "{ 1 }", "{ 1, 2 }", NULL);
    judge_log("agreement", lists, "{ 1 }", "{ 1, me.id }", "node 1 has APPLIED [1 1]");
    judge_log("validity", lists, "{ 1, 2 }", "{ 1, 2 }", NULL);
    judge_log("validity", lists, "{ 1 }", "{ 1, 0 }", "requested APPEND [1 0] before");
    judge_log("no_creation", lists, "{ 1, 2 }", "{ 1, 3 }", "has APPLIED [1 3]");
    judge_log("reliable_delivery", lists, "{ 1, node }", "{ 1, me.id }", "never delivered [1 0]");
}

Test (operation_values, a_value_can_have_records_or_an_entry_for_each_node) {
    const char *const records[] = {"list(2, { a = 0, b = 0 })", "list(2, { a = 0, b = 0 })"};
    const char *const rows[] = {"0", "per_node(0)"};
    judge_log("validity", records, "{ { a = 1, b = 2 } }", "{ { a = 1, b = 2 } }", NULL);
    judge_log("agreement", records, "{}", "{ { a = 1, b = me.id } }", "{a=[1] b=[1]}");
    judge_log("agreement", rows, "0", "{ [0] = 7, [1] = me.id }", "APPLIED [7 1]");
}

Test (operation_values, nested_values_are_compared_completely) {
    const char *const rows[] = {"0", "list(2, per_node(0))"};
    const char *const records[] = {"0", "list(2, { a = 0, b = per_node(0) })"};
    judge_log("agreement", rows, "0", "{ { [1] = 5 } }", NULL);
    judge_log("agreement", rows, "0", "{ { [1] = me.id } }", "v=[0 1 0 0]");
    judge_log("agreement", rows, "0", "me.id == 0 and {} or { {} }", "{v_count=1");
    judge_log("agreement", records, "0", "{ { b = { [1] = me.id } } }", " b=[0 1 0 0]");
}

Test (operation_values, a_field_called_value_count_is_no_part_of_a_number) {
    const char *const types[] = {"0", "0, value = 0, value_count = 0"};
    judge_log("agreement", types, "0", "0, value = 7, value_count = me.id", NULL);
}

static void cannot_compare(const char *proposed, const char *decided, const char *reason)
{
    char *text = g_strdup_printf(
        "local many = {} for i = 1, 70 do many['f' .. i] = 0 end\n"
        "return scenario { nodes = 2, duration = '1s', run = algorithm { name = 'a', "
        "promises = { 'validity' }, on_request = { PROPOSE = function() end }, "
        "requests = { PROPOSE = { value = %s } }, indications = { DECIDE = { value = %s } } } {} }",
        proposed, decided);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, "validity")->finding;
    cr_assert_eq(f->verdict, VERDICT_INCONCLUSIVE);
    cr_expect_not_null(strstr(f->reason, reason), "%s", f->reason);
    outcome_clear(&o);
    g_free(text);
}

Test (operation_values, values_that_cannot_be_compared_completely_are_inconclusive) {
    cannot_compare("many", "many", "at most 64 fields");
    cannot_compare("per_node(list(2, 0))", "per_node(list(3, 0))", "cannot compare the values");
    cannot_compare("false", "one_of('commit', 'abort')", "cannot compare the values");
    cannot_compare("one_of('commit', 'abort')", "0", "cannot compare the values");
}

Test (operation_values, agreement_asks_only_for_the_value_of_the_decision) {
    outcome o = perform("return scenario { nodes = 2, duration = '1s', run = algorithm { "
                        "name = 'a', promises = { 'agreement' }, requests = { BEGIN = {} }, "
                        "on_request = { BEGIN = function() end }, "
                        "indications = { DECIDED = { commit = false, reason = 0 } } } {} }",
                        1, NULL);
    cr_expect_str_eq(verdict_of(&o, "agreement")->finding.reason,
                     "the property needs a field `value` in DECIDED");
    outcome_clear(&o);
}

Test (operation_values, names_are_compared_and_shown_instead_of_their_numbers) {
    const char *const names[] = {"one_of('a', 'b')", "one_of('b', 'a')"};
    const char *const nodes[] = {"nobody", "nobody"};
    judge_log("validity", names, "'a'", "'a'", NULL);
    judge_log("validity", names, "'a'", "'b'", "has APPLIED b");
    judge_log("validity", nodes, "0", "nobody", "has APPLIED nobody");
}

/* A map with two keys. A WRITE stores its value at `index`. */
static void judge_map(const char *index, const char *reason)
{
    expect(g_strdup_printf(
               "local a = algorithm { name = 'a', provides = 'map', state = { v = per_node(0) }, "
               "promises = { 'atomic_register' }, "
               "requests = { READ = { key = 0 }, WRITE = { key = 0, value = 0 } }, "
               "indications = { READ_OK = { value = 0 }, WRITE_OK = {} }, on_request = { "
               "READ = function(me, m) me:indicate('READ_OK', { value = me.v[m.key] }) end, "
               "WRITE = function(me, m) me.v[%s] = m.value me:indicate('WRITE_OK') end } }\n"
               "return scenario { nodes = 2, run = a {}, duration = '1s', faults = { "
               "at('1ms', request(0, 'WRITE', { key = 1, value = 5 })), "
               "at('2ms', request(0, 'READ', { key = 0 })), "
               "at('3ms', request(0, 'READ', { key = 1 })) } }",
               index),
           "atomic_register", reason);
}

Test (operation_values, each_key_is_a_register) {
    judge_map("m.key", NULL);
    judge_map("0", "node 0 reads 5 for key 0");
}

/* The client never waits, so all operations are at the same instant. */
static void judge_instant(int requests, const char *read, const char *reason)
{
    expect(g_strdup_printf(
               "local a = algorithm { name = 'a', provides = 'map', state = { new = 0, old = 0 }, "
               "promises = { 'atomic_register' }, "
               "requests = { READ = {}, WRITE = { value = 0 } }, "
               "indications = { READ_OK = { value = 0 }, WRITE_OK = {} }, "
               "answers = { READ = 'READ_OK', WRITE = 'WRITE_OK' }, on_request = { "
               "READ = function(me) me:indicate('READ_OK', { value = me.%s }) end, "
               "WRITE = function(me, m) me.old, me.new = me.new, m.value "
               "me:indicate('WRITE_OK') end } }\n"
               "return scenario { nodes = 1, run = a {}, "
               "workload = request_clients { requests = %d, reads = '50%%' } }",
               read, requests),
           "atomic_register", reason);
}

Test (operation_values, operations_of_one_node_at_the_same_instant_keep_their_order) {
    judge_instant(100, "new", NULL);
    judge_instant(100, "old", "no order explains that node 0 reads");
    judge_instant(8, "old", "no order explains that node 0 reads");
}

Test (operation_values, a_later_write_of_another_node_at_the_same_instant_can_explain_a_read) {
    outcome o = perform(
        "local a = algorithm { name = 'a', provides = 'map', promises = { 'atomic_register' }, "
        "requests = { READ = {}, WRITE = { value = 0 } }, "
        "indications = { READ_OK = { value = 0 }, WRITE_OK = {} }, on_request = { "
        "READ = function(me) me:indicate('READ_OK', { value = 7 }) end, "
        "WRITE = function(me) me:indicate('WRITE_OK') end } }\n"
        "local faults = {}\n"
        "for i = 1, 40 do faults[i] = at('1ms', request(0, 'READ')) end\n"
        "faults[41] = at('1ms', request(1, 'WRITE', { value = 7 }))\n"
        "return scenario { nodes = 2, run = a {}, duration = '1s', faults = faults }",
        1, NULL);
    cr_expect_neq(verdict_of(&o, "atomic_register")->finding.verdict, VERDICT_VIOLATED);
    outcome_clear(&o);
}

/* Node 0 has the value, and answers the others with messages that take no time. `read`: what they
 * do for a READ. */
static void judge_copies(const char *read, const char *keys, const char *reason)
{
    expect(g_strdup_printf(
               "local function ask(me) me:send(0, 'ASK', { value = -1 }) end\n"
               "local function write(me, m) me:send(0, 'ASK', { value = m.value }) end\n"
               "local function guess(me) me:indicate('READ_OK', { value = me.id }) end\n"
               "local a = algorithm { name = 'a', provides = 'map', state = { value = 0 }, "
               "promises = { 'atomic_register' }, requests = { READ = {}, WRITE = { value = 0 } }, "
               "indications = { READ_OK = { value = 0 }, WRITE_OK = {} }, "
               "answers = { READ = 'READ_OK', WRITE = 'WRITE_OK' }, "
               "messages = { ASK = { value = 0 }, VALUE = { value = 0 }, DONE = { value = 0 } }, "
               "on_request = { READ = %s, WRITE = write }, on_message = { "
               "ASK = function(me, m) me.value = m.value < 0 and me.value or m.value "
               "me:send(m.from, m.value < 0 and 'VALUE' or 'DONE', { value = me.value }) end, "
               "VALUE = function(me, m) me:indicate('READ_OK', { value = m.value }) end, "
               "DONE = function(me) me:indicate('WRITE_OK') end } }\n"
               "return scenario { nodes = 5, run = a {}, links = { latency = '0ms' }, %s }",
               read, keys),
           "atomic_register", reason);
}

Test (operation_values, many_operations_of_several_nodes_at_one_instant_have_a_verdict) {
    const char *workload = "workload = request_clients { requests = 20, reads = '50%' }";
    judge_copies("ask", workload, NULL);
    judge_copies("guess", workload, "no order explains that node");
}

/* Node 0 writes, and then node 1 reads the old value. */
static void judge_after_write(const char *send, const char *reason)
{
    expect(
        g_strdup_printf(
            "local a = algorithm { name = 'a', provides = 'map', promises = { 'atomic_register' }, "
            "requests = { READ = {}, WRITE = { value = 0 }, TELL = { news = 0 } }, "
            "messages = { NEWS = {} }, "
            "indications = { READ_OK = { value = 0 }, WRITE_OK = {} }, on_request = { "
            "READ = function(me) me:indicate('READ_OK') end, "
            "WRITE = function(me) me:indicate('WRITE_OK') end, "
            "TELL = function(me) me:send(%s, 'NEWS') end }, on_message = { NEWS = function() end } "
            "}\n"
            "return scenario { nodes = 3, run = a {}, links = { latency = '0ms' }, duration = "
            "'1s', "
            "faults = { at('1ms', request(0, 'WRITE', { value = 7 }), request(0, 'TELL')), "
            "when({ received = 'NEWS' }, request(1, 'READ')) } }",
            send),
        "atomic_register", reason);
}

Test (operation_values, a_message_that_takes_no_time_orders_operations_on_a_register) {
    judge_after_write("1", "no order explains that node 1 reads 0");
    judge_after_write("2", NULL);
}
