#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

static outcome small(const char *more)
{
    char *text =
        g_strconcat("-- Does it work?\nlocal n = param('nodes', 3) return scenario { nodes = n, "
                    "run = mutex.coordinator {}, links = { latency = '1ms' }, "
                    "workload = lock_clients { clients = { 1, 2 }, think = '10ms', "
                    "hold = '5ms', entries = 2 } ",
                    more, " }", NULL);
    outcome o = perform(text, 7, NULL);
    g_free(text);
    return o;
}

static void expect_part(const GString *text, const char *part)
{
    cr_expect_not_null(strstr(text->str, part), "expected \"%s\" in:\n%s", part, text->str);
}

Test (summary, contains_question_verdicts_metrics_and_digest) {
    outcome o = small("");
    GString *text = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    const char *parts[] = {"Does it work?",
                           "mutex.coordinator",
                           "3 nodes",
                           "seed 7",
                           "nodes = 3",
                           "mutual_exclusion",
                           "holds",
                           "as expected",
                           "messages per entry",
                           "3.000 = REQUEST 1.000, GRANT 1.000, RELEASE 1.000",
                           "waiting time",
                           "p99",
                           "2.00 ms",
                           "synchronisation delay",
                           "digest"};
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++) {
        expect_part(text, parts[i]);
    }
    cr_expect_null(strchr(text->str, '\033'));
    cr_expect_null(strstr(text->str, "to repeat this run"));
    g_string_free(text, TRUE);
    outcome_clear(&o);
}

Test (summary, without_a_lock_there_are_no_metrics_of_locks) {
    outcome o = perform("return scenario { nodes = 4, run = election.bully { timeout = '50ms' }, "
                        "links = { latency = '10ms' }, duration = '1s', "
                        "faults = { at('100ms', crash(3)), at('150ms', elect(0)) } }",
                        1, NULL);
    GString *text = g_string_new(NULL), *json = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    result_append_json(o.scenario, o.result, json);
    expect_part(text, "leaders declared        2\n");
    expect_part(text, "messages                ELECTION 6, OK 3, COORDINATOR 2; "
                      "lost 3 (receiver down)\n");
    expect_part(text, "time to agree             120 ms    120 ms");
    expect_part(text, "message delay ");
    static const char *const of_locks[] = {"entries", "per entry",       "waiting",
                                           "holding", "synchronisation", "fairness"};
    for (size_t i = 0; i < G_N_ELEMENTS(of_locks); i++) {
        cr_expect_null(strstr(text->str, of_locks[i]), "%s in\n%s", of_locks[i], text->str);
    }
    expect_part(json,
                "\"leaders_declared\":2,\"time_to_agree_ns\":{\"count\":1,\"mean\":120000000");
    g_string_free(text, TRUE);
    g_string_free(json, TRUE);
    outcome_clear(&o);
}

Test (summary, a_single_note_that_is_left_out_is_not_several) {
    outcome o = perform("return scenario { nodes = 1, run = channel.mailbox {}, processes = { "
                        "process(0, function(p) for i = 1, 21 do p:note(i) end end) } }",
                        1, NULL);
    GString *text = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    expect_part(text, "  1 more note: --trace - prints it\n");
    g_string_free(text, TRUE);
    outcome_clear(&o);
}

Test (summary, a_memory_has_metrics_of_accesses_and_the_outcome_of_its_programs) {
    outcome o =
        perform("return scenario { nodes = 4, objects = 2, run = memory.write_invalidate {}, "
                "workload = programs { [1] = { write(0, 7), wait('10ms') }, "
                "[2] = { wait('5ms'), read(0), read(1) } } }",
                1, NULL);
    GString *text = g_string_new(NULL), *json = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    result_append_json(o.scenario, o.result, json);
    expect_part(text, "node 2 read             [0] = 7, [1] = 0\n");
    expect_part(text, "accesses                3 completed, 2 reads and 1 write, ");
    expect_part(text, "messages per access     3.333 = ASK_READ 0.667, ASK_WRITE 0.333, ");
    expect_part(text, "  messages per read       3.500\n");
    expect_part(text, "  messages per write      3.000\n");
    expect_part(text, "  time of a write          2.00 ms   2.00 ms");
    expect_part(json, "\"outcome\":[{\"node\":2,\"object\":0,\"value\":7},"
                      "{\"node\":2,\"object\":1,\"value\":0}]");
    expect_part(json, "\"messages_per_access\":3.333,");
    expect_part(json, "\"reads\":2,\"writes\":1,");
    expect_part(json, "\"messages_per_read\":3.500,");
    g_string_free(text, TRUE);
    g_string_free(json, TRUE);
    outcome_clear(&o);
}

Test (summary, a_read_without_a_result_has_no_value) {
    outcome o = perform("return scenario { nodes = 3, run = memory.write_invalidate {}, "
                        "workload = programs { [1] = { read(0), read(0) } }, "
                        "faults = { drop('PAGE', nth(1)) }, "
                        "expect = { every_access_completed = 'violated' } }",
                        1, NULL);
    GString *text = g_string_new(NULL), *json = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    result_append_json(o.scenario, o.result, json);
    expect_part(text, "node 1 read             [0] = ?, [0] = ?\n");
    expect_part(json, "\"outcome\":[{\"node\":1,\"object\":0,\"value\":null},");
    cr_expect_eq(o.result->exit_status, 0);
    g_string_free(text, TRUE);
    g_string_free(json, TRUE);
    outcome_clear(&o);
}

Test (summary, a_program_can_write_and_read_a_negative_value) {
    outcome o = perform("return scenario { nodes = 2, run = memory.write_invalidate {}, "
                        "workload = programs { [1] = { write(0, -7), read(0) } } }",
                        1, NULL);
    GString *text = g_string_new(NULL), *json = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    result_append_json(o.scenario, o.result, json);
    expect_part(text, "node 1 read             [0] = -7\n");
    expect_part(json, "\"outcome\":[{\"node\":1,\"object\":0,\"value\":-7}]");
    g_string_free(text, TRUE);
    g_string_free(json, TRUE);
    outcome_clear(&o);
}

Test (summary, verdicts_are_aligned) {
    outcome o = perform("return scenario { nodes = 3, run = memory.write_invalidate {}, "
                        "workload = programs { [0] = { write(0, 1) } } }",
                        1, NULL);
    GString *text = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    expect_part(text, "\n  coherent                 holds         as expected\n");
    expect_part(text, "\n  single_writer_or_readers holds         as expected\n");
    g_string_free(text, TRUE);
    outcome_clear(&o);
}

Test (summary, without_messages_there_is_no_list_of_messages) {
    outcome o = perform("return scenario { nodes = 3, run = memory.write_invalidate {}, "
                        "workload = programs { [0] = { write(0, 1), wait('1ms') } } }",
                        1, NULL);
    GString *text = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    expect_part(text, "\n  messages per access     0.000\n");
    g_string_free(text, TRUE);
    outcome_clear(&o);
}

Test (summary, if_a_client_still_waits_it_says_that_no_events_are_left) {
    outcome waits = small(", faults = { drop('GRANT', nth(1)) }"), served = small("");
    GString *text = g_string_new(NULL), *json = g_string_new(NULL);
    summary_append(waits.scenario, waits.result, false, text);
    result_append_json(waits.scenario, waits.result, json);
    expect_part(text, "ended at                11.0 ms after 4 events; no events are left\n");
    expect_part(json, "\"no_events_left\":true,");
    g_string_truncate(text, 0);
    summary_append(served.scenario, served.result, false, text);
    cr_expect_null(strstr(text->str, "events are left"), "%s", text->str);
    g_string_free(text, TRUE);
    g_string_free(json, TRUE);
    outcome_clear(&waits);
    outcome_clear(&served);
}

Test (summary, expired_leases_are_counted) {
    outcome o = perform("return scenario { nodes = 2, run = mutex.coordinator { coordinator = 0, "
                        "request_timeout = '1s', lease = '20ms' }, links = { latency = '1ms' }, "
                        "workload = lock_clients { clients = { 1 }, think = '10ms', hold = '10ms', "
                        "entries = 1 }, faults = { delay('GRANT', nth(1), '15ms') } }",
                        1, NULL);
    GString *text = g_string_new(NULL), *json = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    result_append_json(o.scenario, o.result, json);
    expect_part(text, "entries                 1 completed, 1 lost, ");
    expect_part(json, "\"entries\":1,\"entries_lost\":1,");
    g_string_free(text, TRUE);
    g_string_free(json, TRUE);
    outcome_clear(&o);
}

Test (summary, lines_have_at_most_100_characters) {
    outcome o = small(", faults = { drop('GRANT', nth(1)) }");
    GString *text = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    char **lines = g_strsplit(text->str, "\n", -1);
    for (char **line = lines; *line; line++) {
        if (!strstr(*line, "dasim run") &&
            !strstr(*line, ".lua")) { /* names of files can be longer */
            cr_expect_leq(g_utf8_strlen(*line, -1), 100, "%s", *line);
        }
    }
    expect_part(text, "violated");
    expect_part(text, "expected to hold");
    expect_part(text, "dasim run ");
    expect_part(text, "--seed 7");
    g_strfreev(lines);
    g_string_free(text, TRUE);
    outcome_clear(&o);
}

Test (summary, colours_only_add_escape_sequences) {
    outcome o = small("");
    GString *plain = g_string_new(NULL), *coloured = g_string_new(NULL), *stripped;
    summary_append(o.scenario, o.result, false, plain);
    summary_append(o.scenario, o.result, true, coloured);
    stripped = g_string_new(NULL);
    for (const char *c = coloured->str; *c; c++) {
        if (*c == '\033') {
            c = strchr(c, 'm');
        } else {
            g_string_append_c(stripped, *c);
        }
    }
    cr_expect_str_neq(coloured->str, plain->str);
    cr_expect_str_eq(stripped->str, plain->str);
    g_string_free(plain, TRUE);
    g_string_free(coloured, TRUE);
    g_string_free(stripped, TRUE);
    outcome_clear(&o);
}

