/* What the summary and the JSON object say about requests and their answers. */
#include "explanations.h"

Test (explain_answers, a_delivery_without_its_origin_is_called_so) {
    expect_words(
        "return scenario { nodes = 2, byzantine = { 1 }, duration = '1s', run = algorithm { "
        "name = 'a', provides = 'broadcast', promises = { 'reliable_delivery' }, "
        "requests = { BROADCAST = { value = 0 } }, "
        "indications = { DELIVER = { origin = nobody, value = 0 } }, on_request = { "
        "BROADCAST = function(me, m) me:indicate('DELIVER', m) end } } {}, "
        "faults = { at('1ms', request(0, 'BROADCAST', { value = 7 })) } }",
        "has delivered 7 without an origin", true);
}

/* Node 0 answers only the first ECHO. */
#define ONE_ECHO(more)                                                                             \
    "return scenario { nodes = 1, duration = '1s', run = algorithm { name = 'a', "                 \
    "state = { count = 0 }, requests = { ECHO = {} }, indications = { ECHO_OK = {} }, "            \
    "answers = { ECHO = 'ECHO_OK' }, on_request = { ECHO = function(me) "                          \
    "me.count = me.count + 1 if me.count == 1 then me:indicate('ECHO_OK') end end } } {}, " more   \
    "}"
#define ECHO_AT(time) "at('" time "', request(0, 'ECHO')), "
#define EXPECTS_ANSWERS "expect = { every_request_answered = 'holds' }, "

Test (explain_answers, a_scenario_without_request_clients_can_expect_answers) {
    expect_words(ONE_ECHO(EXPECTS_ANSWERS "faults = { " ECHO_AT("1ms") "}"),
                 "every_request_answered holds", true);
    expect_words(ONE_ECHO(EXPECTS_ANSWERS "faults = { " ECHO_AT("1ms") ECHO_AT("2ms") "}"),
                 "node 0 has been waiting for an answer to ECHO since 2.00 ms", true);
    expect_words(ONE_ECHO("faults = { " ECHO_AT("1ms") ECHO_AT("2ms") "}"),
                 "every_request_answered", false);
}

Test (explain_answers, clients_that_cannot_send_the_read_of_an_algorithm_say_so) {
    expect_words("return scenario { nodes = 1, workload = request_clients { requests = 1 }, "
                 "run = algorithm { name = 'a', indications = { ADD_OK = {} }, "
                 "requests = { ADD = { value = 0 }, READ = { id = 0 } }, "
                 "answers = { ADD = 'ADD_OK' }, on_request = { READ = function() end, "
                 "ADD = function(me) me:indicate('ADD_OK') end } } {} }",
                 "never read, not even at the end: they need the request READ = {}", true);
}

/* Node 1 asks node 0 with the values 1 and 2 in this field. Its answers have `answer` there. */
#define TWO_GETS(field, answer, second, faults)                                                    \
    "return scenario { nodes = 2, duration = '1s', links = { latency = '10ms' }, run = algorithm " \
    "{ "                                                                                           \
    "name = 'a', promises = { 'every_request_answered' }, answers = { GET = 'GET_OK' }, "          \
    "requests = { GET = { " field " = 0 } }, indications = { GET_OK = { " field " = 0 } }, "       \
    "messages = { Q = { n = 0 }, A = { n = 0 } }, "                                                \
    "on_request = { GET = function(me, m) me:send(0, 'Q', { n = m." field " }) end }, "            \
    "on_message = { Q = function(me, m) me:send(m.from, 'A', m) end, "                             \
    "A = function(me, m) me:indicate('GET_OK', { " field " = " answer " }) end } } {}, "           \
    "faults = { at('100ms', request(1, 'GET', { " field " = 1 })), "                               \
    "at('" second "', request(1, 'GET', { " field " = 2 })), " faults " } }"
#define COPY_AND_LOSS "duplicate('A', nth(1), '200ms'), drop('Q', nth(2))"

Test (explain_answers, an_answer_for_another_request_does_not_count) {
    expect_words(TWO_GETS("key", "m.n", "105ms", ""), "every_request_answered holds", true);
    expect_words(TWO_GETS("key", "2", "105ms", ""), "every_request_answered violated", true);
    expect_words(TWO_GETS("key", "m.n", "200ms", COPY_AND_LOSS), "every_request_answered violated",
                 true);
    expect_words(TWO_GETS("key", "m.n", "200ms", "duplicate('A', nth(1), '95ms')"),
                 "every_request_answered holds", true);
    expect_words(TWO_GETS("id", "m.n", "200ms", COPY_AND_LOSS),
                 "every_request_answered inconclusive", true);
    expect_words(TWO_GETS("value", "7", "105ms", ""), "every_request_answered holds", true);
}

