#include "judging.h"

Test (bounded_bypass, holds_if_no_client_overtakes_three_times) {
    static const judged_case cases[] = {
        HOLDS("nothing happened", ""),
        HOLDS("no client waits", "1A0 2G0 3R0 4A0 5G0 6R0 7A0 8G0 9R0"),
        HOLDS("two entries while one waits", "1A0 2A1 3G1 4R1 5A1 6G1 7R1 8G0"),
        HOLDS("two of each other", "1A0 2A1 2G1 3R1 4A2 4G2 5R2 6A1 6G1 7R1 8A2 8G2 9R2 10A3 10G3 "
                                   "11R3 12A3 12G3 13R3 14G0"),
        HOLDS("the first entry had begun before the request",
              "1A1 2G1 3A0 4R1 5A1 6G1 7R1 8A1 9G1 10R1 11G0"),
        HOLDS("the first began in the instant of the request, before it",
              "1A1 1G1 1A0 2R1 3A1 3G1 4R1 5A1 5G1 6R1 7G0"),
        HOLDS("... or after it, without a message", "1A0 1A1 1G1 2R1 3A1 3G1 4R1 5A1 5G1 6R1 7G0"),
        HOLDS("another resource is entered", "1A0.0 2A1.1 2G1.1 3R1.1 4A1.1 4G1.1 5R1.1 6A1.1 "
                                             "6G1.1 7R1.1 8A1.2 8G1.2 9R1.2 10A1.0 10G1.0 11G0.0"),
        HOLDS("two waits in a row, two entries in each",
              "1A0 2A1 2G1 3R1 4A1 4G1 5R1 6G0 7R0 8A0 9A1 9G1 10R1 11A1 11G1 12R1 13G0"),
        HOLDS("a crash withdraws the request", "1A0 2A1 2G1 3R1 4A1 4G1 5R1 6X0 7A1 7G1"),
        HOLDS("a request after recovery has a new count",
              "1A0 2A1 2G1 3R1 4A1 4G1 5R1 6X0 7B0 8A0 9A1 9G1 10R1 11A1 11G1 12R1 13G0"),
        HOLDS("the client has given up", "1A0 2A1 2G1 3R1 4Q0 5A1 5G1 6R1 7A1 7G1 8R1 9A1 9G1"),
        HOLDS("another client waits for its request later",
              "1A0 2A1 2G1 3R1 4A1 4G1 5R1 6Q0 7W0 8A1 8G1 9R1 10A1 10G1 11R1 12G0"),
        HOLDS("a crash after the client has given up",
              "1A0 2Q0 3X0 4B0 5W0 6A1 6G1 7A1 7G1 8A1 8G1 9A1 9G1"),
        HOLDS("its own entries do not pass it", "1A0 2G0 3A0 3G0 4A0 4G0 5A0 5G0"),
        HOLDS("the overtaken client was granted in between",
              "1A0 2A1 2G1 3R1 4A1 4G1 5R1 6G0 7R0 8A1 8G1"),
    };
    JUDGE_ALL(&bounded_bypass, cases, true);
    JUDGE_ALL(&bounded_bypass, cases, false);
}

#define REASON(passed, resource, since, who, at)                                                   \
    "node " passed " has waited for resource " resource " since " since ", and node " who          \
    " has acquired it 3 times since then, most recently at " at "; at most 2 are allowed"

Test (bounded_bypass, does_not_count_a_grant_without_a_request) {
    static const judged_case cases[] = {
        HOLDS("each of two entries is granted twice", "1A0 2A1 3G1 3G1 4R1 5A1 6G1 6G1 7R1 8G0"),
        HOLDS("a grant after the release", "1A0 2A1 3G1 4R1 5G1 6A1 7G1 8R1 9G0"),
        HOLDS("a grant for a request before a crash",
              "1A0 2A1 3G1 4R1 5A1 6G1 7R1 8A1 9X1 9B1 9G1"),
        {"the third entry still counts", "1A0 2A1 3G1 3G1 4R1 5A1 6G1 6G1 7R1 8A1 9G1",
         VERDICT_VIOLATED, 11, 9, REASON("0", "0", "1 ns", "1", "9 ns")},
    };
    JUDGE_ALL(&bounded_bypass, cases, true);
}