Test (summary, json_is_one_object_in_one_line) {
    outcome o = small("");
    GString *text = g_string_new(NULL);
    result_append_json(o.scenario, o.result, text);
    int depth = 0;
    bool quoted = false;
    for (const char *c = text->str; *c; c++) {
        quoted ^= *c == '"' && (c == text->str || c[-1] != '\\');
        depth += !quoted && (*c == '{' || *c == '[');
        depth -= !quoted && (*c == '}' || *c == ']');
        cr_expect_geq(depth, 0);
    }
    cr_expect_eq(depth, 0);
    cr_expect_eq(strchr(text->str, '\n'), text->str + text->len - 1);
    const char *parts[] = {"\"seed\":7",
                           "\"nodes\":3",
                           "\"messages_per_entry\":3.000",
                           ("\"mutual_exclusion\":{\"verdict\":\"holds\",\"expected\":\"holds\","
                            "\"as_expected\":true}"),
                           "\"waiting_ns\":{\"count\":4,",
                           "\"exit_status\":0",
                           "\"question\":\"Does"};
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++) {
        expect_part(text, parts[i]);
    }
    cr_expect_null(strstr(text->str, ",,"));
    cr_expect_null(strstr(text->str, "{,"));
    cr_expect_null(strstr(text->str, "[,"));
    g_string_free(text, TRUE);
    outcome_clear(&o);
}

/* The coordinator is paused from 10.5 ms to 30.5 ms, and the next grant arrives 1 ms later. Later
 * it crashes, and the second entries are never granted. */
Test (summary, contains_times_to_recover_and_the_number_of_faults_without_recovery) {
    outcome o = small(", faults = { at('10500us', pause(0, { lasts = '20ms' })), "
                      "at('45ms', crash(0)) }, expect = { every_request_granted = 'violated' }");
    GString *page = g_string_new(NULL), *json = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, page);
    result_append_json(o.scenario, o.result, json);
    expect_part(
        page, "time to recover          21.0 ms   21.0 ms         -         -         -   21.0 ms");
    expect_part(page, "faults without recovery 1\n");
    expect_part(json, "\"time_to_recover_ns\":{\"count\":1,\"mean\":21000000,");
    expect_part(json, "\"not_recovered\":1,");
    g_string_free(page, TRUE);
    g_string_free(json, TRUE);
    outcome_clear(&o);
}

static void summary_has(const char *file, const char *part)
{
    outcome o = perform(file, 1, NULL);
    GString *text = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    expect_part(text, part);
    g_string_free(text, TRUE);
    outcome_clear(&o);
}

#define LOCK(more)                                                                                 \
    "return scenario { nodes = 3, run = mutex.coordinator {}, links = { latency = '1ms' },\n"      \
    "workload = lock_clients { entries = 2 }, " more " }"

Test (summary, faults_that_did_not_happen_are_named) {
    summary_has(
        LOCK("faults = { drop('GRANT', nth(500)) }"),
        "fault in line 2         did not happen: it waited for GRANT number 500, but saw only 4\n");
    summary_has("return scenario { nodes = 3, run = election.bully { timeout = '10ms' }, duration "
                "= '5ms',\n"
                "faults = { at(0, crash(2)), at('1ms', elect(1)), drop('COORDINATOR', nth(1)) } }",
                "number 1, but saw none before");
    summary_has(LOCK("faults = { at('5h', crash(1)) }"),
                "fault in line 2         did not happen: it was planned for 18000 s, "
                "but the workload ended at 8.00 ms\n");
    summary_has(LOCK("faults = { at('5h', crash(1)), at('6h', crash(1)), at('7h', crash(1)),\n"
                     "at('8h', crash(1)), at('9h', crash(1)), at('10h', crash(1)) }"),
                "\n  more faults did not happen\n");
}

/* Returns true if the summary names no fault. */
static bool all_faults_happen(const char *file)
{
    outcome o = perform(file, 1, NULL);
    GString *text = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    bool all = strstr(text->str, "did not happen") == NULL;
    g_string_free(text, TRUE);
    outcome_clear(&o);
    return all;
}

#define DID_NOT "fault in line 2         did not happen: "
#define NTH_DID_NOT(n) "fault " #n " in line 2       did not happen: "

Test (summary, a_fault_that_waited_names_its_whole_pattern) {
    summary_has(LOCK("faults = { drop('GRANT', nth(1), { from = 1, to = 0 }) }"),
                DID_NOT "it waited for GRANT number 1 from node 1 to node 0, but saw none\n");
    summary_has(LOCK("faults = { when({ received = 'GRANT', node = 1 }, nth(9), crash(1)) }"),
                DID_NOT "it waited for received GRANT number 9 to node 1, but saw only 2\n");
    summary_has(LOCK("faults = { when({ lost = 'GRANT' }, crash(1)) }"),
                DID_NOT "it waited for lost GRANT number 1, but saw none\n");
    summary_has(LOCK("faults = { when({ request = 'ACQUIRE', node = 2 }, nth(9), crash(1)) }"),
                DID_NOT "it waited for request ACQUIRE number 9 at node 2, but saw only 2\n");
    summary_has(LOCK("faults = { when({ crash = true, node = 2 }, crash(1)) }"),
                DID_NOT "it waited for CRASH number 1 at node 2, but saw none\n");
}

/* Node 0 calls me:sync() and sends two messages, at 1 ms. */
#define TWO_MESSAGES(faults)                                                                       \
    "local a = algorithm { name = 'a', provides = 'c', requests = { GO = {} }, "                   \
    "messages = { M = { k = 0 } }, stable = { n = 0 }, on_message = { M = function() end }, "      \
    "on_request = { GO = function(me) me:sync() me:send(1, 'M', {}) me:send(1, 'M', {}) end } }\n" \
    "return scenario { nodes = 2, run = a {}, duration = '1s', faults = { "                        \
    "at('1ms', request(0, 'GO')), " faults " } }"

Test (summary, a_rule_whose_messages_are_lost_anyway_is_named) {
    const char *lost = NTH_DID_NOT(3) "the message was lost anyway\n";
    summary_has(TWO_MESSAGES("drop('M', nth(1)), duplicate('M', nth(1))"), lost);
    summary_has(TWO_MESSAGES("at(0, cut(0, 1)), delay('M', nth(2), '5ms')"), lost);
    summary_has(TWO_MESSAGES("at(0, disk(0, { slow = '5ms' })), at('3ms', cut(0, 1)), "
                             "change('M', nth(1), { k = 1 })"),
                NTH_DID_NOT(4) "the message was lost anyway\n");
    summary_has(TWO_MESSAGES("at(0, set_links { loss = '100%' }), duplicate('M', each())"),
                NTH_DID_NOT(3) "all of its messages were lost anyway\n");
}

Test (summary, a_change_to_the_values_that_the_messages_have_is_named) {
    summary_has(TWO_MESSAGES("change('M', nth(1), { k = 0 })"),
                NTH_DID_NOT(2) "the message already had these values\n");
    summary_has(TWO_MESSAGES("change('M', each(), { k = 0 })"),
                NTH_DID_NOT(2) "all of its messages already had these values\n");
}

Test (summary, a_change_of_a_field_that_the_messages_leave_out_is_named) {
    const char *missed = "it does not count messages that are sent without one of its fields";
    const char *const scenarios[] = {
        LOCK("faults = { change('REQUEST', nth(1), { epoch = 3 }) }"),
        LOCK("faults = { change('REQUEST', nth(1), { resource = 0, epoch = 3 }) }"),
    };
    for (size_t i = 0; i < G_N_ELEMENTS(scenarios); i++) {
        summary_has(scenarios[i], DID_NOT "it waited for REQUEST number 1, but saw none");
        summary_has(scenarios[i], missed);
    }
}

Test (summary, a_rule_has_happened_if_one_of_its_messages_has_left) {
    cr_expect(all_faults_happen(TWO_MESSAGES("drop('M', nth(1)), duplicate('M', each())")));
    cr_expect(all_faults_happen(TWO_MESSAGES("drop('M', nth(1)), duplicate('M', nth(2))")));
    cr_expect(all_faults_happen(TWO_MESSAGES("at('3ms', cut(0, 1)), delay('M', nth(1), '5ms')")));
    summary_has(TWO_MESSAGES("drop('M', nth(2)), delay('M', nth(1), '1ms'),\n"
                             "duplicate('M', nth(2))"),
                "fault in line 3 ");
}

#define IGNORES_ERROR(call)                                                                        \
    "return scenario { nodes = 1, run = { channel.socket {}, channel.mailbox {} }, "               \
    "processes = { process(0, function(p) " call " end) } }"

Test (summary, a_message_that_is_too_long_is_named_if_the_program_ignores_the_error) {
    summary_has(IGNORES_ERROR("p:send(0, ('x'):rep(300))"), "set `text` of channel.mailbox");
    summary_has(IGNORES_ERROR("p:write((p:socketpair('datagram')), ('x'):rep(9000))"),
                "must fit into the `buffer`");
}

static void summary_lacks(const char *file, const char *part)
{
    outcome o = perform(file, 1, NULL);
    GString *text = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    cr_expect_null(strstr(text->str, part), "\"%s\" in:\n%s", part, text->str);
    g_string_free(text, TRUE);
    outcome_clear(&o);
}

#define MEMORY "channel.shared_memory {}"
#define TWO_PROCESSES(run, first, node, second)                                                    \
    "return scenario { nodes = 2, run = " run ", processes = {\n"                                  \
    "process(0, function(p) " first " end),\n"                                                     \
    "process(" node ", function(p) p:sleep('1ms') " second " end) } }"

Test (summary, a_call_that_fails_again_is_named_with_its_first_failure) {
    summary_has(TWO_PROCESSES(MEMORY,
                              "local b = p:attach('b', 'r') for i = 1, 70 do p:read(b, i) end", "0",
                              ""),
                "it has no word 64\n");
}

Test (summary, two_values_for_one_semaphore_are_named) {
    summary_has(TWO_PROCESSES(MEMORY, "p:semaphore('s', 2)", "0", "p:semaphore('s', 0)"),
                "p2 (line 3) opens semaphore s with the value 0, but p1 (line 2) with 2;");
    summary_has(TWO_PROCESSES(MEMORY, "p:semaphore('s', 0) p:wait(p:semaphore('s', 1))", "0", ""),
                "with the value 1, but p1 (line 2) with 0;");
}

Test (summary, values_of_semaphores_that_can_be_intended_are_not_named) {
    static const char *const files[] = {
        TWO_PROCESSES(MEMORY, "p:wait(p:semaphore('s', 1))", "0", "p:semaphore('s', 1)"),
        TWO_PROCESSES(MEMORY, "p:semaphore('s', 2)", "1", "p:semaphore('s', 0)"),
        TWO_PROCESSES(MEMORY, "p:semaphore('s', 2) p:semaphore('s', 0)", "0", ""),
        "return scenario { nodes = 1, run = " MEMORY ", duration = '1s', "
        "faults = { at('1ms', crash(0)), at('2ms', recover(0)) }, processes = { "
        "process(0, function(p) p:semaphore('s', 2) end), "
        "process(0, { on_recover = true }, function(p) p:sleep('5ms') p:semaphore('s', 0) end) } }",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(files); i++) {
        summary_lacks(files[i], "with the value");
    }
}

