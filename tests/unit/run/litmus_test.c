/*
 * Litmus tests are small programs. Each has a weak outcome, which no order of the steps explains.
 * The tests run them many times with random delays. The consistency of a protocol determines
 * whether the weak outcome can occur. If it would be too rare, the test delays single messages to
 * force it.
 *
 * x is object 0, y is object 1. The programs run on nodes 1 to 4; node 0 is the manager.
 */
#include "test_run.h"

#include "run/session.h"

#include <criterion/criterion.h>
#include <inttypes.h>
#include <string.h>

enum { READS_MAX = 6, RUNS = 400 };

typedef struct litmus {
    const char *name, *programs;
    uint32_t reads;
    uint64_t weak[READS_MAX]; /* the outcome that is not sequentially consistent */
} litmus;

static const litmus store_buffering = {"store buffering",
                                       "[1] = { write(0, 1), read(1) }, "
                                       "[2] = { write(1, 1), read(0) }",
                                       2,
                                       {0, 0}};
static const litmus message_passing = {"message passing",
                                       "[1] = { write(0, 1), write(1, 1) }, "
                                       "[2] = { wait('4ms'), read(1), read(0) }",
                                       2,
                                       {1, 0}};
static const litmus load_buffering = {"load buffering",
                                      "[1] = { wait('4ms'), read(0), write(1, 1) }, "
                                      "[2] = { read(1), write(0, 1) }",
                                      2,
                                      {1, 1}};
static const litmus iriw = {"independent reads of independent writes",
                            "[1] = { write(0, 1) }, [2] = { write(1, 1) }, "
                            "[3] = { wait('4ms'), read(0), read(1) }, "
                            "[4] = { wait('4ms'), read(1), read(0) }",
                            4,
                            {1, 0, 1, 0}};
static const litmus read_read = {"coherence of two reads",
                                 "[1] = { write(0, 1) }, "
                                 "[2] = { wait('4ms'), read(0), wait('2ms'), read(0) }",
                                 2,
                                 {1, 0}};
static const litmus write_order = {"coherence of two writers",
                                   "[1] = { write(0, 1) }, [2] = { write(0, 2) }, "
                                   "[3] = { wait('6ms'), read(0), wait('4ms'), read(0) }, "
                                   "[4] = { wait('6ms'), read(0), wait('4ms'), read(0) }",
                                   4,
                                   {1, 2, 2, 1}};

/* ------------------------------------------------------------------------------------- runs */

static scenario *load(const litmus *l, const char *run, const char *more)
{
    char *text = g_strdup_printf("return scenario { nodes = 5, objects = 2, run = %s, "
                                 "links = { latency = exponential('4ms'), fifo = %s }, "
                                 "workload = programs { %s }, duration = '10s', settle = '1s' %s }",
                                 run, strstr(run, "sequencer") ? "true" : "false", l->programs,
                                 more ? more : "");
    scenario *s = scenario_of_text(text, 1);
    g_free(text);
    return s;
}

/* The number of runs with each result. */
typedef struct tally {
    uint32_t weak;     /* the weak outcome occurred */
    uint32_t finished; /* all programs ended */
    uint32_t in_order; /* sequential consistency holds */
} tally;

static bool is_sequential(const run_result *r)
{
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (g_str_equal(v->property->name, "sequentially_consistent")) {
            cr_assert_neq(v->finding.verdict, VERDICT_INCONCLUSIVE);
            return v->finding.verdict == VERDICT_HOLDS;
        }
    }
    cr_assert_fail("it was not judged");
    return false;
}

static void add_run(tally *t, const litmus *l, const run_result *r)
{
    const client_load *clients = r->session->load;
    bool all_done = true, is_weak = true;
    reading result;
    for (uint32_t i = 0; i < l->reads; i++) {
        cr_assert(clients->outcome(clients, r->world, i, &result));
        all_done = all_done && result.done;
        is_weak = is_weak && result.done && result.value == l->weak[i];
    }
    t->finished += all_done;
    t->weak += is_weak;
    t->in_order += is_sequential(r);
    cr_expect_not(is_weak && is_sequential(r), "%s: seed %" PRIu64 " is weak and explained",
                  l->name, r->seed);
}

