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

/* With a dependency for each pair, this would need 10 GB. */
Test (unusual_histories, many_reads_before_many_appends_need_little_memory) {
    expect_verdict("local numbers = { values = list(8, 0) }\n"
                   "return scenario { nodes = 1, processes = { process(0, function(p) "
                   "for i = -20000, 20000 do p:ask('TXN', { values = { 1, math.max(i, 0) } }) end "
                   "end) }, run = algorithm { name = 'a', promises = { 'strictly_serializable' }, "
                   "requests = { TXN = numbers }, indications = { TXN_OK = numbers }, "
                   "answers = { TXN = 'TXN_OK' }, on_request = { TXN = function(me, m) "
                   "me:indicate('TXN_OK', { values = m.values[2] == 0 and { 0 } or {} }) "
                   "end } } {} }",
                   "strictly_serializable", VERDICT_HOLDS);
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

#define REGISTERS                                                                                  \
    "READ = {}, WRITE = v(0)", "READ_OK = v(0), WRITE_OK = {}, BUSY = {}, REFUSED = {}"
#define ANSWERS_OF_REGISTERS                                                                       \
    "answers = { READ = { 'READ_OK', 'BUSY' }, WRITE = { 'WRITE_OK', 'REFUSED' } } "

Test (unusual_histories, each_declared_answer_ends_an_operation_on_a_register) {
    judge("atomic_register", REGISTERS,
          ANSWERS_OF_REGISTERS
          "step(0, 'WRITE', v(5)) step(0, 'REFUSED', {}) step(0, 'WRITE', v(6)) "
          "step(0, 'WRITE_OK', {}) step(0, 'WRITE', v(7)) step(0, 'WRITE_OK', {}) "
          "step(1, 'READ', {}) step(1, 'READ_OK', v(6))",
          VERDICT_VIOLATED, NULL);
    judge("atomic_register", REGISTERS,
          ANSWERS_OF_REGISTERS
          "step(0, 'READ', {}) step(0, 'BUSY', {}) step(0, 'WRITE', v(6)) "
          "step(0, 'WRITE_OK', {}) step(0, 'READ', {}) step(0, 'READ_OK', v(0))",
          VERDICT_VIOLATED, NULL);
}

Test (unusual_histories, the_operations_on_a_register_need_fields_of_the_same_kind) {
    judge("atomic_register", "READ = {}, WRITE = v(per_node(list(2, 0)))",
          "READ_OK = v(per_node(list(3, 0))), WRITE_OK = {}",
          "step(0, 'WRITE', v{ { 1 } }) step(0, 'WRITE_OK', {}) step(0, 'READ', {}) "
          "step(0, 'READ_OK', v{ { 1 } })",
          VERDICT_INCONCLUSIVE, NULL);
    judge("atomic_register", "WRITE = { key = 0, value = 0 }, CAS = { from = 0, to = 0 }",
          "WRITE_OK = {}, CAS_OK = {}",
          "step(0, 'WRITE', { key = 1, value = 5 }) step(0, 'WRITE_OK', {}) "
          "step(0, 'CAS', { from = 5 }) step(0, 'CAS_OK', {})",
          VERDICT_INCONCLUSIVE, NULL);
}

Test (unusual_histories, a_register_has_only_the_operations_of_its_component) {
    expect_verdict("local cell = algorithm { name = 'cell', provides = 'cell', "
                   "requests = { CAS = { from = 0, to = 0 } }, indications = { CAS_OK = {} }, "
                   "on_request = { CAS = function(me) me:indicate('CAS_OK') end } }\n"
                   "local a = algorithm { name = 'a', provides = 's', uses = { 'cell' }, "
                   "promises = { 'atomic_register' }, requests = { WRITE = { value = 0 } }, "
                   "indications = { WRITE_OK = {} }, on_request = { "
                   "WRITE = function(me) me:request('cell', 'CAS', { from = 7 }) end }, "
                   "on_indication = { CAS_OK = function(me) me:indicate('WRITE_OK') end } }\n"
                   "return scenario { nodes = 1, run = a { cell = cell {} }, duration = '1s', "
                   "faults = { at('1ms', request(0, 'WRITE')) } }",
                   "atomic_register", VERDICT_HOLDS);
}

#define COUNTERS "READ = {}, ADD = v(0)", "READ_OK = v(0), ADD_OK = {}, BUSY = {}, UNSURE = {}"
#define ANSWERS_OF_COUNTERS                                                                        \
    "answers = { READ = { 'READ_OK', 'BUSY' }, ADD = { 'ADD_OK', 'UNSURE' } } "

Test (unusual_histories, a_read_that_was_refused_is_answered) {
    judge("exact_sum", COUNTERS,
          ANSWERS_OF_COUNTERS
          "step(0, 'READ', {}) step(0, 'BUSY', {}) step(0, 'ADD', v(2)) step(0, 'ADD_OK', {}) "
          "step(0, 'READ', {}) step(0, 'READ_OK', v(2))",
          VERDICT_HOLDS, NULL);
}

Test (unusual_histories, final_reads_are_judged_only_by_fields_whose_meaning_is_clear) {
    judge("exact_sum", "READ = {}, ADD = v(0)", "READ_OK = { age = 0, sum = 0 }, ADD_OK = {}",
          "step(0, 'ADD', v(2)) step(0, 'ADD_OK', {}) step(0, 'READ', {}) "
          "step(0, 'READ_OK', { sum = 2 })",
          VERDICT_INCONCLUSIVE, NULL);
    judge("exact_sum", "READ = {}, ADD = {}", "READ_OK = v(0), ADD_OK = {}",
          "step(0, 'ADD', {}) step(0, 'ADD_OK', {}) step(0, 'READ', {}) "
          "step(0, 'READ_OK', v(1))",
          VERDICT_INCONCLUSIVE, NULL);
    judge("exact_sum", "READ = { key = 0 }, ADD = { key = 0, value = 0 }",
          "READ_OK = v(0), ADD_OK = {}",
          "step(0, 'ADD', v(2)) step(0, 'ADD_OK', {}) step(0, 'READ', { key = 1 }) "
          "step(0, 'READ_OK', v(0))",
          VERDICT_INCONCLUSIVE, NULL);
}

Test (unusual_histories, the_values_of_a_set_are_compared_by_their_names) {
    judge("every_value_read", "READ = {}, INSERT = v(one_of('a', 'b'))",
          "READ_OK = v(list(2, one_of('b', 'a'))), INSERT_OK = {}",
          "step(0, 'INSERT', v('a')) step(0, 'INSERT_OK', {}) step(0, 'READ', {}) "
          "step(0, 'READ_OK', v{ 'a' })",
          VERDICT_HOLDS, NULL);
}

#define READS(sum) "step(1, 'READ', {}) step(1, 'READ_OK', v(" #sum "))"
#define UNSURE(count, value)                                                                       \
    ANSWERS_OF_COUNTERS "for i = 1, " #count " do step(0, 'ADD', v(" #value ")) "                  \
                        "step(0, 'UNSURE', {}) end "

Test (unusual_histories, a_sum_holds_only_if_some_additions_make_it) {
    judge("exact_sum", COUNTERS, UNSURE(12, 2) READS(22), VERDICT_HOLDS, NULL);
    judge("exact_sum", COUNTERS, UNSURE(12, 2) READS(26), VERDICT_VIOLATED, NULL);
    judge("exact_sum", COUNTERS, UNSURE(22, 1 << i) READS(7), VERDICT_INCONCLUSIVE, "too many");
}

Test (unusual_histories, thousands_of_uncertain_additions_have_a_verdict) {
    expect_verdict("return scenario { nodes = 3, workload = request_clients { requests = 10000 }, "
                   "run = algorithm { name = 'a', promises = { 'exact_sum' }, "
                   "requests = { ADD = { value = 0 }, READ = {} }, "
                   "indications = { ADD_OK = {}, UNSURE = {}, READ_OK = { value = 0 } }, "
                   "answers = { ADD = 'UNSURE', READ = 'READ_OK' }, on_request = { "
                   "ADD = function(me) me:indicate('UNSURE') end, "
                   "READ = function(me) me:indicate('READ_OK', { value = -1 }) end } } {} }",
                   "exact_sum", VERDICT_VIOLATED);
}

Test (unusual_histories, a_request_without_a_value_is_not_compared_as_0) {
    judge("reliable_delivery", "BROADCAST = {}", "DELIVER = v(0)",
          "step(0, 'BROADCAST', {}) step(0, 'DELIVER', v(7)) step(1, 'DELIVER', v(7))",
          VERDICT_INCONCLUSIVE, NULL);
}

Test (unusual_histories, the_negative_of_the_largest_integer_is_not_minus_1) {
    judge("validity", "PROPOSE = v(0)", "DECIDE = v(0)",
          "step(0, 'PROPOSE', v(-1)) step(0, 'DECIDE', v(-math.maxinteger))", VERDICT_VIOLATED,
          NULL);
}

Test (unusual_histories, subjects_that_are_not_utf_8_stay_different) {
    expect_verdict("return scenario { nodes = 1, duration = '1s', run = algorithm { name = 'a', "
                   "promises = { 'nodes_agree' }, on_boot = function(me) "
                   "me:agree(1, string.char(200)) me:agree(2, string.char(201)) end } {} }",
                   "nodes_agree", VERDICT_HOLDS);
}

Test (unusual_histories, a_broadcast_among_100000_nodes_does_not_exhaust_the_memory) {
    const char *text =
        "return scenario { nodes = 100000, duration = '1s', run = algorithm { name = 'a', "
        "promises = { 'no_creation', 'fifo_order' }, requests = { BROADCAST = { value = 0 } }, "
        "indications = { DELIVER = { value = 0 } }, on_request = { "
        "BROADCAST = function(me, m) me:indicate('DELIVER', m) end } } {}, "
        "faults = { at('1ms', request(0, 'BROADCAST')) } }";
    expect_verdict(text, "no_creation", VERDICT_HOLDS);
    expect_verdict(text, "fifo_order", VERDICT_INCONCLUSIVE);
}

#define ANSWERED(request, fields, answer)                                                          \
    "answers = { " request " = { '" request "_OK', '" answer "' } } "                              \
    "step(0, '" request "', " fields ") step(0, '" answer "', {}) "

Test (unusual_histories, an_answer_with_an_unknown_name_gives_no_silent_holds) {
    judge("atomic_register", "CAS = { from = 0, to = 0 }", "CAS_OK = {}, CAS_FAIL = {}",
          ANSWERED("CAS", "{}", "CAS_FAIL"), VERDICT_INCONCLUSIVE,
          "CAS_FAIL is not judged: the property knows only CAS_OK, CAS_FAILED and CAS_UNCERTAIN");
    judge("serializable", LISTS, ANSWERED("TXN", "v{ 1, 1 }", "UNSURE"), VERDICT_INCONCLUSIVE,
          "only TXN_OK, TXN_ABORTED and TXN_UNCERTAIN");
    judge("polls_in_order", "SEND = v(0)", "SEND_OK = v(0), FULL = {}",
          ANSWERED("SEND", "v(1)", "FULL"), VERDICT_INCONCLUSIVE, "only SEND_OK and");
    judge("unique_ids", "GENERATE = {}", "GENERATE_OK = v(0), OLD = {}",
          ANSWERED("GENERATE", "{}", "OLD"), VERDICT_INCONCLUSIVE, "only GENERATE_OK and");
    judge("exact_sum", COUNTERS, UNSURE(1, 2) READS(2), VERDICT_HOLDS, "UNSURE is not judged");
}

Test (unusual_histories, an_uncertain_answer_is_known) {
    judge("serializable", "TXN = v(list(8, 0))", "TXN_OK = v(list(8, 0)), TXN_UNCERTAIN = {}",
          ANSWERED("TXN", "v{ 1, 1 }", "TXN_UNCERTAIN"), VERDICT_HOLDS, NULL);
}

#define DONE(request, fields, answer)                                                              \
    "step(0, '" request "', " fields ") step(0, '" request "_OK', " answer ") "
#define STORE                                                                                      \
    "WRITE = { key = 0, value = 0 }, READ = { key = 0 }, DELETE = { key = 0 }, FILL = v(0)",       \
        "WRITE_OK = {}, READ_OK = v(0)"
#define WRITES(key) DONE("WRITE", "{ key = " #key ", value = 5 }", "{}")
#define MISSES(key) DONE("READ", "{ key = " #key " }", "v(0)")
#define DELETES(key) "step(0, 'DELETE', { key = " #key " }) "
#define CLEARS "step(0, 'CLEAR', {}) "

Test (unusual_histories, an_unknown_request_can_explain_a_violation) {
    judge("atomic_register", STORE, WRITES(1) DELETES(1) MISSES(1), VERDICT_INCONCLUSIVE,
          "does not know the request DELETE, which node 0 got at 3.00 ms");
    judge("atomic_register", "WRITE = v(0), READ = {}, RAISE = v(0)",
          "WRITE_OK = {}, READ_OK = v(0)", "step(0, 'RAISE', v(3)) " DONE("READ", "{}", "v(3)"),
          VERDICT_INCONCLUSIVE, "the request RAISE");
    judge("exact_sum", "ADD = v(0), READ = {}, SUBTRACT = v(0)", "ADD_OK = {}, READ_OK = v(0)",
          DONE("ADD", "v(5)", "{}") "step(0, 'SUBTRACT', v(3)) " DONE("READ", "{}", "v(2)"),
          VERDICT_INCONCLUSIVE, "the request SUBTRACT");
    judge("every_value_read", "INSERT = v(0), READ = {}, REMOVE = v(0)",
          "INSERT_OK = {}, READ_OK = v(list(8, 0))",
          DONE("INSERT", "v(5)", "{}") "step(0, 'REMOVE', v(5)) " DONE("READ", "{}", "{}"),
          VERDICT_INCONCLUSIVE, "the request REMOVE");
    judge("strictly_serializable", "TXN = v(list(8, 0)), DELETE = { key = 0 }",
          "TXN_OK = v(list(8, 0))",
          DONE("TXN", "v{ 1, 5 }", "{}") DELETES(1) DONE("TXN", "v{ 1, 0 }", "v{ 0 }"),
          VERDICT_INCONCLUSIVE, "the request DELETE");
    judge("polls_catch_up", "TRUNCATE = { stream = 0 }, " STREAMS,
          DONE("SEND", "v(5)", "v(0)") "step(0, 'TRUNCATE', {}) " DONE("POLL", "v{ 0 }", "{}"),
          VERDICT_INCONCLUSIVE, "the request TRUNCATE");
}

Test (unusual_histories, an_unknown_request_without_a_single_key_can_change_everything) {
    judge("atomic_register", "CLEAR = {}, " STORE, WRITES(1) CLEARS MISSES(1), VERDICT_INCONCLUSIVE,
          "the request CLEAR");
    judge("atomic_register", STORE, WRITES(1) "step(0, 'FILL', v(0)) " MISSES(1),
          VERDICT_INCONCLUSIVE, "the request FILL");
    judge("atomic_register", "RENAME = { key = 0, to = 0 }, " STORE,
          WRITES(1) "step(0, 'RENAME', { key = 2, to = 1 }) " MISSES(1), VERDICT_INCONCLUSIVE,
          "the request RENAME");
    judge("strictly_serializable", "CLEAR = {}, " LISTS,
          DONE("TXN", "v{ 1, 5 }", "{}") CLEARS DONE("TXN", "v{ 1, 0 }", "v{ 0 }"),
          VERDICT_INCONCLUSIVE, "the request CLEAR");
    judge("polls_in_order", "CLEAR = {}, " STREAMS,
          DONE("SEND", "v(5)", "v(0)") CLEARS DONE("SEND", "v(6)", "v(0)"), VERDICT_INCONCLUSIVE,
          "the request CLEAR");
}

Test (unusual_histories, an_unknown_request_hides_no_violation_that_it_cannot_explain) {
    judge("atomic_register", STORE, WRITES(1) DELETES(2) MISSES(1), VERDICT_VIOLATED, NULL);
    judge("atomic_register", STORE, WRITES(1) MISSES(1) DELETES(1), VERDICT_VIOLATED, NULL);
    judge("atomic_register", "CAMPAIGN = {}, " STORE,
          WRITES(1) "step(0, 'CAMPAIGN', {}) " MISSES(1), VERDICT_VIOLATED, NULL);
    judge("atomic_register", "CLEAR = {}, " STORE, WRITES(1) MISSES(1) CLEARS, VERDICT_VIOLATED,
          NULL);
    judge("atomic_register", STORE, WRITES(1) DELETES(1) MISSES(1) WRITES(2) MISSES(2),
          VERDICT_VIOLATED, "for key 2");
    judge("exact_sum", "ADD = v(0), READ = {}, ADD_MEMBER = { member = 0 }",
          "ADD_OK = {}, READ_OK = v(0)",
          DONE("ADD", "v(5)", "{}") "step(0, 'ADD_MEMBER', {}) " DONE("READ", "{}", "v(2)"),
          VERDICT_VIOLATED, NULL);
}

#define DELETABLE_LISTS "TXN = v(list(8, 0)), DELETE = { key = 0 }", "TXN_OK = v(list(8, 0))"
#define TXN(parts, results) DONE("TXN", "v{ " parts " }", "v{ " results " }")
#define TRUNCATES "step(0, 'TRUNCATE', {}) "
#define SENDS(value, offset) DONE("SEND", "v(" #value ")", "v(" #offset ")")
#define POLLS(messages) DONE("POLL", "v{ 0 }", "v{ " messages " }")

Test (unusual_histories, what_follows_an_unknown_request_does_not_make_an_earlier_answer_wrong) {
    judge("read_committed", DELETABLE_LISTS,
          TXN("1, 5, 1, 0", "1, 5") DELETES(1) TXN("1, 6, 1, 7, 1, 0", "2, 6, 7"),
          VERDICT_INCONCLUSIVE, "the request DELETE");
    /* Only the last read gives the first two transactions a cycle. */
    judge("strictly_serializable", DELETABLE_LISTS,
          TXN("1, 5", "") TXN("1, 6", "") DELETES(1) TXN("1, 0", "1, 6"), VERDICT_INCONCLUSIVE,
          "the request DELETE");
    judge("polls_in_order", "TRUNCATE = { stream = 0 }, " STREAMS,
          SENDS(5, 3) POLLS("0, 3, 5") TRUNCATES SENDS(6, 1), VERDICT_INCONCLUSIVE,
          "the request TRUNCATE");
}

/* With so many uncertain writes, register_search() judges the history. */
Test (unusual_histories, a_right_answer_at_the_instant_of_an_unknown_request_is_not_blamed) {
    expect_verdict(
        "local a = algorithm { name = 'a', promises = { 'atomic_register' }, requests = { "
        "WRITE = { value = 0 }, READ = {}, CAS = { from = 0, to = 0 }, RESET = { value = 0 } }, "
        "indications = { WRITE_OK = {}, WRITE_UNCERTAIN = {}, READ_OK = { value = 0 }, "
        "CAS_OK = {} }, on_request = { RESET = function() end, "
        "WRITE = function(me) me:indicate('WRITE_UNCERTAIN') end, "
        "READ = function(me) me:indicate('READ_OK', { value = 0 }) end, "
        "CAS = function(me) me:indicate('CAS_OK') end } }\n"
        "local faults = { at('1ms', request(0, 'CAS', { from = 0, to = 5 })), "
        "at('2ms', request(0, 'CAS', { from = 5, to = 6 })), at('2ms', request(0, 'RESET')), "
        "at('2ms', request(0, 'READ')) }\n"
        "for i = 1, 70 do faults[4 + i] = at(i * us, request(0, 'WRITE', { value = 9 })) end\n"
        "return scenario { nodes = 1, run = a {}, duration = '1s', faults = faults }",
        "atomic_register", VERDICT_INCONCLUSIVE);
}

Test (unusual_histories, a_read_is_right_until_the_pending_change_has_failed) {
    judge("atomic_register", "WRITE = v(0), READ = {}, CAS = { from = 0, to = 0 }",
          "WRITE_OK = {}, WRITE_UNCERTAIN = {}, READ_OK = v(0), CAS_OK = {}, CAS_FAILED = {}",
          "for i = 1, 70 do step(0, 'WRITE', v(9)) step(0, 'WRITE_UNCERTAIN', {}) end "
          "step(1, 'CAS', { from = 0, to = 5 }) " DONE(
              "READ", "{}", "v(5)") "step(1, 'CAS_FAILED', {}) " DONE("READ", "{}", "v(9)"),
          VERDICT_VIOLATED, "node 1 does not change 0 to 5 at 144 ms");
}

Test (unusual_histories, a_violation_before_an_unknown_request_counts_despite_a_later_one) {
    judge("strictly_serializable", DELETABLE_LISTS,
          TXN("1, 5", "") TXN("1, 0", "0") DELETES(1) TXN("1, 0", "1, 9"), VERDICT_VIOLATED,
          "G-single-realtime");
    judge("serializable", DELETABLE_LISTS, TXN("1, 5, 1, 0", "0") DELETES(1) TXN("1, 5", ""),
          VERDICT_VIOLATED, "without its own 5");
    judge("polls_in_order", "TRUNCATE = { stream = 0 }, " STREAMS,
          SENDS(5, 3) POLLS("0, 3, 5") SENDS(7, 3) TRUNCATES SENDS(6, 1), VERDICT_VIOLATED,
          "has the messages 5 and 7");
    judge("exact_sum", "ADD = v(0), READ = {}, SUBTRACT = v(0)", "ADD_OK = {}, READ_OK = v(0)",
          DONE("ADD", "v(5)", "{}")
              READS(9) " step(0, 'SUBTRACT', v(3)) " DONE("READ", "{}", "v(2)"),
          VERDICT_VIOLATED, "node 1 reads 9");
    judge("polls_catch_up", "TRUNCATE = { stream = 0 }, " STREAMS,
          SENDS(5, 0) "step(1, 'POLL', v{ 0 }) step(1, 'POLL_OK', {}) " TRUNCATES POLLS(""),
          VERDICT_VIOLATED, "node 1 returns nothing");
}

Test (unusual_histories, the_reason_says_which_declaration_does_not_fit) {
    judge("atomic_register", "WRITE = { object = 0, value = 0 }, READ = { object = 0 }",
          "WRITE_OK = {}, READ_OK = v(0)", "", VERDICT_INCONCLUSIVE, "it needs the name `key`");
    judge("atomic_register", "WRITE = v(0), READ = {}", "WRITE_OK = {}, READ_OK = { a = 0, b = 0 }",
          "", VERDICT_INCONCLUSIVE, "READ_OK has several fields");
    judge("atomic_register", "WRITE = v(0), READ = {}", "WRITE_OK = {}, READ_OK = v(list(8, 0))",
          "", VERDICT_INCONCLUSIVE, "cannot compare the values of WRITE and READ_OK");
    judge("exact_sum", "ADD = v(list(8, 0)), READ = {}", "ADD_OK = {}, READ_OK = v(0)", "",
          VERDICT_INCONCLUSIVE, "one value, not a list");
    outcome o = perform("return scenario { nodes = 2, run = mutex.coordinator {}, duration = '1s', "
                        "expect = { every_request_answered = 'holds' } }",
                        1, NULL);
    cr_expect_str_eq(verdict_of(&o, "every_request_answered")->finding.reason,
                     "the property needs an algorithm in `run` that declares `answers`");
    outcome_clear(&o);
}

#define WITH_NODE(field) "BROADCAST = v(0)", "DELIVER = { " field " = nobody, value = 0 }"
/* Both nodes broadcast 1. d(node, sender) delivers it. */
#define BOTH_SEND_1(field)                                                                         \
    "local function d(node, sender) step(node, 'DELIVER', { " field " = sender, value = 1 }) end " \
    "step(0, 'BROADCAST', v(1)) step(1, 'BROADCAST', v(1)) "

Test (unusual_histories, the_origin_of_a_delivery_tells_equal_values_apart) {
    const char *all[] = {"total_order", "fifo_order",        "causal_order",    "no_duplication",
                         "no_creation", "reliable_delivery", "uniform_delivery"};
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        judge(all[i], WITH_NODE("origin"), BOTH_SEND_1("origin") "d(0, 1) d(0, 0) d(1, 1) d(1, 0)",
              VERDICT_HOLDS, NULL);
    }
    judge("total_order", WITH_NODE("origin"),
          BOTH_SEND_1("origin") "d(0, 0) d(0, 1) d(1, 1) d(1, 0)", VERDICT_VIOLATED,
          "after 1 of node 1, but node 0 in the other order");
    judge("no_duplication", WITH_NODE("origin"), BOTH_SEND_1("origin") "d(0, 1) d(0, 1)",
          VERDICT_VIOLATED, "DELIVER 1 of node 1");
    judge("reliable_delivery", WITH_NODE("origin"), BOTH_SEND_1("origin") "d(0, 0) d(1, 0) d(0, 1)",
          VERDICT_VIOLATED, "never delivered 1 of node 1");
    judge("fifo_order", WITH_NODE("origin"),
          "step(1, 'BROADCAST', v(2)) " BOTH_SEND_1("origin") "d(0, 1)", VERDICT_VIOLATED,
          "before 2");
}

