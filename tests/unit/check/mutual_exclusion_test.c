#include "judging.h"

Test (mutual_exclusion, holds_if_no_holders_overlap) {
    static const judged_case cases[] = {
        HOLDS("nothing happened", ""),
        HOLDS("one after the other", "1A0 2A1 3G0 4R0 5G1 6R1"),
        HOLDS("hand-over at one instant, by a message", "1A0 2A1 3G0 9R0 9M0>1 9G1 9R1"),
        HOLDS("by two messages", "1A0 2A1 3G0 9R0 9M0>2 9M2>1 9G1 9R1 9M1>3 9G3"),
        HOLDS("on one node", "1A0 2G0 9R0 9A0 9G0"),
        HOLDS("readers at one instant", "1O0 1O1 3G0 9R0 9G1 9R1 9M1>2 9M0>2 9G2"),
        HOLDS("resources are independent", "1A0.0 1A1.1 2G0.0 2G1.1 3G0.2"),
        HOLDS("a crash ends what its node held", "1A0 2G0 2G0.1 3X0 4G1 4G2.1"),
        HOLDS("a recovered node may request again", "1A0 2G0 3X0 4B0 5A0 6G0 7R0"),
        HOLDS("the last one may hold to the end", "1A0 2G0 3R0 4A0 5G0"),
    };
    JUDGE_ALL(&mutual_exclusion, cases, true);
}

Test (mutual_exclusion, is_violated_by_two_holders) {
    static const judged_case cases[] = {
        {"overlap", "1A2 1A3 2G3 1234567890G2 3R3", VERDICT_VIOLATED, 4, 1234567890,
         "nodes 2 and 3 both hold resource 0 at 1.23 s"},
        {"one instant, granted before the release", "1A0 1A1 3G0 9G1 9R0", VERDICT_VIOLATED, 4, 9,
         "nodes 0 and 1 both hold resource 0 at 9 ns"},
        {"one instant, released before the grant, but without a message", "1A0 1A1 3G0 9R0 9G1",
         VERDICT_VIOLATED, 5, 9,
         "nodes 0 and 1 both hold resource 0 at 9 ns: node 0 leaves it at this instant, but node 1 "
         "cannot know that"},
        {"the message was sent before the release", "1A0 1A1 3G0 9Sa0>1 9R0 9Ta 9G1",
         VERDICT_VIOLATED, 7, 9,
         "nodes 0 and 1 both hold resource 0 at 9 ns: node 0 leaves it at this instant, but node 1 "
         "cannot know that"},
        {"the second of two who leave at one instant",
         "1A0 1A1 1A2 3G0 9R0 9M0>1 9G1 9R1 9M0>2 9G2", VERDICT_VIOLATED, 12, 9,
         "nodes 1 and 2 both hold resource 0 at 9 ns: node 1 leaves it at this instant, but node 2 "
         "cannot know that"},
        {"a reader that leaves", "1O0 1A1 3G0 9R0 9G1", VERDICT_VIOLATED, 5, 9,
         "nodes 0 and 1 both hold resource 0 at 9 ns: node 0 leaves it at this instant, but node 1 "
         "cannot know that"},
        {"a crash at the instant of the grant", "1A0 1A1 3G0 9X0 9G1", VERDICT_VIOLATED, 5, 9,
         "nodes 0 and 1 both hold resource 0 at 9 ns: node 0 leaves it at this instant, but node 1 "
         "cannot know that"},
        {"a grant without a request counts", "1G0.2 2G1.2", VERDICT_VIOLATED, 2, 2,
         "nodes 0 and 1 both hold resource 2 at 2 ns; node 0 got a grant without a request, which "
         "counts as holding although its client ignores it"},
        {"the crash of another frees nothing", "1A0 1G0 2X1 3B1 3A1 3G1", VERDICT_VIOLATED, 6, 3,
         "nodes 0 and 1 both hold resource 0 at 3 ns"},
        {"a release by another frees nothing", "1A0 1G0 2R1 2A1 3G1", VERDICT_VIOLATED, 5, 3,
         "nodes 0 and 1 both hold resource 0 at 3 ns"},
        {"granted twice", "1A0 2G0 3G0", VERDICT_VIOLATED, 3, 3,
         "node 0 is granted resource 0 again at 3 ns, although it already holds it"},
        {"the first violation is reported", "1A0 1A1 1G0 2G1 3R1 4R0 5G2 6G3", VERDICT_VIOLATED, 4,
         2, "nodes 0 and 1 both hold resource 0 at 2 ns"},
    };
    JUDGE_ALL(&mutual_exclusion, cases, true);
    JUDGE_ALL(&mutual_exclusion, cases, false);
}

Test (mutual_exclusion, only_the_request_of_a_grant_says_whether_it_is_shared) {
    static const judged_case cases[] = {
        {"a writer whose node wanted to read before its crash", "1O0 2X0 3B0 4A0 5G0 6O1 7G1",
         VERDICT_VIOLATED, 7, 7, "nodes 0 and 1 both hold resource 0 at 7 ns"},
        HOLDS("a reader that requests again", "1O0 2G0 3O0 4R0 5A1 6G1"),
    };
    JUDGE_ALL(&mutual_exclusion, cases, true);
}

Test (mutual_exclusion, a_request_of_a_holder_counts_for_its_next_grant) {
    static const judged_case cases[] = {
        HOLDS("a reader that requests to write still reads", "1O0 1O1 2G0 3A0 4G1"),
        {"its next grant is to write", "1O0 1O1 2G0 3A0 4E0 5G0 6G1", VERDICT_VIOLATED, 7, 6,
         "nodes 0 and 1 both hold resource 0 at 6 ns"},
    };
    JUDGE_ALL(&mutual_exclusion, cases, true);
}

Test (mutual_exclusion, a_reader_may_not_have_two_grants) {
    static const judged_case cases[] = {
        {"it requests again after a crash", "1O0 2X0 3B0 4O0 5G0 6G0", VERDICT_VIOLATED, 6, 6,
         "node 0 is granted resource 0 again at 6 ns, although it already holds it; a reader, too, "
         "may have only one grant at a time"},
    };
    JUDGE_ALL(&mutual_exclusion, cases, true);
}

Test (mutual_exclusion, a_grant_that_no_client_takes_counts_but_is_not_called_holding) {
    static const judged_case cases[] = {
        {"the second grant", "1A0 1G0 2A1 3Q1 4G1 4F1 4R1", VERDICT_VIOLATED, 5, 4,
         "nodes 0 and 1 both have a grant for resource 0 at 4 ns; node 1 returns its grant unused, "
         "because its client has given up"},
        {"the first grant", "1A0 2A1 3Q1 4G1 4F1 4R1 4G0", VERDICT_VIOLATED, 7, 4,
         "nodes 0 and 1 both have a grant for resource 0 at 4 ns: node 1 leaves it at this "
         "instant, but node 0 cannot know that; node 1 returns its grant unused, because its "
         "client has given up"},
        {"an earlier grant", "1A0 2A1 3Q1 4G1 4F1 4R1 5A1 6G1 7G0", VERDICT_VIOLATED, 9, 7,
         "nodes 0 and 1 both hold resource 0 at 7 ns"},
    };
    JUDGE_ALL(&mutual_exclusion, cases, true);
}
