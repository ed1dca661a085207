/* Which part of a run do throughput and messages per entry describe? */
#include "test_run.h"

#include "../observe/metric_text.h"

#define LOCK(timeout, clients, rest)                                                               \
    "return scenario { nodes = 3, run = mutex.coordinator { coordinator = 0" timeout " }, "        \
    "links = { latency = '1ms' }, preempt = false, " clients ", " rest " }"
#define TWO_CLIENTS(more) "workload = lock_clients { clients = { 1, 2 }, " more " }"

/* A lock that tells all nodes when it is free: 3 + 4 messages for each entry. `on_free`: the
 * handler of this message; `more`: of the algorithm; `before`, `rest`: of the scenario. */
#define ANNOUNCES(on_free, more, before, rest)                                                     \
    "local l = algorithm { name = 'l', provides = 'mutex', messages = { ASK = '?', GRANT = '!', "  \
    "LEAVE = 'bye', FREE = 'free' }, on_request = { ACQUIRE = function(me) me:send(0, 'ASK') "     \
    "end, RELEASE = function(me) me:send(0, 'LEAVE') end }, on_message = { ASK = function(me, m) " \
    "me:send(m.from, 'GRANT') end, LEAVE = function(me) me:broadcast('FREE') end, "                \
    "GRANT = function(me) me:indicate('GRANTED') end, FREE = function(me) " on_free                \
    " end }, " more "}\n" before                                                                   \
    "return scenario { nodes = 5, run = l {}, links = { latency = '1ms' }, workload = "            \
    "lock_clients { clients = { 1 }, hold = '5ms', entries = 1 }" rest " }"
/* With a property about more than clients, the run uses its whole duration. */
#define WATCHED "property('quiet', 'nothing', function() end)\n"
#define BEATS                                                                                      \
    "on_boot = function(me) me:arm('beat', '1ms') end, on_timer = { beat = function(me) "          \
    "me:broadcast('GRANT') me:arm('beat', '20ms') end }"
#define RING                                                                                       \
    "return scenario { nodes = 4, run = mutex.token_ring {}, workload = lock_clients { hold = "    \
    "'1ms', entries = 5 }, "
#define VISITS                                                                                     \
    "local function visits(count, think, hold) return function(p) for i = 1, count do "            \
    "p:sleep(think) p:lock(0) p:sleep(hold) p:unlock(0) end end end "

