/* Message rules that are limited to a period, or that hit messages only with a probability. */
#include "test_run.h"

#include "run/missed_faults.h"
#include "run/session.h"

#include <criterion/criterion.h>
#include <string.h>

/* Node 0 sends 10,000 messages M to node 1, one in each ms from 1 ms on. */
#define STREAM(faults)                                                                             \
    "local a = algorithm { name = 'a', messages = { M = {} }, state = { sent = 0 }, "              \
    "on_boot = function(me) if me.id == 0 then me:arm('tick', '1ms') end end, "                    \
    "on_timer = { tick = function(me) me:send(1, 'M') me.sent = me.sent + 1 "                      \
    "if me.sent < 10000 then me:arm('tick', '1ms') end end }, "                                    \
    "on_message = { M = function() end } } "                                                       \
    "return scenario { nodes = 2, run = a {}, duration = '11s', faults = { " faults " } }"

/* A client that repeats its request every 20 ms. */
#define LOCK(keys)                                                                                 \
    "return scenario { nodes = 2, run = mutex.coordinator { request_timeout = '20ms' }, "          \
    "workload = lock_clients { clients = { 1 }, think = '10ms', entries = 20 }, " keys " }"

static uint64_t lost(const char *text, record_reason reason)
{
    outcome o = perform(text, 1, NULL);
    const uint64_t count = o.result->metrics->lost_by[reason];
    cr_expect_eq(count, o.result->metrics->lost, "%s", text);
    outcome_clear(&o);
    return count;
}

Test (limited_rules, a_period_includes_its_beginning_but_not_its_end) {
    const record_reason by_rule = REASON_DROPPED;
    cr_expect_eq(lost(STREAM("drop('M', each(), { since = '1s', until_ = '2s' })"), by_rule), 1000);
    cr_expect_eq(lost(STREAM("drop('M', each(), { since = '10s' })"), by_rule), 1);
    cr_expect_eq(lost(STREAM("drop('M', each(), { until_ = '3ms' })"), by_rule), 2);
    cr_expect_eq(lost(STREAM("drop('M', nth(999, 5), { since = '9s' })"), by_rule), 3);
}

/* The bounds are four standard deviations of the binomial distribution. */
Test (limited_rules, a_drop_with_a_probability_loses_messages_by_chance) {
    const uint64_t of_one = lost(STREAM("drop('M', each(), { probability = '10%' })"), REASON_LOSS);
    const uint64_t of_two = lost(STREAM("drop('M', each(), { probability = '50%' }), "
                                        "drop('M', each(), { probability = '50%' })"),
                                 REASON_LOSS);
    cr_expect(880 <= of_one && of_one <= 1120);
    cr_expect(7327 <= of_two && of_two <= 7673);
    cr_expect_eq(lost(STREAM("drop('M', each(), { probability = '0%' })"), REASON_LOSS), 0);
    cr_expect_eq(lost(STREAM("drop('M', each(), { probability = '50%' }), "
                             "drop('M', each(), { probability = '100%' })"),
                      REASON_DROPPED),
                 10000);
}

Test (limited_rules, only_a_rule_that_has_begun_and_has_no_limit_is_permanent) {
    static const struct {
        const char *text;
        verdict expected;
    } cases[] = {
        {LOCK("faults = { drop('GRANT', each(), { since = '50ms' }) }"), VERDICT_VIOLATED},
        {LOCK("faults = { drop('GRANT', each(), { until_ = '5min' }) }"), VERDICT_HOLDS},
        {LOCK("faults = { drop('GRANT', each(), { probability = '99%' }) }"), VERDICT_HOLDS},
        {LOCK("duration = '1s', faults = { drop('GRANT', each(), { until_ = '5min' }), "
              "drop('GRANT', each(), { since = '1001ms' }) }"),
         VERDICT_HOLDS},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i].text, 1, NULL);
        cr_expect_eq(verdict_of(&o, "every_request_granted")->finding.verdict, cases[i].expected,
                     "%s", cases[i].text);
        outcome_clear(&o);
    }
}

