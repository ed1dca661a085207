/* Costs of the deadlock detection of Chandy, Misra and Haas, with several locks. They must be equal
 * to the published formulas. */
#include "figures.h"

static const char *const locks[] = {"mutex.coordinator {}", "mutex.ricart_agrawala {}",
                                    "mutex.suzuki_kasami {}"};

/* Each of n processes holds a resource and requests the next one: node 0 at 50 ms, the others at
 * the time `others`. 50 ms later it starts a search. `more` contains parameters of the algorithm.
 * With "preempt", the run fails unless the first DEADLOCK comes after n probes and n delays. */
static outcome cycle_of(const char *lock, int nodes, const char *others, const char *more)
{
    return load("local n, probes, looked, found = %d, 0, nil, 0\n"
                "on({ sent = 'PROBE' }, function(e)\n"
                "  probes, looked = probes + 1, looked or e.at\n"
                "  if e.from == e.to then error('a probe that crosses no link') end\n"
                "end)\n"
                "local seats = {}\n"
                "for i = 0, n - 1 do\n"
                "  seats[i + 1] = process(i, function(p)\n"
                "    p:lock(i)\n"
                "    p:sleep((i == 0 and 50 or %s) * ms - p:now())\n"
                "    p:lock((i + 1) %% n) p:unlock((i + 1) %% n) p:unlock(i)\n"
                "  end)\n"
                "end\n"
                "on({ indication = 'DEADLOCK' }, function(e)\n"
                "  found = found + 1\n"
                "  %s\n"
                "end)\n"
                "return scenario { nodes = n, resources = n, links = { latency = '1ms' },\n"
                "  run = mutex.chandy_misra_haas { delay = '50ms', %s mutex = %s },\n"
                "  processes = seats, preempt = false,\n"
                "  expect = { no_deadlock = 'violated', every_process_ends = '%s' } }",
                nodes, others,
                strstr(more, "preempt")
                    ? "if probes ~= n then error(probes .. ' probes') end\n"
                      "if e.at - looked ~= n * ms then error('found after ' .. e.at - looked) end"
                    : "",
                more, lock, strstr(more, "preempt") ? "holds" : "violated");
}

static uint64_t sent(const outcome *o, uint32_t component, uint32_t type)
{
    uint32_t count;
    const message_count *all = metrics_messages(o->result->metrics, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (all[i].component == component && all[i].type == type) {
            return all[i].sent;
        }
    }
    cr_assert_fail("no such message");
    return 0;
}

enum { DETECTOR = 1, PROBE = 4 }; /* the lock is component 0 */

/* Node 0 searches first, and ends the deadlock before the other nodes search. */
Test (figures_deadlock, a_cycle_of_n_costs_n_probes_and_n_delays) {
    for (size_t lock = 0; lock < sizeof locks / sizeof *locks; lock++) {
        for (int nodes = 2; nodes <= 32; nodes++) {
            outcome o = cycle_of(locks[lock], nodes, "90", "preempt = true,");
            const run_verdict *found = verdict_of(&o, "deadlock_detected");
            cr_expect_not_null(strstr(found->finding.reason, "reported once, by node 0"), "%s",
                               found->finding.reason);
            cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_HOLDS);
            cr_expect_eq(verdict_of(&o, "no_phantom_deadlock")->finding.verdict, VERDICT_HOLDS);
            cr_expect_eq(o.result->metrics->entries_lost, 1, "one victim");
            outcome_clear(&o);
        }
    }
}

/* No client loses its resource, so each node finds the cycle with its own search. */
Test (figures_deadlock, if_all_nodes_search_each_search_costs_n_probes) {
    for (int nodes = 2; nodes <= 32; nodes++) {
        outcome o = cycle_of(locks[nodes % 3], nodes, "50", "");
        uint64_t probes = sent(&o, DETECTOR, PROBE), all = (uint64_t)nodes * (uint64_t)nodes;
        cr_expect_eq(probes, all, "%d nodes: %" PRIu64, nodes, probes);
        char *words = g_strdup_printf("reported %d times, first by node ", nodes);
        const run_verdict *found = verdict_of(&o, "deadlock_detected");
        cr_expect(g_str_has_prefix(found->finding.reason, words), "%s", found->finding.reason);
        cr_expect_eq(verdict_of(&o, "no_phantom_deadlock")->finding.verdict, VERDICT_HOLDS);
        g_free(words);
        outcome_clear(&o);
    }
}

