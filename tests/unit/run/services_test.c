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

/* Each node has a value of its own. A write takes effect after 5 ms. */
#define REGISTER                                                                                   \
    "local a = algorithm { name = 'a', promises = { 'atomic_register' },\n"                        \
    "state = { value = 0, next = 0 }, requests = { READ = {}, WRITE = { value = 0 } },\n"          \
    "indications = { READ_OK = { value = 0 }, WRITE_OK = {} }, on_request = {\n"                   \
    "READ = function(me) me:indicate('READ_OK', { value = me.value }) end,\n"                      \
    "WRITE = function(me, m) me.next = m.value me:arm('write', '5ms') end },\n"                    \
    "on_timer = { write = function(me) me.value = me.next me:indicate('WRITE_OK') end } }\n"
#define WRITE "at('1ms', request(0, 'WRITE', { value = 5 })), "

Test (services, a_register_needs_no_compare_and_set) {
    expect_verdict(REGISTER WITH_FAULTS(WRITE "at('9ms', request(0, 'READ'))"), "atomic_register",
                   VERDICT_HOLDS);
    expect_verdict(REGISTER WITH_FAULTS(WRITE "at('9ms', request(1, 'READ'))"), "atomic_register",
                   VERDICT_VIOLATED);
}

Test (services, the_answer_to_a_read_does_not_end_a_write_of_the_same_node) {
    expect_verdict(REGISTER WITH_FAULTS(WRITE "at('2ms', request(0, 'READ')), "
                                              "at('3ms', request(1, 'READ'))"),
                   "atomic_register", VERDICT_HOLDS);
}

/* An algorithm that answers 5 ms after its last request. */
#define LATE(declarations, on_request, answers)                                                    \
    "local a = algorithm { name = 'a', " declarations ",\n"                                        \
    "on_request = { " on_request " = function(me) me:arm('done', 5 * ms) end },\n"                 \
    "on_timer = { done = function(me) " answers " end } }\n"

Test (services, two_requests_of_a_node_need_two_answers) {
    expect_verdict(
        LATE("requests = { GENERATE = {} }, indications = { GENERATE_OK = {} }, "
             "answers = { GENERATE = 'GENERATE_OK' }",
             "GENERATE",
             "me:indicate('GENERATE_OK')") "return scenario { nodes = 1, run = a {}, workload = "
                                           "request_clients { requests = 1 },\n"
                                           "faults = { at('1ms', request(0, 'GENERATE')) } }",
        "every_request_answered", VERDICT_VIOLATED);
}

#define SUM_OF_TWO(sum)                                                                            \
    LATE("promises = { 'exact_sum' }, requests = { READ = {}, ADD = { value = 0 } }, "             \
         "indications = { READ_OK = { value = 0 }, ADD_OK = {} }",                                 \
         "READ = function(me) me:indicate('READ_OK', { value = " sum " }) end, ADD",               \
         "me:indicate('ADD_OK') me:indicate('ADD_OK')")                                            \
    WITH_FAULTS("at('1ms', request(0, 'ADD', { value = 1 }), request(0, 'ADD', { value = 2 })), "  \
                "at('9ms', request(0, 'READ'))")

Test (services, both_of_two_changes_at_the_same_time_count) {
    expect_verdict(SUM_OF_TWO("3"), "exact_sum", VERDICT_HOLDS);
    expect_verdict(SUM_OF_TWO("2"), "exact_sum", VERDICT_VIOLATED);
}

Test (services, an_answer_to_one_of_two_requests_is_no_violation_of_the_other) {
    expect_verdict(
        LATE("promises = { 'serializable' }, requests = { TXN = { values = list(8, 0) } }, "
             "indications = { TXN_OK = { values = list(8, 0) } }",
             "TXN", "me:indicate('TXN_OK') me:indicate('TXN_OK', { values = { 1, 7 } })")
            WITH_FAULTS("at('1ms', request(0, 'TXN', { values = { 0, 7 } }), "
                        "request(0, 'TXN', { values = { 0, 0 } }))"),
        "serializable", VERDICT_INCONCLUSIVE);
    expect_verdict(
        LATE("promises = { 'polls_in_order' }, requests = { SEND = { stream = 0, value = 0 } }, "
             "indications = { SEND_OK = { value = 0 } }",
             "SEND", "me:indicate('SEND_OK') me:indicate('SEND_OK', { value = 1 })")
            WITH_FAULTS("at('1ms', request(0, 'SEND'), request(0, 'SEND', { value = 7 }))"),
        "polls_in_order", VERDICT_INCONCLUSIVE);
}

/* A correct register with CAS, but with other names for writing. */
#define OTHER_NAMES(request, answer)                                                               \
    "local a = algorithm { name = 'a', promises = { 'atomic_register' }, state = { v = 0 }, "      \
    "requests = { READ = {}, " request " = { value = 0 }, CAS = { from = 0, to = 0 } }, "          \
    "indications = { READ_OK = { value = 0 }, " answer " = {}, CAS_OK = {} }, on_request = { "     \
    "READ = function(me) me:indicate('READ_OK', { value = me.v }) end, CAS = function() "          \
    "end, " request " = function(me, m) me.v = m.value me:indicate('" answer                       \
    "') end } } " WITH_FAULTS("at('1ms', request(0, '" request                                     \
                              "', { value = 7 })), at('5ms', request(0, 'READ'))")

Test (services, other_names_of_a_write_are_no_violation_although_the_register_has_cas) {
    expect_verdict(OTHER_NAMES("WRITE", "WRITE_OK"), "atomic_register", VERDICT_HOLDS);
    expect_verdict(OTHER_NAMES("WRITE", "WRITE_DONE"), "atomic_register", VERDICT_INCONCLUSIVE);
    expect_verdict(OTHER_NAMES("PUT", "WRITE_OK"), "atomic_register", VERDICT_INCONCLUSIVE);
}

#define FIRST_OFFSET(offset)                                                                       \
    "local a = algorithm { name = 'a', promises = { 'polls_in_order' }, "                          \
    "requests = { SEND = { stream = 0, value = 0 }, POLL = { values = list(8, 0) } }, "            \
    "indications = { SEND_OK = { value = 0 }, POLL_OK = { values = list(9, 0) } }, "               \
    "on_request = { POLL = function() end, "                                                       \
    "SEND = function(me) me:indicate('SEND_OK', { value = " offset                                 \
    " }) end } } " WITH_FAULTS("at('1ms', request(0, 'SEND'))")

Test (services, no_client_polls_a_negative_offset) {
    expect_verdict(FIRST_OFFSET("0"), "polls_in_order", VERDICT_HOLDS);
    expect_verdict(FIRST_OFFSET("-1"), "polls_in_order", VERDICT_VIOLATED);
}

Test (services, another_name_of_a_read_is_no_violation) {
    expect_verdict(
        "local a = algorithm { name = 'a', promises = { 'atomic_register' }, "
        "requests = { GET = {}, WRITE = { value = 0 } }, "
        "indications = { READ_OK = { value = 0 }, WRITE_OK = {} }, on_request = { "
        "GET = function(me) me:indicate('READ_OK') end, WRITE = function() end } } " WITH_FAULTS(
            "at('1ms', request(0, 'GET'))"),
        "atomic_register", VERDICT_INCONCLUSIVE);
}