static const struct {
    const char *claim, *text, *entries, *per_second, *messages;
} cases[] = {
    {"after the duration a client waits in vain for a minute",
     LOCK(", request_timeout = '20ms'", TWO_CLIENTS("hold = '8ms'"),
          "duration = '1s', faults = { at('900ms', crash(1)) }"),
     "90", "90.000", "3.178"},
    {"entries that end after the duration count with their time and messages",
     LOCK("", TWO_CLIENTS("hold = '8ms'"), "duration = '96ms'"), "11", "100.000", "3.000"},
    {"planned faults take no part",
     LOCK("", TWO_CLIENTS("think = '10ms', hold = '5ms', entries = 2"),
          "faults = { at('10s', pause(0, { lasts = '1ms' })) }"),
     "4", "97.561", "3.000"},
    {"a grant that no process wants any more is no entry",
     LOCK("",
          "processes = { process(1, function(p) p:lock(0) p:sleep('98ms') p:unlock(0) end), "
          "process(2, function(p) p:sleep('5ms') p:lock(0, { timeout = '10ms' }) end) }",
          "expect = { every_request_granted = 'any' }"),
     "1", "10.000", "4.000"},
    {"a hang without further events lasts until the end of the duration",
     LOCK("", TWO_CLIENTS("hold = '8ms'"), "duration = '1s', faults = { at('94ms', crash(0)) }"),
     "10", "10.000", "3.200"},
    {"clients with limited work finish if they crash and do not recover",
     LOCK("", TWO_CLIENTS("hold = '8ms', entries = 50"),
          "duration = '1s', faults = { at('95ms', crash(1), crash(2)) }"),
     "9", "94.737", "3.333"},
    {"clients without a limit do not",
     LOCK("", TWO_CLIENTS("hold = '8ms'"),
          "duration = '1s', faults = { at('95ms', crash(1), crash(2)) }"),
     "9", "9.000", "3.333"},
    {"the clients have finished when the last process ends",
     LOCK("", "processes = { process(1, function(p) p:lock(0) p:unlock(0) p:sleep('7998ms') end) }",
          "duration = '9s'"),
     "1", "0.125", "3.000"},
    {"several resources are one entry",
     "return scenario { nodes = 1, resources = 2, run = mutex.coordinator { coordinator = 0 }, "
     "workload = lock_clients { together = 2, hold = '10ms', entries = 5 } }",
     "5", "100.000", "0.000"},
    {"what the last release causes belongs to its entry", ANNOUNCES("", "", "", ""), "1", "142.857",
     "7.000"},
    {"the same with a duration", ANNOUNCES("", "", WATCHED, ", duration = '1s'"), "1", "142.857",
     "7.000"},
    {"what timers send after the last release does not",
     ANNOUNCES("", BEATS, WATCHED, ", duration = '1s'"), "1", "142.857", "27.000"},
    {"nor do messages that follow from each other without end",
     ANNOUNCES("me:send((me.id + 1) % 5, 'FREE')", "", WATCHED, ", duration = '1s'"), "1",
     "142.857", "3.000"},
    {"one request after the warm-up has its own messages",
     "return scenario { nodes = 11, warm_up = '470ms', run = mutex.coordinator { coordinator = 0 "
     "}, "
     "links = { latency = '1ms' }, workload = lock_clients { clients = { 1, 2, 3, 4, 5, 6, 7, 8, "
     "9, "
     "10 }, hold = '10ms', entries = 5 } }",
     "1", "83.333", "3.000"},
    {"a token that circulates after the last entry costs nothing, even if a crash stops it",
     WATCHED RING "faults = { at('2s', crash(3)) } }", "20", "500.000", "1.050"},
    {"nor if it is lost by chance", WATCHED RING "links = { loss = '0.1%' }, duration = '10s' }",
     "20", "500.000", "1.050"},
    {"a request that ends after the warm-up takes no time from the others",
     "return scenario { nodes = 3, warm_up = '25ms', run = mutex.ricart_agrawala {}, workload = "
     "lock_clients { isolated = true, hold = '10ms', entries = 8 } }",
     "5", "83.333", "4.000"},
    {"clients that finish early change neither 2(n-1) nor 1/(E+T)",
     VISITS "local all = {} for k = 0, 20 do all[k + 1] = process(k, visits(k < 2 and 20 or 3, 0, "
            "'10ms')) end return scenario { nodes = 21, warm_up = '100ms', preempt = false, run = "
            "mutex.ricart_agrawala {}, processes = all }",
     "68", "90.909", "40.000"},
    {"the busy time after the warm-up counts, not only the quiet time that follows",
     VISITS "return scenario { nodes = 3, warm_up = '100ms', preempt = false, run = "
            "mutex.suzuki_kasami {}, processes = { process(1, visits(100, 0, '10ms')), process(2, "
            "visits(100, 0, '10ms')), process(0, visits(250, '1s', 0)) } }",
     "440", "1.765", "1.316"},
};

Test (measured_part, ends_with_the_duration_or_the_last_entry) {
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i].text, 1, NULL);
        expect_metric(o.result->metrics, "entries", cases[i].entries, cases[i].claim);
        expect_metric(o.result->metrics, "entries_per_second", cases[i].per_second, cases[i].claim);
        expect_metric(o.result->metrics, "messages_per_entry", cases[i].messages, cases[i].claim);
        outcome_clear(&o);
    }
}

/* A node sends a message to its neighbour every millisecond. A client adds numbers, at most `adds`
 * of them, which takes 2 ms each time; it reads the sum 10 s later. */
#define GOSSIPS(more)                                                                              \
    "local g = algorithm { name = 'g', provides = 'counter', messages = { NEWS = 'n', ADD = 'a', " \
    "ADDED = 'd' }, requests = { ADD = { value = 0 }, READ = {} }, indications = { ADD_OK = {}, "  \
    "READ_OK = { value = 0 } }, answers = { ADD = 'ADD_OK', READ = 'READ_OK' }, "                  \
    "on_boot = function(me) me:arm('gossip', '1ms') end, on_timer = { gossip = function(me) "      \
    "me:send((me.id + 1) %% me.nodes, 'NEWS') me:arm('gossip', '1ms') end }, "                     \
    "on_message = { NEWS = "                                                                       \
    "function() end, ADD = function(me, m) me:send(m.from, 'ADDED') end, ADDED = function(me) "    \
    "me:indicate('ADD_OK') end }, on_request = { ADD = function(me) me:send(1, 'ADD') end, "       \
    "READ = function(me) me:indicate('READ_OK', { value = 0 }) end } }\n%s"                        \
    "return scenario { nodes = 4, run = g {}, links = { latency = '1ms' }, " more " }"

