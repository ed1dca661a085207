/* Faults that last: in the reasons of liveness properties, and for requests of every(). */
#include "test_run.h"

#include "observe/responses.h"
#include "run/session.h"

#include <criterion/criterion.h>
#include <string.h>

/* The node waits without sending anything, so no lost message leads to the fault. */
#define SILENT(promise, request, indications)                                                      \
    "run = algorithm { name = 'a', promises = { " promise " }, requests = { READ = {}, " request   \
    " = { value = 0 } }, indications = { " indications " }, on_request = { READ = function() "     \
    "end, " request " = function() end } } {}, faults = { at('1ms', request(0, '" request "')), "
/* The node acknowledges a change and forgets it. It sends nothing, either. */
#define FORGETS(promise, request, read)                                                            \
    "run = algorithm { name = 'a', promises = { " promise " }, requests = { READ = {}, " request   \
    " = { value = 0 } }, indications = { " request "_OK = {}, READ_OK = { value = " read " } }, "  \
    "on_request = { READ = function(me) me:indicate('READ_OK') end, " request " = function(me) "   \
    "me:indicate('" request "_OK') end } } {}, faults = { at('1ms', request(0, '" request          \
    "', { value = 7 })), at('2ms', request(0, 'READ')), "
#define LOCKS(first, second) "function(p) p:lock(" first ") p:sleep('5ms') p:lock(" second ") end"

static const struct {
    const char *property, *keys; /* the list of faults is still open */
} waits[] = {
    {"termination", SILENT("'termination'", "PROPOSE", "DECIDE = { value = 0 }")},
    {"reliable_delivery", SILENT("'reliable_delivery'", "BROADCAST", "DELIVER = { value = 0 }")},
    {"uniform_delivery", SILENT("'uniform_delivery'", "BROADCAST", "DELIVER = { value = 0 }")},
    {"echo_repeats", SILENT("'echo_repeats'", "ECHO", "ECHO_OK = { value = 0 }")},
    {"exact_sum", FORGETS("'exact_sum'", "ADD", "0")},
    {"every_value_read", FORGETS("'every_value_read'", "INSERT", "list(4, 0)")},
    {"own", SILENT("", "GO", "DONE = {}")},
    {"every_request_answered", "run = algorithm { name = 'a', requests = { GENERATE = {} }, "
                               "indications = { DONE = {} }, answers = "
                               "{ GENERATE = 'DONE' }, on_request = { GENERATE = function() end } "
                               "} {}, workload = request_clients { "
                               "clients = { 0 } }, faults = { "},
    {"every_request_granted", "run = mutex.ricart_agrawala {}, workload = lock_clients { clients = "
                              "{ 0 }, hold = '1ms' }, faults = { "},
    {"every_process_ends", "run = mutex.ricart_agrawala {}, processes = { process(0, function(p) "
                           "p:lock(0) end) }, faults = { "},
    {"every_access_completed",
     "run = memory.write_invalidate { manager = 2 }, workload = memory_clients { clients "
     "= { 0 }, writes = '100%' }, faults = { "},
    {"agreement_on_leader", "run = election.chang_roberts {}, faults = { at('1ms', elect(0)), "},
    {"deadlock_detected",
     "resources = 2, run = mutex.chandy_misra_haas { delay = '50ms', mutex = mutex.coordinator { "
     "coordinator = 0 } }, processes = { process(0, " LOCKS("0", "1") "), process(1, " LOCKS(
         "1", "0") ") }, faults = { at('20ms', pause(0), pause(1)), "},
};

static const struct {
    const char *keys, *words, *other_words;
} lasting[] = {
    {"at('0ms', pause(2)) }", "paused", "paused"},
    {"at('0ms', crash(2)) }", "crashed", "down"},
    {"at('0ms', partition({ 0, 1 }, { 2 })) }", "partition", "split"},
    {"at('0ms', cut(2, 0)) }", "was cut", "still cut"},
    {"}, late = { 2 }", "node 2 has never joined", "node 2 has never joined"},
};

Test (lasting_faults, each_liveness_property_names_each_of_them) {
    for (size_t i = 0; i < G_N_ELEMENTS(waits); i++) {
        for (size_t k = 0; k < G_N_ELEMENTS(lasting); k++) {
            char *text =
                g_strconcat("property('own', 'x', function() return 'no' end, { liveness = true }) "
                            "return scenario { nodes = 3, duration = '100ms', ",
                            waits[i].keys, lasting[k].keys, " }", NULL);
            outcome o = perform(text, 1, NULL);
            const finding *found = &verdict_of(&o, waits[i].property)->finding;
            const char *reason = found->verdict == VERDICT_VIOLATED ? found->reason : "";
            cr_expect(strstr(reason, lasting[k].words) || strstr(reason, lasting[k].other_words),
                      "%s, %s: %s", waits[i].property, lasting[k].keys, reason);
            outcome_clear(&o);
            g_free(text);
        }
    }
}

