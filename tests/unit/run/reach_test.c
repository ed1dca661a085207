/* Cases that a scenario wants to see: the key `reach`. */
#include "test_run.h"

#include <criterion/criterion.h>

/* Runs a lock with this list of cases. */
static outcome lock_with(const char *cases, const char *more, const run_options *options)
{
    char *text = g_strdup_printf("local calls = 0\n"
                                 "return scenario { nodes = 3, run = mutex.coordinator {}, "
                                 "workload = lock_clients { entries = 4 }, %s%s }",
                                 cases, more);
    outcome o = perform(text, 1, options);
    g_free(text);
    return o;
}

#define HOLDER(name, node)                                                                         \
    "['" name "'] = function(run) return run.nodes[0].holder[0] == " #node " end, "

/* The first grant is handled, and only then is node 0 the one that knows the holder. */
Test (reach, names_the_first_record_after_which_the_nodes_are_so) {
    outcome o = lock_with("reach = { " HOLDER("held", 1) HOLDER("never", 7) " }", "", NULL);
    uint32_t count;
    const reached_case *cases = reach_cases(o.result->reach, &count);
    cr_assert_eq(count, 2);
    cr_expect_str_eq(cases[0].of->name, "held");
    cr_expect_gt(cases[0].record, 3);
    cr_expect_lt(cases[0].record, o.result->records);
    cr_expect_eq(cases[1].record, 0);
    char *expected = g_strdup_printf("{\"held\":{\"record\":%d,\"at_ns\":%d},\"never\":null}",
                                     (int)cases[0].record, (int)cases[0].at);
    cr_expect_str_eq(o.result->reached, expected);
    cr_expect_eq(o.result->exit_status, 0);
    g_free(expected);
    outcome_clear(&o);
}

Test (reach, can_read_one_value_with_state) {
    outcome o =
        lock_with("reach = { " HOLDER("a",
                                      2) "b = function() return state(0, 'holder', 0) == 2 end }",
                  "", NULL);
    uint32_t count;
    const reached_case *cases = reach_cases(o.result->reach, &count);
    cr_assert_eq(count, 2);
    cr_expect_gt(cases[0].record, 3);
    cr_expect_eq(cases[1].record, cases[0].record);
    outcome_clear(&o);
}

Test (reach, changes_nothing_in_the_run) {
    outcome with = lock_with("reach = { " HOLDER("held", 1) " }", "", NULL),
            without = lock_with("", "", NULL);
    cr_expect_eq(with.result->digest.low, without.result->digest.low);
    cr_expect_eq(with.result->events, without.result->events);
    cr_expect_null(without.result->reached);
    outcome_clear(&with);
    outcome_clear(&without);
}

Test (reach, is_the_same_in_a_run_that_was_saved_and_restored) {
    const char *cases = "reach = { " HOLDER("first", 1) HOLDER("second", 2) " }";
    outcome whole = lock_with(cases, "", NULL);
    for (uint64_t events = 1; events < 30; events += 7) {
        run_options options = {.restore_after = events};
        outcome moved = lock_with(cases, "", &options);
        cr_expect_str_eq(moved.result->reached, whole.result->reached);
        outcome_clear(&moved);
    }
    outcome_clear(&whole);
}

/* Between the boot of node 0 and that of node 2, nodes are missing; nobody asks then. */
Test (reach, is_not_asked_in_the_middle_of_a_step) {
    outcome o = lock_with("reach = { down = function(run) return not run.nodes[2].up end, "
                          "up = function(run) return run.nodes[2].up end }",
                          "", NULL);
    cr_expect(g_str_has_prefix(o.result->reached, "{\"down\":null,\"up\":{\"record\":3,"), "%s",
              o.result->reached);
    outcome_clear(&o);
}

Test (reach, sees_a_crash_and_a_recovery) {
    const char *cases =
        "reach = { crashed = function(run) return not run.nodes[2].up end, "
        "back = function(run) return run.nodes[0].holder[0] == 2 and not run.nodes[2].up end }";
    outcome o = lock_with(cases, ", faults = { when('GRANT', { to = 2 }, crash(2)) }", NULL);
    cr_expect_null(strstr(o.result->reached, "null"), "%s", o.result->reached);
    outcome_clear(&o);
}

