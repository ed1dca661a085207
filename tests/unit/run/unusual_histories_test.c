/* Generic properties with histories and declarations that request_clients rarely or never have. */
#include "steps.h"

/* For a whole scenario. */
static void expect_verdict(const char *text, const char *name, verdict expected)
{
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(verdict_of(&o, name)->finding.verdict, expected, "%s", name);
    outcome_clear(&o);
}

#define LISTS "TXN = v(list(8, 0))", "TXN_OK = v(list(8, 0)), UNSURE = {}, NEWS = {}"
#define ANSWERS_OF_LISTS "answers = { TXN = { 'TXN_OK', 'UNSURE' } } "

Test (unusual_histories, a_cycle_of_transactions_without_answers_is_a_violation) {
    judge("read_committed", LISTS,
          ANSWERS_OF_LISTS "step(0, 'TXN', v{ 1, 1, 2, 1 }) step(0, 'UNSURE', {}) "
                           "step(1, 'TXN', v{ 1, 2, 2, 2 }) step(0, 'TXN', v{ 1, 0, 2, 0 }) "
                           "step(0, 'TXN_OK', v{ 2, 1, 2, 2, 2, 1 })",
          VERDICT_VIOLATED, NULL);
}

Test (unusual_histories, the_appends_of_a_transaction_keep_their_order) {
    judge("serializable", LISTS,
          ANSWERS_OF_LISTS "step(0, 'TXN', v{ 1, 5, 1, 6, 1, 0 }) step(0, 'TXN_OK', v{ 2, 6, 5 })",
          VERDICT_VIOLATED, NULL);
    judge("read_committed", LISTS,
          ANSWERS_OF_LISTS
          "step(0, 'TXN', v{ 1, 5, 1, 6 }) step(0, 'TXN_OK', {}) step(1, 'TXN', v{ 1, 0 }) "
          "step(1, 'TXN_OK', v{ 1, 6 })",
          VERDICT_VIOLATED, NULL);
}

Test (unusual_histories, another_indication_does_not_hide_the_answer_to_a_transaction) {
    judge("serializable", LISTS,
          ANSWERS_OF_LISTS
          "step(0, 'TXN', v{ 1, 0 }) step(0, 'NEWS', {}) step(0, 'TXN_OK', v{ 1, 9 })",
          VERDICT_VIOLATED, NULL);
}

Test (unusual_histories, transactions_do_not_hold_if_an_answer_was_not_judged) {
    judge("serializable", LISTS,
          ANSWERS_OF_LISTS
          "step(0, 'TXN', v{ 1, 0 }) step(0, 'TXN', v{ 1, 0 }) step(0, 'TXN_OK', v{ 0 }) "
          "step(0, 'TXN_OK', v{ 1, 9 })",
          VERDICT_INCONCLUSIVE, NULL);
}

Test (unusual_histories, a_value_that_was_appended_twice_does_not_show_its_transaction) {
    judge("serializable", LISTS,
          ANSWERS_OF_LISTS
          "step(0, 'TXN', v{ 1, 5 }) step(0, 'TXN_OK', {}) step(0, 'TXN', v{ 1, 5, 1, 0 }) "
          "step(0, 'TXN_OK', v{ 2, 5, 5 })",
          VERDICT_INCONCLUSIVE, NULL);
}

Test (unusual_histories, many_transactions_at_one_instant_need_little_memory) {
    expect_verdict("local numbers = { values = list(8, 0) }\n"
                   "return scenario { nodes = 1, workload = request_clients { requests = 30000 }, "
                   "run = algorithm { name = 'a', promises = { 'strictly_serializable' }, "
                   "requests = { TXN = numbers }, indications = { TXN_OK = numbers }, "
                   "answers = { TXN = 'TXN_OK' }, "
                   "on_request = { TXN = function(me) me:indicate('TXN_OK') end } } {} }",
                   "strictly_serializable", VERDICT_VIOLATED);
}

#define STREAMS                                                                                    \
    "SEND = { stream = 0, value = 0 }, POLL = v(list(8, 0))",                                      \
        "SEND_OK = v(0), POLL_OK = v(list(8, 0))"

Test (unusual_histories, a_value_has_an_offset_for_each_time_that_it_was_sent) {
    judge("polls_in_order", STREAMS,
          "step(0, 'SEND', v(5)) step(0, 'SEND_OK', v(1)) step(0, 'SEND', v(5)) "
          "step(0, 'SEND_OK', v(2))",
          VERDICT_HOLDS, NULL);
    judge("polls_in_order", STREAMS,
          "step(0, 'SEND', v(5)) step(0, 'SEND_OK', v(1)) step(0, 'SEND', v(5)) "
          "step(0, 'SEND_OK', v(2)) step(1, 'POLL', v{ 3 }) step(1, 'POLL_OK', v{ 0, 3, 5 })",
          VERDICT_VIOLATED, NULL);
}

Test (unusual_histories, a_repeated_answer_belongs_to_the_last_request_of_its_kind) {
    judge("polls_in_order", STREAMS,
          "step(0, 'SEND', v(5)) step(0, 'SEND_OK', v(1)) step(0, 'SEND', v(6)) "
          "step(0, 'SEND_OK', v(2)) step(0, 'POLL', v{ 2 }) step(0, 'POLL_OK', v{ 0, 2, 6 }) "
          "step(0, 'POLL_OK', v{ 0, 2, 6 }) step(0, 'SEND_OK', v(2))",
          VERDICT_HOLDS, NULL);
}

Test (unusual_histories, streams_are_judged_only_by_fields_whose_meaning_is_clear) {
    judge("polls_in_order", "SEND = v(0)", "SEND_OK = { stream = 0, value = 0 }",
          "step(0, 'SEND', v(5)) step(0, 'SEND_OK', v(1)) step(0, 'SEND', v(6)) "
          "step(0, 'SEND_OK', v(2))",
          VERDICT_HOLDS, NULL);
    judge("polls_in_order", "SEND = { key = 0, text = 0 }", "SEND_OK = v(0)",
          "step(0, 'SEND', { text = 5 }) step(0, 'SEND_OK', v(1)) "
          "step(0, 'SEND', { text = 6 }) step(0, 'SEND_OK', v(2))",
          VERDICT_INCONCLUSIVE, NULL);
}