Test (unusual_histories, a_node_that_passes_a_message_on_is_not_its_sender) {
    judge("total_order", WITH_NODE("from"), BOTH_SEND_1("from") "d(0, 0) d(0, 1) d(1, 1) d(1, 0)",
          VERDICT_INCONCLUSIVE, "a field `origin` with the node that broadcast the message first");
    judge("no_duplication", WITH_NODE("sender"), BOTH_SEND_1("sender") "d(0, 0) d(0, 0)",
          VERDICT_INCONCLUSIVE, "a field `origin`");
    judge("reliable_delivery", WITH_NODE("sender"),
          BOTH_SEND_1("sender") "d(0, 0) d(0, 0) d(1, 0) d(1, 0)", VERDICT_INCONCLUSIVE,
          "a field `origin`");
    judge("no_creation", WITH_NODE("origin"),
          "step(0, 'BROADCAST', v(2)) step(0, 'DELIVER', { origin = 1, value = 2 })", VERDICT_HOLDS,
          NULL);
    judge("no_duplication", WITH_NODE("origin"),
          BOTH_SEND_1("origin") "step(0, 'BROADCAST', v(2)) "
                                "step(0, 'DELIVER', { origin = 1, value = 2 }) d(0, 1) d(0, 1)",
          VERDICT_INCONCLUSIVE, "is not always the node that broadcast");
}

