/* Which operation is before which: at one instant, and if a request waits at its node. */
#include "test_run.h"

#include <criterion/criterion.h>

/* What an algorithm declares. It does nothing with these requests. */
#define COUNTER "{ ADD = v(0), READ = {} }, { ADD_OK = {}, READ_OK = v(0) }"
#define SET "{ INSERT = v(0), READ = {} }, { INSERT_OK = {}, READ_OK = v(list(4, 0)) }"
#define REGISTER "{ WRITE = v(0), READ = {} }, { WRITE_OK = {}, READ_OK = v(0) }"
#define LISTS "{ TXN = v(list(8, 0)) }, { TXN_OK = v(list(8, 0)) }"
#define CONSENSUS "{ PROPOSE = v(0) }, { DECIDE = v(0) }"
#define BROADCASTS "{ BROADCAST = v(0) }, { DELIVER = v(0) }"
#define STREAMS                                                                                    \
    "{ SEND = { stream = 0, value = 0 }, POLL = v(list(8, 0)), COMMIT = v(list(8, 0)) }, "         \
    "{ SEND_OK = v(0), POLL_OK = v(list(8, 0)), COMMITTED_OK = v(list(8, 0)) }"

/* Events of one instant come in another order with each seed. */
static void expect_always(const char *text, const char *name, verdict expected, const char *label)
{
    for (uint64_t seed = 1; seed <= 8; seed++) {
        outcome o = perform(text, seed, NULL);
        const finding *f = &verdict_of(&o, name)->finding;
        cr_expect_eq(f->verdict, expected, "%s, seed %d: %s: %s", name, (int)seed, label,
                     f->reason ? f->reason : "holds");
        outcome_clear(&o);
    }
}

/* step(time, node, name, fields) is a request or an indication, wait(from, to, node) a pause.
 * Times are in ms. */
static void judge(const char *name, const char *operations, const char *steps, verdict expected)
{
    char *text = g_strdup_printf(
        "local function v(value) return { value = value } end\n"
        "local requests, indications = %s\n"
        "local faults, handlers, all = {}, {}, {}\n"
        "for name in pairs(requests) do handlers[name] = function() end end\n"
        "local function step(time, node, name, fields)\n"
        "  all[#all + 1] = { name, fields or {} }\n"
        "  faults[#faults + 1] = at(time * ms, handlers[name] and request(node, name, fields) or\n"
        "                                      request(node, 'DO', { step = #all })) end\n"
        "local function wait(from, to, node)\n"
        "  faults[#faults + 1] = at(from * ms, pause(node, { lasts = (to - from) * ms })) end\n"
        "%s\n"
        "requests.DO = { step = 0 }\n"
        "handlers.DO = function(me, m) me:indicate(all[m.step][1], all[m.step][2]) end\n"
        "return scenario { nodes = 2, duration = '1s', shuffle_ties = true, faults = faults,\n"
        "  run = algorithm { name = 'a', provides = 's', promises = { '%s' },\n"
        "    requests = requests, indications = indications, on_request = handlers } {} }",
        operations, steps, name);
    expect_always(text, name, expected, steps);
    g_free(text);
}

/* --------------------------------------------------------------------------------- one instant */

Test (real_time, a_read_at_the_instant_of_an_acknowledgement_on_another_node_is_not_final) {
    judge("exact_sum", COUNTER,
          "step(1, 0, 'ADD', v(1)) step(2, 0, 'ADD_OK') step(2, 1, 'READ') "
          "step(3, 1, 'READ_OK', v(0))",
          VERDICT_INCONCLUSIVE);
    judge("every_value_read", SET,
          "step(1, 0, 'INSERT', v(1)) step(2, 0, 'INSERT_OK') step(2, 1, 'READ') "
          "step(3, 1, 'READ_OK', v{})",
          VERDICT_INCONCLUSIVE);
    judge("polls_catch_up", STREAMS,
          "step(1, 0, 'SEND', v(5)) step(2, 0, 'SEND_OK', v(1)) step(2, 1, 'POLL', v{ 0 }) "
          "step(3, 1, 'POLL_OK', v{})",
          VERDICT_INCONCLUSIVE);
}