Test (explain_answers, the_request_without_an_answer_dates_the_violation) {
    expect_words(TWO_GETS("id", "m.n", "500ms", "drop('A', nth(1))"),
                 "the A from node 0 to node 1 was lost at 110 ms", true);
    expect_words(TWO_GETS("id", "m.n", "500ms", "drop('A', nth(1))"), "sent nothing", false);
}

/* The first GET has key 1 and value 5, and the other one the fields `second`. */
#define ANSWERS_GETS(second, handler)                                                              \
    "return scenario { nodes = 1, duration = '1s', run = algorithm { name = 'a', "                 \
    "promises = { 'every_request_answered' }, answers = { GET = { 'GET_OK', 'NOT_FOUND' } }, "     \
    "requests = { GET = { key = 0, value = 0 } }, "                                                \
    "indications = { GET_OK = { key = 0, value = 0 }, NOT_FOUND = {} }, "                          \
    "on_request = { GET = function(me, m) " handler " end }, on_timer = { t = function(me) "       \
    "me:indicate('NOT_FOUND') me:indicate('GET_OK', { key = 1 }) end } } {}, "                     \
    "faults = { at('1ms', request(0, 'GET', { key = 1, value = 5 })), "                            \
    "at('2ms', request(0, 'GET', " second ")) } }"

Test (explain_answers, answers_without_a_key_or_with_a_result_count) {
    expect_words(ANSWERS_GETS("{ key = 2 }", "me:arm('t', '5ms')"), "every_request_answered holds",
                 true);
    expect_words(ANSWERS_GETS("{ key = 1 }", "me:indicate('GET_OK', { key = 1, value = 5 })"),
                 "every_request_answered holds", true);
}

Test (explain_answers, a_copy_of_an_answer_hides_no_request_with_another_key) {
    expect_words(
        "local function put(key, value) return at('1ms', request(0, 'PUT', { key = key, value = "
        "value })) end "
        "return scenario { nodes = 1, duration = '1s', run = algorithm { name = 'a', "
        "promises = { 'every_request_answered' }, answers = { PUT = 'PUT_OK' }, "
        "requests = { PUT = { key = 0, value = 0 } }, indications = { PUT_OK = { key = 0, value = "
        "0 } }, "
        "on_request = { PUT = function(me) me:arm('t', '5ms') end }, on_timer = { t = function(me) "
        "for _, v in ipairs { 1, 1, 2 } do me:indicate('PUT_OK', { key = 1, value = v }) end end } "
        "} {}, "
        "faults = { put(2, 0), put(1, 1), put(1, 2) } }",
        "every_request_answered violated", true);
}

#define REPEATS_AN_ID(delay)                                                                       \
    "return scenario { nodes = 2, run = algorithm { name = 'a', provides = 'ids', "                \
    "promises = { 'unique_ids' }, requests = { GENERATE = {} }, state = { n = 0 }, "               \
    "indications = { GENERATE_OK = { value = 0 } }, answers = { GENERATE = 'GENERATE_OK' }, "      \
    "messages = { ASK = {}, ID = { value = 0 } }, on_request = { GENERATE = function(me) "         \
    "me:send(0, 'ASK') end }, on_message = { ID = function(me, m) me:indicate('GENERATE_OK', m) "  \
    "end, ASK = function(me, m) me.n = me.n + 1 me:send(m.from, 'ID', { value = me.n }) end } } "  \
    "{}, workload = request_clients { clients = { 1 }, think = '50ms', requests = 3 }, "           \
    "faults = { duplicate('ID', nth(1), '" delay "') } }"

Test (explain_answers, a_repeated_id_is_a_violation_only_if_a_request_gets_it) {
    expect_words(REPEATS_AN_ID("1ms"), "generates the same ID", false);
    expect_words(REPEATS_AN_ID("51ms"), "generates the same ID", true);
}

