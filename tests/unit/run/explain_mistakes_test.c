/* What the results say about mistakes in a scenario or an algorithm, and about limits. */
#include "base/duration.h"
#include "explanations.h"

Test (explain_mistakes, a_rule_that_has_ended_long_ago_makes_no_settle_too_short) {
    expect_words("return scenario { nodes = 2, settle = '60s', "
                 "run = mutex.coordinator { request_timeout = '20ms' }, workload = lock_clients { "
                 "clients = { 1 }, think = '10ms', hold = '5ms', entries = 5 }, "
                 "faults = { delay('GRANT', nth(1, 2), '1ms'), at('50ms', crash(0)) } }",
                 "every_request_granted violated", true);
}

Test (explain_mistakes, a_function_of_accepts_that_fails_has_not_returned_false) {
    expect_words(
        "return scenario { nodes = 2, run = algorithm { name = 'a', messages = { M = {} }, "
        "indications = { GOT = {} }, on_boot = function(me) me:broadcast('M') end, "
        "accepts = { M = function(me) assert(me.id == 0) return true end }, "
        "on_message = { M = function() end } } {}, "
        "processes = { process(1, function(p) p:await('GOT') end) } }",
        "has only returned false", false);
}

#define GATED_LINE(keys)                                                                           \
    "return scenario { nodes = 3, duration = '1s', run = algorithm { name = 'a', "                 \
    "messages = { M = { v = 0 } }, accepts = { M = function(me, m) return m.v > 1 end }, "         \
    "on_boot = function(me) if me.id == 0 then me:send(2, 'M', { v = 1 }) "                        \
    "me:send(2, 'M', { v = 2 }) end end, "                                                         \
    "on_message = { M = function(me) me:check(false, 'passed') end } } {}, " keys " }"

Test (explain_mistakes, a_message_waits_behind_a_refused_one_if_its_whole_route_is_fifo) {
    expect_words(GATED_LINE("topology = line(), routing = 'shortest', links = { "
                            "link(0, 1, { fifo = true }), link(1, 2, { fifo = true }) }"),
                 "passed", false);
    expect_words(GATED_LINE("topology = line(), routing = 'shortest', links = { fifo = true, "
                            "link(1, 2, { fifo = false }) }"),
                 "passed", true);
}

Test (explain_mistakes, a_message_stops_waiting_when_its_link_is_no_longer_fifo) {
    expect_words(GATED_LINE("links = { fifo = true }, "
                            "faults = { at('50ms', set_links({ fifo = false })) }"),
                 "at 50.0 ms", true);
}

Test (explain_mistakes, a_refused_message_is_named_if_the_run_ends_with_a_final_read) {
    expect_words("return scenario { nodes = 2, workload = request_clients { requests = 2 }, "
                 "run = algorithm { name = 'c', provides = 'counter', promises = { 'exact_sum' }, "
                 "requests = { ADD = { value = 0 }, READ = {} }, messages = { U = {} }, "
                 "indications = { ADD_OK = {}, READ_OK = { value = 0 } }, "
                 "answers = { ADD = 'ADD_OK', READ = 'READ_OK' }, on_request = { "
                 "ADD = function(me) me:broadcast('U') me:indicate('ADD_OK') end, "
                 "READ = function(me) me:indicate('READ_OK', { value = 0 }) end }, "
                 "accepts = { U = function() return false end }, "
                 "on_message = { U = function() end } } {} }",
                 "not accepted", true);
}

/* A timer sends long messages from node 0 to node 1. With little memory, few are a flood. */
static void expect_flood(const char *keys, const char *words)
{
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', provides = 'p', "
        "messages = { M = { 'm', l = list(2000, 0) } }, on_message = { M = function() end }, "
        "on_boot = function(me) if me.id == 0 then me:arm('t', '1ms') end end, "
        "on_timer = { t = function(me) me:arm('t', '1ms'); me:send(1, 'M') end } }\n"
        "return scenario { nodes = 2, run = a {}, duration = '10s', %s }",
        keys);
    outcome o = perform(text, 1, &(run_options){.memory = 1 << 24});
    GString *json = g_string_new(NULL);
    result_append_json(o.scenario, o.result, json);
    cr_expect(strstr(json->str, words), "%s\n%s", words, json->str);
    g_string_free(json, TRUE);
    outcome_clear(&o);
    g_free(text);
}

Test (explain_mistakes, a_flood_names_the_queue_in_which_most_messages_wait) {
    expect_flood("faults = { at('1ms', pause(1)) }",
                 "in flight; most messages wait in the queue of node 1, which is paused\"");
    expect_flood("faults = { at('1ms', slow(1, '1s')) }", "wait in the queue of node 1\"");
    expect_flood("links = { bandwidth = '1kB/s' }", "queue of the link from node 0 to node 1");
    expect_flood("links = { uplink = '1kB/s' }", "queue of the uplink of node 0");
    expect_flood("links = { downlink = '1kB/s' }", "queue of the downlink of node 1");
    expect_flood("links = { latency = '5s' }", "is the time of a timer too short?");
}

