/* Costs of elections, compared with published formulas. They must be equal. The literature numbers
 * the processes from 1 to N, so its process i is our node i - 1. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <inttypes.h>
#include <string.h>

static const int64_t ms = 1000000;

static scenario *scenario_of(const char *format, ...) G_GNUC_PRINTF(1, 2);

static scenario *scenario_of(const char *format, ...)
{
    va_list more;
    va_start(more, format);
    char *text = g_strdup_vprintf(format, more);
    va_end(more);
    scenario *s = scenario_of_text(text, 1);
    g_free(text);
    return s;
}

static run_result *run_once(scenario *s)
{
    GError *error = NULL;
    run_options options = {0};
    run_result *r = run_scenario(s, 1, &options, &error);
    cr_assert_not_null(r, "%s", error ? error->message : "");
    cr_assert_eq(r->status, RUN_DONE);
    cr_assert_eq(r->exit_status, 0, "all agree in the end");
    return r;
}

static int64_t sent(const scenario *s, const run_result *r, const char *message)
{
    uint32_t count;
    const message_count *all = metrics_messages(r->metrics, &count);
    for (uint32_t i = 0; i < count; i++) {
        const dasim_algorithm *a = s->stack[all[i].component].algorithm;
        if (strcmp(a->messages[all[i].type].name, message) == 0) {
            return (int64_t)all[i].sent;
        }
    }
    cr_assert_fail("no message %s", message);
    return -1;
}

static void expect_sent(const scenario *s, const run_result *r, const char *message,
                        int64_t expected, const char *label)
{
    int64_t found = sent(s, r, message);
    cr_expect_eq(found, expected, "%s: %" PRId64 " %s, expected %" PRId64, label, found, message,
                 expected);
}

/* ---------------------------------------------------------------------------------- bully */

enum { NODES_MAX = 32 };

#define BULLY                                                                                      \
    "return scenario { nodes = %d, links = { latency = '10ms' }, duration = '10s', "               \
    "run = election.bully { timeout = '25ms' }, "

/* Checks the costs if process N has crashed and process `i` detects it. */
static void expect_election(const scenario *s, const run_result *r, int64_t n, int64_t i)
{
    char *label = g_strdup_printf("%d processes, %d finds out", (int)n, (int)i);
    expect_sent(s, r, "ELECTION", (n - i) * (n - i + 1) / 2, label);
    expect_sent(s, r, "OK", (n - i) * (n - i - 1) / 2, label);
    expect_sent(s, r, "COORDINATOR", n - 2, label);
    cr_expect_eq(r->metrics->sent, (uint64_t)((n - i) * (n - i) + n - 2), "%s", label);
    g_free(label);
}

Test (figures_bully, an_election_costs_what_the_formula_says_for_every_n_and_i) {
    for (int n = 2; n <= NODES_MAX; n++) {
        scenario *s =
            scenario_of(BULLY "faults = { at('10ms', crash(leader())), at('20ms', elect(0)) } }",
                        n);
        for (int i = 1; i < n; i++) {
            g_array_index(s->faults, fault, 1).action.who.number = (uint32_t)i - 1;
            run_result *r = run_once(s);
            expect_election(s, r, n, i);
            run_result_free(r);
        }
        scenario_free(s);
    }
}

Test (figures_bully, if_all_nodes_detect_the_crash_it_costs_as_much_as_for_the_lowest) {
    for (int n = 2; n <= NODES_MAX; n++) {
        scenario *s =
            scenario_of(BULLY
                        "faults = { at('10ms', crash(leader())), at('20ms', elect(any())) } }",
                        n);
        run_result *r = run_once(s);
        expect_election(s, r, n, 1);
        cr_expect_eq(r->metrics->sent, (uint64_t)(n * n - n - 1));
        run_result_free(r);
        scenario_free(s);
    }
}

Test (figures_bully, with_failure_detectors_it_costs_the_same) {
    for (int n = 2; n <= 9; n++) {
        scenario *s = scenario_of(
            "return scenario { nodes = %d, links = { latency = '10ms' }, duration = '2s', "
            "run = election.bully { timeout = '25ms', failure_detector = "
            "failure_detector.heartbeat {} }, faults = { at('990ms', crash(leader())) } }",
            n);
        run_result *r = run_once(s);
        int64_t without_beats = (int64_t)r->metrics->sent - sent(s, r, "HEARTBEAT");
        cr_expect_eq(without_beats, n * n - n - 1);
        run_result_free(r);
        scenario_free(s);
    }
}

