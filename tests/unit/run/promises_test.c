/* A promise is judged on the component that makes it, or not at all. */
#include "test_run.h"

#include "observe/leadership.h"
#include "observe/stack_name.h"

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

/* ------------------------------------------------------------------- the choice of a component */

/* `user` puts an algorithm on top of another one. `greedy` has a token on every node. */
static const char *const parts =
    "local function decider(name, factor) return algorithm { name = name, provides = name,\n"
    "  requests = { [factor == 0 and 'PROPOSE' or 'BEGIN'] = {} },\n"
    "  indications = { DECIDE = { value = 0 } },\n"
    "  on_boot = function(me) me:indicate('DECIDE', { value = me.id * factor }) end,\n"
    "  on_request = { [factor == 0 and 'PROPOSE' or 'BEGIN'] = function() end } } {} end\n"
    "local function nothing() end\n"
    "local function user(name, service, indication, lower) return algorithm { name = name,\n"
    "  provides = name, uses = { service }, on_indication = { [indication] = nothing } }\n"
    "  { [service] = lower } end\n"
    "local function greedy(state, lower) return algorithm { name = 'greedy', provides = 'mutex',\n"
    "  uses = { { 'mutex', optional = true } }, promises = { 'single_token' }, state = state,\n"
    "  messages = { TOKEN = 't' }, tokens = { 'TOKEN' }, on_message = { TOKEN = nothing },\n"
    "  on_request = { ACQUIRE = nothing, RELEASE = nothing },\n"
    "  on_indication = { GRANTED = nothing } } { mutex = lower } end\n"
    "local function says(name, value) return algorithm { name = name, provides = name,\n"
    "  on_boot = function(me) me:agree(value, 'entry') end } {} end\n"
    "local raft = memory.replicated { log = log.raft {} }\n";

static outcome perform_stack(const char *run, const char *more)
{
    char *text = g_strdup_printf("%s return scenario { nodes = 3, duration = '1s', run = %s, %s }",
                                 parts, run, more);
    outcome o = perform(text, 1, NULL);
    g_free(text);
    return o;
}

/* `run` has these two components, in both orders. */
static void expect_choice(const char *a, const char *b, const char *more, const char *name,
                          verdict expected, const char *words)
{
    for (int swaps = 0; swaps < 2; swaps++) {
        char *run = g_strdup_printf("{ %s, %s }", swaps ? b : a, swaps ? a : b);
        char *keys = g_strdup_printf("expect = { %s = 'holds' }, %s", name, more);
        outcome o = perform_stack(run, keys);
        const finding *f = &verdict_of(&o, name)->finding;
        cr_expect_eq(f->verdict, expected, "%s: %s", run, f->reason);
        cr_expect(words == NULL || (f->reason && strstr(f->reason, words)), "%s", f->reason);
        outcome_clear(&o);
        g_free(keys);
        g_free(run);
    }
}

Test (choice, the_highest_component_is_judged_in_any_order) {
    expect_choice("decider('bad', 1)", "user('app', 'good', 'DECIDE', decider('good', 0))", "",
                  "agreement", VERDICT_VIOLATED, NULL);
}

Test (choice, a_deep_promise_does_not_hide_a_higher_component) {
    expect_choice("decider('bad', 1)", "raft", "", "uniform_agreement", VERDICT_VIOLATED, NULL);
}

Test (choice, a_tie_is_inconclusive) {
    expect_choice("decider('bad', 1)", "decider('good', 0)", "", "agreement", VERDICT_INCONCLUSIVE,
                  "both have what it checks");
}

Test (choice, a_tie_without_an_expectation_is_a_remark) {
    outcome o = perform_stack("{ user('a', 'mutex', 'GRANTED', mutex.raymond {}), "
                              "user('b', 'mutex', 'GRANTED', mutex.lamport {}) }",
                              "");
    cr_expect(strstr(o.result->remarks, "mutual_exclusion"), "%s", o.result->remarks);
    outcome_clear(&o);
}

Test (choice, the_tokens_of_another_lock_are_not_counted) {
    expect_choice("greedy { token_holder = true }",
                  "user('app', 'mutex', 'GRANTED', mutex.raymond {})", "", "single_token",
                  VERDICT_VIOLATED, NULL);
}

Test (choice, the_tokens_of_a_lower_lock_do_not_keep_a_promise) {
    expect_choice("greedy(nil, mutex.raymond {})", "says('other', 1)", "", "single_token",
                  VERDICT_INCONCLUSIVE, "no field of `state`");
}