Test (explain_mistakes, a_module_without_the_roles_of_a_property_gets_no_advice_to_use_c) {
    expect_words("return scenario { nodes = 2, run = memory.write_update {}, duration = '1ms', "
                 "expect = { single_writer_or_readers = 'holds' } }",
                 "the property does not apply: the algorithm does not declare state fields", true);
}

Test (explain_mistakes, durations_that_are_compared_look_different) {
    expect_words("return scenario { nodes = 3, duration = '61s', settle = '1ms', "
                 "run = mutex.coordinator { lease = '60s', request_timeout = '5ms' }, "
                 "workload = lock_clients { clients = { 1, 2 }, hold = '99s' }, faults = { "
                 "at(0, set_drift(1, '-0.08%')), at('3ms', cut(1, 0)) } }",
                 "lengthens a timeout of 60.00 s to 60.05 s", true);
    cr_expect(strcmp(duration_format_beside(999600, 1000000).text, "0.9996 ms") == 0);
    cr_expect(strcmp(duration_format_beside(1000, 1000).text, "1.00 us") == 0);
    cr_expect(strcmp(duration_format_beside(INT64_MAX, INT64_MAX - 1).text,
                     "9223372036.854775807 s") == 0);
}

Test (explain_mistakes, json_names_the_faults_that_did_not_happen) {
    expect_words(LOCK(REPEATING, "at('1ms', resume(1))"),
                 "\"missed_faults\":[{\"line\":1,\"text\":\"did not happen: the node was not "
                 "paused\"}]",
                 true);
    expect_words(LOCK(REPEATING, ""), "\"missed_faults\":[]", true);
}

Test (explain_mistakes, faults_that_never_reach_the_scenario_are_named) {
#define CRASHES "local faults = { at('10ms', crash(1)) } "
    expect_words(CRASHES ELECTION("bully {}", ""), "`local faults` in line 1 has no effect", true);
    expect_words(CRASHES ELECTION("bully {}", "faults = faults"), "has no effect", false);
}

