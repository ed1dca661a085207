#include "explore/border.h"

#include <criterion/criterion.h>

typedef struct limit {
    int64_t value; /* this one and all larger ones are safe */
    int64_t unknown;
    int judged, slow; /* slow: searches are slow after so many */
} limit;

static border_verdict judge(void *context, int64_t value)
{
    limit *l = context;
    l->judged++;
    return value == l->unknown ? BORDER_UNKNOWN : value >= l->value ? BORDER_SAFE : BORDER_VIOLATED;
}

static bool is_fast(void *context)
{
    const limit *l = context;
    return l->judged < l->slow;
}

Test (border, is_found_from_both_sides) {
    for (int64_t value = 2; value <= 1280; value++) {
        limit l = {value, 0, 0, 100};
        border found = {0};
        const border_search s = {judge, &l, is_fast, 5};
        cr_assert(border_find(&s, 20, judge(&l, 20), &found), "%d", (int)value);
        cr_expect(found.is_done);
        cr_expect_eq(found.safe, value);
        cr_expect_eq(found.violated, value - 1);
        cr_expect_lt(l.judged, 30);
    }
}

Test (border, is_found_to_one_percent) {
    for (int64_t value = 60000; value <= 500000; value += 1234) {
        limit l = {value, 0, 0, 100};
        border found = {0};
        const border_search s = {judge, &l, is_fast, 50000};
        cr_assert(border_find(&s, 100000, judge(&l, 100000), &found), "%d", (int)value);
        cr_expect(found.is_done);
        cr_expect(found.violated < value && value <= found.safe);
        cr_expect_leq(found.safe - found.violated, value / 100);
        cr_expect_lt(l.judged, 20);
    }
}

Test (border, stays_coarse_if_searches_are_slow) {
    limit l = {123456, 0, 0, 0};
    border found = {0};
    const border_search s = {judge, &l, is_fast, 50000};
    cr_assert(border_find(&s, 100000, judge(&l, 100000), &found));
    cr_expect(found.is_done);
    cr_expect_eq(found.safe, 130000);
    cr_expect_eq(found.violated, 120000);
    cr_expect(found.is_coarse);
}

Test (border, is_not_done_after_an_inconclusive_search) {
    limit l = {17, 17, 0, 100};
    border found = {0};
    const border_search s = {judge, &l, is_fast, 1};
    cr_assert(border_find(&s, 10, BORDER_VIOLATED, &found));
    cr_expect_not(found.is_done);
    cr_expect_eq(found.safe, 20);
    cr_expect_eq(found.violated, 15);
}

Test (border, is_not_found_if_all_values_are_alike) {
    limit l = {0, 0, 0, 100};
    border found;
    const border_search s = {judge, &l, is_fast, 1};
    cr_expect_not(border_find(&s, 10, BORDER_SAFE, &found));
    cr_expect_not(border_find(&s, 10, BORDER_UNKNOWN, &found));
}

Test (border, is_found_far_below_the_start_and_below_the_tick) {
    for (int64_t value = 101; value < 100000; value *= 3) {
        limit l = {value, 0, 0, 100};
        border found = {0};
        const border_search s = {judge, &l, is_fast, 1000};
        cr_assert(border_find(&s, 1000000000, BORDER_SAFE, &found), "%d", (int)value);
        cr_expect(found.violated < value && value <= found.safe);
        cr_expect_leq(found.safe - found.violated, value / 100);
    }
}