Test (figures_bully, the_highest_node_becomes_the_leader_immediately_after_its_recovery) {
    for (int n = 2; n <= NODES_MAX; n++) {
        scenario *s =
            scenario_of(BULLY "warm_up = '200ms', faults = { at('10ms', crash(leader())), "
                              "at('20ms', elect(0)), at('300ms', recover(%d)) } }",
                        n, n - 1);
        run_result *r = run_once(s);
        expect_sent(s, r, "COORDINATOR", n - 1, "recovery");
        cr_expect_eq(r->metrics->sent, (uint64_t)n - 1);
        cr_expect_eq(histogram_max(r->metrics->agreeing), 10 * ms, "one delay later");
        run_result_free(r);
        scenario_free(s);
    }
}

/* The ELECTION message takes one delay, then the next highest node waits for its timeout, and its
 * COORDINATOR message takes another delay. */
Test (figures_bully, an_election_takes_two_delays_and_one_timeout) {
    scenario *s =
        scenario_of(BULLY "faults = { at('10ms', crash(leader())), at('10ms', elect(0)) } }", 7);
    run_result *r = run_once(s);
    cr_expect_eq(histogram_max(r->metrics->agreeing), (10 + 25 + 10) * ms);
    run_result_free(r);
    scenario_free(s);
}

/* Compares the LEADER indications after the start with `expected`: "node leader time, ..." */
static void expect_named(const char *rest, const char *expected)
{
    scenario *s = scenario_of(
        "local heard = {} on({ indication = 'LEADER' }, function(e) if e.at > 0 * ms then "
        "heard[#heard + 1] = e.node .. ' ' .. e.body.leader .. ' ' .. tostring(e.at) end end) "
        "local check = at('50s', call(function() local all = table.concat(heard, ', ') "
        "if all ~= '%s' then error('heard: ' .. all) end end)) return scenario { nodes = 3, "
        "run = election.bully { timeout = '2s' }, links = { latency = '3s' }, duration = '60s', "
        "faults = { check, %s } }",
        expected, rest);
    GError *error = NULL;
    run_options options = {0};
    run_result *r = run_scenario(s, 1, &options, &error);
    cr_expect_eq(r->status, RUN_DONE, "%s", r->explanation);
    run_result_free(r);
    scenario_free(s);
}

Test (figures_bully, with_a_timeout_below_two_delays_there_can_be_two_leaders) {
    expect_named("at(0, crash(2), elect(0), elect(1))",
                 "0 0 2s, 1 1 2s, 0 1 5s, 1 1 5s, 0 1 8s"); /* two leaders from 2 s to 5 s */
    expect_named("at(0, crash(2), elect(0))", "0 0 2s, 1 1 5s, 0 1 8s"); /* from 5 s to 8 s */
}

Test (figures_bully, a_new_election_for_every_message_costs_exponentially_many_messages) {
    for (int n = 2; n <= 16; n++) {
        scenario *s = scenario_of(
            "return scenario { nodes = %d, links = { latency = '10ms' }, duration = '10s', "
            "run = election.bully { timeout = '25ms', eager = true }, "
            "faults = { at('10ms', crash(leader())), at('20ms', elect(0)) } }",
            n);
        run_result *r = run_once(s);
        expect_sent(s, r, "ELECTION", (INT64_C(1) << (n - 1)) - 1, "eager");
        run_result_free(r);
        scenario_free(s);
    }
}

/* ------------------------------------------------------------------------- Chang and Roberts */

#define RING                                                                                       \
    "return scenario { nodes = %d, links = { latency = '10ms' }, duration = '10s', "               \
    "run = election.chang_roberts { %s }, faults = { at('10ms', elect(any())) }%s }"

static int64_t elections_on_ring(scenario *s, int64_t arrangement)
{
    s->stack[0].params[0] = arrangement;
    run_result *r = run_once(s);
    int64_t elections = sent(s, r, "ELECTION");
    cr_assert_eq(sent(s, r, "ELECTED"), s->world.nodes, "the announcement adds n");
    cr_assert_eq(r->metrics->leaders, 1);
    run_result_free(r);
    return elections;
}

