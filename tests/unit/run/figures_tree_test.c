/* Costs of the locks that request a token (Suzuki-Kasami, Raymond, Naimi-Trehel), compared with
 * published formulas. They must be equal. */
#include "figures.h"

/* ------------------------------------------------------------------------------- isolated */

/* The number of messages for a single request, if node 0 has the token. */
static uint64_t messages_of_one_request(const char *lock, int nodes, int client)
{
    outcome o = load("return scenario { nodes = %d, run = %s, links = { latency = '1ms' }, "
                     "workload = lock_clients { clients = { %d }, entries = 1 } }",
                     nodes, lock, client);
    uint64_t sent = o.result->metrics->sent;
    outcome_clear(&o);
    return sent;
}

Test (figures_tree, suzuki_kasami_costs_0_or_n_messages) {
    for (int nodes = 1; nodes <= 32; nodes++) {
        outcome o = isolated(nodes, "mutex.suzuki_kasami {}",
                             "function cost(node)\n"
                             "  if node == holder then return 0, 0 end\n"
                             "  return n, 2\n"
                             "end",
                             100);
        cr_expect_eq(o.result->metrics->entries, 100);
        outcome_clear(&o);
    }
}

/* If each node requests with the same probability, the mean is n-1 messages. */
Test (figures_tree, suzuki_kasami_costs_n_minus_1_messages_on_average) {
    for (int nodes = 2; nodes <= 16; nodes++) {
        uint64_t sum = 0;
        for (int client = 0; client < nodes; client++) {
            sum += messages_of_one_request("mutex.suzuki_kasami {}", nodes, client);
        }
        cr_expect_eq(sum, (uint64_t)(nodes * (nodes - 1)), "%d nodes", nodes);
    }
}

Test (figures_tree, raymond_costs_two_messages_for_each_edge_to_the_token) {
    for (int nodes = 1; nodes <= 12; nodes++) {
        for (int arity = 1; arity < nodes || arity == 1; arity++) {
            char *lock = g_strdup_printf("mutex.raymond { arity = %d }", arity);
            char *model = g_strdup_printf("function cost(node)\n"
                                          "  local a, b, edges = node, holder, 0\n"
                                          "  while a ~= b do\n"
                                          "    if a < b then a, b = b, a end\n"
                                          "    a, edges = (a - 1) // %d, edges + 1\n"
                                          "  end\n"
                                          "  return 2 * edges, 2 * edges\n"
                                          "end",
                                          arity);
            outcome o = isolated(nodes, lock, model, 60);
            cr_expect_eq(o.result->metrics->entries, 60);
            outcome_clear(&o);
            g_free(model);
            g_free(lock);
        }
    }
}

Test (figures_tree, raymond_moves_along_the_links_of_the_topology) {
    for (int nodes = 2; nodes <= 8; nodes++) {
        for (int first = 0; first < nodes; first++) {
            char *line = g_strdup_printf("mutex.raymond { first = %d }, topology = line()", first);
            char *star = g_strdup_printf("mutex.raymond { first = %d }, topology = star()", first);
            char *model = g_strdup_printf("holder = %d\n"
                                          "function cost(node)\n"
                                          "  local edges = math.abs(node - holder)\n"
                                          "  return 2 * edges, 2 * edges\n"
                                          "end",
                                          first);
            char *hub = g_strdup_printf("holder = %d\n"
                                        "function cost(node)\n"
                                        "  local edges = node == holder and 0 or\n"
                                        "                node * holder == 0 and 1 or 2\n"
                                        "  return 2 * edges, 2 * edges\n"
                                        "end",
                                        first);
            outcome along_line = isolated(nodes, line, model, 20);
            outcome over_hub = isolated(nodes, star, hub, 20);
            outcome_clear(&along_line);
            outcome_clear(&over_hub);
            g_free(hub);
            g_free(model);
            g_free(star);
            g_free(line);
        }
    }
}

static const char *const path_reversal = "local last = {} for i = 0, n - 1 do last[i] = 0 end\n"
                                         "function cost(node)\n"
                                         "  local edges, at = 0, node\n"
                                         "  while last[at] ~= at do\n"
                                         "    at, last[at], edges = last[at], node, edges + 1\n"
                                         "  end\n"
                                         "  last[at] = node\n"
                                         "  local messages = edges > 0 and edges + 1 or 0\n"
                                         "  return messages, messages\n"
                                         "end";

