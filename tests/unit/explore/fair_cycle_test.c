#include "explore/fair_cycle.h"

#include "base/rng.h"

#include <criterion/criterion.h>
#include <string.h>

enum { STATES_MAX = 9, EDGES_MAX = 64 };

typedef struct small_graph {
    state_graph view;
    uint64_t first[STATES_MAX + 2];
    graph_edge edges[EDGES_MAX];
    uint16_t waiting[STATES_MAX + 1];
} small_graph;

static void finish(small_graph *g, uint32_t states)
{
    g->view = (state_graph){.states = states,
                            .first = g->first,
                            .edges = g->edges,
                            .waiting = g->waiting};
}

/* ------------------------------------------------------------------------------- graphs by hand */

static uint32_t action_of(char letter)
{
    return letter == '-'   ? ACTION_OPTIONAL
           : letter == '!' ? ACTION_ALONE
                           : (uint32_t)(letter - 'a' + 1);
}

static void read_steps(small_graph *g, const char *steps)
{
    uint32_t count = 0;
    for (uint32_t state = 1; state <= STATES_MAX; state++) {
        g->first[state] = count;
        for (; steps[0] == (char)('0' + state); steps += steps[3] ? 4 : 3) {
            g->edges[count++] = (graph_edge){(uint32_t)(steps[2] - '0'), action_of(steps[1])};
        }
    }
    cr_assert_eq(*steps, '\0', "the steps are not in order");
    g->first[STATES_MAX + 1] = count;
}

static void read_waiting(small_graph *g, const char *waiting)
{
    for (uint32_t node = 0; *waiting; waiting++) {
        if (*waiting == ' ') {
            node++;
        } else {
            g->waiting[*waiting - '0'] |= (uint16_t)(1 << node);
        }
    }
}

static char *text_of(const small_graph *g, const fair_cycle *cycle)
{
    GString *text = g_string_new(NULL);
    g_string_append_printf(text, "%u:", cycle->node);
    for (uint32_t i = 0, state = cycle->state; i < cycle->edges->len; i++) {
        const graph_edge *e = &g->edges[g_array_index(cycle->edges, uint64_t, i)];
        char action = e->action == ACTION_OPTIONAL ? '-'
                      : e->action == ACTION_ALONE  ? '!'
                                                   : (char)('a' + e->action - 1);
        g_string_append_printf(text, " %u%c%u", state, action, e->to);
        state = e->to;
    }
    return g_string_free(text, FALSE);
}

/* `steps`, such as "1a2 2-1": action a leads from state 1 to state 2, and an optional one back; in
 * the order of the first states. `waiting`, such as "12 2": the client of node 0 waits in states 1
 * and 2, that of node 1 in state 2. `expected`: the node and the steps; "": there is no cycle. */
static void expect_cycle_of(const char *steps, const char *waiting, const uint32_t *messages,
                            const char *expected)
{
    small_graph g = {0};
    read_steps(&g, steps);
    read_waiting(&g, waiting);
    finish(&g, STATES_MAX);
    g.view.messages = messages;
    fair_cycle *found = fair_cycle_find(&g.view);
    char *text = found ? text_of(&g, found) : g_strdup("");
    cr_expect_str_eq(text, expected);
    g_free(text);
    fair_cycle_free(found);
}

static void expect_cycle(const char *steps, const char *waiting, const char *expected)
{
    expect_cycle_of(steps, waiting, NULL, expected);
}

Test (fair_cycle, is_found_if_each_action_is_taken_or_not_always_possible) {
    expect_cycle("1a2 2b1", "12", "0: 1a2 2b1");
    expect_cycle("1a2 1c3 2b1", "12", "0: 1a2 2b1"); /* c is not possible in state 2 */
}

Test (fair_cycle, is_not_one_that_neglects_an_action) {
    expect_cycle("1a2 1c3 2b1 2c3", "12", "");
    expect_cycle("1a2 1c3 2b1 2c3", "123", ""); /* although the client waits after it, too */
    expect_cycle("1a1 1b2", "12", "");
}

Test (fair_cycle, can_leave_out_an_optional_action) {
    expect_cycle("1a2 1-3 2b1 2-3", "12", "0: 1a2 2b1");
    expect_cycle("1-1", "1", "0: 1-1");
}

/* "!": ACTION_ALONE. */
Test (fair_cycle, takes_other_actions_for_possible_during_a_step_alone) {
    expect_cycle("1a2 1c3 2!1", "12", "");
    expect_cycle("1!2 2a1 2c3", "12", "");
    expect_cycle("1!2 2a1", "12", "0: 1!2 2a1");
    expect_cycle("1!2 2a3 2c4 3b1", "123", "0: 1!2 2a3 3b1"); /* c is not possible in state 3 */
}

/* Such a step is possible, but no part of a cycle, and it hides no other steps. */
Test (fair_cycle, is_found_beside_a_step_beyond_a_bound) {
    expect_cycle("1a0 1b2 2c1", "12", "0: 1b2 2c1");
    expect_cycle("1b2 2a0 2c3 3d1", "123", "0: 1b2 2c3 3d1");
    expect_cycle("1a0 1b2 2a0 2c1", "12", "");
}