Test (unusual_histories, a_read_of_an_unwritten_value_is_found_among_too_many_orders) {
    expect_verdict(
        "local a = algorithm { name = 'a', provides = 'reg', promises = { 'atomic_register' }, "
        "state = { value = 0, reads = 0 }, "
        "requests = { READ = {}, WRITE = { value = 0 } }, "
        "indications = { READ_OK = { value = 0 }, WRITE_OK = {} }, "
        "answers = { READ = 'READ_OK', WRITE = 'WRITE_OK' }, "
        "messages = { GET = {}, PUT = { value = 0 }, GOT = { value = 0 }, DONE = {} }, "
        "on_request = { READ = function(me) me:send(0, 'GET') end, "
        "WRITE = function(me, m) me:send(0, 'PUT', m) end }, "
        "on_message = { GET = function(me, m) me.reads = me.reads + 1 "
        "me:send(m.from, 'GOT', { value = me.reads == 132 and 999 or me.value }) end, "
        "PUT = function(me, m) me.value = m.value me:send(m.from, 'DONE') end, "
        "GOT = function(me, m) me:indicate('READ_OK', m) end, "
        "DONE = function(me) me:indicate('WRITE_OK') end } } "
        "return scenario { nodes = 33, run = a {}, links = { latency = exponential('1ms') }, "
        "workload = request_clients { requests = 10, reads = '50%' } }",
        "atomic_register", VERDICT_VIOLATED);
}