Test (figures_tree, naimi_trehel_costs_the_path_and_the_token) {
    for (int nodes = 1; nodes <= 32; nodes++) {
        outcome o = isolated(nodes, "mutex.naimi_trehel {}", path_reversal, 200);
        cr_expect_eq(o.result->metrics->entries, 200);
        outcome_clear(&o);
    }
}

/* Each message takes one delay, so the longest waiting time is n delays. */
Test (figures_tree, naimi_trehel_costs_at_most_n_messages) {
    for (int nodes = 2; nodes <= 5; nodes++) {
        outcome o = isolated(nodes, "mutex.naimi_trehel {}", path_reversal, 2000);
        cr_expect_eq(histogram_max(o.result->metrics->waiting), nodes * ms);
        cr_expect_eq(histogram_min(o.result->metrics->waiting), 0);
        outcome_clear(&o);
    }
}

/* -------------------------------------------------------- Naimi-Trehel: the mean is H(n-1) */

/*
 * The states of the model above are the rooted trees with n nodes. If each node requests next with
 * the same probability, they form a Markov chain. Its stationary distribution is the solution of
 * linear equations with rational coefficients. They are solved modulo a prime, so that the test can
 * check whether the mean cost is exactly H(n-1).
 */
enum { TREE_NODES_MAX = 5, TREES_MAX = 3125 };

static const uint64_t prime = (UINT64_C(1) << 61) - 1;

typedef struct chain {
    int nodes, trees;
    int parents[TREES_MAX][TREE_NODES_MAX];
    int index[TREES_MAX]; /* index of the tree with this code; -1: not a tree */
} chain;

static uint64_t times(uint64_t a, uint64_t b)
{
    return (uint64_t)((unsigned __int128)a * b % prime);
}

static uint64_t inverse(uint64_t a)
{
    uint64_t result = 1;
    for (uint64_t e = prime - 2; e > 0; e >>= 1) {
        result = e & 1 ? times(result, a) : result;
        a = times(a, a);
    }
    return result;
}

static int code_of(const chain *c, const int *parents)
{
    int code = 0;
    for (int i = 0; i < c->nodes; i++) {
        code = code * c->nodes + parents[i];
    }
    return code;
}

/* Returns true if all paths end at the same root. */
static bool is_tree(const int *parents, int nodes)
{
    int root = -1;
    for (int i = 0; i < nodes; i++) {
        int at = i;
        for (int steps = 0; steps < nodes; steps++) {
            at = parents[at];
        }
        if (parents[at] != at || (root >= 0 && root != at)) {
            return false;
        }
        root = at;
    }
    return true;
}

static void list_trees(chain *c, int nodes)
{
    int codes = 1;
    c->nodes = nodes;
    c->trees = 0;
    for (int i = 0; i < nodes; i++) {
        codes *= nodes;
    }
    for (int code = 0; code < codes; code++) {
        int *parents = c->parents[c->trees];
        for (int i = nodes, rest = code; i-- > 0; rest /= nodes) {
            parents[i] = rest % nodes;
        }
        c->index[code] = is_tree(parents, nodes) ? c->trees++ : -1;
    }
}

/* `node` requests the token. Returns the number of messages, and the next tree in `next`. */
static uint64_t request_token(const chain *c, int tree, int node, int *next)
{
    int parents[TREE_NODES_MAX];
    uint64_t edges = 0;
    memcpy(parents, c->parents[tree], sizeof parents);
    int at = node;
    for (; parents[at] != at; edges++) {
        int up = parents[at];
        parents[at] = node;
        at = up;
    }
    parents[at] = node;
    *next = c->index[code_of(c, parents)];
    return edges > 0 ? edges + 1 : 0;
}

/* Solves linear equations modulo the prime. Each row has `trees` coefficients and the right side,
 * which the function replaces by the solution. */
static void solve(uint64_t *m, int trees)
{
    int width = trees + 1;
    for (int i = 0; i < trees; i++) {
        int pivot = i;
        while (m[pivot * width + i] == 0) {
            cr_assert_lt(++pivot, trees, "no unique solution");
        }
        for (int k = i; k < width; k++) {
            uint64_t swap = m[pivot * width + k];
            m[pivot * width + k] = m[i * width + k];
            m[i * width + k] = swap;
        }
        uint64_t scale = inverse(m[i * width + i]);
        for (int k = i; k < width; k++) {
            m[i * width + k] = times(m[i * width + k], scale);
        }
        for (int j = 0; j < trees; j++) {
            uint64_t factor = j != i && m[j * width + i] ? prime - m[j * width + i] : 0;
            for (int k = i; factor > 0 && k < width; k++) {
                m[j * width + k] = (m[j * width + k] + times(factor, m[i * width + k])) % prime;
            }
        }
    }
}