Test (summary, objects_of_the_same_name_that_no_processes_share_are_named) {
    summary_has(TWO_PROCESSES(MEMORY, "p:mutex('m')", "1", "p:mutex('m')"),
                "p1 (line 2) opens mutex m of node 0, but node 1 has another one");
}

#define OWN_FILE "p:attach('f', 'rw', { file = true })"

Test (summary, objects_on_each_node_that_can_be_intended_are_not_named) {
    static const char *const files[] = {
        TWO_PROCESSES(MEMORY, "p:mutex('m')", "0", "p:mutex('m')"),
        TWO_PROCESSES(MEMORY, "p:mutex('m')", "1", "p:mutex('n')"),
        TWO_PROCESSES(MEMORY, OWN_FILE, "1", OWN_FILE),
        TWO_PROCESSES(MEMORY, "p:mutex('m') p:fork(function() end) p:wait()", "1", "p:mutex('m')"),
        TWO_PROCESSES("{ " MEMORY ", channel.mailbox {} }", "p:mutex('m')", "1", "p:mutex('m')"),
        TWO_PROCESSES(MEMORY, "p:mutex('m') end), process(0, function(p) p:mutex('m')", "1",
                      "p:mutex('m')"),
    };
    for (size_t i = 0; i < G_N_ELEMENTS(files); i++) {
        summary_lacks(files[i], "has another one");
    }
}

Test (summary, a_fault_that_finds_no_target_is_named) {
    summary_has(LOCK("faults = { at('50us', crash(role('holding'))) }"),
                DID_NOT "it found no node with the role holding\n");
    summary_has(LOCK("resources = 2, faults = { at('50us', crash(role('holding'))) }"),
                DID_NOT "it found no node with the role holding for resource 0\n");
    summary_has(LOCK("faults = { at('50us', slow(0, 0, { lasts = '1ms' })) }"),
                DID_NOT "the node was not slow\n");
    summary_has(LOCK("faults = { at('1ms', recover(random_node())) }"),
                DID_NOT "it found no node for random_node()\n");
    summary_has(LOCK("faults = { at('50us', cut(0, role('holding'))) }"),
                DID_NOT "it found no node with the role holding\n");
    summary_has(LOCK("faults = { every('10ms', crash(0), { until_ = '5ms' }) }"),
                DID_NOT "its first period ends after `until_`\n");
    summary_has(LOCK("faults = { at('1ms', pause(last())) }"),
                DID_NOT "it found no node for last()\n");
}

Test (summary, a_fault_that_changes_nothing_is_named) {
    summary_has(LOCK("faults = { at('1ms', recover(1)) }"),
                DID_NOT "the node was up already; resume() ends a pause\n");
    summary_has(LOCK("faults = { at('1ms', crash(1), crash(1)) }"),
                NTH_DID_NOT(2) "the node was down already\n");
    summary_has(LOCK("faults = { at('1ms', crash(2, { after_sends = 1 })) }"),
                DID_NOT "it waited for a step that sends more than 1 message\n");
    summary_has(LOCK("faults = { at('1ms', crash(2, { after_sends = 2, immediately = true })) }"),
                DID_NOT "it waited for a step that sends at least 2 messages\n");
}

#define SECOND_CRASH(time, stable)                                                                 \
    LOCK("faults = { at('1ms', crash(1, { lasts = '1ms' })), "                                     \
         "at('" time "', crash(1, { lasts = '1ms', stable = '" stable "' })) }")

Test (summary, a_loss_of_storage_at_a_node_that_is_down_is_named) {
    const char *words = "completely: a node that was down already lost no stable storage";
    summary_has(SECOND_CRASH("1500us", "lost"), words);
    summary_has(SECOND_CRASH("2ms", "lost"), words);
    summary_has(LOCK("faults = { at('1ms', crash(1)), "
                     "at('2ms', call(function() act(crash(all(), { stable = 'lost' })) end)) }"),
                words);
    cr_expect(all_faults_happen(SECOND_CRASH("2001us", "lost")));
    cr_expect(all_faults_happen(SECOND_CRASH("2ms", "kept")));
}

Test (summary, the_end_of_the_run_can_be_why_requests_were_not_made) {
    summary_has("local a = algorithm { name = 'a', provides = 'x', requests = { PUT = {} }, "
                "on_request = { PUT = function(me) me:check(false) end } } "
                "on('boot', function(e) act(request(e.node, 'PUT')) end) "
                "return scenario { nodes = 3, run = a {}, duration = '1s' }",
                "or the run ended first");
}

#define REQUEST_AFTER(fault)                                                                       \
    "return scenario { nodes = 3, run = mutex.coordinator {}, duration = '1s',\n"                  \
    "faults = { at('1ms', " fault "), at('2ms', request(1, 'ACQUIRE')) } }"

Test (summary, a_request_on_a_paused_node_is_made_when_the_pause_ends_or_is_named) {
    summary_has(REQUEST_AFTER("pause(1, { lasts = '2s' })"), "time to recover           1.00 s");
    cr_expect(all_faults_happen(REQUEST_AFTER("pause(1, { lasts = '2s' })")));
    summary_has(REQUEST_AFTER("pause(1)"), "completely: the request was still waiting at its node");
    summary_has(REQUEST_AFTER("crash(1)"), NTH_DID_NOT(2) "the node of the request was down\n");
}

Test (summary, a_waiting_request_can_have_ended_with_a_crash) {
    summary_has(REQUEST_AFTER("pause(1)), at('3ms', crash(1, { lasts = '1ms' })"), "crashed or");
}

Test (summary, a_lost_request_is_named_although_another_fault_has_the_same_action) {
    summary_has("local r = request(1, 'ACQUIRE') "
                "return scenario { nodes = 3, run = mutex.coordinator {}, duration = '1s',\n"
                "faults = { at('1ms', pause(1)), at('2ms', r), at('3ms', crash(1)),\n"
                "at('4ms', recover(1)), at('5ms', r) } }",
                "completely: the request was still waiting at its node");
}

#define READS_OF_A_FUNCTION(node, fault)                                                           \
    "local function ask()\n"                                                                       \
    "act(request(" node ", 'READ')) end\n"                                                         \
    "return scenario { nodes = 3, run = memory.write_invalidate {}, duration = '1s',\n"            \
    "faults = { every('10ms', call(ask), { times = 5 }), " fault " } }"

Test (summary, lost_requests_of_functions_are_named) {
    summary_has(READS_OF_A_FUNCTION("1", "at('1ms', crash(1))"),
                DID_NOT "the node of the request was down\n");
    summary_has(READS_OF_A_FUNCTION("1", "at('35ms', pause(1))"), "for 2 of its 5 requests");
    summary_has(READS_OF_A_FUNCTION("last()", ""), DID_NOT "it found no node for last()\n");
    cr_expect(
        all_faults_happen(READS_OF_A_FUNCTION("1", "at('5ms', pause(1, { lasts = '99ms' }))")));
}

Test (summary, a_node_that_sends_to_itself_without_end_is_named) {
    summary_has("return scenario { nodes = 2, duration = '1s', events = 200000, run = algorithm { "
                "name = 'a', messages = { M = {} }, on_boot = function(me) me:send(0, 'M') end, "
                "on_message = { M = function(me) me:send(0, 'M') end } } {} }",
                "sent M to itself");
}

Test (summary, an_election_after_a_crash_is_not_advised_before_it) {
    summary_has("return scenario { nodes = 4, run = election.bully {}, duration = '1s', "
                "faults = { at('10ms', crash(3)) } }",
                "so the verdicts say little about it");
}

Test (summary, faults_that_trigger_each_other_without_end_end_the_run) {
    summary_has(LOCK("faults = { at('1ms', pause(1)), when('pause', each(), resume(self())), "
                     "when('resume', each(), pause(self())) }"),
                "simulated time does not advance: faults trigger each other without end");
}

#define LINE "topology = line(), routing = 'shortest', "

Test (summary, a_fault_of_a_link_that_does_not_exist_is_named) {
    summary_has(LOCK(LINE "faults = { at('1ms', cut(0, 2)) }"),
                DID_NOT "the topology has no link from node 0 to node 2\n");
    summary_has(LOCK(LINE "faults = { at('1ms', cut(coordinator(), 2)) }"),
                DID_NOT "the topology has no link from node 0 to node 2\n");
    summary_has(LOCK("faults = { at('1ms', cut(coordinator(), 0)) }"),
                DID_NOT "the topology has no link from node 0 to node 0\n");
    cr_expect(all_faults_happen(LOCK(LINE "faults = { at('1ms', cut(1, 2)) }")));
}

Test (summary, faults_without_an_effect_have_their_true_reason) {
    summary_has(LOCK("faults = { at('1ms', mend(0, 2)) }"),
                DID_NOT "there was no cut in this direction; heal() ends partitions\n");
    summary_has(LOCK("faults = { at('1ms', partition({ 0 })), at('2ms', mend(0, 2)) }"),
                "heal() ends partitions\n");
    summary_has(LOCK("faults = { every('1h', pause(1)) }"),
                DID_NOT "it was planned for 3600 s, but the workload ended at 8.00 ms\n");
    summary_has(LOCK("faults = { at(0, crash(1, { after_sends = 5 })), at('1ms', crash(1)) }"),
                DID_NOT "another crash() of the node replaced it while it waited\n");
}

Test (summary, a_write_to_a_segment_that_is_only_for_reading_is_named) {
    summary_has("return scenario { nodes = 1, run = channel.shared_memory {}, processes = {\n"
                "process(0, function(p) p:write(p:attach('g', 'r'), 0, 1) end) } }",
                "p:write(segment g) failed with EACCES\n");
}

Test (summary, a_run_without_faults_does_not_say_that_faults_repeat) {
    summary_has("return scenario { nodes = 2, service_time = '40ms', processes = {\n"
                "process(0, function(p) p:receive() end) },\n"
                "run = { mutex.token_ring {}, channel.mailbox {} } }",
                "only events repeat");
}

Test (summary, messages_of_clients_that_wait_for_ever_are_shown) {
    summary_has("return scenario { nodes = 3, run = mutex.coordinator {}, "
                "links = { latency = '1ms' }, faults = { at('20ms', crash(0)) }, workload = "
                "lock_clients { clients = { 1 }, think = '10ms', hold = '1ms', entries = 2 } }",
                "not counted             1 message after the last entry: REQUEST 1\n");
}