static const struct {
    const char *claim, *text, *sent, *answers;
} ends[] = {
    {"at the end of the duration", GOSSIPS("duration = '100ms'"), "400", "0"},
    {"when the clients have finished, not with their last read",
     GOSSIPS("workload = request_clients { clients = { 0 }, requests = 10, think = '3ms' }"), "220",
     "10"},
    {"when the last request is answered, if that is later",
     GOSSIPS("duration = '100ms', processes = { process(0, function(p) p:sleep('99500us') "
             "p:ask('ADD', { value = 1 }) p:sleep('1s') end) }"),
     "406", "1"},
    {"when the last client has slept",
     GOSSIPS("duration = '1s', processes = { process(0, function(p) p:sleep('20500us') end) }"),
     "80", "0"},
    {"not before the last planned request",
     GOSSIPS("duration = '1s', processes = { process(0, function(p) p:sleep('10500us') end) }, "
             "faults = { at('20500us', request(0, 'READ')) }"),
     "80", "1"},
};

static void expect_end(const char *text, const char *sent, const char *answers, const char *claim)
{
    outcome o = perform(text, 1, NULL);
    char *count = g_strdup_printf("%" PRIu64, histogram_count(o.result->metrics->response));
    expect_metric(o.result->metrics, "messages_sent", sent, claim);
    cr_expect_str_eq(count, answers, "%s: %s answers", claim, count);
    g_free(count);
    outcome_clear(&o);
}

/* The run goes on because of the property, but that costs nothing. */
Test (measured_part, is_the_same_with_and_without_a_property) {
    for (size_t i = 0; i < G_N_ELEMENTS(ends); i++) {
        char *plain = g_strdup_printf(ends[i].text, "");
        char *watched = g_strdup_printf(ends[i].text, WATCHED);
        expect_end(plain, ends[i].sent, ends[i].answers, ends[i].claim);
        expect_end(watched, ends[i].sent, ends[i].answers, ends[i].claim);
        g_free(plain);
        g_free(watched);
    }
}

/* From the request of a client, not of its node. */
Test (measured_part, waiting_times_are_those_of_clients) {
    static const struct {
        const char *claim, *text;
        int64_t least, most; /* ms */
        uint64_t given_up;
    } waits[] = {
        {"a process waits for another one of its node",
         LOCK("",
              "processes = { process(1, function(p) p:lock(0) p:sleep('10ms') p:unlock(0) end), "
              "process(1, function(p) p:sleep('5ms') p:lock(0) p:unlock(0) end) }",
              ""),
         2, 9, 0},
        {"after a timeout, a process begins to wait again",
         LOCK("",
              "processes = { process(1, function(p) p:lock(0) p:sleep('50ms') p:unlock(0) end), "
              "process(2, function(p) p:sleep('1ms') while not p:lock(0, { timeout = '10ms' }) do "
              "end p:unlock(0) end) }",
              ""),
         2, 3, 5},
        {"an entry waits for all of its resources",
         LOCK("",
              "resources = 2, workload = lock_clients { clients = { 1 }, together = 2, "
              "hold = '5ms', entries = 3 }",
              ""),
         4, 4, 0},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(waits); i++) {
        outcome o = perform(waits[i].text, 1, NULL);
        const metrics *m = o.result->metrics;
        cr_expect_eq(histogram_min(m->waiting), waits[i].least * 1000000, "%s", waits[i].claim);
        cr_expect_eq(histogram_max(m->waiting), waits[i].most * 1000000, "%s", waits[i].claim);
        cr_expect_eq(m->waits_given_up, waits[i].given_up, "%s", waits[i].claim);
        outcome_clear(&o);
    }
}

