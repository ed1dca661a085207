/* Faults of the network that a scenario chooses or ends while it runs. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

/* Each node sends a message to each other one at 10, 20, ... 50 ms. Node 2 is the leader. */
static char *scenario_with(const char *fault_list)
{
    return g_strdup_printf(
        "local a = algorithm { name = 'a', messages = { M = 'm' }, state = { leader = false, n = 0 },"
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