Test (unusual_histories, the_origin_can_be_an_integer) {
    const char *request = "BROADCAST = v(0)", *indication = "DELIVER = { origin = 0, value = 0 }";
    judge("no_duplication", request, indication, BOTH_SEND_1("origin") "d(0, 0) d(0, 1)",
          VERDICT_HOLDS, NULL);
    judge("no_duplication", request, indication, BOTH_SEND_1("origin") "d(0, 1) d(0, 1)",
          VERDICT_VIOLATED, "DELIVER 1 of node 1");
    judge("no_duplication", request, indication, BOTH_SEND_1("origin") "d(0, 100) d(0, -1)",
          VERDICT_INCONCLUSIVE, "is not always the node that broadcast");
}

Test (unusual_histories, the_origin_counts_if_a_delivery_also_has_a_sender) {
    judge("no_duplication", WITH_NODE("sender = nobody, origin"),
          BOTH_SEND_1("sender = 1, origin") "d(0, 0) d(0, 1)", VERDICT_HOLDS, NULL);
}

#define LOG_WITH(field) "APPEND = v(0)", "APPLIED = { index = 0, " field " = nobody, value = 0 }"
/* Both nodes append 1. a(node, index, sender) applies it. */
#define BOTH_APPEND_1(field)                                                                       \
    "local function a(node, index, sender) "                                                       \
    "step(node, 'APPLIED', { index = index, " field " = sender, value = 1 }) end "                 \
    "step(0, 'APPEND', v(1)) step(1, 'APPEND', v(1)) "

