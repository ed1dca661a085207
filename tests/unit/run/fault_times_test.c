/* When faults begin and end: random periods and lengths, the delay of when(), times to recover. */
#include "test_run.h"

#include "observe/metric_table.h"

#include <criterion/criterion.h>

static const int64_t ms = 1000000;

/* Node 1 receives its GRANTs at 12, 29 and 46 ms, and has finished at 51 ms. */
#define LOCK(keys)                                                                                 \
    "return scenario { nodes = 3, run = mutex.coordinator {}, workload = lock_clients { clients "  \
    "= { 1 }, think = '10ms', hold = '5ms', entries = 3 }, " keys " }"
#define IDLE(faults)                                                                               \
    "return scenario { nodes = 3, run = mutex.coordinator {}, duration = '100s', faults = "        \
    "{ " faults " } }"

typedef struct watch {
    record_kind kind;
    uint32_t node;
    GArray *times;
} watch;

static void note_time(void *self, const world *w, const record *r)
{
    watch *wanted = self;
    (void)w;
    if (r->kind == wanted->kind && r->node == wanted->node) {
        g_array_append_val(wanted->times, r->at);
    }
}

static GArray *times_of(const char *text, record_kind kind, uint32_t node)
{
    watch wanted = {kind, node, g_array_new(FALSE, FALSE, sizeof(int64_t))};
    const run_observer watches = {.self = &wanted, .on_record = note_time};
    outcome o = perform(text, 1, &(run_options){.observers = &watches, .observer_count = 1});
    outcome_clear(&o);
    return wanted.times;
}

/* Frees both lists. */
static void expect_same_times(GArray *first, GArray *second)
{
    cr_assert_gt(first->len, 0);
    cr_assert_eq(first->len, second->len);
    cr_expect_arr_eq(first->data, second->data, first->len * sizeof(int64_t));
    g_array_unref(first);
    g_array_unref(second);
}

#define BLINK(node) "pause(" #node ", { lasts = '1ns' })"

Test (fault_times, the_actions_of_a_trigger_share_its_random_times) {
    static const char *const texts[] = {
        IDLE("every(exponential('1s'), " BLINK(1) ", " BLINK(2) ")"),
        IDLE("every(exponential('1s'), call(function() act(" BLINK(1) ") end), " BLINK(2) ")"),
        IDLE("when('boot', each(), { after = exponential('1s') }, " BLINK(1) ", " BLINK(2) ")"),
    };
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        expect_same_times(times_of(texts[i], RECORD_PAUSE, 1), times_of(texts[i], RECORD_PAUSE, 2));
    }
}

Test (fault_times, a_call_or_a_random_length_changes_no_other_draw) {
    static const char plain[] = IDLE("every(exponential('1s'), " BLINK(random_node()) ")");
    static const char *const texts[] = {
        IDLE("every(exponential('1s'), call(function() end), " BLINK(random_node()) ")"),
        IDLE("every(exponential('1s'), pause(random_node(), { lasts = uniform('1ns', '9ns') }))"),
    };
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        expect_same_times(times_of(plain, RECORD_PAUSE, 1), times_of(texts[i], RECORD_PAUSE, 1));
    }
}

