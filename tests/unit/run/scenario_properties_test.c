/* Properties that a scenario defines with property(). */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

static const char *const lock = "return scenario { nodes = 3, run = mutex.coordinator {}, "
                                "workload = lock_clients { entries = 4 }";

/* Runs a lock whose scenario begins with `text`; `more`: additional keys. */
static outcome lock_with(const char *text, const char *more, const run_options *options)
{
    char *file = g_strconcat(text, "\n", lock, more, " }", NULL);
    outcome o = perform(file, 1, options);
    g_free(file);
    return o;
}

/* The reason that a function with this body returns. */
static char *reason_of(const char *body)
{
    char *text = g_strdup_printf("property('words', 'it is quiet', function(run) %s end)", body);
    outcome o = lock_with(text, "", NULL);
    const run_verdict *v = verdict_of(&o, "words");
    const char *reason = v->finding.reason ? v->finding.reason : "";
    const char *words = strstr(reason, "end of the run: ");
    char *found = g_strdup(words ? words + 16 : reason);
    outcome_clear(&o);
    g_free(text);
    return found;
}

static void returns(const char *body, const char *expected)
{
    char *found = reason_of(body);
    cr_expect_str_eq(found, expected, "%s: %s", body, found);
    g_free(found);
}

Test (scenario_properties, the_function_sees_all_operations_in_their_order) {
    returns("return #run.history .. ' ' .. #run.ACQUIRE .. ' ' .. #run.GRANTED", "36 12 12");
    returns("local n = 0 for i, e in ipairs(run.history) do "
            "if i > 1 and e.record <= run.history[i - 1].record then return 'order' end "
            "n = n + 1 end return '' .. n",
            "36");
    returns("for i, e in pairs(run.GRANTED) do if e.name ~= 'GRANTED' then return e.name end end "
            "return tostring(run.GRANTED[13]) .. tostring(run.GRANTED[#run.GRANTED - 12])",
            "nilnil");
    returns("local e = run.ACQUIRE[1] return e.name .. e.node .. e.resource .. tostring(e.at) .. "
            "tostring(run.history[1].fencing)",
            "ACQUIRE000nsnil");
}

Test (scenario_properties, a_record_is_always_the_same_value) {
    returns("local seen = {} seen[run.ACQUIRE[1]] = 'same' return seen[run.history[1]]", "same");
    returns("return tostring(run.ACQUIRE[1] == run.ACQUIRE[2])", "false");
}

Test (scenario_properties, values_of_nodes_are_numbered_from_0) {
    outcome o = perform("local a = algorithm { name = 'a', state = { seen = per_node(0) }, "
                        "on_boot = function(me) me.seen[0] = 7 me.seen[me.nodes - 1] = 8 end }\n"
                        "property('p', 'q', function(run) local seen = run.nodes[1].seen "
                        "return seen[0] .. seen[1] .. seen[2] .. tostring(rawget(seen, 3)) end)\n"
                        "return scenario { nodes = 3, run = a {}, duration = '1s' }",
                        1, NULL);
    const char *reason = verdict_of(&o, "p")->finding.reason;
    cr_expect(g_str_has_suffix(reason, " 708nil"), "%s", reason);
    outcome_clear(&o);
}

Test (scenario_properties, the_function_sees_the_states_of_nodes) {
    returns("return #run.nodes .. tostring(run.nodes[2].up) .. tostring(run.nodes[0].holder[0])",
            "3truenobody");
}