Test (real_time, a_read_that_a_message_without_delay_puts_after_the_acknowledgement_is_final) {
    expect_always("return scenario { nodes = 2, links = { latency = 0 }, shuffle_ties = true,\n"
                  "run = algorithm { name = 'a', provides = 's', promises = { 'exact_sum' },\n"
                  "  requests = { ADD = { value = 0 }, READ = {} }, messages = { M = {} },\n"
                  "  indications = { ADD_OK = {}, READ_OK = { value = 0 } },\n"
                  "  on_timer = { t = function(me) me:send(1, 'M') end },\n"
                  "  on_message = { M = function() end }, on_request = {\n"
                  "    ADD = function(me) me:indicate('ADD_OK') me:arm('t', 0) end,\n"
                  "    READ = function(me) me:indicate('READ_OK') end } } {},\n"
                  "duration = '1s', faults = { at('1ms', request(0, 'ADD', { value = 1 })),\n"
                  "  when('M', request(1, 'READ')) } }",
                  "exact_sum", VERDICT_VIOLATED, "a message");
}

Test (real_time, a_read_that_the_acknowledgement_triggers_on_another_node_is_later) {
#define TRIGGERED(write, trigger)                                                                  \
    "step(1, 0, '" write "', v(1)) step(2, 0, '" write "_OK') step(4, 1, 'READ_OK', v(0)) "        \
    "faults[#faults + 1] = when({ " trigger " }, request(1, 'READ')) "
    judge("atomic_register", REGISTER, TRIGGERED("WRITE", "indication = 'WRITE_OK'"),
          VERDICT_VIOLATED);
    judge("atomic_register", REGISTER,
          TRIGGERED("WRITE", "indication = 'WRITE_OK'") "wait(1, 3, 1)", VERDICT_VIOLATED);
    judge("atomic_register", REGISTER, TRIGGERED("WRITE", "request = 'DO', body = { step = 2 }"),
          VERDICT_HOLDS);
    judge("exact_sum", COUNTER, TRIGGERED("ADD", "indication = 'ADD_OK'"), VERDICT_VIOLATED);
}

/* Node 0 appends 5 and sends a message, in the given order. Then node 1 reads the empty list. */
#define STALE_READ(calls)                                                                          \
    "local l = { values = list(8, 0) }\n"                                                          \
    "return scenario { nodes = 2, links = { latency = 0 }, shuffle_ties = true,\n"                 \
    "run = algorithm { name = 'a', provides = 's', promises = { 'strictly_serializable' },\n"      \
    "  requests = { TXN = l, TELL = { news = 0 } }, indications = { TXN_OK = l, GO = {} },\n"      \
    "  answers = { TXN = 'TXN_OK' }, messages = { M = {} },\n"                                     \
    "  on_message = { M = function(me) me:indicate('GO') end }, on_request = {\n"                  \
    "    TELL = function(me) me:send(1, 'M') end, TXN = function(me)\n"                            \
    "      me:indicate('TXN_OK', { values = me.id == 1 and { 0 } or {} }) end } } {},\n"           \
    "duration = '1s', preempt = false, processes = { process(0, function(p) " calls " end),\n"     \
    "  process(1, function(p) p:await('GO') p:ask('TXN', { values = { 0, 0 } }) end) } }"

Test (real_time, a_message_without_delay_orders_two_transactions) {
    expect_always(STALE_READ("p:ask('TXN', { values = { 0, 5 } }) p:ask('TELL')"),
                  "strictly_serializable", VERDICT_VIOLATED, "the message follows the end");
    expect_always(STALE_READ("p:ask('TXN', { values = { 1, 4 } }) p:ask('TELL') "
                             "p:ask('TXN', { values = { 0, 5 } })"),
                  "strictly_serializable", VERDICT_HOLDS, "the message precedes the end");
}