Test (choice, the_rights_of_another_memory_are_not_read) {
    expect_choice("memory.improved_manager {}",
                  "algorithm { name = 'app', provides = 'app', uses = { 'memory' },\n"
                  "  requests = { PUT = {}, GET = {} }, on_request = {\n"
                  "    PUT = function(me) me:request('memory', 'WRITE', { object = 0 }) end,\n"
                  "    GET = function(me) me:request('memory', 'READ', { object = 0 }) end },\n"
                  "  on_indication = { WRITE_DONE = nothing, READ_DONE = nothing,\n"
                  "    WRITE_UNCERTAIN = nothing } }\n"
                  "  { memory = memory.write_invalidate { acknowledge = false } }",
                  "faults = { at('1ms', request(2, 'GET')), at('20ms', request(1, 'PUT')),\n"
                  "  delay('INVALIDATE', nth(1), '100ms') }",
                  "single_writer_or_readers", VERDICT_HOLDS, NULL);
}

Test (choice, the_leader_of_a_log_need_not_be_the_highest_node) {
    expect_choice("mutex.coordinator { request_timeout = '20ms', election = election.bully {} }",
                  "raft", "workload = lock_clients { entries = 1 }", "agreement_on_leader",
                  VERDICT_HOLDS, NULL);
}

Test (choice, components_need_not_agree_with_each_other) {
    expect_choice("says('one', 1)", "says('two', 2)", "", "nodes_agree", VERDICT_HOLDS, NULL);
}

Test (choice, an_election_beside_a_log_is_the_same_in_any_order) {
    static const char *const orders[] = {"'election', 'log'", "'log', 'election'"};
    for (size_t i = 0; i < G_N_ELEMENTS(orders); i++) {
        char *run = g_strdup_printf(
            "algorithm { name = 'top', uses = { %s }, on_indication = { APPLIED = nothing,\n"
            "  APPENDED = nothing, CONFIRMED = nothing, LEADER = nothing } }\n"
            "  { log = log.raft {}, election = election.bully {} }",
            orders[i]);
        outcome o = perform_stack(run, "");
        cr_expect_eq(verdict_of(&o, "agreement_on_leader")->finding.verdict, VERDICT_HOLDS);
        outcome_clear(&o);
        g_free(run);
    }
}

Test (choice, the_name_of_a_stack_shows_what_uses_what) {
    outcome o = perform_stack("algorithm { name = 'top', uses = { 'one', 'app' },\n"
                              "  on_indication = { DECIDE = nothing } }\n"
                              "  { one = decider('one', 0),\n"
                              "    app = user('app', 'two', 'DECIDE', decider('two', 0)) }",
                              "");
    GString *text = g_string_new(NULL);
    stack_append_name(o.result->world, false, text);
    cr_expect_str_eq(text->str, "top on (one and app on two)");
    g_string_free(text, TRUE);
    outcome_clear(&o);
}

/* -------------------------------------------------------------- the same choice for other uses */

#define WATCHED_BULLY                                                                              \
    "user('a', 'election', 'LEADER', "                                                             \
    "election.bully { failure_detector = failure_detector.heartbeat {} })"
#define PLAIN_BULLY "user('b', 'election', 'LEADER', election.bully {})"

/* `run` has these two components, in this order unless `swaps`. */
static outcome perform_pair(const char *a, const char *b, bool swaps, const char *more)
{
    char *run = g_strdup_printf("{ %s, %s }", swaps ? b : a, swaps ? a : b);
    outcome o = perform_stack(run, more);
    g_free(run);
    return o;
}

Test (choice, two_equally_high_elections_have_no_metrics) {
    for (int swaps = 0; swaps < 2; swaps++) {
        outcome o = perform_pair(WATCHED_BULLY, PLAIN_BULLY, swaps, "");
        cr_expect_not(o.result->metrics->has_election);
        cr_expect(strstr(o.result->remarks, "unmeasured_election"), "%s", o.result->remarks);
        outcome_clear(&o);
    }
}

Test (choice, the_metrics_describe_the_highest_election) {
    const char *deep = "algorithm { name = 'c', uses = { 'b' } } { b = " PLAIN_BULLY " }";
    for (int swaps = 0; swaps < 2; swaps++) {
        outcome o = perform_pair(WATCHED_BULLY, deep, swaps, "faults = { at('100ms', crash(2)) }");
        cr_assert(o.result->metrics->has_election);
        cr_expect_eq(leadership_agreed(o.result->metrics->election), 1, "swaps = %d", swaps);
        outcome_clear(&o);
    }
}

