/* Mistakes in algorithms and properties that no verdict shows: dasim names them. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

/* `expected` is a part of the remarks of a lock with these handlers; NULL: it has none. */
static void remarks_of_lock(const char *on_acquire, const char *on_release, const char *expected)
{
    char *text = g_strdup_printf(
        "return scenario { nodes = 1, workload = lock_clients { entries = 1, hold = '1ms' },\n"
        "run = algorithm { name = 'a', provides = 'mutex', state = { n = 0 }, on_request = {\n"
        "ACQUIRE = function(me) %s end, RELEASE = function(me) %s end } } {} }",
        on_acquire, on_release);
    outcome o = perform(text, 1, NULL);
    const char *found = o.result->remarks;
    cr_expect(expected ? strstr(found, expected) != NULL : strcmp(found, "[]") == 0, "%s", found);
    outcome_clear(&o);
    g_free(text);
}

Test (silent_mistakes, a_grant_without_a_request_is_a_remark_even_if_no_client_waits) {
    remarks_of_lock("me:indicate('GRANTED')", "", NULL);
    remarks_of_lock("me:indicate('GRANTED')", "me:indicate('GRANTED')",
                    "a indicated GRANTED for resource 0 on node 0 (record 5), but the client had "
                    "no pending request for it");
}

Test (silent_mistakes, a_lock_that_never_indicates_a_grant_is_a_remark) {
    remarks_of_lock("me.n = 1", "", "a has never indicated GRANTED on any node");
}

Test (silent_mistakes, a_lock_that_has_granted_once_has_no_such_remark) {
    outcome o = perform(
        "return scenario { nodes = 2, workload = lock_clients { entries = 1, hold = '1ms' },\n"
        "run = algorithm { name = 'a', provides = 'mutex', state = { n = 0 }, on_request = {\n"
        "ACQUIRE = function(me) if me.id == 0 then me:indicate('GRANTED') end end,\n"
        "RELEASE = function(me) end } } {} }",
        1, NULL);
    cr_expect_str_eq(o.result->remarks, "[]");
    outcome_clear(&o);
}

