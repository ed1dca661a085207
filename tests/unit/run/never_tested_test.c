/* A property that holds says so if the run does not contain its subject. */
#include "test_run.h"

#include <criterion/criterion.h>

/* `names`: of properties, with spaces between them. `keys`: of the scenario. */
static void expect_remarks(const char *names, const char *keys, bool is_tested)
{
    char **all = g_strsplit(names, " ", 0);
    for (char **name = all; *name; name++) {
        char *text = g_strdup_printf("return scenario { nodes = 2, duration = '1s', %s, "
                                     "expect = { %s = 'holds' } }",
                                     keys, *name);
        outcome o = perform(text, 1, NULL);
        const finding *f = &verdict_of(&o, *name)->finding;
        bool has_remark = f->reason && g_str_has_prefix(f->reason, "never tested: there is no ");
        cr_expect(f->verdict == VERDICT_HOLDS && has_remark != is_tested, "%s: %s", text,
                  f->reason ? f->reason : "no remark");
        outcome_clear(&o);
        g_free(text);
    }
    g_strfreev(all);
}

/* Node 0 gets a request. With `answers`, all nodes then have the indication. */
static void expect_of_service(const char *names, const char *request, const char *indication,
                              bool answers, const char *events, bool is_tested)
{
    char *keys = g_strdup_printf(
        "run = algorithm { name = 'a', provides = 's', messages = { MARKER = 'go' },\n"
        "  requests = { %s = { value = 0 } }, indications = { %s = { value = 0 } },\n"
        "  on_request = { %s = function(me) %s end },\n"
        "  on_message = { MARKER = function(me) me:indicate('%s') end } } {},\n"
        "faults = { at('1ms', request(0, '%s')), %s }",
        request, indication, request, answers ? "me:send(all(), 'MARKER')" : "", indication,
        request, events);
    expect_remarks(names, keys, is_tested);
    g_free(keys);
}

Test (never_tested, every_property_has_a_subject) {
    for (const property *const *p = property_all(); *p; p++) {
        cr_expect((*p)->subject || *p == &every_process_ends, "%s", (*p)->name);
    }
}

Test (never_tested, a_request_without_an_answer_tests_no_safety_property) {
    for (int answers = 0; answers < 2; answers++) {
        expect_of_service("agreement uniform_agreement validity", "PROPOSE", "DECIDE", answers, "",
                          answers);
        expect_of_service("no_creation no_duplication fifo_order causal_order total_order",
                          "BROADCAST", "DELIVER", answers, "", answers);
        expect_of_service("consistent_cut", "SNAPSHOT", "RECORDED", answers, "", answers);
    }
    expect_of_service("polls_catch_up", "SEND", "SEND_OK", false, "", false);
    expect_of_service("unique_ids", "GENERATE", "GENERATE_OK", false, "", false);
    expect_of_service("read_committed serializable strictly_serializable", "TXN", "TXN_OK", false,
                      "", false);
}

Test (never_tested, writes_alone_test_nothing) {
    expect_of_service("atomic_register", "WRITE", "WRITE_OK", true, "", false);
    expect_of_service("polls_in_order", "SEND", "SEND_OK", true, "", false);
    expect_remarks("linearizable sequentially_consistent coherent",
                   "run = memory.write_invalidate {}, "
                   "processes = { process(1, function(p) p:write(0, 1) end) }",
                   false);
}

Test (never_tested, reads_alone_do_not_test_a_memory) {
    expect_remarks("linearizable sequentially_consistent coherent",
                   "run = memory.write_invalidate {}, workload = memory_clients { accesses = 3 }",
                   false);
}

Test (never_tested, crashed_nodes_do_not_test_a_property_of_live_nodes) {
    static const char crashes[] = "at('100ms', crash(0), crash(1))";
    expect_of_service("agreement termination", "PROPOSE", "DECIDE", true, crashes, false);
    expect_of_service("uniform_agreement", "PROPOSE", "DECIDE", true, crashes, true);
    expect_of_service("reliable_delivery uniform_delivery", "BROADCAST", "DELIVER", true, crashes,
                      false);
    expect_of_service("echo_repeats", "ECHO", "ECHO_OK", false, crashes, false);
    expect_remarks("agreement_on_leader",
                   "run = election.bully {}, faults = { at('1ms', crash(0), crash(1)) }", false);
}

Test (never_tested, locks_and_memories_need_clients) {
    static const char names[] = "mutual_exclusion fencing_safe granted_in_order bounded_bypass "
                                "no_deadlock every_request_granted";
    expect_remarks(names, "run = mutex.coordinator {}", false);
    expect_remarks(names, "run = mutex.coordinator {}, workload = lock_clients { entries = 1 }",
                   true);
    expect_remarks("every_access_completed", "run = memory.write_invalidate {}", false);
}

Test (never_tested, race_free_needs_an_access_to_shared_memory) {
    expect_remarks("race_free",
                   "run = channel.shared_memory {}, "
                   "processes = { process(0, function(p) p:post(p:semaphore('s', 0)) end) }",
                   false);
}

/* A service that gives up every request `change`. `read`: the body of the handler of READ, which is
 * requested later. */
