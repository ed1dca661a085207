#include "judging.h"

Test (granted_in_order, holds_if_requests_are_granted_in_order) {
    static const judged_case cases[] = {
        HOLDS("nothing happened", ""),
        HOLDS("the order of asking", "1A0 2M0>1 3A1 4G0 5R0 6G1"),
        HOLDS("readers", "1O0 2M0>1 3O1 4G1 5G0"),
        HOLDS("concurrent requests, in any order", "1A0 2A1 3G1 4R1 5G0"),
        HOLDS("the message was sent before the request", "1Sa0>1 2A0 3Ta 4A1 5G1 6R1 7G0"),
        HOLDS("the message arrived after the request", "1A0 2Sa0>1 3A1 4Ta 5G1 6R1 7G0"),
        HOLDS("the message was lost", "1A0 2Sa0>1 3La 4A1 5G1 6R1 7G0"),
        HOLDS("the receiver was down", "1A0 2Sa0>1 3Da 4A1 5G1 6R1 7G0"),
        HOLDS("a node that knows the request but wants another resource",
              "1A0.0 2M0>1 3A1.1 4G1.1 5R1.1 6G0.0"),
        HOLDS("a crash withdraws the earlier request", "1A0 2M0>1 3X0 4A1 5G1"),
        HOLDS("a request after recovery is later", "1A0 2M0>1 3X0 4A1 5B0 6A0 7G1 8R1 9G0"),
        HOLDS("an earlier request that was served already",
              "1A0 2M0>1 3G0 4R0 5A0 6A1 7G1 8R1 9G0"),
        HOLDS("a grant without a request", "1A0 2M0>1 3G1 4G0"),
        HOLDS("the client that asked first has given up", "1A0 2M0>1 3A1 4Q0 5G1"),
        HOLDS("another client waits for the old request later",
              "1A0 2M0>1 3A1 4Q0 5W0 6G1 7R1 8G0"),
        HOLDS("an old request is granted before one that its new client knows",
              "1A0 2A1 3Q0 4M1>0 5W0 6G0 7R0 8G1"),
        HOLDS("all clients of the node have given up", "1Wa0 1A0 2Wb0 2M0>1 3Qa0 4A1 5Qb0 6G1"),
        HOLDS("a message to oneself tells nothing", "1A0 2Sa1>1 3Ta 4A1 5G1 6G0"),
    };
    JUDGE_ALL(&granted_in_order, cases, true);
    JUDGE_ALL(&granted_in_order, cases, false);
}

#define REASON(later, at, later_record, earlier, earlier_record, earlier_at)                       \
    "node " later " is granted resource 0 at " at ", but node " earlier                            \
    " still waits, and its request (record " earlier_record ", at " earlier_at                     \
    ") happened before node " later "'s (record " later_record ")"

Test (granted_in_order, is_violated_by_a_request_that_overtakes_an_earlier_one) {
    static const judged_case cases[] = {
        {"one message", "1A0 2M0>1 3A1 4G1 5R1 6G0", VERDICT_VIOLATED, 5, 4,
         REASON("1", "4 ns", "4", "0", "1", "1 ns")},
        {"a chain of messages", "1A0 2M0>3 3M3>2 4M2>1 5A1 6G1", VERDICT_VIOLATED, 9, 6,
         REASON("1", "6 ns", "8", "0", "1", "1 ns")},
        {"the news of two are joined", "1A2 2A3 3M2>1 4M3>1 5A1 6G2 7R2 8G1", VERDICT_VIOLATED, 10,
         8, REASON("1", "8 ns", "7", "3", "2", "2 ns")},
        {"the second copy of a message whose first was lost", "1A0 2Sa0>1 3Da 4Ta 5A1 6G1",
         VERDICT_VIOLATED, 6, 6, REASON("1", "6 ns", "5", "0", "1", "1 ns")},
        {"what was known before a crash", "1A0 2M0>1 3X1 4B1 5A1 6G1", VERDICT_VIOLATED, 7, 6,
         REASON("1", "6 ns", "6", "0", "1", "1 ns")},
        {"one of two clients has given up", "1Wa0 1A0 2Wb0 2M0>1 3Qa0 4A1 5G1", VERDICT_VIOLATED, 8,
         5, REASON("1", "5 ns", "7", "0", "2", "1 ns")},
        {"a client that waits again", "1A0 2Q0 3W0 4M0>1 5A1 6G1", VERDICT_VIOLATED, 7, 6,
         REASON("1", "6 ns", "6", "0", "3", "3 ns")},
        {"the second request of a node", "1A0 2G0 3R0 4A0 5M0>1 6A1 7G1", VERDICT_VIOLATED, 8, 7,
         REASON("1", "7 ns", "7", "0", "4", "4 ns")},
    };
    JUDGE_ALL(&granted_in_order, cases, true);
    JUDGE_ALL(&granted_in_order, cases, false);
}

Test (granted_in_order, works_with_many_nodes) {
    finding f = judged_of(50000, 1, &granted_in_order, "1A0 2M0>1 3A1 4G1", true);
    cr_expect_eq(f.verdict, VERDICT_VIOLATED);
    finding_clear(&f);
}

/* Below the lock is another component, which sends a message to node 1. */
Test (granted_in_order, uses_only_the_messages_of_the_lock) {
    for (uint32_t component = 0; component < 2; component++) {
        record_script h = records_of_stack(2, 1, &stub_application, &stub_lock);
        h.self = granted_in_order.make(&granted_in_order, h.world);
        h.watch = granted_in_order.on_record;
        records_play(&h, "1A0");
        h.component = component;
        records_play(&h, "2M0>1");
        h.component = 1;
        records_play(&h, "3A1 4G1");
        finding f;
        granted_in_order.judge(h.self, h.world, (run_end){.settled = true}, &f);
        cr_expect_eq(f.verdict, component == 1 ? VERDICT_VIOLATED : VERDICT_HOLDS);
        finding_clear(&f);
        granted_in_order.destroy(h.self);
        records_end(&h);
    }
}

Test (granted_in_order, the_order_of_the_records_of_one_instant_does_not_matter) {
    static const judged_case cases[] = {
        HOLDS("the earlier request is the first record", "1A0 2M0>1 3A1 4G0 4G1"),
        HOLDS("the earlier request is the second record", "1A0 2M0>1 3A1 4G1 4G0"),
        {"a message without delay orders the grants", "1A0 2M0>1 3A1 4G1 4R1 4M1>0 4G0",
         VERDICT_VIOLATED, 5, 4, REASON("1", "4 ns", "4", "0", "1", "1 ns")},
    };
    JUDGE_ALL(&granted_in_order, cases, true);
}