Test (silent_mistakes, a_lock_whose_message_is_lost_has_no_such_remark) {
    outcome o = perform(
        "return scenario { nodes = 2, workload = lock_clients { entries = 1, clients = { 1 } },\n"
        "faults = { drop('ASK', nth(1)) }, run = algorithm { name = 'a', provides = 'mutex',\n"
        "messages = { ASK = '?' }, on_request = { ACQUIRE = function(me) me:send(0, 'ASK') end,\n"
        "RELEASE = function(me) end }, on_message = { ASK = function(me) end } } {} }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_VIOLATED);
    cr_expect_str_eq(o.result->remarks, "[]");
    outcome_clear(&o);
}

/* Has the run of this election the remark? Its agreement_on_leader must be violated. */
static bool lacks_leader(const char *keys, const char *on_elect, const char *plan)
{
    char *text = g_strdup_printf(
        "return scenario { nodes = 3, duration = '1s', faults = { %s }, run = algorithm { %s\n"
        "name = 'a', provides = 'election', state = { leader = nobody },\n"
        "on_request = { ELECT = function(me) %s end } } {} }",
        plan, keys, on_elect);
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(verdict_of(&o, "agreement_on_leader")->finding.verdict, VERDICT_VIOLATED);
    bool has_remark = strstr(o.result->remarks, "a has never indicated LEADER on any node") != NULL;
    outcome_clear(&o);
    g_free(text);
    return has_remark;
}

Test (silent_mistakes, an_election_that_never_indicates_a_leader_is_a_remark) {
    const char *call = "at('2ms', elect(0))", *crash = "at('1ms', crash(2)), at('2ms', elect(0))";
    cr_expect(lacks_leader("", "me.leader = 2", call));
    cr_expect(lacks_leader("", "me.leader = 1", crash));
    cr_expect_not(lacks_leader("assumes = { 'no_crash' },", "me.leader = 1", crash));
    cr_expect_not(lacks_leader("", "me:indicate('LEADER', { leader = 2 })", call));
    cr_expect_not(lacks_leader("", "me:indicate('LEADER', { leader = 2 })", ""));
}

Test (silent_mistakes, a_loss_without_a_holder_is_a_remark) {
    remarks_of_lock("me:indicate('LOST')", "",
                    "a indicated LOST for resource 0 on node 0 (record 3), but the client did not");
    remarks_of_lock("me:indicate('GRANTED') me.n = me.n + 1 "
                    "if me.n == 1 then me:indicate('LOST') end",
                    "", NULL);
}

Test (silent_mistakes, fields_overlap_only_if_values_share_bytes) {
    static const struct {
        dasim_field fields[3];
        bool overlap;
    } cases[] = {
        {{{"a", DASIM_U32}, {"b", DASIM_BOOL}}, true},
        {{{"a", DASIM_U32, 4}, {"b", DASIM_U64, 0}}, true},
        {{{"a", DASIM_U8, 0, DASIM_PER_NODE}, {"b", DASIM_U8, 2}}, true},
        {{{"a", DASIM_U32, 0, 2, 8}, {"b", DASIM_U64, 4, 2, 8}}, true},
        {{{"a", DASIM_U32, 0, 2, 8}, {"b", DASIM_U32, 4, 2, 8}}, false},
        {{{"a", DASIM_U32, 4}, {"b", DASIM_U32, 0}}, false},
        {{{"a", DASIM_U8, 0, DASIM_PER_NODE}, {"b", DASIM_U8, DASIM_AFTER}}, false},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        const dasim_field *other;
        cr_expect_eq(fields_overlap(cases[i].fields, 3, 1, &other) != NULL, cases[i].overlap,
                     "case %zu", i);
    }
}

/* `expected` is a part of the error that ends the run; NULL: there is none. */
static void error_of(const char *handlers, const char *in_property, const char *expected)
{
    char *text = g_strdup_printf(
        "property('p', 'it holds', function(run) local node = run.nodes[0] %s end)\n"
        "return scenario { nodes = 2, duration = '1s', run = algorithm { name = 'a',\n"
        "provides = 'own', indications = { DONE = {} },\n"
        "state = { log = list(4, 0), votes = per_node(false) }, %s } {} }",
        in_property, handlers);
    outcome o = perform(text, 1, NULL);
    const char *found = o.result->explanation;
    cr_expect(expected ? found && strstr(found, expected) : found == NULL, "%s%s: %s", handlers,
              in_property, found ? found : "no error");
    outcome_clear(&o);
    g_free(text);
}

Test (silent_mistakes, a_list_in_a_property_is_no_key_and_has_no_length_field) {
    error_of("", "local seen = {} seen[node.log] = true", "cannot be the key");
    error_of("", "local seen = { [node.votes] = true }", "cannot be the key");
    error_of("", "print(node.log.length == 1)", "has only the methods find() and sub(); use #");
    error_of("",
             "local own = setmetatable({}, { __eq = rawequal }) "
             "local seen = { [tostring(node.log)] = 1, [own] = 2 } "
             "assert(node.log[1] == nil and node.log:find(1) == nil and #node.log:sub(1) == 0)",
             NULL);
}

Test (silent_mistakes, an_assertion_in_on_any_is_not_blamed_on_the_handler_before_it) {
    error_of("on_any = function(me) me:check(#me.log > 0, 'x') end", "", "node 0 in on_any at");
    error_of("on_any = function(me) assert(#me.log > 0, 'x') end", "", "node 0 in on_any at");
    error_of("on_boot = function(me) me:check(#me.log > 0, 'x') end, on_any = function() end", "",
             "node 0 in on_boot at");
}

Test (silent_mistakes, the_hint_for_the_time_of_an_operation_is_at) {
    error_of("on_boot = function(me) me:indicate('DONE') end", "print(run.DONE[1].time)",
             "no operation has a field \"time\"; did you mean 'at'?");
}

/* Does the summary of a lock after these definitions contain the words? */
static bool summary_has(const char *definitions, const char *words)
{
    char *text = g_strdup_printf("%s\nreturn scenario { nodes = 3, run = mutex.coordinator {}, "
                                 "workload = lock_clients { hold = '5ms', entries = 1 } }",
                                 definitions);
    outcome o = perform(text, 1, NULL);
    GString *summary = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, summary);
    bool has = strstr(summary->str, words) != NULL;
    g_string_free(summary, TRUE);
    outcome_clear(&o);
    g_free(text);
    return has;
}

