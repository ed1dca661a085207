#include "judging.h"

Test (one_leader_per_term, holds_if_each_term_has_one_leader) {
    static const judged_case cases[] = {
        HOLDS("nothing happened", ""),
        HOLDS("one declares itself, the others follow", "0B0 0B1 0B2 1Na2.2 2Na0.2 2Na1.2"),
        HOLDS("two leaders of two terms live side by side", "0B0 0B1 1Na0.0 2Nb1.1"),
        HOLDS("the same node again", "0B1 1Na1.1 2Na1.1 3X1 4B1 5Na1.1"),
        HOLDS("naming another is no declaration", "0B0 0B1 0B2 1Na0.1 2Na1.2 3Na2.2"),
        HOLDS("without terms, one after the other", "0B0 0B1 1N0.0 2N0.1 3N1.1"),
        HOLDS("without terms, a message names the new leader", "0B0 0B1 1N0.0 2N0.1 2M0>1 2N1.1"),
        HOLDS("without terms, a crash ends it", "0B0 0B1 1N0.0 2X0 3N1.1"),
        HOLDS("without terms, a restart begins without it", "0B0 0B1 1N0.0 2X0 3N1.1 4B0 5N0.1"),
        HOLDS("a term and none are not compared", "0B0 0B1 1N0.0 2Na1.1"),
        HOLDS("a leader with a term is no leader without terms", "0B0 0B1 1N0.0 2Na0.0 3N1.1"),
    };
    JUDGE_ALL(&one_leader_per_term, cases, true);
}

Test (one_leader_per_term, is_violated_by_two_leaders_of_a_term) {
    static const judged_case cases[] = {
        {"at any time", "0B0 0B1 1000000000Nb0.0 2500000000Nb1.1 3N1.0", VERDICT_VIOLATED, 4,
         2500000000,
         "term 2 has two leaders: node 0 (elected at 1.00 s) and node 1 (elected at 2.50 s)"},
        {"also after the death of the first", "0B0 0B1 1Nb0.0 2X0 3Nb1.1", VERDICT_VIOLATED, 5, 3,
         "term 2 has two leaders: node 0 (elected at 1 ns) and node 1 (elected at 3 ns)"},
        {"the first violation is reported", "0B0 0B1 0B2 1Nb0.0 3Nb1.1 4Nb2.2", VERDICT_VIOLATED, 5,
         3, "term 2 has two leaders: node 0 (elected at 1 ns) and node 1 (elected at 3 ns)"},
        {"without terms, side by side", "0B0 0B1 0B2 1N2.2 2N0.2 9N1.1", VERDICT_VIOLATED, 6, 9,
         "nodes 1 and 2 are both leaders at 9 ns"},
        {"without terms, the first one crashes at this instant", "0B0 0B1 1N0.0 9X0 9N1.1",
         VERDICT_VIOLATED, 5, 9, "nodes 0 and 1 are both leaders at 9 ns"},
        {"without terms, until it names another", "0B0 0B1 1N0.0 2N0.1 3N0.0 4N1.1",
         VERDICT_VIOLATED, 6, 4, "nodes 0 and 1 are both leaders at 4 ns"},
    };
    JUDGE_ALL(&one_leader_per_term, cases, true);
    JUDGE_ALL(&one_leader_per_term, cases, false);
}
