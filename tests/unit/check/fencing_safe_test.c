#include "judging.h"

/* If the property holds, the reason says how many late accesses were rejected. */
#define HOLDS_WITH_REASON(claim, history, reason) {claim, history, VERDICT_HOLDS, 0, 0, reason}

Test (fencing_safe, holds_if_no_holders_overlap) {
    static const judged_case cases[] = {
        HOLDS("nothing happened", ""),
        HOLDS("no tokens, one after the other", "1A0 2A1 3G0 4R0 5G1 6R1"),
        HOLDS("hand-over at one instant, by a message", "1A0 2A1 3G0 9R0 9M0>1 9G1 9R1"),
        HOLDS("hand-over at one instant, with another token", "3G0#5 9R0 9G1#6"),
        HOLDS("one token, one after the other", "1G0#7 2R0 3G1#7 4R1"),
        HOLDS("resources are independent", "1G0.0#3 1G1.1#3 2G2.2 3R0.0 3R1.1 3R2.2"),
        HOLDS("a crash ends what its node held", "1G0 1G0.1#4 2X0 3G1 3G2.1#4 4R1 4R2.1"),
        HOLDS("so does the end of a lease", "1G0 2E0 3G1 4R1"),
        HOLDS("granted twice is still one client", "1G0#5 2G0#5 3R0"),
        HOLDS("the release of another is no access", "1G0#5 2R1 3R0"),
    };
    JUDGE_ALL(&fencing_safe, cases, true);
}

Test (fencing_safe, holds_if_the_tokens_of_two_holders_differ) {
    static const judged_case cases[] = {
        HOLDS_WITH_REASON(
            "the later holder excludes the earlier one", "1G0#5 2G1#6 3R0 4R1",
            "1 late access was rejected, at 3 ns: node 0 had token 5, but resource 0 had seen 6"),
        HOLDS_WITH_REASON(
            "an old token is rejected immediately", "1G1.1#6 2G0.1#5 3R1.1",
            "1 late access was rejected, at 2 ns: node 0 had token 5, but resource 1 had seen 6"),
        HOLDS_WITH_REASON(
            "without a token a client is rejected if others have one", "1G1#1 2G0 3R0 4R1",
            "2 late accesses were rejected, the first at 2 ns: node 0 had token 0, but "
            "resource 0 had seen 1"),
        HOLDS_WITH_REASON(
            "two rejected clients may have equal tokens", "1G0#9 2G1#3 3G2#3 4R0",
            "2 late accesses were rejected, the first at 2 ns: node 1 had token 3, but "
            "resource 0 had seen 9"),
        HOLDS_WITH_REASON("tokens of epochs are printed with their epoch",
                          "1G0#30064771073 2G1#25769803780",
                          "1 late access was rejected, at 2 ns: node 1 had token 6 * 2^32 + 4, but "
                          "resource 0 had seen 7 * 2^32 + 1"),
        HOLDS("a client whose lease has expired makes no last access", "1G0#5 2G1#6 3E0 4R1"),
        HOLDS("a crashed client makes no access", "1G0#5 2G1#6 3X0 4R1"),
        HOLDS_WITH_REASON(
            "a second grant is a new token", "1G0#5 2G0#6 3G1#5 4R0",
            "1 late access was rejected, at 3 ns: node 1 had token 5, but resource 0 had seen 6"),
    };
    JUDGE_ALL(&fencing_safe, cases, true);
    JUDGE_ALL(&fencing_safe, cases, false);
}

Test (fencing_safe, only_a_writer_excludes_a_reader) {
    static const judged_case cases[] = {
        HOLDS("two readers", "0O0 0O1 1G0#5 2G1#6 3R0 4R1"),
        HOLDS("the grants of two readers overtake each other", "0O0 0O1 1G1#6 2G0#5 3R0 4R1"),
        HOLDS_WITH_REASON(
            "a writer excludes a reader", "0O0 0A1 0O2 1G0#5 2G1#6 3E1 4G2#7 5R0",
            "1 late access was rejected, at 5 ns: node 0 had token 5, but resource 0 had seen 6"),
        HOLDS_WITH_REASON(
            "a reader excludes a writer", "0A0 0O1 1G0#5 2G1#6 3R0 4R1",
            "1 late access was rejected, at 3 ns: node 0 had token 5, but resource 0 had seen 6"),
        HOLDS("an excluded writer does no harm to a reader with its token",
              "0A0 0O1 0O2 1G0#5 2G1#6 3G2#5"),
        {"a reader with the token of a writer", "0A0 0O1 1G0#5 2G1#5", VERDICT_VIOLATED, 4, 2,
         "at 2 ns resource 0 accepts nodes 0 and 1 at the same time: both have fencing token 5"},
    };
    JUDGE_ALL(&fencing_safe, cases, true);
}

