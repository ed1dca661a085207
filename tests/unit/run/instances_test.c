/* Generic properties: several instances, many pending operations, and snapshots that fail. */
#include "steps.h"

#define PROPOSE "PROPOSE = { index = 0, value = 0 }"
#define DECIDE "DECIDE = { index = 0, value = 0 }"
#define TWO_INSTANCES                                                                              \
    "local one, two = { index = 1, value = 7 }, { index = 2, value = 8 } "                         \
    "step(0, 'PROPOSE', one) step(0, 'PROPOSE', two) "                                             \
    "step(0, 'DECIDE', one) step(1, 'DECIDE', one) step(0, 'DECIDE', two) "

Test (instances, every_node_decides_in_each_instance) {
    judge("termination", PROPOSE, DECIDE, TWO_INSTANCES "step(1, 'DECIDE', two)", VERDICT_HOLDS,
          NULL);
    judge("termination", PROPOSE, DECIDE, TWO_INSTANCES, VERDICT_VIOLATED,
          "node 1 has not decided for index 2 since the first PROPOSE at 2.00 ms");
}

Test (instances, without_instances_all_nodes_decide_one_common_index) {
#define APART                                                                                      \
    "step(0, 'PROPOSE', {}) step(0, 'DECIDE', { index = 1 }) step(1, 'DECIDE', { index = 2 }) "
    judge("termination", "PROPOSE = { value = 0 }", DECIDE, APART, VERDICT_VIOLATED,
          "node 1 has not decided for index 1");
    judge("termination", "PROPOSE = { value = 0 }", DECIDE,
          APART "step(0, 'DECIDE', { index = 2 })", VERDICT_HOLDS, NULL);
}

Test (instances, a_proposal_counts_only_for_its_instance) {
    judge("validity", PROPOSE, DECIDE, TWO_INSTANCES, VERDICT_HOLDS, NULL);
    judge("validity", PROPOSE, DECIDE, TWO_INSTANCES "step(1, 'DECIDE', { index = 2, value = 7 })",
          VERDICT_VIOLATED, "no node has requested PROPOSE 7 for index 2 before");
}

Test (instances, a_node_that_changes_its_decision_is_named_once_with_true_and_false) {
    judge("agreement", "BEGIN = {}", "DECIDED = { commit = false }",
          "step(0, 'DECIDED', { commit = true }) step(0, 'DECIDED', { commit = false })",
          VERDICT_VIOLATED,
          "node 0 has DECIDED true at 1.00 ms, but changes its decision to false at 2.00 ms");
}

#define REGISTER "READ = {}, WRITE = { value = 0 }", "READ_OK = { value = 0 }, WRITE_OK = {}"
#define FORTY_WRITES                                                                               \
    "for i = 1, 40 do step(0, 'WRITE', { value = i }) end "                                        \
    "local function read(v) step(1, 'READ', {}) step(1, 'READ_OK', { value = v }) end "

Test (instances, a_register_with_many_pending_writes_has_a_verdict) {
    judge("atomic_register", REGISTER, FORTY_WRITES "read(9) read(3)", VERDICT_HOLDS, NULL);
    judge("atomic_register", REGISTER, FORTY_WRITES "read(9) read(3) read(9)", VERDICT_VIOLATED,
          "no order explains that node 1 reads 9 at 46.0 ms");
}

Test (instances, an_answer_that_no_read_waits_for_must_repeat_the_last_one) {
#define READS_0 "step(1, 'READ', {}) step(1, 'READ_OK', { value = 0 }) "
    judge("atomic_register", REGISTER, "step(1, 'READ_OK', { value = 9 })", VERDICT_VIOLATED,
          "node 1 has READ_OK 9 at 1.00 ms, but no READ waits for this answer");
    judge("atomic_register", REGISTER, READS_0 "step(1, 'READ_OK', { value = 9 })",
          VERDICT_VIOLATED, "READ_OK 9");
    judge("atomic_register", REGISTER, READS_0 "step(1, 'READ_OK', { value = 0 })", VERDICT_HOLDS,
          NULL);
}

Test (instances, of_two_names_for_a_decision_none_is_guessed) {
    static const char *const names[] = {"agreement", "uniform_agreement", "validity",
                                        "termination"};
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        judge(names[i], "PROPOSE = { value = 0 }",
              "DECIDE = { value = 0 }, DECIDED = { value = 0 }",
              "step(0, 'PROPOSE', {}) step(0, 'DECIDED', {}) step(1, 'DECIDED', { value = 1 })",
              VERDICT_INCONCLUSIVE, "has both indications DECIDE and DECIDED");
    }
}