Test (fair_cycle, can_be_a_single_step) {
    expect_cycle("1a1", "1", "0: 1a1");
    expect_cycle("1a2 2b3 3c3", "123", "0: 3c3");
}

Test (fair_cycle, ends_if_the_client_no_longer_waits) {
    expect_cycle("1a2 2b3 3c1", "12", "");
    expect_cycle("1a2 2b1", "1 2", ""); /* a client always waits, but not the same one */
    expect_cycle("1a2 2b1", "1 12", "1: 1a2 2b1");
}

/* Action m delivers a message. */
static void expect_cycle_with_message(const char *steps, const char *waiting, const char *expected)
{
    static const uint32_t messages['z' - 'a' + 2] = {['m' - 'a' + 1] = 1};
    expect_cycle_of(steps, waiting, messages, expected);
}

Test (fair_cycle, delivers_a_message_that_it_can_deliver_in_one_of_its_states) {
    expect_cycle_with_message("1a2 1m3 2b1", "12", "");
    expect_cycle_with_message("1a2 1m4 2b1 2b3 3c2", "123", "0: 2b3 3c2");
    expect_cycle_with_message("1a2 1m3 2b1 3c1", "123", "0: 1m3 3c1");
}

Test (fair_cycle, is_not_a_run_that_ends) {
    expect_cycle("1a2 1c3 2b3", "123", "");
    expect_cycle("", "123", "");
}

Test (fair_cycle, takes_each_action_that_is_always_possible) {
    /* a and b are possible in all states, so "1a2 2a1" would neglect b. */
    expect_cycle("1a2 1b3 2a1 2b1 3b1 3a1", "123", "0: 1a2 2b1");
    expect_cycle("1a1 1b1 1c1", "1", "0: 1a1 1b1 1c1");
}

Test (fair_cycle, is_in_the_smallest_part_of_the_graph_that_has_one) {
    expect_cycle("1a2 2b3 3c1 3d4 4a5 5b4", "12345", "0: 4a5 5b4");
    expect_cycle("1a2 2b3 3c1 3d4 4a5 4e6 5b4 5e6", "12345", "0: 1a2 2b3 3c1");
}

Test (fair_cycle, is_the_one_whose_part_has_the_lowest_state_if_sizes_are_equal) {
    expect_cycle("1a2 2b1 3a4 4b3", "1234", "0: 1a2 2b1");
    expect_cycle("1a5 2a5 3a4 4b3 5b2", "12345", "0: 2a5 5b2"); /* is entered in state 5 */
}

Test (fair_cycle, leaves_out_detours_and_begins_at_the_first_state) {
    /* The cycle through state 1 has one more step. */
    expect_cycle("1a2 2b3 3a4 4b2 4c1", "1234", "0: 2b3 3a4 4b2");
}

/* -------------------------------------------------------------------------------- random graphs */

/* Sets of states and of actions are bits. */
static uint32_t actions_in(const small_graph *g, uint32_t state, uint32_t targets)
{
    uint32_t actions = 0;
    for (uint64_t e = g->first[state]; e < g->first[state + 1]; e++) {
        actions |= (targets >> g->edges[e].to & 1) << g->edges[e].action;
    }
    return actions;
}

static uint32_t reached_in(const small_graph *g, uint32_t state, uint32_t set)
{
    uint32_t reached = 0, before;
    do {
        before = reached;
        for (uint32_t s = 1; s <= g->view.states; s++) {
            for (uint64_t e = g->first[s]; e < g->first[s + 1]; e++) {
                if (s == state || reached >> s & 1) {
                    reached |= set & UINT32_C(1) << g->edges[e].to;
                }
            }
        }
    } while (reached != before);
    return reached;
}

/* Can a run visit exactly these states again and again? `is_fair`: and neglect no action? */
static bool can_repeat(const small_graph *g, uint32_t set, bool *is_fair)
{
    uint32_t possible = UINT32_MAX, taken = 1 << ACTION_OPTIONAL;
    for (uint32_t s = 1; s <= g->view.states; s++) {
        if (set >> s & 1) {
            if (reached_in(g, s, set) != set) {
                return false;
            }
            possible &= actions_in(g, s, UINT32_MAX);
            taken |= actions_in(g, s, set);
        }
    }
    *is_fair = (possible & ~taken) == 0;
    return true;
}

/* Looks at all sets of states in which the client of a node waits. */
static void look_at_all_sets(const small_graph *g, bool *repeats, bool *starves)
{
    for (uint32_t node = 0; node < 2; node++) {
        uint32_t waiting = 0;
        for (uint32_t s = 1; s <= g->view.states; s++) {
            waiting |= (uint32_t)(g->waiting[s] >> node & 1) << s;
        }
        for (uint32_t set = waiting; set != 0; set = (set - 1) & waiting) {
            bool is_fair;
            if (can_repeat(g, set, &is_fair)) {
                *repeats = true;
                *starves |= is_fair;
            }
        }
    }
}

