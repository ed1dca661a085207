/* Scenarios that several explain_*_test.c use, and their check of the summary. */
#ifndef TESTS_UNIT_RUN_EXPLANATIONS_H
#define TESTS_UNIT_RUN_EXPLANATIONS_H

#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

#define LOCK(algorithm, faults)                                                                    \
    "return scenario { nodes = 3, run = mutex." algorithm ", duration = '400ms', settle = '1s', "  \
    "workload = lock_clients { think = '5ms', hold = '50ms' }, faults = { " faults " } }"
#define REPEATING "ricart_agrawala { request_timeout = '100ms', stable_clock = true }"
#define WATCHED(params)                                                                            \
    "ricart_agrawala { failure_detector = failure_detector.heartbeat { " params " } }"
#define MEMORY(algorithm, faults)                                                                  \
    "return scenario { nodes = 3, run = memory." algorithm ", duration = '600ms', settle = '3s', " \
    "workload = memory_clients { think = '10ms', writes = '50%' }, faults = { " faults " } }"
#define ELECTION(algorithm, more)                                                                  \
    "return scenario { nodes = 3, run = election." algorithm ", duration = '2s', " more " }"
#define RAFT "replicated { log = log.raft {} }"

/* The summary without its line breaks, followed by the JSON object. */
static inline void expect_words(const char *scenario_text, const char *words, bool present)
{
    outcome o = perform(scenario_text, 1, NULL);
    GString *summary = g_string_new(NULL), *all = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, summary);
    for (const char *c = summary->str; *c; c++) {
        if (!g_ascii_isspace(*c) || !g_ascii_isspace(c[1])) {
            g_string_append_c(all, *c);
        }
    }
    result_append_json(o.scenario, o.result, all);
    cr_expect_eq(strstr(all->str, words) != NULL, present, "%s\n%s", words, summary->str);
    g_string_free(summary, TRUE);
    g_string_free(all, TRUE);
    outcome_clear(&o);
}

#define SENDS_AT_BOOT(count, keys)                                                                 \
    "local a = algorithm { name = 'a', provides = 'p', messages = { M = { 'm', k = 0 } }, "        \
    "on_message = { M = function() end }, on_boot = function(me) "                                 \
    "for _ = 1, me.id == 0 and " count " or 0 do me:send(me.nodes - 1, 'M') end end }\n"           \
    "return scenario { run = a {}, duration = '1s', " keys " }"
#define HASTY(faults)                                                                              \
    ELECTION("bully { timeout = '3ms' }",                                                          \
             "clocks = { monotonic = false }, "                                                    \
             "expect = { one_leader_per_term = 'holds', agreement_on_leader = 'any' }, "           \
             "faults = { at('10ms', elect(1)), " faults " }")

#define RAFT_ALONE(params, more)                                                                   \
    "return scenario { nodes = 3, run = log.raft { " params " }, duration = '5s', " more " }"
#define ON_RAFT(clients, fault)                                                                    \
    "return scenario { nodes = 3, run = memory." RAFT ", faults = { " fault " }, "                 \
    "workload = memory_clients { accesses = 30, think = '10ms', clients = " clients " } }"

#define ALONE(algorithm, faults)                                                                   \
    "return scenario { nodes = 3, run = " algorithm ", duration = '1s', faults = { " faults " } }"
#define TRUSTING(nodes, faults)                                                                    \
    "return scenario { nodes = " nodes ", duration = '3s', run = mutex.ricart_agrawala { "         \
    "request_timeout = '20ms', failure_detector = failure_detector.heartbeat {} }, "               \
    "workload = lock_clients { clients = { 0, 1 }, hold = '50ms' }, faults = { " faults " } }"
#define BRIEF_SPLIT "at('250ms', partition({ 0 }, { lasts = '500ms' })), "

#define BEATING(timeout, faults)                                                                   \
    "local function lose(...) return drop('HEARTBEAT', nth(...), { from = 0, to = 1 }) end "       \
    "return scenario { nodes = 2, duration = '1s', links = { latency = '1ms' }, "                  \
    "run = mutex." WATCHED(                                                                        \
        "interval = '10ms', timeout = '" timeout                                                   \
        "'") ", faults = { " faults                                                                \
             " }, workload = lock_clients { think = '10ms', hold = '200ms', entries = 1 } }"