static tally count_runs(const litmus *l, scenario *s, uint32_t runs)
{
    tally t = {0};
    run_options options = {0};
    for (uint64_t seed = 1; seed <= runs; seed++) {
        GError *error = NULL;
        run_result *r = run_scenario(s, seed, &options, &error);
        cr_assert_not_null(r, "%s", error ? error->message : "");
        add_run(&t, l, r);
        run_result_free(r);
    }
    scenario_free(s);
    return t;
}

/* `ends`: all programs must end in every run, not only in some. */
static void expect_never_if(const litmus *l, const char *run, bool ends)
{
    tally t = count_runs(l, load(l, run, NULL), RUNS);
    cr_expect_eq(t.weak, 0, "%s under %s: in %" PRIu32 " of %d runs", l->name, run, t.weak, RUNS);
    cr_expect(t.finished == RUNS || (!ends && t.finished > 0),
              "%s under %s: only %" PRIu32 " ended", l->name, run, t.finished);
}

static void expect_never(const litmus *l, const char *run)
{
    expect_never_if(l, run, true);
}

static void expect_some(const litmus *l, const char *run)
{
    tally t = count_runs(l, load(l, run, NULL), RUNS);
    cr_expect_gt(t.weak, 0, "%s under %s: never", l->name, run);
    cr_expect_eq(t.finished, RUNS, "%s under %s: only %" PRIu32 " ended", l->name, run, t.finished);
}

/* All delays are 1 ms, except for those in `delays`. So the outcome does not depend on the seed. */
static scenario *load_forced(const litmus *l, const char *run, const char *delays)
{
    char *text = g_strdup_printf("return scenario { nodes = 5, objects = 2, run = %s, "
                                 "workload = programs { %s }, links = { latency = '1ms' }, "
                                 "faults = { %s } }",
                                 run, l->programs, delays);
    scenario *s = scenario_of_text(text, 1);
    g_free(text);
    return s;
}

static void expect_forced(const litmus *l, const char *run, const char *delays)
{
    tally t = count_runs(l, load_forced(l, run, delays), 3);
    cr_expect_eq(t.weak, 3, "%s under %s is not forced", l->name, run);
}

static const litmus *const all[] = {&store_buffering, &message_passing, &load_buffering, &iriw,
                                    &read_read,       &write_order};

static void expect_sequential(const char *run)
{
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        tally t = count_runs(all[i], load(all[i], run, NULL), RUNS);
        cr_expect_eq(t.weak, 0, "%s under %s: in %" PRIu32, all[i]->name, run, t.weak);
        cr_expect_eq(t.finished, RUNS, "%s under %s", all[i]->name, run);
        cr_expect_eq(t.in_order, RUNS, "%s under %s", all[i]->name, run);
    }
}

/* ------------------------------------------------------------------------------- each protocol */

Test (litmus, write_invalidate_has_no_weak_outcome) {
    expect_sequential("memory.write_invalidate {}");
}

Test (litmus, hardened_write_invalidate_has_no_weak_outcome) {
    expect_sequential("memory.write_invalidate { retransmit = '10ms', durable = true }");
}

Test (litmus, write_invalidate_with_one_page_has_no_weak_outcome) {
    expect_sequential("memory.write_invalidate { object_size = '8B' }");
}

Test (litmus, write_invalidate_without_copies_has_no_weak_outcome) {
    expect_sequential("memory.write_invalidate { copy_on_read = false }");
}

Test (litmus, improved_manager_has_no_weak_outcome) {
    expect_sequential("memory.improved_manager {}");
}

Test (litmus, fixed_distributed_manager_has_no_weak_outcome) {
    expect_sequential("memory.improved_manager { distributed = true, manager = 1 }");
}

Test (litmus, probable_owner_has_no_weak_outcome) {
    expect_sequential("memory.probable_owner {}");
}

Test (litmus, broadcast_manager_has_no_weak_outcome) {
    expect_sequential("memory.broadcast_manager {}");
}

Test (litmus, write_update_with_a_sequencer_has_no_weak_outcome) {
    expect_sequential("memory.write_update { sequencer = true }");
}

Test (litmus, write_update_has_four_of_the_six_weak_outcomes) {
    const char *run = "memory.write_update {}";
    expect_some(&store_buffering, run);
    expect_some(&message_passing, run);
    expect_never(&load_buffering, run);
    expect_some(&iriw, run);
    expect_never(&read_read, run);
    expect_some(&write_order, run);
}