Test (lasting_faults, similar_words_in_a_reason_hide_none_of_them) {
    outcome o = perform("property('own', 'x', function() return 'node 1 has no download' end, "
                        "{ liveness = true }) return scenario { nodes = 2, duration = '1s', "
                        "run = mutex.coordinator {}, faults = { at('1ms', crash(1)) } }",
                        1, NULL);
    cr_expect(strstr(verdict_of(&o, "own")->finding.reason, "at the end, node 1 is still down"));
    outcome_clear(&o);
}

/* Ten requests, from 10 ms to 100 ms, which the node answers immediately. */
#define TEN_REQUESTS(fault)                                                                        \
    "local a = algorithm { name = 'a', requests = { GO = {} }, indications = { DONE = {} }, "      \
    "answers = { GO = 'DONE' }, on_request = { GO = function(me) me:indicate('DONE') end } } "     \
    "return scenario { nodes = 1, run = a {}, duration = '105ms', faults = { "                     \
    "every('10ms', request(0, 'GO')), at('15ms', " fault ") } }"

Test (lasting_faults, the_response_time_includes_the_wait_at_a_paused_node) {
    outcome o = perform(TEN_REQUESTS("pause(0, { lasts = '50ms' })"), 1,
                        &(run_options){.restore_after = 8});
    cr_expect_eq(histogram_count(o.result->metrics->response), 10);
    cr_expect_eq(histogram_max(o.result->metrics->response), 45000000);
    cr_expect_eq(responses_unanswered(o.result->metrics->responses, 0), 0);
    cr_expect_str_eq(o.result->missed_faults, "[]");
    outcome_clear(&o);
}

Test (lasting_faults, requests_at_a_node_that_stays_paused_are_unanswered) {
    outcome o = perform(TEN_REQUESTS("pause(0)"), 1, NULL);
    cr_expect_eq(responses_unanswered(o.result->metrics->responses, 0), 9);
    outcome_clear(&o);
}

Test (lasting_faults, requests_for_a_node_that_is_down_are_reported) {
    outcome o = perform(TEN_REQUESTS("crash(0, { lasts = '50ms' })"), 1, NULL);
    cr_expect(strstr(o.result->missed_faults, "5 of its 10 requests"), "%s",
              o.result->missed_faults);
    outcome_clear(&o);
}