/* Node 1 is up after each event. */
Test (scenario_properties, the_function_sees_how_often_a_node_has_crashed) {
    outcome o = lock_with("property('last', 'x', function(run) return run.nodes[0].crashes .. "
                          "run.nodes[1].crashes .. run.nodes[2].crashes end) "
                          "property('once', 'x', function(run) if run.nodes[1].crashes > 1 then "
                          "return 'twice' end end, { at = 'any' })",
                          ", faults = { at('1ms', crash(1), recover(1)), at('2ms', crash(2)), "
                          "at('3ms', crash(1), recover(1)) }",
                          NULL);
    cr_expect(g_str_has_suffix(verdict_of(&o, "last")->finding.reason, ": 021"));
    cr_expect(g_str_has_suffix(verdict_of(&o, "once")->finding.reason, "3.00 ms: twice"));
    outcome_clear(&o);
}

Test (scenario_properties, a_violation_has_the_record_that_the_function_returns) {
    outcome o = lock_with("property('short', 'there are few entries', function(run) "
                          "if #run.GRANTED > 4 then return 'too many', run.GRANTED[5] end end)",
                          "", NULL);
    const run_verdict *v = verdict_of(&o, "short");
    cr_expect_eq(v->finding.verdict, VERDICT_VIOLATED);
    cr_expect_eq(v->expected, EXPECT_HOLDS);
    cr_expect_gt(v->finding.record, 0);
    cr_expect_lt(v->finding.record, o.result->records);
    cr_expect(g_str_has_prefix(v->finding.reason, "\"there are few entries\" is false at "), "%s",
              v->finding.reason);
    cr_expect_eq(o.result->exit_status, 1);
    outcome_clear(&o);
}