Test (litmus, acknowledged_write_update_has_two_of_the_six_weak_outcomes) {
    const char *run = "memory.write_update { acknowledge = true }";
    expect_never(&store_buffering, run);
    expect_never(&message_passing, run);
    expect_never(&load_buffering, run);
    expect_some(&iriw, run);
    expect_never(&read_read, run);
    expect_some(&write_order, run);
}

/* --------------------------------------------------- write-invalidate, and parts of the protocol
 * */

/* A node writes a page while an old copy is in flight. The receiver treats the old copy as valid.
 * */
static const litmus stale_store_buffering =
    {"store buffering with old copies",
     "[1] = { read(1), wait('40ms'), write(0, 1), read(1) }, "
     "[2] = { read(0), wait('40ms'), write(1, 1), read(0) }, "
     "[3] = { wait('10ms'), write(0, 5), write(1, 5) }",
     4,
     {0, 0, 0, 0}};
static const litmus stale_message_passing = {"message passing with an old copy",
                                             "[1] = { wait('10ms'), write(0, 1), write(1, 1) }, "
                                             "[2] = { read(0), wait('40ms'), read(1), read(0) }",
                                             3,
                                             {0, 1, 0}};
static const litmus stale_iriw = {"independent reads with old copies",
                                  "[1] = { wait('10ms'), write(0, 1) }, "
                                  "[2] = { wait('10ms'), write(1, 1) }, "
                                  "[3] = { read(1), wait('40ms'), read(0), read(1) }, "
                                  "[4] = { read(0), wait('40ms'), read(1), read(0) }",
                                  6,
                                  {0, 1, 0, 0, 1, 0}};

static const char *const late_pages = "delay('PAGE', nth(1), '30ms', { to = 1 }), "
                                      "delay('PAGE', nth(1), '30ms', { to = 2 })";

Test (litmus, without_confirmation_old_copies_are_read) {
    const char *run = "memory.write_invalidate { confirm = false }";
    expect_forced(&stale_store_buffering, run, late_pages);
    expect_forced(&stale_message_passing, run, "delay('PAGE', nth(1), '30ms', { to = 2 })");
    expect_forced(&stale_iriw, run,
                  "delay('PAGE', nth(1), '30ms', { to = 3 }), "
                  "delay('PAGE', nth(1), '30ms', { to = 4 })");
    expect_never_if(&load_buffering, run, false);
    expect_never_if(&read_read, run, false);
    expect_never_if(&write_order, run, false);
}

Test (litmus, without_acknowledgements_old_copies_are_read) {
    const char *run = "memory.write_invalidate { acknowledge = false }";
    const litmus *const shows[] = {&stale_store_buffering, &stale_message_passing, &stale_iriw};
    for (size_t i = 0; i < G_N_ELEMENTS(shows); i++) {
        expect_forced(shows[i], run, "delay('INVALIDATE', each(), '100ms')");
    }
    expect_never(&load_buffering, run);
    expect_never(&read_read, run);
    expect_never(&write_order, run);
}

/* With the complete protocol, the same delays do not cause weak outcomes. */
Test (litmus, with_both_no_old_copies_are_read) {
    const litmus *const shows[] = {&stale_store_buffering, &stale_message_passing, &stale_iriw};
    const char *late = "delay('PAGE', nth(1), '30ms', { to = 1 }), "
                       "delay('PAGE', nth(1), '30ms', { to = 2 }), "
                       "delay('PAGE', nth(1), '30ms', { to = 3 }), "
                       "delay('PAGE', nth(1), '30ms', { to = 4 }), "
                       "delay('INVALIDATE', each(), '100ms')";
    for (size_t i = 0; i < G_N_ELEMENTS(shows); i++) {
        tally t =
            count_runs(shows[i], load_forced(shows[i], "memory.write_invalidate {}", late), 3);
        cr_expect_eq(t.weak, 0, "%s", shows[i]->name);
        cr_expect_eq(t.finished, 3);
        cr_expect_eq(t.in_order, 3);
    }
}

/* The read starts the timer of the manager at 41 ms, and the INVALIDATE leaves just before it
 * expires. */
