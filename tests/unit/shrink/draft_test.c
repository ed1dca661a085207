/* Changes of single values in the text of a scenario; everything else stays. */
#include "shrink/draft.h"

#include <criterion/criterion.h>

static const char text[] = "-- What is asked?\n"
                           "--\n"
                           "-- More.\n"
                           "local n = param(\"nodes\", 6, \"number of nodes\")\n"
                           "return scenario {\n"
                           "  nodes    = n, -- all\n"
                           "  run      = mutex.raymond {},\n"
                           "  links    = { latency = \"2ms\", loss = \"1%\" },\n"
                           "  workload = lock_clients { entries = 8 },\n"
                           "  clocks   = {}, -- exact\n"
                           "  faults   = {\n"
                           "    at(0, crash(1), crash(2)),\n"
                           "    when(\"GRANT\", call(function() print({ 1, 2 }) end)),\n"
                           "  },\n"
                           "}\n";

/* The changed line of the text; NULL: there is none. */
static void changes(char *changed, const char *line)
{
    cr_assert_not_null(changed);
    if (line) {
        cr_expect_not_null(strstr(changed, line), "%s", changed);
    }
    g_free(changed);
}

Test (draft, a_value_can_be_replaced_added_and_removed) {
    changes(draft_set(text, "run", "mutex.lamport {}"),
            "\n  run      = mutex.lamport {},\n  links");
    changes(draft_set(text, "links.latency", "\"5ms\""), "{ latency = \"5ms\", loss = \"1%\" },\n");
    changes(draft_set(text, "workload.hold", "\"5ms\""), "{ entries = 8, hold = \"5ms\" },\n");
    changes(draft_set(text, "clocks.drift", "\"5ppm\""),
            "clocks   = { drift = \"5ppm\" }, -- exact");
    changes(draft_set(text, "seed", "7"), "\n  },\n  seed     = 7,\n}\n");
    changes(draft_set(text, "links.loss", NULL), "  links    = { latency = \"2ms\" },\n");
    changes(draft_set(text, "clocks", NULL), "entries = 8 },\n  faults   = {");
    changes(draft_set(text, "settle", NULL), text);
    changes(draft_set("scenario { ['ab'] = 1, [ \"a\" ] = 2 }", "a", "3"), "= 1, [ \"a\" ] = 3 }");
    changes(draft_set("scenario {\n  a = 1, b = 2,\n}", "b", NULL), "{\n  a = 1,\n}");
}

Test (draft, a_comment_disappears_with_the_value_that_it_describes) {
    changes(draft_set(text, "nodes", "2"), "  nodes    = 2,\n  run");
    changes(draft_set(text, "nodes", "n"), "  nodes    = n, -- all\n");
    changes(draft_set("scenario { a = 1 -- one\r\n}", "a", "2"), "{ a = 2\r\n}");
    changes(draft_set("scenario { a = 1, --[[ b ]] b = 1 }", "a", "2"), "2, --[[ b ]] b = 1 }");
    changes(draft_set("scenario { a = 1, b = 1, -- b\n}", "a", "2"), "2, b = 1, -- b\n");
}

Test (draft, a_long_comment_stays_whole_if_the_entry_before_it_is_removed) {
    changes(draft_set("scenario {\n  a = 1, --[[\n  b = 2, ]]\n}", "a", NULL), "--[[\n  b = 2, ]]");
    changes(draft_set("scenario {\n  a = 1, --[=[ c ]=] b = 2,\n}", "a", NULL), "c ]=] b = 2,");
    changes(draft_set("scenario {\n  a = 1 --[[ c ]],\n  b = 2 }", "a", NULL), "{\n  b = 2 }");
    changes(draft_set("scenario { a = 1 -- c\n  , b = 2 }", "a", NULL), "{ b = 2 }");
    changes(draft_set("scenario {\n  a = 1, --[1] c\n}", "a", NULL), "{\n}");
}

