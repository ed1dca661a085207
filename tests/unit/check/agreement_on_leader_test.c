#include "judging.h"

Test (agreement_on_leader, holds_if_all_live_nodes_name_the_highest) {
    static const judged_case cases[] = {
        HOLDS("no node is live", ""),
        HOLDS("all name the highest", "0B0 0B1 0B3 1N3.3 1N0.3 2N1.3"),
        HOLDS("opinions may change", "0B0 0B1 1N0.0 1N1.0 2N1.1 3N0.1"),
        HOLDS("a node that is down need not agree", "0B0 0B1 0B2 1N0.2 1N1.2 1N2.0 2N2.2 3X1"),
        HOLDS("the next highest after a crash", "0B0 0B1 0B2 1N0.2 1N1.2 1N2.2 5X2 6N1.1 7N0.1"),
        HOLDS("the highest again when it is back", "0B0 0B1 1N0.1 1N1.1 5X1 6N0.0 7B1 8N1.1 9N0.1"),
        HOLDS("one alone", "0B2 1N2.2"),
        HOLDS("terms do not matter", "0B0 0B1 1Nc0.1 1Na1.1"),
        HOLDS("a leader that is no node is not believed", "0B0 0B1 1N0.1 1N1.1 2N0.9"),
    };
    JUDGE_ALL(&agreement_on_leader, cases, true);
    JUDGE_ALL(&agreement_on_leader, cases, false);
}

Test (agreement_on_leader, is_violated_by_a_node_that_names_another_in_a_settled_world) {
    static const judged_case cases[] = {
        {"no leader was elected", "0B0 0B1", VERDICT_VIOLATED, 2, 0,
         "no node names a leader, but the highest live node is 1; this has not changed since 0; "
         "nobody has called an election, for example with at(\"1ms\", elect(0)) in `faults`"},
        {"a lost message after the last change", "0B0 0B1 0B2 2S0>1 3L", VERDICT_VIOLATED, 5, 3,
         "possible cause: the ANSWER from node 0 to node 1 was lost at 3 ns; no node names a "
         "leader, but the "
         "highest live node is 2"},
        {"a lost message to a node that is wrong", "0B0 0B1 1N0.0 1N1.1 2S1>0 3L 4N1.0 5N1.1",
         VERDICT_VIOLATED, 8, 5,
         "possible cause: the ANSWER from node 1 to node 0 was lost at 3 ns; node 0 names node 0, "
         "but the highest "
         "live node is 1; this has not changed since 5 ns"},
        {"a leader that is named again", "0B0 0B1 1N1.1 5N0.0 7N1.1 8N0.0", VERDICT_VIOLATED, 4, 5,
         "node 0 names node 0, but the highest live node is 1; this has not changed since 5 ns"},
        {"two opinions", "0B0 0B1 1N1.1 5N0.0", VERDICT_VIOLATED, 4, 5,
         "node 0 names node 0, but the highest live node is 1; this has not changed since 5 ns"},
        {"a dead leader", "0B0 0B1 0B2 1N0.2 1N1.2 1N2.2 7X2", VERDICT_VIOLATED, 7, 7,
         "node 0 names node 2, which is down, node 1 names node 2, which is down, but the highest "
         "live node is 1; this has not changed since 7 ns, and no client has called an election "
         "since then"},
        {"a follower crashes later", "0B0 0B1 0B2 1N0.2 1N1.2 1N2.2 7X2 9X0", VERDICT_VIOLATED, 7,
         7,
         "node 1 names node 2, which is down, but the highest live node is 1; this has not changed "
         "since 7 ns, and no client has called an election since then"},
        {"all agree on one that is not the highest", "0B0 0B1 1N0.0 2N1.0", VERDICT_VIOLATED, 4, 2,
         "node 0 names node 0, node 1 names node 0, but the highest live node is 1; this has not "
         "changed since 2 ns"},
        {"a recovered node has no leader", "0B0 0B1 1N0.1 1N1.1 5X0 6B0", VERDICT_VIOLATED, 6, 6,
         "node 0 names no leader, but the highest live node is 1; this has not changed since 6 ns"},
    };
    JUDGE_ALL(&agreement_on_leader, cases, true);
}

Test (agreement_on_leader, is_inconclusive_if_the_run_ended_early) {
    static const judged_case cases[] = {
        {"two opinions", "0B0 0B1 1N1.1 5N0.0", VERDICT_INCONCLUSIVE, 4, 5,
         "node 0 names node 0, but the highest live node is 1; this has not changed since 5 ns; "
         "the run ended too early to decide"},
    };
    JUDGE_ALL(&agreement_on_leader, cases, false);
}

Test (agreement_on_leader, names_five_nodes_and_counts_the_others) {
    finding f =
        judged_of(9, 1, &agreement_on_leader, "0B0 0B1 0B2 0B3 0B4 0B5 0B6 0B7 1N7.7", true);
    cr_expect_str_eq(f.reason,
                     "node 0 names no leader, node 1 names no leader, node 2 names no leader, node "
                     "3 names no leader, node 4 names no leader, and 2 more nodes are wrong, but "
                     "the highest live node is 7; this has not changed since 1 ns");
    finding_clear(&f);
}
