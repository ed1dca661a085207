/* What remains of the verdicts if a signal or a limit cuts a run, or the checks at its end. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

typedef struct trigger {
    record_kind kind;
    uint64_t left; /* records of this kind until the signal */
    volatile sig_atomic_t has_signal;
} trigger;

static void count_down(void *self, const world *w, const record *r)
{
    trigger *t = self;
    (void)w;
    t->has_signal |= r->kind == t->kind && --t->left == 0;
}

static outcome interrupt_at(const char *text, record_kind kind, uint64_t count)
{
    static trigger t; /* the world of the result points to it */
    t = (trigger){kind, count};
    run_observer watching = {.self = &t, .on_record = count_down};
    run_options options = {.observers = &watching,
                           .observer_count = 1,
                           .interrupted = &t.has_signal};
    outcome o = perform(text, 1, &options);
    cr_assert(t.has_signal);
    return o;
}

static void expect_finding(const outcome *o, const char *name, verdict wanted, const char *words)
{
    const finding *f = &verdict_of(o, name)->finding;
    cr_expect_eq(f->verdict, wanted, "%s: %s", name, f->reason);
    cr_expect(f->reason && strstr(f->reason, words), "%s: %s", name, f->reason);
}

/* Each of 2,500 reads is compared with 2,500 insertions. No node delivers the broadcasts. */
Test (cut_runs, a_signal_ends_a_long_check_but_not_the_next_one) {
    outcome o = interrupt_at(
        "local a = algorithm { name = 'a', provides = 'c', "
        "promises = { 'every_value_read', 'reliable_delivery' }, "
        "requests = { BROADCAST = { value = 0 }, READ = {} }, indications = { BROADCAST_OK = {}, "
        "DELIVER = { value = 0 }, READ_OK = { values = list(4, 0) } }, on_request = { "
        "BROADCAST = function(me) me:indicate('BROADCAST_OK', {}) end, "
        "READ = function(me) me:indicate('READ_OK', { values = { 1 } }) end } } "
        "return scenario { nodes = 2500, run = a {}, duration = '3s', faults = { "
        "at('1s', request(all(), 'BROADCAST', { value = 1 })), at('2s', request(all(), 'READ')) } "
        "}",
        RECORD_INDICATION, 5000);
    expect_finding(&o, "every_value_read", VERDICT_INCONCLUSIVE, "the check was interrupted");
    expect_finding(&o, "reliable_delivery", VERDICT_INCONCLUSIVE, "has never delivered");
    outcome_clear(&o);
}

/* The effort that is left after a signal is less than 3,000 times 3,000. */
Test (cut_runs, a_long_cycle_of_processes_is_a_short_check) {
    outcome o = interrupt_at(
        "local n, all = 3000, {} for i = 1, n do all[i] = process(0, function(p) "
        "p:lock(i - 1) p:sleep('1s') p:lock(i % n) end) end "
        "return scenario { nodes = 2, resources = n, run = mutex.coordinator {}, processes = all }",
        RECORD_PROCESS, 1);
    expect_finding(&o, "every_process_ends", VERDICT_VIOLATED, "none of them can continue");
    outcome_clear(&o);
}

static volatile sig_atomic_t has_late_signal;

static void *make_nothing(const property *p, const world *w)
{
    (void)p, (void)w;
    return NULL;
}

static void send_signal(void *self, const world *w, run_end end, finding *result)
{
    (void)self, (void)w, (void)end, (void)result;
    has_late_signal = SIGINT;
}

/* The signal arrives after the last event, before the first check. */
static outcome interrupt_check(const char *text, const char *name)
{
    static const property first = {.name = "a",
                                   .records = RECORDS(RECORD_CRASH),
                                   .make = make_nothing,
                                   .judge = send_signal,
                                   .destroy = g_free};
    scenario *s = scenario_of_text(text, 1);
    g_ptr_array_insert(s->properties, 0, (void *)(uintptr_t)&first);
    outcome o = {s, run_scenario(s, 1, &(run_options){.interrupted = &has_late_signal}, NULL)};
    expect_finding(&o, name, VERDICT_INCONCLUSIVE, "the check was interrupted");
    cr_expect_eq(o.result->status, RUN_INTERRUPTED);
    return o;
}

static void expect_interrupted_check(const char *text, const char *name)
{
    outcome o = interrupt_check(text, name);
    cr_expect_str_eq(o.result->explanation, "interrupted while its properties were checked");
    outcome_clear(&o);
}

Test (cut_runs, a_signal_during_the_checks_counts_after_a_limit_too) {
    outcome o = interrupt_check("return scenario { nodes = 100, objects = 4, events = 600000, "
                                "run = memory.write_invalidate {}, workload = memory_clients { "
                                "think = '1ms', accesses = 9999, "
                                "writes = '0.1%' } }",
                                "sequentially_consistent");
    cr_expect(strstr(o.result->explanation, "events") &&
                  strstr(o.result->explanation, "then: interrupted"),
              "%s", o.result->explanation);
    outcome_clear(&o);
}