/* The run goes on until the final read. */
#define LATE_GOSSIP(keys)                                                                          \
    "local a = algorithm { name = 'a', provides = 'gossip', messages = { M = 'news' },\n"          \
    "requests = { ADD = { value = 0 }, READ = {} },\n"                                             \
    "indications = { ADD_OK = {}, READ_OK = { value = 0 } },\n"                                    \
    "answers = { ADD = 'ADD_OK', READ = 'READ_OK' },\n"                                            \
    "on_request = { ADD = function(me) me:indicate('ADD_OK') me:arm('t', '500ms') end,\n"          \
    "  READ = function(me) me:indicate('READ_OK', { value = 0 }) end },\n"                         \
    "on_timer = { t = function(me) me:broadcast('M') end },\n"                                     \
    "on_message = { M = function() end } }\n"                                                      \
    "return scenario { nodes = 3, run = a {}, " keys                                               \
    "workload = request_clients { think = '10ms', requests = 2 } }"

Test (summary, messages_are_shown_if_all_are_sent_after_the_measured_time) {
    const char *line = "not counted             6 messages after 20.0 ms, when the measured time";
    summary_has(LATE_GOSSIP(""), line);
    summary_has(LATE_GOSSIP("duration = '1s', "), line);
}

Test (summary, limits_apply_to_a_fixed_value) {
    summary_has(LOCK("faults = { at(0, set_links({ latency = fixed('1ms', { min = '7ms' }) })) }"),
                "   7.00 ms\n");
}

Test (summary, five_faults_that_did_not_happen_are_named) {
    summary_has(
        LOCK("faults = { at('1h', crash(1)), at('2h', crash(1)), at('3h', crash(1)), "
             "at('4h', crash(1)), at('5h', crash(1)), at('6h', crash(1)) }"),
        "18000 s, but the workload ended at 8.00 ms\n  more faults did not happen\n  digest");
}

Test (summary, equal_faults_that_did_not_happen_share_a_line) {
    summary_has(LOCK("faults = { at('5h', crash(1), crash(2), pause(0)), at('6h', heal()) }"),
                "18000 s, but the workload ended at 8.00 ms (3 faults)\n"
                "  fault 4 in line 2       did not happen: it was planned for 21600 s");
}

Test (summary, a_later_fault_of_a_line_has_its_number) {
    summary_has(LOCK("faults = { at('1ms', pause(1, { lasts = '1ms' }), resume(2)) }"),
                "fault 2 in line 2       did not happen: the node was not paused\n");
}

Test (summary, an_action_that_finds_nothing_to_change_is_named) {
    summary_has(LOCK("faults = { at('1ms', heal()), at('2ms', cut(1, 2)) }"),
                DID_NOT "there was no partition, and no link was cut\n");
    summary_has(LOCK("faults = { at('1ms', slow(1, 0)) }"), DID_NOT "the node was not slow\n");
    summary_has(LOCK("faults = { at('1ms', cut(1, 2), cut(1, 2, { lasts = '1ms' })) }"),
                NTH_DID_NOT(2) "the link was cut already\n");
    cr_assert(
        all_faults_happen(LOCK("faults = { at('1ms', cut(1, 2, { lasts = '1ms' }), "
                               "cut(1, 2), slow(1, '1ms')), at('3ms', heal(), slow(1, 0)) }")));
}

/* `remark` NULL: there is none. */
static void expect_shortened(const char *faults_text, const char *remark)
{
    char *file = g_strdup_printf(
        "return scenario { nodes = 3, run = mutex.coordinator {}, duration = '1s',\n"
        "workload = lock_clients { think = '10ms', hold = '5ms' }, faults = { %s } }",
        faults_text);
    outcome o = perform(file, 1, NULL);
    GString *text = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    cr_expect(remark ? strstr(text->str, remark) != NULL
                     : strstr(text->str, "increase `duration`") == NULL,
              "%s:\n%s", faults_text, text->str);
    g_string_free(text, TRUE);
    outcome_clear(&o);
    g_free(file);
}

Test (summary, a_fault_that_duration_cuts_short_is_named) {
    static const char *const long_faults[] = {
        "at('100ms', pause(1, { lasts = '5s' }))",
        "at('100ms', crash(all(), { lasts = '5s' }))",
        "at('100ms', slow(1, '1ms', { lasts = '5s' }))",
        "at('100ms', disk(1, { full = true, lasts = '5s' }))",
        "at('100ms', cut(1, 2, { lasts = '5s', both = true }))",
        "at('100ms', cut(1, 2, { lasts = '5s', both = true })), at('200ms', mend(2, 1))",
        "at('100ms', cut(1, any(), { lasts = '5s' })), at('200ms', mend(1, 0))",
        "at('100ms', pause(all(), { lasts = '5s' })), at('200ms', resume(2))",
        "at('100ms', partition({ 1 }, { lasts = '5s' }))",
        "at('100ms', set_links({ loss = '1%' }, { lasts = '5s' }))",
        "at('100ms', call(function() act(pause(1, { lasts = '5s' })) end))",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(long_faults); i++) {
        expect_shortened(long_faults[i], "fault in line 2         was cut short: it ended at "
                                         "1.00 s, before `lasts` had passed;");
    }
    expect_shortened("at('100ms', crash(0, { after_sends = 0, lasts = '5s' }))", "was cut short");
    expect_shortened("every('300ms', pause(1, { lasts = '5s' }))", "was cut short");
    expect_shortened("at('100ms', pause(1), crash(0)), at('2s', recover(0)), at('5s', resume(1))",
                     "came early: at 1.00 s instead of 5.00 s");
    expect_shortened("at('100ms', pause(1)), at('5s', resume(1))",
                     "came early: at 1.00 s instead of 5.00 s");
    expect_shortened("at('100ms', crash(1)), every('5s', recover(random_node()))",
                     "came early: at 1.00 s instead of 5.00 s");
    expect_shortened("at('100ms', crash(1, { lasts = '5s' })), at('2s', recover(1))",
                     "it ended at 1.00 s, before `lasts` had passed;");
}

Test (summary, the_end_of_the_workload_can_cut_a_fault_short) {
    summary_has("return scenario { nodes = 3, duration = '40s', run = mutex.coordinator {}, "
                "workload = lock_clients { clients = { 0, 1 }, entries = 10 }, "
                "faults = { at('1ms', partition({ 2 }, { 0, 1 }, { lasts = '30s' })) } }",
                "before `lasts` had passed; the workload had ended");
}

/* The only client needs 440 ms for its entries, and has made 4 of them after 100 ms. */
#define ONE_CLIENT(faults)                                                                         \
    "return scenario { nodes = 3, duration = '1s', run = mutex.coordinator { lease = '50ms', "     \
    "request_timeout = '10ms' }, workload = lock_clients { clients = { 1 }, hold = '10ms', "       \
    "think = '10ms', entries = 20 }, faults = { " faults " } }"

Test (summary, a_fault_that_lasts_until_the_end_of_the_run_is_not_said_to_have_ended) {
    summary_has(ONE_CLIENT("at('1ms', pause(2, { lasts = '5s' }))"),
                "was cut short: the run ended at ");
    summary_has(ONE_CLIENT("at('1ms', partition({ 2 }, { lasts = '5s' }))"),
                "was cut short: the run ended at ");
}

Test (summary, the_rate_includes_an_outage_of_the_client_that_duration_cuts_short) {
    static const char rate[] = "4 completed, 4.000 per second";
    summary_has(ONE_CLIENT("at('100ms', crash(1, { lasts = '900ms' }))"), rate);
    summary_has(ONE_CLIENT("at('100ms', crash(1, { lasts = '901ms' }))"), rate);
    summary_has(ONE_CLIENT("at('100ms', crash(1)), at('2s', recover(1))"), rate);
}

Test (summary, a_measure_keeps_the_digits_that_it_has) {
    summary_has("measure('up', 'share', function() return 0.99996 end) " ONE_CLIENT(""),
                "0.999960");
    summary_has("measure('up', 'large', function() return 999999999999 end) " ONE_CLIENT(""),
                " 999999999999\n");
}

Test (summary, the_rate_excludes_an_outage_after_the_work) {
    summary_has(ONE_CLIENT("at('1ms', crash(2, { lasts = '5s' }))"), "20 completed, 45.");
}

Test (summary, duration_is_the_obstacle_if_the_run_has_outlasted_the_workload) {
    summary_has(ONE_CLIENT("at('100ms', crash(1)), at('2s', recover(1))"),
                "came early: at 1.00 s instead of 2.00 s; increase `duration`");
    summary_has(ONE_CLIENT("at('1ms', crash(2, { lasts = '5s' })), at('2s', crash(0))"),
                "it was planned for 2.00 s, but `duration` is 1.00 s");
    summary_has(ONE_CLIENT("at('1ms', crash(2, { lasts = '5s' })), at('1001ms', crash(0))"),
                "it was planned for 1.001 s, but `duration` is 1.000 s");
}

Test (summary, a_fault_that_had_its_time_or_was_repaired_is_not_cut_short) {
    expect_shortened("at('100ms', pause(1, { lasts = '900ms' }))", NULL);
    expect_shortened("at('100ms', pause(1))", NULL);
    expect_shortened("at('100ms', pause(1, { lasts = '5s' })), at('200ms', resume(1))", NULL);
    expect_shortened("at('100ms', cut(1, 2, { lasts = '5s' })), at('200ms', heal())", NULL);
    expect_shortened("at(0, slow(1, '1ms', { lasts = '5s' })), at('1ms', slow(1, '2ms'))", NULL);
    expect_shortened("at(0, cut(1, any(), { lasts = '5s' }), mend(1, 0), mend(1, 2))", NULL);
    expect_shortened("every('300ms', pause(1, { lasts = '200ms' }))", NULL);
    expect_shortened("at('5s', resume(1), crash(1))", NULL);
    expect_shortened("at('950ms', crash(1)), every('300ms', recover(1))", NULL);
}

#define LINE_WITH_CUT(mends)                                                                       \
    "return scenario { nodes = 4, topology = line(), routing = 'shortest', duration = '300ms', "   \
    "settle = '1s', run = mutex.ricart_agrawala { request_timeout = '50ms' }, "                    \
    "workload = lock_clients { think = '10ms', hold = '2ms' }, "                                   \
    "faults = { at('50ms', cut(1, any())), at('100ms', " mends ") } }"

