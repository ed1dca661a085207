/* Properties read the right field of an operation, or say that they cannot. */
#include "test_run.h"

#include <criterion/criterion.h>

/* A client makes the request `change`, unless that is WRITE, and then a READ. READ_OK has the
 * fields `result` with these `values`. */
static void expect_verdict(const char *name, const char *change, const char *fields,
                           const char *result, const char *values, verdict expected)
{
    char *text = g_strdup_printf(
        "local name, op, fields, result, values = '%s', '%s', { %s }, { %s }, { %s }\n"
        "local ok = op .. '_OK'\n"
        "local a = algorithm { name = 'a', provides = 's', promises = { name },\n"
        "  requests = { [op] = fields, READ = {} }, answers = { [op] = ok, READ = 'READ_OK' },\n"
        "  indications = { [ok] = (op == 'TXN' or op == 'SEND') and result or {}, READ_OK = result "
        "},\n"
        "  on_request = { [op] = function(me) me:indicate(ok) end,\n"
        "    READ = function(me) me:indicate('READ_OK', values) end } }\n"
        "return scenario { nodes = 2, run = a {}, processes = { process(0, function(p)\n"
        "  if op ~= 'WRITE' then p:ask(op) end p:sleep('1ms') p:ask('READ') end) } }",
        name, change, fields, result, values);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, name)->finding;
    cr_expect_eq(f->verdict, expected, "%s, %s: %s", result, values, f->reason);
    outcome_clear(&o);
    g_free(text);
}

static void expect_set(const char *result, const char *values, verdict expected)
{
    expect_verdict("every_value_read", "INSERT", "value = 4", result, values, expected);
}

Test (value_shapes, of_several_lists_only_the_one_with_the_name_values_counts) {
    static const char two[] = "pending = list(9, 0), values = list(3, 0)";
    expect_set(two, "pending = { 4 }", VERDICT_VIOLATED);
    expect_set(two, "values = { 4 }", VERDICT_HOLDS);
    expect_set("value_log = list(3, 0), values = list(3, 0)", "value_log = { 4 }",
               VERDICT_INCONCLUSIVE);
    expect_set("a = list(3, 0), b = list(3, 0)", "b = { 4 }", VERDICT_INCONCLUSIVE);
}

Test (value_shapes, flags_and_records_are_not_read_as_numbers) {
    expect_set("values = per_node(false)", "values = { true }", VERDICT_INCONCLUSIVE);
    expect_verdict("serializable", "TXN", "ops = list(8, { key = 0, value = 0 })",
                   "values = list(8, 0)", "", VERDICT_INCONCLUSIVE);
}

static void expect_first_read(const char *fields, const char *values, verdict expected)
{
    expect_verdict("atomic_register", "WRITE", fields, fields, values, expected);
}

Test (value_shapes, a_register_of_records_can_begin_with_nobody) {
    expect_first_read("value = { owner = nobody, count = 0 }", "", VERDICT_HOLDS);
    expect_first_read("value = { owner = nobody, count = 0 }", "value = { count = 1 }",
                      VERDICT_VIOLATED);
    expect_first_read("value = list(4, 0)", "value = { -1, -1 }", VERDICT_VIOLATED);
    expect_first_read("value = { owner = nobody, queue = list(3, 0) }", "", VERDICT_HOLDS);
    expect_first_read("value = per_node(nobody)", "", VERDICT_HOLDS);
    expect_first_read("value = { a = -1, b = -1 }", "", VERDICT_HOLDS);
}

/* `steps`: { request, its values, indication, its values }, one after the other. */
static void expect_history(const char *name, const char *declarations, const char *steps,
                           verdict expected, const char *words)
{
    char *text = g_strdup_printf(
        "local pair = { a = 0, b = 0 }\n"
        "local steps, d = { %s }, { name = 'a', provides = 's', promises = { '%s' }, %s }\n"
        "d.state, d.on_request = { step = 0 }, {}\n"
        "for request in pairs(d.requests) do d.on_request[request] = function(me)\n"
        "  me.step = me.step + 1 me:indicate(steps[me.step][3], steps[me.step][4]) end end\n"
        "return scenario { nodes = 1, run = algorithm(d) {}, processes = { process(0, function(p)\n"
        "  for _, s in ipairs(steps) do p:ask(s[1], s[2]) p:sleep('1ms') end end) } }",
        steps, name, declarations);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, name)->finding;
    cr_expect_eq(f->verdict, expected, "%s: %s", steps, f->reason);
    cr_expect(words == NULL || (f->reason && strstr(f->reason, words)), "%s", f->reason);
    outcome_clear(&o);
    g_free(text);
}

