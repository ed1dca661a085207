/* Searches that end at a limit, and searches with a second processor. */
#include "explore/counterexample.h"

#include "../scenario_text.h"

#include <inttypes.h>

/* Its depths have up to 20,000 states, and the search returns several blocks of them. */
#define LATE                                                                                       \
    "return scenario { nodes = 3, links = { latency = uniform(\"2ms\", \"4ms\") },\n"              \
    "run = mutex.coordinator { request_timeout = \"4ms\", alive_timeout = \"6ms\" },\n"            \
    "workload = lock_clients { entries = 1, think = uniform(0, \"6ms\"),\n"                        \
    "hold = uniform(\"2ms\", \"8ms\") } }"
#define SAFE                                                                                       \
    "return scenario { nodes = 3, run = mutex.maekawa {}, workload = lock_clients { entries = 2 "  \
    "} }"

static exploration explored_scenario(scenario *s, search_options options)
{
    exploration x = {.options = options};
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    return x;
}

static GSList *loaded; /* explorations refer to these scenarios until the end of the test */

static void free_loaded(void)
{
    while (loaded) {
        scenario_free(loaded->data);
        loaded = g_slist_delete_link(loaded, loaded);
    }
}

TestSuite(limits, .fini = free_loaded);

static scenario *load(const char *text)
{
    loaded = g_slist_prepend(loaded, load_text(text, 1));
    return loaded->data;
}

static exploration explored(const char *text, search_options options)
{
    return explored_scenario(load(text), options);
}

static void expect_same(const char *text, search_options options)
{
    exploration x[2];
    char *found[2] = {NULL, NULL};
    scenario *s = load_text(text, 1);
    for (uint32_t i = 0; i < 2; i++) {
        options.jobs = 1 + i;
        x[i] = explored_scenario(s, options);
        found[i] = x[i].result.steps ? counterexample_text(&x[i], s, 0, 1) : NULL;
    }
    const search_result *a = &x[0].result, *b = &x[1].result;
    cr_expect_eq(a->end, b->end, "%d and %d", a->end, b->end);
    cr_expect_eq(a->states, b->states, "%" PRIu64 " and %" PRIu64, a->states, b->states);
    cr_expect_eq(a->transitions, b->transitions);
    cr_expect_eq(a->depth, b->depth);
    cr_expect_eq(a->seen, b->seen);
    cr_expect_eq(g_strcmp0(found[0], found[1]), 0, "%s\n%s", found[0], found[1]);
    for (int i = 0; i < 2; i++) {
        explore_clear(&x[i]);
        g_free(found[i]);
    }
    scenario_free(s);
}

Test (limits, and_results_do_not_depend_on_the_number_of_processors) {
    expect_same(LATE, (search_options){0});
    expect_same(SAFE, (search_options){0});
    expect_same(SAFE, (search_options){.states = 100000});
    expect_same(SAFE, (search_options){.memory = 20000000});
}

Test (limits, are_those_of_states_memory_and_time) {
    exploration x = explored(SAFE, (search_options){.states = 1000});
    cr_expect_eq(x.result.end, SEARCH_LIMIT);
    cr_expect(x.result.states >= 1000 && x.result.states < 1010, "%" PRIu64, x.result.states);
    explore_clear(&x);
    x = explored(SAFE, (search_options){.memory = 10000000});
    cr_expect_eq(x.result.end, SEARCH_MEMORY);
    cr_expect(x.result.states > 10000 && x.result.states < 200000, "%" PRIu64, x.result.states);
    explore_clear(&x);
    x = (exploration){.time = 1};
    cr_assert(explore_prepare(&x, load(SAFE), NULL) && explore_run(&x, NULL));
    cr_expect_eq(x.result.end, SEARCH_TIMEOUT);
    explore_clear(&x);
}

/* With a duplicate, runs of different lengths lead to the same state. */
Test (limits, of_memory_do_not_matter_if_the_steps_of_nodes_show_that_all_runs_end) {
    exploration x = {.options = {.duplicates = 1, .memory = 4000000}};
    scenario *s =
        load_text("return scenario { nodes = 3, run = mutex.ricart_agrawala { echo = true },\n"
                  "workload = lock_clients { entries = 1 } }",
                  1);
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    cr_expect_eq(x.result.end, SEARCH_COMPLETE, "%d", x.result.end);
    cr_expect_not(x.result.may_repeat);
    explore_clear(&x);
    scenario_free(s);
}

/* If there is too little memory for all steps, the search does not know what endless runs do. */
Test (limits, of_memory_can_leave_endless_runs_undecided) {
    static const char text[] =
        "return scenario { nodes = 3, run = mutex.ricart_agrawala { request_timeout = \"10ms\" },\n"
        "links = { latency = uniform(\"1ms\", \"2ms\") },\n"
        "workload = lock_clients { entries = 1, think = uniform(0, \"5ms\"), hold = \"2ms\" } }";
    exploration x = explored(text, (search_options){0});
    exploration y = explored(text, (search_options){.memory = 6000000});
    cr_expect_eq(x.result.end, SEARCH_COMPLETE);
    cr_expect_eq(y.result.end, SEARCH_COMPLETE, "%d", y.result.end);
    cr_expect_eq(x.result.states, y.result.states);
    cr_expect_not(x.result.may_repeat);
    cr_expect(y.result.may_repeat);
    explore_clear(&x);
    explore_clear(&y);
}

Test (limits, never_let_a_search_claim_that_it_has_seen_the_run_that_fails) {
    exploration all = explored(LATE, (search_options){0});
    cr_assert_eq(all.result.end, SEARCH_OVERLAP);
    uint64_t before = 0;
    for (uint64_t states = 10; states < all.result.states; states *= 3) {
        exploration x = explored(LATE, (search_options){.states = states});
        cr_expect_eq(x.result.end, SEARCH_LIMIT);
        cr_expect(x.result.seen + 1 < all.result.depth, "%" PRIu64, x.result.seen);
        cr_expect(x.result.seen >= before);
        before = x.result.seen;
        explore_clear(&x);
    }
    cr_expect(before + 4 > all.result.depth - 1, "%" PRIu64, before);
    explore_clear(&all);
}