Test (litmus, a_manager_gives_up_only_after_complete_intervals) {
    outcome o = perform("return scenario { nodes = 2, "
                        "run = memory.write_invalidate { retransmit = '30ms', give_up_after = 1 }, "
                        "workload = programs { [0] = { wait('70500us'), write(0, 1) }, "
                        "[1] = { wait('40ms'), read(0) } } }",
                        1, NULL);
    cr_expect_eq(verdict_of(&o, "single_writer_or_readers")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}

Test (litmus, a_remark_says_that_duration_has_ended_a_program) {
    const char *durations[] = {"10ms", "30ms"};
    for (int i = 0; i < 2; i++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 2, run = memory.write_update {}, duration = '%s', workload "
            "= programs { [0] = { write(0, 1) }, [1] = { read(0), wait('20ms'), read(0) } } }",
            durations[i]);
        outcome o = perform(text, 1, NULL);
        const char *words = "1 read of the programs returned no value; no step begins after";
        cr_expect_eq(strstr(o.result->remarks, words) != NULL, i == 0, "%s", o.result->remarks);
        outcome_clear(&o);
        g_free(text);
    }
}

/* As one client, the reader would have to see the write. */
Test (litmus, a_child_does_not_continue_the_order_of_an_earlier_child) {
    outcome o = perform(
        "local function child(p, f) p:fork(f) p:wait() end "
        "local function client(x) return function(p) child(p, function(c) c:write(x, 1) end) "
        "p:sleep('1ms') child(p, function(c) c:read(1 - x) end) end end "
        "return scenario { nodes = 2, objects = 2, run = memory.write_update {}, preempt = false, "
        "children = 2, links = { latency = '10ms' }, processes = { process(0, client(0)), "
        "process(1, function(p) p:sleep('100us') client(1)(p) end) } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "sequentially_consistent")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}

/* Values repeat, so each property needs a search. */
Test (litmus, thousands_of_children_get_a_verdict) {
    outcome o =
        perform("local function parent(p) for i = 1, 2500 do "
                "p:fork(function(c) c:write(0, i % 3) c:read(0) end) p:wait() end end "
                "return scenario { nodes = 2, run = memory.write_invalidate {}, children = 4096, "
                "processes = { process(0, parent), process(1, parent) } }",
                1, NULL);
    cr_expect_eq(verdict_of(&o, "linearizable")->finding.verdict, VERDICT_HOLDS);
    cr_expect_eq(verdict_of(&o, "sequentially_consistent")->finding.verdict, VERDICT_HOLDS);
    cr_expect_eq(verdict_of(&o, "coherent")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}

/* Child number `nth` of each node writes one object, and misses the write to the other one. */
static verdict verdict_with_children(int nth)
{
    char *text = g_strdup_printf(
        "local function parent(p) for i = 1, 3000 do p:fork(function(c) "
        "if i == %d then c:write(c.node, 1) c:read(1 - c.node) "
        "else c:write(2 + c.node, i) c:read(2 + c.node) end end) p:wait() p:sleep('2ms') end end "
        "return scenario { nodes = 2, objects = 4, run = memory.write_update {}, preempt = false, "
        "processes = { process(0, parent), process(1, parent) } }",
        nth);
    outcome o = perform(text, 1, NULL);
    const verdict found = verdict_of(&o, "sequentially_consistent")->finding.verdict;
    outcome_clear(&o);
    g_free(text);
    return found;
}

Test (litmus, thousands_of_children_hide_no_violation) {
    cr_expect_eq(verdict_with_children(1), VERDICT_VIOLATED);
    cr_expect_eq(verdict_with_children(2900), VERDICT_VIOLATED);
}

Test (litmus, idle_nodes_do_not_make_the_verdict_about_children_inconclusive) {
    outcome o =
        perform("local function parent(p) for i = 1, 1000 do "
                "p:fork(function(c) c:write(0, 2 * i + c.node) c:sleep(exponential('1ms')) "
                "c:read(0) end) p:wait() end end "
                "return scenario { nodes = 50, run = memory.write_update { sequencer = true }, "
                "links = { latency = exponential('1ms'), fifo = true }, "
                "processes = { process(1, parent), process(2, parent) } }",
                1, NULL);
    cr_expect_eq(verdict_of(&o, "sequentially_consistent")->finding.verdict, VERDICT_HOLDS);
    outcome_clear(&o);
}