Test (choice, the_role_leader_follows_the_terms_of_the_election_that_it_names) {
#define ALL_LEAD(name, term)                                                                       \
    "user('over_" name "', 'election', 'LEADER', algorithm { name = '" name "',\n"                 \
    "  provides = 'election', state = { leader = true }, on_request = { ELECT = nothing },\n"      \
    "  on_boot = function(me) me:indicate('LEADER', { leader = me.id, term = " term                \
    " }) end } {})"
    for (int swaps = 0; swaps < 2; swaps++) {
        outcome o = perform_pair(ALL_LEAD("x", "me.id + 1"), ALL_LEAD("y", "9 - me.id"), swaps,
                                 "faults = { at('1ms', crash(role('x.leader'))) }");
        cr_expect_not(world_is_up(o.result->world, 2), "swaps = %d", swaps);
        outcome_clear(&o);
    }
}

/* An election without a field for its leader. Node 1 names itself at 100 ms. */
#define NAMES_1(uses, lower)                                                                       \
    "algorithm { name = 'mine', provides = 'election', on_request = { ELECT = nothing }, " uses    \
    "  on_boot = function(me) me:arm('t', '100ms') end,\n"                                         \
    "  on_timer = { t = function(me) me:indicate('LEADER', { leader = 1 }) end } } { " lower " }"

static void expect_crashed(outcome o, uint32_t expected)
{
    for (uint32_t node = 0; node < 3; node++) {
        cr_expect_eq(world_is_up(o.result->world, node), node != expected, "node %u", node);
    }
    outcome_clear(&o);
}

Test (choice, an_election_without_a_field_has_the_role_leader_before_the_one_below_it) {
    const char *run =
        NAMES_1("uses = { 'election' }, on_indication = { LEADER = nothing },",
                "election = election.bully { failure_detector = failure_detector.heartbeat {} }");
#define CRASH(time, whom) "faults = { at('" time "', crash(" whom ")) }"
    expect_crashed(perform_stack(run, CRASH("200ms", "leader()")), 1);
    expect_crashed(perform_stack(run, CRASH("200ms", "role('mine.leader')")), 1);
    expect_crashed(perform_stack(run, CRASH("200ms", "role('bully.leader')")), 2);
    expect_crashed(perform_stack(run, CRASH("90ms", "leader()")), 2);
    expect_crashed(perform_stack(run, CRASH("90ms", "role('mine.leader')")), NOBODY);
}

Test (choice, a_role_can_name_an_election_without_a_field_beside_another_one) {
    for (int swaps = 0; swaps < 2; swaps++) {
        expect_crashed(perform_pair("user('b', 'election', 'LEADER', " NAMES_1("", "") ")",
                                    WATCHED_BULLY, swaps,
                                    "faults = { at('200ms', crash(role('mine.leader'))) }"),
                       1);
    }
}

Test (choice, a_request_for_a_transport_does_not_go_to_a_channel) {
    for (int swaps = 0; swaps < 2; swaps++) {
        outcome o = perform_pair("transport.sliding_window {}", "channel.pipe {}", swaps,
                                 "faults = { at('1ms', request(0, 'OUTPUT', { process = 1 })) }");
        cr_expect_gt(o.result->metrics->sent, 0, "swaps = %d", swaps);
        outcome_clear(&o);
    }
}

/* ------------------------------------------------------------------ indications without handler */

static bool reports_lost(const char *lease, const char *handler)
{
    char *run = g_strdup_printf(
        "algorithm { name = 'holder', uses = { 'mutex' },\n"
        "  on_boot = function(me) me:request('mutex', 'ACQUIRE', { resource = 0 }) end,\n"
        "  on_indication = { GRANTED = nothing, %s } }\n"
        "{ mutex = mutex.coordinator { %s } }",
        handler, lease);
    outcome o = perform_stack(run, "");
    bool reports = o.result->remarks && strstr(o.result->remarks, "ignored_answer");
    outcome_clear(&o);
    g_free(run);
    return reports;
}

Test (unhandled, an_indication_that_arrives_without_a_handler_is_a_remark) {
    const char *lease = "lease = '10ms', request_timeout = '100ms'";
    cr_expect(reports_lost(lease, ""));
    cr_expect_not(reports_lost(lease, "LOST = nothing"));
    cr_expect_not(reports_lost("", ""));
}

/* ------------------------------------------------------------------------- names of components */

Test (component_names, need_only_as_many_users_as_tell_them_apart) {
    outcome o = perform(
        "local wrap = algorithm { name = 'wrap', provides = 's', state = { is_top = false },\n"
        "  uses = { { 's', optional = true } },\n"
        "  on_boot = function(me) me.is_top = me:has('s') end }\n"
        "property('named', 'all names work', function(run) local n = run.nodes[0]\n"
        "  if n['wrap.wrap.is_top'] or n['run.wrap.wrap.is_top'] or not n['run.wrap.is_top'] then\n"
        "    return 'wrong component' end end)\n"
        "return scenario { nodes = 1, duration = '1s', run = wrap { s = wrap {} } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "named")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}