#define CONSENSUS(proposed, decided)                                                               \
    "requests = { PROPOSE = { " proposed " } }, indications = { DECIDE = { " decided " } }"
#define DECISION(proposed, decided) "{ 'PROPOSE', { " proposed " }, 'DECIDE', { " decided " } },"

Test (value_shapes, an_index_can_be_a_record) {
    static const char pairs[] = CONSENSUS("index = pair, cmd = 0", "index = pair, cmd = 0");
    expect_history("agreement", pairs, DECISION("", "") DECISION("", "index = { b = 1 }, cmd = 2"),
                   VERDICT_HOLDS, NULL);
    expect_history("agreement", pairs, DECISION("", "") DECISION("", "cmd = 2"), VERDICT_VIOLATED,
                   "index {a=0 b=0}: ");
    expect_history("validity", pairs, DECISION("", "index = { b = 1 }"), VERDICT_VIOLATED,
                   "index {a=0 b=1}");
    expect_history("termination", pairs, DECISION("index = { a = 7 }", ""), VERDICT_VIOLATED,
                   "index {a=7 b=0}");
}

Test (value_shapes, an_index_with_one_member_gives_no_false_violation) {
    static const char single[] = CONSENSUS("value = 0", "index = { a = 0 }, ballot = 0, value = 0");
    expect_history("agreement", single,
                   DECISION("", "") DECISION("", "index = { a = 1 }, value = 2"),
                   VERDICT_INCONCLUSIVE, "at least two members");
    expect_history("agreement", single, DECISION("", "") DECISION("", "value = 2"),
                   VERDICT_VIOLATED, NULL);
}

Test (value_shapes, the_only_field_of_a_commit_can_be_an_index) {
    expect_history("agreement",
                   "requests = { BEGIN = { tx = 0 } }, indications = { DECIDED = { tx = 0 } }",
                   "{ 'BEGIN', {}, 'DECIDED' }, { 'BEGIN', { tx = 1 }, 'DECIDED', { tx = 1 } }",
                   VERDICT_INCONCLUSIVE, "if `tx` tells decisions apart");
}

Test (value_shapes, a_reason_shows_the_name_of_an_index) {
    expect_history("agreement", CONSENSUS("value = 0", "index = one_of('x', 'y'), value = 0"),
                   DECISION("", "") DECISION("", "value = 2"), VERDICT_VIOLATED, "index x: ");
}

Test (value_shapes, indexes_of_different_kinds_give_no_violation) {
    static const char mixed[] = CONSENSUS("index = 0, value = 0", "index = pair, value = 0");
    expect_history("validity", mixed, DECISION("", ""), VERDICT_INCONCLUSIVE, "same kind");
    expect_history("termination", mixed, DECISION("", ""), VERDICT_INCONCLUSIVE, "same kind");
}

Test (value_shapes, a_list_of_nobody_equals_a_row_of_nobody) {
    expect_history("validity", CONSENSUS("value = per_node(nobody)", "value = list(2, nobody)"),
                   DECISION("", "value = { nobody }"), VERDICT_HOLDS, NULL);
}

#define REGISTER(read_key, value)                                                                  \
    "requests = { CAS = { key = pair, from = pair, to = pair }, READ = { " read_key " } },"        \
    "indications = { CAS_OK = {}, READ_OK = { " value " } },"                                      \
    "answers = { CAS = 'CAS_OK', READ = 'READ_OK' }"
#define SWAP_AND_READ(key, value)                                                                  \
    "{ 'CAS', { to = { b = 5 } }, 'CAS_OK' }, { 'READ', { " key " }, 'READ_OK', { " value " } }"

