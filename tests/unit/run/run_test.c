#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

static const char *const lock =
    "local n = param('nodes', 4, 'how many') return scenario { nodes = n, "
    "run = mutex.coordinator {}, links = { latency = exponential('2ms') }, "
    "workload = lock_clients { think = exponential('10ms'), hold = '3ms', entries = 20 } ";

static outcome locks(const char *more, uint64_t seed, const run_options *options)
{
    char *text = g_strconcat(lock, more, " }", NULL);
    outcome o = perform(text, seed, options);
    g_free(text);
    return o;
}

static bool same(digest_value a, digest_value b)
{
    return a.high == b.high && a.low == b.low;
}

Test (run, promises_of_the_algorithm_are_expected_by_default) {
    outcome o = locks("", 1, NULL);
    guint of_locks = 0;
    for (const property *const *p = property_all(); *p; p++) {
        of_locks += service_is((*p)->service, DASIM_MUTEX) && (*p)->missing == NULL;
    }
    cr_assert_eq(o.result->verdicts->len, of_locks);
    cr_expect_eq(verdict_of(&o, "mutual_exclusion")->expected, EXPECT_HOLDS);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->expected, EXPECT_HOLDS);
    cr_expect_eq(verdict_of(&o, "granted_in_order")->expected, EXPECT_ANY);
    cr_expect(verdict_of(&o, "granted_in_order")->as_expected);
    cr_expect_eq(o.result->exit_status, 0);
    cr_expect_eq(o.result->metrics->entries, 80);
    outcome_clear(&o);
}

Test (run, shows_messages_of_an_instant_to_properties_that_need_them) {
    outcome o = perform("return scenario { nodes = 3, run = mutex.coordinator {}, "
                        "links = { latency = '0s' }, workload = lock_clients { think = '1ms', "
                        "hold = '1ms', entries = 5 } }",
                        1, NULL);
    cr_expect_eq(verdict_of(&o, "mutual_exclusion")->finding.verdict, VERDICT_HOLDS,
                 "the next holder knows of the release");
    outcome_clear(&o);
}

Test (run, expect_overrides_a_promise) {
    outcome o = locks(", expect = { mutual_exclusion = 'violated' }", 1, NULL);
    cr_expect_eq(verdict_of(&o, "mutual_exclusion")->expected, EXPECT_VIOLATED);
    cr_expect_not(verdict_of(&o, "mutual_exclusion")->as_expected);
    cr_expect_eq(o.result->exit_status, 1, "an expected violation did not show");
    outcome_clear(&o);
}

Test (run, expect_any_removes_a_promise) {
    outcome o = locks(", faults = { drop('GRANT', nth(3)) }, "
                      "expect = { every_request_granted = 'any' }",
                      1, NULL);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_VIOLATED);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->expected, EXPECT_ANY);
    cr_expect_eq(o.result->exit_status, 0);
    outcome_clear(&o);
}

Test (run, the_exit_status_is_0_only_for_expected_verdicts) {
    const char *drop = ", faults = { drop('GRANT', nth(3)) }";
    char *expectations =
        g_strconcat(drop, ", expect = { every_request_granted = 'violated' }", NULL);
    outcome o = locks(drop, 1, NULL);
    cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, VERDICT_VIOLATED);
    cr_expect(o.result->settled);
    cr_expect_eq(o.result->exit_status, 1);
    outcome_clear(&o);
    o = locks(expectations, 1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    outcome_clear(&o);
    g_free(expectations);
}

Test (run, too_many_events_are_inconclusive) {
    outcome o = locks(", events = 50", 1, NULL);
    cr_expect_eq(o.result->status, RUN_LIMIT);
    cr_expect_eq(o.result->events, 50);
    cr_expect_eq(o.result->exit_status, 3);
    cr_expect_not_null(strstr(o.result->explanation, "50 events"));
    outcome_clear(&o);
}

Test (run, ends_after_its_duration_when_no_client_waits) {
    outcome o = perform("return scenario { nodes = 5, run = mutex.ricart_agrawala {}, "
                        "links = { latency = '1ms' }, duration = '1s', workload = lock_clients { "
                        "think = 0, hold = '10ms', entries = 0 } }",
                        1, NULL);
    cr_expect(o.result->settled);
    cr_expect_gt(o.result->ended_at, INT64_C(1000000000));
    cr_expect_lt(o.result->ended_at, INT64_C(1100000000));
    cr_expect_eq(o.result->metrics->entries, o.result->metrics->requests);
    cr_expect_eq(o.result->exit_status, 0);
    outcome_clear(&o);
}

