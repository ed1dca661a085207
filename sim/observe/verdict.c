#include "observe/verdict.h"

#include "base/exit_status.h"

#include <string.h>

const expectation *expectation_find(const expectation *all, size_t count, const char *property)
{
    const expectation *found = NULL;
    for (size_t i = 0; i < count; i++) {
        found = strcmp(all[i].property, property) == 0 ? &all[i] : found;
    }
    return found;
}

const char *verdict_name(verdict v)
{
    static const char *const names[VERDICTS] = {"holds", "violated", "inconclusive"};
    return names[v];
}

bool verdict_find(const char *name, verdict *v)
{
    for (verdict i = 0; i < VERDICTS; i++) {
        if (strcmp(name, verdict_name(i)) == 0) {
            *v = i;
            return true;
        }
    }
    return false;
}

const char *expected_verdict_name(expected_verdict wanted)
{
    static const char *const names[EXPECTED_VERDICTS] = {"holds", "violated", "any"};
    return names[wanted];
}

bool verdict_is_expected(verdict found, expected_verdict expected)
{
    return expected == EXPECT_ANY ||
           found == (expected == EXPECT_HOLDS ? VERDICT_HOLDS : VERDICT_VIOLATED);
}

const char *expectation_words(verdict found, expected_verdict expected)
{
    if (expected == EXPECT_ANY) {
        return "no expectation";
    }
    return verdict_is_expected(found, expected) ? "as expected"
           : expected == EXPECT_HOLDS           ? "expected to hold"
                                                : "expected to be violated";
}

const char *run_status_name(run_status status)
{
    static const char *const names[RUN_STATUSES] = {"done",        "limit", "check", "callback",
                                                    "interrupted", "crash", "short"};
    return names[status];
}

run_outcome run_status_outcome(run_status status)
{
    static const run_outcome outcomes[RUN_STATUSES] = {
        [RUN_DONE] = OUTCOME_AS_EXPECTED,         [RUN_LIMIT] = OUTCOME_INCONCLUSIVE,
        [RUN_CHECK] = OUTCOME_VIOLATED,           [RUN_CALLBACK] = OUTCOME_INVALID,
        [RUN_INTERRUPTED] = OUTCOME_INCONCLUSIVE, [RUN_CRASH] = OUTCOME_VIOLATED,
        [RUN_SHORT] = OUTCOME_AS_EXPECTED, /* the verdicts decide */
    };
    return outcomes[status];
}

run_outcome verdict_outcome(verdict found, expected_verdict expected)
{
    static const run_outcome outcomes[VERDICTS] = {[VERDICT_HOLDS] = OUTCOME_MISSED,
                                                   [VERDICT_VIOLATED] = OUTCOME_VIOLATED,
                                                   [VERDICT_INCONCLUSIVE] = OUTCOME_INCONCLUSIVE};
    return verdict_is_expected(found, expected) ? OUTCOME_AS_EXPECTED : outcomes[found];
}

int run_outcome_exit_status(run_outcome outcome)
{
    static const int statuses[] = {[OUTCOME_AS_EXPECTED] = EXIT_AS_EXPECTED,
                                   [OUTCOME_INCONCLUSIVE] = EXIT_INCONCLUSIVE,
                                   [OUTCOME_MISSED] = EXIT_VIOLATED,
                                   [OUTCOME_VIOLATED] = EXIT_VIOLATED,
                                   [OUTCOME_INVALID] = EXIT_USAGE};
    return statuses[outcome];
}
