/* Costs of the token ring, compared with published formulas. They must be equal. */
#include "figures.h"

static const int64_t us = 1000;

/* ------------------------------------------------------------------------------ token ring */

/* One additional message: the first node sends the token before any client requests. */
Test (figures_token, saturated_token_ring_costs_one_message_an_entry) {
    for (int nodes = 2; nodes <= 32; nodes++) {
        outcome o = saturated("mutex.token_ring {}", nodes, "duration = '4s',");
        const metrics *m = o.result->metrics;
        cr_expect_gt(m->entries, 300);
        cr_expect_eq(m->sent, m->entries + 1, "%d nodes", nodes);
        outcome_clear(&o);
    }
}

/* The token leaves node 2 before the first request, and moves to 1, 3, 0, 2, ... */
Test (figures_token, tokens_follow_the_ring_of_the_topology) {
    static const char *const locks[] = {"token_ring", "two_tokens"};
    for (size_t i = 0; i < G_N_ELEMENTS(locks); i++) {
        outcome o = load("local order = {}\n"
                         "on({ indication = 'GRANTED' }, function(e)\n"
                         "  order[#order + 1] = e.node\n"
                         "  if #order == 9 and table.concat(order) ~= '130213021' then\n"
                         "    error(table.concat(order))\n"
                         "  end\n"
                         "end)\n"
                         "return scenario { nodes = 4, topology = ring { 3, 0, 2, 1 }, "
                         "run = mutex.%s { first = 2 }, links = { latency = '1ms' }, "
                         "workload = lock_clients { think = 0, hold = '5ms', entries = 10 } }",
                         locks[i]);
        cr_expect_eq(o.result->metrics->entries, 40);
        outcome_clear(&o);
    }
}

Test (figures_token, saturated_token_ring_waits_as_long_as_the_formula_for_any_n) {
    for (int nodes = 2; nodes <= 32; nodes++) {
        expect_turns("mutex.token_ring {}", nodes);
    }
}

Test (figures_token, saturated_rings_that_detect_a_loss_have_the_same_waiting_times) {
    for (int nodes = 2; nodes <= 16; nodes++) {
        expect_turns("mutex.token_ring { acknowledge = '5ms', regenerate = '5s', silence = '1s', "
                     "recall = true, fencing = true }",
                     nodes);
        expect_turns("mutex.two_tokens {}", nodes);
    }
}

static void expect_promises_with_recall(const char *params, const char *keys)
{
    outcome o = load("return scenario { nodes = 3, duration = '2s', %s, "
                     "run = mutex.token_ring { acknowledge = '30ms', recall = true, %s }, "
                     "workload = lock_clients { hold = '10ms' } }",
                     keys, params);
    cr_expect_eq(o.result->exit_status, 0);
    outcome_clear(&o);
}

Test (figures_token, a_first_node_that_joins_late_brings_no_second_token) {
    expect_promises_with_recall("first = 2, regenerate = '500ms'",
                                "late = { 2 }, faults = { at('755ms', join(2)) }");
}

Test (figures_token, regenerate_may_be_as_short_as_two_rounds_and_the_retries) {
    expect_promises_with_recall("regenerate = '310ms'", "faults = { at('1s', crash(2)) }");
}

/* Each entry costs one TOKEN and one TAKEN. */
Test (figures_token, with_acknowledgements_an_entry_costs_two_messages) {
    for (int nodes = 2; nodes <= 32; nodes++) {
        outcome o =
            saturated("mutex.token_ring { acknowledge = '5ms' }", nodes, "duration = '4s',");
        const metrics *m = o.result->metrics;
        cr_expect_eq(m->sent, 2 * m->entries + 1, "%d nodes", nodes);
        outcome_clear(&o);
    }
}

/* The synchronisation delay is T to nT: one delay for each step from the holder to the next client.
 * */
Test (figures_token, the_synchronisation_delay_is_the_distance_on_the_ring) {
    for (int nodes = 2; nodes <= 32; nodes++) {
        for (int distance = 1; distance < nodes; distance++) {
            outcome o =
                load("return scenario { nodes = %d, run = mutex.token_ring {}, links = { latency = "
                     "'1ms' }, warm_up = '1s', duration = '2s', workload = lock_clients { clients "
                     "= { 0, %d }, think = 0, hold = '10ms', entries = 0 } }",
                     nodes, distance);
            const histogram *h = o.result->metrics->synchronisation;
            cr_expect_eq(histogram_min(h), MIN(distance, nodes - distance) * ms, "n %d, %d", nodes,
                         distance);
            cr_expect_eq(histogram_max(h), MAX(distance, nodes - distance) * ms, "n %d, %d", nodes,
                         distance);
            outcome_clear(&o);
        }
    }
}

/* A single client requests at (k + 1/2) T, when the token is between nodes k and k + 1. Returns the
 * sum of the waiting times over all k, in ns. */
static int64_t waits_of(const char *lock, int nodes, int client)
{
    int64_t sum = 0;
    for (int k = 0; k < nodes; k++) {
        outcome o =
            load("return scenario { nodes = %d, run = %s, links = { latency = '1ms' }, "
                 "workload = lock_clients { clients = { %d }, start = '%d.5ms', hold = '10ms', "
                 "entries = 1 } }",
                 nodes, lock, client, k);
        const metrics *m = o.result->metrics;
        int64_t steps = (client - k - 1 + nodes) % nodes;
        cr_expect_eq(m->entries, 1);
        expect_all(m->waiting, steps * ms + 500 * us, "response when idle");
        sum += histogram_min(m->waiting);
        outcome_clear(&o);
    }
    return sum;
}

/* The waiting time is uniform from 0 to nT, so the mean is nT/2. */
Test (figures_token, an_isolated_request_waits_half_a_round_on_average) {
    for (int nodes = 2; nodes <= 12; nodes++) {
        for (int client = 0; client < nodes; client++) {
            int64_t sum = waits_of("mutex.token_ring {}", nodes, client);
            cr_expect_eq(sum * 2, nodes * (nodes * ms), "n %d, client %d", nodes, client);
        }
    }
    cr_expect_eq(waits_of("mutex.two_tokens {}", 7, 3) * 2, 7 * 7 * ms);
}

/* The client requests 1 ns before the token arrives, or 1 ns after it has left. */
Test (figures_token, an_isolated_request_waits_at_most_one_round) {
    for (int nodes = 2; nodes <= 32; nodes++) {
        for (int late = 0; late < 2; late++) {
            outcome o =
                load("return scenario { nodes = %d, run = mutex.token_ring {}, links = { latency = "
                     "'1ms' }, workload = lock_clients { clients = { 1 }, start = '%dns', "
                     "entries = 1 } }",
                     nodes, 1000000 - 1 + 2 * late);
            expect_all(o.result->metrics->waiting, late ? nodes * ms - 1 : 1, "response");
            outcome_clear(&o);
        }
    }
}

/* If each new token made the check count those of all resources, this would take minutes. */
Test (figures_token, thousands_of_tokens_in_flight_are_checked) {
    outcome o = load("return scenario { nodes = 4, resources = %d, run = mutex.token_ring {}, "
                     "workload = lock_clients { think = 0, hold = '1ms', entries = 1 }, "
                     "expect = { single_token = 'holds' } }",
                     4000);
    outcome_clear(&o);
}
