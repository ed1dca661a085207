/* Algorithms that act by themselves, without clients. */
#include "explore/explore.h"

#include "../scenario_text.h"

#include <inttypes.h>

/* `keys`: of the algorithm. */
static exploration explored(int nodes, const char *keys, const char *bound, bool keeps)
{
    exploration x = {.options = {.keeps = keeps, .in_flight = 3, .times.is_free = true}};
    GError *error = NULL;
    char *text = g_strdup_printf("return scenario { nodes = %d, duration = \"1s\",\n"
                                 "run = algorithm { name = \"model\", %s } {} }",
                                 nodes, keys);
    scenario *s = load_text(text, 1);
    cr_assert(explore_prepare(&x, s, &error), "%s", error ? error->message : "");
    cr_assert(bound == NULL || explore_bound(&x, bound, &error), "%s", error ? error->message : "");
    cr_assert(explore_run(&x, &error), "%s", error ? error->message : "");
    g_free(text);
    return x; /* refers to the scenario, which stays until the end of the test */
}

static void expect_counts(const exploration *x, uint64_t states, uint64_t steps, uint64_t depth)
{
    cr_expect_eq(x->result.end, SEARCH_COMPLETE);
    cr_expect_eq(x->result.states, states, "%" PRIu64 " states", x->result.states);
    cr_expect_eq(x->result.transitions, steps, "%" PRIu64 " steps", x->result.transitions);
    cr_expect_eq(x->result.depth, depth, "depth %" PRIu64, x->result.depth);
}

Test (models, begin_in_each_state_that_random_numbers_allow) {
    exploration x = explored(2, "state = { n = 0 }, on_boot = function(me) me.n = me:random(3) end",
                             NULL, false);
    expect_counts(&x, 9, 0, 1);
    cr_expect_eq(x.result.starts, 9);
    cr_expect_not(x.result.is_partial);
    explore_clear(&x);
}

Test (models, admit_that_they_do_not_try_all_large_random_numbers) {
    exploration x =
        explored(1, "state = { n = 0 }, on_boot = function(me) me.n = me:random(1000) end", NULL,
                 false);
    expect_counts(&x, 1, 0, 1);
    cr_expect(x.result.is_partial);
    explore_clear(&x);
}

#define COUNTER                                                                                    \
    "state = { n = 0 }, on_boot = function(me) me:arm(\"count\", \"1ms\") end,\n"                  \
    "on_timer = { count = function(me) me.n = me.n + 1 me:arm(\"count\", \"1ms\") end }"

/* As TLC does it: the step to a state beyond the bound counts, the state does not. */
Test (models, leave_out_the_states_beyond_a_bound) {
    exploration x = explored(1, COUNTER, "n=5", false);
    expect_counts(&x, 6, 6, 6);
    cr_expect(x.result.is_bounded);
    explore_clear(&x);
    x = explored(2, COUNTER, "n=5", false);
    expect_counts(&x, 36, 72, 11);
    explore_clear(&x);
}

#define HELLO(ACCEPTS)                                                                             \
    "messages = { HELLO = \"hello\" }, state = { n = 0 }, " ACCEPTS                                \
    "on_boot = function(me) if me.id == 0 then me:arm(\"greet\", \"1ms\") end end,\n"              \
    "on_timer = { greet = function(me) me:send(1, \"HELLO\") end },\n"                             \
    "on_message = { HELLO = function(me) me.n = me.n + 1 end }"

Test (models, can_receive_a_message_again_if_messages_stay) {
    exploration x = explored(2, HELLO(""), "n=3", false);
    expect_counts(&x, 3, 2, 3);
    explore_clear(&x);
    x = explored(2, HELLO(""), "n=3", true);
    expect_counts(&x, 5, 5, 5);
    explore_clear(&x);
}

Test (models, leave_out_the_states_with_too_many_messages_in_flight) {
    exploration x = explored(
        2,
        "messages = { HELLO = \"hello\" }, on_boot = function(me) me:arm(\"greet\", \"1ms\") end,\n"
        "on_timer = { greet = function(me) me:send(1 - me.id, \"HELLO\") me:arm(\"greet\", 0) end "
        "},\n"
        "on_message = { HELLO = function() end }",
        NULL, false);
    expect_counts(&x, 16, 56, 7); /* 0 to 3 messages in each direction */
    cr_expect(x.result.is_bounded);
    explore_clear(&x);
}

Test (models, receive_no_message_that_they_do_not_accept) {
    exploration x =
        explored(2, HELLO("accepts = { HELLO = function(me) return me.n < 2 end },"), NULL, true);
    expect_counts(&x, 4, 3, 4);
    explore_clear(&x);
}

Test (models, fail_at_an_assertion_after_the_fewest_steps) {
    exploration x =
        explored(1, COUNTER ", on_any = function(me) me:check(me.n < 3, \"below 3\") end", NULL,
                 false);
    GString *text = g_string_new(NULL);
    cr_assert_eq(x.result.end, SEARCH_FAILED);
    explore_append_steps(&x, "", false, text);
    cr_expect_str_eq(text->str, "  1  the timer 'count' of node 0 expires\n"
                                "  2  the timer 'count' of node 0 expires\n"
                                "  3  the timer 'count' of node 0 expires\n");
    cr_expect_str_eq(world_failure(x.world)->text, "below 3");
    g_string_free(text, TRUE);
    explore_clear(&x);
}

Test (models, name_the_fewest_steps_to_each_case) {
    exploration x = {.options.times.is_free = true};
    scenario *s = load_text("return scenario { nodes = 2, duration = \"1s\",\n"
                            "run = algorithm { name = \"model\", " COUNTER " } {}, reach = {\n"
                            "a = function(run) return run.nodes[0].n + run.nodes[1].n == 3 end,\n"
                            "b = function(run) return run.nodes[0].n == 6 end } }",
                            1);
    cr_assert(explore_prepare(&x, s, NULL) && explore_bound(&x, "n=5", NULL));
    cr_assert(explore_run(&x, NULL));
    cr_assert_eq(x.result.cases->len, 2);
    cr_expect_eq(g_array_index(x.result.cases, uint32_t, 0), 1 + 3);
    cr_expect_eq(g_array_index(x.result.cases, uint32_t, 1), 0, "it is unreachable");
    explore_clear(&x);
    scenario_free(s);
}