Test (draft, a_number_that_comes_from_a_parameter_changes_there) {
    changes(draft_set_number(text, "nodes", 3),
            "local n = param(\"nodes\", 3, \"number of nodes\")\n");
    changes(draft_set_number(text, "workload.entries", 3), "lock_clients { entries = 3 },\n");
    changes(draft_set_param(text, "nodes", "4"), "param(\"nodes\", 4, ");
    changes(draft_set_param("param('port', \"80\")", "port", "7"), "param('port', \"7\")");
    changes(draft_set_param("param('port', 80)", "port", "\"\\"), "param('port', \"\\\"\\\\\")");
    cr_expect_null(draft_set_param(text, "node", "4"));
}

Test (draft, a_number_changes_wherever_other_values_depend_on_it) {
    changes(draft_set_number("local N = 4 -- all\nscenario { nodes = N }", "nodes", 2),
            "local N = 2 -- all\nscenario { nodes = N }");
    changes(draft_set_number("f(param('n', 4)) scenario { nodes = param('n', 4) }", "nodes", 2),
            "f(param('n', 2)) scenario { nodes = param('n', 2) }");
    cr_expect_null(draft_set_number("local F = 1\nscenario { nodes = 2 * F + 1 }", "nodes", 2));
    cr_expect_null(draft_set_number("local N = 4 + 1\nscenario { nodes = N }", "nodes", 2));
}

Test (draft, a_value_with_a_unit_is_a_product_if_the_default_is_no_string) {
    changes(draft_set_param("param('t', 1 * ms)", "t", "2ms"), "param('t', 2 * ms)");
    changes(draft_set_param("param('t', 1 * ms)", "t", "1.5s"), "param('t', 1500 * ms)");
    changes(draft_set_param("param('t', 1 * s)", "t", "0ms"), "param('t', 0 * ");
    changes(draft_set_param("param('p', 50 * percent)", "p", "2.5%"), "param('p', 25000 * ppm)");
    changes(draft_set_param("param('z', 1 * KiB)", "z", "1.5KiB"), "1536 * (KiB / 1024))");
    changes(draft_set_param("param('t', \"1ms\")", "t", "2ms"), "param('t', \"2ms\")");
    changes(draft_set_param("param('t', [[1ms]])", "t", "2ms"), "param('t', \"2ms\")");
    changes(draft_set_param("param('rate', fast)", "rate", "1MB/s"), "param('rate', \"1MB/s\")");
}

Test (draft, a_table_that_is_not_in_the_text_cannot_change) {
    cr_expect_null(draft_set("return scenario(all)", "nodes", "3"));
    cr_expect_null(draft_set("return scenario { workload = clients }", "workload.entries", "3"));
    cr_expect(draft_can_set("return scenario { workload = clients }", "workload"));
}

Test (draft, a_table_that_may_not_be_the_value_does_not_change) {
    cr_expect_not(draft_can_set("scenario { links = x and {} or {} }", "links.loss"));
    cr_expect_not(draft_can_set("scenario { links = x or f {} }", "links.loss"));
    cr_expect_not(draft_can_set("scenario { links = ({ a = {} })[x] }", "links.loss"));
    cr_expect_not(draft_can_set("scenario { links = f({}).a, nodes = 1 }", "links.loss"));
    cr_expect(draft_can_set("scenario { links = (f({} --[[ c ]] )), nodes = 1 }", "links.loss"));
    cr_expect(draft_can_set("scenario { links = f {} or x }", "links.loss"));
}

Test (draft, entries_are_as_the_user_has_written_them) {
    GArray *entries = draft_entries(text, "faults");
    cr_assert_eq(entries->len, 2);
    const draft_entry *first = &g_array_index(entries, draft_entry, 0);
    const draft_entry *second = &g_array_index(entries, draft_entry, 1);
    cr_expect_str_eq(first->text, "at(0, crash(1), crash(2))");
    cr_expect_eq(first->first_line, 12);
    cr_expect_str_eq(second->text, "when(\"GRANT\", call(function() print({ 1, 2 }) end))");
    cr_expect_eq(second->last_line, 13);
    g_array_unref(entries);
    cr_expect_null(draft_entries("return scenario { faults = all }", "faults"));
    entries = draft_entries("return scenario { }", "faults");
    cr_expect_eq(entries->len, 0);
    g_array_unref(entries);
}

