/* The three properties about deadlocks agree on whether a reader waits for other readers. */
#include "judging.h"

/* Node 0 reads resource 0 and waits for node 1, which then wants to read resource 0, too. */
#define CYCLE "1O0.0 2G0.0 3A1.1 4G1.1 5A0.1 6O1.0 "
#define WRITER "7A2.0 "
#define TIMEOUT "9Q0.1 9R0.0 "

Test (wait_case, only_what_the_run_shows_decides) {
    static const property *const properties[] = {&no_deadlock, &no_phantom_deadlock,
                                                 &deadlock_detected};
    static const char letters[] = {[VERDICT_HOLDS] = 'h',
                                   [VERDICT_VIOLATED] = 'v',
                                   [VERDICT_INCONCLUSIVE] = 'i'};
    static const struct {
        const char *claim, *text, *verdicts;
        bool is_cut;
    } cases[] = {
        {"the lock never shares", CYCLE, "vhv"},
        {"... and a client reports that", CYCLE "8V0.1", "vhh"},
        {"... or a timeout ends the wait", CYCLE TIMEOUT "10G1.0", "ihh"},
        {"the writer reports", CYCLE WRITER "8V2.0", "vhh"},
        {"one of two writers reports", CYCLE WRITER "7A3.0 8V2.0", "vii"},
        {"... and is first", CYCLE WRITER "7A3.0 8V2.0 " TIMEOUT "10G2.0", "vhh"},
        {"... and is last", CYCLE WRITER "7A3.0 8V2.0 " TIMEOUT "10G3.0 11R3.0 12G1.0", "vvh"},
        {"the reader enters after a report", CYCLE WRITER "8V0.1 9G1.0", "hvh"},
        {"the run is cut", CYCLE WRITER "8V0.1", "iih", true},
        {"the request is in flight", CYCLE "6Sa1>3 " WRITER TIMEOUT "10G2.0", "ihh"},
        {"the request is delivered", CYCLE "6M1>3 " WRITER TIMEOUT "10G2.0", "vhh"},
        {"the grant is lost", CYCLE "6M1>3 6Sa3>1 6La " WRITER, "ihi"},
        {"... and there is no writer", CYCLE "6M1>3 6Sa3>1 6La", "hhh"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        for (size_t k = 0; k < G_N_ELEMENTS(properties); k++) {
            finding f = judged_of(4, 2, properties[k], cases[i].text, !cases[i].is_cut);
            cr_expect_eq(letters[f.verdict], cases[i].verdicts[k], "%s: %s: %s", cases[i].claim,
                         properties[k]->name, f.reason);
            finding_clear(&f);
        }
    }
}
