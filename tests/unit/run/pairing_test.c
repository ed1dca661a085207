/* Metrics and atomic_register agree with the clients about which answer ends which request. */
#include "steps.h"

#include "../observe/metric_text.h"

static void run_has(const char *text, const char *metric, const char *value)
{
    outcome o = perform(text, 1, NULL);
    expect_metric(o.result->metrics, metric, value, text);
    outcome_clear(&o);
}

/* A timer answers every 10 ms with the sum, which at first is the value of the request. */
#define SUMS(rest)                                                                                 \
    "local a = algorithm { name = 'a', requests = { ADD = { value = 0 } },\n"                      \
    "indications = { OK = { value = 0 } }, answers = { ADD = 'OK' }, state = { x = 0, w = false "  \
    "},\n"                                                                                         \
    "on_boot = function(me) me:arm('t', '10ms') end,\n"                                            \
    "on_request = { ADD = function(me, m) me.x = me.x + m.value me.w = true end },\n"              \
    "on_timer = { t = function(me) me:arm('t', '10ms')\n"                                          \
    "if me.w then me.w = false me:indicate('OK', { value = me.x }) end end } }\n"                  \
    "return scenario { nodes = 1, run = a {}, duration = '95ms', " rest " }"

Test (pairing, an_answer_can_have_another_value_than_its_request) {
    const char *const texts[] =
        {SUMS("workload = request_clients { requests = 4, think = '13ms' }"),
         SUMS("faults = { every('20ms', request(0, 'ADD', { value = 1 }), { from = '3ms' }) }")};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        run_has(texts[i], "unanswered", "0");
        run_has(texts[i], "response_ns", "7000000");
    }
}

/* Node 0 has the register; a round trip takes 10 ms. `read`: what it answers. */
#define SERVER(read, rest)                                                                         \
    "local v = { value = 0 } local a = algorithm { name = 'a', promises = { 'atomic_register' "    \
    "},\n"                                                                                         \
    "requests = { READ = {}, WRITE = v, CAS = { from = 0, to = 0 } }, state = { x = 0 },\n"        \
    "indications = { READ_OK = v, WRITE_OK = v, CAS_OK = {}, CAS_FAILED = {} },\n"                 \
    "answers = { READ = 'READ_OK', WRITE = 'WRITE_OK', CAS = { 'CAS_OK', 'CAS_FAILED' } },\n"      \
    "messages = { Q = {}, R = v, W = v, K = v, C = { a = 0, b = 0 }, D = { ok = false } },\n"      \
    "on_request = { READ = function(me) me:send(0, 'Q') end,\n"                                    \
    "WRITE = function(me, m) me:send(0, 'W', m) end,\n"                                            \
    "CAS = function(me, m) me:send(0, 'C', { a = m.from, b = m.to }) end }, on_message = {\n"      \
    "Q = function(me, m) me:send(m.from, 'R', { value = " read " }) end,\n"                        \
    "W = function(me, m) me.x = m.value me:send(m.from, 'K', m) end,\n"                            \
    "C = function(me, m) me:send(m.from, 'D', { ok = me.x == m.a })\n"                             \
    "if me.x == m.a then me.x = m.b end end,\n"                                                    \
    "R = function(me, m) me:indicate('READ_OK', m) end,\n"                                         \
    "K = function(me, m) me:indicate('WRITE_OK', m) end,\n"                                        \
    "D = function(me, m) me:indicate(m.ok and 'CAS_OK' or 'CAS_FAILED') end } }\n"                 \
    "return scenario { nodes = 2, run = a {}, links = { latency = '5ms' }, " rest " }"
#define CLIENT(fault, calls)                                                                       \
    "faults = { " fault " }, processes = { process(1, function(p) " calls " end) }"
#define READS_TWICE                                                                                \
    "p:ask('READ', {}, { timeout = '20ms' }) p:ask('WRITE', { value = 1 }) p:ask('READ')"

