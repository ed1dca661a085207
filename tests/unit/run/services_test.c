/* Verdicts about services of a scenario whose requests are planned as faults. */
#include "test_run.h"

#include <criterion/criterion.h>

static void expect_verdict(const char *text, const char *name, verdict expected)
{
    outcome o = perform(text, 1, NULL);
    const finding *found = &verdict_of(&o, name)->finding;
    cr_expect_eq(found->verdict, expected, "%s\n%s", text, found->reason ? found->reason : "");
    outcome_clear(&o);
}

#define WITH_FAULTS(faults)                                                                        \
    "return scenario { nodes = 2, run = a {}, duration = '1s', faults = { " faults " } }"

/* Each node has a sum of its own. */
#define COUNTER                                                                                    \
    "local a = algorithm { name = 'a', promises = { 'exact_sum' }, state = { sum = 0 },\n"         \
    "requests = { READ = {}, ADD = { value = 0 } }, answers = { ADD = 'ADD_OK' },\n"               \
    "indications = { READ_OK = { value = 0 }, ADD_OK = {} }, on_request = {\n"                     \
    "READ = function(me) me:indicate('READ_OK', { value = me.sum }) end,\n"                        \
    "ADD = function(me, m) me.sum = me.sum + m.value me:indicate('ADD_OK') end } }\n"
#define READ_THEN_ADD "at('1ms', request(1, 'READ')), at('2ms', request(0, 'ADD', { value = 5 })), "

Test (services, a_read_before_the_last_change_is_not_a_final_one) {
    expect_verdict(COUNTER WITH_FAULTS(READ_THEN_ADD), "exact_sum", VERDICT_INCONCLUSIVE);
    expect_verdict(COUNTER WITH_FAULTS(READ_THEN_ADD "at('3ms', request(0, 'READ'))"), "exact_sum",
                   VERDICT_HOLDS);
    expect_verdict(COUNTER WITH_FAULTS(READ_THEN_ADD "at('3ms', request(1, 'READ'))"), "exact_sum",
                   VERDICT_VIOLATED);
}