#define EXPIRING_LEASE(lock)                                                                       \
    "local leases = mutex.coordinator { request_timeout = '10ms', lease = '20ms' }\n"              \
    "return scenario { nodes = 3, links = { latency = 0 }, shuffle_ties = true, run = " lock ",\n" \
    "  duration = '25ms', workload = lock_clients { clients = { 1, 2 }, hold = '50ms' } }"

/* A lock that only passes requests and indications on. */
#define WRAPPED_LEASES "mutex.chandy_misra_haas { mutex = leases, delay = '1s' }"

Test (real_time, the_release_at_the_end_of_a_lease_reports_the_loss_to_the_next_holder) {
    expect_always(EXPIRING_LEASE("leases"), "mutual_exclusion", VERDICT_HOLDS, "one lock");
    expect_always(EXPIRING_LEASE("leases"), "fencing_safe", VERDICT_HOLDS, "one lock");
    expect_always(EXPIRING_LEASE(WRAPPED_LEASES), "mutual_exclusion", VERDICT_HOLDS, "two locks");
    expect_always(EXPIRING_LEASE(WRAPPED_LEASES), "fencing_safe", VERDICT_HOLDS, "two locks");
}

/* Node 0 is the leader until a timer expires. It sends a message, and node 1 becomes the leader. */
#define HAND_OVER(calls)                                                                           \
    "local function name(me, node) me:indicate('LEADER', { leader = node }) end\n"                 \
    "return scenario { nodes = 2, links = { latency = 0 }, duration = '1s',\n"                     \
    "run = algorithm { name = 'a', provides = 'election', messages = { M = {} },\n"                \
    "  promises = { 'one_leader_per_term' }, on_request = { ELECT = function() end },\n"           \
    "  on_boot = function(me) if me.id == 0 then name(me, 0) me:arm('t', ms) end end,\n"           \
    "  on_timer = { t = function(me) me:send(1, 'M') " calls " end,\n"                             \
    "               later = function(me) name(me, 1) end },\n"                                     \
    "  on_message = { M = function(me) name(me, 1) end } } {} }"

Test (real_time, a_message_reports_the_indications_of_its_handler_but_not_of_a_later_one) {
    expect_always(HAND_OVER("name(me, 1)"), "one_leader_per_term", VERDICT_HOLDS, "one handler");
    expect_always(HAND_OVER("me:arm('later', 0)"), "one_leader_per_term", VERDICT_VIOLATED,
                  "two handlers");
}

Test (real_time, a_read_after_a_message_of_the_handler_that_ends_a_write_is_later) {
    expect_always("return scenario { nodes = 2, links = { latency = 0 }, shuffle_ties = true,\n"
                  "run = algorithm { name = 'a', provides = 's', messages = { M = {} },\n"
                  "  promises = { 'atomic_register' },\n"
                  "  requests = { WRITE = { value = 0 }, READ = {} },\n"
                  "  indications = { WRITE_OK = {}, READ_OK = { value = 0 } },\n"
                  "  on_message = { M = function() end }, on_request = {\n"
                  "    WRITE = function(me) me:indicate('WRITE_OK') me:send(1, 'M') end,\n"
                  "    READ = function(me) me:indicate('READ_OK') end } } {},\n"
                  "duration = '1s', faults = { at('1ms', request(0, 'WRITE', { value = 1 })),\n"
                  "  when('M', request(1, 'READ')) } }",
                  "atomic_register", VERDICT_VIOLATED, "a stale read");
}

Test (real_time, a_request_that_the_node_cannot_know_of_explains_no_decision_or_delivery) {
    judge("validity", CONSENSUS, "step(1, 0, 'PROPOSE', v(7)) step(1, 1, 'DECIDE', v(7))",
          VERDICT_VIOLATED);
    judge("no_creation", BROADCASTS, "step(1, 0, 'BROADCAST', v(7)) step(1, 1, 'DELIVER', v(7))",
          VERDICT_VIOLATED);
    judge("no_duplication", BROADCASTS,
          "step(1, 0, 'BROADCAST', v(7)) step(2, 1, 'DELIVER', v(7)) "
          "step(3, 0, 'BROADCAST', v(7)) step(3, 1, 'DELIVER', v(7))",
          VERDICT_VIOLATED);
}