Test (value_shapes, a_register_can_have_records_as_keys_and_in_a_cas) {
    static const char pairs[] = REGISTER("key = pair", "value = pair");
    expect_history("atomic_register", pairs, SWAP_AND_READ("", "value = { b = 5 }"), VERDICT_HOLDS,
                   NULL);
    expect_history("atomic_register", pairs, SWAP_AND_READ("key = { b = 1 }", ""), VERDICT_HOLDS,
                   NULL);
    expect_history("atomic_register", pairs, SWAP_AND_READ("", ""), VERDICT_VIOLATED,
                   "key {a=0 b=0}");
}

Test (value_shapes, keys_or_values_of_different_kinds_give_no_violation) {
    expect_history("atomic_register", REGISTER("key = 0", "value = pair"),
                   SWAP_AND_READ("", "value = { b = 5 }"), VERDICT_INCONCLUSIVE, "`key` must be");
    expect_history("atomic_register", REGISTER("key = pair", "value = 0"),
                   SWAP_AND_READ("", "value = 5"), VERDICT_INCONCLUSIVE,
                   "`from` and `to` of CAS must be");
}

Test (value_shapes, a_register_without_read_begins_with_a_record_of_zeros) {
    expect_history("atomic_register",
                   "requests = { CAS = { from = pair, to = pair } },"
                   "indications = { CAS_OK = {} }, answers = { CAS = 'CAS_OK' }",
                   "{ 'CAS', { to = { b = 5 } }, 'CAS_OK' }", VERDICT_HOLDS, NULL);
}

Test (value_shapes, records_with_other_members_are_not_compared) {
    expect_history("validity",
                   CONSENSUS("index = pair, value = 0", "index = { b = 0, c = 0 }, value = 0"),
                   DECISION("index = { b = 1 }", "index = { b = 1 }"), VERDICT_INCONCLUSIVE,
                   "same kind");
}

static void expect_broadcast(const char *name, const char *declared, const char *fields,
                             verdict expected)
{
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', provides = 'b', promises = { 'total_order', "
        "'no_creation' }, %s, messages = { M = {} },\n"
        "  on_request = { BROADCAST = function(me) me:send(all(), 'M') end },\n"
        "  on_message = { M = function(me, m) me:indicate('DELIVER', { %s }) end } }\n"
        "local function b(node) return request(node, 'BROADCAST') end\n"
        "return scenario { nodes = 2, run = a {}, duration = '1s',\n"
        "  faults = { at('1ms', b(0)), at('10ms', b(0), b(1)) } }",
        declared, fields);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, name)->finding;
    cr_expect_eq(f->verdict, expected, "%s: %s", declared, f->reason);
    outcome_clear(&o);
    g_free(text);
}

Test (value_shapes, an_origin_alone_is_no_value) {
    expect_broadcast("total_order",
                     "requests = { BROADCAST = {} }, indications = { DELIVER = { origin = 0 } }",
                     "origin = m.from", VERDICT_VIOLATED);
}

#define LIST_OF_RECORDS(member)                                                                    \
    "requests = { BROADCAST = { value = { client = 0, seq = 0 } } }, "                             \
    "indications = { DELIVER = { value = { " member " = 0, seq = 0 } } }"

Test (value_shapes, values_with_other_members_are_not_compared) {
    expect_broadcast("no_creation", LIST_OF_RECORDS("client"), "", VERDICT_HOLDS);
    expect_broadcast("no_creation", LIST_OF_RECORDS("source"), "", VERDICT_INCONCLUSIVE);
}

Test (value_shapes, names_are_no_numbers) {
    expect_set("values = list(3, one_of('a', 'b'))", "values = { 'b' }", VERDICT_INCONCLUSIVE);
    expect_verdict("exact_sum", "ADD", "value = one_of('up', 'down')", "value = 0", "value = 1",
                   VERDICT_INCONCLUSIVE);
    expect_verdict("polls_in_order", "SEND", "stream = one_of('a', 'b'), value = 0", "value = 0",
                   "", VERDICT_INCONCLUSIVE);
}