/* At the end of the run, the last RELEASE has arrived. */
Test (scenario_properties, at_checks_during_the_run) {
    const char *text = "property('idle', 'the resource is free', function(run) "
                       "if run.nodes[0].holder[0] ~= nobody then return 'it is not' end end%s)";
    char *only_end = g_strdup_printf(text, ""), *at = g_strdup_printf(text, ", { at = 'GRANTED' }");
    outcome o = lock_with(only_end, "", NULL);
    cr_expect_eq(verdict_of(&o, "idle")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
    o = lock_with(at, "", NULL);
    cr_expect_eq(verdict_of(&o, "idle")->finding.verdict, VERDICT_VIOLATED);
    cr_expect_lt(verdict_of(&o, "idle")->finding.record, 20);
    outcome_clear(&o);
    g_free(only_end);
    g_free(at);
}

/* A limit ends the run: what has happened stays a violation, what is missing could still come. */
Test (scenario_properties, a_run_that_was_cut_short_decides_only_what_has_happened) {
    static const struct {
        const char *result, *more;
        verdict cut, whole;
    } cases[] = {
        {"'entered', run.GRANTED[1]", "", VERDICT_VIOLATED, VERDICT_VIOLATED},
        {"'entered', run.GRANTED[1]", ", { liveness = true }", VERDICT_INCONCLUSIVE,
         VERDICT_VIOLATED},
        {"'node 2 has not finished'", "", VERDICT_INCONCLUSIVE, VERDICT_VIOLATED},
        {"nil", "", VERDICT_INCONCLUSIVE, VERDICT_HOLDS},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf("property('it', 'x', function(run) return %s end%s)",
                                     cases[i].result, cases[i].more);
        outcome o = lock_with(text, "", NULL);
        cr_expect_eq(verdict_of(&o, "it")->finding.verdict, cases[i].whole, "%s", text);
        outcome_clear(&o);
        o = lock_with(text, ", events = 20", NULL);
        cr_expect_eq(verdict_of(&o, "it")->finding.verdict, cases[i].cut, "%s", text);
        outcome_clear(&o);
        g_free(text);
    }
}

/* The digest shows that the property changed nothing, and where the run ended. */
Test (scenario_properties, an_error_is_an_error_of_the_scenario_and_ends_the_run) {
    static const char *const text = "property('it', 'x', function(run) local x = nil + 1 end%s)";
    char *end = g_strdup_printf(text, ""), *at = g_strdup_printf(text, ", { at = 'GRANTED' }");
    outcome o = lock_with(end, "", NULL);
    cr_expect_eq(o.result->exit_status, 2);
    cr_expect_eq(o.result->status, RUN_CALLBACK);
    cr_expect(strstr(o.result->explanation, ".lua:1: "), "%s", o.result->explanation);
    cr_expect_eq(verdict_of(&o, "it")->finding.verdict, VERDICT_INCONCLUSIVE);
    uint64_t whole = o.result->events;
    outcome_clear(&o);
    o = lock_with(at, "", NULL);
    cr_expect_eq(o.result->exit_status, 2);
    cr_expect_lt(o.result->events, whole);
    outcome_clear(&o);
    g_free(end);
    g_free(at);
}

Test (scenario_properties, checking_changes_no_random_number_of_the_run) {
    static const char *const on = "on({ indication = 'GRANTED' }, function(e) "
                                  "if math.random(3) == 1 then act(crash(2)) end end) ";
    char *with = g_strconcat(on,
                             "property('it', 'x', function(run) math.random(9) end, "
                             "{ at = 'GRANTED' })",
                             NULL);
    outcome a = lock_with(on, "", NULL), b = lock_with(with, "", NULL);
    cr_expect(a.result->digest.high == b.result->digest.high &&
              a.result->digest.low == b.result->digest.low);
    outcome_clear(&a);
    outcome_clear(&b);
    g_free(with);
}

Test (scenario_properties, a_run_that_moves_to_another_world_has_the_same_verdict) {
    static const char *const text = "property('it', 'x', function(run) "
                                    "if #run.history > 20 then return 'n', run.history[21] end "
                                    "end, { at = 'GRANTED' })";
    run_options moves = {.restore_after = 10};
    outcome a = lock_with(text, "", NULL), b = lock_with(text, "", &moves);
    cr_expect_eq(verdict_of(&a, "it")->finding.verdict, VERDICT_VIOLATED);
    cr_expect_eq(verdict_of(&a, "it")->finding.record, verdict_of(&b, "it")->finding.record);
    outcome_clear(&a);
    outcome_clear(&b);
}

/* A property that looks at the last two operations costs the same at each of 200,000 operations.
 * The instructions of a run are limited, so a copy of the history for each call would end it. */
Test (scenario_properties, a_long_run_can_be_checked_at_each_operation) {
    outcome o = perform("property('it', 'x', function(run) local last = run.history[#run.history] "
                        "if last.at < run.history[#run.history - 1].at then return 'no', last end "
                        "end, { at = 'GRANTED' })\n"
                        "return scenario { nodes = 5, run = mutex.coordinator {}, "
                        "workload = lock_clients { entries = 13000 } }",
                        1, NULL);
    cr_expect_eq(verdict_of(&o, "it")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}

Test (scenario_properties, are_not_called_false_at_a_time_when_they_were_true) {
    static const struct {
        const char *condition, *options, *words;
    } cases[] = {{"run.nodes[0].x == 0", "{}", "is false at the end of the run"},
                 {"run.nodes[0].x == 0", "{ at = 'SET' }", "is false at the end of the run"},
                 {"#run.SET == 2", "{ at = 'SET' }", "is false at 500 ms"}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf(
            "local a = algorithm { name = 'a', state = { x = 1 }, requests = { SET = { x = 0 } },\n"
            "on_request = { SET = function(me, m) me.x = m.x end } }\n"
            "property('p', 'q', function(run) if %s then return 'r', run.SET[1] end end, %s)\n"
            "return scenario { nodes = 1, run = a {}, duration = '1s', faults = {\n"
            "at('1ms', request(0, 'SET', { x = 7 })), at('500ms', request(0, 'SET')) } }",
            cases[i].condition, cases[i].options);
        outcome o = perform(text, 1, NULL);
        const char *reason = verdict_of(&o, "p")->finding.reason;
        cr_expect(strstr(reason, cases[i].words), "%s", reason);
        outcome_clear(&o);
        g_free(text);
    }
}