Test (run, ends_when_its_clients_have_finished_whatever_is_planned) {
    static const char *const later[] = {
        "at('100s', pause(1, { lasts = '1s' }))",
        "every('100s', pause(1, { lasts = '1s' }), { times = 20 })",
        "chaos { pause = { every = '100s', down = '1s' }, until_ = '1h' }",
        "at('100s', call(function() end))",
        "at('100s', crash(1, { lasts = '1s' }))",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(later); i++) {
        char *more = g_strdup_printf(", faults = { %s }", later[i]);
        outcome o = locks(more, 1, NULL);
        cr_expect_lt(o.result->ended_at, INT64_C(100000000000), "%s", later[i]);
        cr_expect_eq(o.result->exit_status, 0);
        outcome_clear(&o);
        g_free(more);
    }
}

Test (run, waits_for_the_recovery_of_a_client) {
    static const char *const recoveries[] = {
        "at('1ms', crash(1)), at('100s', recover(1))",
        "at('1ms', crash(1, { lasts = '100s' }))",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(recoveries); i++) {
        char *text = g_strdup_printf("return scenario { nodes = 3, run = mutex.coordinator { "
                                     "coordinator = 0 }, workload = lock_clients { clients = "
                                     "{ 1, 2 }, start = '2ms', entries = 3 }, faults = { %s } }",
                                     recoveries[i]);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(o.result->metrics->entries, 6, "%s", recoveries[i]);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (run, the_digest_depends_only_on_the_seed) {
    run_options bare = {.without_results = true}, moved = {0};
    outcome first = locks("", 1, NULL), again = locks("", 1, NULL), other = locks("", 2, NULL),
            unobserved = locks("", 1, &bare);
    cr_expect(same(first.result->digest, again.result->digest));
    cr_expect(same(first.result->digest, unobserved.result->digest));
    cr_expect_not(same(first.result->digest, other.result->digest));
    for (uint64_t after = 1; after < first.result->events; after += 37) {
        moved.restore_after = after;
        outcome saved = locks("", 1, &moved);
        cr_expect(same(first.result->digest, saved.result->digest), "after %d events", (int)after);
        outcome_clear(&saved);
    }
    outcome_clear(&first);
    outcome_clear(&again);
    outcome_clear(&other);
    outcome_clear(&unobserved);
}

static void expect_same_in_a_restored_world(const char *text, uint64_t step)
{
    outcome plain = perform(text, 3, NULL);
    run_options moved = {0};
    for (uint64_t after = 5; after < plain.result->events; after += step) {
        moved.restore_after = after;
        outcome saved = perform(text, 3, &moved);
        cr_expect(same(plain.result->digest, saved.result->digest), "after %d events", (int)after);
        outcome_clear(&saved);
    }
    outcome_clear(&plain);
}

Test (run, faults_continue_in_a_restored_world) {
    expect_same_in_a_restored_world(
        "return scenario { nodes = 5, run = mutex.ricart_agrawala {}, "
        "workload = lock_clients { think = exponential('10ms'), hold = '3ms', entries = 20 }, "
        "faults = { every('50ms', crash(random_node(), { lasts = '20ms' })), "
        "when('REPLY', nth(5), pause(receiver(), { lasts = '30ms' })), "
        "duplicate('REPLY', nth(7)) }, "
        "expect = { mutual_exclusion = 'violated', every_request_granted = 'violated' }, "
        "links = { latency = uniform('1ms', '4ms'), loss = '2%', fifo = true }, "
        "clocks = { drift = uniform('-50ppm', '50ppm') }, duration = '2s', settle = '1s' }",
        101);
}

/* A request waits while its node is paused. */
Test (run, requests_continue_in_a_restored_world) {
    expect_same_in_a_restored_world(
        "return scenario { nodes = 3, run = election.bully {}, duration = '50ms', faults = { "
        "at('5ms', pause(1, { lasts = '20ms' })), at('10ms', elect(1)), every('7ms', elect(2)) } }",
        1);
}

/* single_token cannot be checked for a lock without tokens. That must not count as success. */
Test (run, an_expected_property_that_does_not_apply_is_inconclusive) {
    static const char *const expectations[] = {"holds", "violated", "any"};
    for (size_t i = 0; i < G_N_ELEMENTS(expectations); i++) {
        char *text = g_strdup_printf("return scenario { nodes = 2, run = mutex.coordinator {}, "
                                     "workload = lock_clients { entries = 1 }, "
                                     "expect = { single_token = '%s' } }",
                                     expectations[i]);
        outcome o = perform(text, 1, NULL);
        bool is_expected = i < 2;
        guint reported = 0;
        for (guint k = 0; k < o.result->verdicts->len; k++) {
            const run_verdict *v = &g_array_index(o.result->verdicts, run_verdict, k);
            reported += g_str_equal(v->property->name, "single_token") &&
                        v->finding.verdict == VERDICT_INCONCLUSIVE && !v->as_expected;
        }
        cr_expect_eq(reported, is_expected, "%s", expectations[i]);
        cr_expect_eq(o.result->exit_status, is_expected ? 3 : 0, "%s", expectations[i]);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (run, an_error_in_a_callback_ends_the_run) {
    outcome o = perform("on('GRANT', function(e) error('stop here') end) "
                        "return scenario { nodes = 2, run = mutex.coordinator {}, "
                        "workload = lock_clients { think = '1ms', hold = '1ms', entries = 1 } }",
                        1, NULL);
    cr_expect_eq(o.result->status, RUN_CALLBACK);
    cr_expect_eq(o.result->exit_status, 2);
    cr_expect_not_null(strstr(o.result->explanation, "stop here"), "%s", o.result->explanation);
    outcome_clear(&o);
}

Test (run, an_interrupted_run_has_a_result) {
    volatile sig_atomic_t stop = 1;
    run_options options = {0};
    options.interrupted = &stop;
    outcome o = locks("", 1, &options);
    cr_expect_eq(o.result->status, RUN_INTERRUPTED);
    cr_expect_eq(o.result->exit_status, 3);
    outcome_clear(&o);
}

static volatile sig_atomic_t signalled;

static void signal_at_record_50(void *self, const world *w, const record *r)
{
    (void)self;
    (void)w;
    signalled |= r->number == 50;
}

Test (run, a_signal_ends_a_storm_of_faults_within_one_event) {
    run_observer watching = {.on_record = signal_at_record_50};
    run_options options = {.observers = &watching, .observer_count = 1, .interrupted = &signalled};
    outcome o = perform("return scenario { nodes = 3, run = mutex.coordinator {}, duration = '1s', "
                        "faults = { at(0, step_clock(0, '1ns')), "
                        "when('clock', each(), step_clock(all(), '1ns')) } }",
                        1, &options);
    cr_expect_eq(o.result->status, RUN_INTERRUPTED);
    cr_expect_lt(o.result->records, 1000);
    outcome_clear(&o);
    signalled = 0;
}

Test (run, a_signal_does_not_wait_for_the_start_of_many_nodes) {
    volatile sig_atomic_t stop = 1;
    outcome o =
        perform("return scenario { nodes = 500, run = mutex.coordinator {}, duration = '1s' }", 1,
                &(run_options){.interrupted = &stop});
    cr_expect_eq(o.result->status, RUN_INTERRUPTED);
    cr_expect_lt(o.result->records, 500);
    outcome_clear(&o);
}

/* All 200 nodes start in one event. */
Test (run, no_function_of_the_scenario_is_called_after_a_signal) {
    run_observer watching = {.on_record = signal_at_record_50};
    run_options options = {.observers = &watching, .observer_count = 1, .interrupted = &signalled};
    outcome o = perform("on('any', function(e) if e.number >= 50 then error('too late') end end) "
                        "return scenario { nodes = 200, run = mutex.coordinator {}, "
                        "workload = lock_clients { entries = 1 } }",
                        1, &options);
    cr_expect_eq(o.result->status, RUN_INTERRUPTED, "%s", o.result->explanation);
    cr_expect_geq(o.result->records, 200);
    outcome_clear(&o);
}

Test (run, all_functions_of_the_scenario_can_have_one_limit) {
    static const char *const texts[] =
        {"on('any', function() for _ = 1, 100000 do end end) return scenario { nodes = 2, "
         "run = mutex.coordinator {}, workload = lock_clients { entries = 100 } }",
         "return scenario { nodes = 1, run = channel.shared_memory {}, processes = { "
         "process(0, function(p) while true do for _ = 1, 100000 do end p:sleep('1ms') end end) } "
         "}"};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        scenario_limit_instructions(3000000);
        outcome o = perform(texts[i], 1, NULL);
        cr_expect_eq(o.result->status, RUN_LIMIT);
        cr_expect_eq(o.result->exit_status, 3);
        cr_expect_not_null(strstr(o.result->explanation, "3,000,000 instructions together"), "%s",
                           o.result->explanation);
        outcome_clear(&o);
    }
}

typedef struct full_disk {
    uint64_t records, full_at;
} full_disk;

static void count_record(void *self, const world *w, const record *r)
{
    full_disk *disk = self;
    disk->records = r->number;
    if (disk->records >= disk->full_at) {
        world_halt(w);
    }
}

static char *why_disk_is_full(void *self)
{
    const full_disk *disk = self;
    return disk->records >= disk->full_at ? g_strdup("full") : NULL;
}

/* The events can be slow, so it is their number that matters. */
Test (run, a_run_ends_soon_after_its_trace_cannot_take_more) {
    full_disk disk = {.full_at = 1000};
    run_observer trace = {.self = &disk, .on_record = count_record, .why_full = why_disk_is_full};
    run_options options = {.observers = &trace, .observer_count = 1};
    outcome o = perform("return scenario { nodes = 2, run = mutex.coordinator {}, duration = '9h', "
                        "workload = lock_clients {} }",
                        1, &options);
    cr_expect_eq(o.result->status, RUN_LIMIT);
    cr_expect_str_eq(o.result->explanation, "full");
    cr_expect_lt(o.result->events, 10000);
    outcome_clear(&o);
}

/* ------------------------------------------------------------- functions that watch a run */

static digest_value digest_with(const char *watchers)
{
    char *text = g_strdup_printf(
        "%s on('GRANT', function(e) if math.random(2) == 1 then act(pause(1, { lasts = '1ms' })) "
        "end end)\nreturn scenario { nodes = 3, run = mutex.coordinator { coordinator = 0 }, "
        "workload = lock_clients { clients = { 1, 2 }, entries = 20 } }",
        watchers);
    outcome o = perform(text, 1, NULL);
    digest_value found = o.result->digest;
    outcome_clear(&o);
    g_free(text);
    return found;
}

Test (run, random_numbers_of_a_callback_do_not_depend_on_other_callbacks) {
    digest_value alone = digest_with("");
    digest_value watched = digest_with("on('REQUEST', function() math.random() end)\n"
                                       "on('RELEASE', function() math.random() end)\n");
    cr_expect(memcmp(&alone, &watched, sizeof alone) == 0);
}

Test (run, notes_are_escaped_once_for_each_output) {
    outcome o = perform("return scenario { nodes = 1, run = mutex.coordinator {}, processes = { "
                        "process(0, function(p) p:note('a\\27[31m') end) } }",
                        1, NULL);
    GString *text = g_string_new(NULL);
    result_append_json(o.scenario, o.result, text);
    cr_expect_not_null(strstr(text->str, "a\\u001b[31m\""), "%s", text->str);
    g_string_truncate(text, 0);
    summary_append(o.scenario, o.result, false, text);
    cr_expect_not_null(strstr(text->str, "a\\x1b[31m\n"), "%s", text->str);
    g_string_free(text, TRUE);
    outcome_clear(&o);
}

Test (run, that_ends_during_its_warm_up_says_that_nothing_was_measured) {
    outcome o = locks(", warm_up = '1h'", 1, NULL);
    GString *text = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, text);
    cr_expect_not_null(strstr(text->str, "none: the run ended before `warm_up`"), "%s", text->str);
    cr_expect_null(strstr(text->str, "0 completed"));
    g_string_free(text, TRUE);
    outcome_clear(&o);
}
