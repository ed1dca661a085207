#include "judging.h"

/* Nodes 0 and 1 wait for each other from 6 on. */
#define OPPOSITE "1A0.0 2G0.0 3A1.1 4G1.1 5A0.1 6A1.0 "
#define SENTENCE                                                                                   \
    " node 0 holds resource 0 and waits for resource 1; node 1 holds resource 1 and waits for "    \
    "resource 0; none of them has reported the deadlock"

Test (deadlock_detected, holds_if_each_cycle_is_reported_or_gone) {
    static const judged_case cases[] = {
        HOLDS("nothing happened", ""),
        HOLDS("one waits for another", "1A0 2G0 3A1"),
        HOLDS("a cycle that is gone", OPPOSITE "7E0.0 8G1.0"),
        HOLDS("a phantom, and no deadlock", "1A0 2G0 3A1 4V1"),
        {"one finds it", OPPOSITE "7V1.1", VERDICT_HOLDS, 0, 0, "reported once, by node 1 at 7 ns"},
        {"both find it", OPPOSITE "7V1.1 9V0.0", VERDICT_HOLDS, 0, 0,
         "reported 2 times, first by node 1 at 7 ns"},
        {"the victim", OPPOSITE "7V0.0 8E0.0 9G1.0", VERDICT_HOLDS, 0, 0,
         "reported once, by node 0 at 7 ns"},
    };
    JUDGE_ALL(&deadlock_detected, cases, true);
    JUDGE_ALL(&deadlock_detected, cases, false);
}

Test (deadlock_detected, a_report_counts_for_a_cycle_that_has_ended_at_its_instant) {
    static const judged_case cases[] = {
        {"the victim leaves first", OPPOSITE "7E0.0 7V0.1", VERDICT_HOLDS, 0, 0,
         "reported once, by node 0 at 7 ns"},
        {"both report", OPPOSITE "7E0.0 7V0.1 7V1.0", VERDICT_HOLDS, 0, 0,
         "reported 2 times, first by node 0 at 7 ns"},
        {"a node outside of the cycle", OPPOSITE "7V0.1 7E0.0 7V2.1", VERDICT_HOLDS, 0, 0,
         "reported once, by node 0 at 7 ns; 1 more report is of a node in no cycle"},
        HOLDS("too late", OPPOSITE "7E0.0 8V0.1"),
    };
    JUDGE_ALL(&deadlock_detected, cases, true);
}

Test (deadlock_detected, reports_outside_of_a_cycle_are_counted_separately) {
    static const judged_case cases[] = {
        {"one", OPPOSITE "7V0.0 8E0.0 9G1.0 10V1.1", VERDICT_HOLDS, 0, 0,
         "reported once, by node 0 at 7 ns; 1 more report is of a node in no cycle"},
        {"two", OPPOSITE "7V0.0 8E0.0 9G1.0 10V1.1 11V1.1", VERDICT_HOLDS, 0, 0,
         "reported once, by node 0 at 7 ns; 2 more reports are of nodes in no cycle"},
    };
    JUDGE_ALL(&deadlock_detected, cases, true);
}

Test (deadlock_detected, is_violated_by_a_cycle_that_none_of_its_clients_reported) {
    static const judged_case cases[] = {
        {"no client reports it", OPPOSITE "9M2>3", VERDICT_VIOLATED, 6, 6, "at 6 ns" SENTENCE},
        {"a client outside of the cycle", OPPOSITE "7A2.0 8V2.0", VERDICT_VIOLATED, 6, 6,
         "at 6 ns" SENTENCE},
        {"before it was there", "1A0.0 2G0.0 3A1.1 4G1.1 5A0.1 6V0.0 7A1.0", VERDICT_VIOLATED, 7, 7,
         "at 7 ns" SENTENCE},
        {"when there was another one", OPPOSITE "7V0.0 8E1.1 9G0.1 10R0.1 11A1.1 12G1.1 13A0.1",
         VERDICT_VIOLATED, 13, 13, "at 13 ns" SENTENCE},
    };
    JUDGE_ALL(&deadlock_detected, cases, true);
}

Test (deadlock_detected, a_run_that_ended_early_is_inconclusive) {
    finding f = judged_of(4, 3, &deadlock_detected, OPPOSITE, false);
    cr_expect_eq(f.verdict, VERDICT_INCONCLUSIVE);
    finding_clear(&f);
}

Test (deadlock_detected, a_report_counts_as_long_as_its_cycle_lasts) {
    static const judged_case cases[] = {
        {"another cycle after a timeout", OPPOSITE "7V0.0 8Q0.1 9W0.1", VERDICT_VIOLATED, 9, 9,
         "at 9 ns" SENTENCE},
        {"another process of the node is granted a resource",
         "1Wa1.0 1A1.0 2G1.0 2Ha1.0 3A2.1 4G2.1 5A2.0 6Wa1.1 6A1.1 7V1.0 8Wb1.2 8A1.2 9G1.2 9Hb1.2",
         VERDICT_HOLDS, 0, 0, "reported once, by node 1 at 7 ns"},
    };
    JUDGE_ALL(&deadlock_detected, cases, true);
}