/* Node 1 adds five times in 50 ms; only its final read sends a message. It also has a process. */
#define COUNTER(more_algorithms, steps, more_keys)                                                 \
    "local a = algorithm { name = 'a', requests = { ADD = { value = 0 }, READ = {} }, "            \
    "indications = { ADD_OK = {}, READ_OK = { value = 0 } }, messages = { M = {} }, "              \
    "answers = { ADD = 'ADD_OK', READ = 'READ_OK' }, on_message = { M = function() end }, "        \
    "on_request = { ADD = function(me) me:indicate('ADD_OK') end, "                                \
    "READ = function(me) me:send(0, 'M') me:indicate('READ_OK') end } } "                          \
    "return scenario { nodes = 2, run = { a {}, " more_algorithms " }, preempt = false, "          \
    "workload = request_clients { clients = { 1 }, think = '10ms', requests = 5 }, "               \
    "processes = { process(1, function(p) " steps " end) }, " more_keys " }"

#define ECHO_CLIENT(others, more)                                                                  \
    "return scenario { nodes = 4, run = { algorithm { name = 'a', requests = { ECHO = { value = "  \
    "0 } }, "                                                                                      \
    "indications = { ECHO_OK = { value = 0 } }, answers = { ECHO = 'ECHO_OK' }, "                  \
    "messages = { Q = { value = 0 }, A = { value = 0 } }, "                                        \
    "on_request = { ECHO = function(me, m) me:send(0, 'Q', m) end }, "                             \
    "on_message = { Q = function(me, m) me:send(m.from, 'A', m) end, "                             \
    "A = function(me, m) me:indicate('ECHO_OK', m) end } } {}, " others " }, "                     \
    "workload = request_clients { clients = { 1 }, requests = 10, think = '1ms' }, " more " }"

#define BULLY_WITH(faults)                                                                         \
    "return scenario { nodes = 3, duration = '3s', clocks = { monotonic = false }, "               \
    "run = election.bully { failure_detector = failure_detector.heartbeat {} }, "                  \
    "faults = { at('2s', partition({ 2 })), " faults " } }"

#define SERVER(failure)                                                                            \
    "local a = algorithm { name = 'a', provides = 'rpc', requests = { GET = {} }, state = { busy " \
    "= false }, "                                                                                  \
    "indications = { GET_OK = {}, " failure " = {} }, answers = { GET = { 'GET_OK', '" failure     \
    "' } }, "                                                                                      \
    "on_request = { GET = function(me) if me.busy then me:indicate('" failure                      \
    "') end me.busy = true me:arm('work', '10ms') end }, "                                         \
    "on_timer = { work = function(me) me.busy = false me:indicate('GET_OK') end } } "              \
    "return scenario { nodes = 1, run = a {}, duration = '1s', faults = { "                        \
    "every(exponential('4ms'), request(0, 'GET')) } }"

#define LOCK_WITH(keys)                                                                            \
    "return scenario { nodes = 3, run = mutex.coordinator {}, workload = lock_clients { think = "  \
    "'10ms', hold = '1ms', entries = 2 }, " keys " }"

/* Every 500 ms, each node sends the value of its own client to all. */
#define GOSSIP(promise, faults)                                                                    \
    "return scenario { nodes = 2, duration = '60s', workload = request_clients { requests = 1 }, " \
    "run = algorithm { name = 'a', provides = 'set', promises = { '" promise "' }, "               \
    "requests = { BROADCAST = { value = 0 }, READ = {} }, indications = { BROADCAST_OK = {}, "     \
    "DELIVER = { value = 0 }, READ_OK = { values = list(9, 0) } }, "                               \
    "answers = { BROADCAST = 'BROADCAST_OK', READ = 'READ_OK' }, "                                 \
    "messages = { M = { value = 0 } }, state = { own = 0, all = list(9, 0) }, "                    \
    "on_boot = function(me) me:arm('t', '500ms') end, "                                            \
    "on_timer = { t = function(me) me:arm('t', '500ms') "                                          \
    "me:send(all(), 'M', { value = me.own }) end }, "                                              \
    "on_message = { M = function(me, m) if not me.all:find(m.value) then me.all:add(m.value) "     \
    "me:indicate('DELIVER', m) end end }, "                                                        \
    "on_request = { READ = function(me) me:indicate('READ_OK', { values = me.all }) end, "         \
    "BROADCAST = function(me, m) me.own = m.value me:indicate('BROADCAST_OK') end } } {}, "        \
    "faults = { " faults " } }"

#endif
