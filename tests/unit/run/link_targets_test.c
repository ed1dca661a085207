/* Which nodes the ends of a link stand for, if they are chosen during the run. */
#include "explanations.h"

#define ON_LOCK(faults)                                                                            \
    "return scenario { nodes = 3, run = mutex.coordinator {}, duration = '1s', "                   \
    "faults = { " faults " } }"

Test (link_targets, a_random_first_end_is_never_the_second_end) {
    expect_words(ON_LOCK(
                     "every('10ms', cut(random_node(), role('coordinator'), { lasts = '1ms' }), "
                     "{ times = 30 })"),
                 "30 faults", true);
}

Test (link_targets, last_is_the_end_that_was_chosen) {
    expect_words(ON_LOCK("at('1ms', cut(0, random_node())), at('5ms', mend(0, last()))"),
                 "did not happen", false);
    expect_words(ON_LOCK("at('1ms', cut(any(), random_node())), at('5ms', mend(any(), last()))"),
                 "did not happen", false);
    expect_words(ON_LOCK("at('1ms', cut(random_node { 1, 2 }, 0)), at('5ms', mend(last(), 0))"),
                 "did not happen", false);
}

Test (link_targets, a_random_cut_among_one_node_says_what_it_lacks) {
    expect_words(ON_LOCK("chaos { cut = { every = '10ms', lasts = '5ms', nodes = { 1 } } }"),
                 "no two of its nodes were up and had a link", true);
}