Test (summary, the_links_that_a_mend_leaves_out_are_no_new_fault) {
    summary_has(LINE_WITH_CUT("mend(1, 0)"), "faults without recovery 1\n");
    summary_has(LINE_WITH_CUT("mend(1, 0)"), "links were cut at 50.0 ms; the link from node 1");
}

Test (summary, elect_reaches_an_election_below_another_algorithm) {
    summary_has("return scenario { nodes = 3, run = memory.replicated { log = log.raft {} }, "
                "workload = programs { [1] = { write(0, 7) } }, settle = '50ms', "
                "faults = { at(0, elect(0)) } }",
                "time of a write          7.00 ms");
}

Test (summary, the_question_ends_with_its_line_whatever_the_line_ends_are) {
    summary_has("-- Why?\r" LOCK("") "\r", "\n  Why?\n");
}

Test (summary, a_repeated_fault_happens_if_one_repetition_does) {
    cr_assert(all_faults_happen(
        LOCK("faults = { every('500us', pause(role('holding'), { lasts = '1ms' })) }")));
    cr_assert(all_faults_happen(LOCK("faults = { at('1ms', crash(1, { lasts = '1ms' })),\n"
                                     "at('1500us', crash(1, { lasts = '5ms' })) }")));
}

/* Only the nodes below `answering` answer. */
#define IDS(answering)                                                                             \
    "local a = algorithm { name = 'a', promises = { 'unique_ids' }, requests = { GENERATE = {} "   \
    "},\n"                                                                                         \
    "indications = { GENERATE_OK = { value = 0 } }, answers = { GENERATE = 'GENERATE_OK' },\n"     \
    "on_request = { GENERATE = function(me)\n"                                                     \
    "if me.id < " answering " then me:indicate('GENERATE_OK', { value = me.id }) end end } }\n"    \
    "return scenario { nodes = 3, run = a {}, workload = request_clients { requests = 1 } }"

Test (summary, clients_that_never_get_an_answer_are_named) {
    summary_has(IDS("2"), "node 2 has been waiting for an answer to GENERATE since 0");
    summary_has(IDS("0"), "; 2 more requests have no");
    summary_has(IDS("0"), "unique_ids");
    summary_has(IDS("3"), "every_request_answered  holds         as expected");
}

Test (summary, gdb_is_not_suggested_for_an_algorithm_in_lua) {
    outcome o =
        perform("local a = algorithm { name = 'a', on_boot = function(me) me:check(false) end }\n"
                "return scenario { nodes = 1, run = a {}, duration = '1s' }",
                1, NULL);
    GString *text = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    expect_part(text, "the assertion");
    cr_expect_null(strstr(text->str, "gdb"), "%s", text->str);
    g_string_free(text, TRUE);
    outcome_clear(&o);
}

Test (summary, a_small_value_of_a_metric_of_the_scenario_keeps_its_digits) {
    summary_has("measure('rare', 'a share', function() return 0.000123 end) " LOCK(""),
                " 0.000123\n");
    summary_has("return scenario { nodes = 3, run = mutex.coordinator {}, "
                "workload = lock_clients { think = '35min', entries = 10 } }",
                " 0.0014 per second");
    summary_has("measure('often', 'a share', function() return 0.25 end) " LOCK(""), " 0.250\n");
}

Test (summary, the_table_of_times_cuts_no_letter_from_a_long_name) {
    summary_has("measure('time_until_all_are_told', 'x', function() return 5 * ms end) " LOCK(""),
                "time until all are told ");
}

Test (summary, a_violation_that_nobody_expects_is_explained) {
    summary_has(
        "local a = algorithm { name = 'a', provides = 'mutex', on_request = {\n"
        "ACQUIRE = function(me) me:indicate('GRANTED') end, RELEASE = function(me) end } }\n"
        "return scenario { nodes = 3, run = a {}, workload = lock_clients { hold = '2ms',\n"
        "entries = 2 } }",
        "exit status 0           a violation is an error only if the property is expected");
}

Test (summary, does_not_advise_a_promise_for_a_component_below_another_one) {
    summary_has(
        "local m = algorithm { name = 'm', provides = 'memory', promises = { 'linearizable' },\n"
        "on_request = { WRITE = function() end,\n"
        "READ = function(me) me:indicate('READ_DONE', { value = 5 }) end } }\n"
        "local function skip() end\n"
        "local a = algorithm { name = 'a', uses = { 'memory' }, requests = { GO = {} },\n"
        "on_request = { GO = function(me) me:request('memory', 'READ', {}) end },\n"
        "on_indication = { READ_DONE = skip, WRITE_DONE = skip, WRITE_UNCERTAIN = skip } }\n"
        "return scenario { nodes = 1, run = a { memory = m {} }, duration = '1s',\n"
        "faults = { at('1ms', request(0, 'GO')) } }",
        "of the scenario; the promises of a component below");
}

#define SERVER                                                                                     \
    "local s = algorithm { name = 's', provides = 'web', requests = { GET = {} },\n"               \
    "indications = { PAGE = {} }, answers = { GET = 'PAGE' }, messages = { ASK = '?', SAY = '!' "  \
    "},\n"                                                                                         \
    "on_request = { GET = function(me) me:send(0, 'ASK') end }, on_message = {\n"                  \
    "ASK = function(me, m) me:send(m.from, 'SAY') end, SAY = function(me) me:indicate('PAGE') "    \
    "end } }\n"

static char *summary_of(const char *source)
{
    outcome o = perform(source, 1, NULL);
    GString *text = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    outcome_clear(&o);
    return g_string_free(text, FALSE);
}

Test (summary, a_change_says_that_it_has_skipped_messages) {
    char *text =
        summary_of("local function layer(name, below, owner) return algorithm { name = name,\n"
                   "  provides = name, uses = below, messages = { ACK = { owner = owner } },\n"
                   "  on_boot = function(me) if below then me:send(1, 'ACK') end end,\n"
                   "  on_message = { ACK = function() end } } end\n"
                   "return scenario { nodes = 2, duration = '1s',\n"
                   "  run = layer('top', { 'low' }, nobody) { low = layer('low', nil, 0) {} },\n"
                   "  faults = { change('ACK', nth(1), { owner = 7 }) } }");
    cr_expect(strstr(text, "it counts only messages whose fields can hold its values"), "%s", text);
    g_free(text);
}

#define LOCK_SCENARIO(more)                                                                        \
    "return scenario { nodes = 3, run = mutex.lamport {}, duration = '1s', "                       \
    "workload = lock_clients { think = '3ms', hold = '2ms', entries = 5 }, " more " }"

Test (summary, of_the_assumptions_only_those_that_the_run_has_broken_are_named) {
    static const struct {
        const char *scenario, *assumption;
    } cases[] = {
        {LOCK_SCENARIO("links = { latency = '1ms' }, faults = { at('15ms', crash(0)) }"),
         "lamport assumes that    no node crashes; node 0 crashed at 15.0 ms\n"},
        {LOCK_SCENARIO("links = { latency = '1ms' }, faults = { drop('ACK', nth(1)) }"),
         "lamport assumes that    every message arrives; ACK from node 1 to node 0 was lost at "},
        {LOCK_SCENARIO("links = { latency = exponential('3ms') }"),
         "lamport assumes that    messages from one node to another arrive in the order of"},
        {"return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '3ms', "
         "alive_timeout = '20ms' }, duration = '1s', links = { latency = '1ms' }, workload = "
         "lock_clients { clients = { 1, 2 }, think = '3ms', hold = '9ms', entries = 5 }, "
         "faults = { when('GRANT', nth(1), pause(receiver(), { lasts = '100ms' })) } }",
         "coordinator assumes that a message and its answer take less time than the timeouts; "
         "possible\n                          cause: node"},
        {"return scenario { nodes = 2, run = mutex.suzuki_kasami { regenerate = '300ms' }, "
         "links = { latency = '300ms' }, workload = lock_clients { clients = { 1 }, entries = 1 } "
         "}",
         "suzuki_kasami assumes that a message and its answer take less time than the timeouts; "
         "the"},
        {"return scenario { nodes = 3, run = mutex.ricart_agrawala {}, workload = lock_clients { "
         "hold = '5ms', entries = 2 }, faults = { duplicate('REPLY', nth(1, 20)) } }",
         "ricart_agrawala assumes that no message arrives twice; REPLY from node 1 to node 0 was"},
        {"return scenario { nodes = 3, run = election.bully { timeout = '5s' }, duration = '1s', "
         "links = { latency = '1ms' }, faults = { at('1ms', crash(2)) } }",
         NULL},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = summary_of(cases[i].scenario);
        const char *first = strstr(text, " assumes that");
        cr_expect(cases[i].assumption ? strstr(text, cases[i].assumption) != NULL : first == NULL,
                  "case %zu:\n%s", i, text);
        cr_expect(first == NULL || strstr(first + 1, " assumes that") == NULL, "case %zu:\n%s", i,
                  text);
        g_free(text);
    }
}

#define SOCKETS(keys) "channel.socket { " keys " transport = transport.sliding_window {} }"
#define SOCKET(type) "local s = p:socket('internet', '" type "') "
#define PROCESSES(nodes, module, first, second)                                                    \
    "return scenario { nodes = " nodes ", resources = 2, run = " module ", processes = {\n"        \
    "process(0, { name = 'ann' }, function(p) " first " end),\n"                                   \
    "process(" nodes " - 1, { name = 'bob' }, function(p) " second " end) } }"

#define WAVE(boot, faults)                                                                         \
    "local a = algorithm { name = 'a', requests = { START = {} }, messages = { M = {} },\n"        \
    "  on_request = { START = function() end }, on_message = { M = function() end },\n"            \
    "  on_boot = function(me) " boot " end }\n"                                                    \
    "property('fine', 'all is fine', function() end)\n"                                            \
    "return scenario { nodes = 2, run = a {}, duration = '1s', faults = { " faults " } }"

Test (summary, says_that_properties_hold_without_any_request) {
    static const struct {
        const char *scenario, *name; /* NULL: there is no remark */
    } cases[] = {
        {"return scenario { nodes = 2, run = mutex.token_ring {}, duration = '10ms' }",
         "token_ring"},
        {"return scenario { nodes = 2, run = memory.write_update {}, duration = '1s' }",
         "write_update"},
        {PROCESSES("2", "mutex.lamport {}", "p:sleep('1ms')", ""), "lamport"},
        {PROCESSES("2", "mutex.lamport {}", "p:lock(0) p:unlock(0)", ""), NULL},
        {WAVE("", ""), "a"},
        {WAVE("", "at('1ms', request(0, 'START'))"), NULL},
        {WAVE("me:broadcast('M')", ""), NULL},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = summary_of(cases[i].scenario);
        char *words =
            g_strdup_printf("no requests             %s", cases[i].name ? cases[i].name : "");
        cr_expect_eq(strstr(text, words) != NULL, cases[i].name != NULL, "case %zu:\n%s", i, text);
        g_free(words);
        g_free(text);
    }
}