#define ONCE(outside, inside)                                                                      \
    outside " property('once', 'x', function(run) " inside " for _, e in ipairs(run.GRANTED) do "  \
            "if seen[e.node] then return 'twice', e end seen[e.node] = true end end, "             \
            "{ at = 'GRANTED' })"

Test (silent_mistakes, a_violation_after_a_change_of_outer_data_is_a_remark) {
    static const char label[] = "check the function";
    cr_expect(summary_has(ONCE("local seen = {}", ""), label));
    cr_expect(summary_has(ONCE("seen = {}", ""), label));
    cr_expect_not(summary_has(ONCE("", "local seen = {}"), label));
    cr_expect_not(summary_has(ONCE("local first = { true }", "local seen = { first[1] }"), label));
    cr_expect_not(summary_has("local n = 0 property('p', 'x', function(run) n = n + 1 "
                              "if n > 9 then return 'many' end end, { at = 'GRANTED' })",
                              label));
}

Test (silent_mistakes, a_function_that_cannot_return_a_value_is_a_remark) {
    static const char label[] = "no return";
    cr_expect(summary_has("property('p', 'x', function(run) "
                          "local function check() return 'no' end check() end)",
                          label));
    cr_expect(summary_has("measure('m', 'x', function(run) local n = #run.history end)", label));
    cr_expect_not(summary_has("local function check(run) end "
                              "property('p', 'x', function(run) return check(run) end)",
                              label));
    cr_expect_not(summary_has("local function check(run) assert(#run.GRANTED == 3) end "
                              "property('p', 'x', function(run) check(run) end)",
                              label));
}

Test (silent_mistakes, the_summary_shows_a_measure_without_a_value) {
    cr_expect(summary_has("measure('age', 'x', function(run) return nil end)", "no value\n"));
    cr_expect_not(summary_has("measure('age', 'x', function(run) return 0 end)", "no value"));
    cr_expect_not(summary_has("measure('age', 'x', function(run) return 0 * ms end)", "no value"));
}

Test (silent_mistakes, the_field_of_another_record_is_nil_in_a_body) {
    cr_expect(summary_has("on('any', function(e) if e.body and e.kind == 'sent' then "
                          "assert(e.body.fencing == nil and e.body[1] == nil) end end)",
                          "3 completed"));
}

Test (silent_mistakes, the_help_of_a_counter_names_the_parameter_that_it_needs) {
    scenario *s = scenario_of_text(
        "return scenario { nodes = 2, run = mutex.coordinator {}, duration = '1s' }", 1);
    const dasim_field *requests = s->world.stack[0].algorithm->stable;
    cr_expect_not_null(strstr(requests->help, "request_timeout"), "%s", requests->help);
    scenario_free(s);
}

Test (silent_mistakes, no_write_of_the_clients_can_explain_an_empty_register) {
    outcome o = perform(
        "return scenario { nodes = 1, workload = request_clients { requests = 200 },\n"
        "run = algorithm { name = 'a', provides = 'kv', requests = { WRITE = { value = 0 } },\n"
        "indications = { WRITE_OK = {} }, answers = { WRITE = 'WRITE_OK' }, on_request = {\n"
        "WRITE = function(me, m) me:check(m.value ~= 0, 'zero') me:indicate('WRITE_OK') end\n"
        "} } {} }",
        1, NULL);
    cr_expect_eq(o.result->status, RUN_DONE, "%s", o.result->explanation);
    outcome_clear(&o);
}

#define ACQUIRE "request(1, 'ACQUIRE')"
#define RELEASE "request(1, 'RELEASE')"
#define COORDINATOR "run = mutex.coordinator { coordinator = 0 }"
#define RELEASES "when({ indication = 'GRANTED' }, each(), " RELEASE ")"
#define LOCK_THAT(on_acquire)                                                                      \
    "run = algorithm { name = 'a', provides = 'mutex', state = { n = 0 }, on_request = { "         \
    "RELEASE = function() end, ACQUIRE = function(me) me.n = me.n + 1 " on_acquire " end } } {}"

/* Node 1 requests the lock at 1 ms; the faults `more` are in line 2. */
static outcome after_acquire(const char *keys, const char *more)
{
    char *text = g_strdup_printf("return scenario { nodes = 2, duration = '1s', %s, "
                                 "faults = { at('1ms', " ACQUIRE "),\n%s } }",
                                 keys, more);
    outcome o = perform(text, 1, NULL);
    g_free(text);
    return o;
}