static void expect_register(const char *text, verdict expected)
{
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(verdict_of(&o, "atomic_register")->finding.verdict, expected, "%s", text);
    outcome_clear(&o);
}

Test (pairing, after_a_timeout_the_answer_ends_the_new_request) {
    expect_register(
        SERVER("me.x",
               CLIENT("drop('C', nth(1))",
                      "p:ask('CAS', { from = 5 }, { timeout = '1s' }) p:ask('CAS', { to = 1 })")),
        VERDICT_HOLDS);
    expect_register(SERVER("me.x", CLIENT("drop('Q', nth(1))", READS_TWICE)), VERDICT_HOLDS);
    expect_register(SERVER("0", CLIENT("drop('Q', nth(1))", READS_TWICE)), VERDICT_VIOLATED);
}

Test (pairing, a_violation_by_a_late_answer_is_inconclusive) {
    expect_register(
        SERVER("me.x",
               CLIENT("",
                      "p:ask('CAS', { to = 1 }, { timeout = '2ms' }) p:ask('CAS', { from = 5 })")),
        VERDICT_INCONCLUSIVE);
}

Test (pairing, an_answer_from_before_a_crash_ends_no_planned_request_with_equal_fields) {
    run_has(SERVER("me.x", "duration = '200ms', faults = { every('4ms', request(1, 'WRITE')), "
                           "at('9ms', crash(1, { lasts = '1ms' })) }"),
            "response_ns", "10000000");
}

Test (pairing, a_request_that_reacts_to_a_record_replaces_no_other_one) {
    const char *text =
        SERVER("me.x",
               "duration = '1s', faults = { at('1ms', request(1, 'WRITE')), when({ indication = "
               "'WRITE_OK' }, nth(1), request(1, 'READ'), request(1, 'READ')) }");
    run_has(text, "unanswered", "0");
}

#define REGISTER "READ = {}, WRITE = v(0)", "READ_OK = v(0), WRITE_OK = {}"
#define TWO_WRITES                                                                                 \
    "step(0, 'WRITE', v(1)) step(0, 'WRITE', v(2)) step(0, 'WRITE_OK', {}) "                       \
    "local function read(x) step(1, 'READ', {}) step(1, 'READ_OK', v(x)) end "

Test (pairing, a_violation_must_remain_with_every_pairing) {
    judge("atomic_register", REGISTER, TWO_WRITES "read(2) read(1)", VERDICT_INCONCLUSIVE,
          "unless an answer belongs to another request");
    judge("atomic_register", REGISTER, TWO_WRITES "read(3)", VERDICT_VIOLATED, "reads 3");
    judge("atomic_register", REGISTER, TWO_WRITES "step(0, 'WRITE_OK', {}) read(2) read(1)",
          VERDICT_VIOLATED, "reads 1");
}

/* Node 0 has two registers; a round trip takes 10 ms. `written`: the fields of WRITE_OK. */
#define KEYS(store, written, rest)                                                                 \
    "local e = { key = 0, value = 0 } local a = algorithm { name = 'a', "                          \
    "promises = { 'atomic_register' }, requests = { READ = { key = 0 }, WRITE = e },\n"            \
    "indications = { READ_OK = e, WRITE_OK = { key = 0 } }, state = { x = per_node(0) },\n"        \
    "answers = { READ = 'READ_OK', WRITE = 'WRITE_OK' }, messages = { Q = e, R = e },\n"           \
    "on_request = { READ = function(me, m) me:send(0, 'Q', { key = m.key }) end,\n"                \
    "WRITE = function(me, m) " store " me:indicate('WRITE_OK', " written ") end },\n"              \
    "on_message = { R = function(me, m) me:indicate('READ_OK', m) end, Q = function(me, m)\n"      \
    "me:send(m.from, 'R', { key = m.key, value = me.x[m.key] }) end } }\n"                         \
    "return scenario { nodes = 2, run = a {}, links = { latency = '5ms' }, " rest " }"