Test (unusual_histories, entries_of_a_log_with_different_origins_do_not_agree) {
    const char *both[] = {"agreement", "uniform_agreement"};
    for (size_t i = 0; i < G_N_ELEMENTS(both); i++) {
        judge(both[i], LOG_WITH("origin"), BOTH_APPEND_1("origin") "a(0, 1, 0) a(1, 1, 1)",
              VERDICT_VIOLATED, "1 of node 0 at 3.00 ms, but node 1 has APPLIED 1 of node 1");
        judge(both[i], LOG_WITH("origin"),
              BOTH_APPEND_1("origin") "a(0, 1, 1) a(0, 2, 0) a(1, 1, 1) a(1, 2, 0)", VERDICT_HOLDS,
              NULL);
        judge(both[i], LOG_WITH("origin"),
              BOTH_APPEND_1("origin") "a(0, 1, 0) a(1, 1, 1) a(0, 2, nobody)", VERDICT_INCONCLUSIVE,
              "is not always the node that appended");
    }
}

Test (unusual_histories, a_node_that_passes_a_decision_on_does_not_violate_agreement) {
    const char *both[] = {"agreement", "uniform_agreement"};
    for (size_t i = 0; i < G_N_ELEMENTS(both); i++) {
        judge(both[i], LOG_WITH("sender"), BOTH_APPEND_1("sender") "a(0, 1, 1) a(1, 1, 0)",
              VERDICT_HOLDS, NULL);
        judge(both[i], LOG_WITH("sender"),
              "step(0, 'APPEND', v(1)) step(0, 'APPLIED', { sender = 0, value = 1 }) "
              "step(1, 'APPLIED', { sender = 1, value = 1 })",
              VERDICT_HOLDS, NULL);
        judge(both[i], "PROPOSE = v(0)", "DECIDE = { origin = nobody, value = 0 }",
              "for n = 0, 1 do step(n, 'PROPOSE', v(1)) "
              "step(n, 'DECIDE', { origin = n, value = 1 }) end",
              VERDICT_HOLDS, NULL);
    }
}