Test (real_time, messages_without_delay_carry_a_request_to_its_decision_or_delivery) {
    static const char *const cases[][3] = {{"validity", "PROPOSE", "DECIDE"},
                                           {"no_creation", "BROADCAST", "DELIVER"},
                                           {"no_duplication", "BROADCAST", "DELIVER"}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf(
            "local name, ask, answer, v = '%s', '%s', '%s', { value = 7 }\n"
            "return scenario { nodes = 3, links = { latency = 0 }, shuffle_ties = true,\n"
            "run = algorithm { name = 'a', provides = 's', promises = { name },\n"
            "  requests = { [ask] = v }, indications = { [answer] = v }, messages = { M = v },\n"
            "  on_request = { [ask] = function(me, m) me:send(all(), 'M', m) end },\n"
            "  on_message = { M = function(me, m) me:indicate(answer, m) end } } {},\n"
            "duration = '1s', faults = {\n"
            "  at('1ms', request(0, ask, v), request(1, ask, v), request(0, ask, v)) } }",
            cases[i][0], cases[i][1], cases[i][2]);
        /* Two nodes broadcast 7, so a second delivery can be a duplicate, but need not be one. */
        const bool is_open = g_str_equal(cases[i][0], "no_duplication");
        expect_always(text, cases[i][0], is_open ? VERDICT_INCONCLUSIVE : VERDICT_HOLDS,
                      "messages");
        g_free(text);
    }
}

Test (real_time, an_answer_may_show_a_request_that_another_node_gets_at_the_same_instant) {
    judge("polls_in_order", STREAMS,
          "step(1, 1, 'POLL', v{ 0 }) step(2, 0, 'SEND', v(5)) step(2, 1, 'POLL_OK', v{ 0, 1, 5 })",
          VERDICT_HOLDS);
    judge("polls_in_order", STREAMS,
          "step(1, 1, 'POLL', v{ 0 }) step(3, 0, 'SEND', v(5)) step(2, 1, 'POLL_OK', v{ 0, 1, 5 })",
          VERDICT_VIOLATED);
    judge("polls_in_order", STREAMS,
          "step(2, 0, 'COMMIT', v{ 4 }) step(2, 1, 'COMMITTED_OK', v{ 4 })", VERDICT_HOLDS);
    judge("polls_in_order", STREAMS,
          "step(2, 0, 'COMMIT', v{ 3 }) step(2, 1, 'COMMITTED_OK', v{ 4 }) "
          "step(3, 0, 'COMMIT', v{ 4 })",
          VERDICT_VIOLATED);
}

Test (real_time, a_crash_abandons_a_broadcast_that_another_node_delivers_at_the_same_instant) {
    judge("fifo_order", BROADCASTS,
          "step(1, 0, 'BROADCAST', v(7)) step(2, 1, 'DELIVER', v(7)) "
          "faults[3] = at(2 * ms, crash(0, { lasts = ms })) "
          "step(4, 0, 'BROADCAST', v(8)) step(5, 0, 'DELIVER', v(8))",
          VERDICT_HOLDS);
}

/* -------------------------------------------------------------------------- requests that wait */

/* Node 1 is paused from 1 to 50 ms. A read returns the copy of its node; a write takes 5 ms. */
static void judge_memory(const char *name, const char *reads, verdict expected)
{
    char *text = g_strdup_printf(
        "return scenario { nodes = 2, duration = '1s', run = algorithm { name = 'a',\n"
        "  provides = 'memory', state = { value = 0, tag = 0 }, on_request = {\n"
        "    READ = function(me, m) me:indicate('READ_DONE', { value = me.value, tag = m.tag })\n"
        "    end,\n"
        "    WRITE = function(me, m) me.value, me.tag = m.value, m.tag me:arm('t', '5ms') end },\n"
        "  on_timer = { t = function(me) me:indicate('WRITE_DONE', { tag = me.tag }) end } } {},\n"
        "faults = { at('1ms', pause(1, { lasts = '49ms' })),\n"
        "  at('10ms', request(0, 'WRITE', { value = 1 })), %s } }",
        reads);
    expect_always(text, name, expected, reads);
    g_free(text);
}