Test (explain_mistakes, a_fault_in_a_variable_that_nothing_reads_is_named) {
    static const char *const cases[][2] = {
        {CRASHES, "`local faults` in line 1 has no effect"},
        {"faults = { at('10ms', crash(1)) }", "`faults` in line 1 has no effect"},
        {"local stops = at('10ms', crash(1))", "`local stops` in line 1 has no effect"},
        {"losses = { drop('OK', nth(1)) }", "`losses` in line 1 has no effect"},
        {"local stop = crash(1)", "`local stop` in line 1 has no effect"},
        {"local stops = at('10ms', crash(1)) local used = nil and stops"},
        {"local t = { stops = at('10ms', crash(1)) } t.faults = {}"},
        {"local function delay(n) return n end local unused = delay(1)"},
        {"faults = {} local used = _G['faults']"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strconcat(cases[i][0], " ",
                                 ELECTION("bully {}", "faults = { at(0, elect(0)) }"), NULL);
        expect_words(text, cases[i][1] ? cases[i][1] : "has no effect", cases[i][1] != NULL);
        g_free(text);
    }
}

/* As with --untrusted: a higher limit in the scenario would change nothing. */
Test (explain_mistakes, a_limit_of_events_that_cannot_be_raised_is_not_to_be_raised) {
    outcome o = perform("return scenario { nodes = 2, run = mutex.coordinator {}, events = 100, "
                        "workload = lock_clients { entries = 1000 } }",
                        1, &(run_options){.events = 100});
    cr_expect(strstr(o.result->explanation, "the maximum of this run"), "%s",
              o.result->explanation);
    outcome_clear(&o);
}

Test (explain_mistakes, the_error_of_a_property_is_shown_after_a_failed_assertion) {
    expect_words("property('p', 'x', function() error('second mistake') end) "
                 "return scenario { nodes = 1, run = mutex.coordinator {}, "
                 "processes = { process(0, function() assert(false) end) } }",
                 "second mistake", true);
}

#define LATE_GRANT(clients)                                                                        \
    "return scenario { nodes = 3, run = mutex.coordinator {}, "                                    \
    "faults = { duplicate('GRANT', nth(1), '20ms') }, workload = lock_clients { " clients " } }"

Test (explain_mistakes, a_grant_without_a_request_is_named) {
    static const char words[] = "node 1 got a grant without a request";
    expect_words(LATE_GRANT("clients = { 1 }, think = '50ms', entries = 2"), words, true);
    expect_words(LATE_GRANT("clients = { 1, 2 }, hold = '15ms', entries = 1"), words, true);
}

Test (explain_mistakes, a_case_without_a_return_gets_a_remark) {
    expect_words("return scenario { nodes = 1, run = mutex.coordinator {}, duration = '1s', "
                 "reach = { up = function(run) local is_up = run.nodes[0].up end } }",
                 "is never reached, because its function", true);
}

Test (explain_mistakes, a_needless_repair_that_was_tried_early_has_its_planned_time) {
    expect_words(LOCK("coordinator {}", "at('2s', crash(0)), at('3s', recover(0))"),
                 "it was planned for 3.00 s, but tried when faults stopped", true);
}

#define COUNTS_GRANTS(code)                                                                        \
    "local grants = 0\non({ indication = 'GRANTED' }, function() " code " end) "                   \
    "return scenario { nodes = 2, run = mutex.coordinator {}, "                                    \
    "workload = lock_clients { entries = 1 } }"

Test (explain_mistakes, a_parameter_that_nothing_reads_gets_a_remark) {
    expect_words("local n = param('nodes', 6) " COUNTS_GRANTS("print(grants)"),
                 "`local n` in line 1 has no effect", true);
    expect_words("local n = param('nodes', 6) " COUNTS_GRANTS("print(n)"), "`local n`", false);
}

Test (explain_mistakes, a_misspelt_assignment_in_a_callback_gets_a_remark) {
    expect_words(COUNTS_GRANTS("grnats = grants + 1"), "nothing reads it; did you mean 'grants'?",
                 true);
    expect_words(COUNTS_GRANTS("grant = true print(grant)"), "nothing reads it", false);
    expect_words(COUNTS_GRANTS("other = grants + 1"), "nothing reads it", false);
}

#define OUTER_HANDLER(entry)                                                                       \
    "local function on_boot(me) end local a = algorithm { name = 'a', " entry " } "                \
    "return scenario { nodes = 2, run = a {}, duration = '1s' }"

Test (explain_mistakes, a_handler_outside_of_its_algorithm_gets_a_remark) {
    expect_words(OUTER_HANDLER("on_boot = function() end"), "handlers belong in algorithm", true);
    expect_words(OUTER_HANDLER("on_boot = on_boot"), "handlers belong in algorithm", false);
}

#define CHANGED_HANDLER(more)                                                                      \
    "local t = { t = function() end } local a = algorithm { name = 'a', provides = 'x', "          \
    "on_timer = t } t.t = function(me) end " more                                                  \
    " return scenario { nodes = 2, run = a {}, duration = '1s' }"

Test (explain_mistakes, a_handler_that_is_replaced_too_late_gets_a_remark) {
    const char *remark = "is changed after this call";
    expect_words(CHANGED_HANDLER(""), remark, true);
    expect_words(CHANGED_HANDLER("algorithm { name = 'b', provides = 'y' }"), remark, true);
    expect_words(CHANGED_HANDLER("a = algorithm { name = 'b', provides = 'x', on_timer = t }"),
                 remark, false);
}

Test (explain_mistakes, the_body_of_a_record_is_compared_and_printed_by_its_fields) {
    expect_words("local a = algorithm { name = 'a', messages = { M = { v = 7 } }, on_message = { "
                 "M = function() end }, on_boot = function(me) me:broadcast('M') end } "
                 "local sent, text on({ sent = 'M' }, function(e) sent = e.body end) "
                 "on('M', function(e) text = e.body == sent and tostring(e.body) end) "
                 "property('p', 'x', function() return text or nil end) "
                 "return scenario { nodes = 2, run = a {}, duration = '1s' }",
                 "{v = 7}", true);
}

Test (explain_mistakes, an_assertion_can_have_nil_as_its_message) {
    expect_words(
        "local a = algorithm { name = 'a', on_boot = function(me) assert(me.id == 1, nil) end } "
        "return scenario { nodes = 1, run = a {}, duration = '1s' }",
        "the assertion `assert()` in line 1", true);
}

Test (explain_mistakes, an_operation_is_one_value_for_a_function_that_prints_tables) {
    expect_words("property('p', 'x', function(run) return type(run.history) .. ' of ' .. "
                 "type(run.history[1]) end) return scenario { nodes = 2, "
                 "run = mutex.coordinator {}, workload = lock_clients { entries = 1 } }",
                 "table of userdata", true);
}

Test (explain_mistakes, a_property_can_return_a_record_that_on_has_kept) {
    expect_words(
        "local bad on('GRANT', function(e) bad = bad or e end) property('p', 'no GRANT', "
        "function() if bad then return 'one came', bad end end) return scenario { "
        "nodes = 2, run = mutex.coordinator {}, workload = lock_clients { clients = { 1 }, "
        "think = '1ms', entries = 2 } }",
        "record 7: \"no GRANT\" is false at 3.00 ms", true);
}

Test (explain_mistakes, a_function_in_a_variable_and_other_results_of_a_callback_are_no_mistakes) {
    expect_words("local limit, show = math.min, tostring "
                 "property('p', 'it holds', function() if limit == 0 then return 'no' end\n"
                 "if show == 'none' then return 'no' end end) " COUNTS_GRANTS(
                     "return assert('a', 'b')"),
                 "\"exit_status\":0", true);
}

Test (explain_mistakes, a_function_that_is_a_value_elsewhere_can_be_compared) {
    expect_words("local to = param('many', false) and all or 1 "
                 "property('p', 'it holds', function() if to == all then return 'no' end "
                 "end) " COUNTS_GRANTS(""),
                 "\"exit_status\":0", true);
}

#define BANK_ABOVE_SNAPSHOT(delay)                                                                 \
    "local function cut(me) if not me.done then me.done = true me:broadcast('MARKER') "            \
    "me:indicate('RECORDED') end end local s = algorithm { name = 's', provides = 'snapshot', "    \
    "requests = { SNAPSHOT = {} }, indications = { RECORDED = {} }, messages = { MARKER = {} }, "  \
    "state = { done = false }, on_request = { SNAPSHOT = cut }, on_message = { MARKER = cut } } "  \
    "local b = algorithm { name = 'bank', provides = 'bank', uses = { 'snapshot' }, requests = { " \
    "GO = {} }, messages = { MONEY = {} }, on_request = { GO = function(me) "                      \
    "me:request('snapshot', 'SNAPSHOT') me:arm('t', '1ms') end }, on_timer = { t = function(me) "  \
    "me:send(1, 'MONEY') end }, on_message = { MONEY = function() end }, on_indication = { "       \
    "RECORDED = function() end } } return scenario { nodes = 2, duration = '1s', run = b { "       \
    "snapshot = s {} }, expect = { consistent_cut = 'holds' }, faults = { at('1ms', request(0, "   \
    "'GO')), delay('MARKER', nth(1), '" delay "') } }"

Test (explain_mistakes, a_snapshot_does_not_ignore_the_messages_of_other_components_silently) {
    expect_words(BANK_ABOVE_SNAPSHOT("50ms"), "consistent_cut inconclusive", true);
    expect_words(BANK_ABOVE_SNAPSHOT("1us"), "other components, such as MONEY, are not judged",
                 true);
}

#define LOCK_WITH_FAULTS(keys, faults)                                                             \
    "return scenario { run = mutex.coordinator {}, duration = '3s', " keys ", faults = { " faults  \
    " }, "                                                                                         \
    "workload = lock_clients { clients = { 0 }, think = '50ms' } }"

Test (explain_mistakes, faults_that_cannot_happen_say_why_and_others_find_their_target) {
    expect_words(LOCK_WITH_FAULTS("nodes = 2", "at('10ms', crash(1, { lasts = '10ms' })), "
                                               "at('15ms', crash(1, { after_sends = 5 }))"),
                 "was down already", true);
    expect_words(LOCK_WITH_FAULTS("nodes = 2",
                                  "chaos { pause = { every = '5s', down = '10ms' }, from = '2s' }"),
                 "it was planned for 7.00 s", true);
    expect_words(LOCK_WITH_FAULTS("nodes = 9, topology = ring()",
                                  "at(0, crash(1), crash(3), crash(5), crash(7)), "
                                  "at('1s', cut(random_node(), random_node())), at('2s', heal(), "
                                  "cut(random_node(), random_node()))"),
                 "found no node", false);
}

#define CONFIGURED(more, key)                                                                      \
    "local config = { loss = '1%', nodes = 2 } " more " return scenario { nodes = config.nodes, "  \
    "run = mutex.coordinator {}, duration = '1ms', links = { loss = config." key " } }"

Test (explain_mistakes, a_misspelt_key_of_a_local_table_is_named) {
    expect_words(CONFIGURED("", "los"),
                 "`config.los` in line 1 is always nil, because the table has no such key; did you "
                 "mean 'loss'?",
                 true);
    expect_words(CONFIGURED("", "loss"), "always nil", false);
    expect_words(CONFIGURED("", "optional"), "always nil", false);
    expect_words(CONFIGURED("config.los = '2%'", "los"), "always nil", false);
    expect_words(CONFIGURED("rawset(config, 'los', '2%')", "los"), "always nil", false);
}

#define QUICK_WRITES(think)                                                                        \
    "return scenario { nodes = 2, run = memory.write_update {}, workload = memory_clients { "      \
    "accesses = 9, writes = '100%', think = '" think "' }, "                                       \
    "reach = { never = function() return false end } }"

Test (explain_mistakes, a_run_that_ends_before_its_messages_says_so) {
    expect_words(QUICK_WRITES("0ms"), "the clients ended before any message arrived", true);
    expect_words(QUICK_WRITES("5ms"), "the clients ended before any message arrived", false);
    expect_words(QUICK_WRITES("0ms"), "not reached but the run ended with messages in flight",
                 true);
}

Test (explain_mistakes, a_property_can_serve_two_modules_with_fields_of_the_same_name) {
    expect_words("local k = param('k', 1) property('p', 'x', function(run) "
                 "if k == 2 and run.nodes[0].voted == nobody then return 'so' end end) "
                 "return scenario { nodes = 3, duration = '1ms', "
                 "run = k == 1 and mutex.maekawa {} or log.raft {} }",
                 "mutex.maekawa, 3 nodes", true);
}

Test (explain_mistakes, a_property_whose_moment_never_comes_says_so) {
    const char *words = "its `at` has matched no record";
    expect_words("property('p', 'x', function(run) if #run.GRANTED > 99 then return 'no' end end, "
                 "{ at = 'crash' }) " LOCK("coordinator {}", ""),
                 words, true);
    expect_words("property('p', 'x', function() end, { at = 'crash' }) " LOCK("coordinator {}", ""),
                 "\"never_tested\":true", true);
    expect_words("property('p', 'x', function(run) if #run.GRANTED > 99 then return 'no' end end, "
                 "{ at = 'GRANTED' }) " LOCK("coordinator {}", ""),
                 words, false);
}

Test (explain_mistakes, a_client_that_gets_one_resource_after_another_is_not_stuck) {
    expect_words(
        "return scenario { nodes = 4, resources = 6, duration = '1s', links = { latency = '300ms' "
        "}, "
        "run = mutex.coordinator { request_timeout = '1s', epochs = true, election = "
        "election.bully { timeout = '1s' } }, "
        "workload = lock_clients { hold = '5ms', entries = 1, together = 6, ordered = true } }",
        "every_request_granted inconclusive", true);
}

Test (explain_mistakes, a_needless_default_for_an_entry_is_accepted) {
    expect_words(
        "local FIRST = 0 return scenario { nodes = 1, duration = '1s', run = algorithm { "
        "name = 'a', state = { n = per_node(0) }, on_boot = function(me) "
        "if not me.n[me.id] then me.n[me.id] = 0 end "
        "if me.n[me.id] == nil then me.n[me.id] = FIRST end "
        "if not me.n[me.id] then me.n[me.id] = me.id else me.n[me.id] = me.n[me.id] + me.id end "
        "me.n[me.id] = me.n[me.id] or 0 me.n[me.id] = (me.n[me.id] or 0) + 1 end } {} }",
        "digest", true);
}

Test (explain_mistakes, a_memory_that_fails_early_gets_no_advice_about_its_clients) {
    expect_words("return scenario { nodes = 2, workload = memory_clients { accesses = 1 }, run = "
                 "algorithm { name = 'a', provides = 'memory', messages = { M = 'm' }, on_message "
                 "= { M = function() end }, on_request = { WRITE = function() end, READ = "
                 "function(me) me:broadcast('M') me:check(false, 'never') end } } {} }",
                 "instant_accesses", false);
}

Test (explain_mistakes, the_limits_of_a_distribution_count_for_its_range) {
    expect_words(LOCK_WITH("links = { latency = uniform('-1ms', '5ms', { min = '1ms' }) }, clocks "
                           "= { drift = uniform('-80%', '80%', { min = '-40%', max = '40%' }) }"),
                 "6 completed", true);
}

Test (explain_mistakes, a_link_that_both_replaces_is_named_as_it_is_written) {
    expect_words(LOCK_WITH("links = { link(0, 1, { latency = '2ms' }), link(1, 0, { loss = 0, both "
                           "= true }) }"),
                 "here link(1, 0) in line 1, with `both`", true);
}

Test (explain_mistakes, a_repair_that_the_end_of_the_clients_has_cancelled_can_still_come) {
    static const char text[] =
        GOSSIP("every_value_read",
               "at(0, partition({ 0 }, { 1 })), when({ sent = 'M' }, nth(3), heal())");
    expect_words(text, "every_value_read inconclusive", true);
    expect_words(text, "let the clients work for a time that includes it", true);
}

Test (explain_mistakes, a_server_that_forgets_a_release_is_named_for_it) {
    static const char text[] =
        "return scenario { nodes = 3, workload = lock_clients { think = '5ms', hold = '2ms', "
        "entries = 2, clients = { 1, 2 } }, run = algorithm { name = 'a', provides = 'mutex', "
        "messages = { ASK = 'a', GRANT = 'g', LEAVE = 'l' }, state = { busy = false }, "
        "on_request = { ACQUIRE = function(me) me:send(0, 'ASK') end, "
        "RELEASE = function(me) me:send(0, 'LEAVE') end }, on_message = { "
        "ASK = function(me, m) if not me.busy then me.busy = true me:send(m.from, 'GRANT') end "
        "end, "
        "LEAVE = function() end, GRANT = function(me) me:indicate('GRANTED') end } } {} }";
    expect_words(text, "node 0 sent nothing when it received the LEAVE from node 1 at 10.0 ms",
                 true);
    expect_words(text, "\"at_ns\":10000000}", true); /* until then, the wait could still end */
}

Test (explain_mistakes, a_call_that_only_watches_makes_no_settle_too_short) {
    expect_words(
        "property('ends', 'it ends', function() return 'it does not' end) "
        "return scenario { nodes = 2, duration = '1s', settle = '1ms', links = { latency = "
        "'3ms' }, run = algorithm { name = 'a', messages = { P = 'p' }, on_boot = "
        "function(me) me:send(1 - me.id, 'P') end, on_message = { P = function(me, m) "
        "me:send(m.from, 'P') end } } {}, faults = { at('1s', call(function() end)) } }",
        "ends violated", true);
}

Test (explain_mistakes, a_detector_beside_its_election_is_named) {
    expect_words(
        "return scenario { nodes = 4, duration = '2s', faults = { at('500ms', crash(3)) }, "
        "run = { election.bully {}, failure_detector.heartbeat {} } }",
        "heartbeat runs beside bully, which does not use it", true);
    expect_words("return scenario { nodes = 4, duration = '2s', "
                 "run = { election.bully {}, failure_detector.heartbeat {} } }",
                 "runs beside", false);
}

#define REPORTS_DEADLOCK(promises)                                                                 \
    "return scenario { nodes = 2, workload = lock_clients { hold = '1ms', entries = 1, "           \
    "clients = { 0 } }, run = algorithm { name = 'a', provides = 'mutex', " promises               \
    "on_request = { RELEASE = function() end, ACQUIRE = function(me) me:indicate('DEADLOCK') "     \
    "me:indicate('GRANTED') end } } {} }"

Test (explain_mistakes, a_report_of_a_deadlock_that_nothing_checks_is_named) {
    expect_words(REPORTS_DEADLOCK(""), "a has indicated DEADLOCK; dasim checks such reports", true);
    expect_words(REPORTS_DEADLOCK("promises = { 'no_phantom_deadlock' }, "), "dasim checks such",
                 false);
}

Test (explain_mistakes, a_change_of_a_clock_after_the_last_event_calls_no_election) {
    expect_words("return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '15ms', "
                 "epochs = true, election = election.bully {} }, expect = { agreement_on_leader = "
                 "'holds' }, "
                 "workload = lock_clients { hold = '5ms', entries = 2 }, "
                 "faults = { at('200ms', set_drift(1, '1%')) } }",
                 "agreement_on_leader holds", true);
}

Test (explain_mistakes, a_module_is_not_blamed_for_the_algorithm_above_it) {
    expect_words(
        "local eager = algorithm { name = 'eager', provides = 'mutex', uses = { 'mutex' }, "
        "on_request = { ACQUIRE = function(me) me:indicate('GRANTED') end, RELEASE = function() "
        "end }, "
        "on_indication = { GRANTED = function() end } } "
        "return scenario { nodes = 3, run = eager { mutex = mutex.coordinator {} }, expect = { "
        "mutual_exclusion = 'holds' }, "
        "workload = lock_clients { think = '1ms', hold = '2ms', entries = 2 } }",
        "has not kept a promise", false);
}

Test (explain_mistakes, a_detector_that_never_suspects_is_named_instead_of_the_election) {
    static const char text[] =
        "local fd = algorithm { name = 'fd', provides = 'failure_detector', on_boot = function() "
        "end } "
        "return scenario { nodes = 3, run = election.bully { failure_detector = fd {} }, "
        "faults = { at('100ms', crash(2)) }, duration = '1s' }";
    expect_words(text, "node 2 is down, but fd has never indicated SUSPECT", true);
    expect_words(text, "it needs a suspicion of the leader", true);
    expect_words(text, "survives crashes only", false);
}

/* It forgets the answer on node 2, and never sends its own GRANT. */
Test (explain_mistakes, a_lock_that_has_answered_is_not_blamed_for_the_service_above_it) {
    static const char text[] =
        "local a = algorithm { name = 'a', provides = 'counter', uses = { 'mutex' }, requests = { "
        "ADD = { value = 0 } }, "
        "indications = { ADD_OK = {} }, answers = { ADD = 'ADD_OK' }, messages = { GRANT = {} }, "
        "on_message = { GRANT = function() end }, "
        "on_request = { ADD = function(me) me:request('mutex', 'ACQUIRE') end }, "
        "on_indication = { GRANTED = function(me) me:arm('work', '5ms') end }, "
        "on_timer = { work = function(me) me:request('mutex', 'RELEASE') if me.id ~= 2 then "
        "me:indicate('ADD_OK') end end } } "
        "return scenario { nodes = 3, run = a { mutex = mutex.coordinator {} }, "
        "workload = request_clients { clients = { 1, 2 }, requests = 1 } }";
    expect_words(text, "every_request_answered violated", true);
    expect_words(text, "sent nothing", false);
    expect_words(text, "coordinator:GRANT", true);
}

#define BULLY_WITH_PROPERTY(condition)                                                             \
    "property('p', 'q', function(run) if " condition " then return 'no' end end) "                 \
    "return scenario { nodes = 2, run = election.bully {}, duration = '1s' }"

Test (explain_mistakes, a_target_is_not_compared_during_the_run) {
    expect_words(BULLY_WITH_PROPERTY("leader() == 1"), "is never equal to a number", true);
    expect_words(BULLY_WITH_PROPERTY("leader() == nobody"), "is never equal to nobody", true);
    expect_words(BULLY_WITH_PROPERTY("leader() ~= leader()"), "to another target", true);
}

Test (explain_mistakes, the_leader_of_a_process_can_be_a_condition) {
    expect_words("return scenario { nodes = 2, run = election.bully {}, processes = { process(0, "
                 "function(p) if p:leader() then p:note('has one') end end) } }",
                 "has one", true);
}

Test (explain_mistakes, and_and_or_can_choose_a_target) {
    expect_words(
        "local function victim(is_leader) return is_leader and leader() or 0 end "
        "local other = param('leader', true) and leader() or nil "
        "return scenario { nodes = 3, run = election.bully {}, duration = '1s', faults = "
        "{ at('5ms', crash(victim(true))), at('500ms', crash(other and leader() or 1)) } }",
        "agreement_on_leader", true);
}

#define ABOVE_BULLY_WITH_PROPERTY(condition)                                                       \
    "local a = algorithm { name = 'a', uses = { 'election' }, state = { leader = false }, "        \
    "on_indication = { LEADER = function(me, m) me.leader = m.leader == me.id end } } "            \
    "property('p', 'q', function(run) if " condition " then return 'none' end end) "               \
    "return scenario { nodes = 2, run = a { election = election.bully {} }, duration = '1s' }"

Test (explain_mistakes, a_field_with_the_name_of_its_algorithm_has_the_type_of_that_one) {
    expect_words(ABOVE_BULLY_WITH_PROPERTY("state(0, 'bully.leader') == nobody"), "p holds", true);
    expect_words(ABOVE_BULLY_WITH_PROPERTY("run.nodes[0]['bully.leader'] == nobody"), "p holds",
                 true);
    expect_words(ABOVE_BULLY_WITH_PROPERTY("state(0, 'a.leader') == true"), "p holds", true);
}

#define TREE(test, faults)                                                                         \
    "local a = algorithm { name = 'a', provides = 'p', "                                           \
    "state = { parent = nobody, chan = per_node(list(3, 0)) }, "                                   \
    "stable = { voted = nobody }, on_boot = function(me) me.chan[0]:add(7) end } "                 \
    "property('p', 'it holds', function(run) for _, node in pairs(run.nodes) do "                  \
    "if " test " then return 'is true' end end end) "                                              \
    "return scenario { nodes = 3, run = a {}, duration = '1s', faults = { " faults " } }"

Test (explain_mistakes, a_property_that_takes_nobody_for_nil_has_a_remark) {
    expect_words(TREE("not node.parent", ""), "compare it with `nobody`", true);
    expect_words(TREE("node.parent == nil", ""), "compare it with `nobody`", true);
    expect_words(TREE("node.parent == nobody", ""), "compare it with `nobody`", false);
    expect_words(TREE("not node.parent", "at('1ms', crash(1))"), "compare it with `nobody`", false);
    expect_words(TREE("not node.voted", "at('1ms', crash(1))"), "it is never nil", true);
}

Test (explain_mistakes, the_lengths_of_the_lists_of_a_per_node_are_indexed_by_node) {
    expect_words(TREE("node.chan_count[0] == 1 and node.chan_count[2] == 0", ""), "is true", true);
}

Test (explain_mistakes, a_node_of_run_is_no_index) {
    expect_words(TREE("node.chan_count[node] == 1", ""), "use the ID of the node", true);
}

Test (explain_mistakes, next_is_no_test_for_an_empty_per_node) {
#define AT_BOOT(code)                                                                              \
    "return scenario { nodes = 2, duration = '1s', run = algorithm { name = 'a', provides = 'p', " \
    "state = { set = per_node(false), queue = list(2, 0) }, on_boot = function(me) " code          \
    " end } {} }"
    expect_words(AT_BOOT("assert(next(me.set) == nil)"), "write :count() == 0", true);
    expect_words(AT_BOOT("local is = next(me.set) == nil"), "write :count() == 0", true);
    expect_words(AT_BOOT("me:note(tostring(next(me.set)))"), "write :count() == 0", true);
    expect_words(AT_BOOT("while me.id >= 0 and next(me.set) do end"), "write :count() == 0", true);
    expect_words(AT_BOOT("if next(me.set) then end"), "write :count() == 0", true);
    expect_words(AT_BOOT("local k, v =\n next(me.set)"), "write :count() == 0", false);
    expect_words(AT_BOOT("local is = next((me.set)) ~= nil"), "write :count() == 0", true);
    expect_words(AT_BOOT("local t, k = {}, next(me.set) local v = select(2, next(me.set))"),
                 "no events are left", true);
    expect_words(AT_BOOT("local k, v = next(me.set) while k do k, v = next(me.set, k) end"),
                 "no events are left", true);
    expect_words(AT_BOOT("assert(next(me.queue) == nil) for _ in next, me.set do end"),
                 "no events are left", true);
}

Test (explain_mistakes, a_component_does_not_run_beside_the_one_that_it_uses) {
    expect_words("local function make(name) return algorithm { name = name, provides = 'q', uses = "
                 "{ { 'q', optional = true } }, on_boot = function() end } end return scenario { "
                 "nodes = 4, run = make('upper') { q = make('lower') {} }, duration = '1s', "
                 "events = 3 }",
                 "runs beside", false);
}

Test (explain_mistakes, heartbeats_that_meet_at_a_slow_node_do_not_hide_a_blocked_lock) {
    expect_words("return scenario { nodes = 4, duration = '1s', settle = '10s', run = "
                 "mutex.ricart_agrawala { failure_detector = failure_detector.heartbeat {} }, "
                 "workload = lock_clients { think = '15ms', hold = '2ms' }, "
                 "faults = { drop('REPLY', nth(2)), at(0, slow(1, '10us')) } }",
                 "every_request_granted violated", true);
}

Test (explain_mistakes, the_leader_of_a_log_in_lua_is_the_one_with_the_highest_term) {
    expect_words("on('crash', function(e) assert(e.node == 2, 'deposed') end) "
                 "return scenario { nodes = 3, duration = '1s', run = algorithm { name = 'a', "
                 "state = { role = one_of('follower', 'leader'), term = 0 }, "
                 "on_boot = function(me) me.role, me.term = 'leader', me.id end } {}, "
                 "faults = { at('1ms', crash(leader())) } }",
                 "deposed", false);
}

Test (explain_mistakes, a_process_without_a_name_does_not_get_that_of_another_one) {
    expect_words("return scenario { nodes = 1, run = channel.shared_memory {}, processes = { "
                 "process(0, function(p) p:wait(p:semaphore('s', 0)) end), "
                 "process(0, { name = 'p1' }, function(p) p:sleep('1s') end) }, "
                 "faults = { at('1ms', kill('p1')) } }",
                 "unnamed1 (line", true);
}

Test (explain_mistakes, a_role_of_a_module_can_be_named_below_an_algorithm_with_its_name) {
    expect_words("return scenario { nodes = 3, duration = '1s', run = algorithm { name = 'bully', "
                 "uses = { 'election' }, state = { role = one_of('follower', 'leader') }, "
                 "on_indication = { LEADER = function() end } } { election = election.bully {} }, "
                 "faults = { at('1ms', elect(0)), at('500ms', crash(role('bully.leader'))) } }",
                 "node 2 crashed at 500 ms", true);
}

Test (explain_mistakes, heartbeats_that_overload_a_link_do_not_keep_a_finished_run_going) {
    expect_words("return scenario { nodes = 3, events = 1000000, run = algorithm { name = 'a', "
                 "provides = 'echo', requests = { ECHO = { value = 0 } }, messages = { H = {} }, "
                 "indications = { ECHO_OK = { value = 0 } }, answers = { ECHO = 'ECHO_OK' }, "
                 "on_boot = function(me) me:arm('tick', '10ms') me:broadcast('H') end, "
                 "on_request = { ECHO = function(me, m) me:indicate('ECHO_OK', m) end }, "
                 "on_message = { H = function() end }, on_timer = { "
                 "tick = function(me) me:broadcast('H') me:arm('tick', '10ms') end } } {}, "
                 "links = { bandwidth = '3kB/s', header = '40B' }, "
                 "workload = request_clients { clients = { 1 }, requests = 1 } }",
                 "every_request_answered holds", true);
}