Test (unusual_histories, a_wrong_origin_counts_even_after_a_violation) {
    judge("no_duplication", WITH_NODE("origin"),
          BOTH_SEND_1("origin") "d(0, 1) d(0, 1) d(1, nobody)", VERDICT_INCONCLUSIVE,
          "is not always the node that broadcast");
    judge("total_order", WITH_NODE("origin"),
          BOTH_SEND_1("origin") "d(0, 0) d(0, 1) d(1, 1) d(1, 0) d(1, nobody)",
          VERDICT_INCONCLUSIVE, "is not always the node that broadcast");
}

Test (unusual_histories, a_wrong_origin_is_no_creation_at_the_instant_of_the_broadcasts) {
    expect_verdict("local a = algorithm { name = 'a', promises = { 'no_creation' }, "
                   "requests = { BROADCAST = { value = 0 } }, messages = { OWN = {} }, "
                   "indications = { DELIVER = { origin = 0, value = 0 } }, "
                   "on_request = { BROADCAST = function(me) me:send(me.id, 'OWN') end }, "
                   "on_message = { OWN = function(me) "
                   "me:indicate('DELIVER', { origin = me.id + 1, value = 1 }) end } } "
                   "return scenario { nodes = 2, run = a {}, duration = '1s', faults = { at('1ms', "
                   "request(0, 'BROADCAST', { value = 1 }), "
                   "request(1, 'BROADCAST', { value = 1 })) } }",
                   "no_creation", VERDICT_HOLDS);
}