Test (pairing, a_client_takes_an_answer_with_another_key) {
    const char *text =
        KEYS("", "{}",
             CLIENT("", "p:ask('WRITE', { key = 1, value = 5 }) p:ask('READ', { key = 1 })"));
    expect_register(text, VERDICT_VIOLATED);
    run_has(text, "unanswered", "0");
}

Test (pairing, a_late_answer_with_another_key_is_no_violation) {
    expect_register(KEYS("me.x[m.key] = m.value", "{ key = m.key }",
                         "faults = { at('0ms', request(0, 'WRITE', { key = 1, value = 5 })) }, "
                         "processes = { process(1, function(p) p:sleep('1ms') p:ask('READ', "
                         "{ key = 0 }, { timeout = '2ms' }) p:ask('READ', { key = 1 }) "
                         "p:sleep('1s') end) }"),
                    VERDICT_INCONCLUSIVE);
}

Test (pairing, a_read_with_a_wrong_key_is_no_violation) {
    judge("atomic_register", "READ = { key = 0 }, WRITE = { key = 0, value = 0 }",
          "READ_OK = { key = 0, value = 0 }, WRITE_OK = {}",
          "step(0, 'READ', { key = 1 }) step(0, 'READ_OK', { value = 5 })", VERDICT_INCONCLUSIVE,
          "READ_OK with another `key`");
}

/* No write has an effect. That of key 1 leads to an answer with key 0, and then to `more`. */
#define ANSWERS_KEY_0(more)                                                                        \
    "local e = { key = 0, value = 0 } local a = algorithm { name = 'a', promises = { "             \
    "'atomic_register' },\n"                                                                       \
    "requests = { READ = { key = 0 }, WRITE = e }, indications = { READ_OK = e, WRITE_OK = { key " \
    "= 0 } },\n"                                                                                   \
    "answers = { READ = 'READ_OK', WRITE = 'WRITE_OK' }, on_request = {\n"                         \
    "READ = function(me) me:indicate('READ_OK') end,\n"                                            \
    "WRITE = function(me, m) if m.key == 1 then me:indicate('WRITE_OK') " more " end end } }\n"    \
    "return scenario { nodes = 1, run = a {}, duration = '1s', faults = {\n"                       \
    "at('1ms', request(0, 'WRITE', { value = 5 })), at('2ms', request(0, 'WRITE', { key = 1 "      \
    "})),\n"                                                                                       \
    "at('3ms', request(0, 'READ')) } }"

Test (pairing, an_answer_is_doubted_until_the_request_that_led_to_it_has_its_own) {
    expect_register(ANSWERS_KEY_0(""), VERDICT_INCONCLUSIVE);
    expect_register(ANSWERS_KEY_0("me:indicate('WRITE_OK', { key = 1 })"), VERDICT_VIOLATED);
}

Test (pairing, a_register_does_not_hold_because_its_answers_have_a_wrong_key) {
    expect_register(KEYS("", "{}",
                         "duration = '1s', faults = { at('1ms', request(1, 'WRITE', { key = 1, "
                         "value = 5 })), at('2ms', request(1, 'READ', { key = 1 })) }"),
                    VERDICT_INCONCLUSIVE);
}

/* One node executes its log, an entry in 10 ms. It crashes during the first request, and then
 * redoes it. `apply`: what it does with entry `x`. */
#define REDOES(property, operations, entry, apply, requests)                                       \
    "local v, l = { value = 0 }, { values = list(8, 0) }\n"                                        \
    "local function go(me) if #me.log > 0 then me:arm('t', '10ms') end end\n"                      \
    "local function add(me, m) me.log:add(" entry ") if #me.log == 1 then go(me) end end\n"        \
    "local function ask(t, name, m) return at(t * ms, request(0, name, m)) end\n"                  \
    "local a = algorithm { name = 'a', promises = { '" property "' }, " operations ",\n"           \
    "stable = { log = list(8, 0), x = 0 }, on_boot = go,\n"                                        \
    "on_timer = { t = function(me) local x = me.log:remove(1) " apply " go(me) end } }\n"          \
    "return scenario { nodes = 1, run = a {}, duration = '1s',\n"                                  \
    "faults = { at('2ms', crash(0, { lasts = '1ms' })), " requests " } }"