static void draw_graph(small_graph *g, rng_key key)
{
    uint64_t n = 0;
    uint32_t states = 1 + (uint32_t)rng_below(rng_draw(key, n++), 7), count = 0;
    uint64_t actions = 2 + rng_below(rng_draw(key, n++), 5);
    uint64_t edges_max = 1 + rng_below(rng_draw(key, n++), 5);
    for (uint32_t s = 1; s <= states; s++) {
        g->first[s] = count;
        g->waiting[s] = (uint16_t)rng_below(rng_draw(key, n++), 4);
        for (uint64_t left = rng_below(rng_draw(key, n++), edges_max + 1); left > 0; left--) {
            const uint32_t target = 1 + (uint32_t)rng_below(rng_draw(key, n++), states);
            g->edges[count++] =
                (graph_edge){target, (uint32_t)rng_below(rng_draw(key, n++), actions)};
        }
    }
    g->first[states + 1] = count;
    finish(g, states);
}

/* The steps follow one another, the client waits all the time, and no action is neglected. */
static void expect_valid(const small_graph *g, const fair_cycle *cycle)
{
    uint32_t state = cycle->state, possible = UINT32_MAX, taken = 1 << ACTION_OPTIONAL;
    cr_assert_gt(cycle->edges->len, 0);
    for (guint i = 0; i < cycle->edges->len; i++) {
        uint64_t e = g_array_index(cycle->edges, uint64_t, i);
        cr_assert(e >= g->first[state] && e < g->first[state + 1]);
        cr_expect(g->waiting[state] >> cycle->node & 1);
        cr_expect_geq(state, cycle->state);
        possible &= actions_in(g, state, UINT32_MAX);
        taken |= UINT32_C(1) << g->edges[e].action;
        state = g->edges[e].to;
    }
    cr_expect_eq(state, cycle->state);
    cr_expect_eq(possible & ~taken, 0);
}

Test (fair_cycle, is_found_if_and_only_if_a_set_of_states_can_repeat_fairly) {
    uint32_t starving = 0, unfair = 0;
    for (uint32_t i = 0; i < 20000; i++) {
        small_graph g = {0};
        bool repeats = false, starves = false;
        draw_graph(&g, rng_key_of(1, 0, i));
        look_at_all_sets(&g, &repeats, &starves);
        fair_cycle *found = fair_cycle_find(&g.view);
        cr_assert_eq(found != NULL, starves, "graph %u", i);
        if (found) {
            expect_valid(&g, found);
        }
        fair_cycle_free(found);
        starving += starves;
        unfair += repeats && !starves;
    }
    cr_expect(starving > 2000 && unfair > 2000, "%u and %u: too few to compare", starving, unfair);
}

/* --------------------------------------------------------------------------------- large graphs */

static bool stops_at_zero(void *checks_left)
{
    return --*(int *)checks_left < 0;
}

/* Two steps lead from each state to the next one of a ring, and a fair cycle takes both actions. */
Test (fair_cycle, can_stop_at_any_moment_and_then_returns_no_part_of_a_cycle) {
    enum { STATES = 60 };
    uint64_t first[STATES + 2] = {[STATES + 1] = 2 * STATES};
    graph_edge edges[2 * STATES];
    uint16_t waiting[STATES + 1];
    const uint32_t messages[] = {0, 1, 2};
    for (uint32_t s = 1; s <= STATES; s++) {
        first[s] = 2 * s - 2;
        edges[2 * s - 2] = (graph_edge){s % STATES + 1, 1};
        edges[2 * s - 1] = (graph_edge){s % STATES + 1, 2};
        waiting[s] = 3;
    }
    int left = -1, without_cycle = 0;
    const state_graph g = {STATES,          first,    edges,
                           waiting,         messages, .must_stop = stops_at_zero,
                           .context = &left};
    for (int checks = 0; left < 0; checks++) {
        left = checks;
        g_free(fair_cycle_states(&g));
        left = checks;
        fair_cycle *found = fair_cycle_find(&g);
        cr_assert_geq(left, -1, "it went on after it had to stop");
        cr_assert(found ? found->edges->len == STATES : left < 0);
        without_cycle += found == NULL;
        fair_cycle_free(found);
    }
    cr_expect_gt(without_cycle, 3);
}

Test (fair_cycle, can_have_a_million_steps) {
    const uint32_t states = 1000000;
    uint64_t *first = g_new(uint64_t, states + 2);
    graph_edge *edges = g_new(graph_edge, states);
    uint16_t *waiting = g_new(uint16_t, states + 1);
    for (uint32_t s = 1; s <= states; s++) {
        first[s] = s - 1;
        edges[s - 1] = (graph_edge){s % states + 1, 1 + s % 2};
        waiting[s] = 1 << 15;
    }
    first[states + 1] = states;
    fair_cycle *found = fair_cycle_find(
        &(state_graph){.states = states, .first = first, .edges = edges, .waiting = waiting});
    cr_assert_not_null(found);
    cr_expect_eq(found->node, 15);
    cr_expect_eq(found->state, 1);
    cr_expect_eq(found->edges->len, states);
    fair_cycle_free(found);
    g_free(first);
    g_free(edges);
    g_free(waiting);
}