Test (fault_times, a_delayed_action_is_like_one_that_was_planned_for_its_time) {
    static const struct {
        const char *delayed, *planned;
        record_kind kind;
        uint32_t node;
    } pairs[] = {
        {LOCK("faults = { when('GRANT', nth(2), { after = '3ms' }, crash(receiver())) }"),
         LOCK("faults = { at('32ms', crash(1)) }"), RECORD_CRASH, 1},
        {LOCK("faults = { when('GRANT', { after = '3ms' }, crash(sender())) }"),
         LOCK("faults = { at('15ms', crash(0)) }"), RECORD_CRASH, 0},
        {LOCK("faults = { when({ sent = 'GRANT' }, { after = '3ms' }, crash(self())) }"),
         LOCK("faults = { at('14ms', crash(0)) }"), RECORD_CRASH, 0},
        /* Two actions are pending at the same time. */
        {LOCK("faults = { when('GRANT', each(), { after = '20ms' }, " BLINK(self()) ") }"),
         LOCK("faults = { at('32ms', " BLINK(1) "), at('49ms', " BLINK(1) ") }"), RECORD_PAUSE, 1},
        /* The run waits for a recovery. */
        {LOCK("faults = { at('5ms', crash(1)), when('crash', each(), { after = '1h' }, "
              "recover(self())) }"),
         LOCK("faults = { at('5ms', crash(1, { lasts = '1h' })) }"), RECORD_BOOT, 1},
        /* A repair comes early when faults stop. */
        {LOCK("duration = '1s', faults = { at('5ms', pause(0)), when('pause', { after = '1h' }, "
              "resume(self())) }"),
         LOCK("duration = '1s', faults = { at('5ms', pause(0)), at('1h', resume(0)) }"),
         RECORD_RESUME, 0},
        /* A function that comes too late could have repaired the node. */
        {LOCK("duration = '1s', faults = { at('5ms', pause(0)), when('pause', { after = '1h' }, "
              "call(function() act(resume(0)) end)) }"),
         LOCK("duration = '1s', faults = { at('5ms', pause(0)), at('3600005ms', call(function() "
              "act(resume(0)) end)) }"),
         RECORD_PAUSE, 0},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(pairs); i++) {
        expect_same_times(times_of(pairs[i].delayed, pairs[i].kind, pairs[i].node),
                          times_of(pairs[i].planned, pairs[i].kind, pairs[i].node));
        outcome delayed = perform(pairs[i].delayed, 1, &(run_options){.restore_after = 8});
        outcome planned = perform(pairs[i].planned, 1, NULL);
        cr_expect_eq(delayed.result->exit_status, planned.result->exit_status, "pair %zu", i);
        cr_expect_eq(delayed.result->records, planned.result->records, "pair %zu", i);
        cr_expect_eq(delayed.result->ended_at, planned.result->ended_at, "pair %zu", i);
        cr_expect_eq(g_strcmp0(delayed.result->missed_faults, planned.result->missed_faults), 0,
                     "pair %zu", i);
        outcome_clear(&delayed);
        outcome_clear(&planned);
    }
}

Test (fault_times, each_occurrence_draws_its_length) {
    static const char *const texts[] = {
        IDLE("every('70ms', pause(1, { lasts = uniform('10ms', '30ms') }))"),
        IDLE("every('70ms', call(function() act(pause(1, { lasts = uniform('10ms', '30ms') })) "
             "end))"),
    };
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        GArray *ends = times_of(texts[i], RECORD_RESUME, 1);
        guint short_count = 0;
        cr_assert_eq(ends->len, 1428);
        for (guint k = 0; k < ends->len; k++) {
            const int64_t length = g_array_index(ends, int64_t, k) - (k + 1) * 70 * ms;
            cr_assert(length >= 10 * ms && length <= 30 * ms);
            short_count += length < 15 * ms;
        }
        cr_expect(short_count > 300 && short_count < 414, "%u, but a quarter is 357", short_count);
        g_array_unref(ends);
    }
}

Test (fault_times, a_run_waits_for_the_end_of_a_random_crash) {
    outcome o =
        perform(LOCK("faults = { at('5ms', crash(1, { lasts = uniform('1h', '2h') })) }"), 1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    cr_expect_gt(o.result->worked_until, 3600000 * ms);
    outcome_clear(&o);
}

Test (fault_times, a_random_node_is_one_of_its_list) {
    static const char *const texts[] = {
        IDLE("every('99ms', pause(random_node { 2, 0 }, { lasts = '1ms' }))"),
        IDLE("chaos { pause = { every = '99ms', down = '1ms', nodes = { 2, 0 } } }"),
    };
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        for (uint32_t node = 0; node < 3; node++) {
            GArray *pauses = times_of(texts[i], RECORD_PAUSE, node);
            cr_expect(node == 1 ? pauses->len == 0 : pauses->len > 450, "%u", pauses->len);
            g_array_unref(pauses);
        }
    }
}

Test (fault_times, a_slowness_counts_if_it_only_removes_the_end_of_another) {
    outcome o =
        perform(IDLE("at('1s', slow(1, '3ms', { lasts = '5s' })), at('2s', slow(1, '3ms'))"), 1,
                NULL);
    cr_expect_eq(o.result->faults, 2);
    outcome_clear(&o);
}