static void expect_after_redo(const char *text, const char *name, verdict expected, bool is_guessed)
{
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(verdict_of(&o, name)->finding.verdict, expected, "%s", text);
    cr_expect_eq(o.result->remarks && strstr(o.result->remarks, "guessed_pairs"), is_guessed, "%s",
                 text);
    outcome_clear(&o);
}

#define REDOES_WRITE(apply, requests)                                                              \
    REDOES("atomic_register",                                                                      \
           "requests = { WRITE = v, READ = {} }, indications = { WRITE_OK = {}, READ_OK = v },\n"  \
           "answers = { WRITE = 'WRITE_OK', READ = 'READ_OK' }, on_request = { WRITE = add,\n"     \
           "READ = function(me) me:indicate('READ_OK', { value = me.x }) end }",                   \
           "m.value", apply, "ask(1, 'WRITE', { value = 7 }), " requests)
#define WRITES_8 "ask(5, 'WRITE', { value = 8 }), ask(15, 'READ'), ask(30, 'READ')"

Test (pairing, a_redone_write_is_no_violation) {
    expect_after_redo(REDOES_WRITE("me.x = x me:indicate('WRITE_OK')", WRITES_8), "atomic_register",
                      VERDICT_INCONCLUSIVE, true);
}

Test (pairing, a_violation_after_a_crash_remains_if_no_answer_is_in_doubt) {
    expect_after_redo(REDOES_WRITE("if x == 8 then me:indicate('WRITE_OK') end", WRITES_8),
                      "atomic_register", VERDICT_VIOLATED, false);
    expect_after_redo(REDOES_WRITE("me:indicate('WRITE_OK')",
                                   "ask(15, 'WRITE', { value = 8 }), ask(30, 'READ')"),
                      "atomic_register", VERDICT_VIOLATED, false);
}

#define REDOES_TXN(apply, time)                                                                    \
    REDOES("serializable",                                                                         \
           "requests = { TXN = l }, indications = { TXN_OK = l, TXN_ABORTED = {} },\n"             \
           "answers = { TXN = { 'TXN_OK', 'TXN_ABORTED' } }, on_request = { TXN = add }",          \
           "m.values[2]",                                                                          \
           "if x == 0 then me:indicate('TXN_OK', { values = { 1, 7 } }) else " apply " end",       \
           "ask(1, 'TXN', { values = { 1, 7 } }), ask(" time ", 'TXN', { values = { 1, 0 } })")

Test (pairing, a_redone_transaction_is_inconclusive) {
    expect_after_redo(REDOES_TXN("me:indicate('TXN_OK')", "5"), "serializable",
                      VERDICT_INCONCLUSIVE, true);
    expect_after_redo(REDOES_TXN("me:indicate('TXN_ABORTED')", "20"), "serializable",
                      VERDICT_INCONCLUSIVE, false);
}

#define REDOES_ECHO(value)                                                                         \
    REDOES("echo_repeats",                                                                         \
           "requests = { ECHO = v }, indications = { ECHO_OK = v }, on_request = { ECHO = add }",  \
           "m.value", "me:indicate('ECHO_OK', { value = " value " })",                             \
           "ask(1, 'ECHO', { value = 7 }), ask(5, 'ECHO', { value = 8 })")

Test (pairing, an_echo_from_before_a_crash_may_come_once) {
    expect_after_redo(REDOES_ECHO("x"), "echo_repeats", VERDICT_HOLDS, false);
    expect_after_redo(REDOES_ECHO("7"), "echo_repeats", VERDICT_VIOLATED, false);
}

