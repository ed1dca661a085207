/* A promise is judged on the component that makes it, or not at all. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

/* `good` decides the same on both nodes, `bad` does not. `top` has no decisions. */
static void expect_promise(const char *run, const char *name, verdict expected, const char *words)
{
    char *text = g_strdup_printf(
        "local function decider(name, request, factor, promises) return algorithm {\n"
        "  name = name, provides = name, promises = promises, requests = { [request] = {} },\n"
        "  indications = { DECIDE = { value = 0 } },\n"
        "  on_boot = function(me) me:indicate('DECIDE', { value = me.id * factor }) end,\n"
        "  on_request = { [request] = function() end } } {} end\n"
        "local function good(...) return decider('good', 'PROPOSE', 0, { ... }) end\n"
        "local function bad(...) return decider('bad', 'BEGIN', 1, { ... }) end\n"
        "local function top(promise, service, indication, lower) return algorithm {\n"
        "  name = 'top', uses = { service }, promises = { promise },\n"
        "  on_indication = { [indication] = function() end } } { [service] = lower } end\n"
        "return scenario { nodes = 2, duration = '1s', run = %s }",
        run);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, name)->finding;
    cr_expect_eq(f->verdict, expected, "%s: %s", run, f->reason);
    cr_expect(words == NULL || (f->reason && strstr(f->reason, words)), "%s", f->reason);
    outcome_clear(&o);
    g_free(text);
}

Test (promises, are_not_judged_on_a_neighbour) {
    expect_promise("{ bad('agreement'), good() }", "agreement", VERDICT_VIOLATED, NULL);
    expect_promise("{ good(), bad('agreement') }", "agreement", VERDICT_VIOLATED, NULL);
    expect_promise("{ good('agreement'), bad() }", "agreement", VERDICT_HOLDS, NULL);
}

Test (promises, about_the_same_operations_can_be_judged_on_different_components) {
    const char *run = "{ bad('agreement'), good('uniform_agreement') }";
    expect_promise(run, "agreement", VERDICT_VIOLATED, NULL);
    expect_promise(run, "uniform_agreement", VERDICT_HOLDS, NULL);
}

Test (promises, of_two_components_do_not_hold_because_one_keeps_them) {
    expect_promise("{ bad('agreement'), good('agreement') }", "agreement", VERDICT_INCONCLUSIVE,
                   "bad and good both promise it");
}

Test (promises, are_not_judged_on_a_lower_component) {
    expect_promise("top('agreement', 'good', 'DECIDE', good())", "agreement", VERDICT_INCONCLUSIVE,
                   "top promises it, but does not have both");
    expect_promise("top('mutual_exclusion', 'mutex', 'GRANTED', mutex.coordinator {})",
                   "mutual_exclusion", VERDICT_INCONCLUSIVE, "does not provide mutex");
}
