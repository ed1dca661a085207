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

Test (cut_runs, a_node_that_has_not_started_is_not_called_down) {
    expect_cut(
        interrupt_at("property('sane', 'x', function(run) local _ = run.nodes[499].n < 0 end) "
                     "local a = algorithm { name = 'a', state = { n = 0 }, "
                     "on_boot = function() end } "
                     "return scenario { nodes = 500, run = a {}, duration = '1s' }",
                     RECORD_BOOT, 1),
        RUN_INTERRUPTED, "interrupted", "node 499 has not started");
}
