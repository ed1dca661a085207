#include "text/digits.h"

#include <criterion/criterion.h>

Test (digits, a_sentence_loses_its_numbers_but_keeps_its_full_stop) {
    char *words = without_numbers("node 12 waits since 1.25 s (line 4). 7 steps; -3, 1e+09, 5ms.");
    cr_expect_str_eq(words, "node # waits since # (line #). # steps; #, #, #.");
    g_free(words);
}

Test (digits, texts_with_other_units_of_time_have_the_same_words) {
    cr_expect(have_same_words("late by 999 us", "late by 1.00 ms", ""));
    cr_expect(have_same_words("a waits; b too", "a waits", ";"));
    cr_expect_not(have_same_words("a waits; b too", "a waits", ""));
    cr_expect_not(have_same_words("a waits", "a waits for b; c too", ";"));
    cr_expect_not(have_same_words("lost 1 vote", "lost 1 token", ""));
}