/* A function is called again only if something has changed that it has read. */
Test (reach, asks_only_after_a_change) {
    const char *cases = "reach = { twice = function(run) calls = calls + 1 "
                        "return run.nodes[1].up == nil or calls == 2 end }";
    outcome o = lock_with(cases, "", NULL);
    cr_expect_str_eq(o.result->reached, "{\"twice\":null}");
    outcome_clear(&o);
    o = lock_with(cases, ", faults = { at('1ms', crash(1)) }", NULL);
    cr_expect_neq(o.result->reached[9], 'n', "%s", o.result->reached);
    outcome_clear(&o);
}

Test (reach, a_variable_that_is_shared_but_stays_the_same_is_no_change) {
    outcome o = perform("local n, calls = 3, 0 on('any', function(e) return e.node == n end) "
                        "return scenario { nodes = 3, run = mutex.coordinator {}, "
                        "workload = lock_clients { entries = 5 }, reach = { often = function() "
                        "calls = calls + 1 return calls > n end } }",
                        1, NULL);
    cr_expect_str_eq(o.result->reached, "{\"often\":null}");
    outcome_clear(&o);
}

Test (reach, is_shown_in_the_summary) {
    outcome o =
        lock_with("reach = { " HOLDER("node 1 holds it", 1) HOLDER("never", 7) " }", "", NULL);
    GString *text = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    cr_expect_not_null(strstr(text->str,
                              "\n  never                   not reached   but the run ended "
                              "with messages in flight\n"
                              "  node 1 holds it         reached       record "),
                       "%s", text->str);
    g_string_free(text, TRUE);
    outcome_clear(&o);
}

/* `variables` stands before the scenario, and makes `count` 2. Returns when that was reached. */
static int64_t time_of_count(const char *variables, const char *keys)
{
    char *text = g_strdup_printf("local count = 0 %s return scenario { nodes = 3, %s, "
                                 "run = mutex.coordinator {}, "
                                 "reach = { two = function(run) return count == 2 end } }",
                                 variables, keys);
    outcome o = perform(text, 1, NULL);
    uint32_t count;
    const reached_case *two = reach_cases(o.result->reach, &count);
    int64_t at = two->record > 0 ? two->at : -1;
    outcome_clear(&o);
    g_free(text);
    return at;
}

Test (reach, sees_variables_that_other_functions_change) {
    cr_expect_gt(time_of_count("on('GRANT', function() count = count + 1 end)",
                               "workload = lock_clients { entries = 2 }"),
                 0);
    cr_expect_eq(time_of_count("", "duration = '1s', faults = { "
                                   "at('7ms', call(function() count = 2 end)), "
                                   "at('8ms', call(function() count = 3 end)) }"),
                 7000000);
    cr_expect_geq(time_of_count("", "processes = { process(0, function(p) p:sleep('5ms') "
                                    "count = 2 end) }"),
                  5000000);
}

/* The end of faults and the report of processes write records between events. */
Test (reach, follows_variables_in_a_run_that_is_restored_after_any_event) {
    static const char text[] =
        "local n = 0 on('any', function() n = n + 1 end)\n"
        "measure('n', 'records', function() return n end)\n"
        "local function client(p) p:lock(0) p:sleep('9ms') p:unlock(0) p:sleep('1s') end\n"
        "return scenario { nodes = 3, run = mutex.coordinator {}, duration = '15ms',\n"
        "faults = { at('10ms', pause(1, { lasts = '1s' })), at('12ms', cut(2, 1, { lasts = '1s' "
        "})) },\n"
        "processes = { process(1, client), process(2, client) },\n"
        "reach = { many = function() return n > 20 end, none = function() return n < 0 end } }";
    outcome plain = perform(text, 1, NULL);
    cr_expect_null(strstr(plain.result->reached, "\"many\":null"));
    for (uint64_t events = 1; events <= plain.result->events; events++) {
        outcome o = perform(text, 1, &(run_options){.restore_after = events});
        cr_expect_str_eq(o.result->reached, plain.result->reached);
        outcome_clear(&o);
    }
    outcome_clear(&plain);
}
