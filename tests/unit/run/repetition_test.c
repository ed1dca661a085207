/* Without `settle`, something is missing for ever only if the nodes merely repeat themselves. */
#include "test_run.h"

#include <criterion/criterion.h>

/* A consensus of two nodes with these handlers. Node 0 proposes at 1 ms. */
#define CONSENSUS(timers, messages, keys)                                                          \
    "local a = algorithm { name = 'a', provides = 'consensus', promises = { 'termination' }, "     \
    "requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } }, "           \
    "messages = { PING = 'ping', PONG = 'pong', DONE = 'done' }, "                                 \
    "state = { count = 0, listens = false }, stable = { value = 0 }, "                             \
    "on_request = { PROPOSE = function(me) me:arm('t', '50ms') me:arm('u', '100ms') end }, "       \
    "on_timer = { " timers " }, on_message = { " messages                                          \
    ", DONE = function(me) me:disarm('t') me:disarm('u') me:indicate('DECIDE') end } } "           \
    "return scenario { nodes = 2, run = a {}, duration = '10ms', " keys " }"
#define PROPOSES "at('1ms', request(0, 'PROPOSE'))"
#define FAULTS "faults = { " PROPOSES " }"
#define RANDOM "links = { latency = exponential('10ms') }, "
#define IGNORES "PING = function() end, PONG = function() end"
#define DECIDES "me:send(all(), 'DONE')"

/* Decides at the 25th tick. */
#define COUNTS(step, keys)                                                                         \
    CONSENSUS("u = function() end, t = function(me) me.count = me.count + " step " "               \
              "if me.count < 25 then me:arm('t', '3s') else " DECIDES " end end",                  \
              IGNORES, keys FAULTS)
/* Node 0 listens for 5 ms in each 100 ms, and decides if a PONG arrives then. */
#define LISTENS(period, window, keys)                                                              \
    CONSENSUS("t = function(me) me:send(1, 'PING') me:arm('t', '" period "') end, "                \
              "u = function(me) me.listens = " window " and not me.listens "                       \
              "me:arm('u', me.listens and '5ms' or '95ms') end",                                   \
              "PING = function(me) me:send(0, 'PONG') end, "                                       \
              "PONG = function(me) if me.listens then " DECIDES " end end",                        \
              keys FAULTS)
#define SYNCS(fails)                                                                               \
    CONSENSUS("u = function() end, t = function(me) "                                              \
              "if me:sync() then " DECIDES " else me:arm('t', '5ms') end end",                     \
              IGNORES, "faults = { at(0, disk(0, { fails = '" fails "' })), " PROPOSES " }")

static void expect_verdict(const char *text, const char *name, verdict expected)
{
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(verdict_of(&o, name)->finding.verdict, expected, "%s", text);
    outcome_clear(&o);
}

Test (repetition, slow_timers_do_not_turn_progress_into_a_violation) {
    expect_verdict(COUNTS("1", ""), "termination", VERDICT_INCONCLUSIVE);
    expect_verdict(COUNTS("1", "settle = '100s', "), "termination", VERDICT_HOLDS);
    expect_verdict(COUNTS("1", "settle = '60s', "), "termination", VERDICT_VIOLATED);
    expect_verdict(COUNTS("0", ""), "termination", VERDICT_VIOLATED);
}

Test (repetition, timers_with_different_periods_can_meet_later) {
    expect_verdict(LISTENS("101ms", "true", ""), "termination", VERDICT_INCONCLUSIVE);
    expect_verdict(LISTENS("101ms", "true", "settle = '60s', "), "termination", VERDICT_HOLDS);
    expect_verdict(LISTENS("100ms", "true", ""), "termination", VERDICT_VIOLATED);
    expect_verdict(LISTENS("101ms", "false", ""), "termination", VERDICT_VIOLATED);
}

Test (repetition, random_delays_matter_only_if_a_state_changes) {
    expect_verdict(LISTENS("100ms", "true", "links = { latency = exponential('6ms') }, "),
                   "termination", VERDICT_INCONCLUSIVE);
    expect_verdict(LISTENS("100ms", "true",
                           "links = { latency = exponential('6ms') }, settle = '600s', "),
                   "termination", VERDICT_HOLDS);
    expect_verdict(LISTENS("100ms", "false", RANDOM), "termination", VERDICT_VIOLATED);
}