/* The mean number of messages, modulo the prime. */
static uint64_t mean_cost(const chain *c)
{
    int width = c->trees + 1, next;
    uint64_t *m = g_new0(uint64_t, width *(gsize)c->trees), sum = 0;
    for (int tree = 0; tree < c->trees;
         tree++) { /* the sum over the predecessors is n times the probability */
        m[tree * width + tree] = prime - (uint64_t)c->nodes;
    }
    for (int tree = 0; tree < c->trees; tree++) {
        for (int node = 0; node < c->nodes; node++) {
            request_token(c, tree, node, &next);
            m[next * width + tree] = (m[next * width + tree] + 1) % prime;
        }
    }
    for (int k = 0; k < width; k++) { /* replaces a redundant equation: the sum is 1 */
        m[k] = 1;
    }
    solve(m, c->trees);
    for (int tree = 0; tree < c->trees; tree++) {
        for (int node = 0; node < c->nodes; node++) {
            sum = (sum + times(m[tree * width + c->trees], request_token(c, tree, node, &next))) %
                  prime;
        }
    }
    g_free(m);
    return times(sum, inverse((uint64_t)c->nodes));
}

Test (figures_tree, naimi_trehel_costs_the_harmonic_number_on_average) {
    static chain c;
    uint64_t harmonic = 0;
    for (int nodes = 2; nodes <= TREE_NODES_MAX; nodes++) {
        list_trees(&c, nodes);
        harmonic = (harmonic + inverse((uint64_t)nodes - 1)) % prime;
        cr_expect_eq(mean_cost(&c), harmonic, "%d nodes, %d trees", nodes, c.trees);
    }
}

/* ------------------------------------------------------------------------------ saturated */

Test (figures_tree, saturated_suzuki_kasami_and_naimi_trehel_wait_as_long_as_the_formula) {
    for (int nodes = 2; nodes <= 32; nodes++) {
        expect_turns("mutex.suzuki_kasami {}", nodes);
        expect_turns("mutex.naimi_trehel {}", nodes);
    }
}

/* The first entry is free, because its node has the token. */
Test (figures_tree, saturated_suzuki_kasami_costs_n_messages) {
    for (int nodes = 2; nodes <= 32; nodes++) {
        outcome o = saturated("mutex.suzuki_kasami {}", nodes, "duration = '2s',");
        const metrics *m = o.result->metrics;
        cr_expect_eq(m->sent, (uint64_t)nodes * (m->entries - 1));
        outcome_clear(&o);
    }
}

/* In one round, the token crosses each of the n-1 edges twice, and every client enters once. So a
 * run that is one round longer has n more entries and 4(n-1) more messages. Each client waits for
 * one round without its own critical section. */
static void expect_rounds(int nodes, int arity)
{
    int round = nodes * hold + 2 * (nodes - 1);
    char *lock = g_strdup_printf("mutex.raymond { arity = %d }", arity);
    uint64_t sent[2], entries[2];
    for (int i = 0; i < 2; i++) {
        char *more = g_strdup_printf("warm_up = '2s', duration = '%dms',", 4000 + i * round);
        outcome o = saturated(lock, nodes, more);
        sent[i] = o.result->metrics->sent;
        entries[i] = o.result->metrics->entries;
        expect_all(o.result->metrics->waiting, (round - hold) * ms, lock);
        outcome_clear(&o);
        g_free(more);
    }
    cr_expect_eq(entries[1] - entries[0], (uint64_t)nodes, "%s, %d nodes", lock, nodes);
    cr_expect_eq(sent[1] - sent[0], (uint64_t)(4 * (nodes - 1)), "%s, %d nodes", lock, nodes);
    g_free(lock);
}

Test (figures_tree, saturated_raymond_costs_the_same_on_every_tree) {
    for (int nodes = 2; nodes <= 12; nodes++) {
        for (int arity = 1; arity < nodes; arity++) {
            expect_rounds(nodes, arity);
        }
    }
    expect_rounds(32, 2);
}

Test (figures_tree, saturated_raymond_with_seven_nodes_waits_72_ms) {
    outcome o = saturated("mutex.raymond {}", 7, "warm_up = '2s', duration = '4s',");
    expect_all(o.result->metrics->waiting, 72 * ms, "N 7, E 10, T 1");
    outcome_clear(&o);
}
