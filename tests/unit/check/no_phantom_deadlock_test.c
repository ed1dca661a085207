#include "judging.h"

/* Nodes 0 and 1 wait for each other from 6 on. */
#define OPPOSITE "1A0.0 2G0.0 3A1.1 4G1.1 5A0.1 6A1.0 "

Test (no_phantom_deadlock, holds_if_the_reporting_client_is_in_a_cycle) {
    static const judged_case cases[] = {
        HOLDS("nothing happened", ""),
        HOLDS("a cycle that no client reports", OPPOSITE),
        HOLDS("one finds it", OPPOSITE "7V0.0"),
        HOLDS("both find it", OPPOSITE "7V0.0 7V1.1"),
        HOLDS("both at the same instant, although the first one is the victim",
              OPPOSITE "7V0.0 7E0.0 7V1.1"),
        HOLDS("a process of the node is in it",
              "1Wa1.0 1A1.0 2G1.0 2Ha1.0 3A2.1 4G2.1 5A2.0 6Wb1.2 7Hb1.2 8Wa1.1 9B3 10V1.0"),
    };
    JUDGE_ALL(&no_phantom_deadlock, cases, true);
}

Test (no_phantom_deadlock, is_violated_by_a_reporting_client_that_is_in_no_cycle) {
    static const judged_case cases[] = {
        {"does not wait", "1A0 2G0 3V0", VERDICT_VIOLATED, 3, 3,
         "at 3 ns node 0 reports a deadlock, but does not wait for a resource"},
        {"waits for one that works", "1A0.0 2G0.0 3A1.1 4G1.1 5A1.0 6A2.1 7V2.1", VERDICT_VIOLATED,
         7, 7,
         "at 7 ns node 2 reports a deadlock, but the chain of waiting clients ends at node 0, "
         "which does not wait"},
        {"waits for what has been given back", OPPOSITE "7R1.1 8V0.0", VERDICT_VIOLATED, 8, 8,
         "at 8 ns node 0 reports a deadlock, but no client holds the resource that it waits for"},
        {"the second victim", OPPOSITE "7V0.0 8E0.0 9V1.1", VERDICT_VIOLATED, 9, 9,
         "at 9 ns node 1 reports a deadlock, but no client holds the resource that it waits for"},
        {"did not wait when another victim ended the cycle", OPPOSITE "7V0.0 7E0.0 7V2.1",
         VERDICT_VIOLATED, 9, 7,
         "at 7 ns node 2 reports a deadlock, but does not wait for a resource"},
        {"waits for those in a cycle", OPPOSITE "7A2.1 8V2.1", VERDICT_VIOLATED, 8, 8,
         "at 8 ns node 2 reports a deadlock, but is not in a cycle"},
        {"one process of the node waits, another one holds",
         "1Wa1.0 1A1.0 2G1.0 2Ha1.0 3A2.1 4G2.1 5A2.0 6Wb1.1 6A1.1 7V1.0", VERDICT_VIOLATED, 10, 7,
         "at 7 ns node 1 reports a deadlock, but the chain of waiting clients ends at a process of "
         "node 1, which does not wait"},
        {"the last client waits for a free resource", "1A0.0 2G0.0 3A0.1 4A1.0 5V1.0",
         VERDICT_VIOLATED, 5, 5,
         "at 5 ns node 1 reports a deadlock, but the chain of waiting clients ends at node 0, "
         "which waits for no holder"},
        {"of two phantoms the first", "1A0 2G0 3V0 4V0", VERDICT_VIOLATED, 3, 3,
         "at 3 ns node 0 reports a deadlock, but does not wait for a resource"},
    };
    JUDGE_ALL(&no_phantom_deadlock, cases, true);
    JUDGE_ALL(&no_phantom_deadlock, cases, false);
}