Test (silent_mistakes, a_request_that_a_lock_does_not_allow_is_a_remark_with_its_line) {
    static const char *const cases[][4] = {
        {COORDINATOR, "at('2ms', " ACQUIRE "), " RELEASES, "had already requested it", "line 2"},
        {COORDINATOR, "at('9ms', " ACQUIRE ")", "already held it", "line 2"},
        {COORDINATOR, "at('2ms', " RELEASE ")", "did not hold it", "line 2"},
        {COORDINATOR, "at('2ms', call(function() act(" ACQUIRE ") end))", "already req", "line 2"},
        {COORDINATOR ", processes = { process(1, function(p) p:sleep('2ms') p:lock(0) end) }", "",
         "had already requested it", "line 1"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = after_acquire(cases[i][0], cases[i][1]);
        const char *found = o.result->remarks;
        cr_expect(strstr(found, cases[i][2]) && strstr(found, cases[i][3]) &&
                      strstr(found, "says little about the lock") &&
                      !strstr(found, "ignored_answer"),
                  "%zu: %s", i, found);
        outcome_clear(&o);
    }
}

Test (silent_mistakes, a_second_request_that_is_never_granted_is_no_success) {
    outcome o =
        after_acquire(COORDINATOR, "at('2ms', " ACQUIRE "), drop('REQUEST', nth(2)), " RELEASES);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_INCONCLUSIVE);
    outcome_clear(&o);
}

Test (silent_mistakes, a_node_may_request_a_lock_again_after_its_request_has_ended) {
    static const char *const cases[][2] = {
        {COORDINATOR, RELEASES},
        {LOCK_THAT("me:indicate('GRANTED')"), "at('2ms', crash(1, { lasts = '1ms' }))"},
        {LOCK_THAT("me:indicate('GRANTED') me:indicate('LOST')"), "at('2ms', " RELEASE ")"},
        {LOCK_THAT("me:indicate(me.n == 1 and 'DEADLOCK' or 'GRANTED')"), "at('1s', crash(0))"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *more = g_strconcat("at('9ms', " ACQUIRE "), ", cases[i][1], NULL);
        outcome o = after_acquire(cases[i][0], more);
        cr_expect_null(strstr(o.result->remarks, "wrong_request"), "%zu: %s", i, o.result->remarks);
        cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_HOLDS, "%zu",
                     i);
        outcome_clear(&o);
        g_free(more);
    }
}

/* The first call is never answered. One timer, which no call has set, answers the second one. */
#define TWO_CALLS(first_id, answer)                                                                \
    "return scenario { nodes = 1, duration = '1s', run = algorithm { name = 'a', provides = 'x', " \
    "requests = { CALL = { id = 0 }, OTHER = { id = 0 } }, indications = { DONE = " answer " }, "  \
    "answers = { CALL = 'DONE' }, on_request = { CALL = function() end, OTHER = function() end "   \
    "}, "                                                                                          \
    "on_boot = function(me) me:arm('t', '9ms') end, "                                              \
    "on_timer = { t = function(me) me:indicate('DONE', " answer ") end } } {}, faults = { "        \
    "at('1ms', request(0, " first_id ")), at('2ms', request(0, 'CALL', { id = 2 })) } }"

Test (silent_mistakes, response_times_that_rest_on_the_oldest_request_are_a_remark) {
    static const struct {
        const char *scenario;
        bool is_guessed;
    } cases[] = {
        {TWO_CALLS("'CALL', { id = 1 }", "{}"), true},
        {TWO_CALLS("'CALL', { id = 2 }", "{ id = 2 }"), true},
        {TWO_CALLS("'CALL', { id = 1 }", "{ id = 1 }"), false},
        {TWO_CALLS("'CALL', { id = 1 }", "{ id = 2 }"), false},
        {TWO_CALLS("'OTHER'", "{}"), false},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i].scenario, 1, NULL);
        GString *text = g_string_new(NULL);
        summary_append(o.scenario, o.result, false, text);
        bool is_guessed = cases[i].is_guessed;
        cr_expect_eq(strstr(o.result->remarks, "guessed_pairs") != NULL, is_guessed, "%zu", i);
        cr_expect_eq(strstr(text->str, "1 of 2 requests\n") != NULL, is_guessed, "%s", text->str);
        g_string_free(text, TRUE);
        outcome_clear(&o);
    }
}