static void expect_line(const char *run, const char *more, const char *words, bool is_expected)
{
    char *source = g_strdup_printf(
        "local function service(name, ...)\n"
        "  local a = { name = name, provides = name, requests = {}, indications = {},\n"
        "    answers = {}, on_request = {} }\n"
        "  for _, op in ipairs { ... } do\n"
        "    a.requests[op], a.indications[op .. '_OK'] = { value = 0 }, { value = 0 }\n"
        "    a.answers[op] = op .. '_OK'\n"
        "    a.on_request[op] = function(me, m) me:indicate(op .. '_OK', m) end\n"
        "  end\n"
        "  return algorithm(a) {} end\n"
        "return scenario { nodes = 2, run = %s, %s }",
        run, more);
    char *text = summary_of(source);
    cr_expect_eq(strstr(text, words) != NULL, is_expected, "%s:\n%s", run, text);
    g_free(text);
    g_free(source);
}

#define ONE_REQUEST "workload = request_clients { requests = 1 }"

Test (summary, the_line_no_requests_does_not_depend_on_the_order_of_run) {
    const char *ping = "no requests             b has not";
    expect_line("{ service('a', 'ECHO'), service('b', 'PING') }", ONE_REQUEST, ping, true);
    expect_line("{ service('b', 'PING'), service('a', 'ECHO') }", ONE_REQUEST, ping, true);
    const char *run = "{ mutex.lamport {}, memory.write_update {} }";
    expect_line(run, "duration = '1s'", "no requests             lamport", true);
    expect_line(run, "duration = '1s'", "no requests             write_update", true);
    expect_line(run, "duration = '1s'", "for example workload = lock_clients", true);
}

Test (summary, names_the_requests_that_request_clients_do_not_send) {
    expect_line("service('a', 'WRITE', 'ADD', 'ECHO')", ONE_REQUEST,
                "request_clients send ECHO to a, but never ADD or WRITE", true);
    expect_line("service('a', 'ADD', 'PING')", ONE_REQUEST, "not sent", false);
}

Test (summary, names_a_message_that_is_never_accepted) {
    char *text = summary_of(
        "local a = algorithm { name = 'shy', provides = 'mutex', messages = { ASK = {} },\n"
        "  promises = { 'every_request_granted' }, accepts = { ASK = function() return false end "
        "},\n"
        "  on_request = { ACQUIRE = function(me) me:send(1, 'ASK') end, RELEASE = function() end "
        "},\n"
        "  on_message = { ASK = function(me, m) end } }\n"
        "return scenario { nodes = 2, run = a {},\n"
        "  workload = lock_clients { clients = { 0 }, entries = 1 } }");
    cr_expect(strstr(text, "not accepted            the ASK from node 0 (record"), "%s", text);
    g_free(text);
}

Test (summary, a_message_that_waits_for_accepts_is_not_in_flight) {
    char *text = summary_of(
        "local a = algorithm { name = 'shy', provides = 'mutex', messages = { ASK = {} },\n"
        "  promises = { 'every_request_granted' }, accepts = { ASK = function() end },\n"
        "  on_request = { ACQUIRE = function(me) me:send(1, 'ASK') end, RELEASE = print },\n"
        "  on_message = { ASK = function(me, m) end } }\n"
        "return scenario { nodes = 2, run = a {},\n"
        "  workload = lock_clients { clients = { 0 }, entries = 1 } }");
    cr_expect(!strstr(text, "flight") && strstr(text, "nothing"), "%s", text);
    g_free(text);
}

/* Records of locks contain the number of a process in the scenario, not its index on the node. */
Test (summary, names_the_processes_of_a_deadlock) {
    char *text = summary_of(
        "local function lock(a, b)\n"
        "  return function(p) p:lock(a) p:sleep('5ms') p:lock(b) end\n"
        "end\n"
        "return scenario { nodes = 2, resources = 3, run = mutex.coordinator {}, processes = {\n"
        "  process(0, { name = 'ann' }, lock(0, 1)), process(1, { name = 'bob' }, lock(1, 2)),\n"
        "  process(1, { name = 'carl' }, lock(2, 0)) } }");
    g_strdelimit(text, "\n ", ' ');
    GRegex *blanks = g_regex_new(" +", 0, 0, NULL);
    char *line = g_regex_replace_literal(blanks, text, -1, 0, " ", 0, NULL);
    cr_expect(strstr(line,
                     "ann holds resource 0 and waits for resource 1; bob holds resource 1 and "
                     "waits for resource 2; carl holds resource 2 and waits for resource 0"),
              "%s", line);
    g_regex_unref(blanks);
    g_free(line);
    g_free(text);
}