Test (fencing_safe, says_if_tokens_do_not_grow) {
    static const judged_case cases[] = {
        HOLDS_WITH_REASON("a smaller token after a release", "1G1#2 2R1 3G0#1 4R0",
                          "2 late accesses were rejected, the first at 3 ns: node 0 had token 1, "
                          "but resource 0 had seen 2; there was no other holder, but this grant "
                          "had a smaller token than an earlier grant"),
        HOLDS_WITH_REASON(
            "a late release is no such grant", "1G0#1 2G1#2 3R1 4R0",
            "1 late access was rejected, at 4 ns: node 0 had token 1, but resource 0 had seen 2"),
    };
    JUDGE_ALL(&fencing_safe, cases, true);
}

Test (fencing_safe, is_violated_by_two_holders_with_equal_tokens) {
    static const judged_case cases[] = {
        {"no tokens", "1A2 1A3 2G3 1234567890G2 3R3", VERDICT_VIOLATED, 4, 1234567890,
         "at 1.23 s resource 0 accepts nodes 2 and 3 at the same time: neither has a fencing "
         "token"},
        {"equal tokens", "1G0.2#5 2G1.2#5", VERDICT_VIOLATED, 2, 2,
         "at 2 ns resource 2 accepts nodes 0 and 1 at the same time: both have fencing token 5"},
        {"one instant, granted before the release", "3G0 9G1 9R0", VERDICT_VIOLATED, 2, 9,
         "at 9 ns resource 0 accepts nodes 0 and 1 at the same time: neither has a fencing token"},
        {"one instant, released before the grant, but without a message", "3G0#5 9R0 9G1#5",
         VERDICT_VIOLATED, 3, 9,
         "at 9 ns resource 0 accepts nodes 0 and 1 at the same time: both have fencing token 5"},
        {"after a holder with another token", "1G0#5 2G1#6 3G2#6", VERDICT_VIOLATED, 3, 3,
         "at 3 ns resource 0 accepts nodes 1 and 2 at the same time: both have fencing token 6"},
        {"a second grant with the token of another", "1G0#5 2G1#6 3G0#6", VERDICT_VIOLATED, 3, 3,
         "at 3 ns resource 0 accepts nodes 0 and 1 at the same time: both have fencing token 6"},
        {"the crash of another frees nothing", "1G0 2X1 3G1", VERDICT_VIOLATED, 3, 3,
         "at 3 ns resource 0 accepts nodes 0 and 1 at the same time: neither has a fencing token"},
        {"the first violation is reported", "1G0 2G1 3R1 4R0 5G2 6G3", VERDICT_VIOLATED, 2, 2,
         "at 2 ns resource 0 accepts nodes 0 and 1 at the same time: neither has a fencing token"},
    };
    JUDGE_ALL(&fencing_safe, cases, true);
    JUDGE_ALL(&fencing_safe, cases, false);
}

Test (fencing_safe, a_request_of_a_holder_counts_for_its_next_grant) {
    static const judged_case cases[] = {
        HOLDS("a reader that requests to write still reads", "1O0 1O1 2X0 3B0 4G0 4G1 5A0 6R1"),
        {"its next grant is to write", "1O0 1O1 2G0 3A0 4E0 5G0 6G1", VERDICT_VIOLATED, 7, 6,
         "at 6 ns resource 0 accepts nodes 0 and 1 at the same time: neither has a fencing token"},
        {"a writer that requests to read still writes", "1A0 1O1 2G0 3O0 4G1", VERDICT_VIOLATED, 5,
         4,
         "at 4 ns resource 0 accepts nodes 0 and 1 at the same time: neither has a fencing token"},
    };
    JUDGE_ALL(&fencing_safe, cases, true);
}

Test (fencing_safe, a_grant_that_no_client_takes_is_no_access) {
    static const judged_case cases[] = {
        HOLDS("an equal token", "1G0#1 2A1 3Q1 4G1#1 4F1 4R1 5R0"),
        HOLDS("a larger token rejects nobody", "1G0#1 2A1 3Q1 4G1#2 4F1 4R1 5R0"),
        HOLDS("a smaller token is not rejected", "1G0#2 2A1 3Q1 4G1#1 4F1 4R1 5R0"),
        HOLDS("another grant at the same instant", "2A1 3Q1 4G1#1 4F1 4R1 4G0#1"),
        {"the next grant is taken", "1G0#1 2A1 3Q1 4G1#1 4F1 4R1 5A1 6G1#1 7R1", VERDICT_VIOLATED,
         8, 6,
         "at 6 ns resource 0 accepts nodes 0 and 1 at the same time: both have fencing token 1"},
    };
    JUDGE_ALL(&fencing_safe, cases, true);
}
