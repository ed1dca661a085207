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
        "  indications = { [ok] = op == 'TXN' and result or {}, READ_OK = result },\n"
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