/* The nodes apply 1 only once, and then the next command of node 1. */
#define RETRY_OF_1                                                                                 \
    BOTH_APPEND_1("origin")                                                                        \
    "a(0, 1, 0) a(1, 1, 0) step(1, 'APPEND', v(2)) "                                               \
    "step(0, 'APPLIED', { index = 2, origin = 1, value = 2 }) "

Test (unusual_histories, a_possible_retry_at_another_node_is_no_violation) {
    const char *all[] = {"reliable_delivery", "uniform_delivery", "fifo_order", "causal_order"};
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        judge(all[i], LOG_WITH("origin"),
              RETRY_OF_1 "step(1, 'APPLIED', { index = 2, origin = 1, value = 2 })",
              VERDICT_INCONCLUSIVE, "unless it was a retry at another node");
    }
    judge("reliable_delivery", LOG_WITH("origin"), RETRY_OF_1, VERDICT_VIOLATED,
          "node 1 has never delivered 2,");
}

Test (unusual_histories, a_possible_retry_hides_no_wrong_order) {
    const char *both[] = {"fifo_order", "causal_order"};
    for (size_t i = 0; i < G_N_ELEMENTS(both); i++) {
        judge(both[i], LOG_WITH("origin"), RETRY_OF_1 "a(0, 3, 1)", VERDICT_VIOLATED,
              "APPLIED 2 at 6.00 ms, before 1 of node 1");
        judge(both[i], LOG_WITH("origin"),
              RETRY_OF_1 "step(1, 'APPEND', v(3)) step(1, 'APPEND', v(4)) "
                         "step(0, 'APPLIED', { index = 3, origin = 1, value = 4 })",
              VERDICT_VIOLATED, "before 3");
    }
}

