/* A node acknowledges only some of the changes that it handles at the same time. */
#include "steps.h"

/* Two of the values 1, 2 and 4 are acknowledged. */
#define STEPS(change, read)                                                                        \
    "answers = { " change " = { '" change "_OK', 'BUSY' } } "                                      \
    "for i = 0, 2 do step(0, '" change "', v(1 << i)) end "                                        \
    "step(0, '" change "_OK', {}) step(0, 'BUSY', {}) step(0, '" change "_OK', {}) "               \
    "step(1, 'READ', {}) step(1, 'READ_OK', v(" read "))"

#define SET "READ = {}, INSERT = v(0)", "READ_OK = v(list(4, 0)), INSERT_OK = {}, BUSY = {}"
#define COUNTER "READ = {}, ADD = v(0)", "READ_OK = v(0), ADD_OK = {}, BUSY = {}"

Test (overlapping_changes, a_set_has_as_many_values_as_were_acknowledged) {
    judge("every_value_read", SET, STEPS("INSERT", "{ 1, 2, 4 }"), VERDICT_HOLDS, NULL);
    judge("every_value_read", SET, STEPS("INSERT", "{ 2, 4 }"), VERDICT_HOLDS, NULL);
    judge("every_value_read", SET, STEPS("INSERT", "{ 2 }"), VERDICT_VIOLATED,
          "reads 1 of the 3 values");
}

Test (overlapping_changes, a_sum_has_as_many_additions_as_were_acknowledged) {
    for (unsigned sum = 0; sum <= 8; sum++) {
        char *steps = g_strdup_printf(STEPS("ADD", "%u"), sum);
        verdict expected = __builtin_popcount(sum) >= 2 ? VERDICT_HOLDS : VERDICT_VIOLATED;
        judge("exact_sum", COUNTER, steps, expected, NULL);
        g_free(steps);
    }
}
