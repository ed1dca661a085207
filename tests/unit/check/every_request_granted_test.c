#include "judging.h"

Test (every_request_granted, holds_if_no_client_waits) {
    static const judged_case cases[] = {
        HOLDS("nothing happened", ""),
        HOLDS("all granted", "1A0 2A1 3G0 4R0 5G1"),
        HOLDS("a crash withdraws the request", "1A0 2A1 2A1.2 3G0 4X1"),
        HOLDS("the repeated request is granted", "1A1 2X1 3B1 4A1 5G1"),
        HOLDS("resources in any order", "1A0.0 2A0.1 3G0.1 4G0.0"),
    };
    JUDGE_ALL(&every_request_granted, cases, true);
    JUDGE_ALL(&every_request_granted, cases, false);
}

Test (every_request_granted, is_violated_by_a_client_that_waits_in_a_settled_world) {
    static const judged_case cases[] = {
        {"one waits", "1A0 2A1 3G0 4R0", VERDICT_VIOLATED, 2, 2,
         "node 1 has waited for resource 0 since 2 ns"},
        {"the grant of another resource does not help", "1A0.0 2A0.1 3G0.1", VERDICT_VIOLATED, 1, 1,
         "node 0 has waited for resource 0 since 1 ns"},
        {"the grant of another node does not help", "7A0 8G1", VERDICT_VIOLATED, 2, 8,
         "node 1 was granted resource 0 at 8 ns without a request, so its client does not release "
         "it; node 0 has waited for resource 0 since 7 ns"},
        {"the new life's request counts", "1A1 2X1 3B1 4A1", VERDICT_VIOLATED, 4, 4,
         "possible cause: node 1 crashed at 2 ns; node 1 has waited for resource 0 since 4 ns"},
        {"longest first, also where places were used before",
         "1A3 2A2 3G3 3R3 4A1 5A0 6G2 6R2 1500000000A2.1", VERDICT_VIOLATED, 5, 4,
         "node 1 has waited for resource 0 since 4 ns, node 0 has waited for resource 0 since 5 "
         "ns, node 2 has waited for resource 1 since 1.50 s"},
        {"asking twice is one request", "1A0 2A0 3A0.1", VERDICT_VIOLATED, 1, 1,
         "node 0 has waited for resource 0 since 1 ns, node 0 has waited for resource 1 since 3 "
         "ns"},
        {"five are named, the others counted", "1A0.0 2A1.0 3A2.0 4A3.0 5A0.1 6A1.1 7A2.1",
         VERDICT_VIOLATED, 1, 1,
         "node 0 has waited for resource 0 since 1 ns, node 1 has waited for resource 0 since 2 "
         "ns, node 2 has waited for resource 0 since 3 ns, node 3 has waited for resource 0 since "
         "4 ns, node 0 has waited for resource 1 since 5 ns, and 2 more"},
    };
    JUDGE_ALL(&every_request_granted, cases, true);
}

Test (every_request_granted, is_violated_since_no_holder_releases_the_resource) {
    static const judged_case cases[] = {
        {"a holder that never releases", "1A0 2A1 3A2 4G1 5R1 6G2", VERDICT_VIOLATED, 6, 6,
         "node 2 has held resource 0 since 6 ns; node 0 has waited for resource 0 since 1 ns"},
        {"a cycle that is closed later", "1A0.0 2G0.0 3A1.1 4G1.1 5A0.1 9A1.0", VERDICT_VIOLATED, 6,
         9,
         "clients have waited for each other in a cycle since 9 ns; node 0 has waited for resource "
         "1 since 5 ns, node 1 has waited for resource 0 since 9 ns"},
        {"a client that waits for a cycle", "1A0.0 2G0.0 3A1.1 4G1.1 5A2.0 6A0.1 9A1.0",
         VERDICT_VIOLATED, 7, 9,
         "clients have waited for each other in a cycle since 9 ns; node 2 has waited for resource "
         "0 since 5 ns, node 0 has waited for resource 1 since 6 ns, node 1 has waited for "
         "resource 0 since 9 ns"},
        {"a cycle, then a grant without a request", "1A0.0 2G0.0 3A1.1 4G1.1 5A0.1 6A1.0 9G2.1",
         VERDICT_VIOLATED, 6, 6,
         "clients have waited for each other in a cycle since 6 ns; node 0 has waited for resource "
         "1 since 5 ns, node 1 has waited for resource 0 since 6 ns"},
        {"a second grant to a holder, then a cycle", "1A0.0 2G0.0 3A1.1 4G1.1 4G1.1 5A0.1 9A1.0",
         VERDICT_VIOLATED, 7, 9,
         "clients have waited for each other in a cycle since 9 ns; node 0 has waited for resource "
         "1 since 5 ns, node 1 has waited for resource 0 since 9 ns"},
        {"a second grant to a holder that never releases", "1A1 2G1 3A0 9G1", VERDICT_VIOLATED, 3,
         3, "node 1 has held resource 0 since 2 ns; node 0 has waited for resource 0 since 3 ns"},
        {"a holder that waits for a resource that is free", "1B3 1A0.0 2G0.0 3A1.0 4A0.1 4S0>3 5X3",
         VERDICT_VIOLATED, 7, 5,
         "node 3 crashed at 5 ns; node 1 has waited for resource 0 since 3 ns, node 0 has waited "
         "for resource 1 since 4 ns"},
    };
    JUDGE_ALL(&every_request_granted, cases, true);
}