Test (lasting_faults, actions_of_functions_without_an_effect_are_reported) {
    static const struct {
        const char *actions, *words;
    } cases[] = {
        {"recover(1), pause(0)", "the node was up already"},
        {"crash(role('holding'))", "no node with the role holding"},
        {"crash(1, { after_sends = 5 })", "it waited for a step"},
        {"crash(1, { after_sends = 1, immediately = true })", "[]"},
        {"crash(1), crash(1)", "[]"},
        {"heal()", "did not happen: there was no partition, and no link was cut"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf("return scenario { nodes = 2, run = mutex.coordinator {}, "
                                     "workload = lock_clients { think = '5ms', entries = 2 }, "
                                     "faults = { at('1ms', call(function() act(%s) end)) } }",
                                     cases[i].actions);
        outcome o = perform(text, 1, &(run_options){.restore_after = 1});
        cr_expect(strstr(o.result->missed_faults, cases[i].words), "%s: %s", cases[i].actions,
                  o.result->missed_faults);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (lasting_faults, a_fault_at_time_0_comes_before_the_first_request) {
    outcome o = perform(
        "return scenario { nodes = 2, preempt = false, run = channel.mailbox {}, "
        "faults = { at(0, crash(0)) }, processes = { process(0, function(p) p:send(1, 'x') end), "
        "process(1, function(p) assert(not p:receive({ timeout = '1s' })) end) } }",
        1, &(run_options){.restore_after = 1});
    cr_expect_eq(o.result->exit_status, 0, "%s", o.result->explanation);
    outcome_clear(&o);
}

static void take_group_count(void *count, const world *w, const record *r)
{
    (void)w;
    if (r->kind == RECORD_LINKS && r->reason == REASON_PARTITION) {
        *(size_t *)count = r->size / sizeof(uint16_t);
    }
}

Test (lasting_faults, the_record_of_a_large_partition_has_all_nodes) {
    size_t count = 0;
    run_observer counter = {.self = &count, .on_record = take_group_count};
    outcome o = perform("return scenario { nodes = 40000, run = algorithm { name = 'a' } {}, "
                        "duration = '1s', faults = { at('1ms', partition({ 39999 })) } }",
                        1, &(run_options){.observers = &counter, .observer_count = 1});
    cr_expect_eq(count, 40000);
    outcome_clear(&o);
}

/* The coordinator grants both resources to both readers, long before the writers request them. */
Test (lasting_faults, readers_whose_grants_were_lost_are_not_called_a_deadlock) {
    outcome o = perform(
        "local function reads(a, b) return function(p) p:lock(a, { shared = true }) "
        "p:sleep('10ms') p:lock(b, { shared = true }) end end "
        "local function writes(r) return function(p) p:sleep('50ms') p:lock(r) end end "
        "return scenario { nodes = 5, resources = 2, run = mutex.read_write { coordinator = 0 }, "
        "faults = { drop('GRANT', nth(3)), drop('GRANT', nth(4)) }, processes = { "
        "process(1, reads(0, 1)), process(2, reads(1, 0)), "
        "process(3, writes(0)), process(4, writes(1)) } }",
        1, NULL);
    cr_expect_eq(verdict_of(&o, "no_deadlock")->finding.verdict, VERDICT_INCONCLUSIVE);
    outcome_clear(&o);
}

Test (lasting_faults, a_lost_message_for_another_resource_is_not_the_cause) {
    outcome o =
        perform("return scenario { nodes = 3, resources = 2, preempt = false, "
                "run = mutex.coordinator { coordinator = 0 }, "
                "faults = { drop('RELEASE', nth(1)), drop('GRANT', nth(2)) }, processes = { "
                "process(1, function(p) p:lock(1) p:sleep('8500us') p:unlock(1) end), "
                "process(2, function(p) p:sleep('10ms') p:lock(0) end) } }",
                1, NULL);
    const finding *found = &verdict_of(&o, "every_request_granted")->finding;
    cr_expect(g_str_has_prefix(found->reason, "possible cause: the GRANT from node 0 to node 2"),
              "%s", found->reason);
    cr_expect_eq(verdict_of(&o, "every_process_ends")->finding.at, found->at);
    outcome_clear(&o);
}

Test (lasting_faults, the_words_of_dasim_in_a_reason_of_the_user_hide_none_of_them) {
    outcome o = perform("property('own', 'x', function() return 'the log was cut' end, "
                        "{ liveness = true }) return scenario { nodes = 2, duration = '1s', "
                        "run = mutex.coordinator {}, faults = { at('1ms', cut(0, 1)) } }",
                        1, NULL);
    cr_expect(strstr(verdict_of(&o, "own")->finding.reason, "from node 0 to node 1 is still cut"));
    outcome_clear(&o);
}

Test (lasting_faults, a_later_crash_does_not_hide_a_lost_release) {
    outcome o =
        perform("return scenario { nodes = 3, run = mutex.coordinator { coordinator = 0 }, "
                "faults = { drop('RELEASE', nth(1)), at('50ms', crash(0)) }, duration = '1s', "
                "workload = lock_clients { clients = { 1 }, think = '10ms' } }",
                1, NULL);
    const char *reason = verdict_of(&o, "every_request_granted")->finding.reason;
    cr_expect(g_str_has_prefix(reason,
                               "possible cause: the RELEASE from node 1 to node 0 was lost"),
              "%s", reason);
    outcome_clear(&o);
}

/* Node 0 fails an assertion when it recovers, or when its timer expires. No client waits for it. */
static run_status status_after(const char *faults_text)
{
    char *text = g_strdup_printf(
        "return scenario { nodes = 2, duration = '1s', run = algorithm { name = 'a', "
        "provides = 'mutex', on_boot = function(me, recovering) "
        "me:check(not recovering, 'boot') if me.id == 0 then me:arm('t', '980ms') end end, "
        "on_timer = { t = function(me) me:check(false, 'timer') end }, on_request = { ACQUIRE = "
        "function(me) me:indicate('GRANTED') end, RELEASE = function() end } } {}, workload = "
        "lock_clients { clients = { 1 }, think = '300ms', hold = '5ms' }, faults = { %s } }",
        faults_text);
    outcome o = perform(text, 1, NULL);
    run_status status = o.result->status;
    outcome_clear(&o);
    g_free(text);
    return status;
}

Test (lasting_faults, a_node_runs_again_at_the_end_of_the_duration_even_if_no_client_waits) {
    cr_expect_eq(status_after("at('950ms', crash(0, { lasts = '5s' }))"), RUN_CHECK);
    cr_expect_eq(status_after("at('950ms', pause(0, { lasts = '5s' }))"), RUN_CHECK);
    cr_expect_eq(status_after("at('950ms', crash(0)), at('5s', recover(0))"), RUN_CHECK);
    cr_expect_eq(status_after("at('950ms', pause(0)), at('5s', resume(0))"), RUN_CHECK);
    cr_expect_eq(status_after("at('950ms', crash(0))"), RUN_DONE);
    cr_expect_eq(status_after("at('950ms', pause(0))"), RUN_DONE);
}

Test (lasting_faults, a_recovery_has_happened_even_if_the_node_fails_in_it) {
    outcome o = perform("return scenario { nodes = 2, duration = '1s', run = algorithm { name = "
                        "'a', on_boot = function(me, again) me:check(not again, 'again') end } {}, "
                        "faults = { at('1ms', crash(1)), at('2ms', recover(1)) } }",
                        1, NULL);
    missed_fault missed;
    uint32_t next = 0;
    cr_expect_eq(o.result->status, RUN_CHECK);
    cr_expect_not(faults_missed(o.result->session->faults, o.result->world, &next, &missed));
    outcome_clear(&o);
}