Test (instances, an_operation_without_a_value_does_not_have_the_value_0) {
    judge("reliable_delivery", "BROADCAST = {}", "DELIVER = {}", "step(0, 'BROADCAST', {})",
          VERDICT_VIOLATED, "never delivered (no value),");
}

Test (instances, the_value_of_a_change_is_not_guessed) {
    judge("atomic_register", "READ = { key = 0 }, WRITE = { key = 0, v = 0 }",
          "READ_OK = { v = 0 }, WRITE_OK = {}",
          "step(0, 'WRITE', { v = 1 }) step(1, 'READ', {}) step(1, 'READ_OK', { v = 1 })",
          VERDICT_INCONCLUSIVE, "WRITE has several fields");
    judge("exact_sum", "READ = {}, ADD = { id = 0, value = 0 }",
          "READ_OK = { id = 0, value = 0 }, ADD_OK = {}",
          "step(0, 'ADD', { id = 1, value = 5 }) step(0, 'ADD_OK', {}) "
          "step(1, 'READ', {}) step(1, 'READ_OK', { id = 2, value = 5 })",
          VERDICT_HOLDS, NULL);
}

Test (instances, a_snapshot_without_any_marker_has_no_known_cut) {
    judge("consistent_cut", "SNAPSHOT = {}", "RECORDED = {}",
          "step(0, 'SNAPSHOT', {}) step(0, 'RECORDED', {})", VERDICT_INCONCLUSIVE,
          "no node has sent a MARKER");
}