#define WAITS "node 0 has waited for resource 0 since 2 ns"

Test (every_request_granted, is_violated_since_the_fault_that_left_no_hope) {
    static const judged_case cases[] = {
        {"a crash", "1B3 2A0 3S0>3 4T 5X3", VERDICT_VIOLATED, 5, 5,
         "possible cause: node 3 crashed at 5 ns; " WAITS},
        {"a lost message", "1B3 2A0 3S0>3 4L 5X1", VERDICT_VIOLATED, 4, 4,
         "the ANSWER from node 0 to node 3 was lost at 4 ns; " WAITS},
        {"a lost message that was sent again, then a crash", "1B3 2A0 3S0>3 4L 5S0>3 6T 7X3",
         VERDICT_VIOLATED, 7, 7,
         "possible cause: node 3 crashed at 7 ns; also possible: the ANSWER from node 0 to node 3 "
         "was lost at 4 ns; " WAITS},
        {"a fault before the request", "0M3>1 1X3 2A0 3M0>1", VERDICT_VIOLATED, 6, 3,
         "possible cause: node 3 crashed at 1 ns; node 1 sent nothing when it received the ANSWER "
         "from node 0 at 3 ns; " WAITS},
        {"a fault before a request that was served", "0X3 1A1 1G1 1R1 2A0", VERDICT_VIOLATED, 5, 2,
         WAITS},
        {"the crash of a node that has nothing to do with it", "1B3 2A0 3M0>1 4X3",
         VERDICT_VIOLATED, 4, 3,
         "node 1 sent nothing when it received the ANSWER from node 0 at 3 ns; " WAITS},
        {"an answer that is not enough", "2A0 3S0>1 4T 4S1>0 5T", VERDICT_VIOLATED, 5, 5,
         "node 0 sent nothing when it received the ANSWER from node 1 at 5 ns; " WAITS},
        {"a deferred answer that is ignored", "2A0 3M0>1 5M1>0", VERDICT_VIOLATED, 3, 3,
         "node 1 sent nothing when it received the ANSWER from node 0 at 3 ns; node 0 sent nothing "
         "when it received the ANSWER from node 1 at 5 ns; " WAITS},
        {"a timer of another node that does nothing", "2A0 3M0>1 9K1", VERDICT_VIOLATED, 4, 9,
         "node 1 sent nothing when its timer retry expired at 9 ns; " WAITS},
        {"an own timer that does nothing", "2A0 3M0>1 9K0", VERDICT_VIOLATED, 3, 3,
         "node 1 sent nothing when it received the ANSWER from node 0 at 3 ns; " WAITS},
        {"one of two nodes does not answer", "2A0 3S0>1 4T 4S1>0 5T 5S0>2 6T", VERDICT_VIOLATED, 7,
         6, "node 2 sent nothing when it received the ANSWER from node 0 at 6 ns; " WAITS},
        {"an older request of the same client was served", "1A0 1G0 1R0 2A0", VERDICT_VIOLATED, 4,
         2, WAITS},
        {"the crash of the holder, then another one", "1A1 1G1 2A0 2M0>3 3X1 4X3", VERDICT_VIOLATED,
         6, 3,
         "possible cause: node 1 crashed at 3 ns while it held resource 0; also possible: node 3 "
         "crashed at 4 ns; " WAITS},
        {"a holder that waits for a resource whose holder has crashed",
         "1A1.1 1G1.1 1A2.0 1G2.0 2A0.0 3A2.1 4X1 5X3", VERDICT_VIOLATED, 7, 4,
         "node 1 crashed at 4 ns while it held resource 1; " WAITS
         ", node 2 has waited for resource 1 since 3 ns"},
        {"a pause of the holder", "1A1 1G1 2A0 3P1", VERDICT_VIOLATED, 4, 3,
         "node 1 has held resource 0 since 1 ns, and was paused at 3 ns; " WAITS},
        {"a pause that has ended", "1A1 1G1 2A0 3P1 4U1", VERDICT_VIOLATED, 3, 2,
         "node 1 has held resource 0 since 1 ns; " WAITS},
        {"the end of the process that holds the resource", "1A1 1G1 2A0 3Z1", VERDICT_VIOLATED, 4,
         3, "node 1 has held resource 0 since 1 ns, and its process ended at 3 ns; " WAITS},
        {"the same, if its client has given up", "1A1 1G1 2A0 3Q0 3Z1", VERDICT_VIOLATED, 5, 3,
         "node 1 has held resource 0 since 1 ns, and its process ended at 3 ns; node 0 requested "
         "resource 0 at 2 ns and never received it (its client gave up the last attempt)"},
        {"a crash after which others are served", "1B3 2A0 3X3 4A1 5G1 6R1", VERDICT_VIOLATED, 2, 2,
         WAITS},
        {"a restart that loses the queue, although others are served",
         "2A0 3M0>3 4X3 5B3 6A1 7G1 8R1", VERDICT_VIOLATED, 4, 4,
         "possible cause: node 3 crashed at 4 ns; node 3 sent nothing when it received the ANSWER "
         "from node 0 at 3 ns; " WAITS},
        {"an earlier restart of the node that does not answer", "0X3 0B3 1A1 1G1 1R1 2A0 3M0>3",
         VERDICT_VIOLATED, 8, 3,
         "possible cause: node 3 crashed at 0; node 3 sent nothing when it received the ANSWER "
         "from node 0 at 3 ns; " WAITS},
        {"a loss, although another resource is granted", "1S1>2 1L 1A1.1 1G1.1 2A0",
         VERDICT_VIOLATED, 5, 2, "the ANSWER from node 1 to node 2 was lost at 1 ns; " WAITS},
        {"the only loss, and a node that sends nothing", "1S1>2 1L 1A1 1G1 1R1 2A0 3M0>3",
         VERDICT_VIOLATED, 8, 3,
         "possible cause: the ANSWER from node 1 to node 2 was lost at 1 ns; node 3 sent nothing "
         "when it received the ANSWER from node 0 at 3 ns; " WAITS},
        {"a lost request, although others are served", "1B3 2A0 3S0>3 4L 5A1 6G1 7R1",
         VERDICT_VIOLATED, 4, 4, "the ANSWER from node 0 to node 3 was lost at 4 ns; " WAITS},
        {"a lost message that another node has forwarded, although others are served",
         "1B3 2A0 3M0>3 4S3>2 5L 6A1 7G1 8R1", VERDICT_VIOLATED, 6, 5,
         "the ANSWER from node 3 to node 2 was lost at 5 ns; " WAITS},
        {"a message that was forwarded for another node",
         "1B3 2A0 3A1 3M1>3 4S3>2 5L 6G1 7R1 8A1 9G1 9R1", VERDICT_VIOLATED, 7, 5,
         "possible cause: the ANSWER from node 3 to node 2 was lost at 5 ns; " WAITS},
        {"another's lost message, although others are served", "1B3 2A0 3S1>3 4L 5A1 6G1 7R1",
         VERDICT_VIOLATED, 4, 4,
         "possible cause: the ANSWER from node 1 to node 3 was lost at 4 ns; " WAITS},
    };
    JUDGE_ALL(&every_request_granted, cases, true);
}

