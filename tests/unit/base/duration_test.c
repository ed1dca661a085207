#include "base/duration.h"

#include <criterion/criterion.h>

Test (duration, a_text_is_read_as_it_was_rounded) {
    static const int64_t exact[] = {0, 250, 1500, 74000000, 2000000000, INT64_C(86400000000000)};
    for (size_t i = 0; i < sizeof exact / sizeof *exact; i++) {
        cr_expect_eq(duration_read(duration_format(exact[i]).text), exact[i]);
    }
    cr_expect_eq(duration_read("1.23 ms, 5 % of all syncs fail"), 1230000);
    cr_expect_eq(duration_read("99999999999999999999999999 s"), INT64_MAX);
    cr_expect_eq(duration_read("soon"), 0);
}