Test (real_time, an_access_at_a_paused_node_begins_with_its_call) {
    judge_memory("linearizable", "at('2ms', request(1, 'READ'))", VERDICT_HOLDS);
    judge_memory("linearizable", "at('2ms', request(1, 'READ')), at('3ms', request(1, 'READ'))",
                 VERDICT_HOLDS);
    judge_memory("linearizable", "at('2ms', request(1, 'READ')), at('16ms', request(1, 'READ'))",
                 VERDICT_VIOLATED);
}

#define WRITE_1 "wait(1, 50, 1) step(10, 0, 'WRITE', v(1)) step(15, 0, 'WRITE_OK') "

Test (real_time, an_operation_on_a_register_at_a_paused_node_begins_with_its_call) {
    judge("atomic_register", REGISTER, WRITE_1 "step(2, 1, 'READ') step(60, 1, 'READ_OK', v(0))",
          VERDICT_HOLDS);
    judge("atomic_register", REGISTER, WRITE_1 "step(15, 1, 'READ') step(60, 1, 'READ_OK', v(0))",
          VERDICT_HOLDS);
    judge("atomic_register", REGISTER, WRITE_1 "step(16, 1, 'READ') step(60, 1, 'READ_OK', v(0))",
          VERDICT_VIOLATED);
    judge("atomic_register", REGISTER,
          WRITE_1 "step(2, 1, 'READ') step(60, 1, 'READ_OK', v(0)) "
                  "step(61, 1, 'READ') step(62, 1, 'READ_OK', v(0))",
          VERDICT_VIOLATED);
}

#define APPEND_5 "wait(1, 50, 1) step(10, 0, 'TXN', v{ 1, 5 }) step(15, 0, 'TXN_OK', v{}) "

Test (real_time, a_transaction_at_a_paused_node_begins_with_its_call) {
    judge("strictly_serializable", LISTS,
          APPEND_5 "step(2, 1, 'TXN', v{ 1, 0 }) step(60, 1, 'TXN_OK', v{ 0 }) "
                   "step(20, 0, 'TXN', v{ 1, 0 }) step(21, 0, 'TXN_OK', v{ 1, 5 })",
          VERDICT_HOLDS);
    judge("strictly_serializable", LISTS,
          APPEND_5 "step(16, 1, 'TXN', v{ 1, 0 }) step(60, 1, 'TXN_OK', v{ 0 })", VERDICT_VIOLATED);
}

#define ADD_1 "wait(1, 50, 1) step(10, 0, 'ADD', v(1)) step(15, 0, 'ADD_OK') "
#define SEND_5 "wait(1, 50, 1) step(10, 0, 'SEND', v(5)) step(15, 0, 'SEND_OK', v(1)) "

Test (real_time, a_read_at_a_paused_node_is_final_only_if_its_call_is_late_enough) {
    judge("exact_sum", COUNTER, ADD_1 "step(2, 1, 'READ') step(60, 1, 'READ_OK', v(0))",
          VERDICT_INCONCLUSIVE);
    judge("exact_sum", COUNTER, ADD_1 "step(16, 1, 'READ') step(60, 1, 'READ_OK', v(0))",
          VERDICT_VIOLATED);
    judge("polls_catch_up", STREAMS,
          SEND_5 "step(2, 1, 'POLL', v{ 0 }) step(60, 1, 'POLL_OK', v{})", VERDICT_INCONCLUSIVE);
    judge("polls_catch_up", STREAMS,
          SEND_5 "step(16, 1, 'POLL', v{ 0 }) step(60, 1, 'POLL_OK', v{})", VERDICT_VIOLATED);
}