Test (bounded_bypass, is_violated_by_the_third_entry_of_one_node) {
    static const judged_case cases[] = {
        {"three in a row", "1A0 2A1 2G1 3R1 4A1 4G1 5R1 6A1 6G1 7R1 8G0", VERDICT_VIOLATED, 9, 6,
         REASON("0", "0", "1 ns", "1", "6 ns")},
        {"the first after a message at the instant of the request",
         "1A0 1M0>1 1A1 1G1 2R1 3A1 3G1 4R1 5A1 5G1", VERDICT_VIOLATED, 11, 5,
         REASON("0", "0", "1 ns", "1", "5 ns")},
        {"others in between", "1A0 2A1 2G1 3R1 4A2 4G2 5R2 6A1 6G1 7R1 8A3 8G3 9R3 10A1 10G1",
         VERDICT_VIOLATED, 15, 10, REASON("0", "0", "1 ns", "1", "10 ns")},
        {"three after one that had begun before", "1A1 1G1 2A0 3R1 4A1 4G1 5R1 6A1 6G1 7R1 8A1 8G1",
         VERDICT_VIOLATED, 12, 8, REASON("0", "0", "2 ns", "1", "8 ns")},
        {"the client that has waited longest is named",
         "1A3 2A0 3A2 4A1 4G1 5R1 6A1 6G1 7R1 8X3 9A1 9G1", VERDICT_VIOLATED, 12, 9,
         REASON("0", "0", "2 ns", "1", "9 ns")},
        {"a later client still waits after the first was granted",
         "1A3 2A0 3A1 3G1 4R1 5G3 6R3 7A1 7G1 8R1 9A1 9G1", VERDICT_VIOLATED, 12, 9,
         REASON("0", "0", "2 ns", "1", "9 ns")},
        {"one of two clients has given up", "1Wa0 1A0 2Wb0 3Qa0 4A1 4G1 5R1 6A1 6G1 7R1 8A1 8G1",
         VERDICT_VIOLATED, 12, 8, REASON("0", "0", "1 ns", "1", "8 ns")},
        {"a client that waits again", "1A0 2Q0 3W0 4A1 4G1 5R1 6A1 6G1 7R1 8A1 8G1",
         VERDICT_VIOLATED, 11, 8, REASON("0", "0", "3 ns", "1", "8 ns")},
        {"its own resource", "1A0.2 2A1.2 2G1.2 3A1.0 3G1.0 4R1.2 5A1.2 5G1.2 6R1.2 7A1.2 7G1.2",
         VERDICT_VIOLATED, 11, 7, REASON("0", "2", "1 ns", "1", "7 ns")},
        {"a second request while it waits changes nothing",
         "1A0 2A1 2G1 3R1 4A0 5A1 5G1 6R1 7A1 7G1", VERDICT_VIOLATED, 10, 7,
         REASON("0", "0", "1 ns", "1", "7 ns")},
        {"a crash of the overtaking client changes nothing",
         "1A0 2A1 2G1 3X1 4B1 5A1 5G1 6X1 7B1 8A1 8G1", VERDICT_VIOLATED, 11, 8,
         REASON("0", "0", "1 ns", "1", "8 ns")},
        {"the first violation counts",
         "1A0 2A1 2G1 3A1 3G1 4A1 4G1 5A1 5G1 6A2 6G2 7A2 7G2 8A2 8G2", VERDICT_VIOLATED, 7, 4,
         REASON("0", "0", "1 ns", "1", "4 ns")},
    };
    JUDGE_ALL(&bounded_bypass, cases, true);
    JUDGE_ALL(&bounded_bypass, cases, false);
}