Test (cut_runs, a_signal_is_the_reason_if_it_ends_the_search_for_an_order) {
    expect_interrupted_check(
        "local a = algorithm { name = 'a', provides = 'c', promises = { 'atomic_register' }, "
        "requests = { WRITE = { value = 0 } }, indications = { WRITE_OK = {} }, "
        "on_request = { WRITE = function(me) me:arm('done', '1ms') end }, "
        "on_timer = { done = function(me) me:indicate('WRITE_OK', {}) end } } "
        "return scenario { nodes = 2000, run = a {}, duration = '2s', "
        "faults = { at('1s', request(all(), 'WRITE', { value = 1 })) } }",
        "atomic_register");
}

/* The additions without an answer make 2^18 sums. */
Test (cut_runs, a_signal_is_the_reason_if_it_ends_the_search_for_sums) {
    expect_interrupted_check(
        "local a = algorithm { name = 'a', provides = 'c', promises = { 'exact_sum' }, "
        "requests = { ADD = { value = 0 }, READ = {} }, "
        "indications = { ADD_OK = {}, READ_OK = { value = 0 } }, on_request = { ADD = function() "
        "end, "
        "READ = function(me) me:indicate('READ_OK', { value = (1 << 18) - 1 }) end } } "
        "local faults = { at('2s', request(18, 'READ')) } for i = 0, 17 do "
        "faults[i + 2] = at('1s', request(i, 'ADD', { value = 1 << i })) end "
        "return scenario { nodes = 19, run = a {}, duration = '3s', faults = faults }",
        "exact_sum");
}

#define NEEDS_SIX_GRANTS                                                                           \
    "property('last', 'x', function(run) local _ = run.GRANTED[6].at end) "                        \
    "return scenario { nodes = 3, run = mutex.lamport {}, workload = lock_clients { entries = 2 }"

static void expect_cut(outcome o, run_status status, const char *cut, const char *error)
{
    const char *words = o.result->explanation;
    cr_expect_eq(o.result->status, status, "%s", words);
    cr_expect_eq(o.result->exit_status, 3);
    cr_expect(strstr(words, cut) && strstr(words, error), "%s", words);
    outcome_clear(&o);
}

Test (cut_runs, an_error_of_a_property_does_not_hide_the_cut) {
    expect_cut(perform(NEEDS_SIX_GRANTS ", events = 10 }", 1, NULL), RUN_LIMIT,
               "stopped after 10 events", "attempt to index a nil value");
    expect_cut(interrupt_at(NEEDS_SIX_GRANTS "}", RECORD_RECEIVE, 1), RUN_INTERRUPTED,
               "interrupted before its end", "attempt to index a nil value");
}

/* `rest`: an end of the scenario in which a function calls work() every millisecond. */
static void expect_violation_at_limit(const char *rest)
{
    char *text =
        g_strconcat("property('never', 'x', function(run) return 'asked', run.history[1] end) "
                    "local function work() for _ = 1, 90000 do end end ",
                    rest, NULL);
    scenario_limit_instructions(2000000);
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(o.result->status, RUN_LIMIT);
    cr_expect(strstr(o.result->explanation, "2,000,000 instructions together"));
    expect_finding(&o, "never", VERDICT_VIOLATED, "asked");
    outcome_clear(&o);
    g_free(text);
}

Test (cut_runs, the_limit_of_instructions_keeps_a_violation) {
    expect_violation_at_limit(
        "on({ indication = 'GRANTED' }, work) return scenario { nodes = 2, "
        "run = mutex.coordinator {}, workload = lock_clients { entries = 100, hold = '1ms' } }");
    expect_violation_at_limit(
        "return scenario { nodes = 2, run = mutex.coordinator {}, processes = { process(0, "
        "function(p) p:lock(0) for _ = 1, 100 do work() p:sleep('1ms') end end) } }");
    expect_violation_at_limit(
        "local function tick(me) work() me:arm('tick', '1ms') end "
        "local a = algorithm { name = 'a', provides = 'c', requests = { GO = {} }, "
        "on_request = { GO = tick }, on_timer = { tick = tick } } "
        "return scenario { nodes = 1, run = a {}, duration = '1s', "
        "faults = { at('1ms', request(0, 'GO')) } }");
}

Test (cut_runs, a_node_that_has_not_started_is_not_called_down) {
    expect_cut(
        interrupt_at("property('sane', 'x', function(run) local _ = run.nodes[499].n < 0 end) "
                     "local a = algorithm { name = 'a', state = { n = 0 }, "
                     "on_boot = function() end } "
                     "return scenario { nodes = 500, run = a {}, duration = '1s' }",
                     RECORD_BOOT, 1),
        RUN_INTERRUPTED, "interrupted", "node 499 has not started");
}