/* Elections that begin after the duration are no more part of the work than their messages. */
Test (measured_part, leaders_and_elections_after_the_duration_do_not_count) {
    char *values[2] = {0};
    for (int i = 0; i < 2; i++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 4, links = { latency = exponential('2ms') }, run = "
            "election.bully { failure_detector = failure_detector.heartbeat { timeout = '51ms' } "
            "}, duration = '1s', settle = '%ds', expect = { agreement_on_leader = 'any' } }",
            10 * (i + 1));
        outcome o = perform(text, 1, NULL);
        const metrics *m = o.result->metrics;
        values[i] = g_strdup_printf("%" PRIu64 " leaders, %" PRIu64 " elections", m->leaders,
                                    histogram_count(m->agreeing));
        cr_expect_gt(m->leaders, 0);
        outcome_clear(&o);
        g_free(text);
    }
    cr_expect_str_eq(values[0], values[1], "%s, then %s", values[0], values[1]);
    g_free(values[0]);
    g_free(values[1]);
}

/* The lock grants 100 entries per second, except while the coordinator is paused. That gives 110
 * entries in 1.599 s, and 142 or 187 in 2.019 s.
 * The entry that ends exactly at 1 s is none of them. */
Test (measured_part, a_rate_contains_the_whole_time_of_a_fault) {
#define PAUSED(entries, rest, at)                                                                  \
    LOCK("", TWO_CLIENTS("hold = '8ms'" entries),                                                  \
         "warm_up = '1s', " rest "faults = { at('" at "', pause(0, { lasts = '600ms' })) }")
    static const struct {
        const char *claim, *text, *per_second;
    } pauses[] = {
        {"across the end of the warm-up", PAUSED(", entries = 100", "", "900ms"), "68.793"},
        {"in the middle", PAUSED("", "duration = '3s', ", "1500ms"), "70.332"},
        {"in the last tenth", PAUSED("", "duration = '3s', ", "2850ms"), "92.620"},
        {"after the clients have finished", PAUSED(", entries = 100", "", "9s"), "100.000"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(pauses); i++) {
        outcome o = perform(pauses[i].text, 1, NULL);
        expect_metric(o.result->metrics, "entries_per_second", pauses[i].per_second,
                      pauses[i].claim);
        outcome_clear(&o);
    }
}

/* Without a fault, the rate is for the time between two cuts, and exactly 100. */
Test (measured_part, every_kind_of_fault_makes_a_rate_one_of_the_whole_time) {
    static const struct {
        const char *fault;
        bool counts;
    } kinds[] = {
        {"delay('GRANT', nth(290), '50ms')", true},
        {"duplicate('RELEASE', nth(290))", true},
        {"at('2900ms', disk(0, { slow = '50ms' }))", true},
        {"at('2900ms', step_clock(0, '1ms'))", true},
        {"at('2900ms', request(0, 'ACQUIRE')), at('2950ms', request(0, 'RELEASE'))", true},
        {"at('2900ms', call(function() act(step_clock(0, '1ms')) end))", true},
        {"at('2900ms', call(function() end))", false},
        {"delay('GRANT', nth(9999), '50ms')", false},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
        char *text = g_strdup_printf(LOCK("", TWO_CLIENTS("hold = '8ms'"),
                                          "warm_up = '1s', duration = '3s', faults = { %s }"),
                                     kinds[i].fault);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(o.result->metrics->lock_costs.is_steady, !kinds[i].counts, "%s", text);
        if (i == 0) {
            expect_metric(o.result->metrics, "entries_per_second", "97.525", "197 in 2.02 s");
        }
        outcome_clear(&o);
        g_free(text);
    }
}

/* The scenario has a duration of 10 s, and a warm-up of 100 ms. */
static outcome perform_uneven(const char *run, const char *clients)
{
    char *text = g_strdup_printf(
        VISITS
        "local function writes(count, think) return function(p) for i = 1, count do "
        "p:sleep(think) p:write(0, i) end end end "
        "return scenario { nodes = 4, run = %s {}, duration = '10s', warm_up = '100ms', %s }",
        run, clients);
    outcome o = perform(text, 1, NULL);
    g_free(text);
    return o;
}

#define BURST_AND_SLOW_CLIENT(work, count)                                                         \
    "processes = { process(1, " work "(" count ", '1ms', '5ms')), process(2, " work "(" count      \
    ", '1ms', '5ms')), process(3, " work "(999, '43ms', '5ms')) }"

/* At most four requests are in progress at each end of the 9.9 s. */
Test (measured_part, a_rate_contains_the_work_in_the_first_and_in_the_last_tenth) {
    static const struct {
        const char *claim, *run, *clients;
    } loads[] = {
        {"all work is early", "mutex.coordinator",
         "processes = { process(1, visits(80, 0, '5ms')), process(2, visits(1, '1h', 0)) }"},
        {"all work is late", "mutex.coordinator",
         "workload = lock_clients { start = '9500ms', hold = '5ms' }"},
        {"all work ends after the duration", "mutex.coordinator",
         "workload = lock_clients { start = '9999ms', hold = '5ms' }"},
        {"much work is early", "mutex.coordinator", BURST_AND_SLOW_CLIENT("visits", "60")},
        {"some work is early", "mutex.coordinator", BURST_AND_SLOW_CLIENT("visits", "20")},
        {"of a memory", "memory.write_invalidate", BURST_AND_SLOW_CLIENT("writes", "200")},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(loads); i++) {
        outcome o = perform_uneven(loads[i].run, loads[i].clients);
        const metrics *m = o.result->metrics;
        const char *name = m->has_lock ? "entries_per_second" : "accesses_per_second";
        metric_value rate = metric_read(metric_find(name), m);
        double count = 9.9 * (double)rate.numerator / (double)rate.denominator;
        double completed =
            (double)metric_read(metric_find(m->has_lock ? "entries" : "writes"), m).numerator;
        cr_expect(count > 0 && ABS(count - completed) <= 4, "%s: %.1f instead of %.0f",
                  loads[i].claim, count, completed);
        outcome_clear(&o);
    }
}

/* The count from the warm-up until the duration is wrong by up to one request of each client. */
Test (measured_part, a_rate_of_regular_requests_does_not_depend_on_the_last_round) {
    static const struct {
        const char *keys, *name;
        double rate;
    } loads[] = {
        {"nodes = 5, duration = '3s', run = memory.write_update {}, "
         "workload = memory_clients { think = '100ms', writes = '100%' }",
         "accesses_per_second", 50},
        {"nodes = 8, duration = '5s', run = mutex.ricart_agrawala {}, links = { latency = '5ms' }, "
         "workload = lock_clients { think = '700ms', hold = '5ms' }",
         "entries_per_second", 8 / 0.715},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(loads); i++) {
        char *text = g_strdup_printf("return scenario { warm_up = '1s', %s }", loads[i].keys);
        outcome o = perform(text, 1, NULL);
        metric_value value = metric_read(metric_find(loads[i].name), o.result->metrics);
        double rate = (double)value.numerator / (double)value.denominator;
        cr_expect_float_eq(rate, loads[i].rate, 0.1, "%s: %.3f", loads[i].name, rate);
        outcome_clear(&o);
        g_free(text);
    }
}

/* The first and the last tenth are idle. Cuts there would give 3 entries in 9 s. */
Test (measured_part, a_rate_of_few_requests_is_for_the_whole_time) {
    outcome o = perform("return scenario { nodes = 2, run = mutex.coordinator {}, warm_up = '1s', "
                        "duration = '11s', workload = lock_clients { clients = { 1 }, "
                        "think = '3s', hold = '5ms' } }",
                        1, NULL);
    metric_value value = metric_read(metric_find("entries_per_second"), o.result->metrics);
    cr_expect_float_eq((double)value.numerator / (double)value.denominator, 0.3, 1e-9);
    outcome_clear(&o);
}

/* Two nodes pass the token to each other. Later, a single client keeps it and sends nothing. */
Test (measured_part, forwarded_messages_contain_the_work_in_the_first_tenth) {
    outcome o = perform_uneven("mutex.raymond",
                               "processes = { process(1, visits(50, 0, '5ms')), process(2, "
                               "visits(50, 0, '5ms')), process(3, visits(99, '950ms', 0)) }");
    const metrics *m = o.result->metrics;
    metric_value value = metric_read(metric_find("messages_per_entry"), m);
    double mean = (double)value.numerator / (double)value.denominator;
    cr_expect_float_eq(mean, (double)m->sent / (double)m->entries, 0.2, "%.3f", mean);
    outcome_clear(&o);
}

/* An entry costs 3 messages. The election after the crash costs more. */
Test (measured_part, messages_per_entry_contain_a_fault_near_either_end) {
    static const char *const times[] = {"1001ms", "2900ms"};
    for (size_t i = 0; i < G_N_ELEMENTS(times); i++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 4, run = mutex.coordinator { request_timeout = '10ms', "
            "lease = '20ms', epochs = true, election = election.bully { terms = true } }, "
            "workload = lock_clients { clients = { 0 }, think = '30ms', hold = '1ms' }, "
            "warm_up = '1s', duration = '3s', faults = { at('%s', crash(3)) } }",
            times[i]);
        outcome o = perform(text, 1, NULL);
        const metrics *m = o.result->metrics;
        metric_value value = metric_read(metric_find("messages_per_entry"), m);
        cr_expect_eq(value.numerator, m->sent, "%s", times[i]);
        cr_expect_eq(value.denominator, m->entries, "%s", times[i]);
        cr_expect_gt(m->sent, 3 * m->entries, "%s", times[i]);
        outcome_clear(&o);
        g_free(text);
    }
}

/* During the outage, only accesses from the warm-up are in progress. */
Test (measured_part, contains_the_messages_of_an_outage_that_begins_in_the_warm_up) {
    outcome o =
        perform("return scenario { nodes = 3, run = memory.replicated { log = log.raft {} }, "
                "duration = '3s', warm_up = '1s', workload = memory_clients { think = '10ms' }, "
                "faults = { at('900ms', partition({ 0 }, { 1 }, { 2 })), at('2s', heal()) } }",
                1, NULL);
    const metrics *m = o.result->metrics;
    metric_value value = metric_read(metric_find("messages_per_access"), m);
    cr_expect_eq(value.numerator, m->sent);
    cr_expect_eq(value.denominator, m->completions);
    outcome_clear(&o);
}

/* All clients request about once in a second. The last tenth begins within such a group of
 * requests, and contains no other group. */
Test (measured_part, does_not_end_within_a_group_of_requests) {
    outcome o = perform(
        "return scenario { nodes = 5, run = mutex.ricart_agrawala {}, links = { latency = '1ms' }, "
        "warm_up = '1s', duration = '10s', workload = lock_clients { think = '1s', hold = '10ms' } "
        "}",
        1, NULL);
    expect_metric(o.result->metrics, "messages_per_entry", "8.000", "2(n-1)");
    outcome_clear(&o);
}

/* Requests are in progress when the warm-up ends: a part of their messages was sent before. */
Test (measured_part, an_entry_costs_the_same_with_a_warm_up) {
    const char *text =
        "return scenario { nodes = 4, run = mutex.ricart_agrawala {}, links = { latency = "
        "exponential('1ms') }, warm_up = '200ms', workload = lock_clients { think = "
        "exponential('10ms'), hold = exponential('2ms'), entries = 60 } }";
    for (uint64_t seed = 1; seed <= 20; seed++) {
        outcome o = perform(text, seed, NULL);
        expect_metric(o.result->metrics, "messages_per_entry", "6.000", "2(n-1)");
        outcome_clear(&o);
    }
}

/* The client ends at 18 ms. The run goes on because node 2 is down. */
Test (measured_part, crashes_after_the_end_of_the_clients_change_no_figure) {
    outcome o = perform(
        "return scenario { nodes = 3, run = mutex.coordinator { request_timeout = '10ms', "
        "epochs = true }, workload = lock_clients { clients = { 1 }, think = '1ms', hold = '3ms', "
        "entries = 3 }, faults = { at('1ms', crash(2, { lasts = '1s' })), "
        "at('800ms', crash(0, { lasts = '1ms' })), at('805ms', crash(0), crash(1)) } }",
        1, NULL);
    expect_metric(o.result->metrics, "entries_per_second", "166.667", "3 in 18 ms");
    expect_metric(o.result->metrics, "messages_per_entry", "3.000", "REQUEST, GRANT, RELEASE");
    outcome_clear(&o);
}

Test (measured_part, requests_that_time_out_after_the_last_entry_count) {
    outcome o =
        perform("return scenario { nodes = 3, run = mutex.coordinator {}, processes = {\n"
                "process(1, function(p) p:lock(0) p:unlock(0) end), process(2, function(p) "
                "for i = 1, 20 do p:sleep('10ms') p:lock(0, { timeout = '1ms' }) end end) } }",
                1, NULL);
    expect_metric(o.result->metrics, "messages_per_entry", "62.000",
                  "21 requests; the last RELEASE is late");
    outcome_clear(&o);
}

Test (measured_part, an_entry_is_lost_before_it_has_all_its_resources) {
    outcome o = perform(
        "return scenario { nodes = 3, resources = 2, run = mutex.coordinator { request_timeout = "
        "'10ms', lease = '50ms' }, workload = lock_clients { clients = { 1, 2 }, think = '10ms', "
        "hold = '30ms', entries = 5, together = 2, pick = 'random' } }",
        1, NULL);
    expect_metric(o.result->metrics, "entries_lost", "2", "both leases end a deadlock");
    outcome_clear(&o);
}

Test (measured_part, an_entry_is_lost_if_its_own_node_had_a_higher_token) {
    outcome o = perform(
        "return scenario { nodes = 3, run = mutex.coordinator { fencing = true, request_timeout = "
        "'20ms' }, workload = lock_clients { clients = { 1 }, think = '5ms', hold = '5ms', "
        "entries = 8 }, faults = { at('50ms', crash(0, { lasts = '1ms' })) } }",
        1, NULL);
    expect_metric(o.result->metrics, "entries_lost", "3", "tokens 1, 2 and 3 come after 4");
    outcome_clear(&o);
}

Test (measured_part, a_second_call_does_not_restart_an_election_that_has_not_ended) {
    outcome o = perform(
        "return scenario { nodes = 3, duration = '1s', run = election.chang_roberts { patience = "
        "'100ms', failure_detector = failure_detector.heartbeat { interval = '10ms', timeout = "
        "'30ms' } }, faults = { at(0, elect(0)), drop('ELECTED', nth(1)), at('10ms', crash(2)), "
        "at('90ms', elect(1)) } }",
        1, NULL);
    cr_expect_eq(histogram_max(o.result->metrics->agreeing), 107000000);
    outcome_clear(&o);
}

/* Node 1 completes a request every 10 ms. The only request of node 2 ends after 7 s. */
Test (measured_part, a_rate_with_a_warm_up_ends_with_the_duration_also_after_a_fault) {
    static const char *const services[][2] = {
        {"entries_per_second",
         "mutex.coordinator {}, workload = lock_clients { think = '7ms', hold = '1ms'"},
        {"answers_per_second",
         "algorithm { name = 'a', provides = 's', requests = { GENERATE = {} }, "
         "indications = { DONE = {} }, answers = { GENERATE = 'DONE' }, "
         "messages = { ASK = '?', YES = '!' }, "
         "on_request = { GENERATE = function(me) me:send(0, 'ASK') end }, "
         "on_message = { ASK = function(me, m) me:send(m.from, 'YES') end, "
         "YES = function(me) me:indicate('DONE') end } } {}, "
         "workload = request_clients { think = '8ms'"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(services); i++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 3, duration = '2s', warm_up = '1s', run = %s, "
            "clients = { 1, 2 }, start = '1ms', except = { [2] = { start = '1990ms' } } }, "
            "links = { link(2, 0, { latency = '5s' }) }, "
            "faults = { at('1ms', pause(2, { lasts = '1ms' })) } }",
            services[i][1]);
        outcome o = perform(text, 1, NULL);
        expect_metric(o.result->metrics, services[i][0], "100.000", services[i][0]);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (measured_part, other_late_requests_do_not_let_a_slow_one_lower_the_rate) {
    const costs_rate plain = {3, 1000};
    cr_expect_eq(costs_rate_with_late(plain, (costs_rate){6, 21000}, false).time, 1000);
    cr_expect_eq(costs_rate_with_late(plain, (costs_rate){6, 2100}, false).time, 2100);
}

/* One entry takes a GRANT, the holding time and a RELEASE: 200 ms, and 3 ms after the stop. */
Test (measured_part, a_backlog_that_ends_after_the_stop_of_faults_does_not_raise_the_rate) {
    outcome o = perform("return scenario { nodes = 11, run = mutex.coordinator {}, "
                        "duration = '10s', warm_up = '8s', workload = lock_clients { hold = '2ms', "
                        "clients = { 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 } }, "
                        "faults = { at(0, set_links({ latency = '99ms' }, { lasts = '1min' })) } }",
                        1, NULL);
    expect_metric(o.result->metrics, "entries_per_second", "5.000", "with a slow link");
    outcome_clear(&o);
}

Test (measured_part, nor_does_one_that_ends_after_the_stop_of_losses) {
    outcome o = perform("return scenario { nodes = 41, run = mutex.coordinator { request_timeout = "
                        "'200ms' }, duration = '10s', warm_up = '8s', links = { loss = '20%' }, "
                        "workload = lock_clients { think = '10ms', hold = '1ms' } }",
                        1, NULL);
    const metric_value rate = metric_read(metric_find("entries_per_second"), o.result->metrics);
    cr_expect_eq(rate.denominator, 2 * INT64_C(1000000000), "the time ends with the duration");
    outcome_clear(&o);
}