Test (pairing, a_read_between_an_old_and_a_new_acknowledgement_is_no_violation) {
    expect_after_redo(
        REDOES("exact_sum",
               "requests = { ADD = v, READ = {} }, indications = { ADD_OK = {}, READ_OK = v },\n"
               "on_request = { ADD = add,\n"
               "READ = function(me) me:indicate('READ_OK', { value = me.x }) end }",
               "m.value", "me.x = me.x + x me:indicate('ADD_OK')",
               "ask(1, 'ADD', { value = 7 }), ask(5, 'ADD', { value = 8 }), ask(15, 'READ')"),
        "exact_sum", VERDICT_INCONCLUSIVE, false);
}

Test (pairing, a_redone_send_is_no_violation) {
    expect_after_redo(REDOES("polls_in_order",
                             "requests = { SEND = { stream = 0, value = 0 } },\n"
                             "indications = { SEND_OK = v }, on_request = { SEND = add }",
                             "m.value", "me:indicate('SEND_OK', { value = x })",
                             "ask(1, 'SEND', { value = 7 }), ask(5, 'SEND', { value = 8 })"),
                      "polls_in_order", VERDICT_INCONCLUSIVE, false);
}

Test (pairing, a_value_that_no_request_writes_is_a_violation_despite_old_answers) {
    expect_after_redo(REDOES_WRITE("me.x = x + 70 me:indicate('WRITE_OK')", WRITES_8),
                      "atomic_register", VERDICT_VIOLATED, true);
}

/* The crash ends the first write. A new one sends `copies` messages, each of which is answered
 * after `also`. The node never stores a value. */
#define ACKNOWLEDGES(copies, also)                                                                 \
    "local v = { value = 0 }\n"                                                                    \
    "local a = algorithm { name = 'a', promises = { 'atomic_register' }, messages = { M = 'm' "    \
    "},\n"                                                                                         \
    "requests = { WRITE = v, READ = {} }, indications = { WRITE_OK = {}, READ_OK = v },\n"         \
    "answers = { WRITE = 'WRITE_OK', READ = 'READ_OK' }, state = { n = 0 }, on_request = {\n"      \
    "WRITE = function(me, m) for i = 1, m.value == 8 and " copies " or 0 do me:send(1, 'M') end\n" \
    "end, READ = function(me) me:indicate('READ_OK') end },\n"                                     \
    "on_message = { M = function(me) if me.id == 1 then return me:send(0, 'M') end\n"              \
    "me.n = me.n + 1 " also " me:indicate('WRITE_OK') end } }\n"                                   \
    "return scenario { nodes = 2, run = a {}, duration = '1s', links = { latency = '1ms' },\n"     \
    "faults = { at('1ms', request(0, 'WRITE', { value = 7 })),\n"                                  \
    "at('2ms', crash(0, { lasts = '1ms' })), at('5ms', request(0, 'WRITE', { value = 8 })),\n"     \
    "at('30ms', request(0, 'READ')) } }"

Test (pairing, a_repeated_acknowledgement_is_no_old_answer) {
    expect_after_redo(ACKNOWLEDGES("2", ""), "atomic_register", VERDICT_VIOLATED, false);
}

Test (pairing, the_handler_of_an_answer_can_start_the_next_entry_of_a_log) {
    expect_after_redo(ACKNOWLEDGES("1", "if me.n == 1 then me:send(1, 'M') end"), "atomic_register",
                      VERDICT_INCONCLUSIVE, true);
}

