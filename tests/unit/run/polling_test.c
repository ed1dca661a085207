/* A process reads an object in a loop until another one has written it. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

#define POLLS(algorithm, latency)                                                                  \
    "return scenario { nodes = 3, run = memory." algorithm " {}, links = { latency = '" latency    \
    "' }, processes = { process(1, function(p) p:write(0, 1) end), "                               \
    "process(0, function(p) while p:read(0) == 0 do end end) } }"

Test (polling, repeated_reads_do_not_use_up_the_search) {
    outcome o = perform(POLLS("write_update", "5ms"), 1, NULL);
    cr_expect_eq(verdict_of(&o, "coherent")->finding.verdict, VERDICT_HOLDS);
    cr_expect_eq(verdict_of(&o, "sequentially_consistent")->finding.verdict, VERDICT_HOLDS);
    cr_expect_eq(verdict_of(&o, "linearizable")->finding.verdict, VERDICT_VIOLATED);
    outcome_clear(&o);
}

Test (polling, a_client_that_has_finished_is_not_said_to_wait) {
    const run_options options = {.without_results = true};
    outcome o = perform(POLLS("write_invalidate", "50ms"), 1, &options);
    const char *words = o.result->explanation;
    cr_expect(words && strstr(words, "was still completed at 100 ms"), "%s", words);
    outcome_clear(&o);
}