Test (explain_answers, a_value_that_a_byzantine_node_repeats_after_a_crash_has_no_wrong_order) {
    outcome o = perform(
        "return scenario { nodes = 2, byzantine = { 0 }, duration = '1s', run = algorithm { "
        "name = 'a', provides = 'b', promises = { 'total_order' }, messages = { M = { value = 0 } "
        "}, "
        "requests = { BROADCAST = { value = 0 } }, indications = { DELIVER = { origin = nobody, "
        "value = 0 } }, "
        "on_request = { BROADCAST = function(me, m) me:broadcast('M', m) end }, on_message = { "
        "M = function(me, m) me:indicate('DELIVER', { origin = m.from, value = m.value }) end } } "
        "{}, "
        "faults = { at('10ms', request(0, 'BROADCAST', { value = 7 })), at('20ms', crash(1, { "
        "lasts = '5ms' })), "
        "at('30ms', request(0, 'BROADCAST', { value = 8 })), at('40ms', request(0, 'BROADCAST', { "
        "value = 7 })) } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "total_order")->finding.verdict, VERDICT_INCONCLUSIVE);
    outcome_clear(&o);
}

#define READS_UNASKED(type, value)                                                                 \
    "return scenario { nodes = 1, run = algorithm { name = 'a', provides = 's', "                  \
    "promises = { 'every_value_read' }, requests = { INSERT = { value = " type " }, READ = {} }, " \
    "indications = { INSERT_OK = {}, READ_OK = { value = list(1, " type ") } }, "                  \
    "answers = { INSERT = 'INSERT_OK', READ = 'READ_OK' }, on_request = { INSERT = function() "    \
    "end, READ = function(me) me:indicate('READ_OK', { value = { " value " } }) end } } {}, "      \
    "duration = '1s', faults = { at('1ms', request(0, 'READ')) } }"

Test (explain_answers, the_values_of_a_set_are_written_as_their_type_requires) {
    expect_words(READS_UNASKED("nobody", "nobody"), "node 0 reads nobody, which", true);
    expect_words(READS_UNASKED("false", "true"), "node 0 reads true, which", true);
    expect_words(READS_UNASKED("'0s'", "'5ns'"), "node 0 reads 5 ns, which", true);
}

#define REGISTER(write, faults)                                                                    \
    "local r = algorithm { name = 'r', promises = { 'every_request_answered' }, "                  \
    "requests = { READ = {}, WRITE = {} }, indications = { READ_OK = {}, WRITE_OK = {} }, "        \
    "answers = { READ = 'READ_OK', WRITE = 'WRITE_OK' }, on_request = { "                          \
    "WRITE = function(me) " write " end, READ = function(me) me:indicate('READ_OK') end } } "      \
    "return scenario { nodes = 1, run = r {}, duration = '1s', "                                   \
    "faults = { at('1ms', request(0, 'WRITE')), " faults " } }"

Test (explain_answers, the_right_answer_to_another_request_is_not_called_wrong) {
    expect_words(REGISTER("me:indicate('READ_OK')", ""), "but received READ_OK", true);
    expect_words(REGISTER("", "at('5ms', request(0, 'READ'))"), "but received", false);
}

Test (explain_answers, half_an_operation_of_a_transaction_is_not_ignored) {
    expect_words(
        "local a = algorithm { name = 'a', provides = 'store', promises = { 'serializable' }, "
        "requests = { TXN = { values = list(8, 0) } }, indications = { TXN_OK = { values = list(8, "
        "0) } }, "
        "answers = { TXN = 'TXN_OK' }, on_request = { TXN = function(me) me:indicate('TXN_OK') end "
        "} } "
        "return scenario { nodes = 1, run = a {}, duration = '1s', "
        "faults = { at(0, request(0, 'TXN', { values = { 1, 5, 1 } })) } }",
        "has an odd number of values", true);
}

Test (explain_answers, an_answer_that_follows_from_an_ended_request_is_only_a_guess) {
    expect_words(SERVER("GET_FAILED"), "the response times rest on a guess", true);
}

Test (explain_answers, a_read_that_a_crash_has_prevented_is_not_only_blamed_on_the_duration) {
    expect_words("return scenario { nodes = 3, duration = '2s', run = memory.replicated { log = "
                 "log.raft {} }, "
                 "workload = programs { [1] = { wait('10ms'), read(0) } }, faults = { at('5ms', "
                 "crash(1, { lasts = '1ms' })) } }",
                 "a program ends when its node crashes", true);
}

Test (explain_answers, a_record_is_shown_with_its_own_members) {
    expect_words("return scenario { nodes = 2, duration = '1s', run = algorithm { name = 'a', "
                 "provides = 'consensus', promises = { 'agreement' }, "
                 "requests = { PROPOSE = { value = { x = 0, y = 0 } } }, indications = { DECIDE = "
                 "{ value = { p = 0, q = 0 } } }, "
                 "on_request = { PROPOSE = function(me, m) me:indicate('DECIDE', { value = { p = "
                 "m.value.y, q = m.value.x } }) end } } {}, "
                 "faults = { at(0, request(0, 'PROPOSE', { value = { x = 1, y = 2 } }), request(1, "
                 "'PROPOSE', { value = { x = 2, y = 1 } })) } }",
                 "DECIDE {p=2 q=1}", true);
}

Test (explain_answers, long_values_that_begin_alike_look_different) {
    static const char text[] =
        "local a = algorithm { name = 'a', provides = 'consensus', promises = { 'agreement' }, "
        "requests = { PROPOSE = { value = list(99, 0) } }, "
        "indications = { DECIDE = { value = list(99, 0) } }, "
        "on_request = { PROPOSE = function(me, m) me:indicate('DECIDE', m) end } } "
        "local function propose(node) local t = { } for i = 1, 90 do t[i] = i end t[91] = node "
        "return at(0, request(node, 'PROPOSE', { value = t })) end "
        "return scenario { nodes = 2, run = a {}, duration = '1s', "
        "faults = { propose(0), propose(1) } }";
    outcome o = perform(text, 1, NULL);
    const char *reason = g_array_index(o.result->verdicts, run_verdict, 0).finding.reason;
    const char *first = strstr(reason, "(checksum "), *second = g_strrstr(reason, "(checksum ");
    cr_expect(first && strncmp(first, second, strlen("(checksum 12345678)")) != 0, "%s", reason);
    outcome_clear(&o);
}

#define FORGETFUL_STORE(answers)                                                                   \
    "return scenario { nodes = 1, duration = '1s', run = algorithm { name = 'a', provides = 's', " \
    "promises = { 'every_request_answered' }, requests = { GET = {}, PUT = {} }, "                 \
    "indications = { GOT = {}, ACK = {} }, answers = { " answers " }, on_request = { "             \
    "GET = function(me) me:indicate('GOT') end, PUT = function(me) me:indicate('ACK') end } } "    \
    "{}, faults = { at(0, request(0, 'GET'), request(0, 'PUT')) } }"

Test (explain_answers, a_request_that_answers_does_not_name_gets_a_remark) {
    expect_words(FORGETFUL_STORE("GET = 'GOT'"), "names no answer for it; is ACK one?", true);
    expect_words(FORGETFUL_STORE("GET = 'GOT', PUT = 'ACK'"), "unchecked_request", false);
}

Test (explain_answers, this_remark_is_about_the_service_of_the_clients_if_there_are_two) {
    expect_words(
        "local function store(name, ask, tell) return algorithm { name = name, provides = name,\n"
        "  requests = { [ask] = { value = 0 }, [tell] = {} }, answers = { [ask] = ask .. '_OK' },\n"
        "  indications = { [ask .. '_OK'] = { value = 0 }, [tell .. '_OK'] = {} },\n"
        "  on_request = { [ask] = function(me, m) me:indicate(ask .. '_OK', m) end,\n"
        "    [tell] = function() end } } {} end\n"
        "return scenario { nodes = 1, run = { store('b', 'PING', 'TELL'),\n"
        "  store('a', 'ECHO', 'PUT') }, workload = request_clients { requests = 1 } }",
        "`answers` of a names no answer for it", true);
}

Test (explain_answers, final_reads_cancel_no_fault_that_can_violate_safety) {
    expect_words(GOSSIP("no_creation", "at('20s', crash(1, { lasts = '1s' }))"), "did not happen",
                 false);
}

Test (explain_answers, a_call_that_only_watches_postpones_no_final_read) {
    expect_words(GOSSIP("no_creation", "at('20s', call(function() end))"), "did not happen", true);
}

/* One timer answers all reads, so the final ones follow from an old request. */
Test (explain_answers, a_final_read_makes_no_response_time_a_guess) {
    expect_words(
        "local a = algorithm { name = 'a', provides = 'a', requests = { WRITE = { value = 0 }, "
        "READ = {} }, "
        "indications = { WRITE_OK = {}, READ_OK = { value = 0 } }, answers = { WRITE = 'WRITE_OK', "
        "READ = 'READ_OK' }, "
        "state = { reads = false, runs = false }, on_timer = { tick = function(me) "
        "if me.reads then me.reads = false me:indicate('READ_OK') end me:arm('tick', '100ms') end "
        "}, "
        "on_request = { WRITE = function(me) me:indicate('WRITE_OK') end, READ = function(me) "
        "me.reads = true if not me.runs then me.runs = true me:arm('tick', '100ms') end end } } "
        "return scenario { nodes = 1, run = a {}, workload = request_clients { think = '10ms', "
        "requests = 6, reads = '50%' } }",
        "guessed pairs", false);
}

#define TWO_ACQUIRE(releases)                                                                      \
    "local release = function(who) return request(who, 'RELEASE', { resource = 0 }) end "          \
    "return scenario { nodes = 3, duration = '1s', run = mutex.coordinator {}, faults = { "        \
    "at('990ms', request(1, 'ACQUIRE', { resource = 0 })), "                                       \
    "at('995ms', request(2, 'ACQUIRE', { resource = 0 })), " releases " }"

Test (explain_answers, a_release_after_the_duration_can_end_a_wait) {
    const char *const undecided = "every_request_granted inconclusive";
    expect_words(TWO_ACQUIRE("}"), "every_request_granted violated", true);
    expect_words(TWO_ACQUIRE("at('2s', release(1)) }"), undecided, true);
    expect_words(TWO_ACQUIRE("at('2s', release(2)) }"), "every_request_granted violated", true);
    expect_words(TWO_ACQUIRE("every('2s', release(1)) }"), undecided, true);
    expect_words(TWO_ACQUIRE("when({ indication = 'GRANTED' }, each(), { after = '20ms' }, "
                             "release(self())) }"),
                 undecided, true);
    expect_words(TWO_ACQUIRE("}, processes = { process(0, function(p) p:sleep('2s') "
                             "act(release(1)) end), process(0, function(p) p:sleep('999ms') "
                             "p:lock(0) p:unlock(0) end) }"),
                 undecided, true);
}

Test (explain_answers, a_release_that_nobody_waits_for_hides_no_hang) {
    expect_words(
        "return scenario { nodes = 3, resources = 2, duration = '1s', run = mutex.coordinator {}, "
        "faults = { at('10ms', request(2, 'ACQUIRE', { resource = 1 })), drop('GRANT', nth(1)), "
        "at('900ms', request(1, 'ACQUIRE', { resource = 0 })), "
        "at('2s', request(1, 'RELEASE', { resource = 0 })) } }",
        "every_request_granted violated", true);
}

Test (explain_answers, a_request_of_a_crashed_node_waits_no_longer) {
    expect_words("local a = algorithm { name = 'a', provides = 'p', requests = { ASK = {} }, "
                 "indications = { OK = {} }, answers = { ASK = 'OK' }, on_request = { ASK = "
                 "function() end } } "
                 "property('never', 'is false', function() return 'no' end) "
                 "return scenario { nodes = 2, duration = '1s', run = a {}, faults = { "
                 "at('1ms', request(1, 'ASK')), at('2ms', crash(1, { lasts = '1ms' })), "
                 "at('2s', request(0, 'ASK')) } }",
                 "never violated", true);
}

/* A service that answers ASK at the next FLUSH. */
#define BATCHES(keys)                                                                              \
    "local a = algorithm { name = 'a', provides = 'p', requests = { ASK = {}, FLUSH = {} }, "      \
    "indications = { OK = {} }, answers = { ASK = 'OK' }, state = { asked = false }, "             \
    "on_request = { ASK = function(me) me.asked = true end, FLUSH = function(me) "                 \
    "if me.asked then me.asked = false me:indicate('OK') end end } } "                             \
    "local function flusher(node) return process(node, function(p) p:serve() while true do "       \
    "p:sleep('30ms') p:ask('FLUSH') end end) end "                                                 \
    "return scenario { nodes = 2, duration = '1s', run = a {}, "                                   \
    "expect = { every_request_answered = 'holds' }, " keys " }"

Test (explain_answers, a_request_can_wait_for_what_the_duration_has_left_out) {
    const char *const undecided = "every_request_answered inconclusive";
    const char *const violated = "every_request_answered violated";
    expect_words(BATCHES("faults = { at('995ms', request(0, 'ASK')) }, processes = { flusher(0) }"),
                 undecided, true);
    expect_words(BATCHES("faults = { at('5ms', request(0, 'ASK')) }, processes = { flusher(1) }"),
                 violated, true);
    expect_words(BATCHES("faults = { at(0, request(0, 'ASK')), at('2s', request(0, 'FLUSH')) }"),
                 undecided, true);
    expect_words(BATCHES(
                     "faults = { at(0, request(0, 'ASK')), every('9ms', request(1, 'FLUSH')) }"),
                 violated, true);
}
