/* After Ctrl-C, the searches at the end of a run give up early. */
#include "../record_script.h"

#include "check/register_search.h"
#include "check/subset_sums.h"

Test (interrupt, ends_the_search_for_sums) {
    record_script h = records_of(1, 1);
    GArray *numbers = g_array_new(FALSE, FALSE, sizeof(int64_t));
    for (int64_t number = 1; number <= 100; number++) {
        g_array_append_val(numbers, number);
    }
    for (sig_atomic_t is_interrupted = 0; is_interrupted <= 1; is_interrupted++) {
        map sums;
        map_init(&sums, sizeof(possible_sum));
        world_set_interrupt(h.world, &is_interrupted);
        cr_expect_eq(subset_sums(h.world, numbers, &sums), !is_interrupted);
        map_clear(&sums);
    }
    g_array_free(numbers, TRUE);
    records_end(&h);
}

Test (interrupt, ends_the_search_for_an_order) {
    record_script h = records_of(1, 1);
    GArray *history = g_array_new(FALSE, FALSE, sizeof(register_operation));
    const register_operation *unexplained;
    for (uint32_t i = 1; i < 10000; i += 2) {
        register_operation next = {WRITE, .to = i, .request = {i, i}, .answer = {i + 1, i + 1}};
        g_array_append_val(history, next);
    }
    for (sig_atomic_t is_interrupted = 0; is_interrupted <= 1; is_interrupted++) {
        world_set_interrupt(h.world, &is_interrupted);
        cr_expect_eq(register_search(h.world, history, 0, &unexplained),
                     is_interrupted ? VERDICT_INCONCLUSIVE : VERDICT_HOLDS);
    }
    g_array_free(history, TRUE);
    records_end(&h);
}