#define RING(faults)                                                                               \
    "return scenario { nodes = 4, run = election.chang_roberts {}, duration = '5s', faults = "     \
    "{ " faults " } }"

Test (fault_times, a_fault_that_ends_before_the_first_election_has_no_time_to_recover) {
    outcome o = perform(RING("at('1ms', " BLINK(1) "), at('3s', elect(1))"), 1, NULL);
    cr_expect_eq(metric_find("time_to_recover_ns")->read(o.result->metrics).denominator, 0);
    outcome_clear(&o);
}

Test (fault_times, an_election_begins_with_its_call_even_at_a_paused_node) {
    outcome o = perform(RING("at('1ms', " BLINK(
                            1) "), at('100ms', pause(0, { lasts = '2s' })), at('1s', elect(0))"),
                        1, NULL);
    cr_expect_eq(metric_find("time_to_recover_ns")->read(o.result->metrics).numerator, 1110 * ms);
    cr_expect_eq(metric_find("time_to_agree_ns")->read(o.result->metrics).numerator, 1110 * ms);
    outcome_clear(&o);
}

Test (fault_times, delayed_crashes_that_trigger_each_other_end_with_the_clients) {
    outcome o = perform(LOCK("faults = { at('1ms', crash(2, { lasts = '15ms' })), when('crash', "
                             "each(), { after = '15ms' }, crash(2, { lasts = '15ms' })) }"),
                        1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    cr_expect_lt(o.result->ended_at, 100 * ms);
    outcome_clear(&o);
}

Test (fault_times, a_random_end_of_a_link_leaves_a_node_for_the_other_end) {
    outcome o = perform(IDLE("every('1s', cut(random_node { 1, 2 }, random_node { 2 }, { lasts = "
                             "'1ms' }), { times = 20 })"),
                        1, NULL);
    cr_expect_eq(o.result->faults, 20);
    outcome_clear(&o);
}

Test (fault_times, a_repair_of_other_nodes_leaves_a_violation_certain) {
    outcome o = perform(LOCK("duration = '1s', faults = { at('1ms', pause(0)), every('5ms', "
                             "resume(random_node { 1, 2 })) }"),
                        1, NULL);
    cr_expect_eq(o.result->exit_status, 1);
    outcome_clear(&o);
}

Test (fault_times, a_when_that_only_the_stop_of_faults_triggers_is_named) {
    static const char *const texts[] =
        {IDLE("at('1s', pause(1, { lasts = '1h' })), when('resume', crash(0))"),
         IDLE("at('1s', pause(1, { lasts = '1h' })), when('resume', { after = '1ms' }, crash(0))"),
         IDLE("at('1s', pause(1)), at('1h', resume(1)), when('resume', each(), crash(0))")};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        outcome o = perform(texts[i], 1, NULL);
        cr_expect(strstr(o.result->missed_faults, "came only when faults stopped at 100 s"),
                  "%zu: %s", i, o.result->missed_faults);
        outcome_clear(&o);
    }
}

/* With one copy for each request, they would be more than a scenario may have. */
Test (fault_times, equal_requests_of_a_function_share_their_argument) {
    outcome o =
        perform("local a = algorithm { name = 'a', requests = { GO = { values = list(500, 0) } },\n"
                "  on_request = { GO = function() end } }\n"
                "return scenario { nodes = 1, run = a {}, duration = '140s', faults = {\n"
                "  every('1ms', call(function() act(request(0, 'GO')) end)) } }",
                1, NULL);
    cr_expect_eq(o.result->status, RUN_DONE, "%s", o.result->explanation);
    outcome_clear(&o);
}

Test (fault_times, a_fault_is_missed_if_the_handler_that_triggers_it_fails) {
    outcome o = perform("local a = algorithm { name = 'a', messages = { M = {} },\n"
                        "  on_message = { M = function() end },\n"
                        "  on_boot = function(me) me:send(1, 'M') me:check(false, 'fails') end }\n"
                        "return scenario { nodes = 2, run = a {}, duration = '1s',\n"
                        "  faults = { when({ sent = 'M' }, crash(1)) } }",
                        1, NULL);
    cr_expect(o.result->missed_faults &&
              strstr(o.result->missed_faults, "failed in the same event"));
    outcome_clear(&o);
}
