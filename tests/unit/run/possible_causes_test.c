/* The reason of a blocked lock or election, compared with runs that lack one fault: if it works
 * without a fault, the reason must name it. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

enum { NODES = 4, FAULTS = 2, RUNS = 20 /* for each lock */ };

typedef struct scripted_fault {
    char text[80];
    char pattern[80]; /* of a reason that names it */
} scripted_fault;

static scripted_fault draw_fault(GRand *random, int node)
{
    scripted_fault f;
    int kind = g_rand_int_range(random, 0, 5), ms = g_rand_int_range(random, 1, 50);
    int peer = (node + g_rand_int_range(random, 1, NODES)) % NODES;
    if (kind < 2) {
        g_snprintf(f.text, sizeof f.text, "at('%dms', crash(%d, { %s })),", ms, node,
                   kind == 0 ? "lasts = '1us'" : "");
        g_snprintf(f.pattern, sizeof f.pattern, "node %d crashed|to node %d was lost[^;]* down;",
                   node, node);
    } else if (kind == 2) {
        g_snprintf(f.text, sizeof f.text, "at('%dms', cut(%d, %d)),", ms, node, peer);
        g_snprintf(f.pattern, sizeof f.pattern, "node %d to node %d was lost[^;]* cut;", node,
                   peer);
    } else {
        g_snprintf(f.text, sizeof f.text, "drop({ sent = true, from = %d }, nth(%d)),", node,
                   1 + ms % 6);
        g_snprintf(f.pattern, sizeof f.pattern, "node %d to node . was lost[^;,]*;", node);
    }
    return f;
}

/* NULL: the lock is not blocked. To be freed. */
static char *reason_with(const char *lock, int seed, const char *first, const char *second)
{
    char *text = g_strdup_printf(
        "return scenario { nodes = %d, resources = %d, run = mutex.%s {}, duration = '200ms', "
        "settle = '300ms', workload = lock_clients { think = uniform('0ms', '20ms'), hold = '3ms', "
        "entries = 3, pick = 'random', %s }, faults = { %s %s } }",
        NODES, 1 + seed % 2, lock, g_str_equal(lock, "read_write") ? "shared = '50%'" : "", first,
        second);
    outcome o = perform(text, (uint64_t)seed, NULL);
    const finding *found = &verdict_of(&o, "every_request_granted")->finding;
    char *reason = found->verdict == VERDICT_VIOLATED ? g_strdup(found->reason) : NULL;
    outcome_clear(&o);
    g_free(text);
    return reason;
}

/* Returns the number of faults without which the lock works. */
static int compare(const char *lock, int seed, GRand *random)
{
    scripted_fault drawn[FAULTS];
    int node = g_rand_int_range(random, 0, NODES), necessary = 0;
    for (int i = 0; i < FAULTS; i++) {
        drawn[i] = draw_fault(random, (node + i) % NODES);
    }
    char *reason = reason_with(lock, seed, drawn[0].text, drawn[1].text);
    for (int i = 0; reason && i < FAULTS; i++) {
        char *without = reason_with(lock, seed, drawn[1 - i].text, "");
        necessary += without == NULL;
        cr_expect(without || g_regex_match_simple(drawn[i].pattern, reason, 0, 0),
                  "%s, seed %d, %s %s", lock, seed, drawn[i].text, reason);
        g_free(without);
    }
    g_free(reason);
    return necessary;
}

Test (possible_causes, include_each_fault_without_which_the_lock_works) {
    static const char *const locks[] =
        {"carvalho_roucairol", "coordinator", "lamport",    "maekawa",
         "naimi_trehel",       "raymond",     "read_write", "ricart_agrawala",
         "suzuki_kasami",      "token_ring",  "two_tokens"};
    GRand *random = g_rand_new_with_seed(1);
    for (size_t i = 0; i < G_N_ELEMENTS(locks); i++) {
        int necessary = 0;
        for (int seed = 1; seed <= RUNS; seed++) {
            necessary += compare(locks[i], seed, random);
        }
        cr_expect_gt(necessary, 0, "%s", locks[i]);
    }
    g_rand_free(random);
}

Test (possible_causes, say_if_there_are_more_than_three) {
    char *reason = reason_with("lamport", 2, "drop('REQUEST', each())", "");
    cr_expect(g_regex_match_simple("^possible cause: [^;]*(; also possible: [^;]*){2}; there are "
                                   "more possible causes; node",
                                   reason, 0, 0),
              "%s", reason);
    g_free(reason);
}

Test (possible_causes, of_an_election_include_a_loss_before_a_harmless_restart) {
    static const char *const losses[] = {"", "drop('ELECTION', nth(2))"};
    for (size_t i = 0; i < G_N_ELEMENTS(losses); i++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 5, run = election.chang_roberts {}, duration = '1s', "
            "faults = { at('5ms', elect(0)), at('8ms', crash(0, { lasts = '1us' })), %s } }",
            losses[i]);
        outcome o = perform(text, 1, NULL);
        const finding *found = &verdict_of(&o, "agreement_on_leader")->finding;
        cr_assert_eq(found->verdict, i == 0 ? VERDICT_HOLDS : VERDICT_VIOLATED);
        cr_expect(i == 0 || strstr(found->reason, "from node 1 to node 2 was lost"), "%s",
                  found->reason);
        outcome_clear(&o);
        g_free(text);
    }
}