static void expect_after_giving_up(const char *name, const char *declarations, const char *change,
                                   const char *fields, const char *read, bool is_tested)
{
    char *text =
        g_strdup_printf("return scenario { nodes = 1, duration = '1s', expect = { %s = 'holds' },\n"
                        "  run = algorithm { name = 'a', messages = {}, %s, on_request = {\n"
                        "    %s = function(me, m) me:indicate('%s_UNCERTAIN', { %s }) end,\n"
                        "    READ = function(me, m) %s end } } {},\n"
                        "  faults = { at('1ms', request(0, '%s', { value = 7 })), at('5ms', "
                        "request(0, 'READ')) } }",
                        name, declarations, change, change, fields, read, change);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, name)->finding;
    bool has_reason = f->reason && strstr(f->reason, "has a definite result");
    cr_expect(f->verdict == VERDICT_HOLDS && has_reason == !is_tested && f->is_empty == !is_tested,
              "%s: %s", text, f->reason ? f->reason : "no reason");
    outcome_clear(&o);
    g_free(text);
}

#define SERVICE(change, result)                                                                    \
    "provides = 's', requests = { " change " = { value = 0 }, READ = {} },\n"                      \
    "indications = { " change "_OK = { value = 0 }, " change "_UNCERTAIN = {},\n"                  \
    "  READ_OK = { value = " result " } },\n"                                                      \
    "answers = { READ = 'READ_OK', " change " = { '" change "_OK', '" change "_UNCERTAIN' } }"

/* The service answers the only request, a READ, with `result`. */
#define ONLY_READ(change, result, value)                                                           \
    "run = algorithm { name = 'a', messages = {}, " SERVICE(                                       \
        change, result) ", on_request = { " change " = function() end, "                           \
                        "READ = function(me) me:indicate('READ_OK', { value = " value              \
                        " }) end } } {}, "                                                         \
                        "faults = { at('1ms', request(0, 'READ')) }"

Test (never_tested, reads_alone_do_not_test_a_service) {
    expect_remarks("atomic_register", ONLY_READ("WRITE", "0", "0"), false);
    expect_remarks("exact_sum", ONLY_READ("ADD", "0", "0"), false);
    expect_remarks("every_value_read", ONLY_READ("INSERT", "list(4, 0)", "{}"), false);
}

Test (never_tested, a_service_that_gives_up_every_change_is_not_tested_unless_one_is_read) {
    for (int is_read = 0; is_read < 2; is_read++) {
        const char *number = is_read ? "me:indicate('READ_OK', { value = 7 })"
                                     : "me:indicate('READ_OK', { value = 0 })";
        expect_after_giving_up("linearizable", "provides = 'memory'", "WRITE",
                               "object = m.object, tag = m.tag, value = m.value",
                               is_read ? "me:indicate('READ_DONE', { tag = m.tag, value = 7 })"
                                       : "me:indicate('READ_DONE', { tag = m.tag, value = 0 })",
                               is_read);
        expect_after_giving_up("atomic_register", SERVICE("WRITE", "0"), "WRITE", "", number,
                               is_read);
        expect_after_giving_up("exact_sum", SERVICE("ADD", "0"), "ADD", "", number, is_read);
        expect_after_giving_up("every_value_read", SERVICE("INSERT", "list(4, 0)"), "INSERT", "",
                               is_read ? "me:indicate('READ_OK', { value = { 7 } })"
                                       : "me:indicate('READ_OK', { value = {} })",
                               is_read);
    }
    expect_after_giving_up("unique_ids", SERVICE("GENERATE", "0"), "GENERATE", "", "", false);
    expect_after_giving_up("atomic_register", SERVICE("WRITE", "0"), "WRITE", "",
                           "me:indicate('READ_OK', { value = -1 })", false);
}

Test (never_tested, final_reads_do_not_count_as_given_up) {
    outcome o = perform(
        "return scenario { nodes = 1, workload = request_clients { requests = 3, reads = '0%' },\n"
        "  run = algorithm { name = 'a', messages = {}, provides = 's', promises = { 'exact_sum' "
        "},\n"
        "  requests = { ADD = { value = 0 }, READ = {} }, indications = { ADD_OK = {},\n"
        "    READ_OK = { value = 0 }, READ_UNCERTAIN = {} },\n"
        "  answers = { ADD = 'ADD_OK', READ = { 'READ_OK', 'READ_UNCERTAIN' } }, on_request = {\n"
        "    ADD = function(me) me:indicate('ADD_OK') end,\n"
        "    READ = function(me) me:indicate('READ_UNCERTAIN') end } } {} }",
        1, NULL);
    cr_expect_eq(histogram_count(o.result->metrics->response), 3);
    cr_expect_eq(o.result->metrics->answers.of[RESPONSE_UNCERTAIN], 0);
    outcome_clear(&o);
}

Test (never_tested, every_process_ends_says_that_it_needs_processes) {
    outcome o = perform("return scenario { nodes = 2, run = mutex.coordinator {}, workload = "
                        "lock_clients { entries = 1 }, expect = { every_process_ends = 'holds' } }",
                        1, NULL);
    cr_expect_str_eq(verdict_of(&o, "every_process_ends")->finding.reason,
                     "the property needs processes = { ... }");
    outcome_clear(&o);
}