Test (summary, names_what_processes_have_probably_done_by_mistake) {
    static const struct {
        const char *scenario, *expected, *missing;
    } cases[] = {
        {PROCESSES("2", "channel.mailbox {}", "answer = p:receive() p:note(answer)",
                   "p:send(0, 'hello')"),
         "  ann (line 2): all processes share the variable answer; write `local answer`\n", NULL},
        {PROCESSES("1", "channel.shared_memory {}", "local m = p:mutex('m') p:unlock(m)", ""),
         "  ann (line 2): p:unlock(mutex m) failed with EPERM\n", NULL},
        {PROCESSES("1", "channel.shared_memory {}", "p:write(p:attach('s', 'rw'), 64, 1)", ""),
         "  ann (line 2): p:write(segment s) failed with EFAULT: it has no word 64\n", NULL},
        {PROCESSES("1", "channel.shared_memory {}",
                   "local s = p:attach('s', 'rw') p:write(s, 0, -1) p:read(s, 0)", ""),
         "every_process_ends      holds", "failed"},
        {PROCESSES("2", "channel.mailbox {}, links = { loss = '100%' }", "p:receive()",
                   "p:send(0, 'hello')"),
         "the MAIL from node 1 to node 0 was lost at", "p:serve()"},
        {PROCESSES("2", "channel.mailbox {}, links = { corrupt = '100%' }", "p:receive()",
                   "p:send(0, 'hello')"),
         "because it was\n      corrupt", NULL},
        {PROCESSES("2", SOCKETS(""), SOCKET("datagram") "p:bind(s, 9) p:sleep('1s')",
                   SOCKET("datagram") "for _ = 1, 2 do p:send_to(s, 0, 9, ('x'):rep(5000)) end"),
         "the `buffer` of a socket is full: a datagram from node 1 is lost", NULL},
        {PROCESSES("2", SOCKETS("sockets = 2,"),
                   SOCKET("stream") "p:bind(s, 9) p:listen(s, 8) p:sleep('1s')",
                   "for _ = 1, 2 do " SOCKET("stream") "p:connect(s, 0, 9) end"),
         "all `sockets` are in use, so a connection from node 1 is refused", NULL},
        {PROCESSES("2", SOCKETS("") ", links = { loss = '100%' }", "",
                   SOCKET("stream") "p:connect(s, 0, 9)"),
         "node 0 does not answer after all `tries`", NULL},
        {PROCESSES("2", "channel.shared_memory {}", "p:wait(p:semaphore('s', 0))",
                   "p:post(p:semaphore('s', 0))"),
         "waits for semaphore s of node 0 (node 1 has another one)", NULL},
        {PROCESSES("1", "mutex.coordinator {}", "p:lock(0) p:sleep('5ms') p:lock(1)",
                   "p:lock(1) p:sleep('5ms') p:lock(0)"),
         "every_request_granted   violated", NULL},
        {PROCESSES("1", "mutex.coordinator {}", "p:lock(0)", "p:sleep('1ms') p:lock(0)"),
         "waits for resource 0, which ann held when it ended", NULL},
        {PROCESSES("1", SOCKETS(""), SOCKET("stream") "p:accept(s)", ""),
         "EINVAL: the socket does not listen; p:listen()", NULL},
        {PROCESSES("1", SOCKETS(""),
                   SOCKET("stream") "p:listen(s) p:shutdown(s, 'both') p:accept(s)", ""),
         "p:shutdown()", NULL},
        {PROCESSES("1", SOCKETS(""), SOCKET("stream") "p:listen(s) p:read(s)", ""),
         "failed with ENOTCONN: the socket has no connection", NULL},
        {PROCESSES("1", SOCKETS(""), "p:read(p:socket('unix', 'stream'))", ""),
         "failed with EINVAL: the socket has no connection", NULL},
        {PROCESSES("1", SOCKETS(""), SOCKET("datagram") "p:write(s, 'x')", ""),
         "failed with EDESTADDRREQ: a datagram needs an address", NULL},
        {PROCESSES("1", SOCKETS(""), SOCKET("datagram") "p:listen(s)", ""),
         "failed with EOPNOTSUPP", NULL},
        {PROCESSES("1", SOCKETS(""), "p:listen(p:socket('unix', 'stream'))", ""),
         "failed with EINVAL", NULL},
        {PROCESSES("1", "channel.shared_memory {}", "p:unlink('file')", ""), "channel.pipe", NULL},
        {PROCESSES("1", "{ channel.shared_memory {}, channel.pipe {} }",
                   "p:attach('f', 'rw', { file = true }) p:unlink('f') p:read((p:pipe()))", ""),
         "ENOENT: it removes the name of a socket or a pipe", NULL},
        {PROCESSES("1", "{ channel.shared_memory {}, channel.pipe {} }",
                   "p:attach('f', 'rw', { file = true }) p:unlink('g') p:read((p:pipe()))", ""),
         "failed with ENOENT", "it removes"},
        {PROCESSES("1", "channel.pipe {}, faults = { at(0, crash(0)) }", "p:pipe()", ""),
         "pipe has not received any request", NULL},
        {PROCESSES("1", "channel.pipe {}", "p:pipe()", ""), "holds", "no requests"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = summary_of(cases[i].scenario);
        cr_expect(strstr(text, cases[i].expected), "case %zu:\n%s", i, text);
        cr_expect(!cases[i].missing || !strstr(text, cases[i].missing), "case %zu:\n%s", i, text);
        g_free(text);
    }
}

Test (summary, names_a_global_variable_that_the_file_changes_after_process) {
    static const struct {
        const char *before, *in_loop;
        bool has_remark;
    } cases[] = {
        {"", "x = i", true},
        {"", "x = { i }", true},
        {"", "local x = i", false},
        {"", "x = 5 unread = i", false},
        {"x = 1 x = 2", "", false},
        {"x = {}", "x[i] = i", false},
        {"x = 1 all[3] = process(0, function(p) end) x = 2", "", false},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *file = g_strdup_printf(
            "local all = {} %s for i = 1, 2 do %s\n"
            "all[i] = process(0, function(p) p:note(type(x)) end) end\n"
            "return scenario { nodes = 1, run = channel.mailbox {}, processes = all }",
            cases[i].before, cases[i].in_loop);
        char *text = summary_of(file);
        const bool has = strstr(text, "p1 (line 2): the file assigns the global variable x again");
        cr_expect_eq(has, cases[i].has_remark, "case %zu:\n%s", i, text);
        g_free(text);
        g_free(file);
    }
}

#define WITH_CHILD(first, second)                                                                  \
    PROCESSES("1", "channel.mailbox {}", "local child = p:fork(function(c) end) " first, second)

Test (summary, names_a_process_that_was_not_found) {
    summary_has(WITH_CHILD("p:fork(function(c) c:wait(child) end)", ""),
                "ann.2 (line 2): p:wait(ann.1) failed with ECHILD: a process can only wait");
    summary_has(WITH_CHILD("p:wait() while not p:wait(child) do end", ""),
                "p:wait(ann.1) failed with ECHILD: an earlier p:wait()");
    summary_has(WITH_CHILD("p:wait() while not p:wait() do end", ""),
                "p:wait() failed with ECHILD: no child is left");
    summary_has(WITH_CHILD("p:wait() while not p:kill(child) do end", ""),
                "p:kill(ann.1) failed with ESRCH");
}

Test (summary, is_silent_if_a_correct_program_finds_no_child) {
    static const char *const files[] =
        {WITH_CHILD("while p:wait() do end", "p:receive()"),
         WITH_CHILD("p:serve() while true do p:wait() p:sleep('1s') end", "p:receive()"),
         WITH_CHILD("p:wait() p:wait(child) p:kill(child)", "")};
    for (size_t i = 0; i < G_N_ELEMENTS(files); i++) {
        char *text = summary_of(files[i]);
        cr_expect_null(strstr(text, "failed"), "%s", text);
        g_free(text);
    }
}

Test (summary, a_failed_call_does_not_hide_an_earlier_one) {
    summary_has(
        PROCESSES("1", "channel.shared_memory {}",
                  "for _ = 1, 2 do p:unlock(p:mutex('m')) p:write(p:attach('s', 'r'), 0, 1) end",
                  ""),
        "  ann (line 2): p:unlock(mutex m) failed with EPERM\n"
        "  ann (line 2): p:write(segment s) failed with EACCES\n\n");
}

Test (summary, a_child_does_not_hide_the_failed_call_of_an_earlier_child) {
    summary_has(PROCESSES("1", "channel.shared_memory {}, children = 1",
                          "p:fork(function(c) c:unlock(c:mutex('m')) end) p:wait() "
                          "p:fork(function(c) end) p:wait()",
                          ""),
                "p:unlock(mutex m) failed with EPERM\n");
}

Test (summary, the_response_time_of_a_service_is_measured) {
    summary_has(SERVER
                "return scenario { nodes = 2, run = s {}, links = { latency = '3ms' },\n"
                "duration = '1s', faults = { every('1ms', request(1, 'GET'), { times = 20 }) } }",
                "  response time            6.00 ms   6.00 ms");
}

/* The summary, and then the JSON object. */
static GString *both_forms(const char *scenario_text)
{
    outcome o = perform(scenario_text, 1, NULL);
    GString *text = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    result_append_json(o.scenario, o.result, text);
    outcome_clear(&o);
    return text;
}

/* Three texts arrive at a mailbox with room for one, after this many notes of a process. */
#define FULL_MAILBOX(notes)                                                                        \
    "return scenario { nodes = 2, run = channel.mailbox { mails = 1 }, "                           \
    "faults = { at(0, disk(0, { full = true })) }, processes = { "                                 \
    "process(1, function(p) for i = 1, " notes " do p:note(i) end "                                \
    "for _ = 1, 3 do p:send(0, 'x') end p:sleep('1s') end) } }"

Test (summary, other_notes_do_not_displace_the_warning_of_a_channel) {
    GString *text = both_forms(FULL_MAILBOX("2000"));
    expect_part(text, "  warning                 at node 0, the mailbox is full: a text from");
    expect_part(text, "node 1 is lost (2 such notes in all)\"");
    cr_expect_null(strstr(text->str, "at node 0, the disk"));
    g_string_free(text, TRUE);
}

Test (summary, a_warning_that_is_among_the_notes_is_not_printed_again) {
    GString *text = both_forms(FULL_MAILBOX("2"));
    expect_part(text, "\"kind\":\"channel_warning\"");
    cr_expect_null(strstr(text->str, "  warning  "));
    g_string_free(text, TRUE);
}

Test (summary, does_not_advise_a_request_if_the_faults_have_one) {
    GString *text =
        both_forms("local a = algorithm { name = 'a', requests = { GO = {} }, on_request = { GO = "
                   "function() end } } property('fine', 'nothing', function() end) "
                   "return scenario { nodes = 1, run = a {}, duration = '1s', "
                   "faults = { at(0, crash(0)), at('1ms', request(0, 'GO')) } }");
    expect_part(text, "a has not received any request");
    cr_expect_null(strstr(text->str, "add a workload"));
    g_string_free(text, TRUE);
}

Test (summary, names_a_slow_disk_for_which_no_settle_is_enough) {
    summary_has("return scenario { nodes = 3, run = memory.replicated { log = log.raft {} }, "
                "duration = '3s', settle = '10s', workload = memory_clients { think = '20ms' }, "
                "faults = { at('1s', disk(all(), { slow = '400ms' })) } }",
                "raft assumes that");
}

Test (summary, a_late_answer_from_before_a_crash_frees_no_tag) {
    summary_has(
        "local m = algorithm { name = 'm', provides = 'memory', messages = { "
        "R = { object = 0, tag = 0, value = 0 }, W = { object = 0, tag = 0, value = 0 } }, "
        "on_request = { READ = function(me, m) me:send(0, 'R', m) end, "
        "WRITE = function(me, m) me:send(0, 'W', m) end }, on_message = { "
        "R = function(me, m) if me.id == 0 then me:send(1, 'R', m) "
        "else me:indicate('READ_DONE', m) end end, "
        "W = function(me, m) if me.id == 0 then me:send(1, 'W', m) "
        "else me:indicate('WRITE_DONE', m) end end } } "
        "return scenario { nodes = 2, run = m {}, links = { latency = '5ms' }, duration = '1s', "
        "faults = { at('1ms', request(1, 'READ')), at('2ms', crash(1, { lasts = '1ms' })), "
        "at('9ms', request(1, 'WRITE', { value = 1 })), "
        "at('12ms', request(1, 'WRITE', { value = 2 })) } }",
        "0 reads and 2 writes");
}

Test (summary, an_incoherent_history_is_not_sequentially_consistent_however_long_the_search) {
    summary_has("local all = {} for i = 0, 3 do all[i + 1] = process(i, function(p) "
                "for _ = 1, 100 do p:sleep(exponential('1ms')) "
                "if p:random(3) == 1 then p:write(p:random(3) - 1, p:random(2) - 1) "
                "else p:read(p:random(3) - 1) end end end) end "
                "return scenario { nodes = 4, objects = 3, run = memory.write_update {}, "
                "links = { latency = exponential('1ms'), fifo = true }, processes = all }",
                "sequentially_consistent violated");
}

Test (summary, a_drift_that_has_only_just_begun_is_no_possible_cause) {
    GString *text = both_forms(
        "local function user(node, wait, hold) return process(node, function(p) p:sleep(wait) "
        "p:lock(0) p:sleep(hold) p:unlock(0) end) end "
        "return scenario { nodes = 3, run = mutex.coordinator { lease = '100ms', "
        "request_timeout = '5ms' }, processes = { user(1, 0, '1s'), user(2, '3ms', '50ms') }, "
        "faults = { at(0, set_drift(0, '30%')), at('89ms', set_drift(1, '-40%')), "
        "at('2500us', partition({ 1 }, { 0, 2 }, { lasts = '500ms' })) } }");
    expect_part(text, "the fast clock of node 0 shortens");
    cr_expect_null(strstr(text->str, "the slow clock"));
    g_string_free(text, TRUE);
}

Test (summary, explains_exit_status_0_only_if_the_run_has_it) {
    GString *text = both_forms(
        "return scenario { nodes = 3, events = 300, workload = lock_clients { entries = 1000 }, "
        "run = algorithm { name = 'a', provides = 'mutex', on_request = { "
        "ACQUIRE = function(me) me:indicate('GRANTED') end, RELEASE = function() end } } {} }");
    expect_part(text, "\"verdict\":\"violated\"");
    expect_part(text, "\"exit_status\":3");
    cr_expect_null(strstr(text->str, "exit status 0"));
    g_string_free(text, TRUE);
}

Test (summary, counts_notes_that_are_left_out_and_explains_lost_copies) {
    GString *text = both_forms(
        "return scenario { nodes = 2, links = { duplicate = '100%' }, run = channel.mailbox {}, "
        "faults = { at(0, crash(1)) }, processes = { process(0, function(p) p:send(1, 'x') "
        "for i = 1, 1005 do p:note(i) p:sleep('1ms') end end) } }");
    expect_part(text, "\"notes_left_out\":5,");
    expect_part(text, "MAIL 1; lost 2");
    expect_part(text, "each lost copy counts as lost");
    g_string_free(text, TRUE);
}

#define ON_BOOT(body)                                                                              \
    "return scenario { nodes = 1, duration = '1s', run = algorithm { name = 'a', "                 \
    "on_boot = function(me) " body " end } {} }"

Test (summary, json_has_the_notes_of_components_without_processes) {
    GString *text = both_forms(ON_BOOT("for i = 1, 1002 do me:note('hello ' .. i) end"));
    expect_part(text, "\"hello 1000\"");
    expect_part(text, "\"notes_left_out\":2,");
    cr_expect_null(strstr(text->str, "more notes"));
    g_string_free(text, TRUE);
}

Test (summary, a_text_that_is_cut_ends_with_a_mark_after_a_whole_character) {
    GString *text = both_forms(ON_BOOT(
        "me:note(('x'):rep(249) .. 'a') me:note(('x'):rep(249) .. 'bc') "
        "me:note(('x'):rep(248) .. 'c\\u{e4}') me:check(false, ('x'):rep(162) .. 'd\\u{e4}efg')"));
    expect_part(text, "xa\"");
    expect_part(text, "xb...\"");
    expect_part(text, "xc...\"");
    expect_part(text, "xd...`");
    g_string_free(text, TRUE);
}

Test (summary, says_that_verdicts_of_dasim_do_not_cover_the_epilogue) {
    summary_has("property('quiet', 'nothing', function() end)\n"
                "return scenario { nodes = 3, run = mutex.token_ring {}, duration = '50ms', "
                "workload = lock_clients { entries = 1 } }",
                "the properties and metrics of dasim end at ");
}

Test (summary, says_that_counts_do_not_cover_the_epilogue) {
    summary_has("measure('one', 'a number', function() return 1 end)\n"
                "local function tick(me) me:send(1 - me.id, 'M') me:arm('t', '10ms') end\n"
                "local a = algorithm { name = 'a', messages = { M = {} }, on_boot = tick,\n"
                "  on_message = { M = function() end }, on_timer = { t = tick } }\n"
                "return scenario { nodes = 2, run = a {}, duration = '1s' }",
                "the properties and metrics of dasim end at 1.00 s");
}

#define ELECTION_AT(time)                                                                          \
    "return scenario { nodes = 3, duration = '1s', links = { latency = '40ms' }, "                 \
    "run = election.bully { announce_every = '100ms' }, faults = { "                               \
    "at('" time "', crash(2), elect(0)) } }"

Test (summary, says_from_when_messages_are_not_counted) {
    summary_has(ELECTION_AT("100ms"), "messages after the end of `duration`");
    summary_has(ELECTION_AT("950ms"), "after 1.13 s, when the measured time ended");
}

Test (summary, messages_with_the_same_name_show_their_component) {
    summary_has("local function make(name, own) return algorithm {\n"
                "  name = name, provides = name, messages = { M = 'm', [own] = 'own' },\n"
                "  on_boot = function(me) me:broadcast('M') me:broadcast(own) end,\n"
                "  on_message = { M = function() end, [own] = function() end } } {} end\n"
                "return scenario { nodes = 2, duration = '1s',\n"
                "  run = { make('a', 'A'), make('b', 'B') } }",
                "A 2, a:M 2, B 2, b:M 2");
}

#define COMMIT(more)                                                                               \
    "algorithm { name = 'a', provides = 'commit', requests = { BEGIN = {} }, " more                \
    "indications = { DECIDED = { commit = false } }, on_request = { BEGIN = function() end } } {}"
#define RUN_OF(stack) "return scenario { nodes = 2, duration = '1s', run = " stack " }"

Test (summary, a_promise_of_answers_is_not_dropped_without_request_clients) {
#define ANSWERING COMMIT("promises = { 'every_request_answered' }, ")
    summary_has(RUN_OF(ANSWERING), "every_request_answered  inconclusive  expected to hold");
    summary_has(RUN_OF("algorithm { name = 'top', provides = 't', uses = { 'commit' }, "
                       "on_indication = { DECIDED = function() end } } "
                       "{ commit = " ANSWERING " }"),
                "every_request_answered of a, which is below another component");
}

Test (summary, a_run_without_verdicts_names_the_properties_that_fit) {
    summary_has(RUN_OF(COMMIT("")), "no property checked     `promises` or `expect` can name "
                                    "agreement, termination,");
    outcome o = perform(RUN_OF(COMMIT("promises = { 'agreement' }, ")), 1, NULL);
    cr_expect_null(strstr(o.result->remarks, "no_property"));
    outcome_clear(&o);
}

static void only_first_has(const char *const *texts, size_t count, const char *words)
{
    for (size_t i = 0; i < count; i++) {
        outcome o = perform(texts[i], 1, NULL);
        GString *text = g_string_new(NULL);
        summary_append(o.scenario, o.result, false, text);
        cr_expect_eq(strstr(text->str, words) != NULL, i == 0, "%s", text->str);
        g_string_free(text, TRUE);
        outcome_clear(&o);
    }
}

#define GRANTS_ALL(keys)                                                                           \
    "return scenario { nodes = 2, workload = lock_clients { entries = 2, think = '1ms', " keys     \
    " }, run = algorithm { name = 'a', provides = 'mutex', on_request = { RELEASE = function() "   \
    "end, ACQUIRE = function(me) me:indicate('GRANTED') end } } {} }"

Test (summary, says_that_clients_that_never_compete_hardly_test_a_lock) {
    static const char words[] = "no client has waited for the release of another one";
    static const char *const texts[] =
        {GRANTS_ALL("clients = { 1 }, hold = '1ms'"), GRANTS_ALL("hold = '1ms'"),
         "local function pass(me) me:send(1 - me.id, 'TOKEN') end "
         "return scenario { nodes = 2, workload = lock_clients { entries = 1, hold = '9ms' }, "
         "run = algorithm { name = 'a', provides = 'mutex', messages = { TOKEN = {} }, "
         "on_request = { RELEASE = function(me) if me.id == 0 then pass(me) end end, "
         "ACQUIRE = function(me) if me.id == 0 then me:indicate('GRANTED') end end }, "
         "on_message = { TOKEN = function(me) me:indicate('GRANTED') end } } {} }"};
    only_first_has(texts, G_N_ELEMENTS(texts), words);
}

Test (summary, says_that_clients_without_hold_hardly_test_a_lock) {
    static const char words[] = "no client has held a resource for any time";
    static const char *const texts[] = {GRANTS_ALL("clients = { 1 }"),
                                        GRANTS_ALL("clients = { 1 }, hold = '1ms'")};
    only_first_has(texts, G_N_ELEMENTS(texts), words);
}

#define LOCAL_REGISTER(nodes, keys)                                                                \
    "return scenario { nodes = " nodes                                                             \
    ", workload = request_clients { requests = 9, think = '1ms', " keys                            \
    " }, run = algorithm { name = 'a', provides = 'kv', promises = { 'atomic_register' }, "        \
    "requests = { WRITE = { value = 0 }, READ = {} }, state = { value = 0 }, "                     \
    "indications = { WRITE_OK = {}, READ_OK = { value = 0 } }, "                                   \
    "answers = { WRITE = 'WRITE_OK', READ = 'READ_OK' }, on_request = { "                          \
    "WRITE = function(me, m) me.value = m.value; me:indicate('WRITE_OK') end, "                    \
    "READ = function(me) me:indicate('READ_OK', { value = me.value }) end } } {} }"

Test (summary, says_that_final_reads_alone_hardly_test_a_register) {
    static const char *const texts[] = {LOCAL_REGISTER("1", ""),
                                        LOCAL_REGISTER("1", "reads = '50%'")};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        outcome o = perform(texts[i], 1, NULL);
        cr_expect_eq(strstr(o.result->remarks, "\"no_reads\"") != NULL, i == 0, "%s",
                     o.result->remarks);
        outcome_clear(&o);
    }
}

