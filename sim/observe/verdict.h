/*
 * Verdicts about a run, what the scenario expects of them, and why the run ended. Traces and
 * databases contain these numbers and names: only append.
 */
#ifndef DASIM_OBSERVE_VERDICT_H
#define DASIM_OBSERVE_VERDICT_H

#include <stddef.h>

typedef enum verdict {
    VERDICT_HOLDS,
    VERDICT_VIOLATED,
    VERDICT_INCONCLUSIVE, /* the run ended before the property could be judged */
    VERDICTS
} verdict;

/* Parts of the reason of a violation, so that the HTML page need not recognise their words. Each is
 * a substring of the reason that ends before a "; ". */
typedef enum reason_part {
    PART_CAUSE,       /* the fault that is named first */
    PART_OTHERS,      /* the other possible causes */
    PART_LASTING,     /* the faults that still last */
    PART_UNRELEASED,  /* a holder does not release its resource */
    PART_UNREQUESTED, /* the same after a grant without a request */
    PART_CYCLE,       /* clients wait for each other */
    REASON_PARTS
} reason_part;

/* The words of a list of faults, none of which is known to be the cause. */
#define POSSIBLE_CAUSE "possible cause: "
#define ALSO_POSSIBLE "also possible: "
#define MORE_POSSIBLE "there are more possible causes"

/* The verdict that a scenario expects. */
typedef enum expected_verdict {
    EXPECT_HOLDS,
    EXPECT_VIOLATED,
    EXPECT_ANY, /* no expectation */
    EXPECTED_VERDICTS
} expected_verdict;

/* An entry of `expect` in a scenario. */
typedef struct expectation {
    const char *property;
    expected_verdict verdict;
} expectation;

typedef enum run_status {
    RUN_DONE,
    RUN_LIMIT,       /* too many events, or simulated time did not advance: inconclusive */
    RUN_CHECK,       /* an assertion of an algorithm (DASIM_CHECK) or of a process failed */
    RUN_CALLBACK,    /* a callback of the scenario failed */
    RUN_INTERRUPTED, /* by a signal */
    RUN_CRASH,       /* a module crashed, or did not return */
    RUN_SHORT,       /* `settle` was too short: something that is missing could still happen */
    RUN_STATUSES
} run_status;

/* What is expected of the property; NULL: nothing. */
const expectation *expectation_find(const expectation *all, size_t count, const char *property);

const char *verdict_name(verdict v);                        /* "holds" */
bool verdict_find(const char *name, verdict *v);            /* false: unknown */
const char *expected_verdict_name(expected_verdict wanted); /* "violated" */

/* True if `found` is the expected verdict, or if nothing is expected. */
bool verdict_is_expected(verdict found, expected_verdict expected);
/* "as expected", "no expectation", "expected to hold": the same words in the summary of a run and
 * on its HTML page. */
const char *expectation_words(verdict found, expected_verdict expected);

const char *run_status_name(run_status status); /* "interrupted" */

/* The outcome of a run: the last of the outcomes of its status and of all its verdicts. */
typedef enum run_outcome {
    OUTCOME_AS_EXPECTED,
    OUTCOME_INCONCLUSIVE, /* the run ended too early to tell */
    OUTCOME_MISSED,       /* an expected violation did not occur */
    OUTCOME_VIOLATED,     /* an unexpected violation, or a failed assertion */
    OUTCOME_INVALID       /* a callback of the scenario failed */
} run_outcome;

run_outcome run_status_outcome(run_status status);
run_outcome verdict_outcome(verdict found, expected_verdict expected);
int run_outcome_exit_status(run_outcome outcome); /* of `dasim run` */

#endif
