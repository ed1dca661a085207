/* A property() with at = "any" that reads variables. See also tests/watching. */
#include "test_run.h"

#include <criterion/criterion.h>

enum { MILLISECOND = 1000 * 1000 };

static void expect_violation_at(const char *text, int64_t at)
{
    outcome o = perform(text, 1, NULL);
    const finding *found = &verdict_of(&o, "invariant")->finding;
    cr_expect_eq(found->verdict, VERDICT_VIOLATED);
    cr_expect_eq(found->at, at);
    outcome_clear(&o);
}

Test (invariants, see_a_variable_that_processes_change_between_two_events) {
    expect_violation_at(
        "local inside = 0\n"
        "property('invariant', 'one is inside', function()\n"
        "  if inside > 1 then return 'two are' end end, { at = 'any' })\n"
        "local function visit(p) p:sleep('3ms') inside = inside + 1 p:sleep('5ms')\n"
        "  inside = inside - 1 end\n"
        "return scenario { nodes = 2, run = mutex.lamport {}, preempt = false,\n"
        "  processes = { process(0, visit), process(1, visit) } }",
        3 * MILLISECOND);
}

Test (invariants, are_asked_again_after_they_have_changed_a_variable_of_their_own) {
    expect_violation_at(
        "local a = algorithm { name = 'a', state = { n = 0 },\n"
        "  on_boot = function(me) me:arm('t', '2ms') end,\n"
        "  on_timer = { t = function(me) me.n = me.n + 1 me:arm('t', '2ms') end } }\n"
        "local is_first = true\n"
        "property('invariant', 'n is not 3', function(run)\n"
        "  if is_first then is_first = false return end\n"
        "  if run.nodes[0].n == 3 then return 'it is' end end, { at = 'any' })\n"
        "return scenario { nodes = 1, run = a {}, duration = '20ms' }",
        6 * MILLISECOND);
}

Test (invariants, see_the_state_before_the_fault_that_an_event_triggers) {
    static const char *const triggers[] = {
        "faults = { when({ timer = 't' }, crash(0)) }",
        "on({ timer = 't' }, function() act(crash(0)) end)",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(triggers); i++) {
        char *text = g_strdup_printf(
            "local a = algorithm { name = 'a', state = { n = 0 },\n"
            "  on_boot = function(me) me:arm('t', '2ms') end,\n"
            "  on_timer = { t = function(me) me.n = 1 end } }\n"
            "property('invariant', 'n is not 1', function(run)\n"
            "  if run.nodes[0].n == 1 then return 'it is' end end, { at = 'any' })\n"
            "local faults = {} %s\n"
            "return scenario { nodes = 1, run = a {}, duration = '20ms', faults = faults }",
            triggers[i]);
        expect_violation_at(text, 2 * MILLISECOND);
        g_free(text);
    }
}

#define ONE_IS_UP(before, actions)                                                                 \
    "property('invariant', 'a node is up', function(run)\n"                                        \
    "  if not (run.nodes[0].up or run.nodes[1].up) then return 'none' end end, { at = 'any' "      \
    "})\n" before                                                                                  \
    " return scenario { nodes = 2, run = mutex.lamport {}, duration = '9ms', faults = {\n"         \
    "  at('1ms', crash(0)), at('3ms', call(function() act(" actions ") end)) } }"

Test (invariants, see_the_state_between_two_actions_of_act) {
    expect_violation_at(ONE_IS_UP("", "crash(1), recover(0)"), 3 * MILLISECOND);
    expect_violation_at(
        ONE_IS_UP("on('crash', function(e) if e.node == 1 then act(recover(1)) end end)",
                  "crash(1)"),
        3 * MILLISECOND);
}

Test (invariants, see_a_variable_that_is_changed_through_the_table_of_globals) {
    expect_violation_at(
        "inside = 0 property('invariant', 'none is inside', function()\n"
        "  if inside > 0 then return 'one is' end end, { at = 'any' })\n"
        "return scenario { nodes = 1, run = mutex.lamport {}, preempt = false, processes = {\n"
        "  process(0, function(p) p:sleep('3ms') _G.inside = 1 p:sleep('1ms') _G.inside = 0 end) } "
        "}",
        3 * MILLISECOND);
}