Test (every_request_granted, is_inconclusive_if_the_run_ended_early) {
    static const judged_case cases[] = {
        {"one waits", "1A0 2A1 3G0 4R0", VERDICT_INCONCLUSIVE, 2, 2,
         "node 1 has waited for resource 0 since 2 ns; the run ended too early to decide"},
    };
    JUDGE_ALL(&every_request_granted, cases, false);
}

/* After these records, other nodes send `messages` messages. */
static char *reason_after(const char *begin, uint32_t messages)
{
    GString *history = g_string_new(begin);
    for (uint32_t i = 0; i < messages; i++) {
        g_string_append(history, " 9M1>2");
    }
    finding f = judged_of(4, 3, &every_request_granted, history->str, true);
    g_string_free(history, TRUE);
    return f.reason;
}

Test (every_request_granted, knows_the_reason_of_a_long_wait) {
    static const struct {
        const char *begin;
        uint32_t messages;
        const char *reason;
    } cases[] = {
        {"2A0 3M0>3", 5000,
         "node 3 sent nothing when it received the ANSWER from node 0 at 3 ns; " WAITS},
        {"2A0 3M0>3", 50000, WAITS}, /* the message has been forgotten */
        {"2A0 3S0>3 4L", 50000, "the ANSWER from node 0 to node 3 was lost at 4 ns; " WAITS},
        {"2A0 3M0>3 4X3", 50000, "possible cause: node 3 crashed at 4 ns; " WAITS},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *reason = reason_after(cases[i].begin, cases[i].messages);
        cr_expect_str_eq(reason, cases[i].reason, "%s", reason);
        g_free(reason);
    }
}
