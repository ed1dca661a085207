#include "text/digits.h"

#include <criterion/criterion.h>
#include <string.h>

Test (digits, a_sentence_loses_its_numbers_but_keeps_its_full_stop) {
    static const char text[] = "node 12 waits since 1.25 s (line 4). 7; the rest";
    char *all = without_numbers(text, strlen(text)), *part = without_numbers(text, 21);
    cr_expect_str_eq(all, "node  waits since  s (line ). ; the rest");
    cr_expect_str_eq(part, "node  waits since ", "it reads nothing after `length`");
    g_free(part);
    g_free(all);
}