/* Clients that wait in a line form no cycle: the search ends at the end of the line. */
Test (figures_deadlock, a_line_of_waiting_clients_costs_one_probe_for_each_edge) {
    for (int nodes = 2; nodes <= 16; nodes++) {
        outcome o = load(
            "local n, seats = %d, {}\n"
            "for i = 0, n - 1 do\n"
            "  seats[i + 1] = process(i, function(p)\n"
            "    p:lock(i) p:sleep(50 * ms - p:now())\n"
            "    if i == n - 1 then p:sleep('100ms') p:unlock(i) return end\n"
            "    p:lock(i + 1) p:unlock(i + 1) p:unlock(i)\n"
            "  end)\n"
            "end\n"
            "return scenario { nodes = n, resources = n, links = { latency = '1ms' },\n"
            "  run = mutex.chandy_misra_haas { delay = '80ms', mutex = %s },\n"
            "  processes = seats, preempt = false, expect = { no_phantom_deadlock = 'holds' } }",
            nodes, locks[nodes % 3]);
        uint64_t probes = sent(&o, DETECTOR, PROBE),
                 edges = (uint64_t)nodes * (uint64_t)(nodes - 1);
        cr_expect_eq(probes, edges / 2, "%d nodes: %" PRIu64, nodes, probes);
        cr_expect_str_eq(verdict_of(&o, "deadlock_detected")->finding.reason,
                         "never tested: there is no lasting deadlock");
        outcome_clear(&o);
    }
}

/* If no client waits, an entry costs three messages that report the state of the lock: HELD, FREE
 * and WAITS. */
Test (figures_deadlock, without_waiting_clients_an_entry_costs_three_messages) {
    outcome o = load("return scenario { nodes = 5, links = { latency = '1ms' },\n"
                     "  run = mutex.chandy_misra_haas { mutex = mutex.coordinator {} },\n"
                     "  workload = lock_clients { clients = { 1, 2, 3 }, isolated = true,\n"
                     "    think = '20ms', hold = '5ms', entries = 20 } }");
    cr_expect_eq(o.result->metrics->entries, 20);
    for (uint32_t type = 0; type < 3; type++) {
        cr_expect_eq(sent(&o, DETECTOR, type), 20, "type %u", type);
    }
    cr_expect_eq(sent(&o, DETECTOR, PROBE), 0);
    outcome_clear(&o);
}

/* Node 0 gives up at 15 ms. From 20 ms on, node 1 waits for it. */
static void expect_with_timeout(const char *then, const char *verdicts)
{
    outcome o = load(
        "return scenario { nodes = 2, resources = 2, links = { latency = '1ms' }, processes = {\n"
        "process(0, function(p) p:lock(0) p:sleep('10ms') p:lock(1, { timeout = '5ms' })\n"
        "  p:sleep('100ms') %s p:unlock(0) end),\n"
        "process(1, function(p) p:lock(1) p:sleep('20ms') p:lock(0) p:unlock(0) p:unlock(1) end) },"
        "run = mutex.chandy_misra_haas { delay = '10ms', mutex = mutex.coordinator {} },\n"
        "expect = { no_phantom_deadlock = 'holds', deadlock_detected = 'holds', %s } }",
        then, verdicts);
    outcome_clear(&o);
}

Test (figures_deadlock, a_client_that_has_given_up_is_in_no_cycle_until_it_waits_again) {
    expect_with_timeout("", "no_deadlock = 'holds'");
    expect_with_timeout("p:lock(1)", "no_deadlock = 'violated', every_process_ends = 'violated', "
                                     "every_request_granted = 'any'");
}

/* Node 1 forwards the PROBE of node 0 at about 62 ms; it returns 20 ms later. */
static void expect_if_node_gives_up(int at_ms, const char *expected)
{
    outcome o = load(
        "return scenario { nodes = 2, resources = 2, preempt = false, processes = {\n"
        "process(0, function(p) p:lock(0) p:sleep('10ms') p:lock(1) p:unlock(1) p:unlock(0) end),\n"
        "process(1, function(p) p:lock(1) p:sleep('40ms')\n"
        "  p:lock(0, { timeout = %d * ms - p:now() }) p:sleep('50ms') p:unlock(1) end) },\n"
        "links = { latency = '1ms' }, faults = { delay('PROBE', nth(2), '20ms') },\n"
        "run = mutex.chandy_misra_haas { numbered = true, mutex = mutex.coordinator {} },\n"
        "expect = { no_phantom_deadlock = '%s' } }",
        at_ms, expected);
    outcome_clear(&o);
}

Test (figures_deadlock, a_timeout_causes_a_phantom_only_while_the_forwarded_probe_is_in_flight) {
    expect_if_node_gives_up(55, "holds");
    expect_if_node_gives_up(75, "violated");
    expect_if_node_gives_up(90, "holds");
}