Test (summary, says_that_one_client_does_not_test_the_other_nodes) {
    summary_has(LOCAL_REGISTER("3", "clients = { 2 }"), "only node 2 has a client");
    outcome o = perform(LOCAL_REGISTER("1", "clients = { 0 }"), 1, NULL);
    cr_expect_null(strstr(o.result->remarks, "one_client"));
    outcome_clear(&o);
}

Test (summary, says_that_texts_for_another_process_fill_a_mailbox) {
    GString *text = both_forms(
        "return scenario { nodes = 2, run = channel.mailbox { mails = 2 }, processes = { "
        "process(0, function(p) p:send('a', 'x') p:send('b', 'y') p:send('b', 'z') end), "
        "process(1, { name = 'a' }, function(p) end), "
        "process(1, { name = 'b' }, function(p) p:sleep('1s') p:receive() end) } }");
    expect_part(text, "other processes have not read their texts, which take 1 of 2 places");
    g_string_free(text, TRUE);
}

Test (summary, a_limit_of_events_names_a_loop_at_one_instant) {
    summary_has(
        "return scenario { nodes = 1, duration = '10ms', events = 150000, run = algorithm { "
        "name = 'a', provides = 'x', on_boot = function(me) me:arm('t', '1ms') end, "
        "on_timer = { t = function(me) me:arm('t', 0) end } } {} }",
        "150000 events; most of them were at the same time");
}

Test (summary, a_repeated_acquire_does_not_stop_the_time_of_a_deadlock_detector) {
    summary_has("return scenario { nodes = 3, duration = '100ms', events = 1000, run = "
                "mutex.chandy_misra_haas { mutex = mutex.coordinator {}, delay = '5ms' }, faults = "
                "{ at('1ms', request(1, 'ACQUIRE')), at('10ms', request(2, 'ACQUIRE')), "
                "at('16ms', request(2, 'ACQUIRE')), at('50ms', request(1, 'RELEASE')) } }",
                "as expected");
}

static void expect_split(const char *memory, const char *clients, int read, int write)
{
    char *source = g_strdup_printf("return scenario { nodes = 3, objects = 4, preempt = false, "
                                   "run = memory.%s, processes = { %s } }",
                                   memory, clients);
    char *lines =
        g_strdup_printf("  messages per read       %d.000\n  messages per write      %d.000\n",
                        read, write);
    outcome o = perform(source, 1, NULL);
    GString *text = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    expect_part(text, lines);
    g_string_free(text, TRUE);
    outcome_clear(&o);
    g_free(lines);
    g_free(source);
}

Test (summary, messages_of_overlapping_faults_count_for_the_access_that_they_serve) {
    const char *two_nodes = "process(1, function(p) p:write(0, 1) end), "
                            "process(2, function(p) p:sleep('500us') p:read(0) end)";
    const char *one_node = "process(1, function(p) p:read(2) end), "
                           "process(1, function(p) p:write(3, 5) end)";
    expect_split("broadcast_manager {}", two_nodes, 3, 3);
    expect_split("broadcast_manager { page_size = '2KiB' }", one_node, 3, 3);
    expect_split("improved_manager { page_size = '2KiB' }", one_node, 2, 2);
    expect_split("probable_owner { page_size = '2KiB' }", one_node, 2, 2);
    expect_split("write_invalidate { page_size = '2KiB' }", one_node, 3, 3);
    expect_split("write_invalidate { page_size = '2KiB', copy_on_read = false }", one_node, 3, 3);
    expect_split("write_invalidate {}", one_node, 3, 3);
}