Test (figures_ring, ascending_ids_are_the_best_case_and_descending_ids_the_worst) {
    for (int64_t n = 2; n <= NODES_MAX; n++) {
        scenario *best = scenario_of(RING, (int)n, "", "");
        scenario *worst = scenario_of(RING, (int)n, "descending = true", "");
        cr_expect_eq(elections_on_ring(best, 0), 2 * n - 1);
        cr_expect_eq(elections_on_ring(worst, 0), n * (n + 1) / 2);
        scenario_free(best);
        scenario_free(worst);
    }
}

Test (figures_ring, the_topology_can_give_the_order) {
    scenario *best = scenario_of(RING, 6, "", ", topology = ring { 0, 1, 2, 3, 4, 5 }");
    scenario *worst = scenario_of(RING, 6, "", ", topology = ring { 2, 1, 0, 5, 4, 3 }");
    cr_expect_eq(elections_on_ring(best, 0), 11);
    cr_expect_eq(elections_on_ring(worst, 0), 21);
    scenario_free(best);
    scenario_free(worst);
}

static int64_t factorial(int64_t n)
{
    return n < 2 ? 1 : n * factorial(n - 1);
}

/* n! H(n), which is an integer. */
static int64_t harmonic(int64_t n)
{
    int64_t sum = 0;
    for (int64_t k = 1; k <= n; k++) {
        sum += factorial(n) / k;
    }
    return sum;
}

/* The mean is n H(n), so the sum over all n! permutations is n! n H(n). */
Test (figures_ring, mean_over_all_permutations_is_n_times_the_harmonic_number) {
    for (int64_t n = 2; n <= 7; n++) {
        scenario *s = scenario_of(RING, (int)n, "", "");
        int64_t sum = 0, min = INT64_MAX, max = 0;
        for (int64_t i = 0; i < factorial(n); i++) {
            int64_t elections = elections_on_ring(s, i);
            sum += elections;
            min = MIN(min, elections);
            max = MAX(max, elections);
        }
        cr_expect_eq(sum, n * harmonic(n), "%d nodes: %" PRId64, (int)n, sum);
        cr_expect_eq(min, 2 * n - 1);
        cr_expect_eq(max, n * (n + 1) / 2);
        scenario_free(s);
    }
}

/* A rotation does not change a ring. So the first (n-1)! permutations, which begin with node 0, are
 * all possible rings, and each represents n permutations. */
Test (figures_ring, mean_over_all_rings_of_eight_is_the_same) {
    scenario *s = scenario_of(RING, 8, "", "");
    int64_t sum = 0;
    for (int64_t i = 0; i < factorial(7); i++) {
        sum += elections_on_ring(s, i);
    }
    cr_expect_eq(8 * sum, 8 * harmonic(8), "%" PRId64, sum);
    scenario_free(s);
}

Test (figures_ring, a_rotated_ring_costs_the_same) {
    scenario *s = scenario_of(RING, 5, "", "");
    int64_t sum = 0;
    for (int64_t i = 0; i < 24; i++) {
        sum += elections_on_ring(s, i);
        cr_expect_eq(elections_on_ring(s, i), elections_on_ring(s, i + 120), "modulo n!");
    }
    int64_t rotated = 0; /* sum over the permutations that begin with node 3 */
    for (int64_t i = 72; i < 96; i++) {
        rotated += elections_on_ring(s, i);
    }
    cr_expect_eq(sum, rotated);
    scenario_free(s);
}

/* The nodes learn at different times that a node is up again. */
static void expect_agreement_on_ring(const char *keys, const char *planned)
{
    scenario *s = scenario_of(
        "return scenario { nodes = 4, duration = '2s', settle = '1s', %s "
        "run = election.chang_roberts { failure_detector = failure_detector.heartbeat {} }, "
        "faults = { %s } }",
        keys, planned);
    run_result_free(run_once(s));
    scenario_free(s);
}

Test (figures_ring, a_node_that_returns_is_included_again) {
    /* Its ELECTION arrives before its HEARTBEAT. */
    expect_agreement_on_ring("late = { 3 },",
                             "at('500ms', elect(0)), at('1s', join(3), elect(3)), "
                             "delay('HEARTBEAT', nth(1), '10ms', { from = 3 , to = 0 })");
    /* It is not the highest node. */
    expect_agreement_on_ring("late = { 1 },", "at('500ms', elect(0)), at('1s', join(1))");
    /* The election leaves it out, but ELECTED does not. */
    expect_agreement_on_ring("late = { 3 },", "at('500ms', elect(0)), at('503ms', join(3))");
}