Test (instances, a_message_does_not_overtake_a_marker_that_is_sent_after_it) {
    outcome o = perform(
        "local a = algorithm { name = 'a', provides = 's', promises = { 'consistent_cut' }, "
        "requests = { SNAPSHOT = {} }, indications = { RECORDED = {} }, "
        "messages = { MARKER = {}, MONEY = {} }, "
        "on_message = { MARKER = function() end, MONEY = function() end }, on_request = { "
        "SNAPSHOT = function(me) me:broadcast('MARKER') me:broadcast('MONEY') end } }\n"
        "return scenario { nodes = 2, run = a {}, duration = '1s', faults = { "
        "drop('MARKER', nth(1)), at('1ms', request(0, 'SNAPSHOT'), request(1, 'SNAPSHOT')), "
        "at('9ms', request(0, 'SNAPSHOT')) } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "consistent_cut")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}

static verdict cut_if_node_sends(const char *immediately, const char *later)
{
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', provides = 's', promises = { 'consistent_cut' }, "
        "requests = { SNAPSHOT = {} }, indications = { RECORDED = {} }, "
        "messages = { MARKER = {}, MONEY = {} }, "
        "on_message = { MARKER = function() end, MONEY = function() end }, "
        "on_timer = { t = function(me) for _, m in ipairs { %s } do me:broadcast(m) end end }, "
        "on_request = { SNAPSHOT = function(me) me:arm('t', '5ms') "
        "for _, m in ipairs { %s } do me:broadcast(m) end end } }\n"
        "return scenario { nodes = 2, run = a {}, duration = '1s', faults = { "
        "at('1ms', request(0, 'SNAPSHOT'), request(1, 'SNAPSHOT')) } }",
        later, immediately);
    outcome o = perform(text, 1, NULL);
    verdict result = verdict_of(&o, "consistent_cut")->finding.verdict;
    outcome_clear(&o);
    g_free(text);
    return result;
}

Test (instances, a_message_before_a_late_marker_leaves_the_cut_unknown) {
    cr_expect_eq(cut_if_node_sends("", "'MONEY', 'MARKER'"), VERDICT_INCONCLUSIVE);
    cr_expect_eq(cut_if_node_sends("", "'MARKER', 'MONEY'"), VERDICT_HOLDS);
    cr_expect_eq(cut_if_node_sends("'MONEY', 'MARKER'", "'MONEY'"), VERDICT_HOLDS);
}

Test (instances, the_final_read_waits_for_a_delayed_message) {
    outcome o = perform(
        "local a = algorithm { name = 'a', provides = 'set', promises = { 'every_value_read' },\n"
        "  requests = { INSERT = { value = 0 }, READ = {} }, messages = { V = { v = 0 } },\n"
        "  indications = { INSERT_OK = {}, READ_OK = { values = list(20, 0) } },\n"
        "  answers = { INSERT = 'INSERT_OK', READ = 'READ_OK' }, state = { s = list(20, 0) },\n"
        "  on_message = { V = function(me, m) me.s:add(m.v) end }, on_request = {\n"
        "    INSERT = function(me, m)\n"
        "      me.s:add(m.value) me:broadcast('V', { v = m.value }) me:indicate('INSERT_OK') end,\n"
        "    READ = function(me) me:indicate('READ_OK', { values = me.s }) end } }\n"
        "return scenario { nodes = 3, run = a {}, faults = { delay('V', nth(1), '20s') },\n"
        "  workload = request_clients { requests = 4, think = '2ms', reads = '20%' } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "every_value_read")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}

Test (instances, final_reads_do_not_count_as_unanswered) {
    outcome o =
        perform("local a = algorithm { name = 'a', provides = 'set',\n"
                "  requests = { INSERT = { value = 0 }, READ = {} },\n"
                "  indications = { INSERT_OK = {}, READ_OK = { values = list(20, 0) } },\n"
                "  answers = { INSERT = 'INSERT_OK', READ = 'READ_OK' }, on_request = {\n"
                "    INSERT = function(me) if me.id > 0 then me:indicate('INSERT_OK') end end,\n"
                "    READ = function() end } }\n"
                "return scenario { nodes = 3, run = a {}, duration = '1s',\n"
                "  workload = request_clients { requests = 4, think = '2ms' } }",
                1, NULL);
    cr_expect_eq(responses_unanswered(o.result->metrics->responses, 0), 1);
    outcome_clear(&o);
}

/* A register that forgets all writes. Only the final read shows it. */
#define FORGETS(clients, rest)                                                                     \
    "local a = algorithm { name = 'a', provides = 'register', uses = { 'log' },\n"                 \
    "  promises = { 'atomic_register' }, requests = { WRITE = { value = 0 }, READ = {} },\n"       \
    "  indications = { WRITE_OK = {}, READ_OK = { value = 0 } },\n"                                \
    "  answers = { WRITE = 'WRITE_OK', READ = 'READ_OK' },\n"                                      \
    "  on_request = { WRITE = function(me) me:indicate('WRITE_OK') end,\n"                         \
    "    READ = function(me) me:request('log', 'CONFIRM') end },\n"                                \
    "  on_indication = { APPLIED = function() end, APPENDED = function() end,\n"                   \
    "    CONFIRMED = function(me) me:indicate('READ_OK', { value = -1 }) end } }\n"                \
    "return scenario { nodes = 3, run = a { log = log.raft {} }, " rest "\n"                       \
    "  workload = request_clients { requests = 2, think = '2ms', " clients " } }"

Test (instances, the_wait_for_the_final_read_does_not_use_up_settle) {
    const char *const texts[] = {FORGETS("", ""), FORGETS("", "settle = '5s',"),
                                 FORGETS("final_read = '20s'", "")};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        outcome o = perform(texts[i], 1, NULL);
        cr_expect_eq(verdict_of(&o, "atomic_register")->finding.verdict, VERDICT_VIOLATED);
        cr_expect_eq(verdict_of(&o, "every_request_answered")->finding.verdict, VERDICT_HOLDS);
        outcome_clear(&o);
    }
}

Test (instances, a_marker_that_is_sent_again_can_complete_a_wrong_snapshot) {
    outcome o = perform(
        "local a = algorithm { name = 'a', provides = 's', promises = { 'consistent_cut' }, "
        "requests = { SNAPSHOT = {} }, indications = { RECORDED = {} }, "
        "messages = { MARKER = {}, MONEY = {} }, on_message = { MONEY = function() end, "
        "MARKER = function(me) me:indicate('RECORDED') end }, on_request = { SNAPSHOT = "
        "function(me) me:broadcast('MARKER') me:broadcast('MONEY') me:broadcast('MARKER') end } }\n"
        "return scenario { nodes = 2, run = a {}, duration = '1s', faults = { "
        "drop('MARKER', nth(1)), at('1ms', request(0, 'SNAPSHOT'), request(1, 'SNAPSHOT')) } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "consistent_cut")->finding.verdict, VERDICT_INCONCLUSIVE);
    outcome_clear(&o);
}

Test (instances, the_summary_names_promises_of_a_lower_component_that_were_not_checked) {
    outcome o =
        perform("local function layer(name, uses, promises) return algorithm { name = name, "
                "on_indication = uses and { DELIVER = function() end }, "
                "provides = name, uses = uses, promises = promises, requests = { BROADCAST = { "
                "value = 0 } }, "
                "indications = { DELIVER = { value = 0 } }, on_request = { BROADCAST = function() "
                "end } } end\n"
                "local low = layer('low', nil, { 'no_creation', 'no_duplication' })\n"
                "local top = layer('top', { 'low' }, { 'no_duplication' })\n"
                "return scenario { nodes = 2, run = top { low = low {} }, duration = '1s' }",
                1, NULL);
    GString *text = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    cr_expect(strstr(text->str, "no_creation, no_duplication of low"), "%s", text->str);
    cr_expect_null(strstr(text->str, "of top"));
    g_string_free(text, TRUE);
    outcome_clear(&o);
}

#define BEGIN_TX "BEGIN = { tx = 0 }", "DECIDED = { tx = 0, value = 0 }"
#define TWO_BEGINS                                                                                 \
    "local function d(node, tx, value) step(node, 'DECIDED', { tx = tx, value = value }) end "     \
    "step(0, 'BEGIN', { tx = 1 }) step(0, 'BEGIN', { tx = 2 }) d(0, 1, 7) d(1, 1, 7) "
#define SLOTS "APPEND = { value = 0 }", "APPLIED = { slot = 0, value = 0 }"
#define TWO_SLOTS                                                                                  \
    "step(0, 'APPLIED', { slot = 1, value = 7 }) step(0, 'APPLIED', { slot = 2, value = 8 }) "

Test (instances, an_index_with_another_name_gives_no_false_verdict) {
    static const char *const both[] = {"agreement", "uniform_agreement"};
    const char *advice = "if `tx` tells decisions apart, it needs the name `index` in BEGIN and";
    for (size_t i = 0; i < G_N_ELEMENTS(both); i++) {
        judge(both[i], "BEGIN = { tx = 0 }", "DECIDED = { tx = 0, commit = false }", "",
              VERDICT_INCONCLUSIVE, advice);
        judge(both[i], BEGIN_TX, TWO_BEGINS, VERDICT_HOLDS, NULL);
        judge(both[i], BEGIN_TX, TWO_BEGINS "d(0, 2, 8) d(1, 2, 8)", VERDICT_INCONCLUSIVE, advice);
        judge(both[i], BEGIN_TX, TWO_BEGINS "d(0, 2, 8) d(1, 2, 7)", VERDICT_VIOLATED,
              "node 0 has DECIDED 8 at 5.00 ms, but node 1 has DECIDED 7");
        judge(both[i], SLOTS, TWO_SLOTS, VERDICT_INCONCLUSIVE, "if `slot` tells decisions apart");
        judge(both[i], SLOTS, TWO_SLOTS "step(1, 'APPLIED', { slot = 2, value = 7 })",
              VERDICT_VIOLATED, "node 1 has APPLIED 7");
        judge(both[i], SLOTS, TWO_SLOTS "step(1, 'APPLIED', { slot = 2, value = 7 })",
              VERDICT_VIOLATED, "APPLIED needs a field `index`"); /* `slot` is the same in both */
    }
    judge("termination", BEGIN_TX, TWO_BEGINS "d(0, 2, 8)", VERDICT_INCONCLUSIVE, advice);
    judge("termination", BEGIN_TX, TWO_BEGINS "d(0, 2, 8) d(1, 2, 8)", VERDICT_HOLDS, NULL);
}

Test (instances, validity_names_a_field_that_can_be_an_index) {
    judge("validity", "PROPOSE = { slot = 0, value = 0 }", "DECIDE = { slot = 0, value = 0 }",
          "step(0, 'PROPOSE', { slot = 1, value = 7 }) step(0, 'DECIDE', { slot = 2, value = 7 })",
          VERDICT_HOLDS, "requested only with another `slot`; if `slot` tells decisions apart");
}

Test (instances, a_ballot_hides_no_disagreement) {
#define BALLOT "DECIDE = { ballot = 0, value = 0 }"
#define TWO_BALLOTS                                                                                \
    "step(0, 'DECIDE', { ballot = 1, value = 7 }) step(1, 'DECIDE', { ballot = 2, value = 8 })"
    judge("agreement", "PROPOSE = { value = 0 }", BALLOT, TWO_BALLOTS, VERDICT_VIOLATED,
          "if `ballot` tells decisions apart");
    judge("uniform_agreement", "PROPOSE = { ballot = 0, value = 0 }", BALLOT, TWO_BALLOTS,
          VERDICT_VIOLATED, "if `ballot` tells decisions apart");
    judge("agreement", "BEGIN = {}", BALLOT, TWO_BALLOTS, VERDICT_VIOLATED, "`ballot`");
    judge("termination", "PROPOSE = { ballot = 0, value = 0 }", BALLOT,
          "step(0, 'PROPOSE', { ballot = 1 }) step(1, 'PROPOSE', { ballot = 2 }) " TWO_BALLOTS,
          VERDICT_HOLDS, "not for each `ballot`");
}
