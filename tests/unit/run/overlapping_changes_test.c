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

/* 1 and 2 are inserted, then come the steps and the final read. */
#define AFTER_TWO(steps, read)                                                                     \
    "answers = { INSERT = { 'INSERT_OK', 'BUSY' } } "                                              \
    "step(0, 'INSERT', v(1)) step(0, 'INSERT', v(2)) " steps                                       \
    " step(1, 'READ', {}) step(1, 'READ_OK', v" read ")"
#define OK "step(0, 'INSERT_OK', {}) "
#define BUSY "step(0, 'BUSY', {}) "
#define THIRD "step(0, 'INSERT', v(3)) "

Test (overlapping_changes, an_answer_belongs_to_an_earlier_request) {
    judge("every_value_read", SET, AFTER_TWO(OK THIRD BUSY BUSY, "{ 2 }"), VERDICT_HOLDS, NULL);
    judge("every_value_read", SET, AFTER_TWO(OK THIRD BUSY BUSY, "{ 3 }"), VERDICT_VIOLATED,
          "acknowledged another one");
    judge("every_value_read", SET, AFTER_TWO(BUSY THIRD OK OK, "{ 1, 3 }"), VERDICT_HOLDS, NULL);
    judge("every_value_read", SET, AFTER_TWO(BUSY THIRD OK OK, "{ 1, 2 }"), VERDICT_VIOLATED,
          "acknowledged another one");
}

#define NAMING_SET                                                                                 \
    "READ = {}, INSERT = v(0)", "READ_OK = v(list(4, 0)), INSERT_OK = v(0), BUSY = {}"
#define NAMES(value) AFTER_TWO("step(0, 'INSERT_OK', v(" #value ")) " BUSY, "{ 1 }")

Test (overlapping_changes, an_acknowledgement_can_name_its_value) {
    judge("every_value_read", NAMING_SET, NAMES(1), VERDICT_HOLDS, NULL);
    judge("every_value_read", NAMING_SET, NAMES(2), VERDICT_VIOLATED, "does not read 2");
    judge("every_value_read", NAMING_SET, NAMES(7), VERDICT_HOLDS, NULL);
}

/* The same for a counter. */
#define ADDS(steps, sum)                                                                           \
    "answers = { ADD = { 'ADD_OK', 'BUSY' } } step(0, 'ADD', v(1)) step(0, 'ADD', v(2)) " steps    \
    " step(1, 'READ', {}) step(1, 'READ_OK', v(" #sum "))"
#define ADDED "step(0, 'ADD_OK', {}) "
#define FOUR "step(0, 'ADD', v(4)) "

Test (overlapping_changes, the_order_of_answers_limits_the_sums) {
    judge("exact_sum", COUNTER, ADDS(ADDED FOUR BUSY BUSY, 2), VERDICT_HOLDS, NULL);
    judge("exact_sum", COUNTER, ADDS(ADDED FOUR BUSY BUSY, 4), VERDICT_VIOLATED, NULL);
    judge("exact_sum", COUNTER, ADDS(BUSY FOUR ADDED ADDED, 5), VERDICT_HOLDS, NULL);
    judge("exact_sum", COUNTER, ADDS(BUSY FOUR ADDED ADDED, 3), VERDICT_VIOLATED, NULL);
}

#define NAMING_COUNTER "READ = {}, ADD = v(0)", "READ_OK = v(0), ADD_OK = v(0), BUSY = {}"
#define ADDED_TWO "step(0, 'ADD_OK', v(2)) " BUSY

Test (overlapping_changes, a_sum_without_the_named_addition_does_not_hold) {
    judge("exact_sum", NAMING_COUNTER, ADDS(ADDED_TWO, 2), VERDICT_HOLDS, NULL);
    judge("exact_sum", NAMING_COUNTER, ADDS(ADDED_TWO, 1), VERDICT_INCONCLUSIVE, "repeats");
    judge("exact_sum", NAMING_COUNTER, ADDS(ADDED_TWO, 0), VERDICT_VIOLATED, NULL);
}

#define READS "step(1, 'READ', {}) "
#define RETURNS(value) "step(1, 'READ_OK', v(" #value ")) "
#define BEGINS(value) "step(0, 'ADD', v(" #value ")) "
#define COMPLETES(value) BEGINS(value) "step(0, 'ADD_OK', {}) "

Test (overlapping_changes, a_final_read_is_judged_although_an_earlier_one_overlaps_it) {
    judge("exact_sum", COUNTER, READS COMPLETES(3) READS RETURNS(3) RETURNS(0), VERDICT_HOLDS,
          NULL);
    judge("exact_sum", COUNTER, READS COMPLETES(3) READS RETURNS(0) RETURNS(3), VERDICT_HOLDS,
          NULL);
    judge("exact_sum", COUNTER, READS COMPLETES(3) READS RETURNS(0) RETURNS(9), VERDICT_VIOLATED,
          "reads 9");
    judge("exact_sum", COUNTER, READS COMPLETES(3) READS RETURNS(3), VERDICT_HOLDS, NULL);
    judge("exact_sum", COUNTER, READS COMPLETES(3) READS RETURNS(0), VERDICT_INCONCLUSIVE,
          "can be the answer to an earlier READ");
    judge("exact_sum", COUNTER, COMPLETES(3) READS READS RETURNS(0), VERDICT_VIOLATED, "reads 0");
}

Test (overlapping_changes, a_change_between_two_answers_does_not_make_the_later_one_final) {
    judge("exact_sum", COUNTER,
          READS COMPLETES(3) READS RETURNS(3) "step(1, 'ADD', v(4)) " RETURNS(0), VERDICT_HOLDS,
          NULL);
}

Test (overlapping_changes, a_change_explains_only_answers_after_its_request) {
    judge("exact_sum", COUNTER, COMPLETES(3) READS BEGINS(4) RETURNS(7), VERDICT_HOLDS, NULL);
    judge("exact_sum", COUNTER, COMPLETES(3) READS RETURNS(7) BEGINS(4), VERDICT_VIOLATED,
          "reads 7");
    judge("exact_sum", COUNTER, BEGINS(1) COMPLETES(2) READS RETURNS(6) BEGINS(4), VERDICT_VIOLATED,
          "reads 6");
    judge("exact_sum", COUNTER, BEGINS(1) COMPLETES(2) READS RETURNS(2) BEGINS(4), VERDICT_HOLDS,
          NULL);
    judge("every_value_read", SET, READS THIRD "step(1, 'READ_OK', v { 3 })", VERDICT_HOLDS, NULL);
    judge("every_value_read", SET, READS "step(1, 'READ_OK', v { 3 }) " THIRD, VERDICT_VIOLATED,
          "adds only later");
}

Test (overlapping_changes, equal_acknowledgements_name_different_additions) {
#define TWO_ONES(sum)                                                                              \
    "READ = {}, ADD = v(0)", "READ_OK = v(0), ADD_OK = v(0)",                                      \
        BEGINS(1) BEGINS(1) BEGINS(5) "for _ = 1, 2 do step(0, 'ADD_OK', v(1)) end " READS         \
        RETURNS(sum)
    judge("exact_sum", TWO_ONES(2), VERDICT_HOLDS, NULL);
    judge("exact_sum", TWO_ONES(7), VERDICT_HOLDS, NULL);
    judge("exact_sum", TWO_ONES(6), VERDICT_INCONCLUSIVE, "if each acknowledgement repeats");
}