/* Each PONG postpones the timeout `u`. */
#define WATCHDOG(keys)                                                                             \
    CONSENSUS("t = function(me) me:send(1, 'PING') me:arm('t', '10ms') end, "                      \
              "u = function(me) " DECIDES " end",                                                  \
              "PING = function(me) me:send(0, 'PONG') end, "                                       \
              "PONG = function(me) me:arm('u', '20ms') end",                                       \
              keys FAULTS)

Test (repetition, a_timeout_that_was_always_postponed_can_still_expire) {
    expect_verdict(WATCHDOG("links = { latency = exponential('1ms') }, "), "termination",
                   VERDICT_INCONCLUSIVE);
    expect_verdict(WATCHDOG("links = { latency = exponential('1ms') }, settle = '1h', "),
                   "termination", VERDICT_HOLDS);
    expect_verdict(WATCHDOG(""), "termination", VERDICT_VIOLATED);
}

Test (repetition, only_a_disk_that_always_fails_is_a_permanent_fault) {
    expect_verdict(SYNCS("99.9%"), "termination", VERDICT_HOLDS);
    expect_verdict(SYNCS("100%"), "termination", VERDICT_VIOLATED);
}

Test (repetition, a_client_that_waits_for_an_unreliable_disk_is_not_blocked) {
    expect_verdict("local function try(me) if me:sync() then me:indicate('GRANTED') "
                   "else me:arm('t', '5s') end end "
                   "local a = algorithm { name = 'a', provides = 'mutex', stable = { value = 0 }, "
                   "on_request = { ACQUIRE = try, RELEASE = function() end }, "
                   "on_timer = { t = try } } "
                   "return scenario { nodes = 1, run = a {}, workload = lock_clients { entries = 1 "
                   "}, faults = { at(0, disk(0, { fails = '99.9%' })) } }",
                   "every_request_granted", VERDICT_HOLDS);
}

/* Node 1 needs eight ticks of 2 s before it announces itself. */
#define SLOW_ELECTION(step, keys)                                                                  \
    "local a = algorithm { name = 'a', provides = 'election', state = { count = 0 }, "             \
    "promises = { 'agreement_on_leader' }, messages = { I = 'I lead' }, "                          \
    "on_request = { ELECT = function(me) me:arm('t', '2s') end }, "                                \
    "on_timer = { t = function(me) me.count = me.count + " step " "                                \
    "if me.count < 8 then me:arm('t', '2s') else me:send(all(), 'I') end end }, "                  \
    "on_message = { I = function(me, m) me:indicate('LEADER', { leader = m.from }) end } } "       \
    "return scenario { nodes = 2, run = a {}, duration = '10ms', " keys                            \
    "faults = { at('1ms', elect(1)) } }"

Test (repetition, a_slow_election_of_the_user_is_no_violation) {
    expect_verdict(SLOW_ELECTION("1", ""), "agreement_on_leader", VERDICT_INCONCLUSIVE);
    expect_verdict(SLOW_ELECTION("1", "settle = '20s', "), "agreement_on_leader", VERDICT_HOLDS);
    expect_verdict(SLOW_ELECTION("0", ""), "agreement_on_leader", VERDICT_VIOLATED);
}

Test (repetition, is_seen_while_messages_pass_other_nodes) {
    expect_verdict("local a = algorithm { name = 'a', provides = 'consensus', "
                   "promises = { 'termination' }, requests = { PROPOSE = { value = 0 } }, "
                   "indications = { DECIDE = { value = 0 } }, messages = { H = 'alive' }, "
                   "on_boot = function(me) me:arm('t', '10ms') end, "
                   "on_request = { PROPOSE = function() end }, on_message = { H = function() end "
                   "}, on_timer = { t = function(me) me:broadcast('H') me:arm('t', '10ms') end } } "
                   "return scenario { nodes = 3, run = a {}, duration = '100ms', "
                   "topology = line(), routing = 'shortest', " FAULTS " }",
                   "termination", VERDICT_VIOLATED);
}