Test (pairing, an_echo_is_not_missing_because_its_client_has_taken_an_old_one) {
    expect_after_redo(
        "local v = { value = 0 }\n"
        "local function go(me) if #me.log > 0 then me:arm('t', '20ms') end end\n"
        "local a = algorithm { name = 'a', promises = { 'echo_repeats' }, on_boot = go,\n"
        "requests = { ECHO = v }, indications = { ECHO_OK = v }, answers = { ECHO = 'ECHO_OK' },\n"
        "stable = { log = list(9, 0) }, on_request = { ECHO = function(me, m)\n"
        "me.log:add(m.value) if #me.log == 1 then go(me) end end }, on_timer = {\n"
        "t = function(me) me:indicate('ECHO_OK', { value = me.log:remove(1) }) go(me) end } }\n"
        "return scenario { nodes = 1, run = a {},\n"
        "workload = request_clients { think = '1ms', requests = 3 },\n"
        "faults = { at('10ms', crash(0, { lasts = '1ms' })) } }",
        "echo_repeats", VERDICT_INCONCLUSIVE, false);
}

Test (pairing, an_answer_finds_its_cause_among_hundreds_of_requests_in_flight) {
    run_has(
        "local a = algorithm { name = 'a', requests = { JOB = {} }, indications = { OK = {} },\n"
        "answers = { JOB = 'OK' }, messages = { M = 'm' },\n"
        "on_request = { JOB = function(me) me:send(0, 'M') end }, on_message = {\n"
        "M = function(me) if me.id == 0 then me:send(1, 'M') else me:indicate('OK') end end } }\n"
        "return scenario { nodes = 2, run = a {}, links = { latency = '400ms' },\n"
        "duration = '2s', faults = { every('1ms', request(1, 'JOB')), drop('M', nth(1)) } }",
        "response_ns", "800000000");
}

Test (pairing, keys_with_the_same_short_hash_are_different) { /* that of g_str_hash() */
    outcome o = perform(
        "local key = { key = one_of('ar', 'c0') }\n"
        "local a = algorithm { name = 'a', requests = { GET = key }, indications = { GOT = key },\n"
        "answers = { GET = 'GOT' }, promises = { 'every_request_answered' },\n"
        "on_request = { GET = function(me) me:indicate('GOT', { key = 'ar' }) end } }\n"
        "return scenario { nodes = 1, run = a {}, duration = '1s',\n"
        "faults = { at('1ms', request(0, 'GET', { key = 'c0' })) } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "every_request_answered")->finding.verdict, VERDICT_VIOLATED);
    outcome_clear(&o);
}

/* The first READ is answered with 99 after 10 ms, the second one with `second` immediately. */
static void expect_unwritten_read(const char *second, const char *clients)
{
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', promises = { 'atomic_register' }, state = { n = 0 },\n"
        "requests = { READ = {}, WRITE = { value = 0 } }, answers = { READ = 'READ_OK', WRITE = "
        "'WRITE_OK' },\n"
        "indications = { READ_OK = { value = 0 }, WRITE_OK = {} }, on_request = {\n"
        "WRITE = function(me) me:indicate('WRITE_OK') end, READ = function(me) me.n = me.n + 1\n"
        "if me.n == 1 then me:arm('t', '10ms') else me:indicate('READ_OK', { value = %s }) end end "
        "},\n"
        "on_timer = { t = function(me) me:indicate('READ_OK', { value = 99 }) end } }\n"
        "return scenario { nodes = 1, run = a {}, duration = '1s', %s }",
        second, clients);
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(verdict_of(&o, "atomic_register")->finding.verdict, VERDICT_VIOLATED, "%s", text);
    outcome_clear(&o);
    g_free(text);
}

Test (pairing, a_value_that_nobody_writes_is_wrong_with_any_pairing) {
    expect_unwritten_read(
        "1", "processes = { process(0, function(p) p:ask('WRITE', { value = 1 }) "
             "p:ask('READ', {}, { timeout = '5ms' }) p:ask('READ') p:sleep('20ms') end) }");
    expect_unwritten_read(
        "99", "faults = { at('1ms', request(0, 'READ')), at('2ms', request(0, 'READ')) }");
}