Test (draft, the_first_comment_is_replaced) {
    changes(draft_set_comment(text, "-- New.\n"), "-- New.\nlocal n = ");
    changes(draft_set_comment("return 1", "-- New.\n"), "-- New.\nreturn 1");
}

Test (draft, nodes_have_lower_ids_if_one_is_removed) {
    changes(draft_remove_node("at(\"1s\", crash(3), cut(2, 0, { lasts = \"5s\" }))", 1),
            "at(\"1s\", crash(2), cut(1, 0, { lasts = \"5s\" }))");
    changes(draft_remove_node("drop(\"A\", nth(4), { from = 5, to = 0 })", 3),
            "drop(\"A\", nth(4), { from = 4, to = 0 })");
    changes(draft_remove_node("process(4, worker(0, 5))", 2), "process(3, worker(0, 5))");
    cr_expect_null(draft_remove_node("request(2, \"PUT\", { value = 7 })", 2));
    changes(draft_remove_node("partition({ 0, 2 }, { 3 }, { lasts = 5 * ms })", 1),
            "partition({ 0, 1 }, { 2 }, { lasts = 5 * ms })");
    cr_expect_null(draft_remove_node("mend(0, 2)", 2));
    changes(draft_remove_node("partition({ 0, 1 }, { 2, 3 })", 0), "partition({ 0 }, { 1, 2 })");
    changes(draft_remove_node("partition({0,1},{2,3})", 1), "partition({0},{1,2})");
    changes(draft_remove_node("partition({ 0 }, { 1, 2, 3 })", 3), "partition({ 0 }, { 1, 2 })");
    cr_expect_null(draft_remove_node("partition({ 0 }, { 1, 2 })", 0));
}

Test (draft, an_error_names_the_lines_of_the_original) {
    static const char original[] = "a()\nb()\nc()\n", draft[] = "-- new\n\na()\nb()\nd()\n";
    changes(draft_original_error(draft, "x.lua:3: it differs, in line 4; so", "x.lua", original),
            "x.lua:1: it differs, in line 2; so");
    changes(draft_original_error(draft, "x.lua:5: it differs, in line 5; so", "x.lua", original),
            "x.lua: it differs; so");
}

Test (draft, reads_all_white_space_and_all_strings_of_lua) {
    changes(draft_set("scenario {\v a = \"5\\z\n  m, b = s\",\f\v b = 2 }", "b", "3"),
            "s\",\f\v b = 3 }");
    changes(draft_set("scenario { a = \"5\\\r\n, b = s\", b = 2 }", "b", "3"), "s\", b = 3 }");
}

Test (draft, avoids_the_variables_of_a_loop) {
    changes(draft_calls("for i, drop in pairs(t) do return scenario {} end", "drop(1)"),
            "_G.drop(1)");
    changes(draft_calls("for drop = 1, 2 do end return scenario {}", " drop(1)"), " drop(1)");
    changes(draft_calls("local _G, drop return scenario {}", "drop(1)"), "_ENV.drop(1)");
}

Test (draft, finds_faults_behind_their_indices) {
    GArray *entries = draft_entries("scenario { faults = { [1] = drop('A') } }", "faults");
    cr_expect_str_eq(g_array_index(entries, draft_entry, 0).text, "drop('A')");
    g_array_unref(entries);
}

Test (draft, does_not_list_faults_whose_indices_change_their_order) {
    cr_expect_null(
        draft_entries("scenario { faults = { [2] = drop('A'), [1] = drop('B') } }", "faults"));
    cr_expect_null(
        draft_entries("scenario { faults = { { [n] = drop('A'), drop('B') } } }", "faults"));
}
