/* Faults of the network that a scenario chooses or ends while it runs. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

/* Each node sends a message to each other one at 10, 20, ... 50 ms. Node 2 is the leader. */
static char *scenario_with(const char *fault_list)
{
    return g_strdup_printf(
        "local a = algorithm { name = 'a', messages = { M = 'm' }, state = { leader = false, n = 0 "
        "},"
        "on_boot = function(me) me.leader = me.id == 2 me:arm('t', '10ms') end,"
        "on_timer = { t = function(me) me:broadcast('M') me.n = me.n + 1 "
        "if me.n < 5 then me:arm('t', '10ms') end end }, on_message = { M = function() end } }\n"
        "return scenario { nodes = 4, run = a {}, duration = '60ms', faults = { %s } }",
        fault_list);
}

/* A restored world must continue in the same way. */
static void expect_losses(const char *fault_list, guint expected)
{
    char *text = scenario_with(fault_list);
    char *trace = trace_of(text, TRACE_TEXT, 0), *restored = trace_of(text, TRACE_TEXT, 40);
    guint count = 0;
    for (const char *at = trace; (at = strstr(at, " lost: ")); at++) {
        count++;
    }
    cr_expect_eq(count, expected, "%s: %u", fault_list, count);
    cr_expect_str_eq(trace, restored);
    free(trace);
    free(restored);
    g_free(text);
}

#define LOSE(at, options) "at('" at "', set_links({ loss = '100%' }, { " options " })),"

Test (network_faults, a_change_of_links_ends_and_leaves_the_others) {
    expect_losses(LOSE("5ms", "lasts = '10ms'"), 12);
    expect_losses(LOSE("5ms", "lasts = '20ms'") LOSE("15ms", "lasts = '20ms'"), 36);
    expect_losses(LOSE("5ms", "lasts = '30ms'") LOSE("15ms", "lasts = '1ms'"), 36);
    expect_losses(LOSE("5ms", "lasts = '30ms'") LOSE("15ms", "from = 1"), 36 + 6);
    expect_losses(LOSE("1ms", "from = 1, to = 2") LOSE("5ms", "to = 2, lasts = '30ms'"), 9 + 2);
}

#define BURST(at, enter, options)                                                                  \
    "at('" at "', set_links({ burst = { enter = '" enter                                           \
    "', leave = 0, loss = '100%' } }, { " options " })),"

Test (network_faults, a_bad_state_ends_with_its_burst) {
    expect_losses(BURST("5ms", "100%", "lasts = '10ms'") BURST("16ms", "1ppm", ""), 12);
    expect_losses(BURST("1ms", "1ppm", "") BURST("5ms", "100%", "from = 1, to = 2, lasts = '10ms'"),
                  1);
    expect_losses(BURST("5ms", "100%", "") BURST("15ms", "0%", "") BURST("16ms", "1ppm", ""), 12);
    /* The links always have a burst, and the change that ends has no effect on them any more. */
    expect_losses(BURST("5ms", "100%", "lasts = '20ms'") BURST("15ms", "1ppm", ""), 60);
}

Test (network_faults, the_groups_of_a_partition_can_have_roles_and_random_nodes) {
    expect_losses("at('45ms', partition({ leader() }))", 6);
    expect_losses("at('45ms', partition({ leader() }, { 0, 1, 2, 3 }))", 6);
    expect_losses("at('45ms', partition({ leader(), 2 }))", 6);
    expect_losses("every('10ms', partition({ random_node(), leader() }, { lasts = '5ms' }))", 40);
    expect_losses("at('45ms', partition({ random_node() }, { random_node() }, { leader() }))", 12);
    expect_losses(
        "when({ timer = 't', node = 1 }, nth(4), partition({ self() }, { lasts = '5ms' }))", 6);
}

Test (network_faults, a_fault_that_does_not_happen_names_the_component_of_its_role) {
    outcome o = perform("return scenario { nodes = 3, run = log.raft {}, duration = '10ms', "
                        "faults = { at('1ms', crash(role('raft.leader'))) } }",
                        1, NULL);
    cr_expect(strstr(o.result->missed_faults, "it found no node with the role raft.leader"), "%s",
              o.result->missed_faults);
    outcome_clear(&o);
}

Test (network_faults, a_partition_that_lacks_a_member_does_not_happen) {
    char *text =
        scenario_with("at('1ms', crash(2)), at('2ms', partition({ last() }, { leader() }))");
    outcome o = perform(text, 1, NULL);
    GString *summary = g_string_new(NULL);
    summary_append(o.scenario, o.result, false, summary);
    cr_expect(strstr(summary->str, "it found no node with the role leader"), "%s", summary->str);
    g_string_free(summary, TRUE);
    outcome_clear(&o);
    g_free(text);
}

Test (network_faults, the_leader_is_not_an_old_one_that_is_cut_off) {
    char *trace =
        trace_of("return scenario { nodes = 3, run = log.raft { timeout = 0 }, duration = '1s', "
                 "faults = { at('1ms', request(0, 'CAMPAIGN')), "
                 "at('10ms', partition({ 0 }), request(2, 'CAMPAIGN')), "
                 "at('20ms', crash(leader())) } }",
                 TRACE_TEXT, 0);
    cr_expect(strstr(trace, "n2 CRASH"));
    free(trace);
}

/* The scenario sends 60 messages, at multiples of 10 ms, and its links need 1 ms. */
static void expect_60_delays_from_2_to_6_ms(const char *rule, guint on_time)
{
    char *text = scenario_with(rule), *trace = trace_of(text, TRACE_TEXT, 0);
    char **lines = g_strsplit(trace, "\n", -1);
    guint late = 0, others = 0;
    int64_t previous = -1;
    for (char **line = lines; *line; line++) {
        const int64_t at = (int64_t)(g_ascii_strtod(*line, NULL) * 1e9 + 0.5);
        const int64_t delay = at % 10000000 - 1000000;
        if (strstr(*line, " RECEIVE ")) {
            const bool is_late = at != previous && 2000000 <= delay && delay <= 6000000;
            late += is_late;
            others += !is_late;
            previous = at;
        }
    }
    cr_expect(late == 60 && others == on_time, "%s: %u and %u", rule, late, others);
    expect_losses(rule, 0);
    g_strfreev(lines);
    free(trace);
    g_free(text);
}

Test (network_faults, each_message_draws_its_own_delay_from_a_distribution) {
    expect_60_delays_from_2_to_6_ms("delay('M', each(), uniform('2ms', '6ms'))", 0);
    expect_60_delays_from_2_to_6_ms("duplicate('M', each(), uniform('2ms', '6ms'))", 60);
}