Test (limited_rules, the_summary_says_why_a_rule_did_not_happen) {
    static const char *const cases[][2] = {
        {LOCK("faults = { drop('GRANT', each(), { since = '9s' }) }"),
         "did not happen: it was planned for 9.00 s, but the workload ended at 240 ms"},
        {LOCK("faults = { delay('GRANT', each(), '1ms', { probability = '1ppm' }) }"),
         "did not happen: its `probability` spared all 20 messages"},
        {LOCK("faults = { drop('GRANT', nth(3), { since = '20ms', until_ = '40ms' }) }"),
         "did not happen: it waited for GRANT number 3, but saw only 2 since 20.0 ms until 40.0 "
         "ms"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        outcome o = perform(cases[i][0], 1, NULL);
        missed_fault missed;
        uint32_t next = 0;
        cr_assert(faults_missed(o.result->session->faults, o.result->world, &next, &missed));
        char *words = missed_fault_words(&missed, o.result);
        cr_expect_str_eq(words, cases[i][1]);
        g_free(words);
        outcome_clear(&o);
    }
}

Test (limited_rules, a_restored_run_hits_the_same_messages) {
    static const char text[] =
        LOCK("faults = { drop('GRANT', each(), { probability = '30%', since = '30ms' }), "
             "duplicate('REQUEST', each(), { probability = '30%' }) }");
    char *plain = trace_of(text, TRACE_TEXT, 0), *restored = trace_of(text, TRACE_TEXT, 40);
    cr_expect_str_eq(plain, restored);
    g_free(plain);
    g_free(restored);
}

static bool is_called_cut_short(const char *text)
{
    outcome o = perform(text, 1, NULL);
    GString *summary = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, summary);
    const bool is = strstr(summary->str, "was cut short") != NULL;
    g_string_free(summary, TRUE);
    outcome_clear(&o);
    return is;
}

Test (limited_rules, a_rule_is_cut_short_only_if_it_could_have_hit_more_messages) {
    cr_expect(is_called_cut_short(
        LOCK("duration = '1s', faults = { drop('GRANT', each(), { until_ = '2s' }) }")));
    cr_expect_not(is_called_cut_short(
        "return scenario { nodes = 2, run = mutex.coordinator {}, workload = lock_clients { think "
        "= "
        "'1ms' }, duration = '1s', faults = { drop('GRANT', each(), { until_ = '300ms' }) } }"));
}

/* Two nodes send M to each other, in each ms of their clocks from 1 to 100. A node has the role
 * "boss" if its ID is the parity of the tens of its count. */
#define EXCHANGE(keys)                                                                             \
    "local a = algorithm { name = 'a', messages = { M = { x = 0 } }, "                             \
    "state = { sent = 0, role = one_of('worker', 'boss') }, "                                      \
    "on_boot = function(me) me:arm('tick', '1ms') end, on_timer = { tick = function(me) "          \
    "me.role = me.sent < 30 and me.sent // 10 % 2 == me.id and 'boss' or 'worker' "                \
    "me:send(1 - me.id, 'M') me.sent = me.sent + 1 "                                               \
    "if me.sent < 100 then me:arm('tick', '1ms') end end }, on_message = { M = function() end } "  \
    "} "                                                                                           \
    "return scenario { nodes = 2, run = a {}, duration = '1s', " keys " }"

Test (limited_rules, a_pattern_follows_a_role_from_node_to_node) {
    cr_expect_eq(lost(EXCHANGE("faults = { drop('M', each(), { from = role('boss') }) }"),
                      REASON_DROPPED),
                 33); /* also the three with which a node gives the role up */
    cr_expect_eq(lost(EXCHANGE("faults = { drop('M', each(), { from = role('boss'), to = 0 }) }"),
                      REASON_DROPPED),
                 11);
    cr_expect_eq(lost(EXCHANGE("faults = { when({ sent = 'M', from = role('boss'), to = 0 }, "
                               "set_links({ loss = '100%' }, { from = self() })) }"),
                      REASON_LOSS),
                 89);
}

Test (limited_rules, set_links_changes_both_directions_and_lifts_a_limit) {
    cr_expect_eq(lost(EXCHANGE("faults = { at('500us', set_links({ loss = '100%' }, "
                               "{ from = 0, to = 1, both = true, lasts = '10ms' })) }"),
                      REASON_LOSS),
                 20);
    cr_expect_eq(lost(EXCHANGE("links = { bandwidth = '8B/s', queue = '0B' }, "
                               "faults = { at('10500us', set_links({ queue = false })) }"),
                      REASON_QUEUE),
                 18);
}

Test (limited_rules, a_drift_ends_with_the_drift_from_before_all_overlapping_ones) {
    char *gained = notes_of(
        "return scenario { nodes = 1, run = channel.pipe {}, preempt = false, clocks = { drift = "
        "'1%' }, "
        "faults = { at('1s', set_drift(0, '10%', { lasts = '5s' })), "
        "at('2s', set_drift(0, '20%', { lasts = '1s' })) }, processes = { process(0, function(p) "
        "p:sleep('10s') p:note((p:clock() - p:now()) // ms) end) } }",
        0, false);
    cr_expect_str_eq(gained, "p1: 380;");
    g_free(gained);
}