Test (unusual_histories, an_origin_is_not_advised_for_a_possible_retry) {
    judge("reliable_delivery", LOG_WITH("from"), BOTH_APPEND_1("from") "a(0, 1, 0) a(1, 1, 0)",
          VERDICT_INCONCLUSIVE, "unless it was a retry at another node");
}

Test (unusual_histories, a_violation_says_that_it_relies_on_the_origin) {
    const char *all[] = {"no_duplication", "reliable_delivery", "agreement", "uniform_agreement"};
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        judge(all[i], LOG_WITH("origin"),
              BOTH_APPEND_1("origin") "a(0, 1, 1) a(0, 2, 1) a(1, 1, 0) a(1, 2, 0)",
              VERDICT_VIOLATED, "this assumes that `origin` is the node of the request APPEND");
    }
}

Test (unusual_histories, the_only_field_besides_the_origin_is_the_value) {
    judge("no_duplication", "BROADCAST = { msg = 0 }", "DELIVER = { msg = 0, origin = nobody }",
          "for n = 0, 1 do step(n, 'BROADCAST', { msg = 1 }) "
          "step(0, 'DELIVER', { msg = 1, origin = n }) end",
          VERDICT_HOLDS, NULL);
    judge("agreement", "APPEND = { origin = 0 }", "APPLIED = { index = 0, origin = 0 }",
          "for n = 0, 1 do step(n, 'APPLIED', { origin = n }) end", VERDICT_VIOLATED, NULL);
    judge("unique_ids", "GENERATE = {}", "GENERATE_OK = { origin = nobody, count = 0 }",
          "for n = 0, 1 do step(n, 'GENERATE', {}) "
          "step(n, 'GENERATE_OK', { origin = n, count = 1 }) end",
          VERDICT_INCONCLUSIVE, NULL);
}

Test (unusual_histories, a_number_next_to_the_origin_is_not_the_value_of_the_request) {
    const char *all[] = {"no_creation", "reliable_delivery", "total_order"};
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        judge(all[i], "BROADCAST = v(0)", "DELIVER = { origin = nobody, seq = 0 }",
              "step(0, 'BROADCAST', v(7)) "
              "for n = 0, 1 do step(n, 'DELIVER', { origin = 0, seq = 1 }) end",
              VERDICT_INCONCLUSIVE, "not clear which field of DELIVER is the message");
    }
    judge("validity", "APPEND = { command = 0 }", "APPLIED = { index = 0, origin = nobody }",
          "step(0, 'APPEND', { command = 7 }) step(0, 'APPLIED', { origin = 0 })",
          VERDICT_INCONCLUSIVE, "name it `value` in both APPEND and APPLIED");
    judge("no_creation", "BROADCAST = { msg = 0 }", "DELIVER = { origin = nobody, value = 0 }",
          "step(0, 'BROADCAST', { msg = 7 }) step(0, 'DELIVER', { origin = 0, value = 1 })",
          VERDICT_VIOLATED, NULL);
    judge("total_order", "BROADCAST = {}", "DELIVER = { origin = nobody, seq = 0 }",
          "for n = 0, 1 do for i = 0, 1 do "
          "step(n, 'DELIVER', { origin = 0, seq = (n + i) % 2 }) end end",
          VERDICT_VIOLATED, NULL);
}
